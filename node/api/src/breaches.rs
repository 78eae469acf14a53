//! Notices of data breaches, which a company sends and a person reads.

use std::collections::BTreeSet;

use allod_protocol::exchanges::{breach::View, rules::sort_of};

use crate::{DoneJson, Items, Time, ToldJson, to_texts};

operations! {
    /// Tells everybody whose lent fields a breach touches, also those who have left. After an
    /// interruption, or if a shard was missing, it can be repeated.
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

json_structs! {
    /// Who hears of a breach.
    #[derive(Default)]
    pub struct BreachToldJson {
        told: Vec<ToldJson>,
        /// Who is touched and gets no notice: a peer whose program reads none, and everybody in a
        /// dry run.
        untold: Vec<String>,
    }

    /// A notice that we received.
    pub struct BreachJson {
        breach: String,
        peer: String,
        at: Time,
        since: Option<Time>,
        text: String,
        grants: Vec<String>,
        selectors: Vec<String>,
        still_lent: Vec<String>,
        /// What to watch out for: `messages`, `bank`, `identity` or `others`.
        advice: Vec<String>,
        done: bool,
    }
}

impl From<View> for BreachJson {
    fn from(
        View {
            id,
            peer,
            breach,
            still_lent,
        }: View,
    ) -> Self {
        let sorts = breach.touched.iter().map(|(_, selector)| sort_of(selector));
        let advice = sorts
            .filter(|sort| ["bank", "identity", "others"].contains(sort))
            .chain(["messages"]);
        Self {
            breach: id,
            peer,
            at: Time(breach.at),
            since: breach.since.and_then(Time::unless_never),
            grants: distinct(breach.touched.iter().map(|(grant, _)| grant)),
            selectors: distinct(breach.touched.iter().map(|(_, selector)| selector)),
            still_lent: distinct(still_lent),
            advice: distinct(advice),
            text: breach.text,
            done: breach.is_done,
        }
    }
}

/// Each of these once, as a text, in order.
fn distinct(items: impl IntoIterator<Item: ToString>) -> Vec<String> {
    BTreeSet::from_iter(to_texts(items)).into_iter().collect()
}
