//! Connecting, reading and removing mail accounts.

mod sender;

pub use self::sender::Sender;
use crate::{ImportedJson, Items, Secret, Time};

/// The limit for the certificates of one mail account, in bytes.
pub const MAIL_ACCOUNT_CA_MAX_BYTES: usize = 16 << 10;

operations! {
    /// Reads the mail accounts, and answers when all their present mail is handled. If one fails,
    /// the others are still read.
    POST "/v1/mail/sync" SyncMail {
        /// An address; without it, all mail accounts.
        mail_account: Option<String>,
    } -> Items<MailSyncedJson>;

    /// Reads saved mail as a mail account is read, but confirms no sender. The body is an mbox.
    /// Repeating it changes nothing.
    POST "/v1/mail/import" ImportMail(
        /// The name of its file or folder.
        name: String,
    ) {
        /// The whole id of an import that it belongs to.
        import: Option<String>,
        /// Says what would happen, and writes nothing.
        dry_run: bool,
    } -> ImportedJson, is_upload = true;

    /// The connected mail accounts.
    GET "/v1/mail" ListMailAccounts -> Items<MailAccountJson>;

    /// Finds the servers of an address, and saves nothing. It may ask that domain, and then
    /// Thunderbird's list. What is left out is looked up.
    POST "/v1/mail/servers" FindMailServers(mail_account: String) {
        imap: Option<String>,
        smtp: Option<String>,
        user: Option<String>,
    } -> MailServersJson;

    /// Logs in at each server, and only then saves the mail account. It is read from now on.
    POST "/v1/mail" AddMailAccount(
        /// Its address.
        mail_account: String,
        #[schema(value_type = String)]
        password: Secret,
    ) {
        /// `imaps://HOST:PORT` for TLS, or `imap://` for STARTTLS. With it, all settings are
        /// replaced. Without it, the mail account must be connected already, and keeps the settings
        /// that are left out.
        imap: Option<String>,
        /// `smtps://HOST:PORT` or `smtp://`.
        smtp: Option<String>,
        /// The name to log in with, if it is not the address.
        user: Option<String>,
        /// Certificates in PEM, which this mail account trusts in place of the system's.
        ca: Option<String>,
        /// The seconds between two checks. The default is 900.
        every_s: Option<u64>,
    } -> MailAccountJson;

    /// Stops reading a mail account, and forgets its password. What was read from it stays.
    POST "/v1/mail/remove" RemoveMailAccount(mail_account: String) -> Items<MailAccountJson>;

    /// The open questions about mail from private addresses that looks like a bill. Allod has not
    /// fetched that mail.
    GET "/v1/mail/questions" ListMailQuestions -> MailQuestionsJson;

    /// Answers questions, and returns those that are left. For a confirmed address, the answer
    /// holds for its later mail too.
    POST "/v1/mail/questions/answer" AnswerMailQuestions(
        /// Their ids. If one is not open, none is answered.
        questions: Vec<String>,
    ) {
        /// The next reading imports their bills, and a confirmed address becomes a confirmed
        /// sender. Without it, their mail is ignored.
        keep: bool,
    } -> MailQuestionsJson;

    /// Forgets the answers about an address, so that the next reading asks again. What was imported
    /// stays.
    POST "/v1/mail/questions/undo" UndoMailAnswer(address: String) -> MailQuestionsJson;
}

json_structs! {
    /// The open questions about private mail.
    pub struct MailQuestionsJson {
        /// Newest first, and at most 50.
        questions: Vec<MailQuestionJson>,
        /// More are asked once these are answered.
        has_more: bool,
    }

    /// Whether to keep the bills from a private address.
    pub struct MailQuestionJson {
        id: String,
        address: String,
        /// The provider confirmed the address. Otherwise the question is about one mail alone.
        confirmed: bool,
        /// The subject of its newest mail, up to 100 characters.
        subject: String,
        /// When that mail arrived.
        received: Time,
    }
}

json_structs! {
    /// How much came.
    #[derive(Clone, Copy, Default, PartialEq)]
    pub struct MailNewJson {
        mails: u64,
        companies: u64,
        documents: u64,
        replies: u64,
    }

    /// Something that was not taken.
    #[derive(Clone, PartialEq)]
    pub struct MailSkippedJson {
        /// The folder, and the mail's day, sender and subject or else its UID.
        #[serde(rename = "where")]
        place: String,
        why: MailWhy,
    }
}

json_enums! {
    /// Why something was not taken.
    ///
    /// A mail is `unreadable`, has a file that is `too_large` or `too_many` of them, or is one
    /// reply too many for its request (`request_full`). The server `refused` a folder or a mail, or
    /// a mail is tried again `later`. There is `no_room` for a file once its sender, or all unknown
    /// senders together, have stored too much.
    pub enum MailWhy {
        Unreadable,
        TooLarge,
        TooMany,
        RequestFull,
        Refused,
        Later,
        NoRoom,
    }
}

impl MailWhy {
    /// The id of the sentence that says why something was not taken.
    pub const fn message_id(self) -> &'static str {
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

json_structs! {
    /// What came from a mail account since this route last answered about it, whether by this
    /// reading or by itself.
    pub struct MailSyncedJson {
        mail_account: String,
        new: MailNewJson,
        skipped: Vec<MailSkippedJson>,
        /// A question about private mail is open, in any mail account.
        has_questions?: bool,
    }
}

json_enums! {
    /// How the last check of a mail account went.
    pub enum MailAccountState {
        Ok,
        Reading,
        LoginRefused,
        Untrusted,
        Unreachable,
        NeedsPassword,
    }
}

impl MailAccountState {
    pub const fn is_failing(self) -> bool {
        !matches!(self, Self::Ok | Self::Reading)
    }

    /// Whether only a new password helps. A refused one is not sent again, since providers lock an
    /// account for that.
    pub const fn waits_for_password(self) -> bool {
        matches!(self, Self::LoginRefused | Self::NeedsPassword)
    }

    /// The id of its short name.
    pub const fn message_id(self) -> &'static str {
        match self {
            Self::Ok => "mail-account-ok",
            Self::Reading => "mail-account-reading",
            Self::LoginRefused => "mail-account-refused",
            Self::Untrusted => "mail-account-untrusted",
            Self::Unreachable => "mail-account-unreachable",
            Self::NeedsPassword => "mail-account-needs-password",
        }
    }

    /// The id of the sentence that says why the mail account is failing, if it is.
    pub const fn failure_id(self) -> Option<&'static str> {
        match self {
            Self::Ok | Self::Reading => None,
            Self::LoginRefused => Some("mail-account-refused-why"),
            Self::Untrusted => Some("mail-account-untrusted-why"),
            Self::Unreachable => Some("mail-account-unreachable-why"),
            Self::NeedsPassword => Some("node-mail-no-password"),
        }
    }
}

json_structs! {
    /// A connected mail account.
    pub struct MailAccountJson {
        /// Its address.
        mail_account: String,
        imap: String,
        /// Without it, the mail account is only read.
        smtp: Option<String>,
        state: MailAccountState,
        /// When it was last read to its end.
        last?: Option<Time>,
        /// How many of its mails were read.
        mails: u64,
    }

    /// Where the password of a mail account would go.
    #[derive(Default)]
    pub struct MailServersJson {
        mail_account: String,
        imap: String,
        smtp: Option<String>,
        user: String,
        /// Whether the provider wants a password that is made for one program.
        app_password: bool,
        /// Whether these are the settings of a mail account that is connected already.
        connected: bool,
    }
}
