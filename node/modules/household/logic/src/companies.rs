//! The register of companies that hold the person's data, with the evidence for each and the
//! address for letters.

pub(crate) mod corrections;
pub mod directory;
pub mod directory_files;
pub(crate) mod edits;
pub mod lookup;
pub(crate) mod mail_senders;
mod payee_summary;
pub(crate) mod peer_cache;
mod recipient;
pub(crate) mod register;
pub(crate) mod routes;
pub(crate) mod sender_answers;
pub(crate) mod stored_record;
pub mod uncategorized_payees;
pub(crate) mod unsubscribe;
