//! Where offers come from: markets, companies whose standing offers the user follows, and blocked web sites.

use allod_api::{
    BlockDomain, BlockedJson, FollowOffers, ListBlocked, ListFollowed, ListPeers, OptionalWord, PeerJson, Request,
    UnblockDomain, UnfollowOffers, WishJson,
};
use allod_messages::buying;
use allod_protocol::{model::market::Category, step::command::PeerState, wire::body::NodeKind};
use maud::{Markup, Render, html};

use super::parts::path;
use crate::framework::{
    Choice, FormData, LINES, Locale, PageContext, PageError, PageResult, Tab, back, bdi, company, company_path,
};

const HERE: &str = "/buy/sources";
const FOLLOW: &str = "/buy/sources/follow";

fn categories(locale: &Locale, words: &[String]) -> Markup {
    locale.list(&Vec::from_iter(words.iter().map(|word| buying::category(locale.lang(), word).render())))
}

pub async fn all(context: PageContext) -> PageResult {
    let blocked = context.items(ListBlocked::new()).await?;
    let followed = context.items(ListFollowed::new()).await?;
    let locale = &context.locale;
    let removal = |action: &str, name: &str, value: &str, id: &str| {
        html! {
            form.end method="post" action=(context.to(action)) {
                input type="hidden" name="remove" value="yes";
                input type="hidden" name="then" value=(HERE);
                button.plain name=(name) value=(value) { (locale.say(id)) span.unseen { " " (bdi(value)) } }
            }
        }
    };
    let content = html! {
        (back("/buy", locale.say("page-place-buy")))
        div.top { h1 { (locale.say("wishes-page-sources")) } }
        section.part {
            h2 { (locale.say("wishes-page-markets")) }
            p { (locale.say("wishes-page-market-how")) }
            p { (locale.link("/settings/markets", "wishes-page-markets-see")) }
        }
        section.part {
            h2 { (locale.say("wishes-page-followed")) }
            @if followed.is_empty() {
                p { (locale.say("wishes-page-followed-none")) }
            } @else {
                ul.ledger {
                    @for one in &followed {
                        li {
                            @let stop = removal(FOLLOW, "peer", &one.peer, "wishes-page-unfollow");
                            div.row { b { (company(&one.peer)) } (stop) }
                            p { (categories(locale, &one.categories)) }
                        }
                    }
                }
            }
        }
        @if !blocked.is_empty() {
            section.part {
                h2 { (locale.say("wishes-page-blocked")) }
                ul.ledger {
                    @for BlockedJson { domain } in &blocked {
                        @let unblock = removal("/buy/sources/block", "domain", domain, "wishes-page-unblock");
                        li { div.row { b { (bdi(domain)) } (unblock) } }
                    }
                }
            }
        }
    };
    Ok(context.screen(Tab::Buy, &locale.text("wishes-page-sources"), &content))
}

pub async fn block_first(context: PageContext, wanted: FormData) -> PageResult {
    let (locale, domain, then) = (&context.locale, wanted.one("domain"), wanted.then());
    let content = html! {
        (back(&then, locale.say("wishes-page-back")))
        (locale.heading(msg!("wishes-page-block-title", peer = domain), "wishes-page-block-what"))
        @let (hidden, yes) = ([("domain", domain), ("then", &then)], locale.say("wishes-page-block"));
        (context.confirm("/buy/sources/block", &hidden, yes, &then, "page-not-now"))
    };
    Ok(context.question(Tab::Buy, &locale.text("wishes-page-block"), &content))
}

pub async fn block(context: PageContext, sent: FormData) -> PageResult {
    let (domain, then) = (sent.one("domain"), sent.then());
    let (call, said) = match sent.some("remove") {
        Some(_) => (UnblockDomain::new(domain).to_call(), "wishes-unblocked"),
        None => (BlockDomain::new(domain).to_call(), "wishes-blocked"),
    };
    context.try_call(call).await.map_err(|error| context.refused(&then, &error))?;
    Ok(context.done(&then, context.locale.say(msg!(said, domain))))
}

/// Follows the ticked categories of a company, or none. With `also`, that one is added to those that she follows.
pub async fn follow(context: PageContext, sent: FormData) -> PageResult {
    let (locale, peer, then) = (&context.locale, sent.one("peer"), sent.then());
    let mut wanted = Vec::from_iter(sent.all("category").into_iter().map(str::to_owned));
    if let Some(also) = sent.some("also") {
        let followed = context.items(ListFollowed::new()).await?;
        wanted.extend(followed.into_iter().filter(|one| one.peer == peer).flat_map(|one| one.categories));
        wanted.retain(|category| category != also);
        wanted.push(also.to_owned());
    }
    let (call, said) = match wanted.is_empty() {
        true => (UnfollowOffers::new(peer).to_call(), "wishes-unfollowed"),
        false => (FollowOffers::new(peer).categories(&wanted).to_call(), "wishes-follows"),
    };
    context.try_call(call).await.map_err(|error| context.refused(&then, &error))?;
    Ok(context.done(&then, locale.say(msg!(said, peer, categories = categories(locale, &wanted)))))
}

/// The line on a wish's screen that asks a connected company for its standing offers. It is empty if none is left.
pub async fn for_a_wish(context: &PageContext, wish: &WishJson) -> Result<Markup, PageError> {
    if !wish.is_open() {
        return Ok(Markup::default());
    }
    let (locale, followed) = (&context.locale, context.items(ListFollowed::new()).await?);
    let mut peers = context.items(ListPeers::new()).await?;
    let is_followed =
        |peer: &str| followed.iter().any(|one| one.peer == peer && one.categories.contains(&wish.category.to_string()));
    peers.retain(|one| one.kind.is(NodeKind::Vendor) && one.state == PeerState::Paired && !is_followed(&one.peer));
    Ok(html! {
        @if !peers.is_empty() {
            li {
                h3.name { (locale.say("wishes-page-way-follow")) }
                p { (locale.say("wishes-page-way-follow-how")) }
                form.actions method="post" action=(context.to(FOLLOW)) {
                    input type="hidden" name="also" value=(wish.category);
                    input type="hidden" name="then" value=(path(&wish.intent).as_str());
                    @for PeerJson { peer, .. } in peers.iter().take(LINES) {
                        button.plain name="peer" value=(peer) { span { (locale.about("wishes-page-follow", peer)) } }
                    }
                }
            }
        }
    })
}

/// The part of a company's screen in which she follows its standing offers.
pub async fn of_company(context: &PageContext, peer: &PeerJson) -> Result<Markup, PageError> {
    let (locale, name) = (&context.locale, &peer.peer);
    let now = context.items(ListFollowed::new()).await?.into_iter().find(|one| one.peer == *name);
    let ticked = now.as_ref().map_or(&[][..], |now| &now.categories);
    let fields = html! {
        input type="hidden" name="peer" value=(name);
        input type="hidden" name="then" value=(company_path(name));
        fieldset {
            legend.label { (locale.about("wishes-page-follow-which", name)) }
            @for word in Category::ALL.map(Category::as_str) {
                (Choice::new("checkbox", "category", &format!("follow-{word}"), word)
                    .checked(ticked.iter().any(|one| one == word))
                    .label(buying::category(locale.lang(), word).render()))
            }
        }
    };
    Ok(html! {
        section.part #offers {
            @if let Some(now) = &now {
                @let categories = categories(locale, ticked);
                p {
                    (locale.say(msg!("wishes-page-following", categories, count = now.offers))) " "
                    (locale.link("/buy", "page-place-buy"))
                }
            }
            @let summary = if now.is_some() { "wishes-page-follow-change" } else { "wishes-page-follow-begin" };
            (context.drawer(locale.say(summary), FOLLOW, "page-save", fields))
        }
    })
}
