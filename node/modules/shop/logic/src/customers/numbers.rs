//! Finds the slips in a customer number that staff have typed.

use allod_api::{CheckCustomerNumber, NumberCheckJson};
use allod_handlers::{
    index::contacts,
    server::{Api, Reply, Routes},
};
use allod_protocol::operations::customer_list::FindByNumbers;
use allod_search::contacts::significant_part;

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

    let numbers = [typed.to_owned()];
    let listed = contacts::find(&api, move |index| index.contacts_with_numbers(&numbers)).await?;
    let mut numbers = listed.into_iter().filter_map(|contact| contact.number);
    let contacts = numbers.clone().filter(|number| number == typed).count();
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
