//! Tests that successive downloads from a bank keep each payment, and count none twice.

use std::fs;

use allod_harness::{Engine, Node, World, root};

/// The counts of new and of changed records.
fn import(node: &Node, file: &str) -> [u64; 2] {
    let answer = node.run(&format!("import {file}"));
    ["new", "changed"].map(|count| answer[count].as_u64().unwrap())
}

fn import_text(world: &World, node: &Node, text: &str) -> [u64; 2] {
    let file = world.directory().join("download");
    fs::write(&file, text).unwrap();
    import(node, &file.display().to_string())
}

/// A payment is its identifier, day, amount and name.
fn ofx(account: usize, payment: &str) -> String {
    let [id, day, amount, name] = payment.splitn(4, ' ').collect::<Vec<_>>()[..] else {
        panic!("{payment}")
    };
    let payment =
        format!("<STMTTRN><DTPOSTED>2026{day}<TRNAMT>{amount}<FITID>{id}<NAME>{name}</STMTTRN>");
    format!("OFXHEADER:100\n<OFX><CURDEF>USD<ACCTID>{account}\n{payment}</OFX>")
}

#[test]
fn a_reused_identifier_overwrites_nothing_and_a_report_is_completed_by_its_statement() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let case = |name: &str| {
        import(
            &alice,
            &root().join("tests/cases").join(name).display().to_string(),
        )
    };
    let rent = "t3-ofx-id-used-again.ofx";
    let bread = "t3-ofx-id-used-again.2.ofx";
    assert_eq!(
        [rent, bread, rent, bread].map(case),
        [[1, 0], [1, 0], [0, 0], [0, 0]]
    );
    let report = "t3-camt-report-then-statement.xml";
    let statement = "t3-camt-report-then-statement.2.xml";
    assert_eq!(
        [report, statement, report].map(case),
        [[1, 0], [0, 1], [0, 0]]
    );

    let export = alice.run("export --kind transaction");
    let told = export["records"].as_array().unwrap().iter().map(|record| {
        ["date", "amount", "counterparty"]
            .map(|field| record["fields"][field]["value"].as_str().unwrap())
            .join(" ")
    });
    let mut told: Vec<_> = told.collect();
    told.sort();
    assert_eq!(
        told,
        [
            "2026-03-16 -45 Stadtbad Ost",
            "2026-03-16 -640 HARBOR RENTALS",
            "2026-04-20 -4.5 LARK BAKERY"
        ]
    );
}

#[test]
fn an_identifier_finds_only_what_can_be_the_same_payment() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    // A day that the person corrected does not make the payment another one.
    let payment = ofx(99, "7Q2K88301 0316 -9 MOTH CINEMA");
    import_text(&world, &alice, &payment);
    alice.run(&format!(
        "set {}/date=2026-01-01",
        alice.items("data list transaction")[0]["id"]
            .as_str()
            .unwrap()
    ));
    assert_eq!(import_text(&world, &alice, &payment), [0, 0]);

    let booked = [0, 1];
    let another = [1, 0];
    let pairs = [
        (
            "00000001 0316 -4.5 POS HOLD",
            "00000001 0318 -4.5 LARK BAKERY",
            booked,
        ),
        (
            "00000001 0316 -40 PENDING SQ *OAK",
            "00000001 0318 -46 OAK GRILL PORTLAND",
            booked,
        ),
        (
            "7Q2K88301 0316 -4.5 LARK BAKERY",
            "7Q2K88301 0317 -4.5 LARK BAKERY",
            booked,
        ),
        (
            "00000001 0316 -4.5 LARK BAKERY",
            "00000001 0317 -4.5 LARK BAKERY",
            another,
        ),
        (
            "00000001 0316 -50 HARBOR GARAGE",
            "00000001 0319 -50 OAK PHARMACY",
            another,
        ),
        (
            "7Q2K88301 0301 -640 HARBOR RENTALS",
            "7Q2K88301 0401 -640 HARBOR RENTALS",
            another,
        ),
        (
            "7Q2K88301 0316 -640 CARD PAYMENT HARBOR",
            "7Q2K88301 0316 -4.5 CARD PAYMENT LARK",
            another,
        ),
    ];
    for (account, (first, second, expected)) in pairs.into_iter().enumerate() {
        let counts = [first, second, second]
            .map(|payment| import_text(&world, &alice, &ofx(account, payment)));
        assert_eq!(counts, [[1, 0], expected, [0, 0]], "{first}, then {second}");
    }
}

#[test]
fn a_banks_reference_counts_only_with_its_day_and_amount() {
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let mt940 = |movement: &str, text: &str| {
        let file = format!(
            ":25:1\n:60F:C260316EUR0,\n:61:{movement}NTRFNONREF//B5501\n:86:{text}\n:62F:C260316EUR0,\n"
        );
        import_text(&world, &alice, &file)
    };
    assert_eq!(mt940("260316D21,", "Transfer"), [1, 0]);
    assert_eq!(
        mt940("260316D21,", "/NAME/Fietsen Molenaar/REMI/Band"),
        [0, 1],
        "it is told more fully"
    );
    assert_eq!(
        mt940("260317D21,", "/NAME/Fietsen Molenaar/REMI/Band"),
        [1, 0],
        "another day"
    );
    assert_eq!(
        mt940("260316RD21,", "/NAME/Fietsen Molenaar/REMI/Band"),
        [1, 0],
        "its reversal"
    );

    let camt = |sort: &str, reference: &str| {
        let entry = "<Amt Ccy=\"EUR\">3</Amt><CdtDbtInd>DBIT</CdtDbtInd><BookgDt><Dt>2026-03-16</Dt></BookgDt>";
        let entry = format!("<Ntry>{entry}<AcctSvcrRef>{reference}</AcctSvcrRef></Ntry>");
        import_text(
            &world,
            &alice,
            &format!("<Document xmlns=\"camt.054\"><{sort}>{entry}</{sort}></Document>"),
        )
    };
    let notices = ["R1", "R2", "R1"].map(|reference| camt("Ntfctn", reference));
    assert_eq!(
        notices,
        [[1, 0], [1, 0], [0, 0]],
        "two equal payments, with a notice each"
    );
    assert_eq!(camt("Stmt", "R2"), [0, 0]);
}
