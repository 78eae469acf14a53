//! What a publisher, an operator and a shop host: the app behind real web servers, a relay with a
//! certificate from a real ACME server, and the test of a shop's sign.

mod certificate;
mod sign;
