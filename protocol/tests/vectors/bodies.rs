//! Vectors for the body of every kind of entry, for every payload, and for bodies beyond their
//! limits.

use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::{devices, offers, rights, threads},
    model::{
        codec::Coded,
        id::{AskId, GrantId, LogId, Pseudonym, RouteId},
        limits::EPOCH_MAX,
        path::Selector,
        purpose::Purpose,
        relay::{Category, ComputedAnswer},
        time::Timestamp,
        value::{Scalar, Value},
    },
    sharing::terms::{Verb, receipt::LoanSigned},
    step::command::{Mode, NodeKind},
    wire::{
        body::{
            Answered, AskEnd, Asked, CellContent, CellRef, Cells, CellsPayload, Closed, Expired,
            GaveBack, Granted, KeysChanged, KeysPayload, Paired, Profile, Purged, Read, Rekey,
            RekeyStep, Resumed, Revoked, Served, ServedOutcome, ServedPayload, StatedGrant,
            UseLine, Used, WireBody,
        },
        dismissal::Dismissal,
        doubt::Doubt,
        extras::WithinLimits,
        header::Acknowledged,
        notice::Notice,
        relayed::RelayedMessage,
        statement::OpenCase,
    },
};
use serde_json::{Value as Json, json};

use crate::{bytes16, bytes32, cards, check, hex, posts, shown, terms::negotiation};

pub fn at(millis: u64) -> Timestamp {
    Timestamp::from_millis(millis)
}

pub fn selector(text: &str) -> Selector {
    text.parse().unwrap()
}

pub fn purpose(word: &str) -> Purpose {
    Purpose::parse(word).unwrap()
}

pub fn profile(name: &str, addresses: &[&str]) -> Profile {
    Profile {
        name: name.to_owned(),
        kind: NodeKind::Person,
        addresses: addresses
            .iter()
            .map(|&address| address.to_owned())
            .collect(),
        hint_topic: 7,
    }
}

fn grant() -> GrantId {
    GrantId::from_bytes(bytes16("grant"))
}

fn record() -> Pseudonym {
    Pseudonym::from_bytes(bytes16("record"))
}

fn cell(place: u16, record: Option<Pseudonym>, version: u64, gone: bool) -> CellRef {
    CellRef {
        selector: place,
        record,
        epoch: 0,
        version,
        gone,
    }
}

pub fn granted(selectors: &[&str], mode: Mode, lease_ms: Option<u64>) -> Granted {
    Granted {
        grant: grant(),
        ask: Some(AskId::from_bytes(bytes16("ask"))),
        selectors: selectors.iter().map(|text| selector(text)).collect(),
        purpose: purpose("delivery"),
        mode,
        not_before: at(1_795_000_000_000),
        not_after: Some(at(1_800_000_000_000)),
        lease_ms,
        reads_per_hour: 0,
        agreement: allod_protocol::sharing::agreement::built_in_hash(),
    }
}

fn asked(required: &[&str], optional: &[&str]) -> Asked {
    Asked {
        ask: AskId::from_bytes(bytes16("ask")),
        required: required.iter().map(|text| selector(text)).collect(),
        optional: optional.iter().map(|text| selector(text)).collect(),
        purpose: purpose("delivery"),
        reason: "Où livrer votre commande".into(),
        benefit: String::new(),
        until: None,
        mode: Mode::Follow,
    }
}

fn use_line() -> UseLine {
    UseLine {
        grant: grant(),
        selector: 1,
        purpose: purpose("delivery"),
        count: 300,
        from: at(1_795_000_000_000),
        to: at(1_795_000_004_999),
    }
}

pub fn bodies() -> Vec<(&'static str, Body, Json)> {
    fn one<T: Coded>(
        name: &'static str,
        body: T,
        of: impl Fn(T) -> Body,
    ) -> (&'static str, Body, Json) {
        let json = shown(&body);
        (name, of(body), json)
    }

    let read = |record| Read {
        grant: grant(),
        selector: 0,
        record,
        nonce: bytes16("nonce"),
    };
    let served = |outcome| Served {
        grant: grant(),
        selector: 0,
        record: None,
        nonce: bytes16("nonce"),
        outcome,
    };

    vec![
        one(
            "Paired",
            Paired {
                profile: profile("Alice", &[]),
            },
            Body::Paired,
        ),
        one(
            "Profile",
            profile(
                "Café",
                &["/ip4/192.0.2.7/udp/4001/quic-v1", "/ip4/192.0.2.7/tcp/4001"],
            ),
            Body::Profile,
        ),
        one(
            "Asked",
            asked(&["contact/me/city"], &["transaction/*/amount"]),
            Body::Asked,
        ),
        one(
            "Answered",
            Answered {
                ask: AskId::from_bytes(bytes16("ask")),
                end: AskEnd::Declined,
                reason: "non".into(),
            },
            Body::Answered,
        ),
        one(
            "Granted, follow",
            granted(
                &["contact/me/city", "transaction/*/amount"],
                Mode::Follow,
                Some(604_800_000),
            ),
            Body::Granted,
        ),
        one(
            "Granted, reference",
            Granted {
                ask: None,
                not_after: None,
                reads_per_hour: 60,
                ..granted(&["contact/me/city"], Mode::Reference, None)
            },
            Body::Granted,
        ),
        one(
            "Granted, give",
            granted(&["invoice/*/total"], Mode::Give, None),
            Body::Granted,
        ),
        one(
            "RightRequested",
            right_requested("invoice/*/total"),
            Body::RightRequested,
        ),
        one("RightAnswered", right_answered(1), Body::RightAnswered),
        one(
            "RightFetch",
            rights::Fetch {
                request: bytes16("request").into(),
                part: 300,
            },
            Body::RightFetch,
        ),
        one(
            "RightPart",
            rights::Part {
                request: bytes16("request").into(),
                part: 300,
                gone: false,
            },
            Body::RightPart,
        ),
        one("GaveBack", GaveBack { grant: grant() }, Body::GaveBack),
        one("Expired", Expired { grant: grant() }, Body::Expired),
        one("Terms", negotiation(&[Verb::Proffer], false), Body::Terms),
        one(
            "LoanSigned",
            LoanSigned {
                grant: grant(),
                signature: vec![7; 64],
            },
            Body::LoanSigned,
        ),
        one(
            "Keys",
            KeysChanged {
                grant: grant(),
                keys: vec![(0, 1), (255, 70_000)],
            },
            Body::Keys,
        ),
        one(
            "Cells",
            Cells {
                grant: grant(),
                cells: vec![cell(0, None, 3, false), cell(1, Some(record()), 251, true)],
            },
            Body::Cells,
        ),
        one(
            "Revoked",
            Revoked {
                grant: grant(),
                selectors: vec![0, 1],
            },
            Body::Revoked,
        ),
        one(
            "Purged, selectors",
            Purged::Selectors {
                grant: grant(),
                selectors: vec![0, 1],
            },
            Body::Purged,
        ),
        one(
            "Purged, cells",
            Purged::Cells {
                grant: grant(),
                cells: vec![cell(1, Some(record()), 251, true)],
            },
            Body::Purged,
        ),
        one("Read", read(Some(record())), Body::Read),
        one(
            "Served, value",
            served(ServedOutcome::Value { version: 9 }),
            Body::Served,
        ),
        one(
            "Served, nothing",
            served(ServedOutcome::Nothing),
            Body::Served,
        ),
        one(
            "Served, refused",
            served(ServedOutcome::Refused),
            Body::Served,
        ),
        one(
            "Served, too many",
            served(ServedOutcome::TooMany { refused: 1 }),
            Body::Served,
        ),
        one(
            "Used",
            Used {
                lines: vec![use_line()],
            },
            Body::Used,
        ),
        one(
            "Notice, too old",
            Notice::TooOld {
                sequence: 300,
                kind: 15,
            },
            Body::Notice,
        ),
        one(
            "Notice, breach",
            Notice::Breach {
                touched: vec![(grant(), 1)],
                since: Some(at(1_795_000_000_000)),
                text: "Stolen".into(),
            },
            Body::Notice,
        ),
        one(
            "Notice, dropped",
            Notice::Dropped {
                sequence: 300,
                kind: 15,
            },
            Body::Notice,
        ),
        one("Speaks", crate::extras::speaks(), Body::Speaks),
        one(
            "Profile, agent",
            Profile {
                kind: NodeKind::Agent,
                ..profile("My assistant", &[])
            },
            Body::Profile,
        ),
        one(
            "Rekey",
            Rekey {
                generation: 1,
                step: RekeyStep::Done,
            },
            Body::Rekey,
        ),
        one("Closed", Closed {}, Body::Closed),
        one("Doubt: rival", Doubt::Rival, Body::Doubt),
        one("Doubt: contested", Doubt::Contested, Body::Doubt),
        one(
            "Resumed",
            Resumed {
                open: vec![
                    OpenCase {
                        case: 1,
                        id: bytes16("grant"),
                        mine: true,
                        state: vec![(0, 0), (255, EPOCH_MAX)],
                    },
                    OpenCase {
                        case: 1,
                        id: bytes16("held"),
                        mine: false,
                        state: vec![(1, 3)],
                    },
                    OpenCase {
                        case: 2,
                        id: bytes16("ask"),
                        mine: true,
                        state: Vec::new(),
                    },
                    OpenCase {
                        case: 4_242,
                        id: bytes16("unknown type"),
                        mine: false,
                        state: vec![(0, u32::MAX)],
                    },
                ],
            },
            Body::Resumed,
        ),
        one(
            "QuoteRequestSent",
            quote_request_sent(),
            Body::QuoteRequestSent,
        ),
        one(
            "QuoteRequestEnded",
            offers::QuoteRequestEnded {
                quote_request: bytes16("wish").into(),
            },
            Body::QuoteRequestEnded,
        ),
        one(
            "Followed",
            offers::Followed {
                categories: vec![Category::Energy, Category::Other],
            },
            Body::Followed,
        ),
        one("Offered", offered(), Body::Offered),
        one(
            "Withdrawn",
            offers::Withdrawn {
                offer: bytes16("offer").into(),
            },
            Body::Withdrawn,
        ),
        one(
            "Chosen",
            offers::Chosen {
                offer: bytes16("offer").into(),
                stands: true,
            },
            Body::Chosen,
        ),
        one("Said", threads::MessageEntry {}, Body::Said),
        one("CheckedIn", cards::checked_in(), Body::CheckedIn),
        one("Device, marked", devices::DeviceEntry::Marked, Body::Device),
        one("Device, state", devices::DeviceEntry::State, Body::Device),
        one(
            "Device, take back",
            devices::DeviceEntry::TakeBack {
                grant: bytes16("grant").into(),
            },
            Body::Device,
        ),
    ]
}

#[test]
fn the_body_of_every_kind_keeps_to_its_vector() {
    let mut vectors = Vec::new();
    for (name, body, json) in bodies() {
        let bytes = body.encode();
        assert_eq!(
            Body::decode(body.kind(), &bytes).as_ref(),
            Ok(&body),
            "{name}"
        );
        vectors
            .push(json!({ "name": name, "kind": body.kind(), "body": json, "bytes": hex(&bytes) }));
    }
    let kinds: Vec<u16> = bodies().iter().map(|(_, body, _)| body.kind()).collect();
    for kind in Body::supported_kinds()
        .kinds
        .iter()
        .map(|spoken| spoken.kind)
        .filter(|kind| ![Dismissal::KIND, RelayedMessage::KIND].contains(kind))
    {
        assert!(kinds.contains(&kind), "no vector of kind {kind}");
    }

    let wire = WireBody {
        kind: 20,
        at: at(1_795_000_000_000),
        acknowledged: Acknowledged {
            log: LogId::from_bytes(bytes16("log")),
            sequence: 1 << 40,
            hash: bytes32("hash"),
        },
        bytes: Body::Closed(Closed {}).encode(),
    };
    let parts = [
        json!({ "type": "WireBody", "value": shown(&wire), "bytes": hex(&wire.encode()) }),
        part(
            "KeysPayload",
            &KeysPayload {
                keys: vec![bytes32("key 0"), bytes32("key 1")],
            },
        ),
        part(
            "CellsPayload",
            &CellsPayload {
                cells: vec![vec![1; 300].into(), Vec::new().into(), vec![2; 9].into()],
            },
        ),
        part(
            "ServedPayload",
            &ServedPayload {
                key: bytes32("key 0"),
                cell: vec![3; 12],
            },
        ),
        part(
            "CellContent",
            &CellContent {
                at_s: 1_795_000_000,
                value: Value::text("Paris"),
            },
        ),
        part(
            "Told",
            &offers::QuoteRequestPayload {
                tells: vec![(ComputedAnswer::AgeBand, Scalar::Integer(35))],
                says: "green".into(),
            },
        ),
        part("DeviceState", &device_state()),
    ];

    let mut refused = Vec::new();
    for (name, kind, bytes) in beyond_limits() {
        assert!(Body::decode(kind, &bytes).is_err(), "{name}");
        refused.push(
            json!({ "name": name, "kind": kind, "bytes": hex(&bytes), "refusal": "malformed" }),
        );
    }
    let unknown = Body::decode(4_242, b"whatever a newer version says").unwrap();
    assert_eq!(unknown.encode(), b"whatever a newer version says");
    check(
        "bodies.json",
        "The body of every kind of entry and the other coded parts of entries, and bodies that decode and are beyond \
         their limits. `device_states` and `said` are payloads of the kinds 34 and 35.",
        json!({
            "vectors": vectors, "parts": parts, "refused": refused,
            "device_states": device_states(), "said": said(),
        }),
    );
}

fn part<T: Coded>(name: &str, part: &T) -> Json {
    json!({ "type": name, "value": shown(part), "bytes": hex(&part.encode()) })
}

/// A statement with this many grants and asks. Each grant has `selectors` selectors at this epoch.
fn resumed(grants: usize, selectors: usize, epoch: u32, asks: usize) -> Vec<u8> {
    let live = (0..u16::try_from(selectors).unwrap())
        .map(|place| (place, epoch))
        .collect();
    let held = vec![
        StatedGrant {
            grant: grant(),
            live
        };
        grants
    ];
    let mut resumed = Resumed::from_grants(Vec::new(), held);

    resumed.open.extend(vec![
        OpenCase {
            case: 2,
            id: bytes16("ask"),
            mine: true,
            state: Vec::new()
        };
        asks
    ]);
    resumed.encode()
}

fn quote_request_sent() -> offers::QuoteRequestSent {
    let terms = negotiation(&[], false).first.clauses;
    let area = posts::area("FR-69");
    offers::QuoteRequestSent {
        quote_request: bytes16("wish").into(),
        category: Category::Energy,
        area,
        last_day: 20_790,
        terms,
    }
}

fn offered() -> offers::Offered {
    let id = bytes16("offer").into();
    let quote_request = Some(bytes16("wish").into());
    offers::Offered {
        id,
        quote_request,
        takes_quote_request_terms: true,
        offer: posts::offer(),
    }
}

fn right_requested(path: &str) -> rights::Requested {
    let paths = vec!["contact/me".into(), path.into()];
    let text = "I moved".into();
    let asked = at(1_795_000_000_000);
    let request = bytes16("request").into();
    let right = rights::Right::Erase;
    rights::Requested {
        request,
        right,
        paths,
        text,
        asked,
        received: None,
        extended: false,
    }
}

fn right_answered(told: usize) -> rights::Answered {
    let explanation = rights::Explanation {
        ground: "bills".into(),
        text: "kept".into(),
        told: vec!["Post".into(); told],
    };
    let request = bytes16("request").into();
    let step = rights::RequestStep::Partly;
    rights::Answered {
        request,
        step,
        at: at(1_796_000_000_000),
        explanation,
    }
}

fn beyond_limits() -> Vec<(&'static str, u16, Vec<u8>)> {
    let one = selector("contact/me/city");
    let many: Vec<Selector> = (0..257).map(|n| selector(&format!("a/{n}/b"))).collect();
    let with = |change: fn(&mut Profile)| {
        let mut changed = profile("Alice", &[]);
        change(&mut changed);
        changed.encode()
    };
    let cells = |count: usize| vec![cell(0, None, 1, true); count];
    let step = |step: RekeyStep| {
        Rekey {
            generation: 1,
            step,
        }
        .encode()
    };
    let route = RouteId::from_bytes(bytes16("route"));
    let mut unknown_purpose = granted(&["contact/me/city"], Mode::Follow, None).encode();

    // The purpose's first letter becomes a space; the text stays UTF-8.
    let place = unknown_purpose
        .windows(15)
        .position(|bytes| bytes == b"DeliveryOfGoods")
        .unwrap();
    unknown_purpose[place] = b' ';
    let mut odd_offer = offered().encode();
    let place = odd_offer
        .windows(12)
        .position(|bytes| bytes == b"CustomerCare")
        .unwrap();
    odd_offer[place] = b' ';

    vec![
        (
            "a name of 65 bytes",
            2,
            with(|profile| profile.name = "x".repeat(65)),
        ),
        (
            "nine addresses",
            2,
            with(|profile| profile.addresses = vec!["/ip4/192.0.2.7/tcp/1".into(); 9]),
        ),
        (
            "an address of 257 bytes",
            2,
            with(|profile| profile.addresses = vec!["x".repeat(257)]),
        ),
        ("hint topic 64", 2, with(|profile| profile.hint_topic = 64)),
        (
            "hint topic 64, when pairing",
            1,
            with(|profile| profile.hint_topic = 64),
        ),
        (
            "a request about what is no path",
            15,
            right_requested("no path").encode(),
        ),
        (
            "an answer that names 65 others",
            16,
            right_answered(65).encode(),
        ),
        ("an ask for nothing", 5, asked(&[], &[]).encode()),
        ("terms without a step", 3, negotiation(&[], false).encode()),
        (
            "a short signature of a loan",
            4,
            LoanSigned {
                grant: grant(),
                signature: vec![7; 63],
            }
            .encode(),
        ),
        (
            "an ask for one thing twice",
            5,
            asked(&["contact/me/city"], &["contact/me/city"]).encode(),
        ),
        (
            "an ask for 257",
            5,
            Asked {
                required: many.clone(),
                ..asked(&[], &[])
            }
            .encode(),
        ),
        (
            "a reason of 2,049 bytes",
            5,
            Asked {
                reason: "x".repeat(2_049),
                ..asked(&["contact/me/city"], &[])
            }
            .encode(),
        ),
        (
            "a benefit of 2,049 bytes",
            5,
            Asked {
                benefit: "x".repeat(2_049),
                ..asked(&["contact/me/city"], &[])
            }
            .encode(),
        ),
        (
            "an answer of 2,049 bytes",
            6,
            Answered {
                ask: AskId::from_bytes([1; 16]),
                end: AskEnd::Withdrawn,
                reason: "x".repeat(2_049),
            }
            .encode(),
        ),
        (
            "a grant of nothing",
            7,
            granted(&[], Mode::Follow, None).encode(),
        ),
        (
            "a grant of one thing twice",
            7,
            Granted {
                selectors: vec![one.clone(), one],
                ..granted(&[], Mode::Follow, None)
            }
            .encode(),
        ),
        (
            "a grant of 257",
            7,
            Granted {
                selectors: many,
                ..granted(&[], Mode::Follow, None)
            }
            .encode(),
        ),
        ("a purpose with a space", 7, unknown_purpose),
        (
            "no keys",
            8,
            KeysChanged {
                grant: grant(),
                keys: Vec::new(),
            }
            .encode(),
        ),
        (
            "257 keys",
            8,
            KeysChanged {
                grant: grant(),
                keys: vec![(0, 0); 257],
            }
            .encode(),
        ),
        (
            "a key of an epoch above 2^31",
            8,
            KeysChanged {
                grant: grant(),
                keys: vec![(0, EPOCH_MAX + 1)],
            }
            .encode(),
        ),
        (
            "no cells",
            9,
            Cells {
                grant: grant(),
                cells: Vec::new(),
            }
            .encode(),
        ),
        (
            "1,001 cells",
            9,
            Cells {
                grant: grant(),
                cells: cells(1_001),
            }
            .encode(),
        ),
        (
            "nothing revoked",
            10,
            Revoked {
                grant: grant(),
                selectors: Vec::new(),
            }
            .encode(),
        ),
        (
            "257 revoked",
            10,
            Revoked {
                grant: grant(),
                selectors: vec![0; 257],
            }
            .encode(),
        ),
        (
            "no selectors purged",
            11,
            Purged::Selectors {
                grant: grant(),
                selectors: Vec::new(),
            }
            .encode(),
        ),
        (
            "no cells purged",
            11,
            Purged::Cells {
                grant: grant(),
                cells: Vec::new(),
            }
            .encode(),
        ),
        (
            "1,001 cells purged",
            11,
            Purged::Cells {
                grant: grant(),
                cells: cells(1_001),
            }
            .encode(),
        ),
        ("no uses", 14, Used { lines: Vec::new() }.encode()),
        (
            "257 uses",
            14,
            Used {
                lines: vec![use_line(); 257],
            }
            .encode(),
        ),
        (
            "an X-Wing key of 1,215 bytes",
            18,
            step(RekeyStep::Start {
                public: vec![0; 1_215],
                route,
            }),
        ),
        (
            "no X-Wing key",
            18,
            step(RekeyStep::Reply {
                ciphertext: vec![0; 1_120],
                public: Vec::new(),
                route,
            }),
        ),
        (
            "an X-Wing ciphertext of 1,121 bytes",
            18,
            step(RekeyStep::Finish {
                ciphertext: vec![0; 1_121],
            }),
        ),
        ("1,025 grants that go on", 21, resumed(1_025, 1, 0, 0)),
        ("a grant that goes on with nothing", 21, resumed(1, 0, 0, 0)),
        (
            "a grant that goes on with 257 selectors",
            21,
            resumed(1, 257, 0, 0),
        ),
        ("16,385 selectors that go on", 21, resumed(65, 253, 0, 0)),
        ("an epoch above 2^31", 21, resumed(1, 1, EPOCH_MAX + 1, 0)),
        ("1,025 asks that go on", 21, resumed(0, 0, 0, 1_025)),
        (
            "a quote request without terms",
            28,
            offers::QuoteRequestSent {
                terms: Vec::new(),
                ..quote_request_sent()
            }
            .encode(),
        ),
        (
            "a category twice",
            30,
            offers::Followed {
                categories: vec![Category::Bank; 2],
            }
            .encode(),
        ),
        (
            "a standing offer that takes a quote request's terms",
            31,
            offers::Offered {
                quote_request: None,
                ..offered()
            }
            .encode(),
        ),
        ("an offer whose purpose has a space", 31, odd_offer),
        ("something after the end", 20, vec![1, 0, 0]),
        ("a body of version 0", 20, vec![0, 0]),
    ]
}

fn device_state() -> devices::DeviceState {
    let at = Timestamp::from_millis(1_795_000_000_000);
    let loan = devices::ListedGrant {
        grant: bytes16("grant").into(),
        peer: "Corner Shop".into(),
        selectors: vec!["contact/me/city".parse().unwrap()],
        purpose: Purpose::parse("DeliveryOfGoods").unwrap(),
        until: Some(at),
    };
    let details = vec![devices::Detail {
        field: "city".into(),
        value: "Paris".into(),
        at,
    }];
    devices::DeviceState {
        details,
        loans: vec![loan],
        unlisted: 2,
    }
}

/// Payloads of a device's state, each with what its reader makes of it.
fn device_states() -> Vec<Json> {
    let with_details = |fields: &[&str], value: &str| {
        let mut state = device_state();
        let detail = |field: &&str| devices::Detail {
            field: (*field).to_owned(),
            value: value.to_owned(),
            at: at(1_795_000_000_000),
        };
        state.details = fields.iter().map(detail).collect();
        state.encode()
    };
    let with_loan = |peer: &str, selectors: usize| {
        let mut state = device_state();
        state.loans[0].peer = peer.to_owned();
        state.loans[0].selectors = vec![selector("a/*/b"); selectors];
        state.encode()
    };

    let taken = [
        ("a birthday", with_details(&["birthday"], "1990-02-28")),
        (
            "a birthday that is no date",
            with_details(&["birthday"], "spring"),
        ),
        (
            "values of 256 bytes",
            with_details(&["name", "city"], &"x".repeat(256)),
        ),
        (
            "a name of 64 bytes, and 256 selectors",
            with_loan(&"x".repeat(64), 256),
        ),
    ];
    let malformed = [
        ("an unknown field", with_details(&["note"], "x")),
        ("a field twice", with_details(&["city", "city"], "x")),
        ("fields out of order", with_details(&["city", "name"], "x")),
        (
            "a value of 257 bytes",
            with_details(&["city"], &"x".repeat(257)),
        ),
        ("257 selectors", with_loan("Shop", 257)),
        ("an empty name", with_loan("", 1)),
        ("a name of 65 bytes", with_loan(&"x".repeat(65), 1)),
        ("a name that ends in a space", with_loan("Shop ", 1)),
        ("a name that is not NFC", with_loan("Cafe\u{301}", 1)),
        ("a name with a slash", with_loan("a/b", 1)),
        (
            "a name with an invisible character",
            with_loan("Sh\u{200b}op", 1),
        ),
        ("a name like an option", with_loan("-x", 1)),
        ("a name like an id", with_loan("g-shop", 1)),
        ("a reserved name", with_loan("Everybody", 1)),
        (
            "a byte after the end",
            [device_state().encode(), vec![0]].concat(),
        ),
    ];

    let case = |(name, bytes): (&str, Vec<u8>), is_taken: bool| {
        let state = devices::DeviceState::decode(&bytes);
        assert_eq!(
            state.is_ok_and(|state| state.is_within_limits()),
            is_taken,
            "{name}"
        );
        let outcome = if is_taken { "taken" } else { "malformed" };
        json!({ "name": name, "bytes": hex(&bytes), "outcome": outcome })
    };
    let mut cases = Vec::from(taken.map(|one| case(one, true)));
    cases.extend(malformed.map(|one| case(one, false)));
    cases
}

/// Payloads of a message, each with what its reader makes of it.
fn said() -> Vec<Json> {
    let cases: [(&str, Vec<u8>, bool); 6] = [
        ("a text", "Où est ma commande ?".into(), true),
        ("2,048 bytes", "é".repeat(1_024).into(), true),
        ("2,049 bytes", ("é".repeat(1_024) + "x").into(), false),
        ("empty", Vec::new(), false),
        ("only white space", " \n\u{3000}".into(), false),
        ("not UTF-8", vec![b'a', 0xff], false),
    ];
    let case = |(name, bytes, is_taken): (&str, Vec<u8>, bool)| {
        let text = threads::MessageEntry::read_text(&bytes);
        assert_eq!(text.is_some(), is_taken, "{name}");
        let outcome = if is_taken { "taken" } else { "dropped" };
        json!({ "name": name, "bytes": hex(&bytes), "outcome": outcome })
    };
    cases.into_iter().map(case).collect()
}
