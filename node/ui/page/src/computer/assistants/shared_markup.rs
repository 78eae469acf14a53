//! Markup shared by an assistant's screen and the screen of its ask.

use allod_api::{ErrorId, FieldJson, RUNS_HERE};
use allod_client::ClientError;
use allod_messages::{assistants::text::value_for_assistant, fields};
use allod_protocol::model::{answer::SOURCE_COMPUTED, time::Timestamp};
use allod_text::time_text;
use maud::{Html, html};

use crate::{
    framework::{Field, PageContext, PageError, bdi, company_path, parts::*},
    server::auth::ASSISTANTS_PATH,
};

/// Returns the path of an assistant's screen, followed by `below`.
pub fn path(name: &str, below: &str) -> String {
    company_path(name).replacen("/companies", ASSISTANTS_PATH, 1) + below
}

/// A value as an assistant gets it. A computed answer is worded, since its bare number says little.
pub fn format_value(field: &FieldJson) -> String {
    if field.source == SOURCE_COMPUTED {
        fields::format_field(&locale(), field)
    } else {
        value_for_assistant(&field.value)
    }
}

/// Says where what the assistant reads goes.
pub fn goes_to(runs_at: &str) -> Html {
    let id = if runs_at == RUNS_HERE {
        "agent-runs-here"
    } else {
        "agent-runs-there"
    };
    say(msg!(id, company = bold(bdi(runs_at))))
}

/// Says who may keep what the assistant has read.
pub fn may_keep(runs_at: &str) -> Html {
    if runs_at == RUNS_HERE {
        say("agent-keeps-here")
    } else {
        say(msg!("agent-keeps-there", company = runs_at))
    }
}

/// Formats a time within the next 24 hours.
pub fn clock_text(at: Timestamp) -> String {
    let clock = locale().time_of_day(at);
    if locale().date(at) == locale().date(time_text::now()) {
        clock
    } else {
        say_text(msg!("agent-tomorrow", clock))
    }
}

/// Renders the passphrase field, below the form's error if there is one.
pub fn passphrase_field(label: impl Phrase, mistake: Option<Html>) -> Html {
    html! {
        @if let Some(mistake) = &mistake { p.note.bad #said role="alert" { (mistake) } }
        (Field::passphrase("pass", label).render_invalid_if(mistake.is_some()))
    }
}

/// Returns the error that a form shows when the node refuses it.
pub fn mistake_text(context: &PageContext, error: &ClientError) -> Result<Html, PageError> {
    match error {
        ClientError::Rejected(error) if error.id == ErrorId::WrongPassphrase => {
            Ok(say("agent-wrong"))
        }
        error => Ok(bdi(&context.refusal_text(error)?)),
    }
}
