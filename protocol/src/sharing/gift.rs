//! Receives gifts: values that a company sends in mode give become our own records
//! (`docs/protocol/lending.md` §10.5).
//!
//! The company never chooses where they are stored. Each record's id is derived from a key that
//! only this node has, so a gift cannot overwrite a record that was typed, imported or given by
//! another peer. A gift is not passed on automatically either: a `*` covers a given field only if
//! it arrived before that grant. [`acceptance`] decides which values count as our own.

pub mod acceptance;
mod invoices;
pub(crate) mod pruning;

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

pub use crate::record::SOURCE_GIVEN as SOURCE_PREFIX;
use crate::{
    model::{
        codec::Coded,
        id::{GrantId, Pseudonym, Scoped},
        limits::LABEL_MAX_BYTES,
        path::{FieldName, FieldPath, Kind, RecordId, RecordPath, Selector},
        refusal::Refusal,
        value::Value,
    },
    peer::{case::Case, relationship::Relationship, subject},
    record,
    sharing::grant::Grant,
    step::{
        command::{Mode, RecordRemoval},
        store::StoreResult,
        table::Key,
        tx::{StepError, StepResult, Tx},
    },
};

/// The prefix of a given record's id.
pub const ID_PREFIX: &str = "given-";
/// How many letters of the pseudonym that id has. They make 60 bits, which the giver cannot
/// compute.
const ID_LETTERS: usize = 12;
const RECORDS_PER_STEP: usize = 100;
/// The kinds of records that are summed. [`LABELS`] lists the fields by which sums group them.
const SUMMED_KINDS: [&str; 3] = ["transaction", "consumption", "steps"];
const LABELS: [&str; 10] = [
    "account",
    "booking_text",
    "category",
    "commodity",
    "counterparty",
    "currency",
    "description",
    "direction",
    "meter",
    "unit",
];

/// A field that was given. The row of the field `id` stands for the whole record. Like the rows of
/// imports, it outlives the field's removal.
#[derive(Debug, Serialize, Deserialize)]
struct GiftRow {
    /// The delivery that first brought the field. Deliveries are counted because clocks can be set
    /// back.
    arrival: u64,
    /// The grant and the keyed digest of the most recent value.
    last: Option<(Scoped<GrantId>, [u8; 8])>,
}

impl Coded for GiftRow {}

/// The gift counter's row.
#[derive(Debug, Serialize, Deserialize)]
struct CountRow(u64);

impl Coded for CountRow {}

/// The gift counter. It increases with each delivery of a gift and each acceptance of a giver.
pub(crate) fn load_counter(tx: &Tx<'_>) -> StoreResult<u64> {
    Ok(tx
        .get::<CountRow>(&Key::meta("gifts"))?
        .map_or(0, |row| row.0))
}

/// Returns the path at which we store a value that `giver` sends as a gift. The record's id is
/// derived from our secret pseudonym key, so the giver cannot choose it. `record` is the giver's
/// pseudonym for a record of a column.
///
/// # Panics
/// If the selector is a column and `record` is `None`.
#[must_use]
pub fn local_path(
    giver: &Relationship,
    selector: &Selector,
    record: Option<Pseudonym>,
) -> FieldPath {
    let record_with_id = |id: &str| RecordPath {
        kind: selector.kind().clone(),
        id: RecordId::parse(id).expect("a pseudonym is a plain id"),
    };
    let givers_record = match selector {
        Selector::Field(path) => path.record.clone(),
        Selector::Column { .. } => record_with_id(
            &record
                .expect("a cell of a column has a pseudonym")
                .to_full_string(),
        ),
    };

    // The giver sees our pseudonyms of what we lend it. It never sees the pseudonym of a pseudonym.
    let local_pseudonym = giver
        .pseudonym(&record_with_id(
            &giver.pseudonym(&givers_record).to_full_string(),
        ))
        .to_full_string();
    let letters = &local_pseudonym[Pseudonym::PREFIX.len()..][..ID_LETTERS];
    let field = match selector.field() {
        field if field.is_id() => FieldName::parse("their_id").expect("a plain name"),
        field => field.clone(),
    };
    let record = RecordPath {
        kind: stored_kind(selector.kind()),
        ..record_with_id(&format!("{ID_PREFIX}{letters}"))
    };
    record.field(field)
}

/// Returns the kind under which we store a gift's records of this kind. Reserved and computed kinds
/// get the prefix `their_`.
fn stored_kind(kind: &Kind) -> Kind {
    // Otherwise a company could write the person's rules, or the address that their letters go to.
    if kind.is_reserved() || kind.is_computed() {
        Kind::parse(&format!("their_{kind}")).expect("a plain name")
    } else {
        kind.clone()
    }
}

/// Whether we received this record as a gift, judging by the prefix of its id.
#[must_use]
pub fn is_given(record: &RecordPath) -> bool {
    record.id.as_str().starts_with(ID_PREFIX)
}

/// Writes the values of one delivery of a gift into our own records. `values` come with their local
/// paths.
pub(crate) fn store_delivery(
    tx: &mut Tx<'_>,
    giver: &Relationship,
    grant: &Grant,
    values: Vec<(FieldPath, Value)>,
) -> StepResult<()> {
    let mut values = invoices::protect_issued(tx, giver, values)?;
    if values.is_empty() {
        return Ok(());
    }

    acceptance::note_giver(tx, grant)?;
    for (path, value) in &mut values {
        truncate_label(path, value);
        // If the value being replaced came from an answer to a rights request, its digest is
        // remembered. The field then needs no acceptance whenever it has that value again.
        if let Some((by, digest)) = tx
            .get::<GiftRow>(&gift_key(tx, &path.record, &path.field))?
            .and_then(|row| row.last)
            && acceptance::unsolicited_giver(tx, by)?.is_none()
        {
            acceptance::note_answered(tx, path, digest);
        }
    }
    write_values(tx, giver, grant.scoped(), values)
}

/// Shortens the value of a field by which sums are grouped to [`LABEL_MAX_BYTES`].
fn truncate_label(path: &FieldPath, value: &mut Value) {
    const ELLIPSIS: &str = "…";
    if SUMMED_KINDS.contains(&path.record.kind.as_str()) && LABELS.contains(&path.field.as_str()) {
        let text = value.to_string();
        if text.len() > LABEL_MAX_BYTES {
            let end = text.floor_char_boundary(LABEL_MAX_BYTES - ELLIPSIS.len());
            *value = Value::text(format!("{}{ELLIPSIS}", &text[..end]));
        }
    }
}

/// Writes values that a peer gave us into our own records, as one delivery. `origin` is the grant
/// or rights request that brought them.
///
/// It skips a value that is only resent, one whose record the person created, and one whose record
/// is full.
fn write_values(
    tx: &mut Tx<'_>,
    giver: &Relationship,
    origin: Scoped<GrantId>,
    values: Vec<(FieldPath, Value)>,
) -> StepResult<()> {
    if values.is_empty() {
        return Ok(());
    }

    let delivery = acceptance::increment_counter(tx)?;
    let source = format!("{SOURCE_PREFIX}{}", giver.petname);
    for (path, value) in values {
        let record_key = gift_key(tx, &path.record, &FieldName::id());
        let field_key = gift_key(tx, &path.record, &path.field);
        let row = record::find_row(tx, &path.record)?;
        if row.is_some() && !tx.has(&record_key)? {
            // The person made a record of this name, perhaps by importing an export.
            continue;
        }

        let last = Some((origin, tx.value_tag(&value)));
        let previous = tx.get::<GiftRow>(&field_key)?;
        if previous
            .as_ref()
            .is_some_and(|previous| previous.last == last)
        {
            // A value that is only resent does not undo what the person typed or removed since.
            continue;
        }

        let field_exists =
            row.is_some_and(|row| row.fields.iter().any(|field| field.name == path.field));
        let arrival = if field_exists {
            arrival_number(tx, &path.record, &path.field)?
        } else {
            delivery
        };
        let written = match record::write_field(tx, &path, value, &source) {
            // Refusing the entry would block the giver's log for good.
            Err(StepError::Refused(Refusal::TooManyFields { .. })) => continue,
            written => written?,
        };

        if written.made_record {
            let row = GiftRow {
                arrival: delivery,
                last: None,
            };
            tx.put(&record_key, &row);
        }

        tx.put(&field_key, &GiftRow { arrival, last });
        tx.received_fields.push(written);
    }
    Ok(())
}

/// Writes the values with which a peer answers our rights request into our own records, and returns
/// their local paths. Each value comes with its path at the peer, and perhaps its record's
/// pseudonym.
pub(crate) fn store_answer(
    tx: &mut Tx<'_>,
    giver: &Relationship,
    request: [u8; 16],
    values: Vec<(FieldPath, Option<Pseudonym>, Value)>,
) -> StepResult<Vec<FieldPath>> {
    let open_grants: Vec<_> = Grant::load_open_with(tx, giver.id)?
        .iter()
        .map(Grant::scoped)
        .collect();

    let mut located = Vec::new();
    for (givers_path, pseudonym, value) in values {
        let column = Selector::Column {
            kind: givers_path.record.kind.clone(),
            field: givers_path.field.clone(),
        };
        let mut path = local_path(giver, &Selector::Field(givers_path), None);

        // A record goes where a gift by name has stored it, and otherwise where a gift by `*`
        // would.
        if pseudonym.is_some() && !tx.has(&gift_key(tx, &path.record, &FieldName::id()))? {
            path = local_path(giver, &column, pseudonym);
        }
        located.push((path, value));
    }

    let mut paths = Vec::new();
    let mut to_write = Vec::new();
    for (path, value) in invoices::protect_issued(tx, giver, located)? {
        // An answer may be weeks old. It must not replace a value that an active gift updates, or
        // the person's correction of the same value.
        let last = tx
            .get::<GiftRow>(&gift_key(tx, &path.record, &path.field))?
            .and_then(|row| row.last);
        let is_known = last.is_some_and(|(origin, digest)| {
            open_grants.contains(&origin) || digest == tx.value_tag(&value)
        });
        if !is_known || record::current_value(tx, &path)?.is_none() {
            to_write.push((path.clone(), value));
        } else {
            acceptance::note_answered(tx, &path, tx.value_tag(&value));
            tx.note_record_changed(&path.record);
        }
        paths.push(path);
    }

    write_values(
        tx,
        giver,
        giver.id.scope(GrantId::from_bytes(request)),
        to_write,
    )?;
    Ok(paths)
}

/// Whether a selector of our grant must leave out this record. Only a column (`*`) ever does.
///
/// It leaves out a field that we received as a gift, unless the field had arrived and been accepted
/// before the grant began. If the grant gives records one by one, it also leaves out each field
/// that was not given explicitly.
pub(crate) fn is_withheld(
    tx: &Tx<'_>,
    grant: &Grant,
    selector: &Selector,
    record: &RecordPath,
) -> StoreResult<bool> {
    let Selector::Column { field, .. } = selector else {
        return Ok(false);
    };
    if is_not_given_individually(tx, grant, record, field)? {
        return Ok(true);
    }
    if !is_given(record) {
        return Ok(false);
    }

    let arrived_later = arrival_number(tx, record, field)? > grant.gifts_before;
    Ok(arrived_later || !acceptance::is_accepted_for(tx, grant, record, field)?)
}

/// Whether a column of our grant has left out this record ever since the grant began (see
/// [`is_withheld`]). If not, the holder may have a value and must be notified of its removal.
pub(crate) fn was_always_withheld(
    tx: &Tx<'_>,
    grant: &Grant,
    selector: &Selector,
    record: &RecordPath,
) -> StoreResult<bool> {
    let Selector::Column { field, .. } = selector else {
        return Ok(false);
    };
    if is_not_given_individually(tx, grant, record, field)? {
        return Ok(true);
    }
    if !is_given(record) {
        return Ok(false);
    }

    let arrived_later = arrival_number(tx, record, field)? > grant.gifts_before;
    Ok(arrived_later || !acceptance::was_ever_accepted_for(tx, grant, record, field)?)
}

/// Whether the grant covers only fields that were given one by one, and this is not one of them.
fn is_not_given_individually(
    tx: &Tx<'_>,
    grant: &Grant,
    record: &RecordPath,
    field: &FieldName,
) -> StoreResult<bool> {
    Ok(grant.is_record_by_record && !subject::given_fields(tx, record)?.contains(field))
}

/// Returns the gift counter's value when we first received this field or its record, whichever is
/// later. It is 0 if neither came as a gift.
fn arrival_number(tx: &Tx<'_>, record: &RecordPath, field: &FieldName) -> StoreResult<u64> {
    let arrival_of = |field: &FieldName| -> StoreResult<u64> {
        let row = tx.get::<GiftRow>(&gift_key(tx, record, field))?;
        Ok(row.map_or(0, |row| row.arrival))
    };
    Ok(arrival_of(field)?.max(arrival_of(&FieldName::id())?))
}

/// Removes one page of the values that we received under a gift, except those that the person
/// overwrote or that an answer to a rights request also held. Returns the removals, and the record
/// to continue after, which is `None` at the end.
pub(crate) fn remove_page(
    tx: &mut Tx<'_>,
    grant: &Grant,
    after: Option<&RecordPath>,
) -> StepResult<(Vec<RecordRemoval>, Option<RecordPath>)> {
    let kinds: BTreeSet<Kind> = grant
        .selectors
        .iter()
        .map(|lent| stored_kind(lent.selector.kind()))
        .collect();

    let mut gone = Vec::new();
    for kind in kinds
        .iter()
        .filter(|kind| after.is_none_or(|after| after.kind <= **kind))
    {
        let mut last = None;
        let after_in_kind = after.filter(|after| after.kind == *kind);
        for row in record::scan_kind(tx, kind, after_in_kind, RECORDS_PER_STEP)? {
            let record = RecordPath {
                kind: row.kind,
                id: row.id,
            };
            let whose = subject::load_subject(tx, &record)?;

            let mut fields = Vec::new();
            for field in &row.fields {
                if field.source.starts_with(SOURCE_PREFIX)
                    && came_only_from(tx, grant, &record, &field.name)?
                {
                    fields.extend(record::remove(tx, &record, Some(&field.name))?);
                }
            }

            if !fields.is_empty() {
                gone.push(RecordRemoval {
                    record: record.clone(),
                    subject: whose,
                    fields,
                });
            }
            last = Some(record);
        }

        if last.is_some() {
            return Ok((gone, last));
        }
    }
    Ok((gone, None))
}

/// Whether this grant brought the field's last given value, and no answer to a rights request held
/// it too.
fn came_only_from(
    tx: &Tx<'_>,
    grant: &Grant,
    record: &RecordPath,
    field: &FieldName,
) -> StoreResult<bool> {
    let row = tx.get::<GiftRow>(&gift_key(tx, record, field))?;
    let Some((origin, digest)) = row.and_then(|row| row.last) else {
        return Ok(false);
    };
    Ok(origin == grant.scoped()
        && !acceptance::was_answered(tx, &record.field(field.clone()), digest)?)
}

/// Returns the id of the message that describes a log entry about this grant: `usual_id`, or
/// its counterpart for a gift. A gift is never described as lent, revoked or dropped.
pub(crate) fn log_message_id(grant: &Grant, usual_id: &'static str) -> &'static str {
    match (grant.mode, usual_id) {
        (Mode::Give, "log-granted") => "log-gift",
        (Mode::Give, "log-revoked" | "log-expired") => "log-gift-stopped",
        (Mode::Give, "log-gave-back") => "log-gift-refused",
        (Mode::Give, "log-purged") => "log-gift-ended",
        _ => usual_id,
    }
}

/// Returns the key of a field's [`GiftRow`].
fn gift_key(tx: &Tx<'_>, record: &RecordPath, field: &FieldName) -> Key {
    Key::gift(tx.record_tag(record), tx.field_tag(field))
}
