//! What the standard library has no portable form for: who may read a file, durable names, and
//! reads and writes at an offset.

#[cfg_attr(unix, path = "file/unix.rs")]
#[cfg_attr(windows, path = "file/windows.rs")]
mod system;

use std::{
    collections::HashSet,
    fs::{File, Metadata, OpenOptions},
    io,
    path::{Path, PathBuf},
    time::SystemTime,
};

use zeroize::Zeroizing;

/// Gives a [`File`] the methods `read_at`, `read_exact_at` and `write_all_at`. On Windows they move
/// its cursor.
pub use self::system::Positioned;
/// Leaves a directory to its owner alone.
pub use self::system::make_directory_private;
/// If somebody other than the owner and the administrators has any access: the mode in octal, or
/// their name on Windows.
pub use self::system::shared;
/// Makes a file durable that may lie on any disk. It must be open for writing.
pub use self::system::sync;

/// Whether a lock on a file also keeps this process from reading and writing it by another handle.
pub const LOCKS_ARE_MANDATORY: bool = cfg!(windows);

/// Options that open a file for writing and keep its content. A missing file is created for its
/// owner alone. On Windows it gets the rights of its directory, so outside the home
/// [`make_private`] must follow.
#[must_use]
pub fn private() -> OpenOptions {
    let mut options = OpenOptions::new();
    options.write(true).create(true).truncate(false);
    system::set_private_mode(&mut options);
    options
}

/// Whether an absolute path names one of this process's open files, which the next process will not
/// find there.
#[must_use]
pub fn is_process_local(path: &Path) -> bool {
    ["/dev/fd", "/dev/stdin", "/proc"]
        .iter()
        .any(|prefix| path.starts_with(prefix))
}

/// Opens a file as [`private`] does, but follows no link and waits for no pipe.
pub fn open_without_following(path: &Path) -> io::Result<File> {
    system::set_no_follow(&mut private()).open(path)
}

/// Leaves a file, which is open from this path, to its owner alone. A device or a pipe stays as it
/// is.
pub fn make_private(file: &File, path: &Path) -> io::Result<()> {
    if file.metadata().is_ok_and(|metadata| metadata.is_file()) {
        system::make_private(file, path)
    } else {
        Ok(())
    }
}

/// On Windows, marks a file as one from the internet, so that Office and Acrobat open it in
/// Protected View.
///
/// # Errors
/// The disk can't keep such a mark, as on a memory stick.
pub fn mark_as_downloaded(path: &Path) -> io::Result<()> {
    if !cfg!(windows) {
        return Ok(());
    }
    let mut stream = path.as_os_str().to_owned();
    stream.push(":Zone.Identifier");
    std::fs::write(stream, "[ZoneTransfer]\r\nZoneId=3\r\n")
}

/// Whether this is a plain file that somebody other than the owner and the administrators may read.
#[must_use]
pub fn others_can_read(path: &Path) -> bool {
    path.is_file() && system::others_can_read(path)
}

/// The command line that makes a file or a directory private to its owner.
#[must_use]
pub fn command_to_make_private(path: &Path) -> String {
    system::command_to_hide(&crate::shell::quoted(&display_path(path)), path.is_dir())
}

/// A path as text for a person.
#[must_use]
pub fn display_path(path: &Path) -> String {
    path.display().to_string()
}

/// The absolute path without links, in the form that people know: `C:\` and not `\\?\C:\`.
pub fn canonical(path: &Path) -> io::Result<PathBuf> {
    dunce::canonicalize(path)
}

/// The text of a file that holds a secret, or `None` if it is not text. On Windows it may be UTF-16
/// or begin with a byte order mark, as PowerShell and Notepad write it.
#[must_use]
pub fn decode_secret(bytes: &[u8]) -> Option<Zeroizing<String>> {
    decode_text(bytes, cfg!(windows))
}

fn decode_text(bytes: &[u8], honours_bom: bool) -> Option<Zeroizing<String>> {
    // The text never grows beyond this, since reallocating would leave a copy behind.
    let mut text = Zeroizing::new(String::with_capacity(2 * bytes.len()));
    match bytes {
        [0xFF, 0xFE, wide @ ..] if honours_bom => {
            let (pairs, _odd_byte) = wide.as_chunks();
            let units = pairs.iter().map(|pair| u16::from_le_bytes(*pair));
            for character in char::decode_utf16(units) {
                text.push(character.ok()?);
            }
        }
        [0xEF, 0xBB, 0xBF, rest @ ..] if honours_bom => text.push_str(str::from_utf8(rest).ok()?),
        _ => text.push_str(str::from_utf8(bytes).ok()?),
    }
    Some(text)
}

/// The time of the last change, as seconds and nanoseconds since 1970, or 0 if it is earlier.
#[must_use]
pub fn modified_time(metadata: &Metadata) -> (u64, u32) {
    let since_epoch = metadata
        .modified()
        .ok()
        .and_then(|at| at.duration_since(SystemTime::UNIX_EPOCH).ok())
        .unwrap_or_default();
    (since_epoch.as_secs(), since_epoch.subsec_nanos())
}

/// Returns those of `files` that a program has open for writing. Programs of other users may be
/// missed, and then only an unchanged size shows that a file is complete.
#[must_use]
pub fn being_written<'p>(files: impl IntoIterator<Item = &'p Path>) -> HashSet<PathBuf> {
    let is_written = system::writer_detector();
    files
        .into_iter()
        .filter(|file| is_written(file))
        .map(Path::to_owned)
        .collect()
}

/// The number by which the file system tells a file from its copies. Windows shows none here.
#[must_use]
pub fn inode(metadata: &std::fs::Metadata) -> Option<u64> {
    system::inode(metadata)
}

#[cfg(test)]
mod tests {
    use std::process::Stdio;

    use super::*;
    use crate::isolation::{again, is_alone};

    #[test]
    fn a_secret_is_the_same_however_windows_wrote_it() {
        for bytes in [
            &b"Zo\xC3\xAB"[..],
            b"\xEF\xBB\xBFZo\xC3\xAB",
            b"\xFF\xFEZ\0o\0\xEB\0",
        ] {
            assert_eq!(decode_text(bytes, true).unwrap().as_str(), "Zoë");
        }
        assert!(decode_text(b"Zo\xEB", true).is_none());

        // Elsewhere a mark was always part of the passphrase, which must go on opening its vault.
        assert_eq!(
            decode_text(b"\xEF\xBB\xBFZo", false).unwrap().as_str(),
            "\u{FEFF}Zo"
        );
    }

    #[test]
    fn bytes_are_read_and_written_at_their_offsets() {
        let file = tempfile::tempfile().unwrap();
        let mut bytes = [0; 4];
        file.write_all_at(b"tail", 4)
            .and_then(|()| file.write_all_at(b"head", 0))
            .unwrap();
        file.read_exact_at(&mut bytes, 2).unwrap();
        assert_eq!(&bytes, b"adta");
        assert_eq!(
            file.read_exact_at(&mut bytes, 6).unwrap_err().kind(),
            io::ErrorKind::UnexpectedEof
        );
    }

    #[test]
    fn a_file_is_being_written_while_another_program_has_it_open_for_that() {
        if is_alone() {
            return drop(io::read_to_string(io::stdin()));
        }

        let folder = tempfile::tempdir().unwrap();
        let [growing, done] =
            ["growing", "done"].map(|name| canonical(folder.path()).unwrap().join(name));
        std::fs::write(&done, "").unwrap();
        let mut writer = again(
            "file::tests::a_file_is_being_written_while_another_program_has_it_open_for_that",
        );
        let mut child = writer
            .stdin(Stdio::piped())
            .stdout(File::create(&growing).unwrap())
            .spawn()
            .unwrap();
        drop(writer);
        let _reading = File::open(&done).unwrap();
        assert_eq!(being_written([&*growing, &*done]), HashSet::from([growing]));
        child.wait().unwrap();
    }
}
