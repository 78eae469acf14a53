//! The items behind Today and the notifications, and the one function that orders them.
//!
//! A feature adds items with a function `async fn(&Reader) -> Result<Vec<Item>,
//! ClientError>` and one line in `screens/news.rs`, or in `computer.rs` if a phone does not run it.
//! A source derives its items from the current state each time, so an item goes when its cause
//! does.

use std::{cmp::Reverse, collections::HashMap, fmt::Display, time::Duration};

use allod_api::{Items, Request, Url};
use allod_client::{Client, ClientError, JsonRequest, PendingAnswer};
use allod_finance::days_between;
use itertools::Itertools;
use jiff::{Span, civil::Date};
use maud::{Markup, Render, html};
use serde::de::DeserializeOwned;

use super::{Page, context::PageContext, parts::*};

/// A deadline is near from this long before it.
pub const NEAR: Duration = Duration::from_secs(3 * 86_400);
/// A deadline within this many days comes before everything that has none.
const SOON_DAYS: i64 = 14;
/// "Later" hides an item for at most this many days.
const LATER_DAYS: i64 = 7;

/// A source's items, still to be awaited.
pub type Source<'r> = PendingAnswer<'r, Vec<Item>>;

/// What sort of news an item is. It decides the order where deadline and money do not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// A rule lent something.
    ByRule,
    /// A company reported a data leak.
    Breach,
    Asks,
    /// A company's answer is late.
    Overdue,
    /// A company replied to a letter, or a mailbox fails and so hides replies and bills.
    Mail,
    Due,
    /// Something waits for the person's decision.
    Waits,
    NewBill,
    Renews,
    Dearer,
    NewCompany,
    /// A loan ends by itself, or a company still has time to answer.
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

/// Orders items by deadline, and then by money. Equal items keep the order of their source.
pub(super) fn order(items: &mut [Item], today: Date) {
    items.sort_by_cached_key(|item| {
        let (deadline, cents) = item.stakes();
        (
            item.urgency(today),
            deadline.unwrap_or(Date::MAX),
            Reverse(cents),
            item.rank,
        )
    });
}

/// Puts each sender's first before anybody's second, so that whoever sends many pushes nobody else
/// out of sight.
pub fn in_turns<'t, T>(
    all: impl IntoIterator<Item = &'t T>,
    sender: impl Fn(&T) -> &str,
) -> Vec<&'t T> {
    let mut turns = HashMap::<&str, usize>::new();
    let numbered = all.into_iter().map(|one| {
        (
            *turns
                .entry(sender(one))
                .and_modify(|turn| *turn += 1)
                .or_default(),
            one,
        )
    });

    numbered
        .sorted_by_key(|(turn, _)| *turn)
        .map(|(_, one)| one)
        .collect()
}

/// One item of Today.
pub struct Item {
    pub rank: Rank,
    pub link: String,
    /// The title and line of its notification, if it has one.
    pub notice: Option<(String, String)>,
    pub(super) title: Markup,
    pub(super) line: Markup,
    pub(super) caveat: Option<&'static str>,
    /// The message on the button that hides it for good, if it has one.
    pub(super) done: Option<&'static str>,
    end: Option<Markup>,
    action: Option<Markup>,
    actions: Option<Markup>,
    deadline: Option<Date>,
    cents: u64,
    is_doubtful: bool,
    cause: Option<String>,
}

impl Item {
    /// A title that links to a screen, and a line below it. Unless it gets an action, Today offers
    /// to view that screen.
    pub fn new(rank: Rank, title: impl Phrase, link: impl AsRef<str>, line: impl Phrase) -> Self {
        Self {
            rank,
            link: link.as_ref().to_owned(),
            notice: None,
            title: title.markup(),
            line: line.markup(),
            caveat: None,
            done: Some("page-today-done"),
            end: None,
            action: None,
            actions: None,
            deadline: None,
            cents: 0,
            is_doubtful: false,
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
    pub fn doubtful(self) -> Self {
        Self {
            is_doubtful: true,
            ..self
        }
    }

    /// Sets the one main action, which opens a screen.
    pub fn action(self, path: impl AsRef<str>, text: impl Phrase) -> Self {
        self.action_form(button_to(path, text))
    }

    /// Sets the one main action to a finished control, such as [`Reader::button`].
    pub fn action_form(self, control: Markup) -> Self {
        Self {
            action: Some(control),
            ..self
        }
    }

    /// Names the state that the item is about, in no language. An item that is done or put off
    /// comes back when its cause, rank, link, deadline or money changes. Without this, the title
    /// stands for the cause.
    pub fn cause(self, cause: impl Display) -> Self {
        Self {
            cause: Some(cause.to_string()),
            ..self
        }
    }

    /// Leaves out "Done", because only one of the item's own actions can finish it. It can still be
    /// put off.
    pub fn lasting(self) -> Self {
        Self { done: None, ..self }
    }

    /// Gives "Done" a more exact name.
    pub fn done_as(self, id: &'static str) -> Self {
        Self {
            done: Some(id),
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
    pub fn end(self, end: impl Phrase) -> Self {
        Self {
            end: Some(end.markup()),
            ..self
        }
    }

    /// Sets the links or plain buttons after the main action, such as the correction of a guess.
    pub fn actions(self, actions: Markup) -> Self {
        Self {
            actions: Some(actions),
            ..self
        }
    }

    /// Sets the item's notification. Others may see the screen, so it must hold no value and name
    /// nothing sensitive.
    pub fn notice(self, title: impl Title, line: impl Title) -> Self {
        Self {
            notice: Some((title.text(), line.text())),
            ..self
        }
    }

    /// A digest of the cause, under which "Done" and "Later" are stored.
    pub(super) fn id(&self) -> String {
        let cause = self.cause.as_ref().unwrap_or(&self.title.0);
        let deadline = self.deadline.map(|day| day.to_string()).unwrap_or_default();
        let all = format!(
            "{:?} {} {deadline} {} {cause}",
            self.rank, self.link, self.cents
        );
        data_encoding::HEXLOWER.encode(&allod_crypto::sha256(&[all.as_bytes()])[..8])
    }

    /// The deadline and the cents, as far as they can be believed.
    pub(super) const fn stakes(&self) -> (Option<Date>, u64) {
        if self.is_doubtful {
            (None, 0)
        } else {
            (self.deadline, self.cents)
        }
    }

    pub(super) fn urgency(&self, today: Date) -> Urgency {
        let is_pressing = self.rank.is_pressing();
        match self.deadline {
            _ if self.is_doubtful && is_pressing => Urgency::ToCheck,
            None if is_pressing => Urgency::Waiting,
            None if self.cents == 0 => Urgency::News,
            _ if self.is_doubtful || self.rank >= Rank::Ends => Urgency::ToWatch,
            Some(day) if days_between(today, day) <= SOON_DAYS => Urgency::Soon,
            _ => Urgency::Ahead,
        }
    }

    /// The day on which it comes back if it is put off today. `None` if that could not be before
    /// its deadline.
    pub(super) fn back_on(&self, today: Date) -> Option<Date> {
        let days = match self.deadline.map(|day| days_between(today, day)) {
            Some(0 | 1) => return None,
            // Half of the time is left for dealing with it.
            Some(left) => (left / 2).clamp(1, LATER_DAYS),
            None if self.rank.is_pressing() => 1,
            None => LATER_DAYS,
        };
        Some(today.saturating_add(Span::new().days(days)))
    }

    /// The main action and the further ones, if it has any.
    pub(super) fn controls(&self) -> Option<Markup> {
        let all = html! { @for control in self.action.iter().chain(&self.actions) { (control) } };
        (!all.0.is_empty()).then_some(all)
    }

    pub(super) fn render_with(
        &self,
        id: Option<&str>,
        caveat: Option<&'static str>,
        controls: Option<Markup>,
    ) -> Markup {
        let title = html! { h2.name id=[id] { a href=(self.link) { (self.title) } } };
        html! {
            li {
                @if let Some(end) = &self.end { div.row { (title) p.end.until { (end) } } } @else { (title) }
                @if !self.line.0.is_empty() { p { (self.line) } }
                @if let Some(caveat) = caveat { (footnote(caveat)) }
                @if let Some(controls) = controls { div.actions { (controls) } }
            }
        }
    }
}

impl Render for Item {
    fn render(&self) -> Markup {
        self.render_with(None, None, self.controls())
    }
}

/// Renders items as a list.
pub fn list(items: &[Item]) -> Markup {
    html! { ul.needs { @for item in items { (item) } } }
}

/// Context of a news source. Notifications are made without a browser, so it has less than a
/// [`PageContext`].
pub struct Reader {
    page: Page,
    client: Client,
    token: String,
}

impl Reader {
    pub fn of(context: &PageContext) -> Self {
        let page = context.page.clone();
        let client = context.client.clone();
        Self {
            page,
            client,
            token: context.token.clone(),
        }
    }

    pub fn unattended(page: &Page) -> Self {
        Self {
            page: page.clone(),
            client: page.client().with_fresh_scope(),
            token: String::new(),
        }
    }

    pub const fn page(&self) -> &Page {
        &self.page
    }

    /// Asks the control API.
    pub fn call<R: JsonRequest>(&self, request: R) -> PendingAnswer<'_, R::Answer> {
        self.client.call(request)
    }

    /// The items of the first page of a listing.
    pub async fn items<T: DeserializeOwned + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, ClientError> {
        Ok(self.call(request).await?.items)
    }

    /// The items of all pages of a listing.
    pub async fn all<T: DeserializeOwned + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, ClientError> {
        super::calls::all(&self.client, request.to_call(), usize::MAX).await
    }

    /// Renders a form of one button.
    pub fn button(&self, action: impl AsRef<str>, text: impl Phrase) -> Markup {
        html! { form method="post" action=(self.to(action)) { (second_button(text)) } }
    }

    /// Where a form is sent, with its token.
    pub fn to(&self, path: impl AsRef<str>) -> String {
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

    fn item(rank: Rank, link: &str) -> Item {
        Item::new(rank, Markup::default(), link, Markup::default())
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
                .doubtful(),
            item(Rank::Renews, "far").deadline(day(40)).money(9),
            item(Rank::Dearer, "rise").money(180),
            item(Rank::Ends, "awaited").deadline(day(5)),
            item(Rank::NewCompany, "news"),
        ];
        let expected = items.each_ref().map(|item| item.link.clone());
        items.reverse();
        order(&mut items, day(0));
        assert_eq!(items.map(|item| item.link), expected);
    }

    #[test]
    fn an_item_that_is_put_off_is_back_before_its_deadline() {
        for left in 0..60 {
            let back = item(Rank::Due, "").deadline(day(left)).back_on(day(0));
            assert_eq!(back.is_some(), left > 1);
            assert!(
                back.is_none_or(|back| day(0) < back && back < day(left)),
                "{left}"
            );
        }
    }
}
