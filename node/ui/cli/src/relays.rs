//! The `relay` command, which adds, lists, follows and removes relays.

use std::path::{Path, PathBuf};

use allod_api::{
    AddRelay, CodeJson, FollowRelays, GrantDirection, ListCodes, ListGrants, ListLostMailboxes,
    ListPeers, ListRelays, LostMailboxJson, RelayJson, RemoveRelay, Text,
};
use allod_messages::{publisher::Proposals, relays};
use allod_platform::file::others_can_read;
use allod_protocol::model::{limits::RELAYS_MAX, refusal::Code};
use clap::{Args, Subcommand};
use itertools::Itertools;

use crate::{
    relay_server::{self, OperatorCommand, parse_relay_url},
    terminal::{
        CliError, CliResult, Consent, PagingArgs, Row, Session,
        formatting::{print_with_hint, short_id},
        prompt::{self, read_secret_file},
        row::print_table,
        screen::{eprint_unless_json, is_json, print_message, print_next_page_hint, translate},
    },
};

#[derive(Args)]
pub struct RelayArgs {
    #[command(subcommand)]
    action: Action,
}

#[derive(Subcommand)]
enum Action {
    List(PagingArgs),
    Add(AddArgs),
    Remove {
        url: String,
    },
    Follow {
        peer: String,
        #[command(flatten)]
        consent: Consent,
    },
    Login {
        url: String,
        #[arg(long, value_name = "FILE")]
        login_file: Option<PathBuf>,
    },
    Lost,
    #[command(flatten)]
    Operator(OperatorCommand),
}

impl RelayArgs {
    /// Whether this is `relay serve`, which runs until a signal stops it.
    #[must_use]
    pub const fn is_serve(&self) -> bool {
        matches!(self.action, Action::Operator(OperatorCommand::Serve(_)))
    }
}

#[derive(Args)]
struct AddArgs {
    #[arg(required_unless_present = "recommended")]
    url: Option<String>,
    #[arg(long, conflicts_with_all = ["url", "sell", "area", "proxy", "no_proxy"])]
    recommended: bool,
    #[arg(long, value_name = "CATEGORY", num_args = 1.., value_delimiter = ',')]
    sell: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    area: Vec<String>,
    #[arg(long, value_name = "URL")]
    proxy: Option<String>,
    #[arg(long, conflicts_with = "proxy")]
    no_proxy: bool,
    #[command(flatten)]
    consent: Consent,
}

pub async fn relay(session: &Session, args: RelayArgs) -> CliResult {
    match args.action {
        Action::List(page) => list(session, page).await,
        Action::Add(args) => add(session, args).await,
        Action::Operator(command) => relay_server::run(session, command).await,
        Action::Remove { url } => remove(session, &parse_relay_url(&url)?.to_string()).await,
        Action::Follow { peer, consent } => follow(session, &peer, consent).await,
        Action::Login { url, login_file } => {
            log_in(
                session,
                parse_relay_url(&url)?.as_str(),
                login_file.as_deref(),
            )
            .await
        }
        Action::Lost => {
            let page = PagingArgs::default();
            session
                .unpaged_listing(ListLostMailboxes::new(), &page)
                .print("relays-lost-none", lost_row)
                .await
        }
    }
}

/// Gives the proxy of a relay its user name and password, and leaves the relay's other settings.
async fn log_in(session: &Session, relay: &str, file: Option<&Path>) -> CliResult {
    let no_proxy = || CliError::failed(Code::NotFound, msg!("relays-no-proxy", relay));
    let ours = session.call(ListRelays::new()).await?.items;
    let known = ours.into_iter().find(|known| known.relay == relay);
    let known = known.ok_or_else(no_proxy)?;
    let proxy = known.proxy.clone().ok_or_else(no_proxy)?;

    let login = match file {
        Some(path) => {
            if others_can_read(path) {
                eprint_unless_json(msg!("mail-account-file-open", path = path.display()));
            }
            read_secret_file(path)?
        }
        None if prompt::has_terminal() => {
            prompt::ask_secret(translate(msg!("relays-ask-login", proxy)) + " ").await?
        }
        None => return Err(CliError::usage(msg!("relays-no-login", relay))),
    };

    let request = known.with_proxy_login(&login).ok_or_else(no_proxy)?;
    session
        .call_and_report(request, msg!("relays-logged-in", relay))
        .await
}

/// Starts to use the relays that a peer uses, after a confirmation.
async fn follow(session: &Session, peer: &str, consent: Consent) -> CliResult {
    let mut relays = session.load_peer(peer).await?.other_relays;
    if relays.is_empty() {
        return Err(CliError::failed(
            Code::NotFound,
            msg!("relays-follow-none", peer),
        ));
    }
    relays.truncate(RELAYS_MAX);

    let relay = relays.join(", ");
    let consent = consent.require_node_and_obtainable(session).await?;
    eprint_unless_json("relays-sees");
    consent
        .confirm(msg!("relays-follow-ask", relay = &relay, peer))
        .await?;

    let left_out = session
        .call_or_print_json(FollowRelays::new(peer, relays.clone()))
        .await?
        .other_relays;
    relays.retain(|relay| !left_out.contains(relay));
    print_message(msg!("relays-followed", relay = relays.join(", "), peer))
}

fn lost_row(lost_mailbox: &LostMailboxJson) -> Row {
    row! {
        "column-peer" => lost_mailbox.peer,
        "relays-column-relay" => lost_mailbox.relay,
        "column-since" => lost_mailbox.found,
    }
}

/// Removes a relay, and says which peers, grants and counter codes that affects.
async fn remove(session: &Session, relay: &str) -> CliResult {
    let remove = || session.call_and_report(RemoveRelay::new(relay), msg!("relays-removed", relay));
    if is_json() {
        return remove().await;
    }

    // What depends on the relay can only be found out before it is removed.
    let own_relays = session.call(ListRelays::new()).await?.items;
    let peers = session.call(ListPeers::new()).await?.items;
    let given_grants = ListGrants::new().direction(GrantDirection::Given);
    let given = session
        .paged_listing(given_grants, &PagingArgs::default())
        .fetch_all()
        .await?;
    let codes = session.call(ListCodes::new()).await?.items;
    remove().await?;

    let peers_after = session.call(ListPeers::new()).await?.items;
    let still_read = relays::peers_still_read(&peers_after, relay);
    let cut_off = relays::peers_cut_off(&peers, &peers_after, relay);
    let holders = relays::holders(&cut_off, &peers, &given);
    for (id, names) in [
        ("relays-still-read", still_read),
        ("relays-unheard", relays::unheard(&peers_after, relay)),
        ("relays-cut-off", cut_off),
        ("relays-cut-off-lent", holders),
    ] {
        if !names.is_empty() {
            print_message(msg!(id, peers = abbreviate_names(&names)))?;
        }
    }

    warn_of_dead_codes(relays::codes_only_at(&codes, relay))?;
    if relays::sells_at(&own_relays, relay) {
        print_message("relays-removed-selling")
    } else {
        Ok(())
    }
}

/// Joins the first ten names, since a company may have thousands of customers.
fn abbreviate_names(names: &[String]) -> String {
    const NAMED_MAX: usize = 10;
    if names.len() > NAMED_MAX {
        format!("{}, … ({})", names[..NAMED_MAX].join(", "), names.len())
    } else {
        names.join(", ")
    }
}

/// The error for `--sell` without `--area` or the reverse. It suggests a command with both.
fn incomplete_selling_error(relay: &str, sell: &[String], area: &[String]) -> CliError {
    if area.is_empty() {
        CliError::usage(msg!(
            "relays-needs-area",
            relay,
            sell = sell.join(","),
            area = "FR"
        ))
    } else {
        CliError::usage(msg!(
            "relays-needs-sell",
            relay,
            sell = "energy",
            area = area.join(",")
        ))
    }
}

/// Adds the relays that this build's publisher proposes, after a confirmation.
async fn add_proposed(session: &Session, consent: Consent) -> CliResult {
    let relays = Proposals::of_this_build().relays;
    let Some((last, others)) = relays.split_last() else {
        return Err(CliError::usage("proposed-none"));
    };

    let names = relays.iter().join(", ");
    let consent = consent.require_node_and_obtainable(session).await?;
    eprint_unless_json("relays-sees");
    consent
        .confirm(msg!("relays-add-ask", relay = &names))
        .await?;

    for relay in others {
        session.call(AddRelay::new(relay.as_str())).await?;
    }
    let done = msg!("relays-added", relay = &names);
    session
        .call_and_report(AddRelay::new(last.as_str()), done)
        .await
}

async fn add(session: &Session, args: AddArgs) -> CliResult {
    let AddArgs {
        url,
        recommended: _,
        sell,
        area,
        proxy,
        no_proxy,
        consent,
    } = args;
    let Some(url) = url else {
        return add_proposed(session, consent).await;
    };

    let relay = parse_relay_url(&url)?.to_string();
    if sell.is_empty() != area.is_empty() {
        return Err(incomplete_selling_error(&relay, &sell, &area));
    }

    let consent = consent.require_node_and_obtainable(session).await?;
    let keeps_proxy = proxy.is_none() && !no_proxy && has_proxy(session, &relay).await?;
    eprint_unless_json(if proxy.is_some() || keeps_proxy {
        "relays-sees-proxy"
    } else {
        "relays-sees"
    });
    consent
        .confirm(msg!("relays-add-ask", relay = &relay))
        .await?;

    let done = if sell.is_empty() {
        "relays-added"
    } else {
        "relays-added-selling"
    };
    let request = AddRelay {
        relay: relay.clone(),
        sells: sell,
        areas: area,
        proxy,
        no_proxy,
    };
    let ours = session.call_or_print_json(request).await?.items;
    print_message(msg!(done, relay = &relay))?;

    let Some(added) = ours.iter().find(|added| added.relay == relay) else {
        return Ok(());
    };
    if keeps_proxy && let Some(proxy) = &added.proxy {
        print_message(msg!("relays-proxy-kept", proxy))?;
    }
    if added.needs_login {
        print_with_hint(msg!("secret-missing-proxy", name = relay))?;
    }
    Ok(())
}

async fn has_proxy(session: &Session, relay: &str) -> CliResult<bool> {
    let ours = session.call(ListRelays::new()).await?.items;
    Ok(ours
        .iter()
        .any(|known| known.relay == relay && known.proxy.is_some()))
}

async fn list(session: &Session, page: PagingArgs) -> CliResult {
    let mut pages = session.unpaged_listing(ListRelays::new(), &page);
    let relays = pages.fetch_or_print_json().await?;

    // Only the whole list shows which of the peers' relays are not ours.
    let is_whole = page.after.is_none() && pages.next_cursor().is_none();
    let peers = if is_whole {
        session.call(ListPeers::new()).await?.items
    } else {
        Vec::new()
    };
    let by_invitation = relays::named_by_invitations(&relays, &peers);

    if relays.is_empty() {
        print_message(if by_invitation.is_empty() {
            "relays-none"
        } else {
            "relays-none-own"
        })?;
        for relay in Proposals::of_this_build().relays {
            print_message(msg!("relays-suggested", relay = relay.as_str()))?;
        }
    } else {
        print_table(&relays, relay_row)?;
    }
    for relay in relays.iter().filter(|relay| relay.needs_login) {
        print_with_hint(msg!("secret-missing-proxy", name = &relay.relay))?;
    }
    if let Some(key) = relays.iter().find_map(|relay| relay.company_key.as_ref()) {
        print_message(msg!("relays-company-key", name = key))?;
    }

    for (relay, names) in &by_invitation {
        print_message(msg!(
            "relays-by-invitation",
            peers = abbreviate_names(names),
            relay = relay.as_text()
        ))?;
    }

    print_next_page_hint(pages.next_cursor());
    Ok(())
}

fn relay_row(relay: &RelayJson) -> Row {
    let state = if relay.needs_login {
        "relays-needs-login"
    } else if relay.online {
        "relays-answers"
    } else {
        "relays-silent"
    };
    row! {
        "relays-column-relay" => relay.relay,
        "relays-column-state" => translate(state),
        "relays-column-sells" => relay.sells,
        "relays-column-areas" => relay.areas,
        "relays-column-proxy" => relay.proxy,
        "relays-column-allowance" => relay.allowance.map(u64::from),
    }
}

/// Says that phones can no longer use these codes, unless there are none.
pub fn warn_of_dead_codes<'a>(codes: impl IntoIterator<Item = &'a CodeJson>) -> CliResult {
    let ids = codes
        .into_iter()
        .map(|code| short_id(&code.id))
        .collect_vec();
    if ids.is_empty() {
        return Ok(());
    }
    print_message(msg!(
        "code-dead-listed",
        codes = ids.join(", "),
        count = ids.len()
    ))
}
