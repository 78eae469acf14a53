//! Screens that link one of a company's records to a customer, or unlink it.

use allod_api::{
    LinkRecord, RecordLinkJson, RecordLinkState, SetFields, SetItemJson, ShowPeer, ShowRecordLink,
};
use allod_messages::fields;
use allod_protocol::operations::customer_list::NUMBER_FIELD;
use itertools::Itertools;
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{
        Field, FormData, Locale, PageContext, PageError, PageResult, Routes, Tab, bdi,
        customer_path, parts::*, record_path,
    },
};

const LINK: &str = "/customer-list/link";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(LINK, confirm, link)
        .post("/customer-list/unlink", unlink)
}

/// One sentence about how a record stands, with a link to its customer.
fn standing(link: &RecordLinkJson) -> Markup {
    let customer = link.person.as_ref().zip(link.who.as_ref());
    let customer =
        html! { @if let Some((id, name)) = customer { (name_link(customer_path(id), name)) } };
    say(msg!(
        format!("customer-list-is-{}", link.state),
        peer = customer
    ))
}

/// The button that links a record to the customer whose number it carries.
fn offer(context: &PageContext, record: &str, title: &str, link: &RecordLinkJson) -> Markup {
    if link.state != RecordLinkState::Offered {
        return Markup::default();
    }
    html! {
        @if let Some(person) = &link.person {
            form method="post" action=(context.form_action(LINK)) {
                (hidden_field("record", record)) (hidden_field("customer", person))
                (secondary_button(with_screen_reader_text("customer-list-link", bdi(title))))
            }
        }
    }
}

/// The part of a company's record that says whom it is linked to, and changes that.
pub async fn section(
    context: &PageContext,
    record: &str,
    title: &str,
) -> Result<Markup, PageError> {
    let link = context.call(ShowRecordLink::new(record)).await?;
    Ok(html! {
        section.part #link {
            p { (standing(&link)) }
            (offer(context, record, title, &link))
            @if matches!(link.state.known(), Some(RecordLinkState::Linked | RecordLinkState::Everybody)) {
                (context.drawer_form(
                    "customer-list-unlink",
                    "/customer-list/unlink",
                    "customer-list-unlink-do",
                    html! {
                        (hidden_field("record", record))
                        (paragraph("customer-list-unlink-what"))
                    },
                ))
            } @else {
                @if link.state == RecordLinkState::Unlinked && fields::split_path(record).0 == "contact" {
                    (context.drawer_form("customer-record-number", "/set", "page-save", html! {
                        (hidden_field("path", format!("{record}/{NUMBER_FIELD}")))
                        (Field::text("value", with_hint("customer-list-number", "customer-record-number-how"), ""))
                    }))
                }
                details {
                    summary.button.second { (say("customer-list-choose")) }
                    form.opened action=(LINK) {
                        (hidden_field("record", record))
                        (Field::text("who", "customer-list-who", ""))
                        (submit("page-go-on"))
                    }
                }
            }
        }
    })
}

/// Shows who was meant before anything is linked, since anybody can choose any name.
async fn confirm(context: PageContext, asked: FormData) -> PageResult {
    Locale::set_of_person(true);
    let record = asked.value("record");
    let who = asked.value("who");
    let fields = context.load_fields_or_empty(record).await?;
    let up = record_path(record);
    if who.is_empty() {
        return Ok(context.redirect_with_message(&up, "customer-list-type-who"));
    }

    let peer = context.call_or_redirect(ShowPeer::new(who), &up).await?;
    let values = fields::in_schema_order(&fields)
        .iter()
        .map(|field| fields::format_field(&locale(), field))
        .join(" · ");
    context
        .question_screen(Tab::Data, "customer-list-choose")
        .show(html! {
            (back_link(&up, "customer-list-back"))
            div.top {
                h1 { (say_about("customer-list-confirm", &peer.peer)) }
                p.lead.yours { (bdi(&fields::shortened(&values))) }
                p {
                    (msg!("customer-list-since", day = locale().day(&peer.since))) " "
                    (identity(&peer))
                }
            }
            section.note {
                @if peer.self_named && who == peer.peer { (bold_line("customer-list-own-name")) }
                (paragraph("customer-list-link-what"))
            }
            (context.confirmation_form(
                LINK,
                &[("record", record), ("customer", &peer.id)],
                "customer-list-link",
                &up,
                "page-not-now",
            ))
        })
}

async fn link(context: PageContext, sent: FormData) -> PageResult {
    let then = record_path(sent.value("record"));
    context
        .call_or_redirect(
            LinkRecord::new(sent.value("record"), sent.value("customer")),
            &then,
        )
        .await?;
    Ok(context.redirect_with_success(&then, "customer-list-linked-one"))
}

async fn unlink(context: PageContext, sent: FormData) -> PageResult {
    let record = sent.value("record");
    let item = SetItemJson {
        path: record.to_owned(),
        about: Some("nobody".to_owned()),
        ..SetItemJson::default()
    };
    context.call(SetFields::new(vec![item])).await?;
    Ok(context.redirect_with_success(record_path(record), "customer-list-unlinked-one"))
}
