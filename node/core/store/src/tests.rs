//! Tests of the store engines, and the helpers that they share.

mod conformance;
mod damage;
mod durability;
mod postgres;
mod unclean_shutdown;

use std::{
    fs,
    path::Path,
    process::{Command, Output, Stdio},
    sync::mpsc,
    thread,
    time::Duration,
};

use allod_protocol::step::store::{Batch, Store, StoreFault};
use tempfile::TempDir;

use crate::{
    EngineName, IfMissing, MemoryStore, open, postgres::PostgresStore, take_while_prefixed,
    was_closed_cleanly,
};

const ON_DISK: [EngineName; 2] = [EngineName::Sled, EngineName::Redb];
/// The variable that marks a test as a child process, and names its directory.
const CHILD_DIR: &str = "ALLOD_STORE_TEST_CHILD_DIR";
const CHILD_ENGINE: &str = "ALLOD_STORE_TEST_CHILD_ENGINE";
/// A child that takes longer than this is assumed to hang. Under Wine, the longest needs three to
/// six minutes.
const CHILD_TIME: Duration = Duration::from_secs(1_200);

/// A store under test, in a directory of its own.
struct Subject {
    engine: Option<EngineName>,
    dir: TempDir,
    /// For PostgreSQL: its database, and the bytes of its cache.
    database: Option<(postgres::Site, usize)>,
    store: Option<Box<dyn Store>>,
}

impl Subject {
    fn new(engine: Option<EngineName>) -> Self {
        let dir = tempfile::tempdir().unwrap();
        let store: Box<dyn Store> = match engine {
            Some(engine) => open(engine, dir.path(), IfMissing::Create).unwrap(),
            None => Box::new(MemoryStore::new()),
        };
        Self {
            engine,
            dir,
            database: None,
            store: Some(store),
        }
    }

    fn on_postgres(cache_bytes: usize) -> Self {
        let database = Some((postgres::Site::new(), cache_bytes));
        let mut subject = Self {
            engine: None,
            dir: tempfile::tempdir().unwrap(),
            database,
            store: None,
        };
        subject.reopen();
        subject
    }

    fn store(&mut self) -> &mut dyn Store {
        self.store.as_mut().unwrap().as_mut()
    }

    fn commit(&mut self, batch: &Batch) {
        self.store().commit(batch).unwrap();
    }

    /// Closes and reopens the store, unless it is in memory. On PostgreSQL another home takes over.
    fn reopen(&mut self) {
        if let Some((site, cache_bytes)) = &self.database {
            self.store = Some(Box::new(PostgresStore::with_cache(
                site.writer(),
                *cache_bytes,
            )));
        } else if let Some(engine) = self.engine {
            drop(self.store.take());
            self.store = Some(open(engine, self.dir.path(), IfMissing::Fail).unwrap());
        }
    }
}

impl Drop for Subject {
    fn drop(&mut self) {
        drop(self.store.take());
        if self.engine == Some(EngineName::Sled) && !thread::panicking() {
            assert_no_blobs(self.dir.path());
        }
    }
}

fn each_engine(test: impl Fn(&mut Subject)) {
    for engine in [Some(EngineName::Sled), Some(EngineName::Redb), None] {
        println!("{engine:?}");
        test(&mut Subject::new(engine));
    }

    // A shell script starts the server.
    if cfg!(windows) {
        return;
    }

    for cache_bytes in [64 << 20, 4 << 10] {
        println!("PostgreSQL with a cache of {cache_bytes} bytes");
        test(&mut Subject::on_postgres(cache_bytes));
    }
}

struct TestRng(u64);

impl TestRng {
    fn below(&mut self, limit: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 % limit as u64) as usize
    }
}

/// Asserts that sled made no blob files, which our syncs do not cover.
fn assert_no_blobs(dir: &Path) {
    assert_eq!(
        fs::read_dir(dir.join("blobs")).unwrap().count(),
        0,
        "sled made a file beside its log"
    );
}

fn put(key: &[u8], value: &[u8]) -> Batch {
    let mut batch = Batch::new();
    batch.put(key.to_vec(), value.to_vec());
    batch
}

/// Returns the directory and the engine if this test runs as a child process.
fn as_child() -> Option<(std::path::PathBuf, EngineName)> {
    let dir = std::env::var_os(CHILD_DIR)?;
    Some((
        dir.into(),
        serde_json::from_value(std::env::var(CHILD_ENGINE).unwrap().into()).unwrap(),
    ))
}

/// The command that runs `test` of this module as a child, after `before` (a tracer and its
/// arguments).
fn child(before: &[&str], test: &str, engine: EngineName, dir: &Path) -> Command {
    let program = std::env::current_exe().unwrap();
    let mut words = before
        .iter()
        .map(|word| word.into())
        .chain([program.into_os_string()]);
    let mut command = Command::new(words.next().unwrap());
    command
        .args(words)
        .args(["--exact", "--nocapture", &format!("tests::{test}")]);
    command
        .env(CHILD_DIR, dir)
        .env(CHILD_ENGINE, engine.as_str());
    command
}

/// Runs `command` to its end, and fails the test if it hangs.
fn finish(command: &mut Command) -> Output {
    let process = command
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let id = process.id();
    let (send, receive) = mpsc::channel();
    thread::spawn(move || send.send(process.wait_with_output()));
    match receive.recv_timeout(CHILD_TIME) {
        Ok(output) => output.unwrap(),
        Err(_) => panic!("process {id} hangs"),
    }
}

#[test]
fn an_engine_is_named_as_in_the_settings() {
    let named = |name: &str| serde_json::from_value::<EngineName>(name.into()).ok();
    for engine in ON_DISK {
        assert_eq!(named(engine.as_str()), Some(engine));
        assert_eq!(
            serde_json::to_string(&engine).unwrap(),
            format!("\"{engine}\"")
        );
    }
    assert_eq!(EngineName::default(), EngineName::Sled);
    assert_eq!(named("rocks"), None);
}

#[test]
fn where_a_store_must_be_none_is_made() {
    for engine in ON_DISK {
        let dir = tempfile::tempdir().unwrap();
        let gone = dir.path().join("store");
        let fault = open(engine, &gone, IfMissing::Fail).err();
        assert_eq!(
            fault,
            Some(StoreFault::Damaged {
                detail: format!("the {engine} store is gone")
            })
        );
        assert!(!gone.exists());

        drop(open(engine, &gone, IfMissing::Create).unwrap());
        drop(open(engine, &gone, IfMissing::Fail).unwrap());
        assert_eq!(
            [engine, engine.other()].map(|named| crate::detect_other_engine(named, &gone)),
            [None, Some(engine)]
        );
    }
}

#[test]
fn a_first_start_that_was_cut_off_is_begun_again_and_a_store_that_held_something_never_is() {
    // These are the files that redb and sled leave if they are killed at their first syncs.
    let conf: &[u8] = b"segment_size: 524288\nuse_compression: false\nversion: 0.34\n";
    let cuts = [
        (EngineName::Redb, "store.redb", vec![0; 1 << 20]),
        (EngineName::Redb, "store.redb", Vec::new()),
        (EngineName::Sled, "conf", conf.to_vec()),
        (EngineName::Sled, "conf", Vec::new()),
    ];
    for (engine, file, left) in cuts {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("store");
        fs::create_dir(&dir).unwrap();
        fs::write(dir.join(file), &left).unwrap();
        let mut store = open(engine, &dir, IfMissing::Create).unwrap();
        store.commit(&put(b"a", b"1")).unwrap();
        drop(store);

        // The vault may be an older copy, which does not know that a store exists.
        fs::write(dir.join(file), &left).unwrap();
        for _ in 0..2 {
            match open(engine, &dir, IfMissing::Create) {
                Ok(store) => assert_eq!(
                    store.get(b"a").unwrap().as_deref(),
                    Some(&b"1"[..]),
                    "{engine}"
                ),
                Err(fault) => assert!(
                    matches!(fault, StoreFault::Damaged { .. }),
                    "{engine}: {fault:?}"
                ),
            }
            let _ = fs::remove_file(dir.join("ended"));
        }
    }
}

#[test]
fn a_store_that_ended_in_order_is_never_begun_again() {
    for engine in ON_DISK {
        let dir = tempfile::tempdir().unwrap();
        let mut store = open(engine, dir.path(), IfMissing::Create).unwrap();
        store.commit(&put(b"a", b"1")).unwrap();
        drop(store);

        // Neither the commit count nor an older vault shows that the store ever had content.
        fs::remove_file(dir.path().join("commits")).unwrap();
        let data = dir.path().join(engine.data_file());
        fs::write(&data, "damaged").unwrap();
        let fault = open(engine, dir.path(), IfMissing::Create).err();
        assert!(
            matches!(fault, Some(StoreFault::Damaged { .. })),
            "{engine}: {fault:?}"
        );
        assert_eq!(fs::read(&data).unwrap(), b"damaged", "{engine}");
    }
}

#[test]
fn an_end_is_clean_when_the_store_was_closed() {
    for engine in ON_DISK {
        let dir = tempfile::tempdir().unwrap();
        assert!(!was_closed_cleanly(dir.path()));
        let mut store = open(engine, dir.path(), IfMissing::Create).unwrap();
        store.commit(&put(b"a", b"1")).unwrap();
        assert!(!was_closed_cleanly(dir.path()));
        drop(store);
        assert!(was_closed_cleanly(dir.path()));
        let store = open(engine, dir.path(), IfMissing::Fail).unwrap();
        assert!(!was_closed_cleanly(dir.path()));
        std::mem::forget(store);
    }
}

#[test]
fn a_row_that_the_disk_refuses_is_not_the_end_of_a_listing() {
    let fault = StoreFault::Io {
        detail: "refused".to_owned(),
    };
    let rows = [
        Ok(b"a1".to_vec()),
        Err(fault.clone()),
        Ok(b"a2".to_vec()),
        Ok(b"b1".to_vec()),
    ];
    let listed: Result<Vec<_>, _> =
        take_while_prefixed(b"a", rows.into_iter(), |key| key.as_slice()).collect();
    assert_eq!(listed, Err(fault));
}

#[test]
#[should_panic(expected = "engines keep for themselves")]
fn a_key_of_the_engines_own_table_is_refused() {
    let _ = MemoryStore::new().commit(&put(&[allod_runtime::limits::RESERVED_TABLE, 1], b""));
}
