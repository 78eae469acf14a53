//! What the modules for Windows share: errors, wide strings, users and security descriptors.

#![allow(
    unsafe_code,
    reason = "calls of Windows that have no safe form in the standard library"
)]

use std::{
    ffi::{OsStr, c_void},
    fs::{File, OpenOptions},
    io,
    os::windows::{
        ffi::OsStrExt,
        fs::OpenOptionsExt,
        io::{AsRawHandle, FromRawHandle, OwnedHandle},
    },
    path::Path,
    ptr::null_mut,
    slice,
    sync::LazyLock,
};

use windows_sys::Win32::{
    Foundation::{HANDLE, INVALID_HANDLE_VALUE, LocalFree},
    Security::{
        ACCESS_ALLOWED_ACE, ACL,
        Authorization::{
            ConvertSidToStringSidW, ConvertStringSecurityDescriptorToSecurityDescriptorW,
            GetSecurityInfo, SDDL_REVISION_1, SE_FILE_OBJECT,
        },
        DACL_SECURITY_INFORMATION, GetAce, GetSecurityDescriptorDacl, GetSecurityDescriptorOwner,
        GetTokenInformation, OWNER_SECURITY_INFORMATION, PSID, SECURITY_ATTRIBUTES,
        SetKernelObjectSecurity, TOKEN_QUERY, TOKEN_USER, TokenUser,
    },
    Storage::FileSystem::{
        BY_HANDLE_FILE_INFORMATION, FILE_FLAG_BACKUP_SEMANTICS, GetFileInformationByHandle,
    },
    System::{
        SystemServices::{ACCESS_ALLOWED_ACE_TYPE, ACCESS_ALLOWED_CALLBACK_ACE_TYPE},
        Threading::{GetCurrentProcess, OpenProcessToken},
    },
};

/// The well-known SIDs of Everyone, of the system itself and of its administrators.
pub const EVERYONE: &str = "S-1-1-0";
pub const LOCAL_SYSTEM: &str = "S-1-5-18";
pub const ADMINISTRATORS: &str = "S-1-5-32-544";

/// Turns a `BOOL` into a result.
pub fn check(returned: i32) -> io::Result<()> {
    if returned == 0 {
        Err(io::Error::last_os_error())
    } else {
        Ok(())
    }
}

/// Turns a returned error code into a result.
pub fn check_code(returned: u32) -> io::Result<()> {
    if returned == 0 {
        Ok(())
    } else {
        Err(io::Error::from_raw_os_error(returned.cast_signed()))
    }
}

/// Whether an error is one of these codes.
pub fn is_one_of(error: &io::Error, codes: &[u32]) -> bool {
    error
        .raw_os_error()
        .is_some_and(|code| codes.contains(&code.cast_unsigned()))
}

/// Takes over the handle that a call has just returned.
///
/// # Safety
/// Nothing else may close it.
pub unsafe fn own_handle(handle: HANDLE) -> io::Result<OwnedHandle> {
    check((!handle.is_null() && handle != INVALID_HANDLE_VALUE).into())?;
    // SAFETY: the handle is open, and the caller gives it up.
    Ok(unsafe { OwnedHandle::from_raw_handle(handle) })
}

/// A text in UTF-16 with a final zero.
pub fn wide(text: impl AsRef<OsStr>) -> Vec<u16> {
    text.as_ref().encode_wide().chain([0]).collect()
}

/// The pseudo-handle of this process, which has all rights and needs no closing.
pub fn this_process() -> HANDLE {
    // SAFETY: it has no arguments and cannot fail.
    unsafe { GetCurrentProcess() }
}

/// Opens a file or a directory with just these rights. With none, only its attributes can be read.
pub fn open(path: &Path, rights: u32) -> io::Result<File> {
    OpenOptions::new()
        .access_mode(rights)
        .custom_flags(FILE_FLAG_BACKUP_SEMANTICS)
        .open(path)
}

/// The number of the volume and the number of the file that a path leads to.
pub fn identity(path: &Path) -> io::Result<(u32, u64)> {
    let file = open(path, 0)?;
    let mut info = BY_HANDLE_FILE_INFORMATION::default();
    // SAFETY: the handle is open, and `info` outlives the call.
    check(unsafe { GetFileInformationByHandle(file.as_raw_handle(), &raw mut info) })?;

    let file_index = (u64::from(info.nFileIndexHigh) << 32) | u64::from(info.nFileIndexLow);
    Ok((info.dwVolumeSerialNumber, file_index))
}

/// Opens the access token of a process.
pub fn open_token(process: HANDLE, rights: u32) -> io::Result<OwnedHandle> {
    let mut token = null_mut();
    // SAFETY: a wrong handle makes the call fail. It writes a new handle to `token`, which outlives
    // it.
    unsafe {
        check(OpenProcessToken(process, rights, &raw mut token)).and_then(|()| own_handle(token))
    }
}

/// The SID of this process's user.
pub fn own_sid() -> &'static str {
    static OWN: LazyLock<String> =
        LazyLock::new(|| user_of(this_process()).expect("a process may read its own token"));
    &OWN
}

/// The SID of the user as whom a process runs.
pub fn user_of(process: HANDLE) -> io::Result<String> {
    // The SID follows the structure, and has at most 68 bytes.
    let token = open_token(process, TOKEN_QUERY)?;
    let mut buffer = [0_u64; 16];
    let mut length = 0;
    let pointer = buffer.as_mut_ptr().cast::<c_void>();
    let size = size_of_val(&buffer) as u32;

    // SAFETY: the buffer is aligned for a `TOKEN_USER` and has this size. After a success it holds
    // one.
    unsafe {
        check(GetTokenInformation(
            token.as_raw_handle(),
            TokenUser,
            pointer,
            size,
            &raw mut length,
        ))?;
        sid_to_string((*pointer.cast::<TOKEN_USER>()).User.Sid)
    }
}

/// A SID as text.
///
/// # Safety
/// `sid` must be null, or point to a SID.
unsafe fn sid_to_string(sid: PSID) -> io::Result<String> {
    if sid.is_null() {
        return Err(io::ErrorKind::NotFound.into());
    }

    let mut text = null_mut();
    // SAFETY: after a success `text` is a string with a final zero, which is ours to free.
    unsafe {
        check(ConvertSidToStringSidW(sid, &raw mut text))?;
        let length = (0..).take_while(|at| *text.add(*at) != 0).count();
        let user = String::from_utf16_lossy(slice::from_raw_parts(text, length));
        LocalFree(text.cast());
        Ok(user)
    }
}

/// A security descriptor, which says who owns an object and who may use it.
pub struct Descriptor(*mut c_void);

impl Descriptor {
    /// Parses the Security Descriptor Definition Language.
    pub fn parse(sddl: &str) -> io::Result<Self> {
        let text = wide(sddl);
        let mut descriptor = null_mut();
        let convert = ConvertStringSecurityDescriptorToSecurityDescriptorW;
        // SAFETY: the text has a final zero, and both it and `descriptor` outlive the call.
        check(unsafe {
            convert(
                text.as_ptr(),
                SDDL_REVISION_1,
                &raw mut descriptor,
                null_mut(),
            )
        })?;
        Ok(Self(descriptor))
    }

    /// This user owns the object and has all rights. Nobody else has any, and nothing is inherited
    /// from above.
    pub fn private() -> io::Result<Self> {
        let me = own_sid();
        Self::parse(&format!("O:{me}D:P(A;;FA;;;{me})"))
    }

    /// Like [`Self::private`], and all that is made inside gets the same. If the directory is made
    /// with it, no process below the usual integrity level, such as a reader, may read there.
    pub fn private_directory() -> io::Result<Self> {
        let me = own_sid();
        Self::parse(&format!("O:{me}D:P(A;OICI;FA;;;{me})S:(ML;OICI;NRNW;;;ME)"))
    }

    /// Reads the descriptor of a file, a directory or a pipe that is open with `READ_CONTROL`.
    pub fn from_object(object: &(impl AsRawHandle + ?Sized)) -> io::Result<Self> {
        let handle = object.as_raw_handle();
        let mut found = null_mut();
        let parts = OWNER_SECURITY_INFORMATION | DACL_SECURITY_INFORMATION;
        let none = null_mut::<c_void>();

        // SAFETY: the handle is open. The four optional results are null, and `found` outlives the
        // call.
        check_code(unsafe {
            GetSecurityInfo(
                handle,
                SE_FILE_OBJECT,
                parts,
                none.cast(),
                none.cast(),
                none.cast(),
                none.cast(),
                &raw mut found,
            )
        })?;
        Ok(Self(found))
    }

    /// The SID of the object's owner.
    pub fn owner(&self) -> io::Result<String> {
        let mut owner = null_mut();
        let mut is_default = 0;
        // SAFETY: the owner is null or lies within the descriptor.
        unsafe {
            check(GetSecurityDescriptorOwner(
                self.0,
                &raw mut owner,
                &raw mut is_default,
            ))
            .and_then(|()| sid_to_string(owner))
        }
    }

    /// Each user or group that is given rights, with those rights. What is denied is not
    /// subtracted.
    pub fn allowed(&self) -> io::Result<Vec<(String, u32)>> {
        let list = self.list()?;
        let mut allowed = Vec::new();
        if list.is_null() {
            // An object without a list, as on a FAT disk, is open to all.
            return Ok(vec![(EVERYONE.to_owned(), u32::MAX)]);
        }

        // SAFETY: the list and its entries lie within the descriptor. Both types of entry begin
        // alike.
        unsafe {
            for index in 0..(*list).AceCount {
                let mut entry = null_mut();
                check(GetAce(list, index.into(), &raw mut entry))?;
                let entry = entry.cast::<ACCESS_ALLOWED_ACE>();
                if [ACCESS_ALLOWED_ACE_TYPE, ACCESS_ALLOWED_CALLBACK_ACE_TYPE]
                    .contains(&(*entry).Header.AceType.into())
                {
                    allowed.push((
                        sid_to_string((&raw mut (*entry).SidStart).cast())?,
                        (*entry).Mask,
                    ));
                }
            }
        }
        Ok(allowed)
    }

    /// Gives an object that is open with `WRITE_DAC` this list of rights. What is in a directory
    /// already keeps its own.
    pub fn apply(&self, object: HANDLE) -> io::Result<()> {
        // SAFETY: a wrong handle makes the call fail, and the descriptor is valid.
        check(unsafe { SetKernelObjectSecurity(object, DACL_SECURITY_INFORMATION, self.0) })
    }

    /// The argument by which a new object gets this descriptor. It must not outlive the descriptor.
    pub fn attributes(&self) -> SECURITY_ATTRIBUTES {
        let length = size_of::<SECURITY_ATTRIBUTES>() as u32;
        SECURITY_ATTRIBUTES {
            nLength: length,
            lpSecurityDescriptor: self.0,
            bInheritHandle: 0,
        }
    }

    /// The discretionary access control list, or null if there is none.
    fn list(&self) -> io::Result<*mut ACL> {
        let mut is_present = 0;
        let mut list = null_mut();
        let mut is_default = 0;

        // SAFETY: the descriptor is valid, and the three results outlive the call.
        check(unsafe {
            GetSecurityDescriptorDacl(
                self.0,
                &raw mut is_present,
                &raw mut list,
                &raw mut is_default,
            )
        })?;
        Ok(if is_present == 0 { null_mut() } else { list })
    }
}

impl Drop for Descriptor {
    fn drop(&mut self) {
        // SAFETY: Windows allocated it for us, and nothing points into it any more.
        unsafe { LocalFree(self.0) };
    }
}
