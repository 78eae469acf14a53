//! The shop and its customers. The main job is checked with Ben, so that the user finds Ana's
//! request unanswered.

use std::path::Path;

use allod_api::{AskJson, ErrorJson, FieldJson, GrantJson, GrantedJson, Items, PeerJson, to_texts};
use allod_cli::terminal::screen::translate;
use allod_protocol::{
    model::{postal, refusal::Code},
    step::command::{AskState, PurgeState},
};
use serde::Deserialize;

use super::{
    actors::{Actor, Address, BEN, CHLOE, DRISS},
    node::{DemoNode, DemoResult, ensure},
    progress::{DemoProgress, Step},
};

const NAME: &str = "contact/me/name";
const PHONE: &str = "contact/me/phone";
const BENS_SECOND_ADDRESS: Address = Address {
    street: "21 rue des Vignes",
    postcode: "21000",
    city: "Dijon",
};
const BENS_THIRD_ADDRESS: Address = Address {
    street: "5 cours des Pins",
    postcode: "33000",
    city: "Bordeaux",
};

/// The part of what `allod log --verify` prints that the demo checks.
#[derive(Deserialize)]
struct VerifiedJson {
    ok: bool,
}

/// Pairs Ben with the shop. He lends his address, changes it and revokes the grant.
pub fn check_lending(progress: &mut DemoProgress, folder: &Path) -> DemoResult {
    let shop = DemoNode::new(Actor::Shop, folder);
    let ben = DemoNode::new(Actor::Ben, folder);

    progress.begin(Step::Pair);
    ben.set_details(&BEN)?;
    let words = shop.pair_with(&ben)?;
    progress.report(msg!("demo-words", words = words.join(" ")));

    progress.begin(Step::Ask);
    let [street, postcode, city] = Address::PATHS;
    shop.run(&[
        "ask",
        &ben.name,
        street,
        postcode,
        city,
        "--optional",
        PHONE,
        "--purpose",
        "delivery",
    ])?;
    let ask = wait_for_ask(&ben)?;
    check_unreadable(&shop, &ben, street, Code::NoGrant)?;

    progress.begin(Step::Lend);
    let lines = to_texts(postal::own_selectors());
    let mut answer = vec!["request", "answer", &ask, "--yes"];
    answer.extend(lines.iter().flat_map(|line| ["--only", line]));
    let granted: GrantedJson = ben.run_json(&answer)?;
    wait_for_address(&shop, &ben, &BEN.address)?;
    check_unreadable(&shop, &ben, PHONE, Code::NoGrant)?;
    progress.report(msg!("demo-reads", address = BEN.address.to_single_line()));

    progress.begin(Step::Change);
    ben.set(BENS_SECOND_ADDRESS.assignments())?;
    wait_for_address(&shop, &ben, &BENS_SECOND_ADDRESS)?;
    progress.report(msg!(
        "demo-reads",
        address = BENS_SECOND_ADDRESS.to_single_line()
    ));

    progress.begin(Step::TakeBack);
    ben.run(&["take-back", &granted.grant, "--yes"])?;
    ben.set(BENS_THIRD_ADDRESS.assignments())?;
    ben.wait_for(&["loans", "--given"], |grants: Items<GrantJson>| {
        grants
            .items
            .into_iter()
            .find(|grant| grant.grant == granted.grant && grant.purge == PurgeState::Confirmed)
    })?;
    for path in Address::PATHS {
        check_unreadable(&shop, &ben, path, Code::Revoked)?;
    }
    progress.report("demo-purged");

    progress.begin(Step::Verify);
    for (node, peer) in [(&ben, &shop), (&shop, &ben)] {
        let verified: VerifiedJson = node.run_json(&["log", &peer.name, "--verify"])?;
        ensure(verified.ok, "a log does not verify")?;
    }
    Ok(())
}

/// Gives the shop a counter code. Two customers scan it and lend. Ana only connects by it, and has
/// not answered the shop's request yet.
pub fn open_counter(progress: &mut DemoProgress, folder: &Path) -> DemoResult {
    progress.begin(Step::Counter);
    let shop = DemoNode::new(Actor::Shop, folder);
    let picture = shop.file_path("counter.png");
    let reason = translate("demo-reason");
    let wanted = Vec::from_iter([NAME].into_iter().chain(Address::PATHS));
    let options = [
        "--optional",
        PHONE,
        "--purpose",
        "delivery",
        "--reason",
        &reason,
    ];

    let mut add_code = vec!["code", "add", "--for", "1y", "--png", &picture];
    add_code.extend(wanted.iter().flat_map(|path| ["--ask", path]));
    add_code.extend(options);
    shop.run(&add_code)?;
    let scan = ["peer", "accept", "--image", &picture, "--yes"];

    for (actor, person, number) in [
        (Actor::Chloe, &CHLOE, "10041"),
        (Actor::Driss, &DRISS, "10042"),
    ] {
        let customer = DemoNode::new(actor, folder);
        customer.set_details(person)?;
        customer.run(&[&scan[..], &["--lend"]].concat())?;
        let petname = find_at_counter(&shop, &customer)?;
        shop.run(&["peer", "customer", &petname, number, "--yes"])?;
    }

    let ana = DemoNode::new(Actor::Ana, folder);
    ana.run(&scan)?;
    let petname = find_at_counter(&shop, &ana)?;
    shop.run(&[&["ask", &petname, "--until", "1y"], &wanted[..], &options].concat())?;
    wait_for_ask(&ana).map(drop)
}

/// Returns the shop's name for a customer who came by its code, by the number on her receipt.
fn find_at_counter(shop: &DemoNode, customer: &DemoNode) -> DemoResult<String> {
    let number = customer.wait_for(&["peer", "show", &shop.name], |peer: PeerJson| peer.number)?;
    shop.wait_for(&["peer", "list"], |peers: Items<PeerJson>| {
        let mut peers = peers.items.into_iter();
        Some(
            peers
                .find(|peer| peer.by_code && peer.number == Some(number))?
                .peer,
        )
    })
}

/// Waits until the node has an open incoming ask, and returns its id.
fn wait_for_ask(node: &DemoNode) -> DemoResult<String> {
    let open = node.wait_for(&["request", "list", "--in"], |asks: Items<AskJson>| {
        asks.items
            .into_iter()
            .find(|ask| ask.state == AskState::Open)
    })?;
    Ok(open.ask)
}

/// Waits until the shop reads this as the customer's address.
fn wait_for_address(shop: &DemoNode, customer: &DemoNode, address: &Address) -> DemoResult {
    let [street, postcode, city] = Address::PATHS;
    shop.wait_for(
        &["get", street, postcode, city, "--from", &customer.name],
        |fields: Items<FieldJson>| {
            let has_line = |line: &&str| fields.items.iter().any(|field| field.value == *line);
            address.lines().iter().all(has_line).then_some(())
        },
    )
}

/// Checks that the shop can't read this detail of the customer, for this reason.
fn check_unreadable(shop: &DemoNode, customer: &DemoNode, path: &str, reason: Code) -> DemoResult {
    let ErrorJson { error } = shop.run_expecting_error(&["get", path, "--from", &customer.name])?;
    ensure(error.code == reason, &error.message)
}
