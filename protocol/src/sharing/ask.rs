//! Asks: a company's requests to read fields for a purpose. An unanswered ask grants nothing.
//!
//! The states are `Open -> Granted | Partly | Declined | Withdrawn`. An ask that has ended never
//! reopens, but the lender can add what she left out of one that is `Partly` granted.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{AskId, GrantId, RelationshipId},
        limits::{LEASE_MAX, OPEN_ASKS_MAX, TEXT_MAX_BYTES},
        path::Selector,
        postal,
        purpose::Purpose,
        refusal::Refusal,
        relay::ComputedAnswer,
        time::Timestamp,
    },
    peer::{
        arrival::{Arrival, PlannedAsk},
        budget,
        budget::Budget,
        case::{Case, CaseTable},
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::{
        clauses::sets,
        grant::{Grant, check_terms},
        recipients,
    },
    step::{
        command::{
            AskDirection, AskState, AskView, Direction, EventKind, Lending, Mode, NodeKind,
            PairingAsk, PeerState, Recipient, WatchEvent,
        },
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{Note, StepError, StepResult, Tx},
    },
    wire::{
        body::{Answered, AskEnd, Asked},
        extras::{AskTerms, Clause, Extras, OrderNumber, ProposedLease},
        statement::{ASK_CASE, OpenCase},
    },
};

/// One ask's row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ask {
    /// The id that the asker chose.
    pub id: AskId,
    /// The relationship in which it was made.
    pub relationship: RelationshipId,
    /// Whether we sent or received it.
    pub direction: AskDirection,
    /// What the asker needs.
    pub required: Vec<Selector>,
    /// What the asker can do without.
    pub optional: Vec<Selector>,
    /// What the fields would be used for.
    pub purpose: Purpose,
    /// Why the asker wants them. May be empty.
    pub reason: String,
    /// What the lender gets in return. May be empty.
    pub benefit: String,
    /// When the grant would end. `None` if it would have no end.
    pub until: Option<Timestamp>,
    /// How the values would be lent.
    pub mode: Mode,
    /// When it was made.
    pub at: Timestamp,
    /// Whether it is open, or how it ended.
    pub state: AskState,
    /// The reason given for declining or withdrawing it. Empty if there is none.
    pub end_reason: String,
    /// The shown id of the grant that answered it.
    pub grant: Option<GrantId>,
    /// The asker's own terms, if it brought any.
    pub terms: Option<AskTerms>,
    /// The id that people see. It differs from `id` only if the peer chose an id that was already
    /// in use here.
    pub shown_id: AskId,
    /// The shown id of a second grant, which has the computed answers.
    pub answers_grant: Option<GrantId>,
    /// Who else would get some of it.
    pub recipients: Vec<Recipient>,
    /// Whether a check-in on a checkout code has opened it.
    pub is_for_order: bool,
    /// The number of that order, if the shop asks because a parcel code does not serve it.
    pub order: Option<String>,
    /// The lease that it proposes in place of the lender's default.
    pub proposed_lease: Option<ProposedLease>,
}

impl Coded for Ask {}

impl Ask {
    /// A new ask of ours, with the recipients that we have now. It is neither stored nor sent.
    pub(crate) fn from_planned(
        tx: &mut Tx<'_>,
        relationship: RelationshipId,
        mut planned: PlannedAsk,
    ) -> StoreResult<Self> {
        // A plan may name only some lines of an address.
        postal::widen_ask(&mut planned.required, &mut planned.optional);
        let id = AskId::random(tx.rng);
        let our_recipients = recipients::load_for_purpose(tx, planned.purpose.as_str())?;
        Ok(Self {
            recipients: recipients::narrow_to_selectors(
                &our_recipients,
                planned.required.iter().chain(&planned.optional),
            ),
            id,
            shown_id: id,
            relationship,
            direction: AskDirection::Out,
            required: planned.required,
            optional: planned.optional,
            purpose: planned.purpose,
            reason: planned.reason,
            benefit: planned.benefit,
            until: earliest_end(planned.until, planned.duration, tx.wall()),
            mode: planned.mode,
            at: tx.wall(),
            state: AskState::Open,
            end_reason: String::new(),
            grant: None,
            answers_grant: None,
            is_for_order: false,
            order: None,
            proposed_lease: None,
            terms: planned
                .clauses
                .map(|clauses| sets::with_random_salt(tx, clauses)),
        })
    }

    /// Whether we have answered it by an order's loan. Lists leave it out, since they have that.
    pub(crate) fn is_own_order(&self) -> bool {
        self.is_for_order && self.direction == AskDirection::In && self.grant.is_some()
    }

    /// The lease that an answer gets in place of the lender's default. That of an order outlasts its
    /// loan, so that the shop can print the label while her phone stays closed.
    pub(crate) fn lease(&self) -> Option<Duration> {
        if self.is_for_order {
            return Some(LEASE_MAX);
        }
        self.proposed_lease.map(ProposedLease::duration)
    }

    /// Everything that it asks for, required first.
    pub fn selectors(&self) -> impl Iterator<Item = &Selector> {
        self.required.iter().chain(&self.optional)
    }

    /// Appends the ask to our log, and returns the entry's sequence.
    fn send(&self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<u64> {
        let extras = Extras::from_option(self.terms.as_ref())
            .with_optional(recipients::to_extra(&self.recipients, self.selectors()))
            .with_optional(self.order.clone().map(OrderNumber))
            .with_optional(self.proposed_lease);
        log::append_with_extras(tx, peer, &self.to_body(), &extras, None)
    }

    /// Converts the ask to the body of its `Asked` log entry.
    pub(crate) fn to_body(&self) -> Asked {
        Asked {
            ask: self.id,
            required: self.required.clone(),
            optional: self.optional.clone(),
            purpose: self.purpose.clone(),
            reason: self.reason.clone(),
            benefit: self.benefit.clone(),
            until: self.until,
            mode: self.mode,
        }
    }

    /// Returns the ask with the state that users see, given the state of its relationship. An open
    /// ask of a closed relationship is shown as withdrawn, since nobody can answer it.
    pub(crate) fn effective_in(self, relationship: PeerState) -> Self {
        if relationship == PeerState::Closed && !self.is_over() {
            Self {
                state: AskState::Withdrawn,
                ..self
            }
        } else {
            self
        }
    }

    /// The ask as users see it. `peer` is the peer's petname.
    #[must_use]
    pub fn view(&self, peer: &str) -> AskView {
        let required = self
            .required
            .iter()
            .map(|selector| (selector.clone(), true));
        let optional = self
            .optional
            .iter()
            .map(|selector| (selector.clone(), false));

        AskView {
            order: self.order.clone(),
            recipients: self.recipients.clone(),
            ask: self.shown_id.to_string(),
            peer: peer.to_owned(),
            direction: self.direction,
            selectors: required.chain(optional).collect(),
            purpose: self.purpose.clone(),
            reason: non_empty(&self.reason),
            benefit: non_empty(&self.benefit),
            mode: self.mode,
            until: self.until,
            lease: self.lease().filter(|_| self.mode.is_leased()),
            terms: self.terms.as_ref().map(|terms| terms_label(&terms.clauses)),
            at: self.at,
            state: self.state,
            declined_because: non_empty(&self.end_reason),
            grant: self.grant.map(|grant| grant.to_string()),
            answers_grant: self.answers_grant.map(|grant| grant.to_string()),
        }
    }
}

fn non_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

/// The code of the predefined set that has these clauses, or `own`.
fn terms_label(clauses: &[Clause]) -> String {
    sets::code_of(clauses).unwrap_or_else(|| "own".to_owned())
}

/// Counts the open asks that we sent to a peer or received from it, depending on `direction`.
pub(crate) fn count_open(
    tx: &Tx<'_>,
    relationship: RelationshipId,
    direction: AskDirection,
) -> StoreResult<usize> {
    Ok(Ask::load_open_with(tx, relationship)?
        .iter()
        .filter(|ask| ask.direction == direction)
        .count())
}

/// Asks a peer for fields. Returns the ask and the sequence of its log entry.
///
/// # Errors
/// [`StepError::Refused`] if the terms are invalid, a text is too long, or too many asks to this
/// peer are open.
pub fn create(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    lending: &Lending,
    optional: &[Selector],
    reason: Option<&str>,
    benefit: Option<&str>,
    lease: Option<Duration>,
) -> StepResult<(Ask, u64)> {
    if lease.is_some() && !lending.mode.is_leased() {
        let mode = lending.mode.as_str().to_owned();
        return Err(Refusal::NoLease { mode }.into());
    }

    let asking = PairingAsk {
        required: lending.selectors.clone(),
        optional: optional.to_vec(),
        purpose: lending.purpose.clone(),
        reason: reason.map(str::to_owned),
        benefit: benefit.map(str::to_owned),
        until: lending.until,
        duration: None,
        mode: lending.mode,
        terms: lending.terms.clone(),
    };
    let planned = plan(tx, asking, tx.wall())?;
    let mut ask = Ask::from_planned(tx, relationship.id, planned)?;
    ask.proposed_lease = lease.map(ProposedLease::from_duration).transpose()?;
    let sequence = send_new(tx, relationship, &mut ask)?;
    Ok((ask, sequence))
}

/// Validates an ask without sending it, makes each address in it whole, and replaces the name of
/// its terms by their clauses.
/// `latest` is the last moment at which it may be sent, and the end that it asks for must be later.
pub(crate) fn plan(tx: &Tx<'_>, asking: PairingAsk, latest: Timestamp) -> StepResult<PlannedAsk> {
    let PairingAsk {
        mut required,
        mut optional,
        purpose,
        reason,
        benefit,
        until,
        duration: lasts,
        mode,
        terms,
    } = asking;
    postal::widen_ask(&mut required, &mut optional);
    let all: Vec<Selector> = required.iter().chain(&optional).cloned().collect();
    check_terms(&all, earliest_end(until, lasts, latest), None, latest)?;
    if mode == Mode::Give {
        return Err(Refusal::GiftAsked {}.into());
    }

    let reason = reason.unwrap_or_default();
    let benefit = benefit.unwrap_or_default();
    Refusal::check_length("reason", &reason, TEXT_MAX_BYTES)?;
    Refusal::check_length("benefit", &benefit, TEXT_MAX_BYTES)?;
    if terms.is_some() && !crate::peer::subject::is_company(tx)? {
        return Err(Refusal::OnlyCompaniesAccept {}.into());
    }

    let clauses = terms
        .map(|name| sets::load(tx, &name))
        .transpose()?
        .map(|set| set.clauses);
    Ok(PlannedAsk {
        required,
        optional,
        purpose,
        reason,
        benefit,
        until,
        duration: lasts,
        mode,
        clauses,
    })
}

/// Converts a validated ask back to the form that users see. Its terms are named by the code of
/// their predefined set, or else as `own`.
pub(crate) fn describe_planned(planned: PlannedAsk) -> PairingAsk {
    let PlannedAsk {
        required,
        optional,
        purpose,
        reason,
        benefit,
        until,
        duration: lasts,
        mode,
        clauses,
    } = planned;

    let reason = non_empty(&reason);
    let benefit = non_empty(&benefit);
    let terms = clauses.as_deref().map(terms_label);
    PairingAsk {
        required,
        optional,
        purpose,
        reason,
        benefit,
        until,
        duration: lasts,
        mode,
        terms,
    }
}

/// Returns the earlier of `until` and `now + lasts`, or `None` if neither is set.
pub(crate) fn earliest_end(
    until: Option<Timestamp>,
    lasts: Option<Duration>,
    now: Timestamp,
) -> Option<Timestamp> {
    until
        .into_iter()
        .chain(lasts.map(|lasts| now.after(lasts)))
        .min()
}

/// Sends the ask that was attached to the invitation by which this peer paired, if there is one.
/// The ask is dropped if its end has passed or it is refused.
///
/// It waits until the peer has acknowledged our first entry, `Paired`. Until then the peer's user
/// can still cancel the pairing, which erases the relationship.
pub(crate) fn send_invitation_ask(tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
    let mut arrival = Arrival::load_or_default(tx, peer.id)?;
    let Some(planned) = arrival.ask.take() else {
        return Ok(());
    };
    if peer.state != PeerState::Paired || log::load_own(tx, peer)?.acknowledged == 0 {
        return Ok(());
    }

    // Saving removes the stored ask, which `take` has cleared above, so it is tried only once.
    arrival.save(tx, peer.id);
    if planned.until.is_some_and(|until| until <= tx.wall()) {
        return Ok(());
    }

    match tx.with_savepoint(|tx| send_planned(tx, peer, planned)) {
        // A refusal is ignored, since failing this step would block the peer's log.
        Ok(_) | Err(StepError::Refused(_)) => Ok(()),
        Err(error) => Err(error),
    }
}

/// Sends a validated ask to one peer. Returns the ask and the sequence of its log entry.
pub(crate) fn send_planned(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    planned: PlannedAsk,
) -> StepResult<(Ask, u64)> {
    let mut ask = Ask::from_planned(tx, relationship.id, planned)?;
    let sequence = send_new(tx, relationship, &mut ask)?;
    Ok((ask, sequence))
}

/// Sends and stores a new ask of ours. Returns the sequence of its log entry.
pub(crate) fn send_new(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    ask: &mut Ask,
) -> StepResult<u64> {
    if tx.has(&Key::device(relationship.id))? {
        return Err(Refusal::LendingToDevice {
            peer: relationship.petname.clone(),
        }
        .into());
    }

    if count_open(tx, relationship.id, AskDirection::Out)? >= OPEN_ASKS_MAX {
        return Err(Refusal::TooManyAsks {
            peer: relationship.petname.clone(),
            most: OPEN_ASKS_MAX as u64,
        }
        .into());
    }

    let sequence = ask.send(tx, relationship)?;
    ask.insert(tx)?;
    Ok(sequence)
}

/// Emits a watch event about an ask.
fn emit_event(tx: &mut Tx<'_>, relationship: &Relationship, ask: &Ask, event: EventKind) {
    tx.notify_watchers(WatchEvent {
        grant: ask.grant.map(|grant| grant.to_string()),
        ask: Some(ask.shown_id.to_string()),
        selectors: ask.selectors().map(ToString::to_string).collect(),
        ..watch_event::about_peer(relationship, event, tx.wall())
    });
}

/// Finds an open incoming ask by a prefix of its id.
pub(crate) fn find_open_incoming(tx: &Tx<'_>, id_prefix: &str) -> StepResult<Ask> {
    let ask = Ask::find_by_prefix(tx, id_prefix)?;
    if ask.direction != AskDirection::In {
        return Err(Refusal::OwnAsk {
            id: ask.shown_id.to_string(),
        }
        .into());
    }
    require_open(ask)
}

/// Finds the incoming ask that an answer with these selectors is for. It must be open, or the answer
/// must only add what earlier ones left out.
pub(crate) fn find_answerable(tx: &Tx<'_>, id_prefix: &str, only: &[Selector]) -> StepResult<Ask> {
    let ask = Ask::find_by_prefix(tx, id_prefix)?;
    let answerable = answerable_selectors(tx, &ask)?;
    if !only.is_empty() && only.iter().all(|selector| answerable.contains(selector)) {
        return Ok(ask);
    }
    find_open_incoming(tx, id_prefix)
}

/// Lists the selectors of the ask with this id prefix that an answer of ours can still lend.
#[derive(Debug)]
pub struct ListAnswerable(pub String);

impl Task for ListAnswerable {
    type Output = Vec<Selector>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Vec<Selector>> {
        let ask = Ask::find_by_prefix(tx, &self.0)?;
        Ok(answerable_selectors(tx, &ask)?)
    }
}

/// All selectors of an open incoming ask, or those that the answers to it have left out. An order
/// has one loan, which its parcel code names, and an assistant's ask has one too.
fn answerable_selectors(tx: &Tx<'_>, ask: &Ask) -> StoreResult<Vec<Selector>> {
    if ask.is_ours() {
        return Ok(Vec::new());
    }
    if ask.state == AskState::Open {
        return Ok(ask.selectors().cloned().collect());
    }

    let peer = Relationship::load(tx, ask.relationship)?;
    let has_one_loan = ask.is_for_order || peer.their_profile.kind == NodeKind::Agent;
    if ask.state != AskState::Partly || has_one_loan {
        return Ok(Vec::new());
    }
    unlent_selectors(tx, ask)
}

/// The selectors of an ask that no grant has answered, whether or not that grant still runs.
fn unlent_selectors(tx: &Tx<'_>, ask: &Ask) -> StoreResult<Vec<Selector>> {
    let mut unlent: Vec<Selector> = ask.selectors().cloned().collect();
    for grant in Grant::load_all_with(tx, ask.relationship)? {
        if grant.ask == Some(ask.id) && grant.is_ours() != ask.is_ours() {
            unlent.retain(|selector| !names(&grant, selector));
        }
    }
    Ok(unlent)
}

fn names(grant: &Grant, selector: &Selector) -> bool {
    let mut selectors = grant.selectors.iter();
    selectors.any(|lent| lent.selector == *selector)
}

/// Finds an open outgoing ask by a prefix of its id.
pub(crate) fn find_open_outgoing(tx: &Tx<'_>, id_prefix: &str) -> StepResult<Ask> {
    let ask = Ask::find_by_prefix(tx, id_prefix)?;
    if ask.direction != AskDirection::Out {
        return Err(Refusal::NotOwnAsk {
            id: ask.shown_id.to_string(),
        }
        .into());
    }
    require_open(ask)
}

/// Refuses an ask whose purpose is no term of the vocabulary, since nobody lends for such a one.
pub(crate) fn require_known_purpose(ask: &Ask) -> Result<(), Refusal> {
    if !ask.purpose.is_known() {
        let word = ask.purpose.to_string();
        let nearest = Purpose::parse(&word).err().unwrap_or_default().join(", ");
        return Err(Refusal::UnknownPurpose { word, nearest });
    }
    Ok(())
}

fn require_open(ask: Ask) -> StepResult<Ask> {
    if ask.state == AskState::Open {
        Ok(ask)
    } else {
        Err(Refusal::AskIsOver {
            id: ask.shown_id.to_string(),
            state: ask.state.as_str().to_owned(),
        }
        .into())
    }
}

/// Declines or withdraws an ask. Returns the sequence of the log entry.
pub fn end(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    ask: &mut Ask,
    end: AskEnd,
    reason: Option<&str>,
) -> StepResult<u64> {
    let reason = reason.unwrap_or_default().to_owned();
    Refusal::check_length("reason", &reason, TEXT_MAX_BYTES)?;
    ask.state = state_after(end);
    reason.clone_into(&mut ask.end_reason);
    ask.save(tx);

    let body = Answered {
        ask: ask.id,
        end,
        reason,
    };
    log::append(tx, relationship, &body, None)
}

fn state_after(end: AskEnd) -> AskState {
    match end {
        AskEnd::Declined => AskState::Declined,
        AskEnd::Withdrawn => AskState::Withdrawn,
    }
}

/// Records that `grant` answers an ask, on the lender's or the holder's side. The ask becomes
/// `Granted` if all its selectors are lent, and otherwise `Partly`. An unknown ask is ignored.
pub(crate) fn mark_answered(
    tx: &mut Tx<'_>,
    relationship: &Relationship,
    ask: AskId,
    grant: &Grant,
) -> StoreResult<()> {
    let Some(mut ask) = Ask::find(tx, relationship.id, ask)? else {
        return Ok(());
    };
    // Only a grant that we hold can answer our ask, and only a grant of ours the peer's ask.
    if ask.is_ours() != (grant.direction == Direction::Held) {
        return Ok(());
    }

    let was_open = ask.state == AskState::Open;
    let unlent = match ask.state {
        AskState::Open => {
            ask.grant = Some(grant.shown_id);
            ask.selectors().cloned().collect()
        }
        // A further grant adds to the first: it has the computed answers, or what was left out.
        AskState::Partly => {
            let lent = grant.selectors.iter().map(|lent| &lent.selector);
            if Mode::default_for(lent) == Mode::Once {
                ask.answers_grant.get_or_insert(grant.shown_id);
            }
            unlent_selectors(tx, &ask)?
        }
        _ => return Ok(()),
    };

    ask.state = if unlent.iter().all(|selector| names(grant, selector)) {
        AskState::Granted
    } else {
        AskState::Partly
    };
    ask.save(tx);
    if was_open {
        emit_event(tx, relationship, &ask, EventKind::Answered);
    }
    Ok(())
}

impl Case for Ask {
    type Id = AskId;
    const TYPE: u16 = ASK_CASE;
    const OUTLIVES_RELATIONSHIP: bool = false;

    fn key_prefix(shelf: CaseTable) -> Key {
        Key::table([Table::Asks, Table::EndedAsks, Table::AskIds][shelf as usize])
    }

    fn key(&self) -> (RelationshipId, AskId) {
        (self.relationship, self.id)
    }

    fn set_shown_id(&mut self, id: AskId) {
        self.shown_id = id;
    }

    fn is_ours(&self) -> bool {
        self.direction == AskDirection::Out
    }

    fn is_over(&self) -> bool {
        self.state != AskState::Open
    }

    fn not_found(id: &str) -> Refusal {
        Refusal::NoSuchAsk { id: id.to_owned() }
    }

    fn deadline(&self) -> Option<Timestamp> {
        None
    }

    fn on_deadline(self, _: &Relationship, _: &mut Tx<'_>) -> StepResult<()> {
        Ok(())
    }

    /// Returns the state that we list for an ask after a restore, which is always empty.
    fn stated_state(&self) -> Vec<(u16, u32)> {
        Vec::new()
    }

    /// Resends an ask that a restored peer lost. Any other ask that the peer does not know has been
    /// answered or forgotten there, so it is marked as withdrawn.
    fn reconcile(
        mut self,
        theirs: Option<&OpenCase>,
        peer: &Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        if theirs.is_some() {
            return Ok(());
        }
        if self.is_ours() && peer.state == PeerState::Paired {
            return self.send(tx, peer).map(drop);
        }
        self.state = AskState::Withdrawn;
        self.save(tx);
        Ok(())
    }

    fn agrees_with(&self, theirs: &Self) -> bool {
        // The ask may have been withdrawn while its answer was in transit.
        (self.state, self.grant) == (theirs.state, theirs.grant)
            || self.state == AskState::Withdrawn && theirs.is_over()
    }
}

impl EntryHandler for Asked {
    type Row = ();
    const LINES: LogMessages = &[("log-asked", &["selectors", "purpose"])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<()>> {
        // A linked device may request revocations, but never grants.
        // An ask's id must also be new in this relationship.
        let is_allowed =
            !tx.has(&Key::device(peer.id))? && Ask::find(tx, peer.id, self.ask)?.is_none();
        Ok(is_allowed.then_some(()))
    }

    /// Stores the peer's ask and notifies watchers. The ask is ignored if it asks for a gift or for
    /// something that is never lent, or if it exceeds the peer's limits.
    fn apply(
        entry: &Authorized<Self>,
        (): (),
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let mut asked = entry.body().required.iter().chain(&entry.body().optional);
        if entry.body().mode == Mode::Give || asked.any(is_never_lent) {
            return Ok(());
        }

        // An ask over the limit stays in the log and is not shown.
        if count_open(tx, peer.id, AskDirection::In)? >= OPEN_ASKS_MAX {
            return Ok(());
        }

        let body = entry.body().clone();
        // The prompt for an assistant's ask shows no recipients, so it can have none.
        let listed_recipients = if peer.their_profile.kind == NodeKind::Agent {
            None
        } else {
            entry.extras().get()
        };
        let order = entry.extras().get().map(|OrderNumber(order)| order);
        let mut ask = Ask {
            recipients: recipients::from_extra(
                listed_recipients,
                body.required.iter().chain(&body.optional),
            ),
            id: body.ask,
            shown_id: body.ask,
            relationship: peer.id,
            direction: AskDirection::In,
            required: body.required,
            optional: body.optional,
            purpose: body.purpose,
            reason: body.reason,
            benefit: body.benefit,
            until: body.until,
            mode: body.mode,
            at: entry.at(),
            state: AskState::Open,
            end_reason: String::new(),
            grant: None,
            answers_grant: None,
            is_for_order: order.is_some(),
            order,
            proposed_lease: entry.extras().get(),
            terms: entry.extras().get(),
        };

        // A peer may ask for a computed answer as for any field. The person is shown the
        // mode in which it would really be lent.
        if Mode::default_for(ask.selectors()) == Mode::Once
            && peer.their_profile.kind != NodeKind::Agent
        {
            ask.mode = Mode::Once;
        }

        if Budget::Asks
            .charge(tx, peer, budget_weight(&ask))?
            .is_none()
        {
            return Ok(());
        }

        ask.insert(tx)?;
        emit_event(tx, peer, &ask, EventKind::Asked);
        tx.note(Note::AskReceived(peer.id, ask.id));
        Ok(())
    }

    fn log_line(&self, _: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        Ok(LogLine::new("log-asked")
            .selectors(&self.required)
            .selectors(&self.optional)
            .fact("purpose", &self.purpose))
    }
}

/// Whether nobody may ask for this selector: it has a reserved kind, names one record of the kind
/// `only_for`, or is a column of computed answers.
pub(crate) fn is_never_lent(selector: &Selector) -> bool {
    selector.kind().is_reserved()
        || selector.names_only_for_record()
        || ComputedAnswer::from_selector(selector) == Err(Refusal::AnswersByName {})
}

/// The bytes that storing a received ask costs its sender's budget.
pub(crate) fn budget_weight(ask: &Ask) -> u64 {
    let terms_bytes = match &ask.terms {
        Some(terms) => Extras::from_option(Some(terms)).append_to(Vec::new()).len(),
        None => 0,
    };
    budget::cost_bytes(ask.selectors(), &[&ask.reason, &ask.benefit])
        + terms_bytes as u64
        + recipients::weight(&ask.recipients)
}

impl EntryHandler for Answered {
    type Row = Ask;
    const LINES: LogMessages = &[("log-declined", &["ask"]), ("log-withdrawn", &["ask"])];
    const AFTER_END: AfterEnd = AfterEnd::Ignored;

    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Ask>> {
        // The peer can only decline our asks, and only withdraw its own.
        let ask = Ask::find(tx, peer.id, self.ask)?;
        Ok(ask.filter(|ask| !ask.is_over() && ask.is_ours() == (self.end == AskEnd::Declined)))
    }

    fn apply(
        entry: &Authorized<Self>,
        mut ask: Ask,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        ask.state = state_after(entry.body().end);
        entry.body().reason.clone_into(&mut ask.end_reason);
        ask.save(tx);
        let event = if ask.state == AskState::Declined {
            EventKind::Declined
        } else {
            EventKind::Withdrawn
        };
        emit_event(tx, peer, &ask, event);
        Ok(())
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let shown = names
            .find_case::<Ask>(self.ask)?
            .map_or(self.ask, |ask| ask.shown_id);
        let line = match self.end {
            AskEnd::Declined => LogLine::new("log-declined"),
            AskEnd::Withdrawn => LogLine::new("log-withdrawn"),
        };
        Ok(line.fact("ask", shown))
    }
}
