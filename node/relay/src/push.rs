//! Wakes phones by Web Push (`docs/protocol/reach.md` §27.5, RFC 8030).
//!
//! A push has no content, so it needs no encryption, only this relay's signature. The store
//! decides which pushes are due. An endpoint is a stranger's URL, so it must belong to one of the
//! operator's [`crate::PushService`]s when it is stored, and again when it is called.

mod vapid;

use std::{sync::Arc, time::Duration};

use allod_platform::locked;
use allod_runtime::http_client::Reach;
use tokio::{
    task::{AbortHandle, JoinSet},
    time::sleep,
};

pub(crate) use self::vapid::Signer;
use crate::{
    context::Context,
    limits::{PUSHES_A_HOST, PUSHES_A_SERVICE, PUSHES_AT_ONCE},
    outside::Push,
    push_service::{PushService, find_origin},
    refusal::RequestResult,
    store::{DuePush, PushCursor, PushOutcome},
};

/// How often the store is asked for due pushes.
const TICK: Duration = Duration::from_millis(250);

/// The origin and the service of each push that is under way. Unlisted endpoints have neither.
#[derive(Default)]
struct Slots(Vec<(Option<String>, Option<usize>)>);

impl Slots {
    /// Takes a slot for an endpoint, unless its host, its service or the relay has none left.
    fn try_take(&mut self, services: &[PushService], endpoint: &str) -> bool {
        let origin = find_origin(services, endpoint);
        let service = origin.and_then(|origin| services.iter().position(|it| it.includes(origin)));
        let at_host = self.0.iter().filter(|(it, _)| it.as_deref() == origin);
        let at_service = self.0.iter().filter(|(_, it)| *it == service);

        let is_free = self.0.len() < PUSHES_AT_ONCE
            && at_host.count() < PUSHES_A_HOST
            && at_service.count() < PUSHES_A_SERVICE;
        if is_free {
            self.0.push((origin.map(str::to_owned), service));
        }
        is_free
    }
}

/// Sends the pushes that are due, side by side, until it is dropped.
pub(crate) async fn send_forever(context: Arc<Context>, mut signer: Signer) {
    let mut sending = JoinSet::new();
    let mut under_way: Vec<(AbortHandle, String)> = Vec::new();
    let mut cursor = PushCursor::default();
    loop {
        sleep(TICK).await;
        while sending.try_join_next().is_some() {}
        under_way.retain(|(task, _)| !task.is_finished());
        let mut slots = Slots::default();
        for (_, endpoint) in &under_way {
            slots.try_take(&context.config.push_services, endpoint);
        }

        // The store logs a failure, and the next tick tries again.
        let due = take_due(&context, slots, &mut cursor).await;
        for due in due.unwrap_or_default() {
            let endpoint = due.endpoint.clone();
            let push = prepare(&context, &mut signer, &endpoint);
            let task = sending.spawn(send(Arc::clone(&context), due, push));
            under_way.push((task, endpoint));
        }
    }
}

/// Takes those of the next page of due pushes that get a slot. Paging passes those that wait for a
/// busy host. An idle relay begins no transaction for it.
async fn take_due(
    context: &Context,
    mut slots: Slots,
    cursor: &mut PushCursor,
) -> RequestResult<Vec<DuePush>> {
    let store = &context.store;
    let after = *cursor;
    let (mut due, next) = store
        .read(move |ledger| ledger.list_due_pushes(after))
        .await?;
    *cursor = next;

    due.retain(|push| slots.try_take(&context.config.push_services, &push.endpoint));
    if due.is_empty() {
        return Ok(due);
    }
    store.write(move |ledger| ledger.begin_pushes(due)).await
}

/// Signs a push, or returns `None` if the operator does not list its service any more.
fn prepare(context: &Context, signer: &mut Signer, endpoint: &str) -> Option<Push> {
    let origin = find_origin(&context.config.push_services, endpoint)?;
    let reach = if origin.starts_with("https:") {
        Reach::PublicOnly
    } else {
        Reach::Any
    };

    Some(Push {
        endpoint: endpoint.to_owned(),
        authorization: signer.authorization(origin, context.outside.now())?,
        reach,
    })
}

/// Sends one push, and records how it ended.
async fn send(context: Arc<Context>, due: DuePush, push: Option<Push>) {
    let outcome = match push {
        Some(push) => {
            let status = context.outside.send_push(push).await;
            let outcome = match status {
                Some(200..300) => PushOutcome::Accepted,
                Some(404 | 410) => PushOutcome::Gone,
                _ => PushOutcome::Failed,
            };
            count_answer(&context, &due.endpoint, status, outcome);
            outcome
        }
        None => PushOutcome::Gone,
    };

    // If this is not stored, the push is repeated.
    let recording = context
        .store
        .write(move |ledger| ledger.finish_push(&due, outcome));
    let _ = recording.await;
}

/// Counts a service's answer, and logs the first failure of each kind. Phones can't tell that their
/// pushes are refused, so only the operator can notice.
fn count_answer(context: &Context, endpoint: &str, status: Option<u16>, outcome: PushOutcome) {
    let services = &context.config.push_services;
    let origin = find_origin(services, endpoint).unwrap_or_default();
    let service = services.iter().find(|service| service.includes(origin));
    let service = service.map_or("", PushService::name);
    let status = status.map_or_else(|| "none".to_owned(), |status| status.to_string());

    let mut counts = locked(&context.push_answers);
    let count = counts
        .entry([service.to_owned(), status.clone()])
        .or_default();
    *count += 1;
    if *count == 1 && matches!(outcome, PushOutcome::Failed) {
        tracing::warn!(
            service,
            status,
            "a push service did not take a notification"
        );
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hosts_that_hang_leave_slots_for_the_others() {
        let services = PushService::of_browsers();
        let mut slots = Slots::default();
        let mut flood = |endpoint: fn(usize) -> String| {
            let endpoints = (0..PUSHES_AT_ONCE).map(endpoint);
            endpoints.filter(|it| slots.try_take(&services, it)).count()
        };

        let one_host = flood(|n| format!("https://a.push.apple.com/{n}"));
        assert_eq!(one_host, PUSHES_A_HOST);
        let many_hosts = flood(|n| format!("https://h{n}.notify.windows.com/a"));
        assert_eq!(many_hosts, PUSHES_A_SERVICE);
        assert!(slots.try_take(&services, "https://web.push.apple.com/ana"));
        assert!(slots.try_take(&services, "https://fcm.googleapis.com/ana"));
    }
}
