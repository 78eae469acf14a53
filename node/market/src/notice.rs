//! What a market says about one of its boards, signed so that other markets can pass it on
//! (`docs/PROTOCOL.md` §26).

use allod_crypto::{SigningIdentity, VerifyKey, sha256};
use allod_protocol::{
    model::{
        codec::Coded,
        limits::{OFFER_LIFETIME_MAX, OFFER_MAX_BYTES, WISH_LIFETIME_MAX},
        market::{Board, BoardKind, MarketUrl},
        time::Timestamp,
    },
    peer::domain::Claim,
    wire::post::{Post, Seller},
};
use serde::{Deserialize, Serialize};

use crate::{
    limits::{CLOCK_SKEW, DAY},
    refusal::{Answer, Refusal},
};

const SIGNED_AS: &str = "allod/notice/1";

/// A message with the signature of its origin, the market where it was posted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notice {
    pub statement: Statement,
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

/// What an origin signs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Statement {
    pub origin: MarketUrl,
    /// The origin's Ed25519 key. It counts only if the origin's own `GET /v1/market` names it.
    pub key: [u8; 32],
    /// A board in its written form.
    pub board: String,
    pub content: Content,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Content {
    /// The bytes of a wish, an offer or a withdrawal.
    Post(#[serde(with = "serde_bytes")] Vec<u8>),
    /// The origin's copy of this wish is closed. It would have ended at `until`.
    Closing { wish: [u8; 16], until: Timestamp },
}

impl Coded for Notice {
    const MAX_BYTES: usize = OFFER_MAX_BYTES + 256;
}

impl Coded for Statement {}

impl Statement {
    #[must_use]
    pub fn signed(self, key: &SigningIdentity) -> Notice {
        Notice {
            signature: key.sign(SIGNED_AS, &self.encode()).to_vec(),
            statement: self,
        }
    }

    /// Checks all that needs no clock, no network and no database, except the origin's signature.
    pub(crate) fn entry(&self) -> Answer<Entry> {
        let board = Board::parse(&self.board)
            .ok_or(Refusal::Malformed("There is no board of this name."))?;
        match &self.content {
            Content::Post(bytes) => Entry::of(&read(bytes)?, Post::id(bytes), board, &self.origin),
            Content::Closing { wish, until } if board.kind == BoardKind::Wishes => Ok(Entry {
                board,
                slot: *wish,
                id: *wish,
                rank: 1,
                until: *until,
                issued: None,
                seller: None,
            }),
            Content::Closing { .. } => Err(Refusal::Malformed("Only a wish is closed.")),
        }
    }
}

impl Notice {
    /// Whether the key that it names has signed it, and its content is valid for its board and its
    /// origin.
    #[must_use]
    pub fn is_valid(&self) -> bool {
        self.checked().is_some()
    }

    pub(crate) fn checked(&self) -> Option<Entry> {
        let signature = self.signature.as_slice().try_into().ok()?;
        VerifyKey::from_bytes(self.statement.key)
            .verify(SIGNED_AS, &self.statement.encode(), signature)
            .ok()?;
        self.statement.entry().ok()
    }
}

/// What a message means for its board.
#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub(crate) board: Board,
    /// What competing messages share: a wish's id, or a hash of a seller's domain and an offer's
    /// name.
    pub(crate) slot: [u8; 16],
    pub(crate) id: [u8; 16],
    /// The highest in a slot counts. It is even for a wish or an offer, and odd for what ends one.
    pub(crate) rank: i64,
    pub(crate) until: Timestamp,
    issued: Option<Timestamp>,
    pub(crate) seller: Option<Claim>,
}

impl Entry {
    /// Refuses a post that does not belong on this board of this origin.
    pub(crate) fn of(post: &Post, id: [u8; 16], board: Board, origin: &MarketUrl) -> Answer<Self> {
        let is_board = |kind, category, area| Board::of(kind, category, area) == board;
        let (seller, name, issued, until, ends) = match post {
            Post::Wish(wish)
                if is_board(BoardKind::Wishes, wish.need.category, &wish.need.area) =>
            {
                if !wish
                    .inbox
                    .boxes
                    .iter()
                    .any(|address| address.market == *origin)
                {
                    return Err(Refusal::Malformed("The wish names no box at this market."));
                }
                return Ok(Self {
                    board,
                    slot: id,
                    id,
                    rank: 0,
                    until: wish.need.until(),
                    issued: None,
                    seller: None,
                });
            }
            Post::Offer(it)
                if it
                    .offer
                    .areas
                    .iter()
                    .any(|at| is_board(BoardKind::Offers, it.offer.category, at)) =>
            {
                (
                    &it.seller,
                    &it.offer.name,
                    it.offer.issued,
                    it.offer.until,
                    0,
                )
            }
            Post::Withdrawal(it)
                if it
                    .countries
                    .iter()
                    .any(|at| is_board(BoardKind::Offers, it.category, at)) =>
            {
                (&it.seller, &it.name, it.at, it.until, 1)
            }
            _ => return Err(Refusal::Malformed("This message is not for this board.")),
        };

        let hash = sha256(&[
            b"allod/offer-slot/1",
            seller.domain.as_bytes(),
            b"/",
            name.as_bytes(),
        ]);
        let rank = i64::try_from(issued.as_millis())
            .unwrap_or(i64::MAX)
            .saturating_mul(2)
            .saturating_add(ends);
        let slot = std::array::from_fn(|index| hash[index]);

        Ok(Self {
            board,
            slot,
            id,
            rank,
            until,
            issued: Some(issued),
            seller: Some(claim(seller)),
        })
    }

    pub(crate) fn is_open(&self) -> bool {
        self.rank % 2 == 0
    }

    /// Until when something that it ends could still be valid, and so be replayed.
    pub(crate) fn kept_until(&self) -> Timestamp {
        self.issued
            .map_or(self.until, |issued| issued.after(OFFER_LIFETIME_MAX))
    }

    /// Refuses what lies so far ahead that it would stay too long, or outrank its seller's later
    /// word.
    pub(crate) fn check_not_ahead(&self, now: Timestamp) -> Answer<()> {
        let latest = now.after(CLOCK_SKEW);
        let is_near = self
            .issued
            .map_or(self.until <= latest.after(WISH_LIFETIME_MAX + DAY), |at| {
                at <= latest
            });
        if is_near {
            Ok(())
        } else {
            Err(Refusal::Malformed("Its time lies too far ahead."))
        }
    }
}

pub(crate) fn read(bytes: &[u8]) -> Answer<Post> {
    Post::read(bytes).map_err(|_| Refusal::Malformed("The body is not a valid post."))
}

pub(crate) fn claim(seller: &Seller) -> Claim {
    Claim {
        domain: seller.domain.clone(),
        key: seller.key,
    }
}
