//! The parts of a company's gateway that speak to other programs.

pub mod mirror;
