//! Where customers reach each shard of a company, for the file at its domain.

use std::sync::Arc;

use allod_network::NetworkCommand;
use allod_protocol::model::{
    address::{dialable_addresses, group_by_host_and_port},
    limits::ADDRESSES_MAX,
};
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    system::run_until_flag,
};
use allod_store::postgres::{Member, ShardState};
use itertools::Itertools;

use super::Node;

/// Publishes this shard's addresses to the other shards, until the node stops. It returns at once
/// without PostgreSQL.
///
/// While the lease has lapsed it also has the network admit nobody. A writer that is cut off from
/// the database would otherwise win the dials that are meant for its standby, and then leave them
/// without an answer.
pub async fn announce_addresses(node: Arc<Node>) {
    let Some(shard) = &node.shard else { return };
    let announce = async {
        let mut changes = node.listening.changes();
        loop {
            shard.update_notice(|notice| {
                notice.addresses = dialable_addresses(&node.listening.advertised())
            });
            if changes.changed().await.is_err() {
                return;
            }
        }
    };

    let admit = async {
        while node.lease.wait_until_held().await {
            let _ = node
                .network
                .send(NetworkCommand::Admit { is_open: true })
                .await;
            node.lease.wait_until_lapsed().await;
            let _ = node
                .network
                .send(NetworkCommand::Admit { is_open: false })
                .await;
        }
    };
    run_until_flag(node.stopping(), async { tokio::join!(announce, admit) }).await;
}

impl Node {
    /// The company's shards in the order of their numbers, or none without PostgreSQL. A shard that
    /// is still being filled is left out, and one that is down keeps its last addresses.
    ///
    /// # Errors
    /// If this shard is not among those that the database has reported.
    pub fn shards_with_addresses(&self) -> Result<Vec<Member>, Failure> {
        let Some(shard) = &self.shard else {
            return Ok(Vec::new());
        };

        let mut members = shard.members();
        members.retain(|member| member.row.state != ShardState::Filling);
        let unknown = || NodeRefusal::ShardAway {
            shard: shard.number().into(),
            cause: "unknown".to_owned(),
        };
        let own = members
            .iter_mut()
            .find(|member| member.row.shard == shard.number())
            .ok_or_else(unknown)?;
        own.row.notice.addresses = dialable_addresses(&self.listening.advertised());
        Ok(members)
    }
}

/// Keeps one address for each host and port. It prefers TCP, which passes more firewalls and fails
/// at once at a standby's closed port. Besides, a dial tries QUIC first, so a list with both would
/// favour some nodes.
#[must_use]
pub fn one_per_endpoint(addresses: &[String]) -> Vec<String> {
    let prefer_tcp = |endpoint: Vec<String>| {
        endpoint
            .into_iter()
            .min_by_key(|address| !address.contains("/tcp/"))
    };
    group_by_host_and_port(addresses)
        .into_iter()
        .filter_map(prefer_tcp)
        .collect()
}

/// Picks up to `ADDRESSES_MAX` addresses of a company's shards for one dial: the first of each
/// shard, then the second of each, and so on.
#[must_use]
pub fn interleave_addresses(shards: &[Member]) -> Vec<String> {
    let per_shard: Vec<Vec<String>> = shards
        .iter()
        .map(|member| one_per_endpoint(&member.row.notice.addresses))
        .collect();

    let mut interleaved = Vec::new();
    for rank in 0..ADDRESSES_MAX {
        interleaved.extend(per_shard.iter().filter_map(|addresses| addresses.get(rank)));
    }
    interleaved
        .into_iter()
        .unique()
        .take(ADDRESSES_MAX)
        .cloned()
        .collect()
}
