//! Asks before a mail from a private address is read as a bill.
//!
//! Only the subject and the names of the files decide whether to ask, so nothing is fetched before
//! the person's yes. A question holds the address, one subject and its time. An answer holds only
//! digests.
//!
//! An answer about an address that the provider confirmed holds for its later mail. Anybody can
//! write in the name of an unconfirmed one, so there each mail has a question of its own.
//!
//! A yes moves the folder's cursor back to the mail, and the next reading imports it.

use std::collections::{BTreeMap, HashMap};

use allod_api::{
    AnswerMailQuestions, ListMailQuestions, MailQuestionJson, MailQuestionsJson, Sender, Time,
    UndoMailAnswer,
};
use allod_handlers::server::{
    Api, Reply, Routes,
    rows::{SingletonRow, short_digest},
};
use allod_protocol::model::{codec::Coded, time::Timestamp};
use allod_runtime::failure::NodeRefusal;
use serde::{Deserialize, Serialize};

use super::ledger::Ledger;
use crate::bills::senders::{accept_sender, unaccept_sender};

/// The most open questions. Unconfirmed mail may take half of them. Further mail is asked about
/// once these are answered.
const QUESTIONS_MAX: usize = 50;
/// The most answers that are remembered. The oldest no is dropped first.
const ANSWERS_MAX: usize = 4_000;
/// How many characters of a subject a question shows.
const SUBJECT_MAX_CHARS: usize = 100;
/// The most folders that one question remembers. A yes about mail in more reads all folders again.
const FOLDERS_MAX: usize = 8;

pub fn routes() -> Routes {
    routes!(
        "documents",
        [list_mail_questions, answer_mail_questions, undo_mail_answer]
    )
}

/// Where reading has to start again.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
enum Rewind {
    /// The lowest UID to read in each of these folders, by the key of its cursor.
    To(BTreeMap<u64, u32>),
    Everything,
}

impl Rewind {
    const NOTHING: Self = Self::To(BTreeMap::new());

    fn at_mail(folder: u64, uid: u32) -> Self {
        Self::To(BTreeMap::from([(folder, uid)]))
    }

    /// Widens it so that it also covers `other`.
    fn include(&mut self, other: &Self) {
        if let (Self::To(folders), Self::To(others)) = (&mut *self, other) {
            for (folder, uid) in others {
                let first = folders.entry(*folder).or_insert(*uid);
                *first = (*first).min(*uid);
            }
            if folders.len() <= FOLDERS_MAX {
                return;
            }
        }
        *self = Self::Everything;
    }

    /// The lowest UID to read in a folder, if it has to be read again.
    fn first_uid(&self, folder: u64) -> Option<u32> {
        match self {
            Self::To(folders) => folders.get(&folder).copied(),
            Self::Everything => Some(0),
        }
    }
}

/// A question about one confirmed address, or about one unconfirmed mail.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Question {
    key: u64,
    address: String,
    is_confirmed: bool,
    /// That of the newest mail.
    subject: String,
    arrived_millis: u64,
    /// Where its mails are.
    mails: Rewind,
}

impl Question {
    /// The question about the mail with this `digest`, which has `uid` in `folder`.
    pub fn new(
        sender: &Sender,
        digest: u64,
        subject: &str,
        arrived: Timestamp,
        folder: u64,
        uid: u32,
    ) -> Self {
        Self {
            key: question_key(sender, digest),
            address: sender.sender.clone(),
            is_confirmed: sender.proven,
            subject: subject.chars().take(SUBJECT_MAX_CHARS).collect(),
            arrived_millis: arrived.as_millis(),
            mails: Rewind::at_mail(folder, uid),
        }
    }

    fn id(&self) -> String {
        format!("{:016x}", self.key)
    }
}

fn question_key(sender: &Sender, digest: u64) -> u64 {
    if sender.proven {
        address_digest(&sender.sender)
    } else {
        short_digest(format!("{} {digest}", sender.sender).as_bytes())
    }
}

fn address_digest(address: &str) -> u64 {
    short_digest(address.trim().to_ascii_lowercase().as_bytes())
}

/// What the person said about a private sender's bills.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Decision {
    Keep,
    Ignore,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct Answer {
    key: u64,
    address_digest: u64,
    decision: Decision,
}

/// The open questions and the answers. It is no record, so it is never lent, exported or searched.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct PrivateMail {
    questions: Vec<Question>,
    /// Oldest first.
    answers: Vec<Answer>,
    /// The mails that the next reading has to look at again.
    to_read: Rewind,
    /// The mails for whose questions there was no room.
    overflow: Rewind,
}

impl Default for PrivateMail {
    /// Mail that was read before this row existed was never asked about.
    fn default() -> Self {
        Self {
            questions: Vec::new(),
            answers: Vec::new(),
            to_read: Rewind::Everything,
            overflow: Rewind::NOTHING,
        }
    }
}

impl Coded for PrivateMail {}

impl SingletonRow for PrivateMail {
    const NAME: &'static str = "mail-private";
}

impl PrivateMail {
    fn ask(&mut self, mut question: Question) {
        // The person may have answered while this mail was read.
        if let Some(answer) = self.answers.iter().find(|known| known.key == question.key) {
            if answer.decision == Decision::Keep {
                self.to_read.include(&question.mails);
            }
            return;
        }

        if let Some(open) = self
            .questions
            .iter_mut()
            .find(|open| open.key == question.key)
        {
            if question.arrived_millis > open.arrived_millis {
                std::mem::swap(open, &mut question);
            }
            open.mails.include(&question.mails);
            return;
        }

        let unconfirmed = self.questions.iter().filter(|open| !open.is_confirmed);
        let has_room = self.questions.len() < QUESTIONS_MAX
            && (question.is_confirmed || unconfirmed.count() < QUESTIONS_MAX / 2);
        if has_room {
            self.questions.push(question);
        } else {
            self.overflow.include(&question.mails);
        }
    }

    fn answer(&mut self, key: u64, decision: Decision) {
        let Some(index) = self.questions.iter().position(|open| open.key == key) else {
            return;
        };
        let question = self.questions.remove(index);
        if decision == Decision::Keep {
            self.to_read.include(&question.mails);
        }
        if self.questions.is_empty() {
            self.to_read.include(&self.overflow);
            self.overflow = Rewind::NOTHING;
        }

        if self.answers.len() >= ANSWERS_MAX {
            let oldest_no = self
                .answers
                .iter()
                .position(|answer| answer.decision == Decision::Ignore);
            self.answers.remove(oldest_no.unwrap_or_default());
        }
        self.answers.push(Answer {
            key,
            address_digest: address_digest(&question.address),
            decision,
        });
    }

    /// Forgets the answers about an address. Nothing says where its mails are, so all are read
    /// again.
    fn undo(&mut self, digest: u64) {
        self.answers
            .retain(|answer| answer.address_digest != digest);
        self.to_read = Rewind::Everything;
    }

    fn to_json(&self) -> MailQuestionsJson {
        let describe = |question: &Question| MailQuestionJson {
            id: question.id(),
            address: question.address.clone(),
            confirmed: question.is_confirmed,
            subject: question.subject.clone(),
            received: Time(Timestamp::from_millis(question.arrived_millis)),
        };
        let mut questions: Vec<_> = self.questions.iter().map(describe).collect();
        questions.sort_by_key(|question| std::cmp::Reverse(question.received));
        MailQuestionsJson {
            questions,
            has_more: self.overflow != Rewind::NOTHING,
        }
    }
}

/// The person's answers, as they stood when a batch of mails was begun.
pub struct Decisions(HashMap<u64, Decision>);

impl Decisions {
    pub async fn load(api: &Api) -> Reply<Self> {
        let row: PrivateMail = api.load_row().await?;
        let decisions = row.answers.iter();
        Ok(Self(
            decisions
                .map(|answer| (answer.key, answer.decision))
                .collect(),
        ))
    }

    /// The answer that holds for the mail with this digest.
    pub fn get(&self, sender: &Sender, digest: u64) -> Option<Decision> {
        self.0.get(&question_key(sender, digest)).copied()
    }

    /// Whether the person said no to all mail from this address.
    pub fn ignores(&self, sender: &Sender) -> bool {
        self.0.get(&address_digest(&sender.sender)) == Some(&Decision::Ignore)
    }
}

/// Stores questions. Storing one again changes nothing.
pub async fn add_questions(api: &Api, questions: Vec<Question>) -> Reply<()> {
    if questions.is_empty() {
        return Ok(());
    }

    let add = move |row: &mut PrivateMail| {
        for question in questions {
            row.ask(question);
        }
    };
    api.change_row(add).await.map(drop)
}

pub async fn has_questions(api: &Api) -> Reply<bool> {
    Ok(!api.load_row::<PrivateMail>().await?.questions.is_empty())
}

/// Moves the cursors back to the mails that have to be read again. No reading may run meanwhile,
/// since it would store its own cursor over these.
pub async fn rewind_cursors(api: &Api) -> Reply<()> {
    let rewind = api.load_row::<PrivateMail>().await?.to_read;
    if rewind == Rewind::NOTHING {
        return Ok(());
    }

    let applied = rewind.clone();
    api.change_row(move |ledger: &mut Ledger| ledger.rewind(|folder| rewind.first_uid(folder)))
        .await?;

    // An answer may have widened it since.
    let clear = move |row: &mut PrivateMail| {
        if row.to_read == applied {
            row.to_read = Rewind::NOTHING;
        }
    };
    api.change_row(clear).await.map(drop)
}

async fn list_mail_questions(api: Api, _: ListMailQuestions) -> Reply<MailQuestionsJson> {
    Ok(api.load_row::<PrivateMail>().await?.to_json())
}

async fn answer_mail_questions(api: Api, request: AnswerMailQuestions) -> Reply<MailQuestionsJson> {
    let row: PrivateMail = api.load_row().await?;
    let mut answered = Vec::new();
    for id in &request.questions {
        let question = row.questions.iter().find(|open| open.id() == *id);
        answered.push(question.ok_or_else(|| no_question(id))?);
    }

    let decision = if request.keep {
        Decision::Keep
    } else {
        Decision::Ignore
    };
    let mut keys = Vec::new();
    for question in answered {
        if decision == Decision::Keep && question.is_confirmed {
            accept_sender(&api, &question.address).await?;
        }
        keys.push(question.key);
    }

    api.shred_in_row(move |row: &mut PrivateMail| {
        for key in keys {
            row.answer(key, decision);
        }
    })
    .await?;
    Ok(api.load_row::<PrivateMail>().await?.to_json())
}

async fn undo_mail_answer(api: Api, request: UndoMailAnswer) -> Reply<MailQuestionsJson> {
    let digest = address_digest(&request.address);
    let row: PrivateMail = api.load_row().await?;
    let is_answered = row
        .answers
        .iter()
        .any(|answer| answer.address_digest == digest);
    if !is_answered {
        return Err(no_question(&request.address).into());
    }

    unaccept_sender(&api, &request.address).await?;
    api.change_row(move |row: &mut PrivateMail| row.undo(digest))
        .await?;
    Ok(row.to_json())
}

fn no_question(id: &str) -> NodeRefusal {
    NodeRefusal::NoMailQuestion {
        id: id.chars().take(120).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const INBOX: u64 = 1;

    fn question(address: &str, proven: bool, uid: u32) -> Question {
        let sender = Sender {
            sender: address.to_owned(),
            proven,
            ..Sender::default()
        };
        let arrived = Timestamp::from_millis(uid.into());
        let subject = format!("Facture {uid}");
        Question::new(&sender, uid.into(), &subject, arrived, INBOX, uid)
    }

    fn empty() -> PrivateMail {
        PrivateMail {
            to_read: Rewind::NOTHING,
            ..PrivateMail::default()
        }
    }

    #[test]
    fn a_confirmed_address_has_one_question_and_a_yes_reads_its_first_mail_again() {
        let mut row = empty();
        for uid in [7, 9, 7] {
            row.ask(question("jo@orange.fr", true, uid));
        }
        assert_eq!(row.questions.len(), 1);
        assert_eq!(row.questions[0].subject, "Facture 9");

        row.answer(row.questions[0].key, Decision::Keep);
        assert!(row.questions.is_empty());
        assert_eq!(row.to_read, Rewind::at_mail(INBOX, 7));

        row.ask(question("jo@orange.fr", true, 3));
        assert_eq!(row.to_read, Rewind::at_mail(INBOX, 3));
    }

    #[test]
    fn an_answer_about_an_unconfirmed_mail_holds_for_no_other() {
        let mut row = empty();
        row.ask(question("jo@orange.fr", false, 1));
        row.answer(row.questions[0].key, Decision::Ignore);
        assert_eq!(row.to_read, Rewind::NOTHING);

        row.ask(question("jo@orange.fr", false, 1));
        assert!(row.questions.is_empty());
        row.ask(question("jo@orange.fr", false, 2));
        row.ask(question("jo@orange.fr", true, 3));
        assert_eq!(row.questions.len(), 2);

        row.undo(address_digest("Jo@orange.fr"));
        assert!(row.answers.is_empty());
        assert_eq!(row.to_read, Rewind::Everything);
    }

    #[test]
    fn a_flood_of_private_mail_takes_bounded_room_and_drops_no_question() {
        let mut row = empty();
        for uid in 1..=1_000 {
            row.ask(question("spam@gmail.com", false, uid));
        }
        assert_eq!(row.questions.len(), QUESTIONS_MAX / 2);
        for uid in 1_001..=2_000 {
            row.ask(question(&format!("{uid}@gmail.com"), true, uid));
        }
        assert_eq!(row.questions.len(), QUESTIONS_MAX);
        assert!(row.to_json().has_more);

        while let Some(key) = row.questions.first().map(|open| open.key) {
            assert_eq!(row.to_read, Rewind::NOTHING);
            row.answer(key, Decision::Ignore);
        }
        assert_eq!(row.to_read, Rewind::at_mail(INBOX, 26));
    }
}
