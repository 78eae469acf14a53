//! A company's Today, which shows what waits for it and what its customers did.

use allod_api::{ShowAsk, ShowCustomerNews, ShowPeer, ShowStatus};
use allod_client::JsonRequest;
use maud::html;

use crate::{
    asks::ask_items,
    computer::{
        checks, collected_folders, customers::news, daily_backups, limits, restore_review, selling,
    },
    framework::{
        NewsContext, PageContext, PageError, PageResult, Tab, agenda::Agenda, bdi, parts::*,
        shards::rewrite_links_for_shard,
    },
    peers,
    screens::today::way,
};

const DEEDS_SHOWN: usize = 10;

pub async fn today(context: &PageContext) -> PageResult {
    let reader = NewsContext::for_screen(context);
    let status = context.call(ShowStatus::new().brief(true)).await?;
    let known = context.call(ShowCustomerNews::new().so_far(true)).await?;
    let waiting = futures::try_join!(
        news::items(&reader, &known),
        collected_folders::news(&reader),
        daily_backups::news(&reader),
        limits::news(&reader),
        restore_review::news(&reader),
        selling::news::today(&reader)
    );

    let (mut items, of_folders, of_backups, of_limits, of_review, (wishes, selling)) =
        waiting.map_err(|error| context.error_screen(&error))?;
    let (of_checks, no_backup) = checks::on_today(context).await?;
    items.extend(of_checks);
    let mut asks = Vec::new();
    let mut doubted = Vec::new();
    for id in &known.asks {
        asks.push(from_its_shard(context, id, ShowAsk::new(id)).await?.1.ask);
    }

    for id in &known.doubted {
        doubted.push(from_its_shard(context, id, ShowPeer::new(id)).await?);
    }

    doubted.retain(|(_, peer)| !peer.doubts.is_empty());
    items.extend(
        [
            of_folders,
            of_review,
            of_limits,
            of_backups,
            ask_items(&asks),
        ]
        .into_iter()
        .flatten()
        .chain(wishes),
    );

    items.extend(
        crate::threads::news(&reader)
            .await
            .map_err(|error| context.error_screen(&error))?,
    );
    let agenda = Agenda::build(&reader, items).await;
    let count = agenda.open.len() + doubted.len() + known.others + known.requests - known.due.len();
    let is_new = known.connected == 0 && known.deeds.is_empty() && count == 0 && selling.is_none();
    let is_new =
        is_new && agenda.is_empty() && context.have_all_shards_answered() && !known.partial;

    context.screen(Tab::Today, "page-place-today").show(html! {
        div.top {
            @if is_new {
                p.soft { (locale().today()) }
                h1 { (msg!("customers-welcome", name = &status.name)) }
                (lead_line("customers-welcome-lead"))
            } @else {
                p.soft { (bdi(&status.name)) " · " (locale().today()) }
                @if known.partial {
                    (news::still_reading(context, "starting-today"))
                } @else {
                    h1 { (context.count_title(count, msg!("customers-today", count))) }
                }
            }
        }
        (super::reachability::on_today(context, &status))
        (no_backup)
        @if is_new {
            ul.ledger {
                (way("/code", "customers-way-code", "customers-way-code-how"))
                @if context.is_owner() { (way("/import", "customers-way-list", "customers-way-list-how")) }
            }
        } @else {
            div.sides {
                div.stack {
                    @for (shard, peer) in &doubted { (rewrite_links_for_shard(*shard, &peers::notes(context, peer))) }
                    (agenda.render(context))
                    @if known.requests > known.due.len() && !known.partial {
                        (link_line("/requests", msg!("customers-requests-all", count = known.requests)))
                    }
                    @if let Some(selling) = &selling { (selling) }
                    section.part {
                        (subheading("customers-deeds"))
                        @if known.deeds.is_empty() { (paragraph("page-happened-nothing")) }
                        (news::deeds(&known.deeds[..known.deeds.len().min(DEEDS_SHOWN)]))
                        @if known.deeds.len() > DEEDS_SHOWN {
                            (link_line("/activity", "customers-deeds-more"))
                        }
                    }
                }
                aside.part aria-labelledby="now" {
                    h2 #now { (say("page-place-customers")) }
                    @if !known.partial {
                        p { (msg!("customers-counts", count = known.connected, lending = known.lending)) }
                    }
                    (link_line("/customers", "customers-see"))
                    (link_line("/code", "page-place-code"))
                }
            }
        }
    })
}

/// Fetches what has this id, with its shard if that is another than this node's.
async fn from_its_shard<R: JsonRequest>(
    context: &PageContext,
    id: &str,
    request: R,
) -> Result<(Option<u8>, R::Answer), PageError> {
    let shard = context.find_other_shard(id).await?;
    let client = context.client.with_fresh_scope();
    shard
        .into_iter()
        .for_each(|shard| client.pin_to_shard(shard));
    Ok((
        shard,
        client
            .call(request)
            .await
            .map_err(|error| context.error_screen(&error))?,
    ))
}
