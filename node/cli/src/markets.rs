//! The commands `market`, which adds and removes a market, and `markets`, which lists them.

use allod_api::{AddMarket, GrantDirection, ListGrants, ListMarkets, ListPeers, MarketJson, RemoveMarket};
use allod_messages::markets;
use clap::{Args, Subcommand};

use crate::{
    market_server::{self, OperatorCommand, address},
    terminal::{CliError, Done, Pages, PagingArgs, Row, Screen, Session, asking, forms, notes::Notes},
};

commands! {
    Market(MarketArgs) => market,
        Notes::items::<MarketJson>().example("allod market add market.example");
    Markets(crate::terminal::PagingArgs) => markets, Notes::items::<MarketJson>();
}

#[derive(Args)]
pub struct MarketArgs {
    #[command(subcommand)]
    action: Action,
}

#[derive(Subcommand)]
enum Action {
    Add(Add),
    Remove {
        url: String,
    },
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
struct Add {
    url: String,
    #[arg(long, value_name = "CATEGORY", num_args = 1.., value_delimiter = ',')]
    sell: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    area: Vec<String>,
    #[arg(long, value_name = "URL")]
    proxy: Option<String>,
    #[arg(long, short)]
    yes: bool,
}

pub async fn market(session: &Session, args: MarketArgs) -> Done {
    match args.action {
        Action::Add(args) => add(session, args).await,
        Action::Operator(command) => market_server::run(session, command).await,
        Action::Remove { url } => remove(session, &address(&url)?.to_string()).await,
    }
}

async fn remove(session: &Session, market: &str) -> Done {
    let remove = || session.order(RemoveMarket::new(market), msg!("markets-removed", market));
    if session.is_json() {
        return remove().await;
    }
    // Afterwards nothing tells what the market was used for.
    let ours = session.call(ListMarkets::new()).await?.items;
    let peers = session.call(ListPeers::new()).await?.items;
    let mut pages = Pages::new(session, ListGrants::new().direction(GrantDirection::Given), &PagingArgs::default());
    let given = pages.all().await?;
    remove().await?;
    let cut_off = markets::only_at(&peers, market);
    let holders = markets::holders(&cut_off, &peers, &given);
    for (id, names) in [("markets-cut-off", cut_off), ("markets-cut-off-lent", holders)] {
        if !names.is_empty() {
            session.say(msg!(id, peers = some_of(&names)))?;
        }
    }
    if markets::sells_at(&ours, market) { session.say("markets-removed-selling") } else { Ok(()) }
}

/// Joins the first ten names, since a shop may have thousands.
fn some_of(names: &[String]) -> String {
    const NAMED_MAX: usize = 10;
    match names.get(..NAMED_MAX).filter(|_| names.len() > NAMED_MAX) {
        Some(first) => format!("{}, … ({})", forms::texts(first), names.len()),
        None => forms::texts(names),
    }
}

async fn add(session: &Session, Add { url, sell, area, proxy, yes }: Add) -> Done {
    let market = address(&url)?.to_string();
    if sell.is_empty() != area.is_empty() {
        let or = |given: &[String], example: &str| if given.is_empty() { example.to_owned() } else { given.join(",") };
        let id = if area.is_empty() { "markets-needs-area" } else { "markets-needs-sell" };
        return Err(CliError::usage(msg!(id, market, sell = or(&sell, "energy"), area = or(&area, "FR"))));
    }
    let consent = asking::consent(yes).required_by_node(session).await?;
    session.remark(if proxy.is_some() { "markets-sees-proxy" } else { "markets-sees" });
    session.confirm_or_end(consent, msg!("markets-add-ask", market = &market)).await?;
    let done = if sell.is_empty() { "markets-added" } else { "markets-added-selling" };
    session.order(AddMarket { market: market.clone(), sells: sell, areas: area, proxy }, msg!(done, market)).await
}

async fn markets(session: &Session, page: PagingArgs) -> Done {
    let mut pages = Pages::whole(session, ListMarkets::new(), &page);
    let markets = pages.answer().await?;
    // A part of the list can't tell which markets are not ours.
    let is_whole = page.after.is_none() && pages.rest().is_none();
    let peers = if is_whole { session.call(ListPeers::new()).await?.items } else { Vec::new() };
    let by_invitation = markets::by_invitation(&markets, &peers);
    if markets.is_empty() {
        session.say(if by_invitation.is_empty() { "markets-none" } else { "markets-none-own" })?;
        for market in markets::shipped() {
            session.say(msg!("markets-suggested", market = market.as_str()))?;
        }
    } else {
        session.print_table(&markets, row)?;
    }
    for (market, names) in &by_invitation {
        session.say(msg!("markets-by-invitation", peers = some_of(names), market = forms::text(market)))?;
    }
    Ok(())
}

fn row(screen: &Screen, one: &MarketJson) -> Row {
    row! {
        "markets-column-market" => one.market,
        "markets-column-state" => screen.text(if one.online { "markets-answers" } else { "markets-silent" }),
        "markets-column-sells" => forms::texts(&one.sells),
        "markets-column-areas" => forms::texts(&one.areas),
        "markets-column-proxy" => one.proxy,
    }
}
