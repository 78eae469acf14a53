//! Stop signals on Linux and macOS.

use std::io;

use tokio::signal::unix::{Signal, SignalKind, signal};

use super::StopSignal;

pub struct Signals {
    terminate: Signal,
    hang_up: Option<Signal>,
    interrupt: Signal,
}

impl Signals {
    /// Installs the handlers. It needs a tokio runtime.
    pub fn listen() -> io::Result<Self> {
        Ok(Self {
            terminate: signal(SignalKind::terminate())?,
            hang_up: if is_hang_up_ignored() {
                None
            } else {
                Some(signal(SignalKind::hangup())?)
            },
            interrupt: signal(SignalKind::interrupt())?,
        })
    }

    /// Receives SIGHUP even if it was ignored, and returns whether it was.
    pub(super) fn listen_for_hang_up(&mut self) -> io::Result<bool> {
        let was_ignored = self.hang_up.is_none();
        if was_ignored {
            self.hang_up = Some(signal(SignalKind::hangup())?);
        }
        Ok(was_ignored)
    }

    /// Waits for the next signal.
    pub async fn next(&mut self) -> StopSignal {
        let hung_up = async {
            match &mut self.hang_up {
                Some(signal) => signal.recv().await,
                None => std::future::pending().await,
            }
        };
        tokio::select! {
            _ = self.terminate.recv() => StopSignal::Terminate,
            _ = hung_up => StopSignal::HangUp,
            _ = self.interrupt.recv() => StopSignal::Interrupt,
        }
    }
}

/// Whether SIGHUP is ignored, as under `nohup`.
#[expect(
    unsafe_code,
    reason = "the standard library does not tell how a signal is handled"
)]
fn is_hang_up_ignored() -> bool {
    // SAFETY: an all-zero `sigaction` is a valid one; the call writes to it, sets nothing, and it
    // outlives the call.
    unsafe {
        let mut action: libc::sigaction = std::mem::zeroed();
        libc::sigaction(libc::SIGHUP, std::ptr::null(), &raw mut action) == 0
            && action.sa_sigaction == libc::SIG_IGN
    }
}
