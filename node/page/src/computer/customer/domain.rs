//! The screen on which a company proves its web site: it names the site, publishes a file there,
//! and checks.

use allod_api::{DomainState, OwnDomainJson, ProveDomain, RemoveDomain, ShowDomain};
use allod_client::ClientError;
use allod_messages::letter_format::attachment;
use maud::{Markup, html};

use crate::{
    computer::tabs::for_a_company,
    framework::{
        Field, FormData, PageContext, PageError, PageResult, Routes, Tab, bdi, parts::*, redirect,
        warning_span,
    },
};

const HERE: &str = "/shop/domain";
const FILE: &str = "/shop/domain/allod.json";

pub fn routes() -> Routes {
    Routes::new()
        .get_post(HERE, show, name)
        .get(FILE, download)
        .post("/shop/domain/check", check)
        .post("/shop/domain/key", replace_key)
        .post("/shop/domain/remove", remove)
}

/// Our domain, if one is named. The web site is not asked, since it may take seconds to answer.
async fn own(context: &PageContext) -> Result<Option<OwnDomainJson>, PageError> {
    for_a_company(context, "/")?;
    match context.try_call(ShowDomain::new().unchecked(true)).await {
        Err(ClientError::Rejected(error)) if error.id == "domain-none" => Ok(None),
        other => other
            .map(Some)
            .map_err(|error| context.error_screen(&error)),
    }
}

async fn show(context: PageContext) -> PageResult {
    screen(&context, "").await
}

/// `typed` is a name that was refused.
async fn screen(context: &PageContext, typed: &str) -> PageResult {
    let own = own(context).await?;
    let label = with_hint("page-serve-site-name", "page-serve-site-name-how");
    let input = Field::text("site", label, typed)
        .render_invalid_if(context.flash.is_some() && !typed.is_empty());
    context.screen(Tab::Settings, "page-serve-site").show(html! {
        (back_link("/settings", "page-place-settings"))
        div.top data-still {
            h1 { (say("page-serve-site")) }
            (lead_line("page-serve-site-lead"))
        }
        @if let Some(own) = &own {
            @if let Some(restore) = &own.restore {
                (untitled_note(if restore.is_published { "restore-key-published" } else { "restore-key-upload" }))
            }
            (steps(context, own))
            @let warning = paragraph("page-serve-site-remove-what");
            div.part {
                (context.drawer_form("page-serve-site-other", HERE, "page-go-on", input))
                @let why = paragraph("page-serve-site-key-what");
                (context.drawer_form("page-serve-site-key", "/shop/domain/key", "page-serve-site-key", why))
                (context.drawer_form("page-serve-site-remove", "/shop/domain/remove", "page-serve-site-remove", warning))
            }
        } @else {
            (context.part_form(HERE, html! {
                (input)
                (paragraph("page-serve-site-warns"))
                (paragraph("restore-key-why"))
                (submit("page-go-on"))
            }))
        }
    })
}

fn steps(context: &PageContext, own: &OwnDomainJson) -> Markup {
    html! {
        section.part {
            h2 { (msg!("page-serve-site-is", site = &own.domain)) }
            ol.way {
                li.ahead {
                    (bold("page-serve-site-file"))
                    p { a href=(FILE) download { (say("page-serve-site-download")) } }
                    pre.code { (own.file) }
                }
                li.ahead {
                    (bold("page-serve-site-put"))
                    p.code { (bdi(&own.url)) }
                    (muted_text("page-serve-site-put-how"))
                }
                li.ahead {
                    (bold("page-serve-site-check"))
                    (muted_text("page-serve-site-warns"))
                }
            }
            (context.post_button("actions", "", "/shop/domain/check", "page-serve-site-check-do"))
        }
    }
}

/// Says what the check of the web site found.
fn result(own: &OwnDomainJson) -> Markup {
    let said = msg!(format!("page-serve-site-{}", own.state), site = &own.domain);
    let lacks_restore = own
        .restore
        .as_ref()
        .is_some_and(|restore| !restore.is_published);
    html! {
        @if own.state != DomainState::Proven {
            (warning_span(said))
        } @else if lacks_restore {
            (warning_span(msg!("restore-key-old-file", site = &own.domain)))
        } @else {
            (success_text(said))
        }
        @if own.is_outdated { " " (say("domain-own-outdated")) }
    }
}

async fn name(mut context: PageContext, sent: FormData) -> PageResult {
    match context.try_call(ProveDomain::new(sent.value("site"))).await {
        Ok(own) => Ok(context.redirect_with_message(HERE, result(&own))),
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            screen(&context, sent.value("site")).await
        }
    }
}

async fn replace_key(context: PageContext) -> PageResult {
    let Some(own) = own(&context).await? else {
        return Ok(redirect(HERE));
    };
    context
        .call_or_redirect(ProveDomain::new(own.domain).new_key(true), HERE)
        .await?;
    Ok(context.redirect_with_message(HERE, warning_span("domain-new-key")))
}

async fn check(context: PageContext) -> PageResult {
    let own = context.call_or_redirect(ShowDomain::new(), HERE).await?;
    Ok(context.redirect_with_message(HERE, result(&own)))
}

async fn download(context: PageContext) -> PageResult {
    Ok(own(&context).await?.map_or_else(
        || redirect(HERE),
        |own| attachment("allod.json", "application/json", own.file),
    ))
}

async fn remove(context: PageContext) -> PageResult {
    context.call_or_redirect(RemoveDomain::new(), HERE).await?;
    Ok(context.redirect_with_success(HERE, "domain-removed"))
}
