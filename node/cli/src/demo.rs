//! A demonstration with three real daemons, which uses only the public commands.
//!
//! Each step is announced, run with this binary, and checked. A failed check ends the demo with its reason. All homes
//! are in a temporary directory, which is removed unless the nodes are kept.

mod buying;
pub mod customer;

use std::{
    fs::File,
    io::{BufRead, BufReader},
    path::{Path, PathBuf},
    process::{Child, ChildStdout, Command, Stdio},
    thread,
    time::{Duration, Instant},
};

use allod_api::Text;
use allod_messages::Message;
use allod_platform::process;
use allod_protocol::model::refusal::Code;
use itertools::Itertools;
use serde_json::Value;

use crate::terminal::{
    CliError, Done,
    screen::{lang, print_bytes, translate},
};

/// The card that Ana imports. Its phone number is one that France reserves for fiction.
const CONTACT: &str = "BEGIN:VCARD\r\nVERSION:3.0\r\nFN:Ana Martin\r\nN:Martin;Ana;;;\r\n\
                       ADR;TYPE=HOME:;;12 rue des Lilas;Paris;;75019;France\r\nEMAIL:ana@example.org\r\n\
                       TEL;TYPE=CELL:+33 6 39 98 12 34\r\nEND:VCARD\r\n";
const CONTACT_NAME: &str = "ana.vcf";
/// How long a step waits for its result.
const PATIENCE: Duration = Duration::from_secs(20);

/// Whether the nodes keep running afterwards.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Afterwards {
    Stop,
    Keep,
}

/// Shows pairing, lending, reading and revoking, and then a wish with two offers and a choice.
pub fn run(afterwards: Afterwards) -> Done {
    let mut show = Narrator::default();
    on_own_nodes(&mut show, afterwards)
        .map_err(|why| CliError::failed(Code::Failed, msg!("demo-failed", step = show.step, why = why.to_string())))
}

type DemoError = Box<dyn std::error::Error>;
type DemoResult<T = ()> = Result<T, DemoError>;

fn on_own_nodes(show: &mut Narrator, afterwards: Afterwards) -> DemoResult {
    let place = tempfile::Builder::new().prefix("allod-demo-").tempdir()?;
    let began = Instant::now();
    let mut ana = Node::new(place.path(), "ana")?;
    let mut shop = Node::new(place.path(), "shop")?;
    let mut mover = Node::new(place.path(), "mover")?;
    let (called, calls_ana) = act(show, &mut ana, &mut shop, place.path())?;
    let known = buying::Company { node: &shop, called: &called, calls_ana: &calls_ana };
    buying::act(show, &ana, known, &mut mover, place.path())?;
    let tenths = began.elapsed().as_millis() / 100;
    paragraph(msg!("demo-done", steps = show.number, seconds = format!("{}.{}", tenths / 10, tenths % 10)));
    if afterwards == Afterwards::Keep {
        let link = ana.json(&["open"])?["url"].as_text().to_owned();
        paragraph(msg!("demo-kept-page", link));
        paragraph("demo-kept");
        for node in [&mut ana, &mut shop, &mut mover] {
            paragraph(msg!("demo-kept-node", name = node.name, home = node.home.display()));
            node.keep();
        }
        // The running nodes need their homes.
        let _ = place.keep();
    }
    Ok(())
}

/// Returns what Ana calls the shop, and what it calls Ana.
fn act(show: &mut Narrator, ana: &mut Node, shop: &mut Node, place: &Path) -> DemoResult<(String, String)> {
    for (node, kind) in [(&mut *ana, "person"), (&mut *shop, "vendor")] {
        show.step(msg!("demo-start", name = node.name, home = node.home.display()));
        let made = node.json(&["init", "--name", node.name, "--kind", kind, "--no-passphrase"])?;
        check(made["phrase"].as_array().is_some_and(|words| words.len() == 24), "no recovery phrase")?;
        let process = node.start()?;
        report(msg!("demo-runs", process));
    }

    show.step(msg!("demo-import", file = CONTACT_NAME));
    let file = place.join(CONTACT_NAME);
    std::fs::write(&file, CONTACT)?;
    let imported = ana.json(&["import", "--me", text(&file)])?;
    check(imported["new"].as_u64().is_some_and(|new| new > 0), "nothing was imported")?;
    let listed = ana.json(&["list", "contact"])?;
    let record = listed["items"][0]["id"].as_text().to_owned();
    check(record.starts_with("contact/"), "no contact is listed")?;
    let of = |field: &str| format!("{record}/{field}");
    let (city, email, phone) = (of("city"), of("email"), of("phone"));
    let first_city = value_of(&ana.json(&["get", &city])?).unwrap_or_default();
    check(!first_city.is_empty(), "the contact has no city")?;
    report(msg!("demo-imported", record = &record, city = first_city));

    show.step("demo-pair");
    let (the_shop, ana_there, words) = pair(ana, shop, place)?;
    report(msg!("demo-words", words));
    check_refused(shop, &city, &ana_there)?;

    show.step("demo-ask");
    let asked = shop.json(&[
        "ask",
        &ana_there,
        &city,
        &email,
        "--optional",
        &phone,
        "--purpose",
        "DeliveryOfGoods",
        "--until",
        "30d",
    ])?;
    check(asked["ask"].is_string(), "no ask")?;
    let ask = ana.eventually(&["asks", "--in"], |asks| {
        asks["items"].as_array()?.iter().find(|ask| ask["state"] == "open")?["ask"].as_str().map(str::to_owned)
    })?;

    show.step("demo-lend");
    let lent = ana.json(&["answer", &ask, "--only", &city, "--only", &email, "--yes"])?;
    let grant = lent["grant"].as_text().to_owned();
    for path in [&city, &email] {
        let value = shop.eventually(&["get", path, "--from", &ana_there], value_of)?;
        report(msg!("demo-reads", name = shop.name, path, value));
    }
    check_refused(shop, &phone, &ana_there)?;

    show.step("demo-change");
    ana.json(&["set", &format!("{city}=Lyon")])?;
    shop.eventually(&["get", &city, "--from", &ana_there], |read| (value_of(read)? == "Lyon").then_some(()))?;
    report(msg!("demo-reads", name = shop.name, path = &city, value = "Lyon"));

    show.step("demo-revoke");
    let revoked = ana.json(&["revoke", &grant, "--yes"])?;
    check(revoked["revoked"].as_array().is_some_and(|all| !all.is_empty()), "nothing was taken back")?;
    ana.json(&["set", &format!("{city}=Marseille")])?;
    ana.eventually(&["grants", "--given", &the_shop], |grants| {
        let ours = grants["items"].as_array()?.iter().find(|row| row["grant"] == grant.as_str())?;
        (ours["purge"] == "confirmed").then_some(())
    })?;
    report(msg!("demo-purged", name = shop.name));
    for path in [&city, &email] {
        check_refused(shop, path, &ana_there)?;
    }
    let own = ana.json(&["get", &city])?;
    check(own["items"][0]["value"] == "Marseille", "the owner lost a value")?;
    paragraph("demo-limits");

    for (node, peer) in [(&*ana, &the_shop), (&*shop, &ana_there)] {
        show.step(msg!("demo-log", name = node.name));
        let verified = node.json(&["log", peer, "--verify"])?;
        check(verified["ok"] == true, "the log does not verify")?;
        let shown = node.command(&["log", peer, "--lang", lang().as_str()]).output()?;
        check(shown.status.success(), "the log is not shown")?;
        write_out(&String::from_utf8_lossy(&shown.stdout));
    }
    Ok((the_shop, ana_there))
}

/// Pairs by a QR picture. Returns what Ana calls the company, what it calls Ana, and the six words.
fn pair(ana: &Node, company: &Node, place: &Path) -> DemoResult<(String, String, String)> {
    let picture = place.join(format!("invitation-{}.png", company.name));
    let mut invite = ana.command(&["invite", "--yes", "--json", "--png", text(&picture)]);
    let mut waiting = invite.stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
    let mut lines = BufReader::new(waiting.stdout.take().expect("its output is piped"));
    let invitation = next_json(&mut lines)?;
    check(invitation["invitation"].as_str().is_some_and(|text| text.starts_with("ALLOD:")), "no invitation")?;
    let accepted = company.json(&["accept", "--image", text(&picture), "--yes"])?;
    let invited = next_json(&mut lines)?;
    let _ = waiting.wait();
    check(accepted["words"] == invited["words"] && invited["confirmed"] == true, "the words differ")?;
    let words = invited["words"].as_array().into_iter().flatten().filter_map(Value::as_str).join(" ");
    let name = |side: &Value| side["peer"].as_text().to_owned();
    Ok((name(&invited), name(&accepted), words))
}

fn text(path: &Path) -> &str {
    path.to_str().expect("a temporary path made of plain letters")
}

fn value_of(read: &Value) -> Option<String> {
    read["items"][0]["value"].as_str().map(str::to_owned)
}

#[derive(Default)]
struct Narrator {
    step: String,
    number: u64,
}

impl Narrator {
    fn step(&mut self, message: impl Into<Message>) {
        self.number += 1;
        self.step = translate(message);
        write_out(&format!("\n{}. {}\n", self.number, self.step));
    }
}

/// Prints a result of the current step.
fn report(message: impl Into<Message>) {
    write_out(&format!("   {}\n", translate(message)));
}

fn paragraph(message: impl Into<Message>) {
    write_out(&format!("\n{}\n", translate(message)));
}

fn write_out(text: &str) {
    // If the output fails, the demo continues, and its exit code reports the result.
    let _ = print_bytes(text.as_bytes());
}

/// Checks that `node` can't read a field of `owner`, and shows the refusal.
fn check_refused(node: &Node, path: &str, owner: &str) -> DemoResult {
    let output = node.command(&["get", path, "--from", owner, "--lang", lang().as_str()]).output()?;
    let said = String::from_utf8_lossy(&output.stderr).lines().next().unwrap_or_default().to_owned();
    check(output.status.code() == Some(5), &format!("this was not refused: get {path} --from {owner}"))?;
    report(msg!("demo-refused", name = node.name, what = said));
    Ok(())
}

fn check(holds: bool, otherwise: &str) -> DemoResult {
    if holds { Ok(()) } else { Err(otherwise.into()) }
}

/// One daemon and its home.
struct Node {
    name: &'static str,
    home: PathBuf,
    program: PathBuf,
    daemon: Option<Child>,
    /// The daemon's stdout. It stays open, since a daemon that writes into a closed pipe would end.
    output: Option<BufReader<ChildStdout>>,
}

impl Node {
    fn new(place: &Path, name: &'static str) -> std::io::Result<Self> {
        Ok(Self { name, home: place.join(name), program: std::env::current_exe()?, daemon: None, output: None })
    }

    fn command(&self, arguments: &[&str]) -> Command {
        let mut command = process::command_for(self.program.clone());
        command.arg("--home").arg(&self.home).args(arguments).stdin(Stdio::null());
        // The user's own home must not be used.
        command.env_remove("ALLOD_HOME").env("NO_COLOR", "1");
        command
    }

    fn start(&mut self) -> DemoResult<u32> {
        let log = File::create(self.home.join("log").join("demo.log"))?;
        let listen = ["--listen", "/ip4/127.0.0.1/tcp/0", "--listen", "/ip4/127.0.0.1/udp/0/quic-v1"];
        let mut daemon = self.command(&["run", "--json"]).args(listen).stdout(Stdio::piped()).stderr(log).spawn()?;
        let mut output = BufReader::new(daemon.stdout.take().expect("its output is piped"));
        let process = daemon.id();
        self.daemon = Some(daemon);
        let ready = next_json(&mut output)?;
        self.output = Some(output);
        if ready["ready"] == true { Ok(process) } else { Err(ready.to_string().into()) }
    }

    fn json(&self, arguments: &[&str]) -> DemoResult<Value> {
        let output = self.command(arguments).arg("--json").output()?;
        check(output.status.success(), String::from_utf8_lossy(&output.stderr).trim())?;
        // A command that prints a stream ends with its result.
        let text = String::from_utf8_lossy(&output.stdout);
        let last = text.trim();
        serde_json::from_str(last)
            .or_else(|_| serde_json::from_str(last.lines().last().unwrap_or_default()))
            .map_err(|error| format!("{}: {error}", arguments.join(" ")).into())
    }

    /// Repeats a command until `holds` finds something in its answer.
    fn eventually<T>(&self, arguments: &[&str], holds: impl Fn(&Value) -> Option<T>) -> DemoResult<T> {
        let end = Instant::now() + PATIENCE;
        loop {
            let found = self.json(arguments).and_then(|answer| holds(&answer).ok_or_else(|| answer.to_string().into()));
            if found.is_ok() || Instant::now() > end {
                return found;
            }
            thread::sleep(Duration::from_millis(50));
        }
    }

    /// Lets the daemon outlive this process.
    fn keep(&mut self) {
        self.daemon = None;
        self.output = None;
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        if let Some(mut daemon) = self.daemon.take() {
            let asked = self.command(&["stop"]).stdout(Stdio::null()).stderr(Stdio::null()).status();
            if !asked.is_ok_and(|status| status.success()) {
                let _ = daemon.kill();
            }
            let _ = daemon.wait();
        }
    }
}

fn next_json(lines: &mut BufReader<ChildStdout>) -> DemoResult<Value> {
    let mut line = String::new();
    lines.read_line(&mut line)?;
    serde_json::from_str(&line).map_err(|_| format!("not JSON: {}", line.trim()).into())
}
