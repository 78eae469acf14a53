//! Adds the senders of a mail archive to the register.
//!
//! They are written as an import, which can be undone like any other.

use std::collections::HashMap;

use allod_api::{ImportSenders, ImportedJson};
use allod_app::{
    books::books,
    imports::routes::{ImportWriter, parse_import_id},
    server::{
        Api, Reply, bad_parameter,
        input::{parse_kind, parse_path},
    },
};
use allod_finance::Books;
use allod_formats::{
    import::mail::{Sender, first_label, name_key},
    json::infer_scalar,
};
use allod_messages::letter_format::is_email;
use allod_protocol::{
    model::{
        path::{FieldName, RecordId, RecordPath},
        value::Value,
    },
    step::{command, command::ImportItem},
};
use serde_json::json;

use super::stored_record::{StoredRecord, lock};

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

/// Whether the user took this sender off the list.
pub fn is_removed(books: &Books, sender: &Sender) -> bool {
    [&sender.name, first_label(&sender.sender)]
        .iter()
        .any(|name| books.corrections.is_removed(&name_key(name)))
}

pub async fn companies_senders(api: Api, request: ImportSenders) -> Reply<ImportedJson> {
    let _lock = lock(&api).await;
    let stored = StoredRecord::all(&api, "company").await?;
    let books = books(&api).await?;
    let known: HashMap<_, _> = stored
        .iter()
        .filter_map(StoredRecord::sender)
        .map(|known| (known.sender.clone(), known))
        .collect();
    let own = match api
        .output(command::Get::new(
            vec![parse_path("contact/me/email")?],
            None,
        ))
        .await
    {
        Ok(fields) => fields
            .first()
            .map(|field| field.value.to_string().to_lowercase()),
        _ => None,
    };
    let mut items = Vec::new();
    let mut unchanged = 0;

    for mut sender in request.senders {
        // Copies of sent mail are not authenticated, unlike mail from the provider of that domain.
        let is_own = !sender.proven
            && own
                .as_ref()
                .is_some_and(|own| own.ends_with(&format!("@{}", sender.sender)));
        if is_own || is_removed(&books, &sender) {
            continue;
        }

        sender.host.clear();
        if !is_email(&sender.reply) {
            sender.reply.clear();
        }

        let before = known.get(&sender.sender);
        if before.is_none() && known.len() + items.len() >= SENDERS_MAX {
            continue;
        }
        if let Some(mut merged) = before.cloned() {
            merged.merge(sender);
            sender = merged;
        }

        if before == Some(&sender) {
            unchanged += 1;
        } else {
            items.push(item(sender)?);
        }
    }

    let import = request.import.map(parse_import_id).transpose()?;
    let writing = ImportWriter {
        name: request.name,
        import,
        dry_run: request.dry_run,
        may_change_lent: false,
    };
    let mut imported = writing
        .write(&api, "mail", None, items.into_iter().collect())
        .await?;
    imported.records += unchanged;
    imported.unchanged += unchanged;
    Ok(imported)
}

fn item(sender: Sender) -> Reply<ImportItem> {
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

    let fields = FIELDS
        .into_iter()
        .filter(|name| members[name] != "")
        .filter_map(|name| {
            Some((
                FieldName::parse(name).ok()?,
                Value::Scalar(infer_scalar(&members[name])?),
            ))
        });
    Ok(ImportItem::new(record, fields.collect()))
}
