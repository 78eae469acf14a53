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
        transfer_all(buffer.len(), io::ErrorKind::UnexpectedEof, |at| {
            self.seek_read(&mut buffer[at..], offset + at as u64)
        })
    }

    fn write_all_at(&self, bytes: &[u8], offset: u64) -> io::Result<()> {
        transfer_all(bytes.len(), io::ErrorKind::WriteZero, |at| {
            self.seek_write(&bytes[at..], offset + at as u64)
        })
    }
}

impl Positioned for File {}

/// Calls `transfer` with the count of bytes done, until that is `length`. If a call moves nothing,
/// the error is of the kind `stalled`.
fn transfer_all(
    length: usize,
    stalled: io::ErrorKind,
    mut transfer: impl FnMut(usize) -> io::Result<usize>,
) -> io::Result<()> {
    let mut done = 0;
    while done < length {
        match transfer(done)? {
            0 => return Err(stalled.into()),
            count => done += count,
        }
    }
    Ok(())
}

/// A new file inherits the rights of its directory, so there is nothing to set.
pub fn set_private_mode(options: &mut OpenOptions) -> &mut OpenOptions {
    options
}

pub fn set_no_follow(options: &mut OpenOptions) -> &mut OpenOptions {
    options.custom_flags(FILE_FLAG_OPEN_REPARSE_POINT)
}

/// A memory stick has no access rights, and is written to anyway.
pub fn make_private(_: &File, path: &Path) -> io::Result<()> {
    const UNSUPPORTED: [u32; 2] = [ERROR_NOT_SUPPORTED, ERROR_INVALID_FUNCTION];
    match apply_rights(path, &Descriptor::private()?) {
        Err(error) if win32::is_one_of(&error, &UNSUPPORTED) => Ok(()),
        result => result,
    }
}

pub fn make_directory_private(dir: &Path) -> io::Result<()> {
    apply_rights(dir, &Descriptor::private_directory()?)
}

fn apply_rights(path: &Path, descriptor: &Descriptor) -> io::Result<()> {
    let object = win32::open(path, READ_CONTROL | WRITE_DAC)?;
    descriptor.apply(object.as_raw_handle())
}

pub fn shared(path: &Path) -> Option<String> {
    let other = find_other_user_with(path, u32::MAX)?;
    for (sid, name) in GROUPS {
        if sid == other {
            return Some(name.to_owned());
        }
    }
    Some(other)
}

pub fn others_can_read(path: &Path) -> bool {
    find_other_user_with(path, FILE_READ_DATA | GENERIC_READ | GENERIC_ALL).is_some()
}

/// Somebody else who has one of these rights.
fn find_other_user_with(path: &Path, wanted: u32) -> Option<String> {
    let object = win32::open(path, READ_CONTROL).ok()?;
    let allowed = Descriptor::from_object(&object).and_then(|descriptor| descriptor.allowed());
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
pub fn writer_detector() -> impl Fn(&Path) -> bool {
    |file| {
        let opened = OpenOptions::new()
            .read(true)
            .share_mode(FILE_SHARE_READ | FILE_SHARE_DELETE)
            .open(file);
        opened.is_err_and(|error| win32::is_one_of(&error, &[ERROR_SHARING_VIOLATION]))
    }
}
