//! Tests that a name chosen by a stranger, for a peer or in a mail's signature, never counts as an
//! identity.

use std::fs;

use allod_harness::{Engine, Node, World, http::Http, pair, until};
use serde_json::{Value, json};

use super::{BANK, mbox, names, put};
use crate::household::letters::{has, tenant};

fn id_of(node: &Node, peer: &str) -> String {
    node.run(&format!("peer show {peer}"))["id"]
        .as_str()
        .unwrap()
        .to_owned()
}

fn page_of(node: &Node) -> Http {
    Http::from_login_link(node.run("open")["url"].as_str().unwrap())
}

/// Tells of the move, and returns the email address of the letter, or `allod`.
fn moves(world: &World, ana: &Node, who: &str) -> Value {
    let sent = ana.run(&format!(
        "letter write {who} rectify address --to {} --yes",
        world.directory().display()
    ));
    if sent["via"] == "allod" {
        json!("allod")
    } else {
        sent["letter"]["proceeding"]["steps"][0]["letter"]["email"].clone()
    }
}

#[test]
fn a_peer_that_takes_a_companys_name_gets_nothing_that_is_meant_for_the_company() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let evil = world.company("Ondelle");
    let here = world.directory().display();
    pair(&evil, &ana);
    let id = id_of(&ana, "Ondelle");
    assert_eq!(
        ana.run("company add Ondelle --email dpo@ondelle.example")["peer"],
        Value::Null
    );
    assert_eq!(
        names(&ana, "company list"),
        ["Ondelle", "Ondelle", "Perrin"]
    );
    let is_refused = |line: &str| {
        let refused = ana.run_text(line);
        assert_eq!(refused.exit, 2, "{line}: {}", refused.stderr);
        has(
            &refused.stderr,
            &["company/ondelle", &id[..10], "allod company merge"],
        );
    };
    for line in [
        "company show ondelle",
        "company note Ondelle address",
        "company remove Ondelle",
        "terms propose Ondelle SD-BASE-DP",
        "terms agreements Ondelle",
        "request rule add refuse Ondelle",
    ] {
        is_refused(line);
    }
    let mut page = page_of(&ana);
    has(
        &page.get("/requests/new?who=Ondelle&right=cancel").body,
        &["Which Ondelle do you mean?", "Not verified"],
    );
    has(
        &page.get("/companies").body,
        &[
            "href=\"/companies/company%2Fondelle\"",
            "href=\"/companies/Ondelle\"",
        ],
    );
    page.submit(
        "/requests",
        "/requests",
        "who=Ondelle&right=rectify&text=Glycines",
    );
    assert!(ana.items("letter list").is_empty());

    ana.run("peer forget Ondelle --yes");
    is_refused(&format!(
        "letter write Ondelle rectify address --to {here} --yes"
    ));
    assert_eq!(
        moves(&world, &ana, "company/ondelle"),
        "dpo@ondelle.example"
    );
    ana.run("letter sent r- --on 2024-01-31");
    let reminder = ana.run(&format!("letter remind r- --to {here} --yes"));
    assert_eq!(
        reminder["letter"]["proceeding"]["steps"][2]["letter"]["email"],
        "dpo@ondelle.example"
    );
    let requests = |who: &str| ana.run(&format!("company show {who}"))["requests"].clone();
    assert_eq!([requests("company/ondelle"), requests(&id)], [1, 0]);

    // Once the stranger is off the list, the name is the company's again, and so are its payments.
    ana.run(&format!("company remove {id}"));
    ana.run(&format!("import {}", put(&world, "bank.csv", BANK)));
    assert_eq!(
        ana.run("company show Ondelle")["known_by"],
        json!(["bank", "typed"])
    );
    assert!(evil.items("letter list").is_empty());
}

#[test]
fn a_companys_contracts_and_letters_are_on_a_peers_page_only_after_a_merge() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let peer = world.company("Ondelle");
    pair(&peer, &ana);
    let lines = (1..=4).map(|month| format!("2024-0{month}-05;PRLV SEPA ONDELLE;-23,99;EUR\n"));
    crate::household::insights::bring_statement(&world, &ana, &String::from_iter(lines));
    ana.run("company add Ondelle --email dpo@ondelle.example");
    ana.run(&format!(
        "letter write company/ondelle access --to {} --yes",
        world.directory().display()
    ));
    ana.run("quote add Broadband --category phone");
    ana.run("offer add i- --from Ondelle --price '200.00 EUR'");
    let mut page = page_of(&ana);
    let real = "/companies/company%2Fondelle";
    for path in ["/contracts", "/payments", "/insights", "/requests"] {
        let screen = page.get(path).body;
        assert!(
            screen.contains(real) && !screen.contains("/companies/Ondelle"),
            "{path}: {screen}"
        );
    }
    let own = ["€23.99 a month", "€95.96", "One offer", "<h2>Requests</h2>"];
    has(&page.get(real).body, &own);
    let namesake = page.get("/companies/Ondelle").body;
    assert!(
        own.iter().all(|text| !namesake.contains(text)),
        "{namesake}"
    );

    ana.run(&format!(
        "company merge {} company/ondelle --yes",
        id_of(&ana, "Ondelle")
    ));
    assert_eq!(page.get(real).status, 303);
    has(&page.get("/companies/Ondelle").body, &own);
}

#[test]
fn a_merge_needs_a_yes_follows_the_relationship_and_can_be_undone() {
    let world = World::new(Engine::Sled);
    let mut ana = tenant(&world);
    let shop = world.company("Perrin");
    let here = world.directory().display();
    pair(&shop, &ana);
    let id = id_of(&ana, "Perrin");
    let asked = ana.run_text(&format!("company merge {id} company/perrin"));
    has(
        &asked.stderr,
        &[
            "will go through Allod",
            "It calls itself Perrin; nobody has checked this",
        ],
    );
    assert_eq!((asked.exit, ana.items("company list").len()), (2, 2));
    ana.run(&format!("company merge {id} company/perrin --yes"));
    assert_eq!(
        ana.expect_refusal(&format!("company merge {id} Perrin --yes"))
            .code,
        "conflict"
    );
    ana.kill_and_restart();

    // The name passes to another peer, and the merge does not.
    ana.run("peer rename Perrin agency");
    let evil = world.company("evil");
    pair(&evil, &ana);
    ana.run("peer rename evil Perrin");
    assert_eq!(ana.expect_refusal("company show Perrin").exit, 2);
    assert_eq!(moves(&world, &ana, "company/perrin"), "allod");
    until("the request is there", 200, || {
        shop.items("letter list").len() == 1
    });
    ana.run("peer rename Perrin evil");

    ana.run(&format!("export --to {here}/mine.json"));
    ana.run("company reset Perrin");
    assert_eq!(ana.expect_refusal("company reset Perrin").code, "conflict");
    assert_eq!(moves(&world, &ana, "Perrin"), "privacy@perrin.example");

    // The same bytes merge nothing unless the person says that the file is her own.
    let peer = || ana.run("company show Perrin")["peer"].clone();
    let _ = ana.try_run(&format!("import {here}/mine.json --yes"));
    assert_eq!(peer(), Value::Null);
    evil.run("set company/perrin_merged/name=Perrin");
    assert!(
        evil.try_run("lend ana company/perrin_merged/name --purpose delivery --mode give --yes")
            .is_err()
    );
    let other = world.person("other");
    other.run(&format!("import {here}/mine.json --me --yes"));
    assert_eq!(
        other.run("company show Perrin")["merged"],
        json!(["Perrin", "Perrin"])
    );
    assert_eq!(
        other.run("company show Perrin")["peer"],
        Value::Null,
        "that home has no such relationship"
    );

    ana.run("company merge agency Perrin --yes");
    assert_eq!(peer(), "agency");
    ana.run(&format!("backup create {here}/copy"));
    let mut back = world.uninitialised_node("back");
    back.run_with_stdin(
        &format!("backup restore {here}/copy --no-passphrase --json"),
        &ana.phrase,
    )
    .json()
    .unwrap();
    ana.run("peer forget agency --yes");
    assert_eq!(
        moves(&world, &ana, "Perrin"),
        "privacy@perrin.example",
        "a forgotten peer gives way"
    );
    assert!(evil.items("letter list").is_empty());

    back.start();
    assert_eq!(back.run("company show Perrin")["relationship"], id);
}

#[test]
fn a_forgotten_peer_gets_no_values_by_its_name_although_no_company_has_that_name() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let evil = world.company("EDF");
    pair(&evil, &ana);
    let id = id_of(&ana, "EDF");
    ana.run("peer forget EDF --yes");
    assert!(
        ana.expect_refusal("letter write EDF rectify address --yes")
            .message
            .contains("You disconnected")
    );

    ana.run(&format!("company remove {id}"));
    assert_eq!(
        ana.expect_refusal("letter write EDF rectify address --yes")
            .code,
        "not_found"
    );
    assert!(ana.items("letter list").is_empty());
    ana.run(&format!("letter write {id} rectify address --yes"));
}

#[test]
fn merged_payees_share_their_sums_and_their_mail_from_then_on() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let bank = |name: &str, lines: &str| {
        ana.run(&format!(
            "import {}",
            put(&world, name, &format!("Date;Libellé;Montant\n{lines}"))
        ))
    };
    bank(
        "one.csv",
        "2024-01-15;CB LIVRES DU NORD;-10,00\n2024-01-16;CB LDN MKTP;-5,00\n",
    );
    ana.run(&format!(
        "import {}",
        put(
            &world,
            "inbox",
            &mbox(&["Kiosque <hello@kiosque.example>"], 1)
        )
    ));
    ana.run("company merge 'LDN MKTP' 'Livres du Nord' --yes");
    ana.run("company merge kiosque.example 'ldn mktp' --yes");
    bank("two.csv", "2024-02-16;CB LDN MKTP;-2,00\n");
    let spent = |who: &str| {
        let sums = ana.items(&format!("spending '{who}' --by year --since 2024-01-01"));
        sums.iter()
            .map(|sum| {
                sum["value"]
                    .as_str()
                    .unwrap()
                    .parse::<f64>()
                    .unwrap()
                    .to_string()
            })
            .collect::<Vec<_>>()
    };
    assert_eq!(
        [spent("Livres du Nord"), spent("LDN MKTP")],
        [["17"], ["17"]]
    );
    let company = ana.run("company show Kiosque");
    assert_eq!(
        [&company["bank"]["payments"], &company["mail"][0]["mails"]],
        [3, 1]
    );
    assert_eq!(ana.items("company list").len(), 2);

    page_of(&ana).submit("/companies", "/companies/Kiosque/reset", "");
    assert_eq!(
        [spent("Livres du Nord"), spent("LDN MKTP")],
        [["10"], ["7"]]
    );
    assert_eq!(ana.items("company list").len(), 4);
}

#[test]
fn a_letter_with_values_goes_to_no_guess_and_to_neither_of_two_domains() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let here = world.directory().display();
    let real = "Ondelle <contact@ondelle.example>";
    let alike = "Ondelle <contact@ondelle.test>";
    let is_refused = |line: &str, parts: &[&str]| {
        let refused = ana.run_text(&format!("letter {line} --to {here} --yes"));
        assert_eq!(refused.exit, 2, "{line}");
        has(
            &refused.stderr,
            &[parts, &["allod company add Ondelle --email"]].concat(),
        );
    };
    ana.run(&format!(
        "import {}",
        put(&world, "one", &mbox(&[real, real], 1))
    ));
    ana.run("company note Ondelle address");
    for line in [
        "rectify address",
        "rectify contact/me/phone",
        "access --text 'Born 1990'",
    ] {
        is_refused(
            &format!("write Ondelle {line}"),
            &["contact@ondelle.example"],
        );
    }
    let notice = ana.expect_refusal("letter write Ondelle cancel --kind other --number 7 --yes");
    has(
        &notice.message,
        &["only has a guess: contact@ondelle.example"],
    );
    is_refused("write Ondelle access --return-address", &[]);
    let plain = ana.run(&format!("letter write Ondelle access --to {here} --yes"));
    assert!(
        !fs::read_to_string(plain["files"][2].as_str().unwrap())
            .unwrap()
            .contains("Moulin")
    );
    ana.run("letter sent r- --on 2024-01-31");
    is_refused("remind r- --text 'My number is 7'", &[]);

    ana.run(&format!(
        "import {}",
        put(&world, "two", &mbox(&[alike, alike, alike], 9))
    ));
    assert_eq!(ana.run("company show Ondelle")["email"], Value::Null);
    let both = ["contact@ondelle.example", "contact@ondelle.test"];
    is_refused("write Ondelle rectify address", &both);

    let mut page = page_of(&ana);
    page.submit(
        "/move",
        "/move",
        "street=8+rue+des+Glycines&postcode=69003&city=Lyon&country=FR&on=2024-01-15",
    );
    page.submit("/move", "/move", "do=add&company=Ondelle");
    page.submit(
        "/move",
        "/requests",
        "who=Perrin&right=rectify&path=address",
    );
    has(&page.get("/move").body, &["Add recipient", "Letter ready"]);
    let form = page
        .get("/requests/new?who=Ondelle&right=rectify&path=address")
        .body;
    has(&form, &both);
    assert!(!form.contains(" \" checked"), "no guess is ticked: {form}");
    let sent = "who=Ondelle&right=rectify&path=address&law=fr";
    has(
        &page.submit("/requests", "/requests", sent).body,
        &["only addresses it to a recipient you’ve confirmed"],
    );
    assert_eq!(ana.items("letter list").len(), 2);
    assert_eq!(
        page.submit(
            "/requests",
            "/requests",
            &format!("{sent}&guess=contact@ondelle.example+")
        )
        .status,
        303
    );
    assert!(!page.get("/move").body.contains("Add recipient"));
    assert_eq!(moves(&world, &ana, "Ondelle"), "contact@ondelle.example");
}

#[test]
fn a_company_is_listed_once_and_a_lookalike_only_under_its_domain() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let senders = [
        "Facebook <notification@facebookmail.com>",
        "DGFiP <ne-pas-repondre@dgfip.finances.gouv.fr>",
        "Kiosque <news@kiosquemail.example>",
        "Ondelle <news@ondelle-mail.example>",
        "Relation Client EDF <contact@relation-client-edf.example>",
    ];
    let statement = "Date;Libellé;Montant\n\
                     02/03/2024;PRLV SEPA EDF;-50,00\n\
                     03/03/2024;PRLV SEPA DGFIP;-90,00\n\
                     04/03/2024;PRLV SEPA ONDELLE;-20,00\n\
                     05/03/2024;CB PHIE DU MARCHE 04/03;-7,00\n\
                     16/03/2024;CB PHARMACIE DU MARCHE 15/03;-8,00\n";
    ana.run(&format!(
        "import {} {}",
        put(&world, "inbox", &mbox(&senders, 1)),
        put(&world, "bank.csv", statement)
    ));

    let mut listed = names(&ana, "company list");
    listed.sort_by_key(ToString::to_string);
    let expected = [
        "DGFiP",
        "EDF",
        "Facebook",
        "Kiosque",
        "Ondelle",
        "Pharmacie Du Marche",
        "ondelle-mail.example",
        "relation-client-edf.example",
    ];
    assert_eq!(listed, expected);
}

#[test]
fn a_company_cannot_draw_anothers_letters_by_signing_a_mail_with_its_name() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let mail = mbox(
        &[
            "Ondelle <news@perrin.example>",
            "Perrin <news@salleourcq.example>",
        ],
        1,
    );
    ana.run(&format!(
        "import {} {}",
        put(&world, "inbox", &mail),
        put(&world, "bank.csv", BANK)
    ));

    for who in ["Ondelle", "'Salle Ourcq'"] {
        assert_eq!(
            ana.run(&format!("company show {who}"))["email"],
            Value::Null,
            "{who}"
        );
    }
}
