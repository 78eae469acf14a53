//! The gateway's OpenAPI document, with the words of its states, the limits of its requests, and
//! its headers.
//!
//! The operations' types are shared with the control API, whose answers leave their words open.
//! What the gateway promises beyond them is added here, from the constants that enforce it.

use std::sync::Arc;

use allod_api::{
    AskDelivery, CodeReach, CodeRisk, Enforcement, OfferDelivery, OfferEnding, PairingState,
};
use allod_app::server::{
    ID_PATTERN, NAME_PATTERN,
    openapi::{OperationEntry, build_document},
};
use allod_formats::invoice::{
    LINES_MAX, NAME_MAX_CHARS, NOTE_MAX_CHARS, NUMBER_MAX_CHARS, ORIGINAL_MAX_BYTES,
};
use allod_protocol::{
    exchanges::threads::MessageState,
    model::{
        limits::{
            FIELDS_PER_RECORD_MAX, ITEMS_PER_VALUE_MAX, NAME_MAX_BYTES, OFFER_ITEMS_MAX,
            SELECTORS_MAX, VALUE_MAX_BYTES,
        },
        market::{Category, ComputedAnswer},
        purpose::Purpose,
        refusal::Code,
    },
    peer::petname::EVERYBODY,
    sharing::clauses::sets::PREDEFINED,
    step::command::{Delivery, DeliveryObstacle},
};
use serde_json::{Value, json};
use strum::IntoEnumIterator;

use super::access_log::REQUEST_ID;
use crate::idempotency_key;

const ABOUT: &str = "A company's programs call this with `Authorization: Bearer SECRET`. Each operation's tag is the \
                     scope that its key needs, where `read` stands for `read:PURPOSE`. A person is named by the whole \
                     `c-` id. Times are RFC 3339, UTC. A body has 1 MiB at most. Except in an invoice, `maxLength` \
                     counts the bytes of UTF-8. If the company has several shards, any gateway answers for all of \
                     them.";
const REFUSED: &str = "Why it was not done. 400 wrong usage, 401 no valid key, 403 the key lacks the scope or nothing \
                       is lent, 404 not found, 409 conflict, 413 too large, 500 failed, 503 try again after \
                       `Retry-After`, also if the customer's shard is down. For an `Idempotency-Key`: 409 the first \
                       call is under way, 410 it was carried out and its answer is gone, 422 it had another request, \
                       429 too many are remembered";
const REPEATING: &str = "A name for this call, such as a UUID. For 24 hours, repeating the call with the same name and \
                         the same API key does not carry it out again.";
const PERSON_PATTERN: &str = "c-[0-7][0-9a-hjkmnp-tv-z]{25}";

/// The document of these operations.
pub fn of(entries: &[Arc<OperationEntry>]) -> Value {
    let mut all = build_document(entries, "Allod's gateway", ABOUT, REFUSED);
    all["components"]["securitySchemes"] = json!({ "key": { "type": "http", "scheme": "bearer" } });
    all["security"] = json!([{ "key": [] }]);
    all["components"]["schemas"]["OfferFile"] = offer_file();
    for (owner, member, keywords) in states().into_iter().chain(limits()) {
        let schema = all.pointer_mut(&format!("/components/schemas/{owner}/properties/{member}"));
        add(schema.expect("a test builds the document"), keywords);
    }

    for route in entries.iter().map(|entry| entry.route) {
        complete(
            &mut all["paths"][route.path][route.method.to_lowercase()],
            route.method,
            route.path,
        );
    }

    let file = json!({ "$ref": "#/components/schemas/OfferFile" });
    let quote = &mut all["components"]["schemas"]["QuoteRequest"];
    // The quote's own `name` may stand in for the file's, so only the other members are shared.
    quote["properties"]["file"]["properties"] = offer_file()["properties"].take();
    quote["oneOf"] = [("price", "string"), ("file", "object")]
        .map(|(name, of)| json!({ "required": [name], "properties": { name: { "type": of } } }))
        .to_vec()
        .into();
    all["paths"]["/v1/offers"]["post"]["requestBody"]["content"]["application/json"]["schema"] =
        file;
    all
}

/// Adds the headers, and the limits of what stands in the URL.
fn complete(operation: &mut Value, method: &str, path: &str) {
    let id = json!({ "schema": { "type": "string" }, "description": "The call's id in the gateway's log" });
    for status in ["200", "default"] {
        operation["responses"][status]["headers"][REQUEST_ID] = id.clone();
    }
    let Some(parameters) = operation["parameters"].as_array_mut() else {
        return;
    };

    for parameter in parameters.iter_mut() {
        let or_empty = |words: &[&str]| {
            let words = [words, &[""]].concat();
            json!({ "enum": words })
        };
        let keywords = match (
            parameter["name"].as_str().unwrap_or_default(),
            path.contains("/records/"),
        ) {
            ("person", true) => pattern(&format!("{PERSON_PATTERN}|{EVERYBODY}")),
            ("person", false) => pattern(PERSON_PATTERN),
            ("kind", true) => pattern(NAME_PATTERN),
            ("id", true) => pattern(ID_PATTERN),
            ("category", _) => or_empty(&Vec::from_iter(Category::iter().map(Category::as_str))),
            ("from", _) => or_empty(&["customers", "markets"]),
            _ => continue,
        };
        add(&mut parameter["schema"], keywords);
    }

    if idempotency_key::counts_for(method, path) {
        let name = idempotency_key::HEADER;
        let most = idempotency_key::KEY_MAX_BYTES;
        let schema =
            json!({ "type": "string", "minLength": 1, "maxLength": most, "pattern": "^[ -~]+$" });
        parameters.push(
            json!({ "name": name, "in": "header", "schema": schema, "description": REPEATING }),
        );
    }
}

fn add(schema: &mut Value, keywords: Value) {
    for (name, value) in keywords.as_object().into_iter().flatten() {
        schema[name] = value.clone();
    }
    // A list of types means that `null` is one of them.
    if schema["type"].is_array()
        && let Some(Value::Array(words)) = schema.get_mut("enum")
    {
        words.push(Value::Null);
    }
}

fn pattern(whole: &str) -> Value {
    json!({ "type": "string", "pattern": format!("^({whole})$") })
}

fn enum_of<T: IntoEnumIterator + Into<&'static str>>() -> Value {
    let words: Vec<&'static str> = T::iter().map(Into::into).collect();
    json!({ "enum": words })
}

/// A schema, one of its members, and the keywords that this gets.
type Addition = (&'static str, &'static str, Value);

fn states() -> Vec<Addition> {
    vec![
        ("AskedJson", "state", enum_of::<AskDelivery>()),
        ("ClauseJson", "kept_by", enum_of::<Enforcement>()),
        ("CodeJson", "reach", enum_of::<CodeReach>()),
        ("CodeJson", "risk", enum_of::<CodeRisk>()),
        ("ErrorBody", "code", enum_of::<Code>()),
        ("IntentJson", "category", enum_of::<Category>()),
        ("MessageJson", "state", enum_of::<MessageState>()),
        ("OfferPlaceJson", "state", enum_of::<OfferDelivery>()),
        ("OwnOfferJson", "state", enum_of::<OfferDelivery>()),
        ("OwnOfferJson", "ended", enum_of::<OfferEnding>()),
        ("PairingJson", "stage", enum_of::<PairingState>()),
        ("ToldJson", "state", enum_of::<Delivery>()),
        ("ToldJson", "because", enum_of::<DeliveryObstacle>()),
    ]
}

fn limits() -> Vec<Addition> {
    let simple = json!({ "type": ["string", "number", "boolean"], "maxLength": VALUE_MAX_BYTES });
    let list = json!({ "type": "array", "items": simple, "maxItems": ITEMS_PER_VALUE_MAX });
    let map = json!({ "type": "object", "additionalProperties": simple, "maxProperties": ITEMS_PER_VALUE_MAX });
    let fields = json!({
        "propertyNames": pattern(NAME_PATTERN),
        "additionalProperties": { "anyOf": [simple, list, map] },
        "minProperties": 1,
        "maxProperties": FIELDS_PER_RECORD_MAX,
    });
    let path = pattern(&format!("{NAME_PATTERN}/{ID_PATTERN}/{NAME_PATTERN}"));
    let text = |most: usize| json!({ "minLength": 1, "maxLength": most });
    let day = json!({ "format": "date" });
    let amount = json!({ "pattern": r"^[-+]?[0-9]{0,12}(\.[0-9]*)?$" });

    let mut all = vec![
        ("GatewayGiveRecord", "fields", fields),
        ("GatewayInvite", "customer", json!({ "pattern": r"\S" })),
        (
            "GatewayUsed",
            "paths",
            json!({ "items": path, "minItems": 1, "maxItems": SELECTORS_MAX }),
        ),
        (
            "PartRecordJson",
            "record",
            pattern(&format!("{NAME_PATTERN}/{ID_PATTERN}")),
        ),
        (
            "PartRecordJson",
            "fields",
            json!({ "propertyNames": pattern(NAME_PATTERN) }),
        ),
        ("Invoice", "number", text(NUMBER_MAX_CHARS)),
        ("Invoice", "preceding_invoice", text(NUMBER_MAX_CHARS)),
        ("Invoice", "issue_date", day.clone()),
        ("Invoice", "due_date", day),
        ("Invoice", "currency", pattern("[A-Z]{3}")),
        ("Invoice", "lines", json!({ "maxItems": LINES_MAX })),
        ("Invoice", "note", json!({ "maxLength": NOTE_MAX_CHARS })),
        (
            "Invoice",
            "original",
            json!({ "format": "byte", "maxLength": ORIGINAL_MAX_BYTES.div_ceil(3) * 4 }),
        ),
        ("InvoiceLine", "name", text(NAME_MAX_CHARS)),
    ];

    all.extend(
        ["vat_total", "total_with_vat", "paid_amount"]
            .map(|member| ("Invoice", member, amount.clone())),
    );
    all.extend(
        ["quantity", "net_amount", "vat_rate"]
            .map(|member| ("InvoiceLine", member, amount.clone())),
    );
    all
}

/// What `allod_formats::offer` reads.
fn offer_file() -> Value {
    let object = |needed: &[&str], members: Value| {
        // No other member is allowed.
        json!({ "type": "object", "required": needed, "properties": members, "additionalProperties": false })
    };
    let list = |item: Value| {
        json!({
            "type": "array", "items": item, "maxItems": OFFER_ITEMS_MAX, "uniqueItems": true
        })
    };
    let word = |words: Vec<&str>| json!({ "type": "string", "enum": words });
    let text = |meaning: &str| json!({ "type": "string", "description": meaning });
    let amount = json!({
        "type": ["string", "number"],
        "minimum": 0,
        "exclusiveMaximum": 1_000_000_000,
        "description": "A decimal number with taxes and up to six places, such as \"15.00\".",
    });
    let days = list(
        json!({ "type": "integer", "minimum": 1, "maximum": 7, "description": "1 is Monday." }),
    );
    let time = text("Such as 22:00.");
    let hours = word(vec!["meter"]);
    let rate = object(
        &["kwh"],
        json!({ "from": time, "to": time, "hours": hours, "days": days, "kwh": amount }),
    );

    let price = json!({
        "currency": pattern("[A-Za-z]{3}"),
        "once": amount,
        "monthly": amount,
        "kwh": amount,
        "zone": text("The time zone of the rates, such as Europe/Paris. Rates need it, and `kwh`."),
        "rates": list(rate),
    });
    let mut price = object(&["currency"], price);
    price["anyOf"] = ["once", "monthly", "kwh"]
        .iter()
        .map(|member| json!({ "required": [member] }))
        .collect();
    let bound = json!({ "type": ["string", "number"] });
    let is = json!({ "type": ["string", "number", "boolean"] });
    let answer = word(ComputedAnswer::iter().map(ComputedAnswer::as_str).collect());
    let criterion = object(
        &["answer"],
        json!({ "answer": answer, "min": bound, "max": bound, "is": is }),
    );

    let members = json!({
        "name": { "type": "string", "minLength": 1, "maxLength": NAME_MAX_BYTES },
        "category": word(Category::iter().map(Category::as_str).collect()),
        "areas": list(text("A country such as FR, or a part of one such as FR-69.")),
        "valid": text("A duration such as 30d, or a date, a year ahead at most. Without it, 30 days."),
        "price": price,
        "requires": list(criterion),
        "facts": { "type": "object", "additionalProperties": is, "description": "Each category has its own." },
        "asks": list(pattern(&format!("{NAME_PATTERN}/{ID_PATTERN}/{NAME_PATTERN}"))),
        "purpose": word(Purpose::all().collect()),
        "keeps": text("For how long `asks` are lent, such as 1y. Without it, 30 days."),
        "terms": list(word(PREDEFINED.map(|(code, _)| code).to_vec())),
    });
    object(&["name", "category", "areas", "price"], members)
}
