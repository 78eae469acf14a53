//! The openings that wait because a company takes new customers at a limited rate.
//!
//! They stay at their relays until they are taken, so the queue is in memory only. Networks take
//! turns, so that one which sends many holds up no other.

use std::collections::{BTreeMap, VecDeque};

use crate::model::relay::RelayUrl;

/// The most bytes that wait here. That is about 1,800 openings of the usual size. The rest is read
/// again at the next start.
const WAITING_MAX_BYTES: usize = 32 << 20;

/// The copy of an opening that one relay has.
#[derive(PartialEq, Eq)]
pub(super) struct Collected {
    pub(super) relay: RelayUrl,
    pub(super) post: Vec<u8>,
}

/// The name of an opening.
type Name = [u8; 16];

#[derive(Default)]
pub(super) struct Queue {
    /// The posts of each opening, oldest first.
    posts: BTreeMap<Name, Vec<Collected>>,
    /// The openings of each network, oldest first. The networks stand in the order of their turns.
    turns: VecDeque<(u64, VecDeque<Name>)>,
    size_bytes: usize,
    /// Whether an opening was left at its relay for the next start.
    has_dropped: bool,
}

impl Queue {
    /// Adds a post of the opening `name`. It replaces none, since anybody who has seen an earlier
    /// post can repeat that after the one that takes her loan back.
    pub(super) fn push(&mut self, name: Name, sender: u64, collected: Collected) {
        if !self.posts.contains_key(&name) {
            match self.turns.iter_mut().find(|(other, _)| *other == sender) {
                Some((_, names)) => names.push_back(name),
                None => self.turns.push_back((sender, VecDeque::from([name]))),
            }
        }

        let mut copies = self.remove_posts(&name);
        copies.retain(|older| *older != collected);
        copies.push(collected);
        self.size_bytes += size_of_posts(&copies);
        self.posts.insert(name, copies);

        while self.size_bytes > WAITING_MAX_BYTES {
            self.drop_newest_of_heaviest();
        }
    }

    /// Takes all copies of the opening whose turn it is.
    pub(super) fn pop(&mut self) -> Option<Vec<Collected>> {
        let (sender, mut names) = self.turns.pop_front()?;
        let name = names.pop_front()?;
        if !names.is_empty() {
            self.turns.push_back((sender, names));
        }
        Some(self.remove_posts(&name))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.turns.is_empty()
    }

    /// Whether all openings that were collected in this run are taken.
    pub(super) fn has_taken_all(&self) -> bool {
        self.is_empty() && !self.has_dropped
    }

    fn drop_newest_of_heaviest(&mut self) {
        self.has_dropped = true;
        let heaviest = self.turns.iter_mut().max_by_key(|(_, names)| names.len());
        if let Some(name) = heaviest.and_then(|(_, names)| names.pop_back()) {
            self.remove_posts(&name);
        }
        self.turns.retain(|(_, names)| !names.is_empty());
    }

    fn remove_posts(&mut self, name: &Name) -> Vec<Collected> {
        let copies = self.posts.remove(name).unwrap_or_default();
        self.size_bytes -= size_of_posts(&copies);
        copies
    }
}

fn size_of_posts(copies: &[Collected]) -> usize {
    copies.iter().map(|copy| copy.post.len()).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_network_that_sends_many_openings_holds_up_no_other() {
        let mut queue = Queue::default();
        for number in 0..5 {
            queue.push([number; 16], 1, copy("one", vec![number]));
        }
        queue.push([9; 16], 2, copy("one", vec![9]));

        assert_eq!(drain(&mut queue), [[0], [9], [1], [2], [3], [4]]);
    }

    #[test]
    fn an_opening_has_one_turn_in_which_no_post_displaces_another() {
        let mut queue = Queue::default();
        queue.push([0; 16], 1, copy("one", vec![1]));
        queue.push([0; 16], 2, copy("two", vec![2]));
        queue.push([0; 16], 3, copy("one", vec![3]));
        queue.push([0; 16], 3, copy("one", vec![3]));

        assert_eq!(drain(&mut queue), [[1, 2, 3]]);
        assert!(queue.has_taken_all());
    }

    #[test]
    fn a_full_queue_drops_the_newest_of_the_heaviest_network() {
        let large = |number| copy("one", vec![number; WAITING_MAX_BYTES / 3]);
        let mut queue = Queue::default();
        for number in 0..3 {
            queue.push([number; 16], 1, large(number));
        }
        queue.push([9; 16], 2, large(9));

        assert_eq!(drain(&mut queue), [[0], [9], [1]]);
        assert!(!queue.has_taken_all());
    }

    fn copy(relay: &str, post: Vec<u8>) -> Collected {
        let relay = RelayUrl::parse(&format!("{relay}.example")).unwrap();
        Collected { relay, post }
    }

    /// The first byte of each post, for each turn.
    fn drain(queue: &mut Queue) -> Vec<Vec<u8>> {
        let turns = std::iter::from_fn(|| queue.pop());
        turns
            .map(|copies| copies.iter().map(|copy| copy.post[0]).collect())
            .collect()
    }
}
