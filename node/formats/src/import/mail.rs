//! Summarises mail archives by who wrote, how often and when.
//!
//! Only headers are read, and neither subjects nor bodies are kept. An mbox can have gigabytes, so
//! it is not sent to the node like other files. A child process streams it through
//! [`Survey::read`], and the node gets one [`Sender`] for each company. A connected mail account is
//! read mail by mail instead, as a [`HeaderSummary`] for each.

mod alias;
mod authentication;
mod author;
#[cfg(not(target_arch = "wasm32"))]
mod summary;
#[cfg(test)]
mod tests;

use std::{
    collections::{BTreeMap, BTreeSet},
    io::{self, Read},
};

use allod_api::Sender;
use memchr::memmem::Finder;

use self::author::Author;
#[cfg(not(target_arch = "wasm32"))]
pub use self::summary::{HEADERS_JOB, HeaderReader, HeaderSummary};
pub use self::{
    authentication::{Provider, ResultsHeader},
    author::{as_company, is_no_reply},
};
use super::{
    limits::{MAIL_BLOCK_BYTES, MAIL_HEAD_MAX_BYTES, SENDERS_MAX},
    mail_fields::strip_from_line,
};

/// A summary of a set of mails.
#[derive(Clone, Debug, Default)]
pub struct Survey {
    pub mails: u64,
    pub senders: BTreeMap<String, Sender>,
    /// The names of private senders. They are shown once and never stored.
    pub people: BTreeSet<String>,
}

impl Survey {
    /// Reads an mbox or a single mail, in memory that does not grow with the file.
    ///
    /// # Errors
    /// If the file can't be read. Malformed mails are not an error.
    pub fn read(file: &mut dyn Read) -> io::Result<Self> {
        const SEPARATOR: &[u8] = b"\nFrom ";
        let mut survey = Self::default();
        let separator = Finder::new(SEPARATOR);
        let mut block = vec![b'\n'];
        file.take(MAIL_HEAD_MAX_BYTES as u64)
            .read_to_end(&mut block)?;
        if !block.trim_ascii_start().starts_with(b"From ") {
            survey.add_mail(&block[1..]);
            return Ok(survey);
        }

        loop {
            let is_last =
                file.take(MAIL_BLOCK_BYTES as u64).read_to_end(&mut block)? < MAIL_BLOCK_BYTES;
            // A mail that begins near the end of the block waits for the next one, which has the
            // rest of its headers.
            let end = if is_last {
                block.len()
            } else {
                block.len() - MAIL_HEAD_MAX_BYTES
            };
            for offset in separator
                .find_iter(&block)
                .take_while(|offset| *offset < end)
            {
                let mail = &block[offset + 1..block.len().min(offset + MAIL_HEAD_MAX_BYTES)];
                survey.add_mail(strip_from_line(mail).unwrap_or_default());
            }
            if is_last {
                return Ok(survey);
            }
            block.drain(..end);
        }
    }

    /// Adds the survey of another file. The counts of a file with a single mail, as in a Maildir,
    /// are added. Other files may hold the same mails, so their senders are merged by
    /// [`Sender::merge`].
    pub fn add(&mut self, other: Self) {
        self.mails += other.mails;
        for sender in other.senders.into_values() {
            if other.mails == 1 {
                self.add_sender(sender, |known, sender| {
                    known.combine(sender, u32::saturating_add)
                });
            } else {
                self.add_sender(sender, Sender::merge);
            }
        }

        let capacity = SENDERS_MAX.saturating_sub(self.people.len());
        self.people.extend(other.people.into_iter().take(capacity));
    }

    /// Counts one mail, given by its headers, and records its author as a company or a private
    /// person. Bytes without a `From` header are ignored.
    fn add_mail(&mut self, mail: &[u8]) {
        let Some(author) = author::parse_author(mail) else {
            return;
        };

        self.mails += 1;
        match author {
            Author::Company(sender) => {
                self.add_sender(sender, |known, sender| {
                    known.combine(sender, u32::saturating_add)
                });
            }
            Author::Person(person) if self.people.len() < SENDERS_MAX => {
                self.people.insert(person.name);
            }
            Author::Person(_) | Author::Ignored => {}
        }
    }

    /// Adds a new sender, or merges it into the known one with `merge`.
    fn add_sender(&mut self, sender: Sender, merge: fn(&mut Sender, Sender)) {
        // Unconfirmed senders may fill only half of the list, so that years of spam cannot crowd
        // out a real company.
        let limit = if sender.proven {
            SENDERS_MAX
        } else {
            SENDERS_MAX / 2
        };
        if let Some(known) = self.senders.get_mut(&sender.sender) {
            merge(known, sender);
        } else if self.senders.len() < limit {
            self.senders.insert(sender.sender.clone(), sender);
        }
    }
}
