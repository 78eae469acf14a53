//! The mails of a request: those that Allod sent, and those that came back.
//!
//! A mailing is `Unknown -> Sent | Refused`, and a bounce ends it as `Bounced`. It is stored as
//! `Unknown` before the server gets the letter, so that is what a crash leaves behind.

use allod_text::time_text::parse_rfc3339;

use crate::{Day, LetterStep, Medium, Proceeding, StepKind};

/// A bounce that comes later changes nothing. Mail servers give up within five days, and a company
/// that got the letter must not be able to reset its deadline with a bounce of its own making.
const BOUNCE_WITHIN_DAYS: i64 = 7;

/// Replies that share a limit, so that one sort can't crowd out another.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ReplyQuota {
    Replies,
    Automatic,
    Doubtful,
    Bounces,
}

impl ReplyQuota {
    /// Together with the mails that Allod sends, these leave a fifth of a record's fields to the
    /// person's own steps.
    const fn limit(self) -> usize {
        match self {
            Self::Replies => 8,
            Self::Automatic | Self::Doubtful => 4,
            Self::Bounces => MAILINGS_MAX,
        }
    }
}

/// The most mails that Allod sends for one request: its three letters, and a few that came back.
pub const MAILINGS_MAX: usize = 10;

/// The day of a time in RFC 3339.
fn day_of(at: &str) -> Day {
    parse_rfc3339(at)
        .map(Day::from_timestamp)
        .unwrap_or_default()
}

json_enums! {
    /// What became of a mailing.
    #[derive(Default)]
    pub enum MailingOutcome {
        #[default]
        Unknown,
        Sent,
        /// It surely did not leave.
        Refused,
        Bounced,
    }
}

json_structs! {
    /// One attempt to send a letter through the person's mail account.
    #[derive(Clone, Default)]
    #[serde(default)]
    pub struct Mailing {
        /// With its angle brackets.
        message_id: String,
        from: String,
        to: String,
        at: String,
        /// The index of the letter among the steps.
        #[serde(deserialize_with = "allod_text::json::integer")]
        letter: u64,
        outcome: MailingOutcome,
    }
}

impl Mailing {
    pub fn day(&self) -> Day {
        day_of(&self.at)
    }
}

json_enums! {
    /// Who wrote a reply: a person, a program, or a mail server that gave up.
    #[derive(Default)]
    pub enum ReplyKind {
        #[default]
        Reply,
        Automatic,
        Bounce,
    }

    /// What a reply names: the Message-ID of a letter, or the reference of its request.
    #[derive(Default)]
    pub enum ReplyMatch {
        Thread,
        #[default]
        Reference,
    }
}

json_structs! {
    /// A mail about a request. Its sender chose `from`, `subject`, `text` and `files`.
    #[derive(Clone, Default)]
    #[serde(default)]
    pub struct LetterReply {
        reply: String,
        /// When it arrived in the mail account.
        at: String,
        from: String,
        kind: ReplyKind,
        matched_by: ReplyMatch,
        /// The person's provider confirmed that it comes from the recipient's domain.
        sure: bool,
        /// It is a mail server's notice that the letter is still on its way.
        delayed: bool,
        /// For a bounce, the address that the letter did not reach.
        undelivered_to?: String,
        /// The Message-ID of a confirmed mail, which a reply to it names.
        message_id?: String,
        subject: String,
        text: String,
        /// The names of the files that are kept.
        files: Vec<String>,
        /// The record of each of these files.
        kept: Vec<String>,
        /// Some of it is only in the mail account.
        cut: bool,
        /// The person said that it is not an answer.
        aside: bool,
    }
}

impl LetterReply {
    pub fn day(&self) -> Day {
        day_of(&self.at)
    }

    /// Whether anybody who saw the letter's subject could have written it.
    pub fn is_doubtful(&self) -> bool {
        !self.sure && self.matched_by == ReplyMatch::Reference
    }

    /// Whether the company may have written it. A mail server's report is not an answer.
    pub fn may_answer(&self) -> bool {
        self.kind != ReplyKind::Bounce && !self.delayed
    }

    fn quota(&self) -> ReplyQuota {
        match self.kind {
            ReplyKind::Bounce => ReplyQuota::Bounces,
            _ if self.is_doubtful() => ReplyQuota::Doubtful,
            ReplyKind::Automatic => ReplyQuota::Automatic,
            ReplyKind::Reply => ReplyQuota::Replies,
        }
    }
}

impl Proceeding {
    /// Whether the newest letter waits to be sent.
    pub fn is_unsent(&self) -> bool {
        self.steps
            .last()
            .is_some_and(|step| step.what.is_letter() || step.what == StepKind::Bounced)
    }

    /// The last attempt to send the newest letter, of those that may have left.
    pub fn last_mailing(&self) -> Option<&Mailing> {
        let newest = self.newest_letter_index() as u64;
        self.mailings
            .iter()
            .rfind(|mailing| mailing.letter == newest && mailing.outcome != MailingOutcome::Refused)
    }

    /// That attempt, if the letter still waits because it bounced or its outcome is unknown.
    pub fn failed_mailing(&self) -> Option<&Mailing> {
        if self.is_unsent() {
            self.last_mailing()
        } else {
            None
        }
    }

    /// Whether the newest letter may have left, although it does not count as sent.
    pub fn is_in_doubt(&self) -> bool {
        self.failed_mailing()
            .is_some_and(|mailing| mailing.outcome == MailingOutcome::Unknown)
    }

    /// Whether a bounce of this mailing takes back that the letter was sent. It does not if the
    /// letter also went another way, or if the company has shown that it got it.
    pub fn is_undone_by(&self, mailing: &Mailing, bounced_on: Day) -> bool {
        let is_mailed = |step: &LetterStep| {
            step.what == StepKind::Sent && step.by.is_none_or(|by| by == Medium::Email)
        };
        let is_proof = |reply: &LetterReply| {
            reply.sure && reply.kind == ReplyKind::Reply && reply.at >= mailing.at
        };

        let is_last_mailing = self
            .last_mailing()
            .is_some_and(|last| last.message_id == mailing.message_id);
        is_last_mailing
            && self.steps.last().is_some_and(is_mailed)
            && bounced_on.days_since(mailing.day()) <= BOUNCE_WITHIN_DAYS
            && !self.replies.iter().any(is_proof)
    }

    /// The replies in the order of their arrival.
    pub fn replies_by_arrival(&self) -> Vec<&LetterReply> {
        let mut replies: Vec<_> = self.replies.iter().collect();
        replies.sort_by_key(|reply| &reply.at);
        replies
    }

    pub fn find_reply(&self, id: &str) -> Option<&LetterReply> {
        self.replies.iter().find(|reply| reply.reply == id)
    }

    /// Whether the person has filed this reply as an answer.
    pub fn has_filed(&self, reply: &LetterReply) -> bool {
        self.steps.iter().any(|step| step.reply == reply.reply)
    }

    /// Whether Allod offers to file a reply. An answer settles the mail that came before it.
    pub fn can_file(&self, reply: &LetterReply) -> bool {
        let is_later = |answer: &LetterStep| match self.find_reply(&answer.reply) {
            Some(filed) => reply.at > filed.at,
            None => reply.day() > answer.on,
        };
        reply.kind == ReplyKind::Reply
            && !self.has_filed(reply)
            && self.last_step(StepKind::Withdrawn).is_none()
            && self.last_answer().is_none_or(is_later)
    }

    /// Whether the person has yet to say what a reply is, or to reply to it.
    pub fn is_open(&self, reply: &LetterReply) -> bool {
        self.can_file(reply) && !reply.aside && !self.has_replied_to(reply)
    }

    /// Whether a mail may be the answer, even if the person has replied to it.
    pub fn has_unfiled_reply(&self) -> bool {
        self.replies
            .iter()
            .any(|reply| self.can_file(reply) && !reply.aside)
    }

    /// What became of the last mail to this address.
    pub fn outcome_at(&self, to: &str) -> Option<MailingOutcome> {
        self.mailings
            .iter()
            .rfind(|mailing| mailing.to.eq_ignore_ascii_case(to))
            .map(|mailing| mailing.outcome)
    }

    /// The mailing that went out after this bounce, if there is one.
    pub fn mailing_after_bounce(&self, bounce: &LetterReply) -> Option<&Mailing> {
        let is_bounced = |mailing: &Mailing| {
            mailing.outcome == MailingOutcome::Bounced && mailing.to == bounce.undelivered_to
        };
        let index = self.mailings.iter().rposition(is_bounced)?;
        let letter = self.mailings[index].letter;
        self.mailings[index..]
            .iter()
            .find(|later| later.letter == letter && later.outcome == MailingOutcome::Sent)
    }

    /// Whether one more reply of this sort is kept.
    pub fn has_room_for(&self, reply: &LetterReply) -> bool {
        let quota = reply.quota();
        let stored = self.replies.iter().filter(|stored| stored.quota() == quota);
        stored.count() < quota.limit()
    }
}
