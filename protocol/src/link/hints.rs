//! Recognises the gossip hints that are meant for us, and limits how often we send one
//! (`docs/protocol/connections.md` §17).
//!
//! The tags of the last, this and the next hour are cached for every relationship, and nothing else
//! is cached for one that is not connected. They are computed a page at a time, so that a node with
//! a million relationships starts at once.

mod tag_set;

use std::{collections::BTreeMap, time::Duration};

use allod_crypto::SecretKey;

use self::tag_set::TagSet;
use crate::{
    model::{id::RelationshipId, limits::HINT_EVERY, time::Timestamp},
    peer::relationship::{HintKeyRow, Relationship, Side},
    step::{
        command::PeerState,
        store::StoreResult,
        table::{Key, Table},
        tx::Tx,
    },
    wire::hint,
};

/// Relationships whose tags are computed in one step.
const PAGE_SIZE: usize = 250;
/// The most keys that are tried for one cached tag. Among a million, few ids share their beginning.
const KEYS_TRIED_MAX: usize = 8;
/// Relationships whose latest hint is remembered at once.
const REMEMBERED_PEERS_MAX: usize = 4_096;

/// The tags by which we recognise our peers' hints, and the rate limits of hints. A hint is a
/// gossip message that asks us to dial its sender. All of this lives only in memory.
#[derive(Debug, Default)]
pub struct Hints {
    /// The tags of each of three hours, which are counted from 1970.
    tags: BTreeMap<u64, TagSet>,
    /// The middle one of these hours.
    hour: Option<u64>,
    /// The last relationship whose tags are computed. It is `Some(None)` before the first page, and
    /// `None` after the last.
    cursor: Option<Option<RelationshipId>>,
    /// When we last sent a hint to each peer.
    last_sent: BTreeMap<RelationshipId, Duration>,
    /// When we last acted on a hint from each peer.
    last_followed: BTreeMap<RelationshipId, Duration>,
    /// The expiry of the newest hint accepted from each peer, for detecting replays.
    newest_expiry: BTreeMap<RelationshipId, Timestamp>,
}

impl Hints {
    /// Computes the next page of tags. In a new hour it starts over for the hours that it lacks.
    pub fn refresh(&mut self, tx: &Tx<'_>) -> StoreResult<()> {
        self.follow_clock(tx);
        let Some(cursor) = self.cursor else {
            return Ok(());
        };

        let page = Relationship::scan_hint_keys(tx, cursor, PAGE_SIZE)?;
        for (id, row) in &page {
            let unfilled = self.tags.iter_mut().filter(|(_, tags)| !tags.is_filled());
            add_tags(unfilled, *id, &row.key.key(), row.side);
        }

        if page.len() < PAGE_SIZE {
            self.cursor = None;
            self.tags.values_mut().for_each(TagSet::mark_filled);
        } else {
            self.cursor = page.last().map(|(last, _)| Some(*last));
        }
        Ok(())
    }

    /// Keeps a set of tags for this hour and for the two beside it, and no other.
    fn follow_clock(&mut self, tx: &Tx<'_>) {
        let hour = hint::hour(tx.wall());
        if self.hour.replace(hour) == Some(hour) {
            return;
        }

        let hours = hour.saturating_sub(1)..=hour + 1;
        self.tags.retain(|known, _| hours.contains(known));
        for hour in hours {
            self.tags.entry(hour).or_default();
        }
        self.cursor = Some(None);
    }

    /// Whether [`Self::refresh`] has not run yet, or has pages left.
    pub fn is_incomplete(&self) -> bool {
        self.hour.is_none() || self.cursor.is_some()
    }

    /// Adds the tags of a relationship that is new, or has new keys.
    pub fn add_relationship(&mut self, relationship: &Relationship, tx: &Tx<'_>) {
        if relationship.state != PeerState::Closed {
            self.follow_clock(tx);
            let key = relationship.hint_key();
            add_tags(&mut self.tags, relationship.id, &key, relationship.side);
        }
    }

    /// The peer that sent a hint, if the hint is genuine, new and within the rate limit.
    pub fn receive(&mut self, tx: &Tx<'_>, bytes: &[u8]) -> StoreResult<Option<RelationshipId>> {
        let Some(hint) = hint::decode(bytes, tx.wall()) else {
            return Ok(None);
        };

        for beginning in self.find_senders(hint.tag) {
            let prefix = Key::table(Table::HintKeys).join(&beginning);
            for (key, row) in tx.scan::<HintKeyRow>(&prefix, None, KEYS_TRIED_MAX)? {
                if hint.is_proved_by(&row.key.key()) {
                    let id = key.relationship_id();
                    let is_new = self.record_if_new(id, hint.expires, tx.wall());
                    let is_accepted =
                        is_new && pass_rate_limit(&mut self.last_followed, id, tx.now.running);
                    return Ok(is_accepted.then_some(id));
                }
            }
        }
        Ok(None)
    }

    /// The beginnings of the ids of those who may have this tag.
    fn find_senders(&self, tag: [u8; 16]) -> Vec<tag_set::IdBeginning> {
        self.tags.values().flat_map(|tags| tags.find(tag)).collect()
    }

    /// Detects replayed hints by their expiry. Returns `true`, and remembers `expires`, if the hint
    /// is newer than all unexpired ones from this peer. While the table is full, a hint from a
    /// further peer is treated as a replay.
    fn record_if_new(&mut self, id: RelationshipId, expires: Timestamp, now: Timestamp) -> bool {
        if self.newest_expiry.len() >= REMEMBERED_PEERS_MAX {
            self.newest_expiry
                .retain(|_, last| hint::is_fresh(*last, now));
        }

        let is_new = match self.newest_expiry.get(&id) {
            Some(last) => expires > *last || !hint::is_fresh(*last, now),
            None => self.newest_expiry.len() < REMEMBERED_PEERS_MAX,
        };
        if is_new {
            self.newest_expiry.insert(id, expires);
        }
        is_new
    }

    /// Makes a hint, which is a gossip message that asks a disconnected peer to dial us. Returns
    /// the gossip topic and the bytes to publish. `None` if the peer got a hint recently, or we
    /// announced no address to it.
    pub fn make_hint(
        &mut self,
        tx: &Tx<'_>,
        relationship: &Relationship,
    ) -> StoreResult<Option<(u8, Vec<u8>)>> {
        // A hint asks the peer to dial. If it can't, the hint would only show our neighbours the
        // same bytes from the same customer.
        let is_useless = relationship
            .announced_profile
            .as_ref()
            .is_some_and(|profile| profile.addresses.is_empty());
        if is_useless || !pass_rate_limit(&mut self.last_sent, relationship.id, tx.now.running) {
            return Ok(None);
        }

        let bytes = hint::encode(
            &relationship.outgoing_hint_key(tx)?,
            relationship.side.role(),
            tx.wall(),
        );
        Ok(Some((relationship.their_profile.hint_topic, bytes)))
    }
}

/// Caches the tag of a peer's hints for each of these hours. `side` is our own side of the pairing.
fn add_tags<'a>(
    hours: impl IntoIterator<Item = (&'a u64, &'a mut TagSet)>,
    id: RelationshipId,
    key: &SecretKey,
    side: Side,
) {
    for (hour, tags) in hours {
        tags.insert(hint::tag(key, *hour, side.role().other()), id);
    }
}

/// Returns whether a hint to or from this peer is allowed now, and records its time if so. It is
/// not allowed within [`HINT_EVERY`] of the last one, nor while the table is full of other peers'
/// recent hints.
fn pass_rate_limit(
    last_hints: &mut BTreeMap<RelationshipId, Duration>,
    relationship: RelationshipId,
    running: Duration,
) -> bool {
    let is_recent = |at: &Duration| running < *at + HINT_EVERY;
    if last_hints.get(&relationship).is_some_and(is_recent) {
        return false;
    }

    if last_hints.len() >= REMEMBERED_PEERS_MAX {
        last_hints.retain(|_, at| is_recent(at));
    }
    if last_hints.len() >= REMEMBERED_PEERS_MAX {
        return false;
    }

    last_hints.insert(relationship, running);
    true
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::fixtures::{Ours, Peer};

    const DAY: Duration = Duration::from_secs(86_400);

    fn refresh_all(hints: &mut Hints, tx: &Tx<'_>) {
        hints.refresh(tx).unwrap();
        while hints.is_incomplete() {
            hints.refresh(tx).unwrap();
        }
    }

    fn tag_counts(hints: &Hints) -> Vec<usize> {
        hints.tags.values().map(TagSet::len).collect()
    }

    #[test]
    fn a_new_hour_keeps_the_tags_that_are_still_good() {
        let (mut ours, _, mut hints) = two();
        ours.sees(|tx| refresh_all(&mut hints, tx));
        ours.late += Duration::from_hours(1);
        ours.sees(|tx| hints.follow_clock(tx));
        assert_eq!(tag_counts(&hints), [2, 2, 0]);
        ours.sees(|tx| refresh_all(&mut hints, tx));
        assert_eq!(tag_counts(&hints), [2; 3]);
    }

    fn two() -> (Ours, Vec<Peer>, Hints) {
        let (ours, peers) = Ours::with(Side::Inviter, &["one", "other"], PeerState::Paired);
        (ours, peers, Hints::default())
    }

    #[test]
    fn a_relationship_that_is_learnt_again_and_again_takes_one_place() {
        let (mut ours, peers, mut hints) = two();
        ours.sees(|tx| {
            for _ in 0..100 {
                for peer in &peers {
                    hints.add_relationship(&Relationship::load(tx, peer.ours).unwrap(), tx);
                }
            }
        });
        assert_eq!(tag_counts(&hints), [2; 3]);
    }

    #[test]
    fn tags_of_former_days_take_no_room() {
        let (mut ours, _, mut hints) = two();
        for _ in 0..20 {
            ours.late += DAY;
            ours.sees(|tx| refresh_all(&mut hints, tx));
            assert_eq!(tag_counts(&hints), [2; 3]);
        }
    }

    #[test]
    fn a_tag_is_known_in_its_own_hour_and_in_the_two_beside_it() {
        let (mut ours, peers, mut hints) = two();
        ours.sees(|tx| {
            refresh_all(&mut hints, tx);
            let key = Relationship::load(tx, peers[1].ours).unwrap().hint_key();
            for (hours, is_known) in [(0, false), (1, true), (2, true), (3, true), (4, false)] {
                let tag = hint::tag(
                    &key,
                    hint::hour(tx.wall()) - 2 + hours,
                    Side::Scanner.role(),
                );
                let senders = hints.find_senders(tag);
                let is_hers = |beginning: &[u8; 3]| peers[1].ours.as_bytes().starts_with(beginning);
                assert_eq!(senders.len(), usize::from(is_known), "{hours}");
                assert!(senders.iter().all(is_hers));
            }
        });
    }

    #[test]
    fn a_stranger_who_saw_a_hint_can_neither_replay_it_nor_make_another() {
        let (mut ours, peers, mut hints) = two();
        let id = peers[0].ours;
        let honest = |tx: &Tx<'_>| {
            hint::encode(
                &Relationship::load(tx, id).unwrap().hint_key(),
                Side::Scanner.role(),
                tx.wall(),
            )
        };
        ours.sees(|tx| refresh_all(&mut hints, tx));
        let seen = ours.sees(|tx| honest(tx));
        assert_eq!(ours.sees(|tx| hints.receive(tx, &seen).unwrap()), Some(id));

        ours.late += 2 * HINT_EVERY;
        ours.sees(|tx| {
            assert_eq!(hints.receive(tx, &seen).unwrap(), None, "a replay");
            let mut forged = seen.clone();
            forged[18..26].copy_from_slice(&honest(tx)[18..26]);
            assert_eq!(
                hints.receive(tx, &forged).unwrap(),
                None,
                "the same tag with a new expiry"
            );
            assert_eq!(
                hints.receive(tx, &honest(tx)).unwrap(),
                Some(id),
                "the peer itself is still heard"
            );
        });
    }

    #[test]
    fn a_peer_that_has_no_address_of_ours_gets_no_hint() {
        let (mut ours, peers, mut hints) = two();
        ours.sees(|tx| {
            let mut relationship = Relationship::load(tx, peers[0].ours).unwrap();
            relationship
                .announced_profile
                .insert(relationship.their_profile.clone())
                .addresses
                .clear();
            assert_eq!(hints.make_hint(tx, &relationship).unwrap(), None);
        });
    }

    #[test]
    fn each_peer_is_heard_however_many_there_are() {
        let names: Vec<String> = (0..=PAGE_SIZE)
            .map(|number| format!("peer {number}"))
            .collect();
        let names: Vec<&str> = names.iter().map(String::as_str).collect();
        let (mut ours, peers) = Ours::with(Side::Inviter, &names, PeerState::Paired);
        let mut hints = Hints::default();
        ours.sees(|tx| refresh_all(&mut hints, tx));
        assert_eq!(tag_counts(&hints), [peers.len(); 3]);
    }

    #[test]
    fn a_peer_is_hinted_at_where_it_listens() {
        let (mut ours, peers, mut hints) = two();
        let (topic, hint_topic) = ours.sees(|tx| {
            let mut relationship = Relationship::load(tx, peers[0].ours).unwrap();
            // The peer's hint topic differs from our own.
            let hint_topic = (relationship.hint_topic + 1) % hint::TOPICS;
            relationship.their_profile.hint_topic = hint_topic;
            let (topic, _) = hints
                .make_hint(tx, &relationship)
                .unwrap()
                .expect("it is time for one");
            (topic, hint_topic)
        });
        assert_eq!(topic, hint_topic);
    }
}
