//! The previews and warnings that the commands `intent` and `offer` share.

use allod_api::{ChoiceJson, ChoiceState, ClauseJson, MarketUseJson, Text};
use allod_messages::Message;
use itertools::Itertools;

use crate::terminal::{
    CliResult, Consent,
    screen::{labelled, lang, translate},
};

/// Shows what will be sent, and asks. A program that gave `--yes` is shown nothing.
pub async fn confirm_preview(consent: Consent, lines: &[String], question: Message) -> CliResult {
    consent.require_obtainable()?.preview(lines)?;
    consent.confirm(question).await
}

/// An indented line with a name and its value.
pub fn preview_line(name: &str, value: &str) -> String {
    format!("  {}", labelled(name, value))
}

/// The terms that something goes under, or nothing if there are none.
pub fn clause_lines(clauses: &[ClauseJson]) -> Vec<String> {
    if clauses.is_empty() {
        return Vec::new();
    }

    let mut lines = vec![translate("wishes-under")];
    for clause in clauses {
        lines.push(format!("  – {}", clause.text_in(lang())));
    }
    lines
}

/// One warning for each market that has a problem.
pub fn market_problems(markets: &[MarketUseJson]) -> impl Iterator<Item = String> {
    markets.iter().filter_map(market_problem)
}

fn market_problem(usage: &MarketUseJson) -> Option<String> {
    let id = match usage.problem.as_deref()? {
        "of_peer" => "wishes-market-of-peer",
        "unreachable" => "wishes-market-unreachable",
        "limit" => "wishes-market-limit",
        "partly" => "wishes-market-partly",
        _ => "wishes-market-refused",
    };
    Some(translate(msg!(
        id,
        market = &usage.market,
        peer = usage.peer.as_text()
    )))
}

/// How far a choice has come, and why it waits or has failed.
pub fn choice_status(choice: &ChoiceJson) -> String {
    let state_id = match choice.state.known() {
        _ if choice.is_cancelled() => None,
        Some(ChoiceState::Lent) => Some("wishes-chose-lent"),
        Some(ChoiceState::Noted) => Some("wishes-chose-noted"),
        Some(ChoiceState::Failed) => Some("wishes-chose-failed"),
        Some(ChoiceState::Queued) | None => Some("wishes-chose-queued"),
    };
    let reason_id = choice.because.as_deref().and_then(choice_reason_id);

    let facts = facts!(from = &choice.from, name = &choice.name);
    let ids = state_id.into_iter().chain(reason_id);
    ids.map(|id| translate(msg!(id, ..facts))).join(" ")
}

fn choice_reason_id(reason: &str) -> Option<&'static str> {
    Some(match reason {
        "unposted" => "wishes-choice-unposted",
        "seller" => "wishes-choice-seller",
        "terms" => "wishes-choice-terms",
        "away" => "wishes-choice-away",
        "cancelled" => "wishes-choice-cancelled",
        "late" => "wishes-choice-late",
        "unproven" => "wishes-choice-unproven",
        "ended" => "wishes-choice-ended",
        "declined" => "wishes-choice-declined",
        "gone" => "wishes-choice-gone",
        "impossible" => "wishes-choice-impossible",
        _ => return None,
    })
}
