//! The `watch` command, which prints one event per line until Ctrl-C or the event that `--until`
//! names.

use allod_core::event_buffer::EventJson;
use allod_messages::Facts;
use allod_protocol::model::refusal::Code;
use clap::Args;
use serde_json::Value;

use crate::{
    peers::shown,
    terminal::{
        CliError, Done, Explained, Session,
        forms::safe_text,
        notes::Notes,
        screen::{
            has_message, is_json, local_time, print, print_json, remark, still_read, translate,
        },
    },
};

commands! {
    Watch(WatchArgs) => watch,
        Notes::keys(r#"{"event":"field_changed"|"granted"|"revoked"|"asked"|"peer_online"|…,…}, one a line"#);
}

#[derive(Args)]
pub struct WatchArgs {
    #[arg(long, value_name = "EVENT")]
    until: Option<String>,
}

async fn watch(session: &Session, args: WatchArgs) -> Done {
    let known = allod_messages::events();
    if let Some(name) = args.until.as_ref().filter(|name| !known.contains(name)) {
        return Err(CliError::usage(msg!(
            "cli-unknown-event",
            event = name,
            events = known.join(", ")
        )));
    }

    let mut events = session.client.watch_all().await.explained(session)?;
    remark("watch-begins");
    while let Some(event) = events.next().await.explained(session)? {
        let Ok(json) = serde_json::from_str::<Value>(&event.data) else {
            continue;
        };

        let event: EventJson = serde_json::from_value(json.clone()).unwrap_or_default();
        if is_json() {
            print_json(&json)?;
        } else {
            let mut words = sentence(&event, json);
            // Both events call for a decision, so the person is told whether the name is proven.
            if matches!(event.event.as_str(), "asked" | "paired") {
                words = format!(
                    "{words}. {}",
                    shown::unproven_of(session, &safe_text(&event.peer)).await
                );
            }
            print(&words)?;
        }

        match &args.until {
            Some(name) if event.event == *name => return Ok(()),
            // Exit code 0 means that the event came, so keep waiting even if nobody reads stdout.
            Some(_) => {}
            None => still_read()?,
        }
    }
    Err(CliError::failed(Code::NotRunning, "cli-node-stopped"))
}

/// Formats an event as a sentence, which may use any member of the JSON object `told`.
fn sentence(event: &EventJson, mut told: Value) -> String {
    let name = safe_text(&event.event);
    let id = format!("event-{}", name.replace('_', "-"));
    let selectors = event.selectors.join(", ");
    told["selectors"] = selectors.as_str().into();

    // What a peer lends or reads is named by its selectors.
    let facts = Facts::of_json(&told)
        .or_text("path", selectors)
        .or_text("peer", String::new())
        .or_text("grant", String::new());
    let words = if has_message(&id) {
        translate(msg!(id, ..facts))
    } else {
        format!("{name} {}", safe_text(&event.peer))
    };
    match local_time(&event.at) {
        at if at.is_empty() => words,
        at => format!("{at}  {words}"),
    }
}
