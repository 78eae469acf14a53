//! A company's first screen: the customer whom the clerk serves, who waits, what else is to do, and
//! its code. It takes the place of a person's Today.
//!
//! The screen's address names the customer who is served, so nothing that arrives changes whom its
//! buttons are for, and each till has its own. Only that customer's values are read.

mod parcels;
mod queue;
mod serving;

use allod_api::{
    CustomerDeed, CustomerDeedJson, CustomerNewsJson, ListCodes, ShowAsk, ShowCustomerNews,
    ShowParcels, ShowPeer, ShowQueue, ShowStatus,
};
use allod_client::ClientError;
use allod_page::{
    asks::ask_items,
    computer::{daily_backups, limits, reachability, upgrade},
    framework::{
        NewsContext, NewsItem, PageContext, PageError, PageResult, Routes, Tab, agenda::Agenda,
        bdi, customer_names::CustomerNames, parts::*,
    },
    peers,
    screens::today::{first_steps_card, way},
    threads, upgrade_notes,
};
use futures::future::try_join_all;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use self::serving::Serving;
use crate::screens::{checks, codes, customers::news, restore_review};

/// How many customers are listed under "Earlier today".
const EARLIER_SHOWN: usize = 6;

pub fn routes() -> Routes {
    queue::routes().merge([parcels::routes])
}

pub async fn show(context: &PageContext) -> PageResult {
    let reader = NewsContext::for_screen(context);
    let status = context.call(ShowStatus::new().brief(true)).await?;
    let customers = context.call(ShowCustomerNews::new().so_far(true)).await?;
    let mut codes = context.list_optional(ListCodes::new()).await?;
    let has_web_orders =
        codes.iter().any(|code| code.checkout) || context.call(ShowParcels::new()).await?.any;
    codes.retain(|code| !code.checkout);
    let added = context
        .page
        .modules()
        .map(|module| module.company_today(&reader));
    let (mut items, added) =
        futures::try_join!(load_news(&reader, &customers), try_join_all(added))
            .map_err(|error| context.error_screen(&error))?;
    let (added_items, added_cards): (Vec<_>, Vec<_>) = added.into_iter().unzip();
    let added_cards = Vec::from_iter(added_cards.into_iter().flatten());
    let (check_items, backup_notice) = checks::on_today(context).await?;

    items.extend(check_items);
    if status.replaced && context.is_owner() {
        items.push(upgrade::item());
    }
    items.extend(load_asks_and_doubts(context, &customers).await?);
    items.extend(added_items.into_iter().flatten());
    let agenda = Agenda::build(&reader, items).await;

    let queue = context.call(ShowQueue::new()).await?;
    let serving = Serving::load(context, &queue, &customers.deeds).await?;
    let here = serving
        .as_ref()
        .map_or_else(|| "/".to_owned(), Serving::path);

    let is_complete = !customers.partial;
    let has_no_customer =
        customers.connected == 0 && customers.requests == 0 && customers.deeds.is_empty();
    let is_new = is_complete && has_no_customer && codes.is_empty();
    let has_nothing_to_do = agenda.is_empty() && added_cards.is_empty();
    let main = html! {
        @if let Some(serving) = &serving { (serving.render(context)) }
        @if is_new {
            (render_first_steps(context))
        } @else {
            (queue::render(context, &queue, serving.as_ref()))
        }
        @if !(is_new && has_nothing_to_do) {
            (agenda.card(context, is_complete).footer(render_unlisted(&customers)))
        }
        @if !is_new { (footnote("counter-told")) }
    };

    let (reach_notice, last_reached) = reachability::on_today(context, &status);
    let notices = [reach_notice, backup_notice].into_iter().flatten();
    let notice = Notice::render_joined(notices);
    let earlier = render_earlier(&customers.deeds, &queue.scans);
    let aside = html! {
        // While Allod is still reading, the screen's one notice says that.
        @if !customers.partial { (notice) }
        @if has_web_orders && context.may_serve() { (parcels::render_box(context)) }
        @if let Some(card) = &earlier { (card) }
        @if let Some(code) = codes.first() { (codes::counter_card(code)) }
        @if earlier.is_none() && !customers.deeds.is_empty() { (footnote(link_to("/activity", "customers-deeds"))) }
        (last_reached)
        @for card in added_cards { (card) }
    };

    let code_path = match &codes[..] {
        [only] => codes::code_path(only).as_str().to_owned(),
        _ => "/code".to_owned(),
    };
    let show_code = html! { (Icon::Scan) (say("counter-show-code")) };
    let header = PageHeader::new("page-place-today")
        .line(bdi(&status.name))
        .action(secondary_button_to(code_path, show_code));
    context.screen(Tab::Today, "page-place-today").show(html! {
        (header)
        @if customers.partial { (news::still_reading(context, "starting-today")) }
        div data-refresh=(here) { (sides(main, aside)) }
    })
}

/// Renders the last thing that each customer did today. It leaves out the arrivals and loans of
/// those who are `waiting`, since their cards show those. Returns `None` if that leaves nobody.
fn render_earlier(deeds: &[CustomerDeedJson], waiting: &[CustomerDeedJson]) -> Option<Card> {
    let is_on_a_card = |deed: &CustomerDeedJson| {
        let is_arrival = matches!(
            deed.did.deed.known(),
            Some(CustomerDeed::Joined | CustomerDeed::Returned | CustomerDeed::Lent)
        );
        is_arrival && waiting.iter().any(|it| it.who.person == deed.who.person)
    };

    let today = Some(locale().day_ahead(0));
    let shown = deeds
        .iter()
        .filter(|deed| locale().local_date(deed.did.at.0) == today)
        .unique_by(|deed| &deed.who.person)
        .filter(|deed| !is_on_a_card(deed))
        .take(EARLIER_SHOWN)
        .collect_vec();
    if shown.is_empty() {
        return None;
    }

    // Showing a lent name would be a use of it.
    let names = CustomerNames::default();
    let earlier = shown.into_iter().map(|deed| {
        let when = locale().time_of_day(deed.did.at.0);
        news::deed_row(deed, &names, when.to_html())
    });

    let card = Card::new("counter-earlier")
        .id("activity")
        .part(rows(earlier))
        .footer(link_to("/activity", "customers-deeds"));
    Some(card)
}

async fn load_news(
    reader: &NewsContext,
    customers: &CustomerNewsJson,
) -> Result<Vec<NewsItem>, ClientError> {
    let sources: [Vec<NewsItem>; 6] = futures::try_join!(
        news::items(reader, customers),
        restore_review::news(reader),
        limits::news(reader),
        daily_backups::news(reader),
        upgrade_notes::news(reader),
        threads::news(reader)
    )?
    .into();
    Ok(sources.into_iter().flatten().collect())
}

/// Loads the items for the first few customers who ask for details, or whose identity is in doubt.
async fn load_asks_and_doubts(
    context: &PageContext,
    customers: &CustomerNewsJson,
) -> Result<Vec<NewsItem>, PageError> {
    let mut asks = Vec::new();
    for id in &customers.asks {
        let detail = context.call(ShowAsk::new(id)).await?;
        asks.push(detail.ask);
    }

    let mut items = ask_items(&asks);
    for id in &customers.doubted {
        let peer = context.call(ShowPeer::new(id)).await?;
        items.extend(peers::doubt_item(context, &peer));
    }
    Ok(items)
}

/// Renders the footer of "To do", about the requests, asks and doubts that have no row.
fn render_unlisted(customers: &CustomerNewsJson) -> Html {
    html! {
        @if customers.requests > customers.due.len() && !customers.partial {
            (link_to("/requests", msg!("customers-requests-all", count = customers.requests)))
        }
        @if customers.others > 0 { (footnote(msg!("customers-today-others", count = customers.others))) }
    }
}

fn render_first_steps(context: &PageContext) -> Html {
    let ways = html! {
        @if context.is_owner() { (way("/shop/recipients", "customers-way-carrier", "customers-way-carrier-how")) }
        (way("/code", "customers-way-code", "customers-way-code-how"))
        @if context.is_owner() { (way("/import", "customers-way-list", "customers-way-list-how")) }
    };
    first_steps_card(ways)
        .footer(footnote("customers-welcome-lead"))
        .to_html()
}
