//! Searches, lists and queries a node's own records, which it holds in memory.
//!
//! [`Index::refresh`] fills an [`Index`] from the engine, and later brings it up to date. The
//! index then answers without the engine:
//!
//! - [`Index::search`] finds fields by their words, and returns each as a [`SearchHit`].
//! - [`NumberSearch`] is the rule by which an amount or a phone number is found.
//! - [`Index::list_records`] lists the records of a kind, and [`links`] finds a company's records
//!   that are linked to no customer.
//! - [`terms`] is the rule by which a company finds a customer, also by lent values.
//! - [`contacts`] is a company's smaller index of its contacts, which is kept in [`blocks`].
//! - [`Index::cache`] keeps what a module has [`Derived`] from the records, until a change affects it.
//! - `Index::prepare_query` prepares read-only SQL. WebAssembly does not get it.

mod index;

#[cfg(not(target_arch = "wasm32"))]
pub use self::index::query::Query;
pub use self::index::{
    Derived, Index, NumberSearch, SearchHit, blocks, contacts,
    encoding::{EncodedRecord, as_str},
    links,
    table::Pages,
    terms,
};
