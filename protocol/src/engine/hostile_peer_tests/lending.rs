//! Tests against hostile lenders and holders.
//!
//! They orphan cells from their keys, cause endless work, imitate our ids, or never fetch their
//! answers.

use super::*;
use crate::{
    model::{
        limits::{SELECTORS_MAX, UNFETCHED_ANSWERS_MAX, USED_REPORTS_AT_ONCE},
        path::Kind,
        refusal::Refusal,
    },
    peer::petname::EVERYBODY,
    sharing::holding,
    step::{
        command::{self, GrantState, PurgeState},
        effect::Effect,
        job::Job,
        table::EntryPart,
    },
    wire::body::Purged,
};

const AMOUNT: &str = "transaction/*/amount";

fn record(number: u32) -> Pseudonym {
    let mut bytes = [0; 16];
    bytes[..4].copy_from_slice(&number.to_be_bytes());
    Pseudonym::from_bytes(bytes)
}

/// The peer lends a selector under an id, with a key of ones.
fn is_lent(ours: &mut Ours, peer: &mut Peer, id: GrantId, selector: &str) {
    let (Body::Granted(granted), payload) = granted(id) else {
        panic!("a grant")
    };
    let granted = Granted {
        selectors: vec![selector.parse().unwrap()],
        ..granted
    };
    peer.claims(ours, &Body::Granted(granted), Some(&payload))
        .unwrap();
}

fn gets(ours: &mut Ours, peer: &Peer, path: &str) -> Result<String, Code> {
    let paths = vec![Path::Field(path.parse().unwrap())];
    match ours.does(command::Get::new(paths, Some(peer.name().to_owned()))) {
        Ok(Some(views)) => Ok(views[0].value.to_string()),
        Ok(other) => panic!("{other:?}"),
        Err(refusal) => Err(refusal.code()),
    }
}

fn is_at_work(ours: &mut Ours) -> bool {
    ours.sees(|tx| {
        !tx.scan_raw(&Key::table(Table::Jobs), None, 1)
            .unwrap()
            .is_empty()
    })
}

#[test]
fn no_cell_comes_behind_the_work_that_takes_its_key_away() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    is_lent(&mut ours, &mut peer, id(), AMOUNT);
    for numbers in [1..=900, 901..=1_000] {
        let all = numbers
            .map(|number| cell_of(&mut peer, id(), (AMOUNT, Some(record(number))), (1, 0, 1)))
            .collect();
        let (body, payload) = cells(all);
        peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    }
    let first = format!("transaction/{}/amount", record(0).to_full_string());
    let held = format!("transaction/{}/amount", record(7).to_full_string());
    assert_eq!(gets(&mut ours, &peer, &held), Ok("version 1".to_owned()));

    // The peer was restored and lists the grant as open, so a job drops all held cells over several
    // steps.
    let with = peer.ours;
    ours.begins_again_with(|tx| {
        let relationship = Relationship::load(tx, with).unwrap();
        let mut grant = Grant::find(tx, with, id()).unwrap().unwrap();
        let at = tx.wall();
        holding::resume_after_restore(tx, &relationship, &mut grant, &[(0, 0)], at).unwrap();
    });
    ours.greeted_by(&mut peer);
    let scoped = peer.ours.scope(id());
    let cells_held = |ours: &mut Ours| {
        ours.sees(|tx| {
            tx.scan_raw(&Key::cells_of(scoped, 0), None, 9_999)
                .unwrap()
                .len()
        })
    };
    while cells_held(&mut ours) == 1_000 {
        ours.works();
    }
    assert_eq!(cells_held(&mut ours), 100, "the work is half done");
    let (body, payload) = cells(vec![cell_of(
        &mut peer,
        id(),
        (AMOUNT, Some(record(0))),
        (1, 0, 2),
    )]);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    while is_at_work(&mut ours) {
        ours.works();
    }
    assert_eq!(gets(&mut ours, &peer, &first), Err(Code::NotFound));

    // The cell is accepted under a later key, which is how an honest lender sends it.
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
    let (body, payload) = cells(vec![cell_of(
        &mut peer,
        id(),
        (AMOUNT, Some(record(0))),
        (2, 1, 1),
    )]);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    assert_eq!(gets(&mut ours, &peer, &first), Ok("version 1".to_owned()));
}

#[test]
fn whoever_makes_work_without_end_keeps_nobody_elses_from_being_done() {
    let (mut ours, mut peers) = Ours::with(Side::Inviter, &["one", "other"], PeerState::Paired);
    let mut busy = peers.remove(0);
    let mut other = peers.remove(0);

    // Its grant's id begins with the lowest byte, so its jobs sort first.
    let lowest = GrantId::from_bytes([0; 16]);
    is_lent(&mut ours, &mut busy, lowest, CITY);
    is_lent(&mut ours, &mut other, id(), AMOUNT);
    let (body, payload) = cells(vec![cell_of(
        &mut other,
        id(),
        (AMOUNT, Some(record(1))),
        (1, 0, 1),
    )]);
    other.claims(&mut ours, &body, Some(&payload)).unwrap();

    // Sending a value and its removal forces a reseal. A new key then prepares the next round.
    let mut epoch = 0;
    let mut makes_work = |ours: &mut Ours| {
        let (held, sealed) = cell_of(&mut busy, lowest, (CITY, None), (1, epoch, 1));
        let gone = CellRef {
            gone: true,
            ..held.clone()
        };
        let payload = CellsPayload {
            cells: vec![sealed.into()],
        }
        .encode();

        busy.claims(
            ours,
            &Body::Cells(Cells {
                grant: lowest,
                cells: vec![held, gone],
            }),
            Some(&payload),
        )
        .unwrap();
        epoch += 1;
        let body = Body::Keys(KeysChanged {
            grant: lowest,
            keys: vec![(0, epoch)],
        });

        busy.claims(
            ours,
            &body,
            Some(
                &KeysPayload {
                    keys: vec![[1; 32]],
                }
                .encode(),
            ),
        )
        .unwrap();
    };
    makes_work(&mut ours);

    other
        .claims(
            &mut ours,
            &Body::Revoked(Revoked {
                grant: id(),
                selectors: vec![0],
            }),
            None,
        )
        .unwrap();
    let with = other.ours;
    for _ in 0..300 {
        makes_work(&mut ours);
        ours.works();
    }

    let grant = ours.sees(|tx| Grant::find(tx, with, id()).unwrap().unwrap());
    assert_eq!(
        (grant.state(grant.not_before), grant.purge),
        (GrantState::Revoked, PurgeState::Confirmed)
    );
}

#[test]
fn work_whose_end_one_entry_cannot_tell_comes_to_its_end() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    is_lent(&mut ours, &mut peer, id(), CITY);
    let with = peer.ours;
    let said = |ours: &mut Ours| {
        ours.sees(|tx| {
            log::load_own(tx, &Relationship::load(tx, with).unwrap())
                .unwrap()
                .next_sequence
        })
    };
    let before = said(&mut ours);

    ours.begins_again_with(|tx| {
        let selectors = (0..).take(SELECTORS_MAX + 1).collect();
        Job::Purge {
            relationship: with,
            grant: id(),
            selectors,
        }
        .start(tx);
    });

    for _ in 0..100 {
        ours.works();
    }
    assert!(!is_at_work(&mut ours));
    assert_eq!(said(&mut ours), before + 2);
}

#[test]
fn what_is_gone_and_was_never_held_makes_no_work_and_no_entry() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    is_lent(&mut ours, &mut peer, id(), CITY);
    while is_at_work(&mut ours) {
        ours.works();
    }

    let with = peer.ours;
    let last = |ours: &mut Ours| {
        ours.sees(|tx| {
            let relationship = Relationship::load(tx, with).unwrap();
            let last = log::load_own(tx, &relationship).unwrap().next_sequence - 1;
            kinds::load_body(tx, &relationship, relationship.my_first_log, last)
                .unwrap()
                .unwrap()
                .1
        })
    };
    let (body, _) = cells(vec![gone(1)]);
    peer.claims(&mut ours, &body, None).unwrap();
    assert!(!matches!(last(&mut ours), Body::Purged(_)) && !is_at_work(&mut ours));

    let (sent, payload) = cells(vec![cell(&mut peer, 1, 0, 1)]);
    peer.claims(&mut ours, &sent, Some(&payload)).unwrap();
    assert_eq!(reads(&mut ours, &peer), Ok("version 1".to_owned()));
    peer.claims(&mut ours, &body, None).unwrap();
    assert!(matches!(last(&mut ours), Body::Purged(Purged::Cells { .. })) && is_at_work(&mut ours));
}

#[test]
fn a_grant_is_taken_back_by_its_id_whatever_ids_others_choose() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let mine = lends(&mut ours, &peer, CITY);
    let mut bytes = *mine.as_bytes();
    bytes[15] ^= 1;
    let theirs = GrantId::from_bytes(bytes);
    is_lent(&mut ours, &mut peer, theirs, "contact/me/street");
    let short = mine.short();
    assert_eq!(short, theirs.short());

    let shown = ours.sees(|tx| {
        Grant::find(tx, peer.ours, theirs)
            .unwrap()
            .unwrap()
            .shown_id
            .to_string()
    });
    for (typed, meant) in [(&short, mine), (&shown, theirs)] {
        assert_eq!(
            ours.sees(|tx| Grant::find_by_prefix(tx, typed).unwrap().id),
            meant
        );
    }
    let both = ours.does(view::GrantDetail {
        grant: "g-".to_owned(),
    });
    assert!(
        matches!(both, Err(Refusal::Ambiguous { fits, .. }) if fits.contains(&short) && fits.contains(&shown))
    );

    ours.does(command::RevokeGrant { grant: short }).unwrap();
    let with = peer.ours;
    let state = |ours: &mut Ours, id| {
        ours.sees(|tx| {
            Grant::find(tx, with, id)
                .unwrap()
                .unwrap()
                .state(Timestamp::from_millis(0))
        })
    };
    assert_eq!(
        (state(&mut ours, mine), state(&mut ours, theirs)),
        (GrantState::Revoked, GrantState::Active)
    );
}

#[test]
fn a_listing_ends_whatever_ids_others_choose() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    for last in 0..4 {
        let mut bytes = [7; 16];
        bytes[15] = last;
        is_lent(&mut ours, &mut peer, GrantId::from_bytes(bytes), CITY);
        peer.claims(&mut ours, &asked(AskId::from_bytes(bytes), ""), None)
            .unwrap();
    }

    let mut grants = 0;
    let mut asks = 0;
    let mut after = None;
    let mut after_ask = None;
    for _ in 0..4 {
        let page = Page { limit: 1, after };
        let listed = ours.does(view::ListGrants {
            direction: None,
            peer: None,
            page,
        });
        let Ok(Some(listed)) = listed else {
            panic!("{listed:?}")
        };

        grants += listed.items.len();
        after = listed.next;
        let listed = ours.does(view::ListAsks {
            direction: None,
            only_open: false,
            page: Page {
                limit: 1,
                after: after_ask,
            },
        });

        let Ok(Some(listed)) = listed else {
            panic!("{listed:?}")
        };

        asks += listed.items.len();
        after_ask = listed.next;
    }
    assert_eq!((grants, after, asks, after_ask), (4, None, 4, None));
}

#[test]
fn a_reader_that_fetches_nothing_fills_neither_the_disk_nor_the_grants_row() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let grant = lends_as(&mut ours, &peer, CITY, Mode::Reference);
    let read = |nonce| {
        Body::Read(Read {
            grant,
            selector: 0,
            record: None,
            nonce: [nonce; 16],
        })
    };

    for hour in 0..4 {
        ours.late = Duration::from_secs(3_600 * hour);
        for nonce in 0..60 {
            let answer = peer
                .claims(&mut ours, &read(nonce), None)
                .expect("an answer");
            assert!(
                !answer.entries.last().unwrap().payload.is_empty(),
                "each is answered with the value"
            );
        }
    }

    let with = peer.ours;
    let (payloads, noted, flights) = ours.sees(|tx| {
        let relationship = Relationship::load(tx, with).unwrap();
        let next = log::load_own(tx, &relationship).unwrap().next_sequence;
        let has = |sequence: &u64| {
            tx.has(&Key::entry(
                relationship.id.scope(relationship.my_first_log),
                *sequence,
                EntryPart::Payload,
            ))
            .unwrap()
        };

        let noted = Grant::find(tx, with, grant)
            .unwrap()
            .unwrap()
            .unacknowledged
            .len();
        let flights = tx
            .scan_raw(&Key::flights_of(relationship.my_first_log), None, 9_999)
            .unwrap()
            .len();
        ((1..next).filter(has).count(), noted, flights)
    });
    assert_eq!([payloads, noted, flights], [UNFETCHED_ANSWERS_MAX; 3]);
}

#[test]
fn a_head_goes_on_being_renewed_when_the_newer_of_two_lines_breaks() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let older = peer.link;
    let older_keys = peer.keys.take();
    ours.greeted_by(&mut peer);
    let message = peer.message(Vec::new());
    assert!(matches!(
        peer.says(&mut ours, &message),
        Some(SessionAnswer::Sealed { .. })
    ));

    let lending = Lending {
        peer: peer.name().into(),
        selectors: vec![CITY.parse().unwrap()],
        purpose: Purpose::parse("delivery").unwrap(),
        until: None,
        mode: Mode::Follow,
        terms: None,
    };

    ours.does(command::Grant {
        lending,
        lease: Some(Duration::from_secs(20)),
        address: None,
    })
    .unwrap();
    let broken = ours.takes(Event::LinkDown { link: peer.link });
    peer.keys = older_keys;
    assert_eq!(
        peer.answers(&mut ours, broken),
        [older],
        "what the broken line carried is resent at once"
    );

    let mut renewed = Vec::new();
    for seconds in 1..=12 {
        ours.late = Duration::from_secs(seconds);
        renewed.extend(
            ours.works()
                .effects
                .into_iter()
                .filter_map(|effect| match effect {
                    Effect::Send { link, .. } => Some(link),
                    _ => None,
                }),
        );
    }
    assert_eq!(
        renewed,
        [older],
        "or the lease runs out while both are there"
    );
}

#[test]
fn what_is_not_handed_out_is_not_reported_as_used() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    is_lent(&mut ours, &mut peer, id(), CITY);
    let (body, payload) = cells(vec![cell(&mut peer, 1, 0, 1)]);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    let live = GrantId::from_bytes([8; 16]);
    let (Body::Granted(granted), _) = granted(live) else {
        panic!("a grant")
    };

    let street = "contact/me/street";
    let selectors = vec![street.parse().unwrap()];
    let body = Body::Granted(Granted {
        selectors,
        mode: Mode::Reference,
        reads_per_hour: 60,
        ..granted
    });
    peer.claims(&mut ours, &body, None).unwrap();
    let with = peer.ours;
    let mut used = Vec::new();

    for outcome in [ServedOutcome::Nothing, ServedOutcome::Value { version: 1 }] {
        let paths = [CITY, street]
            .map(|path| Path::Field(path.parse().unwrap()))
            .to_vec();
        ours.does(command::Get::new(paths, Some(peer.name().to_owned())))
            .unwrap();
        let nonce = last_read(&mut ours, &peer);
        let (_, cell) = cell_of(&mut peer, live, (street, None), (1, u32::MAX, 1));
        let payload = ServedPayload { key: [1; 32], cell }.encode();
        let payload = matches!(outcome, ServedOutcome::Value { .. }).then_some(payload.as_slice());

        let served = Body::Served(Served {
            grant: live,
            selector: 0,
            record: None,
            nonce,
            outcome,
        });
        peer.claims(&mut ours, &served, payload).unwrap();
        let read = matches!(ours.reply::<command::Get>(), Ok(Some(_)));
        ours.late += Duration::from_secs(5);
        ours.works();
        used.push((
            read,
            ours.sees(|tx| Grant::find(tx, with, id()).unwrap().unwrap().uses),
        ));
    }
    assert_eq!(used, [(false, 0), (true, 1)]);
}

#[test]
fn a_field_that_is_read_without_end_does_not_fill_the_logs_and_all_of_its_use_is_told() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    is_lent(&mut ours, &mut peer, id(), CITY);
    let (body, payload) = cells(vec![cell(&mut peer, 1, 0, 1)]);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();
    let with = peer.ours;
    let told = |ours: &mut Ours| {
        ours.sees(|tx| {
            let relationship = Relationship::load(tx, with).unwrap();
            let log = relationship.my_first_log;
            let next = log::load_own(tx, &relationship).unwrap().next_sequence;
            let bodies = (1..next)
                .filter_map(|sequence| kinds::load_body(tx, &relationship, log, sequence).unwrap());
            let reports = bodies
                .filter(|(_, body)| matches!(body, Body::Used(_)))
                .count();
            (reports, Grant::find(tx, with, id()).unwrap().unwrap().uses)
        })
    };
    let at_once = USED_REPORTS_AT_ONCE as usize;

    for hour in 0..3 {
        for seconds in (0..3_600).step_by(10) {
            ours.late = Duration::from_secs(3_600 * hour + seconds);
            assert!(reads(&mut ours, &peer).is_ok());
            ours.works();
        }

        ours.late = Duration::from_secs(3_600 * (hour + 1));
        ours.works();
        assert_eq!(
            told(&mut ours),
            (at_once + 1 + hour as usize, 360 * (hour + 1)),
            "hour {hour}"
        );
    }

    // After an hour without reads, the next one is reported at once.
    ours.late = Duration::from_secs(3_600 * 4);
    ours.works();
    assert!(reads(&mut ours, &peer).is_ok());

    ours.late += Duration::from_secs(5);
    ours.works();
    assert_eq!(told(&mut ours), (at_once + 4, 360 * 3 + 1));
}

#[test]
fn use_that_was_held_back_is_told_before_its_lender_is_forgotten() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    is_lent(&mut ours, &mut peer, id(), CITY);
    let (body, payload) = cells(vec![cell(&mut peer, 1, 0, 1)]);
    peer.claims(&mut ours, &body, Some(&payload)).unwrap();

    // Each report covers two reads.
    let times = 2 * u64::from(USED_REPORTS_AT_ONCE) + 4;
    for number in 0..times {
        ours.late = Duration::from_secs(10 * number);
        assert!(reads(&mut ours, &peer).is_ok());
        ours.works();
    }

    let with = peer.ours;
    let told = |ours: &mut Ours| ours.sees(|tx| Grant::find(tx, with, id()).unwrap().unwrap().uses);
    assert!(told(&mut ours) < times);

    ours.does(command::Forget {
        peer: peer.name().into(),
    })
    .unwrap();
    assert_eq!(told(&mut ours), times);
}

#[test]
fn a_value_that_is_not_fetched_in_time_does_not_leave_although_nobody_looked_at_the_clock() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let lending = Lending {
        peer: peer.name().into(),
        selectors: vec![CITY.parse().unwrap()],
        purpose: Purpose::parse("delivery").unwrap(),
        until: Some(ours.sees(|tx| tx.wall().after(Duration::from_secs(3_600)))),
        mode: Mode::Follow,
        terms: None,
    };

    ours.does(command::Grant {
        lending,
        lease: None,
        address: None,
    })
    .unwrap();
    let mut fetched = |late| {
        ours.late = Duration::from_secs(late);
        ours.greeted_by(&mut peer);
        let answer = peer.tells(&mut ours, Vec::new()).expect("an answer");
        answer
            .entries
            .iter()
            .filter(|entry| !entry.payload.is_empty())
            .count()
    };
    assert_eq!(fetched(3_599), 2, "keys and value");
    assert_eq!(fetched(3_600), 0, "its end has come");
}

/// Ticks until the engine would sleep, as its driver does. Returns the length of that sleep.
fn rests(ours: &mut Ours) -> Duration {
    for _ in 0..1_000 {
        if ours.sleeps() != Some(Duration::ZERO) {
            return ours.sleeps().expect("it looks at its keys now and then");
        }
        ours.works();
    }
    panic!("it never sleeps");
}

fn lends_for_a_minute(ours: &mut Ours, peer: &Peer) -> GrantId {
    let lending = Lending {
        peer: peer.name().into(),
        selectors: vec![CITY.parse().unwrap()],
        purpose: Purpose::parse("delivery").unwrap(),
        until: Some(ours.sees(|tx| tx.wall().after(Duration::from_secs(60)))),
        mode: Mode::Follow,
        terms: None,
    };

    ours.does(command::Grant {
        lending,
        lease: None,
        address: None,
    })
    .unwrap();
    let id = peer.ours;
    ours.sees(|tx| Grant::load_open_with(tx, id).unwrap()[0].id)
}

#[test]
fn a_grant_ends_at_its_time_and_nobody_is_woken_for_nothing_before() {
    let (mut ours, peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    rests(&mut ours);
    let grant = lends_for_a_minute(&mut ours, &peer);
    assert!(rests(&mut ours) > Duration::from_millis(100));

    let id = peer.ours;
    let mut has_ended = |late| {
        ours.late = Duration::from_secs(late);
        rests(&mut ours);
        ours.sees(|tx| Grant::find(tx, id, grant).unwrap().unwrap().ended.is_some())
    };
    assert!(!has_ended(59));
    assert!(has_ended(60));
}

#[test]
fn a_holder_that_drops_what_ended_before_we_looked_at_the_clock_is_heard() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let grant = lends_for_a_minute(&mut ours, &peer);
    ours.late = Duration::from_secs(61);
    ours.greeted_by(&mut peer);
    peer.claims(
        &mut ours,
        &Body::Purged(Purged::Selectors {
            grant,
            selectors: vec![0],
        }),
        None,
    )
    .unwrap();
    ours.works();
    let id = peer.ours;
    let purge = ours.sees(|tx| Grant::find(tx, id, grant).unwrap().unwrap().purge);
    assert_eq!(purge, PurgeState::Confirmed);
}

#[test]
fn each_record_of_a_long_column_is_read_live_until_it_is_removed() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    let item = |number: usize| command::SetItem {
        path: format!("transaction/{number}/amount").parse().unwrap(),
        explicit_type: None,
        schema_type: None,
        input: command::Input::Typed(Value::text("1")),
    };
    let items: Vec<_> = (0..600).map(item).collect();
    let about = |item: &command::SetItem| (item.path.record.clone(), EVERYBODY.to_owned());
    let about = items.iter().map(about).collect();
    ours.does(command::Set { items, about }).unwrap();
    let grant = lends_as(&mut ours, &peer, AMOUNT, Mode::Reference);
    let with = peer.ours;

    // These are the first and the last record in the store's order.
    let records = ours.sees(|tx| {
        let relationship = Relationship::load(tx, with).unwrap();
        let rows =
            crate::record::scan_kind(tx, &Kind::parse("transaction").unwrap(), None, 600).unwrap();
        [&rows[0], &rows[599]].map(|row| {
            let path = row.path();
            (relationship.pseudonym(&path), path)
        })
    });

    let read = |record| {
        Body::Read(Read {
            grant,
            selector: 0,
            record: Some(record),
            nonce: [3; 16],
        })
    };

    let answered = [0, 1].map(|place| {
        let answer = peer
            .claims(&mut ours, &read(records[place].0), None)
            .expect("an answer");
        !answer.entries.last().unwrap().payload.is_empty()
    });
    ours.does(command::Remove {
        path: Path::Record(records[0].1.clone()),
    })
    .unwrap();

    let ready = ours.sees(|tx| {
        let relationship = Relationship::load(tx, with).unwrap();
        let log = relationship.my_first_log;
        let next = log::load_own(tx, &relationship).unwrap().next_sequence;
        let here = (1..next).filter(|sequence| {
            tx.has(&Key::entry(
                peer.ours.scope(log),
                *sequence,
                EntryPart::Payload,
            ))
            .unwrap()
        });

        let served = here.filter_map(|sequence| {
            match kinds::load_body(tx, &relationship, log, sequence).unwrap() {
                Some((_, Body::Served(served))) => served.record,
                _ => None,
            }
        });
        served.collect::<Vec<_>>()
    });
    assert_eq!(
        (answered, ready),
        ([true; 2], vec![records[1].0]),
        "what was removed before it left does not leave"
    );
}

/// A purpose that users cannot enter, as a modified node would send it.
fn unheard_of(word: &str) -> Purpose {
    let bytes = [&[u8::try_from(word.len()).unwrap()], word.as_bytes()].concat();
    bincode::serde::decode_from_slice(&bytes, bincode::config::standard())
        .unwrap()
        .0
}

#[test]
fn nobody_lends_for_a_purpose_that_is_none() {
    let (mut ours, mut peer) = one(PeerState::Paired);
    sets(&mut ours, CITY, "Paris");
    let ask = AskId::from_bytes([1; 16]);
    let Body::Asked(asked) = asked(ask, "") else {
        panic!("an ask")
    };

    peer.claims(
        &mut ours,
        &Body::Asked(Asked {
            purpose: unheard_of("Anything"),
            ..asked
        }),
        None,
    )
    .unwrap();

    let answer = |ask: AskId| command::AnswerAsk {
        ask: ask.to_full_string(),
        only: Vec::new(),
        until: None,
        mode: None,
        lease: None,
        terms: None,
        address: None,
    };
    let refused = ours.does(answer(ask)).map(|_| ());
    assert!(
        matches!(&refused, Err(Refusal::UnknownPurpose { word, .. }) if word == "Anything"),
        "{refused:?}"
    );
}

#[test]
fn how_long_a_value_is_does_not_show_in_the_store() {
    let lengths = ["no", "yes", "a long way from here, and then some"].map(|text| {
        let (mut ours, _) = one(PeerState::Paired);
        sets(&mut ours, CITY, "first");
        sets(&mut ours, CITY, text);
        sets(&mut ours, CITY, "last");
        sets(&mut ours, "contact/other/city", text);
        ours.memory.0.values().map(Vec::len).collect::<Vec<_>>()
    });
    assert!(lengths.iter().all(|one| *one == lengths[0]), "{lengths:?}");
}

#[test]
fn nor_does_the_length_of_one_that_stands_apart() {
    let lengths = [3_000, 3_020, 3_040].map(|bytes| {
        let (mut ours, _) = one(PeerState::Paired);
        sets(&mut ours, CITY, &"x".repeat(bytes));
        ours.memory.0.values().map(Vec::len).collect::<Vec<_>>()
    });
    assert!(lengths.iter().all(|one| *one == lengths[0]), "{lengths:?}");
}
