//! Fetches what strangers name from the web, with limits, so that nobody can use the relay to flood
//! a site.
//!
//! Callers with the same question share one fetch, and its result is reused for a moment. New
//! fetches are counted by who asks and by the registered domain that is asked.

use std::{collections::HashMap, hash::Hash, sync::Mutex, time::Duration};

use allod_platform::locked;
use allod_protocol::model::time::Timestamp;
use futures::future::{BoxFuture, FutureExt, Shared};

use crate::{
    limits::{CHECKS_A_MINUTE, CHECKS_AT_ONCE, DAY, LOOKUP_REUSED, Limit},
    quota::{Pool, Quota},
    refusal::RequestResult,
    store::registered_name,
};

/// A result that may still be on its way. `None` if its task was stopped.
pub(crate) type Lookup<V> = Shared<BoxFuture<'static, Option<V>>>;

/// The running and the recent fetches, by their questions.
pub(crate) struct Lookups<K, V>(Mutex<Tables<K, V>>);

struct Tables<K, V> {
    recent: HashMap<K, (Timestamp, Lookup<V>)>,
    by_asker: Quota,
    by_domain: Quota,
    running: Pool,
}

impl<K: Eq + Hash, V: Clone + Send + Sync + 'static> Lookups<K, V> {
    /// Each asker may cause `a_day` fetches.
    pub(crate) fn new(a_day: Limit) -> Self {
        Self(Mutex::new(Tables {
            recent: HashMap::new(),
            by_asker: Quota::new(a_day, DAY),
            by_domain: Quota::new(CHECKS_A_MINUTE, Duration::from_secs(60)),
            running: Pool::new(CHECKS_AT_ONCE),
        }))
    }

    /// Returns the recent lookup with this `key`, or else spawns `fetch`, which continues even if
    /// nobody waits for it. A new fetch is charged to `asker` and to the registered domain of
    /// `host`, and is refused if a limit is reached.
    pub(crate) fn start(
        &self,
        (key, host): (K, &str),
        asker: impl Hash,
        now: Timestamp,
        fetch: impl Future<Output = V> + Send + 'static,
    ) -> RequestResult<Lookup<V>> {
        let mut tables = locked(&self.0);
        let is_recent = |at: &Timestamp| *at <= now && now.since(*at) < LOOKUP_REUSED;
        if let Some((_, lookup)) = tables.recent.get(&key).filter(|(at, _)| is_recent(at)) {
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
        tables.recent.insert(key, (now, lookup.clone()));
        Ok(lookup)
    }
}
