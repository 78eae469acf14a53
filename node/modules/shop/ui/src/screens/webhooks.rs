//! The owner's screen for the webhooks of the company's systems.

use allod_api::{ChangeWebhook, ListSystems, SystemJson};
use allod_page::{
    computer::tabs::for_a_company,
    framework::{Field, FormData, PageContext, PageResult, Routes, Tab, bdi, parts::*},
};
use allod_protocol::back_office::systems::MIRROR;
use maud::{Html, html};

use crate::screens::staff::show_secret;

const HERE: &str = "/systems";

pub fn routes() -> Routes {
    Routes::new().get_post(HERE, show, change)
}

async fn show(context: PageContext) -> PageResult {
    for_a_company(&context, "/settings")?;
    let mut systems = context.list_first_page(ListSystems::new()).await?;
    systems.retain(|system| system.system != MIRROR);
    context.screen(Tab::Settings, "systems-title").show(html! {
        (back_link("/settings", "page-place-settings"))
        (headline("systems-title"))
        @if systems.is_empty() { (card(empty_state(Icon::Settings, "systems-none", Html::default()))) }
        div.columns { @for system in &systems { (system_card(&context, system)) } }
    })
}

fn system_card(context: &PageContext, system: &SystemJson) -> Card {
    let failed_status = system.webhook_failed.map(u64::from);
    let state = match failed_status {
        Some(_) => tag(Tone::Bad, "systems-webhook-failing"),
        None if system.needs_webhook => tag(Tone::Bad, "secret-needed"),
        None if system.webhook => tag(Tone::Good, "page-serve-on"),
        None => tag(Tone::Plain, "page-serve-off"),
    };
    let name = hidden_field("name", &system.system);
    // Each system has this form, and a label finds its control by the name.
    let address = format!("url-{}", system.system);

    let card = Card::new(html! { (bdi(&system.system)) " " (state) })
        .padded(html! { @if let Some(status) = failed_status { (footnote(msg!("systems-webhook-failed", status))) } })
        .padded(html! { @if system.needs_webhook { (footnote("secret-page-webhook-how")) } })
        .part(context.folded_form("systems-webhook-move", HERE, "page-save", html! {
            (name)
            (Field::text(&address, "systems-webhook-address", ""))
            (footnote("systems-webhook-address-how"))
        }));
    if !system.webhook {
        return card;
    }

    card.part(context.folded_form(
        "systems-webhook-renew",
        HERE,
        "systems-webhook-renew",
        html! {
            (name)
            (hidden_field("new_secret", "yes"))
            (footnote("systems-webhook-renew-how"))
        },
    ))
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

    let explanation = html! {
        @if let Some(until) = changed.former_secret_until {
            (msg!("systems-webhook-overlap", until = locale().moment(until.0))) " "
        }
        (say("systems-added-secret"))
    };
    show_secret(&context, explanation, &secret, HERE)
}
