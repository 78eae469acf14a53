//! Moves a simulated home, as a daemon does. The relay that decides a move is not simulated.

use allod_protocol::{
    operations::relocation::{self, Departure, MoveCode, Relocate, Way},
    step::{command, tx::Tx},
};

use crate::{disk::SimDisk, network::NodeId, relay::url, world::World};

impl World {
    /// The command that retires a node's home.
    pub fn begin_move_command(&mut self, id: NodeId) -> Relocate {
        let code = MoveCode::random(url("mover"), &mut self.nodes[id.0].rng);
        Relocate::Begin {
            way: Way::Relay(code),
            has_words: true,
        }
    }

    /// Retires a home, restarts its engine, and returns the copy that it offers.
    pub fn retire(&mut self, id: NodeId) -> SimDisk {
        let begin = self.begin_move_command(id);
        self.run_ok(id, begin);
        self.stop(id);
        self.start(id);
        self.run_ok(id, Relocate::Offer);
        self.nodes[id.0].disk.clone()
    }

    /// Ends a node's retirement by this command, and restarts its engine.
    pub fn cancel_move(&mut self, id: NodeId, cancellation: Relocate) {
        self.run_ok(id, cancellation);
        self.stop(id);
        self.start(id);
    }

    /// Whether a node has cancelled a move by force, and its only peer has not answered since.
    ///
    /// # Panics
    /// If the disk can't be read, or the node has no peer.
    pub fn is_unheard_since_forced_cancel(&mut self, id: NodeId) -> bool {
        let peer = self.run_ok(id, command::Peers {})[0].id;
        let node = &mut self.nodes[id.0];
        let vault = node.vault();
        let now = node.now(self.now_us);

        let tx = Tx::new(&node.disk, &vault, &mut node.rng, now);
        relocation::is_unheard_since_forced_cancel(&tx, peer).expect("the disk can be read")
    }

    /// Whether a node's disk holds a retired home.
    ///
    /// # Panics
    /// If the disk can't be read.
    #[must_use]
    pub fn is_retired(&self, id: NodeId) -> bool {
        Departure::exists(&self.nodes[id.0].disk).expect("the disk can be read")
    }

    /// Makes a running home of the copy on a stopped node's disk.
    ///
    /// # Panics
    /// If the disk holds no retired home.
    pub fn arrive(&mut self, id: NodeId) {
        assert!(!self.is_running(id), "a copy arrives before it runs");
        let node = &mut self.nodes[id.0];
        node.disk.clear_failures();
        let vault = node.vault();
        let now = node.now(self.now_us);

        let mut tx = Tx::new(&node.disk, &vault, &mut node.rng, now);
        relocation::arrive(&mut tx).expect("the copy is that of a retired home");
        let (writes, _) = tx.finish();
        node.disk.commit(&writes).expect("the disk is whole");
    }
}
