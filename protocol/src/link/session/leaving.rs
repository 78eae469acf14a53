//! Chooses the sessions that a full company ends, and seals their dismissals.

use std::{cmp::Reverse, collections::BTreeSet, time::Duration};

use allod_crypto::MessageKind;

use super::{Session, Sessions};
use crate::{
    model::{
        codec::Coded,
        id::{OutboundId, RelationshipId},
        limits::{SESSIONS_KEPT, SESSIONS_MAX},
    },
    step::{effect::SessionRef, store::StoreResult, tx::Tx},
    wire::{dismissal::Dismissal, session::SessionRequest},
};

/// A session without a message for this long is idle. An older peer must be let go well within the
/// ten seconds below which it counts a connection as brief.
const IDLE_AFTER: Duration = Duration::from_secs(2);

/// What kind of peer a session has. A full company ends sessions in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Guest {
    /// It returns when it is told to.
    Visitor,
    /// The same, but a value is read live, which needs a connection.
    ReadLive,
    /// Its program does not read dismissals. It calls again at once, unless its connection was
    /// brief.
    Older,
    /// It is pairing, and is never let go.
    Pairing,
}

/// A session's state in this.
#[derive(Debug, Default)]
pub(super) struct Leaving {
    /// Our pending request is a dismissal.
    pub(super) is_told: bool,
    /// The kind of its peer as of our message at this time. Whatever changes it causes another
    /// message.
    guest: Option<(Duration, Guest)>,
}

impl Session {
    fn stays(&self) -> bool {
        self.proved && !self.leaving.is_told
    }
}

impl Sessions {
    /// How many more sessions have to end: those beyond [`SESSIONS_KEPT`], or one for each of the
    /// protected `links` beyond [`SESSIONS_MAX`]. People who compare the words of a pairing have a
    /// link and no session.
    #[must_use]
    pub(crate) fn surplus(&self, links: usize) -> usize {
        if self.live.len() <= SESSIONS_KEPT && links <= SESSIONS_MAX {
            return 0;
        }

        let staying = self.live.values().filter(|session| session.stays()).count();
        let ending = self
            .live
            .values()
            .filter(|session| session.leaving.is_told)
            .count();
        staying
            .saturating_sub(SESSIONS_KEPT)
            .max(links.saturating_sub(SESSIONS_MAX + ending))
    }

    /// Leaves each peer two proved sessions, as nodes have that dialled each other. A full company
    /// does this before it sends anybody away.
    pub(crate) fn drop_spares(&mut self) {
        let mut has_spare = BTreeSet::new();
        let spares = self
            .live
            .iter()
            .filter(|(id, session)| session.proved && self.is_spare(**id));
        let further = spares.filter(|(_, session)| !has_spare.insert(session.relationship));
        Vec::from_iter(further.map(|(id, _)| *id))
            .into_iter()
            .for_each(|id| self.remove(id));
    }

    /// The surplus sessions that can end now. The others have to become idle first.
    ///
    /// Of visitors, the longest idle go. Of older peers the newest go, since each other one would
    /// be back at once.
    pub(crate) fn next_to_leave(
        &mut self,
        surplus: usize,
        running: Duration,
        guest_of: impl Fn(RelationshipId) -> StoreResult<Guest>,
    ) -> StoreResult<Vec<(SessionRef, RelationshipId, Guest)>> {
        let mut all = Vec::new();
        for (peer, id) in &self.newest {
            let Some(session) = self
                .live
                .get_mut(id)
                .filter(|session| session.stays() && !session.resuming)
            else {
                continue;
            };

            let guest = match session.leaving.guest {
                Some((at, guest)) if at == session.renewed => guest,
                _ => {
                    session
                        .leaving
                        .guest
                        .insert((session.renewed, guest_of(*peer)?))
                        .1
                }
            };
            let came = (guest == Guest::Older).then_some(Reverse(session.since));
            let is_idle =
                !session.under_way && !session.wanted && running >= session.renewed + IDLE_AFTER;
            all.push((
                (guest, came, session.renewed),
                (is_idle && guest != Guest::Pairing).then_some((*id, *peer)),
            ));
        }

        all.sort_by_key(|(rank, _)| *rank);
        let first = all.into_iter().take(surplus);
        Ok(first
            .filter_map(|((guest, ..), idle)| idle.map(|(id, peer)| (id, peer, guest)))
            .collect())
    }

    /// Seals a dismissal as the session's next request.
    pub(crate) fn dismiss(
        &mut self,
        tx: &mut Tx<'_>,
        id: SessionRef,
        dismissal: Dismissal,
        outbound_id: OutboundId,
    ) -> Option<Vec<u8>> {
        let session = self.live.get_mut(&id)?;
        let counter = session.counter;
        session.counter += 1;
        session.under_way = true;
        session.leaving.is_told = true;
        self.requests.insert(outbound_id, (id, counter));
        let sealed =
            session
                .keys
                .seal_message(counter, MessageKind::Request, &dismissal.to_bytes(), tx.rng);

        Some(
            SessionRequest::Sealed {
                session: id.id,
                counter,
                sealed,
            }
            .encode(),
        )
    }

    /// Called after an answer. Returns the peer if that answered a dismissal, and neither side has
    /// more to say.
    pub(crate) fn take_leaving(&mut self, id: SessionRef) -> Option<RelationshipId> {
        let session = self.live.get_mut(&id)?;
        (std::mem::take(&mut session.leaving.is_told) && !session.wanted)
            .then_some(session.relationship)
    }
}
