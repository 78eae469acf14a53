//! The gateway's calls about one customer: what they lend, their number, a use, and a record for them.

use allod_core::failure::{Failure, NodeRefusal};
use allod_formats::json;
use allod_protocol::{
    peer::{naming::SetCustomer, petname::EVERYBODY},
    sharing::api_keys::Scope,
    step::command::{self, LoanView, PersonView, Usage},
};
use axum::Json;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use super::{
    caller::{Caller, Segments, person, told_to},
    feed::ChangedJson,
};
use crate::{
    api::{
        Api, Body, Parameters, PathPart, Reply, bad_parameter,
        input::{field_path, read_purpose},
        internal, time,
    },
    features::records::give::{self, GivenJson},
    messages::Lang,
};

/// One customer, with all that they lend for the key's purposes.
#[derive(Serialize, ToSchema)]
#[schema(as = Person)]
pub struct PersonJson {
    person: String,
    customer: Option<String>,
    /// `paired`, `frozen`, `restored` or `closed`.
    state: &'static str,
    /// A copy must hold nothing else.
    lent: Vec<LentJson>,
    /// Present if values were left out, because the person lends more than 16 MiB.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    cut: bool,
}

/// What one grant lends of one record. For each purpose a field appears once, and an address comes from one grant.
#[derive(Serialize, ToSchema)]
#[schema(as = Lent)]
pub struct LentJson {
    grant: String,
    purpose: String,
    record: String,
    /// Decimals and integers beyond 2^53 are strings, and bytes are Base64.
    #[schema(value_type = Object)]
    fields: Map<String, Value>,
    /// When these values were lent. Present only if they do not follow changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    as_of: Option<String>,
    /// When the loan ends as agreed.
    ends: Option<String>,
    /// A copy must not be read after this, unless a later answer extends it.
    readable_until: Option<String>,
}

/// What `PUT /v1/people/{person}` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct CustomerNumberRequest {
    /// The company's own number for this person, of 128 bytes at most. `null` removes it.
    #[serde(deserialize_with = "Option::deserialize")]
    #[schema(required = true)]
    customer: Option<String>,
}

/// What `POST /v1/people/{person}/used` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct UseRequest {
    /// Fields, such as `contact/me/city`.
    paths: Vec<String>,
    purpose: String,
    /// A few words that the person reads.
    #[serde(default)]
    reason: String,
}

/// What `PUT /v1/people/{person}/records/{kind}/{id}` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RecordFieldsRequest {
    /// Values by field name. A field that is left out stays as it is.
    #[schema(value_type = Object)]
    fields: Map<String, Value>,
}

async fn read(api: &Api, command: command::ReadPeople) -> Result<PersonView, Failure> {
    api.run(command).await?.0.pop().ok_or_else(|| internal("people"))
}

fn lent(loan: LoanView) -> impl Iterator<Item = LentJson> {
    let LoanView { grant, purpose, as_of, ends, readable_until, records, .. } = loan;
    records.into_iter().map(move |(record, fields)| LentJson {
        grant: grant.clone(),
        purpose: purpose.to_string(),
        record: record.to_string(),
        fields: fields.iter().map(|(name, value)| (name.to_string(), json::to_json(value))).collect(),
        as_of: as_of.and_then(time),
        ends: ends.and_then(time),
        readable_until: readable_until.and_then(time),
    })
}

/// All that a person lends for the key's purposes. Each field counts as used, unless the key belongs to a system. The
/// person then reads that the company keeps it in its own database.
#[utoipa::path(get, path = "/v1/people/{person}", responses((status = 200, body = PersonJson)),
    params(("reason" = Option<String>, Query, description = "A few words that the person reads with the use")))]
pub async fn read_person(api: Api, caller: Caller, PathPart(id): PathPart, query: Parameters) -> Reply<PersonJson> {
    let usage = match (&caller.key.system, query.one("reason")?) {
        (None, reason) => Usage::Counted { reason: reason.unwrap_or_default() },
        (Some(_), None) => Usage::Kept,
        (Some(_), Some(_)) => return Err(bad_parameter("reason", "is not for a system, which calls `used`").into()),
    };
    let (people, purposes) = (vec![person(&api, id).await?], Some(caller.key.purposes()));
    let PersonView { id, customer, state, loans, is_cut, .. } =
        read(&api, command::ReadPeople { people, purposes, usage }).await?;
    let lent = loans.into_iter().flat_map(lent).collect();
    Ok(Json(PersonJson { person: id.long(), customer, state: state.as_str(), lent, cut: is_cut }))
}

/// Gives a person the company's own customer number. They never see it.
#[utoipa::path(put, path = "/v1/people/{person}", request_body = CustomerNumberRequest,
    responses((status = 200, body = ChangedJson)))]
pub async fn set_customer(
    api: Api,
    PathPart(id): PathPart,
    Body(request): Body<CustomerNumberRequest>,
) -> Reply<ChangedJson> {
    let (id, _) = api.run(SetCustomer { peer: person(&api, id).await?.long(), customer: request.customer }).await?;
    let again = command::ReadPeople { people: vec![id], purposes: Some(Vec::new()), usage: Usage::NoValues };
    Ok(Json(ChangedJson { person: id.long(), customer: read(&api, again).await?.customer }))
}

/// Tells a person that a copy of these fields was used once. All must be lent for this purpose, which must be one of
/// the key's.
#[utoipa::path(post, path = "/v1/people/{person}/used", request_body = UseRequest,
    responses((status = 200, body = GivenJson)))]
pub async fn used(
    api: Api,
    caller: Caller,
    PathPart(id): PathPart,
    Body(request): Body<UseRequest>,
) -> Reply<GivenJson> {
    let purpose = read_purpose(&request.purpose)?;
    let needed = Scope::Read(purpose.clone());
    if !caller.key.scopes.contains(&needed) {
        return Err(NodeRefusal::LacksScope { scope: needed.to_string() }.into());
    }
    let paths = request.paths.iter().map(|path| field_path(path)).collect::<Result<_, _>>()?;
    let id = person(&api, id).await?;
    let ((), told) = api.run(command::ReportUse { peer: id.long(), paths, purpose, reason: request.reason }).await?;
    Ok(Json(GivenJson { told: told_to(id, told) }))
}

/// Writes a record about a person, and gives it for good. Repeating it changes nothing, and tells nobody. With
/// `everybody` as the person it writes a record such as a price list. That makes no new gift, but each
/// customer with a standing gift of that kind gets it.
#[utoipa::path(put, path = "/v1/people/{person}/records/{kind}/{id}", request_body = RecordFieldsRequest,
    responses((status = 200, body = GivenJson)))]
pub async fn give_record(
    api: Api,
    Segments(path): Segments<3>,
    Body(request): Body<RecordFieldsRequest>,
) -> Reply<GivenJson> {
    let [whom, kind, id] = path;
    let to = if whom == EVERYBODY { None } else { Some(person(&api, whom.clone()).await?) };
    let told = give::give(&api, whom, &format!("{kind}/{id}"), request.fields, Lang::English).await?;
    Ok(Json(GivenJson { told: to.map(|to| told_to(to, told)).unwrap_or_default() }))
}
