//! Runs each page of the reference as a reader would, and compares what is printed with what the
//! page shows.
//!
//! Each part of a page runs in an empty folder of its own. Comments in the page tell the runner
//! where a part begins, what to prepare and what to wait for; `docs/TESTING.md` lists them.

mod documents {
    mod book;
    mod events;
    mod illustrated_guide;
    mod layers;
    mod phone_operations;
    mod platform;
    mod protocol_sections;
    mod standard_fields;
}

use std::{
    collections::BTreeMap,
    fs::{self, File},
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    sync::Mutex,
    thread,
};

use allod_harness::{Postgres, binary, eventually, require_tools, root};
use tempfile::TempDir;

/// The time after which a block of commands or a wait counts as hung. A block can need more than a
/// second of processor time, and on a busy machine it gets only a few percent of a core.
const PATIENCE_SECONDS: u64 = 300;
/// Parts mostly wait for a disk or a timer, so more of them run at once than there are cores.
const PARTS_AT_ONCE: usize = 8;

#[test]
fn each_page_of_the_reference_runs_and_prints_what_it_shows() {
    require_tools(&["bash", "curl", "timeout"]);
    let mut waiting = Vec::new();
    for page in pages_in("docs/reference") {
        for (number, steps) in (1..).zip(parts(&read(&page))) {
            waiting.push((steps, format!("{}, part {number}", page.display())));
        }
    }
    let blocks = waiting
        .iter()
        .flat_map(|(steps, _)| steps)
        .filter(|step| matches!(step, Step::Block { .. }))
        .count();
    assert!(blocks >= 50, "only {blocks} blocks of commands were found");

    // The longest parts begin first, so that none of them runs alone at the end.
    waiting.sort_by_key(|(steps, _)| steps.len());
    let waiting = Mutex::new(waiting);
    let next = || waiting.lock().expect("nothing panics under the lock").pop();
    thread::scope(|scope| {
        for _ in 0..PARTS_AT_ONCE {
            scope.spawn(|| {
                while let Some((steps, part)) = next() {
                    Reader::new(&part).follow(&steps);
                }
            });
        }
    });
}

#[test]
fn the_proxy_that_the_reference_gives_a_relay_carries_the_largest_backup() {
    let page = read(&root().join("docs/reference/run-a-relay.md"));
    for setting in ["client_max_body_size ", "client_body_buffer_size "] {
        let (_, rest) = page.split_once(setting).unwrap();
        let mebibytes: usize = rest.split_once("m;").unwrap().0.parse().unwrap();
        assert!(
            mebibytes << 20 >= allod_runtime::relay::json::BACKUP_MAX_BYTES,
            "{setting}"
        );
    }
}

#[test]
fn shown_output_may_differ_in_ids_and_times_and_leave_things_out() {
    let printed = "Lent until 2027-01-25 02:45 UTC (g-0tfae9zd).\nShop has it.\nTo take it back: allod take-back";
    let ids = compare(
        "Lent until 2026-12-24 07:04 UTC (g-27znhewh).\nTo take it …",
        printed,
    );
    assert_eq!(
        ids,
        Some(BTreeMap::from([(
            "g-27znhewh".to_owned(),
            "g-0tfae9zd".to_owned()
        )]))
    );

    for wrong in [
        "Shop has",
        "Shop lost it.",
        "Shop has it.\nLent …",
        "Lent until 2027-01-25 02:45 UTC (a-0tfae9zd).",
    ] {
        assert_eq!(compare(wrong, printed), None, "{wrong}");
    }
}

#[test]
fn a_page_fails_if_a_command_ends_or_prints_otherwise_than_it_says() {
    require_tools(&["bash", "timeout"]);
    let passes = |page: &str| {
        let follow = || {
            for steps in parts(page) {
                Reader::new("a made-up page").follow(&steps);
            }
        };
        std::panic::catch_unwind(follow).is_ok()
    };
    assert!(passes(
        "<!-- exit: 1 -->\n```sh\necho yes; false\n```\n```text\nyes\n```"
    ));
    assert!(!passes("```sh\nfalse\ntrue\n```"));
    assert!(!passes("<!-- exit: 1 -->\n```sh\ntrue\n```"));
    assert!(!passes("```sh\necho no\n```\n```text\nyes\n```"));
    assert!(!passes("<!-- run: false -->"));
    assert!(!passes("<!-- wiat: true -->"));
    assert!(passes("<!-- run: touch a --><!-- run: test -e a -->"));
    assert!(passes(
        "<!-- run: touch a --><!-- fresh --><!-- run: test ! -e a -->"
    ));
    assert!(!passes("<!-- fresh --><!-- run: false -->"));
}

fn files_in(folder: &str) -> Vec<PathBuf> {
    let files = fs::read_dir(root().join(folder)).expect("the folder is there");
    files
        .map(|file| file.expect("the folder reads").path())
        .collect()
}

fn pages_in(folder: &str) -> Vec<PathBuf> {
    files_in(folder)
        .into_iter()
        .filter(|file| file.extension().is_some_and(|ending| ending == "md"))
        .collect()
}

fn read(file: &Path) -> String {
    String::from_utf8_lossy(&fs::read(file).expect("the file reads")).into_owned()
}

/// The files of the project that a page links.
fn links(page: &Path) -> Vec<PathBuf> {
    let text = read(page);
    let targets = text
        .split("](")
        .skip(1)
        .filter_map(|rest| rest.split([')', '#']).next());
    let files = targets.filter(|target| !target.is_empty() && !target.contains("://"));
    files.map(|target| page.with_file_name(target)).collect()
}

/// One thing that a page tells the runner to do.
enum Step {
    /// Makes and starts these homes, and connects each person with the shop. The first home is the
    /// reader's.
    Homes(Vec<String>),
    /// Starts a PostgreSQL server.
    Postgres,
    /// Runs hidden commands once.
    Run(String),
    /// Starts a hidden command, and leaves it running.
    Start(String),
    /// Repeats a hidden command, which must change nothing, until it succeeds.
    Wait(String),
    /// Runs the commands that the reader sees once, and compares their output with the one that is
    /// shown.
    Block {
        commands: String,
        shown: String,
        end: End,
    },
}

/// How a block of commands ends.
#[derive(Clone, Copy)]
enum End {
    Exit(i32),
    /// The command keeps running, as in a window of its own.
    Background,
}

/// The steps of each part of a page. No part depends on another.
fn parts(page: &str) -> Vec<Vec<Step>> {
    page.split("<!-- fresh -->").map(steps).collect()
}

fn steps(page: &str) -> Vec<Step> {
    let mut steps = Vec::new();
    let mut end = End::Exit(0);
    let mut rest = page;
    while let Some(start) = ["<!--", "```sh\n"]
        .into_iter()
        .filter_map(|mark| rest.find(mark))
        .min()
    {
        rest = &rest[start..];
        if let Some(commands) = take(&mut rest, "```sh\n", "\n```") {
            let shown = take(&mut rest, "\n```text\n", "\n```").unwrap_or_default();
            steps.push(Step::Block {
                commands: commands.to_owned(),
                shown: shown.to_owned(),
                end,
            });
            end = End::Exit(0);
        } else {
            let comment = take(&mut rest, "<!--", "-->")
                .expect("a comment begins here")
                .trim();
            match comment.split_once(':').unwrap_or((comment, "")) {
                ("homes", names) => steps.push(Step::Homes(
                    names.split_whitespace().map(str::to_owned).collect(),
                )),
                ("postgres", "") => steps.push(Step::Postgres),
                ("run", commands) => steps.push(Step::Run(commands.to_owned())),
                ("start", command) => steps.push(Step::Start(command.to_owned())),
                ("wait", command) => steps.push(Step::Wait(command.to_owned())),
                ("exit", code) => {
                    end = End::Exit(code.trim().parse().expect("an exit code is a number"))
                }
                ("background", "") => end = End::Background,
                _ => panic!("the runner does not know this comment: {comment}"),
            }
        }
    }
    steps
}

/// If the text begins with `open`, returns what stands between that and `close`, and moves on
/// behind it.
fn take<'a>(text: &mut &'a str, open: &str, close: &str) -> Option<&'a str> {
    let (inside, rest) = text
        .strip_prefix(open)?
        .split_once(close)
        .expect("each block and each comment is closed");
    *text = rest;
    Some(inside)
}

/// Somebody who follows one part of a page in an empty folder. What they started is stopped when
/// they are dropped.
struct Reader {
    page: String,
    folder: TempDir,
    /// The real id for each id that the page has shown.
    ids: BTreeMap<String, String>,
    running: Vec<Child>,
    database: Option<Postgres>,
    /// Counts the commands, so that each has a file of its own for its output.
    started: usize,
}

impl Reader {
    fn new(page: &str) -> Self {
        let folder = tempfile::tempdir().expect("a temporary directory");
        Self {
            page: page.to_owned(),
            folder,
            ids: BTreeMap::new(),
            running: Vec::new(),
            database: None,
            started: 0,
        }
    }

    fn follow(&mut self, steps: &[Step]) {
        for step in steps {
            match step {
                Step::Homes(names) => self.make_homes(names),
                Step::Postgres => {
                    let database = Postgres::start();
                    let url = self.database.insert(database).url();
                    self.run(&format!("umask 077; echo {url} > database.url"), 0, "");
                }
                Step::Run(commands) => self.run(commands, 0, ""),
                Step::Start(command) => self.start(command, ""),
                Step::Wait(command) => self.wait(command),
                Step::Block {
                    commands,
                    shown,
                    end: End::Exit(code),
                } => self.run(commands, *code, shown),
                Step::Block {
                    commands,
                    shown,
                    end: End::Background,
                } => self.start(commands, shown),
            }
        }
    }

    fn make_homes(&mut self, names: &[String]) {
        let allod = |home: &str| {
            if home == names[0] {
                "allod".to_owned()
            } else {
                format!("allod --home {home}")
            }
        };
        let name = |home: &str| home[..1].to_uppercase() + &home[1..];
        for home in names {
            let who = if home == "shop" {
                "'Corner Shop' --kind company".to_owned()
            } else {
                name(home)
            };
            self.run(
                &format!("{} init --no-passphrase --name {who}", allod(home)),
                0,
                "",
            );

            // With port 0 a node takes a free port, so pages that run side by side do not share
            // one.
            self.start(
                &format!("{} run --listen /ip4/127.0.0.1/tcp/0", allod(home)),
                "ready",
            );
        }

        let has_shop = names.iter().any(|home| home == "shop");
        for home in names.iter().filter(|home| has_shop && *home != "shop") {
            self.start(
                &format!("{} peer invite --png {home}.png --yes", allod(home)),
                "The QR code is in …",
            );
            self.run(
                &format!(
                    "{} peer accept --image {home}.png --name {} --yes",
                    allod("shop"),
                    name(home)
                ),
                0,
                "",
            );
            self.wait(&format!("{} peer list | grep online", allod(home)));
        }
    }

    fn run(&mut self, commands: &str, code: i32, shown: &str) {
        let (ended, printed) = self.attempt(commands);
        assert_eq!(
            ended,
            Some(code),
            "{}:\n{commands}\nprinted:\n{printed}",
            self.page
        );

        let ids = compare(shown, &printed);
        self.ids.extend(ids.unwrap_or_else(|| {
            panic!(
                "{}:\n{commands}\nprinted:\n{printed}\nnot:\n{shown}",
                self.page
            )
        }));
    }

    fn wait(&mut self, command: &str) {
        let what = format!("{}: {command}", self.page);
        // Each attempt starts a program, so a pause between them leaves the processor to the other
        // pages.
        let attempt = format!("({command}) || {{ sleep 0.2; false; }}");
        eventually(&what, PATIENCE_SECONDS, || {
            (self.attempt(&attempt).0 == Some(0)).then_some(())
        });
    }

    /// Starts one command that keeps running, and returns when it has printed what is shown.
    fn start(&mut self, command: &str, shown: &str) {
        let (child, output) = self.spawn(Command::new("bash"), &format!("exec {command}"));
        let has_ended = |child: &mut Child| child.try_wait().expect("it is our child").is_some();
        let what = format!("{}: {command} prints {shown}", self.page);
        self.running.push(child);
        let ids = eventually(&what, PATIENCE_SECONDS, || {
            let ended = self.running.last_mut().is_some_and(has_ended);
            let printed = read(&output);
            let ids = compare(shown, &printed);
            assert!(
                ids.is_some() || !ended,
                "{}: {command} ended:\n{printed}",
                self.page
            );
            ids
        });
        self.ids.extend(ids);
    }

    /// Runs commands up to the first that fails, and returns the exit code and all that they
    /// printed.
    fn attempt(&mut self, commands: &str) -> (Option<i32>, String) {
        let mut bash = Command::new("timeout");
        bash.args([&PATIENCE_SECONDS.to_string(), "bash"]);
        let (mut child, output) = self.spawn(bash, commands);
        (child.wait().expect("it is our child").code(), read(&output))
    }

    /// Starts a shell with the real ids in its commands, and returns it with the file that gets its
    /// output.
    fn spawn(&mut self, mut bash: Command, commands: &str) -> (Child, PathBuf) {
        let commands = self
            .ids
            .iter()
            .fold(commands.to_owned(), |text, (shown, real)| {
                text.replace(shown, real)
            });
        self.started += 1;
        let output = self.folder.path().join(format!(".output-{}", self.started));
        let file = File::create(&output).expect("the folder is ours");
        let built = binary().parent().expect("it lies in a directory");

        bash.args(["-euo", "pipefail", "-c", &commands])
            .current_dir(self.folder.path())
            // Nothing of the developer's own data, desktop or language is within reach.
            .env_clear()
            .env(
                "PATH",
                format!(
                    "{}:{}",
                    built.display(),
                    std::env::var("PATH").unwrap_or_default()
                ),
            )
            .env("HOME", self.folder.path())
            .envs([("LC_ALL", "C.UTF-8"), ("TZ", "UTC")])
            .envs(self.database.iter().flat_map(Postgres::environment))
            .stdin(Stdio::null())
            .stdout(file.try_clone().expect("a file can be shared"))
            .stderr(file);
        (bash.spawn().expect("bash runs"), output)
    }
}

impl Drop for Reader {
    fn drop(&mut self) {
        for child in &mut self.running {
            // The page may have stopped it already.
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

/// If each shown line was printed, in this order, returns the real id for each id that is shown.
///
/// Ids, dates and times of day may differ, and `…` stands for the rest of a line.
fn compare(shown: &str, printed: &str) -> Option<BTreeMap<String, String>> {
    let mut ids = BTreeMap::new();
    let mut printed = printed.lines().map(words);
    for line in shown.lines().map(words).filter(|line| !line.is_empty()) {
        let begins = line.strip_suffix(&["…"]);
        let wanted = Vec::from_iter(begins.unwrap_or(&line).iter().copied().map(shape));
        let found = printed.find(|real| {
            let real = Vec::from_iter(real.iter().copied().map(shape));
            if begins.is_some() {
                real.starts_with(&wanted)
            } else {
                real == wanted
            }
        })?;

        let pairs = line
            .into_iter()
            .zip(found)
            .filter(|(shown, _)| id_prefix(shown).is_some());
        ids.extend(pairs.map(|(shown, real)| (shown.to_owned(), real.to_owned())));
    }
    Some(ids)
}

/// The words of a line and the parts of its paths, without the punctuation around them.
fn words(line: &str) -> Vec<&str> {
    let words = line
        .split_whitespace()
        .flat_map(|word| word.split(['/', '(', ')']));
    words
        .map(|word| word.trim_end_matches(['.', ',', ':']))
        .filter(|word| !word.is_empty())
        .collect()
}

/// A word without what differs from run to run.
fn shape(word: &str) -> String {
    let zeroed = word.replace(|character: char| character.is_ascii_digit(), "0");
    match id_prefix(word) {
        Some(prefix) => format!("{prefix}-ID"),
        None if ["0000-00-00", "00:00"].contains(&zeroed.as_str()) => zeroed,
        None => word.to_owned(),
    }
}

/// What stands before the hyphen, if the word is an id such as `g-27znhewh` or
/// `given-5q3yqbk0vnpw`.
fn id_prefix(word: &str) -> Option<&str> {
    let (prefix, random) = word.split_once('-')?;
    let is_random = random.len() >= 8 && random.bytes().all(|byte| byte.is_ascii_alphanumeric());
    (is_random && (prefix.len() == 1 || prefix == "given")).then_some(prefix)
}
