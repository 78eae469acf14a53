//! Records and their fields: writing, reading, searching and removing them.

pub mod get;
pub mod me;
pub mod remove;
pub mod routes;
pub mod search;
pub mod set;

super::verbs! {
    Me(me::MeArgs) => me::me,
    Set(set::SetArgs) => set::set,
    Get(get::GetArgs) => get::get,
    List(get::ListArgs) => get::list,
    History(get::HistoryArgs) => get::history,
    Remove(remove::RemoveArgs) => remove::remove,
}
