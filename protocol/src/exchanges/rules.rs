//! Standing rules, which answer asks automatically.
//!
//! A rule either refuses asks from anybody, or lends a named company what the person already lent
//! it by hand. It is one of our records, of the kind `rule`, and names a company by its
//! relationship's id. The record only says whom the rule is for. The module `precedents` works out
//! what it may lend for each ask. An ask that no rule answers waits for the person.

mod flags;
mod precedents;
mod tasks;

pub use flags::{Flags, GetFlags, category_of, is_beyond_purpose};
use serde::{Deserialize, Serialize};
pub use tasks::{AddRule, ListLendable, ListRules, MarkReviewed, RuleOutcome, RuleView};

use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        path::{FieldName, Kind, Selector},
        schema::strip_number_suffix,
        sorting::CompactSort,
        time::Timestamp,
        value::{Scalar, Value},
    },
    peer::relationship::Relationship,
    record::{self, RecordRow},
    sharing::{ask::Ask, grant::GrantTerms},
    step::{
        command::{NodeKind, PeerState},
        store::StoreResult,
        table::{Key, Table},
        tx::{RecordChange, StepResult, Tx},
    },
};

/// One rule. It applies to an ask that meets all of its conditions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rule {
    /// Whether it lends or refuses.
    pub lends: bool,
    /// The long id of a relationship.
    pub peer: Option<String>,
    /// The purposes that it applies to. Empty for all.
    pub purposes: Vec<String>,
    /// The kinds, records or selectors that it applies to. Empty for all. `contact/*` stands for
    /// other people.
    pub subjects: Vec<String>,
}

impl Rule {
    /// Loads all rules with their ids. Incomplete records are skipped.
    fn load_all(tx: &Tx<'_>) -> StepResult<Vec<(String, Self)>> {
        let kind = Kind::parse("rule").expect("it is a kind");
        let mut rules = Vec::new();
        for row in record::scan_kind(tx, &kind, None, usize::MAX)? {
            let action = read_words(tx, &row, "action")?.concat();
            let rule = Self {
                lends: action == "lend",
                peer: read_words(tx, &row, "who")?.pop(),
                purposes: read_words(tx, &row, "purposes")?,
                subjects: read_words(tx, &row, "what")?,
            };
            if (rule.lends || action == "refuse") && rule.is_complete() {
                rules.push((row.id.as_str().to_owned(), rule));
            }
        }
        Ok(rules)
    }

    /// Whether it has the conditions that it needs. A lending rule must name its company, and a
    /// refusing one needs any condition.
    fn is_complete(&self) -> bool {
        let has_other_condition = !self.purposes.is_empty() || !self.subjects.is_empty();
        self.peer.is_some() || (!self.lends && has_other_condition)
    }

    fn matches_selector(&self, selector: &Selector) -> bool {
        self.subjects.is_empty()
            || self
                .subjects
                .iter()
                .any(|subject| subject_matches(subject, selector))
    }

    fn matches_purpose(&self, purpose: &str) -> bool {
        self.purposes.is_empty() || self.purposes.iter().any(|named| named == purpose)
    }

    /// Whether the rule covers the ask's peer, its purpose, and at least one of its selectors.
    fn applies_to(&self, ask: &Ask) -> bool {
        self.peer
            .as_ref()
            .is_none_or(|peer| *peer == ask.relationship.to_full_string())
            && self.matches_purpose(ask.purpose.as_str())
            && ask
                .selectors()
                .any(|selector| self.matches_selector(selector))
    }
}

/// The words in a text field of a rule's record.
fn read_words(tx: &Tx<'_>, row: &RecordRow, field: &str) -> StoreResult<Vec<String>> {
    let field = FieldName::parse(field).expect("it is a field name");
    let present = record::current_value_in(tx, row, &field)?;
    Ok(match present.as_ref().map(|present| &present.value) {
        Some(Value::Scalar(Scalar::Text(text))) => {
            text.split_whitespace().map(str::to_owned).collect()
        }
        _ => Vec::new(),
    })
}

/// Splits a selector into its kind, its record or `*`, and its field. The field's number is
/// dropped, so a second phone counts as a phone.
fn split_selector(selector: &Selector) -> (&str, &str, &str) {
    let id = if let Selector::Field(path) = selector {
        path.record.id.as_str()
    } else {
        "*"
    };
    let field = selector.field().as_str();
    (
        selector.kind().as_str(),
        id,
        strip_number_suffix(field).unwrap_or(field),
    )
}

/// Whether a selector overlaps `subject`, which is a kind, a record or a selector. A word such as
/// `phone` or `address` also matches the person's own details.
fn subject_matches(subject: &str, selector: &Selector) -> bool {
    let (kind, id, field) = split_selector(selector);
    if id == "me" && (subject == field || subject == category_of(selector)) {
        return true;
    }

    // `contact/*` stands for other people only.
    if subject == "contact/*" && id == "me" {
        return false;
    }

    let mut segments = subject.split('/');
    let is_same_kind = segments.next() == Some(kind);
    let is_same_record = segments
        .next()
        .is_none_or(|named| named == id || named == "*" || id == "*");
    let is_same_field = segments
        .next()
        .is_none_or(|named| named == field || named == selector.field().as_str());
    is_same_kind && is_same_record && is_same_field
}

/// Finds the rule that answers an ask automatically. Returns the rule's id with the terms of the
/// grant to make, or with `None` if the rule refuses. Refusing rules take precedence. If no rule is
/// returned, the user has to answer.
pub(crate) fn decide(
    tx: &Tx<'_>,
    peer: &Relationship,
    ask: &Ask,
) -> StepResult<Option<(String, Option<GrantTerms>)>> {
    if peer.their_profile.kind == NodeKind::Agent || peer.state != PeerState::Paired {
        return Ok(None);
    }

    let mut rules = Rule::load_all(tx)?;
    rules.compact_sort_by_key(|(_, rule)| rule.lends);
    for (id, rule) in rules.into_iter().filter(|(_, rule)| rule.applies_to(ask)) {
        if !rule.lends {
            return Ok(Some((id, None)));
        }
        // Only she knows whether an order is hers.
        if !ask.is_for_order
            && let Some(terms) = precedents::terms_to_lend(tx, peer, &rule, ask)?
        {
            return Ok(Some((id, Some(terms))));
        }
    }
    Ok(None)
}

/// Whether this change of our records concerns a rule.
pub(crate) fn is_rule_change(change: &RecordChange) -> bool {
    matches!(change, RecordChange::Record(path) if path.kind.as_str() == "rule")
}

/// Whether a rule lends to this peer, and so relies on the checks of its domain.
pub(crate) fn any_lends_to(tx: &Tx<'_>, peer: &Relationship) -> StepResult<bool> {
    let id = Some(peer.id.to_full_string());
    let rules = Rule::load_all(tx)?;
    Ok(rules.iter().any(|(_, rule)| rule.lends && rule.peer == id))
}

/// Records that a rule answered an ask. The row outlives the rule, since it distinguishes such a
/// grant from one made by hand.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct RuleAnswer {
    rule: String,
    at: Timestamp,
    /// Whether the person has reviewed the grant and accepted it.
    is_reviewed: bool,
}

impl Coded for RuleAnswer {}

impl RuleAnswer {
    fn prefix(peer: RelationshipId) -> Key {
        Key::table(Table::AsksAnsweredByRules).join(peer.as_bytes())
    }

    /// Records that the rule with this id answered an ask.
    pub(crate) fn record(tx: &mut Tx<'_>, ask: &Ask, rule: String) {
        let key = Self::prefix(ask.relationship).join(ask.id.as_bytes());
        let row = Self {
            rule,
            at: tx.wall(),
            is_reviewed: false,
        };
        tx.put(&key, &row);
    }

    /// Whether a rule answered this ask.
    pub(crate) fn exists_for(
        tx: &Tx<'_>,
        peer: RelationshipId,
        ask: Option<crate::model::id::AskId>,
    ) -> StoreResult<bool> {
        match ask {
            Some(ask) => tx.has(&Self::prefix(peer).join(ask.as_bytes())),
            None => Ok(false),
        }
    }
}
