//! Decides what an answer to an ask lends, whether the ask came in the log or with a company's
//! code.

use std::time::Duration;

use allod_api::Time;
use allod_protocol::{
    model::{path::Selector, postal},
    step::command::{AskView, FieldView},
};

use crate::server::Api;

/// The required and the optional selectors of an ask.
pub fn asked_selectors(ask: &AskView) -> Vec<Selector> {
    let asked = ask.selectors.iter();
    asked.map(|(selector, _)| selector.clone()).collect()
}

/// The selectors that an answer lends if it names `only` these. Without any, that is what the ask
/// requires, except what is sensitive.
pub fn chosen_selectors(ask: &AskView, only: &[Selector]) -> Vec<Selector> {
    let mut chosen = only.to_vec();
    if chosen.is_empty() {
        chosen = required_selectors(ask);
        chosen.retain(|selector| !selector.is_sensitive());
    }
    postal::widen_answer(&chosen, &asked_selectors(ask))
}

/// The selectors that an ask requires.
pub fn required_selectors(ask: &AskView) -> Vec<Selector> {
    let required = ask.selectors.iter().filter(|(_, is_required)| *is_required);
    required.map(|(selector, _)| selector.clone()).collect()
}

/// The selectors of an ask that have none of these `values`. An empty line is not missing if its
/// address is asked for whole and has another line, since the engine lends it then.
pub fn missing_selectors(ask: &AskView, values: &[FieldView]) -> Vec<Selector> {
    let asked = asked_selectors(ask);
    let filled: Vec<&Selector> = values.iter().flat_map(|value| &value.selector).collect();
    let is_in_lendable_address = |line: &Selector| {
        let mut filled = filled.iter();
        postal::is_in_whole_address(line, &asked)
            && filled.any(|other| postal::are_of_one_address(line, other))
    };

    let mut missing = asked.clone();
    missing.retain(|selector| !filled.contains(&selector) && !is_in_lendable_address(selector));
    missing
}

/// When a grant that answers this ask now would lapse without a further word from us, if that is
/// before its end.
pub fn lapse_time(api: &Api, ask: &AskView) -> Option<Time> {
    let lapse = api.now().after(answer_lease(api, ask)?);
    let is_cut_short = ask.until.is_none_or(|end| lapse < end);
    is_cut_short.then_some(Time(lapse))
}

/// The lease of a grant that answers this ask as it was made.
pub fn answer_lease(api: &Api, ask: &AskView) -> Option<Duration> {
    ask.lease.or(api.platform().default_lease(ask.mode))
}
