//! Fetches paginated listings from the node, and prints them as one JSON document or as a table.
//!
//! Without `--limit` every page is printed as it arrives, so that a long listing costs no memory and a script that
//! ignores `next` misses nothing. With `--limit` the answer holds that many items and the cursor of the next one.

use serde_json::{Value, json};

use super::{
    Session,
    answers::{Answer, read},
    arguments::Page,
    error::{CliError, Done},
    screen::{Screen, Table},
};
use crate::{client::Url, messages::Facts};

/// The items in one request. This keeps requests few, and an answer to a few megabytes with values of the usual size.
const PAGE_ITEMS: u32 = 500;

/// The cells of one row, each with the message id of its column.
pub type Row = Vec<(&'static str, String)>;

impl Screen {
    /// Items as a table. An item whose cells are all empty gets no row.
    pub fn tabulate<T>(&self, items: &[T], row: impl Fn(&Self, &T) -> Row) -> Table {
        self.table_of(items.iter().map(|item| row(self, item)).collect())
    }

    fn table_of(&self, mut rows: Vec<Row>) -> Table {
        rows.retain(|row| row.iter().any(|(_, cell)| !cell.is_empty()));
        let headers = rows.first().into_iter().flatten().map(|(column, _)| self.word(column)).collect();
        Table::of(headers, rows.into_iter().map(|row| row.into_iter().map(|(_, cell)| cell).collect()).collect())
    }
}

/// Pages of a listing, one request each.
pub struct Pages<'a> {
    session: &'a Session,
    url: Url,
    comes_whole: bool,
    wanted: Option<u32>,
    after: Option<String>,
    begun: bool,
    /// The members of the last page other than its items.
    pub about: Value,
}

impl<'a> Pages<'a> {
    /// A listing that the node cuts into pages, by `limit` and `after`.
    pub fn new(session: &'a Session, url: Url, page: &Page) -> Self {
        let Page { limit: wanted, after } = page.clone();
        Self { session, url, comes_whole: false, wanted, after, begun: false, about: Value::Null }
    }

    /// A short listing that comes whole and is cut here. Its cursor is the number of items to skip.
    pub fn whole(session: &'a Session, url: Url, page: &Page) -> Self {
        Self { comes_whole: true, ..Self::new(session, url, page) }
    }

    /// Prints the listing as JSON or as a table. If it has no items, a person reads the message `empty`.
    pub async fn show<T: Answer>(self, row: impl Fn(&Screen, &T) -> Row, empty: &str) -> Done {
        self.show_rows(&|screen, item| Ok(row(screen, &read(item)?)), empty).await
    }

    async fn show_rows(mut self, row: &dyn Fn(&Screen, &Value) -> Done<Row>, empty: &str) -> Done {
        let (screen, mut any) = (&self.session.screen, false);
        if screen.is_json() {
            return self.json().await;
        }
        while let Some(items) = self.next().await? {
            any |= !items.is_empty();
            screen.table(screen.table_of(items.iter().map(|item| row(screen, item)).collect::<Done<_>>()?))?;
            screen.still_read()?;
        }
        if !any && self.session.client.missing().all().is_empty() {
            screen.say(empty, &Facts::none())?;
        }
        screen.note_more(self.after);
        Ok(())
    }

    /// Prints the listing for a program. For a person it returns all items, to be put into words.
    pub async fn json_or<T: Answer>(&mut self) -> Done<Option<Vec<T>>> {
        if self.session.screen.is_json() { self.json().await.map(|()| None) } else { self.all().await.map(Some) }
    }

    /// Prints the pages as one JSON document. If the first page is refused, nothing is printed.
    async fn json(&mut self) -> Done {
        let (mut text, mut separator) = (String::from("{\"items\":["), "");
        while let Some(page) = self.next().await? {
            for item in page {
                text.push_str(&format!("{separator}{}", allod_formats::text::plain_json(&item.to_string())));
                separator = ",";
            }
            self.session.screen.write(std::mem::take(&mut text).as_bytes())?;
            self.session.screen.still_read()?;
        }
        let next = self.rest().map(|next| format!(",\"next\":{}", json!(next))).unwrap_or_default();
        let missing = Some(self.session.client.missing().all()).filter(|missing| !missing.is_empty());
        let missing = missing.map(|missing| format!(",\"missing\":{}", json!(missing))).unwrap_or_default();
        self.session.screen.print(&format!("{text}]{next}{missing}}}"))
    }

    /// Fetches the items of the next page, or returns `None` after the last.
    pub async fn next(&mut self) -> Done<Option<Vec<Value>>> {
        if (self.begun && self.after.is_none()) || self.wanted == Some(0) {
            return Ok(None);
        }
        if self.comes_whole {
            return self.cut().await.map(Some);
        }
        let limit = self.wanted.unwrap_or(PAGE_ITEMS).min(PAGE_ITEMS);
        let url = self.url.clone().with("limit", &limit.to_string()).with_some("after", self.after.as_deref());
        let mut answer = self.session.get(&url).await?;
        self.begun = true;
        let items = answer["items"].as_array_mut().map(std::mem::take).unwrap_or_default();
        let next = answer["next"].as_str().map(str::to_owned);
        // A node that repeats a cursor would otherwise cause an endless loop.
        self.after = next.filter(|next| Some(next) != self.after.as_ref() && !items.is_empty());
        if let Some(wanted) = &mut self.wanted {
            *wanted = wanted.saturating_sub(u32::try_from(items.len()).unwrap_or(u32::MAX));
        }
        self.about = answer;
        Ok(Some(items))
    }

    /// The items of all pages that are left.
    pub async fn all<T: Answer>(&mut self) -> Done<Vec<T>> {
        let mut all = Vec::new();
        while let Some(items) = self.next().await? {
            all.extend(items.iter().map(read));
        }
        all.into_iter().collect()
    }

    /// Fetches the whole listing, and returns the requested part.
    async fn cut(&mut self) -> Done<Vec<Value>> {
        let mut answer = self.session.get(&self.url).await?;
        self.begun = true;
        let items = answer["items"].as_array_mut().map(std::mem::take).unwrap_or_default();
        let first = match self.after.take() {
            None => 0,
            Some(cursor) => {
                cursor.parse().map_err(|_| CliError::usage("cli-bad-cursor", Facts::none().text("cursor", cursor)))?
            }
        };
        let end = match self.wanted {
            Some(wanted) => usize::try_from(wanted).unwrap_or(usize::MAX).saturating_add(first).min(items.len()),
            None => items.len(),
        };
        if end < items.len() {
            self.after = Some(end.to_string());
        }
        (self.wanted, self.about) = (Some(0), answer);
        Ok(items.into_iter().take(end).skip(first).collect())
    }

    /// The cursor of the remaining items, if there are any.
    #[must_use]
    pub fn rest(&self) -> Option<String> {
        self.after.clone()
    }
}
