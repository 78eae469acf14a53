//! Reads the files of a form as they arrive.
//!
//! Mail, health exports and large archives are streamed, and are never whole in memory or on disk.

use std::io::{self, Cursor, Read, Seek};

use allod_api::ImportedJson;
use allod_client::{Client, ClientError};
use allod_formats::import::{
    LooksLike, Member, ZIP_SIGNATURE,
    opening::{Opened, Opener},
};
use allod_platform::sandbox::{ForwardOnly, Stopped};
use axum::{
    body::{Body, BodyDataStream, Bytes},
    extract::{FromRequest, Multipart, Request, multipart::Field},
};
use futures::{StreamExt, stream};
use tokio::{runtime::Handle, sync::mpsc, task::spawn_blocking};

use crate::mail_upload::MailUpload;

/// The most bytes of one form's files that are held in memory together.
const BUFFERED_MAX_BYTES: usize = 512 * 1024 * 1024;
/// An archive up to this size is buffered and read by its table of contents, which works for every
/// ZIP file.
const WHOLE_ARCHIVE_MAX_BYTES: usize = 32 * 1024 * 1024;
/// How much of any other file is buffered for inspection. This is more than [`Opener::open`] reads
/// of a plain file.
const INSPECTED_BYTES: usize = 256 * 1024;
/// The most files in one form, including those inside large archives.
const FILES_MAX: usize = 1_000_000;

/// The files that a form sent.
#[derive(Default)]
pub struct Upload {
    /// All files but mail, each with whether it came inside an archive.
    pub files: Vec<(Member, bool)>,
    /// What the import of all mail did, under the name of its first file.
    pub mail: Option<(String, ImportedJson)>,
    /// Takes each piece of mail with its file's name. Without it, mail is left out.
    mail_sink: Option<mpsc::Sender<(String, Vec<u8>)>>,
    /// The names of the files whose inspection was aborted, each with the reason.
    pub aborted: Vec<(String, Stopped)>,
    /// The form's field `kind`, which is empty if there is none.
    pub kind: String,
    buffered_bytes: usize,
}

/// Where an uploaded file was found.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    Form,
    Archive,
}

impl Upload {
    /// Reads a multipart form, and leaves out its mail. If the form is malformed, the upload has
    /// what was read until then.
    pub async fn read(request: Request) -> Self {
        Self::default().fill(request).await
    }

    /// Works like [`Self::read`], but imports the mail as it arrives.
    ///
    /// # Errors
    /// The node refuses a piece of mail. Those before it are imported.
    pub async fn read_and_import_mail(
        request: Request,
        client: &Client,
    ) -> Result<Self, ClientError> {
        let (sink, mut pieces) = mpsc::channel::<(String, Vec<u8>)>(1);
        let empty = Self {
            mail_sink: Some(sink),
            ..Self::default()
        };
        let importing = async move {
            let mut mail = MailUpload::default();
            let mut import = None;
            while let Some((name, piece)) = pieces.recv().await {
                mail.add(client, &name, &piece, &mut import).await?;
            }
            mail.finish(client, &mut import).await
        };

        let (upload, mail) = tokio::join!(empty.fill(request), importing);
        Ok(Self {
            mail: mail?,
            ..upload
        })
    }

    async fn fill(self, request: Request) -> Self {
        let request = request.map(yielding_between_chunks);
        let Ok(form) = Multipart::from_request(request, &()).await else {
            return Self::default();
        };

        let runtime = Handle::current();
        spawn_blocking(move || self.read_blocking(form, &runtime))
            .await
            .unwrap_or_default()
    }

    fn read_blocking(mut self, mut form: Multipart, runtime: &Handle) -> Self {
        let opener = Opener::default();

        while let Ok(Some(field)) = runtime.block_on(form.next_field()) {
            let is_kind = field.name() == Some("kind");
            let name = field.file_name().unwrap_or_default().to_owned();
            let mut body = BlockingFieldReader {
                field,
                runtime,
                unread: Bytes::new(),
            };

            if is_kind {
                self.kind = io::read_to_string(body.take(256)).unwrap_or_default();
            } else if self.read_file(&opener, &name, &mut body).is_err() {
                self.add_member(Member::skipped(name, LooksLike::Damaged), Origin::Form);
            }
        }

        self.mail_sink = None;
        self
    }

    /// Adds one file of the form. A large archive is unpacked as it arrives.
    fn read_file(&mut self, opener: &Opener, name: &str, body: &mut dyn Read) -> io::Result<()> {
        let mut bytes = Vec::new();
        body.take(INSPECTED_BYTES as u64).read_to_end(&mut bytes)?;
        let buffer_limit = if bytes.starts_with(ZIP_SIGNATURE) {
            WHOLE_ARCHIVE_MAX_BYTES
        } else {
            INSPECTED_BYTES
        };
        body.take((buffer_limit - bytes.len()) as u64)
            .read_to_end(&mut bytes)?;

        // A browser sends this for a file input in which nothing was chosen.
        if name.is_empty() && bytes.is_empty() {
            return Ok(());
        }

        let is_fully_buffered = bytes.len() < buffer_limit;
        let was_unpacked = if is_fully_buffered {
            let opened = opener.open(name, Cursor::new(&bytes), Some(bytes.len() as u64), 0);
            self.unpack(name, opened)
        } else {
            let opened = opener.open(name, ForwardOnly(bytes.chain(&mut *body)), None, 0);
            self.unpack(name, opened)
        };

        match was_unpacked {
            Ok(true) => {}
            Ok(false) => {
                let capacity = BUFFERED_MAX_BYTES - self.buffered_bytes;
                body.take(capacity as u64).read_to_end(&mut bytes)?;
                self.add_bytes(name, bytes);
            }
            Err(reason) => self.aborted.push((name.to_owned(), reason)),
        }
        Ok(())
    }

    /// Adds what the inspection of a file has found. Returns `false` for an ordinary file, whose
    /// bytes the caller still has to add. After an error, no file is added.
    fn unpack(
        &mut self,
        name: &str,
        opened: Result<Opened<impl Read + Seek>, Stopped>,
    ) -> Result<bool, Stopped> {
        match opened? {
            Opened::Plain(Some(LooksLike::Damaged)) => {
                let member = Member::skipped(name.to_owned(), LooksLike::Damaged);
                self.add_member(member, Origin::Form);
            }
            Opened::Plain(_) => return Ok(false),
            Opened::Condensed(bytes) => self.add_bytes(name, bytes),
            Opened::Mail(members) | Opened::Archive(members) => self.add_archive(name, members)?,
        }
        Ok(true)
    }

    /// Adds all members of an archive, or none if reading one of them is aborted. Its mail is
    /// passed on at once.
    fn add_archive(
        &mut self,
        name: &str,
        members: impl IntoIterator<Item = Result<Member, Stopped>>,
    ) -> Result<(), Stopped> {
        let old_file_count = self.files.len();
        let old_buffered_bytes = self.buffered_bytes;

        for member in members {
            match member {
                // A truncated archive appears as a member with the archive's own name.
                Ok(member) if member.name == name => self.add_member(member, Origin::Form),
                Ok(member) => self.add_member(member, Origin::Archive),
                Err(reason) => {
                    self.files.truncate(old_file_count);
                    self.buffered_bytes = old_buffered_bytes;
                    return Err(reason);
                }
            }
        }
        Ok(())
    }

    fn add_bytes(&mut self, name: &str, bytes: Vec<u8>) {
        let member = Member {
            name: name.to_owned(),
            content: Ok(bytes),
            mail: None,
        };
        self.add_member(member, Origin::Form);
    }

    /// Adds a file. Beyond the limit of bytes it is marked as too large, and beyond the limit of
    /// files it is dropped.
    fn add_member(&mut self, member: Member, origin: Origin) {
        if let Some(piece) = member.mail {
            // This fails only after the import has failed, which reports that itself.
            if let Some(sink) = &self.mail_sink {
                let _ = sink.blocking_send((member.name, piece));
            }
            return;
        }
        if self.files.len() == FILES_MAX {
            return;
        }

        let is_from_archive = origin == Origin::Archive;
        let buffered_bytes = self.buffered_bytes + member.content.as_ref().map_or(0, Vec::len);
        if buffered_bytes > BUFFERED_MAX_BYTES {
            let skipped = Member::skipped(member.name, LooksLike::TooLarge);
            self.files.push((skipped, is_from_archive));
        } else {
            self.buffered_bytes = buffered_bytes;
            self.files.push((member, is_from_archive));
        }
    }
}

/// Makes a body yield to the runtime before each chunk and before its end.
///
/// The multipart parser buffers for as long as the connection has more, so it must be interrupted
/// after each chunk. It also refuses a form whose only chunk comes together with its end.
fn yielding_between_chunks(body: Body) -> Body {
    let next_chunk = |mut chunks: BodyDataStream| async move {
        tokio::task::yield_now().await;
        Some((chunks.next().await?, chunks))
    };
    Body::from_stream(stream::unfold(body.into_data_stream(), next_chunk).fuse())
}

/// Reads a field of a multipart form as it arrives, on a thread that may block.
struct BlockingFieldReader<'f> {
    field: Field<'f>,
    runtime: &'f Handle,
    unread: Bytes,
}

impl Read for BlockingFieldReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.unread.is_empty() {
            let next_chunk = self.runtime.block_on(self.field.chunk());
            let Some(chunk) = next_chunk.map_err(io::Error::other)? else {
                return Ok(0);
            };
            self.unread = chunk;
        }

        let length = buffer.len().min(self.unread.len());
        buffer[..length].copy_from_slice(&self.unread.split_to(length));
        Ok(length)
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use allod_formats::import::mail::mbox;
    use zip::{ZipWriter, write::SimpleFileOptions};

    use super::*;

    const MAIL: &[u8] = b"From x\nFrom: info@shop.example\n\nHello\n";

    /// Its child process is this program, which then runs the first test up to here.
    fn opener() -> Opener {
        use allod_formats::import::{mail::HEADERS_JOB, opening::OPEN_JOB};
        let test = "upload::tests::an_archive_is_read_the_same_whole_and_as_it_arrives";
        allod_platform::sandbox::start_children_as_test(test, &[&OPEN_JOB, &HEADERS_JOB]);
        Opener::default()
    }

    fn archive(files: &[&[u8]], is_zip64: bool) -> Vec<u8> {
        let mut bytes = Vec::new();
        let mut zip = ZipWriter::new_stream(&mut bytes);
        for (name, file) in files.iter().enumerate() {
            zip.start_file(
                name.to_string(),
                SimpleFileOptions::default().large_file(is_zip64),
            )
            .unwrap();
            zip.write_all(file).unwrap();
        }

        zip.finish().unwrap();
        bytes
    }

    /// Returns what `read` makes of an empty upload, and how many mails it passed on.
    fn counting_mails(read: impl FnOnce(&mut Upload)) -> (Upload, usize) {
        let (sink, mut pieces) = mpsc::channel(100);
        let mut upload = Upload {
            mail_sink: Some(sink),
            ..Upload::default()
        };
        read(&mut upload);

        let mut count = 0;
        while let Ok((_, piece)) = pieces.try_recv() {
            count += mbox::split(&piece).count();
        }
        (upload, count)
    }

    fn whole(bytes: &[u8]) -> (Upload, usize) {
        counting_mails(|upload| {
            let read = upload.read_file(&opener(), "file", &mut &bytes[..]);
            read.unwrap();
        })
    }

    fn streamed(bytes: &[u8]) -> (Upload, usize) {
        counting_mails(|upload| {
            let opened = opener().open("file", ForwardOnly(bytes), None, 0);
            if let Err(why) = upload.unpack("file", opened) {
                upload.aborted.push(("file".to_owned(), why));
            }
        })
    }

    fn contents(upload: Upload) -> Vec<Result<Vec<u8>, LooksLike>> {
        upload
            .files
            .into_iter()
            .map(|(file, _)| file.content)
            .collect()
    }

    #[test]
    fn an_archive_is_read_the_same_whole_and_as_it_arrives() {
        for is_zip64 in [false, true] {
            let bytes = archive(&[b"GIF8", &MAIL.repeat(3), b"a;b\n1;2\n"], is_zip64);
            for (upload, mail_count) in [whole(&bytes), streamed(&bytes)] {
                assert_eq!(mail_count, 3);
                assert_eq!(
                    contents(upload),
                    [Err(LooksLike::Picture), Ok(b"a;b\n1;2\n".to_vec())]
                );
            }
            assert_eq!(
                contents(streamed(&bytes[..120]).0).last(),
                Some(&Err(LooksLike::Damaged))
            );
        }
    }

    #[test]
    fn a_long_table_is_kept_whole_and_long_mail_is_counted_to_its_end() {
        let table: Vec<u8> = (0..100_000)
            .flat_map(|row| format!("{row};x\n").into_bytes())
            .collect();
        assert!(contents(whole(&table).0) == [Ok(table)]);
        assert_eq!(whole(&MAIL.repeat(20_000)).1, 20_000);
    }

    #[test]
    fn a_bomb_that_begins_like_mail_is_not_read_to_its_end() {
        let bytes = archive(&[&[MAIL, &vec![b'x'; 24 << 20]].concat()], false);
        assert_eq!([whole(&bytes).1, streamed(&bytes).1], [0, 0]);
    }

    #[test]
    fn an_archive_of_many_small_bombs_is_given_up_and_leaves_no_file() {
        let table = [b"1;1\n".repeat(20_000), vec![b'x'; 8 << 20]].concat();
        let bytes = archive(&[&[MAIL][..], &[&table[..]; 10]].concat(), false);
        let (upload, _) = streamed(&bytes);
        assert_eq!(
            upload.aborted,
            [("file".to_owned(), Stopped::Output)],
            "{} bytes",
            bytes.len()
        );
        assert!(upload.files.is_empty());
    }
}
