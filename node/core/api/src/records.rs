//! Operations that write, read, search and remove records.

use allod_protocol::{
    model::value::Type,
    sharing::gift,
    step::command::{ExportedRecord, FieldView, RecordView, WrittenField},
};
use allod_text::{json, time_text::format_sortable};
use serde_json::{Map, Value};

use crate::{DeliveryJson, Items, Listing, Time, Word};

operations! {
    /// Writes a record about a customer and gives it for good, all or nothing. Repeating it changes
    /// nothing.
    POST "/v1/peers/{name}/records" GiveToPeer[name](
        /// Its kind and id, such as `invoice/7`.
        record: String,
        /// Values by field name. A field that is left out stays as it is.
        #[schema(value_type = Object)]
        fields: Map<String, Value>,
    ) -> GivenJson;

    /// Writes an invoice as the record `invoice/NUMBER`, and gives it to a customer for good.
    /// Repeating it changes nothing, and another invoice with the same number is refused.
    #[serde(transparent)]
    POST "/v1/peers/{name}/invoices" SendInvoice[name](body: crate::invoice::Invoice)
        -> GivenJson;

    /// Writes fields, all or none.
    POST "/v1/set" SetFields(items: Vec<SetItemJson>) -> WrittenJson,
        headers = &[(
            "Content-Language",
            false,
            "`fr` where dates, numbers and yes are written as French people do",
        )],
        is_stable = true;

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
        /// With `from`: leaves out what is lent in the mode `reference`, which may not be kept
        copies_only: bool,
    } -> Items<FieldJson>, is_stable = true;

    /// Records and the names of their fields, no values.
    GET "/v1/records" ListRecords {
        /// `kind` or `kind/id`
        prefix: Option<String>,
        /// The peer that lends
        from: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> Items<RecordJson>, is_stable = true;

    /// Every version of a field.
    GET "/v1/history" ReadHistory(path: String) { limit: Option<usize>, after: Option<String> }
        -> Items<FieldJson>, is_stable = true;

    /// Removes a field or a record, shreds its keys, tells followers.
    POST "/v1/remove" RemovePath(
        /// A field or a record.
        path: String,
    ) {
        /// Removes all lines of the address in the record of `path` at once, and nothing else
        whole_address: bool,
    } -> RemovedJson, is_stable = true;

    /// Whole records with their values.
    GET "/v1/export" ExportRecords {
        kind: Option<String>,
        limit: Option<usize>,
        after: Option<String>,
    } -> ExportPageJson;

    /// Own values in which these words stand, best first. With `from`, what that peer lends; each
    /// value then counts as a read.
    GET "/v1/search" Search(q: String) {
        kind: Option<String>,
        from: Option<String>,
        purpose: Option<String>,
        limit: Option<usize>,
        after: Option<usize>,
    } -> Items<FoundJson>;

    /// How the user spells the fields that no schema knows.
    GET "/v1/labels" ListLabels -> Items<LabelJson>;

    /// Each kind with how many records it has.
    GET "/v1/kinds" ListKinds -> Items<KindJson>;

    /// The records of one kind, newest first and then by name.
    GET "/v1/kinds/{kind}" ListOfKind[kind] { skip: Option<usize>, limit: Option<usize> }
        -> Items<SortedRecordJson>;
}

json_structs! {
    /// Whether the customer has heard of it. The list is empty if nothing changed.
    #[schema(as = Deliveries)]
    pub struct GivenJson {
        deliveries: Vec<DeliveryJson>,
    }

    /// One field to write: exactly one of `value` and `bytes` is there. Neither is where only
    /// `about` is said; then `path` may name a record.
    #[derive(Default)]
    #[serde(deny_unknown_fields)]
    pub struct SetItemJson {
        path: String,
        /// One of the nine types. Without it the kind's schema decides. Otherwise a JSON number,
        /// flag, list or object keeps its type, and a string gets the field's present type, else
        /// text.
        r#type?: Option<String>,
        /// As `/v1/fields` gives it, or its written form as a string. Other JSON that does not fit
        /// the type is refused, and so is a list or an object inside another.
        #[serde(skip_serializing_if = "Option::is_none")]
        value: Option<Value>,
        /// A file's content in Base64. Unless the field holds bytes, UTF-8 is read as text without
        /// its final line ending.
        bytes?: Option<String>,
        /// On a company's node: whom the record is about, by an account, a name that the company
        /// typed, a `c-` id, `everybody` or `nobody`. It stays as it is unless given.
        about?: Option<String>,
        /// On a company's node: the value is a conclusion about that peer, drawn by these criteria.
        /// They are written to `FIELD.concluded`.
        concluded?: Option<String>,
        /// The field's name with its accents and signs, for screens. Any other text is ignored.
        label?: Option<String>,
    }
}

impl SetItemJson {
    /// A field with its value, which may be in its written form.
    pub fn new(path: impl Into<String>, value: impl Into<Value>) -> Self {
        Self {
            path: path.into(),
            value: Some(value.into()),
            ..Self::default()
        }
    }
}

json_structs! {
    /// What was written.
    pub struct WrittenJson {
        written: Vec<VersionJson>,
        deliveries: Vec<DeliveryJson>,
    }

    /// A field and the number of its newest version.
    pub struct VersionJson from written: WrittenField {
        path: String,
        version: u64,
    }

    /// One field.
    #[derive(Clone, Default)]
    pub struct FieldJson from field: FieldView {
        path: String,
        /// Integers beyond 2^53 are strings, and so are decimals, without zeros at the end of the
        /// fraction. Bytes are Base64, and the other types are JSON's own.
        value: Value = json::to_json(&field.value),
        r#type: Word<Type> as String = field.value.value_type().into(),
        version: u64,
        at: Time,
        source: String,
        /// Who lends it.
        peer?: Option<String>,
        grant?: Option<String>,
        /// Under which selector it would leave, where that is the question.
        selector?: Option<String>,
        /// On a company's node: whom the record is about, in a word that `/v1/set` takes. No other
        /// peer can get it.
        about?: Option<String>,
    }

    /// A record without its values.
    pub struct RecordJson from record: RecordView {
        id: String,
        kind: String,
        fields: Vec<String>,
        at: Time,
        /// As in a field.
        about?: Option<String>,
    }

    /// A record with its values.
    pub struct ExportedJson {
        record: String,
        /// By field name: `{"value","type","version","at","source"}`. Members of lists and maps
        /// carry their types. A given value also has `accepted`.
        fields: Map<String, Value> as Object,
        /// As in a field.
        about?: Option<String>,
    }
}

impl From<ExportedRecord> for ExportedJson {
    fn from(exported: ExportedRecord) -> Self {
        let mut fields = Map::new();
        for (name, field) in &exported.fields {
            let at = format_sortable(field.at);
            let mut json = field_to_json(&field.value, field.version, &at, &field.source);
            if field.source.starts_with(gift::SOURCE_PREFIX) {
                json[ACCEPTED_MEMBER] = (!exported.unaccepted.contains(name)).into();
            }
            fields.insert(name.to_string(), json);
        }
        Self {
            record: exported.record.to_string(),
            fields,
            about: exported.about,
        }
    }
}

json_structs! {
    /// A page of an export.
    pub struct ExportPageJson {
        /// Now.
        exported: Time,
        #[serde(flatten)]
        page: Items<ExportedJson>,
    }
}

impl Listing for ExportPageJson {
    type Item = ExportedJson;
}

json_structs! {
    /// What was removed.
    pub struct RemovedJson {
        removed: u64,
        deliveries: Vec<DeliveryJson>,
        /// Until when a daily backup may still hold it.
        backup_until?: Option<Time>,
    }

    /// A field that was found.
    pub struct FoundJson from field: FieldView {
        path: String,
        /// What the record is called, where the value does not say it.
        record?: Option<String> = None,
        /// The day and amount of an own record, where it has them.
        #[serde(default)]
        beside: Value = Map::new().into(),
        value: Value = json::to_json(&field.value),
        r#type: Word<Type> as String = field.value.value_type().into(),
        at: Time,
        source: String,
        /// Who lends it.
        peer?: Option<String>,
    }

    /// The label of a field.
    pub struct LabelJson {
        kind: String,
        field: String,
        label: String,
    }

    /// A kind, and how many records it has.
    pub struct KindJson {
        kind: String,
        records: u64,
    }

    /// A record in the list of its kind.
    pub struct SortedRecordJson {
        record: String,
        /// `value` and `type` by field name, without files.
        fields: Value as Object,
    }
}

/// The member of a field that was received as a gift. It says whether the gift is accepted.
pub const ACCEPTED_MEMBER: &str = "accepted";

/// Builds the JSON object of one field in an export. `at` is the time of this version in RFC 3339,
/// and `source` says where the value came from, such as `typed`.
#[must_use]
pub fn field_to_json(
    value: &allod_protocol::model::value::Value,
    version: u64,
    at: &str,
    source: &str,
) -> Value {
    serde_json::json!({
        "type": value.value_type().as_str(),
        "value": json::to_typed_json(value),
        "version": version,
        "at": at,
        "source": source,
    })
}
