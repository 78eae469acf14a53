//! Shows a company's checks on Today, and lists the customers whose box a market has lost.

use allod_api::{CheckJson, ListChecks, ListLostBoxes};
use allod_messages::{Facts, Message};
use maud::{Markup, html};

use super::daily_backups;
use crate::framework::{
    NewsItem, PageContext, PageError, PageResult, Rank, Routes, Tab, customer_path, parts::*,
};

const LOST: &str = "/settings/markets/lost";

pub fn routes() -> Routes {
    Routes::new().get(LOST, lost)
}

/// The items for the checks that fail, and the note about the backup. Only an owner can act on
/// them, and a demo needs neither a second market nor a backup.
pub async fn on_today(context: &PageContext) -> Result<(Vec<NewsItem>, Markup), PageError> {
    if !context.is_owner() || context.page.host().is_demo() {
        return Ok((Vec::new(), Markup::default()));
    }

    let checks = context.list_first_page(ListChecks::new()).await?;
    let failing = Vec::from_iter(checks.iter().filter(|check| check.needs_action()));
    let backup = failing
        .iter()
        .find_map(|check| backup_note(check))
        .unwrap_or_default();
    Ok((failing.into_iter().filter_map(item).collect(), backup))
}

fn backup_note(check: &CheckJson) -> Option<Markup> {
    let said = match check.id.as_str() {
        "doctor-backup-none" => say("backups-today-none"),
        "doctor-backup-old" => say(msg!(
            "backups-today-old",
            day = locale().day(check.facts.get("at")?.as_str()?)
        )),
        _ => return None,
    };
    Some(daily_backups::reminder_note(said))
}

fn item(check: &CheckJson) -> Option<NewsItem> {
    let (rank, title, link) = match check.name.as_str() {
        "markets" => (Rank::Overdue, "markets-check-silent", "/settings/markets"),
        "boxes" => (Rank::Overdue, "markets-check-lost", LOST),
        "redundancy" => (Rank::Waits, "markets-check-single", "/settings/markets"),
        "codes" => (Rank::Waits, "markets-check-codes", "/code"),
        "certificate" => (Rank::Waits, "markets-check-certificate", "/settings/check"),
        // The backup has a note of its own.
        _ => return None,
    };

    let line = locale().terminal_line(Message::new(&check.id, Facts::from_map(&check.facts)))?;
    let item = NewsItem::new(rank, title, link, html! { (line) }).cause(&check.detail);
    Some(if check.name == "redundancy" {
        item.done_label("page-today-ignore")
    } else {
        item.without_done_button()
    })
}

async fn lost(context: PageContext) -> PageResult {
    let lost = context.list_first_page(ListLostBoxes::new()).await?;
    context.screen(Tab::Today, "markets-lost-title").show(html! {
        (back_link("/", "page-place-today"))
        (heading("markets-lost-title", if lost.is_empty() { "markets-lost-none" } else { "markets-lost-lead" }))
        (ledger(context.current_page(&lost), |one| dated_row(name_link(customer_path(&one.id), &one.peer), &one.market)))
        (context.pager(lost.len()))
    })
}
