//! Standing rules, which answer asks automatically.
//!
//! A rule either refuses asks from anybody, or lends a named company what the person already lent
//! it by hand. It is one of our records, of the kind `rule`, and names a company by its
//! relationship's id. The record only says whom the rule is for. The module `again` works out what
//! it may lend for each ask. An ask that no rule answers waits for the person.

mod again;
mod flags;
mod tasks;

pub use flags::{Flags, FlagsOf, sort_of};
use serde::{Deserialize, Serialize};
pub use tasks::{Add, Lendable, List, RuleOutcome, Seen, View};

use crate::{
    model::{
        codec::Coded,
        id::RelationshipId,
        path::{FieldName, Kind, Selector},
        schema::unnumbered,
        time::Timestamp,
        value::{Scalar, Value},
    },
    peer::relationship::Relationship,
    record::{self, RecordRow},
    sharing::{ask::Ask, grant::Terms},
    step::{
        command::{NodeKind, PeerState},
        store::StoreResult,
        table::{Key, Table},
        tx::{StepResult, Tx},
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
    pub things: Vec<String>,
}

impl Rule {
    /// Loads all rules with their ids. Incomplete records are skipped.
    fn all(tx: &Tx<'_>) -> StepResult<Vec<(String, Self)>> {
        let kind = Kind::parse("rule").expect("it is a kind");
        let mut rules = Vec::new();
        for row in record::chunk(tx, &kind, None, usize::MAX)? {
            let action = words(tx, &row, "action")?.concat();
            let rule = Self {
                lends: action == "lend",
                peer: words(tx, &row, "who")?.pop(),
                purposes: words(tx, &row, "purposes")?,
                things: words(tx, &row, "what")?,
            };
            if (rule.lends || action == "refuse") && rule.is_whole() {
                rules.push((row.id.as_str().to_owned(), rule));
            }
        }
        Ok(rules)
    }

    /// Whether it has the conditions that it needs. A lending rule must name its company, and a
    /// refusing one needs any condition.
    fn is_whole(&self) -> bool {
        let has_other_condition = !self.purposes.is_empty() || !self.things.is_empty();
        self.peer.is_some() || (!self.lends && has_other_condition)
    }

    fn names(&self, selector: &Selector) -> bool {
        self.things.is_empty()
            || self
                .things
                .iter()
                .any(|subject| is_about(subject, selector))
    }

    fn is_for(&self, purpose: &str) -> bool {
        self.purposes.is_empty() || self.purposes.iter().any(|named| named == purpose)
    }

    fn applies_to(&self, ask: &Ask) -> bool {
        self.peer
            .as_ref()
            .is_none_or(|peer| *peer == ask.relationship.long())
            && self.is_for(ask.purpose.as_str())
            && ask.selectors().any(|selector| self.names(selector))
    }
}

/// The words in a text field of a rule's record.
fn words(tx: &Tx<'_>, row: &RecordRow, field: &str) -> StoreResult<Vec<String>> {
    let field = FieldName::parse(field).expect("it is a field name");
    let present = record::present_in(tx, row, &field)?;
    Ok(match present.as_ref().map(|present| &present.value) {
        Some(Value::Scalar(Scalar::Text(text))) => {
            text.split_whitespace().map(str::to_owned).collect()
        }
        _ => Vec::new(),
    })
}

/// Splits a selector into its kind, its record or `*`, and its field. The field's number is
/// dropped, so a second phone counts as a phone.
fn parts(selector: &Selector) -> (&str, &str, &str) {
    let id = if let Selector::Field(path) = selector {
        path.record.id.as_str()
    } else {
        "*"
    };
    let field = selector.field().as_str();
    (
        selector.kind().as_str(),
        id,
        unnumbered(field).unwrap_or(field),
    )
}

/// Whether a selector overlaps `subject`, which is a kind, a record or a selector. A word such as
/// `phone` or `address` also matches the person's own details.
fn is_about(subject: &str, selector: &Selector) -> bool {
    let (kind, id, field) = parts(selector);
    if id == "me" && (subject == field || subject == sort_of(selector)) {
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

/// Finds the rule that answers an ask. Returns its id, and the terms to lend unless it refuses.
/// Refusing rules take precedence.
pub(crate) fn decide(
    tx: &Tx<'_>,
    peer: &Relationship,
    ask: &Ask,
) -> StepResult<Option<(String, Option<Terms>)>> {
    if peer.their_profile.kind == NodeKind::Agent || peer.state != PeerState::Paired {
        return Ok(None);
    }

    let mut rules = Rule::all(tx)?;
    rules.sort_by_key(|(_, rule)| rule.lends);
    for (id, rule) in rules.into_iter().filter(|(_, rule)| rule.applies_to(ask)) {
        if !rule.lends {
            return Ok(Some((id, None)));
        }
        if let Some(terms) = again::terms(tx, peer, &rule, ask)? {
            return Ok(Some((id, Some(terms))));
        }
    }
    Ok(None)
}

/// Records that a rule answered an ask. The row outlives the rule, since it distinguishes such a
/// grant from one made by hand.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Ruled {
    rule: String,
    at: Timestamp,
    /// Whether the person has reviewed the grant and accepted it.
    is_seen: bool,
}

impl Coded for Ruled {}

impl Ruled {
    fn prefix(peer: RelationshipId) -> Key {
        Key::table(Table::Ruled).and(peer.as_bytes())
    }

    /// Records that the rule with this id answered an ask.
    pub(crate) fn note(tx: &mut Tx<'_>, ask: &Ask, rule: String) {
        let key = Self::prefix(ask.relationship).and(ask.id.as_bytes());
        let row = Self {
            rule,
            at: tx.wall(),
            is_seen: false,
        };
        tx.put(&key, &row);
    }

    /// Whether a rule answered this ask.
    pub(crate) fn answered(
        tx: &Tx<'_>,
        peer: RelationshipId,
        ask: Option<crate::model::id::AskId>,
    ) -> StoreResult<bool> {
        match ask {
            Some(ask) => tx.has(&Self::prefix(peer).and(ask.as_bytes())),
            None => Ok(false),
        }
    }
}
