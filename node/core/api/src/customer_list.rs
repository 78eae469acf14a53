//! The links between a company's records and its customers.

use allod_protocol::operations::customer_list::LinkStatus;

use crate::Word;

operations! {
    /// How one record of any kind stands to the customers. One that does not exist is `unlinked`.
    GET "/v1/customer-list/record" ShowRecordLink(record: String) -> RecordLinkJson;

    /// Links a record to a customer, unless it is about somebody else.
    POST "/v1/customer-list/record" LinkRecord(
        record: String,
        /// A customer number, an account, a name that the company typed, or a `c-` id.
        customer: String,
    ) -> LinkedJson;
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
        /// `linked`, `unlinked`, `everybody`, or `offered`: it is not linked, and carries the
        /// number of `person`.
        state: Word<RecordLinkState> as String,
        /// The customer's `c-` id.
        person: Option<String>,
        /// The customer's name, which they may have chosen themselves.
        who: Option<String>,
    }
}

impl From<LinkStatus> for RecordLinkJson {
    fn from(standing: LinkStatus) -> Self {
        let (state, customer) = match standing {
            LinkStatus::Linked(id, name) => {
                (RecordLinkState::Linked, Some((id.to_full_string(), name)))
            }
            LinkStatus::Suggested(id, name) => {
                (RecordLinkState::Offered, Some((id.to_full_string(), name)))
            }
            LinkStatus::Unlinked => (RecordLinkState::Unlinked, None),
            LinkStatus::Everybody => (RecordLinkState::Everybody, None),
        };
        let (person, who) = customer.unzip();
        Self {
            state: state.into(),
            person,
            who,
        }
    }
}

json_structs! {
    /// How many records were linked.
    pub struct LinkedJson {
        linked: u64,
    }
}
