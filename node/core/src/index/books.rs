//! Keeps the [`Books`] of the index, and drops them only for a change that they would show.
//!
//! They take about a second for 200,000 payments. So they are made from a snapshot, while the index
//! goes on answering.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, OnceLock},
};

use jiff::civil::Date;

use super::{
    Index,
    encoding::{Record, as_str},
    table::Pages,
};
use crate::{
    finance::{self, Books, corrections::MARKS, row::Row},
    system::locked,
};

/// The books of one day and one state of the records. They are made when they are first asked for.
pub struct LazyBooks {
    owner: String,
    today: Date,
    /// The records by kind, until the books are made.
    snapshot: Mutex<BTreeMap<&'static str, Pages>>,
    made: OnceLock<CachedBooks>,
}

struct CachedBooks {
    books: Arc<Books>,
    /// The companies from whose answers to a letter some payments were imported.
    answering: BTreeSet<String>,
}

impl LazyBooks {
    /// The books, if they are made already.
    #[must_use]
    pub fn made(&self) -> Option<Arc<Books>> {
        self.made.get().map(|made| Arc::clone(&made.books))
    }

    /// The books. This blocks while they are being made.
    pub fn get(&self) -> Arc<Books> {
        let mut snapshot = locked(&self.snapshot);
        if let Some(books) = self.made() {
            return books;
        }

        let each = |kind: &str, visit: &mut dyn FnMut(&Row)| {
            snapshot
                .get(kind)
                .into_iter()
                .for_each(|pages| pages.each(visit));
        };
        let books = Arc::new(Books::read(&self.owner, self.today, each));
        let payments = snapshot
            .get("transaction")
            .into_iter()
            .flat_map(Pages::records);
        let sources =
            payments.filter_map(|payment| Some(as_str(payment.own_fields().next()?.source)));
        let answering: BTreeSet<&str> = sources.filter_map(finance::row::folder).collect();
        let answering = answering.into_iter().map(str::to_owned).collect();
        snapshot.clear();

        Arc::clone(
            &self
                .made
                .get_or_init(|| CachedBooks { books, answering })
                .books,
        )
    }

    /// Whether they would be different if a record were replaced by another.
    pub(super) fn depend_on(
        &self,
        kind: &str,
        old: Option<Record<'_>>,
        new: Option<Record<'_>>,
    ) -> bool {
        finance::KINDS.contains(&kind) && self.read(kind, old) != self.read(kind, new)
    }

    /// The name, text and source of each field that [`Books::read`] makes use of, in a record of
    /// its kinds.
    fn read<'a>(&self, kind: &str, record: Option<Record<'a>>) -> Vec<[&'a [u8]; 3]> {
        let Some(record) = record else {
            return Vec::new();
        };

        let is_correction = || {
            record
                .own_fields()
                .any(|field| MARKS.contains(&as_str(field.name)))
        };
        let has_answered = |who| {
            self.made
                .get()
                .is_none_or(|made| made.answering.contains(as_str(who)))
        };

        let read = record.own_fields().filter(|field| match kind {
            "contact" => record.id() == b"me",
            "company" => is_correction(),
            "request" => field.name == b"who" && has_answered(field.text),
            _ => true,
        });
        read.map(|field| [field.name, field.text, field.source])
            .collect()
    }
}

impl Index {
    /// The books as of now, which can be made without holding the index.
    pub fn lazy_books(&mut self) -> Arc<LazyBooks> {
        let today = jiff::ZonedDateTime::now().date();
        let known = self
            .books
            .take()
            .filter(|books| books.today == today && !self.are_books_stale);
        let books = known.unwrap_or_else(|| {
            let snapshot = finance::KINDS
                .iter()
                .filter_map(|kind| Some((*kind, self.pages(kind)?.clone())));
            let snapshot = Mutex::new(snapshot.collect());
            Arc::new(LazyBooks {
                owner: self.owner.clone(),
                today,
                snapshot,
                made: OnceLock::new(),
            })
        });
        self.are_books_stale = false;
        Arc::clone(self.books.insert(books))
    }

    /// The payments and readings, cached until one of them changes or the day ends.
    pub fn books(&mut self) -> Arc<Books> {
        self.lazy_books().get()
    }
}
