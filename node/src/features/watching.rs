//! Alerts about lent data: a month with unusual use, and a company's notice of a breach.

pub mod commands;
pub mod page;
pub mod routes;

use allod_api::{BreachJson, BreachToldJson};

use crate::cli::notes::Notes;

super::commands! {
    Breach(commands::BreachArgs) => commands::breach,
        Notes::json::<BreachToldJson>()
            .example("allod breach contact/me/email --since 7d --text 'Our mailing list was copied.'");
    Breaches(commands::BreachesArgs) => commands::breaches, Notes::items::<BreachJson>();
}
