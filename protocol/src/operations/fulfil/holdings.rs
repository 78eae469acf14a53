//! Collects the data that a company's node holds about one person.
//!
//! Everything is looked up within the person's relationship. A path in a request only narrows the
//! result, so it can never reach somebody else's record.

use std::collections::BTreeMap;

use crate::{
    exchanges::{
        offers::Personal,
        rights::{COMPANY_LOG, FORMER_VALUE, Item, LENT_COPY, names},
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
        command::{Direction, Mode, Page},
        store::{StoreFault, StoreResult},
        table::Key,
        tx::{StepResult, Tx},
    },
};

const LINES_PER_RECORD: usize = 100;
const LINE_MAX_CHARS: usize = 500;

pub(super) struct Holding {
    pub(super) record: RecordPath,
    pub(super) fields: Vec<(FieldName, Value)>,
}

impl Holding {
    /// Takes out the fields that one of these paths names.
    pub(super) fn take(&mut self, paths: &[String]) -> Self {
        let kind = self.record.kind.as_str();
        let id = self.record.id.as_str();
        let is_named = |(field, _): &(FieldName, Value)| {
            paths
                .iter()
                .any(|path| names(path, kind, id, field.as_str()))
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

    pub(super) fn names(&self) -> impl Iterator<Item = &FieldName> {
        self.fields.iter().map(|(name, _)| name)
    }

    pub(super) fn drop_conclusions(&mut self) {
        let concluded: Vec<String> = self
            .names()
            .filter_map(|name| name.as_str().strip_suffix(CONCLUDED))
            .map(str::to_owned)
            .collect();
        self.fields.retain(|(name, _)| {
            !concluded
                .iter()
                .any(|one| one == name.as_str().trim_end_matches(CONCLUDED))
        });
    }

    /// Blanks criteria from when the record was about another peer. Their field stays, since it
    /// marks a conclusion.
    pub(super) fn blank_anothers_criteria(&mut self, tx: &Tx<'_>) -> StoreResult<()> {
        for (name, value) in self
            .fields
            .iter_mut()
            .filter(|(name, _)| name.as_str().ends_with(CONCLUDED))
        {
            let anothers = record::last_about_another(tx, &self.record)?;
            if record::present(tx, &self.record.field(name.clone()))?
                .is_some_and(|one| one.version <= anothers)
            {
                *value = Value::text("?");
            }
        }
        Ok(())
    }

    pub(super) fn items(self, pseudonym: Option<Pseudonym>) -> impl Iterator<Item = Item> {
        self.fields.into_iter().map(move |(name, value)| Item {
            path: self.record.field(name),
            pseudonym,
            value,
        })
    }
}

/// The company's own records about a person.
pub(super) fn own(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<Holding>> {
    let mut all = Vec::new();
    for key in tx.keys(&Key::all_among(peer.id))? {
        let row: RecordRow = tx
            .packed(&Key::record(key.number(16).to_be_bytes(), key.sixteen(24)))?
            .ok_or_else(|| StoreFault::damaged("a record about somebody is missing"))?;
        let mut fields = Vec::new();
        for field in &row.fields {
            fields.extend(
                record::present_in(tx, &row, &field.name)?
                    .map(|one| (field.name.clone(), one.value)),
            );
        }

        all.push(Holding {
            record: RecordPath {
                kind: row.kind,
                id: row.id,
            },
            fields,
        });
    }

    all.sort_by(|one, other| one.record.cmp(&other.record));
    Ok(all)
}

/// The customer's quote requests, what they follow and chose, and the messages, each in the form of
/// a record.
pub(super) fn shopping(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<(Personal, Holding)>> {
    let with_form = |one: Personal| {
        let (kind, id) = one.name();
        let fields = one.fields();
        (
            one,
            Holding {
                record: made(kind, &id),
                fields,
            },
        )
    };
    Ok(Personal::of(tx, peer)?.into_iter().map(with_form).collect())
}

/// Each loan from the person with its stored copies, even if its lease has run out.
pub(super) fn lent(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<(Grant, Vec<Holding>)>> {
    let mut loans = Vec::new();
    for grant in Grant::open_with(tx, peer.id)? {
        if grant.direction != Direction::Held || grant.mode == Mode::Give {
            continue;
        }

        let mut records: BTreeMap<RecordPath, Vec<(FieldName, Value)>> = BTreeMap::new();
        for place in grant.live_selectors() {
            let selector = grant.selector(place);
            for key in tx.keys(&Key::cells_of(grant.scoped(), place))? {
                let pseudonym = Pseudonym::from_bytes(key.sixteen(18));
                let (record, pseudonym) = match selector {
                    Selector::Field(path) => (path.record.clone(), None),
                    Selector::Column { kind, .. } => {
                        (made(kind.as_str(), &pseudonym.long()), Some(pseudonym))
                    }
                };
                if let Some(value) = reading::stored_value(tx, &grant, place, pseudonym)? {
                    records
                        .entry(record)
                        .or_default()
                        .push((selector.field().clone(), value));
                }
            }
        }

        loans.push((
            grant,
            records
                .into_iter()
                .map(|(record, fields)| Holding { record, fields })
                .collect(),
        ));
    }
    Ok(loans)
}

/// Converts a lent copy to its form in an answer. Under its original kind it would count twice in
/// the person's sums.
pub(super) fn as_copy(
    peer: &Relationship,
    grant: &Grant,
    Holding { record, mut fields }: Holding,
) -> Holding {
    fields.push((FieldName::known("copy_of"), Value::text(record.to_string())));
    fields.push((
        FieldName::known("lent_for"),
        Value::text(grant.purpose.as_str()),
    ));
    Holding {
        record: made(
            LENT_COPY,
            &format!("{}.{}", grant.id.long(), peer.pseudonym(&record).long()),
        ),
        fields,
    }
}

/// Converts a record of a system to its form in an answer. Its place there is its own, since the
/// node and other systems may have records of the same name.
pub(super) fn as_systems(
    peer: &Relationship,
    system: &str,
    Holding { record, mut fields }: Holding,
) -> Holding {
    fields.push((FieldName::id(), Value::text(record.id.as_str())));
    Holding {
        record: made(
            record.kind.as_str(),
            &format!("{system}.{}", peer.pseudonym(&record).long()),
        ),
        fields,
    }
}

/// The superseded values of a record's fields, each as a record of its own. Values from when the
/// record was about another peer are left out.
pub(super) fn former(
    tx: &Tx<'_>,
    peer: &Relationship,
    holding: &Holding,
) -> StepResult<Vec<Holding>> {
    let mut all = Vec::new();
    let anothers = record::last_about_another(tx, &holding.record)?;
    for path in holding
        .names()
        .map(|field| holding.record.field(field.clone()))
    {
        let superseded = record::history(tx, &path, &Page::ALL)?
            .items
            .into_iter()
            .skip(1);
        for old in superseded.filter(|old| old.version > anothers) {
            let record = made(
                FORMER_VALUE,
                &format!("{}.{}", peer.pseudonym(&path.record).long(), old.version),
            );
            let since = Value::from(old.at);
            let fields = vec![
                (FieldName::known("of"), Value::text(old.path)),
                (FieldName::known("value"), old.value),
                (FieldName::known("since"), since),
            ];
            all.push(Holding { record, fields });
        }
    }
    Ok(all)
}

/// The log of the relationship as the company keeps it, and the names and addresses under which it
/// knows the person.
pub(super) fn log(tx: &Tx<'_>, peer: &Relationship) -> StepResult<Vec<Holding>> {
    let addresses = peer
        .their_profile
        .addresses
        .iter()
        .cloned()
        .map(Scalar::Text)
        .collect();
    let fields = vec![
        (FieldName::known("known_as"), Value::text(&peer.petname)),
        (
            FieldName::known("calls_itself"),
            Value::text(&peer.their_profile.name),
        ),
        (FieldName::known("addresses"), Value::List(addresses)),
    ];

    let mut all = vec![Holding {
        record: made(COMPANY_LOG, "who"),
        fields,
    }];
    let entries = view::entries(
        tx,
        &view::Log {
            peer: Some(peer.id.long()),
            since: None,
            page: Page::ALL,
        },
    )?
    .items;

    for (number, some) in entries.chunks(LINES_PER_RECORD).enumerate() {
        let lines = some.iter().map(|entry| {
            let line = format!(
                "{} {} {} {}",
                Value::from(entry.at),
                entry.direction,
                entry.kind,
                entry.selectors.join(" ")
            );
            Scalar::Text(line.trim_end().chars().take(LINE_MAX_CHARS).collect())
        });
        let fields = vec![(FieldName::known("lines"), Value::List(lines.collect()))];
        all.push(Holding {
            record: made(COMPANY_LOG, &number.to_string()),
            fields,
        });
    }
    Ok(all)
}

/// Finds the field that a correction refers to. It is in the record with that id, or else in the
/// person's only record of that kind that has the field.
pub(super) fn meant(own: &[Holding], path: &FieldPath) -> Option<(FieldPath, Value)> {
    let is_exact = own.iter().any(|one| one.record == path.record);
    let records = own.iter().filter(|one| {
        one.record == path.record || !is_exact && one.record.kind == path.record.kind
    });
    let mut found = records.filter_map(|one| {
        let (field, value) = one.fields.iter().find(|(field, _)| *field == path.field)?;
        Some((one.record.field(field.clone()), value.clone()))
    });
    let first = found.next()?;
    found.next().is_none().then_some(first)
}

fn made(kind: &str, id: &str) -> RecordPath {
    RecordPath {
        kind: Kind::parse(kind).expect("a plain name"),
        id: RecordId::parse(id).expect("a plain id"),
    }
}
