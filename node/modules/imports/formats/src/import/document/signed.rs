//! Takes a file out of its signature: the SignedData of CMS (RFC 5652), as in S/MIME and in `.p7m`.
//!
//! The signature is not checked, and so proves nothing about who wrote the file.

use std::borrow::Cow;

use asn1_rs::{Any, FromBer};
use data_encoding::BASE64;

/// The object identifier of SignedData, 1.2.840.113549.1.7.2, as it is encoded.
const SIGNED_DATA: &[u8] = b"\x2A\x86\x48\x86\xF7\x0D\x01\x07\x02";
/// How a SignedData begins, and how it begins in Base64.
const SEQUENCE: &[u8] = b"\x30";
const SEQUENCE_IN_BASE64: &[u8] = b"MI";
/// A document is seldom signed more than twice.
const SIGNATURES_MAX: usize = 4;

/// The file inside all the signatures around it. Returns `None` if `bytes` are not signed, are
/// encrypted, or are a signature without its file.
pub(in crate::import) fn signed_content(bytes: &[u8]) -> Option<Vec<u8>> {
    let layers = std::iter::successors(open_one(bytes), |content| open_one(content));
    let innermost = layers.take(SIGNATURES_MAX).last()?;
    open_one(&innermost).is_none().then_some(innermost)
}

fn open_one(bytes: &[u8]) -> Option<Vec<u8>> {
    let bytes = if bytes.starts_with(SEQUENCE_IN_BASE64) {
        let mut encoded = bytes.to_vec();
        encoded.retain(|byte| !byte.is_ascii_whitespace());
        Cow::Owned(BASE64.decode(&encoded).ok()?)
    } else if bytes.starts_with(SEQUENCE) {
        Cow::Borrowed(bytes)
    } else {
        return None;
    };

    let info = nth(&bytes, 0)?.data;
    if nth(info, 0)?.data != SIGNED_DATA {
        return None;
    }
    let signed_data = nth(nth(info, 1)?.data, 0)?.data;
    // The version and the digest algorithms come first.
    let encapsulated = nth(signed_data, 2)?.data;
    let content = nth(nth(encapsulated, 1)?.data, 0)?;

    // A program that signs a stream writes it in pieces.
    if content.header.is_constructed() {
        let pieces = elements(content.data).map(|piece| piece.data);
        return Some(Vec::from_iter(pieces).concat());
    }
    Some(content.data.to_vec())
}

fn nth(bytes: &[u8], index: usize) -> Option<Any<'_>> {
    elements(bytes).nth(index)
}

/// The elements that follow each other in `bytes`, as far as they are well-formed.
fn elements(mut bytes: &[u8]) -> impl Iterator<Item = Any<'_>> {
    std::iter::from_fn(move || {
        let (rest, element) = Any::from_ber(bytes).ok()?;
        bytes = rest;
        Some(element)
    })
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    /// Wraps a file as a program does that signs a stream: without lengths, and in pieces.
    pub fn signed(file: &[u8]) -> Vec<u8> {
        let open = |tag: u8, inner: &[u8]| [&[tag, 0x80], inner, &[0, 0]].concat();
        let piece = |piece: &[u8]| [&[0x04, piece.len() as u8], piece].concat();
        let pieces = Vec::from_iter(file.chunks(100).flat_map(piece));

        let data = b"\x06\x09\x2A\x86\x48\x86\xF7\x0D\x01\x07\x01";
        let content = open(
            0x30,
            &[&data[..], &open(0xA0, &open(0x24, &pieces))].concat(),
        );
        let signed = open(
            0x30,
            &[&b"\x02\x01\x01\x31\x00"[..], &content, b"\x31\x00"].concat(),
        );
        open(
            0x30,
            &[b"\x06\x09", SIGNED_DATA, &open(0xA0, &signed)].concat(),
        )
    }

    #[test]
    fn a_file_comes_whole_out_of_one_or_two_signatures_and_out_of_base64() {
        let file = "<Invoice/>".repeat(25).into_bytes();
        let once = signed(&file);
        for wrapped in [signed(&once), BASE64.encode(&once).into_bytes(), once] {
            assert_eq!(signed_content(&wrapped).as_ref(), Some(&file));
        }
        assert_eq!(signed_content(b"01/02/2027,Bakery,-4.20"), None);
    }
}
