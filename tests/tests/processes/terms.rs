//! Tests of terms in the terminal and on the page, and of receipts that a third party checks.

use std::process::Command;

use allod_harness::{Engine, Node, Outcome, World, http::Http, pair, require_tools, root, until};
use data_encoding::HEXLOWER;
use serde_json::Value;

fn paired(world: &World) -> (Node, Node) {
    let alice = world.person("alice");
    let shop = world.company("shop");
    pair(&shop, &alice);
    alice.run("set contact/me/name=Ana contact/me/city=Lyon");
    shop.run("terms new ours SD-BASE-DP ads 'no-sharing=Passed on to <Colis>. | Vendu à tous.'");
    (alice, shop)
}

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

fn awaits(node: &Node, id: &str, state: &str) {
    until(state, 60, || {
        node.try_run(&format!("terms show {id}"))
            .is_ok_and(|one| one["state"] == state)
    });
}

#[test]
fn both_sides_have_one_receipt_that_another_program_checks() {
    let world = World::new(Engine::Sled);
    let (alice, shop) = paired(&world);
    assert!(
        alice
            .run_text("terms new few no-ads")
            .expect_success()
            .stdout_text()
            .contains("leave some of them out")
    );

    // The name is reserved, so the person's check of it asks no other machine.
    shop.run("admin domain prove shop.localhost");
    let id = text(&alice.run("terms propose shop SD-BASE-DP")["proposal"]);
    for (node, state, answer) in [
        (&shop, "proposed", "counter ours"),
        (&alice, "countered", "decline"),
        (&shop, "proposed", "accept"),
    ] {
        awaits(node, &id, state);
        node.run(&format!("terms answer {id} {answer}"));
    }

    awaits(&alice, &id, "accepted");
    let [hers, its] = [&alice, &shop].map(|node| node.items("terms agreements").remove(0));
    assert_eq!(
        (text(&hers["terms"]), &hers["signed"]["mine"]),
        ("SD-BASE-DP".to_owned(), &its["signed"]["theirs"])
    );

    let lend = |terms| {
        text(
            &alice.run(&format!(
                "lend shop contact/me/city --purpose delivery --until 1y --terms {terms} --yes"
            ))["grant"],
        )
    };
    let grant = lend("SD-BASE-DP");
    let receipt = |node: &Node, format| {
        node.run_text(&format!("loans receipt {grant} --format {format}"))
            .stdout_text()
    };
    until("the receipts are the same", 60, || {
        receipt(&alice, "text") == receipt(&shop, "text")
    });
    let data = receipt(&alice, "iso27560");
    assert!(
        data == receipt(&shop, "iso27560")
            && data.contains(&text(&its["hash"]))
            && !data.contains("Lyon"),
        "{data}"
    );
    assert!(
        alice
            .run_text(&format!("loans receipt {}", lend("built-in")))
            .stdout_text()
            .contains("no one can tell who signed")
    );

    check_as_third_party(&data);
}

/// Has another program check a receipt of a delivery under `SD-BASE-DP`, and refuse altered ones.
fn check_as_third_party(data: &str) {
    require_tools(&["python3"]);
    let check = |data: &str| {
        Outcome::from_command(
            Command::new("python3").arg(root().join("tests/vectors/receipt.py")),
            data.as_bytes(),
        )
    };
    assert!(
        check(data)
            .expect_success()
            .stdout_text()
            .contains("shop.localhost signed")
    );

    for (true_part, lie) in [
        ("pass it on", "lose it"),
        ("DeliveryOfGoods", "DirectMarketing"),
        ("shop.localhost", "bank.example"),
    ] {
        assert!(
            check(&data.replace(true_part, lie))
                .stderr
                .contains("does not hold"),
            "{lie}"
        );
    }
}

#[test]
fn terms_that_a_code_accepts_give_a_receipt_that_another_program_checks() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let shop = world.company("shop");
    shop.run("admin domain prove shop.localhost");
    let code = shop.run("code add --ask contact/me/city --purpose delivery --terms SD-BASE-DP");
    alice.run("set contact/me/city=Lyon");

    let accept = format!(
        "peer accept {} --lend --their-terms --yes",
        text(&code["code"])
    );
    let grant = text(&alice.run(&accept)["grants"][0]);
    let show = format!("loans receipt {grant} --format iso27560");
    let receipt = |node: &Node| node.run_text(&show).stdout_text();
    until("the receipts are the same", 60, || {
        receipt(&alice) == receipt(&shop)
    });

    let data = receipt(&alice);
    assert!(
        data.contains(&HEXLOWER.encode(b"allod/terms-card/1")),
        "{data}"
    );
    check_as_third_party(&data);
}

#[test]
fn on_the_page_a_companys_terms_come_before_its_ask_and_a_letter_takes_no_silence_for_a_yes() {
    let world = World::new(Engine::Sled);
    let (alice, shop) = paired(&world);
    let mut page = Http::from_login_link(&text(&alice.run("open")["url"]));
    let everyday = "When I take my details back or the loan ends";
    let signed = "When I take it back, or the day has come";
    let basic = page.get("/terms").body;
    assert!(
        basic.contains(everyday) && !basic.contains(signed),
        "{basic}"
    );

    page.submit(
        "/terms/choose",
        "/terms/choose",
        "set=SD-BASE-DP&clause=no-ads&clause=",
    );
    assert!(page.get("/terms").body.contains("send me ads"));
    let ask = text(&shop.run("ask alice contact/me/city --purpose delivery --terms ours")["ask"]);
    until("the ask arrives", 60, || {
        !alice.items("request list").is_empty()
    });
    let asked = format!("/asks/{ask}");
    let terms = format!("/terms/{ask}");
    assert_eq!(page.get(&asked).status, 303);
    let shown = page.get(&terms).body;
    assert!(
        ["3 changes", "pass it on", "&lt;Colis&gt;", "Vendu à tous"]
            .iter()
            .all(|part| shown.contains(part)),
        "{shown}"
    );
    page.submit(&terms, &terms, &format!("answer=decline&ask={ask}"));
    page.submit(&asked, &asked, "lend=contact/me/city");
    assert!(page.get(&asked).body.contains("Nothing was lent") && alice.items("loans").is_empty());
    let id = text(&alice.items("terms proposals")[0]["proposal"]);
    awaits(&shop, &id, "proposed");
    shop.run(&format!("terms answer {id} accept"));
    awaits(&alice, &id, "accepted");
    page.submit(&asked, &asked, "lend=contact/me/city");
    shop.wait_for_value("contact/me/city", "alice", "Lyon");
    let file = format!("/receipts/{}", text(&alice.items("loans")[0]["grant"]));
    let agreement = page.get(&format!("/terms/{id}")).body;
    assert!(agreement.contains(&file) && page.get(&file).body.contains("send me ads"));
    assert!(
        agreement.contains(signed) && !agreement.contains(everyday),
        "{agreement}"
    );

    page.submit("/terms", "/terms/propose", "who=shop&terms=SD-BASE-DP");
    let id = text(&alice.items("terms proposals")[1]["proposal"]);
    awaits(&shop, &id, "proposed");
    shop.run(&format!("terms answer {id} counter ours"));
    until("Today shows the counter-offer", 60, || {
        page.get("/").body.contains(&id)
    });
    assert!(
        page.get(&format!("/terms/{id}"))
            .body
            .contains("Not verified")
    );
    assert!(
        alice
            .run_text(&format!("terms show {id}"))
            .stdout_text()
            .contains("nobody has checked")
    );

    alice.run("company add Perrin --email dpo@perrin.example");
    let file = world.directory().join("letter.txt");
    alice.run(&format!(
        "terms propose Perrin my-terms --to {}",
        file.display()
    ));
    let letter = std::fs::read_to_string(file).unwrap().replace('\n', " ");
    assert!(
        letter.contains("send me ads")
            && letter.contains("I will not take your silence as acceptance"),
        "{letter}"
    );
    assert_eq!(alice.items("terms agreements").len(), 1);
}
