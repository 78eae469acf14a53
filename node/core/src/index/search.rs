//! Finds and ranks the fields that contain the search words.

use std::{cmp::Reverse, collections::BTreeMap};

use allod_formats::time_text::known_time;
use serde_json::Value as Json;

use super::{
    Index,
    encoding::{Field, Record, TEXT_MAX_BYTES, as_str},
    words::{Fit, Words},
};

/// All texts of dated records rank as if they had this length, that of a short label, so that they
/// stay in the order of their days. A name or a city comes before them, and a long note after them.
const DATED_BYTES: usize = 40;
/// The fields that are shown beside a hit.
const BESIDE: [&str; 4] = ["date", "amount", "currency", "unit"];

/// A field that matched a search.
pub struct SearchHit {
    pub path: String,
    /// The record's name, unless that is the matched field itself.
    pub record: Option<String>,
    /// The record's `date`, `amount`, `currency` and `unit`, in the form of [`Index::records`].
    pub beside: Json,
    pub value: Json,
    pub value_type: String,
    pub at: String,
    pub source: String,
}

impl SearchHit {
    fn new(kind: &str, record: Record<'_>, field: &Field<'_>) -> Self {
        let name = record
            .name()
            .filter(|name| name.text != field.text)
            .map(|name| as_str(name.text));
        Self {
            path: format!("{}/{}", record.path(kind), as_str(field.name)),
            record: name.map(|name| name[..name.floor_char_boundary(TEXT_MAX_BYTES)].to_owned()),
            beside: record.json(|name| BESIDE.contains(&name)),
            value: field.value(),
            value_type: field.of.as_str().to_owned(),
            at: known_time(field.at),
            source: as_str(field.source).to_owned(),
        }
    }
}

/// A hit's place among the results. The least is the best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    fit: Fit,
    ranked_bytes: usize,
    day: Reverse<u64>,
    bytes: usize,
    /// How many hits were met before it. It keeps the order the same from one page of results to
    /// the next.
    met: usize,
}

impl Index {
    /// The fields in which each word begins a word. Whole words come first. Among those that fit
    /// equally well, short texts come before long ones, and dated records newest first.
    #[must_use]
    pub fn search(&self, text: &str, kind: Option<&str>, limit: usize) -> Vec<SearchHit> {
        let Some(words) = Words::of(text, usize::MAX) else {
            return Vec::new();
        };

        let mut best = BTreeMap::new();
        let mut met = 0;
        // The rank that a hit must beat, once there are enough.
        let mut bar: Option<Rank> = None;
        for (its_kind, table) in self
            .tables
            .iter()
            .filter(|(name, _)| kind.is_none_or(|kind| kind == *name))
        {
            table.pages.scan(words.longest(), |record| {
                let day = record.day();
                let rank_of = |bytes, met| {
                    let ranked_bytes = if day > 0 { DATED_BYTES } else { bytes };
                    Rank {
                        fit: Fit::Whole,
                        ranked_bytes,
                        day: Reverse(day),
                        bytes,
                        met,
                    }
                };

                if bar.is_some_and(|bar| rank_of(0, met) > bar) {
                    return;
                }

                for field in record.fields() {
                    let at_best = rank_of(field.searched.len(), met);
                    let fit = bar
                        .is_none_or(|bar| at_best < bar)
                        .then(|| words.fit(field.searched))
                        .flatten();
                    let rank = fit.map(|fit| Rank { fit, ..at_best });
                    let Some(rank) = rank.filter(|rank| bar.is_none_or(|bar| *rank < bar)) else {
                        continue;
                    };

                    met += 1;
                    best.insert(rank, (its_kind, record, field));
                    if best.len() > limit {
                        bar = best.pop_last().map(|(rank, _)| rank);
                    }
                }
            });
        }

        best.into_values()
            .map(|(kind, record, field)| SearchHit::new(kind, record, &field))
            .collect()
    }
}
