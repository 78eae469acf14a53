//! The route with which a company writes a record about a customer, and gives it for good.

use allod_api::{GiveToPeer, GivenJson, told};
use allod_app::{
    records::routes::{language_of, written},
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{field_path, read_purpose, record_path},
    },
};
use allod_formats::json;
use allod_messages::Lang;
use allod_protocol::{
    model::{schema::Schema, value::Type},
    step::command::{self, DeliveryStatus, SetItem},
};
use axum::http::HeaderMap;
use serde_json::{Map, Value};

/// What the customer reads as the purpose of such a gift.
const PURPOSE: &str = "RequestedServiceProvision";

pub fn routes() -> Routes {
    routes!("records", [give_to_peer])
}

async fn give_to_peer(api: Api, headers: HeaderMap, request: GiveToPeer) -> Reply<GivenJson> {
    let GiveToPeer { name, record, fields } = request;
    Ok(GivenJson { told: told(give(&api, name, &record, fields, language_of(&headers)).await?) })
}

/// Runs [`command::Give`]. A field has the type that its kind's schema names, or else that of its JSON.
pub async fn give(
    api: &Api,
    peer: String,
    record: &str,
    fields: Map<String, Value>,
    lang: Lang,
) -> Reply<Vec<DeliveryStatus>> {
    let (record, mut items) = (record_path(record)?, Vec::new());
    for (name, value) in fields {
        let path = field_path(&format!("{record}/{name}"))?;
        let schema = Schema::of(&record.kind).and_then(|schema| schema.type_of(&path.field));
        let (own, text, lang) = match value {
            Value::Null => return Err(bad_parameter(&name, "is null, and what was given can't be removed")),
            Value::String(text) => (None, text, lang),
            Value::Array(_) => (Some(Type::List), value.to_string(), Lang::English),
            Value::Object(_) => (Some(Type::Map), value.to_string(), Lang::English),
            _ => (json::untyped_scalar(&value).map(|scalar| scalar.kind_of()), value.to_string(), Lang::English),
        };
        let explicit = schema.or(own);
        items.push(SetItem { input: written(&path, explicit, text, lang)?, path, explicit, schema });
    }
    Ok(api.run(command::Give { peer, items, purpose: read_purpose(PURPOSE)? }).await?.1)
}
