//! The commands `market`, which adds, follows and removes a market, and `markets`, which lists
//! them.

use allod_api::{
    AddMarket, FollowMarkets, GrantDirection, ListCodes, ListGrants, ListLostBoxes, ListMarkets,
    ListPeers, LostBoxJson, MarketJson, RemoveMarket, ShowPeer, Text,
};
use allod_messages::markets;
use allod_protocol::model::{limits::MARKETS_MAX, refusal::Code};
use clap::{Args, Subcommand};

use crate::{
    market_server::{self, OperatorCommand, address},
    terminal::{
        CliError, Consent, Done, PagingArgs, Row, Session,
        forms::short_form,
        notes::Notes,
        row::print_table,
        screen::{is_json, note_more, remark, say, translate},
    },
};

commands! {
    Market(MarketArgs) => market,
        Notes::items::<MarketJson>().example("allod market add market.example");
    Markets(PagingArgs) => markets, Notes::items::<MarketJson>();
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
    Follow {
        peer: String,
        #[command(flatten)]
        consent: Consent,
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
struct Add {
    url: String,
    #[arg(long, value_name = "CATEGORY", num_args = 1.., value_delimiter = ',')]
    sell: Vec<String>,
    #[arg(long, value_delimiter = ',')]
    area: Vec<String>,
    #[arg(long, value_name = "URL")]
    proxy: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

pub async fn market(session: &Session, args: MarketArgs) -> Done {
    match args.action {
        Action::Add(args) => add(session, args).await,
        Action::Operator(command) => market_server::run(session, command).await,
        Action::Remove { url } => remove(session, &address(&url)?.to_string()).await,
        Action::Follow { peer, consent } => follow(session, &peer, consent).await,
        Action::Lost => {
            let page = PagingArgs::default();
            session
                .list(ListLostBoxes::new(), &page)
                .show("markets-lost-none", lost_row)
                .await
        }
    }
}

async fn follow(session: &Session, peer: &str, consent: Consent) -> Done {
    let mut markets = session.call(ShowPeer::new(peer)).await?.other_markets;
    if markets.is_empty() {
        return Err(CliError::failed(
            Code::NotFound,
            msg!("markets-follow-none", peer),
        ));
    }
    markets.truncate(MARKETS_MAX);

    let market = markets.join(", ");
    let consent = consent.required_by_node(session).await?;
    remark("markets-sees");
    consent
        .confirm(msg!("markets-follow-ask", market = &market, peer))
        .await?;

    let left_out = session
        .answer(FollowMarkets::new(peer, markets.clone()))
        .await?
        .other_markets;
    markets.retain(|market| !left_out.contains(market));
    say(msg!("markets-followed", market = markets.join(", "), peer))
}

fn lost_row(one: &LostBoxJson) -> Row {
    row! {
        "column-peer" => one.peer,
        "markets-column-market" => one.market,
        "column-since" => one.found,
    }
}

async fn remove(session: &Session, market: &str) -> Done {
    let remove = || session.order(RemoveMarket::new(market), msg!("markets-removed", market));
    if is_json() {
        return remove().await;
    }
    // Afterwards nothing tells what the market was used for.
    let ours = session.call(ListMarkets::new()).await?.items;
    let peers = session.call(ListPeers::new()).await?.items;
    let given = session
        .pages(
            ListGrants::new().direction(GrantDirection::Given),
            &PagingArgs::default(),
        )
        .all()
        .await?;
    let codes = session.call(ListCodes::new()).await?.items;
    remove().await?;

    let after = session.call(ListPeers::new()).await?.items;
    let still_read = markets::still_read(&after, market);
    let cut_off = markets::cut_off(&peers, &after, market);
    let holders = markets::holders(&cut_off, &peers, &given);
    for (id, names) in [
        ("markets-still-read", still_read),
        ("markets-unheard", markets::unheard(&after, market)),
        ("markets-cut-off", cut_off),
        ("markets-cut-off-lent", holders),
    ] {
        if !names.is_empty() {
            say(msg!(id, peers = some_of(&names)))?;
        }
    }
    let dead = Vec::from_iter(
        markets::codes_only_at(&codes, market)
            .iter()
            .map(|code| short_form(&code.id)),
    );
    if !dead.is_empty() {
        say(msg!(
            "code-dead-listed",
            codes = dead.join(", "),
            count = dead.len()
        ))?;
    }
    if markets::sells_at(&ours, market) {
        say("markets-removed-selling")
    } else {
        Ok(())
    }
}

/// Joins the first ten names, since a shop may have thousands.
fn some_of(names: &[String]) -> String {
    const NAMED_MAX: usize = 10;
    if names.len() > NAMED_MAX {
        format!("{}, … ({})", names[..NAMED_MAX].join(", "), names.len())
    } else {
        names.join(", ")
    }
}

async fn add(
    session: &Session,
    Add {
        url,
        sell,
        area,
        proxy,
        consent,
    }: Add,
) -> Done {
    let market = address(&url)?.to_string();
    if sell.is_empty() != area.is_empty() {
        let or = |given: &[String], example: &str| {
            if given.is_empty() {
                example.to_owned()
            } else {
                given.join(",")
            }
        };
        let id = if area.is_empty() {
            "markets-needs-area"
        } else {
            "markets-needs-sell"
        };

        return Err(CliError::usage(msg!(
            id,
            market,
            sell = or(&sell, "energy"),
            area = or(&area, "FR")
        )));
    }

    let consent = consent.required_by_node(session).await?;
    remark(if proxy.is_some() {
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

    session
        .order(
            AddMarket {
                market: market.clone(),
                sells: sell,
                areas: area,
                proxy,
            },
            msg!(done, market),
        )
        .await
}

async fn markets(session: &Session, page: PagingArgs) -> Done {
    let mut pages = session.list(ListMarkets::new(), &page);
    let markets = pages.answer().await?;
    // A part of the list can't tell which markets are not ours.
    let is_whole = page.after.is_none() && pages.rest().is_none();
    let peers = if is_whole {
        session.call(ListPeers::new()).await?.items
    } else {
        Vec::new()
    };
    let by_invitation = markets::by_invitation(&markets, &peers);

    if markets.is_empty() {
        say(if by_invitation.is_empty() {
            "markets-none"
        } else {
            "markets-none-own"
        })?;
        for market in markets::shipped() {
            say(msg!("markets-suggested", market = market.as_str()))?;
        }
    } else {
        print_table(&markets, row)?;
    }

    for (market, names) in &by_invitation {
        say(msg!(
            "markets-by-invitation",
            peers = some_of(names),
            market = market.as_text()
        ))?;
    }

    note_more(pages.rest());
    Ok(())
}

fn row(one: &MarketJson) -> Row {
    row! {
        "markets-column-market" => one.market,
        "markets-column-state" => translate(if one.online { "markets-answers" } else { "markets-silent" }),
        "markets-column-sells" => one.sells,
        "markets-column-areas" => one.areas,
        "markets-column-proxy" => one.proxy,
    }
}
