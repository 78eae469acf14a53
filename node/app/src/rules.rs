//! Routes under `/v1/rules`, which manage the person's rules and list what they lent.

use allod_api::{
    AddRule, DoneJson, Items, KeepRuleLoan, ListRuleCandidates, ListRuleLoans, ListRules,
    RemoveRule, RuleAction, RuleCandidateJson, RuleJson, RuleLoanJson, RuleWaitingJson, Time,
};
use allod_protocol::{
    exchanges::{
        rules,
        rules::{Rule, RuleOutcome, View},
    },
    model::{path::Selector, refusal::Refusal},
    step::command,
};

use crate::{
    peers::petname,
    server::{
        Api, Reply, Routes,
        input::{path, read_purpose},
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

fn texts(selectors: &[Selector]) -> Vec<String> {
    selectors.iter().map(Selector::text).collect()
}

fn shown(
    View {
        id,
        rule,
        name,
        lends,
        waiting,
    }: View,
    outcomes: &[RuleOutcome],
) -> RuleJson {
    let outcomes: Vec<&RuleOutcome> = outcomes
        .iter()
        .filter(|outcome| outcome.rule == id)
        .collect();
    RuleJson {
        rule: id,
        action: if rule.lends {
            RuleAction::Lend
        } else {
            RuleAction::Refuse
        },
        relationship: rule.peer,
        who: name,
        purposes: rule.purposes,
        what: rule.things,
        selectors: texts(&lends),
        answered: outcomes.len() as u64,
        last: outcomes.first().map(|outcome| Time(outcome.at)),
        last_peer: outcomes.first().map(|outcome| outcome.peer.clone()),
        waiting: waiting
            .into_iter()
            .map(|(ask, peer)| RuleWaitingJson {
                ask: ask.long(),
                peer,
            })
            .collect(),
    }
}

async fn add_rule(api: Api, new: AddRule) -> Reply<RuleJson> {
    let purposes = new
        .purposes
        .iter()
        .map(|word| read_purpose(word).map(|purpose| purpose.to_string()));
    let purposes = purposes.collect::<Reply<_>>()?;
    let peer = match new.who {
        Some(name) => Some(petname(&api, name).await?),
        None => None,
    };

    let rule = Rule {
        lends: new.action == RuleAction::Lend,
        peer,
        purposes,
        things: new.what,
    };
    Ok(shown(api.output(rules::Add(rule)).await?, &[]))
}

async fn list_rules(api: Api, _: ListRules) -> Reply<Items<RuleJson>> {
    let (views, outcomes) = api.output(rules::List).await?;
    Ok(views
        .into_iter()
        .map(|view| shown(view, &outcomes))
        .collect())
}

async fn remove_rule(api: Api, RemoveRule { id }: RemoveRule) -> Reply<DoneJson> {
    let (views, _) = api.output(rules::List).await?;
    if views.iter().all(|view| view.id != id) {
        return Err(Refusal::NoSuchCase {
            id,
            verb: "rules".to_owned(),
        }
        .into());
    }

    api.run(command::Remove {
        path: path(&format!("rule/{id}"))?,
    })
    .await?;
    Ok(DoneJson::done())
}

async fn rule_candidates(api: Api, _: ListRuleCandidates) -> Reply<Items<RuleCandidateJson>> {
    let companies = api.output(rules::Lendable).await?.into_iter();
    Ok(companies
        .map(|(who, lends)| RuleCandidateJson {
            who,
            selectors: texts(&lends),
        })
        .collect())
}

async fn rule_loans(api: Api, _: ListRuleLoans) -> Reply<Items<RuleLoanJson>> {
    let (_, outcomes) = api.output(rules::List).await?;
    let now = api.now();
    let loan = |RuleOutcome {
                    at, peer, unseen, ..
                }| {
        unseen.map(|grant| RuleLoanJson {
            grant: grant.shown.long(),
            selectors: texts(&grant.view(&peer, now, None).selectors),
            peer,
            purpose: grant.purpose.to_string(),
            at: Time(at),
            until: grant.not_after.and_then(Time::unless_never),
            active: grant.is_active(now),
        })
    };
    Ok(outcomes.into_iter().filter_map(loan).collect())
}

async fn keep_rule_loan(api: Api, KeepRuleLoan { id }: KeepRuleLoan) -> Reply<DoneJson> {
    api.run(rules::Seen(id)).await?;
    Ok(DoneJson::done())
}
