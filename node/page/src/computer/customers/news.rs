//! What a company's Today and its notifications say of customers. A notification names no customer and no file.

use std::time::Duration;

use allod_api::{
    CustomerDeedJson, CustomerNewsJson, DownloadJson, DueRequestJson, HeldPurgesJson, ListDownloads, ShowCustomerNews,
};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_messages::customers::{deed, name, when};
use maud::{Markup, html};

use super::link;
use crate::framework::{Item, Locale, NEAR, Rank, Reader, bdi, on_shard, time};

/// A system that runs confirms within seconds. After this long it is worth a notification.
const STUCK: Duration = Duration::from_secs(10 * 60);

/// The news for the notifications.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    items(reader, &reader.call(ShowCustomerNews::new()).await?).await
}

/// All that waits for the company.
pub async fn items(reader: &Reader, news: &CustomerNewsJson) -> Result<Vec<Item>, ClientError> {
    let downloads = reader.items(ListDownloads::new()).await?;
    let due = downloads.iter().filter(|download| !download.delete_for.is_empty());
    let requests = news.due.iter().map(|due| request(&reader.locale, due));
    let held = news.purges.iter().map(|held| purges(&reader.locale, held));
    let terms = (news.proposing > 0).then(|| proposals(&reader.locale, news.proposing));
    Ok(requests.chain(due.map(|due| download(reader, due))).chain(held).chain(terms).collect())
}

fn proposals(locale: &Locale, count: usize) -> Item {
    let (title, line) = (locale.text(msg!("customers-propose", count)), "customers-propose-how");
    Item::new(Rank::Waits, html! { (title) }, "/shop/terms".to_owned(), locale.say(line))
        .notice(title, locale.text(line))
}

fn request(locale: &Locale, request: &DueRequestJson) -> Item {
    let (due, now) = (request.due.0, time_text::now());
    let (rank, id) =
        if due <= now { (Rank::Overdue, "customers-request-late") } else { (Rank::Due, "customers-request-due") };
    // The deadline is the last second of a day in UTC, which is the next day further east.
    let line = locale.text(msg!(id, day = locale.date(due.before(Duration::from_secs(12 * 3_600)))));
    let title = locale.say(msg!("customers-request", who = name(locale, &request.who)));
    let said = html! { span.late[rank == Rank::Overdue] { (line) } };
    let item = Item::new(rank, title, on_shard(request.shard, &format!("/requests/{}", request.request)), said);
    if due < now.after(NEAR) { item.notice(locale.text("customers-request-notice"), line) } else { item }
}

/// Says for whose sake a file has to be deleted.
pub fn why_to_delete(locale: &Locale, download: &DownloadJson) -> Markup {
    let mut people = Vec::from_iter(download.delete_for.iter().map(|who| link(locale, who)));
    people.extend(download.more.then(|| locale.say("customers-more")));
    locale.say(msg!("downloads-why", day = locale.day(&download.at), people = locale.list(&people)))
}

/// The button with which the company says that it has deleted a file.
pub fn gone_button(locale: &Locale, action: &str, download: &DownloadJson) -> Markup {
    html! {
        form method="post" action=(action) {
            button.second { (locale.say("downloads-say-gone")) span.unseen { " " (bdi(&download.file)) } }
        }
    }
}

fn download(reader: &Reader, download: &DownloadJson) -> Item {
    let (locale, id) = (&reader.locale, &download.download);
    let title = locale.say(msg!("downloads-delete", file = &download.file));
    Item::new(Rank::Waits, title, format!("/downloads#{id}"), why_to_delete(locale, download))
        .actions(gone_button(locale, &reader.to(&format!("/downloads/{id}/gone")), download))
        .notice(locale.text("downloads-notice"), locale.text("downloads-notice-why"))
}

fn purges(locale: &Locale, held: &HeldPurgesJson) -> Item {
    let since = time(&held.since).unwrap_or_else(time_text::now);
    let is_stuck = time_text::now().since(since) >= STUCK;
    let systems = locale.list(&Vec::from_iter(held.systems.iter().map(|system| bdi(system))));
    let title = locale.say(msg!("customers-held", count = held.people));
    let why = locale.say(msg!("customers-held-why", systems, since = locale.since(since)));
    // No event says that a system has confirmed, so the screen looks again by itself for a while.
    let line = html! { span data-wait[!is_stuck] { (why) } };
    let item = Item::new(Rank::Waits, title, "/customers".to_owned(), line);
    let notice = || locale.text("customers-held-notice");
    if is_stuck { item.notice(notice(), locale.text("customers-held-notice-why")) } else { item }
}

/// Renders what customers did, one sentence a line.
pub fn deeds(locale: &Locale, deeds: &[CustomerDeedJson]) -> Markup {
    html! {
        ul.happened {
            @for CustomerDeedJson { who, did } in deeds {
                li {
                    (when(locale, did.at))
                    p { (link(locale, who)) " " (deed(locale, did)) "." }
                }
            }
        }
        @if deeds.iter().any(|deed| deed.who.self_named) { p.small.soft { (locale.say("customers-quoted-means")) } }
    }
}
