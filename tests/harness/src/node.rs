//! A real node under test, with its home, its commands and its daemon.

use std::{
    fs,
    path::PathBuf,
    process::Command,
    time::{Duration, Instant},
};

use serde_json::Value;

use super::{BackgroundCommand, Engine, Outcome, Refused, binary, pause, shell_words::words};

/// How long a value or a refusal is waited for.
const PATIENCE: Duration = Duration::from_secs(60);

/// A node, whether it runs or not.
pub struct Node {
    pub name: String,
    pub home: PathBuf,
    /// Where it listens; empty for a node that only dials.
    pub listen: Vec<String>,
    /// The 24 words that `init` showed.
    pub phrase: String,
    /// Further words for `run`.
    pub run_with: Vec<String>,
    /// Variables of its daemon.
    pub environment: Vec<(String, String)>,
    /// The prefix of its daemon's command line, such as one for a network namespace.
    pub inside: Vec<String>,
    /// The program of its commands and its daemon, if that is not the one under test.
    pub program: Option<PathBuf>,
    engine: Engine,
    daemon: Option<BackgroundCommand>,
}

impl Node {
    pub(super) fn at(name: &str, home: PathBuf, listen: Vec<String>, engine: Engine) -> Self {
        Self {
            name: name.to_owned(),
            home,
            listen,
            phrase: String::new(),
            run_with: Vec::new(),
            environment: Vec::new(),
            inside: Vec::new(),
            program: None,
            engine,
            daemon: None,
        }
    }

    /// Makes its home, with the engine of its world.
    ///
    /// # Panics
    /// When `init` refuses.
    pub fn init(&mut self, options: &[&str]) {
        let mut command = self.command(&["init", "--name", &self.name, "--json"]);
        let made = Outcome::from_command(command.args(options), b"").json();
        let made = made.unwrap_or_else(|refused| panic!("no home: {refused:?}"));
        let phrase: Vec<&str> = made["phrase"]
            .as_array()
            .expect("a phrase")
            .iter()
            .filter_map(Value::as_str)
            .collect();
        self.phrase = phrase.join(" ");
        let settings = self.home.join("config.toml");
        let text = fs::read_to_string(&settings).expect("init writes it");
        let text = text.replace(
            "engine = \"sled\"",
            &format!("engine = \"{}\"", self.engine.word()),
        );
        assert!(
            text.contains(&format!("engine = \"{}\"", self.engine.word())),
            "{text}"
        );
        fs::write(&settings, text).expect("it is ours");
    }

    /// The command line of this home.
    #[must_use]
    pub fn command(&self, arguments: &[&str]) -> Command {
        let program = self.program.as_deref().unwrap_or(binary());
        let mut command = Command::new(program);
        command
            .arg("--home")
            .arg(&self.home)
            .args(arguments)
            .env("LC_ALL", "C.UTF-8")
            .env("TZ", "UTC");
        for variable in ["ALLOD_HOME", "LANG", "LANGUAGE", "RUST_LOG", "NO_COLOR"] {
            command.env_remove(variable);
        }
        command
    }

    /// Runs a line as a person would type it.
    pub fn run_text(&self, line: &str) -> Outcome {
        self.run_with_stdin(line, "")
    }

    /// The same with something on its stdin.
    pub fn run_with_stdin(&self, line: &str, stdin: &str) -> Outcome {
        let words = words(line);
        let arguments: Vec<&str> = words.iter().map(String::as_str).collect();
        let outcome = Outcome::from_command(&mut self.command(&arguments), stdin.as_bytes());

        // A test that looks for what is absent would pass on a command that does not exist.
        let is_unknown = outcome.exit == 2 && outcome.stderr.contains("\" command.");
        assert!(!is_unknown, "{line}: {}", outcome.stderr);
        outcome
    }

    /// Its JSON answer, or what refused it.
    ///
    /// # Errors
    /// When it is refused.
    pub fn try_run(&self, line: &str) -> Result<Value, Refused> {
        self.run_text(&format!("{line} --json")).json()
    }

    /// Its JSON answer.
    ///
    /// # Panics
    /// When it is refused.
    pub fn run(&self, line: &str) -> Value {
        self.try_run(line).unwrap_or_else(|refused| {
            panic!(
                "{}: {line}\n{refused:?}\n{}",
                self.name,
                self.daemon_stderr()
            )
        })
    }

    /// The items of its listing.
    ///
    /// # Panics
    /// When it is refused, or is no listing.
    pub fn items(&self, line: &str) -> Vec<Value> {
        let answer = self.run(line);
        answer["items"]
            .as_array()
            .unwrap_or_else(|| panic!("{}: {line}: no items: {answer}", self.name))
            .clone()
    }

    /// What refuses it.
    ///
    /// # Panics
    /// When nothing does.
    pub fn expect_refusal(&self, line: &str) -> Refused {
        match self.try_run(line) {
            Err(refused) => refused,
            Ok(answer) => panic!("{}: {line} was not refused: {answer}", self.name),
        }
    }

    /// The value at a path of its own.
    ///
    /// # Panics
    /// When there is none.
    pub fn get(&self, path: &str) -> Value {
        self.items(&format!("get {path}"))[0]["value"].clone()
    }

    /// The value that a peer lends, or what refuses it.
    ///
    /// # Errors
    /// When it is refused.
    pub fn read_lent(&self, path: &str, peer: &str) -> Result<Value, Refused> {
        Ok(self.try_run(&format!("get {path} --from '{peer}'"))?["items"][0]["value"].clone())
    }

    /// Waits until it reads this value of a peer's.
    ///
    /// # Panics
    /// When it does not come.
    pub fn wait_for_value(&self, path: &str, peer: &str, value: &str) {
        let began = Instant::now();
        let mut last = None;
        while began.elapsed() < PATIENCE {
            let seen = self.read_lent(path, peer);
            if matches!(&seen, Ok(seen) if seen.as_str() == Some(value)) {
                return;
            }
            last = Some(seen);
            pause(began);
        }

        panic!(
            "{}: {path} of {peer} did not become {value}; last: {last:?}",
            self.name
        );
    }

    /// Waits until it is refused a peer's value with this code.
    ///
    /// # Panics
    /// When it is not.
    pub fn wait_for_refusal(&self, path: &str, peer: &str, code: &str) -> Refused {
        let began = Instant::now();
        let mut last = None;
        while began.elapsed() < PATIENCE {
            match self.read_lent(path, peer) {
                Err(refused) if refused.code == code => return refused,
                other => last = Some(other),
            }
            pause(began);
        }

        panic!(
            "{}: {path} of {peer} was not refused with {code}; last: {last:?}",
            self.name
        );
    }

    /// The same node, listening nowhere: nobody can dial it.
    ///
    /// # Panics
    /// When it has no home yet.
    #[must_use]
    pub fn only_dialling(mut self) -> Self {
        self.listen.clear();
        let settings = self.home.join("config.toml");
        let text = fs::read_to_string(&settings).expect("init writes it");
        let lines = text.lines().map(|line| {
            if line.starts_with("listen") {
                "listen = []"
            } else {
                line
            }
        });
        fs::write(&settings, lines.collect::<Vec<_>>().join("\n")).expect("it is ours");
        self
    }

    /// The same node with its daemon running.
    #[must_use]
    pub fn started(mut self) -> Self {
        self.start();
        self
    }

    /// Starts its daemon, waits until it is ready, and returns its first output.
    ///
    /// # Panics
    /// When it does not become ready.
    pub fn start(&mut self) -> Value {
        assert!(self.daemon.is_none(), "{} runs already", self.name);
        let mut daemon = BackgroundCommand::start(&mut self.daemon_command());
        let ready = daemon.next_json();
        assert_eq!(ready["ready"], true, "{ready}");
        self.daemon = Some(daemon);
        ready
    }

    /// The command that runs its daemon.
    #[must_use]
    pub fn daemon_command(&self) -> Command {
        let mut arguments = vec!["run", "--json"];
        for address in &self.listen {
            arguments.extend(["--listen", address]);
        }

        arguments.extend(self.run_with.iter().map(String::as_str));
        let plain = self.command(&arguments);
        let mut command = match self.inside.split_first() {
            None => plain,
            Some((program, rest)) => {
                let mut command = Command::new(program);
                command
                    .args(rest)
                    .arg(plain.get_program())
                    .args(plain.get_args());
                for (name, value) in plain.get_envs() {
                    match value {
                        Some(value) => command.env(name, value),
                        None => command.env_remove(name),
                    };
                }
                command
            }
        };
        command.envs(self.environment.iter().cloned());
        command
    }

    /// Its daemon, which runs.
    ///
    /// # Panics
    /// When it does not run.
    pub fn daemon(&mut self) -> &mut BackgroundCommand {
        self.daemon.as_mut().expect("the daemon runs")
    }

    /// What its daemon wrote to stderr, if it runs.
    #[must_use]
    pub fn daemon_stderr(&self) -> String {
        self.daemon
            .as_ref()
            .map(BackgroundCommand::stderr_text)
            .unwrap_or_default()
    }

    /// The number of its daemon's process.
    ///
    /// # Panics
    /// When it does not run.
    #[must_use]
    pub fn process_id(&self) -> u32 {
        self.daemon.as_ref().expect("the daemon runs").id()
    }

    /// Ends its daemon at once, as a power cut would.
    pub fn kill(&mut self) {
        if let Some(mut daemon) = self.daemon.take() {
            daemon.kill();
        }
    }

    /// Stops its daemon as a service manager does, and gives its exit code and what it wrote to
    /// stderr.
    ///
    /// # Panics
    /// When it does not run or does not stop.
    pub fn stop(&mut self) -> (i32, String) {
        let mut daemon = self.daemon.take().expect("the daemon runs");
        daemon.signal("TERM");
        let (exit, _) = daemon.wait_for_exit();
        (exit, daemon.stderr_text())
    }

    /// Waits for a daemon that ends by itself, and gives its exit code and what it wrote to stderr.
    ///
    /// # Panics
    /// When it does not run or does not end.
    pub fn wait_for_exit(&mut self) -> (i32, String) {
        let mut daemon = self.daemon.take().expect("the daemon runs");
        let (exit, _) = daemon.wait_for_exit();
        (exit, daemon.stderr_text())
    }

    /// Kills it and starts it again.
    pub fn kill_and_restart(&mut self) {
        self.kill();
        self.start();
    }

    /// Starts a command in the background.
    pub fn spawn(&self, line: &str) -> BackgroundCommand {
        let words = words(line);
        let arguments: Vec<&str> = words.iter().map(String::as_str).collect();
        BackgroundCommand::start(&mut self.command(&arguments))
    }
}
