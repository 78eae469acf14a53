//! The points at which features of computers take part in reading, lending, pairing and rights
//! requests.
//!
//! Those routes name no such feature, so a phone's program leaves them all out.

use allod_api::{AskDetailJson, Items, RequestJson};
use allod_protocol::{
    exchanges::rights,
    model::{
        answer::MonthlyAnswers,
        path::{Kind, Path, Selector},
        time::Timestamp,
    },
    step::command::{AskView, FieldView, OnMissingField},
};
use allod_runtime::{failure::Failure, system::BoxFuture};

use super::Api;

type Outcome<'a, T = ()> = BoxFuture<'a, Result<T, Failure>>;
type Hook<In, Out = ()> = for<'a> fn(&'a Api, &'a In) -> Outcome<'a, Out>;
type PreviewHook =
    for<'a> fn(&'a Api, OnMissingField, &'a [Selector], &'a mut Vec<FieldView>) -> Outcome<'a>;
type ListRightsHook = fn(&Api, rights::ListRequests) -> Outcome<'_, Items<RequestJson>>;
type BackupHook = fn(&Api) -> BoxFuture<'_, Option<Timestamp>>;
type DialHook = fn(&Api, Vec<String>) -> BoxFuture<'_, ()>;
type AskHook = for<'a> fn(&'a Api, &'a AskView, &'a mut AskDetailJson) -> Outcome<'a>;

/// A route skips each hook that is not set. A hook's failure is the route's.
#[derive(Default)]
pub struct Hooks {
    /// Reads own paths instead of the engine, if some of them are computed answers.
    pub read: Option<Hook<[Path], Option<Vec<FieldView>>>>,
    /// Lists the versions of a path instead of the engine, if it is a computed answer.
    pub history: Option<Hook<str, Option<Vec<FieldView>>>>,
    /// Adds computed answers, which are not stored as records, to a preview.
    pub preview: Option<PreviewHook>,
    /// Supplies the values of computed answers to a command that lends them.
    pub before_lending: Option<Hook<[Selector], MonthlyAnswers>>,
    /// Completes what is shown of an ask.
    pub describe_ask: Option<AskHook>,
    /// May refuse to grant the ask with this id. It runs if the request carried no passphrase.
    pub before_unproved_answer: Option<Hook<str>>,
    /// Runs after records or fields were removed, of this kind or of any.
    pub after_removal: Option<Hook<Option<Kind>>>,
    /// Until when backups hold what is removed now.
    pub backup_until: Option<BackupHook>,
    /// Runs before the addresses of an invitation that the user entered are dialled.
    pub before_dialling: Option<DialHook>,
    /// Whether none of a peer's addresses leads to another machine.
    pub are_addresses_local: Option<fn(&[String]) -> bool>,
    /// Turns any name of a peer into its petname, or refuses a name that could also mean another
    /// company.
    pub petname: Option<Hook<str, String>>,
    /// Lists rights requests instead of the engine, with those that did not go over Allod.
    pub list_rights: Option<ListRightsHook>,
    /// Finds one of those requests by the beginning of its id.
    pub show_right: Option<Hook<str, RequestJson>>,
}
