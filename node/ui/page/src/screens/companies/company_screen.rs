//! The page of a connected company.

use allod_api::{
    GrantDirection, GrantJson, ListGrants, OptionalWord, PeerJson, ReadFields, RequestJson,
    ShowDealings, ShowPeer, ShowUseTotals, Url,
};
use allod_messages::{
    HtmlExt,
    fields::{ME, groups_of_fields, shortened},
    rights::correct_path,
};
use allod_protocol::step::command::{GrantState, Mode, NodeKind, PeerState};
use itertools::Itertools;
use maud::{Html, html};

use super::{connection, loans, uses};
use crate::{
    age_checks, asks, breaches, devices, domain,
    framework::{
        LINES_PER_PAGE, PageContext, PageError, PageResult, ReplaceableScreen, Tab, as_strs, bdi,
        company_path, history, module::CompanySections, not_found_screen, parts::*,
    },
    grants, orders, pairing, recipients,
    rights::{self, new_request::request_path},
    screens::lending,
    threads,
};

/// How many events the page shows.
const EVENTS_SHOWN: usize = 5;
/// How many of a company's own loans are loaded.
const HELD_GRANTS_MAX: usize = 1_000;

pub(super) async fn company_screen(context: PageContext, name: String) -> PageResult {
    context
        .allow_replacement(ReplaceableScreen::Company(&name))
        .await?;
    let context = context.with_wording_for(&name).await;
    let Some(peer) = context.call_or_none(ShowPeer::new(&name)).await? else {
        context
            .allow_replacement(ReplaceableScreen::Unconnected(&name))
            .await?;
        return Ok(not_found_screen(context).await);
    };

    if peer.device {
        return Ok(context.redirect_keeping_message(devices::HERE));
    }
    if peer.peer != name {
        return Ok(context.redirect_keeping_message(company_path(&peer.peer)));
    }
    show_company(&context, &peer).await
}

async fn show_company(context: &PageContext, peer: &PeerJson) -> PageResult {
    let name = &peer.peer;
    let mut added = CompanySections::default();
    for module in context.page.modules() {
        module.add_to_company(context, peer, &mut added).await?;
    }
    let totals = context.call(ShowUseTotals::new(name)).await?;
    let overview = context.load_overview().await?;
    let open_asks = overview
        .asks
        .iter()
        .filter(|ask| ask.peer == *name)
        .cloned()
        .collect_vec();
    // The overview is not read again when only a status changes.
    let given = context.load_given_grants(Some(name)).await?;
    let held_request = ListGrants::new().direction(GrantDirection::Held).peer(name);
    let held = context.list_at_least(HELD_GRANTS_MAX, held_request).await?;

    let folds = html! {
        (uses::uses_fold(&totals, context.query.has("used")))
        (breaches::why_form(context, name, &totals))
        (added.folds)
        (connection::connection_fold(peer))
    };
    let main = html! {
        @if !open_asks.is_empty() { (card(asks::needs(&open_asks))) }
        (orders::load_card(context, peer, &given).await?)
        (loans::load_card(context, peer, &given, &totals).await?)
        (grants::downloads(name, &totals, &[]))
        (recipients::reached(context, name, &given, &[]))
        (age_checks::kept_by(context, peer).await?)
        (added.main_cards)
        (load_requests_card(context, peer, added.requests).await?)
        (grants::gift::held(context, &held))
        (card(folds))
    };
    let aside = html! {
        (pairing::receipt::row(context, peer))
        (added.side_cards)
        (load_shared_card(context, name, &held).await?)
        (load_activity_card(context, name).await?)
    };

    let notice = connection::render_notice(context, peer).await?;
    context.screen(Tab::Companies, name).show(html! {
        (back_link("/companies", "page-place-companies"))
        (render_header(context, peer, added.menu_items))
        @if notice.is_empty() { (added.notice) } @else { (notice) }
        (sides(main, aside))
    })
}

/// Whether the user is a person and the peer a company, so that she can lend to it and use her
/// rights.
fn is_her_company(context: &PageContext, peer: &PeerJson) -> bool {
    peer.kind.is(NodeKind::Company) && !context.is_company()
}

fn render_header(context: &PageContext, peer: &PeerJson, added_items: Html) -> PageHeader {
    let name = &peer.peer;
    let here = company_path(name);
    let mut menu = Menu::new(bdi(name));
    if is_her_company(context, peer) {
        if peer.state == PeerState::Paired {
            menu = menu.link(lending::path(&peer.id), "page-lend-link");
        }
        menu = menu
            .link(request_path(&peer.id, "access"), "page-lend-see")
            .link(correct_path(name, ME), "page-lend-correct")
            .link(request_path(&peer.id, "erase"), "page-lend-erase")
            .link(
                Url::new("/requests/new").with_param("who", &peer.id),
                "page-register-other",
            );
    }
    menu = menu
        .link(format!("{here}/name"), "page-company-rename")
        .item(added_items)
        .link(format!("{here}/end"), "page-end-link");

    PageHeader::new(bdi(name))
        .badge(letter_badge(name))
        .line(domain::identity(peer))
        .action(threads::button(peer))
        .menu(menu)
}

/// Loads the card with the person's requests. `known` are those that the register has found.
async fn load_requests_card(
    context: &PageContext,
    peer: &PeerJson,
    known: Vec<RequestJson>,
) -> Result<Html, PageError> {
    if !is_her_company(context, peer) {
        return Ok(Html::default());
    }

    // A phone has no register, and knows only the requests to this peer.
    let mut requests = known;
    if requests.is_empty() {
        requests = context.call(ShowDealings::new(&peer.id)).await?.requests;
        requests.retain(RequestJson::is_ours);
    }
    Ok(rights::sent(&requests))
}

/// Loads the card with the values that the company lends us.
async fn load_shared_card(
    context: &PageContext,
    peer: &str,
    held: &[GrantJson],
) -> Result<Html, PageError> {
    let is_readable = |grant: &&GrantJson| {
        grant.state == GrantState::Active
            && matches!(grant.mode.known(), Some(Mode::Follow | Mode::Once))
    };
    let paths = held
        .iter()
        .filter(is_readable)
        .flat_map(|grant| as_strs(&grant.selectors))
        .filter(|selector| !selector.contains("/*/"))
        .take(LINES_PER_PAGE)
        .collect_vec();

    let mut groups = Vec::new();
    for path in paths {
        // A value that has not arrived yet is left out.
        let fields = context
            .list_optional(ReadFields::new([path]).from(peer))
            .await?;
        groups.extend(groups_of_fields(&locale(), &fields));
    }
    let values = rows(
        groups
            .iter()
            .take(LINES_PER_PAGE)
            .map(|group| Row::labelled(bdi(&group.label), bdi(&shortened(&group.value)))),
    );

    // Each read of these values is counted and reported, so the page does not refresh by itself.
    Ok(
        html! { @if !groups.is_empty() { div data-still { (Card::new("page-company-told").part(values)) } } },
    )
}

async fn load_activity_card(context: &PageContext, peer: &str) -> Result<Card, PageError> {
    let events = history::load_recent_events(context, Some(peer), EVENTS_SHOWN).await?;
    Ok(Card::new("page-happened-short")
        .link(
            Url::new("/happened").with_param("peer", peer),
            "page-see-all",
        )
        .part(history::render_events(&events)))
}
