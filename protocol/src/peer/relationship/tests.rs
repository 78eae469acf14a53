//! Tests of how peers are named and found.

use super::*;
use crate::{
    engine::fixtures::Ours,
    peer::petname::{find_free_petname, petname_from_own_name, strip_badges},
    step::{
        command::{self},
        tx::StepError,
    },
};

#[test]
fn who_calls_himself_like_a_known_peer_gets_another_name_also_with_letters_that_nobody_sees() {
    let (mut ours, _) = Ours::with(Side::Inviter, &["shop"], PeerState::Paired);
    for wished in [
        "shop",
        " shop ",
        "shop\u{fe0f}",
        "s\u{200b}hop",
        "shop\u{e0100}",
        "\u{202d}shop",
    ] {
        assert_eq!(
            ours.sees(|tx| find_free_petname(tx, wished).unwrap()),
            "shop-2",
            "{wished:?}"
        );
    }
    assert_eq!(
        ours.sees(|tx| find_free_petname(tx, "shop 2").unwrap()),
        "shop 2"
    );
    assert_eq!(
        ours.sees(|tx| find_free_petname(tx, "--yes").unwrap()),
        "yes",
        "it would be an option"
    );
    assert_eq!(ours.sees(|tx| find_free_petname(tx, "g").unwrap()), "g");
    assert!(
        crate::peer::petname::is_valid_node_name("g"),
        "the next of that name does not look like a grant"
    );
}

#[test]
fn a_typed_id_finds_its_peer_and_no_other() {
    let (mut ours, peers) = Ours::with(Side::Inviter, &["shop"], PeerState::Paired);
    let mut look_up =
        |id| ours.sees(|tx| Relationship::look_up(tx, &Lookup::Id(id)).map(|found| found.petname));
    assert_eq!(look_up(peers[0].ours).unwrap(), "shop");

    let mut neighbour = *peers[0].ours.as_bytes();
    neighbour[15] ^= 1;
    let refused = look_up(RelationshipId::from_bytes(neighbour));
    assert!(
        matches!(refused, Err(StepError::Refused(Refusal::NoPeer { .. }))),
        "{refused:?}"
    );
}

#[test]
fn a_peer_is_found_by_its_name_and_by_an_id_that_no_other_name_changes() {
    let (mut ours, peers) = Ours::with(Side::Inviter, &["A", "shop"], PeerState::Paired);
    let named = |ours: &mut Ours, name: &str| {
        ours.sees(|tx| Relationship::resolve(tx, name).map(|found| found.id))
    };
    let long = peers[1].ours.to_full_string();
    ours.does(command::Rename {
        old: "shop".to_owned(),
        new: "grocer".to_owned(),
    })
    .unwrap();
    for name in ["grocer", &long, &long[..12]] {
        assert_eq!(named(&mut ours, name).unwrap(), peers[1].ours, "{name}");
    }

    for (name, nearest) in [
        ("a", "A"),
        ("grocre", "grocer"),
        ("shop", ""),
        ("c-", ""),
        ("", ""),
    ] {
        match named(&mut ours, name) {
            Err(StepError::Refused(Refusal::NoPeer { nearest: found, .. })) => {
                assert_eq!(found, nearest, "{name}")
            }
            Err(StepError::Refused(Refusal::Ambiguous { .. })) => assert_eq!(name, "c-"),
            other => panic!("{name}: {other:?}"),
        }
    }
}

#[test]
fn no_name_speaks_of_its_own_proof() {
    for wished in [
        "My Bank (proven)",
        "My Bank \u{2714}\u{fe0f}",
        "\u{2705} My Bank",
        "Verified My Bank",
        "My Bank [V\u{c9}RIFI\u{c9}E]",
        "My Bank (v\u{e9}rifi\u{e9})",
        "My\u{1f512}Bank",
    ] {
        assert_eq!(strip_badges(wished), "My Bank", "{wished}");
    }

    for plain in [
        "Boulangerie Dupont (Lyon)",
        "Marks & Spencer",
        "caf\u{e9}",
        "\u{672c}\u{5c4b}",
    ] {
        assert_eq!(strip_badges(plain), plain);
    }
    assert_eq!(
        strip_badges("My Bank (identity verified)"),
        "My Bank identity"
    );

    let (mut ours, _) = Ours::with(Side::Inviter, &["My Bank"], PeerState::Paired);
    assert_eq!(
        ours.sees(|tx| find_free_petname(tx, "My Bank (proven)").unwrap()),
        "My Bank-2"
    );
    assert_eq!(
        ours.sees(|tx| find_free_petname(tx, "\u{2714}").unwrap()),
        "peer"
    );
}

#[test]
fn who_shows_two_histories_is_frozen_also_while_what_we_lend_is_suspended() {
    let (mut ours, peers) = Ours::with(Side::Inviter, &["shop"], PeerState::Paired);
    for (state, then) in [
        (PeerState::Paired, PeerState::Frozen),
        (PeerState::Restored, PeerState::Frozen),
        (PeerState::Closed, PeerState::Closed),
    ] {
        let frozen = ours.sees(|tx| {
            let mut relationship = Relationship::load(tx, peers[0].ours).unwrap();
            relationship.state = state;
            relationship.freeze(tx, Freeze::Forked);
            Relationship::load(tx, peers[0].ours).unwrap()
        });
        assert_eq!((frozen.state, frozen.frozen), (then, Some(Freeze::Forked)));
    }
}

#[test]
fn nothing_that_nobody_sees_tells_two_petnames_apart() {
    let unseen = "\u{ad}\u{34f}\u{61c}\u{180e}\u{200b}\u{200d}\u{200f}\u{202a}\u{202e}\u{2060}\u{2064}\u{2066}\u{2069}\u{206f}\u{feff}\u{e0020}";
    for character in unseen.chars() {
        assert!(
            !is_valid_petname(&format!("sh{character}op")),
            "{character:?}"
        );
    }
}

#[test]
fn petnames_hold_no_slash_no_controls_and_do_not_look_like_ids() {
    for good in ["shop", "Mme Dupont", "café", "g", "go-shop"] {
        assert!(is_valid_petname(good), "{good}");
    }
    for bad in [
        "",
        "a/b",
        "a\nb",
        " a",
        "--yes",
        "g-abc",
        "a-7x",
        "c-7x",
        "\u{202e}abc",
        "shop\u{200b}",
        "cafe\u{301}",
        "everybody",
        "Nobody",
        &"x".repeat(65),
    ] {
        assert!(!is_valid_petname(bad), "{bad:?}");
    }
}

#[test]
fn a_name_that_a_stranger_chose_never_reads_as_a_short_number() {
    let (mut ours, _) = Ours::with(Side::Inviter, &[], PeerState::Paired);
    for wished in [
        "customer-9135",
        "No. 9135",
        "N° 9 135",
        "Ana No. 9135",
        "No. 9l35",
        "No. ９１３５",
        "Ana #9135",
        "cust0mer9135",
        "\u{441}ustomer-91\u{417}5",
        "Client nº 9135",
    ] {
        let given = ours.sees(|tx| petname_from_own_name(tx, wished).unwrap());
        assert_eq!(given, format!("peer-{wished}"));
    }
    for ordinary in [
        "Studio 54",
        "Bob",
        "Solo 3",
        "Atelier 2000",
        "Bruno 1985",
        "ana1990",
        "No Boss",
    ] {
        let given = ours.sees(|tx| petname_from_own_name(tx, ordinary).unwrap());
        assert_eq!(given, ordinary);
    }
}

#[test]
fn only_the_number_of_the_relationship_itself_is_shown_for_a_name() {
    let (mut ours, peers) = Ours::with(Side::Inviter, &["ana"], PeerState::Paired);
    let mut peer = ours.sees(|tx| Relationship::load(tx, peers[0].ours).unwrap());
    let own = peer.number.unwrap();
    let other = if own == 9_135 { 9_136 } else { 9_135 };
    for (petname, shown) in [
        (format!("customer-{own}"), Some(own.to_string())),
        (format!("customer-{own}-2"), Some(format!("{own}-2"))),
        (format!("customer-{other}"), None),
        (format!("customer-{own}-x"), None),
    ] {
        peer.petname = petname;
        assert_eq!(peer.shown_number(), shown);
    }
}

#[test]
fn a_name_that_a_stranger_chose_never_stands_for_a_customer_number() {
    let (mut ours, _) = Ours::with(Side::Inviter, &["Ana"], PeerState::Paired);
    for (wished, given) in [
        ("10044", "peer-10044"),
        ("K-42", "peer-K-42"),
        ("k10044", "peer-k10044"),
        ("DUPONT01", "peer-DUPONT01"),
        ("Ana", "Ana-2"),
        ("Studio 54", "Studio 54"),
    ] {
        assert_eq!(
            ours.sees(|tx| find_free_petname(tx, wished).unwrap()),
            given
        );
    }
    let longest = ours.sees(|tx| find_free_petname(tx, &format!("{}a", "1".repeat(56))).unwrap());
    assert!(
        longest.starts_with("peer-1") && longest.len() <= 56,
        "{longest}"
    );
}
