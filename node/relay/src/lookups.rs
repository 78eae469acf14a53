//! Fetches the files of the domains that strangers name, with limits, so that nobody can use the
//! relay to flood a site.
//!
//! Callers who name the same domain share one fetch, and its result is reused for a moment. New
//! fetches are counted by who asks and by the registered domain that is asked.

use std::{
    collections::HashMap,
    hash::Hash,
    sync::{Arc, Mutex},
    time::Duration,
};

use allod_platform::locked;
use allod_protocol::model::time::Timestamp;
use futures::future::{BoxFuture, FutureExt, Shared};

use crate::{
    limits::{CHECKS_A_DAY, CHECKS_A_MINUTE, CHECKS_AT_ONCE, DAY, LOOKUP_REUSED},
    quota::{Pool, Quota},
    refusal::RequestResult,
    store::registered_name,
};

/// The keys in a domain's file. `None` if its site did not answer.
type DomainKeys = Option<Arc<[String]>>;

/// A result that may still be on its way. `None` if its task was stopped.
type Lookup = Shared<BoxFuture<'static, Option<DomainKeys>>>;

/// The running and the recent fetches, by their domains.
pub(crate) struct DomainKeyLookups(Mutex<Tables>);

struct Tables {
    recent: HashMap<String, (Timestamp, Lookup)>,
    by_asker: Quota,
    by_domain: Quota,
    running: Pool,
}

impl DomainKeyLookups {
    pub(crate) fn new() -> Self {
        Self(Mutex::new(Tables {
            recent: HashMap::new(),
            by_asker: Quota::new(CHECKS_A_DAY, DAY),
            by_domain: Quota::new(CHECKS_A_MINUTE, Duration::from_secs(60)),
            running: Pool::new(CHECKS_AT_ONCE),
        }))
    }

    /// Returns the recent lookup of this `host`, or else spawns `fetch`, which continues even if
    /// nobody waits for it. A new fetch is charged to `asker` and to the registered domain of
    /// `host`, and is refused if a limit is reached.
    pub(crate) fn start(
        &self,
        host: &str,
        asker: impl Hash,
        now: Timestamp,
        fetch: impl Future<Output = DomainKeys> + Send + 'static,
    ) -> RequestResult<Lookup> {
        let mut tables = locked(&self.0);
        let is_recent = |at: &Timestamp| *at <= now && now.since(*at) < LOOKUP_REUSED;
        if let Some((_, lookup)) = tables.recent.get(host).filter(|(at, _)| is_recent(at)) {
            return Ok(lookup.clone());
        }

        let running = tables.running.try_acquire(None, 1)?;
        // A refused fetch is charged neither to the asker nor to the domain. A domain's subdomains
        // have a separate count, so that invented ones do not use up that of the domain itself.
        tables.by_asker.check(&asker, 1, now)?;
        let domain = registered_name(host);
        tables.by_domain.charge((domain, domain == host), 1, now)?;
        tables.by_asker.add(&asker, 1, now);

        tables.recent.retain(|_, (at, _)| is_recent(at));
        let task = tokio::spawn(async move {
            let _running = running;
            fetch.await
        });
        let lookup = task.map(Result::ok).boxed().shared();
        tables.recent.insert(host.to_owned(), (now, lookup.clone()));
        Ok(lookup)
    }
}
