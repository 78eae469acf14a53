//! Creates and erases a relationship, together with its logs and other rows.

use crate::{
    model::time::Timestamp,
    peer::{
        about,
        arrival::Arrival,
        boxes::{self, Boxes},
        chosen::Chosen,
        relationship::{NewRelationship, PeerRef, Relationship},
    },
    step::{
        command::PeerState,
        deadline::{Deadline, PAIRING},
        effect::Serves,
        secret::StoredKey,
        shared,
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
        let mut relationship = Self::pending(tx, &new, pending_until);
        relationship.id = shared::of_this_shard(tx, relationship.id)?;
        relationship.save(tx);
        Deadline::new(relationship.id, PAIRING).set(tx, pending_until, relationship.id);

        relationship.save_hint_key(tx);
        tx.put(
            &Key::petname(tx.petname_tag(&relationship.petname)),
            &PeerRef(relationship.id),
        );
        tx.put(&Key::route(new.my_route), &PeerRef(relationship.id));

        let role = new.side.role();
        let own_chain = StoredKey::from_bytes(&new.keys.chain_of(role).to_bytes());
        let peer_chain = StoredKey::from_bytes(&new.keys.chain_of(role.other()).to_bytes());
        crate::peer::log::create(tx, &relationship, own_chain, peer_chain);
        Ok(relationship)
    }

    /// Replaces its boxes, and opens or closes ours accordingly.
    pub(crate) fn set_boxes(&mut self, tx: &mut Tx<'_>, boxes: Boxes) {
        if boxes == self.boxes {
            return;
        }

        boxes::shift(
            tx,
            &self.box_seed(),
            Serves::Peer(self.id),
            &self.boxes.own,
            &boxes.own,
        );
        if boxes.is_needed && !self.boxes.is_needed {
            tx.put(&Key::boxed(self.id), &PeerRef(self.id));
        }

        self.opened_at
            .retain(|market| boxes.access_to(market).is_some());
        self.boxes = boxes;
        self.save(tx);
    }

    /// Closes the boxes that we had before the live seed.
    pub(crate) fn close_legacy_boxes(&mut self, tx: &mut Tx<'_>) {
        let open = std::mem::take(&mut self.legacy_boxes);
        boxes::shift(
            tx,
            &self.legacy_box_seed(),
            Serves::Peer(self.id),
            &open,
            &[],
        );
        self.save(tx);
    }

    /// Whether only our side may be paired: our `Paired` is unacknowledged, and neither log holds
    /// anything else. The other person may have cancelled just as ours confirmed.
    pub(crate) fn may_stand_alone(&self, tx: &Tx<'_>) -> StoreResult<bool> {
        let own = crate::peer::log::own(tx, self)?;
        let peer_log = crate::peer::log::theirs(tx, self)?;
        // Logs that began after a restore have others before them.
        let are_first_logs = own.log == self.my_log && peer_log.log == self.their_log;
        let have_one_entry_each = own.next == 2 && peer_log.next == 2;
        Ok(self.state == PeerState::Paired
            && are_first_logs
            && own.acknowledged == 0
            && have_one_entry_each)
    }

    /// Erases a relationship that at most one side confirmed.
    pub fn erase(&self, tx: &mut Tx<'_>) -> StoreResult<()> {
        if self.state == PeerState::Paired {
            crate::peer::watch_event::of_peer(tx, self, "closed");
        }

        tx.delete(&Key::petname(tx.petname_tag(&self.petname)));
        for set in &self.key_sets {
            tx.delete(&Key::route(set.my_route));
        }

        crate::peer::log::erase(tx, self)?;
        about::forget(tx, self.id)?;
        Chosen::default().save(tx, self.id)?;
        crate::peer::domain::erase(tx, self.id);
        crate::peer::restore_key::erase(tx, self.id);
        self.forget_hint_keys(tx);
        tx.delete(&Key::waiting(self.id));
        if self.boxes.is_needed {
            boxes::shift(
                tx,
                &self.box_seed(),
                Serves::Peer(self.id),
                &self.boxes.own,
                &[],
            );
            boxes::shift(
                tx,
                &self.legacy_box_seed(),
                Serves::Peer(self.id),
                &self.legacy_boxes,
                &[],
            );
            tx.delete(&Key::boxed(self.id));
            tx.delete(&Key::postings(self.id));
        }

        Arrival::erase(tx, self.id)?;
        tx.delete(&Key::concerns(self.id));
        tx.delete(&Key::budgets(self.id));
        tx.delete(&Key::denied(self.id));
        tx.delete(&Key::sweeps(self.id));
        tx.delete(&Key::recalls(self.id));
        tx.delete(&Key::counter_boxes(self.id));
        tx.delete(&Key::incarnation(self.id));
        tx.delete(&Key::device(self.id));
        tx.delete(&Key::thread(self.id));
        tx.delete(&Key::relationship(self.id));
        tx.erased(self.id);
        Ok(())
    }
}
