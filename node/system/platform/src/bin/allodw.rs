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
    path::Path,
    process::{ExitCode, Stdio},
    thread::sleep,
    time::Duration,
};

const PAUSE: Duration = Duration::from_millis(100);

fn main() -> ExitCode {
    let arguments: Vec<OsString> = env::args_os().skip(1).collect();
    // Nobody waits for the other commands, and a node's log would pile up here.
    let is_awaited = arguments.first().is_none_or(|verb| verb == "open");
    let (code, why) =
        run(&arguments, is_awaited).unwrap_or_else(|error| (1, format!("allod: {error}")));
    if code != 0 && is_awaited {
        #[cfg(windows)]
        allod_platform::desktop::show_failure(why.trim());
        #[cfg(not(windows))]
        eprint!("{why}");
    }
    ExitCode::from(code)
}

/// Returns the exit code, and the errors if they are wanted.
fn run(arguments: &[OsString], wants_errors: bool) -> io::Result<(u8, String)> {
    let program = env::current_exe()?
        .with_file_name("allod")
        .with_extension(env::consts::EXE_EXTENSION);

    let stderr = if wants_errors {
        Stdio::piped()
    } else {
        Stdio::null()
    };
    let output = allod_platform::process::detached_command(&program)
        .args(arguments)
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(stderr)
        .output()?;

    if cfg!(windows) && arguments == ["stop"] {
        wait_until_writable(&program);
    }

    let code = output
        .status
        .code()
        .and_then(|code| code.try_into().ok())
        .unwrap_or(1);
    Ok((code, String::from_utf8_lossy(&output.stderr).into_owned()))
}

/// Waits up to ten seconds. After `stop` the installer replaces the program, which can't be opened
/// for writing while a process runs it.
fn wait_until_writable(program: &Path) {
    for _ in 0..100 {
        if File::options().write(true).open(program).is_ok() {
            return;
        }
        sleep(PAUSE);
    }
}
