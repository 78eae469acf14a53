//! The HTML document around a screen, and the screens for somebody who has not come in.

use axum::{
    http::{StatusCode, header::CONTENT_TYPE},
    response::{IntoResponse, Response},
};
use maud::{DOCTYPE, Markup, PreEscaped, html};

use super::{Page, locale::Locale};
use crate::messages::{Lang, plain};

pub const LOGO: &str = concat!(
    r#"<svg viewBox="0 0 24 24" aria-hidden="true"><path class="lent" d="M12.6 2.5 21.5 4l-.9 7.6-9.1-1.2z"/>"#,
    r#"<path class="land" d="M2.5 3.6 21.5 4l-1.2 17.4-17-.9zM12.6 3.8l-1.9 17M2.9 9.5l17.9 2.1"/></svg>"#,
);

/// A whole document as an answer.
pub fn document(status: StatusCode, lang: Lang, title: &str, body_class: &str, body: &Markup) -> Response {
    let page = html! {
        (DOCTYPE)
        html lang=(lang.as_str()) {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1, viewport-fit=cover";
                title { @if title != "Allod" { (plain(title)) " · " } "Allod" }
                link rel="stylesheet" href="/style.css";
                link rel="icon" href="/icon.svg" type="image/svg+xml";
                }
            body class=(body_class) { (body) }
        }
    };
    (status, [(CONTENT_TYPE, "text/html; charset=utf-8")], page.into_string()).into_response()
}

/// A screen without places: the first visit, a locked node, and whoever has no session.
pub fn bare(locale: &Locale, status: StatusCode, title: &str, content: &Markup) -> Response {
    let body = html! {
        a.skip href="#page" { (locale.word("page-skip")) }
        header.rail { span.brand { (PreEscaped(LOGO)) "Allod" } }
        main #page tabindex="-1" { (content) }
    };
    document(status, locale.lang(), title, "frame asking", &body)
}

/// For a request without a session: nothing of the person, and how to come in.
pub fn come_in_first(page: &Page) -> Response {
    let locale = Locale::new(page.lang());
    let content = html! {
        div.top { h1 { (locale.word("page-come-in")) } p.lead { (locale.word("page-come-in-how")) } }
        pre.code { "allod open" }
    };
    bare(&locale, StatusCode::FORBIDDEN, &locale.text("page-come-in", []), &content)
}
