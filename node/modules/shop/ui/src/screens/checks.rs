//! Shows a company's checks on Today, and lists the customers whose mailbox a relay has lost.

use allod_api::{CheckJson, ListChecks, ListLostMailboxes};
use allod_messages::{Facts, Message};
use allod_page::{
    computer::daily_backups,
    framework::{
        NewsItem, PageContext, PageError, PageResult, Rank, Routes, Tab, bdi, customer_path,
        parts::*,
    },
};
use maud::{Html, ToHtml, html};

const LOST_PATH: &str = "/settings/relays/lost";

pub fn routes() -> Routes {
    Routes::new().get(LOST_PATH, lost_messages_screen)
}

/// The items for the checks that fail, and the notice about the backup. Only an owner can act on
/// them, and a demo needs neither a second relay nor a backup.
pub async fn on_today(context: &PageContext) -> Result<(Vec<NewsItem>, Option<Notice>), PageError> {
    if !context.is_owner() || context.page.host().is_demo() {
        return Ok((Vec::new(), None));
    }

    let checks = context.list_first_page(ListChecks::new()).await?;
    let failing: Vec<&CheckJson> = checks.iter().filter(|check| check.needs_action()).collect();
    let notice = failing.iter().find_map(|check| backup_notice(check));
    let items = failing.into_iter().filter_map(check_item).collect();
    Ok((items, notice))
}

fn backup_notice(check: &CheckJson) -> Option<Notice> {
    let text = match check.id.as_str() {
        "doctor-backup-none" => say("backups-today-none"),
        "doctor-backup-old" => say(msg!(
            "backups-today-old",
            day = locale().day(check.facts.get("at")?.as_str()?)
        )),
        _ => return None,
    };
    Some(daily_backups::reminder_notice(text))
}

fn check_item(check: &CheckJson) -> Option<NewsItem> {
    let (rank, name, link) = match check.name.as_str() {
        "relays" => (Rank::Overdue, "relays-check-silent", "/settings/relays"),
        "mailboxes" => (Rank::Overdue, "relays-check-lost", LOST_PATH),
        "redundancy" => (Rank::Waits, "relays-check-single", "/settings/relays"),
        "codes" => (Rank::Waits, "relays-check-codes", "/code"),
        "certificate" => (Rank::Waits, "relays-check-certificate", "/settings/check"),
        // The backup has a notice of its own.
        _ => return None,
    };

    let line = locale().terminal_line(Message::new(&check.id, Facts::from_map(&check.facts)))?;
    let item = NewsItem::new(rank, name, link, line.to_html())
        .icon(Icon::Settings)
        .cause(&check.detail);
    // A company may decide to do without a second relay.
    if check.name == "redundancy" {
        Some(item)
    } else {
        Some(item.without_done_button())
    }
}

async fn lost_messages_screen(context: PageContext) -> PageResult {
    let customers = context.list_first_page(ListLostMailboxes::new()).await?;
    let lines = context.current_page(&customers).iter().map(|customer| {
        TableLine::new(name_link(customer_path(&customer.id), &customer.peer))
            .cell(bdi(&customer.relay))
    });
    let table = Table::new("relays-lost-title", "page-place-customers")
        .column("relays-lost-relay")
        .lines(lines);

    context.screen(Tab::Today, "relays-lost-title").show(html! {
        (back_link("/", "page-place-today"))
        (headline("relays-lost-title"))
        @if customers.is_empty() {
            (card(empty_state(Icon::Check, "relays-lost-none", Html::default())))
        } @else {
            (Notice::warning("relays-lost-lead"))
            (card(table))
        }
        (context.pager(customers.len()))
    })
}
