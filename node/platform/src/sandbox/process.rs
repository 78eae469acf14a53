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

    fn take(&'static self, most: usize) -> Slot {
        let free = self
            .freed
            .wait_while(locked(&self.taken), |taken| *taken >= most);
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
pub(super) struct Watch {
    processor_before: Option<Duration>,
    processor_last: Option<Duration>,
    waited: Duration,
    still: Duration,
}

impl Watch {
    /// Notes a wait, and the child's processor time after it. Returns whether the child may go on.
    pub(super) fn allows(
        &mut self,
        waited: Duration,
        processor: Option<Duration>,
        most: Duration,
    ) -> bool {
        // A longer wait means that the node itself was suspended.
        let waited = waited.min(TICK);
        self.waited += waited;
        let has_moved = processor.is_none() || processor != self.processor_last;
        self.still = if has_moved {
            Duration::ZERO
        } else {
            self.still + waited
        };
        self.processor_last = processor;
        let used = processor
            .unwrap_or_default()
            .saturating_sub(self.processor_before.unwrap_or_default());
        used <= most && self.waited <= most * WALL_FACTOR && self.still <= STANDSTILL_MAX
    }
}

/// A running child. Reads and writes fail once it is out of time.
struct Process {
    child: Child,
    socket: Socket,
    watch: Watch,
    processor_most: Duration,
    memory_most_bytes: u64,
    /// When its memory was last looked at.
    weighed: Instant,
    verdict: Option<Stopped>,
    /// The thread that started the child waits until this is dropped.
    _starter: mpsc::Sender<()>,
    _slot: Slot,
}

impl Process {
    fn start(job: &'static Job, memory_most_bytes: u64) -> io::Result<Self> {
        let slot = job.slots.take(job.limits.children);
        let (tell, started) = mpsc::channel();
        let (starter, dropped) = mpsc::channel();

        // The child dies with the thread that starts it, and a pool's threads come and go.
        thread::Builder::new()
            .name("sandbox".to_owned())
            .stack_size(256 * 1024)
            .spawn(move || {
                let as_test = SERVING_TEST
                    .get()
                    .map(|test| ["--exact", test, "--nocapture", "--test-threads=1"]);
                let arguments: Vec<&str> = as_test
                    .into_iter()
                    .flatten()
                    .chain([super::VERB, job.name])
                    .collect();
                let _ = tell.send(system::spawn(&arguments, memory_most_bytes));
                let _ = dropped.recv();
            })?;
        let (child, socket) = started.recv().map_err(io::Error::other)??;
        let watch = Watch::default();
        let processor_most = Duration::ZERO;
        let weighed = Instant::now();
        let verdict = None;
        let _starter = starter;
        let _slot = slot;

        Ok(Self {
            child,
            socket,
            watch,
            processor_most,
            memory_most_bytes,
            weighed,
            verdict,
            _starter,
            _slot,
        })
    }

    /// Looks at the child's memory once in a [`TICK`], since not every system refuses it more than
    /// its limit.
    fn is_too_large(&mut self) -> bool {
        if self.weighed.elapsed() < TICK {
            return false;
        }
        self.weighed = Instant::now();
        system::resident_bytes(&self.child) > self.memory_most_bytes
    }

    fn watched(
        &mut self,
        mut call: impl FnMut(&mut Socket) -> io::Result<usize>,
    ) -> io::Result<usize> {
        use io::ErrorKind::{Interrupted, TimedOut, WouldBlock};
        while self.verdict.is_none() {
            let began = Instant::now();
            let outcome = call(&mut self.socket);
            if IS_STOPPING.load(Ordering::Relaxed) {
                self.verdict = Some(Stopped::NotStarted);
            } else if !self.watch.allows(
                began.elapsed(),
                system::processor_time(&self.child),
                self.processor_most,
            ) {
                self.verdict = Some(Stopped::Time);
            } else if self.is_too_large() {
                self.verdict = Some(Stopped::Memory);
            } else if !outcome
                .as_ref()
                .is_err_and(|error| matches!(error.kind(), Interrupted | TimedOut | WouldBlock))
            {
                return outcome;
            }
        }
        Err(TimedOut.into())
    }

    /// Ends the child, and says why it had failed.
    fn why_broken(&mut self) -> Stopped {
        let _ = self.child.kill();
        let mut last_words = Vec::new();
        if let Some(errors) = self.child.stderr.take() {
            let _ = errors.take(1_024).read_to_end(&mut last_words);
        }

        let is_memory = String::from_utf8_lossy(&last_words).contains(OUT_OF_MEMORY);
        *self.verdict.get_or_insert(if is_memory {
            Stopped::Memory
        } else {
            Stopped::Crashed
        })
    }
}

impl Read for Process {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.watched(|socket| socket.read(buffer))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[derive(Default)]
pub(super) struct Idle(Mutex<Option<BufReader<Process>>>);

/// A child that is working on a file.
pub(super) struct Lease {
    job: &'static Job,
    /// `None` once the child has finished the file.
    process: Option<BufReader<Process>>,
    idle: Arc<Idle>,
}

impl Lease {
    pub(super) fn take(
        job: &'static Job,
        idle: &Arc<Idle>,
        size_bytes: u64,
    ) -> Result<Self, Stopped> {
        let mut known = locked(&idle.0).take();
        // If the idle child has died, the next file is not to blame and gets a new one.
        known.take_if(|process| !matches!(process.get_mut().child.try_wait(), Ok(None)));
        let is_new = known.is_none();
        let memory_bytes = job.limits.memory_bytes.of(size_bytes);
        let mut process = match known {
            Some(process) => process,
            None => BufReader::with_capacity(
                64 * 1024,
                Process::start(job, memory_bytes).or(Err(Stopped::NotStarted))?,
            ),
        };
        let processor_before = system::processor_time(&process.get_ref().child);
        process.get_mut().watch = Watch {
            processor_before,
            ..Watch::default()
        };
        let mut lease = Self {
            job,
            process: Some(process),
            idle: Arc::clone(idle),
        };
        lease.allow_for(size_bytes);

        if is_new {
            // The child has seen no file yet, so its answer can be trusted.
            let memory = memory_bytes.to_le_bytes();
            let mut answer = [0];
            lease
                .write_all(&memory)
                .and_then(|()| lease.read_exact(&mut answer))
                .map_err(|_| lease.why_broken())?;
            if answer == [UNCONFINED] {
                return Err(Stopped::NotStarted);
            }
        }
        Ok(lease)
    }

    fn process(&mut self) -> io::Result<&mut BufReader<Process>> {
        self.process
            .as_mut()
            .ok_or_else(|| io::ErrorKind::NotConnected.into())
    }
}

impl Channel for Lease {
    fn allow_for(&mut self, size_bytes: u64) {
        if let Some(process) = &mut self.process {
            process.get_mut().processor_most =
                Duration::from_secs(self.job.limits.processor_seconds.of(size_bytes));
        }
    }

    fn finish(&mut self) {
        *locked(&self.idle.0) = self.process.take();
    }

    fn why_broken(&mut self) -> Stopped {
        self.process
            .as_mut()
            .map_or(Stopped::Crashed, |process| process.get_mut().why_broken())
    }
}

impl Read for Lease {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.process()?.read(buffer)
    }
}

impl Write for Lease {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.process()?
            .get_mut()
            .watched(|socket| socket.write(bytes))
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
    if let Some(job) = std::env::args()
        .skip_while(|word| word != super::VERB)
        .nth(1)
    {
        super::serve(jobs, &job);
    }
    SERVING_TEST.get_or_init(|| test);
}
