//! The user's terms, the proposals and agreements that follow from them, and receipts.

use std::collections::BTreeMap;

pub use allod_protocol::sharing::terms::clauses::Enforcement;
use allod_protocol::{
    model::{purpose::Purpose, time::Timestamp},
    sharing::{
        grant::hex,
        terms::{
            AgreementId, NegotiationState, ProposalView, Verb,
            choice::{TermsChoice, TermsStatus},
            clauses::{self, PredefinedClause},
            sets::SetView,
        },
    },
    wire::extras::Clause,
};
use allod_text::{lang::Lang, untrusted::plain};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;

use crate::{AskWay, DeliveryJson, Items, Letter, OrText, Time, Word, convert_all, placeholder_id};

operations! {
    /// The ready sets of terms, and our own.
    GET "/v1/terms" ListTerms -> Items<TermsJson>;

    /// Writes a set of our own.
    POST "/v1/terms" AddTerms(
        name: String,
        /// Ready sets, words of ready clauses, sentences, or `WORD=SENTENCE`.
        clauses: Vec<String>,
    ) { replace: bool } -> TermsJson;

    /// One set.
    GET "/v1/terms/{name}" ShowTerms[name] -> TermsJson, is_for_computers = true;

    /// From now on a company has to sign this set before it is lent anything.
    POST "/v1/terms/{name}/default" SetDefaultTerms[name] {
        /// A purpose, or one of `everyday`, `tailoring`, `promotion` and `studies`; all purposes
        /// unless given.
        #[serde(rename = "for")]
        scope: Option<String>,
    } -> TermsJson;

    /// A letter that proposes a set to a company without Allod. Nothing is sent or stored.
    GET "/v1/terms/{name}/letter" WriteTermsLetter[name, who] {
        /// `en` or `fr`
        lang: Option<String>,
    } -> Letter;

    /// From now on this company signs these sets, and no others, without being asked.
    POST "/v1/accepted-terms" AcceptTerms(terms: Vec<String>) -> Items<TermsJson>,
        is_for_computers = true;

    /// Signs a set of terms and sends it to a company.
    POST "/v1/proposals" ProposeTerms(who: String, terms: String) {
        /// RFC 3339. No loan begins under the agreement after it.
        #[schema(value_type = Option<String>)]
        until: Option<OrText<Timestamp>>,
    } -> ProposalJson;

    /// Proposals, oldest first.
    GET "/v1/proposals" ListProposals {
        who: Option<String>,
        state: Option<OpenProposalState>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<ProposalJson>;

    /// One proposal, by its own id or that of its agreement.
    GET "/v1/proposals/{id}" ShowProposal[id] -> ProposalJson;

    /// Answers a proposal or a counter-offer. With an ask's id it answers that ask's terms, and
    /// `decline` proposes the person's own.
    POST "/v1/proposals/{id}/answer" AnswerProposal[id](answer: TermsAnswerWord) {
        /// The set to offer instead; with `counter` only.
        terms: Option<String>,
    } -> ProposalJson;

    /// The terms that a loan to this peer would go under, if it did not ask for it. Nothing is
    /// proposed.
    GET "/v1/peers/{name}/terms" ShowLoanTerms[name](
        #[schema(value_type = String)]
        purpose: OrText<Purpose>,
    ) -> TermsChoiceJson;

    /// What both sides signed, oldest first.
    GET "/v1/agreements" ListAgreements {
        who: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<AgreementJson>, is_for_computers = true;

    /// The receipt of a grant after ISO/IEC TS 27560, as JSON-LD with its context inside.
    GET "/v1/grants/{id}/receipt" ShowReceipt[id] -> Value;
}

states! {
    /// An answer to a proposal.
    #[derive(Serialize, Deserialize, ToSchema)]
    #[serde(rename_all = "lowercase")]
    #[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
    pub enum TermsAnswerWord { Accept = "accept", Decline = "decline", Counter = "counter" }

    /// How far terms are from being signed. A proposal is in one of the first four states.
    pub enum TermsState {
        Proposed = "proposed",
        Countered = "countered",
        Accepted = "accepted",
        Declined = "declined",
        BuiltIn = "built_in",
        Unsent = "unsent",
        Announced = "announced",
        Differs = "differs",
        CannotSign = "cannot_sign",
    }
}

json_enums! {
    /// A state in which a proposal waits for an answer.
    pub enum OpenProposalState {
        Proposed,
        Countered,
    }
}

json_structs! {
    /// A set of terms.
    pub struct TermsJson {
        /// What `--terms` takes.
        terms: String,
        name: String,
        clauses: Vec<ClauseJson>,
        /// The purposes and classes that it is the default for, or `all`.
        default_for: Vec<String>,
        /// This company signs it without being asked.
        accepted: bool,
    }
}

impl TermsJson {
    /// A set of terms under its title `name`.
    #[must_use]
    pub fn new(name: String, listed: SetView) -> Self {
        Self {
            terms: listed.set.name,
            name,
            clauses: convert_all(&listed.set.clauses),
            default_for: listed.default_for,
            accepted: listed.is_accepted,
        }
    }
}

json_structs! {
    /// One proposal.
    pub struct ProposalJson {
        proposal: String,
        who: String,
        /// `in` or `out`.
        direction: Word<AskWay> as String,
        /// `proposed`, `countered`, `accepted` or `declined`. After a refused counter-offer the
        /// first text is `proposed` again.
        state: Word<TermsState> as String,
        agreement?: Option<String>,
        /// Hex of the agreement's hash, which grants name.
        hash?: Option<String>,
        /// What our side can answer now: some of `accept`, `decline` and `counter`.
        answers: Vec<Word<TermsAnswerWord>> as Vec<String>,
        /// The text that is open or accepted.
        clauses: Vec<ClauseJson>,
        /// How that text differs from the person's first one.
        changes: Vec<TermsChangeJson>,
        /// The time of the last step.
        at: Time,
        until: Option<Time>,
        /// Its time is over or the relationship is closed.
        ended: bool,
        deliveries?: Vec<DeliveryJson>,
    }
}

impl ProposalJson {
    /// The message id for its state.
    #[must_use]
    pub fn state_message_id(&self) -> String {
        use TermsState::{Accepted, Countered, Declined, Proposed};

        let id = match (self.state.known(), self.direction.known()) {
            (Some(Proposed | Countered), _) if self.ended => "terms-is-lapsed",
            (Some(Accepted), _) if self.ended => "terms-is-ended",
            (Some(Accepted), _) => "terms-is-accepted",
            (Some(Proposed), Some(AskWay::Out)) => "terms-is-proposed-out",
            (Some(Proposed), Some(AskWay::In)) => "terms-is-proposed-in",
            (Some(Countered), Some(AskWay::Out)) => "terms-is-countered-out",
            (Some(Countered), Some(AskWay::In)) => "terms-is-countered-in",
            (Some(Declined), Some(AskWay::Out)) => "terms-is-declined-out",
            (Some(Declined), Some(AskWay::In)) => "terms-is-declined-in",
            _ => {
                let words = format!("{}-{}", self.state, self.direction);
                return placeholder_id("terms-is", &words);
            }
        };
        id.to_owned()
    }
}

impl From<ProposalView> for ProposalJson {
    fn from(view: ProposalView) -> Self {
        let ProposalView {
            proposal,
            peer,
            has_ended,
            ..
        } = view;
        let body = &proposal.body;
        let answers = if proposal.is_our_turn() && !has_ended {
            body.next_verbs()
        } else {
            &[]
        };
        let direction = if proposal.is_ours {
            AskWay::Out
        } else {
            AskWay::In
        };

        Self {
            proposal: proposal.shown_id.to_full_string(),
            who: peer,
            direction: direction.into(),
            state: TermsState::from(body.state()).into(),
            agreement: proposal
                .agreement
                .map(|hash| AgreementId::from_hash(&hash).to_full_string()),
            hash: proposal.agreement.map(|hash| hex(&hash)),
            answers: answers.iter().copied().filter_map(answer_word).collect(),
            clauses: convert_all(&body.text().clauses),
            changes: compare_clauses(&body.first.clauses, &body.text().clauses),
            at: body
                .steps
                .last()
                .map(|step| Time(step.at))
                .unwrap_or_default(),
            until: body.until.map(Time),
            ended: has_ended,
            deliveries: Vec::new(),
        }
    }
}

json_structs! {
    /// Terms that both sides signed.
    pub struct AgreementJson {
        agreement: String,
        who: String,
        /// Our set with this text, or else the proposal's id. `terms show` takes either.
        terms: String,
        /// Hex. Every value that is lent under the agreement is sealed with it.
        hash: String,
        since: Time,
        until: Option<Time>,
        /// It is only kept as proof.
        ended: bool,
        signed: AgreementSignaturesJson,
    }
}

impl From<ProposalView> for AgreementJson {
    fn from(view: ProposalView) -> Self {
        // The sides take turns, beginning with the person. Each side's last step has the signature
        // that counts.
        let steps = &view.proposal.body.steps;
        let person_step = &steps[if steps.len() == 3 { 2 } else { 0 }];
        let company_step = &steps[if steps.len() == 4 { 3 } else { 1 }];
        let (own_step, peer_step) = if view.proposal.is_ours {
            (person_step, company_step)
        } else {
            (company_step, person_step)
        };
        let signed = AgreementSignaturesJson {
            mine: data_encoding::BASE64.encode(&own_step.signature),
            theirs: data_encoding::BASE64.encode(&peer_step.signature),
        };
        let name = view.name.clone();

        let ProposalJson {
            proposal,
            who,
            agreement,
            hash,
            at,
            until,
            ended,
            ..
        } = view.into();

        Self {
            agreement: agreement.unwrap_or_default(),
            who,
            terms: name.unwrap_or(proposal),
            hash: hash.unwrap_or_default(),
            since: at,
            until,
            ended,
            signed,
        }
    }
}

json_structs! {
    /// The two Ed25519 signatures that make an agreement, in Base64.
    pub struct AgreementSignaturesJson {
        mine: String,
        theirs: String,
    }

    /// The terms that the answer to an ask would go under.
    pub struct TermsChoiceJson {
        /// `built_in_hash`, `unsent`, `announced`, `differs`, `cannot_sign`, or the state of the
        /// proposal.
        state: Word<TermsState> as String,
        proposal: Option<String>,
        clauses: Vec<ClauseJson>,
        /// How the company's terms differ from the person's, while that waits for an answer.
        changes: Vec<TermsChangeJson>,
    }
}

impl TermsChoiceJson {
    /// Whether the user has to answer the company's terms first.
    #[must_use]
    pub fn needs_answer(&self) -> bool {
        self.state == TermsState::Differs || self.state == TermsState::Countered
    }

    /// The message id for its state.
    #[must_use]
    pub fn state_message_id(&self) -> String {
        let id = match &self.state {
            Word::Known(TermsState::Proposed) => "terms-under-proposed",
            Word::Known(TermsState::Countered) => "terms-under-countered",
            Word::Known(TermsState::Accepted) => "terms-under-accepted",
            Word::Known(TermsState::Declined) => "terms-under-declined",
            Word::Known(TermsState::BuiltIn) => "terms-under-built-in",
            Word::Known(TermsState::Unsent) => "terms-under-unsent",
            Word::Known(TermsState::Announced) => "terms-under-announced",
            Word::Known(TermsState::Differs) => "terms-under-differs",
            Word::Known(TermsState::CannotSign) => "terms-under-cannot-sign",
            Word::Unknown(word) => return placeholder_id("terms-under", &word.replace('_', "-")),
        };
        id.to_owned()
    }
}

impl From<TermsChoice> for TermsChoiceJson {
    fn from(choice: TermsChoice) -> Self {
        let state = match choice.status {
            TermsStatus::Proposed(proposal) => {
                let state = proposal.body.state();
                let current = &proposal.body.text().clauses;
                let own = if state == NegotiationState::Countered {
                    &proposal.body.first.clauses
                } else {
                    current
                };
                return Self {
                    state: TermsState::from(state).into(),
                    proposal: Some(proposal.shown_id.to_full_string()),
                    clauses: convert_all(own),
                    changes: compare_clauses(own, current),
                };
            }
            TermsStatus::BuiltIn => TermsState::BuiltIn,
            TermsStatus::Unsent {
                is_announced: false,
            } => TermsState::Unsent,
            TermsStatus::Unsent { is_announced: true } => TermsState::Announced,
            TermsStatus::Differs => TermsState::Differs,
            TermsStatus::CannotSign => TermsState::CannotSign,
        };

        let own = &choice.preferred.clauses;
        Self {
            state: state.into(),
            proposal: None,
            clauses: convert_all(own),
            changes: match &choice.asked {
                Some(company_clauses) => compare_clauses(own, company_clauses),
                None => Vec::new(),
            },
        }
    }
}

json_structs! {
    /// One point on which two texts differ. A side that says nothing on it has none.
    pub struct TermsChangeJson {
        person: Option<ClauseJson>,
        company: Option<ClauseJson>,
    }

    /// One clause.
    pub struct ClauseJson {
        /// The word of a ready clause, or `own`.
        clause: String,
        text: String,
        /// `software`, `check` or `promise`.
        kept_by: Word<Enforcement> as String,
        /// Its line in W3C DPV 2.3, which is compared and shown but never evaluated.
        machine: String,
        /// The signed sentence in each language.
        sentences: BTreeMap<String, String>,
    }
}

impl ClauseJson {
    const OWN: &str = "own";

    /// Whether it is in somebody's own words.
    #[must_use]
    pub fn is_own(&self) -> bool {
        self.clause == Self::OWN
    }

    /// Returns its sentence for a reader. A custom clause is shown in all its languages, since all
    /// are signed and they may differ.
    #[must_use]
    pub fn text_in(&self, lang: Lang) -> String {
        let mut sentences = Vec::new();
        if let Some(sentence) = self.sentences.get(lang.as_str()) {
            sentences.push(plain(sentence));
        }
        if self.is_own() {
            for (tag, sentence) in &self.sentences {
                if tag != lang.as_str() {
                    sentences.push(plain(sentence));
                }
            }
        }
        sentences.join(" / ")
    }
}

impl From<&Clause> for ClauseJson {
    fn from(clause: &Clause) -> Self {
        let ready = PredefinedClause::matching(clause);
        let kept_by = ready.map_or(Enforcement::Promise, |ready| ready.enforcement);
        let json = Self {
            clause: ready.map_or(Self::OWN, |ready| ready.keyword).to_owned(),
            text: String::new(),
            kept_by: kept_by.into(),
            machine: clause.machine.clone(),
            sentences: clause.sentences.iter().cloned().collect(),
        };
        Self {
            text: json.text_in(Lang::English),
            ..json
        }
    }
}

/// Whether the refusal with this id means that a company can only be written to.
#[must_use]
pub fn needs_letter(refusal: &str) -> bool {
    ["no-peer", "peer-closed", "peer-too-old"].contains(&refusal)
}

/// The name of the files of a letter to a company, such as `terms-acme`.
#[must_use]
pub fn company_letter_stem(subject: &str, who: &str) -> String {
    let company = who
        .to_lowercase()
        .replace(|letter: char| !letter.is_ascii_alphanumeric(), "-");
    format!("{subject}-{company}")
}

/// The points on which the person's and the company's clauses differ.
fn compare_clauses(person: &[Clause], company: &[Clause]) -> Vec<TermsChangeJson> {
    clauses::difference(person, company)
        .into_iter()
        .map(|(person, company)| TermsChangeJson {
            person: person.map(Into::into),
            company: company.map(Into::into),
        })
        .collect()
}

same_cases!(NegotiationState => TermsState: Proposed, Countered, Accepted, Declined);
same_cases!(OpenProposalState => NegotiationState: Proposed, Countered);

/// The answer that a verb stands for. The first proposal is none.
fn answer_word(verb: Verb) -> Option<Word<TermsAnswerWord>> {
    Some(Word::Known(match verb {
        Verb::Proffer => return None,
        Verb::Accept | Verb::AcceptByCard(_) => TermsAnswerWord::Accept,
        Verb::Decline => TermsAnswerWord::Decline,
        Verb::Counter => TermsAnswerWord::Counter,
    }))
}
