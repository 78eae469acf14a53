//! The routes under `/v1/app`, and the links into that app which a phone's camera opens.
//!
//! The code follows a `#`, which a browser does not send to the host. Allod itself never follows
//! such a link.

use allod_api::{AppJson, RemoveApp, SetApp, ShowApp};
use allod_protocol::{
    model::relay::RelayUrl,
    peer::pairing::app_address::{SetAppAddress, ShowAppAddress},
};
use allod_runtime::failure::NodeRefusal;

use crate::server::{Api, Reply, Routes};

/// A longer URL would make the QR code too dense for a counter.
const APP_MAX_BYTES: usize = 128;

/// The routes of this module.
pub fn routes() -> Routes {
    routes!("pairing", [show_app, set_app, remove_app])
}

async fn show_app(api: Api, _: ShowApp) -> Reply<AppJson> {
    let url = api.output(ShowAppAddress).await?;
    Ok(AppJson { url })
}

async fn set_app(api: Api, request: SetApp) -> Reply<AppJson> {
    let url = Some(parse_app_url(&request.url)?);
    api.output(SetAppAddress(url.clone())).await?;
    Ok(AppJson { url })
}

async fn remove_app(api: Api, _: RemoveApp) -> Reply<AppJson> {
    api.output(SetAppAddress(None)).await?;
    Ok(AppJson { url: None })
}

/// Reads the app's URL. Its scheme and host are those that a relay may have. It has no path, since
/// the app refuses to start on a host that it shares with other pages.
///
/// # Errors
/// If it is not `https`, is too long, or has a login, a path, a query or a fragment.
fn parse_app_url(typed: &str) -> Reply<String> {
    let typed = typed.trim().trim_end_matches('/');
    let origin = RelayUrl::parse(typed).ok_or(NodeRefusal::BadApp {})?;
    let has_usable_host = origin.host().contains('.') || origin.host() == "localhost";

    let url = format!("{origin}/");
    if !has_usable_host || url.len() > APP_MAX_BYTES {
        return Err(NodeRefusal::BadApp {}.into());
    }
    Ok(url)
}

/// Returns the link `app#code`, or `None` if there is no `app`, which is the URL of
/// [`ShowAppAddress`].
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
            (" https://pages.example/ ", "https://pages.example/"),
            ("http://localhost:8000", "http://localhost:8000/"),
        ] {
            assert_eq!(parse_app_url(typed).unwrap(), read);
        }

        let long = format!("{}example", "a.".repeat(APP_MAX_BYTES / 2));
        for typed in [
            "",
            "allod",
            "http://app.example",
            "https://pages.example/allod/",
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
