//! Tests that a company's restore brings back no old power before the company has reviewed it.

use std::time::Duration;

use allod_protocol::{
    exchanges::rights::{Right, Step},
    model::refusal::Refusal,
    operations::review::{Approve, List, SYSTEMS},
    peer::pairing::code::RemoveCode,
    sharing::{
        api_keys::{RemoveKey, Scope, SecretHash, UseKey},
        systems::AddKey,
    },
    step::command::{self, PairingStage, Purge},
};
use allod_sim::{World, connector::Connector};

use super::{answering, restoring::backup};

#[test]
fn keys_and_codes_of_a_backup_are_off_until_each_is_approved() {
    let mut world = World::seeded(48_101);
    let (shop, ana) = (world.vendor("shop"), world.person("ana"));
    let [kept, removed] = ["kept", "removed"].map(|name| {
        let hash = SecretHash::of(name.as_bytes());
        let key = AddKey { name: name.to_owned(), scopes: vec![Scope::Feed], system: None, until: None, hash };
        (world.done(shop, key).id, hash)
    });
    let code = world.done(shop, command::AddCode { ask: None, at: command::CodeAt::Here, app: None });
    let copy = backup(&world, shop);
    world.done(shop, RemoveKey("removed".to_owned()));
    world.done(shop, RemoveCode { code: code.id.long() });

    world.stop(shop);
    world.restore_unreviewed(shop, copy);
    world.start(shop);
    let waiting = world.done(shop, List);
    assert_eq!((waiting.keys.len(), waiting.codes.len()), (2, 1));
    assert_eq!(world.outcome(shop, UseKey(kept.1)).unwrap_err(), Refusal::Unauthorized {});
    assert_ne!(world.accepted(ana, &code.text).stage, PairingStage::Comparing);

    world.done(shop, Approve(kept.0.long()));
    assert!(world.outcome(shop, UseKey(kept.1)).is_ok() && world.outcome(shop, UseKey(removed.1)).is_err());
    assert!(matches!(world.outcome(shop, Approve("k-".to_owned())), Err(Refusal::NothingToReview { .. })));
    world.done(shop, Approve(code.id.long()));
    assert_eq!(world.accepted(ana, &code.text).stage, PairingStage::Comparing);
}

#[test]
fn a_restored_company_confirms_no_purge_until_it_has_said_which_systems_keep_copies() {
    let mut world = World::seeded(48_102);
    let (alice, shop) = world.paired("alice", "shop");
    world.set(alice, "contact/me/city", "Paris");
    let grant = world.grant(alice, shop, ["contact/me/city"]);
    world.settle();
    let copy = backup(&world, shop);
    Connector::register(&mut world, shop, "crm").follow(&mut world);

    world.stop(shop);
    world.restore_unreviewed(shop, copy);
    world.start(shop);
    world.revoke(alice, &grant);
    world.run_for(Duration::from_secs(4 * 86_400));
    assert_eq!(world.grant_of(alice, &grant).purge, Purge::Awaited);
    let request = answering::ask(&mut world, alice, "shop", Right::Access, &[]);
    let answer = answering::answer(request, Step::Done, &[]);
    assert_eq!(world.outcome(shop, answer).unwrap_err(), Refusal::SystemsUnreviewed {});
    world.done(shop, Approve(SYSTEMS.to_owned()));
    world.run_for(Duration::from_secs(900));
    assert_eq!(world.grant_of(alice, &grant).purge, Purge::Confirmed);
}
