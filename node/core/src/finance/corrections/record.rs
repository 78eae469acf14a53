//! One correction, and the fields of its record.
//!
//! | change | fields |
//! |---|---|
//! | all | `name`, `called`, `at`, `relationships` |
//! | merge | `merged` (keys), `parts` |
//! | no company | `removed` (keys) |
//! | the others | `payees` (keys), with `renamed`, `category` and maybe `payment`, `contract`, `no_contract`, or none |
//!
//! Older homes have merges and removals without `called` and `at`, and their removals list `c-` ids
//! among the keys.

use allod_formats::{
    payee::category,
    time_text::{known_time, parse_rfc3339},
};
use allod_protocol::model::{
    time::Timestamp,
    value::{Scalar, Value},
};
use rust_decimal::Decimal;

use crate::finance::{INCOME, OWN, amount, row::Row};

/// A `company` record is a correction if it has one of these fields, which lists its keys.
pub const MARKS: [&str; 3] = [MERGED, REMOVED, PAYEES];
const MERGED: &str = "merged";
const REMOVED: &str = "removed";
const PAYEES: &str = "payees";

/// The fields of a record.
pub type Written = Vec<(&'static str, Value)>;

/// What a correction says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// The companies with these names are one. The first is the target.
    Merge(Vec<String>),
    Rename(String),
    /// All its payments are of this category, which may be `own`.
    Category(&'static str),
    /// The payment with this record id is of this category. A credit is a refund of it, unless it
    /// is `own` or `income`.
    Payment(String, &'static str),
    Contract(bool),
    /// Its regular payment of about this amount is no contract.
    NoContractAt(Decimal),
    NoCompany,
    /// Allod shall not ask about its category.
    Leave,
}

/// One thing that the person said about one company.
#[derive(Clone, Debug)]
pub struct Correction {
    /// The id of its record.
    pub id: String,
    /// Unique in a home, since it orders the corrections. Those of an older Allod have none.
    pub at: Option<Timestamp>,
    /// The name that Allod gave the company.
    pub name: String,
    /// The name that the person saw.
    pub called: String,
    pub keys: Vec<String>,
    /// `c-` ids.
    pub peers: Vec<String>,
    pub change: Change,
}

/// The category with this id, if a person may choose it.
#[must_use]
pub fn category_named(id: &str) -> Option<&'static str> {
    if id == OWN {
        Some(OWN)
    } else {
        category::named(id)
    }
}

impl Correction {
    /// Reads a `company` record. Returns `None` if it is no correction, or one that this Allod does
    /// not know.
    pub(in crate::finance) fn read(row: &Row) -> Option<Self> {
        if row.is_given() {
            return None;
        }

        let list = |field| serde_json::from_str::<Vec<String>>(row.text(field)).ok();
        let (mark, ids) = MARKS
            .into_iter()
            .find_map(|mark| Some((mark, list(mark)?)))?;
        let some = |field| {
            Some(row.label(field))
                .filter(|text| !text.is_empty())
                .map(str::to_owned)
        };

        let change = match mark {
            MERGED => Change::Merge(list("parts").filter(|parts| !parts.is_empty())?),
            REMOVED => Change::NoCompany,
            _ if some("payment").is_some() => match row.text("category") {
                INCOME => Change::Payment(some("payment")?, INCOME),
                category => Change::Payment(some("payment")?, category_named(category)?),
            },
            _ if some("category").is_some() => {
                Change::Category(category_named(row.text("category"))?)
            }
            _ if some("contract").is_some() => Change::Contract(row.text("contract") == "yes"),
            _ if some("no_contract").is_some() => {
                Change::NoContractAt(amount(row.label("no_contract"))?)
            }
            _ => some("renamed").map_or(Change::Leave, Change::Rename),
        };

        let (mut peers, keys): (Vec<String>, _) =
            ids.into_iter().partition(|id| id.starts_with("c-"));
        peers.extend(list("relationships").unwrap_or_default());
        let name =
            some("name").or_else(|| Some(row.id.strip_suffix("_removed")?.replace('-', " ")));
        let name = name.unwrap_or_default();
        let at = parse_rfc3339(row.label("at"));
        Some(Self {
            id: row.id.clone(),
            at,
            called: some("called").unwrap_or(name.clone()),
            name,
            keys,
            peers,
            change,
        })
    }

    /// The fields from which [`Self::read`] gives this correction again.
    #[must_use]
    pub fn written(&self) -> Written {
        let list = |all: &[String]| Value::List(all.iter().cloned().map(Scalar::Text).collect());
        let (mark, mut fields) = match &self.change {
            Change::Merge(parts) => (MERGED, vec![("parts", list(parts))]),
            Change::NoCompany => (REMOVED, Vec::new()),
            Change::Rename(name) => (PAYEES, vec![("renamed", Value::text(name))]),
            Change::Category(category) => (PAYEES, vec![("category", Value::text(*category))]),
            Change::Payment(record, category) => (
                PAYEES,
                vec![
                    ("payment", Value::text(record)),
                    ("category", Value::text(*category)),
                ],
            ),
            Change::Contract(is) => (
                PAYEES,
                vec![("contract", Value::text(if *is { "yes" } else { "no" }))],
            ),
            Change::NoContractAt(price) => (
                PAYEES,
                vec![("no_contract", Value::text(price.to_string()))],
            ),
            Change::Leave => (PAYEES, Vec::new()),
        };
        fields.extend([(mark, list(&self.keys)), ("name", Value::text(&self.name))]);
        if self.called != self.name {
            fields.push(("called", Value::text(&self.called)));
        }
        if !self.peers.is_empty() {
            fields.push(("relationships", list(&self.peers)));
        }

        fields.extend(self.at.map(|at| ("at", Value::text(known_time(at)))));
        fields
    }
}
