//! What letters say: the laws, their deadlines, and where a request stands.

/// Parses one of the files in `node/modules/household/wording/letters` when it is first used.
macro_rules! data {
    ($file:literal) => {
        LazyLock::new(|| {
            toml::from_str(include_str!(concat!(
                env!("CARGO_MANIFEST_DIR"),
                "/letters/",
                $file
            )))
            .expect("a test reads it")
        })
    };
}

mod calendar;
pub mod contracts;
pub mod coverage;
pub mod law;
pub mod moving;
pub mod refusal;
pub mod standing;
pub mod wording;
