//! The commands `grant`, `grants` and `used`, which lend without an ask and show what is lent and used.
//!
//! Before anything is lent, the screen shows the exact values with their paths and selectors. It also shows the
//! purpose, the end, and what enforces each rule.

use std::collections::BTreeMap;

use allod_protocol::model::{
    answer::SOURCE_COMPUTED,
    limits::{LEASE_MAX, LEASE_MIN, PREVIEW_MAX_VALUES},
};
use clap::{Args, Subcommand};
use serde_json::{Value, json};

use super::routes::{GrantDetailJson, GrantedJson, RevokedJson};
use crate::{
    api::{
        ToldJson,
        json::{FieldJson, GrantJson, UsedJson},
    },
    cli::{CliError, Consent, Done, Page, Pages, Row, Screen, Session, Table, answers, asking, forms},
    client::Url,
    features::{
        log,
        peers::{shown, untold},
    },
    messages::{Facts, for_shell},
};

/// How many values a preview shows. The rest are only counted.
const VALUES_SHOWN: usize = 50;

#[derive(Args, Debug)]
pub struct GrantArgs {
    pub peer: String,
    #[arg(required = true, value_name = "SELECTOR")]
    pub selectors: Vec<String>,
    #[arg(long, value_name = "PURPOSE")]
    pub purpose: String,
    #[arg(long, value_name = "TIME")]
    pub until: Option<String>,
    #[arg(long, value_name = "MODE", value_parser = forms::MODES)]
    pub mode: Option<String>,
    #[arg(long, value_name = "DURATION")]
    pub lease: Option<String>,
    #[arg(long, value_name = "REF")]
    pub terms: Option<String>,
    #[arg(long, short)]
    pub yes: bool,
}

pub async fn grant(session: &Session, args: GrantArgs) -> Done {
    let consent = asking::consent(args.yes);
    let mode = args.mode.as_deref();
    let (purpose, until) = (forms::purpose(&args.purpose)?, forms::end(session, args.until.as_deref())?);
    let lease = forms::duration("--lease", args.lease.as_deref())?;
    if lease.is_some_and(|lease| !(LEASE_MIN..=LEASE_MAX).contains(&lease)) {
        let facts = Facts::none().number("least_s", LEASE_MIN.as_secs()).number("most_s", LEASE_MAX.as_secs());
        return Err(CliError::usage("bad-lease", facts));
    }
    // A wrong mode is refused before the values are shown under it.
    forms::check_answer_mode(mode, &args.selectors)?;
    let request = forms::without_nulls(json!({
        "peer": args.peer, "selectors": args.selectors, "purpose": purpose, "until": until,
        "terms": args.terms, "mode": mode, "lease_s": lease.map(|lease| lease.as_secs()),
    }));
    let screen = &session.screen;
    if consent != Consent::Given || !screen.is_json() {
        // An unknown peer is refused before the values are shown.
        let peer = session.fetch(&Url::new("/v1/peers").part(&args.peer)).await?;
        shown::can_be_lent_to(&peer)?;
        let whom = Whom { name: &args.peer, unproven: &shown::unproven(screen, &peer) };
        let shown = json!({ "peer": args.peer, "selectors": args.selectors });
        let preview = session.post(&Url::new("/v1/preview"), shown).await?;
        consent.required()?;
        show_leaving(screen, whom, &answers::items(&preview)?, &args.purpose, until.as_ref(), mode, consent)?;
    }
    let question = if mode == Some("give") { "gift-ask" } else { "grant-ask" };
    asking::confirm_or_end(session, consent, question, &Facts::none().text("peer", args.peer.clone())).await?;
    let answer = session.post(&Url::new("/v1/grants"), request).await?;
    if mode == Some("give") && !screen.is_json() {
        // A refusal arrives together with the confirmation that the gift was delivered.
        let id = answers::read::<GrantedJson>(&answer)?.grant;
        if session.fetch::<GrantJson>(&Url::new("/v1/grants").part(&id)).await?.given_back {
            return screen.say("gift-not-taken", &Facts::none().text("peer", args.peer));
        }
    }
    say_granted(session, &answer)
}

/// The recipient: its petname, and the sentence that says whether its name is proven.
#[derive(Clone, Copy)]
pub struct Whom<'a> {
    pub name: &'a str,
    pub unproven: &'a str,
}

/// Shows what would be lent, to whom, for what and until when. It uses stderr before a prompt or with `--json`, so that
/// stdout holds only the result.
pub fn show_leaving(
    screen: &Screen,
    whom: Whom<'_>,
    values: &[FieldJson],
    purpose: &str,
    until: Option<&String>,
    mode: Option<&str>,
    consent: Consent,
) -> Done {
    let mut table = Table::new(screen, &["column-path", "column-value", "column-selector", "column-about"]);
    for item in values.iter().take(VALUES_SHOWN) {
        let selector = forms::text(&item.selector);
        let path = forms::text(&item.path);
        let selector = if selector == path { String::new() } else { selector };
        table.row([path, forms::leaving_value(screen, item), selector, forms::about(screen, &item.about)]);
    }
    let leaving = screen.text("leaving", &Facts::none().text("peer", whom.name));
    let mut lines = vec![format!("{leaving} {}", whom.unproven)];
    lines.push(if table.is_empty() { screen.word("leaving-nothing-yet") } else { screen.draw(table) });
    if values.len() > VALUES_SHOWN {
        // The node caps the preview of a column, so there may be more values.
        let id = if values.len() < PREVIEW_MAX_VALUES { "leaving-more" } else { "leaving-more-at-least" };
        lines.push(screen.text(id, &Facts::none().number("count", (values.len() - VALUES_SHOWN) as u64)));
    }
    lines.push(screen.text("leaving-purpose", &Facts::none().text("purpose", screen.purpose(purpose))));
    lines.push(match until {
        None if mode == Some("give") => screen.word("gift-no-end"),
        None => screen.word("leaving-no-end"),
        Some(until) => screen.text("leaving-until", &Facts::none().text("until", screen.time(until))),
    });
    let has_answer = values.iter().any(|item| item.source == SOURCE_COMPUTED);
    let are_answers = has_answer && values.iter().all(|item| item.source == SOURCE_COMPUTED);
    let mode = if are_answers { "once" } else { mode.unwrap_or("follow") };
    lines.push(screen.text(&format!("leaving-mode-{mode}"), &Facts::none().text("peer", whom.name)));
    lines.extend(has_answer.then(|| screen.word("answers-leaving")));
    let text = lines.join("\n");
    if consent == Consent::Asked || screen.is_json() {
        screen.note(&text)
    } else {
        screen.print(&text)?
    }
    Ok(())
}

/// Prints what was lent, until when, and whether the peer was notified.
pub fn say_granted(session: &Session, answer: &Value) -> Done {
    let screen = &session.screen;
    let Some(answer) = screen.json_or::<GrantedJson>(answer)? else { return Ok(()) };
    let facts = Facts::none()
        .text("peer", &answer.peer)
        .text("grant", forms::text(&answer.grant))
        .text("selectors", forms::texts(&answer.selectors));
    let is_gift = answer.mode == "give";
    match &answer.until {
        _ if is_gift => screen.say("gift-done", &facts)?,
        None => screen.say("grant-done", &facts)?,
        Some(until) => screen.say("grant-done-until", &facts.clone().text("until", screen.time(until)))?,
    }
    forms::say_told(screen, &answer.told)?;
    if let Some(id) = &answer.signed {
        screen.say("terms-lent-under", &facts.clone().text("id", forms::short(id)))?;
    }
    if is_gift {
        screen.say("gift-needs-yes", &facts)?;
    }
    screen.say(if is_gift { "gift-stop" } else { "grant-take-back" }, &facts)?;
    let second = answer.answers_grant.map(|grant| Facts::none().text("grant", forms::text(&grant)));
    second.map_or(Ok(()), |facts| screen.say("answers-own-loan", &facts))
}

pub fn row(screen: &Screen, grant: &GrantJson) -> Row {
    vec![
        ("column-grant", forms::short(&grant.grant)),
        ("column-peer", forms::text(&grant.peer)),
        ("column-direction", direction(screen, grant)),
        ("column-selectors", forms::texts(&grant.selectors)),
        ("column-purpose", screen.purpose(&grant.purpose)),
        ("column-until", forms::until(screen, &grant.until)),
        ("column-state", state(screen, grant)),
        ("column-purge", copy(screen, grant)),
        ("column-last-use", screen.time(&grant.last_use)),
    ]
}

/// Who lends or gives.
pub fn direction(screen: &Screen, grant: &GrantJson) -> String {
    screen.term(if grant.mode == "give" { "gift-direction" } else { "direction" }, &forms::text(&grant.direction))
}

/// Returns a grant's state in words, including which side ended it.
pub fn state(screen: &Screen, grant: &GrantJson) -> String {
    let state = match (grant.state.as_str(), grant.mode == "give", grant.given_back) {
        ("revoked", true, true) => "refused",
        ("revoked", true, false) => "stopped",
        ("revoked", false, true) => "returned",
        ("expired", ..) if grant.ended_early => "early",
        (state, ..) => state,
    };
    screen.term("grant-state", state)
}

/// Returns whether the holder reported dropping its copy. The text never claims more than that report.
pub fn copy(screen: &Screen, grant: &GrantJson) -> String {
    if grant.direction == "held" && grant.purge == "confirmed" && grant.state != "active" {
        return screen.word("purge-by-us");
    }
    let purge = grant.unconfirmed.as_ref().unwrap_or(&grant.purge);
    // For an active grant, the purge only concerns the selectors that were revoked.
    if grant.state == "active" && purge != "untold" { String::new() } else { screen.term("purge", &forms::text(purge)) }
}

/// Adds the facts that say how long a holder can still read if it has not been notified.
pub fn reading(screen: &Screen, grant: &GrantJson, facts: Facts) -> Facts {
    let until = grant.readable_until();
    facts.text("reading", untold::reading(until)).text("readable", screen.time(&until.map(str::to_owned)))
}

/// Returns the state of the purge as a sentence.
fn purge(screen: &Screen, grant: &GrantJson) -> String {
    let facts = Facts::none()
        .text("peer", &grant.peer)
        .text("at", screen.time(&grant.purged_at))
        .text("until", screen.time(&grant.lease_until));
    match (grant.purge.as_str(), grant.direction.as_str()) {
        (_, "held") => copy(screen, grant),
        ("confirmed", _) => screen.text("purge-said", &facts),
        _ if grant.unconfirmed.as_deref() == Some("heard") => screen.text("purge-unconfirmed-heard", &facts),
        _ if grant.unconfirmed.as_deref() == Some("lost") => screen.text("purge-unconfirmed-lost", &facts),
        _ if grant.unconfirmed.as_deref() == Some("untold") => {
            screen.text("purge-unconfirmed-untold", &reading(screen, grant, facts))
        }
        ("awaited", _) => screen.text("purge-not-said", &facts),
        _ => String::new(),
    }
}

#[derive(Args, Debug)]
#[command(args_conflicts_with_subcommands = true)]
pub struct GrantsArgs {
    #[command(subcommand)]
    pub action: Option<GrantsAction>,
    pub peer: Option<String>,
    #[arg(long, conflicts_with = "held")]
    pub given: bool,
    #[arg(long)]
    pub held: bool,
    #[command(flatten)]
    pub page: Page,
}

#[derive(Subcommand, Debug)]
pub enum GrantsAction {
    Show { grant: String },
}

pub async fn grants(session: &Session, args: GrantsArgs) -> Done {
    if let Some(GrantsAction::Show { grant }) = args.action {
        return show(session, &grant).await;
    }
    let direction = args.given.then_some("given").or(args.held.then_some("held"));
    let url = Url::new("/v1/grants").with_some("direction", direction).with_some("peer", args.peer.as_deref());
    Pages::new(session, url, &args.page).show(row, "no-grants").await
}

async fn show(session: &Session, id: &str) -> Done {
    let screen = &session.screen;
    let grant = session.get(&Url::new("/v1/grants").part(id)).await?;
    let Some(GrantDetailJson { grant, entries, used }) = screen.json_or(&grant)? else { return Ok(()) };
    screen.properties(&[
        ("column-grant", forms::short(&grant.grant)),
        ("column-peer", forms::text(&grant.peer)),
        ("column-direction", direction(screen, &grant)),
        ("column-selectors", forms::texts(&grant.selectors)),
        ("column-taken-back", forms::texts(&grant.taken_back)),
        ("column-purpose", screen.purpose(&grant.purpose)),
        ("column-mode", screen.term("mode", &grant.mode)),
        ("column-from", screen.time(&grant.from)),
        ("column-until", forms::until(screen, &grant.until)),
        (if grant.direction == "held" { "column-readable" } else { "column-lease" }, screen.time(&grant.lease_until)),
        ("column-state", state(screen, &grant)),
        ("column-ended", screen.time(&grant.ended_at.clone().filter(|_| !grant.ended_early))),
        ("column-purge", purge(screen, &grant)),
        ("column-last-delivery", screen.time(&grant.last_delivery)),
        ("column-last-use", screen.time(&grant.last_use)),
        ("column-uses", uses(screen, &grant.direction, grant.uses, used.iter().any(|report| report.kept))),
        ("column-agreement", forms::text(&grant.agreement)),
    ])?;
    if !entries.is_empty() {
        screen.print("")?;
        screen.table(screen.tabulate(&entries, log::commands::row))?;
    }
    if !used.is_empty() {
        screen.print("")?;
        screen.table(used_table(screen, &used))?;
    }
    Ok(())
}

/// Adds up the reports: how often each field was read, and when last.
fn used_table(screen: &Screen, reports: &[UsedJson]) -> Table {
    let mut read: Vec<(&UsedJson, u64)> = Vec::new();
    for report in reports {
        let same = |other: &UsedJson| {
            (&other.peer, &other.direction, &other.path, &other.reason, other.kept, other.downloaded)
                == (&report.peer, &report.direction, &report.path, &report.reason, report.kept, report.downloaded)
        };
        let count = report.count;
        match read.iter_mut().find(|(other, _)| same(other)) {
            // The newest come last.
            Some((last, sum)) => (*last, *sum) = (report, sum.saturating_add(count)),
            None => read.push((report, count)),
        }
    }
    let mut table = Table::new(screen, &["column-peer", "column-path", "column-uses", "column-last-use"]);
    for (last, count) in read {
        let mut times = uses(screen, &last.direction, count, last.kept);
        if last.downloaded {
            times = screen.text("used-downloaded", &Facts::none().number("count", count));
        }
        if last.reason.is_some() {
            times = format!("{times} ({})", forms::text(&last.reason));
        }
        let last_use = if count == 0 { String::new() } else { screen.time(&last.to) };
        table.row([forms::text(&last.peer), forms::text(&last.path), times, last_use]);
    }
    table
}

/// Who read how often, and whether a system keeps it.
fn uses(screen: &Screen, direction: &str, count: u64, is_kept: bool) -> String {
    let kept = || screen.word(if direction == "held" { "used-kept-by-us" } else { "used-kept" });
    match (count, is_kept) {
        (0, true) => kept(),
        (_, true) => format!("{}, {}", times(screen, direction, count), kept()),
        (_, false) => times(screen, direction, count),
    }
}

/// Who read how often.
fn times(screen: &Screen, direction: &str, count: u64) -> String {
    let id = if direction == "held" { "used-by-us" } else { "used-by-them" };
    screen.text(id, &Facts::none().number("count", count))
}

#[derive(Args, Debug)]
pub struct UsedArgs {
    pub peer: Option<String>,
    #[arg(long, value_name = "TIME")]
    pub since: Option<String>,
    #[command(flatten)]
    pub page: Page,
}

pub async fn used(session: &Session, args: UsedArgs) -> Done {
    let screen = &session.screen;
    let since = forms::time(session, "--since", args.since.as_deref(), allod_formats::time_text::Meaning::Since)?;
    let url = Url::new("/v1/used").with_some("peer", args.peer.as_deref()).with_some("since", since.as_deref());
    let mut pages = Pages::new(session, url, &args.page);
    let Some(reports) = pages.json_or::<UsedJson>().await? else { return Ok(()) };
    if reports.is_empty() {
        return screen.say("no-use", &Facts::none());
    }
    screen.table(used_table(screen, &reports))?;
    say_unusual(screen, &reports)?;
    screen.note_more(pages.rest());
    Ok(())
}

/// Prints whether the peer knows that a grant ended, and if not, until when it can read its copy.
pub fn say_heard(screen: &Screen, told: &[ToldJson], revoked: Option<&RevokedJson>) -> Done {
    let Some(told) = told.first() else { return Ok(()) };
    let until = revoked.map(|revoked| screen.time(&revoked.lease_until)).unwrap_or_default();
    let facts = Facts::none().text("peer", &told.peer).text("until", until);
    match (told.state.as_str(), told.because.as_deref()) {
        ("delivered", _) if revoked.is_some_and(|revoked| revoked.purge == "confirmed") => {
            screen.say("revoke-purge-confirmed", &facts)
        }
        ("delivered", _) => screen.say("revoke-heard", &facts),
        ("kept", _) => screen.say("revoke-kept", &facts),
        (_, Some("older_copy")) => forms::say_with_try(screen, "revoke-untold", &facts),
        (_, Some("contested")) => forms::say_with_try(screen, "told-contested", &facts),
        (_, Some("unanswered")) => screen.say("revoke-unanswered", &facts),
        _ => screen.say("revoke-away", &facts),
    }
}

/// Names each company's latest unusual month among these reports, and how to ask about it.
fn say_unusual(screen: &Screen, reports: &[UsedJson]) -> Done {
    let latest: BTreeMap<_, _> =
        reports.iter().filter_map(|one| Some((&one.peer, (&one.at, one.unusual.as_ref()?)))).collect();
    for (peer, (at, unusual)) in latest {
        let facts = Facts::none()
            .text("peer", peer)
            .text("month", at.get(..7).unwrap_or_default())
            .number("count", unusual.count)
            .number("usual", unusual.usual);
        screen.say("watching-unusual", &facts)?;
        let question = screen.text("watching-question", &facts);
        let line = format!("allod rights request {} access --text {}", for_shell(peer), for_shell(&question));
        screen.say("watching-ask-why", &Facts::none().text("line", line))?;
    }
    Ok(())
}
