//! The commands `intents` and `offers`, and the actions of `offer` that are a company's.

use std::path::{Path, PathBuf};

use allod_api::{
    IntentJson, IntentsJson, ListIntents, ListOwnOffers, MakeQuote, OwnOfferJson, PublishOffer,
    QuoteRequest, Request, ShowIntent, Text, WithdrawOffer,
};
use allod_core::failure::Failure;
use allod_formats::offer::{self, FILE_MAX_BYTES};
use allod_messages::selling;
use clap::{Args, Subcommand};
use itertools::Itertools;
use serde_json::Value;

use crate::{
    files::read_at_most,
    terminal::{
        Done, PagingArgs, Row, Session, answers,
        forms::{fit_cell, safe_text, short_form},
        notes::Notes,
        row::print_table,
        screen::{lang, note_more, print, print_lines, print_properties, remark, say, translate},
    },
};

commands! {
    Intents(IntentsArgs) => intents, Notes::items::<IntentJson>();
    Offers(PagingArgs) => offers, Notes::items::<OwnOfferJson>();
}

#[derive(Args)]
pub struct IntentsArgs {
    #[arg(value_name = "REQUEST", conflicts_with_all = ["category", "area", "from", "offline", "limit", "after"])]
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
    #[arg(value_name = "REQUEST")]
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
        return one_wish(&session.answer(ShowIntent::new(intent)).await?);
    }

    let request = ListIntents::new()
        .category(args.category)
        .area(args.area)
        .from(args.from)
        .offline(args.offline);
    let mut pages = session.pages(request, &args.page);
    let wishes = pages.answer().await?;
    print_table(&wishes, wish_row)?;
    match wishes.first() {
        None => say("offers-no-wishes")?,
        Some(first) => remark(msg!("offers-wishes-how", id = &first.intent)),
    }

    let IntentsJson { behind, cut, .. } = answers::read(pages.about())?;
    for market in behind {
        remark(msg!("offers-behind", market));
    }
    if cut {
        remark("offers-cut");
    }

    note_more(pages.rest());
    Ok(())
}

fn wish_row(wish: &IntentJson) -> Row {
    let category = selling::category(lang(), &wish.category);
    row! {
        "offers-column-wish" => short_form(&wish.intent),
        "offers-column-from" => wish.peer.clone().unwrap_or_else(|| translate("offers-stranger")),
        "column-what" => format!("{category}, {}", safe_text(&wish.area)),
        "offers-column-says" => fit_cell(wish.says.as_text()),
        "offers-column-tells" => selling::tells(lang(), wish).iter().map(|(_, value)| value).join("; "),
        "column-until" => wish.until,
        "offers-column-quotes" => wish.quotes.len(),
    }
}

fn one_wish(wish: &IntentJson) -> Done {
    let mut lines = wish_row(wish);
    lines
        .iter_mut()
        .filter(|(id, _)| *id == "offers-column-says")
        .for_each(|line| line.1 = safe_text(&wish.says));
    print_properties(&lines)?;
    let Some(accepts) = wish.accepts_terms else {
        return Ok(());
    };

    say(if accepts {
        "offers-terms-accepted"
    } else {
        "offers-terms-open"
    })?;
    let mut clauses = wish.clauses.iter().zip(1..);
    clauses.try_for_each(|(clause, number)| print(&format!("{number:>3}. {}", clause.said(lang()))))
}

async fn offers(session: &Session, page: PagingArgs) -> Done {
    session
        .pages(ListOwnOffers::new(), &page)
        .show("offers-none", |one| {
            let audience = match (&one.peer, &one.intent) {
                (Some(peer), _) => safe_text(peer),
                (None, Some(intent)) => short_form(intent),
                (None, None) => translate("offers-everybody"),
            };
            row! {
                "offers-column-offer" => short_form(&one.offer),
                "offers-column-name" => one.name,
                "offers-column-for" => audience,
                "offers-column-price" => fit_cell(&selling::price(lang(), &one.file)),
                "column-state" => selling::state(lang(), one),
                "column-until" => one.until,
                "offers-column-chosen" => fit_cell(&one.chosen_by.join(", ")),
            }
        })
        .await
}

pub async fn run(session: &Session, command: SellerCommand) -> Done {
    let (request, done) = match command {
        SellerCommand::Publish { file } => (
            PublishOffer::new(read_file(&file)?).to_call(),
            "offers-published",
        ),
        SellerCommand::Withdraw { offer } => {
            (WithdrawOffer::new(offer).to_call(), "offers-withdrawn")
        }
        SellerCommand::Make(MakeArgs {
            intent,
            price,
            file,
            name,
            ask,
            valid,
            take_terms,
        }) => {
            let name = name.or_else(|| price.as_ref().map(|_| translate("offers-plain-name")));
            let file = file.as_deref().map(read_file).transpose()?;
            let asks = Some(ask).filter(|asks| !asks.is_empty());
            let quote = QuoteRequest {
                price,
                file,
                name,
                asks,
                valid,
                takes_terms: take_terms,
            };
            (MakeQuote::new(intent, quote).to_call(), "offers-made")
        }
    };
    let offer = session.answer(request).await?;
    let price = selling::price(lang(), &offer.file);
    say(msg!(done, name = &offer.name, id = &offer.offer, price))?;
    print_lines(selling::places(lang(), &offer))?;

    if offer.ended.is_none()
        && offer.file["terms"].as_array().is_some_and(Vec::is_empty)
        && offer.peer.is_none()
    {
        remark("offers-no-terms");
    }
    Ok(())
}

/// Reads an offer's file as JSON. It is the route that checks its members.
fn read_file(path: &Path) -> Done<Value> {
    let bytes = read_at_most(path, FILE_MAX_BYTES as u64 + 1)?;
    Ok(offer::parse(&bytes).map_err(Failure::from)?)
}
