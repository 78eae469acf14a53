//! One correction, and the fields of its record.
//!
//! | change | fields |
//! |---|---|
//! | all | `name`, `called`, `at`, `relationships` |
//! | merge | `merged` (keys), `parts` |
//! | no company | `removed` (keys) |
//! | the others | `payees` (keys) |
//!
//! `payees` comes with `renamed`, `category` and maybe `payment`, `contract`, `no_contract`, or
//! with none of them.

use allod_protocol::model::{
    time::Timestamp,
    value::{Scalar, Value},
};
use allod_text::{
    row::Row,
    time_text::{format_sortable, parse_rfc3339},
};
use rust_decimal::Decimal;

use crate::{INCOME, categories::parse_category, parse_amount};

/// A `company` record is a correction if it has one of these fields, which lists its keys.
pub const MARKER_FIELDS: [&str; 3] = [MERGED, REMOVED, PAYEES];
const MERGED: &str = "merged";
const REMOVED: &str = "removed";
const PAYEES: &str = "payees";

/// The fields of a record.
pub type RecordFields = Vec<(&'static str, Value)>;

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
    NoContractAtPrice(Decimal),
    NoCompany,
    /// Allod does not ask about its category again.
    Skip,
}

/// One correction that the person made to one company.
#[derive(Clone, Debug)]
pub struct Correction {
    /// The id of its record.
    pub id: String,
    /// Unique in a home, since it orders the corrections. It is set when it is stored.
    pub made_at: Option<Timestamp>,
    /// The name that Allod gave the company.
    pub name: String,
    /// The name that the person saw.
    pub displayed_name: String,
    pub keys: Vec<String>,
    /// `c-` ids.
    pub peers: Vec<String>,
    pub change: Change,
}

impl Correction {
    /// Reads a `company` record. Returns `None` if it is no correction, or one that this Allod does
    /// not know.
    pub(crate) fn from_row(row: &Row) -> Option<Self> {
        if row.is_given() {
            return None;
        }

        let (marker, keys) = MARKER_FIELDS
            .into_iter()
            .find_map(|marker| Some((marker, list_field(row, marker)?)))?;
        let change = match marker {
            MERGED => Change::Merge(list_field(row, "parts").filter(|parts| !parts.is_empty())?),
            REMOVED => Change::NoCompany,
            _ => read_payee_change(row)?,
        };

        let peers = list_field(row, "relationships").unwrap_or_default();
        let name = text_field(row, "name").unwrap_or_default();
        Some(Self {
            id: row.id.clone(),
            made_at: parse_rfc3339(row.short_text("at")),
            displayed_name: text_field(row, "called").unwrap_or(name.clone()),
            name,
            keys,
            peers,
            change,
        })
    }

    /// The fields from which [`Self::from_row`] gives this correction again.
    #[must_use]
    pub fn to_fields(&self) -> RecordFields {
        let list =
            |texts: &[String]| Value::List(texts.iter().cloned().map(Scalar::Text).collect());
        let (marker, mut fields) = match &self.change {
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
            Change::Contract(is_contract) => (
                PAYEES,
                vec![(
                    "contract",
                    Value::text(if *is_contract { "yes" } else { "no" }),
                )],
            ),
            Change::NoContractAtPrice(price) => (
                PAYEES,
                vec![("no_contract", Value::text(price.to_string()))],
            ),
            Change::Skip => (PAYEES, Vec::new()),
        };

        fields.extend([
            (marker, list(&self.keys)),
            ("name", Value::text(&self.name)),
        ]);
        if self.displayed_name != self.name {
            fields.push(("called", Value::text(&self.displayed_name)));
        }
        if !self.peers.is_empty() {
            fields.push(("relationships", list(&self.peers)));
        }

        if let Some(made_at) = self.made_at {
            fields.push(("at", Value::text(format_sortable(made_at))));
        }
        fields
    }
}

/// Reads the change of a record that lists its keys in `payees`.
fn read_payee_change(row: &Row) -> Option<Change> {
    let has_field = |field| !row.short_text(field).is_empty();

    if let Some(record) = text_field(row, "payment") {
        let category = match row.text("category") {
            INCOME => INCOME,
            category => parse_category(category)?,
        };
        Some(Change::Payment(record, category))
    } else if has_field("category") {
        parse_category(row.text("category")).map(Change::Category)
    } else if has_field("contract") {
        Some(Change::Contract(row.text("contract") == "yes"))
    } else if has_field("no_contract") {
        parse_amount(row.short_text("no_contract")).map(Change::NoContractAtPrice)
    } else {
        Some(text_field(row, "renamed").map_or(Change::Skip, Change::Rename))
    }
}

/// A field that holds a JSON list of texts.
fn list_field(row: &Row, field: &str) -> Option<Vec<String>> {
    serde_json::from_str(row.text(field)).ok()
}

/// A field's text, unless it is empty.
fn text_field(row: &Row, field: &str) -> Option<String> {
    let text = row.short_text(field);
    if text.is_empty() {
        None
    } else {
        Some(text.to_owned())
    }
}
