//! Routes by which a company's systems see open requests and give their part of each answer.
//!
//! The gateway offers the same through [`list_open`] and [`put_part`].

use allod_core::failure::Failure;
use allod_formats::json::{from_json, untyped_scalar};
use allod_protocol::{
    exchanges::rights::SystemKeeps,
    model::{
        path::{FieldName, RecordPath},
        refusal::Refusal,
        schema::Schema,
        value::{Type, Value},
    },
    operations::fulfil::parts::{ListOpen, OpenRequest, PutPart, SystemRecord},
    step::command::Page,
};
use axum::Json;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    json::{KindCountJson, KindKeptJson},
    right::RightWord,
};
use crate::api::{
    Api, Body, Items, Paged, Parameters, PathPart, Reply, Routes, bad_parameter,
    input::{read_kind, record_path},
    known_time, read_time, routes,
};

pub fn routes() -> Routes {
    routes!("rights", [open_rights, give_part])
}

/// An open request, as a company's systems see it.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct OpenRightJson {
    pub request: String,
    /// The `c-` id of who asks.
    pub person: String,
    /// The customer number, or else the account. Without one, the company does not know who this is.
    pub customer: Option<String>,
    pub right: RightWord,
    /// Records, fields or columns; none for everything.
    pub paths: Vec<String>,
    pub due: String,
    /// The systems whose part is missing or incomplete.
    pub waiting_for: Vec<String>,
}

impl From<OpenRequest> for OpenRightJson {
    fn from(OpenRequest { request, person, customer, right, paths, due, waiting_for }: OpenRequest) -> Self {
        let (request, person, due) = (request.long(), person.long(), known_time(due));
        Self { request, person, customer, right: right.into(), paths, due, waiting_for }
    }
}

/// One system's part of an answer, or one page of it. `{}` says that the system holds nothing about the person.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RightPartRequest {
    /// What it hands over, for `access` and `port` only. One page takes 512 KiB. A part has up to 32 kinds, with 512
    /// names of fields in all.
    #[serde(default)]
    #[schema(max_items = 1000)]
    records: Vec<PartRecordJson>,
    /// What it has removed.
    #[serde(default)]
    #[schema(max_items = 32)]
    erased: Vec<KindCountJson>,
    /// What it leaves as it is. Anything here makes the answer `partly`.
    #[serde(default)]
    #[schema(max_items = 32)]
    kept: Vec<KindKeptJson>,
    /// 1 unless given. A page replaces the one of its number and drops all later ones, so page 1 begins anew.
    #[schema(minimum = 1, maximum = 32)]
    page: Option<u32>,
    /// Another page follows. Until the last one has come, the part counts as missing.
    #[serde(default)]
    more: bool,
}

/// A record that a system hands over.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct PartRecordJson {
    /// `KIND/ID`, such as `order/7`.
    record: String,
    /// The values by name. One that is `null` is left out.
    #[schema(value_type = Object)]
    fields: serde_json::Map<String, serde_json::Value>,
}

/// What an answer still waits for.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct WaitingForJson {
    /// The systems whose part is missing or incomplete.
    pub waiting_for: Vec<String>,
}

impl PartRecordJson {
    fn read(self) -> Result<SystemRecord, Failure> {
        let record = record_path(&self.record)?;
        let given = self.fields.iter().filter(|(_, json)| !json.is_null());
        let fields = given.map(|(name, json)| field(&record, name, json)).collect::<Result<_, _>>()?;
        Ok((record, fields))
    }
}

/// Reads a value as the schema's type, or else as it is written: the person is owed it either way.
fn field(record: &RecordPath, name: &str, json: &serde_json::Value) -> Result<(FieldName, Value), Refusal> {
    let path = || format!("{record}/{name}");
    let name = FieldName::parse(name).map_err(|error| Refusal::bad_path(&path(), &error))?;
    let expected = Schema::of(&record.kind).and_then(|schema| schema.type_of(&name));
    let value = expected.and_then(|expected| from_json(expected, json).ok()).map_or_else(
        || match untyped_scalar(json) {
            Some(scalar) => Ok(Value::Scalar(scalar)),
            None => from_json(if json.is_array() { Type::List } else { Type::Map }, json),
        },
        Ok,
    );
    Ok((name, value.map_err(|error| Refusal::bad_value(&path(), &error))?))
}

/// The open requests by due date, without those whose asker is in doubt.
pub async fn list_open(api: &Api, page: Page) -> Result<Items<OpenRightJson>, Failure> {
    Ok(Items::of(api.run(ListOpen(page)).await?.0))
}

/// Stores a system's part. With `person`, a whole `c-` id, a request of anybody else is not found.
pub async fn put_part(
    api: &Api,
    system: String,
    person: Option<String>,
    request: String,
    part: RightPartRequest,
) -> Result<WaitingForJson, Failure> {
    let RightPartRequest { records, erased, kept, page, more } = part;
    if page == Some(0) {
        return Err(bad_parameter("page", "begins at 1"));
    }
    let records = records.into_iter().map(PartRecordJson::read).collect::<Result<_, _>>()?;
    let erased = erased.iter().map(|one| Ok((read_kind(&one.kind)?, one.records))).collect::<Result<_, Failure>>()?;
    let keeps = |KindKeptJson { kind, records, until, ground }| {
        let until = until.as_deref().map(read_time).transpose()?;
        Ok(SystemKeeps { kind: read_kind(&kind)?, records, until, ground })
    };
    let kept = kept.into_iter().map(keeps).collect::<Result<_, Failure>>()?;
    let put = PutPart { system, person, request, page: page.unwrap_or(1), more, records, erased, kept };
    Ok(WaitingForJson { waiting_for: api.run(put).await?.0 })
}

/// The open requests to a company, each with the systems whose part it waits for.
#[utoipa::path(get, path = "/v1/parts", responses((status = 200, body = Items<OpenRightJson>)), params(Paged))]
async fn open_rights(api: Api, parameters: Parameters) -> Reply<Items<OpenRightJson>> {
    Ok(Json(list_open(&api, parameters.page()?).await?))
}

/// Gives a system's part of the answer to a request. It replaces the earlier one.
#[utoipa::path(post, path = "/v1/parts/{id}", request_body = RightPartRequest,
    responses((status = 200, body = WaitingForJson)), params(("system" = String, Query)))]
async fn give_part(
    api: Api,
    PathPart(request): PathPart,
    parameters: Parameters,
    Body(part): Body<RightPartRequest>,
) -> Reply<WaitingForJson> {
    Ok(Json(put_part(&api, parameters.required("system")?, None, request, part).await?))
}
