//! Checks that an address serves the phone's app in a way in which a browser can start it.

use std::{
    io::{self, Read},
    time::Duration,
};

use allod_crypto::sha256;
use allod_runtime::{doctor::Check, relay::json::from_hex};
use allod_text::sender_names::is_same_domain;
use axum::http::{Request, Response, header};
use brotli_decompressor::Decompressor;
use tokio::{task::spawn_blocking, time::timeout};

use super::browser::{Browser, header_of};

pub(super) const NAME: &str = "app";
/// Many times the size of the app's page, and of its list of files.
const PAGE_MAX_BYTES: u64 = 64 * 1_024;
/// Twice the size of the engine in a build for trials, which is three times that of a release.
const FILE_MAX_BYTES: u64 = 64 << 20;
/// Three times as many files as the app has.
const FILES_MAX: usize = 64;
/// The whole app takes this long at 0.6 Mbit/s. A command waits for the node half as long again.
const DOWNLOAD_TIMEOUT: Duration = Duration::from_secs(60);
/// The engine, which is nearly all of the download.
const ENGINE: &str = "/app_bg.wasm";
/// The endings of the files that a browser uses only if their type has this text.
const TYPES: [(&str, &str); 4] = [
    (".html", "text/html"),
    (".css", "text/css"),
    (".js", "javascript"),
    (".wasm", "application/wasm"),
];

/// A line of the app's `SHA256SUMS`.
#[derive(Debug, PartialEq, Eq)]
struct ListedFile<'l> {
    name: &'l str,
    sum: [u8; 32],
}

/// `other_hosts` are those of the company's relays and of its website.
pub(super) async fn check(url: Option<&str>, other_hosts: &[&str]) -> Check {
    let Some(url) = url else {
        return Check::problem(NAME, "sign-app-none");
    };

    let browser = Browser::new(NAME, url, None);
    match timeout(DOWNLOAD_TIMEOUT, load(&browser, url)).await {
        Ok(Ok(())) => {}
        Ok(Err(problem)) => return problem,
        Err(_) => return browser.problem("sign-unanswered"),
    }

    let passed = browser.passed("sign-app-ok");
    let is_shared = |other: &&str| is_same_domain(other, &browser.host);
    if passed.id == "sign-app-ok" && other_hosts.iter().any(is_shared) {
        return browser.problem("sign-app-shared");
    }
    passed
}

/// Fetches the page, and then each file that the app lists.
async fn load(browser: &Browser, url: &str) -> Result<(), Check> {
    let page = download(browser, url, PAGE_MAX_BYTES).await?;
    let version = find_version(&String::from_utf8_lossy(page.body()));
    let version = version.ok_or_else(|| browser.problem("sign-app-other"))?;
    if restricts_the_app(&header_of(&page, header::CONTENT_SECURITY_POLICY)) {
        return Err(browser.problem("sign-app-policy"));
    }

    let engine_name = format!("{version}{ENGINE}");
    let list = download(browser, &format!("{url}SHA256SUMS"), PAGE_MAX_BYTES).await?;
    let list = String::from_utf8_lossy(list.body());
    let files = parse_list(&list, &version).unwrap_or_default();
    if files.len() > FILES_MAX || files.iter().all(|file| file.name != engine_name) {
        return Err(browser.problem("sign-app-damaged"));
    }

    let mut is_engine_compressed = false;
    for file in files {
        if file.name == "index.html" {
            check_file(browser, &file, &page)?;
            continue;
        }

        let answer = download(browser, &format!("{url}{}", file.name), FILE_MAX_BYTES).await?;
        check_file(browser, &file, &answer)?;
        if file.name == engine_name {
            is_engine_compressed = answer.headers().contains_key(header::CONTENT_ENCODING);
        }
    }

    if is_engine_compressed {
        Ok(())
    } else {
        Err(browser.problem("sign-app-uncompressed"))
    }
}

/// Fetches a file in the encodings that a phone accepts, and decodes up to `max_bytes` of it.
async fn download(
    browser: &Browser,
    url: &str,
    max_bytes: u64,
) -> Result<Response<Vec<u8>>, Check> {
    let request = Request::get(url).header(header::ACCEPT_ENCODING, "gzip, br");
    let answer = browser
        .send_within(request, max_bytes, DOWNLOAD_TIMEOUT)
        .await?;
    // The client has already undone gzip.
    if header_of(&answer, header::CONTENT_ENCODING) != "br" {
        return Ok(answer);
    }

    let (head, compressed) = answer.into_parts();
    let decoding = spawn_blocking(move || decode_brotli(&compressed, max_bytes));
    match decoding.await {
        Ok(Ok(body)) => Ok(Response::from_parts(head, body)),
        _ => Err(browser.problem("sign-app-damaged")),
    }
}

fn decode_brotli(compressed: &[u8], max_bytes: u64) -> io::Result<Vec<u8>> {
    const BUFFER_BYTES: usize = 64 * 1_024;

    let mut body = Vec::new();
    Decompressor::new(compressed, BUFFER_BYTES)
        .take(max_bytes)
        .read_to_end(&mut body)?;
    Ok(body)
}

fn check_file(
    browser: &Browser,
    file: &ListedFile<'_>,
    answer: &Response<Vec<u8>>,
) -> Result<(), Check> {
    if sha256(&[answer.body()]) != file.sum {
        return Err(browser.problem("sign-app-damaged"));
    }

    let sent_type = header_of(answer, header::CONTENT_TYPE);
    let needed = TYPES.iter().find(|(ending, _)| file.name.ends_with(ending));
    match needed {
        Some((_, needed_type)) if !sent_type.contains(needed_type) => {
            Err(browser.problem("sign-app-types"))
        }
        _ => Ok(()),
    }
}

/// Whether a host's own Content-Security-Policy limits what the app may load or do. It would apply
/// on top of the policy in the app's page.
fn restricts_the_app(policy: &str) -> bool {
    /// The beginnings of the names of the directives about what the app uses.
    const NEEDED: [&str; 8] = [
        "child-src",
        "connect-src",
        "default-src",
        "require-trusted-types",
        "sandbox",
        "script-src",
        "style-src",
        "worker-src",
    ];

    let directives = policy.split([';', ',']);
    directives
        .filter_map(|directive| directive.split_whitespace().next())
        .any(|name| NEEDED.iter().any(|needed| name.starts_with(needed)))
}

/// Reads the app's `SHA256SUMS`. Each file lies at the top or in the folder `version`, so that a
/// stranger's list can lead the test nowhere else.
fn parse_list<'l>(list: &'l str, version: &str) -> Option<Vec<ListedFile<'l>>> {
    let parse_line = |line: &'l str| {
        let (sum, name) = line.split_once("  ")?;
        let in_folder = name.strip_prefix(&format!("{version}/")).unwrap_or(name);
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"._-".contains(&byte);
        if in_folder.starts_with('.') || !in_folder.bytes().all(is_plain) {
            return None;
        }
        Some(ListedFile {
            name,
            sum: from_hex(sum)?,
        })
    };
    list.lines().map(parse_line).collect()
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
        let page =
            include_str!("../../../../../ui/phone/web/index.html").replace("VERSION", "0a1b");
        assert_eq!(find_version(&page).as_deref(), Some("0a1b"));

        for other in [
            "<h1>For sale</h1>",
            "\"/app_bg.wasm",
            "\"//x.example/app_bg.wasm",
        ] {
            assert_eq!(find_version(other), None, "{other}");
        }
    }

    #[test]
    fn a_list_that_names_a_file_outside_the_app_is_refused() {
        let line = |name: &str| format!("{}  {name}\n", "07".repeat(32));
        for name in ["sw.js", "0a1b/app_bg.wasm"] {
            let file = ListedFile { name, sum: [7; 32] };
            assert_eq!(parse_list(&line(name), "0a1b"), Some(vec![file]));
        }
        for name in ["0a1b/..", "../x", "/x", "admin/x", "x?y", "@x.example"] {
            assert_eq!(parse_list(&line(name), "0a1b"), None, "{name}");
        }
    }

    #[test]
    fn only_a_policy_about_what_is_loaded_or_run_restricts_the_app() {
        for policy in ["", "frame-ancestors 'none'; object-src 'none'"] {
            assert!(!restricts_the_app(policy), "{policy}");
        }
        for policy in ["default-src 'self'", "frame-ancestors 'none', sandbox"] {
            assert!(restricts_the_app(policy), "{policy}");
        }
    }
}
