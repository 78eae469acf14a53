//! What the answer to a rights request did, or would do.

use std::collections::BTreeSet;

use allod_protocol::{
    exchanges::rights::{
        self, COMPANY_LOG, CONCLUDED, FORMER_VALUE, LENT_COPY, Outcome, Right, SystemOutcome,
        Tally, Transfer,
    },
    model::path::Kind,
    record::labels::THEIR_LABELS,
};
use allod_text::time_text::format_sortable;
use serde_json::Value;

use crate::{FieldJson, RecipientJson, Time, Word, convert_all, to_texts};

json_structs! {
    /// What an answer did. All of it is absent where the answer is only words.
    #[derive(Default)]
    pub struct RightOutcomeJson {
        /// How many records the answer gives.
        records?: Option<u64>,
        given?: Option<Vec<RightTallyJson>>,
        erased?: Option<Vec<RightTallyJson>>,
        corrected?: Option<Vec<RightTallyJson>>,
        /// What the request covers and the company left as it is.
        kept?: Option<Vec<RightTallyJson>>,
        kept_until?: Option<Time>,
        /// The company's other systems that the answer covers.
        systems?: Vec<SystemPartJson>,
        /// An erasure was answered, and the company has not yet confirmed that all its lent copies
        /// are gone.
        copies_remain?: bool,
        /// The lent copies that the erasure gave back. Once they are confirmed to be gone, they are
        /// among `erased`.
        given_back?: Option<Vec<RightTallyJson>>,
        /// How far the values have come: `under_way`, `held`, `complete` or `lost`.
        transfer?: Option<Word<Transfer>> as Option<String>,
        /// Until when request and answer stay as proof.
        proof_until?: Option<Time>,
    }
}

impl RightOutcomeJson {
    /// What the answer to a request did. `copies_remain` says that the company has not yet
    /// confirmed the purge of the copies that an erasure gave back.
    pub fn new(request: &rights::Request, transfer: Option<Transfer>, copies_remain: bool) -> Self {
        let covered = request.covered.clone().unwrap_or_default();
        let mut json = Self {
            transfer: transfer.map(Word::Known),
            proof_until: request.proof_until().map(Time),
            systems: convert_all(&covered.systems),
            copies_remain,
            ..Self::default()
        };
        let Some(Outcome {
            done, kept, until, ..
        }) = &request.outcome
        else {
            return json;
        };
        json.kept = Some(convert_all(kept));
        json.kept_until = until.map(Time);

        // Copies that were given back count as erased once their purge is confirmed.
        let mut purged = Vec::new();
        if !copies_remain {
            purged = covered.given_back;
        } else if !covered.given_back.is_empty() {
            json.given_back = Some(convert_all(&covered.given_back));
        }

        let right = request.body.right;
        if right.brings_records() {
            json.records = Some(done.iter().map(|tally| u64::from(tally.records)).sum());
            json.given = Some(convert_all(done));
        }
        if right == Right::Erase {
            json.erased = Some(convert_all(done.iter().chain(&purged)));
        }
        if right == Right::Rectify {
            json.corrected = Some(convert_all(done));
        }
        json
    }

    /// Returns the lists that are present, each with the message id of its heading.
    pub fn lists(&self) -> Vec<(&'static str, &[RightTallyJson])> {
        let kept = match (&self.given, &self.corrected) {
            (Some(_), _) => "rights-list-withheld",
            (_, Some(_)) => "rights-list-unchanged",
            _ => "rights-list-kept",
        };
        let all = [
            ("rights-list-given", self.given.as_deref()),
            ("rights-list-gone", self.erased.as_deref()),
            ("rights-list-given-back", self.given_back.as_deref()),
            ("rights-list-corrected", self.corrected.as_deref()),
            (kept, self.kept.as_deref().filter(|kept| !kept.is_empty())),
        ];
        all.into_iter()
            .filter_map(|(id, list)| Some((id, list?)))
            .collect()
    }

    /// Whether an erasure keeps something without giving an end date.
    pub fn keeps_without_end(&self) -> bool {
        self.erased.is_some()
            && self.kept_until.is_none()
            && self.kept.as_ref().is_some_and(|kept| !kept.is_empty())
    }
}

json_structs! {
    /// Some records of one kind.
    pub struct RightTallyJson from tally: &Tally {
        kind: String = tally.kind.to_string(),
        /// They are copies of what the person lent.
        lent: bool,
        records: u64 = tally.records.into(),
        fields: Vec<String> = to_texts(&tally.fields),
    }

    /// One system's part of an answer, without values.
    pub struct SystemPartJson {
        system: String,
        given: Vec<KindCountJson>,
        erased: Vec<KindCountJson>,
        kept: Vec<KindKeptJson>,
    }
}

impl SystemPartJson {
    /// Each kind that it gave or removed, with the id of its sentence.
    pub fn given_and_erased(&self) -> impl Iterator<Item = (&'static str, &KindCountJson)> {
        let given = self
            .given
            .iter()
            .map(|count| ("rights-system-given", count));
        given.chain(
            self.erased
                .iter()
                .map(|count| ("rights-system-gone", count)),
        )
    }

    pub fn is_empty(&self) -> bool {
        self.given_and_erased().next().is_none() && self.kept.is_empty()
    }
}

impl From<&SystemOutcome> for SystemPartJson {
    fn from(system: &SystemOutcome) -> Self {
        let counts = |list: &[(Kind, u32)]| {
            list.iter()
                .map(|(kind, records)| KindCountJson {
                    kind: kind.to_string(),
                    records: *records,
                })
                .collect()
        };

        let kept = system.kept.iter().map(|retained| KindKeptJson {
            kind: retained.kind.to_string(),
            records: retained.records,
            until: retained.until.map(format_sortable),
            ground: retained.ground.clone(),
        });
        let given = counts(&system.given);
        let erased = counts(&system.erased);
        Self {
            system: system.name.clone(),
            given,
            erased,
            kept: kept.collect(),
        }
    }
}

json_structs! {
    /// How many records of a kind.
    #[serde(deny_unknown_fields)]
    pub struct KindCountJson {
        kind: String,
        records: u32,
    }

    /// Records of a kind that a system leaves as they are.
    #[serde(deny_unknown_fields)]
    pub struct KindKeptJson {
        kind: String,
        records: u32,
        /// RFC 3339.
        until: Option<String>,
        /// Why, in words for the person.
        #[schema(min_length = 1, max_length = 256)]
        ground: String,
    }
}

impl KindKeptJson {
    /// The id of its sentence.
    pub const fn message_id(&self) -> &'static str {
        if self.until.is_some() {
            "rights-system-keeps"
        } else {
            "rights-system-keeps-no-end"
        }
    }
}

json_structs! {
    /// What the answer `done` would do now.
    #[derive(Default)]
    pub struct RightPreviewJson {
        /// What it would give, erase or correct; none if the answer is only words.
        touches: Option<Vec<RightTallyJson>>,
        corrections: Vec<RightCorrectionJson>,
        /// The company's systems that have given their part.
        #[serde(default)]
        systems: Vec<SystemPartJson>,
        /// Those that have not. Until they have, `done` and `partly` are refused.
        #[serde(default)]
        waiting_for: Vec<String>,
        /// The asker's customer number, or else their account.
        customer: Option<String>,
        /// The company gave the asker no number, account or name, so it has only their word for who
        /// they are.
        #[serde(default)]
        unidentified: bool,
        /// Only for `access`, `port` and `erase`. None of these is included unless the answer names
        /// it.
        unlinked: Option<GuessesJson>,
        /// For `erase` and `rectify`: those who were handed lent values, and are to be told.
        recipients?: Vec<RecipientJson>,
    }
}

impl RightPreviewJson {
    /// Whether a system keeps something, which makes the answer partial.
    pub fn is_partial(&self) -> bool {
        self.systems.iter().any(|system| !system.kept.is_empty())
    }
}

json_structs! {
    /// One value that a person wants corrected.
    pub struct RightCorrectionJson {
        path: String,
        /// None if no single field is meant. Then the answer writes nothing.
        old: Option<Value>,
        new: Value,
    }
}

json_enums! {
    /// What a record has in common with the asker, strongest first.
    #[derive(PartialOrd, Ord)]
    pub enum SameWord {
        Number,
        Email,
        Phone,
        NameAndPostcode,
        Name,
        PartOfName,
    }
}

json_structs! {
    /// One reason to think that a record is about the asker.
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
    pub struct EvidenceJson {
        /// Only the asker says so, by their name, a loan, a correction or their message. An
        /// impostor can say the same.
        own_word: bool,
        same: SameWord,
    }
}

impl EvidenceJson {
    /// The ids of its two sentences: what is the same, and on whose word.
    pub const fn message_ids(self) -> [&'static str; 2] {
        let same = match self.same {
            SameWord::Number => "rights-same-number",
            SameWord::Email => "rights-same-email",
            SameWord::Phone => "rights-same-phone",
            SameWord::NameAndPostcode => "rights-same-name-and-postcode",
            SameWord::Name => "rights-same-name",
            SameWord::PartOfName => "rights-same-part-of-name",
        };
        let source = if self.own_word {
            "rights-by-own-word"
        } else {
            "rights-by-our-records"
        };
        [same, source]
    }
}

json_structs! {
    /// A record that is linked to no customer.
    pub struct UnlinkedJson {
        record: String,
        /// `value` and `type` by field name, without files.
        fields: Value as Object,
        /// Strongest first.
        evidence: Vec<EvidenceJson>,
    }

    /// The unlinked records that a company should look at before it answers.
    #[derive(Default)]
    pub struct GuessesJson {
        /// Those that may be about the asker, likeliest first. These are guesses.
        probable: Vec<UnlinkedJson>,
        /// At least so many more are not listed.
        more: u64,
        /// Those that were searched for or named, unless they are among the probable ones.
        found: Vec<UnlinkedJson>,
    }
}

/// Whether records of this kind only describe what a company keeps.
pub fn is_annex(kind: &str) -> bool {
    [LENT_COPY, FORMER_VALUE, COMPANY_LOG].contains(&kind)
}

/// Keeps the values of an answer that may be lent to another company. This drops the first
/// company's conclusions, and its ids, by which two companies could match a person.
pub fn retain_lendable(mut values: Vec<FieldJson>) -> Vec<FieldJson> {
    let concluded: BTreeSet<String> = values
        .iter()
        .filter_map(|value| value.path.strip_suffix(CONCLUDED))
        .map(str::to_owned)
        .collect();

    values.retain(|value| {
        let mut parts = value.path.splitn(3, '/');
        let kind = parts.next().unwrap_or_default();
        let field = parts.nth(1).unwrap_or_default();
        !is_annex(kind)
            && !["their_id", THEIR_LABELS].contains(&field)
            && !concluded.contains(value.path.trim_end_matches(CONCLUDED))
    });
    values
}
