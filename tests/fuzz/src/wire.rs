//! Fuzz targets that decode wire and stored formats, and check that they encode to the same bytes.

use std::sync::LazyLock;

use allod_crypto::{
    Aad, Bundle, Domain, Invitation, Padding, SecretKey, Vault, VerifyKey,
    limits::INVITATION_SEARCHED_MAX_BYTES,
    pairing::{CounterCode, Prekey, PrekeySecrets, opening::Header as OpeningHeader},
    seal, sha256,
};
use allod_protocol::{
    dispatch::kinds::Body,
    exchanges::devices::DeviceState,
    model::{
        checkout::CheckoutState,
        codec::Coded,
        id::LogId,
        limits::{CHOICE_BYTES, QUOTE_BYTES, QUOTE_REQUEST_BYTES},
        parcel_code::ParcelCode,
        path::{FieldPath, Path, RecordPath, Selector},
        purpose::Purpose,
        time::Timestamp,
        value::{Type, Value},
    },
    peer::{
        log::{OwnLog, PeerLog},
        pairing::{checkout_link::is_page_of, invitation::parse_scanned},
        relationship::{PeerRef, Relationship},
    },
    record::Counts,
    sharing::{ask::Ask, grant::Grant},
    step::job::Job,
    wire::{
        announcement::{Announcement, AnnouncementKey},
        body::{CellContent, CellsPayload, KeysPayload, ServedPayload, WireBody},
        card::{Card, CardSecret, FiledCard},
        extras::WithinLimits,
        frame::Frame,
        header::{Header, SignedHead, WireEntry},
        hint,
        opening::{Greeting, Opening},
        pair::{PairAnswer, PairRequest},
        post::Post,
        recall::{Recall, RecallBinding, RecallReceipt},
        relayed::{RelayedBinding, RelayedMessage},
        session::{Resumption, SessionAnswer, SessionRequest, SyncMessage},
    },
};
use allod_sim::rng::TestRng;
use strum::IntoEnumIterator;

/// What decodes, encodes to the very bytes.
fn coded<T: Coded>(bytes: &[u8]) -> Option<T> {
    let read = T::decode(bytes).ok()?;
    assert_eq!(read.encode(), bytes, "two encodings mean the same");
    Some(read)
}

/// An invitation, as raw bytes and as text.
pub fn invitation(bytes: &[u8]) {
    if let Ok(read) = Invitation::from_bytes(bytes) {
        assert_eq!(read.to_bytes().as_slice(), bytes);
        let again = Invitation::parse(&read.to_text()).expect("what we write, we read");
        assert_eq!(again.hash(), read.hash());
    }

    let text = String::from_utf8_lossy(bytes);
    let found = Invitation::find(&text);
    let is_whole = text.len() <= INVITATION_SEARCHED_MAX_BYTES && Invitation::parse(&text).is_ok();
    assert!(
        found.is_ok() || !is_whole,
        "a search finds what is an invitation as a whole"
    );

    if let Ok(read) = found {
        let again = Invitation::parse(&read.to_text()).expect("what we write, we read");
        assert_eq!(again.hash(), read.hash());
    }
}

/// A parcel code as staff paste it, the link of a checkout, and the page in a domain's file.
pub fn checkout(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    if let Ok(code) = text.parse::<ParcelCode>() {
        assert_eq!(code.to_string().parse(), Ok(code), "what we write, we read");
    }
    if let Some(state) = CheckoutState::find(&text) {
        let link = state.append_to("");
        assert!(!link[1..].contains(['&', '#', '%']), "a state adds a value");
        assert_eq!(CheckoutState::find(&link), Some(state));
    }

    if is_page_of(&text, "shop.example") {
        let lower = text.to_ascii_lowercase();
        let rest = lower.strip_prefix("https://shop.example");
        let rest = rest.expect("a page begins with its host");
        let path = rest.trim_start_matches(|letter: char| letter == ':' || letter.is_ascii_digit());
        assert!(!rest.starts_with(|letter: char| letter.is_ascii_digit()));
        assert!(
            path.is_empty() || path.starts_with(['/', '?']),
            "another host"
        );
        assert!(!path.contains(['#', '\\', '"', '<']));
    }
}

/// A counter code, as raw bytes and as text, and whatever a person may paste.
pub fn counter_code(bytes: &[u8]) {
    if let Ok(read) = CounterCode::from_bytes(bytes) {
        assert_eq!(read.as_bytes(), bytes);
        assert!(read.identity().card_key.is_usable());
        assert_eq!(
            CounterCode::find(&read.to_text()),
            Ok(read),
            "what we write, we read"
        );
        assert!(
            Invitation::from_bytes(bytes).is_err(),
            "no code is an invitation"
        );
    }
    if let Ok(read) = parse_scanned(&String::from_utf8_lossy(bytes)) {
        let again = parse_scanned(&read.to_text()).expect("what we write, we read");
        assert_eq!(again.to_text(), read.to_text());
        assert!(
            !read
                .domain()
                .unwrap_or_default()
                .contains(['/', ':', '@', '?', '#']),
            "a code's domain is more than a host"
        );
    }
}

/// A message at a relay. It is also tried with zeros up to each fixed size, which a fuzzer would
/// not find.
pub fn post(bytes: &[u8]) {
    for size in [0, QUOTE_REQUEST_BYTES, CHOICE_BYTES, QUOTE_BYTES] {
        let mut padded = bytes.to_vec();
        padded.resize(size.max(bytes.len()), 0);
        if let Ok(read) = Post::decode(&padded) {
            assert_eq!(read.encode(), padded);
        }
    }
}

/// The messages of a pairing, and the bundle in them.
pub fn pairing(bytes: &[u8]) {
    coded::<PairRequest>(bytes);
    coded::<PairAnswer>(bytes);
    if let Ok(bundle) = Bundle::from_bytes(bytes) {
        assert_eq!(bundle.to_bytes().as_slice(), bytes);
    }
}

/// A filed card, as a relay or a scanner gets it, and a card as it is inside its seal.
pub fn card(bytes: &[u8]) {
    if let Some(mut read) = coded::<FiledCard>(bytes)
        && FiledCard::verify(bytes).is_some()
    {
        read.filing.address.name[0] ^= 1;
        assert!(
            FiledCard::verify(&read.encode()).is_none(),
            "a filing holds for another code"
        );
    }

    // Whoever has seen a code can seal any card for it.
    let secret = CardSecret::of_code(&[1; 16]);
    let opens = |card: &Card| {
        let sealed = card.seal(&secret, &mut TestRng::stream(1, "card"));
        Card::open(&sealed, &secret).is_some()
    };
    if let Some(mut read) = coded::<Card>(bytes)
        && opens(&read)
    {
        read.body.preview.scanned[0] ^= 1;
        assert!(!opens(&read), "a proof holds for another code");
    }
}

/// An opening as a post, its prekey, and the greeting inside its header.
pub fn opening(bytes: &[u8]) {
    static SECRETS: LazyLock<PrekeySecrets> =
        LazyLock::new(|| PrekeySecrets::from_seed(&SecretKey::from_bytes([5; 32])));

    coded::<Greeting>(bytes);
    if let Ok(prekey) = Prekey::from_bytes(bytes) {
        assert_eq!(prekey.to_bytes(), bytes);
    }

    let Some(read) = Opening::from_post(bytes) else {
        return;
    };
    let slot = bytes[3..19].try_into().expect("a slot follows the head");
    assert_eq!(read.to_post(slot), bytes, "two encodings mean the same");
    if let Some(header) = OpeningHeader::parse(&read.header) {
        assert!(
            SECRETS.open_header(&[6; 32], &header).is_err(),
            "a header opens under another prekey"
        );
    }
}

/// The messages of a session, sealed and open.
pub fn session(bytes: &[u8]) {
    coded::<SessionRequest>(bytes);
    coded::<SessionAnswer>(bytes);
    coded::<SyncMessage>(bytes);
    coded::<Resumption>(bytes);
}

/// An entry: header, signature, body, payload, cut out of the bytes.
pub fn entry(bytes: &[u8]) {
    for length in [Header::BYTES, Header::LONG_BYTES] {
        if let Some(header) = bytes.get(..length)
            && let Some(read) = Header::from_bytes(header)
        {
            assert_eq!(read.to_bytes(), header);
        }
    }

    let (header, rest) = bytes.split_at(bytes.len().min(Header::BYTES));
    let (signature, rest) = rest.split_at(rest.len().min(64));
    let (body, payload) = rest.split_at(rest.len() / 2);
    let [header, signature, body, payload] = [header, signature, body, payload].map(<[u8]>::to_vec);
    let entry = WireEntry {
        header,
        signature,
        body,
        payload,
    };
    assert!(
        entry.verify(&VerifyKey::from_bytes([7; 32])).is_none(),
        "nobody signed it"
    );
}

/// Bodies of entries and what they carry. The first byte chooses the kind.
pub fn body(bytes: &[u8]) {
    coded::<WireBody>(bytes);
    coded::<KeysPayload>(bytes);
    coded::<CellsPayload>(bytes);
    coded::<ServedPayload>(bytes);
    coded::<CellContent>(bytes);
    if let Some(state) = coded::<DeviceState>(bytes).filter(DeviceState::is_within_limits) {
        assert!(
            state
                .details
                .iter()
                .all(|detail| detail.path().to_string().starts_with("contact/me/"))
        );
    }

    if let Some((kind, bytes)) = bytes.split_first()
        && let Ok((read, extras)) = Body::decode_with_extras(u16::from(*kind), bytes)
    {
        assert_eq!(extras.append_to(read.encode()), bytes);
        assert!(!read.name().is_empty());
    }
}

/// Signed heads.
pub fn head(bytes: &[u8]) {
    coded::<SignedHead>(bytes);
    if let Some(signed) = coded::<SyncMessage>(bytes).and_then(|sync| sync.heads.first().cloned()) {
        assert!(
            signed.verify(&VerifyKey::from_bytes([7; 32])).is_none(),
            "nobody signed it"
        );
    }
}

/// The frames of a link through a relay.
pub fn mailbox_frame(bytes: &[u8]) {
    if let Ok(frame) = Frame::decode(bytes) {
        assert_eq!(frame.encode(), bytes, "two encodings mean the same");
        assert!(frame.body.len() <= frame.part.body_max_bytes());
    }
}

/// Hints, read on the day of the first release.
pub fn hint(bytes: &[u8]) {
    let now = Timestamp::from_millis(1_795_507_200_000);
    if hint::decode(bytes, now).is_some() {
        assert_eq!(bytes.len(), hint::HINT_BYTES);
        assert!(
            hint::decode(bytes, Timestamp::from_millis(u64::MAX)).is_none(),
            "every hint ends"
        );
    }
}

/// An entry of a company's announcement: as it is, and sealed by somebody who has seen the code.
pub fn announcement(bytes: &[u8]) {
    let company = [5; 16];
    let host = [192, 168, 1, 9];
    let sealed = seal(
        &SecretKey::from_bytes(sha256(&[b"allod/announcement/company/1", &company])),
        Domain::PairingMessage,
        &Aad::new(b"announcement").bytes(&host).finish(),
        bytes,
        Padding::None,
        &mut TestRng::stream(0, "announcement"),
    );
    let announcement = Announcement {
        host: host.into(),
        entries: vec![bytes.to_vec(), sealed],
    };

    let now = Timestamp::from_millis(1_795_507_200_000);
    let found = announcement.open(&AnnouncementKey::of_company(company), now);
    assert!(found.is_none(), "a forged announcement opens");
}

/// A relayed message, a recall or its receipt: its plaintext, and a post that anybody may have put
/// into a mailbox.
pub fn relayed(bytes: &[u8]) {
    coded::<RelayedMessage>(bytes);
    coded::<Recall>(bytes);
    coded::<RecallReceipt>(bytes);
    let restore_psk = SecretKey::from_bytes([3; 32]);
    let binding = RecallBinding {
        tag: [1; 32],
        lender: allod_crypto::Role::Inviter,
        restore_psk,
    };
    let lender = allod_crypto::SigningIdentity::from_bytes(&[4; 32]).public();
    assert!(
        Recall::open(bytes, &binding, &lender).is_none(),
        "a forged recall opens"
    );

    let log = LogId::from_bytes([2; 16]);
    let binding = RelayedBinding {
        tag: [1; 32],
        writer: allod_crypto::Role::Inviter,
        writers_log: log,
        readers_log: log,
    };
    assert!(
        RelayedMessage::open(bytes, &SecretKey::from_bytes([3; 32]), &binding).is_none(),
        "a forgery opens"
    );
}

/// What a node stores: rows as they are once they were opened, and the vault file.
pub fn stored(bytes: &[u8]) {
    coded::<Relationship>(bytes);
    coded::<PeerRef>(bytes);
    coded::<Grant>(bytes);
    coded::<OwnLog>(bytes);
    coded::<PeerLog>(bytes);
    coded::<Job>(bytes);
    coded::<Ask>(bytes);
    coded::<Counts>(bytes);
    coded::<Value>(bytes);
    if let Ok(locked) = Vault::read(bytes) {
        let _ = locked.unlock_unprotected();
    }
}

/// The cursor of a company's feed.
pub fn cursor(bytes: &[u8]) {
    use allod_protocol::back_office::feed::cursor_text;

    let text = String::from_utf8_lossy(bytes);
    for shard in [0, 1] {
        if let Ok(Some(cursor)) = cursor_text::parse(shard, &text) {
            let written = cursor_text::format(shard, cursor);
            assert!(text.contains(&written));
            assert_eq!(cursor_text::parse(shard, &written), Ok(Some(cursor)));
        }
    }
}

/// Names, paths, selectors, purposes, values as a person types them.
pub fn path(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    if let Ok(read) = text.parse::<Path>() {
        assert_eq!(read.to_string().parse::<Path>().as_ref(), Ok(&read));
    }
    if let Ok(read) = text.parse::<FieldPath>() {
        assert_eq!(read.to_string().parse::<FieldPath>().as_ref(), Ok(&read));
        assert!(Selector::Field(read.clone()).covers(&read));
    }
    if let Ok(read) = text.parse::<RecordPath>() {
        assert_eq!(read.to_string().parse::<RecordPath>().as_ref(), Ok(&read));
    }
    if let Ok(read) = text.parse::<Selector>() {
        assert_eq!(read.to_string().parse::<Selector>().as_ref(), Ok(&read));
    }

    let _ = Purpose::parse(&text);
    let _ = LogId::parse_prefix(&text);
    for expected in Type::iter() {
        if let Ok(read) = Value::parse(expected, &text) {
            assert_eq!(
                Value::decode(&read.encode()).as_ref(),
                Ok(&read),
                "{expected:?}"
            );
        }
    }
}
