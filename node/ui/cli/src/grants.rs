//! The commands that create, list and revoke grants, and that show who holds or has used what.

pub mod access;
pub mod give_back;
pub mod older;
pub mod orders;
mod other_devices;
pub(crate) mod revoke;

use std::collections::BTreeMap;

use allod_api::{
    CopyAccess, DeliveryJson, EntryName, FieldJson, GrantDetailJson, GrantDirection, GrantJson,
    GrantedJson, Lend, ListGrants, ListOlderLoans, ListUses, OptionalWord, PreviewGrant,
    RevokedGrantJson, RevokedJson, ShowGrant, UsedJson, Word, placeholder_id,
};
use allod_messages::{Facts, delivery::Progress, fields::sources_of, for_shell, terms::mode_id};
use allod_protocol::{
    model::{answer::SOURCE_COMPUTED, limits::PREVIEW_MAX_VALUES, time::Timestamp},
    step::command::{Delivery, GrantState, Mode, PurgeState, UnconfirmedPurge},
};
use allod_text::time_text;
use clap::Args;

use crate::{
    log, passing_on,
    peers::descriptions,
    terminal::{
        CliResult, Consent, PagingArgs, Row, Session, Table,
        arguments::{SinceArg, UntilArg},
        formatting::{
            self, describe_subject, format_end_time, format_value_to_share, parse_duration_option,
            parse_purpose, print_delivery_statuses, safe_text, short_id,
        },
        row::{print_table, tabulate},
        screen::{
            eprint_line, format_local_time, is_json, print, print_lines, print_message,
            print_next_page_hint, print_properties, purpose_name, render_table, show_table,
            translate, translate_word,
        },
    },
};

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
    until: UntilArg,
    #[arg(long, value_parser = formatting::MODES)]
    mode: Option<String>,
    #[arg(long, value_name = "DURATION")]
    lease: Option<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
    #[arg(long, value_name = "RECORD")]
    address: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

impl GrantArgs {
    fn is_gift(&self) -> bool {
        self.mode.as_deref() == Some(Mode::Give.as_str())
    }
}

/// Lends selectors to a peer, after a preview of the values and a confirmation.
pub async fn grant(session: &Session, args: GrantArgs) -> CliResult {
    let is_gift = args.is_gift();
    let consent = args.consent;
    let mode = args.mode.as_deref();
    let purpose = parse_purpose(&args.purpose)?;
    let until = args.until.parse_future()?;
    let lease = parse_duration_option("--lease", args.lease.as_deref())?;
    let lease_s = lease.map(|lease| lease.as_secs());

    if !consent.yes || !is_json() {
        if lease_s.is_some() {
            // As with the loan itself, a bad lease is refused before an unknown peer.
            let request = PreviewGrant::new(&args.selectors)
                .lease_s(lease_s)
                .skip_missing(true);
            session.call(request).await?;
        }

        // An unknown peer is refused before the values are shown.
        let peer = session.load_peer(&args.peer).await?;
        descriptions::require_can_receive_grant(&peer)?;
        let recipient = PreviewedHolder {
            name: &args.peer,
            identity: &descriptions::describe_identity(&peer),
        };
        let request = PreviewGrant::new(&args.selectors)
            .peer(&args.peer)
            .purpose(purpose.as_str())
            .mode(mode.map(Word::parse))
            .address(args.address.as_deref());
        let preview = session.call(request).await?;
        consent.require_obtainable()?;

        preview_grant(
            recipient,
            &preview.items,
            &args.purpose,
            until,
            &mode.map_or(Mode::Follow.into(), Word::parse),
            consent,
        )?;
    }

    let mut ending = Vec::new();
    if !is_gift {
        let request = ListOlderLoans::new(&args.peer, &args.selectors, purpose.as_str())
            .until(until)
            .mode(mode.map(Word::parse))
            .address(args.address.as_deref());
        ending = older::offer_to_end(session, request, consent).await?;
    }

    let question = if is_gift { "gift-ask" } else { "grant-ask" };
    consent.confirm(msg!(question, peer = &args.peer)).await?;

    let request = Lend::new(&args.peer, args.selectors, purpose)
        .until(until)
        .mode(mode.map(Word::parse))
        .terms(args.terms)
        .address(args.address)
        .end(ending);
    let answer = session.call_or_print_json(request.lease_s(lease_s)).await?;

    // A refusal arrives together with the confirmation that the gift was delivered.
    if is_gift {
        let detail = session
            .call(ShowGrant::new(&answer.grant).brief(true))
            .await?;
        if detail.grant.given_back {
            return print_message(msg!("gift-not-taken", peer = args.peer));
        }
    }
    print_granted(answer)
}

/// The peer that would hold a grant, as its preview names it.
#[derive(Clone, Copy)]
pub struct PreviewedHolder<'a> {
    /// Its petname.
    pub name: &'a str,
    /// The sentence that says whether its name is proven.
    pub identity: &'a str,
}

/// Shows what would be lent, to whom, for what and until when. It uses stderr before a prompt or
/// with `--json`, so that stdout holds only the result.
pub fn preview_grant(
    recipient: PreviewedHolder<'_>,
    values: &[FieldJson],
    purpose: &str,
    until: Option<Timestamp>,
    mode: &Word<Mode>,
    consent: Consent,
) -> CliResult {
    let heading = translate(msg!("leaving", peer = recipient.name));
    let mut lines = vec![format!("{heading} {}", recipient.identity)];
    lines.extend(preview_value_lines(values));

    lines.push(translate(msg!(
        "leaving-purpose",
        purpose = purpose_name(purpose)
    )));
    lines.push(match until {
        None if *mode == Mode::Give => translate("gift-no-end"),
        None => translate("leaving-no-end"),
        Some(until) => translate(msg!("leaving-until", until)),
    });

    // Computed answers are always lent once, whatever the mode.
    let is_computed = |field: &FieldJson| field.source == SOURCE_COMPUTED;
    let has_answer = values.iter().any(is_computed);
    let mode = if has_answer && values.iter().all(is_computed) {
        &Word::Known(Mode::Once)
    } else {
        mode
    };
    lines.push(translate(msg!(
        mode_sentence_id(mode),
        peer = recipient.name
    )));
    if has_answer {
        lines.push(translate("answers-leaving"));
    }

    let text = lines.join("\n");
    if consent.will_prompt() || is_json() {
        eprint_line(&text);
        return Ok(());
    }
    print(&text)
}

fn mode_sentence_id(mode: &Word<Mode>) -> String {
    let id = match mode {
        Word::Known(Mode::Follow) => "leaving-mode-follow",
        Word::Known(Mode::Once) => "leaving-mode-once",
        Word::Known(Mode::Reference) => "leaving-mode-reference",
        Word::Known(Mode::Give) => "leaving-mode-give",
        Word::Unknown(word) => return placeholder_id("leaving-mode", word),
    };
    id.to_owned()
}

/// Renders the first values of a preview as a table, and counts the rest.
fn preview_value_lines(values: &[FieldJson]) -> Vec<String> {
    let table = tabulate(values.iter().take(VALUES_SHOWN), preview_row);
    let mut lines = vec![if table.is_empty() {
        translate("leaving-nothing-yet")
    } else {
        render_table(table)
    }];

    if values.len() > VALUES_SHOWN {
        // The node caps the preview of a column, so there may be more values.
        let id = if values.len() < PREVIEW_MAX_VALUES {
            "leaving-more"
        } else {
            "leaving-more-at-least"
        };
        lines.push(translate(msg!(id, count = values.len() - VALUES_SHOWN)));
    }
    lines
}

fn preview_row(field: &FieldJson) -> Row {
    let selector = field
        .selector
        .as_ref()
        .filter(|selector| **selector != field.path);
    row! {
        "column-path" => field.path,
        "column-value" => format_value_to_share(field),
        "column-selector" => selector,
        "column-about" => describe_subject(&field.about),
    }
}

/// Prints what was lent, until when, and whether the peer was notified.
pub fn print_granted(answer: GrantedJson) -> CliResult {
    let facts = facts!(
        peer = &answer.peer,
        grant = &answer.grant,
        selectors = sources_of(&answer.selectors, answer.address.as_deref()).join(", ")
    );
    let is_gift = answer.mode == Mode::Give;

    print_message(match answer.until {
        _ if is_gift => msg!("gift-done", ..facts),
        None => msg!("grant-done", ..facts),
        until => msg!("grant-done-until", until, ..facts),
    })?;
    print_delivery_statuses(&answer.deliveries)?;
    if let Some(id) = &answer.signed {
        print_message(msg!("terms-lent-under", id, ..facts))?;
    }
    if is_gift {
        print_message(msg!("gift-needs-yes", ..facts))?;
    }

    let how_to_end = if is_gift {
        "gift-stop"
    } else {
        "grant-take-back"
    };
    print_message(msg!(how_to_end, ..facts))?;
    if let Some(grant) = answer.answers_grant {
        print_message(msg!("answers-own-loan", grant))?;
    }
    Ok(())
}

/// A grant's row in a listing.
pub fn summary_row(grant: &GrantJson) -> Row {
    let details = ["column-taken-back", "column-last-delivery"];
    detail_row(grant)
        .into_iter()
        .filter(|(column, _)| !details.contains(column))
        .collect()
}

/// A grant's row with the details that `loans access` shows.
fn detail_row(grant: &GrantJson) -> Row {
    let mut row = subject_row(grant);
    row.extend(row! {
        "column-until" => format_end_time(&grant.until),
        "column-state" => describe_state(grant),
        "column-purge" => purge_label(grant),
        "recipients-column" => passing_on::join_names(&grant.recipients),
        "column-last-delivery" => grant.last_delivery,
        "column-last-use" => grant.last_use,
    });
    row
}

/// The columns that say who lends what to whom, and why.
fn subject_row(grant: &GrantJson) -> Row {
    row! {
        "column-grant" => short_id(&grant.grant),
        "column-peer" => grant.peer,
        "column-direction" => describe_direction(grant),
        "column-selectors" => orders::sources(grant, &grant.selectors),
        "column-taken-back" => orders::sources(grant, &grant.taken_back),
        "column-purpose" => purpose_name(&grant.purpose),
        "loan-column-parcel" => orders::parcel_code(grant),
        "loan-column-order" => orders::order_number(grant),
    }
}

/// Who lends or gives.
fn describe_direction(grant: &GrantJson) -> String {
    let id = match &grant.direction {
        Word::Known(GrantDirection::Given) if grant.is_gift() => "gift-direction-given",
        Word::Known(GrantDirection::Held) if grant.is_gift() => "gift-direction-held",
        Word::Known(GrantDirection::Given) => "direction-given",
        Word::Known(GrantDirection::Held) => "direction-held",
        Word::Unknown(word) => return safe_text(word),
    };
    translate(id)
}

/// Returns a grant's state in words, including which side ended it.
fn describe_state(grant: &GrantJson) -> String {
    let id = match grant.state.known() {
        Some(GrantState::Active) if grant.has_lapsed(time_text::now()) => "grant-state-lapsed",
        Some(GrantState::Active) => "grant-state-active",
        Some(GrantState::Suspended) => "grant-state-suspended",
        Some(GrantState::Revoked) if grant.is_gift() && grant.given_back => "grant-state-refused",
        Some(GrantState::Revoked) if grant.is_gift() => "grant-state-stopped",
        Some(GrantState::Revoked) if grant.given_back => "grant-state-returned",
        Some(GrantState::Revoked) => "grant-state-revoked",
        Some(GrantState::Expired) if grant.ended_early => "grant-state-early",
        Some(GrantState::Expired) => "grant-state-expired",
        None => return safe_text(&grant.state),
    };
    translate(id)
}

/// Returns whether the holder reported dropping its copy. The text never claims more than that
/// report.
fn purge_label(grant: &GrantJson) -> String {
    if grant.is_held() && grant.purge == PurgeState::Confirmed && grant.state != GrantState::Active
    {
        return translate("purge-by-us");
    }

    // An undelivered grant or revocation matters more than the state of the purge.
    let is_active = grant.state == GrantState::Active;
    let is_revocation_undelivered = grant.unconfirmed.is(UnconfirmedPurge::Undelivered);
    if is_active || is_revocation_undelivered {
        match grant.delivery.as_ref().and_then(Word::known) {
            Some(Delivery::Queued) => return translate("delivery-word-queued"),
            Some(Delivery::Relayed) => return translate("delivery-word-relayed"),
            Some(Delivery::Delivered | Delivery::Confirmed) | None => {}
        }
    }

    // For an active grant, the purge only concerns the selectors that were revoked.
    if is_active && !is_revocation_undelivered {
        return String::new();
    }
    match &grant.unconfirmed {
        Some(reason) => translate_word(reason, unconfirmed_purge_id),
        None => translate_word(&grant.purge, purge_state_id),
    }
}

const fn unconfirmed_purge_id(reason: UnconfirmedPurge) -> &'static str {
    match reason {
        UnconfirmedPurge::Undelivered => "purge-undelivered",
        UnconfirmedPurge::Heard => "purge-heard",
        UnconfirmedPurge::Lost => "purge-lost",
        UnconfirmedPurge::Unanswered => "purge-unanswered",
    }
}

const fn purge_state_id(state: PurgeState) -> &'static str {
    match state {
        PurgeState::None => "purge-none",
        PurgeState::Awaited => "purge-awaited",
        PurgeState::Confirmed => "purge-confirmed",
    }
}

/// Adds the facts that say how long a holder can still read if it has not been notified.
pub fn with_readable_until(grant: &GrantJson, facts: &Facts) -> Facts {
    let until = grant.readable_until();
    facts!(
        reading = CopyAccess::at(time_text::now(), until).as_str(),
        readable = format_local_time(&until),
        ..*facts
    )
}

/// Returns the state of the purge as a sentence.
fn describe_purge(grant: &GrantJson) -> String {
    if grant.is_held() {
        return purge_label(grant);
    }

    let facts = facts!(
        peer = &grant.peer,
        at = grant.purged_at,
        until = format_local_time(&grant.lease_until)
    );
    let unconfirmed = grant.unconfirmed.as_ref().and_then(Word::known);
    let id = match (grant.purge.known(), unconfirmed) {
        (Some(PurgeState::Confirmed), _) => "purge-said",
        (_, Some(UnconfirmedPurge::Heard)) => "purge-unconfirmed-heard",
        (_, Some(UnconfirmedPurge::Lost)) => "purge-unconfirmed-lost",
        (_, Some(UnconfirmedPurge::Unanswered)) => "purge-unconfirmed-unanswered",
        (_, Some(UnconfirmedPurge::Undelivered)) => "purge-unconfirmed-undelivered",
        (Some(PurgeState::Awaited), _) => "purge-not-said",
        _ => return String::new(),
    };
    translate(msg!(id, ..with_readable_until(grant, &facts)))
}

#[derive(Args)]
pub struct GrantsArgs {
    peer: Option<String>,
    #[arg(long, conflicts_with = "held")]
    given: bool,
    #[arg(long)]
    held: bool,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Args)]
pub struct ShowArgs {
    grant: String,
}

pub async fn grants(session: &Session, args: GrantsArgs) -> CliResult {
    let direction = if args.given {
        Some(GrantDirection::Given)
    } else if args.held {
        Some(GrantDirection::Held)
    } else {
        None
    };
    let request = ListGrants::new().direction(direction).peer(args.peer);
    session
        .paged_listing(request, &args.page)
        .print("no-grants", summary_row)
        .await
}

/// Prints a grant with its recipients, its latest log entries and its reports of use.
pub async fn show(session: &Session, args: ShowArgs) -> CliResult {
    let GrantDetailJson {
        grant,
        entries,
        used,
    } = session
        .call_or_print_json(ShowGrant::new(&args.grant))
        .await?;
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
    let is_stored = used.iter().any(|report| report.kept);

    let mut properties = subject_row(&grant);
    properties.extend(row! {
        "column-mode" => translate_word(&grant.mode, mode_id),
        "column-from" => grant.from,
        "column-until" => format_end_time(&grant.until),
        lease_label => grant.lease_until,
        "column-state" => describe_state(&grant),
        "column-ended" => ended_at,
        "column-purge" => describe_purge(&grant),
        "column-last-delivery" => grant.last_delivery,
        "column-last-use" => grant.last_use,
        "column-uses" => describe_uses(&grant.direction, grant.uses, is_stored),
        "column-agreement" => grant.agreement,
    });
    print_properties(&properties)?;

    if !grant.is_held() {
        print_lines(passing_on::describe_for_grant(
            &grant.peer,
            grant.other_companies(),
        ))?;
        orders::print_order(&grant)?;
    }
    if !entries.is_empty() {
        print("")?;
        print_table(&entries, log::entry_row)?;
    }
    if !used.is_empty() {
        print("")?;
        show_table(usage_table(&used))?;
    }

    let shown_uses = used
        .iter()
        .map(|report| report.count)
        .fold(0, u64::saturating_add);
    if shown_uses < grant.uses || entries.iter().all(|entry| entry.kind != EntryName::Granted) {
        print_message(msg!("loan-older-entries", peer = for_shell(&grant.peer)))?;
    }
    Ok(())
}

/// Adds up the reports: how often each field was read, and when last.
fn usage_table(reports: &[UsedJson]) -> Table {
    let mut totals: Vec<UsageTotal<'_>> = Vec::new();
    for report in reports {
        match totals
            .iter_mut()
            .find(|total| is_same_use(total.latest, report))
        {
            // The reports come oldest first.
            Some(total) => {
                total.latest = report;
                total.count = total.count.saturating_add(report.count);
            }
            None => totals.push(UsageTotal {
                latest: report,
                count: report.count,
            }),
        }
    }
    tabulate(totals, usage_row)
}

/// The sum of the reports of one kind of use.
struct UsageTotal<'a> {
    latest: &'a UsedJson,
    count: u64,
}

/// Whether two reports are about the same field, used in the same way.
fn is_same_use(a: &UsedJson, b: &UsedJson) -> bool {
    a.peer == b.peer
        && a.direction == b.direction
        && a.path == b.path
        && a.reason == b.reason
        && a.kept == b.kept
        && a.downloaded == b.downloaded
        && a.passed_to == b.passed_to
}

fn usage_row(total: UsageTotal<'_>) -> Row {
    let UsageTotal { latest, count } = total;
    let mut description = if let Some(name) = &latest.passed_to {
        translate(msg!("recipients-used", name, count))
    } else if latest.downloaded {
        translate(msg!("used-downloaded", count))
    } else {
        describe_uses(&latest.direction, count, latest.kept)
    };
    if let Some(reason) = &latest.reason {
        description = format!("{description} ({reason})");
    }

    row! {
        "column-peer" => latest.peer,
        "column-path" => latest.path,
        "column-uses" => description,
        "column-last-use" => (count > 0).then_some(latest.to),
    }
}

/// Says who read a value how often, and whether one of the holder's systems stores it.
fn describe_uses(direction: &Word<GrantDirection>, count: u64, is_stored: bool) -> String {
    let (reads_id, stored_id) = if *direction == GrantDirection::Held {
        ("used-by-us", "used-kept-by-us")
    } else {
        ("used-by-them", "used-kept")
    };
    let reads = translate(msg!(reads_id, count));
    let stored = translate(stored_id);

    if !is_stored {
        reads
    } else if count == 0 {
        stored
    } else {
        format!("{reads}, {stored}")
    }
}

#[derive(Args)]
pub struct UsedArgs {
    peer: Option<String>,
    #[command(flatten)]
    since: SinceArg,
    #[command(flatten)]
    page: PagingArgs,
}

pub async fn used(session: &Session, args: UsedArgs) -> CliResult {
    let since = args.since.parse()?;
    let mut pages = session.paged_listing(ListUses::new().peer(args.peer).since(since), &args.page);
    let reports = pages.fetch_nonempty_or_end("no-use").await?;
    show_table(usage_table(&reports))?;
    print_unusual_usage(&reports)?;
    print_next_page_hint(pages.next_cursor());
    Ok(())
}

/// Prints whether the peer knows that a grant ended, and if not, until when it can read its copy.
pub fn print_revocation_status(
    statuses: &[DeliveryJson],
    revoked: Option<&RevokedJson>,
) -> CliResult {
    let Some(status) = statuses.first() else {
        return Ok(());
    };
    let until = revoked
        .map(|revoked| format_local_time(&revoked.lease_until))
        .unwrap_or_default();

    let mut progress = Progress::from_reply(status);
    if progress.delivery == Delivery::Delivered
        && revoked.is_some_and(|revoked| revoked.purge == PurgeState::Confirmed)
    {
        progress.delivery = Delivery::Confirmed;
    }

    print_message(progress.revocation_message(&status.peer))?;
    if progress.delivery >= Delivery::Delivered {
        return Ok(());
    }

    let is_copy = |grant: &RevokedGrantJson| grant.mode.known().is_some_and(Mode::is_leased);
    if !until.is_empty() {
        print_message(msg!("revoke-readable", peer = &status.peer, until))?;
    } else if revoked.is_some_and(|answer| answer.revoked.iter().any(is_copy)) {
        print_message(msg!("revoke-no-date", peer = &status.peer))?;
    }
    Ok(())
}

/// Names each company's latest unusual month among these reports, and how to ask about it.
fn print_unusual_usage(reports: &[UsedJson]) -> CliResult {
    // The reports come oldest first, so each peer's latest one stays.
    let mut latest = BTreeMap::new();
    for report in reports {
        if let Some(unusual) = &report.unusual {
            latest.insert(&report.peer, (&report.at, unusual));
        }
    }

    for (peer, (at, unusual)) in latest {
        let facts = facts!(
            peer,
            month = &at.to_string()[..7],
            count = unusual.count,
            usual = unusual.usual
        );
        print_message(msg!("watching-unusual", ..facts))?;

        let question = translate(msg!("watching-question", ..facts));
        let line = format!(
            "allod letter write {} access --text {}",
            for_shell(peer),
            for_shell(&question)
        );
        print_message(msg!("watching-ask-why", line))?;
    }
    Ok(())
}
