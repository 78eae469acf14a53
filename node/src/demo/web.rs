//! The web as a demo's nodes see it: the made-up sites of its companies, and nothing else.
//!
//! Each site always has the files that its company would publish, so the usual checks verify it.

use std::{collections::BTreeMap, sync::Mutex, time::Duration};

use allod_api::{ShowCheckout, ShowDomain};
use allod_client::Client;
use allod_platform::scheduler::Scheduler;
use allod_runtime::{
    computer::COMPUTER,
    http_client::{Connection, Reach, Route, WebError},
    system::{BoxFuture, Environment, locked},
};

/// The web of the demo that this process hosts.
pub static DEMO_WEB: DemoWeb = DemoWeb {
    owners: Mutex::new(BTreeMap::new()),
};

/// An [`Environment`] that is this computer's, except that no fetch leaves the process.
pub struct DemoWeb {
    /// The client of the company that owns each site.
    owners: Mutex<BTreeMap<&'static str, Client>>,
}

impl DemoWeb {
    /// Lets this site publish the file of the company behind `owner`.
    pub fn add_site(&self, site: &'static str, owner: Client) {
        locked(&self.owners).insert(site, owner);
    }

    /// Whether this is one of its sites.
    pub fn has_site(&self, site: &str) -> bool {
        locked(&self.owners).contains_key(site)
    }

    fn find_owner(&self, url: &str) -> Option<Client> {
        let (site, _) = url.strip_prefix("https://")?.split_once('/')?;
        locked(&self.owners).get(site).cloned()
    }
}

/// The text that this company would publish at `url`.
async fn find_file(owner: &Client, url: &str) -> Option<String> {
    let domain = owner.call(ShowDomain::new().unchecked(true)).await.ok()?;
    if domain.url == url {
        return Some(domain.file);
    }

    let checkout = owner.call(ShowCheckout::new().unchecked(true)).await.ok()?;
    let mut files = checkout.files.into_iter();
    Some(files.find(|file| file.url.as_deref() == Some(url))?.text)
}

impl Scheduler for DemoWeb {
    fn sleep(&self, time: Duration) -> BoxFuture<'static, ()> {
        COMPUTER.sleep(time)
    }

    fn spawn(&self, task: BoxFuture<'static, ()>) {
        COMPUTER.spawn(task);
    }
}

impl Environment for DemoWeb {
    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send>) {
        COMPUTER.spawn_blocking(work);
    }

    fn fetch<'a>(
        &self,
        url: &'a str,
        _: &'a [&str],
        _: u64,
        _: Duration,
        _: Reach,
    ) -> BoxFuture<'a, Result<Vec<u8>, WebError>> {
        let owner = self.find_owner(url);
        Box::pin(async move {
            let owner = owner.ok_or(WebError::Unreachable)?;
            let file = find_file(&owner, url).await;
            file.map(String::into_bytes).ok_or(WebError::Status(404))
        })
    }

    fn is_demo(&self) -> bool {
        true
    }

    fn connect(&self, route: Route) -> Option<Box<dyn Connection>> {
        COMPUTER.connect(route)
    }
}
