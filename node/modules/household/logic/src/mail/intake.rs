//! Decides what one mail is, and stores what it brings: a reply, documents, or a question.
//!
//! Every mail passes here, whether it is in a mail account or was saved as a file. Only two things
//! differ for saved mail. Nobody confirms its sender. And it can't be fetched again after a yes, so
//! a private sender's bill is stored at once, and the question is asked on that bill.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use allod_api::{MailSkippedJson, MailWhy, Sender};
use allod_formats::import::{
    document::{is_named_like_invoice, looks_like_bill, mail::MAIL_MAX_BYTES},
    mail::{HeaderReader, HeaderSummary, Provider, as_company},
};
use allod_handlers::server::{Api, Reply};
use allod_protocol::model::time::Timestamp;
use allod_runtime::{computer::blocking, failure::Failure};
use allod_text::time_text::format_sortable;
use itertools::Itertools;

use super::{
    documents::{self, MailOutcome, Wanted},
    ledger::{self, Batch},
    private::{Decision, Decisions, Question},
};
use crate::{
    bills::{
        attachments::{SavedMailImport, SourceMail},
        listing::load_listing,
    },
    letters::replies::{self, FilingOutcome, OpenRequests},
};

/// The text of a mail without files is read only if the mail is younger than this, since each costs
/// a download.
const TEXT_AGE_MAX: Duration = Duration::from_secs(400 * 86_400);
/// The text of a new mail up to this size is read whatever its subject.
const SMALL_MAIL_MAX_BYTES: usize = 256 << 10;
/// How many characters of its subject identify a skipped mail.
const SUBJECT_SHOWN_CHARS: usize = 60;

/// Gives the bytes of one mail, which may have to be downloaded.
pub trait MailBody: Send {
    type Error: From<Failure> + Send;

    /// Returns the raw mail, cut off after `max_bytes`.
    fn fetch(
        &mut self,
        max_bytes: usize,
    ) -> impl Future<Output = Result<Vec<u8>, Self::Error>> + Send;
}

/// What is known about a mail before its body is fetched.
pub struct Incoming<'i> {
    pub header: HeaderSummary,
    pub arrived: Timestamp,
    pub size_bytes: usize,
    pub may_have_files: bool,
    pub file_names: Vec<String>,
    pub place: Place<'i>,
}

/// Where a mail is.
#[derive(Clone, Copy)]
pub enum Place<'i> {
    /// In the junk folder of a mail account, which is read only for replies.
    Junk,
    /// In another folder of a mail account. `id` is the key of its cursor.
    Folder { id: u64, uid: u32, is_newest: bool },
    /// In a file that this import reads.
    Saved(&'i SavedMailImport),
}

impl Incoming<'_> {
    fn envelope<'m>(&'m self, sender: &'m Sender) -> SourceMail<'m> {
        SourceMail {
            sender,
            arrived: self.arrived,
            digest: self.header.digest,
            shared_digest: self.header.shared_digest(),
            subject: &self.header.subject,
            saved: match self.place {
                Place::Saved(import) => Some(import),
                Place::Junk | Place::Folder { .. } => None,
            },
            is_enclosed: false,
        }
    }

    /// Whether a company's mail may say something that its subject does not.
    fn has_useful_text(&self, company: &Sender) -> bool {
        let is_worth_a_look = match self.place {
            Place::Folder { is_newest, .. } => is_newest && company.proven,
            Place::Saved(_) => true,
            Place::Junk => false,
        };
        self.header.is_about_money || (is_worth_a_look && self.size_bytes <= SMALL_MAIL_MAX_BYTES)
    }

    fn looks_like_bill(&self) -> bool {
        let is_bill_file =
            |name: &String| looks_like_bill(name, true) || is_named_like_invoice(name);
        looks_like_bill(&self.header.subject, self.may_have_files)
            || self.file_names.iter().any(is_bill_file)
    }
}

/// What the mails of one folder or file gave, and is not committed yet.
#[derive(Default)]
pub struct Findings {
    /// The name of the folder or file, as the person sees it.
    pub name: String,
    pub batch: Batch,
    pub questions: Vec<Question>,
}

impl Findings {
    /// Notes for the person that a mail was not read. `description` says which one.
    pub fn report_skipped(&mut self, description: &str, reason: MailWhy) {
        self.batch.skipped.push(MailSkippedJson {
            place: format!("{}, {description}", self.name),
            why: reason,
        });
    }
}

/// Parses headers in a child process. One that can't be read gives `None`. `name` says in a failure
/// where they are from.
pub async fn parse_headers(
    reader: &HeaderReader,
    mails: Vec<Vec<u8>>,
    name: &str,
) -> Reply<Vec<Option<HeaderSummary>>> {
    let reader = reader.clone();
    let name = name.to_owned();

    blocking(move || {
        let mails = mails.iter().map(Vec::as_slice).collect_vec();
        let headers = reader
            .read(&mails)
            .map_err(|stopped| Failure::from_stopped_reader(stopped, &name))?;
        Ok(headers.into_iter().map(Result::ok).collect())
    })
    .await
}

/// Joins the summaries that have the same sender with `merge`, and sorts them by sender.
pub fn merge_by_sender(
    summaries: impl IntoIterator<Item = Sender>,
    merge: impl Fn(&mut Sender, Sender),
) -> Vec<Sender> {
    let mut merged = BTreeMap::<String, Sender>::new();
    for summary in summaries {
        match merged.get_mut(&summary.sender) {
            Some(sender) => merge(sender, summary),
            None => {
                merged.insert(summary.sender.clone(), summary);
            }
        }
    }
    merged.into_values().collect()
}

/// The reader of one batch of mails, with what is known before they are handled.
pub struct Intake<'i> {
    api: &'i Api,
    provider: Provider,
    own_address: &'i str,
    awaited: OpenRequests,
    /// The digests of the mails that a mail account has brought before.
    known_digests: BTreeSet<u64>,
    decisions: Decisions,
    /// The senders that bill the person. It is empty if no mail of the batch may be their clerk's.
    billers: BTreeSet<String>,
}

impl<'i> Intake<'i> {
    /// Prepares for the mails with these headers.
    pub async fn load(
        api: &'i Api,
        provider: Provider,
        own_address: &'i str,
        headers: &[Option<HeaderSummary>],
    ) -> Reply<Self> {
        let mut digests = Vec::new();
        if !provider.is_of_saved_mail() {
            for header in headers.iter().flatten() {
                if header.company.is_some() {
                    digests.push(header.digest);
                } else if header.person.is_some() {
                    digests.push(ledger::kept_digest(header.digest));
                }
            }
        }

        Ok(Self {
            api,
            own_address,
            known_digests: ledger::find_known_digests(api, digests).await?,
            awaited: replies::load_open_requests(api).await?,
            decisions: Decisions::load(api).await?,
            billers: load_billers(api, &provider, headers).await?,
            provider,
        })
    }

    /// Files one mail as a reply, or else imports its documents unless its digest is known. Then it
    /// adds the mail to `findings`.
    pub async fn read<B: MailBody>(
        &self,
        mut mail: Incoming<'_>,
        body: &mut B,
        findings: &mut Findings,
    ) -> Result<(), B::Error> {
        let filing = self.file_as_reply(&mail, body).await?;
        match filing {
            FilingOutcome::New => findings.batch.replies += 1,
            FilingOutcome::TooMany => {
                findings.report_skipped(&day_text(mail.arrived), MailWhy::RequestFull);
            }
            FilingOutcome::Known | FilingOutcome::NoReply => {}
        }

        // Junk gets no digest, so that a mail counts once the person takes it out of there.
        if matches!(mail.place, Place::Junk) {
            return Ok(());
        }
        let header = &mut mail.header;
        if let Some(sender) = header.company.as_mut().or(header.person.as_mut()) {
            set_mail_times(sender, mail.arrived);
        }

        let is_recent = mail.arrived.after(TEXT_AGE_MAX) > self.api.now();
        let is_reply = filing != FilingOutcome::NoReply;
        if let Some(company) = &mail.header.company
            && (mail.may_have_files || (is_recent && mail.has_useful_text(company)))
            && !is_reply
            && !self.known_digests.contains(&mail.header.digest)
        {
            self.import_documents(&mail, company, Wanted::AllDocuments, body, findings)
                .await?;
        }
        if let Some(person) = &mail.header.person
            && is_recent
            && !is_reply
        {
            self.read_private_mail(&mail, person, body, findings)
                .await?;
        }

        let header = mail.header;
        findings.batch.mails.push((header.digest, header.company));
        Ok(())
    }

    /// Asks about a private mail that looks like a bill. In a mail account, it is fetched only after
    /// the person's yes.
    async fn read_private_mail<B: MailBody>(
        &self,
        mail: &Incoming<'_>,
        person: &Sender,
        body: &mut B,
        findings: &mut Findings,
    ) -> Result<(), B::Error> {
        let digest = mail.header.digest;
        let kept_digest = ledger::kept_digest(digest);
        // Gmail lists the person's own mail with the rest.
        let is_own = person.sender.eq_ignore_ascii_case(self.own_address);
        if is_own || self.known_digests.contains(&kept_digest) {
            return Ok(());
        }

        let is_like_bill = mail.looks_like_bill();
        // A clerk's reminder must have the sender of its invoice, or it could not change it.
        let biller = as_company(person, &self.provider)
            .filter(|company| self.billers.contains(&company.sender));
        let wanted = match (self.decisions.get(person, digest), mail.place) {
            (_, Place::Saved(_)) if is_like_bill && !self.decisions.ignores(person) => {
                Wanted::Bills
            }
            (None, Place::Folder { id, uid, .. })
                if is_like_bill || (biller.is_some() && mail.may_have_files) =>
            {
                let subject = &mail.header.subject;
                let question = Question::new(person, digest, subject, mail.arrived, id, uid);
                findings.questions.push(question);
                return Ok(());
            }
            (Some(Decision::Keep), _) if is_like_bill => Wanted::AllDocuments,
            (Some(Decision::Keep), _) if mail.may_have_files => Wanted::AttachedBills,
            _ => return Ok(()),
        };

        let issuer = biller.unwrap_or_else(|| person.clone());
        let document_count = self
            .import_documents(mail, &issuer, wanted, body, findings)
            .await?;
        // Without a yes, only a bill shows that this is more than a friend.
        if wanted != Wanted::Bills || document_count > 0 {
            findings.batch.kept.push((kept_digest, issuer));
        }
        Ok(())
    }

    /// Files a mail with the letter that it answers, if there is one.
    async fn file_as_reply<B: MailBody>(
        &self,
        mail: &Incoming<'_>,
        body: &mut B,
    ) -> Result<FilingOutcome, B::Error> {
        let is_dry_run = matches!(mail.place, Place::Saved(import) if import.is_dry_run);
        if is_dry_run || !self.awaited.needs_full_mail(&mail.header, mail.arrived) {
            return Ok(FilingOutcome::NoReply);
        }

        let raw_mail = body.fetch(replies::MAIL_MAX_BYTES).await?;
        let is_whole = raw_mail.len() < replies::MAIL_MAX_BYTES;
        Ok(replies::file_reply(self.api, &mail.header, mail.arrived, raw_mail, is_whole).await?)
    }

    /// Fetches a mail, imports its documents as those of `sender`, and adds the outcome to
    /// `findings`. Returns how many documents are new.
    async fn import_documents<B: MailBody>(
        &self,
        mail: &Incoming<'_>,
        sender: &Sender,
        wanted: Wanted,
        body: &mut B,
        findings: &mut Findings,
    ) -> Result<u64, B::Error> {
        let envelope = mail.envelope(sender);
        let outcome = if mail.size_bytes <= MAIL_MAX_BYTES {
            let raw_mail = body.fetch(MAIL_MAX_BYTES).await?;
            documents::import_mail(self.api, raw_mail, &envelope, wanted).await?
        } else if wanted == Wanted::AllDocuments {
            documents::skip_oversized_mail(self.api, &envelope).await?
        } else {
            MailOutcome::default()
        };

        findings.batch.documents += outcome.new_documents;
        let subject: String = envelope.subject.chars().take(SUBJECT_SHOWN_CHARS).collect();
        let day = day_text(mail.arrived);
        let description = format!("{day}, {}: {subject}", sender.sender);
        for reason in outcome.skipped {
            findings.report_skipped(&description, reason);
        }
        Ok(outcome.new_documents)
    }
}

/// Loads [`Intake::billers`] from the stored bills and from the batch itself.
async fn load_billers(
    api: &Api,
    provider: &Provider,
    headers: &[Option<HeaderSummary>],
) -> Reply<BTreeSet<String>> {
    let mut billers = BTreeSet::new();
    let mut may_have_clerk = false;
    for header in headers.iter().flatten() {
        if let Some(person) = &header.person {
            may_have_clerk |= as_company(person, provider).is_some();
        } else if let Some(company) = &header.company
            && company.proven
            && header.is_about_money
        {
            billers.insert(company.sender.clone());
        }
    }
    if !may_have_clerk {
        return Ok(BTreeSet::new());
    }

    let listing = load_listing(api).await?;
    for bill in &listing.documents {
        if bill.json.is_bill_or_credit() {
            billers.extend(bill.json.sender.clone());
        }
    }
    Ok(billers)
}

/// The day of a time in UTC, such as `2026-03-14`.
fn day_text(time: Timestamp) -> String {
    let text = format_sortable(time);
    text.split('T').next().unwrap_or_default().to_owned()
}

/// Sets the times of a sender that describes a single mail.
fn set_mail_times(sender: &mut Sender, arrived: Timestamp) {
    let arrived = format_sortable(arrived);

    // The author writes the date, and with one in the future could stay the newest for ever.
    if sender.last.is_empty() || sender.last > arrived {
        sender.last.clone_from(&arrived);
    }
    sender.first.clone_from(&sender.last);
    sender.last_ad = if sender.ads > 0 {
        arrived
    } else {
        String::new()
    };
}
