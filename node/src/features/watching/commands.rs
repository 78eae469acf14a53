//! The commands `breach` and `breaches`.

use allod_formats::time_text::Meaning;
use clap::{Args, Subcommand};
use hyper::Method;
use serde_json::json;

use super::routes::{BreachJson, BreachToldJson};
use crate::{
    cli::{Consent, Done, Page, Pages, Screen, Session, answers, asking, forms},
    client::{Body, IMPORT_DEADLINE, Url},
    messages::{Facts, for_shell},
};

#[derive(Args, Debug)]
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

pub async fn breach(session: &Session, args: BreachArgs) -> Done {
    let screen = &session.screen;
    let since = forms::time(session, "--since", args.since.as_deref(), Meaning::Since)?;
    let report = async |dry_run: bool| {
        let new = json!({ "selectors": args.selectors, "since": since, "text": args.text, "dry_run": dry_run });
        // Telling many customers takes as long as a large import.
        session.call(Method::POST, &Url::new("/v1/breaches"), Body::Json(new), IMPORT_DEADLINE).await
    };
    let consent = asking::consent(args.yes || args.dry_run).required_by_node(session).await?;
    if consent == Consent::Asked {
        let touched = answers::read::<BreachToldJson>(&report(true).await?)?.untold.len();
        let facts = Facts::none().number("count", touched as u64).text("text", &args.text);
        session.remark_missing();
        asking::confirm_or_end(session, consent, "watching-ask", &facts).await?;
    }
    let answer = report(args.dry_run).await?;
    if let Some(answer) = screen.json_or(&answer)? {
        say_told(screen, answer)?;
    }
    if args.dry_run { Ok(()) } else { session.fail_if_missing("watching-shards-missing") }
}

fn say_told(screen: &Screen, BreachToldJson { told, untold }: BreachToldJson) -> Done {
    screen.say("watching-touched", &Facts::none().number("count", (told.len() + untold.len()) as u64))?;
    let names =
        |has_it| told.iter().filter(|one| (one.state == "delivered") == has_it).map(|one| one.peer.clone()).collect();
    let groups = [("watching-told", names(true)), ("watching-queued", names(false)), ("watching-untold", untold)];
    for (id, peers) in groups.iter().filter(|(_, peers): &&(_, Vec<String>)| !peers.is_empty()) {
        screen.say(id, &Facts::none().text("peers", forms::texts(peers)))?;
    }
    screen.say("watching-authority", &Facts::none())
}

#[derive(Args, Debug)]
pub struct BreachesArgs {
    #[command(subcommand)]
    action: Option<Action>,
    #[command(flatten)]
    page: Page,
}

#[derive(Subcommand, Debug)]
enum Action {
    Done { id: String },
}

pub async fn breaches(session: &Session, args: BreachesArgs) -> Done {
    let (screen, url) = (&session.screen, Url::new("/v1/breaches"));
    if let Some(Action::Done { id }) = args.action {
        return session.order(&url.part(&id).word("done"), json!({}), "watching-done", &Facts::none()).await;
    }
    let mut pages = Pages::whole(session, url, &args.page);
    let Some(all) = pages.json_or::<BreachJson>().await? else { return Ok(()) };
    if all.is_empty() {
        return screen.say("watching-none", &Facts::none());
    }
    all.iter().try_for_each(|breach| show(screen, breach))
}

fn show(screen: &Screen, breach: &BreachJson) -> Done {
    let facts = Facts::none()
        .text("peer", &breach.peer)
        .text("name", for_shell(&breach.peer))
        .text("text", &breach.text)
        .text("when", screen.time(&breach.at))
        .text("day", screen.time(&breach.since))
        .text("things", forms::things(screen, &breach.selectors))
        .text("loans", breach.grants.join(", "))
        .text("line", revoke_line(&breach.peer, &breach.still_lent))
        .text("id", &breach.breach);
    screen.say("watching-reported", &facts)?;
    let advice: Vec<String> = breach.advice.iter().map(|advice| format!("watching-advice-{advice}")).collect();
    let mut lines = vec!["watching-things", "watching-loans"];
    lines.extend(breach.since.as_ref().map(|_| "watching-since"));
    if !breach.done {
        lines.extend(advice.iter().map(String::as_str));
        lines.extend(breach.still_lent.first().map(|_| "watching-take-back"));
        lines.extend(["watching-access", "watching-erase", "watching-close"]);
    }
    lines.iter().try_for_each(|id| screen.print(&format!("  {}", screen.text(id, &facts))))
}

/// The command that takes these things back from a peer, under whichever grants it has them.
pub fn revoke_line(peer: &str, selectors: &[String]) -> String {
    selectors.iter().fold(format!("allod revoke {}", for_shell(peer)), |line, one| format!("{line} {}", for_shell(one)))
}
