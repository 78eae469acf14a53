//! The command `offer`: comparing offers, typing them in, choosing one, and saying whose offers are shown.

use std::{fs::File, io::Read as _, path::PathBuf};

use allod_formats::offer::FILE_MAX_BYTES;
use clap::{Args, Subcommand};
use serde_json::json;

use super::{
    intent_commands::{confirmed, wish_url},
    json::{BlockedJson, ChoiceJson, ChoicePreviewJson, ComparedJson, ComparisonJson, FollowedJson, OfferIdJson},
    wording,
};
use crate::{
    cli::{CliError, Done, Page, Pages, Screen, Session, answers, forms},
    client::Url,
    features::offers::commands::{self as selling, SellerCommand},
    messages::{Facts, for_shell},
};

#[derive(Args, Debug)]
pub struct OfferArgs {
    #[command(subcommand)]
    action: Action,
}

#[derive(Subcommand, Debug)]
enum Action {
    List(ListArgs),
    Add(AddArgs),
    Remove {
        offer: String,
    },
    Accept(AcceptArgs),
    Cancel {
        #[arg(value_name = "WISH")]
        intent: String,
    },
    Follow {
        #[arg(value_name = "WHO")]
        who: String,
        #[arg(long)]
        category: Vec<String>,
    },
    Unfollow {
        #[arg(value_name = "WHO")]
        who: String,
    },
    Followed(Page),
    Block {
        domain: String,
    },
    Unblock {
        domain: String,
    },
    Blocked(Page),
    #[command(flatten)]
    Sell(SellerCommand),
}

#[derive(Args, Debug)]
struct ListArgs {
    #[arg(value_name = "WISH")]
    intent: String,
    #[arg(long)]
    offline: bool,
    #[command(flatten)]
    page: Page,
}

#[derive(Args, Debug)]
struct AddArgs {
    #[arg(value_name = "WISH")]
    intent: String,
    #[arg(long, value_name = "NAME")]
    from: String,
    #[arg(long, value_name = "AMOUNT", required = true, conflicts_with = "file")]
    price: Option<String>,
    #[arg(long, value_name = "FILE")]
    file: Option<PathBuf>,
    #[arg(long)]
    current: bool,
}

#[derive(Args, Debug)]
struct AcceptArgs {
    offer: String,
    #[arg(long, value_name = "PATH")]
    only: Vec<String>,
    #[arg(long, value_name = "REF")]
    terms: Option<String>,
    #[arg(long, value_name = "WISH")]
    intent: Option<String>,
    #[arg(long, short)]
    yes: bool,
}

pub async fn offer(session: &Session, args: OfferArgs) -> Done {
    let (blocked, peer) = (Url::new("/v1/blocked"), |who: &str| Url::new("/v1/peers").part(who));
    match args.action {
        Action::Sell(command) => selling::run(session, command).await,
        Action::List(args) => list(session, args).await,
        Action::Add(args) => add(session, args).await,
        Action::Accept(args) => accept(session, args).await,
        Action::Cancel { intent } => {
            session.order(&wish_url(&intent).word("cancel"), json!({}), "wishes-cancelled", &Facts::none()).await
        }
        Action::Remove { offer } => {
            session.order(&offer_url(&offer).word("remove"), json!({}), "wishes-removed", &Facts::none()).await
        }
        Action::Follow { who, category } => {
            follow(session, peer(&who).word("follow"), json!({ "categories": category }), "wishes-follows").await
        }
        Action::Unfollow { who } => follow(session, peer(&who).word("unfollow"), json!({}), "wishes-unfollowed").await,
        Action::Followed(page) => {
            let row = |screen: &Screen, one: &FollowedJson| {
                vec![
                    ("column-peer", forms::text(&one.peer)),
                    ("wishes-column-category", categories(screen, one)),
                    ("wishes-column-offers", one.offers.to_string()),
                ]
            };
            Pages::whole(session, Url::new("/v1/followed"), &page).show(row, "wishes-follows-none").await
        }
        Action::Block { domain } => block(session, blocked, domain, "wishes-blocked").await,
        Action::Unblock { domain } => block(session, blocked.word("remove"), domain, "wishes-unblocked").await,
        Action::Blocked(page) => {
            let row = |_: &Screen, one: &BlockedJson| vec![("wishes-column-site", forms::text(&one.domain))];
            Pages::whole(session, blocked, &page).show(row, "wishes-blocked-none").await
        }
    }
}

fn offer_url(offer: &str) -> Url {
    Url::new("/v1/compared").part(offer)
}

fn categories(screen: &Screen, followed: &FollowedJson) -> String {
    forms::texts(&Vec::from_iter(followed.categories.iter().map(|word| wording::category(screen.lang(), word))))
}

async fn follow(session: &Session, url: Url, request: serde_json::Value, done: &str) -> Done {
    let screen = &session.screen;
    let Some(followed) = screen.json_or::<FollowedJson>(&session.post(&url, request).await?)? else { return Ok(()) };
    screen.say(done, &Facts::none().text("peer", &followed.peer).text("categories", categories(screen, &followed)))?;
    forms::say_told(screen, &followed.told)
}

async fn block(session: &Session, url: Url, domain: String, done: &str) -> Done {
    let answer = session.post(&url, json!({ "domain": domain })).await?;
    session.screen.json_or_say(&answer, done, &Facts::of_json(&answer))
}

async fn add(session: &Session, args: AddArgs) -> Done {
    let read = |path: PathBuf| {
        let mut text = String::new();
        let read = File::open(&path).and_then(|file| file.take(FILE_MAX_BYTES as u64 + 1).read_to_string(&mut text));
        read.map(|_| text).map_err(|error| CliError::file(&path, &error))
    };
    let (screen, file) = (&session.screen, args.file.map(read).transpose()?);
    let price = args.price.map(|price| wording::typed_amount(screen, &price));
    let request = json!({ "from": args.from, "price": price, "file": file, "current": args.current });
    let answer = session.post(&wish_url(&args.intent).word("offers"), request).await?;
    let Some(OfferIdJson { offer }) = screen.json_or(&answer)? else { return Ok(()) };
    let facts = Facts::none().text("offer", offer).text("from", args.from).text("id", args.intent);
    screen.say(if args.current { "wishes-typed-current" } else { "wishes-typed" }, &facts)?;
    screen.say("wishes-next-list", &facts)
}

async fn list(session: &Session, args: ListArgs) -> Done {
    let url = wish_url(&args.intent).word("offers").with_some("offline", args.offline.then_some("true"));
    let (screen, mut pages) = (&session.screen, Pages::whole(session, url, &args.page));
    let items = pages.next().await?.unwrap_or_default();
    let mut answer = pages.about.take();
    answer["items"] = items.into();
    if let Some(next) = pages.rest() {
        answer["next"] = next.into();
    }
    let Some(comparison) = screen.json_or::<ComparisonJson>(&answer)? else { return Ok(()) };
    for offer in &comparison.items {
        screen.print(&format!("{}\n", wording::offer(screen, offer).join("\n")))?;
    }
    let facts = Facts::none().text("id", &comparison.wish.intent).number("count", comparison.blocked);
    if let Some(usage) = &comparison.usage {
        screen.print(&wording::usage(screen, usage))?;
    }
    wording::problems(screen, &comparison.markets).try_for_each(|line| screen.print(&line))?;
    if comparison.blocked > 0 {
        screen.say("wishes-left-out", &facts)?;
    }
    if let Some(choice) = &comparison.wish.choice {
        screen.print(&wording::choice(screen, choice))?;
    }
    let is_open = !matches!(comparison.wish.state.as_str(), "chosen" | "closed");
    let can_be_chosen = |offer: &ComparedJson| offer.eligible && offer.takes_terms == Some(true);
    if comparison.items.is_empty() {
        screen.say("wishes-offers-none", &facts)?;
    }
    match comparison.items.iter().any(can_be_chosen) {
        true if is_open => screen.say("wishes-next-choose", &facts)?,
        false if is_open && comparison.items.len() < 2 => screen.say("wishes-next-type", &facts)?,
        _ => {}
    }
    screen.note_more(pages.rest());
    Ok(())
}

async fn accept(session: &Session, args: AcceptArgs) -> Done {
    let (screen, only) = (&session.screen, Some(&args.only).filter(|only| !only.is_empty()));
    let mut request = json!({ "wish": args.intent, "only": only, "terms": args.terms });
    let answer = session.post(&offer_url(&args.offer).word("preview"), request.clone()).await?;
    let preview: ChoicePreviewJson = answers::read(&answer)?;
    (request["wish"], request["digest"]) = (preview.wish.clone().into(), preview.digest.clone().into());
    check_revealed(screen, &preview, &args)?;
    // Otherwise the route refuses, and says what to do first.
    if preview.missing.is_empty() && (preview.delicate.is_empty() || only.is_some()) {
        let facts = Facts::none().text("from", wording::seller(&preview.offer));
        confirmed(session, args.yes, &what_leaves(screen, &preview), "wishes-ask-choose", &facts).await?;
    }
    let answer = session.post(&offer_url(&preview.offer.offer).word("accept"), request).await?;
    let Some(choice) = screen.json_or::<ChoiceJson>(&answer)? else { return Ok(()) };
    screen.print(&wording::choice(screen, &choice))?;
    screen.say("wishes-outside", &Facts::none())
}

/// Refuses unless `--only` names each delicate answer that the company would learn from its criteria.
fn check_revealed(screen: &Screen, preview: &ChoicePreviewJson, args: &AcceptArgs) -> Done {
    let Some(one) = preview.reveals.iter().find(|one| !args.only.contains(&one.answer)) else { return Ok(()) };
    // `--only` also limits what is lent, so the hint names all that would have been.
    let lent = if args.only.is_empty() { &preview.offer.asks } else { &args.only };
    let paths = std::iter::once(&one.answer).chain(lent.iter().filter(|path| **path != one.answer));
    let mut words = vec![format!("allod offer accept {}", preview.offer.offer)];
    words.extend(paths.map(|path| format!("--only {}", for_shell(path))));
    words.extend(args.terms.iter().map(|terms| format!("--terms {}", for_shell(terms))));
    words.extend(args.intent.iter().map(|wish| format!("--intent {}", for_shell(wish))));
    let facts = wording::revealed(screen, &preview.offer, one).text("example", words.join(" "));
    Err(CliError::usage("wishes-reveals-unnamed", facts))
}

fn what_leaves(screen: &Screen, preview: &ChoicePreviewJson) -> Vec<String> {
    let offer = &preview.offer;
    let facts = Facts::none()
        .text("from", wording::seller(offer))
        .text("purpose", &offer.purpose)
        .text("day", screen.time(&preview.until))
        .text("site", preview.site.clone().unwrap_or_default())
        .text("markets", preview.markets.join(", "));
    let mut lines = wording::offer(screen, offer);
    let lends = match (preview.values.is_empty(), offer.asks.is_empty()) {
        (true, true) => "wishes-lends-nothing",
        (true, false) => "wishes-lends-none-named",
        (false, _) => "wishes-lends",
    };
    lines.push(screen.text(lends, &facts));
    lines.extend(preview.values.iter().map(|field| {
        let (_, value) = wording::answer(screen.lang(), &field.path, &field.value);
        wording::row(screen, &forms::thing(screen, &field.path), &value)
    }));
    lines.extend(wording::later_changes(&preview.values).map(|id| screen.text(id, &facts)));
    lines.extend(wording::clauses(screen, &preview.clauses));
    if let Some(name) = &preview.introduced_as {
        lines.push(screen.text("wishes-introduced", &facts.clone().text("name", name)));
    }
    let notes = [
        ("wishes-learns-met", !offer.requires.is_empty()),
        ("wishes-asks-site", preview.site.is_some()),
        ("wishes-asks-markets", !preview.markets.is_empty()),
    ];
    lines.extend(notes.iter().filter(|(_, applies)| *applies).map(|(id, _)| screen.text(id, &facts)));
    for one in &preview.reveals {
        lines.push(screen.text("wishes-reveals", &wording::revealed(screen, offer, one)));
    }
    lines.extend(preview.watched.iter().map(|one| {
        let facts = Facts::none().text("market", &one.market).text("peer", one.peer.clone().unwrap_or_default());
        screen.text("wishes-watched", &facts)
    }));
    lines.push(screen.word("wishes-waits"));
    lines
}
