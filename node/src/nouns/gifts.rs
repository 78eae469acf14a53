//! What companies give unasked, and the one yes after which it counts as one's own.

pub mod page;
pub mod routes;
pub mod verbs;

use self::routes::GiftJson;
use crate::cli::notes::Notes;

super::verbs! {
    Gifts(verbs::GiftsArgs) => verbs::gifts,
        Notes::items::<GiftJson>().example("allod gifts accept 'Corner Shop' invoice");
}
