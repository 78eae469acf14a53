//! The items behind Today and the notifications, and the one function that orders them.
//!
//! A feature adds items with a function that takes a [`NewsContext`] and returns a list of [`NewsItem`]s,
//! and with one line in `screens/news.rs`, or in `computer.rs` if a phone does not run it. Such a
//! source derives its items from the current state each time, so an item disappears with its cause.

use std::{cmp::Reverse, collections::HashMap, fmt::Display, time::Duration};

use allod_api::{Items, Request, Url};
use allod_client::{Client, ClientError, JsonRequest, PendingAnswer};
use allod_finance::days_between;
use jiff::{Span, civil::Date};
use maud::{Markup, Render, html};
use serde::de::DeserializeOwned;

use super::{Page, context::PageContext, parts::*};

/// A deadline is near from this long before it.
pub const NEAR_DEADLINE: Duration = Duration::from_secs(3 * 86_400);
/// A deadline within this many days comes before everything that has none.
const SOON_DAYS: i64 = 14;
/// "Later" hides an item for at most this many days.
const POSTPONE_DAYS_MAX: i64 = 7;

/// A source's items, still to be awaited.
pub type NewsSource<'r> = PendingAnswer<'r, Vec<NewsItem>>;

/// What kind of news an item is. It decides the order where deadline and money do not.
///
/// The variants' names are part of the ids under which hidden items are stored, and their order is
/// part of the checksums in `page.toml`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// A rule lent something.
    ByRule,
    /// A company reported a data leak.
    Breach,
    /// A company asks for a grant.
    Asks,
    /// A company's answer is late.
    Overdue,
    /// A company replied to a letter, or a mailbox fails and so hides replies and bills.
    Mail,
    /// Something is due soon, such as a bill.
    Due,
    /// Something waits for the person's decision.
    Waits,
    NewBill,
    /// A contract renews.
    Renews,
    /// A price went up.
    Dearer,
    NewCompany,
    /// A grant ends by itself, or a company still has time to answer.
    Ends,
    /// A figure that is good to know.
    Figure,
    /// A line of the summary above the list, such as what is to pay this week.
    Summary,
}

impl Rank {
    /// Whether somebody is waiting. Such news is notified within the hour. Of the rest, one item is
    /// notified each week.
    pub fn is_pressing(self) -> bool {
        self <= Self::Waits
    }
}

/// The parts of the list, from top to bottom.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Urgency {
    /// The person's deadline is close or has passed.
    Soon,
    /// Somebody waits for the person, with no deadline.
    Waiting,
    /// It claims to be urgent, but anybody could have sent it.
    ToCheck,
    /// It has a later deadline, or it costs money.
    Ahead,
    /// It has a day or an amount, but asks nothing of the person yet.
    ToWatch,
    News,
}

/// Sorts items by urgency, deadline, money and rank. Equal items keep the order of their source.
pub(super) fn sort_items(items: &mut [NewsItem], today: Date) {
    items.sort_by_cached_key(|item| {
        let (deadline, cents) = item.trusted_deadline_and_cents();
        let deadline = deadline.unwrap_or(Date::MAX);
        (item.urgency(today), deadline, Reverse(cents), item.rank)
    });
}

/// Puts each sender's first item before anybody's second, so that whoever sends many pushes nobody
/// else out of sight.
pub fn interleave_by_sender<'t, T>(
    items: impl IntoIterator<Item = &'t T>,
    sender: impl Fn(&T) -> &str,
) -> Vec<&'t T> {
    let mut counts = HashMap::<&str, usize>::new();
    let mut numbered = Vec::new();
    for item in items {
        let count = counts.entry(sender(item)).or_default();
        numbered.push((*count, item));
        *count += 1;
    }

    numbered.sort_by_key(|(round, _)| *round);
    numbered.into_iter().map(|(_, item)| item).collect()
}

/// One item of Today.
pub struct NewsItem {
    pub rank: Rank,
    /// The path of the screen that the title links to.
    pub link: String,
    /// The title and line of its notification, if it has one.
    pub notification: Option<(String, String)>,
    pub(super) title: Markup,
    pub(super) line: Markup,
    pub(super) caveat: Option<&'static str>,
    /// The message on the button that hides it for good, if it has one.
    pub(super) done_label: Option<&'static str>,
    trailing_text: Option<Markup>,
    main_action: Option<Markup>,
    further_actions: Option<Markup>,
    deadline: Option<Date>,
    cents: u64,
    is_untrusted: bool,
    cause: Option<String>,
}

impl NewsItem {
    /// A title that links to a screen, and a line below it. Unless it gets an action, Today offers
    /// to view that screen.
    pub fn new(rank: Rank, title: impl Phrase, link: impl AsRef<str>, line: impl Phrase) -> Self {
        Self {
            rank,
            link: link.as_ref().to_owned(),
            notification: None,
            title: title.markup(),
            line: line.markup(),
            caveat: None,
            done_label: Some("page-today-done"),
            trailing_text: None,
            main_action: None,
            further_actions: None,
            deadline: None,
            cents: 0,
            is_untrusted: false,
            cause: None,
        }
    }

    /// Sets the day that orders the item and limits "Later". The item's own words have to name it.
    pub fn deadline(self, day: impl Into<Option<Date>>) -> Self {
        Self {
            deadline: day.into(),
            ..self
        }
    }

    /// Sets the money at stake, as a decimal such as `561.80`. It only orders items, so its
    /// currency is ignored.
    pub fn money(self, amount: impl Display) -> Self {
        let amount = amount.to_string().parse::<f64>().unwrap_or_default().abs();
        Self {
            cents: format!("{:.0}", amount * 100.0).parse().unwrap_or(u64::MAX),
            ..self
        }
    }

    /// Says that a stranger may have chosen the deadline and the money, so that neither moves the
    /// item up.
    pub fn untrusted(self) -> Self {
        Self {
            is_untrusted: true,
            ..self
        }
    }

    /// Sets the one main action, which opens a screen.
    pub fn action(self, path: impl AsRef<str>, text: impl Phrase) -> Self {
        self.action_control(button_to(path, text))
    }

    /// Sets the one main action to a finished control, such as [`NewsContext::post_button`].
    pub fn action_control(self, control: Markup) -> Self {
        Self {
            main_action: Some(control),
            ..self
        }
    }

    /// Names the state that the item is about, in no language. An item that is done or postponed
    /// comes back when its cause, rank, link, deadline or money changes. Without this, the title
    /// stands for the cause.
    pub fn cause(self, cause: impl Display) -> Self {
        Self {
            cause: Some(cause.to_string()),
            ..self
        }
    }

    /// Leaves out "Done", because only one of the item's own actions can finish it. It can still be
    /// postponed.
    pub fn without_done_button(self) -> Self {
        Self {
            done_label: None,
            ..self
        }
    }

    /// Replaces the text of "Done" by the more exact message `id`.
    pub fn done_label(self, id: &'static str) -> Self {
        Self {
            done_label: Some(id),
            ..self
        }
    }

    /// Adds a sentence that Today says only on the first item that has it.
    pub fn caveat(self, id: &'static str) -> Self {
        Self {
            caveat: Some(id),
            ..self
        }
    }

    /// Sets the text at the end of the title's row, such as a day or an amount.
    pub fn trailing_text(self, end: impl Phrase) -> Self {
        Self {
            trailing_text: Some(end.markup()),
            ..self
        }
    }

    /// Sets the links or plain buttons after the main action, such as the correction of a guess.
    pub fn further_actions(self, actions: Markup) -> Self {
        Self {
            further_actions: Some(actions),
            ..self
        }
    }

    /// Sets the item's notification. Others may see the screen, so it must hold no value and name
    /// nothing sensitive.
    pub fn notification(self, title: impl Title, line: impl Title) -> Self {
        Self {
            notification: Some((title.text(), line.text())),
            ..self
        }
    }

    /// A digest of the cause, under which "Done" and "Later" are stored.
    pub(super) fn id(&self) -> String {
        let cause = self.cause.as_ref().unwrap_or(&self.title.0);
        let deadline = self.deadline.map(|day| day.to_string()).unwrap_or_default();
        let description = format!(
            "{:?} {} {deadline} {} {cause}",
            self.rank, self.link, self.cents
        );

        let digest = allod_crypto::sha256(&[description.as_bytes()]);
        data_encoding::HEXLOWER.encode(&digest[..8])
    }

    /// The deadline and the money in cents, or neither if a stranger may have chosen them.
    pub(super) const fn trusted_deadline_and_cents(&self) -> (Option<Date>, u64) {
        if self.is_untrusted {
            (None, 0)
        } else {
            (self.deadline, self.cents)
        }
    }

    /// The part of the list in which the item stands today.
    pub(super) fn urgency(&self, today: Date) -> Urgency {
        if self.rank.is_pressing() {
            if self.is_untrusted {
                return Urgency::ToCheck;
            }
            if self.deadline.is_none() {
                return Urgency::Waiting;
            }
        }

        if self.deadline.is_none() && self.cents == 0 {
            return Urgency::News;
        }
        if self.is_untrusted || self.rank >= Rank::Ends {
            return Urgency::ToWatch;
        }

        match self.deadline {
            Some(day) if days_between(today, day) <= SOON_DAYS => Urgency::Soon,
            _ => Urgency::Ahead,
        }
    }

    /// The day on which the item comes back if it is postponed today. `None` if that could not be
    /// before its deadline.
    pub(super) fn postponed_until(&self, today: Date) -> Option<Date> {
        let days = match self.deadline.map(|day| days_between(today, day)) {
            Some(0 | 1) => return None,
            // Half of the time is left for dealing with it.
            Some(days_left) => (days_left / 2).clamp(1, POSTPONE_DAYS_MAX),
            None if self.rank.is_pressing() => 1,
            None => POSTPONE_DAYS_MAX,
        };
        Some(today.saturating_add(Span::new().days(days)))
    }

    /// The main action and the further ones, if it has any.
    pub(super) fn controls(&self) -> Option<Markup> {
        let controls = html! {
            @if let Some(main) = &self.main_action { (main) }
            @if let Some(further) = &self.further_actions { (further) }
        };
        if controls.0.is_empty() {
            None
        } else {
            Some(controls)
        }
    }

    /// Renders the item as a list item, with this caveat and these controls in place of its own.
    /// `title_id` lets the controls refer to the title.
    pub(super) fn render_with(
        &self,
        title_id: Option<&str>,
        caveat: Option<&'static str>,
        controls: Option<Markup>,
    ) -> Markup {
        let title = html! { h2.name id=[title_id] { a href=(self.link) { (self.title) } } };
        html! {
            li {
                @if let Some(end) = &self.trailing_text {
                    div.row { (title) p.end.until { (end) } }
                } @else {
                    (title)
                }
                @if !self.line.0.is_empty() { p { (self.line) } }
                @if let Some(caveat) = caveat { (footnote(caveat)) }
                @if let Some(controls) = controls { div.actions { (controls) } }
            }
        }
    }
}

impl Render for NewsItem {
    fn render(&self) -> Markup {
        self.render_with(None, None, self.controls())
    }
}

/// Renders items as a list.
pub fn render_list(items: &[NewsItem]) -> Markup {
    html! { ul.needs { @for item in items { (item) } } }
}

/// Context of a news source. Notifications are made without a browser, so it has less than a
/// [`PageContext`].
pub struct NewsContext {
    page: Page,
    client: Client,
    token: String,
}

impl NewsContext {
    /// Creates the context for the news that a screen shows.
    pub fn for_screen(context: &PageContext) -> Self {
        Self {
            page: context.page.clone(),
            client: context.client.clone(),
            token: context.token.clone(),
        }
    }

    /// Creates a context without a session. Forms that are rendered with it can't be submitted.
    pub fn for_notifications(page: &Page) -> Self {
        Self {
            page: page.clone(),
            client: page.client().with_fresh_scope(),
            token: String::new(),
        }
    }

    pub const fn page(&self) -> &Page {
        &self.page
    }

    /// Sends a request to the control API.
    pub fn call<R: JsonRequest>(&self, request: R) -> PendingAnswer<'_, R::Answer> {
        self.client.call(request)
    }

    /// Fetches the items of the first page of a listing.
    pub async fn list_first_page<T: DeserializeOwned + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, ClientError> {
        Ok(self.call(request).await?.items)
    }

    /// Fetches the items of all pages of a listing.
    pub async fn list_all<T: DeserializeOwned + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, ClientError> {
        super::calls::fetch_pages(&self.client, request.to_call(), usize::MAX).await
    }

    /// Renders a form of one button.
    pub fn post_button(&self, action: impl AsRef<str>, text: impl Phrase) -> Markup {
        html! { form method="post" action=(self.form_action(action)) { (secondary_button(text)) } }
    }

    /// Returns a form's action, with the session's token.
    pub fn form_action(&self, path: impl AsRef<str>) -> String {
        Url::new(path.as_ref())
            .with_param("token", &self.token)
            .as_str()
            .to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn day(days: i64) -> Date {
        "2031-01-06"
            .parse::<Date>()
            .unwrap()
            .saturating_add(Span::new().days(days))
    }

    fn item(rank: Rank, link: &str) -> NewsItem {
        NewsItem::new(rank, Markup::default(), link, Markup::default())
    }

    #[test]
    fn the_deadline_decides_and_then_the_money_unless_a_stranger_chose_them() {
        let mut items = [
            item(Rank::Due, "late").deadline(day(-2)).money(5),
            item(Rank::Renews, "large").deadline(day(6)).money("561.80"),
            item(Rank::Due, "small").deadline(day(6)).money(60),
            item(Rank::Asks, "ask"),
            item(Rank::Waits, "forged")
                .deadline(day(-9))
                .money(99_999)
                .untrusted(),
            item(Rank::Renews, "far").deadline(day(40)).money(9),
            item(Rank::Dearer, "rise").money(180),
            item(Rank::Ends, "awaited").deadline(day(5)),
            item(Rank::NewCompany, "news"),
        ];
        let expected = items.each_ref().map(|item| item.link.clone());
        items.reverse();
        sort_items(&mut items, day(0));
        assert_eq!(items.map(|item| item.link), expected);
    }

    #[test]
    fn an_item_that_is_put_off_is_back_before_its_deadline() {
        for left in 0..60 {
            let back = item(Rank::Due, "")
                .deadline(day(left))
                .postponed_until(day(0));
            assert_eq!(back.is_some(), left > 1);
            assert!(
                back.is_none_or(|back| day(0) < back && back < day(left)),
                "{left}"
            );
        }
    }
}
