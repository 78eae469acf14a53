//! An attacker who has everything that a node ever had, and tries every key on every ciphertext.
//!
//! ```text
//! StolenData { rows, vaults, frames, draws, keys }
//!     -> decrypt_all -> Decrypted { plaintexts, cells, keys }
//! ```
//! It knows the layouts of rows, entries and cells and the primitives of `allod-crypto`, and uses
//! none of the engine's access or time checks. So what it cannot open is protected by the keys
//! alone.
//!
//! It is stronger than a thief. It has every row that was ever written, and every random number
//! that the node drew, which gives it all session keys. It also knows the associated data of each
//! ciphertext.

mod carving;
mod entries;
mod sessions;
pub mod simulated;

use std::collections::{BTreeMap, BTreeSet};

use allod_crypto::{Domain, Padding, SecretKey, Vault, open};
use allod_protocol::{
    model::{
        codec::Coded,
        id::{GrantId, LogId, Pseudonym, Scoped},
        path::Selector,
    },
    peer::relationship::Relationship,
    sharing::grant::Grant,
    step::table::{Key, Sealing, Table},
    wire::{
        body::{CellContent, CellContext},
        header::Hash,
        session::SyncMessage,
    },
};
pub use carving::{Carved, carve};
use entries::Entries;

/// All that fell into the attacker's hands.
#[derive(Default)]
pub struct StolenData {
    /// Each key and stored value, old ones too.
    pub rows: BTreeSet<(Vec<u8>, Vec<u8>)>,
    /// Opened with passphrase or phrase.
    pub vaults: Vec<Vault>,
    /// Messages of the session channel, as they were on the wire.
    pub frames: Vec<Vec<u8>>,
    /// Each number that the node drew.
    pub draws: Vec<[u8; 32]>,
    /// Keys that came some other way.
    pub keys: Vec<[u8; 32]>,
}

/// Which bytes are taken for keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Search {
    /// Only the bytes at the known positions of keys.
    Keys,
    /// Every 32-byte window of anything that was opened.
    Everything,
}

/// A sealed value, and where it belongs.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SealedCell {
    pub grant: GrantId,
    pub selector: String,
    pub record: Option<Pseudonym>,
    pub version: u64,
    pub aad: Vec<u8>,
    pub sealed: Vec<u8>,
}

impl SealedCell {
    /// Tries one key, as it is and as a column's.
    #[must_use]
    pub fn open(&self, key: &SecretKey) -> Option<Vec<u8>> {
        cell_keys(key, self.record)
            .iter()
            .find_map(|key| {
                open(
                    key,
                    Domain::Cell,
                    &self.aad,
                    &self.sealed,
                    padding(self.record),
                )
                .ok()
            })
            .map(|plain| plain.to_vec())
    }
}

/// A single field's cell is padded by itself, a column's is not.
fn padding(record: Option<Pseudonym>) -> Padding {
    if record.is_some() {
        Padding::None
    } else {
        Padding::Padme
    }
}

/// The candidate keys for a cell: the key itself, and under a column the record key derived from
/// it.
fn cell_keys(key: &SecretKey, record: Option<Pseudonym>) -> Vec<SecretKey> {
    let of_record =
        record.map(|record| key.derive_parts(&[b"allod/record-key/1", record.as_bytes()]));
    of_record.into_iter().chain([key.duplicate()]).collect()
}

/// What the attacker got out of it.
#[derive(Default)]
pub struct Decrypted {
    /// Everything that opened.
    pub plaintexts: Vec<Vec<u8>>,
    /// The values among them.
    pub cells: BTreeSet<(SealedCell, Vec<u8>)>,
    /// All sealed values that were found, opened or not.
    pub sealed: BTreeSet<SealedCell>,
    /// The record and AAD of each value that entries mention, whether or not it was found.
    expected: BTreeSet<(Option<Pseudonym>, Vec<u8>)>,
    /// All that was taken for a key of a value.
    pub keys: BTreeSet<[u8; 32]>,
    /// Rows of field keys that opened.
    pub key_rows: usize,
    /// Sessions whose keys could be worked out.
    pub sessions: usize,
    /// The messages that this side received in them.
    pub syncs: Vec<SyncMessage>,
    /// How often a key was tried on a value.
    pub tries: u64,
}

impl Decrypted {
    /// Whether a text stands in anything that opened.
    #[must_use]
    pub fn knows(&self, text: &str) -> bool {
        self.plaintexts
            .iter()
            .any(|plain| contains_bytes(plain, text.as_bytes()))
    }

    /// How many distinct sealed values were found, even where the lender is unknown.
    #[must_use]
    pub fn sealed_values(&self) -> usize {
        self.sealed
            .iter()
            .map(|cell| &cell.sealed)
            .collect::<BTreeSet<_>>()
            .len()
    }

    /// Those of the texts that stand in something that opened.
    #[must_use]
    pub fn known_among<'a>(&self, texts: impl IntoIterator<Item = &'a str>) -> BTreeSet<&'a str> {
        texts.into_iter().filter(|text| self.knows(text)).collect()
    }
}

/// Whether `plain` contains `wanted`.
#[must_use]
pub fn contains_bytes(plain: &[u8], wanted: &[u8]) -> bool {
    plain.windows(wanted.len()).any(|window| window == wanted)
}

/// The part of a cell's AAD that comes from its grant.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct GrantPlace {
    relationship: Hash,
    log: LogId,
    grant: GrantId,
    selectors: Vec<Selector>,
    agreement: Hash,
}

impl GrantPlace {
    fn cell(
        &self,
        selector: u16,
        record: Option<Pseudonym>,
        epoch: u32,
        version: u64,
        sealed: &[u8],
    ) -> Option<SealedCell> {
        let selector = self.selectors.get(usize::from(selector))?;
        let place = CellContext {
            relationship: &self.relationship,
            log: self.log,
            grant: self.grant,
            selector,
            record,
            epoch,
            version,
            agreement: &self.agreement,
        };

        Some(SealedCell {
            grant: self.grant,
            selector: selector.to_string(),
            record,
            version,
            aad: place.aad(),
            sealed: sealed.to_vec(),
        })
    }
}

/// Opens all that can be opened.
#[must_use]
pub fn decrypt_all(loot: &StolenData, search: Search) -> Decrypted {
    let mut spoils = Decrypted::default();
    let rows = open_rows(loot);
    let relationships: Vec<Relationship> = rows
        .iter()
        .filter(|row| row.table == Table::Relationships)
        .filter_map(OpenRow::read)
        .collect();
    let mut entries = Entries::of_rows(loot, &relationships);
    sessions::listen(loot, &relationships, &mut entries, &mut spoils);
    entries.open(&rows, &mut spoils);
    let mut places = entries.places.clone();

    for grant in rows
        .iter()
        .filter(|row| row.table == Table::Grants)
        .filter_map(OpenRow::read::<Grant>)
    {
        let selectors: Vec<Selector> = grant
            .selectors
            .iter()
            .map(|lent| lent.selector.clone())
            .collect();
        for relationship in relationships
            .iter()
            .filter(|relationship| relationship.id == grant.relationship)
        {
            for log in [relationship.my_first_log, relationship.their_first_log] {
                places.insert(GrantPlace {
                    relationship: relationship.tag,
                    log,
                    grant: grant.id,
                    selectors: selectors.clone(),
                    agreement: grant.agreement,
                });
            }
        }
    }

    spoils.sealed.extend(entries.cells(&places));
    spoils
        .sealed
        .extend(held_cells(loot, &relationships, &places));
    spoils.expected = entries.expected(&places);
    spoils
        .plaintexts
        .extend(rows.iter().map(|row| row.plain.clone()));
    spoils.keys.extend(loot.keys.iter().chain(&entries.keys));
    for row in rows.iter().filter(|row| row.table == Table::FieldKeys) {
        spoils.key_rows += 1;
        spoils.keys.extend(windows(&row.plain));
    }

    if search == Search::Everything {
        spoils
            .keys
            .extend(spoils.plaintexts.iter().flat_map(|plain| windows(plain)));
        spoils.keys.extend(loot.draws.iter());
    }

    let keys: Vec<SecretKey> = spoils
        .keys
        .iter()
        .map(|bytes| SecretKey::from_bytes(*bytes))
        .collect();
    let (opened, tries) = try_all(&keys, &spoils.sealed);
    spoils.tries = tries;
    for (cell, plain) in opened {
        let value = CellContent::decode(&plain)
            .ok()
            .map(|content| content.value.to_string().into_bytes());
        spoils
            .plaintexts
            .push(value.unwrap_or_else(|| plain.clone()));
        spoils.cells.insert((cell, plain));
    }
    spoils
}

/// Each key on each cell.
pub fn try_all<'a>(
    keys: &[SecretKey],
    cells: impl IntoIterator<Item = &'a SealedCell>,
) -> (Vec<(SealedCell, Vec<u8>)>, u64) {
    let mut opened = Vec::new();
    let mut tries = 0;
    for cell in cells {
        for key in keys {
            tries += 1;
            if let Some(plain) = cell.open(key) {
                opened.push((cell.clone(), plain));
                break;
            }
        }
    }
    (opened, tries)
}

/// A row that opened.
struct OpenRow {
    table: Table,
    key: Vec<u8>,
    plain: Vec<u8>,
}

impl OpenRow {
    fn read<T: Coded>(&self) -> Option<T> {
        T::decode(&self.plain).ok()
    }
}

fn open_rows(loot: &StolenData) -> Vec<OpenRow> {
    let mut rows = Vec::new();
    for (key, stored) in &loot.rows {
        let Some(table) = Table::from_key(key) else {
            continue;
        };

        let padding = match table.sealing() {
            Sealing::Padded => Padding::Padme,
            Sealing::Unpadded => Padding::None,
            Sealing::Raw => continue,
        };
        let Some(bucket) = Key::bucket_of(key) else {
            continue;
        };
        let Some(sealed) = stored.get(4..) else {
            continue;
        };

        let plain = row_keys(loot, bucket)
            .iter()
            .find_map(|row_key| open(row_key, Domain::Row, key, sealed, padding).ok());
        if let Some(plain) = plain {
            rows.push(OpenRow {
                table,
                key: key.clone(),
                plain: plain.to_vec(),
            });
        }
    }
    rows
}

/// All keys that a row of this bucket may be sealed under.
fn row_keys(loot: &StolenData, bucket: u8) -> Vec<SecretKey> {
    let buckets = loot.vaults.iter().map(|vault| vault.bucket(bucket));
    buckets
        .flat_map(|bucket| [Some(bucket.key()), bucket.previous().map(|(_, key)| key)])
        .flatten()
        .map(SecretKey::duplicate)
        .collect()
}

/// `version:8 ‖ epoch:4 ‖ received:8 ‖ sealed`, under `grant:16 ‖ selector:2 ‖ record:16`.
fn held_cells(
    loot: &StolenData,
    relationships: &[Relationship],
    places: &BTreeSet<GrantPlace>,
) -> Vec<SealedCell> {
    const HEAD_BYTES: usize = 20;
    let mut by_grant: BTreeMap<Scoped<GrantId>, Vec<&GrantPlace>> = BTreeMap::new();
    for place in places {
        for relationship in relationships {
            by_grant
                .entry(relationship.id.scope(place.grant))
                .or_default()
                .push(place);
        }
    }

    let mut found = Vec::new();
    for (key, stored) in &loot.rows {
        if Table::from_key(key) != Some(Table::Cells) {
            continue;
        }
        let Some((head, sealed)) = stored.split_at_checked(HEAD_BYTES) else {
            continue;
        };
        let Some(rest) = key.get(17..35) else {
            continue;
        };

        let number = |bytes: &[u8]| {
            bytes
                .iter()
                .fold(0u64, |number, byte| number << 8 | u64::from(*byte))
        };
        let selector = u16::from_be_bytes([rest[0], rest[1]]);
        let record: [u8; 16] = rest[2..].try_into().expect("sixteen of eighteen bytes");
        let record = (record != [0; 16]).then(|| Pseudonym::from_bytes(record));
        let epoch = u32::try_from(number(&head[8..12])).expect("four bytes");
        let grant = Scoped::from_stored(Key::from_stored(key.clone()).first_id());
        for place in by_grant.get(&grant).into_iter().flatten() {
            found.extend(place.cell(selector, record, epoch, number(&head[..8]), sealed));
        }
    }
    found
}

/// Every 32-byte window.
fn windows(bytes: &[u8]) -> impl Iterator<Item = [u8; 32]> {
    bytes
        .windows(32)
        .map(|window| window.try_into().expect("a window of 32 bytes"))
}
