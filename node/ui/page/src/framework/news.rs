//! The items behind Today and the notifications, and the one function that orders them.
//!
//! A feature adds items with a function that takes a [`NewsContext`] and returns a list of
//! [`NewsItem`]s, and with one line in `screens/news.rs`, or in `computer.rs` if a phone does not
//! run it. Such a source derives its items from the current state each time, so an item disappears
//! with its cause.

use std::{cmp::Reverse, collections::HashMap, fmt::Display, time::Duration};

use allod_api::{Items, Request, Url};
use allod_client::{Client, ClientError, JsonRequest, PendingAnswer};
use allod_messages::HtmlExt;
use allod_protocol::model::sorting::CompactSort;
use allod_text::time_text::days_between;
use jiff::{Span, civil::Date};
use maud::{Html, Output, ToHtml, html};
use serde::de::DeserializeOwned;

use super::{Host, Page, context::PageContext, parts::*};

/// A deadline is near from this long before it.
pub const NEAR_DEADLINE: Duration = Duration::from_hours(3 * 24);
/// A deadline within this many days comes before everything that has none.
const SOON_DAYS: i64 = 14;
/// "Remind me later" hides an item for at most this many days.
const POSTPONE_DAYS_MAX: i64 = 7;

/// A source's items, still to be awaited.
pub type NewsSource<'r> = PendingAnswer<'r, Vec<NewsItem>>;

/// What kind of news an item is. It decides the order where deadline and money do not.
///
/// The variants' names are part of the ids under which hidden items are stored.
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
    /// A company replied to a letter, or a mail account fails and so hides replies and bills.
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
    /// The figures need a newer bank statement. Such an item comes before all others.
    Outdated,
    /// Money is overdue.
    Unpaid,
    /// Nothing is asked of the person, as when a company still has time to answer.
    Ends,
}

impl Rank {
    /// Whether somebody is waiting. Such news is notified within the hour. Of the rest, one item is
    /// notified each week.
    pub fn is_pressing(self) -> bool {
        self <= Self::Waits || self == Self::Unpaid
    }

    /// The icon of an item that names none.
    const fn icon(self) -> Icon {
        match self {
            Self::ByRule => Icon::Check,
            Self::Breach => Icon::Warning,
            Self::Asks => Icon::Person,
            Self::Overdue | Self::Due | Self::Ends => Icon::Clock,
            Self::Mail => Icon::Mail,
            Self::Waits => Icon::Question,
            Self::Outdated => Icon::Upload,
            Self::NewBill | Self::Unpaid => Icon::Bill,
            Self::Renews | Self::Dearer => Icon::Contract,
        }
    }
}

/// The parts of the list, from top to bottom.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Urgency {
    /// What stands below may no longer be true.
    Outdated,
    /// The person owes money, and its day has passed.
    Unpaid,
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
    items.compact_sort_by_cached_key(|item| {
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

    numbered.compact_sort_by_key(|(round, _)| *round);
    numbered.into_iter().map(|(_, item)| item).collect()
}

/// One item of Today: who, one line, perhaps a tag, and one action.
pub struct NewsItem {
    pub rank: Rank,
    /// The path of the screen that the name links to.
    pub link: String,
    /// The title and line of its notification, if it has one.
    pub notification: Option<(String, String)>,
    /// The peer whose request, gift or words it shows.
    pub sender: Option<String>,
    /// Whether its sender has proved no site. The screen finds that out for all items together.
    pub is_unverified: bool,
    pub(super) name: Html,
    pub(super) line: Html,
    pub(super) is_dismissible: bool,
    pub(super) matter: Option<String>,
    /// What it adds to the row of its matter, if that is another item's.
    pub(super) remark: Option<Html>,
    /// Set if it is no row, but a figure above the list.
    pub(super) figure: Option<Figure>,
    icon: Icon,
    tag: Option<(Tone, Html)>,
    action: Option<Html>,
    menu_items: Vec<Html>,
    deadline: Option<Date>,
    cents: u64,
    is_untrusted: bool,
    cause: Option<String>,
}

impl NewsItem {
    /// Creates an item. `name` says who it is about and becomes a link, so it must hold none.
    /// `line` says what, in about eight words. Unless it gets an action, it offers to view that
    /// screen.
    pub fn new(rank: Rank, name: impl Phrase, link: impl AsRef<str>, line: impl Phrase) -> Self {
        Self {
            rank,
            link: link.as_ref().to_owned(),
            notification: None,
            sender: None,
            is_unverified: false,
            name: name.markup(),
            line: line.markup(),
            is_dismissible: true,
            matter: None,
            remark: None,
            figure: None,
            icon: rank.icon(),
            tag: None,
            action: None,
            menu_items: Vec::new(),
            deadline: None,
            cents: 0,
            is_untrusted: false,
            cause: None,
        }
    }

    /// Creates a figure above the list. Figures keep the order of their sources.
    pub fn figure(figure: Figure) -> Self {
        Self {
            figure: Some(figure),
            ..Self::new(Rank::Ends, Html::default(), "", Html::default())
        }
    }

    /// Replaces the icon that goes with its rank.
    pub fn icon(self, icon: Icon) -> Self {
        Self { icon, ..self }
    }

    /// Sets its state, such as "14 days late". A hidden item stays hidden when only this changes.
    pub fn tag(self, tone: Tone, text: impl Phrase) -> Self {
        Self {
            tag: Some((tone, text.markup())),
            ..self
        }
    }

    /// Names the peer that it comes from, so that Today can say if that one is not verified.
    pub fn sent_by(self, peer: &str) -> Self {
        Self {
            sender: Some(peer.to_owned()),
            ..self
        }
    }

    /// Names the matter that it belongs to. Items of one matter share the row of the most urgent.
    pub fn matter(self, key: impl Display) -> Self {
        Self {
            matter: Some(key.to_string()),
            ..self
        }
    }

    /// Sets a line that stays in view when a more urgent item of its matter has the row.
    pub fn remark(self, text: impl Phrase) -> Self {
        Self {
            remark: Some(text.markup()),
            ..self
        }
    }

    /// Sets the day that orders the item and limits "Remind me later".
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

    /// Sets the one action, which opens a screen.
    pub fn action(self, path: impl AsRef<str>, text: impl Phrase) -> Self {
        let link = row_link(path, text, &self.name);
        self.action_control(link)
    }

    /// Sets the one action to a [`NewsContext::post_button`], or to a finished form with a
    /// [`row_button`].
    pub fn action_control(self, control: impl RowControl) -> Self {
        Self {
            action: Some(control.render_for(&self.name)),
            ..self
        }
    }

    /// Adds a link to its menu.
    pub fn menu_link(self, path: impl AsRef<str>, text: impl Phrase) -> Self {
        self.menu_item(menu_link(path, text))
    }

    /// Adds a finished item to its menu, such as a [`NewsContext::menu_button`].
    pub fn menu_item(mut self, item: Html) -> Self {
        self.menu_items.push(item);
        self
    }

    /// Names the state that the item is about, in no language. An item that is dismissed or
    /// postponed comes back when its cause, rank, link, deadline or money changes. Without this,
    /// the name and the line stand for the cause.
    pub fn cause(self, cause: impl Display) -> Self {
        Self {
            cause: Some(cause.to_string()),
            ..self
        }
    }

    /// Leaves out "Dismiss", because only one of the item's own actions can finish it. It can still
    /// be postponed.
    pub fn without_done_button(self) -> Self {
        Self {
            is_dismissible: false,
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

    /// A digest of the cause, under which a hidden or notified item is stored.
    pub fn id(&self) -> String {
        let cause = match &self.cause {
            Some(cause) => cause.clone(),
            None => format!("{} {}", self.name.source(), self.line.source()),
        };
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
        if self.rank == Rank::Outdated {
            return Urgency::Outdated;
        }
        if self.rank.is_pressing() {
            if self.is_untrusted {
                return Urgency::ToCheck;
            }
            if self.rank == Rank::Unpaid {
                return Urgency::Unpaid;
            }
            if self.deadline.is_none() {
                return Urgency::Waiting;
            }
        }

        if self.deadline.is_none() && self.cents == 0 {
            return Urgency::News;
        }
        if self.is_untrusted || self.rank == Rank::Ends {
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

    /// Returns the item's row, which still lacks its menu.
    pub(super) fn row(&self) -> Row {
        let badge_tone = match self.tag {
            Some((Tone::Danger, _)) => Tone::Danger,
            _ => Tone::Plain,
        };
        let action = match &self.action {
            Some(action) => action.clone(),
            None => row_link(&self.link, "page-today-view", &self.name),
        };

        let name = html! { a id={ "item-" (self.id()) } href=(self.link) { (self.name) } };
        let mut row = Row::new(name)
            .badge(icon_badge(badge_tone, self.icon))
            .line(self.line.clone())
            .action(action);
        if self.is_unverified {
            row = row.end(unverified_tag());
        }
        if let Some((tone, text)) = &self.tag {
            row = row.tag(*tone, text.clone());
        }
        row
    }

    /// Renders the line and the tag without links, for the menu of another item's row.
    pub(super) fn summary(&self) -> Html {
        // Texts are escaped, so each of these can only be a tag.
        let line = Html::from_already_escaped(
            self.line
                .source()
                .replace("<a ", "<span ")
                .replace("</a>", "</span>"),
        );
        html! {
            span {
                @if self.line.is_empty() { (self.name) } @else { (line) }
                @if let Some((tone, state)) = &self.tag { " " (tag(*tone, state.clone())) }
            }
        }
    }

    /// Returns a menu with the item's further actions.
    pub(super) fn menu(&self) -> Menu {
        let menu = Menu::new(self.name.clone());
        self.menu_items.iter().cloned().fold(menu, Menu::item)
    }
}

impl ToHtml for NewsItem {
    fn append_html_to(&self, output: &mut Output) {
        output.push(self.row().menu(self.menu()));
    }
}

/// Renders items as [`rows`], for a card outside Today.
pub fn render_list(items: &[NewsItem]) -> Html {
    rows(items)
}

/// What can be the action of a [`NewsItem`].
pub trait RowControl {
    /// Renders the control for the row with this name, which a screen reader says with it.
    fn render_for(self, name: &Html) -> Html;
}

/// Finished markup has named its row already.
impl RowControl for Html {
    fn render_for(self, _: &Html) -> Html {
        self
    }
}

/// A form of one button, for [`NewsItem::action_control`].
pub struct PostButton {
    action: String,
    text: Html,
}

impl RowControl for PostButton {
    fn render_for(self, name: &Html) -> Html {
        html! { form method="post" action=(self.action) { (row_button(self.text, name)) } }
    }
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

    /// The program that serves the page.
    pub fn host(&self) -> &dyn Host {
        self.page.host()
    }

    /// Creates a context without a session. Forms that are rendered with it can't be submitted.
    pub fn for_notifications(page: &Page) -> Self {
        Self {
            page: page.clone(),
            client: page.client().clone(),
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
    pub async fn list_all<T: DeserializeOwned + Send + 'static>(
        &self,
        request: impl Request<Answer = Items<T>>,
    ) -> Result<Vec<T>, ClientError> {
        self.client.list_all(request).await
    }

    /// Returns a form of one button as an item's action.
    pub fn post_button(&self, action: impl AsRef<str>, text: impl Phrase) -> PostButton {
        PostButton {
            action: self.form_action(action),
            text: text.markup(),
        }
    }

    /// Renders a form of one button for an item's menu.
    pub fn menu_button(&self, action: impl AsRef<str>, text: impl Phrase) -> Html {
        html! { form method="post" action=(self.form_action(action)) { (main_button(text)) } }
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
        NewsItem::new(rank, Html::default(), link, Html::default())
    }

    #[test]
    fn the_deadline_decides_and_then_the_money_unless_a_stranger_chose_them() {
        let mut items = [
            item(Rank::Outdated, "statement"),
            item(Rank::Unpaid, "unpaid").deadline(day(-1)).money(1),
            item(Rank::Due, "late").deadline(day(-2)).money(5),
            item(Rank::Renews, "large").deadline(day(6)).money("561.80"),
            item(Rank::Due, "small").deadline(day(6)).money(60),
            item(Rank::Asks, "ask"),
            item(Rank::Unpaid, "forged")
                .deadline(day(-9))
                .money(99_999)
                .untrusted(),
            item(Rank::Renews, "far").deadline(day(40)).money(9),
            item(Rank::Dearer, "rise").money(180),
            item(Rank::Ends, "awaited").deadline(day(5)),
            item(Rank::Ends, "news"),
        ];
        let expected = items.each_ref().map(|item| item.link.clone());
        items.reverse();
        sort_items(&mut items, day(0));
        assert_eq!(items.map(|item| item.link), expected);
    }

    #[test]
    fn an_id_follows_the_line_unless_there_is_a_cause_and_never_the_tag() {
        let with_line =
            |line: &str| NewsItem::new(Rank::Due, html! { "Shop" }, "/", line.to_html());
        let tagged = with_line("one").tag(Tone::Bad, html! { "Late" });

        assert_eq!(with_line("one").id(), tagged.id());
        assert_ne!(with_line("one").id(), with_line("two").id());
        assert_eq!(
            with_line("one").cause(1).id(),
            with_line("two").cause(1).id()
        );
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
