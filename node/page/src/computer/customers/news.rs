//! What a company's Today and its notifications say of customers. A notification names no customer
//! and no file.

use std::time::Duration;

use allod_api::{
    CustomerDeedJson, CustomerNewsJson, DownloadJson, DueRequestJson, HeldPurgesJson,
    ListDownloads, ShowCustomerNews,
};
use allod_client::ClientError;
use allod_formats::time_text;
use allod_messages::customers::{describe_deed, name, time_element};
use maud::{Markup, html};

use super::link;
use crate::framework::{
    NEAR_DEADLINE, NewsContext, NewsItem, PageContext, Rank, address_on_shard, bdi, parts::*,
    timestamp_of,
};

/// A running system confirms within seconds. After this long it is worth a notification.
const STUCK: Duration = Duration::from_secs(10 * 60);

/// The news for the notifications.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    items(reader, &reader.call(ShowCustomerNews::new()).await?).await
}

/// All that waits for the company.
pub async fn items(
    reader: &NewsContext,
    news: &CustomerNewsJson,
) -> Result<Vec<NewsItem>, ClientError> {
    let downloads = reader.list_first_page(ListDownloads::new()).await?;
    let due = downloads
        .iter()
        .filter(|download| !download.delete_for.is_empty());
    let requests = news.due.iter().map(request);
    let held = news.purges.iter().map(purges);
    let terms = (news.proposing > 0).then(|| proposals(news.proposing));
    Ok(requests
        .chain(due.map(|due| download(reader, due)))
        .chain(held)
        .chain(terms)
        .collect())
}

/// The title of a screen that does not know all customers yet, with a line that says what may be
/// missing.
pub fn still_reading(context: &PageContext, missing: &'static str) -> Markup {
    html! {
        h1 { (say("starting-title")) }
        p #reading data-wait role="status" {
            (say(missing)) " " (link_to(context.current_uri.to_string(), "page-look-again"))
        }
    }
}

fn proposals(count: usize) -> NewsItem {
    let title = say_text(msg!("customers-propose", count));
    let line = "customers-propose-how";
    NewsItem::new(Rank::Waits, html! { (title) }, "/shop/terms", line)
        .cause(count)
        .without_done_button()
        .notification(title, line)
}

fn request(request: &DueRequestJson) -> NewsItem {
    let due = request.due.0;
    let now = time_text::now();
    let (rank, id) = if due <= now {
        (Rank::Overdue, "customers-request-late")
    } else {
        (Rank::Due, "customers-request-due")
    };

    // The deadline is the last second of a day in UTC, which is the next day further east.
    let noon = due.before(Duration::from_secs(12 * 3_600));
    let line = say_text(msg!(id, day = locale().date(noon)));
    let title = msg!("customers-request", who = name(&locale(), &request.who));
    let said = html! { span.late[rank == Rank::Overdue] { (line) } };
    let item = NewsItem::new(
        rank,
        title,
        address_on_shard(request.shard, &format!("/requests/{}", request.request)),
        said,
    )
    .deadline(locale().local_date(noon))
    .without_done_button();

    if due < now.after(NEAR_DEADLINE) {
        item.notification("customers-request-notice", line)
    } else {
        item
    }
}

/// Names the customers because of whom a file has to be deleted.
pub fn why_to_delete(download: &DownloadJson) -> Markup {
    let mut people = Vec::from_iter(download.delete_for.iter().map(link));
    if download.more {
        people.push(say("customers-more"));
    }
    say(msg!(
        "downloads-why",
        day = locale().day(&download.at),
        people = join_full_list(people)
    ))
}

/// The button with which the company says that it has deleted a file.
pub fn gone_button(action: &str, download: &DownloadJson) -> Markup {
    html! {
        form method="post" action=(action) {
            (secondary_button(with_screen_reader_text("downloads-say-gone", bdi(&download.file))))
        }
    }
}

fn download(reader: &NewsContext, download: &DownloadJson) -> NewsItem {
    let id = &download.download;
    let title = msg!("downloads-delete", file = &download.file);
    NewsItem::new(
        Rank::Waits,
        title,
        format!("/downloads#{id}"),
        why_to_delete(download),
    )
    .without_done_button()
    .action_control(gone_button(
        &reader.form_action(format!("/downloads/{id}/gone")),
        download,
    ))
    .notification("downloads-notice", "downloads-notice-why")
}

fn purges(held: &HeldPurgesJson) -> NewsItem {
    let since = timestamp_of(&held.since).unwrap_or_else(time_text::now);
    let is_stuck = time_text::now().since(since) >= STUCK;
    let title = msg!("customers-held", count = held.people);
    let why = msg!(
        "customers-held-why",
        systems = join_all_names(&held.systems),
        since = locale().since(since)
    );

    // No event says that a system has confirmed, so the screen looks again by itself for a while.
    let line = html! { span data-wait[!is_stuck] { (why) } };
    let item = NewsItem::new(Rank::Waits, title, "/customers", line).without_done_button();
    if is_stuck {
        item.notification("customers-held-notice", "customers-held-notice-why")
    } else {
        item
    }
}

/// Renders what customers did, one sentence a line.
pub fn deeds(deeds: &[CustomerDeedJson]) -> Markup {
    html! {
        ul.happened {
            @for CustomerDeedJson { who, did } in deeds {
                li {
                    (time_element(&locale(), did.at))
                    p { (link(who)) " " (describe_deed(&locale(), did)) "." }
                }
            }
        }
        @if deeds.iter().any(|deed| deed.who.self_named) { p.small.soft { (say("customers-quoted-means")) } }
    }
}
