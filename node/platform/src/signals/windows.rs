//! The console's control events on Windows. A node without a window gets none at logoff, and is
//! ended as by a kill.

use std::io;

use tokio::signal::windows::{
    CtrlBreak, CtrlC, CtrlClose, CtrlShutdown, ctrl_break, ctrl_c, ctrl_close, ctrl_shutdown,
};

use super::StopSignal;

pub struct Signals(CtrlC, CtrlClose, CtrlBreak, CtrlShutdown);

impl Signals {
    pub fn listen() -> io::Result<Self> {
        Ok(Self(
            ctrl_c()?,
            ctrl_close()?,
            ctrl_break()?,
            ctrl_shutdown()?,
        ))
    }

    /// A closed console is never ignored.
    pub(super) fn hear_hang_up(&mut self) -> io::Result<bool> {
        Ok(false)
    }

    pub async fn next(&mut self) -> StopSignal {
        tokio::select! {
            _ = self.0.recv() => StopSignal::Interrupt,
            _ = self.1.recv() => StopSignal::HangUp,
            _ = self.2.recv() => StopSignal::Terminate,
            _ = self.3.recv() => StopSignal::Terminate,
        }
    }
}
