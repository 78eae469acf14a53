//! The screen under Settings that lists, adds and removes markets, and what other screens say about
//! them.

use allod_api::{
    AcceptedMarketJson, AddMarket, FollowMarkets, ListAcceptedMarkets, ListCodes, ListMarkets,
    ListPeers, MarketJson, PeerJson, RemoveAcceptedMarket, RemoveMarket, ShowStatus, Text, Word,
};
use allod_messages::{markets, selling};
use allod_protocol::{
    model::market::{Category, MarketUrl},
    step::command::Via,
};
use maud::{Markup, Render, html};
use strum::IntoEnumIterator;

use crate::framework::{
    Choice, Field, FormData, LINES_PER_PAGE, NewsItem, PageContext, PageError, PageResult, Rank,
    Routes, Tab, bdi, company_path, parts::*, warning_span,
};

const HERE: &str = "/settings/markets";

/// Reading so many relationships takes half of the time that a screen has.
const PEERS_READ_MAX: u64 = 500;

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, list, add)
        .post("/settings/markets/remove", remove)
        .post("/settings/markets/login", log_in)
        .post("/settings/markets/ask-again", ask_again)
        .post("/companies/{peer}/markets", follow)
}

/// The entry on the Settings screen. `reach` is the word of `status`, or `phone`.
pub fn setting(reach: &str) -> Markup {
    let state = match reach {
        "phone" => "markets-reach-phone",
        "direct" => "markets-reach-direct",
        "market" => "markets-reach-market",
        _ => "markets-reach-none",
    };
    let row = Row::new("page-markets-title")
        .badge(icon_badge(Tone::Plain, Icon::Shop))
        .line(state)
        .action(row_link(HERE, "page-open", say("page-markets-title")));
    card(rows([row]))
}

/// Tells somebody whom others can't reach that a market would help.
pub fn suggestion(why: impl Phrase) -> Markup {
    html! { (why.markup()) " " (link_to(HERE, "page-markets-link")) }
}

/// Says which way a connection takes, or what it lacks.
pub fn way(peer: &PeerJson) -> Markup {
    html! {
        @match peer.via.as_ref().and_then(Word::known) {
            Some(Via::Direct) => (footnote("page-markets-via-direct")),
            Some(Via::Market) => (footnote("page-markets-via-market")),
            None => @if peer.needs_market && peer.offered_markets.is_empty() {
                (footnote(suggestion("page-markets-between")))
            },
        }
    }
}

/// The notice that offers the markets which a company has newly named, if they are worth following.
pub fn offer(context: &PageContext, peer: &PeerJson) -> Option<Notice> {
    if peer.offered_markets.is_empty() {
        return None;
    }

    // The form holds the addresses that were shown, so that the company can't change them before
    // the tap.
    let form = html! {
        @for market in &peer.offered_markets { (hidden_field("market", market)) }
        (row_button("markets-follow", bdi(&peer.peer)))
    };
    let notice = Notice::new(
        Icon::Mail,
        html! { (say("markets-offered-why")) " " (say("page-markets-sees")) },
    )
    .title(offer_title(peer))
    .action(context.post_form(format!("{}/markets", company_path(&peer.peer)), form));
    Some(notice)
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

    let item = |peer: &PeerJson| {
        let path = company_path(&peer.peer);
        NewsItem::new(Rank::Waits, bdi(&peer.peer), &path, offer_title(peer))
            .sent_by(&peer.peer)
            .icon(Icon::Mail)
            .action(path, "label-review")
            // It comes back once a revocation depends on it.
            .cause(format!(
                "{:?} {}",
                peer.offered_markets,
                peer.untold.is_some()
            ))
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
        market = join_all_names(&peer.offered_markets)
    ))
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
        context.call(ShowStatus::new()).await?.peers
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

    let own_rows = markets.iter().map(|market| market_row(&context, market));
    let invited_rows = by_invitation.iter().map(|(market, names)| {
        Row::new(market.render())
            .badge(icon_badge(Tone::Plain, Icon::Mail))
            .line(msg!(
                "page-markets-by-invitation",
                peers = join_short_list(names)
            ))
    });
    let all_rows = rows(own_rows.chain(invited_rows));
    let list = if all_rows.0.is_empty() {
        empty_state(Icon::Mail, "page-markets-none", Markup::default())
    } else {
        all_rows
    };
    let line = if context.is_phone() {
        "markets-reach-phone"
    } else {
        "page-markets-lead"
    };

    let accepted = load_accepted_card(&context).await?;
    let ours = html! { (login_cards(&context, &markets)) (card(list)) (accepted) };
    context.screen(Tab::Settings, "page-markets-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("page-markets-title", line))
        @if context.is_company() && markets.len() < 2 { (Notice::new(Icon::Mail, "markets-two")) }
        (even_sides(ours, render_add_form(&context, &given, markets.is_empty())))
    })
}

/// Loads the card with the markets that a code may name without a further question.
async fn load_accepted_card(context: &PageContext) -> Result<Card, PageError> {
    let mut accepted = Vec::new();
    if !context.is_company() {
        accepted = context.list_first_page(ListAcceptedMarkets::new()).await?;
    }

    let row = |AcceptedMarketJson { market }: &AcceptedMarketJson| {
        let button = row_button("page-markets-ask-again", bdi(market));
        let form = html! { (hidden_field("market", market)) (button) };
        Row::new(bdi(market)).action(context.post_form("/settings/markets/ask-again", form))
    };
    Ok(Card::new("page-markets-accepted").part(rows(accepted.iter().map(row))))
}

async fn ask_again(context: PageContext, sent: FormData) -> PageResult {
    let request = RemoveAcceptedMarket::new(sent.value("market"));
    context.call_or_redirect(request, HERE).await?;
    Ok(context.redirect_with_success(HERE, "page-markets-will-ask"))
}

fn market_row(context: &PageContext, market: &MarketJson) -> Row {
    let remove =
        html! { (hidden_field("market", &market.market)) (main_button("page-markets-remove")) };
    let menu =
        Menu::new(bdi(&market.market)).item(context.post_form("/settings/markets/remove", remove));
    let mut row = Row::new(bdi(&market.market)).badge(icon_badge(Tone::Plain, Icon::Mail));

    if !market.sells.is_empty() {
        let things = join_full_list(market.sells.iter().map(category_name));
        row = row.line(msg!(
            "page-markets-sells",
            things,
            areas = market.areas.join(", ").render()
        ));
    }
    if let Some(proxy) = &market.proxy {
        row = row.line(msg!("page-markets-through", proxy));
    }

    if let Some(count) = market.allowance {
        row = row.line(msg!("page-markets-allowance", count));
    }

    if market.needs_login {
        row.tag(Tone::Bad, "secret-needed").menu(menu)
    } else if market.online {
        row.tag(Tone::Good, "page-markets-online").menu(menu)
    } else {
        row.tag(Tone::Bad, "page-markets-offline").menu(menu)
    }
}

/// Asks for the login of each proxy that has lacked it since a restore.
fn login_cards(context: &PageContext, markets: &[MarketJson]) -> Markup {
    let waiting = markets.iter().filter(|market| market.needs_login);
    html! {
        @for market in waiting {
            // Each market has this form, and a label finds its control by the name.
            @let name = login_field_name(&market.market);
            @let login = Field { input_type: "password", ..Field::text(&name, "page-markets-login", "") };
            (Card::new(bdi(&market.market)).part(context.part_form("/settings/markets/login", html! {
                (hidden_field("market", &market.market))
                (footnote(msg!("page-markets-login-why", proxy = market.proxy.as_text())))
                (login)
                (footnote("page-markets-login-how"))
                (secondary_submit("page-save"))
            })))
        }
    }
}

fn login_field_name(market: &str) -> String {
    format!(
        "login-{}",
        market.replace(|letter: char| !letter.is_ascii_alphanumeric(), "-")
    )
}

async fn log_in(context: PageContext, sent: FormData) -> PageResult {
    let market = sent.value("market");
    let login = sent.value(&login_field_name(market));
    let ours = context.list_first_page(ListMarkets::new()).await?;
    let known = ours.into_iter().find(|known| known.market == market);
    let request = known.and_then(|known| known.with_proxy_login(login));
    let Some(request) = request else {
        return Ok(context.redirect_with_message(HERE, msg!("markets-no-proxy", market)));
    };

    context.call_or_redirect(request, HERE).await?;
    Ok(context.redirect_with_success(HERE, msg!("markets-logged-in", market)))
}

fn category_name(word: impl std::fmt::Display) -> Markup {
    selling::category(lang(), &word.to_string()).render()
}

/// The proxy is never filled in again, since it may hold a password.
fn render_add_form(context: &PageContext, given: &FormData, is_first_market: bool) -> Markup {
    let proxy = Field::text("proxy", "page-markets-proxy-address", "");
    let form = html! {
        form.part method="post" action=(context.form_action(HERE)) data-still {
            (Field::text("market", "page-markets-address", given.value("market")))
            @if is_first_market {
                @for market in markets::shipped() { (footnote(msg!("markets-suggested", market = market.as_str()))) }
            } @else {
                (footnote("page-markets-replaces"))
            }
            div {
                @if context.is_company() { (render_selling_fields(given)) }
                @if !context.is_phone() {
                    (fold("page-markets-proxy", html! { (proxy) (footnote("page-markets-proxy-how")) }))
                }
            }
            (footnote("page-markets-sees"))
            (submit("page-markets-do"))
        }
    };
    Card::new("page-markets-add").part(form).render()
}

fn render_selling_fields(given: &FormData) -> Markup {
    let sells = given.values("sells");
    let categories = html! {
        @for word in Category::iter().map(Category::as_str) {
            (Choice::checkbox("sells", &format!("sells-{word}"), word)
                .checked(sells.contains(&word))
                .label(category_name(word)))
        }
    };

    html! {
        details.fold open[!sells.is_empty()] {
            summary { (say("page-markets-selling")) }
            div.part {
                (footnote("page-markets-selling-needs"))
                (choice_group("page-markets-what", categories))
                (Field::text("areas", "page-markets-where", given.value("areas")))
            }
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
        context.list_first_page(ListCodes::new()).await?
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
