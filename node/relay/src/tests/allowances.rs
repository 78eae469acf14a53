//! What an allowance gives to a company, and to nobody else.

use allod_protocol::{
    model::relay::MailboxName,
    peer::company_key::RELAY_DOMAIN,
    wire::frame::{Frame, LinkEnd, Part},
};
use allod_runtime::relay::{
    allowance_proof::{AllowanceProof, HEADER},
    json::RelayInfo,
};

use super::{
    posts::{frame, key, secret},
    readers::Shop,
    *,
};
use crate::{
    Allowance,
    limits::{CHOICES_A_DAY, MAILBOXES_A_DAY, PAIRING_FRAMES_A_DAY},
};

pub(super) fn proof(signer: &str, relay: &str, day: u64) -> AllowanceProof {
    let bytes = AllowanceProof::signed_bytes(&url(relay), day);
    AllowanceProof {
        day,
        key: key(signer).public().to_bytes(),
        signature: key(signer).sign(RELAY_DOMAIN, &bytes),
    }
}

/// A caller that proves the shop's key from this address.
fn company_at(from: &str) -> Shop {
    let mut shop = Shop::new(1);
    let proof = proof("shop", "one", START.day());
    shop.headers = format!("{}{HEADER}: {proof}\r\n", headers(None, from));
    shop
}

async fn allowed(customers: u32) -> Stall {
    let relay = Arc::<World>::default().relay("one").await;
    let key = key("shop").public().to_bytes();
    let mut operator = relay.operator();
    operator.allow(&key, Allowance { customers }).unwrap();
    relay
}

async fn describe(relay: &Stall, proofs: &str) -> RelayInfo {
    let header = format!("{HEADER}: {proofs}\r\n");
    serde_json::from_value(relay.call("GET relay", &header, b"").await.unwrap()).unwrap()
}

#[tokio::test]
async fn an_allowance_gives_more_mailboxes_to_its_company_alone_and_no_more_choices() {
    let relay = allowed(1_000).await;
    let shop = company_at(HOME);
    let opened = shop.open(&relay, 0..1_000).await.unwrap();
    assert_eq!(opened["refused"], json!([]));
    assert_eq!(
        shop.open(&relay, 1_000..1_002).await,
        refused(MAILBOXES_A_DAY.name)
    );

    let opened = Shop::new(2).open(&relay, 2_000..2_501).await.unwrap();
    assert_eq!(opened["refused"], json!([name(&secret(2_500))]));

    let about = describe(&relay, &proof("shop", "one", START.day()).to_string()).await;
    assert_eq!(about.limits[MAILBOXES_A_DAY.name], 1_000);
    assert_eq!(about.limits[CHOICES_A_DAY.name], CHOICES_A_DAY.max);
}

#[tokio::test]
async fn a_thief_of_the_key_uses_up_none_of_the_companys_day() {
    let relay = allowed(500).await;
    let thief = company_at("192.0.2.66");
    thief.open(&relay, 0..500).await.unwrap();
    assert!(thief.open(&relay, 500..501).await.is_err());
    assert!(company_at(HOME).open(&relay, 500..501).await.is_ok());
}

#[tokio::test]
async fn only_a_present_signature_for_this_relay_proves_an_allowance() {
    let mut relay = allowed(1_000).await;
    relay.stop().await;
    relay.start().await;
    let today = START.day();
    let good = proof("shop", "one", today);
    let stranger = proof("stranger", "one", today);
    let forged = AllowanceProof {
        key: good.key,
        ..stranger.clone()
    };

    for (proofs, expected) in [
        (good.to_string(), Some(1_000)),
        (proof("shop", "one", today - 1).to_string(), Some(1_000)),
        (format!("{stranger}, {good}"), Some(1_000)),
        (stranger.to_string(), None),
        (forged.to_string(), None),
        (proof("shop", "two", today).to_string(), None),
        (proof("shop", "one", today - 2).to_string(), None),
        (proof("shop", "one", today + 2).to_string(), None),
        ("1.2.3,,x".to_owned(), None),
    ] {
        let about = describe(&relay, &proofs).await;
        assert_eq!(about.allowance, expected, "{proofs}");
    }

    assert!(relay.operator().disallow(&good.key).unwrap());
    assert_eq!(describe(&relay, &good.to_string()).await.allowance, None);
}

#[tokio::test]
async fn a_company_has_room_for_more_mailboxes_than_an_address() {
    let relay = allowed(1_000).await;
    let mut shop = company_at(HOME);
    let mut remembered = 0;
    for first in (0..36_000).step_by(1_000) {
        let mail = shop.watch(&relay, first..first + 1_000).await;
        remembered += usize::from(mail.reader.unwrap().remembered);
    }
    assert_eq!(remembered, 34);

    let mail = Shop::new(2).watch(&relay, 0..1_000).await;
    assert!(mail.reader.unwrap().remembered, "others keep their room");
}

#[tokio::test]
async fn more_customers_of_a_large_shop_pair_from_one_address() {
    let relay = allowed(1_000).await;
    let mut shop = company_at(HOME);
    shop.open(&relay, 0..1).await.unwrap();
    let request = Frame {
        to: LinkEnd([1; 16]),
        from: LinkEnd([2; 16]),
        reply: MailboxName([3; 16]),
        part: Part::PairRequest(1),
        body: Vec::new(),
    };
    let request = frame(&request.encode());

    for _ in 0..4 {
        shop.watch(&relay, 0..1).await;
        relay.world.pass(Duration::from_secs(60));
        for _ in 0..PAIRING_FRAMES_A_DAY.max / 2 {
            relay.post(&secret(0), &request, HOME).await.unwrap();
        }
    }
    assert_eq!(
        relay.post(&secret(0), &request, HOME).await,
        refused(PAIRING_FRAMES_A_DAY.name)
    );
}
