//! Decides who pays for a frame, so that its bytes count against whoever caused them.
//!
//! A frame names the mailbox for its answers, and only the two ends know that mailbox. So the relay
//! can tell the frames of one *call*, in both directions, from all others.
//!
//! | frame | who pays | and if that is spent |
//! |---|---|---|
//! | to a counter | its sender | the call's visitor, then its pass |
//! | an answer from a counter | the call's visitor | the call's pass |
//! | any other | its sender | the call's pass |

use allod_protocol::{
    model::relay::MailboxName,
    wire::frame::{Frame, Part},
};

use super::{call_table::Call, frames::Admission, ledger::Ledger, passes::Caller};
use crate::{
    limits::{SHORT_FRAME_BYTES, weight},
    quota::ClientAddress,
    refusal::RequestResult,
};

/// What a relay reads of a frame.
#[derive(Clone, Copy)]
pub(crate) struct FrameHead {
    pub(crate) part: Part,
    /// The mailbox in which its sender reads the answers.
    pub(crate) reply: MailboxName,
}

impl FrameHead {
    /// Returns `None` for a frame that this program can't decode, which is passed on all the same.
    pub(crate) fn decode(bytes: &[u8]) -> Option<Self> {
        let Frame { part, reply, .. } = Frame::decode(bytes).ok()?;
        Some(Self { part, reply })
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Direction {
    FromCaller,
    Answer,
}

impl Ledger {
    /// Queues a frame of a live connection in memory for the mailbox `to`, and wakes the mailbox's
    /// readers.
    pub(crate) fn post_frame(
        &mut self,
        to: MailboxName,
        caller: &Caller,
        head: Option<FrameHead>,
        (id, body): ([u8; 16], Vec<u8>),
    ) -> RequestResult<()> {
        self.reject_quote_request_mailbox(to)?;
        self.reject_opening_mailbox(to)?;
        self.require_mailbox(to)?;

        let now = self.now();
        let (direction, call) = match head {
            Some(head) => self.find_call(to, head.reply, caller)?,
            None => (Direction::FromCaller, Call::default()),
        };
        let account = self.account_of(caller)?;
        let is_pairing = head.is_some_and(|head| matches!(head.part, Part::PairRequest(_)));
        let paid = self
            .charge_short_frame(to, account, is_pairing, body.len())
            .and_then(|()| self.charge_frame_bytes(account, direction, call, body.len() as u64))
            .and_then(|()| self.frames.check_mailbox(to, caller.address, &body, now));

        if let Err(refusal) = paid {
            // A pass is for a peer, who needs no pairing.
            let pass = call.pass.filter(|_| !is_pairing).ok_or(refusal)?;
            let quota = &mut self.daily.pass_frame_bytes;
            quota.charge((pass, direction), weight(&body), now)?;
        }

        let has_own_room =
            account != caller.address || call.visitor.is_some() || call.pass.is_some();
        let admission = Admission {
            from: caller.address,
            may_use_reserve: has_own_room,
            follows: self.last_seq()?,
        };
        self.frames.add(to, admission, id, body, now)?;
        self.watchers.wake(to);
        Ok(())
    }

    /// Finds the call of a frame. A frame to a counter or with a pass begins one.
    fn find_call(
        &mut self,
        to: MailboxName,
        reply: MailboxName,
        caller: &Caller,
    ) -> RequestResult<(Direction, Call)> {
        let mut known = self.calls.get([to, reply]);
        let answered = self.calls.get([reply, to]);
        let pass = self.find_pass(to, caller)?;
        let is_at_counter = self.is_counter(to)?;
        if pass.is_some() || is_at_counter {
            let call = Call {
                visitor: is_at_counter.then_some((caller.address, to)),
                pass: pass.or(known.and_then(|call| call.pass)),
            };
            self.calls.insert([to, reply], call);
            known = Some(call);
        }

        // A stranger chooses the mailbox for a counter's answers, and can make them look like
        // calls.
        let is_from_counter = caller.counters.contains(&reply);
        Ok(match answered {
            Some(call) if known.is_none() || is_from_counter => (Direction::Answer, call),
            // Two peers may each have called the other, and each then uses its own pass.
            _ => (Direction::FromCaller, known.unwrap_or_default()),
        })
    }

    /// Counts a frame that costs its mailbox's owner an answer against its sender's limits at that
    /// mailbox.
    fn charge_short_frame(
        &mut self,
        to: MailboxName,
        account: ClientAddress,
        is_pairing: bool,
        size_bytes: usize,
    ) -> RequestResult<()> {
        let now = self.now();
        if size_bytes < SHORT_FRAME_BYTES || is_pairing {
            self.daily
                .short_frames_this_minute
                .charge_for(account, to, 1, now)?;
            self.daily.short_frames.charge_for(account, to, 1, now)?;
        }
        if is_pairing {
            // A large shop has many customers behind one address, such as that of its own Wi-Fi.
            let allowance = self.watchers.allowance_at(to);
            let quota = &mut self.daily.pairing_frames;
            quota.charge_with(allowance, account, to, 1, now)?;
        }
        Ok(())
    }

    /// Counts a frame's bytes against its sender or its call's visitor, as the module's table says.
    fn charge_frame_bytes(
        &mut self,
        account: ClientAddress,
        direction: Direction,
        call: Call,
        bytes: u64,
    ) -> RequestResult<()> {
        let Some((visitor, counter)) = call.visitor else {
            return self.charge_sender(account, bytes);
        };
        if direction == Direction::FromCaller && self.charge_sender(account, bytes).is_ok() {
            return Ok(());
        }

        let now = self.now();
        let allowance = self.watchers.allowance_at(counter);
        let quota = &mut self.daily.visitor_bytes;
        quota.charge_with(allowance, visitor, counter, bytes, now)
    }

    fn charge_sender(&mut self, account: ClientAddress, bytes: u64) -> RequestResult<()> {
        let now = self.now();
        self.daily.frame_bytes.charge(account, bytes, now)?;
        self.daily.bytes.charge(account, bytes, now)
    }
}
