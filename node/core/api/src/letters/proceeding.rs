//! One request by letter: what was asked, and each step since. Steps are only ever added.

use allod_text::names::derive_record_id;

use crate::{
    ContractNotice, Day, Law, Letter, LetterMove, LetterReply, Mailing, Medium, MoveRole, OwnReply,
    RightWord, addressee_id, field::Optional,
};

json_structs! {
    /// A request by letter, as it is stored.
    #[derive(Clone)]
    pub struct Proceeding {
        request: String,
        who: String,
        /// The id of that company in the register. Older letters have none.
        #[serde(default)]
        company: String,
        right: RightWord,
        law: Law,
        /// The language of its letters.
        lang: String,
        /// Who hears a complaint.
        authority: String,
        /// When the first letter was written.
        written: String,
        #[serde(default)]
        paths: Vec<String>,
        #[serde(default)]
        text: String,
        /// The contract that a cancellation ends. Older letters have none.
        #[serde(default)]
        notice: Option<ContractNotice>,
        /// The move that a rectification tells of.
        #[serde(default)]
        moving: Option<LetterMove>,
        steps: Vec<LetterStep>,
        /// The attempts to send its letters through the person's mail account.
        #[serde(default)]
        mailings: Vec<Mailing>,
        /// The mails that came about it, in the order in which Allod found them.
        #[serde(default)]
        replies: Vec<LetterReply>,
        /// What the person wrote back.
        own_replies?: Vec<OwnReply>,
    }
}

impl Proceeding {
    /// The short id, which its letters carry.
    pub fn reference(&self) -> String {
        self.request
            .chars()
            .take("r-".len() + allod_protocol::model::id::SHOWN_LETTERS)
            .collect()
    }

    /// The id of the company to which its letters go.
    pub fn addressee(&self) -> String {
        addressee_id(&self.company, &self.who)
    }

    /// The move, if the letter is a notice to a supplier and not a correction of data.
    pub fn move_notice(&self) -> Option<&LetterMove> {
        self.moving
            .as_ref()
            .filter(|moving| moving.role != MoveRole::Other)
    }

    /// The right whose clock and authority apply. A notice of a move is about a contract, as a
    /// cancellation is.
    pub fn governed_by(&self) -> RightWord {
        if self.move_notice().is_some() {
            RightWord::Cancel
        } else {
            self.right
        }
    }

    /// Whether it is about `data` or about a `contract`.
    pub fn family(&self) -> &'static str {
        self.governed_by().family()
    }

    pub fn is_about_contract(&self) -> bool {
        self.governed_by().is_about_contract()
    }

    /// The table of its texts.
    pub fn topic(&self) -> &'static str {
        if self.move_notice().is_some() {
            "move"
        } else {
            self.right.word()
        }
    }

    /// The last day of the cancelled contract, if the person has stated one.
    pub fn stated_end(&self) -> Option<Day> {
        self.steps.iter().rev().find_map(|step| step.ends)
    }

    /// Whether a letter to the company reveals more than the person's name and email address. Later
    /// letters quote and enclose the earlier ones, and the company's answers.
    pub fn reveals_personal_data(&self) -> bool {
        let reveals_more = |step: &LetterStep| {
            let has_address = step.what != StepKind::Complaint
                && step.letter.iter().any(|letter| letter.from.len() > 2);
            has_address || !step.text.is_empty() || !step.ground.is_empty()
        };
        self.right == RightWord::Rectify
            || self.notice.is_some()
            || !self.text.is_empty()
            || self.steps.iter().any(reveals_more)
    }

    /// The letters that went out. A second `Sent` for the same letter corrects the first.
    pub fn posted_letters(&self) -> Vec<PostedLetter<'_>> {
        let mut letters = Vec::new();
        for (index, written) in self.steps.iter().enumerate() {
            if written.what.is_letter()
                && let Some(sent) = self.sent_step(index)
            {
                letters.push(PostedLetter {
                    index,
                    written,
                    sent,
                });
            }
        }
        letters
    }

    /// The step that says how the letter at this index went out, unless it came back since.
    pub fn sent_step(&self, index: usize) -> Option<&LetterStep> {
        let later_steps = self.steps[index + 1..]
            .iter()
            .take_while(|step| !step.what.is_letter());
        let last = later_steps
            .filter(|step| matches!(step.what, StepKind::Sent | StepKind::Bounced))
            .last();
        last.filter(|step| step.what == StepKind::Sent)
    }

    /// The last letter of this kind that went out.
    pub fn last_posted(&self, what: StepKind) -> Option<PostedLetter<'_>> {
        self.posted_letters()
            .into_iter()
            .rfind(|posted| posted.written.what == what)
    }

    /// The copies that are enclosed with the letter at this index.
    pub fn enclosures(&self, index: usize) -> Vec<Letter> {
        self.posted_letters()
            .into_iter()
            .filter(|posted| posted.index < index && posted.written.what != StepKind::Complaint)
            .filter_map(|posted| posted.written.letter.clone())
            .collect()
    }

    /// The index of the newest letter.
    pub fn newest_letter_index(&self) -> usize {
        self.steps
            .iter()
            .rposition(|step| step.what.is_letter())
            .unwrap_or_default()
    }

    /// The name of a letter's files, without the extension: the company, the day, and what it is.
    pub fn file_stem(&self, index: usize) -> String {
        let step = &self.steps[index];
        let what = if step.what == StepKind::Request {
            self.topic().to_owned()
        } else {
            step.what.word()
        };
        format!(
            "{}-{}-{what}",
            derive_record_id(&self.who),
            String::from(step.on)
        )
    }

    /// The last step of this kind.
    pub fn last_step(&self, what: StepKind) -> Option<&LetterStep> {
        self.steps.iter().rfind(|step| step.what == what)
    }

    /// The last step that is an answer, in full, in part or as a refusal.
    pub fn last_answer(&self) -> Option<&LetterStep> {
        self.steps.iter().rfind(|step| step.what.is_answer())
    }
}

/// A letter that went out.
#[derive(Clone, Copy)]
pub struct PostedLetter<'p> {
    /// The index of `written` among the steps.
    pub index: usize,
    /// The step at which it was written.
    pub written: &'p LetterStep,
    /// The step at which it was sent.
    pub sent: &'p LetterStep,
}

json_enums! {
    /// What happened. The first four are letters that were written; an `escalation` is a complaint
    /// to the company itself.
    #[derive(Default)]
    pub enum StepKind {
        #[default]
        Request,
        Reminder,
        Escalation,
        Complaint,
        Sent,
        Paused,
        Resumed,
        Extended,
        Answered,
        Partly,
        Refused,
        /// The person said which questions the answers cover, or when a cancelled contract ends.
        Checked,
        Withdrawn,
        /// The mail with the newest letter came back, so that letter is not sent after all.
        Bounced,
    }
}

impl StepKind {
    /// Its name in JSON.
    pub fn word(self) -> String {
        format!("{self:?}").to_lowercase()
    }

    pub fn is_letter(self) -> bool {
        matches!(
            self,
            Self::Request | Self::Reminder | Self::Escalation | Self::Complaint
        )
    }

    pub fn is_answer(self) -> bool {
        matches!(self, Self::Answered | Self::Partly | Self::Refused)
    }
}

json_structs! {
    /// One step. Members that do not apply to it are empty.
    #[derive(Clone, Default)]
    #[serde(default)]
    pub struct LetterStep {
        what: StepKind,
        on: Day,
        /// The exact text. Listings leave it out.
        letter: Option<Letter>,
        /// The recipient's postal address and web site, and whether Allod only guessed the
        /// recipient.
        address: String,
        web: String,
        guessed: bool,
        /// The person lives in a country whose law Allod does not know.
        foreign: bool,
        by: Option<Medium>,
        received: Option<Day>,
        /// The last day of a cancelled contract, as the person said it.
        ends: Option<Day>,
        ground: String,
        text: String,
        told: Vec<String>,
        found: AnswerContents,
        /// The reply that the person filed as this answer.
        reply: String,
    }

    /// What an answer brought.
    #[derive(Clone, Default, PartialEq, Eq)]
    #[serde(default)]
    pub struct AnswerContents {
        files: Vec<AnswerFile>,
        #[serde(default, deserialize_with = "allod_text::json::integer")]
        records: u64,
        /// The names of the fields of those records.
        things: Vec<String>,
        /// The questions and paths of the request that it deals with.
        covers: Vec<String>,
    }
}

impl Optional for AnswerContents {
    fn is_absent(&self) -> bool {
        *self == Self::default()
    }
}

json_structs! {
    /// A file that came as an answer.
    #[derive(Clone, Default, PartialEq, Eq)]
    #[serde(default)]
    pub struct AnswerFile {
        name: String,
        /// The record that holds its bytes; empty if it is too large to keep.
        kept: String,
        #[serde(default, deserialize_with = "allod_text::json::integer")]
        records: u64,
        /// Records of it were left out, since a loan would have passed them on.
        would_leave?: bool,
        /// Why it, or a file inside it, was given up: `memory`, `time`, `output`, `crashed` or
        /// `not-started`.
        stopped?: Option<StopCause>,
    }
}

json_enums! {
    /// Why the sandbox stopped reading a file.
    pub enum StopCause {
        Memory,
        Time,
        Output,
        Crashed,
        #[serde(rename = "not-started")]
        NotStarted,
    }
}
