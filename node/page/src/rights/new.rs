//! Screens on which the person chooses the company and the right for a new request.

use allod_api::{PeerJson, Url};
use allod_messages::rights::correct_path;
use axum::response::Response;
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{Choice, Field, FormData, PageContext, PageResult, Tab, back, bdi},
};

pub async fn choose_company(context: &PageContext) -> PageResult {
    let (locale, companies) = (&context.locale, context.page.features().addressees(context).await?);
    let content = html! {
        (back("/requests", locale.say("page-requests")))
        div.top { h1 { (locale.say("page-request-who")) } }
        form.part action="/requests/new" {
            (Field::text("who", locale.hinted("letter-company", "letter-company-hint"), ""))
            (locale.submit("page-go-on"))
        }
        ul.ledger {
            @for (handle, name) in context.paged(&companies) {
                li { a href=(Url::new("/requests/new").with("who", handle).as_str()) { (bdi(name)) } }
            }
        }
        (context.pager(companies.len()))
    };
    Ok(context.question(Tab::Companies, &locale.text("page-request-new"), &content))
}

/// The request goes to `peer`. Without one, `otherwise` has the fields of another way to send it.
pub fn choose_right(
    context: &PageContext,
    chosen: &FormData,
    [addressee, who]: [&str; 2],
    peer: Option<&PeerJson>,
    otherwise: &Markup,
) -> Response {
    let locale = &context.locale;
    let choices = |rights: &[&str]| {
        html! {
            div.choices {
                @for right in rights {
                    @let choice = Choice::new("radio", "right", right, right)
                        .checked(*right == chosen.some("right").unwrap_or("access"));
                    (choice.titled(locale.say(format!("right-{right}")), locale.say(format!("letter-hint-{right}"))))
                }
            }
        }
    };
    let content = html! {
        (back("/requests", locale.say("page-requests")))
        form.stack method="post" action=(context.to("/requests")) data-still {
            input type="hidden" name="who" value=(addressee);
            (hidden(chosen, &["draft", "path", "on"]))
            fieldset.part {
                legend { h1 { (locale.about("page-request-what", who)) } }
                @if chosen.one("right") != "undo" { p { (locale.say("page-request-law")) } }
                (choices(&["access", "rectify", "erase", "object", "restrict", "port", "review"]))
            }
            fieldset.part {
                legend { (locale.say("letter-or-contract")) }
                p {
                    a href=(Url::new("/requests/new").with("who", addressee).with("right", "cancel").as_str()) {
                        (locale.say("right-cancel"))
                    }
                }
                (choices(&["undo"]))
            }
            div.field {
                label for="text" { (locale.hinted("letter-own-words", "letter-own-words-hint")) }
                textarea #text name="text" maxlength="1000" { (chosen.one("text")) }
            }
            (otherwise)
            @if let Some(peer) = peer {
                p { (identity(locale, peer)) }
                p { (locale.about("letter-direct", who)) }
                p { a href=(correct_path(&peer.peer, "contact/me")) { (locale.about("letter-send-details", who)) } }
            }
            div.actions {
                button { (locale.say(if peer.is_some() { "page-request-send" } else { "letter-show" })) }
                (locale.link("/requests/new", "page-request-other"))
            }
        }
    };
    context.question(Tab::Companies, &locale.text("page-request-new"), &content)
}

pub fn hidden(chosen: &FormData, names: &[&str]) -> Markup {
    html! { @for name in names { input type="hidden" name=(name) value=(chosen.one(name)); } }
}
