//! The screen under Settings that lists, adds and removes markets, and what other screens say about
//! them.

use allod_api::{
    AddMarket, FollowMarkets, ListMarkets, ListPeers, MarketJson, PeerJson, RemoveMarket,
};
use allod_messages::markets;
use allod_protocol::model::market::{Category, MarketUrl};
use maud::{Markup, Render, html};
use strum::IntoEnumIterator;

use crate::framework::{
    Choice, Field, FormData, LINES_PER_PAGE, NewsContext, NewsItem, PageContext, PageError,
    PageResult, Rank, Routes, Tab, company_path, parts::*, warning_span,
};

const HERE: &str = "/settings/markets";

/// Reading so many relationships takes half of the time that a screen has.
const PEERS_READ_MAX: u64 = 500;

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, list, add)
        .post("/settings/markets/remove", remove)
        .post("/companies/{peer}/markets", follow)
}

/// The entry on the Settings screen. `reach` is the word of `status`.
pub fn setting(reach: &str) -> Markup {
    html! {
        section.part {
            (subheading("page-markets-title"))
            p { (say(format!("markets-reach-{reach}"))) }
            (link_line(HERE, "page-markets-link"))
        }
    }
}

/// Tells somebody whom others can't reach that a market would help.
pub fn suggestion(why: impl Phrase) -> Markup {
    html! { (why.markup()) " " (link_to(HERE, "page-markets-link")) }
}

/// Says which way a connection takes, or what it lacks.
pub fn way(peer: &PeerJson) -> Markup {
    html! {
        @if let Some(via) = &peer.via {
            (muted_paragraph(say(format!("page-markets-via-{via}"))))
        } @else if peer.needs_market && peer.offered_markets.is_empty() {
            p.soft { (say("page-markets-between")) " " (link_to(HERE, "page-markets-link")) }
        }
    }
}

/// The note that offers the markets which a company has newly named, if they are worth following.
pub fn offer(context: &PageContext, peer: &PeerJson) -> Markup {
    html! {
        @if !peer.offered_markets.is_empty() {
            div.note #offered {
                (bold_line(offer_title(peer)))
                p { (say_about("markets-offered-why", &peer.peer)) }
                (follow_button(context.form_action(follow_path(peer)), peer))
            }
        }
    }
}

/// The same as items of Today.
pub async fn offers(context: &PageContext) -> Result<Vec<NewsItem>, PageError> {
    let overview = context.load_overview().await?;
    let naming = overview
        .companies
        .iter()
        .filter(|(_, company)| company.has_other_markets);
    let names = Vec::from_iter(naming.map(|(name, _)| name.as_str()).take(LINES_PER_PAGE));
    let peers = crate::peers::views(context, &names).await?;

    let reader = NewsContext::for_screen(context);
    let item = |peer: &PeerJson| {
        NewsItem::new(
            Rank::Waits,
            offer_title(peer),
            company_path(&peer.peer),
            say_about("markets-offered-why", &peer.peer),
        )
        .action_control(follow_button(reader.form_action(follow_path(peer)), peer))
        // It comes back once a revocation depends on it.
        .cause(format!(
            "{:?} {}",
            peer.offered_markets,
            peer.untold.is_some()
        ))
        .done_label("page-today-ignore")
    };
    Ok(peers
        .iter()
        .filter(|peer| !peer.offered_markets.is_empty())
        .map(item)
        .collect())
}

fn offer_title(peer: &PeerJson) -> Markup {
    say(msg!(
        "markets-offered",
        peer = &peer.peer,
        market = join_all_names(&peer.offered_markets)
    ))
}

fn follow_path(peer: &PeerJson) -> String {
    format!("{}/markets", company_path(&peer.peer))
}

/// The form holds the addresses that were shown, so that the company can't change them before the
/// tap.
fn follow_button(action: impl Render, peer: &PeerJson) -> Markup {
    html! {
        form method="post" action=(action) {
            @for market in &peer.offered_markets { (hidden_field("market", market)) }
            (secondary_button(html! { span { (say_about("markets-follow", &peer.peer)) } }))
        }
    }
}

async fn follow(context: PageContext, name: String, sent: FormData) -> PageResult {
    let mut markets = sent.values("market");
    let peer = context
        .call_or_redirect(
            FollowMarkets::new(&name, markets.clone()),
            company_path(&name),
        )
        .await?;

    markets.retain(|market| peer.other_markets.iter().all(|left_out| left_out != market));
    let market = join_all_names(&markets);
    Ok(context.redirect_with_success(
        company_path(&name),
        msg!("markets-followed", peer = &name, market),
    ))
}

/// The query's `market` only fills the form.
async fn list(context: PageContext, given: FormData) -> PageResult {
    let markets = context.list_first_page(ListMarkets::new()).await?;
    // Finding the markets that others have named takes reading every relationship.
    let counts = if context.is_company() {
        context.call(allod_api::ShowStatus::new()).await?.peers
    } else {
        None
    };
    let is_large = counts.is_some_and(|peers| peers.paired > PEERS_READ_MAX);
    let peers = if is_large {
        Vec::new()
    } else {
        context.list_first_page(ListPeers::new()).await?
    };
    let by_invitation = markets::named_by_invitations(&markets, &peers);
    let none = if by_invitation.is_empty() && !is_large {
        "page-markets-none"
    } else {
        "page-markets-none-own"
    };

    context.screen(Tab::Settings, "page-markets-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("page-markets-title", if context.is_phone() { "markets-reach-phone" } else { "page-markets-lead" }))
        @if markets.is_empty() {
            (paragraph(none))
            @for market in markets::shipped() {
                p { (msg!("markets-suggested", market = market.as_str())) }
            }
        } @else {
            (ledger(&markets, |market| row(&context, market)))
        }
        @if context.is_company() && markets.len() < 2 { (paragraph("markets-two")) }
        @for (market, names) in &by_invitation {
            p { (msg!("page-markets-by-invitation", market, peers = join_short_list(names))) }
        }
        (form(&context, &given))
    })
}

fn row(context: &PageContext, one: &MarketJson) -> Markup {
    let things = join_full_list(
        one.sells
            .iter()
            .map(|word| say(format!("wishes-category-{word}"))),
    );
    let selling = msg!(
        "page-markets-sells",
        things,
        areas = one.areas.join(", ").render()
    );

    html! {
        div.row {
            h3 { (one.market) }
            (context.remove_button("/settings/markets/remove", "market", &one.market, "page-markets-remove"))
        }
        @if one.online { (paragraph("page-markets-answers")) } @else { (warning_line("page-markets-silent")) }
        @if !one.sells.is_empty() { p { (selling) } }
        @if let Some(proxy) = &one.proxy { (muted_paragraph(msg!("page-markets-through", proxy))) }
    }
}

/// The proxy is never filled in again, since it may hold a password.
fn form(context: &PageContext, given: &FormData) -> Markup {
    let sells = given.values("sells");
    html! {
        form.part method="post" action=(context.form_action(HERE)) data-still {
            (subheading("page-markets-add"))
            (Field::text("market", "page-markets-address", given.value("market")))
            @if context.is_company() {
                fieldset {
                    (legend("page-markets-what"))
                    div.choices {
                        @for word in Category::iter().map(Category::as_str) {
                            (Choice::checkbox("sells", &format!("sells-{word}"), word)
                                .checked(sells.contains(&word))
                                .label(say(format!("wishes-category-{word}"))))
                        }
                    }
                }
                (Field::text("areas", "page-markets-where", given.value("areas")))
            }
            @if !context.is_phone() {
                (collapsible("page-markets-proxy", Field::text("proxy", "page-markets-proxy-address", "")))
            }
            (untitled_note("page-markets-sees"))
            (submit("page-markets-do"))
        }
    }
}

async fn add(mut context: PageContext, sent: FormData) -> PageResult {
    let areas: Vec<_> = sent
        .value("areas")
        .split([',', ' '])
        .filter(|area| !area.is_empty())
        .collect();
    let market = sent.value("market");
    let sells = sent.values("sells");
    let proxy = sent.non_empty("proxy");
    if let Err(error) = context
        .try_call(
            AddMarket::new(market)
                .sells(sells)
                .areas(areas)
                .proxy(proxy),
        )
        .await
    {
        let lost_proxy = proxy
            .map(|_| say("page-markets-proxy-again"))
            .unwrap_or_default();
        context.flash = Some(warning_span(
            html! { (context.refusal_text(&error)?) " " (lost_proxy) },
        ));
        return list(context, sent).await;
    }

    let market = MarketUrl::parse(market)
        .map(|url| url.to_string())
        .unwrap_or_default();
    Ok(context.redirect_with_success(HERE, msg!("markets-added", market = &market)))
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    let market = sent.value("market");
    // Afterwards nothing tells what the market was used for.
    let ours = context.list_first_page(ListMarkets::new()).await?;
    let peers = context.list_first_page(ListPeers::new()).await?;
    let given = context.load_given_grants(None).await?;
    let codes = if context.is_company() {
        context.list_first_page(allod_api::ListCodes::new()).await?
    } else {
        Vec::new()
    };
    context
        .call_or_redirect(RemoveMarket::new(market), HERE)
        .await?;

    let after = context.list_first_page(ListPeers::new()).await?;
    let still_read = markets::peers_still_read(&after, market);
    let unheard = markets::unheard(&after, market);
    let cut_off = markets::peers_cut_off(&peers, &after, market);
    let holders = markets::holders(&cut_off, &peers, &given);
    let said = html! {
        (msg!("markets-removed", market))
        @if !still_read.is_empty() { " " (msg!("markets-still-read", peers = join_short_list(&still_read))) }
        @if !unheard.is_empty() { " " (warning_span(msg!("markets-unheard", peers = join_short_list(&unheard)))) }
        @if !cut_off.is_empty() { " " (msg!("markets-cut-off", peers = join_short_list(&cut_off))) }
        @if !holders.is_empty() { " " (warning_span(msg!("markets-cut-off-lent", peers = join_short_list(&holders)))) }
        @for code in markets::codes_only_at(&codes, market) {
            " " (warning_span(msg!("page-code-dead-now", day = locale().day(&code.made))))
        }
        @if markets::sells_at(&ours, market) { " " (say("markets-removed-selling")) }
    };
    Ok(context.redirect_with_message(HERE, said))
}
