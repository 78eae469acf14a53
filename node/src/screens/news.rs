//! The nouns that have news for Today and the notifications.

use futures::{FutureExt, future::BoxFuture};

use crate::{
    client::ClientError,
    nouns,
    page::{Item, Reader},
};

/// Each source's items, still to be awaited.
pub fn sources(reader: &Reader) -> Vec<BoxFuture<'_, Result<Vec<Item>, ClientError>>> {
    vec![
        nouns::rights::queue_page::news(reader).boxed(),
        nouns::rules::page::news(reader).boxed(),
        nouns::watching::page::news(reader).boxed(),
        nouns::peers::untold::news(reader).boxed(),
        nouns::domain::page::news(reader).boxed(),
        nouns::gifts::page::news(reader).boxed(),
        nouns::insights::news::news(reader).boxed(),
        crate::nouns::rights::letters::news(reader).boxed(),
        nouns::terms::page::news(reader).boxed(),
        nouns::collect::page::news(reader).boxed(),
        nouns::companies::page::news(reader).boxed(),
    ]
}
