//! A company's customer list: its contacts, and the customers to whom they are linked.

pub mod commands;
pub mod page;
pub mod routes;

use allod_api::ListedRowJson;

use crate::cli::notes::Notes;

super::commands! {
    CustomerList(commands::CustomerListArgs) => commands::customer_list,
        Notes::items::<ListedRowJson>().example("allod customer-list link");
}
