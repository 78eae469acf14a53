//! Routes that write and read the node's own records, and read those lent to it.
//!
//! They are `/v1/set`, `/v1/fields`, `/v1/records`, `/v1/history`, `/v1/remove` and `/v1/export`.

use allod_core::failure::Failure;
use allod_formats::{export, json};
use allod_protocol::{
    exchanges::rights::CONCLUDED,
    model::{
        market::ComputedAnswer,
        path::{FieldPath, Path, RecordPath},
        refusal::{Code, Refusal},
        schema::Schema,
        value::{Scalar, Type, Value},
    },
    peer::petname::{EVERYBODY, NOBODY},
    step::command::{self, ExportedRecord, FieldView, Input, RecordView, SetItem, Why, WrittenView},
};
use axum::{
    Json,
    http::{HeaderMap, header::CONTENT_LANGUAGE},
};
use data_encoding::BASE64;
use serde::{Deserialize, Serialize};
use serde_json::Map;
use utoipa::ToSchema;

use super::computed;
use crate::{
    api::{
        Api, Body, Items, Paged, Parameters, Reply, Routes, ToldJson, bad_parameter,
        input::{field_path, path, read_kind, read_purpose, record_path},
        json::FieldJson,
        known_time, routes, told,
    },
    features::files,
    messages::Lang,
    typed,
};

pub fn routes() -> Routes {
    routes!("records", [set, fields, records, history, remove, export])
        .merge(super::search::routes())
        .merge(super::give::routes())
}

/// What `POST /v1/set` takes: all of it is written, or nothing.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SetRequest {
    items: Vec<SetItemJson>,
}

/// One field to write: exactly one of `value` and `bytes` is there. Neither is where only `about` is said; then `path`
/// may name a record.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SetItemJson {
    path: String,
    /// One of the nine types. Without it the kind's schema decides, else the field's present type, else text.
    r#type: Option<String>,
    /// As `/v1/fields` gives it, or its written form as a text.
    #[serde(alias = "text")]
    value: Option<serde_json::Value>,
    /// Base64.
    bytes: Option<String>,
    /// On a company's node: whom the record is about, by an account, a name that the company typed, a `c-` id,
    /// `everybody` or `nobody`. It stays as it is unless given.
    about: Option<String>,
    /// On a company's node: the value is a conclusion about that peer, drawn by these criteria. They are written to
    /// `FIELD.concluded`.
    concluded: Option<String>,
}

/// What was written.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct WrittenJson {
    pub written: Vec<VersionJson>,
    pub told: Vec<ToldJson>,
}

/// A field and the number of its newest version.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct VersionJson {
    pub path: String,
    pub version: u64,
}

impl From<WrittenView> for VersionJson {
    fn from(written: WrittenView) -> Self {
        Self { path: written.path.to_string(), version: written.version }
    }
}

impl From<FieldView> for FieldJson {
    fn from(field: FieldView) -> Self {
        Self {
            path: field.path,
            value: json::to_json(&field.value),
            r#type: field.value.kind_of().as_str().into(),
            version: field.version,
            at: known_time(field.at),
            source: field.source,
            peer: field.peer,
            grant: field.grant,
            selector: field.selector.map(|selector| selector.to_string()),
            about: field.about,
        }
    }
}

/// A record without its values.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RecordJson {
    pub id: String,
    pub kind: String,
    pub fields: Vec<String>,
    pub at: String,
    /// As in a field.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub about: Option<String>,
}

impl From<RecordView> for RecordJson {
    fn from(record: RecordView) -> Self {
        let RecordView { id, kind, fields, at, about } = record;
        Self { id, kind: kind.to_string(), fields, at: known_time(at), about }
    }
}

/// A record with its values.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ExportedJson {
    pub record: String,
    /// By field name: `{"value","type","version","at","source"}`. Members of lists and maps carry their types.
    /// A given value also has `accepted`.
    #[schema(value_type = Object)]
    pub fields: Map<String, serde_json::Value>,
    /// As in a field.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub about: Option<String>,
}

impl From<ExportedRecord> for ExportedJson {
    fn from(exported: ExportedRecord) -> Self {
        let fields = exported.fields.iter().map(|(name, field)| {
            let mut json = export::field_to_json(&field.value, field.version, &known_time(field.at), &field.source);
            if field.source.starts_with(allod_protocol::sharing::gift::SOURCE_PREFIX) {
                json[export::ACCEPTED] = (!exported.waiting.contains(name)).into();
            }
            (name.to_string(), json)
        });
        let fields = fields.collect();
        Self { record: exported.record.to_string(), fields, about: exported.about }
    }
}

/// A page of an export.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ExportPageJson {
    /// Now.
    pub exported: String,
    #[serde(flatten)]
    pub page: Items<ExportedJson>,
}

/// What `POST /v1/remove` takes.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RemoveRequest {
    /// A field or a record.
    path: String,
}

/// What was removed.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RemovedJson {
    pub removed: u64,
    pub told: Vec<ToldJson>,
    /// Until when a daily backup may still hold it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backup_until: Option<String>,
}

/// Writes fields, all or none.
#[utoipa::path(post, path = "/v1/set", request_body = SetRequest, responses((status = 200, body = WrittenJson)),
    params(("Content-Language" = Option<String>, Header,
        description = "`fr` where dates, numbers and yes are written as French people do")))]
async fn set(api: Api, headers: HeaderMap, Body(request): Body<SetRequest>) -> Reply<WrittenJson> {
    let lang = language_of(&headers);
    let (mut items, mut about) = (Vec::new(), Vec::new());
    for mut item in request.items {
        items.extend(criteria(&api, &item).await?);
        if let Some(whom) = item.about.take() {
            about.push((record_of(path(&item.path)?), whom));
            if item.value.is_none() && item.bytes.is_none() && item.r#type.is_none() {
                continue;
            }
        }
        items.push(set_item(item, lang)?);
    }
    let is_written = |(record, _): &&(_, String)| items.iter().any(|item: &SetItem| item.path.record == *record);
    let written_about: Vec<_> = about.iter().filter(is_written).cloned().collect();
    if !written_about.is_empty() {
        api.run(allod_protocol::peer::about::NoOthers(written_about)).await?;
    }
    let (written, who) = api.run(command::Set { items, about }).await?;
    Ok(Json(WrittenJson { written: written.into_iter().map(VersionJson::from).collect(), told: told(who) }))
}

/// The language in which a request writes dates and numbers.
pub(super) fn language_of(headers: &HeaderMap) -> Lang {
    headers.get(CONTENT_LANGUAGE).and_then(|lang| lang.to_str().ok()).map_or(Lang::English, Lang::of_locale)
}

fn record_of(path: Path) -> RecordPath {
    let (Path::Record(record) | Path::Field(FieldPath { record, .. })) = path;
    record
}

/// Builds the field that marks a value as concluded. Its record must be about one peer, or no answer to a rights
/// request would include it.
async fn criteria(api: &Api, item: &SetItemJson) -> Result<Option<SetItem>, Failure> {
    let Some(criteria) = &item.concluded else { return Ok(None) };
    let (path, mut about) = (field_path(&format!("{}{CONCLUDED}", item.path))?, item.about.clone());
    if about.is_none() {
        match api.run(command::Get::new(vec![Path::Record(path.record.clone())], None)).await {
            Ok((mut fields, _)) => about = fields.pop().and_then(|field| field.about),
            Err(failure) if failure.code != Code::NotFound => return Err(failure),
            _ => {}
        }
    }
    if criteria.trim().is_empty() || about.is_none_or(|whom| [EVERYBODY, NOBODY].contains(&whom.as_str())) {
        return Err(Refusal::ConcludedAboutWhom { record: path.record.to_string() }.into());
    }
    Ok(Some(SetItem { path, explicit: None, schema: None, input: Input::Typed(Value::text(criteria)) }))
}

fn set_item(item: SetItemJson, lang: Lang) -> Result<SetItem, Failure> {
    let path = field_path(&item.path)?;
    let read = |word: String| Type::parse(&word).ok_or(Refusal::UnknownType { word });
    let explicit = item.r#type.map(read).transpose()?;
    let schema = Schema::of(&path.record.kind).and_then(|schema| schema.type_of(&path.field));
    let input = match (item.value, item.bytes) {
        (Some(serde_json::Value::String(text)), None) => written(&path, explicit.or(schema), text, lang)?,
        (Some(value), None) => written(&path, explicit.or(schema), value.to_string(), Lang::English)?,
        (None, Some(text)) => {
            let bytes = BASE64.decode(text.as_bytes()).map_err(|_| bad_parameter("bytes", "is not Base64"))?;
            from_bytes(&path, explicit.or(schema), bytes, lang)?
        }
        _ => return Err(bad_parameter("items", "needs either value or bytes in each")),
    };
    Ok(SetItem { path, explicit, schema, input })
}

/// Turns text into the engine's input. Lists and maps (JSON) and bytes (Base64) are parsed here, and the engine parses
/// the other types. If only the engine knows the field's type, it gets every possible reading, including those specific
/// to the language.
pub(super) fn written(path: &FieldPath, expected: Option<Type>, text: String, lang: Lang) -> Result<Input, Failure> {
    match expected {
        Some(expected @ (Type::List | Type::Map | Type::Bytes)) => json::parse_input(expected, &text)
            .map(Input::Typed)
            .map_err(|error| Refusal::bad_value(&path.to_string(), &error).into()),
        Some(expected) => {
            let readings = typed::read(expected, &text, lang).into_iter().collect();
            Ok(Input::Written { text, readings })
        }
        None => {
            let as_json = [Type::List, Type::Map, Type::Bytes].map(|each| json::parse_input(each, &text).ok());
            let in_words =
                [Type::Date, Type::Integer, Type::Decimal, Type::Boolean].map(|each| typed::read(each, &text, lang));
            let readings = as_json.into_iter().chain(in_words).flatten().collect();
            Ok(Input::Written { text, readings })
        }
    }
}

/// Turns a file's bytes into the engine's input. They are read as UTF-8 text, unless the field holds bytes, or has no
/// known type and they are not UTF-8.
fn from_bytes(path: &FieldPath, expected: Option<Type>, bytes: Vec<u8>, lang: Lang) -> Result<Input, Failure> {
    if expected == Some(Type::Bytes) {
        return Ok(Input::Typed(Value::Scalar(Scalar::Bytes(bytes))));
    }
    match (String::from_utf8(bytes), expected) {
        (Ok(text), _) => written(path, expected, text, lang),
        (Err(error), None) => Ok(Input::Typed(Value::Scalar(Scalar::Bytes(error.into_bytes())))),
        (Err(_), Some(expected)) => {
            Err(Refusal::BadValue { path: path.to_string(), expected: expected.to_string() }.into())
        }
    }
}

/// Values of our own, or what a peer lends.
#[utoipa::path(get, path = "/v1/fields", responses((status = 200, body = Items<FieldJson>)),
    params(
        ("path" = Vec<String>, Query, description = "A field or record; may stand there several times"),
        ("from" = Option<String>, Query, description = "The peer that lends"),
        ("purpose" = Option<String>, Query, description = "With `from`: only grants for this purpose count"),
        ("reason" = Option<String>, Query,
            description = "With `from`: a few words for the lender, 128 bytes at most")))]
async fn fields(api: Api, parameters: Parameters) -> Reply<Items<FieldJson>> {
    let paths = parameters.all("path").iter().map(|text| path(text)).collect::<Result<Vec<_>, _>>()?;
    let from = parameters.one("from")?;
    let why = Why {
        purpose: parameters.one("purpose")?.as_deref().map(read_purpose).transpose()?,
        reason: parameters.one("reason")?.unwrap_or_default(),
    };
    if paths.is_empty() {
        return Err(bad_parameter("path", "is missing").into());
    }
    if from.is_none() && paths.iter().any(|path| record_of(path.clone()).kind.is_computed()) {
        return Ok(Json(Items::all(computed::get(&api, paths).await?)));
    }
    let (fields, _) = api.run(command::Get { paths, from, why }).await?;
    Ok(Json(Items::all(fields)))
}

/// Records and the names of their fields, no values.
#[utoipa::path(get, path = "/v1/records", responses((status = 200, body = Items<RecordJson>)),
    params(
        ("prefix" = Option<String>, Query, description = "`kind` or `kind/id`"),
        ("from" = Option<String>, Query, description = "The peer that lends"), Paged))]
async fn records(api: Api, parameters: Parameters) -> Reply<Items<RecordJson>> {
    let (mut kind, mut record) = (None, None);
    match parameters.one("prefix")? {
        Some(text) if text.contains('/') => record = Some(record_path(&text)?),
        Some(text) => kind = Some(read_kind(&text)?),
        None => {}
    }
    let from = parameters.one("from")?;
    let page = parameters.page()?;
    let (listing, _) = api.run(command::List { kind, record, from, page }).await?;
    Ok(Json(Items::of(listing)))
}

/// Every version of a field.
#[utoipa::path(get, path = "/v1/history", responses((status = 200, body = Items<FieldJson>)),
    params(("path" = String, Query), Paged))]
async fn history(api: Api, parameters: Parameters) -> Reply<Items<FieldJson>> {
    let text = parameters.required("path")?;
    let page = parameters.page()?;
    if let Some(answer) = ComputedAnswer::parse(&text) {
        let versions = computed::history(&api, answer).await?;
        return Ok(Json(Items::of(page.of(versions, |view| view.version.to_string()))));
    }
    let (listing, _) = api.run(command::History { path: field_path(&text)?, page }).await?;
    Ok(Json(Items::of(listing)))
}

/// Removes a field or a record, shreds its keys, tells followers.
#[utoipa::path(post, path = "/v1/remove", request_body = RemoveRequest, responses((status = 200, body = RemovedJson)))]
async fn remove(api: Api, Body(request): Body<RemoveRequest>) -> Reply<RemovedJson> {
    let path = path(&request.path)?;
    let may_name_a_file = files::may_name(&record_of(path.clone()).kind);
    let (removed, who) = api.run(command::Remove { path }).await?;
    if may_name_a_file {
        files::remove_unnamed(&api).await?;
    }
    let backup_until = crate::features::backups::schedule::holds_until(&api).await.map(known_time);
    Ok(Json(RemovedJson { removed, told: told(who), backup_until }))
}

/// Whole records with their values.
#[utoipa::path(get, path = "/v1/export", responses((status = 200, body = ExportPageJson)),
    params(("kind" = Option<String>, Query), Paged))]
async fn export(api: Api, parameters: Parameters) -> Reply<ExportPageJson> {
    let kind = parameters.one("kind")?.map(|text| read_kind(&text)).transpose()?;
    let page = parameters.page()?;
    let (listing, _) = api.run(command::Export { kind, page }).await?;
    let exported = known_time(api.node().clock().now().wall);
    Ok(Json(ExportPageJson { exported, page: Items::of(listing) }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_value_is_taken_as_it_is_given_out_and_as_the_persons_language_writes_it() {
        let reads_as = |path: &str, word: Option<&str>, value: serde_json::Value, expected: Type, lang| {
            let item = SetItemJson {
                concluded: None,
                path: path.to_owned(),
                r#type: word.map(str::to_owned),
                value: Some(value),
                bytes: None,
                about: None,
            };
            match set_item(item, lang).unwrap().input {
                Input::Written { text, readings } => {
                    let reading = readings.into_iter().find(|reading| reading.kind_of() == expected);
                    reading
                        .or_else(|| Value::parse(expected, &text).ok())
                        .map(|value| json::to_json(&value).to_string())
                }
                Input::Typed(value) => Some(json::to_json(&value).to_string()),
            }
        };
        let french = Lang::French;
        for (path, word, typed, expected, value) in [
            ("contact/me/birthday", None, "12/03/1985", Type::Date, r#""1985-03-12""#),
            ("contact/me/born", Some("date"), "12/03/1985", Type::Date, r#""1985-03-12""#),
            ("body/me/weight", None, "62,5", Type::Decimal, r#""62.5""#),
            ("preference/me/news", None, "oui", Type::Boolean, "true"),
        ] {
            assert_eq!(reads_as(path, word, typed.into(), expected, french).as_deref(), Some(value), "{typed}");
        }
        for (value, expected) in [("42", Type::Integer), ("true", Type::Boolean), (r#"["a","b"]"#, Type::List)] {
            let given = serde_json::from_str(value).unwrap();
            assert_eq!(reads_as("thing/1/value", None, given, expected, Lang::English).as_deref(), Some(value));
        }
    }
}
