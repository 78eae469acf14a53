//! The three ways in which customers reach a company, as the last step of its setup and under
//! Settings.

use allod_api::{
    AddMarket, ListMarkets, MarketJson, NodeReach, RouterState, SetReach, ShowStatus, StatusJson,
};
use allod_messages::{markets, reach::host_and_port};
use allod_protocol::model::market::MarketUrl;
use axum::http::StatusCode;
use maud::{Markup, html};

use crate::framework::{
    Field, FormData, PageContext, PageResult, Routes, Tab, document::bare_screen, parts::*,
    warning_span,
};

pub const IN_SETUP: &str = "/first/reach";
const IN_SETTINGS: &str = "/settings/reach";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(IN_SETUP, show_in_setup, choose_in_setup)
        .get_post(IN_SETTINGS, show, choose)
}

/// What Today says: that customers can't reach the company, or whether one has.
pub fn on_today(context: &PageContext, status: &StatusJson) -> Markup {
    // All of a demo's customers are on this computer.
    if context.page.host().is_demo() {
        return Markup::default();
    }

    let problem = router_problem(status);
    html! {
        @if status.reach == NodeReach::None || problem.is_some() {
            p.note {
                @if !status.reachable { (say("customers-unreachable")) " " }
                @if status.reach == NodeReach::None { (known(status)) " " }
                @if let Some(problem) = problem { (problem) " " }
                (link_to(IN_SETTINGS, "page-settings-reach"))
            }
        } @else if context.page.host().shard_numbers_if_several().is_none() {
            // Each shard knows only of its own calls.
            (muted_paragraph(known(status)))
        }
    }
}

fn known(status: &StatusJson) -> Markup {
    match &status.outside {
        Some(outside) if status.reach != NodeReach::None => {
            say(msg!(outside.message_id(), at = outside.reached))
        }
        _ => say("page-markets-needed"),
    }
}

fn router_problem(status: &StatusJson) -> Option<String> {
    let why = status.outside.as_ref()?.router_problem()?;
    locale().terminal_line(msg!("node-not-forwarded", why))
}

async fn show_in_setup(context: PageContext) -> PageResult {
    screen(&context, IN_SETUP, &FormData::default()).await
}

async fn show(context: PageContext) -> PageResult {
    screen(&context, IN_SETTINGS, &FormData::default()).await
}

async fn choose_in_setup(context: PageContext, sent: FormData) -> PageResult {
    apply(context, IN_SETUP, &sent).await
}

async fn choose(context: PageContext, sent: FormData) -> PageResult {
    apply(context, IN_SETTINGS, &sent).await
}

/// `typed` is what a refused form held.
async fn screen(context: &PageContext, here: &str, typed: &FormData) -> PageResult {
    let status = context.call(ShowStatus::new().brief(true)).await?;
    let Some(outside) = &status.outside else {
        return Ok(crate::framework::redirect("/settings"));
    };

    let ours = context.list_first_page(ListMarkets::new()).await?;
    let address = host_and_port(&status.announce);
    let port = outside
        .port
        .map(|port| port.to_string())
        .unwrap_or_default();
    let is_by_router = outside.router != RouterState::Off;
    let ways = html! {
        (market(context, here, &ours, typed))
        form.part method="post" action=(context.form_action(here)) data-still {
            (subheading("reach-router"))
            @if is_by_router {
                @if let Some(problem) = router_problem(&status) {
                    p.late { (problem) }
                } @else if let Some(address) = &address {
                    (bold_line(msg!("reach-router-on", address)))
                }
                (muted_paragraph("reach-router-moves"))
                div.actions { (value_button("way", "off", "reach-router-stop")) }
            } @else {
                (paragraph(msg!("reach-router-how", port = &port)))
                (muted_paragraph("reach-router-moves"))
                div.actions { (value_button("way", "router", "reach-router-do")) }
            }
        }
        form.part method="post" action=(context.form_action(here)) data-still {
            @let address = if is_by_router { None } else { address.as_deref() };
            (subheading("reach-address"))
            (paragraph(msg!("reach-address-how", port = &port)))
            (Field::text("address", "reach-address-label", typed.value_or("address", address.unwrap_or_default())))
            div.actions {
                (value_button("way", "address", "reach-address-do"))
                @if address.is_some() { (value_button("way", "off", "reach-address-stop")) }
            }
        }
    };

    if here == IN_SETUP {
        let content = html! {
            (context.said_first())
            div.top {
                (muted_paragraph(msg!("page-first-step", number = 5_u64)))
                h1 { (say("reach-first-title")) }
                (lead_line("reach-first-why"))
            }
            (ways)
            (muted_text("restore-key-setup"))
            (link_line("/", "reach-first-later"))
        };
        return Ok(bare_screen(StatusCode::OK, "reach-first-title", &content));
    }

    context.screen(Tab::Settings, "reach-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("reach-title", known(&status)))
        (context.one_shard_note("reach-one-shard"))
        (ways)
    })
}

fn market(context: &PageContext, here: &str, ours: &[MarketJson], typed: &FormData) -> Markup {
    html! {
        form.part method="post" action=(context.form_action(here)) data-still {
            (subheading("reach-market"))
            (paragraph("reach-market-how"))
            @if !ours.is_empty() {
                (ledger(ours, |one| {
                    dated_row(&one.market, say(if one.online { "page-markets-answers" } else { "page-markets-silent" }))
                }))
                (link_line("/settings/markets", "page-markets-link"))
            }
            @if ours.len() < 2 {
                (paragraph("markets-two"))
                @for market in markets::shipped() { p { (msg!("markets-suggested", market = market.as_str())) } }
                (Field::text("market", "reach-market-label", typed.value("market")))
                (untitled_note("page-markets-sees"))
                div.actions { button name="way" value="market" { (say("page-markets-do")) } }
            }
        }
    }
}

async fn apply(mut context: PageContext, here: &str, sent: &FormData) -> PageResult {
    let request = match sent.value("way") {
        "router" => Some(SetReach::new().router(true)),
        "address" => Some(SetReach::new().address(sent.value("address"))),
        "off" => Some(SetReach::new()),
        _ => None,
    };
    let outcome = match request {
        Some(request) => context.try_call(request).await.map(|answer| {
            html! {
                @match host_and_port(&answer.announce) {
                    Some(address) => (msg!("reach-chosen", address)),
                    None => (say("reach-stopped")),
                }
                @if answer.left_open { " " (failure_text("reach-left-open")) }
            }
        }),
        None => context
            .try_call(AddMarket::new(sent.value("market")))
            .await
            .map(|_| {
                let market = MarketUrl::parse(sent.value("market"))
                    .map(|url| url.to_string())
                    .unwrap_or_default();
                success_text(msg!("markets-added", market = &market))
            }),
    };

    match outcome {
        Ok(said) => {
            Ok(context.redirect_with_message(if here == IN_SETUP { "/" } else { here }, said))
        }
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            screen(&context, here, sent).await
        }
    }
}
