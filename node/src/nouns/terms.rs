//! A person's own terms, the agreements that both sides signed, and receipts.

pub mod json;
mod letter;
pub mod page;
mod receipt;
pub mod routes;
pub mod verbs;

use self::json::{AgreementJson, TermsJson};
use crate::cli::notes::Notes;

super::verbs! {
    Terms(verbs::TermsArgs) => verbs::terms,
        Notes::items::<TermsJson>().example("allod terms new mine SD-BASE-DP no-ads");
    Agreements(verbs::AgreementsArgs) => verbs::agreements, Notes::items::<AgreementJson>();
    Receipt(verbs::ReceiptArgs) => verbs::receipt,
        Notes::keys(r#"{"@context","@type","dct:identifier","dpv:hasProcess","agreement","signatures",…}"#)
            .example("allod receipt g-7f1k --format iso27560");
}
