//! Prints a line in the node's terminal when a peer asks for something. It never names a field or a
//! value.

use std::{
    io::{self, Write},
    sync::Arc,
};

use allod_api::Text;
use allod_messages::{Messages, plain};
use allod_protocol::step::command::EventKind;
use allod_runtime::event_buffer::EventBuffer;

/// Prints how to unlock the node and keep it running, and then announces each ask.
pub async fn print_notices(
    event_buffer: Arc<EventBuffer>,
    messages: &'static Messages,
    locked: bool,
) {
    let mut after = event_buffer.newest_number();
    let print =
        |line: String| tokio::task::spawn_blocking(move || writeln!(io::stdout().lock(), "{line}"));
    if locked {
        let _ = print(messages.text("run-locked")).await;
    }

    let _ = print(messages.text("run-stays")).await;
    loop {
        let (number, asked) = event_buffer.wait_for(EventKind::Asked, after).await;
        after = number;

        let count = asked.selectors.len();
        let peer = plain(asked.peer.as_text());
        let line = messages.text(msg!("asked-of-you", peer, count));
        let _ = print(line).await;
    }
}
