//! The routes that the program adds to the control API, and the OpenAPI documents of all routes.

use allod::runtime::control::with_core;
use allod_api::{OpenPage, OpenedJson, ShowOpenApi, ShowStableOpenApi};
use allod_handlers::server::{Api, Logic, Reply, Routes, openapi};
use allod_platform::sandbox::Job;
use allod_runtime::computer::blocking;
use serde_json::{Value, json};

use crate::{modules::installed, process::page_of};

/// What both documents say about all operations.
const DESCRIPTION: &str = "\
    HTTP/1.1 over the Unix socket `control.sock` in the node's home. Times are RFC 3339, UTC. \
    `Content-Type` is ignored, so `curl -d` works. Limits on length count bytes of UTF-8, and \
    purposes and days may also be spelled as on the command line. A member that is `null` means \
    the same as an absent one. Later versions may add keys to an answer, and words to a list of \
    known words. While an assistant is connected, requests need the header `allod-passphrase` \
    with the passphrase in Base64, except to see the status, stop, lock, decline and revoke.";
/// What the document of all operations adds.
const ABOUT_UNSTABLE: &str = "\
    Any later version may change or remove an operation whose `x-stability` is `unstable`. \
    `/v1/openapi-stable.json` has only the others.";

/// The program's own routes, and its reader of QR codes.
static LOGIC: Logic = Logic {
    routes: || crate::restart::routes().merge(routes!("node", [open, document, stable_document])),
    jobs: &[&allod_qr::PICTURE_JOB],
    ..Logic::NONE
};

/// The logic that the program's nodes have beyond the core.
pub(crate) fn logic() -> Vec<&'static Logic> {
    [
        &[&allod_daemon::assistants::LOGIC, &LOGIC],
        installed().logic,
    ]
    .concat()
}

/// The sandbox jobs, which are all that parses untrusted files.
pub(crate) fn jobs() -> Vec<&'static Job> {
    let mut jobs = Vec::from_iter(logic().iter().flat_map(|logic| logic.jobs).copied());
    jobs.extend(
        installed()
            .interfaces
            .iter()
            .flat_map(|interface| interface.jobs),
    );
    jobs
}

fn all_routes() -> Routes {
    Routes::of(&with_core(&logic()))
}

/// The OpenAPI document of all routes.
#[must_use]
pub fn openapi() -> Value {
    let description = format!("{DESCRIPTION}\n\n{ABOUT_UNSTABLE}");
    describe(&all_routes(), "Allod's control API", &description)
}

/// The OpenAPI document of the routes that later versions keep.
fn stable_openapi() -> Value {
    let mut routes = all_routes();
    routes.entries.retain(|entry| entry.route.is_stable);
    describe(&routes, "Allod's stable control API", DESCRIPTION)
}

fn describe(routes: &Routes, title: &str, description: &str) -> Value {
    let mut draft = openapi::draft_document(&routes.entries, title, description, openapi::REFUSED);
    // The socket has no host, but a generated client needs one in its URLs.
    draft["servers"] = json!([{ "url": "http://localhost" }]);
    openapi::simplify(draft)
}

/// Creates a link that opens the node's page in a browser.
async fn open(api: Api, _: OpenPage) -> Reply<OpenedJson> {
    Ok(OpenedJson {
        url: page_of(&api).create_link().await?,
    })
}

/// Handles `ShowOpenApi`: returns the OpenAPI document.
async fn document(_: Api, _: ShowOpenApi) -> Reply<Value> {
    blocking(|| Ok(openapi())).await
}

async fn stable_document(_: Api, _: ShowStableOpenApi) -> Reply<Value> {
    blocking(|| Ok(stable_openapi())).await
}

#[cfg(test)]
mod contract {
    use super::*;
    use crate::ALL_MODULES;

    #[test]
    fn a_node_inside_another_program_has_each_stable_operation_but_their_document() {
        ALL_MODULES.install();
        let embedded = Routes::of(&with_core(&[&allod_shop::LOGIC])).entries;
        let mut entries = all_routes().entries;
        entries.retain(|entry| {
            embedded
                .iter()
                .all(|has| has.route.path != entry.route.path)
        });
        let stable = entries.iter().filter(|entry| entry.route.is_stable);
        assert_eq!(
            Vec::from_iter(stable.map(|entry| entry.route.path)),
            ["/v1/openapi-stable.json"]
        );
    }

    #[test]
    fn every_operation_has_a_name_of_its_own_and_every_response_a_description() {
        ALL_MODULES.install();
        let document = openapi();
        let methods = document["paths"]
            .as_object()
            .unwrap()
            .values()
            .flat_map(|item| item.as_object().unwrap());
        let mut names = std::collections::BTreeSet::new();
        for (_, operation) in methods {
            let name = operation["operationId"].as_str().unwrap();
            assert!(names.insert(name), "{name} stands twice");
            for (status, response) in operation["responses"].as_object().unwrap() {
                assert!(response["description"].is_string(), "{name}, {status}");
            }
        }
    }

    #[test]
    fn every_schema_that_the_document_names_is_in_it() {
        ALL_MODULES.install();
        let text = openapi().to_string();
        let document: serde_json::Value = serde_json::from_str(&text).unwrap();
        let schemas = document["components"]["schemas"].as_object().unwrap();
        for reference in text.split("#/components/schemas/").skip(1) {
            let name = reference.split('"').next().unwrap();
            assert!(schemas.contains_key(name), "{name}");
        }
    }
}

#[cfg(test)]
mod tests;
