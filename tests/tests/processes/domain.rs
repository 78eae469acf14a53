//! Tests in which a company proves its domain to a real node, over HTTPS in a private network.

use std::{env, fs, path::PathBuf, process::Command, thread};

use allod_harness::{
    BackgroundCommand, Engine, Node, Outcome, World, control::request, pair, require_tools, until,
};
use serde_json::{Value, json};

/// Serves the folder `www`, and notes each POST in `posts`. The certificate holds for all hosts but
/// `wrong.example`. Like Apache, it sends the CORS header once the folder has an `.htaccess`.
const WEB: &str = r#"
set -e
ip link set lo up
ip addr add 203.0.113.7/32 dev lo
printf '203.0.113.7 shop.example wrong.example moved.example\n127.0.0.1 inside.example\n' > hosts
mount --bind hosts /etc/hosts
new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
[ -e root.pem ] || $new -subj /CN=root -keyout root.key -out root.pem
[ -e web.pem ] || $new -subj /CN=web -keyout web.key -out web.pem -CA root.pem -CAkey root.key \
    -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:shop.example,DNS:moved.example,DNS:inside.example
mkdir -p www/.well-known
cd www
exec python3 -uc '
import http.server, os, socketserver, ssl
class Handler(http.server.SimpleHTTPRequestHandler):
    def end_headers(self):
        if os.path.exists(".well-known/.htaccess"):
            self.send_header("Access-Control-Allow-Origin", "*")
        super().end_headers()
    def do_GET(self):
        if self.headers["Host"] != "moved.example":
            return super().do_GET()
        self.wfile.write(b"HTTP/1.0 302 Found\r\nContent-Length: 0\r\nLocation: https://shop.example/.well-known/allod.json\r\n\r\n")
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        with open("../posts", "a") as posts:
            print(self.headers["Host"], self.path, body, *sorted(map(str.lower, self.headers)), file=posts)
        self.do_GET() if self.headers["Host"] == "moved.example" else self.wfile.write(b"HTTP/1.0 204 No Content\r\n\r\n")
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("../web.pem", "../web.key")
server = socketserver.TCPServer(("", 443), Handler)
server.socket = tls.wrap_socket(server.socket, server_side=True)
print("ready")
server.serve_forever()'
"#;

/// A web server in a network of its own.
pub fn web(world: &World) -> BackgroundCommand {
    require_tools(&["unshare", "nsenter", "ip", "openssl", "python3"]);
    assert_eq!(
        Outcome::from_command(Command::new("unshare").args(["-nm", "true"]), b"").exit,
        0,
        "network namespaces need root"
    );

    let mut web = BackgroundCommand::start(
        Command::new("unshare")
            .args(["-nm", "sh", "-c", WEB])
            .current_dir(world.directory()),
    );
    web.wait_for_line("ready");
    web
}

/// Lets a whole test run in the network of a [`web`] server, with trust in its root.
///
/// The first call runs the calling test again in that network, and returns `None` once it has passed.
/// There, it returns the folder that has `root.pem` and `www`.
pub fn beside_site() -> Option<PathBuf> {
    beside_site_in(|| World::new(Engine::Sled))
}

/// Like [`beside_site`], in a world that may already have `root.pem`, `web.pem`, `web.key` and `www`.
pub fn beside_site_in(make_world: impl FnOnce() -> World) -> Option<PathBuf> {
    const FOLDER: &str = "ALLOD_TEST_WEB";

    if let Some(folder) = env::var_os(FOLDER) {
        return Some(folder.into());
    }

    let world = make_world();
    let web = web(&world);
    let test = thread::current().name().unwrap().to_owned();
    let mut again = Command::new("nsenter");
    again
        .args(["-n", "-m", "--wd=.", "-t", &web.id().to_string()])
        .arg(env::current_exe().unwrap())
        .args(["--exact", &test])
        .env(FOLDER, world.directory())
        .env("SSL_CERT_FILE", world.directory().join("root.pem"));
    let output = again.output().unwrap();
    let said = String::from_utf8_lossy(&output.stdout);
    assert!(
        said.contains("1 passed"),
        "{said}{}",
        String::from_utf8_lossy(&output.stderr)
    );
    None
}

/// A home whose node runs in the web server's network, and trusts its root.
pub fn home(world: &World, web: &BackgroundCommand, name: &str, kind: &str) -> Node {
    let mut node = world.home(name, kind);
    node.inside = ["nsenter", "-n", "-m", "-t", &web.id().to_string()]
        .map(str::to_owned)
        .to_vec();
    node.environment.push((
        "SSL_CERT_FILE".to_owned(),
        world.directory().join("root.pem").display().to_string(),
    ));
    node
}

/// Fetches the first screen of a node's page, which only its own network can reach.
pub fn first_screen(node: &Node) -> String {
    let opened = node.run("open --print");
    let link = opened["url"].as_str().unwrap();
    let host = link.split('/').nth(2).unwrap();

    let mut curl = Command::new(&node.inside[0]);
    curl.args(&node.inside[1..])
        .args(["curl", "--silent", "--noproxy", "*", "--cookie", ""])
        .args([link, &format!("http://{host}/")]);
    Outcome::from_command(&mut curl, b"").stdout_text()
}

#[test]
fn a_company_that_moved_is_found_by_the_file_of_its_domain() {
    let world = World::new(Engine::Sled);
    let web = web(&world);
    let ana = home(&world, &web, "ana", "person")
        .only_dialling()
        .started();
    let mut shop = home(&world, &web, "shop", "company");
    shop.listen = vec!["/ip4/203.0.113.7/tcp/4001".to_owned()];
    shop.start();
    let publish = |own: Value| {
        fs::write(
            world.directory().join("www/.well-known/allod.json"),
            own["file"].as_str().unwrap(),
        )
    };
    publish(shop.run("admin domain prove shop.example")).unwrap();
    pair(&shop, &ana);
    until("it is proven", 60, || {
        ana.run("peer show shop")["domain"]["state"] == "proven"
    });
    ana.run("set contact/me/city=Lyon");
    ana.run("lend shop contact/me/city --purpose delivery --yes");
    shop.wait_for_value("contact/me/city", "ana", "Lyon");

    shop.stop();
    shop.listen = vec!["/ip4/203.0.113.7/tcp/5001".to_owned()];
    shop.start();
    ana.run("revoke shop --yes");
    let own = shop.run("admin domain");
    assert_eq!(own["is_outdated"], true, "{own}");
    publish(own).unwrap();
    until("the shop has lost it", 120, || {
        ana.run("peer show shop")["undelivered"].is_null()
    });
    shop.wait_for_refusal("contact/me/city", "ana", "revoked");
}

#[test]
fn a_customer_follows_the_new_key_of_a_company_by_herself() {
    let world = World::new(Engine::Sled);
    let web = web(&world);
    let ana = home(&world, &web, "ana", "person")
        .only_dialling()
        .started();
    let shop = home(&world, &web, "shop", "company").started();
    let publish = |own: &Value| {
        fs::write(
            world.directory().join("www/.well-known/allod.json"),
            own["file"].as_str().unwrap(),
        )
    };
    let is_proven_with = |own: &Value| {
        let domain = &ana.run("peer show shop")["domain"];
        domain["state"] == "proven" && domain["key"] == own["key"]
    };
    let old = shop.run("admin domain prove shop.example");
    publish(&old).unwrap();
    pair(&shop, &ana);
    until("it is proven", 60, || is_proven_with(&old));

    let new = shop.run("admin domain prove shop.example --new-key");
    assert!(
        !new["file"]
            .as_str()
            .unwrap()
            .contains(old["key"].as_str().unwrap()),
        "{new}"
    );
    publish(&new).unwrap();
    until("the new key is proven", 120, || is_proven_with(&new));

    let said = String::from_utf8(shop.run_text("code replace --yes").stdout).unwrap();
    assert!(said.contains("allod admin domain > allod.json"), "{said}");
}

#[test]
fn a_restored_company_is_believed_after_publishing_its_new_file() {
    let world = World::new(Engine::Sled);
    let web = web(&world);
    let ana = home(&world, &web, "ana", "person")
        .only_dialling()
        .started();
    let mut shop = home(&world, &web, "shop", "company");
    shop.listen = vec!["/ip4/203.0.113.7/tcp/4001".to_owned()];
    shop.start();
    let publish = |own: &Value| {
        fs::write(
            world.directory().join("www/.well-known/allod.json"),
            own["file"].as_str().unwrap(),
        )
    };
    let before = shop.run("admin domain prove shop.example");
    assert!(before["restore"].is_null(), "{before}");
    publish(&before).unwrap();
    pair(&shop, &ana);
    until("it is proven", 60, || {
        ana.run("peer show shop")["domain"]["state"] == "proven"
    });
    ana.run("set contact/me/city=Paris");
    ana.run("lend shop contact/me/city --purpose delivery --yes");
    shop.wait_for_value("contact/me/city", "ana", "Paris");
    let backup = world.directory().join("shop.backup");
    shop.run(&format!("backup create {}", backup.display()));
    ana.run("set contact/me/city=Lyon");

    shop.stop();
    fs::remove_dir_all(&shop.home).unwrap();
    super::backup::restored(&shop, &backup, &shop.phrase, Engine::Sled)
        .json()
        .unwrap();
    shop.start();
    let after = shop.run("admin domain");
    assert_eq!(
        (&after["key"], &after["restore"]["is_published"]),
        (&before["key"], &false.into()),
        "{after}"
    );
    until("she has its claim", 60, || {
        ana.run("peer show shop")["restore_check"]["domain"] == "shop.example"
    });
    let shown = ana
        .run_text("peer show shop")
        .expect_success()
        .stdout_text();
    assert!(
        shown.contains("Its website, shop.example, hasn’t confirmed this restore."),
        "{shown}"
    );
    assert!(!shown.contains("checked today"), "{shown}");
    assert!(shop.read_lent("contact/me/city", "ana").is_err());

    publish(&after).unwrap();
    assert_eq!(shop.run("admin domain")["restore"]["is_published"], true);
    until("she believes it", 120, || {
        !ana.run("peer show shop")["restore_check"]["confirmed"].is_null()
    });
    shop.wait_for_value("contact/me/city", "ana", "Lyon");
    assert!(
        ana.run_text("peer show shop")
            .expect_success()
            .stdout_text()
            .contains("Its website, shop.example, confirmed this on")
    );
}

#[test]
fn a_printed_code_follows_the_card_key_that_its_site_names_and_no_other() {
    let world = World::new(Engine::Sled);
    let mut web = web(&world);
    let ana = home(&world, &web, "ana", "person")
        .only_dialling()
        .started();
    let mut shop = home(&world, &web, "shop", "company");
    shop.listen = vec!["/ip4/203.0.113.7/tcp/4001".to_owned()];
    shop.start();
    let file = world.directory().join("www/.well-known/allod.json");
    let publish = |own: &Value| fs::write(&file, own["file"].as_str().unwrap()).unwrap();
    let preview = |code: &Value| {
        let body = json!({ "text": code["code"] }).to_string();
        request(&ana, "POST", "/v1/previews", &body).json()
    };
    let stops_codes = |shop: &Node| {
        let said = shop.run_text("doctor").stdout_text();
        said.contains("counter codes are refused")
    };

    let without_domain = shop.run("code add");
    let before = shop.run("admin domain prove shop.example");
    let printed = shop.run("code add");
    for code in [&without_domain, &printed] {
        assert_eq!(preview(code)["error"]["id"], "code-not-of-site");
    }
    assert!(stops_codes(&shop));
    publish(&before);
    for code in [&without_domain, &printed] {
        assert_eq!(preview(code)["domain"]["state"], "proven");
    }
    assert!(!stops_codes(&shop));

    // Whoever has only the website names a key under which the code has no card.
    let mut taken_over: Value = serde_json::from_str(before["file"].as_str().unwrap()).unwrap();
    taken_over["card"] = taken_over["keys"][0].clone();
    fs::write(&file, taken_over.to_string()).unwrap();
    assert_eq!(preview(&printed)["error"]["id"], "code-not-of-site");
    let checked = shop.run_text("admin domain");
    assert!(
        checked.exit == 1 && checked.stdout_text().contains("\"card\""),
        "{}",
        checked.stderr
    );

    // A restore draws a new key, and the new file leads the printed code to it.
    let backup = world.directory().join("shop.backup");
    shop.run(&format!("backup create {}", backup.display()));
    shop.stop();
    fs::remove_dir_all(&shop.home).unwrap();
    super::backup::restored(&shop, &backup, &shop.phrase, Engine::Sled)
        .json()
        .unwrap();
    shop.start();
    shop.run("admin review --approve all");
    publish(&before);
    assert!(stops_codes(&shop));
    publish(&shop.run("admin domain"));
    assert_eq!(preview(&printed)["domain"]["state"], "proven");
    assert!(!stops_codes(&shop));

    // Replacing the codes asks for an upload, even before the site is checked again.
    let replaced = shop.items("code replace --yes").remove(0);
    let own = request(&shop, "GET", "/v1/domain?unchecked=true", "").json();
    assert_eq!(own["lacks_card_key"], true, "{own}");
    let today = first_screen(&shop);
    assert!(today.contains("Publish your new key"), "{today}");

    // While the site is down, only the printed key counts.
    web.kill();
    assert_eq!(preview(&replaced)["domain"]["state"], "unchecked");
    assert!(preview(&printed)["error"].is_object());
}

#[test]
fn a_domain_is_proven_only_while_its_own_file_names_the_key() {
    let world = World::new(Engine::Sled);
    let mut web = web(&world);
    let [ana, shop, fake] = [("ana", "person"), ("shop", "company"), ("fake", "company")]
        .map(|(name, kind)| home(&world, &web, name, kind).started());
    let file = world.directory().join("www/.well-known/allod.json");
    let own = shop.run("admin domain prove shop.example");
    assert_eq!(own["state"], "denied");
    let text = own["file"].as_str().unwrap();
    fs::write(&file, text).unwrap();
    for (host, state) in [
        ("wrong", "unchecked"),
        ("inside", "unchecked"),
        ("moved", "denied"),
        ("shop", "proven"),
    ] {
        assert_eq!(
            shop.run(&format!("admin domain prove {host}.example"))["state"],
            state,
            "{host}"
        );
    }

    // One names its domain while pairing and the other later. Both are checked without a command.
    pair(&shop, &ana);
    pair(&fake, &ana);
    fake.run("admin domain prove shop.example");
    ana.run("set contact/me/city=Lyon");
    for (name, state, said) in [
        ("shop", "proven", "is shop.example, checked"),
        ("fake", "denied", "doesn’t confirm this"),
    ] {
        until(state, 60, || {
            ana.run(&format!("peer show {name}"))["domain"]["state"] == state
        });
        let shown = ana
            .run_text(&format!(
                "lend {name} contact/me/city --purpose delivery --yes"
            ))
            .expect_success()
            .stdout_text();
        assert!(shown.contains(said), "{shown}");

        let asker = if name == "shop" { &shop } else { &fake };
        let asked = asker.run("ask ana contact/me/city --purpose care");
        let ask = asked["ask"].as_str().unwrap();
        until("the request arrives", 60, || {
            ana.try_run(&format!("request show {ask}")).is_ok()
        });
        let answered = ana.try_run(&format!("request answer {ask} --yes"));
        assert_eq!(answered.is_ok(), state == "proven", "{name}");
    }

    let check = || ana.run("peer verify shop")["domain"]["state"].clone();
    for (served, state) in [
        ("{}", "gone"),
        (text, "proven"),
        (&format!("{text:17000}"), "gone"),
        (text, "proven"),
    ] {
        fs::write(&file, served).unwrap();
        assert_eq!(check(), state);
    }
    web.kill();
    assert_eq!(check(), "stale");
}

#[test]
fn a_verified_shop_is_not_taken_for_a_copy_of_an_impostor_that_came_first() {
    let world = World::new(Engine::Sled);
    let web = web(&world);
    let ana = home(&world, &web, "ana", "person")
        .only_dialling()
        .started();
    let [(shop, published), (impostor, _)] =
        [("Mill", 4001), ("MiII", 4002)].map(|(name, port)| {
            let mut company = home(&world, &web, name, "company");
            company.listen = vec![format!("/ip4/203.0.113.7/tcp/{port}")];
            company.start();
            let own = company.run("admin domain prove shop.example");
            (company, own)
        });
    let file = world.directory().join("www/.well-known/allod.json");
    fs::write(file, published["file"].as_str().unwrap()).unwrap();
    pair(&impostor, &ana);
    until("the site denies the impostor", 60, || {
        ana.run("peer show MiII")["domain"]["state"] == "denied"
    });

    ana.run("set contact/me/city=Lyon");
    let code = shop.run("code add --ask contact/me/city --purpose delivery");
    let code = code["code"].as_str().unwrap();
    ana.run(&format!("peer accept {code} --lend --yes"));
    assert_eq!(ana.items("loans")[0]["peer"], "Mill");
}
