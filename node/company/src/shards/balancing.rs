//! Lets the emptiest shard invite, and tells the others how full this one is.

use std::{
    collections::BTreeMap,
    sync::Mutex,
    time::{Duration, Instant},
};

use allod_app::server::{Api, Reply, internal_failure};
use allod_core::{failure::NodeRefusal, system::locked};
use allod_daemon::HasNode;
use allod_protocol::{
    sharing::idempotency::{CallStatus, FindCall, StoreAnswer},
    step::command,
};
use axum::{http::StatusCode, response::Response};
use tokio::time::sleep;

use super::{
    HasShards,
    call::{Call, Outcome, PATIENCE, within},
};
use crate::{gateway_errors::refusal, idempotency_key};

/// The pause between two counts of the customers.
const COUNT_PAUSE: Duration = Duration::from_secs(1);
/// For so long an invitation counts as a customer. The notices are some seconds old, so a burst
/// would otherwise go to one shard.
const COUNTED_FOR: Duration = Duration::from_secs(5);

/// How many invitations this gateway has given to each shard, and since when.
#[derive(Default)]
struct RecentInvitations(Mutex<Option<(Instant, BTreeMap<u8, u64>)>>);

/// Asks the shards that are up for an invitation, the emptiest first. One that got lost is seen by
/// nobody, and expires.
pub(super) async fn invite(call: &Call) -> Response {
    let mut away = None;
    for shard in by_emptiness(call) {
        let answer = within(PATIENCE, shard, call.at(shard))
            .await
            .unwrap_or_else(refusal);
        if answer.status() != StatusCode::SERVICE_UNAVAILABLE {
            return answer;
        }
        away.get_or_insert(answer);
    }

    match away {
        Some(away) => away,
        None => call.at(call.shards.own()).await,
    }
}

/// The same at the first shard, for a call that may be repeated. It notes its choice before it asks
/// that shard, and never asks another.
pub(super) async fn invite_once(call: &Call) -> Outcome {
    call.api.node().lease.confirm()?;
    let shard = within(PATIENCE, call.shards.own(), chosen_once(call)).await??;
    Ok(Call {
        is_part: true,
        ..call.clone()
    }
    .at(shard)
    .await)
}

async fn chosen_once(call: &Call) -> Reply<u8> {
    let api = &call.api;
    let claim = idempotency_key::claim(&call.head)?;
    let noted = idempotency_key::of_shard(claim);
    let shard = match api.output(FindCall(noted)).await? {
        CallStatus::Done {
            answer: Some(shard),
            ..
        } => shard,
        CallStatus::QuotaExceeded => return Err(NodeRefusal::TooManyCalls {}.into()),
        // This shard knows the name from another call, or from before the move into PostgreSQL.
        _ if api.output(FindCall(claim)).await? != CallStatus::New => return Ok(0),
        _ => {
            api.output(StoreAnswer(
                noted,
                by_emptiness(call).first().unwrap_or(&0).to_string(),
            ))
            .await?
        }
    };
    shard.parse().map_err(|_| internal_failure("shards"))
}

fn by_emptiness(call: &Call) -> Vec<u8> {
    let mut members = call.shards.members();
    let up = call.shards.up();
    members
        .retain(|member| up.contains(&member.row.shard) || call.shards.is_here(member.row.shard));
    let recent = call.api.state::<RecentInvitations>();
    let mut recent = locked(&recent.0);
    recent.take_if(|(since, _)| since.elapsed() >= COUNTED_FOR);
    let (_, given) = recent.get_or_insert_with(|| (Instant::now(), BTreeMap::new()));
    members.sort_by_cached_key(|member| {
        member
            .row
            .notice
            .customers
            .saturating_add(*given.entry(member.row.shard).or_default())
    });
    if let Some(first) = members.first() {
        *given.entry(first.row.shard).or_default() += 1;
    }
    members.iter().map(|member| member.row.shard).collect()
}

/// Keeps the number of customers in this shard's notice, once there are several shards.
pub async fn keep_counting(api: Api) {
    let Some(shards) = api.shards() else {
        return;
    };
    let Some(shard) = &api.node().shard else {
        return;
    };

    let mut moved = api.event_buffer().changes.subscribe_feed();
    moved.mark_changed();
    loop {
        // This also keeps the list fresh that bridges a failed look.
        let are_several = shards.members().len() > 1;
        if are_several && api.node().lease.confirm().is_ok() && moved.has_changed().unwrap_or(false)
        {
            moved.mark_unchanged();
            match api.run(command::Status {}).await {
                Ok((status, _)) => {
                    shard.update_notice(|notice| notice.customers = status.peers_paired)
                }
                Err(_) => moved.mark_changed(),
            }
        }
        sleep(COUNT_PAUSE).await;
    }
}
