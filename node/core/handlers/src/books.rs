//! The books of the user's payments, which are made from the index when they are first needed.

use std::sync::Arc;

use allod_finance::Books;

use crate::{
    index::{self, with_index},
    records::labels,
    server::{Api, Reply, internal_failure},
};

/// Held while the books are built, so that only one set is built at a time.
#[derive(Default)]
struct BuildLock(tokio::sync::Mutex<()>);

/// Returns the books, which are the user's payments prepared for sums and reports. They are built
/// first if the records have changed. Searches and listings go on in the meantime.
pub async fn books(api: &Api) -> Reply<Arc<Books>> {
    api.run_to_completion(build_unless_cached).await
}

/// Returns the books that the index has cached, or else builds them on a thread that may block.
async fn build_unless_cached(api: Api) -> Reply<Arc<Books>> {
    let lock = api.state::<BuildLock>();
    let _guard = lock.0.lock().await;
    let lazy_books = with_index(&api, |index| index.lazy_books()).await?;
    if let Some(books) = lazy_books.get_if_built() {
        return Ok(books);
    }

    let building = api.system().run_blocking(move || {
        // Building the books is the peak of the node's memory, so what reading has freed is
        // released first.
        release_free_memory();
        let books = lazy_books.get();
        release_free_memory();
        Ok(books)
    });
    building.await.map_err(|_| internal_failure("books"))
}

/// Brings the index and the books up to date ahead of their next use. A locked node has neither, and
/// a company builds them only when it needs them.
pub async fn warm_up(api: Api) {
    if api.is_company() {
        return;
    }

    let _ = books(&api).await;
    // A crash may have come between removing a record and removing the labels of its fields. Only
    // the index shows which labels are unused.
    let _ = labels::forget_unused(&api, None).await;
}

/// Wipes the index. It waits for books that are being made, since those hold a part of it.
pub async fn wipe(api: &Api) {
    let lock = api.state::<BuildLock>();
    let _guard = lock.0.lock().await;
    index::wipe(api).await;
}

fn release_free_memory() {
    #[cfg(not(target_arch = "wasm32"))]
    allod_platform::process::give_back_memory();
}
