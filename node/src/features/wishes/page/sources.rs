//! Where offers come from: her markets, the companies whose standing offers she follows, and blocked web sites.

use allod_protocol::model::market::Category;
use maud::{Markup, Render, html};
use serde_json::json;

use super::parts::{is_open, path};
use crate::{
    api::json::{PeerJson, Text},
    client::Url,
    features::wishes::{
        json::{BlockedJson, FollowedJson, WishJson},
        wording,
    },
    page::{Choice, LINES, Locale, PageContext, Sent, Shown, Tab, Trouble, back, bdi, company, company_path},
};

const HERE: &str = "/buy/sources";
const FOLLOW: &str = "/buy/sources/follow";

async fn followed(context: &PageContext) -> Result<Vec<FollowedJson>, Trouble> {
    context.items(&Url::new("/v1/followed")).await
}

fn categories(locale: &Locale, words: &[String]) -> Markup {
    locale.list(&Vec::from_iter(words.iter().map(|word| wording::category(locale.lang(), word).render())))
}

pub async fn all(context: PageContext) -> Shown {
    let blocked: Vec<BlockedJson> = context.items(&Url::new("/v1/blocked")).await?;
    let followed = followed(&context).await?;
    let locale = &context.locale;
    let removal = |action: &str, name: &str, value: &str, id: &str| {
        html! {
            form.end method="post" action=(context.to(action)) {
                input type="hidden" name="remove" value="yes";
                input type="hidden" name="then" value=(HERE);
                button.plain name=(name) value=(value) { (locale.word(id)) span.unseen { " " (bdi(value)) } }
            }
        }
    };
    let content = html! {
        (back("/buy", locale.word("page-place-buy")))
        div.top { h1 { (locale.word("wishes-page-sources")) } }
        section.part {
            h2 { (locale.word("wishes-page-markets")) }
            p { (locale.word("wishes-page-market-how")) }
            p { a href="/settings/markets" { (locale.word("wishes-page-markets-see")) } }
        }
        section.part {
            h2 { (locale.word("wishes-page-followed")) }
            @if followed.is_empty() {
                p { (locale.word("wishes-page-followed-none")) }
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
                h2 { (locale.word("wishes-page-blocked")) }
                ul.ledger {
                    @for BlockedJson { domain } in &blocked {
                        @let unblock = removal("/buy/sources/block", "domain", domain, "wishes-page-unblock");
                        li { div.row { b { (bdi(domain)) } (unblock) } }
                    }
                }
            }
        }
    };
    Ok(context.screen(Tab::Buy, &locale.text("wishes-page-sources", []), &content))
}

pub async fn block_first(context: PageContext, wanted: Sent) -> Shown {
    let (locale, domain, then) = (&context.locale, wanted.one("domain"), wanted.then());
    let content = html! {
        (back(&then, locale.word("wishes-page-back")))
        div.top {
            h1 { (locale.about("wishes-page-block-title", domain)) }
            p.lead { (locale.word("wishes-page-block-what")) }
        }
        @let (hidden, yes) = ([("domain", domain), ("then", &then)], locale.word("wishes-page-block"));
        (context.confirm("/buy/sources/block", &hidden, yes, &then, "page-not-now"))
    };
    Ok(context.question(Tab::Buy, &locale.text("wishes-page-block", []), &content))
}

pub async fn block(context: PageContext, sent: Sent) -> Shown {
    let (route, said) = match sent.some("remove") {
        Some(_) => ("/v1/blocked/remove", "wishes-unblocked"),
        None => ("/v1/blocked", "wishes-blocked"),
    };
    let (domain, then) = (sent.one("domain"), sent.then());
    let changed = context.try_post(&Url::new(route), json!({ "domain": domain })).await;
    changed.map_err(|error| context.refused(&then, &error))?;
    Ok(context.done(&then, context.locale.say(said, [("domain", domain.into())])))
}

/// Follows the ticked categories of a company, or none. With `also`, that one is added to those that she follows.
pub async fn follow(context: PageContext, sent: Sent) -> Shown {
    let (locale, peer, then) = (&context.locale, sent.one("peer"), sent.then());
    let mut wanted = Vec::from_iter(sent.all("category").into_iter().map(str::to_owned));
    if let Some(also) = sent.some("also") {
        wanted.extend(
            followed(&context).await?.into_iter().filter(|one| one.peer == peer).flat_map(|one| one.categories),
        );
        wanted.retain(|category| category != also);
        wanted.push(also.to_owned());
    }
    let (step, said, body) = match wanted.is_empty() {
        true => ("unfollow", "wishes-unfollowed", json!({})),
        false => ("follow", "wishes-follows", json!({ "categories": wanted })),
    };
    let changed = context.try_post(&Url::new("/v1/peers").part(peer).word(step), body).await;
    changed.map_err(|error| context.refused(&then, &error))?;
    Ok(context
        .done(&then, locale.say(said, [("peer", peer.into()), ("categories", categories(locale, &wanted).into())])))
}

/// The line on a wish's screen that asks a connected company for its standing offers. It is empty if none is left.
pub async fn for_a_wish(context: &PageContext, wish: &WishJson) -> Result<Markup, Trouble> {
    if !is_open(wish) {
        return Ok(Markup::default());
    }
    let (locale, followed) = (&context.locale, followed(context).await?);
    let mut peers: Vec<PeerJson> = context.items(&Url::new("/v1/peers")).await?;
    let is_followed =
        |peer: &str| followed.iter().any(|one| one.peer == peer && one.categories.contains(&wish.category));
    peers.retain(|one| one.kind.as_text() == "vendor" && one.state == "paired" && !is_followed(&one.peer));
    Ok(html! {
        @if !peers.is_empty() {
            li {
                h3.name { (locale.word("wishes-page-way-follow")) }
                p { (locale.word("wishes-page-way-follow-how")) }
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
pub async fn of_company(context: &PageContext, peer: &PeerJson) -> Result<Markup, Trouble> {
    let (locale, name) = (&context.locale, &peer.peer);
    let now = followed(context).await?.into_iter().find(|one| one.peer == *name);
    let ticked = now.as_ref().map_or(&[][..], |now| &now.categories);
    let fields = html! {
        input type="hidden" name="peer" value=(name);
        input type="hidden" name="then" value=(company_path(name));
        fieldset {
            legend.label { (locale.about("wishes-page-follow-which", name)) }
            @for word in Category::ALL.map(Category::as_str) {
                (Choice::new("checkbox", "category", &format!("follow-{word}"), word)
                    .checked(ticked.iter().any(|one| one == word))
                    .label(wording::category(locale.lang(), word).render()))
            }
        }
    };
    Ok(html! {
        section.part #offers {
            @if let Some(now) = &now {
                @let parts = [("categories", categories(locale, ticked).into()), ("count", now.offers.into())];
                p {
                    (locale.say("wishes-page-following", parts)) " "
                    a href="/buy" { (locale.word("page-place-buy")) }
                }
            }
            @let summary = if now.is_some() { "wishes-page-follow-change" } else { "wishes-page-follow-begin" };
            (context.drawer(locale.word(summary), FOLLOW, "page-save", fields))
        }
    })
}
