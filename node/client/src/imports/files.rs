//! Expands the paths that a person names into files, including those inside folders and archives.

use std::{
    fs::{self, File},
    io::{self, Read, Seek, SeekFrom},
    iter::once,
    ops::Range,
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering},
    },
};

use allod_formats::import::{
    LooksLike, Member,
    mail::Survey,
    opening::{Inside, Opener},
};
use allod_mail::Role;
use allod_platform::sandbox::Stopped;

pub type Opened = Box<dyn Iterator<Item = InputFile> + Send>;

/// One file to import.
pub struct InputFile {
    /// Its name. Inside a folder or an archive, this is the path from there.
    pub name: String,
    pub content: Content,
    /// Whether the person named this very file. Some of the others are expected to be unreadable.
    pub is_named: bool,
}

/// Where its bytes are.
pub enum Content {
    OnDisk(PathBuf),
    Unpacked(Vec<u8>),
    /// Mail, whose headers have been read.
    Mail(Survey),
    LeftOut(LooksLike),
    /// It was given up during inspection or unpacking.
    Stopped(Stopped),
}

/// A file on disk.
#[derive(Clone)]
pub struct Unopened {
    pub path: PathBuf,
    pub name: String,
    is_named: bool,
}

impl Unopened {
    /// Returns the file at `path`, or the files in that folder down to `levels` levels of
    /// subfolders.
    pub fn within(path: &Path, levels: usize) -> impl Iterator<Item = Self> {
        let mut waiting = vec![(
            Self {
                path: path.to_owned(),
                name: last_part(path),
                is_named: true,
            },
            Some(levels),
        )];
        std::iter::from_fn(move || {
            loop {
                let (this, levels) = waiting.pop()?;
                let Some((levels, Ok(folder))) =
                    levels.map(|levels| (levels, fs::read_dir(&this.path)))
                else {
                    return Some(this);
                };

                let from = waiting.len();
                for (sort, path) in folder
                    .flatten()
                    .filter_map(|entry| Some((entry.file_type().ok()?, entry.path())))
                {
                    // Links may form a cycle, and reading a pipe may never end.
                    if (sort.is_file() || sort.is_dir() && levels > 0) && !should_skip(&path) {
                        let name = Path::new(&this.name)
                            .join(last_part(&path))
                            .display()
                            .to_string();

                        // Names have the same form as inside an archive, on every system.
                        let name = name.replace(std::path::MAIN_SEPARATOR, "/");
                        waiting.push((
                            Self {
                                path,
                                name,
                                is_named: false,
                            },
                            sort.is_dir().then(|| levels - 1),
                        ));
                    }
                }
                waiting[from..].sort_by(|one, other| other.0.name.cmp(&one.0.name));
            }
        })
    }

    /// Returns the file, or its members if it is an archive. Adds the bytes read to `read_bytes`.
    pub fn open(self, opener: &Opener, read_bytes: &Arc<AtomicU64>) -> Opened {
        let size_bytes = fs::metadata(&self.path)
            .ok()
            .filter(fs::Metadata::is_file)
            .map(|about| about.len());
        self.inspect(opener, read_bytes, size_bytes.map(|size| 0..size))
            .into_files()
    }

    /// Inspects the file up to the end of `new`. In an mbox, only the mails within `new` are read.
    ///
    /// A pipe has no such range and is not inspected, since it can be read only once.
    pub fn inspect(
        self,
        opener: &Opener,
        read_bytes: &Arc<AtomicU64>,
        new: Option<Range<u64>>,
    ) -> Inspected {
        let Self {
            path,
            name,
            is_named,
        } = self;
        let inside = new.and_then(|new| {
            let file = CountingFile(File::open(&path).ok()?, Arc::clone(read_bytes));
            Some(opener.open(&name, file, Some(new.end), new.start))
        });

        let content = match inside {
            Some(Ok(Inside::Archive(members))) => {
                return Inspected::Archive(Box::new(
                    members.map(move |member| InputFile::inside(&name, is_named, member)),
                ));
            }
            Some(Ok(Inside::Condensed(bytes))) => Content::Unpacked(bytes),
            Some(Ok(Inside::Mail(mail))) => Content::Mail(mail),
            Some(Ok(Inside::Plain(Some(what)))) if !is_named => Content::LeftOut(what),
            Some(Ok(Inside::Plain(_))) | None => Content::OnDisk(path),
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
    One(InputFile),
    Archive(Opened),
}

impl Inspected {
    pub fn into_files(self) -> Opened {
        match self {
            Self::One(file) => Box::new(once(file)),
            Self::Archive(files) => files,
        }
    }
}

impl InputFile {
    /// A member of an archive, or the archive itself if it was given up.
    fn inside(archive: &str, is_named: bool, member: Result<Member, Stopped>) -> Self {
        match member {
            Ok(Member {
                name,
                content,
                mail,
            }) => Self {
                name: format!("{archive}/{name}"),
                content: mail.map_or_else(
                    || content.map_or_else(Content::LeftOut, Content::Unpacked),
                    Content::Mail,
                ),
                is_named: false,
            },
            Err(why) => Self {
                name: archive.to_owned(),
                content: Content::Stopped(why),
                is_named,
            },
        }
    }
}

/// Whether to skip a path. Hidden files are skipped, but not a Maildir's folders, which begin with
/// a dot too. A Maildir's `tmp` holds incomplete mails.
fn should_skip(path: &Path) -> bool {
    let name = last_part(path);
    let is_maildir = || path.join("cur").is_dir();
    // These say nothing about the person's companies. Thunderbird numbers a name that is taken, as
    // in `Sent-1`.
    let role = Role::usual_for(
        name.trim_start_matches('.')
            .trim_end_matches(char::is_numeric)
            .trim_end_matches('-'),
    );
    if matches!(role, Role::Junk | Role::Sent | Role::Drafts) && (is_maildir() || path.is_file()) {
        return true;
    }

    // Windows keeps a folder's look in these two.
    let is_hidden = name.starts_with('.') || ["desktop.ini", "Thumbs.db"].contains(&name.as_str());
    is_hidden && !is_maildir() || name == "tmp" && path.with_file_name("cur").is_dir()
}

pub fn last_part(path: &Path) -> String {
    path.file_name()
        .map(|name| name.to_string_lossy().into_owned())
        .unwrap_or_default()
}

/// A file that counts the bytes read from it.
pub struct CountingFile(pub File, pub Arc<AtomicU64>);

impl Read for CountingFile {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.0.read(buffer)?;
        self.1.fetch_add(read as u64, Ordering::Relaxed);
        Ok(read)
    }
}

impl Seek for CountingFile {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.0.seek(to)
    }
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
            ["Junk", "Junk Email", "Courrier indésirable", "Sent-1"].map(is_skipped),
            [true; 4]
        );
        assert_eq!(
            ["INBOX", "Trash", "sent.csv", "2026"].map(is_skipped),
            [false; 4]
        );
    }
}
