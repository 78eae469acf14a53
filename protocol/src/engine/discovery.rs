//! Finds peers on the local network, and lets them find us (`docs/protocol/connections.md` §7.7).
//!
//! A company announces itself to all its customers at once. A person announces herself only to
//! other persons, since she dials her companies anyway. A node that hides its address behind a
//! proxy never announces itself, and browses only for a revocation.

use super::EngineState;
use crate::{
    link::discovery::Urgency,
    model::{
        address::any_may_be_local,
        local_network::{LocalListener, PrivateAddresses},
        sorting::CompactSort,
    },
    operations::view,
    peer::{company_key, relationship::Relationship, relays},
    step::{
        command::{NodeKind, PeerState},
        effect::{DiscoveryAction, Effect},
        store::StoreResult,
        tx::{StepResult, Tx},
    },
    wire::announcement::{Announcement, AnnouncementKey, Audience},
};

impl EngineState {
    /// Answers a browse with a new announcement, if anybody is to find us.
    pub(super) fn announce_listener(
        &self,
        tx: &mut Tx<'_>,
        listener: &LocalListener,
    ) -> StepResult<()> {
        if relays::uses_proxy(tx)? {
            return Ok(());
        }

        let audiences = if self.settings.is_company() {
            let signers = company_key::signers(tx)?;
            signers.into_iter().map(Audience::Customers).collect()
        } else {
            self.persons_to_announce_to(tx)?
        };
        if audiences.is_empty() {
            return Ok(());
        }

        let announcement = Announcement::new(listener, &audiences, tx.wall(), tx.rng);
        tx.push_effect(Effect::Discovery(DiscoveryAction::Announce(announcement)));
        Ok(())
    }

    /// Seeks a peer on the local network after a failed dial, if it may be there.
    pub(super) fn seek_nearby(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
        urgency: Urgency,
    ) -> StepResult<()> {
        if self.dialler.last_problem(peer.id).is_none() || !may_seek(tx, peer)? {
            return Ok(());
        }

        if let Some(key) = self.announcement_key_of(tx, peer)?
            && self.discovery.seek(peer.id, key, urgency, tx.now.running)
        {
            tx.push_effect(Effect::Discovery(DiscoveryAction::Browse));
        }
        Ok(())
    }

    /// Dials whoever we seek that has made this announcement. Any other has no effect.
    pub(super) fn on_announcement(&mut self, tx: &mut Tx<'_>, announcement: &Announcement) {
        self.fetch_announced_cards(tx, announcement);
        for id in self.discovery.on_announcement(announcement, tx.wall()) {
            self.dialler.dial_now(id, tx.now.running);
        }
    }

    /// Dials a peer where it has announced itself, if that is due. Returns whether it did.
    pub(super) fn dial_announced_listener(
        &mut self,
        tx: &mut Tx<'_>,
        peer: &Relationship,
    ) -> StoreResult<bool> {
        let Some(listener) = self.discovery.take_dial(peer.id) else {
            return Ok(false);
        };
        // We may have left it, or chosen a proxy, since we began to seek it.
        if !may_seek(tx, peer)? {
            self.discovery.remove(peer.id);
            return Ok(false);
        }

        let outbound_id = self.new_outbound_id();
        self.dialler.start_dial(outbound_id, peer.id);
        tx.push_effect(Effect::Dial {
            outbound_id,
            addresses: listener.addresses(),
            private: PrivateAddresses::Announced(listener.key_hash),
        });
        Ok(true)
    }

    /// The key of a peer's announcements to us. `None` if it makes none.
    fn announcement_key_of(
        &self,
        tx: &Tx<'_>,
        peer: &Relationship,
    ) -> StoreResult<Option<AnnouncementKey>> {
        Ok(match (self.settings.kind, peer.their_profile.kind) {
            (_, NodeKind::Company) => {
                company_key::proven_fingerprint(tx, peer.id)?.map(AnnouncementKey::of_company)
            }
            (NodeKind::Person, NodeKind::Person) => {
                Some(peer.announcement_key(peer.side.role().other()))
            }
            _ => None,
        })
    }

    /// The persons who may find us. An announcement has room for few, so those who are
    /// not connected come first, and chance decides among them.
    fn persons_to_announce_to(&self, tx: &mut Tx<'_>) -> StoreResult<Vec<Audience>> {
        let mut ranked = Vec::new();
        for peer in Relationship::load_all(tx)? {
            if peer.their_profile.kind == NodeKind::Person && may_meet(tx, &peer)? {
                let rank = (self.sessions.is_connected(peer.id), tx.random_bytes::<4>());
                ranked.push((rank, peer.announcement_key(peer.side.role())));
            }
        }

        ranked.compact_sort_by_key(|(rank, _)| *rank);
        Ok(ranked
            .into_iter()
            .map(|(_, key)| Audience::Person(key))
            .collect())
    }
}

/// Whether a peer may be nearby, and may learn that we are. With a proxy, that is only for a
/// revocation to a peer that we have met in a local network before.
fn may_seek(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    let was_nearby = peer.local_address().is_some();
    if !was_nearby && !any_may_be_local(&peer.addresses()) {
        return Ok(false);
    }

    if relays::uses_proxy(tx)? {
        return Ok(was_nearby && revocation_waits(tx, peer)?);
    }
    may_meet(tx, peer)
}

/// Whether a peer may learn which network we are in. Once the relationship is closed, only a
/// revocation is worth that.
fn may_meet(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    Ok(peer.state != PeerState::Closed || revocation_waits(tx, peer)?)
}

fn revocation_waits(tx: &Tx<'_>, peer: &Relationship) -> StoreResult<bool> {
    Ok(view::undelivered_ends(tx, peer)?.is_some())
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use allod_crypto::SigningIdentity;

    use super::*;
    use crate::{
        engine::{
            fixtures::{Ours, Peer, TestRng},
            hostile_peer_tests::{lends, sets},
        },
        model::{
            codec::Coded,
            local_network::{LocalNetwork, LocalPlace},
            relay::{Proxy, RelayUrl},
        },
        peer::{locality::DialPurpose, relationship::Side},
        step::{command::RevokePeer, event::Event, table::Key},
    };

    const LISTENER: LocalListener = LocalListener {
        host: std::net::IpAddr::V4(std::net::Ipv4Addr::new(192, 168, 1, 9)),
        tcp_port: 4001,
        quic_port: 0,
        key_hash: [7; 16],
    };
    const OLD: &str = "/ip4/192.168.1.2/tcp/4001";

    #[test]
    fn she_dials_a_company_where_it_has_announced_itself_and_nowhere_that_a_stranger_names() {
        let (mut ours, peer) = person_with(NodeKind::Company, OLD);
        let announced_by = |ours: &Ours, signer| {
            let audiences = [Audience::Customers(signer)];
            let now = ours.now().wall;
            Announcement::new(&LISTENER, &audiences, now, &mut TestRng::default())
        };
        let known = ours.sees(|tx| {
            let company = Relationship::load(tx, peer.ours).unwrap();
            let private = company.private_addresses(DialPurpose::Routine);
            (vec![OLD.to_owned()], private)
        });
        assert_eq!(fail_dial(&mut ours), (known.clone(), true));

        let of_another = announced_by(&ours, SigningIdentity::from_bytes(&[2; 32]));
        ours.takes(Event::Announced(of_another));
        assert_eq!(fail_dial(&mut ours).0, known);

        ours.takes(Event::Announced(announced_by(&ours, shop_key())));
        let found = (
            vec!["/ip4/192.168.1.9/tcp/4001".to_owned()],
            PrivateAddresses::Announced([7; 16]),
        );
        let dials = [(); 3].map(|()| fail_dial(&mut ours).0);
        assert_eq!(dials, [found.clone(), found, known]);
    }

    #[test]
    fn she_does_not_browse_for_a_peer_on_the_internet_or_on_her_own_machine() {
        for address in ["/ip4/203.0.113.9/tcp/4001", "/ip4/127.0.0.1/tcp/4001"] {
            let (mut ours, _) = person_with(NodeKind::Company, address);
            assert!(!fail_dial(&mut ours).1, "{address}");
        }
    }

    #[test]
    fn she_announces_herself_to_a_person_until_she_has_left_and_never_to_a_company() {
        let (mut ours, _) = person_with(NodeKind::Company, OLD);
        assert_eq!(answer(&mut ours), None);

        let (mut ours, mut peer) = person_with(NodeKind::Person, OLD);
        let key = peer.step(|_, us| us.announcement_key(us.side.role().other()));
        let made = answer(&mut ours).unwrap();
        assert_eq!(made.open(&key, ours.now().wall), Some(LISTENER));

        ours.begins_again_with(|tx| {
            let mut left = Relationship::load(tx, peer.ours).unwrap();
            left.state = PeerState::Closed;
            left.save(tx);
        });
        ours.starts_again_as(NodeKind::Person);
        assert_eq!(answer(&mut ours), None);
    }

    #[test]
    fn a_node_with_a_proxy_neither_browses_nor_announces() {
        let (mut ours, _) = person_with(NodeKind::Person, OLD);
        choose_proxy(&mut ours);
        assert!(!fail_dial(&mut ours).1);
        assert_eq!(answer(&mut ours), None);
    }

    #[test]
    fn with_a_proxy_only_a_revocation_seeks_a_company_and_only_one_that_was_nearby() {
        let place = LocalPlace {
            address: OLD.to_owned(),
            network: LocalNetwork {
                own_address: [192, 168, 1, 20].into(),
                subnet: [192, 168, 1, 0].into(),
                router: None,
            },
        };
        for (place, is_sought) in [(Some(place), true), (None, false)] {
            let (mut ours, mut peer) = person_with(NodeKind::Company, OLD);
            // `sets` says whom a record is about, which only a company may.
            ours.starts_again_as(NodeKind::Company);
            sets(&mut ours, "contact/me/city", "Paris");
            ours.greeted_by(&mut peer);
            peer.tells(&mut ours, Vec::new()).unwrap();
            lends(&mut ours, &peer, "contact/me/city");
            ours.begins_again_with(|tx| {
                let mut company = Relationship::load(tx, peer.ours).unwrap();
                company.set_first_place(place.as_ref());
                company.save(tx);
            });
            choose_proxy(&mut ours);
            assert!(!fail_dial(&mut ours).1);

            let everything = RevokePeer {
                peer: peer.name().into(),
                selectors: Vec::new(),
            };
            ours.does(everything).unwrap();
            ours.starts_again_as(NodeKind::Person);
            assert_eq!(fail_dial(&mut ours).1, is_sought);
        }
    }

    fn choose_proxy(ours: &mut Ours) {
        #[derive(serde::Serialize, serde::Deserialize)]
        struct Relays(Vec<relays::Relay>);
        impl Coded for Relays {}

        let relay = relays::Relay {
            url: RelayUrl::parse("https://relay.example").unwrap(),
            proxy: Some(Proxy::new("socks5://127.0.0.1:9050")),
            sells: Vec::new(),
            areas: Vec::new(),
        };
        ours.begins_again_with(|tx| tx.put(&Key::meta("relays"), &Relays(vec![relay])));
        ours.starts_again_as(NodeKind::Person);
    }

    fn shop_key() -> SigningIdentity {
        SigningIdentity::from_bytes(&[1; 32])
    }

    /// A person who is not connected to her one peer, of which she knows this address.
    fn person_with(kind: NodeKind, address: &str) -> (Ours, Peer) {
        let (mut ours, mut peers) = Ours::with(Side::Scanner, &["one"], PeerState::Paired);
        let mut peer = peers.remove(0);
        peer.tells(&mut ours, Vec::new()).unwrap();
        ours.begins_again_with(|tx| {
            let mut relationship = Relationship::load(tx, peer.ours).unwrap();
            relationship.their_profile.kind = kind;
            relationship.their_profile.addresses = vec![address.to_owned()];
            relationship.save(tx);
            company_key::remember(tx, peer.ours, shop_key().public().to_bytes()).unwrap();
        });
        ours.starts_again_as(NodeKind::Person);
        (ours, peer)
    }

    /// Lets the next dial fail. Returns where it went, and whether the node browses then.
    fn fail_dial(ours: &mut Ours) -> ((Vec<String>, PrivateAddresses), bool) {
        ours.late += Duration::from_secs(300);
        for effect in ours.takes(Event::Tick).effects {
            if let Effect::Dial {
                outbound_id,
                addresses,
                private,
            } = effect
            {
                let effects = ours.takes(Event::DialFailed { outbound_id }).effects;
                let browses = effects
                    .iter()
                    .any(|effect| matches!(effect, Effect::Discovery(DiscoveryAction::Browse)));
                return ((addresses, private), browses);
            }
        }
        panic!("it dials")
    }

    /// How the node answers a browse.
    fn answer(ours: &mut Ours) -> Option<Announcement> {
        let step = ours.takes(Event::Browsed { listener: LISTENER });
        step.effects.into_iter().find_map(|effect| match effect {
            Effect::Discovery(DiscoveryAction::Announce(announcement)) => Some(announcement),
            _ => None,
        })
    }
}
