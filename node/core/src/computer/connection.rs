//! Runs each call to a relay on a thread of its own, so that a read that still waits never holds
//! up a shutdown.

use std::{io::Read as _, sync::Mutex, time::Duration};

use http::Request;
use ureq::{Agent, AsSendBody};

use super::web::{self, SystemProxy};
use crate::{
    http_client::{Connection, HttpCall, Reach, Route, WebError},
    system::{BoxFuture, locked},
};

/// An agent's own time limit. Each call replaces it.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(15);

/// The HTTP clients for one route to the relays.
pub(super) struct AgentPool {
    route: Route,
    shared: Agent,
    /// Each long poll has an agent to itself, since only a whole agent can be interrupted.
    idle: Mutex<Vec<Agent>>,
}

impl AgentPool {
    /// Returns `None` if the route's proxy has an unusable URL.
    pub(super) fn new(route: Route) -> Option<Self> {
        Some(Self {
            shared: build_agent(&route)?,
            route,
            idle: Mutex::default(),
        })
    }

    /// Takes an idle agent, or creates one.
    fn take_dedicated(&self) -> Option<Agent> {
        locked(&self.idle)
            .pop()
            .or_else(|| build_agent(&self.route))
    }
}

impl Connection for AgentPool {
    fn send(&self, call: HttpCall) -> BoxFuture<'_, Result<(u16, Vec<u8>), WebError>> {
        let HttpCall {
            request,
            timeout: within,
            answer_max_bytes,
            is_long_poll,
        } = call;
        Box::pin(async move {
            let agent = if is_long_poll {
                self.take_dedicated().ok_or(WebError::NotAllowed)?
            } else {
                self.shared.clone()
            };
            let mut interrupter = ShutdownOnDrop(is_long_poll.then(|| agent.clone()));

            let (sender, answer) = tokio::sync::oneshot::channel();
            let call = move || {
                let answer = exchange_with_optional_body(&agent, request, within, answer_max_bytes);
                // Nobody waits if the caller gave up.
                let _ = sender.send(answer);
            };

            std::thread::Builder::new()
                .name("relay".to_owned())
                .spawn(call)
                .map_err(|_| WebError::Unreachable)?;

            let answer = answer.await.unwrap_or(Err(WebError::Unreachable));
            if let Some(agent) = interrupter.0.take() {
                locked(&self.idle).push(agent);
            }
            answer
        })
    }

    fn shut_down(&self) {
        let idle = std::mem::take(&mut *locked(&self.idle));
        for agent in idle {
            agent.shutdown();
        }
        self.shared.clone().shutdown();
    }
}

/// Cuts the connections of an HTTP client when it is dropped, which interrupts a long poll whose
/// caller gave up. A call that ends normally takes the client out first.
struct ShutdownOnDrop(Option<Agent>);

impl Drop for ShutdownOnDrop {
    fn drop(&mut self) {
        if let Some(agent) = self.0.take() {
            agent.shutdown();
        }
    }
}

fn build_agent(route: &Route) -> Option<Agent> {
    match route {
        Route::Direct(reach) => Some(web::build_agent(
            DEFAULT_TIMEOUT,
            *reach,
            SystemProxy::Ignore,
        )),
        Route::Default => Some(web::build_agent(
            DEFAULT_TIMEOUT,
            Reach::Any,
            SystemProxy::Use,
        )),
        Route::Proxy(proxy) => web::build_proxied_agent(DEFAULT_TIMEOUT, proxy),
    }
}

fn exchange_with_optional_body(
    agent: &Agent,
    request: Request<Option<impl AsSendBody>>,
    timeout: Duration,
    max_bytes: u64,
) -> Result<(u16, Vec<u8>), WebError> {
    match request.into_parts() {
        (head, None) => exchange(agent, Request::from_parts(head, ()), timeout, max_bytes),
        (head, Some(body)) => exchange(agent, Request::from_parts(head, body), timeout, max_bytes),
    }
}

/// Sends the request, and returns the status with at most `max_bytes` of the body.
fn exchange(
    agent: &Agent,
    request: Request<impl AsSendBody>,
    timeout: Duration,
    max_bytes: u64,
) -> Result<(u16, Vec<u8>), WebError> {
    let request = agent
        .configure_request(request)
        .timeout_global(Some(timeout))
        .http_status_as_error(false);
    let response = agent.run(request.build())?;
    let status = response.status().as_u16();

    let mut bytes = Vec::new();
    response
        .into_body()
        .into_reader()
        .take(max_bytes)
        .read_to_end(&mut bytes)
        .map_err(|_| WebError::Unreachable)?;
    Ok((status, bytes))
}
