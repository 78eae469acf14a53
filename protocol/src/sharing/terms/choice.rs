//! Chooses the terms of a new grant.
//!
//! Nothing is lent under weaker terms than the person chose, unless they agree.

use std::cmp::Reverse;

use super::{AgreementId, Negotiation, NegotiationState, Proposal, check_parties, propose};
use crate::{
    model::{
        id::AskId, lookup::PeerLookup, purpose::Purpose, refusal::Refusal, sorting::CompactSort,
    },
    peer::{capabilities::peer_reads, case::Case, relationship::Relationship, subject},
    sharing::{
        agent::Agent,
        agreement,
        ask::{self, Ask},
        clauses::{
            are_same,
            sets::{self, BUILT_IN},
        },
    },
    step::{
        command::NodeKind,
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
    wire::{
        extras::{Clause, Extras},
        header::Hash,
        kind::EntryKind,
    },
};

/// The terms of a grant that is about to be made.
#[derive(Clone, Debug)]
pub struct TermsChoice {
    /// The person's own terms for it.
    pub preferred: sets::ClauseSet,
    /// The terms that came with the ask.
    pub asked: Option<Vec<Clause>>,
    /// Whether they can be used yet.
    pub status: TermsStatus,
}

/// How far the chosen terms are from being usable for the grant.
#[derive(Clone, Debug)]
pub enum TermsStatus {
    /// The built-in agreement applies, and it needs no signature.
    BuiltIn,
    /// They were proposed, and may already be signed.
    Proposed(Box<Proposal>),
    /// They have yet to be proposed. The company may have announced that it accepts them.
    Unsent {
        /// Whether the company has announced that it accepts them.
        is_announced: bool,
    },
    /// The ask brings other terms, and the person has not answered them.
    Differs,
    /// The peer is not a company, or its program is too old to sign terms.
    CannotSign,
}

/// Determines the person's terms for a grant, and how far they are agreed. `named` is a set or an
/// agreement, and `None` selects the default.
pub(super) fn choose(
    tx: &Tx<'_>,
    peer: &Relationship,
    purpose: &Purpose,
    ask: Option<&Ask>,
    named: Option<&str>,
) -> StepResult<TermsChoice> {
    let asked = ask
        .and_then(|ask| ask.terms.clone())
        .map(|text| text.clauses);
    if named.is_some_and(|name| name != BUILT_IN) {
        check_parties(tx, peer)?;
    } else if subject::is_company(tx)? || Agent::is_agent(tx, peer)? {
        return Ok(TermsChoice {
            preferred: sets::load(tx, BUILT_IN)?,
            asked,
            status: TermsStatus::BuiltIn,
        });
    }

    // The choice is the first match in this order.
    // Signed agreements come first, and the newest first among equals.
    let mut proposals = Proposal::load_all_with(tx, peer.id)?;
    proposals.retain(|proposal| !proposal.has_lapsed(tx.wall()));
    proposals.compact_sort_by_key(|proposal| {
        (
            proposal.agreement.is_none(),
            Reverse(proposal.body.steps[0].at),
        )
    });

    let preferred = preferred_terms(tx, &proposals, purpose, named)?;
    // This holds the ask's terms if they differ from the person's default, and the person named no
    // others.
    let differing = asked
        .as_ref()
        .filter(|asked| named.is_none() && !are_same(asked, &preferred.clauses));
    let found = match differing {
        Some(asked) => {
            let ask_id = ask.map(|ask| ask.id);
            let answer = proposals
                .iter()
                .find(|proposal| proposal.body.ask == ask_id);
            answer.or(proposals
                .iter()
                .find(|proposal| proposal.is_agreement_on(asked)))
        }
        None if preferred.name == BUILT_IN => proposals
            .iter()
            .find(|proposal| proposal.is_agreement_on(&preferred.clauses)),
        None => proposals.iter().find(|proposal| {
            // An accepted counter-offer can replace a default, but not terms that the person named.
            let may_differ = named.is_none() || proposal.agreement.is_none();
            proposal.is_agreement_on(&preferred.clauses)
                || (may_differ && are_same(&proposal.body.first.clauses, &preferred.clauses))
        }),
    };

    let can_sign = peer.their_profile.kind == NodeKind::Company
        && peer_reads(tx, peer.id, (Negotiation::KIND, 1), &Extras::default())?;
    let standing = match found {
        Some(proposal) => TermsStatus::Proposed(Box::new(proposal.clone())),
        None if differing.is_none() && preferred.name == BUILT_IN => TermsStatus::BuiltIn,
        // A company must not get round the person's terms by calling itself a person or an
        // assistant.
        None if !can_sign => TermsStatus::CannotSign,
        None if differing.is_some() => TermsStatus::Differs,
        None => {
            let is_listed = sets::code_of(&preferred.clauses)
                .is_some_and(|code| peer.their_terms.0.contains(&code));
            let is_asked = asked
                .as_ref()
                .is_some_and(|asked| are_same(asked, &preferred.clauses));
            TermsStatus::Unsent {
                is_announced: is_listed || is_asked,
            }
        }
    };

    Ok(TermsChoice {
        preferred,
        asked,
        status: standing,
    })
}

/// Determines the terms of a grant to a company that may not be a peer yet. `asked` are the clauses
/// of its ask, and `accepted` the codes of the sets that it says it signs.
pub fn choose_unconnected(
    tx: &Tx<'_>,
    purpose: &Purpose,
    asked: Option<Vec<Clause>>,
    accepted: &[String],
) -> StepResult<TermsChoice> {
    let preferred = sets::default_for(tx, purpose)?;
    let is_listed = sets::code_of(&preferred.clauses).is_some_and(|code| accepted.contains(&code));
    let status = match &asked {
        Some(asked) if !are_same(asked, &preferred.clauses) => TermsStatus::Differs,
        _ if preferred.name == BUILT_IN => TermsStatus::BuiltIn,
        _ => TermsStatus::Unsent {
            is_announced: is_listed || asked.is_some(),
        },
    };
    Ok(TermsChoice {
        preferred,
        asked,
        status,
    })
}

/// Returns the terms that the person named, by a set's name or an agreement's id, or else their
/// default for the purpose. If the default is the built-in set, it is replaced by a signed
/// agreement that the person proposed without an ask.
fn preferred_terms(
    tx: &Tx<'_>,
    proposals: &[Proposal],
    purpose: &Purpose,
    named: Option<&str>,
) -> StepResult<sets::ClauseSet> {
    match named {
        Some(id) if id.starts_with(AgreementId::PREFIX) => {
            let agreed = Proposal::pick_by_agreement_id(proposals.to_vec(), id)?;
            Ok(agreed.agreed_set().expect("it is signed"))
        }
        Some(name) => sets::load(tx, name),
        None => {
            let default = sets::default_for(tx, purpose)?;
            if default.name != BUILT_IN {
                return Ok(default);
            }

            // What the person conceded for one ask does not spread to other grants.
            let unasked = proposals
                .iter()
                .find(|proposal| proposal.body.ask.is_none());
            Ok(unasked.and_then(Proposal::agreed_set).unwrap_or(default))
        }
    }
}

impl Proposal {
    /// Whether both sides have signed exactly these clauses.
    fn is_agreement_on(&self, clauses: &[Clause]) -> bool {
        self.agreement.is_some() && are_same(&self.body.text().clauses, clauses)
    }

    /// The signed clauses as a set that is named after the agreement. `None` until it is accepted.
    fn agreed_set(&self) -> Option<sets::ClauseSet> {
        Some(sets::ClauseSet {
            name: AgreementId::from_hash(&self.agreement?).to_string(),
            clauses: self.body.text().clauses.clone(),
        })
    }
}

/// Returns the hash of the agreement that a new grant names: that of the `named` terms, or else of
/// the person's default. Refuses if those terms need signatures that both sides have not yet given.
pub(crate) fn agreement_for(
    tx: &Tx<'_>,
    peer: &Relationship,
    purpose: &Purpose,
    ask: Option<AskId>,
    named: Option<&str>,
) -> StepResult<Hash> {
    let ask = match ask {
        Some(id) => Ask::find(tx, peer.id, id)?,
        None => None,
    };
    let choice = choose(tx, peer, purpose, ask.as_ref(), named)?;

    let peer = peer.petname.clone();
    let refusal = match choice.status {
        TermsStatus::BuiltIn => return Ok(agreement::built_in_hash()),
        TermsStatus::Proposed(proposal) => match (proposal.agreement, proposal.body.state()) {
            (Some(hash), _) => return Ok(hash),
            (_, NegotiationState::Declined) => Refusal::TermsDeclined { peer },
            (_, NegotiationState::Countered) => Refusal::TermsDiffer {
                peer,
                id: proposal.shown_id.to_string(),
            },
            _ => Refusal::TermsAwaited {
                peer,
                id: proposal.shown_id.to_string(),
            },
        },
        TermsStatus::Unsent { .. } => Refusal::TermsNotSigned {
            peer,
            name: choice.preferred.name,
        },
        TermsStatus::Differs => Refusal::TermsDiffer {
            peer,
            id: ask.map(|ask| ask.shown_id.to_string()).unwrap_or_default(),
        },
        TermsStatus::CannotSign => Refusal::TermsCannotBeSigned { peer },
    };
    Err(StepError::Refused(refusal))
}

/// A grant that is about to be made.
#[derive(Clone, Debug)]
pub enum PlannedGrant {
    /// It answers the ask with this id prefix.
    Asked(String),
    /// The person lends without being asked.
    Unasked {
        /// The holder.
        peer: PeerLookup,
        /// What the grant is for.
        purpose: Purpose,
    },
}

/// Determines which terms a grant would use.
#[derive(Debug)]
pub struct ChooseTerms {
    /// The grant that is about to be made.
    pub grant: PlannedGrant,
    /// The name of a set or the id of an agreement. `None` selects the person's default.
    pub named: Option<String>,
    /// Whether to propose the terms if they have not been proposed yet.
    pub propose: bool,
}

impl Task for ChooseTerms {
    type Output = TermsChoice;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<TermsChoice> {
        let (peer, purpose, ask) = match self.grant {
            PlannedGrant::Asked(id) => {
                let ask = if self.propose {
                    ask::find_open_incoming(tx, &id)?
                } else {
                    Ask::find_by_prefix(tx, &id)?
                };
                let peer = Relationship::load(tx, ask.relationship)?;
                (peer, ask.purpose.clone(), Some(ask))
            }
            PlannedGrant::Unasked { peer, purpose } => {
                (Relationship::look_up(tx, &peer)?, purpose, None)
            }
        };

        let mut choice = choose(tx, &peer, &purpose, ask.as_ref(), self.named.as_deref())?;
        if self.propose && matches!(choice.status, TermsStatus::Unsent { .. }) {
            let ask = ask.filter(|ask| ask.terms.is_some()).map(|ask| ask.id);
            let proposal = propose(
                tx,
                &peer.petname.as_str().into(),
                choice.preferred.clauses.clone(),
                ask,
                None,
            )?;
            choice.status = TermsStatus::Proposed(Box::new(proposal));
        }
        Ok(choice)
    }
}
