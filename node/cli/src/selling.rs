//! The commands `intents` and `offers`, and the actions of `offer` that are a company's.

use std::path::{Path, PathBuf};

use allod_api::{
    IntentJson, IntentsJson, ListIntents, ListOwnOffers, MakeQuote, OwnOfferJson, PublishOffer, QuoteRequest, Request,
    ShowIntent, WithdrawOffer,
};
use allod_core::failure::Failure;
use allod_formats::offer::{self, FILE_MAX_BYTES};
use allod_messages::selling;
use clap::{Args, Subcommand};
use serde_json::Value;

use crate::{
    files::read_at_most,
    terminal::{Done, Pages, PagingArgs, Row, Screen, Session, answers, forms, joined::Joined, notes::Notes},
};

commands! {
    Intents(IntentsArgs) => intents, Notes::items::<IntentJson>();
    Offers(crate::terminal::PagingArgs) => offers, Notes::items::<OwnOfferJson>();
}

#[derive(Args)]
pub struct IntentsArgs {
    #[arg(value_name = "WISH", conflicts_with_all = ["category", "area", "from", "offline", "limit", "after"])]
    intent: Option<String>,
    #[arg(long)]
    category: Option<String>,
    #[arg(long)]
    area: Option<String>,
    #[arg(long, value_name = "SOURCE", value_parser = ["customers", "markets"])]
    from: Option<String>,
    #[arg(long)]
    offline: bool,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Subcommand)]
pub enum SellerCommand {
    Publish { file: PathBuf },
    Withdraw { offer: String },
    Make(MakeArgs),
}

#[derive(Args)]
pub struct MakeArgs {
    #[arg(value_name = "WISH")]
    intent: String,
    #[arg(long, value_name = "AMOUNT", required = true, conflicts_with = "file")]
    price: Option<String>,
    #[arg(long)]
    file: Option<PathBuf>,
    #[arg(long)]
    name: Option<String>,
    #[arg(long, value_name = "PATH")]
    ask: Vec<String>,
    #[arg(long, value_name = "TIME")]
    valid: Option<String>,
    #[arg(long)]
    take_terms: bool,
}

async fn intents(session: &Session, args: IntentsArgs) -> Done {
    if let Some(intent) = &args.intent {
        return one_wish(session, &session.answer(ShowIntent::new(intent)).await?);
    }
    let request = ListIntents::new().category(args.category).area(args.area).from(args.from).offline(args.offline);
    let mut pages = Pages::new(session, request, &args.page);
    let wishes = pages.answer().await?;
    session.print_table(&wishes, wish_row)?;
    match wishes.first() {
        None => session.say("offers-no-wishes")?,
        Some(first) => session.remark(msg!("offers-wishes-how", id = forms::short(&first.intent))),
    }
    let IntentsJson { behind, cut, .. } = answers::read(pages.about())?;
    for market in behind {
        session.remark(msg!("offers-behind", market));
    }
    if cut {
        session.remark("offers-cut");
    }
    session.note_more(pages.rest());
    Ok(())
}

fn sender(screen: &Screen, wish: &IntentJson) -> String {
    if wish.peer.is_some() { forms::text(&wish.peer) } else { screen.text("offers-stranger") }
}

fn told(screen: &Screen, wish: &IntentJson) -> String {
    selling::tells(screen.lang(), wish).into_iter().map(|(_, value)| value).joined("; ")
}

fn wish_row(screen: &Screen, wish: &IntentJson) -> Row {
    let category = selling::category(screen.lang(), &wish.category);
    row! {
        "offers-column-wish" => forms::short(&wish.intent),
        "offers-column-from" => sender(screen, wish),
        "column-what" => format!("{category}, {}", forms::text(&wish.area)),
        "offers-column-says" => forms::cell(forms::text(&wish.says)),
        "offers-column-tells" => told(screen, wish),
        "column-until" => screen.time(&wish.until),
        "offers-column-quotes" => wish.quotes.len().to_string(),
    }
}

fn one_wish(screen: &Screen, wish: &IntentJson) -> Done {
    let mut lines = wish_row(screen, wish);
    lines.iter_mut().filter(|(id, _)| *id == "offers-column-says").for_each(|line| line.1 = forms::text(&wish.says));
    screen.properties(&lines)?;
    let Some(accepts) = wish.accepts_terms else { return Ok(()) };
    screen.say(if accepts { "offers-terms-accepted" } else { "offers-terms-open" })?;
    let mut clauses = wish.clauses.iter().zip(1..);
    clauses.try_for_each(|(clause, number)| screen.print(&format!("{number:>3}. {}", clause.said(screen.lang()))))
}

async fn offers(session: &Session, page: PagingArgs) -> Done {
    let row = |screen: &Screen, one: &OwnOfferJson| {
        let audience = match (&one.peer, &one.intent) {
            (Some(peer), _) => forms::text(peer),
            (None, Some(intent)) => forms::short(intent),
            (None, None) => screen.text("offers-everybody"),
        };
        row! {
            "offers-column-offer" => forms::short(&one.offer),
            "offers-column-name" => one.name,
            "offers-column-for" => audience,
            "offers-column-price" => forms::cell(selling::price(screen.lang(), &one.file)),
            "column-state" => selling::state(screen.lang(), one),
            "column-until" => screen.time(&one.until),
            "offers-column-chosen" => forms::cell(forms::texts(&one.chosen_by)),
        }
    };
    Pages::new(session, ListOwnOffers::new(), &page).show(row, "offers-none").await
}

pub async fn run(session: &Session, command: SellerCommand) -> Done {
    let (request, done) = match command {
        SellerCommand::Publish { file } => (PublishOffer::new(read_file(&file)?).to_call(), "offers-published"),
        SellerCommand::Withdraw { offer } => (WithdrawOffer::new(offer).to_call(), "offers-withdrawn"),
        SellerCommand::Make(MakeArgs { intent, price, file, name, ask, valid, take_terms }) => {
            let name = name.or_else(|| price.as_ref().map(|_| session.text("offers-plain-name")));
            let (file, asks) = (file.as_deref().map(read_file).transpose()?, Some(ask).filter(|asks| !asks.is_empty()));
            let quote = QuoteRequest { price, file, name, asks, valid, takes_terms: take_terms };
            (MakeQuote::new(intent, quote).to_call(), "offers-made")
        }
    };
    let offer = session.answer(request).await?;
    let price = selling::price(session.lang(), &offer.file);
    session.say(msg!(done, name = &offer.name, id = forms::short(&offer.offer), price))?;
    session.print_lines(selling::places(session.lang(), &offer))?;
    if offer.ended.is_none() && offer.file["terms"].as_array().is_some_and(Vec::is_empty) && offer.peer.is_none() {
        session.remark("offers-no-terms");
    }
    Ok(())
}

/// Reads an offer's file as JSON. It is the route that checks its members.
fn read_file(path: &Path) -> Done<Value> {
    let bytes = read_at_most(path, FILE_MAX_BYTES as u64 + 1)?;
    Ok(offer::parse(&bytes).map_err(Failure::from)?)
}
