//! The program as the process around a node: its page, its restarts, and the fence of a demo.

use std::sync::{Arc, OnceLock};

use allod::runtime::process::Process;
use allod_client::Direct;
use allod_daemon::{HasNode, assistants::preferences::Preferences};
use allod_handlers::server::Api;
use allod_messages::locale::Locale;
use allod_page::framework::Page;
use allod_platform::service;
use allod_runtime::{computer::COMPUTER, limits::SHUTDOWN_TIMEOUT, system::Environment};
use axum::Router;
use futures::future::BoxFuture;
use tokio::time::timeout;
use zeroize::Zeroizing;

use crate::{
    demo::{fence::Fence, web::DEMO_WEB},
    restart::Restarter,
};

/// What the program keeps for one node.
pub struct Program {
    pub page: Page,
    /// What confines the node, if it is a demo's.
    pub fence: Option<Fence>,
    /// What restarts the node, if it has its process to itself.
    pub restarter: Option<Arc<Restarter>>,
}

impl Process for Program {
    fn wrap(&self, mut router: Router) -> Router {
        if let Some(restarter) = &self.restarter {
            router = restarter.track_changes(router);
        }
        match &self.fence {
            Some(fence) => fence.clone().wrap(router),
            None => router,
        }
    }

    fn noise_prologue(&self) -> Option<&'static [u8]> {
        self.fence.as_ref().map(|_| Fence::NOISE_PROLOGUE)
    }

    fn environment(&self) -> &'static dyn Environment {
        if self.fence.is_some() {
            &DEMO_WEB
        } else {
            COMPUTER
        }
    }

    fn is_demo(&self) -> bool {
        self.page.host().is_demo()
    }

    fn is_replaced(&self) -> bool {
        self.restarter
            .as_deref()
            .is_some_and(Restarter::is_replaced)
    }

    fn start(&self, api: &Api) {
        self.page.set_is_company(api.is_company());
        api.state::<OnceLock<Page>>()
            .get_or_init(|| self.page.clone());

        if let Some(restarter) = &self.restarter {
            api.state::<OnceLock<Arc<Restarter>>>()
                .get_or_init(|| Arc::clone(restarter));
        }
    }

    fn attach<'a>(&'a self, api: &'a Api, transport: Direct) -> BoxFuture<'a, ()> {
        let node = api.node();
        self.page
            .attach(transport, Arc::clone(&node.gate), node.lease.clone());
        Box::pin(self.page.resume_listening())
    }

    fn clear_personal_data<'a>(&'a self, _: &'a Api) -> BoxFuture<'a, ()> {
        Box::pin(self.page.clear_personal_data())
    }

    fn set_keyring(&self, passphrase: Option<Zeroizing<String>>) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            self.page.set_keyring(passphrase).await;
        })
    }

    fn close(&self, has_node_failed: bool) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            // A service manager would end a process that has said so and then goes on.
            if !self.restarter.as_deref().is_some_and(Restarter::is_decided) {
                service::report_stopping();
            }
            if has_node_failed {
                // Let the page's pending requests get their answers.
                let _ = timeout(SHUTDOWN_TIMEOUT, self.page.wait_for_requests()).await;
            }
            self.page.close().await;
        })
    }
}

impl Preferences for Program {
    fn locale(&self) -> Locale {
        self.page.locale()
    }

    fn uses_keyring(&self) -> bool {
        self.page.uses_keyring()
    }
}

/// The page of the node that serves this API.
pub fn page_of(api: &Api) -> Page {
    let page = api.state::<OnceLock<Page>>();
    page.get()
        .expect("`Program::start` sets it before any module starts")
        .clone()
}
