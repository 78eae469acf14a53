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
    peer::relationship::{Relationship, Side},
    step::{command::Mode, store::StoreResult, table::Key, tx::Tx},
    wire::{
        extras::{Admission, Clause},
        header::Hash,
        opening::six_words,
    },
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

/// How a relationship began. The row is written with the relationship, and deleted
/// once it is empty or the relationship is erased.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Arrival {
    /// The ask that is sent once the peer has acknowledged that we are paired.
    pub(crate) ask: Option<PlannedAsk>,
    pub(crate) by_code: Option<CodeArrival>,
    /// The six words of a pairing that a choice of an offer began, or a code of format 2. Nobody
    /// compared them.
    pub(crate) by_offer: Option<Vec<String>>,
}

/// What both sides keep of an opening.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct CodeArrival {
    /// The name of the counter code.
    pub(crate) name: [u8; 16],
    /// What the opening said of the customer's nonce.
    pub(crate) commitment: Hash,
    /// Her part of the six words. The company learns it when she first uses an invitation.
    pub(crate) nonce: Option<[u8; 32]>,
    /// The company's part, which it draws after her commitment and sends in its answer.
    pub(crate) salt: Option<[u8; 32]>,
    /// The first ask that the scanner received, which no rule answers.
    pub(crate) first_ask: Option<AskId>,
}

impl Coded for Arrival {}

/// The six words that both sides compare before a known customer is linked to an account. It is
/// empty while this side lacks a part of them.
pub(crate) fn receipt_words(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Vec<String>> {
    Ok(Arrival::load_or_default(tx, peer.id)?.words(peer))
}

/// Whether a relationship began with the opening of a counter code.
///
/// # Errors
/// A fault of the store.
pub fn came_by_code(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    Ok(Arrival::load_or_default(tx, peer.id)?.by_code.is_some())
}

impl Arrival {
    pub(crate) fn load_or_default(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Self> {
        Ok(tx.get(&Key::arrival(id))?.unwrap_or_default())
    }

    /// The row of a relationship that an opening began.
    pub(crate) fn by_code(by_code: CodeArrival) -> Self {
        Self {
            by_code: Some(by_code),
            ..Self::default()
        }
    }

    /// The words of [`receipt_words`].
    pub(crate) fn words(&self, peer: &Relationship) -> Vec<String> {
        if let Some(words) = &self.by_offer {
            return words.clone();
        }
        let Some(by_code) = &self.by_code else {
            return peer.derived_words();
        };
        let (Some(nonce), Some(salt)) = (&by_code.nonce, &by_code.salt) else {
            return Vec::new();
        };
        six_words(&peer.tag, nonce, salt)
            .words()
            .map(str::to_owned)
            .to_vec()
    }

    /// What this company has drawn for a customer who came by an opening, for its first entry.
    pub(crate) fn admission(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Admission>> {
        let by_code = Self::load_or_default(tx, peer.id)?.by_code;
        let drawn = peer.number.zip(by_code.and_then(|by_code| by_code.salt));
        Ok(drawn.map(|(number, salt)| Admission { number, salt }))
    }

    /// Stores what the company has drawn for us, from its answer to our opening. The caller saves
    /// `peer`.
    pub(crate) fn take_admission(
        tx: &mut Tx<'_>,
        peer: &mut Relationship,
        admission: Admission,
    ) -> StoreResult<()> {
        let mut arrival = Self::load_or_default(tx, peer.id)?;
        if let Some(by_code) = &mut arrival.by_code {
            by_code.salt = Some(admission.salt);
            peer.number = Some(admission.number);
            arrival.save(tx, peer.id);
        }
        Ok(())
    }

    /// Deletes a relationship's rows.
    pub(crate) fn erase(tx: &mut Tx<'_>, id: RelationshipId) {
        tx.delete(&Key::arrival(id));
        tx.delete(&Key::last_check_in(id));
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

    /// Whether this is a customer whose opening we have yet to answer.
    pub(crate) fn is_newcomer(&self, peer: &Relationship) -> bool {
        !peer.confirmed_here && peer.side == Side::Inviter && self.by_code.is_some()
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
