//! The commands `admin report-breach`, with which a company notifies its customers of a data
//! breach, and `company breach`, which lists the notices that a person has received.

use allod_api::{
    BreachAdvice, BreachJson, CloseBreach, ListBreaches, ReportBreach, ReportedBreachJson, Word,
    placeholder_id,
};
use allod_client::IMPORT_DEADLINE;
use allod_messages::for_shell;
use allod_protocol::step::command::Delivery;
use clap::{Args, Subcommand};
use itertools::Itertools;

use crate::terminal::{
    CliResult, Consent, Session,
    arguments::{PagingArgs, SinceArg},
    formatting::describe_selectors,
    response,
    screen::{print, print_json_or_else, print_message, print_next_page_hint, translate},
};

#[derive(Args)]
pub struct BreachArgs {
    #[arg(value_name = "SELECTOR", required = true)]
    selectors: Vec<String>,
    #[command(flatten)]
    since: SinceArg,
    #[arg(long)]
    text: String,
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    consent: Consent,
}

pub async fn breach(session: &Session, args: BreachArgs) -> CliResult {
    let since = args.since.parse()?;
    let new_request = || ReportBreach::new(&args.selectors, &args.text).since(since);
    let consent = args
        .consent
        .waived_if(args.dry_run)
        .require_node_and_obtainable(session)
        .await?;

    if consent.will_prompt() {
        let preview = send_report(session, new_request().dry_run(true)).await?;
        let affected = response::parse::<ReportedBreachJson>(&preview)?
            .undelivered
            .len();
        consent
            .confirm(msg!("watching-ask", count = affected, text = &args.text))
            .await?;
    }

    let answer = send_report(session, new_request().dry_run(args.dry_run)).await?;
    print_json_or_else(&answer, print_affected_customers)
}

async fn send_report(session: &Session, request: ReportBreach) -> CliResult<serde_json::Value> {
    // Notifying many customers takes as long as a large import.
    session.call_raw_within(request, IMPORT_DEADLINE).await
}

fn print_affected_customers(report: ReportedBreachJson) -> CliResult {
    let count = report.deliveries.len() + report.undelivered.len();
    print_message(msg!("watching-touched", count))?;

    let mut delivered = Vec::new();
    let mut queued = Vec::new();
    for status in report.deliveries {
        if status.state == Delivery::Delivered {
            delivered.push(status.peer);
        } else {
            queued.push(status.peer);
        }
    }

    for (id, peers) in [
        ("watching-told", delivered),
        ("watching-queued", queued),
        ("watching-undelivered", report.undelivered),
    ] {
        if !peers.is_empty() {
            print_message(msg!(id, peers = peers.join(", ")))?;
        }
    }
    print_message("watching-authority")
}

#[derive(Subcommand)]
pub enum Action {
    List(PagingArgs),
    Done { id: String },
}

pub async fn breaches(session: &Session, action: Action) -> CliResult {
    let page = match action {
        Action::List(page) => page,
        Action::Done { id } => {
            return session
                .call_and_report(CloseBreach { id }, "watching-done")
                .await;
        }
    };

    let mut pages = session.unpaged_listing(ListBreaches::new(), &page);
    for breach in pages.fetch_nonempty_or_end("watching-none").await? {
        print_breach(&breach)?;
    }
    print_next_page_hint(pages.next_cursor());
    Ok(())
}

pub fn print_breach(breach: &BreachJson) -> CliResult {
    let facts = facts!(
        peer = &breach.peer,
        name = for_shell(&breach.peer),
        text = &breach.text,
        when = breach.at,
        day = breach.since,
        things = describe_selectors(&breach.selectors),
        loans = breach.grants.join(", "),
        line = revoke_command(&breach.peer, &breach.still_lent),
        id = &breach.breach
    );
    print_message(msg!("watching-reported", ..facts))?;

    let advice = breach.advice.iter().map(advice_id).collect_vec();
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

fn advice_id(advice: &Word<BreachAdvice>) -> String {
    let id = match advice {
        Word::Known(BreachAdvice::Bank) => "watching-advice-bank",
        Word::Known(BreachAdvice::Identity) => "watching-advice-identity",
        Word::Known(BreachAdvice::Messages) => "watching-advice-messages",
        Word::Known(BreachAdvice::Others) => "watching-advice-others",
        Word::Unknown(word) => return placeholder_id("watching-advice", word),
    };
    id.to_owned()
}

/// The command line that revokes these selectors from a peer, under whichever grants it has them.
pub fn revoke_command(peer: &str, selectors: &[String]) -> String {
    let mut command = format!("allod take-back {}", for_shell(peer));
    for selector in selectors {
        command.push(' ');
        command.push_str(&for_shell(selector));
    }
    command
}
