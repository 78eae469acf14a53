//! The [`Environment`] of a computer, which is tokio and hyper. The daemon and a relay's server
//! share it.

mod connection;
pub mod proxy;
pub mod server;
pub mod tls;
pub mod web;

use std::time::Duration;

use allod_connect::Proxy;
use allod_platform::{
    file::display_path,
    home::HomeError,
    scheduler::{Scheduler, Tokio},
};

pub use self::connection::HttpClient;
use crate::{
    failure::{Failure, NodeRefusal},
    http_client::{Connection, CrossOriginAnswer, Reach, Route, WebError},
    system::{BoxFuture, Environment},
};

/// This computer. Its timers and tasks belong to the caller's tokio runtime.
pub const COMPUTER: &dyn Environment = &NativeEnvironment;

struct NativeEnvironment;

impl Scheduler for NativeEnvironment {
    fn sleep(&self, time: Duration) -> BoxFuture<'static, ()> {
        Tokio.sleep(time)
    }

    fn spawn(&self, task: BoxFuture<'static, ()>) {
        Tokio.spawn(task);
    }
}

impl Environment for NativeEnvironment {
    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send>) {
        tokio::task::spawn_blocking(work);
    }

    fn fetch<'a>(
        &self,
        url: &'a str,
        redirect_origins: &'a [&str],
        max_bytes: u64,
        timeout: Duration,
        reach: Reach,
    ) -> BoxFuture<'a, Result<Vec<u8>, WebError>> {
        Box::pin(web::get_with_redirect_origins(
            url,
            redirect_origins,
            max_bytes,
            timeout,
            reach,
        ))
    }

    fn fetch_cross_origin<'a>(
        &self,
        url: &'a str,
        app_origin: &'a str,
        max_bytes: u64,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<CrossOriginAnswer, WebError>> {
        Box::pin(web::get_cross_origin(url, app_origin, max_bytes, timeout))
    }

    fn connect(&self, route: Route) -> Option<Box<dyn Connection>> {
        if let Route::Proxy(url) = &route {
            Proxy::parse(url)?;
        }
        Some(Box::new(HttpClient::new(route)))
    }
}

/// Runs slow work on the blocking thread pool.
///
/// # Errors
/// The error of `work`, or `NodeRefusal::Internal` if it ends without a result.
pub async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
) -> Result<T, Failure> {
    COMPUTER.run_blocking(work).await
}

impl From<HomeError> for Failure {
    fn from(error: HomeError) -> Self {
        match error {
            HomeError::Missing { dir } => NodeRefusal::NoHome {
                home: display_path(&dir),
            },
            HomeError::OpenToOthers { path, access } => NodeRefusal::HomeOpenToOthers {
                path: display_path(&path),
                mode: access,
            },
            HomeError::InUse { process } => NodeRefusal::AlreadyRunning {
                process: process.map_or_else(|| "?".to_owned(), |process| process.to_string()),
            },
            HomeError::OwnedByAnother { dir, owner } => NodeRefusal::HomeOfAnother {
                home: display_path(&dir),
                owner: owner.0,
            },
            HomeError::ReadOnly { dir } => NodeRefusal::HomeReadOnly {
                home: display_path(&dir),
            },
            HomeError::NotADirectory { dir } => return Self::io(&dir, &"it is not a directory"),
            HomeError::Io { path, detail } => return Self::io(&path, &detail),
        }
        .into()
    }
}

/// Starts a background task. It is boxed, since tokio's scheduler is compiled again for each type of
/// task.
pub fn spawn(task: impl Future<Output = ()> + Send + 'static) {
    let task: BoxFuture<'static, ()> = Box::pin(task);
    tokio::spawn(task);
}
