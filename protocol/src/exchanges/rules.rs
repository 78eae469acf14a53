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
    pub purposes: Vec<String>,
    /// Kinds, records or selectors. `contact/*` stands for other people.
    pub things: Vec<String>,
}

impl Rule {
    /// All rules with their ids. Incomplete records are skipped.
    fn all(tx: &Tx<'_>) -> StepResult<Vec<(String, Self)>> {
        let mut rules = Vec::new();
        for row in record::chunk(
            tx,
            &Kind::parse("rule").expect("it is a kind"),
            None,
            usize::MAX,
        )? {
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

    fn is_whole(&self) -> bool {
        self.peer.is_some() || !(self.lends || self.purposes.is_empty() && self.things.is_empty())
    }

    fn names(&self, selector: &Selector) -> bool {
        self.things.is_empty() || self.things.iter().any(|thing| is_about(thing, selector))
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

fn words(tx: &Tx<'_>, row: &RecordRow, field: &str) -> StoreResult<Vec<String>> {
    let present = record::present_in(
        tx,
        row,
        &FieldName::parse(field).expect("it is a field name"),
    )?;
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

/// Whether a selector overlaps `thing`, which is a kind, a record or a selector. A word such as
/// `phone` or `address` also matches the person's own details.
fn is_about(thing: &str, selector: &Selector) -> bool {
    let (kind, id, field) = parts(selector);
    let mut wanted = thing.split('/');
    if id == "me" && (thing == field || thing == sort_of(selector)) {
        return true;
    }

    wanted.next() == Some(kind)
        && wanted
            .next()
            .is_none_or(|wanted| wanted == id || wanted == "*" || id == "*")
        && wanted
            .next()
            .is_none_or(|wanted| wanted == field || wanted == selector.field().as_str())
        && (thing, id) != ("contact/*", "me")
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
/// loan from one made by hand.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Ruled {
    rule: String,
    at: Timestamp,
    /// Whether the person has reviewed the loan and kept it.
    is_seen: bool,
}

impl Coded for Ruled {}

impl Ruled {
    fn prefix(peer: RelationshipId) -> Key {
        Key::table(Table::Ruled).and(peer.as_bytes())
    }

    pub(crate) fn note(tx: &mut Tx<'_>, ask: &Ask, rule: String) {
        tx.put(
            &Self::prefix(ask.relationship).and(ask.id.as_bytes()),
            &Self {
                rule,
                at: tx.wall(),
                is_seen: false,
            },
        );
    }

    pub(crate) fn answered(
        tx: &Tx<'_>,
        peer: RelationshipId,
        ask: Option<crate::model::id::AskId>,
    ) -> StoreResult<bool> {
        ask.map_or(Ok(false), |ask| {
            tx.has(&Self::prefix(peer).and(ask.as_bytes()))
        })
    }
}
