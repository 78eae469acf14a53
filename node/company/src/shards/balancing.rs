//! Has the shard with the fewest customers make an invitation, and publishes how many this one has.

use std::{
    collections::BTreeMap,
    sync::Mutex,
    time::{Duration, Instant},
};

use allod_app::server::{Api, Reply, internal_failure};
use allod_core::{failure::NodeRefusal, system::locked};
use allod_daemon::HasNode;
use allod_protocol::{
    back_office::idempotency::{CallStatus, FindCall, StoreAnswer},
    step::command,
};
use axum::{http::StatusCode, response::Response};
use tokio::time::sleep;

use super::{
    HasShards,
    call::{SHARD_TIMEOUT, ShardCall, ShardResult, with_deadline},
};
use crate::{gateway_errors::error_response, idempotency_key};

/// The pause between two counts of the customers.
const COUNT_PAUSE: Duration = Duration::from_secs(1);
/// For so long an invitation counts as a customer. The notices are some seconds old, so a burst
/// would otherwise go to one shard.
const INVITATION_COUNTED_FOR: Duration = Duration::from_secs(5);

/// How many invitations this gateway has given to each shard, and since when.
#[derive(Default)]
struct RecentInvitations(Mutex<Option<(Instant, BTreeMap<u8, u64>)>>);

/// Asks the shards that are up for an invitation, the emptiest first. An invitation whose answer is
/// lost reaches nobody, and expires.
pub(super) async fn invite(call: &ShardCall) -> Response {
    let mut first_unavailable = None;
    for shard in rank_shards(call) {
        let answer = with_deadline(SHARD_TIMEOUT, shard, call.send_to_shard(shard))
            .await
            .unwrap_or_else(error_response);
        if answer.status() != StatusCode::SERVICE_UNAVAILABLE {
            return answer;
        }
        first_unavailable.get_or_insert(answer);
    }

    match first_unavailable {
        Some(answer) => answer,
        None => call.send_to_shard(call.shards.own_shard()).await,
    }
}

/// Like [`invite`], but at the first shard, for a call that may be repeated. It stores its choice
/// of a shard before it asks that shard, and never asks another.
pub(super) async fn invite_once(call: &ShardCall) -> ShardResult {
    call.api.node().lease.confirm()?;
    let shard = with_deadline(
        SHARD_TIMEOUT,
        call.shards.own_shard(),
        load_or_choose_shard(call),
    )
    .await??;

    let forwarded = ShardCall {
        is_part: true,
        ..call.clone()
    };
    Ok(forwarded.send_to_shard(shard).await)
}

/// The shard that was chosen for this call before, or else the emptiest, which is then stored.
async fn load_or_choose_shard(call: &ShardCall) -> Reply<u8> {
    let api = &call.api;
    let identity = idempotency_key::identify_call(&call.head)?;
    let choice = idempotency_key::identify_shard_choice(identity);

    let shard = match api.output(FindCall(choice)).await? {
        CallStatus::Done {
            answer: Some(shard),
            ..
        } => shard,
        CallStatus::QuotaExceeded => return Err(NodeRefusal::TooManyCalls {}.into()),
        // This shard knows the name from another call, or from before the move into PostgreSQL.
        _ if api.output(FindCall(identity)).await? != CallStatus::New => return Ok(0),
        _ => {
            let emptiest = rank_shards(call).first().copied().unwrap_or(0);
            api.output(StoreAnswer(choice, emptiest.to_string()))
                .await?
        }
    };
    shard.parse().map_err(|_| internal_failure("shards"))
}

/// Lists the shards that are up, those with the fewest customers first. It counts one more
/// invitation for the first.
fn rank_shards(call: &ShardCall) -> Vec<u8> {
    let mut members = call.shards.members();
    let up = call.shards.reachable();
    members.retain(|member| {
        up.contains(&member.row.shard) || call.shards.is_served_here(member.row.shard)
    });

    let recent = call.api.state::<RecentInvitations>();
    let mut recent = locked(&recent.0);
    recent.take_if(|(since, _)| since.elapsed() >= INVITATION_COUNTED_FOR);
    let (_, invitations) = recent.get_or_insert_with(|| (Instant::now(), BTreeMap::new()));

    members.sort_by_cached_key(|member| {
        let invited = invitations.get(&member.row.shard).copied().unwrap_or(0);
        member.row.notice.customers.saturating_add(invited)
    });
    if let Some(first) = members.first() {
        *invitations.entry(first.row.shard).or_default() += 1;
    }
    members.iter().map(|member| member.row.shard).collect()
}

/// Updates the number of customers in this shard's notice, once there are several shards. On a
/// shard it never returns.
pub async fn publish_count_forever(api: Api) {
    let Some(shards) = api.shards() else {
        return;
    };
    let Some(shard) = &api.node().shard else {
        return;
    };

    let mut feed_changes = api.event_buffer().changes.subscribe_feed();
    feed_changes.mark_changed();
    loop {
        // Reading the members also refreshes their cache, which is used if a poll fails.
        let are_several = shards.members().len() > 1;
        if are_several
            && api.node().lease.confirm().is_ok()
            && feed_changes.has_changed().unwrap_or(false)
        {
            feed_changes.mark_unchanged();
            match api.run(command::Status {}).await {
                Ok((status, _)) => {
                    shard.update_notice(|notice| notice.customers = status.peers_paired)
                }
                Err(_) => feed_changes.mark_changed(),
            }
        }
        sleep(COUNT_PAUSE).await;
    }
}
