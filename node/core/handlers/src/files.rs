//! The originals of documents and of companies' answers: storing, downloading and exporting them.
//!
//! A record names its file by the fingerprint in its field `original`. A file that no record names
//! is removed.

pub mod routes;
mod store;

pub use allod_protocol::record::files::ORIGINAL;

pub use self::store::{
    StoredFile, clean_up_after_removal, clean_up_forever, find_file, fingerprint, is_named,
    read_file, remove_unnamed, store_answer_file, store_file, wake_cleanup,
};
