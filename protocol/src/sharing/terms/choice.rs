//! Chooses the terms of a new loan.
//!
//! Nothing is lent under weaker terms than the person chose, unless they agree.

use std::cmp::Reverse;

use super::{AgreementId, Negotiation, Proposal, State, check_parties, propose};
use crate::{
    model::{id::AskId, purpose::Purpose, refusal::Refusal},
    peer::{about, capabilities::peer_reads, case::Case, relationship::Relationship},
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

/// The terms of a loan that is about to be made.
#[derive(Clone, Debug)]
pub struct Choice {
    /// The person's own terms for it.
    pub mine: sets::Set,
    /// The terms that came with the ask.
    pub theirs: Option<Vec<Clause>>,
    pub standing: Standing,
}

/// How far the chosen terms are from being usable for the loan.
#[derive(Clone, Debug)]
pub enum Standing {
    /// The built-in agreement applies, and it needs no signature.
    BuiltIn,
    /// They were proposed, and may already be signed.
    Proposed(Box<Proposal>),
    /// They have yet to be proposed. The company may have announced that it accepts them.
    Unsent { is_announced: bool },
    /// The ask brings other terms, and the person has not answered them.
    Differs,
    /// The peer is not a company, or its program is too old to sign terms.
    CannotSign,
}

pub(super) fn choose(
    tx: &Tx<'_>,
    peer: &Relationship,
    purpose: &Purpose,
    ask: Option<&Ask>,
    named: Option<&str>,
) -> StepResult<Choice> {
    let theirs = ask
        .and_then(|ask| ask.terms.clone())
        .map(|text| text.clauses);
    if named.is_some_and(|name| name != BUILT_IN) {
        check_parties(tx, peer)?;
    } else if about::is_companys(tx)? || Agent::is(tx, peer)? {
        return Ok(Choice {
            mine: sets::named(tx, BUILT_IN)?,
            theirs,
            standing: Standing::BuiltIn,
        });
    }

    let mut all = Proposal::with(tx, peer.id)?;
    all.retain(|one| !one.has_lapsed(tx.wall()));
    all.sort_by_key(|one| (one.agreement.is_none(), Reverse(one.body.steps[0].at)));
    let newest = |wanted: &dyn Fn(&Proposal) -> bool| all.iter().find(|one| wanted(one));
    let signs = |one: &Proposal, text: &[Clause]| {
        one.agreement.is_some() && are_same(&one.body.text().clauses, text)
    };
    let set_of = |one: &Proposal| {
        let name = AgreementId::of(&one.agreement?).to_string();
        Some(sets::Set {
            name,
            clauses: one.body.text().clauses.clone(),
        })
    };

    let mut mine = match named {
        Some(id) if id.starts_with(AgreementId::PREFIX) => {
            set_of(&Proposal::by_agreement(all.clone(), id)?).expect("it is signed")
        }
        Some(name) => sets::named(tx, name)?,
        None => sets::default_for(tx, purpose)?,
    };
    if named.is_none() && mine.name == BUILT_IN {
        // What the person conceded for one ask does not spread to other loans.
        mine = newest(&|one| one.body.ask.is_none())
            .and_then(set_of)
            .unwrap_or(mine);
    }

    let differing = theirs
        .as_ref()
        .filter(|theirs| named.is_none() && !are_same(theirs, &mine.clauses));
    let found = match differing {
        Some(theirs) => newest(&|one| one.body.ask == ask.map(|ask| ask.id))
            .or(newest(&|one| signs(one, theirs))),
        None if mine.name == BUILT_IN => newest(&|one| signs(one, &mine.clauses)),
        // An accepted counter-offer can replace a default, but not terms that the person named.
        None => newest(&|one| {
            signs(one, &mine.clauses)
                || (named.is_none() || one.agreement.is_none())
                    && are_same(&one.body.first.clauses, &mine.clauses)
        }),
    };

    let can_sign = peer.their_profile.kind == NodeKind::Vendor
        && peer_reads(tx, peer.id, (Negotiation::KIND, 1), &Extras::default())?;
    let standing = match found {
        Some(one) => Standing::Proposed(Box::new(one.clone())),
        None if differing.is_none() && mine.name == BUILT_IN => Standing::BuiltIn,
        // A company must not get round the person's terms by calling itself a person or an
        // assistant.
        None if !can_sign => Standing::CannotSign,
        None if differing.is_some() => Standing::Differs,
        None => {
            let is_listed =
                sets::code_of(&mine.clauses).is_some_and(|code| peer.their_terms.0.contains(&code));
            Standing::Unsent {
                is_announced: is_listed
                    || theirs.as_ref().is_some_and(|t| are_same(t, &mine.clauses)),
            }
        }
    };

    Ok(Choice {
        mine,
        theirs,
        standing,
    })
}

/// The agreement that a new grant names: that of the named terms, or else of the person's default.
pub(crate) fn agreement_for(
    tx: &Tx<'_>,
    peer: &Relationship,
    purpose: &Purpose,
    ask: Option<AskId>,
    named: Option<&str>,
) -> StepResult<Hash> {
    let ask = ask
        .map(|ask| Ask::find(tx, peer.id, ask))
        .transpose()?
        .flatten();
    let choice = choose(tx, peer, purpose, ask.as_ref(), named)?;
    let peer = peer.petname.clone();
    Err(StepError::Refused(match choice.standing {
        Standing::BuiltIn => return Ok(agreement::built_in()),
        Standing::Proposed(one) => match (one.agreement, one.body.state()) {
            (Some(hash), _) => return Ok(hash),
            (_, State::Declined) => Refusal::TermsDeclined { peer },
            (_, State::Countered) => Refusal::TermsDiffer {
                peer,
                id: one.shown.to_string(),
            },
            _ => Refusal::TermsAwaited {
                peer,
                id: one.shown.to_string(),
            },
        },
        Standing::Unsent { .. } => Refusal::TermsNotSigned {
            peer,
            name: choice.mine.name,
        },
        Standing::Differs => Refusal::TermsDiffer {
            peer,
            id: ask.map(|ask| ask.shown.to_string()).unwrap_or_default(),
        },
        Standing::CannotSign => Refusal::TermsCannotBeSigned { peer },
    }))
}

/// A loan that is about to be made.
#[derive(Clone, Debug)]
pub enum Loan {
    Asked(String),
    Unasked { peer: String, purpose: Purpose },
}

/// Determines which terms a loan would use.
#[derive(Debug)]
pub struct Choose {
    pub loan: Loan,
    /// The name of a set or the id of an agreement. `None` selects the person's default.
    pub named: Option<String>,
    /// Whether to propose the terms if they have not been proposed yet.
    pub propose: bool,
}

impl Task for Choose {
    type Output = Choice;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Choice> {
        let (peer, purpose, ask) = match self.loan {
            Loan::Asked(id) => {
                let ask = if self.propose {
                    ask::open_to_us(tx, &id)?
                } else {
                    Ask::named(tx, &id)?
                };
                (
                    Relationship::load(tx, ask.relationship)?,
                    ask.purpose.clone(),
                    Some(ask),
                )
            }
            Loan::Unasked { peer, purpose } => (Relationship::named(tx, &peer)?, purpose, None),
        };
        let mut choice = choose(tx, &peer, &purpose, ask.as_ref(), self.named.as_deref())?;
        if self.propose && matches!(choice.standing, Standing::Unsent { .. }) {
            let ask = ask.filter(|ask| ask.terms.is_some()).map(|ask| ask.id);
            let proposal = propose(tx, &peer.petname, choice.mine.clauses.clone(), ask, None)?;
            choice.standing = Standing::Proposed(Box::new(proposal));
        }
        Ok(choice)
    }
}
