//! The addresses of screens that many others link to, and the tabs between them.

use allod_api::{Url, addressee_id};
use allod_messages::fields::split_path;
use maud::{Markup, html};

use super::parts::*;

const COMPANY_PLACES: &[(&str, &str)] = &[
    ("/companies", "page-companies-all"),
    ("/messages", "threads-place"),
    ("/requests", "page-requests"),
    ("/terms", "terms-page"),
    ("/rules", "page-rules"),
    ("/connect", "page-companies-connect"),
];

const CUSTOMER_PLACES: &[(&str, &str)] = &[
    ("/customers", "page-companies-all"),
    ("/messages", "threads-place"),
    ("/code", "page-place-code"),
    ("/connect", "page-companies-connect"),
    ("/ask-all", "page-place-ask-all"),
    ("/downloads", "page-place-downloads"),
];

/// Renders the navigation within Companies, or within Customers on a company's page. Its Requests
/// have none.
#[must_use]
pub fn company_places(here: &str) -> Markup {
    match here {
        _ if !locale().for_company => local("page-place-companies", here, COMPANY_PLACES),
        "/requests" => Markup::default(),
        _ => local("page-place-customers", here, CUSTOMER_PLACES),
    }
}

/// Where a company is sent from a screen that is only for a person.
pub fn instead_for_a_company(path: &str) -> Option<&'static str> {
    Some(match Vec::from_iter(path.split('/').skip(1))[..] {
        ["companies"] | ["companies", "find" | "found" | "search" | "add"] => "/customers",
        ["terms"] | ["terms", "choose" | "letter"] => "/shop/terms",
        ["requests", "new" | "correct"] => "/requests",
        ["import", "how", _] | ["mail", ..] => "/import",
        [
            "buy" | "correct" | "corrections" | "insights" | "payments" | "answers" | "move"
            | "rules" | "happened",
            ..,
        ]
        | ["documents" | "contracts" | "devices", ..]
        | ["settings", "backup", ..]
        | ["first", "details"] => "/",
        _ => return None,
    })
}

/// The screen of a company's customer, by the id of the relationship.
#[must_use]
pub fn customer_path(id: &str) -> String {
    Url::new("/customers").segment(id).as_str().to_owned()
}

/// Returns the path of the screen that revokes these selectors, or everything if there are none.
#[must_use]
pub fn take_back_path(peer: &str, selectors: &[String]) -> String {
    let url = Url::new("/take-back").with_param("from", peer);
    selectors
        .iter()
        .fold(url, |url, selector| url.with_param("what", selector))
        .as_str()
        .to_owned()
}

/// The page of a record.
#[must_use]
pub fn record_path(record: &str) -> String {
    let (kind, id, _) = split_path(record);
    Url::new("/data")
        .segment(kind)
        .segment(id)
        .as_str()
        .to_owned()
}

/// The page of a company, by a peer's name or by an id or handle of the register.
///
/// A browser treats `.` and `..` as path steps, and a few names are screens. These get a leading
/// space, which no name has and which `route` removes again.
#[must_use]
pub fn company_path(peer: &str) -> String {
    let space = if matches!(peer, "." | ".." | "find" | "found" | "search" | "add") {
        " "
    } else {
        ""
    };
    Url::new("/companies")
        .segment(&format!("{space}{peer}"))
        .as_str()
        .to_owned()
}

/// The page of the company that a bank statement names. It goes by the id, so a peer with that name
/// is never meant.
#[must_use]
pub fn payee_page(payee: &str) -> String {
    company_path(&addressee_id("", payee))
}

/// Renders the navigation within one tab.
pub fn local(label: &str, here: &str, places: &[(&str, &str)]) -> Markup {
    html! {
        nav.local aria-label=(say_text(label)) {
            @for (path, id) in places {
                (nav_link(path, *path == here, say(id)))
            }
        }
    }
}
