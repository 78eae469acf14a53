//! Finds and ranks the fields that contain the search words, or the number that they spell.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_text::time_text::format_sortable;
use serde_json::Value as Json;

use super::{
    Index,
    encoding::{EncodedRecord, Field, TEXT_MAX_BYTES, as_str},
    numbers::NumberSearch,
    words::{MatchQuality, SearchWords},
};

/// All texts of dated records rank as if they had this length, that of a short label, so that they
/// stay in the order of their days. A name or a city comes before them, and a long note after them.
const DATED_BYTES: usize = 40;
/// The fields that are shown beside a hit.
const CONTEXT_FIELDS: [&str; 4] = ["date", "amount", "currency", "unit"];

/// A field that matched a search.
pub struct SearchHit {
    pub path: String,
    /// The record's name, unless that is the matched field itself.
    pub record_name: Option<String>,
    /// The record's `date`, `amount`, `currency` and `unit`, in the form of
    /// [`Index::list_records`].
    pub context: Json,
    pub value: Json,
    pub value_type: String,
    pub at: String,
    pub source: String,
}

impl SearchHit {
    fn new(kind: &str, record: EncodedRecord<'_>, field: &Field<'_>) -> Self {
        let name = record
            .naming_field()
            .filter(|name| name.text != field.text)
            .map(|name| as_str(name.text));
        Self {
            path: format!("{}/{}", record.path(kind), as_str(field.name)),
            record_name: name
                .map(|name| name[..name.floor_char_boundary(TEXT_MAX_BYTES)].to_owned()),
            context: record.to_json(|name| CONTEXT_FIELDS.contains(&name)),
            value: field.value_json(),
            value_type: field.value_type.as_str().to_owned(),
            at: format_sortable(field.written_at),
            source: as_str(field.source).to_owned(),
        }
    }
}

/// What somebody looks for.
struct Wanted {
    words: SearchWords,
    number: Option<NumberSearch>,
    /// The words beside that number, if there are any.
    other_words: Option<SearchWords>,
}

impl Wanted {
    fn parse(text: &str) -> Option<Self> {
        let number = NumberSearch::parse(text);
        let other_words = number
            .as_ref()
            .and_then(|number| SearchWords::parse(number.other_words(), usize::MAX));
        Some(Self {
            words: SearchWords::parse(text, usize::MAX)?,
            number,
            other_words,
        })
    }

    /// A word that each matching text has. A number alone has none, since it has many spellings.
    fn needle(&self) -> Option<&[u8]> {
        match self.number {
            Some(_) => self.other_words.as_ref().map(SearchWords::longest),
            None => Some(self.words.longest()),
        }
    }

    /// How well a searched text matches. The number counts as a whole word.
    fn match_quality(&self, text: &[u8]) -> Option<MatchQuality> {
        let has_number = self
            .number
            .as_ref()
            .is_some_and(|number| number.is_in(as_str(text)));
        if !has_number {
            return self.words.match_quality(text);
        }

        match &self.other_words {
            Some(words) => words.match_quality(text),
            None => Some(MatchQuality::Whole),
        }
    }
}

/// A hit's position among the results. The smallest is the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    fit: MatchQuality,
    ranked_bytes: usize,
    day: Reverse<u64>,
    bytes: usize,
    /// How many hits were found before it. It keeps the order the same from one page of results to
    /// the next.
    sequence: usize,
}

/// Collects the best hits of a search.
struct BestHits<'a> {
    limit: usize,
    hits: BTreeMap<Rank, (&'a str, EncodedRecord<'a>, Field<'a>)>,
    /// The rank that a hit must beat, once there are enough.
    threshold: Option<Rank>,
    found_count: usize,
}

impl<'a> BestHits<'a> {
    /// Adds each field of a record that has what is `wanted`, and retains only the `limit` best
    /// hits.
    fn consider(&mut self, kind: &'a str, record: EncodedRecord<'a>, wanted: &Wanted) {
        // Comparing words is the slow part, so it is skipped where even a perfect match would lose.
        if self
            .threshold
            .is_some_and(|threshold| self.best_possible(record, 0) > threshold)
        {
            return;
        }

        for field in record.fields() {
            let best_possible = self.best_possible(record, field.search_text.len());
            if !self.beats_threshold(best_possible) {
                continue;
            }
            let Some(fit) = wanted.match_quality(field.search_text) else {
                continue;
            };
            let rank = Rank {
                fit,
                ..best_possible
            };
            if !self.beats_threshold(rank) {
                continue;
            }

            self.found_count += 1;
            self.hits.insert(rank, (kind, record, field));
            if self.hits.len() > self.limit {
                self.threshold = self.hits.pop_last().map(|(rank, _)| rank);
            }
        }
    }

    /// Returns the best rank that the next hit in this record could have, which is that of a
    /// whole-word match in a text of `bytes` bytes.
    fn best_possible(&self, record: EncodedRecord<'_>, bytes: usize) -> Rank {
        let day = record.sortable_time();
        Rank {
            fit: MatchQuality::Whole,
            ranked_bytes: if day > 0 { DATED_BYTES } else { bytes },
            day: Reverse(day),
            bytes,
            sequence: self.found_count,
        }
    }

    fn beats_threshold(&self, rank: Rank) -> bool {
        self.threshold.is_none_or(|threshold| rank < threshold)
    }
}

impl Index {
    /// Returns the `limit` best fields, of one kind or of any, in which each word of `text` begins
    /// a word. Matches of whole words come first. Among equally good matches, short texts come
    /// before long ones, and dated records newest first. An amount or a phone number is also found
    /// by the rule of [`NumberSearch`].
    #[must_use]
    pub fn search(&self, text: &str, kind: Option<&str>, limit: usize) -> Vec<SearchHit> {
        let Some(wanted) = Wanted::parse(text) else {
            return Vec::new();
        };

        let mut best = BestHits {
            limit,
            hits: BTreeMap::new(),
            threshold: None,
            found_count: 0,
        };
        for (table_kind, table) in &self.tables {
            if kind.is_some_and(|kind| kind != table_kind) {
                continue;
            }

            match wanted.needle() {
                Some(needle) => table
                    .pages
                    .scan(needle, |record| best.consider(table_kind, record, &wanted)),
                None => {
                    for record in table.pages.records() {
                        best.consider(table_kind, record, &wanted);
                    }
                }
            }
        }

        best.hits
            .into_values()
            .map(|(kind, record, field)| SearchHit::new(kind, record, &field))
            .collect()
    }

    /// Whether an accepted value of the record `kind/id` has this number.
    #[must_use]
    pub fn has_number(&self, record: &str, number: &NumberSearch) -> bool {
        self.find_record(record)
            .into_iter()
            .flat_map(EncodedRecord::accepted_fields)
            .any(|field| number.is_in(as_str(field.text)))
    }
}
