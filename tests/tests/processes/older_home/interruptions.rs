//! A first start that is killed, or that finds the disk full, loses nothing.
//!
//! Each attempt begins with a new copy of the archive.

use std::{
    fs::{self, File},
    io::Write,
    path::PathBuf,
    process::Command,
    thread,
    time::Instant,
};

use allod_harness::{BackgroundCommand, Node, Outcome, require_tools};

use super::archive::Archive;

/// The system calls that make a step of an upgrade visible or durable, as `strace` selects them.
const STEPS: [&str; 4] = ["/^rename", "/^(unlink|rmdir)", "fsync", "fdatasync"];
/// Removing a folder makes one call for each file, and more kills there would show nothing new.
const KILLS_MAX_PER_STEP: u32 = 12;
const TIMED_KILLS: u32 = 8;
/// From nothing to more than a second copy of the store needs.
const FREE_KIBIBYTES: [u64; 6] = [0, 16, 128, 400, 1_000, 4_000];

for_archives!(she_is_killed: sled_085e5124, redb_5cbe43c3);
for_archives!(the_shop_is_killed: redb_085e5124, postgres_085e5124);
for_archives!(the_relay_is_killed: sled_5cbe43c3);
for_archives!(her_disk_is_full: sled_085e5124, redb_085e5124);
for_archives!(the_relays_disk_is_full: sled_085e5124);

fn she_is_killed(name: &str) {
    kill_at_many_moments(name, "alice");
}

fn the_shop_is_killed(name: &str) {
    kill_at_many_moments(name, "shop");
}

fn the_relay_is_killed(name: &str) {
    kill_at_many_moments(name, "relay");
}

fn her_disk_is_full(name: &str) {
    start_on_full_disks(name, "alice");
}

fn the_relays_disk_is_full(name: &str) {
    start_on_full_disks(name, "relay");
}

fn kill_at_many_moments(name: &str, home: &str) {
    require_tools(&["strace"]);
    for step in STEPS {
        for count in 1..=KILLS_MAX_PER_STEP {
            println!("killed at call {count} of {step}");
            let mut was_ready = false;
            assert_nothing_is_lost(name, home, |command| {
                let mut traced = BackgroundCommand::start(&mut killed_at(&command, step, count));
                was_ready = traced.first_line().is_some();
            });
            if was_ready {
                break;
            }
        }
    }

    // These kills land between the steps, and inside a transaction of PostgreSQL.
    let mut whole_start = None;
    assert_nothing_is_lost(name, home, |mut command| {
        let began = Instant::now();
        BackgroundCommand::start(&mut command).next_json();
        whole_start = Some(began.elapsed());
    });
    for moment in 1..=TIMED_KILLS {
        let delay = whole_start.unwrap() * moment / TIMED_KILLS;
        println!("killed after {delay:?}");
        assert_nothing_is_lost(name, home, |mut command| {
            let mut starting = BackgroundCommand::start(&mut command);
            thread::sleep(delay);
            starting.kill();
        });
    }
}

/// The same command, which gets SIGKILL when one of its threads begins such a call for the
/// `count`th time.
fn killed_at(command: &Command, calls: &str, count: u32) -> Command {
    let mut traced = Command::new("strace");
    // With `-D` the program stays the test's own child.
    traced
        .args(["-D", "-f", "-o", "/dev/null"])
        .arg(format!("--trace={calls}"))
        .arg(format!("--inject={calls}:signal=KILL:when={count}"))
        .arg(command.get_program())
        .args(command.get_args());
    for (variable, value) in command.get_envs() {
        match value {
            Some(value) => traced.env(variable, value),
            None => traced.env_remove(variable),
        };
    }
    traced
}

/// Gives `interrupt` the command of a first start, and then checks the next start.
fn assert_nothing_is_lost(name: &str, home: &str, interrupt: impl FnOnce(Command)) {
    let archive = Archive::open(name);
    let mut node = archive.node(home);
    interrupt(start_command(&archive, &node));
    assert_is_whole(&archive, &mut node);
}

fn start_on_full_disks(name: &str, home: &str) {
    for free_kibibytes in FREE_KIBIBYTES {
        println!("{free_kibibytes} KiB are free");
        let archive = Archive::open(name);
        let disk = SmallDisk::mount(archive.file("disk"));
        let mut node = archive.node(home);
        run(Command::new("mv").arg(&node.home).arg(&disk.0));
        node.home = disk.0.join(home);

        disk.fill_but_for(free_kibibytes << 10);
        let mut starting = BackgroundCommand::start(&mut start_command(&archive, &node));
        if starting.first_line().is_none() {
            let (exit, _) = starting.wait_for_exit();
            assert_eq!(exit, 1, "{}", starting.stderr_text());
        }
        starting.kill();

        disk.free();
        assert_is_whole(&archive, &mut node);
    }
}

fn start_command(archive: &Archive, node: &Node) -> Command {
    if node.name == "relay" {
        archive.relay_command(node)
    } else {
        node.daemon_command()
    }
}

fn assert_is_whole(archive: &Archive, node: &mut Node) {
    if node.name == "relay" {
        let _relay = archive.start_relay(node);
        let shop = archive.node("shop").started();
        shop.wait_for_refusal("contact/me/phone", "alice", "revoked");
        let source = format!("--relay {}", archive.text("/relay"));
        archive.restore(&archive.node("alice"), &source);
    } else {
        archive.assert_opens_whole(node);
    }
}

fn run(command: &mut Command) {
    Outcome::from_command(command, b"").expect_success();
}

/// A small file system that is unmounted on drop. It needs root.
struct SmallDisk(PathBuf);

impl SmallDisk {
    fn mount(place: PathBuf) -> Self {
        require_tools(&["mount"]);
        fs::create_dir(&place).unwrap();
        // A relay takes nothing new with less than 64 MiB free.
        let options = ["-t", "tmpfs", "-o", "size=96m,mode=700", "tmpfs"];
        run(Command::new("mount").args(options).arg(&place));
        Self(place)
    }

    fn fill_but_for(&self, free_bytes: u64) {
        let mut other = File::create(self.0.join("other")).unwrap();
        while other.write_all(&[1; 4_096]).is_ok() {}
        let size_bytes = other.metadata().unwrap().len();
        other.set_len(size_bytes - free_bytes).unwrap();
    }

    fn free(&self) {
        fs::remove_file(self.0.join("other")).unwrap();
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        drop(Command::new("umount").arg("-l").arg(&self.0).status());
    }
}
