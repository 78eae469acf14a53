//! The screen on which a company proves its web site: it names the site, publishes a file there, and checks.

use allod_api::{DomainState, OwnDomainJson, ProveDomain, RemoveDomain, ShowDomain};
use allod_client::ClientError;
use allod_messages::letter_format::attachment;
use axum::Router;
use maud::{Markup, html};

use super::for_a_company;
use crate::framework::{
    Field, FormData, Locale, Page, PageContext, PageError, PageResult, Tab, back, bdi, get, get_post, go, late, post,
};

const HERE: &str = "/shop/domain";
const FILE: &str = "/shop/domain/allod.json";

pub fn routes() -> Router<Page> {
    Router::new()
        .route(HERE, get_post(show, name))
        .route(FILE, get(download))
        .route("/shop/domain/check", post(check))
        .route("/shop/domain/remove", post(remove))
}

/// Our domain, if one is named. The web site is not asked, since it may take seconds to answer.
async fn own(context: &PageContext) -> Result<Option<OwnDomainJson>, PageError> {
    for_a_company(context)?;
    match context.try_call(ShowDomain::new().unchecked(true)).await {
        Err(ClientError::Answered(error)) if error.id == "domain-none" => Ok(None),
        other => other.map(Some).map_err(|error| context.trouble(&error)),
    }
}

async fn show(context: PageContext) -> PageResult {
    screen(&context, "").await
}

/// `typed` is a name that was refused.
async fn screen(context: &PageContext, typed: &str) -> PageResult {
    let (locale, own) = (&context.locale, own(context).await?);
    let label = locale.hinted("page-serve-site-name", "page-serve-site-name-how");
    let input = Field::text("site", label, typed).checked(context.said.is_some() && !typed.is_empty());
    let content = html! {
        (back("/settings", locale.say("page-place-settings")))
        div.top data-still {
            h1 { (locale.say("page-serve-site")) }
            p.lead { (locale.say("page-serve-site-lead")) }
        }
        @if let Some(own) = &own {
            (steps(context, own))
            @let warning = html! { p { (locale.say("page-serve-site-remove-what")) } };
            div.part {
                (context.drawer(locale.say("page-serve-site-other"), HERE, "page-go-on", input))
                (context.drawer(
                    locale.say("page-serve-site-remove"),
                    "/shop/domain/remove",
                    "page-serve-site-remove",
                    warning,
                ))
            }
        } @else {
            form.part method="post" action=(context.to(HERE)) {
                (input)
                p { (locale.say("page-serve-site-warns")) }
                (locale.submit("page-go-on"))
            }
        }
    };
    Ok(context.screen(Tab::Settings, &locale.text("page-serve-site"), &content))
}

fn steps(context: &PageContext, own: &OwnDomainJson) -> Markup {
    let locale = &context.locale;
    html! {
        section.part {
            h2 { (locale.say(msg!("page-serve-site-is", site = &own.domain))) }
            ol.way {
                li.ahead {
                    b { (locale.say("page-serve-site-file")) }
                    p { a href=(FILE) download { (locale.say("page-serve-site-download")) } }
                    pre.code { (own.file) }
                }
                li.ahead {
                    b { (locale.say("page-serve-site-put")) }
                    p.code { (bdi(&own.url)) }
                    span.soft { (locale.say("page-serve-site-put-how")) }
                }
                li.ahead {
                    b { (locale.say("page-serve-site-check")) }
                    span.soft { (locale.say("page-serve-site-warns")) }
                }
            }
            form.actions method="post" action=(context.to("/shop/domain/check")) {
                button { (locale.say("page-serve-site-check-do")) }
            }
        }
    }
}

/// What a look at the web site showed.
fn result(locale: &Locale, own: &OwnDomainJson) -> Markup {
    let said = locale.say(msg!(format!("page-serve-site-{}", own.state), site = &own.domain));
    html! {
        @if own.state == DomainState::Proven { span.best { (said) } } @else { (late(said)) }
        @if own.is_outdated { " " (locale.say("domain-own-outdated")) }
    }
}

async fn name(mut context: PageContext, sent: FormData) -> PageResult {
    match context.try_call(ProveDomain::new(sent.one("site"))).await {
        Ok(own) => Ok(context.tell(HERE, result(&context.locale, &own))),
        Err(error) => {
            context.said = Some(late(context.refusal(&error)?));
            screen(&context, sent.one("site")).await
        }
    }
}

async fn check(context: PageContext) -> PageResult {
    let own = context.try_call(ShowDomain::new()).await.map_err(|error| context.refused(HERE, &error))?;
    Ok(context.tell(HERE, result(&context.locale, &own)))
}

async fn download(context: PageContext) -> PageResult {
    Ok(own(&context).await?.map_or_else(|| go(HERE), |own| attachment("allod.json", "application/json", own.file)))
}

async fn remove(context: PageContext) -> PageResult {
    context.try_call(RemoveDomain::new()).await.map_err(|error| context.refused(HERE, &error))?;
    Ok(context.done(HERE, context.locale.say("domain-removed")))
}
