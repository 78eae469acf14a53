//! Caches the [`Books`] of the index, and drops them only for a change that they would show.
//!
//! They take about a second to build for 200,000 payments. So they are built from a snapshot, while
//! the index goes on answering.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, OnceLock},
};

use allod_finance::{
    Books, KINDS,
    computed::OwnData,
    corrections::MARKS,
    row::{self, Row},
};
use allod_platform::locked;
use jiff::civil::Date;

use super::{
    Index,
    encoding::{Record, as_str},
    table::Pages,
};

/// The books of one day and one state of the records. They are built when they are first needed.
pub struct LazyBooks {
    owner: String,
    today: Date,
    /// The records by kind, until the books are built.
    snapshot: Mutex<BTreeMap<&'static str, Pages>>,
    made: OnceLock<CachedBooks>,
}

struct CachedBooks {
    books: Arc<Books>,
    /// The companies from whose answers to a letter some payments were imported.
    answering: BTreeSet<String>,
}

impl LazyBooks {
    /// The books, if they are built already.
    #[must_use]
    pub fn made(&self) -> Option<Arc<Books>> {
        self.made.get().map(|cached| Arc::clone(&cached.books))
    }

    /// The books. This blocks while they are being built.
    pub fn get(&self) -> Arc<Books> {
        let mut snapshot = locked(&self.snapshot);
        if let Some(books) = self.made() {
            return books;
        }

        let visit_records = |kind: &str, visit: &mut dyn FnMut(&Row)| {
            if let Some(pages) = snapshot.get(kind) {
                pages.each(visit);
            }
        };
        let books = Arc::new(Books::read(&self.owner, self.today, visit_records));
        let answering = snapshot
            .get("transaction")
            .map(import_folders)
            .unwrap_or_default();
        snapshot.clear();

        let cached = self.made.get_or_init(|| CachedBooks { books, answering });
        Arc::clone(&cached.books)
    }

    /// Whether they would be different if a record were replaced by another.
    pub(super) fn depend_on(
        &self,
        kind: &str,
        old: Option<Record<'_>>,
        new: Option<Record<'_>>,
    ) -> bool {
        KINDS.contains(&kind) && self.read(kind, old) != self.read(kind, new)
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
                .is_none_or(|cached| cached.answering.contains(as_str(who)))
        };

        let relevant = record.own_fields().filter(|field| match kind {
            "contact" => record.id() == b"me",
            "company" => is_correction(),
            "request" => field.name == b"who" && has_answered(field.text),
            _ => true,
        });
        relevant
            .map(|field| [field.name, field.text, field.source])
            .collect()
    }
}

/// The folders from which these records were imported.
fn import_folders(pages: &Pages) -> BTreeSet<String> {
    let folders: BTreeSet<&str> = pages
        .records()
        .filter_map(|record| record.own_fields().next())
        .filter_map(|field| row::folder(as_str(field.source)))
        .collect();
    folders.into_iter().map(str::to_owned).collect()
}

impl Index {
    /// The books as of now, which can be built without holding the index.
    pub fn lazy_books(&mut self) -> Arc<LazyBooks> {
        let today = jiff::ZonedDateTime::now().date();
        let cached = self
            .books
            .take()
            .filter(|books| books.today == today && !self.are_books_stale);
        let books = cached.unwrap_or_else(|| Arc::new(self.snapshot_books(today)));
        self.are_books_stale = false;
        Arc::clone(self.books.insert(books))
    }

    fn snapshot_books(&self, today: Date) -> LazyBooks {
        let snapshot = KINDS
            .iter()
            .filter_map(|kind| Some((*kind, self.pages(kind)?.clone())))
            .collect();
        LazyBooks {
            owner: self.owner.clone(),
            today,
            snapshot: Mutex::new(snapshot),
            made: OnceLock::new(),
        }
    }

    /// The payments and readings, cached until one of them changes or the day ends.
    pub fn books(&mut self) -> Arc<Books> {
        self.lazy_books().get()
    }
}

impl OwnData for Index {
    fn contact_field(&self, field: &str) -> String {
        self.text("contact/me", field).unwrap_or_default()
    }

    fn books(&mut self) -> Arc<Books> {
        self.lazy_books().get()
    }
}
