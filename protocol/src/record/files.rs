//! Stores the originals of documents, which are too large for a field.
//!
//! A file is a header and its parts. The header holds a random key, and the parts are sealed under
//! it. So a removal reseals the bucket of the header alone, and no other removal reseals any part.
//! Files are not records: no selector reaches them.
//!
//! A file is written in several steps, and can be found once its last part is stored. It is needed
//! for as long as a record names its fingerprint in [`ORIGINAL`].

use allod_crypto::{Domain, Padding, SecretKey, Zeroizing, open, seal};
use serde::{Deserialize, Serialize};

use crate::{
    model::{codec::Coded, path::Kind},
    step::{
        command::{Listing, Page},
        job::Job,
        secret::StoredKey,
        store::{StoreFault, StoreResult},
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
};

/// The field in which a record names its file.
pub const ORIGINAL: &str = "original";
/// The size of a part. It is half of what a step may write, and the 64 rows that a backup reads at
/// once take 8 MiB.
pub const PART_BYTES: usize = 128 * 1024;

/// What is known of a file without reading it.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileInfo {
    /// Its SHA-256 in lower-case hexadecimal.
    pub fingerprint: String,
    /// The name that it had when it was imported.
    pub name: String,
    /// Its length.
    pub size_bytes: u64,
}

impl FileInfo {
    /// The number of its parts. An empty file has one.
    #[must_use]
    pub fn part_count(&self) -> u32 {
        u32::try_from(self.size_bytes.div_ceil(PART_BYTES as u64))
            .unwrap_or(u32::MAX)
            .max(1)
    }
}

#[derive(Serialize, Deserialize)]
struct FileHeader {
    file: FileInfo,
    key: StoredKey,
    /// How many parts are written.
    written_parts: u32,
}

impl Coded for FileHeader {}

/// The file with this fingerprint, if all of it is stored.
pub fn find(tx: &Tx<'_>, fingerprint: &str) -> StoreResult<Option<FileInfo>> {
    let header = tx.get::<FileHeader>(&Key::file(tx.file_tag(fingerprint)))?;
    Ok(header
        .filter(|header| header.written_parts == header.file.part_count())
        .map(|header| header.file))
}

/// Encrypts and stores the part of a file with the index `number`. Part 0 starts the file again
/// under a fresh key. Any other part is ignored unless it is the next one.
pub fn write_part(tx: &mut Tx<'_>, file: &FileInfo, number: u32, bytes: &[u8]) -> StoreResult<()> {
    let tag = tx.file_tag(&file.fingerprint);
    let header = match tx.get::<FileHeader>(&Key::file(tag))? {
        _ if number == 0 => FileHeader {
            file: file.clone(),
            key: StoredKey::from_key(&SecretKey::random(tx.rng)),
            written_parts: 0,
        },
        Some(header) if header.written_parts == number => header,
        _ => return Ok(()),
    };

    let part_key = Key::file_part(tag, number);
    let sealed = seal(
        &header.key.key(),
        Domain::Row,
        part_key.as_bytes(),
        bytes,
        Padding::Padme,
        tx.rng,
    );
    tx.put_raw(&part_key, sealed);

    let header = FileHeader {
        written_parts: number + 1,
        ..header
    };
    tx.put(&Key::file(tag), &header);
    Ok(())
}

/// Reads one part. Returns `None` if it is not stored.
pub fn read_part(
    tx: &Tx<'_>,
    fingerprint: &str,
    number: u32,
) -> StoreResult<Option<Zeroizing<Vec<u8>>>> {
    let tag = tx.file_tag(fingerprint);
    let Some(header) = tx.get::<FileHeader>(&Key::file(tag))? else {
        return Ok(None);
    };
    if number >= header.written_parts {
        return Ok(None);
    }

    let part_key = Key::file_part(tag, number);
    let sealed = tx
        .get_raw(&part_key)?
        .ok_or_else(|| StoreFault::damaged("a part of a file is missing"))?;
    let opened = open(
        &header.key.key(),
        Domain::Row,
        part_key.as_bytes(),
        &sealed,
        Padding::Padme,
    );
    opened
        .map(Some)
        .map_err(|_| StoreFault::damaged("a part of a file does not open"))
}

/// Removes a stored file, even an incomplete one, and schedules the key rotation that makes its key
/// unreadable.
pub fn remove(tx: &mut Tx<'_>, fingerprint: &str) -> StoreResult<()> {
    let tag = tx.file_tag(fingerprint);
    let Some(header) = tx.get::<FileHeader>(&Key::file(tag))? else {
        return Ok(());
    };

    for key in row_keys(tx, &header.file) {
        tx.delete(&key);
    }
    Job::schedule_reseal(tx, tag[0])
}

/// All files that are whole.
pub fn list(tx: &Tx<'_>) -> StoreResult<Vec<FileInfo>> {
    let headers = tx.scan_values::<FileHeader>(&Key::table(Table::Files))?;
    Ok(headers
        .into_iter()
        .filter(|header| header.written_parts == header.file.part_count())
        .map(|header| header.file)
        .collect())
}

/// The keys of all rows of a file.
pub(crate) fn row_keys(tx: &Tx<'_>, file: &FileInfo) -> Vec<Key> {
    let tag = tx.file_tag(&file.fingerprint);
    let parts = (0..file.part_count()).map(|number| Key::file_part(tag, number));
    parts.chain([Key::file(tag)]).collect()
}

/// The fingerprints of up to `limit` files after this one, including those that are not whole.
pub fn list_fingerprints(
    tx: &Tx<'_>,
    after: Option<&str>,
    limit: usize,
) -> StoreResult<Vec<String>> {
    let after = after.map(|fingerprint| Key::file(tx.file_tag(fingerprint)));
    let headers = tx.scan::<FileHeader>(&Key::table(Table::Files), after.as_ref(), limit)?;
    Ok(headers
        .into_iter()
        .map(|(_, header)| header.file.fingerprint)
        .collect())
}

/// Returns the fingerprints of the files that one page of a kind's records refers to. Values that
/// came as gifts are ignored, so that a company can't keep alive a file that the person removes.
pub fn referenced_fingerprints(
    tx: &Tx<'_>,
    kind: &Kind,
    page: &Page,
) -> StepResult<Listing<String>> {
    let rows = super::scan_page(tx, Some(kind), page)?;
    let mut items = Vec::new();
    for row in &rows {
        for field in &row.fields {
            let is_given = field.source.starts_with(super::SOURCE_GIVEN);
            if field.name.as_str() == ORIGINAL && !is_given {
                let path = row.path().field(field.name.clone());
                items.push(super::load_value(tx, &path, field)?.to_string());
            }
        }
    }

    let next = if rows.len() > page.limit {
        rows.last().map(|row| row.path().to_string())
    } else {
        None
    };
    Ok(Listing { items, next })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{engine::fixtures::Ours, peer::relationship::Side, step::answer::PeerState};

    #[test]
    fn a_file_counts_once_it_is_whole_and_leaves_no_row_when_it_is_removed() {
        let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
        ours.sees(|tx| {
            let file = FileInfo {
                fingerprint: "f".into(),
                name: "bill.pdf".into(),
                size_bytes: 2 * PART_BYTES as u64 + 1,
            };
            let rows = |tx: &Tx<'_>, table| tx.scan_raw(&Key::table(table), None, 9).unwrap();
            for number in [0, 2, 1] {
                write_part(tx, &file, number, b"in the clear").unwrap();
            }
            assert!(find(tx, "f").unwrap().is_none());
            assert_eq!(list_fingerprints(tx, None, 9).unwrap(), ["f"]);
            write_part(tx, &file, 2, b"!").unwrap();
            assert!(find(tx, "f").unwrap() == Some(file));
            assert_eq!(**read_part(tx, "f", 2).unwrap().unwrap(), *b"!");

            let parts = rows(tx, Table::FileParts);
            assert!(!parts[0].1.windows(5).any(|bytes| bytes == b"clear"));
            tx.put_raw(&parts[1].0, parts[0].1.clone());
            assert!(
                read_part(tx, "f", 1).is_err(),
                "a part opens in its own place alone"
            );

            let before = rows(tx, Table::Jobs).len();
            remove(tx, "f").unwrap();
            assert!(rows(tx, Table::Files).is_empty() && rows(tx, Table::FileParts).is_empty());
            assert_eq!(
                rows(tx, Table::Jobs).len(),
                before + 1,
                "the key of the file is shredded"
            );
        });
    }
}
