//! Receives the signals that end a node or a command: SIGTERM, SIGHUP and SIGINT.
//!
//! A SIGINT ends a node at once if it is already stopping. A SIGHUP that was ignored before the
//! program started (`nohup`) stays ignored. On Windows, Ctrl-Break and a shutdown count as SIGTERM,
//! and a closed console as SIGHUP.
//!
//! A server takes SIGHUP as the order to reload, unless the signal comes from its terminal being
//! closed.

use std::{io, time::Duration};

use tokio::time::{Instant, sleep};

use crate::terminal;

#[cfg_attr(unix, path = "signals/unix.rs")]
#[cfg_attr(windows, path = "signals/windows.rs")]
mod system;

/// The installed signal handlers. After `listen`, these signals no longer end the process by
/// themselves, and `next` waits for one.
pub use self::system::Signals;

/// The exit code of a program that Ctrl-C ended.
pub(crate) const INTERRUPTED: i32 = 130;

/// How long after a SIGHUP a server watches its terminal. Some terminals send the signal just
/// before they close.
const CLOSES_WITHIN: Duration = Duration::from_secs(2);
const WATCH_EVERY: Duration = Duration::from_millis(50);

/// The signal that was received.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopSignal {
    Terminate,
    HangUp,
    Interrupt,
}

/// The cause of a clean shutdown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ShutdownCause {
    /// The `stop` command.
    Requested,
    /// SIGTERM or SIGHUP.
    Terminated,
    /// Ctrl-C, after which the program exits with [`INTERRUPTED`].
    Interrupted,
}

impl Signals {
    /// Waits for the signal that stops the node. A further SIGINT exits at once, which is safe
    /// because acknowledged writes are durable.
    pub async fn wait_for_shutdown(mut self) -> ShutdownCause {
        let signal = self.next().await;
        self.begin_shutdown(signal)
    }

    /// Like [`Self::wait_for_shutdown`], for a company's node or a relay. Each SIGHUP calls
    /// `reload`, also under `nohup`. It stops the server only if the terminal that the server has
    /// now is closed.
    ///
    /// # Errors
    /// If SIGHUP can't be received.
    pub fn wait_for_server_shutdown(
        mut self,
        reload: impl AsyncFn(),
    ) -> io::Result<impl Future<Output = ShutdownCause>> {
        let is_at_terminal = !self.listen_for_hang_up()? && terminal::is_present();
        Ok(async move {
            let mut watched_until = Instant::now();
            let signal = loop {
                let signal = tokio::select! {
                    signal = self.next() => signal,
                    () = terminal_closed(watched_until), if is_at_terminal => {
                        break StopSignal::HangUp;
                    }
                };
                if signal != StopSignal::HangUp || cfg!(windows) {
                    break signal;
                }

                reload().await;
                watched_until = Instant::now() + CLOSES_WITHIN;
            };
            self.begin_shutdown(signal)
        })
    }

    /// Makes a further SIGINT exit at once, and returns what this signal means.
    fn begin_shutdown(mut self, signal: StopSignal) -> ShutdownCause {
        tokio::spawn(async move {
            while self.next().await != StopSignal::Interrupt {}
            std::process::exit(INTERRUPTED);
        });
        match signal {
            StopSignal::Terminate | StopSignal::HangUp => ShutdownCause::Terminated,
            StopSignal::Interrupt => ShutdownCause::Interrupted,
        }
    }
}

/// Returns if the terminal closes before the deadline, and otherwise never.
async fn terminal_closed(deadline: Instant) {
    while Instant::now() < deadline {
        if !terminal::is_present() {
            return;
        }
        sleep(WATCH_EVERY).await;
    }
    std::future::pending().await
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use std::{future::pending, time::Duration};

    use super::*;
    use crate::isolation::{alone, is_alone};

    #[tokio::test]
    async fn a_second_ctrl_c_does_not_wait_for_a_node_that_takes_long_to_stop() {
        if is_alone() {
            let signals = Signals::listen().unwrap();
            let interrupt = || {
                assert!(
                    std::process::Command::new("kill")
                        .args(["-INT", &std::process::id().to_string()])
                        .status()
                        .unwrap()
                        .success()
                )
            };
            interrupt();
            assert_eq!(
                signals.wait_for_shutdown().await,
                ShutdownCause::Interrupted
            );

            interrupt();
            let _ = tokio::time::timeout(Duration::from_secs(60), pending::<()>()).await;
            return;
        }

        let test = "a_second_ctrl_c_does_not_wait_for_a_node_that_takes_long_to_stop";
        let child = alone(":", &format!("signals::tests::{test}"))
            .output()
            .unwrap();
        assert_eq!(
            child.status.code(),
            Some(INTERRUPTED),
            "{}",
            String::from_utf8_lossy(&child.stdout)
        );
    }
}
