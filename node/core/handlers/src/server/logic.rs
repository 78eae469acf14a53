//! [`Logic`], the one value by which a module adds its operations and takes part in the core's.
//!
//! The core names no module. It calls the hooks that the node's modules have set, so a node, or a
//! phone's download, holds only the modules that its program lists.

use std::any::Any;

use allod_api::{AskDetailJson, DealingsJson, Items, LimitKind, RequestJson};
use allod_messages::{Catalogue, locale::Locale};
#[cfg(not(target_arch = "wasm32"))]
use allod_platform::sandbox::Job;
use allod_protocol::{
    exchanges::rights,
    model::{
        answer::MonthlyAnswers,
        path::{FieldPath, Kind, Path, Selector},
        time::Timestamp,
        value::Value,
    },
    step::command::{AskView, FieldView, OnMissingField},
};
use allod_runtime::{doctor::Check, failure::Failure, system::BoxFuture};

use super::{Api, Routes};

type Outcome<'a, T = ()> = BoxFuture<'a, Result<T, Failure>>;
type Task<Out = ()> = fn(&Api) -> BoxFuture<'_, Out>;
type Hook<In, Out = ()> = for<'a> fn(&'a Api, &'a In) -> Outcome<'a, Out>;
type PreviewHook =
    for<'a> fn(&'a Api, OnMissingField, &'a [Selector], &'a mut Vec<FieldView>) -> Outcome<'a>;
type ListRightsHook = fn(&Api, rights::ListRequests) -> Outcome<'_, Items<RequestJson>>;
type DialHook = fn(&Api, Vec<String>) -> BoxFuture<'_, ()>;
type AskHook = for<'a> fn(&'a Api, &'a AskView, &'a mut AskDetailJson) -> Outcome<'a>;
type DealingsHook = for<'a> fn(&'a Api, String, &'a mut DealingsJson) -> Outcome<'a>;
type SummariesHook =
    for<'a> fn(&'a Api, Locale, &'a [FieldPath]) -> Outcome<'a, Vec<(FieldPath, Value)>>;

/// A module's logic. It names what it has, and takes the rest from [`Logic::NONE`].
///
/// The core runs a hook of each module, in the order of their list. A hook that stands in for the
/// core's own answer is taken from the last module that has it. A hook's failure is the route's.
pub struct Logic {
    /// Its part of the control API.
    pub routes: fn() -> Routes,
    /// The sentences that it needs without an interface.
    pub catalogues: &'static [Catalogue],
    /// Its readers of untrusted files, which the program runs in a sandbox.
    #[cfg(not(target_arch = "wasm32"))]
    pub jobs: &'static [&'static Job],
    /// What it adds to other modules. Each finds its own types with [`Api::contributions`].
    pub contributions: &'static [&'static (dyn Any + Send + Sync)],

    /// Sets up its state and starts its background tasks, before any route runs.
    pub start: Option<fn(&Api)>,
    /// Wakes the tasks that rest while the node is locked or retired.
    pub wake: Option<fn(&Api)>,
    /// Builds ahead of time what it derives from a person's records.
    pub warm_up: Option<Task>,
    /// Drops what it caches of personal data, after the node was locked.
    pub wipe: Option<Task>,
    /// Its checks for the doctor.
    pub examine: Option<Task<Vec<Check>>>,
    /// A limit that it has reached.
    pub reached_limit: Option<fn(&Api) -> Option<LimitKind>>,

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
    /// Completes what is shown of the dealings with the peer of this name.
    pub describe_dealings: Option<DealingsHook>,
    /// Writes the summaries among the paths that an assistant asks for.
    pub summaries: Option<SummariesHook>,
    /// May refuse to grant the ask with this id. It runs if the request carried no passphrase.
    pub before_unproved_answer: Option<Hook<str>>,
    /// Runs after records or fields were removed, of this kind or of any.
    pub after_removal: Option<Hook<Option<Kind>>>,
    /// Until when backups hold what is removed now.
    pub backup_until: Option<Task<Option<Timestamp>>>,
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

impl Logic {
    /// The logic that adds nothing.
    pub const NONE: Self = Self {
        routes: Routes::default,
        catalogues: &[],
        #[cfg(not(target_arch = "wasm32"))]
        jobs: &[],
        contributions: &[],
        start: None,
        wake: None,
        warm_up: None,
        wipe: None,
        examine: None,
        reached_limit: None,
        read: None,
        history: None,
        preview: None,
        before_lending: None,
        describe_ask: None,
        describe_dealings: None,
        summaries: None,
        before_unproved_answer: None,
        after_removal: None,
        backup_until: None,
        before_dialling: None,
        are_addresses_local: None,
        petname: None,
        list_rights: None,
        show_right: None,
    };
}

impl Routes {
    /// The routes of all these modules.
    #[must_use]
    pub fn of(modules: &[&Logic]) -> Self {
        let routes = modules.iter().map(|logic| (logic.routes)());
        routes.fold(Self::default(), Self::merge)
    }
}

impl Api {
    /// One hook of each module that has it.
    pub fn hooks<H>(&self, pick: fn(&Logic) -> Option<H>) -> impl Iterator<Item = H> {
        self.host.modules.iter().copied().filter_map(pick)
    }

    /// One hook of the last module that has it.
    pub fn hook<H>(&self, pick: fn(&Logic) -> Option<H>) -> Option<H> {
        self.hooks(pick).last()
    }

    /// What the modules contribute of this type.
    pub fn contributions<T: Any>(&self) -> impl Iterator<Item = &'static T> {
        let all = self
            .host
            .modules
            .iter()
            .flat_map(|logic| logic.contributions);
        all.copied().filter_map(|value| value.downcast_ref())
    }
}
