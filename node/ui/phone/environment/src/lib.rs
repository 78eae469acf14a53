//! A browser as the [`Environment`] of portable code: its timers, tasks and HTTP. The phone's app
//! and its early sheet share it, and so follow the same rule on private addresses.
//!
//! A browser's objects can't leave their thread, but portable code needs futures that can. So each
//! call runs in a local task, and its caller gets only the result.

#![cfg(target_arch = "wasm32")]

use std::{cell::OnceCell, net::IpAddr, time::Duration};

use allod_platform::scheduler::Scheduler;
use allod_runtime::{
    http_client::{Connection, HttpCall, Reach, Route, WebError, is_public},
    system::{BoxFuture, Environment},
};
use http::{Request, Uri};
use js_sys::{Array, Promise, Uint8Array};
use tokio::sync::oneshot;
use wasm_bindgen::prelude::{JsCast, JsValue, wasm_bindgen};
use wasm_bindgen_futures::{JsFuture, spawn_local};

#[wasm_bindgen]
extern "C" {
    /// The timers and the HTTP that `web/shell.js` passes in.
    #[derive(Clone)]
    pub type Web;

    /// Gives `[status, body]`. A redirect is not followed, and has the status 0.
    #[wasm_bindgen(method)]
    fn http(
        this: &Web,
        line: Array,
        headers: Array,
        body: Option<Uint8Array>,
        most: f64,
        signal: JsValue,
    ) -> Promise;

    #[wasm_bindgen(method)]
    fn sleep(this: &Web, milliseconds: f64, signal: JsValue) -> Promise;

    #[wasm_bindgen(method, getter)]
    fn host(this: &Web) -> String;

    type AbortController;

    #[wasm_bindgen(constructor)]
    fn new() -> AbortController;

    #[wasm_bindgen(method, getter)]
    fn signal(this: &AbortController) -> JsValue;

    #[wasm_bindgen(method)]
    fn abort(this: &AbortController);
}

thread_local! {
    static WEB: OnceCell<Web> = const { OnceCell::new() };
}

/// Stores the shell's functions for all later calls.
pub fn attach(web: Web) {
    WEB.with(|cell| drop(cell.set(web)));
}

fn web() -> Web {
    WEB.with(|cell| cell.get().cloned())
        .expect("each module attaches them before anything else")
}

/// The host that provides the app's files.
#[must_use]
pub fn host() -> String {
    web().host()
}

/// Begins an asynchronous call to JavaScript at once. Returns a future of what `read` makes of the
/// promise's value, or of `None` if it was rejected. Dropping the future fires the abort signal
/// that `begin` was given.
pub fn call<T: Send + 'static>(
    begin: impl FnOnce(JsValue) -> Promise,
    read: fn(JsValue) -> Option<T>,
) -> BoxFuture<'static, Option<T>> {
    let (mut done, outcome) = oneshot::channel();
    let controller = AbortController::new();
    let promise = JsFuture::from(begin(controller.signal()));
    spawn_local(async move {
        tokio::select! {
            value = promise => drop(done.send(value.ok().and_then(read))),
            () = done.closed() => controller.abort(),
        }
    });
    Box::pin(async { outcome.await.ok().flatten() })
}

/// The status with which `fetch` reports a redirect that it did not follow.
const OPAQUE_REDIRECT: u16 = 0;

/// The browser in which the app runs.
pub const BROWSER: &dyn Environment = &BrowserEnvironment;

struct BrowserEnvironment;

impl Scheduler for BrowserEnvironment {
    fn sleep(&self, time: Duration) -> BoxFuture<'static, ()> {
        let slept = call(
            |signal| web().sleep(time.as_secs_f64() * 1_000.0, signal),
            |_| Some(()),
        );
        Box::pin(async { slept.await.unwrap_or_default() })
    }

    fn spawn(&self, task: BoxFuture<'static, ()>) {
        spawn_local(task);
    }
}

impl Environment for BrowserEnvironment {
    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send>) {
        spawn_local(async { work() });
    }

    /// A browser does not say where a redirect leads, so none is followed. Nor does it tell a site
    /// that lacks the header `Access-Control-Allow-Origin` from one that is down.
    fn fetch<'a>(
        &self,
        url: &'a str,
        _redirect_origins: &'a [&str],
        max_bytes: u64,
        timeout: Duration,
        reach: Reach,
    ) -> BoxFuture<'a, Result<Vec<u8>, WebError>> {
        Box::pin(async move {
            let request = Request::get(url)
                .body(None)
                .map_err(|_| WebError::NotAllowed)?;
            let call = HttpCall {
                request,
                timeout,
                answer_max_bytes: max_bytes + 1,
            };

            match Fetcher(reach).send(call).await? {
                (200..300, body) if body.len() as u64 > max_bytes => Err(WebError::TooLarge),
                (200..300, body) => Ok(body),
                (OPAQUE_REDIRECT, _) => Err(WebError::Unreachable),
                (status, _) => Err(WebError::Status(status)),
            }
        })
    }

    /// A page can't choose a proxy, and must not go round one that the person asked for.
    fn connect(&self, route: Route) -> Option<Box<dyn Connection>> {
        match route {
            Route::Direct(reach) | Route::System(reach) => Some(Box::new(Fetcher(reach))),
            Route::Proxy(_) => None,
        }
    }

    fn is_served_locally(&self) -> bool {
        is_this_machine(&host())
    }
}

fn is_this_machine(host: &str) -> bool {
    matches!(host, "localhost" | "127.0.0.1" | "[::1]") || host.ends_with(".localhost")
}

/// Whether a host that is no plain IP address may lead into the local network.
fn is_local_name(host: &str) -> bool {
    let Some((_, last_label)) = host.rsplit_once('.') else {
        return true;
    };
    // A browser reads a last label that begins with a digit as part of an address, such as `127.1`.
    let is_numeric = last_label.starts_with(|first: char| first.is_ascii_digit());
    is_numeric || matches!(last_label, "local" | "localhost")
}

/// Makes HTTP calls with the browser's `fetch`, to the hosts within this reach.
struct Fetcher(Reach);

impl Fetcher {
    /// Whether a request to this URL is within this fetcher's [`Reach`]. A page can't see the
    /// address behind a name, so only literal addresses and local-looking names count as private.
    /// Any other name needs a valid certificate, which routers and printers lack.
    fn may_call(&self, uri: &Uri) -> bool {
        let host = uri.host().unwrap_or_default().trim_end_matches('.');
        let is_private = match host.trim_matches(['[', ']']).parse::<IpAddr>() {
            Ok(address) => !is_public(address),
            Err(_) => is_local_name(host),
        };

        match (uri.scheme_str(), self.0) {
            (Some("https"), reach) => reach == Reach::Any || !is_private,
            (Some("http"), Reach::Any) => is_this_machine(host),
            _ => false,
        }
    }
}

impl Connection for Fetcher {
    fn send(&self, http_call: HttpCall) -> BoxFuture<'_, Result<(u16, Vec<u8>), WebError>> {
        let HttpCall {
            request,
            timeout: within,
            answer_max_bytes,
        } = http_call;
        if !self.may_call(request.uri()) {
            return Box::pin(async { Err(WebError::NotAllowed) });
        }

        let pair = |one: &str, other: &str| Array::of2(&one.into(), &other.into());
        let line = pair(request.method().as_str(), &request.uri().to_string());
        let headers = request.headers().iter();
        let headers = headers
            .map(|(name, value)| pair(name.as_str(), value.to_str().unwrap_or_default()))
            .collect();
        let body = request.body().as_deref().map(Uint8Array::from);
        let answer = call(
            |signal| web().http(line, headers, body, answer_max_bytes as f64, signal),
            parse_http_answer,
        );

        Box::pin(async move {
            BROWSER
                .timeout(within, answer)
                .await
                .flatten()
                .ok_or(WebError::Unreachable)
        })
    }

    /// The browser owns the sockets, and a call ends when its future is dropped.
    fn shut_down(&self) {}
}

/// Converts the shell's `[status, body]`.
fn parse_http_answer(answer: JsValue) -> Option<(u16, Vec<u8>)> {
    let answer: Array = answer.dyn_into().ok()?;
    let status = answer.get(0).as_f64()? as u16;
    let body = Uint8Array::new(&answer.get(1)).to_vec();
    Some((status, body))
}
