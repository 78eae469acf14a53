//! The screen on which a company proves its web site: it names the site, publishes a file there,
//! and checks.

use allod_api::{
    DomainState, ErrorId, ListCodes, OwnDomainJson, ProveDomain, RemoveDomain, ShowCheckout,
    ShowDomain,
};
use allod_client::ClientError;
use allod_messages::letter_format::attachment;
use allod_page::{
    computer::tabs::for_a_company,
    framework::{
        Field, FormData, PageContext, PageError, PageResult, Routes, Tab, bdi, parts::*, redirect,
        warning_span,
    },
};
use maud::{Html, ToHtml, html};

use crate::screens::checkout;

const HERE: &str = "/shop/domain";
const FILE: &str = "/shop/domain/allod.json";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, show, set_site)
        .get(FILE, download)
        .post("/shop/domain/check", check)
        .post("/shop/domain/key", replace_key)
        .post("/shop/domain/remove", remove)
}

/// Our domain, if one is named. The web site is not asked, since it may take seconds to answer.
async fn load_own_domain(context: &PageContext) -> Result<Option<OwnDomainJson>, PageError> {
    for_a_company(context, "/")?;
    match context.try_call(ShowDomain::new().unchecked(true)).await {
        Err(ClientError::Rejected(error)) if error.id == ErrorId::NoDomain => Ok(None),
        other => other
            .map(Some)
            .map_err(|error| context.error_screen(&error)),
    }
}

async fn show(context: PageContext) -> PageResult {
    show_screen(&context, "").await
}

/// `typed` is a name that was refused.
async fn show_screen(context: &PageContext, typed: &str) -> PageResult {
    let own = load_own_domain(context).await?;
    let has_checkout = context
        .try_call(ShowCheckout::new().unchecked(true))
        .await
        .is_ok();
    let input = Field::text("site", "page-serve-site-name", typed)
        .render_invalid_if(context.flash.is_some() && !typed.is_empty());

    context.screen(Tab::Settings, "page-serve-site").show(html! {
        (back_link("/settings", "page-place-settings"))
        (heading("page-serve-site", "page-serve-site-lead"))
        div.stack data-still {
            @if let Some(own) = &own {
                @if let Some(restore) = &own.restore {
                    @let text = if restore.is_published { "restore-key-published" } else { "restore-key-upload" };
                    (Notice::new(Icon::Upload, text))
                } @else if own.lacks_card_key {
                    (Notice::new(Icon::Upload, msg!("domain-own-stops-codes", site = &own.domain)))
                }
                (sides(render_steps(context, own), render_changes(context, input)))
                @if has_checkout {
                    (footnote(html! { (say("page-checkout-has-file")) " " (link_to(checkout::HERE, "page-checkout")) }))
                }
            } @else {
                (card(context.part_form(HERE, html! {
                    (input)
                    (footnote("page-serve-site-warns"))
                    (submit("page-go-on"))
                })))
                (footnote("restore-key-why"))
            }
        }
    })
}

/// Renders the steps that publish the file.
fn render_steps(context: &PageContext, own: &OwnDomainJson) -> Html {
    let download = html! { a.button.quiet href=(FILE) download { (say("label-download")) } };
    let check = context.post_form(
        "/shop/domain/check",
        main_button("page-serve-site-check-do"),
    );
    let steps = [
        Row::new("page-serve-site-file")
            .badge(letter_badge("1"))
            .action(download),
        Row::new("page-serve-site-put")
            .badge(letter_badge("2"))
            .below(html! { p.code { (bdi(&own.url)) } })
            .line("page-serve-site-put-how"),
        Row::new("page-serve-site-check")
            .badge(letter_badge("3"))
            .line("page-serve-site-warns")
            .action(check),
    ];

    Card::new(bdi(&own.domain))
        .part(rows(steps))
        .part(fold("page-code-as-text", html! { pre.code { (own.file) } }))
        .to_html()
}

/// Renders the forms that change the site or its key, or remove it.
fn render_changes(context: &PageContext, site_input: Html) -> Html {
    let action = |title: &'static str, path: &str, consequence: &'static str| {
        context.folded_form(title, path, title, footnote(consequence))
    };
    card(html! {
        (context.folded_form("page-serve-site-other", HERE, "page-go-on", site_input))
        (action("page-serve-site-key", "/shop/domain/key", "page-serve-site-key-what"))
        (action("page-serve-site-remove", "/shop/domain/remove", "page-serve-site-remove-what"))
    })
}

/// Says what the check of the web site found.
fn render_check_result(own: &OwnDomainJson) -> Html {
    let id = match own.state.known() {
        Some(DomainState::Proven) => "page-serve-site-proven",
        Some(DomainState::Denied) if own.is_redirected => "domain-own-redirected",
        Some(DomainState::Denied | DomainState::Gone) => "page-serve-site-denied",
        _ => "page-serve-site-unchecked",
    };
    let said = msg!(id, site = &own.domain);
    let lacks_restore = own
        .restore
        .as_ref()
        .is_some_and(|restore| !restore.is_published);
    html! {
        @if own.state != DomainState::Proven {
            (warning_span(said))
        } @else if lacks_restore {
            (warning_span(msg!("restore-key-old-file", site = &own.domain)))
        } @else if own.lacks_card_key {
            (warning_span(msg!("domain-own-stops-codes", site = &own.domain)))
        } @else if own.is_hidden_from_phones {
            (warning_span(msg!("domain-own-hidden", site = &own.domain)))
        } @else {
            (success_text(said))
        }
        @if own.is_outdated { " " (say("domain-own-outdated")) }
    }
}

async fn set_site(mut context: PageContext, sent: FormData) -> PageResult {
    match context.try_call(ProveDomain::new(sent.value("site"))).await {
        Ok(own) => {
            let has_codes = !context.call(ListCodes::new()).await?.items.is_empty();
            let result = html! {
                (render_check_result(&own))
                @if has_codes { " " (say("domain-own-print-again")) }
            };
            Ok(context.redirect_with_message(HERE, result))
        }
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            show_screen(&context, sent.value("site")).await
        }
    }
}

async fn replace_key(context: PageContext) -> PageResult {
    let Some(own) = load_own_domain(&context).await? else {
        return Ok(redirect(HERE));
    };
    context
        .call_or_redirect(ProveDomain::new(own.domain).new_key(true), HERE)
        .await?;
    Ok(context.redirect_with_message(HERE, warning_span("domain-new-key")))
}

async fn check(context: PageContext) -> PageResult {
    let own = context.call_or_redirect(ShowDomain::new(), HERE).await?;
    Ok(context.redirect_with_message(HERE, render_check_result(&own)))
}

async fn download(context: PageContext) -> PageResult {
    Ok(load_own_domain(&context).await?.map_or_else(
        || redirect(HERE),
        |own| attachment("allod.json", "application/json", own.file),
    ))
}

async fn remove(context: PageContext) -> PageResult {
    context.call_or_redirect(RemoveDomain::new(), HERE).await?;
    Ok(context.redirect_with_success(HERE, "domain-removed"))
}
