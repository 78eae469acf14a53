//! Shows a letter in the person's name as HTML or as a link, and writes its dates.

use allod_api::{Letter, Url};
use axum::{
    http::header::{CONTENT_DISPOSITION, CONTENT_TYPE},
    response::{IntoResponse, Response},
};
use jiff::civil::Date;
use maud::{Html, html};

use crate::{Lang, Messages, plain};

/// The letter as HTML, with the details about the sender highlighted.
pub fn markup(letter: &Letter) -> Html {
    let lines = |lines: &[String]| {
        html! {
            @for (index, line) in lines.iter().enumerate() { @if index > 0 { br; } (plain(line)) }
        }
    };
    html! {
        article.letter lang=(letter.lang) aria-label=(plain(&letter.subject)) {
            p { @for line in &letter.from { mark { (plain(line)) } br; } }
            p.right { (lines(&letter.to)) }
            p.right { (letter.dated) }
            p { b { (plain(&letter.subject)) } }
            @for paragraph in letter.paragraphs() { p { (lines(paragraph)) } }
            p { mark { (plain(&letter.name)) } }
        }
    }
}

/// A link that opens the letter, without its enclosures, in the person's mail program (RFC 6068).
pub fn mailto(letter: &Letter) -> String {
    let address = if is_email(&letter.email) {
        letter.email.as_str()
    } else {
        ""
    };
    // The address is escaped like a segment of a path, without the slash in front.
    let segment = Url::new("").segment(address);
    let escaped = segment.as_str()[1..].replace("%40", "@");

    let link = Url::new(&format!("mailto:{escaped}"))
        .with_param("subject", &plain(&letter.subject))
        .with_param("body", &letter.text().replace('\n', "\r\n"));
    link.as_str().to_owned()
}

/// A response that a browser saves as a file instead of showing it.
pub fn attachment(name: &str, media: &str, bytes: impl IntoResponse) -> Response {
    let name = name.replace(
        |letter: char| !letter.is_ascii_alphanumeric() && letter != '.',
        "-",
    );
    let disposition = format!("attachment; filename=\"{name}\"");
    let headers = [
        (CONTENT_TYPE, media.to_owned()),
        (CONTENT_DISPOSITION, disposition),
    ];
    (headers, bytes).into_response()
}

/// Whether this is one mail address, with nothing that could add a recipient or a header.
pub fn is_email(text: &str) -> bool {
    let is_plain = |part: &str| {
        !part.is_empty()
            && part
                .chars()
                .all(|c| c.is_alphanumeric() || ".-_+'&=".contains(c))
    };
    text.split_once('@')
        .is_some_and(|(local, host)| is_plain(local) && is_plain(host) && host.contains('.'))
}

/// The name of a date's month, such as `February`.
pub fn month_name(date: Date, lang: Lang) -> String {
    Messages::of(lang).listed_name("page-months", date.month())
}

/// Formats a date as `1 February 2027` or `1er février 2027`.
pub fn long_date(date: Date, lang: Lang) -> String {
    let month = month_name(date, lang);
    let ordinal_suffix = if lang == Lang::French && date.day() == 1 {
        "er"
    } else {
        ""
    };
    format!("{}{ordinal_suffix} {month} {}", date.day(), date.year())
}
