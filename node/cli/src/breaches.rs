//! The commands `breach` and `breaches`.

use allod_api::{BreachJson, BreachToldJson, CloseBreach, ListBreaches, ReportBreach};
use allod_client::IMPORT_DEADLINE;
use allod_formats::time_text::Meaning;
use allod_messages::for_shell;
use allod_protocol::step::command::Delivery;
use clap::{Args, Subcommand};

use crate::terminal::{
    Consent, Done, Pages, Screen, Session, answers, arguments::ListingArgs, asking, forms, notes::Notes,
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
    #[arg(long, value_name = "TIME")]
    since: Option<String>,
    #[arg(long)]
    text: String,
    #[arg(long)]
    dry_run: bool,
    #[arg(long, short)]
    yes: bool,
}

async fn breach(session: &Session, args: BreachArgs) -> Done {
    let since = session.typed_time("--since", args.since.as_deref(), Meaning::Since)?;
    let report = |dry_run: bool| {
        let new = ReportBreach::new(&args.selectors, &args.text).since(since.clone()).dry_run(dry_run);
        // Telling many customers takes as long as a large import.
        session.json_within(new, IMPORT_DEADLINE)
    };
    let consent = asking::consent(args.yes || args.dry_run).required_by_node(session).await?;
    if consent == Consent::Asked {
        let touched = answers::read::<BreachToldJson>(&report(true).await?)?.untold.len();
        session.remark_missing();
        session.confirm_or_end(consent, msg!("watching-ask", count = touched, text = &args.text)).await?;
    }
    let answer = report(args.dry_run).await?;
    if session.is_json() {
        session.print_json(&answer)?;
    } else {
        say_told(session, answers::read(&answer)?)?;
    }
    if args.dry_run { Ok(()) } else { session.fail_if_missing("watching-shards-missing") }
}

fn say_told(screen: &Screen, BreachToldJson { told, untold }: BreachToldJson) -> Done {
    screen.say(msg!("watching-touched", count = told.len() + untold.len()))?;
    let names = |has_it| {
        told.iter().filter(|one| (one.state == Delivery::Delivered) == has_it).map(|one| one.peer.clone()).collect()
    };
    let groups = [("watching-told", names(true)), ("watching-queued", names(false)), ("watching-untold", untold)];
    for (id, peers) in groups.iter().filter(|(_, peers): &&(_, Vec<String>)| !peers.is_empty()) {
        screen.say(msg!(id, peers = forms::texts(peers)))?;
    }
    screen.say("watching-authority")
}

#[derive(Subcommand)]
pub enum Action {
    Done { id: String },
}

async fn breaches(session: &Session, args: ListingArgs<Action>) -> Done {
    if let Some(Action::Done { id }) = args.action {
        return session.order(CloseBreach { id }, "watching-done").await;
    }
    let all = Pages::whole(session, ListBreaches::new(), &args.page).answer().await?;
    if all.is_empty() {
        return session.say("watching-none");
    }
    all.iter().try_for_each(|breach| show(session, breach))
}

fn show(screen: &Screen, breach: &BreachJson) -> Done {
    let facts = facts!(
        peer = &breach.peer,
        name = for_shell(&breach.peer),
        text = &breach.text,
        when = breach.at,
        day = breach.since,
        things = screen.things(&breach.selectors),
        loans = breach.grants.join(", "),
        line = revoke_line(&breach.peer, &breach.still_lent),
        id = &breach.breach
    );
    screen.say(msg!("watching-reported", ..facts))?;
    let advice: Vec<String> = breach.advice.iter().map(|advice| format!("watching-advice-{advice}")).collect();
    let mut lines = vec!["watching-things", "watching-loans"];
    lines.extend(breach.since.as_ref().map(|_| "watching-since"));
    if !breach.done {
        lines.extend(advice.iter().map(String::as_str));
        lines.extend(breach.still_lent.first().map(|_| "watching-take-back"));
        lines.extend(["watching-access", "watching-erase", "watching-close"]);
    }
    lines.iter().try_for_each(|id| screen.print(&format!("  {}", screen.text(msg!(id, ..facts)))))
}

/// The command that takes these things back from a peer, under whichever grants it has them.
pub fn revoke_line(peer: &str, selectors: &[String]) -> String {
    selectors.iter().fold(format!("allod revoke {}", for_shell(peer)), |line, one| format!("{line} {}", for_shell(one)))
}
