//! Carves overwritten and deleted rows out of a store's files.
//!
//! Stores keep keys and values apart and compress both, so an old row can't simply be read. But
//! each ciphertext begins with a version, a suite, a nonce and a commitment, and the commitment
//! shows whether a key and AAD fit before anything is decrypted. So the attacker looks for such
//! headers in all files, and tries each key with each AAD that it can construct: live rows, rows of
//! records and grants whose names it knows, and the payloads and cells that entries mention.

use std::collections::{BTreeMap, BTreeSet};

use allod_crypto::{Domain, Padding, SecretKey, Vault, hkdf, hmac16, open, sha256};
use allod_protocol::{
    model::{
        codec::Coded,
        id::{GrantId, Scoped},
    },
    sharing::grant::Grant,
    step::table::{EntryPart, Key, Sealing, Table},
    wire::{body::CellContent, header::Header},
};

use super::{
    Decrypted, OpenRow, Search, StolenData, cell_keys, decrypt_all, open_rows, padding, row_keys,
};

/// `version:1 ‖ suite:2 ‖ nonce:24 ‖ com:32`
const HEADER_BYTES: usize = 59;
const TAG_BYTES: usize = 16;
/// The longest that is tried: longer rows are cut in slices by the store.
const SEALED_MAX_BYTES: usize = 5_000;
/// Versions, epochs and selectors that are guessed. Count.
const GUESSES: u16 = 24;

/// What was found in old bytes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Carved {
    /// Beginnings of sealed things, each counted once.
    pub sealed_things: usize,
    /// Those that no key opens, or whose AAD the attacker cannot construct.
    pub closed: usize,
    /// Rows that are not in the live store and opened.
    pub old_rows: usize,
    /// Values that are not in the live store and opened.
    pub old_cells: usize,
}

/// Where one sealed thing may begin.
struct Found<'a> {
    nonce: &'a [u8],
    commitment: &'a [u8],
    suite: [u8; 2],
    /// What stands in front.
    before: &'a [u8],
    /// From its beginning on, as far as it may reach.
    bytes: &'a [u8],
}

impl Found<'_> {
    fn fits(&self, key: &SecretKey, domain: Domain, aad_hash: &[u8; 32]) -> bool {
        let name = domain.as_str().as_bytes();
        let length = [u8::try_from(name.len()).expect("a short word")];
        let mut okm = [0; 64];
        hkdf(
            self.nonce,
            &[key.expose()],
            &[&length, name, &[1], &self.suite, aad_hash],
            &mut okm,
        );
        okm[32..] == *self.commitment
    }

    /// The ciphertext cut to its length, which is found by trying each one.
    fn cut(
        &self,
        key: &SecretKey,
        domain: Domain,
        aad: &[u8],
        padding: Padding,
    ) -> Option<(Vec<u8>, Vec<u8>)> {
        (HEADER_BYTES + TAG_BYTES..=self.bytes.len()).find_map(|length| {
            let sealed = &self.bytes[..length];
            open(key, domain, aad, sealed, padding)
                .ok()
                .map(|plain| (sealed.to_vec(), plain.to_vec()))
        })
    }
}

fn find(file: &[u8]) -> impl Iterator<Item = Found<'_>> {
    let begins =
        |place: &usize| file[*place] == 1 && matches!(file[*place + 1..*place + 3], [2 | 3, 0]);
    (0..file.len().saturating_sub(HEADER_BYTES + TAG_BYTES))
        .filter(begins)
        .map(|place| {
            let bytes = &file[place..file.len().min(place + SEALED_MAX_BYTES)];
            Found {
                suite: [bytes[1], bytes[2]],
                nonce: &bytes[3..27],
                commitment: &bytes[27..59],
                before: &file[place.saturating_sub(20)..place],
                bytes,
            }
        })
}

/// Looks through all bytes of all files, and plunders what the loot and they hold together. `names`
/// are paths of fields that the attacker guesses.
#[must_use]
pub fn carve(loot: &mut StolenData, files: &[Vec<u8>], names: &[String]) -> (Carved, Decrypted) {
    let mut carved = Carved::default();
    let mut seen = BTreeSet::new();
    let found: Vec<Found<'_>> = files
        .iter()
        .flat_map(|file| find(file))
        .filter(|found| seen.insert((found.nonce, found.commitment)))
        .collect();
    carved.sealed_things = found.len();
    let live = loot.rows.len();

    let headers = payload_headers(loot);
    let places = row_places(loot, names);
    let mut rows = Vec::new();
    let mut left = Vec::new();
    for found in found {
        let row = places.iter().find_map(|place| {
            let key = place
                .keys
                .iter()
                .find(|key| found.fits(key, Domain::Row, &place.aad_hash))?;
            let (sealed, _) = found.cut(key, Domain::Row, &place.key, place.padding)?;
            Some((
                place.key.clone(),
                [found.before.last_chunk::<4>()?.as_slice(), &sealed].concat(),
            ))
        });
        match row {
            Some(row) => rows.push(row),
            None => left.push(found),
        }
    }
    loot.rows.extend(rows);
    carved.old_rows = loot.rows.len() - live;
    // A header tells only the length of its payload, so whatever is not a row is tried as the
    // payload of each entry.
    for (key, header) in &headers {
        let candidates = left
            .iter()
            .filter_map(|found| found.bytes.get(..header.payload_bytes as usize));
        loot.rows
            .extend(candidates.map(|bytes| (key.clone(), bytes.to_vec())));
    }

    let mut spoils = decrypt_all(loot, Search::Keys);
    let known: BTreeSet<Vec<u8>> = spoils
        .cells
        .iter()
        .map(|(cell, _)| cell.sealed.clone())
        .collect();
    let keys: Vec<SecretKey> = spoils
        .keys
        .iter()
        .map(|bytes| SecretKey::from_bytes(*bytes))
        .collect();
    let mut places = Vec::new();
    for (record, aad) in &spoils.expected {
        let keys: Vec<SecretKey> = keys
            .iter()
            .flat_map(|key| cell_keys(key, *record))
            .collect();
        places.push(RowPlace {
            key: aad.clone(),
            aad_hash: sha256(&[aad]),
            keys,
            padding: padding(*record),
        });
    }
    for found in left {
        let cell = places.iter().find_map(|place| {
            let key = place
                .keys
                .iter()
                .find(|key| found.fits(key, Domain::Cell, &place.aad_hash))?;
            found.cut(key, Domain::Cell, &place.key, place.padding)
        });
        match cell {
            Some((sealed, plain)) => {
                carved.old_cells += usize::from(!known.contains(&sealed));
                let value = CellContent::decode(&plain)
                    .ok()
                    .map(|content| content.value.to_string().into_bytes());
                spoils.plaintexts.push(value.unwrap_or(plain));
            }
            None => carved.closed += 1,
        }
    }
    (carved, spoils)
}

/// Where something may belong, and the keys that it may be under there.
struct RowPlace {
    key: Vec<u8>,
    aad_hash: [u8; 32],
    keys: Vec<SecretKey>,
    padding: Padding,
}

/// All entries with a payload, as their kept headers tell.
fn payload_headers(loot: &StolenData) -> Vec<(Vec<u8>, Header)> {
    let headers = loot
        .rows
        .iter()
        .filter(|(key, _)| Table::from_key(key) == Some(Table::Entries));
    let headers = headers.filter(|(key, _)| key.last() == Some(&(EntryPart::Header as u8)));
    let payload = |(key, stored): &(Vec<u8>, Vec<u8>)| {
        let header = Header::from_bytes(stored.get(..Header::BYTES)?)
            .filter(|header| header.payload_bytes > 0)?;
        Some((
            [&key[..key.len() - 1], &[EntryPart::Payload as u8]].concat(),
            header,
        ))
    };
    headers.filter_map(payload).collect()
}

/// The keys of the live rows, and of rows that may have existed.
fn row_places(loot: &StolenData, names: &[String]) -> Vec<RowPlace> {
    let mut keys: BTreeSet<Vec<u8>> = loot.rows.iter().map(|(key, _)| key.clone()).collect();
    let open = open_rows(loot);
    for vault in &loot.vaults {
        for name in names {
            keys.extend(
                keys_of_name(loot, vault, name)
                    .iter()
                    .map(|key| key.as_bytes().to_vec()),
            );
        }
    }

    for grant in open
        .iter()
        .filter(|row| row.table == Table::Grants)
        .filter_map(OpenRow::read::<Grant>)
    {
        keys.extend(
            keys_of_grant(grant.scoped())
                .iter()
                .map(|key| key.as_bytes().to_vec()),
        );
    }

    let mut by_bucket: BTreeMap<u8, Vec<SecretKey>> = BTreeMap::new();
    let mut places = Vec::new();
    for key in keys {
        let padding = match Table::from_key(&key).map(Table::sealing) {
            Some(Sealing::Padded) => Padding::Padme,
            Some(Sealing::Unpadded) => Padding::None,
            Some(Sealing::Raw) | None => continue,
        };
        let Some(bucket) = Key::bucket_of(&key) else {
            continue;
        };

        let keys = by_bucket
            .entry(bucket)
            .or_insert_with(|| row_keys(loot, bucket));
        let keys = keys.iter().map(SecretKey::duplicate).collect();
        places.push(RowPlace {
            aad_hash: sha256(&[&key]),
            key,
            keys,
            padding,
        });
    }
    places
}

/// The rows of one field: `tag = HMAC(index key, what ‖ 0 ‖ part ‖ …)`.
fn keys_of_name(loot: &StolenData, vault: &Vault, name: &str) -> Vec<Key> {
    let parts: Vec<&str> = name.split('/').collect();
    let [kind, id, field] = parts[..] else {
        return Vec::new();
    };

    let tag = |parts: &[&str]| hmac16(vault.index_key(), &[parts.join("\0").as_bytes()]);
    let half = |tag: [u8; 16]| *tag.first_chunk::<8>().expect("sixteen bytes hold eight");
    let record = tag(&["record", kind, id]);
    let kind = half(tag(&["kind", kind]));
    let field = half(tag(&["field", field]));
    let mut keys = vec![Key::record(kind, record), Key::tombstone(record)];

    // A pack that is gone ended with its bucket, or with a record that has left a tombstone.
    let tombstones = loot
        .rows
        .iter()
        .filter_map(|(key, _)| key.strip_prefix(&[Table::Tombstones.byte(), record[0]]));
    for last in tombstones.chain([&[0xff; 15][..]]) {
        keys.push(
            Key::table(Table::RecordPacks)
                .join(&record[..1])
                .join(&kind)
                .join(&record[..1])
                .join(last),
        );
    }

    for version in 0..u64::from(GUESSES) {
        keys.extend([
            Key::version(record, field, version),
            Key::long_value(record, field, version),
        ]);
    }
    keys
}

/// The rows of one grant's keys.
fn keys_of_grant(grant: Scoped<GrantId>) -> Vec<Key> {
    let selectors = 0..GUESSES;
    selectors
        .flat_map(|selector| (0..4).map(move |epoch| Key::field_key(grant, selector, epoch)))
        .collect()
}
