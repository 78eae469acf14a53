//! How a relationship is created and erased, together with its logs and other rows.

use allod_crypto::{AgreementIdentity, SigningIdentity};

use super::{KeySet, PeerRef, Relationship, ReservedKeys, Side};
use crate::{
    about,
    command::PeerState,
    deadline::{Deadline, PAIRING},
    doubts::Doubts,
    id::{LogId, RelationshipId, RouteId},
    secret::StoredKey,
    store::StoreFault,
    table::Key,
    time::Timestamp,
    tx::Tx,
    wire::{body::Profile, extras::AcceptedTerms, header::Hash},
};

/// What pairing leaves, before there is a row.
pub struct NewRelationship {
    pub side: Side,
    pub petname: String,
    pub their_profile: Profile,
    pub tag: Hash,
    pub my_route: RouteId,
    pub their_route: RouteId,
    pub my_log: LogId,
    pub their_log: LogId,
    pub signing: SigningIdentity,
    pub agreement: AgreementIdentity,
    pub their_verify: [u8; 32],
    pub their_static: [u8; 32],
    pub keys: allod_crypto::KeySchedule,
}

impl Relationship {
    /// Makes the rows of a pending relationship.
    pub fn create(tx: &mut Tx<'_>, new: NewRelationship, pending_until: Timestamp) -> Result<Self, StoreFault> {
        let mut mailbox = [0];
        tx.rng.fill_bytes(&mut mailbox);
        let relationship = Self {
            id: RelationshipId::random(&mut *tx.rng),
            side: new.side,
            state: PeerState::Pending,
            frozen: None,
            petname: new.petname,
            since: tx.wall(),
            pending_until,
            confirmed_here: false,
            confirmed_there: false,
            their_profile: new.their_profile,
            told_profile: None,
            mailbox: mailbox[0] % crate::wire::hint::MAILBOXES,
            tag: new.tag,
            key_sets: vec![KeySet {
                generation: 0,
                my_route: new.my_route,
                their_route: new.their_route,
                psk: StoredKey::keep(&new.keys.session_psk),
            }],
            speaks: 0,
            rekey: None,
            rekeyed_at: tx.wall(),
            my_log: new.my_log,
            their_log: new.their_log,
            signing_seed: StoredKey::from_bytes(&new.signing.to_bytes()),
            static_seed: StoredKey::from_bytes(&new.agreement.to_bytes()),
            their_verify: new.their_verify,
            their_static: new.their_static,
            rekey_key: StoredKey::keep(&new.keys.rekey_key),
            hint_key: StoredKey::keep(&new.keys.hint_key),
            restore_psk: StoredKey::keep(&new.keys.restore_psk),
            reserved_keys: Some(ReservedKeys::of(&new.keys)),
            their_domain: None,
            their_terms: AcceptedTerms::default(),
            pseudonym_key: StoredKey::keep(&allod_crypto::SecretKey::random(&mut *tx.rng)),
            doubts: Doubts::default(),
        };
        relationship.save(tx);
        Deadline::new(relationship.id, PAIRING).set(tx, pending_until, relationship.id);
        relationship.save_hint_key(tx);
        tx.put(&Key::petname(tx.petname_tag(&relationship.petname)), &PeerRef(relationship.id));
        tx.put(&Key::route(new.my_route), &PeerRef(relationship.id));
        let mine = new.keys.chain_of(new.side.role()).to_bytes();
        let theirs = new.keys.chain_of(new.side.role().other()).to_bytes();
        crate::log::create(tx, &relationship, StoredKey::from_bytes(&mine), StoredKey::from_bytes(&theirs));
        Ok(relationship)
    }

    /// Whether we may be paired with nobody: the other side never showed that it has our `Paired`, and nothing else was said in either log. Its
    /// person can have broken off in the moment in which ours confirmed.
    pub(crate) fn may_stand_alone(&self, tx: &Tx<'_>) -> Result<bool, StoreFault> {
        let (own, their) = (crate::log::own(tx, self)?, crate::log::theirs(tx, self)?);
        // Logs that began after a restore have others before them.
        let is_first = own.log == self.my_log && their.log == self.their_log;
        Ok(self.state == PeerState::Paired && is_first && own.acknowledged == 0 && (own.next, their.next) == (2, 2))
    }

    /// Erases a relationship that was never confirmed, or by our side alone.
    pub fn erase(&self, tx: &mut Tx<'_>) -> Result<(), StoreFault> {
        if self.state == PeerState::Paired {
            crate::happening::tell(tx, self, "closed", None, tx.wall());
        }
        tx.delete(&Key::petname(tx.petname_tag(&self.petname)));
        for set in &self.key_sets {
            tx.delete(&Key::route(set.my_route));
        }
        crate::log::erase(tx, self)?;
        about::forget(tx, self.id)?;
        crate::domain::erase(tx, self.id);
        self.forget_hint_keys(tx);
        tx.delete(&Key::waiting(self.id));
        tx.delete(&Key::concerns(self.id));
        tx.delete(&Key::incarnation(self.id));
        tx.delete(&Key::relationship(self.id));
        tx.erased(self.id);
        Ok(())
    }
}
