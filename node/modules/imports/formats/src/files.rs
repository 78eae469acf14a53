//! Expands the paths that a person names into files, including those inside folders and archives.

use std::{
    fs::{self, File},
    iter::{empty, once},
    ops::Range,
    path::{Path, PathBuf},
    sync::{Arc, atomic::AtomicU64},
};

use allod_platform::{counting_file::CountingFile, sandbox::Stopped};
use allod_text::mail_folder::Role;

use crate::import::{
    LooksLike, Member,
    mail::mbox::PIECE_BYTES,
    opening::{Opened, Opener},
};

/// The files that one path stands for. Each is unpacked when the iterator reaches it.
pub type InputFiles = Box<dyn Iterator<Item = InputFile> + Send>;

/// One file to import.
pub struct InputFile {
    /// Its name. Inside a folder or an archive, this is the path from there.
    pub name: String,
    /// Its bytes, or why there are none.
    pub content: Content,
    /// Whether the person named this very file. Some of the others are expected to be unreadable.
    pub is_named: bool,
}

/// Where the bytes of an [`InputFile`] are.
pub enum Content {
    /// The file is sent as it is on disk.
    OnDisk(PathBuf),
    /// It was unpacked or condensed into memory.
    Unpacked(Vec<u8>),
    /// A piece of a file of mail. A large file comes as many of these.
    Mail(Vec<u8>),
    /// It looks like something that can't be imported.
    LeftOut(LooksLike),
    /// The sandbox stopped while it inspected or unpacked the file.
    Stopped(Stopped),
}

/// A file on disk that is not inspected yet.
#[derive(Clone)]
pub struct UnopenedFile {
    /// Where it is.
    pub path: PathBuf,
    /// Its name. Inside a folder, this is the path from there.
    pub name: String,
    is_named: bool,
}

impl UnopenedFile {
    /// Returns the file at `path`, or the files in that folder down to `levels` levels of
    /// subfolders.
    pub fn walk(path: &Path, levels: usize) -> impl Iterator<Item = Self> {
        let root = Self {
            path: path.to_owned(),
            name: file_name_of(path),
            is_named: true,
        };

        // Whatever may be a folder has the number of levels that are left below it.
        let mut stack = vec![(root, Some(levels))];
        std::iter::from_fn(move || {
            loop {
                let (entry, levels) = stack.pop()?;
                let Some(levels) = levels else {
                    return Some(entry);
                };
                let Ok(folder) = fs::read_dir(&entry.path) else {
                    return Some(entry);
                };

                // The stack returns them in the order of their names.
                let mut children = entry.children(folder, levels);
                children.sort_by(|(left, _), (right, _)| right.name.cmp(&left.name));
                stack.extend(children);
            }
        })
    }

    /// The entries of this folder that are worth reading. Each subfolder has the number of levels
    /// that are left below it.
    fn children(&self, folder: fs::ReadDir, levels: usize) -> Vec<(Self, Option<usize>)> {
        let mut children = Vec::new();
        for entry in folder.flatten() {
            let Ok(file_type) = entry.file_type() else {
                continue;
            };
            let path = entry.path();

            // Links may form a cycle, and reading a pipe may never end.
            let is_followed = file_type.is_file() || (file_type.is_dir() && levels > 0);
            if !is_followed || should_skip(&path) {
                continue;
            }

            // Names have the same form as inside an archive, on every system.
            let name = Path::new(&self.name).join(file_name_of(&path));
            let name = name
                .display()
                .to_string()
                .replace(std::path::MAIN_SEPARATOR, "/");
            let child = Self {
                path,
                name,
                is_named: false,
            };
            children.push((child, file_type.is_dir().then(|| levels - 1)));
        }
        children
    }

    /// Returns the file, or its members if it is an archive. Adds the bytes read to `read_bytes`.
    pub fn open(self, opener: &Opener, read_bytes: &Arc<AtomicU64>) -> InputFiles {
        let size_bytes = fs::metadata(&self.path)
            .ok()
            .filter(fs::Metadata::is_file)
            .map(|metadata| metadata.len());
        self.inspect(opener, read_bytes, size_bytes.map(|size| 0..size))
            .into_files()
    }

    /// Inspects the file up to the end of `range`. In an mbox, only the mails within `range` are
    /// read.
    ///
    /// A pipe has no such range and is not inspected, since it can be read only once.
    pub fn inspect(
        self,
        opener: &Opener,
        read_bytes: &Arc<AtomicU64>,
        range: Option<Range<u64>>,
    ) -> Inspected {
        let Self {
            path,
            name,
            is_named,
        } = self;
        let is_small = range
            .as_ref()
            .is_some_and(|range| range.end - range.start.min(range.end) < PIECE_BYTES as u64);
        let inside = range.and_then(|range| {
            let file = CountingFile(File::open(&path).ok()?, Arc::clone(read_bytes));
            Some(opener.open(&name, file, Some(range.end), range.start))
        });

        let content = match inside {
            Some(Ok(Opened::Archive(members))) => {
                return Inspected::Archive(Box::new(
                    members.map(move |member| InputFile::from_member(&name, is_named, member)),
                ));
            }
            Some(Ok(Opened::Condensed(bytes))) => Content::Unpacked(bytes),
            Some(Ok(Opened::Mail(pieces))) => {
                let pieces = pieces.map(move |piece| InputFile {
                    name: name.clone(),
                    is_named,
                    ..InputFile::from_member(&name, is_named, piece)
                });
                if !is_small {
                    return Inspected::Archive(Box::new(pieces));
                }

                // Reading to the end keeps the child for the next file.
                return match pieces.last() {
                    Some(only) => Inspected::One(only),
                    None => Inspected::Archive(Box::new(empty())),
                };
            }
            Some(Ok(Opened::Plain(Some(what)))) if !is_named => Content::LeftOut(what),
            Some(Ok(Opened::Plain(_))) | None => Content::OnDisk(path),
            Some(Err(why)) => Content::Stopped(why),
        };

        Inspected::One(InputFile {
            name,
            content,
            is_named,
        })
    }
}

/// An inspected file. Nothing of an archive is unpacked yet.
pub enum Inspected {
    /// A file that is no archive.
    One(InputFile),
    /// The members of an archive, or the pieces of a large file of mail.
    Archive(InputFiles),
}

impl Inspected {
    /// The file itself, or the members of the archive.
    pub fn into_files(self) -> InputFiles {
        match self {
            Self::One(file) => Box::new(once(file)),
            Self::Archive(files) => files,
        }
    }
}

impl InputFile {
    /// A member of an archive, or the archive itself if unpacking it was stopped.
    fn from_member(archive: &str, is_named: bool, member: Result<Member, Stopped>) -> Self {
        let member = match member {
            Ok(member) => member,
            Err(why) => {
                return Self {
                    name: archive.to_owned(),
                    content: Content::Stopped(why),
                    is_named,
                };
            }
        };

        let content = match (member.mail, member.content) {
            (Some(mail), _) => Content::Mail(mail),
            (None, Ok(bytes)) => Content::Unpacked(bytes),
            (None, Err(looks_like)) => Content::LeftOut(looks_like),
        };
        Self {
            name: format!("{archive}/{}", member.name),
            content,
            is_named: false,
        }
    }
}

/// Whether to skip a path. Hidden files are skipped, but not a Maildir's folders, which begin with
/// a dot too. A Maildir's `tmp` holds incomplete mails.
fn should_skip(path: &Path) -> bool {
    let name = file_name_of(path);
    let is_maildir = || path.join("cur").is_dir();

    // Thunderbird numbers a name that is taken, as in `Sent-1`.
    let folder_name = name
        .trim_start_matches('.')
        .trim_end_matches(char::is_numeric)
        .trim_end_matches('-');
    let role = Role::guess_from_name(folder_name);
    // A mail account's folders of these kinds give no bills or companies either.
    let is_unread = matches!(role, Role::Junk | Role::Trash | Role::Sent | Role::Drafts);
    if is_unread && (is_maildir() || path.is_file()) {
        return true;
    }

    // Windows stores a folder's appearance in these two.
    let is_hidden = name.starts_with('.') || ["desktop.ini", "Thumbs.db"].contains(&name.as_str());
    let is_maildir_tmp = name == "tmp" && path.with_file_name("cur").is_dir();
    (is_hidden && !is_maildir()) || is_maildir_tmp
}

/// The last component of a path, or an empty string if it has none.
pub fn file_name_of(path: &Path) -> String {
    path.file_name()
        .map(|name| name.to_string_lossy().into_owned())
        .unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn junk_and_sent_mail_are_passed_over_under_their_usual_names() {
        let folder = tempfile::tempdir().unwrap();
        let is_skipped = |name: &str| {
            fs::write(folder.path().join(name), "").unwrap();
            should_skip(&folder.path().join(name))
        };
        assert_eq!(
            [
                "Junk",
                "Junk Email",
                "Courrier indésirable",
                "Sent-1",
                "Trash"
            ]
            .map(is_skipped),
            [true; 5]
        );
        assert_eq!(["INBOX", "sent.csv", "2026"].map(is_skipped), [false; 3]);
    }
}
