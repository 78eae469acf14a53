//! The signed bytes of a negotiation and the valid sequences of its steps (`docs/protocol/terms.md`
//! §32).
//!
//! Nothing here touches the store.

use allod_crypto::{Role, VerifyKey, sha256};
use serde::{Deserialize, Serialize};

use super::ProposalId;
use crate::{
    model::{id::AskId, limits::CARD_LIFETIME, sorting::CompactSort, time::Timestamp},
    peer::relationship::Relationship,
    sharing::clauses::{TermsText, encode_for_hash, is_within_limits},
    wire::{
        extras::{Clause, DomainProof, WithinLimits},
        header::Hash,
    },
};

/// The domain separator of each step's signature.
pub const SIGNED_AS: &str = "allod/terms/1";
/// The domain separator of the company's signature in a card.
pub const CARD_SIGNED_AS: &str = "allod/terms-card/1";
/// That of its domain's signature there.
pub const CARD_DOMAIN_SIGNED_AS: &str = "allod/terms-card-domain/1";
/// The start of the year 9999. A receipt has to show every signed time as a date.
const TIME_MAX: Timestamp = Timestamp::from_millis(253_370_764_800_000);

/// A negotiation so far. The person takes the even steps, counted from 0, and the company the odd
/// ones.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Negotiation {
    /// The text that the person proposed.
    pub first: TermsText,
    /// The company's counter-offer, if it made one.
    pub counter: Option<TermsText>,
    /// The ask whose terms this answers. Those terms count as the company's one counter-offer.
    pub ask: Option<AskId>,
    /// No grant begins under the agreement after this time.
    pub until: Option<Timestamp>,
    /// The signed steps, from one to four.
    pub steps: Vec<SignedStep>,
}

/// One signed step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SignedStep {
    /// What it does.
    pub verb: Verb,
    /// The time on its signer's clock.
    pub at: Timestamp,
    /// The signature of its statement, 64 bytes.
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
    /// A company's additional signature by its domain key.
    pub domain: Option<DomainSignature>,
}

/// What a step does with its text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verb {
    /// Proposes the first text.
    Proffer,
    /// Offers another text instead.
    Counter,
    /// Accepts the open text.
    Accept,
    /// Declines the open text.
    Decline,
    /// Accepts the first text by what a card has said in advance. It is signed by this lasting key of
    /// the company, and dated like the card.
    AcceptByCard([u8; 32]),
}

impl Verb {
    /// The number of its case.
    #[must_use]
    pub fn number(self) -> u8 {
        match self {
            Self::Proffer => 0,
            Self::Counter => 1,
            Self::Accept => 2,
            Self::Decline => 3,
            Self::AcceptByCard(_) => 4,
        }
    }
}

/// One signature of a step, with all that a third party needs in order to check it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepSignature<'a> {
    /// The Ed25519 public key.
    pub key: [u8; 32],
    /// The domain separator.
    pub signed_as: &'static str,
    /// The bytes that are signed under it.
    pub statement: Vec<u8>,
    /// The signature.
    pub signature: &'a [u8],
}

impl StepSignature<'_> {
    fn is_valid(&self) -> bool {
        is_valid_signature(self.key, self.signed_as, &self.statement, self.signature)
    }
}

/// The state of a negotiation. After a declined counter-offer the first text is proposed again.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NegotiationState {
    /// The first text waits for the company's answer.
    Proposed,
    /// A counter-offer waits for the person's answer.
    Countered,
    /// Both sides have signed a text.
    Accepted,
    /// It has ended without an agreement.
    Declined,
}

/// A signature of a company's step by its domain key. It identifies the signer only if the domain's
/// own file lists that key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DomainSignature {
    /// The company's domain name.
    pub domain: String,
    /// The domain's public key.
    pub key: [u8; 32],
    /// The signature of [`Self::statement`].
    #[serde(with = "serde_bytes")]
    pub signature: Vec<u8>,
}

impl DomainSignature {
    /// The signature's domain separator.
    pub const SIGNED_AS: &'static str = "allod/terms-domain/1";

    /// The bytes that the domain key signs. They include both parties' keys, which a third party
    /// could not otherwise tie to the relationship.
    #[must_use]
    pub fn statement(domain: &str, parties: &Parties, step: &[u8]) -> Vec<u8> {
        [
            step,
            &parties.person.key,
            &parties.company.key,
            domain.as_bytes(),
        ]
        .concat()
    }
}

/// One of the two signers.
#[derive(Clone, Copy, Debug)]
pub struct Party {
    /// Its role in the pairing.
    pub role: Role,
    /// Its public signing key in this relationship.
    pub key: [u8; 32],
}

/// The two signers and their relationship's tag.
#[derive(Clone, Copy, Debug)]
pub struct Parties {
    /// The relationship's tag.
    pub tag: Hash,
    /// The side that proposes.
    pub person: Party,
    /// The side that answers.
    pub company: Party,
}

impl Parties {
    /// The two sides of a relationship.
    #[must_use]
    pub fn new(peer: &Relationship, we_are_the_person: bool) -> Self {
        let ours = Party {
            role: peer.side.role(),
            key: peer.my_key().to_bytes(),
        };
        let theirs = Party {
            role: ours.role.other(),
            key: peer.their_key().to_bytes(),
        };
        let (person, company) = if we_are_the_person {
            (ours, theirs)
        } else {
            (theirs, ours)
        };
        Self {
            tag: peer.tag,
            person,
            company,
        }
    }

    /// Returns who signs the step with the index `round`: the person if it is even, and otherwise
    /// the company.
    #[must_use]
    pub fn signer(&self, round: usize) -> Party {
        if round.is_multiple_of(2) {
            self.person
        } else {
            self.company
        }
    }
}

/// The hash by which a statement names a text.
#[must_use]
pub fn text_hash(text: &TermsText) -> Hash {
    sha256(&[b"allod/terms-text/1", &encode_for_hash(text)])
}

/// The hash by which a card names clauses. It depends on neither their order nor a salt.
#[must_use]
pub fn clauses_hash(clauses: &[Clause]) -> Hash {
    let mut clauses = clauses.to_vec();
    clauses.compact_sort_by(|left, right| {
        (&left.machine, &left.sentences).cmp(&(&right.machine, &right.sentences))
    });
    clauses.dedup();
    text_hash(&TermsText {
        salt: [0; 16],
        clauses,
    })
}

/// The bytes by which the company with this key accepts clauses in a card that it issues at `at`.
#[must_use]
pub fn card_statement(company_key: &[u8; 32], clauses: &Hash, at: Timestamp) -> Vec<u8> {
    [&company_key[..], clauses, &at.as_millis().to_le_bytes()].concat()
}

/// Whether `signature` is that of `key` over `bytes`, under this domain separator.
pub(super) fn is_valid_signature(
    key: [u8; 32],
    domain: &'static str,
    bytes: &[u8],
    signature: &[u8],
) -> bool {
    signature.try_into().is_ok_and(|signature| {
        VerifyKey::from_bytes(key)
            .verify(domain, bytes, signature)
            .is_ok()
    })
}

impl Negotiation {
    /// Its id on the wire.
    #[must_use]
    pub fn id(&self) -> ProposalId {
        self.first.salt.into()
    }

    /// The actions that the step with the index `round` may take, given the steps before it. Empty
    /// if the negotiation was over by then.
    fn allowed_verbs(&self, round: usize) -> &'static [Verb] {
        use Verb::{Accept, Counter, Decline, Proffer};
        let earlier: Vec<_> = self.steps[..round].iter().map(|step| step.verb).collect();
        match earlier[..] {
            [] => &[Proffer],
            // An ask's terms count as a counter-offer, so the company may counter only without an
            // ask.
            [Proffer] if self.ask.is_none() => &[Accept, Decline, Counter],
            [Proffer] | [Proffer, Counter] | [Proffer, Counter, Decline] => &[Accept, Decline],
            _ => &[],
        }
    }

    /// The actions allowed as the next step. Empty once the negotiation is over.
    #[must_use]
    pub fn next_verbs(&self) -> &'static [Verb] {
        self.allowed_verbs(self.steps.len())
    }

    /// The state after the last step.
    #[must_use]
    pub fn state(&self) -> NegotiationState {
        match self.steps.last().map(|step| step.verb) {
            Some(Verb::Accept | Verb::AcceptByCard(_)) => NegotiationState::Accepted,
            Some(Verb::Counter) => NegotiationState::Countered,
            _ if self.next_verbs().is_empty() => NegotiationState::Declined,
            _ => NegotiationState::Proposed,
        }
    }

    /// The text that the step with the index `round` is about. Step 1 makes a counter-offer, if
    /// there is one, and step 2 answers it. All other steps are about the first text.
    fn text_in(&self, round: usize) -> &TermsText {
        match (round, &self.counter) {
            (1 | 2, Some(counter)) => counter,
            _ => &self.first,
        }
    }

    /// The index of the step that offered the text that is now open or accepted: 1 for the
    /// company's counter-offer, and 0 for the person's first text.
    fn offered_in(&self) -> usize {
        match (self.state(), self.steps.len()) {
            // Three steps end in an acceptance only if the person accepts a counter-offer.
            (NegotiationState::Countered, _) | (NegotiationState::Accepted, 3) => 1,
            _ => 0,
        }
    }

    /// The text that is now open or accepted.
    #[must_use]
    pub fn text(&self) -> &TermsText {
        self.text_in(self.offered_in())
    }

    /// The bytes that each step signs, in order.
    #[must_use]
    pub fn statements(&self, parties: &Parties) -> Vec<Vec<u8>> {
        let until_ms = self.until.map_or(u64::MAX, Timestamp::as_millis);
        let ask: &[u8] = match &self.ask {
            Some(ask) => ask.as_bytes(),
            None => &[],
        };

        let mut statements = Vec::new();
        let mut previous_hash = [0; 32];
        for (step, round) in self.steps.iter().zip(0u8..) {
            let role = parties.signer(round.into()).role;
            let parts: [&[u8]; 7] = [
                &parties.tag,
                &[role.byte(), round, step.verb.number()],
                &text_hash(self.text_in(round.into())),
                &previous_hash,
                &until_ms.to_le_bytes(),
                &step.at.as_millis().to_le_bytes(),
                ask,
            ];
            let statement = match step.verb {
                Verb::AcceptByCard(key) => {
                    card_statement(&key, &clauses_hash(&self.first.clauses), step.at)
                }
                _ => parts.concat(),
            };
            previous_hash = sha256(&[&statement]);
            statements.push(statement);
        }
        statements
    }

    /// Adds a step, and returns the statement that it signs.
    pub fn sign(
        &mut self,
        parties: &Parties,
        verb: Verb,
        at: Timestamp,
        sign: impl Fn(&[u8]) -> [u8; 64],
    ) -> Vec<u8> {
        let round = self.steps.len();
        self.steps.push(SignedStep {
            verb,
            at,
            signature: Vec::new(),
            domain: None,
        });
        let statement = self.statements(parties).remove(round);
        self.steps[round].signature = sign(&statement).to_vec();
        statement
    }

    /// Whether each step is allowed after those before it, and signed by the side whose turn it
    /// was.
    #[must_use]
    pub fn is_valid(&self, parties: &Parties) -> bool {
        let has_counter_step = self.steps.iter().any(|step| step.verb == Verb::Counter);
        if self.counter.is_some() != has_counter_step {
            return false;
        }

        let statements = self.statements(parties);
        statements
            .iter()
            .enumerate()
            .all(|(round, statement)| self.is_step_valid(parties, round, statement))
    }

    /// Whether the step with the index `round` is allowed there, and signed over `statement` by the
    /// side whose turn it was. Only a company's step may have a domain signature, which must be
    /// valid too.
    fn is_step_valid(&self, parties: &Parties, round: usize, statement: &[u8]) -> bool {
        let step = &self.steps[round];
        let is_allowed = match step.verb {
            // A card answers only a proposal, and only one that was made while it was valid.
            Verb::AcceptByCard(_) => round == 1 && self.steps[0].at.since(step.at) <= CARD_LIFETIME,
            verb => self.allowed_verbs(round).contains(&verb),
        };
        let is_companys_step = round % 2 == 1;

        let (own, by_domain) = step.signatures(parties, round, statement);
        is_allowed
            && own.is_valid()
            && by_domain.is_none_or(|by_domain| is_companys_step && by_domain.is_valid())
    }

    /// The agreement's hash, once a text is accepted.
    #[must_use]
    pub fn agreement(&self, parties: &Parties) -> Option<Hash> {
        if self.state() != NegotiationState::Accepted {
            return None;
        }
        let statements = self.statements(parties);
        let accepted = statements.last()?;
        Some(sha256(&[
            b"allod/agreement/2",
            &statements[self.offered_in()],
            accepted,
        ]))
    }

    /// The domain signature of the company's last step, if it has one. The company takes the steps
    /// 1 and 3.
    #[must_use]
    pub fn domain(&self) -> Option<&DomainSignature> {
        self.steps.get(3).or(self.steps.get(1))?.domain.as_ref()
    }
}

impl WithinLimits for Negotiation {
    fn is_within_limits(&self) -> bool {
        is_within_limits(&self.first)
            && self.counter.as_ref().is_none_or(is_within_limits)
            && self.until.is_none_or(|until| until < TIME_MAX)
            // The longest negotiation is proposal, counter-offer, decline and the company's answer.
            && (1..=4).contains(&self.steps.len())
            && self.steps.iter().all(SignedStep::is_well_formed)
    }
}

impl SignedStep {
    /// The signature of its signer, and that of the company's domain if it has one. `round` is its
    /// index, and `statement` its part of [`Negotiation::statements`].
    #[must_use]
    pub fn signatures(
        &self,
        parties: &Parties,
        round: usize,
        statement: &[u8],
    ) -> (StepSignature<'_>, Option<StepSignature<'_>>) {
        let (key, signed_as) = match self.verb {
            Verb::AcceptByCard(key) => (key, CARD_SIGNED_AS),
            _ => (parties.signer(round).key, SIGNED_AS),
        };
        let own = StepSignature {
            key,
            signed_as,
            statement: statement.to_vec(),
            signature: &self.signature,
        };

        let by_domain = self.domain.as_ref().map(|vouched| {
            let domain = &vouched.domain;
            let (signed_as, statement) = match self.verb {
                Verb::AcceptByCard(_) => (
                    CARD_DOMAIN_SIGNED_AS,
                    [statement, domain.as_bytes()].concat(),
                ),
                _ => (
                    DomainSignature::SIGNED_AS,
                    DomainSignature::statement(domain, parties, statement),
                ),
            };
            StepSignature {
                key: vouched.key,
                signed_as,
                statement,
                signature: &vouched.signature,
            }
        });
        (own, by_domain)
    }

    /// Whether the step's time is in range, its signature has the 64 bytes of Ed25519, and its
    /// domain signature is within the limits. No signature is verified.
    fn is_well_formed(&self) -> bool {
        if self.signature.len() != 64 || self.at >= TIME_MAX {
            return false;
        }

        let Some(DomainSignature {
            domain,
            key,
            signature,
        }) = self.domain.clone()
        else {
            return true;
        };
        let proof = DomainProof {
            domain,
            key,
            until: self.at,
            signature,
        };
        proof.is_within_limits()
    }
}
