//! Notices of data breaches, which a company sends and a person reads.

use std::collections::BTreeSet;

use allod_protocol::exchanges::{breach::View, rules::sort_of};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{DoneJson, Items, Time, ToldJson};

operations! {
    /// Tells everybody whose lent fields a breach touches, also those who have left. After an interruption, or if a
    /// shard was missing, it can be repeated.
    POST "/v1/breaches" ReportBreach(selectors: Vec<String>, #[schema(max_length = 2048)] text: String) {
        /// RFC 3339. Loans that ended before are not touched.
        since: Option<String>,
        dry_run: bool,
    } -> BreachToldJson;

    /// The notices that we received, newest first.
    GET "/v1/breaches" ListBreaches -> Items<BreachJson>;

    /// Marks a notice as dealt with.
    POST "/v1/breaches/{id}/done" CloseBreach[id] -> DoneJson;
}

/// Who hears of a breach.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct BreachToldJson {
    pub told: Vec<ToldJson>,
    /// Who is touched and gets no notice: a peer whose program reads none, and everybody in a dry run.
    pub untold: Vec<String>,
}

/// A notice that we received.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct BreachJson {
    pub breach: String,
    pub peer: String,
    pub at: Time,
    pub since: Option<Time>,
    pub text: String,
    pub grants: Vec<String>,
    pub selectors: Vec<String>,
    pub still_lent: Vec<String>,
    /// What to watch out for: `messages`, `bank`, `identity` or `others`.
    pub advice: Vec<String>,
    pub done: bool,
}

impl From<View> for BreachJson {
    fn from(View { id, peer, breach, still_lent }: View) -> Self {
        let distinct = |texts: BTreeSet<String>| texts.into_iter().collect();
        let sorts = breach.touched.iter().map(|(_, selector)| sort_of(selector));
        let advice = sorts.filter(|sort| ["bank", "identity", "others"].contains(sort)).chain(["messages"]);
        Self {
            breach: id,
            peer,
            at: Time(breach.at),
            since: breach.since.and_then(Time::unless_never),
            grants: distinct(breach.touched.iter().map(|(grant, _)| grant.long()).collect()),
            selectors: distinct(breach.touched.iter().map(|(_, selector)| selector.text()).collect()),
            still_lent: distinct(still_lent.iter().map(ToString::to_string).collect()),
            advice: distinct(advice.map(str::to_owned).collect()),
            text: breach.text,
            done: breach.is_done,
        }
    }
}
