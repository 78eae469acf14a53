//! Unpacks the files of a ZIP archive into memory, one at a time.
//!
//! Nothing is written to disk, so their names are never used as paths.

pub(super) mod streaming;

use std::io::{self, Read, Seek};

use zip::ZipArchive;

use super::{
    LooksLike, detect,
    detect::WORKBOOK,
    health,
    limits::{ARCHIVE_MAX_BYTES, FILE_MAX_BYTES, RATIO_MAX, SNIFF_MAX_BYTES},
    mail::mbox,
};

/// The signature with which a ZIP file and each of its entries begin.
pub const ZIP_SIGNATURE: &[u8] = b"PK\x03\x04";
/// Members that mark a ZIP file as an office document.
const OFFICE_MEMBERS: [&str; 3] = [WORKBOOK, "[Content_Types].xml", "mimetype"];

/// Takes the name of a member that is mail, and one of its [`mbox`] pieces.
pub type OnMail<'f> = &'f mut dyn FnMut(&str, &[u8]) -> io::Result<()>;

/// An archive that is being read.
pub struct Archive<R> {
    zip: ZipArchive<R>,
    next_index: usize,
    budget: UnpackBudget,
}

/// How many more bytes may be unpacked from an archive. Mail and health exports are streamed, so
/// only the compression ratio limits them.
pub struct UnpackBudget {
    /// For the members that are held in memory.
    retained_bytes: u64,
    /// For all members, streamed ones included.
    unpacked_bytes: u64,
}

impl UnpackBudget {
    /// The budget for an archive of this size.
    #[must_use]
    pub const fn for_size(size_bytes: u64) -> Self {
        Self {
            retained_bytes: ARCHIVE_MAX_BYTES,
            unpacked_bytes: size_bytes.saturating_mul(RATIO_MAX),
        }
    }

    /// Whether this many bytes may still be unpacked.
    #[must_use]
    pub const fn allows(&self, size_bytes: u64) -> bool {
        size_bytes <= self.unpacked_bytes
    }

    /// Reads one member of an archive into memory, and charges it to the budget. If its format is
    /// unsupported, it is damaged or it exceeds the budget, the member carries that reason instead
    /// of its bytes.
    ///
    /// Mail goes to `on_mail` instead, and an export of Apple Health is condensed. `claimed_bytes`
    /// is the size that the archive states. It serves only to reject a member early, and is not
    /// trusted.
    pub fn unpack(
        &mut self,
        file: &mut dyn Read,
        name: String,
        claimed_bytes: u64,
        on_mail: OnMail<'_>,
    ) -> Member {
        let limit = self
            .unpacked_bytes
            .min(self.retained_bytes)
            .min(FILE_MAX_BYTES as u64);
        // The extra byte shows an excess: `file.limit()` reaches 0 only beyond the budget.
        let mut file = file.take(self.unpacked_bytes.saturating_add(1));
        let mut bytes = Vec::new();
        let rejection = match sniff_unsupported(&mut file, &name, &mut bytes) {
            Some(LooksLike::Mail) => {
                let mail = bytes.chain(FailingAtLimit(&mut file));
                let read = mbox::read_pieces(mail, &mut |piece| on_mail(&name, piece));
                bytes.clear();
                Some(match read {
                    Ok(()) => LooksLike::Mail,
                    Err(_) if file.limit() == 0 => LooksLike::TooLarge,
                    Err(_) => LooksLike::Damaged,
                })
            }
            None if health::is_medical_record(&name) => Some(LooksLike::MedicalRecord),
            None if detect::is_health_export(&bytes, &name) => {
                // The checksum is compared at the member's end, so the rest is read too.
                let condensed =
                    health::condense(&mut bytes.chain(&mut file)).and_then(|condensed| {
                        io::copy(&mut file, &mut io::sink())?;
                        Ok(condensed)
                    });
                match condensed {
                    Ok(condensed) => {
                        bytes = condensed;
                        (file.limit() == 0 || bytes.len() as u64 > limit)
                            .then_some(LooksLike::TooLarge)
                    }
                    Err(_) => Some(LooksLike::Damaged),
                }
            }
            None if claimed_bytes > limit => Some(LooksLike::TooLarge),
            None => match file.by_ref().take(limit + 1).read_to_end(&mut bytes) {
                Ok(_) => (bytes.len() as u64 > limit).then_some(LooksLike::TooLarge),
                Err(_) => Some(LooksLike::Damaged),
            },
            other => other,
        };

        self.unpacked_bytes = file.limit().saturating_sub(1);
        self.retained_bytes = self.retained_bytes.saturating_sub(bytes.len() as u64);
        Member {
            name,
            content: rejection.map_or(Ok(bytes), Err),
            mail: None,
        }
    }
}

/// Fails where a [`io::Take`] would end, so that the beginning of a bomb does not pass for a mail.
struct FailingAtLimit<'r, R>(&'r mut io::Take<R>);

impl<R: Read> Read for FailingAtLimit<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.0.limit() == 0 {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        self.0.read(buffer)
    }
}

/// A file of an archive, with its bytes or the reason why it was not unpacked.
pub struct Member {
    pub name: String,
    pub content: Result<Vec<u8>, LooksLike>,
    /// One [`mbox`] piece, if it is mail. A large file of mail comes as many members.
    pub mail: Option<Vec<u8>>,
}

impl Member {
    /// A member that is skipped.
    #[must_use]
    pub const fn skipped(name: String, looks_like: LooksLike) -> Self {
        Self {
            name,
            content: Err(looks_like),
            mail: None,
        }
    }
}

impl<R: Read + Seek> Archive<R> {
    /// Opens `file`, whose length is `size_bytes`, as a ZIP archive. Returns `None` if it is not
    /// one, or if it is an office document, which is a ZIP file too.
    pub fn open(mut file: R, size_bytes: u64) -> Option<Self> {
        let mut magic = [0; 4];
        if file.read_exact(&mut magic).is_err() || magic != ZIP_SIGNATURE {
            return None;
        }

        let zip = ZipArchive::new(file).ok()?;
        if OFFICE_MEMBERS
            .iter()
            .any(|part| zip.index_for_name(part).is_some())
        {
            return None;
        }
        Some(Self {
            zip,
            next_index: 0,
            budget: UnpackBudget::for_size(size_bytes),
        })
    }

    /// Unpacks the next file of the archive. Folders and the metadata that macOS adds are passed
    /// over.
    pub fn next_member(&mut self, on_mail: OnMail<'_>) -> Option<Member> {
        loop {
            let name = self
                .zip
                .name_for_index(self.next_index)?
                .unwrap_or_default()
                .into_owned();
            self.next_index += 1;
            if name.ends_with('/') || name.starts_with("__MACOSX/") {
                continue;
            }
            let Ok(mut file) = self.zip.by_index(self.next_index - 1) else {
                return Some(Member::skipped(name, LooksLike::Damaged));
            };

            let claimed = file.size();
            return Some(self.budget.unpack(&mut file, name, claimed, on_mail));
        }
    }
}

/// The members, without the contents of those that are mail.
impl<R: Read + Seek> Iterator for Archive<R> {
    type Item = Member;

    fn next(&mut self) -> Option<Member> {
        self.next_member(&mut |_, _| Ok(()))
    }
}

/// Reads the beginning of a file into `bytes`. Returns the file's apparent type if no reader
/// supports it, or `None` if the file is worth reading in full.
pub fn sniff_unsupported(file: impl Read, name: &str, bytes: &mut Vec<u8>) -> Option<LooksLike> {
    match file.take(SNIFF_MAX_BYTES as u64 + 1).read_to_end(bytes) {
        // An original goes back to its record as it is, whatever it holds.
        Ok(_) if allod_api::export_layout::is_original(name) => None,
        // Whether a ZIP file is a workbook shows only at its end.
        Ok(_) => detect::detect_format(bytes, name)
            .err()
            .filter(|what| *what != LooksLike::Zip),
        Err(_) => Some(LooksLike::Damaged),
    }
}
