//! The results of a company's own checks of a customer's age (docs/PROTOCOL.md §10.8).
//!
//! A result is a record of the kind `check` that the company wrote about that customer. Nothing
//! that the customer lends, gives or corrects counts as one.

use std::{cmp::Reverse, time::Duration};

use crate::{
    exchanges::rights::{Request, Right},
    model::{
        limits::SHORT_TEXT_MAX_BYTES,
        path::{Kind, RecordPath},
        refusal::Refusal,
        time::Timestamp,
        value::{Date, Moment, Scalar, Value},
    },
    peer::{about, case::Case, relationship::Relationship},
    record::{self, RecordRow},
    sharing::gift,
    step::{
        command::SetItem,
        store::StoreResult,
        table::Key,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The kind of the records.
pub const CHECK: &str = "check";
/// Most records that one listing reads.
const READ_MAX: usize = 1_000;
/// Most results that it returns.
const LISTED_MAX: usize = 20;

/// One result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    pub record: RecordPath,
    pub over_18: bool,
    /// `wallet` or `document`.
    pub how: String,
    pub issuer: Option<String>,
    pub on: Date,
    written: Timestamp,
}

impl Check {
    /// Reads a record. It is no result if it lacks a field, or has any other field or type.
    fn of(row: &RecordRow) -> Option<Self> {
        let mut over_18 = None;
        let mut how = None;
        let mut issuer = None;
        let mut on = None;
        for field in &row.fields {
            let Value::Scalar(value) = field.here()? else {
                return None;
            };
            match (field.name.as_str(), value) {
                ("over_18", Scalar::Boolean(is)) => over_18 = Some(*is),
                ("how", Scalar::Text(word)) if word == "wallet" || word == "document" => {
                    how = Some(word.clone())
                }
                ("issuer", Scalar::Text(name)) if name.len() <= SHORT_TEXT_MAX_BYTES => {
                    issuer = Some(name.clone())
                }
                ("on", Scalar::Date(day)) => on = Some(*day),
                _ => return None,
            }
        }

        let written = row.fields.iter().map(|field| field.at).max()?;
        Some(Self {
            record: row.path(),
            over_18: over_18?,
            how: how?,
            issuer,
            on: on?,
            written,
        })
    }
}

/// Refuses what was just written unless it is a whole result, so that no token or signature of a
/// proof is stored.
pub(crate) fn require_whole(tx: &Tx<'_>, record: &RecordPath, items: &[SetItem]) -> StepResult<()> {
    // A new result must not borrow the day or the method of an earlier one.
    let is_stated = |name: &&str| items.iter().any(|item| item.path.field.as_str() == *name);
    // A result of a future day would outrank all real ones. Some time zones are a day ahead.
    let latest = tx.wall().after(Duration::from_secs(86_400)).as_millis();
    let has_begun = |day: Date| {
        Moment::parse(&format!("{day}T00:00:00Z"))
            .is_some_and(|at| i128::from(at.as_micros() / 1_000) <= latest.into())
    };
    let is_whole = record::row_of(tx, record)?
        .as_ref()
        .and_then(Check::of)
        .is_some_and(|check| has_begun(check.on));
    if is_whole && ["over_18", "how", "on"].iter().all(is_stated) {
        Ok(())
    } else {
        Err(Refusal::BadCheck {}.into())
    }
}

/// Lists the results that a company has about this customer, or that this company gave a person.
/// The newest is first.
#[derive(Debug)]
pub struct ChecksWith(pub String);

impl Task for ChecksWith {
    type Output = Vec<Check>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<Check>> {
        let peer = Relationship::named(tx, &self.0)?;
        let kind = Kind::parse(CHECK).expect("it is a kind");
        let mut all = if about::is_companys(tx)? {
            own(tx, &peer, &kind)?
        } else {
            given(tx, &peer, &kind)?
        };
        all.sort_by_key(|check| Reverse((check.on, check.written)));
        all.truncate(LISTED_MAX);
        Ok(all)
    }
}

fn own(tx: &Tx<'_>, customer: &Relationship, kind: &Kind) -> StoreResult<Vec<Check>> {
    let kind = tx.kind_tag(kind);
    let mut all = Vec::new();
    for (key, _) in tx.scan_raw(&Key::kind_among(Some(customer.id), kind), None, READ_MAX)? {
        let row: Option<RecordRow> = tx.packed(&Key::record(kind, key.sixteen(24)))?;
        all.extend(
            row.as_ref()
                .and_then(Check::of)
                .filter(|check| !gift::is_given(&check.record)),
        );
    }
    Ok(all)
}

/// The person's copies, without those that they changed or that the company says it has erased
/// since.
fn given(tx: &Tx<'_>, company: &Relationship, kind: &Kind) -> StepResult<Vec<Check>> {
    let has_erased = |request: &Request| {
        let mut done = request.outcome.iter().flat_map(|outcome| &outcome.done);
        request.body.right == Right::Erase && done.any(|tally| tally.kind == *kind && !tally.lent)
    };
    let erased = Request::with(tx, company.id)?
        .into_iter()
        .filter(has_erased)
        .filter_map(|one| Some(one.end?.at))
        .max();
    let mut all = Vec::new();

    for row in record::chunk(tx, kind, None, READ_MAX)? {
        let Some(check) = Check::of(&row).filter(|check| Some(check.written) > erased) else {
            continue;
        };

        let mut is_theirs = true;
        for field in &row.fields {
            is_theirs &= gift::acceptance::of_field(tx, &check.record, &field.name, &field.source)?
                .0
                == Some(company.id);
        }
        if is_theirs {
            all.push(check);
        }
    }
    Ok(all)
}
