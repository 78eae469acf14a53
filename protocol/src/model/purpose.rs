//! Purposes of lending, a fixed set of W3C DPV 2.3 terms (`docs/protocol/core.md` §4.2).
//!
//! What is lent for one purpose is not lent for another. A purpose is sent as its term. An unknown
//! term from a newer peer is kept and shown as it is, but our side can neither ask nor lend for it.

use std::fmt;

use crate::model::sorting::CompactSort;
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

/// The terms, with the short words that people type for them. Source: <https://w3id.org/dpv> 2.3,
/// section Purposes.
const TERMS: &[(&str, &[&str])] = &[
    ("RequestedServiceProvision", &["service", "servicedelivery"]),
    ("DeliveryOfGoods", &["delivery", "livraison"]),
    ("PaymentManagement", &["payment", "paiement"]),
    ("CustomerCare", &["care", "support"]),
    ("CustomerOrderManagement", &["order", "commande"]),
    ("CustomerClaimsManagement", &["claims"]),
    ("IdentityVerification", &["identity", "identite"]),
    ("AgeVerification", &["age"]),
    ("FraudPreventionAndDetection", &["fraud"]),
    ("LegalCompliance", &["legal"]),
    (
        "ServicePersonalisation",
        &["personalisation", "personalization"],
    ),
    ("PersonalisedBenefits", &["benefits"]),
    ("ProvideProductRecommendations", &["recommendations"]),
    ("ServiceUsageAnalytics", &["analytics"]),
    ("DirectMarketing", &["marketing"]),
    ("TargetedAdvertising", &["advertising", "publicite"]),
    ("SellDataToThirdParties", &["sell"]),
    ("ResearchAndDevelopment", &["research", "recherche"]),
    ("DataAltruism", &["altruism"]),
    ("VendorSelectionAssessment", &["offers"]),
    ("RightsFulfilment", &["rights"]),
];

/// What something is lent for.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Purpose(String);

impl Purpose {
    /// The longest term, in bytes.
    pub const MAX_BYTES: usize = 64;

    /// All terms that can be asked or lent for.
    pub fn all() -> impl Iterator<Item = &'static str> {
        TERMS.iter().map(|(term, _)| *term)
    }

    /// Each known term, with the first of the short words that people can type for it, such as
    /// `("DeliveryOfGoods", "delivery")`.
    pub fn terms_with_short_words() -> impl Iterator<Item = (&'static str, &'static str)> {
        TERMS.iter().map(|(term, words)| (*term, words[0]))
    }

    /// Parses a term or one of its short words. Case, accents, hyphens and the prefix `dpv:` are
    /// ignored.
    ///
    /// # Errors
    /// The three nearest terms, best first.
    pub fn parse(word: &str) -> Result<Self, Vec<&'static str>> {
        let normalized = normalize(word.strip_prefix("dpv:").unwrap_or(word));
        let found = TERMS.iter().find(|(term, short_words)| {
            normalized == term.to_ascii_lowercase() || short_words.contains(&normalized.as_str())
        });
        match found {
            Some((term, _)) => Ok(Self((*term).to_owned())),
            None => Err(nearest_terms(&normalized)),
        }
    }

    /// The term.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether this program knows the term. A peer may send one that it does not.
    #[must_use]
    pub fn is_known(&self) -> bool {
        Self::all().any(|term| term == self.0)
    }

    /// Whether it has the form of a term: 1 to 64 ASCII letters and digits.
    #[must_use]
    pub(crate) fn is_well_formed(&self) -> bool {
        (1..=Self::MAX_BYTES).contains(&self.0.len())
            && self.0.bytes().all(|b| b.is_ascii_alphanumeric())
    }
}

impl fmt::Display for Purpose {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// Keeps only letters and digits, in lower case. NFD separates accents from their letters, so they
/// are dropped.
fn normalize(word: &str) -> String {
    word.nfd()
        .filter(char::is_ascii_alphanumeric)
        .map(|c| c.to_ascii_lowercase())
        .collect()
}

/// The three terms that are most similar to a normalised word, best first.
fn nearest_terms(word: &str) -> Vec<&'static str> {
    let mut scored: Vec<(usize, &'static str)> = Vec::new();
    for (term, short_words) in TERMS {
        let mut best = distance(word, &term.to_ascii_lowercase());
        for short_word in *short_words {
            best = best.min(distance(word, short_word));
        }
        scored.push((best, *term));
    }

    scored.compact_sort();
    scored.into_iter().take(3).map(|(_, term)| term).collect()
}

/// How different two words are, from 0 to 100. It is 0 if one contains the other and `word` has at
/// least three letters, and 100 if they share no trigram.
fn distance(word: &str, candidate: &str) -> usize {
    if word.len() > 2 && (candidate.contains(word) || word.contains(candidate)) {
        0
    } else {
        100 - shared_trigrams_percent(word, candidate)
    }
}

/// The trigrams that both words share, as a percentage of the shorter word's.
fn shared_trigrams_percent(first: &str, second: &str) -> usize {
    let first: Vec<&[u8]> = first.as_bytes().windows(3).collect();
    let second: Vec<&[u8]> = second.as_bytes().windows(3).collect();
    let shorter = first.len().min(second.len());
    let shared = first
        .iter()
        .filter(|trigram| second.contains(trigram))
        .count();
    (shared.min(shorter) * 100)
        .checked_div(shorter)
        .unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_french_word_is_read_with_its_accents_and_without() {
        for word in ["identité", "identite", "Identité"] {
            assert_eq!(
                Purpose::parse(word).unwrap().as_str(),
                "IdentityVerification",
                "{word}"
            );
        }
    }

    #[test]
    fn terms_and_their_short_words_are_read() {
        for word in [
            "DeliveryOfGoods",
            "deliveryofgoods",
            "dpv:DeliveryOfGoods",
            "delivery",
            "delivery-of-goods",
        ] {
            assert_eq!(
                Purpose::parse(word).unwrap().as_str(),
                "DeliveryOfGoods",
                "{word}"
            );
        }
    }

    #[test]
    fn each_short_word_stands_for_its_own_term() {
        for (term, words) in TERMS {
            for word in *words {
                assert_eq!(Purpose::parse(word).unwrap().as_str(), *term, "{word}");
            }
        }
    }

    #[test]
    fn an_unknown_word_is_refused_with_the_nearest_terms_first() {
        assert_eq!(
            Purpose::parse("adverts").unwrap_err()[0],
            "TargetedAdvertising"
        );
        assert_eq!(
            Purpose::parse("deliverey").unwrap_err()[0],
            "DeliveryOfGoods"
        );
        assert_eq!(Purpose::parse("").unwrap_err().len(), 3);
    }
}
