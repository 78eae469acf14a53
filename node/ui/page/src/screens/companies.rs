//! Screens that list the companies, and show what one of them holds, uses and lends.

mod company_screen;
mod connection;
mod loans;
mod uses;

use std::collections::BTreeMap;

use allod_api::PeerJson;
use allod_messages::HtmlExt;
use allod_protocol::{model::sorting::CompactSort, step::command::PeerState};
use maud::{Html, ToHtml, html};

use crate::{
    devices, domain,
    framework::{
        FormData, Holding, OpenGrants, PageContext, PageError, PageResult, ReplaceableScreen,
        Routes, Tab, bdi, company_page_link, history::render_marks, module::OtherCompanies,
        overview::Overview, parts::*, timestamp_of,
    },
    peers::{self, undelivered_revocations},
};

pub fn routes() -> Routes {
    Routes::new()
        .get("/companies", companies_screen)
        .get("/companies/{peer}", company_screen::company_screen)
        .get_post(
            "/companies/{peer}/name",
            connection::rename_sheet,
            connection::rename,
        )
        .post("/companies/{peer}/resume", connection::resume)
        .get_post(
            "/companies/{peer}/end",
            connection::disconnect_sheet,
            connection::disconnect,
        )
}

/// Lists the companies. `q` filters by name, and `has` by a detail that they hold, such as
/// `address` or a path.
async fn companies_screen(context: PageContext, query: FormData) -> PageResult {
    if let Some(detail) = query.non_empty("has") {
        context
            .allow_replacement(ReplaceableScreen::HoldersOf(detail))
            .await?;
    }

    let search = query.value("q");
    let overview = context.load_overview().await?;
    let mut others = OtherCompanies::default();
    for module in context.page.modules() {
        module.add_companies(&context, search, &mut others).await?;
    }
    let holdings: BTreeMap<String, Holding> = OpenGrants::load_all(&context)
        .await?
        .by_company()
        .into_iter()
        .map(|holding| (holding.peer.clone(), holding))
        .collect();

    let mut names = connected_names(&overview, search);
    names.retain(|name| others.peers.iter().all(|peer| peer != name));
    names.compact_sort_by_cached_key(|name| (!holdings.contains_key(*name), name.to_lowercase()));
    let shown = peers::views(&context, context.current_page(&names)).await?;
    let table = Table::new("page-companies-connected", "companies-company")
        .column("companies-has")
        .state_column("page-status")
        .lines(shown.iter().map(|peer| {
            let is_reported = others.reported_peers.contains(&peer.id);
            company_line(peer, holdings.get(&peer.peer), &overview, is_reported)
        }));

    let cards = html! {
        (Card::with_count("page-companies-connected", names.len()).part(table))
        (devices::loans_elsewhere(&context).await?)
        (others.cards)
    };
    let empty_text = if search.is_empty() {
        "page-companies-empty"
    } else {
        "page-companies-no-match"
    };
    let mut header = PageHeader::new("page-place-companies")
        .action(button_to(
            "/connect",
            html! { (Icon::Plus) (say("label-connect")) },
        ))
        .menu(Menu::new("page-place-companies").item(others.menu_items));
    if !search.is_empty() {
        header =
            header.line(html! { (quoted(search)) " " (link_to("/companies", "page-see-all")) });
    }

    let tabs = context.companies_tabs("/companies").await?;
    let notice = load_notice(&context, &overview).await?;
    context.screen(Tab::Companies, "page-place-companies").show(html! {
        (header)
        (tabs)
        (notice)
        @if cards.is_empty() { (card(empty_state(Icon::Shop, empty_text, others.empty_action))) } @else { (cards) }
        (context.pager(names.len().max(others.line_count)))
    })
}

/// The names of the connected companies that contain `search`.
fn connected_names<'o>(overview: &'o Overview, search: &str) -> Vec<&'o str> {
    let search = search.to_lowercase();
    overview
        .companies
        .iter()
        .filter(|(name, company)| {
            !company.is_closed && !company.is_device && name.to_lowercase().contains(&search)
        })
        .map(|(name, _)| name.as_str())
        .collect()
}

/// Loads the notice that a company may have more than the list shows, if that is so.
async fn load_notice(context: &PageContext, overview: &Overview) -> Result<Html, PageError> {
    Ok(if overview.may_lack_grants() {
        Notice::new(Icon::Warning, "page-companies-unlisted").to_html()
    } else if devices::is_ending_elsewhere(context).await? {
        Notice::new(Icon::Clock, "devices-page-ending").to_html()
    } else {
        Html::default()
    })
}

fn company_line(
    peer: &PeerJson,
    holding: Option<&Holding>,
    overview: &Overview,
    is_reported: bool,
) -> TableLine {
    let name = &peer.peer;
    let has = match holding {
        Some(holding) => html! {
            (render_marks(&holding.selectors))
            span.hint.sentence { (holding.render_end()) }
        },
        None if peer.needs_sweep() => muted_text("page-has-unlisted"),
        None => muted_text("page-has-nothing"),
    };
    let grants = overview
        .companies
        .get(name)
        .into_iter()
        .flat_map(|company| &company.grants);
    let last_use = grants
        .filter_map(|grant| timestamp_of(&grant.last_use))
        .max();
    let ask = overview.asks.iter().find(|ask| ask.peer == *name);

    let state = html! {
        @if is_reported { (tag(Tone::Danger, "documents-tag-reported")) " " }
        @if !domain::is_verified(peer) { (unverified_tag()) " " }
        @if let Some(state) = undelivered_revocations::state_tag(peer) { (state) " " }
        @if let Some(state) = state_tag(peer) { (state) " " }
        @if ask.is_some() { (tag(Tone::Ask, "page-company-it-asks")) }
    };
    let mut line = TableLine::new(company_page_link(name))
        .badge(letter_badge(name))
        .cell(has)
        .cell(state);
    if let Some(at) = last_use {
        line = line.line(msg!("page-company-used", when = locale().moment(at)));
    }
    if let Some(ask) = ask {
        line = line.action(row_link(
            format!("/asks/{}", ask.ask),
            "label-review",
            bdi(name),
        ));
    }
    line
}

/// Renders a company's state as a tag, if it is unusual.
fn state_tag(peer: &PeerJson) -> Option<Html> {
    if let Some(tag) = peers::doubt_tag(peer) {
        return Some(tag);
    }

    let (tone, text) = match peer.state.known() {
        Some(PeerState::Frozen) => (Tone::Bad, "page-company-is-frozen"),
        Some(PeerState::Restored) => (Tone::Ask, "page-company-is-paused"),
        Some(PeerState::Pending) => (Tone::Plain, "page-company-is-pending"),
        _ if peer.is_out_of_reach() => (Tone::Plain, "page-company-is-away"),
        _ if !peer.concerns.is_empty() => (Tone::Doubt, "page-company-has-concerns"),
        _ => return None,
    };
    Some(tag(tone, text))
}
