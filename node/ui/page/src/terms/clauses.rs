//! Renders clauses.
//!
//! The sentences of the predefined clauses are hashed and signed, so they can't be improved. The
//! basic terms, which nobody signs, and the screens that help to choose terms have an everyday
//! wording instead. Wherever terms are signed, or about to be, the signed sentence is shown.

use allod_api::{ClauseJson, Enforcement};
use allod_messages::HtmlExt;
use maud::{Html, ToHtml, html};

use crate::framework::{bdi, parts::*};

/// Renders a clause as it is signed. A custom clause is quoted, since a company may have written
/// it.
pub(super) fn signed_sentence(clause: &ClauseJson) -> Html {
    let text = clause.text_in(lang());
    if clause.is_own() {
        quoted(&text)
    } else {
        text.to_html()
    }
}

/// Renders a clause in everyday words. Only a clause that equals a predefined one to the letter has
/// its keyword, so other words can't hide behind a familiar sentence.
pub(super) fn everyday_sentence(clause: &ClauseJson) -> Html {
    let id = match clause.clause.as_str() {
        "purpose-only" => "terms-clause-purpose-only",
        "analytics" => "terms-clause-analytics",
        "profiling" => "terms-clause-profiling",
        "no-sharing" => "terms-clause-no-sharing",
        "drop-copy" => "terms-clause-drop-copy",
        "report-use" => "terms-clause-report-use",
        "tell-changes" => "terms-clause-tell-changes",
        "drop-after-90-days" => "terms-clause-drop-after-90-days",
        "no-ai-training" => "terms-clause-no-ai-training",
        "human-decision" => "terms-clause-human-decision",
        _ => return signed_sentence(clause),
    };
    say(id)
}

/// Renders the tag that says what backs a clause up.
pub(super) fn enforcement_tag(clause: &ClauseJson) -> Html {
    match clause.kept_by.known() {
        Some(Enforcement::Software) => tag(Tone::Good, "terms-hint-software"),
        Some(Enforcement::Check) => tag(Tone::Plain, "terms-hint-check"),
        Some(Enforcement::Promise) | None => tag(Tone::Doubt, "terms-hint-promise"),
    }
}

/// Renders a row for each sentence, for a card or a disclosure.
pub(super) fn clause_rows(sentences: impl Iterator<Item = Html>) -> Html {
    rows(sentences.map(Row::plain))
}

/// Renders clauses as they are signed, for a card or a disclosure.
pub fn numbered(clauses: &[ClauseJson]) -> Html {
    clause_rows(clauses.iter().map(signed_sentence))
}

/// Renders a disclosure with the machine-readable lines, which are signed too.
pub(super) fn machine_fold<'c>(clauses: impl IntoIterator<Item = &'c ClauseJson>) -> Html {
    let lines = html! { @for clause in clauses { p.code { (bdi(&clause.machine)) } } };
    html! { @if !lines.is_empty() { (fold("terms-page-machine", lines)) } }
}
