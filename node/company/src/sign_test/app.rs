//! Checks that an address serves the phone's app in a way in which a browser can start it.

use allod_core::doctor::Check;
use allod_text::sender_names::is_same_domain;
use axum::http::{Request, header};

use super::browser::{Browser, header_of};

pub(super) const NAME: &str = "app";
/// Many times the size of the app's page.
const PAGE_MAX_BYTES: u64 = 64 * 1_024;
/// The engine, which is nearly all of the download, and the script that starts it.
const ENGINE: &str = "/app_bg.wasm";
const SCRIPT: &str = "/shell.js";

/// `other_hosts` are those of the company's relays and of its website.
pub(super) async fn check(url: Option<&str>, other_hosts: &[&str]) -> Check {
    let Some(url) = url else {
        return Check::problem(NAME, "sign-app-none");
    };

    let browser = Browser::new(NAME, url, None);
    if let Err(problem) = load(&browser, url).await {
        return problem;
    }

    let passed = browser.passed("sign-app-ok");
    let is_shared = |other: &&str| is_same_domain(other, &browser.host);
    if passed.id == "sign-app-ok" && other_hosts.iter().any(is_shared) {
        return browser.problem("sign-app-shared");
    }
    passed
}

async fn load(browser: &Browser, url: &str) -> Result<(), Check> {
    let page = browser.send(Request::get(url), PAGE_MAX_BYTES).await?;
    let version = find_version(&String::from_utf8_lossy(page.body()));
    let version = version.ok_or_else(|| browser.problem("sign-app-other"))?;

    // The headers tell all, so no body is read.
    let fetch = |file: &str| {
        let request = Request::get(format!("{url}{version}{file}"));
        browser.send(request.header(header::ACCEPT_ENCODING, "gzip, br"), 0)
    };
    let script = fetch(SCRIPT).await?;
    let engine = fetch(ENGINE).await?;

    if !header_of(&script, header::CONTENT_TYPE).contains("javascript")
        || header_of(&engine, header::CONTENT_TYPE) != "application/wasm"
    {
        return Err(browser.problem("sign-app-types"));
    }
    if header_of(&engine, header::CONTENT_ENCODING).is_empty() {
        return Err(browser.problem("sign-app-uncompressed"));
    }
    Ok(())
}

/// The name of the folder from which the app's page loads its engine. It is hexadecimal, so that a
/// stranger's page can lead the test nowhere else.
fn find_version(page: &str) -> Option<String> {
    let (before, _) = page.split_once(ENGINE)?;
    let (_, version) = before.rsplit_once('"')?;
    let is_hex = version.bytes().all(|byte| byte.is_ascii_hexdigit());
    (is_hex && (1..=64).contains(&version.len())).then(|| version.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_apps_own_page_names_its_version_and_no_other_page_does() {
        let page = include_str!("../../../phone/web/index.html").replace("VERSION", "0a1b");
        assert_eq!(find_version(&page).as_deref(), Some("0a1b"));
        assert!(page.contains(&format!("0a1b{SCRIPT}")));

        for other in [
            "<h1>For sale</h1>",
            "\"/app_bg.wasm",
            "\"//x.example/app_bg.wasm",
        ] {
            assert_eq!(find_version(other), None, "{other}");
        }
    }
}
