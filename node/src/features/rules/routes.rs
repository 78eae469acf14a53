//! Routes under `/v1/rules`, which manage the person's rules and list what they lent.

use allod_protocol::{
    exchanges::rules::{self, Deed, Flags, Rule, View},
    model::{path::Selector, refusal::Refusal},
    step::command,
};
use axum::Json;
use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{
        Api, Body, DoneJson, Items, PathPart, Reply, Routes,
        input::{path, read_purpose},
        json::AskFlagJson,
        known_time, routes, time,
    },
    features::companies::who,
};

pub fn routes() -> Routes {
    routes!("rules", [add_rule, list_rules, remove_rule, rule_candidates, rule_loans, keep_rule_loan])
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema, ValueEnum)]
#[serde(rename_all = "lowercase")]
pub enum RuleAction {
    Refuse,
    Lend,
}

/// What `POST /v1/rules` takes. A rule that lends needs `who`, and one that refuses needs any of the three conditions.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RuleRequest {
    action: RuleAction,
    who: Option<String>,
    #[serde(default)]
    purposes: Vec<String>,
    /// Kinds, records or selectors. `contact/*` stands for other people.
    #[serde(default)]
    what: Vec<String>,
}

/// One rule.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RuleJson {
    pub rule: String,
    pub action: RuleAction,
    /// The id of the relationship that it is bound to; none for anybody.
    pub relationship: Option<String>,
    /// The present name of that peer; none if this home does not have the relationship.
    pub who: Option<String>,
    pub purposes: Vec<String>,
    pub what: Vec<String>,
    /// What it would lend now.
    pub selectors: Vec<String>,
    /// How many asks it has answered.
    pub answered: u64,
    pub last: Option<String>,
    pub last_peer: Option<String>,
    /// The open asks that came before the rule, and that it would have refused.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub waiting: Vec<RuleWaitingJson>,
}

/// An open ask that a rule would have refused.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RuleWaitingJson {
    pub ask: String,
    pub peer: String,
}

/// A company to which a rule could lend.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RuleCandidateJson {
    pub who: String,
    pub selectors: Vec<String>,
}

/// A loan by a rule that the person has neither kept nor taken back.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RuleLoanJson {
    pub grant: String,
    pub peer: String,
    pub selectors: Vec<String>,
    pub purpose: String,
    pub at: String,
    pub until: Option<String>,
    pub active: bool,
}

impl AskFlagJson {
    pub fn of(flags: Flags) -> Vec<Self> {
        let both = [("purpose", flags.beyond_purpose), ("before", flags.beyond_before)].into_iter();
        let raised = both.filter(|(_, selectors)| !selectors.is_empty());
        raised.map(|(beyond, selectors)| Self { beyond: beyond.to_owned(), selectors: texts(&selectors) }).collect()
    }
}

fn texts(selectors: &[Selector]) -> Vec<String> {
    selectors.iter().map(Selector::text).collect()
}

fn shown(View { id, rule, name, lends, waiting }: View, deeds: &[Deed]) -> RuleJson {
    let deeds: Vec<&Deed> = deeds.iter().filter(|deed| deed.rule == id).collect();
    RuleJson {
        rule: id,
        action: if rule.lends { RuleAction::Lend } else { RuleAction::Refuse },
        relationship: rule.peer,
        who: name,
        purposes: rule.purposes,
        what: rule.things,
        selectors: texts(&lends),
        answered: deeds.len() as u64,
        last: deeds.first().map(|deed| known_time(deed.at)),
        last_peer: deeds.first().map(|deed| deed.peer.clone()),
        waiting: waiting.into_iter().map(|(ask, peer)| RuleWaitingJson { ask: ask.long(), peer }).collect(),
    }
}

/// Adds a rule. It answers the asks that arrive from now on.
#[utoipa::path(post, path = "/v1/rules", request_body = RuleRequest, responses((status = 200, body = RuleJson)))]
async fn add_rule(api: Api, Body(new): Body<RuleRequest>) -> Reply<RuleJson> {
    let purposes = new.purposes.iter().map(|word| read_purpose(word).map(|purpose| purpose.to_string()));
    let purposes = purposes.collect::<Result<_, _>>()?;
    let peer = match new.who {
        Some(name) => Some(who::peer(&api, name).await?),
        None => None,
    };
    let rule = Rule { lends: new.action == RuleAction::Lend, peer, purposes, things: new.what };
    let (view, _) = api.run(rules::Add(rule)).await?;
    Ok(Json(shown(view, &[])))
}

/// All rules, those that refuse first.
#[utoipa::path(get, path = "/v1/rules", responses((status = 200, body = Items<RuleJson>)))]
async fn list_rules(api: Api) -> Reply<Items<RuleJson>> {
    let (views, deeds) = api.run(rules::List).await?.0;
    Ok(Json(Items::all(views.into_iter().map(|view| shown(view, &deeds)).collect())))
}

/// Ends a rule. What it lent stays lent.
#[utoipa::path(post, path = "/v1/rules/{id}/remove", responses((status = 200, body = DoneJson)))]
async fn remove_rule(api: Api, PathPart(id): PathPart) -> Reply<DoneJson> {
    let (views, _) = api.run(rules::List).await?.0;
    if views.iter().all(|view| view.id != id) {
        return Err(Refusal::NoSuchCase { id, verb: "rules".to_owned() }.into());
    }
    let record = format!("rule/{id}");
    api.run(command::Remove { path: path(&record)? }).await?;
    Ok(Json(DoneJson::done()))
}

/// The companies to which a rule could lend.
#[utoipa::path(get, path = "/v1/rules/candidates", responses((status = 200, body = Items<RuleCandidateJson>)))]
async fn rule_candidates(api: Api) -> Reply<Items<RuleCandidateJson>> {
    let companies = api.run(rules::Lendable).await?.0.into_iter();
    Ok(Json(Items::all(companies.map(|(who, lends)| RuleCandidateJson { who, selectors: texts(&lends) }).collect())))
}

/// What rules lent and the person has not yet looked at, newest first.
#[utoipa::path(get, path = "/v1/rules/loans", responses((status = 200, body = Items<RuleLoanJson>)))]
async fn rule_loans(api: Api) -> Reply<Items<RuleLoanJson>> {
    let ((_, deeds), now) = (api.run(rules::List).await?.0, api.node().clock().now().wall);
    let loan = |Deed { at, peer, unseen, .. }| {
        unseen.map(|grant| RuleLoanJson {
            grant: grant.shown.long(),
            selectors: texts(&grant.view(&peer, now, None).selectors),
            peer,
            purpose: grant.purpose.to_string(),
            at: known_time(at),
            until: grant.not_after.and_then(time),
            active: grant.is_active(now),
        })
    };
    Ok(Json(Items::all(deeds.into_iter().filter_map(loan).collect())))
}

/// Notes that the person has seen a loan by a rule, and keeps it.
#[utoipa::path(post, path = "/v1/grants/{id}/keep", responses((status = 200, body = DoneJson)))]
async fn keep_rule_loan(api: Api, PathPart(id): PathPart) -> Reply<DoneJson> {
    api.run(rules::Seen(id)).await?;
    Ok(Json(DoneJson::done()))
}
