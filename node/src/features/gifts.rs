//! Records that companies give unasked, which count as the person's own once accepted.

pub mod commands;
pub mod page;
pub mod routes;

use allod_api::GiftJson;

use crate::cli::notes::Notes;

super::commands! {
    Gifts(commands::GiftsArgs) => commands::gifts,
        Notes::items::<GiftJson>().example("allod gifts accept 'Corner Shop' invoice");
}
