//! Screens on which a company lists its recipients, and hands one of them what a customer lends.

use allod_api::{
    AddRecipient, FieldJson, GrantJson, ListRecipients, PassOn, PeerJson, RecipientJson,
    RemoveRecipient,
};
use allod_messages::fields;
use allod_protocol::model::path::ONLY_FOR;
use axum::response::Response;
use maud::{Markup, Render, html};

use super::{
    back_to_customer, group_into_details, load_customer, render_lent_values, render_purpose,
    subpath,
};
use crate::{
    computer::tabs::for_a_company,
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Routes, Select, Tab,
        ask_form::{self, PURPOSES},
        bdi, customer_path,
        history::render_marks,
        list_peer_details,
        parts::*,
        redirect, warning_span,
    },
};

const HERE: &str = "/shop/recipients";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, list, add)
        .post("/shop/recipients/remove", remove)
        .get_post("/customers/{id}/passed", redirect_to_customer, pass_on)
}

async fn list(context: PageContext) -> PageResult {
    show_screen(&context, &FormData::default()).await
}

async fn show_screen(context: &PageContext, sent: &FormData) -> PageResult {
    for_a_company(context, "/")?;
    let recipients = context.list_first_page(ListRecipients::new()).await?;
    let lines = recipients.iter().map(|recipient| {
        let remove = html! {
            (hidden_field("name", &recipient.name))
            (row_button("page-remove", bdi(&recipient.name)))
        };
        TableLine::new(bdi(&recipient.name))
            .line(bdi(&recipient.site))
            .cell(render_purpose(&recipient.purpose))
            .cell(render_marks(&recipient.gets))
            .action(context.post_form("/shop/recipients/remove", remove))
    });
    let table = Table::new("page-settings-firm-recipients", "recipients-column-name")
        .column("column-purpose")
        .column("recipients-column-gets")
        .lines(lines);

    context.screen(Tab::Settings, "page-settings-firm-recipients").show(html! {
        (back_link("/settings", "page-place-settings"))
        (headline("page-settings-firm-recipients"))
        (card(html! {
            (table)
            @if recipients.is_empty() { (empty_state(Icon::Truck, "recipients-empty", Markup::default())) }
            details.fold open[recipients.is_empty() || sent.has("purpose")] {
                summary { (say("recipients-add")) }
                (render_form(context, sent))
            }
        }))
    })
}

/// The details that a recipient may be named for, each with its name in the form and its selectors.
fn offered_details() -> Vec<(String, Vec<String>)> {
    let mut offered = ask_form::askable_details();
    offered.retain(|(_, selectors)| {
        selectors
            .iter()
            .all(|selector| fields::is_own_detail(selector))
    });
    offered.extend(
        ask_form::SUGGESTED_CUSTOM_FIELDS
            .map(|name| (name.to_owned(), vec![format!("{ONLY_FOR}/*/{name}")])),
    );
    offered
}

fn render_form(context: &PageContext, sent: &FormData) -> Markup {
    let choices = html! {
        @for (name, selectors) in &offered_details() {
            @let id = format!("gets_{name}");
            @let value = selectors.join(" ");
            (Choice::checkbox("gets", &id, &value)
                .checked(sent.values("gets").contains(&value.as_str()))
                .label(list_peer_details(selectors)))
        }
    };

    context.part_form(
        HERE,
        html! {
            div.fields {
                (Field::text("name", "recipients-column-name", sent.value("name")))
                (Field::text("site", "recipients-site-how", sent.value("site")))
                (Select::new("purpose", "column-purpose")
                    .options(PURPOSES.map(|purpose| (purpose, render_purpose(purpose))))
                    .selected(sent.value("purpose")))
            }
            (choice_group("recipients-column-gets", choices))
            (footnote("recipients-lead"))
            (submit("page-save"))
        },
    )
}

async fn add(mut context: PageContext, sent: FormData) -> PageResult {
    let name = sent.value("name");
    let new = AddRecipient::new(
        name,
        sent.value("site"),
        sent.value("purpose"),
        sent.split_values("gets"),
    );
    let Err(error) = context.try_call(new).await else {
        return Ok(context.redirect_with_success(HERE, msg!("recipients-added", name)));
    };

    context.flash = Some(warning_span(context.refusal_text(&error)?));
    show_screen(&context, &sent).await
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    context
        .call_or_redirect(RemoveRecipient::new(sent.value("name")), HERE)
        .await?;
    Ok(context.redirect_with_success(HERE, msg!("recipients-removed", name = sent.value("name"))))
}

/// Renders the card of a customer's screen with a button for each recipient that these running loans name.
pub fn render_card(context: &PageContext, peer: &PeerJson, loans: &[&GrantJson]) -> Markup {
    let live = |loan: &GrantJson| {
        let is_lent = |selector: &str| loan.selectors.iter().any(|lent| lent == selector);
        Vec::from_iter(
            loan.recipients
                .iter()
                .filter_map(|one| one.clone().restricted_to(is_lent)),
        )
    };
    let all = RecipientJson::merge_all(&Vec::from_iter(loans.iter().copied().flat_map(live)));

    if all.is_empty() {
        return Markup::default();
    }

    Card::new("recipients-hand-over")
        .id("recipients")
        .part(rows(all.iter().map(|recipient| recipient_row(context, peer, recipient))))
        .footer(html! { @if context.may_serve() { (footnote(say_about("recipients-show-how", &peer.peer))) } })
        .render()
}

fn recipient_row(context: &PageContext, peer: &PeerJson, recipient: &RecipientJson) -> Row {
    let name = &recipient.name;
    let show = html! { (hidden_field("to", name)) button.quiet { span { (msg!("recipients-show", name)) } } };

    let mut row = Row::new(html! { (bdi(name)) " " (muted_text(bdi(&recipient.site))) })
        .badge(icon_badge(Tone::Plain, Icon::Truck))
        .below(render_marks(&recipient.selectors));
    if !recipient.passed.is_empty() {
        row = row.line(msg!("recipients-last", day = recipient.passed_at));
    }
    row.action(context.post_form(subpath(peer, "passed"), show))
}

async fn redirect_to_customer(_: PageContext, id: String) -> Response {
    redirect(customer_path(&id))
}

/// The answer to a form is never refreshed, so it is reported once.
async fn pass_on(context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = load_customer(&context, &id).await?;
    let name = sent.value("to");
    let here = customer_path(&peer.id);
    let read = context
        .call_or_redirect(PassOn::new(&peer.id, name), &here)
        .await?;
    let fields = Vec::from_iter(read.values.into_iter().map(|one| FieldJson {
        path: one.path,
        r#type: one.r#type,
        value: one.value,
        ..FieldJson::default()
    }));

    let values = Card::untitled()
        .part(render_lent_values(
            &group_into_details(&fields),
            str::to_owned,
        ))
        .padded(html! { @if read.is_cut { (footnote("page-serve-values-cut")) } })
        .footer(footnote(say_about("recipients-show-how", &peer.peer)));

    context.sheet(&peer.peer).show(html! {
        (back_to_customer(&peer))
        (headline(msg!("recipients-values", name)))
        div data-still { (values) }
    })
}
