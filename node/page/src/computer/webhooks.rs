//! The owner's screen for the webhooks of the company's systems.

use allod_api::{ChangeWebhook, ListSystems, SystemJson};
use allod_protocol::sharing::systems::MIRROR;
use maud::{Markup, html};

use crate::{
    computer::tabs::for_a_company,
    framework::{Field, FormData, PageContext, PageResult, Routes, Tab, bdi, parts::*},
};

const HERE: &str = "/systems";

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, show, change)
}

async fn show(context: PageContext) -> PageResult {
    for_a_company(&context, "/settings")?;
    let mut systems = context.list_first_page(ListSystems::new()).await?;
    systems.retain(|one| one.system != MIRROR);
    context.screen(Tab::Settings, "systems-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("systems-title", "systems-lead"))
        @if systems.is_empty() { (paragraph("systems-none")) }
        @for one in &systems { (section(&context, one)) }
    })
}

fn section(context: &PageContext, one: &SystemJson) -> Markup {
    let named = hidden_field("name", &one.system);
    // Each system has this form, and a label finds its control by the name.
    let address = format!("url-{}", one.system);
    html! {
        section.part {
            h2 { (bdi(&one.system)) }
            @match one.webhook_failed.map(u64::from) {
                Some(status) => { (warning_line(msg!("systems-webhook-failed", status))) }
                None if one.webhook => { (paragraph("systems-webhook-set")) }
                None => { (paragraph("systems-webhook-none")) }
            }
            (context.folded_form("systems-webhook-move", HERE, "page-save", html! {
                (named)
                (Field::text(&address, with_hint("systems-webhook-address", "systems-webhook-address-how"), ""))
            }))
            @if one.webhook {
                (context.folded_form("systems-webhook-renew", HERE, "systems-webhook-renew", html! {
                    (named)
                    (hidden_field("new_secret", "yes"))
                    (paragraph("systems-webhook-renew-how"))
                }))
            }
        }
    }
}

async fn change(context: PageContext, sent: FormData) -> PageResult {
    let name = sent.value("name");
    let url = sent.non_empty(&format!("url-{name}")).map(str::to_owned);
    let request = ChangeWebhook {
        name: name.to_owned(),
        url,
        new_secret: sent.has("new_secret"),
    };
    let changed = context.call_or_redirect(request, HERE).await?;
    let Some(secret) = changed.webhook_secret else {
        return Ok(context
            .redirect_with_success(HERE, msg!("systems-webhook-moved", name = &changed.system)));
    };

    // The secret is the answer to its form, so that it is kept nowhere.
    context.screen(Tab::Settings, "systems-title").show(html! {
        div.top data-still { h1 { (say("staff-once")) } (lead_line("systems-added-secret")) }
        pre.code #secret { (secret) }
        @if let Some(until) = changed.former_secret_until {
            (paragraph(msg!("systems-webhook-overlap", until = locale().moment(until.0))))
        }
        (action_row_to(HERE, "page-go-on"))
    })
}
