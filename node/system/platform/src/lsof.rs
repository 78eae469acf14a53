//! Asks `lsof`, which is part of macOS, what this user's programs have open.
//!
//! macOS has no `/proc`, and the structures of its own calls come only with Apple's SDK. `lsof`
//! gives the same answers on Linux, where the tests run it.

use std::{
    collections::HashSet,
    net::SocketAddr,
    process::{Command, Stdio},
};

use crate::user::own_user;

const PROGRAM: &str = if cfg!(target_os = "macos") {
    "/usr/sbin/lsof"
} else {
    "/usr/bin/lsof"
};

/// One line for each field, which begins with the field's letter. It is empty if `lsof` can't be
/// run.
fn run_lsof(options: &[&str]) -> String {
    let mut command = Command::new(PROGRAM);
    command
        .args(["-n", "-P", "-w", "-a", "-u", &own_user().0])
        .args(options)
        .env_clear()
        .stdin(Stdio::null());
    command
        .output()
        .map(|output| String::from_utf8_lossy(&output.stdout).into_owned())
        .unwrap_or_default()
}

/// Whether a program of this user has a TCP socket that is connected from `from` to `to`.
pub fn has_connection(from: SocketAddr, to: SocketAddr) -> bool {
    let port_filter = format!("-iTCP:{}", from.port());
    let listing = run_lsof(&[&port_filter, "-sTCP:ESTABLISHED", "-Fn"]);
    let connection = format!("n{from}->{to}");
    listing.lines().any(|line| line == connection)
}

/// The device and inode of each file that a program of this user has open for writing.
pub fn written_files() -> HashSet<(u64, u64)> {
    run_lsof(&["-FfaDi"])
        .split("\nf")
        .filter_map(parse_written_file)
        .collect()
}

/// Parses the lines about one open file into its device and inode, if it is open for writing.
fn parse_written_file(lines: &str) -> Option<(u64, u64)> {
    let field = |prefix: &str| {
        lines
            .lines()
            .skip(1)
            .find_map(|line| line.strip_prefix(prefix))
    };
    if !matches!(field("a")?, "w" | "u") {
        return None;
    }

    let device = u64::from_str_radix(field("D0x")?, 16).ok()?;
    let inode = field("i")?.parse().ok()?;
    Some((device, inode))
}

#[cfg(test)]
mod tests {
    use std::{
        fs::File,
        net::{TcpListener, TcpStream},
        os::{fd::OwnedFd, unix::fs::MetadataExt},
    };

    use super::*;

    #[test]
    fn a_programs_connection_and_the_file_that_it_writes_are_found_and_nothing_else() {
        assert!(
            std::path::Path::new(PROGRAM).exists(),
            "this test needs lsof"
        );

        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let written = tempfile::tempfile().unwrap();
        let call = TcpStream::connect(listener.local_addr().unwrap()).unwrap();
        let read = File::open(PROGRAM).unwrap();
        let from = call.local_addr().unwrap();
        let to = call.peer_addr().unwrap();
        let [is_written, is_read] =
            [&written, &read].map(|file| file.metadata().map(|it| (it.dev(), it.ino())).unwrap());
        let mut command = Command::new("sleep");

        let mut program = command
            .arg("600")
            .stdin(OwnedFd::from(call))
            .stdout(written)
            .stderr(read)
            .spawn()
            .unwrap();
        let files = written_files();
        let is_connected = has_connection(from, to);
        let is_mistaken = has_connection(SocketAddr::new([127, 0, 0, 2].into(), from.port()), to);
        program.kill().and_then(|()| program.wait()).unwrap();
        assert!(is_connected && !is_mistaken);
        assert!(files.contains(&is_written) && !files.contains(&is_read));
    }
}
