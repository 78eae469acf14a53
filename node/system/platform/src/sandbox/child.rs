//! The child's side of the sandbox, which confines itself and then runs its job on each file.
//!
//! The node first sends the memory limit in eight bytes. The child answers with one byte, and
//! frames follow.

use std::{
    cell::RefCell,
    fs::File,
    io::{self, BufWriter, Read, Seek, SeekFrom, Write},
    process,
};

use serde::{
    Serialize,
    de::{DeserializeOwned, IgnoredAny},
};

use super::{
    Job,
    frames::{DATA, END, WANT, read_head, write_frame},
    limits::BLOCK_MAX_BYTES,
    probe::PROBE,
    system,
};

const CONFINED: u8 = 1;
pub(super) const UNCONFINED: u8 = 0;
/// What Rust writes to standard error before it aborts for lack of memory.
pub(super) const OUT_OF_MEMORY: &str = "memory allocation of";

/// The size of a file's first block, which is enough to detect its format.
const FIRST_BLOCK_BYTES: u32 = 128 * 1024;
/// The size of the first block after a seek, as between the entries of an archive. Each following
/// block is twice as long.
const JUMP_BLOCK_BYTES: u32 = 16 * 1024;

/// Runs this process as the child of the named job, until the node disconnects.
pub fn serve(jobs: &[&Job], name: &str) -> ! {
    // The message of a panic may hold a value.
    std::panic::set_hook(Box::new(|_| ()));

    let job = jobs
        .iter()
        .copied()
        .chain([&PROBE])
        .find(|job| job.name == name);
    if let Some(job) = job
        && let Ok(Err(error)) = std::panic::catch_unwind(|| confine_and_serve(job))
        && error.kind() == io::ErrorKind::OutOfMemory
    {
        let _ = writeln!(io::stderr(), "{OUT_OF_MEMORY} a buffer failed");
    }
    process::exit(1)
}

/// Confines this process, and then runs the job on each file. It returns only with an error.
fn confine_and_serve(job: &Job) -> io::Result<()> {
    let mut socket = system::open_connection()?;
    let mut memory_bytes = [0; 8];
    socket.read_exact(&mut memory_bytes)?;

    let confined = system::confine(u64::from_le_bytes(memory_bytes));
    let answer = if confined.is_ok() {
        CONFINED
    } else {
        UNCONFINED
    };
    socket.write_all(&[answer])?;
    confined?;

    let socket = RefCell::new(BufWriter::with_capacity(64 * 1024, socket));
    let mut parent = Parent {
        socket,
        header: Vec::new(),
        size_bytes: None,
    };

    loop {
        parent.header = parent.receive()?;
        (parent.size_bytes, IgnoredAny) = serde_json::from_slice(&parent.header)?;
        (job.work)(&parent)?;
        write_frame(parent.socket.get_mut(), END, &[])?;
    }
}

/// A job's connection to the node.
///
/// # Errors
/// Reading and sending fail if the connection to the node does. The job should return that error.
pub struct Parent {
    socket: RefCell<BufWriter<File>>,
    /// The JSON of the file's size and the job's parameters.
    header: Vec<u8>,
    size_bytes: Option<u64>,
}

impl Parent {
    /// The parameters that the node sent with this file.
    ///
    /// # Errors
    /// If they are not the JSON of a `T`.
    pub fn parameters<T: DeserializeOwned>(&self) -> io::Result<T> {
        let (IgnoredAny, parameters) = serde_json::from_slice(&self.header)?;
        Ok(parameters)
    }

    /// The size of the file. It is `None` for a file that is still arriving, which can only be read
    /// once, from front to back.
    #[must_use]
    pub const fn size_bytes(&self) -> Option<u64> {
        self.size_bytes
    }

    /// The file. It is buffered.
    pub fn file(&self) -> impl Read + Seek {
        RemoteFile {
            parent: self,
            position: 0,
            block: Vec::new(),
            block_at: 0,
            block_bytes: FIRST_BLOCK_BYTES / 2,
        }
    }

    /// All bytes of the file.
    pub fn read_whole_file(&self) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::with_capacity(self.size_bytes.unwrap_or_default() as usize);
        self.file().read_to_end(&mut bytes)?;
        Ok(bytes)
    }

    /// Sends one frame of the result.
    pub fn send(&self, bytes: &[u8]) -> io::Result<()> {
        write_frame(&mut *self.socket.borrow_mut(), DATA, bytes)
    }

    /// Sends one frame of JSON.
    pub fn send_json(&self, value: &impl Serialize) -> io::Result<()> {
        self.send(&serde_json::to_vec(value)?)
    }

    /// Makes sure that the frames sent so far reach the node, even if the child dies next.
    pub fn flush(&self) -> io::Result<()> {
        self.socket.borrow_mut().flush()
    }

    /// Waits for the node's next frame, which must be data.
    fn receive(&self) -> io::Result<Vec<u8>> {
        let mut socket = self.socket.borrow_mut();
        socket.flush()?;
        let (DATA, length) = read_head(socket.get_mut())? else {
            return Err(io::ErrorKind::InvalidInput.into());
        };
        let mut bytes = vec![0; length];
        socket.get_mut().read_exact(&mut bytes)?;
        Ok(bytes)
    }
}

/// A reader of the file that the node holds. It caches the last block.
struct RemoteFile<'p> {
    parent: &'p Parent,
    position: u64,
    block: Vec<u8>,
    block_at: u64,
    /// The length of the last requested block.
    block_bytes: u32,
}

impl RemoteFile<'_> {
    /// Replaces the cached block by the one that begins at the current position.
    fn fetch_block(&mut self) -> io::Result<()> {
        let is_sequential = self.position == self.block_end();
        self.block_bytes = if is_sequential {
            (2 * self.block_bytes).min(BLOCK_MAX_BYTES)
        } else {
            JUMP_BLOCK_BYTES
        };

        let mut request = self.position.to_le_bytes().to_vec();
        request.extend(self.block_bytes.to_le_bytes());
        write_frame(&mut *self.parent.socket.borrow_mut(), WANT, &request)?;

        self.block = self.parent.receive()?;
        self.block_at = self.position;
        Ok(())
    }

    fn block_end(&self) -> u64 {
        self.block_at + self.block.len() as u64
    }
}

impl Read for RemoteFile<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let is_at_end = self
            .parent
            .size_bytes
            .is_some_and(|size| self.position >= size);
        if buffer.is_empty() || is_at_end {
            return Ok(0);
        }
        if !(self.block_at..self.block_end()).contains(&self.position) {
            self.fetch_block()?;
        }

        let offset = (self.position - self.block_at) as usize;
        let read = (&self.block[offset..]).read(buffer)?;
        self.position += read as u64;
        Ok(read)
    }
}

impl Seek for RemoteFile<'_> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let position = match to {
            SeekFrom::Start(position) => Some(position),
            SeekFrom::Current(by) => self.position.checked_add_signed(by),
            SeekFrom::End(by) => self
                .parent
                .size_bytes
                .and_then(|size| size.checked_add_signed(by)),
        };
        self.position = position.ok_or(io::ErrorKind::InvalidInput)?;
        Ok(self.position)
    }
}
