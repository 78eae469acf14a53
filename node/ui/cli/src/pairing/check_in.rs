//! The part of `peer accept` that previews a company's code, and checks in with one step.

use std::time::Duration;

use allod_api::{
    AskDetailJson, CheckIn, CheckInState, ListOlderLoans, ListOwnCheckIns, MaybeTime, NO_PREVIEW,
    OwnCheckInJson, PAIRING_DEADLINE, PreviewCode, PreviewJson, RenamePeer, ShowGrant, TermsState,
};
use allod_messages::{
    fields::{groups_of_selectors, is_home_line},
    for_shell,
    locale::{Locale, timestamp_of},
};
use allod_protocol::{
    model::refusal::{Code, Refusal},
    peer::petname::is_valid_node_name,
    step::command::Delivery,
};
use clap::Args;
use itertools::Itertools;

use super::join_numbered;
use crate::{
    addresses,
    asks::suggest_adding,
    grants::{PreviewedHolder, older, preview_grant},
    passing_on::describe_for_ask,
    peers::descriptions::describe_stranger,
    rules::warn_of_flags,
    terminal::{
        CliError, CliResult, Consent, Session,
        formatting::safe_text,
        screen::{
            end_if_json, eprint_line, eprint_lines, eprint_message, lang, print, print_message,
            translate,
        },
    },
    terms::change_lines,
};

/// How often the command looks whether a check-in has arrived. It then says that it has not.
const LOOKS_MAX: usize = 100;
/// How many of those looks may find it waiting at a relay. A company that runs reads it at once.
const RELAYED_LOOKS_MAX: usize = 30;
const LOOK_EVERY: Duration = Duration::from_millis(100);

#[derive(Args, Default)]
pub struct LendArgs {
    #[arg(long, conflicts_with_all = ["name", "moved"])]
    pub lend: bool,
    #[arg(long, requires = "lend")]
    pub their_terms: bool,
    #[arg(long, value_name = "RECORD", requires = "lend")]
    pub address: Option<String>,
    #[arg(long, value_name = "LABEL", conflicts_with = "moved")]
    pub account: Option<String>,
}

/// Fetches the request of a code or an invitation.
pub async fn fetch_preview(
    session: &Session,
    text: &str,
    relays: &[String],
) -> CliResult<PreviewJson> {
    let request = PreviewCode::new(text).relays(relays);
    session.call_within(request, PAIRING_DEADLINE).await
}

/// Fetches the request of an invitation. Returns `None` if it has none, as a person's never has.
pub async fn preview_invitation(
    session: &Session,
    text: &str,
    relays: &[String],
) -> CliResult<Option<PreviewJson>> {
    match fetch_preview(session, text, relays).await {
        Err(CliError::Failed(failure)) if failure.id == NO_PREVIEW => Ok(None),
        other => other.map(Some),
    }
}

/// Connects with a company unless it is known, and tells it that the person is there. With
/// `--lend`, it also lends what the company requires and lacks. `name` is the petname for a new
/// one.
pub async fn check_in(
    session: &Session,
    preview: &PreviewJson,
    args: &LendArgs,
    name: Option<&str>,
    consent: Consent,
) -> CliResult {
    if args.address.is_some() {
        return Err(CliError::usage("accept-address-only-for-order"));
    }
    if let Some(name) = name {
        require_free_name(session, preview, name).await?;
    }

    let peer = &preview.name;
    let identity = describe_stranger(peer, preview.domain.as_ref());
    let lacking = lacking_selectors(preview);

    if preview.account.is_some() && consent.will_prompt() {
        eprint_line(&identity);
    }
    let named = preview.account.as_deref();
    let account = agree_to_account(named, args.account.as_deref(), peer, consent).await?;
    let mut request = CheckIn::new(&preview.id).account(account);
    if let Some(detail) = &preview.request
        && args.lend
        && !lacking.is_empty()
    {
        // An unproven code is refused below, for the true reason.
        if consent.yes && detail.may_be_impostor() && preview.unproven.is_none() {
            let message = msg!("check-in-may-be-impostor", peer);
            return Err(CliError::failed(Code::Conflict, message));
        }
        if preview.known && !detail.values.iter().any(|it| is_home_line(&it.path)) {
            addresses::explain_missing_lines(session, &detail.ask, None, &lacking).await?;
        }
        require_lendable(detail, &lacking, args)?;
        if consent.has_human_reader() {
            show_loan(detail, &lacking, &identity, consent)?;
        }
        if preview.known {
            let ask = &detail.ask;
            let older = ListOlderLoans::new(&preview.person, &lacking, &ask.purpose)
                .until(ask.until.timestamp())
                .mode(ask.mode.clone());
            request = request.end(older::offer_to_end(session, older, consent).await?);
        }
        consent.confirm(msg!("grant-ask", peer)).await?;
        request = request.lend(&lacking).accept_terms(args.their_terms);
    } else if preview.account.is_none() {
        if consent.will_prompt() {
            eprint_line(&identity);
        }
        if consent.will_prompt() && !preview.known {
            eprint_message("pairing-by-code");
        }
        let question = if preview.known {
            "check-in-ask"
        } else {
            "check-in-connect-ask"
        };
        consent.confirm(msg!(question, peer)).await?;
    }

    let mut check_in = session.call(request).await?;
    if let Some(name) = name.filter(|name| *name != check_in.name) {
        session
            .call(RenamePeer::new(&check_in.person, name))
            .await?;
        name.clone_into(&mut check_in.name);
    }

    let check_in = wait_for_arrival(session, check_in).await?;
    end_if_json(&check_in)?;
    if !preview.known {
        let peer = &check_in.name;
        let connected = translate(msg!("pairing-done", peer));
        print(&format!("{connected} {identity}"))?;
    }
    print_receipt(&check_in)?;
    print_lapse(session, &check_in).await?;
    if !args.lend && !lacking.is_empty() {
        let selectors = lacking.iter().map(safe_text).join(", ");
        print_message(msg!("check-in-lacks", peer = &check_in.name, selectors))?;
    }
    if args.lend {
        print_left_out(preview, &check_in)?;
    }
    Ok(())
}

/// Names the required details that `--lend` has left out as sensitive, and says how to lend them.
fn print_left_out(preview: &PreviewJson, check_in: &OwnCheckInJson) -> CliResult {
    let Some(AskDetailJson { ask, .. }) = &preview.request else {
        return Ok(());
    };
    let left_out = ask
        .selectors
        .iter()
        .filter(|asked| asked.required && asked.delicate && !preview.lent.contains(&asked.selector))
        .map(|asked| asked.selector.as_str())
        .collect_vec();
    if left_out.is_empty() {
        return Ok(());
    }

    // A check-in that lends nothing leaves no request behind.
    if let Some(answered) = check_in.ask.as_ref().filter(|_| !check_in.lend.is_empty()) {
        return suggest_adding(answered, &left_out, &[]);
    }

    let words = [check_in.name.as_str()].into_iter();
    let words = words.chain(left_out.iter().copied());
    let mut words = words
        .chain(["--purpose", ask.purpose.as_str()])
        .map(for_shell);
    print_message(msg!(
        "answer-lend-left-out",
        peer = &check_in.name,
        selectors = left_out.join(", "),
        arguments = words.join(" ")
    ))
}

/// Refuses `--name` before anything is sent, unless the company is new and the name is free.
async fn require_free_name(session: &Session, preview: &PreviewJson, name: &str) -> CliResult {
    if preview.known {
        let message = msg!("check-in-known-already", peer = &preview.name);
        return Err(CliError::failed(Code::AlreadyExists, message));
    }

    let name = name.to_owned();
    if !is_valid_node_name(&name) {
        return Err(Refusal::BadPetname { name }.into());
    }
    match session.load_peer(&name).await {
        Ok(peer) if peer.peer == name => Err(Refusal::PetnameTaken { name }.into()),
        _ => Ok(()),
    }
}

/// Returns the account to which the person agrees to be linked, if the invitation has `named` one:
/// the one that she has `typed` after `--account`, or else the invitation's if she says yes to it.
/// `--yes` agrees to none, so the node refuses.
pub async fn agree_to_account(
    named: Option<&str>,
    typed: Option<&str>,
    peer: &str,
    consent: Consent,
) -> CliResult<Option<String>> {
    let Some(account) = named else {
        return Ok(None);
    };
    if typed.is_some() || consent.yes {
        return Ok(typed.map(str::to_owned));
    }

    if consent.will_prompt() {
        eprint_message(msg!("check-in-link-risk", peer));
    }
    consent
        .confirm(msg!("check-in-link-ask", account, peer))
        .await?;
    Ok(Some(account.to_owned()))
}

/// The required selectors that the company does not have. A sensitive one is never among them,
/// since it needs a yes of its own.
pub fn lacking_selectors(preview: &PreviewJson) -> Vec<String> {
    let asked = preview.request.iter().flat_map(|it| &it.ask.selectors);
    let required = asked.filter(|asked| asked.required && !asked.delicate);
    let mut lacking = Vec::from_iter(required.map(|asked| asked.selector.clone()));
    lacking.retain(|selector| !preview.lent.contains(selector));
    lacking
}

/// Fails if a detail has no value, or if the company's own terms were not accepted.
pub fn require_lendable(detail: &AskDetailJson, lacking: &[String], args: &LendArgs) -> CliResult {
    for group in groups_of_selectors(&Locale::new(lang()), lacking) {
        if group.selectors.iter().any(|it| detail.missing.contains(it)) {
            let missing = group.selectors.iter().map(safe_text).join(", ");
            let message = msg!("check-in-no-value", missing);
            return Err(CliError::failed(Code::NotFound, message));
        }
    }

    if let Some(under) = &detail.under
        && under.state == TermsState::Differs
    {
        eprint_lines(change_lines(&under.changes));
        if !args.their_terms {
            let message = msg!("check-in-terms-differ", peer = &detail.ask.peer);
            return Err(CliError::failed(Code::Conflict, message));
        }
    }
    Ok(())
}

fn show_loan(
    detail: &AskDetailJson,
    lacking: &[String],
    identity: &str,
    consent: Consent,
) -> CliResult {
    let ask = &detail.ask;
    eprint_lines(describe_for_ask(ask));
    warn_of_flags(&detail.flags);

    let mut values = detail.values.clone();
    values.retain(|value| lacking.contains(value.selector.as_ref().unwrap_or(&value.path)));
    let holder = PreviewedHolder {
        name: &ask.peer,
        identity,
    };
    let until = ask.until.timestamp();
    preview_grant(holder, &values, &ask.purpose, until, &ask.mode, consent)
}

/// Waits a while for a check-in to arrive, and returns how far it has come.
async fn wait_for_arrival(
    session: &Session,
    mut check_in: OwnCheckInJson,
) -> CliResult<OwnCheckInJson> {
    let mut relayed_looks = 0;
    for _ in 0..LOOKS_MAX {
        let has_arrived = check_in.delivery.known() >= Some(Delivery::Delivered);
        relayed_looks += usize::from(check_in.delivery == Delivery::Relayed);
        if (has_arrived && check_in.number.is_some())
            || check_in.state == CheckInState::GivenBack
            || relayed_looks > RELAYED_LOOKS_MAX
        {
            break;
        }

        tokio::time::sleep(LOOK_EVERY).await;
        let mut all = session
            .call(ListOwnCheckIns::new())
            .await?
            .items
            .into_iter();
        match all.find(|other| other.person == check_in.person) {
            Some(newer) => check_in = newer,
            None => break,
        }
    }
    Ok(check_in)
}

/// Says when a loan that waits at a relay lapses, since she may now switch her computer off.
async fn print_lapse(session: &Session, check_in: &OwnCheckInJson) -> CliResult {
    if check_in.delivery.known() != Some(Delivery::Relayed) {
        return Ok(());
    }
    for grant in &check_in.grants {
        let shown = session.call(ShowGrant::new(grant).brief(true)).await?;
        if let Some(day) = timestamp_of(&shown.grant.lapses) {
            print_message(msg!("lapse-ahead", day))?;
        }
    }
    Ok(())
}

fn print_receipt(check_in: &OwnCheckInJson) -> CliResult {
    let peer = &check_in.name;
    let id = match (check_in.state.known(), check_in.delivery.known()) {
        (Some(CheckInState::GivenBack), _) => {
            return print_message(msg!("check-in-given-back", peer));
        }
        (Some(CheckInState::AwaitingTerms), _) => "check-in-awaiting-terms",
        (Some(CheckInState::TermsAnswered), _) => "check-in-terms-answered",
        (Some(CheckInState::Unanswered), _) => "check-in-unanswered",
        (Some(CheckInState::NotLent), _) => "check-in-not-lent",
        (_, Some(Delivery::Queued) | None) => "check-in-unsent",
        (_, Some(Delivery::Relayed)) => "check-in-relayed",
        _ if check_in.lend.is_empty() => "check-in-here",
        _ => "check-in-lent",
    };
    print_message(msg!(id, peer))?;

    if let Some(number) = check_in.number {
        print_message(msg!("check-in-receipt", number = number.to_string()))?;
    }
    if !check_in.words.is_empty() {
        let words = join_numbered(check_in.words.iter().map(safe_text));
        print(&format!("  {words}"))?;
    }
    Ok(())
}
