//! Takes digests of the variables of a state, which are its fields. It skips those that nobody asks about, because a log
//! takes far longer to go through than an event takes to play.

use netsplit_sim::digest::digest;
use serde::ser::{Error as _, Impossible, SerializeMap, SerializeStruct};
use serde::{Serialize, Serializer};
use serde_json::Error;

/// The digests of the name and the value of each variable whose name `is_wanted`. A state without fields is one variable.
pub fn digests<T: Serialize + ?Sized>(state: &T, is_wanted: &dyn Fn(u64) -> bool) -> Vec<(u64, u64)> {
    let mut fields = Fields { is_wanted, name: 0, found: Vec::new() };
    if state.serialize(&mut fields).is_err() {
        fields.name = 0;
        fields.take(state);
    }
    fields.found
}

fn digest_of<T: Serialize + ?Sized>(value: &T) -> u64 {
    digest(&serde_json::to_string(value).ok())
}

struct Fields<'a> {
    is_wanted: &'a dyn Fn(u64) -> bool,
    /// That of the next value.
    name: u64,
    found: Vec<(u64, u64)>,
}

impl Fields<'_> {
    fn take<T: Serialize + ?Sized>(&mut self, value: &T) {
        if (self.is_wanted)(self.name) {
            self.found.push((self.name, digest_of(value)));
        }
    }
}

impl SerializeStruct for &mut Fields<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, name: &'static str, value: &T) -> Result<(), Error> {
        self.name = digest(&name);
        self.serialize_value(value)
    }
    fn end(self) -> Result<(), Error> {
        Ok(())
    }
}

impl SerializeMap for &mut Fields<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, name: &T) -> Result<(), Error> {
        self.name = digest_of(name);
        Ok(())
    }
    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Result<(), Error> {
        self.take(value);
        Ok(())
    }
    fn end(self) -> Result<(), Error> {
        Ok(())
    }
}

/// The methods of a serializer for what has no fields.
macro_rules! without_fields {
    ($($method:ident $(<$generic:ident>)? ($($argument:ty),*) -> $result:ty;)*) => {$(
        fn $method $(<$generic: Serialize + ?Sized>)? (self, $(_: $argument),*) -> Result<$result, Error> {
            Err(Error::custom("it has no fields"))
        }
    )*};
}

type Name = &'static str;
type Never = Impossible<(), Error>;

impl Serializer for &mut Fields<'_> {
    type Ok = ();
    type Error = Error;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeSeq = Never;
    type SerializeTuple = Never;
    type SerializeTupleStruct = Never;
    type SerializeTupleVariant = Never;
    type SerializeStructVariant = Never;

    fn serialize_map(self, _: Option<usize>) -> Result<Self, Error> {
        Ok(self)
    }
    fn serialize_struct(self, _: Name, _: usize) -> Result<Self, Error> {
        Ok(self)
    }
    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: Name, inner: &T) -> Result<(), Error> {
        inner.serialize(self)
    }

    without_fields! {
        serialize_bool(bool) -> (); serialize_char(char) -> (); serialize_str(&str) -> (); serialize_bytes(&[u8]) -> ();
        serialize_i8(i8) -> (); serialize_i16(i16) -> (); serialize_i32(i32) -> (); serialize_i64(i64) -> ();
        serialize_u8(u8) -> (); serialize_u16(u16) -> (); serialize_u32(u32) -> (); serialize_u64(u64) -> ();
        serialize_f32(f32) -> (); serialize_f64(f64) -> ();
        serialize_none() -> (); serialize_some<T>(&T) -> (); serialize_unit() -> (); serialize_unit_struct(Name) -> ();
        serialize_unit_variant(Name, u32, Name) -> (); serialize_newtype_variant<T>(Name, u32, Name, &T) -> ();
        serialize_seq(Option<usize>) -> Never; serialize_tuple(usize) -> Never; serialize_tuple_struct(Name, usize) -> Never;
        serialize_tuple_variant(Name, u32, Name, usize) -> Never; serialize_struct_variant(Name, u32, Name, usize) -> Never;
    }
}
