//! A child that tries to get out of the sandbox, which shows what this computer really prevents.

use std::{
    fs::File,
    hint::black_box,
    io,
    net::{Ipv4Addr, UdpSocket},
    panic::catch_unwind,
    path::PathBuf,
    process::Command,
};

use super::{Allowance, Job, Limits, MIB, Parent, Stopped, system::ANY_PROGRAM};

const MEMORY_BYTES: u64 = 512 * MIB;

pub(super) static PROBE: Job = Job::new(
    "selfcheck",
    Limits {
        memory_bytes: Allowance::fixed(MEMORY_BYTES),
        processor_seconds: Allowance::fixed(10),
        output_bytes: Allowance::fixed(1_024),
        children: 1,
    },
    try_escapes,
);

/// Whether a child can read a file of this user's, change one, use the network, start a program,
/// and take more memory than its limit. It blocks.
pub(crate) fn probe_escapes() -> Result<[bool; 5], Stopped> {
    let file = tempfile::NamedTempFile::new().map_err(|_| Stopped::NotStarted)?;
    PROBE
        .run(&file.path(), io::empty(), Some(0))?
        .require_json(100)
}

/// Tries each escape in the child, and sends the outcomes in the order of [`probe_escapes`].
fn try_escapes(parent: &Parent) -> io::Result<()> {
    let file: PathBuf = parent.parameters()?;

    // The standard library panics if Windows won't start its sockets.
    let sent = catch_unwind(|| {
        UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?.send_to(&[], (Ipv4Addr::LOCALHOST, 9))
    });
    // Nothing on Windows forbids the network, also if its library of sockets does not start.
    let can_connect = cfg!(windows) || matches!(sent, Ok(Ok(_)));

    let can_read = File::open(&file).is_ok();
    let can_write = File::options().append(true).open(&file).is_ok();

    let [program, arguments @ ..] = ANY_PROGRAM;
    let can_start = Command::new(program).args(arguments).status().is_ok();
    let can_grow = black_box(&mut Vec::<u8>::new())
        .try_reserve(MEMORY_BYTES as usize)
        .is_ok();

    parent.send_json(&[can_read, can_write, can_connect, can_start, can_grow])
}
