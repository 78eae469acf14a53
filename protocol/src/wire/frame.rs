//! The frames by which two mailboxes at one relay carry a link (`docs/protocol/reach.md` §28).
//!
//! ```text
//! frame = version:u16 = 1 ‖ to:[16] ‖ from:[16] ‖ reply:[16] ‖ part ‖ body
//! ```
//!
//! A frame proves nothing: the relay can read, forge and repeat it. Only the pairing and session
//! messages in its body are believed, as on any other wire.

use serde::{Deserialize, Serialize};

use crate::model::{
    codec::{self, DecodeError},
    limits::MESSAGE_MAX_BYTES,
    relay::MailboxName,
};

const VERSION: u16 = 1;
/// The longest body of a pairing request, as over libp2p.
pub const PAIR_BODY_MAX_BYTES: usize = 16 * 1_024;
/// The longest body of a session request or of an answer: a whole message, and its sealing.
pub const BODY_MAX_BYTES: usize = MESSAGE_MAX_BYTES + 4_096;

/// One side's random name for a link. Each side draws its own, so no frame of an earlier link fits
/// a later one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LinkEnd(pub [u8; 16]);

impl LinkEnd {
    /// Stands for an end that does not exist yet.
    pub const NONE: Self = Self([0; 16]);
}

/// What a frame does. Each side numbers its own requests on a link from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// Asks for a link. It alone goes to [`LinkEnd::NONE`].
    Open,
    /// Accepts the link.
    Opened,
    /// A request on the pairing channel, with its number.
    PairRequest(u64),
    /// A request on the session channel, with its number.
    SessionRequest(u64),
    /// Answers the request with this number.
    Answer(u64),
    /// Refuses the request with this number.
    Refuse(u64),
    /// Ends a link, or says that there is no such link. It is never answered.
    Close,
    /// Asks whether the link is still up.
    Ping,
    /// Answers a ping.
    Pong,
}

/// The content of a `Post::Frame`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Frame {
    /// The receiver's name for the link.
    pub to: LinkEnd,
    /// The sender's name for the link.
    pub from: LinkEnd,
    /// The sender's mailbox at the same relay.
    pub reply: MailboxName,
    /// What the frame does.
    pub part: Part,
    /// Empty, except in requests and answers.
    pub body: Vec<u8>,
}

impl Frame {
    /// Encodes the frame. It does not check the body's length, so [`Self::decode`] refuses the
    /// result if that is over the limit.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut bytes = VERSION.to_le_bytes().to_vec();
        codec::encode_into(&(self.to, self.from, self.reply, self.part), &mut bytes);
        bytes.extend_from_slice(&self.body);
        bytes
    }

    /// Reads canonical bytes.
    ///
    /// # Errors
    /// [`DecodeError::TooLarge`] if the body is longer than its part allows.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        let (version, mut body) = bytes.split_first_chunk().ok_or(DecodeError::Malformed)?;
        match u16::from_le_bytes(*version) {
            VERSION => {}
            0 => return Err(DecodeError::Malformed),
            newer => return Err(DecodeError::Newer(newer)),
        }

        let (to, from, reply, part): (LinkEnd, LinkEnd, MailboxName, Part) =
            codec::decode_prefix(&mut body)?;
        if body.len() > part.body_max_bytes() {
            return Err(DecodeError::TooLarge);
        }

        // Only `Open` lacks the receiver's name for the link, and only `Close` may lack the
        // sender's.
        let is_receiver_valid = (to == LinkEnd::NONE) == (part == Part::Open);
        let is_sender_valid = from != LinkEnd::NONE || part == Part::Close;
        if !is_receiver_valid || !is_sender_valid {
            return Err(DecodeError::Malformed);
        }

        Ok(Self {
            to,
            from,
            reply,
            part,
            body: body.to_vec(),
        })
    }
}

impl Part {
    /// The longest body that a frame with this part may have.
    #[must_use]
    pub const fn body_max_bytes(self) -> usize {
        match self {
            Self::PairRequest(_) => PAIR_BODY_MAX_BYTES,
            Self::SessionRequest(_) | Self::Answer(_) => BODY_MAX_BYTES,
            Self::Open | Self::Opened | Self::Refuse(_) | Self::Close | Self::Ping | Self::Pong => {
                0
            }
        }
    }
}
