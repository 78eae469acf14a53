//! Guesses which of a company's unlinked records are about the asker of a request, and says on what
//! evidence.
//!
//! A guess is only ever shown to the company. A record reaches an answer when the company names it
//! in `include`.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::{EvidenceJson, GuessesJson, SameWord, UnlinkedJson};
use allod_core::index::{
    Index,
    links::{Lookup, phone_key},
};
use allod_formats::payee::key;
use allod_messages::{record_text::text_in, things::ME};
use allod_protocol::{
    exchanges::rights::names,
    model::path::RecordPath,
    operations::{
        customer_list::{Standing, Standings},
        fulfil::clues::{Clue, Clues, Sort},
    },
    step::command::{PeerState, ReadPeople, Usage},
};
use serde_json::Value;

use crate::{
    index::with_index,
    server::{Api, Reply},
};

/// Most records that are listed as probable, and as found by a search.
const LISTED_MAX: usize = 100;
/// Most of them that only share one word of a name. A long list has hundreds of each first name.
const VAGUE_MAX: usize = 10;
/// Parts of the names of fields that hold a customer's number, and of those that hold a person's
/// name.
const NUMBER_FIELDS: [&str; 4] = ["customer", "client", "kunde", "source_id"];
const NAME_FIELDS: [&str; 5] = ["name", "nom", "counterparty", "customer", "client"];

/// What the company looks for itself.
#[derive(Default)]
pub struct Sought {
    pub words: Option<String>,
    pub records: Vec<String>,
}

/// Returns `None` for a request whose answer takes no records.
pub async fn guess(api: &Api, asker: Clues, sought: Sought) -> Reply<Option<GuessesJson>> {
    let Some(clues) = asker.clues else {
        return Ok(None);
    };

    let mut all = with_index(api, move |index| {
        guesses(index, &clues, &asker.paths, sought)
    })
    .await?;
    let number = asker.chosen.number();
    for list in [&mut all.probable, &mut all.found] {
        let of_other_customers = of_other_customers(api, list, number.as_deref()).await?;
        list.retain(|one| !of_other_customers.contains(&one.record));
    }
    Ok(Some(all))
}

/// Those of these records that carry the number of another connected customer. They are never
/// offered for an answer, since an impostor can match all else that they hold.
async fn of_other_customers(
    api: &Api,
    list: &[UnlinkedJson],
    number: Option<&str>,
) -> Reply<BTreeSet<String>> {
    let records = Vec::from_iter(
        list.iter()
            .filter_map(|one| one.record.parse::<RecordPath>().ok()),
    );
    let standings = api.output(Standings(records.clone())).await?;
    let mut of_other_customers = BTreeSet::new();
    for (record, standing) in records.iter().zip(standings) {
        let Standing::Offered(id, _) = standing else {
            continue;
        };

        let owner = api
            .output(ReadPeople {
                people: vec![id],
                purposes: None,
                usage: Usage::NoValues,
            })
            .await?;
        if owner
            .iter()
            .any(|owner| owner.state != PeerState::Closed && owner.customer.as_deref() != number)
        {
            of_other_customers.insert(record.to_string());
        }
    }
    Ok(of_other_customers)
}

fn guesses(index: &Index, clues: &[Clue], paths: &[String], sought: Sought) -> GuessesJson {
    let read = |record: String| {
        let fields = index.fields(&record);
        is_covered(&record, &fields, paths).then(|| UnlinkedJson {
            evidence: evidence(&fields, clues),
            record,
            fields,
        })
    };
    let mut probable = Vec::new();
    for record in candidates(index, clues) {
        probable.extend(read(record).filter(|one| !one.evidence.is_empty()));
    }
    let is_vague = |one: &UnlinkedJson| {
        one.evidence
            .iter()
            .all(|one| one.same == SameWord::PartOfName)
    };
    probable.sort_by_cached_key(|one| {
        (
            is_vague(one),
            one.evidence[0],
            std::cmp::Reverse(one.evidence.len()),
        )
    });
    let all = probable.len();
    let specific = probable.partition_point(|one| !is_vague(one));
    probable.truncate(LISTED_MAX.min(specific + VAGUE_MAX));

    let named = sought.records.len();
    let mut records = sought.records;
    if let Some(words) = &sought.words {
        records.extend(index.unlinked(Lookup::Phone(words)));
        records.extend(index.unlinked(Lookup::Phrase(words)));
        records.extend(index.unlinked(Lookup::Beginnings(words)));
    }
    let mut seen = BTreeSet::from_iter(probable.iter().map(|one| one.record.clone()));
    let mut found = Vec::new();
    for record in records
        .into_iter()
        .filter(|record| seen.insert(record.clone()))
    {
        if found.len() < named + LISTED_MAX {
            found.extend(read(record));
        }
    }
    GuessesJson {
        more: (all - probable.len()) as u64,
        probable,
        found,
    }
}

/// Whether the request asks for some of this record. None asks for the company's own card or for
/// Allod's own records.
fn is_covered(record: &str, fields: &Value, paths: &[String]) -> bool {
    let Ok(RecordPath { kind, id }) = record.parse() else {
        return false;
    };

    let is_asked = |field: &str| {
        paths
            .iter()
            .any(|path| names(path, kind.as_str(), id.as_str(), field))
    };
    record != ME
        && !kind.is_reserved()
        && texts(fields).any(|(field, _)| paths.is_empty() || is_asked(field))
}

fn texts(fields: &Value) -> impl Iterator<Item = (&str, String)> {
    fields
        .as_object()
        .into_iter()
        .flatten()
        .map(|(name, _)| (name.as_str(), text_in(fields, name)))
}

/// The records in which the words of some clue stand.
fn candidates(index: &Index, clues: &[Clue]) -> BTreeSet<String> {
    let mut records = BTreeSet::new();
    for Clue { sort, text, .. } in clues {
        let found = match sort {
            Sort::Number | Sort::Email => index.unlinked(Lookup::Phrase(text)),
            Sort::Phone => index.unlinked(Lookup::Phone(text)),
            Sort::Name => index.unlinked(Lookup::Words(text)),
            Sort::Postcode => continue,
        };
        records.extend(found);

        // A common name has more records than one look-up returns.
        for postcode in clues
            .iter()
            .filter(|clue| *sort == Sort::Name && clue.sort == Sort::Postcode)
            .take(2)
        {
            records.extend(index.unlinked(Lookup::Words(&format!("{} {text}", postcode.text))));
        }
    }
    records
}

fn evidence(fields: &Value, clues: &[Clue]) -> Vec<EvidenceJson> {
    let all: Vec<(&str, String)> = texts(fields).collect();
    let of = |parts: &[&str]| {
        let fitting = all
            .iter()
            .filter(|(field, _)| parts.iter().any(|part| field.contains(part)));
        Vec::from_iter(fitting.map(|(_, text)| text.trim()))
    };
    let name = key(&of(&NAME_FIELDS).join(" "));
    let name: Vec<&str> = name.split(' ').collect();
    let postcodes = of(&["postcode", "postal", "zip"]);
    let has_postcode =
        |clue: &&Clue| clue.sort == Sort::Postcode && postcodes.contains(&clue.text.trim());

    // For each thing that is the same, whether all clues that say so are the asker's own word.
    let mut found: BTreeMap<SameWord, bool> = BTreeMap::new();
    let mut note = |same, is_own_word: bool| *found.entry(same).or_insert(true) &= is_own_word;
    for Clue {
        is_own_word,
        sort,
        text,
    } in clues
    {
        let words = key(text);
        let text = text.trim();
        match sort {
            Sort::Number if of(&NUMBER_FIELDS).contains(&text) => {
                note(SameWord::Number, *is_own_word)
            }
            Sort::Email
                if all
                    .iter()
                    .any(|(_, value)| value.trim().eq_ignore_ascii_case(text)) =>
            {
                note(SameWord::Email, *is_own_word);
            }
            Sort::Phone
                if of(&["phone"])
                    .into_iter()
                    .filter_map(phone_key)
                    .any(|one| Some(one) == phone_key(text)) =>
            {
                note(SameWord::Phone, *is_own_word);
            }
            Sort::Name
                if !words.is_empty() && words.split(' ').all(|word| name.contains(&word)) =>
            {
                let is_whole = words.contains(' ') || name.len() == 1;
                note(
                    if is_whole {
                        SameWord::Name
                    } else {
                        SameWord::PartOfName
                    },
                    *is_own_word,
                );

                if is_whole {
                    for postcode in clues.iter().filter(has_postcode) {
                        note(
                            SameWord::NameAndPostcode,
                            *is_own_word || postcode.is_own_word,
                        );
                    }
                }
            }
            _ => {}
        }
    }

    // A weaker likeness of the name says nothing new, unless it rests on the company's word and the
    // stronger does not.
    let weaker = [
        (SameWord::Name, SameWord::PartOfName),
        (SameWord::NameAndPostcode, SameWord::Name),
    ];
    for (strong, weak) in weaker {
        if found
            .get(&strong)
            .zip(found.get(&weak))
            .is_some_and(|(strong, weak)| !strong || *weak)
        {
            found.remove(&weak);
        }
    }

    let mut evidence = Vec::from_iter(
        found
            .into_iter()
            .map(|(same, own_word)| EvidenceJson { own_word, same }),
    );
    evidence.sort_unstable();
    evidence
}
