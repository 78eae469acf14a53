//! Today's list, for a person and for a company, with one row for each matter.
//!
//! "Dismiss" and "Remind me later" only hide a row. They change no bill, request or grant, so all
//! other screens stay as they are.

use std::collections::HashMap;

use allod_api::{HideItem, ListHiddenItems, Url};
use allod_messages::HtmlExt;
use itertools::Itertools;
use jiff::civil::Date;
use maud::{Html, ToHtml, html};

use super::{
    Routes,
    context::PageContext,
    form_data::FormData,
    news::{NewsContext, NewsItem, Rank, Urgency, sort_items},
    page_error::PageResult,
    parts::*,
};

/// How many rows of one kind are visible before the rest is folded. Rows with a deadline or an
/// amount are always visible.
const VISIBLE_PER_KIND: usize = 3;
/// How many rows, other than overdue money, may stand above the first request for details. It is
/// then in view on a narrow screen too.
const ROWS_ABOVE_REQUEST_MAX: usize = 2;
/// How many items of one matter a click hides.
const HIDDEN_AT_ONCE_MAX: usize = 32;
/// Separates the ids of a matter's items in the path of its form.
const ID_SEPARATOR: &str = "-";

/// The route of "Dismiss" and "Remind me later".
pub fn routes() -> Routes {
    Routes::new().post("/today/{item}", hide)
}

/// The items of all sources, in their order.
#[derive(Default)]
pub struct Agenda {
    /// What is neither dismissed nor postponed.
    pub open: Vec<NewsItem>,
    hidden: Vec<NewsItem>,
    /// The day on which each hidden item comes back, by its id. A dismissed one has `None`.
    hidden_until: HashMap<String, Option<Date>>,
    figures: Vec<Figure>,
}

impl Agenda {
    /// Sorts the items, and sets aside the figures and what the person has hidden.
    pub async fn build(reader: &NewsContext, mut items: Vec<NewsItem>) -> Self {
        let today = locale().day_ahead(0);
        sort_items(&mut items, today);

        let mut agenda = Self {
            hidden_until: load_hidden_items(reader).await,
            ..Self::default()
        };
        for item in items {
            if let Some(figure) = item.figure {
                agenda.figures.push(figure);
                continue;
            }

            match agenda.hidden_until.get(&item.id()) {
                Some(&until) if stays_hidden(&item, until, today) => agenda.hidden.push(item),
                _ => agenda.open.push(item),
            }
        }
        agenda
    }

    /// Whether there is no item at all, not even a hidden one or a figure.
    pub const fn is_empty(&self) -> bool {
        self.open.is_empty() && self.hidden.is_empty() && self.figures.is_empty()
    }

    pub fn render_figures(&self) -> Html {
        figures(&self.figures)
    }

    /// Returns the card "To do". It says that there is nothing to do only if the list
    /// `is_complete`, and no postponed item still needs its own action, as an open bill does.
    pub fn card(&self, context: &PageContext, is_complete: bool) -> Card {
        let mut matters = group_by_matter(&self.open);
        lift_first_request(&mut matters, locale().day_ahead(0));
        let mut card = match matters.len() {
            0 => Card::new("page-today-to-do"),
            count => Card::with_count("page-today-to-do", count),
        };
        card = card.id("todo").hint(locale().today().to_html());

        let is_all_done = matters.is_empty() && self.hidden.iter().all(|item| item.is_dismissible);
        if is_all_done && is_complete {
            card = card.part(empty_state(
                Icon::Check,
                "page-today-nothing",
                Html::default(),
            ));
        }

        let render_rows = |matters: &[Matter]| rows(matters.iter().map(|one| one.row(context)));
        let (visible, folded) = split_visible(matters, locale().day_ahead(0));
        card = card.part(render_rows(&visible));
        if !folded.is_empty() {
            let summary = msg!("page-today-more", count = folded.len());
            card = card.part(fold(summary, render_rows(&folded)));
        }
        card.part(self.render_hidden(context))
    }

    /// Renders the folded list of the hidden matters, each with the button that brings it back.
    fn render_hidden(&self, context: &PageContext) -> Html {
        let matters = group_by_matter(&self.hidden);
        if matters.is_empty() {
            return Html::default();
        }

        let hidden_row = |matter: &Matter| {
            let item = matter.shown;
            let state = match self.hidden_until.get(&item.id()) {
                Some(Some(day)) => say(msg!("page-today-back-on", day = locale().date_text(*day))),
                _ => say("page-today-removed"),
            };
            let button = row_button("page-today-put-back", &item.name);
            Row::new(link_to(&item.link, item.name.clone()))
                .line(item.line.clone())
                .end(html! { @if item.is_unverified { (unverified_tag()) } })
                .tag(Tone::Plain, state)
                .action(undo_form(context, &matter.ids(), &button))
        };
        let summary = msg!("page-today-hidden", count = matters.len());
        fold(summary, rows(matters.iter().map(hidden_row)))
    }
}

/// The items that share a row.
struct Matter<'a> {
    /// The most urgent of them.
    shown: &'a NewsItem,
    others: Vec<&'a NewsItem>,
}

impl Matter<'_> {
    fn items(&self) -> impl Iterator<Item = &NewsItem> {
        let others = self.others.iter().copied();
        std::iter::once(self.shown)
            .chain(others)
            .take(HIDDEN_AT_ONCE_MAX)
    }

    /// The ids of its items, as one segment of a path.
    fn ids(&self) -> String {
        self.items().map(NewsItem::id).join(ID_SEPARATOR)
    }

    /// The first day on which one of its items must be back, or `None` if one can't wait.
    fn postponed_until(&self, today: Date) -> Option<Date> {
        self.items().map(|item| item.postponed_until(today)).min()?
    }

    /// Returns its row, whose menu also leads to the other items.
    fn row(&self, context: &PageContext) -> Row {
        let mut row = self.shown.row();
        let mut menu = self.shown.menu();
        for other in self.items().skip(1) {
            if let Some(remark) = &other.remark {
                row = row.line(remark.clone());
            }
            menu = menu.link(&other.link, other.summary());
        }
        row.menu(menu.item(self.render_hide_form(context)))
    }

    /// Renders "Remind me later" and "Dismiss", as far as they apply.
    fn render_hide_form(&self, context: &PageContext) -> Html {
        let buttons = html! {
            @if let Some(day) = self.postponed_until(locale().day_ahead(0)) {
                button name="until" value=(day) { (say("page-today-later")) }
            }
            @if self.shown.is_dismissible { (main_button("page-today-dismiss")) }
        };
        if buttons.is_empty() {
            return buttons;
        }
        context.post_form(hide_path(&self.ids()), buttons)
    }
}

/// Groups sorted items by their matter. Each matter takes the place of its first item.
fn group_by_matter(items: &[NewsItem]) -> Vec<Matter<'_>> {
    let mut matters = Vec::<Matter>::new();
    let mut places = HashMap::new();

    for item in items {
        if let Some(key) = &item.matter {
            let place = *places.entry(key).or_insert(matters.len());
            if let Some(matter) = matters.get_mut(place) {
                matter.others.push(item);
                continue;
            }
        }
        matters.push(Matter {
            shown: item,
            others: Vec::new(),
        });
    }
    matters
}

/// Moves the first request for details near the top, since somebody may be waiting at a counter. It
/// never passes overdue money, and all other requests keep their places.
fn lift_first_request(matters: &mut [Matter], today: Date) {
    let Some(place) = matters
        .iter()
        .position(|matter| matter.shown.rank == Rank::Asks)
    else {
        return;
    };

    let unpaid_count =
        matters.partition_point(|matter| matter.shown.urgency(today) <= Urgency::Unpaid);
    let new_place = unpaid_count.max(ROWS_ABOVE_REQUEST_MAX);
    if new_place < place {
        matters[new_place..=place].rotate_right(1);
    }
}

/// Splits matters into the visible and the folded ones. A flood of one kind folds only matters of
/// that kind.
fn split_visible(matters: Vec<Matter<'_>>, today: Date) -> (Vec<Matter<'_>>, Vec<Matter<'_>>) {
    let mut counts = HashMap::new();
    matters.into_iter().partition(|matter| {
        let item = matter.shown;
        let (deadline, cents) = item.trusted_deadline_and_cents();
        if deadline.is_some() || cents > 0 {
            return true;
        }

        // Mere news is all of one kind.
        let kind = match item.urgency(today) {
            Urgency::News => None,
            urgency => Some((urgency as u8, item.rank as u8, item.link.split('/').nth(1))),
        };
        let count = counts.entry(kind).or_insert(0);
        *count += 1;
        *count <= VISIBLE_PER_KIND
    })
}

/// Maps the id of each hidden item to the day on which it comes back, or to `None` if it is
/// dismissed.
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

/// Whether an item that was postponed until this day, or dismissed, is still hidden today.
fn stays_hidden(item: &NewsItem, until: Option<Date>, today: Date) -> bool {
    match until {
        Some(until) => today < until && item.postponed_until(today).is_some(),
        None => item.is_dismissible,
    }
}

fn hide_path(ids: &str) -> Url {
    Url::new("/today").segment(ids)
}

/// Renders the form with which this button brings hidden items back.
fn undo_form(context: &PageContext, ids: &str, button: &Html) -> Html {
    context.post_form(
        hide_path(ids),
        html! { (hidden_field("undo", "yes")) (button) },
    )
}

/// Handles "Dismiss", "Remind me later" and their undo, and redirects to Today.
async fn hide(context: PageContext, ids: String, form: FormData) -> PageResult {
    let is_undo = form.has("undo");
    for id in ids.split(ID_SEPARATOR).take(HIDDEN_AT_ONCE_MAX) {
        let request = HideItem::new(id)
            .until(form.non_empty("until"))
            .undo(is_undo);
        context.call(request).await?;
    }
    if is_undo {
        return Ok(context.redirect_with_success("/", "page-today-is-back"));
    }

    let outcome = match form.value("until").parse::<Date>() {
        // The screen was left open until the day had come.
        Ok(day) if day <= locale().day_ahead(0) => {
            return Ok(context.redirect_with_message("/", "page-today-outdated"));
        }
        Ok(day) => say(msg!("page-today-back-on", day = locale().date_text(day))),
        Err(_) => say("page-today-removed"),
    };

    let button = html! { button.plain { (say("page-undo")) } };
    let message = html! { (success_text(outcome)) (undo_form(&context, &ids, &button)) };
    Ok(context.redirect_with_message("/", message))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn item(rank: Rank, link: &str) -> NewsItem {
        NewsItem::new(rank, Html::default(), link, Html::default())
    }

    fn links<'a>(matters: &[Matter<'a>]) -> Vec<&'a str> {
        matters
            .iter()
            .map(|matter| matter.shown.link.as_str())
            .collect()
    }

    #[test]
    fn items_of_one_matter_share_a_row_and_come_back_for_the_first_deadline() {
        let today = jiff::civil::date(2031, 1, 6);
        let items = [
            item(Rank::Overdue, "charged").matter("gym"),
            item(Rank::Due, "bill"),
            item(Rank::Ends, "replied").matter("gym"),
            item(Rank::Due, "other bill"),
        ];
        let matters = group_by_matter(&items);

        assert_eq!(links(&matters), ["charged", "bill", "other bill"]);
        assert_eq!(
            matters[0].ids(),
            format!("{}-{}", items[0].id(), items[2].id())
        );
        assert_eq!(matters[0].postponed_until(today), today.tomorrow().ok());
    }

    #[test]
    fn one_request_moves_up_but_never_above_overdue_money() {
        let today = jiff::civil::date(2031, 1, 6);
        for (unpaid_count, expected_place) in [(0, 2), (4, 4)] {
            let unpaid = (0..unpaid_count).map(|_| item(Rank::Unpaid, "unpaid"));
            let due = (0..5).map(|_| item(Rank::Due, "due"));
            let asks = [item(Rank::Asks, "first"), item(Rank::Asks, "second")];
            let items: Vec<NewsItem> = unpaid.chain(due).chain(asks).collect();

            let mut matters = group_by_matter(&items);
            lift_first_request(&mut matters, today);
            assert_eq!(links(&matters)[expected_place], "first");
            assert_eq!(links(&matters).last(), Some(&"second"));
        }
    }
}
