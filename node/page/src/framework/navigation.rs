//! The addresses of screens that many others link to, and the navigation within a tab.

use allod_api::{Url, addressee_id};
use allod_messages::fields::split_path;
use maud::{Markup, html};

use super::parts::*;

/// The navigation within Companies: each link's path, and the id of its text.
const COMPANIES_LINKS: &[(&str, &str)] = &[
    ("/companies", "page-companies-all"),
    ("/messages", "threads-place"),
    ("/requests", "page-requests"),
    ("/terms", "terms-page"),
    ("/rules", "page-rules"),
    ("/connect", "page-companies-connect"),
];

/// The navigation within Customers, on a company's page.
const CUSTOMERS_LINKS: &[(&str, &str)] = &[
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
pub fn companies_navigation(current_path: &str) -> Markup {
    if !locale().for_company {
        sub_navigation("page-place-companies", current_path, COMPANIES_LINKS)
    } else if current_path == "/requests" {
        Markup::default()
    } else {
        sub_navigation("page-place-customers", current_path, CUSTOMERS_LINKS)
    }
}

/// Returns where a company is redirected from this path, if its screen is only for a person.
pub fn company_redirect_target(path: &str) -> Option<&'static str> {
    let segments: Vec<&str> = path.split('/').skip(1).collect();
    let target = match segments[..] {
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
    };
    Some(target)
}

/// The screen of a company's customer, by the id of the relationship.
#[must_use]
pub fn customer_path(id: &str) -> String {
    Url::new("/customers").segment(id).as_str().to_owned()
}

/// Returns the path of the screen that revokes these selectors, or everything if there are none.
#[must_use]
pub fn revoke_path(peer: &str, selectors: &[String]) -> String {
    let mut url = Url::new("/take-back").with_param("from", peer);
    for selector in selectors {
        url = url.with_param("what", selector);
    }
    url.as_str().to_owned()
}

/// The path of a record's screen.
#[must_use]
pub fn record_path(record: &str) -> String {
    let (kind, id, _) = split_path(record);
    Url::new("/data")
        .segment(kind)
        .segment(id)
        .as_str()
        .to_owned()
}

/// The path of a company's screen, by a peer's name or by an id or handle of the register.
///
/// A browser treats `.` and `..` as path steps, and a few names are those of other screens. These
/// get a leading space, which no name has and which the router removes again.
#[must_use]
pub fn company_path(peer: &str) -> String {
    let is_reserved = matches!(peer, "." | ".." | "find" | "found" | "search" | "add");
    let segment = if is_reserved {
        format!(" {peer}")
    } else {
        peer.to_owned()
    };
    Url::new("/companies").segment(&segment).as_str().to_owned()
}

/// The path of the screen of the company that a bank statement names. It goes by the id, so a peer
/// with that name is never meant.
#[must_use]
pub fn payee_company_path(payee: &str) -> String {
    company_path(&addressee_id("", payee))
}

/// Renders the navigation within one tab. Each link is a path and the id of its text.
pub fn sub_navigation(label_id: &str, current_path: &str, links: &[(&str, &str)]) -> Markup {
    html! {
        nav.local aria-label_id=(say_text(label_id)) {
            @for (path, id) in links {
                (nav_link(path, *path == current_path, say(id)))
            }
        }
    }
}
