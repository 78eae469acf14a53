//! Tests that a node keeps nothing of its caller's, and that `stop` ends one that is frozen. Only
//! root can look into a node, or hold one still.

use std::{fs, process::Command};

use allod_harness::{BackgroundCommand, Engine, Outcome, World, binary, require_tools, until};

#[test]
fn a_started_node_keeps_nothing_of_its_callers_but_the_proxy() {
    let world = World::new(Engine::Sled);
    let ana = world.home("ana", "person");
    let stick = world.directory().join("stick");
    fs::create_dir(&stick).unwrap();

    let mut shell = Command::new("sh");
    shell
        .args(["-c", r#"exec "$0" --home ../"$1" start 7> file"#])
        .arg(binary())
        .arg(ana.home.strip_prefix(world.directory()).unwrap())
        .current_dir(&stick)
        .env("SOME_TOKEN", "canary")
        .env("HTTPS_PROXY", "http://127.0.0.1:1")
        .env("no_proxy", "example.org");
    Outcome::from_command(&mut shell, b"").expect_success();

    let process = ana.run("status")["process"].to_string();
    let read = |name: &str| fs::read_to_string(format!("/proc/{process}/{name}")).unwrap();
    let variables = read("environ");
    let arguments = read("cmdline");
    let statistics = read("stat");
    let descriptors = fs::read_dir(format!("/proc/{process}/fd")).unwrap();
    let held: Vec<_> = descriptors
        .map(|entry| entry.unwrap().path())
        .chain([format!("/proc/{process}/cwd").into()])
        .filter_map(|link| fs::read_link(link).ok())
        .collect();
    ana.run("stop");

    assert!(
        !held.iter().any(|path| path.starts_with(&stick)),
        "{held:?}"
    );
    // A path that leads through the stick would end with it.
    assert!(!arguments.contains("stick"), "{arguments}");
    assert!(!variables.contains("canary") && !variables.contains("stick"));
    assert!(variables.contains("HTTPS_PROXY=") && variables.contains("no_proxy="));
    let session_and_terminal: Vec<_> = statistics.split(' ').skip(5).take(2).collect();
    assert_eq!(session_and_terminal, [process.as_str(), "0"]);
}

#[test]
fn stop_kills_a_node_that_stays_frozen_and_only_names_an_unproved_process() {
    require_tools(&["strace"]);
    let world = World::new(Engine::Sled);
    let mut ana = world.person("ana");
    let mut ben = world.person("ben");
    ana.run("set contact/me/city=Paris");

    // Ana's node hangs at its next write to the disk, which a stop makes.
    let mut strace = Command::new("strace");
    strace
        .args(["-f", "-o", "/dev/null", "-p", &ana.process_id().to_string()])
        .args(["-e", "inject=fsync,fdatasync:signal=STOP"]);
    let tracer = BackgroundCommand::start(&mut strace);
    until("it is traced", 20, || {
        tracer.stderr_text().contains("attached")
    });

    let mut stranger = BackgroundCommand::start(Command::new("sleep").arg("600"));
    fs::write(ben.home.join("lock"), format!("{}\nallod\n", stranger.id())).unwrap();
    ben.daemon().signal("STOP");

    let mut stopping_ben = ben.spawn("stop");
    let mut stopping_ana = ana.spawn("stop");
    until("both commands have ended", 120, || {
        !stopping_ana.is_alive() && !stopping_ben.is_alive()
    });

    stopping_ana.wait_for_line("forced to stop");
    assert!(!ana.daemon().is_alive());
    assert_eq!(stopping_ben.wait_for_exit().0, 1);
    let named = format!("process {}", stranger.id());
    assert!(stopping_ben.stderr_text().contains(&named));
    assert!(stranger.is_alive() && ben.daemon().is_alive());

    ana.kill_and_restart();
    assert_eq!(ana.get("contact/me/city"), "Paris");
}
