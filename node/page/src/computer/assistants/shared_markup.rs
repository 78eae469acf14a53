//! Markup shared by an assistant's screen and the screen of its ask.

use allod_api::{FieldJson, RUNS_HERE};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_messages::{assistants::text::value_for_assistant, fields};
use allod_protocol::model::{answer::SOURCE_COMPUTED, time::Timestamp};
use maud::{Markup, html};

use crate::{
    framework::{Field, PageContext, PageError, bdi, company_path, parts::*},
    server::auth::ASSISTANTS_PATH,
};

/// Returns the path of an assistant's screen, followed by `below`.
pub fn path(name: &str, below: &str) -> String {
    company_path(name).replacen("/companies", ASSISTANTS_PATH, 1) + below
}

/// A value as an assistant gets it. A computed answer is worded, since its bare number says little.
pub fn value(field: &FieldJson) -> String {
    if field.source == SOURCE_COMPUTED {
        fields::format_field(&locale(), field)
    } else {
        value_for_assistant(&field.value)
    }
}

pub fn goes_to(runs_at: &str) -> Markup {
    let id = if runs_at == RUNS_HERE {
        "agent-runs-here"
    } else {
        "agent-runs-there"
    };
    say(msg!(id, company = bold(bdi(runs_at))))
}

pub fn may_keep(runs_at: &str) -> Markup {
    say(msg!(
        if runs_at == RUNS_HERE {
            "agent-keeps-here"
        } else {
            "agent-keeps-there"
        },
        company = runs_at
    ))
}

/// Formats a time within the next 24 hours.
pub fn when(at: Timestamp) -> String {
    let clock = locale().time_of_day(at);
    if locale().date(at) == locale().date(time_text::now()) {
        clock
    } else {
        say_text(msg!("agent-tomorrow", clock))
    }
}

/// Renders the passphrase field, below the form's error if there is one.
pub fn passphrase(label: impl Phrase, mistake: Option<Markup>) -> Markup {
    html! {
        @if let Some(mistake) = &mistake { p.late #said role="alert" { (mistake) } }
        (Field::passphrase("pass", label).render_invalid_if(mistake.is_some()))
    }
}

/// Returns the error that a form shows when the node refuses it.
pub fn wrong(context: &PageContext, error: &ClientError) -> Result<Markup, PageError> {
    match error {
        ClientError::Rejected(error) if error.id == "node-wrong-passphrase" => {
            Ok(say("agent-wrong"))
        }
        error => Ok(bdi(&context.refusal_text(error)?)),
    }
}
