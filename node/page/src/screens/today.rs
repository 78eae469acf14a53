//! The Today screen, which shows what needs the person, what happened, and who holds what.

use allod_api::{ShowStatus, Text};
use allod_messages::fields::ME;
use axum::routing;
use futures::future::join_all;
use maud::{Markup, html};

use super::companies::holding_summary;
use crate::{
    asks::{ITEMS_MAX, all_asks, ask_items},
    framework::{
        Field, NewsContext, NewsItem, OpenGrants, PageContext, PageError, PageResult,
        ReplaceableScreen, Routes, Section, Tab, agenda::Agenda, bdi, company_page_link, frame,
        history, load_own_details, parts::*,
    },
};

/// How long Today waits for a source of news. After unlocking, the search index may take a minute
/// to fill.
const NEWS_AWAITED: std::time::Duration = std::time::Duration::from_secs(2);
const EVENTS_SHOWN: usize = 5;
const HOLDERS_SHOWN: usize = 8;

pub fn routes() -> Routes {
    Routes::new()
        .get("/", today)
        .route("/style.css", routing::get(frame::serve_asset))
        .route("/page.js", routing::get(frame::serve_asset))
        .route("/icon.svg", routing::get(frame::serve_asset))
}

async fn today(context: PageContext) -> PageResult {
    context.allow_replacement(ReplaceableScreen::Today).await?;
    let mine = load_own_details(&context).await?;
    let find = |name: &str| {
        mine.iter()
            .find(|field| field.path == format!("{ME}/{name}"))
    };
    let name = find("given_name")
        .or_else(|| find("name"))
        .map(|field| field.value.as_text())
        .unwrap_or_default();
    let status = if name.is_empty() {
        Some(context.call(ShowStatus::new()).await?)
    } else {
        None
    };
    let name = status.as_ref().map_or(name, |status| &status.name);
    let first_name = name.split_whitespace().next().unwrap_or_default();
    let overview = context.load_overview().await?;
    let asks = overview.asks.clone();
    let lent = OpenGrants::load_all(&context).await?;
    let events = history::load_recent_events(&context, None, EVENTS_SHOWN).await?;
    let doubts = crate::peers::of_all(&context).await?;
    let has_address = find("street").is_some();
    let (mut news, is_complete) = gather(&context).await;
    news.extend(ask_items(&asks));
    news.extend(crate::markets::offers(&context).await?);
    let agenda = Agenda::build(&NewsContext::for_screen(&context), news).await;
    let pressing = usize::from(!doubts.0.is_empty())
        + agenda.urgent_count()
        + asks.len().saturating_sub(ITEMS_MAX);
    let is_alone = lent.grants.is_empty() && events.is_empty();
    let ways = if is_alone {
        ways(&context).await?
    } else {
        Markup::default()
    };
    let notes = context.section(Section::BelowNews).await?;
    let is_moving = agenda.open.iter().any(|item| item.link == "/move");
    let moving = html! {
        @if has_address && !is_moving && !context.is_phone() {
            p.small.soft { (say("page-moving")) }
        }
    };

    if is_alone && doubts.0.is_empty() && agenda.is_empty() && is_complete {
        let ways = html! { (ways) (notes) (moving) };
        let content = if has_address {
            what_now(first_name, &ways)
        } else {
            begin(&context, first_name, &ways)
        };
        return context.screen(Tab::Today, "page-place-today").show(content);
    }

    let greeting = msg!(
        "page-today-title",
        part = locale().part_of_day().to_owned(),
        name = bdi(first_name),
        named = u64::from(!first_name.is_empty()),
        count = pressing,
        news = agenda.open.len()
    );
    let holdings = lent.by_company();
    let is_lending_elsewhere =
        holdings.is_empty() && crate::devices::is_lending_elsewhere(&context).await?;

    let first = html! {
        (doubts)
        (agenda.render(&context))
        (all_asks(&asks))
        (notes)
        @if !is_complete {
            p.soft { (say("page-today-incomplete")) " " (link_to("/", "page-look-again")) }
        }
    };

    context.screen(Tab::Today, "page-place-today").show(html! {
        div.top { p.soft { (locale().today()) } h1 { (greeting) } }
        @if is_alone {
            (first)
            @if is_complete && !agenda.has_postponed() { (muted_paragraph("page-today-nothing-else")) }
            (ways)
            (moving)
        } @else {
            div.sides {
                div.stack {
                    (first)
                    section.part {
                        (subheading("page-happened-short"))
                        @if events.is_empty() { (paragraph("page-happened-nothing")) }
                        (history::render_events(&events))
                        (link_line("/happened", "page-happened-title"))
                    }
                }
                aside.part aria-labelledby="now" {
                    h2 #now { (say("page-who-has-what")) }
                    @if overview.may_lack_grants() {
                        (link_line("/companies", "page-companies-unlisted"))
                    } @else if is_lending_elsewhere {
                        (link_line("/companies", "devices-page-none-here"))
                    } @else if holdings.is_empty() {
                        (paragraph("page-companies-none"))
                    }
                    (ledger(holdings.iter().take(HOLDERS_SHOWN), |holding| html! {
                        (company_page_link(&holding.peer)) span.small.soft { (holding_summary(holding)) }
                    }))
                    @if holdings.len() > HOLDERS_SHOWN {
                        (link_line("/companies", msg!("page-all-companies", count = holdings.len())))
                    }
                    (moving)
                }
            }
        }
    })
}

/// The news of all sources that answer in time, and whether all did.
async fn gather(context: &PageContext) -> (Vec<NewsItem>, bool) {
    let reader = NewsContext::for_screen(context);
    let mut awaited = Vec::new();
    for source in context.page.features().news_sources(&reader) {
        awaited.push(context.with_timeout(NEWS_AWAITED, source));
    }

    let answers = join_all(awaited).await;
    let is_complete = answers.iter().all(|answer| matches!(answer, Some(Ok(_))));
    (
        answers.into_iter().flatten().flatten().flatten().collect(),
        is_complete,
    )
}

/// Renders Today for a new user. It asks for an address, which companies want most often.
fn begin(context: &PageContext, name: &str, ways: &Markup) -> Markup {
    html! {
        div.top {
            p.soft { (locale().today()) }
            h1 { (msg!("page-begin-title", name, named = u64::from(!name.is_empty()))) }
            (lead_line("page-begin-lead"))
        }
        (context.part_form("/me", html! {
            (address_fields(["", "", ""]))
            (submit("page-begin-keep"))
        }))
        section.part { (subheading("page-begin-other")) (ways) }
    }
}

/// Renders the fields for street, postcode and city.
#[must_use]
pub fn address_fields([street, postcode, city]: [&str; 3]) -> Markup {
    // Values are only given when a form comes back with something left out.
    let is_back = [street, postcode, city] != [""; 3];
    let field = |name, id, complete, value| {
        Field {
            name,
            label: say(id),
            input_type: "text",
            autocomplete: complete,
            value,
        }
        .render_invalid_if(is_back && value.is_empty())
    };

    html! {
        (field("street", "page-field-street", "address-line1", street))
        div.pair {
            (field("postcode", "page-field-postcode", "postal-code", postcode))
            (field("city", "page-field-city", "address-level2", city))
        }
    }
}

fn what_now(name: &str, ways: &Markup) -> Markup {
    html! {
        (headline(msg!("page-now-title", name, named = u64::from(!name.is_empty()))))
        (ways)
        (muted_paragraph("page-now-no-hurry"))
    }
}

async fn ways(context: &PageContext) -> Result<Markup, PageError> {
    Ok(html! {
        ul.ledger {
            (context.section(Section::GettingStarted).await?)
            (way("/connect", "page-now-connect", "page-now-connect-how"))
        }
    })
}

/// Renders one way to begin: a link with its title, and a line that explains it.
pub fn way(path: &str, title: impl Phrase, how: impl Phrase) -> Markup {
    html! { li { h2.name { (link_to(path, title)) } (paragraph(how)) } }
}
