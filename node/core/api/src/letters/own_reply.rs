//! What the person writes back to a company that has replied to a letter.

use crate::{
    Letter, LetterReply, MailedRequestJson, Mailing, MailingOutcome, Proceeding, StepKind,
};

/// The most own replies of one request. Each takes a dozen of its record's fields.
pub const OWN_REPLIES_MAX: usize = 6;
/// The most files of one reply.
pub const ATTACHMENTS_MAX: usize = 10;
/// Their size together. In Base64 it stays under the 25 MB that most providers carry.
pub const ATTACHMENTS_MAX_BYTES: usize = 18_000_000;

operations! {
    /// Holds a file for a reply. The body is the file as it is. Unless the reply is sent, the file
    /// is removed at the next start, or once many newer ones are held.
    POST "/v1/attachments" UploadAttachment(name: String) -> AttachmentJson, is_upload = true;

    /// Shows a reply as it would leave, and stores nothing.
    POST "/v1/letters/{id}/reply/preview" PreviewReply[id](draft: ReplyDraft) -> ReplyPreviewJson;

    /// Sends the reply whose preview had this fingerprint, once. A clock that was stopped runs
    /// again.
    POST "/v1/letters/{id}/reply" SendReply[id](draft: ReplyDraft, fingerprint: String) {
        /// The mail account to send from. It may be left out if there is only one.
        from: Option<String>,
        /// Only notes that the person has sent it.
        by_hand: bool,
    } -> MailedRequestJson;
}

json_structs! {
    /// What the person chose for a reply.
    #[derive(Clone, Default)]
    #[serde(default)]
    pub struct ReplyDraft {
        /// The mail that it answers; empty if the company's reply came another way.
        reply: String,
        /// One of the preview's `recipients`; the first of them if empty.
        to: String,
        text: String,
        /// The fingerprints of its attachments.
        files: Vec<String>,
    }

    /// A file that goes with a reply.
    pub struct AttachmentJson {
        fingerprint: String,
        name: String,
    }

    /// All that a reply would send.
    pub struct ReplyPreviewJson {
        letter: Letter,
        files: Vec<AttachmentJson>,
        /// The Message-IDs that it names. It answers the last of them.
        thread: Vec<String>,
        /// The only addresses to which it may go.
        recipients: Vec<String>,
        /// The mail accounts that can send it.
        from: Vec<String>,
        fingerprint: String,
    }

    /// A reply that the person sent, or tried to.
    #[derive(Clone, Default)]
    #[serde(default)]
    pub struct OwnReply {
        /// It has no Message-ID if the person sent the reply by hand.
        mailing: Mailing,
        /// How many steps came before it.
        #[serde(deserialize_with = "allod_text::json::integer")]
        after: u64,
        /// The mail that it answers.
        reply: String,
        subject: String,
        text: String,
        /// The names of its attachments.
        files: Vec<String>,
        /// The record of each of these files.
        kept: Vec<String>,
    }
}

impl Proceeding {
    /// The person's replies that left, or may have.
    pub fn sent_own_replies(&self) -> impl Iterator<Item = &OwnReply> {
        self.own_replies
            .iter()
            .filter(|own| own.mailing.outcome != MailingOutcome::Refused)
    }

    /// Every mail that Allod tried to send: the letters, and then the person's replies.
    pub fn all_mailings(&self) -> impl DoubleEndedIterator<Item = &Mailing> {
        let own = self.own_replies.iter().map(|own| &own.mailing);
        self.mailings
            .iter()
            .chain(own.filter(|mailing| !mailing.message_id.is_empty()))
    }

    /// Whether the person's own reply to this mail was sent.
    pub fn has_replied_to(&self, reply: &LetterReply) -> bool {
        self.own_replies
            .iter()
            .any(|own| own.reply == reply.reply && own.mailing.outcome == MailingOutcome::Sent)
    }

    /// The person's last reply, if it bounced or may not have left, and nothing was noted since.
    pub fn lost_reply(&self) -> Option<&OwnReply> {
        let last = self.sent_own_replies().last()?;
        if last.mailing.outcome == MailingOutcome::Sent {
            return None;
        }

        let mut later_steps = self.steps.iter().skip(last.after as usize);
        later_steps
            .all(|step| step.what == StepKind::Resumed)
            .then_some(last)
    }
}
