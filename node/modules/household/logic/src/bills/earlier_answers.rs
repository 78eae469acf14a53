//! The person's answers about the bills from before their statements.

use std::collections::BTreeSet;

use allod_handlers::server::rows::{SingletonRow, short_digest};
use allod_protocol::model::codec::Coded;
use serde::{Deserialize, Serialize};

use allod_bills::document::Document;

/// What the person said about the bills from before their statements, by the digest of a document's
/// id. One row holds it all, so that one answer about a thousand bills is one durable step.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct EarlierAnswers {
    paid: BTreeSet<u64>,
    unpaid: BTreeSet<u64>,
}

impl Coded for EarlierAnswers {}

impl SingletonRow for EarlierAnswers {
    const NAME: &'static str = "documents.earlier";
}

impl EarlierAnswers {
    /// Records the answer about the document with this id, in place of any other.
    pub fn record(&mut self, id: &str, is_paid: bool) {
        let digest = short_digest(id.as_bytes());
        if is_paid {
            self.unpaid.remove(&digest);
            self.paid.insert(digest);
        } else {
            self.paid.remove(&digest);
            self.unpaid.insert(digest);
        }
    }

    pub fn is_paid(&self, document: &Document) -> bool {
        self.paid.contains(&short_digest(document.id.as_bytes()))
    }

    pub fn is_unpaid(&self, document: &Document) -> bool {
        self.unpaid.contains(&short_digest(document.id.as_bytes()))
    }
}
