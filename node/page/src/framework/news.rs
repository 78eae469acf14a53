//! The ranked list of news behind Today and the notifications.
//!
//! A feature adds to it with a function `async fn(&Reader) -> Result<Vec<Item>, ClientError>` and one line in
//! `screens/news.rs`, or in `computer.rs` if a phone does not run it.

use std::time::Duration;

use allod_api::{Items, Request, Url};
use allod_client::{Client, ClientError, Pending, Typed};
use maud::{Markup, Render, html};
use serde::de::DeserializeOwned;

use super::{Page, context::PageContext, parts::*};

/// A deadline is near from this long before it.
pub const NEAR: Duration = Duration::from_secs(3 * 86_400);

/// A source's items, still to be awaited.
pub type Source<'r> = Pending<'r, Vec<Item>>;

/// What sort of news an item is, the most important first.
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
}

impl Rank {
    /// Whether somebody is waiting. Such news is notified within the hour. Of the rest, one item is notified each week.
    pub fn is_pressing(self) -> bool {
        self <= Self::Waits
    }
}

/// One piece of news.
pub struct Item {
    pub rank: Rank,
    pub link: String,
    /// The title and line of its notification, if it has one.
    pub notice: Option<(String, String)>,
    title: Markup,
    line: Markup,
    end: Option<Markup>,
    actions: Option<Markup>,
}

impl Item {
    /// A title that links to a screen, and a line below it.
    pub fn new(rank: Rank, title: impl Phrase, link: impl AsRef<str>, line: impl Phrase) -> Self {
        let (title, link, line) = (title.markup(), link.as_ref().to_owned(), line.markup());
        Self { rank, link, notice: None, title, line, end: None, actions: None }
    }

    /// Sets the text at the end of the title's row, such as a day or an amount.
    pub fn end(self, end: impl Phrase) -> Self {
        Self { end: Some(end.markup()), ..self }
    }

    /// Buttons, links or forms below the line.
    pub fn actions(self, actions: Markup) -> Self {
        Self { actions: Some(actions), ..self }
    }

    /// Sets the item's notification. Others may see the screen, so it must hold no value and name nothing sensitive.
    pub fn notice(self, title: impl Title, line: impl Title) -> Self {
        Self { notice: Some((title.text(), line.text())), ..self }
    }
}

impl Render for Item {
    fn render(&self) -> Markup {
        let title = html! { h2.name { a href=(self.link) { (self.title) } } };
        html! {
            li {
                @if let Some(end) = &self.end { div.row { (title) p.end.until { (end) } } } @else { (title) }
                p { (self.line) }
                @if let Some(actions) = &self.actions { div.actions { (actions) } }
            }
        }
    }
}

/// Renders items as a list.
pub fn list(items: &[Item]) -> Markup {
    html! { ul.needs { @for item in items { (item) } } }
}

/// Context of a news source. Notifications are made without a browser, so it has less than a [`PageContext`].
pub struct Reader {
    page: Page,
    client: Client,
    token: String,
}

impl Reader {
    pub fn of(context: &PageContext) -> Self {
        let (page, client) = (context.page.clone(), context.client.clone());
        Self { page, client, token: context.token.clone() }
    }

    pub fn unattended(page: &Page) -> Self {
        Self { page: page.clone(), client: page.client().afresh(), token: String::new() }
    }

    pub const fn page(&self) -> &Page {
        &self.page
    }

    /// Asks the control API.
    pub fn call<R: Typed>(&self, request: R) -> Pending<'_, R::Answer> {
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
        Url::new(path.as_ref()).with("token", &self.token).as_str().to_owned()
    }
}
