//! The `log watch` command, which prints one event per line until Ctrl-C or the event that
//! `--until` names.

use allod_api::{EventJson, EventKind};
use allod_client::Event;
use allod_messages::{Facts, event_id, event_names};
use allod_protocol::model::refusal::Code;
use clap::Args;
use serde_json::Value;

use crate::{
    peers::descriptions,
    terminal::{
        CliError, CliResult, ExplainError, Session,
        formatting::safe_text,
        screen::{
            eprint_unless_json, format_local_time, has_message, is_json, print, print_json,
            require_stdout_open, translate,
        },
    },
};

#[derive(Args)]
pub struct WatchArgs {
    #[arg(long, value_name = "EVENT")]
    until: Option<String>,
}

pub async fn watch(session: &Session, args: WatchArgs) -> CliResult {
    let until = args.until.as_deref().map(parse_kind).transpose()?;
    let mut events = session.client.watch(None).await.explain_error(session)?;
    eprint_unless_json("watch-begins");
    while let Some(event) = events.next().await.explain_error(session)? {
        let Event {
            data: event, json, ..
        } = event;
        if is_json() {
            print_json(&json)?;
        } else {
            let mut line = describe_event(&event, json);
            // Both events call for a decision, so the line says whether the peer's name is proven.
            if matches!(
                event.event.known(),
                Some(EventKind::Asked | EventKind::Paired)
            ) {
                let identity =
                    descriptions::fetch_identity_description(session, &safe_text(&event.peer))
                        .await;
                line = format!("{line}. {identity}");
            }
            print(&line)?;
        }

        match until {
            Some(kind) if event.event == kind => return Ok(()),
            // Exit code 0 means that the event came, so keep waiting even if nobody reads stdout.
            Some(_) => {}
            None => require_stdout_open()?,
        }
    }
    Err(CliError::failed(Code::NotRunning, "cli-node-stopped"))
}

/// Parses the value of `--until`.
fn parse_kind(word: &str) -> Result<EventKind, CliError> {
    word.parse().map_err(|_| {
        let events = event_names().join(", ");
        CliError::usage(msg!("cli-unknown-event", event = word, events))
    })
}

/// Formats an event as a sentence, which may use any member of the JSON object `members`.
fn describe_event(event: &EventJson, mut members: Value) -> String {
    let name = safe_text(&event.event.to_string());
    let id = event_id(&name);
    let selectors = event.selectors.join(", ");
    members["selectors"] = selectors.as_str().into();
    members["fields"] = event.fields.join(", ").into();

    // What a peer lends or reads is named by its selectors.
    let facts = Facts::from_json(&members)
        .or_text("path", selectors)
        .or_text("peer", String::new())
        .or_text("grant", String::new());
    let description = if has_message(&id) {
        translate(msg!(id, ..facts))
    } else {
        format!("{name} {}", safe_text(&event.peer))
    };

    match format_local_time(&event.at) {
        at if at.is_empty() => description,
        at => format!("{at}  {description}"),
    }
}
