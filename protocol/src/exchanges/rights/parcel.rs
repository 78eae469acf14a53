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
    Contents, DIALLING_GRACE, PartBinding, Request, RequestId, append_if_possible,
    rows::{self, ArrivedRow, AuxiliaryRows, PartRow},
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
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::gift,
    step::{
        command::{EventKind, PeerState},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{extras::WithinLimits, statement::OpenCase},
};

/// How long a parcel can be fetched. This allows for a long absence, or for fetching it again after
/// a restore.
const FETCHABLE_FOR: Duration = Duration::from_secs(366 * 86_400);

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

/// The state of one parcel's transfer, on either side. The sender creates it when it stores the
/// parts, and the receiver when it begins to fetch them. It is deleted with its request.
#[derive(Debug, Serialize, Deserialize)]
pub struct Parcel {
    relationship: RelationshipId,
    request: RequestId,
    is_incoming: bool,
    parts: u32,
    /// How many parts were received, or sent.
    transferred: u32,
    /// The part that the peer waits for.
    requested_part: Option<u32>,
    /// The entry that carried the last part.
    sent: Option<(LogId, u64)>,
    /// `Some(Timestamp::NEVER)` while `requested_part` is withheld from the peer.
    held_until: Option<Timestamp>,
    /// When the parcel is closed, whether it is complete or not.
    until: Timestamp,
    is_over: bool,
}

impl Coded for Parcel {}

/// Whether the values of a parcel must be held back from this peer for now, for example because the
/// relationship is frozen. Being closed is no reason: a closed
/// relationship still gets the answers to its requests.
pub(crate) fn is_withheld(peer: &Relationship) -> bool {
    if peer.state == PeerState::Closed {
        peer.frozen.is_some()
    } else {
        !peer.may_receive_values()
    }
}

/// Sends the parts that were held back from a peer, if it may have them now.
pub(crate) fn send_withheld_parts(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    for parcel in Parcel::load_open_with(tx, peer.id)? {
        if parcel.requested_part.is_some() {
            parcel.send_requested_part(tx, peer)?;
        }
    }
    Ok(())
}

/// Whether the payload of this entry of ours is a part of a parcel for this peer.
pub(crate) fn is_part_entry(
    tx: &Tx<'_>,
    peer: RelationshipId,
    entry: (LogId, u64),
) -> StoreResult<bool> {
    Ok(Parcel::load_open_with(tx, peer)?
        .iter()
        .any(|parcel| parcel.sent == Some(entry)))
}

/// Drops the in-flight parts when our log ends. The peer asks for them again.
pub(crate) fn drop_parts_in_flight(tx: &mut Tx<'_>, peer: RelationshipId) -> StoreResult<()> {
    for mut parcel in Parcel::load_open_with(tx, peer)? {
        parcel.drop_payload(tx);
        parcel.requested_part = None;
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
            transferred: 0,
            requested_part: None,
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
    pub(crate) fn store_outgoing(tx: &mut Tx<'_>, request: &Request, parts: Vec<Vec<u8>>) -> u32 {
        let mut count = 0;
        for part in parts {
            tx.put(
                &AuxiliaryRows::Outgoing.key(request.key(), count),
                &PartRow(part),
            );
            count += 1;
        }
        if count > 0 {
            Self::outgoing(request, count, tx.wall().after(FETCHABLE_FOR)).save(tx);
        }
        count
    }

    /// Begins to fetch the parts that the peer has for us.
    pub(super) fn begin_fetching(
        tx: &mut Tx<'_>,
        peer: &Relationship,
        request: &Request,
        parts: u32,
    ) -> StepResult<()> {
        Self::incoming(request, parts, tx.wall().after(DIALLING_GRACE)).fetch_next(tx, peer)
    }

    /// Saves it, and asks the peer for the next part.
    fn fetch_next(self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        self.save(tx);
        let body = Fetch {
            request: self.request,
            part: self.transferred,
        };
        append_if_possible(tx, peer, &body, None).map(drop)
    }

    /// Sends the part that the peer waits for, unless values are withheld from it.
    fn send_requested_part(mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        self.held_until = is_withheld(peer).then_some(Timestamp::NEVER);
        if self.held_until.is_none()
            && let Some(part) = self.requested_part.take()
        {
            // A peer that asks again and again without acknowledging must not fill our disk.
            self.drop_payload(tx);
            let row: Option<PartRow> = tx.get(&AuxiliaryRows::Outgoing.key(self.key(), part))?;
            let body = Part {
                request: self.request,
                part,
                gone: row.is_none(),
            };
            let log = log::load_own(tx, peer)?.log;
            let payload = row.as_ref().map(|row| row.0.as_slice());
            self.sent =
                append_if_possible(tx, peer, &body, payload)?.map(|sequence| (log, sequence));
            self.transferred = self.transferred.max(part + 1);
        }

        self.save(tx);
        Ok(())
    }

    /// Drops the payload of the entry that carried the last part, so that it is not sent again. The
    /// caller saves the parcel.
    fn drop_payload(&mut self, tx: &mut Tx<'_>) {
        if let Some((log, sequence)) = self.sent.take() {
            log::drop_payload(tx, self.relationship.scope(log), sequence);
        }
    }

    /// Ends the transfer, and shreds the stored parts or the secret key that opened them.
    pub(super) fn close(mut self, tx: &mut Tx<'_>) -> StoreResult<()> {
        self.drop_payload(tx);
        self.is_over = true;
        self.save(tx);
        AuxiliaryRows::Outgoing.shred(tx, self.key())?;
        AuxiliaryRows::Secret.shred(tx, self.key())
    }

    /// How far its transfer has come.
    pub(crate) fn progress(&self) -> Transfer {
        match (self.is_over, self.requested_part.is_some()) {
            (false, true) => Transfer::Held,
            _ if self.transferred == self.parts => Transfer::Complete,
            (true, _) => Transfer::Lost,
            (false, false) => Transfer::UnderWay,
        }
    }

    /// Stores the next part that arrived: a company keeps a customer's corrections for later, and a
    /// person writes the values of an answer into their records. Returns `false` if the part cannot
    /// be decrypted or decoded.
    fn store_part(
        &self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        request: &Request,
        payload: &[u8],
    ) -> StepResult<bool> {
        if !request.is_ours {
            let Some(corrections) = Contents::decode_checked(payload) else {
                return Ok(false);
            };
            tx.put(&AuxiliaryRows::Corrections.key(self.key(), 0), &corrections);
            return Ok(true);
        }

        let binding = PartBinding {
            tag: &peer.tag,
            request: self.request,
            part: self.transferred,
        };
        let opened = rows::load_secret(tx, self.key())?
            .and_then(|secret| Contents::open(payload, secret, binding));
        let Some(Contents(items)) = opened else {
            return Ok(false);
        };

        let values = items
            .into_iter()
            .map(|item| (item.path, item.pseudonym, item.value));
        let paths = gift::store_answer(tx, peer, self.request.into(), values.collect())?;
        tx.put(
            &AuxiliaryRows::Arrived.key(self.key(), self.transferred),
            &ArrivedRow(paths),
        );
        Ok(true)
    }
}

impl Case for Parcel {
    type Id = RequestId;
    const TYPE: u16 = 4;
    const OUTLIVES_RELATIONSHIP: bool = true;

    fn key(&self) -> (RelationshipId, RequestId) {
        (self.relationship, self.request)
    }

    /// People only see the id of its request.
    fn set_shown_id(&mut self, _: RequestId) {}

    fn is_ours(&self) -> bool {
        self.is_incoming
    }

    fn is_over(&self) -> bool {
        self.is_over
    }

    /// Whether we need no further contact for this parcel. A sender needs none unless it owes the
    /// peer a part.
    fn is_settled(&self) -> bool {
        self.is_over || (!self.is_incoming && self.requested_part.is_none())
    }

    fn not_found(id: &str) -> Refusal {
        Request::not_found(id)
    }

    fn deadline(&self) -> Option<Timestamp> {
        Some(
            self.held_until
                .map_or(self.until, |held| held.min(self.until)),
        )
    }

    /// Closes the parcel if its time is over. At an earlier deadline, retries the part that was
    /// withheld.
    fn on_deadline(self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        if tx.wall() < self.until {
            return self.send_requested_part(tx, peer);
        }
        if !self.is_settled() {
            // One more exchange lets the two sides stop dialling each other.
            tx.note_has_news(peer.id);
        }
        Ok(self.close(tx)?)
    }

    fn stated_state(&self) -> Vec<(u16, u32)> {
        Vec::new()
    }

    /// After a restore, the receiver asks again for the part that it lacks.
    fn reconcile(
        self,
        _: Option<&OpenCase>,
        peer: &Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        if self.is_incoming && !self.is_over {
            self.fetch_next(tx, peer)
        } else {
            Ok(())
        }
    }

    fn agrees_with(&self, theirs: &Self) -> bool {
        self.parts == theirs.parts && (self.is_over || theirs.requested_part.is_some())
    }
}

impl WithinLimits for Fetch {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl EntryHandler for Fetch {
    type Row = ();
    const LINES: LogMessages = &[("log-right-fetch", &["id"])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn authorize(&self, _: &Tx<'_>, _: &Relationship) -> StoreResult<Option<()>> {
        Ok(Some(()))
    }

    /// Sends the part of a parcel that the peer asks for, or answers that we don't have it.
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
            parcel.requested_part = Some(part);
            return parcel.send_requested_part(tx, peer);
        }

        let body = Part {
            request,
            part,
            gone: true,
        };
        append_if_possible(tx, peer, &body, None).map(drop)
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        Request::log_line(names, "log-right-fetch", self.request)
    }
}

impl WithinLimits for Part {
    fn is_within_limits(&self) -> bool {
        true
    }
}

impl EntryHandler for Part {
    type Row = (Request, Parcel);
    const LINES: LogMessages = &[
        ("log-right-part", &["id"]),
        ("log-right-part-gone", &["id"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    /// Only the part that we are waiting for is accepted. Otherwise a company that the person has
    /// left could keep writing records here.
    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Self::Row>> {
        let parcel = Parcel::find(tx, peer.id, self.request)?;
        let awaited = parcel.filter(|parcel| {
            parcel.is_incoming && !parcel.is_over && parcel.transferred == self.part
        });
        Ok(Request::find(tx, peer.id, self.request)?.zip(awaited))
    }

    /// Stores the part that arrived, and asks for the next. The parcel is closed after the last
    /// part, or as soon as one is missing or unreadable.
    fn apply(
        entry: &Authorized<Self>,
        row: Self::Row,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let (request, mut parcel) = row;
        let is_read = match entry.payload() {
            _ if entry.body().gone => false,
            Some(payload) => parcel.store_part(tx, peer, &request, payload)?,
            // The sender withheld it, for example because it froze the relationship.
            None => return Ok(()),
        };
        parcel.transferred += u32::from(is_read);
        if is_read && parcel.transferred < parcel.parts {
            return parcel.fetch_next(tx, peer);
        }

        let event = if is_read {
            EventKind::RightDataArrived
        } else {
            EventKind::RightDataLost
        };
        watch_event::emit_for_case(tx, peer, event, request.shown_id);
        Ok(parcel.close(tx)?)
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let id = if self.gone {
            "log-right-part-gone"
        } else {
            "log-right-part"
        };
        Request::log_line(names, id, self.request)
    }
}
