//! Bodies, limits and handlers of the two log entries of a rights request.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr};

use super::{Asker, Outcome, Parcel, Request, RequestId, append_if_possible};
use crate::{
    exchanges::offers,
    model::{
        codec::Coded as _,
        limits::{SELECTORS_MAX, TEXT_MAX_BYTES},
        path::{CONCLUDED, Path, Selector},
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        budget::{self, Budget},
        case::Case,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        incarnation, log,
        relationship::Relationship,
        subject, watch_event,
    },
    step::{
        command::EventKind,
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::extras::WithinLimits,
};

/// The most recipients that one answer names.
const NOTIFIED_MAX: usize = 64;
/// The maximum length of a path or a recipient's name. The longest valid path has 258 bytes.
const ITEM_MAX_BYTES: usize = 258;

/// What a person asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumIter, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Right {
    /// Access to their data (GDPR Article 15).
    Access,
    /// Erasure of their data (GDPR Article 17).
    Erase,
    /// Their data in a portable form (GDPR Article 20).
    Port,
    /// Correction of their data (GDPR Article 16).
    Rectify,
    /// Restriction of processing (GDPR Article 18).
    Restrict,
    /// An objection to processing (GDPR Article 21).
    Object,
    /// Asks that a human review an automated decision.
    Review,
    /// Ends a running contract.
    Cancel,
    /// Withdraws from a purchase.
    Undo,
}

impl Right {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Whether the answer brings the person records.
    #[must_use]
    pub fn brings_records(self) -> bool {
        matches!(self, Self::Access | Self::Port)
    }

    /// Whether a company's node can carry it out.
    #[must_use]
    pub(crate) fn is_about_records(self) -> bool {
        self.brings_records() || matches!(self, Self::Erase | Self::Rectify)
    }
}

/// The body of the entry that opens a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Requested {
    /// The id that the person chose.
    pub request: RequestId,
    /// What is asked for.
    pub right: Right,
    /// The records, fields or columns that it is about. An empty list means everything.
    pub paths: Vec<String>,
    /// The person's own words. May be empty.
    pub text: String,
    /// When it was made.
    pub asked: Timestamp,
    /// When the company received it. This and `extended` are sent only to a company that lost the
    /// request in a restore, so that its month does not start again.
    pub received: Option<Timestamp>,
    /// Whether the company has extended its deadline.
    pub extended: bool,
}

/// The body of each later step of a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answered {
    /// The request that it belongs to.
    pub request: RequestId,
    /// Which step it is.
    pub step: RequestStep,
    /// When the step was taken. It stays the same if the entry is resent after a restore.
    pub at: Timestamp,
    /// The reasons for it.
    pub explanation: Explanation,
}

/// The steps of a request. The company takes the first five, and the person the last two.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RequestStep {
    /// The company's receipt, which starts its month.
    Received,
    /// The company takes two more months.
    Extended,
    /// The company has carried it out.
    Done,
    /// The company has carried out a part of it.
    Partly,
    /// The company refuses it.
    Refused,
    /// The person withdraws it.
    Withdrawn,
    /// The request had been answered before a restore lost the answer.
    Settled,
}

/// The free text that accompanies a step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explanation {
    /// Why something is refused, retained or late.
    pub ground: String,
    /// Any further message.
    pub text: String,
    /// Others to whom the company passed the request on.
    pub told: Vec<String>,
}

impl Requested {
    /// Whether the request comes with corrected values, which the company fetches as a parcel.
    pub(super) fn has_corrections(&self) -> bool {
        self.right == Right::Rectify && !self.paths.is_empty()
    }
}

impl RequestStep {
    pub(super) fn is_taken_by_asker(self) -> bool {
        matches!(self, Self::Withdrawn | Self::Settled)
    }
}

/// Refuses a text that is neither a path nor a selector.
pub(super) fn check_path(text: &str) -> Result<(), Refusal> {
    match text.parse::<Path>() {
        Err(error) if text.parse::<Selector>().is_err() => Err(Refusal::bad_path(text, &error)),
        _ => Ok(()),
    }
}

/// Whether a request's path covers this field. The id `me` stands for any record about the person,
/// and a field's criteria are covered with the field.
#[must_use]
pub fn path_covers(path: &str, kind: &str, id: &str, field: &str) -> bool {
    let mut parts = path.split('/');
    parts.next() == Some(kind)
        && parts
            .next()
            .is_none_or(|named| ["*", "me", id].contains(&named))
        && parts
            .next()
            .is_none_or(|named| named == field || Some(named) == field.strip_suffix(CONCLUDED))
}

impl WithinLimits for Requested {
    fn is_within_limits(&self) -> bool {
        let is_path = |text: &String| text.len() <= ITEM_MAX_BYTES && check_path(text).is_ok();
        self.paths.len() <= SELECTORS_MAX
            && self.paths.iter().all(is_path)
            && self.text.len() <= TEXT_MAX_BYTES
    }

    /// The version of the entry that the peer must be able to read. Version 1 has only access and
    /// erasure.
    fn version(&self) -> u16 {
        if matches!(self.right, Right::Access | Right::Erase) {
            1
        } else {
            2
        }
    }

    fn newest_version() -> u16 {
        2
    }
}

impl EntryHandler for Requested {
    type Row = ();
    const LINES: LogMessages = &[
        ("log-right-access", &[]),
        ("log-right-erase", &[]),
        ("log-right-port", &[]),
        ("log-right-rectify", &[]),
        ("log-right-restrict", &[]),
        ("log-right-object", &[]),
        ("log-right-review", &[]),
        ("log-right-cancel", &[]),
        ("log-right-undo", &[]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    /// Only a company receives requests. Otherwise a forgotten company could make a person's node
    /// keep dialling it.
    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<()>> {
        let is_new = Request::find(tx, peer.id, self.request)?.is_none();
        let is_allowed = is_new
            && subject::is_company(tx)?
            && Request::is_below_open_limit(tx, peer, Asker::Peer)?;
        Ok(is_allowed.then_some(()))
    }

    /// Stores a customer's new request, and sends the signed receipt that starts the company's
    /// month. It also starts to fetch the values of a rectification. A request beyond the peer's
    /// storage budget is dropped.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let body = entry.body().clone();
        let now = tx.wall();
        if Budget::Requests
            .charge(tx, peer, budget::ROW_BYTES + body.encode().len() as u64)?
            .is_none()
        {
            return Ok(());
        }

        // Only after a restore may the customer state when we first received the request.
        let earlier_receipt = if incarnation::is_peer_log_resumed(tx, peer)? {
            body.received
        } else {
            None
        };
        let received = Some(earlier_receipt.map_or(now, |at| at.max(peer.since).min(now)));
        let body = Self {
            received,
            asked: body.asked.min(now),
            ..body
        };
        let mut request = Request::new(peer, Asker::Peer, body);
        request.answer_key = entry.extras().get();
        request.insert(tx)?;
        watch_event::emit_for_case(tx, peer, EventKind::RightRequested, request.shown_id);

        // A resent request already has its receipt.
        if earlier_receipt.is_none() {
            append_if_possible(
                tx,
                peer,
                &request.plain_step(RequestStep::Received, now),
                None,
            )?;
        }

        if request.body.has_corrections() {
            Parcel::begin_fetching(tx, peer, &request, 1)
        } else {
            Ok(())
        }
    }

    fn log_line(&self, _: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let id = match self.right {
            Right::Access => "log-right-access",
            Right::Erase => "log-right-erase",
            Right::Port => "log-right-port",
            Right::Rectify => "log-right-rectify",
            Right::Restrict => "log-right-restrict",
            Right::Object => "log-right-object",
            Right::Review => "log-right-review",
            Right::Cancel => "log-right-cancel",
            Right::Undo => "log-right-undo",
        };
        Ok(LogLine::new(id).selectors(&self.paths))
    }
}

impl WithinLimits for Answered {
    fn is_within_limits(&self) -> bool {
        let Explanation { ground, text, told } = &self.explanation;
        ground.len().max(text.len()) <= TEXT_MAX_BYTES
            && told.len() <= NOTIFIED_MAX
            && told.iter().all(|name| name.len() <= ITEM_MAX_BYTES)
    }
}

impl EntryHandler for Answered {
    type Row = Request;
    const LINES: LogMessages = &[
        ("log-right-received", &["id"]),
        ("log-right-extended", &["id"]),
        ("log-right-done", &["id"]),
        ("log-right-partly", &["id"]),
        ("log-right-refused", &["id"]),
        ("log-right-withdrawn", &["id"]),
        ("log-right-settled", &["id"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    /// Accepts a step only for an open request, and only from the side that may take it. A receipt
    /// counts once, and an extension only if it came in time.
    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Request>> {
        let Some(request) =
            Request::find(tx, peer.id, self.request)?.filter(|request| !request.is_over())
        else {
            return Ok(None);
        };

        let is_allowed = match self.step {
            step if !request.is_ours => step.is_taken_by_asker(),
            RequestStep::Received => request.body.received.is_none(),
            // Whatever date the extension claims, it was written after the last head that we have.
            RequestStep::Extended => {
                let head = log::load_peer(tx, peer)?.head;
                let written_at = head.map_or(self.at, |head| head.at.max(self.at));
                request.can_be_extended(written_at)
            }
            _ => true,
        };
        Ok(is_allowed.then_some(request))
    }

    /// Records the peer's step of a rights request, with its claimed time limited to what is
    /// plausible. If the company carried the request out, acts on the outcome.
    fn apply(
        entry: &Authorized<Self>,
        mut request: Request,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let body = entry.body().clone();
        // A company that marks our request as withdrawn will not act on it, and we may never have
        // withdrawn it. That counts as a refusal.
        let step = if request.is_ours && body.step == RequestStep::Withdrawn {
            RequestStep::Refused
        } else {
            body.step
        };

        // A receipt is due with the first acknowledgement of the request. Delaying it gains the
        // company no time.
        let own_log = log::load_own(tx, peer)?;
        let is_prompt = request
            .entry
            .is_some_and(|(log, sequence)| log == own_log.log && sequence > own_log.acknowledged);
        let latest = if step == RequestStep::Received && !is_prompt {
            request.body.asked
        } else {
            tx.wall()
        };
        let at = body.at.min(latest).max(request.body.asked);

        if matches!(step, RequestStep::Done | RequestStep::Partly) {
            request.outcome = entry.extras().get::<Outcome>();
            request.covered = entry.extras().get();
            apply_outcome(tx, peer, &request)?;
        }

        request.record_step(tx, Self { step, at, ..body })?;
        let event = match step {
            RequestStep::Received => EventKind::RightReceived,
            RequestStep::Extended => EventKind::RightExtended,
            RequestStep::Withdrawn => EventKind::RightWithdrawn,
            RequestStep::Done
            | RequestStep::Partly
            | RequestStep::Refused
            | RequestStep::Settled => EventKind::RightAnswered,
        };
        watch_event::emit_for_case(tx, peer, event, request.shown_id);
        Ok(())
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let id = match self.step {
            RequestStep::Received => "log-right-received",
            RequestStep::Extended => "log-right-extended",
            RequestStep::Done => "log-right-done",
            RequestStep::Partly => "log-right-partly",
            RequestStep::Refused => "log-right-refused",
            RequestStep::Withdrawn => "log-right-withdrawn",
            RequestStep::Settled => "log-right-settled",
        };
        Request::log_line(names, id, self.request)
    }
}

/// Acts on what the company did: ends the quote requests and the following that it erased, and
/// begins to fetch the records of its answer.
fn apply_outcome(tx: &mut Tx<'_>, peer: &Relationship, request: &Request) -> StepResult<()> {
    if request.is_ours && request.body.right == Right::Erase {
        let is_erased = |kind: &str| {
            let mut tallies = request.outcome.iter().flat_map(|outcome| &outcome.done);
            tallies.any(|tally| tally.kind.as_str() == kind)
        };
        offers::end_erased(tx, peer, is_erased)?;
    }

    let parts = request.outcome.as_ref().map_or(0, |outcome| outcome.parts);
    if parts > 0 && request.body.right.brings_records() {
        Parcel::begin_fetching(tx, peer, request, parts)?;
    }
    Ok(())
}
