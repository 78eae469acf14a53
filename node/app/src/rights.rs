//! Rights requests: what a company has about a person, and its erasure.

pub mod outcome;
pub mod parts;
pub mod probable;
