//! Caches the [`Books`] of the index, and drops them only for a change that they would show.
//!
//! They take about a second to build for 200,000 payments. So they are built from a snapshot, while
//! the index goes on answering.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex, OnceLock},
};

use allod_finance::{
    BOOK_KINDS, Books, OWNER_FIELDS, computed::OwnData, corrections::MARKER_FIELDS,
};
use allod_platform::locked;
use allod_text::row::{self, Row};
use jiff::civil::Date;

use allod_search::{Derived, EncodedRecord, Index, Pages, as_str};

/// The books of one day and one state of the records. They are built when they are first needed.
pub struct LazyBooks {
    owner: String,
    today: Date,
    /// The records by kind, until the books are built.
    snapshot: Mutex<BTreeMap<&'static str, Pages>>,
    built: OnceLock<CachedBooks>,
}

struct CachedBooks {
    books: Arc<Books>,
    /// The companies from whose answers to a letter some payments were imported.
    answering_companies: BTreeSet<String>,
}

impl LazyBooks {
    /// Returns a handle to the books as of now, which can be built without holding the index. The
    /// cached handle is reused, unless a relevant record or the date has changed.
    pub fn of(index: &mut Index) -> Arc<Self> {
        let today = jiff::ZonedDateTime::now().date();
        if let Some(books) = index.derived::<Self>()
            && books.today == today
        {
            return books;
        }

        let snapshot = BOOK_KINDS
            .iter()
            .filter_map(|kind| Some((*kind, index.pages(kind)?.clone())))
            .collect();
        let books = Arc::new(Self {
            owner: index.owner_name.clone(),
            today,
            snapshot: Mutex::new(snapshot),
            built: OnceLock::new(),
        });
        index.cache(Arc::clone(&books));
        books
    }

    /// The books, if they are built already.
    #[must_use]
    pub fn get_if_built(&self) -> Option<Arc<Books>> {
        self.built.get().map(|cached| Arc::clone(&cached.books))
    }

    /// The books. This blocks while they are being built.
    pub fn get(&self) -> Arc<Books> {
        let mut snapshot = locked(&self.snapshot);
        if let Some(books) = self.get_if_built() {
            return books;
        }

        let visit_records = |kind: &str, visit: &mut dyn FnMut(&Row)| {
            if let Some(pages) = snapshot.get(kind) {
                pages.for_each_row(visit);
            }
        };
        let books = Arc::new(Books::build(&self.owner, self.today, visit_records));
        let answering = snapshot
            .get("transaction")
            .map(import_folders)
            .unwrap_or_default();
        snapshot.clear();

        let cached = self.built.get_or_init(|| CachedBooks {
            books,
            answering_companies: answering,
        });
        Arc::clone(&cached.books)
    }

    /// Returns the name, text and source of each field of a record that [`Books::build`] makes use
    /// of. Of contacts that is only the person's [`OWNER_FIELDS`], and of companies only her
    /// corrections. Of requests it is the addressee, if payments were imported from its answer or
    /// the books are not built yet.
    fn relevant_fields<'a>(
        &self,
        kind: &str,
        record: Option<EncodedRecord<'a>>,
    ) -> Vec<[&'a [u8]; 3]> {
        let Some(record) = record else {
            return Vec::new();
        };

        let is_correction = || {
            record
                .accepted_fields()
                .any(|field| MARKER_FIELDS.contains(&as_str(field.name)))
        };
        let has_answered = |who| {
            self.built
                .get()
                .is_none_or(|cached| cached.answering_companies.contains(as_str(who)))
        };

        let relevant = record.accepted_fields().filter(|field| match kind {
            "contact" => record.id() == b"me" && OWNER_FIELDS.contains(&as_str(field.name)),
            "company" => is_correction(),
            "request" => field.name == b"who" && has_answered(field.text),
            _ => true,
        });
        relevant
            .map(|field| [field.name, field.text, field.source])
            .collect()
    }
}

impl Derived for LazyBooks {
    fn is_affected_by(
        &self,
        kind: &str,
        old: Option<EncodedRecord<'_>>,
        new: Option<EncodedRecord<'_>>,
    ) -> bool {
        BOOK_KINDS.contains(&kind)
            && self.relevant_fields(kind, old) != self.relevant_fields(kind, new)
    }
}

/// The folders from which these records were imported. A company's answer to a letter is imported
/// as `COMPANY/FILE`, so they include the names of such companies.
fn import_folders(pages: &Pages) -> BTreeSet<String> {
    let folders: BTreeSet<&str> = pages
        .records()
        .filter_map(|record| record.accepted_fields().next())
        .filter_map(|field| row::import_folder(as_str(field.source)))
        .collect();
    folders.into_iter().map(str::to_owned).collect()
}

/// Builds books without the `transaction` records whose path `is_left_out`. They are not cached.
pub fn books_without(index: &Index, is_left_out: impl Fn(&str) -> bool) -> Books {
    let visit_records = |kind: &str, visit: &mut dyn FnMut(&Row)| {
        index.for_each_row(kind, &mut |row| {
            if kind != "transaction" || !is_left_out(&format!("{kind}/{}", row.id)) {
                visit(row);
            }
        });
    };
    let today = jiff::ZonedDateTime::now().date();
    Books::build(&index.owner_name, today, visit_records)
}

/// The index, as the data from which answers are computed.
pub struct Indexed<'i>(pub &'i mut Index);

impl OwnData for Indexed<'_> {
    fn contact_field(&self, field: &str) -> String {
        self.0.field_text("contact/me", field).unwrap_or_default()
    }

    fn books(&mut self) -> Arc<Books> {
        LazyBooks::of(self.0).get()
    }
}

#[cfg(test)]
mod tests;
