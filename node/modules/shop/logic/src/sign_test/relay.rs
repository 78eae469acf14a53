//! Checks that a phone's browser may call a relay, and finds each code's card there.

use allod_handlers::{pairing::card_fetch::CardFetch, server::Api};
use allod_platform::rng;
use allod_protocol::{
    model::{limits::POST_MAX_BYTES, relay::MailboxSecret},
    peer::pairing::invitation::parse_scanned,
    step::command::CodeView,
};
use allod_runtime::{
    doctor::Check,
    http_client::Route,
    relay::{
        client::{RelayClient, RelayError},
        json::{ProblemCode, RefusalBody, RelayInfo},
    },
};
use axum::http::{Method, Request, Response, header};

use super::browser::{Browser, TIMEOUT, header_of};

pub(super) const NAME: &str = "relay";
/// Many times the size of a relay's description.
const INFO_MAX_BYTES: u64 = 64 * 1_024;

/// `origin` is that of the app, and `codes` are those whose cards are looked for.
pub(super) async fn check(
    api: &Api,
    client: &RelayClient,
    origin: &str,
    codes: &[CodeView],
) -> Check {
    let url = client.url();
    let proxy = match client.route() {
        Some(proxy @ Route::Proxy(_)) => Some(proxy),
        Some(_) => None,
        // Its proxy waits for a login, and the relay must not be called without that proxy.
        None => return Check::problem(NAME, "sign-unanswered").with_text("host", url.host()),
    };
    let browser = Browser::new(NAME, url.as_str(), proxy);
    if let Err(problem) = call(&browser, url.as_str(), origin).await {
        return problem;
    }
    if let Err(id) = probe_proxy(client).await {
        return browser.problem(id);
    }

    for code in codes.iter().filter(|code| code.relays.contains(url)) {
        if !has_card(api, client, code).await {
            return browser.problem("sign-relay-no-card");
        }
    }
    browser.passed("sign-relay-ok")
}

async fn call(browser: &Browser, url: &str, origin: &str) -> Result<(), Check> {
    let url_of_info = format!("{url}/v1/relay");
    let request = Request::get(&url_of_info).header(header::ORIGIN, origin);
    let answer = browser.send(request, INFO_MAX_BYTES).await?;
    let info = serde_json::from_slice::<RelayInfo>(answer.body());
    if !info.is_ok_and(|info| info.url == url) {
        return Err(browser.problem("sign-relay-other"));
    }

    // A browser asks like this before it posts a loan.
    let preflight = Request::options(&url_of_info)
        .header(header::ORIGIN, origin)
        .header(header::ACCESS_CONTROL_REQUEST_METHOD, "POST");
    let preflight = browser.send(preflight, 0).await;
    let may_post = preflight.is_ok_and(|answer| {
        allows(&answer, origin)
            && header_of(&answer, header::ACCESS_CONTROL_ALLOW_HEADERS).contains("authorization")
    });
    if !allows(&answer, origin) || !may_post {
        return Err(browser.problem("sign-relay-no-cors"));
    }

    // The relay refuses these and stores nothing. Its refusal shows that no proxy has stopped them.
    for method in [Method::POST, Method::PUT, Method::DELETE] {
        let request = Request::builder().method(method).uri(&url_of_info);
        let request = request
            .header(header::ORIGIN, origin)
            .header(header::CONTENT_LENGTH, 0);
        let answer = browser.exchange(request, INFO_MAX_BYTES, TIMEOUT).await?;
        if serde_json::from_slice::<RefusalBody>(answer.body()).is_err() {
            return Err(browser.problem("sign-relay-read-only"));
        }
    }
    Ok(())
}

/// Checks that a secret and the largest post reach the relay. Neither call stores anything. The
/// error is the id of the finding.
async fn probe_proxy(client: &RelayClient) -> Result<(), &'static str> {
    let secret = MailboxSecret::random(&mut rng());
    match client.fetch_backup_version(&secret).await {
        Err(RelayError::Refused {
            code: ProblemCode::Forbidden,
            ..
        })
        | Err(RelayError::NotARelay) => return Err("sign-relay-no-secret"),
        Ok(_) | Err(RelayError::Refused { .. }) => {}
        Err(_) => return Err("sign-unanswered"),
    }

    // No post begins with this byte, so the relay reads the whole body and refuses it.
    let largest = vec![u8::MAX; POST_MAX_BYTES];
    match client.post_to_mailbox(secret.name(), largest).await {
        Err(RelayError::Refused { code, .. }) if code != ProblemCode::TooLarge => Ok(()),
        _ => Err("sign-relay-small-posts"),
    }
}

fn allows<T>(answer: &Response<T>, origin: &str) -> bool {
    let allowed = header_of(answer, header::ACCESS_CONTROL_ALLOW_ORIGIN);
    allowed == "*" || allowed == origin
}

/// Whether the relay hands out a valid card for a code, by the very fetch that a scan starts.
async fn has_card(api: &Api, client: &RelayClient, code: &CodeView) -> bool {
    let Ok(scanned) = parse_scanned(&code.text) else {
        return false;
    };
    let fetch = CardFetch {
        environment: api.system().environment(),
        scanned: &scanned,
        relays: vec![client.clone()],
        hosts: Vec::new(),
    };
    fetch.run().await.is_ok()
}
