//! Makes the OpenAPI document of the operations.
//!
//! [`draft_document`] gathers the schemas as the types declare them, and [`simplify`] rewrites them
//! into the form that is served.

pub mod simplify;

use std::sync::Arc;

use allod_api::{ErrorJson, Operation, Route, SchemaSource};
use serde::Serialize;
use serde_json::{Map, Value, json};

pub use self::simplify::simplify;
use super::{
    constraints::{add_field_constraints, add_member_constraints},
    keyword::{Keyword::*, schema_of},
};

/// What the statuses of the control API's refusals mean.
pub const REFUSED: &str = "Why it was not done. 400 wrong usage or unusable content, \
    403 refused, 404 not found, 409 conflict, 413 too large, 423 locked, \
    500 failed or damaged, 504 no live answer";

/// What the document says about an operation that is not stable.
const UNSTABLE: &str = "Unstable: any later version may change or remove this operation.";

/// A type's name and schema, and the schemas that it refers to.
struct TypeSchemas {
    name: String,
    own: Value,
    referenced: Map<String, Value>,
    /// A type such as JSON's value needs no name.
    is_inline: bool,
}

impl TypeSchemas {
    fn new(described: SchemaSource) -> Self {
        let (own, referenced) = described.schemas();
        let mut schemas = Self {
            name: described.name(),
            own,
            referenced,
            is_inline: !described.path.starts_with("allod"),
        };
        if let Some((_, item_path)) = described.path.split_once('<') {
            schemas.name_listing(item_path.trim_end_matches('>'));
        }
        schemas
    }

    /// Names a page of a listing after the type of its items, and gives those a schema of their
    /// own. A generic type has one name for all its uses, and a generator would make others up.
    fn name_listing(&mut self, item_path: &str) {
        let item = self.own.pointer_mut("/properties/items/items");
        let Some(item) = item.filter(|_| item_path.starts_with("allod")) else {
            self.is_inline = true;
            return;
        };

        let item_name = item_path.rsplit(':').next().unwrap_or_default();
        let schema = std::mem::replace(item, reference_to(item_name));
        self.referenced.insert(item_name.to_owned(), schema);
        self.name.insert_str(0, item_name);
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
        reference_to(&self.name)
    }
}

fn reference_to(name: &str) -> Value {
    schema_of([Ref(format!("#/components/schemas/{name}"))])
}

/// The name of the schema that this one refers to, if it is a reference.
fn referenced_name(schema: &Value) -> Option<&str> {
    schema["$ref"].as_str()?.rsplit('/').next()
}

/// The schema that this one refers to, or else this one.
fn resolve_ref<'s>(schema: &'s Value, schemas: &'s Value) -> &'s Value {
    referenced_name(schema).map_or(schema, |name| &schemas[name])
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
        let request = SchemaSource::of::<O>;
        if !cfg!(target_arch = "wasm32") {
            let answer = SchemaSource::of::<O::Answer>();
            return Self::new(O::ROUTE, tag, handler, request(), answer);
        }

        // A phone serves no document, so its download has only the schemas that reading a query
        // needs. A request without fields accepts the empty object that the page sends.
        let any = SchemaSource::of::<Value>();
        if const { O::ROUTE.has_query() } {
            Self::new(O::ROUTE, tag, handler, request(), any)
        } else {
            Self {
                has_body: true,
                ..Self::new(O::ROUTE, tag, handler, any, any)
            }
        }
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
            "operationId": operation_id(&request.name),
            "x-stability": if route.is_stable { "stable" } else { "unstable" },
            "parameters": self.parameters(&request.name),
            "responses": { "200": { "description": route.answer } },
        });
        if !route.is_stable {
            operation["description"] = UNSTABLE.into();
        }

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
        parameters
    }
}

/// The name of an operation's method in a generated client: that of its type, in snake case. The
/// gateway has a document of its own, so its operations need no prefix.
fn operation_id(type_name: &str) -> String {
    let mut id = String::new();
    for letter in type_name.trim_start_matches("Gateway").chars() {
        if letter.is_ascii_uppercase() && !id.is_empty() {
            id.push('_');
        }
        id.push(letter.to_ascii_lowercase());
    }
    id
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
    add_member_constraints(&mut body, &owner);
    let is_required = body.get("required").is_some() || body["additionalProperties"] != false;
    json!({ "content": { "application/json": { "schema": schema } }, "required": is_required })
}

/// The document of these operations, which still needs [`simplify`]. `refused` describes the error
/// response that all of them have.
pub fn draft_document(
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

    for (owner, schema) in schemas.as_object_mut().into_iter().flatten() {
        // Only the types of requests refuse unknown members.
        if schema["additionalProperties"] == false {
            add_member_constraints(schema, owner);
        }
    }

    if let Some(paths) = paths.as_object_mut() {
        paths.sort_keys();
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
        Self {
            name,
            r#in: location,
            required,
            schema,
            description,
        }
    }
}

#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
enum Location {
    Path,
    Header,
    Query,
}
