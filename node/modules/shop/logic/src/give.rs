//! The routes with which a company writes an invoice or another record about a customer, and sends
//! it as a gift (`docs/protocol/lending.md` §10.5).

use allod_api::{
    CHECK_KIND, GiveToPeer, GivenJson, INVOICE_KIND, SendInvoice, deliveries_json,
    invoice::{Invoice, InvoiceError},
};
use allod_handlers::{
    records::routes::{input_from_json, language_of},
    server::{
        Api, Reply, Routes, bad_parameter,
        input::{parse_field_path, parse_purpose, parse_record_path},
        rows::short_digest,
    },
};
use allod_messages::Lang;
use allod_protocol::{
    model::{
        lookup::PeerLookup,
        path::{Path, RecordPath},
        refusal::Refusal,
        schema::Schema,
        value::Type,
    },
    peer::subject,
    peer::subject::RejectSelfChosenName,
    step::command::RecordSubject,
    step::command::{self, DeliveryStatus, Input, SetItem},
};
use allod_runtime::failure::NodeRefusal;
use allod_shop_engine::logins;
use allod_text::account::compact_reference;
use axum::http::HeaderMap;
use serde_json::{Map, Value};
use tokio::sync::Mutex;

/// What the customer reads as the purpose of such a gift.
const GIFT_PURPOSE: &str = "RequestedServiceProvision";

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("records", [give_to_peer, send_invoice])
}

async fn send_invoice(api: Api, request: SendInvoice) -> Reply<GivenJson> {
    api.run(RejectSelfChosenName(request.name.clone())).await?;
    let deliveries = give_invoice(&api, request.name.into(), &request.body).await?;
    Ok(GivenJson {
        deliveries: deliveries_json(deliveries),
    })
}

/// Gives an invoice to a customer. Giving the same invoice again is allowed.
///
/// # Errors
/// If the invoice is invalid, or if a different one has its number: a mistyped number must not
/// change an invoice that a customer has.
pub async fn give_invoice(
    api: &Api,
    peer: PeerLookup,
    invoice: &Invoice,
) -> Reply<Vec<DeliveryStatus>> {
    let fields = invoice
        .to_fields()
        .map_err(|InvoiceError(member, why)| bad_parameter(member, why))?;

    // A file can show any bank account, even as a picture, and a correction or a credit note can
    // cancel a debt.
    let is_credit = fields.iter().any(|(name, value)| {
        matches!(*name, "total" | "payable") && value.to_string().starts_with('-')
    });
    if invoice.original.is_some() || invoice.preceding_invoice.is_some() || is_credit {
        api.run(logins::CheckRestrictedInvoice).await?;
    }

    if let Some(preceding) = &invoice.preceding_invoice {
        reject_other_customers(api, peer.clone(), preceding).await?;
    }

    let record = parse_record_path(&format!("{INVOICE_KIND}/{}", invoice.id()))?;
    let locks = api.state::<InvoiceNumberLocks>();
    let _guard = locks.for_record(&record).lock().await;

    let number_taken = || NodeRefusal::InvoiceExists {
        number: invoice.number.clone(),
    };
    let get_record = command::Get::new(vec![Path::Record(record.clone())], None);
    let stored = match api.output(get_record).await {
        Err(failure) if failure.id == "no-record" => Vec::new(),
        stored => stored?,
    };
    let is_new = stored.is_empty();
    // This lists all invoices, which is too slow for a program that sends thousands.
    if is_new && api.login().is_some() && find_similar(api, &record).await?.is_some() {
        return Err(number_taken().into());
    }

    let has_same_field_count = stored.len() == fields.len();
    let mut items = Vec::new();
    for (name, value) in fields {
        let path = format!("{record}/{name}");
        let is_unchanged = has_same_field_count
            && stored
                .iter()
                .any(|field| field.path == path && field.value == value);
        if !is_new && !is_unchanged {
            return Err(number_taken().into());
        }

        items.push(SetItem {
            path: parse_field_path(&path)?,
            explicit_type: None,
            schema_type: None,
            input: Input::Typed(value),
        });
    }

    send_gift(api, peer, items).await
}

/// Refuses to correct or credit an invoice that another customer has got. One that Allod has not sent
/// may be anybody's.
async fn reject_other_customers(api: &Api, peer: PeerLookup, number: &str) -> Reply<()> {
    let preceding = Invoice {
        number: number.to_owned(),
        ..Invoice::default()
    };
    let record = parse_record_path(&format!("{INVOICE_KIND}/{}", preceding.id()))?;
    let record = match find_similar(api, &record).await? {
        Some(similar) => parse_record_path(&similar)?,
        None => record,
    };
    let customer = api.output(command::Peer { name: peer }).await?.id;

    match api
        .step(move |tx| Ok(subject::load_subject(tx, &record)?))
        .await?
    {
        RecordSubject::Peer(other) if other != customer => {
            let number = preceding.number;
            Err(NodeRefusal::InvoiceOfOther { number }.into())
        }
        _ => Ok(()),
    }
}

/// Stores these fields and gives them to a customer. Returns how far their delivery has come.
async fn send_gift(api: &Api, peer: PeerLookup, items: Vec<SetItem>) -> Reply<Vec<DeliveryStatus>> {
    let purpose = parse_purpose(GIFT_PURPOSE)?;
    let (_, deliveries) = api
        .run(command::Give {
            peer,
            items,
            purpose,
        })
        .await?;
    Ok(deliveries)
}

/// The path of this invoice, or else of one whose number a customer's payments and credit notes can't
/// tell from its number.
async fn find_similar(api: &Api, record: &RecordPath) -> Reply<Option<String>> {
    if compact_reference(record.id.as_str()).is_empty() {
        return Ok(None);
    }

    let reference = compact_reference(&record.to_string());
    let list_page = |page| command::List {
        kind: Some(record.kind.clone()),
        record: None,
        from: None,
        page,
    };
    let invoices = api.list_all(list_page).await?;
    let paths = invoices.into_iter().map(|other| other.id);
    let similar = paths.filter(|other| compact_reference(other) == reference);
    Ok(similar.max_by_key(|other| *other == record.to_string()))
}

/// Prevents two calls with one invoice number from both finding it free. A call waits for its
/// customer while it holds a lock, so there are several.
#[derive(Default)]
struct InvoiceNumberLocks([Mutex<()>; 32]);

impl InvoiceNumberLocks {
    /// The lock for this invoice. Numbers that look alike share one.
    fn for_record(&self, record: &RecordPath) -> &Mutex<()> {
        let number = compact_reference(record.id.as_str());
        let digest = short_digest(number.as_bytes());
        &self.0[digest as usize % self.0.len()]
    }
}

async fn give_to_peer(api: Api, headers: HeaderMap, request: GiveToPeer) -> Reply<GivenJson> {
    let GiveToPeer {
        name,
        record,
        fields,
    } = request;
    api.run(RejectSelfChosenName(name.clone())).await?;
    let deliveries = give_fields(&api, name.into(), &record, fields, language_of(&headers)).await?;
    Ok(GivenJson {
        deliveries: deliveries_json(deliveries),
    })
}

/// Gives the fields of a record to a customer. Texts are parsed as `lang` writes them.
pub async fn give_fields(
    api: &Api,
    peer: PeerLookup,
    record: &str,
    fields: Map<String, Value>,
    lang: Lang,
) -> Reply<Vec<DeliveryStatus>> {
    let record = parse_record_path(record)?;
    let mut items = Vec::new();
    for (name, value) in fields {
        items.push(parse_field(&record, &name, value, lang)?);
    }

    send_gift(api, peer, items).await
}

/// Parses one field of a gift. It has the type that its kind's schema names, or else that of its
/// JSON.
fn parse_field(record: &RecordPath, name: &str, value: Value, lang: Lang) -> Reply<SetItem> {
    let path = parse_field_path(&format!("{record}/{name}"))?;
    let schema_type = Schema::for_kind(&record.kind).and_then(|schema| schema.type_of(&path.field));

    // A check has only the fields of its schema, and takes no flag in its written form.
    let has_exact_type = match schema_type {
        Some(Type::Boolean) => value.is_boolean(),
        Some(_) => value.is_string(),
        None => false,
    };
    if record.kind.as_str() == CHECK_KIND && !has_exact_type {
        return Err(Refusal::BadCheck {}.into());
    }

    if value.is_null() {
        return Err(bad_parameter(
            name,
            "is null, and what was given can't be removed",
        ));
    }

    Ok(SetItem {
        input: input_from_json(&path, schema_type, value, lang)?,
        path,
        explicit_type: None,
        schema_type,
    })
}
