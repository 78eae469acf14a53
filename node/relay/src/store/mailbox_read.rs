//! One mailbox of a read, and how far it has been read.

use allod_protocol::model::relay::MailboxName;

/// How far a mailbox was read: the `seq` of its last stored message, and that of its last frame.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Position {
    pub(super) stored: i64,
    pub(super) frame: i64,
}

/// Which mailboxes an answer serves first.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Precedence {
    /// Something has just come for it.
    New,
    /// It is read from an older cursor, or had more than an earlier answer took.
    Backlog,
}

/// How far an answer got with a mailbox.
#[derive(Clone, Copy)]
pub(super) enum Progress {
    NotReached,
    Partial,
    Finished,
}

/// One mailbox of a read, which making the answer updates.
pub(super) struct MailboxRead {
    pub(super) name: MailboxName,
    pub(super) position: Position,
    pub(super) precedence: Precedence,
    /// Its place in its reader's backlog, if it is near the front.
    pub(super) place: Option<usize>,
    pub(super) progress: Progress,
    /// Whether the answer has items of it, or lists it as missing.
    pub(super) is_in_answer: bool,
}

impl MailboxRead {
    pub(super) const fn new(name: MailboxName, position: Position, precedence: Precedence) -> Self {
        Self {
            name,
            position,
            precedence,
            place: None,
            progress: Progress::NotReached,
            is_in_answer: false,
        }
    }
}
