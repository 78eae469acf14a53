//! Routes by which a company's systems see open requests and give their part of each answer.
//!
//! The gateway offers the same through [`list_open`] and [`put_part`].

use allod_api::{
    GivePart, Items, KindKeptJson, ListOpenRights, OpenRightJson, PartRecordJson, RightPartRequest,
    WaitingForJson,
};
use allod_protocol::{
    exchanges::rights::SystemKeeps,
    model::{
        path::{FieldName, RecordPath},
        refusal::Refusal,
        schema::Schema,
        value::{Type, Value},
    },
    operations::fulfil::parts::{ListOpenRequests, PutPart, SystemRecord},
    step::command::Page,
};
use allod_runtime::failure::Failure;
use allod_text::json::{from_json, infer_scalar};

use crate::server::{
    Api, Reply, Routes, bad_parameter,
    input::{parse_kind, parse_record_path},
    parse_page, parse_timestamp,
};

pub fn routes() -> Routes {
    routes!(
        "rights",
        [
            open_rights =
                |ListOpenRights { limit, after }| Ok(ListOpenRequests(parse_page(limit, after)?)),
            give_part
        ]
    )
}

/// Parses a record that one of the company's systems contributes to the answer to a rights request.
/// Fields that are `null` are left out.
fn parse_record(part: PartRecordJson) -> Reply<SystemRecord> {
    let record = parse_record_path(&part.record)?;
    let given = part.fields.iter().filter(|(_, json)| !json.is_null());
    let fields = given
        .map(|(name, json)| parse_field(&record, name, json))
        .collect::<Result<_, _>>()?;
    Ok((record, fields))
}

/// Parses one field of a record that a company's system contributes. The value gets the schema's
/// type if it fits, or else the type that its JSON suggests, since the person is owed it either
/// way.
fn parse_field(
    record: &RecordPath,
    name: &str,
    json: &serde_json::Value,
) -> Result<(FieldName, Value), Refusal> {
    let path = || format!("{record}/{name}");
    let name = FieldName::parse(name).map_err(|error| Refusal::bad_path(&path(), &error))?;

    let expected = Schema::for_kind(&record.kind).and_then(|schema| schema.type_of(&name));
    if let Some(expected) = expected
        && let Ok(value) = from_json(expected, json)
    {
        return Ok((name, value));
    }
    if let Some(scalar) = infer_scalar(json) {
        return Ok((name, Value::Scalar(scalar)));
    }

    let container = if json.is_array() {
        Type::List
    } else {
        Type::Map
    };
    let value = from_json(container, json).map_err(|error| Refusal::bad_value(&path(), &error))?;
    Ok((name, value))
}

/// Parses a system's statement that it retains records of one kind, with the legal ground and the
/// end of the retention.
fn parse_retained(retained: KindKeptJson) -> Reply<SystemKeeps> {
    let until = retained.until.as_deref().map(parse_timestamp).transpose()?;
    Ok(SystemKeeps {
        kind: parse_kind(&retained.kind)?,
        records: retained.records,
        until,
        ground: retained.ground,
    })
}

/// Lists the open rights requests to this company by due date, without those whose asker's identity
/// is in doubt.
pub async fn list_open(api: &Api, page: Page) -> Reply<Items<OpenRightJson>> {
    api.answer(ListOpenRequests(page)).await
}

/// Stores one page of what the company's `system` contributes to the answer to a rights `request`:
/// its records, and the counts of those that it erased or retained. Returns the systems that the
/// answer still waits for.
///
/// If `person`, a full `c-` id, is given, a request of anybody else is not found.
pub async fn put_part(
    api: &Api,
    system: String,
    person: Option<String>,
    request: String,
    part: RightPartRequest,
) -> Reply<WaitingForJson> {
    let RightPartRequest {
        records,
        erased,
        kept,
        page,
        more,
    } = part;
    if page == Some(0) {
        return Err(bad_parameter("page", "begins at 1"));
    }

    let records = records
        .into_iter()
        .map(parse_record)
        .collect::<Result<_, _>>()?;
    let erased = erased
        .iter()
        .map(|count| Ok((parse_kind(&count.kind)?, count.records)))
        .collect::<Result<_, Failure>>()?;
    let kept = kept.into_iter().map(parse_retained).collect::<Reply<_>>()?;

    let put = PutPart {
        system,
        person,
        request,
        page: page.unwrap_or(1),
        more,
        records,
        erased,
        kept,
    };

    Ok(WaitingForJson {
        waiting_for: api.output(put).await?,
    })
}

/// Handles `POST /v1/parts/{id}`.
async fn give_part(api: Api, GivePart { id, system, body }: GivePart) -> Reply<WaitingForJson> {
    put_part(&api, system, None, id, body).await
}
