//! The command `offer`: comparing offers, typing them in, choosing one, and saying whose offers are
//! shown.

use std::path::PathBuf;

use allod_api::{
    BlockDomain, BlockedJson, CancelChoice, ChoicePreviewJson, ChoiceRequest, ChoiceState,
    ChooseOffer, CompareOffers, ComparisonJson, FollowOffers, FollowedJson, ListBlocked,
    ListFollowed, OfferIdJson, PreviewChoice, RemoveTypedOffer, Request, Text, TypeOffer,
    UnblockDomain, UnfollowOffers,
};
use allod_formats::offer::FILE_MAX_BYTES;
use allod_messages::{buying, for_shell};
use clap::{Args, Subcommand};
use itertools::Itertools;

use super::{intent::confirmed, lines};
use crate::{
    files::read_text_at_most,
    selling::{self, SellerCommand},
    terminal::{
        CliError, CliResult, Consent, PagingArgs, Session,
        formatting::{describe_selector, print_delivery_statuses},
        screen::{
            lang, parse_or_print_json, print, print_lines, print_message, print_next_page_hint,
            translate, translate_applicable,
        },
    },
};

#[derive(Args)]
pub struct OfferArgs {
    #[command(subcommand)]
    action: Action,
}

#[derive(Subcommand)]
enum Action {
    List(ListArgs),
    Add(AddArgs),
    Remove {
        offer: String,
    },
    Accept(AcceptArgs),
    Cancel {
        #[arg(value_name = "REQUEST")]
        intent: String,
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
struct ListArgs {
    #[arg(value_name = "REQUEST")]
    intent: String,
    #[arg(long)]
    offline: bool,
    #[command(flatten)]
    page: PagingArgs,
}

#[derive(Args)]
struct AddArgs {
    #[arg(value_name = "REQUEST")]
    intent: String,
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
struct AcceptArgs {
    offer: String,
    #[arg(long, value_name = "PATH")]
    only: Vec<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
    #[arg(long, value_name = "REQUEST")]
    intent: Option<String>,
    #[command(flatten)]
    consent: Consent,
}

pub async fn offer(session: &Session, args: OfferArgs) -> CliResult {
    match args.action {
        Action::Sell(command) => selling::run(session, command).await,
        Action::List(args) => list(session, args).await,
        Action::Add(args) => add(session, args).await,
        Action::Accept(args) => accept(session, args).await,
        Action::Cancel { intent } => {
            session
                .call_and_report(CancelChoice::new(intent), "wishes-cancelled")
                .await
        }
        Action::Remove { offer } => {
            session
                .call_and_report(RemoveTypedOffer { offer }, "wishes-removed")
                .await
        }
        Action::Follow { who, category } => {
            follow(
                session,
                FollowOffers::new(who).categories(category),
                "wishes-follows",
            )
            .await
        }
        Action::Unfollow { who } => {
            follow(session, UnfollowOffers::new(who), "wishes-unfollowed").await
        }
        Action::Followed(page) => {
            session
                .unpaged_listing(ListFollowed::new(), &page)
                .print("wishes-follows-none", |one| {
                    row! {
                        "column-peer" => one.peer,
                        "wishes-column-category" => categories(one),
                        "wishes-column-offers" => one.offers,
                    }
                })
                .await
        }
        Action::Block { domain } => block(session, BlockDomain { domain }, "wishes-blocked").await,
        Action::Unblock { domain } => {
            block(session, UnblockDomain { domain }, "wishes-unblocked").await
        }
        Action::Blocked(page) => {
            session
                .unpaged_listing(ListBlocked::new(), &page)
                .print(
                    "wishes-blocked-none",
                    |one| row! { "wishes-column-site" => one.domain },
                )
                .await
        }
    }
}

fn categories(followed: &FollowedJson) -> String {
    followed
        .categories
        .iter()
        .map(|word| buying::category(lang(), word))
        .join(", ")
}

async fn follow(
    session: &Session,
    request: impl Request<Answer = FollowedJson>,
    done: &str,
) -> CliResult {
    let followed = session.call_or_print_json(request).await?;
    print_message(msg!(
        done,
        peer = &followed.peer,
        categories = categories(&followed)
    ))?;
    print_delivery_statuses(&followed.told)
}

async fn block(
    session: &Session,
    request: impl Request<Answer = BlockedJson>,
    done: &str,
) -> CliResult {
    let BlockedJson { domain } = session.call_or_print_json(request).await?;
    print_message(msg!(done, domain))
}

async fn add(session: &Session, args: AddArgs) -> CliResult {
    let file = args
        .file
        .map(|path| read_text_at_most(&path, FILE_MAX_BYTES as u64 + 1))
        .transpose()?;
    let price = args.price.map(|price| lines::typed_amount(&price));
    let request = TypeOffer {
        price,
        file,
        current: args.current,
        ..TypeOffer::new(&args.intent, &args.from)
    };
    let OfferIdJson { offer } = session.call_or_print_json(request).await?;
    let facts = facts!(offer, from = args.from, id = args.intent);

    print_message(msg!(
        if args.current {
            "wishes-typed-current"
        } else {
            "wishes-typed"
        },
        ..facts
    ))?;
    print_message(msg!("wishes-next-list", ..facts))
}

async fn list(session: &Session, args: ListArgs) -> CliResult {
    let request = CompareOffers {
        id: args.intent,
        offline: args.offline,
    };
    let mut pages = session.unpaged_listing(request, &args.page);
    let items = pages.next_page().await?.unwrap_or_default();
    let mut answer = pages.metadata().clone();
    answer["items"] = items.into();
    if let Some(next) = pages.next_cursor() {
        answer["next"] = next.into();
    }

    let comparison: ComparisonJson = parse_or_print_json(&answer)?;
    for offer in &comparison.items {
        print(&format!("{}\n", lines::offer(offer).join("\n")))?;
    }

    let facts = facts!(id = &comparison.wish.intent, count = comparison.blocked);
    print_lines(comparison.usage.iter().map(lines::usage))?;
    print_lines(
        comparison
            .typed_kwh
            .map(|kwh| translate(msg!("wishes-usage-typed", kwh))),
    )?;
    print_lines(
        buying::estimate_reasons(&comparison.items)
            .into_iter()
            .map(translate),
    )?;
    print_lines(lines::problems(&comparison.markets))?;
    if comparison.blocked > 0 {
        print_message(msg!("wishes-left-out", ..facts))?;
    }

    print_lines(comparison.wish.choice.iter().map(lines::choice))?;
    let is_open = !comparison.wish.has_ended();
    if comparison.items.is_empty() {
        print_message(msg!("wishes-offers-none", ..facts))?;
    }

    match comparison
        .items
        .iter()
        .any(|offer| offer.eligible && !offer.current && offer.takes_terms != Some(false))
    {
        true if is_open => print_message(msg!("wishes-next-choose", ..facts))?,
        false if is_open && comparison.items.len() < 2 => {
            print_message(msg!("wishes-next-type", ..facts))?
        }
        _ => {}
    }

    print_next_page_hint(pages.next_cursor());
    Ok(())
}

async fn accept(session: &Session, args: AcceptArgs) -> CliResult {
    let only = Some(args.only.clone()).filter(|only| !only.is_empty());
    let mut request = ChoiceRequest {
        wish: args.intent.clone(),
        only,
        terms: args.terms.clone(),
        digest: None,
    };
    let preview = session
        .call(PreviewChoice::new(&args.offer, request.clone()))
        .await?;
    check_revealed(&preview, &args)?;

    // Otherwise the route refuses, and says what to do first.
    if preview.missing.is_empty() && (preview.delicate.is_empty() || request.only.is_some()) {
        let question = msg!("wishes-ask-choose", from = lines::seller(&preview.offer));
        confirmed(args.consent, &what_leaves(&preview), question).await?;
    }

    request.wish = Some(preview.wish);
    request.digest = Some(preview.digest);
    let choice = session
        .call_or_print_json(ChooseOffer::new(preview.offer.offer, request))
        .await?;
    print(&lines::choice(&choice))?;
    print_message("wishes-outside")?;
    if choice.state != ChoiceState::Queued {
        print_message(msg!(buying::next_step_id(&choice), peer = &choice.from))?;
    }
    print_message("wishes-next-cancel")
}

/// Refuses unless `--only` names each delicate answer that the company would learn from its
/// criteria.
fn check_revealed(preview: &ChoicePreviewJson, args: &AcceptArgs) -> CliResult {
    let Some(one) = preview
        .reveals
        .iter()
        .find(|one| !args.only.contains(&one.answer))
    else {
        return Ok(());
    };

    // `--only` also limits what is lent, so the hint names all that would have been.
    let lent = if args.only.is_empty() {
        &preview.offer.asks
    } else {
        &args.only
    };
    let paths = std::iter::once(&one.answer).chain(lent.iter().filter(|path| **path != one.answer));
    let mut words = vec![format!("allod offer accept {}", preview.offer.offer)];
    words.extend(paths.map(|path| format!("--only {}", for_shell(path))));
    words.extend(
        args.terms
            .iter()
            .map(|terms| format!("--terms {}", for_shell(terms))),
    );
    words.extend(
        args.intent
            .iter()
            .map(|wish| format!("--intent {}", for_shell(wish))),
    );
    let facts = lines::revealed(&preview.offer, one);
    Err(CliError::usage(msg!(
        "wishes-reveals-unnamed",
        example = words.join(" "),
        ..facts
    )))
}

fn what_leaves(preview: &ChoicePreviewJson) -> Vec<String> {
    let offer = &preview.offer;
    let facts = facts!(
        from = lines::seller(offer),
        purpose = &offer.purpose,
        day = preview.until,
        site = preview.site.as_text(),
        markets = preview.markets.join(", ")
    );
    let mut lines = lines::offer(offer);
    lines.extend(buying::estimate_reasons([offer]).into_iter().map(translate));

    if offer.is_typed() {
        lines.extend([
            translate(msg!("wishes-typed-untold", ..facts)),
            translate("wishes-page-choice-closes"),
        ]);
        return lines;
    }

    let lends = match (preview.values.is_empty(), offer.asks.is_empty()) {
        (true, true) => "wishes-lends-nothing",
        (true, false) => "wishes-lends-none-named",
        (false, _) => "wishes-lends",
    };
    lines.push(translate(msg!(lends, ..facts)));
    lines.extend(preview.values.iter().map(|field| {
        let (_, value) = buying::describe_answer(lang(), &field.path, &field.value);
        lines::row(&describe_selector(&field.path), &value)
    }));
    lines.extend(buying::later_changes_ids(&preview.values).map(|id| translate(msg!(id, ..facts))));
    lines.extend(lines::clauses(&preview.clauses));
    if let Some(name) = &preview.introduced_as {
        lines.push(translate(msg!("wishes-introduced", name, ..facts)));
    }

    let notes = [
        ("wishes-learns-met", !offer.requires.is_empty()),
        ("wishes-asks-site", preview.site.is_some()),
        ("wishes-asks-markets", !preview.markets.is_empty()),
    ];
    lines.extend(translate_applicable(&notes, &facts));
    for one in &preview.reveals {
        lines.push(translate(msg!(
            "wishes-reveals",
            ..lines::revealed(offer, one)
        )));
    }

    lines.extend(preview.watched.iter().map(|one| {
        translate(msg!(
            "wishes-watched",
            market = &one.market,
            peer = one.peer.as_text()
        ))
    }));
    lines.push(translate("wishes-waits"));
    lines
}
