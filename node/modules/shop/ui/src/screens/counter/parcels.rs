//! The box in which staff paste the parcel code of a web order, and the label that it gives.
//!
//! Each copy or print for a recipient is read again from the node, which tells the customer and
//! returns only what that recipient may get.

use allod_api::{GiveBackParcel, ParcelLabelJson, ReadParcel, ReadTypedParcel, ShowPeer, Url};
use allod_client::ClientError;
use allod_messages::{Facts, plain};
use allod_page::{
    computer::tabs::for_a_company,
    framework::{
        Field, FormData, PageContext, PageError, PageResult, Routes, bdi, marked, parts::*,
        redirect,
    },
};
use allod_protocol::step::command::Recipient;
use axum::{http::StatusCode, response::IntoResponse};
use maud::{Html, ToHtml, html};

use crate::screens::customer::label::{
    copy_button, loans_digest, render_copyable, render_printable,
};

const HERE: &str = "/parcel";
const LABEL_PATH: &str = "/parcel/label";
const SHOWN_PATH: &str = "/parcel/shown";
const GIVE_BACK_PATH: &str = "/parcel/give-back";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, show_form, find_order)
        .get_post(LABEL_PATH, show_order, show_label)
        .get(SHOWN_PATH, refresh_label)
        .post(GIVE_BACK_PATH, give_back)
}

/// Renders the box for the counter.
pub fn render_box(context: &PageContext) -> Html {
    let form = render_fields(&FormData::default(), secondary_submit("parcel-get-label"));
    Card::new("parcel-title")
        .id("parcel")
        .part(context.part_form(HERE, form))
        .to_html()
}

fn render_fields(sent: &FormData, button: Html) -> Html {
    html! {
        div.fields {
            (Field::text("code", "parcel-code", sent.value("code")))
            (Field::text("order", "parcel-order", sent.value("order")))
        }
        (button)
    }
}

async fn show_form(context: PageContext) -> PageResult {
    show_form_with(&context, &FormData::default(), Html::default())
}

fn show_form_with(context: &PageContext, sent: &FormData, notice: Html) -> PageResult {
    for_a_company(context, "/")?;
    context.sheet("parcel-title").show(html! {
        (back_link("/", "counter-back"))
        (headline("parcel-title"))
        (notice)
        (context.form(HERE, render_fields(sent, submit("parcel-get-label"))))
    })
}

/// The address at `path` for the code and the order in this form.
fn order_url(path: &str, sent: &FormData) -> Url {
    Url::new(path)
        .with_param("code", sent.value("code"))
        .with_param("order", sent.value("order"))
}

fn typed_request(sent: &FormData) -> ReadTypedParcel {
    ReadTypedParcel::new(sent.value_or("code", "-"), sent.value("order"))
}

/// Leads to the label of the order that staff have typed, after the correction or the question to its
/// customer that they have chosen.
async fn find_order(context: PageContext, sent: FormData) -> PageResult {
    let read = if sent.has("ask") {
        let request = ReadParcel::new(sent.value_or("code", "-"), sent.value("order"));
        context.try_call(request).await
    } else {
        let request = typed_request(&sent).corrects(sent.non_empty("corrects"));
        context.try_call(request).await
    };

    match read {
        Ok(_) => Ok(redirect(order_url(LABEL_PATH, &sent))),
        Err(error) => show_refusal(&context, &sent, &error),
    }
}

/// Shows an order's address with its buttons. A link hands nothing over, whatever its query says.
async fn show_order(context: PageContext, query: FormData) -> PageResult {
    let order = ["code", "order"].map(|name| (name, query.value(name)));
    show_label(context, FormData::from_pairs(&order)).await
}

/// Shows an order's address with its buttons, or ready to copy or print if one was pressed.
async fn show_label(context: PageContext, sent: FormData) -> PageResult {
    let recipient = sent.non_empty("to");
    let parcel = match context.try_call(typed_request(&sent).to(recipient)).await {
        Ok(parcel) => parcel,
        Err(error) => return show_refusal(&context, &sent, &error),
    };

    let digest = load_digest(&context, &parcel.person).await?;
    let refresh = order_url(SHOWN_PATH, &sent)
        .with_param("person", &parcel.person)
        .with_param("shown", &digest);
    let lines = label_lines(&parcel, recipient);
    let order = sent.value("order").trim_start_matches('#');
    let title = msg!("parcel-order-title", order);
    let reader = match recipient {
        Some(Recipient::INVOICE) => say("parcel-for-invoice"),
        Some(name) => say(msg!("recipients-values", name)),
        None => html! { (say("parcel-lent")) " " (locale().until(parcel.ends.map(|end| end.0))) },
    };

    let is_output = sent.has("output");
    context.sheet(&title).show(html! {
        (back_link("/", "counter-back"))
        div.stack.unprinted {
            (heading(title.clone(), reader))
            @if parcel.moved { (Notice::warning("parcel-moved")) }
        }
        // A change of an order's address makes no event, so the screen keeps looking.
        div.stack data-refresh=(refresh.as_str()) data-wait {
            @if sent.has("print") {
                (render_printable(&lines))
            } @else if is_output {
                (render_copyable(&lines))
            } @else {
                p.value #label {
                    @for (place, line) in lines.iter().enumerate() { @if place > 0 { br; } (marked(bdi(line))) }
                }
            }
        }
        div.stack.unprinted {
            @if is_output {
                (secondary_button_to(order_url(LABEL_PATH, &sent), "parcel-back-to-order"))
                (footnote("parcel-told"))
            } @else {
                (render_buttons(&context, &sent, &parcel))
            }
        }
    })
}

/// Shows the form again, and says why there is no label. The advice for a parcel names no command, so
/// it is shown too.
fn show_refusal(context: &PageContext, sent: &FormData, error: &ClientError) -> PageResult {
    let notice = match error {
        ClientError::Rejected(body) if body.id.starts_with("parcel-") => {
            let advice = locale().advice(msg!(body.id, ..Facts::from_map(&body.facts)));
            let why = html! { (context.error_text(body)) " " (say(msg!("parcel-advice", advice))) };
            html! { (Notice::warning(why)) (render_choice(context, sent, body.fact("served"))) }
        }
        _ => Notice::warning(html! { (context.refusal_text(error)?) }).to_html(),
    };
    show_form_with(context, sent, notice)
}

/// Renders the two answers for a code that has `served` another order, if it has.
fn render_choice(context: &PageContext, sent: &FormData, served: &str) -> Html {
    let content = html! {
        (hidden_order(sent))
        (value_button("corrects", served, msg!("parcel-is-typo", served)))
        (value_button("ask", "yes", "parcel-is-other"))
    };
    html! { @if !served.is_empty() { (context.actions_form(HERE, content)) } }
}

fn hidden_order(sent: &FormData) -> Html {
    html! { (hidden_field("code", sent.value("code"))) (hidden_field("order", sent.value("order"))) }
}

/// The lines of the label, and the contact details that were read with it. An invoice needs none.
fn label_lines(parcel: &ParcelLabelJson, recipient: Option<&str>) -> Vec<String> {
    let mut lines = parcel.address.label.clone();
    if recipient == Some(Recipient::INVOICE) {
        return lines;
    }

    if let Some(phone) = parcel.text("phone") {
        lines.push(say_text(msg!("parcel-phone", value = plain(phone))));
    }
    if let Some(email) = parcel.text("email") {
        lines.push(say_text(msg!("parcel-email", value = plain(email))));
    }
    lines
}

fn render_buttons(context: &PageContext, sent: &FormData, parcel: &ParcelLabelJson) -> Html {
    let (invoices, carriers): (Vec<&String>, Vec<&String>) = parcel
        .recipients
        .iter()
        .partition(|name| *name == Recipient::INVOICE);
    let print = |text: Html| value_button("print", "yes", text);
    let outputs = html! { (copy_button(say("counter-copy"), false)) (print(say("counter-print"))) };
    let for_ourselves = render_read_form(context, sent, None, outputs);
    let give_back = html! {
        (hidden_field("code", &parcel.parcel))
        (paragraph("parcel-give-back-lead"))
        (secondary_submit("parcel-give-back"))
    };

    html! {
        @for name in &carriers {
            (render_read_form(context, sent, Some(name.as_str()), html! {
                (copy_button(say(msg!("counter-copy-for", name = name.as_str())), false))
                (print(say(msg!("parcel-print-for", name = name.as_str()))))
            }))
        }
        @if carriers.is_empty() { (for_ourselves) }
        @if !invoices.is_empty() {
            @let copy = copy_button(say("parcel-copy-for-invoice"), false);
            (render_read_form(context, sent, Some(Recipient::INVOICE), copy))
        }
        (footnote("parcel-told"))
        @if !carriers.is_empty() { (fold("parcel-no-carrier", for_ourselves.clone())) }
        (fold("parcel-delivered", context.form(GIVE_BACK_PATH, give_back)))
    }
}

/// Renders a form whose buttons read the same order again, for this recipient.
fn render_read_form(
    context: &PageContext,
    sent: &FormData,
    recipient: Option<&str>,
    buttons: Html,
) -> Html {
    let content = html! {
        (hidden_order(sent))
        (hidden_field("output", "yes"))
        @if let Some(name) = recipient { (hidden_field("to", name)) }
        (buttons)
    };
    context.actions_form(LABEL_PATH, content)
}

/// Reads an open label again once the customer's loans have changed, since she may have moved or
/// taken it back.
async fn refresh_label(context: PageContext) -> PageResult {
    let Some(person) = context.query.non_empty("person") else {
        return Ok(redirect(HERE));
    };

    let digest = load_digest(&context, person).await?;
    if context.is_refresh() && digest == context.query.value("shown") {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    Ok(redirect(order_url(LABEL_PATH, &context.query)))
}

async fn load_digest(context: &PageContext, person: &str) -> Result<String, PageError> {
    let peer = context.client.call(ShowPeer::new(person)).await;
    let peer = peer.map_err(|error| context.error_screen(&error))?;
    loans_digest(context, &peer).await
}

async fn give_back(context: PageContext, sent: FormData) -> PageResult {
    let request = GiveBackParcel::new(sent.value_or("code", "-"));
    let answer = context.call_or_redirect(request, HERE).await?;
    let outcome = if answer.told {
        "parcel-given-back"
    } else {
        "parcel-ended-before"
    };
    Ok(context.redirect_with_success("/", outcome))
}
