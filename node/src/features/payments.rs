//! The payments behind each figure.

pub mod categories;
pub mod commands;
pub mod page;
pub mod routes;
pub mod table;

use allod_api::PaymentJson;

use crate::cli::notes::Notes;

super::commands! {
    Payments(commands::PaymentsArgs) => commands::payments,
        Notes::items::<PaymentJson>().example("allod payments --category groceries --since 30d");
}
