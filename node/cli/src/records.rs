//! Records and their fields: writing, reading, searching and removing them.

mod get;
mod me;
mod remove;
mod set;

use allod_api::{FieldJson, RecordJson, RemovedJson, WrittenJson};

use crate::terminal::notes::Notes;

commands! {
    Me(me::MeArgs) => me::me, Notes::items::<FieldJson>();
    Set(set::SetArgs) => set::set,
        Notes::json::<WrittenJson>().example("allod set contact/me/phone").reminding();
    Get(get::GetArgs) => get::get,
        Notes::items::<FieldJson>().example("allod get contact/me/phone").reminding();
    List(get::ListArgs) => get::list, Notes::items::<RecordJson>().reminding();
    History(get::HistoryArgs) => get::history,
        Notes::items::<FieldJson>().example("allod history contact/me/phone");
    Remove(remove::RemoveArgs) => remove::remove,
        Notes::json::<RemovedJson>().example("allod remove contact/me/phone").reminding();
}
