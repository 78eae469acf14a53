//! The command `offer`: comparing offers, typing them in, choosing one, and saying whose offers are
//! shown.

use std::path::PathBuf;

use allod_api::{
    BlockDomain, BlockedJson, CancelChoice, ChoicePreviewJson, ChoiceRequest, ChoiceState,
    ChooseOffer, CompareOffers, ComparisonJson, FollowOffers, FollowedJson, ListBlocked,
    ListFollowed, OfferIdJson, PreviewChoice, RemoveTypedOffer, Request, Text, TypeOffer,
    UnblockDomain, UnfollowOffers,
};
use allod_cli::{
    files::read_text_at_most,
    grants::older,
    terminal::{
        CliError, CliResult, Consent, PagingArgs, Row, Session,
        formatting::{describe_selector, print_delivery_statuses},
        row::print_table,
        screen::{
            lang, parse_or_print_json, print, print_lines, print_message, print_next_page_hint,
            translate, translate_applicable,
        },
    },
};
use allod_finance::offer::FILE_MAX_BYTES;
use allod_messages::{answers::describe_answer, for_shell, relays};
use clap::{Args, Subcommand};
use itertools::Itertools;

use super::{
    lines::{choice_status, clause_lines, preview_line, relay_problems},
    normalise_amount,
    offer_row::{company_name, criterion_facts, offer_details, offer_row, price_notes},
};
use crate::{
    commands::selling::{self, SellerCommand},
    wording::buying,
};

#[derive(Subcommand)]
pub enum Action {
    List(ListArgs),
    Add(AddArgs),
    Remove {
        offer: String,
    },
    Accept(AcceptArgs),
    Cancel {
        #[arg(value_name = "REQUEST")]
        quote_request: String,
    },
    Follow {
        who: String,
        #[arg(long)]
        category: Vec<String>,
    },
    Unfollow {
        who: String,
    },
    Followed(PagingArgs),
    Block {
        domain: String,
    },
    Unblock {
        domain: String,
    },
    Blocked(PagingArgs),
    #[command(flatten)]
    Sell(SellerCommand),
}

#[derive(Args)]
pub struct ListArgs {
    #[arg(value_name = "REQUEST")]
    quote_request: String,
    #[arg(long)]
    offline: bool,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Args)]
pub struct AddArgs {
    #[arg(value_name = "REQUEST")]
    quote_request: String,
    #[arg(long, value_name = "NAME")]
    from: String,
    #[arg(long, value_name = "AMOUNT", required = true, conflicts_with = "file")]
    price: Option<String>,
    #[arg(long)]
    file: Option<PathBuf>,
    #[arg(long)]
    current: bool,
}

#[derive(Args)]
pub struct AcceptArgs {
    offer: String,
    #[arg(long, value_name = "PATH")]
    only: Vec<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
    #[arg(long, value_name = "REQUEST")]
    quote_request: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

/// Runs an action of `offer`.
pub async fn offer(session: &Session, action: Action) -> CliResult {
    match action {
        Action::Sell(command) => selling::run(session, command).await,
        Action::List(args) => list(session, args).await,
        Action::Add(args) => add(session, args).await,
        Action::Accept(args) => accept(session, args).await,
        Action::Cancel { quote_request } => {
            let request = CancelChoice::new(quote_request);
            session
                .call_and_report(request, "quote-requests-cancelled")
                .await
        }
        Action::Remove { offer } => {
            let request = RemoveTypedOffer { offer };
            session
                .call_and_report(request, "quote-requests-removed")
                .await
        }
        Action::Follow { who, category } => {
            let request = FollowOffers::new(who).categories(category);
            change_following(session, request, "quote-requests-follows").await
        }
        Action::Unfollow { who } => {
            change_following(
                session,
                UnfollowOffers::new(who),
                "quote-requests-unfollowed",
            )
            .await
        }
        Action::Followed(page) => {
            let followed = session.unpaged_listing(ListFollowed::new(), &page);
            followed
                .print("quote-requests-follows-none", followed_row)
                .await
        }
        Action::Block { domain } => {
            change_blocking(session, BlockDomain { domain }, "quote-requests-blocked").await
        }
        Action::Unblock { domain } => {
            change_blocking(
                session,
                UnblockDomain { domain },
                "quote-requests-unblocked",
            )
            .await
        }
        Action::Blocked(page) => {
            let blocked = session.unpaged_listing(ListBlocked::new(), &page);
            let to_row = |site: &BlockedJson| row! { "quote-requests-column-site" => site.domain };
            blocked.print("quote-requests-blocked-none", to_row).await
        }
    }
}

fn followed_row(followed: &FollowedJson) -> Row {
    row! {
        "column-peer" => followed.peer,
        "quote-requests-column-category" => category_names(followed),
        "quote-requests-column-offers" => followed.offers,
    }
}

fn category_names(followed: &FollowedJson) -> String {
    followed
        .categories
        .iter()
        .map(|word| relays::category(lang(), word))
        .join(", ")
}

async fn change_following(
    session: &Session,
    request: impl Request<Answer = FollowedJson>,
    success_id: &str,
) -> CliResult {
    let followed = session.call_or_print_json(request).await?;
    let categories = category_names(&followed);
    print_message(msg!(success_id, peer = &followed.peer, categories))?;
    print_delivery_statuses(&followed.deliveries)
}

async fn change_blocking(
    session: &Session,
    request: impl Request<Answer = BlockedJson>,
    success_id: &str,
) -> CliResult {
    let BlockedJson { domain } = session.call_or_print_json(request).await?;
    print_message(msg!(success_id, domain))
}

async fn add(session: &Session, args: AddArgs) -> CliResult {
    let file = args
        .file
        .map(|path| read_text_at_most(&path, FILE_MAX_BYTES as u64 + 1))
        .transpose()?;
    let request = TypeOffer {
        price: args.price.as_deref().map(normalise_amount),
        file,
        current: args.current,
        ..TypeOffer::new(&args.quote_request, &args.from)
    };

    let OfferIdJson { offer } = session.call_or_print_json(request).await?;
    let id = if args.current {
        "quote-requests-typed-current"
    } else {
        "quote-requests-typed"
    };
    print_message(msg!(id, offer, from = args.from))
}

async fn list(session: &Session, args: ListArgs) -> CliResult {
    let request = CompareOffers {
        id: args.quote_request,
        offline: args.offline,
    };

    // Unlike other listings, a comparison has members beside its items.
    let mut pages = session.unpaged_listing(request, &args.page);
    let items = pages.next_page().await?.unwrap_or_default();
    let mut answer = pages.metadata().clone();
    answer["items"] = items.into();
    if let Some(next) = pages.next_cursor() {
        answer["next"] = next.into();
    }
    let comparison: ComparisonJson = parse_or_print_json(&answer)?;

    if comparison.items.is_empty() {
        print_message("quote-requests-offers-none")?;
    }
    print_table(&comparison.items, offer_row)?;

    let notes = comparison_notes(&comparison);
    if !notes.is_empty() {
        print("")?;
        print_lines(notes)?;
    }
    print_next_page_hint(pages.next_cursor());
    Ok(())
}

/// What makes a comparison inexact or incomplete, then the state of the choice or the next command.
fn comparison_notes(comparison: &ComparisonJson) -> Vec<String> {
    let ComparisonJson {
        items,
        quote_request,
        ..
    } = comparison;
    let mut notes = price_notes(items);
    if let Some(billed) = &comparison.billed_kwh {
        notes.push(translate(msg!(
            "quote-requests-yearly-on-bill",
            kwh = &billed.value,
            document = &billed.document
        )));
    }
    notes.extend(relay_problems(&comparison.relays));
    if comparison.blocked > 0 {
        notes.push(translate(msg!(
            "quote-requests-left-out",
            count = comparison.blocked
        )));
    }
    notes.extend(quote_request.choice.as_ref().map(choice_status));
    if quote_request.has_ended() {
        return notes;
    }

    let can_choose = items
        .iter()
        .any(|offer| offer.eligible && !offer.current && offer.takes_terms != Some(false));
    if can_choose {
        notes.push(translate("quote-requests-next-choose"));
    } else if items.len() < 2 {
        notes.push(translate(msg!(
            "quote-requests-next-type",
            id = &quote_request.quote_request
        )));
    }
    notes
}

async fn accept(session: &Session, args: AcceptArgs) -> CliResult {
    let mut request = ChoiceRequest {
        quote_request: args.quote_request.clone(),
        only: (!args.only.is_empty()).then(|| args.only.clone()),
        terms: args.terms.clone(),
        ..ChoiceRequest::default()
    };
    let preview = session
        .call(PreviewChoice::new(&args.offer, request.clone()))
        .await?;
    require_revealed_answers_named(&preview, &args)?;

    // The node refuses a choice that is not ready, and says what to do first.
    let is_ready =
        preview.missing.is_empty() && (preview.delicate.is_empty() || request.only.is_some());
    if is_ready {
        let question = msg!(
            "quote-requests-ask-choose",
            from = company_name(&preview.offer)
        );
        let consent = args.consent.require_obtainable()?;
        consent.preview(&choice_preview(&preview))?;
        if consent.has_human_reader() {
            request.end = older::choose_among(&preview.older_loans, consent).await?;
        }
        consent.confirm(question).await?;
    }

    request.quote_request = Some(preview.quote_request);
    request.digest = Some(preview.digest);
    let choice = session
        .call_or_print_json(ChooseOffer::new(preview.offer.offer, request))
        .await?;

    print(&choice_status(&choice))?;
    if choice.state != ChoiceState::Queued {
        print_message(msg!(buying::next_step_id(&choice), peer = &choice.from))?;
    }
    Ok(())
}

/// Refuses unless `--only` names each sensitive answer that the company would learn from its
/// criteria.
fn require_revealed_answers_named(preview: &ChoicePreviewJson, args: &AcceptArgs) -> CliResult {
    let mut revealed = preview.reveals.iter();
    let Some(unnamed) = revealed.find(|criterion| !args.only.contains(&criterion.answer)) else {
        return Ok(());
    };

    // `--only` also limits what is lent, so the hint names all that would have been.
    let lent = if args.only.is_empty() {
        &preview.offer.asks
    } else {
        &args.only
    };
    let mut command = vec![
        format!("allod offer accept {}", preview.offer.offer),
        format!("--only {}", for_shell(&unnamed.answer)),
    ];
    for path in lent.iter().filter(|path| **path != unnamed.answer) {
        command.push(format!("--only {}", for_shell(path)));
    }
    if let Some(terms) = &args.terms {
        command.push(format!("--terms {}", for_shell(terms)));
    }
    if let Some(quote_request) = &args.quote_request {
        command.push(format!("--quote-request {}", for_shell(quote_request)));
    }

    Err(CliError::usage(msg!(
        "quote-requests-reveals-unnamed",
        example = command.join(" "),
        from = company_name(&preview.offer),
        ..criterion_facts(unnamed)
    )))
}

/// The offer in full, and all that choosing it lends or discloses.
fn choice_preview(preview: &ChoicePreviewJson) -> Vec<String> {
    let offer = &preview.offer;
    let mut lines = offer_details(offer);
    lines.extend(price_notes(std::slice::from_ref(offer)));

    if offer.is_typed() {
        lines.push(translate(msg!(
            "quote-requests-typed-untold",
            from = company_name(offer)
        )));
        lines.push(translate("quote-requests-page-choice-closes"));
    } else {
        lines.extend(grant_lines(preview));
        lines.extend(disclosure_lines(preview));
        lines.push(translate("quote-requests-waits"));
    }
    lines
}

/// The values that a choice lends, for how long, and under which terms.
fn grant_lines(preview: &ChoicePreviewJson) -> Vec<String> {
    let offer = &preview.offer;
    let facts = facts!(
        from = company_name(offer),
        purpose = &offer.purpose,
        day = preview.until
    );
    let heading_id = if !preview.values.is_empty() {
        "quote-requests-lends"
    } else if offer.asks.is_empty() {
        "quote-requests-lends-nothing"
    } else {
        "quote-requests-lends-none-named"
    };

    let mut lines = vec![translate(msg!(heading_id, ..facts))];
    for field in &preview.values {
        let (_, value) = describe_answer(lang(), &field.path, &field.value);
        lines.push(preview_line(&describe_selector(&field.path), &value));
    }
    lines.extend(buying::later_changes_ids(&preview.values).map(|id| translate(msg!(id, ..facts))));
    lines.extend(clause_lines(&preview.clauses));
    lines
}

/// What the company, its website and the relays learn from a choice, besides what is lent.
fn disclosure_lines(preview: &ChoicePreviewJson) -> Vec<String> {
    let from = &company_name(&preview.offer);
    let mut lines = Vec::new();
    if let Some(name) = &preview.introduced_as {
        lines.push(translate(msg!("quote-requests-introduced", name, from)));
    }

    let notes = [
        (
            "quote-requests-learns-met",
            !preview.offer.requires.is_empty(),
        ),
        ("quote-requests-asks-site", preview.site.is_some()),
        ("quote-requests-asks-relays", !preview.relays.is_empty()),
    ];
    let facts = facts!(
        from,
        site = preview.site.as_text(),
        relays = preview.relays.join(", ")
    );
    lines.extend(translate_applicable(&notes, &facts));

    for criterion in &preview.reveals {
        lines.push(translate(msg!(
            "quote-requests-reveals",
            from,
            ..criterion_facts(criterion)
        )));
    }
    for usage in &preview.watched {
        let peer = usage.peer.as_text();
        lines.push(translate(msg!(
            "quote-requests-watched",
            relay = &usage.relay,
            peer
        )));
    }
    lines
}
