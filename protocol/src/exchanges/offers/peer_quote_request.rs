//! A quote request at a connected company, with its quotes. Both sides store this row, and delete
//! it when the quote request ends.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::entries::{Offered, QuoteRequestEnded, QuoteRequestPayload, QuoteRequestSent};
use crate::{
    model::{
        codec::Coded,
        id::{LogId, RelationshipId},
        refusal::Refusal,
        relay::QuoteRequestId,
        time::Timestamp,
    },
    peer::{
        capabilities::ignore_peer_too_old,
        case::{Case, CaseTable},
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogMessages},
        log,
        relationship::Relationship,
        subject, watch_event,
    },
    step::{
        command::EventKind,
        job::Job,
        store::StoreResult,
        tx::{Misbehaviour, StepResult, Tx},
    },
    wire::{
        extras::{Clause, WithinLimits},
        post::Need,
        statement::OpenCase,
    },
};

/// The most quote requests that a person has open at one company.
const OPEN_MAX: usize = 16;
/// A company retains the row a little past the last day, since its clock may be ahead.
const GRACE: Duration = Duration::from_secs(86_400);
/// The most rows that a company admits. It is more than [`OPEN_MAX`] because of [`GRACE`].
const STORED_MAX: usize = 3 * OPEN_MAX;

/// A quote request at one connected company, as either side stores it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PeerQuoteRequest {
    pub(crate) relationship: RelationshipId,
    id: QuoteRequestId,
    pub(super) shown_id: QuoteRequestId,
    /// Our entry that carried it, if we are the person.
    pub(crate) entry: Option<(LogId, u64)>,
    pub(super) at: Timestamp,
    pub(crate) need: Need,
    pub(crate) terms: Vec<Clause>,
    pub(crate) quotes: Vec<Offered>,
    /// How many quotes the company has made, withdrawn ones included.
    pub(super) quote_count: u8,
}

impl Coded for PeerQuoteRequest {}

impl PeerQuoteRequest {
    /// A quote request's thirty days, the rest of its last one, and a day for a clock that is
    /// behind.
    pub(super) const LIFETIME_MAX: Duration = Duration::from_secs(32 * 86_400);

    fn new(
        peer: &Relationship,
        id: QuoteRequestId,
        at: Timestamp,
        need: Need,
        terms: Vec<Clause>,
    ) -> Self {
        Self {
            relationship: peer.id,
            id,
            shown_id: id,
            entry: None,
            at,
            need,
            terms,
            quotes: Vec::new(),
            quote_count: 0,
        }
    }

    /// Sends a quote request to a connected company under a fresh id, stores it, and returns the
    /// id. Refuses if too many are open at that company.
    pub(crate) fn send(
        tx: &mut Tx<'_>,
        peer: &Relationship,
        need: Need,
        terms: Vec<Clause>,
    ) -> StepResult<QuoteRequestId> {
        if Self::load_open_with(tx, peer.id)?.len() >= OPEN_MAX {
            let peer = peer.petname.clone();
            let verb = "quote list".to_owned();
            return Err(Refusal::TooManyCases {
                peer,
                most: OPEN_MAX as u64,
                verb,
            }
            .into());
        }

        let id = QuoteRequestId::random(tx.rng);
        let Need {
            category,
            area,
            last_day,
            tells,
            says,
        } = need.clone();
        let body = QuoteRequestSent {
            quote_request: id,
            category,
            area,
            last_day,
            terms: terms.clone(),
        };
        let sequence = log::append(
            tx,
            peer,
            &body,
            Some(&QuoteRequestPayload { tells, says }.encode()),
        )?;
        let entry = Some((log::load_own(tx, peer)?.log, sequence));
        Self {
            entry,
            ..Self::new(peer, id, tx.wall(), need, terms)
        }
        .insert(tx)?;
        Ok(id)
    }

    /// Loads those of these quote requests that are still open.
    pub(crate) fn load_open(
        tx: &Tx<'_>,
        ids: &[(RelationshipId, QuoteRequestId)],
    ) -> StoreResult<Vec<Self>> {
        ids.iter()
            .filter_map(|(peer, id)| Self::find(tx, *peer, *id).transpose())
            .collect()
    }

    /// Whether the payload of this entry of ours belongs to an open quote request at this peer.
    pub(crate) fn is_open_quote_request_entry(
        tx: &Tx<'_>,
        peer: RelationshipId,
        entry: (LogId, u64),
    ) -> StoreResult<bool> {
        Ok(Self::load_open_with(tx, peer)?
            .iter()
            .any(|quote_request| quote_request.entry == Some(entry)))
    }

    /// Ends our quote request, and notifies the company.
    pub(crate) fn end(self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        if peer.may_notify() {
            ignore_peer_too_old(log::append(
                tx,
                peer,
                &QuoteRequestEnded {
                    quote_request: self.id,
                },
                None,
            ))?;
        }
        Ok(self.remove(tx)?)
    }

    /// Deletes the row. The quote request's payload is no longer sent, and a company shreds it.
    pub(super) fn remove(self, tx: &mut Tx<'_>) -> StoreResult<()> {
        self.drop_payload(tx);
        let key = Self::key_prefix(CaseTable::Open)
            .join(self.relationship.as_bytes())
            .join(self.id.as_bytes());
        tx.delete(&key);
        tx.delete(&Self::key_prefix(CaseTable::Ids).join(self.shown_id.as_bytes()));
        // `tells` and `says` are the personal data: computed answers, and the description.
        let has_no_payload = self.need.tells.is_empty() && self.need.says.is_empty();
        if self.is_ours() || has_no_payload {
            Ok(())
        } else {
            Job::schedule_reseal(tx, key.bucket())
        }
    }

    /// Drops the payload of our entry that carried this quote request, so that it is not sent
    /// again.
    fn drop_payload(&self, tx: &mut Tx<'_>) {
        if let Some((log, sequence)) = self.entry {
            log::drop_payload(tx, self.relationship.scope(log), sequence);
        }
    }
}

impl Case for PeerQuoteRequest {
    type Id = QuoteRequestId;
    const TYPE: u16 = 7;
    const OUTLIVES_RELATIONSHIP: bool = false;
    const DEADLINE_CAN_CHANGE: bool = false;

    fn key(&self) -> (RelationshipId, QuoteRequestId) {
        (self.relationship, self.id)
    }

    fn set_shown_id(&mut self, id: QuoteRequestId) {
        self.shown_id = id;
    }

    fn is_ours(&self) -> bool {
        self.entry.is_some()
    }

    fn is_over(&self) -> bool {
        false
    }

    fn not_found(id: &str) -> Refusal {
        Refusal::NoSuchCase {
            id: id.to_owned(),
            verb: "quote received".to_owned(),
        }
    }

    /// When the quote request is deleted. A company caps the end that the customer gave, and adds a
    /// day in case its own clock is ahead.
    fn deadline(&self) -> Option<Timestamp> {
        let until = self.need.until();
        Some(if self.is_ours() {
            until
        } else {
            until.min(self.at.after(Self::LIFETIME_MAX)).after(GRACE)
        })
    }

    fn on_deadline(self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        if self.is_ours() {
            self.end(tx, peer)
        } else {
            Ok(self.remove(tx)?)
        }
    }

    fn stated_state(&self) -> Vec<(u16, u32)> {
        Vec::new()
    }

    /// Reconciles the quote request after a restore. If both sides know it, the user's side drops
    /// its quotes and the company resends them. If only one side knows it, it is deleted: the user
    /// may have closed it since the backup, and a restored company gets none of their data for some
    /// days.
    fn reconcile(
        mut self,
        theirs: Option<&OpenCase>,
        peer: &Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        if theirs.is_none() {
            return Ok(self.remove(tx)?);
        }

        if !self.is_ours() {
            for quote in &self.quotes {
                log::append(tx, peer, quote, None)?;
            }
            return Ok(());
        }

        self.drop_payload(tx);
        self.quotes.clear();
        self.save(tx);
        Ok(())
    }

    fn agrees_with(&self, theirs: &Self) -> bool {
        self.need.category == theirs.need.category
            && self.need.last_day == theirs.need.last_day
            && self.terms == theirs.terms
            && self.quotes == theirs.quotes
    }
}

impl EntryHandler for QuoteRequestSent {
    type Row = ();
    const LINES: LogMessages = &[("log-quote-requested", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<()>> {
        let open = PeerQuoteRequest::load_open_with(tx, peer.id)?;
        let is_new = open.len() < STORED_MAX
            && open
                .iter()
                .all(|quote_request| quote_request.id != self.quote_request);
        Ok((is_new && subject::is_company(tx)?).then_some(()))
    }

    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let Self {
            quote_request,
            category,
            area,
            last_day,
            terms,
        } = entry.body().clone();

        // The entry has no payload if the quote request ended before it was sent.
        let QuoteRequestPayload { tells, says } = match entry.payload() {
            Some(payload) => {
                QuoteRequestPayload::decode(payload).map_err(|_| Misbehaviour::Malformed)?
            }
            None => QuoteRequestPayload::default(),
        };
        let need = Need {
            category,
            area,
            last_day,
            tells,
            says,
        };
        if !need.is_within_limits() {
            return Err(Misbehaviour::Malformed.into());
        }

        let mut quote_request = PeerQuoteRequest::new(peer, quote_request, tx.wall(), need, terms);
        quote_request.insert(tx)?;
        watch_event::emit_for_case(tx, peer, EventKind::QuoteRequest, quote_request.shown_id);
        Ok(())
    }
}

impl EntryHandler for QuoteRequestEnded {
    type Row = PeerQuoteRequest;
    const LINES: LogMessages = &[("log-quote-request-ended", &[])];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<PeerQuoteRequest>> {
        Ok(PeerQuoteRequest::find(tx, peer.id, self.quote_request)?
            .filter(|quote_request| !quote_request.is_ours()))
    }

    fn apply(
        _: &Authorized<Self>,
        quote_request: PeerQuoteRequest,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        watch_event::emit_for_case(
            tx,
            peer,
            EventKind::QuoteRequestEnded,
            quote_request.shown_id,
        );
        Ok(quote_request.remove(tx)?)
    }
}
