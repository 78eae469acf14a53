//! Tests of search, SQL and sums over own records, and of what Today shows week after week.

use std::fs;

use allod_harness::{Engine, Node, World, eventually, http::Http, pair, require_tools, until};
use serde_json::{Value, json};

use crate::today::Today;

/// The variables with which a daemon starts on the morning of this day.
pub fn clock_at(day: &str) -> Vec<(String, String)> {
    let library = allod_tests::real::clock::library().unwrap();
    let morning = format!("@{day} 09:00:00");
    [
        ("LD_PRELOAD", library),
        ("FAKETIME", &morning),
        ("FAKETIME_DONT_FAKE_MONOTONIC", "1"),
        ("TZ", "UTC"),
    ]
    .map(|(name, value)| (name.to_owned(), value.to_owned()))
    .to_vec()
}

fn bring(world: &World, node: &Node, name: &str, text: &str) {
    let file = world.directory().join(name);
    fs::write(&file, text).unwrap();
    node.run(&format!("import {}", file.display()));
}

pub fn bring_statement(world: &World, node: &Node, lines: &str) {
    bring(
        world,
        node,
        "bank.csv",
        &format!("Date;Libellé;Montant;Devise\n{lines}"),
    );
}

/// Imports a statement that begins `first_day` days from today, ends yesterday, and pays no bill.
pub fn bring_recent_statement(world: &World, node: &Node, first_day: i64) {
    let line = |days| {
        format!(
            "{};CB BOULANGERIE;-1,10;EUR\n",
            crate::household::bills::day(days)
        )
    };
    bring_statement(world, node, &[first_day, -1].map(line).concat());
}

pub fn enter(node: &Node) -> Http {
    Http::from_login_link(node.run("open --print")["url"].as_str().unwrap())
}

/// Ana on Monday 6 January 2031, with two years of payments and readings.
pub fn household(world: &World) -> Node {
    require_tools(&["faketime"]);
    let mut ana = world.home("Ana", "person");
    ana.environment = clock_at("2031-01-06");
    ana.start();
    let mut paid = String::new();
    let mut used = "PRM;12345678901234\nDate;Valeur (en kWh)\n".to_owned();
    for (year, phone, percent) in [(2029, 19, 100), (2030, 23, 92)] {
        paid += &format!("{year}-03-01;PRLV SEPA SALLE OURCQ ECH/0103 REF {year};-390,00;EUR\n");
        for month in 1..=12_u32 {
            paid += &format!(
                "{year}-{month:02}-05;PRLV SEPA ONDELLE REF {year}{month};-{phone},99;EUR\n"
            );
            paid += &format!("{year}-{month:02}-24;CB CINELUNE 23/{month:02};-9,99;EUR\n");
            paid += &format!(
                "{year}-{month:02}-12;CARTE X1234 MONOPRIX;-{},10;EUR\n",
                200 + month * 37 % 90
            );
            used += &format!(
                "01/{month:02}/{year};{}\n",
                percent * (1 + month.abs_diff(7))
            );
        }
    }

    paid += "2030-12-02;VIR LIVRET A;-500,00;EUR\n2030-12-03;VIR SALAIRE;2000,00;EUR\n2030-12-04;CB TESCO;-7,50;GBP\n";
    bring_statement(world, &ana, &paid);
    bring(world, &ana, "days.csv", &used);
    ana
}

/// A screen's text without its markup, once all data is read.
pub fn read(page: &mut Http, path: &str) -> String {
    let is_whole =
        |body: &String| !body.contains("hasn’t read all your data") && !body.contains("data-wait");
    let body = eventually("the index is filled", 60, || {
        Some(page.get(path).body).filter(is_whole)
    });
    body.split('<')
        .filter_map(|part| Some(part.split_once('>')?.1))
        .collect::<String>()
        .replace('\u{a0}', " ")
}

fn columns(items: &[Value], keys: &[&str]) -> Vec<String> {
    items
        .iter()
        .map(|item| {
            keys.iter()
                .map(|key| item[key].as_str().unwrap())
                .collect::<Vec<_>>()
                .join(" ")
        })
        .collect()
}

#[test]
fn sums_keep_currencies_apart_and_count_a_meter_once() {
    let world = World::new(Engine::Sled);
    let ana = household(&world);
    let sums = |line| columns(&ana.items(line), &["from", "value", "unit", "group"]);
    assert_eq!(
        sums("spending --since 2030-12-01 --until 2030-12-12"),
        [
            "2030-12-01 284.1 EUR groceries",
            "2030-12-01 23.99 EUR other",
            "2030-12-01 7.5 GBP groceries"
        ]
    );
    assert_eq!(
        sums("spending ondelle"),
        [
            "2029-01-01 239.88 EUR Ondelle",
            "2030-01-01 287.88 EUR Ondelle"
        ]
    );
    let halves = "PRM;12345678901234\nDébut;Fin;Valeur (en kW)\n01/12/2030 10:00;01/12/2030 10:30;4\n02/12/2030 10:00;02/12/2030 10:30;6\n";
    bring(&world, &ana, "halves.csv", halves);
    assert_eq!(
        sums("spending energy --since 2030-12-01"),
        ["2030-12-01 555 kWh electricity"]
    );
    assert_eq!(ana.expect_refusal("spending nobody").code, "not_found");
    assert_eq!(
        columns(&ana.items("spending income"), &["from", "value"]),
        ["2030-12-01 2000"]
    );
    let paid = |line| {
        columns(
            &ana.items(&format!("spending payments {line}")),
            &["date", "amount", "currency", "payee"],
        )
    };
    assert_eq!(
        paid("--company company/ondelle --limit 1 --after 12"),
        ["2029-12-05 19.99 EUR Ondelle"]
    );
    assert_eq!(paid("--company '7,50 £'"), ["2030-12-04 7.5 GBP Tesco"]);
    assert_eq!(
        paid("--category Groceries --since 2030-12-01"),
        ["2030-12-12 284.1 EUR Monoprix", "2030-12-04 7.5 GBP Tesco"]
    );
    assert_eq!(
        ana.expect_refusal("spending payments --company nobody")
            .code,
        "not_found"
    );
    assert_eq!(
        ana.expect_refusal("spending payments --category nothing")
            .code,
        "usage"
    );
    let energy = ana
        .run_text("spending energy")
        .expect_success()
        .stdout_text();
    let (_, comparison) = energy.split_once("Year before").expect(&energy);
    assert!(
        ["2030", "Electricity", "\u{2212}8%"]
            .iter()
            .all(|cell| comparison.contains(cell)),
        "{energy}"
    );

    let mut page = enter(&ana);
    for (path, text) in [
        ("/insights", "Spent€318.08 in December 2030"),
        ("/insights", "Spent£7.50 in December 2030"),
        ("/contracts", "Each month€66.48 3 contracts"),
        ("/contracts", "Around 1 March Renewal€32.50 €390.00 a year"),
        ("/companies/Ondelle", "ContractPrice€23.99 a month"),
        ("/companies/Ondelle", "Total24€527.76"),
        ("/search?q=tesco", "£7.50, "),
        ("/insights/energy", "Compared with 20298% less"),
        ("/insights/energy", "December600 kWh555 kWh"),
        (
            "/insights/energy",
            "1 December 2030552 kWh2 December 20303 kWh",
        ),
    ] {
        let screen = read(&mut page, path);
        assert!(screen.contains(text), "{text}: {screen}");
    }
    assert!(
        page.get("/data/consumption")
            .head
            .contains("location: /insights/energy")
    );
    let readings = read(&mut page, "/data/consumption?skip=0");
    let places = ["2 December 2030, ", "1 December 2030, ", "1 November 2030"]
        .map(|day| readings.find(day).expect(&readings));
    assert!(
        places.is_sorted() && !readings.contains("2030-"),
        "{readings}"
    );
}

#[test]
fn a_payee_named_like_a_figure_has_its_own_page_and_each_contract_its_own_payments_and_name() {
    let world = World::new(Engine::Sled);
    let camille = world.person("Camille");
    let mut lines = "Date;Payee;Description;Amount;Currency\n".to_owned();
    lines += "2024-03-02;spend;;-12.00;EUR\n2024-03-03;energy;;-13.00;EUR\n";
    for month in 1..=6 {
        lines += &format!("2024-{month:02}-05;Macif;PRLV SEPA COTISATION AUTO;-41.00;EUR\n");
        lines += &format!("2024-{month:02}-20;Macif;PRLV SEPA COTISATION HABITATION;-17.00;EUR\n");
    }
    bring(&world, &camille, "bank.csv", &lines);
    let mut page = enter(&camille);
    for (path, total) in [
        ("/companies/spend", "20241€12.00"),
        ("/companies/energy", "20241€13.00"),
    ] {
        let screen = read(&mut page, path);
        assert!(screen.contains(total), "{total}: {screen}");
    }
    let contracts = camille.items("contract list");
    let car = contracts
        .iter()
        .find(|contract| contract["value"] == "41")
        .unwrap();
    assert!(
        car["label"].as_str().unwrap().contains("COTISATION AUTO"),
        "{car}"
    );
    let screen = read(
        &mut page,
        &format!("/payments?contract={}", car["record"].as_str().unwrap()),
    );
    assert!(
        screen.contains("€246.00") && !screen.contains("HABITATION"),
        "{screen}"
    );

    let names = |node: &Node| columns(&node.items("contract list"), &["value", "name"]);
    assert_eq!(names(&camille), ["41 Auto", "17 Habitation"]);
    let sheet = page.get(&format!(
        "/contracts/edit?contract={}",
        car["record"].as_str().unwrap()
    ));
    assert!(sheet.body.contains("value=\"Auto\""), "{sheet:?}");
    let mut rename = |name: &str| {
        let form = format!("contract={}&name={name}", car["record"].as_str().unwrap());
        page.submit("/contracts", "/contracts/edit", &form)
    };
    rename("Twingo");
    rename("Clio");
    let refused = rename(&"x".repeat(61));
    assert!(refused.body.contains("up to 60 characters"), "{refused:?}");
    let corrected = camille.run("contract correct Clio --renews 2025-04-01 --notice '2 months'");
    assert!(corrected["notice_by"].as_str().unwrap().ends_with("-01-31"));
    assert_eq!(camille.expect_refusal("contract show Macif").code, "usage");
    let cancel = "/requests/new?who=Macif&right=cancel";
    for path in [
        "/contracts",
        "/companies/Macif",
        cancel,
        &format!("{cancel}&price=41&kind=insurance"),
    ] {
        assert!(read(&mut page, path).contains("Clio"), "{path}");
    }
    assert!(
        camille
            .run_text("contract list")
            .expect_success()
            .stdout_text()
            .contains("Macif (Clio)")
    );
    let here = world.directory().display();
    camille.run(&format!("backup create {here}/copy"));
    let mut back = world.uninitialised_node("back");
    back.run_with_stdin(
        &format!("backup restore {here}/copy --no-passphrase"),
        &camille.phrase,
    )
    .expect_success();
    back.start();
    assert_eq!(names(&back), ["41 Clio", "17 Habitation"]);
    assert_eq!(back.run("contract show Clio")["notice"], "2 months");

    let is_kept = || {
        camille
            .run_text("export")
            .expect_success()
            .stdout_text()
            .contains("Clio")
    };
    camille.run(&format!(
        "data remove transaction/{} --yes",
        car["record"].as_str().unwrap()
    ));
    assert!(is_kept(), "other payments are left");
    camille.run(&format!(
        "import --undo {} --yes",
        camille.items("import list")[0]["import"].as_str().unwrap()
    ));
    assert!(!is_kept(), "a name goes with its payments");
}

#[test]
fn today_counts_to_the_last_day_for_notice() {
    let world = World::new(Engine::Sled);
    let ana = household(&world);
    let record = ana.run("contract show 'Salle Ourcq'")["record"].take();
    let mut page = enter(&ana);
    let mut save = |notice: &str| {
        let record = record.as_str().unwrap();
        let form = format!("contract={record}&amount=410,00&notice={notice}&unit=months");
        page.submit("/contracts", "/contracts/edit", &form)
    };
    assert!(save("two").body.contains("value=\"410,00\""));
    save("1");

    for (path, text) in [
        ("/", "unless you give notice by 31 January"),
        ("/", "25 days left"),
        ("/contracts", "€410.00 a year"),
        ("/companies/Salle%20Ourcq", "€410.00 a year Set by you"),
        ("/companies/Salle%20Ourcq", "Last day for notice31 January"),
    ] {
        let screen = read(&mut page, path);
        assert!(screen.contains(text), "{text}: {screen}");
    }
}

#[test]
fn a_contract_keeps_its_name_through_years_of_imports_and_new_prices() {
    let world = World::new(Engine::Sled);
    let ana = world.person("Ana");
    let mut page = enter(&ana);
    let contract = || ana.items("contract list").remove(0);
    let mut rename = |name: &str| {
        let form = format!(
            "contract={}&name={name}",
            contract()["record"].as_str().unwrap()
        );
        page.submit("/contracts", "/contracts/edit", &form);
    };

    for year in 19..=24 {
        let line = |month| format!("20{year}-{month:02}-05;PRLV SEPA ONDELLE;-{year},99;EUR\n");
        bring_statement(&world, &ana, &String::from_iter((1..=12).map(line)));
        if year == 19 {
            rename("Broadband");
        }
        assert_eq!(contract()["name"], "Broadband", "20{year}");
    }

    rename("");
    assert_eq!(contract()["name"], Value::Null);
}

#[test]
fn a_refund_and_transfers_to_ones_own_name_add_nothing_and_are_shown_as_left_out() {
    let world = World::new(Engine::Sled);
    let camille = world.person("Camille");
    let lines = "Date;Libellé;Débit euros;Crédit euros\n04/11/2024;CB DARTY 0412 03/11;649,00;\n\
        05/11/2024;VIR SEPA EMIS /BEN CAMILLE ROUSSEL /MOTIF EPARGNE BOURSO;200,00;\n\
        12/11/2024;AVOIR CB DARTY 0412 10/11;;649,00\n\
        16/11/2024;VIR SEPA EMIS /BEN CAMILLE ROUSSEL /MOTIF PEL;3000,00;\n";
    bring(&world, &camille, "november.csv", lines);
    let sums = |line| columns(&camille.items(line), &["value", "group"]);
    assert_eq!(sums("spending"), ["0 shopping"]);
    assert_eq!(
        columns(&camille.items("spending payments"), &["amount", "payee"]),
        ["-649 Darty", "649 Darty"]
    );
    assert_eq!(sums("spending left-out"), ["3200 own", "649 refunds"]);
    let screen = read(&mut enter(&camille), "/insights");
    for text in [
        "Spent€0.00",
        "Transfers to your own accounts€3,200.00€3,200.00",
        "(deducted)€649.00",
        "Categories are guessed",
    ] {
        assert!(screen.contains(text), "{text}: {screen}");
    }

    bring_statement(
        &world,
        &camille,
        "2024-11-20;VIR INST MME ROUSSEL C;-50,00;EUR\n",
    );
    assert_eq!(sums("spending"), ["0 shopping", "50 transfers"]);
    camille.run("set contact/me/given_name=Camille contact/me/family_name=Roussel");
    assert_eq!(sums("spending"), ["0 shopping"]);
}

#[test]
fn sql_adds_exactly_and_only_reads() {
    let world = World::new(Engine::Sled);
    let ana = world.person("Ana");
    ana.run("set transaction/a/amount=1000000.1 transaction/b/amount=-1000000.3 transaction/c/amount=9.2 transaction/c/note=x");
    let stolen = world.directory().join("stolen");
    let [attach, vacuum] = [
        format!("ATTACH '{}' AS x", stolen.display()),
        format!("VACUUM INTO '{}'", stolen.display()),
    ];
    for sql in [
        &attach,
        &vacuum,
        "DELETE FROM transaction RETURNING id",
        "PRAGMA temp_store",
        "SELECT 1; SELECT 2",
        "SELECT * FROM fields",
        " ",
    ] {
        assert_eq!(
            ana.command(&["data", "query", sql])
                .output()
                .unwrap()
                .status
                .code(),
            Some(2),
            "{sql}"
        );
    }
    assert!(!stolen.exists());
    assert_eq!(
        ana.items("data query 'SELECT sum(amount) AS s, count(*) AS n FROM transaction'"),
        [json!({ "s": "9", "n": 3 })]
    );

    let page =
        ana.run("data query 'SELECT * FROM transaction ORDER BY amount' --limit 1 --after 1");
    assert_eq!(
        page.to_string(),
        r#"{"items":[{"id":"c","amount":"9.2","note":"x"}],"next":"2"}"#
    );

    until("status has the index", 60, || {
        ana.run("status")["index_bytes"].as_u64() > Some(0)
    });
}

#[test]
fn a_gift_is_found_as_ones_own_and_a_loan_only_by_a_counted_read() {
    let world = World::new(Engine::Sled);
    let ana = world.person("Ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/city=Orléans contact/me/name=Ana contact/me/street='rue Orléans'");
    let first = ana.run("data search orle --limit 1");
    assert_eq!(
        (&first["items"][0]["value"], &first["next"]),
        (&json!("Orléans"), &json!("1"))
    );
    assert_eq!(
        columns(&ana.items("data search orle --after 1"), &["path"]),
        ["contact/me/street"]
    );

    shop.run("set order/1/item=lamp --about Ana");
    shop.run("lend Ana order/1/item --purpose delivery --mode give --yes");
    until("the gift is found", 60, || {
        ana.items("data search lamp").len() == 1
    });
    ana.run(&format!(
        "loans give-back {} --remove",
        ana.items("loans --held")[0]["grant"].as_str().unwrap()
    ));
    assert!(ana.items("data search lamp").is_empty());

    ana.run("lend shop contact/me/city contact/me/name --purpose delivery --yes");
    let found = eventually("the loan is found", 60, || {
        Some(shop.items("data search orle --from Ana")).filter(|found| !found.is_empty())
    });
    assert_eq!(columns(&found, &["value", "peer"]), ["Orléans Ana"]);
    assert!(
        shop.items("data search orle").is_empty()
            && shop.items("data query 'SELECT * FROM contact'").is_empty()
    );
    let used = eventually("the read is reported", 60, || {
        Some(ana.run("loans used").to_string()).filter(|used| used.contains("me/city"))
    });
    assert!(!used.contains("me/name"), "{used}");
    ana.run("revoke shop --yes");
    until("it is found no more", 60, || {
        shop.items("data search orle --from Ana").is_empty()
    });
}

/// Fifty mails of the days before a Monday: from a friend, from a known company, and from one that
/// never wrote before.
fn week_of_mail(monday: usize, company: &str) -> String {
    let new = format!("{company} <contact@{}.example>", company.to_lowercase());
    let mail = |number: usize| {
        let from = [
            "Chloe <chloe@gmail.com>",
            "Ondelle <contact@ondelle.example>",
            &new,
        ][number % 3];
        format!(
            "From - \nAuthentication-Results: mx.example; dmarc=pass\nFrom: {from}\nTo: ana@example.org\n\
             Date: {} Jan 2031 10:{number:02}:00 +0000\nSubject: Bonjour\n\nBonjour\n\n",
            monday - 1 - number % 4
        )
    };
    (0..50).map(mail).collect()
}

#[test]
fn on_four_mondays_today_says_something_new_and_true() {
    let world = World::new(Engine::Sled);
    let mut ana = household(&world);
    let mondays = [
        (
            6,
            "2031-01-05;PRLV SEPA ONDELLE REF 311;-26,99;EUR\n",
            "Ondelle Up from €23.99 to €26.99 a month +€36.00 a year",
        ),
        (13, "2031-01-12;CB SNCF;-58,00;EUR\n", "Monday 13 January"),
        (
            20,
            "2031-01-19;CB MONOPRIX;-3,00;EUR\n",
            "Salle Ourcq Renews for a year, about €390.00 Around 1 March",
        ),
        (
            27,
            "2031-01-26;CB CINELUNE 25/01;-11,99;EUR\n",
            "Up from €9.99 to €11.99 a month",
        ),
    ];
    let mut statement = String::new();
    let mut earlier = String::new();
    for ((monday, paid, news), company) in mondays
        .into_iter()
        .zip(["Tilleul", "Belvoir", "Perrin", "Clairval"])
    {
        ana.stop();
        ana.environment = clock_at(&format!("2031-01-{monday:02}"));
        ana.start();

        // Each file overlaps with the one before it.
        statement += &format!("2031-01-{:02};CB MONOPRIX;-41,10;EUR\n{paid}", monday - 2);
        bring_statement(&world, &ana, &statement);
        bring(&world, &ana, "inbox.mbox", &week_of_mail(monday, company));
        let today = read(&mut enter(&ana), "/");
        for text in [&format!("Monday {monday} January"), news] {
            assert!(
                today.contains(text) && !earlier.contains(text),
                "{text}: {today}"
            );
        }
        assert!(
            !today.contains("Monoprix Up") && !today.contains("Monoprix Renews"),
            "{today}"
        );
        assert!(!today.contains("Chloe"), "a friend is no company: {today}");
        earlier += &today;
    }
    let mut page = enter(&ana);
    assert!(read(&mut page, "/").contains("Salle Ourcq Renews"));
    let letter = page.get("/requests/new?who=Salle%20Ourcq&right=cancel");
    assert!(
        letter.status == 200 && letter.body.contains("Salle Ourcq"),
        "{letter:?}"
    );
    page.submit("/", &Today::of(&ana).path("Salle Ourcq Renews"), "");
    assert!(!Today::of(&ana).lists("Salle Ourcq Renews"));
    assert!(!read(&mut page, "/contracts").contains("Was expected 5 February"));

    // After 45 days without a statement, nothing old is passed off as new.
    ana.stop();
    ana.environment = clock_at("2031-03-13");
    ana.start();
    let mut page = enter(&ana);
    let today = read(&mut page, "/");
    assert!(
        today.contains("Your statements end on 26 January"),
        "{today}"
    );
    assert!(
        !today.contains("updates this week") && !today.contains("update this week"),
        "{today}"
    );
    assert!(!read(&mut page, "/contracts").contains("Was expected"));
    bring_statement(&world, &ana, "2031-02-09;CB MONOPRIX;-3,00;EUR\n");
    assert!(read(&mut page, "/contracts").contains("Was expected 5 February"));
}
