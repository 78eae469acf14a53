//! Values as people and programs write them. This crate does no I/O, and reads no file format.
//!
//! - [`json`] converts values to and from JSON, and [`time_text`] converts times to and from text.
//! - [`row`] is a whole record as text.
//! - [`address`] writes a postal address as its country does.
//! - [`account`] finds and compares bank accounts, and [`iban`] recognises an IBAN.
//! - [`names`] derives field names and record ids from free text.
//! - [`sender_names`] and [`look_alike`] compare the names of companies.
//! - [`subfields`] splits a bank's label at keywords such as `/NAME/`.
//! - [`vocabulary`] knows the words for columns, months, currencies and units in many languages.
//! - [`lang`] names the supported languages, and [`untrusted`] sanitises a stranger's text.

pub mod account;
pub mod address;
pub mod answers;
pub mod iban;
pub mod json;
pub mod lang;
pub mod look_alike;
pub mod mail_folder;
pub mod names;
pub mod rhythm;
pub mod row;
pub mod sender_names;
pub mod subfields;
pub mod time_text;
pub mod untrusted;
pub mod vocabulary;
