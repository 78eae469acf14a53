//! Adds the senders of mail to the register.
//!
//! They are written as an import, which can be undone like any other.

use std::collections::HashMap;

use allod_api::{ImportedJson, Sender};
use allod_finance::Books;
use allod_handlers::server::{
    Api, Reply, bad_parameter,
    input::{parse_kind, parse_path},
};
use allod_imports::routes::ImportWriter;
use allod_messages::letter_format::is_email;
use allod_protocol::{
    model::{
        path::{FieldName, RecordId, RecordPath},
        value::Value,
    },
    step::command::{self, ImportItem},
};
use allod_text::{
    json::infer_scalar,
    sender_names::{first_label, name_key},
};
use serde_json::json;

use super::stored_record::{StoredRecord, lock_register};
use crate::books::books;

/// The most senders that mail adds to the register, all of which are held in memory. Further ones
/// are left out.
const SENDERS_MAX: usize = 40_000;
/// The members of a [`Sender`] that its record has, in the order in which they are written. Empty
/// texts are left out.
const FIELDS: [&str; 12] = [
    "name",
    "sender",
    "first",
    "last",
    "to",
    "reply",
    "unsubscribe",
    "last_ad",
    "mails",
    "purchases",
    "ads",
    "proven",
];

/// Whether the person took this sender's company off the list.
pub fn is_removed(books: &Books, sender: &Sender) -> bool {
    [&sender.name, first_label(&sender.sender)]
        .iter()
        .any(|name| books.corrections.is_removed(&name_key(name)))
}

/// Adds senders to the register, and merges each with what is already stored about it.
pub async fn import_senders(
    api: &Api,
    senders: Vec<Sender>,
    writer: ImportWriter,
) -> Reply<ImportedJson> {
    let _lock = lock_register(api).await;
    let stored_senders = load_stored_senders(api).await?;
    let books = books(api).await?;
    let own_email = load_own_email(api).await?;

    let mut items = Vec::new();
    let mut unchanged = 0;
    for mut sender in senders {
        if is_own_mail(&sender, own_email.as_deref()) || is_removed(&books, &sender) {
            continue;
        }

        sender.host.clear();
        if !is_email(&sender.reply) {
            sender.reply.clear();
        }

        match stored_senders.get(&sender.sender) {
            Some(stored) => {
                let mut merged = stored.clone();
                merged.merge(sender);
                if merged == *stored {
                    unchanged += 1;
                } else {
                    items.push(to_import_item(merged)?);
                }
            }
            None if stored_senders.len() + items.len() >= SENDERS_MAX => {}
            None => items.push(to_import_item(sender)?),
        }
    }

    let mut imported = writer
        .write(api, "mail", None, items.into_iter().collect())
        .await?;
    imported.records += unchanged;
    imported.unchanged += unchanged;
    Ok(imported)
}

/// Loads the senders of the register, by their domain or address.
async fn load_stored_senders(api: &Api) -> Reply<HashMap<String, Sender>> {
    let records = StoredRecord::load_all(api, "company").await?;
    let senders = records.iter().filter_map(StoredRecord::to_sender);
    Ok(senders
        .map(|sender| (sender.sender.clone(), sender))
        .collect())
}

/// Loads the person's email address in lower case, if there is one.
pub async fn load_own_email(api: &Api) -> Reply<Option<String>> {
    let get = command::Get::new(vec![parse_path("contact/me/email")?], None);
    let Ok(fields) = api.output(get).await else {
        return Ok(None);
    };
    Ok(fields
        .first()
        .map(|field| field.value.to_string().to_lowercase()))
}

/// Whether these are copies of mail that the person sent. Those are not authenticated, unlike mail
/// from the provider of the same domain.
fn is_own_mail(sender: &Sender, own_email: Option<&str>) -> bool {
    !sender.proven && own_email.is_some_and(|email| email.ends_with(&format!("@{}", sender.sender)))
}

/// Converts a sender into its `company` record, whose id is the sender's domain or address.
fn to_import_item(sender: Sender) -> Reply<ImportItem> {
    let id = if sender.sender.contains('.') {
        RecordId::escape(&sender.sender).ok()
    } else {
        None
    };
    let record = RecordPath {
        kind: parse_kind("company")?,
        id: id.ok_or_else(|| bad_parameter("sender", "is no domain"))?,
    };

    let members = json!(sender);
    let to_field = |name: &str| {
        let scalar = infer_scalar(&members[name])?;
        Some((FieldName::parse(name).ok()?, Value::Scalar(scalar)))
    };
    let filled = FIELDS.into_iter().filter(|name| members[name] != "");
    Ok(ImportItem::new(
        record,
        filled.filter_map(to_field).collect(),
    ))
}
