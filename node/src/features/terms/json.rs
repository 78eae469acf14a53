//! Terms, proposals and agreements as the control API shows them.

use allod_protocol::{
    sharing::{
        grant::hex,
        terms::{
            AgreementId, State, View,
            choice::{Choice, Standing},
            clauses::{self, KeptBy, Ready},
            sets::Listed,
        },
    },
    wire::extras::Clause,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{
        json::{ClauseJson, TermsChangeJson, TermsChoiceJson},
        reply::{ToldJson, known_time},
    },
    messages::{Lang, plain},
};

impl ClauseJson {
    /// Whether it is in somebody's own words.
    pub fn is_own(&self) -> bool {
        self.clause == "own"
    }

    /// Returns its sentence for a reader. A custom clause is shown in all its languages, since all are signed and they
    /// may differ.
    pub fn said(&self, lang: Lang) -> String {
        let others = self.sentences.iter().filter(|(tag, _)| self.is_own() && *tag != lang.as_str());
        let all = self.sentences.get(lang.as_str()).into_iter().chain(others.map(|(_, sentence)| sentence));
        all.map(|sentence| plain(sentence)).collect::<Vec<_>>().join(" / ")
    }
}

impl From<&Clause> for ClauseJson {
    fn from(clause: &Clause) -> Self {
        let ready = Ready::of(clause);
        let kept_by = match ready.map(|ready| ready.kept_by) {
            Some(KeptBy::Software) => "software",
            Some(KeptBy::Check) => "check",
            Some(KeptBy::Promise) | None => "promise",
        };
        let json = Self {
            clause: ready.map_or("own", |ready| ready.word).to_owned(),
            text: String::new(),
            kept_by: kept_by.to_owned(),
            machine: clause.machine.clone(),
            sentences: clause.sentences.iter().cloned().collect(),
        };
        Self { text: json.said(Lang::English), ..json }
    }
}

fn each(clauses: &[Clause]) -> Vec<ClauseJson> {
    clauses.iter().map(Into::into).collect()
}

fn changes(persons: &[Clause], companys: &[Clause]) -> Vec<TermsChangeJson> {
    let pairs = clauses::difference(persons, companys).into_iter();
    pairs.map(|pair| TermsChangeJson { person: pair.0.map(Into::into), company: pair.1.map(Into::into) }).collect()
}

/// A set of terms.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct TermsJson {
    /// What `--terms` takes.
    pub terms: String,
    pub name: String,
    pub clauses: Vec<ClauseJson>,
    /// The purposes and classes that it is the default for, or `all`.
    pub default_for: Vec<String>,
    /// This company signs it without being asked.
    pub accepted: bool,
}

/// The title of a ready set, or the name of an own one.
pub fn title(name: &str, lang: Lang) -> String {
    let (messages, id) = (crate::messages::Messages::of(lang), format!("terms-set-{}", name.to_lowercase()));
    if messages.has(&id) { messages.word(&id) } else { plain(name) }
}

impl From<Listed> for TermsJson {
    fn from(Listed { set, default_for, is_accepted }: Listed) -> Self {
        let (name, clauses) = (title(&set.name, Lang::English), each(&set.clauses));
        Self { terms: set.name, name, clauses, default_for, accepted: is_accepted }
    }
}

/// One proposal.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ProposalJson {
    pub proposal: String,
    pub who: String,
    /// `in` or `out`.
    pub direction: String,
    /// `proposed`, `countered`, `accepted` or `declined`. After a refused counter-offer the first text is `proposed`
    /// again.
    pub state: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub agreement: Option<String>,
    /// Hex of the agreement's hash, which grants name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub hash: Option<String>,
    /// What our side can answer now: some of `accept`, `decline` and `counter`.
    pub answers: Vec<String>,
    /// The text that is open or accepted.
    pub clauses: Vec<ClauseJson>,
    /// How that text differs from the person's first one.
    pub changes: Vec<TermsChangeJson>,
    /// The time of the last step.
    pub at: String,
    pub until: Option<String>,
    /// Its time is over or the relationship is closed.
    pub ended: bool,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub told: Vec<ToldJson>,
}

/// Returns the name of an enum variant in lowercase.
pub(super) fn word(case: &dyn std::fmt::Debug) -> String {
    format!("{case:?}").to_lowercase()
}

impl From<View> for ProposalJson {
    fn from(View { proposal, peer, has_ended, .. }: View) -> Self {
        let body = &proposal.body;
        let answers = body.next_verbs().iter().filter(|_| proposal.is_our_turn() && !has_ended);
        Self {
            proposal: proposal.shown.long(),
            who: peer,
            direction: if proposal.is_ours { "out" } else { "in" }.to_owned(),
            state: word(&body.state()),
            agreement: proposal.agreement.map(|hash| AgreementId::of(&hash).long()),
            hash: proposal.agreement.map(|hash| hex(&hash)),
            answers: answers.map(|verb| word(verb)).collect(),
            clauses: each(&body.text().clauses),
            changes: changes(&body.first.clauses, &body.text().clauses),
            at: body.steps.last().map(|step| known_time(step.at)).unwrap_or_default(),
            until: body.until.map(known_time),
            ended: has_ended,
            told: Vec::new(),
        }
    }
}

impl ProposalJson {
    /// The message id for its state.
    pub fn standing(&self) -> String {
        match self.state.as_str() {
            "proposed" | "countered" if self.ended => "terms-is-lapsed".to_owned(),
            "accepted" if self.ended => "terms-is-ended".to_owned(),
            "accepted" => "terms-is-accepted".to_owned(),
            state => format!("terms-is-{state}-{}", self.direction),
        }
    }
}

/// Terms that both sides signed.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AgreementJson {
    pub agreement: String,
    pub who: String,
    /// Our set with this text, or else the proposal's id. `terms show` takes either.
    pub terms: String,
    /// Hex. Every value that is lent under the agreement is sealed with it.
    pub hash: String,
    pub since: String,
    pub until: Option<String>,
    /// It is only kept as proof.
    pub ended: bool,
    pub signed: AgreementSignaturesJson,
}

/// The two Ed25519 signatures that make an agreement, in Base64.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct AgreementSignaturesJson {
    pub mine: String,
    pub theirs: String,
}

impl From<View> for AgreementJson {
    fn from(view: View) -> Self {
        let steps = &view.proposal.body.steps;
        let persons = &steps[if steps.len() == 3 { 2 } else { 0 }];
        let companys = &steps[if steps.len() == 4 { 3 } else { 1 }];
        let both = if view.proposal.is_ours { [persons, companys] } else { [companys, persons] };
        let [mine, theirs] = both.map(|step| data_encoding::BASE64.encode(&step.signature));
        let name = view.name.clone();
        let ProposalJson { proposal, who, agreement, hash, at, until, ended, .. } = view.into();
        Self {
            agreement: agreement.unwrap_or_default(),
            who,
            terms: name.unwrap_or(proposal),
            hash: hash.unwrap_or_default(),
            since: at,
            until,
            ended,
            signed: AgreementSignaturesJson { mine, theirs },
        }
    }
}

impl TermsChoiceJson {
    /// The message id for its state.
    pub fn standing(&self) -> String {
        format!("terms-under-{}", self.state.replace('_', "-"))
    }
}

impl From<Choice> for TermsChoiceJson {
    fn from(Choice { mine, theirs, standing }: Choice) -> Self {
        let state = match standing {
            Standing::Proposed(one) => {
                let (state, text) = (one.body.state(), &one.body.text().clauses);
                let mine = if state == State::Countered { &one.body.first.clauses } else { text };
                let proposal = Some(one.shown.long());
                return Self { state: word(&state), proposal, clauses: each(mine), changes: changes(mine, text) };
            }
            Standing::BuiltIn => "built_in",
            Standing::Unsent { is_announced: false } => "unsent",
            Standing::Unsent { is_announced: true } => "announced",
            Standing::Differs => "differs",
            Standing::CannotSign => "cannot_sign",
        };
        let changes = theirs.map(|theirs| changes(&mine.clauses, &theirs)).unwrap_or_default();
        Self { state: state.to_owned(), proposal: None, clauses: each(&mine.clauses), changes }
    }
}
