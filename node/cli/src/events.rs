//! The `watch` command, which prints one event per line until Ctrl-C or the event that `--until` names.

use allod_core::event_buffer::EventJson;
use allod_messages::Facts;
use allod_protocol::model::refusal::Code;
use clap::Args;
use serde_json::Value;

use crate::{
    peers::shown,
    terminal::{CliError, Done, Screen, Session, forms, notes::Notes},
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
        return Err(CliError::usage(msg!("cli-unknown-event", event = name, events = known.join(", "))));
    }
    let mut events = session.client.watch_all().await.map_err(|error| session.explain(error))?;
    session.remark("watch-begins");
    while let Some(event) = events.next().await.map_err(|error| session.explain(error))? {
        let Ok(json) = serde_json::from_str::<Value>(&event.data) else { continue };
        let event: EventJson = serde_json::from_value(json.clone()).unwrap_or_default();
        if session.is_json() {
            session.print_json(&json)?;
        } else {
            let mut words = sentence(session, &event, json);
            // Both events call for a decision, so the person is told whether the name is proven.
            if matches!(event.event.as_str(), "asked" | "paired") {
                words = format!("{words}. {}", shown::unproven_of(session, &forms::text(&event.peer)).await);
            }
            session.print(&words)?;
        }
        match &args.until {
            Some(name) if event.event == *name => return Ok(()),
            // Exit code 0 means that the event came, so keep waiting even if nobody reads stdout.
            Some(_) => {}
            None => session.still_read()?,
        }
    }
    Err(CliError::failed(Code::NotRunning, "cli-node-stopped"))
}

/// Formats an event as a sentence, which may use any member of the JSON object `told`.
fn sentence(screen: &Screen, event: &EventJson, mut told: Value) -> String {
    let name = forms::text(&event.event);
    let id = format!("event-{}", name.replace('_', "-"));
    let selectors = event.selectors.join(", ");
    told["selectors"] = selectors.as_str().into();
    // What a peer lends or reads is named by its selectors.
    let facts =
        Facts::of_json(&told).or_text("path", selectors).or_text("peer", String::new()).or_text("grant", String::new());
    let words =
        if screen.has(&id) { screen.text(msg!(id, ..facts)) } else { format!("{name} {}", forms::text(&event.peer)) };
    match screen.time(&event.at) {
        at if at.is_empty() => words,
        at => format!("{at}  {words}"),
    }
}
