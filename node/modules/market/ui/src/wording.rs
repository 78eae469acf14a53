//! The wording that the screens and the commands of the market share.

pub mod buying;
pub mod selling;
