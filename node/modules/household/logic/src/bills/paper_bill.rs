//! Adds a bill on paper: a photo or a scan, and the values that the person read from it.
//!
//! The file is stored as it came, and never parsed. It is stored before its record, which is
//! written in one step, so a crash leaves either the whole bill or a file that is cleaned up.

use std::path::Path;

use allod_api::{AddPaperBill, DocumentJson, paper_bill_file_type, safe_name};
use allod_bills::document::{BILL, CREDIT_NOTE};
use allod_formats::import::document::record_path_for;
use allod_handlers::{
    files,
    index::with_index,
    records::sender::load_sender,
    server::{Api, Reply, Routes, bad_parameter, input::BufferedBody},
};
use allod_protocol::model::value::{Scalar, Type, Value};
use allod_runtime::{country, failure::NodeRefusal};
use rust_decimal::Decimal;

use super::{corrections::read_typed_currency, listing};
use crate::companies::stored_record::{set_fields, validate_name};

/// No household gets a larger bill, so it is a slip of the keyboard.
const AMOUNT_MAX: i64 = 1_000_000_000;

/// The route that adds a paper bill.
pub fn routes() -> Routes {
    routes!("documents", [add_paper_bill])
}

async fn add_paper_bill(
    api: Api,
    file: BufferedBody,
    request: AddPaperBill,
) -> Reply<DocumentJson> {
    let bytes = file.as_ref();
    let (media_type, extension) = paper_bill_file_type(bytes).ok_or(NodeRefusal::NotAPhoto {})?;
    let country = load_sender(&api).await?.country;
    let usual_currency = country::usual_currency(country::find_code(&country).unwrap_or_default());
    let mut fields = parse_values(&request, usual_currency)?;

    // The ending follows the content, so that a download opens with the right program.
    let stem = request
        .name
        .as_deref()
        .map(Path::new)
        .and_then(Path::file_stem);
    let stem = stem.and_then(|stem| stem.to_str()).unwrap_or(BILL);
    let file_name = safe_name(&format!("{stem}.{extension}"));
    let stored = files::store_file(&api, &file_name, bytes).await?;

    // A scan that was imported before has a record, which becomes the bill.
    let record = record_path_for(&stored.fingerprint);
    let id = record.id.to_string();
    let path = record.to_string();
    let category = with_index(&api, move |index| index.field_text(&path, "category")).await?;
    if matches!(category.as_deref(), Some(BILL | CREDIT_NOTE)) {
        return Err(NodeRefusal::BillKnown { id }.into());
    }

    fields.extend([
        ("media_type", Value::text(media_type)),
        ("file_name", Value::text(file_name)),
        ("bytes", Value::Scalar(Scalar::Integer(stored.bytes.into()))),
        (files::ORIGINAL, Value::text(&stored.fingerprint)),
    ]);
    set_fields(&api, &record.to_string(), fields).await?;

    let (bill, _) = listing::find_document(&api, &id).await?;
    Ok(bill.json)
}

/// Checks what the person typed, and returns it as the fields of a bill's record.
fn parse_values(request: &AddPaperBill, usual_currency: &str) -> Reply<Vec<(&'static str, Value)>> {
    let company = validate_name(&request.company, "name")?;
    let amount = parse_amount(&request.amount)
        .ok_or_else(|| bad_parameter("amount", "must be above zero, with two decimals at most"))?;
    let currency = request.currency.as_deref().unwrap_or(usual_currency);
    let currency = read_typed_currency(currency)?;

    let mut fields = vec![
        ("category", Value::text(BILL)),
        ("title", Value::text(&company)),
        ("company", Value::text(company)),
        ("amount", amount),
        ("currency", Value::text(currency)),
    ];
    if let Some(due) = &request.due {
        let due = Value::parse(Type::Date, due.trim())
            .map_err(|_| bad_parameter("due", "must be a day such as 2027-01-31"))?;
        fields.push(("due", due));
    }
    Ok(fields)
}

fn parse_amount(text: &str) -> Option<Value> {
    let amount: Decimal = text.trim().parse().ok()?;
    if amount <= Decimal::ZERO || amount > AMOUNT_MAX.into() || amount.normalize().scale() > 2 {
        return None;
    }
    Value::parse(Type::Decimal, &amount.to_string()).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_named_company_a_positive_amount_and_a_real_day_make_a_bill() {
        let bill = |amount: &str| AddPaperBill::new("Plomberie Roux", amount);
        let fields = parse_values(&bill("84.50").due(Some("2027-01-31")), "CHF").unwrap();
        assert!(fields.contains(&("currency", Value::text("CHF"))));
        assert!(fields.iter().any(|(name, _)| *name == "due"));
        assert!(parse_values(&bill("84"), "EUR").is_ok());

        for wrong in [
            bill("0"),
            bill("-84.50"),
            bill("84.505"),
            bill("lots"),
            bill("99999999999999999999"),
            bill("84.50").due(Some("2027-02-30")),
            bill("84.50").currency(Some("euro")),
            AddPaperBill::new(" ", "84.50"),
        ] {
            assert!(parse_values(&wrong, "EUR").is_err(), "{}", wrong.amount);
        }
    }
}
