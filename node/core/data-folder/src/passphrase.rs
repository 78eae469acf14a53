//! Reads a passphrase from a file, systemd's credentials or a prompt. It never comes from an
//! argument or an environment variable.
//!
//! If no source is available, the start fails at once instead of waiting for input.

use std::{
    fs::File,
    io::{self, Read},
    path::{Path, PathBuf},
};

use allod_crypto::ProtectionKind;
use allod_platform::{file::display_path, service};
pub use allod_runtime::passphrase::validate;
use allod_runtime::{
    failure::{Failure, NodeRefusal},
    limits::PASSPHRASE_MAX_BYTES,
    passphrase::{has_valid_length, malformed_failure},
};
use zeroize::Zeroizing;

use super::vault_file::{VaultFile, VaultSecret, set_passphrase};

/// Asks for the passphrase. The command line supplies it if there is a terminal.
pub type Prompt = Box<dyn FnOnce() -> io::Result<Zeroizing<String>> + Send>;

/// The sources of the passphrase for this start.
pub struct PassphraseSources {
    pub file: Option<PathBuf>,
    pub prompt: Option<Prompt>,
}

/// The name of our credential.
pub const CREDENTIAL: &str = "passphrase";
/// The longest passphrase and a line end, in UTF-16 with its mark.
const FILE_MAX_BYTES: usize = 2 * PASSPHRASE_MAX_BYTES + 8;

impl PassphraseSources {
    /// Gets the key from the first available source: the file, the credential, or the prompt.
    ///
    /// # Errors
    /// `NodeRefusal::NoPassphrase` if the vault needs one and no source gives it. A file fails as
    /// in [`read_file`].
    pub fn obtain_key(self, protection: ProtectionKind) -> Result<VaultSecret, Failure> {
        self.obtain_key_with(protection, service::credentials_directory())
    }

    /// Whether [`PassphraseSources::obtain_key`] would read a file.
    #[must_use]
    pub fn has_file(&self) -> bool {
        self.file.is_some()
            || service::credentials_directory()
                .is_some_and(|folder| folder.join(CREDENTIAL).exists())
    }

    /// Gets the vault's secret from the passphrase file, else from systemd's `credentials`
    /// directory, else from the prompt. An unprotected vault needs none.
    fn obtain_key_with(
        self,
        protection: ProtectionKind,
        credentials: Option<PathBuf>,
    ) -> Result<VaultSecret, Failure> {
        if protection == ProtectionKind::None {
            return Ok(VaultSecret::None);
        }

        let credential = || Some(credentials?.join(CREDENTIAL)).filter(|path| path.exists());
        if let Some(file) = self.file.or_else(credential) {
            return read_file(&file).map(VaultSecret::Passphrase);
        }

        let prompt = self.prompt.ok_or(NodeRefusal::NoPassphrase {})?;
        prompt()
            .map(VaultSecret::Passphrase)
            .map_err(|_| NodeRefusal::NoPassphrase {}.into())
    }
}

/// Sets or removes the passphrase of a stopped node, using its recovery phrase.
///
/// # Errors
/// If the new passphrase is rejected, the home is in use, the phrase is wrong, or the vault can't
/// be read or replaced.
pub fn reset_with_phrase(
    home: &Path,
    phrase: Zeroizing<String>,
    passphrase: Option<&Zeroizing<String>>,
    rng: &mut dyn rand_core::CryptoRng,
) -> Result<(), Failure> {
    if let Some(passphrase) = passphrase {
        validate(passphrase.clone())?;
    }

    let vault_file = VaultFile::for_home(home);
    // A missing vault is reported first. Changing the vault then needs the home's lock.
    vault_file.read()?;
    let _lock = allod_platform::home::Home::open(home)?;

    let mut vault = vault_file.unlock(&VaultSecret::Phrase(phrase))?;
    set_passphrase(&mut vault, passphrase, rng);
    vault_file.replace(&vault, rng)
}

/// Reads a passphrase file and strips the last line end. A multi-line passphrase can open a vault,
/// but can't be set as a new one.
///
/// # Errors
/// `NodeRefusal::PassphraseFile` if it can't be read as text, and `NodeRefusal::BadPassphrase` if
/// it is empty or too long.
pub fn read_file(path: &Path) -> Result<Zeroizing<String>, Failure> {
    let refused = |detail: String| NodeRefusal::PassphraseFile {
        path: display_path(path),
        detail,
    };
    let bytes = read_secret(path, FILE_MAX_BYTES).map_err(|error| refused(error.to_string()))?;
    let text = allod_platform::file::decode_secret(&bytes)
        .ok_or_else(|| refused("it is not UTF-8".to_owned()))?;

    let line = text.strip_suffix('\n').unwrap_or(&text);
    let line = line.strip_suffix('\r').unwrap_or(line);
    if has_valid_length(line) {
        Ok(Zeroizing::new(line.to_owned()))
    } else {
        Err(malformed_failure(line))
    }
}

/// Reads at most this many bytes of a file that holds a secret.
pub(crate) fn read_secret(path: &Path, size_max_bytes: usize) -> io::Result<Zeroizing<Vec<u8>>> {
    // The buffer never grows, since reallocating would leave a copy behind.
    let mut bytes = Zeroizing::new(Vec::with_capacity(size_max_bytes + 1));
    File::open(path)?
        .take(size_max_bytes as u64)
        .read_to_end(&mut bytes)?;
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use allod_protocol::model::refusal::Code;
    use allod_runtime::vault::normalized;

    use allod_runtime::passphrase::generate_suggestion;

    use super::*;
    use crate::fixtures::past_the_lock;

    fn file(bytes: &[u8]) -> tempfile::NamedTempFile {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), bytes).unwrap();
        file
    }

    #[test]
    fn a_file_is_read_without_its_line_end_and_with_its_blanks() {
        for bytes in ["two words ", "two words \n", "two words \r\n"] {
            assert_eq!(
                read_file(file(bytes.as_bytes()).path()).unwrap().as_str(),
                "two words "
            );
        }
        // An existing vault may have such a passphrase, and must still open.
        assert_eq!(
            read_file(file(b"two\nlines\n").path()).unwrap().as_str(),
            "two\nlines"
        );
    }

    #[test]
    fn a_weak_passphrase_is_refused_and_the_suggested_one_is_not() {
        for weak in [
            "1",
            "bonjour",
            "aaaaaaaaaaaaaaaaaaaa",
            "Password123",
            "12345678901234",
            "passwordpassword",
            "abcdefghijklmn",
        ] {
            assert_eq!(
                validate(weak.to_owned().into()).unwrap_err().id,
                "node-weak-passphrase",
                "{weak}"
            );
        }
        assert!(
            validate(generate_suggestion().into()).is_ok()
                && generate_suggestion() != generate_suggestion()
        );
    }

    #[test]
    fn a_file_without_a_passphrase_is_refused() {
        let long = vec![b'x'; PASSPHRASE_MAX_BYTES + 1];
        for (bytes, id) in [
            (&b""[..], "node-bad-passphrase"),
            (b"\n", "node-bad-passphrase"),
            (&long, "node-bad-passphrase"),
            (b"\xff\xfe", "node-passphrase-file"),
        ] {
            assert_eq!(read_file(file(bytes).path()).unwrap_err().id, id);
        }
        assert_eq!(
            read_file(Path::new("/nonexistent/file")).unwrap_err().code,
            Code::Locked
        );
        assert!(read_file(file(&long[1..]).path()).is_ok());
    }

    #[test]
    fn a_file_is_read_into_one_piece_of_memory() {
        let room = |length: usize| {
            read_secret(file(&vec![b'x'; length]).path(), FILE_MAX_BYTES)
                .unwrap()
                .capacity()
        };
        assert_eq!(
            room(1),
            room(2 * PASSPHRASE_MAX_BYTES),
            "it grew, and left pieces behind"
        );
    }

    #[test]
    fn no_file_and_no_terminal_are_refused_at_once() {
        let ways = PassphraseSources {
            file: None,
            prompt: None,
        };
        let failure = ways
            .obtain_key_with(ProtectionKind::Passphrase, None)
            .err()
            .unwrap();
        assert_eq!(
            (failure.id, failure.code.exit_code()),
            ("node-no-passphrase", 6)
        );
    }

    #[test]
    fn a_file_goes_before_a_credential_and_that_before_a_prompt() {
        let credentials = tempfile::tempdir().unwrap();
        let named = file(b"from the file");
        let key = |file: Option<PathBuf>| {
            let prompt: Prompt = Box::new(|| Ok(Zeroizing::new("from the prompt".to_owned())));
            let ways = PassphraseSources {
                file,
                prompt: Some(prompt),
            };
            match ways
                .obtain_key_with(ProtectionKind::Passphrase, Some(credentials.path().into()))
                .unwrap()
            {
                VaultSecret::Passphrase(text) => text.as_str().to_owned(),
                _ => panic!("a passphrase"),
            }
        };
        assert_eq!(key(None), "from the prompt");

        std::fs::write(credentials.path().join("passphrase"), "from systemd\n").unwrap();
        assert_eq!(key(None), "from systemd");
        assert_eq!(key(Some(named.path().to_owned())), "from the file");
    }

    #[test]
    fn a_phrase_sets_a_passphrase_only_where_no_node_runs_and_only_one_that_is_one() {
        let made = crate::fixtures::TestHome::new(None);
        let home = made.dir();
        let phrase = Zeroizing::new(made.phrase.clone());
        let vault = VaultFile::for_home(&home);
        let before = std::fs::read(vault.path()).unwrap();
        let set = |text: &str| {
            let text = Zeroizing::new(text.to_owned());
            reset_with_phrase(
                &home,
                phrase.clone(),
                Some(&text),
                &mut allod_platform::rng(),
            )
        };
        let open = || allod_platform::home::Home::open(&home).map_err(Failure::from);
        let running = past_the_lock(open).unwrap();
        assert_eq!(set("open sesame").unwrap_err().id, "node-already-running");

        drop(running);
        for text in [
            "",
            &"x".repeat(PASSPHRASE_MAX_BYTES + 1),
            "open\nsesame",
            "open sesame\n",
            "open\rsesame",
        ] {
            assert_eq!(set(text).unwrap_err().id, "node-bad-passphrase");
        }
        assert_eq!(std::fs::read(vault.path()).unwrap(), before);

        past_the_lock(|| set("open sesame")).unwrap();
        assert!(
            vault
                .unlock(&VaultSecret::Passphrase(Zeroizing::new(
                    "open sesame".to_owned()
                )))
                .is_ok()
        );
    }

    #[test]
    fn each_keyboard_gives_the_same_bytes() {
        let composed = Zeroizing::new("\u{e9}t\u{e9}".to_owned());
        let apart = Zeroizing::new("e\u{301}te\u{301}".to_owned());
        assert_eq!(normalized(&composed), normalized(&apart));
    }

    #[test]
    fn a_passphrase_is_composed_in_one_piece_of_memory() {
        let typed = Zeroizing::new("e\u{301}".repeat(100));
        assert!(
            normalized(&typed).capacity() >= 3 * typed.len(),
            "it grew, and left pieces behind"
        );
    }
}
