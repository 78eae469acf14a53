//! Routes that correct a company or any other payee: rename, merge, set, remove, and reset.

use allod_core::{
    failure::{Failure, NodeRefusal},
    finance::corrections::{Change, Correction, Corrections},
};
use allod_protocol::{
    model::refusal::Refusal,
    step::command::{self, NodeKind, PeerState},
};
use axum::Json;
use clap::builder::BoolishValueParser;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    correction::{category, next_time, store},
    directory::Match,
    register::{Entry, Register, Sources, undo},
    routes::words,
    stored::Turn,
    who::{self, CompanyJson},
};
use crate::{
    api::{Api, Body, PathPart, Reply, Routes, bad_parameter, routes},
    messages::Facts,
};

pub fn routes() -> Routes {
    routes!(
        "companies",
        [companies_payee, companies_rename, companies_merge, companies_set, companies_remove, companies_reset]
    )
}

/// What `POST /v1/companies/{who}/rename` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CompanyRenameRequest {
    name: String,
}

/// What `POST /v1/companies/{who}/set` takes. At least one of `category` and `contract` is needed.
#[derive(clap::Args, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[command(about = None, long_about = None)]
pub struct CompanySetRequest {
    /// A category such as `groceries`, or `own` for the person's own account.
    #[arg(long, value_name = "C|own", required_unless_present = "contract")]
    pub category: Option<String>,
    #[arg(long, value_name = "yes|no", value_parser = BoolishValueParser::new(), hide_possible_values = true)]
    pub contract: Option<bool>,
    /// With `contract` false, and if the payee has several contracts: the price of the one that is none.
    #[arg(long, requires = "contract")]
    pub amount: Option<String>,
}

/// What `POST /v1/companies/{who}/merge` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CompanyMergeRequest {
    /// The company whose name stays, and whose address counts where both have one.
    into: String,
    /// Answers with the company as it would be, and changes nothing.
    #[serde(default)]
    dry_run: bool,
}

async fn shown(api: &Api, entry: &Entry) -> Reply<CompanyJson> {
    Ok(Json(who::described(api, std::slice::from_ref(entry)).await?.remove(0)))
}

/// Stores corrections, and answers with the company that has this id afterwards.
async fn correct(api: &Api, sources: &Sources, corrections: Vec<Correction>, id: &str) -> Reply<CompanyJson> {
    store(api, &sources.books.corrections, corrections).await?;
    shown(api, &Register::read(api).await?.with_all().take(id)?).await
}

fn no_payee(who: &str) -> Failure {
    NodeRefusal::NoCompany { name: who.to_owned() }.into()
}

/// One company or any other payee, also one that is on no list. A peer's name never stands in its way.
#[utoipa::path(get, path = "/v1/payees/{who}", responses((status = 200, body = CompanyJson)))]
async fn companies_payee(api: Api, PathPart(who): PathPart) -> Reply<CompanyJson> {
    shown(&api, Register::read(&api).await?.payee(&who).ok_or_else(|| no_payee(&who))?).await
}

/// Gives a company or a payee another name, for past and later payments, mail and letters. If another one has that
/// name, the two are merged. A peer that was merged with nothing gets a new petname.
#[utoipa::path(post, path = "/v1/companies/{who}/rename", request_body = CompanyRenameRequest,
    responses((status = 200, body = CompanyJson)))]
async fn companies_rename(
    api: Api,
    PathPart(who): PathPart,
    Body(request): Body<CompanyRenameRequest>,
) -> Reply<CompanyJson> {
    let (name, turn) = (words(&request.name, "name")?, api.kept::<Turn>());
    let _turn = turn.0.lock().await;
    let sources = Sources::read(&api).await?;
    let (entry, register) = (sources.join().with_all().take(&who)?, sources.join());
    if let Some(peer) = entry.peer().filter(|_| entry.keys.is_empty()) {
        api.run(command::Rename { old: peer.peer.clone(), new: name }).await?;
        return correct(&api, &sources, Vec::new(), &entry.id()).await;
    }
    let correction = match register.payee(&name).filter(|other| other.id() != entry.id()) {
        None => entry.correction(Change::Rename(name)),
        Some(other) if entry.peers.is_empty() && other.peers.is_empty() => other.merge(&entry),
        // Requests with values would follow, which takes the yes of a merge.
        Some(_) => return Err(NodeRefusal::RenamesToAPeer { who, name }.into()),
    };
    correct(&api, &sources, vec![correction], &entry.id()).await
}

/// Makes one company of two, for past and later payments, mail and letters. A peer among them gets its requests.
#[utoipa::path(post, path = "/v1/companies/{who}/merge", request_body = CompanyMergeRequest,
    responses((status = 200, body = CompanyJson)))]
async fn companies_merge(
    api: Api,
    PathPart(who): PathPart,
    Body(request): Body<CompanyMergeRequest>,
) -> Reply<CompanyJson> {
    let turn = api.kept::<Turn>();
    let _turn = turn.0.lock().await;
    let sources = Sources::read(&api).await?;
    let (who, into) = (sources.join().with_all().take(&who)?, sources.join().with_all().take(&request.into)?);
    if who.id() == into.id() {
        return Err(NodeRefusal::SameCompany { name: into.name }.into());
    }
    for peer in who.peers.iter().chain(&into.peers) {
        if peer.state == PeerState::Pending {
            return Err(Refusal::PeerPending { peer: peer.peer.clone() }.into());
        }
        if peer.kind != Some(NodeKind::Vendor) {
            return Err(NodeRefusal::MergesNoCompany { name: peer.peer.clone() }.into());
        }
    }
    let id = if into.keys.is_empty() && !who.keys.is_empty() { who.id() } else { into.id() };
    if !request.dry_run {
        return correct(&api, &sources, vec![into.merge(&who)], &id).await;
    }
    let mut all = sources.books.corrections.all().to_vec();
    all.push(Correction { at: Some(next_time(&api, &sources.books.corrections)), ..into.merge(&who) });
    shown(&api, &Register::join(&sources, &Corrections::of(all)).with_all().take(&id)?).await
}

/// Says what the payments to a company or any other payee are, for past and later ones.
#[utoipa::path(post, path = "/v1/companies/{who}/set", request_body = CompanySetRequest,
    responses((status = 200, body = CompanyJson)))]
async fn companies_set(
    api: Api,
    PathPart(who): PathPart,
    Body(request): Body<CompanySetRequest>,
) -> Reply<CompanyJson> {
    let category = request.category.as_deref().map(category).transpose()?;
    let price =
        |text: &str| text.replace(',', ".").parse::<Decimal>().map_err(|_| bad_parameter("amount", "is no number"));
    let (price, turn) = (request.amount.as_deref().map(price).transpose()?, api.kept::<Turn>());
    if category.is_none() && request.contract.is_none() {
        return Err(bad_parameter("category", "or contract is needed").into());
    }
    let _turn = turn.0.lock().await;
    let sources = Sources::read(&api).await?;
    let register = sources.join();
    let entry = register.payee(&who).ok_or_else(|| no_payee(&who))?;
    let contract = request.contract.map(|is_contract| match price {
        Some(price) if !is_contract && entry.guess.contracts.len() > 1 => Change::NoContractAt(price.abs()),
        _ => Change::Contract(is_contract),
    });
    let changes = category.map(Change::Category).into_iter().chain(contract);
    correct(&api, &sources, changes.map(|change| entry.correction(change)).collect(), &entry.id()).await
}

/// Says that this is no company, which takes it off the list until the person undoes that or adds it again. Its
/// payments still count. One that the person only typed is removed with its notes. The company is told nothing.
#[utoipa::path(post, path = "/v1/companies/{who}/remove", responses((status = 200, body = CompanyJson)))]
async fn companies_remove(api: Api, PathPart(who): PathPart) -> Reply<CompanyJson> {
    let turn = api.kept::<Turn>();
    let _turn = turn.0.lock().await;
    let sources = Sources::read(&api).await?;
    let entry = sources.join().take(&who)?;
    if entry.is_connected() {
        return Err(NodeRefusal::CompanyConnected { name: entry.peers[0].peer.clone() }.into());
    }
    let mut made = Vec::new();
    if entry.is_only_typed() {
        entry.forget(&api).await?;
    } else {
        made = store(&api, &sources.books.corrections, vec![entry.correction(Change::NoCompany)]).await?;
        made.extend(entry.corrections.iter().map(Into::into));
    }
    Ok(Json(CompanyJson { unlisted: true, corrections: made, ..CompanyJson::of(&entry, &[], Match::default()) }))
}

/// Undoes all corrections of a company or any other payee. Notes and addresses stay.
#[utoipa::path(post, path = "/v1/companies/{who}/reset", responses((status = 200, body = CompanyJson)))]
async fn companies_reset(api: Api, PathPart(who): PathPart) -> Reply<CompanyJson> {
    let turn = api.kept::<Turn>();
    let _turn = turn.0.lock().await;
    let mut entry = Register::read(&api).await?.with_all().take(&who)?;
    if entry.corrections.is_empty() {
        return Err(NodeRefusal::NotMerged { name: entry.name }.into());
    }
    for correction in std::mem::take(&mut entry.corrections) {
        undo(&api, &correction).await?;
    }
    shown(&api, &Register::read(&api).await?.with_all().take(&entry.id()).unwrap_or(entry)).await
}

/// Returns the effects of a merge as messages for the terminal and the page. `merged` is the answer to a dry run.
pub fn consequences(merged: &CompanyJson) -> Vec<(&'static str, Facts)> {
    let (who, named) = (&merged.who, || Facts::none().text("name", &merged.who.company));
    let mut all = vec![("companies-merge-counts", named())];
    match (&who.peer, who.email.as_ref().or(who.address.as_ref()).or(who.web.as_ref())) {
        (Some(peer), _) => all.push(("companies-merge-requests", named().text("peer", peer))),
        (None, Some(to)) if !who.guessed => {
            all.push(("companies-merge-letters", named().text("to", to.replace('\n', ", "))))
        }
        (None, _) => {}
    }
    all
}
