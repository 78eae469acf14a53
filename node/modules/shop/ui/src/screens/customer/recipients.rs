//! The screen on which a company lists its recipients.

use allod_api::{AddRecipient, ListRecipients, RemoveRecipient};
use allod_messages::fields;
use allod_page::{
    computer::tabs::for_a_company,
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Routes, Select, Tab,
        ask_form::{self, PURPOSES},
        bdi,
        history::render_marks,
        list_peer_details,
        parts::*,
        warning_span,
    },
};
use allod_protocol::model::path::ONLY_FOR;
use maud::{Html, html};

use super::render_purpose;

const HERE: &str = "/shop/recipients";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, list, add)
        .post("/shop/recipients/remove", remove)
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
            @if recipients.is_empty() { (empty_state(Icon::Truck, "recipients-empty", Html::default())) }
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

fn render_form(context: &PageContext, sent: &FormData) -> Html {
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
