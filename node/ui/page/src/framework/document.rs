//! The HTML document around a screen, and the screens for a visitor who is not signed in.

use allod_messages::plain;
use axum::{
    http::{StatusCode, header::CONTENT_TYPE},
    response::{IntoResponse, Response},
};
use maud::{DOCTYPE, Html, html};

use super::parts::*;

/// Allod's logo, as inline SVG.
pub const LOGO: &str = concat!(
    r#"<svg viewBox="0 0 24 24" aria-hidden="true">"#,
    r#"<path class="lent" d="M12.6 2.5 21.5 4l-.9 7.6-9.1-1.2z"/>"#,
    r#"<path class="land" "#,
    r#"d="M2.5 3.6 21.5 4l-1.2 17.4-17-.9zM12.6 3.8l-1.9 17M2.9 9.5l17.9 2.1"/></svg>"#,
);

/// Wraps `body` in a complete HTML document.
pub fn html_document(
    status: StatusCode,
    title: impl Title,
    body_class: &str,
    body: &Html,
) -> Response {
    let title = title.text();
    let page = html! {
        (DOCTYPE)
        html lang=(lang().as_str()) {
            head {
                meta charset="utf-8";
                meta name="viewport"
                    content="width=device-width, initial-scale=1, viewport-fit=cover";
                // Safari would turn the numbers and addresses in a stranger's text into links.
                meta name="format-detection" content="telephone=no, email=no, address=no";
                title { @if title != "Allod" { (plain(&title)) " · " } "Allod" }
                link rel="stylesheet" href="/style.css";
                link rel="icon" href="/icon.svg" type="image/svg+xml";
            }
            body class=(body_class) {
                a.skip href="#page" { (say("page-skip")) }
                @if locale().in_demo { aside.demo { (say("page-demo")) } }
                (body)
            }
        }
    };

    let headers = [(CONTENT_TYPE, "text/html; charset=utf-8")];
    (status, headers, page.into_string()).into_response()
}

/// Renders a screen without navigation, for the first visit, a locked node, or a visitor without a
/// session.
pub fn bare_screen(status: StatusCode, title: impl Title, content: &Html) -> Response {
    let body = html! {
        header.rail { span.brand { (Html::from_already_escaped_const(LOGO)) span { "Allod" } } }
        main #page tabindex="-1" { (content) }
    };
    html_document(status, title, "sheet bare", &body)
}

/// Answers a request without a session. It explains how to sign in, and shows nothing personal.
pub fn no_session_screen() -> Response {
    let content = html! {
        (heading("page-come-in", "page-come-in-how"))
        pre.code { "allod open" }
    };
    bare_screen(StatusCode::FORBIDDEN, "page-come-in", &content)
}
