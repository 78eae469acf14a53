//! The parts that an assistant's screen and its question both show.

use allod_formats::time_text;
use allod_protocol::model::time::Timestamp;
use maud::{Markup, html};

use super::routes::HERE;
use crate::{
    client::ClientError,
    page::{Field, Guest, Speech, Trouble, auth::ASSISTANTS, bdi, company_path},
};

/// An assistant's screen, or one below it.
pub fn path(name: &str, below: &str) -> String {
    company_path(name).replacen("/companies", ASSISTANTS, 1) + below
}

pub fn goes_to(speech: &Speech, runs_at: &str) -> Markup {
    let id = if runs_at == HERE { "agent-runs-here" } else { "agent-runs-there" };
    speech.say(id, [("company", html! { b { (bdi(runs_at)) } }.into())])
}

pub fn may_keep(speech: &Speech, runs_at: &str) -> Markup {
    speech.say(if runs_at == HERE { "agent-keeps-here" } else { "agent-keeps-there" }, [("company", runs_at.into())])
}

/// A time within the next 24 hours.
pub fn when(speech: &Speech, at: Timestamp) -> String {
    let clock = speech.clock(at);
    if speech.date(at) == speech.date(time_text::now()) {
        clock
    } else {
        speech.text("agent-tomorrow", [("clock", clock.into())])
    }
}

/// The box for the passphrase, below what was wrong with the form.
pub fn passphrase(speech: &Speech, hint: Option<&str>, mistake: Option<Markup>) -> Markup {
    let label =
        html! { (speech.word("page-passphrase")) @if let Some(hint) = hint { " " span.hint { (speech.word(hint)) } } };
    let field = Field { name: "pass", label, kind: "password", complete: "current-password", value: "" };
    html! { @if let Some(mistake) = &mistake { p.late #said role="alert" { (mistake) } } (field.checked(mistake.is_some())) }
}

/// What a form says when the node refuses it.
pub fn wrong(guest: &Guest, error: &ClientError) -> Result<Markup, Trouble> {
    match error {
        ClientError::Answered(error) if error["id"] == "node-wrong-passphrase" => Ok(guest.speech.word("agent-wrong")),
        error => Ok(bdi(&guest.refusal(error)?)),
    }
}
