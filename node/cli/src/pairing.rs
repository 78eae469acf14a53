//! Invitations, and the pairing of two nodes.

pub(crate) mod pictures;

use std::{
    io::{self, Read},
    path::{Path, PathBuf},
};

use allod_api::{
    AcceptInvitation, CancelInvitations, ConfirmPairing, ConfirmRequest, InvitationJson, Invite,
    InvitedJson, LetOthersReach, ListInvitations, ListPeers, MovedJson, NodeReach,
    PAIRING_DEADLINE, PairingJson, PairingState, PlannedAskJson, ReportMove, Request, ShowPairing,
    ShowPeer, ShowStatus, Text, Time, invitation_markets,
};
use allod_crypto::limits::INVITATION_SEARCHED_MAX_BYTES;
use allod_formats::qr;
use allod_messages::Lang;
use allod_protocol::{
    model::refusal::{Code, Refusal},
    peer::{pairing::invitation::read_invitation, platform::Platform},
    step::command::Delivery,
};
use clap::{Args, Subcommand};
use itertools::Itertools;
use serde::Serialize;
use tokio::{fs::File, io::AsyncReadExt, task::spawn_blocking};

use self::pictures::Pictures;
use crate::{
    peers::shown,
    terminal::{
        CliError, Consent, Done, Session,
        arguments::ListingArgs,
        asking::{self, ask_yes_no},
        error::{AtPath, Failure},
        forms::{self, fit_cell, safe_text, say_with_try, typed_duration, typed_purpose},
        give_up,
        notes::Notes,
        screen::{
            end_if_json, is_json, json_or, lang, note, notice, print, print_json, remark, say,
            still_read, term, translate,
        },
    },
};

commands! {
    Pair(PairArgs) => pair,
        Notes::keys(r#"{"invitation","expires"} if it invites, then {"peer","words":[6],"emoji":[7],"confirmed"}"#);
    Invite(InviteArgs) => invite,
        Notes::keys(r#"{"invitation","link"?,"expires"}, {"peer","words":[6],"emoji":[7],"confirmed"}"#);
    Accept(AcceptArgs) => accept,
        Notes::keys(r#"{"peer","words":[6],"emoji":[7],"confirmed"}; --moved: {"peer","addresses"}"#);
    Invitations(ListingArgs<InvitationsAction>) => invitations, Notes::items::<InvitationJson>();
}

#[derive(Args)]
pub struct PairArgs {
    text: Vec<String>,
    #[arg(long, value_name = "FILE", conflicts_with = "text")]
    image: Option<PathBuf>,
    #[command(flatten)]
    consent: Consent,
}

/// Accepts the invitation that is given, or else shows one.
async fn pair(
    session: &Session,
    PairArgs {
        text,
        image,
        consent,
    }: PairArgs,
) -> Done {
    if text.is_empty() && image.is_none() {
        return invite(
            session,
            InviteArgs {
                consent,
                ..InviteArgs::default()
            },
        )
        .await;
    }
    accept(
        session,
        AcceptArgs {
            text,
            image,
            consent,
            ..AcceptArgs::default()
        },
    )
    .await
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
    #[arg(long, value_name = "URL")]
    app: Option<String>,
    #[command(flatten)]
    request: RequestArgs,
    #[command(flatten)]
    consent: Consent,
    #[arg(skip)]
    is_device: bool,
}

/// The ask that goes to whoever pairs.
#[derive(Args, Default)]
pub struct RequestArgs {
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
    #[arg(long, value_parser = forms::MODES, requires = "purpose")]
    mode: Option<String>,
    #[arg(long = "terms", value_name = "REF", requires = "purpose")]
    own_terms: Option<String>,
}

impl RequestArgs {
    /// The member `ask` of a request, if anything is asked.
    pub fn json(&self) -> Done<Option<PlannedAskJson>> {
        let Some(purpose) = &self.purpose else {
            return Ok(None);
        };
        if self.needed.is_empty() && self.welcome.is_empty() {
            return Err(CliError::usage("invite-nothing-asked"));
        }

        Ok(Some(PlannedAskJson {
            selectors: self.needed.clone(),
            optional: self.welcome.clone(),
            purpose: typed_purpose(purpose)?,
            reason: self.reason.clone(),
            benefit: self.in_return.clone(),
            until: None,
            lasts_s: typed_duration("--for", self.lasts.as_deref())?.map(|lasts| lasts.as_secs()),
            mode: self.mode.clone(),
            terms: self.own_terms.clone(),
        }))
    }
}

async fn invite(session: &Session, args: InviteArgs) -> Done {
    let expires_s =
        typed_duration("--expires", args.expires.as_deref())?.map(|lifetime| lifetime.as_secs());
    let request = Invite {
        expires_s,
        account: args.account.clone(),
        customer: args.customer.clone(),
        ask: args.request.json()?,
        app: args.app.clone(),
        device: args.is_device,
    };
    let consent = args.consent.required_by_node(session).await?;

    // The status tells from where an invitation can be used. Only a reader is told that.
    let status = if consent.has_reader() {
        Some(session.call(ShowStatus::new()).await?)
    } else {
        None
    };
    let mut for_here = status.as_ref().is_some_and(|status| !status.is_reached());
    let reach = status.and_then(|status| status.reach.known());
    if for_here && consent.is_asked() {
        if choose_role().await? == PairingRole::Accept {
            return accept(
                session,
                AcceptArgs {
                    is_device: args.is_device,
                    ..AcceptArgs::default()
                },
            )
            .await;
        }
        for_here = !session.call(LetOthersReach::new()).await?.reachable;
    }

    let answer = session.call(request).await?;
    give_up_on_interrupt(session, &answer.id);
    let unseen = |_| CliError::failed(Code::Failed, "invite-unseen");
    let shown = show_invitation(&args, &answer, for_here, reach);
    or_give_up(session, shown.and_then(|()| still_read().map_err(unseen))).await?;
    let view = await_stage(session, &answer.id, PairingState::Open, None).await?;
    compare(session, &answer.id, view, consent).await
}

/// Links another device: shows a code, or takes the one that it shows.
pub async fn link_device(session: &Session, text: Vec<String>, consent: Consent) -> Done {
    if text.is_empty() {
        return invite(
            session,
            InviteArgs {
                consent,
                is_device: true,
                ..InviteArgs::default()
            },
        )
        .await;
    }
    accept(
        session,
        AcceptArgs {
            text,
            consent,
            is_device: true,
            ..AcceptArgs::default()
        },
    )
    .await
}

/// How to pair when this computer can't be reached.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PairingRole {
    /// Others may reach this computer from now on.
    Invite,
    /// The other side invites.
    Accept,
}

async fn choose_role() -> Done<PairingRole> {
    note(
        &["invite-here", "invite-reach-none", "invite-ways"]
            .map(translate)
            .join("\n"),
    );
    loop {
        match asking::line(translate("ask-way")).await?.trim() {
            "1" => return Ok(PairingRole::Invite),
            "2" => return Ok(PairingRole::Accept),
            _ => {}
        }
    }
}

/// Makes Ctrl-C reject an unconfirmed pairing, so that the other side does not keep waiting.
fn give_up_on_interrupt(session: &Session, id: &str) {
    session.on_interrupt.replace(Some(
        ConfirmPairing::new(id, ConfirmRequest { same: false })
            .to_call()
            .untyped(),
    ));
}

/// Rejects the pairing if `done` is an error.
async fn or_give_up<T>(session: &Session, done: Done<T>) -> Done<T> {
    if done.is_err() {
        give_up(session).await;
    }
    done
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
    for_here: bool,
    reach: Option<NodeReach>,
) -> Done {
    let invitation = answer.invitation.as_str();
    let link = answer.link.as_deref();
    let text = safe_text(answer.link.as_ref().unwrap_or(&answer.invitation));
    let pictures = Pictures::of(&text, args.png.as_deref(), args.svg.as_deref())?;
    if is_json() {
        return print_json(&ShownInvitationJson {
            invitation,
            link,
            expires: answer.expires,
        });
    }

    let how = translate(msg!(
        if args.is_device {
            "devices-invite-how"
        } else {
            "invite-how"
        },
        expires = answer.expires
    ));
    let mut said = format!("{text}\n\n{how}\n");
    let way = reach
        .filter(|reach| *reach != NodeReach::Direct)
        .map(|reach| format!("invite-reach-{}", reach.as_str()));

    for id in for_here
        .then_some("invite-here")
        .into_iter()
        .chain(way.as_deref())
    {
        said.extend([&translate(id), "\n"]);
    }

    if (link.is_some() || args.is_device)
        && read_invitation(invitation).is_ok_and(|ours| ours.named_boxes().is_empty())
    {
        said.extend([&translate("code-no-phones"), "\n"]);
    }
    pictures.show(said, "invite-too-small")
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
    consent: Consent,
    #[arg(skip)]
    is_device: bool,
}

async fn accept(session: &Session, args: AcceptArgs) -> Done {
    let text = match &args.image {
        Some(picture) => read_picture(picture).await?,
        None => read_text(args.text.join(" ")).await?,
    };
    let consent = args.consent;

    // The node gets the invitation without the message around it.
    let text = match read_invitation(&text) {
        Ok(scanned) => scanned.to_text(),
        Err(refusal) if consent.is_missing() => return Err(refusal.into()),
        Err(_) => text,
    };
    if let Some(peer) = &args.moved {
        return find_moved(session, peer, &text, consent).await;
    }

    let consent = consent.required_by_node(session).await?;
    let markets = agree_to_markets(&text, consent).await?;
    let request = AcceptInvitation::new(text.trim())
        .name(args.name)
        .markets(markets)
        .device(args.is_device);
    let view = session.call_within(request, PAIRING_DEADLINE).await?;
    remark("accept-calling");
    let id = view.id.clone();
    give_up_on_interrupt(session, &id);
    let view = await_stage(session, &id, PairingState::Open, Some(view)).await?;
    if !is_json() && !args.is_device {
        recall_missed(session).await;
    }
    compare(session, &id, view, consent).await
}

/// Names the markets of an invitation, if it has any, and asks before they are contacted.
async fn agree_to_markets(text: &str, consent: Consent) -> Done<Vec<String>> {
    let markets = read_invitation(text)
        .map(|scanned| invitation_markets(&scanned, Platform::Computer))
        .unwrap_or_default();
    if markets.is_empty() {
        return Ok(markets);
    }

    if consent.has_reader() {
        notice(msg!(
            "markets-accept-names",
            markets = markets.join(", "),
            count = markets.len()
        ));
    }

    consent.confirm("markets-accept-ask").await?;
    Ok(markets)
}

/// Lists the companies that are unreachable. The list is the same whoever invites, so an inviter's
/// choice of name cannot steer the person.
async fn recall_missed(session: &Session) {
    let Ok(peers) = session.call(ListPeers::new()).await else {
        return;
    };

    let missed = peers
        .items
        .iter()
        .filter(|peer| peer.is_missed())
        .map(|peer| &peer.peer)
        .join(", ");
    if !missed.is_empty() {
        remark(msg!("accept-missed", peers = fit_cell(&missed)));
    }
}

/// Looks for a known peer at an invitation's addresses, after the person has agreed to what this
/// reveals to the inviter.
async fn find_moved(session: &Session, name: &str, text: &str, consent: Consent) -> Done {
    let addresses = read_invitation(text)?.addresses();
    let known = session.call(ShowPeer::new(name)).await?;
    let facts = facts!(peer = &known.peer, addresses = addresses.join(", "));
    if consent.is_asked() {
        notice(msg!("moved-how", ..facts));
    }

    consent.confirm(msg!("moved-ask", ..facts)).await?;
    let markets = agree_to_markets(text, consent).await?;
    let answer = session
        .json_within(
            ReportMove::new(name, text).markets(markets),
            PAIRING_DEADLINE,
        )
        .await?;
    let moved: MovedJson = json_or(&answer)?;
    say(msg!("moved-done", ..facts))?;

    match moved
        .told
        .first()
        .map(|told| told.state == Delivery::Delivered)
    {
        Some(true) => say(msg!("moved-caught-up", ..facts)),
        Some(false) => say_with_try(msg!("moved-not-caught-up", ..facts)),
        None => Ok(()),
    }
}

/// Returns the invitation from the arguments, or else from a prompt or stdin. A pasted invitation
/// may span several lines.
async fn read_text(typed: String) -> Done<String> {
    let mut text = if typed == "-" { String::new() } else { typed };
    if asking::has_terminal() {
        if text.is_empty() {
            text = asking::line(translate("ask-invitation")).await?;
        }
        while matches!(read_invitation(&text), Err(Refusal::InvitationCut {})) {
            match asking::line(translate("ask-invitation-rest")).await? {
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

async fn read_picture(path: &Path) -> Done<String> {
    let file = &path.display().to_string();
    let mut bytes = Vec::new();
    // The read is asynchronous so that Ctrl-C works, and capped because a pipe has no size.
    let most = qr::PICTURE_SIZE_MAX_BYTES as u64 + 1;
    let reading = async {
        File::open(path)
            .await?
            .take(most)
            .read_to_end(&mut bytes)
            .await
    };
    reading.await.at_path(path)?;
    let scanned = spawn_blocking(move || qr::scan(&bytes))
        .await
        .map_err(CliError::internal)?;

    let text = scanned
        .map_err(|why| allod_core::failure::Failure::stopped(why, file))?
        .map_err(|error| match error {
            qr::ReadError::NotAPicture => {
                CliError::failed(Code::Invalid, msg!("cli-not-a-picture", file))
            }
            qr::ReadError::TooManyBytes { .. } | qr::ReadError::TooLarge { .. } => {
                CliError::failed(Code::TooLarge, msg!("cli-picture-too-large", file))
            }
            qr::ReadError::NoCode { width, height } => {
                let width = width.to_string();
                let height = height.to_string();
                CliError::failed(Code::Invalid, msg!("cli-no-code", file, width, height))
            }
        })?;

    if matches!(read_invitation(&text), Err(Refusal::NotAnInvitation { .. })) {
        let begins: String = text.chars().take(6).collect();
        return Err(CliError::failed(
            Code::Invalid,
            msg!("cli-other-code", begins),
        ));
    }
    Ok(text)
}

/// Waits until the pairing is past the stage `seen`, and returns it. An ended pairing is an error.
async fn await_stage(
    session: &Session,
    id: &str,
    seen: PairingState,
    mut known: Option<PairingJson>,
) -> Done<PairingJson> {
    loop {
        match known {
            Some(view) if view.stage == PairingState::Ended => {
                return Err(Failure::from_json(&view.error.unwrap_or_default())?.into());
            }
            Some(view) if view.stage != seen => return Ok(view),
            _ => known = Some(session.call(ShowPairing::new(id).seen(seen)).await?),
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
    #[serde(skip_serializing_if = "Option::is_none")]
    by_code: Option<bool>,
}

/// Shows the words, asks for confirmation, and waits until the pairing completes.
async fn compare(session: &Session, id: &str, mut view: PairingJson, consent: Consent) -> Done {
    if view.stage == PairingState::Comparing {
        if !view.by_code {
            or_give_up(session, show_words(&view, consent)).await?;
        }

        if consent.is_asked() {
            note(&introduced(session, "pairing-with", &view).await);
            if view.by_code {
                notice("pairing-by-code");
            }
            if view.device {
                notice("devices-warning");
            }
        }

        let (question, refusal) = if view.by_code {
            ("pairing-by-code-ask", Refusal::CodeDeclined {})
        } else {
            ("pairing-ask", Refusal::WordsDiffer {})
        };
        let same = consent.yes || or_give_up(session, ask_yes_no(question).await).await?;
        let answer = session
            .call(ConfirmPairing::new(id, ConfirmRequest { same }))
            .await;
        if !same {
            return Err(refusal.into());
        }
        view = answer?;
    }

    if view.stage == PairingState::Waiting && !view.by_code {
        remark("pairing-waiting");
    }

    let view = await_stage(session, id, PairingState::Waiting, Some(view)).await?;
    end_if_json(&PairedJson {
        peer: view.peer.as_deref(),
        words: &view.words,
        emoji: view.emoji.iter().map(|each| each.emoji.as_str()).collect(),
        confirmed: view.confirmed,
        account: view.account.as_deref(),
        by_code: view.by_code.then_some(true),
    })?;
    let peer = view.peer.as_text();
    if view.device {
        warn_of_others(&view);
        return say(msg!("devices-paired", peer));
    }

    print(&introduced(session, "pairing-done", &view).await)?;
    warn_of_others(&view);
    if view.by_code {
        return say(msg!(
            "pairing-by-code-next",
            words = numbered(view.words.iter().map(safe_text)),
            peer
        ));
    }
    say(msg!("pairing-next", peer))
}

/// Returns a sentence that names the other side, and says whether that name is proven.
async fn introduced(session: &Session, id: &str, view: &PairingJson) -> String {
    let peer = view.peer.as_text();
    let unproven = shown::unproven_of(session, peer).await;
    format!("{} {unproven}", translate(msg!(id, peer)))
}

fn show_words(view: &PairingJson, consent: Consent) -> Done {
    let emoji = view.emoji.iter().map(|each| {
        let name = if lang() == Lang::French {
            &each.name_fr
        } else {
            &each.name
        };
        format!("{name} {}", safe_text(&each.emoji))
    });
    let words = numbered(view.words.iter().map(safe_text));
    let mut lines = vec![
        translate("pairing-compare"),
        format!("  {words}"),
        format!("  {}", numbered(emoji)),
    ];
    lines.extend(
        view.account
            .iter()
            .map(|account| translate(msg!("pairing-account", account))),
    );
    consent.preview(&lines)?;
    warn_of_others(view);
    Ok(())
}

fn numbered(words: impl Iterator<Item = String>) -> String {
    words
        .zip(1..)
        .map(|(word, number)| format!("{number} {word}"))
        .join("  ")
}

fn warn_of_others(view: &PairingJson) {
    if view.others_tried > 0 {
        remark(msg!("pairing-others", count = view.others_tried));
    }
}

#[derive(Subcommand)]
pub enum InvitationsAction {
    Cancel,
}

async fn invitations(session: &Session, args: ListingArgs<InvitationsAction>) -> Done {
    if args.action.is_some() {
        return session
            .order(CancelInvitations::new(), "invitations-cancelled")
            .await;
    }
    session
        .list(ListInvitations::new(), &args.page)
        .show("no-invitations", |item| {
            row! {
                "column-expires" => item.expires,
                "column-state" => term("invitation-state", &item.state),
            }
        })
        .await
}
