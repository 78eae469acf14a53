//! A company's Today, which shows what waits for it and what its customers did.

use allod_api::{NodeReach, ShowAsk, ShowCustomerNews, ShowPeer, ShowStatus};
use allod_client::Typed;
use maud::{Markup, html};

use crate::{
    asks::ask_items,
    computer::{collect, customers::news, selling},
    framework::{Locale, PageContext, PageError, PageResult, Reader, Tab, shards::leading_to},
    peers,
    screens::today::{listed, way},
};

const NEEDS_SHOWN: usize = 5;
const DEEDS_SHOWN: usize = 10;

pub async fn today(context: &PageContext) -> PageResult {
    let (locale, reader) = (&context.locale, Reader::of(context));
    let status = context.call(ShowStatus::new().brief(true)).await?;
    let known = context.call(ShowCustomerNews::new()).await?;
    let waiting = futures::try_join!(
        news::items(&reader, &known),
        collect::news(&reader),
        super::daily_backups::news(&reader),
        super::limits::news(&reader),
        super::review::news(&reader),
        selling::news::today(&reader)
    );
    let (mut items, mut of_folders, of_backups, of_limits, of_review, (wishes, selling)) =
        waiting.map_err(|error| context.trouble(&error))?;
    of_folders.extend(of_review.into_iter().chain(of_limits).chain(of_backups));
    let no_backup = super::daily_backups::reminder(context).await;
    let (mut asks, mut doubted) = (Vec::new(), Vec::new());
    for id in &known.asks {
        asks.push(from_its_shard(context, id, ShowAsk::new(id)).await?.1.ask);
    }
    for id in &known.doubted {
        doubted.push(from_its_shard(context, id, ShowPeer::new(id)).await?);
    }
    doubted.retain(|(_, peer)| !peer.doubts.is_empty());
    items.extend(of_folders.into_iter().chain(ask_items(locale, &asks)).chain(wishes));
    items.sort_by_key(|item| item.rank);
    let count = items.len() + doubted.len() + known.others + known.requests - known.due.len();
    let is_new = known.connected == 0 && known.deeds.is_empty() && count == 0 && selling.is_none();
    let is_new = is_new && context.is_complete();
    let content = html! {
        div.top {
            @if is_new {
                p.soft { (locale.today()) }
                h1 { (locale.say(msg!("customers-welcome", name = &status.name))) }
                p.lead { (locale.say("customers-welcome-lead")) }
            } @else {
                p.soft { (crate::framework::bdi(&status.name)) " · " (locale.today()) }
                h1 { (context.counted(count, locale.say(msg!("customers-today", count)))) }
            }
        }
        @if status.reach == NodeReach::None {
            p.note {
                @if !status.reachable { (locale.say("customers-unreachable")) " " }
                (crate::markets::suggestion(locale))
            }
        }
        (no_backup)
        @if is_new {
            (ways(locale))
        } @else {
            div.sides {
                div.stack {
                    @for (shard, peer) in &doubted { (leading_to(*shard, &peers::notes(context, peer))) }
                    (listed(locale, &items, NEEDS_SHOWN))
                    @if known.requests > known.due.len() {
                        @let all = locale.say(msg!("customers-requests-all", count = known.requests));
                        p { a href="/requests" { (all) } }
                    }
                    @if let Some(selling) = &selling { (selling) }
                    section.part {
                        h2 { (locale.say("customers-deeds")) }
                        @if known.deeds.is_empty() { p { (locale.say("page-happened-nothing")) } }
                        (news::deeds(locale, &known.deeds[..known.deeds.len().min(DEEDS_SHOWN)]))
                        @if known.deeds.len() > DEEDS_SHOWN {
                            p { (locale.link("/activity", "customers-deeds-more")) }
                        }
                    }
                }
                aside.part aria-labelledby="now" {
                    h2 #now { (locale.say("page-place-customers")) }
                    p { (locale.say(msg!("customers-counts", count = known.connected, lending = known.lending))) }
                    p { (locale.link("/customers", "customers-see")) }
                    p { (locale.link("/code", "page-place-code")) }
                }
            }
        }
    };
    Ok(context.screen(Tab::Today, &locale.text("page-place-today"), &content))
}

/// Fetches what has this id, with its shard if that is another than this node's.
async fn from_its_shard<R: Typed>(
    context: &PageContext,
    id: &str,
    request: R,
) -> Result<(Option<u8>, R::Answer), PageError> {
    let (shard, client) = (context.shard_of(id).await?, context.client.afresh());
    shard.into_iter().for_each(|shard| client.keep_to(shard));
    Ok((shard, client.call(request).await.map_err(|error| context.trouble(&error))?))
}

fn ways(locale: &Locale) -> Markup {
    html! {
        ul.ledger {
            @for (path, id) in [("/code", "customers-way-code"), ("/customer-list", "customers-way-list")] {
                (way(locale, path, id, &format!("{id}-how")))
            }
        }
    }
}
