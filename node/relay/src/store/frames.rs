//! The frames of live connections, which never reach the disk.
//!
//! A frame is dropped when it expires, or when its mailbox's owner reads on from a cursor past it.

use std::{
    cell::Cell,
    collections::{HashMap, VecDeque},
};

use allod_protocol::model::{relay::MailboxName, time::Timestamp};

use crate::{
    limits::{
        FRAME_BYTES, FRAME_LIFE, MAILBOX_BYTES, RESERVE_FRAME_BYTES, SENDER_FRAME_BYTES,
        SENDER_FRAMES, SENDER_SAFE_FRAME_BYTES, weight,
    },
    quota::{ClientAddress, Pool, Share},
    refusal::RequestResult,
};

/// The unread frames of all mailboxes.
pub(super) struct Frames {
    mailboxes: HashMap<MailboxName, VecDeque<Frame>>,
    memory: Pool,
    reserve: Pool,
    last_seq: i64,
}

pub(super) struct Frame {
    pub(super) seq: i64,
    /// The position of the last stored message when the frame came. It orders the frame among the
    /// stored messages.
    pub(super) follows: i64,
    pub(super) id: [u8; 16],
    pub(super) body: Vec<u8>,
    pub(super) was_read: Cell<bool>,
    from: ClientAddress,
    until: Timestamp,
    _share: Share,
}

/// How a frame gets into its mailbox.
pub(super) struct Admission {
    pub(super) from: ClientAddress,
    /// Whether it has room of its own, which must not depend on what its address has left.
    pub(super) may_use_reserve: bool,
    /// The position of the last stored message.
    pub(super) follows: i64,
}

impl Default for Frames {
    fn default() -> Self {
        Self {
            mailboxes: HashMap::new(),
            memory: Pool::new(FRAME_BYTES),
            reserve: Pool::new(RESERVE_FRAME_BYTES),
            last_seq: 0,
        }
    }
}

impl Frames {
    /// Refuses a frame if a limit of its mailbox, or of its sender at that mailbox, is reached.
    pub(super) fn check_mailbox(
        &self,
        to: MailboxName,
        from: ClientAddress,
        body: &[u8],
        now: Timestamp,
    ) -> RequestResult<()> {
        let new_weight = weight(body);
        let mut mailbox_weight = 0;
        let mut sender_weight = 0;
        let mut sender_frames = 0;
        for frame in self.in_mailbox(to, now) {
            mailbox_weight += weight(&frame.body);
            if frame.from.site() == from.site() {
                sender_weight += weight(&frame.body);
                sender_frames += 1;
            }
        }

        // Two senders can fill a mailbox, so one that holds little has room beyond that.
        let is_modest = sender_weight + new_weight <= SENDER_SAFE_FRAME_BYTES;
        let extra_room = if is_modest { MAILBOX_BYTES.max } else { 0 };
        MAILBOX_BYTES.check_total((mailbox_weight + new_weight).saturating_sub(extra_room))?;
        SENDER_FRAMES.check_total(sender_frames + 1)?;
        SENDER_FRAME_BYTES.check_total(sender_weight + new_weight)
    }

    /// Queues a frame, unless the relay has no memory for it.
    pub(super) fn add(
        &mut self,
        to: MailboxName,
        admission: Admission,
        id: [u8; 16],
        mut body: Vec<u8>,
        now: Timestamp,
    ) -> RequestResult<()> {
        let Admission {
            from,
            may_use_reserve,
            follows,
        } = admission;
        let size_bytes = weight(&body) as usize;
        let share = match self.memory.try_acquire(Some(from), size_bytes) {
            Err(_) if may_use_reserve => self.reserve.try_acquire(None, size_bytes),
            outcome => outcome,
        }?;

        body.shrink_to_fit();
        self.last_seq = micros(now).max(self.last_seq + 1);
        let frame = Frame {
            seq: self.last_seq,
            follows,
            id,
            body,
            was_read: Cell::default(),
            from,
            until: now.after(FRAME_LIFE),
            _share: share,
        };
        self.mailboxes.entry(to).or_default().push_back(frame);
        Ok(())
    }

    /// Drops a mailbox's frames up to and including the one at position `seq`, which its owner has
    /// read. An unknown position, such as one from before a restart, drops none.
    pub(super) fn acknowledge(&mut self, name: MailboxName, seq: i64) {
        if let Some(frames) = self.mailboxes.get_mut(&name)
            && let Some(index) = frames.iter().position(|frame| frame.seq == seq)
        {
            frames.drain(..=index);
        }
    }

    pub(super) fn remove(&mut self, name: MailboxName) {
        self.mailboxes.remove(&name);
    }

    pub(super) fn remove_expired(&mut self, now: Timestamp) {
        self.mailboxes.retain(|_, frames| {
            frames.retain(|frame| frame.until > now);
            !frames.is_empty()
        });
    }

    /// A mailbox's frames, oldest first.
    pub(super) fn in_mailbox(
        &self,
        name: MailboxName,
        now: Timestamp,
    ) -> impl Iterator<Item = &Frame> {
        self.mailboxes
            .get(&name)
            .into_iter()
            .flatten()
            .filter(move |frame| frame.until > now)
    }
}

/// A time in microseconds, which is the unit of positions.
pub(super) fn micros(time: Timestamp) -> i64 {
    i64::try_from(time.as_millis())
        .unwrap_or(i64::MAX)
        .saturating_mul(1_000)
}
