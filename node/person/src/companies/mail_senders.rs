//! Adds the senders of a mail archive to the register.
//!
//! They are written as an import, which can be undone like any other.

use std::collections::HashMap;

use allod_api::{ImportSenders, ImportedJson};
use allod_app::{
    books::books,
    imports::routes::{Writing, whole_id},
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{path, read_kind},
    },
};
use allod_formats::import::mail::{Sender, key, label};
use allod_messages::letter_format::is_email;
use allod_protocol::{
    model::{
        path::{FieldName, RecordId, RecordPath},
        value::{Scalar, Value},
    },
    step::{command, command::ImportItem},
};

use super::stored_record::{StoredRecord, lock};

/// The most senders that mail adds to the register, all of which are held in memory. Further ones are left out.
const SENDERS_MAX: usize = 40_000;

pub fn routes() -> Routes {
    routes!("companies", [companies_senders])
}

pub async fn companies_senders(api: Api, request: ImportSenders) -> Reply<ImportedJson> {
    import(&api, request).await
}

pub async fn import(api: &Api, request: ImportSenders) -> Reply<ImportedJson> {
    let _lock = lock(api).await;
    let stored = StoredRecord::all(api, "company").await?;
    let books = books(api).await?;
    let is_removed = |name: &&str| books.corrections.is_removed(&key(name));
    let known: HashMap<_, _> =
        stored.iter().filter_map(StoredRecord::sender).map(|known| (known.sender.clone(), known)).collect();
    let own = match api.output(command::Get::new(vec![path("contact/me/email")?], None)).await {
        Ok(fields) => fields.first().map(|field| field.value.to_string().to_lowercase()),
        _ => None,
    };
    let (mut items, mut unchanged) = (Vec::new(), 0);
    for mut sender in request.senders {
        // Copies of sent mail are not authenticated, unlike mail from the provider of that domain.
        let is_own = !sender.proven && own.as_ref().is_some_and(|own| own.ends_with(&format!("@{}", sender.sender)));
        if is_own || [&sender.name, label(&sender.sender)].iter().any(is_removed) {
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
    let import = request.import.map(whole_id).transpose()?;
    let writing = Writing { name: request.name, import, dry_run: request.dry_run, yes: false };
    let mut imported = writing.write(api, "mail", None, items.into_iter().collect()).await?;
    imported.records += unchanged;
    imported.unchanged += unchanged;
    Ok(imported)
}

fn item(sender: Sender) -> Reply<ImportItem> {
    let Sender { sender, host: _, name, proven, mails, purchases, ads, first, last, to, reply, unsubscribe, last_ad } =
        sender;
    let id = RecordId::escape(&sender).ok().filter(|_| sender.contains('.'));
    let record =
        RecordPath { kind: read_kind("company")?, id: id.ok_or_else(|| bad_parameter("sender", "is no domain"))? };
    let texts = [
        ("name", name),
        ("sender", sender),
        ("first", first),
        ("last", last),
        ("to", to),
        ("reply", reply),
        ("unsubscribe", unsubscribe),
        ("last_ad", last_ad),
    ];
    let counts = [("mails", mails), ("purchases", purchases), ("ads", ads)];
    let fields =
        (texts.into_iter().filter(|(_, text)| !text.is_empty()).map(|(name, text)| (name, Scalar::Text(text))))
            .chain(counts.map(|(name, count)| (name, Scalar::Integer(count.into()))))
            .chain([("proven", Scalar::Boolean(proven))])
            .map(|(name, value)| (FieldName::parse(name).expect("these names are plain words"), Value::Scalar(value)));
    Ok(ImportItem::new(record, fields.collect()))
}
