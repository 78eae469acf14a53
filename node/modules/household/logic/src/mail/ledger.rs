//! The stored progress of reading mail: a cursor for each folder, a digest of each mail, and a
//! tally for each company.
//!
//! One commit moves a cursor, notes the digests and adds to the tallies. A mail whose digest is
//! known adds nothing, in whatever folder and under whatever number it appears. The register then
//! gets whole tallies, never increments, so that writing them again after a crash changes nothing.

use std::collections::{BTreeMap, BTreeSet, btree_map::Entry};

use allod_api::{MailNewJson, MailSkippedJson, Sender};
use allod_handlers::server::{
    Api, Reply,
    rows::{SingletonRow, short_digest},
};
use allod_protocol::{
    model::codec::Coded,
    step::{
        table::Key,
        tx::{StepError, Tx},
    },
};
use serde::{Deserialize, Serialize};

/// The most digests in a bucket, which makes half a million in all. The oldest are dropped, but
/// their mails are behind the cursors and are not read again.
const DIGESTS_MAX: usize = 2_048;
/// The most tallies in a bucket, which makes 20,000 in all. A bucket with this many of the largest
/// still fits in a row.
const TALLIES_MAX: usize = 80;
/// The least number of senders that go to the register in one write, if that many wait.
const PENDING_PAGE_MIN: usize = 2_000;
/// How many skipped mails are remembered until the person asks. The newest are kept.
const SKIPPED_MAX: usize = 20;

/// The progress of all mail accounts. That of a removed one stays, so that reading resumes if it is
/// added again.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Ledger {
    /// By the fingerprint of the address.
    mail_accounts: BTreeMap<u64, MailAccountProgress>,
    /// Whether a tally has yet to reach the register.
    pub has_pending_senders: bool,
    /// The one import of all companies. Otherwise each new mail would add a line to the list of
    /// imports.
    pub import: Option<String>,
}

impl Coded for Ledger {}

impl SingletonRow for Ledger {
    const NAME: &'static str = "mail-ledger";
}

impl Ledger {
    /// The progress of the mail account with this address, which starts empty.
    pub fn progress_mut(&mut self, address: &str) -> &mut MailAccountProgress {
        self.mail_accounts
            .entry(short_digest(address.as_bytes()))
            .or_default()
    }

    /// Moves each folder's cursor back before the UID that `first_uid` gives for its key.
    pub fn rewind(&mut self, first_uid: impl Fn(u64) -> Option<u32>) {
        for progress in self.mail_accounts.values_mut() {
            for (folder, cursor) in &mut progress.cursors {
                if let Some(uid) = first_uid(*folder) {
                    cursor.last_uid = cursor.last_uid.min(uid.saturating_sub(1));
                    cursor.retries.retain(|retried, _| *retried < uid);
                }
            }
        }
    }
}

/// The digest under which a private mail is known once it was imported. Its own was noted when it
/// was first counted.
pub const fn kept_digest(digest: u64) -> u64 {
    !digest
}

/// How far one mail account was read, and what was found.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct MailAccountProgress {
    /// By the fingerprint of the server and the folder's name.
    pub cursors: BTreeMap<u64, FolderCursor>,
    /// How many mails were counted in all.
    pub mails: u64,
    /// What came since the person last asked.
    pub new: MailNewJson,
    /// The mails that were skipped since then.
    pub skipped: Vec<MailSkippedJson>,
}

/// How far a folder was read.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct FolderCursor {
    /// The folder's UIDVALIDITY. If the server changes it, all UIDs are void.
    pub uid_validity: u32,
    /// The highest UID that was handled.
    pub last_uid: u32,
    /// The UIDs up to `last_uid` that the server failed to deliver, each with the number of tries.
    pub retries: BTreeMap<u32, u8>,
}

/// The results of some mails of one folder.
#[derive(Default)]
pub struct Batch {
    /// Each mail's digest, and its company.
    pub mails: Vec<(u64, Option<Sender>)>,
    /// The [`kept_digest`] of each private mail that was imported, and its sender.
    pub kept: Vec<(u64, Sender)>,
    /// How many documents are new.
    pub documents: u64,
    /// How many replies to letters are new.
    pub replies: u64,
    pub skipped: Vec<MailSkippedJson>,
}

/// One of 256 rows, chosen by the first byte of a digest or of a company's fingerprint.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Bucket {
    digests: Vec<u64>,
    tallies: BTreeMap<u64, SenderTally>,
}

impl Coded for Bucket {}

/// All mail of one company, either confirmed or unconfirmed. It names the company only until the
/// register has it.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct SenderTally {
    /// The time of its first mail.
    first: String,
    mails: u32,
    purchases: u32,
    ads: u32,
    /// The [`Sender`] for the register, as JSON, which lets that type gain members.
    pending_json: Option<String>,
}

impl SenderTally {
    /// Counts one mail, and prepares the new totals for the register.
    fn add(&mut self, mut mail: Sender) {
        self.mails = self.mails.saturating_add(1);
        self.purchases = self.purchases.saturating_add(mail.purchases);
        self.ads = self.ads.saturating_add(mail.ads);
        if self.first.is_empty() || mail.first < self.first {
            self.first.clone_from(&mail.first);
        }

        if let Some(mut earlier) = self.pending_sender() {
            earlier.merge(mail);
            mail = earlier;
        }

        let totals = Sender {
            first: self.first.clone(),
            mails: self.mails,
            purchases: self.purchases,
            ads: self.ads,
            ..mail
        };
        self.pending_json = serde_json::to_string(&totals).ok();
    }

    /// The sender with its totals, unless the register already has them.
    fn pending_sender(&self) -> Option<Sender> {
        serde_json::from_str(self.pending_json.as_ref()?).ok()
    }
}

/// The buckets that one step has read.
#[derive(Default)]
struct BucketCache(BTreeMap<u8, Bucket>);

impl BucketCache {
    fn key(number: u8) -> Key {
        Key::meta(&format!("mail/{number}"))
    }

    fn load(tx: &Tx<'_>, number: u8) -> Result<Bucket, StepError> {
        Ok(tx.get(&Self::key(number))?.unwrap_or_default())
    }

    /// Returns the bucket for a digest or a fingerprint, and loads it on first use.
    fn bucket_for(&mut self, tx: &Tx<'_>, id: u64) -> Result<&mut Bucket, StepError> {
        let [number, ..] = id.to_be_bytes();
        Ok(match self.0.entry(number) {
            Entry::Occupied(cached) => cached.into_mut(),
            Entry::Vacant(slot) => slot.insert(Self::load(tx, number)?),
        })
    }

    /// Remembers a mail's digest, and returns whether it is new. A full bucket drops its oldest.
    fn insert_digest(&mut self, tx: &Tx<'_>, digest: u64) -> Result<bool, StepError> {
        let digests = &mut self.bucket_for(tx, digest)?.digests;
        let is_new = !digests.contains(&digest);
        if is_new {
            digests.drain(..digests.len().saturating_sub(DIGESTS_MAX - 1));
            digests.push(digest);
        }
        Ok(is_new)
    }

    /// Adds one mail to its sender's tally, unless that needs a new tally and the bucket is full.
    fn add_to_tally(&mut self, tx: &Tx<'_>, mail: Sender) -> Result<(), StepError> {
        // Senders that cost nothing to invent may fill only half, so that spam cannot crowd out a
        // real company.
        let has_proven_domain = mail.proven && !mail.sender.contains('@');
        let capacity = if has_proven_domain {
            TALLIES_MAX
        } else {
            TALLIES_MAX / 2
        };

        let id = short_digest(format!("{} {}", mail.proven, mail.sender).as_bytes());
        let tallies = &mut self.bucket_for(tx, id)?.tallies;
        if tallies.contains_key(&id) || tallies.len() < capacity {
            tallies.entry(id).or_default().add(mail);
        }
        Ok(())
    }
}

impl MailAccountProgress {
    /// Appends to the skipped mails, and drops the oldest beyond [`SKIPPED_MAX`].
    fn add_skipped(&mut self, skipped: Vec<MailSkippedJson>) {
        self.skipped.extend(skipped);
        let excess = self.skipped.len().saturating_sub(SKIPPED_MAX);
        self.skipped.drain(..excess);
    }
}

/// Returns those of the digests whose mails were counted before.
pub async fn find_known_digests(api: &Api, digests: Vec<u64>) -> Reply<BTreeSet<u64>> {
    api.step(move |tx| {
        let mut buckets = BucketCache::default();
        let mut known = BTreeSet::new();
        for digest in digests {
            if buckets.bucket_for(tx, digest)?.digests.contains(&digest) {
                known.insert(digest);
            }
        }
        Ok(known)
    })
    .await
}

/// Remembers the digests of mails that belong to no mail account.
pub async fn remember_digests(api: &Api, digests: Vec<u64>) -> Reply<()> {
    api.step(move |tx| {
        let mut buckets = BucketCache::default();
        for digest in digests {
            buckets.insert_digest(tx, digest)?;
        }
        for (number, bucket) in &buckets.0 {
            tx.put(&BucketCache::key(*number), bucket);
        }
        Ok(())
    })
    .await
}

/// Stores a batch together with its folder's cursor. Returns how many mails of this mail account
/// were counted so far.
pub async fn commit_batch(
    api: &Api,
    address: String,
    folder_id: u64,
    cursor: FolderCursor,
    batch: Batch,
) -> Reply<u64> {
    api.step(move |tx| {
        let mut ledger: Ledger = tx.get(&Key::meta(Ledger::NAME))?.unwrap_or_default();
        let mut buckets = BucketCache::default();

        let mut new_mails = 0;
        for (digest, company) in batch.mails {
            if buckets.insert_digest(tx, digest)? {
                new_mails += 1;
                if let Some(company) = company {
                    ledger.has_pending_senders = true;
                    buckets.add_to_tally(tx, company)?;
                }
            }
        }

        let has_kept = !batch.kept.is_empty();
        for (digest, sender) in batch.kept {
            if buckets.insert_digest(tx, digest)? {
                ledger.has_pending_senders = true;
                buckets.add_to_tally(tx, sender)?;
            }
        }

        if new_mails > 0 || has_kept {
            for (number, bucket) in &buckets.0 {
                tx.put(&BucketCache::key(*number), bucket);
            }
        }

        let progress = ledger.progress_mut(&address);
        progress.cursors.insert(folder_id, cursor);
        progress.mails += new_mails;
        progress.new.mails += new_mails;
        progress.new.documents += batch.documents;
        progress.new.replies += batch.replies;
        progress.add_skipped(batch.skipped);
        let total = progress.mails;

        tx.put(&Key::meta(Ledger::NAME), &ledger);
        Ok(total)
    })
    .await
}

/// Loads a page of the senders that the register does not have yet, from the bucket `first` on.
/// Also returns the number of the last bucket that was read.
pub async fn load_pending_senders(api: &Api, first: u8) -> Reply<(Vec<Sender>, u8)> {
    api.step(move |tx| {
        let mut senders = Vec::new();
        for number in first..=u8::MAX {
            let bucket = BucketCache::load(tx, number)?;
            senders.extend(
                bucket
                    .tallies
                    .values()
                    .filter_map(SenderTally::pending_sender),
            );
            if senders.len() >= PENDING_PAGE_MIN {
                return Ok((senders, number));
            }
        }
        Ok((senders, u8::MAX))
    })
    .await
}

/// Records that the register has the senders of the buckets from `first` to `last`.
pub async fn clear_pending_senders(api: &Api, first: u8, last: u8) -> Reply<()> {
    api.step(move |tx| {
        for number in first..=last {
            let mut bucket = BucketCache::load(tx, number)?;
            if bucket
                .tallies
                .values()
                .all(|tally| tally.pending_json.is_none())
            {
                continue;
            }

            for tally in bucket.tallies.values_mut() {
                tally.pending_json = None;
            }
            tx.put(&BucketCache::key(number), &bucket);
        }
        Ok(())
    })
    .await
}
