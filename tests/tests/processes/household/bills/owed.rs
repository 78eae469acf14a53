//! What the person owes in all, and who can change it.

use allod_harness::control;

use super::*;

fn call(node: &Node, method: &str, path: &str, body: &str) -> Value {
    let response = control::request(node, method, path, body);
    assert!(response.status < 300, "{response:?}");
    response.json()
}

/// The number of bills in one of the sums, and what they come to.
fn sum(node: &Node, name: &str) -> String {
    let sum = &call(node, "GET", "/v1/owed", "")[name];
    let amount = sum["amounts"][0]["amount"].as_str().unwrap_or("0");
    format!("{} {amount}", sum["count"])
}

fn import(world: &World, node: &Node, bill: &Invoice) {
    let file = world.directory().join("invoice.xml");
    fs::write(&file, bill.cii()).unwrap();
    node.run(&format!("import {} --yes", file.display()));
}

/// A bill of Belvoir that names no due day.
fn undated(number: &str, total: &str, on: i64) -> Invoice {
    Invoice::new("Belvoir", number, &day(on).to_string(), total)
}

#[test]
fn old_bills_are_asked_about_once_and_no_invoice_is_lost_to_another_of_its_number() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    for (number, total, on) in [
        ("B-1", "10.00", -900),
        ("B-2", "20.00", -500),
        ("B-3", "300.00", -9),
        ("B-3", "4000.00", -8),
    ] {
        import(&world, &ana, &undated(number, total, on));
    }
    assert_eq!(sum(&ana, "total"), "2 4300.00");
    assert_eq!(sum(&ana, "earlier"), "2 30.00");
    assert_eq!(ana.items("bill list --due").len(), 4);

    let answer = json!({ "paid": true, "except": [id(&ana, "B-2")] });
    call(&ana, "POST", "/v1/owed/earlier", &answer.to_string());
    assert_eq!(sum(&ana, "total"), "3 4320.00");
    assert_eq!(find(&ana, "B-1")["state"], "paid");

    ana.run(&format!("bill paid {} --undo", id(&ana, "B-1")));
    assert_eq!(sum(&ana, "total"), "4 4330.00");
    assert_eq!(sum(&ana, "earlier"), "0 0");
}

#[test]
fn collected_files_change_a_bill_only_after_her_yes() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    import(&world, &ana, &undated("B-100249", "249.00", -9));
    let bill = id(&ana, "B-100249");
    ana.run(&format!("bill confirm {bill} --yes"));

    let folder = world.directory().join("Downloads");
    let correction = Invoice {
        refers_to: "B-100249".to_owned(),
        ..undated("B-100749", "749.00", -5)
    };
    let statement = format!(
        "Date;Libellé;Montant;Devise\n{};VIR SEPA Belvoir B-100249;-249,00;EUR\n",
        day(-2)
    );
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join("correction.xml"), correction.cii()).unwrap();
    fs::write(folder.join("bank.csv"), statement).unwrap();
    ana.run(&format!("import folder add {}", folder.display()));
    until("both files are collected", 60, || {
        ana.items("bill list").len() == 2 && ana.items("data list transaction").len() == 1
    });
    assert!(ana.items("spending payments").is_empty());
    assert_eq!(sum(&ana, "total"), "1 249.00");
    assert_eq!(sum(&ana, "in_doubt"), "1 749.00");

    let statement = &call(&ana, "GET", "/v1/owed", "")["statements"][0];
    assert_eq!(statement["name"], "Downloads/bank.csv");
    let accept = format!("/v1/owed/statements/{}", statement["id"].as_str().unwrap());
    call(&ana, "POST", &accept, "{}");
    assert_eq!(find(&ana, "B-100249")["state"], "paid");
    call(&ana, "POST", &accept, r#"{"undo":true}"#);
    assert_eq!(sum(&ana, "total"), "1 249.00");

    let joined = ana.run(&format!("bill join {} {bill}", id(&ana, "B-100749")));
    let change = &joined["changes"][0];
    assert_eq!([&change["before"], &change["after"]], ["249.00", "749.00"]);
}

#[test]
fn a_collected_statement_changes_a_contract_only_after_her_yes() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let debit = |on: i64| format!("{};PRLV SEPA ONDELLE;-29,90;EUR\n", day(on));
    crate::household::insights::bring_statement(
        &world,
        &ana,
        &[-153, -123, -92, -62, -31].map(debit).concat(),
    );
    let payment_count =
        || call(&ana, "GET", "/v1/insights/contracts", "")["items"][0]["count"].clone();
    assert_eq!(payment_count(), 5);

    let folder = world.directory().join("Downloads");
    let statement = format!("Date;Libellé;Montant;Devise\n{}", debit(-1));
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join("bank.csv"), statement).unwrap();
    ana.run(&format!("import folder add {}", folder.display()));
    until("the statement is collected", 60, || {
        ana.items("data list transaction").len() == 6
    });
    assert_eq!(payment_count(), 5);

    let statement = &call(&ana, "GET", "/v1/owed", "")["statements"][0];
    let accept = format!("/v1/owed/statements/{}", statement["id"].as_str().unwrap());
    call(&ana, "POST", &accept, "{}");
    assert_eq!(payment_count(), 6);
    call(&ana, "POST", &accept, r#"{"undo":true}"#);
    assert_eq!(payment_count(), 5);
}

#[test]
fn a_shop_cannot_raise_an_invoice_that_it_has_delivered() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    shop.run("set invoice/7/number=F-7 invoice/7/total=249.00 --about ana");
    shop.run("lend ana 'invoice/*/number' 'invoice/*/total' --purpose care --mode give --yes");
    until("the invoice has come", 60, || {
        ana.items("data list invoice").len() == 1
    });
    ana.run("data gift accept shop invoice --yes");
    assert_eq!(sum(&ana, "total"), "1 249.00");

    shop.run("set invoice/7/total=749.00");
    until("the new total has come", 60, || {
        ana.items("bill list").len() == 2
    });
    assert_eq!(sum(&ana, "total"), "1 249.00");
    assert_eq!(sum(&ana, "in_doubt"), "1 749.00");
}
