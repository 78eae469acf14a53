//! Routes under `/v1/rules`, which manage the person's rules and list what they lent.

use allod_api::{
    AddRule, DoneJson, Items, KeepRuleLoan, ListRuleCandidates, ListRuleLoans, ListRules,
    RemoveRule, RuleAction, RuleCandidateJson, RuleJson, RuleLoanJson, RuleWaitingJson, Time,
};
use allod_protocol::{
    exchanges::{
        rules,
        rules::{Rule, RuleOutcome, RuleView},
    },
    model::{path::Selector, refusal::Refusal},
    step::command,
};

use crate::{
    peers::resolve_petname,
    server::{
        Api, Reply, Routes,
        input::{parse_path, parse_purpose},
    },
};

pub fn routes() -> Routes {
    routes!(
        "rules",
        [
            add_rule,
            list_rules,
            remove_rule,
            rule_candidates,
            rule_loans,
            keep_rule_loan
        ]
    )
}

fn selector_texts(selectors: &[Selector]) -> Vec<String> {
    selectors.iter().map(Selector::text).collect()
}

/// A rule, with how often and when it has answered. `outcomes` are those of all rules, newest
/// first.
fn rule_json(view: RuleView, outcomes: &[RuleOutcome]) -> RuleJson {
    let outcomes: Vec<&RuleOutcome> = outcomes
        .iter()
        .filter(|outcome| outcome.rule == view.id)
        .collect();
    let action = if view.rule.lends {
        RuleAction::Lend
    } else {
        RuleAction::Refuse
    };
    let waiting = view.waiting.into_iter().map(|(ask, peer)| RuleWaitingJson {
        ask: ask.to_full_string(),
        peer,
    });

    RuleJson {
        rule: view.id,
        action,
        relationship: view.rule.peer,
        who: view.name,
        purposes: view.rule.purposes,
        what: view.rule.subjects,
        selectors: selector_texts(&view.lends),
        answered: outcomes.len() as u64,
        last: outcomes.first().map(|outcome| Time(outcome.at)),
        last_peer: outcomes.first().map(|outcome| outcome.peer.clone()),
        waiting: waiting.collect(),
    }
}

/// Handles `POST /v1/rules`.
async fn add_rule(api: Api, request: AddRule) -> Reply<RuleJson> {
    let purposes = request
        .purposes
        .iter()
        .map(|word| parse_purpose(word).map(|purpose| purpose.to_string()));
    let purposes = purposes.collect::<Reply<_>>()?;
    let peer = match request.who {
        Some(name) => Some(resolve_petname(&api, name).await?),
        None => None,
    };

    let rule = Rule {
        lends: request.action == RuleAction::Lend,
        peer,
        purposes,
        subjects: request.what,
    };
    Ok(rule_json(api.output(rules::AddRule(rule)).await?, &[]))
}

/// Handles `GET /v1/rules`.
async fn list_rules(api: Api, _: ListRules) -> Reply<Items<RuleJson>> {
    let (views, outcomes) = api.output(rules::ListRules).await?;
    Ok(views
        .into_iter()
        .map(|view| rule_json(view, &outcomes))
        .collect())
}

/// Handles `POST /v1/rules/{id}/remove`.
async fn remove_rule(api: Api, RemoveRule { id }: RemoveRule) -> Reply<DoneJson> {
    let (views, _) = api.output(rules::ListRules).await?;
    if views.iter().all(|view| view.id != id) {
        return Err(Refusal::NoSuchCase {
            id,
            verb: "request rule list".to_owned(),
        }
        .into());
    }

    let record = parse_path(&format!("rule/{id}"))?;
    api.run(command::Remove { path: record }).await?;
    Ok(DoneJson::done())
}

/// Handles `GET /v1/rules/candidates`, which lists the companies to which a rule could lend, each
/// with the selectors that it would get.
async fn rule_candidates(api: Api, request: ListRuleCandidates) -> Reply<Items<RuleCandidateJson>> {
    let limit = request.limit.unwrap_or(usize::MAX);
    let companies = api.output(rules::ListLendable { limit }).await?.into_iter();
    Ok(companies
        .map(|(who, lends)| RuleCandidateJson {
            who,
            selectors: selector_texts(&lends),
        })
        .collect())
}

/// Handles `GET /v1/rules/loans`, which lists the grants that rules made automatically and that the
/// person has not reviewed yet.
async fn rule_loans(api: Api, _: ListRuleLoans) -> Reply<Items<RuleLoanJson>> {
    let (_, outcomes) = api.output(rules::ListRules).await?;
    let now = api.now();

    let mut grants = Vec::new();
    for outcome in outcomes {
        let Some(grant) = outcome.unreviewed else {
            continue;
        };
        grants.push(RuleLoanJson {
            grant: grant.shown_id.to_full_string(),
            selectors: selector_texts(&grant.view(&outcome.peer, now, None).selectors),
            peer: outcome.peer,
            purpose: grant.purpose.to_string(),
            at: Time(outcome.at),
            until: grant.not_after.and_then(Time::unless_never),
            active: grant.is_active(now),
        });
    }
    Ok(Items::single_page(grants))
}

/// Handles `POST /v1/grants/{id}/keep`, which records that the person has reviewed and accepted a
/// grant that a rule made.
async fn keep_rule_loan(api: Api, KeepRuleLoan { id }: KeepRuleLoan) -> Reply<DoneJson> {
    api.run(rules::MarkReviewed(id)).await?;
    Ok(DoneJson::done())
}
