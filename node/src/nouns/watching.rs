//! Watching what becomes of a loan: a month with unusual use, and a company's notice of a breach.

pub mod page;
pub mod routes;
pub mod verbs;

use self::routes::{BreachJson, BreachToldJson};
use crate::cli::notes::Notes;

super::verbs! {
    Breach(verbs::BreachArgs) => verbs::breach,
        Notes::json::<BreachToldJson>().example("allod breach contact/me/email --since 7d --text 'Our mailing list was copied.'");
    Breaches(verbs::BreachesArgs) => verbs::breaches, Notes::items::<BreachJson>();
}
