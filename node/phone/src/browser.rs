//! What the app asks of the shell, and the [`Environment`] that is made of it.
//!
//! A browser's objects can't leave their thread, but portable code needs futures that can. So each
//! call runs in a local task, and its caller gets only the result.

use std::{cell::OnceCell, net::IpAddr, time::Duration};

use allod_core::{
    disk_space::DiskSpace,
    http_client::{Connection, HttpCall, Reach, Route, WebError, is_public},
    system::{BoxFuture, Environment},
};
use allod_page::framework::{BrowserInfo, Permission};
use allod_protocol::{
    model::relay::RelayUrl,
    step::store::{Batch, StoreFault},
};
use axum::http::{Request, Uri};
use js_sys::{Array, Promise, Uint8Array};
use tokio::sync::oneshot;
use wasm_bindgen::prelude::{JsCast, JsValue, wasm_bindgen};
use wasm_bindgen_futures::{JsFuture, spawn_local};

#[wasm_bindgen]
extern "C" {
    /// The object that `web/shell.js` passes in.
    #[derive(Clone)]
    pub type Shell;

    /// Stores the values, and deletes each key whose value is null, all or nothing. It fails if
    /// another tab has taken over, even with nothing to write.
    #[wasm_bindgen(method)]
    fn commit(this: &Shell, keys: Array, values: Array) -> Promise;

    /// Deletes all rows, and loads the app again at the screen `path`. It fails if another tab has
    /// taken over.
    #[wasm_bindgen(method)]
    fn erase(this: &Shell, path: &str) -> Promise;

    /// Gives `[status, body]`. A redirect is not followed, and has the status 0.
    #[wasm_bindgen(method)]
    fn http(
        this: &Shell,
        line: Array,
        headers: Array,
        body: Option<Uint8Array>,
        most: f64,
        signal: JsValue,
    ) -> Promise;

    #[wasm_bindgen(method)]
    fn sleep(this: &Shell, milliseconds: f64, signal: JsValue) -> Promise;

    /// Gives the text of the QR code in a picture, or null.
    #[wasm_bindgen(method)]
    fn scan(this: &Shell, picture: Uint8Array) -> Promise;

    /// The members of [`BrowserInfo`], as JSON.
    #[wasm_bindgen(method)]
    fn describe(this: &Shell) -> String;

    /// The free and the whole bytes of the app's storage as last estimated, or nothing if the
    /// browser does not say.
    #[wasm_bindgen(method)]
    fn space(this: &Shell) -> Array;

    /// Ends when the person has answered the browser's last question about notifications.
    #[wasm_bindgen(method)]
    fn permission(this: &Shell) -> Promise;

    /// Takes JSON with a `relay`, its `key` and what the worker shows, and gives the endpoint.
    #[wasm_bindgen(method)]
    fn subscribe(this: &Shell, request: &str) -> Promise;

    /// Ends the subscriptions of all relays but these.
    #[wasm_bindgen(method)]
    fn keep_subscriptions(this: &Shell, relays: Array) -> Promise;

    /// Shows a notification, if the app is out of sight.
    #[wasm_bindgen(method)]
    fn announce(this: &Shell, text: &str) -> Promise;

    /// Has the open screen look for changes.
    #[wasm_bindgen(method)]
    fn news(this: &Shell);

    /// Says that the engine has ended for good.
    #[wasm_bindgen(method)]
    fn stopped(this: &Shell);

    #[wasm_bindgen(js_namespace = console)]
    fn error(text: &str);

    type AbortController;

    #[wasm_bindgen(constructor)]
    fn new() -> AbortController;

    #[wasm_bindgen(method, getter)]
    fn signal(this: &AbortController) -> JsValue;

    #[wasm_bindgen(method)]
    fn abort(this: &AbortController);
}

thread_local! {
    static SHELL: OnceCell<Shell> = const { OnceCell::new() };
}

/// Stores the shell for all later calls, and has panics logged to the console.
pub fn attach(shell: Shell) {
    // The message of a panic might quote a value.
    std::panic::set_hook(Box::new(|panic| {
        error(&format!("Allod panicked at {:?}", panic.location()))
    }));
    SHELL.with(|cell| drop(cell.set(shell)));
}

fn shell() -> Shell {
    SHELL
        .with(|cell| cell.get().cloned())
        .expect("`start` attaches the shell before anything else")
}

/// What the shell knows about the browser.
pub fn describe() -> BrowserInfo {
    serde_json::from_str(&shell().describe()).unwrap_or_default()
}

/// The storage space that the browser gives the app, if it reports that.
pub fn storage_space() -> Option<DiskSpace> {
    let space = shell().space();
    Some(DiskSpace {
        free_bytes: space.get(0).as_f64()? as u64,
        total_bytes: space.get(1).as_f64()? as u64,
    })
}

/// Has the open screen look for changes.
pub fn notify_changes() {
    shell().news();
}

/// Notifies the shell that the engine has ended for good.
pub fn notify_stopped() {
    shell().stopped();
}

/// Begins an asynchronous call to the JavaScript shell at once. Returns a future of what `read`
/// makes of the promise's value, or of `None` if it was rejected. Dropping the future fires the
/// abort signal that `begin` was given.
fn call_shell<T: Send + 'static>(
    begin: impl FnOnce(&Shell, JsValue) -> Promise,
    read: fn(JsValue) -> Option<T>,
) -> BoxFuture<'static, Option<T>> {
    let (mut done, outcome) = oneshot::channel();
    let controller = AbortController::new();
    let promise = JsFuture::from(begin(&shell(), controller.signal()));
    spawn_local(async move {
        tokio::select! {
            value = promise => drop(done.send(value.ok().and_then(read))),
            () = done.closed() => controller.abort(),
        }
    });
    Box::pin(async { outcome.await.ok().flatten() })
}

/// Writes a batch to IndexedDB. The future ends when it is durable.
pub fn commit(batch: &Batch) -> BoxFuture<'static, Result<(), StoreFault>> {
    let keys = batch
        .writes()
        .map(|(key, _)| Uint8Array::from(key))
        .collect();
    let values = batch
        .writes()
        .map(|(_, value)| value.map_or(JsValue::NULL, |bytes| Uint8Array::from(bytes).into()));
    let committed = call_shell(
        |shell, _| shell.commit(keys, values.collect()),
        |_| Some(()),
    );
    Box::pin(async {
        committed.await.ok_or_else(|| StoreFault::Io {
            detail: "IndexedDB".to_owned(),
        })
    })
}

/// Empties IndexedDB, and has the app start again at the screen `path`.
pub fn erase(path: &str) -> BoxFuture<'static, Result<(), StoreFault>> {
    let erased = call_shell(|shell, _| shell.erase(path), |_| Some(()));
    Box::pin(async {
        erased.await.ok_or_else(|| StoreFault::Io {
            detail: "IndexedDB".to_owned(),
        })
    })
}

/// The text of the QR code in a picture. It is read in a worker, which is ended if it takes too
/// long.
pub fn scan(picture: &[u8]) -> BoxFuture<'static, Option<String>> {
    call_shell(
        |shell, _| shell.scan(picture.into()),
        |text| text.as_string(),
    )
}

/// Waits for the person's answer to the browser's question about notifications, if it has asked.
pub async fn await_permission() -> Permission {
    call_shell(|shell, _| shell.permission(), |_| Some(())).await;
    describe().permission
}

/// The browser's endpoint for the relay of this request, or `None` if it gives none.
pub fn subscribe(request: &str) -> BoxFuture<'static, Option<String>> {
    call_shell(
        |shell, _| shell.subscribe(request),
        |endpoint| endpoint.as_string(),
    )
}

/// Ends the browser's subscriptions for all other relays.
pub fn keep_subscriptions(relays: &[&RelayUrl]) -> BoxFuture<'static, Option<()>> {
    let urls = relays.iter().map(|url| JsValue::from(url.as_str()));
    call_shell(
        |shell, _| shell.keep_subscriptions(urls.collect()),
        |_| Some(()),
    )
}

/// Shows a notification, if the app is out of sight.
pub fn announce(text: &str) -> BoxFuture<'static, Option<()>> {
    call_shell(|shell, _| shell.announce(text), |_| Some(()))
}

/// The status with which `fetch` reports a redirect that it did not follow.
const OPAQUE_REDIRECT: u16 = 0;

/// The browser in which the app runs.
pub const BROWSER: &dyn Environment = &BrowserEnvironment;

struct BrowserEnvironment;

impl Environment for BrowserEnvironment {
    fn sleep(&self, time: Duration) -> BoxFuture<'static, ()> {
        let slept = call_shell(
            |shell, signal| shell.sleep(time.as_secs_f64() * 1_000.0, signal),
            |_| Some(()),
        );
        Box::pin(async { slept.await.unwrap_or_default() })
    }

    fn spawn(&self, task: BoxFuture<'static, ()>) {
        spawn_local(task);
    }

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
                is_long_poll: false,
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
            Route::Direct(reach) => Some(Box::new(Fetcher(reach))),
            Route::Default => Some(Box::new(Fetcher(Reach::Any))),
            Route::Proxy(_) => None,
        }
    }

    fn is_served_locally(&self) -> bool {
        is_this_machine(&describe().host)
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
            ..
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
        let answer = call_shell(
            |shell, signal| shell.http(line, headers, body, answer_max_bytes as f64, signal),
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
