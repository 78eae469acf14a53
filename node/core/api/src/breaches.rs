//! Notices of data breaches, which a company sends and a person reads.

use std::collections::BTreeSet;

use allod_protocol::{
    exchanges::{breach::BreachView, rules::category_of},
    model::time::Timestamp,
};
use strum::IntoEnumIterator;

use crate::{DeliveryJson, DoneJson, Items, OrText, Time, Word, to_texts};

operations! {
    /// Tells everybody whose lent fields a breach touches, also those who have left. After an
    /// interruption, it can be repeated.
    POST "/v1/breaches" ReportBreach(
        selectors: Vec<String>,
        #[schema(max_length = 2048)]
        text: String,
    ) {
        /// RFC 3339. Loans that ended before are not touched.
        #[schema(value_type = Option<String>)]
        since: Option<OrText<Timestamp>>,
        dry_run: bool,
    } -> ReportedBreachJson, is_for_computers = true;

    /// The notices that we received, newest first.
    GET "/v1/breaches" ListBreaches -> Items<BreachJson>;

    /// Marks a notice as dealt with.
    POST "/v1/breaches/{id}/done" CloseBreach[id] -> DoneJson;
}

states! {
    /// What to watch out for after a breach, in the order in which it is shown. All but `Messages`
    /// are named after the category of data that calls for them.
    pub enum BreachAdvice {
        Bank = "bank",
        Identity = "identity",
        Messages = "messages",
        Others = "others",
    }
}

json_structs! {
    /// Who hears of a breach.
    #[derive(Default)]
    pub struct ReportedBreachJson {
        deliveries: Vec<DeliveryJson>,
        /// Who is touched and gets no notice: a peer whose program reads none, and everybody in a
        /// dry run.
        undelivered: Vec<String>,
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
        advice: Vec<Word<BreachAdvice>> as Vec<String>,
        done: bool,
    }
}

impl From<BreachView> for BreachJson {
    fn from(view: BreachView) -> Self {
        let breach = view.breach;
        let grants = breach.affected.iter().map(|(grant, _)| grant);
        let selectors = breach.affected.iter().map(|(_, selector)| selector);
        let categories: BTreeSet<&str> = selectors.clone().map(category_of).collect();
        let advice = BreachAdvice::iter()
            .filter(|advice| {
                *advice == BreachAdvice::Messages || categories.contains(advice.as_str())
            })
            .map(Word::Known)
            .collect();

        Self {
            breach: view.id,
            peer: view.peer,
            at: Time(breach.at),
            since: breach.since.and_then(Time::unless_never),
            grants: distinct_texts(grants),
            selectors: distinct_texts(selectors),
            still_lent: distinct_texts(view.still_lent),
            advice,
            text: breach.text,
            done: breach.is_done,
        }
    }
}

/// Each of these once, as a text, in order.
fn distinct_texts(items: impl IntoIterator<Item: ToString>) -> Vec<String> {
    let texts: BTreeSet<String> = to_texts(items).into_iter().collect();
    texts.into_iter().collect()
}
