//! The gateway's OpenAPI document, with the values of its states, the limits of its requests, and
//! its headers.
//!
//! The operations' types are shared with the control API. What the gateway promises beyond them is
//! added here, from the constants that enforce it.

use std::sync::Arc;

use allod_api::{
    AskDelivery, CodeReach, CodeRisk, Enforcement, OfferDelivery, OfferEnding, PairingState,
    invoice::{LINES_MAX, NAME_MAX_CHARS, NOTE_MAX_CHARS, NUMBER_MAX_CHARS, ORIGINAL_MAX_BYTES},
};
use allod_handlers::server::{
    ID_PATTERN, NAME_PATTERN,
    openapi::{OperationEntry, draft_document, simplify},
};
use allod_protocol::{
    exchanges::threads::MessageState,
    model::{
        limits::{
            FIELDS_PER_RECORD_MAX, ITEMS_PER_VALUE_MAX, NAME_MAX_BYTES, OFFER_ITEMS_MAX,
            SELECTORS_MAX, VALUE_MAX_BYTES,
        },
        purpose::Purpose,
        refusal::Code,
        relay::{Category, ComputedAnswer},
    },
    peer::petname::EVERYBODY,
    sharing::clauses::sets::PREDEFINED,
    step::command::{Delivery, DeliveryObstacle},
};
use serde_json::{Value, json};
use strum::IntoEnumIterator;

use super::access_log::REQUEST_ID;
use crate::idempotency_key;

const API_DESCRIPTION: &str = "A company's programs call this with `Authorization: Bearer SECRET`. Each \
    operation's tag is the scope that its key needs, where `read` stands for `read:PURPOSE`. A \
    person is named by the whole `c-` id. Times are RFC 3339, UTC. A body has 1 MiB at most. \
    Except in an invoice, `maxLength` counts the bytes of UTF-8. A member that is `null` means \
    the same as an absent one. Later versions may add keys to an answer, and words to a list of \
    known words.";
const ERROR_DESCRIPTION: &str = "Why it was not done. 400 wrong usage, 401 no valid key, 403 the key lacks \
    the scope or nothing is lent, 404 not found, 409 conflict, 413 too large, 500 failed, 503 try \
    again after `Retry-After`, also if a standby has no writer. For an `Idempotency-Key`: \
    409 the first call is under way, 410 it was carried out and its answer is gone, 422 it had \
    another request, 429 too many are remembered";
const IDEMPOTENCY_KEY_DESCRIPTION: &str = "A name for this call, such as a UUID. For 24 hours, repeating the call \
    with the same name and the same API key does not carry it out again.";
const PERSON_PATTERN: &str = "c-[0-7][0-9a-hjkmnp-tv-z]{25}";

/// Builds the document of these operations.
pub fn build_gateway_document(entries: &[Arc<OperationEntry>]) -> Value {
    let mut document = draft_document(
        entries,
        "Allod's gateway",
        API_DESCRIPTION,
        ERROR_DESCRIPTION,
    );
    let bearer = json!({ "type": "http", "scheme": "bearer" });
    document["components"]["securitySchemes"] = json!({ "key": bearer });
    document["security"] = json!([{ "key": [] }]);
    document["components"]["schemas"]["OfferFile"] = offer_file_schema();

    for (owner, member, keywords) in enum_members().into_iter().chain(limited_members()) {
        let pointer = format!("/components/schemas/{owner}/properties/{member}");
        let schema = document.pointer_mut(&pointer);
        add_keywords(schema.expect("a test builds the document"), keywords);
    }

    for route in entries.iter().map(|entry| entry.route) {
        let operation = &mut document["paths"][route.path][route.method.to_lowercase()];
        complete_operation(operation, route.method, route.path);
    }

    describe_offer_bodies(&mut document);
    simplify(document)
}

/// Describes the offer file in the bodies that publish an offer and that make a quote.
fn describe_offer_bodies(document: &mut Value) {
    let quote = &mut document["components"]["schemas"]["QuoteInput"];
    // The quote's own `name` may stand in for the file's, so only the other members are shared.
    quote["properties"]["file"]["properties"] = offer_file_schema()["properties"].take();

    let body = &mut document["paths"]["/v1/offers"]["post"]["requestBody"];
    body["content"]["application/json"]["schema"] =
        json!({ "$ref": "#/components/schemas/OfferFile" });
}

/// Adds an operation's headers, and the limits of the parameters in its URL.
fn complete_operation(operation: &mut Value, method: &str, path: &str) {
    let request_id = json!({
        "schema": { "type": "string" },
        "description": "The call's id in the gateway's log",
    });
    for status in ["200", "default"] {
        operation["responses"][status]["headers"][REQUEST_ID] = request_id.clone();
    }

    let Some(parameters) = operation["parameters"].as_array_mut() else {
        return;
    };
    for parameter in parameters.iter_mut() {
        let name = parameter["name"].as_str().unwrap_or_default();
        if let Some(keywords) = parameter_limits(name, path) {
            add_keywords(&mut parameter["schema"], keywords);
        }
    }

    if idempotency_key::applies_to(method, path) {
        parameters.push(idempotency_key_parameter());
    }
}

/// The keywords that limit the parameter with this name, in the route with this path.
fn parameter_limits(name: &str, path: &str) -> Option<Value> {
    let is_record = path.contains("/records/");

    Some(match name {
        "person" if is_record => string_matching(&format!("{PERSON_PATTERN}|{EVERYBODY}")),
        "person" => string_matching(PERSON_PATTERN),
        "kind" if is_record => string_matching(NAME_PATTERN),
        "id" if is_record => string_matching(ID_PATTERN),
        "category" => string_enum(Category::iter().map(Category::as_str).collect()),
        "from" => string_enum(vec!["customers", "markets"]),
        _ => return None,
    })
}

fn idempotency_key_parameter() -> Value {
    json!({
        "name": idempotency_key::HEADER,
        "in": "header",
        "schema": {
            "type": "string",
            "minLength": 1,
            "maxLength": idempotency_key::KEY_MAX_BYTES,
            "pattern": "^[ -~]+$",
        },
        "description": IDEMPOTENCY_KEY_DESCRIPTION,
    })
}

/// Copies the members of `keywords` into a schema.
fn add_keywords(schema: &mut Value, keywords: Value) {
    for (name, value) in keywords.as_object().into_iter().flatten() {
        schema[name] = value.clone();
    }
}

/// The schema of a string that matches this regular expression from start to end.
fn string_matching(regex: &str) -> Value {
    json!({ "type": "string", "pattern": format!("^({regex})$") })
}

fn enum_of<T: IntoEnumIterator + Into<&'static str>>() -> Value {
    let values: Vec<&'static str> = T::iter().map(Into::into).collect();
    json!({ "enum": values })
}

/// The name of a schema, one of its members, and the keywords to add to that member.
type MemberKeywords = (&'static str, &'static str, Value);

/// The members that hold one of a set of words.
fn enum_members() -> Vec<MemberKeywords> {
    vec![
        ("AskedJson", "state", enum_of::<AskDelivery>()),
        ("ClauseJson", "kept_by", enum_of::<Enforcement>()),
        ("CodeJson", "reach", enum_of::<CodeReach>()),
        ("CodeJson", "risk", enum_of::<CodeRisk>()),
        ("ErrorBody", "code", enum_of::<Code>()),
        (
            "ReceivedQuoteRequestJson",
            "category",
            enum_of::<Category>(),
        ),
        ("MessageJson", "state", enum_of::<MessageState>()),
        ("OfferPlaceJson", "state", enum_of::<OfferDelivery>()),
        ("OwnOfferJson", "state", enum_of::<OfferDelivery>()),
        ("OwnOfferJson", "ended", enum_of::<OfferEnding>()),
        ("PairingJson", "stage", enum_of::<PairingState>()),
        ("DeliveryJson", "state", enum_of::<Delivery>()),
        ("DeliveryJson", "because", enum_of::<DeliveryObstacle>()),
    ]
}

/// The members of requests whose size or form is limited.
fn limited_members() -> Vec<MemberKeywords> {
    let value = format!(
        "A string of {VALUE_MAX_BYTES} bytes at most, a number, a flag, or a flat list or map of \
         up to {ITEMS_PER_VALUE_MAX} of these."
    );
    let fields = json!({
        "additionalProperties": any_value(&value),
        "minProperties": 1,
        "maxProperties": FIELDS_PER_RECORD_MAX,
    });
    let path = string_matching(&format!("{NAME_PATTERN}/{ID_PATTERN}/{NAME_PATTERN}"));
    let text = |max_length: usize| json!({ "minLength": 1, "maxLength": max_length });
    let day = json!({ "format": "date" });
    let amount = json!({ "pattern": r"^[-+]?[0-9]{0,12}(\.[0-9]*)?$" });

    let mut all = vec![
        ("GatewayGiveRecord", "fields", fields),
        ("GatewayInvite", "customer", json!({ "minLength": 1 })),
        ("GatewayInvite", "account", json!({ "minLength": 1 })),
        (
            "GatewayUsed",
            "paths",
            json!({ "items": path, "minItems": 1, "maxItems": SELECTORS_MAX }),
        ),
        (
            "PartRecordJson",
            "record",
            string_matching(&format!("{NAME_PATTERN}/{ID_PATTERN}")),
        ),
        ("Invoice", "number", text(NUMBER_MAX_CHARS)),
        ("Invoice", "preceding_invoice", text(NUMBER_MAX_CHARS)),
        ("Invoice", "issue_date", day.clone()),
        ("Invoice", "due_date", day),
        ("Invoice", "currency", string_matching("[A-Z]{3}")),
        ("Invoice", "lines", json!({ "maxItems": LINES_MAX })),
        ("Invoice", "note", json!({ "maxLength": NOTE_MAX_CHARS })),
        (
            "Invoice",
            "original",
            json!({ "format": "byte", "maxLength": ORIGINAL_MAX_BYTES.div_ceil(3) * 4 }),
        ),
        ("InvoiceLine", "name", text(NAME_MAX_CHARS)),
    ];

    for member in ["vat_total", "total_with_vat", "paid_amount"] {
        all.push(("Invoice", member, amount.clone()));
    }
    for member in ["quantity", "net_amount", "vat_rate"] {
        all.push(("InvoiceLine", member, amount.clone()));
    }
    all
}

/// The schema of the file that `allod_finance::offer` reads.
fn offer_file_schema() -> Value {
    let bound = any_value("A number, which may be written as a string.");
    let scalar = any_value("A string, a number or a flag.");
    let answer = string_enum(ComputedAnswer::iter().map(ComputedAnswer::as_str).collect());
    let criterion = closed_object(
        &["answer"],
        json!({ "answer": answer, "min": bound, "max": bound, "is": scalar }),
    );

    let members = json!({
        "name": { "type": "string", "minLength": 1, "maxLength": NAME_MAX_BYTES },
        "category": string_enum(Category::iter().map(Category::as_str).collect()),
        "areas": offer_list(described_string(
            "A country such as FR, or a part of one such as FR-69."
        )),
        "valid": described_string(
            "A duration such as 30d, or a date, a year ahead at most. Without it, 30 days."
        ),
        "price": price_schema(),
        "requires": offer_list(criterion),
        "facts": {
            "type": "object",
            "additionalProperties": scalar,
            "description": "Each category has its own.",
        },
        "asks": offer_list(string_matching(&format!("{NAME_PATTERN}/{ID_PATTERN}/{NAME_PATTERN}"))),
        "purpose": string_enum(Purpose::all().collect()),
        "keeps": described_string("For how long `asks` are lent, such as 1y. Without it, 30 days."),
        "terms": offer_list(string_enum(PREDEFINED.map(|(code, _)| code).to_vec())),
    });
    closed_object(&["name", "category", "areas", "price"], members)
}

/// The schema of an offer's price, which has at least one amount.
fn price_schema() -> Value {
    let amount = any_value(
        "An amount with taxes, as a number or a string such as \"15.00\". It has up to six places, \
         is not negative, and is less than a billion.",
    );
    let days = offer_list(
        json!({ "type": "integer", "minimum": 1, "maximum": 7, "description": "1 is Monday." }),
    );
    let time = described_string("Such as 22:00.");
    let hours = string_enum(vec!["meter"]);
    let rate = closed_object(
        &["kwh"],
        json!({ "from": time, "to": time, "hours": hours, "days": days, "kwh": amount }),
    );

    let members = json!({
        "currency": string_matching("[A-Za-z]{3}"),
        "once": amount,
        "monthly": amount,
        "kwh": amount,
        "zone": described_string(
            "The time zone of the rates, such as Europe/Paris. Rates need it, and `kwh`."
        ),
        "rates": offer_list(rate),
    });
    let mut price = closed_object(&["currency"], members);
    price["description"] = "It needs at least one of `once`, `monthly` and `kwh`.".into();
    price
}

/// The schema of an object that may have no other members than these.
fn closed_object(required: &[&str], members: Value) -> Value {
    json!({
        "type": "object",
        "required": required,
        "properties": members,
        "additionalProperties": false,
    })
}

/// The schema of a list in an offer, whose items are limited in number.
fn offer_list(item: Value) -> Value {
    json!({ "type": "array", "items": item, "maxItems": OFFER_ITEMS_MAX })
}

fn string_enum(values: Vec<&str>) -> Value {
    json!({ "type": "string", "enum": values })
}

fn described_string(description: &str) -> Value {
    json!({ "type": "string", "description": description })
}

/// The schema of a value that may have several types. Generators make no working class of a list
/// of types, so only the description names them.
fn any_value(description: &str) -> Value {
    json!({ "description": description })
}
