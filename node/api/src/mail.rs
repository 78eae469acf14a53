//! Connecting, reading and removing mailboxes.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{Items, Secret, Time};

/// The most bytes of certificates that one mailbox has.
pub const MAILBOX_CA_MAX_BYTES: usize = 16 << 10;

operations! {
    /// Reads the mailboxes, and answers when all their present mail is handled. If one fails, the others are still
    /// read.
    POST "/v1/mail/sync" SyncMail {
        /// An address; without it, all mailboxes.
        mailbox: Option<String>,
    } -> Items<MailSyncedJson>;

    /// The connected mailboxes.
    GET "/v1/mail" ListMailboxes -> Items<MailboxJson>;

    /// Finds the servers of an address, and saves nothing. It may ask that domain, and then Thunderbird's list.
    /// What is left out is looked up.
    POST "/v1/mail/servers" FindMailServers(mailbox: String) {
        imap: Option<String>,
        smtp: Option<String>,
        user: Option<String>,
    } -> MailServersJson;

    /// Logs in at each server, and only then saves the mailbox. It is read from now on.
    POST "/v1/mail" AddMailbox(
        /// Its address.
        mailbox: String,
        #[schema(value_type = String)]
        password: Secret,
    ) {
        /// `imaps://HOST:PORT` for TLS, or `imap://` for STARTTLS. With it, all settings are replaced. Without it, the
        /// mailbox must be connected already, and keeps the settings that are left out.
        imap: Option<String>,
        /// `smtps://HOST:PORT` or `smtp://`.
        smtp: Option<String>,
        /// The name to log in with, if it is not the address.
        user: Option<String>,
        /// Certificates in PEM, which this mailbox trusts in place of the system's.
        ca: Option<String>,
        /// The seconds between two checks. The default is 900.
        every_s: Option<u64>,
    } -> MailboxJson;

    /// Stops reading a mailbox, and forgets its password. What it brought stays.
    POST "/v1/mail/remove" RemoveMailbox(mailbox: String) -> Items<MailboxJson>;
}

/// How much came.
#[derive(Clone, Copy, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MailNewJson {
    pub mails: u64,
    pub companies: u64,
    pub documents: u64,
    pub replies: u64,
}

/// Something that was not taken.
#[derive(Clone, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct MailSkippedJson {
    /// The folder, and the day on which the mail arrived or else its UID.
    #[serde(rename = "where")]
    pub place: String,
    pub why: MailWhy,
}

/// Why something was not taken.
///
/// A mail is `unreadable`, has a file that is `too_large` or `too_many` of them, or is one reply too many for its
/// request (`request_full`). The server `refused` a folder or a mail, or a mail is tried again `later`. There
/// is `no_room` for a file once its sender, or all unknown senders together, have stored too much.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MailWhy {
    Unreadable,
    TooLarge,
    TooMany,
    RequestFull,
    Refused,
    Later,
    NoRoom,
}

impl MailWhy {
    /// The id of the sentence that says why something was not taken.
    pub const fn message(self) -> &'static str {
        match self {
            Self::Unreadable => "reading-unreadable",
            Self::TooLarge => "reading-too-large",
            Self::TooMany => "reading-too-many",
            Self::NoRoom => "reading-no-room",
            Self::RequestFull => "reading-request-full",
            Self::Refused => "reading-refused",
            Self::Later => "reading-later",
        }
    }
}

/// What came from a mailbox since this route last answered about it, whether by this reading or by itself.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct MailSyncedJson {
    pub mailbox: String,
    pub new: MailNewJson,
    pub skipped: Vec<MailSkippedJson>,
}

/// How the last check of a mailbox went.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum MailboxState {
    Ok,
    Reading,
    LoginRefused,
    Untrusted,
    Unreachable,
}

impl MailboxState {
    pub const fn is_failing(self) -> bool {
        !matches!(self, Self::Ok | Self::Reading)
    }

    /// The id of its short name. With `-why`, that of the sentence about a failing mailbox.
    pub const fn message(self) -> &'static str {
        match self {
            Self::Ok => "mailbox-ok",
            Self::Reading => "mailbox-reading",
            Self::LoginRefused => "mailbox-refused",
            Self::Untrusted => "mailbox-untrusted",
            Self::Unreachable => "mailbox-unreachable",
        }
    }
}

/// A connected mailbox.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct MailboxJson {
    /// Its address.
    pub mailbox: String,
    pub imap: String,
    /// Without it, the mailbox is only read.
    pub smtp: Option<String>,
    pub state: MailboxState,
    /// When it was last read to its end.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub last: Option<Time>,
    /// How many of its mails were read.
    pub mails: u64,
}

/// Where the password of a mailbox would go.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct MailServersJson {
    pub mailbox: String,
    pub imap: String,
    pub smtp: Option<String>,
    pub user: String,
    /// Whether the provider wants a password that is made for one program.
    pub app_password: bool,
    /// Whether these are the settings of a mailbox that is connected already.
    pub connected: bool,
}
