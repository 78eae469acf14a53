//! What a relationship retains of the invitation or counter code with which it began.
//!
//! Most relationships have no such row.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{AskId, RelationshipId},
        path::Selector,
        purpose::Purpose,
        time::Timestamp,
    },
    peer::relationship::{PeerRef, Relationship, Side},
    step::{command::Mode, store::StoreResult, table::Key, tx::Tx},
    wire::extras::Clause,
};

/// A checked ask that has no peer yet. It holds the text of its terms, so a later change of them
/// does not touch it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlannedAsk {
    /// The fields that the company needs.
    pub required: Vec<Selector>,
    /// The fields that it would also like.
    pub optional: Vec<Selector>,
    /// What it wants them for.
    pub purpose: Purpose,
    /// Why it asks. It may be empty.
    pub reason: String,
    /// What the lender gets in return. It may be empty.
    pub benefit: String,
    /// When the grant is to end, if ever.
    pub until: Option<Timestamp>,
    /// How long the grant is to last from the moment of asking.
    pub duration: Option<Duration>,
    /// The mode that it asks for.
    pub mode: Mode,
    /// The company's own terms, if the ask brings any.
    pub clauses: Option<Vec<Clause>>,
}

/// How a relationship began. The row is written when the pairing's handshake finishes, and deleted
/// once it is empty or the relationship is erased.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Arrival {
    /// The ask that is sent once the peer has acknowledged that we are paired.
    pub(crate) ask: Option<PlannedAsk>,
    pub(crate) by_code: Option<CodeArrival>,
    /// The six words of a pairing that a choice of an offer began. Nobody compared them.
    pub(crate) by_offer: Option<Vec<String>>,
}

/// What both sides keep of a pairing by a counter code.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CodeArrival {
    /// The code's name.
    pub(crate) name: [u8; 16],
    /// The six words, which nobody compared during the pairing.
    pub(crate) words: Vec<String>,
    /// The first ask that the scanner received, which no rule answers.
    pub(crate) first_ask: Option<AskId>,
}

impl Coded for Arrival {}

/// The six words that a receipt and the counter show for a relationship.
pub(crate) fn receipt_words(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<String>> {
    let arrival = Arrival::load_or_default(tx, peer.id)?;
    let kept = arrival.by_code.map(|code| code.words).or(arrival.by_offer);
    Ok(kept.unwrap_or_else(|| peer.derived_words()))
}

impl Arrival {
    pub(crate) fn load_or_default(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::arrival(id))?.unwrap_or_default())
    }

    /// The relationships that began when we scanned a code.
    pub(crate) fn peers_from_code(
        tx: &Tx<'_>,
        code: &[u8; 16],
    ) -> StoreResult<Vec<RelationshipId>> {
        let rows = tx.scan_all::<PeerRef>(&Key::scanned_code(tx.invitation_tag(code)))?;
        Ok(rows.into_iter().map(|(_, PeerRef(id))| id).collect())
    }

    /// Adds a relationship to the index of the code that we scanned.
    pub(crate) fn index_scanned_code(tx: &mut Tx<'_>, code: &[u8; 16], id: RelationshipId) {
        tx.put(
            &Key::scanned_code(tx.invitation_tag(code)).join(id.as_bytes()),
            &PeerRef(id),
        );
    }

    /// Deletes a relationship's row, and its entry in the index of scanned codes.
    pub(crate) fn erase(tx: &mut Tx<'_>, id: RelationshipId) -> StoreResult<()> {
        if let Some(by_code) = Self::load_or_default(tx, id)?.by_code {
            tx.delete(&Key::scanned_code(tx.invitation_tag(&by_code.name)).join(id.as_bytes()));
        }
        tx.delete(&Key::arrival(id));
        tx.delete(&Key::last_check_in(id));
        Ok(())
    }

    /// Returns whether this is the first ask of a company whose counter code we scanned, and if so
    /// stores its id. No rule may answer that ask.
    pub(crate) fn mark_if_first_ask_of_code(
        tx: &mut Tx<'_>,
        peer: &Relationship,
        ask: AskId,
    ) -> StoreResult<bool> {
        let mut arrival = Self::load_or_default(tx, peer.id)?;
        let Some(by_code) = &mut arrival.by_code else {
            return Ok(false);
        };
        if by_code.first_ask.is_some() || peer.side != Side::Scanner {
            return Ok(false);
        }

        by_code.first_ask = Some(ask);
        arrival.save(tx, peer.id);
        Ok(true)
    }

    /// Whether our side has yet to confirm this pairing, and does so by itself once the peer has.
    /// That applies if the peer scanned our counter code, or if the choice of an offer began the
    /// pairing.
    pub(crate) fn confirms_automatically(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
        let arrival = Self::load_or_default(tx, peer.id)?;
        let scanned_our_code = peer.side == Side::Inviter && arrival.by_code.is_some();
        Ok(!peer.confirmed_here && (arrival.by_offer.is_some() || scanned_our_code))
    }

    /// Whether this is the seller that our person chose, so that our side confirms as soon as a
    /// session is open.
    pub(crate) fn is_chosen_seller(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
        Ok(peer.side == Side::Inviter
            && !peer.confirmed_here
            && Self::load_or_default(tx, peer.id)?.by_offer.is_some())
    }

    /// Writes the row, or deletes it if it is empty.
    pub(crate) fn save(&self, tx: &mut Tx<'_>, id: RelationshipId) {
        if *self == Self::default() {
            tx.delete(&Key::arrival(id));
        } else {
            tx.put(&Key::arrival(id), self);
        }
    }
}
