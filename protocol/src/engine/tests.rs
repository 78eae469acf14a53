//! Tests of what the engine does automatically, as a user and a peer observe it.

use std::{collections::BTreeSet, time::Duration};

use allod_crypto::Role;
use allod_crypto::pairing::Invitation;

use super::hostile_peer_tests::{CITY, begins_a_change, cell, cells, granted, lends, sets};
use crate::{
    dispatch::kinds::{self, Body},
    engine::fixtures::{Ours, Peer},
    model::{
        address::to_multiaddr,
        id::{GrantId, RelationshipId},
        limits::ADDRESSES_MAX,
        local_network::{LocalNetwork, LocalPlace, Locality, PrivateAddresses},
        path::Path,
        refusal::Code,
    },
    operations::view,
    peer::{
        case::Case,
        log,
        relationship::{PeerRef, Relationship, Side},
    },
    sharing::{delivery, grant::Grant},
    step::{
        command::{self, EventKind, NodeKind, Page, PeerState, PeerView, PurgeState},
        effect::Effect,
        event::Event,
        table::{Key, Table},
    },
    wire::{
        body::{Granted, Profile, Purged, Revoked},
        hint,
    },
};

const DAY: Duration = Duration::from_secs(86_400);

fn with_one(side: Side) -> (Ours, Peer) {
    let (ours, mut peers) = Ours::with(side, &["one"], PeerState::Paired);
    (ours, peers.remove(0))
}

fn can_be_dialled(ours: &mut Ours, peer: &mut Peer) {
    let profile = peer.step(|_, relationship| relationship.their_profile);
    let found = Profile {
        addresses: vec!["/ip4/192.0.2.1/tcp/4001".to_owned()],
        ..profile
    };
    peer.claims(ours, &Body::Profile(found), None).unwrap();
}

fn view(ours: &mut Ours) -> PeerView {
    match ours.does(command::Peer { name: "one".into() }) {
        Ok(Some(view)) => view,
        other => panic!("a peer: {other:?}"),
    }
}

#[test]
fn a_node_that_listens_everywhere_names_addresses_that_others_can_dial() {
    let (mut ours, _) = with_one(Side::Inviter);
    let mut named = |listening: &[&str]| -> Vec<String> {
        let addresses = listening
            .iter()
            .map(|&address| address.to_owned())
            .collect();
        ours.takes(Event::Listening { addresses });
        let Ok(Some((_, text, _))) = ours.does(command::Invite::new(Duration::from_secs(60)))
        else {
            panic!("an invitation");
        };

        Invitation::parse(&text)
            .unwrap()
            .addresses()
            .iter()
            .map(to_multiaddr)
            .collect()
    };

    let [all, itself, outside] =
        ["0.0.0.0", "127.0.0.1", "192.0.2.7"].map(|host| format!("/ip4/{host}/tcp/4001"));
    assert_eq!(named(&[&all, &itself, &outside]), [outside]);
    assert_eq!(named(&[&itself]), [itself], "there is no other");

    let [line, world] = ["fe80::7", "2001:db8::7"].map(|host| format!("/ip6/{host}/tcp/4001"));
    assert_eq!(named(&[&line, &world]), [world]);
    let [first, second] = [7, 8].map(|host| format!("/ip4/192.0.2.{host}/tcp/4001"));
    let quic = "/ip4/192.0.2.7/udp/4001/quic-v1".to_owned();
    let [six, name] =
        ["ip6/2001:db8::7", "dns/shop.example"].map(|host| format!("/{host}/tcp/4001"));
    assert_eq!(
        named(&[&first, &second, &six, &name, &quic]),
        [quic.clone(), first.clone(), second.clone(), six, name]
    );
    assert_eq!(named(&[&first, &second]), [first.clone(), second.clone()]);
    assert_eq!(
        named(&[&first, &second, &quic]),
        [quic, first, second],
        "the first host may be a VPN, and either transport may be blocked"
    );
}

/// Makes the peer connected, with our profile from the pairing.
fn was_told(ours: &mut Ours, peer: &mut Peer) {
    let id = peer.ours;
    ours.begins_again_with(|tx| {
        let mut relationship = Relationship::load(tx, id).unwrap();
        relationship.announced_profile = Some(relationship.their_profile.clone());
        relationship.save(tx);
    });
    ours.greeted_by(peer);
    peer.tells(ours, Vec::new()).unwrap();
}

fn told(ours: &mut Ours, id: RelationshipId) -> Profile {
    ours.sees(|tx| {
        Relationship::load(tx, id)
            .unwrap()
            .announced_profile
            .unwrap()
    })
}

/// Reports our listening addresses and lets them settle. Returns the resulting effects.
fn listens(ours: &mut Ours, addresses: Vec<String>) -> Vec<Effect> {
    ours.takes(Event::Listening { addresses });
    ours.late += Duration::from_secs(1);
    ours.takes(Event::Tick).effects
}

#[test]
fn a_peer_that_is_there_is_told_where_we_are_with_as_many_addresses_as_it_takes() {
    let (mut ours, mut peer) = with_one(Side::Inviter);
    was_told(&mut ours, &mut peer);
    let addresses: Vec<String> = (1..=20)
        .map(|host| format!("/ip4/192.0.2.{host}/tcp/4001"))
        .collect();
    listens(&mut ours, addresses.clone());
    assert_eq!(
        told(&mut ours, peer.ours).addresses,
        &addresses[..ADDRESSES_MAX]
    );
}

#[test]
fn addresses_that_come_and_go_one_by_one_are_told_once_and_none_where_only_this_machine_is_left() {
    let (mut ours, mut peer) = with_one(Side::Inviter);
    was_told(&mut ours, &mut peer);
    let id = peer.ours;
    let written = |ours: &mut Ours| {
        ours.sees(|tx| {
            let relationship = Relationship::load(tx, id).unwrap();
            log::load_own(tx, &relationship).unwrap().next_sequence
        })
    };
    let before = written(&mut ours);
    let [itself, home, train] =
        ["127.0.0.1", "192.0.2.7", "198.51.100.7"].map(|host| format!("/ip4/{host}/tcp/4001"));

    for addresses in [
        vec![itself.clone()],
        vec![itself.clone(), home],
        vec![itself.clone()],
        vec![],
    ] {
        ours.takes(Event::Listening { addresses });
    }

    listens(&mut ours, vec![itself.clone(), train.clone()]);
    assert_eq!(
        (written(&mut ours) - before, told(&mut ours, id).addresses),
        (1, vec![train.clone()])
    );

    listens(&mut ours, vec![itself]);
    assert_eq!(
        (written(&mut ours) - before, told(&mut ours, id).addresses),
        (1, vec![train])
    );
}

#[test]
fn a_node_that_only_its_own_machine_reaches_now_tells_its_name_all_the_same() {
    let (mut ours, mut peer) = with_one(Side::Inviter);
    let [itself, outside] = ["127.0.0.1", "192.0.2.7"].map(|host| format!("/ip4/{host}/tcp/4001"));
    let id = peer.ours;
    let addresses = vec![outside];
    ours.begins_again_with(|tx| {
        let mut relationship = Relationship::load(tx, id).unwrap();
        let before = Profile {
            name: "before".to_owned(),
            addresses,
            ..relationship.their_profile.clone()
        };
        relationship.announced_profile = Some(before);
        relationship.save(tx);
    });
    ours.greeted_by(&mut peer);
    peer.tells(&mut ours, Vec::new()).unwrap();
    listens(&mut ours, vec![itself]);
    let now = told(&mut ours, id);
    assert_eq!(
        (now.name.as_str(), now.addresses),
        ("ours", vec!["/ip4/192.0.2.7/tcp/4001".to_owned()])
    );
}

#[test]
fn a_company_that_starts_where_it_was_calls_nobody_for_it_and_one_that_moved_does() {
    let (mut ours, mut peer) = with_one(Side::Inviter);
    can_be_dialled(&mut ours, &mut peer);
    let [itself, elsewhere] =
        ["127.0.0.1", "192.0.2.9"].map(|host| format!("/ip4/{host}/tcp/4001"));
    let here = ["/ip4/192.0.2.7/udp/4001/quic-v1", "/ip4/192.0.2.7/tcp/4001"]
        .map(str::to_owned)
        .to_vec();
    let id = peer.ours;
    let addresses = here.clone();

    ours.begins_again_with(|tx| {
        let mut relationship = Relationship::load(tx, id).unwrap();
        relationship.announced_profile = Some(Profile {
            addresses,
            ..relationship.their_profile.clone()
        });
        relationship.save(tx);
    });

    let calls = |effects: Vec<Effect>| {
        effects
            .iter()
            .filter(|effect| matches!(effect, Effect::Dial { .. }))
            .count()
    };
    assert_eq!(
        calls(listens(&mut ours, vec![itself])),
        0,
        "its network is not up"
    );

    ours.takes(Event::Listening {
        addresses: here[..1].to_vec(),
    });
    assert_eq!(calls(listens(&mut ours, here)), 0, "it is where it was");
    assert_eq!(calls(listens(&mut ours, vec![elsewhere])), 1);
}

#[test]
fn a_company_that_moved_and_stopped_before_a_peer_heard_of_it_calls_the_peer_after_its_next_start()
{
    let (mut ours, mut peer) = with_one(Side::Inviter);
    can_be_dialled(&mut ours, &mut peer);
    was_told(&mut ours, &mut peer);
    listens(&mut ours, vec!["/ip4/192.0.2.7/tcp/4001".to_owned()]);
    ours.starts_again();
    ours.calls();
}

/// The addresses that our node dials in the next minutes, if nobody answers.
fn calls_in_vain(ours: &mut Ours) -> BTreeSet<String> {
    let mut called = BTreeSet::new();
    for _ in 0..400 {
        ours.late += Duration::from_secs(1);
        for effect in ours.works().effects {
            if let Effect::Dial {
                outbound_id,
                addresses,
                ..
            } = effect
            {
                called.extend(addresses);
                ours.takes(Event::DialFailed { outbound_id });
            }
        }
    }
    called
}

#[test]
fn a_company_calls_all_for_whom_there_is_something_however_many_they_are() {
    for moves in [false, true] {
        let (mut ours, peer) = with_one(Side::Inviter);
        let first = peer.ours;
        ours.begins_again_with(|tx| {
            for number in 0..1_500 {
                let mut relationship = Relationship::load(tx, first).unwrap();
                relationship.id = RelationshipId::random(tx.rng);
                relationship.their_profile.addresses = vec![format!("/ip4/192.0.2.1/tcp/{number}")];
                relationship.announced_profile = Some(relationship.their_profile.clone());
                relationship.save(tx);
                let chain = || crate::step::secret::StoredKey::from_bytes(&[1; 32]);
                crate::peer::log::create_both(tx, &relationship, chain(), chain());
                if !moves {
                    tx.put(
                        &Key::peer_to_dial(relationship.id),
                        &PeerRef(relationship.id),
                    );
                }
            }
        });

        if moves {
            ours.takes(Event::Listening {
                addresses: vec!["/ip4/192.0.2.7/tcp/4001".to_owned()],
            });
        }
        assert_eq!(calls_in_vain(&mut ours).len(), 1_500, "it moves: {moves}");
    }
}

#[test]
fn a_person_calls_whom_it_can_however_many_others_it_has_met() {
    let (mut ours, peer) = with_one(Side::Inviter);
    ours.begins_again_with(|tx| {
        let mut relationship = Relationship::load(tx, peer.ours).unwrap();
        relationship.their_profile.addresses = vec!["/ip4/192.0.2.1/tcp/4001".to_owned()];
        relationship.save(tx);
        for number in 0..1_100u128 {
            // These sort before the dialable peer in the store.
            relationship.id = RelationshipId::from_bytes(number.to_be_bytes());
            relationship.their_profile.addresses.clear();
            relationship.save(tx);
        }
    });
    ours.starts_again_as(NodeKind::Person);
    assert_eq!(calls_in_vain(&mut ours).len(), 1);
}

#[test]
fn each_address_of_a_peer_has_the_first_turn_until_one_leads_to_it() {
    let (mut ours, mut peer) = with_one(Side::Inviter);
    let [private, public] = ["10.0.0.5", "192.0.2.7"].map(|host| format!("/ip4/{host}/tcp/4001"));
    let profile = peer.step(|_, relationship| relationship.their_profile);
    let found = Profile {
        addresses: vec![private.clone(), public.clone()],
        ..profile
    };
    peer.claims(&mut ours, &Body::Profile(found), None).unwrap();
    ours.loses(&peer);
    let mut tried = Vec::new();

    for _ in 0..5 {
        ours.late += Duration::from_secs(600);
        for effect in ours.takes(Event::Tick).effects {
            if let Effect::Dial {
                outbound_id,
                addresses,
                ..
            } = effect
            {
                tried.extend(addresses.into_iter().next());
                ours.takes(Event::DialFailed { outbound_id });
            }
        }
    }
    assert_eq!(
        tried,
        [
            private.clone(),
            private.clone(),
            public.clone(),
            public,
            private
        ]
    );
}

#[test]
fn a_change_of_the_network_ends_the_wait_for_the_next_call() {
    let (mut ours, mut peer) = with_one(Side::Inviter);
    let profile = peer.step(|_, relationship| relationship.their_profile);
    let found = Profile {
        addresses: vec!["/ip4/192.0.2.7/tcp/4001".to_owned()],
        ..profile
    };
    peer.claims(&mut ours, &Body::Profile(found), None).unwrap();
    ours.loses(&peer);
    let calls_after = |ours: &mut Ours, seconds| {
        ours.late += Duration::from_secs(seconds);
        let dial = |effect| {
            if let Effect::Dial { outbound_id, .. } = effect {
                Some(outbound_id)
            } else {
                None
            }
        };
        let outbound_id = ours.takes(Event::Tick).effects.into_iter().find_map(dial);
        outbound_id
            .map(|outbound_id| ours.takes(Event::DialFailed { outbound_id }))
            .is_some()
    };
    assert!((0..10).all(|_| calls_after(&mut ours, 600)));
    assert!(!calls_after(&mut ours, 1));
    ours.takes(Event::NetworkChanged);
    assert!(calls_after(&mut ours, 1));
}

#[test]
fn a_node_subscribes_to_all_hint_topics_or_none_whoever_its_peers_are() {
    for (kind, hint_topics) in [(NodeKind::Company, hint::TOPICS), (NodeKind::Person, 0)] {
        let (mut ours, _) = with_one(Side::Inviter);
        ours.starts_again_as(kind);
        let mut listens_to = Vec::new();
        for event in [
            Event::Listening {
                addresses: vec!["/ip4/192.0.2.1/tcp/4001".to_owned()],
            },
            Event::Tick,
        ] {
            for effect in ours.takes(event).effects {
                if let Effect::Subscribe { topics } = effect {
                    listens_to = topics;
                }
            }
        }
        assert_eq!(listens_to, Vec::from_iter(0..hint_topics));
    }
}

#[test]
fn a_peer_was_last_seen_when_it_left_and_its_lease_counts_from_then() {
    let (mut ours, peer) = with_one(Side::Inviter);
    sets(&mut ours, CITY, "Paris");
    lends(&mut ours, &peer, CITY);
    let met = view(&mut ours).since;
    ours.late = 21 * DAY;
    ours.is_cut_off();
    ours.late = 22 * DAY;
    assert_eq!(view(&mut ours).last_seen, Some(met.after(21 * DAY)));

    ours.does(command::RevokePeer {
        peer: "one".into(),
        selectors: Vec::new(),
    })
    .unwrap();
    let page = Page {
        limit: 9,
        after: None,
    };

    let Ok(Some(grants)) = ours.does(view::ListGrants {
        direction: None,
        peer: None,
        page,
    }) else {
        panic!("grants");
    };
    assert_eq!(grants.items[0].lease_until, Some(met.after(51 * DAY)));
}

#[test]
fn the_lease_that_is_shown_for_a_peer_is_the_first_to_end() {
    let (mut ours, mut peer) = with_one(Side::Inviter);
    let (Body::Granted(long), payload) = granted(GrantId::from_bytes([7; 16])) else {
        panic!("a grant")
    };

    let short = Granted {
        grant: GrantId::from_bytes([8; 16]),
        lease_ms: Some(60_000),
        ..long.clone()
    };
    for grant in [long, short] {
        peer.claims(&mut ours, &Body::Granted(grant), Some(&payload))
            .unwrap();
    }

    let shown = view(&mut ours);
    assert_eq!(
        shown.lease_until,
        Some(shown.since.after(Duration::from_secs(60)))
    );
}

#[test]
fn a_peer_that_is_away_is_hinted_at_once_a_minute_however_much_changes() {
    let (mut ours, peer) = with_one(Side::Inviter);
    sets(&mut ours, CITY, "Paris");
    lends(&mut ours, &peer, CITY);
    ours.is_cut_off();
    let before = ours.hints;
    for minute in 1..4 {
        for number in 0..10 {
            sets(&mut ours, CITY, &format!("{minute} {number}"));
        }
        assert_eq!(ours.hints - before, minute);
        ours.late += Duration::from_secs(60);
    }
}

#[test]
fn a_hint_under_keys_that_were_just_changed_is_followed() {
    let (mut ours, mut peer) = with_one(Side::Scanner);
    can_be_dialled(&mut ours, &mut peer);
    ours.takes(Event::Tick);
    let start = begins_a_change(&mut peer);
    peer.says_entry(&mut ours, start);
    peer.says_entry(&mut ours, start + 1);
    ours.is_cut_off();
    let id = peer.ours;
    let bytes = ours.sees(|tx| {
        let relationship = Relationship::load(tx, id).unwrap();
        assert_eq!(relationship.hello_generation, 1, "the keys are new");
        hint::encode(&relationship.hint_key(), Role::Inviter, tx.wall())
    });
    let step = ours.takes(Event::Hint { topic: 0, bytes });
    assert!(
        step.effects
            .iter()
            .any(|effect| matches!(effect, Effect::Dial { .. }))
    );
}

#[test]
fn whoever_watches_is_told_of_a_fork() {
    let (mut ours, mut peer) = with_one(Side::Inviter);
    let message = peer.knows_more(&mut ours, 1_000);
    peer.says(&mut ours, &message);
    assert_eq!(
        ours.happened.last(),
        Some(&(EventKind::Forked, "one".to_owned()))
    );
}

#[test]
fn after_a_start_a_read_waits_until_all_is_there_that_its_owner_said_meanwhile() {
    let (mut ours, mut peer) = with_one(Side::Inviter);
    can_be_dialled(&mut ours, &mut peer);
    let grant = GrantId::from_bytes([7; 16]);
    let (body, payload) = granted(grant);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    let held = cell(&mut peer, 1, 0, 1);
    let (body, payload) = cells(vec![held]);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    let taken_back = peer.writes(
        &Body::Revoked(Revoked {
            grant,
            selectors: vec![0],
        }),
        None,
    );

    ours.starts_again();
    let paths = vec![Path::Field(CITY.parse().unwrap())];
    ours.does(command::Get::new(paths, Some("one".to_owned())))
        .unwrap();
    ours.greeted_by(&mut peer);
    let message = peer.message(Vec::new());
    peer.says(&mut ours, &message).unwrap();
    assert!(ours.replies.is_empty(), "there is more to come");
    peer.says_entry(&mut ours, taken_back);
    let answers: Vec<_> = ours
        .replies
        .iter()
        .map(|outcome| outcome.as_ref().map(drop).map_err(|no| no.code()))
        .collect();
    assert_eq!(answers, [Err(Code::Revoked)]);
}

#[test]
fn who_forgets_a_peer_in_the_middle_of_a_change_of_keys_hears_that_it_dropped_what_it_held() {
    let (mut ours, mut peer) = with_one(Side::Scanner);
    sets(&mut ours, CITY, "Paris");
    let grant = lends(&mut ours, &peer, CITY);
    ours.greeted_by(&mut peer);
    let start = begins_a_change(&mut peer);
    peer.says_entry(&mut ours, start);
    ours.does(command::Forget { peer: "one".into() }).unwrap();
    peer.says_entry(&mut ours, start + 1);
    let purged = Purged::Selectors {
        grant,
        selectors: vec![0],
    };
    assert!(
        peer.claims(&mut ours, &Body::Purged(purged), None)
            .is_some(),
        "it opens"
    );

    let id = peer.ours;
    let purge = ours.sees(|tx| Grant::find(tx, id, grant).unwrap().unwrap().purge);
    assert_eq!(purge, PurgeState::Confirmed);
}

#[test]
fn each_entry_says_how_far_its_writer_had_the_other_side() {
    let (mut ours, mut peer) = with_one(Side::Inviter);
    for number in 0..3 {
        peer.claims(
            &mut ours,
            &Body::Unknown {
                kind: 999,
                bytes: vec![number],
            },
            None,
        )
        .unwrap();
        sets(&mut ours, CITY, "Paris");
        lends(&mut ours, &peer, CITY);
        let id = peer.ours;

        ours.sees(|tx| {
            let relationship = Relationship::load(tx, id).unwrap();
            let own = log::load_own(tx, &relationship).unwrap();
            let their = log::load_peer(tx, &relationship).unwrap();
            let (signed, _) = kinds::load_body(tx, &relationship, own.log, own.next_sequence - 1)
                .unwrap()
                .unwrap();
            let said = signed.acknowledged;
            assert_eq!(
                (said.log, said.sequence, said.hash),
                (their.log, their.next_sequence - 1, their.last_hash)
            );
            assert!(said.sequence > u64::from(number));
        });
    }
}

#[test]
fn a_value_that_came_and_went_between_a_new_key_and_its_first_row_is_gone_from_old_bytes() {
    let (mut ours, _) = with_one(Side::Inviter);
    let removes = |ours: &mut Ours| {
        ours.does(command::Remove {
            path: CITY.parse().unwrap(),
        })
        .unwrap()
    };
    sets(&mut ours, CITY, "Paris");
    removes(&mut ours);
    let step = ours.works();
    assert!(
        step.effects
            .iter()
            .any(|effect| matches!(effect, Effect::ReplaceVault)),
        "the vault has the new key"
    );

    ours.starts_again();
    sets(&mut ours, CITY, "Lyon");
    let old = ours.sees(|tx| {
        tx.scan_raw(&Key::table(Table::RecordPacks), None, 9)
            .unwrap()
    });
    removes(&mut ours);
    for _ in 0..50 {
        ours.works();
    }

    let opened = ours.sees(|tx| {
        old.iter()
            .filter(|(key, stored)| tx.reseal(key, stored).is_ok())
            .count()
    });
    assert_eq!((old.len(), opened), (1, 0));
}

#[test]
fn what_waits_is_counted_to_a_bound_for_all_together_and_a_column_that_is_not_over_is_not_nothing()
{
    let (mut ours, mut peers) = Ours::with(Side::Inviter, &["one", "other"], PeerState::Paired);
    let one = peers.remove(0);
    let other = peers.remove(0);
    ours.loses(&one);
    ours.loses(&other);
    let due = |ours: &mut Ours, most| {
        ours.sees(|tx| delivery::count_due(tx, &Grant::load_all_open(tx).unwrap(), most).unwrap())
    };
    assert_eq!(due(&mut ours, 9), 0);

    lends(&mut ours, &one, "transaction/*/amount");
    assert_eq!(due(&mut ours, 9), 1);
    sets(&mut ours, CITY, "Paris");
    lends(&mut ours, &one, CITY);
    lends(&mut ours, &other, CITY);
    assert_eq!((due(&mut ours, 9), due(&mut ours, 2)), (3, 2));
}

#[test]
fn a_companys_private_addresses_count_where_it_has_answered_and_a_revocation_tries_that_one() {
    let (mut ours, mut peer) = with_one(Side::Scanner);
    let id = peer.ours;
    let network = LocalNetwork {
        own_address: [192, 168, 1, 20].into(),
        subnet: [192, 168, 1, 0].into(),
        router: Some([2; 6]),
    };
    let [paired, named] = ["2", "1"].map(|host| format!("/ip4/192.168.1.{host}/tcp/4001"));
    let profile = Profile {
        addresses: vec![named.clone()],
        ..peer.step(|_, relationship| relationship.their_profile)
    };
    peer.claims(&mut ours, &Body::Profile(profile), None)
        .unwrap();
    sets(&mut ours, CITY, "Paris");
    lends(&mut ours, &peer, CITY);
    ours.begins_again_with(|tx| {
        let mut relationship = Relationship::load(tx, id).unwrap();
        relationship.locality = Locality::Restricted {
            place: None,
            allows_tunnels: false,
        };
        relationship.save(tx);
    });
    ours.starts_again_as(NodeKind::Person);

    let next_dial = |ours: &mut Ours| {
        ours.late += Duration::from_secs(600);
        for effect in ours.takes(Event::Tick).effects {
            if let Effect::Dial {
                outbound_id,
                addresses,
                private,
            } = effect
            {
                ours.takes(Event::DialFailed { outbound_id });
                return (addresses, private);
            }
        }
        panic!("it dials")
    };
    let only = |network: Option<&LocalNetwork>, address: Option<&String>| PrivateAddresses::Only {
        network: network.cloned(),
        allows_tunnels: false,
        address: address.cloned(),
    };
    assert_eq!(next_dial(&mut ours).1, only(None, None));

    let (link, outbound_id, hello) = ours.calls();
    let place = LocalPlace {
        address: paired.clone(),
        network: network.clone(),
    };
    ours.takes(Event::Located { link, place });
    let bytes = peer.welcomes(&hello);
    ours.takes(Event::Answered { outbound_id, bytes });
    ours.takes(Event::LinkDown { link });
    let routine = (vec![named.clone()], only(Some(&network), None));
    assert_eq!(next_dial(&mut ours), routine);

    let everything = command::RevokePeer {
        peer: peer.name().into(),
        selectors: Vec::new(),
    };
    ours.does(everything).unwrap();
    ours.starts_again_as(NodeKind::Person);
    let revoking = only(Some(&network), Some(&paired));
    assert_eq!(next_dial(&mut ours), (vec![named, paired], revoking));
}

#[test]
fn only_a_peer_that_paired_as_a_person_is_dialled_through_any_tunnel() {
    for (kind, allows_tunnels) in [(NodeKind::Person, true), (NodeKind::Company, false)] {
        let (mut ours, peer) = with_one(Side::Scanner);
        ours.begins_again_with(|tx| {
            let mut relationship = Relationship::load(tx, peer.ours).unwrap();
            relationship.their_profile.kind = kind;
            relationship.set_first_place(None);
            relationship.their_profile.kind = NodeKind::Person;

            let only = PrivateAddresses::Only {
                network: None,
                allows_tunnels,
                address: None,
            };
            let purpose = crate::peer::locality::DialPurpose::Routine;
            assert_eq!(relationship.private_addresses(purpose), only);
        });
    }
}
