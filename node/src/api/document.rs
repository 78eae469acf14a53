//! Completes the OpenAPI document with the rules for what a request may hold.
//!
//! A name means the same in every request, so each rule is stated once here. The readers in `input` and the engine enforce them.

use std::{collections::BTreeSet, sync::Arc};

use allod_protocol::{
    limits::{INVITATION_LIFETIME_MAX, LEASE_MAX, LEASE_MIN, PETNAME_MAX_BYTES, SELECTORS_MAX, TEXT_MAX_BYTES},
    purpose::Purpose,
    value::Type,
};
use axum::{
    Router,
    extract::{MatchedPath, Request, State},
    middleware,
};
use serde_json::{Value, json};
use utoipa::openapi::OpenApi;

use super::{
    Api, Routes,
    input::{Parameters, bad_parameter},
};
use crate::{
    daemon::limits::{PAGE_MAX, PASSPHRASE_MAX_BYTES},
    failure::Failure,
};

const NAME: &str = "[a-z][a-z0-9_.-]{0,63}";
const ID: &str = r"[^/*=\s\x00-\x1f\x7f-\x9f]{1,128}";

const REFUSED: &str = "Why it was not done. 400 wrong usage or unusable content, 403 refused, 404 not found, 409 conflict, \
                       413 too large, 423 locked, 500 failed or damaged, 504 no live answer";

/// The rule for a member of the type `owner`, or for a parameter of the route `owner`.
fn rule(owner: &str, name: &str) -> Value {
    let text = |pattern: String| json!({ "pattern": format!("^{pattern}$") });
    let selectors = |least: usize| {
        let item = json!({ "type": "string", "pattern": format!(r"^{NAME}/(\*|{ID})/{NAME}$") });
        let unique = ["GrantRequest", "PreviewRequest", "AskRequest"].contains(&owner);
        json!({ "items": item, "minItems": least, "maxItems": SELECTORS_MAX, "uniqueItems": unique })
    };
    let path = format!("^{NAME}/{ID}(/{NAME})?$");
    match (owner, name) {
        ("/v1/search" | "/v1/latest" | "/v1/kinds/{kind}", "limit") => json!({}),
        (_, "limit") => json!({ "minimum": 1, "maximum": PAGE_MAX }),
        (_, "until" | "since") => json!({ "format": "date-time" }),
        ("AskRequest", "mode") => json!({ "enum": ["follow", "once", "reference"] }),
        (_, "mode") => json!({ "enum": ["follow", "once", "reference", "give"] }),
        (_, "purpose") => json!({ "enum": Vec::from_iter(Purpose::all()) }),
        (_, "reason" | "benefit") => json!({ "maxLength": TEXT_MAX_BYTES }),
        ("GrantRequest" | "PreviewRequest", "selectors") | (_, "only") => selectors(1),
        (_, "selectors" | "optional") => selectors(0),
        (_, "lease_s") => json!({ "minimum": LEASE_MIN.as_secs(), "maximum": LEASE_MAX.as_secs() }),
        (_, "expires_s") => json!({ "minimum": 1, "maximum": INVITATION_LIFETIME_MAX.as_secs() }),
        ("/v1/fields", "path") => json!({ "minItems": 1, "items": { "type": "string", "pattern": path } }),
        ("/v1/history" | "/v1/access", "path") => text(format!("{NAME}/{ID}/{NAME}")),
        (_, "path") => json!({ "pattern": path }),
        (_, "prefix") => text(format!("{NAME}(/{ID})?")),
        ("/v1/import" | "/v1/export", "kind") => text(NAME.to_owned()),
        ("/v1/records" | "/v1/export", "after") => text(format!("{NAME}/{ID}")),
        ("/v1/changes", "after") => json!({ "format": "uint64", "maximum": u64::MAX }),
        (_, "q") => json!({ "minLength": 1 }),
        ("/v1/grants", "direction") => json!({ "enum": ["given", "held"] }),
        (_, "direction") => json!({ "enum": ["in", "out"] }),
        (_, "seen") => json!({ "enum": ["open", "comparing", "waiting", "paired", "ended"] }),
        ("SetItemJson", "type") => json!({ "enum": Vec::from_iter(Type::ALL.iter().map(|each| each.as_str())) }),
        ("SetItemJson", "bytes") => json!({ "format": "byte" }),
        ("RenameRequest", "to") | ("AcceptRequest", "name") => {
            json!({ "minLength": 1, "maxLength": PETNAME_MAX_BYTES, "pattern": r"^[^/\x00-\x1f]+$" })
        }
        ("PassphraseRequest", "new") => {
            json!({ "minLength": 1, "maxLength": PASSPHRASE_MAX_BYTES, "pattern": r"^[^\r\n]+$" })
        }
        _ => json!({}),
    }
}

/// Adds the rules that concern several members of a request together.
fn combine(request: &mut Value, owner: &str) {
    let has = |name: &str| json!({ "required": [name], "properties": { name: { "not": { "type": "null" } } } });
    match owner {
        "UnlockRequest" => request["not"] = json!({ "allOf": [has("passphrase"), has("phrase")] }),
        "PassphraseRequest" => request["not"] = json!({ "allOf": [has("old"), has("phrase")] }),
        "SetItemJson" => {
            request["properties"]["text"] = json!({ "description": "Another name for `value`." });
            request["not"] = json!({ "required": ["value", "text"] });
            let contents = ["value", "text", "bytes"].map(has);
            let writes = json!({ "oneOf": contents, "properties": { "path": rule("/v1/history", "path") } });
            let only_about =
                json!({ "allOf": [has("about")], "not": { "anyOf": [{ "anyOf": contents }, has("type")] } });
            request["anyOf"] = json!([writes, only_about]);
        }
        _ => {}
    }
}

fn constrain(schema: &mut Value, owner: &str, name: &str) {
    let Value::Object(rule) = rule(owner, name) else { return };
    rule.into_iter().for_each(|(key, value)| schema[key] = value);
    // A list of types means that `null` is one of them.
    if schema["type"].is_array()
        && let Some(Value::Array(words)) = schema.get_mut("enum")
    {
        words.push(Value::Null);
    }
}

fn members<'a>(parent: &'a mut Value, pointer: &str) -> impl Iterator<Item = (&'a String, &'a mut Value)> {
    parent.pointer_mut(pointer).and_then(Value::as_object_mut).into_iter().flatten()
}

/// Lists all of these routes under one tag.
pub(crate) fn tagged(tag: &str, mut routes: Routes) -> Routes {
    let paths = routes.get_openapi_mut().paths.paths.values_mut();
    for operation in paths.flat_map(|path| [&mut path.get, &mut path.post, &mut path.delete]).flatten() {
        operation.tags = Some(vec![tag.to_owned()]);
    }
    routes
}

/// Refuses each query parameter that the document does not list for its route.
pub(crate) fn enforced(router: Router<Api>, mut document: Value) -> Router<Api> {
    let mut known = BTreeSet::new();
    for (route, methods) in members(&mut document, "/paths") {
        for (method, operation) in members(methods, "") {
            let listed = operation["parameters"].as_array().into_iter().flatten().filter(|one| one["in"] == "query");
            let names = listed.filter_map(|one| one["name"].as_str());
            known.extend(names.map(|name| format!("{} {route}?{name}", method.to_uppercase())));
        }
    }
    router.route_layer(middleware::map_request_with_state(Arc::new(known), only_known))
}

async fn only_known(
    State(known): State<Arc<BTreeSet<String>>>,
    route: MatchedPath,
    Parameters(given): Parameters,
    request: Request,
) -> Result<Request, Failure> {
    match given.iter().find(|(name, _)| !known.contains(&format!("{} {}?{name}", request.method(), route.as_str()))) {
        Some((name, _)) => Err(bad_parameter(name, "is none of this route's")),
        None => Ok(request),
    }
}

/// The document that the handlers describe, with the rules above, the parameters in its paths, and the refusal that any route may give.
pub(crate) fn completed(openapi: &OpenApi) -> Value {
    let mut document = json!(openapi);
    let mut may_be_empty = Vec::new();
    // Only the types of requests refuse unknown members.
    let schemas = members(&mut document, "/components/schemas");
    for (owner, request) in schemas.filter(|(_, schema)| schema["additionalProperties"] == false) {
        members(request, "/properties").for_each(|(name, schema)| constrain(schema, owner, name));
        combine(request, owner);
        if request.get("required").is_none() {
            may_be_empty.push(json!({ "$ref": format!("#/components/schemas/{owner}") }));
        }
    }
    for (route, methods) in members(&mut document, "/paths") {
        for (_, operation) in members(methods, "") {
            if let Some(name) = route.split(['{', '}']).nth(1) {
                let schema = json!({ "type": "string", "minLength": 1 });
                let part = json!({ "name": name, "in": "path", "required": true, "schema": schema });
                let others = operation["parameters"].as_array().cloned().unwrap_or_default();
                operation["parameters"] = [vec![part], others].concat().into();
            }
            for parameter in operation.get_mut("parameters").and_then(Value::as_array_mut).into_iter().flatten() {
                let name = parameter["name"].as_str().unwrap_or_default().to_owned();
                constrain(&mut parameter["schema"], route, &name);
                if parameter["in"] == "query"
                    && parameter["required"] != true
                    && parameter["schema"]["type"] == "string"
                {
                    // An empty text counts as none.
                    parameter["schema"] = json!({ "anyOf": [parameter["schema"], { "const": "" }] });
                }
            }
            if let Some(body) = operation.get_mut("requestBody")
                && may_be_empty.contains(&body["content"]["application/json"]["schema"])
            {
                body["required"] = false.into();
            }
            let responses = &mut operation["responses"];
            if responses["200"]["description"].as_str().is_none_or(str::is_empty) {
                responses["200"]["description"] = "Done".into();
            }
            let error = json!({ "application/json": { "schema": { "$ref": "#/components/schemas/Error" } } });
            responses["default"] = json!({ "description": REFUSED, "content": error });
        }
    }
    document
}
