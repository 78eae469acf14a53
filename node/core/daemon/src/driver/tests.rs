//! Tests of the driver, with a scripted engine and a store that can fail.

mod backups;
mod keys;

use std::{
    collections::VecDeque,
    os::unix::fs::FileExt,
    sync::{
        Mutex,
        atomic::{AtomicU64, AtomicUsize, Ordering},
    },
};

use allod_network::{Exchange, Link, NetworkCommand, OutboundId};
use allod_platform::rng;
use allod_protocol::{
    model::{id::InvitationId, value::Value},
    step::{
        command::{self, Command, PairingStage, SetItem},
        effect::Channel,
        store::{Batch, Row},
        tx::RecordChange,
    },
};
use allod_runtime::{
    disk_space::DiskSpace, limits::BATCH_MAX_BYTES, relay::client_pool::ClientPool,
};
use allod_store::MemoryStore;

use super::*;
use crate::{
    bridge::NodeAddresses,
    courier::Couriers,
    fixtures::{LATEST, Script, opener, row_key},
};

/// A timeout far beyond what any of these tests needs.
const HUNG: Duration = Duration::from_secs(60);

/// A store that counts its commits, and fails when it is told to.
#[derive(Clone, Default)]
struct Watched {
    inner: Arc<Mutex<MemoryStore>>,
    commits: Arc<AtomicUsize>,
    sizes: Arc<Mutex<Vec<usize>>>,
    fault: Arc<Mutex<Option<StoreFault>>>,
    /// The results of the next verification steps. After them, the store counts as verified.
    pieces: Arc<Mutex<VecDeque<Result<CheckProgress, StoreFault>>>>,
    /// The stack address at which the last check left a pattern.
    left_at: Arc<AtomicUsize>,
    /// For each scan, how many commits there were before it.
    scans: Arc<Mutex<Vec<usize>>>,
}

const LEFT: u8 = 0xa7;
const LEFT_BYTES: usize = 128 * 1024;

/// Writes a pattern on this thread's stack, deeper than the driver reaches between two steps, and
/// returns its address.
#[inline(never)]
fn leave_on_stack() -> usize {
    let mut deep = [LEFT; LEFT_BYTES];
    std::hint::black_box(&mut deep);
    deep.as_ptr().addr()
}

impl View for Watched {
    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, StoreFault> {
        self.inner.lock().unwrap().get(key)
    }

    fn scan(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: usize,
    ) -> Result<Vec<Row>, StoreFault> {
        self.scans
            .lock()
            .unwrap()
            .push(self.commits.load(Ordering::SeqCst));
        self.inner.lock().unwrap().scan(prefix, after, limit)
    }
}

impl Store for Watched {
    fn commit(&mut self, batch: &Batch) -> Result<(), StoreFault> {
        if let Some(fault) = self.fault.lock().unwrap().clone() {
            return Err(fault);
        }
        self.commits.fetch_add(1, Ordering::SeqCst);
        self.sizes.lock().unwrap().push(batch.size_bytes());
        self.inner.lock().unwrap().commit(batch)
    }

    fn check(&self) -> Result<(), StoreFault> {
        self.left_at.store(leave_on_stack(), Ordering::SeqCst);
        self.inner.lock().unwrap().check()
    }

    fn continue_check(&mut self) -> Result<CheckProgress, StoreFault> {
        self.pieces
            .lock()
            .unwrap()
            .pop_front()
            .unwrap_or(Ok(CheckProgress::Finished))
    }

    fn size_bytes(&self) -> u64 {
        self.inner.lock().unwrap().size_bytes()
    }

    fn engine(&self) -> &'static str {
        "memory"
    }
}

struct Rig {
    store: Watched,
    script: Arc<Script>,
    engine: EngineHandle,
    end: oneshot::Receiver<ThreadExit>,
    events: mpsc::Sender<NetworkEvent>,
    commands: mpsc::Receiver<NetworkCommand>,
    event_buffer: Arc<EventBuffer>,
    vault_file: Arc<VaultFile>,
    /// The free space on a simulated disk of one terabyte.
    free_bytes: Arc<AtomicU64>,
    _outside: tempfile::TempDir,
}

impl Rig {
    fn locked() -> Self {
        Self::counting([])
    }

    /// Starts a locked node over a store whose verification steps give these results.
    fn counting(pieces: impl IntoIterator<Item = Result<CheckProgress, StoreFault>>) -> Self {
        let outside = tempfile::tempdir().unwrap();
        let store = Watched {
            pieces: Arc::new(Mutex::new(pieces.into_iter().collect())),
            ..Watched::default()
        };
        let (events, network) = mpsc::channel(1_024);
        let (commands_in, commands) = mpsc::channel(1_024);
        let event_buffer = Arc::new(EventBuffer::new("run".to_owned()));
        let vault_file = Arc::new(VaultFile::for_home(outside.path()));
        let free_bytes = Arc::new(AtomicU64::new(1 << 39));
        let free = Arc::clone(&free_bytes);

        let look = move || {
            Some(DiskSpace {
                free_bytes: free.load(Ordering::SeqCst),
                total_bytes: 1 << 40,
            })
        };
        let driver = Driver {
            gate: Arc::default(),
            lease: Lease::default(),
            store: Box::new(store.clone()),
            bridge: Bridge::new(
                commands_in,
                NodeAddresses::default(),
                Couriers::new(
                    runtime::Handle::current(),
                    ClientPool::new(allod_runtime::computer::COMPUTER, Default::default()),
                ),
            ),
            network,
            event_buffer: Arc::clone(&event_buffer),
            clock: Clock::start(),
            rng: Box::new(rng()),
            vault_file: Arc::clone(&vault_file),
            disk_watch: DiskWatch::new(look),
            reserve: DiskReserve::for_home(outside.path()),
        };
        let (engine, end, _) = driver.start();

        Self {
            store,
            script: Arc::default(),
            engine,
            end,
            events,
            commands,
            event_buffer,
            vault_file,
            free_bytes,
            _outside: outside,
        }
    }

    async fn open() -> Self {
        let rig = Self::locked();
        rig.engine.unlock(opener(&rig.script)).await.unwrap();
        assert_eq!(rig.script.seen(), ["Listening { addresses: [] }"]);
        rig
    }

    async fn command(&mut self) -> String {
        match self.commands.recv().await.unwrap() {
            NetworkCommand::Dial { outbound_id, .. } => format!("dial {}", outbound_id.0 & 0xffff),
            NetworkCommand::Answer { exchange, bytes } => {
                format!("answer {} with {} bytes", exchange.0, bytes.len())
            }
            NetworkCommand::Refuse { exchange } => format!("refuse {}", exchange.0),
            NetworkCommand::Close { link } => format!("close {}", link.0),
            NetworkCommand::Subscribe { topics } => format!("subscribe {topics:?}"),
            NetworkCommand::Protect { link } => format!("protect {}", link.0),
            NetworkCommand::Publish { topic, .. } => format!("publish in {topic}"),
            _ => "another".to_owned(),
        }
    }
}

fn set() -> command::Set {
    let item = SetItem {
        path: "contact/me/city".parse().unwrap(),
        explicit_type: None,
        schema_type: None,
        input: allod_protocol::step::command::Input::Typed(Value::text("Lyon")),
    };
    command::Set {
        items: vec![item],
        about: Vec::new(),
    }
}

fn request(link: u64, exchange: u64, bytes: &[u8]) -> NetworkEvent {
    NetworkEvent::Request {
        link: Link(link),
        exchange: Exchange(exchange),
        channel: Channel::Session,
        bytes: bytes.to_vec().into(),
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn many_commands_that_wait_share_one_commit() {
    let rig = Rig::open().await;
    // Hold a lock that the first command needs, so that the others queue up behind it.
    let held = rig.script.write_bytes.lock().unwrap();
    let mut asked: VecDeque<_> = (0..100)
        .map(|_| {
            let (reply, answer) = oneshot::channel();
            rig.engine
                .orders
                .try_send(Order::Command {
                    command: set().into_any(),
                    reply,
                })
                .unwrap();
            answer
        })
        .collect();
    drop(held);
    while let Some(answer) = asked.pop_front() {
        assert!(answer.await.unwrap().is_ok());
    }

    // The first command may have been committed alone, before the second arrived.
    assert!(rig.store.commits.load(Ordering::SeqCst) <= 2);
    assert!(rig.store.get(&row_key(100)).unwrap().is_some());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn search_knows_of_a_changed_record_by_the_time_of_the_answer_and_forgets_it_at_the_lock() {
    use allod_runtime::changes::RecordReader::Search;

    let rig = Rig::open().await;
    let changes = &rig.event_buffer.changes;
    changes.take_record_changes(Search);
    rig.engine.run(set()).await.unwrap();
    assert_eq!(
        changes.take_record_changes(Search),
        Some([RecordChange::Record("contact/me".parse().unwrap())].into())
    );

    rig.engine.run(set()).await.unwrap();
    rig.engine.lock().await.unwrap();
    assert_eq!(changes.take_record_changes(Search), None);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn callers_and_peers_that_both_have_much_to_say_take_turns() {
    let rig = Rig::open().await;
    // Hold a lock that the first step needs, so that both queues fill up.
    let held = rig.script.events.lock().unwrap();
    for link in 0..20 {
        let (reply, _) = oneshot::channel();
        rig.engine
            .orders
            .try_send(Order::Command {
                command: command::Status {}.into_any(),
                reply,
            })
            .unwrap();
        rig.events
            .try_send(NetworkEvent::LinkDown { link: Link(link) })
            .unwrap();
    }

    drop(held);
    for _ in 0..2 {
        rig.engine.run(command::Status {}).await.unwrap();
    }

    let seen = rig.script.seen();
    let of_callers = seen[..20].iter().filter(|seen| *seen == "Status").count();
    assert!((8..=12).contains(&of_callers), "{seen:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_commit_is_never_larger_than_a_step_may_be() {
    let rig = Rig::open().await;
    *rig.script.write_bytes.lock().unwrap() = BATCH_MAX_BYTES / 3;
    let held = rig.script.events.lock().unwrap();
    let asked: Vec<_> = (0..20)
        .map(|_| {
            let (reply, answer) = oneshot::channel();
            rig.engine
                .orders
                .try_send(Order::Command {
                    command: set().into_any(),
                    reply,
                })
                .unwrap();
            answer
        })
        .collect();
    drop(held);
    for answer in asked {
        answer.await.unwrap().unwrap();
    }

    let sizes = rig.store.sizes.lock().unwrap().clone();
    assert!(
        sizes.iter().all(|size| *size <= BATCH_MAX_BYTES),
        "{sizes:?}"
    );
    assert!(sizes.len() < 20, "{sizes:?}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn of_steps_that_take_two_commits_the_later_word_stays() {
    let rig = Rig::open().await;
    *rig.script.write_bytes.lock().unwrap() = BATCH_MAX_BYTES / 3;
    let held = rig.script.events.lock().unwrap();
    let asked: Vec<_> = (0..3)
        .map(|_| {
            let (reply, answer) = oneshot::channel();
            rig.engine
                .orders
                .try_send(Order::Command {
                    command: set().into_any(),
                    reply,
                })
                .unwrap();
            answer
        })
        .collect();
    drop(held);
    for answer in asked {
        answer.await.unwrap().unwrap();
    }
    assert_eq!(rig.store.sizes.lock().unwrap().len(), 2);
    assert_eq!(rig.store.get(LATEST).unwrap().unwrap(), 3_u64.to_be_bytes());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_of_several_orders_is_carried_out() {
    let rig = Rig::open().await;
    let held = rig.script.events.lock().unwrap();
    let (reply, first) = oneshot::channel();
    rig.engine
        .orders
        .try_send(Order::Command {
            command: command::Status {}.into_any(),
            reply,
        })
        .unwrap();
    let (done, locked) = oneshot::channel();
    rig.engine.orders.try_send(Order::Lock { done }).unwrap();
    let (reply, state) = oneshot::channel();
    rig.engine.orders.try_send(Order::Store { reply }).unwrap();
    drop(held);
    first.await.unwrap().unwrap();
    locked.await.expect("it is not passed over").unwrap();
    assert!(state.await.unwrap().locked);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn work_that_is_due_goes_on_however_much_comes_in() {
    const MANY: usize = 1_000;
    let rig = Rig::open().await;
    // Hold a lock that the first step needs, so that all events queue up behind it.
    let held = rig.script.events.lock().unwrap();
    for link in 0..MANY as u64 {
        rig.events
            .try_send(NetworkEvent::LinkDown { link: Link(link) })
            .unwrap();
    }

    *rig.script.wake_at.lock().unwrap() = Some(Clock::start().now().wall);
    drop(held);
    let taken_in = async {
        while rig.script.events.lock().unwrap().len() <= MANY {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(HUNG, taken_in)
        .await
        .expect("all of it is taken in");

    let before = rig
        .script
        .seen()
        .iter()
        .position(|seen| seen == "Tick")
        .unwrap();
    assert!(before <= BATCH_EVENTS_MAX, "{before} others went first");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_network_does_what_the_engine_wants_of_it() {
    let mut rig = Rig::locked();
    let script = Arc::clone(&rig.script);
    let wanted = vec![
        Effect::Protect { link: Link(1) },
        Effect::Close { link: Link(2) },
        Effect::Refuse {
            exchange: Exchange(3),
        },
        // This message's row does not exist, so there is nothing to send.
        Effect::Answer {
            exchange: Exchange(4),
            message: Message::Bytes(row_key(9)),
        },
        Effect::Publish {
            topic: 5,
            bytes: vec![0; 8],
        },
        Effect::Subscribe { topics: vec![6] },
    ];

    let open: Opener = Box::new(move |view, now, rng| {
        let (machine, mut first) = opener(&script)(view, now, rng)?;
        first.effects = wanted;
        Ok((machine, first))
    });
    rig.engine.unlock(open).await.unwrap();
    for reply in [
        "protect 1",
        "close 2",
        "refuse 3",
        "refuse 4",
        "publish in 5",
        "subscribe [6]",
    ] {
        assert_eq!(rig.command().await, reply);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_node_whose_network_is_gone_ends() {
    let rig = Rig::open().await;
    drop(rig.events);
    let ended = tokio::time::timeout(HUNG, rig.end)
        .await
        .expect("it does not go on where nobody can reach it");
    assert_eq!(ended.unwrap(), ThreadExit::Network);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_failed_commit_drops_its_effects_tells_all_who_wait_and_ends_the_thread() {
    let mut rig = Rig::open().await;
    let (reply, waiting) = oneshot::channel();
    let long = command::AwaitPairing {
        id: InvitationId::from_bytes([0; 16]),
        seen: PairingStage::Open,
    };
    rig.engine
        .orders
        .try_send(Order::Command {
            command: long.into_any(),
            reply,
        })
        .unwrap();
    *rig.store.fault.lock().unwrap() = Some(StoreFault::Full);
    rig.events.send(request(1, 9, b"ask")).await.unwrap();
    assert_eq!(
        (&mut rig.end).await.unwrap(),
        ThreadExit::Store(StoreFault::Full)
    );
    assert_eq!(
        waiting.await.unwrap().unwrap_err().id,
        "node-outcome-unknown"
    );
    assert!(
        rig.commands.recv().await.is_none(),
        "an effect left without its commit"
    );
    assert_eq!(
        rig.engine.run(command::Status {}).await.unwrap_err().id,
        "node-stopping"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_failed_commit_of_a_command_is_what_its_caller_is_told() {
    for (fault, id) in [
        (StoreFault::Full, "node-outcome-unknown"),
        (
            StoreFault::Damaged {
                detail: String::new(),
            },
            "damaged",
        ),
        (
            StoreFault::Io {
                detail: String::new(),
            },
            "node-outcome-unknown",
        ),
    ] {
        let rig = Rig::open().await;
        *rig.store.fault.lock().unwrap() = Some(fault);
        let before = rig.event_buffer.newest_number();
        assert_eq!(rig.engine.run(set()).await.unwrap_err().id, id);
        assert_eq!(
            rig.event_buffer.newest_number(),
            before,
            "a watcher heard of what was not kept"
        );
        assert!(rig.store.get(&row_key(1)).unwrap().is_none());
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_command_that_waited_behind_a_failed_commit_is_known_not_to_be_saved() {
    for (fault, id) in [
        (StoreFault::Full, "disk-full"),
        (
            StoreFault::Io {
                detail: String::new(),
            },
            "store-failed",
        ),
    ] {
        let rig = Rig::open().await;
        *rig.store.fault.lock().unwrap() = Some(fault);
        // The first step waits for this lock, and an order that is no command ends its batch.
        let held = rig.script.write_bytes.lock().unwrap();
        let (first, handled) = oneshot::channel();
        let (second, behind) = oneshot::channel();
        rig.engine
            .orders
            .try_send(Order::Command {
                command: set().into_any(),
                reply: first,
            })
            .unwrap();

        rig.engine
            .orders
            .try_send(Order::Store {
                reply: oneshot::channel().0,
            })
            .unwrap();
        rig.engine
            .orders
            .try_send(Order::Command {
                command: set().into_any(),
                reply: second,
            })
            .unwrap();
        drop(held);
        assert_eq!(
            handled.await.unwrap().unwrap_err().id,
            "node-outcome-unknown"
        );
        assert_eq!(behind.await.unwrap().unwrap_err().id, id);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_message_is_put_together_from_what_is_committed() {
    let mut rig = Rig::open().await;
    rig.events.send(request(1, 4, b"hello")).await.unwrap();
    assert_eq!(rig.command().await, "answer 4 with 5 bytes");
    assert_eq!(rig.store.get(&row_key(1)).unwrap().unwrap(), b"hello");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_step_that_panics_ends_the_thread_and_nobody_waits_for_ever() {
    let rig = Rig::open().await;
    assert_eq!(
        rig.engine
            .run(command::CancelInvitations {})
            .await
            .unwrap_err()
            .id,
        "node-engine-fault"
    );
    assert!(matches!(rig.end.await.unwrap(), ThreadExit::Engine(_)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_store_is_counted_to_its_end_while_the_engine_works_and_while_nobody_asks() {
    let endless = 1_000_000;
    let rig = Rig::counting(std::iter::repeat_n(Ok(CheckProgress::Unfinished), endless));
    rig.engine.unlock(opener(&rig.script)).await.unwrap();
    assert!(rig.engine.run(set()).await.is_ok());

    let left = || rig.store.pieces.lock().unwrap().len();
    assert!(
        (1..endless).contains(&left()),
        "{} pieces are left when the first command is answered",
        left()
    );

    rig.store.pieces.lock().unwrap().truncate(1_000);
    let counted = async {
        while left() > 0 {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(HUNG, counted)
        .await
        .expect("the count goes on");
    assert!(rig.engine.run(set()).await.is_ok());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_count_that_finds_damage_ends_the_thread() {
    let fault = StoreFault::Damaged {
        detail: "rows are missing".to_owned(),
    };
    let rig = Rig::counting([Ok(CheckProgress::Unfinished), Err(fault.clone())]);
    let ended = tokio::time::timeout(HUNG, rig.end)
        .await
        .expect("the count goes on");
    assert_eq!(ended.unwrap(), ThreadExit::Store(fault));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_engine_knows_before_anything_else_that_the_disk_is_nearly_full_and_when_it_is_not() {
    let rig = Rig::open().await;
    rig.free_bytes.store(1 << 24, Ordering::SeqCst);
    rig.events.send(request(1, 4, b"hello")).await.unwrap();
    rig.engine.run(command::Status {}).await.unwrap();
    // The two arrive over separate channels, in any order.
    assert_eq!(rig.script.seen()[0], "DiskLow { is_low: true }");

    rig.engine.lock().await.unwrap();
    rig.engine.unlock(opener(&rig.script)).await.unwrap();
    rig.engine.run(command::Status {}).await.unwrap();
    assert!(
        rig.script
            .seen()
            .contains(&"DiskLow { is_low: true }".to_owned()),
        "the next engine was not told"
    );

    // No more input arrives.
    rig.free_bytes.store(1 << 39, Ordering::SeqCst);
    let deadline = tokio::time::Instant::now() + HUNG;
    while rig.script.events.lock().unwrap().is_empty() {
        assert!(
            tokio::time::Instant::now() < deadline,
            "the engine was not told that there is room"
        );
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    assert_eq!(rig.script.seen(), ["DiskLow { is_low: false }"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_engine_is_woken_when_it_wants_to_be() {
    let rig = Rig::open().await;
    let soon = Clock::start().now().wall.after(Duration::from_millis(30));
    *rig.script.wake_at.lock().unwrap() = Some(soon);

    // Any input makes the thread read the clock again.
    rig.engine.run(command::Status {}).await.unwrap();
    let deadline = tokio::time::Instant::now() + Duration::from_secs(10);
    while !rig
        .script
        .events
        .lock()
        .unwrap()
        .iter()
        .any(|seen| seen == "Tick")
    {
        assert!(tokio::time::Instant::now() < deadline, "it was not woken");
        tokio::task::yield_now().await;
    }
    assert!(Clock::start().now().wall >= soon);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn callers_that_hung_up_make_room_for_others() {
    let rig = Rig::open().await;
    let long = || command::AwaitPairing {
        id: InvitationId::from_bytes([0; 16]),
        seen: PairingStage::Open,
    };
    for _ in 0..TICKETS_MAX {
        let (reply, _) = oneshot::channel();
        rig.engine
            .orders
            .send(Order::Command {
                command: long().into_any(),
                reply,
            })
            .await
            .unwrap();
    }

    // This order waits for space in the queue, where a command would be refused as busy.
    rig.engine.store_state().await.unwrap();
    rig.engine.run(command::Status {}).await.unwrap();
    let mut kept = Vec::new();
    for _ in 0..TICKETS_MAX {
        let (reply, answer) = oneshot::channel();
        rig.engine
            .orders
            .send(Order::Command {
                command: long().into_any(),
                reply,
            })
            .await
            .unwrap();
        kept.push(answer);
    }

    rig.engine.store_state().await.unwrap();
    assert_eq!(
        rig.engine.run(command::Status {}).await.unwrap_err().id,
        "busy"
    );
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_thread_that_is_far_behind_says_that_it_is_busy() {
    let rig = Rig::open().await;
    let held = rig.script.events.lock().unwrap();
    let mut refused = 0;
    let mut kept = Vec::new();
    for _ in 0..ORDERS_MAX + BATCH_EVENTS_MAX + 2 {
        let (reply, answer) = oneshot::channel();
        refused += usize::from(
            rig.engine
                .orders
                .try_send(Order::Command {
                    command: set().into_any(),
                    reply,
                })
                .is_err(),
        );
        kept.push(answer);
    }

    drop(held);
    assert!(refused > 0);
    rig.engine.stop().await;
    assert_eq!(rig.end.await.unwrap(), ThreadExit::Stopped);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_link_that_ended_is_forgotten() {
    let mut rig = Rig::open().await;
    for link in 0..3 {
        rig.events
            .send(NetworkEvent::LinkUp {
                link: Link(link),
                dialled: None,
                origin: None,
            })
            .await
            .unwrap();
        rig.events
            .send(NetworkEvent::LinkDown { link: Link(link) })
            .await
            .unwrap();
    }

    rig.events.send(request(9, 1, b"x")).await.unwrap();
    assert_eq!(rig.command().await, "answer 1 with 1 bytes");
    rig.engine.lock().await.unwrap();
    assert_eq!(
        rig.command().await,
        "subscribe []",
        "it is closed once more"
    );
}
