//! Wakes the reads that wait for a mailbox, and tells them which mailbox it was.

use std::{
    collections::{BTreeSet, HashMap, HashSet, VecDeque},
    sync::{Arc, Mutex},
};

use allod_platform::locked;
use allod_protocol::model::relay::MailboxName;
use tokio::sync::Notify;

use crate::limits::Allowance;

/// The watches, by their mailboxes. A mailbox may be in several, so nobody can take it from
/// another.
#[derive(Clone, Default)]
pub(crate) struct Watchers(Arc<Mutex<HashMap<MailboxName, Vec<SharedSignal>>>>);

/// The mailboxes of one waiting read, or of one reader. Dropping it ends the watching.
pub(crate) struct Watch {
    watchers: Watchers,
    names: BTreeSet<MailboxName>,
    signal: SharedSignal,
}

type SharedSignal = Arc<Mutex<Signal>>;

#[derive(Default)]
struct Signal {
    woken: Arc<Notify>,
    changed: MailboxQueue,
    /// That of the company whose reader this is.
    allowance: Option<Allowance>,
    /// Whether this is a reader that has read lately.
    is_present: bool,
}

/// Mailboxes in the order of their arrival, each once.
#[derive(Default)]
pub(super) struct MailboxQueue {
    order: VecDeque<MailboxName>,
    members: HashSet<MailboxName>,
}

impl MailboxQueue {
    pub(super) fn push(&mut self, name: MailboxName) {
        if self.members.insert(name) {
            self.order.push_back(name);
        }
    }

    pub(super) fn push_front(&mut self, name: MailboxName) {
        if self.members.insert(name) {
            self.order.push_front(name);
        }
    }

    /// Removes and returns up to `count` of the first mailboxes.
    pub(super) fn take(&mut self, count: usize) -> Vec<MailboxName> {
        let names: Vec<_> = self.order.drain(..count.min(self.order.len())).collect();
        for name in &names {
            self.members.remove(name);
        }
        names
    }

    /// Keeps only these mailboxes, if it has grown to twice their number.
    fn trim_to(&mut self, names: &BTreeSet<MailboxName>) {
        if self.order.len() > 2 * names.len() {
            self.order.retain(|name| names.contains(name));
            self.members.retain(|name| names.contains(name));
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.order.is_empty()
    }
}

impl Watchers {
    /// Begins to watch these mailboxes.
    pub(crate) fn watch(&self, names: impl IntoIterator<Item = MailboxName>) -> Watch {
        let mut watch = Watch {
            watchers: self.clone(),
            names: BTreeSet::new(),
            signal: Arc::default(),
        };
        for name in names {
            watch.add(name);
        }
        watch
    }

    /// Wakes the reads that wait for a mailbox. This may come before the commit, since those reads
    /// run on the same thread afterwards.
    pub(super) fn wake(&self, name: MailboxName) {
        let by_mailbox = locked(&self.0);
        for signal in by_mailbox.get(&name).into_iter().flatten() {
            let mut signal = locked(signal);
            signal.changed.push(name);
            signal.woken.notify_one();
        }
    }

    /// The allowance of the company that reads a mailbox, if it has one.
    pub(super) fn allowance_at(&self, name: MailboxName) -> Option<Allowance> {
        let by_mailbox = locked(&self.0);
        let mut signals = by_mailbox.get(&name)?.iter();
        signals.find_map(|signal| locked(signal).allowance)
    }

    pub(super) fn is_watched(&self, name: MailboxName) -> bool {
        locked(&self.0).contains_key(&name)
    }

    /// Whether a reader that has read lately has this mailbox.
    pub(super) fn has_present_reader(&self, name: MailboxName) -> bool {
        let by_mailbox = locked(&self.0);
        let mut signals = by_mailbox.get(&name).into_iter().flatten();
        signals.any(|signal| locked(signal).is_present)
    }

    fn remove(&self, name: MailboxName, signal: &Arc<Mutex<Signal>>) {
        let mut by_mailbox = locked(&self.0);
        if let Some(signals) = by_mailbox.get_mut(&name) {
            signals.retain(|other| !Arc::ptr_eq(other, signal));
            if signals.is_empty() {
                by_mailbox.remove(&name);
            }
        }
    }
}

impl Watch {
    pub(super) fn add(&mut self, name: MailboxName) {
        if self.names.insert(name) {
            let mut by_mailbox = locked(&self.watchers.0);
            let signals = by_mailbox
                .entry(name)
                .or_insert_with(|| Vec::with_capacity(1));
            signals.push(Arc::clone(&self.signal));
        }
    }

    pub(super) fn remove(&mut self, name: MailboxName) {
        if self.names.remove(&name) {
            self.watchers.remove(name, &self.signal);
        }
    }

    /// Drops removed mailboxes from `queue` and from its own, so that adding and removing mailboxes
    /// can't make these grow.
    pub(super) fn trim(&self, queue: &mut MailboxQueue) {
        queue.trim_to(&self.names);
        self.trim_changed();
    }

    /// Like [`Watch::trim`], for its own queue alone.
    pub(super) fn trim_changed(&self) {
        locked(&self.signal).changed.trim_to(&self.names);
    }

    /// Sets whether its reader has read lately, and returns whether that is a change.
    pub(super) fn set_present(&self, is_present: bool) -> bool {
        std::mem::replace(&mut locked(&self.signal).is_present, is_present) != is_present
    }

    /// Sets what is notified when one of its mailboxes changes.
    pub(super) fn set_waiter(&self, woken: Arc<Notify>) {
        locked(&self.signal).woken = woken;
    }

    pub(super) fn set_allowance(&self, allowance: Option<Allowance>) {
        locked(&self.signal).allowance = allowance;
    }

    /// What is notified when one of its mailboxes changes.
    pub(crate) fn woken(&self) -> Arc<Notify> {
        Arc::clone(&locked(&self.signal).woken)
    }

    /// Wakes the read that has waited so far, and returns what notifies the next one.
    pub(super) fn replace_waiter(&self) -> Arc<Notify> {
        let mut signal = locked(&self.signal);
        std::mem::take(&mut signal.woken).notify_one();
        Arc::clone(&signal.woken)
    }

    /// Returns up to `count` of the mailboxes that have changed, the earliest first.
    pub(super) fn take_changed(&self, count: usize) -> Vec<MailboxName> {
        locked(&self.signal).changed.take(count)
    }

    pub(super) fn mark_changed(&self, name: MailboxName) {
        locked(&self.signal).changed.push(name);
    }

    pub(super) fn has_changed(&self) -> bool {
        !locked(&self.signal).changed.is_empty()
    }

    pub(super) const fn names(&self) -> &BTreeSet<MailboxName> {
        &self.names
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        for name in &self.names {
            self.watchers.remove(*name, &self.signal);
        }
        locked(&self.signal).woken.notify_one();
    }
}
