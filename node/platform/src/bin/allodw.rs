//! The launcher for Windows, which runs the `allod` beside it without a console. The Start menu and
//! the login use it.
//!
//! It passes on its arguments and the exit code. If the page can't be opened, it shows why in a
//! dialog.

#![windows_subsystem = "windows"]

use std::{
    env,
    ffi::OsString,
    fs::File,
    io,
    process::{ExitCode, Stdio},
    thread::sleep,
    time::Duration,
};

const PAUSE: Duration = Duration::from_millis(100);

fn main() -> ExitCode {
    let words: Vec<OsString> = env::args_os().skip(1).collect();
    // Nobody waits for the other commands, and a node's log would pile up here.
    let is_awaited = words.first().is_none_or(|verb| verb == "open");
    let (code, why) =
        run(&words, is_awaited).unwrap_or_else(|error| (1, format!("allod: {error}")));
    if code != 0 && is_awaited {
        #[cfg(windows)]
        allod_platform::desktop::show_failure(why.trim());
        #[cfg(not(windows))]
        eprint!("{why}");
    }
    ExitCode::from(code)
}

/// Returns the exit code, and the errors if they are wanted.
fn run(words: &[OsString], wants_errors: bool) -> io::Result<(u8, String)> {
    let program = env::current_exe()?
        .with_file_name("allod")
        .with_extension(env::consts::EXE_EXTENSION);
    let mut command = allod_platform::process::detached(&program);
    command
        .args(words)
        .stdin(Stdio::null())
        .stdout(Stdio::null());
    let output = command
        .stderr(if wants_errors {
            Stdio::piped()
        } else {
            Stdio::null()
        })
        .output()?;

    if cfg!(windows) && words == ["stop"] {
        // The installer goes on to replace the program, which can't be opened for writing while a
        // process runs it.
        let _ = (0..100).find(|_| {
            File::options()
                .write(true)
                .open(&program)
                .inspect_err(|_| sleep(PAUSE))
                .is_ok()
        });
    }

    let code = output
        .status
        .code()
        .and_then(|code| code.try_into().ok())
        .unwrap_or(1);
    Ok((code, String::from_utf8_lossy(&output.stderr).into_owned()))
}
