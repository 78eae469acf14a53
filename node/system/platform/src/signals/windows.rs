//! The console's control events on Windows. A node without a window gets none at logoff, and is
//! ended as by a kill.

use std::io;

use tokio::signal::windows::{
    CtrlBreak, CtrlC, CtrlClose, CtrlShutdown, ctrl_break, ctrl_c, ctrl_close, ctrl_shutdown,
};

use super::StopSignal;

pub struct Signals {
    interrupt: CtrlC,
    close: CtrlClose,
    terminate: CtrlBreak,
    shutdown: CtrlShutdown,
}

impl Signals {
    /// Installs the handlers. It needs a tokio runtime.
    pub fn listen() -> io::Result<Self> {
        Ok(Self {
            interrupt: ctrl_c()?,
            close: ctrl_close()?,
            terminate: ctrl_break()?,
            shutdown: ctrl_shutdown()?,
        })
    }

    /// A closed console is never ignored.
    pub(super) fn listen_for_hang_up(&mut self) -> io::Result<bool> {
        Ok(false)
    }

    /// Waits for the next event.
    pub async fn next(&mut self) -> StopSignal {
        tokio::select! {
            _ = self.interrupt.recv() => StopSignal::Interrupt,
            _ = self.close.recv() => StopSignal::HangUp,
            _ = self.terminate.recv() => StopSignal::Terminate,
            _ = self.shutdown.recv() => StopSignal::Terminate,
        }
    }
}
