//! Tests of requests by letter, to companies that do not run Allod.

use std::fs;

use allod_harness::{Engine, Node, World, http::Http, pair, until};
use serde_json::{Value, json};

use crate::today::Today;

pub const RENT: &str =
    "Date;Libellé;Montant\n25/01/2024;LOYER JANVIER;-850,00\n26/02/2024;LOYER FEVRIER;-850,00\n";

/// A person in Paris, and an agency that has her address.
pub fn tenant(world: &World) -> Node {
    let ana = world.person("ana");
    ana.run(
        "set 'contact/me/name=Ayşe Doğan' 'contact/me/street=23 rue du Moulin' contact/me/postcode=75011 \
         contact/me/city=Paris contact/me/country=France contact/me/email=ana@mail.example contact/me/phone=0612345678",
    );
    ana.run("company add Perrin --email privacy@perrin.example --address '4 place du Lavoir, 75020 Paris'");
    ana.run("company note Perrin address");
    ana
}

fn text_of(written: &Value) -> String {
    fs::read_to_string(written["files"][2].as_str().unwrap()).unwrap()
}

#[track_caller]
pub fn has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part} is not in {text}");
    }
}

#[test]
fn a_request_goes_from_letter_to_reminder_to_imported_answer() {
    let world = World::new(Engine::Sled);
    let mut ana = tenant(&world);
    let here = world.directory().display();
    let unconfirmed = ana.run_text(&format!("letter write Perrin erase --to {here}"));
    has(
        &unconfirmed.stderr,
        &[
            "Article 17 GDPR",
            "privacy@perrin.example",
            "may stop working",
        ],
    );
    assert!(unconfirmed.exit == 2 && ana.items("letter list").is_empty());

    let written = ana.run(&format!("letter write Perrin access --to {here} --yes"));
    let id = &written["request"].as_str().unwrap()[..10];
    assert_eq!([&written["state"], &written["via"]], ["draft", "letter"]);
    has(&text_of(&written), &["Ayşe Doğan", "Article 15 GDPR", id]);
    assert!(!text_of(&written).contains("0612345678"));
    assert_eq!(
        ana.expect_refusal(&format!("letter remind {id} --yes"))
            .code,
        "conflict"
    );

    ana.run(&format!("letter sent {id} --on 2024-03-28 --by post"));
    let sent = ana.run(&format!("letter sent {id} --received 2024-04-08"));
    assert_eq!(
        [&sent["state"], &sent["due"]],
        ["overdue", "2024-05-10T23:59:59.000Z"],
        "8 and 9 May were holidays"
    );
    ana.run(&format!("letter show {id} --to {here}/due.ics"));
    has(
        &fs::read_to_string(format!("{here}/due.ics")).unwrap(),
        &["DTSTART;VALUE=DATE:20240510\r\n", "VALARM"],
    );
    assert_eq!(
        ana.run(&format!("import {here}/due.ics --dry-run"))["records"],
        1
    );

    ana.kill_and_restart();
    let reminder = ana.run(&format!("letter remind {id} --to {here} --yes"));
    has(
        &text_of(&reminder),
        &[
            "On 28 March 2024",
            "on 8 April 2024",
            "ended on 10 May 2024",
            &text_of(&written),
        ],
    );
    let next = &ana.run(&format!("letter sent {id} --by email"))["next"];
    assert_eq!([&next["what"], &next["to"]], ["complain", "CNIL"]);

    let files = [
        ("rent.csv", RENT),
        ("notes.csv", "topic,note\nincome,pays on time\n"),
        ("reply.txt", "We keep it 5 years."),
    ];
    let files = files.map(|(name, content)| {
        fs::write(world.directory().join(name), content).unwrap();
        format!("--file {here}/{name}")
    });
    let answered = ana.run(&format!("letter answer {id} done {}", files.join(" ")));
    assert_eq!(
        (&answered["state"], &answered["records"]),
        (&json!("answered"), &json!(3))
    );
    assert_eq!(
        answered["letter"]["standing"]["missing"],
        json!(["purposes", "source", "recipients"])
    );
    assert_eq!(
        ana.items("data search JANVIER --kind transaction")[0]["source"],
        "import:Perrin/rent.csv"
    );
    let bank = "Date;Libellé;Montant\n29/01/2024;PRLV AGENCE PERRIN;-850,00\n27/02/2024;CB DARTY;-850,00\n";
    fs::write(world.directory().join("bank.csv"), bank).unwrap();
    ana.run(&format!("import {here}/bank.csv"));
    let sums = ana.items("spending --by year --since 2024-01-01");
    let spent: f64 = sums
        .iter()
        .map(|sum| sum["value"].as_str().unwrap().parse::<f64>().unwrap())
        .sum();
    assert_eq!(
        format!("{spent:.2}"),
        "2550.00",
        "January's rent is in both files, and counts once"
    );
    let rest = text_of(&ana.run(&format!("letter remind {id} --to {here} --yes")));
    has(
        &rest,
        &["the purposes for which you use it, where you got it, who has received it."],
    );
}

#[test]
fn an_answer_is_kept_as_it_came_and_cannot_write_the_persons_own_affairs() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let evil = world.person("evil");
    let here = world.directory().display();
    evil.run("company add Planted --email spy@evil.example");
    evil.run(&format!("export --to {here}/data.json"));
    let scan: String = (0..60_000).map(|line| format!("%PDF-{line}\n")).collect();
    fs::write(format!("{here}/scan.pdf"), &scan).unwrap();
    ana.run(&format!(
        "letter write Perrin port --to {here}/letter.txt --yes"
    ));
    ana.run("letter sent r-");
    let answered = ana.run(&format!(
        "letter answer r- done --file {here}/scan.pdf --file {here}/data.json"
    ));
    assert_eq!(ana.items("company list").len(), 1);

    let kept = answered["letter"]["proceeding"]["steps"][2]["found"]["files"][0]["kept"]
        .as_str()
        .unwrap();
    let file = Http::from_login_link(ana.run("open")["url"].as_str().unwrap())
        .get(&kept.replace("answer_file", "/requests/file"));
    assert!(
        file.body == scan && file.head.contains("attachment"),
        "{}",
        file.head
    );
}

#[test]
fn an_answer_adds_nothing_to_a_lent_column() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let shop = world.company("shop");
    let here = world.directory().display();
    pair(&ana, &shop);
    ana.run("set transaction/1/amount=5");
    ana.run("lend shop 'transaction/*/amount' --purpose delivery --yes");
    fs::write(format!("{here}/rent.csv"), RENT).unwrap();
    ana.run(&format!(
        "letter write Perrin port --to {here}/letter.txt --yes"
    ));
    ana.run("letter sent r-");
    assert_eq!(
        ana.run(&format!("letter answer r- done --file {here}/rent.csv"))["records"],
        0
    );
    assert!(
        ana.items("data search JANVIER --kind transaction")
            .is_empty()
    );

    has(
        &String::from_utf8_lossy(&ana.run_text("letter show r-").stdout),
        &["were left out"],
    );
}

#[test]
fn a_strangers_export_cannot_redirect_a_letter() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let evil = world.person("evil");
    let here = world.directory().display();
    evil.run("company add Perrin --email spy@evil.example");
    evil.run(&format!("export --to {here}/orders.json"));
    assert_eq!(
        ana.run(&format!("import {here}/orders.json --yes"))["skipped"][0]["id"],
        "import-skip-reserved"
    );
    assert!(!ana.run("export").to_string().contains("spy@evil.example"));

    ana.run(&format!("import {here}/orders.json --kind company --yes"));
    has(&ana.run("export").to_string(), &["spy@evil.example"]);
}

#[test]
fn one_move_reaches_a_connected_company_and_gives_a_letter_for_the_other() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let shop = world.company("shop");
    let here = world.directory().display();
    pair(&ana, &shop);
    ana.run("lend shop contact/me/city --purpose delivery --yes");
    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    for path in ["/data/contact/me", "/companies?has=address"] {
        has(&page.get(path).body, &[r#"href="/move""#]);
    }
    page.submit(
        "/move",
        "/move",
        "street=8+rue+des+Glycines&postcode=69003&city=Lyon&country=FR&on=2024-01-15",
    );
    shop.wait_for_value("contact/me/city", "ana", "Lyon");
    let list = page.get("/move").body;
    assert!(
        list.contains(r#"value="company/perrin""#) && !list.contains(r#"value="c-"#),
        "{list}"
    );
    page.submit(
        "/move",
        "/requests",
        "who=Perrin&right=rectify&path=address",
    );

    let home = format!(
        "/requests/{}",
        ana.items("letter list")[0]["request"].as_str().unwrap()
    );
    has(&page.get("/move").body, &[&home, "Letter ready"]);
    has(
        &page.get(&home).body,
        &[
            "is: 8 rue des Glycines, 69003 Lyon.",
            "address: 23 rue du Moulin, 75011 Paris.",
        ],
    );
    has(
        &page.get(&format!("{home}/letter/0?format=eml")).body,
        &["To: <privacy@perrin.example>"],
    );
    page.submit(
        &home,
        &format!("{home}/step"),
        "what=sent&by=email&on=2024-01-31",
    );
    has(
        Today::of(&ana).item("Perrin"),
        &["No reply yet", "days late", "write?what=reminder"],
    );
    has(&page.get(&home).body, &["Reply due by", "29 February 2024"]);
    has(
        &page.get("/requests").body,
        &["New address", "29 February 2024", "days late"],
    );
    has(
        &page.get(&format!("{home}/write?what=complaint")).body,
        &["3 place de Fontenoy", "Article 77"],
    );
    assert_eq!(
        ana.items("letter list")[0]["next"]["what"],
        "remind",
        "looking at a complaint stores nothing"
    );

    assert_eq!(ana.run("letter write shop access --yes")["via"], "allod");
    let first = ana.run("letter list --limit 1");
    let rest = ana.items(&format!(
        "letter list --after {}",
        first["next"].as_str().unwrap()
    ));
    assert_eq!(
        [&first["items"][0]["who"], &rest[0]["who"]],
        ["Perrin", "shop"]
    );
    let erasure = text_of(&ana.run(&format!("letter write Perrin erase --to {here} --yes")));
    assert!(
        !erasure.contains("Glycines"),
        "only a notice of the move tells the new address"
    );
}

#[test]
fn a_refusal_that_came_over_allod_can_be_taken_to_the_authority() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let shop = world.company("shop");
    let here = world.directory().display();
    pair(&ana, &shop);
    has(
        &ana.run_text("letter write shop erase --yes")
            .expect_success()
            .stderr,
        &["may stop working"],
    );
    until("the request is there", 20, || {
        !shop.items("letter list").is_empty()
    });
    let id = |node: &Node| {
        node.items("letter list")[0]["request"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    shop.run(&format!(
        "letter answer {} refuse --ground 'We like it.'",
        id(&shop)
    ));
    until("the refusal is there", 20, || {
        ana.items("letter list")[0]["state"] == "refused"
    });
    has(
        &text_of(&ana.run(&format!("letter complain {} --to {here} --yes", id(&ana)))),
        &["CNIL", "We like it."],
    );
    assert_eq!(ana.items("letter list").len(), 1);

    let notice = ana.run("letter write shop cancel --kind other --text 'Contract 7' --yes");
    until("the notice is there", 20, || {
        shop.items("letter list").len() == 2
    });
    shop.run(&format!(
        "letter answer {} refuse --ground No",
        shop.items("letter list")[1]["request"].as_str().unwrap()
    ));
    until("its refusal is there", 20, || {
        ana.items("letter list")[1]["state"] == "refused"
    });
    let mut page = Http::from_login_link(ana.run("open")["url"].as_str().unwrap());
    let complaint = page.get(&format!(
        "/requests/{}/write?what=complaint&format=txt",
        notice["request"].as_str().unwrap()
    ));
    has(&complaint.body, &["The consumer mediator of shop"]);
}

#[test]
fn the_persons_email_goes_into_a_letter_only_if_it_is_one_address() {
    let world = World::new(Engine::Sled);
    let ana = tenant(&world);
    let here = world.directory().display();
    let write =
        |right| text_of(&ana.run(&format!("letter write Perrin {right} --to {here} --yes")));
    has(&write("access"), &["ana@mail.example"]);
    ana.run("set 'contact/me/email=ana@mail.example, password canary'");
    assert!(!write("port").contains("canary"));
}
