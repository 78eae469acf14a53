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

/// The most proposals that one relationship keeps, signed ones included.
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
    pub shown: ProposalId,
    /// Whether our side is the person.
    pub is_ours: bool,
    pub body: Negotiation,
    /// The agreement's hash, once the proposal is accepted.
    pub agreement: Option<Hash>,
    /// The earliest time at which it can be deleted.
    kept_until: Timestamp,
}

impl Coded for Proposal {}

impl Proposal {
    fn start(tx: &mut Tx<'_>, peer: &Relationship, body: Negotiation) -> StoreResult<Self> {
        let is_ours = !about::is_companys(tx)?;
        let kept_until = tx.wall().after(PROOF_KEPT);
        let mut new = Self {
            relationship: peer.id,
            shown: body.id(),
            is_ours,
            body,
            agreement: None,
            kept_until,
        };
        new.begin(tx)?;
        Ok(new)
    }

    fn agreed(tx: &Tx<'_>, peer: RelationshipId, hash: Hash) -> StoreResult<Option<Self>> {
        Ok(Self::with(tx, peer)?
            .into_iter()
            .find(|one| one.agreement == Some(hash)))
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
            self.body
                .steps
                .last_mut()
                .expect("it was just signed")
                .domain = signed.map(|(by, signature)| DomainSignature {
                domain: by.domain,
                key: by.key,
                signature,
            });
        }

        log::append(tx, peer, &self.body, None)?;
        Ok(self.save_step(tx, peer)?)
    }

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
        let ask = self
            .body
            .ask
            .map(|ask| Ask::find(tx, self.relationship, ask))
            .transpose()?
            .flatten();
        let asked = ask
            .filter(|ask| ask.is_ours() && !ask.is_over())
            .and_then(|ask| ask.terms);
        let texts = sets::accepted(tx)?
            .into_iter()
            .map(|set| set.clauses)
            .chain(asked.map(|text| text.clauses));
        Ok(texts
            .chain(promised::to(tx, self.relationship)?)
            .any(|text| clauses::are_same(&text, &self.body.first.clauses)))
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
    let all = Proposal::with(tx, peer.id)?;
    let is_same = |Proposal { body, .. }: &&Proposal| {
        !body.next_verbs().is_empty()
            && (body.ask, body.until) == (ask, until)
            && body.first.clauses == clauses
    };
    if let Some(open) = all.iter().find(is_same) {
        return Ok(open.clone());
    }

    if all.len() >= KEPT_MAX {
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

    let mut proposal = Proposal::start(
        tx,
        &peer,
        Negotiation {
            first,
            counter: None,
            ask,
            until,
            steps: Vec::new(),
        },
    )?;
    proposal.take(tx, &peer, Verb::Proffer)?;
    Ok(proposal)
}

/// When a relationship was closed. It is the time of our own `Closed` entry, or else when we last
/// heard from the peer.
fn closed_at(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Timestamp>> {
    if peer.state != PeerState::Closed {
        return Ok(None);
    }

    let own = log::own(tx, peer)?;
    let theirs = log::theirs(tx, peer)?;
    // Few entries follow `Closed`. We do not trust the peer's date, which could get our proof
    // deleted early.
    for sequence in (1..own.next).rev().take(256) {
        if let Some(entry) =
            log::kept(tx, peer, own.log, sequence)?.filter(|entry| entry.kind == Closed::KIND)
        {
            return Ok(Some(entry.at));
        }
    }
    Ok(Some(theirs.last_seen.unwrap_or(peer.since)))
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

    /// It stays open for as long as it is kept, so that a restored side gets its agreements back.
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

    /// Deletes it, unless the agreement or a loan under it is active or ended less than five years
    /// ago.
    fn overdue(mut self, peer: &Relationship, tx: &mut Tx<'_>) -> StepResult<()> {
        let now = tx.wall();
        let mut loans = Grant::with(tx, peer.id)?;
        loans.retain(|loan| Some(loan.agreement) == self.agreement);
        let end = [self.body.until, closed_at(tx, peer)?]
            .into_iter()
            .flatten()
            .fold(now, Ord::min);
        let ends = loans
            .iter()
            .map(|loan| loan.ended_at().map_or(now, |at| at.min(now)));
        self.kept_until = ends.fold(end, Ord::max).after(PROOF_KEPT);
        if self.agreement.is_some() && self.kept_until > now {
            self.save(tx);
            return Ok(());
        }

        loans.iter().for_each(|loan| tx.delete(&receipt::key(loan)));
        tx.delete(
            &Self::prefix(Shelf::Open)
                .and(peer.id.as_bytes())
                .and(self.body.id().as_bytes()),
        );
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
        for loan in Grant::open_with(tx, peer.id)?
            .iter()
            .filter(|loan| Some(loan.agreement) == self.agreement)
        {
            receipt::sign(tx, peer, loan)?;
        }
        Ok(())
    }

    fn agrees_with(&self, theirs: &Self) -> bool {
        (&self.body, self.agreement) == (&theirs.body, theirs.agreement)
    }
}

impl EntryHandler for Negotiation {
    type Row = Option<Proposal>;
    /// In the order of [`Verb`].
    const LINES: Lines = &[
        ("log-terms-proposed", &["id"]),
        ("log-terms-countered", &["id"]),
        ("log-terms-accepted", &["id"]),
        ("log-terms-declined", &["id"]),
    ];
    const AFTER_END: AfterEnd = AfterEnd::Counts;

    fn allowed(&self, tx: &Tx<'_>, peer: &Relationship) -> StoreResult<Option<Self::Row>> {
        let known = Proposal::find(tx, peer.id, self.id())?;
        let fits = match &known {
            Some(known) => {
                self.steps.len() > known.body.steps.len()
                    && self.steps.starts_with(&known.body.steps)
            }
            None => Proposal::with(tx, peer.id)?.len() < KEPT_MAX,
        };
        Ok((fits && self.verifies(&Parties::of(peer, !about::is_companys(tx)?))).then_some(known))
    }

    fn apply(
        said: &Authorized<Self>,
        known: Self::Row,
        peer: &mut Relationship,
        tx: &mut Tx<'_>,
    ) -> StepResult<()> {
        let body = said.body().clone();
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
        Ok(
            LogLine::new(Self::LINES[self.steps.last().map_or(0, |step| step.verb as usize)].0)
                .fact("id", shown),
        )
    }
}
