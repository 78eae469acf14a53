//! Tests of the examples for a shop, as a programmer would run them.

mod following;

use std::{path::PathBuf, process::Command};

use allod_harness::{
    BackgroundCommand, Engine, Node, World, eventually, http::Http, outcome::Outcome, pair,
    require_tools, root, until,
};
use serde_json::Value;

/// A running shop with a gateway, and the address of that.
fn shop(world: &World) -> (Node, String) {
    let mut shop = world.home("shop", "company");
    shop.run_with = vec!["--gateway".to_owned(), "127.0.0.1:0".to_owned()];
    let gateway = shop.start()["gateway"].as_str().unwrap().to_owned();
    (shop, gateway)
}

fn example(name: &str, gateway: &str, key: &Value) -> Command {
    let file = root().join("docs/examples").join(name);
    assert!(
        std::fs::read_to_string(&file).unwrap().lines().count() <= 200,
        "{name} is too long to copy"
    );

    let mut command = Command::new("python3");
    command
        .arg(file)
        .env("ALLOD_GATEWAY", gateway)
        .env("ALLOD_KEY", key["secret"].as_str().unwrap());
    command.env("no_proxy", "*");
    command
}

fn between<'a>(text: &'a str, open: &str, close: &str) -> &'a str {
    text.split_once(open)
        .and_then(|(_, rest)| rest.split(close).next())
        .unwrap_or_else(|| panic!("{open}: {text}"))
}

/// A signed-in browser on the example site, which closes each connection after its answer.
struct Visitor {
    host: String,
    cookie: String,
}

impl Visitor {
    fn signed_in(site: &str, account: &str) -> Self {
        let mut visitor = Self {
            host: between(site, "http://", "/").to_owned(),
            cookie: String::new(),
        };
        visitor.send("POST", "/sign-in", &format!("account={account}"));
        visitor
    }

    fn send(&mut self, method: &str, path: &str, body: &str) -> (u16, String) {
        let mut http = Http::to(&self.host).unwrap();
        http.cookie.clone_from(&self.cookie);
        let response = http.send(method, path, body).unwrap();
        self.cookie = http.cookie;
        (response.status, response.body)
    }

    fn sees(&mut self, path: &str) -> String {
        self.send("GET", path, "").1
    }

    fn clicks(&mut self, action: &str) {
        let token = between(&self.sees("/"), "name=\"token\" value=\"", "\"").to_owned();
        assert_eq!(self.send("POST", action, &format!("token={token}")).0, 303);
    }
}

#[test]
fn a_customer_connects_on_the_web_site_and_no_other_visitor_can_confirm_for_her() {
    require_tools(&["python3"]);
    let world = World::new(Engine::Sled);
    let (shop, gateway) = shop(&world);
    let ana = world.person("ana");
    let key = shop.run("admin key add site --scope connect --scope feed");
    let mut site = BackgroundCommand::start(example("connect_website.py", &gateway, &key).arg("0"));
    let address = site.next_line();
    let [mut hers, mut his] =
        ["ana@example.org", "ben@example.org"].map(|who| Visitor::signed_in(&address, who));

    assert_eq!(hers.send("POST", "/invite", "token=guessed").0, 403);
    hers.clicks("/invite");
    let code = hers.sees("/connect");
    assert!(
        code.contains("<svg") && code.contains("web+allod:ALLOD:"),
        "{code}"
    );
    let mut accepting = ana.spawn(&format!(
        "peer accept '{}' --account ana@example.org --yes --json",
        between(&code, "<code>", "</code>")
    ));
    let words = hers.sees("/connect?seen=open");
    his.clicks("/same");
    assert_eq!(
        hers.sees("/connect"),
        words,
        "his click confirmed her connection"
    );
    hers.clicks("/same");
    assert!(hers.sees("/connect?seen=waiting").contains("<h1>Connected"));
    let shown = accepting.next_json();
    assert_eq!(shown["account"], "ana@example.org");
    assert!(
        shown["words"]
            .as_array()
            .unwrap()
            .iter()
            .all(|word| words.contains(word.as_str().unwrap()))
    );

    let ask = eventually("the request", 30, || ana.items("request list --in").pop());
    assert_eq!(ask["purpose"], "DeliveryOfGoods");
    assert!(hers.sees("/").contains("is connected") && !his.sees("/").contains("is connected"));
}

/// A real Tryton on a database of its own.
struct Tryton {
    server: BackgroundCommand,
    url: String,
    key: String,
}

impl Tryton {
    /// It is not installed by a test, since that needs a network.
    fn start() -> Self {
        let target =
            root().join(std::env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()));
        let folder = std::env::var_os("TRYTON_VENV")
            .map_or_else(|| target.join("tools-tryton"), PathBuf::from);
        assert!(
            folder.join("complete").exists(),
            "Tryton is not installed.\ntry: .ci/tools full"
        );

        let mut command = Command::new("python3");
        command.env("TRYTON_VENV", folder);
        let mut server = BackgroundCommand::start(
            command
                .arg(root().join("tests/tryton.py"))
                .env("no_proxy", "*"),
        );
        let ready = eventually("Tryton", 600, || {
            assert!(server.is_alive(), "{}", server.stderr_text());
            server.try_next_line()
        });
        let ready: Value = serde_json::from_str(&ready).unwrap();
        let [url, key] = ["url", "key"].map(|name| ready[name].as_str().unwrap().to_owned());
        Self { server, url, key }
    }

    /// All names, addresses and means of contact, as one text.
    fn all(&self) -> String {
        let tables = [
            "party?f=name",
            "address?f=street&f=city",
            "contact_mechanism?f=value",
        ];

        // A read can fail while the connector writes, and is safe to repeat.
        let again = ["--retry", "5", "--retry-all-errors"].map(str::to_owned);
        self.curl(
            &[
                again,
                tables.map(|table| format!("{}/party.{table}", self.url)),
            ]
            .concat(),
        )
    }

    /// The name of one party, also if it is inactive.
    fn party(&self, id: u32) -> String {
        let url = format!("{}/party.party/{id}?f=name", self.url);
        self.curl(&["--retry", "5", "--retry-all-errors", &url].map(str::to_owned))
    }

    fn add(&self, table: &str, row: &str) {
        self.curl(&[
            "--json".to_owned(),
            row.to_owned(),
            format!("{}/party.{table}", self.url),
        ]);
    }

    fn curl(&self, arguments: &[String]) -> String {
        let mut curl = Command::new("curl");
        curl.args([
            "-sf",
            "--noproxy",
            "*",
            "-H",
            &format!("Authorization: bearer {}", self.key),
        ]);
        Outcome::from_command(curl.args(arguments), b"")
            .expect_success()
            .stdout_text()
    }

    fn awaits(&self, text: &str) {
        until(text, 120, || self.all().contains(text));
    }
}

impl Drop for Tryton {
    fn drop(&mut self) {
        // A kill would leave the server behind.
        if self.server.is_alive() {
            self.server.signal("TERM");
            self.server.wait_for_exit();
        }
    }
}

#[test]
fn the_connector_keeps_tryton_equal_and_a_purge_waits_while_it_is_dead() {
    require_tools(&["python3", "curl"]);
    let tryton = Tryton::start();
    let world = World::new(Engine::Sled);
    let (mut shop, gateway) = shop(&world);
    let ana = world.person("ana");
    shop.run("admin system add tryton");
    let key =
        shop.run("admin key add tryton --system tryton --scope feed --scope read:DeliveryOfGoods");
    let connector = |gateway: &str| {
        let mut command = example("tryton_connector.py", gateway, &key);
        command
            .arg(world.directory().join("state"))
            .env("TRYTON_URL", &tryton.url)
            .env("TRYTON_KEY", &tryton.key);
        BackgroundCommand::start(&mut command)
    };
    // This party is of somebody whom Allod does not know, as after a restore.
    tryton
        .add("party", r#"{"name":"Lost","identifiers":[["create",[{"code":"allod:c-00000000000000000000000000"}]]]}"#);
    let mut running = connector(&gateway);
    pair(&shop, &ana);
    ana.run("set contact/me/name=Ana contact/me/city=Perpignan contact/me/email=ana@example.org");
    ana.run("set 'contact/me/street=1 rue Haute' contact/me/phone=0611223344");
    let lend = |fields: &str, purpose: &str| {
        let paths =
            Vec::from_iter(fields.split(' ').map(|field| format!("contact/me/{field}"))).join(" ");
        ana.run(&format!("lend shop {paths} --purpose {purpose} --yes"))["grant"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    lend("phone", "CustomerCare");
    let grant = lend("name street city email", "DeliveryOfGoods");
    tryton.awaits("ana@example.org");
    tryton.add("address", r#"{"party":2,"street":"Warehouse 4"}"#);
    ana.run("set contact/me/city=Grenoble");
    tryton.awaits("Grenoble");
    let all = tryton.all();
    assert!(
        all.contains("1 rue Haute") && !all.contains("Perpignan") && !all.contains("0611"),
        "{all}"
    );

    running.kill();
    ana.run(&format!("revoke {grant}"));
    shop.wait_for_refusal("contact/me/city", "ana", "revoked");
    let purge = || {
        ana.items("loans --given")
            .into_iter()
            .find(|one| one["grant"] == *grant)
            .unwrap()["purge"]
            .clone()
    };
    // Her next change arrives after any confirmation that the shop had sent.
    ana.run("set contact/me/phone=0622");
    shop.wait_for_value("contact/me/phone", "ana", "0622");
    assert!(purge() == "awaited" && tryton.all().contains("Grenoble"));

    let mut running = connector(&gateway);
    until("the confirmation", 120, || purge() == "confirmed");
    let all = tryton.all();
    assert!(
        ["Ana", "Haute", "Grenoble", "example.org", "Lost"]
            .iter()
            .all(|value| !all.contains(value)),
        "{all}"
    );
    assert!(
        all.contains("Warehouse"),
        "the shop's own address is gone: {all}"
    );

    // After a restore her party is inactive and keeps its values, until she takes them back.
    let grant = lend("name city", "DeliveryOfGoods");
    tryton.awaits("Grenoble");
    tryton.awaits("Ana");
    until("the connector is idle", 60, || {
        shop.items("admin system list")[0]["behind"] == 0
    });
    let backup = world.directory().join("backup").display().to_string();
    shop.run(&format!("backup create {backup}"));
    running.kill();
    shop.kill();
    let mut back = world.uninitialised_node("back");
    back.run_with_stdin(
        &format!("backup restore {backup} --no-passphrase"),
        &shop.phrase,
    )
    .expect_success();
    back.run_with.clone_from(&shop.run_with);
    let gateway = back.start()["gateway"].as_str().unwrap().to_owned();
    back.run("admin review --approve all");
    let _running = connector(&gateway);
    until("her party is inactive", 120, || {
        !tryton.all().contains("Ana")
    });
    assert!(tryton.party(2).contains("Ana"));
    ana.run(&format!("revoke {grant}"));
    until("her party is emptied", 120, || {
        !tryton.party(2).contains("Ana")
    });
}
