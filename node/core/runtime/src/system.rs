//! All that portable code asks of the computer or phone that it runs on.
//!
//! A [`System`] is a running engine in an [`Environment`]. What exists before the engine or without
//! one, such as the client of a relay, holds only the environment.

use std::{self, ops::Deref, time::Duration};

pub use allod_platform::locked;
use allod_platform::scheduler::Scheduler;
use allod_protocol::{
    model::time::Now,
    step::command::{Answer, AnyCommand, AnyOutput, Command, Output, downcast},
};
pub use futures::future::BoxFuture;
use jiff::tz::TimeZone;
use tokio::sync::{oneshot, watch};
/// The standard library's type on computers. In a browser, where that one panics, it reads the
/// page's clock.
pub use web_time::Instant;

use crate::{
    failure::{Failure, NodeRefusal},
    http_client::{Connection, CrossOriginAnswer, Reach, Route, WebError},
};

/// A running node, as its handlers see it. It also has the methods of its [`Environment`].
pub trait System: Send + Sync {
    /// Runs a command of the engine.
    fn run_erased(&self, command: AnyCommand) -> BoxFuture<'_, Result<Answer<AnyOutput>, Failure>>;

    /// The engine's clocks.
    fn now(&self) -> Now;

    /// The user's time zone.
    fn zone(&self) -> TimeZone {
        TimeZone::system()
    }

    /// The timers, tasks and HTTP of this node.
    fn environment(&self) -> &'static dyn Environment;
}

impl dyn System {
    /// Runs a command of the engine.
    ///
    /// # Errors
    /// The command's refusal, or the reason why the node could not run it.
    pub async fn run<C: Command>(&self, command: C) -> Result<Answer<C::Output>, Failure> {
        downcast_answer(self.run_erased(command.into_any()).await?)
    }
}

impl Deref for dyn System {
    type Target = dyn Environment;

    fn deref(&self) -> &Self::Target {
        self.environment()
    }
}

/// Timers, tasks and HTTP.
pub trait Environment: Scheduler {
    /// Starts slow work, on another thread if there is one.
    fn spawn_blocking(&self, work: Box<dyn FnOnce() + Send>);

    /// Fetches the body at `url`. `max_bytes` counts the bytes after decompression. A redirect is
    /// followed only within the origin, or to one of those in `redirect_origins`, such as
    /// `https://files.example`.
    fn fetch<'a>(
        &self,
        url: &'a str,
        redirect_origins: &'a [&str],
        max_bytes: u64,
        timeout: Duration,
        reach: Reach,
    ) -> BoxFuture<'a, Result<Vec<u8>, WebError>>;

    /// Fetches a public file as a web app at an origin such as `https://app.example` would, which
    /// follows no redirect. By default that is [`Self::fetch`], since a browser applies CORS itself.
    fn fetch_cross_origin<'a>(
        &self,
        url: &'a str,
        _app_origin: &'a str,
        max_bytes: u64,
        timeout: Duration,
    ) -> BoxFuture<'a, Result<CrossOriginAnswer, WebError>> {
        let fetching = self.fetch(url, &[], max_bytes, timeout, Reach::PublicOnly);
        Box::pin(async move {
            Ok(CrossOriginAnswer {
                body: fetching.await?,
                is_readable: true,
            })
        })
    }

    /// Prepares calls to one server, and contacts nobody yet. `None` if this route can't be used.
    fn connect(&self, route: Route) -> Option<Box<dyn Connection>>;

    /// Whether this is the closed world of `allod demo`, which has neither phones nor relays.
    fn is_demo(&self) -> bool {
        false
    }

    /// Whether this is the phone's app as a server on the same machine provides it. Only then may a
    /// code name a relay on this machine.
    fn is_served_locally(&self) -> bool {
        false
    }
}

impl dyn Environment {
    /// The output of `work`, or `None` if it is not there within this time from the call.
    pub fn timeout<F: Future>(
        &self,
        timeout: Duration,
        work: F,
    ) -> impl Future<Output = Option<F::Output>> + use<F> {
        <dyn Scheduler>::timeout(self, timeout, work)
    }

    /// Runs slow work where it holds up no other task.
    ///
    /// # Errors
    /// The error of `work`, or `NodeRefusal::Internal` if it ends without a result.
    pub async fn run_blocking<T: Send + 'static>(
        &self,
        work: impl FnOnce() -> Result<T, Failure> + Send + 'static,
    ) -> Result<T, Failure> {
        let (sender, outcome) = oneshot::channel();
        self.spawn_blocking(Box::new(move || drop(sender.send(work()))));
        outcome.await.unwrap_or_else(|_| Err(task_failed()))
    }

    /// Runs the work to completion even if its caller disconnects. Cancelled work could otherwise
    /// race with the next request.
    ///
    /// # Errors
    /// The error of `work`, or `NodeRefusal::Internal` if it ends without a result.
    pub async fn run_to_completion<T: Send + 'static>(
        &self,
        work: impl Future<Output = Result<T, Failure>> + Send + 'static,
    ) -> Result<T, Failure> {
        let (sender, outcome) = oneshot::channel();
        self.spawn(Box::pin(async move { drop(sender.send(work.await)) }));
        outcome.await.unwrap_or_else(|_| Err(task_failed()))
    }
}

/// Waits until a flag is set or its sender is dropped.
pub async fn wait_for_flag(mut flag: watch::Receiver<bool>) {
    let _ = flag.wait_for(|is_set| *is_set).await;
}

/// Restores the type of a command's output.
///
/// # Errors
/// `NodeRefusal::Internal` if the output has another type, which is a bug.
pub fn downcast_answer<T: Output>(answer: Answer<AnyOutput>) -> Result<Answer<T>, Failure> {
    Ok(downcast(answer).ok_or_else(|| NodeRefusal::Internal {
        what: "an answer of another type".into(),
    })?)
}

fn task_failed() -> Failure {
    NodeRefusal::Internal {
        what: "a task of the node failed".to_owned(),
    }
    .into()
}

/// Runs `work` until it ends or the flag is set.
pub async fn run_until_flag(flag: watch::Receiver<bool>, work: impl Future) {
    tokio::select! {
        _ = work => {}
        () = wait_for_flag(flag) => {}
    }
}
