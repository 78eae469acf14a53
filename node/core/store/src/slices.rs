//! Splits long values, so that sled keeps all rows in its one data file.
//!
//! sled moves a page that exceeds a quarter of a segment to a blob file, which we do not sync. A
//! page has up to 17 rows, so rows of 4 KiB keep it at half that size. A longer value becomes a
//! head under its own key and numbered slices in the reserved table, all in one batch. A head is
//! `WHOLE` and the value, or `SLICED`, the length and a digest that reveals stale slices.

use allod_protocol::step::store::{Row, StoreFault};
use allod_runtime::limits::RESERVED_TABLE;
use sha2::{Digest, Sha256};

use crate::damaged;

/// The longest value that sled is given, including its marker byte.
pub(super) const STORED_MAX_BYTES: usize = 4 * 1024;
/// The most slices of one value, since their numbers have 16 bits.
const SLICES_MAX: usize = u16::MAX as usize + 1;
const VALUE_MAX_BYTES: usize = STORED_MAX_BYTES * SLICES_MAX;

const WHOLE: u8 = 0;
const SLICED: u8 = 1;
const DIGEST_BYTES: usize = 16;

/// The row under a value's own key.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum ValueHead<'a> {
    Whole(&'a [u8]),
    Sliced {
        length_bytes: usize,
        digest: [u8; DIGEST_BYTES],
    },
}

impl<'a> ValueHead<'a> {
    /// Decodes the row under a value's own key. A malformed one is damage.
    pub(super) fn parse(stored: &'a [u8]) -> Result<Self, StoreFault> {
        match stored.split_first() {
            Some((&WHOLE, value)) => Ok(Self::Whole(value)),
            Some((&SLICED, rest)) => Self::parse_sliced(rest)
                .ok_or_else(|| damaged("the length of a long value is not one")),
            _ => Err(damaged("a row begins with neither of its marks")),
        }
    }

    /// Decodes the length and the digest of a sliced value. `None` if they are malformed, or the
    /// number of slices is out of range.
    fn parse_sliced(bytes: &[u8]) -> Option<Self> {
        let (length, digest) = bytes.split_first_chunk()?;
        let head = Self::Sliced {
            length_bytes: u32::from_be_bytes(*length) as usize,
            digest: digest.try_into().ok()?,
        };
        (1..=SLICES_MAX)
            .contains(&head.slice_count())
            .then_some(head)
    }

    pub(super) fn slice_count(&self) -> usize {
        match self {
            Self::Whole(_) => 0,
            Self::Sliced { length_bytes, .. } => length_bytes.div_ceil(STORED_MAX_BYTES),
        }
    }

    /// Assembles the value, and fetches its slices with `read`.
    pub(super) fn assemble<T: AsRef<[u8]>>(
        &self,
        key: &[u8],
        mut read: impl FnMut(&[u8]) -> Result<Option<T>, StoreFault>,
    ) -> Result<Vec<u8>, StoreFault> {
        let (length_bytes, digest) = match self {
            Self::Whole(value) => return Ok(value.to_vec()),
            Self::Sliced {
                length_bytes,
                digest,
            } => (*length_bytes, digest),
        };

        let mut value = Vec::new();
        for number in 0..self.slice_count() {
            let slice = read(&slice_key(key, number))?
                .ok_or_else(|| damaged("a slice of a long value is missing"))?;
            value.extend_from_slice(slice.as_ref());
        }

        if value.len() != length_bytes {
            return Err(damaged("a long value has another length than it should"));
        }
        if digest_of(&value) != *digest {
            return Err(damaged("a long value is not the one that was stored"));
        }
        Ok(value)
    }
}

/// The rows that hold `value`: its head first, then its slices.
pub(super) fn split_value(key: &[u8], value: &[u8]) -> Vec<Row> {
    if value.len() < STORED_MAX_BYTES {
        return vec![(key.to_vec(), [&[WHOLE], value].concat())];
    }
    assert!(
        value.len() <= VALUE_MAX_BYTES,
        "a value of {} bytes",
        value.len()
    );

    let length_bytes =
        u32::try_from(value.len()).expect("just compared with a length below 32 bits");
    let head = [
        &[SLICED],
        length_bytes.to_be_bytes().as_slice(),
        &digest_of(value),
    ]
    .concat();

    let mut rows = vec![(key.to_vec(), head)];
    for (number, slice) in value.chunks(STORED_MAX_BYTES).enumerate() {
        rows.push((slice_key(key, number), slice.to_vec()));
    }
    rows
}

/// The key of a value's slice. It is unique, because the number has a fixed width and comes last.
pub(super) fn slice_key(key: &[u8], number: usize) -> Vec<u8> {
    let number =
        u16::try_from(number).expect("a value has at most as many slices as 16 bits can number");
    [&[RESERVED_TABLE], key, number.to_be_bytes().as_slice()].concat()
}

/// The key and the number that [`slice_key`] was given.
pub(super) fn parse_slice_key(stored_key: &[u8]) -> Option<(&[u8], usize)> {
    let (&table, rest) = stored_key.split_first()?;
    let (key, number) = rest.split_last_chunk::<2>()?;
    (table == RESERVED_TABLE).then(|| (key, usize::from(u16::from_be_bytes(*number))))
}

fn digest_of(value: &[u8]) -> [u8; DIGEST_BYTES] {
    *Sha256::digest(value)
        .first_chunk()
        .expect("a digest has 32 bytes")
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    const KEY: &[u8] = &[7, 1];

    fn stored(value: &[u8]) -> BTreeMap<Vec<u8>, Vec<u8>> {
        split_value(KEY, value).into_iter().collect()
    }

    fn read(rows: &BTreeMap<Vec<u8>, Vec<u8>>) -> Result<Vec<u8>, StoreFault> {
        ValueHead::parse(&rows[KEY])?.assemble(KEY, |key| Ok(rows.get(key)))
    }

    #[test]
    fn a_value_of_any_length_comes_back_from_rows_of_four_kibibytes() {
        for length in [0, 1, 4094, 4095, 4096, 4097, 8191, 8192, 8193, 300 * 1024] {
            let value: Vec<u8> = (0..length).map(|at| (at % 251) as u8).collect();
            let rows = stored(&value);
            assert_eq!(read(&rows).as_ref(), Ok(&value), "{length}");
            assert!(
                rows.values().all(|stored| stored.len() <= STORED_MAX_BYTES),
                "{length}"
            );
            assert_eq!(
                rows.len(),
                1 + ValueHead::parse(&rows[KEY]).unwrap().slice_count(),
                "{length}"
            );
        }
    }

    #[test]
    fn a_lost_or_shortened_slice_is_damage() {
        let mut rows = stored(&[5; 9000]);
        rows.get_mut(&slice_key(KEY, 2)).unwrap().pop();
        assert_eq!(
            read(&rows),
            Err(damaged("a long value has another length than it should"))
        );

        rows.remove(&slice_key(KEY, 1));
        assert_eq!(
            read(&rows),
            Err(damaged("a slice of a long value is missing"))
        );
    }

    #[test]
    fn a_slice_of_an_older_value_is_damage() {
        let mut rows = stored(&[5; 9000]);
        let older = stored(&[4; 9000]);
        rows.insert(slice_key(KEY, 1), older[&slice_key(KEY, 1)].clone());
        assert_eq!(
            read(&rows),
            Err(damaged("a long value is not the one that was stored"))
        );
    }

    #[test]
    fn a_row_that_is_neither_whole_nor_sliced_is_damage() {
        for stored in [
            &[][..],
            &[2],
            &[SLICED],
            &[SLICED, 0, 0, 0],
            &[SLICED, 0, 0, 0, 9],
            &[SLICED, 0, 0, 0, 9, 9],
            &[&[SLICED, 0, 0, 0, 0][..], &[7; DIGEST_BYTES]].concat(),
            &[&[SLICED, 255, 255, 255, 255][..], &[7; DIGEST_BYTES]].concat(),
            &[&[SLICED, 0, 0, 0, 9][..], &[7; DIGEST_BYTES + 1]].concat(),
        ] {
            assert!(ValueHead::parse(stored).is_err(), "{stored:?}");
        }
        assert!(
            ValueHead::parse(&[&[SLICED, 0, 0, 0, 9][..], &[7; DIGEST_BYTES]].concat()).is_ok()
        );
    }

    #[test]
    fn slices_of_keys_that_begin_alike_do_not_meet() {
        for (key, number) in [(&[1][..], 0), (&[1, 0, 0], 0), (&[1, 0], 256), (&[], 3)] {
            assert_eq!(
                parse_slice_key(&slice_key(key, number)),
                Some((key, number))
            );
        }
    }
}
