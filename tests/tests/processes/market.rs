//! The end-to-end tests of the market.

pub mod buying;
