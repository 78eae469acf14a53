//! Adds the page, imports, assistants and a household's features to a node.

use std::{
    sync::{Arc, OnceLock},
    time::Duration,
};

use allod::runtime::extension::Extension;
use allod_api::LimitKind;
use allod_client::Direct;
use allod_daemon::{
    HasNode,
    assistants::{self, preferences::Preferences},
};
use allod_handlers::server::{Api, Hooks, Routes};
use allod_household::{bills::attachments, buying, collect, letters, mail, mail_accounts};
use allod_messages::locale::Locale;
use allod_page::framework::Page;
use allod_platform::service;
use allod_runtime::{computer::COMPUTER, limits::SHUTDOWN_TIMEOUT, system::Environment};
use axum::Router;
use futures::future::BoxFuture;
use tokio::time::timeout;
use zeroize::Zeroizing;

use crate::{demo_web::DEMO_WEB, fence::Fence, restart::Restarter};

/// How long it is reported that a mail's file did not fit.
const REFUSED_FILE_SHOWN_FOR: Duration = Duration::from_secs(7 * 86_400);

/// All that the program's nodes have beyond the core.
pub struct ProgramExtension {
    pub page: Page,
    /// What confines the node, if it is a demo's.
    pub fence: Option<Fence>,
    /// What restarts the node, if it has its process to itself.
    pub restarter: Option<Arc<Restarter>>,
}

impl Extension for ProgramExtension {
    fn routes(&self) -> Routes {
        crate::control::routes()
    }

    fn with_hooks(&self, hooks: Hooks) -> Hooks {
        allod_household::with_hooks(hooks)
    }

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

    fn reached_limits(&self, api: &Api) -> Vec<LimitKind> {
        let is_mail_refused = attachments::last_quota_rejection(api)
            .is_some_and(|at| api.now().since(at) < REFUSED_FILE_SHOWN_FOR);
        Vec::from_iter(is_mail_refused.then_some(LimitKind::Mail))
    }

    fn start(&self, api: &Api) {
        self.page.set_is_company(api.is_company());
        api.state::<OnceLock<Page>>()
            .get_or_init(|| self.page.clone());

        if let Some(restarter) = &self.restarter {
            api.state::<OnceLock<Arc<Restarter>>>()
                .get_or_init(|| Arc::clone(restarter));
        }

        let for_staff = self.page.clone();
        allod_shop::staff::port::start(api.clone(), Box::new(move || for_staff.staff_router()));
        assistants::sockets::start(api.clone());

        // They are boxed, since tokio's scheduler is compiled again for each type of task.
        let tasks: Vec<BoxFuture<'static, ()>> = vec![
            Box::pin(collect::watcher::watch_folders(api.clone())),
            Box::pin(mail::polling::poll_forever(api.clone())),
            Box::pin(letters::move_plan::run_watcher(api.clone())),
            Box::pin(buying::market_sync::run_scheduler(api.clone())),
            Box::pin(assistants::summary::remove_unused(api.clone())),
        ];
        for task in tasks {
            tokio::spawn(task);
        }
    }

    fn attach<'a>(&'a self, api: &'a Api, transport: Direct) -> BoxFuture<'a, ()> {
        let node = api.node();
        self.page
            .attach(transport, Arc::clone(&node.gate), node.lease.clone());
        Box::pin(self.page.resume_listening())
    }

    fn wake(&self, api: &Api) {
        collect::watcher::wake(api);
        letters::move_plan::wake_watcher(api);
        mail_accounts::notify_change(api);
        tokio::spawn(assistants::summary::remove_unused(api.clone()));
    }

    fn clear_personal_data<'a>(&'a self, api: &'a Api) -> BoxFuture<'a, ()> {
        Box::pin(async move {
            mail_accounts::notify_change(api);
            letters::own_reply::release_pending_attachments(api).await;
            self.page.clear_personal_data().await;
        })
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

impl Preferences for ProgramExtension {
    fn locale(&self) -> Locale {
        self.page.locale()
    }

    fn uses_keyring(&self) -> bool {
        self.page.uses_keyring()
    }
}
