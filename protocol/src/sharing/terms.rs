//! Negotiation of terms that both sides sign (docs/PROTOCOL.md §15.3).
//!
//! A person proposes a text, and the company accepts it, declines it, or makes one counter-offer.
//! Every entry carries the whole negotiation so far with all its signatures, so one entry also
//! repairs a restored side. Once a text is accepted, grants name the agreement's hash, and every
//! value is bound to it.

mod awaited;
pub mod choice;
mod negotiation;
pub(crate) mod promised;
pub mod receipt;
mod tasks;

pub use negotiation::{
    DomainSignature, Negotiation, Parties, Party, SIGNED_AS, State, Step, Verb, text_hash,
};
use serde::{Deserialize, Serialize};
pub use tasks::{List, Propose, Reply, Response, Show, View};

pub use crate::sharing::clauses::{self, Text, sets};
use crate::{
    model::{
        codec::Coded,
        id::{AskId, RelationshipId, id},
        limits::PROOF_KEPT,
        refusal::Refusal,
        time::Timestamp,
    },
    peer::{
        about,
        capabilities::unless_too_old,
        case::{Case, Shelf},
        domain,
        entry_handler::{AfterEnd, Authorized, EntryHandler, Lines, LogLine, Names},
        log,
        relationship::Relationship,
        watch_event,
    },
    sharing::{ask::Ask, clauses::fits, grant::Grant},
    step::{
        command::{NodeKind, PeerState},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::{body::Closed, extras::Clause, header::Hash, kind::EntryKind, statement::Open},
};

/// The most proposals that one relationship stores, signed ones included.
pub const KEPT_MAX: usize = 128;
/// The command that lists proposals, which refusals mention.
const VERB: &str = "terms";

id!(
    /// The id of a proposal. It is the salt of the first text, so the signatures cover it.
    ProposalId, "t-");
id!(
    /// The id of a signed agreement, which is the first half of its hash.
    AgreementId, "s-");

impl AgreementId {
    /// The id of the agreement with this hash.
    #[must_use]
    pub fn of(hash: &Hash) -> Self {
        Self(*hash.first_chunk().expect("a hash has 32 bytes"))
    }
}

/// One proposal's row, on either side. It is an agreement once it is accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Proposal {
    relationship: RelationshipId,
    /// The id that people see. It differs from the negotiation's only if the peer chose one that
    /// was already in use here.
    pub shown: ProposalId,
    /// Whether our side is the person.
    pub is_ours: bool,
    /// The negotiation so far, with its signatures.
    pub body: Negotiation,
    /// The agreement's hash, once the proposal is accepted.
    pub agreement: Option<Hash>,
    /// The earliest time at which it can be deleted.
    kept_until: Timestamp,
}

impl Coded for Proposal {}

impl Proposal {
    /// Creates and stores the row of a new negotiation.
    fn start(tx: &mut Tx<'_>, peer: &Relationship, body: Negotiation) -> StoreResult<Self> {
        let is_ours = !about::is_companys(tx)?;
        let retained_until = tx.wall().after(PROOF_KEPT);
        let mut proposal = Self {
            relationship: peer.id,
            shown: body.id(),
            is_ours,
            body,
            agreement: None,
            kept_until: retained_until,
        };
        proposal.begin(tx)?;
        Ok(proposal)
    }

    fn agreed(tx: &Tx<'_>, peer: RelationshipId, hash: Hash) -> StoreResult<Option<Self>> {
        Ok(Self::with(tx, peer)?
            .into_iter()
            .find(|proposal| proposal.agreement == Some(hash)))
    }

    /// Whether the next step is ours.
    #[must_use]
    pub fn is_our_turn(&self) -> bool {
        !self.body.next_verbs().is_empty()
            && self.body.steps.len().is_multiple_of(2) == self.is_ours
    }

    fn has_lapsed(&self, now: Timestamp) -> bool {
        self.body.until.is_some_and(|until| until <= now)
    }

    /// Signs a step of ours and sends it.
    fn take(&mut self, tx: &mut Tx<'_>, peer: &Relationship, verb: Verb) -> StepResult<()> {
        let parties = Parties::of(peer, self.is_ours);
        let statement = self.body.sign(&parties, verb, tx.wall(), |bytes| {
            peer.sign(tx, SIGNED_AS, bytes)
        });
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

    /// Stores it after a new step, with the agreement's hash and the index brought up to date.
    fn save_step(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StoreResult<()> {
        self.agreement = self.body.agreement(&Parties::of(peer, self.is_ours));
        self.kept_until = tx.wall().after(PROOF_KEPT);
        self.save(tx);
        awaited::note(tx, self)
    }

    /// Signs it if it waits for our company, which has accepted its text in advance.
    fn sign_if_accepted(&mut self, tx: &mut Tx<'_>, peer: &Relationship) -> StepResult<()> {
        if !self.is_ours
            && self.is_our_turn()
            && peer.gets_values()
            && self.is_accepted_in_advance(tx)?
        {
            unless_too_old(self.take(tx, peer, Verb::Accept))?;
        }
        Ok(())
    }

    /// Whether the company has accepted the text in advance: as one of its accepted sets, as the
    /// terms of its own open ask, or in an offer that they chose.
    fn is_accepted_in_advance(&self, tx: &Tx<'_>) -> StoreResult<bool> {
        let mut texts: Vec<_> = sets::accepted(tx)?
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
        texts.extend(promised::to(tx, self.relationship)?);

        Ok(texts
            .iter()
            .any(|text| clauses::are_same(text, &self.body.first.clauses)))
    }
}

/// Checks that we are a person and the peer is a company.
fn check_parties(tx: &Tx<'_>, peer: &Relationship) -> StepResult<()> {
    if about::is_companys(tx)? {
        return Err(Refusal::OnlyPeoplePropose {}.into());
    }
    if peer.their_profile.kind != NodeKind::Vendor {
        return Err(Refusal::NotACompany {
            peer: peer.petname.clone(),
        }
        .into());
    }
    Ok(())
}

/// Finds a peer by name, and refuses unless we may sign with it now.
fn signer(tx: &Tx<'_>, name: &str) -> StepResult<Relationship> {
    let peer = Relationship::paired(tx, name)?;
    if peer.gets_values() {
        Ok(peer)
    } else {
        Err(Refusal::PeerPaused { peer: peer.petname }.into())
    }
}

/// Proposes a text, unless the same proposal is still open.
fn propose(
    tx: &mut Tx<'_>,
    peer: &str,
    clauses: Vec<Clause>,
    ask: Option<AskId>,
    until: Option<Timestamp>,
) -> StepResult<Proposal> {
    let peer = signer(tx, peer)?;
    check_parties(tx, &peer)?;
    let proposals = Proposal::with(tx, peer.id)?;
    let is_same = |Proposal { body, .. }: &&Proposal| {
        !body.next_verbs().is_empty()
            && (body.ask, body.until) == (ask, until)
            && body.first.clauses == clauses
    };
    if let Some(open) = proposals.iter().find(is_same) {
        return Ok(open.clone());
    }

    if proposals.len() >= KEPT_MAX {
        return Err(Refusal::TooManyCases {
            peer: peer.petname,
            most: KEPT_MAX as u64,
            verb: VERB.to_owned(),
        }
        .into());
    }

    let first = sets::salted(tx, clauses);
    if !fits(&first) {
        return Err(Refusal::TermsTooLong {}.into());
    }

    let body = Negotiation {
        first,
        counter: None,
        ask,
        until,
        steps: Vec::new(),
    };
    let mut proposal = Proposal::start(tx, &peer, body)?;
    proposal.take(tx, &peer, Verb::Proffer)?;
    Ok(proposal)
}

/// When a relationship was closed. It is the time of our own `Closed` entry, or else when we last
/// had contact with the peer.
fn closed_at(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Timestamp>> {
    if peer.state != PeerState::Closed {
        return Ok(None);
    }

    let own_log = log::own(tx, peer)?;
    let their_log = log::theirs(tx, peer)?;
    // Few entries follow `Closed`. We do not trust the peer's date, which could get our proof
    // deleted early.
    for sequence in (1..own_log.next).rev().take(256) {
        if let Some(entry) =
            log::kept(tx, peer, own_log.log, sequence)?.filter(|entry| entry.kind == Closed::KIND)
        {
            return Ok(Some(entry.at));
        }
    }
    Ok(Some(their_log.last_seen.unwrap_or(peer.since)))
}

impl Case for Proposal {
    type Id = ProposalId;
    const TYPE: u16 = 6;
    const OUTLIVES: bool = false;

    fn key(&self) -> (RelationshipId, ProposalId) {
        (self.relationship, self.body.id())
    }

    fn show_as(&mut self, id: ProposalId) {
        self.shown = id;
    }

    fn is_ours(&self) -> bool {
        self.is_ours
    }

    /// It stays open for as long as it is retained, so that a restored side gets its agreements
    /// back.
    fn is_over(&self) -> bool {
        false
    }

    fn not_found(id: &str) -> Refusal {
        Refusal::NoSuchCase {
            id: id.to_owned(),
            verb: VERB.to_owned(),
        }
    }

    fn due(&self) -> Option<Timestamp> {
        Some(self.kept_until)
    }

    /// Deletes it, unless the agreement or a grant under it is active or ended less than five years
    /// ago.
    fn overdue(mut self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        let now = tx.wall();
        let mut grants = Grant::with(tx, peer.id)?;
        grants.retain(|grant| Some(grant.agreement) == self.agreement);
        let agreement_end = [self.body.until, closed_at(tx, peer)?]
            .into_iter()
            .flatten()
            .fold(now, Ord::min);
        let grant_ends = grants
            .iter()
            .map(|grant| grant.ended_at().map_or(now, |at| at.min(now)));
        self.kept_until = grant_ends.fold(agreement_end, Ord::max).after(PROOF_KEPT);
        if self.agreement.is_some() && self.kept_until > now {
            self.save(tx);
            return Ok(());
        }

        for grant in &grants {
            tx.delete(&receipt::key(grant));
        }
        let row_key = Self::prefix(Shelf::Open)
            .and(peer.id.as_bytes())
            .and(self.body.id().as_bytes());
        tx.delete(&row_key);
        tx.delete(&Self::prefix(Shelf::Ids).and(self.shown.as_bytes()));
        tx.delete(&awaited::key(&self));
        Ok(())
    }

    fn state(&self) -> Vec<(u16, u32)> {
        vec![(
            0,
            u32::try_from(self.body.steps.len()).expect("at most four steps"),
        )]
    }

    fn resume(self, theirs: Option<&Open>, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        if theirs.is_none_or(|theirs| theirs.state < self.state()) {
            log::append(tx, peer, &self.body, None)?;
        }
        for grant in Grant::open_with(tx, peer.id)? {
            if Some(grant.agreement) == self.agreement {
                receipt::sign(tx, peer, &grant)?;
            }
        }
        Ok(())
    }

    fn agrees_with(&self, theirs: &Self) -> bool {
        (&self.body, self.agreement) == (&theirs.body, theirs.agreement)
    }
}

impl EntryHandler for Negotiation {
    type Row = Option<Proposal>;
    const LINES: Lines = &[
        ("log-terms-proposed", &["id"]),
        ("log-terms-countered", &["id"]),
        ("log-terms-accepted", &["id"]),
        ("log-terms-declined", &["id"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn allowed(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Self::Row>> {
        let known = Proposal::find(tx, peer.id, self.id())?;
        let is_continuation = match &known {
            Some(known) => {
                self.steps.len() > known.body.steps.len()
                    && self.steps.starts_with(&known.body.steps)
            }
            None => Proposal::with(tx, peer.id)?.len() < KEPT_MAX,
        };
        if !is_continuation {
            return Ok(None);
        }

        let we_are_the_person = !about::is_companys(tx)?;
        let is_valid = self.verifies(&Parties::of(peer, we_are_the_person));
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
            None => Proposal::start(tx, peer, body)?,
        };
        proposal.save_step(tx, peer)?;
        proposal.sign_if_accepted(tx, peer)?;
        let event = match proposal.body.state() {
            State::Proposed => "terms_proposed",
            State::Countered => "terms_countered",
            State::Accepted => "terms_accepted",
            State::Declined => "terms_declined",
        };
        watch_event::of_case(tx, peer, event, proposal.shown);
        Ok(())
    }

    fn line(&self, names: &Names<'_, '_>) -> StoreResult<LogLine> {
        let shown = names
            .case::<Proposal>(self.id())?
            .map_or(self.id(), |proposal| proposal.shown);
        let line = match self.steps.last().map(|step| step.verb) {
            None | Some(Verb::Proffer) => LogLine::new("log-terms-proposed"),
            Some(Verb::Counter) => LogLine::new("log-terms-countered"),
            Some(Verb::Accept) => LogLine::new("log-terms-accepted"),
            Some(Verb::Decline) => LogLine::new("log-terms-declined"),
        };
        Ok(line.fact("id", shown))
    }
}
