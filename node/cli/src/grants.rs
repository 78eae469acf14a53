//! Grants: lending, taking back, and who has or used what.

mod access;
mod give_back;
pub(crate) mod revoke;

use std::collections::BTreeMap;

use allod_api::{
    CopyAccess, FieldJson, GaveBackJson, GrantDetailJson, GrantDirection, GrantJson, GrantedJson,
    Lend, ListGrants, ListUses, MaybeTime, OptionalWord, PreviewGrant, RevokedJson, ShowGrant,
    ShowPeer, ToldJson, UsedJson, Word,
};
use allod_formats::time_text;
use allod_messages::delivery::Progress;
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

use crate::{
    log,
    peers::shown,
    terminal::{
        CliError, Consent, Done, PagingArgs, Row, Session, Table,
        arguments::{Since, Until},
        forms::{
            self, about_whom, check_answer_mode, end_time, leaving_value, say_told, say_with_try,
            short_form, typed_duration, typed_purpose,
        },
        notes::Notes,
        row::{print_table, tabulate},
        screen::{
            draw, is_json, local_time, note, note_more, print, print_properties, purpose_name, say,
            show_table, term, translate,
        },
    },
};

commands! {
    #[command(visible_alias = "grant")]
    Lend(GrantArgs) => grant,
        Notes::json::<GrantedJson>()
            .example("allod lend 'Corner Shop' contact/me/phone --purpose delivery")
            .reminding();
    #[command(visible_alias = "grants")]
    Loans(GrantsArgs) => grants, Notes::items::<GrantJson>().example("allod loans").reminding();
    Used(UsedArgs) => used, Notes::items::<UsedJson>().reminding();
    #[command(visible_alias = "revoke")]
    TakeBack(revoke::RevokeArgs) => revoke::revoke,
        Notes::json::<RevokedJson>().example("allod take-back 'Corner Shop' contact/me/phone").reminding();
    GiveBack(give_back::GiveBackArgs) => give_back::give_back,
        Notes::json::<GaveBackJson>().example("allod give-back g-27znhewh");
    Access(access::AccessArgs) => access::access,
        Notes::items::<GrantJson>().example("allod access contact/me/phone").reminding();
}

/// How many values a preview shows. The rest are only counted.
const VALUES_SHOWN: usize = 50;

#[derive(Args)]
pub struct GrantArgs {
    peer: String,
    #[arg(required = true, value_name = "SELECTOR")]
    selectors: Vec<String>,
    #[arg(long)]
    purpose: String,
    #[command(flatten)]
    until: Until,
    #[arg(long, value_parser = forms::MODES)]
    mode: Option<String>,
    #[arg(long, value_name = "DURATION")]
    lease: Option<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

async fn grant(session: &Session, args: GrantArgs) -> Done {
    let consent = args.consent;
    let mode = args.mode.as_deref();
    let purpose = typed_purpose(&args.purpose)?;
    let until = args.until.end()?;
    let lease = typed_duration("--lease", args.lease.as_deref())?;
    if lease.is_some_and(|lease| !(LEASE_MIN..=LEASE_MAX).contains(&lease)) {
        return Err(CliError::usage(msg!(
            "bad-lease",
            least_s = LEASE_MIN.as_secs(),
            most_s = LEASE_MAX.as_secs()
        )));
    }

    // A wrong mode is refused before the values are shown under it.
    check_answer_mode(mode, &args.selectors)?;
    if !consent.yes || !is_json() {
        // An unknown peer is refused before the values are shown.
        let peer = session.call(ShowPeer::new(&args.peer)).await?;
        shown::can_be_lent_to(&peer)?;
        let recipient = Recipient {
            name: &args.peer,
            unproven: &shown::unproven(&peer),
        };
        let preview = session
            .call(PreviewGrant::new(&args.selectors).peer(&args.peer))
            .await?;
        consent.required()?;

        show_leaving(
            recipient,
            &preview.items,
            &args.purpose,
            until.timestamp(),
            mode,
            consent,
        )?;
    }

    let is_gift = mode == Some(Mode::Give.as_str());
    let question = if is_gift { "gift-ask" } else { "grant-ask" };
    consent.confirm(msg!(question, peer = &args.peer)).await?;
    let request = Lend::new(&args.peer, args.selectors, purpose)
        .until(until)
        .mode(mode)
        .terms(args.terms);
    let answer = session
        .answer(request.lease_s(lease.map(|lease| lease.as_secs())))
        .await?;

    // A refusal arrives together with the confirmation that the gift was delivered.
    if is_gift
        && session
            .call(ShowGrant::new(&answer.grant).brief(true))
            .await?
            .grant
            .given_back
    {
        return say(msg!("gift-not-taken", peer = args.peer));
    }
    say_granted(answer)
}

/// The recipient: its petname, and the sentence that says whether its name is proven.
#[derive(Clone, Copy)]
pub struct Recipient<'a> {
    pub name: &'a str,
    pub unproven: &'a str,
}

/// Shows what would be lent, to whom, for what and until when. It uses stderr before a prompt or
/// with `--json`, so that stdout holds only the result.
pub fn show_leaving(
    recipient: Recipient<'_>,
    values: &[FieldJson],
    purpose: &str,
    until: Option<Timestamp>,
    mode: Option<&str>,
    consent: Consent,
) -> Done {
    let table = tabulate(values.iter().take(VALUES_SHOWN), |item| {
        row! {
            "column-path" => item.path,
            "column-value" => leaving_value(item),
            "column-selector" => item.selector.as_ref().filter(|selector| **selector != item.path),
            "column-about" => about_whom(&item.about),
        }
    });
    let leaving = translate(msg!("leaving", peer = recipient.name));
    let mut lines = vec![format!("{leaving} {}", recipient.unproven)];
    lines.push(if table.is_empty() {
        translate("leaving-nothing-yet")
    } else {
        draw(table)
    });

    if values.len() > VALUES_SHOWN {
        // The node caps the preview of a column, so there may be more values.
        let id = if values.len() < PREVIEW_MAX_VALUES {
            "leaving-more"
        } else {
            "leaving-more-at-least"
        };
        lines.push(translate(msg!(id, count = values.len() - VALUES_SHOWN)));
    }

    lines.push(translate(msg!(
        "leaving-purpose",
        purpose = purpose_name(purpose)
    )));
    lines.push(match until {
        None if mode == Some(Mode::Give.as_str()) => translate("gift-no-end"),
        None => translate("leaving-no-end"),
        Some(until) => translate(msg!("leaving-until", until)),
    });
    let has_answer = values.iter().any(|item| item.source == SOURCE_COMPUTED);
    let are_answers = has_answer && values.iter().all(|item| item.source == SOURCE_COMPUTED);
    let mode = if are_answers {
        "once"
    } else {
        mode.unwrap_or("follow")
    };
    lines.push(translate(msg!(
        format!("leaving-mode-{mode}"),
        peer = recipient.name
    )));
    if has_answer {
        lines.push(translate("answers-leaving"));
    }

    let text = lines.join("\n");
    if consent.is_asked() || is_json() {
        note(&text);
        return Ok(());
    }
    print(&text)
}

/// Prints what was lent, until when, and whether the peer was notified.
pub fn say_granted(answer: GrantedJson) -> Done {
    let facts = facts!(
        peer = &answer.peer,
        grant = &answer.grant,
        selectors = answer.selectors.join(", ")
    );
    let is_gift = answer.mode == Mode::Give;
    say(match answer.until {
        _ if is_gift => msg!("gift-done", ..facts),
        None => msg!("grant-done", ..facts),
        until => msg!("grant-done-until", until, ..facts),
    })?;
    say_told(&answer.told)?;
    if let Some(id) = &answer.signed {
        say(msg!("terms-lent-under", id, ..facts))?;
    }
    if is_gift {
        say(msg!("gift-needs-yes", ..facts))?;
    }

    say(msg!(
        if is_gift {
            "gift-stop"
        } else {
            "grant-take-back"
        },
        ..facts
    ))?;

    answer
        .answers_grant
        .map_or(Ok(()), |grant| say(msg!("answers-own-loan", grant)))
}

pub fn row(grant: &GrantJson) -> Row {
    let details = ["column-taken-back", "column-last-delivery"];
    long_row(grant)
        .into_iter()
        .filter(|(column, _)| !details.contains(column))
        .collect()
}

/// A grant's row with the details that `access` shows.
fn long_row(grant: &GrantJson) -> Row {
    row! {
        "column-grant" => short_form(&grant.grant),
        "column-peer" => grant.peer,
        "column-direction" => direction(grant),
        "column-selectors" => grant.selectors,
        "column-taken-back" => grant.taken_back,
        "column-purpose" => purpose_name(&grant.purpose),
        "column-until" => end_time(&grant.until),
        "column-state" => state(grant),
        "column-purge" => copy(grant),
        "recipients-column" => crate::recipients::names(&grant.recipients),
        "column-last-delivery" => grant.last_delivery,
        "column-last-use" => grant.last_use,
    }
}

/// Who lends or gives.
fn direction(grant: &GrantJson) -> String {
    term(
        if grant.is_gift() {
            "gift-direction"
        } else {
            "direction"
        },
        &grant.direction,
    )
}

/// Returns a grant's state in words, including which side ended it.
fn state(grant: &GrantJson) -> String {
    let state = match (grant.state.known(), grant.is_gift(), grant.given_back) {
        (Some(GrantState::Revoked), true, true) => "refused",
        (Some(GrantState::Revoked), true, false) => "stopped",
        (Some(GrantState::Revoked), false, true) => "returned",
        (Some(GrantState::Expired), ..) if grant.ended_early => "early",
        _ => grant.state.as_str(),
    };
    term("grant-state", state)
}

/// Returns whether the holder reported dropping its copy. The text never claims more than that
/// report.
fn copy(grant: &GrantJson) -> String {
    if grant.is_held() && grant.purge == Purge::Confirmed && grant.state != GrantState::Active {
        return translate("purge-by-us");
    }
    // The status of a loan, or of its end, comes first while it is not delivered.
    let is_under_way =
        grant.state == GrantState::Active || grant.unconfirmed.is(Unconfirmed::Untold);
    if let Some(delivery) = grant.delivery.as_ref().and_then(Word::known)
        && delivery < Delivery::Delivered
        && is_under_way
    {
        return translate(format!("told-word-{}", delivery.as_str()));
    }

    let purge = grant
        .unconfirmed
        .as_ref()
        .map_or(grant.purge.as_str(), Word::as_str);
    // For an active grant, the purge only concerns the selectors that were revoked.
    if grant.state == GrantState::Active && !grant.unconfirmed.is(Unconfirmed::Untold) {
        String::new()
    } else {
        term("purge", purge)
    }
}

/// Adds the facts that say how long a holder can still read if it has not been notified.
pub fn reading(grant: &GrantJson, facts: &Facts) -> Facts {
    let until = grant.readable_until();
    facts!(
        reading = CopyAccess::at(time_text::now(), until).as_str(),
        readable = local_time(&until),
        ..*facts
    )
}

/// Returns the state of the purge as a sentence.
fn purge(grant: &GrantJson) -> String {
    let facts = facts!(
        peer = &grant.peer,
        at = grant.purged_at,
        until = local_time(&grant.lease_until)
    );
    let id = match (
        grant.purge.known(),
        grant.unconfirmed.as_ref().and_then(Word::known),
    ) {
        _ if grant.is_held() => return copy(grant),
        (Some(Purge::Confirmed), _) => "purge-said",
        (_, Some(Unconfirmed::Heard)) => "purge-unconfirmed-heard",
        (_, Some(Unconfirmed::Lost)) => "purge-unconfirmed-lost",
        (_, Some(Unconfirmed::Untold)) => "purge-unconfirmed-untold",
        (Some(Purge::Awaited), _) => "purge-not-said",
        _ => return String::new(),
    };
    translate(msg!(id, ..reading(grant, &facts)))
}

#[derive(Args)]
#[command(args_conflicts_with_subcommands = true)]
pub struct GrantsArgs {
    #[command(subcommand)]
    action: Option<GrantsAction>,
    peer: Option<String>,
    #[arg(long, conflicts_with = "held")]
    given: bool,
    #[arg(long)]
    held: bool,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
pub enum GrantsAction {
    Show { grant: String },
}

async fn grants(session: &Session, args: GrantsArgs) -> Done {
    if let Some(GrantsAction::Show { grant }) = args.action {
        return show(session, &grant).await;
    }

    let direction = args
        .given
        .then_some(GrantDirection::Given)
        .or(args.held.then_some(GrantDirection::Held));
    session
        .pages(
            ListGrants::new().direction(direction).peer(args.peer),
            &args.page,
        )
        .show("no-grants", row)
        .await
}

async fn show(session: &Session, id: &str) -> Done {
    let GrantDetailJson {
        grant,
        entries,
        used,
    } = session.answer(ShowGrant::new(id)).await?;
    let lease_label = if grant.is_held() {
        "column-readable"
    } else {
        "column-lease"
    };
    let ended_at = if grant.ended_early {
        None
    } else {
        grant.ended_at
    };

    print_properties(&row! {
        "column-grant" => short_form(&grant.grant),
        "column-peer" => grant.peer,
        "column-direction" => direction(&grant),
        "column-selectors" => grant.selectors,
        "column-taken-back" => grant.taken_back,
        "column-purpose" => purpose_name(&grant.purpose),
        "column-mode" => term("mode", &grant.mode),
        "column-from" => grant.from,
        "column-until" => end_time(&grant.until),
        lease_label => grant.lease_until,
        "column-state" => state(&grant),
        "column-ended" => ended_at,
        "column-purge" => purge(&grant),
        "column-last-delivery" => grant.last_delivery,
        "column-last-use" => grant.last_use,
        "column-uses" => uses(&grant.direction, grant.uses, used.iter().any(|report| report.kept)),
        "column-agreement" => grant.agreement,
    })?;

    if !grant.is_held() {
        crate::recipients::reached(&grant.peer, &grant.recipients)
            .iter()
            .try_for_each(|line| print(line))?;
    }
    if !entries.is_empty() {
        print("")?;
        print_table(&entries, log::row)?;
    }
    if !used.is_empty() {
        print("")?;
        show_table(used_table(&used))?;
    }

    let shown_uses = used
        .iter()
        .map(|report| report.count)
        .fold(0, u64::saturating_add);
    if shown_uses < grant.uses || entries.iter().all(|entry| entry.kind != "Granted") {
        say(msg!("loan-older-entries", peer = for_shell(&grant.peer)))?;
    }
    Ok(())
}

/// Adds up the reports: how often each field was read, and when last.
fn used_table(reports: &[UsedJson]) -> Table {
    fn key(report: &UsedJson) -> impl PartialEq {
        (
            &report.peer,
            &report.direction,
            &report.path,
            &report.reason,
            report.kept,
            report.downloaded,
            &report.passed_to,
        )
    }
    let mut read: Vec<(&UsedJson, u64)> = Vec::new();

    for report in reports {
        match read.iter_mut().find(|(other, _)| key(other) == key(report)) {
            // The newest come last.
            Some((last, sum)) => (*last, *sum) = (report, sum.saturating_add(report.count)),
            None => read.push((report, report.count)),
        }
    }

    tabulate(&read, |&(last, count)| {
        let mut times = uses(&last.direction, count, last.kept);
        if last.downloaded {
            times = translate(msg!("used-downloaded", count));
        }
        if let Some(name) = &last.passed_to {
            times = translate(msg!("recipients-used", name, count));
        }
        if let Some(reason) = &last.reason {
            times = format!("{times} ({reason})");
        }

        row! {
            "column-peer" => last.peer,
            "column-path" => last.path,
            "column-uses" => times,
            "column-last-use" => (count > 0).then_some(last.to),
        }
    })
}

/// Who read how often, and whether a system keeps it.
fn uses(direction: &Word<GrantDirection>, count: u64, is_kept: bool) -> String {
    let (read, kept) = if *direction == GrantDirection::Held {
        ("used-by-us", "used-kept-by-us")
    } else {
        ("used-by-them", "used-kept")
    };
    let read = translate(msg!(read, count));
    let kept = translate(kept);
    match (count, is_kept) {
        (0, true) => kept,
        (_, true) => format!("{read}, {kept}"),
        (_, false) => read,
    }
}

#[derive(Args)]
pub struct UsedArgs {
    peer: Option<String>,
    #[command(flatten)]
    since: Since,
    #[command(flatten)]
    page: PagingArgs,
}

async fn used(session: &Session, args: UsedArgs) -> Done {
    let since = args.since.read()?;
    let mut pages = session.pages(ListUses::new().peer(args.peer).since(since), &args.page);
    let reports = pages.answer_or("no-use").await?;
    show_table(used_table(&reports))?;
    say_unusual(&reports)?;
    note_more(pages.rest());
    Ok(())
}

/// Prints whether the peer knows that a grant ended, and if not, until when it can read its copy.
pub fn say_heard(told: &[ToldJson], revoked: Option<&RevokedJson>) -> Done {
    let Some(told) = told.first() else {
        return Ok(());
    };
    let until = revoked
        .map(|revoked| local_time(&revoked.lease_until))
        .unwrap_or_default();
    let mut progress = Progress::of_reply(told);
    if progress.delivery == Delivery::Delivered
        && revoked.is_some_and(|revoked| revoked.purge == Purge::Confirmed)
    {
        progress.delivery = Delivery::Confirmed;
    }
    if progress
        == (Progress {
            delivery: Delivery::Queued,
            because: Some(Hindrance::Unrecognised),
        })
    {
        return say_with_try(msg!("unrecognised-revoked", peer = &told.peer, until));
    }

    say(progress.of_end(&told.peer, &[]))?;
    if progress.delivery < Delivery::Delivered && !until.is_empty() {
        say(msg!("revoke-readable", peer = &told.peer, until))?;
    }
    Ok(())
}

/// Names each company's latest unusual month among these reports, and how to ask about it.
fn say_unusual(reports: &[UsedJson]) -> Done {
    let latest: BTreeMap<_, _> = reports
        .iter()
        .filter_map(|one| Some((&one.peer, (&one.at, one.unusual.as_ref()?))))
        .collect();
    for (peer, (at, unusual)) in latest {
        let facts = facts!(
            peer,
            month = &at.to_string()[..7],
            count = unusual.count,
            usual = unusual.usual
        );
        say(msg!("watching-unusual", ..facts))?;
        let question = translate(msg!("watching-question", ..facts));
        let line = format!(
            "allod rights request {} access --text {}",
            for_shell(peer),
            for_shell(&question)
        );
        say(msg!("watching-ask-why", line))?;
    }
    Ok(())
}
