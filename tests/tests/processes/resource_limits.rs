//! Tests of a node under limits on file size and open files, with closed output, and with signals
//! during its start.

use std::{
    fs::{self, File},
    os::unix::net::UnixStream,
    process::{Command, Stdio},
};

use allod_harness::{
    BackgroundCommand, Engine, Outcome, World, on_both_engines,
    terminal::{at_terminal, in_shell, shell},
    until,
};

use super::home::sealed_home;

on_both_engines![a_node_that_may_write_no_larger_file_says_so_and_loses_nothing];

/// A command prefix that runs this shell line before the daemon.
fn after(line: &str) -> Vec<String> {
    ["sh", "-c", &format!("{line}; exec \"$0\" \"$@\"")]
        .map(str::to_owned)
        .to_vec()
}

/// A command prefix that resets signals, which tests started in the background would inherit as
/// ignored.
fn heeding_signals() -> Vec<String> {
    ["env", "--default-signal=HUP,INT,TERM"]
        .map(str::to_owned)
        .to_vec()
}

fn a_node_that_may_write_no_larger_file_says_so_and_loses_nothing(engine: Engine) {
    let world = World::new(engine);
    let mut alice = world.home("alice", "person");
    // Blocks of 512 bytes: the size of a store with nothing in it, and some records more.
    alice.inside = after("ulimit -f 4000");
    alice.start();
    let text = "x".repeat(60_000);
    let file = world.directory().join("text");
    fs::write(&file, &text).unwrap();
    let mut kept = 0;
    let refused = loop {
        match alice.try_run(&format!("set note/{kept}/text:text=@{}", file.display())) {
            Ok(_) => kept += 1,
            Err(refused) => break refused,
        }
        assert!(kept < 200, "the limit was never met");
    };

    // sled also writes in the background, so the node may end while a request is still being sent.
    let says = ["couldn’t write", "stopped", "was lost"];
    assert!(
        says.iter().any(|words| refused.message.contains(words)),
        "{refused:?}"
    );

    let (exit, said) = alice.wait_for_exit();
    assert_eq!(exit, 1, "{said}");
    assert!(said.contains("couldn’t be read or written"), "{said}");

    alice.inside.clear();
    alice.start();
    for each in 0..kept {
        assert_eq!(alice.get(&format!("note/{each}/text")), text.as_str());
    }
}

#[test]
fn a_home_whose_phrase_nobody_saw_is_none() {
    let world = World::new(Engine::Sled);
    let mut alice = world.uninitialised_node("alice");
    let full = || File::options().write(true).open("/dev/full").unwrap();
    let nobody = || {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        writer
    };
    for (case, output) in [
        ("full", Stdio::from(full())),
        ("nobody", Stdio::from(nobody())),
    ] {
        let ended = alice
            .command(&["init", "--name", "alice", "--no-passphrase"])
            .stdout(output)
            .stderr(Stdio::piped())
            .output()
            .unwrap();
        let said = String::from_utf8_lossy(&ended.stderr);
        assert_eq!(ended.status.code(), Some(1), "{case}: {said}");
        assert!(
            said.starts_with("Your 24 words couldn’t be shown"),
            "{case}: {said}"
        );

        let refused = Outcome::from_command(&mut alice.daemon_command(), b"");
        assert!(
            refused.exit == 1 && refused.stderr.contains("was interrupted"),
            "{case}: {refused}"
        );
    }

    alice.init(&["--no-passphrase"]);
    alice.start();
    assert_eq!(alice.phrase.split(' ').count(), 24);
}

#[test]
fn a_node_that_may_open_too_few_files_does_not_start_and_one_with_few_is_answered() {
    let world = World::new(Engine::Sled);
    let mut alice = world.home("alice", "person");
    alice.inside = after("ulimit -n 48");
    let refused = Outcome::from_command(&mut alice.daemon_command(), b"")
        .json()
        .unwrap_err();
    assert_eq!((refused.exit, refused.code.as_str()), (1, "failed"));
    assert!(
        refused.message.contains("only have 48 files"),
        "{refused:?}"
    );

    // It asks for more where it may have more.
    alice.inside = after("ulimit -S -n 48");
    alice.start();
    let limits = fs::read_to_string(format!("/proc/{}/limits", alice.process_id())).unwrap();
    let line = limits
        .lines()
        .find(|line| line.starts_with("Max open files"))
        .unwrap();
    let allowed: u64 = line.split_whitespace().nth(3).unwrap().parse().unwrap();
    assert!(allowed >= 64, "{line}");
    alice.kill();

    // Silent clients take all the files that it may open. It answers again when they are gone.
    alice.inside = after("ulimit -n 64");
    alice.start();
    let socket = alice.home.join("control.sock");
    let crowd: Vec<_> = (0..100)
        .map(|_| UnixStream::connect(&socket).unwrap())
        .collect();
    until("it met the limit", 20, || {
        alice.daemon_stderr().contains("could not be let in")
    });
    drop(crowd);
    for _ in 0..20 {
        alice.run("status");
    }
    let told = alice.daemon_stderr().matches("could not be let in").count();
    assert_eq!(told, 1, "it says that once a minute");
}

#[test]
fn a_node_that_is_still_starting_ends_when_it_is_told_to() {
    let world = World::new(Engine::Sled);
    let (mut alice, _) = sealed_home(&world);
    // Nobody ever writes into this one.
    let pipe = world.directory().join("never");
    assert!(
        Command::new("mkfifo")
            .arg(&pipe)
            .status()
            .unwrap()
            .success()
    );

    alice.run_with = vec!["--passphrase-file".to_owned(), pipe.display().to_string()];
    alice.inside = heeding_signals();
    for (signal, expected) in [("TERM", 143), ("INT", 130), ("HUP", 129)] {
        let mut daemon = BackgroundCommand::start(&mut alice.daemon_command());
        let _waited_for = File::options().write(true).open(&pipe).unwrap();
        daemon.signal(signal);
        assert_eq!(
            daemon.wait_for_exit().0,
            expected,
            "{signal}: {}",
            daemon.stderr_text()
        );
    }
}

#[test]
fn a_picture_that_never_comes_can_be_given_up_and_one_without_end_is_refused() {
    let world = World::new(Engine::Sled);
    let alice = world.home("alice", "person");
    let pipe = world.directory().join("never");
    assert!(
        Command::new("mkfifo")
            .arg(&pipe)
            .status()
            .unwrap()
            .success()
    );

    let mut accepting = alice.spawn(&format!("peer accept --yes --image {}", pipe.display()));
    let _waited_for = File::options().write(true).open(&pipe).unwrap();
    accepting.signal("INT");
    assert_eq!(
        accepting.wait_for_exit().0,
        130,
        "{}",
        accepting.stderr_text()
    );
    assert_eq!(
        alice
            .expect_refusal("peer accept --yes --image /dev/zero")
            .code,
        "too_large"
    );
}

#[test]
fn a_node_that_shall_outlive_its_terminal_does() {
    let world = World::new(Engine::Sled);
    let mut alice = world.home("alice", "person");
    alice.inside = after("trap '' HUP");
    alice.start();
    alice.daemon().signal("HUP");
    alice.run("status");
    assert_eq!(alice.stop().0, 0);

    alice.inside = heeding_signals();
    alice.start();
    alice.daemon().signal("HUP");
    assert_eq!(alice.wait_for_exit().0, 0);
}

#[test]
fn ctrl_c_where_a_passphrase_is_asked_for_ends_the_start_and_nothing_is_wrong_with_the_terminal() {
    let world = World::new(Engine::Sled);
    let (alice, _) = sealed_home(&world);
    let mut run = at_terminal(&alice, "run");
    run.prompt("assphrase");

    // Until the terminal changes its mode, the key is a signal that does not reach the node, so it
    // is typed repeatedly.
    until("it ends", 40, || {
        let goes_on = run.is_alive();
        if goes_on {
            run.type_in("\u{3}");
            std::thread::sleep(std::time::Duration::from_millis(200));
        }
        !goes_on
    });
    assert_eq!(run.wait_for_exit().0, 130, "{}", run.stderr_text());
}

#[test]
fn sigterm_where_a_passphrase_is_asked_for_leaves_the_terminal_as_it_was() {
    let world = World::new(Engine::Sled);
    let (alice, _) = sealed_home(&world);
    let bob = world.uninitialised_node("bob");
    let elsewhere = World::new(Engine::Sled);
    let (mut locked, _) = sealed_home(&elsewhere);
    locked.start();
    locked.run("lock");
    for (node, line) in [
        (&alice, "run"),
        (&alice, "passphrase"),
        (&bob, "init --name Bob"),
        (&locked, "unlock"),
    ] {
        let command = format!(
            "sh -c 'echo process $$; exec \"$@\"' sh {}",
            in_shell(node, line)
        );
        let mut asking = shell(&format!("tty; {command}; echo ended: $?; stty -a"));
        let terminal = asking.wait_for_line("/dev/");
        let process = asking.wait_for_line("process ");
        asking.prompt("assphrase");
        until("what is typed is not seen", 20, || {
            let modes = Command::new("stty")
                .args(["-F", &terminal, "-a"])
                .output()
                .unwrap();
            String::from_utf8_lossy(&modes.stdout)
                .split_whitespace()
                .any(|mode| mode == "-echo")
        });
        let process = process.split_whitespace().last().unwrap();
        let limits = fs::read_to_string(format!("/proc/{process}/limits")).unwrap();
        let core = limits
            .lines()
            .find(|line| line.starts_with("Max core file size"))
            .unwrap();
        assert_eq!(
            core.split_whitespace().nth(5),
            Some("0"),
            "{line}: the passphrase would be in a core"
        );
        assert!(
            Command::new("kill")
                .args(["-TERM", process])
                .status()
                .unwrap()
                .success()
        );

        asking.prompt("ended: 143");
        let said = asking.wait_for_exit().1.join("\n");
        for mode in ["echo", "icanon", "isig"] {
            assert!(
                said.split_whitespace().any(|word| word == mode),
                "{line}: {mode} is off: {said}"
            );
        }
    }
}
