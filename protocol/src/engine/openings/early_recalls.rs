//! The recalls that a company has read at its counter before the openings of their senders.
//!
//! A customer is told that her revocation is at the relay once her recall is, even if the post that
//! replaces her opening has failed. The two lie in different mailboxes, which are read in any order.
//! A recall stays at its relay and is read again at each start, so this list is in memory only.

use std::collections::VecDeque;

use crate::{
    model::id::RouteId,
    wire::{post::Post, recall::Recall},
};

/// The most bytes that are kept. It is what the slots of one relay's mailbox hold.
const KEPT_MAX_BYTES: usize = 8 << 20;

/// Their posts, oldest first.
#[derive(Default)]
pub(super) struct EarlyRecalls {
    posts: VecDeque<(RouteId, Vec<u8>)>,
    size_bytes: usize,
}

impl EarlyRecalls {
    /// The route that a post names, if it can be a recall.
    pub(super) fn route_of(post: &[u8]) -> Option<RouteId> {
        match Post::decode(post) {
            Ok(Post::Relayed { sealed, .. }) => Recall::route(&sealed),
            _ => None,
        }
    }

    /// Keeps a post that names a route which we do not know yet.
    pub(super) fn keep(&mut self, route: RouteId, post: Vec<u8>) {
        self.size_bytes += post.len();
        self.posts.push_back((route, post));

        while self.size_bytes > KEPT_MAX_BYTES
            && let Some((_, oldest)) = self.posts.pop_front()
        {
            self.size_bytes -= oldest.len();
        }
    }

    /// The posts that name this route. They stay, since the step that reads them may be undone.
    pub(super) fn find(&self, route: RouteId) -> Vec<Vec<u8>> {
        let named = self.posts.iter().filter(|(other, _)| *other == route);
        named.map(|(_, post)| post.clone()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_full_list_forgets_its_oldest_post() {
        let routes = [1, 2, 3].map(|byte| RouteId::from_bytes([byte; 16]));
        let mut early = EarlyRecalls::default();
        for route in routes {
            early.keep(route, vec![0; KEPT_MAX_BYTES / 2]);
        }

        assert_eq!(routes.map(|route| early.find(route).len()), [0, 1, 1]);
    }
}
