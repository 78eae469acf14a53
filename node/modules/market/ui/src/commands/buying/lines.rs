//! The previews and warnings that the commands `quote` and `offer` share.

use allod_api::{ChoiceJson, ClauseJson, RelayUseJson, Text};
use allod_cli::terminal::{
    CliResult, Consent,
    screen::{labelled, lang, translate},
};
use allod_messages::Message;
use itertools::Itertools;

use crate::wording::buying;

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

    let mut lines = vec![translate("quote-requests-under")];
    for clause in clauses {
        lines.push(format!("  – {}", clause.text_in(lang())));
    }
    lines
}

/// One warning for each relay that has a problem.
pub fn relay_problems(relays: &[RelayUseJson]) -> impl Iterator<Item = String> {
    relays.iter().filter_map(relay_problem)
}

fn relay_problem(usage: &RelayUseJson) -> Option<String> {
    let id = buying::relay_problem_id(usage)?;
    Some(translate(msg!(
        id,
        relay = &usage.relay,
        peer = usage.peer.as_text()
    )))
}

/// How far a choice has come, and why it waits or has failed.
pub fn choice_status(choice: &ChoiceJson) -> String {
    buying::choice_messages(choice)
        .into_iter()
        .map(translate)
        .join(" ")
}
