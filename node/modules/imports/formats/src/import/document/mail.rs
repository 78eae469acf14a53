//! Finds the documents in a company's mail, however they are wrapped, and guesses what the mail
//! itself says.
//!
//! A stranger wrote the mail, so [`read`] parses it in a child process. The files that it returns
//! are still unread.

use std::io::{self, Cursor, Read, Seek};

use allod_api::file_format::is_pdf;
use allod_platform::sandbox::{Allowance, Job, Limits, MIB, Parent, Stopped, Stream};
use allod_protocol::model::value::Date;
use allod_text::untrusted::plain;
use flate2::read::GzDecoder;
use mail_parser::{MessageRef, PartKind};
use memchr::memmem;
use serde::{Deserialize, Serialize};
use zip::ZipArchive;

use super::{DOCUMENT_MAX_BYTES, DocumentContent, guess, signed_content};
pub use crate::import::limits::MAIL_MAX_BYTES;
use crate::{import::budget::truncate_label, mime};

/// The most documents of one mail. A hostile one takes ten seconds.
pub const FILES_MAX: usize = 10;
/// How many wrappings are opened around a document, and how many members of one archive.
const DEPTH_MAX: usize = 4;
const MEMBERS_MAX: usize = 100;
/// How much of a mail's text is read, about five pages.
const TEXT_MAX_BYTES: usize = 16 << 10;
const SUMMARY_MAX_BYTES: usize = 256 << 10;
const LIMITS: Limits = Limits {
    memory_bytes: Allowance::fixed(768 * MIB),
    processor_seconds: Allowance::fixed(10),
    output_bytes: Allowance::fixed((2 * MAIL_MAX_BYTES + 2 * SUMMARY_MAX_BYTES) as u64),
    children: 1,
};
/// How the files begin that may hold a document and can't be opened: 7-Zip, RAR, Outlook's MSG, and
/// OpenPGP.
const UNOPENABLE_SIGNATURES: [&[u8]; 4] = [
    b"7z\xBC\xAF",
    b"Rar!",
    b"\xD0\xCF\x11\xE0",
    b"-----BEGIN PGP MESSAGE",
];
/// What the names or namespaces of invoices in XML hold: UBL, CII, and the Italian, Spanish and
/// Austrian formats.
const INVOICE_MARKERS: [&str; 8] = [
    "Invoice-2",
    "CreditNote-2",
    "CrossIndustry",
    "<Invoice",
    ":Invoice",
    "FatturaElettronicaBody",
    "Facturae",
    "ebinterface",
];
/// How Outlook's `winmail.dat` begins.
const TNEF_SIGNATURE: &[u8] = b"\x78\x9F\x3E\x22";

/// The job that unwraps one mail.
pub static UNWRAP_JOB: Job = Job::new("unwrap", LIMITS, run_in_child);

/// What a mail holds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Unwrapped {
    /// The PDFs, and the XML files that may be invoices.
    pub files: Vec<Attachment>,
    /// The values that were guessed from the mail's subject and text.
    pub reading: DocumentContent,
    /// A part may hold a document, and could not be opened.
    pub has_closed_part: bool,
    pub has_large_file: bool,
    pub has_more_files: bool,
    /// How much archives have given, which is limited to [`MAIL_MAX_BYTES`].
    #[serde(skip)]
    unpacked_bytes: usize,
}

/// A file that is attached to a mail, directly or inside an archive or another mail.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attachment {
    pub name: String,
    /// Whether it is inside an attached mail, which anybody may have written.
    pub is_enclosed: bool,
    /// Whether it calls itself an invoice, which Allod may be unable to read.
    pub is_invoice: bool,
    /// They travel in a frame of their own.
    #[serde(skip)]
    pub bytes: Vec<u8>,
}

/// Unwraps a mail in the sandbox. This blocks.
///
/// # Errors
/// A [`Stopped`] if the child can't start, crashes or exceeds a limit.
pub fn read(mail: &[u8]) -> Result<Unwrapped, Stopped> {
    receive(UNWRAP_JOB.run(&(), Cursor::new(mail), Some(mail.len() as u64))?)
}

/// Reads and validates what a child sends about one mail.
///
/// # Errors
/// A [`Stopped`] if the child ends early, exceeds a limit, or sends invalid data.
pub fn receive(mut stream: Stream<impl Read + Seek>) -> Result<Unwrapped, Stopped> {
    let mut unwrapped = stream.require_json::<Unwrapped>(SUMMARY_MAX_BYTES)?;
    unwrapped.files.truncate(FILES_MAX);
    for file in &mut unwrapped.files {
        file.bytes = stream.require_frame(DOCUMENT_MAX_BYTES)?;
    }

    stream.require_end()?;
    Ok(Unwrapped {
        reading: DocumentContent {
            is_exact: false,
            ..unwrapped.reading.sanitised()
        },
        ..unwrapped
    })
}

/// The main function of the sandboxed child. It unwraps the mail, and sends the summary followed by
/// the bytes of each file.
fn run_in_child(parent: &Parent) -> io::Result<()> {
    let unwrapped = Unwrapped::parse(&parent.read_whole_file()?);
    parent.send_json(&unwrapped)?;
    unwrapped
        .files
        .iter()
        .try_for_each(|file| parent.send(&file.bytes))
}

/// The name of the file inside a signature.
fn without_p7m(name: &str) -> &str {
    name.trim_end_matches(".p7m").trim_end_matches(".P7M")
}

/// Whether a mail is the one that was received, or is attached to it.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Nesting {
    Outermost,
    Enclosed,
}

impl Unwrapped {
    /// The result for a mail that can't be parsed. It has no files, and is marked as having a
    /// part that could not be opened.
    #[must_use]
    pub fn unparsable() -> Self {
        Self {
            has_closed_part: true,
            ..Self::default()
        }
    }

    /// Parses a mail in this process. Only the child, tests and fuzzers do that.
    #[must_use]
    pub fn parse(bytes: &[u8]) -> Self {
        let Some(mail) = mime::parse(bytes) else {
            return Self::unparsable();
        };

        let subject = truncate_label(mail.subject().unwrap_or_default());
        let sent = mail
            .date()
            .and_then(|sent| Date::new(sent.year.try_into().ok()?, sent.month, sent.day));
        let display_name = mail.from().and_then(|from| from.first()?.name());
        let guess_content = |text: &str| {
            let text = &text[..text.floor_char_boundary(TEXT_MAX_BYTES)];
            let mut reading = guess::mail::guess_content(&subject, text, sent);
            reading.display_name = display_name.map(str::to_owned);
            reading.sanitised()
        };

        // The headers of a signed mail stand outside its signature, and all else inside.
        let content = match Vec::from_iter(mail.root().parts())[..] {
            [only] if mime::media_type(only).ends_with("pkcs7-mime") => {
                signed_content(&only.decoded())
            }
            _ => None,
        };
        let inner = content.as_deref().and_then(mime::parse);
        let body = inner.as_ref().unwrap_or(&mail);

        let [plain, html] = mime::plain_and_html_text(body);
        let plain = guess_content(&plain);
        let html = guess_content(&html);

        // The plain version often only points to the other.
        let reading = if plain.amount.is_none() && html.amount.is_some() {
            html
        } else {
            plain
        };
        let mut unwrapped = Self {
            reading,
            ..Self::default()
        };
        unwrapped.open_mail(body.root(), Nesting::Outermost, 0);
        unwrapped
    }

    /// Looks for documents in each part of a mail, and in attached mails. `depth` is the number of
    /// wrappings around this mail. A part that is encrypted sets `has_closed_part`.
    fn open_mail(&mut self, mail: MessageRef<'_>, nesting: Nesting, depth: usize) {
        let is_enclosed = nesting == Nesting::Enclosed;
        for part in mail.parts() {
            let name = part.attachment_name().unwrap_or_default().to_owned();
            let media = mime::media_type(part);
            match part.kind() {
                PartKind::Multipart => {}
                PartKind::Message(inner) if depth < DEPTH_MAX => {
                    self.open_mail(inner, Nesting::Enclosed, depth + 1);
                }
                _ if !media.ends_with("pkcs7-mime")
                    || signed_content(&part.decoded()).is_some() =>
                {
                    let file = Attachment {
                        name,
                        is_enclosed,
                        bytes: part.decoded().into_owned(),
                        is_invoice: false,
                    };
                    self.open_file(file, depth);
                }
                _ => self.has_closed_part = true,
            }
        }
    }

    /// Adds a file if it is a document, or else looks for documents inside it. `depth` is the
    /// number of wrappings around the file. One that may hold a document and can't be opened sets
    /// `has_closed_part`.
    fn open_file(&mut self, file: Attachment, depth: usize) {
        let bytes = &file.bytes[..];
        let name = file.name.to_ascii_lowercase();
        let contains = |mark: &str| memmem::find(bytes, mark.as_bytes()).is_some();
        let is_mail = || {
            name.ends_with(".eml")
                || crate::import::mail_fields::recognises(bytes) && contains("ontent-Type:")
        };

        if depth <= DEPTH_MAX
            && let Some(content) = signed_content(bytes)
        {
            let inner = Attachment {
                name: without_p7m(&file.name).to_owned(),
                bytes: content,
                ..file
            };
            self.open_file(inner, depth + 1);
        } else if depth > DEPTH_MAX
            || UNOPENABLE_SIGNATURES
                .iter()
                .any(|start| bytes.starts_with(start))
            || name.ends_with(".p7m")
        {
            self.has_closed_part = true;
        } else if bytes.starts_with(b"PK\x03\x04") {
            self.has_closed_part |= self.open_archive(&file, depth).is_none();
        } else if bytes.starts_with(b"\x1F\x8B") {
            // These two bytes begin a gzip file.
            let name = file.name.trim_end_matches(".gz");
            self.has_closed_part |= self
                .unpack(GzDecoder::new(bytes), name, &file, depth)
                .is_none();
        } else if bytes.starts_with(TNEF_SIGNATURE) {
            self.extract_from_tnef(&file);
        } else if is_pdf(bytes) {
            self.add_file(file);
        } else if INVOICE_MARKERS.into_iter().any(contains) && !is_mail() {
            self.add_file(Attachment {
                is_invoice: true,
                ..file
            });
        } else if is_mail()
            && let Some(mail) = mime::parse(bytes)
        {
            self.open_mail(mail.root(), Nesting::Enclosed, depth + 1);
        } else {
            // A PDF that is still encoded was uuencoded, or its part has a broken boundary or
            // header. The two markers are `%PDF-` in Base64 and in uuencoding.
            self.has_closed_part |= name.ends_with(".pdf")
                || contains("\nJVBERi0")
                || bytes.starts_with(b"JVBERi0")
                || contains("\nM)5!$1BT");
        }
    }

    /// Looks for documents among the members of a ZIP file. Returns `None` if the archive or a
    /// member could not be opened, or if it has too many members.
    fn open_archive(&mut self, file: &Attachment, depth: usize) -> Option<()> {
        let mut archive = ZipArchive::new(Cursor::new(&file.bytes)).ok()?;
        // An office file is an archive too, but its parts are not documents.
        if ["[Content_Types].xml", "META-INF/manifest.xml"]
            .iter()
            .any(|name| archive.index_for_name(name).is_some())
        {
            return Some(());
        }

        for index in 0..archive.len().min(MEMBERS_MAX) {
            let member = archive.by_index(index).ok()?;
            let name = String::from_utf8_lossy(member.name_raw()).into_owned();
            if !name.starts_with("__MACOSX/") {
                self.unpack(member, &name, file, depth)?;
            }
        }
        (archive.len() <= MEMBERS_MAX).then_some(())
    }

    /// Decompresses a file that lies within `container`, and opens it. Returns `None` if it is
    /// damaged or too large.
    fn unpack(
        &mut self,
        packed: impl Read,
        name: &str,
        container: &Attachment,
        depth: usize,
    ) -> Option<()> {
        let mut bytes = Vec::new();
        let allowed = MAIL_MAX_BYTES.checked_sub(self.unpacked_bytes)?;
        let result = packed.take(allowed as u64 + 1).read_to_end(&mut bytes);
        self.unpacked_bytes += bytes.len();
        if result.ok()? > allowed {
            return None;
        }

        let file = Attachment {
            name: name.to_owned(),
            bytes,
            ..*container
        };
        self.open_file(file, depth + 1);
        Some(())
    }

    /// Takes the PDFs out of a `winmail.dat`, which holds each attachment in one piece.
    fn extract_from_tnef(&mut self, file: &Attachment) {
        let starts: Vec<_> = memmem::find_iter(&file.bytes, b"%PDF-")
            .take(FILES_MAX + 1)
            .collect();
        for (index, start) in starts.iter().enumerate() {
            let next_start = starts.get(index + 1).copied().unwrap_or(file.bytes.len());
            let piece = &file.bytes[*start..next_start];
            match memmem::rfind(piece, b"%%EOF") {
                Some(end) => self.add_file(Attachment {
                    name: String::new(),
                    bytes: piece[..end + 5].to_vec(),
                    ..*file
                }),
                None => self.has_closed_part = true,
            }
        }
    }

    /// Adds a document to the result, or sets the flag that says it was too large or one too many.
    fn add_file(&mut self, file: Attachment) {
        if file.bytes.len() > DOCUMENT_MAX_BYTES {
            self.has_large_file = true;
        } else if self.files.len() == FILES_MAX {
            self.has_more_files = true;
        } else {
            self.files.push(Attachment {
                name: truncate_label(&plain(&file.name)),
                ..file
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use data_encoding::BASE64_MIME;

    use super::*;
    use crate::import::document::signed::tests::signed;

    const PDF: &[u8] = b"%PDF-1.4\n\xE2\xE3 pages\n%%EOF";

    fn mail(media_type: &str, name: &str, encoded: &str) -> Vec<u8> {
        let head = "From: a@shop.example\r\nSubject: Hello\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n";
        let part =
            format!("Content-Type: {media_type}; name={name}\r\nContent-Transfer-Encoding: base64");
        format!("{head}--b\r\n\r\nHello.\r\n--b\r\n{part}\r\n\r\n{encoded}\r\n--b--\r\n")
            .into_bytes()
    }

    fn attached(name: &str, bytes: &[u8]) -> Vec<u8> {
        mail("application/octet-stream", name, &BASE64_MIME.encode(bytes))
    }

    fn signed_mail(content: &[u8]) -> Vec<u8> {
        let head = "From: a@shop.example\r\nSubject: Your bill\r\nContent-Transfer-Encoding: base64\r\n\
            Content-Type: application/pkcs7-mime; smime-type=signed-data; name=smime.p7m";
        format!("{head}\r\n\r\n{}", BASE64_MIME.encode(&signed(content))).into_bytes()
    }

    #[test]
    fn a_bill_in_the_text_of_a_signed_mail_is_read() {
        let mail = signed_mail(b"Content-Type: text/plain\r\n\r\nYour bill is 23.40 EUR.");
        let unwrapped = Unwrapped::parse(&mail);
        assert_eq!(unwrapped.reading.amount.unwrap().to_string(), "23.4");
        assert!(!unwrapped.has_closed_part);
    }

    fn zipped(name: &str, bytes: &[u8]) -> Vec<u8> {
        let mut archive = zip::ZipWriter::new(Cursor::new(Vec::new()));
        archive
            .start_file(name, zip::write::SimpleFileOptions::default())
            .unwrap();
        archive.write_all(bytes).unwrap();
        archive.finish().unwrap().into_inner()
    }

    #[test]
    fn a_document_is_found_whole_in_each_wrapping() {
        let pieces = [&PDF[..4], &PDF[4..]]
            .map(|piece| BASE64_MIME.encode(piece))
            .concat();
        for (mail, is_enclosed) in [
            (attached("bill", PDF), false),
            (
                mail("text/plain", "bill.pdf", &BASE64_MIME.encode(PDF)),
                false,
            ),
            (mail("application/pdf", "bill.pdf", &pieces), false),
            (
                mail(
                    "application/pdf",
                    "bill.pdf",
                    &format!("!{}", BASE64_MIME.encode(PDF)),
                ),
                false,
            ),
            (
                attached("bills.zip", &zipped("inner.zip", &zipped("bill.pdf", PDF))),
                false,
            ),
            (
                attached(
                    "winmail.dat",
                    &[TNEF_SIGNATURE, b"\x02\x0F\x80", PDF, b"\x11\x02"].concat(),
                ),
                false,
            ),
            (attached("bill.pdf.p7m", &signed(PDF)), false),
            (signed_mail(&attached("bill.pdf", PDF)), false),
            (attached("passed-on.eml", &attached("bill.pdf", PDF)), true),
            (
                mail(
                    "message/rfc822",
                    "passed-on",
                    &BASE64_MIME.encode(&attached("bill.pdf", PDF)),
                ),
                true,
            ),
        ] {
            let all = Unwrapped::parse(&mail);
            let files = Vec::from_iter(
                all.files
                    .iter()
                    .map(|file| (&file.bytes[..], file.is_enclosed)),
            );
            assert_eq!(
                (files, all.has_closed_part),
                (vec![(PDF, is_enclosed)], false),
                "{}",
                mail.escape_ascii()
            );
        }
    }

    #[test]
    fn what_cannot_be_opened_is_reported_and_an_archive_cannot_fill_the_memory() {
        let deep = (0..=DEPTH_MAX).fold(PDF.to_vec(), |inner, _| zipped("a", &inner));
        for mail in [
            attached("bill.7z", b"7z\xBC\xAF\x27\x1C"),
            attached("bill.zip", &zipped("bill.pdf", PDF)[..40]),
            attached("bill.zip", &deep),
            attached(
                "bill.zip",
                &zipped("bill.pdf", &vec![0; MAIL_MAX_BYTES + 1]),
            ),
            mail("application/pkcs7-mime", "smime", "MIAG"),
            format!(
                "From: a@shop.example\r\n\r\n--x\r\n\r\n{}",
                BASE64_MIME.encode(PDF)
            )
            .into_bytes(),
        ] {
            let all = Unwrapped::parse(&mail);
            assert!(
                all.has_closed_part && all.files.is_empty(),
                "{}",
                mail[..mail.len().min(300)].escape_ascii()
            );
        }
        assert!(!Unwrapped::parse(&attached("photo.jpg", b"\xFF\xD8\xFF")).has_closed_part);
    }
}
