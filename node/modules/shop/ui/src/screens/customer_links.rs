//! Screens that link one of a company's records to a customer, or unlink it.

use allod_api::{
    LinkRecord, RecordLinkJson, RecordLinkState, SetFields, SetItemJson, ShowPeer, ShowRecordLink,
};
use allod_messages::fields;
use allod_protocol::operations::customer_list::NUMBER_FIELD;
use itertools::Itertools;
use maud::{Html, ToHtml, html};

use allod_page::{
    domain::identity,
    framework::{
        Field, FormData, Locale, PageContext, PageError, PageResult, Routes, bdi, customer_path,
        parts::*, record_path,
    },
};

const LINK: &str = "/customer-list/link";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(LINK, confirm, link)
        .post("/customer-list/unlink", unlink)
}

/// The row that says whom a record is linked to. It offers the link to a customer whose number the
/// record carries.
fn state_row(context: &PageContext, record: &str, title: &str, link: &RecordLinkJson) -> Row {
    let customer = link.person.as_ref().zip(link.who.as_ref());
    let peer =
        html! { @if let Some((id, name)) = customer { (name_link(customer_path(id), name)) } };
    let id = match link.state.known() {
        Some(RecordLinkState::Linked) => "customer-list-is-linked",
        Some(RecordLinkState::Offered) => "customer-list-is-offered",
        Some(RecordLinkState::Everybody) => "customer-list-is-everybody",
        Some(RecordLinkState::Unlinked) | None => "customer-list-is-unlinked",
    };
    let row = Row::plain(msg!(id, peer)).badge(icon_badge(Tone::Plain, Icon::Person));

    match &link.person {
        Some(person) if link.state == RecordLinkState::Offered => row.action(context.post_form(
            LINK,
            html! {
                (hidden_field("record", record))
                (hidden_field("customer", person))
                (row_button("customer-list-link", bdi(title)))
            },
        )),
        _ => row,
    }
}

/// Renders the card of a company's record that says whom it is linked to, and changes that.
pub async fn section(context: &PageContext, record: &str, title: &str) -> Result<Html, PageError> {
    let link = context.call(ShowRecordLink::new(record)).await?;
    let mut card = Card::untitled()
        .id("link")
        .part(rows([state_row(context, record, title, &link)]));

    if matches!(
        link.state.known(),
        Some(RecordLinkState::Linked | RecordLinkState::Everybody)
    ) {
        return Ok(card.part(render_unlink_form(context, record)).to_html());
    }
    if link.state == RecordLinkState::Unlinked && fields::split_path(record).0 == "contact" {
        card = card.part(render_number_form(context, record));
    }
    Ok(card.part(render_customer_search(record)).to_html())
}

fn render_unlink_form(context: &PageContext, record: &str) -> Html {
    context.folded_form(
        "customer-list-unlink",
        "/customer-list/unlink",
        "customer-list-unlink",
        html! {
            (hidden_field("record", record))
            (footnote("customer-list-unlink-what"))
        },
    )
}

fn render_number_form(context: &PageContext, record: &str) -> Html {
    context.folded_form(
        "customer-record-number",
        "/set",
        "page-save",
        html! {
            (hidden_field("path", format!("{record}/{NUMBER_FIELD}")))
            (Field::text("value", "customer-list-number", ""))
            (footnote("customer-record-number-how"))
        },
    )
}

fn render_customer_search(record: &str) -> Html {
    fold(
        "customer-list-choose",
        html! {
            form.inline action=(LINK) {
                (hidden_field("record", record))
                (Field::text("who", "customer-list-who", ""))
                (secondary_button("page-go-on"))
            }
        },
    )
}

/// Shows who was meant before anything is linked, since anybody can choose any name.
async fn confirm(context: PageContext, asked: FormData) -> PageResult {
    Locale::set_of_person(true);
    let record = asked.value("record");
    let who = asked.value("who");
    let fields = context.load_fields_or_empty(record).await?;
    let back = record_path(record);
    if who.is_empty() {
        return Ok(context.redirect_with_message(&back, "customer-list-type-who"));
    }

    let peer = context.call_or_redirect(ShowPeer::new(who), &back).await?;
    let values = fields::in_schema_order(&fields)
        .iter()
        .map(|field| fields::format_field(&locale(), field))
        .join(" · ");
    let summary = html! {
        (fact("customers-column-record", bdi(&fields::shortened(&values))))
        (fact("customers-column-name", identity(&peer)))
        (fact("customers-column-since", locale().day(&peer.since)))
    };

    context.sheet("customer-list-choose").show(html! {
        (headline(say_about("customer-list-confirm", &peer.peer)))
        (card(facts(summary)))
        @if peer.self_named && who == peer.peer { (Notice::new(Icon::Warning, "customer-list-own-name")) }
        (context.form(LINK, html! {
            (hidden_field("record", record))
            (hidden_field("customer", &peer.id))
            (decision(
                "customer-list-link-what",
                secondary_button_to(&back, "page-not-now"),
                main_button("customer-list-link"),
            ))
        }))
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
    Ok(context.redirect_with_success(&then, "page-saved"))
}

async fn unlink(context: PageContext, sent: FormData) -> PageResult {
    let record = sent.value("record");
    let item = SetItemJson {
        path: record.to_owned(),
        about: Some("nobody".to_owned()),
        ..SetItemJson::default()
    };
    context.call(SetFields::new(vec![item])).await?;
    Ok(context.redirect_with_success(record_path(record), "page-saved"))
}
