//! Loads a simulated node's disk, keys and traffic as loot.

use allod_crypto::Vault;
use allod_protocol::{
    model::id::GrantId,
    step::{
        effect::Channel,
        table::{Key, Table},
    },
};

use super::StolenData;
use crate::{network::NodeId, world::World};

/// What an attacker can take from the nodes of a simulated world.
pub trait Exposed {
    /// Starts recording everything that this node writes, draws, sends and receives.
    fn expose(&mut self, node: NodeId);

    /// Everything that a node had since it was exposed, and all that was on any line. `older` are
    /// vaults that it had before.
    #[must_use]
    fn loot(&self, node: NodeId, older: Vec<Vault>) -> StolenData;

    /// The ids of all grants whose rows a node's disk holds, as they are.
    #[must_use]
    fn held_grants(&self, node: NodeId) -> Vec<GrantId>;

    /// What a thief finds who takes the disk as it is now: no old rows, nothing that was only in
    /// memory.
    #[must_use]
    fn stolen_disk(&self, node: NodeId) -> StolenData;

    /// The same with every row that ever stood on the disk, and what was on the lines.
    #[must_use]
    fn stolen_disk_with_old_bytes(&self, node: NodeId) -> StolenData;
}

impl Exposed for World {
    fn expose(&mut self, node: NodeId) {
        self.wiretap.get_or_insert_with(Vec::new);
        self.nodes[node.0].disk.record_all_writes();
        self.nodes[node.0].rng.keep_draws();
    }

    fn loot(&self, node: NodeId, older: Vec<Vault>) -> StolenData {
        let node = &self.nodes[node.0];
        let frames = self
            .wiretap
            .iter()
            .flatten()
            .filter(|frame| frame.channel == Channel::Session);
        let rows = node.disk.all_writes().iter().cloned();
        StolenData {
            rows: rows
                .chain(
                    node.disk
                        .rows()
                        .iter()
                        .map(|(key, value)| (key.clone(), value.clone())),
                )
                .collect(),
            vaults: older.into_iter().chain([node.vault()]).collect(),
            frames: frames.map(|frame| frame.bytes.clone()).collect(),
            draws: node
                .rng
                .draws()
                .iter()
                .filter_map(|draw| draw.as_slice().try_into().ok())
                .collect(),
            keys: Vec::new(),
        }
    }

    fn held_grants(&self, node: NodeId) -> Vec<GrantId> {
        let rows = self.nodes[node.0]
            .disk
            .rows()
            .keys()
            .filter(|key| Table::from_key(key) == Some(Table::Grants));
        rows.map(|key| GrantId::from_bytes(Key::from_stored(key.clone()).second_id()))
            .collect()
    }

    fn stolen_disk(&self, node: NodeId) -> StolenData {
        let node = &self.nodes[node.0];
        let rows = node
            .disk
            .rows()
            .iter()
            .map(|(key, value)| (key.clone(), value.clone()))
            .collect();
        StolenData {
            rows,
            vaults: vec![node.vault()],
            ..StolenData::default()
        }
    }

    fn stolen_disk_with_old_bytes(&self, node: NodeId) -> StolenData {
        StolenData {
            draws: Vec::new(),
            ..self.loot(node, Vec::new())
        }
    }
}
