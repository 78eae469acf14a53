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
pub struct Pages<'a, T>(RawPages<'a>, PhantomData<T>);

impl Session {
    /// A listing that the node cuts into pages, by `limit` and `after`.
    pub fn pages<T>(
        &self,
        request: impl Request<Answer: Listing<Item = T>>,
        page: &PagingArgs,
    ) -> Pages<'_, T> {
        let call = request.to_call().untyped();
        let PagingArgs {
            limit: wanted,
            after,
        } = page.clone();
        let raw = RawPages {
            session: self,
            call,
            comes_whole: false,
            wanted,
            after,
            begun: false,
            about: Value::Null,
        };
        Pages(raw, PhantomData)
    }

    /// A short listing that comes whole and is cut here. Its cursor is the number of items to skip.
    pub fn list<T>(
        &self,
        request: impl Request<Answer: Listing<Item = T>>,
        page: &PagingArgs,
    ) -> Pages<'_, T> {
        Pages(
            RawPages {
                comes_whole: true,
                ..self.pages(request, page).0
            },
            PhantomData,
        )
    }
}

impl<T: Answer> Pages<'_, T> {
    /// Prints the listing as JSON or as a table. If it has no items, a person reads the message
    /// `empty`.
    pub async fn show(self, empty: &str, row: impl Fn(&T) -> Row) -> Done {
        self.0.show_rows(&|item| Ok(row(&read(item)?)), empty).await
    }

    /// Returns all items. With `--json` it prints the listing instead, and ends the command.
    pub async fn answer(&mut self) -> Done<Vec<T>> {
        if is_json() {
            self.0.json().await?;
            return Err(CliError::Finished);
        }
        self.all().await
    }

    /// Like [`Self::answer`], but if there are no items, says `empty` and ends the command.
    pub async fn answer_or(&mut self, empty: &str) -> Done<Vec<T>> {
        let items = self.answer().await?;
        if items.is_empty() {
            say(empty).and(Err(CliError::Finished))
        } else {
            Ok(items)
        }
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
    async fn show_rows(mut self, row: &dyn Fn(&Value) -> Done<Row>, empty: &str) -> Done {
        let mut any = false;
        if is_json() {
            return self.json().await;
        }

        while let Some(items) = self.next().await? {
            any |= !items.is_empty();
            show_table(table_of(items.iter().map(row).try_collect()?))?;
            still_read()?;
        }
        if !any && self.session.client.missing().all().is_empty() {
            say(empty)?;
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
        if (self.begun && self.after.is_none()) || self.wanted == Some(0) {
            return Ok(None);
        }
        if self.comes_whole {
            return self.cut().await.map(Some);
        }

        let limit = self.wanted.unwrap_or(PAGE_ITEMS).min(PAGE_ITEMS);
        let items = self
            .fetch(
                self.call
                    .to_call()
                    .page(limit as usize, self.after.as_deref()),
            )
            .await?;
        let next = self.about["next"].as_str().map(str::to_owned);

        // A node that repeats a cursor would otherwise cause an endless loop.
        self.after = next.filter(|next| Some(next) != self.after.as_ref() && !items.is_empty());
        if let Some(wanted) = &mut self.wanted {
            *wanted = wanted.saturating_sub(u32::try_from(items.len()).unwrap_or(u32::MAX));
        }
        Ok(Some(items))
    }

    /// Returns the items of an answer, and keeps its other members.
    async fn fetch(&mut self, call: Call<Value>) -> Done<Vec<Value>> {
        self.about = self.session.json(call).await?;
        self.begun = true;
        Ok(self.about["items"]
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
        let end = self
            .wanted
            .map_or(usize::MAX, |wanted| (wanted as usize).saturating_add(first));
        if end < items.len() {
            self.after = Some(end.to_string());
        }

        self.wanted = Some(0);
        Ok(items.into_iter().take(end).skip(first).collect())
    }
}
