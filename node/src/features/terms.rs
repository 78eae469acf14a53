//! A person's own terms, the agreements that both sides signed, and receipts.

pub mod commands;
pub mod lending;
pub mod letter;
pub mod page;
mod receipt;
pub mod routes;
pub mod wording;

use allod_api::{AgreementJson, TermsJson};

use crate::cli::notes::Notes;

super::commands! {
    Terms(commands::TermsArgs) => commands::terms,
        Notes::items::<TermsJson>().example("allod terms new mine SD-BASE-DP no-ads");
    Agreements(commands::AgreementsArgs) => commands::agreements, Notes::items::<AgreementJson>();
    Receipt(commands::ReceiptArgs) => commands::receipt,
        Notes::keys(r#"{"@context","@type","dct:identifier","dpv:hasProcess","agreement","signatures",…}"#)
            .example("allod receipt g-7f1k --format iso27560");
}
