//! Tests counter codes and the key agreement of an opening. Their exact bytes, and the headers that a
//! company refuses, are in `protocol/vectors`.

use std::convert::Infallible;

use allod_crypto::{
    AgreementIdentity, Invitation, InvitationError, SecretKey, SigningIdentity,
    pairing::{
        AddressError, CodeIdentity, CounterCode, Prekey, PrekeySecrets, RelayMailbox, Ways,
        fingerprint,
        opening::{Agreed, Header, Hello},
    },
    sha256,
};
use rand_core::{TryCryptoRng, TryRng, utils};

const CARD_KEY: [u8; 32] = [9; 32];

#[test]
fn both_sides_derive_the_same_keys_and_ids() {
    let (header, hers) = begin(1);
    let parsed = Header::parse(&header).unwrap();
    let (heard, its) = secrets().open_header(&CARD_KEY, &parsed).unwrap();

    assert_eq!(parsed.prekey, secrets().public().name(&CARD_KEY));
    assert_eq!(heard.verify_key, hello().verify_key);
    assert_eq!(heard.agreement, hello().agreement);
    assert_eq!(heard.greeting, hello().greeting);
    assert_eq!((its.inviter, its.scanner), (hers.inviter, hers.scanner));
    assert_eq!(values(its), values(hers));
}

#[test]
fn two_openings_to_one_prekey_share_no_key_and_no_id() {
    let [(first_header, first), (second_header, second)] = [1, 2].map(begin);
    let name = |header: &[u8]| Header::parse(header).unwrap().name();
    assert_ne!(name(&first_header), name(&second_header));

    let mut all = [values(first), values(second)].concat();
    let count = all.len();
    all.sort();
    all.dedup();
    assert_eq!(all.len(), count);
}

#[test]
fn a_header_shows_neither_her_keys_nor_her_greeting() {
    let (header, _) = begin(1);
    let hello = hello();
    for part in [
        hello.verify_key.as_bytes(),
        &hello.agreement,
        &hello.greeting[..],
    ] {
        assert!(!header.windows(part.len()).any(|window| window == part));
    }
}

#[test]
fn a_header_that_was_made_for_another_companys_card_does_not_open() {
    let (header, _) = secrets()
        .public()
        .begin_opening(&[8; 32], &hello(), &mut Stuck(1));
    assert!(!opens(&header));
}

#[test]
fn a_header_that_is_changed_or_cut_behind_its_name_does_not_open() {
    let (header, _) = begin(1);
    assert!(opens(&header));

    for index in (16..header.len()).step_by(61) {
        let mut changed = header.clone();
        changed[index] ^= 0x80;
        assert!(!opens(&changed), "changed at {index}");
        assert!(!opens(&header[..index]), "cut at {index}");
    }
}

#[test]
fn a_prekey_of_the_wrong_length_or_with_an_unusable_key_is_refused() {
    let bytes = secrets().public().to_bytes();
    assert_eq!(Prekey::from_bytes(&bytes), Ok(secrets().public()));
    assert!(Prekey::from_bytes(&bytes[1..]).is_err());
    assert!(Prekey::from_bytes(&[&bytes[..], &[0]].concat()).is_err());

    // Ed25519, X25519, and the two halves of X-Wing.
    for (range, filler) in [(0..32, 0), (32..64, 0), (64..96, 0xff), (1_248..1_280, 0)] {
        let mut weak = bytes.clone();
        weak[range.clone()].fill(filler);
        assert!(Prekey::from_bytes(&weak).is_err(), "{range:?}");
    }
}

#[test]
fn a_code_is_found_in_a_link_with_all_that_it_says() {
    for domain in [None, Some("shop.example")] {
        let code = CounterCode::new(identity(domain), ways(1)).unwrap();
        let link = format!("See https://app.example/#{}.", code.to_text());
        let found = CounterCode::find(&link.to_lowercase()).unwrap();

        assert_eq!(found.identity(), &identity(domain));
        assert_eq!(found.mailboxes(), ways(1).mailboxes);
        assert!(Invitation::find(&link).is_err());
    }
}

#[test]
fn a_code_keeps_its_name_when_its_keys_and_ways_change() {
    let name = |identity, count| CounterCode::new(identity, ways(count)).unwrap().name();
    let restored = CodeIdentity {
        card_key: SigningIdentity::from_bytes(&[6; 32]).public(),
        ..identity(Some("shop.example"))
    };
    let other = CodeIdentity {
        id: [6; 16],
        ..identity(None)
    };

    assert_eq!(name(restored, 2), name(identity(None), 1));
    assert_ne!(name(other, 1), name(identity(None), 1));
}

#[test]
fn a_code_with_any_byte_changed_or_missing_is_refused() {
    let code = CounterCode::new(identity(Some("shop.example")), ways(1)).unwrap();
    let raw = code.as_bytes();

    for index in 0..raw.len() {
        let mut changed = raw.to_vec();
        changed[index] ^= 1;
        assert!(CounterCode::from_bytes(&changed).is_err(), "at {index}");
        assert_eq!(
            CounterCode::from_bytes(&raw[..index]),
            Err(InvitationError::Truncated)
        );
    }
}

#[test]
fn a_code_whose_domain_is_no_host_name_is_neither_made_nor_read() {
    assert_eq!(
        CounterCode::new(identity(Some("shop.example/x")), ways(1)),
        Err(AddressError::HostName)
    );

    let code = CounterCode::new(identity(Some("shop.example")), ways(1)).unwrap();
    let mut raw = code.as_bytes()[..code.as_bytes().len() - 4].to_vec();
    let dot = raw.windows(8).position(|part| part == b".example").unwrap();
    raw[dot] = b'@';
    raw.extend(&sha256(&[&raw])[..4]);
    assert_eq!(CounterCode::from_bytes(&raw), Err(InvitationError::Damaged));
}

#[test]
fn a_code_that_would_not_fit_its_text_is_not_made() {
    let mut long = ways(5);
    for mailbox in &mut long.mailboxes {
        mailbox.relay = format!("{:a<250}", mailbox.relay);
    }
    assert_eq!(
        CounterCode::new(identity(None), long),
        Err(AddressError::TooMany)
    );
}

/// A random source that always yields the same byte.
struct Stuck(u8);

impl TryRng for Stuck {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        utils::next_word_via_fill(self)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        utils::next_word_via_fill(self)
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        bytes.fill(self.0);
        Ok(())
    }
}

impl TryCryptoRng for Stuck {}

fn secrets() -> PrekeySecrets {
    PrekeySecrets::from_seed(&SecretKey::from_bytes([1; 32]))
}

fn hello() -> Hello {
    Hello {
        verify_key: SigningIdentity::from_bytes(&[2; 32]).public(),
        agreement: AgreementIdentity::from_bytes(&[3; 32]).public(),
        greeting: b"good morning".to_vec(),
    }
}

fn begin(random: u8) -> (Vec<u8>, Agreed) {
    let prekey = secrets().public();
    prekey.begin_opening(&CARD_KEY, &hello(), &mut Stuck(random))
}

fn opens(header: &[u8]) -> bool {
    Header::parse(header).is_some_and(|header| secrets().open_header(&CARD_KEY, &header).is_ok())
}

/// The tag, the four ids and two keys of a relationship.
fn values(agreed: Agreed) -> Vec<Vec<u8>> {
    let keys = agreed.secret.into_key_schedule();
    vec![
        agreed.tag.to_vec(),
        agreed.inviter.route_id.to_vec(),
        agreed.inviter.log_id.to_vec(),
        agreed.scanner.route_id.to_vec(),
        agreed.scanner.log_id.to_vec(),
        keys.forward_key.expose().to_vec(),
        keys.restore_psk.expose().to_vec(),
    ]
}

fn identity(domain: Option<&str>) -> CodeIdentity {
    CodeIdentity {
        card_key: SigningIdentity::from_bytes(&[4; 32]).public(),
        company: fingerprint(&[5; 32]),
        id: [7; 16],
        domain: domain.map(str::to_owned),
    }
}

fn ways(count: u8) -> Ways {
    let mailbox = |number| RelayMailbox {
        relay: format!("https://relay{number}.example"),
        name: [number; 16],
    };
    Ways {
        mailboxes: (0..count).map(mailbox).collect(),
        ..Ways::default()
    }
}
