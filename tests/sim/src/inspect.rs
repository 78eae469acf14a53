//! Reads a node's home without sending it an event or advancing its random source.

use allod_protocol::{
    dispatch::kinds::{self, Body},
    link::{dialler::Dialler, session::Sessions},
    model::{
        id::{GrantId, LogId, Pseudonym, RelationshipId, Scoped},
        path::{FieldPath, RecordPath, Selector},
        time::Timestamp,
    },
    operations::view,
    peer::{
        case::Case,
        incarnation::Incarnation,
        log,
        relationship::{self, Relationship},
        subject,
    },
    record,
    sharing::{
        ask::Ask,
        grant::Grant,
        reading::{self, ReadOutcome},
    },
    step::{
        command::{AskDirection, AskState, Direction, PeerState, PeerView, RecordSubject},
        short_id::ShownIdRow,
        store::StoreFault,
        table::{EntryPart, Key, Table},
        tx::{StepError, Tx},
    },
    step::{task::Task, tx::StepResult},
    wire::header::Hash,
};

use crate::{network::NodeId, scenario::text_of, subjects::ExpectedSubject, world::World};

/// A relationship as one side stores it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KnownPeer {
    /// The hash of the pairing: both sides have it, and no other relationship has the same.
    pub tag: Hash,
    pub petname: String,
    /// Whether the petname is made of the short number.
    pub is_numbered: bool,
    /// The name of the peer's node in this world, also if it came by a code and has not told it.
    pub calls_itself: String,
    pub state: PeerState,
    /// This side was restored, and has not heard the peer since.
    pub waits: bool,
    /// Entries of ours that it has not acknowledged.
    pub queued: u64,
    /// Where the peer said that it can be dialled.
    pub addresses: Vec<String>,
}

/// One side's state of a relationship.
#[derive(Clone, Debug)]
pub struct Side {
    pub state: PeerState,
    /// Its own log, and the other side's as far as it has it: each with its next sequence and the
    /// hash of its last entry.
    pub own: (LogId, u64, Hash),
    pub theirs: (LogId, u64, Hash),
    pub grants: Vec<Grant>,
    pub asks: Vec<Ask>,
    /// What its person is shown of the peer, except whether it is connected.
    pub shown: PeerView,
}

/// The grant and the selectors of which an entry carries something.
fn carried(body: Body) -> Option<(GrantId, Vec<u16>)> {
    match body {
        Body::Granted(granted) => Some((granted.grant, Vec::new())),
        Body::Keys(keys) => Some((
            keys.grant,
            keys.keys.iter().map(|(place, _)| *place).collect(),
        )),
        Body::Cells(cells) => Some((
            cells.grant,
            cells.cells.iter().map(|cell| cell.selector).collect(),
        )),
        Body::Served(served) => Some((served.grant, vec![served.selector])),
        _ => None,
    }
}

impl World {
    /// Reads a node's disk with its vault.
    ///
    /// # Panics
    /// If its vault does not open, although only the node itself writes it.
    pub fn inspect<T>(&self, id: NodeId, look: impl FnOnce(&Tx<'_>) -> T) -> T {
        let node = &self.nodes[id.0];
        // Reading draws nothing, but a transaction needs a random source.
        let mut rng = node.rng.clone();
        node.with_vault(|vault| look(&Tx::new(&node.disk, vault, &mut rng, node.now(self.now_us))))
    }

    /// What a task would answer now. Its writes are dropped.
    pub fn would_answer<T: Task>(&self, id: NodeId, task: T) -> StepResult<T::Output> {
        let node = &self.nodes[id.0];
        let mut rng = node.rng.clone();
        node.with_vault(|vault| {
            task.run(&mut Tx::new(
                &node.disk,
                vault,
                &mut rng,
                node.now(self.now_us),
            ))
        })
    }

    /// Remembers the pairings in which this node scanned, so that it is found without its name.
    pub(crate) fn record_scans(&mut self, id: NodeId) {
        let all = self.inspect(id, |tx| Relationship::load_all(tx).unwrap_or_default());
        for scanned in all {
            if scanned.side == relationship::Side::Scanner {
                self.scanners.entry(scanned.tag).or_insert(id);
            }
        }
    }

    /// What a peer calls itself, or the name of its node if it came by a code without one.
    pub(crate) fn name_of_peer(&self, peer: &Relationship) -> String {
        match self.scanners.get(&peer.tag) {
            Some(scanner) if peer.their_profile.name.is_empty() => self.name(*scanner).to_owned(),
            _ => peer.their_profile.name.clone(),
        }
    }

    /// The name by which a node's commands address another: its own, or the numbered one of a
    /// customer who came by a code.
    #[must_use]
    pub fn name_at(&self, id: NodeId, other: NodeId) -> String {
        let name = self.name(other);
        let is_named = self.inspect(id, |tx| {
            tx.has(&Key::petname(tx.petname_tag(name))).unwrap_or(true)
        });
        if !is_named
            && let Some(known) = self.known_peer(id, other)
            && known.is_numbered
        {
            return known.petname;
        }
        name.to_owned()
    }

    /// All relationships of a node.
    #[must_use]
    pub fn known_peers(&self, id: NodeId) -> Vec<KnownPeer> {
        self.inspect(id, |tx| {
            let all = intact(Relationship::load_all(tx));
            let known = all.into_iter().map(|relationship| {
                let own = intact(log::load_own(tx, &relationship));
                KnownPeer {
                    tag: relationship.tag,
                    petname: relationship.petname.clone(),
                    is_numbered: relationship.shown_number().is_some(),
                    calls_itself: self.name_of_peer(&relationship),
                    state: relationship.state,
                    waits: intact(Incarnation::load(tx, &relationship))
                        .is_some_and(|row| row.awaits_peer()),
                    addresses: relationship.addresses(),
                    queued: own.next_sequence - 1 - own.acknowledged,
                }
            });
            known.collect()
        })
    }

    /// A node's relationship with another, in any state. Of several, it picks the one that is still
    /// open.
    #[must_use]
    pub fn known_peer(&self, id: NodeId, other: NodeId) -> Option<KnownPeer> {
        let other = self.name(other);
        let known = self
            .known_peers(id)
            .into_iter()
            .filter(|known| known.calls_itself == other);
        known.min_by_key(|known| match known.state {
            PeerState::Paired | PeerState::Restored | PeerState::Frozen => 0,
            PeerState::Closed => 1,
            PeerState::Pending => 2,
        })
    }

    /// One side of a relationship, in whatever state.
    #[must_use]
    pub fn known_peer_by_tag(&self, id: NodeId, tag: &Hash) -> Option<KnownPeer> {
        self.known_peers(id)
            .into_iter()
            .find(|known| known.tag == *tag)
    }

    /// What a node calls another, if they are paired or were.
    #[must_use]
    pub fn petname(&self, id: NodeId, other: NodeId) -> Option<String> {
        self.known_peer(id, other)
            .filter(|known| known.state != PeerState::Pending)
            .map(|known| known.petname)
    }

    /// All grants of a node in one direction, as they are stored.
    #[must_use]
    pub fn stored_grants(&self, id: NodeId, direction: Direction) -> Vec<Grant> {
        self.inspect(id, |tx| {
            let grants = intact(Grant::load_all(tx));
            grants
                .into_iter()
                .filter(|grant| grant.direction == direction)
                .collect()
        })
    }

    /// Whether a node's own grant lends an address that she has removed since.
    pub fn has_lost_address(&self, id: NodeId, grant: GrantId) -> bool {
        let grants = self.stored_grants(id, Direction::Given);
        let row = grants.iter().find(|row| row.id == grant);
        row.is_some_and(|row| allod_protocol::model::postal::is_removed(&row.address_record()))
    }

    /// The id under which a node stores the keys and cells of a grant, if it knows the grant.
    #[must_use]
    pub fn scoped_grant_id(&self, id: NodeId, grant: GrantId) -> Option<Scoped<GrantId>> {
        self.inspect(id, |tx| {
            intact(tx.get::<ShownIdRow>(&Key::shown_grant_id(grant)))
                .map(|row| row.relationship.scope(grant))
        })
    }

    /// The version that a node holds of a single field that is lent to it, and whether it has a key
    /// of it.
    #[must_use]
    pub fn copy_of(&self, id: NodeId, grant: GrantId, place: u16) -> (Option<u64>, bool) {
        let Some(grant) = self.scoped_grant_id(id, grant) else {
            return (None, false);
        };
        self.inspect(id, |tx| {
            let cell = intact(tx.get_raw(&Key::cell(grant, place, None)));
            let version = cell.and_then(|cell| {
                cell.first_chunk()
                    .map(|version| u64::from_be_bytes(*version))
            });
            (
                version,
                !intact(tx.scan_raw(&Key::field_keys_of(grant, place), None, 1)).is_empty(),
            )
        })
    }

    /// The present value of a field and its version.
    #[must_use]
    pub fn stored_value(&self, id: NodeId, path: &FieldPath) -> Option<(String, u64)> {
        self.inspect(id, |tx| {
            intact(record::current_value(tx, path)).map(|now| (text_of(&now.value), now.version))
        })
    }

    /// The text in a cell that a node holds, if it has the key too.
    #[must_use]
    pub fn held_text(
        &self,
        id: NodeId,
        grant: GrantId,
        place: u16,
        record: Option<Pseudonym>,
    ) -> Option<String> {
        self.inspect(id, |tx| {
            let grant = Grant::find_by_prefix(tx, &grant.to_full_string()).ok()?;
            intact(reading::stored_value(tx, &grant, place, record))
                .as_ref()
                .map(text_of)
        })
    }

    /// What a node could read of another now. The read is neither counted nor reported.
    #[must_use]
    pub fn peek(&self, reader: NodeId, owner: NodeId, path: &str) -> Option<String> {
        self.peek_named(reader, &self.petname(reader, owner)?, path)
    }

    pub(crate) fn peek_named(&self, reader: NodeId, peer: &str, path: &str) -> Option<String> {
        self.inspect(reader, |tx| {
            let relationship = Relationship::resolve(tx, peer).ok()?;
            match reading::read(tx, &relationship, &path.parse().ok()?, None, None) {
                Ok(ReadOutcome::Value { view, .. }) => Some(text_of(&view.value)),
                Ok(ReadOutcome::Live { .. }) | Err(StepError::Refused(_)) => None,
                Err(stop) => panic!("a home that nobody touched does not read: {stop:?}"),
            }
        })
    }

    /// The id of the peer with this petname, which `about` always accepts. Other words are returned
    /// unchanged.
    #[must_use]
    pub fn id_of(&self, id: NodeId, petname: &str) -> String {
        self.inspect(id, |tx| {
            Relationship::resolve(tx, petname)
                .map_or_else(|_| petname.to_owned(), |peer| peer.id.to_full_string())
        })
    }

    /// The `about` that an imported row needs in order to write to this record.
    #[must_use]
    pub fn about(&self, id: NodeId, record: &RecordPath) -> Option<String> {
        self.inspect(id, |tx| intact(subject::subject_name(tx, record)))
    }

    /// Whom a record of a company is about.
    #[must_use]
    pub fn subject_of(&self, id: NodeId, record: &RecordPath) -> ExpectedSubject {
        self.inspect(id, |tx| match intact(subject::load_subject(tx, record)) {
            RecordSubject::Nobody => ExpectedSubject::Nobody,
            RecordSubject::Ours | RecordSubject::Everybody => ExpectedSubject::Everybody,
            RecordSubject::Peer(peer) => {
                ExpectedSubject::Peer(intact(Relationship::load(tx, peer)).tag)
            }
        })
    }

    /// Whether a peer may have a field under this selector. In a company's home, the record may be
    /// about another peer.
    #[must_use]
    pub fn may_have(&self, id: NodeId, peer: &Hash, selector: &Selector, path: &FieldPath) -> bool {
        self.subject_of(id, &path.record).may_reach(peer, selector)
    }

    /// The pseudonyms under which a peer sees these records of a node; none if there is no such
    /// peer.
    #[must_use]
    pub fn pseudonyms(&self, owner: NodeId, peer: &str, records: &[RecordPath]) -> Vec<String> {
        self.inspect(owner, |tx| {
            let Ok(relationship) = Relationship::resolve(tx, peer) else {
                return Vec::new();
            };
            records
                .iter()
                .map(|record| relationship.pseudonym(record).to_full_string())
                .collect()
        })
    }

    /// Payloads in a node's logs that still carry data of an ended or revoked grant.
    #[must_use]
    pub fn payloads_without_grant(&self, id: NodeId) -> Vec<String> {
        self.inspect(id, |tx| {
            let mut found = Vec::new();
            for relationship in intact(Relationship::load_all(tx)) {
                let own = intact(log::load_own(tx, &relationship));
                for sequence in own.acknowledged + 1..own.next_sequence {
                    let key =
                        Key::entry(relationship.id.scope(own.log), sequence, EntryPart::Payload);
                    if intact(tx.get_raw(&key)).is_none() {
                        continue;
                    }

                    let Some((_, body)) =
                        intact(kinds::load_body(tx, &relationship, own.log, sequence))
                    else {
                        continue;
                    };
                    let Some((grant, places)) = carried(body) else {
                        continue;
                    };

                    let row = intact(Grant::find(tx, relationship.id, grant));
                    let lends = row.is_some_and(|row| {
                        row.ended.is_none()
                            && places.iter().all(|place| {
                                row.lent_at(*place)
                                    .is_some_and(|lent| lent.revoked_at.is_none())
                            })
                    });
                    if !lends {
                        found.push(format!(
                            "entry {sequence} to {} of {grant}",
                            relationship.petname
                        ));
                    }
                }
            }
            found
        })
    }

    /// Whether a node has a key for one selector of a grant, as lender or holder.
    #[must_use]
    pub fn has_key(&self, id: NodeId, grant: GrantId, place: u16) -> bool {
        self.copy_of(id, grant, place).1
    }

    /// The grant whose data an entry in a node's log to another carries, if any.
    #[must_use]
    pub fn grant_carried(&self, id: NodeId, to: NodeId, sequence: u64) -> Option<GrantId> {
        let relationship = self.relationship_with(id, to)?;
        self.inspect(id, |tx| {
            let relationship = intact(Relationship::load(tx, relationship));
            let own = intact(log::load_own(tx, &relationship)).log;
            let (_, body) = intact(kinds::load_body(tx, &relationship, own, sequence))?;
            carried(body).map(|(grant, _)| grant)
        })
    }

    /// The relationship of a node with another, in whatever state.
    #[must_use]
    pub fn relationship_with(&self, id: NodeId, other: NodeId) -> Option<RelationshipId> {
        let known = self.known_peer(id, other)?;
        self.inspect(id, |tx| {
            let all = intact(Relationship::load_all(tx));
            all.into_iter()
                .find(|relationship| relationship.tag == known.tag)
                .map(|found| found.id)
        })
    }

    /// What a node has of its relationship with another, if both confirmed it.
    #[must_use]
    pub fn side(&self, id: NodeId, other: NodeId) -> Option<Side> {
        self.side_of(id, &self.known_peer(id, other)?.tag)
    }

    /// Like [`Self::side`], for the relationship with this tag.
    #[must_use]
    pub fn side_of(&self, id: NodeId, tag: &Hash) -> Option<Side> {
        self.inspect(id, |tx| {
            let confirmed = |one: &Relationship| one.tag == *tag && one.state != PeerState::Pending;
            let relationship = intact(Relationship::load_all(tx))
                .into_iter()
                .find(confirmed)?;
            let own = intact(log::load_own(tx, &relationship));
            let their = intact(log::load_peer(tx, &relationship));
            let asks = intact(Ask::load_all(tx)).into_iter();
            Some(Side {
                state: relationship.state,
                own: (own.log, own.next_sequence, own.last_hash),
                theirs: (their.log, their.next_sequence, their.last_hash),
                grants: intact(Grant::load_all_with(tx, relationship.id)),
                asks: asks
                    .filter(|ask| ask.relationship == relationship.id)
                    .collect(),
                shown: intact(view::peer_view(
                    tx,
                    &relationship,
                    &Sessions::default(),
                    &Dialler::default(),
                )),
            })
        })
    }

    /// How far a node has verified another's log, and the newest head of it that it relies on.
    #[must_use]
    pub fn height_of(&self, id: NodeId, other: NodeId) -> (u64, u64, Timestamp) {
        let Some(relationship) = self.relationship_with(id, other) else {
            return Default::default();
        };
        self.inspect(id, |tx| {
            let relationship = intact(Relationship::load(tx, relationship));
            let their = intact(log::load_peer(tx, &relationship));
            let (sequence, at) = their
                .head
                .map(|head| (head.sequence, head.at))
                .unwrap_or_default();
            (their.next_sequence, sequence, at)
        })
    }

    /// When the head that a node relies on from this peer was signed.
    #[must_use]
    pub fn last_head_time(&self, id: NodeId, petname: &str) -> Option<Timestamp> {
        self.inspect(id, |tx| {
            let relationship = Relationship::resolve(tx, petname).ok()?;
            intact(log::load_peer(tx, &relationship))
                .head
                .map(|head| head.at)
        })
    }

    /// Until when a node that hears nothing more may read something that is lent to it.
    #[must_use]
    pub fn readable_until(
        &self,
        id: NodeId,
        grant: GrantId,
        selector: &Selector,
    ) -> Option<Timestamp> {
        self.inspect(id, |tx| {
            let held = intact(Grant::load_all(tx))
                .into_iter()
                .find(|held| held.id == grant && held.ended.is_none())?;
            held.selectors
                .iter()
                .find(|lent| lent.selector == *selector && lent.revoked_at.is_none())?;
            let relationship = intact(Relationship::load(tx, held.relationship));
            let head = intact(log::load_peer(tx, &relationship)).head;
            held.readable_until(head.map(|head| (head.at, head.until)))
        })
    }

    /// How many asks of another are open at a node.
    #[must_use]
    pub fn open_asks(&self, id: NodeId, other: NodeId) -> usize {
        let with = self.relationship_with(id, other);
        let all = self.inspect(id, |tx| intact(Ask::load_all(tx)));
        let open = |ask: &&Ask| Some(ask.relationship) == with && ask.state == AskState::Open;
        all.iter()
            .filter(|ask| ask.direction == AskDirection::In)
            .filter(open)
            .count()
    }

    /// How often the keys of a node's relationships were changed.
    #[must_use]
    pub fn key_changes(&self, id: NodeId) -> u64 {
        let all = self.inspect(id, |tx| intact(Relationship::load_all(tx)));
        all.iter()
            .map(|relationship| u64::from(relationship.hello_generation))
            .sum()
    }

    /// How many rows of a table a node has.
    #[must_use]
    pub fn rows(&self, id: NodeId, table: Table) -> usize {
        self.nodes[id.0]
            .disk
            .rows()
            .keys()
            .filter(|key| Table::from_key(key) == Some(table))
            .count()
    }
}

pub(crate) fn intact<T>(read: Result<T, StoreFault>) -> T {
    read.unwrap_or_else(|fault| panic!("a home that nobody touched does not read: {fault}"))
}
