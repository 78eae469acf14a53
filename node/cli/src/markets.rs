//! The commands `market`, which adds, follows and removes a market, and `markets`, which lists
//! them.

use std::path::{Path, PathBuf};

use allod_api::{
    AddMarket, FollowMarkets, GrantDirection, ListCodes, ListGrants, ListLostBoxes, ListMarkets,
    ListPeers, LostBoxJson, MarketJson, RemoveMarket, ShowPeer, Text,
};
use allod_messages::markets;
use allod_platform::file::others_can_read;
use allod_protocol::model::{limits::MARKETS_MAX, refusal::Code};
use clap::{Args, Subcommand};

use crate::{
    mail::read_secret_file,
    market_server::{self, OperatorCommand, parse_market_url},
    terminal::{
        CliError, CliResult, Consent, PagingArgs, Row, Session,
        formatting::print_with_hint,
        help_notes::HelpNotes,
        prompt,
        row::print_table,
        screen::{eprint_unless_json, is_json, print_message, print_next_page_hint, translate},
    },
};

commands! {
    Market(MarketArgs) => market,
        HelpNotes::items::<MarketJson>().example("allod market add market.example");
    Markets(PagingArgs) => markets, HelpNotes::items::<MarketJson>();
}

#[derive(Args)]
pub struct MarketArgs {
    #[command(subcommand)]
    action: Action,
}

#[derive(Subcommand)]
enum Action {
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

impl MarketArgs {
    /// Whether this is `market serve`, which runs until a signal stops it.
    #[must_use]
    pub const fn is_serve(&self) -> bool {
        matches!(self.action, Action::Operator(OperatorCommand::Serve(_)))
    }
}

#[derive(Args)]
struct AddArgs {
    url: String,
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

pub async fn market(session: &Session, args: MarketArgs) -> CliResult {
    match args.action {
        Action::Add(args) => add(session, args).await,
        Action::Operator(command) => market_server::run(session, command).await,
        Action::Remove { url } => remove(session, &parse_market_url(&url)?.to_string()).await,
        Action::Follow { peer, consent } => follow(session, &peer, consent).await,
        Action::Login { url, login_file } => {
            log_in(
                session,
                parse_market_url(&url)?.as_str(),
                login_file.as_deref(),
            )
            .await
        }
        Action::Lost => {
            let page = PagingArgs::default();
            session
                .unpaged_listing(ListLostBoxes::new(), &page)
                .print("markets-lost-none", lost_row)
                .await
        }
    }
}

/// Gives the proxy of a market its user name and password, and leaves the market's other settings.
async fn log_in(session: &Session, market: &str, file: Option<&Path>) -> CliResult {
    let no_proxy = || CliError::failed(Code::NotFound, msg!("markets-no-proxy", market));
    let ours = session.call(ListMarkets::new()).await?.items;
    let known = ours.into_iter().find(|known| known.market == market);
    let known = known.ok_or_else(no_proxy)?;
    let proxy = known.proxy.clone().ok_or_else(no_proxy)?;

    let login = match file {
        Some(path) => {
            if others_can_read(path) {
                eprint_unless_json(msg!("mailbox-file-open", path = path.display()));
            }
            read_secret_file(path)?
        }
        None if prompt::has_terminal() => {
            prompt::ask_secret(translate(msg!("markets-ask-login", proxy)) + " ").await?
        }
        None => return Err(CliError::usage(msg!("markets-no-login", market))),
    };

    let request = known.with_proxy_login(&login).ok_or_else(no_proxy)?;
    session
        .call_and_report(request, msg!("markets-logged-in", market))
        .await
}

/// Starts to use the markets that a peer uses, after a confirmation.
async fn follow(session: &Session, peer: &str, consent: Consent) -> CliResult {
    let mut markets = session.call(ShowPeer::new(peer)).await?.other_markets;
    if markets.is_empty() {
        return Err(CliError::failed(
            Code::NotFound,
            msg!("markets-follow-none", peer),
        ));
    }
    markets.truncate(MARKETS_MAX);

    let market = markets.join(", ");
    let consent = consent.require_node_and_obtainable(session).await?;
    eprint_unless_json("markets-sees");
    consent
        .confirm(msg!("markets-follow-ask", market = &market, peer))
        .await?;

    let left_out = session
        .call_or_print_json(FollowMarkets::new(peer, markets.clone()))
        .await?
        .other_markets;
    markets.retain(|market| !left_out.contains(market));
    print_message(msg!("markets-followed", market = markets.join(", "), peer))
}

fn lost_row(lost_box: &LostBoxJson) -> Row {
    row! {
        "column-peer" => lost_box.peer,
        "markets-column-market" => lost_box.market,
        "column-since" => lost_box.found,
    }
}

/// Removes a market, and says which peers, grants and counter codes that affects.
async fn remove(session: &Session, market: &str) -> CliResult {
    let remove =
        || session.call_and_report(RemoveMarket::new(market), msg!("markets-removed", market));
    if is_json() {
        return remove().await;
    }

    // What depends on the market can only be found out before it is removed.
    let own_markets = session.call(ListMarkets::new()).await?.items;
    let peers = session.call(ListPeers::new()).await?.items;
    let given_grants = ListGrants::new().direction(GrantDirection::Given);
    let given = session
        .paged_listing(given_grants, &PagingArgs::default())
        .fetch_all()
        .await?;
    let codes = session.call(ListCodes::new()).await?.items;
    remove().await?;

    let peers_after = session.call(ListPeers::new()).await?.items;
    let still_read = markets::peers_still_read(&peers_after, market);
    let cut_off = markets::peers_cut_off(&peers, &peers_after, market);
    let holders = markets::holders(&cut_off, &peers, &given);
    for (id, names) in [
        ("markets-still-read", still_read),
        ("markets-unheard", markets::unheard(&peers_after, market)),
        ("markets-cut-off", cut_off),
        ("markets-cut-off-lent", holders),
    ] {
        if !names.is_empty() {
            print_message(msg!(id, peers = abbreviate_names(&names)))?;
        }
    }

    crate::codes::warn_of_dead_codes(markets::codes_only_at(&codes, market))?;
    if markets::sells_at(&own_markets, market) {
        print_message("markets-removed-selling")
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
fn incomplete_selling_error(market: &str, sell: &[String], area: &[String]) -> CliError {
    if area.is_empty() {
        CliError::usage(msg!(
            "markets-needs-area",
            market,
            sell = sell.join(","),
            area = "FR"
        ))
    } else {
        CliError::usage(msg!(
            "markets-needs-sell",
            market,
            sell = "energy",
            area = area.join(",")
        ))
    }
}

async fn add(session: &Session, args: AddArgs) -> CliResult {
    let AddArgs {
        url,
        sell,
        area,
        proxy,
        no_proxy,
        consent,
    } = args;
    let market = parse_market_url(&url)?.to_string();
    if sell.is_empty() != area.is_empty() {
        return Err(incomplete_selling_error(&market, &sell, &area));
    }

    let consent = consent.require_node_and_obtainable(session).await?;
    eprint_unless_json(if proxy.is_some() {
        "markets-sees-proxy"
    } else {
        "markets-sees"
    });
    consent
        .confirm(msg!("markets-add-ask", market = &market))
        .await?;

    let done = if sell.is_empty() {
        "markets-added"
    } else {
        "markets-added-selling"
    };
    let names_proxy = proxy.is_some();
    let request = AddMarket {
        market: market.clone(),
        sells: sell,
        areas: area,
        proxy,
        no_proxy,
    };
    let ours = session.call_or_print_json(request).await?.items;
    print_message(msg!(done, market = &market))?;

    let Some(added) = ours.iter().find(|added| added.market == market) else {
        return Ok(());
    };
    if !names_proxy && let Some(proxy) = &added.proxy {
        print_message(msg!("markets-proxy-kept", proxy))?;
    }
    if added.needs_login {
        print_with_hint(msg!("secret-missing-proxy", name = market))?;
    }
    Ok(())
}

async fn markets(session: &Session, page: PagingArgs) -> CliResult {
    let mut pages = session.unpaged_listing(ListMarkets::new(), &page);
    let markets = pages.fetch_or_print_json().await?;

    // Only the whole list shows which of the peers' markets are not ours.
    let is_whole = page.after.is_none() && pages.next_cursor().is_none();
    let peers = if is_whole {
        session.call(ListPeers::new()).await?.items
    } else {
        Vec::new()
    };
    let by_invitation = markets::named_by_invitations(&markets, &peers);

    if markets.is_empty() {
        print_message(if by_invitation.is_empty() {
            "markets-none"
        } else {
            "markets-none-own"
        })?;
        for market in markets::shipped() {
            print_message(msg!("markets-suggested", market = market.as_str()))?;
        }
    } else {
        print_table(&markets, market_row)?;
    }
    for market in markets.iter().filter(|market| market.needs_login) {
        print_with_hint(msg!("secret-missing-proxy", name = &market.market))?;
    }
    if let Some(key) = markets
        .iter()
        .find_map(|market| market.company_key.as_ref())
    {
        print_message(msg!("markets-company-key", name = key))?;
    }

    for (market, names) in &by_invitation {
        print_message(msg!(
            "markets-by-invitation",
            peers = abbreviate_names(names),
            market = market.as_text()
        ))?;
    }

    print_next_page_hint(pages.next_cursor());
    Ok(())
}

fn market_row(market: &MarketJson) -> Row {
    let state = if market.needs_login {
        "markets-needs-login"
    } else if market.online {
        "markets-answers"
    } else {
        "markets-silent"
    };
    row! {
        "markets-column-market" => market.market,
        "markets-column-state" => translate(state),
        "markets-column-sells" => market.sells,
        "markets-column-areas" => market.areas,
        "markets-column-proxy" => market.proxy,
        "markets-column-allowance" => market.allowance.map(u64::from),
    }
}
