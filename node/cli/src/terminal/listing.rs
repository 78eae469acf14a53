//! Fetches paginated listings from the node, and prints them as one JSON document or as a table.
//!
//! Without `--limit` every page is printed as it arrives, so that a long listing costs no memory and a script that
//! ignores `next` misses nothing. With `--limit` the answer holds that many items and the cursor of the next one.

use std::marker::PhantomData;

use allod_api::{Call, Listing, Request};
use serde_json::Value;

use super::{
    Session,
    answers::{Answer, read},
    arguments::PagingArgs,
    error::{CliError, Done},
    screen::{Screen, Table},
};

/// The items in one request. This keeps requests few, and an answer to a few megabytes with values of the usual size.
const PAGE_ITEMS: u32 = 500;

/// The cells of one row, each with the message id of its column.
pub type Row = Vec<(&'static str, String)>;

impl Screen {
    /// Items as a table. An item whose cells are all empty gets no row.
    pub fn tabulate<T>(&self, items: impl IntoIterator<Item = T>, row: impl Fn(&Self, T) -> Row) -> Table {
        self.table_of(items.into_iter().map(|item| row(self, item)).collect())
    }

    /// Prints items as a table on stdout, unless there are none.
    pub fn print_table<T>(&self, items: impl IntoIterator<Item = T>, row: impl Fn(&Self, T) -> Row) -> Done {
        self.table(self.tabulate(items, row))
    }

    fn table_of(&self, mut rows: Vec<Row>) -> Table {
        rows.retain(|row| row.iter().any(|(_, cell)| !cell.is_empty()));
        let headers = rows.first().into_iter().flatten().map(|(column, _)| self.text(column)).collect();
        Table::of(headers, rows.into_iter().map(|row| row.into_iter().map(|(_, cell)| cell).collect()).collect())
    }
}

/// Pages of a listing, one request each.
pub struct Pages<'a, T>(RawPages<'a>, PhantomData<T>);

impl<'a, T: Answer> Pages<'a, T> {
    /// A listing that the node cuts into pages, by `limit` and `after`.
    pub fn new(session: &'a Session, request: impl Request<Answer: Listing<Item = T>>, page: &PagingArgs) -> Self {
        let (call, PagingArgs { limit: wanted, after }) = (request.to_call().untyped(), page.clone());
        Self(
            RawPages { session, call, comes_whole: false, wanted, after, begun: false, about: Value::Null },
            PhantomData,
        )
    }

    /// A short listing that comes whole and is cut here. Its cursor is the number of items to skip.
    pub fn whole(session: &'a Session, request: impl Request<Answer: Listing<Item = T>>, page: &PagingArgs) -> Self {
        Self(RawPages { comes_whole: true, ..Self::new(session, request, page).0 }, PhantomData)
    }

    /// Prints the listing as JSON or as a table. If it has no items, a person reads the message `empty`.
    pub async fn show(self, row: impl Fn(&Screen, &T) -> Row, empty: &str) -> Done {
        self.0.show_rows(&|screen, item| Ok(row(screen, &read(item)?)), empty).await
    }

    /// Returns all items. With `--json` it prints the listing instead, and ends the command.
    pub async fn answer(&mut self) -> Done<Vec<T>> {
        if self.0.session.is_json() {
            self.0.json().await?;
            return Err(CliError::JsonPrinted);
        }
        self.all().await
    }

    /// The items of all pages that are left.
    pub async fn all(&mut self) -> Done<Vec<T>> {
        let mut all = Vec::new();
        while let Some(items) = self.next().await? {
            all.extend(items.iter().map(read));
        }
        all.into_iter().collect()
    }

    /// Fetches the items of the next page as the node wrote them, or returns `None` after the last.
    pub async fn next(&mut self) -> Done<Option<Vec<Value>>> {
        self.0.next().await
    }

    /// The members of the last page other than its items.
    pub const fn about(&self) -> &Value {
        &self.0.about
    }

    /// The cursor of the remaining items, if there are any.
    pub fn rest(&self) -> Option<String> {
        self.0.after.clone()
    }
}

/// The part of [`Pages`] that is compiled once for all types.
struct RawPages<'a> {
    session: &'a Session,
    call: Call<Value>,
    comes_whole: bool,
    wanted: Option<u32>,
    after: Option<String>,
    begun: bool,
    about: Value,
}

impl RawPages<'_> {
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
            screen.say(empty)?;
        }
        screen.note_more(self.after);
        Ok(())
    }

    /// Prints the pages as one JSON document. If the first page is refused, nothing is printed.
    async fn json(&mut self) -> Done {
        let (mut text, mut separator) = (String::from("{\"items\":["), "");
        while let Some(page) = self.next().await? {
            for item in page {
                text.push_str(&format!("{separator}{}", allod_formats::text::plain_json(&item.to_string())));
                separator = ",";
            }
            self.session.write(std::mem::take(&mut text).as_bytes())?;
            self.session.still_read()?;
        }
        let next =
            self.after.as_ref().map(|next| format!(",\"next\":{}", Value::from(next.as_str()))).unwrap_or_default();
        let missing = Some(self.session.client.missing().all()).filter(|missing| !missing.is_empty());
        let missing = missing.map(|missing| format!(",\"missing\":{}", Value::from(missing))).unwrap_or_default();
        self.session.print(&format!("{text}]{next}{missing}}}"))
    }

    async fn next(&mut self) -> Done<Option<Vec<Value>>> {
        if (self.begun && self.after.is_none()) || self.wanted == Some(0) {
            return Ok(None);
        }
        if self.comes_whole {
            return self.cut().await.map(Some);
        }
        let limit = self.wanted.unwrap_or(PAGE_ITEMS).min(PAGE_ITEMS);
        let mut answer = self.session.json(self.call.to_call().page(limit as usize, self.after.as_deref())).await?;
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

    /// Fetches the whole listing, and returns the requested part.
    async fn cut(&mut self) -> Done<Vec<Value>> {
        let mut answer = self.session.json(&self.call).await?;
        self.begun = true;
        let items = answer["items"].as_array_mut().map(std::mem::take).unwrap_or_default();
        let first = match self.after.take() {
            None => 0,
            Some(cursor) => cursor.parse().map_err(|_| CliError::usage(msg!("cli-bad-cursor", cursor)))?,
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
}
