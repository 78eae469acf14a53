//! Tasks that make, answer, show and list proposals of terms.

use super::{
    AgreementId, LIST_COMMAND, NegotiationState, Proposal, ProposalId, Verb, choice, pending_index,
    propose,
};
use crate::{
    model::{
        id::AskId,
        lookup::{Lookup, PeerLookup},
        refusal::Refusal,
        sorting::CompactSort,
        time::Timestamp,
    },
    peer::{case::Case, relationship::Relationship},
    sharing::{
        ask,
        clauses::{
            are_same,
            sets::{self, ClauseSet},
        },
    },
    step::{
        command::{Listing, Page, PeerState},
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// A proposal as people see it.
#[derive(Clone, Debug)]
pub struct ProposalView {
    /// The proposal's row.
    pub proposal: Proposal,
    /// The peer's petname.
    pub peer: String,
    /// Our name for the text that is open or accepted, if we have such a set.
    pub name: Option<String>,
    /// Whether it has expired or the relationship is closed, so that it is only retained as proof.
    pub has_ended: bool,
}

/// Builds the view of a proposal. Its text is named after the set in `sets` that has the same
/// clauses, if there is one.
fn to_view(tx: &Tx<'_>, sets: &[ClauseSet], proposal: Proposal) -> StepResult<ProposalView> {
    let peer = Relationship::load(tx, proposal.relationship)?;
    let name = sets
        .iter()
        .find(|set| are_same(&set.clauses, &proposal.body.text().clauses))
        .map(|set| set.name.clone());
    let has_ended = peer.state == PeerState::Closed || proposal.has_lapsed(tx.wall());
    Ok(ProposalView {
        proposal,
        peer: peer.petname,
        name,
        has_ended,
    })
}

impl Proposal {
    /// Picks the one proposal whose agreement id has this prefix.
    pub(super) fn pick_by_agreement_id(
        mut proposals: Vec<Self>,
        id_prefix: &str,
    ) -> Result<Self, Refusal> {
        let long_id = |proposal: &Self| {
            proposal
                .agreement
                .map(|hash| AgreementId::from_hash(&hash).to_full_string())
        };
        proposals.retain(|proposal| long_id(proposal).is_some_and(|id| id.starts_with(id_prefix)));
        if proposals.len() > 1 {
            return Err(Refusal::ambiguous(
                id_prefix,
                proposals.iter().filter_map(long_id),
            ));
        }
        proposals.pop().ok_or_else(|| Refusal::NoSuchCase {
            id: id_prefix.to_owned(),
            verb: "terms agreements".to_owned(),
        })
    }
}

/// Signs a set of terms and sends it to a company.
#[derive(Debug)]
pub struct Propose {
    /// The peer.
    pub peer: PeerLookup,
    /// The name of a set of clauses.
    pub terms: String,
    /// After this time no grant begins under the agreement.
    pub until: Option<Timestamp>,
}

impl Task for Propose {
    type Output = ProposalView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ProposalView> {
        let clauses = sets::load(tx, &self.terms)?.clauses;
        let proposal = propose(tx, &self.peer, clauses, None, self.until)?;
        to_view(tx, &sets::load_all(tx)?, proposal)
    }
}

/// An answer to a proposed text.
#[derive(Clone, Debug)]
pub enum Response {
    /// Signs the open text.
    Accept,
    /// Rejects the open text.
    Decline,
    /// Offers the set with this name instead.
    Counter(String),
}

/// Answers a proposal, a counter-offer, or the terms that came with an ask.
#[derive(Debug)]
pub struct Reply {
    /// A prefix of the id of a proposal or an ask.
    pub id: String,
    /// Our answer.
    pub response: Response,
}

impl Reply {
    /// Answers the terms that came with an ask. Those are not signed, so the person answers with a
    /// proposal: of that text to accept it, of their default terms to decline it, or of another
    /// set.
    fn answer_ask(self, tx: &mut Tx<'_>) -> StepResult<Proposal> {
        let ask = ask::find_open_incoming(tx, &self.id)?;
        let peer = Relationship::load(tx, ask.relationship)?;
        let asked_terms = ask
            .terms
            .clone()
            .ok_or(Refusal::AskHasNoTerms { id: self.id })?;
        let clauses = match self.response {
            Response::Accept => asked_terms.clauses,
            Response::Decline => {
                choice::choose(tx, &peer, &ask.purpose, None, None)?
                    .preferred
                    .clauses
            }
            Response::Counter(name) => sets::load(tx, &name)?.clauses,
        };
        propose(
            tx,
            &peer.petname.as_str().into(),
            clauses,
            Some(ask.id),
            None,
        )
    }

    /// Signs and sends our answer to a proposal or a counter-offer. Refuses if the negotiation is
    /// over or it is not our turn.
    fn answer_proposal(self, tx: &mut Tx<'_>) -> StepResult<Proposal> {
        let mut proposal = Proposal::find_by_prefix(tx, &self.id)?;
        let id = proposal.shown_id.to_string();
        let verb = LIST_COMMAND.to_owned();
        if proposal.body.next_verbs().is_empty() || proposal.has_lapsed(tx.wall()) {
            return Err(Refusal::TermsAnswered { id }.into());
        }
        if !proposal.is_our_turn() {
            return Err(Refusal::OtherSidesStep { id, verb }.into());
        }

        let peer = Relationship::load_paired(tx, proposal.relationship)?;
        let step = match self.response {
            Response::Accept => Verb::Accept,
            Response::Decline => Verb::Decline,
            Response::Counter(name) if proposal.body.next_verbs().contains(&Verb::Counter) => {
                let clauses = sets::load(tx, &name)?.clauses;
                proposal.body.counter = Some(sets::with_random_salt(tx, clauses));
                Verb::Counter
            }
            Response::Counter(_) => return Err(Refusal::OneCounterOffer { id }.into()),
        };
        proposal.take_step(tx, &peer, step)?;
        Ok(proposal)
    }
}

impl Task for Reply {
    type Output = ProposalView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ProposalView> {
        let proposal = if self.id.starts_with(AskId::PREFIX) {
            self.answer_ask(tx)
        } else {
            self.answer_proposal(tx)
        }?;
        to_view(tx, &sets::load_all(tx)?, proposal)
    }
}

/// Shows a proposal. A text may also be the beginning of its agreement's id.
#[derive(Debug)]
pub struct ShowProposal(pub Lookup<ProposalId>);

impl Task for ShowProposal {
    type Output = ProposalView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<ProposalView> {
        let proposal = match &self.0 {
            Lookup::Text(text) if text.starts_with(AgreementId::PREFIX) => {
                Proposal::pick_by_agreement_id(Proposal::load_all(tx)?, text)?
            }
            wanted => Proposal::look_up(tx, wanted)?,
        };
        to_view(tx, &sets::load_all(tx)?, proposal)
    }
}

/// Lists proposals, oldest first.
#[derive(Debug)]
pub struct ListProposals {
    /// Only those with this peer.
    pub peer: Option<String>,
    /// Only those in this state.
    pub state: Option<NegotiationState>,
    /// The page to return.
    pub page: Page,
}

impl Task for ListProposals {
    type Output = Listing<ProposalView>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Listing<ProposalView>> {
        let mut proposals = match self.peer {
            Some(name) => Proposal::load_all_with(tx, Relationship::resolve(tx, &name)?.id)?,
            None if self.state.is_some_and(pending_index::is_indexed) => {
                pending_index::load_candidates(tx)?
            }
            None => Proposal::load_all(tx)?,
        };
        proposals.retain(|proposal| {
            self.state
                .is_none_or(|state| state == proposal.body.state())
        });
        proposals.compact_sort_by_key(|proposal| (proposal.body.steps[0].at, proposal.shown_id));
        let Listing { items, next } = self
            .page
            .select(proposals, |proposal| proposal.shown_id.to_full_string());
        let sets = if items.is_empty() {
            Vec::new()
        } else {
            sets::load_all(tx)?
        };

        let mut views = Vec::new();
        for proposal in items {
            views.push(to_view(tx, &sets, proposal)?);
        }
        Ok(Listing { items: views, next })
    }
}
