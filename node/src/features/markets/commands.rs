//! The commands `market`, which adds and removes a market, and `markets`, which lists them.

use allod_core::failure::{Failure, NodeRefusal};
use allod_protocol::model::market::MarketUrl;
use clap::{Args, Subcommand};
use serde_json::json;

use super::routes::MarketJson;
use crate::{
    cli::{Done, Page, Pages, Screen, Session, asking, forms},
    client::Url,
    features::market_server::{self, commands::OperatorCommand},
    messages::Facts,
};

#[derive(Args, Debug)]
pub struct MarketArgs {
    #[command(subcommand)]
    action: Action,
}

#[derive(Subcommand, Debug)]
enum Action {
    Add(Add),
    Remove {
        #[arg(value_name = "URL")]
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

#[derive(Args, Debug)]
struct Add {
    #[arg(value_name = "URL")]
    url: String,
    #[arg(long, value_name = "CATEGORY", num_args = 1.., value_delimiter = ',', requires = "area")]
    sell: Vec<String>,
    #[arg(long, value_name = "AREA", value_delimiter = ',', requires = "sell")]
    area: Vec<String>,
    #[arg(long, value_name = "URL")]
    proxy: Option<String>,
    #[arg(long, short)]
    yes: bool,
}

pub async fn market(session: &Session, args: MarketArgs) -> Done {
    match args.action {
        Action::Add(args) => add(session, args).await,
        Action::Operator(command) => market_server::commands::run(session, command).await,
        Action::Remove { url } => {
            let (route, market) = (Url::new("/v1/markets/remove"), address(&url)?);
            session.order(&route, json!({ "market": market }), "markets-removed", &named(&market)).await
        }
    }
}

async fn add(session: &Session, Add { url, sell, area, proxy, yes }: Add) -> Done {
    let (screen, market) = (&session.screen, address(&url)?);
    let consent = asking::consent(yes).required_by_node(session).await?;
    screen.remark(if proxy.is_some() { "markets-sees-proxy" } else { "markets-sees" }, &Facts::none());
    asking::confirm_or_end(session, consent, "markets-add-ask", &named(&market)).await?;
    let request = json!({ "market": market, "sells": sell, "areas": area, "proxy": proxy });
    let done = if sell.is_empty() { "markets-added" } else { "markets-added-selling" };
    session.order(&Url::new("/v1/markets"), forms::without_nulls(request), done, &named(&market)).await
}

pub async fn markets(session: &Session, page: Page) -> Done {
    let screen = &session.screen;
    let mut pages = Pages::whole(session, Url::new("/v1/markets"), &page);
    let Some(markets) = pages.json_or::<MarketJson>().await? else { return Ok(()) };
    if markets.is_empty() {
        screen.say("markets-none", &Facts::none())?;
        return super::shipped().try_for_each(|market| screen.say("markets-suggested", &named(market.as_str())));
    }
    let any_sells = markets.iter().any(|market| !market.sells.is_empty());
    let any_proxy = markets.iter().any(|market| market.proxy.is_some());
    let row = |screen: &Screen, one: &MarketJson| {
        let state = screen.word(if one.online { "markets-answers" } else { "markets-silent" });
        let mut row = vec![("markets-column-market", forms::text(&one.market)), ("markets-column-state", state)];
        if any_sells {
            row.push(("markets-column-sells", forms::texts(&one.sells)));
            row.push(("markets-column-areas", forms::texts(&one.areas)));
        }
        row.extend(any_proxy.then(|| ("markets-column-proxy", forms::text(&one.proxy))));
        row
    };
    screen.table(screen.tabulate(&markets, row))
}

/// The one spelling of a typed address, so that the question names what will be contacted.
fn address(typed: &str) -> Done<String> {
    Ok(MarketUrl::parse(typed).ok_or_else(|| Failure::from(NodeRefusal::BadMarket {}))?.to_string())
}

fn named(market: &str) -> Facts {
    Facts::none().text("market", market)
}
