//! Tests that the reader alone chooses the purpose that it signs as used.

use allod_protocol::{
    model::{
        purpose::Purpose,
        refusal::{Code, Refusal},
    },
    step::command::{self, Mode, ReadContext},
};
use allod_sim::{World, network::NodeId, scenario::GrantOptions};

const PHONE: &str = "contact/me/phone";
const DELIVERY: &str = "DeliveryOfGoods";
const SELLING: &str = "SellDataToThirdParties";

fn lend_for_selling(
    world: &mut World,
    (alice, shop): (NodeId, NodeId),
    selectors: &[&str],
    mode: Mode,
) -> String {
    let mut command = world.grant_command(
        alice,
        shop,
        selectors,
        &GrantOptions {
            mode,
            ..GrantOptions::default()
        },
    );
    command.lending.purpose = Purpose::parse(SELLING).unwrap();
    let view = world.run_ok(alice, command);
    world.settle();
    view.grant
}

/// The grant under which each value was read.
fn read(
    world: &mut World,
    shop: NodeId,
    path: &str,
    purpose: Option<&str>,
) -> Result<Vec<String>, Refusal> {
    let why = ReadContext {
        purpose: purpose.map(|word| Purpose::parse(word).unwrap()),
        ..ReadContext::default()
    };
    let get = command::Get {
        paths: vec![path.parse().unwrap()],
        from: Some("alice".to_owned()),
        why,
    };
    let fields = world.try_run(shop, get)?;
    Ok(fields.into_iter().filter_map(|field| field.grant).collect())
}

#[test]
fn a_second_grant_makes_no_holder_sign_a_purpose_that_it_did_not_name() {
    for mode in [Mode::Follow, Mode::Once, Mode::Reference] {
        let mut world = World::seeded(1_701);
        let (alice, shop) = world.paired("alice", "shop");
        world.set(alice, PHONE, "06 01");
        world.set(alice, "contact/me/street", "Rue 1");
        let delivery = vec![world.grant(alice, shop, [PHONE])];
        let selling = lend_for_selling(
            &mut world,
            (alice, shop),
            &[PHONE, "contact/me/street"],
            mode,
        );

        // A field is read through the cache, a whole record from the store.
        for path in [PHONE, "contact/me"] {
            let Err(Refusal::SeveralPurposes { purposes, .. }) = read(&mut world, shop, path, None)
            else {
                panic!("{path} is read without a purpose beside a grant in {mode:?}")
            };
            assert_eq!(purposes, format!("{DELIVERY}, {SELLING}"));
            assert_eq!(
                read(&mut world, shop, path, Some(DELIVERY)).unwrap(),
                delivery
            );
        }

        world.settle();
        let used = world.reported_uses(alice, shop);
        assert!(
            !used.is_empty() && used.iter().all(|line| line.purpose.as_str() == DELIVERY),
            "{used:?}"
        );
        assert_eq!(
            read(&mut world, shop, PHONE, Some(SELLING)).unwrap(),
            [selling.as_str()]
        );

        world.revoke(alice, &selling);
        assert_eq!(
            read(&mut world, shop, PHONE, None).unwrap(),
            delivery,
            "a grant that ended does not count"
        );
    }
}

#[test]
fn a_named_purpose_never_falls_back_to_a_grant_for_another() {
    let mut world = World::seeded(1_702);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, PHONE, "06 01");
    lend_for_selling(&mut world, (alice, shop), &[PHONE], Mode::Follow);
    assert!(matches!(
        read(&mut world, shop, PHONE, Some(DELIVERY)),
        Err(Refusal::OtherPurpose { .. })
    ));

    let delivery = world.grant(alice, shop, [PHONE]);
    world.revoke(alice, &delivery);
    // The first read after a start waits for the lender, and keeps its purpose meanwhile.
    world.stop(shop);
    world.start(shop);
    assert_eq!(
        read(&mut world, shop, PHONE, Some(DELIVERY))
            .unwrap_err()
            .code(),
        Code::Revoked
    );
}
