//! The stored relationship between two paired nodes, with the keys that only they share.
//!
//! The states are `Pending -> Paired -> Closed`, plus `Restored` after a restore and `Frozen` for
//! the reasons in [`Freeze`]. A pending relationship grants nothing, and is erased if nobody
//! confirms in time. Closed is final, so meeting again is a new pairing with new keys.

mod keys;
mod live;
mod opening;

use allod_crypto::{AgreementIdentity, Role, Sas, SigningIdentity, VerifyKey, hmac16};
use serde::{Deserialize, Serialize};

use crate::{
    model::{
        address::any_is_public,
        codec::Coded,
        id::{LogId, Pseudonym, RelationshipId, RouteId},
        limits::{CONFIRMED_PENDING_LIFETIME, PENDING_LIFETIME, REKEY_EVERY},
        local_network::Locality,
        lookup::{Lookup, PeerLookup},
        path::RecordPath,
        refusal::Refusal,
        relay::{MailboxAddress, MailboxName, RelayUrl},
        suggest,
        time::Timestamp,
    },
    peer::{
        chosen_labels::ChosenLabels,
        doubts::Doubts,
        fallback_addresses::FallbackAddresses,
        mailboxes::{FormerMailbox, RelationshipMailboxes},
        petname,
        petname::is_valid_petname,
    },
    step::{
        command::PeerState,
        secret::StoredKey,
        store::{StoreFault, StoreResult},
        table::{Key, Table},
        tx::{StepResult, Tx},
    },
    wire::{
        body::Profile,
        doubt::Doubt,
        extras::{AcceptedTerms, CounterList, DomainProof, Extras, LiveKey, MailboxList},
        header::Hash,
    },
};

pub(crate) use self::keys::{HintKeyRow, RekeyStage};
pub use self::keys::{KeySet, RekeyState};
pub(crate) use self::opening::SentOpening;

/// How many peers are searched for a suggestion after a mistyped name. A company has too many to
/// search all.
const SUGGESTION_PEERS_MAX: usize = 1_000;

/// Why a relationship is frozen.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Freeze {
    /// The other side signed two histories.
    Forked,
    /// The other side has seen more of our log than we have, so this home is an older copy.
    WeAreOlder,
    /// Two nodes claim to be the other side.
    Contested,
    /// The same, while our own restore still waited for our person's approval.
    ContestedWhileRestored,
    /// The other side says that a node restored from our backup has taken our place.
    Replaced,
}

/// Our role in the pairing, in a form that can be stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Side {
    /// We showed the invitation.
    Inviter,
    /// We scanned it.
    Scanner,
}

impl Side {
    /// The role of the handshake.
    #[must_use]
    pub fn role(self) -> Role {
        match self {
            Self::Inviter => Role::Inviter,
            Self::Scanner => Role::Scanner,
        }
    }

    /// The side with this role.
    #[must_use]
    pub fn from_role(role: Role) -> Self {
        match role {
            Role::Inviter => Self::Inviter,
            Role::Scanner => Self::Scanner,
        }
    }
}

/// One relationship's row. What changes with every entry is in the rows of its two logs.
#[derive(Debug, Serialize, Deserialize)]
pub struct Relationship {
    /// Our own id for it, which is never sent.
    pub id: RelationshipId,
    /// Our role in the pairing.
    pub side: Side,
    /// Its state.
    pub state: PeerState,
    /// Why it is frozen, if it is.
    pub frozen: Option<Freeze>,
    /// The unique name by which our side calls the peer.
    pub petname: String,
    /// When both sides had confirmed the pairing or, while it is pending, when its handshake
    /// finished.
    pub since: Timestamp,
    /// While pending: when it is erased.
    pub pending_until: Timestamp,
    /// Our person said that the words are the same.
    pub confirmed_here: bool,
    /// Their `Paired` entry was verified, or their card stands for it.
    pub confirmed_there: bool,
    /// The peer's newest profile.
    pub their_profile: Profile,
    /// The profile that we last sent.
    pub announced_profile: Option<Profile>,
    /// The gossip topic for hints that we announce to this peer, chosen at random once.
    pub hint_topic: u8,
    /// The hash of the pairing handshake, which identifies this relationship in every AAD on both
    /// sides.
    #[serde(deserialize_with = "crate::model::codec::array")]
    pub tag: Hash,
    /// One set, or two during a key rotation, oldest first.
    pub key_sets: Vec<KeySet>,
    /// The generation that our hellos use.
    pub hello_generation: u32,
    /// A key rotation in progress.
    pub rekey: Option<RekeyState>,
    /// When the current keys were set.
    pub rekeyed_at: Timestamp,
    /// Our log that the pairing named, to which every cell that we lend is bound. The current log
    /// is in its own row.
    pub my_first_log: LogId,
    /// The peer's log that the pairing named, likewise.
    pub their_first_log: LogId,
    signing_seed: StoredKey,
    static_seed: StoredKey,
    #[serde(deserialize_with = "crate::model::codec::array")]
    their_verify_key: [u8; 32],
    /// The peer's X25519 public key, which is its static key in session handshakes.
    #[serde(deserialize_with = "crate::model::codec::array")]
    pub their_static_key: [u8; 32],
    pub(crate) rekey_key: StoredKey,
    pub(crate) hint_key: StoredKey,
    restore_psk: StoredKey,
    pseudonym_key: StoredKey,
    /// The newest generation's key for relayed messages. A backup has none.
    pub(crate) forward_key: Option<StoredKey>,
    /// The proof in their newest profile, if its signature verifies. Whether the domain lists that
    /// key is checked elsewhere.
    pub their_domain: Option<DomainProof>,
    /// The standard sets of terms that their newest profile accepts.
    pub their_terms: AcceptedTerms,
    /// The doubts of both sides after a restore.
    pub doubts: Doubts,
    /// The peer's addresses beside those in its profile.
    pub fallback_addresses: FallbackAddresses,
    /// Whether a node with the peer's keys lacked entries that the peer had signed. If a node that
    /// has those entries connects next, two nodes exist.
    pub(crate) met_older_copy: bool,
    /// The mailboxes of both sides.
    pub mailboxes: RelationshipMailboxes,
    /// A stranger who chose an offer of ours is dialled only at public IP addresses, whatever their
    /// profile names.
    pub(crate) is_public_only: bool,
    /// Where the peer's private addresses may be dialled.
    pub(crate) locality: Locality,
    /// The forward key of the older of two generations. It goes together with that generation's
    /// psk.
    pub(crate) former_forward_key: Option<StoredKey>,
    /// The seed of our live key and our mailboxes. No backup holds it.
    pub(crate) live_seed: StoredKey,
    /// The live key of the peer's home that we believe.
    pub(crate) their_live: Option<LiveKey>,
    /// The mailboxes of the peer's counter that it has signed, or through which we paired.
    pub(crate) their_counter: Vec<MailboxAddress>,
    /// The mailboxes of the peer's counter that its proven domain lists.
    pub(crate) listed_counter: Vec<MailboxAddress>,
    /// The mailboxes that the peer listed earlier, which still get our recalls.
    pub(crate) their_former_mailboxes: Vec<FormerMailbox>,
    /// The first mailbox of our own counter, as we last announced it.
    pub(crate) announced_counter: Option<MailboxName>,
    /// The relays that have opened our mailbox, so that its loss is noticed.
    pub(crate) opened_relays: Vec<RelayUrl>,
    /// The number from 1000 to 9999 that both sides show for it. After an opening, the customer
    /// learns it from the company's answer.
    pub number: Option<u16>,
    /// Our opening, until the company has answered it. Meanwhile `mailboxes` lists the company's
    /// mailboxes for openings as the peer's.
    pub(crate) opening: Option<Box<SentOpening>>,
}

impl Coded for Relationship {}

/// The result of a pairing, before it is stored.
pub struct NewRelationship {
    /// Our role in the pairing.
    pub side: Side,
    /// The peer's petname, which must be free.
    pub petname: String,
    /// The profile that the peer sent in the handshake.
    pub their_profile: Profile,
    /// The hash of the handshake.
    pub tag: Hash,
    /// The id by which the peer calls us.
    pub my_route: RouteId,
    /// The id by which we call the peer.
    pub their_route: RouteId,
    /// The id of our log.
    pub my_log: LogId,
    /// The id of the peer's log.
    pub their_log: LogId,
    /// Our signing key.
    pub signing: SigningIdentity,
    /// Our static key for sessions.
    pub agreement: AgreementIdentity,
    /// The peer's Ed25519 public key.
    pub their_verify_key: [u8; 32],
    /// The peer's X25519 public key.
    pub their_static_key: [u8; 32],
    /// The keys of generation 0.
    pub keys: allod_crypto::KeySchedule,
}

impl Relationship {
    /// The row of a new pairing, not yet stored.
    pub(crate) fn new_pending(
        tx: &mut Tx<'_>,
        new: &NewRelationship,
        pending_until: Timestamp,
    ) -> Self {
        let [hint_topic] = tx.random_bytes();
        Self {
            id: RelationshipId::random(tx.rng),
            side: new.side,
            state: PeerState::Pending,
            frozen: None,
            petname: new.petname.clone(),
            since: tx.wall(),
            pending_until,
            confirmed_here: false,
            confirmed_there: false,
            their_profile: new.their_profile.clone(),
            announced_profile: None,
            hint_topic: hint_topic % crate::wire::hint::TOPICS,
            tag: new.tag,
            key_sets: vec![KeySet {
                generation: 0,
                my_route: new.my_route,
                their_route: new.their_route,
                psk: StoredKey::from_key(&new.keys.session_psk),
            }],
            hello_generation: 0,
            rekey: None,
            rekeyed_at: tx.wall(),
            my_first_log: new.my_log,
            their_first_log: new.their_log,
            signing_seed: StoredKey::from_bytes(&new.signing.to_bytes()),
            static_seed: StoredKey::from_bytes(&new.agreement.to_bytes()),
            their_verify_key: new.their_verify_key,
            their_static_key: new.their_static_key,
            rekey_key: StoredKey::from_key(&new.keys.rekey_key),
            hint_key: StoredKey::from_key(&new.keys.hint_key),
            restore_psk: StoredKey::from_key(&new.keys.restore_psk),
            forward_key: Some(StoredKey::from_key(&new.keys.forward_key)),
            their_domain: None,
            their_terms: AcceptedTerms::default(),
            pseudonym_key: StoredKey::from_key(&allod_crypto::SecretKey::random(tx.rng)),
            doubts: Doubts::default(),
            fallback_addresses: FallbackAddresses::default(),
            met_older_copy: false,
            mailboxes: RelationshipMailboxes::default(),
            is_public_only: false,
            locality: Locality::Unrestricted,
            former_forward_key: None,
            live_seed: StoredKey::random(tx.rng),
            their_live: None,
            their_counter: Vec::new(),
            listed_counter: Vec::new(),
            their_former_mailboxes: Vec::new(),
            announced_counter: None,
            opened_relays: Vec::new(),
            number: Some(petname::short_number(&new.tag)),
            opening: None,
        }
    }

    /// Records our person's confirmation and the profile that we send. The peer may become paired
    /// before we hear from it, so the row is now kept longer.
    pub(crate) fn confirm(&mut self, tx: &mut Tx<'_>, profile: Profile) {
        self.confirmed_here = true;
        self.announced_profile = Some(profile);
        self.mailboxes.needs_announcing = false;
        self.pending_until = tx.wall().after(CONFIRMED_PENDING_LIFETIME);
        self.save(tx);
    }

    /// Whether the relationship is still pending although the other person's time to confirm is
    /// over.
    pub(crate) fn is_confirmation_overdue(&self, now: Timestamp) -> bool {
        self.state == PeerState::Pending && self.since.after(PENDING_LIFETIME) <= now
    }

    /// Replaces the peer's profile, and what its extras carry: the proof of its domain, the terms
    /// that it accepts, and its mailboxes. The caller saves the row.
    pub(crate) fn set_their_profile(
        &mut self,
        mut profile: Profile,
        extras: &Extras,
        now: Timestamp,
    ) {
        if self.is_public_only {
            // A host name could lead anywhere.
            profile.addresses.retain(|address| {
                address.starts_with("/ip") && any_is_public(std::slice::from_ref(address))
            });
        }
        if profile.addresses != self.their_profile.addresses {
            self.fallback_addresses = FallbackAddresses::default();
        }

        self.their_profile = profile;
        self.their_domain = extras
            .get::<DomainProof>()
            .filter(|proof| proof.is_signed_for(&self.tag, self.side.role().other()));
        self.their_terms = extras.get().unwrap_or_default();
        let MailboxList(mailboxes) = extras.get().unwrap_or_default();
        self.replace_their_mailboxes(mailboxes, now);
        if let Some(CounterList(counter)) = extras.get() {
            self.their_counter = counter;
        }
    }

    /// Whether the company has not answered our opening, and may have destroyed its prekey by this
    /// time.
    pub(crate) fn is_opening_overdue(&self, at: Timestamp) -> bool {
        let opening = self.opening.as_ref();
        opening.is_some_and(|opening| opening.is_overdue(at))
    }

    /// Forgets our opening and the mailboxes that it went to, since the company has shown that it
    /// has the relationship. Returns whether there was one. The caller saves the row.
    pub(crate) fn finish_opening(&mut self) -> bool {
        let had_opening = self.opening.take().is_some();
        if had_opening {
            self.mailboxes.peer_mailboxes.clear();
        }
        had_opening
    }

    /// The number that a company shows in place of the petname of a customer who came without a
    /// name. It is the short number, with `-2` or the like if an earlier customer has it too.
    #[must_use]
    pub fn shown_number(&self) -> Option<String> {
        petname::shown_number(&self.petname, self.number?)
    }

    /// The six words that both sides show if they have kept none from their pairing.
    pub(crate) fn derived_words(&self) -> Vec<String> {
        Sas::from_tag(&self.tag).words().map(str::to_owned).to_vec()
    }

    /// Every address at which the peer may be.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        self.fallback_addresses.all(&self.their_profile.addresses)
    }

    /// Whether any address of the peer is known, or a mailbox that we can use.
    #[must_use]
    pub fn can_be_dialled(&self) -> bool {
        let has_address = !self.their_profile.addresses.is_empty()
            || self.fallback_addresses != FallbackAddresses::default()
            || self.local_address().is_some();
        let has_counter = self
            .listed_counter
            .iter()
            .any(|counter| self.mailboxes.access_to(&counter.relay).is_some());
        has_address || has_counter || self.mailboxes.has_shared_relay()
    }

    /// Whether the peer has met two nodes in our name, and accepts nothing new from either.
    #[must_use]
    pub(crate) fn is_contested_by_peer(&self) -> bool {
        matches!(self.doubts.peer_doubt, Some((Doubt::Contested, _)))
    }

    /// Whether the peer has said that it does not believe our restore yet.
    #[must_use]
    pub(crate) fn is_doubted_by_peer(&self) -> bool {
        self.doubts.objection.is_some()
    }

    /// Whether the engine may append entries of its own accord, such as a notice or the list of the
    /// kinds that it reads. It may unless the relationship is pending or frozen, so also after it
    /// is closed.
    pub(crate) fn may_notify(&self) -> bool {
        self.state != PeerState::Pending && self.frozen.is_none()
    }

    /// Writes the row.
    pub fn save(&self, tx: &mut Tx<'_>) {
        tx.put(&Key::relationship(self.id), self);
        if self.state == PeerState::Closed {
            self.delete_hint_keys(tx);
        }
    }

    /// Deletes the present and the former key of this peer's gossip hints from their table.
    pub(crate) fn delete_hint_keys(&self, tx: &mut Tx<'_>) {
        tx.delete(&Key::hint_key(self.id));
        self.delete_former_hint_key(tx);
    }

    /// Copies the key of this peer's gossip hints to a table of its own, from which the hints' tags
    /// are computed.
    pub(crate) fn save_hint_key(&self, tx: &mut Tx<'_>) {
        tx.put(
            &Key::hint_key(self.id),
            &HintKeyRow {
                key: self.hint_key.duplicate(),
                side: self.side,
            },
        );
    }

    /// Switches to a new key for gossip hints, and keeps the present one as the former key. Hints
    /// are accepted under both, and sent under that of the generation that our hellos use.
    pub(crate) fn change_hint_key(&mut self, tx: &mut Tx<'_>, key: StoredKey) {
        let former = HintKeyRow {
            key: std::mem::replace(&mut self.hint_key, key),
            side: self.side,
        };
        tx.put(&Key::former_hint_key(self.id), &former);
        self.save_hint_key(tx);
    }

    /// Deletes the older of two hint keys.
    pub(crate) fn delete_former_hint_key(&self, tx: &mut Tx<'_>) {
        tx.delete(&Key::former_hint_key(self.id));
    }

    /// The key for the gossip hints that we send. During a key rotation, it is the former key until
    /// our hellos use the new generation, since the peer may not have the new key yet.
    pub(crate) fn outgoing_hint_key(&self, tx: &Tx<'_>) -> StoreResult<allod_crypto::SecretKey> {
        let uses_newest = self
            .key_sets
            .iter()
            .all(|set| set.generation <= self.hello_generation);
        if !uses_newest
            && let Some(former) = tx.get::<HintKeyRow>(&Key::former_hint_key(self.id))?
        {
            return Ok(former.key.key());
        }
        Ok(self.hint_key())
    }

    /// A page of the hint keys of all relationships that are not closed: one each, and two while
    /// keys change.
    pub(crate) fn scan_hint_keys(
        tx: &Tx<'_>,
        after: Option<RelationshipId>,
        limit: usize,
    ) -> StoreResult<Vec<(RelationshipId, HintKeyRow)>> {
        let after = after.map(Key::hint_key);
        let rows = tx.scan(&Key::table(Table::HintKeys), after.as_ref(), limit)?;
        Ok(rows
            .into_iter()
            .map(|(key, row)| (key.relationship_id(), row))
            .collect())
    }

    /// Reads the row of an id that is known to exist.
    ///
    /// # Errors
    /// [`StoreFault::Damaged`] if it does not.
    pub fn load(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Self> {
        Self::find(tx, id)?.ok_or_else(|| StoreFault::damaged("a relationship is missing"))
    }

    /// Reads the row of an id, if there is one.
    pub fn find(tx: &Tx<'_>, id: RelationshipId) -> StoreResult<Option<Self>> {
        tx.get(&Key::relationship(id))
    }

    /// Finds the relationship, if there is an id.
    pub(crate) fn find_optional(
        tx: &Tx<'_>,
        id: Option<RelationshipId>,
    ) -> StoreResult<Option<Self>> {
        match id {
            Some(id) => Self::find(tx, id),
            None => Ok(None),
        }
    }

    /// The relationship of a petname, of an account, or of an id or its beginning, in any state.
    ///
    /// # Errors
    /// If no relationship has this name, or several ids begin with it.
    pub fn resolve(tx: &Tx<'_>, petname: &str) -> StepResult<Self> {
        match tx.get(&Key::petname(tx.petname_tag(petname)))? {
            Some(PeerRef(id)) => Ok(Self::load(tx, id)?),
            None => Self::resolve_label_or_id(tx, petname),
        }
    }

    /// The relationship with this id, or the one that [`Self::resolve`] finds for a text.
    ///
    /// # Errors
    /// If there is none, or a text fits several.
    pub fn look_up(tx: &Tx<'_>, peer: &PeerLookup) -> StepResult<Self> {
        match peer {
            Lookup::Id(id) => Self::find(tx, *id)?.ok_or_else(|| {
                let name = id.to_string();
                let nearest = String::new();
                Refusal::NoPeer { name, nearest }.into()
            }),
            Lookup::Text(name) => Self::resolve(tx, name),
        }
    }

    /// Like [`Self::look_up`], but refuses unless the relationship allows lending and asking.
    pub fn look_up_paired(tx: &Tx<'_>, peer: &PeerLookup) -> StepResult<Self> {
        Self::look_up(tx, peer)?.require_paired(peer.to_string())
    }

    /// The relationships whose ids start with this text.
    pub(crate) fn find_by_id_prefix(tx: &Tx<'_>, beginning: &str) -> StoreResult<Vec<Self>> {
        let Some(bytes) = RelationshipId::parse_prefix(beginning) else {
            return Ok(Vec::new());
        };
        let rows = tx.scan_values::<Self>(&Key::relationships(&bytes))?;
        Ok(rows
            .into_iter()
            .filter(|row| row.id.to_full_string().starts_with(beginning))
            .collect())
    }

    /// The relationships for which our side chose this label.
    pub(crate) fn find_by_label(tx: &Tx<'_>, label: &str) -> StoreResult<Vec<Self>> {
        ChosenLabels::peers_with_label(tx, label)?
            .into_iter()
            .map(|id| Self::load(tx, id))
            .collect()
    }

    /// Finds a relationship by a label that we chose, or else by the beginning of its id. A label
    /// wins even if it looks like such a beginning. A whole id is never read as a label, since a
    /// customer may have chosen their account.
    fn resolve_label_or_id(tx: &Tx<'_>, name: &str) -> StepResult<Self> {
        let is_whole_id = RelationshipId::parse(name).is_some();
        let mut candidates = if is_whole_id {
            Vec::new()
        } else {
            Self::find_by_label(tx, name)?
        };
        if candidates.is_empty() {
            candidates = Self::find_by_id_prefix(tx, name)?;
        }

        if candidates.len() > 1 {
            let ids = candidates
                .iter()
                .map(|candidate| candidate.id.to_full_string());
            return Err(Refusal::ambiguous(name, ids).into());
        }
        match candidates.pop() {
            Some(relationship) => Ok(relationship),
            None => Err(Self::no_peer_refusal(tx, name)?.into()),
        }
    }

    /// The refusal for an unknown name, with a similar petname as a suggestion.
    fn no_peer_refusal(tx: &Tx<'_>, name: &str) -> StoreResult<Refusal> {
        let peers = Self::load_page(tx, None, SUGGESTION_PEERS_MAX)?;
        let petnames = peers.iter().map(|peer| peer.petname.as_str());
        Ok(Refusal::NoPeer {
            name: name.to_owned(),
            nearest: suggest::nearest_name(name, petnames).unwrap_or_default(),
        })
    }

    /// Like [`Self::resolve`], but refuses unless the relationship allows lending and asking.
    pub fn resolve_paired(tx: &Tx<'_>, petname: &str) -> StepResult<Self> {
        Self::resolve(tx, petname)?.require_paired(petname.to_owned())
    }

    /// Like [`Self::load`], but refuses unless the relationship allows lending and asking.
    pub(crate) fn load_paired(tx: &Tx<'_>, id: RelationshipId) -> StepResult<Self> {
        let relationship = Self::load(tx, id)?;
        let peer = relationship.petname.clone();
        relationship.require_paired(peer)
    }

    /// Refuses unless it allows lending and asking. The refusal calls it `peer`.
    fn require_paired(self, peer: String) -> StepResult<Self> {
        match self.state {
            PeerState::Paired if self.is_contested_by_peer() => {
                Err(Refusal::Contested { peer }.into())
            }
            PeerState::Paired => Ok(self),
            PeerState::Pending => Err(Refusal::PeerPending { peer }.into()),
            PeerState::Closed => Err(Refusal::PeerClosed { peer }.into()),
            PeerState::Frozen => Err(self.frozen_refusal().into()),
            PeerState::Restored => Err(Refusal::PeerRestored { peer }.into()),
        }
    }

    /// The relationship that a route id leads to.
    pub(crate) fn find_by_route(tx: &Tx<'_>, route: RouteId) -> StoreResult<Option<Self>> {
        match tx.get::<PeerRef>(&Key::route(route))? {
            Some(PeerRef(id)) => Self::find(tx, id),
            None => Ok(None),
        }
    }

    /// A page of all relationships.
    pub fn load_page(
        tx: &Tx<'_>,
        after: Option<RelationshipId>,
        limit: usize,
    ) -> StoreResult<Vec<Self>> {
        let after = after.map(Key::relationship);
        let rows = tx.scan(&Key::table(Table::Relationships), after.as_ref(), limit)?;
        Ok(rows.into_iter().map(|(_, row)| row).collect())
    }

    /// All relationships. This is a full scan, meant for listings that a person asked for and never
    /// for handling an entry.
    pub fn load_all(tx: &Tx<'_>) -> StoreResult<Vec<Self>> {
        Self::load_page(tx, None, usize::MAX)
    }

    /// The relationship with one peer, or all of them if none is given.
    pub(crate) fn look_up_or_all(tx: &Tx<'_>, peer: Option<&PeerLookup>) -> StepResult<Vec<Self>> {
        Ok(if let Some(peer) = peer {
            vec![Self::look_up(tx, peer)?]
        } else {
            Self::load_all(tx)?
        })
    }

    /// Gives it another petname.
    ///
    /// # Errors
    /// [`Refusal::BadPetname`] or [`Refusal::PetnameTaken`].
    pub fn rename(&mut self, tx: &mut Tx<'_>, petname: &str) -> StepResult<()> {
        if !is_valid_petname(petname) {
            return Err(Refusal::BadPetname {
                name: petname.to_owned(),
            }
            .into());
        }

        let owner: Option<PeerRef> = tx.get(&Key::petname(tx.petname_tag(petname)))?;
        if owner.is_some_and(|PeerRef(owner)| owner != self.id) {
            return Err(Refusal::PetnameTaken {
                name: petname.to_owned(),
            }
            .into());
        }

        self.set_petname(tx, petname);
        Ok(())
    }

    /// Gives it a petname that is known to be valid and free.
    pub(crate) fn set_petname(&mut self, tx: &mut Tx<'_>, petname: &str) {
        tx.delete(&Key::petname(tx.petname_tag(&self.petname)));
        petname.clone_into(&mut self.petname);
        tx.put(&Key::petname(tx.petname_tag(petname)), &PeerRef(self.id));
        self.save(tx);
    }

    /// Freezes it: nothing more is lent, asked or read, and revoking still works.
    pub fn freeze(&mut self, tx: &mut Tx<'_>, reason: Freeze) {
        if matches!(
            self.state,
            PeerState::Paired | PeerState::Pending | PeerState::Restored
        ) {
            self.state = PeerState::Frozen;
        }
        self.frozen = Some(reason);
        tx.delete(&Key::unconfirmed_restore(self.id));
        self.save(tx);
    }

    /// The refusal for using it while it is frozen.
    pub(crate) fn frozen_refusal(&self) -> Refusal {
        let peer = self.petname.clone();
        match self.frozen {
            Some(Freeze::WeAreOlder) => Refusal::OlderCopy { peer },
            Some(Freeze::Contested | Freeze::ContestedWhileRestored | Freeze::Replaced) => {
                Refusal::Contested { peer }
            }
            Some(Freeze::Forked) | None => Refusal::Forked { peer },
        }
    }

    /// Whether it is frozen because two nodes claim to be the peer. Its entries then wait, and
    /// nothing that it says counts as a confirmation.
    #[must_use]
    pub fn is_contested(&self) -> bool {
        matches!(
            self.frozen,
            Some(Freeze::Contested | Freeze::ContestedWhileRestored)
        )
    }

    /// Whether the peer has gone on with another copy of our home, and no longer accepts our log.
    pub(crate) fn is_superseded(&self) -> bool {
        matches!(self.frozen, Some(Freeze::WeAreOlder | Freeze::Replaced))
    }

    /// Whether values may go to the peer.
    #[must_use]
    pub(crate) fn may_receive_values(&self) -> bool {
        self.state == PeerState::Paired && !self.is_contested_by_peer()
    }

    /// The keys of a generation, if they are currently valid for a session.
    #[must_use]
    pub(crate) fn key_set(&self, generation: u32) -> Option<&KeySet> {
        self.key_sets
            .iter()
            .find(|set| set.generation == generation)
    }

    /// The keys that our hellos use.
    #[must_use]
    pub fn hello_keys(&self) -> &KeySet {
        self.key_set(self.hello_generation)
            .unwrap_or(&self.key_sets[0])
    }

    /// The keys that seal relayed messages, each with its generation, newest first. There are two
    /// during a key rotation.
    pub(crate) fn forward_keys(&self) -> impl Iterator<Item = (u32, allod_crypto::SecretKey)> {
        let keys = self.forward_key.iter().chain(&self.former_forward_key);
        self.key_sets
            .iter()
            .rev()
            .zip(keys)
            .map(|(set, key)| (set.generation, key.key()))
    }

    /// Our signing key.
    #[must_use]
    pub fn signing_identity(&self) -> SigningIdentity {
        SigningIdentity::from_bytes(self.signing_seed.bytes())
    }

    /// Signs bytes with our key in this relationship. `domain` is the label that separates this
    /// kind of signature from others.
    pub(crate) fn sign(&self, tx: &Tx<'_>, domain: &'static str, bytes: &[u8]) -> [u8; 64] {
        tx.sign(self.signing_seed.bytes(), domain, bytes)
    }

    /// Our mailboxes, for a profile.
    pub(crate) fn mailbox_list(&self) -> Option<MailboxList> {
        self.mailboxes.to_mailbox_list(&self.mailbox_seed())
    }

    /// Our static X25519 key for session handshakes.
    #[must_use]
    pub fn agreement_identity(&self) -> AgreementIdentity {
        AgreementIdentity::from_bytes(self.static_seed.bytes())
    }

    /// The key that verifies their signatures.
    #[must_use]
    pub fn their_key(&self) -> VerifyKey {
        VerifyKey::from_bytes(self.their_verify_key)
    }

    /// Our verify key, for checking our own log.
    #[must_use]
    pub fn my_key(&self) -> VerifyKey {
        self.signing_identity().public()
    }

    /// The newest key of gossip hints.
    #[must_use]
    pub fn hint_key(&self) -> allod_crypto::SecretKey {
        self.hint_key.key()
    }

    /// The pre-shared key of the session handshake after a restore.
    pub(crate) fn restore_psk(&self) -> StoredKey {
        self.restore_psk.duplicate()
    }

    /// The pseudonym of one of our records towards this peer.
    #[must_use]
    pub fn pseudonym(&self, record: &RecordPath) -> Pseudonym {
        let kind = record.kind.as_str().as_bytes();
        let id = record.id.as_str().as_bytes();
        Pseudonym::from_bytes(hmac16(
            &self.pseudonym_key.key(),
            &[b"allod/pseudonym/1", kind, b"/", id],
        ))
    }
}

/// A row that points at a relationship.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PeerRef(pub RelationshipId);

impl Coded for PeerRef {}

/// The number of whole thirty-day periods since the pairing. Limits grow with it, such as a peer's
/// budgets and how often it may change keys.
pub(crate) fn periods_since_pairing(tx: &Tx<'_>, relationship: &Relationship) -> u128 {
    tx.wall().since(relationship.since).as_millis() / REKEY_EVERY.as_millis()
}

#[cfg(test)]
mod tests;
