//! Routes that make, list and revoke grants: `/v1/grants`, `/v1/preview`, `/v1/used` and `/v1/access`.

use std::time::Duration;

use allod_protocol::{
    model::path::Selector,
    sharing::terms::choice::Loan,
    step::command::{
        self, Answer, Direction, GrantState, GrantView, GrantedView, Lending, Missing, Mode, RevokedGrant, RevokedView,
        UsedView,
    },
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    api::{
        Api, Body, Items, Paged, Parameters, PathPart, Reply, Routes, ToldJson, bad_parameter,
        input::{field_path, read_mode_for, read_purpose, selectors},
        json::{EntryJson, FieldJson, GrantJson, UnusualJson, UsedJson},
        known_time, read_time, routes, time, told,
    },
    features::records::computed,
};

pub fn routes() -> Routes {
    routes!("grants", [grant, grants, preview, detail, revoke, give_back, used, access])
}

/// What `POST /v1/grants` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GrantRequest {
    peer: String,
    selectors: Vec<String>,
    purpose: String,
    /// RFC 3339.
    until: Option<String>,
    /// `follow` unless given, `once` or `reference`. With a computed answer it is always `once`.
    mode: Option<String>,
    /// How long after our last word it may still be read, in seconds.
    #[serde(default, deserialize_with = "allod_formats::json::integer")]
    lease_s: Option<u64>,
    /// The terms to lend under; the person's default unless given.
    terms: Option<String>,
}

/// What was lent.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct GrantedJson {
    pub grant: String,
    /// A second grant, which lends the computed answers among `selectors` once.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answers_grant: Option<String>,
    pub mode: String,
    pub peer: String,
    pub selectors: Vec<String>,
    pub until: Option<String>,
    pub lease_until: Option<String>,
    /// The id of its agreement, unless that is the built-in one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub signed: Option<String>,
    pub told: Vec<ToldJson>,
}

impl GrantJson {
    /// Returns until when a holder that was not notified of the end can read its copy. `None` means until it is
    /// notified.
    #[must_use]
    pub fn readable_until(&self) -> Option<&str> {
        self.lease_until.as_deref().or(self.until.as_deref())
    }
}

impl From<GrantView> for GrantJson {
    fn from(grant: GrantView) -> Self {
        Self {
            grant: grant.grant,
            peer: grant.peer,
            direction: direction_word(grant.direction).into(),
            selectors: texts(&grant.selectors),
            taken_back: texts(&grant.taken_back),
            purpose: grant.purpose.as_str().to_owned(),
            mode: grant.mode.as_str().into(),
            from: known_time(grant.from),
            until: grant.until.and_then(time),
            lease_until: grant.lease_until.and_then(time),
            state: grant.state.as_str().into(),
            ended_at: grant.ended_at.and_then(time),
            given_back: grant.given_back,
            ended_early: grant.ended_early,
            purge: grant.purge.as_str().into(),
            purged_at: grant.purged_at.and_then(time),
            unconfirmed: grant.unconfirmed.map(|why| why.as_str().to_owned()),
            agreement: grant.agreement,
            last_delivery: grant.last_delivery.and_then(time),
            last_use: grant.last_use.and_then(time),
            uses: grant.uses,
        }
    }
}

/// A grant, what passed under it, and how it was used.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct GrantDetailJson {
    #[serde(flatten)]
    pub grant: GrantJson,
    pub entries: Vec<EntryJson>,
    pub used: Vec<UsedJson>,
}

impl From<UsedView> for UsedJson {
    fn from(used: UsedView) -> Self {
        Self {
            at: known_time(used.at),
            peer: used.peer,
            direction: direction_word(used.direction).into(),
            grant: used.grant,
            path: used.path,
            purpose: used.purpose.as_str().to_owned(),
            count: used.count,
            from: known_time(used.from),
            to: known_time(used.to),
            reason: used.reason,
            kept: used.kept,
            downloaded: used.downloaded,
            unusual: used.unusual.map(|month| UnusualJson { count: month.count, usual: month.usual }),
        }
    }
}

/// What `POST /v1/preview` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PreviewRequest {
    /// Who would get it. On a company's node it decides what leaves; without it, what anybody would get is shown.
    peer: Option<String>,
    selectors: Vec<String>,
    /// Leaves out fields that are not there, or not for this peer; they are refused unless it is true.
    #[serde(default)]
    skip_missing: bool,
    /// Shows a computed answer as `peer` was lent it, which may have been in an earlier month.
    #[serde(default)]
    as_lent: bool,
}

/// What was taken back. What was read before stays known.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RevokedJson {
    pub revoked: Vec<RevokedGrantJson>,
    /// What the peer still gets under another grant.
    pub still_lent: Vec<StillLentJson>,
    pub told: Vec<ToldJson>,
    /// `awaited` or `confirmed`.
    pub purge: String,
    /// Until when an honest node that hears nothing may still read.
    pub lease_until: Option<String>,
    /// The peer has reported that it downloaded some of this into a file. Absent otherwise.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub downloaded: bool,
}

/// One grant that was taken back, in whole or in part.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RevokedGrantJson {
    pub grant: String,
    pub mode: String,
    pub selectors: Vec<String>,
    pub at: String,
    /// The newest version that was handed over; 0 if none was.
    pub delivered_through: u64,
}

/// A selector that another grant to the same peer covers.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct StillLentJson {
    pub grant: String,
    pub selector: String,
}

impl From<RevokedGrant> for RevokedGrantJson {
    fn from(revoked: RevokedGrant) -> Self {
        Self {
            grant: revoked.grant,
            mode: revoked.mode.as_str().into(),
            selectors: texts(&revoked.selectors),
            at: known_time(revoked.at),
            delivered_through: revoked.delivered_through,
        }
    }
}

fn texts(selectors: &[Selector]) -> Vec<String> {
    selectors.iter().map(ToString::to_string).collect()
}

const fn direction_word(direction: Direction) -> &'static str {
    match direction {
        Direction::Given => "given",
        Direction::Held => "held",
    }
}

/// Builds the response of every route that lends.
pub fn granted((granted, who): Answer<GrantedView>) -> Reply<GrantedJson> {
    Ok(Json(GrantedJson {
        grant: granted.grant,
        answers_grant: granted.answers_grant,
        signed: granted.signed,
        mode: granted.mode.as_str().into(),
        peer: granted.peer,
        selectors: texts(&granted.selectors),
        until: granted.until.and_then(time),
        lease_until: granted.lease_until.and_then(time),
        told: told(who),
    }))
}

/// Builds the response of every route that revokes.
pub fn revoked((view, who): Answer<RevokedView>) -> Reply<RevokedJson> {
    let still = |(grant, selector): (String, Selector)| StillLentJson { grant, selector: selector.to_string() };
    Ok(Json(RevokedJson {
        revoked: view.revoked.into_iter().map(RevokedGrantJson::from).collect(),
        still_lent: view.still_lent.into_iter().map(still).collect(),
        told: told(who),
        purge: view.purge.as_str().into(),
        lease_until: view.lease_until.and_then(time),
        downloaded: view.downloaded,
    }))
}

/// Lends without being asked.
#[utoipa::path(post, path = "/v1/grants", request_body = GrantRequest, responses((status = 200, body = GrantedJson)))]
async fn grant(api: Api, Body(request): Body<GrantRequest>) -> Reply<GrantedJson> {
    let selectors = selectors(&request.selectors)?;
    let mode = read_mode_for(request.mode.as_deref(), [&selectors, &[]])?;
    let lending = Lending {
        peer: request.peer,
        selectors,
        purpose: read_purpose(&request.purpose)?,
        until: request.until.as_deref().map(read_time).transpose()?,
        mode,
        terms: request.terms,
    };
    let loan = Loan::Unasked { peer: lending.peer.clone(), purpose: lending.purpose.clone() };
    let (answers, lease) =
        (computed::leaving(&api, &lending.selectors).await?, request.lease_s.map(Duration::from_secs));
    let command = || command::WithAnswers(answers.clone(), command::Grant { lending: lending.clone(), lease });
    granted(crate::features::terms::routes::lend(&api, loan, lending.terms.clone(), command).await?)
}

/// The exact values that would leave for a peer under these selectors.
#[utoipa::path(post, path = "/v1/preview", request_body = PreviewRequest,
    responses((status = 200, body = Items<FieldJson>)))]
async fn preview(api: Api, Body(request): Body<PreviewRequest>) -> Reply<Items<FieldJson>> {
    let PreviewRequest { peer, selectors: texts, skip_missing, as_lent } = request;
    let missing = if skip_missing { Missing::Skipped } else { Missing::Refused };
    let all = selectors(&texts)?;
    let (mut fields, mut stored) = (Vec::new(), all.clone());
    stored.retain(|selector| !selector.kind().is_computed());
    if !stored.is_empty() || all.is_empty() {
        (fields, _) = api.run(command::Preview { peer: peer.clone(), selectors: stored, missing }).await?;
    }
    computed::preview(&api, &all, missing, &mut fields).await?;
    if let Some(peer) = peer.filter(|_| as_lent) {
        computed::as_lent(&api, peer, &all, &mut fields).await?;
    }
    Ok(Json(Items::all(fields)))
}

/// Every grant and its state.
#[utoipa::path(get, path = "/v1/grants", responses((status = 200, body = Items<GrantJson>)),
    params(("direction" = Option<String>, Query, description = "`given` or `held`"), ("peer" = Option<String>, Query),
        Paged))]
async fn grants(api: Api, parameters: Parameters) -> Reply<Items<GrantJson>> {
    let direction = parameters.word("direction", &[("given", Direction::Given), ("held", Direction::Held)])?;
    let peer = parameters.one("peer")?;
    let page = parameters.page()?;
    let (listing, _) = api.run(command::Grants { direction, peer, page }).await?;
    Ok(Json(Items::of(listing)))
}

/// One grant with its entries and uses.
#[utoipa::path(get, path = "/v1/grants/{id}", operation_id = "grant_detail",
    responses((status = 200, body = GrantDetailJson)))]
async fn detail(api: Api, PathPart(id): PathPart) -> Reply<GrantDetailJson> {
    let ((grant, entries, used), _) = api.run(command::GrantDetail { grant: id }).await?;
    Ok(Json(GrantDetailJson {
        grant: grant.into(),
        entries: entries.into_iter().map(EntryJson::from).collect(),
        used: used.into_iter().map(UsedJson::from).collect(),
    }))
}

/// What `POST /v1/grants/{id}/give-back` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct GiveBackRequest {
    /// Also removes the values that a grant in mode `give` brought. This works after its end too.
    #[serde(default)]
    remove: bool,
}

/// A grant that its holder ended.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct GaveBackJson {
    pub grant: String,
    pub told: Vec<ToldJson>,
    /// How many values were removed, if that was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub removed: Option<u64>,
}

/// Ends a grant that we hold: gives back what was lent, or refuses what a company gives.
#[utoipa::path(post, path = "/v1/grants/{id}/give-back", request_body = GiveBackRequest,
    responses((status = 200, body = GaveBackJson)))]
async fn give_back(api: Api, PathPart(id): PathPart, Body(request): Body<GiveBackRequest>) -> Reply<GaveBackJson> {
    let ((grant, _, _), _) = api.run(command::GrantDetail { grant: id.clone() }).await?;
    let removes = request.remove && grant.mode == Mode::Give;
    let mut answer = GaveBackJson { grant: grant.grant, told: Vec::new(), removed: removes.then_some(0) };
    if !removes || grant.state == GrantState::Active {
        let (_, peers) = api.run(command::GiveBack { grant: id.clone() }).await?;
        answer.told = told(peers);
    }
    let mut after = None;
    while let Some(sum) = &mut answer.removed {
        let ((removed, next), _) = api.run(command::RemoveGift { grant: id.clone(), after }).await?;
        *sum += removed;
        after = next;
        if after.is_none() {
            break;
        }
    }
    if answer.removed.is_some_and(|removed| removed > 0) {
        // The removed values leave memory now, and not only at the next search.
        crate::features::records::search::forget(&api).await;
    }
    Ok(Json(answer))
}

/// Takes a grant back, durably, before it answers.
#[utoipa::path(post, path = "/v1/grants/{id}/revoke", responses((status = 200, body = RevokedJson)))]
async fn revoke(api: Api, PathPart(id): PathPart) -> Reply<RevokedJson> {
    revoked(api.run(command::RevokeGrant { grant: id }).await?)
}

/// How what is lent was used.
#[utoipa::path(get, path = "/v1/used", responses((status = 200, body = Items<UsedJson>)),
    params(("since" = Option<String>, Query), ("peer" = Option<String>, Query), Paged))]
async fn used(api: Api, parameters: Parameters) -> Reply<Items<UsedJson>> {
    let peer = parameters.one("peer")?;
    let since = parameters.one("since")?.as_deref().map(read_time).transpose()?;
    let mut page = parameters.page()?;
    if let Some(since) = since.filter(|_| page.after.is_none()) {
        // The list is in order of time, and its cursor counts the lines to skip.
        let all = allod_protocol::step::command::Page { limit: usize::MAX, after: None };
        let (all, _) = api.run(command::Used { peer: peer.clone(), page: all }).await?;
        page.after = Some(all.items.partition_point(|used| used.at < since).to_string());
    }
    let (listing, _) = api.run(command::Used { peer, page }).await?;
    Ok(Json(Items::of(listing)))
}

/// Who holds this field, or what this peer holds: both directions.
#[utoipa::path(get, path = "/v1/access", responses((status = 200, body = Items<GrantJson>)),
    params(
        ("path" = Option<String>, Query, description = "A field. This or `peer`, and not both"),
        ("peer" = Option<String>, Query, description = "A peer's name here")))]
async fn access(api: Api, parameters: Parameters) -> Reply<Items<GrantJson>> {
    let (grants, _) = match (parameters.one("path")?, parameters.one("peer")?) {
        (Some(path), None) => api.run(command::AccessField { path: field_path(&path)? }).await?,
        (None, Some(peer)) => api.run(command::AccessPeer { peer }).await?,
        _ => return Err(bad_parameter("path", "or else \"peer\" is needed, and not both").into()),
    };
    Ok(Json(Items::all(grants)))
}
