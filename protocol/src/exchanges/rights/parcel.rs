//! Transfers parcels, which hold the values that belong to a rights request.
//!
//! A parcel needs no grant, so it can be sent after the relationship has ended. The company sends
//! one with its answer to access or portability, and the person sends one with a rectification. The
//! sender stores all parts at once, and the receiver fetches them one at a time. After a restore
//! the receiver asks again for the part that it lacks.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

use super::{
    Contents, PATIENCE, Place, Request, RequestId, offer,
    rows::{self, ArrivedRow, PartRow, Slot},
};
use crate::{
    model::{
        codec::Coded,
        id::{LogId, RelationshipId},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines, LogLine, Names},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::gift,
    step::{
        command::PeerState,
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{extras::WithinLimits, statement::Open},
};

/// How long a parcel can be fetched. This allows for a long absence, or for fetching it again after
/// a restore.
const FETCHABLE: Duration = Duration::from_secs(366 * 86_400);

/// Asks for one part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fetch {
    /// The request that the parcel belongs to.
    pub request: RequestId,
    /// The part's index, from 0.
    pub part: u32,
}

/// The body of an entry whose payload is one part.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    /// The request that the parcel belongs to.
    pub request: RequestId,
    /// The part's index, from 0.
    pub part: u32,
    /// Whether the sender lacks the part, in which case there is no payload.
    pub gone: bool,
}

/// The progress of a parcel's transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Transfer {
    /// Parts are still being fetched.
    UnderWay,
    /// We hold the values back, because the peer's identity is in doubt.
    Held,
    /// All parts have been transferred.
    Complete,
    /// Some parts will never arrive.
    Lost,
}

impl Transfer {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// One parcel's row, on either side.
#[derive(Debug, Serialize, Deserialize)]
pub struct Parcel {
    relationship: RelationshipId,
    request: RequestId,
    is_incoming: bool,
    parts: u32,
    /// How many parts were received, or sent.
    passed: u32,
    /// The part that the peer waits for.
    wanted: Option<u32>,
    /// The entry that carried the last part.
    sent: Option<(LogId, u64)>,
    held_until: Option<Timestamp>,
    until: Timestamp,
    is_over: bool,
}

impl Coded for Parcel {}

/// Whether values are withheld from the peer. A closed relationship still gets the answers to its
/// requests.
pub(crate) fn is_withheld(peer: &Relationship) -> bool {
    if peer.state == PeerState::Closed {
        peer.frozen.is_some() || peer.is_doubted()
    } else {
        !peer.gets_values()
    }
}

/// Sends the parts that were held back from a peer, if it may have them now.
pub(crate) fn release(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    for parcel in Parcel::open_with(tx, peer.id)? {
        if parcel.wanted.is_some() {
            parcel.serve(tx, peer)?;
        }
    }
    Ok(())
}

/// Whether the payload of this entry of ours is a part of a parcel for this peer.
pub(crate) fn is_part(tx: &Tx<'_>, peer: RelationshipId, entry: (LogId, u64)) -> StoreResult<bool> {
    Ok(Parcel::open_with(tx, peer)?
        .iter()
        .any(|parcel| parcel.sent == Some(entry)))
}

/// Drops the in-flight parts when our log ends. The peer asks for them again.
pub(crate) fn recall(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    for mut parcel in Parcel::open_with(tx, peer)? {
        parcel.drop_payload(tx);
        parcel.wanted = None;
        parcel.held_until = None;
        parcel.save(tx);
    }
    Ok(())
}

impl Parcel {
    fn outgoing(request: &Request, parts: u32, until: Timestamp) -> Self {
        let (relationship, request) = request.key();
        Self {
            relationship,
            request,
            is_incoming: false,
            parts,
            passed: 0,
            wanted: None,
            sent: None,
            held_until: None,
            until,
            is_over: false,
        }
    }

    fn incoming(request: &Request, parts: u32, until: Timestamp) -> Self {
        Self {
            is_incoming: true,
            ..Self::outgoing(request, parts, until)
        }
    }

    /// Stores parts for the peer to fetch. Returns how many there are.
    pub(crate) fn pack(tx: &mut Tx<'_>, request: &Request, parts: Vec<Vec<u8>>) -> u32 {
        let mut count = 0;
        for part in parts {
            tx.put(&Slot::Outgoing.key(request.key(), count), &PartRow(part));
            count += 1;
        }
        if count > 0 {
            Self::outgoing(request, count, tx.wall().after(FETCHABLE)).save(tx);
        }
        count
    }

    /// Begins to fetch the parts that the peer has for us.
    pub(super) fn expect(
        tx: &mut Tx<'_>,
        peer: &Relationship,
        request: &Request,
        parts: u32,
    ) -> StepResult<()> {
        Self::incoming(request, parts, tx.wall().after(PATIENCE)).fetch(tx, peer)
    }

    /// Saves it, and asks the peer for the next part.
    fn fetch(self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        self.save(tx);
        let body = Fetch {
            request: self.request,
            part: self.passed,
        };
        offer(tx, peer, &body, None).map(drop)
    }

    /// Sends the part that the peer waits for, unless values are withheld from it.
    fn serve(mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        self.held_until = is_withheld(peer).then_some(Timestamp::NEVER);
        if self.held_until.is_none()
            && let Some(part) = self.wanted.take()
        {
            // A peer that asks again and again without acknowledging must not fill our disk.
            self.drop_payload(tx);
            let row: Option<PartRow> = tx.get(&Slot::Outgoing.key(self.key(), part))?;
            let body = Part {
                request: self.request,
                part,
                gone: row.is_none(),
            };
            let log = log::own(tx, peer)?.log;
            let payload = row.as_ref().map(|row| row.0.as_slice());
            self.sent = offer(tx, peer, &body, payload)?.map(|sequence| (log, sequence));
            self.passed = self.passed.max(part + 1);
        }

        self.save(tx);
        Ok(())
    }

    fn drop_payload(&mut self, tx: &mut Tx<'_>) {
        if let Some((log, sequence)) = self.sent.take() {
            log::drop_payload(tx, self.relationship.scope(log), sequence);
        }
    }

    /// Ends it, and shreds its parts or the key that opened them.
    pub(super) fn close(mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        self.drop_payload(tx);
        self.is_over = true;
        self.save(tx);
        Slot::Outgoing.shred(tx, self.key())?;
        Slot::Secret.shred(tx, self.key())
    }

    /// How far its transfer has come.
    pub(crate) fn transfer(&self) -> Transfer {
        match (self.is_over, self.wanted.is_some()) {
            (false, true) => Transfer::Held,
            _ if self.passed == self.parts => Transfer::Complete,
            (true, _) => Transfer::Lost,
            (false, false) => Transfer::UnderWay,
        }
    }

    /// Stores the next part. Returns whether it could be read.
    fn unpack(
        &self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        request: &Request,
        payload: &[u8],
    ) -> StepResult<bool> {
        if !request.is_ours {
            let Some(corrections) = Contents::read(payload) else {
                return Ok(false);
            };
            tx.put(&Slot::Corrections.key(self.key(), 0), &corrections);
            return Ok(true);
        }

        let binding = Place {
            tag: &peer.tag,
            request: self.request,
            part: self.passed,
        };
        let opened = rows::secret(tx, self.key())?
            .and_then(|secret| Contents::open(payload, secret, binding));
        let Some(Contents(items)) = opened else {
            return Ok(false);
        };

        let values = items
            .into_iter()
            .map(|item| (item.path, item.pseudonym, item.value));
        let paths = gift::keep_answer(tx, peer, self.request.into(), values.collect())?;
        tx.put(
            &Slot::Arrived.key(self.key(), self.passed),
            &ArrivedRow(paths),
        );
        Ok(true)
    }
}

impl Case for Parcel {
    type Id = RequestId;
    const TYPE: u16 = 4;
    const OUTLIVES: bool = true;

    fn key(&self) -> (RelationshipId, RequestId) {
        (self.relationship, self.request)
    }

    /// People only see the id of its request.
    fn show_as(&mut self, _: RequestId) {}

    fn is_ours(&self) -> bool {
        self.is_incoming
    }

    fn is_over(&self) -> bool {
        self.is_over
    }

    fn is_settled(&self) -> bool {
        self.is_over || (!self.is_incoming && self.wanted.is_none())
    }

    fn not_found(id: &str) -> Refusal {
        Request::not_found(id)
    }

    fn due(&self) -> Option<Timestamp> {
        Some(
            self.held_until
                .map_or(self.until, |held| held.min(self.until)),
        )
    }

    fn overdue(self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        if tx.wall() < self.until {
            return self.serve(tx, peer);
        }
        if !self.is_settled() {
            // One more exchange lets the two sides stop dialling each other.
            tx.touch(peer.id);
        }
        Ok(self.close(tx)?)
    }

    fn state(&self) -> Vec<(u16, u32)> {
        Vec::new()
    }

    fn resume(self, _: Option<&Open>, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        if self.is_incoming && !self.is_over {
            self.fetch(tx, peer)
        } else {
            Ok(())
        }
    }

    fn agrees_with(&self, theirs: &Self) -> bool {
        self.parts == theirs.parts && (self.is_over || theirs.wanted.is_some())
    }
}

impl WithinLimits for Fetch {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl EntryHandler for Fetch {
    type Row = ();
    const LINES: Lines = &[("log-right-fetch", &["id"])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn allowed(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let Self { request, part } = *entry.body();
        if let Some(mut parcel) = Parcel::find(tx, peer.id, request)?
            && !parcel.is_incoming
            && !parcel.is_over
            && part < parcel.parts
        {
            parcel.wanted = Some(part);
            return parcel.serve(tx, peer);
        }

        let body = Part {
            request,
            part,
            gone: true,
        };
        offer(tx, peer, &body, None).map(drop)
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        Request::line(names, "log-right-fetch", self.request)
    }
}

impl WithinLimits for Part {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl EntryHandler for Part {
    type Row = (Request, Parcel);
    const LINES: Lines = &[
        ("log-right-part", &["id"]),
        ("log-right-part-gone", &["id"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    /// Only the part that we are waiting for is accepted. Otherwise a company that the person has
    /// left could keep writing records here.
    fn allowed(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Self::Row>> {
        let parcel = Parcel::find(tx, peer.id, self.request)?;
        let awaited = parcel
            .filter(|parcel| parcel.is_incoming && !parcel.is_over && parcel.passed == self.part);
        Ok(Request::find(tx, peer.id, self.request)?.zip(awaited))
    }

    fn apply(
        entry: &Authorized<Self>,
        row: Self::Row,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let (request, mut parcel) = row;
        let is_read = match entry.payload() {
            _ if entry.body().gone => false,
            Some(payload) => parcel.unpack(tx, peer, &request, payload)?,
            // The sender withheld it, for example because it froze the relationship.
            None => return Ok(()),
        };
        parcel.passed += u32::from(is_read);
        if is_read && parcel.passed < parcel.parts {
            return parcel.fetch(tx, peer);
        }

        let event = if is_read {
            "right_data_arrived"
        } else {
            "right_data_lost"
        };
        watch_event::of_case(tx, peer, event, request.shown);
        Ok(parcel.close(tx)?)
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        let id = if self.gone {
            "log-right-part-gone"
        } else {
            "log-right-part"
        };
        Request::line(names, id, self.request)
    }
}
