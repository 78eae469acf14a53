//! A scanner's further tries at a counter code, whose ways may lead to several nodes of one company.
//!
//! The first dial takes all addresses, and the first node to connect wins. If that one is busy, lacks the code or falls
//! silent, each host and port is dialled alone. A single address is tried several times too, since a name or a load
//! balancer may lead to another node each time.

use std::time::Duration;

use allod_crypto::pairing::CounterCode;

use super::{Pairings, STEP_DEADLINE, state::Handshake};
use crate::{
    model::{
        address::{by_place, multiaddr},
        id::{InvitationId, Link},
        refusal::Refusal,
    },
    step::{command::PairingStage, tx::Tx},
};

/// How long a dial or a `Fetch` may take while another try is left.
const PATIENCE: Duration = Duration::from_secs(5);
/// No try begins later than this after the scan, so that the last one ends before a caller stops waiting.
const TRYING: Duration = Duration::from_secs(25);
/// The fewest tries after the first.
const FURTHER_MIN: usize = 4;

/// What is left to try.
pub(super) struct Tries {
    code: CounterCode,
    /// The addresses of each further dial, the next one last. They count once some node has connected.
    alone: Vec<Vec<String>>,
    /// The one repetition of a first dial that reached nobody. A code with boxes has had those as its second chance.
    again: Option<Vec<String>>,
    has_connected: bool,
    until: Duration,
    /// What a node has answered. `CounterBusy` stays, since it shows that the code is good.
    pub(super) refusal: Option<Refusal>,
}

/// The next dial of a scanner, and the link that it gives up.
pub(crate) struct Redial {
    pub(crate) pairing: InvitationId,
    pub(crate) former: Option<Link>,
    pub(crate) addresses: Vec<String>,
}

impl Tries {
    /// Also returns the addresses of the first dial. They begin at a place that `drawn` picks, so that the scanners of
    /// one code spread over its nodes.
    pub(super) fn new(code: &CounterCode, drawn: u8, running: Duration) -> (Self, Vec<String>) {
        let mut places = by_place(&Vec::from_iter(code.addresses().iter().map(multiaddr)));
        let start = usize::from(drawn) % places.len().max(1);
        places.rotate_left(start);
        // The first place has probably answered the first dial, so it comes last.
        let mut alone = Vec::from_iter(places.iter().cycle().skip(1).take(places.len().max(FURTHER_MIN)).cloned());
        alone.reverse();
        let (first, until) = (places.concat(), running + TRYING);
        let again = code.boxes().is_empty().then(|| first.clone());
        (Self { code: code.clone(), alone, again, has_connected: false, until, refusal: None }, first)
    }

    /// Notes a connection, and returns how long its `Fetch` may take.
    pub(super) fn connected(&mut self, running: Duration) -> Duration {
        self.has_connected = true;
        self.patience(running)
    }

    fn patience(&self, running: Duration) -> Duration {
        let has_more = self.has_connected && !self.alone.is_empty() && running + PATIENCE < self.until;
        if has_more { PATIENCE } else { STEP_DEADLINE }
    }

    fn next(&mut self, running: Duration) -> Option<Vec<String>> {
        if self.has_connected { self.alone.pop() } else { self.again.take() }.filter(|_| running < self.until)
    }
}

impl Pairings {
    /// Handles a failed dial or request. A pairing that has not shown its words yet ends, unless a try is left.
    pub fn unanswered(&mut self, tx: &mut Tx<'_>, id: InvitationId) {
        let Some(pairing) = self.pairings.get_mut(id).filter(|pairing| pairing.stage == PairingStage::Open) else {
            return;
        };
        let running = tx.now.running;
        let Some((addresses, tries)) = pairing.tries.as_mut().and_then(|tries| Some((tries.next(running)?, tries)))
        else {
            let why = pairing.silence();
            return self.end(tx, id, why);
        };
        pairing.handshake = Handshake::ScannerDialsCounter(Box::new(tries.code.clone()));
        (pairing.deadline, pairing.attempt) = (running + tries.patience(running), None);
        self.redials.push(Redial { pairing: id, former: pairing.link.take(), addresses });
        // What comes late of the former try must not be taken for this one's.
        self.outbound_ids.retain(|_, its| *its != id);
    }

    /// Handles an unsigned refusal of a counter code, which another node may not give. Returns `false` if this pairing
    /// has no further tries.
    pub(crate) fn turned_away(&mut self, tx: &mut Tx<'_>, id: InvitationId, why: Refusal) -> bool {
        let Some(tries) = self.pairings.get_mut(id).and_then(|pairing| pairing.tries.as_mut()) else { return false };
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
