//! Tests that a revocation arrives despite a company's move, a wrong clock or a copied home.
//!
//! Until it arrives, the person is shown that it has not.

use std::process::Command;

use allod_harness::{Engine, Node, World, control, http::Http, pair, until};
use allod_tests::real::clock::Clock;

const CITY: &str = "contact/me/city";

/// A person whom nobody can dial, and a shop that reads her city.
pub fn lent(world: &World, ana: Node, until: &str) -> (Node, Node) {
    let ana = ana.only_dialling().started();
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/city=Lyon");
    ana.run(&format!(
        "lend shop {CITY} --purpose delivery {until} --yes"
    ));
    shop.wait_for_value(CITY, "ana", "Lyon");
    (ana, shop)
}

pub fn moves(ana: &Node, shop: &mut Node) {
    shop.stop();
    shop.listen = shop
        .listen
        .iter()
        .map(|address| address.replace("/400", "/500"))
        .collect();
    shop.start();
    until("she has called in vain", 60, || {
        ana.run("peer show shop")["last_problem"].is_object()
    });
}

/// The text of an invitation that is withdrawn again: only its addresses matter.
pub fn invitation(inviter: &Node) -> String {
    inviter.spawn("peer invite --yes --json").next_json()["invitation"]
        .as_str()
        .unwrap()
        .to_owned()
}

fn says(node: &Node, line: &str) -> String {
    node.run_text(line).expect_success().stdout_text()
}

#[test]
fn only_the_companies_that_were_called_in_vain_are_listed_as_unreachable() {
    let world = World::new(Engine::Sled);
    let (ana, mut shop) = lent(&world, world.home("ana", "person"), "");
    let bakery = world.company("bakery");
    pair(&bakery, &ana);
    moves(&ana, &mut shop);

    until("only the shop is listed", 60, || {
        let listed = control::request(&ana, "GET", "/v1/unreachable?limit=5", "").json();
        let companies = listed["items"].as_array().unwrap();
        companies.len() == 1 && companies[0]["peer"] == "shop"
    });
}

#[test]
fn a_company_that_moved_hears_of_a_revocation_once_the_person_says_whose_invitation_it_is() {
    let world = World::new(Engine::Sled);
    let (ana, mut shop) = lent(&world, world.home("ana", "person"), "");
    moves(&ana, &mut shop);
    ana.run("revoke shop --yes");
    let peers = says(&ana, "peer list");
    assert!(
        peers.contains("not reached") && !peers.contains("connected"),
        "{peers}"
    );
    for said in [
        peers,
        says(&ana, "peer show shop"),
        says(&ana, "loans access shop"),
    ] {
        assert!(
            said.contains("hasn’t been told that it no longer gets your city")
                && said.contains("--moved"),
            "{said}"
        );
    }
    let access = says(&ana, &format!("loans access {CITY}"));
    assert!(
        access.contains("It can still read its copy") && !access.contains("No one gets"),
        "{access}"
    );

    let thief = world.company("thief");
    let text = invitation(&shop);
    assert_eq!(
        ana.expect_refusal(&format!("peer accept {text} --moved shop"))
            .exit,
        2,
        "it needs a yes"
    );
    assert_eq!(
        ana.expect_refusal(&format!("peer accept {text} --moved nobody --yes"))
            .exit,
        4
    );
    assert_eq!(
        ana.expect_refusal(&format!(
            "peer accept {} --moved shop --yes",
            invitation(&thief)
        ))
        .exit,
        5
    );
    shop.stop();
    assert_eq!(
        ana.expect_refusal(&format!("peer accept {text} --moved shop --yes"))
            .exit,
        8
    );
    shop.start();
    assert_eq!(shop.read_lent(CITY, "ana").unwrap(), "Lyon");

    let found = ana.run(&format!("peer accept {text} --moved shop --yes"));
    assert!(
        found["peer"] == "shop" && found["addresses"].to_string().contains("/500"),
        "{found}"
    );
    shop.wait_for_refusal(CITY, "ana", "revoked");
    until("she hears of it", 30, || {
        ana.run("peer show shop")["undelivered"].is_null()
    });
    assert_eq!(ana.items("peer list").len(), 1);
}

#[test]
fn the_page_tells_of_a_revocation_that_waits_and_finds_the_company_again() {
    let world = World::new(Engine::Sled);
    let (ana, mut shop) = lent(&world, world.home("ana", "person"), "");
    moves(&ana, &mut shop);
    ana.run("revoke shop --yes");
    let mut visitor = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    for (screen, said) in [
        ("/", "Taking back"),
        ("/", "Not sent yet"),
        ("/companies/shop", "hasn’t been told that it no longer gets"),
        ("/", "can still read its copy"),
        ("/companies/shop", "/connect?moved=shop"),
        ("/connect", "/connect?moved=shop"),
    ] {
        let page = visitor.get(screen).body;
        assert!(page.contains(said), "{screen}: {page}");
    }

    let thief = world.company("thief");
    for (inviter, status) in [(&thief, 400), (&shop, 303)] {
        let part = |name: &str, value: &str| {
            format!("--part\r\nContent-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}\r\n")
        };
        let form = format!(
            "{}{}--part--\r\n",
            part("moved", "shop"),
            part("text", &invitation(inviter))
        );
        assert_eq!(
            visitor
                .submit("/connect?moved=shop", "/connect", &form)
                .status,
            status
        );
    }

    shop.wait_for_refusal(CITY, "ana", "revoked");
    until("Today no longer tells of it", 30, || {
        !visitor.get("/").body.contains("hasn’t been told")
    });
}

#[test]
fn a_clock_that_ran_ahead_for_a_moment_ends_a_loan_on_both_sides() {
    let world = World::new(Engine::Sled);
    let mut ana = world.home("ana", "person");
    let (clock, environment) = Clock::beside(&ana.home);
    ana.environment = environment;
    let (mut ana, mut shop) = lent(&world, ana, "--until 1y");
    shop.stop();
    clock.set("+400d");
    until("it ends here", 60, || {
        ana.items("loans")[0]["purge"] == "awaited"
    });
    clock.set("+0");
    ana.kill_and_restart();
    let access = says(&ana, &format!("loans access {CITY}"));
    assert!(
        access.contains("It can still read its copy") && !access.contains("No one gets"),
        "{access}"
    );

    shop.start();
    shop.wait_for_refusal(CITY, "ana", "expired");
    until("she reads why it ended", 30, || {
        says(&ana, &format!("loans access {CITY}")).contains("computer’s clock was ahead")
    });
}

#[test]
fn a_home_that_was_copied_and_runs_twice_is_told_so_on_both_copies() {
    let world = World::new(Engine::Sled);
    let (mut ana, shop) = lent(&world, world.home("ana", "person"), "");
    ana.stop();
    let mut copy = world.uninitialised_node("copy");
    assert!(
        Command::new("cp")
            .arg("-a")
            .args([&ana.home, &copy.home])
            .status()
            .unwrap()
            .success()
    );

    copy.listen.clear();
    for node in [&mut ana, &mut copy] {
        node.start();
        until("it is connected", 30, || {
            node.run("peer show shop")["online"] == true
        });
    }

    ana.run("set contact/me/city=Nice");
    until("the newer one is told", 30, || {
        says(&ana, "peer show shop").contains("Someone has a copy of your data")
    });
    until("the older one is told", 30, || {
        says(&copy, "peer show shop").contains("older than the version")
    });
    let access = says(&copy, "loans access contact/me/phone");
    assert!(
        access.contains("may still be able to read") && !access.contains("No one gets"),
        "{access}"
    );

    let today = Http::from_login_link(copy.run("open")["url"].as_str().unwrap())
        .get("/")
        .body;
    assert!(
        today.contains("may still be able to read") && !today.contains("Nothing to do"),
        "{today}"
    );

    // Taking back on the older one makes two histories, and the shop reads nothing any more.
    copy.run("revoke shop --yes");
    shop.wait_for_refusal(CITY, "ana", "forked");
    until("the newer one is told of that", 30, || {
        says(&ana, "peer list").contains("two computers")
    });
    until("the newer one learns what has ended", 30, || {
        ana.items("loans --given")
            .iter()
            .all(|grant| grant["state"] == "revoked")
    });
    assert!(ana.run("set contact/me/city=Metz")["deliveries"][0].is_null());
}
