//! Today's list, for a person and for a company, with the buttons "Done" and "Later".
//!
//! Both buttons only hide an item. They change no bill, request or grant, so all other screens stay
//! as they are.

use std::collections::HashMap;

use allod_api::{HideItem, ListHiddenItems, Url};
use jiff::civil::Date;
use maud::{Markup, html};

use super::{
    Routes,
    context::PageContext,
    form_data::FormData,
    frame::PageResult,
    news::{NewsContext, NewsItem, Rank, Urgency, sort_items},
    parts::*,
};

/// How many items of one kind are visible before the rest is collapsed. Items with a deadline or an
/// amount are always visible.
const VISIBLE_PER_KIND: usize = 3;

/// The route of the buttons "Done" and "Later".
pub fn routes() -> Routes {
    Routes::new().post("/today/{item}", hide)
}

/// The items of all sources, in their order.
#[derive(Default)]
pub struct Agenda {
    /// What is neither done nor put off.
    pub open: Vec<NewsItem>,
    hidden: Vec<HiddenItem>,
    /// The lines of the summary above the list.
    summary: Vec<NewsItem>,
}

/// An item that the person has marked as done or has postponed.
struct HiddenItem {
    item: NewsItem,
    /// The day on which it comes back, or `None` if it is done.
    until: Option<Date>,
}

impl Agenda {
    /// Sorts the items, and sets aside those that the person has hidden.
    pub async fn build(reader: &NewsContext, mut items: Vec<NewsItem>) -> Self {
        let hidden_until = load_hidden_items(reader).await;
        let today = locale().day_ahead(0);
        sort_items(&mut items, today);

        let mut agenda = Self::default();
        for item in items {
            if item.rank == Rank::Summary {
                agenda.summary.push(item);
                continue;
            }

            match hidden_until.get(&item.id()) {
                Some(&until) if stays_hidden(&item, until, today) => {
                    agenda.hidden.push(HiddenItem { item, until });
                }
                _ => agenda.open.push(item),
            }
        }
        agenda
    }

    /// Whether there is no item at all, not even a hidden one.
    pub const fn is_empty(&self) -> bool {
        self.open.is_empty() && self.hidden.is_empty() && self.summary.is_empty()
    }

    /// Whether any item was postponed with "Later".
    pub fn has_postponed(&self) -> bool {
        self.hidden.iter().any(|hidden| hidden.until.is_some())
    }

    /// How many items need the person's attention.
    pub fn urgent_count(&self) -> usize {
        let today = locale().day_ahead(0);
        self.open
            .iter()
            .filter(|item| item.rank.is_pressing() || item.urgency(today) == Urgency::Soon)
            .count()
    }

    /// Renders the summary, the open items, and the collapsed list of the hidden ones.
    pub fn render(&self, context: &PageContext) -> Markup {
        html! {
            @if !self.summary.is_empty() {
                dl.glance {
                    @for item in &self.summary {
                        (definition_row(link_to(&item.link, item.title.clone()), &item.line))
                    }
                }
            }
            @if !self.open.is_empty() { (self.render_open(context)) }
            @if !self.hidden.is_empty() {
                details #hidden {
                    (summary_line(msg!("page-today-hidden", count = self.hidden.len())))
                    (ledger(&self.hidden, |hidden| hidden.render(context)))
                }
            }
        }
    }

    /// Renders the tasks and then the mere news, each with a collapsed list of its surplus.
    fn render_open(&self, context: &PageContext) -> Markup {
        let today = locale().day_ahead(0);
        let first_news = self
            .open
            .partition_point(|item| item.urgency(today) < Urgency::News);
        let (tasks, news) = self.open.split_at(first_news);

        let (mut visible_tasks, more_tasks) = split_visible(tasks, today);
        let mut visible_news: Vec<&NewsItem> = news.iter().take(VISIBLE_PER_KIND).collect();
        let more_news: Vec<&NewsItem> = news.iter().skip(VISIBLE_PER_KIND).collect();
        // With nothing collapsed between them, tasks and news form one list.
        if more_tasks.is_empty() {
            visible_tasks.append(&mut visible_news);
        }

        let mut shown_caveats = Vec::new();
        html! {
            div.agenda {
                @for (visible, more) in [(visible_tasks, more_tasks), (visible_news, more_news)] {
                    @if !visible.is_empty() {
                        (render_items(context, &visible, &mut shown_caveats))
                    }
                    @if !more.is_empty() {
                        details {
                            (summary_line(msg!("page-today-more", count = more.len())))
                            (render_items(context, &more, &mut shown_caveats))
                        }
                    }
                }
            }
        }
    }
}

impl HiddenItem {
    /// Renders the item's title, when it comes back, and the button that brings it back now.
    fn render(&self, context: &PageContext) -> Markup {
        let item = &self.item;
        let state = match self.until {
            Some(until) => say(msg!("page-today-back-on", day = locale().date_text(until))),
            None => say("page-today-removed"),
        };

        html! {
            (dated_row(link_to(&item.link, item.title.clone()), state))
            (undo_button(context, &item.id(), with_screen_reader_text("page-today-put-back", &item.title)))
        }
    }
}

/// Maps the id of each hidden item to the day on which it comes back, or to `None` if it is done.
async fn load_hidden_items(reader: &NewsContext) -> HashMap<String, Option<Date>> {
    // If the marks can't be read, showing too much is the safe mistake.
    let marks = reader
        .list_first_page(ListHiddenItems::new())
        .await
        .unwrap_or_default();
    marks
        .into_iter()
        .map(|mark| (mark.item, mark.until.and_then(|day| day.parse().ok())))
        .collect()
}

/// Whether an item that was postponed until this day, or marked as done, is still hidden today.
fn stays_hidden(item: &NewsItem, until: Option<Date>, today: Date) -> bool {
    match until {
        Some(until) => today < until && item.postponed_until(today).is_some(),
        None => item.done_label.is_some(),
    }
}

/// Splits items into the visible and the collapsed ones. A flood of one kind collapses only items
/// of that kind.
fn split_visible(items: &[NewsItem], today: Date) -> (Vec<&NewsItem>, Vec<&NewsItem>) {
    let mut visible = Vec::new();
    let mut collapsed = Vec::new();
    let mut counts = HashMap::new();

    for item in items {
        let (deadline, cents) = item.trusted_deadline_and_cents();
        if deadline.is_some() || cents > 0 {
            visible.push(item);
            continue;
        }

        let feature = item.link.split('/').nth(1);
        let kind = (item.urgency(today) as u8, item.rank as u8, feature);
        let count = counts.entry(kind).or_insert(0);
        *count += 1;
        if *count <= VISIBLE_PER_KIND {
            visible.push(item);
        } else {
            collapsed.push(item);
        }
    }
    (visible, collapsed)
}

fn render_items(
    context: &PageContext,
    items: &[&NewsItem],
    shown_caveats: &mut Vec<&'static str>,
) -> Markup {
    html! { ul.needs { @for item in items { (render_item(context, item, shown_caveats)) } } }
}

/// Renders an item with its buttons. Its caveat is left out if an earlier item has shown it.
fn render_item(
    context: &PageContext,
    item: &NewsItem,
    shown_caveats: &mut Vec<&'static str>,
) -> Markup {
    let caveat = item.caveat.filter(|caveat| !shown_caveats.contains(caveat));
    shown_caveats.extend(caveat);

    let id = item.id();
    let return_day = item.postponed_until(locale().day_ahead(0));
    let title_id = format!("item-{id}");
    let controls = html! {
        @if let Some(controls) = item.controls() {
            (controls)
        } @else {
            a.button href=(item.link) aria-describedby=(title_id) { (say("page-today-view")) }
        }
        @if item.done_label.is_some() || return_day.is_some() {
            form.correct method="post" action=(context.form_action(hide_url(&id))) {
                @if let Some(done) = item.done_label {
                    button.plain aria-describedby=(title_id) { (say(done)) }
                }
                @if let Some(day) = return_day {
                    button.plain name="until" value=(day) aria-describedby=(title_id) {
                        (say("page-today-later"))
                    }
                }
            }
        }
    };
    item.render_with(Some(&title_id), caveat, Some(controls))
}

fn hide_url(item_id: &str) -> Url {
    Url::new("/today").segment(item_id)
}

/// Renders the button that brings a hidden item back.
fn undo_button(context: &PageContext, item_id: &str, text: impl Phrase) -> Markup {
    html! {
        form.correct method="post" action=(context.form_action(hide_url(item_id))) {
            button.plain name="undo" value="yes" { (text.markup()) }
        }
    }
}

/// Handles "Done", "Later" and their undo, and redirects to Today.
async fn hide(context: PageContext, item_id: String, form: FormData) -> PageResult {
    let is_undo = form.has("undo");
    let request = HideItem::new(&item_id)
        .until(form.non_empty("until"))
        .undo(is_undo);
    context.call(request).await?;
    if is_undo {
        return Ok(context.redirect_with_success("/", "page-today-is-back"));
    }

    let outcome = match form.value("until").parse::<Date>() {
        // The screen was left open until the day had come.
        Ok(day) if day <= locale().day_ahead(0) => {
            return Ok(context.redirect_with_message("/", "page-today-outdated"));
        }
        Ok(day) => say(msg!("page-today-is-put-off", day = locale().date_text(day))),
        Err(_) => say("page-today-is-done"),
    };

    let message = html! { (success_text(outcome)) (undo_button(&context, &item_id, "page-undo")) };
    Ok(context.redirect_with_message("/", message))
}
