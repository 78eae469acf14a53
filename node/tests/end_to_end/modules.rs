//! The programs in `node/examples`, of which one has no module, and the other one of its own.

use std::{env::consts::EXE_SUFFIX, path::Path};

use allod_harness::{Engine, Node, World, control, eventually, http::Http, pair};

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";

#[test]
fn a_node_without_any_module_pairs_lends_and_revokes_in_the_terminal_and_on_its_page() {
    let world = World::new(Engine::Sled);
    let ana = start(&world, "core_only", "ana", "person");
    let shop = start(&world, "core_only", "shop", "company");
    assert_eq!(
        control::request(&ana, "GET", "/v1/documents", "").status,
        404
    );

    pair(&shop, &ana);
    ana.run(&format!("set {CITY}=Lyon {PHONE}=0611"));
    ana.run(&format!("lend shop {CITY} --purpose delivery --yes"));
    shop.wait_for_value(CITY, "ana", "Lyon");
    ana.run(&format!("take-back shop {CITY} --yes"));
    shop.wait_for_refusal(CITY, "ana", "revoked");

    let mut page = open(&ana);
    shop.run(&format!("ask ana {PHONE} --purpose delivery"));
    let ask = eventually("the request", 60, || ana.items("request list --in").pop());
    let ask = format!("/asks/{}", ask["ask"].as_str().unwrap());
    assert_eq!(
        page.submit(&ask, &ask, &format!("lend={PHONE}")).status,
        303
    );
    shop.wait_for_value(PHONE, "ana", "0611");
    assert!(page.get("/companies/shop").body.contains("0611"));

    let form = format!("from=shop&what={PHONE}");
    assert_eq!(
        page.submit(&format!("/take-back?{form}"), "/take-back", &form)
            .status,
        303
    );
    shop.wait_for_refusal(PHONE, "ana", "revoked");

    assert_eq!(open(&shop).get("/customers").status, 303);
    for node in [&ana, &shop] {
        node.run("today");
        let mut page = open(node);
        assert!(!page.get("/").body.contains("/import"));
        assert_eq!(
            page.submit("/settings", "/settings/language", "lang=fr")
                .status,
            303
        );
        for path in [
            "/",
            "/companies",
            "/connect",
            "/data",
            "/search?q=lyon",
            "/settings",
        ] {
            assert_eq!(page.get(path).status, 200, "{path}");
        }
    }
}

#[test]
fn a_module_adds_an_operation_a_command_and_a_page() {
    let world = World::new(Engine::Sled);
    let ana = start(&world, "count_rules", "ana", "person");
    ana.run("request rule add refuse --purpose marketing");

    assert_eq!(
        control::request(&ana, "GET", "/v1/rule-count", "").json(),
        1
    );
    assert_eq!(ana.run("request count"), 1);
    assert!(open(&ana).get("/rule-count").body.contains("Rules: 1"));
}

fn start(world: &World, example: &str, name: &str, kind: &str) -> Node {
    let program = Path::new(env!("CARGO_BIN_EXE_allod"))
        .with_file_name(format!("examples/{example}{EXE_SUFFIX}"));
    assert!(
        program.exists(),
        "{} is missing.\ntry: cargo build --examples",
        program.display()
    );

    let mut node = world.uninitialised_node(name);
    node.program = Some(program);
    node.init(&["--kind", kind, "--no-passphrase"]);
    node.started()
}

fn open(node: &Node) -> Http {
    Http::from_login_link(node.run("open")["url"].as_str().unwrap())
}
