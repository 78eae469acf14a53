//! Bills and other papers, each with its company, its due day and the payment that settled it.
//!
//! A `document` record holds what its file says and what the person corrected. Payments and warnings are worked out on
//! each read, so they follow every import and every undo.

pub mod commands;
mod correcting;
mod document;
pub mod keeping;
pub mod news;
pub mod page;
mod room;
pub mod routes;
mod settling;
mod shelf;
#[cfg(test)]
mod tests;
mod trust;
mod wording;

use allod_api::{AcceptedDocumentsJson, DocumentJson, SavedFileJson};

use crate::cli::notes::Notes;

super::commands! {
    Documents(commands::DocumentsArgs) => commands::documents,
        Notes::items::<DocumentJson>()
            .or::<SavedFileJson>("save")
            .or::<AcceptedDocumentsJson>("accept")
            .example("allod documents --due");
}
