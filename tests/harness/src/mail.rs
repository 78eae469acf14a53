//! A mail provider of one test's own: Dovecot and Postfix on loopback, started by
//! `tests/mailserver.py`.
//!
//! Mail is put into its Maildir and read from there, so a test does not depend on the client that
//! it tests.

use std::{
    fs,
    os::unix::fs::{MetadataExt, PermissionsExt, chown},
    path::{Path, PathBuf},
    process::Command,
    sync::atomic::{AtomicU64, Ordering},
};

use serde_json::Value;
use tempfile::TempDir;

use super::{Node, Outcome, root};

/// The folders that have a role, as they are named on the wire. Their names are French.
pub const SENT: &str = "Envoy&AOk-s";
pub const JUNK: &str = "Ind&AOk-sirables";
pub const TRASH: &str = "Corbeille";
const NOBODY: u32 = 65_534;

/// It is stopped and removed on drop.
pub struct MailServer {
    pub imaps: u16,
    pub imap: u16,
    pub smtps: u16,
    pub submission: u16,
    /// The authority of its certificate, which names `localhost` alone.
    pub ca: PathBuf,
    place: TempDir,
    stored: AtomicU64,
}

fn script(verb: &str, place: &Path, more: &[&str]) -> Outcome {
    Outcome::from_command(
        Command::new("python3")
            .arg(root().join("tests/mailserver.py"))
            .arg(verb)
            .arg(place)
            .args(more),
        b"",
    )
}

impl MailServer {
    /// Starts a provider with these mail accounts.
    ///
    /// # Panics
    /// Without Dovecot, Postfix or root.
    #[must_use]
    pub fn start(addresses: &[&str]) -> Self {
        let place = tempfile::Builder::new()
            .prefix("allod-mail-")
            .tempdir()
            .expect("a temporary directory");
        let is_installed = ["/usr/sbin/dovecot", "/usr/sbin/postfix"]
            .iter()
            .all(|path| Path::new(path).exists());
        let is_root = place.path().metadata().expect("it was just made").uid() == 0;
        assert!(
            is_installed && is_root,
            "the mail server needs Dovecot, Postfix and root"
        );

        let ready: Value = serde_json::from_str(
            &script("up", place.path(), addresses)
                .expect_success()
                .stdout_text(),
        )
        .expect("JSON");
        let [imaps, imap, smtps, submission] =
            ["imaps", "imap", "smtps", "submission"].map(|name| {
                ready[name]
                    .as_u64()
                    .and_then(|port| port.try_into().ok())
                    .expect("a port")
            });
        let ca = place.path().join("ca.pem");

        Self {
            imaps,
            imap,
            smtps,
            submission,
            ca,
            place,
            stored: AtomicU64::new(0),
        }
    }

    pub fn stop(&self) {
        script("down", self.place.path(), &[]).expect_success();
    }

    /// Starts it again, with the same mail and ports.
    pub fn resume(&self) {
        script("up", self.place.path(), &[]).expect_success();
    }

    /// Gives the inbox a new UIDVALIDITY, and numbers its mail from 1.
    pub fn renumber(&self, address: &str) {
        script("renumber", self.place.path(), &[address]).expect_success();
    }

    #[must_use]
    pub fn password(&self, address: &str) -> String {
        let all = self.read("passwords");
        let key = format!("{address}:{{PLAIN}}");
        all.lines()
            .find_map(|line| line.strip_prefix(&key))
            .expect("it has this mail account")
            .to_owned()
    }

    /// The old password is refused within a second.
    pub fn change_password(&self, address: &str) {
        let old = self.password(address);
        for name in ["passwords", "ready.json"] {
            fs::write(
                self.place.path().join(name),
                self.read(name).replace(&old, &format!("new{old}")),
            )
            .expect("ours");
        }
    }

    /// Dovecot's log. Each session ends with a line that has `hdr_count=` and `body_count=`.
    #[must_use]
    pub fn log(&self) -> String {
        self.read("dovecot.log")
    }

    /// The words of the command that connects a mail account, to be checked each second.
    #[must_use]
    pub fn add_command_words(&self, address: &str) -> Vec<String> {
        let file = self.place.path().join(format!("password-of-{address}"));
        fs::write(&file, self.password(address) + "\n").expect("ours");
        fs::set_permissions(&file, fs::Permissions::from_mode(0o600)).expect("ours");
        let Self {
            imaps, submission, ..
        } = self;
        let ca = self.ca.display();
        let file = file.display();
        let servers =
            format!("--imap imaps://localhost:{imaps} --smtp smtp://localhost:{submission}");
        super::shell_words::words(&format!(
            "mail add {address} {servers} --ca {ca} --password-file {file} --every 1s --yes"
        ))
    }

    pub fn connect(&self, node: &Node, address: &str) -> Value {
        node.run(&self.add_command_words(address).join(" "))
    }

    /// Stores a mail as it is. The server adds no header.
    pub fn put(&self, address: &str, folder: &str, mail: &[u8]) {
        self.put_many(address, folder, &[mail.to_vec()]);
    }

    pub fn put_many(&self, address: &str, folder: &str, mails: &[Vec<u8>]) {
        self.store(address, folder, mails, None);
    }

    /// Stores a mail in the inbox as if it had arrived at this time.
    pub fn put_at(&self, address: &str, mail: &[u8], arrived: std::time::SystemTime) {
        self.store(address, "INBOX", &[mail.to_vec()], Some(arrived));
    }

    fn store(
        &self,
        address: &str,
        folder: &str,
        mails: &[Vec<u8>],
        arrived: Option<std::time::SystemTime>,
    ) {
        let folder = self.folder(address, folder);
        for part in ["tmp", "new", "cur"] {
            fs::create_dir_all(folder.join(part)).expect("ours");
            for made in folder
                .join(part)
                .ancestors()
                .take_while(|path| *path != self.place.path())
            {
                chown(made, Some(NOBODY), Some(NOBODY)).expect("root may give it away");
            }
        }

        let seconds = std::time::UNIX_EPOCH
            .elapsed()
            .expect("it is after 1970")
            .as_secs();
        for mail in mails {
            // Dovecot numbers new files in the order of these two numbers.
            let name = format!(
                "{seconds}.M{}.test",
                self.stored.fetch_add(1, Ordering::Relaxed)
            );
            let draft = folder.join("tmp").join(&name);
            fs::write(&draft, mail).expect("ours");
            if let Some(arrived) = arrived {
                fs::File::open(&draft)
                    .and_then(|file| file.set_modified(arrived))
                    .expect("ours");
            }

            chown(&draft, Some(NOBODY), Some(NOBODY)).expect("root may give it away");
            fs::rename(draft, folder.join("new").join(name)).expect("ours");
        }
    }

    /// A folder's mails, the oldest first, each with its Maildir flags. `S` means that it was read.
    #[must_use]
    pub fn mails(&self, address: &str, folder: &str) -> Vec<(Vec<u8>, String)> {
        let folder = self.folder(address, folder);
        let read = |entry: std::io::Result<fs::DirEntry>| {
            let entry = entry.ok()?;
            let name = entry.file_name().into_string().ok()?;
            let (name, flags) = name.split_once(":2,").unwrap_or((&name, ""));
            let order = (
                entry.metadata().ok()?.modified().ok()?,
                name.len(),
                name.to_owned(),
            );
            Some((order, (fs::read(entry.path()).ok()?, flags.to_owned())))
        };

        // A file that Dovecot moves meanwhile goes from `new` to `cur`, so it is seen at least
        // once.
        let entries = ["new", "cur"]
            .into_iter()
            .filter_map(|part| fs::read_dir(folder.join(part)).ok())
            .flatten();
        entries
            .filter_map(read)
            .collect::<std::collections::BTreeMap<_, _>>()
            .into_values()
            .collect()
    }

    fn folder(&self, address: &str, folder: &str) -> PathBuf {
        let inbox = self.place.path().join("mail").join(address).join("Maildir");
        if folder == "INBOX" {
            inbox
        } else {
            inbox.join(format!(".{folder}"))
        }
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.place.path().join(name)).expect("the script wrote it")
    }
}

impl Drop for MailServer {
    fn drop(&mut self) {
        script("down", self.place.path(), &[]);
    }
}
