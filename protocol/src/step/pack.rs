//! A pack: the rows of neighbouring blinded tags, which are sealed and stored as one
//! (`docs/protocol/files.md` §21).
//!
//! ```text
//! pack   = version:u16 ‖ first tag:16 ‖ member × n
//! member = tag:16 ‖ number of its shape ‖ [length ‖ shape] ‖ length ‖ rest
//! ```
//!
//! A shape is what rows tend to have in common, such as the names of their fields. It is written
//! out only where it first occurs, so nothing of it outlasts its last member.
//!
//! The key of a packed row ends in its tag, and the tag begins with its bucket. Rows whose keys
//! differ only behind that byte form a group. The packs of a group cover all its tags without a
//! gap: each one's key has its last tag, and its plaintext its first. So a pack that is lost beside
//! another is noticed, and is not taken for rows that never were. The loss of a group's only pack
//! is noticed by the list of groups.

use std::{ops::Range, rc::Rc};

use allod_crypto::Zeroizing;
use serde::Serialize;

use crate::{
    model::codec::{decode_stored_prefix, encode_into, encoded_len},
    step::table::{Key, Table},
};

const VERSION: [u8; 2] = 1_u16.to_le_bytes();
pub(super) const TAG_BYTES: usize = 16;
/// The longest plaintext of a pack with several members. Padded and sealed, it is just below the 4
/// KiB from which the store slices a row.
const PACK_MAX_BYTES: usize = 3_964;
/// The most bytes that a length takes.
const LENGTH_MAX_BYTES: usize = 5;
/// The bits of a tag behind its bucket.
const WITHIN_BUCKET: u128 = u128::MAX >> 8;

/// Decrypted bytes, which are wiped when their last user ends.
pub(super) type Plaintext = Rc<Zeroizing<Vec<u8>>>;

/// A row that is stored in packs. Its serde form only estimates its size.
pub trait Packed: Serialize + Sized {
    /// The table of the row's key, in which nothing is stored.
    const TABLE: Table;
    /// The table of its packs.
    const PACKS: Table;

    /// Appends what neighbours may have in common.
    fn write_shape(&self, out: &mut Vec<u8>);

    /// Appends all else.
    fn write_rest(&self, out: &mut Vec<u8>);

    /// Puts the row together again. `None` if these are not its parts.
    fn from_parts(shape: &[u8], rest: &[u8]) -> Option<Self>;
}

/// The tag of a packed row: the keyed hash that ends its key, as a number. In the key of a pack, it
/// is the last tag that the pack covers.
pub(super) fn tag_of(key: &Key) -> u128 {
    u128::from_be_bytes(key.last_id())
}

/// The key without the last 15 bytes of its tag. Rows with the same such prefix form a group, and
/// only they can share a pack.
pub(super) fn group_of(key: &Key) -> &[u8] {
    let bytes = key.as_bytes();
    &bytes[..bytes.len().saturating_sub(TAG_BYTES - 1)]
}

/// Returns `key` with its table replaced by `table`, and its final tag by `tag`, which must be in
/// the same bucket. This converts between the keys of rows and those of their packs.
pub(super) fn key_with_table_and_tag(key: &Key, table: Table, tag: u128) -> Key {
    let mut bytes = [group_of(key), &tag.to_be_bytes()[1..]].concat();
    bytes[0] = table.byte();
    Key::from_stored(bytes)
}

/// The lowest tag with the same first byte as `tag`. That byte is the bucket.
pub(super) fn bucket_start(tag: u128) -> u128 {
    tag & !WITHIN_BUCKET
}

/// The highest tag with the same first byte as `tag`. That byte is the bucket.
pub(super) fn bucket_end(tag: u128) -> u128 {
    tag | WITHIN_BUCKET
}

/// One row of a pack, still encoded.
#[derive(Clone)]
pub(super) struct Member {
    pub(super) tag: u128,
    bytes: Plaintext,
    shape: Range<usize>,
    rest: Range<usize>,
}

impl Member {
    /// Encodes a row for a pack, in two parts: the shape, which similar rows share, and the rest.
    pub(super) fn encode<T: Packed>(tag: u128, row: &T) -> Self {
        // The parts are hardly longer than the serde form. A buffer that grew would leave plaintext
        // behind.
        let mut bytes = Zeroizing::new(Vec::with_capacity(encoded_len(row) * 5 / 4));
        row.write_shape(&mut bytes);
        let shape_end = bytes.len();
        row.write_rest(&mut bytes);
        Self {
            tag,
            shape: 0..shape_end,
            rest: shape_end..bytes.len(),
            bytes: Rc::new(bytes),
        }
    }

    /// Decodes the row. `None` if it is not of this type.
    pub(super) fn decode<T: Packed>(&self) -> Option<T> {
        T::from_parts(self.shape(), self.rest())
    }

    /// An upper bound of the bytes that this row adds to a pack that has its shape already: its
    /// tag, the number of its shape, and the rest with its length.
    pub(super) fn size_bytes(&self) -> usize {
        TAG_BYTES + 1 + LENGTH_MAX_BYTES + self.rest.len()
    }

    /// The encoded part that similar rows share, such as the names of their fields.
    fn shape(&self) -> &[u8] {
        &self.bytes[self.shape.clone()]
    }

    /// The encoded part that belongs to this row alone, such as its values.
    fn rest(&self) -> &[u8] {
        &self.bytes[self.rest.clone()]
    }
}

/// An open pack. It may grow to any size, since it is split only when it is stored.
#[derive(Clone)]
pub(super) struct Pack {
    /// The first tag that it covers.
    pub(super) first_tag: u128,
    /// In the order of their tags.
    pub(super) members: Vec<Member>,
}

impl Pack {
    /// Parses the plaintext of a pack into its rows, which stay encoded and point into `plain`.
    /// `None` if it is malformed.
    pub(super) fn decode(plain: &Plaintext) -> Option<Self> {
        let mut unread = plain.strip_prefix(&VERSION)?;
        let first = take_tag(&mut unread)?;
        let mut shapes = Vec::new();
        let mut members = Vec::with_capacity(64);

        while !unread.is_empty() {
            let tag = take_tag(&mut unread)?;
            let number = usize::from(*unread.split_off_first()?);
            // A shape is written out only where it first occurs.
            if number == shapes.len() {
                shapes.push(take_part_range(plain, &mut unread)?);
            }

            let shape = shapes.get(number)?.clone();
            let rest = take_part_range(plain, &mut unread)?;
            members.push(Member {
                tag,
                bytes: Rc::clone(plain),
                shape,
                rest,
            });
        }
        Some(Self {
            first_tag: first,
            members,
        })
    }

    /// Where the member with this tag is, or else where it belongs.
    pub(super) fn search(&self, tag: u128) -> Result<usize, usize> {
        self.members.binary_search_by_key(&tag, |member| member.tag)
    }

    /// Encodes the pack, whose range of tags ends at `last`, as one or more packs within the size
    /// limit. `store` is called with the last tag and the plaintext of each.
    pub(super) fn encode_split(&self, last: u128, store: &mut impl FnMut(u128, &[u8])) {
        encode_members(self.first_tag, &self.members, last, store);
    }
}

/// Reads a big-endian tag from the front of `unread`. `None` if too few bytes are left.
fn take_tag(unread: &mut &[u8]) -> Option<u128> {
    let bytes = unread.split_off(..TAG_BYTES)?;
    Some(u128::from_be_bytes(bytes.try_into().ok()?))
}

/// Skips a part with a length prefix, and returns its range in `plain`, of which `unread` is the
/// end.
fn take_part_range(plain: &[u8], unread: &mut &[u8]) -> Option<Range<usize>> {
    let length: usize = decode_stored_prefix(unread)?;
    let start = plain.len() - unread.len();
    unread.split_off(..length)?;
    Some(start..start + length)
}

/// Encodes `members` as a pack that covers the tags from `first` to `last`, and calls `store` with
/// its last tag and its plaintext. If the pack would be too large, each half is encoded in the same
/// way.
fn encode_members(
    first: u128,
    members: &[Member],
    last: u128,
    store: &mut impl FnMut(u128, &[u8]),
) {
    let size_bytes = size_upper_bound(members);
    if size_bytes > PACK_MAX_BYTES && members.len() > 1 {
        let (lower, upper) = members.split_at(members.len() / 2);
        let bound = lower[lower.len() - 1].tag;
        encode_members(first, lower, bound, store);
        return encode_members(bound + 1, upper, last, store);
    }

    let mut plain = Zeroizing::new(Vec::with_capacity(size_bytes));
    plain.extend_from_slice(&VERSION);
    plain.extend_from_slice(&first.to_be_bytes());
    let mut shapes = Vec::new();
    for member in members {
        plain.extend_from_slice(&member.tag.to_be_bytes());
        let (number, new_shape) = intern_shape(member.shape(), &mut shapes);
        plain.push(u8::try_from(number).expect("a pack has room for fewer than 256 members"));
        if let Some(shape) = new_shape {
            push_part(&mut plain, shape);
        }
        push_part(&mut plain, member.rest());
    }
    store(last, &plain);
}

/// Appends `part` with a length prefix.
fn push_part(plain: &mut Vec<u8>, part: &[u8]) {
    encode_into(&part.len(), plain);
    plain.extend_from_slice(part);
}

/// An upper bound of the size of a pack of these members. Counting stops once that is too large.
fn size_upper_bound(members: &[Member]) -> usize {
    let mut size_bytes = VERSION.len() + TAG_BYTES;
    let mut shapes = Vec::new();
    for member in members {
        size_bytes += member.size_bytes();
        if let (_, Some(new_shape)) = intern_shape(member.shape(), &mut shapes) {
            size_bytes += LENGTH_MAX_BYTES + new_shape.len();
        }
        if size_bytes > PACK_MAX_BYTES {
            break;
        }
    }
    size_bytes
}

/// Looks a shape up among those that a pack has so far, and adds it if it is new. Returns its
/// index, and the shape itself if it is new and so has to be written out.
fn intern_shape<'p>(shape: &'p [u8], shapes: &mut Vec<&'p [u8]>) -> (usize, Option<&'p [u8]>) {
    if let Some(number) = shapes.iter().position(|known| *known == shape) {
        return (number, None);
    }
    shapes.push(shape);
    (shapes.len() - 1, Some(shape))
}
