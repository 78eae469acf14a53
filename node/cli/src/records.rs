//! Records and their fields: writing, reading, searching and removing them.

mod get;
mod me;
mod remove;
mod set;

use allod_api::{FieldJson, RecordJson, RemovedJson, WrittenJson};

use crate::terminal::help_notes::HelpNotes;

commands! {
    Me(me::MeArgs) => me::me, HelpNotes::items::<FieldJson>();
    Set(set::SetArgs) => set::set,
        HelpNotes::json::<WrittenJson>().example("allod set contact/me/phone").with_ask_reminder();
    Get(get::GetArgs) => get::get,
        HelpNotes::items::<FieldJson>().example("allod get contact/me/phone").with_ask_reminder();
    List(get::ListArgs) => get::list, HelpNotes::items::<RecordJson>().with_ask_reminder();
    History(get::HistoryArgs) => get::history,
        HelpNotes::items::<FieldJson>().example("allod history contact/me/phone");
    Remove(remove::RemoveArgs) => remove::remove,
        HelpNotes::json::<RemovedJson>().example("allod remove contact/me/phone").with_ask_reminder();
}
