//! Tests of how invitations are written and read.

use super::*;
use crate::{limits::INVITATION_SEARCHED_MAX_BYTES, rng::SeededRng};

const EXPIRES: u64 = 1_795_000_000;

fn ip4() -> DialAddress {
    DialAddress {
        host: Host::Ip4(Ipv4Addr::new(192, 0, 2, 7)),
        transport: Transport::Quic,
        port: 4001,
    }
}

fn dns(name: &str) -> DialAddress {
    DialAddress {
        host: Host::Dns(name.to_owned()),
        transport: Transport::Tcp,
        port: 443,
    }
}

fn invitation(addresses: Vec<DialAddress>) -> Invitation {
    Invitation::new([5; 32], addresses, EXPIRES, &mut SeededRng::new(1)).unwrap()
}

/// The bytes of [`ip4`].
const IP4: [u8; 8] = [4, 192, 0, 2, 7, 2, 0xa1, 0x0f];

fn with_ways(ways: &[(u8, &[u8])]) -> Vec<u8> {
    let mut raw = invitation(vec![]).to_bytes()[..73].to_vec();
    raw.push(u8::try_from(ways.len()).unwrap());
    for (kind, body) in ways {
        raw.push(*kind);
        raw.extend(u16::try_from(body.len()).unwrap().to_le_bytes());
        raw.extend(*body);
    }
    raw.extend(checksum(&raw));
    raw
}

fn refused(text: &str) -> Option<InvitationError> {
    Invitation::parse(text).err()
}

#[test]
fn an_invitation_reads_back_whatever_a_messenger_does_to_it() {
    let ip6 = DialAddress {
        host: Host::Ip6(Ipv6Addr::LOCALHOST),
        transport: Transport::Tcp,
        port: 1,
    };
    for addresses in [
        vec![],
        vec![ip4()],
        vec![ip6.clone(), dns("node.example.org")],
        vec![ip4(), ip6],
    ] {
        let made = invitation(addresses);
        let text = made.to_text();
        assert!(
            text.bytes()
                .all(|b| b.is_ascii_uppercase() || matches!(b, b'2'..=b'7' | b':')),
            "{}",
            *text
        );

        let wrapped: Vec<String> = text
            .as_bytes()
            .chunks(30)
            .map(|c| String::from_utf8(c.to_vec()).unwrap())
            .collect();
        for sent in [
            text.to_string(),
            text.to_lowercase(),
            format!("\n  {} \n", *text),
            wrapped.join("\r\n"),
        ] {
            let read = Invitation::parse(&sent).unwrap();
            assert_eq!(*read.to_bytes(), *made.to_bytes());
            assert_eq!(read.hash(), made.hash());
            assert_eq!(read.psk().expose(), made.psk().expose());
            assert_eq!(read.addresses(), made.addresses());
            assert_eq!(
                (read.bundle_hash(), read.expires_unix_s()),
                (&[5; 32], EXPIRES)
            );
        }
    }
}

#[test]
fn unknown_ways_are_skipped_and_still_bound_by_the_hash() {
    let unknown: [(u8, &[u8]); 4] = [
        (2, b"a mailbox"),
        (200, b""),
        (1, &[9, 9, 9]),
        (1, &[4, 192, 0, 2, 7, 3, 1]),
    ];
    let raw = with_ways(&[&unknown[..], &[(1, &IP4[..])]].concat());
    let read = Invitation::from_bytes(&raw).unwrap();
    assert_eq!(
        (read.addresses(), read.hash()),
        (&[ip4()][..], sha256(&[&raw]))
    );
    assert_eq!(
        Invitation::from_bytes(&with_ways(&unknown)).err(),
        Some(InvitationError::Newer { version: 2 })
    );

    let longer = [&IP4[..], &[0]].concat();
    for ways in [
        vec![(1, &IP4[..7])],
        vec![(1, &longer[..])],
        vec![(1, &IP4[..]); INVITATION_WAYS_MAX + 1],
    ] {
        assert_eq!(
            Invitation::from_bytes(&with_ways(&ways)).err(),
            Some(InvitationError::Damaged),
            "{ways:?}"
        );
    }
}

#[test]
fn an_invitation_is_found_in_what_links_mail_and_chat_put_around_it() {
    for made in [
        invitation(vec![ip4()]),
        invitation(vec![dns("node.example.org")]),
    ] {
        let text = made.to_text().to_string();
        let wrapped = |width: usize, between: &str| {
            text.as_bytes()
                .chunks(width)
                .map(|line| str::from_utf8(line).unwrap())
                .collect::<Vec<_>>()
                .join(between)
        };
        for sent in [
            format!("https://shop.example/allod#{text}"),
            format!(
                "<https://shop.example/#code={}&lang=fr>",
                text.replace(':', "%3a")
            ),
            format!("web+allod:{text}"),
            format!("Your code for Allod: {text} and it works for 2 minutes"),
            format!("Voilà : « {text} ». À bientôt"),
            format!("Use {}.", text.to_lowercase()),
            format!("`{text}`"),
            format!("```\n{text}\n```"),
            format!("> > Hello\r\n> > {}\r\n> > Thanks", wrapped(60, "\r\n> > ")),
            wrapped(4, "\u{a0}\u{200b}"),
            format!("The first was cut: {}. Again: {text}", &text[..90]),
        ] {
            assert_eq!(
                Invitation::find(&sent).map(|found| found.hash()),
                Ok(made.hash()),
                "{sent}"
            );
        }
    }
}

#[test]
fn a_search_says_what_is_wrong_with_the_nearest_thing_to_an_invitation() {
    let text = invitation(vec![ip4()]).to_text().to_string();
    let newer = format!(
        "{PREFIX}{}",
        BASE32_NOPAD.encode(&with_ways(&[(2, b"a mailbox")]))
    );
    let padded = |size_bytes: usize| format!("{text}{}", " ".repeat(size_bytes - text.len()));
    assert!(Invitation::find(&padded(INVITATION_SEARCHED_MAX_BYTES)).is_ok());

    for (sent, error) in [
        (
            " Hello".to_owned(),
            InvitationError::NotAnInvitation {
                begins: "Hello".to_owned(),
            },
        ),
        (
            format!("For Allod: `{}`. Allod: thanks", &text[..90]),
            InvitationError::Truncated,
        ),
        (
            format!("{}0{}", &text[..90], &text[91..]),
            InvitationError::Damaged,
        ),
        (format!("{text}A"), InvitationError::Damaged),
        (
            format!("{PREFIX}{}", "A ".repeat(INVITATION_TEXT_MAX_BYTES)),
            InvitationError::Damaged,
        ),
        (
            format!("Use {newer} today"),
            InvitationError::Newer { version: 2 },
        ),
        (
            padded(INVITATION_SEARCHED_MAX_BYTES + 1),
            InvitationError::TooLong,
        ),
    ] {
        assert_eq!(Invitation::find(&sent).err(), Some(error), "{sent:.200}");
    }
}

#[test]
fn every_shorter_text_is_cut_short() {
    let text = invitation(vec![ip4(), dns("node.example.org")]).to_text();
    for text in [&text, &invitation(vec![dns("node.example.org")]).to_text()] {
        for length in PREFIX.len()..text.len() {
            assert_eq!(
                refused(&text[..length]),
                Some(InvitationError::Truncated),
                "{length} of {}",
                text.len()
            );
        }
    }

    for length in 0..PREFIX.len() {
        assert!(
            matches!(
                refused(&text[..length]),
                Some(InvitationError::NotAnInvitation { .. })
            ),
            "{length}"
        );
    }
}

#[test]
fn every_wrong_character_is_noticed() {
    let text = invitation(vec![ip4()]).to_text();
    for place in PREFIX.len()..text.len() {
        for wrong in ['A', 'Q', '7', '0', '1', '8', '=', '-', 'é'] {
            let mut broken: Vec<char> = text.chars().collect();
            if broken[place] == wrong {
                continue;
            }

            broken[place] = wrong;
            let broken: String = broken.into_iter().collect();
            // A changed length field looks like truncation, but no change may yield a valid
            // invitation.
            let error = refused(&broken);
            assert!(
                matches!(
                    error,
                    Some(InvitationError::Damaged | InvitationError::Truncated)
                ),
                "{place} {error:?}"
            );
        }
    }
}

#[test]
fn one_invitation_has_one_text() {
    for addresses in [
        vec![],
        vec![ip4()],
        vec![dns("a.b")],
        vec![dns("ab.c")],
        vec![dns("abc.d")],
        vec![dns("abcd.e")],
    ] {
        let text = invitation(addresses).to_text();
        for extra in ["A", "AA", "B", "7777", "AAAAAAAA"] {
            assert_eq!(
                refused(&format!("{}{extra}", *text)),
                Some(InvitationError::Damaged),
                "{extra}"
            );
        }

        // Only zeros are accepted as the padding bits of the last character.
        let last = text.chars().last().unwrap();
        for other in "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"
            .chars()
            .filter(|c| *c != last)
        {
            assert_eq!(
                refused(&format!("{}{other}", &text[..text.len() - 1])),
                Some(InvitationError::Damaged)
            );
        }
    }
}

#[test]
fn what_is_no_invitation_is_named_by_its_beginning() {
    let error = refused("https://example.org/ALLOD:AAAA").unwrap();
    assert_eq!(
        error,
        InvitationError::NotAnInvitation {
            begins: "https://exam".to_owned()
        }
    );
    assert_eq!(
        error.to_string(),
        "this is not an invitation: it begins with \"https://exam\""
    );

    let begins = |text| match refused(text) {
        Some(InvitationError::NotAnInvitation { begins }) => begins,
        other => panic!("{other:?}"),
    };
    assert_eq!(begins(""), "");
    assert_eq!(begins("ALLODé:AAAA"), "ALLODé:AAAA");
    assert_eq!(begins("a\u{1b}[31mred"), "a [31mred");
}

#[test]
fn a_later_version_is_named_if_its_text_is_whole() {
    let mut raw = invitation(vec![]).to_bytes().to_vec();
    raw[0] = 3;
    let end = raw.len() - CHECKSUM_BYTES;
    let sum = checksum(&raw[..end]);
    assert_eq!(
        Invitation::from_bytes(&raw).err(),
        Some(InvitationError::Damaged),
        "its sum is version 2's"
    );

    raw[end..].copy_from_slice(&sum);
    assert_eq!(
        Invitation::from_bytes(&raw).err(),
        Some(InvitationError::Newer { version: 3 })
    );

    let text = format!("{PREFIX}{}", BASE32_NOPAD.encode(&raw));
    assert_eq!(refused(&text), Some(InvitationError::Newer { version: 3 }));
    for earlier in [0, 1] {
        raw[0] = earlier;
        let sum = checksum(&raw[..end]);
        raw[end..].copy_from_slice(&sum);
        assert_eq!(
            Invitation::from_bytes(&raw).err(),
            Some(InvitationError::Damaged)
        );
    }
}

#[test]
fn a_text_longer_than_any_invitation_is_not_even_decoded() {
    let label = "a".repeat(61);
    let longest = dns(&[label.as_str(); 4].join("."));
    let Host::Dns(name) = &longest.host else {
        unreachable!()
    };
    assert_eq!(name.len(), 247);

    let text = invitation(vec![longest.clone(); 4]).to_text();
    assert!(text.len() <= INVITATION_TEXT_MAX_BYTES && Invitation::parse(&text).is_ok());
    let too_long = Invitation::new([5; 32], vec![longest; 5], EXPIRES, &mut SeededRng::new(1));
    assert_eq!(too_long.err(), Some(AddressError::TooMany));

    let of_size =
        |size_bytes: usize| with_ways(&[(WAY_ADDRESS, &IP4), (9, &vec![0; size_bytes - 92])]);
    assert!(
        Invitation::parse(
            &Invitation::from_bytes(&of_size(RAW_MAX_BYTES))
                .unwrap()
                .to_text()
        )
        .is_ok()
    );
    assert_eq!(
        Invitation::from_bytes(&of_size(RAW_MAX_BYTES + 1)).err(),
        Some(InvitationError::TooLong)
    );
    let over = format!("{PREFIX}{}", "A".repeat(INVITATION_TEXT_MAX_BYTES));
    assert_eq!(refused(&over), Some(InvitationError::TooLong));
}

#[test]
fn addresses_that_cannot_be_dialled_stand_in_no_invitation() {
    let make = |addresses| {
        Invitation::new([5; 32], addresses, EXPIRES, &mut SeededRng::new(1)).map(|_| ())
    };
    assert_eq!(make(vec![ip4(); INVITATION_WAYS_MAX]), Ok(()));
    assert_eq!(
        make(vec![ip4(); INVITATION_WAYS_MAX + 1]),
        Err(AddressError::TooMany)
    );
    assert_eq!(
        make(vec![DialAddress { port: 0, ..ip4() }]),
        Err(AddressError::NoPort)
    );

    let long_label = "a".repeat(64);
    let long_name = [["a"; 127].join(".").as_str(), "b"].join(".");
    for name in [
        "",
        ".",
        "a.",
        ".a",
        "a..b",
        "-a",
        "a-",
        "A.b",
        "a_b",
        "é.fr",
        "a b",
        &long_label,
        &long_name,
    ] {
        assert_eq!(make(vec![dns(name)]), Err(AddressError::HostName), "{name}");
    }

    let longest_name = ["a"; 127].join(".");
    assert_eq!(longest_name.len(), HOST_NAME_MAX_BYTES);
    for name in [
        "a",
        "a.b",
        "xn--caf-dma.example",
        "1.2.example",
        "a-b",
        &longest_name,
    ] {
        assert_eq!(make(vec![dns(name)]), Ok(()), "{name}");
    }
}

#[test]
fn raw_bytes_with_the_port_0_are_damaged() {
    let mut raw = invitation(vec![ip4()]).to_bytes().to_vec();
    let port = raw.len() - CHECKSUM_BYTES - 2;
    raw[port..port + 2].fill(0);
    let end = raw.len() - CHECKSUM_BYTES;
    let sum = checksum(&raw[..end]);
    raw[end..].copy_from_slice(&sum);
    assert_eq!(
        Invitation::from_bytes(&raw).err(),
        Some(InvitationError::Damaged)
    );
}

#[test]
fn no_invitation_shows_its_secret_and_no_two_share_one() {
    let mut rng = SeededRng::new(2);
    let mut psk = || {
        Invitation::new([5; 32], vec![], EXPIRES, &mut rng)
            .unwrap()
            .psk()
    };
    assert_ne!(psk().expose(), psk().expose());
    assert_eq!(format!("{:?}", invitation(vec![])), "Invitation(..)");
}

proptest::proptest! {
    #[test]
    fn any_text_is_read_or_refused(text: String, tail in "[a-z2-7 ]{0,400}") {
        let _ = Invitation::parse(&text);
        let _ = Invitation::find(&format!("{text}allod:{tail}{text}"));
        let _ = Invitation::parse(&format!("ALLOD:{text}"));
        let _ = Invitation::parse(&format!("ALLOD:AI{tail}"));
    }

    #[test]
    fn what_any_bytes_read_as_writes_the_same_bytes(mut bytes: Vec<u8>) {
        bytes.insert(0, VERSION);
        let sum = checksum(&bytes);
        bytes.extend_from_slice(&sum);
        if let Ok(invitation) = Invitation::from_bytes(&bytes) {
            proptest::prop_assert_eq!(&*invitation.to_bytes(), &bytes);
        }
    }
}
