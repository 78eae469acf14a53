//! Tests against two companies that agree on ids to find out whether they share a customer.
//!
//! Each must be answered as if the other did not exist.

use super::*;
use crate::step::command::{self, AskState, NodeKind, PurgeState};

fn two() -> (Ours, Vec<Peer>) {
    Ours::with(Side::Inviter, &["one", "other"], PeerState::Paired)
}

#[test]
fn a_session_id_that_another_peer_uses_is_welcome_and_both_sessions_work() {
    let (mut ours, mut peers) = two();
    for peer in &mut peers {
        assert!(ours.is_welcome_as(peer, "agreed"));
    }
    for peer in &mut peers {
        assert!(peer.tells(&mut ours, Vec::new()).is_some());
    }
}

#[test]
fn the_hello_of_another_company_is_not_answered_over_a_link_that_a_person_dialled() {
    let (mut ours, mut peers) = two();
    ours.begins_again_with(|tx| {
        let mut one = Relationship::load(tx, peers[0].ours).unwrap();
        one.their_profile.addresses = vec!["/ip4/192.0.2.9/tcp/4001".to_owned()];
        one.save(tx);
    });
    ours.starts_again_as(NodeKind::Person);
    let (link, ..) = ours.calls();
    peers[0].link = link;
    peers[1].link = link;
    assert!(!ours.greeted(&mut peers[1], "passed on"));
    assert!(ours.greeted(&mut peers[0], "its own"));
}

#[test]
fn grants_of_two_peers_with_one_id_are_held_and_purged_apart() {
    let (mut ours, mut peers) = two();
    for (peer, version) in peers.iter_mut().zip([2, 1]) {
        let (body, payload) = granted(id());
        peer.claims(&mut ours, &body, Some(&payload)).unwrap();
        let (body, payload) = cells(vec![cell(peer, 1, 0, version)]);
        peer.claims(&mut ours, &body, Some(&payload)).unwrap();
        assert_eq!(reads(&mut ours, peer), Ok(format!("version {version}")));
    }

    peers[1]
        .claims(
            &mut ours,
            &Body::Revoked(Revoked {
                grant: id(),
                selectors: vec![0],
            }),
            None,
        )
        .unwrap();
    ours.works();
    let purged = ours.sees(|tx| Grant::find(tx, peers[1].ours, id()).unwrap().unwrap().purge);
    assert_eq!(
        purged,
        PurgeState::Confirmed,
        "silence would tell that the id was known"
    );
    assert_eq!(reads(&mut ours, &peers[0]), Ok("version 2".to_owned()));
    assert_eq!(reads(&mut ours, &peers[1]), Err(Code::Revoked));
}

#[test]
fn a_grant_under_the_id_of_one_that_we_gave_to_another_peer_leaves_ours_alone() {
    let (mut ours, mut peers) = two();
    sets(&mut ours, CITY, "Paris");
    let grant = lends(&mut ours, &peers[0], CITY);
    let (body, payload) = granted(grant);
    peers[1].claims(&mut ours, &body, Some(&payload)).unwrap();
    sets(&mut ours, CITY, "Lyon");
    ours.does(command::RevokeGrant {
        grant: grant.to_string(),
    })
    .unwrap();
    let found = ours
        .sees(|tx| [0, 1].map(|peer| Grant::find(tx, peers[peer].ours, grant).unwrap().unwrap()));
    assert_eq!(
        found.each_ref().map(|grant| grant.ended.is_some()),
        [true, false]
    );
    assert!(ours.sees(|tx| tx.has(&Key::field_key(found[1].scoped(), 0, 0)).unwrap()));
}

#[test]
fn asks_of_two_peers_with_one_id_are_both_shown_and_answered_apart() {
    let (mut ours, mut peers) = two();
    sets(&mut ours, CITY, "Paris");
    let agreed = AskId::from_bytes([9; 16]);
    for peer in &mut peers {
        peer.claims(&mut ours, &asked(agreed, "to deliver"), None)
            .unwrap();
    }

    let of = |ours: &mut Ours, peer: &str| {
        let page = Page {
            limit: 100,
            after: None,
        };
        let Ok(Some(asks)) = ours.does(view::ListAsks {
            direction: None,
            only_open: false,
            page,
        }) else {
            panic!("asks")
        };

        asks.items
            .into_iter()
            .find(|ask| ask.peer == peer)
            .expect("it is shown")
    };
    assert_eq!(of(&mut ours, "one").ask, agreed.to_string());

    let ask = of(&mut ours, "other").ask;
    assert_ne!(
        ask,
        agreed.to_string(),
        "the person can name each of the two"
    );

    ours.does(command::AnswerAsk {
        ask,
        only: Vec::new(),
        until: None,
        mode: None,
        lease: None,
        terms: None,
        address: None,
    })
    .unwrap();
    assert_eq!(
        ["one", "other"].map(|peer| of(&mut ours, peer).state),
        [AskState::Open, AskState::Granted]
    );

    let given = ours.sees(|tx| Grant::load_all_with(tx, peers[1].ours).unwrap());
    assert_eq!(
        given[0].to_body().ask,
        Some(agreed),
        "the peer hears the id that it chose"
    );
}

#[test]
fn the_nonce_of_a_read_from_another_peer_is_passed_over_like_any_unknown_one() {
    let (mut ours, mut peers) = two();
    let nonce = reads_live(&mut ours, &mut peers[0], CITY, CITY);
    let (body, payload) = granted(id());
    peers[1].claims(&mut ours, &body, Some(&payload)).unwrap();
    let served = Served {
        grant: id(),
        selector: 0,
        record: None,
        nonce,
        outcome: ServedOutcome::Nothing,
    };
    assert!(
        peers[1]
            .claims(&mut ours, &Body::Served(served), None)
            .is_some()
    );
    assert!(
        ours.replies.is_empty(),
        "the read still waits for its own peer"
    );
}

#[test]
fn what_we_sign_is_the_same_whichever_value_we_lend() {
    let log_after_lending = |city: &str| {
        let (mut ours, peers) = two();
        sets(&mut ours, CITY, city);
        lends_as(&mut ours, &peers[0], CITY, Mode::Once);
        ours.sees(|tx| {
            let relationship = Relationship::load(tx, peers[0].ours).unwrap();
            let own = log::load_own(tx, &relationship).unwrap();
            let own_log = relationship.id.scope(own.log);
            (1..own.next_sequence)
                .map(|sequence| log::load_wire_entry(tx, own_log, sequence).unwrap())
                .collect::<Option<Vec<_>>>()
                .unwrap()
        })
    };

    // Both nodes draw the same random numbers, so only the value differs.
    let mut paris = log_after_lending("Paris");
    let mut lille = log_after_lending("Lille");
    assert_ne!(paris, lille);
    for entry in paris.iter_mut().chain(&mut lille) {
        entry.payload.clear();
    }
    assert_eq!(paris, lille, "headers, signatures and bodies");
}
