//! Completes the OpenAPI document of the handlers, and refuses query parameters that it does not list.

use std::{collections::BTreeSet, sync::Arc};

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
    rules::{combine, constrain},
};

/// What the statuses of the control API's refusals mean.
pub(crate) const REFUSED: &str = "Why it was not done. 400 wrong usage or unusable content, 403 refused, 404 not \
                                  found, 409 conflict, 413 too large, 423 locked, 500 failed or damaged, 504 no live \
                                  answer";

fn members<'a>(parent: &'a mut Value, pointer: &str) -> impl Iterator<Item = (&'a String, &'a mut Value)> {
    parent.pointer_mut(pointer).and_then(Value::as_object_mut).into_iter().flatten()
}

pub(crate) fn tagged(tag: &str, mut routes: Routes) -> Routes {
    let paths = routes.get_openapi_mut().paths.paths.values_mut();
    for operation in paths.flat_map(|path| [&mut path.get, &mut path.post, &mut path.put, &mut path.delete]).flatten() {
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
            let names = listed.flat_map(|one| match one["schema"]["properties"].as_object() {
                Some(joined) => joined.keys().map(String::as_str).collect(),
                None => Vec::from_iter(one["name"].as_str()),
            });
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
) -> Result<Request, super::ApiError> {
    let method = if request.method() == "HEAD" { "GET" } else { request.method().as_str() };
    match given.iter().find(|(name, _)| !known.contains(&format!("{method} {}?{name}", route.as_str()))) {
        Some((name, _)) => Err(bad_parameter(name, "is none of this route's").into()),
        None => Ok(request),
    }
}

/// Adds the request rules, the path parameters and the default error response to the handlers' document. `refused`
/// describes that response.
pub(crate) fn completed(openapi: &OpenApi, refused: &str) -> Value {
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
            for name in route.rsplit(['{', '}']).skip(1).step_by(2) {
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
            if route == "/v1/access" {
                join_parameters(&mut operation["parameters"], route);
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
            responses["default"] = json!({ "description": refused, "content": error });
        }
    }
    document
}

/// OpenAPI can state a rule between query parameters only if they are the members of one object.
fn join_parameters(parameters: &mut Value, route: &str) {
    let each = parameters.as_array().into_iter().flatten();
    let members: Value = each.filter_map(|one| Some((one["name"].as_str()?, one["schema"].clone()))).collect();
    let mut schema = json!({ "type": "object", "properties": members, "additionalProperties": false });
    combine(&mut schema, route);
    *parameters = json!([{ "name": "of", "in": "query", "required": true, "explode": true, "schema": schema }]);
}
