//! Downloading a backup, the daily backups to a folder, and the backup at a relay.

use crate::{DoneJson, Raw, Time, Word, placeholder_id};

/// The header of a downloaded backup that says how many records are in it.
pub const BACKUP_RECORDS_HEADER: &str = "allod-records";
/// The header of a downloaded backup with the moment that it shows, in RFC 3339.
pub const BACKUP_TIME_HEADER: &str = "allod-at";
/// The days that a backup is kept by default.
pub const BACKUP_KEEP_DAYS: u8 = 7;
/// The most days that a backup can be kept.
pub const BACKUP_KEEP_DAYS_MAX: u8 = 90;
/// A backup counts as recent for this many days.
pub const BACKUP_RECENT_DAYS: u32 = 7;

operations! {
    /// A backup of this moment, which the recovery phrase opens. One is made or fetched at a time.
    GET "/v1/backup" DownloadBackup {
        /// It counts as the last backup only after `POST /v1/backup/saved`, and not once it is sent.
        confirm_later: bool,
    } -> Raw,
        media_type = "application/octet-stream",
        answer_headers = &[
            (BACKUP_RECORDS_HEADER, "integer", "How many records are in it"),
            (BACKUP_TIME_HEADER, "string", "The moment that it shows, RFC 3339"),
        ],
        is_stable = true;

    /// Says that a backup which was downloaded with `confirm_later` is safely stored.
    POST "/v1/backup/saved" ConfirmBackup(
        /// The moment that it shows.
        at: Time,
    ) -> DoneJson, is_stable = true;

    /// Where the daily backups go, and those that are there.
    GET "/v1/backups" ShowBackups -> BackupsJson, is_stable = true;

    /// Saves a backup to this folder now, and from now on soon after each change and at least
    /// daily. If this one fails, nothing changes.
    POST "/v1/backups" ScheduleBackups(
        /// The absolute path of a folder that exists.
        folder: String,
    ) {
        /// The days that a backup is kept, from 1 to 90. The default is 7.
        #[serde(deserialize_with = "allod_text::json::integer")]
        keep: Option<u8>,
    } -> BackupsJson, is_stable = true;

    /// Makes no more daily backups. Those in the folder stay until the person removes them.
    POST "/v1/backups/stop" StopBackups -> BackupsJson, is_stable = true;

    /// The backup that a relay stores.
    GET "/v1/backups/relay" ShowRelayBackup -> RelayBackupJson;

    /// Stores a backup at this relay and at the person's own relays, now and after each change.
    /// Whoever has the 24 words can fetch and open it. It replaces that of any other device with
    /// these words. If this one fails, nothing changes. Otherwise those at other relays are
    /// deleted. It is refused for a company.
    POST "/v1/backups/relay" SetRelayBackup(relay: String) {
        /// Up to two further relays that store it too.
        also: Option<Vec<String>>,
    } -> RelayBackupJson, is_stable = true;

    /// Stops that, and deletes the backups as soon as their relays answer. A newer one of another
    /// device stays.
    POST "/v1/backups/relay/stop" StopRelayBackup -> RelayBackupJson, is_stable = true;
}

states! {
    /// How the backup at a relay compares with the node's data.
    pub enum RelayBackupState {
        Off = "off",
        Checking = "checking",
        Current = "current",
        Behind = "behind",
        Failing = "failing",
        TooLarge = "too_large",
        Superseded = "superseded",
        Restored = "restored",
    }
}

json_structs! {
    /// The daily backups.
    #[derive(Default)]
    pub struct BackupsJson {
        /// Absent if none are made.
        folder: Option<String>,
        /// The days that a backup is kept.
        keep: Option<u8>,
        /// The backups in the folder that can be restored, newest first.
        files: Vec<BackupFileJson>,
        /// The time of the last backup, also of one that was made by hand.
        last: Option<Time>,
        /// Until when a backup in the folder may hold what is removed now.
        holds_until: Option<Time>,
        /// Why the last attempt failed: `missing`, `full`, `forbidden` or `failed`. It is `damaged`
        /// while no backup in the folder can be restored.
        problem: Option<String>,
        /// Whether the folder is on the same disk as the data folder, and would be lost with it.
        same_disk: bool,
        /// Whether this is a company's node, whose backups keep its records about customers, but no
        /// lent value.
        holds_lent: bool,
        /// The folder that was used until this node was restored. No backups are made until one is
        /// chosen again.
        before_restore: Option<String>,
        /// The backup at a relay, unless there is none.
        relay?: Option<RelayBackupJson>,
    }

    /// The backup at a relay. With several relays, it is about the one that is worst off.
    pub struct RelayBackupJson {
        /// `off`; `checking` until the relay has answered after a start; `current`; `behind` while
        /// a change is on its way; `failing` if the relay does not take it; `too_large`;
        /// `superseded` if another device has stored a newer one; or `restored`: this node was
        /// restored. The last two renew nothing until a relay is chosen again.
        state: Word<RelayBackupState> as String,
        relay: Option<String>,
        /// The time of the backup that is there. It is absent if this node does not know it.
        last: Option<Time>,
        /// The other relays that have a current backup.
        also: Vec<String>,
        /// The peers of whose history, messages or gifts the backup leaves some out, so that it
        /// fits.
        shortened: Vec<String>,
        /// The names of the original files that the backup leaves out, so that it fits.
        #[serde(default)]
        files_left_out: Vec<String>,
        /// The relays that have not yet confirmed the deletion of an earlier backup.
        deleting: Vec<String>,
    }

    /// One backup in the folder.
    pub struct BackupFileJson {
        file: String,
        at: Time,
        /// It is removed from then on, once there is a newer one.
        until: Time,
    }
}

impl RelayBackupJson {
    /// Whether it holds the node's present data, or nothing is known that prevents its renewal.
    #[must_use]
    pub fn is_healthy(&self) -> bool {
        use RelayBackupState::{Behind, Checking, Current};
        matches!(self.state.known(), Some(Checking | Current | Behind))
    }

    /// The time of the backup that stays at the relay, if no newer one fits there.
    #[must_use]
    pub fn outgrown_at(&self) -> Option<Time> {
        self.last
            .filter(|_| self.state == RelayBackupState::TooLarge)
    }

    /// The id of the sentence about it, which takes the fact `relay`.
    #[must_use]
    pub fn message_id(&self) -> String {
        let id = match &self.state {
            Word::Known(RelayBackupState::Off) => "relay-backup-off",
            Word::Known(RelayBackupState::Checking) => "relay-backup-checking",
            Word::Known(RelayBackupState::Current) => "relay-backup-current",
            Word::Known(RelayBackupState::Behind) => "relay-backup-behind",
            Word::Known(RelayBackupState::Failing) => "relay-backup-failing",
            Word::Known(RelayBackupState::TooLarge) => "relay-backup-too-large",
            Word::Known(RelayBackupState::Superseded) => "relay-backup-superseded",
            Word::Known(RelayBackupState::Restored) => "relay-backup-restored",
            Word::Unknown(word) => return placeholder_id("relay-backup", &word.replace('_', "-")),
        };
        id.to_owned()
    }
}
