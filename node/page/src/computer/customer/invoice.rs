//! The screen on which a company writes an invoice and gives it to a customer.

use allod_api::{GivenJson, INVOICE_KIND, PeerJson, SendInvoice};
use allod_formats::invoice::{Invoice, InvoiceError, InvoiceLine};
use allod_messages::{fields::field_label, typed};
use allod_protocol::{model::value::Type, step::command::Delivery};
use axum::{
    extract::{Multipart, Path},
    routing,
};
use data_encoding::BASE64;
use maud::{Markup, html};

use super::{back_to, below, open, who};
use crate::framework::{
    Field, FormData, PageContext, PageResult, Routes, Tab, TextArea, bdi, customer_path,
    load_own_details, own_detail, parts::*, warning_span,
};

/// How many lines the form has. A longer invoice comes as its original, or through the gateway.
const LINES: usize = 8;
const LINE_INPUTS: [&str; 4] = ["name", "quantity", "net_amount", "vat_rate"];
/// A larger original than an invoice takes still gets a sentence, and the form keeps what was
/// typed.
const FORM_MAX_BYTES: usize = 32 << 20;

pub fn routes() -> Routes {
    let path = "/customers/{id}/invoice";
    Routes::new()
        .get(path, new)
        .route(path, routing::post(give))
        .body_limit(FORM_MAX_BYTES)
}

async fn new(context: PageContext, id: String) -> PageResult {
    let peer = open(&context, &id).await?;
    let today = locale().day_ahead(0).to_string();
    let own = load_own_details(&context).await?;
    let usual = [
        ("issue_date", &*today),
        ("currency", "EUR"),
        ("payment_account", own_detail(&own, "iban")),
    ];
    form(&context, &peer, &FormData::from_pairs(&usual), "")
}

/// `wrong` names the input that gets the focus.
fn form(context: &PageContext, peer: &PeerJson, sent: &FormData, wrong: &str) -> PageResult {
    let label = |name: &str| html! { (field_label(&locale(), INVOICE_KIND, name)) };
    let input = |name: &str, label: Markup| {
        let kind = if name.ends_with("_date") {
            "date"
        } else {
            "text"
        };
        Field {
            input_type: kind,
            ..Field::text(name, label, sent.value(name))
        }
        .render_invalid_if(name == wrong)
    };

    let total_hint = if context.is_owner() {
        "page-serve-invoice-total"
    } else {
        "staff-invoice-total"
    };
    context.question_screen(Tab::Customers, "page-serve-invoice").show(html! {
        (back_to(peer))
        div.top { h1 { (say_about("page-serve-invoice-title", &peer.peer)) } (muted_paragraph(who(peer))) }
        form.stack method="post" enctype="multipart/form-data" action=(context.form_action(below(peer, "invoice"))) {
            div.part {
                (input("number", label("number"))) (input("issue_date", label("date")))
                (input("due_date", label("due")))
                (input("total_with_vat", with_hint(label("total"), total_hint)))
                (input("currency", label("currency")))
                @if context.is_owner() {
                    (input("payment_account", label("iban")))
                } @else if let Some(account) = sent.non_empty("payment_account") {
                    dl.record { (definition_row(label("iban"), bdi(account))) }
                    (hidden_field("payment_account", account))
                }
                @let text = with_hint(label("text"), "page-serve-invoice-text");
                (TextArea::new("note", text, sent.value("note")).max_length(2000))
                @if context.is_owner() {
                    div.field {
                        label for="original" { (with_hint(label("file"), "page-serve-invoice-original")) }
                        input type="file" id="original" name="original" accept=".pdf,.xml";
                    }
                }
                details #lines open[!lines(sent).is_empty()] {
                    (summary_line("page-serve-invoice-lines"))
                    div.opened { @for number in 1..=LINES { fieldset {
                        (legend(msg!("page-serve-invoice-line", number)))
                        div.filters { @for name in LINE_INPUTS {
                            (input(&format!("{name}{number}"), say(format!("page-serve-invoice-{name}"))))
                        } }
                    } } }
                }
                details #more open[sent.has("paid_amount") || sent.has("preceding_invoice")] {
                    (summary_line("page-serve-invoice-more"))
                    div.opened {
                        (input("paid_amount", say("page-serve-invoice-paid")))
                        @if context.is_owner() {
                            (input("preceding_invoice", with_hint(label("refers_to"), "page-serve-invoice-preceding")))
                        }
                    }
                }
            }
            (note("page-ask-cannot-undo", msg!("page-serve-invoice-keeps", peer = &peer.peer)))
            (submit_or("page-serve-invoice-do", customer_path(&peer.id), "page-not-now"))
        }
    })
}

/// An amount as the API takes it. One that can't be read stays as typed, and is then refused by
/// name.
fn amount(sent: &FormData, name: &str) -> Option<String> {
    let typed = sent.non_empty(name)?.trim_end_matches(['%', ' ']);
    Some(typed::normalise_amount(typed, lang()).unwrap_or_else(|| format!("{typed}?")))
}

fn lines(sent: &FormData) -> Vec<InvoiceLine> {
    let line = |number: usize| {
        let [name, quantity, net, rate] = LINE_INPUTS.map(|name| format!("{name}{number}"));
        [&name, &quantity, &net, &rate]
            .iter()
            .any(|input| sent.has(input))
            .then(|| InvoiceLine {
                name: sent.value(&name).to_owned(),
                quantity: amount(sent, &quantity),
                net_amount: amount(sent, &net).unwrap_or_default(),
                vat_rate: amount(sent, &rate),
            })
    };
    (1..=LINES).filter_map(line).collect()
}

fn read(sent: &FormData, original: Option<&[u8]>) -> Invoice {
    let text = |name| sent.non_empty(name).map(|text| text.replace('\r', ""));
    let day =
        |name| text(name).map(|day| typed::normalise(Type::Date, &day, lang()).unwrap_or(day));
    Invoice {
        number: sent.value("number").to_owned(),
        issue_date: day("issue_date").unwrap_or_default(),
        due_date: day("due_date"),
        currency: sent.value("currency").to_ascii_uppercase(),
        preceding_invoice: text("preceding_invoice"),
        lines: lines(sent),
        vat_total: None,
        total_with_vat: amount(sent, "total_with_vat"),
        paid_amount: amount(sent, "paid_amount"),
        payment_account: text("payment_account"),
        note: text("note"),
        original: original.map(|bytes| BASE64.encode(bytes)),
    }
}

async fn give(
    mut context: PageContext,
    Path(id): Path<String>,
    form_data: Multipart,
) -> PageResult {
    let peer = open(&context, &id).await?;
    let too_large = |_| {
        context.redirect_with_message(
            below(&peer, "invoice"),
            warning_span(say("page-serve-invoice-bad-original")),
        )
    };
    let (sent, files) = FormData::from_multipart(form_data)
        .await
        .map_err(too_large)?;
    let original = files
        .first()
        .map(|(_, bytes)| &bytes[..])
        .filter(|bytes| !bytes.is_empty());
    let invoice = read(&sent, original);
    let number = sent.value("number");

    let (wrong, why) = match invoice.to_fields() {
        Err(InvoiceError(wrong, _)) => (
            wrong,
            warning_span(say(format!("page-serve-invoice-bad-{wrong}"))),
        ),
        Ok(_) => match context
            .try_call(SendInvoice {
                name: peer.id.clone(),
                body: invoice,
            })
            .await
        {
            Err(error) => ("number", warning_span(context.refusal_text(&error)?)),
            Ok(GivenJson { told }) => {
                let has_it =
                    !told.is_empty() && told.iter().all(|told| told.state == Delivery::Delivered);
                let said = if has_it {
                    "page-serve-invoice-given"
                } else {
                    "page-serve-invoice-queued"
                };
                return Ok(context.redirect_with_success(
                    customer_path(&peer.id),
                    msg!(said, peer = &peer.peer, number),
                ));
            }
        },
    };

    // A browser forgets a chosen file.
    context.flash = Some(
        html! { (why) @if original.is_some() && wrong != "original" { " " (say("page-serve-invoice-choose-again")) } },
    );
    form(&context, &peer, &sent, wrong)
}
