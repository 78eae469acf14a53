//! Reads a mail account by IMAP (RFC 3501).
//!
//! Folders are opened with `EXAMINE` and mails are fetched with `BODY.PEEK`, so nothing is marked
//! as read. The only command that writes is the `APPEND` of a letter to Sent.
//!
//! Anybody can send a mail whose structure is huge or deeply nested. Such a mail comes without that
//! structure, and the mails after it are still read.
//!
//! Yahoo shows only the newest 10,000 mails of a folder, unless `UIDONLY` is enabled. It then handles a
//! limited number of mails in one command, so searches and fetches are split.
//!
//! `async-imap` is not used: it allocates what a server announces, recurses as deep as a mail
//! nests, and ends the session at a response that it can't parse. One mail could then block an
//! account for good.

mod connection;
mod folder;
mod summary;
mod value;

use std::collections::{BTreeMap, BTreeSet};

use tokio::{
    io::{AsyncRead, AsyncWrite},
    time::timeout,
};

use self::{
    connection::Connection,
    value::{FetchResponse, parse_number, quote, strip_prefix_ignore_case},
};
pub use self::{folder::Folder, summary::MailSummary};
use crate::{
    Account, Error, LoginRefusal, Password, Security,
    limits::{
        BODY_MAX_BYTES, FOLDERS_MAX, HEADER_MAX_BYTES, LOGIN_TIMEOUT, LOGOUT_TIMEOUT,
        RESPONSE_MAX_BYTES, SEARCH_MAX_BYTES, UIDS_MAX,
    },
    smtp::with_crlf,
    tls,
};
pub use allod_text::mail_folder::Role;

/// The codes of RFC 5530 with which a server refuses a name or a password.
const CREDENTIALS_CODES: [&str; 3] = [
    "[AUTHENTICATIONFAILED]",
    "[AUTHORIZATIONFAILED]",
    "[EXPIRED]",
];
/// Those with which it refuses a login for reasons of its own.
const TRY_LATER_CODES: [&str; 4] = ["[UNAVAILABLE]", "[INUSE]", "[LIMIT]", "[SERVERBUG]"];

/// A connection that is logged in.
///
/// # Errors
/// Each command fails with [`Error::Rejected`] if the server refuses it. After
/// [`Error::Unreachable`] or [`Error::Misbehaved`], the connection must be dropped.
pub struct Imap(Connection<Box<dyn Stream>>);

trait Stream: AsyncRead + AsyncWrite + Send + Sync + Unpin {}

impl<S: AsyncRead + AsyncWrite + Send + Sync + Unpin> Stream for S {}

/// A folder as it was when it was opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FolderStatus {
    /// When it changes, the folder must be read from its start: the server has numbered the mails anew, or
    /// may show older ones than before.
    pub uid_validity: u32,
    /// The UID that the next mail will have at least, if the server names it.
    pub uid_next: Option<u32>,
    /// The number of mails.
    pub exists: u32,
}

/// A server's answer to `CAPABILITY`.
struct Capabilities(Vec<u8>);

impl Capabilities {
    fn has(&self, name: &str) -> bool {
        self.0
            .split(|byte| *byte == b' ')
            .any(|offered| offered.eq_ignore_ascii_case(name.as_bytes()))
    }

    fn message_limit(&self) -> Option<usize> {
        let mut offered = self.0.split(|byte| *byte == b' ');
        let limit = offered.find_map(|name| strip_prefix_ignore_case(name, "MESSAGELIMIT="))?;
        Some(parse_number(limit)?.max(1) as usize)
    }
}

impl Imap {
    /// Connects with TLS and logs in.
    ///
    /// # Errors
    /// If the account has no password, or the server is unreachable or untrusted, or refuses the
    /// login.
    pub async fn connect(account: &Account) -> Result<Self, Error> {
        let password = account.password.as_ref().ok_or(Error::NoPassword)?;
        let connecting = async {
            let mut imap = Self::open(account).await?;
            imap.log_in(&account.user, password).await?;
            imap.show_all_mail().await?;
            Ok(imap)
        };
        timeout(LOGIN_TIMEOUT, Box::pin(connecting)).await?
    }

    /// Connects with TLS, and reads the greeting.
    async fn open(account: &Account) -> Result<Self, Error> {
        let Account {
            imap: server, ca, ..
        } = account;
        let mut stream = tls::connect(server).await?;
        if server.security == Security::StartTls {
            stream = Connection::new(stream).start_tls().await?;
        }

        let stream: Box<dyn Stream> =
            Box::new(tls::handshake(stream, &server.host, ca.as_deref()).await?);
        let mut connection = Connection::new(stream);
        if server.security == Security::Tls {
            connection.read_greeting().await?;
        }
        Ok(Self(connection))
    }

    /// Logs in, and then raises the limit on the size of answers.
    async fn log_in(&mut self, user: &str, password: &Password) -> Result<(), Error> {
        let capabilities = self.capabilities().await?;
        self.0.may_identify = capabilities.has("ID");

        self.authenticate(user, password, &capabilities)
            .await
            .map_err(|error| match error {
                Error::Rejected(reason) => {
                    Error::login_refused(classify_refusal(&reason), &reason, user, password)
                }
                other => other,
            })?;

        self.0.allow_large_answers();
        Ok(())
    }

    /// Enables `UIDONLY` if the server offers it, and notes its limit, which it names only after the login.
    /// A refusal is an error, since older mail would otherwise be passed over unnoticed.
    async fn show_all_mail(&mut self) -> Result<(), Error> {
        let capabilities = self.capabilities().await?;
        self.0.message_limit = capabilities.message_limit().unwrap_or(usize::MAX);

        if capabilities.has("UIDONLY") {
            self.0
                .execute("ENABLE UIDONLY", RESPONSE_MAX_BYTES, |_| {})
                .await?;
            self.0.is_uid_only = true;
        }
        Ok(())
    }

    async fn capabilities(&mut self) -> Result<Capabilities, Error> {
        let mut list = Vec::new();
        let on_response = |line: &[u8]| {
            if let Some(names) = strip_prefix_ignore_case(line, "CAPABILITY ") {
                list = names.to_vec();
            }
        };
        self.0
            .execute("CAPABILITY", RESPONSE_MAX_BYTES, on_response)
            .await?;
        Ok(Capabilities(list))
    }

    /// Sends the password by the best method that the server offers.
    async fn authenticate(
        &mut self,
        user: &str,
        password: &Password,
        capabilities: &Capabilities,
    ) -> Result<(), Error> {
        if capabilities.has("AUTH=PLAIN") {
            let encoded = password.to_sasl_plain(user);
            self.0
                .execute_with_continuation("AUTHENTICATE PLAIN", encoded.as_bytes())
                .await
        } else if !capabilities.has("LOGINDISABLED") {
            let command = format!("LOGIN {} {{{}}}", quote(user), password.0.len());
            self.0
                .execute_with_continuation(&command, password.0.as_bytes())
                .await
        } else if capabilities.has("AUTH=XOAUTH2") || capabilities.has("AUTH=OAUTHBEARER") {
            Err(Error::NeedsOauth)
        } else {
            Err(Error::Misbehaved)
        }
    }

    /// The folders that can hold mail, with the inbox first.
    pub async fn list_folders(&mut self) -> Result<Vec<Folder>, Error> {
        let mut folders = Vec::new();
        let on_response = |line: &[u8]| {
            if folders.len() < FOLDERS_MAX {
                folders.extend(folder::parse_list_response(line));
            }
        };
        self.0
            .execute(r#"LIST "" "*""#, RESPONSE_MAX_BYTES, on_response)
            .await?;
        Ok(folder::complete_roles(folders))
    }

    /// Opens a folder for reading alone. The calls that take UIDs are about this folder.
    pub async fn examine(&mut self, folder: &str) -> Result<FolderStatus, Error> {
        match self.examine_once(folder).await {
            // NetEase opens no folder before the client has named itself (RFC 2971). Other servers
            // do not get the name.
            Err(Error::Rejected(_)) if std::mem::take(&mut self.0.may_identify) => {
                self.0
                    .execute(r#"ID ("name" "Allod")"#, RESPONSE_MAX_BYTES, |_| {})
                    .await?;
                self.examine_once(folder).await
            }
            outcome => outcome,
        }
    }

    /// Sends `EXAMINE`, and reads the folder's `UIDVALIDITY`, `UIDNEXT` and number of mails from
    /// the responses.
    async fn examine_once(&mut self, folder: &str) -> Result<FolderStatus, Error> {
        let mut uid_validity = None;
        let mut uid_next = None;
        let mut exists = 0;
        let on_response = |line: &[u8]| {
            let response_code = |name| {
                let mut parts = strip_prefix_ignore_case(line, name)?.split(|byte| *byte == b']');
                parse_number(parts.next()?)
            };
            uid_validity = response_code("OK [UIDVALIDITY ").or(uid_validity);
            uid_next = response_code("OK [UIDNEXT ").or(uid_next);
            if let Some(count) = line
                .to_ascii_uppercase()
                .strip_suffix(b" EXISTS")
                .and_then(parse_number)
            {
                exists = count;
            }
        };

        let command = format!("EXAMINE {}", quote(folder));
        self.0
            .execute(&command, RESPONSE_MAX_BYTES, on_response)
            .await?;

        // A server without UIDVALIDITY costs only a second look at mails, since each is also known
        // by its digest.
        let uid_validity = uid_validity.unwrap_or_default();

        // A folder that was read without `UIDONLY` may have hidden its older mail, so the two differ.
        Ok(FolderStatus {
            uid_validity: if self.0.is_uid_only {
                !uid_validity
            } else {
                uid_validity
            },
            uid_next,
            exists,
        })
    }

    /// The UIDs above `last`, in ascending order.
    pub async fn uids_after(&mut self, last: u32) -> Result<Vec<u32>, Error> {
        let Some(first) = last.checked_add(1) else {
            return Ok(Vec::new());
        };

        let limit = self.0.message_limit;
        let mut uids = Vec::new();
        let mut ranges = vec![(first, u32::MAX)];
        while let Some((low, high)) = ranges.pop() {
            let found = match self.search_range(low, high).await {
                Err(Error::Rejected(_)) if (high - low) as usize >= limit => {
                    let middle = low.midpoint(high);
                    ranges.extend([(middle + 1, high), (low, middle)]);
                    continue;
                }
                outcome => outcome?,
            };

            // An answer that reaches the limit may have been cut off at either end.
            if found.len() >= limit
                && let (Some(&lowest), Some(&highest)) = (found.first(), found.last())
            {
                if highest < high {
                    ranges.push((highest + 1, high));
                }
                if low < lowest {
                    ranges.push((low, lowest - 1));
                }
            }

            uids.extend(found);
            if uids.len() > UIDS_MAX {
                return Err(Error::Misbehaved);
            }
        }

        uids.sort_unstable();
        Ok(uids)
    }

    /// Asks once for the UIDs from `low` to `high`, and returns them in ascending order.
    async fn search_range(&mut self, low: u32, high: u32) -> Result<Vec<u32>, Error> {
        let criteria = if high == u32::MAX {
            format!("UID {low}:*")
        } else {
            format!("UID {low}:{high}")
        };
        let mut uids = self.search(&criteria).await?;
        // A range that ends with `*` always includes the folder's last mail.
        uids.retain(|uid| (low..=high).contains(uid));
        Ok(uids)
    }

    /// The summaries of up to [`crate::BATCH_MAX`] mails, in ascending order. Mails that are gone
    /// are left out.
    pub async fn fetch_summaries(&mut self, uids: &[u32]) -> Result<Vec<MailSummary>, Error> {
        let mut summaries = Vec::new();
        for part in uids.chunks(self.0.message_limit) {
            summaries.extend(self.fetch_summaries_within_limit(part).await?);
        }
        summaries.sort_by_key(|summary| summary.uid);
        Ok(summaries)
    }

    async fn fetch_summaries_within_limit(
        &mut self,
        uids: &[u32],
    ) -> Result<Vec<MailSummary>, Error> {
        let mut missing: BTreeSet<u32> = uids.iter().copied().collect();
        let mut summaries = BTreeMap::new();
        // The second round is for mails whose structure the server could not tell, or we could not
        // read.
        for structure in ["BODYSTRUCTURE ", ""] {
            if missing.is_empty() {
                break;
            }

            let items = format!(
                "UID INTERNALDATE RFC822.SIZE {structure}BODY.PEEK[HEADER]<0.{HEADER_MAX_BYTES}>"
            );
            let command = format!("UID FETCH {} ({items})", format_uid_set(&missing));
            let on_response = |line: &[u8]| {
                if let Some(summary) = MailSummary::parse(line)
                    && missing.remove(&summary.uid)
                {
                    summaries.insert(summary.uid, summary);
                }
            };
            match self
                .0
                .execute(&command, RESPONSE_MAX_BYTES, on_response)
                .await
            {
                Err(Error::Rejected(_)) if !structure.is_empty() => {}
                outcome => outcome?,
            }
        }
        Ok(summaries.into_values().collect())
    }

    /// A whole mail, cut at `max_bytes`. `None` if it is gone.
    pub async fn fetch_mail(
        &mut self,
        uid: u32,
        max_bytes: usize,
    ) -> Result<Option<Vec<u8>>, Error> {
        let mut found = None;
        let max_bytes = max_bytes.min(BODY_MAX_BYTES);
        let on_response = |line: &[u8]| {
            let fetched = FetchResponse::parse(line).filter(|fetched| fetched.uid() == Some(uid));
            if let Some(body) = fetched.as_ref().and_then(FetchResponse::body) {
                found = Some(body[..body.len().min(max_bytes)].to_vec());
            }
        };

        let command = format!("UID FETCH {uid} (UID BODY.PEEK[]<0.{max_bytes}>)");
        self.0
            .execute(&command, max_bytes + RESPONSE_MAX_BYTES, on_response)
            .await?;
        Ok(found)
    }

    /// Leaves a copy of a sent mail in Sent, unless the provider did. Returns whether there is such
    /// a folder.
    pub async fn store_in_sent(&mut self, message_id: &str, mail: &[u8]) -> Result<bool, Error> {
        let Some((sent, has_mail)) = self.search_sent(message_id).await? else {
            return Ok(false);
        };

        if !has_mail {
            let mail = with_crlf(mail);
            let command = format!("APPEND {} (\\Seen) {{{}}}", quote(&sent.name), mail.len());
            self.0.execute_with_continuation(&command, &mail).await?;
        }
        Ok(true)
    }

    /// Whether Sent has a mail with this `Message-ID`.
    pub async fn is_in_sent(&mut self, message_id: &str) -> Result<bool, Error> {
        Ok(self
            .search_sent(message_id)
            .await?
            .is_some_and(|(_, has_mail)| has_mail))
    }

    /// Says goodbye, without waiting long for the answer.
    pub async fn logout(mut self) {
        let logout = self.0.execute("LOGOUT", RESPONSE_MAX_BYTES, |_| {});
        let _ = timeout(LOGOUT_TIMEOUT, logout).await;
    }

    /// The folder Sent, if there is one, and whether it has a mail with this `Message-ID`.
    async fn search_sent(&mut self, message_id: &str) -> Result<Option<(Folder, bool)>, Error> {
        let folders = self.list_folders().await?;
        let Some(sent) = folders.into_iter().find(|folder| folder.role == Role::Sent) else {
            return Ok(None);
        };

        self.examine(&sent.name).await?;
        let found = self
            .search(&format!("HEADER Message-ID {}", quote(message_id)))
            .await?;
        Ok(Some((sent, !found.is_empty())))
    }

    /// Runs `UID SEARCH` in the open folder, and returns the UIDs in ascending order. An answer
    /// over the size limit is an error, since the list would be incomplete.
    async fn search(&mut self, criteria: &str) -> Result<Vec<u32>, Error> {
        let mut uids = Vec::new();
        let mut bytes = 0;
        let on_response = |line: &[u8]| {
            bytes += line.len();
            if bytes <= SEARCH_MAX_BYTES
                && let Some(found) = strip_prefix_ignore_case(line, "SEARCH ")
            {
                uids.extend(found.split(|byte| *byte == b' ').filter_map(parse_number));
            }
        };

        self.0
            .execute(
                &format!("UID SEARCH {criteria}"),
                SEARCH_MAX_BYTES,
                on_response,
            )
            .await?;
        if bytes > SEARCH_MAX_BYTES || self.0.has_skipped() {
            return Err(Error::Misbehaved);
        }

        uids.sort_unstable();
        uids.dedup();
        Ok(uids)
    }
}

/// Reads the code with which the reason for a refused login begins.
fn classify_refusal(reason: &str) -> LoginRefusal {
    let reason = reason.to_ascii_uppercase();
    let has_one_of = |codes: &[&str]| codes.iter().any(|code| reason.starts_with(code));
    if has_one_of(&CREDENTIALS_CODES) {
        LoginRefusal::Credentials
    } else if has_one_of(&TRY_LATER_CODES) {
        LoginRefusal::Busy
    } else {
        LoginRefusal::Unclear
    }
}

/// Writes UIDs as a set such as `1:3,7`, since servers limit the length of a command.
fn format_uid_set(uids: &BTreeSet<u32>) -> String {
    let uids: Vec<u32> = uids.iter().copied().collect();
    let runs: Vec<String> = uids
        .chunk_by(|uid, next| uid + 1 == *next)
        .map(|run| match run {
            [first, .., last] => format!("{first}:{last}"),
            _ => run[0].to_string(),
        })
        .collect();
    runs.join(",")
}

#[cfg(test)]
mod tests;
