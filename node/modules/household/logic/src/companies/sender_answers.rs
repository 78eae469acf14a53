//! The person's answers on who a sender of bills is.
//!
//! Each is one record of the kind `company`, which no gift and no stranger's file can write. So it
//! is backed up, exported and removed like any other record, and removing it undoes the answer.

use std::{collections::HashMap, sync::Arc};

use allod_api::SenderKind;
pub use allod_bills::document::SenderAnswer;
use allod_handlers::server::{Api, Reply};
use allod_protocol::model::value::{Scalar, Value};
use data_encoding::HEXLOWER;
use sha2::{Digest, Sha256};

use super::stored_record::{StoredRecord, remove_path, set_fields};

const PATH_PREFIX: &str = "company/sender_";
/// How much of a hash is kept: enough that nobody can find another sender with the same.
const DIGEST_BYTES: usize = 16;
const KINDS: [(SenderKind, &str); 5] = [
    (SenderKind::Mail, "mail"),
    (SenderKind::Service, "service"),
    (SenderKind::UnconfirmedMail, "unconfirmed_mail"),
    (SenderKind::Connected, "connected"),
    (SenderKind::File, "file"),
];

/// Reads a `company` record, if it holds an answer.
pub fn read_answer(record: &StoredRecord) -> Option<SenderAnswer> {
    let id = record.path.strip_prefix(PATH_PREFIX)?;
    let kind = record.text("came_by")?;
    Some(SenderAnswer {
        id: id.to_owned(),
        is_scam: record.text("answer")? == "scam",
        kind: KINDS.iter().find(|(_, word)| *word == kind)?.0,
        address: record.text("from").unwrap_or_default(),
        covers: record.texts("covers"),
        members: record.texts("members"),
        accounts: record.texts("accounts"),
        name: record.text("called").unwrap_or_default(),
        company_keys: record.texts("company_keys"),
    })
}

/// Writes an answer in one step, over any answer with the same id.
pub async fn store_answer(api: &Api, answer: &SenderAnswer) -> Reply<()> {
    let list = |texts: &[String]| Value::List(texts.iter().cloned().map(Scalar::Text).collect());
    let kind = KINDS.iter().find(|(kind, _)| *kind == answer.kind);
    let verdict = if answer.is_scam { "scam" } else { "yes" };
    let fields = vec![
        ("answer", Value::text(verdict)),
        ("came_by", Value::text(kind.map_or("", |(_, word)| *word))),
        ("from", Value::text(&answer.address)),
        ("covers", list(&answer.covers)),
        ("members", list(&answer.members)),
        ("accounts", list(&answer.accounts)),
        ("called", Value::text(&answer.name)),
        ("company_keys", list(&answer.company_keys)),
    ];
    set_fields(api, &format!("{PATH_PREFIX}{}", answer.id), fields).await
}

/// Undoes an answer.
pub async fn remove_answer(api: &Api, answer: &SenderAnswer) -> Reply<()> {
    remove_path(api, &format!("{PATH_PREFIX}{}", answer.id)).await
}

/// All answers, and what each covers.
#[derive(Default)]
pub struct SenderAnswers {
    all: Vec<Arc<SenderAnswer>>,
    by_digest: HashMap<String, Arc<SenderAnswer>>,
}

impl SenderAnswers {
    /// Adds an answer. Of two that cover the same, the one that says "scam" wins.
    pub fn add(&mut self, answer: SenderAnswer) {
        let answer = Arc::new(answer);
        for covered in &answer.covers {
            if answer.is_scam || !self.by_digest.contains_key(covered) {
                self.by_digest.insert(covered.clone(), Arc::clone(&answer));
            }
        }
        self.all.push(answer);
    }

    pub fn all(&self) -> &[Arc<SenderAnswer>] {
        &self.all
    }

    /// Finds the answer that covers this sender key.
    pub fn find(&self, key: &str) -> Option<&Arc<SenderAnswer>> {
        if self.all.is_empty() {
            return None;
        }
        self.by_digest.get(&digest(key))
    }
}

/// A short name for a text of any length.
pub fn digest(text: &str) -> String {
    HEXLOWER.encode(&Sha256::digest(text.as_bytes())[..DIGEST_BYTES])
}
