//! Reads the bodies that an earlier program wrote under a long header (`docs/protocol/core.md` §9.1).
//!
//! Two kinds had another layout then, under the same number and version. What no longer exists gets
//! a number of its own, so that it stays in the history and is never applied.

use crate::{
    model::codec::{Coded, DecodeError},
    wire::{body::WireBody, doubt::Doubt, header::Header, kind::EntryKind, preview::CheckedIn},
};

/// A check-in that repeated a preview, before codes had cards.
pub(crate) const CHECK_IN: u16 = 0x8000 | CheckedIn::KIND;
/// The notice that a pause after a restore had begun or ended.
pub(crate) const PAUSE: u16 = 0x8000 | Doubt::KIND;
/// All of them.
pub(crate) const KINDS: [u16; 2] = [CHECK_IN, PAUSE];

impl WireBody {
    /// Decodes the opened body of the entry with this header.
    pub(crate) fn decode_under(header: &Header, plain: &[u8]) -> Result<Self, DecodeError> {
        let mut body = Self::decode(plain)?;
        if header.long.is_none() {
            return Ok(body);
        }

        // A doubt's case follows its version. The cases were lifted, rival, paused and contested.
        match (body.kind, body.bytes.get_mut(2)) {
            (CheckedIn::KIND, _) => body.kind = CHECK_IN,
            (Doubt::KIND, Some(case @ 1)) => *case = Doubt::Rival as u8,
            (Doubt::KIND, Some(case @ 3)) => *case = Doubt::Contested as u8,
            (Doubt::KIND, _) => body.kind = PAUSE,
            _ => {}
        }
        Ok(body)
    }
}
