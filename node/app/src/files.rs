//! The originals of documents and of companies' answers: storing, downloading and exporting them.
//!
//! A record names its file by the fingerprint in its field `original`. A file that no record names
//! is removed.

pub mod routes;
mod store;

pub use allod_protocol::record::files::ORIGINAL;

pub use self::store::{
    StoredFile, after_removal, find, fingerprint, is_named, keep_tidy, put, put_answer, read,
    remove_unnamed, wake,
};
