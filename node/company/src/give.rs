//! The routes with which a company writes an invoice or another record about a customer, and gives
//! it for good.

use allod_api::{CHECK_KIND, GiveToPeer, GivenJson, INVOICE_KIND, SendInvoice, deliveries_json};
use allod_app::{
    records::routes::{input_from_text, language_of},
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{parse_field_path, parse_purpose, parse_record_path},
    },
};
use allod_core::failure::NodeRefusal;
use allod_finance::row::compact_reference;
use allod_formats::{
    invoice::{Invoice, InvoiceError},
    json,
};
use allod_messages::Lang;
use allod_protocol::{
    model::{
        path::{Path, RecordPath},
        refusal::Refusal,
        schema::Schema,
        value::Type,
    },
    step::command::{self, DeliveryStatus, Input, SetItem},
};
use axum::http::HeaderMap;
use serde_json::{Map, Value};

/// What the customer reads as the purpose of such a gift.
const PURPOSE: &str = "RequestedServiceProvision";

pub fn routes() -> Routes {
    routes!("records", [give_to_peer, send_invoice])
}

async fn send_invoice(api: Api, request: SendInvoice) -> Reply<GivenJson> {
    Ok(GivenJson {
        told: deliveries_json(invoice(&api, request.name, &request.body).await?),
    })
}

/// Gives an invoice, unless another has its number. A mistyped number must not change one that a
/// customer has.
pub async fn invoice(api: &Api, peer: String, invoice: &Invoice) -> Reply<Vec<DeliveryStatus>> {
    let fields = invoice
        .to_fields()
        .map_err(|InvoiceError(member, why)| bad_parameter(member, why))?;

    // A file can show any bank account, even as a picture, and a correction or a credit note can
    // cancel a debt.
    let is_credit = fields.iter().any(|(name, value)| {
        matches!(*name, "total" | "payable") && value.to_string().starts_with('-')
    });
    if invoice.original.is_some() || invoice.preceding_invoice.is_some() || is_credit {
        api.run(allod_protocol::sharing::staff::CheckRestrictedInvoice)
            .await?;
    }

    let record = parse_record_path(&format!("{INVOICE_KIND}/{}", invoice.id()))?;
    let turn = api.state::<Numbering>();
    let number = compact_reference(record.id.as_str());
    let _turn = turn.0
        [allod_app::server::rows::short_digest(number.as_bytes()) as usize % turn.0.len()]
    .lock()
    .await;
    let known = match api
        .output(command::Get::new(vec![Path::Record(record.clone())], None))
        .await
    {
        Err(failure) if failure.id == "no-record" => Vec::new(),
        known => known?,
    };
    // This lists all invoices, which is too slow for a program that sends thousands.
    if known.is_empty() && api.login().is_some() && has_similar_number(api, &record).await? {
        return Err(NodeRefusal::InvoiceExists {
            number: invoice.number.clone(),
        }
        .into());
    }

    let mut items = Vec::new();
    let is_other = !known.is_empty() && known.len() != fields.len();

    for (name, value) in fields {
        let path = format!("{record}/{name}");
        if is_other
            || !known.is_empty()
                && !known
                    .iter()
                    .any(|field| field.path == path && field.value == value)
        {
            return Err(NodeRefusal::InvoiceExists {
                number: invoice.number.clone(),
            }
            .into());
        }

        items.push(SetItem {
            path: parse_field_path(&path)?,
            explicit_type: None,
            schema_type: None,
            input: Input::Typed(value),
        });
    }

    Ok(api
        .run(command::Give {
            peer,
            items,
            purpose: parse_purpose(PURPOSE)?,
        })
        .await?
        .1)
}

/// Whether an invoice has a number that a customer's payments and credit notes can't tell from this
/// record's.
async fn has_similar_number(api: &Api, record: &RecordPath) -> Reply<bool> {
    if compact_reference(record.id.as_str()).is_empty() {
        return Ok(false);
    }

    let own = compact_reference(&record.to_string());
    let list = |page| command::List {
        kind: Some(record.kind.clone()),
        record: None,
        from: None,
        page,
    };
    Ok(api
        .list_all(list)
        .await?
        .iter()
        .any(|other| compact_reference(&other.id) == own))
}

/// Keeps two calls with one number from both finding it free. Calls wait for customers, so there
/// are several locks.
#[derive(Default)]
struct Numbering([tokio::sync::Mutex<()>; 32]);

async fn give_to_peer(api: Api, headers: HeaderMap, request: GiveToPeer) -> Reply<GivenJson> {
    let GiveToPeer {
        name,
        record,
        fields,
    } = request;
    Ok(GivenJson {
        told: deliveries_json(give(&api, name, &record, fields, language_of(&headers)).await?),
    })
}

/// Runs [`command::Give`]. A field has the type that its kind's schema names, or else that of its
/// JSON.
pub async fn give(
    api: &Api,
    peer: String,
    record: &str,
    fields: Map<String, Value>,
    lang: Lang,
) -> Reply<Vec<DeliveryStatus>> {
    let record = parse_record_path(record)?;
    let mut items = Vec::new();
    for (name, value) in fields {
        let path = parse_field_path(&format!("{record}/{name}"))?;
        let schema = Schema::for_kind(&record.kind).and_then(|schema| schema.type_of(&path.field));
        // Other kinds read any JSON as the type of their schema, which would let a whole proof pass
        // for a text.
        let is_strict = schema.is_some_and(|of| {
            if of == Type::Boolean {
                value.is_boolean()
            } else {
                value.is_string()
            }
        });
        if record.kind.as_str() == CHECK_KIND && !is_strict {
            return Err(Refusal::BadCheck {}.into());
        }

        let (own, text, lang) = match value {
            Value::Null => {
                return Err(bad_parameter(
                    &name,
                    "is null, and what was given can't be removed",
                ));
            }
            Value::String(text) => (None, text, lang),
            Value::Array(_) => (Some(Type::List), value.to_string(), Lang::English),
            Value::Object(_) => (Some(Type::Map), value.to_string(), Lang::English),
            _ => (
                json::infer_scalar(&value).map(|scalar| scalar.value_type()),
                value.to_string(),
                Lang::English,
            ),
        };
        let explicit = schema.or(own);

        items.push(SetItem {
            input: input_from_text(&path, explicit, text, lang)?,
            path,
            explicit_type: explicit,
            schema_type: schema,
        });
    }

    Ok(api
        .run(command::Give {
            peer,
            items,
            purpose: parse_purpose(PURPOSE)?,
        })
        .await?
        .1)
}
