//! Tests of two nodes of different releases, before and after the older one is updated.

use allod_crypto::{Role, SigningIdentity};

use super::*;
use crate::{
    dispatch::test_versions::Greeted,
    model::limits::BACKLOG_MAX,
    peer::backlog::Backlog,
    wire::{
        body::{Closed, Profile},
        extras::{
            AcceptedTerms, AskTerms, Clause, DomainProof, Extra, Extras, Speaks, UseNote, UseNotes,
            made_up::{Condition, RELEASE},
        },
        notice::Notice,
    },
};

fn with(body: &Body, extra: &impl Extra) -> Body {
    Body::Unknown {
        kind: body.kind(),
        bytes: Extras::from_option(Some(extra)).append_to(body.encode()),
    }
}

fn update(ours: &mut Ours, peer: &mut Peer, release: u16) {
    RELEASE.set(release);
    ours.starts_again();
    (0..20).for_each(|_| drop(ours.works()));
    ours.greeted_by(peer);
    peer.tells(ours, Vec::new()).unwrap();
}

fn relationship(ours: &mut Ours, peer: &Peer) -> Relationship {
    ours.sees(|tx| Relationship::load(tx, peer.ours).unwrap())
}

/// Our log after its first entry.
fn written(ours: &mut Ours, peer: &Peer) -> Vec<Body> {
    let row = relationship(ours, peer);
    ours.sees(|tx| {
        (2..)
            .map_while(|at| Some(kinds::load_body(tx, &row, row.my_first_log, at).unwrap()?.1))
            .collect()
    })
}

fn problem(ours: &mut Ours) -> Option<&'static str> {
    let Ok(Some(peers)) = ours.does(command::Peers {}) else {
        panic!("peers")
    };
    peers[0].concerns.first().map(|concern| concern.message().0)
}

fn greetings(ours: &Ours) -> Vec<Greeted> {
    let all = [Greeted::Waved, Greeted::Bowed];
    ours.happened
        .iter()
        .filter_map(|(event, _)| all.into_iter().find(|greeted| greeted.event() == *event))
        .collect()
}

fn lends_on_condition(ours: &mut Ours, peer: &mut Peer) {
    let (body, keys) = granted(id());
    peer.claims(ours, &with(&body, &Condition), Some(&keys))
        .unwrap();
    let (body, payload) = cells(vec![cell(peer, 1, 0, 1)]);
    peer.claims(ours, &body, Some(&payload)).unwrap();
    assert_eq!(reads(ours, peer), Err(Code::NoGrant));
}

#[test]
fn a_new_kind_extra_and_case_are_kept_answered_and_acted_upon_once_after_the_update() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    for greeted in [Greeted::Bowed, Greeted::Waved] {
        peer.claims(&mut ours, &Body::Greeted(greeted), None)
            .expect("the connection stays");
    }
    lends_on_condition(&mut ours, &mut peer);
    let too_old = |(sequence, kind)| Body::Notice(Notice::TooOld { sequence, kind });
    update(&mut ours, &mut peer, 0);
    assert_eq!(
        written(&mut ours, &peer),
        [(2, 9_000), (3, 9_000), (4, 7)].map(too_old)
    );
    assert!(greetings(&ours).is_empty());

    update(&mut ours, &mut peer, 1);
    assert_eq!(greetings(&ours), [Greeted::Waved]);
    assert_eq!(reads(&mut ours, &peer).unwrap(), "version 1");
    assert_eq!(
        written(&mut ours, &peer)[3..],
        [Body::Speaks(Body::supported_kinds())]
    );
    assert_eq!(problem(&mut ours), Some("concern-newer"));

    update(&mut ours, &mut peer, 2);
    update(&mut ours, &mut peer, 2);
    assert_eq!(greetings(&ours), [Greeted::Waved, Greeted::Bowed]);
    assert_eq!(problem(&mut ours), None);
}

#[test]
fn a_new_kind_extra_or_case_is_sent_only_once_the_peer_reads_it() {
    let news = [
        (Body::Greeted(Greeted::Waved), Extras::default()),
        (granted(id()).0, Extras::from_option(Some(&Condition))),
        (Body::Greeted(Greeted::Bowed), Extras::default()),
    ];
    let sent = |ours: &mut Ours, peer: &Peer| {
        let row = relationship(ours, peer);
        news.each_ref().map(|(body, extras)| {
            match ours.sees(|tx| log::append_with_extras(tx, &row, body, extras, None)) {
                Err(StepError::Refused(Refusal::PeerTooOld { .. })) => false,
                other => other.map(|_| true).unwrap(),
            }
        })
    };
    RELEASE.set(2);
    let (mut ours, mut peer) = one(PeerState::Paired);
    assert_eq!(
        sent(&mut ours, &peer),
        [true; 3],
        "its first entry says what it reads"
    );

    for (release, expected) in [(0, [false; 3]), (1, [true, true, false]), (2, [true; 3])] {
        RELEASE.set(release);
        let list = Body::Speaks(Body::supported_kinds());
        RELEASE.set(2);
        peer.claims(&mut ours, &list, None).unwrap();
        assert_eq!(sent(&mut ours, &peer), expected);
    }
}

#[test]
fn a_peer_that_claims_to_read_nothing_is_still_revoked() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let grant = lends(&mut ours, &peer, CITY);
    peer.claims(&mut ours, &Body::Speaks(Speaks::default()), None)
        .unwrap();
    ours.does(command::RevokeGrant {
        grant: grant.to_full_string(),
    })
    .unwrap();
    assert!(matches!(
        written(&mut ours, &peer).last(),
        Some(Body::Revoked(_))
    ));
}

#[test]
fn a_revocation_passes_a_newer_version_an_unknown_case_and_an_unknown_odd_extra() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let (body, keys) = granted(id());
    peer.claims(&mut ours, &body, Some(&keys)).unwrap();
    for (kind, bytes) in [
        (2, vec![2, 0, 9]),
        (2, vec![1, 0, 0, 77, 0, 0]),
        (17, vec![1, 0, 77]),
    ] {
        peer.claims(&mut ours, &Body::Unknown { kind, bytes }, None)
            .expect("the connection stays");
    }
    assert_eq!(
        written(&mut ours, &peer).len(),
        2,
        "no notice answers a notice"
    );

    let bytes = [
        Revoked {
            grant: id(),
            selectors: vec![0],
        }
        .encode(),
        vec![99, 1, 0],
    ]
    .concat();

    peer.claims(&mut ours, &Body::Unknown { kind: 10, bytes }, None)
        .unwrap();
    assert_eq!(reads(&mut ours, &peer), Err(Code::Revoked));
}

#[test]
fn what_ended_while_it_was_unreadable_leaves_no_keys_and_does_not_come_back() {
    for end in [
        Some(Body::Revoked(Revoked {
            grant: id(),
            selectors: vec![0],
        })),
        Some(Body::Closed(Closed {})),
        None,
    ] {
        RELEASE.set(0);
        let (mut ours, mut peer) = one(PeerState::Paired);
        lends_on_condition(&mut ours, &mut peer);
        match &end {
            Some(end) => drop(peer.claims(&mut ours, end, None).unwrap()),
            None => drop(ours.does(command::Forget { peer: "one".into() }).unwrap()),
        }
        assert!(ours.sees(|tx| {
            tx.scan_raw(&Key::table(Table::BacklogPayloads), None, 1)
                .unwrap()
                .is_empty()
        }));

        update(&mut ours, &mut peer, 1);
        assert!(
            ours.sees(|tx| Grant::load_open_with(tx, peer.ours).unwrap().is_empty()),
            "{end:?}"
        );
    }
}

#[test]
fn what_turns_out_malformed_or_outdated_after_the_update_is_dropped_alone() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let profile = relationship(&mut ours, &peer).their_profile;
    let named = |name: &str| {
        Body::Profile(Profile {
            name: name.to_owned(),
            ..profile.clone()
        })
    };
    peer.claims(
        &mut ours,
        &with(&granted(id()).0, &Condition),
        Some(b"no keys"),
    )
    .unwrap();

    for body in [
        with(&named("before"), &Condition),
        named("now"),
        Body::Greeted(Greeted::Waved),
    ] {
        peer.claims(&mut ours, &body, None).unwrap();
    }

    update(&mut ours, &mut peer, 1);
    assert!(
        written(&mut ours, &peer).contains(&Body::Notice(Notice::Dropped {
            sequence: 2,
            kind: 7
        }))
    );
    assert_eq!(relationship(&mut ours, &peer).their_profile.name, "now");
    assert_eq!(greetings(&ours), [Greeted::Waved]);
}

#[test]
fn a_flood_of_unreadable_entries_fills_neither_the_backlog_nor_our_log() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let waiting = |ours: &mut Ours, peer: &Peer| {
        ours.sees(|tx| {
            Backlog::load_or_default(tx, peer.ours)
                .unwrap()
                .entries
                .len()
        })
    };
    for _ in 0..BACKLOG_MAX + 3 {
        peer.claims(&mut ours, &Body::Greeted(Greeted::Waved), None)
            .unwrap();
    }
    assert_eq!(
        (waiting(&mut ours, &peer), written(&mut ours, &peer).len()),
        (BACKLOG_MAX, BACKLOG_MAX)
    );

    for _ in 0..3 {
        peer.claims(
            &mut ours,
            &Body::Greeted(Greeted::Waved),
            Some(&vec![0; 400_000]),
        )
        .unwrap();
    }
    assert_eq!(waiting(&mut ours, &peer), 2);
}

#[test]
fn notices_reach_the_person_also_after_the_end() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    ours.does(command::Forget { peer: "one".into() }).unwrap();
    let breach = Notice::Breach {
        touched: Vec::new(),
        since: None,
        text: "A laptop was stolen.".to_owned(),
    };

    for notice in [
        Notice::TooOld {
            sequence: 2,
            kind: 15,
        },
        breach,
    ] {
        peer.claims(&mut ours, &Body::Notice(notice), None).unwrap();
    }
    assert_eq!(
        ours.happened
            .iter()
            .filter(|(event, _)| *event == command::EventKind::Notice)
            .count(),
        2
    );
    assert_eq!(problem(&mut ours), Some("concern-older"));

    peer.claims(&mut ours, &Body::Speaks(Body::supported_kinds()), None)
        .unwrap();
    assert_eq!(problem(&mut ours), None);
}

#[test]
fn a_domain_proof_is_kept_only_if_it_was_signed_for_this_side_of_this_relationship() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let row = relationship(&mut ours, &peer);
    let signer = SigningIdentity::from_bytes(&[3; 32]);
    for (tag, role, kept) in [
        (row.tag, Role::Scanner, true),
        ([0; 32], Role::Scanner, false),
        (row.tag, Role::Inviter, false),
    ] {
        let domain = "shop.example".to_owned();
        let key = signer.public().to_bytes();
        let mut proof = DomainProof {
            domain,
            key,
            until: Timestamp::NEVER,
            signature: Vec::new(),
        };
        proof.signature = signer
            .sign(DomainProof::SIGNATURE_DOMAIN, &proof.statement(&tag, role))
            .to_vec();
        let accepted = AcceptedTerms(vec!["SD-BASE".to_owned()]);
        let profile = with(
            &with(&Body::Profile(row.their_profile.clone()), &proof),
            &accepted,
        );
        peer.claims(&mut ours, &profile, None).unwrap();
        let now = relationship(&mut ours, &peer);
        assert_eq!(
            (now.their_domain, now.their_terms),
            (kept.then_some(proof), accepted)
        );
    }
}

#[test]
fn the_terms_of_an_ask_and_the_notes_of_a_report_are_kept() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let clause = Clause {
        machine: "dpv:Notice".to_owned(),
        sentences: vec![("en".to_owned(), "Tell me.".to_owned())],
    };
    let terms = AskTerms {
        salt: [1; 16],
        clauses: vec![clause],
    };
    peer.claims(
        &mut ours,
        &with(&asked(AskId::from_bytes([9; 16]), ""), &terms),
        None,
    )
    .unwrap();
    assert_eq!(
        ours.sees(|tx| crate::sharing::ask::Ask::load_all(tx)
            .unwrap()
            .remove(0)
            .terms),
        Some(terms)
    );

    sets(&mut ours, CITY, "Paris");
    let grant = lends(&mut ours, &peer, CITY);
    let at = ours.now().wall;
    let line = |grant| UseLine {
        grant,
        selector: 0,
        purpose: Purpose::parse("delivery").unwrap(),
        count: 0,
        from: at,
        to: at,
    };
    let notes = UseNotes(vec![
        UseNote::default(),
        UseNote {
            reason: "order 7".to_owned(),
            kept: true,
        },
    ]);
    peer.claims(
        &mut ours,
        &with(
            &Body::Used(Used {
                lines: vec![line(id()), line(grant)],
            }),
            &notes,
        ),
        None,
    )
    .unwrap();
    let used = ours
        .does(view::ListUses {
            peer: None,
            since: None,
            page: Page::ALL,
        })
        .unwrap()
        .unwrap()
        .items;
    assert_eq!(
        (used[0].reason.as_deref(), used[0].kept),
        (Some("order 7"), true)
    );
}
