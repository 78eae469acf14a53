//! The OpenAPI documents that a node serves: what they promise, and that generators can use them.
//!
//! The rules are cheap guards. The group `clients` of `cargo xtask full` runs a real generator.

use std::{collections::BTreeSet, fs, time::Duration};

use allod_harness::{
    Engine, Node, World,
    control::{HEADERS, request},
    http::Client,
    pair, root,
};
use serde_json::{Value, json};

const PATIENCE: Duration = Duration::from_secs(100);
/// The keywords that any schema may have.
const KEYWORDS: &str = "$ref oneOf type format description properties required items \
    additionalProperties x-extensible-enum";
/// The keywords that only the schema of a request may have.
const LIMITS: &str = "minimum maximum minLength maxLength pattern minItems maxItems \
    minProperties maxProperties";

/// A running company, and the `HOST:PORT` of its gateway.
fn shop_with_gateway(world: &World) -> (Node, String) {
    let mut shop = world.home("shop", "company");
    shop.run_with = vec!["--gateway".to_owned(), "127.0.0.1:0".to_owned()];
    let ready = shop.start();
    let address = ready["gateway"].as_str().unwrap().replace("http://", "");
    (shop, address)
}

/// The stable control API, the gateway and the whole control API, as a node describes them.
fn served_documents() -> [Value; 3] {
    let world = World::new(Engine::Sled);
    let (shop, gateway) = shop_with_gateway(&world);
    let gateway = Client::tcp(&gateway, PATIENCE).unwrap();
    [
        request(&shop, "GET", "/v1/openapi-stable.json", ""),
        gateway.call("GET /v1/openapi.json", HEADERS, "").unwrap(),
        request(&shop, "GET", "/v1/openapi.json", ""),
    ]
    .map(|response| response.json())
}

fn members(object: &Value) -> impl Iterator<Item = (&String, &Value)> {
    object.as_object().into_iter().flatten()
}

fn operations(document: &Value) -> impl Iterator<Item = &Value> {
    members(&document["paths"]).flat_map(|(_, methods)| members(methods).map(|(_, one)| one))
}

#[test]
fn the_book_keeps_both_stable_documents_as_they_are_served() {
    let [control, gateway, _] = served_documents();
    let is_writing = std::env::var_os("ALLOD_GOLDENS").is_some_and(|value| value == "write");
    for (name, document) in [("control", control), ("gateway", gateway)] {
        let file = root().join(format!("docs/reference/openapi/{name}.json"));
        let served = format!("{document:#}\n");
        if is_writing {
            fs::write(&file, &served).unwrap();
        }
        assert!(
            fs::read_to_string(&file).unwrap() == served,
            "The promise in {} has changed. It may only grow, so read the diff.\n\
             try: ALLOD_GOLDENS=write cargo test --test end_to_end openapi",
            file.display()
        );
    }
}

#[test]
fn the_whole_document_marks_each_operation_that_the_stable_one_lacks() {
    let [stable, _, whole] = served_documents();
    let promised = Vec::from_iter(operations(&stable).map(|one| &one["operationId"]));
    for operation in operations(&whole) {
        let name = &operation["operationId"];
        let description = operation["description"].as_str().unwrap_or_default();
        if promised.contains(&name) {
            assert_eq!(operation["x-stability"], "stable", "{name}");
        } else {
            assert_eq!(operation["x-stability"], "unstable", "{name}");
            assert!(description.starts_with("Unstable"), "{name}");
        }
    }
    assert!(operations(&whole).count() > 2 * promised.len());
}

#[test]
fn each_document_has_only_the_forms_that_generators_handle() {
    for document in served_documents() {
        let faults = Vec::from_iter(faults_of(&document));
        assert!(faults.is_empty(), "{}", faults.join("\n"));
    }
}

#[test]
fn each_form_that_breaks_a_generated_client_is_found() {
    let open = json!({ "type": "object", "properties": {}, "additionalProperties": true });
    let faults = |request: &Value, answer: &Value| {
        let content = |schema| json!({ "content": { "application/json": { "schema": schema } } });
        let operation =
            json!({ "requestBody": content(request), "responses": { "200": content(answer) } });
        faults_of(&json!({ "paths": { "/": { "post": operation } } })).len()
    };
    assert_eq!(faults(&open, &open), 0);

    for request in [
        json!({ "type": "object", "properties": {}, "anyOf": [{ "required": ["a"] }] }),
        json!({ "oneOf": [{ "type": "string" }, { "type": "array" }] }),
        json!({ "type": ["string", "number"] }),
        json!({ "type": "object", "properties": { "svg": { "type": "boolean" } } }),
        json!({ "type": "string", "description": "Such as `invoice/*/total`." }),
        json!({ "type": "string", "pattern": r"^\p{L}" }),
        json!({ "type": "string", "pattern": r"\." }),
        json!({ "$ref": "#/components/schemas/Missing" }),
    ] {
        assert_eq!(faults(&request, &open), 1, "{request}");
    }
    for answer in [
        json!({ "type": "string", "enum": ["paired"] }),
        json!({ "type": "string", "maxLength": 8 }),
        json!({ "type": "object", "properties": {} }),
    ] {
        assert_eq!(faults(&open, &answer), 1, "{answer}");
    }
}

#[test]
fn a_member_that_is_null_means_the_same_as_an_absent_one() {
    let world = World::new(Engine::Sled);
    let (shop, gateway) = shop_with_gateway(&world);
    let ana = world.person("ana");
    let name = pair(&shop, &ana).scanner;
    let person = shop.run(&format!("peer show {name}"))["id"].take();
    let person = format!("/v1/people/{}", person.as_str().unwrap());
    let key = shop.run("admin key add site --scope connect give")["secret"].take();
    let headers = format!("{HEADERS}\nauthorization: Bearer {}", key.as_str().unwrap());
    let call = |call: &str, body: Value| {
        let client = Client::tcp(&gateway, PATIENCE).unwrap();
        let response = client.call(call, &headers, body.to_string()).unwrap();
        assert_eq!(response.status, 200, "{call}: {}", response.body);
        response.json()
    };

    let ask = json!({ "selectors": ["contact/me/city"], "purpose": "care", "optional": null });
    let invitation = json!({ "customer": "7", "account": "ana", "svg": null, "ask": ask });
    assert_eq!(call("POST /v1/invitations", invitation).get("svg"), None);

    for unset in [json!({ "customer": null }), json!({})] {
        call(&format!("PUT {person}"), json!({ "customer": "7" }));
        assert_eq!(
            call(&format!("PUT {person}"), unset)["customer"],
            json!(null)
        );
    }

    let order = format!("PUT {person}/records/order/7");
    call(&order, json!({ "fields": { "count": 3, "note": "red" } }));
    call(&order, json!({ "fields": { "count": 4, "note": null } }));
    assert_eq!(shop.get("order/7/count"), 4);
    assert_eq!(shop.get("order/7/note"), "red");

    let removal = r#"{"path":"order/7/note","whole_address":null}"#;
    assert_eq!(request(&shop, "POST", "/v1/remove", removal).status, 200);
}

/// Each place in a document of which a generator would make a client that fails, now or with a
/// later node.
fn faults_of(document: &Value) -> BTreeSet<String> {
    let mut search = FaultSearch {
        document,
        visited: BTreeSet::new(),
        faults: BTreeSet::new(),
    };
    for operation in operations(document) {
        let name = operation["operationId"].as_str().unwrap_or_default();
        search.check_part(&operation["parameters"], name, Side::Request);
        search.check_part(&operation["requestBody"], name, Side::Request);
        search.check_part(&operation["responses"], name, Side::Answer);
    }
    search.check_texts(document);
    search.faults
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Side {
    Request,
    Answer,
}

struct FaultSearch<'d> {
    document: &'d Value,
    visited: BTreeSet<(&'d str, Side)>,
    faults: BTreeSet<String>,
}

impl<'d> FaultSearch<'d> {
    fn report(&mut self, place: &str, fault: &str) {
        self.faults.insert(format!("{place}: {fault}"));
    }

    /// Checks the texts that a generator copies into comments.
    fn check_texts(&mut self, part: &Value) {
        for item in part.as_array().into_iter().flatten() {
            self.check_texts(item);
        }
        for (key, member) in members(part) {
            match member.as_str() {
                Some(text) if key != "pattern" && text.contains("*/") => {
                    self.report(text, "`*/` ends a comment");
                }
                _ => self.check_texts(member),
            }
        }
    }

    /// Checks each schema in a part of an operation.
    fn check_part(&mut self, part: &'d Value, place: &str, side: Side) {
        for item in part.as_array().into_iter().flatten() {
            self.check_part(item, place, side);
        }
        for (key, member) in members(part) {
            if key == "schema" {
                self.check_schema(member, place, side);
            } else {
                self.check_part(member, place, side);
            }
        }
    }

    fn check_schema(&mut self, schema: &'d Value, place: &str, side: Side) {
        self.check_keywords(schema, place, side);
        self.check_members(schema, place, side);
        for inner in ["items", "additionalProperties"] {
            if let Some(inner) = schema.get(inner) {
                self.check_schema(inner, place, side);
            }
        }

        match schema["oneOf"].as_array().map(Vec::as_slice) {
            Some([named, null]) if named["$ref"].is_string() && null["type"] == "null" => {
                self.check_schema(named, place, side);
            }
            Some(_) => self.report(place, "`oneOf` may only add `null` to a named object"),
            None => {}
        }

        if let Some(reference) = schema["$ref"].as_str()
            && self.visited.insert((reference, side))
        {
            match self.document.pointer(&reference[1..]) {
                Some(named) => self.check_schema(named, reference, side),
                None => self.report(reference, "the document lacks it"),
            }
        }
    }

    fn check_keywords(&mut self, schema: &Value, place: &str, side: Side) {
        for (keyword, _) in members(schema) {
            let is_in = |list: &str| list.split(' ').any(|listed| listed == keyword);
            let is_allowed = is_in(KEYWORDS) || (side == Side::Request && is_in(LIMITS));
            if !is_allowed {
                self.report(place, &format!("it has the keyword `{keyword}`"));
            }
        }

        if let Some(types) = schema["type"].as_array()
            && types[1..] != ["null"]
        {
            self.report(place, "a value of several types must have no `type`");
        }

        // Python's client matches from the start, and its library knows no Unicode classes.
        if let Some(pattern) = schema["pattern"].as_str()
            && (!pattern.starts_with('^') || pattern.contains(r"\p"))
        {
            self.report(place, r"a pattern must begin with `^`, and have no `\p`");
        }
    }

    fn check_members(&mut self, object: &'d Value, place: &str, side: Side) {
        let is_closed = object["properties"].is_object() && object["additionalProperties"] != true;
        if side == Side::Answer && is_closed {
            self.report(place, "an answer must allow unknown keys");
        }

        let required = object["required"].as_array().cloned().unwrap_or_default();
        for (name, member) in members(&object["properties"]) {
            let place = format!("{place}.{name}");
            let is_optional = !required.contains(&json!(name));
            let refuses_null = member["type"].is_string() || member["$ref"].is_string();
            if side == Side::Request && is_optional && refuses_null {
                self.report(&place, "an optional member must allow `null`");
            }
            self.check_schema(member, &place, side);
        }
    }
}
