//! Rules that answer asks for the user, and the loans that they made.

use allod_protocol::exchanges::rules::Flags;

use crate::{AskFlag, AskFlagJson, DoneJson, Items, Time, to_texts};

operations! {
    /// Adds a rule. It answers the asks that arrive from now on.
    /// A rule that lends needs `who`, and one that refuses needs any of the three conditions.
    POST "/v1/rules" AddRule(action: RuleAction) {
        who: Option<String>,
        purposes: Vec<String>,
        /// Kinds, records or selectors. `contact/*` stands for other people.
        what: Vec<String>,
    } -> RuleJson;

    /// All rules, those that refuse first.
    GET "/v1/rules" ListRules -> Items<RuleJson>;

    /// Ends a rule. What it lent stays lent.
    POST "/v1/rules/{id}/remove" RemoveRule[id] -> DoneJson;

    /// The companies that no rule names and to which one could lend, by name.
    GET "/v1/rules/candidates" ListRuleCandidates {
        /// The most companies to list. All unless given.
        limit: Option<usize>,
    } -> Items<RuleCandidateJson>;

    /// What rules lent and the person has not yet looked at, newest first.
    GET "/v1/rules/loans" ListRuleLoans -> Items<RuleLoanJson>;

    /// Notes that the person has seen a loan by a rule, and keeps it.
    POST "/v1/grants/{id}/keep" KeepRuleLoan[id] -> DoneJson;
}

json_enums! {
    #[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
    pub enum RuleAction {
        Refuse,
        Lend,
    }
}

json_structs! {
    /// One rule.
    pub struct RuleJson {
        rule: String,
        action: RuleAction,
        /// The id of the relationship that it is bound to; none for anybody.
        relationship: Option<String>,
        /// The present name of that peer; none if this node does not have the relationship.
        who: Option<String>,
        purposes: Vec<String>,
        what: Vec<String>,
        /// What it would lend now.
        selectors: Vec<String>,
        /// How many asks it has answered.
        answered: u64,
        last: Option<Time>,
        last_peer: Option<String>,
        /// The open asks that came before the rule, and that it would have refused.
        waiting?: Vec<RuleWaitingJson>,
    }

    /// An open ask that a rule would have refused.
    pub struct RuleWaitingJson {
        ask: String,
        peer: String,
    }

    /// A company to which a rule could lend.
    pub struct RuleCandidateJson {
        who: String,
        selectors: Vec<String>,
    }

    /// A loan by a rule that the person has neither kept nor taken back.
    pub struct RuleLoanJson {
        grant: String,
        peer: String,
        selectors: Vec<String>,
        purpose: String,
        at: Time,
        until: Option<Time>,
        active: bool,
    }
}

impl AskFlagJson {
    /// One flag for each way in which an ask goes beyond what is usual.
    #[must_use]
    pub fn from_flags(flags: Flags) -> Vec<Self> {
        let groups = [
            (AskFlag::Purpose, flags.beyond_purpose),
            (AskFlag::Before, flags.beyond_before),
        ];
        groups
            .into_iter()
            .filter(|(_, selectors)| !selectors.is_empty())
            .map(|(beyond, selectors)| Self {
                beyond: beyond.into(),
                selectors: to_texts(selectors),
            })
            .collect()
    }
}
