//! Files on Windows, where an access control list says who may read them.

use std::{
    fs::{File, OpenOptions},
    io,
    os::windows::{
        fs::{FileExt, OpenOptionsExt},
        io::AsRawHandle,
    },
    path::Path,
};

use windows_sys::Win32::{
    Foundation::{
        ERROR_INVALID_FUNCTION, ERROR_NOT_SUPPORTED, ERROR_SHARING_VIOLATION, GENERIC_ALL,
        GENERIC_READ,
    },
    Storage::FileSystem::{
        FILE_FLAG_OPEN_REPARSE_POINT, FILE_READ_DATA, FILE_SHARE_DELETE, FILE_SHARE_READ,
        READ_CONTROL, WRITE_DAC,
    },
};

use crate::win32::{self, ADMINISTRATORS, Descriptor, EVERYONE, LOCAL_SYSTEM, own_sid};

/// Those whose access does not count: the system and its administrators can take any file, and the
/// other two stand for the owner.
const TRUSTED: [&str; 4] = [LOCAL_SYSTEM, ADMINISTRATORS, "S-1-3-0", "S-1-3-4"];
/// The groups that most open files name, as Windows calls them.
const GROUPS: [(&str, &str); 3] = [
    (EVERYONE, "Everyone"),
    ("S-1-5-11", "Authenticated Users"),
    ("S-1-5-32-545", "Users"),
];

/// The methods of Unix's `FileExt` that Allod uses.
pub trait Positioned: FileExt {
    fn read_at(&self, buffer: &mut [u8], offset: u64) -> io::Result<usize> {
        self.seek_read(buffer, offset)
    }

    fn read_exact_at(&self, buffer: &mut [u8], offset: u64) -> io::Result<()> {
        whole(buffer.len(), io::ErrorKind::UnexpectedEof, |at| {
            self.seek_read(&mut buffer[at..], offset + at as u64)
        })
    }

    fn write_all_at(&self, bytes: &[u8], offset: u64) -> io::Result<()> {
        whole(bytes.len(), io::ErrorKind::WriteZero, |at| {
            self.seek_write(&bytes[at..], offset + at as u64)
        })
    }
}

impl Positioned for File {}

fn whole(
    length: usize,
    short: io::ErrorKind,
    mut step: impl FnMut(usize) -> io::Result<usize>,
) -> io::Result<()> {
    let mut done = 0;
    while done < length {
        done += Some(step(done)?).filter(|count| *count > 0).ok_or(short)?;
    }
    Ok(())
}

pub fn privately(options: &mut OpenOptions) -> &mut OpenOptions {
    options
}

pub fn unfollowed(options: &mut OpenOptions) -> &mut OpenOptions {
    options.custom_flags(FILE_FLAG_OPEN_REPARSE_POINT)
}

/// A memory stick has no rights, and is written to all the same.
pub fn make_private(_: &File, path: &Path) -> io::Result<()> {
    let has_none =
        |error: &io::Error| win32::is_one_of(error, &[ERROR_NOT_SUPPORTED, ERROR_INVALID_FUNCTION]);
    hide(path, false).or_else(|error| if has_none(&error) { Ok(()) } else { Err(error) })
}

pub fn make_directory_private(dir: &Path) -> io::Result<()> {
    hide(dir, true)
}

fn hide(path: &Path, is_directory: bool) -> io::Result<()> {
    let object = win32::open(path, READ_CONTROL | WRITE_DAC)?;
    Descriptor::private(is_directory)?.apply(object.as_raw_handle())
}

pub fn shared(path: &Path) -> Option<String> {
    let other = other_with(path, u32::MAX)?;
    Some(
        GROUPS
            .iter()
            .find(|(sid, _)| *sid == other)
            .map_or(other.clone(), |(_, name)| (*name).to_owned()),
    )
}

pub fn others_can_read(path: &Path) -> bool {
    other_with(path, FILE_READ_DATA | GENERIC_READ | GENERIC_ALL).is_some()
}

/// Somebody else who has one of these rights.
fn other_with(path: &Path, wanted: u32) -> Option<String> {
    let allowed =
        Descriptor::of(&win32::open(path, READ_CONTROL).ok()?).and_then(|found| found.allowed());
    // If the list can't be read, it is not known to keep anybody out.
    let allowed = allowed.unwrap_or_else(|_| vec![(EVERYONE.to_owned(), u32::MAX)]);
    let is_other = |user: &str| user != own_sid() && !TRUSTED.contains(&user);
    allowed
        .into_iter()
        .find(|(user, rights)| rights & wanted != 0 && is_other(user))
        .map(|(user, _)| user)
}

pub fn command_to_hide(quoted: &str, is_directory: bool) -> String {
    let me = own_sid();
    let handed_down = if is_directory { "(OI)(CI)" } else { "" };
    format!(
        "icacls {quoted} /reset; icacls {quoted} /inheritance:r /grant:r \"*{me}:{handed_down}F\""
    )
}

pub fn sync(file: &File) -> io::Result<()> {
    file.sync_all()
}

pub fn inode(_: &std::fs::Metadata) -> Option<u64> {
    None
}

/// Tells whether a file is open for writing. It then can't be opened in a way that excludes
/// writers.
pub fn writers() -> impl Fn(&Path) -> bool {
    |file| {
        let opened = OpenOptions::new()
            .read(true)
            .share_mode(FILE_SHARE_READ | FILE_SHARE_DELETE)
            .open(file);
        opened.is_err_and(|error| win32::is_one_of(&error, &[ERROR_SHARING_VIOLATION]))
    }
}
