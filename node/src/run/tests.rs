//! Tests of starting and stopping a node, with homes in all kinds of states.

use std::{collections::BTreeMap, fs, path::Path, sync::Arc, time::Duration};

use allod::runtime::daemon::network::network_config;
use allod_crypto::ProtectionKind;
use allod_data_folder::{
    RestoreOptions,
    config::{FORMAT, Settings},
    restore,
    vault_file::{self, VaultSecret},
};
use allod_handlers::pairing::routes::LastViews;
use allod_network::NetworkCommand;
use allod_protocol::{
    model::{
        id::InvitationId,
        refusal::{Code, Fact},
        relay::RelayUrl,
    },
    operations::relocation::{MoveCode, Relocate, Way},
    step::{
        command::{self, PairingStage, Status},
        store::StoreFault,
    },
};
use allod_runtime::kind::ConfiguredKind;
use serde_json::Value;
use strum::IntoEnumIterator;
use tokio::{
    sync::mpsc,
    time::{sleep, timeout},
};

use super::*;
use crate::fixtures::{Script, TestHome, call};

const PATIENCE: Duration = Duration::from_secs(20);

fn script() -> Arc<Script> {
    Arc::default()
}

async fn refused(parts: DaemonConfig) -> Failure {
    timeout(PATIENCE, Daemon::start(parts))
        .await
        .unwrap()
        .err()
        .expect("it does not start")
}

async fn stopped(daemon: Daemon) {
    let told = daemon.run_until(async { ShutdownCause::Terminated });
    assert_eq!(
        timeout(PATIENCE, told).await.unwrap(),
        Ok(ShutdownCause::Terminated)
    );
}

/// Every file of a directory, with its bytes and when it was changed.
fn files(dir: &Path) -> BTreeMap<String, (Vec<u8>, std::time::SystemTime)> {
    fs::read_dir(dir)
        .unwrap()
        .map(|entry| entry.unwrap())
        .filter(|entry| entry.file_type().unwrap().is_file())
        .map(|entry| {
            let changed = entry.metadata().unwrap().modified().unwrap();
            (
                entry.file_name().into_string().unwrap(),
                (fs::read(entry.path()).unwrap(), changed),
            )
        })
        .collect()
}

#[test]
fn hints_of_others_are_carried_where_the_settings_say_so_and_nowhere_else() {
    let mut settings = Settings::new(
        "0123abcd".to_owned(),
        "alice".to_owned(),
        ConfiguredKind::Person,
        0,
    );
    for carries in [false, true] {
        settings.carry = Some(carries);
        assert_eq!(
            network_config(&settings, Vec::new()).forwards_hints,
            carries
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_second_daemon_is_refused_with_the_process_of_the_first() {
    let home = TestHome::new(None);
    let first = home.start(&script(), None).await;
    let failure = refused(home.parts(&script(), None)).await;
    assert_eq!(
        (failure.id, failure.code),
        ("node-already-running", Code::Conflict)
    );
    assert_eq!(
        failure.facts,
        [("process", Fact::Text(std::process::id().to_string()))]
    );

    let (status, _) = call(&home.socket(), "GET", "/v1/status", serde_json::Value::Null).await;
    assert_eq!(status, 200, "the first is not disturbed");
    stopped(first).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_home_of_an_older_program_is_refused_untouched() {
    let home = TestHome::new(None);
    let settings = home.dir().join(allod_data_folder::config::FILE);
    let text = fs::read_to_string(&settings)
        .unwrap()
        .replace(&format!("format = {FORMAT}"), "format = 7");
    fs::write(&settings, text).unwrap();
    let before = files(&home.dir());
    let failure = refused(home.parts(&script(), None)).await;
    assert_eq!(failure, NodeRefusal::HomeOlder {}.into());
    assert_eq!(files(&home.dir()), before);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_home_of_a_newer_program_is_refused_untouched() {
    let home = TestHome::new(None);
    let settings = home.dir().join(allod_data_folder::config::FILE);
    let text = fs::read_to_string(&settings)
        .unwrap()
        .replace(&format!("format = {FORMAT}"), "format = 999\nfleet = true");
    fs::write(&settings, text).unwrap();
    let before = files(&home.dir());
    let failure = refused(home.parts(&script(), None)).await;
    assert_eq!(failure, NodeRefusal::HomeNewer { version: 999 }.into());
    assert_eq!(files(&home.dir()), before);
    assert_eq!(
        fs::read_dir(home.dir().join(init::STORE)).unwrap().count(),
        0
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_home_and_half_a_home_are_told_apart() {
    let home = TestHome::new(None);
    let mut parts = home.parts(&script(), None);
    parts.home = home.dir().join("elsewhere");
    let failure = refused(parts).await;
    assert_eq!((failure.id, failure.code.exit_code()), ("node-no-home", 4));
    fs::write(home.dir().join("unfinished"), "").unwrap();
    assert_eq!(
        refused(home.parts(&script(), None)).await.id,
        "node-home-half-made"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_home_that_others_may_enter_is_refused() {
    use std::os::unix::fs::PermissionsExt;
    let home = TestHome::new(None);
    fs::set_permissions(home.dir(), fs::Permissions::from_mode(0o755)).unwrap();
    assert_eq!(
        refused(home.parts(&script(), None)).await.id,
        "node-home-open-to-others"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_passphrase_is_needed_and_must_be_right() {
    let home = TestHome::new(Some("open sesame"));
    let failure = refused(home.parts(&script(), None)).await;
    assert_eq!(
        (failure.id, failure.code.exit_code()),
        ("node-no-passphrase", 6)
    );
    let failure = refused(home.parts(&script(), Some("open barley"))).await;
    assert_eq!(
        (failure.id, failure.code.exit_code()),
        ("node-wrong-passphrase", 6)
    );
    stopped(home.start(&script(), Some("open sesame\n")).await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_a_killed_daemon_left_behind_is_no_hindrance() {
    let home = TestHome::new(None);
    stopped(home.start(&script(), None).await).await;
    // A killed process leaves its socket and its lock file behind.
    drop(std::os::unix::net::UnixListener::bind(home.socket()).unwrap());
    fs::write(home.dir().join("lock"), "1\n").unwrap();
    fs::write(home.dir().join("vault.new"), "half a vault").unwrap();
    assert!(home.socket().exists());

    let daemon = home.start(&script(), None).await;
    assert_eq!(
        call(&home.socket(), "GET", "/v1/status", serde_json::Value::Null)
            .await
            .0,
        200
    );
    stopped(daemon).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restarted_node_listens_where_it_did() {
    let home = TestHome::new(None);
    let first = home.start(&script(), None).await;
    let addresses = first.node().bound_addresses();
    assert_eq!(addresses.len(), 1);
    stopped(first).await;
    let second = home.start(&script(), None).await;
    assert_eq!(second.node().bound_addresses(), addresses);
    stopped(second).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn settings_that_name_another_engine_are_told_from_damage() {
    let home = TestHome::new(None);
    stopped(home.start(&script(), None).await).await;
    let file = home.dir().join(allod_data_folder::config::FILE);
    let settings = fs::read_to_string(&file).unwrap();
    let found = allod_store::EngineName::default();
    fs::write(
        &file,
        settings.replace(found.as_str(), found.other().as_str()),
    )
    .unwrap();
    let failure = refused(home.parts(&script(), None)).await;
    assert_eq!(
        (failure.id, failure.code.exit_code()),
        ("node-other-store", 2)
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_nobody_opens_waits_locked_and_goes_on_when_somebody_does() {
    let home = TestHome::new(Some("open sesame"));
    let locked = || DaemonConfig {
        locked: true,
        passphrase: Passphrase::Sources(PassphraseSources {
            file: None,
            prompt: None,
        }),
        ..home.parts(&script(), None)
    };
    let key = || VaultSecret::Passphrase("open sesame".to_owned().into());

    // This also holds at the first start, when there is no store yet.
    for _ in 0..2 {
        let daemon = Daemon::start(locked()).await.unwrap();
        let is_locked = async || daemon.node().engine.store_state().await.unwrap().locked;
        assert!(is_locked().await);
        daemon.node().unlock(key()).await.unwrap();
        assert!(!is_locked().await);
        stopped(daemon).await;
    }

    // A lost store must not be mistaken for one that never existed.
    fs::remove_dir_all(home.dir().join(init::STORE)).unwrap();
    let daemon = Daemon::start(locked()).await.unwrap();
    assert_eq!(
        daemon.node().unlock(key()).await.unwrap_err().id,
        "node-store-damaged"
    );
    stopped(daemon).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_store_that_is_gone_is_damage_and_not_a_new_store() {
    let home = TestHome::new(None);
    stopped(home.start(&script(), None).await).await;
    fs::remove_dir_all(home.dir().join(init::STORE)).unwrap();
    let failure = refused(home.parts(&script(), None)).await;
    assert_eq!(
        (failure.id, failure.code.exit_code()),
        ("node-store-damaged", 7)
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_first_start_that_could_make_no_store_costs_nothing() {
    let home = TestHome::new(None);
    let store = home.dir().join(init::STORE);
    fs::remove_dir(&store).unwrap();
    fs::write(&store, "").unwrap();
    assert_eq!(
        refused(home.parts(&script(), None)).await.id,
        "node-store-io"
    );
    fs::remove_file(&store).unwrap();
    stopped(home.start(&script(), None).await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whoever_hears_that_a_node_has_stopped_finds_its_store_closed() {
    let home = TestHome::new(None);
    let daemon = home.start(&script(), None).await;
    daemon.node().engine.stop().await;
    assert!(allod_store::was_closed_cleanly(
        &home.dir().join(init::STORE)
    ));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_stops_says_goodbye_to_its_peers() {
    let home = TestHome::new(None);
    let mut daemon = home.start(&script(), None).await;
    let (network, mut told) = mpsc::channel(1);
    daemon.network = network;
    let goodbye = async {
        let Some(NetworkCommand::Shutdown { done }) = told.recv().await else {
            panic!("it left without a word")
        };
        done.send(()).unwrap();
    };
    tokio::join!(stopped(daemon), goodbye);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vault_that_is_gone_or_damaged_is_said_to_be() {
    let home = TestHome::new(None);
    let vault = home.dir().join(vault_file::FILE);
    let mut bytes = fs::read(&vault).unwrap();
    let middle = bytes.len() / 2;
    bytes[middle] ^= 1;
    fs::write(&vault, bytes).unwrap();
    assert_eq!(
        refused(home.parts(&script(), None)).await.id,
        "node-vault-damaged"
    );

    fs::write(
        &vault,
        vec![0; usize::try_from(allod_runtime::limits::VAULT_MAX_BYTES).unwrap() + 1],
    )
    .unwrap();
    assert_eq!(
        refused(home.parts(&script(), None)).await.id,
        "node-vault-damaged"
    );

    fs::remove_file(&vault).unwrap();
    let failure = refused(home.parts(&script(), None)).await;
    assert_eq!((failure.id, failure.code.exit_code()), ("node-no-vault", 7));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_address_that_is_none_is_refused() {
    let home = TestHome::new(None);
    let mut parts = home.parts(&script(), None);
    parts.listen = vec!["127.0.0.1:80".to_owned()];
    let failure = refused(parts).await;
    assert_eq!(
        (failure.id, failure.code.exit_code()),
        ("node-bad-listen", 2)
    );
    stopped(home.start(&script(), None).await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_first_line_says_where_the_node_is() {
    let home = TestHome::new(None);
    let daemon = home.start(&script(), None).await;
    let mut out = Vec::new();
    print_ready(&daemon, true, Lang::English, &mut out).unwrap();
    let line: serde_json::Value = serde_json::from_slice(&out).unwrap();
    assert_eq!(line["ready"], true);
    assert_eq!(line["socket"], home.socket().display().to_string());
    assert_eq!(line["listen"].as_array().unwrap().len(), 1);
    assert_eq!(out.iter().filter(|byte| **byte == b'\n').count(), 1);
    stopped(daemon).await;
}

#[test]
fn the_catalogues_cover_what_the_node_and_its_doctor_say() {
    use allod_messages::{Lang, Messages};
    for lang in Lang::iter() {
        let messages = Messages::of(lang);
        let sources = concat!(
            include_str!("../../core/daemon/src/doctor.rs"),
            include_str!("../../core/data-folder/src/doctor.rs")
        );
        let checks = sources
            .split('"')
            .filter(|text| text.starts_with("doctor-"));
        let concerns = [
            "clock-ahead",
            "clock-behind",
            "false-claim",
            "old-keys",
            "older",
            "newer",
            "over-quota",
        ];
        let concerns = concerns.map(|concern| format!("concern-{concern}"));

        let ids = NodeRefusal::CASES
            .iter()
            .map(|case| case.0)
            .chain(checks)
            .map(str::to_owned)
            .chain(concerns);
        let missing: Vec<_> = ids.filter(|id| !messages.has(id)).collect();
        assert!(missing.is_empty(), "{lang:?}: {missing:?}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_backup_that_finds_no_room_is_refused_and_the_node_goes_on() {
    let home = TestHome::new(None);
    let daemon = home.start(&script(), None).await;
    let full = fs::File::options().write(true).open("/dev/full").unwrap();
    let settings = daemon.node().settings.clone();
    let failure = daemon
        .node()
        .engine
        .backup(full, settings)
        .await
        .unwrap_err();
    assert_eq!(
        (failure.id, failure.code),
        ("node-backup-no-room", Code::Failed)
    );

    let made = daemon.node().backup().await.unwrap();
    assert_eq!(made.file.metadata().unwrap().len(), made.size_bytes);
    let names = || {
        fs::read_dir(home.dir())
            .unwrap()
            .map(|entry| entry.unwrap().file_name())
            .collect::<Vec<_>>()
    };
    let with_it_open = names();
    drop(made);
    assert_eq!(names(), with_it_open, "it has no name");

    daemon.node().lock().await.unwrap();
    assert_eq!(daemon.node().backup().await.unwrap_err().code, Code::Locked);
    stopped(daemon).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_whose_store_is_gone_from_its_place_stops() {
    let home = TestHome::new(None);
    let daemon = home.start(&script(), None).await;
    let store = home.dir().join(init::STORE);
    let away = home.dir().join("away");
    fs::rename(&store, &away).unwrap();
    let failure = timeout(PATIENCE, daemon.run_until(std::future::pending()))
        .await
        .unwrap()
        .unwrap_err();
    assert_eq!(
        (failure.id, failure.code.exit_code()),
        ("node-home-moved", 1)
    );

    // The shutdown must not have recreated the store.
    assert!(!store.exists());
    fs::rename(&away, &store).unwrap();
    stopped(home.start(&script(), None).await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vault_that_was_removed_under_a_running_node_comes_back() {
    let home = TestHome::new(Some("open sesame"));
    let daemon = home.start(&script(), Some("open sesame")).await;
    let vault = home.dir().join(vault_file::FILE);
    let before = fs::read(&vault).unwrap();
    daemon.node().lock().await.unwrap();
    fs::remove_file(&vault).unwrap();
    let back = async {
        while !vault.exists() {
            tokio::task::yield_now().await;
        }
        ShutdownCause::Terminated
    };
    assert_eq!(
        timeout(PATIENCE, daemon.run_until(back)).await.unwrap(),
        Ok(ShutdownCause::Terminated)
    );
    assert_eq!(fs::read(&vault).unwrap(), before);
    stopped(home.start(&script(), Some("open sesame")).await).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_that_cannot_write_its_last_words_does_not_say_that_all_is_well() {
    for asked in [true, false] {
        let home = TestHome::new(None);
        let script = script();
        let daemon = home.start(&script, None).await;
        *script.closing.lock().unwrap() = Some(StoreFault::Full);
        let told = async {
            if asked {
                std::future::pending().await
            } else {
                ShutdownCause::Terminated
            }
        };
        let socket = home.socket();

        let stop = async {
            if asked {
                call(&socket, "POST", "/v1/stop", serde_json::json!({})).await
            } else {
                (0, Default::default())
            }
        };
        let (ended, (status, said)) = timeout(PATIENCE, async {
            tokio::join!(daemon.run_until(told), stop)
        })
        .await
        .unwrap();
        assert_eq!(ended.unwrap_err().id, "node-stopped-full");

        if asked {
            assert!(
                status != 200 && said["error"]["id"] == "node-stopped-full",
                "{status} {said}"
            );
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_passphrase_does_not_come_back_when_a_node_is_unlocked_while_it_is_changed() {
    let home = TestHome::new(Some("the first one"));
    let daemon = home.start(&script(), Some("the first one")).await;
    let node = daemon.node();
    node.lock().await.unwrap();
    let typed = |text: &str| VaultSecret::Passphrase(text.to_owned().into());

    // A phrase opens the vault at once, and a passphrase takes a while. Without the mutex the
    // engine would get the old vault.
    let phrase = VaultSecret::Phrase(home.phrase.clone().into());
    let changing = node.change_passphrase(phrase, Some("the second one".to_owned().into()));
    let (changed, _) = tokio::join!(changing, node.unlock(typed("the first one")));
    changed.unwrap();
    node.unlock(typed("the second one")).await.unwrap();
    let path = "contact/me/city"
        .parse()
        .map(allod_protocol::model::path::Path::Field)
        .unwrap();
    node.engine.run(command::Remove { path }).await.unwrap();

    // The vault is replaced by now.
    node.engine.run(command::Status {}).await.unwrap();
    assert_eq!(
        node.vault_file
            .unlock(&typed("the first one"))
            .err()
            .unwrap()
            .id,
        "node-wrong-passphrase"
    );
    node.vault_file.unlock(&typed("the second one")).unwrap();
    stopped(daemon).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_change_of_the_passphrase_comes_to_its_end_also_if_its_caller_hangs_up() {
    let home = TestHome::new(None);
    let daemon = home.start(&script(), None).await;
    let node = daemon.node();
    node.lock().await.unwrap();
    let new = Some("the second one".to_owned().into());
    let changing = node.run_to_completion(|node| async move {
        node.change_passphrase(VaultSecret::None, new).await
    });
    assert!(
        timeout(Duration::ZERO, changing).await.is_err(),
        "it takes a while"
    );

    let changed = async {
        while node.vault_file.read().unwrap().protection() == ProtectionKind::None {
            sleep(Duration::from_millis(10)).await;
        }
    };
    timeout(PATIENCE, changed).await.expect(
        "else what is left of it could replace the vault of an engine that was opened since",
    );
    node.unlock(VaultSecret::Passphrase("the second one".to_owned().into()))
        .await
        .unwrap();
    stopped(daemon).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_restored_home_is_the_one_that_was_backed_up_and_misses_its_store() {
    let home = TestHome::new(None);
    let settings = home.dir().join(allod_data_folder::config::FILE);
    fs::write(
        &settings,
        fs::read_to_string(&settings)
            .unwrap()
            .replace("# carry =", "carry ="),
    )
    .unwrap();
    let daemon = home.start(&script(), None).await;
    let made = daemon.node().backup().await.unwrap();
    stopped(daemon).await;
    let other = home.dir().with_file_name("restored");

    let options = RestoreOptions {
        home: other.clone(),
        engine: allod_store::EngineName::default(),
        path: "backup".to_owned(),
        folder: None,
        phrase: home.phrase.clone().into(),
        passphrase: None,
    };
    let restored = restore(restore::read_backup(made.file, "backup").unwrap(), options)
        .unwrap()
        .about;
    assert_eq!(restored.name, "alice");
    assert!(
        Settings::load(&other).unwrap().forwards_hints(),
        "what its owner said of hints is forgotten"
    );

    fs::remove_dir_all(other.join(init::STORE)).unwrap();
    let mut parts = home.parts(&script(), None);
    parts.home = other;
    assert_eq!(refused(parts).await.id, "node-store-damaged");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nothing_is_restored_under_a_passphrase_that_is_none() {
    let home = TestHome::new(None);
    let daemon = home.start(&script(), None).await;
    let made = daemon.node().backup().await.unwrap();
    stopped(daemon).await;
    let other = home.dir().with_file_name("restored");
    let options = RestoreOptions {
        home: other.clone(),
        engine: allod_store::EngineName::default(),
        path: "backup".to_owned(),
        folder: None,
        phrase: home.phrase.clone().into(),
        passphrase: Some(String::new().into()),
    };
    let refused = restore(restore::read_backup(made.file, "backup").unwrap(), options).unwrap_err();
    assert_eq!(refused.id, "node-bad-passphrase");
    assert!(!other.exists());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn doctor_names_a_log_in_which_something_is_missing() {
    let home = TestHome::new(None);
    let script = Arc::<Script>::default();
    let _daemon = home.start(&script, None).await;
    let logs = async || {
        let report = call(&home.socket(), "GET", "/v1/doctor", Value::Null)
            .await
            .1;
        report["checks"]
            .as_array()
            .unwrap()
            .iter()
            .find(|check| check["name"] == "logs")
            .unwrap()
            .clone()
    };
    assert_eq!(logs().await["ok"], true);

    *script.gap.lock().unwrap() = Some("a gap");
    let check = logs().await;
    assert!(
        check["ok"] == false && check["id"] == "doctor-logs-gaps",
        "{check}"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_locked_node_forgets_the_words_that_it_showed() {
    let home = TestHome::new(None);
    let daemon = home.start(&script(), None).await;
    let shown = daemon.api().state::<LastViews>();
    let id = InvitationId::from_bytes([1; 16]);
    let mut view = shown.last(id, PairingStage::Comparing);
    view.words = vec!["abaca".to_owned()];
    shown.remember(id, &view);

    daemon.client().call(allod_api::Lock::new()).await.unwrap();
    assert!(shown.last(id, PairingStage::Comparing).words.is_empty());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_retired_home_looks_locked_to_background_work_and_not_to_its_owner() {
    let home = TestHome::new(None);
    let config = DaemonConfig {
        make_opener: Box::new(allod_daemon::engine::make_opener),
        ..home.parts(&Default::default(), None)
    };
    let daemon = Daemon::start(config).await.unwrap();
    let node = Arc::clone(daemon.node());
    let api = allod_daemon::build_api(
        node,
        allod_runtime::computer::COMPUTER,
        Vec::new(),
        Default::default(),
    );

    let relay = RelayUrl::parse("http://127.0.0.1:1").unwrap();
    let begin = Relocate::Begin {
        way: Way::Relay(MoveCode::random(relay, &mut allod_platform::rng())),
        has_words: true,
    };
    api.run(begin).await.unwrap();
    daemon.node().restart_engine().await.unwrap();

    assert_eq!(api.run(Status {}).await.unwrap_err().code, Code::Locked);
    assert!(api.attended().run(Status {}).await.is_ok());
}
