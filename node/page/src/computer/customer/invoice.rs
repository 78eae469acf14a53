//! The screen on which a company writes an invoice and gives it to a customer.

use allod_api::{GiveToPeer, GivenJson, PeerJson};
use allod_messages::{things::field_label, typed};
use allod_protocol::{
    model::value::{Type, Value},
    step::command::Delivery,
};
use maud::html;
use serde_json::Map;

use super::{back_to, below, open, who};
use crate::framework::{
    Field, FormData, PageContext, PageResult, Routes, Tab, TextArea, customer_path, late, parts::*,
};

const KIND: &str = "invoice";
/// The longest number, in characters.
const NUMBER_MAX: usize = 40;

pub fn routes() -> Routes {
    Routes::new().get_post("/customers/{id}/invoice", new, give)
}

async fn new(context: PageContext, id: String) -> PageResult {
    let (peer, today) = (open(&context, &id).await?, locale().day_ahead(0).to_string());
    form(&context, &peer, &FormData::of(&[("date", &today), ("currency", "EUR")]), "")
}

/// `wrong` names the input that gets the focus.
fn form(context: &PageContext, peer: &PeerJson, sent: &FormData, wrong: &str) -> PageResult {
    let label = |name: &str| html! { (field_label(&locale(), KIND, name)) };
    let input = |name, kind| Field { kind, ..Field::text(name, label(name), sent.one(name)) }.checked(name == wrong);
    context.question(Tab::Customers, "page-serve-invoice").show(html! {
        (back_to(peer))
        div.top { h1 { (say_about("page-serve-invoice-title", &peer.peer)) } (aside(who(peer))) }
        (context.form(below(peer, "invoice"), html! {
            div.part {
                (input("number", "text")) (input("date", "date")) (input("total", "text")) (input("currency", "text"))
                @let label = hinted(label("text"), "page-serve-invoice-text");
                (TextArea::new("text", label, sent.one("text")).max_length(2000))
            }
            (note("page-ask-cannot-undo", msg!("page-serve-invoice-keeps", peer = &peer.peer)))
            (submit_or("page-serve-invoice-do", customer_path(&peer.id), "page-not-now"))
        }))
    })
}

/// Reads the form as the path and the fields of a record.
///
/// # Errors
/// The name of the first input that is wrong.
fn read(sent: &FormData) -> Result<(String, Map<String, serde_json::Value>), &'static str> {
    let number = sent.one("number");
    if !number.contains(char::is_alphanumeric) || number.chars().count() > NUMBER_MAX {
        return Err("number");
    }
    // An id holds no slash or space, which numbers such as 2027/014 have.
    let id = number.replace(|letter: char| !letter.is_alphanumeric() && !"._".contains(letter), "-");
    let date = typed::written(Type::Date, sent.one("date"), lang()).unwrap_or_else(|| sent.one("date").to_owned());
    Value::parse(Type::Date, &date).map_err(|_| "date")?;
    let total = typed::amount(sent.one("total"), lang());
    let total = total.filter(|total| Value::parse(Type::Decimal, total).is_ok()).ok_or("total")?;
    let currency = sent.one("currency").to_ascii_uppercase();
    if currency.len() != 3 || !currency.bytes().all(|byte| byte.is_ascii_uppercase()) {
        return Err("currency");
    }
    let text = sent.one("text").replace('\r', "");
    let all = [("number", number.to_owned()), ("date", date), ("total", total), ("currency", currency), ("text", text)];
    let filled = all.into_iter().filter(|(_, value)| !value.is_empty());
    Ok((format!("{KIND}/{id}"), filled.map(|(name, value)| (name.to_owned(), value.into())).collect()))
}

async fn give(mut context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = open(&context, &id).await?;
    let number = sent.one("number");
    let (wrong, why) = match read(&sent) {
        Err(wrong) => (wrong, late(say(format!("page-serve-invoice-bad-{wrong}")))),
        // The route would replace the values, and a mistyped number would change an invoice that the customer has.
        Ok((record, _)) if !context.fields_or_none(&record).await?.is_empty() => {
            ("number", late(msg!("page-serve-invoice-exists", number)))
        }
        Ok((record, fields)) => match context.try_call(GiveToPeer::new(&peer.id, record, fields)).await {
            Err(error) => ("", late(context.refusal(&error)?)),
            Ok(GivenJson { told }) => {
                let has_it = !told.is_empty() && told.iter().all(|told| told.state == Delivery::Delivered);
                let said = if has_it { "page-serve-invoice-given" } else { "page-serve-invoice-queued" };
                return Ok(context.done(customer_path(&peer.id), msg!(said, peer = &peer.peer, number)));
            }
        },
    };
    context.said = Some(why);
    form(&context, &peer, &sent, wrong)
}
