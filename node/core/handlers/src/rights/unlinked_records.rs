//! Guesses which of a company's unlinked records are about the asker of a request, and says on what
//! evidence.
//!
//! A guess is only ever shown to the company. A record reaches an answer when the company names it
//! in `include`.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::{EvidenceJson, GuessesJson, SameWord, UnlinkedJson};
use allod_messages::{fields::ME, record_text::text_in};
use allod_protocol::{
    exchanges::rights::path_covers,
    model::path::RecordPath,
    operations::{
        customer_list::{LinkStatus, LinkStatuses},
        fulfil::clues::{Clue, ClueKind, Clues},
    },
    step::command::{PeerState, ReadPeople, Usage},
};
use allod_search::{
    Index,
    links::{Lookup, phone_key},
};
use allod_text::names::key;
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
pub struct ManualSearch {
    pub words: Option<String>,
    pub records: Vec<String>,
}

impl ManualSearch {
    /// Returns the paths of the records that the company named, and then those of the unlinked
    /// records that match its words as a phone number, as a phrase, or as beginnings of words. A
    /// path may occur twice.
    fn into_records(self, index: &Index) -> Vec<String> {
        let mut records = self.records;
        if let Some(words) = &self.words {
            records.extend(index.find_unlinked(Lookup::Phone(words)));
            records.extend(index.find_unlinked(Lookup::Phrase(words)));
            records.extend(index.find_unlinked(Lookup::Beginnings(words)));
        }
        records
    }
}

/// Finds the company's unlinked records that are probably about the asker of a rights request, and
/// those that its own `search` finds. Records that carry another customer's number are left out.
/// Returns `None` unless the request is for access, portability or erasure.
pub async fn guess_unlinked_records(
    api: &Api,
    asker: Clues,
    search: ManualSearch,
) -> Reply<Option<GuessesJson>> {
    let Some(clues) = asker.clues else {
        return Ok(None);
    };

    let mut result = with_index(api, move |index| {
        search_index(index, &clues, &asker.paths, search)
    })
    .await?;
    let number = asker.labels.customer_or_account();
    for list in [&mut result.probable, &mut result.found] {
        let foreign = find_records_of_other_customers(api, list, number.as_deref()).await?;
        list.retain(|unlinked| !foreign.contains(&unlinked.record));
    }
    Ok(Some(result))
}

/// Returns the paths of the records in `list` that carry the number of a connected customer other
/// than the asker, whose own number is `number`. They are never offered for an answer, since an
/// impostor can match all else that they hold.
async fn find_records_of_other_customers(
    api: &Api,
    list: &[UnlinkedJson],
    number: Option<&str>,
) -> Reply<BTreeSet<String>> {
    let records: Vec<RecordPath> = list
        .iter()
        .filter_map(|unlinked| unlinked.record.parse().ok())
        .collect();
    let standings = api.output(LinkStatuses(records.clone())).await?;

    let mut foreign = BTreeSet::new();
    for (record, standing) in records.iter().zip(standings) {
        let LinkStatus::Suggested(id, _) = standing else {
            continue;
        };

        let read_owner = ReadPeople {
            people: vec![id],
            purposes: None,
            usage: Usage::NoValues,
        };
        let owners = api.output(read_owner).await?;
        let is_of_other_customer = owners
            .iter()
            .any(|owner| owner.state != PeerState::Closed && owner.customer.as_deref() != number);
        if is_of_other_customer {
            foreign.insert(record.to_string());
        }
    }
    Ok(foreign)
}

/// Searches the unlinked records that a request for `paths` covers. In the result, `probable` has
/// those that match the asker's `clues`, likeliest first, and `more` counts the weak matches that
/// were cut off. `found` has the further ones that the company's own `search` finds.
fn search_index(
    index: &Index,
    clues: &[Clue],
    paths: &[String],
    search: ManualSearch,
) -> GuessesJson {
    let load_if_covered = |record: String| {
        let fields = index.fields_json(&record);
        is_covered(&record, &fields, paths).then(|| UnlinkedJson {
            evidence: collect_evidence(&fields, clues),
            record,
            fields,
        })
    };

    let mut probable: Vec<UnlinkedJson> = find_candidates(index, clues)
        .into_iter()
        .filter_map(load_if_covered)
        .filter(|unlinked| !unlinked.evidence.is_empty())
        .collect();
    let more = rank_and_truncate(&mut probable);

    let found_max = search.records.len() + LISTED_MAX;
    let mut listed: BTreeSet<String> = probable
        .iter()
        .map(|unlinked| unlinked.record.clone())
        .collect();
    let mut found = Vec::new();
    for record in search.into_records(index) {
        if found.len() < found_max && listed.insert(record.clone()) {
            found.extend(load_if_covered(record));
        }
    }
    GuessesJson {
        probable,
        more,
        found,
    }
}

/// Sorts records by the strength of their evidence, and drops the weakest. Returns how many it
/// dropped.
fn rank_and_truncate(probable: &mut Vec<UnlinkedJson>) -> u64 {
    probable.sort_by_cached_key(|unlinked| {
        let strongest = unlinked.evidence[0];
        (
            is_vague(unlinked),
            strongest,
            std::cmp::Reverse(unlinked.evidence.len()),
        )
    });

    let total = probable.len();
    let specific = probable.partition_point(|unlinked| !is_vague(unlinked));
    probable.truncate(LISTED_MAX.min(specific + VAGUE_MAX));
    (total - probable.len()) as u64
}

/// Whether a record shares only a part of a name with the asker.
fn is_vague(unlinked: &UnlinkedJson) -> bool {
    unlinked
        .evidence
        .iter()
        .all(|evidence| evidence.same == SameWord::PartOfName)
}

/// Whether a rights request for `paths` covers at least one of this record's `fields`. An empty
/// `paths` covers everything. No request covers the company's own card or a record of a reserved
/// kind.
fn is_covered(record: &str, fields: &Value, paths: &[String]) -> bool {
    let Ok(RecordPath { kind, id }) = record.parse() else {
        return false;
    };

    let is_asked = |field: &str| {
        paths
            .iter()
            .any(|path| path_covers(path, kind.as_str(), id.as_str(), field))
    };
    record != ME
        && !kind.is_reserved()
        && field_texts(fields).any(|(field, _)| paths.is_empty() || is_asked(field))
}

/// The name of each field, with its value as text.
fn field_texts(fields: &Value) -> impl Iterator<Item = (&str, String)> {
    fields
        .as_object()
        .into_iter()
        .flatten()
        .map(|(name, _)| (name.as_str(), text_in(fields, name)))
}

/// Returns the paths of the unlinked records that contain the asker's number, email address, phone
/// number or name. A postcode is used only together with a name.
fn find_candidates(index: &Index, clues: &[Clue]) -> BTreeSet<String> {
    let mut records = BTreeSet::new();
    for Clue {
        kind: sort, text, ..
    } in clues
    {
        let found = match sort {
            ClueKind::Number | ClueKind::Email => index.find_unlinked(Lookup::Phrase(text)),
            ClueKind::Phone => index.find_unlinked(Lookup::Phone(text)),
            ClueKind::Name => index.find_unlinked(Lookup::Words(text)),
            ClueKind::Postcode => continue,
        };
        records.extend(found);

        // A common name has more records than one look-up returns.
        if *sort == ClueKind::Name {
            let postcodes = clues.iter().filter(|clue| clue.kind == ClueKind::Postcode);
            for postcode in postcodes.take(2) {
                let words = format!("{} {text}", postcode.text);
                records.extend(index.find_unlinked(Lookup::Words(&words)));
            }
        }
    }
    records
}

/// Lists the ways in which a record's `fields` match what is known about the asker, strongest
/// first. `own_word` marks a match that rests only on the asker's own claims, and on nothing that
/// the company knows.
fn collect_evidence(fields: &Value, clues: &[Clue]) -> Vec<EvidenceJson> {
    let record = RecordTexts(field_texts(fields).collect());
    let postcodes = record.values_of(&["postcode", "postal", "zip"]);
    let is_same_postcode =
        |clue: &&Clue| clue.kind == ClueKind::Postcode && postcodes.contains(&clue.text.trim());

    // For each likeness, whether all clues that show it are the asker's own word.
    let mut likenesses: BTreeMap<SameWord, bool> = BTreeMap::new();
    let mut add = |same, is_own_word: bool| *likenesses.entry(same).or_insert(true) &= is_own_word;
    for clue in clues {
        let Some(same) = record.likeness(clue) else {
            continue;
        };
        add(same, clue.is_self_reported);

        if same == SameWord::Name {
            for postcode in clues.iter().filter(is_same_postcode) {
                add(
                    SameWord::NameAndPostcode,
                    clue.is_self_reported || postcode.is_self_reported,
                );
            }
        }
    }
    drop_weaker_likenesses(&mut likenesses);

    let mut strongest_first: Vec<_> = likenesses
        .into_iter()
        .map(|(same, own_word)| EvidenceJson { own_word, same })
        .collect();
    strongest_first.sort_unstable();
    strongest_first
}

/// Removes a weaker match of the name where a stronger one implies it. Each value says whether the
/// match rests only on the asker's own claims. The weaker one stays if it rests on the company's
/// data and the stronger one does not.
fn drop_weaker_likenesses(likenesses: &mut BTreeMap<SameWord, bool>) {
    let pairs = [
        (SameWord::Name, SameWord::PartOfName),
        (SameWord::NameAndPostcode, SameWord::Name),
    ];
    for (strong, weak) in pairs {
        if let Some(&is_strong_own_word) = likenesses.get(&strong)
            && let Some(&is_weak_own_word) = likenesses.get(&weak)
            && (!is_strong_own_word || is_weak_own_word)
        {
            likenesses.remove(&weak);
        }
    }
}

/// The name of each field of one record, with its value as text.
struct RecordTexts<'r>(Vec<(&'r str, String)>);

impl RecordTexts<'_> {
    /// The trimmed values of the fields whose names contain one of these parts.
    fn values_of(&self, name_parts: &[&str]) -> Vec<&str> {
        self.0
            .iter()
            .filter(|(name, _)| name_parts.iter().any(|part| name.contains(part)))
            .map(|(_, value)| value.trim())
            .collect()
    }

    /// Returns the way in which this record matches one clue about the asker, or `None` if it does
    /// not. A postcode alone never matches.
    fn likeness(&self, clue: &Clue) -> Option<SameWord> {
        let text = clue.text.trim();
        match clue.kind {
            ClueKind::Number if self.values_of(&NUMBER_FIELDS).contains(&text) => {
                Some(SameWord::Number)
            }
            ClueKind::Email if self.has_email(text) => Some(SameWord::Email),
            ClueKind::Phone if self.has_phone(text) => Some(SameWord::Phone),
            ClueKind::Name => self.name_likeness(&clue.text),
            _ => None,
        }
    }

    fn has_email(&self, email: &str) -> bool {
        self.0
            .iter()
            .any(|(_, value)| value.trim().eq_ignore_ascii_case(email))
    }

    fn has_phone(&self, phone: &str) -> bool {
        let mut own_keys = self.values_of(&["phone"]).into_iter().filter_map(phone_key);
        own_keys.any(|own_key| Some(own_key) == phone_key(phone))
    }

    /// Compares the asker's `name` with the record's name fields, ignoring case and accents.
    /// Returns `None` unless they contain each of its words. A single word among several, such as a
    /// first name, is only a `PartOfName`.
    fn name_likeness(&self, name: &str) -> Option<SameWord> {
        let own_name = key(&self.values_of(&NAME_FIELDS).join(" "));
        let own_words: Vec<&str> = own_name.split(' ').collect();
        let name = key(name);
        if name.is_empty() || !name.split(' ').all(|word| own_words.contains(&word)) {
            return None;
        }

        if name.contains(' ') || own_words.len() == 1 {
            Some(SameWord::Name)
        } else {
            Some(SameWord::PartOfName)
        }
    }
}
