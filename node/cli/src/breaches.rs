//! The commands `breach`, with which a company notifies its customers of a data breach, and
//! `breaches`, which lists the notices that a person has received.

use allod_api::{BreachJson, BreachToldJson, CloseBreach, ListBreaches, ReportBreach};
use allod_client::IMPORT_DEADLINE;
use allod_messages::for_shell;
use allod_protocol::step::command::Delivery;
use clap::{Args, Subcommand};
use itertools::Itertools;

use crate::terminal::{
    Consent, Done, Session, answers,
    arguments::{ListingArgs, Since},
    forms::name_things,
    notes::Notes,
    screen::{json_or_show, note_more, print, say, translate},
};

commands! {
    Breach(BreachArgs) => breach,
        Notes::json::<BreachToldJson>().example(
            "allod breach contact/me/email --since 7d --text 'Our mailing list was copied.'"
        );
    Breaches(ListingArgs<Action>) => breaches, Notes::items::<BreachJson>();
}

#[derive(Args)]
pub struct BreachArgs {
    #[arg(value_name = "SELECTOR", required = true)]
    selectors: Vec<String>,
    #[command(flatten)]
    since: Since,
    #[arg(long)]
    text: String,
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    consent: Consent,
}

async fn breach(session: &Session, args: BreachArgs) -> Done {
    let since = args.since.read()?;
    let new_request = || ReportBreach::new(&args.selectors, &args.text).since(since);
    let consent = args
        .consent
        .or(args.dry_run)
        .required_by_node(session)
        .await?;

    if consent.is_asked() {
        let preview = send_report(session, new_request().dry_run(true)).await?;
        let affected = answers::read::<BreachToldJson>(&preview)?.untold.len();
        session.remark_missing();
        consent
            .confirm(msg!("watching-ask", count = affected, text = &args.text))
            .await?;
    }

    let answer = send_report(session, new_request().dry_run(args.dry_run)).await?;
    json_or_show(&answer, say_touched)?;
    if args.dry_run {
        Ok(())
    } else {
        session.fail_if_missing("watching-shards-missing")
    }
}

async fn send_report(session: &Session, request: ReportBreach) -> Done<serde_json::Value> {
    // Notifying many customers takes as long as a large import.
    session.json_within(request, IMPORT_DEADLINE).await
}

fn say_touched(report: BreachToldJson) -> Done {
    let count = report.told.len() + report.untold.len();
    say(msg!("watching-touched", count))?;

    let mut delivered = Vec::new();
    let mut queued = Vec::new();
    for status in report.told {
        if status.state == Delivery::Delivered {
            delivered.push(status.peer);
        } else {
            queued.push(status.peer);
        }
    }

    for (id, peers) in [
        ("watching-told", delivered),
        ("watching-queued", queued),
        ("watching-untold", report.untold),
    ] {
        if !peers.is_empty() {
            say(msg!(id, peers = peers.join(", ")))?;
        }
    }
    say("watching-authority")
}

#[derive(Subcommand)]
pub enum Action {
    Done { id: String },
}

async fn breaches(session: &Session, args: ListingArgs<Action>) -> Done {
    if let Some(Action::Done { id }) = args.action {
        return session.order(CloseBreach { id }, "watching-done").await;
    }

    let mut pages = session.list(ListBreaches::new(), &args.page);
    for breach in pages.answer_or("watching-none").await? {
        show(&breach)?;
    }
    note_more(pages.rest());
    Ok(())
}

fn show(breach: &BreachJson) -> Done {
    let facts = facts!(
        peer = &breach.peer,
        name = for_shell(&breach.peer),
        text = &breach.text,
        when = breach.at,
        day = breach.since,
        things = name_things(&breach.selectors),
        loans = breach.grants.join(", "),
        line = revoke_line(&breach.peer, &breach.still_lent),
        id = &breach.breach
    );
    say(msg!("watching-reported", ..facts))?;

    let advice = breach
        .advice
        .iter()
        .map(|advice| format!("watching-advice-{advice}"))
        .collect_vec();
    let mut ids = vec!["watching-things", "watching-loans"];
    if breach.since.is_some() {
        ids.push("watching-since");
    }
    if !breach.done {
        ids.extend(advice.iter().map(String::as_str));
        if !breach.still_lent.is_empty() {
            ids.push("watching-take-back");
        }
        ids.extend(["watching-access", "watching-erase", "watching-close"]);
    }

    for id in ids {
        print(&format!("  {}", translate(msg!(id, ..facts))))?;
    }
    Ok(())
}

/// The command line that revokes these selectors from a peer, under whichever grants it has them.
pub fn revoke_line(peer: &str, selectors: &[String]) -> String {
    let mut command = format!("allod take-back {}", for_shell(peer));
    for selector in selectors {
        command.push(' ');
        command.push_str(&for_shell(selector));
    }
    command
}
