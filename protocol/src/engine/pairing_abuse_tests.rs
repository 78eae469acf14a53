//! Tests against strangers who abuse a pairing, as scanner or as inviter.

use std::time::Duration;

use allod_crypto::{
    Aad, Domain, Padding, Role,
    pairing::{BundleSecrets, Invitation, Inviter, Paired, Scanner},
    seal,
};

use super::Step;
use crate::{
    dispatch::kinds::Body,
    engine::fixtures::{Ours, TestRng},
    model::{
        address::parse_multiaddr,
        codec::Coded,
        id::{Exchange, InvitationId, Link, LogId, OutboundId},
    },
    peer::{
        log,
        relationship::{Relationship, Side},
    },
    step::{
        command::{self, Command, NodeKind, PairingStage, PeerState, Ticket, WordsComparison},
        effect::{Channel, Effect, Message},
        event::Event,
        table::Table,
    },
    wire::{
        body::Profile,
        pair::{AttemptId, PairAnswer, PairRequest},
    },
};

struct Stranger {
    link: Link,
    rng: TestRng,
    secrets: BundleSecrets,
}

/// A stranger's unsent fifth message, and the id of our log that it has learnt.
struct Last {
    attempt: AttemptId,
    fifth: PairRequest,
    our_log: LogId,
}

impl Stranger {
    fn at(link: Link, log: Option<LogId>) -> Self {
        let mut rng = TestRng::default();
        // Each link draws its own random bytes.
        for _ in 0..link.0 {
            BundleSecrets::generate(&mut rng);
        }

        let mut bytes = BundleSecrets::generate(&mut rng).to_bytes().to_vec();
        let end = bytes.len() - 16;
        if let Some(log) = log {
            bytes[end..].copy_from_slice(log.as_bytes());
        }

        Self {
            link,
            rng,
            secrets: BundleSecrets::from_bytes(&bytes).unwrap(),
        }
    }

    /// Scans an invitation of ours and sends all but the last message.
    fn scans(mut self, ours: &mut Ours, invitation: &Invitation) -> Last {
        let (state, noise) = Scanner::start(invitation, self.secrets, &mut self.rng).unwrap();
        let Some(PairAnswer::Second { attempt, noise }) = asks(
            ours,
            self.link,
            &PairRequest::First {
                name: invitation.name(),
                noise,
            },
        ) else {
            panic!("the second message")
        };

        let (state, noise) = state.on_second(&noise, &mut self.rng).unwrap();
        let Some(PairAnswer::Fourth { noise }) =
            asks(ours, self.link, &PairRequest::Third { attempt, noise })
        else {
            panic!("the fourth message")
        };

        let (paired, noise) = state.on_fourth(&noise, &mut self.rng).unwrap();
        let our_log = LogId::from_bytes(paired.their_bundle.log_id);
        let profile = told(paired, Role::Scanner, &mut self.rng);
        Last {
            attempt,
            fifth: PairRequest::Fifth {
                attempt,
                noise,
                profile,
            },
            our_log,
        }
    }
}

/// The sealed profile that a side sends at the end of a pairing.
fn told(paired: Paired, role: Role, rng: &mut TestRng) -> Vec<u8> {
    let profile = Profile {
        name: "somebody".to_owned(),
        kind: NodeKind::Person,
        addresses: Vec::new(),
        hint_topic: 0,
    };
    let aad = Aad::new(b"pairing-profile")
        .hash(&paired.transcript)
        .u8(role.byte())
        .finish();
    let key = paired.secret.into_key_schedule().profile_key;

    seal(
        &key,
        Domain::PairingMessage,
        &aad,
        &profile.encode(),
        Padding::Padme,
        rng,
    )
}

/// The request that a step sends on the pairing channel.
fn said(step: Step) -> (OutboundId, PairRequest) {
    let sent = step.effects.into_iter().find_map(|effect| match effect {
        Effect::Send {
            outbound_id,
            message: Message::Bytes(bytes),
            ..
        } => Some((outbound_id, bytes)),
        _ => None,
    });
    let (outbound_id, bytes) = sent.expect("something is said");
    (outbound_id, PairRequest::decode(&bytes).unwrap())
}

fn nobody() -> Ours {
    Ours::with(Side::Inviter, &[], PeerState::Paired).0
}

fn invites(ours: &mut Ours) -> (InvitationId, Invitation) {
    ours.takes(Event::Listening {
        addresses: vec!["/ip4/192.0.2.1/tcp/4001".to_owned()],
    });
    match ours.does(command::Invite::new(Duration::from_secs(120))) {
        Ok(Some((id, text, _))) => (id, Invitation::parse(&text).unwrap()),
        other => panic!("an invitation: {other:?}"),
    }
}

/// Sends a pairing request to our node. `None` if there is no answer.
fn asks(ours: &mut Ours, link: Link, request: &PairRequest) -> Option<PairAnswer> {
    let bytes = request.encode();
    let step = ours.takes(Event::Request {
        link,
        exchange: Exchange(1),
        channel: Channel::Pair,
        bytes,
    });
    step.effects.into_iter().find_map(|effect| match effect {
        Effect::Answer {
            message: Message::Bytes(bytes),
            ..
        } => Some(PairAnswer::decode(&bytes).unwrap()),
        _ => None,
    })
}

fn stage(ours: &mut Ours, id: InvitationId) -> PairingStage {
    match ours.does(command::AwaitPairing {
        id,
        seen: PairingStage::Open,
    }) {
        Ok(Some(view)) => view.stage,
        _ => PairingStage::Open,
    }
}

fn peers(ours: &mut Ours) -> usize {
    ours.sees(|tx| Relationship::load_all(tx).unwrap().len())
}

/// A scanner knows the id of our log with another peer, and uses it for its own log.
#[test]
fn a_scanner_pairs_under_the_log_id_of_another_relationship_and_touches_nothing_of_it() {
    let (mut ours, known) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
    let id = known[0].ours;
    let taken = ours.sees(|tx| Relationship::load(tx, id).unwrap().my_first_log);
    let (_, invitation) = invites(&mut ours);
    let last = Stranger::at(Link(77), Some(taken)).scans(&mut ours, &invitation);
    let met = asks(&mut ours, Link(77), &last.fifth);
    asks(
        &mut ours,
        Link(77),
        &PairRequest::Declined {
            attempt: last.attempt,
        },
    );
    assert!(
        ours.sees(|tx| log::load_wire_entry(tx, id.scope(taken), 1).unwrap())
            .is_some(),
        "a stranger's leaving takes it along"
    );
    assert!(
        matches!(met, Some(PairAnswer::Done { .. })),
        "a failure would tell that the id is known"
    );
}

/// Our log's id is revealed during a pairing. Before that pairing ends, the stranger uses the id
/// for its own log in another one.
#[test]
fn our_log_begins_although_somebody_took_its_id_meanwhile() {
    let mut ours = nobody();
    let (_, first) = invites(&mut ours);
    let held_back = Stranger::at(Link(77), None).scans(&mut ours, &first);
    let (_, second) = invites(&mut ours);
    let last = Stranger::at(Link(78), Some(held_back.our_log)).scans(&mut ours, &second);
    assert!(
        matches!(
            asks(&mut ours, Link(78), &last.fifth),
            Some(PairAnswer::Done { .. })
        ),
        "nobody has that name yet"
    );
    assert!(matches!(
        asks(&mut ours, Link(77), &held_back.fifth),
        Some(PairAnswer::Done { .. })
    ));
    assert_eq!(peers(&mut ours), 2);
}

#[test]
fn a_pairing_that_failed_is_not_finished_behind_its_persons_back() {
    for confirmed in [false, true] {
        let mut ours = nobody();
        let (id, invitation) = invites(&mut ours);
        let last = Stranger::at(Link(77), None).scans(&mut ours, &invitation);
        assert!(matches!(
            asks(&mut ours, Link(77), &last.fifth),
            Some(PairAnswer::Done { .. })
        ));

        if confirmed {
            ours.does(command::Confirm {
                id,
                words: WordsComparison::Same,
            })
            .unwrap();
        }
        assert_eq!(
            asks(&mut ours, Link(77), &last.fifth),
            Some(PairAnswer::Failed)
        );
        assert_eq!(
            (stage(&mut ours, id), peers(&mut ours)),
            (PairingStage::Ended, 0),
            "confirmed: {confirmed}"
        );
    }
}

/// An inviter gives its log the id of a log that we have from another peer.
#[test]
fn an_inviter_cannot_tell_whether_its_log_id_is_known_here() {
    for is_known in [true, false] {
        let (mut ours, known) = Ours::with(Side::Inviter, &["one"], PeerState::Paired);
        let id = known[0].ours;
        let taken = ours.sees(|tx| Relationship::load(tx, id).unwrap().their_first_log);
        let Stranger {
            mut rng, secrets, ..
        } = Stranger::at(Link(77), is_known.then_some(taken));
        let address = parse_multiaddr("/ip4/192.0.2.9/tcp/4001").unwrap();
        let expires = ours.now().wall.as_millis() / 1_000 + 60;
        let invitation =
            Invitation::new(secrets.bundle().hash(), vec![address], expires, &mut rng).unwrap();
        let accept = command::Accept {
            text: invitation.to_text().to_string(),
            petname: None,
        };

        let dialled = ours
            .takes(Event::Command {
                ticket: Ticket(1),
                command: accept.into_any(),
            })
            .effects;
        let outbound_id = dialled.iter().find_map(|effect| match effect {
            Effect::Dial { outbound_id, .. } => Some(*outbound_id),
            _ => None,
        });
        let (outbound_id, first) = said(ours.takes(Event::LinkUp {
            link: Link(77),
            outbound_id,
        }));
        let PairRequest::First { noise, .. } = first else {
            panic!("the first message")
        };

        let (state, noise) = Inviter::begin(&invitation, secrets, &mut rng)
            .unwrap()
            .on_first(&noise)
            .unwrap();
        let bytes = PairAnswer::Second {
            attempt: [1; 16],
            noise,
        }
        .encode();
        let (outbound_id, third) = said(ours.takes(Event::Answered { outbound_id, bytes }));
        let PairRequest::Third { noise, .. } = third else {
            panic!("the third message")
        };

        let (state, noise) = state.on_third(&noise, &mut rng).unwrap();
        let (outbound_id, fifth) = said(ours.takes(Event::Answered {
            outbound_id,
            bytes: PairAnswer::Fourth { noise }.encode(),
        }));
        let PairRequest::Fifth { noise, .. } = fifth else {
            panic!("the fifth message")
        };

        let paired = state.on_fifth(&noise).unwrap();
        let bytes = PairAnswer::Done {
            profile: told(paired, Role::Inviter, &mut rng),
        }
        .encode();
        ours.takes(Event::Answered { outbound_id, bytes });
        assert_eq!(peers(&mut ours), 2);
    }
}

#[test]
fn who_stops_in_the_middle_of_a_pairing_holds_it_up_for_half_a_minute() {
    let mut ours = nobody();
    let (id, invitation) = invites(&mut ours);
    let last = Stranger::at(Link(77), None).scans(&mut ours, &invitation);
    for (seconds, then) in [(29, PairingStage::Open), (31, PairingStage::Ended)] {
        ours.late = Duration::from_secs(seconds);
        ours.takes(Event::Tick);
        assert_eq!(stage(&mut ours, id), then, "after {seconds} s");
    }
    assert_eq!(
        asks(&mut ours, Link(77), &last.fifth),
        Some(PairAnswer::Failed)
    );
    assert_eq!(peers(&mut ours), 0, "it is over for whoever goes on");
}

#[test]
fn the_line_is_kept_while_two_people_compare_and_goes_with_the_pairing() {
    let mut ours = nobody();
    let (_, invitation) = invites(&mut ours);
    ours.lines.insert(Link(77), false);
    ours.takes(Event::LinkUp {
        link: Link(77),
        outbound_id: None,
    });
    let last = Stranger::at(Link(77), None).scans(&mut ours, &invitation);
    assert_eq!(ours.lines.get(&Link(77)), Some(&false));

    asks(&mut ours, Link(77), &last.fifth);
    assert_eq!(
        ours.lines.get(&Link(77)),
        Some(&true),
        "or it would be closed after a minute without a word"
    );

    asks(
        &mut ours,
        Link(77),
        &PairRequest::Declined {
            attempt: last.attempt,
        },
    );
    assert!(ours.lines.is_empty());
}

#[test]
fn a_stranger_that_was_turned_away_leaves_nothing_behind() {
    let mut ours = nobody();
    let (id, invitation) = invites(&mut ours);
    let before: Vec<_> = ours.memory.0.keys().cloned().collect();
    let last = Stranger::at(Link(77), None).scans(&mut ours, &invitation);
    asks(&mut ours, Link(77), &last.fifth);
    assert_eq!(peers(&mut ours), 1);

    ours.does(command::Confirm {
        id,
        words: WordsComparison::Different,
    })
    .unwrap();
    let left = ours
        .memory
        .0
        .keys()
        .filter(|key| !before.contains(key))
        .map(|key| Table::from_key(key));
    // Only the deadline for the confirmation is left, and it expires by itself.
    assert_eq!(left.collect::<Vec<_>>(), [Some(Table::Deadlines)]);
}

#[test]
fn what_a_stranger_said_of_itself_goes_when_it_is_forgotten() {
    let (mut ours, mut peers) = Ours::with(Side::Inviter, &["one"], PeerState::Pending);
    let profile = peers[0].step(|_, relationship| relationship.their_profile);
    let confirmed = Body::Paired(crate::wire::body::Paired { profile });
    peers[0]
        .claims(&mut ours, &confirmed, None)
        .expect("it is heard");
    let kept = |ours: &Ours| {
        let tables = ours.memory.0.keys().map(|key| Table::from_key(key));
        tables
            .filter(|table| matches!(table, Some(Table::Entries | Table::EntryKeys)))
            .count()
    };
    assert_ne!(kept(&ours), 0);

    ours.does(command::Forget { peer: "one".into() }).unwrap();
    assert_eq!(kept(&ours), 0);
}

#[test]
fn who_says_first_words_without_end_keeps_nobody_else_from_being_heard() {
    let mut ours = nobody();
    let (_, invitation) = invites(&mut ours);
    for _ in 0..1_000 {
        assert_eq!(
            asks(
                &mut ours,
                Link(66),
                &PairRequest::First {
                    name: invitation.name(),
                    noise: vec![7; 80]
                }
            ),
            None
        );
    }

    let mut rng = TestRng::default();
    let (_, noise) =
        Scanner::start(&invitation, BundleSecrets::generate(&mut rng), &mut rng).unwrap();
    assert_eq!(
        asks(
            &mut ours,
            Link(66),
            &PairRequest::First {
                name: invitation.name(),
                noise: noise.clone()
            }
        ),
        None,
        "it said too many"
    );
    assert!(matches!(
        asks(
            &mut ours,
            Link(77),
            &PairRequest::First {
                name: invitation.name(),
                noise
            }
        ),
        Some(PairAnswer::Second { .. })
    ));
}
