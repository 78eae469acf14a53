//! The books of the user's payments, which are made from the index when they are first needed.

use std::sync::Arc;

use allod_core::finance::Books;

use crate::{
    index::{self, with_index},
    records::labels,
    server::{Api, Reply, internal},
};

/// Held while books are made, so that only one set is made at a time.
#[derive(Default)]
struct Bookkeeping(tokio::sync::Mutex<()>);

/// The books as of now. Searches and lists go on while they are made.
pub async fn books(api: &Api) -> Reply<Arc<Books>> {
    let made = api.to_its_end(|api| async move {
        let bookkeeping = api.kept::<Bookkeeping>();
        let _turn = bookkeeping.0.lock().await;
        let lazy = with_index(&api, |index| index.lazy_books()).await?;
        if let Some(books) = lazy.made() {
            return Ok(books);
        }

        let made = api.system().blocking(move || {
            // Making the books is the peak of the node's memory, so what reading has freed is given
            // back first.
            give_back_memory();
            let books = lazy.get();
            give_back_memory();
            Ok(books)
        });
        made.await.map_err(|_| internal("books"))
    });
    made.await
}

/// Brings the index and the books up to date ahead of their next use. A locked node has neither.
pub async fn prepare(api: Api) {
    let _ = books(&api).await;
    // A crash may have come between a removal and that of its label. Only the index can tell.
    let _ = labels::forget_unused(&api, None).await;
}

/// Wipes the index. It waits for books that are being made, since those hold a part of it.
pub async fn forget(api: &Api) {
    let bookkeeping = api.kept::<Bookkeeping>();
    let _turn = bookkeeping.0.lock().await;
    index::wipe(api).await;
}

fn give_back_memory() {
    #[cfg(not(target_arch = "wasm32"))]
    allod_platform::process::give_back_memory();
}
