//! Tests of rules, flags, unusual use and breaches, on the page and in the terminal.

use allod_harness::{Engine, Node, World, http::Http, pair, require_tools, until};

fn lent(ana: &Node, shop: &Node) {
    pair(shop, ana);
    ana.run("set contact/me/email=ana@example.org contact/me/birthday=1991-04-02");
    ana.run("lend shop contact/me/email --purpose delivery --yes");
}

fn page(node: &Node) -> Http {
    Http::from_login_link(node.run("open")["url"].as_str().unwrap())
}

#[track_caller]
fn in_order(text: &str, parts: &[&str]) {
    let mut rest = text;
    for part in parts {
        rest = rest
            .split_once(part)
            .unwrap_or_else(|| panic!("no {part}: {text}"))
            .1;
    }
}

#[test]
fn a_new_rule_offers_to_refuse_what_waits_and_one_look_counts_once() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    pair(&shop, &ana);
    ana.run("set contact/me/street=Glycines contact/me/city=Lyon contact/me/email=ana@example.org");
    let ad = shop.run("ask ana contact/me/email --purpose marketing")["ask"]
        .as_str()
        .unwrap()
        .to_owned();
    shop.run("ask ana contact/me/email --purpose delivery");
    until("both arrive", 60, || {
        ana.items("request list --in").len() == 2
    });
    let said = ana
        .run_text("request rule add refuse --purpose marketing")
        .stdout_text();
    assert_eq!(said.matches("allod request decline").count(), 1, "{said}");
    let mut hers = page(&ana);
    let waiting = ana.items("request rule list")[0]["waiting"][0]["ask"]
        .as_str()
        .unwrap()
        .to_owned();
    assert!(waiting.starts_with(&ad));
    hers.submit("/rules", &format!("/asks/{waiting}/why"), "");
    assert!(!hers.get("/rules").body.contains("still waiting"));

    ana.run(
        "lend shop contact/me/street contact/me/city --purpose delivery --mode reference --yes",
    );
    until("the shop looks", 60, || {
        shop.try_run("get contact/me/street contact/me/city --from ana")
            .is_ok()
    });
    in_order(&hers.get("/companies/shop").body, &["Used once in"]);
    ana.run("revoke shop --yes");
    let mut theirs = page(&shop);
    until("the shop reads it", 60, || {
        theirs
            .get("/")
            .body
            .contains("took back their <bdi>address")
    });
}

#[test]
fn what_a_rule_lent_stands_first_and_a_breach_says_what_to_do() {
    let world = World::new(Engine::Sled);
    let ana = world.person("ana");
    let shop = world.company("shop");
    lent(&ana, &shop);
    let mut page = page(&ana);
    page.submit("/rules", "/rules", "again=shop");
    page.submit(
        "/rules",
        "/rules",
        "no=for+DirectMarketing+TargetedAdvertising",
    );
    let more = shop.run("ask ana contact/me/birthday --purpose delivery")["ask"]
        .as_str()
        .unwrap()
        .to_owned();
    shop.run("ask ana contact/me/email --purpose marketing");
    shop.run("ask ana contact/me/email --purpose delivery");
    until("both rules answer", 60, || {
        ana.items("request rule list")
            .iter()
            .all(|rule| rule["answered"] == 1)
    });
    in_order(
        &page.get("/rules").body,
        &[
            "Always refused",
            "ads",
            "Gets the same details again",
            "<mark>your email",
        ],
    );
    in_order(
        &page.get("/").body,
        &["Your rule lent", "/take-back?", "Take back", &more],
    );
    in_order(
        &page.get("/happened").body,
        &[
            "One of your rules lent <mark>",
            "One of your rules said no",
            "You lent",
        ],
    );
    in_order(
        &page.get(&format!("/asks/{more}")).body,
        &["usually needed", "did before", "id=\"lend\""],
    );
    in_order(
        &ana.run_text(&format!("request answer {more} --yes"))
            .expect_success()
            .stderr,
        &[
            "usually needed for this purpose: your birthday",
            "did before",
        ],
    );

    assert_eq!(
        shop.run("admin report-breach contact/me/email --text '<b>Copied' --yes")["deliveries"][0]
            ["peer"],
        "ana"
    );
    until("the notice arrives", 60, || {
        !ana.items("company breach list").is_empty()
    });
    let leak = format!(
        "/leaks/{}",
        ana.items("company breach list")[0]["breach"]
            .as_str()
            .unwrap()
    );
    in_order(&page.get("/").body, &["Your rule lent", &leak]);
    in_order(
        &page.get(&leak).body,
        &[
            "your email",
            "&lt;b&gt;Copied",
            "to deliver your order",
            "/take-back?",
            "right=erase",
        ],
    );
    in_order(
        &ana.run_text("company breach list").stdout_text(),
        &["your email", "allod take-back shop contact/me/email"],
    );
    ana.run("revoke shop contact/me/email");
    page.submit(&leak, &leak, "");
    let today = page.get("/").body;
    assert!(
        !today.contains("Your rule lent") && !today.contains(&leak),
        "{today}"
    );
    ana.run(&format!(
        "request rule remove {}",
        ana.items("request rule list")[0]["rule"].as_str().unwrap()
    ));
    assert_eq!(ana.items("request rule list").len(), 1);

    let last = shop.run("ask ana contact/me/phone --purpose care")["ask"]
        .as_str()
        .unwrap()
        .to_owned();
    until("the ask stands on Today", 60, || {
        page.get("/").body.contains(&last)
    });
    ana.run("peer forget shop --yes");
    until("it waits no longer", 60, || {
        !page.get("/").body.contains(&last)
    });
}

#[test]
fn an_unusual_month_shows_its_reasons_and_can_be_asked_about() {
    require_tools(&["faketime"]);
    let world = World::new(Engine::Sled);
    let mut ana = world.home("ana", "person");
    let mut shop = world.home("shop", "company");
    let start = |node: &mut Node, day: &str| {
        let clock = [
            ("LD_PRELOAD", allod_tests::real::clock::library().unwrap()),
            ("FAKETIME_DONT_FAKE_MONOTONIC", "1"),
            ("FAKETIME", &format!("@{day} 12:00:00")),
        ];
        node.environment = clock
            .map(|(name, value)| (name.to_owned(), value.to_owned()))
            .to_vec();
        node.start();
    };

    let reads = |shop: &Node, ana: &Node, times, sum: u64| {
        for _ in 0..times {
            until("a read", 60, || {
                shop.try_run("get contact/me/email --from ana --reason 'order 7'")
                    .is_ok()
            });
        }
        until("the report", 60, || {
            ana.items("loans used")
                .iter()
                .filter_map(|one| one["count"].as_u64())
                .sum::<u64>()
                == sum
        });
    };

    [&mut shop, &mut ana]
        .into_iter()
        .for_each(|node| start(node, "2027-01-10"));
    lent(&ana, &shop);
    reads(&shop, &ana, 1, 1);
    ana.stop();
    shop.stop();
    [&mut shop, &mut ana]
        .into_iter()
        .for_each(|node| start(node, "2027-04-10"));
    reads(&shop, &ana, 4, 5);

    in_order(
        &ana.run_text("loans used").stdout_text(),
        &[
            "order 7",
            "4 times in 2027-04",
            "allod letter write shop access",
        ],
    );
    let mut page = page(&ana);
    in_order(
        &page.get("/companies/shop").body,
        &["More than usual", "order 7", "/why?", "4 times in April"],
    );
    let today = crate::today::Today::of(&ana);
    today.says("used your email", 1);
    today.says("more than once since 10 January", 1);
    page.submit("/companies/shop", "/companies/shop/why", "text=Why");
    until("the question arrives", 60, || {
        shop.items("letter list --in")
            .iter()
            .any(|request| request["text"] == "Why")
    });
}
