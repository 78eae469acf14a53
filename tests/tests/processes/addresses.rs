//! An address on the page and in the terminal: typed, completed, moved, and replaced in one loan.

use allod_harness::{Engine, Node, World, control::request, eventually, http::Http, pair, until};
use serde_json::json;

use crate::household::letters::has;

const STREET: &str = "contact/me/street";

fn page_of(node: &Node) -> Http {
    Http::from_login_link(node.run("open")["url"].as_str().unwrap())
}

/// Posts a form to a path that has a query of its own.
fn post(page: &mut Http, path: &str, form: &str) -> String {
    let screen = page.get(path).body;
    let (_, rest) = screen.split_once("token=").unwrap();
    let (token, _) = rest.split_once('"').unwrap();
    let path = format!("{path}&token={token}");
    page.send("POST", &path, form).unwrap().body
}

/// The first link on the shop's screen that lends another address.
fn other_address_link(page: &mut Http) -> String {
    let screen = page.get("/companies/shop").body;
    let start = screen.find("/address/for?").unwrap();
    screen[start..].split('"').next().unwrap().to_owned()
}

#[test]
fn she_completes_an_old_loan_moves_to_doha_and_gives_the_shop_her_office() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    let mut page = page_of(&ana);

    let bristol =
        "record=contact/me&country=GB&street=18+Weaver+Street&address_extra=Flat+3B&city=Bristol";
    has(
        &page.submit("/address", "/address", bristol).body,
        &["Postcode", "so that post can reach", r#"value="Flat 3B""#],
    );
    page.submit(
        "/address",
        "/address",
        &format!("{bristol}&postcode=BS1+4ZZ"),
    );

    let lines = [STREET, "contact/me/postcode", "contact/me/city"];
    let loan = json!({ "peer": "shop", "selectors": lines, "purpose": "delivery", "exact": true });
    assert_eq!(
        request(&ana, "POST", "/v1/grants", &loan.to_string()).status,
        200
    );
    shop.wait_for_value(STREET, "ana", "18 Weaver Street");
    assert!(shop.read_lent("contact/me/address_extra", "ana").is_err());
    has(&page.get("/").body, &["Has only part of your address"]);
    ana.run("loans address shop --complete --yes");
    shop.wait_for_value("contact/me/address_extra", "ana", "Flat 3B");
    assert!(!page.get("/").body.contains("only part of your address"));

    ana.run(
        "letter moving --street 'Street 850' --city Doha --country Qatar --on 2024-01-15 --yes",
    );
    shop.wait_for_value("contact/me/city", "ana", "Doha");
    has(&page.get("/happened").body, &["your new address"]);
    for line in ["postcode", "address_extra"] {
        assert!(
            shop.read_lent(&format!("contact/me/{line}"), "ana")
                .is_err()
        );
    }

    let office = "other_address=yes&country=FR&street=7+rue+de+Siam&postcode=29200&city=Brest";
    let link = other_address_link(&mut page);
    post(&mut page, &link, office);
    shop.wait_for_value(STREET, "ana", "7 rue de Siam");
    assert_eq!(ana.get(STREET), "Street 850");
    has(
        &page.get("/companies/shop").body,
        &["7 rue de Siam, 29200 Brest, France"],
    );

    // The loan that was completed still has her home, which she takes back by itself.
    let home = page.get("/data/contact/me").body;
    let start = home.find("/take-back?from=shop&amp;loan=").unwrap();
    let link = home[start..]
        .split('"')
        .next()
        .unwrap()
        .replace("&amp;", "&");
    let question = page.get(&link).body;
    has(&question, &["Street 850"]);
    assert!(!question.contains("rue de Siam"), "{question}");
    page.submit(&link, "/take-back", link.split_once('?').unwrap().1);
    assert!(!page.get("/data/contact/me").body.contains("take-back"));
    has(&page.get("/companies/shop").body, &["7 rue de Siam"]);

    ana.run("take-back shop contact/me/postcode --yes");
    until("the whole address is gone", 60, || {
        shop.read_lent("contact/me/country", "ana").is_err()
    });
}

#[test]
fn her_screens_show_the_address_that_the_shop_gets() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    let mut page = page_of(&ana);

    let home = "record=contact/me&country=FR&street=Quai+Perrache&postcode=69002&city=Lyon";
    page.submit(
        "/address",
        "/address",
        &format!("{home}&address_extra=Attic"),
    );
    page.submit("/address", "/address", home);
    let loan = "purpose=DeliveryOfGoods&until=never&lend=contact/me/street+contact/me/address_extra\
        +contact/me/post_office_box+contact/me/postcode+contact/me/city+contact/me/region\
        +contact/me/country";
    page.submit("/address", "/companies/shop/lend", loan);
    shop.wait_for_value(STREET, "ana", "Quai Perrache");
    let lent_once = page.get("/companies/shop").body;
    has(&lent_once, &["Quai Perrache"]);
    assert!(!lent_once.contains("Attic"), "{lent_once}");

    ana.run("set 'address/office/street=7 rue de Siam' address/office/city=Brest");
    ana.run("lend shop contact/me/address --address address/office --purpose care --yes");
    has(
        &page.get("/companies/shop").body,
        &["Quai Perrache", "7 rue de Siam"],
    );
    let correction = page.get("/requests/correct?who=shop").body;
    has(&correction, &["7 rue de Siam"]);
    assert!(!correction.contains("Quai Perrache"), "{correction}");

    ana.run("set 'address/cabin/street=Le Pré' address/cabin/city=Die");
    ana.run("loans address shop --use address/cabin --yes");
    let street_for = |purpose: &str| {
        let read = shop.items(&format!("get {STREET} --from ana --purpose {purpose}"));
        read[0]["value"].clone()
    };
    assert_eq!(street_for("care"), "Le Pré");
    assert_eq!(street_for("delivery"), "Quai Perrache");
}

#[test]
fn a_request_for_three_lines_is_answered_with_the_flat_and_the_country() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/street=Quai contact/me/postcode=69002 contact/me/city=Lyon");

    shop.run("ask ana contact/me/street contact/me/postcode contact/me/city --purpose delivery");
    let ask = eventually("the request", 60, || ana.items("request list").pop());
    ana.run(&format!(
        "request answer {} --yes",
        ask["ask"].as_str().unwrap()
    ));
    shop.wait_for_value(STREET, "ana", "Quai");

    ana.run("set contact/me/address_extra=B contact/me/country=France");
    shop.wait_for_value("contact/me/address_extra", "ana", "B");
    shop.wait_for_value("contact/me/country", "ana", "FR");
}

#[test]
fn a_country_is_stored_and_lent_as_its_code_however_it_was_written() {
    let world = World::new(Engine::Sled);
    let (ana, shop) = (world.person("ana"), world.company("shop"));
    pair(&shop, &ana);
    ana.run("set contact/me/country=Frankreich");
    ana.run("lend shop contact/me/country --purpose delivery --yes");
    shop.wait_for_value("contact/me/country", "ana", "FR");

    let refused = ana.expect_refusal("set contact/me/country=Atlantis");
    has(&refused.message, &["Atlantis", "isn’t a country"]);
    let set_office = |country: &str| {
        let lines =
            json!({ "street": "Siam", "postcode": "29200", "city": "Brest", "country": country });
        let body = json!({ "record": "address/office", "lines": lines });
        request(&ana, "POST", "/v1/address", &body.to_string()).json()
    };
    assert_eq!(
        set_office("Atlantis")["error"]["id"],
        "node-unknown-country"
    );
    set_office("france");
    assert_eq!(ana.get("address/office/country"), "FR");

    let file = world.directory().join("contacts.csv");
    std::fs::write(&file, "name,country\nBen,Allemagne\nCleo,Atlantis\n").unwrap();
    ana.run(&format!("import {} --kind contact", file.display()));
    assert_eq!(ana.get("contact/ben/country"), "DE");
    assert_eq!(ana.get("contact/cleo/country_as_written"), "Atlantis");
    ana.expect_refusal("get contact/cleo/country");
}

#[test]
fn a_shop_asks_in_one_click_for_an_address_that_it_has_in_pieces() {
    const BUTTON: &str = "Ask for the whole address";
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/street=Quai contact/me/postcode=69002 contact/me/city=Lyon");
    ana.run("set contact/me/address_extra=B");
    for (line, text) in [("street", "Quai"), ("postcode", "69002"), ("city", "Lyon")] {
        let path = format!("contact/me/{line}");
        ana.run(&format!("lend shop {path} --purpose delivery --yes"));
        shop.wait_for_value(&path, "ana", text);
    }

    let mut page = page_of(&shop);
    let customer = shop.items("peer list").remove(0);
    let screen = format!("/customers/{}", customer["id"].as_str().unwrap());
    has(&page.get(&screen).body, &["incomplete", BUTTON]);
    let form = "address=needed&purpose=DeliveryOfGoods&days=365";
    page.submit(&screen, &format!("{screen}/ask"), form);
    assert!(!page.get(&screen).body.contains(BUTTON), "it asks once");

    let ask = eventually("the request", 60, || ana.items("request list").pop());
    ana.run(&format!(
        "request answer {} --yes",
        ask["ask"].as_str().unwrap()
    ));
    shop.wait_for_value("contact/me/address_extra", "ana", "B");
    assert!(!page.get(&screen).body.contains(BUTTON));

    shop.run("set invoice/a/number=F-77 invoice/a/total=42.5 invoice/a/currency=EUR --about ana");
    has(&page.get(&screen).body, &["F-77", "€42.50"]);
}

#[test]
fn her_home_for_one_check_stays_out_of_an_older_loan_which_ends_only_if_she_says_so() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/street=Quai contact/me/postcode=69002 contact/me/city=Lyon");
    ana.run(
        "set address/office/street=Siam address/office/postcode=29200 address/office/city=Brest",
    );
    let asked = |options: &str| {
        shop.run(&format!("ask ana contact/me/address {options}"));
        let open = || {
            ana.items("request list")
                .into_iter()
                .find(|it| it["state"] == "open")
        };
        let ask = eventually("the request", 60, open);
        ask["ask"].as_str().unwrap().to_owned()
    };
    let street = |options: &str| {
        let read = shop.items(&format!("get {STREET} --from ana {options}"));
        read[0]["value"].clone()
    };

    let mailed = || {
        let text = shop.run_text("get --from ana --for Mailer").stdout_text();
        assert!(!text.contains("Lyon"), "{text}");
        text
    };

    shop.run(
        "admin recipient add Mailer --site mailer.example --purpose marketing --gets contact/me/address",
    );
    let ask = asked("--purpose marketing");
    let older = ana.run(&format!(
        "request answer {ask} --address address/office --yes"
    ));
    let older = older["grant"].as_str().unwrap();

    let ask = asked("--purpose IdentityVerification --mode once");
    let told = ana.run_text(&format!("request answer {ask} --address contact/me --yes"));
    has(
        &told.stderr,
        &["An older loan to shop", "Address", "Mailer", &older[..10]],
    );
    assert_eq!(street("--purpose IdentityVerification"), "Quai");
    assert_eq!(street("--purpose marketing"), "Siam");
    has(&mailed(), &["Siam"]);

    // As asked, this loan outlasts the older one. Once she lends it only once, the sheet comes
    // back.
    let mut page = page_of(&ana);
    let sheet = format!("/asks/{}", asked("--purpose delivery"));
    assert!(!page.get(&sheet).body.contains("End your older loan"));
    let lines = "street address_extra post_office_box postcode city region country".split(' ');
    let lines = Vec::from_iter(lines.map(|line| format!("contact/me/{line}")));
    let form = format!("lend={}", lines.join("+"));
    has(
        &page.submit(&sheet, &sheet, &form).body,
        &["Nothing is lent yet", "End your older loan", "Mailer"],
    );
    has(&mailed(), &["Siam"]);

    page.submit(&sheet, &sheet, &format!("{form}&older={older}&end={older}"));
    until("the older loan has ended", 60, || {
        let loans = shop.items("loans");
        loans
            .iter()
            .any(|loan| loan["grant"] == older && loan["state"] == "revoked")
    });
    assert_eq!(street("--purpose delivery"), "Siam");
}

#[test]
fn after_she_removes_her_office_an_answer_asks_her_to_choose_an_address() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/street=Haute contact/me/city=Lyon");
    ana.run("set address/office/street=Siam address/office/city=Brest");
    ana.run("lend shop contact/me/address --address address/office --purpose delivery --yes");
    ana.run("data remove address/office --yes");

    shop.run("ask ana contact/me/address --purpose delivery");
    let ask = eventually("the request", 60, || ana.items("request list --in").pop());
    let answer = format!("request answer {} --yes", ask["ask"].as_str().unwrap());
    for line in [
        &answer,
        "lend shop contact/me/address --purpose delivery --yes",
    ] {
        let said = ana.expect_refusal(line).message;
        assert!(said.contains("removed the address"), "{said}");
    }

    ana.run(&format!("{answer} --address contact/me"));
    shop.wait_for_value(STREET, "ana", "Haute");
}

#[test]
fn her_loans_uses_and_notices_name_the_address_that_is_lent() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let mut shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/street=Haute address/office/street=Siam");
    let said = |line: &str| ana.run_text(line).expect_success().stdout_text();
    let lent =
        said("lend shop contact/me/address --address address/office --purpose delivery --yes");
    assert!(lent.contains("address/office/street"), "{lent}");

    shop.wait_for_value(STREET, "ana", "Siam");
    until("she hears of the use", 120, || {
        !ana.items("loans used").is_empty()
    });
    assert_eq!(ana.items("loans used")[0]["path"], "address/office/street");
    let mut page = page_of(&ana);
    has(&page.get("/").body, &["your address (Office)"]);

    shop.stop();
    for line in ["loans", "take-back shop --yes", "peer show shop"] {
        let said = said(line);
        assert!(
            said.contains("address/office/") && !said.contains("contact/me"),
            "{said}"
        );
    }
}
