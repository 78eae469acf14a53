//! Records and their fields: writing, reading, searching and removing them.

pub mod computed;
pub mod get;
pub mod give;
pub mod me;
pub mod remove;
pub mod routes;
pub mod search;
mod search_lent;
pub mod sender;
pub mod set;

use allod_api::{FieldJson, RecordJson, RemovedJson, WrittenJson};

use crate::cli::notes::Notes;

super::commands! {
    Me(me::MeArgs) => me::me, Notes::items::<FieldJson>();
    Set(set::SetArgs) => set::set, Notes::json::<WrittenJson>().example("allod set contact/me/phone").reminding();
    Get(get::GetArgs) => get::get, Notes::items::<FieldJson>().example("allod get contact/me/phone").reminding();
    List(get::ListArgs) => get::list, Notes::items::<RecordJson>().reminding();
    History(get::HistoryArgs) => get::history,
        Notes::items::<FieldJson>().example("allod history contact/me/phone");
    Remove(remove::RemoveArgs) => remove::remove,
        Notes::json::<RemovedJson>().example("allod remove contact/me/phone").reminding();
}
