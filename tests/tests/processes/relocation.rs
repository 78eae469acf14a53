//! Moves homes between real nodes, through a real relay that a test can interrupt or make lie.

use std::{
    fs,
    io::{self, BufRead, BufReader, Read, Write},
    net::{Shutdown, TcpListener, TcpStream},
    process::Stdio,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
    thread,
    time::Duration,
};

use allod_harness::{
    BackgroundCommand, Engine, Node, Refused, World, free_port, http, pair, until,
};
use allod_protocol::operations::relocation::MoveCode;
use data_encoding::HEXLOWER;
use serde_json::{Value, json};

use crate::{
    household::insights::{enter, read},
    relay_backup::give_megabytes,
};

const CITY: &str = "contact/me/city";
const PHONE: &str = "contact/me/phone";
const MARK_VERSION: &str = "ffffffffffffffffffffffffffffffff";

/// Where a write to a move's slot is cut off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Cut {
    /// The relay never gets it.
    Request,
    /// The relay stores it, and its answer never comes.
    Answer,
}

/// What the proxy does to writes.
#[derive(Default)]
struct Line {
    /// The next write is cut off like this.
    next_cut: Option<Cut>,
    /// The connections of writes that were cut off. Their callers wait until these are dropped.
    held: Vec<TcpStream>,
    refuses_writes: bool,
}

/// A relay behind a proxy.
struct Relay {
    url: String,
    address: String,
    line: Arc<Mutex<Line>>,
    _server: BackgroundCommand,
}

impl Relay {
    fn start(world: &World) -> Self {
        let front = TcpListener::bind("127.0.0.1:0").unwrap();
        let url = format!("http://{}", front.local_addr().unwrap());
        let address = format!("127.0.0.1:{}", free_port());
        let serve = format!("relay serve --json --url {url} --listen {address}");
        let mut server = world.uninitialised_node("relay").spawn(&serve);
        server.next_json();

        let relay = Self {
            url,
            address: address.clone(),
            line: Arc::default(),
            _server: server,
        };
        let line = Arc::clone(&relay.line);
        thread::spawn(move || {
            for caller in front.incoming().flatten() {
                let (address, line) = (address.clone(), Arc::clone(&line));
                thread::spawn(move || pass_on(caller, &address, &line));
            }
        });
        relay
    }

    /// Runs a command until its next write is cut off, and kills it there.
    fn kill_at(&self, cut: Cut, node: &Node, line: &str, stdin: &str) {
        self.line.lock().unwrap().next_cut = Some(cut);
        let mut command = node.command(&Vec::from_iter(line.split(' ')));
        let mut child = command.stdin(Stdio::piped()).spawn().unwrap();
        child
            .stdin
            .take()
            .unwrap()
            .write_all(stdin.as_bytes())
            .unwrap();

        until("the write is cut off", 90, || {
            self.line.lock().unwrap().next_cut.is_none()
        });
        child.kill().unwrap();
        child.wait().unwrap();
    }

    /// Deletes what the slot of this code holds under this version, as the relay itself could.
    fn lose(&self, code: &str, version: &str) {
        self.call("DELETE", code, &format!("?expected={version}"), b"");
    }

    /// Calls the slot of this code, past the proxy. `rest` follows its path.
    fn call(&self, method: &str, code: &str, rest: &str, body: &[u8]) -> String {
        let code = MoveCode::parse(code).unwrap();
        let secret = code.mark_key().mailbox_secret(code.relay());
        let name = HEXLOWER.encode(&secret.name().0);
        let bearer = format!("authorization: Bearer {}", HEXLOWER.encode(secret.expose()));

        let client = http::Client::tcp(&self.address, Duration::from_secs(60)).unwrap();
        let call = format!("{method} /v1/mailboxes/{name}/backup{rest}");
        let answer = client.call(&call, &bearer, body).unwrap();
        assert_eq!(answer.status, 200, "{}", answer.body);
        answer.body
    }
}

/// Passes one request on to the relay, and its answer back, unless `line` says otherwise.
fn pass_on(mut caller: TcpStream, relay: &str, line: &Mutex<Line>) -> io::Result<()> {
    let mut reader = BufReader::new(caller.try_clone()?);
    let mut head = String::new();
    while reader.read_line(&mut head)? > 2 {}
    let length = head
        .to_lowercase()
        .lines()
        .find_map(|header| header.strip_prefix("content-length: ")?.parse().ok());
    let mut body = vec![0; length.unwrap_or(0)];
    reader.read_exact(&mut body)?;

    let is_write = head.starts_with("PUT") && head.contains("/backup?");
    let (cut, refuses_writes) = {
        let line = line.lock().unwrap();
        (line.next_cut.filter(|_| is_write), line.refuses_writes)
    };
    if is_write && refuses_writes {
        return Ok(());
    }

    let mut answer = Vec::new();
    if cut != Some(Cut::Request) {
        let mut server = TcpStream::connect(relay)?;
        let head = format!("{}\r\nconnection: close\r\n\r\n", head.trim_end());
        server.write_all(&[head.as_bytes(), &body].concat())?;
        server.read_to_end(&mut answer)?;
    }
    if cut.is_none() {
        return caller.write_all(&answer);
    }

    let mut line = line.lock().unwrap();
    line.held.push(caller);
    line.next_cut = None;
    Ok(())
}

/// Starts a SOCKS proxy that leads only to this relay, and only while `is_open`. Returns its URL.
fn start_socks_proxy(relay: &Relay, is_open: &Arc<AtomicBool>) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("socks5://{}", listener.local_addr().unwrap());
    let (address, is_open) = (relay.address.clone(), Arc::clone(is_open));
    thread::spawn(move || {
        for caller in listener.incoming().flatten() {
            if is_open.load(Ordering::SeqCst) {
                let address = address.clone();
                thread::spawn(move || tunnel(caller, &address));
            }
        }
    });
    url
}

/// Accepts a SOCKS 5 request without a login, and connects it to the relay.
fn tunnel(mut caller: TcpStream, relay: &str) -> io::Result<()> {
    // The caller waits for the answer to its greeting, and then to its request.
    let mut message = [0; 512];
    for answer in [[5, 0].as_slice(), &[5, 0, 0, 1, 0, 0, 0, 0, 0, 0]] {
        if caller.read(&mut message)? == 0 {
            return Ok(());
        }
        caller.write_all(answer)?;
    }

    let mut server = TcpStream::connect(relay)?;
    let (mut from, mut to) = (server.try_clone()?, caller.try_clone()?);
    thread::spawn(move || io::copy(&mut from, &mut to).and_then(|_| to.shutdown(Shutdown::Both)));
    io::copy(&mut caller, &mut server)?;
    server.shutdown(Shutdown::Both)
}

/// Ana, who lends her city and her phone number to the shop, and a relay that only her move uses.
struct Scenario {
    ana: Node,
    shop: Node,
    relay: Relay,
    world: World,
}

impl Scenario {
    fn new() -> Self {
        let world = World::new(Engine::Sled);
        let ana = world.person("ana");
        let shop = world.company("shop");
        pair(&shop, &ana);
        ana.run(&format!("set {CITY}=Valparaiso {PHONE}=0639981234"));
        for field in [CITY, PHONE] {
            ana.run(&format!("lend shop {field} --purpose care --yes"));
        }
        shop.wait_for_value(PHONE, "ana", "0639981234");

        let relay = Relay::start(&world);
        Self {
            ana,
            shop,
            relay,
            world,
        }
    }

    fn out_command(&self) -> String {
        format!("device move out --relay {} --yes", self.relay.url)
    }

    /// Begins Ana's move, and returns its code.
    fn move_out(&self) -> String {
        code_of(&self.ana.run(&self.out_command()))
    }

    /// Checks that this node runs Ana's home, and that the shop follows it without a doubt.
    fn assert_runs(&self, node: &Node, city: &str) {
        node.run(&format!("set {CITY}={city}"));
        self.shop.wait_for_value(CITY, "ana", city);
        for side in [node, &self.shop] {
            let peers = side.items("peer list");
            assert!(
                peers.len() == 1 && peers[0]["state"] == "paired",
                "{peers:?}"
            );
            assert!(
                peers[0]["doubts"].as_array().is_none_or(Vec::is_empty),
                "{peers:?}"
            );
        }
    }

    fn assert_retired(&self) {
        let refused = self.ana.expect_refusal(&format!("set {CITY}=Nice"));
        assert!(refused.message.contains("is moving"), "{refused:?}");
        assert_eq!(self.ana.get(PHONE), "0639981234");
    }
}

fn code_of(answer: &Value) -> String {
    answer["code"].as_str().unwrap().to_owned()
}

fn move_in(node: &Node, code: &str) -> Result<Value, Refused> {
    node.run_with_stdin("device move in --no-passphrase --json", code)
        .json()
}

fn await_state(node: &Node, state: &str) {
    until(state, 90, || node.run("device move")["state"] == state);
}

fn await_erased(node: &mut Node) {
    let (exit, log) = node.wait_for_exit();
    assert_eq!(exit, 0, "{log}");
    for part in ["vault", "store", "config.toml"] {
        assert!(!node.home.join(part).exists(), "{part}");
    }
    for command in ["status", "start", "run"] {
        assert!(node.expect_refusal(command).message.contains("has moved"));
    }
}

#[test]
fn three_commands_move_a_home_and_its_code_works_once() {
    let mut scenario = Scenario::new();
    let new = scenario.world.uninitialised_node("new");

    let code = scenario.move_out();
    assert_eq!(scenario.move_out(), code);
    scenario.assert_retired();
    assert!(
        enter(&scenario.ana)
            .get("/settings/move")
            .body
            .contains(&code)
    );
    assert_eq!(move_in(&new, "move:nonsense").unwrap_err().code, "invalid");
    let mistyped = format!("move:aaaa-aaaa{}", &code[14..]);
    assert_eq!(move_in(&new, &mistyped).unwrap_err().code, "not_found");
    assert_eq!(
        move_in(&scenario.shop, &code).unwrap_err().code,
        "already_exists"
    );

    assert_eq!(move_in(&new, &code).unwrap()["name"], "ana");
    let new = new.started();
    scenario.assert_runs(&new, "Lyon");
    await_erased(&mut scenario.ana);

    let second = scenario.world.uninitialised_node("second");
    assert!(
        move_in(&second, &code)
            .unwrap_err()
            .message
            .contains("already used")
    );
    assert!(!second.home.exists());

    // She moves back into the folder that she left.
    let code = code_of(&new.run(&scenario.out_command()));
    move_in(&scenario.ana, &code).unwrap();
    scenario.ana.start();
    scenario.assert_runs(&scenario.ana, "Metz");
}

#[test]
fn a_move_needs_the_passphrase_and_goes_on_under_a_new_one() {
    let world = World::new(Engine::Sled);
    let relay = Relay::start(&world);
    let passphrase_file = |name: &str, text: &str| {
        let file = world.directory().join(name);
        fs::write(&file, text).unwrap();
        file.display().to_string()
    };
    let old_file = passphrase_file("old.pass", "five quiet herons wade");
    let new_file = passphrase_file("new.pass", "seven loud badgers dig");
    let mut ana = world.uninitialised_node("ana");
    ana.init(&["--passphrase-file", &old_file]);
    ana.run_with = vec!["--passphrase-file".to_owned(), old_file.clone()];
    ana.start();

    let out = format!(
        "device move out --relay {} --yes --passphrase-file",
        relay.url
    );
    assert_eq!(
        ana.expect_refusal(&format!("{out} {new_file}")).code,
        "locked"
    );
    let control = http::Client::unix(&ana.home.join("control.sock"), Duration::from_secs(60));
    let body = json!({ "relay": relay.url }).to_string();
    assert_ne!(
        control
            .unwrap()
            .call("POST /v1/relocation", "", body)
            .unwrap()
            .status,
        200
    );
    assert_eq!(ana.run("device move")["state"], "off");
    let code = code_of(&ana.run(&format!("{out} {old_file}")));

    let mut new = world.uninitialised_node("new");
    new.run_with_stdin(
        &format!("device move in --passphrase-file {new_file}"),
        &code,
    )
    .expect_success();
    assert_eq!(
        new.expect_refusal(&format!("run --passphrase-file {old_file}"))
            .code,
        "locked"
    );
    new.run_with = vec!["--passphrase-file".to_owned(), new_file];
    new.start();
    new.run_with_stdin("unlock --from-phrase", &ana.phrase)
        .expect_success();
}

#[test]
fn an_old_device_that_is_killed_at_any_write_goes_on_with_the_move_or_its_cancellation() {
    let mut scenario = Scenario::new();
    let new = scenario.world.uninitialised_node("new");
    for cut in [Cut::Request, Cut::Answer] {
        scenario
            .relay
            .kill_at(cut, &scenario.ana, &scenario.out_command(), "");
        scenario.ana.kill_and_restart();
        scenario.assert_retired();
        await_state(&scenario.ana, "waiting");
        let code = code_of(&scenario.ana.run("device move"));

        scenario
            .relay
            .kill_at(cut, &scenario.ana, "device move cancel", "");
        scenario.ana.kill_and_restart();
        if cut == Cut::Request {
            scenario.assert_retired();
            scenario.ana.run("device move cancel");
        }
        await_state(&scenario.ana, "off");
        assert_eq!(move_in(&new, &code).unwrap_err().code, "declined");
        scenario.assert_runs(&scenario.ana, &format!("{cut:?}"));
    }

    // It is off while the new device takes over, and can't cancel afterwards.
    let code = scenario.move_out();
    scenario.ana.kill();
    move_in(&new, &code).unwrap();
    scenario.ana.start();
    assert!(scenario.ana.try_run("device move cancel --force").is_err());
    scenario.ana.kill();
    if scenario.ana.home.join("vault").exists() {
        scenario.ana.start();
        await_erased(&mut scenario.ana);
    }
    scenario.assert_runs(&new.started(), "Lyon");
}

#[test]
fn a_new_device_that_is_killed_at_its_write_loses_nothing_and_finishes_later() {
    for cut in [Cut::Request, Cut::Answer] {
        let mut scenario = Scenario::new();
        let new = scenario.world.uninitialised_node("new");
        let code = scenario.move_out();
        scenario
            .relay
            .kill_at(cut, &new, "device move in --no-passphrase", &code);
        if cut == Cut::Answer {
            await_erased(&mut scenario.ana);
            assert_eq!(
                new.expect_refusal("device move erase --yes").code,
                "conflict"
            );
        } else {
            // A start alone does not take the home, since she may have gone back to the old device.
            assert!(
                new.expect_refusal("run")
                    .message
                    .contains("was interrupted")
            );
            move_in(&new, &code).unwrap();
        }

        // It may hold the only copy, which nothing replaces.
        assert_eq!(
            new.expect_refusal("init --name x --no-passphrase").code,
            "already_exists"
        );
        scenario.assert_runs(&new.started(), "Lyon");
    }
}

#[test]
fn of_those_who_compete_for_one_copy_only_the_first_runs() {
    let scenario = Scenario::new();
    let slow = scenario.world.uninitialised_node("slow");
    let refusal_to_run = || slow.expect_refusal("run").message;

    let code = scenario.move_out();
    scenario
        .relay
        .kill_at(Cut::Request, &slow, "device move in --no-passphrase", &code);
    scenario.ana.run("device move cancel");
    assert!(refusal_to_run().contains("was cancelled"));
    scenario.assert_runs(&scenario.ana, "Lyon");

    let code = scenario.move_out();
    scenario
        .relay
        .kill_at(Cut::Request, &slow, "device move in --no-passphrase", &code);
    let quick = scenario.world.uninitialised_node("quick");
    move_in(&quick, &code).unwrap();
    assert!(refusal_to_run().contains("already used"));
    assert!(
        move_in(&slow, &code)
            .unwrap_err()
            .message
            .contains("already used")
    );
    scenario.assert_runs(&quick.started(), "Metz");

    slow.run("device move erase --yes");
    slow.run("init --name other --no-passphrase");
}

#[test]
fn a_move_that_is_cancelled_by_force_is_cancelled_at_its_relay_once_that_is_back() {
    let mut scenario = Scenario::new();
    let code = scenario.move_out();
    scenario.relay.line.lock().unwrap().refuses_writes = true;
    assert_eq!(
        scenario.ana.expect_refusal("device move cancel").code,
        "unreachable"
    );
    scenario.ana.run("device move cancel --force");
    scenario.assert_runs(&scenario.ana, "Lyon");
    scenario.ana.kill();

    scenario.relay.line.lock().unwrap().refuses_writes = false;
    scenario.ana.start();
    until("the relay has the mark", 90, || {
        scenario
            .relay
            .call("GET", &code, "/version", b"")
            .contains(MARK_VERSION)
    });
    let new = scenario.world.uninitialised_node("new");
    assert_eq!(move_in(&new, &code).unwrap_err().code, "declined");
}

#[test]
fn a_relay_that_forges_or_loses_what_it_holds_erases_no_home_and_starts_none() {
    let mut scenario = Scenario::new();
    let new = scenario.world.uninitialised_node("new");
    let first_copy = format!("{:032x}", 1);

    // It forges a mark, which is as long as a true one.
    let code = scenario.move_out();
    let forged = [[1, 0, 0, 0, 0, 0, 0, 0, 1].as_slice(), &[7; 48]].concat();
    let query = format!("?expected={first_copy}&version={MARK_VERSION}");
    scenario.relay.call("PUT", &code, &query, &forged);
    await_state(&scenario.ana, "unconfirmed");
    assert_eq!(move_in(&new, &code).unwrap_err().code, "damaged");
    assert_eq!(
        scenario.ana.expect_refusal("device move cancel").code,
        "conflict"
    );
    scenario.assert_retired();
    scenario.ana.run("device move cancel --force");
    scenario.assert_runs(&scenario.ana, "Lyon");

    // It loses the new device's mark before either side has seen that.
    let code = scenario.move_out();
    scenario.ana.kill();
    scenario
        .relay
        .kill_at(Cut::Answer, &new, "device move in --no-passphrase", &code);
    scenario.relay.lose(&code, MARK_VERSION);
    scenario.ana.start();
    await_state(&scenario.ana, "unconfirmed");
    assert_eq!(
        scenario.ana.expect_refusal("device move cancel").code,
        "conflict"
    );
    assert!(new.expect_refusal("run").message.contains("can’t confirm"));
    assert_eq!(
        new.expect_refusal("device move erase --yes").code,
        "conflict"
    );
    scenario.assert_retired();

    scenario.ana.run("device move erase --yes");
    await_erased(&mut scenario.ana);
    new.run("device move in --force");
    scenario.assert_runs(&new.started(), "Metz");
}

#[test]
fn force_does_not_start_a_home_whose_move_was_cancelled() {
    let scenario = Scenario::new();
    let new = scenario.world.uninitialised_node("new");
    let code = scenario.move_out();
    scenario
        .relay
        .kill_at(Cut::Request, &new, "device move in --no-passphrase", &code);
    // Nor does her word erase the old one while its copy still waits at the relay.
    let refused = scenario.ana.expect_refusal("device move erase --yes");
    assert!(refused.message.contains("Nothing shows"), "{refused:?}");
    scenario.ana.run("device move cancel");

    assert_eq!(
        new.expect_refusal("device move in --force").code,
        "declined"
    );
    assert!(new.try_run("run").is_err());
    scenario.assert_runs(&scenario.ana, "Lyon");
}

#[test]
fn taking_back_cancels_the_move_and_a_mistyped_name_does_not() {
    let scenario = Scenario::new();
    let new = scenario.world.uninitialised_node("new");
    let code = scenario.move_out();
    scenario
        .relay
        .kill_at(Cut::Request, &new, "device move in --no-passphrase", &code);

    for mistake in ["take-back shpo --yes", "take-back shop contact/me/email"] {
        scenario.ana.expect_refusal(mistake);
    }
    assert_eq!(scenario.ana.run("device move")["state"], "waiting");
    let sheet = read(&mut enter(&scenario.ana), "/take-back?from=shop");
    assert!(sheet.contains("This cancels your move"), "{sheet}");

    let said = scenario.ana.run_text(&format!("take-back shop {PHONE}"));
    assert!(said.stdout_text().contains("cancelled your move"));
    scenario.shop.wait_for_refusal(PHONE, "ana", "revoked");
    assert_eq!(move_in(&new, &code).unwrap_err().code, "declined");
    scenario.assert_runs(&scenario.ana, "Lyon");

    let code = scenario.move_out();
    let forgotten = scenario.ana.run("peer forget shop --yes");
    assert_eq!(forgotten["move_cancelled"], true);
    assert_eq!(move_in(&new, &code).unwrap_err().code, "declined");
}

#[test]
fn a_device_that_cannot_cancel_its_move_takes_nothing_back_and_names_the_new_one() {
    let mut scenario = Scenario::new();
    let new = scenario.world.uninitialised_node("new");
    let code = scenario.move_out();
    scenario.relay.line.lock().unwrap().refuses_writes = true;

    let one_detail = format!("take-back shop {PHONE}");
    for command in [
        &one_detail,
        "take-back shop --yes",
        "peer forget shop --yes",
    ] {
        let said = scenario.ana.run_text(command).stderr;
        assert!(said.contains("on your new device"), "{said}");
        assert!(!said.contains("--force"), "{said}");
    }
    scenario.assert_retired();
    scenario.shop.wait_for_value(PHONE, "ana", "0639981234");

    scenario.relay.line.lock().unwrap().refuses_writes = false;
    move_in(&new, &code).unwrap();
    assert!(scenario.ana.try_run(&one_detail).is_err());
    await_erased(&mut scenario.ana);

    let new = new.started();
    new.run(&one_detail);
    scenario.shop.wait_for_refusal(PHONE, "ana", "revoked");
    scenario.assert_runs(&new, "Lyon");
}

#[test]
fn the_new_device_contacts_the_relay_only_through_its_proxy() {
    let world = World::new(Engine::Sled);
    let relay = Relay::start(&world);
    let is_open = Arc::new(AtomicBool::new(true));
    let proxy = start_socks_proxy(&relay, &is_open);
    let ana = world.person("ana");
    ana.run(&format!("relay add {} --proxy {proxy} --yes", relay.url));

    let code = code_of(&ana.run("device move out --yes"));
    let warning = format!("through your proxy {proxy}");
    assert!(ana.run_text("device move").stdout_text().contains(&warning));

    let new = world.uninitialised_node("new");
    let with_login = code.replace("socks5://", "socks5://USER:PASSWORD@");
    let refused = move_in(&new, &with_login).unwrap_err();
    assert!(refused.message.contains("in place of"), "{refused:?}");
    is_open.store(false, Ordering::SeqCst);
    assert_eq!(move_in(&new, &code).unwrap_err().code, "unreachable");

    is_open.store(true, Ordering::SeqCst);
    move_in(&new, &code).unwrap();
}

#[test]
fn a_move_keeps_the_systems_socks_proxy() {
    const PROXY: &str = "socks5h://127.0.0.1:9";

    let world = World::new(Engine::Sled);
    let relay = Relay::start(&world);
    let mut ana = world.home("ana", "person");
    ana.environment.push(("ALL_PROXY".into(), PROXY.into()));
    ana.start();

    let new = world.uninitialised_node("new");
    let out = format!("device move out --relay {} --yes", relay.url);
    move_in(&new, &code_of(&ana.run(&out))).unwrap();
    let said = new.started().run_text("doctor").stdout_text();
    assert!(said.contains("127.0.0.1:9"), "{said}");
}

#[test]
fn a_move_keeps_the_stores_engine_and_the_daily_backups() {
    let world = World::new(Engine::Redb);
    let relay = Relay::start(&world);
    let out = format!("device move out --relay {} --yes", relay.url);
    let folder = world.directory().join("copies");
    fs::create_dir(&folder).unwrap();
    let mut ana = world.person("ana");
    ana.run(&format!("backup schedule {}", folder.display()));
    let newest_backup = |node: &Node| node.run("backup list")["last"].clone();
    let before = newest_backup(&ana);

    let new = world.uninitialised_node("new");
    move_in(&new, &code_of(&ana.run(&out))).unwrap();
    await_erased(&mut ana);
    assert!(new.home.join("store/store.redb").exists());
    let new = new.started();
    new.run(&format!("set {CITY}=Lyon"));
    until("a backup follows", 90, || newest_backup(&new) != before);

    // The next computer lacks that folder.
    let code = code_of(&new.run(&out));
    fs::remove_dir_all(&folder).unwrap();
    let third = world.uninitialised_node("third");
    move_in(&third, &code).unwrap();
    let today = third.started().run_text("today").stdout_text();
    assert!(today.contains("copies"), "{today}");
}

#[test]
fn a_home_that_no_relay_takes_runs_on_and_moves_as_a_file_that_opens_once() {
    let mut scenario = Scenario::new();
    let unreachable = scenario
        .ana
        .expect_refusal("device move out --relay http://127.0.0.1:1 --yes");
    assert_eq!(unreachable.code, "unreachable");
    assert_eq!(
        scenario.ana.expect_refusal("device move out --yes").code,
        "usage"
    );
    give_megabytes(&scenario.shop, "ana", 5);
    assert_eq!(
        scenario.shop.expect_refusal(&scenario.out_command()).code,
        "too_large"
    );
    scenario.assert_runs(&scenario.ana, "Lyon");

    // The shop goes to a server, which takes over its address.
    scenario
        .shop
        .run("admin system add crm --webhook https://crm.invalid/hook?token=marmotte");
    let path = |name: &str| scenario.world.directory().join(name).display().to_string();
    let (key, file) = (path("server.key"), path("shop.move"));
    let mut server = scenario.world.uninitialised_node("server");
    server.listen.clone_from(&scenario.shop.listen);
    let stranger = scenario.world.uninitialised_node("stranger");
    stranger.run(&format!("device move key {}", path("stranger.key")));
    let fingerprint = server.run(&format!("device move key {key}"))["key"].clone();
    assert_eq!(
        scenario
            .shop
            .run(&format!("device move out {file} --key {key} --yes"))["key"],
        fingerprint
    );
    assert_eq!(
        scenario.shop.expect_refusal("device move cancel").code,
        "conflict"
    );

    let move_in = format!("device move in {file} --no-passphrase");
    assert!(
        stranger
            .expect_refusal(&move_in)
            .message
            .contains("another device’s key")
    );
    let whole = fs::read(&file).unwrap();
    fs::write(&file, &whole[..whole.len() / 2]).unwrap();
    assert_eq!(server.expect_refusal(&move_in).code, "damaged");
    fs::write(&file, &whole).unwrap();
    server.run(&move_in);
    assert!(!server.home.join("move-key").exists());

    scenario.shop.run("device move erase --yes");
    await_erased(&mut scenario.shop);
    assert!(
        scenario
            .shop
            .expect_refusal(&move_in)
            .message
            .contains("already been used")
    );
    scenario.shop = server.started();
    assert_ne!(
        scenario.shop.items("admin system list")[0]["needs_webhook"],
        true
    );
    scenario.shop.wait_for_value(PHONE, "ana", "0639981234");
    scenario.assert_runs(&scenario.ana, "Metz");
}
