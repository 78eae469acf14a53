//! The results of a company's own checks of a customer's age (`docs/protocol/lending.md` §10.8).
//!
//! A result is a record of the kind `check` that the company wrote about that customer. Nothing
//! that the customer lends, gives or corrects counts as one.

use std::{cmp::Reverse, time::Duration};

use crate::{
    exchanges::rights::{Request, Right},
    model::{
        limits::SHORT_TEXT_MAX_BYTES,
        lookup::PeerLookup,
        path::{Kind, RecordPath},
        refusal::Refusal,
        sorting::CompactSort,
        time::Timestamp,
        value::{Date, Moment, Scalar, Value},
    },
    peer::{case::Case, relationship::Relationship, subject},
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

/// The kind of the records that hold results.
pub const CHECK_KIND: &str = "check";
/// Most records that one listing reads.
const READ_MAX: usize = 1_000;
/// Most results that it returns.
const LISTED_MAX: usize = 20;

/// How a customer proved their age.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckMethod {
    /// With a digital wallet.
    Wallet,
    /// With an identity document.
    Document,
}

impl CheckMethod {
    fn parse(text: &str) -> Option<Self> {
        [Self::Wallet, Self::Document]
            .into_iter()
            .find(|method| method.as_str() == text)
    }

    /// The value of the record's field `how`.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Wallet => "wallet",
            Self::Document => "document",
        }
    }
}

/// The result of one check of a customer's age.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Check {
    /// The record that holds it.
    pub record: RecordPath,
    /// Whether the check showed that the customer is an adult.
    pub over_18: bool,
    /// How the age was proved.
    pub how: CheckMethod,
    /// Who issued the proof, if the record says so.
    pub issuer: Option<String>,
    /// The day of the check.
    pub on: Date,
    written_at: Timestamp,
}

impl Check {
    /// Reads a record. It is no result if it lacks a field, or has any other field or type.
    fn from_row(row: &RecordRow) -> Option<Self> {
        let mut over_18 = None;
        let mut how = None;
        let mut issuer = None;
        let mut on = None;
        for field in &row.fields {
            let Value::Scalar(value) = field.inline_value()? else {
                return None;
            };
            match (field.name.as_str(), value) {
                ("over_18", Scalar::Boolean(is_adult)) => over_18 = Some(*is_adult),
                ("how", Scalar::Text(method)) => how = Some(CheckMethod::parse(method)?),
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
            written_at: written,
        })
    }
}

/// Refuses the age check that `items` have just written to `record`, unless it has all the fields
/// of a result and no others. So no token or signature of a proof is stored.
pub(crate) fn require_complete(
    tx: &Tx<'_>,
    record: &RecordPath,
    items: &[SetItem],
) -> StepResult<()> {
    // A new result must not borrow the day or the method of an earlier one.
    let is_stated = |name: &str| items.iter().any(|item| item.path.field.as_str() == name);
    let states_all = ["over_18", "how", "on"].into_iter().all(is_stated);

    // A result of a future day would outrank all real ones.
    let check = record::find_row(tx, record)?
        .as_ref()
        .and_then(Check::from_row);
    if states_all && check.is_some_and(|check| has_day_begun(check.on, tx.wall())) {
        Ok(())
    } else {
        Err(Refusal::BadCheck {}.into())
    }
}

/// Whether a day has begun anywhere. Some time zones are a day ahead.
fn has_day_begun(day: Date, now: Timestamp) -> bool {
    let Some(midnight) = Moment::parse(&format!("{day}T00:00:00Z")) else {
        return false;
    };
    let latest = now.after(Duration::from_secs(86_400));
    i128::from(midnight.as_micros() / 1_000) <= i128::from(latest.as_millis())
}

/// Lists the results that a company has about this customer, or that this company gave a person.
/// It returns the newest 20, newest first.
#[derive(Debug)]
pub struct ListChecks(pub PeerLookup);

impl Task for ListChecks {
    type Output = Vec<Check>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<Check>> {
        let peer = Relationship::look_up(tx, &self.0)?;
        let kind = Kind::parse(CHECK_KIND).expect("it is a kind");
        let mut checks = if subject::is_company(tx)? {
            load_own_checks(tx, &peer, &kind)?
        } else {
            load_given_checks(tx, &peer, &kind)?
        };
        checks.compact_sort_by_key(|check| Reverse((check.on, check.written_at)));
        checks.truncate(LISTED_MAX);
        Ok(checks)
    }
}

/// A company's own results about a customer, without any that were given to it.
fn load_own_checks(tx: &Tx<'_>, customer: &Relationship, kind: &Kind) -> StoreResult<Vec<Check>> {
    let kind = tx.kind_tag(kind);
    let mut checks = Vec::new();
    for (key, _) in tx.scan_raw(
        &Key::records_of_kind_about(Some(customer.id), kind),
        None,
        READ_MAX,
    )? {
        let row: Option<RecordRow> = tx.get_packed(&Key::record(kind, key.indexed_record_tag()))?;
        if let Some(check) = row.as_ref().and_then(Check::from_row)
            && !gift::is_given(&check.record)
        {
            checks.push(check);
        }
    }
    Ok(checks)
}

/// Loads the age checks that this company gave to the user. Leaves out the fields that the user
/// has changed, and the checks that the company has since reported as erased.
fn load_given_checks(tx: &Tx<'_>, company: &Relationship, kind: &Kind) -> StepResult<Vec<Check>> {
    let has_erased = |request: &Request| {
        let mut done = request.outcome.iter().flat_map(|outcome| &outcome.done);
        request.body.right == Right::Erase && done.any(|tally| tally.kind == *kind && !tally.lent)
    };
    let erased_at = Request::load_all_with(tx, company.id)?
        .into_iter()
        .filter(has_erased)
        .filter_map(|request| Some(request.end?.at))
        .max();

    let mut checks = Vec::new();
    for mut row in record::scan_kind(tx, kind, None, READ_MAX)? {
        // An answer to a request adds fields of its own to the record.
        let path = row.path();
        for field in std::mem::take(&mut row.fields) {
            let (giver, _) = gift::acceptance::field_status(tx, &path, &field.name, &field.source)?;
            if giver == Some(company.id) {
                row.fields.push(field);
            }
        }

        if let Some(check) = Check::from_row(&row)
            && erased_at.is_none_or(|at| check.written_at > at)
        {
            checks.push(check);
        }
    }
    Ok(checks)
}
