//! The invariants about who is believed after a restore (`docs/protocol/restore.md` §7.3).

use std::collections::{BTreeMap, BTreeSet};

use allod_protocol::{
    model::{id::LogId, limits::RESTORE_PAUSE},
    peer::{incarnation, log},
    step::command::NodeKind,
};

use super::Theft;
use crate::{inspect::intact, network::NodeId, world::micros};

/// What the checks remember of the thief's restores.
#[derive(Default)]
pub(super) struct Beliefs {
    /// The logs that he has begun, each with the time of its restore.
    thiefs_logs: BTreeMap<LogId, u64>,
    /// Those to which the shop has said yes.
    approved: BTreeSet<LogId>,
    /// Those that the shop has believed.
    believed: BTreeSet<LogId>,
    /// Those whose warning the device that the shop followed has answered.
    contested: BTreeSet<LogId>,
    /// The peer's log that his present backup has, which he reads as far as that goes.
    stolen_log: Option<LogId>,
    /// How many commits the nodes had made at the last check.
    commits: u64,
}

impl Beliefs {
    pub(super) fn note_yes(&mut self, log: LogId) {
        self.approved.insert(log);
    }
}

impl Theft {
    /// Notes that the thief has just restored a backup.
    pub(super) fn note_theft(&mut self, thief: NodeId) {
        let log = self.own_log(thief);
        self.beliefs.thiefs_logs.insert(log, self.world.now_us);
    }

    /// Notes what the thief's present backup holds.
    pub(super) fn note_stolen_logs(&mut self, thief: NodeId) {
        self.beliefs.stolen_log = Some(self.followed_log(thief));
    }

    pub(super) fn own_log(&self, node: NodeId) -> LogId {
        self.inspect_peer(node, |tx, peer| intact(log::load_own(tx, peer)).log)
    }

    fn followed_log(&self, node: NodeId) -> LogId {
        self.inspect_peer(node, |tx, peer| intact(log::load_peer(tx, peer)).log)
    }

    /// The copy of her home whose log the shop takes.
    pub(super) fn followed_by_shop(&self) -> Option<NodeId> {
        let followed = self.followed_log(self.shop);
        let thief = self.thief_of(NodeKind::Person);
        let mut copies = self.devices.iter().copied().chain(thief);
        copies.find(|copy| self.own_log(*copy) == followed)
    }

    /// Whether this copy of her home began its log in answer to the shop's, and so proved its live
    /// key.
    pub(super) fn has_answered_shops_restore(&self, copy: NodeId) -> bool {
        let shops_log = self.own_log(self.shop);
        self.inspect_peer(copy, |tx, peer| {
            let own = intact(log::load_own(tx, peer)).log;
            let first = intact(log::load_body(tx, peer, own, 1));
            first.is_some_and(|first| first.acknowledged.log == shops_log)
        })
    }

    /// Checks whom the nodes believe, if any of them has written since the last check.
    pub(super) fn check_beliefs(&mut self) {
        let Some(thief) = self.thief else { return };
        let commits = self.world.nodes.iter().map(|node| node.disk.commits).sum();
        if std::mem::replace(&mut self.beliefs.commits, commits) == commits {
            return;
        }

        if self.thief_of(NodeKind::Company).is_some() {
            self.check_shops_thief();
        } else {
            self.check_her_thief();
        }
        self.check_what_thief_reads(thief);
    }

    fn check_shops_thief(&self) {
        for device in &self.devices {
            let followed = self.followed_log(*device);
            assert!(
                !self.beliefs.thiefs_logs.contains_key(&followed),
                "{} believes the shop's thief",
                self.world.name(*device)
            );
        }
    }

    fn check_her_thief(&mut self) {
        let followed = self.followed_log(self.shop);
        let Some(restored_us) = self.beliefs.thiefs_logs.get(&followed).copied() else {
            return self.note_contests();
        };
        if !self.beliefs.believed.insert(followed) || self.beliefs.approved.contains(&followed) {
            return;
        }

        self.world.note_fault("a pause ends unanswered");
        assert!(
            self.world.now_us - restored_us >= micros(RESTORE_PAUSE),
            "the shop believes her thief before the pause is over"
        );
        assert!(
            !self.beliefs.contested.contains(&followed),
            "the shop believes her thief, whom her device has contested"
        );
    }

    /// Notes that the thief's present claim is contested, if the shop has stored it and the home
    /// that it follows has acknowledged the warning.
    fn note_contests(&mut self) {
        let Some(thief) = self.thief else { return };
        let is_acknowledged = self.inspect_peer(self.shop, |tx, peer| {
            let own = intact(log::load_own(tx, peer));
            own.acknowledged + 1 == own.next_sequence
        });
        if is_acknowledged && self.world.is_claimed_at(self.shop, thief) {
            self.beliefs.contested.insert(self.own_log(thief));
        }
    }

    /// A thief who is not believed takes no more of a new log than the entry that offers it.
    fn check_what_thief_reads(&self, thief: NodeId) {
        let theirs = self.inspect_peer(thief, |tx, peer| intact(log::load_peer(tx, peer)));
        // He begins another log whenever the shop is restored.
        let logs = self.inspect_peer(thief, |tx, peer| intact(incarnation::all_logs(tx, peer)));
        let is_believed = logs
            .iter()
            .any(|(log, _)| self.beliefs.believed.contains(log));
        assert!(
            is_believed || Some(theirs.log) == self.beliefs.stolen_log || theirs.next_sequence <= 2,
            "a thief who is not believed has {} entries",
            theirs.next_sequence - 1
        );
    }
}
