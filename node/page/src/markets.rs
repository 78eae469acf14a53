//! The screen under Settings that lists, adds and removes markets, and what other screens say about them.

use allod_api::{
    AddMarket, GrantDirection, ListGrants, ListMarkets, ListPeers, MarketJson, PeerJson, RemoveMarket, Url,
};
use allod_messages::markets;
use allod_protocol::model::market::{Category, MarketUrl};
use axum::Router;
use maud::{Markup, html};

use crate::framework::{
    Choice, Field, FormData, Locale, Page, PageContext, PageResult, Tab, back, get_post, late, post,
};

const HERE: &str = "/settings/markets";

pub fn routes() -> Router<Page> {
    Router::new().route(HERE, get_post(list, add)).route("/settings/markets/remove", post(remove))
}

/// The entry on the Settings screen. `reach` is the word of `status`.
pub fn setting(locale: &Locale, reach: &str) -> Markup {
    html! {
        section.part {
            h2 { (locale.say("page-markets-title")) }
            p { (locale.say(format!("markets-reach-{reach}"))) }
            p { (locale.link(HERE, "page-markets-link")) }
        }
    }
}

/// Tells somebody whom others can't reach that a market would help.
pub fn suggestion(locale: &Locale) -> Markup {
    html! { (locale.say("page-markets-needed")) " " (locale.link(HERE, "page-markets-link")) }
}

/// Says which way a connection takes, or what it lacks.
pub fn way(locale: &Locale, peer: &PeerJson) -> Markup {
    html! {
        @if let Some(via) = &peer.via {
            p.soft { (locale.say(format!("page-markets-via-{via}"))) }
        } @else if let Some(market) = peer.other_markets.first().filter(|_| peer.needs_market) {
            p.soft {
                (locale.say(msg!("page-markets-theirs", market)))
                " " (locale.link(Url::new(HERE).with("market", market).as_str(), "page-markets-link"))
            }
        } @else if peer.needs_market {
            p.soft { (locale.say("page-markets-between")) " " (locale.link(HERE, "page-markets-link")) }
        }
    }
}

/// The query's `market` only fills the form.
async fn list(context: PageContext, given: FormData) -> PageResult {
    let (markets, locale) = (context.items(ListMarkets::new()).await?, &context.locale);
    let peers = context.items(ListPeers::new()).await?;
    let by_invitation = markets::by_invitation(&markets, &peers);
    let none = if by_invitation.is_empty() { "page-markets-none" } else { "page-markets-none-own" };
    let content = html! {
        (back("/settings", locale.say("page-place-settings")))
        (locale.heading("page-markets-title", "page-markets-lead"))
        @if markets.is_empty() {
            p { (locale.say(none)) }
            @for market in markets::shipped() {
                p { (locale.say(msg!("markets-suggested", market = market.as_str()))) }
            }
        } @else {
            ul.ledger { @for market in &markets { (row(&context, market)) } }
        }
        @for (market, names) in &by_invitation {
            p { (locale.say(msg!("page-markets-by-invitation", market, peers = some_of(locale, names)))) }
        }
        (form(&context, &given))
    };
    Ok(context.screen(Tab::Settings, &locale.text("page-markets-title"), &content))
}

fn some_of(locale: &Locale, names: &[String]) -> Markup {
    let names: Vec<Markup> = names.iter().map(|name| html! { (name) }).collect();
    locale.some_of(&names)
}

fn row(context: &PageContext, one: &MarketJson) -> Markup {
    let locale = &context.locale;
    let sells: Vec<_> = one.sells.iter().map(|word| locale.say(format!("wishes-category-{word}"))).collect();
    let selling = msg!("page-markets-sells", things = locale.list(&sells), areas = html! { (one.areas.join(", ")) });
    html! {
        li {
            div.row {
                h3 { (one.market) }
                form.end method="post" action=(context.to("/settings/markets/remove")) {
                    button.plain name="market" value=(one.market) {
                        (locale.say("page-markets-remove")) span.unseen { " " (one.market) }
                    }
                }
            }
            @if one.online {
                p { (locale.say("page-markets-answers")) }
            } @else {
                p.late { (locale.say("page-markets-silent")) }
            }
            @if !sells.is_empty() { p { (locale.say(selling)) } }
            @if let Some(proxy) = &one.proxy {
                p.soft { (locale.say(msg!("page-markets-through", proxy))) }
            }
        }
    }
}

/// The proxy is never filled in again, since it may hold a password.
fn form(context: &PageContext, given: &FormData) -> Markup {
    let (locale, sells) = (&context.locale, given.all("sells"));
    html! {
        form.part method="post" action=(context.to(HERE)) data-still {
            h2 { (locale.say("page-markets-add")) }
            (Field::text("market", locale.say("page-markets-address"), given.one("market")))
            @if context.is_company() {
                fieldset {
                    legend { (locale.say("page-markets-what")) }
                    div.choices {
                        @for word in Category::ALL.map(Category::as_str) {
                            (Choice::new("checkbox", "sells", &format!("sells-{word}"), word)
                                .checked(sells.contains(&word))
                                .label(locale.say(format!("wishes-category-{word}"))))
                        }
                    }
                }
                (Field::text("areas", locale.say("page-markets-where"), given.one("areas")))
            }
            details {
                summary { (locale.say("page-markets-proxy")) }
                div.opened { (Field::text("proxy", locale.say("page-markets-proxy-address"), "")) }
            }
            div.note { p { (locale.say("page-markets-sees")) } }
            (locale.submit("page-markets-do"))
        }
    }
}

async fn add(mut context: PageContext, sent: FormData) -> PageResult {
    let areas: Vec<_> = sent.one("areas").split([',', ' ']).filter(|area| !area.is_empty()).collect();
    let (market, sells, proxy) = (sent.one("market"), sent.all("sells"), sent.some("proxy"));
    if let Err(error) = context.try_call(AddMarket::new(market).sells(sells).areas(areas).proxy(proxy)).await {
        let lost_proxy = proxy.map(|_| context.locale.say("page-markets-proxy-again")).unwrap_or_default();
        context.said = Some(late(html! { (context.refusal(&error)?) " " (lost_proxy) }));
        return list(context, sent).await;
    }
    let market = MarketUrl::parse(market).map(|url| url.to_string()).unwrap_or_default();
    Ok(context.done(HERE, context.locale.say(msg!("markets-added", market = &market))))
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let market = sent.one("market");
    // Afterwards nothing tells what the market was used for.
    let ours = context.items(ListMarkets::new()).await?;
    let peers = context.items(ListPeers::new()).await?;
    let given = context.all(ListGrants::new().direction(GrantDirection::Given)).await?;
    let removed = context.try_call(RemoveMarket::new(market)).await;
    removed.map_err(|error| context.refused(HERE, &error))?;
    let (locale, cut_off) = (&context.locale, markets::only_at(&peers, market));
    let holders = markets::holders(&cut_off, &peers, &given);
    let about = |id: &str, names: &[String]| locale.say(msg!(id, peers = some_of(locale, names)));
    let said = html! {
        (locale.say(msg!("markets-removed", market)))
        @if !cut_off.is_empty() { " " (about("markets-cut-off", &cut_off)) }
        @if !holders.is_empty() { " " (late(about("markets-cut-off-lent", &holders))) }
        @if markets::sells_at(&ours, market) { " " (locale.say("markets-removed-selling")) }
    };
    Ok(context.tell(HERE, said))
}
