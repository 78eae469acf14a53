//! Fetches paginated listings from the node, and prints them as one JSON document or as a table.
//!
//! Without `--limit` every page is printed as it arrives, so that a long listing costs no memory
//! and a script that ignores `next` misses nothing. With `--limit` the answer holds that many items
//! and the cursor of the next one.

use std::marker::PhantomData;

use allod_api::{Call, Listing, Request};
use allod_formats::text::plain_json;
use itertools::Itertools;
use serde_json::Value;

use super::{
    Row, Session,
    answers::{Answer, read},
    arguments::PagingArgs,
    error::{CliError, Done},
    row::table_of,
    screen::{is_json, note_more, print, print_bytes, say, show_table, still_read},
};

/// The items in one request. This keeps requests few, and an answer to a few megabytes with values
/// of the usual size.
const PAGE_ITEMS: u32 = 500;

/// Pages of a listing, one request each.
pub struct Pages<'a, T> {
    raw: RawPages<'a>,
    item_type: PhantomData<T>,
}

impl Session {
    /// Prepares a listing that the node splits into pages, by `limit` and `after`.
    pub fn pages<T>(
        &self,
        request: impl Request<Answer: Listing<Item = T>>,
        page: &PagingArgs,
    ) -> Pages<'_, T> {
        let raw = RawPages {
            session: self,
            call: request.to_call().untyped(),
            comes_whole: false,
            remaining: page.limit,
            after: page.after.clone(),
            has_fetched: false,
            metadata: Value::Null,
        };
        Pages {
            raw,
            item_type: PhantomData,
        }
    }

    /// Prepares a short listing that the node sends whole, and to which this process applies
    /// `limit` and `after`. Its cursor is the number of items to skip.
    pub fn list<T>(
        &self,
        request: impl Request<Answer: Listing<Item = T>>,
        page: &PagingArgs,
    ) -> Pages<'_, T> {
        let mut pages = self.pages(request, page);
        pages.raw.comes_whole = true;
        pages
    }
}

impl<T: Answer> Pages<'_, T> {
    /// Prints the listing as JSON or as a table. Instead of an empty table it prints the message
    /// `empty_id`.
    pub async fn show(self, empty_id: &str, to_row: impl Fn(&T) -> Row) -> Done {
        let parse_row = |item: &Value| Ok(to_row(&read(item)?));
        self.raw.show_rows(&parse_row, empty_id).await
    }

    /// Returns all items. With `--json` it prints the listing instead, and ends the command.
    pub async fn answer(&mut self) -> Done<Vec<T>> {
        if is_json() {
            self.raw.json().await?;
            return Err(CliError::Finished);
        }
        self.all().await
    }

    /// Like [`Self::answer`], but without items it prints the message `empty_id` and ends the
    /// command.
    pub async fn answer_or(&mut self, empty_id: &str) -> Done<Vec<T>> {
        let items = self.answer().await?;
        if items.is_empty() {
            say(empty_id)?;
            return Err(CliError::Finished);
        }
        Ok(items)
    }

    /// Fetches the items of all remaining pages.
    pub async fn all(&mut self) -> Done<Vec<T>> {
        let mut all = Vec::new();
        while let Some(items) = self.next().await? {
            all.extend(items.iter().map(read));
        }
        all.into_iter().collect()
    }

    /// Fetches the items of the next page as the node wrote them, or returns `None` after the last.
    pub async fn next(&mut self) -> Done<Option<Vec<Value>>> {
        self.raw.next().await
    }

    /// The members of the last page other than its items.
    pub const fn about(&self) -> &Value {
        &self.raw.metadata
    }

    /// The cursor of the remaining items, if there are any.
    pub fn rest(&self) -> Option<String> {
        self.raw.after.clone()
    }
}

/// The part of [`Pages`] that is compiled once for all types.
struct RawPages<'a> {
    session: &'a Session,
    call: Call<Value>,
    /// Whether the node ignores paging and sends all items at once.
    comes_whole: bool,
    /// How many more items `--limit` allows.
    remaining: Option<u32>,
    /// The cursor of the next page.
    after: Option<String>,
    has_fetched: bool,
    /// The members of the last answer other than its items.
    metadata: Value,
}

impl RawPages<'_> {
    async fn show_rows(mut self, to_row: &dyn Fn(&Value) -> Done<Row>, empty_id: &str) -> Done {
        if is_json() {
            return self.json().await;
        }

        let mut has_items = false;
        while let Some(items) = self.next().await? {
            has_items |= !items.is_empty();
            let rows = items.iter().map(to_row).try_collect()?;
            show_table(table_of(rows))?;
            still_read()?;
        }

        // A shard that did not answer may have items.
        if !has_items && self.session.client.missing().all().is_empty() {
            say(empty_id)?;
        }

        note_more(self.after);
        Ok(())
    }

    /// Prints the pages as one JSON document. If the first page is refused, nothing is printed.
    async fn json(&mut self) -> Done {
        let mut text = String::from("{\"items\":[");
        let mut separator = "";
        while let Some(page) = self.next().await? {
            for item in page {
                text.extend([separator, &plain_json(&item.to_string())]);
                separator = ",";
            }
            print_bytes(std::mem::take(&mut text).as_bytes())?;
            still_read()?;
        }

        text.push(']');
        if let Some(next) = self.after.as_deref() {
            text += &format!(",\"next\":{}", Value::from(next));
        }

        let missing = self.session.client.missing().all();
        if !missing.is_empty() {
            text += &format!(",\"missing\":{}", Value::from(missing));
        }
        print(&(text + "}"))
    }

    async fn next(&mut self) -> Done<Option<Vec<Value>>> {
        let is_exhausted = self.has_fetched && self.after.is_none();
        if is_exhausted || self.remaining == Some(0) {
            return Ok(None);
        }
        if self.comes_whole {
            return self.cut().await.map(Some);
        }

        let limit = self.remaining.unwrap_or(PAGE_ITEMS).min(PAGE_ITEMS);
        let call = self
            .call
            .to_call()
            .page(limit as usize, self.after.as_deref());
        let items = self.fetch(call).await?;

        // A node that repeats a cursor would otherwise cause an endless loop.
        let cursor = self.metadata["next"].as_str().map(str::to_owned);
        let has_advanced = cursor != self.after && !items.is_empty();
        self.after = if has_advanced { cursor } else { None };

        if let Some(remaining) = &mut self.remaining {
            let count = u32::try_from(items.len()).unwrap_or(u32::MAX);
            *remaining = remaining.saturating_sub(count);
        }
        Ok(Some(items))
    }

    /// Returns the items of an answer, and keeps its other members.
    async fn fetch(&mut self, call: Call<Value>) -> Done<Vec<Value>> {
        self.metadata = self.session.json(call).await?;
        self.has_fetched = true;
        Ok(self.metadata["items"]
            .as_array_mut()
            .map(std::mem::take)
            .unwrap_or_default())
    }

    /// Fetches the whole listing, and returns the requested part.
    async fn cut(&mut self) -> Done<Vec<Value>> {
        let items = self.fetch(self.call.to_call()).await?;
        let first = match self.after.take() {
            None => 0,
            Some(cursor) => cursor
                .parse()
                .map_err(|_| CliError::usage(msg!("cli-bad-cursor", cursor)))?,
        };
        let end = match self.remaining {
            Some(remaining) => (remaining as usize).saturating_add(first),
            None => usize::MAX,
        };
        if end < items.len() {
            self.after = Some(end.to_string());
        }

        self.remaining = Some(0);
        Ok(items.into_iter().take(end).skip(first).collect())
    }
}
