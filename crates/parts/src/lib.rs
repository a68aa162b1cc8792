//! Marks the code that the released page downloads later (docs/architecture.md, parts).
//!
//! [`later!`] runs a block of code if its part has arrived. In every other build there is one part, so it always does.
//!
//! ```
//! use netsplit_parts::later;
//!
//! let name = "n1";
//! assert_eq!(later!(|name: &str| -> String { name.to_uppercase() }), Some("N1".to_owned()));
//! ```

/// Runs a block whose code is in a later part, and returns its result. Nothing if that part has not arrived.
///
/// The block is written as a closure whose parameters are the variables that it uses. Its part is `tools`, unless a name stands
/// before it, as in `later!(gif, || {})`. The first part keeps all code that it can reach in another way, too.
#[macro_export]
macro_rules! later {
    ($part:ident, || $($rest:tt)+) => { $crate::later!($part, | | $($rest)+) };
    ($part:ident, |$($name:ident: $kind:ty),*| $body:block) => { $crate::later!($part, |$($name: $kind),*| -> () $body) };
    ($part:ident, |$($name:ident: $kind:ty),*| -> $result:ty $body:block) => {{
        fn block($($name: $kind),*) -> $result $body
        $crate::split_point!($part, block($($name: $kind),*) -> $result)
    }};
    ($($closure:tt)+) => { $crate::later!(tools, $($closure)+) };
}

/// As [`later!`], for the body of a function that JavaScript calls. Every exported function is in the first part, but workers
/// and Node.js load all parts before they call one.
#[macro_export]
macro_rules! export {
    ($($closure:tt)+) => { $crate::later!($($closure)+).expect("the caller has loaded all parts") };
}

#[cfg(not(feature = "split"))]
#[doc(hidden)]
#[macro_export]
macro_rules! split_point {
    ($part:ident, $block:ident($($name:ident: $kind:ty),*) -> $result:ty) => { Some($block($($name),*)) };
}

#[cfg(feature = "split")]
#[doc(hidden)]
#[macro_export]
macro_rules! split_point {
    ($part:ident, $block:ident($($name:ident: $kind:ty),*) -> $result:ty) => {{
        #[$crate::helpers::wasm_split($part, fallible, wasm_split_path = $crate::helpers)]
        fn call($($name: $kind),*) -> Result<$result, $crate::helpers::SplitLoaderError> {
            Ok($block($($name),*))
        }
        $crate::at_once(call($($name),*))
    }};
}

#[cfg(feature = "split")]
#[doc(hidden)]
pub use wasm_split_helpers as helpers;

/// The result of a split function. That is asynchronous, because it asks `www/parts.js` for its part. But that file starts no
/// download, and says at once whether the part is there. So the first poll asks, and the second has the answer.
#[cfg(feature = "split")]
#[doc(hidden)]
pub fn at_once<T, E>(call: impl Future<Output = Result<T, E>>) -> Option<T> {
    use std::task::{Context, Poll, Waker};

    let mut call = std::pin::pin!(call);
    for _ in 0..2 {
        if let Poll::Ready(result) = call.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return result.ok();
        }
    }
    None
}
