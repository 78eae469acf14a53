//! Runs each call to a market on a thread of its own, so that a read that still waits never holds
//! up a shutdown.

use std::{io::Read as _, sync::Mutex, time::Duration};

use http::Request;
use ureq::{Agent, AsSendBody};

use super::web;
use crate::{
    http_client::{Connection, HttpCall, Reach, Route, WebError},
    system::{BoxFuture, locked},
};

/// An agent's own time limit. Each call replaces it.
const DEFAULT_WITHIN: Duration = Duration::from_secs(15);

pub(super) struct Agents {
    route: Route,
    shared: Agent,
    /// Each long poll has an agent to itself, since only a whole agent can be interrupted.
    idle: Mutex<Vec<Agent>>,
}

impl Agents {
    pub(super) fn new(route: Route) -> Option<Self> {
        Some(Self {
            shared: agent(&route)?,
            route,
            idle: Mutex::default(),
        })
    }
}

impl Connection for Agents {
    fn send(&self, call: HttpCall) -> BoxFuture<'_, Result<(u16, Vec<u8>), WebError>> {
        let HttpCall {
            request,
            within,
            answer_max_bytes,
            is_long_poll,
        } = call;
        Box::pin(async move {
            let own = || {
                locked(&self.idle)
                    .pop()
                    .or_else(|| agent(&self.route))
                    .ok_or(WebError::NotAllowed)
            };
            let agent = if is_long_poll {
                own()?
            } else {
                self.shared.clone()
            };
            let mut interrupter = Interrupter(is_long_poll.then(|| agent.clone()));
            let (done, answer) = tokio::sync::oneshot::channel();

            let call = move || {
                let answer = match request.into_parts() {
                    (head, None) => exchange(
                        &agent,
                        Request::from_parts(head, ()),
                        within,
                        answer_max_bytes,
                    ),
                    (head, Some(body)) => exchange(
                        &agent,
                        Request::from_parts(head, body),
                        within,
                        answer_max_bytes,
                    ),
                };
                // Nobody waits if the caller gave up.
                let _ = done.send(answer);
            };

            std::thread::Builder::new()
                .name("market".to_owned())
                .spawn(call)
                .map_err(|_| WebError::Unreachable)?;
            let answer = answer.await.unwrap_or(Err(WebError::Unreachable));
            locked(&self.idle).extend(interrupter.0.take());
            answer
        })
    }

    fn shut_down(&self) {
        let idle = std::mem::take(&mut *locked(&self.idle));
        idle.into_iter()
            .chain([self.shared.clone()])
            .for_each(Agent::shutdown);
    }
}

/// Cuts an agent's connections when it is dropped with the agent still inside.
struct Interrupter(Option<Agent>);

impl Drop for Interrupter {
    fn drop(&mut self) {
        self.0.take().into_iter().for_each(Agent::shutdown);
    }
}

fn agent(route: &Route) -> Option<Agent> {
    match route {
        Route::Direct(reach) => Some(web::agent(DEFAULT_WITHIN, *reach, true)),
        Route::Default => Some(web::agent(DEFAULT_WITHIN, Reach::Any, false)),
        Route::Proxy(proxy) => web::agent_through(DEFAULT_WITHIN, proxy),
    }
}

fn exchange(
    agent: &Agent,
    request: Request<impl AsSendBody>,
    within: Duration,
    max_bytes: u64,
) -> Result<(u16, Vec<u8>), WebError> {
    let request = agent
        .configure_request(request)
        .timeout_global(Some(within))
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
