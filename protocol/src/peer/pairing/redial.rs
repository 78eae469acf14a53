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
    pub(crate) old_link: Option<Link>,
    pub(crate) addresses: Vec<String>,
}

impl Pairings {
    /// Handles a scanner's failed dial or request. If the pairing is by a counter code and has a
    /// try left, another dial is queued. Otherwise it ends. A pairing that has shown its words is
    /// not affected.
    pub fn on_unanswered(&mut self, tx: &mut Tx<'_>, id: InvitationId) {
        let Some(pairing) = self.pairings.get_mut(id) else {
            return;
        };
        if pairing.stage != PairingStage::Open {
            return;
        }

        let running = tx.now.running;
        let next_addresses = pairing
            .tries
            .as_mut()
            .and_then(|tries| tries.take_next_dial(running));
        let (Some(addresses), Some(tries)) = (next_addresses, &pairing.tries) else {
            let reason = pairing.unanswered_refusal();
            return self.end(tx, id, reason);
        };

        pairing.handshake = Handshake::ScannerDialsCounter(Box::new(tries.code.clone()));
        pairing.deadline = running + tries.timeout(running);
        pairing.attempt = None;
        self.redials.push(Redial {
            pairing: id,
            old_link: pairing.link.take(),
            addresses,
        });
        // A late answer to the previous try must not be taken for this one's.
        self.outbound_ids.retain(|_, owner| *owner != id);
    }

    /// Handles an unsigned refusal of a counter code. Another of the company's nodes may accept the
    /// code, so this remembers the refusal and moves on to the next try, or ends the pairing if
    /// none is left. Returns `false`, and does nothing, if this pairing makes no retries at all.
    pub(crate) fn retry_after_refusal(
        &mut self,
        tx: &mut Tx<'_>,
        id: InvitationId,
        refusal: Refusal,
    ) -> bool {
        let Some(tries) = self
            .pairings
            .get_mut(id)
            .and_then(|pairing| pairing.tries.as_mut())
        else {
            return false;
        };
        if tries.refusal != Some(Refusal::CounterBusy {}) {
            tries.refusal = Some(refusal);
        }

        self.on_unanswered(tx, id);
        true
    }

    /// Takes the dials that scanners have to make.
    pub(crate) fn take_redials(&mut self) -> Vec<Redial> {
        std::mem::take(&mut self.redials)
    }
}
