//! The box in which staff paste the parcel code of a web order, and the label that it gives.
//!
//! Each copy or print for a recipient is read again from the node, which tells the customer and
//! returns only what that recipient may get.

use allod_api::{GiveBackParcel, ParcelLabelJson, ReadParcel, ShowPeer, Url};
use allod_client::ClientError;
use allod_messages::{Facts, plain};
use allod_protocol::step::command::Recipient;
use axum::{http::StatusCode, response::IntoResponse};
use maud::{Html, ToHtml, html};

use super::serving::client_of_shard;
use crate::{
    computer::{
        customer::label::{loans_digest, render_copyable, render_printable},
        tabs::for_a_company,
    },
    framework::{
        Field, FormData, PageContext, PageError, PageResult, Routes, bdi, marked, parts::*,
        redirect,
    },
};

const HERE: &str = "/parcel";
const SHOWN_PATH: &str = "/parcel/shown";
const GIVE_BACK_PATH: &str = "/parcel/give-back";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, show_form, show_label)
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

/// Shows an order's address with its buttons, or ready to copy or print if one was pressed.
async fn show_label(context: PageContext, sent: FormData) -> PageResult {
    let recipient = sent.non_empty("to");
    let request = ReadParcel::new(sent.value_or("code", "-"), sent.value("order")).to(recipient);
    let parcel = match context.try_call(request).await {
        Ok(parcel) => parcel,
        Err(error) => return show_form_with(&context, &sent, render_refusal(&context, &error)?),
    };

    let digest = load_digest(&context, &parcel.person).await?;
    let refresh = Url::new(SHOWN_PATH)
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

    let is_output = sent.has("print") || sent.has("copy");
    context.sheet(&title).show(html! {
        (back_link("/", "counter-back"))
        div.stack.unprinted {
            (heading(title.clone(), reader))
            @if parcel.moved { (Notice::warning("parcel-moved")) }
        }
        div.stack data-refresh=(refresh.as_str()) {
            @if sent.has("print") {
                (render_printable(&lines))
            } @else if sent.has("copy") {
                (render_copyable(&lines))
            } @else {
                p.value #label {
                    @for (place, line) in lines.iter().enumerate() { @if place > 0 { br; } (marked(bdi(line))) }
                }
            }
        }
        div.stack.unprinted {
            @if is_output {
                (render_read_form(&context, &sent, None, secondary_button("parcel-back-to-order")))
                (footnote("parcel-told"))
            } @else {
                (render_buttons(&context, &sent, &parcel))
            }
        }
    })
}

/// Says why there is no label. The advice for a parcel names no command, so it is shown too.
fn render_refusal(context: &PageContext, error: &ClientError) -> Result<Html, PageError> {
    let notice = match error {
        ClientError::Rejected(body) if body.id.starts_with("parcel-") => {
            let advice = locale().advice(msg!(body.id, ..Facts::from_map(&body.facts)));
            html! { (context.error_text(body)) " " (say(msg!("parcel-advice", advice))) }
        }
        _ => html! { (context.refusal_text(error)?) },
    };
    Ok(Notice::warning(notice).to_html())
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
    let button = |output: &str, text: Html| html! { button.second name=(output) value="yes" { span { (text) } } };
    let outputs =
        html! { (button("copy", say("counter-copy"))) (button("print", say("counter-print"))) };
    let for_ourselves = render_read_form(context, sent, None, outputs);
    let give_back = html! {
        (hidden_field("code", &parcel.parcel))
        (paragraph("parcel-give-back-lead"))
        (secondary_submit("parcel-give-back"))
    };

    html! {
        @for name in &carriers {
            (render_read_form(context, sent, Some(name.as_str()), html! {
                (button("copy", say(msg!("counter-copy-for", name = name.as_str()))))
                (button("print", say(msg!("parcel-print-for", name = name.as_str()))))
            }))
        }
        @if carriers.is_empty() { (for_ourselves) }
        @if !invoices.is_empty() {
            (render_read_form(context, sent, Some(Recipient::INVOICE), button("copy", say("parcel-copy-for-invoice"))))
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
        (hidden_field("code", sent.value("code")))
        (hidden_field("order", sent.value("order")))
        @if let Some(name) = recipient { (hidden_field("to", name)) }
        (buttons)
    };
    context.actions_form(HERE, content)
}

/// Leaves an open label once the customer's loans have changed, since she may have moved or taken
/// it back.
async fn refresh_label(context: PageContext) -> PageResult {
    let Some(person) = context.query.non_empty("person") else {
        return Ok(redirect(HERE));
    };

    let digest = load_digest(&context, person).await?;
    if context.is_refresh() && digest == context.query.value("shown") {
        return Ok(StatusCode::NO_CONTENT.into_response());
    }
    Ok(context.redirect_with_message(HERE, failure_text("parcel-changed")))
}

async fn load_digest(context: &PageContext, person: &str) -> Result<String, PageError> {
    let (_, client) = client_of_shard(context, person).await?;
    let to_screen = |error| context.error_screen(&error);
    let peer = client
        .call(ShowPeer::new(person))
        .await
        .map_err(to_screen)?;
    loans_digest(&client, &peer).await.map_err(to_screen)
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
