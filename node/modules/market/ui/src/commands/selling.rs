//! The commands `quote received` and `offer sent`, and the other actions of `offer` that are a
//! company's.

use std::path::{Path, PathBuf};

use allod_api::{
    ListOwnOffers, ListReceivedQuoteRequests, MakeQuote, OwnOfferJson, PublishOffer, QuoteInput,
    ReceivedQuoteRequestJson, ReceivedQuoteRequestsJson, Request, ShowReceivedQuoteRequest, Text,
    WithdrawOffer,
};
use allod_cli::{
    files::read_at_most,
    terminal::{
        CliResult, PagingArgs, Row, Session,
        formatting::{fit_cell, safe_text, short_id},
        response,
        row::print_table,
        screen::{
            eprint_unless_json, lang, print, print_lines, print_message, print_next_page_hint,
            print_properties, translate,
        },
    },
};
use allod_finance::offer::{self, FILE_MAX_BYTES};
use allod_messages::relays;
use allod_runtime::failure::Failure;
use clap::{Args, Subcommand};
use itertools::Itertools;
use serde_json::Value;

use crate::wording::selling;

#[derive(Args)]
pub struct QuoteRequestsArgs {
    #[arg(value_name = "REQUEST")]
    #[arg(conflicts_with_all = ["category", "area", "from", "offline", "limit", "after"])]
    quote_request: Option<String>,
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
    quote_request: String,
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

pub async fn quote_requests(session: &Session, args: QuoteRequestsArgs) -> CliResult {
    if let Some(quote_request) = &args.quote_request {
        return print_quote_request(
            &session
                .call_or_print_json(ShowReceivedQuoteRequest::new(quote_request))
                .await?,
        );
    }

    let request = ListReceivedQuoteRequests::new()
        .category(args.category)
        .area(args.area)
        .from(args.from)
        .offline(args.offline);
    let mut pages = session.paged_listing(request, &args.page);
    let quote_requests = pages.fetch_or_print_json().await?;
    print_table(&quote_requests, quote_request_row)?;
    match quote_requests.first() {
        None => print_message("offers-no-quote-requests")?,
        Some(first) => {
            eprint_unless_json(msg!("offers-quote-requests-how", id = &first.quote_request))
        }
    }

    let ReceivedQuoteRequestsJson { behind, cut, .. } = response::parse(pages.metadata())?;
    for relay in behind {
        eprint_unless_json(msg!("offers-behind", relay));
    }
    if cut {
        eprint_unless_json("offers-cut");
    }

    print_next_page_hint(pages.next_cursor());
    Ok(())
}

fn quote_request_row(quote_request: &ReceivedQuoteRequestJson) -> Row {
    let category = relays::category(lang(), &quote_request.category);
    let disclosed = selling::shared_answers(lang(), quote_request);
    row! {
        "offers-column-quote-request" => short_id(&quote_request.quote_request),
        "offers-column-from" => quote_request.peer.clone().unwrap_or_else(|| translate("offers-stranger")),
        "column-what" => format!("{category}, {}", safe_text(&quote_request.area)),
        "offers-column-says" => fit_cell(quote_request.says.as_text()),
        "offers-column-tells" => disclosed.iter().map(|(_, value)| value).join("; "),
        "column-until" => quote_request.until,
        "offers-column-quotes" => quote_request.quotes.len(),
    }
}

fn print_quote_request(quote_request: &ReceivedQuoteRequestJson) -> CliResult {
    let mut lines = quote_request_row(quote_request);
    // The table shortens the quote request's text, which is shown whole here.
    for (column, cell) in &mut lines {
        if *column == "offers-column-says" {
            *cell = safe_text(&quote_request.says);
        }
    }
    print_properties(&lines)?;

    let Some(accepts) = quote_request.accepts_terms else {
        return Ok(());
    };

    print_message(if accepts {
        "offers-terms-accepted"
    } else {
        "offers-terms-open"
    })?;
    for (clause, number) in quote_request.clauses.iter().zip(1..) {
        print(&format!("{number:>3}. {}", clause.text_in(lang())))?;
    }
    Ok(())
}

pub async fn offers(session: &Session, page: PagingArgs) -> CliResult {
    session
        .paged_listing(ListOwnOffers::new(), &page)
        .print("offers-none", offer_row)
        .await
}

fn offer_row(offer: &OwnOfferJson) -> Row {
    let audience = match (&offer.peer, &offer.quote_request) {
        (Some(peer), _) => safe_text(peer),
        (None, Some(quote_request)) => short_id(quote_request),
        (None, None) => translate("offers-everybody"),
    };
    row! {
        "offers-column-offer" => short_id(&offer.offer),
        "offers-column-name" => offer.name,
        "offers-column-for" => audience,
        "offers-column-price" => fit_cell(&selling::price(lang(), &offer.file)),
        "column-state" => selling::state_text(lang(), offer),
        "column-until" => offer.until,
        "offers-column-chosen" => fit_cell(&offer.chosen_by.join(", ")),
    }
}

/// Publishes, withdraws or makes an offer, and prints where it stands.
pub async fn run(session: &Session, command: SellerCommand) -> CliResult {
    let (request, done) = match command {
        SellerCommand::Publish { file } => (
            PublishOffer::new(read_offer_file(&file)?).to_call(),
            "offers-published",
        ),
        SellerCommand::Withdraw { offer } => {
            (WithdrawOffer::new(offer).to_call(), "offers-withdrawn")
        }
        SellerCommand::Make(args) => (to_make_quote(args)?.to_call(), "offers-made"),
    };

    let offer = session.call_or_print_json(request).await?;
    let price = selling::price(lang(), &offer.file);
    print_message(msg!(done, name = &offer.name, id = &offer.offer, price))?;
    print_lines(selling::delivery_sentences(lang(), &offer))?;

    let is_public_and_open = offer.ended.is_none() && offer.peer.is_none();
    let has_no_terms = offer.file["terms"].as_array().is_some_and(Vec::is_empty);
    if is_public_and_open && has_no_terms {
        eprint_unless_json("offers-no-terms");
    }
    Ok(())
}

fn to_make_quote(args: MakeArgs) -> CliResult<MakeQuote> {
    // An offer that is only a price has no file to take a name from.
    let mut name = args.name;
    if name.is_none() && args.price.is_some() {
        name = Some(translate("offers-plain-name"));
    }

    let quote = QuoteInput {
        price: args.price,
        file: args.file.as_deref().map(read_offer_file).transpose()?,
        name,
        asks: if args.ask.is_empty() {
            None
        } else {
            Some(args.ask)
        },
        valid: args.valid,
        takes_terms: args.take_terms,
    };
    Ok(MakeQuote::new(args.quote_request, quote))
}

/// Reads an offer's file as JSON. The node validates its members.
fn read_offer_file(path: &Path) -> CliResult<Value> {
    let bytes = read_at_most(path, FILE_MAX_BYTES as u64 + 1)?;
    Ok(offer::parse(&bytes).map_err(Failure::from)?)
}
