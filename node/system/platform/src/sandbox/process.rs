//! Starts sandbox children, limits their time and memory, and kills them.

use std::{
    io::{self, BufReader, Read, Write},
    process::Child,
    sync::{
        Arc, Condvar, Mutex, MutexGuard, PoisonError,
        atomic::{AtomicBool, Ordering},
        mpsc,
    },
    thread,
    time::{Duration, Instant},
};

use super::{
    Job, Stopped,
    child::{OUT_OF_MEMORY, UNCONFINED},
    frames::Channel,
    limits::{STANDSTILL_MAX, TICK, WALL_FACTOR},
    system::{self, Socket},
};

static IS_STOPPING: AtomicBool = AtomicBool::new(false);

/// Aborts every file that is being read, so that the program can end without waiting for a child.
pub fn stop_all() {
    IS_STOPPING.store(true, Ordering::Relaxed);
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Counts a job's running children.
pub(super) struct Slots {
    taken: Mutex<usize>,
    freed: Condvar,
}

impl Slots {
    pub(super) const fn new() -> Self {
        Self {
            taken: Mutex::new(0),
            freed: Condvar::new(),
        }
    }

    /// Waits until fewer than `max` children run.
    fn acquire(&'static self, max: usize) -> Slot {
        let free = self
            .freed
            .wait_while(locked(&self.taken), |taken| *taken >= max);
        *free.unwrap_or_else(PoisonError::into_inner) += 1;
        Slot(self)
    }
}

struct Slot(&'static Slots);

impl Drop for Slot {
    fn drop(&mut self) {
        *locked(&self.0.taken) -= 1;
        self.0.freed.notify_one();
    }
}

/// The time that one file has taken. Only the time in which the node waits for the child counts as
/// waiting.
#[derive(Default)]
pub(super) struct TimeUsage {
    processor_before: Option<Duration>,
    processor_last: Option<Duration>,
    waited: Duration,
    stalled_for: Duration,
}

impl TimeUsage {
    /// Records a wait, and the child's processor time after it. Returns whether the child is still
    /// within its limits.
    pub(super) fn record_wait(
        &mut self,
        waited: Duration,
        processor: Option<Duration>,
        processor_max: Duration,
    ) -> bool {
        // A longer wait means that the node itself was suspended.
        let waited = waited.min(TICK);
        self.waited += waited;

        let has_progressed = processor.is_none() || processor != self.processor_last;
        self.stalled_for = if has_progressed {
            Duration::ZERO
        } else {
            self.stalled_for + waited
        };
        self.processor_last = processor;

        let used = processor
            .unwrap_or_default()
            .saturating_sub(self.processor_before.unwrap_or_default());
        used <= processor_max
            && self.waited <= processor_max * WALL_FACTOR
            && self.stalled_for <= STANDSTILL_MAX
    }
}

/// A running child. Reads and writes fail once it is out of time.
struct Process {
    child: Child,
    socket: Socket,
    time_usage: TimeUsage,
    processor_max: Duration,
    memory_max_bytes: u64,
    /// When its memory was last checked.
    memory_checked_at: Instant,
    /// Why it was stopped, once that is known.
    stop_reason: Option<Stopped>,
    /// The thread that started the child waits until this is dropped.
    _starter: mpsc::Sender<()>,
    _slot: Slot,
}

impl Process {
    /// Starts a child, as soon as the job has a free slot.
    fn start(job: &'static Job, memory_max_bytes: u64) -> io::Result<Self> {
        let slot = job.slots.acquire(job.limits.children);
        let (spawned_sender, spawned) = mpsc::channel();
        let (starter, dropped) = mpsc::channel();

        // The child dies with the thread that starts it, and a pool's threads come and go.
        thread::Builder::new()
            .name("sandbox".to_owned())
            .stack_size(256 * 1024)
            .spawn(move || {
                let _ = spawned_sender.send(system::spawn(&child_arguments(job), memory_max_bytes));
                let _ = dropped.recv();
            })?;
        let (child, socket) = spawned.recv().map_err(io::Error::other)??;

        Ok(Self {
            child,
            socket,
            time_usage: TimeUsage::default(),
            processor_max: Duration::ZERO,
            memory_max_bytes,
            memory_checked_at: Instant::now(),
            stop_reason: None,
            _starter: starter,
            _slot: slot,
        })
    }

    /// Looks at the child's memory once in a [`TICK`], since not every system refuses it more than
    /// its limit.
    fn is_too_large(&mut self) -> bool {
        if self.memory_checked_at.elapsed() < TICK {
            return false;
        }
        self.memory_checked_at = Instant::now();
        system::resident_bytes(&self.child) > self.memory_max_bytes
    }

    /// Repeats a read or a write while it times out, and checks the child's limits after each
    /// attempt.
    fn supervised_io(
        &mut self,
        mut call: impl FnMut(&mut Socket) -> io::Result<usize>,
    ) -> io::Result<usize> {
        use io::ErrorKind::{Interrupted, TimedOut, WouldBlock};
        while self.stop_reason.is_none() {
            let began = Instant::now();
            let outcome = call(&mut self.socket);
            let is_pending = outcome
                .as_ref()
                .is_err_and(|error| matches!(error.kind(), Interrupted | TimedOut | WouldBlock));

            self.stop_reason = self.check_limits(began.elapsed());
            if self.stop_reason.is_none() && !is_pending {
                return outcome;
            }
        }
        Err(TimedOut.into())
    }

    /// Returns why the child must be stopped, if it must, after the node has waited this long for
    /// it.
    fn check_limits(&mut self, waited: Duration) -> Option<Stopped> {
        if IS_STOPPING.load(Ordering::Relaxed) {
            return Some(Stopped::NotStarted);
        }

        let processor_time = system::processor_time(&self.child);
        if !self
            .time_usage
            .record_wait(waited, processor_time, self.processor_max)
        {
            return Some(Stopped::Time);
        }
        self.is_too_large().then_some(Stopped::Memory)
    }

    /// Ends the child, and says why it had failed.
    fn diagnose_failure(&mut self) -> Stopped {
        let _ = self.child.kill();
        let mut error_output = Vec::new();
        if let Some(errors) = self.child.stderr.take() {
            let _ = errors.take(1_024).read_to_end(&mut error_output);
        }

        let is_out_of_memory = String::from_utf8_lossy(&error_output).contains(OUT_OF_MEMORY);
        let cause = if is_out_of_memory {
            Stopped::Memory
        } else {
            Stopped::Crashed
        };
        *self.stop_reason.get_or_insert(cause)
    }
}

/// The arguments that make this program, or this test program, the child of a job.
fn child_arguments(job: &Job) -> Vec<&'static str> {
    let mut arguments = Vec::new();
    if let Some(&test) = SERVING_TEST.get() {
        arguments.extend(["--exact", test, "--nocapture", "--test-threads=1"]);
    }
    arguments.extend([super::VERB, job.name]);
    arguments
}

impl Read for Process {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.supervised_io(|socket| socket.read(buffer))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The child that has finished its last file, and waits for the next.
#[derive(Default)]
pub(super) struct IdleChild(Mutex<Option<BufReader<Process>>>);

/// A child that is working on a file.
pub(super) struct ActiveChild {
    job: &'static Job,
    /// `None` once the child has finished the file.
    process: Option<BufReader<Process>>,
    idle: Arc<IdleChild>,
}

impl ActiveChild {
    /// Takes the idle child or starts one, and sets its limits for a file of this size.
    pub(super) fn acquire(
        job: &'static Job,
        idle: &Arc<IdleChild>,
        size_bytes: u64,
    ) -> Result<Self, Stopped> {
        let mut reusable = locked(&idle.0).take();
        // If the idle child has died, the next file is not to blame and gets a new one.
        reusable.take_if(|process| !matches!(process.get_mut().child.try_wait(), Ok(None)));
        let is_new = reusable.is_none();

        let memory_bytes = job.limits.memory_bytes.for_size(size_bytes);
        let mut process = match reusable {
            Some(process) => process,
            None => {
                let process = Process::start(job, memory_bytes).map_err(|_| Stopped::NotStarted)?;
                BufReader::with_capacity(64 * 1024, process)
            }
        };
        let processor_before = system::processor_time(&process.get_ref().child);
        process.get_mut().time_usage = TimeUsage {
            processor_before,
            ..TimeUsage::default()
        };

        let mut lease = Self {
            job,
            process: Some(process),
            idle: Arc::clone(idle),
        };
        lease.raise_limits(size_bytes);

        if is_new {
            lease.confine(memory_bytes)?;
        }
        Ok(lease)
    }

    /// Sends a new child its memory limit, and checks that it has confined itself. It has seen no
    /// file yet, so its answer can be trusted.
    fn confine(&mut self, memory_bytes: u64) -> Result<(), Stopped> {
        let mut answer = [0];
        self.write_all(&memory_bytes.to_le_bytes())
            .and_then(|()| self.read_exact(&mut answer))
            .map_err(|_| self.diagnose_failure())?;
        if answer == [UNCONFINED] {
            return Err(Stopped::NotStarted);
        }
        Ok(())
    }

    fn process(&mut self) -> io::Result<&mut BufReader<Process>> {
        self.process
            .as_mut()
            .ok_or_else(|| io::ErrorKind::NotConnected.into())
    }
}

impl Channel for ActiveChild {
    fn raise_limits(&mut self, size_bytes: u64) {
        if let Some(process) = &mut self.process {
            process.get_mut().processor_max =
                Duration::from_secs(self.job.limits.processor_seconds.for_size(size_bytes));
        }
    }

    fn finish(&mut self) {
        *locked(&self.idle.0) = self.process.take();
    }

    fn diagnose_failure(&mut self) -> Stopped {
        self.process.as_mut().map_or(Stopped::Crashed, |process| {
            process.get_mut().diagnose_failure()
        })
    }
}

impl Read for ActiveChild {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.process()?.read(buffer)
    }
}

impl Write for ActiveChild {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.process()?
            .get_mut()
            .supervised_io(|socket| socket.write(bytes))
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// The test that children run, if this is a test program.
static SERVING_TEST: std::sync::OnceLock<&str> = std::sync::OnceLock::new();

/// Lets a test program, which has no hidden command, serve these jobs.
///
/// From here on each child runs the test of this name. That test calls this first, and in a child
/// it never returns.
#[doc(hidden)]
pub fn start_children_as_test(test: &'static str, jobs: &[&'static Job]) {
    let mut arguments = std::env::args().skip_while(|argument| argument != super::VERB);
    if let Some(job) = arguments.nth(1) {
        super::serve(jobs, &job);
    }
    SERVING_TEST.get_or_init(|| test);
}
