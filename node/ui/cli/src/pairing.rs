//! Invitations, and the pairing of two nodes.

mod check_in;
mod order;
pub mod qr_output;

use std::{
    io::{self, Read},
    path::{Path, PathBuf},
};

use allod_api::{
    AcceptInvitation, CancelInvitations, ConfirmPairing, ConfirmRequest, InvitationState, Invite,
    InvitedJson, LetOthersReach, ListInvitations, ListPeers, MovedJson, NodeReach, OrText,
    PAIRING_DEADLINE, PairingJson, PairingState, PlannedAskJson, RELAYS_NOT_AGREED, ReportMove,
    Request, ShowPairing, ShowStatus, Text, Time, Word, invitation_relays, to_texts,
};
use allod_crypto::limits::INVITATION_SEARCHED_MAX_BYTES;
use allod_messages::connect::unchecked_relay;
use allod_platform::{file::display_path, shell::quoted};
use allod_protocol::{
    model::{
        checkout::CheckoutState,
        limits::INVITATION_LIFETIME_MAX,
        refusal::{Code, Refusal},
    },
    peer::{
        pairing::invitation::{Scanned, parse_scanned},
        platform::Platform,
    },
    step::command::{Delivery, NodeKind},
};
use allod_qr::{PICTURE_SIZE_MAX_BYTES, ReadError};
use clap::{Args, Subcommand};
use itertools::Itertools;
use serde::Serialize;
use tokio::{fs::File, io::AsyncReadExt, task::spawn_blocking};

use self::{check_in::LendArgs, qr_output::QrOutput};
use crate::{
    peers::descriptions,
    terminal::{
        CliError, CliResult, Consent, Session,
        arguments::PagingArgs,
        cancel_interrupted_command,
        error::{AtPath, Failure},
        formatting::{
            self, fit_cell, parse_duration_option, parse_purpose, print_with_hint, safe_text,
        },
        prompt::{self, ask_yes_no},
        screen::{
            end_if_json, eprint_line, eprint_message, eprint_unless_json, is_json, lang,
            parse_or_print_json, print, print_json, print_message, require_stdout_open, translate,
            translate_word,
        },
    },
};

#[derive(Args)]
pub struct PairArgs {
    text: Vec<String>,
    #[arg(long, value_name = "FILE", conflicts_with = "text")]
    image: Option<PathBuf>,
    #[command(flatten)]
    consent: Consent,
    /// Whether the other side is one of the person's own devices.
    #[arg(skip)]
    is_device: bool,
}

/// Accepts the invitation that is given, or else shows one.
pub async fn pair(session: &Session, args: PairArgs) -> CliResult {
    let PairArgs {
        text,
        image,
        consent,
        is_device,
    } = args;
    if text.is_empty() && image.is_none() {
        let args = InviteArgs {
            consent,
            is_device,
            ..InviteArgs::default()
        };
        invite(session, args).await
    } else {
        let args = AcceptArgs {
            text,
            image,
            consent,
            is_device,
            ..AcceptArgs::default()
        };
        accept(session, args).await
    }
}

#[derive(Args, Default)]
pub struct InviteArgs {
    #[arg(long, value_name = "FILE")]
    png: Option<PathBuf>,
    #[arg(long, value_name = "FILE")]
    svg: Option<PathBuf>,
    #[arg(long, value_name = "DURATION")]
    expires: Option<String>,
    #[arg(long, value_name = "LABEL")]
    account: Option<String>,
    #[arg(long, value_name = "NUMBER")]
    customer: Option<String>,
    #[command(flatten)]
    request: PlannedAskArgs,
    #[command(flatten)]
    consent: Consent,
    #[arg(skip)]
    is_device: bool,
}

impl InviteArgs {
    /// The command that makes a counter code with the same ask and the same files.
    fn to_code_command(&self) -> String {
        let ask = &self.request;
        let png = self.png.as_deref().map(display_path);
        let svg = self.svg.as_deref().map(display_path);
        let options = [
            ("--ask", ask.needed.as_slice()),
            ("--optional", ask.welcome.as_slice()),
            ("--purpose", ask.purpose.as_slice()),
            ("--reason", ask.reason.as_slice()),
            ("--benefit", ask.in_return.as_slice()),
            ("--for", ask.lasts.as_slice()),
            ("--mode", ask.mode.as_slice()),
            ("--terms", ask.own_terms.as_slice()),
            ("--png", png.as_slice()),
            ("--svg", svg.as_slice()),
        ];

        let mut words = vec!["allod code add".to_owned()];
        for (option, values) in options {
            for value in values {
                words.push(format!("{option} {}", quoted(value)));
            }
        }
        words.join(" ")
    }
}

/// The ask that goes to whoever pairs.
#[derive(Args, Default)]
pub struct PlannedAskArgs {
    #[arg(long = "ask", value_name = "PATH", requires = "purpose")]
    needed: Vec<String>,
    #[arg(long = "optional", value_name = "PATH", requires = "purpose")]
    welcome: Vec<String>,
    #[arg(long)]
    purpose: Option<String>,
    #[arg(long, value_name = "TEXT", requires = "purpose")]
    reason: Option<String>,
    #[arg(long = "benefit", value_name = "TEXT", requires = "purpose")]
    in_return: Option<String>,
    #[arg(long = "for", value_name = "DURATION", requires = "purpose")]
    lasts: Option<String>,
    #[arg(long, value_parser = formatting::MODES, requires = "purpose")]
    mode: Option<String>,
    #[arg(long = "terms", value_name = "REF", requires = "purpose")]
    own_terms: Option<String>,
}

impl PlannedAskArgs {
    /// The member `ask` of a request, if anything is asked.
    pub fn to_planned_ask(&self) -> CliResult<Option<PlannedAskJson>> {
        let Some(purpose) = &self.purpose else {
            return Ok(None);
        };
        if self.needed.is_empty() && self.welcome.is_empty() {
            return Err(CliError::usage("invite-nothing-asked"));
        }

        Ok(Some(PlannedAskJson {
            selectors: self.needed.clone(),
            optional: self.welcome.clone(),
            purpose: OrText::Value(parse_purpose(purpose)?),
            reason: self.reason.clone(),
            benefit: self.in_return.clone(),
            until: None,
            lasts_s: parse_duration_option("--for", self.lasts.as_deref())?
                .map(|lasts| lasts.as_secs()),
            mode: self.mode.as_deref().map(Word::parse),
            terms: self.own_terms.clone(),
        }))
    }
}

/// Shows an invitation, waits for somebody to accept it, and completes the pairing.
pub async fn invite(session: &Session, args: InviteArgs) -> CliResult {
    let expires_s = parse_duration_option("--expires", args.expires.as_deref())?
        .map(|lifetime| lifetime.as_secs());
    // The node would refuse this too, but only here are the options known for the advice.
    if expires_s.is_some_and(|seconds| seconds > INVITATION_LIFETIME_MAX.as_secs())
        && session.call(ShowStatus::new()).await?.kind == NodeKind::Company
    {
        return Err(CliError::usage(msg!(
            "invite-needs-code",
            example = args.to_code_command(),
            account = u64::from(args.account.is_some())
        )));
    }

    let request = Invite {
        expires_s,
        account: args.account.clone(),
        customer: args.customer.clone(),
        ask: args.request.to_planned_ask()?,
        device: args.is_device,
    };
    let consent = args.consent.require_node_and_obtainable(session).await?;

    // The status says from where an invitation can be used, which matters only to a human reader.
    let status = if consent.has_human_reader() {
        Some(session.call(ShowStatus::new()).await?)
    } else {
        None
    };
    let mut is_local_only = status
        .as_ref()
        .is_some_and(|status| !status.can_be_reached());
    let is_company = status
        .as_ref()
        .is_some_and(|status| status.kind == NodeKind::Company);
    let reach = status.and_then(|status| status.reach.known());

    if is_local_only && consent.will_prompt() {
        if choose_role().await? == PairingRole::Accept {
            let args = AcceptArgs {
                is_device: args.is_device,
                ..AcceptArgs::default()
            };
            return accept(session, args).await;
        }
        is_local_only = !session.call(LetOthersReach::new()).await?.reachable;
    }

    let invitation = session.call(request).await?;
    reject_on_interrupt(session, &invitation.id);
    let printed =
        show_invitation(&args, &invitation, is_local_only, reach, is_company).and_then(|()| {
            require_stdout_open().map_err(|_| CliError::failed(Code::Failed, "invite-unseen"))
        });
    reject_on_error(session, printed).await?;

    let pairing = wait_past_stage(session, &invitation.id, PairingState::Open, None).await?;
    complete_pairing(session, &invitation.id, pairing, Side::Inviter, consent).await
}

/// Links another device: shows a code, or takes the one that it shows.
pub async fn link_device(session: &Session, text: Vec<String>, consent: Consent) -> CliResult {
    let args = PairArgs {
        text,
        image: None,
        consent,
        is_device: true,
    };
    pair(session, args).await
}

/// How to pair when this computer can't be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PairingRole {
    /// Others may reach this computer from now on.
    Invite,
    /// The other side invites.
    Accept,
}

async fn choose_role() -> CliResult<PairingRole> {
    for id in ["invite-here", "invite-reach-none", "invite-ways"] {
        eprint_message(id);
    }

    loop {
        match prompt::ask_line(translate("ask-way")).await?.trim() {
            "1" => return Ok(PairingRole::Invite),
            "2" => return Ok(PairingRole::Accept),
            _ => {}
        }
    }
}

/// Makes Ctrl-C reject an unconfirmed pairing, so that the other side does not keep waiting.
fn reject_on_interrupt(session: &Session, id: &str) {
    let rejection = ConfirmPairing::new(id, ConfirmRequest::DIFFERENT);
    session
        .on_interrupt
        .replace(Some(rejection.to_call().untyped()));
}

/// Rejects the pairing if `outcome` is an error.
async fn reject_on_error<T>(session: &Session, outcome: CliResult<T>) -> CliResult<T> {
    if outcome.is_err() {
        cancel_interrupted_command(session).await;
    }
    outcome
}

#[derive(Serialize)]
struct ShownInvitationJson<'a> {
    invitation: &'a str,
    #[serde(skip_serializing_if = "Option::is_none")]
    link: Option<&'a str>,
    expires: Time,
}

fn show_invitation(
    args: &InviteArgs,
    answer: &InvitedJson,
    is_local_only: bool,
    reach: Option<NodeReach>,
    is_company: bool,
) -> CliResult {
    let invitation = answer.invitation.as_str();
    let link = answer.link.as_deref();
    let text = safe_text(answer.link.as_ref().unwrap_or(&answer.invitation));
    let pictures = QrOutput::create(&text, args.png.as_deref(), args.svg.as_deref())?;
    if is_json() {
        return print_json(&ShownInvitationJson {
            invitation,
            link,
            expires: answer.expires,
        });
    }

    let (how, not_drawn) = if args.is_device {
        ("devices-invite-how", "devices-invite-not-drawn")
    } else {
        ("invite-how", "invite-not-drawn")
    };
    let mut lines = vec![translate(msg!(how, expires = answer.expires))];
    if is_local_only {
        lines.push(translate("invite-here"));
    }
    match reach {
        Some(NodeReach::Relay) => lines.push(translate("invite-reach-relay")),
        Some(NodeReach::None) => lines.push(translate("invite-reach-none")),
        Some(NodeReach::Direct) | None => {}
    }

    // A phone can only connect through a mailbox at a relay.
    let is_for_phones = link.is_some() || args.is_device;
    if is_for_phones
        && parse_scanned(invitation).is_ok_and(|parsed| parsed.named_mailboxes().is_empty())
    {
        lines.push(translate("code-no-phones"));
    }
    if is_company && link.is_none() {
        lines.push(translate("app-none"));
    }

    let caption = format!("{text}\n\n{}\n", lines.join("\n"));
    pictures.print(caption, not_drawn)
}

#[derive(Args, Default)]
pub struct AcceptArgs {
    /// Several where a line break or a blank came into it, or a sentence stands around it.
    text: Vec<String>,
    #[arg(long, value_name = "FILE", conflicts_with = "text")]
    image: Option<PathBuf>,
    #[arg(long, value_name = "PETNAME")]
    name: Option<String>,
    #[arg(long, value_name = "PEER", conflicts_with = "name")]
    moved: Option<String>,
    #[command(flatten)]
    lending: LendArgs,
    #[command(flatten)]
    consent: Consent,
    #[arg(skip)]
    is_device: bool,
}

/// Checks in with a code, or calls the node of an invitation and completes the pairing.
pub async fn accept(session: &Session, args: AcceptArgs) -> CliResult {
    let text = match &args.image {
        Some(picture) => scan_invitation_picture(picture).await?,
        None => read_invitation_text(args.text.join(" ")).await?,
    };
    let consent = args.consent;

    // The node gets the invitation without the message around it.
    let text = match parse_scanned(&text) {
        Ok(scanned) => match CheckoutState::find(&text) {
            Some(state) => state.append_to(&scanned.to_text()),
            None => scanned.to_text(),
        },
        // A bad invitation is reported before the missing `--yes`. Otherwise the node reports it.
        Err(refusal) if consent.is_missing() => return Err(refusal.into()),
        Err(_) => text,
    };
    if let Some(peer) = &args.moved {
        return reconnect_moved_peer(session, peer, &text, consent).await;
    }

    let consent = consent.require_node_and_obtainable(session).await?;
    let relays = confirm_relays(&text, consent).await?;

    let outcome = connect_to(session, &text, &relays, &args, consent).await;
    if let Err(CliError::Failed(failure)) = &outcome {
        let relay = unchecked_relay(failure.text_fact("cause"), failure.text_fact("host"));
        if descriptions::offer_unchecked(session, consent, relay).await? {
            return connect_to(session, &text, &relays, &args, consent).await;
        }
    }
    outcome
}

/// Does the work of [`accept`], once she has agreed to the `relays`.
async fn connect_to(
    session: &Session,
    text: &str,
    relays: &[String],
    args: &AcceptArgs,
    consent: Consent,
) -> CliResult {
    if !args.is_device && matches!(parse_scanned(text), Ok(Scanned::Code(_))) {
        return accept_code(session, text, relays, args, consent).await;
    }

    // With another name, the person asks for a second connection.
    if !args.is_device && args.name.is_none() {
        let preview = check_in::preview_invitation(session, text, relays).await?;
        if let Some(preview) = &preview
            && consent.has_human_reader()
        {
            descriptions::warn_of_namesake(preview.namesake.as_ref());
        }

        match preview {
            Some(preview) if !preview.needs_words() => {
                return check_in::check_in(session, &preview, &args.lending, None, consent).await;
            }
            _ if args.lending.lend => return Err(CliError::usage("check-in-needs-words")),
            _ => {}
        }
    }

    let request = AcceptInvitation::new(text.trim())
        .name(args.name.clone())
        .relays(relays.to_vec())
        .device(args.is_device);
    let pairing = session.call_within(request, PAIRING_DEADLINE).await?;
    eprint_unless_json("accept-calling");

    let id = pairing.id.clone();
    reject_on_interrupt(session, &id);
    let pairing = wait_past_stage(session, &id, PairingState::Open, Some(pairing)).await?;
    if !is_json() && !args.is_device {
        mention_unreachable_peers(session).await;
    }
    let side = Side::Invited {
        account: args.lending.account.as_deref(),
    };
    complete_pairing(session, &id, pairing, side, consent).await
}

/// Shows what a counter code asks for, and checks in with it.
async fn accept_code(
    session: &Session,
    text: &str,
    relays: &[String],
    args: &AcceptArgs,
    consent: Consent,
) -> CliResult {
    let preview = match check_in::fetch_preview(session, text, relays).await {
        // The code's public address has not answered, so its relays are needed after all.
        Err(CliError::Failed(failure)) if failure.id == RELAYS_NOT_AGREED => {
            let named = to_texts(parse_scanned(text)?.named_relays());
            let relays = confirm_named_relays(named, consent).await?;
            check_in::fetch_preview(session, text, &relays).await?
        }
        other => other?,
    };

    if consent.has_human_reader() {
        descriptions::warn_of_namesake(preview.namesake.as_ref());
    }
    if !is_json() && !preview.known {
        mention_unreachable_peers(session).await;
    }
    if let Some(checkout) = &preview.checkout {
        return order::order(session, &preview, checkout, &args.lending, consent).await;
    }
    let name = args.name.as_deref();
    check_in::check_in(session, &preview, &args.lending, name, consent).await
}

/// Names the relays of an invitation, if it has any, and asks before they are contacted.
async fn confirm_relays(text: &str, consent: Consent) -> CliResult<Vec<String>> {
    let relays = parse_scanned(text)
        .map(|scanned| invitation_relays(&scanned, Platform::Computer))
        .unwrap_or_default();
    confirm_named_relays(relays, consent).await
}

async fn confirm_named_relays(relays: Vec<String>, consent: Consent) -> CliResult<Vec<String>> {
    if relays.is_empty() {
        return Ok(relays);
    }

    if consent.has_human_reader() {
        eprint_message(msg!(
            "relays-accept-names",
            relays = relays.join(", "),
            count = relays.len()
        ));
    }

    consent.confirm("relays-accept-ask").await?;
    Ok(relays)
}

/// Lists the companies that are unreachable. The list is the same whoever invites, so an inviter's
/// choice of name cannot steer the person.
async fn mention_unreachable_peers(session: &Session) {
    let Ok(peers) = session.call(ListPeers::new()).await else {
        return;
    };

    let unreachable = peers
        .items
        .iter()
        .filter(|peer| peer.is_unreachable_company())
        .map(|peer| &peer.peer)
        .join(", ");
    if !unreachable.is_empty() {
        eprint_unless_json(msg!("accept-missed", peers = fit_cell(&unreachable)));
    }
}

/// Looks for a known peer at an invitation's addresses, after the person has agreed to what this
/// reveals to the inviter.
async fn reconnect_moved_peer(
    session: &Session,
    name: &str,
    text: &str,
    consent: Consent,
) -> CliResult {
    let addresses = parse_scanned(text)?.addresses();
    let peer = session.load_peer(name).await?;
    let facts = facts!(peer = &peer.peer, addresses = addresses.join(", "));
    if consent.will_prompt() {
        eprint_message(msg!("moved-how", ..facts));
    }

    consent.confirm(msg!("moved-ask", ..facts)).await?;
    let relays = confirm_relays(text, consent).await?;
    let request = ReportMove::new(name, text).relays(relays);
    let answer = session.call_raw_within(request, PAIRING_DEADLINE).await?;
    let moved: MovedJson = parse_or_print_json(&answer)?;
    print_message(msg!("moved-done", ..facts))?;

    match moved.deliveries.first() {
        Some(status) if status.state == Delivery::Delivered => {
            print_message(msg!("moved-caught-up", ..facts))
        }
        Some(_) => print_with_hint(msg!("moved-not-caught-up", ..facts)),
        None => Ok(()),
    }
}

/// Returns the invitation from the arguments, or else from a prompt or stdin. A pasted invitation
/// may span several lines.
async fn read_invitation_text(typed: String) -> CliResult<String> {
    let mut text = if typed == "-" { String::new() } else { typed };
    if prompt::has_terminal() {
        if text.is_empty() {
            text = prompt::ask_line(translate("ask-invitation")).await?;
        }
        while matches!(parse_scanned(&text), Err(Refusal::InvitationCut {})) {
            match prompt::ask_line(translate("ask-invitation-rest")).await? {
                rest if rest.trim().is_empty() => break,
                rest => text.push_str(&rest),
            }
        }
    }

    if !text.is_empty() {
        return Ok(text);
    }

    // A mail need not be in UTF-8, and the invitation in it is ASCII.
    let mut bytes = Vec::new();
    let mut stdin = io::stdin()
        .lock()
        .take(INVITATION_SEARCHED_MAX_BYTES as u64);
    stdin.read_to_end(&mut bytes).at_path(Path::new("-"))?;
    Ok(bytes.utf8_chunks().map(|chunk| chunk.valid()).join(" "))
}

/// Returns the text of the QR code in a picture, unless that is not an invitation.
async fn scan_invitation_picture(path: &Path) -> CliResult<String> {
    let file = &path.display().to_string();
    let mut bytes = Vec::new();
    // The read is asynchronous so that Ctrl-C works, and capped because a pipe has no size.
    let max_bytes = PICTURE_SIZE_MAX_BYTES as u64 + 1;
    let reading = async {
        File::open(path)
            .await?
            .take(max_bytes)
            .read_to_end(&mut bytes)
            .await
    };
    reading.await.at_path(path)?;

    let scanned = spawn_blocking(move || allod_qr::scan(&bytes))
        .await
        .map_err(CliError::internal)?;

    let text = scanned
        .map_err(|why| allod_runtime::failure::Failure::from_stopped_reader(why, file))?
        .map_err(|error| scan_error(error, file))?;

    if matches!(parse_scanned(&text), Err(Refusal::NotAnInvitation { .. })) {
        let begins: String = text.chars().take(6).collect();
        return Err(CliError::failed(
            Code::Invalid,
            msg!("cli-other-code", begins),
        ));
    }
    Ok(text)
}

fn scan_error(error: ReadError, file: &str) -> CliError {
    match error {
        ReadError::NotAPicture => CliError::failed(Code::Invalid, msg!("cli-not-a-picture", file)),
        ReadError::TooManyBytes { .. } | ReadError::TooLarge { .. } => {
            CliError::failed(Code::TooLarge, msg!("cli-picture-too-large", file))
        }
        ReadError::NoCode { width, height } => {
            let width = width.to_string();
            let height = height.to_string();
            CliError::failed(Code::Invalid, msg!("cli-no-code", file, width, height))
        }
    }
}

/// Waits until the pairing is past the stage `stage`, and returns it. An ended pairing is an error.
async fn wait_past_stage(
    session: &Session,
    id: &str,
    stage: PairingState,
    mut latest: Option<PairingJson>,
) -> CliResult<PairingJson> {
    loop {
        match latest {
            Some(pairing) if pairing.stage == PairingState::Ended => {
                return Err(Failure::from_json(&pairing.error.unwrap_or_default())?.into());
            }
            Some(pairing) if pairing.stage != stage => return Ok(pairing),
            _ => latest = Some(session.call(ShowPairing::new(id).seen(stage)).await?),
        }
    }
}

#[derive(Serialize)]
struct PairedJson<'a> {
    peer: Option<&'a str>,
    words: &'a [String],
    emoji: Vec<&'a str>,
    confirmed: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    account: Option<&'a str>,
}

/// Our side of a pairing.
#[derive(Clone, Copy)]
enum Side<'a> {
    Inviter,
    /// `account` is the one that `--account` names.
    Invited {
        account: Option<&'a str>,
    },
}

/// Shows the words, asks for confirmation, and waits until the pairing completes.
async fn complete_pairing(
    session: &Session,
    id: &str,
    mut pairing: PairingJson,
    side: Side<'_>,
    consent: Consent,
) -> CliResult {
    if pairing.stage == PairingState::Comparing {
        pairing = confirm_pairing(session, id, &pairing, side, consent).await?;
    }

    if pairing.stage == PairingState::Waiting {
        eprint_unless_json("pairing-waiting");
    }

    let pairing = wait_past_stage(session, id, PairingState::Waiting, Some(pairing)).await?;
    print_paired(session, &pairing).await
}

/// Asks whether both sides show the same words, and sends the answer to the node.
async fn confirm_pairing(
    session: &Session,
    id: &str,
    pairing: &PairingJson,
    side: Side<'_>,
    consent: Consent,
) -> CliResult<PairingJson> {
    reject_on_error(session, print_comparison_words(pairing, consent)).await?;

    if consent.will_prompt() {
        eprint_line(&describe_peer(session, "pairing-with", pairing).await);
        if pairing.device {
            eprint_message("devices-warning");
        }
    }

    let same = consent.yes || reject_on_error(session, ask_yes_no("pairing-ask").await).await?;
    if !same {
        // The refusal is reported whatever the node answers.
        let _ = session
            .call(ConfirmPairing::new(id, ConfirmRequest::DIFFERENT))
            .await;
        return Err(Refusal::WordsDiffer {}.into());
    }

    let account = match side {
        Side::Inviter => None,
        Side::Invited { account: typed } => {
            let named = pairing.account.as_deref();
            let agreed = check_in::agree_to_account(named, typed, pairing.peer.as_text(), consent);
            reject_on_error(session, agreed.await).await?
        }
    };
    let answer = session
        .call(ConfirmPairing::new(id, ConfirmRequest { same, account }))
        .await;
    reject_on_error(session, answer).await
}

/// Prints the result of a completed pairing, and what to do next.
async fn print_paired(session: &Session, pairing: &PairingJson) -> CliResult {
    end_if_json(&PairedJson {
        peer: pairing.peer.as_deref(),
        words: &pairing.words,
        emoji: pairing
            .emoji
            .iter()
            .map(|symbol| symbol.emoji.as_str())
            .collect(),
        confirmed: pairing.confirmed,
        account: pairing.account.as_deref(),
    })?;

    let peer = pairing.peer.as_text();
    if pairing.device {
        warn_of_other_attempts(pairing);
        return print_message(msg!("devices-paired", peer));
    }

    print(&describe_peer(session, "pairing-done", pairing).await)?;
    warn_of_other_attempts(pairing);
    print_message(msg!("pairing-next", peer))
}

/// Returns a sentence that names the other side, and says whether that name is proven.
async fn describe_peer(session: &Session, id: &str, pairing: &PairingJson) -> String {
    let peer = pairing.peer.as_text();
    let identity = if pairing.returning {
        translate("page-returning")
    } else {
        descriptions::fetch_identity_description(session, peer).await
    };
    format!("{} {identity}", translate(msg!(id, peer)))
}

fn print_comparison_words(pairing: &PairingJson, consent: Consent) -> CliResult {
    let emoji = pairing.emoji.iter().map(|symbol| {
        let name = lang().pick(&symbol.name, &symbol.name_fr);
        format!("{name} {}", safe_text(&symbol.emoji))
    });
    let words = join_numbered(pairing.words.iter().map(safe_text));
    let mut lines = vec![translate("pairing-compare"), format!("  {words}")];
    if !pairing.emoji.is_empty() {
        lines.push(format!("  {}", join_numbered(emoji)));
    }
    if let Some(account) = &pairing.account {
        lines.push(translate(msg!("pairing-account", account)));
    }

    consent.preview(&lines)?;
    warn_of_other_attempts(pairing);
    Ok(())
}

fn join_numbered(words: impl Iterator<Item = String>) -> String {
    words
        .zip(1..)
        .map(|(word, number)| format!("{number} {word}"))
        .join("  ")
}

fn warn_of_other_attempts(pairing: &PairingJson) {
    if pairing.others_tried > 0 {
        eprint_unless_json(msg!("pairing-others", count = pairing.others_tried));
    }
}

#[derive(Subcommand)]
pub enum InvitationsAction {
    List(PagingArgs),
    Cancel,
}

pub async fn invitations(session: &Session, action: InvitationsAction) -> CliResult {
    let page = match action {
        InvitationsAction::List(page) => page,
        InvitationsAction::Cancel => {
            return session
                .call_and_report(CancelInvitations::new(), "invitations-cancelled")
                .await;
        }
    };

    session
        .unpaged_listing(ListInvitations::new(), &page)
        .print("no-invitations", |item| {
            row! {
                "column-expires" => item.expires,
                "column-state" => translate_word(&item.state, invitation_state_id),
            }
        })
        .await
}

const fn invitation_state_id(state: InvitationState) -> &'static str {
    match state {
        InvitationState::Open => "invitation-state-open",
        InvitationState::Used => "invitation-state-used",
        InvitationState::Expired => "invitation-state-expired",
        InvitationState::Cancelled => "invitation-state-cancelled",
    }
}
