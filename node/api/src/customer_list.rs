//! A company's contacts, and their links to its customers.

use allod_protocol::operations::customer_list::Standing;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::{Items, Listing, Word};

operations! {
    /// A company's contacts by name: those that are not linked to a customer, or those that are.
    GET "/v1/customer-list" ShowCustomerList {
        linked: bool,
        limit: Option<usize>,
        after: Option<String>,
    } -> CustomerListJson;

    /// How one record of any kind stands to the customers. One that does not exist is `unlinked`.
    GET "/v1/customer-list/record" ShowRecordLink(record: String) -> RecordLinkJson;

    /// Links a record to a customer, unless it is about somebody else.
    POST "/v1/customer-list/record" LinkRecord(
        record: String,
        /// A customer number, an account, a name that the company typed, or a `c-` id.
        customer: String,
    ) -> LinkedJson;

    /// Links each record that is about nobody, and whose `customer_number` is that of exactly one customer.
    POST "/v1/customer-list/link" LinkByNumber -> LinkedJson;
}

states! {
    /// Whether a record is linked to a customer.
    pub enum RecordLinkState {
        Linked = "linked",
        Offered = "offered",
        Unlinked = "unlinked",
        Everybody = "everybody",
    }
}

/// How a record stands to the customers.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RecordLinkJson {
    /// `linked`, `unlinked`, `everybody`, or `offered`: it is not linked, and carries the number of `person`.
    #[schema(value_type = String)]
    pub state: Word<RecordLinkState>,
    /// The customer's `c-` id.
    pub person: Option<String>,
    /// The customer's name, which they may have chosen themselves.
    pub who: Option<String>,
}

impl From<Standing> for RecordLinkJson {
    fn from(standing: Standing) -> Self {
        let (state, customer) = match standing {
            Standing::Linked(id, name) => (RecordLinkState::Linked, Some((id.long(), name))),
            Standing::Offered(id, name) => (RecordLinkState::Offered, Some((id.long(), name))),
            Standing::Unlinked => (RecordLinkState::Unlinked, None),
            Standing::Everybody => (RecordLinkState::Everybody, None),
        };
        let (person, who) = customer.unzip();
        Self { state: state.into(), person, who }
    }
}

/// A contact of the customer list.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ListedRowJson {
    pub record: String,
    /// `value` and `type` by field name, without files.
    #[schema(value_type = Object)]
    pub fields: Value,
    #[serde(flatten)]
    pub link: RecordLinkJson,
}

/// A page of the customer list.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CustomerListJson {
    /// How many contacts are linked in the whole list.
    pub linked: u64,
    pub unlinked: u64,
    #[serde(flatten)]
    pub page: Items<ListedRowJson>,
}

impl Listing for CustomerListJson {
    type Item = ListedRowJson;
}

/// How many records were linked.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct LinkedJson {
    pub linked: u64,
}
