//! Routes of the register and the public list: `/v1/companies`, `/v1/discover` and `/v1/directory`.

use std::collections::BTreeSet;

use allod_core::failure::{Failure, NodeRefusal};
use allod_formats::{import::mail::key, time_text::known_time};
use allod_protocol::model::{
    codec::Coded,
    value::{Scalar, Value},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

pub use super::directory::ListedJson;
use super::{
    directory::{self, Directory, ListsJson},
    register::Register,
    stored::{Stored, Turn, now},
    things,
    who::{self, CompanyJson},
};
use crate::{
    api::{
        Api, Body, Items, Parameters, PathPart, Reply, Routes, read_time, routes,
        rows::{Row, fingerprint},
    },
    features::records::sender::sender,
    letter::is_email,
    messages::{plain, plain_lines},
};
/// The longest name or note, in characters.
const WORDS_MAX: usize = 200;
/// The longest email, postal or web address.
const DETAIL_MAX_BYTES: usize = 1_000;
/// The most companies that a search of the public list returns.
const FOUND_MAX: usize = 200;
/// How many companies `discover` remembers having listed. This many fit in one row.
const DISCOVERED_MAX: usize = 25_000;

pub fn routes() -> Routes {
    routes!(
        "companies",
        [
            companies_list,
            companies_add,
            companies_show,
            companies_note,
            companies_discover,
            companies_find,
            companies_update,
            companies_lists
        ]
    )
    .merge(super::mail::routes())
    .merge(super::correct::routes())
    .merge(super::correction::routes())
    .merge(super::unknown::routes())
    .merge(super::unsubscribe::routes())
}

/// What `POST /v1/companies` takes. What is left out stays as it is, and an empty text clears it.
#[derive(clap::Args, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[command(about = None, long_about = None)]
pub struct CompanyRequest {
    pub name: String,
    #[arg(long)]
    pub email: Option<String>,
    #[arg(long)]
    pub address: Option<String>,
    #[arg(long, value_name = "URL")]
    pub web: Option<String>,
    #[arg(long, value_name = "EMAIL")]
    pub contract_email: Option<String>,
    #[arg(long, value_name = "ADDRESS")]
    pub contract_address: Option<String>,
    #[arg(long)]
    pub number: Option<String>,
}

/// What `POST /v1/companies/{who}/note` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CompanyNoteRequest {
    what: Vec<String>,
    /// The company does not have these. This ends a note or a guess, but not what is proven.
    #[serde(default)]
    not: bool,
    /// Since when it has them, RFC 3339; now unless given.
    since: Option<String>,
}

/// What `POST /v1/directory` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct DirectoryRequest {
    /// A URL, an absolute path or `cnil`; the list of datenanfragen.de unless given.
    from: Option<String>,
}

/// The public list, and what was found in it.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DirectoryJson {
    /// How many it has; 0 until it is fetched.
    pub companies: usize,
    pub date: Option<String>,
    /// How many fit. The closest 200 are listed.
    pub found: usize,
    pub items: Vec<ListedJson>,
}

/// Who has something of the person: contracts first and shops last, each by name.
#[utoipa::path(get, path = "/v1/companies", responses((status = 200, body = Items<CompanyJson>)),
    params(
        ("has" = Option<String>, Query,
            description = "Only those that have or may have this: a word like `address`, or a path"),
        ("brief" = Option<bool>, Query,
            description = "Only those that are not connected, without the public list")))]
async fn companies_list(api: Api, parameters: Parameters) -> Reply<Items<CompanyJson>> {
    let (has, is_brief) = (parameters.one("has")?, parameters.flag("brief")?);
    Ok(Json(Items::all(match has {
        Some(what) => who::having(&api, &what).await?,
        None if is_brief => who::without_allod(&api).await?,
        None => who::all(&api).await?,
    })))
}

/// One company, by its name, its domain or its id. A name that fits a peer and another company is refused.
#[utoipa::path(get, path = "/v1/companies/{who}", responses((status = 200, body = CompanyJson)),
    params(("all" = Option<bool>, Query,
        description = "Also finds what was taken off the list, and those who got no spending")))]
async fn companies_show(api: Api, PathPart(who): PathPart, parameters: Parameters) -> Reply<CompanyJson> {
    if parameters.flag("all")? {
        let entry = Register::read(&api).await?.with_all().take(&who)?;
        return Ok(Json(who::described(&api, &[entry]).await?.remove(0)));
    }
    Ok(who::one(&api, &who).await.map(Json)?)
}

fn bad(what: &str) -> Failure {
    NodeRefusal::BadCompanyDetail { what: what.to_owned() }.into()
}

pub(super) fn words(text: &str, what: &str) -> Result<String, Failure> {
    let text = plain(text).trim().to_owned();
    if key(&text).is_empty() || text.chars().count() > WORDS_MAX { Err(bad(what)) } else { Ok(text) }
}

/// Adds a company, or says where the letters to a known one go, which confirms that recipient. A peer is meant only
/// by its `c-` id, or after a merge.
#[utoipa::path(post, path = "/v1/companies", request_body = CompanyRequest,
    responses((status = 200, body = CompanyJson)))]
async fn companies_add(api: Api, Body(request): Body<CompanyRequest>) -> Reply<CompanyJson> {
    let (name, mut fields) = (words(&request.name, "name")?, Vec::new());
    for (what, text) in [
        ("email", request.email),
        ("address", request.address),
        ("web", request.web),
        ("contract_email", request.contract_email),
        ("contract_address", request.contract_address),
        ("number", request.number),
    ] {
        let Some(text) = text else { continue };
        let text = plain_lines(&text).trim().to_owned();
        let checked = match what {
            _ if text.len() > DETAIL_MAX_BYTES => None,
            "email" | "contract_email" if !text.is_empty() => is_email(&text).then_some(text),
            "web" if !text.is_empty() => directory::web_address(&text),
            _ => Some(text),
        };
        fields.push((what, Value::text(checked.ok_or_else(|| bad(what.trim_start_matches("contract_")))?)));
    }
    let turn = api.kept::<Turn>();
    let _turn = turn.0.lock().await;
    let entry = Register::read(&api).await?.take_or_add(&name)?;
    entry.write(&api, entry.addressed().or(entry.noted()), fields).await?;
    Ok(who::one(&api, &entry.id()).await.map(Json)?)
}

/// Notes what a company has, or does not have.
#[utoipa::path(post, path = "/v1/companies/{who}/note", request_body = CompanyNoteRequest,
    responses((status = 200, body = CompanyJson)))]
async fn companies_note(
    api: Api,
    PathPart(who): PathPart,
    Body(request): Body<CompanyNoteRequest>,
) -> Reply<CompanyJson> {
    let turn = api.kept::<Turn>();
    let _turn = turn.0.lock().await;
    let entry = Register::find(&api, &who).await?;
    let since = request.since.as_deref().map(read_time).transpose()?.map_or_else(|| now(&api), known_time);
    let mut notes = entry.noted().map(Stored::notes).unwrap_or_default();
    for what in &request.what {
        let what = words(what, "thing")?;
        let what = if things::is_path(&what) { &what } else { things::thing(&what) };
        if request.not {
            notes.retain(|noted, _| !things::answers(noted, what));
            notes.insert(what.to_owned(), None);
        } else {
            notes.entry(what.to_owned()).or_default().get_or_insert_with(|| since.clone());
        }
    }
    let notes = notes.into_iter().map(|(what, since)| (what, since.map_or(Scalar::Boolean(false), Scalar::Text)));
    entry.write(&api, entry.noted(), vec![("has", Value::Map(notes.collect()))]).await?;
    Ok(who::one(&api, &entry.id()).await.map(Json)?)
}

/// The fingerprints of the companies that `discover` listed last.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Discovered(BTreeSet<u64>);

impl Coded for Discovered {}

impl Row for Discovered {
    const NAME: &'static str = "discovered";
}

/// The companies that mail and payments show, and which of them are new since the last time that this was asked.
#[utoipa::path(post, path = "/v1/discover", responses((status = 200, body = Items<CompanyJson>)))]
async fn companies_discover(api: Api) -> Reply<Items<CompanyJson>> {
    let mut entries = Register::read(&api).await?.listed();
    entries.retain(|entry| entry.paid.is_some() || !entry.senders.is_empty());
    let mut companies = who::described(&api, &entries).await?;
    let listed = entries.iter().map(|entry| fingerprint(key(&entry.name).as_bytes())).take(DISCOVERED_MAX).collect();
    let before = api.change_row(move |row| *row = Discovered(listed)).await?;
    entries.retain(|entry| !entry.keys.iter().any(|key| before.0.contains(&fingerprint(key.as_bytes()))));
    let new: BTreeSet<&String> = entries.iter().map(|entry| &entry.name).collect();
    companies.iter_mut().for_each(|company| company.new = Some(new.contains(&company.who.company)));
    Ok(Json(Items::all(companies)))
}

/// Searches the public list on this computer.
#[utoipa::path(get, path = "/v1/directory", responses((status = 200, body = DirectoryJson)),
    params(("q" = Option<String>, Query)))]
async fn companies_find(api: Api, parameters: Parameters) -> Reply<DirectoryJson> {
    let text = parameters.one("q")?.unwrap_or_default();
    let (entries, directory) = (Register::read(&api).await?.listed(), Directory::load(&api).await?);
    let (matches, found) = (directory.matches(&entries, &sender(&api).await?.country), directory.find(&text));
    let item = |listed: &&ListedJson| {
        let place = matches.iter().position(|known| known.listed.is_some_and(|known| std::ptr::eq(known, *listed)));
        ListedJson { known_as: place.map(|place| entries[place].handle()), ..(*listed).clone() }
    };
    let (found, items) = (found.len(), found.iter().take(FOUND_MAX).map(item).collect());
    Ok(Json(DirectoryJson { companies: directory.companies.len(), date: directory.date.clone(), found, items }))
}

/// Fetches the public list, or reads it or the CNIL's from a file.
#[utoipa::path(post, path = "/v1/directory", request_body = DirectoryRequest,
    responses((status = 200, body = DirectoryJson)))]
async fn companies_update(api: Api, Body(request): Body<DirectoryRequest>) -> Reply<DirectoryJson> {
    Directory::update(&api, request.from.unwrap_or_else(|| directory::SOURCE.to_owned())).await?;
    let Directory { date, companies } = &*Directory::load(&api).await?;
    Ok(Json(DirectoryJson { companies: companies.len(), date: date.clone(), found: 0, items: Vec::new() }))
}

/// Which public lists are here, and which were here before a restore.
#[utoipa::path(get, path = "/v1/directory/lists", responses((status = 200, body = ListsJson)))]
async fn companies_lists(api: Api) -> Reply<ListsJson> {
    Ok(Json(ListsJson::read(&api).await?))
}
