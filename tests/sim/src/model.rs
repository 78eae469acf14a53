//! The reference model of who wrote what, who lent it to whom, and who revoked it.
//!
//! Actions report to the model. If a command got no answer, the model looks at the node's home,
//! since only acknowledged commands must have taken effect. Times are the world's, which no node
//! knows. A span runs from a command to its answer.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use allod_protocol::{
    model::{
        id::GrantId,
        path::{FieldPath, Kind, RecordId, RecordPath, Selector},
        postal,
        time::Timestamp,
    },
    peer::relationship::Relationship,
    sharing::reading::parse_pseudonym,
    step::command::{Direction, FieldView, HeldGrantView, Mode, PeerState},
    wire::header::Hash,
};

use crate::{
    disk::SimDisk,
    invariant::{Heights, UNDER_WAY_US},
    network::NodeId,
    node::BEGINNING_MS,
    subjects::SubjectHistory,
    world::World,
};

/// The longest time until both sides know of an end, without faults.
const TOLD_WITHIN: Duration = Duration::from_secs(20);

/// The record of the address that a person may give a peer in place of her home.
pub(crate) fn office() -> RecordPath {
    "address/office".parse().expect("a record")
}

/// From when something was begun to when it was known to be done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub begun_us: u64,
    pub done_us: u64,
}

/// Whether a command was answered, so that its effect must be durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Acknowledged {
    Yes,
    /// The node stopped meanwhile, so the command may or may not have taken effect.
    Perhaps,
}

/// One version of a field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    pub version: u64,
    pub text: String,
    pub begun_us: u64,
    pub done_us: u64,
    /// The owner's wall clock before the write.
    pub wall: Timestamp,
    /// When it was known to be removed.
    pub removed_us: Option<u64>,
}

/// All versions of a field, oldest first.
#[derive(Clone, Debug, Default)]
struct Field {
    versions: Vec<Version>,
    removed: bool,
    /// Versions that its owner lost in a restore. Peers may hold them, and their numbers are
    /// reused.
    lost: Vec<Version>,
}

/// A grant as it was given, and which of its selectors were taken back.
#[derive(Clone, Debug)]
pub struct GrantFacts {
    pub id: GrantId,
    pub owner: NodeId,
    pub peer: NodeId,
    /// The tag of the relationship in which it was given.
    pub tag: Hash,
    pub selectors: Vec<Selector>,
    /// The record that filled its lines of the home address when it was made.
    pub address: RecordPath,
    /// Whether it is the loan of an order, which only its parcel code reads.
    pub is_for_order: bool,
    pub mode: Mode,
    pub not_after: Option<Timestamp>,
    pub lease_us: Option<u64>,
    pub given: Span,
    pub taken: Vec<Option<Span>>,
    /// Its owner lost it in a restore.
    pub lost: bool,
}

impl GrantFacts {
    /// The only field whose values the grant may deliver as `path`.
    #[must_use]
    pub fn source_of(&self, path: &FieldPath) -> FieldPath {
        postal::source_of(&self.address, path)
    }
}

/// A node's home at some time, and what was to be expected of it then.
#[derive(Clone)]
pub struct Backup {
    pub disk: SimDisk,
    fields: BTreeMap<FieldPath, Field>,
    grants: BTreeMap<GrantId, GrantFacts>,
}

/// Everything that should hold.
#[derive(Default)]
pub struct Model {
    /// The people who have chosen an offer, and when their homes were last searched for the grants
    /// that follow.
    pub choosers: BTreeMap<NodeId, u64>,
    fields: BTreeMap<(NodeId, FieldPath), Field>,
    pub grants: BTreeMap<GrantId, GrantFacts>,
    pub heights: Heights,
    /// Records by the pseudonym under which a peer sees them.
    pub pseudonyms: BTreeMap<(NodeId, String), RecordPath>,
    pub(crate) tampered: BTreeSet<NodeId>,
    /// When a node was last restored from a backup.
    pub restored_us: BTreeMap<NodeId, u64>,
    /// Selectors whose end a peer had confirmed before their owner was restored to an earlier time.
    /// No restore revives them.
    pub gone_for_good: BTreeSet<(GrantId, u16)>,
    clock_set: BTreeSet<NodeId>,
    /// How many values a node has read under a grant, by the grant's id as its answers show it.
    handed: BTreeMap<(NodeId, String), u64>,
    /// Whom the records of companies are about.
    pub abouts: SubjectHistory,
    /// The newest version that ever was in its holder's home, by grant.
    pub held_through: BTreeMap<GrantId, u64>,
    /// The newest version that a revocation said was handed over, by grant and selector. No relay
    /// brings a newer one.
    pub said_through: BTreeMap<(GrantId, u16), u64>,
    /// Grants that their holder was told to give back.
    pub given_back: BTreeSet<GrantId>,
    /// Given fields that were seen in each home since its last restore.
    pub gifts: BTreeMap<NodeId, BTreeSet<FieldPath>>,
    /// The system of each company that has one.
    pub connectors: BTreeMap<NodeId, crate::connector::Connector>,
}

impl Model {
    /// Marks a node whose home was rolled back, of which nothing is expected any more.
    pub fn mark_tampered(&mut self, node: NodeId) {
        self.tampered.insert(node);
        self.heights.forget(node);
    }

    /// Whether nothing is expected of a node.
    #[must_use]
    pub fn is_tampered(&self, node: NodeId) -> bool {
        self.tampered.contains(&node)
    }

    /// This node's clock was wrong at some time: no time that it measured is expected to hold.
    pub fn clock_was_set(&mut self, node: NodeId) {
        self.clock_set.insert(node);
    }

    /// Whether a node's clock was always right.
    #[must_use]
    pub fn had_the_right_time(&self, node: NodeId) -> bool {
        !self.clock_set.contains(&node)
    }

    /// Counts the lent values in a command's answer as uses.
    pub fn record_reads(&mut self, node: NodeId, fields: &[FieldView]) {
        for grant in fields.iter().filter_map(|field| field.grant.clone()) {
            *self.handed.entry((node, grant)).or_default() += 1;
        }
    }

    /// Counts each selector of which a download holds a value as one use.
    pub fn record_download(&mut self, node: NodeId, loan: &HeldGrantView) {
        let has_value = |selector: &&Selector| {
            loan.records.iter().any(|(record, fields)| {
                let is_covered = match selector {
                    Selector::Field(path) => path.record == *record,
                    Selector::Column { kind, .. } => {
                        *kind == record.kind && parse_pseudonym(record.id.as_str()).is_some()
                    }
                };
                is_covered && fields.iter().any(|(name, _)| name == selector.field())
            })
        };
        let uses = loan.selectors.iter().filter(has_value).count() as u64;
        *self.handed.entry((node, loan.grant.clone())).or_default() += uses;
    }

    /// How many values a node was handed under a grant.
    #[must_use]
    pub fn delivered_count(&self, node: NodeId, grant: GrantId) -> u64 {
        self.handed
            .get(&(node, grant.to_string()))
            .copied()
            .unwrap_or_default()
    }

    /// Whether some grant ends in these seconds, by clocks that are right.
    #[must_use]
    pub fn is_an_end_near(&self, now_us: u64) -> bool {
        let now = Timestamp::from_millis(BEGINNING_MS + now_us / 1_000);
        let mut ends = self.grants.values().filter_map(|facts| facts.not_after);
        ends.any(|end| now.before(TOLD_WITHIN) <= end && end <= now.after(TOLD_WITHIN))
    }

    /// A node's home is backed up.
    #[must_use]
    pub fn backup(&self, world: &World, node: NodeId) -> Backup {
        let fields = self.fields.iter().filter(|((owner, _), _)| *owner == node);
        Backup {
            disk: world.nodes[node.0].disk.clone(),
            fields: fields
                .map(|((_, path), field)| (path.clone(), field.clone()))
                .collect(),
            grants: self
                .grants
                .iter()
                .filter(|(_, facts)| facts.owner == node && !facts.lost)
                .map(|(id, facts)| (*id, facts.clone()))
                .collect(),
        }
    }

    /// Records a restore, in which a node loses what it wrote, lent and revoked since the backup.
    pub fn record_restore(&mut self, world: &World, node: NodeId, backup: &Backup) {
        self.heights.forget(node);
        if self.is_tampered(node) {
            return;
        }

        let now = Span {
            begun_us: world.now_us,
            done_us: world.now_us,
        };
        self.restored_us.insert(node, world.now_us);
        self.abouts.restored(world, node);
        self.gifts.remove(&node);
        self.said_through.retain(|(grant, _), _| {
            self.grants
                .get(grant)
                .is_none_or(|facts| facts.owner != node)
        });

        for ((_, path), field) in self
            .fields
            .iter_mut()
            .filter(|((owner, _), _)| *owner == node)
        {
            let old = backup.fields.get(path).cloned().unwrap_or_default();
            let same = |one: &Version| {
                old.versions
                    .iter()
                    .any(|other| (other.version, &other.text) == (one.version, &one.text))
            };
            let mut lost = std::mem::take(&mut field.lost);
            lost.extend(field.versions.iter().filter(|one| !same(one)).cloned());
            *field = Field { lost, ..old };
        }

        self.gone_for_good.retain(|(grant, _)| {
            self.grants
                .get(grant)
                .is_none_or(|facts| facts.peer != node)
        });
        for facts in self.grants.values_mut().filter(|facts| facts.owner == node) {
            let old = backup.grants.get(&facts.id);
            let there = world
                .stored_grants(facts.peer, Direction::Held)
                .into_iter()
                .find(|row| row.id == facts.id);
            for (place, taken) in facts.taken.iter_mut().enumerate() {
                let was = old.and_then(|old| old.taken[place]);
                let ended = there.as_ref().is_some_and(|row| {
                    row.ended.is_some()
                        || row
                            .selectors
                            .get(place)
                            .is_some_and(|lent| lent.revoked_at.is_some())
                });
                if old.is_some()
                    && taken.is_some()
                    && was.is_none()
                    && ended
                    && !self.tampered.contains(&facts.peer)
                {
                    self.gone_for_good
                        .insert((facts.id, u16::try_from(place).expect("selectors are few")));
                }

                *taken = if old.is_some() {
                    was
                } else {
                    taken.or(Some(now))
                };
            }
            facts.lost = old.is_none();
        }
    }

    /// Whether a grant must deliver nothing, because its owner has not resumed it since a restore.
    #[must_use]
    pub fn is_suspended(&self, world: &World, facts: &GrantFacts, at_us: u64) -> bool {
        let since = self
            .restored_us
            .get(&facts.owner)
            .filter(|since| facts.given.done_us <= **since);
        let Some(since) = since.filter(|since| at_us > **since + UNDER_WAY_US) else {
            return false;
        };
        let known = world.known_peer_by_tag(facts.owner, &facts.tag);
        known.is_some_and(|known| known.state == PeerState::Restored) && *since > 0
    }

    /// Whether a field ever had this text.
    #[must_use]
    pub fn ever_had(&self, owner: NodeId, path: &FieldPath, text: &str) -> bool {
        if path.field.is_id() {
            return text == path.record.id.as_str();
        }

        let field = self.fields.get(&(owner, path.clone()));
        field.is_some_and(|field| {
            field
                .versions
                .iter()
                .chain(&field.lost)
                .any(|version| version.text == text)
        })
    }

    /// The field whose text a peer has got as `path`. For a line of the home address, that may be
    /// the office's line.
    #[must_use]
    pub fn source_of_text(&self, owner: NodeId, path: &FieldPath, text: &str) -> FieldPath {
        let at_office = office().field(path.field.clone());
        if postal::is_home_line(path) && self.ever_had(owner, &at_office, text) {
            at_office
        } else {
            path.clone()
        }
    }

    /// The versions of a field that were lost in restores.
    #[must_use]
    pub fn lost(&self, owner: NodeId, path: &FieldPath) -> &[Version] {
        self.fields
            .get(&(owner, path.clone()))
            .map(|field| field.lost.as_slice())
            .unwrap_or_default()
    }

    /// All versions of a field that its owner wrote, as far as it still knows.
    #[must_use]
    pub fn history(&self, owner: NodeId, path: &FieldPath) -> &[Version] {
        self.fields
            .get(&(owner, path.clone()))
            .map(|field| field.versions.as_slice())
            .unwrap_or_default()
    }

    /// The present version of each field that a node ever had; none if it was removed.
    pub fn present(&self, owner: NodeId) -> impl Iterator<Item = (&FieldPath, Option<&Version>)> {
        let own = self
            .fields
            .iter()
            .filter(move |((node, _), _)| *node == owner);
        own.map(|((_, path), field)| {
            let version = if field.removed {
                None
            } else {
                field.versions.last()
            };
            (path, version)
        })
    }

    /// The ids of all records of a kind that a node ever had.
    #[must_use]
    pub fn record_ids(&self, owner: NodeId, kind: &Kind) -> Vec<RecordId> {
        let paths = self
            .fields
            .keys()
            .filter(|(node, path)| *node == owner && path.record.kind == *kind);
        let ids: BTreeSet<RecordId> = paths.map(|(_, path)| path.record.id.clone()).collect();
        ids.into_iter().collect()
    }

    /// Notes how a node's peers know its records, before a restore loses that. A relay may still
    /// deliver their cells.
    pub fn learn_pseudonyms(&mut self, world: &World, owner: NodeId) {
        let paths = self.fields.keys().filter(|(node, _)| *node == owner);
        let records = Vec::from_iter(paths.map(|(_, path)| path.record.clone()));
        let given = self.grants.values().filter(|facts| facts.owner == owner);
        for (peer, tag) in BTreeSet::from_iter(given.map(|facts| (facts.peer, facts.tag))) {
            let Some(known) = world.known_peer_by_tag(owner, &tag) else {
                continue;
            };
            let named = world.pseudonyms(owner, &known.petname, &records);
            self.pseudonyms.extend(
                named
                    .into_iter()
                    .map(|one| (peer, one))
                    .zip(records.iter().cloned()),
            );
        }
    }

    /// A node was told to write a text.
    ///
    /// # Panics
    /// If the command was acknowledged and the home does not say so (I5).
    #[allow(clippy::too_many_arguments)] // The arguments describe one write.
    pub fn record_write(
        &mut self,
        world: &World,
        owner: NodeId,
        path: &FieldPath,
        text: &str,
        span: Span,
        wall: Timestamp,
        acknowledged: Acknowledged,
    ) {
        if self.is_tampered(owner) {
            return;
        }

        let stored = world.stored_value(owner, path);
        let field = self.fields.entry((owner, path.clone())).or_default();
        let last = field.versions.last().map_or(0, |last| last.version);
        match stored {
            Some((found, version)) if found == text && version > last => {
                let Span { begun_us, done_us } = span;
                field.versions.push(Version {
                    version,
                    text: found,
                    begun_us,
                    done_us,
                    wall,
                    removed_us: None,
                });
                field.removed = false;
            }
            Some((found, version)) if found == text => {
                assert_eq!(version, last, "I5: {path} has a version of old")
            }
            other => {
                assert_eq!(
                    acknowledged,
                    Acknowledged::Perhaps,
                    "I5: {path} was acknowledged and is {other:?}"
                );
            }
        }
    }

    /// A node was told to remove a field.
    ///
    /// # Panics
    /// If the command was acknowledged and the home still holds it (I5).
    pub fn record_removal(
        &mut self,
        world: &World,
        owner: NodeId,
        path: &FieldPath,
        acknowledged: Acknowledged,
    ) {
        if self.is_tampered(owner) {
            return;
        }

        let gone = world.stored_value(owner, path).is_none();
        assert!(
            gone || acknowledged == Acknowledged::Perhaps,
            "I5: {path} was removed and is there"
        );

        // A record that is made again is about nobody.
        let now = Span {
            begun_us: world.now_us,
            done_us: world.now_us,
        };
        self.abouts.observe(world, owner, &path.record, now);
        if gone && let Some(field) = self.fields.get_mut(&(owner, path.clone())) {
            field.removed = true;
            for version in field
                .versions
                .iter_mut()
                .filter(|version| version.removed_us.is_none())
            {
                version.removed_us = Some(world.now_us);
            }
        }
    }

    /// Learns of the grants that choices made by themselves, and of those that a device had taken
    /// back.
    pub fn observe_choices(&mut self, world: &World) {
        for (person, begun_us) in self.choosers.clone() {
            let is_new = |row: &allod_protocol::sharing::grant::Grant| {
                self.grants.get(&row.id).is_none_or(|facts| {
                    facts
                        .taken
                        .iter()
                        .zip(&row.selectors)
                        .any(|(known, lent)| known.is_none() && lent.revoked_at.is_some())
                })
            };

            if world
                .stored_grants(person, Direction::Given)
                .iter()
                .any(is_new)
            {
                self.observe_grants(
                    world,
                    person,
                    Span {
                        begun_us,
                        done_us: world.now_us,
                    },
                );
            }
            self.choosers.insert(person, world.now_us);
        }
    }

    /// Updates the model with the grants and revocations in a node's home.
    pub fn observe_grants(&mut self, world: &World, owner: NodeId, span: Span) {
        let peers: BTreeMap<_, _> = world.inspect(owner, |tx| {
            let all = Relationship::load_all(tx).unwrap_or_default();
            let named = |one: Relationship| (one.id, (world.name_of_peer(&one), one.tag));
            all.into_iter().map(named).collect()
        });
        for row in world.stored_grants(owner, Direction::Given) {
            let peer = peers
                .get(&row.relationship)
                .and_then(|(name, tag)| Some((world.named(name)?, *tag)));
            let Some((peer, tag)) = peer else { continue };

            let facts = self.grants.entry(row.id).or_insert_with(|| GrantFacts {
                id: row.id,
                owner,
                peer,
                tag,
                selectors: row
                    .selectors
                    .iter()
                    .map(|lent| lent.selector.clone())
                    .collect(),
                address: row.address_record(),
                is_for_order: row.parcel.is_some(),
                mode: row.mode,
                not_after: row.not_after,
                lease_us: row.lease_ms.map(|lease| lease * 1_000),
                given: span,
                taken: vec![None; row.selectors.len()],
                lost: false,
            });

            for (taken, lent) in facts.taken.iter_mut().zip(&row.selectors) {
                if taken.is_none() && lent.revoked_at.is_some() {
                    *taken = Some(span);
                }
            }
        }
    }
}
