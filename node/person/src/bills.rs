//! Bills and other papers, each with its company, its due day and the payment that settled it.

mod correcting;
mod document;
pub mod keeping;
mod room;
pub(crate) mod routes;
mod settling;
mod shelf;
mod trust;

#[cfg(test)]
mod tests;
