//! Identifies rows, so that a later export matches them even if their order or other details
//! changed.

use std::collections::HashMap;

use allod_protocol::{
    model::{
        path::{FieldName, Kind, RecordId, RecordPath},
        schema::Schema,
        value::{Decimal, Value},
    },
    step::command::RecordIdentity,
};
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

use super::{
    drafts::{RowDraft, RowDrafts},
    money::RawAmount,
};
use crate::import::{
    Collector, ImportError, ImportItem, Position, Reason,
    digest::{Digest, ShortDigest},
    drafts::{PHONE_DIGITS, normalised_name},
    field_text,
    names::IdAllocator,
};

/// The fields that distinguish people with the same name.
const DISTINGUISHING_FIELDS: [&str; 2] = ["email", "phone"];

/// Reduces a text to lowercase letters and digits without accents, so that encoding, spacing and
/// case don't matter.
pub(super) fn fold_text(text: &str) -> String {
    if text.is_ascii() {
        let mut plain = String::with_capacity(text.len());
        plain.extend(
            text.bytes()
                .filter(u8::is_ascii_alphanumeric)
                .map(|byte| char::from(byte.to_ascii_lowercase())),
        );
        return plain;
    }

    let plain = text
        .nfkd()
        .filter(|letter| letter.is_alphanumeric() && !is_combining_mark(*letter));
    plain.flat_map(char::to_lowercase).collect()
}

/// A row's position among the rows that resemble it. Equal rows get different numbers, so that each
/// has an identity of its own.
#[derive(Clone, Copy, Default)]
struct Rank {
    /// The digest of the row's identifying fields.
    key: ShortDigest,
    /// The digest in its id.
    id_digest: ShortDigest,
    /// Its number among the rows with its key, from 1.
    number_by_key: u32,
    /// Its number among the rows that also have its content, from 1.
    number_by_content: u32,
}

/// Gives rows their ids and identities, and adds them to `collected` as records. If the kind's ids
/// come from names, as those of contacts do, a duplicate row is skipped. A row is also found by
/// the identity that `other_identities` has for its line. Fails if the file exceeds a limit.
pub(super) fn collect_records(
    kind: &Kind,
    mut drafts: RowDrafts,
    mut other_identities: HashMap<u64, RecordIdentity>,
    collected: &mut Collector,
) -> Result<(), ImportError> {
    let keyed_schema = Schema::for_kind(kind).filter(|schema| !schema.key.is_empty());
    let (ranks, order) = rank_rows(&drafts);
    let mut ids = assign_contested_ids(keyed_schema, &drafts, &ranks, order);
    for (index, rank) in ranks.into_iter().enumerate() {
        drafts.free_before(index);
        let (draft, fields) = drafts.with_fields(index);
        let position = Position::Line(draft.line);
        let id = match ids.remove(&index) {
            Some(id) => id,
            None if keyed_schema.is_some() => {
                collected.skip(position, Reason::SameRow {});
                continue;
            }
            None => {
                let base = base_id(&draft, rank);
                RecordId::parse(&base)
                    .unwrap_or_else(|_| IdAllocator::default().allocate_numbered(base))
            }
        };

        let likely = if keyed_schema.is_some() {
            person_identities(&fields)
        } else {
            vec![format!("row:{}:{}", rank.key, rank.number_by_key)]
        };
        let mut identity = build_identity(&draft, rank, likely);
        if let Some(other) = other_identities.remove(&draft.line) {
            add_identity(&mut identity, other);
        }

        let about = draft.about.map(str::to_owned);
        collected.add_record(
            ImportItem {
                record: RecordPath {
                    kind: kind.clone(),
                    id,
                },
                fields,
                identity,
                about,
            },
            position,
        )?;
    }
    Ok(())
}

/// Numbers the rows that have the same identifying fields, independently of their position in the
/// file. Returns each row's rank in the order of the file, and the row indices sorted by the
/// digests of their identifying fields and content.
fn rank_rows(drafts: &RowDrafts) -> (Vec<Rank>, Vec<u32>) {
    let mut ranks = Vec::with_capacity(drafts.len());
    let mut keys = Vec::with_capacity(drafts.len());
    for (index, draft) in (0_u32..).zip(drafts.iter()) {
        let key = key_digest(&draft).half();
        let id_digest =
            source_identity(&draft).map_or(key, |given| Digest::from_parts([given]).half());
        ranks.push(Rank {
            key: key.short(),
            id_digest: id_digest.short(),
            number_by_key: 1,
            number_by_content: 1,
        });
        keys.push((key, index));
    }

    keys.sort_unstable();
    let content = |index: u32| drafts.get(index as usize).content;
    for group in keys.chunk_by_mut(|(key, _), (next_key, _)| key == next_key) {
        if group.len() == 1 {
            continue;
        }

        group.sort_by_cached_key(|(_, index)| content(*index));
        for pair in group.windows(2) {
            let (_, previous) = pair[0];
            let (_, current) = pair[1];
            let previous_rank = ranks[previous as usize];
            let rank = &mut ranks[current as usize];
            rank.number_by_key = previous_rank.number_by_key + 1;
            rank.number_by_content = if content(previous) == content(current) {
                previous_rank.number_by_content + 1
            } else {
                1
            };
        }
    }
    (ranks, keys.iter().map(|(_, index)| *index).collect())
}

/// Allocates the ids that could collide, in `order`, and returns them by row index.
///
/// `keyed_schema` is given if ids come from names, as those of contacts do. Then every row gets an
/// id, except a duplicate. Otherwise only the rows that share the digest in their id with another
/// row get one.
fn assign_contested_ids(
    keyed_schema: Option<&Schema>,
    drafts: &RowDrafts,
    ranks: &[Rank],
    order: Vec<u32>,
) -> HashMap<usize, RecordId> {
    let mut digests: Vec<ShortDigest> = ranks.iter().map(|rank| rank.id_digest).collect();
    digests.sort_unstable();
    let shared: Vec<ShortDigest> = digests
        .windows(2)
        .filter(|pair| pair[0] == pair[1])
        .map(|pair| pair[0])
        .collect();

    let mut ids = IdAllocator::default();
    let assign_id = |index: usize| match keyed_schema {
        Some(_) => {
            let (draft, fields) = drafts.with_fields(index);
            Some((
                index,
                ids.allocate(keyed_schema, &fields, None, draft.content)?,
            ))
        }
        None => {
            shared.binary_search(&ranks[index].id_digest).ok()?;
            Some((
                index,
                ids.allocate_numbered(base_id(&drafts.get(index), ranks[index])),
            ))
        }
    };

    order
        .into_iter()
        .map(|index| index as usize)
        .filter_map(assign_id)
        .collect()
}

/// The id of a row whose kind has no names: its day, if it has one, and its digest. It may still
/// need a number to be unique.
fn base_id(draft: &RowDraft<'_>, rank: Rank) -> String {
    draft.day.map_or_else(
        || rank.id_digest.to_string(),
        |day| format!("{day}-{}", rank.id_digest),
    )
}

/// The key by which a row is recognised if the file gives it an identifier. It consists of the
/// identifier's column title, the account, the sign and the identifier.
fn source_identity(draft: &RowDraft<'_>) -> Option<String> {
    let (title, value) = draft.source_id?;
    // The two sides of a transfer between one's own accounts may share an identifier.
    let is_out = draft
        .raw_amount
        .map(|paid| paid.is_marked_out)
        .or(draft.amount.map(Decimal::is_negative));
    let sign = match is_out {
        Some(true) => "-",
        Some(false) => "+",
        None => "",
    };
    Some(format!("{title}:{}:{sign}:{value}", draft.account))
}

/// Builds the identity by which a later import recognises this row. `likely` has the natural keys
/// so far, and keys for the row's content are added to them. `same` is the row's number among those
/// with equal content.
fn build_identity(
    draft: &RowDraft<'_>,
    Rank {
        number_by_content: same,
        ..
    }: Rank,
    mut likely: Vec<String>,
) -> RecordIdentity {
    let content = draft.content.half().short();
    match draft.raw_amount {
        // The content digest ignores signs, so it alone would confuse the two sides of a transfer.
        Some(RawAmount {
            fingerprint: form, ..
        }) => likely.extend([
            format!(
                "{}{content}:{}:{form}:{same}",
                RecordIdentity::EXACT_PREFIX,
                draft.account
            ),
            format!("{}content:{content}:{same}", RecordIdentity::FORMER_PREFIX),
        ]),
        None => likely.push(format!("content:{content}:{same}")),
    }

    RecordIdentity {
        source_id: source_identity(draft),
        natural_keys: likely,
    }
}

/// Lets a row's identity find the record that is stored under `other` too. The other identifier
/// wins, since a record has only one.
fn add_identity(identity: &mut RecordIdentity, other: RecordIdentity) {
    if other.source_id.is_some() {
        identity.source_id = other.source_id;
    }
    for key in other.natural_keys {
        let former = format!("{}{key}", RecordIdentity::FORMER_PREFIX);
        identity.natural_keys.push(former);
    }
}

/// The digest of a row's day, account, amount and identifying text. For a row without an
/// identifying text, it is the digest of its whole content.
fn key_digest(draft: &RowDraft<'_>) -> Digest {
    let Some(text) = draft.identifying_text else {
        return draft.content;
    };

    let amount = draft
        .amount
        .map(|amount| amount.to_string())
        .unwrap_or_default();
    Digest::from_parts([draft.day.unwrap_or_default(), draft.account, &amount, text])
}

/// The natural keys of a contact: its name with its email address, and its name with the last
/// digits of its phone number.
fn person_identities(fields: &[(FieldName, Value)]) -> Vec<String> {
    let name = normalised_name(fields);
    DISTINGUISHING_FIELDS
        .into_iter()
        .filter_map(|field| Some((field, field_text(fields, field)?)))
        .map(|(field, value)| {
            let digits: String = value.chars().filter(char::is_ascii_digit).collect();
            let last = &digits[digits.len().saturating_sub(PHONE_DIGITS)..];
            let value = if field == "phone" {
                last.to_owned()
            } else {
                value.trim().to_lowercase()
            };
            format!("{field}:{value}:{name}")
        })
        .collect()
}
