//! Reads a whole mail that may answer a letter: its text, its files, and what it reports about a
//! delivery.
//!
//! A stranger wrote the mail, so [`read`] parses it in a child process, and [`receive`] cleans what
//! the child sends.

mod delivery;
#[cfg(test)]
mod tests;

use std::io::{self, Cursor, Read, Seek};

use allod_platform::sandbox::{Allowance, Job, Limits, MIB, Parent, Stopped, Stream};
use allod_text::untrusted::{plain, plain_lines};
use itertools::Itertools;
use mail_parser::Message;
use serde::{Deserialize, Serialize};

pub use self::delivery::Delivery;
use crate::mime;

/// The largest mail that is read. Few providers take a larger one.
pub const MAIL_MAX_BYTES: usize = 32 * 1024 * 1024;
/// How many characters of its text are kept: about three pages.
pub const TEXT_MAX_CHARS: usize = 12_000;
/// How many of its files are kept.
pub const FILES_MAX: usize = 10;
/// The most characters in a file's name.
const NAME_MAX_CHARS: usize = 100;
/// The size of the first frame, in which a character can take six bytes.
const SUMMARY_MAX_BYTES: usize = 256 * 1024;
const LIMITS: Limits = Limits {
    memory_bytes: Allowance::fixed(512 * MIB),
    processor_seconds: Allowance::fixed(10),
    output_bytes: Allowance::fixed((MAIL_MAX_BYTES + 2 * SUMMARY_MAX_BYTES) as u64),
    children: 1,
};

/// The job that reads one mail.
pub static REPLY_JOB: Job = Job::new("reply", LIMITS, run_in_child);

/// What a mail holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct MailContents {
    /// Its text, without control characters other than line ends and tabs.
    pub text: String,
    /// Some of its text or of its files is left out.
    pub is_cut: bool,
    /// What it says of another mail, if it is a mail server's report.
    pub delivery: Option<Delivery>,
    /// The search terms that occur anywhere in the mail.
    pub quotes: Vec<String>,
    pub files: Vec<Attachment>,
}

/// A file of a mail.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attachment {
    pub name: String,
    /// They travel in a frame of their own.
    #[serde(skip)]
    pub bytes: Vec<u8>,
}

/// Reads a mail in the sandbox, and looks in it for the `search_terms` words, which are in lower
/// case. This blocks.
///
/// # Errors
/// A [`Stopped`] if the child can't start, crashes or exceeds a limit.
pub fn read(mail: &[u8], search_terms: &[String]) -> Result<MailContents, Stopped> {
    receive(REPLY_JOB.run(&search_terms, Cursor::new(mail), Some(mail.len() as u64))?)
}

/// Reads and validates what a child sends about one mail.
///
/// # Errors
/// A [`Stopped`] if the child ends early, exceeds a limit, or sends invalid data.
pub fn receive<F: Read + Seek>(mut stream: Stream<F>) -> Result<MailContents, Stopped> {
    let mut contents = stream
        .require_json::<MailContents>(SUMMARY_MAX_BYTES)?
        .sanitised();
    for file in &mut contents.files {
        file.bytes = stream.require_frame(MAIL_MAX_BYTES)?;
    }
    stream.require_end()?;
    Ok(contents)
}

/// The main function of the sandboxed child. It parses the mail, and sends its contents followed by
/// the bytes of each file.
fn run_in_child(parent: &Parent) -> io::Result<()> {
    let search_terms: Vec<String> = parent.parameters()?;
    let contents = MailContents::parse(&parent.read_whole_file()?, &search_terms);
    parent.send_json(&contents)?;
    contents
        .files
        .iter()
        .try_for_each(|file| parent.send(&file.bytes))
}

impl MailContents {
    /// Parses a mail in this process. Only the child, tests and fuzzers do that.
    #[must_use]
    pub fn parse(bytes: &[u8], search_terms: &[String]) -> Self {
        let mut contents = Self::default();
        contents.record_quotes(search_terms, bytes);
        let Some(mail) = mime::parse(bytes) else {
            return Self {
                is_cut: true,
                ..contents
            };
        };

        contents.collect_text_and_files(&mail);
        for part in mail.root().parts().filter(|part| !part.is_multipart()) {
            let mut bytes = part.decoded().into_owned();
            contents.record_quotes(search_terms, &bytes);

            // A report returns a mail or its headers, whose subject may be encoded. The last line
            // has lost its end to the boundary.
            bytes.extend_from_slice(b"\n\n");
            if let Some(subject) = mime::parse(&bytes)
                .as_ref()
                .and_then(|inner| inner.subject())
            {
                contents.record_quotes(search_terms, subject.as_bytes());
            }
        }

        // Mail servers often cut or garble the mail that they return, and their report must still
        // be read.
        let body = bytes.get(mail.root_part().offset_body() as usize..);
        let body = String::from_utf8_lossy(body.unwrap_or_default());
        contents.delivery = delivery::parse_report(&mail, &body, &contents.text);
        if contents.delivery.is_some() && contents.text.trim().is_empty() {
            contents.text = body.into_owned();
        }
        contents.sanitised()
    }

    /// Adds to `quotes` each search term that occurs in `bytes`, regardless of ASCII case. The
    /// terms must be in lower case.
    fn record_quotes(&mut self, search_terms: &[String], bytes: &[u8]) {
        let lower = bytes.to_ascii_lowercase();
        for word in search_terms {
            if !self.quotes.contains(word)
                && memchr::memmem::find(&lower, word.as_bytes()).is_some()
            {
                self.quotes.push(word.clone());
            }
        }
    }

    /// Fills in the mail's text and its attached files. Inline logos, digital signatures and empty
    /// parts are left out.
    fn collect_text_and_files(&mut self, mail: &Message<'_>) {
        self.text = mime::readable_text(mail);
        for part in mail.attachments() {
            let media = mime::media_type(part);
            let is_attached = part
                .content_disposition()
                .is_some_and(|disposition| disposition.is_attachment());
            let is_logo =
                media.starts_with("image/") && !is_attached && part.content_id().is_some();
            let name = part
                .attachment_name()
                .unwrap_or(if media == "message/rfc822" {
                    "mail.eml"
                } else {
                    "file"
                });

            let bytes = part.decoded();
            if is_logo || media.ends_with("-signature") || bytes.is_empty() {
                continue;
            }

            // A text without a name is no file, even where the parser does not count it as the body.
            if part.attachment_name().is_none() && !is_attached && is_prose(&media) {
                if self.text.trim().is_empty() {
                    self.text = part
                        .text()
                        .unwrap_or_else(|| String::from_utf8_lossy(&bytes))
                        .into();
                }
            } else {
                self.files.push(Attachment {
                    name: name.to_owned(),
                    bytes: bytes.into_owned(),
                });
            }
        }
    }

    /// Cleans the text and the file names of unsafe characters, and cuts them and the list of files
    /// to their limits. Sets `is_cut` if text or files are lost.
    fn sanitised(mut self) -> Self {
        let text = plain_lines(&self.text);
        let lines = text.trim().lines().map(str::trim_end);
        let text = lines
            .dedup_by(|line, next| line.is_empty() && next.is_empty())
            .join("\n");

        self.is_cut |= text.chars().count() > TEXT_MAX_CHARS || self.files.len() > FILES_MAX;
        self.text = text
            .chars()
            .take(TEXT_MAX_CHARS)
            .collect::<String>()
            .trim_end()
            .to_owned();
        self.files.truncate(FILES_MAX);

        for file in &mut self.files {
            // The end of a name says what the file is.
            let name = plain(file.name.rsplit(['/', '\\']).next().unwrap_or_default());
            let name: String = name.chars().tail(NAME_MAX_CHARS).collect();
            let name = name.trim();
            file.name = if name.is_empty() { "file" } else { name }.to_owned();
        }
        self
    }
}

fn is_prose(media_type: &str) -> bool {
    media_type == "text/plain" || media_type.starts_with("multipart/")
}
