//! A company's contacts, and their links to its customers.

use allod_protocol::operations::customer_list::Standing;
use serde_json::Value;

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

json_structs! {
    /// How a record stands to the customers.
    pub struct RecordLinkJson {
        /// `linked`, `unlinked`, `everybody`, or `offered`: it is not linked, and carries the number of `person`.
        state: Word<RecordLinkState> as String,
        /// The customer's `c-` id.
        person: Option<String>,
        /// The customer's name, which they may have chosen themselves.
        who: Option<String>,
    }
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

json_structs! {
    /// A contact of the customer list.
    pub struct ListedRowJson {
        record: String,
        /// `value` and `type` by field name, without files.
        fields: Value as Object,
        #[serde(flatten)]
        link: RecordLinkJson,
    }

    /// A page of the customer list.
    pub struct CustomerListJson {
        /// How many contacts are linked in the whole list.
        linked: u64,
        unlinked: u64,
        #[serde(flatten)]
        page: Items<ListedRowJson>,
    }
}

impl Listing for CustomerListJson {
    type Item = ListedRowJson;
}

json_structs! {
    /// How many records were linked.
    pub struct LinkedJson {
        linked: u64,
    }
}
