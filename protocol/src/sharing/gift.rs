//! Receives gifts: values that a company sends in mode give become our own records
//! (docs/PROTOCOL.md §10.5).
//!
//! The company never chooses where they are stored. Each record's id is derived from a key that
//! only this node has, so a gift cannot overwrite a record that was typed, imported or given by
//! another peer. A gift is not passed on automatically either: a `*` covers a given field only if
//! it arrived before that grant. [`acceptance`] decides which values count as our own.

pub mod acceptance;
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
    peer::{about, case::Case, relationship::Relationship},
    record,
    sharing::grant::Grant,
    step::{
        command::{Gone, Mode},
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
const SUMMED: [&str; 3] = ["transaction", "consumption", "steps"];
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

#[derive(Debug, Serialize, Deserialize)]
struct CountRow(u64);

impl Coded for CountRow {}

/// The gift counter. It increases with each delivery of a gift and each acceptance of a giver.
pub(crate) fn count(tx: &Tx<'_>) -> StoreResult<u64> {
    Ok(tx
        .get::<CountRow>(&Key::meta("gifts"))?
        .map_or(0, |row| row.0))
}

/// The path of a given cell among our records.
///
/// # Panics
/// If the selector is a column and `record` is `None`.
#[must_use]
pub fn path_of(giver: &Relationship, selector: &Selector, record: Option<Pseudonym>) -> FieldPath {
    let named = |id: &str| RecordPath {
        kind: selector.kind().clone(),
        id: RecordId::parse(id).expect("a pseudonym is a plain id"),
    };
    let theirs = match selector {
        Selector::Field(path) => path.record.clone(),
        Selector::Column { .. } => {
            named(&record.expect("a cell of a column has a pseudonym").long())
        }
    };

    // The giver sees our pseudonyms of what we lend it. It never sees the pseudonym of a pseudonym.
    let ours = giver
        .pseudonym(&named(&giver.pseudonym(&theirs).long()))
        .long();
    let letters = &ours[Pseudonym::PREFIX.len()..][..ID_LETTERS];
    let field = match selector.field() {
        field if field.is_id() => FieldName::parse("their_id").expect("a plain name"),
        field => field.clone(),
    };
    RecordPath {
        kind: stored_kind(selector.kind()),
        ..named(&format!("{ID_PREFIX}{letters}"))
    }
    .field(field)
}

fn stored_kind(kind: &Kind) -> Kind {
    // Otherwise a company could write the person's rules, or the address that their letters go to.
    if kind.is_reserved() || kind.is_computed() {
        Kind::parse(&format!("their_{kind}")).expect("a plain name")
    } else {
        kind.clone()
    }
}

/// Whether a record's id has the prefix of given records.
#[must_use]
pub fn is_given(record: &RecordPath) -> bool {
    record.id.as_str().starts_with(ID_PREFIX)
}

/// Writes the values of one delivery of a gift.
pub(crate) fn keep(
    tx: &mut Tx<'_>,
    giver: &Relationship,
    grant: &Grant,
    mut values: Vec<(FieldPath, Value)>,
) -> StepResult<()> {
    if values.is_empty() {
        return Ok(());
    }

    acceptance::note_giver(tx, grant)?;
    for (path, value) in &mut values {
        bound_label(path, value);
        // A value from an answer to a rights request counts again whenever the field has that
        // value.
        if let Some((by, digest)) = tx
            .get::<GiftRow>(&key(tx, &path.record, &path.field))?
            .and_then(|row| row.last)
            && acceptance::giver(tx, by)?.is_none()
        {
            acceptance::note_answered(tx, path, digest);
        }
    }
    write(tx, giver, grant.scoped(), values)
}

fn bound_label(path: &FieldPath, value: &mut Value) {
    const CUT: &str = "…";
    if SUMMED.contains(&path.record.kind.as_str()) && LABELS.contains(&path.field.as_str()) {
        let text = value.to_string();
        if text.len() > LABEL_MAX_BYTES {
            *value = Value::text(format!(
                "{}{CUT}",
                &text[..text.floor_char_boundary(LABEL_MAX_BYTES - CUT.len())]
            ));
        }
    }
}

fn write(
    tx: &mut Tx<'_>,
    giver: &Relationship,
    by: Scoped<GrantId>,
    values: Vec<(FieldPath, Value)>,
) -> StepResult<()> {
    if values.is_empty() {
        return Ok(());
    }

    let delivery = acceptance::advance(tx)?;
    let source = format!("{SOURCE_PREFIX}{}", giver.petname);
    for (path, value) in values {
        let of_record = key(tx, &path.record, &FieldName::id());
        let of_field = key(tx, &path.record, &path.field);
        let row = record::row_of(tx, &path.record)?;
        if row.is_some() && !tx.has(&of_record)? {
            // The person made a record of this name, perhaps by importing an export.
            continue;
        }

        let last = Some((by, tx.value_tag(&value)));
        let known = tx.get::<GiftRow>(&of_field)?;
        if known.as_ref().is_some_and(|known| known.last == last) {
            // A value that is only resent does not undo what the person typed or removed since.
            continue;
        }

        let is_there =
            row.is_some_and(|row| row.fields.iter().any(|field| field.name == path.field));
        let arrival = if is_there {
            arrival(tx, &path.record, &path.field)?
        } else {
            delivery
        };
        let written = match record::write(tx, &path, value, &source) {
            // Refusing the entry would block the giver's log for good.
            Err(StepError::Refused(Refusal::TooManyFields { .. })) => continue,
            written => written?,
        };

        if written.made_record {
            tx.put(
                &of_record,
                &GiftRow {
                    arrival: delivery,
                    last: None,
                },
            );
        }

        tx.put(&of_field, &GiftRow { arrival, last });
        tx.received.push(written);
    }
    Ok(())
}

/// Writes the values that answer a rights request. They come with the giver's paths, and their
/// local paths are returned.
pub(crate) fn keep_answer(
    tx: &mut Tx<'_>,
    giver: &Relationship,
    request: [u8; 16],
    values: Vec<(FieldPath, Option<Pseudonym>, Value)>,
) -> StepResult<Vec<FieldPath>> {
    let running: Vec<_> = Grant::open_with(tx, giver.id)?
        .iter()
        .map(Grant::scoped)
        .collect();
    let mut paths = Vec::new();
    let mut new = Vec::new();
    for (theirs, pseudonym, value) in values {
        let column = Selector::Column {
            kind: theirs.record.kind.clone(),
            field: theirs.field.clone(),
        };
        let mut path = path_of(giver, &Selector::Field(theirs), None);

        // A record goes where a gift by name has stored it, and otherwise where a gift by `*`
        // would.
        if pseudonym.is_some() && !tx.has(&key(tx, &path.record, &FieldName::id()))? {
            path = path_of(giver, &column, pseudonym);
        }

        // An answer may be weeks old. It must not replace a value that an active gift updates, or
        // the person's correction of the same value.
        let last = tx
            .get::<GiftRow>(&key(tx, &path.record, &path.field))?
            .and_then(|row| row.last);
        let is_known = last
            .is_some_and(|(by, digest)| running.contains(&by) || digest == tx.value_tag(&value));
        if !is_known || record::present(tx, &path)?.is_none() {
            new.push((path.clone(), value));
        } else {
            acceptance::note_answered(tx, &path, tx.value_tag(&value));
            tx.note_changed(&path.record);
        }
        paths.push(path);
    }

    write(tx, giver, giver.id.scope(GrantId::from_bytes(request)), new)?;
    Ok(paths)
}

/// Whether a selector of our grant must leave out this record. A `*` leaves out fields that were
/// given or accepted after the grant began, or never accepted. In a gift of single records it
/// leaves out all that no act has named.
pub(crate) fn is_withheld(
    tx: &Tx<'_>,
    grant: &Grant,
    selector: &Selector,
    record: &RecordPath,
) -> StoreResult<bool> {
    let Selector::Column { field, .. } = selector else {
        return Ok(false);
    };
    Ok(is_unnamed(tx, grant, record, field)?
        || is_given(record)
            && (arrival(tx, record, field)? > grant.gifts_before
                || !acceptance::counts_for(tx, grant, record, field)?))
}

/// Whether [`is_withheld`] has been true since the grant began. If not, the borrower may hold a
/// value and must be told of its removal.
pub(crate) fn was_always_withheld(
    tx: &Tx<'_>,
    grant: &Grant,
    selector: &Selector,
    record: &RecordPath,
) -> StoreResult<bool> {
    let Selector::Column { field, .. } = selector else {
        return Ok(false);
    };
    Ok(is_unnamed(tx, grant, record, field)?
        || is_given(record)
            && (arrival(tx, record, field)? > grant.gifts_before
                || !acceptance::counted_for(tx, grant, record, field)?))
}

fn is_unnamed(
    tx: &Tx<'_>,
    grant: &Grant,
    record: &RecordPath,
    field: &FieldName,
) -> StoreResult<bool> {
    Ok(grant.is_record_by_record && !about::given(tx, record)?.contains(field))
}

/// The delivery that brought a field, or else its record; 0 if neither was given.
fn arrival(tx: &Tx<'_>, record: &RecordPath, field: &FieldName) -> StoreResult<u64> {
    let of = |field: &FieldName| {
        tx.get::<GiftRow>(&key(tx, record, field))
            .map(|row| row.map_or(0, |row| row.arrival))
    };
    Ok(of(field)?.max(of(&FieldName::id())?))
}

/// Removes one page of the values that a grant gave, except those that the person overwrote or that
/// an answer also held. Returns them, and the record to continue after.
pub(crate) fn remove(
    tx: &mut Tx<'_>,
    grant: &Grant,
    after: Option<&RecordPath>,
) -> StepResult<(Vec<Gone>, Option<RecordPath>)> {
    // An earlier release stored some kinds that are now reserved under their own name.
    let kinds = grant.selectors.iter().map(|lent| lent.selector.kind());
    let kinds: BTreeSet<Kind> = kinds
        .flat_map(|kind| [kind.clone(), stored_kind(kind)])
        .collect();
    let mut gone = Vec::new();
    for kind in kinds
        .iter()
        .filter(|kind| after.is_none_or(|after| after.kind <= **kind))
    {
        let mut last = None;
        for row in record::chunk(
            tx,
            kind,
            after.filter(|after| after.kind == *kind),
            RECORDS_PER_STEP,
        )? {
            let record = RecordPath {
                kind: row.kind,
                id: row.id,
            };
            let whose = about::whose(tx, &record)?;
            let mut fields = Vec::new();
            for field in row
                .fields
                .iter()
                .filter(|field| field.source.starts_with(SOURCE_PREFIX))
            {
                let known = tx
                    .get::<GiftRow>(&key(tx, &record, &field.name))?
                    .and_then(|known| known.last);
                if let Some((_, digest)) = known.filter(|(by, _)| *by == grant.scoped())
                    && !acceptance::was_answered(tx, &record.field(field.name.clone()), digest)?
                {
                    fields.extend(record::remove(tx, &record, Some(&field.name))?);
                }
            }

            if !fields.is_empty() {
                gone.push(Gone {
                    record: record.clone(),
                    whose,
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

/// The message id for an entry about this grant. A gift is never described as lent, taken back or
/// dropped.
pub(crate) fn log_line(grant: &Grant, of_a_loan: &'static str) -> &'static str {
    match (grant.mode, of_a_loan) {
        (Mode::Give, "log-granted") => "log-gift",
        (Mode::Give, "log-revoked" | "log-expired") => "log-gift-stopped",
        (Mode::Give, "log-gave-back") => "log-gift-refused",
        (Mode::Give, "log-purged") => "log-gift-ended",
        _ => of_a_loan,
    }
}

fn key(tx: &Tx<'_>, record: &RecordPath, field: &FieldName) -> Key {
    Key::gift(tx.record_tag(record), tx.field_tag(field))
}
