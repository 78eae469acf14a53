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

use memchr::memmem::Finder;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use self::author::Author;
#[cfg(not(target_arch = "wasm32"))]
pub use self::summary::{HEADERS_JOB, HeaderReader, HeaderSummary};
pub use self::{
    authentication::{Provider, ResultsHeader},
    author::is_no_reply,
};
use super::{
    limits::{MAIL_BLOCK_BYTES, MAIL_HEAD_MAX_BYTES, SENDERS_MAX},
    mail_fields::strip_from_line,
};

/// A summary of one company's mail.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct Sender {
    /// Its registrable domain, its whole address if it writes from a mail provider, or
    /// `NAME via @DOMAIN` if it writes through a mailing service.
    pub sender: String,
    /// The whole host of one mail's address, where that is below the domain. A brand may relay its
    /// users' mail there.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub host: String,
    pub name: String,
    /// Whether the person's mail provider confirmed the sender.
    pub proven: bool,
    #[serde(default, deserialize_with = "crate::json::integer")]
    pub mails: u32,
    /// How many of these are about a bill, an order or a parcel.
    #[serde(default, deserialize_with = "crate::json::integer")]
    pub purchases: u32,
    /// How many of the others are newsletters.
    #[serde(default, deserialize_with = "crate::json::integer")]
    pub ads: u32,
    /// RFC 3339; empty if no mail had a date.
    pub first: String,
    pub last: String,
    /// The person's address to which it wrote last.
    pub to: String,
    /// An address of the company that seems to take replies.
    pub reply: String,
    /// Where one click unsubscribes (RFC 8058), if a signature that the provider confirmed covers
    /// that offer.
    pub unsubscribe: String,
    /// When its last newsletter arrived, in RFC 3339; empty if none did.
    pub last_ad: String,
}

impl Sender {
    /// Merges another survey's summary of the same sender into this one. If their periods are
    /// disjoint, the counts are added. Otherwise both may have seen the same mails, so the larger
    /// count is kept.
    pub fn merge(&mut self, other: Self) {
        let precedes =
            |first: &Self, second: &Self| !first.last.is_empty() && first.last < second.first;
        if precedes(self, &other) || precedes(&other, self) {
            self.combine(other, u32::saturating_add);
        } else {
            self.combine(other, u32::max);
        }
    }

    /// Combines two summaries of one sender. It keeps the details of the one with the later mail,
    /// and joins their counts with `combine_counts`. If the provider confirmed only one of them,
    /// the other is discarded.
    fn combine(&mut self, mut other: Self, combine_counts: fn(u32, u32) -> u32) {
        // Anybody can write an unconfirmed mail in a company's name, so it adds nothing to
        // confirmed ones.
        if self.proven != other.proven {
            if other.proven {
                *self = other;
            }
            return;
        }

        if self.name != other.name && self.name == author::name_of_domain(&self.sender) {
            self.name.clone_from(&other.name);
        }
        if other.last > self.last {
            other.name.clone_from(&self.name);
            std::mem::swap(self, &mut other);
        }
        if !other.first.is_empty() && other.first < self.first {
            self.first = other.first;
        }

        self.mails = combine_counts(self.mails, other.mails);
        self.purchases = combine_counts(self.purchases, other.purchases);
        self.ads = combine_counts(self.ads, other.ads);
        self.last_ad = other.last_ad.max(std::mem::take(&mut self.last_ad));
        for (newer, older) in [
            (&mut self.to, other.to),
            (&mut self.reply, other.reply),
            (&mut self.unsubscribe, other.unsubscribe),
        ] {
            if newer.is_empty() {
                *newer = older;
            }
        }
    }
}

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
