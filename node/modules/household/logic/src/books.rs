//! The books of the user's payments, which are made from the index when they are first needed.

pub mod cache;

use std::sync::Arc;

use allod_finance::Books;
use allod_handlers::{
    index::{SnapshotLock, with_index},
    server::{Api, Reply, internal_failure},
};
use allod_platform::process::give_back_memory;

use self::cache::LazyBooks;

/// Returns the books, which are the user's payments prepared for sums and reports. They are built
/// first if the records have changed. Searches and listings go on in the meantime.
pub async fn books(api: &Api) -> Reply<Arc<Books>> {
    api.run_to_completion(build_unless_cached).await
}

/// Returns the books that the index has cached, or else builds them on a thread that may block.
async fn build_unless_cached(api: Api) -> Reply<Arc<Books>> {
    let lock = api.state::<SnapshotLock>();
    let _guard = lock.0.lock().await;
    let lazy_books = with_index(&api, LazyBooks::of).await?;
    if let Some(books) = lazy_books.get_if_built() {
        return Ok(books);
    }

    let building = api.system().run_blocking(move || {
        // Building the books is the peak of the node's memory, so what reading has freed is
        // released first.
        give_back_memory();
        let books = lazy_books.get();
        give_back_memory();
        Ok(books)
    });
    building.await.map_err(|_| internal_failure("books"))
}
