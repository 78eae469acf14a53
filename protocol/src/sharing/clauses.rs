//! Clauses of terms: the predefined ones, free-text ones, and the comparison of two texts.
//!
//! The sentences are here and not in the message catalogues because they are signed. Changing one
//! letter makes a different clause.

pub mod sets;

use strum::{EnumIter, EnumString, IntoStaticStr};

use crate::wire::extras::{AskTerms, Clause, WithinLimits};

/// The machine-readable line of a free-text clause.
const FREE_TEXT_MACHINE_LINE: &str = "dpv:hasRule dpv:Rule";

/// The largest size of a text, in the encoding that is hashed.
const TEXT_MAX_BYTES: usize = 32 * 1024;

/// Clauses with their salt, in the form that they also have on an ask.
pub type TermsText = AskTerms;

/// What enforces a clause. Each node decides this locally, and it is never sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Enforcement {
    /// The program enforces it.
    Software,
    /// The person can check whether it is honoured.
    Check,
    /// It rests on the company's promise alone.
    Promise,
}

impl Enforcement {
    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }
}

/// A clause that comes with the program.
#[derive(Debug)]
pub struct PredefinedClause {
    /// The keyword that users type for it.
    pub keyword: &'static str,
    /// A set has at most one clause on each topic.
    pub topic: &'static str,
    /// What enforces it.
    pub enforcement: Enforcement,
    machine: &'static str,
    en: &'static str,
    fr: &'static str,
}

/// All predefined clauses, in the order that they have in every set.
pub const PREDEFINED: &[PredefinedClause] = &[
    PredefinedClause {
        keyword: "purpose-only",
        topic: "use",
        enforcement: Enforcement::Check,
        machine: "dpv:hasPermission [ dpv:hasPurpose dpv:RequestedServiceProvision ]",
        en: "Use it for what I lent it for, and for nothing else.",
        fr: "Utilisez mes informations pour l’usage convenu, et pour rien d’autre.",
    },
    PredefinedClause {
        keyword: "analytics",
        topic: "use",
        enforcement: Enforcement::Check,
        machine: "dpv:hasPermission [ dpv:hasPurpose dpv:RequestedServiceProvision, \
                  dpv:ServiceUsageAnalytics ]",
        en: "Use it only for what I lent it for, and to measure your own service.",
        fr: "Utilisez mes informations seulement pour l’usage convenu et pour mesurer votre \
             propre service.",
    },
    PredefinedClause {
        keyword: "profiling",
        topic: "use",
        enforcement: Enforcement::Check,
        machine: "dpv:hasPermission [ dpv:hasPurpose dpv:RequestedServiceProvision, \
                  dpv:ServiceUsageAnalytics; dpv:hasProcessing dpv:Tracking, dpv:Profiling ]",
        en: "Use it for what I lent it for. You may also measure your service, follow me on your \
             own pages and build a profile of me.",
        fr: "Utilisez mes informations pour l’usage convenu. Vous pouvez aussi mesurer votre \
             service, me suivre sur vos propres pages et établir mon profil.",
    },
    PredefinedClause {
        keyword: "ads",
        topic: "use",
        enforcement: Enforcement::Check,
        machine: "dpv:hasPermission [ dpv:hasPurpose dpv:RequestedServiceProvision, \
                  dpv:DirectMarketing ]",
        en: "Use it for what I lent it for. You may also send me your own ads.",
        fr: "Utilisez mes informations pour l’usage convenu. Vous pouvez aussi m’envoyer votre \
             propre publicité.",
    },
    PredefinedClause {
        keyword: "no-sharing",
        topic: "sharing",
        enforcement: Enforcement::Check,
        machine: "dpv:hasProhibition [ dpv:hasProcessing dpv:Share; dpv:hasRecipient \
                  dpv:ThirdParty ]",
        en: "Don’t pass it on.",
        fr: "Ne les transmettez à personne.",
    },
    PredefinedClause {
        keyword: "helpers-only",
        topic: "sharing",
        enforcement: Enforcement::Check,
        machine: "dpv:hasPermission [ dpv:hasProcessing dpv:Share; dpv:hasRecipient \
                  dpv:DataProcessor ]",
        en: "Pass it on only to those who do this work for you, such as your carrier.",
        fr: "Ne les transmettez qu’à ceux qui font ce travail pour vous, comme votre transporteur.",
    },
    PredefinedClause {
        keyword: "drop-copy",
        topic: "end",
        enforcement: Enforcement::Software,
        machine: "dpv:hasObligation [ dpv:hasStorageCondition dpv:StorageDeletion ]",
        en: "When I take it back, or the day has come, drop your copy and say so.",
        fr: "Quand je les reprends, ou à la date prévue, supprimez votre copie et dites-le-moi.",
    },
    PredefinedClause {
        keyword: "report-use",
        topic: "report",
        enforcement: Enforcement::Promise,
        machine: "dpv:hasObligation [ dpv:hasNotice dpv:Notice; dpv:hasProcessing dpv:Use ]",
        en: "Tell me each time you use it.",
        fr: "Signalez-moi chaque utilisation.",
    },
    PredefinedClause {
        keyword: "give-back",
        topic: "file",
        enforcement: Enforcement::Check,
        machine: "dpv:hasObligation [ dpv:hasRight eu-gdpr:A20 ]",
        en: "When I ask, give me what you know about me, as a file.",
        fr: "À ma demande, donnez-moi ce que vous savez de moi, dans un fichier.",
    },
    PredefinedClause {
        keyword: "tell-changes",
        topic: "changes",
        enforcement: Enforcement::Promise,
        machine: "dpv:hasObligation [ dpv:hasNotice dpv:Notice ]",
        en: "Tell me before you change what you do with it.",
        fr: "Prévenez-moi avant de changer ce que vous en faites.",
    },
    PredefinedClause {
        keyword: "no-ads",
        topic: "ads",
        enforcement: Enforcement::Check,
        machine: "dpv:hasProhibition [ dpv:hasPurpose dpv:DirectMarketing ]",
        en: "Don’t send me ads.",
        fr: "Ne m’envoyez pas de publicité.",
    },
    PredefinedClause {
        keyword: "drop-after-90-days",
        topic: "unused",
        enforcement: Enforcement::Check,
        machine: "dpv:hasObligation [ dpv:hasStorageCondition dpv:StorageDeletion; \
                  dpv:hasDuration \"P90D\" ]",
        en: "Drop your copy 90 days after you used it last.",
        fr: "Supprimez votre copie 90 jours après sa dernière utilisation.",
    },
    PredefinedClause {
        keyword: "no-ai-training",
        topic: "ai",
        enforcement: Enforcement::Promise,
        machine: "dpv:hasProhibition [ dpv:hasProcessing ai:ModelTraining ]",
        en: "Don’t train AI with it.",
        fr: "Ne vous en servez pas pour entraîner une IA.",
    },
    PredefinedClause {
        keyword: "human-decision",
        topic: "decision",
        enforcement: Enforcement::Check,
        machine: "dpv:hasObligation [ dpv:hasHumanInvolvement dpv:HumanInvolvementForDecision ]",
        en: "A person must look at it before you say no to me.",
        fr: "Une personne doit examiner mon cas avant tout refus.",
    },
    PredefinedClause {
        keyword: "no-profiling",
        topic: "profile",
        enforcement: Enforcement::Check,
        machine: "dpv:hasProhibition [ dpv:hasProcessing dpv:Profiling ]",
        en: "Don’t build a profile of me.",
        fr: "N’établissez pas mon profil.",
    },
    PredefinedClause {
        keyword: "eu-only",
        topic: "place",
        enforcement: Enforcement::Check,
        machine: "dpv:hasObligation [ dpv:hasStorageCondition dpv:StorageLocation; \
                  dpv:hasLocation loc:EU ]",
        en: "Keep it in the European Union.",
        fr: "Gardez-les dans l’Union européenne.",
    },
];

impl PredefinedClause {
    /// Finds the clause with this keyword.
    #[must_use]
    pub fn by_keyword(word: &str) -> Option<&'static Self> {
        PREDEFINED.iter().find(|ready| ready.keyword == word)
    }

    /// Finds the predefined clause that equals this one exactly. The sentences must match as well
    /// as the machine line.
    #[must_use]
    pub fn matching(clause: &Clause) -> Option<&'static Self> {
        PREDEFINED
            .iter()
            .find(|ready| ready.machine == clause.machine && ready.to_clause() == *clause)
    }

    /// The clause in the form that is signed.
    #[must_use]
    pub fn to_clause(&self) -> Clause {
        Clause {
            machine: self.machine.to_owned(),
            sentences: bilingual_sentences(self.en, self.fr),
        }
    }

    /// Returns the machine-readable line for a free-text clause that replaces this predefined one.
    fn replacement_line(&self) -> String {
        format!(
            "{FREE_TEXT_MACHINE_LINE}; dct:replaces [ {} ]",
            self.machine
        )
    }
}

fn bilingual_sentences(en: &str, fr: &str) -> Vec<(String, String)> {
    vec![
        ("en".to_owned(), en.trim().to_owned()),
        ("fr".to_owned(), fr.trim().to_owned()),
    ]
}

/// Parses a clause as a user types it: a predefined clause's keyword, a sentence, or
/// `WORD=SENTENCE` for a sentence that replaces a predefined clause. A sentence may be
/// `ENGLISH | FRENCH`.
///
/// Returns `None` for control characters, and for a single unknown word, which is taken as a typing
/// mistake.
fn parse(typed: &str) -> Option<Clause> {
    if let Some(ready) = PredefinedClause::by_keyword(typed) {
        return Some(ready.to_clause());
    }

    let (machine, words) = match typed
        .split_once('=')
        .filter(|(word, _)| !word.contains(' '))
    {
        Some((word, words)) => (
            PredefinedClause::by_keyword(word)?.replacement_line(),
            words.trim(),
        ),
        None => (FREE_TEXT_MACHINE_LINE.to_owned(), typed.trim()),
    };
    let sentences = match words.split_once(" | ") {
        Some((en, fr)) => bilingual_sentences(en, fr),
        // `und` is the language tag for "undetermined".
        None => vec![("und".to_owned(), words.to_owned())],
    };
    if !words.contains(' ') || typed.contains(char::is_control) {
        return None;
    }
    Some(Clause { machine, sentences })
}

/// Returns the index in [`PREDEFINED`] of the clause that has this machine-readable line, or that a
/// free-text clause with this line replaces.
fn predefined_index(machine: &str) -> Option<usize> {
    PREDEFINED
        .iter()
        .position(|ready| machine == ready.machine || machine == ready.replacement_line())
}

/// Returns the topic of a clause, given its machine-readable line. `None` for a free-text clause
/// that replaces no predefined one.
#[must_use]
pub fn topic(machine: &str) -> Option<&'static str> {
    predefined_index(machine).map(|index| PREDEFINED[index].topic)
}

/// Whether two texts have the same clauses, in any order.
#[must_use]
pub(crate) fn are_same(left: &[Clause], right: &[Clause]) -> bool {
    left.iter().all(|clause| right.contains(clause))
        && right.iter().all(|clause| left.contains(clause))
}

/// Lists the clauses that only one text has, as pairs of (person's, company's). Two clauses on the
/// same topic form one pair.
#[must_use]
pub fn difference<'c>(
    persons: &'c [Clause],
    companys: &'c [Clause],
) -> Vec<(Option<&'c Clause>, Option<&'c Clause>)> {
    let mut added: Vec<&Clause> = companys
        .iter()
        .filter(|clause| !persons.contains(clause))
        .collect();
    let mut pairs = Vec::new();
    for dropped in persons.iter().filter(|clause| !companys.contains(clause)) {
        let dropped_topic = topic(&dropped.machine);
        let same_topic = added
            .iter()
            .position(|clause| dropped_topic.is_some() && topic(&clause.machine) == dropped_topic);
        pairs.push((Some(dropped), same_topic.map(|index| added.remove(index))));
    }

    pairs.extend(added.into_iter().map(|clause| (None, Some(clause))));
    pairs
}

/// Encodes a text as it is hashed: the salt, then the clauses, with a 32-bit length before each
/// list and string.
pub(crate) fn encode_for_hash(text: &TermsText) -> Vec<u8> {
    let count = |count: usize| {
        u32::try_from(count)
            .expect("texts are capped")
            .to_le_bytes()
    };
    let string = |string: &str| [&count(string.len()), string.as_bytes()].concat();

    let mut bytes = [&text.salt[..], &count(text.clauses.len())].concat();
    for clause in &text.clauses {
        bytes.extend(string(&clause.machine));
        bytes.extend(count(clause.sentences.len()));
        for (language, sentence) in &clause.sentences {
            bytes.extend([string(language), string(sentence)].concat());
        }
    }
    bytes
}

/// Whether a text is small enough to be sent and signed.
pub(crate) fn is_within_limits(text: &TermsText) -> bool {
    text.is_within_limits() && encode_for_hash(text).len() <= TEXT_MAX_BYTES
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_sentence_under_a_familiar_machine_line_is_a_difference() {
        let mine = [parse("drop-copy").unwrap()];
        let mut theirs = mine.clone();
        theirs[0].sentences[1].1 = "Gardez tout.".to_owned();
        assert!(
            PredefinedClause::matching(&mine[0]).is_some()
                && PredefinedClause::matching(&theirs[0]).is_none()
                && !are_same(&mine, &theirs)
        );
        assert_eq!(
            difference(&mine, &theirs),
            [(Some(&mine[0]), Some(&theirs[0]))]
        );
    }
}
