//! What a company's Today and its notifications say of customers. A notification names no customer
//! and no file.

use std::time::Duration;

use allod_api::{
    CustomerDeedJson, CustomerNewsJson, DownloadJson, DueRequestJson, HeldPurgesJson,
    ListDownloads, ShowCustomerNews,
};
use allod_client::ClientError;
use allod_messages::customers::{describe_deed, name, time_element};
use allod_page::framework::{
    NEAR_DEADLINE, NewsContext, NewsItem, PageContext, Rank, bdi,
    customer_names::{CustomerNames, link, shared_number_tag},
    customer_path,
    parts::*,
    timestamp_of,
};
use allod_text::time_text;
use maud::{Html, html};

/// A running system confirms within seconds. After this long it is worth a notification.
const STUCK: Duration = Duration::from_mins(10);

/// The news for the notifications.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let news = reader.call(ShowCustomerNews::new().so_far(true)).await?;
    items(reader, &news).await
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

    let mut items: Vec<NewsItem> = news.due.iter().map(request_item).collect();
    items.extend(due.map(|download| download_item(reader, download)));
    items.extend(news.purges.iter().map(held_item));
    if news.proposing > 0 {
        items.push(proposals_item(news.proposing));
    }
    Ok(items)
}

/// Renders the notice of a screen that does not know all customers yet. The message `missing` says
/// what it may lack.
pub fn still_reading(context: &PageContext, missing: &'static str) -> Html {
    let notice = Notice::new(Icon::Clock, missing)
        .title("starting-title")
        .link(context.current_uri.to_string(), "page-look-again");
    html! { div #reading data-wait role="status" { (notice) } }
}

fn proposals_item(count: usize) -> NewsItem {
    let line = msg!("customers-propose", count);
    NewsItem::new(Rank::Waits, "page-serve-terms", "/shop/terms", line.clone())
        .icon(Icon::Contract)
        .action("/shop/terms", "label-reply")
        .cause(count)
        .without_done_button()
        .notification("page-serve-terms", line)
}

fn request_item(request: &DueRequestJson) -> NewsItem {
    let due = request.due.0;
    let now = time_text::now();
    // The deadline is the last second of a day in UTC, which is the next day further east.
    let noon = due.before(Duration::from_hours(12));
    let line = msg!("customers-request-due", day = locale().date(noon));
    let path = format!("/requests/{}", request.request);

    let is_late = due <= now;
    let rank = if is_late { Rank::Overdue } else { Rank::Due };
    let mut item = NewsItem::new(rank, name(&locale(), &request.who), &path, line.clone())
        .icon(Icon::Clock)
        .action(&path, "label-reply")
        .matter(format!("request/{}", request.request))
        .deadline(locale().local_date(noon))
        .without_done_button();

    if is_late {
        item = item.tag(Tone::Bad, "label-overdue");
    }
    if due < now.after(NEAR_DEADLINE) {
        item = item.notification("customers-request-notice", line);
    }
    item
}

/// Names the customers because of whom a file has to be deleted.
pub fn why_to_delete(download: &DownloadJson) -> Html {
    let mut people: Vec<Html> = download.delete_for.iter().map(link).collect();
    if download.more {
        people.push(say("customers-more"));
    }
    say(msg!("downloads-why", people = join_full_list(people)))
}

fn download_item(reader: &NewsContext, download: &DownloadJson) -> NewsItem {
    let id = &download.download;
    let path = format!("/downloads#{id}");
    NewsItem::new(
        Rank::Waits,
        bdi(&download.file),
        path,
        why_to_delete(download),
    )
    .icon(Icon::Trash)
    .tag(Tone::Bad, "downloads-due")
    .action_control(reader.post_button(format!("/downloads/{id}/gone"), "downloads-say-gone"))
    .without_done_button()
    .notification("downloads-notice", "downloads-notice-why")
}

/// The item for systems that have not confirmed that they deleted what was taken back.
fn held_item(held: &HeldPurgesJson) -> NewsItem {
    let since = timestamp_of(&held.since).unwrap_or_else(time_text::now);
    let is_stuck = time_text::now().since(since) >= STUCK;
    let waiting = msg!(
        "customers-held",
        count = held.people,
        since = locale().since(since)
    );

    // No event says that a system has confirmed, so the screen looks again by itself for a while.
    let line = html! { span data-wait[!is_stuck] { (waiting) } };
    let item = NewsItem::new(
        Rank::Waits,
        join_all_names(&held.systems),
        "/customers",
        line,
    )
    .icon(Icon::Trash)
    .without_done_button();
    if is_stuck {
        item.notification("customers-held-notice", "customers-held-notice-why")
    } else {
        item
    }
}

/// Renders what customers did, as rows for a card.
pub fn deeds(deeds: &[CustomerDeedJson], names: &CustomerNames) -> Html {
    rows(
        deeds
            .iter()
            .map(|deed| deed_row(deed, names, time_element(&locale(), deed.did.at))),
    )
}

/// A row that says who did what, and when.
pub fn deed_row(
    CustomerDeedJson { who, did }: &CustomerDeedJson,
    names: &CustomerNames,
    when: Html,
) -> Row {
    Row::new(html! { (link_to(customer_path(&who.person), names.render_who(who))) (shared_number_tag(who)) })
        .badge(names.badge(who))
        .line(html! { (describe_deed(&locale(), did)) " · " (when) })
}
