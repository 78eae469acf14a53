//! The stored progress of reading mail: a cursor for each folder, a digest of each mail, and a
//! tally for each company.
//!
//! One commit moves a cursor, notes the digests and adds to the tallies. A mail whose digest is
//! known adds nothing, in whatever folder and under whatever number it appears. The register then
//! gets whole tallies, never increments, so that writing them again after a crash changes nothing.

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use allod_api::{MailNewJson, MailSkippedJson};
use allod_app::server::{
    Api, Reply,
    rows::{SingletonRow, short_digest},
};
use allod_formats::import::mail::Sender;
use allod_protocol::{
    model::codec::Coded,
    step::{
        table::Key,
        tx::{StepError, Tx},
    },
};
use serde::{Deserialize, Serialize};

/// The digests of a bucket, which makes half a million in all. The oldest are forgotten, but stay
/// behind their cursors.
const DIGESTS_MAX: usize = 2_048;
/// The tallies of a bucket, which makes 20,000 in all. With this many of the largest, it still fits
/// a row.
const TALLIES_MAX: usize = 80;
/// How many companies go to the register at once, at least.
const WAITING_PAGE: usize = 2_000;
/// How many skipped mails are remembered until the person asks. The newest are kept.
const SKIPPED_MAX: usize = 20;

/// The state of all mailboxes. That of a removed one stays, so that it goes on if it is added
/// again.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Ledger {
    /// By the fingerprint of the address.
    mailboxes: BTreeMap<u64, Progress>,
    /// Whether a tally has yet to reach the register.
    pub has_waiting: bool,
    /// The one import of all companies. Otherwise each new mail would add a line to the list of
    /// imports.
    pub import: Option<String>,
}

impl Coded for Ledger {}

impl SingletonRow for Ledger {
    const NAME: &'static str = "mail-ledger";
}

impl Ledger {
    pub fn of(&mut self, address: &str) -> &mut Progress {
        self.mailboxes
            .entry(short_digest(address.as_bytes()))
            .or_default()
    }
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Progress {
    /// By the fingerprint of the server and the folder's name.
    pub cursors: BTreeMap<u64, Cursor>,
    pub mails: u64,
    /// What came since the person last asked.
    pub new: MailNewJson,
    pub skipped: Vec<MailSkippedJson>,
}

/// How far a folder was read.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Cursor {
    pub uid_validity: u32,
    pub last: u32,
    /// The mails before `last` that the server did not hand over, each with the number of tries.
    pub again: BTreeMap<u32, u8>,
}

/// The results of some mails of one folder.
#[derive(Default)]
pub struct Batch {
    /// Each mail's digest, and its company.
    pub mails: Vec<(u64, Option<Sender>)>,
    pub documents: u64,
    pub replies: u64,
    pub skipped: Vec<MailSkippedJson>,
}

/// One of 256 rows, chosen by the first byte of a digest or of a company's fingerprint.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Bucket {
    digests: Vec<u64>,
    tallies: BTreeMap<u64, SenderTotals>,
}

impl Coded for Bucket {}

/// All mail of one company, either confirmed or unconfirmed. It names the company only until the
/// register has it.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct SenderTotals {
    first: String,
    mails: u32,
    purchases: u32,
    ads: u32,
    /// The [`Sender`] for the register, as JSON, which lets that type gain members.
    waiting: Option<String>,
}

impl SenderTotals {
    fn add(&mut self, mut mail: Sender) {
        self.mails = self.mails.saturating_add(1);
        self.purchases = self.purchases.saturating_add(mail.purchases);
        self.ads = self.ads.saturating_add(mail.ads);
        if self.first.is_empty() || mail.first < self.first {
            self.first.clone_from(&mail.first);
        }
        if let Some(mut earlier) = self.sender() {
            earlier.merge(mail);
            mail = earlier;
        }

        let Self {
            mails,
            purchases,
            ads,
            ..
        } = *self;
        self.waiting = serde_json::to_string(&Sender {
            first: self.first.clone(),
            mails,
            purchases,
            ads,
            ..mail
        })
        .ok();
    }

    fn sender(&self) -> Option<Sender> {
        serde_json::from_str(self.waiting.as_ref()?).ok()
    }
}

/// The buckets that one step has read.
#[derive(Default)]
struct Buckets(BTreeMap<u8, Bucket>);

impl Buckets {
    fn key(number: u8) -> Key {
        Key::meta(&format!("mail/{number}"))
    }

    fn read(tx: &Tx<'_>, number: u8) -> Result<Bucket, StepError> {
        Ok(tx.get(&Self::key(number))?.unwrap_or_default())
    }

    fn of(&mut self, tx: &Tx<'_>, id: u64) -> Result<&mut Bucket, StepError> {
        let [number, ..] = id.to_be_bytes();
        Ok(match self.0.entry(number) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(free) => free.insert(Self::read(tx, number)?),
        })
    }

    /// Returns whether the mail is new.
    fn note(&mut self, tx: &Tx<'_>, digest: u64) -> Result<bool, StepError> {
        let digests = &mut self.of(tx, digest)?.digests;
        let is_new = !digests.contains(&digest);
        if is_new {
            digests.drain(..digests.len().saturating_sub(DIGESTS_MAX - 1));
            digests.push(digest);
        }
        Ok(is_new)
    }

    fn count(&mut self, tx: &Tx<'_>, mail: Sender) -> Result<(), StepError> {
        let id = short_digest(format!("{} {}", mail.proven, mail.sender).as_bytes());
        let tallies = &mut self.of(tx, id)?.tallies;
        // Senders that cost nothing to invent may fill only half, so that spam cannot crowd out a
        // real company.
        let has_domain = mail.proven && !mail.sender.contains('@');
        if tallies.contains_key(&id)
            || tallies.len()
                < if has_domain {
                    TALLIES_MAX
                } else {
                    TALLIES_MAX / 2
                }
        {
            tallies.entry(id).or_default().add(mail);
        }
        Ok(())
    }
}

/// Returns those of the digests whose mails were counted before.
pub async fn known(api: &Api, digests: Vec<u64>) -> Reply<BTreeSet<u64>> {
    api.step(move |tx| {
        let mut buckets = Buckets::default();
        let mut known = BTreeSet::new();
        for digest in digests {
            if buckets.of(tx, digest)?.digests.contains(&digest) {
                known.insert(digest);
            }
        }
        Ok(known)
    })
    .await
}

/// Stores a batch together with its folder's cursor. Returns how many mails of this mailbox were
/// counted so far.
pub async fn commit(
    api: &Api,
    address: String,
    folder: u64,
    cursor: Cursor,
    batch: Batch,
) -> Reply<u64> {
    api.step(move |tx| {
        let mut ledger: Ledger = tx.get(&Key::meta(Ledger::NAME))?.unwrap_or_default();
        let mut buckets = Buckets::default();
        let mut mails = 0;
        for (digest, company) in batch.mails {
            if buckets.note(tx, digest)? {
                mails += 1;
                if let Some(company) = company {
                    ledger.has_waiting = true;
                    buckets.count(tx, company)?;
                }
            }
        }

        if mails > 0 {
            for (number, bucket) in &buckets.0 {
                tx.put(&Buckets::key(*number), bucket);
            }
        }

        let progress = ledger.of(&address);
        progress.cursors.insert(folder, cursor);
        progress.mails += mails;
        progress.new.mails += mails;
        progress.new.documents += batch.documents;
        progress.new.replies += batch.replies;
        progress.skipped.extend(batch.skipped);
        progress
            .skipped
            .drain(..progress.skipped.len().saturating_sub(SKIPPED_MAX));
        let total = progress.mails;
        tx.put(&Key::meta(Ledger::NAME), &ledger);
        Ok(total)
    })
    .await
}

/// Returns companies that wait for the register from this bucket on, and the last bucket that they
/// are from.
pub async fn waiting(api: &Api, first: u8) -> Reply<(Vec<Sender>, u8)> {
    api.step(move |tx| {
        let mut senders = Vec::new();
        for number in first..=u8::MAX {
            senders.extend(
                Buckets::read(tx, number)?
                    .tallies
                    .values()
                    .filter_map(SenderTotals::sender),
            );
            if senders.len() >= WAITING_PAGE {
                return Ok((senders, number));
            }
        }
        Ok((senders, u8::MAX))
    })
    .await
}

/// Notes that the register has the companies of these buckets.
pub async fn written(api: &Api, first: u8, last: u8) -> Reply<()> {
    api.step(move |tx| {
        for number in first..=last {
            let mut bucket = Buckets::read(tx, number)?;
            if bucket
                .tallies
                .values_mut()
                .filter_map(|tally| tally.waiting.take())
                .count()
                > 0
            {
                tx.put(&Buckets::key(number), &bucket);
            }
        }
        Ok(())
    })
    .await
}
