//! One request by letter: what was asked, and each step since.
//!
//! Steps are only ever added. The state and all deadlines are computed from them, the law and the day.

use allod_core::failure::Failure;
use allod_formats::import::record_name;
use allod_protocol::{exchanges::rights::Right, model::refusal::Refusal};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    LetterRefusal,
    calendar::{Day, Period},
    contracts::{Medium, Notice},
    law::{Clock, LAWS, Law, family},
    mail::{Mailing, Reply},
    moving::{Move, Role},
};
use crate::{
    features::{companies::who::addressee, rights::right::RightWord},
    letter::Letter,
    messages::Facts,
};

/// A request by letter, as it is stored.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Proceeding {
    pub request: String,
    pub who: String,
    /// The id of that company in the register. Older letters have none.
    #[serde(default)]
    pub company: String,
    pub right: RightWord,
    pub law: Law,
    /// The language of its letters.
    pub lang: String,
    /// Who hears a complaint.
    pub authority: String,
    /// When the first letter was written.
    pub written: String,
    #[serde(default)]
    pub paths: Vec<String>,
    #[serde(default)]
    pub text: String,
    /// The contract that a cancellation ends. Older letters have none.
    #[serde(default)]
    pub notice: Option<Notice>,
    /// The move that a rectification tells of.
    #[serde(default)]
    pub moving: Option<Move>,
    pub steps: Vec<Step>,
    /// The attempts to send its letters through the person's mailbox.
    #[serde(default)]
    pub mailings: Vec<Mailing>,
    /// The mails that came about it, in the order in which Allod found them.
    #[serde(default)]
    pub replies: Vec<Reply>,
}

/// What happened. The first four are letters that were written; an `escalation` is a complaint to the company itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = LetterStepWord)]
pub enum What {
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

impl What {
    pub fn word(self) -> String {
        format!("{self:?}").to_lowercase()
    }

    pub fn is_letter(self) -> bool {
        matches!(self, Self::Request | Self::Reminder | Self::Escalation | Self::Complaint)
    }

    pub fn is_answer(self) -> bool {
        matches!(self, Self::Answered | Self::Partly | Self::Refused)
    }
}

/// One step. Members that do not apply to it are empty.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default)]
#[schema(as = LetterStep)]
pub struct Step {
    pub what: What,
    pub on: Day,
    /// The exact text. Listings leave it out.
    pub letter: Option<Letter>,
    /// The recipient's postal address and web site, and whether Allod only guessed the recipient.
    pub address: String,
    pub web: String,
    pub guessed: bool,
    /// The person lives in a country whose law Allod does not know.
    pub foreign: bool,
    pub by: Option<Medium>,
    pub received: Option<Day>,
    /// The last day of a cancelled contract, as the person said it.
    pub ends: Option<Day>,
    pub ground: String,
    pub text: String,
    pub told: Vec<String>,
    pub found: Found,
    /// The reply that the person filed as this answer.
    pub reply: String,
}

/// What an answer brought.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default)]
#[schema(as = LetterFound)]
pub struct Found {
    pub files: Vec<AnswerFile>,
    #[serde(default, deserialize_with = "allod_formats::json::integer")]
    pub records: u64,
    /// The names of the fields of those records.
    pub things: Vec<String>,
    /// The questions and paths of the request that it deals with.
    pub covers: Vec<String>,
}

/// A file that came as an answer.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct AnswerFile {
    pub name: String,
    /// The record that holds its bytes; empty if it is too large to keep.
    pub kept: String,
    #[serde(default, deserialize_with = "allod_formats::json::integer")]
    pub records: u64,
    /// Records of it were left out, since a loan would have passed them on.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub would_leave: bool,
    /// Why it, or a file inside it, was given up: `memory`, `time`, `output`, `crashed` or `not-started`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub stopped: Option<allod_platform::sandbox::Stopped>,
}

impl AnswerFile {
    /// Returns the facts for the sentence about what happened to the file.
    pub fn facts(&self) -> Facts {
        Facts::none().text("name", &self.name).text("kept", &self.kept).number("count", self.records)
    }
}

/// Where a request stands today.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[schema(as = LetterStanding)]
pub struct Standing {
    pub today: Day,
    pub state: String,
    /// The day after which the clock runs. For a draft it is today.
    pub start: Day,
    /// `received`, `sent`, or `post` (sending, plus the days that the post takes).
    pub counted_from: String,
    pub due: Day,
    /// Whether the law sets `due`, or only the letter asks for it.
    pub by_law: bool,
    pub confirm_by: Option<Day>,
    /// Until when the company could still extend.
    pub extendable_to: Option<Day>,
    /// `send`, `remind`, `complain`, `resume` or `inquire`; empty once the request has ended.
    pub next: String,
    pub next_to: String,
    pub next_on: Day,
    /// What was asked and has not been found in an answer.
    pub missing: Vec<String>,
}

/// A letter that went out.
#[derive(Clone, Copy)]
pub struct Posted<'p> {
    /// The index of `written` among the steps.
    pub place: usize,
    pub written: &'p Step,
    pub sent: &'p Step,
}

impl Posted<'_> {
    pub fn arrival(self) -> (Day, &'static str) {
        match (self.sent.received, self.sent.by) {
            (Some(day), _) => (day, "received"),
            (None, Some(Medium::Post)) => (self.sent.on.plus(LAWS.post_days), "post"),
            _ => (self.sent.on, "sent"),
        }
    }
}

impl Proceeding {
    /// The short id, which its letters carry.
    pub fn reference(&self) -> String {
        self.request.chars().take("r-".len() + allod_protocol::model::id::SHOWN_LETTERS).collect()
    }

    /// The id of the company to which its letters go.
    pub fn addressee(&self) -> String {
        addressee(&self.company, &self.who)
    }

    /// The move, if the letter is a notice to a supplier and not a correction of data.
    pub fn move_notice(&self) -> Option<&Move> {
        self.moving.as_ref().filter(|moving| moving.role != Role::Other)
    }

    /// The right whose clock and authority apply. A notice of a move is about a contract, as a cancellation is.
    pub fn governed_by(&self) -> RightWord {
        if self.move_notice().is_some() { RightWord::Cancel } else { self.right }
    }

    pub fn clock(&self) -> &'static Clock {
        self.law.clock(self.governed_by())
    }

    /// Whether it is about `data` or about a `contract`.
    pub fn family(&self) -> &'static str {
        family(self.governed_by())
    }

    /// The table of its texts.
    pub fn topic(&self) -> &'static str {
        if self.move_notice().is_some() { "move" } else { Right::from(self.right).word() }
    }

    /// The only valid ways to send the letter at this index, if it must be on paper.
    pub fn paper_ways(&self, place: usize) -> Option<&'static [Medium]> {
        self.notice.as_ref().filter(|_| place == 0)?.paper_ways()
    }

    pub fn said_end(&self) -> Option<Day> {
        self.steps.iter().rev().find_map(|step| step.ends)
    }

    /// The last day of the cancelled contract. For a draft it is counted as if the letter arrived today.
    pub fn last_day(&self, today: Day) -> Option<Day> {
        let posted = self.last_posted(What::Request);
        let (arrival, by) = posted.map_or((today, None), |posted| (posted.arrival().0, posted.sent.by));
        self.said_end().or_else(|| self.notice.as_ref()?.last_day(arrival, by))
    }

    /// Whether a letter to the company reveals more than the person's name and email address. Later letters quote and
    /// enclose the earlier ones, and the company's answers.
    pub fn has_values(&self) -> bool {
        let is_told = |step: &Step| {
            let has_address = step.what != What::Complaint && step.letter.iter().any(|letter| letter.from.len() > 2);
            has_address || !step.text.is_empty() || !step.ground.is_empty()
        };
        self.right == RightWord::Rectify
            || self.notice.is_some()
            || !self.text.is_empty()
            || self.steps.iter().any(is_told)
    }

    /// The letters that went out. A second `Sent` for the same letter corrects the first.
    pub fn posted(&self) -> Vec<Posted<'_>> {
        let letters = self.steps.iter().enumerate().filter(|(_, step)| step.what.is_letter());
        letters.filter_map(|(place, written)| Some(Posted { place, written, sent: self.sent(place)? })).collect()
    }

    /// The step that says how the letter at this index went out, unless it came back since.
    pub fn sent(&self, place: usize) -> Option<&Step> {
        let after = self.steps[place + 1..].iter().take_while(|step| !step.what.is_letter());
        let last = after.filter(|step| matches!(step.what, What::Sent | What::Bounced)).last();
        last.filter(|step| step.what == What::Sent)
    }

    pub fn last_posted(&self, what: What) -> Option<Posted<'_>> {
        self.posted().into_iter().rfind(|posted| posted.written.what == what)
    }

    /// The copies that are enclosed with the letter at this index.
    pub fn enclosed(&self, place: usize) -> Vec<Letter> {
        let earlier = self.posted().into_iter().filter(|one| one.place < place && one.written.what != What::Complaint);
        earlier.filter_map(|one| one.written.letter.clone()).collect()
    }

    /// The index of the newest letter.
    pub fn newest(&self) -> usize {
        self.steps.iter().rposition(|step| step.what.is_letter()).unwrap_or_default()
    }

    /// The name of a letter's files, without the extension: the company, the day, and what it is.
    pub fn stem(&self, place: usize) -> String {
        let step = &self.steps[place];
        let what = if step.what == What::Request { self.topic().to_owned() } else { step.what.word() };
        format!("{}-{}-{what}", record_name(&self.who), String::from(step.on))
    }

    pub fn last(&self, what: What) -> Option<&Step> {
        self.steps.iter().rfind(|step| step.what == what)
    }

    pub fn answer(&self) -> Option<&Step> {
        self.steps.iter().rfind(|step| step.what.is_answer())
    }

    /// What answers are compared with: the law's questions, and the paths that the person named.
    pub fn asked(&self) -> Vec<String> {
        let questions = self.law.questions(self.right);
        if questions.is_empty() { Vec::new() } else { [questions, &self.paths].concat() }
    }

    /// Whether the next complaint goes to the company itself.
    pub fn escalates(&self) -> bool {
        self.clock().escalation.is_some() && self.last_posted(What::Escalation).is_none()
    }

    /// Returns for how many days the clock was paused, and the start of the current pause, if any.
    fn pauses(&self, today: Day) -> (i64, Option<Day>) {
        let (mut days, mut since) = (0, None);
        for step in &self.steps {
            if step.what == What::Paused {
                since = Some(self.posted().first().map_or(step.on, |first| step.on.max(first.arrival().0)).min(today));
            } else if step.what == What::Resumed || step.what.is_answer() {
                days += since.take().map_or(0, |since| step.on.since(since).max(0));
            }
        }
        (days + since.map_or(0, |since| today.since(since)), since)
    }

    pub fn standing(&self, today: Day) -> Standing {
        let (clock, posted) = (self.clock(), self.posted());
        let (start, counted_from) = posted.first().map_or((today, "sent"), |first| first.arrival());
        let (paused_days, paused_since) = self.pauses(today);
        let end = |period: Period| period.end(self.law.holidays(), start, paused_days);
        let is_extended = self.last(What::Extended).is_some();
        let due = end(clock.extended.filter(|_| is_extended).unwrap_or(clock.answer));
        let answered = self.steps.iter().rposition(|step| step.what.is_answer());
        let mut state = match self.answer() {
            Some(answer) => answer.what.word(),
            None if posted.is_empty() => "draft".to_owned(),
            None if posted[0].sent.by.is_some_and(Medium::needs_no_letter) => "cancelled".to_owned(),
            None if paused_since.is_some() => "paused".to_owned(),
            None if today > due => "overdue".to_owned(),
            None if is_extended => "extended".to_owned(),
            None => "waiting".to_owned(),
        };
        let hears = if self.escalates() { &self.who } else { &self.authority };
        // An answer settles the letters before it.
        let mut next = match posted.last().filter(|last| Some(last.place) > answered) {
            None => None,
            Some(_) if state == "cancelled" => None,
            Some(_) if state == "paused" => Some(("resume", &self.who, today)),
            Some(_) if state == "waiting" || state == "extended" => Some(("remind", &self.who, due)),
            Some(last) => {
                let after = |period: Period| period.end(self.law.holidays(), last.arrival().0, 0);
                match last.written.what {
                    What::Reminder => {
                        if state == "answered" {
                            state = "partly".to_owned();
                        }
                        Some((
                            "complain",
                            hears,
                            LAWS.reminder.end(self.law.holidays(), last.written.on, 0).max(last.sent.on),
                        ))
                    }
                    What::Escalation => {
                        state = "complained".to_owned();
                        clock.escalation.map(|period| ("complain", hears, after(period)))
                    }
                    What::Complaint => {
                        state = "complained".to_owned();
                        clock.report.map(|period| ("inquire", hears, after(period)))
                    }
                    _ => Some(("remind", &self.who, due)),
                }
            }
        };
        match self.steps.last().map(|step| step.what) {
            Some(What::Withdrawn) => (state, next) = ("withdrawn".to_owned(), None),
            Some(What::Complaint) => next = Some(("send", &self.authority, today)),
            _ if self.is_unsent() => next = Some(("send", &self.who, today)),
            _ => {}
        }
        let checked = &self.steps[self.steps.iter().rposition(|step| step.what == What::Checked).unwrap_or(0)..];
        let mut missing = self.asked();
        missing.retain(|asked| !checked.iter().any(|step| step.found.covers.contains(asked)));
        let (next, next_to, next_on) = next.unwrap_or(("", hears, today));
        Standing {
            today,
            start,
            counted_from: counted_from.to_owned(),
            due,
            by_law: !clock.courtesy && Some(start) >= clock.binds_from,
            confirm_by: clock.confirm.map(end),
            extendable_to: clock.extended.filter(|_| !is_extended && answered.is_none()).map(end),
            state,
            next: next.to_owned(),
            next_to: next_to.clone(),
            next_on,
            missing,
        }
    }

    /// Whether this is a valid way for the newest letter. A notice that must be on paper needs its way to be named.
    fn goes_by(&self, by: Option<Medium>) -> bool {
        match (self.notice.as_ref().filter(|_| self.newest() == 0), by) {
            (Some(notice), Some(by)) => notice.allows(by),
            (Some(notice), None) => notice.paper_ways().is_none(),
            (None, _) => !by.is_some_and(Medium::needs_no_letter),
        }
    }

    /// Checks that a step can come next.
    pub fn allows(&self, step: &Step, today: Day) -> Result<(), Failure> {
        let (id, standing) = (self.reference(), self.standing(today));
        let paused_since = self.pauses(today).1;
        let earliest = match step.what {
            What::Sent if self.newest() == 0 => None,
            What::Resumed => paused_since,
            _ => self.posted().first().map(|first| first.sent.on),
        };
        let is_explained = !step.found.files.is_empty()
            || [&step.ground, &step.text, &step.reply].iter().any(|words| !words.trim().is_empty());
        let refusal = match (step.what, standing.state.as_str()) {
            (_, "withdrawn") => return Err(Refusal::CaseIsOver { id, verb: "rights".to_owned() }.into()),
            _ if step.on > today || step.received > Some(today) => LetterRefusal::Future {},
            _ if Some(step.on) < earliest || step.received.is_some_and(|day| day < step.on) => {
                LetterRefusal::OutOfOrder { id }
            }
            _ if step.ends.is_some() && self.right != RightWord::Cancel => LetterRefusal::NoContract { id },
            (What::Sent, _) if !self.goes_by(step.by) => LetterRefusal::WrongWay {},
            (What::Sent | What::Withdrawn, _) => return Ok(()),
            (_, "draft") => LetterRefusal::NotSent { id },
            (what, "waiting" | "extended" | "paused") if what.is_letter() => {
                LetterRefusal::NotLate { id, peer: self.who.clone() }
            }
            (What::Complaint, _) if self.family() == "contract" && self.last_posted(What::Reminder).is_none() => {
                LetterRefusal::RemindFirst { id }
            }
            (What::Paused, _) if !self.clock().pauses => LetterRefusal::NoPause { id },
            (What::Paused, _) if paused_since.is_some() || self.answer().is_some() || step.on > standing.due => {
                LetterRefusal::NotRunning { id }
            }
            (What::Resumed, _) if paused_since.is_none() => LetterRefusal::NotPaused { id },
            (What::Extended, _) if standing.extendable_to.is_none() || step.on > standing.due => {
                LetterRefusal::NoExtension { id }
            }
            (What::Extended | What::Refused, _) if !is_explained => LetterRefusal::NeedsGround {},
            _ => return Ok(()),
        };
        Err(refusal.into())
    }
}

/// What `POST /v1/letters/{id}/steps` takes.
#[derive(Default, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct LetterStepRequest {
    /// A `complaint` goes to the company first where the law says so.
    pub what: What,
    /// A day; today if empty.
    pub on: String,
    pub received: String,
    /// The last day of a cancelled contract.
    pub ends: String,
    pub by: Option<Medium>,
    pub ground: String,
    pub text: String,
    pub told: Vec<String>,
    pub found: Found,
    /// The reply that this answer is. Its day is the default for `on`.
    pub reply: String,
    /// The authority may tell the company who complains.
    pub named: bool,
    /// The language in which the days are typed.
    pub lang: String,
    pub dry_run: bool,
}

/// The letters and clocks of a request.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct LetterJson {
    pub proceeding: Proceeding,
    pub standing: Standing,
    /// The request itself went over Allod. A reminder or a complaint about it is written, but not stored.
    pub over_allod: bool,
    /// Where one request is shown: the mail that Allod can send, if a letter waits and has an email address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outgoing: Option<Outgoing>,
}

/// A mail that waits for the person's yes.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[schema(as = LetterOutgoing)]
pub struct Outgoing {
    /// The mailboxes that can send it.
    pub from: Vec<String>,
    pub to: String,
    /// A hash of its text, its recipient and the earlier attempts.
    pub fingerprint: String,
}
