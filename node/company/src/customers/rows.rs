//! The filter and the rows that the table of customers and its downloads share.

use allod_api::{CustomerNameJson, ListedCustomerJson, ListedLoanJson, OwnContactJson, Time};
use allod_app::{
    index::with_index,
    server::{Api, Reply, bad_parameter, input::parse_purpose},
};
use allod_messages::{
    fields::split_path,
    record_text::{name_in, text_in},
};
use allod_protocol::{
    operations::customer_list::NUMBER_FIELD,
    sharing::parcels::FindOrderers,
    step::command::{PeerState, PersonView},
};
use serde_json::Value;

use super::roster::{CustomerFilter, Roster};

/// The longest search, in bytes.
const SEARCH_MAX_BYTES: usize = 256;

/// Parses the parameters `search` and `purpose`, and looks the words up in the company's contact
/// records.
pub async fn build_filter(
    api: &Api,
    search: Option<&str>,
    purpose: Option<&str>,
) -> Reply<CustomerFilter> {
    let search = search.unwrap_or_default();
    if search.len() > SEARCH_MAX_BYTES {
        return Err(bad_parameter(
            "search",
            &format!("is longer than {SEARCH_MAX_BYTES} bytes"),
        ));
    }

    let search = without_label(search);
    let mut filter = CustomerFilter::new(search, purpose.map(parse_purpose).transpose()?);
    if !filter.words.is_empty() {
        let words = filter.words.clone();
        filter.contact_matches =
            with_index(api, move |index| index.search_customers(&words)).await?;

        for customer in api.output(FindOrderers(search.to_owned())).await? {
            filter.contact_matches.insert(customer, u64::MAX);
        }
    }
    Ok(filter)
}

/// A number or a code without the words that screens and receipts write before it, as in "No. 7342".
/// Any other search stays as it is.
fn without_label(search: &str) -> &str {
    const LABEL_WORDS: &str = "no n° nº nr number customer order parcel code \
                               numéro numero de client commande colis";
    let is_label = |word: &str| {
        let word = word.trim_end_matches(['.', ':']).to_lowercase();
        word.is_empty() || LABEL_WORDS.split(' ').any(|known| known == word)
    };

    let search = search.trim();
    // "No.7342" has no space.
    let ends = search.match_indices(['.', '°', 'º', ' ', '\u{a0}', '\u{202f}']);
    let mut splits = ends
        .rev()
        .map(|(at, sign)| search.split_at(at + sign.len()));
    let labelled = splits.find(|(label, rest)| {
        label.split_whitespace().all(is_label) && rest.contains(|sign: char| sign.is_ascii_digit())
    });
    labelled.map_or(search, |(_, rest)| rest)
}

/// The row of a customer who has paired, with at most `column_max` values of each lent column.
pub fn customer_row(roster: &Roster, view: &PersonView, column_max: usize) -> ListedCustomerJson {
    ListedCustomerJson {
        open_orders: None,
        who: roster.name_of(view.id),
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
        last: roster.last_activity(view.id).as_ref().map(Into::into),
    }
}

/// The row of a customer who is only in the company's own records.
pub fn unconnected_row((record, fields): (String, Value)) -> ListedCustomerJson {
    let mut name = name_in(&fields);
    if name.is_empty() {
        let (_, record_id, ..) = split_path(&record);
        name = record_id.to_owned();
    }
    let customer = Some(text_in(&fields, NUMBER_FIELD)).filter(|number| !number.is_empty());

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
        contact: Some(OwnContactJson { record, fields }),
        paused: false,
        lent: Vec::new(),
        lapsed: Vec::new(),
        last: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_searched_without_the_words_before_it() {
        for (typed, searched) in [
            ("No. 7342", "7342"),
            ("no.7342", "7342"),
            ("N°\u{a0}7342", "7342"),
            ("Customer number 00042", "00042"),
            ("Numéro de client C 17", "C 17"),
            ("Order #1042", "#1042"),
            ("de Vries", "de Vries"),
            ("Ana 12", "Ana 12"),
        ] {
            assert_eq!(without_label(typed), searched);
        }
    }
}
