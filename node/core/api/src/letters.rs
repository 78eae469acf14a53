//! Requests that go to a company as letters.

mod day;
mod mail;
mod moving;
mod notice;
mod own_reply;
mod proceeding;

use std::time::Duration;

use allod_text::untrusted::plain;

pub use self::{day::*, mail::*, moving::*, notice::*, own_reply::*, proceeding::*};
use crate::{NextStep, RequestJson, RequestState, RightWord, SentRequestJson, Word};

/// How long a caller waits for [`SendLetter`]. Each step with the two mail servers may run into its
/// own limit.
pub const SEND_DEADLINE: Duration = Duration::from_secs(600);
/// The path that makes a rectification a notice of moving house.
pub const ADDRESS_PATH: &str = "address";

operations! {
    /// The kind, contracts and addresses with which a cancellation to this company would begin.
    GET "/v1/cancelling/{who}" ShowCancelling[who] -> CancellingJson;

    /// Notes that a reply is no answer, so that it is no longer news. It can still be filed.
    POST "/v1/letters/{id}/aside" SetReplyAside[id](reply: String) -> RequestJson;

    /// Writes a request as a letter. It stays a draft until the person says that they sent it.
    POST "/v1/letters" WriteLetter(who: String, right: RightWord) {
        /// Paths or plain words. For `rectify`, the letter gives the present value of each path,
        /// and `address` tells of a move.
        paths: Vec<String>,
        text: String,
        /// For `cancel`: which contract. Without it, the kind is `other`.
        contract: Option<NoticeRequest>,
        /// For `cancel` and a move: the contract's or customer's number; else the one that is noted
        /// for the company. For a tenancy it is the address of the home.
        number: String,
        /// The day of a move, unless it is the planned one, or of a cancellation without a letter.
        on: String,
        /// For a move: what the company is to the person, which decides what the letter asks of it.
        /// Without it, the payments decide.
        role: Option<MoveRole>,
        /// The letter gives the person's postal address even to a company that is not known to have
        /// it.
        return_address: bool,
        /// Without it, the person's country decides.
        law: Option<Law>,
        /// `en` or `fr`.
        lang: String,
        /// Shows the letter and stores nothing.
        dry_run: bool,
        /// The id that a dry run gave, so that the letter keeps the reference that the person saw.
        request: Option<String>,
    } -> SentRequestJson;

    /// Notes that a letter was sent or answered, stops or restarts its clock, or writes the next
    /// letter.
    POST "/v1/letters/{id}/steps" AddLetterStep[id](
        /// A `complaint` goes to the company first where the law says so.
        #[serde(default)]
        what: StepKind,
    ) {
        /// A day; today if empty.
        on: String,
        received: String,
        /// The last day of a cancelled contract.
        ends: String,
        by: Option<Medium>,
        ground: String,
        text: String,
        told: Vec<String>,
        found: AnswerContents,
        /// The reply that this answer is. Its day is the default for `on`.
        reply: String,
        /// The authority may tell the company who complains.
        named: bool,
        /// The language in which the days are typed.
        lang: String,
        dry_run: bool,
    } -> SentRequestJson;

    /// Sends the letter that waits, starts its clock, and leaves a copy in the mail account's Sent
    /// folder.
    POST "/v1/letters/{id}/send" SendLetter[id] {
        /// The mail account to send from. It may be left out if there is only one.
        from: Option<String>,
        /// `letter.outgoing.fingerprint` of the answer that the person was shown.
        fingerprint: String,
        /// Sends the letter even though it may have left before.
        again: bool,
        /// Shows the mail and sends nothing.
        dry_run: bool,
    } -> MailedRequestJson;
}

json_enums! {
    /// The law of the place where the person lives.
    #[derive(PartialOrd, Ord)]
    #[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
    pub enum Law {
        Eu,
        Fr,
        Uk,
        California,
    }
}

impl Law {
    /// Its name in JSON and in the files of `node/modules/household/wording/letters`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Eu => "eu",
            Self::Fr => "fr",
            Self::Uk => "uk",
            Self::California => "california",
        }
    }
}

states! {
    /// From which day the clock of a request by letter runs.
    pub enum ClockStart {
        /// The day on which the company received it.
        Received = "received",
        /// The day on which it was sent.
        Sent = "sent",
        /// That day, plus the days that the post takes.
        Post = "post",
    }
}

json_structs! {
    /// Where a request stands today.
    #[derive(Clone, Default)]
    pub struct LetterStanding {
        today: Day,
        state: Word<RequestState> as String,
        /// The day after which the clock runs. For a draft it is today.
        start: Day,
        /// `received`, `sent`, or `post` (sending, plus the days that the post takes).
        counted_from: Word<ClockStart> as String,
        due: Day,
        /// Whether the law sets `due`, or only the letter asks for it.
        by_law: bool,
        confirm_by: Option<Day>,
        /// Until when the company could still extend.
        extendable_to: Option<Day>,
        /// `send`, `remind`, `complain`, `resume` or `inquire`; empty once the request has ended.
        next: Word<NextStep> as String,
        next_to: String,
        next_on: Day,
        /// What was asked and has not been found in an answer.
        missing: Vec<String>,
    }

    /// The letters and clocks of a request.
    #[derive(Clone)]
    pub struct LetterJson {
        proceeding: Proceeding,
        standing: LetterStanding,
        /// The request itself went over Allod. A reminder or a complaint about it is written, but
        /// not stored.
        over_allod: bool,
        /// Where one request is shown: the mail that Allod can send, if a letter waits and has an
        /// email address.
        outgoing?: Option<OutgoingMail>,
        /// Where a draft is shown: an earlier request for the same thing that the company has yet
        /// to answer.
        earlier?: Option<EarlierRequest>,
    }

    /// An open request that a new one would repeat.
    #[derive(Clone)]
    pub struct EarlierRequest {
        /// Its short id.
        request: String,
        /// The day on which it was sent, or else written.
        on: Day,
        sent: bool,
    }
}

impl LetterJson {
    /// Describes this request if it is still open, and asks the company with one of these ids for
    /// this right.
    pub fn as_earlier(&self, company_ids: &[String], right: RightWord) -> Option<EarlierRequest> {
        let proceeding = &self.proceeding;
        let is_open = self.standing.next != NextStep::Nothing && proceeding.last_answer().is_none();
        if !is_open || proceeding.right != right || !company_ids.contains(&proceeding.addressee()) {
            return None;
        }

        let sent = proceeding.last_posted(StepKind::Request);
        let step = sent
            .map(|posted| posted.sent)
            .or(proceeding.steps.first())?;
        Some(EarlierRequest {
            request: proceeding.reference(),
            on: step.on,
            sent: sent.is_some(),
        })
    }

    /// Whether the day of the next step has passed.
    pub fn is_next_step_due(&self) -> bool {
        self.standing.today > self.standing.next_on
    }

    /// Whether some further replies would not be kept.
    pub fn is_full(&self) -> bool {
        self.proceeding
            .replies
            .iter()
            .any(|reply| !self.proceeding.has_room_for(reply))
    }
}

json_structs! {
    /// A mail that waits for the person's yes.
    #[derive(Clone)]
    pub struct OutgoingMail {
        /// The mail accounts that can send it.
        from: Vec<String>,
        to: String,
        /// A hash of its text, its recipient and the earlier attempts.
        fingerprint: String,
    }

    /// A request whose letter was just sent.
    pub struct MailedRequestJson {
        #[serde(flatten)]
        request: RequestJson,
        /// Whether the mail account's Sent folder has a copy.
        in_sent_folder: bool,
    }

    /// The whole text of a letter, and its recipient.
    #[derive(Clone, Default, PartialEq, Eq)]
    #[serde(default)]
    pub struct Letter {
        /// `en` or `fr`.
        lang: String,
        /// The lines of the sender.
        from: Vec<String>,
        /// The lines of the recipient.
        to: Vec<String>,
        /// The recipient's mail address; empty if it is not known.
        email: String,
        dated: String,
        subject: String,
        /// Paragraphs, from the greeting to the closing.
        body: Vec<String>,
        /// Who signs.
        name: String,
    }
}

impl Letter {
    /// The letter as plain text, without anything that could move a terminal's cursor.
    pub fn text(&self) -> String {
        let block = |lines: &[String]| {
            lines
                .iter()
                .map(|line| plain(line))
                .collect::<Vec<_>>()
                .join("\n")
        };
        let mut blocks = vec![
            block(&self.from),
            block(&self.to),
            plain(&self.dated),
            plain(&self.subject),
        ];
        blocks.extend(self.paragraphs().map(block));
        blocks.push(plain(&self.name));
        blocks.join("\n\n") + "\n"
    }

    /// Each paragraph, together with the list items that follow it.
    pub fn paragraphs(&self) -> impl Iterator<Item = &[String]> {
        self.body.chunk_by(|_, next| next.starts_with("– "))
    }
}
