//! A relay gets and renews its certificate from Pebble, the test authority of Let's Encrypt.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use allod_harness::{
    BackgroundCommand, Engine, Node, Outcome, World, eventually, free_port, require_tools, until,
};
use serde_json::json;

/// Makes the certificate of Pebble's own port.
const KEYS: &str = "set -e
new='openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2'
$new -subj /CN=root -keyout root.key -out root.pem
$new -subj /CN=pebble -keyout pebble.key -out pebble.pem -CA root.pem -CAkey root.key \
    -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:localhost";

struct Authority {
    directory: String,
    /// The root of its own port, and that of the certificates which it issues.
    port_root: PathBuf,
    issuing_root: PathBuf,
    _pebble: BackgroundCommand,
}

impl Authority {
    /// Starts Pebble, which checks names on `checked_port` and issues certificates for `life_s`.
    fn start(world: &World, checked_port: u16, life_s: u64) -> Self {
        require_tools(&["pebble", "openssl", "curl"]);
        let folder = world.directory();
        let mut keys = Command::new("sh");
        keys.args(["-c", KEYS]).current_dir(folder);
        assert_eq!(Outcome::from_command(&mut keys, b"").exit, 0);

        let port = free_port();
        let management = free_port();
        let settings = json!({ "pebble": {
            "listenAddress": format!("127.0.0.1:{port}"),
            "managementListenAddress": format!("127.0.0.1:{management}"),
            "certificate": "pebble.pem",
            "privateKey": "pebble.key",
            "httpPort": free_port(),
            "tlsPort": checked_port,
            "certificateValidityPeriod": life_s,
        }});
        fs::write(folder.join("pebble.json"), settings.to_string()).unwrap();
        let mut pebble = Command::new("pebble");
        pebble
            .args(["-config", "pebble.json"])
            .envs([("PEBBLE_VA_NOSLEEP", "1"), ("PEBBLE_WFE_NONCEREJECT", "0")])
            .current_dir(folder);
        let pebble = BackgroundCommand::start(&mut pebble);

        let port_root = folder.join("root.pem");
        let issuing_root = folder.join("issuing.pem");
        let root = eventually("Pebble answers", 60, || {
            curl(
                &port_root,
                &format!("https://localhost:{management}/roots/0"),
                &[],
            )
        });
        fs::write(&issuing_root, root).unwrap();
        Self {
            directory: format!("https://localhost:{port}/dir"),
            port_root,
            issuing_root,
            _pebble: pebble,
        }
    }

    fn serve(&self, relay: &Node, port: u16) -> BackgroundCommand {
        let line = format!(
            "relay serve --json --url https://localhost:{port} --listen 127.0.0.1:{port} --acme {}",
            self.directory
        );
        let mut command = relay.command(&Vec::from_iter(line.split(' ')));
        let mut serving = BackgroundCommand::start(command.env("SSL_CERT_FILE", &self.port_root));
        serving.next_json();
        serving
    }

    /// The certificates that the relay shows, if a client that trusts this authority accepts them.
    fn accepted_chain(&self, port: u16) -> Option<String> {
        let url = format!("https://localhost:{port}/ready");
        curl(&self.issuing_root, &url, &["--write-out", "%{certs}"])
    }
}

fn curl(root: &Path, url: &str, options: &[&str]) -> Option<String> {
    let mut curl = Command::new("curl");
    curl.args(["--silent", "--fail", "--noproxy", "*", "--cacert"])
        .arg(root)
        .args(options)
        .arg(url);
    let outcome = Outcome::from_command(&mut curl, b"");
    (outcome.exit == 0).then(|| outcome.stdout_text())
}

#[test]
fn a_relay_gets_its_certificate_and_keeps_it_over_a_restart() {
    let world = World::new(Engine::Sled);
    let port = free_port();
    let authority = Authority::start(&world, port, 90 * 86_400);
    let relay = world.uninitialised_node("relay");

    let mut serving = authority.serve(&relay, port);
    let chain = eventually("it has a certificate", 60, || {
        authority.accepted_chain(port)
    });
    assert!(chain.contains("BEGIN CERTIFICATE"), "{chain}");
    serving.kill();

    let _serving = authority.serve(&relay, port);
    assert_eq!(authority.accepted_chain(port), Some(chain));

    // Another authority on the same host has not issued it.
    assert!(allod_relay::has_certificate(
        &relay.home,
        &authority.directory
    ));
    assert!(!allod_relay::has_certificate(
        &relay.home,
        "https://localhost/other"
    ));
}

#[test]
fn a_relay_serves_a_certificate_that_it_cannot_save() {
    let world = World::new(Engine::Sled);
    let port = free_port();
    let authority = Authority::start(&world, port, 90 * 86_400);
    let relay = world.uninitialised_node("relay");
    allod_platform::home::create_directory(
        &relay.home.join("certificate-localhost.pem/in-the-way"),
    )
    .unwrap();

    let _serving = authority.serve(&relay, port);
    eventually("it has a certificate", 60, || {
        authority.accepted_chain(port)
    });
    let why = eventually("it says why", 60, || {
        allod_relay::certificate_problem(&relay.home)
    });
    assert!(why.contains("could not be saved"), "{why}");
}

#[test]
fn a_relay_renews_its_certificate_while_it_serves() {
    let world = World::new(Engine::Sled);
    let port = free_port();
    let authority = Authority::start(&world, port, 15);
    let _serving = authority.serve(&world.uninitialised_node("relay"), port);

    let first = eventually("it has a certificate", 60, || {
        authority.accepted_chain(port)
    });
    until("it has another one", 60, || {
        authority
            .accepted_chain(port)
            .is_some_and(|chain| chain != first)
    });
}

#[test]
fn a_relay_that_the_authority_cannot_reach_says_why_and_serves_nothing() {
    let world = World::new(Engine::Sled);
    let port = free_port();
    let authority = Authority::start(&world, free_port(), 90 * 86_400);
    let relay = world.uninitialised_node("relay");
    let mut serving = authority.serve(&relay, port);

    let why = eventually("it has failed", 120, || {
        allod_relay::certificate_problem(&relay.home)
    });
    assert!(why.contains("Failed to connect"), "{why}");
    assert!(serving.is_alive() && !allod_relay::has_certificate(&relay.home, &authority.directory));
    let plain = format!("http://localhost:{port}/ready");
    assert_eq!(curl(&authority.issuing_root, &plain, &[]), None);
}
