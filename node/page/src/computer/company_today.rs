//! A company's Today, which shows what waits for it and what its customers did.

use allod_api::{CustomerNewsJson, ShowAsk, ShowCustomerNews, ShowPeer, ShowStatus};
use allod_client::{ClientError, JsonRequest};
use maud::{Markup, Render, html};

use crate::{
    asks::ask_items,
    computer::{
        checks, collected_folders, customers::news, daily_backups, limits, reachability,
        restore_review, selling,
    },
    framework::{
        NewsContext, NewsItem, PageContext, PageError, PageResult, Tab, agenda::Agenda, bdi,
        parts::*,
    },
    peers,
    screens::today::{first_steps_card, way},
    threads,
};

const DEEDS_SHOWN: usize = 6;

pub async fn today(context: &PageContext) -> PageResult {
    let reader = NewsContext::for_screen(context);
    let status = context.call(ShowStatus::new().brief(true)).await?;
    let customers = context.call(ShowCustomerNews::new().so_far(true)).await?;
    let (mut items, (selling_items, selling_card)) = futures::try_join!(
        load_news(&reader, &customers),
        selling::news::today(&reader)
    )
    .map_err(|error| context.error_screen(&error))?;
    let (check_items, backup_notice) = checks::on_today(context).await?;

    items.extend(check_items);
    items.extend(load_asks_and_doubts(context, &customers).await?);
    items.extend(selling_items);
    let agenda = Agenda::build(&reader, items).await;

    let is_complete = context.have_all_shards_answered() && !customers.partial;
    let has_no_customer =
        customers.connected == 0 && customers.requests == 0 && customers.deeds.is_empty();
    let is_new = is_complete && has_no_customer && agenda.is_empty() && selling_card.is_none();
    let main = if is_new {
        render_first_steps(context)
    } else {
        let to_do = agenda
            .card(context, is_complete)
            .footer(render_unlisted(&customers));
        html! { (to_do) (render_activity(&customers)) }
    };
    let (reach_notice, last_reached) = reachability::on_today(context, &status);
    let notices = [reach_notice, backup_notice].into_iter().flatten();
    let notice = Notice::render_joined(notices);
    let aside = html! {
        // While Allod is still reading, the screen's one notice says that.
        @if !customers.partial { (notice) }
        (last_reached)
        @if let Some(card) = selling_card { (card) }
    };

    let header = PageHeader::new("page-place-today")
        .line(bdi(&status.name))
        .action(secondary_button_to(
            "/code",
            html! { (Icon::Scan) (say("page-place-code")) },
        ));
    context.screen(Tab::Today, "page-place-today").show(html! {
        (header)
        @if customers.partial {
            (news::still_reading(context, "starting-today"))
        } @else if !is_new {
            (render_figures(&customers))
        }
        (sides(main, aside))
    })
}

async fn load_news(
    reader: &NewsContext,
    customers: &CustomerNewsJson,
) -> Result<Vec<NewsItem>, ClientError> {
    let sources: [Vec<NewsItem>; 6] = futures::try_join!(
        news::items(reader, customers),
        collected_folders::news(reader),
        restore_review::news(reader),
        limits::news(reader),
        daily_backups::news(reader),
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
        let (_, detail) = call_on_its_shard(context, id, ShowAsk::new(id)).await?;
        asks.push(detail.ask);
    }

    let mut items = ask_items(&asks);
    for id in &customers.doubted {
        let (shard, peer) = call_on_its_shard(context, id, ShowPeer::new(id)).await?;
        items.extend(peers::doubt_item(context, &peer, shard));
    }
    Ok(items)
}

/// Fetches what has this id, with its shard if that is another than this node's.
async fn call_on_its_shard<R: JsonRequest>(
    context: &PageContext,
    id: &str,
    request: R,
) -> Result<(Option<u8>, R::Answer), PageError> {
    let shard = context.find_other_shard(id).await?;
    let client = context.client.with_fresh_scope();
    if let Some(shard) = shard {
        client.pin_to_shard(shard);
    }

    let answer = client.call(request).await;
    Ok((shard, answer.map_err(|error| context.error_screen(&error))?))
}

fn render_figures(customers: &CustomerNewsJson) -> Markup {
    figures([
        Figure::new(
            link_to("/customers", "page-place-customers"),
            customers.connected,
        ),
        Figure::new("customers-today-lending", customers.lending),
        Figure::new(
            link_to("/requests", "customers-today-requests"),
            customers.requests,
        ),
    ])
}

/// Renders the footer of "To do", about the requests, asks and doubts that have no row.
fn render_unlisted(customers: &CustomerNewsJson) -> Markup {
    html! {
        @if customers.requests > customers.due.len() && !customers.partial {
            (link_to("/requests", msg!("customers-requests-all", count = customers.requests)))
        }
        @if customers.others > 0 { (footnote(msg!("customers-today-others", count = customers.others))) }
    }
}

fn render_activity(customers: &CustomerNewsJson) -> Markup {
    let shown = &customers.deeds[..customers.deeds.len().min(DEEDS_SHOWN)];
    if shown.is_empty() {
        return Markup::default();
    }

    Card::new("page-happened-short")
        .id("activity")
        .link("/activity", "page-see-all")
        .part(news::deeds(shown))
        .render()
}

fn render_first_steps(context: &PageContext) -> Markup {
    let ways = html! {
        (way("/code", "customers-way-code", "customers-way-code-how"))
        @if context.is_owner() { (way("/import", "customers-way-list", "customers-way-list-how")) }
    };
    first_steps_card(ways)
        .footer(footnote("customers-welcome-lead"))
        .render()
}
