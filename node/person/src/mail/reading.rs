//! Reads the new mail of one mailbox, and adds its senders to the register.
//!
//! Replies and documents are stored before the cursor passes their mail, and storing them again
//! changes nothing. So a reading may be dropped at any moment.
//!
//! No mail can keep the others waiting. A batch that fails is halved until the mail that is to
//! blame stands alone. If the server's answer about it can't be read, it is skipped. If no answer
//! came, the next readings try it again.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use allod_api::{ImportSenders, MailSkippedJson, MailWhy, MailboxState};
use allod_app::{
    imports::mailed,
    server::{Api, Reply, rows::short_digest},
};
use allod_core::{computer::blocking, failure::Failure};
use allod_formats::{
    import::{
        mail::{HeaderReader, HeaderSummary, Provider, Sender},
        paper::mail::MAIL_MAX_BYTES,
    },
    text::plain,
    time_text::format_sortable,
};
use allod_mail::{Account, BATCH_MAX, Error, Folder, FolderStatus, Imap, Role};
use allod_protocol::model::time::Timestamp;
use itertools::Itertools;

use super::{
    ledger,
    ledger::{Batch, Cursor, Ledger},
    papers,
};
use crate::{
    bills::attachments::Envelope,
    companies::mail_senders::companies_senders,
    letters::{
        replies,
        replies::{FilingOutcome, OpenRequests},
    },
    mailboxes,
    mailboxes::{Mailbox, Service},
};

/// A mail without files is read for its words only if it is younger than this. Each costs a
/// download.
const WORDS_WITHIN: Duration = Duration::from_secs(400 * 86_400);
/// Of a folder's newest mails, this many are read for their words whatever their subject, if they
/// are this small.
const NEWEST_READ: usize = 200;
const WORDS_MAX_BYTES: u32 = 256 << 10;
/// How much of a mail's subject says which one was not read.
const SUBJECT_SHOWN: usize = 60;
/// How many readings try a mail for which the server gives no answer.
const TRIES_MAX: u8 = 10;
/// With this many such mails in a folder, the server is to blame, and the reading ends.
const AGAIN_MAX: usize = 20;
/// In a long reading, the register is written after this many batches, so that the person sees it
/// grow.
const BATCHES_PER_WRITE: usize = 20;

/// Why a reading, or that of one folder or mail, ended early.
enum Stop {
    Server(Error),
    /// The server failed at one mail, or at a batch of them.
    Fetch(Error),
    /// The mail or its folder is no longer where it was. A later reading finds it.
    Moved,
    Node(Failure),
}

impl From<Failure> for Stop {
    fn from(failure: Failure) -> Self {
        Self::Node(failure)
    }
}

/// A connection that is opened again, at the same folder, after it broke.
struct Connection<'l> {
    account: &'l Account,
    imap: Option<Imap>,
    /// The folder's name and UIDVALIDITY.
    folder: Option<(String, u32)>,
}

impl Connection<'_> {
    async fn imap(&mut self) -> Result<&mut Imap, Stop> {
        if let Some(imap) = self.imap.take() {
            return Ok(self.imap.insert(imap));
        }
        let mut imap = Imap::connect(self.account).await.map_err(Stop::Server)?;
        if let Some((name, validity)) = &self.folder
            && imap.examine(name).await.map_err(Stop::Server)?.uid_validity != *validity
        {
            return Err(Stop::Server(Error::Unreachable));
        }
        Ok(self.imap.insert(imap))
    }

    async fn examine(&mut self, name: &str) -> Result<FolderStatus, Stop> {
        self.folder = None;
        let examined = self
            .imap()
            .await?
            .examine(name)
            .await
            .map_err(Stop::Server)?;
        self.folder = Some((name.to_owned(), examined.uid_validity));
        Ok(examined)
    }

    /// Passes on the outcome of a fetch. A failure closes the connection, unless the server only
    /// refused.
    fn fetched<T>(&mut self, outcome: Result<T, Error>) -> Result<T, Stop> {
        self.imap
            .take_if(|_| !matches!(outcome, Ok(_) | Err(Error::Rejected(_))));
        outcome.map_err(Stop::Fetch)
    }
}

/// A folder while it is read.
struct OpenFolder {
    id: u64,
    name: String,
    is_junk: bool,
    /// The lowest UID among its newest mails.
    newest_from: u32,
    cursor: Cursor,
    batch: Batch,
}

impl OpenFolder {
    fn skip(&mut self, mail: &str, why: MailWhy) {
        self.batch.skipped.push(MailSkippedJson {
            place: format!("{}, {mail}", self.name),
            why,
        });
    }

    /// Moves the cursor past a mail at which the server failed.
    fn postpone(&mut self, uid: u32, error: &Error) {
        self.cursor.last = self.cursor.last.max(uid);
        let tries = self.cursor.again.remove(&uid).unwrap_or_default() + 1;
        match error {
            Error::Misbehaved => self.skip(&format!("UID {uid}"), MailWhy::Unreadable),
            _ if tries >= TRIES_MAX => self.skip(&format!("UID {uid}"), MailWhy::Refused),
            _ => drop(self.cursor.again.insert(uid, tries)),
        }
    }

    fn pass(&mut self, uid: u32) {
        self.cursor.last = self.cursor.last.max(uid);
        self.cursor.again.remove(&uid);
    }
}

struct Reading<'r> {
    api: &'r Api,
    mailbox: &'r Mailbox,
    line: Connection<'r>,
    heads: HeaderReader,
    batches: usize,
    /// What is left for a later reading.
    left: Vec<MailSkippedJson>,
}

/// Reads what is new in a mailbox, and notes its state. Returns what is left.
///
/// Only one reading may run at a time, since all mailboxes share the tallies.
pub async fn read(api: &Api, mailbox: &Mailbox) -> Reply<Vec<MailSkippedJson>> {
    let account = &mailbox.account;
    let line = Connection {
        account,
        imap: None,
        folder: None,
    };
    let heads = HeaderReader::new(Provider::new(&account.address, &account.imap.host));
    let mut reading = Reading {
        api,
        mailbox,
        line,
        heads,
        batches: 0,
        left: Vec::new(),
    };

    let error = match reading.folders().await {
        Ok(()) | Err(Stop::Moved) => None,
        Err(Stop::Server(error) | Stop::Fetch(error)) => Some(error),
        Err(Stop::Node(failure)) => return Err(failure),
    };
    if let Some(imap) = reading.line.imap.take()
        && error.is_none()
    {
        imap.logout().await;
    }

    // The state comes first: whatever fails next, a refused password is not sent again.
    if let Some(error) = &error {
        mailboxes::report(api, mailbox, mailboxes::state_after(error), None).await?;
    }

    reading.write_companies().await?;
    if let Some(error) = error {
        return Err(mailboxes::failure(account, Service::Imap, error));
    }

    let mails = api.load_row::<Ledger>().await?.of(&account.address).mails;
    mailboxes::report(api, mailbox, MailboxState::Ok, Some(mails)).await?;
    Ok(reading.left)
}

/// The folders that are read. Gmail shows each mail in all its labels, and once in `\All`.
/// Elsewhere `\All` may hold Junk.
fn chosen(mut folders: Vec<Folder>) -> Vec<Folder> {
    let is_gmails = |folder: &Folder| {
        folder.role == Role::All
            && ["[Gmail]/", "[Google Mail]/"]
                .iter()
                .any(|top| folder.name.starts_with(top))
    };
    let is_gmail = folders.iter().any(is_gmails);
    let is_aside = |role| matches!(role, Role::Junk | Role::Trash | Role::Sent | Role::Drafts);
    let aside = folders
        .iter()
        .filter(|one| is_aside(one.role))
        .map(|one| one.name.clone())
        .collect_vec();

    let is_below_aside = |name: &str| {
        aside.iter().any(|top| {
            name.strip_prefix(top.as_str())
                .is_some_and(|rest| rest.starts_with(['/', '.']))
        })
    };
    folders.retain(|folder| match folder.role {
        Role::Junk => true,
        Role::All => is_gmails(folder),
        Role::Inbox | Role::Other => !is_gmail && !is_below_aside(&folder.name),
        Role::Sent | Role::Trash | Role::Drafts | Role::Virtual => false,
    });
    folders
}

impl Reading<'_> {
    async fn folders(&mut self) -> Result<(), Stop> {
        let account = &self.mailbox.account;
        let folders = chosen(
            self.line
                .imap()
                .await?
                .list_folders()
                .await
                .map_err(Stop::Server)?,
        );

        let id = |folder: &Folder| {
            short_digest(
                format!("{} {} {}", account.imap.host, account.user, folder.name).as_bytes(),
            )
        };
        let address = account.address.clone();
        let ids = folders.iter().map(id).collect::<BTreeSet<_>>();
        let forget_others =
            move |ledger: &mut Ledger| ledger.of(&address).cursors.retain(|id, _| ids.contains(id));

        let mut cursors = std::mem::take(
            &mut self
                .api
                .change_row(forget_others)
                .await?
                .of(&account.address)
                .cursors,
        );

        for folder in folders {
            let name = plain(&folder.display_name()).chars().take(100).collect();
            let id = id(&folder);
            let is_junk = folder.role == Role::Junk;
            let cursor = cursors.remove(&id).unwrap_or_default();
            let mut place = OpenFolder {
                id,
                name,
                is_junk,
                newest_from: 0,
                cursor,
                batch: Batch::default(),
            };

            let why = match self.folder(&folder.name, &mut place).await {
                Ok(()) => (!place.cursor.again.is_empty()).then_some(MailWhy::Later),
                Err(Stop::Server(Error::Rejected(_))) if folder.role == Role::Other || is_junk => {
                    Some(MailWhy::Refused)
                }
                Err(stop) => return Err(stop),
            };
            self.left.extend(why.map(|why| MailSkippedJson {
                place: place.name,
                why,
            }));
        }
        Ok(())
    }

    async fn folder(&mut self, name: &str, place: &mut OpenFolder) -> Result<(), Stop> {
        let FolderStatus {
            uid_validity,
            uid_next,
            ..
        } = self.line.examine(name).await?;
        let before = place.cursor.clone();
        let newest = uid_next.map(|next| next.saturating_sub(1));
        if uid_validity != before.uid_validity || newest.is_some_and(|newest| newest < before.last)
        {
            place.cursor = Cursor {
                uid_validity,
                ..Cursor::default()
            };
        }

        // A letter that goes out after this look gets its reply under a later number.
        let is_of_use = !place.is_junk
            || newest == Some(place.cursor.last)
            || !replies::awaited(self.api).await?.is_empty();
        let mut uids = Vec::new();
        if newest.is_none() || newest != Some(place.cursor.last) && is_of_use {
            uids = self
                .line
                .imap()
                .await?
                .uids_after(place.cursor.last)
                .await
                .map_err(Stop::Server)?;
        }

        place.newest_from = uids
            .get(uids.len().saturating_sub(NEWEST_READ))
            .copied()
            .unwrap_or_default();
        let again = place.cursor.again.keys().copied().collect_vec();
        let mut rest = again
            .chunks(1)
            .chain(uids.chunks(BATCH_MAX))
            .rev()
            .collect_vec();
        let mut stored = before;

        while let Some(some) = rest.pop() {
            if some[0] > place.cursor.last && place.cursor.again.len() >= AGAIN_MAX {
                return Err(Stop::Server(Error::Unreachable));
            }

            let heads = self.line.imap().await?.fetch_summaries(some).await;
            match (self.line.fetched(heads), some) {
                (Ok(mails), _) => {
                    let done = self.mails(some, mails, place).await?;
                    rest.extend(Some(&some[done..]).filter(|later| !later.is_empty()));
                }
                (Err(Stop::Fetch(error)), [uid]) => place.postpone(*uid, &error),
                (Err(_), _) => {
                    let (earlier, later) = some.split_at(some.len() / 2);
                    rest.extend([later, earlier]);
                    continue;
                }
            }

            let mails = self.commit(place).await?;
            stored = place.cursor.clone();
            if uids.len() > BATCH_MAX {
                mailboxes::report(self.api, self.mailbox, MailboxState::Reading, Some(mails))
                    .await?;
            }

            self.batches += 1;
            if self.batches.is_multiple_of(BATCHES_PER_WRITE) {
                self.write_companies().await?;
            }
        }

        place.cursor.last = place.cursor.last.max(newest.unwrap_or_default());
        if place.cursor != stored {
            self.commit(place).await?;
        }
        Ok(())
    }

    async fn commit(&self, place: &mut OpenFolder) -> Reply<u64> {
        let address = self.mailbox.account.address.clone();
        let batch = std::mem::take(&mut place.batch);
        ledger::commit(self.api, address, place.id, place.cursor.clone(), batch).await
    }

    /// Handles the fetched mails among `uids`. Returns how many of `uids` the cursor has passed.
    async fn mails(
        &mut self,
        uids: &[u32],
        mut mails: Vec<allod_mail::MailSummary>,
        place: &mut OpenFolder,
    ) -> Result<usize, Stop> {
        let heads = self
            .parse(
                mails
                    .iter_mut()
                    .map(|mail| std::mem::take(&mut mail.header))
                    .collect(),
            )
            .await?;

        let digests = heads
            .iter()
            .flatten()
            .filter(|head| head.company.is_some())
            .map(|head| head.digest)
            .collect();
        let known = ledger::known(self.api, digests).await?;
        let awaited = replies::awaited(self.api).await?;
        let mut mails: BTreeMap<_, _> = mails
            .into_iter()
            .zip(heads)
            .map(|one| (one.0.uid, one))
            .collect();

        for (done, uid) in uids.iter().enumerate() {
            let outcome = match mails.remove(uid) {
                Some((mail, Some(head))) => self.mail(mail, head, &awaited, &known, place).await,
                Some((_, None)) => Err(Stop::Fetch(Error::Misbehaved)),
                None => Err(Stop::Moved),
            };
            match outcome {
                Ok(()) | Err(Stop::Moved) => place.pass(*uid),
                Err(Stop::Fetch(error)) => {
                    place.postpone(*uid, &error);
                    if place.cursor.again.len() >= AGAIN_MAX {
                        return Ok(done + 1);
                    }
                }
                Err(stop) => return Err(stop),
            }
        }
        Ok(uids.len())
    }

    async fn parse(&self, headers: Vec<Vec<u8>>) -> Reply<Vec<Option<HeaderSummary>>> {
        let heads = self.heads.clone();
        let address = self.mailbox.account.address.clone();
        blocking(move || {
            let read = heads.read(&headers.iter().map(Vec::as_slice).collect_vec());
            Ok(read
                .map_err(|why| Failure::from_stopped_reader(why, &address))?
                .into_iter()
                .map(Result::ok)
                .collect())
        })
        .await
    }

    /// Files one mail as a reply, or else imports its documents unless its digest is `known`.
    async fn mail(
        &mut self,
        mail: allod_mail::MailSummary,
        mut head: HeaderSummary,
        awaited: &OpenRequests,
        known: &BTreeSet<u64>,
        place: &mut OpenFolder,
    ) -> Result<(), Stop> {
        let now = self.api.now();
        let millis = mail
            .arrived_s
            .and_then(|seconds| u64::try_from(seconds).ok()?.checked_mul(1_000));
        let arrived = millis.map_or(now, Timestamp::from_millis).min(now);
        let at = format_sortable(arrived);
        let day = at.split('T').next().unwrap_or_default();
        let mut filed = FilingOutcome::NoReply;
        if awaited.wants(&head, arrived) {
            let whole = self
                .line
                .imap()
                .await?
                .fetch_mail(mail.uid, replies::MAIL_MAX_BYTES)
                .await;
            let whole = self.line.fetched(whole)?.ok_or(Stop::Moved)?;
            let is_whole = whole.len() < replies::MAIL_MAX_BYTES;
            filed = replies::file(self.api, &head, arrived, whole, is_whole).await?;
        }

        match filed {
            FilingOutcome::New => place.batch.replies += 1,
            FilingOutcome::TooMany => place.skip(day, MailWhy::RequestFull),
            FilingOutcome::Known | FilingOutcome::NoReply => {}
        }

        // Junk gets no digest, so that a mail counts once the person takes it out of there.
        if place.is_junk {
            return Ok(());
        }

        if let Some(company) = &mut head.company {
            // The author writes the date, and could stay the newest for ever.
            if company.last.is_empty() || company.last > at {
                company.last.clone_from(&at);
            }
            company.first.clone_from(&company.last);
            company.last_ad = if company.ads > 0 {
                at.clone()
            } else {
                String::new()
            };
        }

        let is_new_and_small = mail.uid >= place.newest_from && mail.size_bytes <= WORDS_MAX_BYTES;
        let is_proven = head.company.as_ref().is_some_and(|company| company.proven);
        let has_words_to_read = head.is_about_money || is_proven && is_new_and_small;
        if let Some(company) = &head.company
            && filed == FilingOutcome::NoReply
            && !known.contains(&head.digest)
            && (mail.may_have_files || has_words_to_read && arrived.after(WORDS_WITHIN) > now)
        {
            let envelope = Envelope {
                sender: company,
                arrived,
                digest: head.digest,
                subject: &head.subject,
            };
            let (kept, left) = match mail.size_bytes as usize > MAIL_MAX_BYTES {
                true => papers::too_large(self.api, &envelope, head.is_about_money).await?,
                false => {
                    let whole = self
                        .line
                        .imap()
                        .await?
                        .fetch_mail(mail.uid, MAIL_MAX_BYTES)
                        .await;
                    papers::import(
                        self.api,
                        self.line.fetched(whole)?.ok_or(Stop::Moved)?,
                        &envelope,
                    )
                    .await?
                }
            };
            place.batch.documents += kept;
            let subject: String = head.subject.chars().take(SUBJECT_SHOWN).collect();
            left.into_iter()
                .for_each(|why| place.skip(&format!("{day}, {}: {subject}", company.sender), why));
        }

        place.batch.mails.push((head.digest, head.company));
        Ok(())
    }

    /// Writes the tallies to the register. Nobody can borrow it, so nothing leaves by this.
    async fn write_companies(&self) -> Reply<()> {
        let api = self.api;
        let address = &self.mailbox.account.address;
        let Ledger {
            has_waiting,
            mut import,
            ..
        } = api.load_row().await?;
        let mut next = has_waiting.then_some(0);
        while let Some(first) = next {
            let (waiting, last) = ledger::waiting(api, first).await?;
            next = last.checked_add(1);
            // A company has one tally of its confirmed mail, and one of the rest.
            let mut senders = BTreeMap::<String, Sender>::new();
            for sender in waiting {
                senders
                    .entry(sender.sender.clone())
                    .and_modify(|known| known.merge(sender.clone()))
                    .or_insert(sender);
            }

            let request = ImportSenders {
                name: address.clone(),
                senders: senders.into_values().collect(),
                import: import.clone(),
                dry_run: false,
            };
            let imported = companies_senders(api.clone(), request).await?;
            mailed::record_import(api, imported.import.clone(), mailed::COMPANIES).await?;
            ledger::written(api, first, last).await?;
            import = imported.import.or(import);
            let address = address.clone();
            let import = import.clone();
            let has_waiting = next.is_some();

            api.change_row(move |ledger: &mut Ledger| {
                ledger.of(&address).new.companies += imported.new;
                ledger.import = import;
                ledger.has_waiting = has_waiting;
            })
            .await?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gmail_is_read_once_and_nothing_below_the_trash() {
        let names = |all: &[(&str, Role)]| {
            let folders = all
                .iter()
                .map(|(name, role)| Folder {
                    name: (*name).to_owned(),
                    role: *role,
                })
                .collect();
            chosen(folders)
                .into_iter()
                .map(|folder| folder.name)
                .collect::<Vec<_>>()
        };

        let usual = [
            ("INBOX", Role::Inbox),
            ("Bin", Role::Trash),
            ("Bin/Old", Role::Other),
            ("Bingo", Role::Other),
            ("Spam", Role::Junk),
            ("Starred", Role::Virtual),
            ("Sent", Role::Sent),
        ];
        assert_eq!(
            names(&[&usual[..], &[("Virtual/All", Role::All)]].concat()),
            ["INBOX", "Bingo", "Spam"]
        );
        assert_eq!(
            names(&[&usual[..], &[("[Gmail]/Tous", Role::All)]].concat()),
            ["Spam", "[Gmail]/Tous"]
        );
    }
}
