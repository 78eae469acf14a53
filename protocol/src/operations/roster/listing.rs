//! The roster's lists, and the bytes in which a customer's place on them is stored.

use std::{collections::BTreeSet, fmt, str::FromStr};

use crate::{
    model::{id::RelationshipId, refusal::Refusal, time::Timestamp},
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// One list of customers: a byte for its kind, and the blinded name of a purpose or a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct List(pub(super) [u8; 9]);

impl List {
    /// Everybody who has ever connected, the most recently active first.
    pub const ALL: Self = Self::new(1, [0; 8]);
    /// The open rights requests, by their deadlines.
    pub const REQUESTS: Self = Self::new(2, [0; 8]);
    /// Those who have an open ask.
    pub const ASKS: Self = Self::new(3, [0; 8]);
    /// Those whose identity is in doubt after a restore.
    pub const DOUBTED: Self = Self::new(4, [0; 8]);
    /// Those whose listings hold only until some time, by that time.
    pub(super) const VALID_UNTIL: Self = Self::new(5, [0; 8]);
    /// Those whose listings would not hold if the clock were set back, the latest first.
    pub(super) const VALID_FROM: Self = Self::new(6, [0; 8]);
    const PURPOSE_KIND: u8 = 7;
    const NUMBER_KIND: u8 = 8;
    /// Those who have not left. This list and the later ones are only counted.
    pub const CONNECTED: Self = Self::new(128, [0; 8]);
    /// Those who lend something.
    pub const LENDING: Self = Self::new(129, [0; 8]);
    /// Those who wait for an answer to the terms that they proposed.
    pub const PROPOSING: Self = Self::new(130, [0; 8]);

    const fn new(kind: u8, tag: [u8; 8]) -> Self {
        let [a, b, c, d, e, f, g, h] = tag;
        Self([kind, a, b, c, d, e, f, g, h])
    }

    /// Those who lend for a purpose, in the order of [`Self::ALL`].
    #[must_use]
    pub fn lending_for(tx: &Tx<'_>, purpose: &str) -> Self {
        Self::new(Self::PURPOSE_KIND, tx.list_tag(purpose))
    }

    /// Those who have a short number. It is not counted.
    #[must_use]
    pub fn with_number(tx: &Tx<'_>, number: u16) -> Self {
        Self::new(Self::NUMBER_KIND, tx.list_tag(&number.to_string()))
    }

    pub(super) fn has_rows(self) -> bool {
        self < Self::CONNECTED
    }

    pub(super) fn is_counted(self) -> bool {
        self.0[0] != Self::NUMBER_KIND
    }

    pub(super) fn key_of(self, position: Position) -> Key {
        Key::roster_listing(self.0, position.order, position.person)
    }
}

/// A customer's place on a list. Its text is a cursor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// What the list is sorted by.
    pub order: u64,
    /// The customer.
    pub person: RelationshipId,
}

impl Position {
    /// The order by which the latest time comes first.
    #[must_use]
    pub const fn latest_first(time: Timestamp) -> u64 {
        !time.as_millis()
    }

    pub(super) fn of_key(key: &Key) -> Self {
        Self {
            order: key.u64_at(size_of::<List>()),
            person: key.last_id().into(),
        }
    }
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:x}-{}", self.order, self.person.to_full_string())
    }
}

impl FromStr for Position {
    type Err = Refusal;

    fn from_str(text: &str) -> Result<Self, Refusal> {
        let parse = || {
            let (order, person) = text.split_once('-')?;
            Some(Self {
                order: u64::from_str_radix(order, 16).ok()?,
                person: RelationshipId::parse(person)?,
            })
        };
        parse().ok_or(Refusal::BadCursor {})
    }
}

/// That some customer is on a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Listing {
    pub(super) list: List,
    pub(super) order: u64,
}

impl Listing {
    const BYTES: usize = size_of::<List>() + size_of::<u64>();

    pub(super) const fn position_of(self, person: RelationshipId) -> Position {
        Position {
            order: self.order,
            person,
        }
    }

    pub(super) fn encode(&self) -> impl Iterator<Item = u8> + use<> {
        self.list.0.into_iter().chain(self.order.to_be_bytes())
    }

    pub(super) fn decode_all(stored: &[u8]) -> impl Iterator<Item = Self> {
        stored.chunks(Self::BYTES).filter_map(|bytes| {
            let (list, order) = bytes.split_first_chunk()?;
            Some(Self {
                list: List(*list),
                order: u64::from_be_bytes(order.try_into().ok()?),
            })
        })
    }
}

/// A customer's stored listings.
pub(super) fn load_listings(tx: &Tx<'_>, person: RelationshipId) -> StoreResult<BTreeSet<Listing>> {
    let stored = tx.get_raw(&Key::roster_entries(person.as_bytes()))?;
    Ok(Listing::decode_all(&stored.unwrap_or_default()).collect())
}
