//! Fetches paginated listings from the node, and prints them as one JSON document or as a table.
//!
//! Without `--limit` every page is printed as it arrives, so that a long listing costs no memory
//! and a script that ignores `next` misses nothing. With `--limit` the answer holds that many items
//! and the cursor of the next one.

use std::marker::PhantomData;

use allod_api::{Call, Listing, Request};
use allod_text::untrusted::plain_json;
use itertools::Itertools;
use serde_json::Value;

use super::{
    Row, Session,
    arguments::PagingArgs,
    error::{CliError, CliResult},
    response::{Answer, parse},
    row::table_from_rows,
    screen::{
        is_json, print, print_bytes, print_message, print_next_page_hint, require_stdout_open,
        show_table,
    },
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
    pub fn paged_listing<T>(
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
    pub fn unpaged_listing<T>(
        &self,
        request: impl Request<Answer: Listing<Item = T>>,
        page: &PagingArgs,
    ) -> Pages<'_, T> {
        let mut pages = self.paged_listing(request, page);
        pages.raw.comes_whole = true;
        pages
    }
}

impl<T: Answer> Pages<'_, T> {
    /// Prints the listing as JSON or as a table. Instead of an empty table it prints the message
    /// `empty_id`.
    pub async fn print(self, empty_id: &str, to_row: impl Fn(&T) -> Row) -> CliResult {
        let parse_row = |item: &Value| Ok(to_row(&parse(item)?));
        self.raw.print(&parse_row, empty_id).await
    }

    /// Like [`Self::print`], for a listing that the node sends in the order of its store. The table
    /// is sorted by its cells, and so is printed only after the last page.
    pub async fn print_sorted(mut self, empty_id: &str, to_row: impl Fn(&T) -> Row) -> CliResult {
        if is_json() {
            return self.raw.print_as_json().await;
        }

        let mut rows = Vec::new();
        while let Some(items) = self.next_page().await? {
            for item in &items {
                rows.push(to_row(&parse(item)?));
            }
        }
        rows.sort_unstable();

        let has_items = !rows.is_empty();
        show_table(table_from_rows(rows))?;
        self.raw.finish_table(has_items, empty_id)
    }

    /// Returns all items. With `--json` it prints the listing instead, and ends the command.
    pub async fn fetch_or_print_json(&mut self) -> CliResult<Vec<T>> {
        if is_json() {
            self.raw.print_as_json().await?;
            return Err(CliError::Finished);
        }
        self.fetch_all().await
    }

    /// Like [`Self::fetch_or_print_json`], but without items it prints the message `empty_id` and
    /// ends the command.
    pub async fn fetch_nonempty_or_end(&mut self, empty_id: &str) -> CliResult<Vec<T>> {
        let items = self.fetch_or_print_json().await?;
        if items.is_empty() {
            print_message(empty_id)?;
            return Err(CliError::Finished);
        }
        Ok(items)
    }

    /// Fetches the items of all remaining pages.
    pub async fn fetch_all(&mut self) -> CliResult<Vec<T>> {
        let mut all = Vec::new();
        while let Some(items) = self.next_page().await? {
            all.extend(items.iter().map(parse));
        }
        all.into_iter().collect()
    }

    /// Fetches the items of the next page as the node wrote them, or returns `None` after the last.
    pub async fn next_page(&mut self) -> CliResult<Option<Vec<Value>>> {
        self.raw.next_page().await
    }

    /// The members of the last page other than its items.
    pub const fn metadata(&self) -> &Value {
        &self.raw.metadata
    }

    /// The cursor of the remaining items, if there are any.
    pub fn next_cursor(&self) -> Option<String> {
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
    async fn print(
        mut self,
        to_row: &dyn Fn(&Value) -> CliResult<Row>,
        empty_id: &str,
    ) -> CliResult {
        if is_json() {
            return self.print_as_json().await;
        }

        let mut has_items = false;
        while let Some(items) = self.next_page().await? {
            has_items |= !items.is_empty();
            let rows = items.iter().map(to_row).try_collect()?;
            show_table(table_from_rows(rows))?;
            require_stdout_open()?;
        }

        self.finish_table(has_items, empty_id)
    }

    /// Says that the listing is empty, or how to get the rest.
    fn finish_table(self, has_items: bool, empty_id: &str) -> CliResult {
        if !has_items {
            print_message(empty_id)?;
        }

        print_next_page_hint(self.after);
        Ok(())
    }

    /// Prints the pages as one JSON document. If the first page is refused, nothing is printed.
    async fn print_as_json(&mut self) -> CliResult {
        let mut text = String::from("{\"items\":[");
        let mut separator = "";
        while let Some(page) = self.next_page().await? {
            for item in page {
                text.extend([separator, &plain_json(&item.to_string())]);
                separator = ",";
            }
            print_bytes(std::mem::take(&mut text).as_bytes())?;
            require_stdout_open()?;
        }

        text.push(']');
        if let Some(next) = self.after.as_deref() {
            text += &format!(",\"next\":{}", Value::from(next));
        }

        print(&(text + "}"))
    }

    async fn next_page(&mut self) -> CliResult<Option<Vec<Value>>> {
        let is_exhausted = self.has_fetched && self.after.is_none();
        if is_exhausted || self.remaining == Some(0) {
            return Ok(None);
        }
        if self.comes_whole {
            return self.fetch_and_slice().await.map(Some);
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
    async fn fetch(&mut self, call: Call<Value>) -> CliResult<Vec<Value>> {
        self.metadata = self.session.call_raw(call).await?;
        self.has_fetched = true;
        Ok(self.metadata["items"]
            .as_array_mut()
            .map(std::mem::take)
            .unwrap_or_default())
    }

    /// Fetches the whole listing, and returns the requested part.
    async fn fetch_and_slice(&mut self) -> CliResult<Vec<Value>> {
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
