//! Operations that write, read, search and remove records.

use allod_formats::{export, json, time_text::known_time};
use allod_protocol::{
    model::value::Type,
    step::command::{ExportedRecord, FieldView, RecordView, WrittenView},
};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use utoipa::ToSchema;

use crate::{Items, Listing, Time, ToldJson, Word};

operations! {
    /// Writes a record about a customer and gives it for good, all or nothing. Repeating it changes nothing.
    POST "/v1/peers/{name}/records" GiveToPeer[name](
        /// Its kind and id, such as `invoice/7`.
        record: String,
        /// Values by field name. A field that is left out stays as it is.
        #[schema(value_type = Object)]
        fields: Map<String, Value>,
    ) -> GivenJson;

    /// Writes fields, all or none.
    POST "/v1/set" SetFields(items: Vec<SetItemJson>) -> WrittenJson,
        headers = &[("Content-Language", false, "`fr` where dates, numbers and yes are written as French people do")];

    /// Values of our own, or what a peer lends.
    GET "/v1/fields" ReadFields(
        /// A field or record; may stand there several times
        path: Vec<String>,
    ) {
        /// The peer that lends
        from: Option<String>,
        /// With `from`: only grants for this purpose count
        purpose: Option<String>,
        /// With `from`: a few words for the lender, 128 bytes at most
        reason: Option<String>,
    } -> Items<FieldJson>;

    /// Records and the names of their fields, no values.
    GET "/v1/records" ListRecords {
        /// `kind` or `kind/id`
        prefix: Option<String>,
        /// The peer that lends
        from: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<RecordJson>;

    /// Every version of a field.
    GET "/v1/history" ReadHistory(path: String) { limit: Option<usize>, after: Option<String> } -> Items<FieldJson>;

    /// Removes a field or a record, shreds its keys, tells followers.
    POST "/v1/remove" RemovePath(
        /// A field or a record.
        path: String,
    ) -> RemovedJson;

    /// Whole records with their values.
    GET "/v1/export" ExportRecords {
        kind: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> ExportPageJson;

    /// Own values in which these words stand, best first. With `from`, what that peer lends; each value then counts
    /// as a read.
    GET "/v1/search" Search(q: String) {
        kind: Option<String>,
        from: Option<String>,
        purpose: Option<String>,
        limit: Option<usize>,
        after: Option<usize>,
    } -> Items<FoundJson>;

    /// Each kind with how many records it has.
    GET "/v1/kinds" ListKinds -> Items<KindJson>;

    /// The records of one kind, newest first and then by name.
    GET "/v1/kinds/{kind}" ListOfKind[kind] { skip: Option<usize>, limit: Option<usize> } -> Items<SortedRecordJson>;
}

/// Whether the customer has heard of it. The list is empty if nothing changed.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(as = Told)]
pub struct GivenJson {
    pub told: Vec<ToldJson>,
}

/// One field to write: exactly one of `value` and `bytes` is there. Neither is where only `about` is said; then `path`
/// may name a record.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SetItemJson {
    pub path: String,
    /// One of the nine types. Without it the kind's schema decides, else the field's present type, else text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub r#type: Option<String>,
    /// As `/v1/fields` gives it, or its written form as a text.
    #[serde(alias = "text", skip_serializing_if = "Option::is_none")]
    pub value: Option<Value>,
    /// Base64.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bytes: Option<String>,
    /// On a company's node: whom the record is about, by an account, a name that the company typed, a `c-` id,
    /// `everybody` or `nobody`. It stays as it is unless given.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub about: Option<String>,
    /// On a company's node: the value is a conclusion about that peer, drawn by these criteria. They are written to
    /// `FIELD.concluded`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub concluded: Option<String>,
}

impl SetItemJson {
    /// A field with its value, which may be in its written form.
    pub fn new(path: impl Into<String>, value: impl Into<Value>) -> Self {
        Self { path: path.into(), value: Some(value.into()), ..Self::default() }
    }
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

/// One field.
#[derive(Clone, Default, Serialize, Deserialize, ToSchema)]
pub struct FieldJson {
    pub path: String,
    /// Decimals and integers beyond 2^53 are strings as written, bytes are Base64, the other types are JSON's own.
    pub value: serde_json::Value,
    #[schema(value_type = String)]
    pub r#type: Word<Type>,
    pub version: u64,
    pub at: Time,
    pub source: String,
    /// Who lends it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub grant: Option<String>,
    /// Under which selector it would leave, where that is the question.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub selector: Option<String>,
    /// On a company's node: whom the record is about, in a word that `/v1/set` takes. No other peer can get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub about: Option<String>,
}

impl From<FieldView> for FieldJson {
    fn from(FieldView { path, value, version, at, source, peer, grant, selector, about, .. }: FieldView) -> Self {
        let (r#type, value) = (value.kind_of().into(), json::to_json(&value));
        let selector = selector.map(|selector| selector.to_string());
        Self { path, value, r#type, version, at: Time(at), source, peer, grant, selector, about }
    }
}

/// A record without its values.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RecordJson {
    pub id: String,
    pub kind: String,
    pub fields: Vec<String>,
    pub at: Time,
    /// As in a field.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub about: Option<String>,
}

impl From<RecordView> for RecordJson {
    fn from(record: RecordView) -> Self {
        let RecordView { id, kind, fields, at, about } = record;
        Self { id, kind: kind.to_string(), fields, at: Time(at), about }
    }
}

/// A record with its values.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ExportedJson {
    pub record: String,
    /// By field name: `{"value","type","version","at","source"}`. Members of lists and maps carry their types.
    /// A given value also has `accepted`.
    #[schema(value_type = Object)]
    pub fields: Map<String, Value>,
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
    pub exported: Time,
    #[serde(flatten)]
    pub page: Items<ExportedJson>,
}

impl Listing for ExportPageJson {
    type Item = ExportedJson;
}

/// What was removed.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RemovedJson {
    pub removed: u64,
    pub told: Vec<ToldJson>,
    /// Until when a daily backup may still hold it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backup_until: Option<Time>,
}

/// A field that was found.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct FoundJson {
    pub path: String,
    /// What the record is called, where the value does not say it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub record: Option<String>,
    /// The day and amount of an own record, where it has them.
    #[serde(default)]
    pub beside: Value,
    pub value: Value,
    #[schema(value_type = String)]
    pub r#type: Word<Type>,
    pub at: Time,
    pub source: String,
    /// Who lends it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peer: Option<String>,
}

impl From<FieldView> for FoundJson {
    fn from(view: FieldView) -> Self {
        let FieldView { path, value, at, source, peer, .. } = view;
        let (r#type, value) = (value.kind_of().into(), json::to_json(&value));
        Self { path, record: None, beside: serde_json::json!({}), value, r#type, at: Time(at), source, peer }
    }
}

/// A kind, and how many records it has.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct KindJson {
    pub kind: String,
    pub records: u64,
}

/// A record in the list of its kind.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SortedRecordJson {
    pub record: String,
    /// `value` and `type` by field name, without files.
    #[schema(value_type = Object)]
    pub fields: Value,
}
