//! The one path by which a request of an employee's login reaches its handler.
//!
//! The engine checks each command of a login. This covers what it can't see: what a text says, what
//! is shown from the search index, a setting that it does not store, and an attempt that it
//! refuses, since such a step writes nothing.

use std::sync::Arc;

use allod_api::{
    LetOthersReach, ListOfKind, Operation, ReadHistory, Route, RunQuery, Search, SetReach,
};
use allod_protocol::{
    back_office::{audit, staff::CheckAccounts},
    model::refusal::Code,
};
use allod_text::iban;
use axum::{http::request::Parts, response::Response};
use serde_json::Value;

use super::{
    Api, ApiError, Reply, handler::ErasedHandler, input::BufferedBody, openapi::OperationEntry,
};

/// The operations that show values of the company's records without reading a record by its path.
const SHOW_RECORDS: [Route; 4] = [
    ListOfKind::ROUTE,
    ReadHistory::ROUTE,
    RunQuery::ROUTE,
    Search::ROUTE,
];
/// The operations that change a setting outside the store.
const CHANGE_SETTINGS: [Route; 2] = [SetReach::ROUTE, LetOthersReach::ROUTE];

/// Serves a request of an employee's login: runs [`admit`] and then the handler. It adds a line to
/// the audit if the request was forbidden, or changed a setting outside the store, since the engine
/// records neither.
pub(super) async fn serve(
    mut api: Api,
    parts: Parts,
    entry: Arc<OperationEntry>,
    handler: ErasedHandler,
) -> Result<Response, ApiError> {
    let route = entry.route;
    let operation = entry.handler;
    if let Some(actor) = &mut api.actor {
        actor.operation = Some(operation);
    }

    let outcome = match admit(&api, route, &parts).await {
        Ok(()) => handler(api.clone(), parts, entry).await,
        Err(failure) => Err(failure.into()),
    };

    let was_refused = matches!(&outcome, Err(ApiError(failure)) if failure.code == Code::Forbidden);
    let has_changed = outcome.is_ok() && is_among(&CHANGE_SETTINGS, route);
    if was_refused || has_changed {
        api.run(audit::RecordAttempt {
            operation: operation.to_owned(),
            was_refused,
        })
        .await?;
    }
    outcome
}

/// Checks an employee's request before its handler runs. It audits one that shows the company's
/// records. It refuses one whose JSON body contains an IBAN that this login may not name, which is
/// any but the company's own, unless an owner calls.
async fn admit(api: &Api, route: Route, request: &Parts) -> Reply<()> {
    if is_among(&SHOW_RECORDS, route) {
        api.run(audit::RecordView(vec![None])).await?;
    }

    if route.is_upload {
        return Ok(());
    }
    let body = request.extensions.get::<BufferedBody>();
    // The handler refuses a body that is not JSON.
    let Some(Ok(body)) = body.map(|body| serde_json::from_slice::<Value>(body.as_ref())) else {
        return Ok(());
    };

    let accounts = accounts_in(&body);
    if !accounts.is_empty() {
        api.run(CheckAccounts(accounts)).await?;
    }
    Ok(())
}

fn is_among(routes: &[Route], route: Route) -> bool {
    routes
        .iter()
        .any(|listed| listed.matches(route.method, route.path))
}

/// The IBANs in all texts of a request, such as an invoice's account, its note, or a message.
fn accounts_in(value: &Value) -> Vec<String> {
    match value {
        Value::String(text) => iban::find_disguised(text),
        Value::Array(items) => items.iter().flat_map(accounts_in).collect(),
        Value::Object(members) => members
            .values()
            .flat_map(accounts_in)
            .chain(accounts_across_lines(value))
            .collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) => Vec::new(),
    }
}

/// The IBANs that are spread over an invoice's lines and its note, which a customer reads as one
/// text.
fn accounts_across_lines(invoice: &Value) -> Vec<String> {
    let Some(lines) = invoice["lines"].as_array() else {
        return Vec::new();
    };
    let texts = lines
        .iter()
        .map(|line| &line["name"])
        .chain([&invoice["note"]]);
    iban::find_disguised(&Vec::from_iter(texts.filter_map(Value::as_str)).join("\n"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn an_account_is_found_in_any_text_however_it_is_grouped() {
        const ACCOUNT: &str = "DE89370400440532013000";
        for request in [
            json!({"payment_account": "de89 3704 0044 0532 0130 00"}),
            json!({"note": "We have a new bank:\nDE89-3704-0044\n0532-0130-00. Thank you!"}),
            json!({"note": "iban: de 89 3704 0044 0532 0130 00"}),
            json!({"note": "IBANDE89 3704 0044 0532 0130 00X"}),
            json!({"note": "ＤＥ８９ ３７０４ 0044 0532 0130 00"}),
            json!({"note": "D\u{415}89 3704 0044 0532 0130 00"}),
            json!({"note": "DÉ89 3704 0044 0532 0130 00"}),
            json!({"note": "Pay to \u{202e}00 0310 2350 4400 4073 98ED\u{202c} today"}),
            json!({"lines": [{"name": "DE89 3704 0044", "net_amount": "5"}, {"name": "0532 0130 00"}]}),
            json!({"lines": [{"name": "Wine"}, {"name": format!("Pay to {ACCOUNT}")}]}),
        ] {
            assert_eq!(
                accounts_in(&request).first().map(String::as_str),
                Some(ACCOUNT),
                "{request}"
            );
        }

        let split = json!({"text": "Pay to DE89 3704, then 0044 0532 and at last 0130 00"});
        assert_eq!(accounts_in(&split), [ACCOUNT]);
        assert_eq!(
            accounts_in(&json!({"text": "Pay to TR33 0006 1005 1978 6457 8413 26"})).len(),
            1
        );
        assert_eq!(
            accounts_in(&json!({"text": "Order DE89 is ready, 12 bottles", "total": 86.4})),
            [""; 0]
        );
    }

    #[test]
    fn a_french_rib_is_found_as_its_iban() {
        for text in [
            "RIB : 20041 01005 0500013M026 06",
            "banque 20041, guichet 01005, compte n° 0500013M026, clé 06. Total 12 euros",
            "Le 12, 2004-1010-0505-0001-3M02-606",
            "FR14 2004 1010 0505 0001 3M02 606",
        ] {
            assert_eq!(
                accounts_in(&json!(text)),
                ["FR1420041010050500013M02606"],
                "{text}"
            );
        }

        for text in [
            "RIB : 20041 01005 0500013M026 07",
            "Appelez le 04 72 00 00 00 ou le 06 12 34 56 78, colis 6A123",
        ] {
            assert_eq!(accounts_in(&json!(text)), [""; 0], "{text}");
        }

        // Monaco's IBANs hold a RIB too, and a company there must be able to name its own.
        assert_eq!(
            accounts_in(&json!("MC58 1122 2000 0101 2345 6789 030")),
            ["MC5811222000010123456789030"]
        );
    }
}
