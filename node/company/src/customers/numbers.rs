//! Finds the slips in a customer number that staff have typed.

use allod_api::{CheckCustomerNumber, NumberCheckJson};
use allod_app::{
    index::with_index,
    server::{Api, Reply, Routes},
};
use allod_protocol::operations::customer_list::FindByNumbers;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("customers", [check_customer_number])
}

async fn check_customer_number(api: Api, request: CheckCustomerNumber) -> Reply<NumberCheckJson> {
    let typed = request.number.trim();
    let wanted = significant_part(typed);
    let holders = api
        .output(FindByNumbers(vec![typed.to_owned(), wanted.clone()]))
        .await?;

    let listed = with_index(&api, |index| index.contact_numbers()).await?;
    let contacts = listed.iter().filter(|(number, _)| number == typed).count();
    let mut numbers = listed.into_iter().map(|(number, _)| number);
    Ok(NumberCheckJson {
        holder: holders
            .into_iter()
            .flatten()
            .next()
            .map(|id| id.to_full_string()),
        contacts,
        listed_as: numbers.find(|number| contacts == 0 && significant_part(number) == wanted),
    })
}

/// A number's letters and digits in lower case, without the zeros in front of its first digits.
fn significant_part(number: &str) -> String {
    let signs: String = number
        .chars()
        .filter(|sign| sign.is_alphanumeric())
        .collect();
    let digits = signs.trim_start_matches(char::is_alphabetic);
    let prefix = &signs[..signs.len() - digits.len()];
    format!("{prefix}{}", digits.trim_start_matches('0')).to_lowercase()
}
