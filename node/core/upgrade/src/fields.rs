//! Reads and writes a row field by field, so that a step names only what it must pass or change.
//!
//! A row is the version 1 in two bytes, and then its fields in bincode's standard encoding. Fields
//! that an earlier program did not write at its end read as zeros.

use allod_crypto::Zeroizing;
use allod_protocol::step::store::{StoreFault, StoreResult};
use bincode::config::{self, Configuration, Limit, LittleEndian, Varint};
use serde::{Deserialize, Deserializer, Serialize};

const VERSION: [u8; 2] = [1, 0];
/// More zeros than any row has gained fields.
const ZEROS: [u8; 64] = [0; 64];
const CONFIG: Configuration<LittleEndian, Varint, Limit<{ 1 << 26 }>> =
    config::standard().with_limit();

/// The index of a case of an enum.
pub(crate) type Case = u32;
/// An id, or a blinded name.
pub(crate) type Id = [u8; 16];
/// Milliseconds since 1970.
pub(crate) type Time = u64;

/// A key or a hash of 32 bytes. Reading it keeps no copy.
pub(crate) struct Opaque;

impl<'de> Deserialize<'de> for Opaque {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        <[u8; 32]>::deserialize(deserializer).map(|_| Self)
    }
}

/// The plaintext of a stored row.
pub(crate) struct OldRow(Zeroizing<Vec<u8>>);

impl OldRow {
    pub(crate) fn new(plain: &[u8]) -> StoreResult<Self> {
        let fields = plain.strip_prefix(&VERSION).ok_or_else(unreadable)?;
        Ok(Self(Zeroizing::new([fields, &ZEROS].concat())))
    }

    pub(crate) fn fields(&self) -> Fields<'_> {
        Fields(&self.0)
    }

    /// Reads the whole row as one value.
    pub(crate) fn read<'a, T: Deserialize<'a>>(&'a self) -> StoreResult<T> {
        let mut fields = self.fields();
        let value = fields.read()?;
        fields.finish()?;
        Ok(value)
    }
}

/// The fields of a row that are not read yet.
pub(crate) struct Fields<'a>(&'a [u8]);

impl<'a> Fields<'a> {
    /// Reads the next field, and returns its bytes too.
    pub(crate) fn span<T: Deserialize<'a>>(&mut self) -> StoreResult<(T, &'a [u8])> {
        let (value, length) =
            bincode::serde::borrow_decode_from_slice(self.0, CONFIG).map_err(|_| unreadable())?;
        let (bytes, rest) = self.0.split_at(length);
        self.0 = rest;
        Ok((value, bytes))
    }

    pub(crate) fn read<T: Deserialize<'a>>(&mut self) -> StoreResult<T> {
        Ok(self.span()?.0)
    }

    /// Passes the next field, and returns its bytes.
    pub(crate) fn pass<T: Deserialize<'a>>(&mut self) -> StoreResult<&'a [u8]> {
        Ok(self.span::<T>()?.1)
    }

    /// The bytes of the remaining fields that were written.
    pub(crate) fn rest(self) -> &'a [u8] {
        &self.0[..self.0.len().saturating_sub(ZEROS.len())]
    }

    /// Fails if the row has further fields, since it is then not in the layout that was read.
    pub(crate) fn finish(self) -> StoreResult<()> {
        if self.rest().is_empty() {
            Ok(())
        } else {
            Err(unreadable())
        }
    }
}

/// The plaintext of a row that is being written.
pub(crate) struct NewRow(Zeroizing<Vec<u8>>);

impl NewRow {
    pub(crate) fn new() -> Self {
        Self(Zeroizing::new(VERSION.to_vec()))
    }

    /// The row that holds this one value.
    pub(crate) fn of(value: impl Serialize) -> Self {
        let mut row = Self::new();
        row.put(value);
        row
    }

    /// Appends fields as they were read.
    pub(crate) fn copy(&mut self, bytes: &[u8]) {
        self.reserve(bytes.len());
        self.0.extend_from_slice(bytes);
    }

    /// Appends a field.
    pub(crate) fn put(&mut self, value: impl Serialize) {
        let mut size = bincode::enc::write::SizeWriter::default();
        bincode::serde::encode_into_writer(&value, &mut size, CONFIG).expect("it is plain data");
        self.reserve(size.bytes_written);
        bincode::serde::encode_into_std_write(&value, &mut *self.0, CONFIG)
            .expect("it is plain data");
    }

    /// Grows by hand, since a reallocation would leave plaintext behind.
    fn reserve(&mut self, length: usize) {
        let needed = self.0.len() + length;
        if needed > self.0.capacity() {
            let mut larger = Zeroizing::new(Vec::with_capacity(2 * needed));
            larger.extend_from_slice(&self.0);
            self.0 = larger;
        }
    }

    pub(crate) fn into_bytes(self) -> Zeroizing<Vec<u8>> {
        self.0
    }
}

pub(crate) fn unreadable() -> StoreFault {
    StoreFault::Damaged {
        detail: "a row is not in the layout of its format".to_owned(),
    }
}
