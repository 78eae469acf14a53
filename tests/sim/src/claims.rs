//! How the people of a world answer those who claim to be a restored peer.
//!
//! The owner of a node that was restored with [`World::restore`] tells everybody its six words, so
//! each peer says yes as soon as it is asked. Nobody hears of one that was restored with
//! [`World::restore_unannounced`], as a thief's is.

use allod_protocol::{
    peer::{incarnation, relationship::Relationship},
    step::command::AcceptBackup,
    wire::header::Hash,
};

use crate::{disk::SimDisk, inspect::intact, network::NodeId, world::World};

impl World {
    /// Restores a stopped node from a backup, and tells nobody.
    pub fn restore_unannounced(&mut self, id: NodeId, backup: SimDisk) {
        self.restore(id, backup);
        self.announced.remove(&id);
    }

    /// Stops a node, restores it from a backup without telling anybody, and starts it.
    pub fn stop_and_restore_unannounced(&mut self, id: NodeId, backup: SimDisk) {
        self.stop(id);
        self.restore_unannounced(id, backup);
        self.start(id);
    }

    /// From now on, everybody says yes to this node's restore.
    pub fn announce_restore(&mut self, restored: NodeId) {
        self.announced.insert(restored);
        for node in 0..self.nodes.len() {
            self.say_yes_to(NodeId(node), restored);
        }
    }

    /// Has a node say yes to the announced restores that it is asked about.
    pub(crate) fn say_yes_to_announced(&mut self, node: NodeId) {
        for restored in self.announced.clone() {
            self.say_yes_to(node, restored);
        }
    }

    /// Has a running node say yes with the words that `restored` shows, if it is asked about that
    /// restore. It does not wait for the answer.
    pub fn say_yes_to(&mut self, node: NodeId, restored: NodeId) {
        if node == restored || !self.is_running(node) {
            return;
        }

        for (peer, tag, shown) in self.peers_with_claims(node) {
            let Some(words) = self.unconfirmed_words(node, restored, &tag) else {
                continue;
            };
            let process = self.nodes[node.0].process();
            // A contest ends an earlier yes, so she answers again when her node shows something
            // else.
            if self.said_yes.insert((process, format!("{words} {shown}"))) {
                let shown = String::new();
                self.submit(node, AcceptBackup { peer, words, shown });
            }
        }
    }

    /// Whether `node` has stored the present offer of `restored` as a claim.
    pub(crate) fn is_claimed_at(&self, node: NodeId, restored: NodeId) -> bool {
        self.peers_with_claims(node)
            .iter()
            .any(|(_, tag, _)| self.unconfirmed_words(node, restored, tag).is_some())
    }

    /// Each peer's id and tag, and the message that shows its claims.
    fn peers_with_claims(&self, node: NodeId) -> Vec<(String, Hash, &'static str)> {
        self.inspect(node, |tx| {
            let mut peers = intact(Relationship::load_all(tx));
            peers.retain(|peer| peer.doubts.has_claim(tx.wall()));
            peers
                .into_iter()
                .map(|peer| {
                    let shown = peer.doubts.views(None, tx.wall())[0].id;
                    (peer.id.to_full_string(), peer.tag, shown)
                })
                .collect()
        })
    }

    /// The words of the offer that `restored` makes in the relationship `tag`, if `node` has stored
    /// it as a claim.
    fn unconfirmed_words(&self, node: NodeId, restored: NodeId, tag: &Hash) -> Option<String> {
        let find = |peers: Vec<Relationship>| peers.into_iter().find(|peer| peer.tag == *tag);
        let offer = self.inspect(restored, |tx| {
            let peer = find(intact(Relationship::load_all(tx)))?;
            intact(incarnation::open_offer(tx, &peer))
        })?;
        let peer = self.inspect(node, |tx| find(intact(Relationship::load_all(tx))))?;
        let is_claimed = peer.doubts.claim_ids().any(|id| id == offer);
        is_claimed.then(|| offer.words().join(" "))
    }
}
