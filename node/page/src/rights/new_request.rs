//! Screens on which the person chooses the company and the right for a new request.

use allod_api::{ADDRESS_PATH, PeerJson, Url};
use allod_messages::rights::correct_path;
use axum::response::Response;
use maud::{Markup, html};

use crate::{
    domain::identity,
    framework::{Choice, Field, FormData, PageContext, PageResult, Tab, TextArea, parts::*},
};

/// The screen that begins a request for this right.
pub fn request_path(who: &str, right: &str) -> Url {
    Url::new("/requests/new")
        .with_param("who", who)
        .with_param("right", right)
}

pub async fn choose_company(context: &PageContext) -> PageResult {
    let companies = context.page.features().addressees(context).await?;
    context
        .question_screen(Tab::Companies, "page-request-new")
        .show(html! {
            (back_link("/requests", "page-requests"))
            (headline("page-request-who"))
            form.part action="/requests/new" {
                (Field::text("who", with_hint("letter-company", "letter-company-hint"), ""))
                (submit("page-go-on"))
            }
            ul.ledger {
                @for (handle, name) in context.current_page(&companies) {
                    li { (name_link(Url::new("/requests/new").with_param("who", handle), name)) }
                }
            }
            (context.pager(companies.len()))
        })
}

/// The request goes to `peer`. Without one, `otherwise` has the fields of another way to send it.
pub fn choose_right(
    context: &PageContext,
    chosen: &FormData,
    [addressee, who]: [&str; 2],
    peer: Option<&PeerJson>,
    otherwise: &Markup,
) -> Response {
    let choices = |rights: &[&str]| {
        html! {
            div.choices {
                @for right in rights {
                    (Choice::radio("right", right, right)
                        .checked(*right == chosen.value_or("right", "access"))
                        .label_with_title(say(format!("right-{right}")), say(format!("letter-hint-{right}"))))
                }
            }
        }
    };
    let is_move = chosen.value("right") == "rectify" && chosen.value("path") == ADDRESS_PATH;

    context.question_screen(Tab::Companies, "page-request-new").response(html! {
        @if is_move { (back_link("/move", "moving-title")) } @else { (back_link("/requests", "page-requests")) }
        form.stack method="post" action=(context.form_action("/requests")) data-still {
            (hidden_field("who", addressee))
            (hidden(chosen, &["draft", "path", "on"]))
            @if is_move {
                (headline(say_about("letter-move-tell", who)))
                (hidden(chosen, &["right"]))
            } @else {
                fieldset.part {
                    (title_legend(say_about("page-request-what", who)))
                    @if chosen.value("right") != "undo" { (paragraph("page-request-law")) }
                    (choices(&["access", "rectify", "erase", "object", "restrict", "port", "review"]))
                }
                fieldset.part {
                    (legend("letter-or-contract"))
                    (link_line(request_path(addressee, "cancel"), "right-cancel"))
                    (choices(&["undo"]))
                }
            }
            (TextArea::new("text", with_hint("letter-own-words", "letter-own-words-hint"), chosen.value("text"))
                .max_length(1000))
            (otherwise)
            @if let Some(peer) = peer {
                p { (identity(peer)) }
                p { (say_about("letter-direct", who)) }
                (link_line(correct_path(&peer.peer, "contact/me"), say_about("letter-send-details", who)))
            }
            @let send = if peer.is_some() { "page-request-send" } else { "letter-show" };
            @if is_move { (submit(send)) } @else { (submit_or(send, "/requests/new", "page-request-other")) }
        }
    })
}

pub fn hidden(chosen: &FormData, names: &[&str]) -> Markup {
    html! { @for name in names { (hidden_field(name, chosen.value(name))) } }
}
