//! Grants: lending, taking back, and who has or used what.

mod access;
mod give_back;
pub(crate) mod revoke;

use std::collections::BTreeMap;

use allod_api::{
    CopyAccess, FieldJson, GaveBackJson, GrantDetailJson, GrantDirection, GrantJson, GrantedJson, Lend, ListGrants,
    ListUses, MaybeTime, OptionalWord, PreviewGrant, RevokedJson, ShowGrant, ShowPeer, ToldJson, UsedJson, Word,
};
use allod_formats::time_text;
use allod_messages::{Facts, for_shell};
use allod_protocol::{
    model::{
        answer::SOURCE_COMPUTED,
        limits::{LEASE_MAX, LEASE_MIN, PREVIEW_MAX_VALUES},
        time::Timestamp,
    },
    step::command::{Delivery, GrantState, Hindrance, Mode, Purge, Unconfirmed},
};
use clap::{Args, Subcommand};
use serde_json::Value;

use crate::{
    log,
    peers::shown,
    terminal::{
        CliError, Consent, Done, Pages, PagingArgs, Row, Screen, Session, Table, answers, asking, forms, notes::Notes,
    },
};

commands! {
    Grant(GrantArgs) => grant,
        Notes::json::<GrantedJson>()
            .example("allod grant 'Corner Shop' contact/me/phone --purpose delivery")
            .reminding();
    Grants(GrantsArgs) => grants, Notes::items::<GrantJson>().example("allod grants").reminding();
    Used(UsedArgs) => used, Notes::items::<UsedJson>().reminding();
    Revoke(revoke::RevokeArgs) => revoke::revoke,
        Notes::json::<RevokedJson>().example("allod revoke 'Corner Shop' contact/me/phone").reminding();
    GiveBack(give_back::GiveBackArgs) => give_back::give_back,
        Notes::json::<GaveBackJson>().example("allod give-back g-27znhewh");
    Access(access::AccessArgs) => access::access,
        Notes::items::<GrantJson>().example("allod access contact/me/phone").reminding();
}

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
        return Err(CliError::usage(msg!("bad-lease", least_s = LEASE_MIN.as_secs(), most_s = LEASE_MAX.as_secs())));
    }
    // A wrong mode is refused before the values are shown under it.
    forms::check_answer_mode(mode, &args.selectors)?;
    let screen = &session.screen;
    if consent != Consent::Given || !screen.is_json() {
        // An unknown peer is refused before the values are shown.
        let peer = session.call(ShowPeer::new(&args.peer)).await?;
        shown::can_be_lent_to(&peer)?;
        let recipient = Recipient { name: &args.peer, unproven: &shown::unproven(screen, &peer) };
        let preview = session.call(PreviewGrant::new(&args.selectors).peer(&args.peer)).await?;
        consent.required()?;
        show_leaving(screen, recipient, &preview.items, &args.purpose, until.timestamp(), mode, consent)?;
    }
    let is_gift = mode == Some(Mode::Give.as_str());
    let question = if is_gift { "gift-ask" } else { "grant-ask" };
    asking::confirm_or_end(session, consent, msg!(question, peer = &args.peer)).await?;
    let request = Lend::new(&args.peer, args.selectors, purpose).until(until).mode(mode).terms(args.terms);
    let answer = session.json(request.lease_s(lease.map(|lease| lease.as_secs()))).await?;
    if is_gift && !screen.is_json() {
        // A refusal arrives together with the confirmation that the gift was delivered.
        let id = answers::read::<GrantedJson>(&answer)?.grant;
        if session.call(ShowGrant::new(&id)).await?.grant.given_back {
            return screen.say(msg!("gift-not-taken", peer = args.peer));
        }
    }
    say_granted(session, &answer)
}

/// The recipient: its petname, and the sentence that says whether its name is proven.
#[derive(Clone, Copy)]
pub struct Recipient<'a> {
    pub name: &'a str,
    pub unproven: &'a str,
}

/// Shows what would be lent, to whom, for what and until when. It uses stderr before a prompt or with `--json`, so that
/// stdout holds only the result.
pub fn show_leaving(
    screen: &Screen,
    recipient: Recipient<'_>,
    values: &[FieldJson],
    purpose: &str,
    until: Option<Timestamp>,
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
    let leaving = screen.text(msg!("leaving", peer = recipient.name));
    let mut lines = vec![format!("{leaving} {}", recipient.unproven)];
    lines.push(if table.is_empty() { screen.text("leaving-nothing-yet") } else { screen.draw(table) });
    if values.len() > VALUES_SHOWN {
        // The node caps the preview of a column, so there may be more values.
        let id = if values.len() < PREVIEW_MAX_VALUES { "leaving-more" } else { "leaving-more-at-least" };
        lines.push(screen.text(msg!(id, count = values.len() - VALUES_SHOWN)));
    }
    lines.push(screen.text(msg!("leaving-purpose", purpose = screen.purpose(purpose))));
    lines.push(match until {
        None if mode == Some(Mode::Give.as_str()) => screen.text("gift-no-end"),
        None => screen.text("leaving-no-end"),
        Some(until) => screen.text(msg!("leaving-until", until = screen.moment(until))),
    });
    let has_answer = values.iter().any(|item| item.source == SOURCE_COMPUTED);
    let are_answers = has_answer && values.iter().all(|item| item.source == SOURCE_COMPUTED);
    let mode = if are_answers { "once" } else { mode.unwrap_or("follow") };
    lines.push(screen.text(msg!(format!("leaving-mode-{mode}"), peer = recipient.name)));
    lines.extend(has_answer.then(|| screen.text("answers-leaving")));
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
    let facts =
        facts!(peer = &answer.peer, grant = forms::text(&answer.grant), selectors = forms::texts(&answer.selectors));
    let is_gift = answer.mode == Mode::Give;
    match &answer.until {
        _ if is_gift => screen.say(msg!("gift-done", ..facts))?,
        None => screen.say(msg!("grant-done", ..facts))?,
        Some(until) => screen.say(msg!("grant-done-until", until = screen.time(until), ..facts))?,
    }
    forms::say_told(screen, &answer.told)?;
    if let Some(id) = &answer.signed {
        screen.say(msg!("terms-lent-under", id = forms::short(id), ..facts))?;
    }
    if is_gift {
        screen.say(msg!("gift-needs-yes", ..facts))?;
    }
    screen.say(msg!(if is_gift { "gift-stop" } else { "grant-take-back" }, ..facts))?;
    answer.answers_grant.map_or(Ok(()), |grant| screen.say(msg!("answers-own-loan", grant = forms::text(&grant))))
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
    screen.term(if grant.is_gift() { "gift-direction" } else { "direction" }, grant.direction.as_str())
}

/// Returns a grant's state in words, including which side ended it.
pub fn state(screen: &Screen, grant: &GrantJson) -> String {
    let state = match (grant.state.known(), grant.is_gift(), grant.given_back) {
        (Some(GrantState::Revoked), true, true) => "refused",
        (Some(GrantState::Revoked), true, false) => "stopped",
        (Some(GrantState::Revoked), false, true) => "returned",
        (Some(GrantState::Expired), ..) if grant.ended_early => "early",
        _ => grant.state.as_str(),
    };
    screen.term("grant-state", state)
}

/// Returns whether the holder reported dropping its copy. The text never claims more than that report.
pub fn copy(screen: &Screen, grant: &GrantJson) -> String {
    if grant.is_held() && grant.purge == Purge::Confirmed && grant.state != GrantState::Active {
        return screen.text("purge-by-us");
    }
    let purge = grant.unconfirmed.as_ref().map_or(grant.purge.as_str(), Word::as_str);
    // For an active grant, the purge only concerns the selectors that were revoked.
    if grant.state == GrantState::Active && !grant.unconfirmed.is(Unconfirmed::Untold) {
        String::new()
    } else {
        screen.term("purge", purge)
    }
}

/// Adds the facts that say how long a holder can still read if it has not been notified.
pub fn reading(screen: &Screen, grant: &GrantJson, facts: &Facts) -> Facts {
    let until = grant.readable_until();
    facts!(reading = CopyAccess::at(time_text::now(), until).as_str(), readable = screen.time(&until), ..*facts)
}

/// Returns the state of the purge as a sentence.
fn purge(screen: &Screen, grant: &GrantJson) -> String {
    let facts = facts!(peer = &grant.peer, at = screen.time(&grant.purged_at), until = screen.time(&grant.lease_until));
    let id = match (grant.purge.known(), grant.unconfirmed.as_ref().and_then(Word::known)) {
        _ if grant.is_held() => return copy(screen, grant),
        (Some(Purge::Confirmed), _) => "purge-said",
        (_, Some(Unconfirmed::Heard)) => "purge-unconfirmed-heard",
        (_, Some(Unconfirmed::Lost)) => "purge-unconfirmed-lost",
        (_, Some(Unconfirmed::Untold)) => "purge-unconfirmed-untold",
        (Some(Purge::Awaited), _) => "purge-not-said",
        _ => return String::new(),
    };
    screen.text(msg!(id, ..reading(screen, grant, &facts)))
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
    pub page: PagingArgs,
}

#[derive(Subcommand, Debug)]
pub enum GrantsAction {
    Show { grant: String },
}

pub async fn grants(session: &Session, args: GrantsArgs) -> Done {
    if let Some(GrantsAction::Show { grant }) = args.action {
        return show(session, &grant).await;
    }
    let direction = args.given.then_some(GrantDirection::Given).or(args.held.then_some(GrantDirection::Held));
    Pages::new(session, ListGrants::new().direction(direction).peer(args.peer), &args.page).show(row, "no-grants").await
}

async fn show(session: &Session, id: &str) -> Done {
    let screen = &session.screen;
    let Some(GrantDetailJson { grant, entries, used }) = session.answer(ShowGrant::new(id)).await? else {
        return Ok(());
    };
    screen.properties(&[
        ("column-grant", forms::short(&grant.grant)),
        ("column-peer", forms::text(&grant.peer)),
        ("column-direction", direction(screen, &grant)),
        ("column-selectors", forms::texts(&grant.selectors)),
        ("column-taken-back", forms::texts(&grant.taken_back)),
        ("column-purpose", screen.purpose(&grant.purpose)),
        ("column-mode", screen.term("mode", grant.mode.as_str())),
        ("column-from", screen.time(&grant.from)),
        ("column-until", forms::until(screen, &grant.until)),
        (if grant.is_held() { "column-readable" } else { "column-lease" }, screen.time(&grant.lease_until)),
        ("column-state", state(screen, &grant)),
        ("column-ended", screen.time(&grant.ended_at.filter(|_| !grant.ended_early))),
        ("column-purge", purge(screen, &grant)),
        ("column-last-delivery", screen.time(&grant.last_delivery)),
        ("column-last-use", screen.time(&grant.last_use)),
        ("column-uses", uses(screen, &grant.direction, grant.uses, used.iter().any(|report| report.kept))),
        ("column-agreement", forms::text(&grant.agreement)),
    ])?;
    if !entries.is_empty() {
        screen.print("")?;
        screen.table(screen.tabulate(&entries, log::row))?;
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
            times = screen.text(msg!("used-downloaded", count));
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
fn uses(screen: &Screen, direction: &Word<GrantDirection>, count: u64, is_kept: bool) -> String {
    let (read, kept) = if *direction == GrantDirection::Held {
        ("used-by-us", "used-kept-by-us")
    } else {
        ("used-by-them", "used-kept")
    };
    let (read, kept) = (screen.text(msg!(read, count)), screen.text(kept));
    match (count, is_kept) {
        (0, true) => kept,
        (_, true) => format!("{read}, {kept}"),
        (_, false) => read,
    }
}

#[derive(Args, Debug)]
pub struct UsedArgs {
    pub peer: Option<String>,
    #[arg(long, value_name = "TIME")]
    pub since: Option<String>,
    #[command(flatten)]
    pub page: PagingArgs,
}

pub async fn used(session: &Session, args: UsedArgs) -> Done {
    let screen = &session.screen;
    let since = forms::time(session, "--since", args.since.as_deref(), time_text::Meaning::Since)?;
    let mut pages = Pages::new(session, ListUses::new().peer(args.peer).since(since), &args.page);
    let Some(reports) = pages.json_or().await? else { return Ok(()) };
    if reports.is_empty() {
        return screen.say("no-use");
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
    let facts = facts!(peer = &told.peer, until);
    let is_purged = revoked.is_some_and(|revoked| revoked.purge == Purge::Confirmed);
    let id = match (told.state.known(), told.because.as_ref().and_then(Word::known)) {
        (Some(Delivery::Delivered), _) if is_purged => "revoke-purge-confirmed",
        (Some(Delivery::Delivered), _) => "revoke-heard",
        (Some(Delivery::Kept), _) => "revoke-kept",
        (_, Some(Hindrance::OlderCopy)) => return forms::say_with_try(screen, msg!("revoke-untold", ..facts)),
        (_, Some(Hindrance::Contested)) => return forms::say_with_try(screen, msg!("told-contested", ..facts)),
        (_, Some(Hindrance::Unanswered)) => "revoke-unanswered",
        _ => "revoke-away",
    };
    screen.say(msg!(id, ..facts))
}

/// Names each company's latest unusual month among these reports, and how to ask about it.
fn say_unusual(screen: &Screen, reports: &[UsedJson]) -> Done {
    let latest: BTreeMap<_, _> =
        reports.iter().filter_map(|one| Some((&one.peer, (&one.at, one.unusual.as_ref()?)))).collect();
    for (peer, (at, unusual)) in latest {
        let facts = facts!(peer, month = &at.to_string()[..7], count = unusual.count, usual = unusual.usual);
        screen.say(msg!("watching-unusual", ..facts))?;
        let question = screen.text(msg!("watching-question", ..facts));
        let line = format!("allod rights request {} access --text {}", for_shell(peer), for_shell(&question));
        screen.say(msg!("watching-ask-why", line))?;
    }
    Ok(())
}
