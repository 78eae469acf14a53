//! Makes the OpenAPI document of the operations.

use std::sync::Arc;

use allod_api::{ErrorJson, Operation, Route, SchemaSource};
use serde::Serialize;
use serde_json::{Map, Value, json};
use utoipa::ToSchema;

use super::{
    constraints::{add_cross_field_constraints, add_field_constraints},
    keyword::{Keyword::*, schema_of},
};

/// What the statuses of the control API's refusals mean.
pub const REFUSED: &str = "Why it was not done. 400 wrong usage or unusable content, \
    403 refused, 404 not found, 409 conflict, 413 too large, 423 locked, \
    500 failed or damaged, 504 no live answer";

/// The members of the object at this JSON pointer. There are none if it is no object.
fn members_mut<'a>(
    parent: &'a mut Value,
    pointer: &str,
) -> impl Iterator<Item = (&'a String, &'a mut Value)> {
    parent
        .pointer_mut(pointer)
        .and_then(Value::as_object_mut)
        .into_iter()
        .flatten()
}

/// A type's name and schema, and the schemas that it refers to.
struct TypeSchemas {
    name: String,
    own: Value,
    referenced: Map<String, Value>,
    /// A generic type has one name for all its uses, and a type such as JSON's value needs none.
    is_inline: bool,
}

impl TypeSchemas {
    fn new(described: SchemaSource) -> Self {
        let (own, named) = described.schemas();
        let path = described.path;
        let is_inline = path.contains('<') || !path.starts_with("allod");
        Self {
            name: described.name(),
            own,
            referenced: named,
            is_inline,
        }
    }

    /// Adds these schemas to the document's `schemas`. Returns the schema to use where the type
    /// occurs: a `$ref`, or the type's own schema if it is inlined.
    fn add_to(self, schemas: &mut Value) -> Value {
        for (name, schema) in self.referenced {
            schemas[name] = schema;
        }
        if self.is_inline {
            return self.own;
        }
        schemas[&self.name] = self.own;
        schema_of([Ref(format!("#/components/schemas/{}", self.name))])
    }
}

/// The schema that this one refers to, or else this one.
fn resolve_ref<'s>(schema: &'s Value, schemas: &'s Value) -> &'s Value {
    let Some(reference) = schema["$ref"].as_str() else {
        return schema;
    };
    let name = reference.rsplit('/').next().unwrap_or_default();
    &schemas[name]
}

/// A field of an operation that travels in the query.
pub(super) struct QueryField {
    pub name: String,
    pub schema: Value,
    pub is_required: bool,
}

impl QueryField {
    /// Describes the property `name` of the schema `request` as a query parameter. A query has no
    /// `null`, so an optional field gets the schema of its value.
    fn new(name: &str, request: &Value, schemas: &Value) -> Self {
        let declared = &request["properties"][name];
        let mut cases = declared["oneOf"].as_array().into_iter().flatten();
        let declared = cases
            .find(|case| case["type"] != "null")
            .unwrap_or(declared);

        let mut schema = resolve_ref(declared, schemas).clone();
        if let Some(description) = declared.get("description") {
            schema["description"] = description.clone();
        }
        if let Some(first) = schema["type"].get(0) {
            schema["type"] = first.clone();
        }

        let is_required = request["required"]
            .as_array()
            .is_some_and(|names| names.contains(&name.into()));
        Self {
            name: name.to_owned(),
            schema,
            is_required,
        }
    }
}

/// What the document and the reader of requests know about one operation.
pub struct OperationEntry {
    pub route: Route,
    pub(super) query: Vec<QueryField>,
    pub(super) has_body: bool,
    tag: &'static str,
    pub(super) handler: &'static str,
    request: SchemaSource,
    answer: SchemaSource,
}

impl OperationEntry {
    pub(super) fn for_operation<O: Operation>(tag: &'static str, handler: &'static str) -> Self {
        // A phone serves no document, so its download leaves out the schemas of answers.
        let answer = if cfg!(target_arch = "wasm32") {
            SchemaSource::of::<Value>()
        } else {
            SchemaSource::of::<O::Answer>()
        };
        Self::new(O::ROUTE, tag, handler, SchemaSource::of::<O>(), answer)
    }

    /// Builds an entry from the schema of the request's type. Its fields are query parameters if
    /// the route has a query, and else the members of a JSON body.
    fn new(
        route: Route,
        tag: &'static str,
        handler: &'static str,
        request: SchemaSource,
        answer: SchemaSource,
    ) -> Self {
        let mut schemas = Value::Null;
        let reference = TypeSchemas::new(request).add_to(&mut schemas);
        let schema = resolve_ref(&reference, &schemas);
        let properties = schema["properties"].as_object().into_iter().flatten();
        let fields: Vec<_> = properties
            .map(|(name, _)| QueryField::new(name, schema, &schemas))
            .collect();

        let has_body = !route.has_query() && !fields.is_empty();
        Self {
            route,
            query: if has_body { Vec::new() } else { fields },
            has_body,
            tag,
            handler,
            request,
            answer,
        }
    }

    /// Whether its query may have a parameter of this name.
    pub(super) fn has_parameter(&self, name: &str) -> bool {
        let is_part = self.route.parts.contains(&name) && !self.route.has_segment(name);
        is_part || self.query.iter().any(|field| field.name == name)
    }

    /// The operation's object in the document. The schemas that it names are added to `schemas`.
    fn to_openapi(&self, schemas: &mut Value) -> Value {
        let request = TypeSchemas::new(self.request);
        let answer = TypeSchemas::new(self.answer);
        let route = self.route;
        let mut operation = json!({
        "tags": [self.tag],
        "summary": request.own["description"].as_str().unwrap_or_default(),
                "operationId": self.handler.rsplit(':').next().map(str::trim),
                "parameters": self.parameters(&request.name),
                "responses": { "200": { "description": route.answer } },
            });

        let response = &mut operation["responses"]["200"];
        response["content"][route.media_type]["schema"] = answer.add_to(schemas);
        for (name, kind, meaning) in route.answer_headers {
            response["headers"][name] =
                json!({ "schema": { "type": kind }, "description": meaning });
        }

        if route.is_upload {
            operation["requestBody"] = upload_request_body();
        } else if self.has_body {
            operation["requestBody"] = json_request_body(request, schemas);
        }
        operation
    }

    /// The parameters in the path, the headers and the query. `owner` is the name of the request's
    /// type.
    fn parameters(&self, owner: &str) -> Vec<Parameter<'_>> {
        let mut parameters = Vec::new();
        for name in self.route.parts {
            let location = if self.route.has_segment(name) {
                Location::Path
            } else {
                Location::Query
            };
            let schema = schema_of([Type("string"), MinLength(1)]);
            let is_required = true;
            parameters.push(Parameter::new(owner, name, location, is_required, schema));
        }
        for &(name, is_required, meaning) in self.route.headers {
            let schema = schema_of([Type("string"), Description(meaning)]);
            parameters.push(Parameter::new(
                owner,
                name,
                Location::Header,
                is_required,
                schema,
            ));
        }
        for field in &self.query {
            let schema = field.schema.clone();
            parameters.push(Parameter::new(
                owner,
                &field.name,
                Location::Query,
                field.is_required,
                schema,
            ));
        }

        if owner == allod_api::ShowAccess::name() {
            return vec![join_into_object(parameters, owner)];
        }
        parameters
    }
}

/// The `requestBody` of an operation that takes JSON. The schemas that it names are added to
/// `schemas`.
fn json_request_body(mut request: TypeSchemas, schemas: &mut Value) -> Value {
    // A request whose only field is `body` has that field's type as its whole body.
    let whole_body = match request.own["properties"].as_object() {
        Some(fields) if fields.len() == 1 => fields.get("body").cloned(),
        _ => None,
    };
    request.is_inline = whole_body.is_some();
    let owner = request.name.clone();
    let reference = request.add_to(schemas);
    let schema = whole_body.unwrap_or(reference);

    let mut body = resolve_ref(&schema, schemas).clone();
    add_cross_field_constraints(&mut body, &owner);
    let is_required = body.get("required").is_some() || body["additionalProperties"] != false;
    json!({ "content": { "application/json": { "schema": schema } }, "required": is_required })
}

/// The document of these operations. `refused` describes the error response that all of them have.
pub fn build_document(
    entries: &[Arc<OperationEntry>],
    title: &str,
    description: &str,
    refused: &str,
) -> Value {
    let mut paths = Value::Null;
    let mut schemas = Value::Null;
    let schema = TypeSchemas::new(SchemaSource::of::<ErrorJson>()).add_to(&mut schemas);
    let error =
        json!({ "description": refused, "content": { "application/json": { "schema": schema } } });
    for entry in entries {
        let mut operation = entry.to_openapi(&mut schemas);
        operation["responses"]["default"] = error.clone();
        paths[entry.route.path][entry.route.method.to_lowercase()] = operation;
    }

    for (owner, request) in members_mut(&mut schemas, "") {
        // Only the types of requests refuse unknown members.
        if request["additionalProperties"] != false {
            continue;
        }
        for (name, schema) in members_mut(request, "/properties") {
            add_field_constraints(schema, owner, name);
        }
        add_cross_field_constraints(request, owner);
    }

    for section in [&mut paths, &mut schemas] {
        if let Some(section) = section.as_object_mut() {
            section.sort_keys();
        }
    }
    json!({
    "openapi": "3.1.0",
    "info": {
        "title": title,
        "description": description,
        "version": env!("CARGO_PKG_VERSION"),
    },
    "paths": paths,
        "components": { "schemas": schemas },
    })
}

/// The body of an operation that takes the bytes of a file.
fn upload_request_body() -> Value {
    let schema = schema_of([Type("string"), Format("binary")]);
    json!({ "content": { "application/octet-stream": { "schema": schema } }, "required": true })
}

#[derive(Serialize)]
struct Parameter<'e> {
    name: &'e str,
    r#in: Location,
    required: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    explode: Option<bool>,
    schema: Value,
    #[serde(skip_serializing_if = "Option::is_none")]
    description: Option<Value>,
}

impl<'e> Parameter<'e> {
    /// A parameter of the operation `owner`, with the constraints that go with its name.
    fn new(
        owner: &str,
        name: &'e str,
        location: Location,
        required: bool,
        mut schema: Value,
    ) -> Self {
        add_field_constraints(&mut schema, owner, name);
        let description = schema
            .as_object_mut()
            .and_then(|schema| schema.remove("description"));
        if location == Location::Query && !required && schema["type"] == "string" {
            // An empty text counts as none.
            schema = schema_of([AnyOf(vec![schema, schema_of([Const("".into())])])]);
        }

        Self {
            name,
            r#in: location,
            required,
            explode: None,
            schema,
            description,
        }
    }
}

#[derive(PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Location {
    Path,
    Header,
    Query,
}

/// Joins the query parameters of the operation `owner` into one exploded object parameter. OpenAPI
/// can state a rule between query parameters only if they are the members of one object.
fn join_into_object<'e>(parameters: Vec<Parameter<'e>>, owner: &str) -> Parameter<'e> {
    let members = parameters
        .into_iter()
        .map(|parameter| (parameter.name, parameter.schema))
        .collect();
    let mut schema = schema_of([
        Type("object"),
        Properties(members),
        AdditionalProperties(false),
    ]);
    add_cross_field_constraints(&mut schema, owner);
    Parameter {
        name: "of",
        r#in: Location::Query,
        required: true,
        explode: Some(true),
        schema,
        description: None,
    }
}
