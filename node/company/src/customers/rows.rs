//! The filter and the rows that the table of customers and its downloads share.

use allod_api::{ListedCustomerJson, ListedLoanJson, Time};
use allod_app::server::{bad_parameter, input::read_purpose};
use allod_core::failure::Failure;
use allod_protocol::step::command::PersonView;

use super::roster::{CustomerFilter, Roster};

/// The longest search, in bytes.
const SEARCH_MAX_BYTES: usize = 256;

pub fn wanted(search: Option<&str>, purpose: Option<&str>) -> Result<CustomerFilter, Failure> {
    let search = search.unwrap_or_default();
    if search.len() > SEARCH_MAX_BYTES {
        return Err(bad_parameter("search", &format!("is longer than {SEARCH_MAX_BYTES} bytes")));
    }
    Ok(CustomerFilter::new(search, purpose.map(read_purpose).transpose()?))
}

pub fn row(roster: &Roster, view: &PersonView, column_max: usize) -> ListedCustomerJson {
    ListedCustomerJson {
        who: roster.who(view.id),
        state: view.state.into(),
        since: Time(view.since),
        lent: view.loans.iter().map(|loan| ListedLoanJson::of(loan, column_max)).collect(),
        last: roster.last_deed(view.id).as_ref().map(Into::into),
    }
}
