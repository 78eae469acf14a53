//! Screens on which a company lists its recipients, and hands one of them what a customer lends.

use allod_api::{
    AddRecipient, FieldJson, GrantJson, ListRecipients, PassOn, PeerJson, RecipientJson,
    RemoveRecipient,
};
use allod_messages::fields::{self, groups_of_fields};
use allod_protocol::model::path::ONLY_FOR;
use maud::{Markup, html};

use super::{back_to, below, open, purpose};
use crate::{
    computer::tabs::for_a_company,
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Routes, Select, Tab,
        ask_form::{self, PURPOSES},
        bdi, customer_path, lent_row, list_peer_details,
        parts::*,
        warning_span,
    },
};

const HERE: &str = "/shop/recipients";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, list, add)
        .post("/shop/recipients/remove", remove)
        .get_post("/customers/{id}/passed", super::to_customer, pass_on)
}

async fn list(context: PageContext) -> PageResult {
    screen(&context, &FormData::default()).await
}

async fn screen(context: &PageContext, sent: &FormData) -> PageResult {
    for_a_company(context, "/")?;
    let all = context.list_first_page(ListRecipients::new()).await?;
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
    context.screen(Tab::Settings, "page-settings-firm-recipients").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("page-settings-firm-recipients", "recipients-lead"))
        (ledger(&all, |one| html! {
            div.row {
                h2.name { (bdi(&one.name)) " (" (one.site) ")" }
                (context.remove_button("/shop/recipients/remove", "name", &one.name, "recipients-remove"))
            }
            p { (purpose(&one.purpose)) ". " (list_peer_details(&one.gets)) }
        }))
        (context.part_form(HERE, html! {
            (subheading("recipients-add"))
            (Field::text("name", "recipients-column-name", sent.value("name")))
            (Field::text("site", with_hint("recipients-column-site", "recipients-site-how"), sent.value("site")))
            (Select::new("purpose", "page-asking-purpose")
                .options(PURPOSES.map(|one| (one, purpose(one))))
                .selected(sent.value("purpose")))
            (choice_group("recipients-column-gets", html! {
                @for (name, selectors) in &offered {
                    @let id = format!("gets_{name}");
                    @let value = selectors.join(" ");
                    (Choice::checkbox("gets", &id, &value)
                        .checked(sent.values("gets").contains(&value.as_str()))
                        .label(list_peer_details(selectors)))
                }
            }))
            (submit("recipients-add"))
        }))
    })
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
    screen(&context, &sent).await
}

async fn remove(context: PageContext, sent: FormData) -> PageResult {
    context
        .call_or_redirect(RemoveRecipient::new(sent.value("name")), HERE)
        .await?;
    Ok(context.redirect_with_success(HERE, msg!("recipients-removed", name = sent.value("name"))))
}

/// The part of a customer's screen with a button for each recipient that these running loans name.
pub fn section(context: &PageContext, peer: &PeerJson, loans: &[&GrantJson]) -> Markup {
    let live = |loan: &GrantJson| {
        let is_lent = |selector: &str| loan.selectors.iter().any(|lent| lent == selector);
        Vec::from_iter(
            loan.recipients
                .iter()
                .filter_map(|one| one.clone().restricted_to(is_lent)),
        )
    };
    let all = RecipientJson::merge_all(&Vec::from_iter(loans.iter().copied().flat_map(live)));

    html! {
        @if !all.is_empty() {
            section.part #recipients {
                (subheading("recipients-hand-over"))
                @for one in &all {
                    @let name = &one.name;
                    @let site = &one.site;
                    @let things = list_peer_details(&one.selectors);
                    p {
                        (msg!("recipients-may-get", name, site, things))
                        @if !one.passed.is_empty() { " " (msg!("recipients-last", day = one.passed_at)) }
                    }
                    @let button = value_button("to", name, html! { span { (msg!("recipients-show", name)) } });
                    (context.actions_form(below(peer, "passed"), button))
                }
                @if context.may_serve() { (muted_paragraph(say_about("recipients-show-how", &peer.peer))) }
            }
        }
    }
}

/// The answer to a form is never refreshed, so it is reported once.
async fn pass_on(context: PageContext, id: String, sent: FormData) -> PageResult {
    let peer = open(&context, &id).await?;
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

    context
        .question_screen(Tab::Customers, &peer.peer)
        .show(html! {
            (back_to(&peer))
            div.top data-still { h1 { (msg!("recipients-values", name)) } }
            dl.record {
                @for thing in groups_of_fields(&locale(), &fields::in_schema_order(&fields)) {
                    (lent_row(&thing.label, &thing.value))
                }
            }
            @if read.is_cut { (paragraph("page-serve-values-cut")) }
            p { (msg!("recipients-reported", peer = &peer.peer, name)) }
            (action_row_to(&here, html! { span { (say_about("page-back-company", &peer.peer)) } }))
        })
}
