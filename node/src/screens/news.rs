//! The list of features that have news for Today and the notifications.

use futures::{FutureExt, future::BoxFuture};

use crate::{
    client::ClientError,
    features,
    page::{Item, Reader},
};

/// Each source's items, still to be awaited.
pub fn sources(reader: &Reader) -> Vec<BoxFuture<'_, Result<Vec<Item>, ClientError>>> {
    if reader.locale.for_company {
        // The other sources are about a person, and read all relationships.
        return vec![
            features::customers::news::news(reader).boxed(),
            features::collect::page::news(reader).boxed(),
            features::backups::page::news(reader).boxed(),
            features::offers::page::news::news(reader).boxed(),
            features::limits::page::news(reader).boxed(),
            features::review::page::news(reader).boxed(),
        ];
    }
    vec![
        features::rights::queue_page::news(reader).boxed(),
        features::rules::page::news(reader).boxed(),
        features::watching::page::news(reader).boxed(),
        features::peers::untold::news(reader).boxed(),
        features::domain::page::news(reader).boxed(),
        features::gifts::page::news(reader).boxed(),
        features::documents::news::news(reader).boxed(),
        features::insights::news::news(reader).boxed(),
        crate::features::rights::letters::news(reader).boxed(),
        features::wishes::page::news::news(reader).boxed(),
        features::terms::page::news(reader).boxed(),
        features::mailboxes::page::news(reader).boxed(),
        features::collect::page::news(reader).boxed(),
        features::backups::page::news(reader).boxed(),
        features::limits::page::news(reader).boxed(),
        features::companies::page::news(reader).boxed(),
        features::companies::page::newsletters::news(reader).boxed(),
        features::corrections::news(reader).boxed(),
        features::companies::page::choices::news(reader).boxed(),
    ]
}
