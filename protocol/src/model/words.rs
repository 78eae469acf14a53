//! Enums whose cases each have a fixed word on the command line and in JSON.

/// Declares such an enum. Its cases keep their order, which is their number in rows and on the wire.
#[macro_export]
macro_rules! words {
    ($(#[$of:meta])* pub enum $name:ident { $( $(#[$doc:meta])* $case:ident = $word:literal, )* }) => {
        $(#[$of])*
        pub enum $name { $( $(#[$doc])* $case, )* }

        impl $name {
            /// All cases, in order.
            pub const ALL: [Self; [$($word),*].len()] = [$(Self::$case),*];

            /// The word on the command line and in JSON.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $( Self::$case => $word, )* }
            }

            /// The case that a word names.
            #[must_use]
            pub fn parse(word: &str) -> Option<Self> {
                Self::ALL.into_iter().find(|case| case.as_str() == word)
            }
        }
    };
}
pub(crate) use crate::words;
