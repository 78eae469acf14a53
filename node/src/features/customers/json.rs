//! The JSON types of the routes about customers and downloads.

use allod_protocol::{
    model::path::{RecordPath, Selector},
    sharing::feed::{Activity, Deed},
    step::command::LoanView,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::api::{known_time, time};

/// Who a customer is.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct CustomerNameJson {
    /// The whole id of the relationship.
    pub person: String,
    pub name: String,
    /// The customer chose the name, and the company has typed none. A customer number does not check a name.
    pub self_named: bool,
    /// The customer number, or else the account.
    pub customer: Option<String>,
}

/// One row of the table of customers.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ListedCustomerJson {
    pub who: CustomerNameJson,
    /// `paired`, `frozen`, `closed` or `restored`.
    pub state: String,
    pub since: String,
    /// What may be read now. With a purpose, only what is lent for it.
    pub lent: Vec<ListedLoanJson>,
    /// What the customer did last.
    pub last: Option<DeedJson>,
}

/// One loan of a customer.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ListedLoanJson {
    pub purpose: String,
    pub selectors: Vec<String>,
    /// When it was made, if its values do not follow changes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub as_of: Option<String>,
    pub ends: Option<String>,
    /// Empty unless a purpose was named.
    pub values: Vec<LentValueJson>,
}

/// One lent value.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct LentValueJson {
    /// The field, or the column that it is part of.
    pub selector: String,
    pub r#type: String,
    pub value: serde_json::Value,
}

impl ListedLoanJson {
    /// A loan with at most so many values of each column.
    pub fn of(loan: &LoanView, column_max: usize) -> Self {
        let mut values = Vec::new();
        for selector in &loan.selectors {
            let is_covered = |record: &RecordPath| match selector {
                Selector::Field(path) => path.record == *record,
                Selector::Column { kind, .. } => *kind == record.kind,
            };
            let records = loan.records.iter().filter(|(record, _)| is_covered(record));
            let fields = records.flat_map(|(_, fields)| fields).filter(|(name, _)| name == selector.field());
            values.extend(fields.take(column_max).map(|(_, value)| LentValueJson {
                selector: selector.text(),
                r#type: value.kind_of().as_str().to_owned(),
                value: allod_formats::json::to_json(value),
            }));
        }
        let selectors = loan.selectors.iter().map(Selector::text).collect();
        Self {
            purpose: loan.purpose.to_string(),
            selectors,
            as_of: loan.as_of.and_then(time),
            ends: loan.ends.and_then(time),
            values,
        }
    }
}

/// A page of the table of customers.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CustomerTableJson {
    pub items: Vec<ListedCustomerJson>,
    /// Give it as `after` to read on; absent on the last page.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next: Option<String>,
    /// How many customers fit, on all pages.
    pub found: usize,
    /// All purposes that any customer lends for.
    pub purposes: Vec<String>,
}

/// The order of one shard's table.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CustomerOrderJson {
    /// How many of its customers fit.
    pub found: usize,
    /// All purposes that any of its customers lends for.
    pub purposes: Vec<String>,
    /// When the customer of each wanted row did something last, in milliseconds since 1970.
    pub changed: Vec<u64>,
}

/// What a customer did, without any value.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DeedJson {
    /// `joined`, `lent`, `changed`, `removed`, `took_back` or `left`.
    pub deed: String,
    pub selectors: Vec<String>,
    pub at: String,
}

impl From<&Activity> for DeedJson {
    fn from(activity: &Activity) -> Self {
        let deed = match activity.deed {
            Deed::Joined => "joined",
            Deed::Lent => "lent",
            Deed::Changed => "changed",
            Deed::Removed => "removed",
            Deed::TookBack => "took_back",
            Deed::Left => "left",
        };
        let selectors = activity.selectors.iter().map(Selector::text).collect();
        Self { deed: deed.to_owned(), selectors, at: known_time(activity.at) }
    }
}

/// A deed with its customer.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CustomerDeedJson {
    pub who: CustomerNameJson,
    pub did: DeedJson,
}

/// What customers did last, and what waits for the company.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CustomerNewsJson {
    /// How many customers have not left.
    pub connected: usize,
    /// How many lend something.
    pub lending: usize,
    /// Newest first, at most 200.
    pub deeds: Vec<CustomerDeedJson>,
    /// How many rights requests wait for an answer.
    pub requests: usize,
    /// The three of them that are due first.
    pub due: Vec<DueRequestJson>,
    /// How many customers wait for an answer to the terms that they proposed.
    pub proposing: usize,
    /// The ids of up to three open asks of customers.
    pub asks: Vec<String>,
    /// The ids of up to three customers whose identity is in doubt after a restore.
    pub doubted: Vec<String>,
    /// How many more asks and doubts there are.
    pub others: usize,
    /// Set while customers wait to hear that their copies were dropped.
    pub purges: Option<HeldPurgesJson>,
}

/// A request that waits for the company's answer.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DueRequestJson {
    pub request: String,
    pub who: CustomerNameJson,
    pub due: String,
    /// Its shard, if that is another than this node's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub shard: Option<u8>,
}

/// Confirmations that wait for the company's systems.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct HeldPurgesJson {
    pub people: usize,
    /// Since when the first has waited.
    pub since: String,
    /// The systems that the first hundred of them wait for.
    pub systems: Vec<String>,
}

/// What `POST /v1/downloads` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DownloadRequest {
    /// As in `GET /v1/customers`.
    pub search: Option<String>,
    /// Without one, the file holds no lent value.
    pub purpose: Option<String>,
    /// Where the file is going to be, for finding it again. By default it gets a name with the day and its id.
    pub file: Option<String>,
    /// `en` for commas, or `fr` for semicolons and French headings.
    pub lang: Option<String>,
}

/// A download that is recorded.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct WrittenFileJson {
    pub download: String,
    pub file: String,
    pub rows: usize,
}

/// The same with the file's content.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CustomerFileJson {
    pub recorded: WrittenFileJson,
    pub csv: String,
}

/// A file that the company has not yet deleted.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DownloadJson {
    pub download: String,
    pub file: String,
    pub at: String,
    pub purpose: Option<String>,
    pub rows: u64,
    /// Up to twenty customers for whose sake it has to be deleted. It may stay while there is none.
    pub delete_for: Vec<CustomerNameJson>,
    /// Whether there are more of them.
    pub more: bool,
}
