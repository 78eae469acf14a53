//! What the app asks of the shell, besides the timers and the HTTP of its environment.

use std::cell::{OnceCell, RefCell};

use allod_page::framework::{BrowserInfo, Permission};
use allod_phone_environment::call;
use allod_protocol::{
    model::relay::RelayUrl,
    step::store::{Batch, StoreFault},
};
use allod_runtime::{disk_space::DiskSpace, system::BoxFuture};
use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::prelude::{JsValue, wasm_bindgen};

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

}

thread_local! {
    static SHELL: OnceCell<Shell> = const { OnceCell::new() };
    /// The writes that wait for [`commit_deferred`], while commits are deferred.
    static DEFERRED: RefCell<Option<Batch>> = const { RefCell::new(None) };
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

/// Keeps all commits in memory, until [`commit_deferred`]. This is safe only for a new home, which
/// has nobody to send anything to before the person sends a form.
pub fn defer_commits() {
    DEFERRED.with_borrow_mut(|deferred| {
        deferred.get_or_insert_with(Batch::new);
    });
}

/// Whether commits are kept in memory.
pub fn are_commits_deferred() -> bool {
    DEFERRED.with_borrow(Option::is_some)
}

/// Writes what was deferred, the whole home in the first transaction. Later commits are durable
/// again.
pub async fn commit_deferred() -> Result<(), StoreFault> {
    // What comes meanwhile is deferred too, so that no row is stored without its home.
    while let Some(batch) = DEFERRED.take().filter(|batch| !batch.is_empty()) {
        defer_commits();
        write(&batch).await?;
    }
    Ok(())
}

/// Writes a batch to IndexedDB. The future ends when it is durable, unless commits are deferred.
pub fn commit(batch: &Batch) -> BoxFuture<'static, Result<(), StoreFault>> {
    DEFERRED.with_borrow_mut(|deferred| match deferred {
        Some(deferred) => {
            deferred.append(batch.clone());
            Box::pin(async { Ok(()) })
        }
        None => write(batch),
    })
}

fn write(batch: &Batch) -> BoxFuture<'static, Result<(), StoreFault>> {
    let keys = batch
        .writes()
        .map(|(key, _)| Uint8Array::from(key))
        .collect();
    let values = batch
        .writes()
        .map(|(_, value)| value.map_or(JsValue::NULL, |bytes| Uint8Array::from(bytes).into()));
    let committed = call(|_| shell().commit(keys, values.collect()), |_| Some(()));
    Box::pin(async {
        committed.await.ok_or_else(|| StoreFault::Io {
            detail: "IndexedDB".to_owned(),
        })
    })
}

/// Empties IndexedDB, and has the app start again at the screen `path`.
pub fn erase(path: &str) -> BoxFuture<'static, Result<(), StoreFault>> {
    let erased = call(|_| shell().erase(path), |_| Some(()));
    Box::pin(async {
        erased.await.ok_or_else(|| StoreFault::Io {
            detail: "IndexedDB".to_owned(),
        })
    })
}

/// The text of the QR code in a picture. It is read in a worker, which is ended if it takes too
/// long.
pub fn scan(picture: &[u8]) -> BoxFuture<'static, Option<String>> {
    call(|_| shell().scan(picture.into()), |text| text.as_string())
}

/// Waits for the person's answer to the browser's question about notifications, if it has asked.
pub async fn await_permission() -> Permission {
    call(|_| shell().permission(), |_| Some(())).await;
    describe().permission
}

/// The browser's endpoint for the relay of this request, or `None` if it gives none.
pub fn subscribe(request: &str) -> BoxFuture<'static, Option<String>> {
    call(
        |_| shell().subscribe(request),
        |endpoint| endpoint.as_string(),
    )
}

/// Ends the browser's subscriptions for all other relays.
pub fn keep_subscriptions(relays: &[&RelayUrl]) -> BoxFuture<'static, Option<()>> {
    let urls = relays.iter().map(|url| JsValue::from(url.as_str()));
    call(|_| shell().keep_subscriptions(urls.collect()), |_| Some(()))
}

/// Shows a notification, if the app is out of sight.
pub fn announce(text: &str) -> BoxFuture<'static, Option<()>> {
    call(|_| shell().announce(text), |_| Some(()))
}
