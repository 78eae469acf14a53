//! A company's Today, which shows what waits for it and what its customers did.

use maud::{Markup, html};
use serde::de::DeserializeOwned;

use crate::{
    api::json::{AskJson, PeerJson},
    client::Url,
    features::{
        asks::page::ask_items,
        collect,
        customers::{json::CustomerNewsJson, news},
        node::routes::StatusJson,
        offers, peers,
    },
    page::{Locale, PageContext, Reader, Shown, Tab, Trouble, shards::leading_to},
};

const NEEDS_SHOWN: usize = 5;
const DEEDS_SHOWN: usize = 10;

pub async fn today(context: PageContext) -> Shown {
    let (locale, reader) = (&context.locale, Reader::of(&context));
    let status: StatusJson = context.get(&Url::new("/v1/status").with("brief", "true")).await?;
    let known: CustomerNewsJson = context.get(&Url::new("/v1/customers/news")).await?;
    let waiting = futures::try_join!(
        news::items(&reader, &known),
        collect::page::news(&reader),
        crate::features::backups::page::news(&reader),
        crate::features::limits::page::news(&reader),
        crate::features::review::page::news(&reader),
        offers::page::news::today(&reader)
    );
    let (mut items, mut of_folders, of_backups, of_limits, of_review, (wishes, selling)) =
        waiting.map_err(|error| context.trouble(&error))?;
    of_folders.extend(of_review.into_iter().chain(of_limits).chain(of_backups));
    let no_backup = crate::features::backups::page::reminder(&context).await;
    let (mut asks, mut doubted) = (Vec::<AskJson>::new(), Vec::<(Option<u8>, PeerJson)>::new());
    for id in &known.asks {
        asks.push(from_its_shard(&context, "/v1/asks", id).await?.1);
    }
    for id in &known.doubted {
        doubted.push(from_its_shard(&context, "/v1/peers", id).await?);
    }
    doubted.retain(|(_, peer)| !peer.doubts.is_empty());
    items.extend(of_folders.into_iter().chain(ask_items(locale, &asks)).chain(wishes));
    items.sort_by_key(|item| item.rank);
    let count = items.len() + doubted.len() + known.others + known.requests - known.due.len();
    let is_new = known.connected == 0 && known.deeds.is_empty() && count == 0 && selling.is_none();
    let is_new = is_new && context.is_complete();
    let (shown, rest) = items.split_at(items.len().min(NEEDS_SHOWN));
    let content = html! {
        div.top {
            @if is_new {
                p.soft { (locale.today()) }
                h1 { (locale.say("customers-welcome", [("name", (&status.name).into())])) }
                p.lead { (locale.word("customers-welcome-lead")) }
            } @else {
                p.soft { (crate::page::bdi(&status.name)) " · " (locale.today()) }
                h1 { (context.counted(count, locale.say("customers-today", [("count", count.into())]))) }
            }
        }
        @if status.reach == "none" {
            p.note {
                @if !status.reachable { (locale.word("customers-unreachable")) " " }
                (crate::features::markets::page::suggestion(locale))
            }
        }
        (no_backup)
        @if is_new {
            (ways(locale))
        } @else {
            div.sides {
                div.stack {
                    @for (shard, peer) in &doubted { (leading_to(*shard, &peers::page::notes(&context, peer))) }
                    @if !shown.is_empty() { ul.needs { @for item in shown { (item) } } }
                    @if !rest.is_empty() {
                        details {
                            summary { (locale.say("page-today-more", [("count", rest.len().into())])) }
                            ul.needs { @for item in rest { (item) } }
                        }
                    }
                    @if known.requests > known.due.len() {
                        @let all = locale.say("customers-requests-all", [("count", known.requests.into())]);
                        p { a href="/requests" { (all) } }
                    }
                    @if let Some(selling) = &selling { (selling) }
                    section.part {
                        h2 { (locale.word("customers-deeds")) }
                        @if known.deeds.is_empty() { p { (locale.word("page-happened-nothing")) } }
                        (news::deeds(locale, &known.deeds[..known.deeds.len().min(DEEDS_SHOWN)]))
                        @if known.deeds.len() > DEEDS_SHOWN {
                            p { a href="/activity" { (locale.word("customers-deeds-more")) } }
                        }
                    }
                }
                aside.part aria-labelledby="now" {
                    h2 #now { (locale.word("page-place-customers")) }
                    @let counts = [("count", known.connected.into()), ("lending", known.lending.into())];
                    p { (locale.say("customers-counts", counts)) }
                    p { a href="/customers" { (locale.word("customers-see")) } }
                    p { a href="/code" { (locale.word("page-place-code")) } }
                }
            }
        }
    };
    Ok(context.screen(Tab::Today, &locale.text("page-place-today", []), &content))
}

/// Fetches what has this id, with its shard if that is another than this node's.
async fn from_its_shard<T: DeserializeOwned>(
    context: &PageContext,
    route: &str,
    id: &str,
) -> Result<(Option<u8>, T), Trouble> {
    let (shard, client) = (context.shard_of(id).await?, context.client.afresh());
    shard.into_iter().for_each(|shard| client.keep_to(shard));
    Ok((shard, client.fetch(&Url::new(route).part(id)).await.map_err(|error| context.trouble(&error))?))
}

fn ways(locale: &Locale) -> Markup {
    html! {
        ul.ledger {
            @for (path, id) in [("/code", "customers-way-code"), ("/customer-list", "customers-way-list")] {
                li { h2.name { a href=(path) { (locale.word(id)) } } p { (locale.word(&format!("{id}-how"))) } }
            }
        }
    }
}
