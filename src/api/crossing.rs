//! Converts values to and from JavaScript. Every result works with `JSON.stringify`.

use js_sys::{Array, BigInt, Error, Function, JSON, Object, Reflect};
use netsplit_sim::Time;
use serde_json::Value;
use std::fmt::Display;
use wasm_bindgen::{JsCast, JsValue};

/// The largest whole number up to which JavaScript's numbers hold every one exactly.
const LARGEST: u64 = (1 << 53) - 1;

/// What is wrong, as an `Error`.
pub fn error(reason: impl Display) -> JsValue {
    Error::new(&reason.to_string()).into()
}

/// A value whose fields are declared: what is declared as a number is one, beyond 2^53 the nearest there is.
pub fn declared(mut value: Value) -> Result<JsValue, JsValue> {
    replace_large(&mut value, &|large| (large as f64).into());
    parse(&value)
}

/// A value of a protocol's own, such as a state or a message: a whole number that JavaScript's numbers do not hold exactly
/// becomes a text.
pub fn own(mut value: Value) -> Value {
    replace_large(&mut value, &|large| large.to_string().into());
    value
}

/// A value with its times, which are declared as `bigint`. `JSON.stringify` has no words for those, so the object brings what is
/// to be written of it, with numbers in their place.
pub fn timed(mut value: Value, times: &[(&str, u64)]) -> Result<JsValue, JsValue> {
    replace_large(&mut value, &|large| (large as f64).into());
    let object = parse(&value)?;
    for (name, time) in times {
        Reflect::set(&object, &(*name).into(), &BigInt::from(*time).into())?;
        value[name] = own((*time).into());
    }
    // `toJSON` is `JSON.parse`, bound to the text: nothing has to be kept for it here.
    let parse: Function = get(&get(&js_sys::global(), "JSON")?, "parse")?.unchecked_into();
    let bind: Function = get(&parse, "bind")?.unchecked_into();
    let bound = Reflect::apply(&bind, &parse, &Array::of2(&JsValue::UNDEFINED, &value.to_string().into()))?;
    let hidden = Object::new();
    Reflect::set(&hidden, &"value".into(), &bound)?;
    Reflect::define_property(object.unchecked_ref::<js_sys::Object>(), &"toJSON".into(), &hidden)?;
    Ok(object)
}

fn get(object: &JsValue, name: &str) -> Result<JsValue, JsValue> {
    Reflect::get(object, &name.into())
}

/// A list of what has crossed already.
pub fn list(items: impl IntoIterator<Item = Result<JsValue, JsValue>>) -> Result<JsValue, JsValue> {
    items.into_iter().collect::<Result<Array, JsValue>>().map(JsValue::from)
}

/// A whole number from JavaScript, a `bigint` or a number; nothing if it is left out.
pub fn whole(value: &JsValue, what: &str) -> Result<Option<u64>, JsValue> {
    if value.is_null() || value.is_undefined() {
        return Ok(None);
    }
    let number = value.as_f64().filter(|it| it.fract() == 0.0 && (0.0..=LARGEST as f64).contains(it));
    let number = number.map(|number| number as u64).or_else(|| u64::try_from(value.clone()).ok());
    let refuse = || error(format!("{what} is a whole number of 0 or more, such as 7 or 7n"));
    number.ok_or_else(refuse).map(Some)
}

/// A time in nanoseconds.
pub fn time(value: &JsValue) -> Result<Time, JsValue> {
    let nanos = whole(value, "a time in nanoseconds")?;
    nanos.map(Time).ok_or_else(|| error("a time is missing: write it in nanoseconds, such as 1_000_000_000"))
}

fn parse(value: &Value) -> Result<JsValue, JsValue> {
    JSON::parse(&value.to_string())
}

fn replace_large(value: &mut Value, with: &impl Fn(i128) -> Value) {
    match value {
        Value::Number(number) => {
            let whole = number.as_u64().map(i128::from).or_else(|| number.as_i64().map(i128::from));
            if let Some(large) = whole.filter(|whole| whole.unsigned_abs() > u128::from(LARGEST)) {
                *value = with(large);
            }
        }
        Value::Array(items) => items.iter_mut().for_each(|item| replace_large(item, with)),
        Value::Object(fields) => fields.values_mut().for_each(|field| replace_large(field, with)),
        _ => {}
    }
}
