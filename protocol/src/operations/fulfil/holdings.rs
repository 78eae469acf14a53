//! Collects the data that a company's node holds about one person.
//!
//! Everything is looked up within the person's relationship. A path in a request only narrows the
//! result, so it can never reach somebody else's record.

use std::collections::BTreeMap;

use crate::{
    exchanges::{
        offers::PersonalItem,
        rights::{COMPANY_LOG, FORMER_VALUE, Item, LENT_COPY, path_covers},
    },
    model::{
        id::Pseudonym,
        path::{CONCLUDED, FieldName, FieldPath, Kind, RecordId, RecordPath, Selector},
        value::{Scalar, Value},
    },
    operations::view,
    peer::{case::Case, relationship::Relationship},
    record::{self, RecordRow},
    sharing::{grant::Grant, reading},
    step::{
        command::{Direction, EntryView, Mode, Page},
        store::{StoreFault, StoreResult},
        table::Key,
        tx::{StepResult, Tx},
    },
};

const LINES_PER_RECORD: usize = 100;
const LINE_MAX_CHARS: usize = 500;

/// Some or all fields of one record that a company holds about a person.
pub(super) struct HeldRecord {
    pub(super) record: RecordPath,
    pub(super) fields: Vec<(FieldName, Value)>,
}

impl HeldRecord {
    /// Whether a path of a request names any of its fields.
    pub(super) fn has_path(&self, path: &str) -> bool {
        let kind = self.record.kind.as_str();
        let id = self.record.id.as_str();
        self.field_names()
            .any(|field| path_covers(path, kind, id, field.as_str()))
    }

    /// Takes out the fields that one of these paths names.
    pub(super) fn split_off(&mut self, paths: &[String]) -> Self {
        let kind = self.record.kind.as_str();
        let id = self.record.id.as_str();
        let is_named = |(field, _): &(FieldName, Value)| {
            paths
                .iter()
                .any(|path| path_covers(path, kind, id, field.as_str()))
        };
        let (fields, rest) = std::mem::take(&mut self.fields)
            .into_iter()
            .partition(is_named);
        self.fields = rest;
        Self {
            record: self.record.clone(),
            fields,
        }
    }

    pub(super) fn field_names(&self) -> impl Iterator<Item = &FieldName> {
        self.fields.iter().map(|(name, _)| name)
    }

    /// Removes the fields that the company concluded, together with those that state their
    /// criteria.
    pub(super) fn drop_conclusions(&mut self) {
        let concluded: Vec<String> = self
            .field_names()
            .filter_map(|name| name.as_str().strip_suffix(CONCLUDED))
            .map(str::to_owned)
            .collect();
        self.fields.retain(|(name, _)| {
            let base = name.as_str().trim_end_matches(CONCLUDED);
            !concluded.iter().any(|conclusion| conclusion == base)
        });
    }

    /// Replaces with `?` the criteria of the company's conclusions that were written while the
    /// record was about another customer. The field itself stays, since it marks a conclusion.
    pub(super) fn blank_foreign_criteria(&mut self, tx: &Tx<'_>) -> StoreResult<()> {
        for (name, value) in &mut self.fields {
            if !name.as_str().ends_with(CONCLUDED) {
                continue;
            }

            let last_foreign_version = record::last_version_about_another(tx, &self.record)?;
            let current = record::current_value(tx, &self.record.field(name.clone()))?;
            if current.is_some_and(|field| field.version <= last_foreign_version) {
                *value = Value::text("?");
            }
        }
        Ok(())
    }

    /// Converts each field to an item of an answer.
    pub(super) fn into_items(self, pseudonym: Option<Pseudonym>) -> impl Iterator<Item = Item> {
        self.fields.into_iter().map(move |(name, value)| Item {
            path: self.record.field(name),
            pseudonym,
            value,
        })
    }
}

/// The company's own records about a person.
pub(super) fn load_own(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<HeldRecord>> {
    let mut records = Vec::new();
    for key in tx.scan_keys(&Key::records_about(peer.id))? {
        let row: RecordRow = tx
            .get_packed(&key.indexed_record_key())?
            .ok_or_else(|| StoreFault::damaged("a record about somebody is missing"))?;

        let mut fields = Vec::new();
        for field in &row.fields {
            if let Some(current) = record::current_value_in(tx, &row, &field.name)? {
                fields.push((field.name.clone(), current.value));
            }
        }
        records.push(HeldRecord {
            record: row.path(),
            fields,
        });
    }

    records.sort_by(|one, other| one.record.cmp(&other.record));
    Ok(records)
}

/// The customer's quote requests, what they follow and chose, and the messages, each in the form of
/// a record.
pub(super) fn load_shopping(
    tx: &Tx<'_>,
    peer: &Relationship,
) -> StoreResult<Vec<(PersonalItem, HeldRecord)>> {
    let mut records = Vec::new();
    for personal in PersonalItem::load_all(tx, peer)? {
        let (kind, id) = personal.kind_and_id();
        let holding = HeldRecord {
            record: synthetic_path(kind, &id),
            fields: personal.fields(),
        };
        records.push((personal, holding));
    }
    Ok(records)
}

/// Each grant from the person with its stored copies, even if its lease has run out. Such a copy
/// may only be counted, or sealed to the person herself.
pub(super) fn load_lent(
    tx: &Tx<'_>,
    peer: &Relationship,
) -> StoreResult<Vec<(Grant, Vec<HeldRecord>)>> {
    let mut grants = Vec::new();
    for grant in Grant::load_open_with(tx, peer.id)? {
        if grant.direction == Direction::Held && grant.mode != Mode::Give {
            let copies = load_copies(tx, &grant)?;
            grants.push((grant, copies));
        }
    }
    Ok(grants)
}

/// The stored values of a held grant, by record. The records of a column are named by their
/// pseudonyms.
fn load_copies(tx: &Tx<'_>, grant: &Grant) -> StoreResult<Vec<HeldRecord>> {
    let mut records: BTreeMap<RecordPath, Vec<(FieldName, Value)>> = BTreeMap::new();
    for index in grant.live_indexes() {
        let selector = grant.selector(index);
        for key in tx.scan_keys(&Key::cells_of(grant.scoped(), index))? {
            let pseudonym = key.cell_pseudonym();
            let (record, pseudonym) = match selector {
                Selector::Field(path) => (path.record.clone(), None),
                Selector::Column { kind, .. } => (
                    synthetic_path(kind.as_str(), &pseudonym.to_full_string()),
                    Some(pseudonym),
                ),
            };

            if let Some(value) = reading::stored_value(tx, grant, index, pseudonym)? {
                let fields = records.entry(record).or_default();
                fields.push((selector.field().clone(), value));
            }
        }
    }
    Ok(records
        .into_iter()
        .map(|(record, fields)| HeldRecord { record, fields })
        .collect())
}

/// Converts a lent copy to its form in an answer. Under its original kind it would count twice in
/// the person's sums.
pub(super) fn to_disclosed_copy(
    peer: &Relationship,
    grant: &Grant,
    HeldRecord { record, mut fields }: HeldRecord,
) -> HeldRecord {
    fields.push((
        FieldName::from_literal("copy_of"),
        Value::text(record.to_string()),
    ));
    let purpose = Value::text(grant.purpose.as_str());
    fields.push((FieldName::from_literal("lent_for"), purpose));

    let id = format!(
        "{}.{}",
        grant.id.to_full_string(),
        peer.pseudonym(&record).to_full_string()
    );
    HeldRecord {
        record: synthetic_path(LENT_COPY, &id),
        fields,
    }
}

/// Converts a record of a system to its form in an answer. Its id there includes the system's name,
/// since the node and other systems may have records of the same name.
pub(super) fn to_disclosed_system_record(
    peer: &Relationship,
    system: &str,
    HeldRecord { record, mut fields }: HeldRecord,
) -> HeldRecord {
    fields.push((FieldName::id(), Value::text(record.id.as_str())));
    let id = format!("{system}.{}", peer.pseudonym(&record).to_full_string());
    HeldRecord {
        record: synthetic_path(record.kind.as_str(), &id),
        fields,
    }
}

/// The superseded values of a record's fields, each as a record of its own. Values from when the
/// record was about another peer are left out.
pub(super) fn load_former_values(
    tx: &Tx<'_>,
    peer: &Relationship,
    holding: &HeldRecord,
) -> StepResult<Vec<HeldRecord>> {
    let last_foreign_version = record::last_version_about_another(tx, &holding.record)?;
    let mut records = Vec::new();
    for name in holding.field_names() {
        let path = holding.record.field(name.clone());
        let history = record::history(tx, &path, &Page::ALL)?.items;
        let superseded = history.into_iter().skip(1);

        for old in superseded.filter(|old| old.version > last_foreign_version) {
            let id = format!(
                "{}.{}",
                peer.pseudonym(&path.record).to_full_string(),
                old.version
            );
            let fields = vec![
                (FieldName::from_literal("of"), Value::text(old.path)),
                (FieldName::from_literal("value"), old.value),
                (FieldName::from_literal("since"), Value::from(old.at)),
            ];
            records.push(HeldRecord {
                record: synthetic_path(FORMER_VALUE, &id),
                fields,
            });
        }
    }
    Ok(records)
}

/// The log of the relationship as the company stores it, and the names and addresses under which it
/// knows the person.
pub(super) fn load_log(tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<HeldRecord>> {
    let addresses = peer
        .their_profile
        .addresses
        .iter()
        .cloned()
        .map(Scalar::Text)
        .collect();
    let fields = vec![
        (
            FieldName::from_literal("known_as"),
            Value::text(&peer.petname),
        ),
        (
            FieldName::from_literal("calls_itself"),
            Value::text(&peer.their_profile.name),
        ),
        (FieldName::from_literal("addresses"), Value::List(addresses)),
    ];

    let mut records = vec![HeldRecord {
        record: synthetic_path(COMPANY_LOG, "who"),
        fields,
    }];

    let query = view::ListEntries {
        peer: Some(peer.id.into()),
        since: None,
        page: Page::ALL,
    };
    let entries = view::list_entries(tx, &query)?.items;
    for (number, chunk) in entries.chunks(LINES_PER_RECORD).enumerate() {
        let lines = chunk.iter().map(log_line).collect();
        records.push(HeldRecord {
            record: synthetic_path(COMPANY_LOG, &number.to_string()),
            fields: vec![(FieldName::from_literal("lines"), Value::List(lines))],
        });
    }
    Ok(records)
}

/// Formats a log entry as one line of text for the answer to an access request, cut to
/// [`LINE_MAX_CHARS`].
fn log_line(entry: &EntryView) -> Scalar {
    let at = Value::from(entry.at);
    let selectors = entry.selectors.join(" ");
    let line = format!("{at} {} {} {selectors}", entry.direction, entry.kind);
    Scalar::Text(line.trim_end().chars().take(LINE_MAX_CHARS).collect())
}

/// Finds the field that a correction refers to. It is in the record with that id, or else in the
/// person's only record of that kind that has the field.
pub(super) fn find_corrected_field(
    own: &[HeldRecord],
    path: &FieldPath,
) -> Option<(FieldPath, Value)> {
    let has_exact_record = own.iter().any(|holding| holding.record == path.record);
    let mut matches = Vec::new();
    for HeldRecord { record, fields } in own {
        let is_candidate = if has_exact_record {
            *record == path.record
        } else {
            record.kind == path.record.kind
        };
        if is_candidate
            && let Some((name, value)) = fields.iter().find(|(name, _)| *name == path.field)
        {
            matches.push((record.field(name.clone()), value.clone()));
        }
    }

    if matches.len() == 1 {
        matches.pop()
    } else {
        None
    }
}

/// The path of a record that exists only in an answer.
fn synthetic_path(kind: &str, id: &str) -> RecordPath {
    RecordPath {
        kind: Kind::parse(kind).expect("a plain name"),
        id: RecordId::parse(id).expect("a plain id"),
    }
}
