//! Negotiation of terms that both sides sign (`docs/protocol/terms.md` §32).
//!
//! A person proposes a text, and the company accepts it, declines it, or makes one counter-offer.
//! Every entry carries the whole negotiation so far with all its signatures, so one entry also
//! repairs a restored side. Once a text is accepted, grants name the agreement's hash, and every
//! value is bound to it.

pub mod by_card;
pub mod choice;
mod negotiation;
mod pending_index;
pub(crate) mod promised;
pub mod receipt;
mod tasks;

pub use negotiation::{
    DomainSignature, Negotiation, NegotiationState, Parties, Party, SIGNED_AS, SignedStep,
    StepSignature, Verb, card_statement, clauses_hash, text_hash,
};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        codec::Coded,
        id::{AskId, RelationshipId, id},
        limits::PROOF_RETENTION,
        lookup::PeerLookup,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        capabilities::ignore_peer_too_old,
        case::{Case, CaseTable},
        domain,
        entry_handler::{AfterEnd, Authorized, EntryHandler, LogContext, LogLine, LogMessages},
        log,
        relationship::Relationship,
        subject, watch_event,
    },
    sharing::{ask::Ask, clauses::is_within_limits, grant::Grant},
    step::{
        command::{EventKind, NodeKind, PeerState},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{body::Closed, extras::Clause, header::Hash, kind::EntryKind, statement::OpenCase},
};

pub use tasks::{ListProposals, ProposalView, Propose, Reply, Response, ShowProposal};

pub use crate::sharing::clauses::{self, TermsText, sets};

/// The most proposals that one relationship stores, signed ones included.
pub const PROPOSALS_MAX: usize = 128;
/// The command that lists proposals, which refusals mention.
const LIST_COMMAND: &str = "terms list";

id!(
    /// The id of a proposal. It is the salt of the first text, so the signatures cover it.
    ProposalId,
    "t-"
);
id!(
    /// The id of a signed agreement, which is the first half of its hash.
    AgreementId,
    "s-"
);

impl AgreementId {
    /// The id of the agreement with this hash.
    #[must_use]
    pub fn from_hash(hash: &Hash) -> Self {
        Self(*hash.first_chunk().expect("a hash has 32 bytes"))
    }
}

/// One proposal's row, on either side. It is an agreement once it is accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposal {
    relationship: RelationshipId,
    /// The id that people see. It differs from the negotiation's only if the peer chose one that
    /// was already in use here.
    pub shown_id: ProposalId,
    /// Whether our side is the person.
    pub is_ours: bool,
    /// The negotiation so far, with its signatures.
    pub body: Negotiation,
    /// The agreement's hash, once the proposal is accepted.
    pub agreement: Option<Hash>,
    /// The earliest time at which it can be deleted.
    retained_until: Timestamp,
}

impl Coded for Proposal {}

impl Proposal {
    /// Creates and stores the row of a new negotiation.
    fn create(tx: &mut Tx<'_>, peer: &Relationship, body: Negotiation) -> StoreResult<Self> {
        let is_ours = !subject::is_company(tx)?;
        let retained_until = tx.wall().after(PROOF_RETENTION);
        let mut proposal = Self {
            relationship: peer.id,
            shown_id: body.id(),
            is_ours,
            body,
            agreement: None,
            retained_until,
        };
        proposal.insert(tx)?;
        Ok(proposal)
    }

    /// Finds the proposal with this peer that was signed as the agreement with this hash.
    fn find_by_agreement(
        tx: &Tx<'_>,
        peer: RelationshipId,
        hash: Hash,
    ) -> StoreResult<Option<Self>> {
        Ok(Self::load_all_with(tx, peer)?
            .into_iter()
            .find(|proposal| proposal.agreement == Some(hash)))
    }

    /// Whether the negotiation is open and we have to sign its next step. The person takes the even
    /// steps, counted from 0.
    #[must_use]
    pub fn is_our_turn(&self) -> bool {
        !self.body.next_verbs().is_empty()
            && self.body.steps.len().is_multiple_of(2) == self.is_ours
    }

    /// Whether the time has passed until which grants may begin under these terms.
    fn has_lapsed(&self, now: Timestamp) -> bool {
        self.body.until.is_some_and(|until| until <= now)
    }

    /// Adds our next step to the negotiation, signs it, sends the whole negotiation to the peer,
    /// and stores it.
    fn take_step(&mut self, tx: &mut Tx<'_>, peer: &Relationship, verb: Verb) -> StepResult<()> {
        let parties = Parties::new(peer, self.is_ours);
        let statement = self.body.sign(&parties, verb, tx.wall(), |bytes| {
            peer.sign(tx, SIGNED_AS, bytes)
        });
        // We are the company, which also signs with its domain key if it has one.
        if !self.is_ours {
            let vouched = |domain: &str| DomainSignature::statement(domain, &parties, &statement);
            let signed = domain::sign(tx, DomainSignature::SIGNED_AS, vouched)?;
            let step = self.body.steps.last_mut().expect("it was just signed");
            step.domain = signed.map(|(proof, signature)| DomainSignature {
                domain: proof.domain,
                key: proof.key,
                signature,
            });
        }

        log::append(tx, peer, &self.body, None)?;
        Ok(self.save_step(tx, peer)?)
    }

    /// Stores the proposal after a new step, and updates its agreement's hash, its retention time
    /// and the index of pending proposals.
    fn save_step(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
        self.agreement = self.body.agreement(&Parties::new(peer, self.is_ours));
        self.retained_until = tx.wall().after(PROOF_RETENTION);
        self.save(tx);
        pending_index::update(tx, self)
    }

    /// Accepts and signs a person's proposal automatically, if it is our company's turn and the
    /// company has accepted the text in advance.
    fn sign_if_accepted(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        if !self.is_ours
            && self.is_our_turn()
            && peer.may_receive_values()
            && self.is_accepted_in_advance(tx)?
        {
            ignore_peer_too_old(self.take_step(tx, peer, Verb::Accept))?;
        }
        Ok(())
    }

    /// Whether our company has accepted the proposed text in advance: as one of its accepted sets,
    /// as the terms of its own open ask, or in an offer that this person chose.
    fn is_accepted_in_advance(&self, tx: &Tx<'_>) -> StoreResult<bool> {
        let mut texts: Vec<_> = sets::load_accepted(tx)?
            .into_iter()
            .map(|set| set.clauses)
            .collect();
        if let Some(id) = self.body.ask
            && let Some(ask) = Ask::find(tx, self.relationship, id)?
            && ask.is_ours()
            && !ask.is_over()
            && let Some(terms) = ask.terms
        {
            texts.push(terms.clauses);
        }
        texts.extend(promised::load(tx, self.relationship)?);

        Ok(texts
            .iter()
            .any(|text| clauses::are_same(text, &self.body.first.clauses)))
    }
}

/// Checks that we are a person and the peer is a company.
fn check_parties(tx: &Tx<'_>, peer: &Relationship) -> StepResult<()> {
    if subject::is_company(tx)? {
        return Err(Refusal::OnlyPeoplePropose {}.into());
    }
    if peer.their_profile.kind != NodeKind::Company {
        return Err(Refusal::NotACompany {
            peer: peer.petname.clone(),
        }
        .into());
    }
    Ok(())
}

/// Signs these clauses and proposes them to the company with the petname `peer`. If the same
/// proposal is still open, it returns that one instead.
///
/// `ask` is the ask whose terms this answers, and no grant begins under the agreement after
/// `until`.
fn propose(
    tx: &mut Tx<'_>,
    peer: &PeerLookup,
    clauses: Vec<Clause>,
    ask: Option<AskId>,
    until: Option<Timestamp>,
) -> StepResult<Proposal> {
    let peer = Relationship::look_up_paired(tx, peer)?;
    let proposals = Proposal::load_all_with(tx, peer.id)?;
    let is_same = |Proposal { body, .. }: &&Proposal| {
        !body.next_verbs().is_empty()
            && (body.ask, body.until) == (ask, until)
            && body.first.clauses == clauses
    };
    if let Some(open) = proposals.iter().find(is_same) {
        return Ok(open.clone());
    }

    let body = begin_negotiation(tx, &peer, clauses, ask, until)?;
    let mut proposal = Proposal::create(tx, &peer, body)?;
    proposal.take_step(tx, &peer, Verb::Proffer)?;
    Ok(proposal)
}

/// A negotiation of these clauses that has no step yet. It is refused unless we may propose them to
/// this peer.
fn begin_negotiation(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    clauses: Vec<Clause>,
    ask: Option<AskId>,
    until: Option<Timestamp>,
) -> StepResult<Negotiation> {
    check_parties(tx, peer)?;
    if Proposal::load_all_with(tx, peer.id)?.len() >= PROPOSALS_MAX {
        return Err(Refusal::TooManyCases {
            peer: peer.petname.clone(),
            most: PROPOSALS_MAX as u64,
            verb: LIST_COMMAND.to_owned(),
        }
        .into());
    }

    let first = sets::with_random_salt(tx, clauses);
    if !is_within_limits(&first) {
        return Err(Refusal::TermsTooLong {}.into());
    }
    Ok(Negotiation {
        first,
        counter: None,
        ask,
        until,
        steps: Vec::new(),
    })
}

/// Returns when a relationship was closed, or `None` if it is not. That is the time of our own
/// `Closed` entry, or else of our last contact with the peer.
fn closed_at(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Timestamp>> {
    if peer.state != PeerState::Closed {
        return Ok(None);
    }

    let own_log = log::load_own(tx, peer)?;
    let their_log = log::load_peer(tx, peer)?;
    // Few entries follow `Closed`, so only the newest are searched. We do not trust the peer's
    // date, which could get our proof of an agreement deleted early.
    for sequence in (1..own_log.next_sequence).rev().take(256) {
        if let Some(entry) = log::load_body(tx, peer, own_log.log, sequence)?
            .filter(|entry| entry.kind == Closed::KIND)
        {
            return Ok(Some(entry.at));
        }
    }
    Ok(Some(their_log.last_seen.unwrap_or(peer.since)))
}

impl Case for Proposal {
    type Id = ProposalId;
    const TYPE: u16 = 6;
    const OUTLIVES_RELATIONSHIP: bool = false;

    fn key(&self) -> (RelationshipId, ProposalId) {
        (self.relationship, self.body.id())
    }

    fn set_shown_id(&mut self, id: ProposalId) {
        self.shown_id = id;
    }

    fn is_ours(&self) -> bool {
        self.is_ours
    }

    /// A proposal is treated as open for as long as it is stored, so that a restored side gets its
    /// agreements back.
    fn is_over(&self) -> bool {
        false
    }

    fn needs_session(&self) -> bool {
        self.is_ours && self.body.state() == NegotiationState::Proposed
    }

    fn not_found(id: &str) -> Refusal {
        Refusal::NoSuchCase {
            id: id.to_owned(),
            verb: LIST_COMMAND.to_owned(),
        }
    }

    fn deadline(&self) -> Option<Timestamp> {
        Some(self.retained_until)
    }

    /// Deletes the proposal and the peer's signatures of its grants when its retention time is
    /// over. A signed agreement instead gets a later deadline if it, or a grant under it, is active
    /// or ended less than five years ago.
    fn on_deadline(mut self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        let now = tx.wall();
        let mut grants = Grant::load_all_with(tx, peer.id)?;
        grants.retain(|grant| Some(grant.agreement) == self.agreement);
        let agreement_end = [self.body.until, closed_at(tx, peer)?]
            .into_iter()
            .flatten()
            .fold(now, Ord::min);
        let grant_ends = grants
            .iter()
            .map(|grant| grant.ended_at().map_or(now, |at| at.min(now)));
        self.retained_until = grant_ends
            .fold(agreement_end, Ord::max)
            .after(PROOF_RETENTION);
        if self.agreement.is_some() && self.retained_until > now {
            self.save(tx);
            return Ok(());
        }

        for grant in &grants {
            tx.delete(&receipt::key(grant));
        }
        let row_key = Self::key_prefix(CaseTable::Open)
            .join(peer.id.as_bytes())
            .join(self.body.id().as_bytes());
        tx.delete(&row_key);
        tx.delete(&Self::key_prefix(CaseTable::Ids).join(self.shown_id.as_bytes()));
        tx.delete(&pending_index::key(&self));
        Ok(())
    }

    /// Returns the state that we list for the proposal after a restore: its number of steps, under
    /// the index 0.
    fn stated_state(&self) -> Vec<(u16, u32)> {
        vec![(
            0,
            u32::try_from(self.body.steps.len()).expect("at most four steps"),
        )]
    }

    /// After a restore, resends the negotiation if the peer lists fewer steps or none. It also
    /// resends our signatures of the open grants under the agreement.
    fn reconcile(
        self,
        theirs: Option<&OpenCase>,
        peer: &Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        if theirs.is_none_or(|theirs| theirs.state < self.stated_state()) {
            log::append(tx, peer, &self.body, None)?;
        }
        for grant in Grant::load_open_with(tx, peer.id)? {
            if Some(grant.agreement) == self.agreement {
                receipt::send_signature(tx, peer, &grant)?;
            }
        }
        Ok(())
    }

    fn agrees_with(&self, theirs: &Self) -> bool {
        (&self.body, self.agreement) == (&theirs.body, theirs.agreement)
    }
}

/// Whether a company has yet to answer terms that we have proposed to it.
pub(crate) fn awaits_company(tx: &Tx<'_>, company: RelationshipId) -> StoreResult<bool> {
    let is_open = |proposal: &Proposal| proposal.body.state() == NegotiationState::Proposed;
    Ok(Proposal::load_all_with(tx, company)?.iter().any(is_open))
}

impl EntryHandler for Negotiation {
    type Row = Option<Proposal>;
    const LINES: LogMessages = &[
        ("log-terms-proposed", &["id"]),
        ("log-terms-countered", &["id"]),
        ("log-terms-accepted", &["id"]),
        ("log-terms-declined", &["id"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    /// Accepts a validly signed negotiation that extends the one that we have stored, or that is
    /// new and within the limit. The inner `Option` is the stored proposal, if there is one.
    fn authorize(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Self::Row>> {
        let known = Proposal::find(tx, peer.id, self.id())?;
        let is_continuation = match &known {
            Some(known) => {
                self.steps.len() > known.body.steps.len()
                    && self.steps.starts_with(&known.body.steps)
            }
            None => Proposal::load_all_with(tx, peer.id)?.len() < PROPOSALS_MAX,
        };
        if !is_continuation || !by_card::is_genuine(tx, peer, self)? {
            return Ok(None);
        }

        let we_are_the_person = !subject::is_company(tx)?;
        let is_valid = self.is_valid(&Parties::new(peer, we_are_the_person));
        Ok(is_valid.then_some(known))
    }

    fn apply(
        entry: &Authorized<Self>,
        known: Self::Row,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let body = entry.body().clone();
        let mut proposal = match known {
            Some(known) => Proposal { body, ..known },
            None => Proposal::create(tx, peer, body)?,
        };
        proposal.save_step(tx, peer)?;
        proposal.sign_if_accepted(tx, peer)?;
        let event = match proposal.body.state() {
            NegotiationState::Proposed => EventKind::TermsProposed,
            NegotiationState::Countered => EventKind::TermsCountered,
            NegotiationState::Accepted => EventKind::TermsAccepted,
            NegotiationState::Declined => EventKind::TermsDeclined,
        };
        watch_event::emit_for_case(tx, peer, event, proposal.shown_id);
        Ok(())
    }

    fn log_line(&self, names: &LogContext<'_, '_>) -> StoreResult<LogLine> {
        let shown = names
            .find_case::<Proposal>(self.id())?
            .map_or(self.id(), |proposal| proposal.shown_id);
        let line = match self.steps.last().map(|step| step.verb) {
            None | Some(Verb::Proffer) => LogLine::new("log-terms-proposed"),
            Some(Verb::Counter) => LogLine::new("log-terms-countered"),
            Some(Verb::Accept | Verb::AcceptByCard(_)) => LogLine::new("log-terms-accepted"),
            Some(Verb::Decline) => LogLine::new("log-terms-declined"),
        };
        Ok(line.fact("id", shown))
    }
}
