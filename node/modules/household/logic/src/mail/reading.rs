//! Reads the new mail of one mail account, and adds its senders to the register.
//!
//! Replies and documents are stored before the cursor passes their mail, and storing them again
//! changes nothing. So a reading may be dropped at any moment.
//!
//! No mail can keep the others waiting. A batch that fails is halved until the mail that is to
//! blame stands alone. If the server's answer about it can't be read, it is skipped. If no answer
//! came, the next readings try it again.

use std::collections::{BTreeMap, BTreeSet};

use allod_api::{MailAccountState, MailSkippedJson, MailWhy, Sender};
use allod_formats::import::mail::{HeaderReader, Provider};
use allod_handlers::server::{Api, Reply, rows::short_digest};
use allod_imports::mailed;
use allod_mail::{Account, BATCH_MAX, Error, Folder, FolderStatus, Imap, MailSummary};
use allod_protocol::model::time::Timestamp;
use allod_runtime::failure::Failure;
use allod_text::{mail_folder::Role, untrusted::plain};
use itertools::Itertools;

use super::{
    intake::{self, Findings, Incoming, Intake, MailBody, Place},
    ledger::{self, FolderCursor, Ledger},
    login_retries::LoginRetries,
    private,
};
use crate::{
    companies::mail_senders::import_senders,
    import_writer::import_writer,
    letters::replies,
    mail_accounts::{self, MailAccount, Service},
};

/// The text of this many of a folder's newest mails is read whatever their subject.
const NEWEST_COUNT: usize = 200;
/// How many readings try a mail for which the server gives no answer.
const TRIES_MAX: u8 = 10;
/// With this many such mails in a folder, the server is to blame, and the reading ends.
const POSTPONED_MAX: usize = 20;
/// In a long reading, the register is written after this many batches, so that the person sees it
/// grow.
const BATCHES_PER_WRITE: usize = 20;

/// Why a reading, or that of one folder or mail, ended early.
enum ReadError {
    /// The server can't be reached, or failed at something other than a fetch.
    Server(Error),
    /// The server failed at one mail, or at a batch of them.
    Fetch(Error),
    /// The mail or its folder is no longer where it was. A later reading finds it.
    Moved,
    /// This node failed, or is locked.
    Node(Failure),
}

impl From<Failure> for ReadError {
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
    /// Returns the open connection, or else connects and opens the current folder again.
    async fn ensure_connected(&mut self) -> Result<&mut Imap, ReadError> {
        if let Some(imap) = self.imap.take() {
            return Ok(self.imap.insert(imap));
        }

        let mut imap = Imap::connect(self.account)
            .await
            .map_err(ReadError::Server)?;
        if let Some((name, uid_validity)) = &self.folder {
            let status = imap.examine(name).await.map_err(ReadError::Server)?;
            // The UIDs of this reading would now name other mails.
            if status.uid_validity != *uid_validity {
                return Err(ReadError::Server(Error::Unreachable));
            }
        }
        Ok(self.imap.insert(imap))
    }

    async fn list_folders(&mut self) -> Result<Vec<Folder>, ReadError> {
        let imap = self.ensure_connected().await?;
        imap.list_folders().await.map_err(ReadError::Server)
    }

    /// Opens a folder read-only, and makes it the current one.
    async fn examine(&mut self, name: &str) -> Result<FolderStatus, ReadError> {
        self.folder = None;
        let imap = self.ensure_connected().await?;
        let status = imap.examine(name).await.map_err(ReadError::Server)?;

        self.folder = Some((name.to_owned(), status.uid_validity));
        Ok(status)
    }

    async fn uids_after(&mut self, uid: u32) -> Result<Vec<u32>, ReadError> {
        let imap = self.ensure_connected().await?;
        imap.uids_after(uid).await.map_err(ReadError::Server)
    }

    async fn fetch_summaries(&mut self, uids: &[u32]) -> Result<Vec<MailSummary>, ReadError> {
        let outcome = self.ensure_connected().await?.fetch_summaries(uids).await;
        self.check_fetch(outcome)
    }

    /// Fetches a raw mail, cut off after `max_bytes`.
    async fn fetch_mail(&mut self, uid: u32, max_bytes: usize) -> Result<Vec<u8>, ReadError> {
        let imap = self.ensure_connected().await?;
        let outcome = imap.fetch_mail(uid, max_bytes).await;
        self.check_fetch(outcome)?.ok_or(ReadError::Moved)
    }

    /// Passes on the outcome of a fetch. A failure closes the connection, unless the server only
    /// refused.
    fn check_fetch<T>(&mut self, outcome: Result<T, Error>) -> Result<T, ReadError> {
        if !matches!(outcome, Ok(_) | Err(Error::Rejected(_))) {
            self.imap = None;
        }
        outcome.map_err(ReadError::Fetch)
    }
}

/// One mail of the connection's current folder.
struct RemoteMail<'m, 'l> {
    connection: &'m mut Connection<'l>,
    uid: u32,
}

impl MailBody for RemoteMail<'_, '_> {
    type Error = ReadError;

    async fn fetch(&mut self, max_bytes: usize) -> Result<Vec<u8>, ReadError> {
        self.connection.fetch_mail(self.uid, max_bytes).await
    }
}

/// A folder while it is read.
struct OpenFolder {
    /// The key of its cursor in the ledger.
    id: u64,
    is_junk: bool,
    /// The lowest UID among its newest mails.
    newest_from: u32,
    cursor: FolderCursor,
    findings: Findings,
}

impl OpenFolder {
    fn new(id: u64, folder: &Folder, cursor: FolderCursor) -> Self {
        Self {
            id,
            is_junk: folder.role == Role::Junk,
            newest_from: 0,
            cursor,
            findings: Findings {
                name: plain(&folder.display_name()).chars().take(100).collect(),
                ..Findings::default()
            },
        }
    }

    fn place_of(&self, uid: u32) -> Place<'static> {
        if self.is_junk {
            return Place::Junk;
        }
        Place::Folder {
            id: self.id,
            uid,
            is_newest: uid >= self.newest_from,
        }
    }

    /// Moves the cursor past a mail at which the server failed. A later reading tries it again,
    /// unless the answer was malformed or the tries are used up.
    fn postpone(&mut self, uid: u32, error: &Error) {
        self.cursor.last_uid = self.cursor.last_uid.max(uid);
        let tries = self.cursor.retries.remove(&uid).unwrap_or_default() + 1;

        if matches!(error, Error::Misbehaved) {
            self.findings
                .report_skipped(&format!("UID {uid}"), MailWhy::Unreadable);
        } else if tries >= TRIES_MAX {
            self.findings
                .report_skipped(&format!("UID {uid}"), MailWhy::Refused);
        } else {
            self.cursor.retries.insert(uid, tries);
        }
    }

    /// Reports the mail that a server counts but does not list, if the folder is read from its start.
    fn report_unlisted(&mut self, mail_count: u32, listed: &[u32]) {
        if self.cursor.last_uid == 0
            && listed.len() < mail_count as usize
            && let Some(oldest) = listed.first().filter(|uid| **uid > 1)
        {
            self.findings
                .report_skipped(&format!("UID 1–{}", oldest - 1), MailWhy::Refused);
        }
    }

    fn has_too_many_postponed(&self) -> bool {
        self.cursor.retries.len() >= POSTPONED_MAX
    }

    /// Moves the cursor past a mail for good.
    fn mark_done(&mut self, uid: u32) {
        self.cursor.last_uid = self.cursor.last_uid.max(uid);
        self.cursor.retries.remove(&uid);
    }
}

/// One reading of one mail account.
struct MailAccountReader<'r> {
    api: &'r Api,
    mail_account: &'r MailAccount,
    connection: Connection<'r>,
    header_reader: HeaderReader,
    /// How many batches were committed.
    batch_count: usize,
    /// The folders that a later reading has to finish.
    unfinished: Vec<MailSkippedJson>,
}

/// Reads what is new in a mail account, and stores its state. Returns the folders that could not be
/// finished.
///
/// Only one reading may run at a time, since all mail accounts share the tallies.
pub async fn read_mail_account(
    api: &Api,
    mail_account: &MailAccount,
) -> Reply<Vec<MailSkippedJson>> {
    let account = &mail_account.account;
    let mut reader = MailAccountReader::new(api, mail_account);
    private::rewind_cursors(api).await?;

    let server_error = match reader.read_folders().await {
        Ok(()) | Err(ReadError::Moved) => None,
        Err(ReadError::Server(error) | ReadError::Fetch(error)) => Some(error),
        Err(ReadError::Node(failure)) => return Err(failure),
    };
    if let Some(imap) = reader.connection.imap.take()
        && server_error.is_none()
    {
        imap.logout().await;
    }

    // The state comes first: whatever fails next, a refused password is not sent again.
    let retries = api.state::<LoginRetries>();
    if let Some(error) = &server_error {
        let state = retries.record_failure(mail_account.revision, error, api.now());
        mail_accounts::record_check(api, mail_account, state, None).await?;
    } else {
        retries.record_success(mail_account.revision);
    }

    reader.write_senders_to_register().await?;
    if let Some(error) = server_error {
        return Err(mail_accounts::server_failure(account, Service::Imap, error));
    }

    let mail_count = api
        .load_row::<Ledger>()
        .await?
        .progress_mut(&account.address)
        .mails;
    mail_accounts::record_check(api, mail_account, MailAccountState::Ok, Some(mail_count)).await?;
    Ok(reader.unfinished)
}

/// Selects the folders to read. Gmail shows each mail in all its labels, and once in `\All`.
/// Elsewhere `\All` may hold Junk.
fn folders_to_read(mut folders: Vec<Folder>) -> Vec<Folder> {
    let is_gmail = folders.iter().any(is_gmail_all_mail);

    // The subfolders of these are not read.
    let excluded_parents = folders
        .iter()
        .filter(|folder| {
            matches!(
                folder.role,
                Role::Junk | Role::Trash | Role::Sent | Role::Drafts
            )
        })
        .map(|folder| folder.name.clone())
        .collect_vec();
    let is_excluded = |name: &str| {
        excluded_parents
            .iter()
            .any(|parent| is_subfolder(name, parent))
    };

    folders.retain(|folder| match folder.role {
        Role::Junk => true,
        Role::All => is_gmail_all_mail(folder),
        Role::Inbox | Role::Other => !is_gmail && !is_excluded(&folder.name),
        Role::Sent | Role::Trash | Role::Drafts | Role::Virtual => false,
    });
    folders
}

fn is_gmail_all_mail(folder: &Folder) -> bool {
    let has_gmail_prefix =
        folder.name.starts_with("[Gmail]/") || folder.name.starts_with("[Google Mail]/");
    folder.role == Role::All && has_gmail_prefix
}

fn is_subfolder(name: &str, parent: &str) -> bool {
    name.strip_prefix(parent)
        .is_some_and(|rest| rest.starts_with(['/', '.']))
}

/// The key of a folder's cursor in the ledger.
fn folder_id(account: &Account, folder: &Folder) -> u64 {
    let location = format!("{} {} {}", account.imap.host, account.user, folder.name);
    short_digest(location.as_bytes())
}

/// When the provider received a mail. A time that is missing or in the future counts as `now`.
fn arrival_time(mail: &MailSummary, now: Timestamp) -> Timestamp {
    let millis = mail
        .arrived_s
        .and_then(|seconds| u64::try_from(seconds).ok()?.checked_mul(1_000));
    millis.map_or(now, Timestamp::from_millis).min(now)
}

fn provider_of(account: &Account) -> Provider {
    Provider::new(&account.address, &account.imap.host)
}

impl<'r> MailAccountReader<'r> {
    fn new(api: &'r Api, mail_account: &'r MailAccount) -> Self {
        let account = &mail_account.account;
        Self {
            api,
            mail_account,
            connection: Connection {
                account,
                imap: None,
                folder: None,
            },
            header_reader: HeaderReader::new(provider_of(account)),
            batch_count: 0,
            unfinished: Vec::new(),
        }
    }

    /// Reads the new mail of all folders. If the server refuses the junk folder or one of the
    /// person's own, the others are still read.
    async fn read_folders(&mut self) -> Result<(), ReadError> {
        let folders = folders_to_read(self.connection.list_folders().await?);
        let mut cursors = self.load_and_prune_cursors(&folders).await?;

        for folder in folders {
            let id = folder_id(&self.mail_account.account, &folder);
            let mut open = OpenFolder::new(id, &folder, cursors.remove(&id).unwrap_or_default());
            let is_optional = matches!(folder.role, Role::Other | Role::Junk);

            let reason = match self.read_folder(&folder.name, &mut open).await {
                Ok(()) if open.cursor.retries.is_empty() => continue,
                Ok(()) => MailWhy::Later,
                Err(ReadError::Server(Error::Rejected(_))) if is_optional => MailWhy::Refused,
                Err(error) => return Err(error),
            };
            self.unfinished.push(MailSkippedJson {
                place: open.findings.name,
                why: reason,
            });
        }
        Ok(())
    }

    /// Returns the stored cursors, and deletes those of folders that are not among `folders`.
    async fn load_and_prune_cursors(
        &self,
        folders: &[Folder],
    ) -> Reply<BTreeMap<u64, FolderCursor>> {
        let account = &self.mail_account.account;
        let address = account.address.clone();
        let ids: BTreeSet<u64> = folders
            .iter()
            .map(|folder| folder_id(account, folder))
            .collect();

        let prune = move |ledger: &mut Ledger| {
            ledger
                .progress_mut(&address)
                .cursors
                .retain(|id, _| ids.contains(id))
        };
        let mut before = self.api.change_row(prune).await?;
        Ok(std::mem::take(
            &mut before.progress_mut(&account.address).cursors,
        ))
    }

    /// Reads the postponed and the new mails of the folder that the server calls `name`.
    async fn read_folder(&mut self, name: &str, folder: &mut OpenFolder) -> Result<(), ReadError> {
        let status = self.connection.examine(name).await?;
        let newest_uid = status.uid_next.map(|next| next.saturating_sub(1));
        let mut stored_cursor = folder.cursor.clone();

        let is_renumbered = status.uid_validity != folder.cursor.uid_validity
            || newest_uid.is_some_and(|newest| newest < folder.cursor.last_uid);
        if is_renumbered {
            folder.cursor = FolderCursor {
                uid_validity: status.uid_validity,
                ..FolderCursor::default()
            };
        }

        let new_uids = self.list_new_uids(folder, newest_uid).await?;
        folder.report_unlisted(status.exists, &new_uids);
        let first_of_newest = new_uids.len().saturating_sub(NEWEST_COUNT);
        folder.newest_from = new_uids.get(first_of_newest).copied().unwrap_or_default();

        // A stack of batches. The postponed mails are on top, each alone.
        let postponed = folder.cursor.retries.keys().copied().collect_vec();
        let mut batches = postponed
            .chunks(1)
            .chain(new_uids.chunks(BATCH_MAX))
            .rev()
            .collect_vec();

        while let Some(uids) = batches.pop() {
            if uids[0] > folder.cursor.last_uid && folder.has_too_many_postponed() {
                return Err(ReadError::Server(Error::Unreachable));
            }

            match self.connection.fetch_summaries(uids).await {
                Ok(mails) => {
                    let handled = self.handle_batch(uids, mails, folder).await?;
                    if handled < uids.len() {
                        batches.push(&uids[handled..]);
                    }
                }
                Err(ReadError::Fetch(error)) if uids.len() == 1 => folder.postpone(uids[0], &error),
                Err(ReadError::Fetch(_)) => {
                    let (earlier, later) = uids.split_at(uids.len() / 2);
                    batches.extend([later, earlier]);
                    continue;
                }
                Err(error) => return Err(error),
            }

            let mail_count = self.commit_folder(folder).await?;
            stored_cursor = folder.cursor.clone();
            if new_uids.len() > BATCH_MAX {
                mail_accounts::record_check(
                    self.api,
                    self.mail_account,
                    MailAccountState::Reading,
                    Some(mail_count),
                )
                .await?;
            }

            self.batch_count += 1;
            if self.batch_count.is_multiple_of(BATCHES_PER_WRITE) {
                self.write_senders_to_register().await?;
            }
        }

        folder.cursor.last_uid = folder.cursor.last_uid.max(newest_uid.unwrap_or_default());
        if folder.cursor != stored_cursor {
            self.commit_folder(folder).await?;
        }
        Ok(())
    }

    /// Lists the UIDs after the cursor. `newest_uid` is the folder's highest, if the server names
    /// it.
    async fn list_new_uids(
        &mut self,
        folder: &OpenFolder,
        newest_uid: Option<u32>,
    ) -> Result<Vec<u32>, ReadError> {
        if newest_uid == Some(folder.cursor.last_uid) {
            return Ok(Vec::new());
        }

        // Junk is read only for replies. A letter that goes out after this check gets its reply
        // under a later UID.
        let is_useless_junk =
            folder.is_junk && replies::load_open_requests(self.api).await?.is_empty();
        if is_useless_junk && newest_uid.is_some() {
            return Ok(Vec::new());
        }
        self.connection.uids_after(folder.cursor.last_uid).await
    }

    /// Stores a folder's batch and cursor. Returns how many mails of the mail account were counted
    /// so far.
    async fn commit_folder(&self, folder: &mut OpenFolder) -> Reply<u64> {
        let address = self.mail_account.account.address.clone();
        private::add_questions(self.api, std::mem::take(&mut folder.findings.questions)).await?;
        let batch = std::mem::take(&mut folder.findings.batch);
        ledger::commit_batch(self.api, address, folder.id, folder.cursor.clone(), batch).await
    }

    /// Handles the fetched mails among `uids`. Returns how many of `uids` the cursor has passed.
    async fn handle_batch(
        &mut self,
        uids: &[u32],
        mut mails: Vec<MailSummary>,
        folder: &mut OpenFolder,
    ) -> Result<usize, ReadError> {
        let raw_headers = mails
            .iter_mut()
            .map(|mail| std::mem::take(&mut mail.header))
            .collect();
        let account = &self.mail_account.account;
        let address = &account.address;
        let headers = intake::parse_headers(&self.header_reader, raw_headers, address).await?;
        let intake = Intake::load(self.api, provider_of(account), address, &headers).await?;

        let mut by_uid = BTreeMap::new();
        for (mail, header) in mails.into_iter().zip(headers) {
            by_uid.insert(mail.uid, (mail, header));
        }

        for (index, &uid) in uids.iter().enumerate() {
            let outcome = match by_uid.remove(&uid) {
                Some((mail, Some(header))) => {
                    let incoming = Incoming {
                        header,
                        arrived: arrival_time(&mail, self.api.now()),
                        size_bytes: mail.size_bytes as usize,
                        may_have_files: mail.may_have_files,
                        file_names: mail.file_names,
                        place: folder.place_of(uid),
                    };
                    let connection = &mut self.connection;
                    let mut body = RemoteMail { connection, uid };
                    intake.read(incoming, &mut body, &mut folder.findings).await
                }
                Some((_, None)) => Err(ReadError::Fetch(Error::Misbehaved)),
                None => Err(ReadError::Moved),
            };

            match outcome {
                Ok(()) | Err(ReadError::Moved) => folder.mark_done(uid),
                Err(ReadError::Fetch(error)) => {
                    folder.postpone(uid, &error);
                    if folder.has_too_many_postponed() {
                        return Ok(index + 1);
                    }
                }
                Err(error) => return Err(error),
            }
        }
        Ok(uids.len())
    }

    /// Writes the pending tallies to the register, a page at a time. The register can't be granted
    /// to anybody, so this discloses nothing.
    async fn write_senders_to_register(&self) -> Reply<()> {
        let api = self.api;
        let address = &self.mail_account.account.address;
        let stored: Ledger = api.load_row().await?;
        let mut import = stored.import;

        let mut next_bucket = stored.has_pending_senders.then_some(0);
        while let Some(first_bucket) = next_bucket {
            let (tallies, last_bucket) = ledger::load_pending_senders(api, first_bucket).await?;
            next_bucket = last_bucket.checked_add(1);

            let writer = import_writer(address, import.clone(), false)?;
            // A sender has one tally of its confirmed mail, and one of the rest.
            let senders = intake::merge_by_sender(tallies, Sender::merge);
            let imported = import_senders(api, senders, writer).await?;
            mailed::record_import(api, imported.import.clone(), mailed::COMPANIES).await?;
            ledger::clear_pending_senders(api, first_bucket, last_bucket).await?;
            import = imported.import.or(import);

            let address = address.clone();
            let import = import.clone();
            let has_more = next_bucket.is_some();
            api.change_row(move |ledger: &mut Ledger| {
                ledger.progress_mut(&address).new.companies += imported.new;
                ledger.import = import;
                ledger.has_pending_senders = has_more;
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
    fn mail_that_a_server_counts_but_does_not_list_is_reported() {
        let inbox = Folder {
            name: "INBOX".to_owned(),
            role: Role::Inbox,
        };
        let reported = |last_uid: u32, mail_count: u32| {
            let cursor = FolderCursor {
                last_uid,
                ..FolderCursor::default()
            };
            let mut folder = OpenFolder::new(1, &inbox, cursor);
            folder.report_unlisted(mail_count, &[8, 9]);
            folder
                .findings
                .batch
                .skipped
                .pop()
                .map(|skipped| skipped.place)
        };

        assert_eq!(reported(0, 5).as_deref(), Some("INBOX, UID 1–7"));
        assert_eq!(reported(0, 2), None);
        assert_eq!(reported(7, 5), None);
    }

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
            folders_to_read(folders)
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
