//! Tests with real nodes of a company's table of customers, its Today and its downloads.

use allod_harness::{
    Engine, Node, World,
    control::{Response, request},
    http::Http,
    until,
};
use serde_json::{Value, json};

use super::rights_answers::asks;

/// A person who connects without getting a name or an account from the shop, and lends her address
/// for deliveries.
pub fn customer(world: &World, shop: &Node, name: &str, [street, city]: [&str; 2]) -> Node {
    let person = world.person(name);
    let mut waiting = shop.spawn("peer invite --yes --json");
    person.run(&format!(
        "peer accept {} --name shop --yes",
        waiting.next_json()["invitation"].as_str().unwrap()
    ));
    assert_eq!(waiting.wait_for_exit().0, 0);

    person.run(&format!(
        "set 'contact/me/street={street}' contact/me/city={city} contact/me/phone=0639981234"
    ));
    let before = news(shop)["lending"].clone();
    person.run("lend shop contact/me/street contact/me/city --purpose delivery --yes");
    until("the address arrives", 20, || {
        news(shop)["lending"] != before
    });
    person
}

/// What customers did last, and how many lend. It shows no value, and so counts no use.
fn news(shop: &Node) -> Value {
    request(shop, "GET", "/v1/customers/news", "").json()
}

/// How many lend this word for deliveries.
fn lenders(shop: &Node, word: &str) -> usize {
    names(shop, &format!("--search {word} --purpose delivery")).len()
}

fn names(shop: &Node, options: &str) -> Vec<String> {
    let rows = shop.items(&format!("customer list {options}"));
    rows.iter()
        .map(|row| row["who"]["name"].as_str().unwrap().to_owned())
        .collect()
}

fn page(node: &Node) -> Http {
    Http::from_login_link(node.run("open --print")["url"].as_str().unwrap())
}

/// The names for whose sake each download has to be deleted, by the end of its file's name.
fn to_delete(shop: &Node, file: &str) -> Value {
    let all = shop.items("customer download list");
    let one = all
        .iter()
        .find(|one| one["file"].as_str().unwrap().ends_with(file))
        .unwrap();
    one["delete_for"]
        .as_array()
        .unwrap()
        .iter()
        .map(|who| who["name"].clone())
        .collect()
}

/// Asks as the page's script does whether a screen with lent values is out of date.
fn refresh(tab: &mut Http, screen: &str) -> Response {
    let (_, rest) = screen
        .split_once("data-refresh=\"")
        .unwrap_or_else(|| panic!("it never refreshes: {screen}"));
    let address = rest.split('"').next().unwrap().replace("&amp;", "&");
    tab.headers = "x-by-itself: 1\n".to_owned();
    let answer = tab.get(&address);
    tab.headers.clear();
    answer
}

#[test]
fn an_open_screen_of_values_follows_a_change_and_gives_them_up_when_they_are_taken_back() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = customer(&world, &shop, "Ana", ["1 rue Haute", "Orléans"]);
    let ben = customer(&world, &shop, "Ben", ["2 rue Basse", "Paris"]);
    let anas = format!(
        "/customers/{}",
        shop.run("peer show Ana")["id"].as_str().unwrap()
    );
    let mut tab = page(&shop);
    let table = tab.get("/customers?q=orleans&purpose=DeliveryOfGoods").body;
    let values = tab
        .submit(&anas, &format!("{anas}/values"), "purpose=DeliveryOfGoods")
        .body;

    ben.run("set contact/me/city=Nantes");
    until("Ben's move arrives", 20, || lenders(&shop, "Nantes") == 1);
    assert!(refresh(&mut tab, &table).body.contains("1 rue Haute"));
    assert!(refresh(&mut tab, &values).body.contains("Orléans"));

    ana.run("set contact/me/city=Lyon");
    until("Ana's move arrives", 20, || {
        news(&shop)["deeds"][0]["who"]["name"] == "Ana"
    });
    assert!(!refresh(&mut tab, &table).body.contains("1 rue Haute"));
    let values = refresh(&mut tab, &values).body;
    assert!(
        values.contains("Lyon") && !values.contains("Orléans"),
        "{values}"
    );
    let audit = shop.items("admin audit --customer Ana");
    assert_eq!(
        audit[0]["count"], 1,
        "neither a refresh nor a change is another use"
    );

    ana.run("take-back shop --yes");
    until("it is taken back", 20, || news(&shop)["lending"] == 1);
    assert_eq!(refresh(&mut tab, &values).status, 303);
}

#[test]
fn a_city_is_found_only_for_its_purpose_and_only_who_is_shown_is_told() {
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let ana = customer(&world, &shop, "Ana", ["1 rue Haute", "Orléans"]);
    let ben = customer(&world, &shop, "Ben", ["2 rue Basse", "Paris"]);
    ana.run("lend shop contact/me/phone --purpose care --yes");
    until("the phone arrives", 20, || {
        shop.items("customer list")[0]["lent"]
            .as_array()
            .unwrap()
            .len()
            == 2
    });
    let plain = shop.run("customer list");
    assert_eq!(plain["items"][0]["who"]["self_named"], true);
    assert!(!plain.to_string().contains("Paris"), "{plain}");
    assert_eq!(names(&shop, "--search an"), ["Ana"]);
    for hidden in [
        "--search Paris",
        "--search Paris --purpose care",
        "--search 0639981234 --purpose delivery",
    ] {
        assert_eq!(names(&shop, hidden), [""; 0], "{hidden}");
    }
    let mut tab = page(&shop);
    let screen = "/customers?q=orleans&purpose=DeliveryOfGoods";
    let shown = tab.get(screen).body;
    assert!(shown.contains("1 rue Haute, Orléans"), "{shown}");
    assert!(
        !shown.contains("0639981234") && !shown.contains("Paris"),
        "{shown}"
    );
    assert_eq!(refresh(&mut tab, &shown).status, 200);
    // Reports come in order, so this last use shows that all earlier ones have arrived.
    shop.run("get contact/me/phone --from Ana");
    until("Ana is told", 20, || {
        ana.items("loans used")
            .iter()
            .any(|line| line["path"] == "contact/me/phone")
    });
    assert_eq!(
        Vec::from_iter(
            ana.items("loans used")
                .iter()
                .map(|line| line["count"].clone())
        ),
        [1, 1, 1]
    );
    assert_eq!(ben.items("loans used"), [Value::Null; 0]);

    ana.run("set contact/me/city=Lyon");
    until("the move is found", 20, || lenders(&shop, "Lyon") == 1);
    assert_eq!(lenders(&shop, "Orleans"), 0);
    ben.run("revoke shop --yes");
    until("Ben is found no more", 20, || lenders(&shop, "Paris") == 0);
    let today = tab.get("/activity").body;
    for said in [
        "has a new address",
        "took back their <bdi>address",
        "connected with you",
    ] {
        assert!(today.contains(said), "{said}: {today}");
    }
    for (path, instead) in [
        ("/insights", "/"),
        ("/move", "/"),
        ("/companies", "/customers"),
    ] {
        assert!(
            tab.get(path)
                .head
                .contains(&format!("location: {instead}\r")),
            "{path}"
        );
    }
    shop.run("lock");
    assert_eq!(shop.expect_refusal("customer list").code, "locked");
    assert_eq!(request(&shop, "POST", "/v1/unlock", "{}").status, 200);
    assert_eq!(names(&shop, "--search lyon --purpose delivery"), ["Ana"]);
    assert_eq!(ana.expect_refusal("customer list").code, "usage");
}

#[test]
fn a_download_survives_a_kill_is_told_and_is_named_until_its_file_is_gone() {
    let world = World::new(Engine::Sled);
    let mut shop = world.company("shop");
    let mut ana = customer(&world, &shop, "Ana", ["=1+1,@SUM(A1);=A2", "Orléans"]);
    let ben = customer(&world, &shop, "Ben", ["2 rue Basse", "Paris"]);
    let line = |file: &str, options: &str| {
        format!(
            "customer list --csv {} {options}",
            world.directory().join(file).display()
        )
    };
    let read = |file: &str| std::fs::read_to_string(world.directory().join(file)).unwrap();
    assert_eq!(
        shop.expect_refusal(&line("none.csv", "--search nobody"))
            .code,
        "not_found"
    );
    shop.expect_refusal(&line("no/folder.csv", "--purpose delivery"));
    assert_eq!(shop.items("customer download list"), [Value::Null; 0]);

    ana.stop();
    assert_eq!(
        shop.run(&line("all.csv", "--purpose delivery --lang fr"))["rows"],
        2
    );
    shop.kill();
    shop.start();
    ana.start();
    let all = read("all.csv");
    assert!(
        all.starts_with("\u{feff}Client;") && all.contains(";\"'=1+1,'@SUM(A1);'=A2\";Orléans\r\n"),
        "{all}"
    );
    until("Ana is told", 30, || ana.items("loans used").len() == 2);
    assert!(
        ana.items("loans used")
            .iter()
            .all(|line| line["downloaded"] == true && line["reason"].is_null())
    );
    assert!(
        ana.run_text("loans used --lang fr")
            .expect_success()
            .stdout_text()
            .contains("téléchargé dans un fichier, une fois")
    );
    assert!(page(&ana).get("/").body.contains(" as a file."));
    shop.run(&line("ben.csv", "--purpose delivery --search Paris"));
    shop.run(&line("names.csv", ""));
    assert!(read("ben.csv").contains(",2 rue Basse,Paris") && !read("names.csv").contains("Paris"));
    assert_eq!(to_delete(&shop, "all.csv"), json!([]));

    assert!(
        ana.run_text("revoke shop contact/me/city")
            .expect_success()
            .stdout_text()
            .contains("as a file, which it may still have")
    );
    until("the file is due", 20, || {
        to_delete(&shop, "all.csv") == json!(["Ana"])
    });
    assert_eq!(
        [to_delete(&shop, "ben.csv"), to_delete(&shop, "names.csv")],
        [json!([]), json!([])]
    );
    ben.run("data remove contact/me/street --yes");
    until("a removal counts too", 20, || {
        to_delete(&shop, "ben.csv") == json!(["Ben"])
    });
    let erasure = asks(&ben, &shop, "erase");
    assert!(
        page(&shop)
            .get("/")
            .body
            .contains(&format!("/requests/{erasure}"))
    );
    shop.run(&format!("letter answer {erasure} done --yes"));
    assert_eq!(to_delete(&shop, "names.csv"), json!(["Ben"]));

    assert_eq!(
        shop.expect_refusal("customer download gone d-").code,
        "not_found"
    );
    for download in shop.items("customer download list") {
        let file = download["file"].as_str().unwrap();
        assert!(page(&shop).get("/").body.contains(file));
        shop.run(&format!(
            "customer download gone {}",
            download["download"].as_str().unwrap()
        ));
        assert!(!page(&shop).get("/").body.contains(file));
    }
}
