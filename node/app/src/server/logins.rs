//! What is checked before the handler of any request that an employee's login makes.
//!
//! The engine checks each command of a login. These are the two things that it can't see: what a text says, and what
//! is shown from the search index.

use allod_api::{ListOfKind, Operation, ReadHistory, Route, RunQuery, Search};
use allod_formats::import::paper::iban;
use allod_protocol::sharing::{audit, staff::NameAccounts};
use axum::http::request::Parts;
use serde_json::Value;

use super::{Api, Reply, input::Whole};

/// The operations that show values of the company's records without reading a record by its path.
const SHOW_RECORDS: [Route; 4] = [ListOfKind::ROUTE, ReadHistory::ROUTE, RunQuery::ROUTE, Search::ROUTE];

/// Audits a request that shows records, and refuses one that names a bank account which the login may not name.
pub async fn admit(api: &Api, route: Route, request: &Parts) -> Reply<()> {
    if SHOW_RECORDS.iter().any(|shows| shows.is(route.method, route.path)) {
        api.run(audit::Viewed(vec![None])).await?;
    }

    if route.is_upload {
        return Ok(());
    }
    let body = request.extensions.get::<Whole>();
    // The handler refuses a body that is not JSON.
    let Some(Ok(body)) = body.map(|body| serde_json::from_slice::<Value>(body.as_ref())) else { return Ok(()) };
    let accounts = accounts_in(&body);
    if !accounts.is_empty() {
        api.run(NameAccounts(accounts)).await?;
    }
    Ok(())
}

/// The IBANs in all texts of a request, such as an invoice's account, its note, or a message.
fn accounts_in(value: &Value) -> Vec<String> {
    match value {
        Value::String(text) => iban::find_disguised(text).into_iter().chain(iban::parse(text)).collect(),
        Value::Array(items) => items.iter().flat_map(accounts_in).collect(),
        Value::Object(members) => members.values().flat_map(accounts_in).collect(),
        Value::Null | Value::Bool(_) | Value::Number(_) => Vec::new(),
    }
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
            json!({"lines": [{"name": "Wine"}, {"name": format!("Pay to {ACCOUNT}")}]}),
        ] {
            assert_eq!(accounts_in(&request).first().map(String::as_str), Some(ACCOUNT), "{request}");
        }
        assert_eq!(accounts_in(&json!({"text": "Order DE89 is ready, 12 bottles", "total": 86.4})), [""; 0]);
    }
}
