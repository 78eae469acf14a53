//! Turns an invitation or a counter code into a link that a phone's camera opens.
//!
//! The code follows a `#`, which a browser does not send to the host. Allod itself never follows
//! such a link.

use allod_core::failure::NodeRefusal;
use allod_protocol::model::market::MarketUrl;

use crate::server::Reply;

/// A longer URL would make the QR code too dense for a counter.
const APP_MAX_BYTES: usize = 128;

/// Reads the URL where people get Allod. Its scheme and host are those that a market may have, and
/// a path may follow.
///
/// # Errors
/// If it is not `https`, is too long, or has a login, a query or a fragment.
pub fn parse_app_url(typed: &str) -> Reply<String> {
    let typed = typed.trim();
    let host_start = typed.find("://").map_or(0, |index| index + "://".len());
    let path_start = match typed[host_start..].find('/') {
        Some(index) => host_start + index,
        None => typed.len(),
    };
    let (origin, path) = typed.split_at(path_start);

    let origin = MarketUrl::parse(origin).ok_or(NodeRefusal::BadApp {})?;
    let has_usable_host = origin.host().contains('.') || origin.host() == "localhost";
    let has_plain_path = path
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"/-._~".contains(&byte));

    let url = format!("{origin}/{}", path.trim_start_matches('/'));
    if !has_usable_host || !has_plain_path || url.len() > APP_MAX_BYTES {
        return Err(NodeRefusal::BadApp {}.into());
    }
    Ok(url)
}

/// Returns the link `app#code`, or `None` if there is no `app`, which is a URL from
/// [`parse_app_url`].
#[must_use]
pub fn app_link(app: Option<&str>, code: &str) -> Option<String> {
    app.map(|app| format!("{app}#{code}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_plain_https_address_becomes_a_link() {
        for (typed, read) in [
            ("App.Example", "https://app.example/"),
            (
                " https://pages.example/Allod/ ",
                "https://pages.example/Allod/",
            ),
            ("http://localhost:8000", "http://localhost:8000/"),
        ] {
            assert_eq!(parse_app_url(typed).unwrap(), read);
        }

        let long = format!("app.example/{}", "a".repeat(APP_MAX_BYTES));
        for typed in [
            "",
            "allod",
            "http://app.example",
            "javascript:alert(1)",
            "https://app.example@evil.example/",
            "https://app.example/#ALLOD:A",
            "https://app.example/?to=1",
            "https://äpp.example/é",
            &long,
        ] {
            assert!(parse_app_url(typed).is_err(), "{typed}");
        }
    }
}
