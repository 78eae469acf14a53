//! Terms that a company accepts in its card, so that a customer can lend under them while it is
//! offline (`docs/protocol/terms.md` §32).
//!
//! The company's key signs the clauses and the card's date. The customer adds that signature to her
//! own proposal as its second step, and so has a whole agreement at her tap.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::{
    Proposal,
    negotiation::{
        CARD_DOMAIN_SIGNED_AS, CARD_SIGNED_AS, DomainSignature, Negotiation, Parties, SIGNED_AS,
        SignedStep, Verb, card_statement, clauses_hash,
    },
};
use crate::{
    model::{codec::Coded, id::AskId, limits::CARD_RETENTION},
    peer::{company_key, domain, incarnation, log, relationship::Relationship, subject},
    step::{
        store::StoreResult,
        table::Key,
        tx::{StepResult, Tx},
    },
    wire::{
        card::{Card, CardTerms},
        extras::Clause,
        header::Hash,
    },
};

/// The hashes of all texts that this company has put into a card. The keys that sign them are in
/// its backups, so a signature alone does not show that.
#[derive(Default, Serialize, Deserialize)]
struct OfferedTexts(BTreeSet<Hash>);

impl Coded for OfferedTexts {}

impl OfferedTexts {
    fn load(tx: &Tx<'_>) -> StoreResult<Self> {
        Ok(tx.get(&Self::key())?.unwrap_or_default())
    }

    fn key() -> Key {
        Key::meta("card-terms")
    }
}

/// Records that a card of this company, from any shard, accepts these clauses.
pub(crate) fn note_offered(tx: &mut Tx<'_>, clauses: &[Clause]) -> StoreResult<()> {
    let mut offered = OfferedTexts::load(tx)?;
    if offered.0.insert(clauses_hash(clauses)) {
        tx.put(&OfferedTexts::key(), &offered);
    }
    Ok(())
}

/// Signs this company's acceptance of these clauses, for a card that is issued in this step.
pub(crate) fn accept_in_advance(tx: &mut Tx<'_>, clauses: &[Clause]) -> StoreResult<CardTerms> {
    note_offered(tx, clauses)?;

    let clauses = clauses_hash(clauses);
    let at = tx.wall();
    let (key, signature) =
        company_key::sign(tx, CARD_SIGNED_AS, |key| card_statement(key, &clauses, at))?;

    let statement = card_statement(&key, &clauses, at);
    let vouched = |domain: &str| [&statement, domain.as_bytes()].concat();
    let by_domain = domain::sign(tx, CARD_DOMAIN_SIGNED_AS, vouched)?;
    Ok(CardTerms {
        clauses,
        signature,
        domain_signature: by_domain
            .map(|(_, signature)| signature)
            .unwrap_or_default(),
    })
}

/// Proposes these clauses to the company of a card. If the card accepts them, the proposal is an
/// agreement at once. Otherwise it waits for the company like any other.
pub(crate) fn propose(
    tx: &mut Tx<'_>,
    peer: &Relationship,
    clauses: Vec<Clause>,
    ask: Option<AskId>,
    card: &Card,
) -> StepResult<Proposal> {
    let Some(acceptance) = find_acceptance(card, &clauses) else {
        return super::propose(tx, &peer.petname.as_str().into(), clauses, ask, None);
    };

    let parties = Parties::new(peer, true);
    let mut body = super::begin_negotiation(tx, peer, clauses.clone(), ask, None)?;
    body.sign(&parties, Verb::Proffer, tx.wall(), |bytes| {
        peer.sign(tx, SIGNED_AS, bytes)
    });
    body.steps.push(acceptance);
    if !body.is_valid(&parties) {
        return super::propose(tx, &peer.petname.as_str().into(), clauses, ask, None);
    }

    // Both steps go in one entry. The company would answer the first alone with another signature.
    let mut proposal = Proposal::create(tx, peer, body)?;
    log::append(tx, peer, &proposal.body, None)?;
    proposal.save_step(tx, peer)?;
    Ok(proposal)
}

/// Whether a card lists these clauses among those that it accepts.
#[must_use]
pub fn accepts(card: &Card, clauses: &[Clause]) -> bool {
    find_acceptance(card, clauses).is_some()
}

/// The step by which a card accepts these clauses, if it lists them.
fn find_acceptance(card: &Card, clauses: &[Clause]) -> Option<SignedStep> {
    let hash = clauses_hash(clauses);
    let terms = card.terms.iter().find(|terms| terms.clauses == hash)?;
    let domain = card.domain.as_ref().map(|proof| DomainSignature {
        domain: proof.domain.clone(),
        key: proof.key,
        signature: terms.domain_signature.clone(),
    });

    Some(SignedStep {
        verb: Verb::AcceptByCard(card.keys[0].key),
        at: card.body.preview.at,
        signature: terms.signature.clone(),
        domain,
    })
}

/// Whether the acceptance by a card in a received negotiation, if it has one, is the company's.
///
/// A person could date her proposal back to an old card. So a company takes it only for as long as
/// it stands by that card, or when the two bring each other up to date after a restore.
pub(super) fn is_genuine(
    tx: &Tx<'_>,
    peer: &Relationship,
    negotiation: &Negotiation,
) -> StoreResult<bool> {
    let Some(SignedStep {
        verb: Verb::AcceptByCard(key),
        at,
        ..
    }) = negotiation.steps.get(1)
    else {
        return Ok(true);
    };
    if !subject::is_company(tx)? {
        return company_key::has_key(tx, peer.id, key);
    }

    let is_timely =
        tx.wall().since(*at) <= CARD_RETENTION || incarnation::is_peer_log_resumed(tx, peer)?;
    let offered = OfferedTexts::load(tx)?;
    let was_offered = offered
        .0
        .contains(&clauses_hash(&negotiation.first.clauses));
    Ok(is_timely && was_offered && company_key::is_own(tx, key)?)
}
