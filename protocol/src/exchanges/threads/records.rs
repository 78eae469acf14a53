//! Messages in the form of records, for the export and for the answer to a rights request.

use super::{Message, MessageState, Thread};
use crate::{
    model::{
        id::RelationshipId,
        path::{FieldName, Kind, RecordPath},
        value::Value,
    },
    peer::{log, relationship::Relationship, subject},
    record::{self, SOURCE_TYPED},
    step::{
        command::{ExportedRecord, FieldView, Listing, Page},
        job::Job,
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

/// The kind of these records.
pub const KIND: &str = "thread_message";
/// How an export's cursor begins once it is among the messages. It has the form of a record of a
/// reserved kind, so no peer can give us a record that is taken for it.
const CURSOR: &str = "request/messages:";
/// The most messages on one page of an export.
const EXPORTED_AT_ONCE: usize = 200;

/// A stored message with its peer.
#[derive(Debug)]
pub(crate) struct StoredMessage {
    peer: RelationshipId,
    message: Message,
    /// Its id as a record.
    pub(crate) id: String,
}

impl StoredMessage {
    fn new(peer: &Relationship, message: Message) -> Self {
        // A number can come twice after a restore, and each relationship has the same numbers.
        let unique_id = format!("{}.{}", message.number, message.at.as_millis());
        let id = peer.pseudonym(&record_path(&unique_id)).to_full_string();
        Self {
            peer: peer.id,
            message,
            id,
        }
    }

    /// The whole thread, oldest first.
    pub(crate) fn load_all(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<Self>> {
        let rows = tx.scan_values::<Message>(&Key::messages_of(peer.id))?;
        Ok(rows
            .into_iter()
            .rev()
            .map(|message| Self::new(peer, message))
            .collect())
    }

    /// Its fields as a record.
    pub(crate) fn fields(&self) -> Vec<(&'static str, Value)> {
        let Message {
            at, state, text, ..
        } = &self.message;
        let direction = if *state == MessageState::Received {
            "received"
        } else {
            "sent"
        };
        vec![
            ("text", Value::text(text)),
            ("written_at", Value::from(*at)),
            ("direction", Value::text(direction)),
        ]
    }

    /// Removes the text from the store, from its old bytes, and from our log if it still waits
    /// there.
    pub(crate) fn erase(self, tx: &mut Tx<'_>) -> StoreResult<()> {
        let key = Key::message(self.peer, self.message.number);
        let thread = Thread::load_or_default(tx, self.peer)?;
        tx.delete(&key);
        if let Some((sequence, _)) = thread
            .recent
            .iter()
            .find(|(_, number)| *number == self.message.number)
        {
            let own_log = log::load_own(tx, &Relationship::load(tx, self.peer)?)?.log;
            log::drop_payload(tx, self.peer.scope(own_log), *sequence);
        }

        if !tx.has_any(&Key::messages_of(self.peer))? {
            Thread {
                awaits_answer: false,
                listed: None,
                ..thread
            }
            .save(tx, self.peer)?;
        }
        Job::schedule_reseal(tx, key.bucket())
    }

    /// Converts it for the export. Returns `None` if importing an earlier export has made a record
    /// of it, which is exported instead.
    fn into_exported(self, tx: &Tx<'_>, peer: &Relationship) -> StepResult<Option<ExportedRecord>> {
        let record = record_path(&self.id);
        if record::current_value(tx, &record.field(FieldName::from_literal("text")))?.is_some() {
            return Ok(None);
        }

        let mut values = self.fields();
        values.push(("with", Value::text(&peer.petname)));

        let mut fields = Vec::new();
        for (name, value) in values {
            let name = FieldName::from_literal(name);
            let path = record.field(name.clone()).text();
            let view = FieldView::new(path, value, 1, self.message.at, SOURCE_TYPED.to_owned());
            fields.push((name, view));
        }

        let mut exported = ExportedRecord::new(record, fields);
        if subject::is_company(tx)? {
            exported.about = Some(subject::unambiguous_name(tx, peer.id)?);
        }
        Ok(Some(exported))
    }
}

fn record_path(id: &str) -> RecordPath {
    format!("{KIND}/{id}")
        .parse()
        .expect("an id is a plain name")
}

/// Returns one page of an export that lists all records first, and then the messages. `records`
/// loads the page of records, and is not called once the cursor has reached the messages.
pub(crate) fn export(
    tx: &Tx<'_>,
    kind: Option<&Kind>,
    page: &Page,
    records: impl FnOnce() -> StepResult<Listing<ExportedRecord>>,
) -> StepResult<Listing<ExportedRecord>> {
    let cursor = page
        .after
        .as_deref()
        .and_then(|after| after.strip_prefix(CURSOR));
    let mut listing = if cursor.is_some() {
        Listing {
            items: Vec::new(),
            next: None,
        }
    } else {
        records()?
    };

    if listing.next.is_some() || kind.is_some_and(|kind| kind.as_str() != KIND) {
        return Ok(listing);
    }

    let mut last = cursor.and_then(|cursor| {
        let (peer, number) = cursor.split_once(':')?;
        Some((RelationshipId::parse(peer)?, number.parse::<u64>().ok()?))
    });
    let limit = page.limit.min(listing.items.len() + EXPORTED_AT_ONCE);
    loop {
        let after = last.map(|(peer, number)| Key::message(peer, number));
        let rows = tx.scan::<Message>(
            &Key::table(Table::Messages),
            after.as_ref(),
            EXPORTED_AT_ONCE,
        )?;
        if rows.is_empty() {
            return Ok(listing);
        }

        for (key, message) in rows {
            if listing.items.len() >= limit {
                let position = last
                    .map(|(peer, number)| format!("{}:{number}", peer.to_full_string()))
                    .unwrap_or_default();
                return Ok(Listing {
                    next: Some(format!("{CURSOR}{position}")),
                    ..listing
                });
            }

            let peer = Relationship::load(tx, key.relationship_id())?;
            last = Some((peer.id, message.number));
            listing
                .items
                .extend(StoredMessage::new(&peer, message).into_exported(tx, &peer)?);
        }
    }
}
