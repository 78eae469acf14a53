//! What letters say: the laws, their deadlines, and where a request stands.

mod calendar;
pub mod contracts;
pub mod coverage;
pub mod law;
pub mod moving;
pub mod refusal;
pub mod standing;
pub mod wording;
