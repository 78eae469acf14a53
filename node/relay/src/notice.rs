//! What a relay stores about a post on one of its boards, and what that post means for the board.

use allod_crypto::sha256;
use allod_protocol::{
    model::{
        codec::Coded,
        limits::{OFFER_LIFETIME_MAX, OFFER_MAX_BYTES, QUOTE_REQUEST_LIFETIME_MAX},
        relay::{Board, BoardKind, RelayUrl},
        time::Timestamp,
    },
    peer::domain::DomainClaim,
    wire::post::{Post, SellerSignature},
};
use serde::{Deserialize, Serialize};

use crate::{
    limits::{CLOCK_SKEW, DAY},
    refusal::{Refusal, RequestResult},
};

/// A message on a board, as the database stores it.
#[derive(Serialize, Deserialize)]
pub(crate) struct Notice {
    statement: Statement,
    /// Part of the stored layout, and never used. It is empty in a new notice.
    #[serde(with = "serde_bytes")]
    signature: Vec<u8>,
}

/// A message, with the relay and the board where it was posted.
#[derive(Serialize, Deserialize)]
struct Statement {
    origin: RelayUrl,
    /// Part of the stored layout, and never used. It is all zeros in a new notice.
    key: [u8; 32],
    /// A board in its written form.
    board: String,
    content: Content,
}

/// The message that a notice carries.
#[derive(Serialize, Deserialize)]
pub(crate) enum Content {
    /// The bytes of a quote request, an offer or a withdrawal.
    Post(#[serde(with = "serde_bytes")] Vec<u8>),
    /// This quote request is closed. It would have ended at `until`.
    Closing {
        quote_request: [u8; 16],
        until: Timestamp,
    },
}

impl Coded for Notice {
    const MAX_BYTES: usize = OFFER_MAX_BYTES + 256;
}

impl Notice {
    /// The notice of a message that was posted at the relay `origin`.
    pub(crate) fn new(origin: RelayUrl, board: String, content: Content) -> Self {
        Self {
            statement: Statement {
                origin,
                key: [0; 32],
                board,
                content,
            },
            signature: Vec::new(),
        }
    }

    /// Validates the board and the content, and returns what the notice means for that board. It
    /// checks nothing that needs a clock, the network or the database.
    pub(crate) fn to_entry(&self) -> RequestResult<BoardEntry> {
        let statement = &self.statement;
        let board = Board::parse(&statement.board)
            .ok_or(Refusal::Malformed("There is no board of this name."))?;
        match &statement.content {
            Content::Post(bytes) => {
                let post = parse_post(bytes)?;
                BoardEntry::from_post(&post, Post::id(bytes), board, &statement.origin)
            }
            Content::Closing {
                quote_request,
                until,
            } => Ok(BoardEntry {
                board,
                slot: *quote_request,
                id: *quote_request,
                // A closing outranks its quote request, whose rank is 0.
                rank: 1,
                until: *until,
                issued: None,
                seller: None,
            }),
        }
    }

    pub(crate) fn into_content(self) -> Content {
        self.statement.content
    }
}

/// What a message means for its board.
#[derive(Clone, Debug)]
pub(crate) struct BoardEntry {
    pub(crate) board: Board,
    /// What competing messages share: a quote request's id, or a hash of a seller's domain and an
    /// offer's name.
    pub(crate) slot: [u8; 16],
    pub(crate) id: [u8; 16],
    /// The highest rank in a slot wins. It is even for a quote request or an offer, and odd for
    /// what ends one.
    pub(crate) rank: i64,
    pub(crate) until: Timestamp,
    issued: Option<Timestamp>,
    pub(crate) seller: Option<DomainClaim>,
}

impl BoardEntry {
    /// Makes the board entry for a quote request, an offer or a withdrawal with this `id`. It
    /// refuses a post for another board, and a quote request that names no mailbox at the relay
    /// `origin`.
    pub(crate) fn from_post(
        post: &Post,
        id: [u8; 16],
        board: Board,
        origin: &RelayUrl,
    ) -> RequestResult<Self> {
        let is_board = |kind, category, area| Board::new(kind, category, area) == board;
        let wrong_board = Refusal::Malformed("This message is not for this board.");
        match post {
            Post::QuoteRequest(quote_request) => {
                if !is_board(
                    BoardKind::QuoteRequests,
                    quote_request.need.category,
                    &quote_request.need.area,
                ) {
                    return Err(wrong_board);
                }
                if !quote_request
                    .inbox
                    .mailboxes
                    .iter()
                    .any(|address| address.relay == *origin)
                {
                    return Err(Refusal::Malformed(
                        "The quote request names no mailbox at this relay.",
                    ));
                }
                Ok(Self {
                    board,
                    slot: id,
                    id,
                    rank: 0,
                    until: quote_request.need.until(),
                    issued: None,
                    seller: None,
                })
            }
            Post::Offer(posted) => {
                let offer = &posted.offer;
                let mut areas = offer.areas.iter();
                if !areas.any(|area| is_board(BoardKind::Offers, offer.category, area)) {
                    return Err(wrong_board);
                }
                Ok(Self {
                    board,
                    slot: offer_slot(&posted.seller, offer.name.as_bytes()),
                    id,
                    rank: offer_rank(offer.issued),
                    until: offer.until,
                    issued: Some(offer.issued),
                    seller: Some(seller_claim(&posted.seller)),
                })
            }
            Post::Withdrawal(withdrawal) => {
                let mut areas = withdrawal.countries.iter();
                if !areas.any(|area| is_board(BoardKind::Offers, withdrawal.category, area)) {
                    return Err(wrong_board);
                }
                Ok(Self {
                    board,
                    slot: offer_slot(&withdrawal.seller, withdrawal.name.as_bytes()),
                    id,
                    // It outranks an offer that was issued at the same time.
                    rank: offer_rank(withdrawal.at).saturating_add(1),
                    until: withdrawal.until,
                    issued: Some(withdrawal.at),
                    seller: Some(seller_claim(&withdrawal.seller)),
                })
            }
            _ => Err(wrong_board),
        }
    }

    /// Whether it is a quote request or an offer, and not a closing or a withdrawal.
    pub(crate) fn is_open(&self) -> bool {
        self.rank % 2 == 0
    }

    /// Until when the entry must be remembered, so that no earlier message in its slot can be
    /// replayed. That is the longest life of an offer after a seller's message was issued, or a
    /// quote request's expiry.
    pub(crate) fn retained_until(&self) -> Timestamp {
        match self.issued {
            Some(issued) => issued.after(OFFER_LIFETIME_MAX),
            None => self.until,
        }
    }

    /// Refuses an entry that is dated too far in the future. It would stay too long, or outrank its
    /// seller's later messages.
    pub(crate) fn check_not_ahead(&self, now: Timestamp) -> RequestResult<()> {
        let latest = now.after(CLOCK_SKEW);
        let is_near = match self.issued {
            Some(issued) => issued <= latest,
            None => self.until <= latest.after(QUOTE_REQUEST_LIFETIME_MAX + DAY),
        };
        if is_near {
            Ok(())
        } else {
            Err(Refusal::Malformed("Its time lies too far ahead."))
        }
    }
}

/// The slot that all versions of a seller's offer share.
fn offer_slot(seller: &SellerSignature, name: &[u8]) -> [u8; 16] {
    let hash = sha256(&[b"allod/offer-slot/1", seller.domain.as_bytes(), b"/", name]);
    std::array::from_fn(|index| hash[index])
}

/// The rank of an offer: twice its time of issue in milliseconds, so that a later offer ranks
/// higher. The odd numbers are left for withdrawals.
fn offer_rank(issued: Timestamp) -> i64 {
    i64::try_from(issued.as_millis())
        .unwrap_or(i64::MAX)
        .saturating_mul(2)
}

pub(crate) fn parse_post(bytes: &[u8]) -> RequestResult<Post> {
    Post::decode(bytes).map_err(|_| Refusal::Malformed("The body is not a valid post."))
}

/// The domain and the key that a seller claims to have.
pub(crate) fn seller_claim(seller: &SellerSignature) -> DomainClaim {
    DomainClaim {
        domain: seller.domain.clone(),
        key: seller.key,
    }
}
