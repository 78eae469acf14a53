//! The commands `breach` and `breaches`.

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
        Notes::json::<BreachToldJson>()
            .example("allod breach contact/me/email --since 7d --text 'Our mailing list was copied.'");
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
    let report = |dry_run: bool| {
        let new = ReportBreach::new(&args.selectors, &args.text)
            .since(since.clone())
            .dry_run(dry_run);
        // Telling many customers takes as long as a large import.
        session.json_within(new, IMPORT_DEADLINE)
    };
    let consent = args
        .consent
        .or(args.dry_run)
        .required_by_node(session)
        .await?;

    if consent.is_asked() {
        let touched = answers::read::<BreachToldJson>(&report(true).await?)?
            .untold
            .len();
        session.remark_missing();
        consent
            .confirm(msg!("watching-ask", count = touched, text = &args.text))
            .await?;
    }

    json_or_show(&report(args.dry_run).await?, say_touched)?;
    if args.dry_run {
        Ok(())
    } else {
        session.fail_if_missing("watching-shards-missing")
    }
}

fn say_touched(BreachToldJson { told, untold }: BreachToldJson) -> Done {
    say(msg!("watching-touched", count = told.len() + untold.len()))?;
    let names = |has_it| {
        told.iter()
            .filter(|one| (one.state == Delivery::Delivered) == has_it)
            .map(|one| one.peer.clone())
            .collect()
    };
    for (id, peers) in [
        ("watching-told", names(true)),
        ("watching-queued", names(false)),
        ("watching-untold", untold),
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
    pages
        .answer_or("watching-none")
        .await?
        .iter()
        .try_for_each(show)?;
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
    let mut lines = vec!["watching-things", "watching-loans"];
    lines.extend(breach.since.as_ref().map(|_| "watching-since"));
    if !breach.done {
        lines.extend(advice.iter().map(String::as_str));
        lines.extend(breach.still_lent.first().map(|_| "watching-take-back"));
        lines.extend(["watching-access", "watching-erase", "watching-close"]);
    }

    lines
        .iter()
        .try_for_each(|id| print(&format!("  {}", translate(msg!(id, ..facts)))))
}

/// The command that takes these things back from a peer, under whichever grants it has them.
pub fn revoke_line(peer: &str, selectors: &[String]) -> String {
    selectors.iter().fold(
        format!("allod take-back {}", for_shell(peer)),
        |line, one| format!("{line} {}", for_shell(one)),
    )
}
