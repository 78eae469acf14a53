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
    #[arg(value_name = "REQUEST")]
    #[arg(conflicts_with_all = ["category", "area", "from", "offline", "limit", "after"])]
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
    let disclosed = selling::tells(lang(), wish);
    row! {
        "offers-column-wish" => short_form(&wish.intent),
        "offers-column-from" => wish.peer.clone().unwrap_or_else(|| translate("offers-stranger")),
        "column-what" => format!("{category}, {}", safe_text(&wish.area)),
        "offers-column-says" => fit_cell(wish.says.as_text()),
        "offers-column-tells" => disclosed.iter().map(|(_, value)| value).join("; "),
        "column-until" => wish.until,
        "offers-column-quotes" => wish.quotes.len(),
    }
}

fn one_wish(wish: &IntentJson) -> Done {
    let mut lines = wish_row(wish);
    // The table shortens the wish's text, which is shown whole here.
    for (column, cell) in &mut lines {
        if *column == "offers-column-says" {
            *cell = safe_text(&wish.says);
        }
    }
    print_properties(&lines)?;

    let Some(accepts) = wish.accepts_terms else {
        return Ok(());
    };

    say(if accepts {
        "offers-terms-accepted"
    } else {
        "offers-terms-open"
    })?;
    for (clause, number) in wish.clauses.iter().zip(1..) {
        print(&format!("{number:>3}. {}", clause.said(lang())))?;
    }
    Ok(())
}

async fn offers(session: &Session, page: PagingArgs) -> Done {
    session
        .pages(ListOwnOffers::new(), &page)
        .show("offers-none", offer_row)
        .await
}

fn offer_row(offer: &OwnOfferJson) -> Row {
    let audience = match (&offer.peer, &offer.intent) {
        (Some(peer), _) => safe_text(peer),
        (None, Some(wish)) => short_form(wish),
        (None, None) => translate("offers-everybody"),
    };
    row! {
        "offers-column-offer" => short_form(&offer.offer),
        "offers-column-name" => offer.name,
        "offers-column-for" => audience,
        "offers-column-price" => fit_cell(&selling::price(lang(), &offer.file)),
        "column-state" => selling::state(lang(), offer),
        "column-until" => offer.until,
        "offers-column-chosen" => fit_cell(&offer.chosen_by.join(", ")),
    }
}

/// Publishes, withdraws or makes an offer, and prints where it stands.
pub async fn run(session: &Session, command: SellerCommand) -> Done {
    let (request, done) = match command {
        SellerCommand::Publish { file } => (
            PublishOffer::new(read_file(&file)?).to_call(),
            "offers-published",
        ),
        SellerCommand::Withdraw { offer } => {
            (WithdrawOffer::new(offer).to_call(), "offers-withdrawn")
        }
        SellerCommand::Make(args) => (quote_request(args)?.to_call(), "offers-made"),
    };

    let offer = session.answer(request).await?;
    let price = selling::price(lang(), &offer.file);
    say(msg!(done, name = &offer.name, id = &offer.offer, price))?;
    print_lines(selling::places(lang(), &offer))?;

    let is_public_and_open = offer.ended.is_none() && offer.peer.is_none();
    let has_no_terms = offer.file["terms"].as_array().is_some_and(Vec::is_empty);
    if is_public_and_open && has_no_terms {
        remark("offers-no-terms");
    }
    Ok(())
}

fn quote_request(args: MakeArgs) -> Done<MakeQuote> {
    // An offer that is only a price has no file to take a name from.
    let mut name = args.name;
    if name.is_none() && args.price.is_some() {
        name = Some(translate("offers-plain-name"));
    }

    let quote = QuoteRequest {
        price: args.price,
        file: args.file.as_deref().map(read_file).transpose()?,
        name,
        asks: if args.ask.is_empty() {
            None
        } else {
            Some(args.ask)
        },
        valid: args.valid,
        takes_terms: args.take_terms,
    };
    Ok(MakeQuote::new(args.intent, quote))
}

/// Reads an offer's file as JSON. The node validates its members.
fn read_file(path: &Path) -> Done<Value> {
    let bytes = read_at_most(path, FILE_MAX_BYTES as u64 + 1)?;
    Ok(offer::parse(&bytes).map_err(Failure::from)?)
}
