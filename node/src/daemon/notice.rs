//! Tells the person at this computer that somebody asks for something: in the window in which the node runs, or on the desktop where the
//! system runs it. Never a value, nor what is asked for.

use std::{
    env,
    io::{self, IsTerminal, Write},
    process::{Command, Stdio},
    sync::Arc,
};

use super::ring::Ring;
use crate::messages::{Facts, Messages, plain};

/// Where such a line is seen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    Window,
    Desktop,
}

impl Place {
    /// Where a person would see it, if anywhere.
    #[must_use]
    pub fn of_environment() -> Option<Self> {
        // systemd waits there for word that the node is ready.
        let is_service = env::var_os("NOTIFY_SOCKET").is_some();
        if io::stdout().is_terminal() { Some(Self::Window) } else { is_service.then_some(Self::Desktop) }
    }

    /// Shows it. Where nobody can see it, it stands at the next command all the same.
    pub fn show(self, line: &str) {
        match self {
            Self::Window => {
                let _ = writeln!(io::stdout().lock(), "{line}");
            }
            Self::Desktop => {
                let mut command = Command::new("notify-send");
                command.args(["--app-name=Allod", "--", "Allod", &line.replace('&', "&amp;").replace('<', "&lt;")]);
                command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
                let _ = command.status();
            }
        }
    }
}

/// Tells how the node that just started is to be kept and opened, and then of each ask.
pub async fn tell(ring: Arc<Ring>, messages: &'static Messages, place: Place, locked: bool) {
    let mut after = ring.newest();
    let show = |line: String| tokio::task::spawn_blocking(move || place.show(&line));
    let first = [(locked, "run-locked"), (place == Place::Window, "run-stays")];
    for (_, said) in first.into_iter().filter(|(holds, _)| *holds) {
        let _ = show(messages.word(said)).await;
    }
    loop {
        let (number, asked) = ring.next_of("asked", after).await;
        after = number;
        let count = asked["selectors"].as_array().map_or(0, Vec::len) as u64;
        let peer = plain(asked["peer"].as_str().unwrap_or_default());
        let line = messages.text("asked-of-you", &Facts::none().text("peer", peer).number("count", count));
        let _ = show(line).await;
    }
}
