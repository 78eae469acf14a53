//! The list of features that have news for Today and the notifications.

use allod_client::ClientError;
use futures::{FutureExt, future::BoxFuture};

use crate::{
    bills, breaches, buying, collect, companies, corrections, customers, daily_backups, domain,
    framework::{Item, Reader},
    gifts, insights, limits, mailboxes, peers, review, rights, rules, selling, terms,
};

/// Each source's items, still to be awaited.
pub fn sources(reader: &Reader) -> Vec<BoxFuture<'_, Result<Vec<Item>, ClientError>>> {
    if reader.locale.for_company {
        // The other sources are about a person, and read all relationships.
        return vec![
            customers::news::news(reader).boxed(),
            collect::news(reader).boxed(),
            daily_backups::news(reader).boxed(),
            selling::news::news(reader).boxed(),
            limits::news(reader).boxed(),
            review::news(reader).boxed(),
        ];
    }
    vec![
        rights::queue::news(reader).boxed(),
        rules::news(reader).boxed(),
        breaches::news(reader).boxed(),
        peers::untold::news(reader).boxed(),
        domain::news(reader).boxed(),
        gifts::news(reader).boxed(),
        bills::news::news(reader).boxed(),
        insights::news::news(reader).boxed(),
        crate::letters::news::news(reader).boxed(),
        buying::news::news(reader).boxed(),
        terms::news(reader).boxed(),
        mailboxes::news(reader).boxed(),
        collect::news(reader).boxed(),
        daily_backups::news(reader).boxed(),
        limits::news(reader).boxed(),
        companies::news(reader).boxed(),
        companies::newsletters::news(reader).boxed(),
        corrections::news(reader).boxed(),
        companies::choices::news(reader).boxed(),
    ]
}
