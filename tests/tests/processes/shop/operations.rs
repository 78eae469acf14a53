//! What an operator relies on: probes, certificates that are reloaded, and SIGHUP.

use std::{fs, path::Path, process::Command};

use allod_harness::{
    BackgroundCommand, Engine, World,
    control::TIMEOUT,
    eventually,
    http::Client,
    require_tools,
    terminal::{in_shell, shell},
    until,
};

/// The statuses of `/health` and `/ready` at `HOST:PORT`, whose answers must hold nothing else.
pub fn probes(address: &str) -> [u16; 2] {
    ["/health", "/ready"].map(|path| {
        let answer = Client::tcp(address, TIMEOUT)
            .unwrap()
            .call(&format!("GET {path}"), "host: shop", "")
            .unwrap();
        let mut headers = Vec::from_iter(answer.head.lines().skip(1));
        headers.sort_unstable();
        assert_eq!(
            headers,
            [
                "cache-control: no-store",
                "connection: close",
                "content-length: 0"
            ]
        );
        answer.status
    })
}

fn openssl(folder: &Path, line: &str) {
    let output = Command::new("openssl")
        .args(line.split(' '))
        .current_dir(folder)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
}

/// Makes the files `NAME.crt` and `NAME.key`.
fn make(folder: &Path, name: &str) {
    let kind =
        "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -addext subjectAltName=IP:127.0.0.1";
    openssl(
        folder,
        &format!("req -x509 {kind} -subj /CN={name} -keyout {name}.key -out {name}.crt"),
    );
}

/// Replaces a file with these others, one after another.
fn join(folder: &Path, parts: &[&str], file: &Path) {
    fs::write(
        file,
        Vec::from_iter(
            parts
                .iter()
                .flat_map(|part| fs::read(folder.join(part)).unwrap()),
        ),
    )
    .unwrap();
}

/// Gives a port one bad certificate after another, and then a good one. It begins with `old`, and
/// `file` has both its certificate and its key.
fn renews(server: &BackgroundCommand, port: &str, url: &str, folder: &Path, file: &Path) {
    let shows = |name: &str| {
        let mut curl = Command::new("curl");
        curl.args([
            "-s",
            "--noproxy",
            "*",
            url,
            "--cacert",
            &format!("{name}.crt"),
        ])
        .current_dir(folder);
        curl.output().unwrap().status.success()
    };

    let reload = |said: &str| {
        let lines = || {
            server
                .stderr_text()
                .lines()
                .filter(|line| line.contains(port) && line.contains(said))
                .count()
        };
        let before = lines();
        server.signal("HUP");
        until(said, 30, || lines() > before);
    };
    make(folder, "new");
    openssl(
        folder,
        "x509 -in new.crt -signkey new.key -days -1 -out expired.crt",
    );

    for (parts, why) in [
        (&["new.crt", "old.key"][..], "does not match"),
        (&["new.crt"], "no private key"),
        (&["expired.crt", "new.key"], "has expired"),
    ] {
        join(folder, parts, file);
        reload(why);
        assert!(shows("old"), "{why}");
    }

    join(folder, &["new.crt", "new.key"], file);
    reload("was reloaded");
    assert_eq!([shows("old"), shows("new")], [false, true]);
}

#[test]
fn sighup_renews_the_certificates_of_a_company_even_under_nohup_and_a_bad_one_changes_nothing() {
    require_tools(&["openssl", "curl"]);
    let world = World::new(Engine::Sled);
    let mut shop = world.home("shop", "company");
    let folder = world.directory();
    let gateway = folder.join("gateway.pem");
    let staff = shop.home.join("staff.pem");
    make(folder, "old");
    join(folder, &["old.crt", "old.key"], &gateway);
    let file = gateway.display().to_string();
    shop.run_with = [
        "--gateway",
        "127.0.0.1:0",
        "--tls-cert",
        &file,
        "--tls-key",
        &file,
    ]
    .map(str::to_owned)
    .to_vec();
    shop.inside = ["env", "--ignore-signal=HUP"].map(str::to_owned).to_vec();
    let url = format!("{}/health", shop.start()["gateway"].as_str().unwrap());
    renews(shop.daemon(), "gateway", &url, folder, &gateway);

    let url = shop.run("admin staff open --address 127.0.0.1:0")["url"]
        .as_str()
        .unwrap()
        .to_owned();
    join(folder, &["old.crt", "old.key"], &staff);
    until("the page's first reload", 30, || {
        shop.daemon().signal("HUP");
        shop.daemon_stderr().contains("employees")
    });
    renews(shop.daemon(), "employees", &url, folder, &staff);
    assert_eq!(shop.stop().0, 0);
}

#[test]
fn a_relay_answers_probes_speaks_tls_and_renews_its_certificate() {
    let world = World::new(Engine::Sled);
    let home = world.uninitialised_node("relay");
    let folder = world.directory();
    let serve = "relay serve --json --url relay.example --listen 127.0.0.1:0";
    let mut relay = home.spawn(serve);
    let address = relay.next_json()["listen"].as_str().unwrap().to_owned();
    relay.signal("HUP");
    assert_eq!(probes(&address), [200, 200]);
    relay.signal("TERM");
    assert_eq!(relay.wait_for_exit().0, 0);

    require_tools(&["openssl", "curl"]);
    let file = folder.join("relay.pem");
    make(folder, "old");
    join(folder, &["old.crt", "old.key"], &file);
    let mut relay = home.spawn(&format!(
        "{serve} --tls-cert {0} --tls-key {0}",
        file.display()
    ));
    let url = format!(
        "https://{}/v1/relay",
        relay.next_json()["listen"].as_str().unwrap()
    );
    renews(&relay, "relay", &url, folder, &file);
}

#[test]
fn a_company_at_a_terminal_outlives_a_sighup_and_stops_when_the_terminal_is_closed() {
    let world = World::new(Engine::Sled);
    let shop = world.home("shop", "company");
    let run = in_shell(&shop, "run --listen /ip4/127.0.0.1/tcp/0");
    let mut terminal = shell(&format!("exec env --default-signal=HUP {run}"));
    terminal.wait_for_line("/ip4/127.0.0.1/tcp/");
    let lock = shop.home.join("lock");
    let holder = eventually("its number", 30, || fs::read_to_string(&lock).ok());
    let process = holder.lines().next().unwrap();
    assert!(
        Command::new("kill")
            .args(["-HUP", process])
            .status()
            .unwrap()
            .success()
    );

    terminal.wait_for_line("reloading");
    shop.run("peer list");
    terminal.kill();
    until("it stops", 30, || !shop.home.join("control.sock").exists());
}
