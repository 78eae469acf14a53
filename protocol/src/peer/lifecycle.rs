//! Creates and erases a relationship, together with its logs and other rows.

use crate::{
    model::{id::RelationshipId, time::Timestamp},
    peer::{
        arrival::Arrival,
        chosen_labels::ChosenLabels,
        mailboxes::{self, RelationshipMailboxes},
        relationship::{NewRelationship, PeerRef, Relationship},
        subject,
    },
    step::{
        command::{EventKind, PeerState},
        deadline::{Deadline, PAIRING},
        effect::{Effect, MailboxAudience, RelayAction},
        secret::StoredKey,
        store::StoreResult,
        table::Key,
        tx::Tx,
    },
};

impl Relationship {
    /// Makes the rows of a pending relationship.
    pub fn create(
        tx: &mut Tx<'_>,
        new: NewRelationship,
        pending_until: Timestamp,
    ) -> StoreResult<Self> {
        Self::create_with_id(tx, new, pending_until, None)
    }

    /// Like [`Self::create`]. `id` is one that a check-in has chosen, or `None` for a random one.
    pub(crate) fn create_with_id(
        tx: &mut Tx<'_>,
        new: NewRelationship,
        pending_until: Timestamp,
        id: Option<RelationshipId>,
    ) -> StoreResult<Self> {
        let mut relationship = Self::new_pending(tx, &new, pending_until);
        relationship.id = id.unwrap_or(relationship.id);
        relationship.save(tx);
        Deadline::new(relationship.id, PAIRING).schedule(tx, pending_until, relationship.id);

        relationship.save_hint_key(tx);
        tx.put(
            &Key::petname(tx.petname_tag(&relationship.petname)),
            &PeerRef(relationship.id),
        );
        tx.put(&Key::route(new.my_route), &PeerRef(relationship.id));

        let role = new.side.role();
        let own_chain = StoredKey::from_bytes(&new.keys.chain_of(role).to_bytes());
        let peer_chain = StoredKey::from_bytes(&new.keys.chain_of(role.other()).to_bytes());
        crate::peer::log::create_both(tx, &relationship, own_chain, peer_chain);
        Ok(relationship)
    }

    /// Replaces the relationship's mailboxes and saves it, and has the driver open and close ours
    /// accordingly.
    pub(crate) fn set_mailboxes(&mut self, tx: &mut Tx<'_>, mailboxes: RelationshipMailboxes) {
        if mailboxes == self.mailboxes {
            return;
        }

        mailboxes::move_mailboxes(
            tx,
            &self.mailbox_seed(),
            MailboxAudience::Peer(self.id),
            &self.mailboxes.own_relays,
            &mailboxes.own_relays,
        );
        if mailboxes.is_needed && !self.mailboxes.is_needed {
            tx.put(&Key::peer_with_mailboxes(self.id), &PeerRef(self.id));
        }

        self.opened_relays
            .retain(|relay| mailboxes.access_to(relay).is_some());
        self.mailboxes = mailboxes;
        self.reserve_passes(tx);
        self.save(tx);
    }

    /// Gives a new relationship its first mailboxes. The relays need not be asked whether they are
    /// there, which saves a customer who waits at the counter one round trip.
    pub(crate) fn set_new_mailboxes(&mut self, tx: &mut Tx<'_>, mailboxes: RelationshipMailboxes) {
        let serves = MailboxAudience::Peer(self.id);
        for own in mailboxes::derive_own(&self.mailbox_seed(), serves, &mailboxes.own_relays) {
            tx.push_effect(Effect::Relay(RelayAction::Create(own)));
        }
        self.mailboxes.own_relays.clone_from(&mailboxes.own_relays);
        self.set_mailboxes(tx, mailboxes);
    }

    /// Whether only our side may be paired: our `Paired` is unacknowledged, and neither log holds
    /// anything else. The other person may have cancelled just as ours confirmed.
    pub(crate) fn may_be_one_sided(&self, tx: &Tx<'_>) -> StoreResult<bool> {
        let own = crate::peer::log::load_own(tx, self)?;
        let peer_log = crate::peer::log::load_peer(tx, self)?;
        // Logs that began after a restore have others before them.
        let are_first_logs = own.log == self.my_first_log && peer_log.log == self.their_first_log;
        let have_one_entry_each = own.next_sequence == 2 && peer_log.next_sequence == 2;
        Ok(self.state == PeerState::Paired
            && are_first_logs
            && own.acknowledged == 0
            && have_one_entry_each)
    }

    /// Deletes a relationship and its rows, and closes its mailboxes. It is only for a relationship
    /// that is pending, or that may be paired on our side alone.
    pub fn erase(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if self.state == PeerState::Paired {
            crate::peer::watch_event::emit_for_peer(tx, self, EventKind::Closed);
        }

        tx.delete(&Key::petname(tx.petname_tag(&self.petname)));
        for set in &self.key_sets {
            tx.delete(&Key::route(set.my_route));
        }

        crate::peer::log::erase(tx, self)?;
        subject::clear_subject(tx, self.id)?;
        ChosenLabels::default().save(tx, self.id)?;
        crate::peer::domain::erase(tx, self.id);
        crate::peer::company_key::erase(tx, self.id);
        crate::peer::card_key::erase(tx, self.id);
        crate::peer::restore_key::erase(tx, self.id);
        self.delete_hint_keys(tx);
        tx.delete(&Key::peer_to_dial(self.id));
        if self.mailboxes.is_needed {
            mailboxes::move_mailboxes(
                tx,
                &self.mailbox_seed(),
                MailboxAudience::Peer(self.id),
                &self.mailboxes.own_relays,
                &[],
            );
            self.close_former_mailboxes(tx)?;
            tx.delete(&Key::peer_with_mailboxes(self.id));
            tx.delete(&Key::postings(self.id));
        }

        Arrival::erase(tx, self.id);
        tx.delete(&Key::concerns(self.id));
        tx.delete(&Key::budgets(self.id));
        tx.delete(&Key::sweeps(self.id));
        tx.delete(&Key::awaited_live_key(self.id));
        tx.delete(&Key::recalls(self.id));
        tx.delete(&Key::incarnation(self.id));
        tx.delete(&Key::device(self.id));
        tx.delete(&Key::thread(self.id));
        tx.delete(&Key::relationship(self.id));
        tx.note_erased(self.id);
        Ok(())
    }
}
