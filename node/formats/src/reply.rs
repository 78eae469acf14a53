//! Reads a whole mail that may answer a letter: its text, its files, and what it reports about a delivery.
//!
//! A stranger wrote the mail, so [`read`] parses it in a child process, and [`receive`] cleans what the child sends.

mod delivery;
mod html;
#[cfg(test)]
mod tests;

use std::io::{self, Cursor, Read, Seek};

use allod_platform::sandbox::{Allowance, Job, Limits, MIB, Parent, Stopped, Stream};
use itertools::Itertools;
use mailparse::{DispositionType, MailHeaderMap, ParsedMail};
use serde::{Deserialize, Serialize};

pub use self::delivery::Delivery;
use crate::text::{plain, plain_lines};

/// The largest mail that is read. Few providers take a larger one.
pub const MAIL_MAX_BYTES: usize = 32 * 1024 * 1024;
/// How many characters of its text are kept: about three pages.
pub const TEXT_MAX: usize = 12_000;
/// How many of its files are kept.
pub const FILES_MAX: usize = 10;
/// The most characters in a file's name.
const NAME_MAX: usize = 100;
/// The size of the first frame, in which a character can take six bytes.
const SUMMARY_MAX_BYTES: usize = 256 * 1024;
const LIMITS: Limits = Limits {
    memory_bytes: Allowance::fixed(512 * MIB),
    processor_seconds: Allowance::fixed(10),
    output_bytes: Allowance::fixed((MAIL_MAX_BYTES + 2 * SUMMARY_MAX_BYTES) as u64),
    children: 1,
};

/// The job that reads one mail.
pub static REPLY: Job = Job::new("reply", LIMITS, send);

/// What a mail holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contents {
    /// Its text, without control characters other than line ends and tabs.
    pub text: String,
    /// Some of its text or of its files is left out.
    pub is_cut: bool,
    /// What it says of another mail, if it is a mail server's report.
    pub delivery: Option<Delivery>,
    /// Those of the sought words that stand anywhere in it.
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

/// Reads a mail in the sandbox, and looks in it for the `sought` words, which are in lower case. This blocks.
pub fn read(mail: &[u8], sought: &[String]) -> Result<Contents, Stopped> {
    receive(REPLY.run(&sought, Cursor::new(mail), Some(mail.len() as u64))?)
}

/// Takes what a child sends, within the limits.
pub fn receive<F: Read + Seek>(mut stream: Stream<F>) -> Result<Contents, Stopped> {
    let mut contents = stream.json::<Contents>(SUMMARY_MAX_BYTES)?.cleaned();
    for file in &mut contents.files {
        file.bytes = stream.bytes(MAIL_MAX_BYTES)?;
    }
    stream.end()?;
    Ok(contents)
}

fn send(parent: &Parent) -> io::Result<()> {
    let sought: Vec<String> = parent.order()?;
    let contents = Contents::of(&parent.whole_file()?, &sought);
    parent.send_json(&contents)?;
    contents.files.iter().try_for_each(|file| parent.send(&file.bytes))
}

impl Contents {
    /// Parses a mail in this process. Only the child, tests and fuzzers do that.
    #[must_use]
    pub fn of(bytes: &[u8], sought: &[String]) -> Self {
        let mut contents = Self::default();
        contents.look_for(sought, bytes);
        // Mail servers often cut or garble the mail that they return, and their report must still be read.
        let mail = mailparse::parse_mail(bytes);
        match &mail {
            Ok(mail) => {
                contents.gather(mail);
                for part in mail.parts().filter(|part| part.subparts.is_empty()) {
                    contents.look_for(sought, &part.get_body_raw().unwrap_or_default());
                }
            }
            Err(_) => contents.is_cut = true,
        }
        contents.delivery = delivery::reported(bytes, mail.as_ref().ok(), &contents.text);
        if contents.delivery.is_some() && contents.text.trim().is_empty() {
            let body = mailparse::parse_headers(bytes).ok().and_then(|(_, body)| bytes.get(body..));
            contents.text = String::from_utf8_lossy(body.unwrap_or_default()).into_owned();
        }
        contents.cleaned()
    }

    fn look_for(&mut self, sought: &[String], bytes: &[u8]) {
        let lower = bytes.to_ascii_lowercase();
        for word in sought {
            if !self.quotes.contains(word) && memchr::memmem::find(&lower, word.as_bytes()).is_some() {
                self.quotes.push(word.clone());
            }
        }
    }

    /// Takes the text and the files of a part, and of the parts within it.
    fn gather(&mut self, part: &ParsedMail<'_>) {
        let media = part.ctype.mimetype.as_str();
        if media == "multipart/alternative" {
            return self.choose(&part.subparts);
        } else if !part.subparts.is_empty() {
            return part.subparts.iter().for_each(|inner| self.gather(inner));
        }
        let disposition = part.get_content_disposition();
        let name = disposition.params.get("filename").or_else(|| part.ctype.params.get("name"));
        let is_attached = disposition.disposition == DispositionType::Attachment;
        let is_logo =
            media.starts_with("image/") && !is_attached && part.headers.get_first_header("content-id").is_some();
        let is_text = matches!(media, "text/plain" | "text/html") || media.starts_with("multipart/");
        if is_text && name.is_none() && !is_attached {
            let text = part.get_body().unwrap_or_default();
            self.text.push_str(&if media == "text/html" { html::text(&text) } else { text });
            self.text.push('\n');
        } else if !is_logo && !media.ends_with("-signature") {
            let unnamed = if media == "message/rfc822" { "mail.eml" } else { "file" };
            match part.get_body_raw() {
                Ok(bytes) if bytes.is_empty() => {}
                Ok(bytes) => self.files.push(Attachment { name: name.map_or(unnamed, |name| name).to_owned(), bytes }),
                Err(_) => self.is_cut = true,
            }
        }
    }

    /// Takes the first version that has a text, and the files of all versions.
    fn choose(&mut self, versions: &[ParsedMail<'_>]) {
        let mut has_text = false;
        for version in versions {
            let mut one = Self::default();
            one.gather(version);
            if !has_text && !one.text.trim().is_empty() {
                self.text.push_str(&one.text);
                has_text = true;
            }
            self.files.append(&mut one.files);
            self.is_cut |= one.is_cut;
        }
    }

    fn cleaned(mut self) -> Self {
        let text = plain_lines(&self.text);
        let lines = text.trim().lines().map(str::trim_end);
        let text = lines.dedup_by(|one, next| one.is_empty() && next.is_empty()).join("\n");
        self.is_cut |= text.chars().count() > TEXT_MAX || self.files.len() > FILES_MAX;
        self.text = text.chars().take(TEXT_MAX).collect::<String>().trim_end().to_owned();
        self.files.truncate(FILES_MAX);
        for file in &mut self.files {
            // The end of a name says what the file is.
            let name = plain(file.name.rsplit(['/', '\\']).next().unwrap_or_default());
            let name: String = name.chars().tail(NAME_MAX).collect();
            file.name = Some(name.trim()).filter(|name| !name.is_empty()).unwrap_or("file").to_owned();
        }
        self
    }
}
