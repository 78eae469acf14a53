//! Tests against peers that hold real keys and try to crash our node or to reach another peer's
//! data.

mod claiming;
mod colluding;
mod flooding;
mod lending;
mod recalling;
mod versions;

use std::time::Duration;

use allod_crypto::{Domain, seal};

use crate::{
    dispatch::kinds::{self, Body},
    engine::fixtures::{Ours, Peer},
    exchanges::rekey,
    model::{
        codec::Coded,
        id::{AskId, GrantId, Pseudonym, RelationshipId},
        limits::{ENTRY_MAX_BYTES, EPOCH_MAX, REKEY_EVERY, REKEYS_AHEAD_MAX, TEXT_MAX_BYTES},
        path::{FieldPath, Path},
        purpose::Purpose,
        refusal::{Code, Refusal},
        time::Timestamp,
        value::Value,
    },
    operations::view,
    peer::{
        case::Case,
        log,
        petname::EVERYBODY,
        relationship::{Relationship, Side},
    },
    sharing::{
        agreement,
        cell::{padding, record_key},
        grant::Grant,
    },
    step::{
        command::{self, Input, Lending, Mode, Page, PeerState, SetItem},
        event::Event,
        secret::StoredKey,
        table::{Key, Table},
        tx::StepError,
    },
    wire::{
        body::{
            Answered, AskEnd, Asked, CellContent, CellContext, CellRef, Cells, CellsPayload,
            Granted, KeysChanged, KeysPayload, Read, Revoked, Served, ServedOutcome, ServedPayload,
            UseLine, Used,
        },
        session::SessionAnswer,
    },
};

pub(super) const CITY: &str = "contact/me/city";

fn id() -> GrantId {
    GrantId::from_bytes([7; 16])
}

pub(super) fn granted(id: GrantId) -> (Body, Vec<u8>) {
    let body = Body::Granted(Granted {
        grant: id,
        ask: None,
        selectors: vec![CITY.parse().unwrap()],
        purpose: Purpose::parse("delivery").unwrap(),
        mode: Mode::Follow,
        not_before: Timestamp::from_millis(0),
        not_after: None,
        lease_ms: Some(604_800_000),
        reads_per_hour: 0,
        agreement: agreement::built_in_hash(),
    });
    (
        body,
        KeysPayload {
            keys: vec![[1; 32]],
        }
        .encode(),
    )
}

/// A cell of the city, sealed under a key that repeats the byte `key`.
pub(super) fn cell(peer: &mut Peer, key: u8, epoch: u32, version: u64) -> (CellRef, Vec<u8>) {
    cell_of(peer, id(), (CITY, None), (key, epoch, version))
}

/// A cell of a grant's first selector, sealed under a key that repeats the byte `key`. A column
/// needs a record.
fn cell_of(
    peer: &mut Peer,
    grant: GrantId,
    (selector, record): (&str, Option<Pseudonym>),
    (key, epoch, version): (u8, u32, u64),
) -> (CellRef, Vec<u8>) {
    let sealed = peer.step(|tx, relationship| {
        let selector = selector.parse().unwrap();
        let agreement = agreement::built_in_hash();
        let place = CellContext {
            relationship: &relationship.tag,
            log: relationship.my_first_log,
            grant,
            selector: &selector,
            record,
            epoch,
            version,
            agreement: &agreement,
        };

        let content = CellContent {
            at_s: 1,
            value: Value::text(format!("version {version}")),
        }
        .encode();
        let key = record_key(&StoredKey::from_bytes(&[key; 32]).key(), record);
        seal(
            &key,
            Domain::Cell,
            &place.aad(),
            &content,
            padding(record),
            tx.rng,
        )
    });
    (
        CellRef {
            selector: 0,
            record,
            epoch,
            version,
            gone: false,
        },
        sealed,
    )
}

pub(super) fn cells(all: Vec<(CellRef, Vec<u8>)>) -> (Body, Vec<u8>) {
    let refs = all.iter().map(|(one, _)| one.clone()).collect();
    let cells = all
        .into_iter()
        .filter(|(one, _)| !one.gone)
        .map(|(_, sealed)| sealed.into())
        .collect();
    (
        Body::Cells(Cells {
            grant: id(),
            cells: refs,
        }),
        CellsPayload { cells }.encode(),
    )
}

fn gone(version: u64) -> (CellRef, Vec<u8>) {
    (
        CellRef {
            selector: 0,
            record: None,
            epoch: 0,
            version,
            gone: true,
        },
        Vec::new(),
    )
}

fn reads(ours: &mut Ours, peer: &Peer) -> Result<String, Code> {
    let paths = vec![Path::Field(CITY.parse().unwrap())];
    match ours.does(command::Get::new(paths, Some(peer.name().to_owned()))) {
        Ok(Some(views)) => Ok(views[0].value.to_string()),
        Ok(other) => panic!("{other:?}"),
        Err(refusal) => Err(refusal.code()),
    }
}

pub(super) fn sets(ours: &mut Ours, path: &str, text: &str) {
    let path: FieldPath = path.parse().unwrap();
    let items = vec![SetItem {
        path,
        explicit_type: None,
        schema_type: None,
        input: Input::Typed(Value::text(text)),
    }];
    let about = items
        .iter()
        .map(|item| (item.path.record.clone(), EVERYBODY.to_owned()))
        .collect();
    ours.does(command::Set { items, about }).unwrap();
}

pub(super) fn lends(ours: &mut Ours, peer: &Peer, selector: &str) -> GrantId {
    lends_as(ours, peer, selector, Mode::Follow)
}

fn lends_as(ours: &mut Ours, peer: &Peer, selector: &str, mode: Mode) -> GrantId {
    let lending = Lending {
        peer: peer.name().into(),
        selectors: vec![selector.parse().unwrap()],
        purpose: Purpose::parse("delivery").unwrap(),
        until: None,
        mode,
        terms: None,
    };

    ours.does(command::Grant {
        lending,
        lease: None,
        address: None,
    })
    .unwrap();
    let id = peer.ours;
    let lent = |grant: &Grant| grant.selectors[0].selector == selector.parse().unwrap();
    ours.sees(|tx| {
        Grant::load_open_with(tx, id)
            .unwrap()
            .into_iter()
            .find(lent)
            .unwrap()
            .id
    })
}

fn asked(ask: AskId, reason: &str) -> Body {
    Body::Asked(Asked {
        ask,
        required: vec![CITY.parse().unwrap()],
        optional: Vec::new(),
        purpose: Purpose::parse("delivery").unwrap(),
        reason: reason.to_owned(),
        benefit: String::new(),
        until: None,
        mode: Mode::Follow,
    })
}

/// The peer lends a selector live, and our user reads a field under it. Returns the nonce of the
/// read.
fn reads_live(ours: &mut Ours, peer: &mut Peer, selector: &str, path: &str) -> [u8; 16] {
    let (Body::Granted(granted), _) = granted(id()) else {
        panic!("a grant")
    };

    let selectors = vec![selector.parse().unwrap()];
    let live = Granted {
        selectors,
        mode: Mode::Reference,
        lease_ms: None,
        reads_per_hour: 60,
        ..granted
    };
    peer.claims(ours, &Body::Granted(live), None).unwrap();
    let paths = vec![Path::Field(path.parse().unwrap())];
    ours.does(command::Get::new(paths, Some(peer.name().to_owned())))
        .unwrap();
    last_read(ours, peer)
}

fn last_read(ours: &mut Ours, peer: &Peer) -> [u8; 16] {
    let id = peer.ours;
    ours.sees(|tx| {
        let relationship = Relationship::load(tx, id).unwrap();
        let last = log::load_own(tx, &relationship).unwrap().next_sequence - 1;
        match kinds::load_body(tx, &relationship, relationship.my_first_log, last).unwrap() {
            Some((_, Body::Read(read))) => read.nonce,
            other => panic!("a live read: {other:?}"),
        }
    })
}

fn one(state: PeerState) -> (Ours, Peer) {
    let (ours, mut peers) = Ours::with(Side::Inviter, &["one"], state);
    (ours, peers.remove(0))
}

#[test]
fn an_acknowledgement_of_any_number_is_borne() {
    for state in [PeerState::Paired, PeerState::Pending] {
        for sequence in [u64::MAX, u64::MAX - 1, 1_000] {
            let (mut ours, mut peer) = one(state);
            let mut message = peer.message(Vec::new());
            message.have[0].sequence = sequence;
            if state == PeerState::Paired {
                peer.says(&mut ours, &message)
                    .expect("it is borne without a proof too");
                message = peer.knows_more(&mut ours, sequence);
            }

            peer.says(&mut ours, &message);
            let id = peer.ours;
            let left = ours.sees(|tx| Relationship::find(tx, id).unwrap().map(|row| row.state));

            // An unconfirmed pairing is erased instead of frozen.
            assert_eq!(
                left,
                if state == PeerState::Paired {
                    Some(PeerState::Frozen)
                } else {
                    None
                }
            );
        }
    }
}

#[test]
fn a_stranger_whom_nobody_confirmed_leaves_nothing_in_its_log() {
    let (mut ours, mut peer) = one(PeerState::Pending);
    let rows = ours.memory.0.len();
    let profile = peer.step(|_, relationship| relationship.their_profile);
    let paired = Body::Paired(crate::wire::body::Paired { profile });
    assert!(
        peer.claims(&mut ours, &paired, None).is_some(),
        "that its person confirmed"
    );

    let confirmed = ours.memory.0.len();
    assert!(confirmed > rows);
    assert!(
        peer.claims(
            &mut ours,
            &Body::Unknown {
                kind: 999,
                bytes: vec![1; 4_096]
            },
            None
        )
        .is_none()
    );
    assert_eq!(ours.memory.0.len(), confirmed);
}

#[test]
fn a_key_sent_twice_takes_no_held_cell_with_it() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let (body, payload) = granted(id());
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    let first = cell(&mut peer, 1, 0, 1);
    let (body, payload) = cells(vec![first]);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    assert_eq!(reads(&mut ours, &peer), Ok("version 1".to_owned()));

    let other = KeysPayload {
        keys: vec![[2; 32]],
    }
    .encode();
    let body = Body::Keys(KeysChanged {
        grant: id(),
        keys: vec![(0, 0)],
    });
    peer.claims(&mut ours, &body, Some(&other)).unwrap();
    assert_eq!(reads(&mut ours, &peer), Ok("version 1".to_owned()));
}

#[test]
fn no_key_is_of_an_epoch_after_the_last() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let (body, payload) = granted(id());
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    for (epoch, is_taken) in [(EPOCH_MAX, true), (EPOCH_MAX + 1, false), (u32::MAX, false)] {
        let body = Body::Keys(KeysChanged {
            grant: id(),
            keys: vec![(0, epoch)],
        });
        let met = peer.claims(
            &mut ours,
            &body,
            Some(
                &KeysPayload {
                    keys: vec![[2; 32]],
                }
                .encode(),
            ),
        );
        assert_eq!(met.is_some(), is_taken, "epoch {epoch}");

        if !is_taken {
            break;
        }
    }
}

/// A log has no gaps, so such an entry would block all later ones.
#[test]
fn what_nobody_could_read_is_refused_and_never_written() {
    let (_, mut peer) = one(PeerState::Paired);
    let too_long = "x".repeat(TEXT_MAX_BYTES + 1);
    let answered = Answered {
        ask: AskId::from_bytes([9; 16]),
        end: AskEnd::Declined,
        reason: too_long,
    };
    let (granted, _) = granted(id());
    let too_large = vec![0; ENTRY_MAX_BYTES];

    for (body, payload) in [
        (Body::Answered(answered), None),
        (granted, Some(too_large.as_slice())),
    ] {
        let (met, next) = peer.step(|tx, relationship| {
            let met = log::append(tx, &relationship, &body, payload);
            (met, log::load_own(tx, &relationship).unwrap().next_sequence)
        });
        assert_eq!(
            (met, next),
            (Err(StepError::Refused(Refusal::TooMuchToSay {})), 2),
            "{}",
            body.name()
        );
    }
}

#[test]
fn an_entry_that_cannot_be_read_is_shown_as_that_and_stops_nothing() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let (body, payload) = granted(id());
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();

    // One entry exceeds the limits that readers accept, and the other has an unknown kind.
    ours.wrote(
        &peer,
        &asked(AskId::from_bytes([9; 16]), &"x".repeat(TEXT_MAX_BYTES + 1)),
    );
    peer.claims(
        &mut ours,
        &Body::Unknown {
            kind: 4_242,
            bytes: vec![1],
        },
        None,
    )
    .unwrap();

    let page = Page {
        limit: 100,
        after: None,
    };
    let Ok(Some(entries)) = ours.does(view::ListEntries {
        peer: None,
        since: None,
        page,
    }) else {
        panic!("a log")
    };

    let kinds: Vec<&str> = entries
        .items
        .iter()
        .map(|entry| entry.kind.as_str())
        .collect();
    for kind in ["unreadable kind 5", "unknown kind 4242"] {
        assert!(kinds.contains(&kind), "{kinds:?}");
    }

    for entry in &entries.items {
        let line = entry.summary.0;
        assert!(
            view::message_ids().any(|(known, _)| *known == line),
            "{line} may be missing in a catalogue"
        );
    }
    assert!(matches!(
        ours.does(view::GrantDetail {
            grant: id().to_full_string()
        }),
        Ok(Some((_, _, _)))
    ));

    let Ok(Some(verified)) = ours.does(view::Verify { peer: None }) else {
        panic!("it is verified")
    };
    assert!(verified.ok, "{:?}", verified.gaps);
}

#[test]
fn a_cell_after_its_own_end_in_one_entry_is_not_kept_without_its_key() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let (body, payload) = granted(id());
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    let first = cell(&mut peer, 1, 0, 1);
    let last = cell(&mut peer, 1, 0, 2);
    let (body, payload) = cells(vec![first, gone(1), last]);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    assert_eq!(reads(&mut ours, &peer), Err(Code::NotFound));
}

#[test]
fn a_cell_of_an_older_epoch_after_a_newer_one_is_not_kept_without_its_key() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let (body, payload) = granted(id());
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    let body = Body::Keys(KeysChanged {
        grant: id(),
        keys: vec![(0, 1)],
    });
    peer.claims(
        &mut ours,
        &body,
        Some(
            &KeysPayload {
                keys: vec![[2; 32]],
            }
            .encode(),
        ),
    )
    .unwrap();

    let all = vec![
        cell(&mut peer, 1, 0, 1),
        cell(&mut peer, 2, 1, 2),
        cell(&mut peer, 1, 0, 3),
    ];
    let (body, payload) = cells(all);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    assert_eq!(reads(&mut ours, &peer), Ok("version 2".to_owned()));
}

/// Makes the inviting peer start a key rotation, as if thirty days had passed. Returns the entry's
/// sequence.
pub(super) fn begins_a_change(peer: &mut Peer) -> u64 {
    peer.step(|tx, mut relationship| {
        relationship.rekeyed_at = Timestamp::from_millis(0);
        rekey::start_if_due(tx, &mut relationship).unwrap();
        log::load_own(tx, &relationship).unwrap().next_sequence - 1
    })
}

/// The next sequence of our log to a peer, our key generation, and whether a rotation is in
/// progress.
fn change(ours: &mut Ours, id: RelationshipId) -> (u64, u32, bool) {
    ours.sees(|tx| {
        let relationship = Relationship::load(tx, id).unwrap();
        (
            log::load_own(tx, &relationship).unwrap().next_sequence,
            relationship.hello_generation,
            relationship.rekey.is_some(),
        )
    })
}

#[test]
fn a_change_of_keys_that_comes_too_early_waits_for_its_time_and_keeps_nothing_up() {
    let (mut ours, mut peers) = Ours::with(Side::Scanner, &["one"], PeerState::Paired);
    let mut peer = peers.remove(0);
    let most = u32::try_from(REKEYS_AHEAD_MAX).unwrap();
    for _ in 0..most {
        let start = begins_a_change(&mut peer);
        peer.says_entry(&mut ours, start);
        peer.says_entry(&mut ours, start + 1);
    }
    let (written, speaks, under_way) = change(&mut ours, peer.ours);
    assert_eq!((speaks, under_way), (most, false));
    let start = begins_a_change(&mut peer);
    peer.says_entry(&mut ours, start);
    assert_eq!(
        change(&mut ours, peer.ours),
        (written, most, true),
        "it is noted, and no word is said"
    );
    peer.claims(
        &mut ours,
        &asked(AskId::from_bytes([9; 16]), "to deliver"),
        None,
    )
    .unwrap();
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
    assert_eq!(asks.items.len(), 1, "what follows is heard");

    ours.late = REKEY_EVERY - Duration::from_secs(7_200);
    ours.takes(Event::Tick);
    assert_eq!(change(&mut ours, peer.ours), (written, most, true));
    ours.late = REKEY_EVERY;
    ours.takes(Event::Tick);
    assert_eq!(change(&mut ours, peer.ours), (written + 1, most, true));
    peer.says_entry(&mut ours, start);
    peer.says_entry(&mut ours, start + 2);
    assert_eq!(change(&mut ours, peer.ours), (written + 2, most + 1, false));
    ours.greeted_by(&mut peer);
}

#[test]
fn no_change_of_keys_begins_with_a_peer_that_is_frozen() {
    let (mut ours, mut peers) = Ours::with(Side::Scanner, &["one"], PeerState::Paired);
    let mut peer = peers.remove(0);
    let message = peer.knows_more(&mut ours, 1_000);
    peer.says(&mut ours, &message);
    let before = change(&mut ours, peer.ours);
    let start = begins_a_change(&mut peer);
    peer.says_entry(&mut ours, start);
    assert_eq!(change(&mut ours, peer.ours), before);
}

#[test]
fn changes_of_keys_without_end_leave_two_generations() {
    let (mut ours, mut peers) = Ours::with(Side::Scanner, &["one"], PeerState::Paired);
    let mut peer = peers.remove(0);
    for generation in 1..=4 {
        let start = begins_a_change(&mut peer);
        peer.says_entry(&mut ours, start);
        peer.says_entry(&mut ours, start + 1);
        let id = peer.ours;
        let (speaks, sets, routes) = ours.sees(|tx| {
            let relationship = Relationship::load(tx, id).unwrap();
            let routes = tx
                .scan_raw(&Key::table(Table::Routes), None, usize::MAX)
                .unwrap()
                .len();
            (
                relationship.hello_generation,
                relationship.key_sets.len(),
                routes,
            )
        });

        // The first route is kept for restores.
        let first = usize::from(generation > 1);
        assert_eq!((speaks, sets, routes), (generation, 2, 2 + first));
    }
    // The newest keys open the next session.
    ours.greeted_by(&mut peer);
}

#[test]
fn the_id_of_a_record_that_is_made_again_is_lent_again() {
    let (mut ours, peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let grant = lends(&mut ours, &peer, "contact/*/id");
    let due =
        |ours: &mut Ours| ours.sees(|tx| tx.scan_raw(&Key::due_of(grant), None, 10).unwrap().len());
    assert_eq!(due(&mut ours), 0, "it went at once");

    ours.does(command::Remove {
        path: "contact/me".parse().unwrap(),
    })
    .unwrap();
    assert_eq!(due(&mut ours), 0, "so did the order to drop it");

    sets(&mut ours, CITY, "Lyon");
    assert_eq!(
        due(&mut ours),
        1,
        "the record is there again, and its id is due"
    );
}

#[test]
fn a_revocation_that_is_said_again_and_again_makes_no_work() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let (body, payload) = granted(id());
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    let held = cell(&mut peer, 1, 0, 1);
    let (body, payload) = cells(vec![held]);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    let rows =
        |ours: &mut Ours, table| ours.sees(|tx| tx.scan_raw(&Key::table(table), None, 99).unwrap());
    let mut after = Vec::new();

    for _ in 0..3 {
        let revoked = Body::Revoked(Revoked {
            grant: id(),
            selectors: vec![0, 0, 7],
        });
        peer.claims(&mut ours, &revoked, None).expect("it is borne");
        after.push([Table::Jobs, Table::EndedGrants].map(|table| rows(&mut ours, table)));
    }
    assert_eq!(after[0].each_ref().map(Vec::len), [1, 1]);
    assert!(after.iter().all(|one| *one == after[0]));
    assert_eq!(reads(&mut ours, &peer), Err(Code::Revoked));

    let nowhere = Body::Revoked(Revoked {
        grant: id(),
        selectors: vec![7],
    });
    assert!(
        peer.claims(&mut ours, &nowhere, None).is_none(),
        "it names nothing of the grant"
    );
}

#[test]
fn asks_that_were_withdrawn_are_not_counted_through() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    for number in 0..40 {
        let ask = AskId::from_bytes([number; 16]);
        peer.claims(&mut ours, &asked(ask, "to deliver"), None)
            .unwrap();
        let withdrawn = Answered {
            ask,
            end: AskEnd::Withdrawn,
            reason: String::new(),
        };
        peer.claims(&mut ours, &Body::Answered(withdrawn), None)
            .unwrap();
    }

    peer.claims(
        &mut ours,
        &asked(AskId::from_bytes([99; 16]), "to deliver"),
        None,
    )
    .unwrap();
    let id = peer.ours;
    let counted = ours.sees(|tx| {
        tx.scan_raw(&Key::asks_of(id), None, usize::MAX)
            .unwrap()
            .len()
    });
    assert_eq!(counted, 1);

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
    assert_eq!(asks.items.len(), 41, "they are shown");

    let ask = AskId::from_bytes([39; 16]).to_full_string();
    let over = ours
        .does(command::AnswerAsk {
            ask,
            only: Vec::new(),
            until: None,
            mode: None,
            lease: None,
            terms: None,
            address: None,
        })
        .map(|_| ());
    assert_eq!(over.map_err(|refusal| refusal.code()), Err(Code::Conflict));
}

#[test]
fn a_report_of_any_number_of_uses_is_borne() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let grant = lends_as(&mut ours, &peer, CITY, Mode::Reference);
    let line = |count| UseLine {
        grant,
        selector: 0,
        purpose: Purpose::parse("delivery").unwrap(),
        count,
        from: Timestamp::from_millis(0),
        to: Timestamp::NEVER,
    };

    peer.claims(
        &mut ours,
        &Body::Used(Used {
            lines: vec![line(u64::MAX), line(u64::MAX)],
        }),
        None,
    )
    .unwrap();

    let read = Body::Read(Read {
        grant,
        selector: 0,
        record: None,
        nonce: [3; 16],
    });
    let answer = peer.claims(&mut ours, &read, None).expect("an answer");
    assert!(
        answer.entries.iter().any(|entry| !entry.payload.is_empty()),
        "it was read"
    );
}

#[test]
fn the_answer_to_a_live_read_does_not_outlive_a_removal() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    for (path, text) in [(CITY, "Paris"), ("contact/me/street", "3 rue des Lilas")] {
        sets(&mut ours, path, text);
    }
    for path in [CITY, "contact/me/street"] {
        let grant = lends_as(&mut ours, &peer, path, Mode::Reference);
        peer.claims(
            &mut ours,
            &Body::Read(Read {
                grant,
                selector: 0,
                record: None,
                nonce: [3; 16],
            }),
            None,
        )
        .unwrap();
    }
    let id = peer.ours;
    let ready = |ours: &mut Ours| {
        ours.sees(|tx| {
            let relationship = Relationship::load(tx, id).unwrap();
            let next = log::load_own(tx, &relationship).unwrap().next_sequence;
            let entries = (1..next).filter_map(|sequence| {
                log::load_wire_entry(
                    tx,
                    relationship.id.scope(relationship.my_first_log),
                    sequence,
                )
                .unwrap()
            });
            entries.filter(|entry| !entry.payload.is_empty()).count()
        })
    };
    assert_eq!(ready(&mut ours), 2);
    ours.does(command::Remove {
        path: CITY.parse().unwrap(),
    })
    .unwrap();
    assert_eq!(ready(&mut ours), 1);

    sets(&mut ours, "note/one/text", "private");
    let grant = lends_as(&mut ours, &peer, "note/*/text", Mode::Reference);
    let record = Some(ours.sees(|tx| {
        Relationship::load(tx, id)
            .unwrap()
            .pseudonym(&"note/one".parse().unwrap())
    }));
    peer.claims(
        &mut ours,
        &Body::Read(Read {
            grant,
            selector: 0,
            record,
            nonce: [4; 16],
        }),
        None,
    )
    .unwrap();
    assert_eq!(ready(&mut ours), 2);
    ours.does(command::Remove {
        path: "note/one".parse().unwrap(),
    })
    .unwrap();
    assert_eq!(
        ready(&mut ours),
        1,
        "the same holds for a record of a column"
    );
}

#[test]
fn an_answer_to_a_live_read_that_was_withdrawn_is_none() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let nonce = reads_live(&mut ours, &mut peer, CITY, CITY);
    let outcome = ServedOutcome::Value { version: 1 };
    let served = Body::Served(Served {
        grant: id(),
        selector: 0,
        record: None,
        nonce,
        outcome,
    });
    assert!(
        peer.claims(&mut ours, &served, None).is_some(),
        "nothing is wrong with it"
    );
    assert_eq!(
        ours.replies
            .pop()
            .map(|outcome| outcome.unwrap_err().code()),
        Some(Code::Unreachable)
    );
}

#[test]
fn a_live_read_is_answered_by_the_record_that_was_asked_for_alone() {
    let wanted = Pseudonym::from_bytes([5; 16]);
    let other = Pseudonym::from_bytes([6; 16]);
    for record in [wanted, other] {
        let (mut ours, mut peer) = one(PeerState::Paired);
        let path = format!("transaction/{}/amount", wanted.to_full_string());
        let nonce = reads_live(&mut ours, &mut peer, "transaction/*/amount", &path);
        let (_, cell) = cell_of(
            &mut peer,
            id(),
            ("transaction/*/amount", Some(record)),
            (1, u32::MAX, 1),
        );
        let payload = ServedPayload { key: [1; 32], cell }.encode();
        let outcome = ServedOutcome::Value { version: 1 };

        let served = Body::Served(Served {
            grant: id(),
            selector: 0,
            record: Some(record),
            nonce,
            outcome,
        });
        let answered = peer.claims(&mut ours, &served, Some(&payload)).is_some();
        let read = matches!(ours.reply::<command::Get>(), Ok(Some(_)));
        assert_eq!((answered, read), (record == wanted, record == wanted));
    }
}

#[test]
fn a_peer_that_says_hello_without_end_takes_no_session_of_another() {
    let (mut ours, mut peers) = Ours::with(Side::Inviter, &["one", "other"], PeerState::Paired);
    for _ in 0..crate::model::limits::SESSIONS_MAX {
        ours.greeted_by(&mut peers[0]);
        let message = peers[0].message(Vec::new());
        assert!(matches!(
            peers[0].says(&mut ours, &message),
            Some(SessionAnswer::Sealed { .. })
        ));
    }

    let message = peers[1].message(Vec::new());
    assert!(matches!(
        peers[1].says(&mut ours, &message),
        Some(SessionAnswer::Sealed { .. })
    ));
}

#[test]
fn an_ask_for_many_columns_costs_one_look_through_the_records() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    for number in 0..50 {
        sets(&mut ours, &format!("contact/{number}/city"), "Paris");
    }

    let id = AskId::from_bytes([9; 16]);
    let Body::Asked(wanted) = asked(id, "many") else {
        panic!("an ask")
    };

    let required = (0..100)
        .map(|number| format!("contact/*/f{number}").parse().unwrap())
        .collect();
    peer.claims(&mut ours, &Body::Asked(Asked { required, ..wanted }), None)
        .unwrap();
    let before = ours.memory.1.get();
    assert!(matches!(
        ours.does(view::AskDetail {
            ask: id.to_full_string()
        }),
        Ok(Some((_, _)))
    ));
    let read = ours.memory.1.get() - before;
    assert!(read < 500, "{read} rows");
}

#[test]
fn an_unknown_session_is_told_so() {
    let (mut ours, mut peer) = one(PeerState::Pending);
    let mut message = peer.message(Vec::new());
    message.have[0].sequence = 5;
    assert_eq!(
        peer.says(&mut ours, &message),
        Some(SessionAnswer::Unknown),
        "it went with what nobody confirmed"
    );
}
