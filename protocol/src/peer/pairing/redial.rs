//! Dials again for a scanner whose try at a counter code has failed.

use super::{Pairings, state::Handshake};
use crate::{
    model::{
        id::{InvitationId, Link},
        refusal::Refusal,
    },
    step::{command::PairingStage, tx::Tx},
};

/// The next dial of a scanner, and the link that it gives up.
pub(crate) struct Redial {
    pub(crate) pairing: InvitationId,
    pub(crate) former: Option<Link>,
    pub(crate) addresses: Vec<String>,
}

impl Pairings {
    /// Handles a failed dial or request. A pairing that has not shown its words yet ends, unless a
    /// try is left.
    pub fn unanswered(&mut self, tx: &mut Tx<'_>, id: InvitationId) {
        let Some(pairing) = self
            .pairings
            .get_mut(id)
            .filter(|pairing| pairing.stage == PairingStage::Open)
        else {
            return;
        };

        let running = tx.now.running;
        let Some((addresses, tries)) = pairing
            .tries
            .as_mut()
            .and_then(|tries| Some((tries.next(running)?, tries)))
        else {
            let why = pairing.silence();
            return self.end(tx, id, why);
        };

        pairing.handshake = Handshake::ScannerDialsCounter(Box::new(tries.code.clone()));
        pairing.deadline = running + tries.patience(running);
        pairing.attempt = None;
        self.redials.push(Redial {
            pairing: id,
            former: pairing.link.take(),
            addresses,
        });
        // What comes late of the former try must not be taken for this one's.
        self.outbound_ids.retain(|_, its| *its != id);
    }

    /// Handles an unsigned refusal of a counter code, which another node may not give. Returns
    /// `false` if this pairing has no further tries.
    pub(crate) fn turned_away(&mut self, tx: &mut Tx<'_>, id: InvitationId, why: Refusal) -> bool {
        let Some(tries) = self
            .pairings
            .get_mut(id)
            .and_then(|pairing| pairing.tries.as_mut())
        else {
            return false;
        };
        if tries.refusal != Some(Refusal::CounterBusy {}) {
            tries.refusal = Some(why);
        }

        self.unanswered(tx, id);
        true
    }

    /// Takes the dials that scanners have to make.
    pub(crate) fn take_redials(&mut self) -> Vec<Redial> {
        std::mem::take(&mut self.redials)
    }
}
