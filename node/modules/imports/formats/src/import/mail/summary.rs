//! What the headers of one mail say, and the sandbox job that reads them.
//!
//! The child gets the headers of many mails in one file, with their lengths, and sends one
//! [`HeaderSummary`] for each. Of saved mail it gets the bodies too, since no server lists
//! their files.

use std::io::{self, Cursor, Read, Seek};

use allod_api::Sender;
use allod_platform::sandbox::{Job, Parent, Sandbox, Stopped, Stream};
use allod_text::{sender_names::registered_domain, untrusted::plain};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::{
    alias,
    authentication::{AuthenticationResults, Provider, is_https},
    author::{Author, NAME_MAX_CHARS, classify_author},
};
use crate::{
    import::{
        document,
        limits::{MAIL_HEAD_MAX_BYTES, MAIL_HEADER_LIMITS, MAIL_MAX_BYTES},
        mail_fields::{ADDRESS_MAX_BYTES, HeaderFields},
    },
    mime,
};

/// The sandbox job that reads the headers of mails.
pub static HEADERS_JOB: Job = Job::new("heads", MAIL_HEADER_LIMITS, run_in_child);

/// The most ids of a thread. A letter's own id is among the first or the last of them.
const THREAD_MAX: usize = 32;
/// The most bytes in a message id, and the most characters in a subject.
const ID_MAX_BYTES: usize = 250;
const SUBJECT_MAX: usize = 300;
/// The most files that are listed of a saved mail, and the most characters in a name.
const FILES_MAX: usize = 10;
const FILE_NAME_MAX: usize = 120;
/// The size of the largest head as JSON.
const FRAME_MAX_BYTES: usize = 32 * 1024;

/// What the headers of one mail say.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct HeaderSummary {
    /// The author's address in lower case, also behind an alias service; empty if it is missing or
    /// unusual.
    pub from: String,
    /// The registered domain of `from` if the provider confirmed it, and otherwise empty.
    pub confirmed: String,
    /// Whether it failed the provider's checks.
    pub has_failed: bool,
    /// With its angle brackets; empty if it has none.
    pub message_id: String,
    /// The ids in `In-Reply-To` and `References`, with their angle brackets.
    pub thread: Vec<String>,
    pub subject: String,
    /// Whether the subject speaks of a bill or of a price.
    pub is_about_money: bool,
    /// Whether it says that a program wrote it.
    pub is_automatic: bool,
    /// Whether it may be a bounce, or another report about a delivery.
    pub is_report: bool,
    /// The same for one mail in any folder and under any number. A forged copy has another.
    pub digest: u64,
    /// The digest of an unconfirmed copy if this mail is confirmed, and else that of a confirmed
    /// one. A saved mail is such a copy of the one in the mail account.
    pub twin_digest: u64,
    /// Only of a saved mail: when it says that it arrived, in RFC 3339.
    pub arrived: Option<String>,
    /// Only of a saved mail: the names of its first parts that are neither its text nor pictures.
    pub files: Vec<String>,
    /// `None` for a private person, a forgery, spam or a bounce.
    pub company: Option<Sender>,
    /// The private person who wrote it, unless it came through a discussion list.
    pub person: Option<Sender>,
}

impl HeaderSummary {
    /// Summarises the headers of one mail in this process. The node uses [`HeaderReader`] instead,
    /// which runs this in the sandbox.
    #[must_use]
    pub fn parse(mail: &[u8], provider: &Provider) -> Self {
        let fields = HeaderFields::parse(&mail[..mail.len().min(MAIL_HEAD_MAX_BYTES)]);
        let results = AuthenticationResults::parse(&fields, provider);

        let outer = fields
            .mailbox("from")
            .map(|from| from.address)
            .unwrap_or_default();
        let (local, host) = outer.rsplit_once('@').unwrap_or_default();
        let domain = registered_domain(host).unwrap_or_default();
        let original = alias::original_sender(&fields);
        let verdict = results
            .confirm(domain)
            .map(|is_confirmed| is_confirmed && original.is_none());
        let confirmed = if verdict == Some(true) {
            domain.to_owned()
        } else {
            String::new()
        };

        let mut thread = parse_message_ids(&first_value(&fields, "in-reply-to"));
        thread.extend(parse_message_ids(&first_value(&fields, "references")));
        if thread.len() > THREAD_MAX {
            thread.drain(THREAD_MAX / 2..thread.len() - THREAD_MAX / 2);
        }

        let has = |name| fields.raw_values(name).next().is_some();
        let is_automatic = (has("auto-submitted")
            && !fields.lowercase("auto-submitted").starts_with("no"))
            || has("x-autoreply")
            || has("x-autorespond")
            || fields.lowercase("precedence") == "auto_reply";
        let is_report = fields
            .lowercase("content-type")
            .starts_with("multipart/report")
            || matches!(local, "mailer-daemon" | "postmaster")
            || fields.lowercase("from").contains("mailer-daemon")
            || has("x-failed-recipients")
            || (first_value(&fields, "return-path") == "<>" && thread.is_empty());
        let is_discussion = fields.lowercase("list-post").contains("mailto:");
        let (company, person) = match classify_author(&fields, &results, provider) {
            Some(Author::Company(sender)) => (Some(sender), None),
            Some(Author::Person(sender)) if !is_discussion && ends_with_domain(&sender.sender) => {
                (None, Some(sender))
            }
            _ => (None, None),
        };

        let message_id = parse_message_ids(&first_value(&fields, "message-id"))
            .into_iter()
            .next();
        let subject = fields.get("subject").unwrap_or_default();
        let mut summary = Self {
            from: original.map_or_else(|| outer.clone(), |original| original.address),
            has_failed: verdict.is_none(),
            message_id: message_id.unwrap_or_default(),
            thread,
            is_about_money: document::is_about_money(&subject),
            subject: plain(&subject).trim().chars().take(SUBJECT_MAX).collect(),
            is_automatic,
            is_report,
            digest: mail_digest(&fields, &confirmed),
            twin_digest: mail_digest(&fields, if confirmed.is_empty() { domain } else { "" }),
            arrived: None,
            files: Vec::new(),
            confirmed,
            company,
            person,
        };

        if provider.is_of_saved_mail() {
            summary.arrived = fields.received_at().or_else(|| fields.written_at());
            summary.files = list_files(mail);
        }
        summary
    }

    /// A digest that a mail shares with its copies, confirmed or not.
    #[must_use]
    pub const fn shared_digest(&self) -> u64 {
        if self.confirmed.is_empty() {
            self.digest
        } else {
            self.twin_digest
        }
    }

    /// Whether [`Self::parse`] could have produced this summary. The node checks that, since it
    /// doesn't trust the child that sends it.
    #[must_use]
    pub fn is_well_formed(&self) -> bool {
        let domain = self
            .from
            .rsplit_once('@')
            .and_then(|(_, host)| registered_domain(host));
        let is_confirmation_valid =
            self.confirmed.is_empty() || (domain == Some(&self.confirmed) && !self.has_failed);

        is_plain_text(&self.from, ADDRESS_MAX_BYTES)
            && is_plain_text(&self.subject, SUBJECT_MAX)
            && is_confirmation_valid
            && self.files.len() <= FILES_MAX
            && (self.message_id.is_empty() || is_message_id(&self.message_id))
            && self.thread.len() <= THREAD_MAX
            && self.thread.iter().all(|id| is_message_id(id))
            && self
                .company
                .as_ref()
                .is_none_or(|sender| self.is_valid_sender(sender, domain))
            && self.person.as_ref().is_none_or(|sender| {
                sender.sender == self.from && self.is_valid_sender(sender, domain)
            })
    }

    /// Whether `sender` describes this one mail, whose author is at `domain`.
    fn is_valid_sender(&self, sender: &Sender, domain: Option<&str>) -> bool {
        let is_time = |text: &&String| text.is_empty() || text.parse::<jiff::Timestamp>().is_ok();
        let matches_mail = !self.has_failed
            && sender.proven != self.confirmed.is_empty()
            && domain.is_some_and(|domain| sender.sender.ends_with(domain));
        let counts_one_mail = sender.mails == 1 && sender.purchases.saturating_add(sender.ads) <= 1;
        let texts = [&sender.name, &sender.to, &sender.reply];
        let times = [&sender.first, &sender.last, &sender.last_ad];

        matches_mail
            && counts_one_mail
            && is_plain_text(&sender.sender, 4 * NAME_MAX_CHARS + 2 * ADDRESS_MAX_BYTES)
            && texts
                .iter()
                .all(|text| is_plain_text(text, 2 * ADDRESS_MAX_BYTES))
            && times.iter().all(is_time)
            && (sender.unsubscribe.is_empty() || (sender.proven && is_https(&sender.unsubscribe)))
    }
}

/// Lists what a server would report as a mail's files.
fn list_files(mail: &[u8]) -> Vec<String> {
    let Some(mail) = mime::parse(mail) else {
        return Vec::new();
    };

    let files = mail.root().parts().filter(|part| {
        let media_type = mime::media_type(*part);
        match media_type.split_once('/').unwrap_or_default() {
            _ if part.is_multipart() => false,
            ("text", "plain" | "html") => part.attachment_name().is_some(),
            (kind, _) => !["image", "audio", "video"].contains(&kind),
        }
    });
    files
        .take(FILES_MAX)
        .map(|part| plain(part.attachment_name().unwrap_or_default()))
        .map(|name| name.chars().take(FILE_NAME_MAX).collect())
        .collect()
}

/// Whether an address ends with its registered domain, and not with a point after it.
fn ends_with_domain(address: &str) -> bool {
    address
        .rsplit_once('@')
        .and_then(|(_, host)| registered_domain(host))
        .is_some_and(|domain| address.ends_with(domain))
}

/// Whether a text has at most `max_chars` characters, and none that [`plain`] would change, such as
/// a control character.
fn is_plain_text(text: &str, max_chars: usize) -> bool {
    text.chars().count() <= max_chars && plain(text) == text
}

/// The undecoded value of the topmost field of this name, or an empty text.
fn first_value(fields: &HeaderFields<'_>, name: &'static str) -> String {
    fields
        .raw_values(name)
        .next()
        .map(|(_, value)| value)
        .unwrap_or_default()
}

/// Identifies a mail by its headers and by the domain that was `confirmed` for it.
fn mail_digest(fields: &HeaderFields<'_>, confirmed: &str) -> u64 {
    let values = ["message-id", "from", "date", "subject"].map(|name| first_value(fields, name));
    let mut hasher = Sha256::new();
    hasher.update(confirmed);
    hasher.update("\n");
    hasher.update(values.join("\n"));
    // Without an id, only the route that a mail took distinguishes it from a similar one.
    if fields.raw_values("message-id").next().is_none() {
        hasher.update(first_value(fields, "received"));
    }

    let digest = hasher.finalize();
    u64::from_be_bytes(*digest.first_chunk().expect("a digest has 32 bytes"))
}

/// The valid message ids in a header's value, each with its angle brackets.
fn parse_message_ids(text: &str) -> Vec<String> {
    let found = text
        .split('<')
        .skip(1)
        .filter_map(|rest| Some(format!("<{}>", rest.split_once('>')?.0)));
    found.filter(|id| is_message_id(id)).collect()
}

fn is_message_id(id: &str) -> bool {
    (3..=ID_MAX_BYTES).contains(&id.len()) && id.bytes().all(|byte| byte.is_ascii_graphic())
}

/// Reads the headers of one provider's mails, in a child that starts with the first of them.
#[derive(Clone)]
pub struct HeaderReader {
    provider: Provider,
    sandbox: Sandbox,
}

impl HeaderReader {
    /// A reader for the headers of this provider's mails.
    #[must_use]
    pub fn new(provider: Provider) -> Self {
        Self {
            provider,
            sandbox: Sandbox::new(&HEADERS_JOB),
        }
    }

    /// Summarises the headers of each mail in the sandbox, and returns for each its summary or why
    /// the child stopped. If the child stops, each half of the batch is retried, so a hostile mail
    /// loses only its own summary. This blocks.
    ///
    /// # Errors
    /// [`Stopped::NotStarted`], which is no mail's fault.
    pub fn read(&self, mails: &[&[u8]]) -> Result<Vec<Result<HeaderSummary, Stopped>>, Stopped> {
        let max_bytes = if self.provider.is_of_saved_mail() {
            MAIL_MAX_BYTES
        } else {
            MAIL_HEAD_MAX_BYTES
        };
        let mails: Vec<&[u8]> = mails
            .iter()
            .map(|mail| &mail[..mail.len().min(max_bytes)])
            .collect();
        let lengths = mails.iter().map(|mail| mail.len()).collect::<Vec<_>>();
        let file = mails.concat();
        let size_bytes = Some(file.len() as u64);
        let stream = self
            .sandbox
            .run(&(&self.provider, lengths), Cursor::new(file), size_bytes);

        match stream.and_then(|stream| Self::receive(stream, mails.len())) {
            Ok(heads) => Ok(heads.into_iter().map(Ok).collect()),
            Err(Stopped::NotStarted) => Err(Stopped::NotStarted),
            Err(cause) if mails.len() <= 1 => Ok(vec![Err(cause); mails.len()]),
            Err(_) => {
                let (earlier, later) = mails.split_at(mails.len() / 2);
                Ok([self.read(earlier)?, self.read(later)?].concat())
            }
        }
    }

    /// Reads and checks what a child sends about this many mails.
    ///
    /// # Errors
    /// A [`Stopped`] if the child ends early, exceeds a limit, or sends invalid data.
    pub fn receive(
        mut stream: Stream<impl Read + Seek>,
        count: usize,
    ) -> Result<Vec<HeaderSummary>, Stopped> {
        let mut heads = Vec::with_capacity(count);
        for _ in 0..count {
            let head: HeaderSummary = stream.require_json(FRAME_MAX_BYTES)?;
            if !head.is_well_formed() {
                return Err(Stopped::Crashed);
            }
            heads.push(head);
        }
        stream.require_end()?;
        Ok(heads)
    }
}

/// The main function of the sandboxed child. The file holds the headers of several mails in a row,
/// and the parameters give their lengths. It sends one summary for each.
fn run_in_child(parent: &Parent) -> io::Result<()> {
    let (provider, lengths): (Provider, Vec<usize>) = parent.parameters()?;
    let mut file = parent.file();
    let mut headers = Vec::new();
    for length in lengths {
        headers.resize(length, 0);
        file.read_exact(&mut headers)?;
        parent.send_json(&HeaderSummary::parse(&headers, &provider))?;
    }
    Ok(())
}
