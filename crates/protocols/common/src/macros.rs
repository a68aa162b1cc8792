//! The macros with which a protocol declares its pseudo-code, its scenarios and its entry in the catalogue.

/// Writes a protocol's pseudo-code once. From it come an enum, by whose variants the handlers say which rule runs, and
/// the table for [`About::lines`] in the same order.
///
/// A block has its heading in English and Chinese. A rule has its variant, its weight, its text in English and Chinese, and
/// the sentence that tells of it, if any.
#[macro_export]
macro_rules! lines {
    (
        $(#[$about:meta])*
        pub enum $Line:ident, $LINES:ident;
        $( $block:literal | $block_zh:literal {
            $( $variant:ident $weight:literal: $en:literal | $zh:literal $(=> $say_en:literal | $say_zh:literal)?; )*
        } )*
    ) => {
        $(#[$about])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        #[repr(u16)]
        pub enum $Line {
            $( $( #[doc = $en] $variant, )* )*
        }

        impl From<$Line> for u16 {
            fn from(line: $Line) -> u16 {
                line as u16
            }
        }

        /// The rules, in the order of their numbers.
        pub const $LINES: &[$crate::about::Line] = &[
            $( $( $crate::about::Line {
                block: $crate::words($block, $block_zh),
                text: $crate::words($en, $zh),
                say: $crate::words(concat!("" $(, $say_en)?), concat!("" $(, $say_zh)?)),
                weight: $weight,
            }, )* )*
        ];
    };
}

/// An element of [`About::scenarios`](crate::About::scenarios): `scenario!("calm")` is the file `scenarios/calm.toml` beside
/// the calling file, and `scenario!("starts", "echo")` is `starts/echo.toml`.
///
/// The page loads Netsplit's own scenarios as one file, so WebAssembly has the text only with the feature `gallery`.
/// `scenario!(embedded "calm")` always has it: write this in a crate of your own.
#[cfg(any(not(target_arch = "wasm32"), feature = "gallery"))]
#[macro_export]
macro_rules! scenario {
    (embedded $name:literal) => {
        ($name, include_str!(concat!("scenarios/", $name, ".toml")))
    };
    ($name:literal) => {
        $crate::scenario!("scenarios", $name)
    };
    ($folder:literal, $name:literal) => {
        ($name, include_str!(concat!($folder, "/", $name, ".toml")))
    };
}

/// An element of [`About::scenarios`](crate::About::scenarios) without its text, which the page loads when it starts.
#[cfg(not(any(not(target_arch = "wasm32"), feature = "gallery")))]
#[macro_export]
macro_rules! scenario {
    (embedded $name:literal) => {
        ($name, include_str!(concat!("scenarios/", $name, ".toml")))
    };
    ($name:literal) => {
        ($name, "")
    };
    ($folder:literal, $name:literal) => {
        ($name, "")
    };
}

/// Compiles the engine for a protocol in the calling crate, as `pub static PROTOCOL`. A catalogue that calls through this
/// static does not compile the engine again. The crate's own tests do without it.
#[macro_export]
macro_rules! register {
    ($protocol:ty) => {
        /// The protocol with its types erased, for the catalogue.
        #[cfg(not(test))]
        pub static PROTOCOL: $crate::any::AnyProtocol = $crate::any::AnyProtocol::of::<$protocol>();
    };
}
