//! The rows that the table of customers and its downloads share.

use allod_api::{CustomerNameJson, ListedCustomerJson, ListedLoanJson, OwnContactJson, Time};
use allod_messages::record_text::name_in;
use allod_protocol::step::command::{PeerState, PersonView};
use allod_search::contacts::Contact;

use super::roster::Names;

/// The row of a customer who has paired, with at most `column_max` values of each lent column.
pub fn customer_row(names: &Names, view: &PersonView, column_max: usize) -> ListedCustomerJson {
    ListedCustomerJson {
        open_orders: None,
        who: names.name_of(view.id),
        connected: view.state != PeerState::Closed,
        state: Some(view.state.into()),
        since: Some(Time(view.since)),
        contact: None,
        paused: view.is_paused,
        lent: view
            .grants
            .iter()
            .map(|grant| ListedLoanJson::new(grant, column_max))
            .collect(),
        lapsed: view
            .lapsed
            .iter()
            .map(|grant| ListedLoanJson::new(grant, 0))
            .collect(),
        last: names.last_activity(view.id).map(Into::into),
    }
}

/// The row of a customer who is only in the company's own records.
pub fn unconnected_row(contact: Contact) -> ListedCustomerJson {
    let mut name = name_in(&contact.fields);
    if name.is_empty() {
        name = contact.record.id.as_str().to_owned();
    }
    let customer = contact.number.clone().filter(|number| !number.is_empty());

    ListedCustomerJson {
        open_orders: None,
        who: CustomerNameJson {
            person: String::new(),
            name,
            self_named: false,
            shown_number: None,
            number: None,
            shares_number: false,
            customer,
        },
        connected: false,
        state: None,
        since: None,
        contact: Some(contact_json(contact)),
        paused: false,
        lent: Vec::new(),
        lapsed: Vec::new(),
        last: None,
    }
}

pub fn contact_json(contact: Contact) -> OwnContactJson {
    OwnContactJson {
        record: contact.record.to_string(),
        fields: contact.fields,
    }
}
