//! Whether this code is compiled for a computer or for the phone's app.

/// Whether this is the build of the phone's app, of which every byte is downloaded.
///
/// A phone is never a company, and serves only its own screens. A condition on this constant lets
/// the compiler leave out what can't run there, while every build still checks it. In a branch that
/// awaits, box the future: otherwise the code that resumes it stays.
pub const IS_PHONE_BUILD: bool = cfg!(target_arch = "wasm32");
