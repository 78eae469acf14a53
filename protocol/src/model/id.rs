//! Typed 16-byte ids, so that a grant id cannot be passed where a log id belongs.
//!
//! An id is written as a prefix such as `g-` and 26 letters of lower-case Crockford Base32.
//! Programs always get all of them. People see the first eight ([`abbreviate_ids`]), and any
//! unambiguous beginning is accepted.

use std::marker::PhantomData;

use allod_crypto::sha256;
use serde::{Deserialize, Serialize};

const ALPHABET: &[u8; 32] = b"0123456789abcdefghjkmnpqrstvwxyz";

/// How many letters of an id are shown.
pub const SHOWN_LETTERS: usize = 8;

/// An id that people can type by its beginning.
pub trait ShortId: Copy + From<[u8; 16]> + Into<[u8; 16]> + std::fmt::Display {
    /// The prefix of its written form.
    const PREFIX: &'static str;
}

/// Declares a type of id, with the prefix of its written form.
macro_rules! id {
    ($(#[$doc:meta])* $name:ident, $letter:literal) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[derive(serde::Serialize, serde::Deserialize)]
        pub struct $name(#[serde(deserialize_with = "crate::model::codec::array")] [u8; 16]);

        impl $name {
            /// The prefix of its written form.
            pub const PREFIX: &'static str = $letter;

            /// A fresh random id.
            pub fn random(rng: &mut dyn rand_core::CryptoRng) -> Self {
                let mut bytes = [0; 16];
                rng.fill_bytes(&mut bytes);
                Self(bytes)
            }

            /// An id from its bytes.
            #[must_use]
            pub const fn from_bytes(bytes: [u8; 16]) -> Self {
                Self(bytes)
            }

            /// Its bytes.
            #[must_use]
            pub const fn as_bytes(&self) -> &[u8; 16] {
                &self.0
            }

            /// The leading bytes shared by all ids whose written form starts with `text`, or `None`
            /// if no id can.
            #[must_use]
            pub fn parse_prefix(text: &str) -> Option<Vec<u8>> {
                text.strip_prefix($letter).and_then($crate::model::id::decode_leading_bytes)
            }

            /// Reads the full written form, and nothing else.
            #[must_use]
            pub fn parse(text: &str) -> Option<Self> {
                let id = Self(Self::parse_prefix(text)?.try_into().ok()?);
                (id.to_full_string() == text).then_some(id)
            }

            /// The full written form: the prefix and 26 letters.
            #[must_use]
            pub fn to_full_string(&self) -> String {
                $crate::model::id::format_id($letter, &self.0)
            }

            /// The form that people see: the prefix and the first eight letters.
            #[must_use]
            pub fn short(&self) -> String {
                self.to_full_string()[..$letter.len() + $crate::model::id::SHOWN_LETTERS].to_owned()
            }
        }

        impl $crate::model::id::ShortId for $name {
            const PREFIX: &'static str = $letter;
        }

        impl From<[u8; 16]> for $name {
            fn from(bytes: [u8; 16]) -> Self {
                Self(bytes)
            }
        }

        impl From<$name> for [u8; 16] {
            fn from(id: $name) -> Self {
                id.0
            }
        }

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str(&self.to_full_string())
            }
        }
    };
}
pub(crate) use id;

id!(
    /// A relationship between two paired nodes. Each side draws its own id and never sends it.
    RelationshipId,
    "c-"
);
id!(
    /// One writer's log.
    LogId,
    "l-"
);
id!(
    /// Identifies a relationship to the receiver in the first message of a session.
    RouteId,
    "w-"
);
id!(
    /// One grant.
    GrantId,
    "g-"
);
id!(
    /// A file into which a company downloaded customers. It is never sent.
    DownloadId,
    "d-"
);
id!(
    /// One ask.
    AskId,
    "a-"
);
id!(
    /// One open invitation. The id is never sent.
    InvitationId,
    "v-"
);
id!(
    /// One counter code, on its company's node. The id is never sent.
    CodeId,
    "q-"
);
id!(
    /// One import. The id is never sent.
    ImportId,
    "n-"
);
id!(
    /// A record of a lent column, as the other side sees it.
    Pseudonym,
    "p-"
);
id!(
    /// One assistant. The id is derived from the name, so that a client finds its socket without
    /// reading the home.
    AgentId,
    "agent-"
);

macro_rules! number {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub struct $name(pub u64);

        impl std::fmt::Display for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                self.0.fmt(f)
            }
        }
    };
}

number!(
    /// A connection to another node. The network numbers them, and uses no number twice within a
    /// run.
    Link
);
number!(
    /// Stands for the network address of a caller, within one run. Callers from one place have the
    /// same.
    Origin
);
number!(
    /// A request from another node that waits for our answer. The network numbers them.
    Exchange
);
number!(
    /// A request or a dial of ours. The engine numbers them.
    OutboundId
);

/// Set in the numbers of links and exchanges that go through a relay.
pub const THROUGH_RELAY: u64 = 1 << 62;

impl Link {
    /// Whether its frames go through a relay's mailboxes.
    #[must_use]
    pub const fn is_through_relay(self) -> bool {
        self.0 & THROUGH_RELAY != 0
    }
}

/// An id bound to one relationship, for use in store keys.
///
/// A peer chooses the ids of its logs and grants, so two peers can agree on the same ones. If their
/// rows collided, they would learn that they talk to the same node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Scoped<Id>([u8; 16], PhantomData<Id>);

impl<Id> Scoped<Id> {
    /// Wraps bytes that are scoped already, because they come from the key of a stored row.
    #[must_use]
    pub const fn from_stored(bytes: [u8; 16]) -> Self {
        Self(bytes, PhantomData)
    }

    /// Its bytes. The first is that of the plain id, so that all rows of one id share a bucket.
    #[must_use]
    pub const fn as_bytes(&self) -> &[u8; 16] {
        &self.0
    }
}

impl RelationshipId {
    /// Binds an id that a peer may have chosen to this relationship, for use in store keys. No peer
    /// knows the relationship's id, so none can search for a collision.
    #[must_use]
    pub fn scope<Id: Into<[u8; 16]>>(self, id: Id) -> Scoped<Id> {
        let mut bytes = id.into();
        let hash = sha256(&[b"allod/scope/1", &self.0, &bytes]);
        // The first byte stays, since it selects the bucket of the id's rows.
        bytes[1..].copy_from_slice(&hash[..15]);
        Scoped::from_stored(bytes)
    }
}

/// The written form of an id: the prefix, and 26 letters of Base32.
pub fn format_id(prefix: &str, bytes: &[u8; 16]) -> String {
    let number = u128::from_be_bytes(*bytes);
    let mut text = String::with_capacity(prefix.len() + 26);
    text.push_str(prefix);
    for position in (0..26u32).rev() {
        // The first letter carries three bits, each other one five.
        let index = (number >> (5 * position)) & 31;
        text.push(char::from(
            ALPHABET[usize::try_from(index).expect("five bits fit")],
        ));
    }
    text
}

/// Joins the first five of these ids in sorted order, with commas.
pub fn join_first_ids(ids: impl Iterator<Item = String>) -> String {
    const NAMED_MAX: usize = 5;
    let mut ids: Vec<String> = ids.collect();
    ids.sort();
    ids.truncate(NAMED_MAX);
    ids.join(", ")
}

/// Shortens each full id in `text` for display. An id stays whole if it is part of a path, or if
/// another id in the text has the same short form.
#[must_use]
pub fn abbreviate_ids(text: &str) -> String {
    const SHOWN: usize = "g-".len() + SHOWN_LETTERS;
    let is_separator = |c: char| !c.is_alphanumeric() && !"-_/.".contains(c);
    let ids: Vec<&str> = text.split(is_separator).filter_map(as_full_id).collect();
    let is_ambiguous = |id: &str| {
        ids.iter()
            .any(|other| *other != id && other[..SHOWN] == id[..SHOWN])
    };

    let mut shortened = String::with_capacity(text.len());
    for piece in text.split_inclusive(is_separator) {
        match as_full_id(piece.trim_end_matches(is_separator)) {
            Some(id) if !is_ambiguous(id) => {
                shortened.push_str(&id[..SHOWN]);
                shortened.push_str(&piece[id.len()..]);
            }
            _ => shortened.push_str(piece),
        }
    }
    shortened
}

/// Returns `word` without trailing full stops if it is a full id with a one-letter prefix, such as
/// `g-` and 26 letters. Pseudonyms (`p-`) are excluded, since they name records.
fn as_full_id(word: &str) -> Option<&str> {
    let id = word.trim_end_matches('.');
    let (prefix, letters) = id.split_once('-')?;
    let is_full_id =
        prefix.len() == 1 && prefix != "p" && decode_leading_bytes(letters)?.len() == 16;
    is_full_id.then_some(id)
}

const NO_DIGIT: u8 = u8::MAX;

/// The Base32 digit value of each byte.
const DIGITS: [u8; 256] = {
    let mut digits = [NO_DIGIT; 256];
    let mut index = 0;
    while index < ALPHABET.len() {
        digits[ALPHABET[index] as usize] = index as u8;
        index += 1;
    }
    digits
};

/// Decodes the first Base32 letters of an id, without its prefix, into the leading bytes that they
/// fully determine. `None` if no id starts with these letters.
pub(crate) fn decode_leading_bytes(letters: &str) -> Option<Vec<u8>> {
    const LETTERS: usize = 26;
    if letters.is_empty() {
        return Some(Vec::new());
    }
    if letters.len() > LETTERS {
        return None;
    }

    let mut number = 0u128;
    for letter in letters.bytes() {
        let digit = DIGITS[usize::from(letter)];
        if digit == NO_DIGIT {
            return None;
        }
        // The first letter carries only three bits, so a larger digit overflows.
        number = number.checked_mul(32)? | u128::from(digit);
    }

    let missing_bits = 5 * u32::try_from(LETTERS - letters.len()).ok()?;
    let bytes = number
        .checked_mul(1u128.checked_shl(missing_bits)?)?
        .to_be_bytes();
    let known_bits = 128 - usize::try_from(missing_bits).ok()?;
    Some(bytes[..known_bits / 8].to_vec())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_beginning_of_an_id_leads_to_bytes_that_it_begins_with() {
        for bytes in [
            [0xff; 16],
            [0; 16],
            std::array::from_fn(|at| (at as u8).wrapping_mul(37)),
        ] {
            let id = GrantId::from_bytes(bytes);
            let text = id.to_full_string();
            for letters in 1..=26 {
                let found = GrantId::parse_prefix(&text[..2 + letters]).unwrap();
                assert!(bytes.starts_with(&found), "{letters} letters");
                assert_eq!(found.len(), (3 + 5 * (letters - 1)) / 8);
            }
        }
        assert_eq!(
            GrantId::parse_prefix("g-"),
            Some(Vec::new()),
            "every id begins so"
        );

        for none in [
            "",
            "a-7",
            "g-u",
            "g-8",
            "g-80000000000000000000000000",
            "g-000000000000000000000000000",
        ] {
            assert_eq!(GrantId::parse_prefix(none), None, "{none}");
        }
    }

    #[test]
    fn different_ids_have_different_long_forms_and_short_forms_are_their_beginnings() {
        let one = GrantId::from_bytes([0xff; 16]);
        let mut other = [0xff; 16];
        other[15] = 0xfe;
        let other = GrantId::from_bytes(other);
        assert_ne!(one.to_full_string(), other.to_full_string());
        assert!(one.to_full_string().starts_with(&one.short()));
        assert_eq!(one.short().len(), 2 + SHOWN_LETTERS);
        assert_eq!(one.to_string(), "g-7zzzzzzzzzzzzzzzzzzzzzzzzz");
    }

    #[test]
    fn people_see_the_beginning_of_an_id_unless_they_need_all_of_it() {
        let id = "g-7zzzzzzzzzzzzzzzzzzzzzzzzz";
        assert_eq!(
            abbreviate_ids(&format!("«\u{a0}{id}\u{a0}», ({id}) {id}.")),
            "«\u{a0}g-7zzzzzzz\u{a0}», (g-7zzzzzzz) g-7zzzzzzz."
        );

        for whole in [
            format!("copy/{id}/x"),
            format!("{id}.pdf"),
            format!("{id}, {}y", &id[..27]),
            id.replace('g', "p"),
        ] {
            assert_eq!(abbreviate_ids(&whole), whole);
        }
    }
}
