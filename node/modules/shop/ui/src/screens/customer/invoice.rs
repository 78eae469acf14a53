//! The screen on which a company writes an invoice and gives it to a customer.

use allod_api::{
    GivenJson, INVOICE_KIND, PeerJson, SendInvoice,
    invoice::{Invoice, InvoiceError, InvoiceLine},
};
use allod_messages::{fields::field_label, typed};
use allod_page::framework::{
    Field, FormData, PageContext, PageResult, Routes, TextArea, bdi, customer_names::petname_text,
    customer_path, labelled_control, load_own_details, own_detail, parts::*, warning_span,
};
use allod_protocol::{model::value::Type, step::command::Delivery};
use axum::{
    extract::{Multipart, Path},
    routing,
};
use data_encoding::BASE64;
use maud::{Html, html};

use super::{CONFIRMED, confirmation, load_customer, render_identity, subpath};

/// How many lines the form has. A longer invoice comes as its original, or through the gateway.
const LINES: usize = 8;
/// The inputs of a line, each with the id of its label.
const LINE_INPUTS: [(&str, &str); 4] = [
    ("name", "page-serve-invoice-name"),
    ("quantity", "page-serve-invoice-quantity"),
    ("net_amount", "page-serve-invoice-net-amount"),
    ("vat_rate", "page-serve-invoice-vat-rate"),
];
/// A larger original than an invoice takes still gets a sentence, and the form keeps what was
/// typed.
const FORM_MAX_BYTES: usize = 32 << 20;

pub fn routes() -> Routes {
    let path = "/customers/{id}/invoice";
    Routes::new()
        .get(path, show_empty_form)
        .route(path, routing::post(give))
        .body_limit(FORM_MAX_BYTES)
}

async fn show_empty_form(context: PageContext, id: String) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    let today = locale().day_ahead(0).to_string();
    let own = load_own_details(&context).await?;
    let usual = [
        ("issue_date", &*today),
        ("currency", "EUR"),
        ("payment_account", own_detail(&own, "iban")),
    ];
    show_form(&context, &peer, &FormData::from_pairs(&usual), "")
}

/// What was typed into the form, and the name of the input that has a mistake.
struct Typed<'t> {
    sent: &'t FormData,
    wrong: &'t str,
}

impl Typed<'_> {
    fn render_input(&self, name: &str, label: impl Phrase) -> Html {
        let value = self.sent.value(name);
        let field = if name.ends_with("_date") {
            Field::date(name, label, value)
        } else {
            Field::text(name, label, value)
        };
        field.render_invalid_if(name == self.wrong)
    }

    /// Renders the inputs that every invoice needs. Only the owner may name another bank account.
    fn render_main_inputs(&self, context: &PageContext) -> Html {
        html! {
            div.fields {
                (self.render_input("number", label_of("number")))
                div.pair.even {
                    (self.render_input("issue_date", label_of("date")))
                    (self.render_input("due_date", label_of("due")))
                }
                div.pair.even {
                    (self.render_input("total_with_vat", "page-serve-invoice-total"))
                    (self.render_input("currency", label_of("currency")))
                }
                @if context.is_owner() { (self.render_input("payment_account", label_of("iban"))) }
                (TextArea::new("note", "page-serve-invoice-text", self.sent.value("note")).max_length(2000))
                @if context.is_owner() {
                    @let file = html! { input type="file" id="original" name="original" accept=".pdf,.xml"; };
                    (labelled_control("original", &say("page-serve-invoice-original"), file))
                }
            }
            @if !context.is_owner() {
                @if let Some(account) = self.sent.non_empty("payment_account") {
                    (card(facts(fact(label_of("iban"), bdi(account)))))
                    (hidden_field("payment_account", account))
                }
            }
        }
    }

    /// Renders the disclosures with the lines, and with what a deposit or a credit note needs.
    fn render_folds(&self, context: &PageContext) -> Html {
        html! {
            details.fold #lines open[!read_lines(self.sent).is_empty()] {
                summary { (say("page-serve-invoice-lines")) }
                div.part { @for number in 1..=LINES { (self.render_line(number)) } }
            }
            details.fold #more open[self.sent.has("paid_amount") || self.sent.has("preceding_invoice")] {
                summary { (say("page-serve-invoice-more")) }
                div.part {
                    (self.render_input("paid_amount", "page-serve-invoice-paid"))
                    @if context.is_owner() {
                        (self.render_input("preceding_invoice", "page-serve-invoice-preceding"))
                        (footnote("page-serve-invoice-credit"))
                    }
                }
            }
        }
    }

    fn render_line(&self, number: usize) -> Html {
        html! {
            fieldset {
                (legend(msg!("page-serve-invoice-line", number)))
                div.fields {
                    @for pair in LINE_INPUTS.chunks(2) {
                        div.pair.even {
                            @for (name, label) in pair { (self.render_input(&format!("{name}{number}"), *label)) }
                        }
                    }
                }
            }
        }
    }
}

/// The usual label of an invoice's field.
fn label_of(field: &str) -> Html {
    html! { (field_label(&locale(), INVOICE_KIND, field)) }
}

/// `wrong` names the input that gets the focus.
fn show_form(context: &PageContext, peer: &PeerJson, sent: &FormData, wrong: &str) -> PageResult {
    let typed = Typed { sent, wrong };
    let action = context.form_action(subpath(peer, "invoice"));

    context.sheet("page-serve-invoice").show(html! {
        (heading(say_about("page-serve-invoice-title", &petname_text(peer)), render_identity(peer)))
        form.stack method="post" enctype="multipart/form-data" action=(action) {
            (no_default_button())
            (typed.render_main_inputs(context))
            (card(typed.render_folds(context)))
            @if let Some(doubt) = find_doubt(sent) { (confirmation(&doubt.values)) }
            (decision(
                say_about("page-serve-invoice-keeps", &petname_text(peer)),
                secondary_button_to(customer_path(&peer.id), "page-not-now"),
                main_button("label-send"),
            ))
        }
    })
}

/// The id of the sentence that says how to correct this input.
fn mistake_id(input: &str) -> &'static str {
    match input {
        "number" | "preceding_invoice" => "page-serve-invoice-bad-number",
        "issue_date" | "due_date" => "page-serve-invoice-bad-date",
        "currency" => "page-serve-invoice-bad-currency",
        "lines" => "page-serve-invoice-bad-lines",
        "paid_amount" => "page-serve-invoice-bad-paid",
        "payment_account" => "staff-account-wrong",
        "note" => "page-serve-invoice-bad-note",
        "original" => "page-serve-invoice-bad-original",
        _ => "page-serve-invoice-bad-total",
    }
}

/// What is rarely right on an invoice, and so needs a confirmation.
struct Doubt {
    /// The input that gets the focus.
    input: &'static str,
    /// The id of the sentence that says it.
    id: &'static str,
    /// What the confirmation is about.
    values: String,
}

fn find_doubt(sent: &FormData) -> Option<Doubt> {
    let fields = read_invoice(sent, None).to_fields().ok()?;
    let text = |name| {
        Some(
            fields
                .iter()
                .find(|(field, _)| *field == name)?
                .1
                .to_string(),
        )
    };
    let is_negative = |name| text(name).is_some_and(|amount| amount.starts_with('-'));

    let is_overpaid = is_negative("payable") && !is_negative("total");
    let is_due_early = text("due").is_some() && text("due") < text("date");
    let (input, id) = match (is_due_early, is_overpaid) {
        (true, false) => ("due_date", "page-serve-invoice-due-early"),
        (false, true) => ("paid_amount", "page-serve-invoice-overpaid"),
        (true, true) => ("due_date", "page-serve-invoice-both-odd"),
        (false, false) => return None,
    };
    let values = ["date", "due", "payable"]
        .map(|name| text(name).unwrap_or_default())
        .join("/");
    Some(Doubt { input, id, values })
}

/// An amount as the API takes it. One that can't be read stays as typed, and is then refused by
/// name.
fn read_amount(sent: &FormData, name: &str) -> Option<String> {
    let typed = sent.non_empty(name)?.trim_end_matches(['%', ' ']);
    Some(typed::normalise_amount(typed, lang()).unwrap_or_else(|| format!("{typed}?")))
}

fn read_lines(sent: &FormData) -> Vec<InvoiceLine> {
    let line = |number: usize| {
        let [name, quantity, net, rate] = LINE_INPUTS.map(|(name, _)| format!("{name}{number}"));
        [&name, &quantity, &net, &rate]
            .iter()
            .any(|input| sent.has(input))
            .then(|| InvoiceLine {
                name: sent.value(&name).to_owned(),
                quantity: read_amount(sent, &quantity),
                net_amount: read_amount(sent, &net).unwrap_or_default(),
                vat_rate: read_amount(sent, &rate),
            })
    };
    (1..=LINES).filter_map(line).collect()
}

fn read_invoice(sent: &FormData, original: Option<&[u8]>) -> Invoice {
    let text = |name| sent.non_empty(name).map(|text| text.replace('\r', ""));
    let day =
        |name| text(name).map(|day| typed::normalise(Type::Date, &day, lang()).unwrap_or(day));
    Invoice {
        number: sent.value("number").to_owned(),
        issue_date: day("issue_date").unwrap_or_default(),
        due_date: day("due_date"),
        currency: sent.value("currency").to_ascii_uppercase(),
        preceding_invoice: text("preceding_invoice"),
        lines: read_lines(sent),
        vat_total: None,
        total_with_vat: read_amount(sent, "total_with_vat"),
        paid_amount: read_amount(sent, "paid_amount"),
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
    let peer = load_customer(&context, &id).await?;
    let too_large = |_| {
        context.redirect_with_message(
            subpath(&peer, "invoice"),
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
    let invoice = read_invoice(&sent, original);
    let number = sent.value("number");

    let (wrong, why) = match (invoice.to_fields(), find_doubt(&sent)) {
        (Err(InvoiceError(wrong, _)), _) => (wrong, warning_span(say(mistake_id(wrong)))),
        (_, Some(doubt)) if sent.value(CONFIRMED) != doubt.values => {
            (doubt.input, warning_span(say(doubt.id)))
        }
        _ => match context
            .try_call(SendInvoice {
                name: peer.id.clone(),
                body: invoice,
            })
            .await
        {
            Err(error) => ("number", warning_span(context.refusal_text(&error)?)),
            Ok(GivenJson { deliveries }) => {
                let has_it = !deliveries.is_empty()
                    && deliveries
                        .iter()
                        .all(|status| status.state == Delivery::Delivered);
                let said = if has_it {
                    "page-serve-invoice-given"
                } else {
                    "page-serve-invoice-queued"
                };
                return Ok(context.redirect_with_success(
                    customer_path(&peer.id),
                    msg!(said, peer = &petname_text(&peer), number),
                ));
            }
        },
    };

    // A browser forgets a chosen file.
    context.flash = Some(
        html! { (why) @if original.is_some() && wrong != "original" { " " (say("page-serve-invoice-choose-again")) } },
    );
    show_form(&context, &peer, &sent, wrong)
}
