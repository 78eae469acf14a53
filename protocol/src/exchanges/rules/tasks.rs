//! Tasks that add rules, list them, and show what they answered.
//!
//! A rule ends when its record is removed.

use std::collections::BTreeSet;

use super::{Rule, RuleAnswer, precedents};
use crate::{
    model::{
        id::AskId, path::Selector, refusal::Refusal, sorting::CompactSort, time::Timestamp,
        value::Value,
    },
    peer::{case::Case, relationship::Relationship},
    record::{self, SOURCE_TYPED},
    sharing::{ask::Ask, grant::Grant},
    step::{
        command::{AskDirection, AskState, NodeKind, PeerState},
        store::StoreResult,
        table::{Key, Table},
        task::Task,
        tx::{StepError, StepResult, Tx},
    },
};

/// A rule as people see it.
#[derive(Debug)]
pub struct RuleView {
    /// The id of its record.
    pub id: String,
    /// Its conditions.
    pub rule: Rule,
    /// The current petname of its company. A rule that was imported from another home has none, and
    /// never applies.
    pub name: Option<String>,
    /// What it would lend now.
    pub lends: Vec<Selector>,
    /// The open asks that it would have refused if it had been there before them, each with the
    /// petname of who asks.
    pub waiting: Vec<(AskId, String)>,
}

/// What a rule would lend to this peer now.
fn lendable_selectors(tx: &Tx<'_>, peer: &Relationship, rule: &Rule) -> StoreResult<Vec<Selector>> {
    let mut selectors = Vec::new();
    let precedents = precedents::load_precedents(tx, peer)?
        .into_iter()
        .filter(|grant| rule.matches_purpose(grant.purpose.as_str()));
    for lent in precedents.flat_map(|grant| grant.selectors) {
        if rule.matches_selector(&lent.selector) && !selectors.contains(&lent.selector) {
            selectors.push(lent.selector);
        }
    }
    Ok(selectors)
}

/// Builds the view of a rule: what a lending rule would lend now, or which open asks a refusing
/// rule matches.
fn to_view(tx: &Tx<'_>, id: String, rule: Rule) -> StepResult<RuleView> {
    let peer = match &rule.peer {
        Some(long_id) => match Relationship::resolve(tx, long_id) {
            // `resolve` also accepts petnames, but a rule names its peer only by the full id.
            Ok(peer) => (peer.id.to_full_string() == *long_id).then_some(peer),
            Err(StepError::Refused(_)) => None,
            Err(error) => return Err(error),
        },
        None => None,
    };

    let lends = match &peer {
        Some(peer) if rule.lends => lendable_selectors(tx, peer, &rule)?,
        _ => Vec::new(),
    };
    let waiting = if rule.lends {
        Vec::new()
    } else {
        matching_open_asks(tx, &rule)?
    };

    Ok(RuleView {
        id,
        rule,
        name: peer.map(|peer| peer.petname),
        lends,
        waiting,
    })
}

/// The open incoming asks to which a rule applies, each with its peer's petname.
fn matching_open_asks(tx: &Tx<'_>, rule: &Rule) -> StoreResult<Vec<(AskId, String)>> {
    let mut waiting = Vec::new();
    for ask in Ask::load_all_open(tx)? {
        if ask.direction == AskDirection::In && ask.state == AskState::Open && rule.applies_to(&ask)
        {
            let peer = Relationship::load(tx, ask.relationship)?;
            if peer.their_profile.kind != NodeKind::Agent && peer.state == PeerState::Paired {
                waiting.push((ask.shown_id, peer.petname));
            }
        }
    }
    Ok(waiting)
}

/// Adds a rule, unless an equal one exists. Its `peer` may be a petname here.
#[derive(Debug)]
pub struct AddRule(pub Rule);

impl Task for AddRule {
    type Output = RuleView;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<RuleView> {
        let mut rule = self.0;
        if !rule.is_complete() {
            return Err(Refusal::EmptyRule {}.into());
        }

        for subject in &rule.subjects {
            check_subject(subject)?;
        }

        let mut company = String::new();
        if let Some(name) = rule.peer.take() {
            let peer = Relationship::resolve(tx, &name)?;
            if peer.their_profile.kind == NodeKind::Agent {
                return Err(Refusal::NoRuleForAgent { peer: name }.into());
            }
            if rule.lends && lendable_selectors(tx, &peer, &rule)?.is_empty() {
                return Err(Refusal::NothingToLendAgain { peer: name }.into());
            }
            rule.peer = Some(peer.id.to_full_string());
            company = peer.petname;
        }

        if let Some((id, _)) = Rule::load_all(tx)?
            .into_iter()
            .find(|(_, other)| *other == rule)
        {
            return to_view(tx, id, rule);
        }

        let id = format!("{:08x}", tx.rng.next_u32());
        write_record(tx, &id, &rule, company)?;
        to_view(tx, id, rule)
    }
}

/// Refuses a text that is neither a kind, a record nor a selector.
fn check_subject(subject: &str) -> Result<(), Refusal> {
    // A kind or a record is completed to a selector, so that one parser checks all three.
    let completion = match subject.matches('/').count() {
        0 => "/*/id",
        1 => "/id",
        _ => "",
    };
    match format!("{subject}{completion}").parse::<Selector>() {
        Ok(_) => Ok(()),
        Err(error) => Err(Refusal::bad_path(subject, &error)),
    }
}

/// Stores a rule as the record `rule/<id>`. `company` is the petname of its peer, or empty.
fn write_record(tx: &mut Tx<'_>, id: &str, rule: &Rule, company: String) -> StepResult<()> {
    let action = if rule.lends { "lend" } else { "refuse" };
    let fields = [
        ("action", action.to_owned()),
        ("who", rule.peer.clone().unwrap_or_default()),
        // The name is stored only so that a search finds the rule.
        ("name", company),
        ("purposes", rule.purposes.join(" ")),
        ("what", rule.subjects.join(" ")),
    ];

    for (field, text) in fields.iter().filter(|(_, text)| !text.is_empty()) {
        let path = format!("rule/{id}/{field}");
        let value = Value::text(text)
            .validated()
            .map_err(|error| Refusal::bad_value(&path, &error))?;
        let path = path.parse().expect("it is a path");
        record::write_field(tx, &path, value, SOURCE_TYPED)?;
    }
    Ok(())
}

/// One answer that a rule gave.
#[derive(Debug)]
pub struct RuleOutcome {
    /// The rule's id.
    pub rule: String,
    /// When it answered.
    pub at: Timestamp,
    /// The petname of the peer that asked.
    pub peer: String,
    /// The grant that it made, until the person has accepted or revoked it.
    pub unreviewed: Option<Grant>,
}

/// Lists the rules, and all answers that rules have given. The newest answer comes first.
#[derive(Debug)]
pub struct ListRules;

impl Task for ListRules {
    type Output = (Vec<RuleView>, Vec<RuleOutcome>);

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let mut outcomes = Vec::new();
        for (
            key,
            RuleAnswer {
                rule,
                at,
                is_reviewed: is_seen,
            },
        ) in tx.scan_all(&Key::table(Table::AsksAnsweredByRules))?
        {
            let peer = Relationship::load(tx, key.relationship_id())?;
            let ask = Ask::find(tx, peer.id, AskId::from_bytes(key.last_id()))?;
            let unreviewed = match ask.and_then(|ask| ask.grant) {
                Some(grant) if !is_seen => Grant::find(tx, peer.id, grant)?,
                _ => None,
            };

            // A company cannot hide a grant by giving it back or by leaving.
            let unreviewed = unreviewed.filter(|grant| {
                grant.given_back || !peer.may_receive_values() || !grant.live_indexes().is_empty()
            });
            outcomes.push(RuleOutcome {
                rule,
                at,
                peer: peer.petname,
                unreviewed,
            });
        }

        outcomes.compact_sort_by_key(|outcome| std::cmp::Reverse(outcome.at));
        let mut views: Vec<RuleView> = Rule::load_all(tx)?
            .into_iter()
            .map(|(id, rule)| to_view(tx, id, rule))
            .collect::<Result<_, _>>()?;
        views.compact_sort_by_cached_key(|view| {
            (view.rule.lends, view.name.is_none(), view.name.clone())
        });
        Ok((views, outcomes))
    }
}

/// Records that the person has reviewed and accepted the grant with this id prefix, which a rule
/// made.
#[derive(Debug)]
pub struct MarkReviewed(pub String);

impl Task for MarkReviewed {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let grant = Grant::find_by_prefix_where(tx, &self.0, Grant::is_ours)?;
        let Some(ask) = grant.ask else { return Ok(()) };

        let key = RuleAnswer::prefix(grant.relationship).join(ask.as_bytes());
        if let Some(mut row) = tx.get::<RuleAnswer>(&key)? {
            row.is_reviewed = true;
            tx.put(&key, &row);
        }
        Ok(())
    }
}

/// The companies that no rule names and to which one could lend, by name, each with what it would
/// get.
#[derive(Debug)]
pub struct ListLendable {
    /// The most companies to list. The loans of the others are not read.
    pub limit: usize,
}

impl Task for ListLendable {
    type Output = Vec<(String, Vec<Selector>)>;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Self::Output> {
        let rules = Rule::load_all(tx)?.into_iter();
        let named: BTreeSet<String> = rules.filter_map(|(_, rule)| rule.peer).collect();
        let mut peers = Relationship::load_all(tx)?;
        peers.retain(|peer| !named.contains(&peer.id.to_full_string()));
        peers.compact_sort_by(|one, other| one.petname.cmp(&other.petname));

        let mut companies = Vec::new();
        for peer in peers {
            if companies.len() == self.limit {
                break;
            }
            let selectors = lendable_selectors(tx, &peer, &Rule::default())?;
            if !selectors.is_empty() {
                companies.push((peer.petname, selectors));
            }
        }
        Ok(companies)
    }
}
