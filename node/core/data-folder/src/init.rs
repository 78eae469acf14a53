//! Creates a home.
//!
//! A marker file exists from the first write to the last. `run` refuses a home that has it, and the
//! next `init` or `backup restore` deletes that home and starts over. This loses nothing, since no
//! node has run there. The marker is removed only after the recovery phrase has been shown, because
//! a home with an unseen phrase could never be recovered.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use allod_crypto::{Protection, Vault};
use allod_network::ports;
use allod_platform::{
    file::{display_path, make_directory_private},
    home::{self, Home, SOCKET, WithPath, create_directory, replace_file, sync_directory},
    local_socket, rng,
};
use allod_protocol::step::command::NodeKind;
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    own_name::{derive_node_name, generate_node_id},
    vault::normalized,
};
use rand_core::CryptoRng;
use zeroize::Zeroizing;

use super::{passphrase, vault_file};
pub use crate::config::STORE;
use crate::config::{self, Settings};

/// The marker file of an unfinished home.
const MARKER: &str = "unfinished";
/// The file of a home that has moved here, and waits for its relay's answer.
pub(crate) const ARRIVING: &str = "arriving";
/// The secret key of an empty folder, to which the file of a move is sealed.
pub(crate) const MOVE_KEY: &str = "move-key";
/// The note that is left of a home that has moved away.
pub(crate) const MOVED: &str = "moved";
/// The file that names the SOCKS proxy, which a move brings.
pub const PROXY_FILE: &str = "proxy";
/// The other files of a new home.
const FILES: [&str; 5] = [
    vault_file::FILE,
    config::FILE,
    ARRIVING,
    crate::backup::MARK_FILE,
    PROXY_FILE,
];
const DIRECTORIES: [&str; 2] = [STORE, LOG];
/// The lock file, which is held while the home is made.
const LOCK: &str = "lock";
/// The directory for logs.
pub(crate) const LOG: &str = "log";

/// The options for a new home.
pub struct InitOptions {
    pub home: PathBuf,
    /// What the node calls itself.
    pub name: String,
    pub kind: NodeKind,
    /// `None` leaves the vault open to whoever reads its file.
    pub passphrase: Option<Zeroizing<String>>,
}

/// The facts about a new home that are shown once.
pub struct Initialised {
    pub node: String,
    pub name: String,
    /// The 24 words, with a space between each.
    pub phrase: Zeroizing<String>,
}

/// Makes a home and passes its recovery phrase to `show`. A failure may leave an unfinished home,
/// which the next `init` deletes.
///
/// # Errors
/// As [`begin`], or with the error of `show`.
pub fn init<E: From<Failure>>(
    options: InitOptions,
    show: impl FnOnce(&Initialised) -> Result<(), E>,
) -> Result<(), E> {
    let (unfinished, made) = begin(options)?;
    show(&made)?;
    Ok(unfinished.finish()?)
}

/// Makes a home, but leaves it marked as unfinished.
///
/// # Errors
/// If the name or the passphrase is rejected, or the directory is taken, belongs to another user,
/// has too long a path or can't be written.
pub fn begin(options: InitOptions) -> Result<(Unfinished, Initialised), Failure> {
    let InitOptions {
        home: dir,
        name,
        kind,
        passphrase,
    } = options;
    let name = derive_node_name(&name)?;
    let passphrase = passphrase.map(passphrase::validate).transpose()?;
    let unfinished = Unfinished::begin(&dir)?;
    let made = create_home(&dir, name, kind, passphrase.as_ref(), &mut rng()).with_path(&dir)?;
    Ok((unfinished, made))
}

/// A home that is locked and marked as unfinished.
pub struct Unfinished {
    home: Home,
    /// Whether the directory existed before.
    existed_before: bool,
}

impl Unfinished {
    /// Locks a free directory, deletes any unfinished home in it, and writes the marker.
    pub(super) fn begin(dir: &Path) -> Result<Self, Failure> {
        require_available(dir)?;
        // This is checked now, before the user writes down the phrase of a home that could never
        // run.
        check_socket_path(&dir.join(SOCKET))?;

        let unusable_disk = || NodeRefusal::HomeOnUnusableDisk {
            home: display_path(dir),
        };
        let existed_before = dir.exists();
        create_directory(dir).with_path(dir)?;
        home::require_owned(dir)?;
        if list_entries(dir).with_path(dir)?.is_empty() {
            // Somebody may have created the empty directory beforehand, with other permissions.
            make_directory_private(dir).with_path(dir)?;
            if allod_platform::file::shared(dir).is_some() {
                return Err(unusable_disk().into());
            }
        }

        let unfinished = Self::lock_and_mark(dir, existed_before)?;
        if !allod_platform::local_socket::can_bind(&dir.join(SOCKET)) {
            return Err(unusable_disk().into());
        }
        Ok(unfinished)
    }

    /// Locks and marks a directory that was free a moment ago.
    fn lock_and_mark(dir: &Path, existed_before: bool) -> Result<Self, Failure> {
        let home = Home::open(dir)?;
        // Another process may have finished a home here in the meantime.
        require_available(dir)?;
        delete_unfinished(dir).with_path(dir)?;
        Self::mark(&home).with_path(dir)?;
        Ok(Self {
            home,
            existed_before,
        })
    }

    /// Marks a home as unfinished, so that it never runs and the next one replaces it.
    pub(super) fn mark(home: &Home) -> io::Result<()> {
        replace_file(&home.dir().join(MARKER), b"")
    }

    /// Writes the settings and makes the directories.
    pub(super) fn write_skeleton(dir: &Path, settings: &Settings) -> io::Result<()> {
        settings.write(dir)?;
        create_directory(&dir.join(STORE))?;
        create_directory(&dir.join(LOG))
    }

    /// Removes the marker.
    ///
    /// # Errors
    /// If the marker can't be removed durably.
    pub fn finish(self) -> Result<(), Failure> {
        let dir = self.home.dir();
        if dir.join(vault_file::FILE).exists() {
            home::remove(&dir.join(MOVED)).with_path(dir)?;
        }
        fs::remove_file(dir.join(MARKER)).with_path(dir)?;
        Ok(sync_directory(dir).with_path(dir)?)
    }

    /// Deletes everything that was created, and ignores errors.
    pub(super) fn discard(self) {
        let dir = self.home.dir().to_owned();
        if delete_unfinished(&dir).is_ok()
            && self.home.remove_lock().is_ok()
            && !self.existed_before
        {
            let _ = fs::remove_dir(dir);
        }
    }
}

/// Writes the settings and a new vault.
fn create_home(
    dir: &Path,
    name: String,
    kind: NodeKind,
    passphrase: Option<&Zeroizing<String>>,
    rng: &mut dyn CryptoRng,
) -> io::Result<Initialised> {
    let settings = Settings::new(
        generate_node_id(rng),
        name,
        kind.into(),
        ports::choose_free(rng),
    );
    Unfinished::write_skeleton(dir, &settings)?;

    let normalized = passphrase.map(normalized);
    let protection = normalized.as_ref().map_or(Protection::None, |text| {
        Protection::Passphrase(text.as_bytes())
    });
    let (vault, phrase) = Vault::create(protection, rng);
    replace_file(&dir.join(vault_file::FILE), &vault.to_bytes(rng))?;

    // `join` allocates once, so it leaves no copy of the words behind.
    Ok(Initialised {
        node: settings.node,
        name: settings.name,
        phrase: Zeroizing::new(phrase.words().join(" ")),
    })
}

/// Checks that the directory is missing, is empty, or holds a home that is unfinished or has moved
/// away.
///
/// # Errors
/// `NodeRefusal::HomeExists` if it holds a home, and `NodeRefusal::HomeNotEmpty` if it holds
/// anything else. It also fails if the directory can't be listed.
pub fn require_available(dir: &Path) -> Result<(), Failure> {
    if is_unfinished(dir) || has_moved_away(dir) {
        return Ok(());
    }
    if dir.join(vault_file::FILE).exists() || dir.join(config::FILE).exists() {
        return Err(NodeRefusal::HomeExists {
            home: display_path(dir),
        }
        .into());
    }

    // A process that was killed before it wrote the marker may have left the first two.
    let leftovers = [
        dir.join(LOCK),
        home::temporary_path(&dir.join(MARKER)),
        dir.join(MOVE_KEY),
    ];
    match list_entries(dir) {
        Ok(entries)
            if entries
                .iter()
                .all(|name| leftovers.contains(&dir.join(name))) =>
        {
            Ok(())
        }
        Ok(_) => Err(NodeRefusal::HomeNotEmpty {
            home: display_path(dir),
        }
        .into()),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        Err(error) => Err(Failure::io(dir, &error)),
    }
}

/// Whether making this home was interrupted.
#[must_use]
pub fn is_unfinished(dir: &Path) -> bool {
    dir.join(MARKER).exists()
}

/// Whether the home that was here has moved to another device, and is erased or being erased.
#[must_use]
pub fn has_moved_away(dir: &Path) -> bool {
    let is_gone = is_unfinished(dir) || !dir.join(vault_file::FILE).exists();
    dir.join(MOVED).exists() && is_gone
}

fn list_entries(dir: &Path) -> io::Result<Vec<String>> {
    fs::read_dir(dir)?
        .map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned()))
        .collect()
}

/// Deletes the files of an unfinished home.
pub(crate) fn delete_unfinished(dir: &Path) -> io::Result<()> {
    for path in new_home_paths(dir) {
        home::remove(&path)?;
    }
    sync_directory(dir)
}

/// The paths of a new home, in the order of deletion. The marker is last, since the rest would look
/// like a finished home without it.
fn new_home_paths(dir: &Path) -> Vec<PathBuf> {
    let mut paths: Vec<PathBuf> = DIRECTORIES.iter().map(|name| dir.join(name)).collect();
    for name in FILES.iter().chain([&MARKER]) {
        let file = dir.join(name);
        paths.push(home::temporary_path(&file));
        paths.push(file);
    }
    paths
}

/// Checks that the path is short enough for a socket.
///
/// # Errors
/// `NodeRefusal::SocketPathTooLong`, with this system's limit in bytes.
pub fn check_socket_path(path: &Path) -> Result<(), Failure> {
    if path.as_os_str().len() <= local_socket::PATH_MAX_BYTES {
        return Ok(());
    }
    Err(NodeRefusal::SocketPathTooLong {
        path: display_path(path),
        most: local_socket::PATH_MAX_BYTES as u64,
    }
    .into())
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;

    use allod_platform::isolation::{is_alone, passes_alone};
    use allod_protocol::model::limits::PETNAME_MAX_BYTES;
    use allod_runtime::limits::PASSPHRASE_MAX_BYTES;

    use super::*;
    use crate::{
        fixtures::past_the_lock,
        vault_file::{VaultFile, VaultSecret},
    };

    fn options(home: &Path, passphrase: Option<&str>) -> InitOptions {
        let passphrase = passphrase.map(|text| Zeroizing::new(text.to_owned()));
        InitOptions {
            home: home.to_owned(),
            name: "alice".to_owned(),
            kind: NodeKind::Person,
            passphrase,
        }
    }

    fn init_now(options: impl Fn() -> InitOptions) -> Result<Initialised, Failure> {
        let (unfinished, made) = past_the_lock(|| begin(options()))?;
        unfinished.finish().unwrap();
        Ok(made)
    }

    fn mode(path: &Path) -> u32 {
        fs::metadata(path).unwrap().permissions().mode() & 0o777
    }

    #[test]
    fn a_new_home_is_private_and_opens_by_passphrase_and_by_phrase() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("deep/allod");
        let made = init_now(|| options(&dir, Some("open sesame"))).unwrap();
        assert_eq!(
            (made.name.as_str(), made.phrase.split(' ').count()),
            ("alice", 24)
        );
        assert_eq!(mode(&dir), 0o700);

        for (part, expected) in [
            ("vault", 0o600),
            ("config.toml", 0o600),
            ("store", 0o700),
            ("log", 0o700),
        ] {
            assert_eq!(mode(&dir.join(part)), expected, "{part}");
        }

        let vault = VaultFile::for_home(&dir);
        let text = |text: &str| Zeroizing::new(text.to_owned());
        vault
            .unlock(&VaultSecret::Passphrase(text("open sesame")))
            .unwrap();
        let numbered = (1..).zip(made.phrase.split(' '));
        let numbered = Vec::from_iter(numbered.map(|(number, word)| format!("{number}. {word}")));
        vault
            .unlock(&VaultSecret::Phrase(text(&numbered.join(", "))))
            .unwrap();
        vault.unlock(&VaultSecret::Phrase(made.phrase)).unwrap();
        assert_eq!(
            vault
                .unlock(&VaultSecret::Passphrase(text("open")))
                .unwrap_err()
                .id,
            "node-wrong-passphrase"
        );
        assert_eq!(
            vault.unlock(&VaultSecret::None).unwrap_err().id,
            "node-no-passphrase"
        );
        assert!(!is_unfinished(&dir));
    }

    #[test]
    fn a_home_is_not_made_with_a_passphrase_that_is_none() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        for text in ["", "open\nsesame", &"x".repeat(PASSPHRASE_MAX_BYTES + 1)] {
            assert_eq!(
                init_now(|| options(&dir, Some(text))).err().unwrap().id,
                "node-bad-passphrase"
            );
        }
        assert!(!dir.exists());
    }

    #[test]
    fn no_home_is_made_where_its_socket_could_not_be() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("x".repeat(100));
        assert_eq!(
            init_now(|| options(&dir, None)).err().unwrap().id,
            "node-socket-path-too-long"
        );
        assert!(!dir.exists());
    }

    #[test]
    fn a_second_home_in_the_same_place_is_refused_and_the_first_stays() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        init_now(|| options(&dir, None)).unwrap();
        let before = fs::read(dir.join("vault")).unwrap();
        let failure = init_now(|| options(&dir, Some("five quiet herons")))
            .err()
            .unwrap();
        assert_eq!(
            (failure.id, failure.code.as_str()),
            ("node-home-exists", "already_exists")
        );
        assert_eq!(fs::read(dir.join("vault")).unwrap(), before);
    }

    #[test]
    fn a_home_whose_phrase_could_not_be_shown_is_begun_again() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        let unseen = init(options(&dir, None), |_| {
            Err(Failure::from(NodeRefusal::Stopping {}))
        });
        assert_eq!(unseen.unwrap_err().id, "node-stopping");
        assert!(is_unfinished(&dir));

        let mut words = 0;
        let shown = past_the_lock(|| {
            init(options(&dir, None), |made| {
                words = made.phrase.split(' ').count();
                Ok(())
            })
        });
        shown.unwrap();
        assert!(words == 24 && !is_unfinished(&dir));
    }

    #[test]
    fn a_finished_home_is_not_half_made_again_after_a_power_cut() {
        if is_alone() {
            return init(options(Path::new("home"), None), |_| Ok::<(), Failure>(())).unwrap();
        }

        allod_platform::isolation::require_strace();
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().canonicalize().unwrap();
        let strace = "strace -f -y -qq -e signal=none -e 'trace=/^unlink,fsync,fdatasync' -o trace";
        let line = format!(
            "cd '{}' && exec {strace} \"$0\" \"$@\" || exit",
            dir.display()
        );
        passes_alone(
            &line,
            "init::tests::a_finished_home_is_not_half_made_again_after_a_power_cut",
        );
        let trace = fs::read_to_string(dir.join("trace")).unwrap();
        let lines: Vec<&str> = trace.lines().collect();
        let removes = |line: &&str| line.contains("\"home/unfinished\"") && line.ends_with("= 0");
        let at = lines
            .iter()
            .rposition(removes)
            .unwrap_or_else(|| panic!("the marker stays: {trace}"));
        let home = format!("<{}>", dir.join("home").display());
        assert!(
            lines[at..]
                .iter()
                .any(|line| line.contains("sync(") && line.contains(&home)),
            "{trace}"
        );
    }

    #[test]
    fn a_home_that_was_half_made_is_begun_again() {
        let outside = tempfile::tempdir().unwrap();
        let whole = outside.path().join("whole");
        init_now(|| options(&whole, None)).unwrap();

        // Simulate an interruption after each write in turn.
        for cut in 0..5 {
            let dir = outside.path().join(format!("cut{cut}"));
            create_directory(&dir).unwrap();
            replace_file(&dir.join(MARKER), b"").unwrap();
            for part in ["config.toml", "store", "log", "vault"].iter().take(cut) {
                match *part {
                    directory @ ("store" | "log") => {
                        create_directory(&dir.join(directory)).unwrap()
                    }
                    file => drop(fs::copy(whole.join(file), dir.join(file)).unwrap()),
                }
            }
            assert!(is_unfinished(&dir));

            init_now(|| options(&dir, None)).unwrap();
            assert!(!is_unfinished(&dir));
            assert_ne!(
                fs::read(dir.join("vault")).unwrap(),
                fs::read(whole.join("vault")).unwrap()
            );
        }
    }

    #[test]
    fn whoever_is_ended_before_anything_was_made_can_begin_again() {
        for left in [
            &["lock"][..],
            &["unfinished.new"],
            &["lock", "unfinished.new"],
        ] {
            let outside = tempfile::tempdir().unwrap();
            let dir = outside.path().join("allod");
            create_directory(&dir).unwrap();
            left.iter()
                .for_each(|name| fs::write(dir.join(name), "").unwrap());
            init_now(|| options(&dir, None)).unwrap();
            assert!(!dir.join("unfinished.new").exists());
        }
    }

    #[test]
    fn a_home_that_was_half_cleared_away_is_half_made_still() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        init_now(|| options(&dir, None)).unwrap();
        for name in ["unfinished", "vault.new", "config.toml.new"] {
            fs::write(dir.join(name), "").unwrap();
        }

        for path in new_home_paths(&dir) {
            assert!(
                is_unfinished(&dir),
                "it has no mark, and {} is there",
                path.display()
            );
            home::remove(&path).unwrap();
        }
        assert_eq!(list_entries(&dir).unwrap(), ["lock"]);
    }

    #[test]
    fn a_home_that_another_finished_meanwhile_is_not_cleared_away() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        init_now(|| options(&dir, None)).unwrap();
        let theirs = fs::read(dir.join("vault")).unwrap();
        assert_eq!(
            past_the_lock(|| Unfinished::lock_and_mark(&dir, true))
                .err()
                .unwrap()
                .id,
            "node-home-exists"
        );
        assert_eq!(fs::read(dir.join("vault")).unwrap(), theirs);
        assert!(!is_unfinished(&dir));
    }

    #[test]
    fn a_directory_with_other_things_in_it_stays_as_it_is() {
        let outside = tempfile::tempdir().unwrap();
        fs::write(outside.path().join("thesis.tex"), "").unwrap();
        assert_eq!(
            init_now(|| options(outside.path(), None)).err().unwrap().id,
            "node-home-not-empty"
        );
        assert_eq!(list_entries(outside.path()).unwrap(), ["thesis.tex"]);
    }

    #[test]
    fn an_empty_directory_becomes_private() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        fs::create_dir(&dir).unwrap();
        fs::set_permissions(&dir, fs::Permissions::from_mode(0o755)).unwrap();
        init_now(|| options(&dir, None)).unwrap();
        assert_eq!(mode(&dir), 0o700);
    }

    #[test]
    fn an_empty_directory_of_another_user_stays_open_to_those_it_was_open_to() {
        let outside = tempfile::tempdir().unwrap();
        let dir = outside.path().join("allod");
        fs::create_dir(&dir).unwrap();
        fs::set_permissions(&dir, fs::Permissions::from_mode(0o755)).unwrap();
        std::os::unix::fs::chown(&dir, Some(54_321), None)
            .expect("only root can give a directory away");
        assert_eq!(
            init_now(|| options(&dir, None)).err().unwrap().id,
            "node-home-of-another"
        );
        assert_eq!(mode(&dir), 0o755);
    }

    #[test]
    fn any_visible_name_gives_a_short_name_and_an_empty_one_is_refused() {
        for name in ["", "  ", "\u{7}", "\u{200b}", "--"] {
            assert_eq!(derive_node_name(name).unwrap_err().id, "node-bad-name");
        }

        let long = "x".repeat(PETNAME_MAX_BYTES + 1);
        for (typed, derived) in [
            ("Arun s/o Selvam", "Arun s-o Selvam"),
            ("பிரியதர்ஷினி சுப்பிரமணியன்", "பிரியதர்ஷினி"),
            ("علی\u{200c}رضا", "علیرضا"),
            ("g-7x", "g 7x"),
            ("--yes", "yes"),
            ("Nobody", "Nobody."),
            ("a\u{7}b", "a b"),
            (&long, &long[..PETNAME_MAX_BYTES - 8]),
        ] {
            assert_eq!(derive_node_name(typed).unwrap(), derived);
        }
        assert_eq!(derive_node_name(" Zoe\u{308} ").unwrap(), "Zo\u{eb}");
    }
}
