//! The news of lending, which comes first on every device.

use futures::FutureExt;

use crate::{
    breaches, devices, domain,
    framework::{NewsContext, news::NewsSource},
    gifts, pairing, peers, relay_backup, rights, rules, threads, upgrade_notes,
};

pub fn of_lending(reader: &NewsContext) -> Vec<NewsSource<'_>> {
    vec![
        rights::queue::news(reader).boxed(),
        rules::news(reader).boxed(),
        breaches::news(reader).boxed(),
        peers::undelivered_revocations::news(reader).boxed(),
        domain::news(reader).boxed(),
        pairing::receipt::news(reader).boxed(),
        threads::news(reader).boxed(),
        gifts::news(reader).boxed(),
        devices::news(reader).boxed(),
        relay_backup::news(reader).boxed(),
        upgrade_notes::news(reader).boxed(),
    ]
}
