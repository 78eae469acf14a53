//! Today's list, for a person and for a company, with the buttons "Done" and "Later".
//!
//! Both only hide an item. They change no bill, request or loan, so no other screen says anything
//! else afterwards.

use std::collections::HashMap;

use allod_api::{HideItem, ListHiddenItems, Url};
use jiff::civil::Date;
use maud::{Markup, html};

use super::{
    Routes,
    context::PageContext,
    form_data::FormData,
    frame::PageResult,
    news::{Item, Rank, Reader, Urgency, order},
    parts::*,
};

/// How many items of one sort are shown before the rest is folded, unless a deadline or money keeps
/// them in sight.
const ALIKE_SHOWN: usize = 3;

pub fn routes() -> Routes {
    Routes::new().post("/today/{item}", hide)
}

/// The items of all sources, in their order.
#[derive(Default)]
pub struct Agenda {
    /// What is neither done nor put off.
    pub open: Vec<Item>,
    /// Each has the day on which it comes back, unless it is done.
    hidden: Vec<(Item, Option<Date>)>,
    summary: Vec<Item>,
}

impl Agenda {
    pub async fn of(reader: &Reader, mut items: Vec<Item>) -> Self {
        // If the marks can't be read, showing too much is the safe mistake.
        let marks = reader
            .items(ListHiddenItems::new())
            .await
            .unwrap_or_default();
        let marks: HashMap<String, Option<Date>> = marks
            .into_iter()
            .map(|mark| (mark.item, mark.until.and_then(|day| day.parse().ok())))
            .collect();
        let mut agenda = Self::default();
        let today = locale().day_ahead(0);
        order(&mut items, today);

        for item in items {
            match marks.get(&item.id()) {
                _ if item.rank == Rank::Summary => agenda.summary.push(item),
                Some(None) if item.done.is_some() => agenda.hidden.push((item, None)),
                Some(&Some(until)) if today < until && item.back_on(today).is_some() => {
                    agenda.hidden.push((item, Some(until)));
                }
                _ => agenda.open.push(item),
            }
        }
        agenda
    }

    pub const fn is_empty(&self) -> bool {
        self.open.is_empty() && self.hidden.is_empty() && self.summary.is_empty()
    }

    pub fn has_put_off(&self) -> bool {
        self.hidden.iter().any(|(_, until)| until.is_some())
    }

    /// How many items need the person's attention.
    pub fn needs(&self) -> usize {
        let today = locale().day_ahead(0);
        self.open
            .iter()
            .filter(|item| item.rank.is_pressing() || item.urgency(today) == Urgency::Soon)
            .count()
    }

    pub fn render(&self, context: &PageContext) -> Markup {
        let today = locale().day_ahead(0);
        let (tasks, news) = self.open.split_at(
            self.open
                .partition_point(|item| item.urgency(today) < Urgency::News),
        );
        let (mut shown, more) = fold(tasks, today);
        let (news, more_news) = news.split_at(news.len().min(ALIKE_SHOWN));
        let mut news = Vec::from_iter(news);
        if more.is_empty() {
            shown.append(&mut news);
        }

        let mut caveats = Vec::new();
        let mut list = |items: &[&Item]| {
            html! { ul.needs { @for item in items { (entry(context, item, &mut caveats)) } } }
        };
        html! {
            @if !self.summary.is_empty() {
                dl.glance {
                    @for item in &self.summary { (detail(link_to(&item.link, item.title.clone()), &item.line)) }
                }
            }
            @if !self.open.is_empty() {
                div.agenda {
                    @for (shown, rest) in [(shown, more), (news, Vec::from_iter(more_news))] {
                        @if !shown.is_empty() { (list(&shown)) }
                        @if !rest.is_empty() {
                            details { (summary_line(msg!("page-today-more", count = rest.len()))) (list(&rest)) }
                        }
                    }
                }
            }
            @if !self.hidden.is_empty() {
                details #hidden {
                    (summary_line(msg!("page-today-hidden", count = self.hidden.len())))
                    (ledger(&self.hidden, |(item, until)| html! {
                        (dated_row(link_to(&item.link, item.title.clone()), match until {
                            Some(until) => say(msg!("page-today-back-on", day = locale().date_text(*until))),
                            None => say("page-today-removed"),
                        }))
                        (undo_button(context, &item.id(), with_unseen("page-today-put-back", &item.title)))
                    }))
                }
            }
        }
    }
}

/// Splits items into those in sight and those that are folded. A flood of one sort folds only that
/// sort.
fn fold(items: &[Item], today: Date) -> (Vec<&Item>, Vec<&Item>) {
    let mut counts = HashMap::new();
    items.iter().partition(|&item| {
        if item.stakes() != (None, 0) {
            return true;
        }
        let feature = item.link.split('/').nth(1);
        let count = counts
            .entry((item.urgency(today) as u8, item.rank as u8, feature))
            .or_insert(0);
        *count += 1;
        *count <= ALIKE_SHOWN
    })
}

/// Renders an item with its buttons. `caveats` are those that earlier items have said.
fn entry(context: &PageContext, item: &Item, caveats: &mut Vec<&'static str>) -> Markup {
    let caveat = item.caveat.filter(|caveat| !caveats.contains(caveat));
    caveats.extend(caveat);
    let id = item.id();
    let later = item.back_on(locale().day_ahead(0));
    let title = format!("item-{id}");
    let controls = html! {
        @match item.controls() {
            Some(controls) => (controls),
            None => { a.button href=(item.link) aria-describedby=(title) { (say("page-today-view")) } }
        }
        @if item.done.is_some() || later.is_some() {
            form.correct method="post" action=(context.to(path(&id))) {
                @if let Some(done) = item.done { button.plain aria-describedby=(title) { (say(done)) } }
                @if let Some(day) = later {
                    button.plain name="until" value=(day) aria-describedby=(title) { (say("page-today-later")) }
                }
            }
        }
    };
    item.render_with(Some(&title), caveat, Some(controls))
}

fn path(item: &str) -> Url {
    Url::new("/today").segment(item)
}

fn undo_button(context: &PageContext, item: &str, text: impl Phrase) -> Markup {
    html! {
        form.correct method="post" action=(context.to(path(item))) {
            button.plain name="undo" value="yes" { (text.markup()) }
        }
    }
}

async fn hide(context: PageContext, item: String, sent: FormData) -> PageResult {
    context
        .call(
            HideItem::new(&item)
                .until(sent.some("until"))
                .undo(sent.has("undo")),
        )
        .await?;
    if sent.has("undo") {
        return Ok(context.done("/", "page-today-is-back"));
    }

    let said = match sent.one("until").parse::<Date>() {
        // The screen was left open until the day had come.
        Ok(day) if day <= locale().day_ahead(0) => {
            return Ok(context.tell("/", "page-today-outdated"));
        }
        Ok(day) => say(msg!("page-today-is-put-off", day = locale().date_text(day))),
        Err(_) => say("page-today-is-done"),
    };

    Ok(context.tell(
        "/",
        html! { (succeeded(said)) (undo_button(&context, &item, "page-undo")) },
    ))
}
