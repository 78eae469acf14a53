//! "Test my sign", against the book's settings for Caddy and nginx and against usual mistakes.

use std::{fs, net::TcpStream, path::Path, process::Command};

use allod_harness::{
    BackgroundCommand, Engine, Node, Outcome, World, free_port, require_tools, root, until,
};
use serde_json::Value;

use crate::{
    domain::{home, web},
    shop::counter_codes::relay_of,
};

const VERSION: &str = "0123456789abcdef";

/// The id of each finding of a command that reports checks, with the command's exit code.
fn findings(shop: &Node, command: &str) -> (i32, Vec<String>) {
    let outcome = shop.run_text(&format!("{command} --json"));
    let report: Value =
        serde_json::from_str(outcome.stdout_text().lines().next().unwrap()).unwrap();
    let checks = report["checks"].as_array().unwrap().iter();
    let ids = checks.map(|check| check["id"].as_str().unwrap().to_owned());
    (outcome.exit, ids.collect())
}

/// Lays out the app's real page beside stand-ins for its files, compressed as a release is.
fn write_app(folder: &Path) {
    let page = fs::read_to_string(root().join("node/ui/phone/web/index.html")).unwrap();
    let files = folder.join(VERSION);
    fs::create_dir_all(&files).unwrap();
    fs::write(folder.join("index.html"), page.replace("VERSION", VERSION)).unwrap();
    fs::write(files.join("shell.js"), "// The shell.").unwrap();
    fs::write(files.join("app_bg.wasm"), [0; 10_000]).unwrap();
    write_sums(folder);
    for compressor in ["brotli", "gzip"] {
        let mut compress = Command::new(compressor);
        compress.arg("--keep").arg(files.join("app_bg.wasm"));
        assert_eq!(Outcome::from_command(&mut compress, b"").exit, 0);
    }
}

fn write_sums(folder: &Path) {
    let mut list = Command::new("sh");
    list.args(["-c", "sha256sum index.html */*.js */*.wasm > SHA256SUMS"]);
    assert_eq!(Outcome::from_command(list.current_dir(folder), b"").exit, 0);
}

/// A web server with the app, on a port of this computer.
struct Host {
    url: String,
    _server: BackgroundCommand,
}

impl Host {
    fn wait_for(port: u16, command: &mut Command) -> Self {
        let server = BackgroundCommand::start(command);
        until("it listens", 60, || {
            TcpStream::connect(("127.0.0.1", port)).is_ok()
        });
        Self {
            url: format!("http://localhost:{port}"),
            _server: server,
        }
    }

    /// Runs the book's Caddyfile, without its certificate.
    fn caddy(world: &World, app: &Path) -> Self {
        let port = free_port();
        let site = book_settings("Caddyfile", app)
            .replace("app.example {", &format!("http://localhost:{port} {{"));
        Self::caddy_from(world, port, &site)
    }

    fn caddy_from(world: &World, port: u16, site: &str) -> Self {
        let file = world.directory().join(format!("Caddyfile-{port}"));
        fs::write(&file, format!("{{\n\tadmin off\n}}\n{site}")).unwrap();

        let mut caddy = Command::new("caddy");
        caddy.args(["run", "--config"]).arg(file);
        Self::wait_for(port, caddy.env("HOME", world.directory()))
    }

    /// Runs the book's settings for nginx, without TLS and without the lines that have `omitted`.
    fn nginx(world: &World, app: &Path, omitted: &str) -> Self {
        let port = free_port();
        let settings = book_settings("nginx.conf", app)
            .replace("listen 443 ssl http2", &format!("listen 127.0.0.1:{port}"));
        let is_kept = |line: &&str| !line.contains("ssl") && !line.contains(omitted);
        let site = Vec::from_iter(settings.lines().filter(is_kept)).join("\n");

        let file = world.directory().join(format!("nginx-{port}.conf"));
        let pid = file.with_extension("pid");
        let whole = format!(
            "load_module /usr/lib/nginx/modules/ngx_http_brotli_static_module.so;\n\
             daemon off; master_process off; pid {}; error_log stderr; events {{}}\n\
             http {{\n{site}\n}}",
            pid.display()
        );
        fs::write(&file, whole).unwrap();
        Self::wait_for(port, Command::new("/usr/sbin/nginx").arg("-c").arg(file))
    }

    /// Runs Caddy with these directives alone.
    fn caddy_with(world: &World, port: u16, directives: &str) -> Self {
        Self::caddy_from(
            world,
            port,
            &format!("http://localhost:{port} {{\n{directives}\n}}"),
        )
    }

    /// The headers with which it sends a file to a browser, in lower case.
    fn headers_of(&self, path: &str) -> String {
        let mut curl = Command::new("curl");
        curl.args(["--silent", "--head", "--noproxy", "*"])
            .args(["--header", "Accept-Encoding: gzip, deflate, br"])
            .arg(format!("{}{path}", self.url));
        let outcome = Outcome::from_command(&mut curl, b"");
        outcome.stdout_text().to_lowercase()
    }
}

fn book_settings(name: &str, app: &Path) -> String {
    let text = fs::read_to_string(root().join("docs/examples/hosting").join(name)).unwrap();
    text.replace("/var/www/allod", app.to_str().unwrap())
}

#[test]
fn the_books_settings_serve_the_app_compressed_and_the_test_names_each_mistake() {
    require_tools(&["caddy", "/usr/sbin/nginx", "brotli", "gzip", "curl"]);
    let world = World::new(Engine::Sled);
    let app = world.directory().join("app");
    write_app(&app);
    let shop = world.company("shop");
    let finding_for = |url: &str| {
        shop.run(&format!("admin app {url}"));
        findings(&shop, "code test").1.remove(0)
    };

    for host in [Host::caddy(&world, &app), Host::nginx(&world, &app, "\n")] {
        assert_eq!(finding_for(&host.url), "sign-this-computer");
        let engine = host.headers_of(&format!("/{VERSION}/app_bg.wasm"));
        assert!(
            engine.contains("content-encoding: br") && engine.contains("immutable"),
            "{engine}"
        );
        assert!(host.headers_of("/").contains("cache-control: no-cache"));
    }

    for (omitted, finding) in [
        ("_static", "sign-app-uncompressed"),
        ("application/wasm", "sign-app-types"),
        ("text/html", "sign-app-types"),
    ] {
        assert_eq!(
            finding_for(&Host::nginx(&world, &app, omitted).url),
            finding
        );
    }

    let with_policy = format!(
        "root * {}\nfile_server\nheader Content-Security-Policy \"default-src 'self'\"",
        app.display()
    );
    let host = Host::caddy_with(&world, free_port(), &with_policy);
    assert_eq!(finding_for(&host.url), "sign-app-policy");

    let host = Host::caddy(&world, &app);
    let compressed = app.join(VERSION).join("shell.js.br");
    fs::write(&compressed, "Not Brotli.").unwrap();
    assert_eq!(finding_for(&host.url), "sign-app-damaged");
    fs::remove_file(compressed).unwrap();
    fs::write(app.join(VERSION).join("shell.js"), "// The sh").unwrap();
    assert_eq!(finding_for(&host.url), "sign-app-damaged");
    fs::remove_file(app.join(VERSION).join("shell.js")).unwrap();
    assert_eq!(finding_for(&host.url), "sign-status");
    fs::write(app.join("index.html"), "This domain is for sale.").unwrap();
    assert_eq!(finding_for(&host.url), "sign-app-other");
}

#[test]
fn a_sign_works_once_it_has_an_app_and_a_relay_and_doctor_repeats_the_test() {
    require_tools(&["caddy", "brotli", "gzip"]);
    let world = World::new(Engine::Sled);
    let app = world.directory().join("app");
    write_app(&app);
    let host = Host::caddy(&world, &app);
    let shop = world.company("shop");

    let (exit, found) = findings(&shop, "code test");
    assert_eq!(
        found,
        ["sign-app-none", "sign-relay-none", "sign-site-none"]
    );
    assert_eq!(exit, 1);

    let early = shop.run("code add");
    let (relay, _) = relay_of(&world, &shop);
    shop.run(&format!("admin app {}", host.url));
    assert_eq!(findings(&shop, "code test").1[2], "sign-code-without-relay");

    shop.run(&format!("code remove {}", early["id"].as_str().unwrap()));
    shop.run("code add --ask contact/me/name --purpose delivery");
    until("it works", 60, || findings(&shop, "code test").0 == 0);

    drop(relay);
    let (_, found) = findings(&shop, "doctor");
    assert!(found.iter().any(|id| id == "sign-unanswered"), "{found:?}");
}

#[test]
fn a_relay_whose_proxy_has_begun_to_hold_something_back_fails_the_test() {
    require_tools(&["caddy"]);
    let world = World::new(Engine::Sled);
    let shop = world.company("shop");
    let outer_port = free_port();
    let inner_port = free_port();
    let pass_on = format!("reverse_proxy 127.0.0.1:{inner_port}");
    let proxy = Host::caddy_with(&world, outer_port, &pass_on);
    let serve = format!(
        "relay serve --json --url {} --listen 127.0.0.1:{inner_port}",
        proxy.url
    );
    let mut relay = world.uninitialised_node("relay").spawn(&serve);
    relay.next_json();
    shop.run(&format!("relay add {} --yes", proxy.url));
    assert_eq!(findings(&shop, "code test").1[1], "sign-this-computer");

    drop(proxy);
    for (setting, finding) in [
        (
            "@writes method POST PUT\nrespond @writes 403",
            "sign-relay-read-only",
        ),
        ("request_header -Authorization", "sign-relay-no-secret"),
        ("request_body {\nmax_size 1MiB\n}", "sign-relay-small-posts"),
    ] {
        let _proxy = Host::caddy_with(&world, outer_port, &format!("{setting}\n{pass_on}"));
        assert_eq!(findings(&shop, "code test").1[1], finding);
    }
}

#[test]
fn a_site_is_not_called_verified_while_phones_cannot_read_its_file() {
    let world = World::new(Engine::Sled);
    let web = web(&world);
    let shop = home(&world, &web, "shop", "company").started();
    let published = world.directory().join("www/.well-known");
    let own = shop.run("admin domain prove shop.example");
    fs::write(published.join("allod.json"), own["file"].as_str().unwrap()).unwrap();

    let said = shop.run_text("admin domain").stderr;
    assert!(said.contains("Access-Control-Allow-Origin"), "{said}");
    for command in ["code test", "doctor"] {
        let (_, found) = findings(&shop, command);
        assert!(
            found.iter().any(|id| id == "domain-own-hidden"),
            "{found:?}"
        );
    }

    fs::write(published.join(".htaccess"), "").unwrap();
    assert_eq!(findings(&shop, "code test").1[2], "sign-site-ok");

    for (app, finding) in [
        ("https://inside.example", "sign-not-public"),
        ("https://wrong.example", "sign-certificate"),
        ("https://moved.example", "sign-redirected"),
        ("https://shop.example", "sign-app-other"),
    ] {
        shop.run(&format!("admin app {app}"));
        assert_eq!(findings(&shop, "code test").1[0], finding, "{app}");
    }

    shop.run("admin domain prove moved.example");
    assert_eq!(findings(&shop, "code test").1[2], "domain-own-redirected");
}
