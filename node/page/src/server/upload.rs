//! Reads the files of a form as they arrive.
//!
//! Mail, health exports and large archives are streamed, and are never whole in memory or on disk.

use std::io::{self, Cursor, Read, Seek};

use allod_formats::import::{
    LooksLike, Member, ZIP_SIGNATURE,
    mail::Survey,
    opening::{Opened, Opener},
};
use allod_platform::sandbox::{ForwardOnly, Stopped};
use axum::{
    body::{Body, BodyDataStream, Bytes},
    extract::{FromRequest, Multipart, Request, multipart::Field},
};
use futures::{StreamExt, stream};
use tokio::runtime::Handle;

/// The limit for all kept files of one form together.
const KEPT_MAX_BYTES: usize = 512 * 1024 * 1024;
/// An archive up to this size is buffered and read by its table of contents, which works for every
/// ZIP file.
const WHOLE_ARCHIVE_MAX_BYTES: usize = 32 * 1024 * 1024;
/// How much of any other file is buffered for inspection. This is more than [`Opener::open`] reads
/// of a plain file.
const BEGINNING_BYTES: usize = 256 * 1024;
/// The most files in one form, including those inside large archives.
const FILES_MAX: usize = 1_000_000;

/// What a form with files sent.
#[derive(Default)]
pub struct Upload {
    /// All but mail, each with whether it came inside an archive.
    pub files: Vec<(Member, bool)>,
    /// All mail together, under the name of its first file.
    pub mail: Option<(String, Survey)>,
    /// The files that were given up during inspection.
    pub stopped: Vec<(String, Stopped)>,
    pub kind: String,
    kept_bytes: usize,
}

impl Upload {
    pub async fn read(request: Request) -> Self {
        // The form's parser buffers for as long as the connection has more, so it is stopped after
        // each piece. It also refuses a form whose only piece comes together with its end, so the
        // pause comes before the end too.
        let paced = |mut pieces: BodyDataStream| async move {
            tokio::task::yield_now().await;
            Some((pieces.next().await?, pieces))
        };
        let request = request
            .map(|body| Body::from_stream(stream::unfold(body.into_data_stream(), paced).fuse()));
        let Ok(mut form) = Multipart::from_request(request, &()).await else {
            return Self::default();
        };

        let runtime = Handle::current();
        let read = move || {
            let mut upload = Self::default();
            let opener = Opener::default();
            while let Ok(Some(field)) = runtime.block_on(form.next_field()) {
                let is_kind = field.name() == Some("kind");
                let name = field.file_name().unwrap_or_default().to_owned();
                let mut body = Arriving {
                    field,
                    runtime: &runtime,
                    piece: Bytes::new(),
                };
                if is_kind {
                    upload.kind = io::read_to_string(body.take(256)).unwrap_or_default();
                } else if upload.file(&opener, &name, &mut body).is_err() {
                    upload.add(Member::skipped(name, LooksLike::Damaged), false);
                }
            }
            upload
        };
        tokio::task::spawn_blocking(read).await.unwrap_or_default()
    }

    /// Adds one file of the form. A large archive is unpacked as it arrives.
    fn file(&mut self, opener: &Opener, name: &str, body: &mut dyn Read) -> io::Result<()> {
        let mut bytes = Vec::new();
        body.take(BEGINNING_BYTES as u64).read_to_end(&mut bytes)?;
        let most = if bytes.starts_with(ZIP_SIGNATURE) {
            WHOLE_ARCHIVE_MAX_BYTES
        } else {
            BEGINNING_BYTES
        };
        body.take((most - bytes.len()) as u64)
            .read_to_end(&mut bytes)?;
        if name.is_empty() && bytes.is_empty() {
            return Ok(());
        }

        let unpacked = if bytes.len() < most {
            self.unpack(
                name,
                opener.open(name, Cursor::new(&bytes), Some(bytes.len() as u64), 0),
            )
        } else {
            self.unpack(
                name,
                opener.open(name, ForwardOnly(bytes.chain(&mut *body)), None, 0),
            )
        };

        match unpacked {
            Ok(true) => {}
            Ok(false) => {
                body.take((KEPT_MAX_BYTES - self.kept_bytes) as u64)
                    .read_to_end(&mut bytes)?;
                self.add(
                    Member {
                        name: name.to_owned(),
                        content: Ok(bytes),
                        mail: None,
                    },
                    false,
                );
            }
            Err(why) => self.stopped.push((name.to_owned(), why)),
        }
        Ok(())
    }

    /// Adds the content of a file that is streamed, and returns whether it was one. A failed one
    /// adds nothing.
    fn unpack(
        &mut self,
        name: &str,
        inside: Result<Opened<impl Read + Seek>, Stopped>,
    ) -> Result<bool, Stopped> {
        match inside? {
            Opened::Plain(Some(LooksLike::Damaged)) => {
                self.add(Member::skipped(name.to_owned(), LooksLike::Damaged), false);
            }
            Opened::Plain(_) => return Ok(false),
            Opened::Condensed(bytes) => self.add(
                Member {
                    name: name.to_owned(),
                    content: Ok(bytes),
                    mail: None,
                },
                false,
            ),
            Opened::Mail(survey) => self.add_mail(name.to_owned(), survey),
            Opened::Archive(members) => {
                let before = (self.files.len(), self.mail.clone(), self.kept_bytes);
                for member in members {
                    let member = match member {
                        Ok(member) => member,
                        Err(why) => {
                            self.files.truncate(before.0);
                            (_, self.mail, self.kept_bytes) = before;
                            return Err(why);
                        }
                    };

                    // A truncated archive appears as a member with the archive's own name.
                    let is_packed = member.name != name;
                    self.add(member, is_packed);
                }
            }
        }
        Ok(true)
    }

    fn add_mail(&mut self, name: String, survey: Survey) {
        self.mail
            .get_or_insert((name, Survey::default()))
            .1
            .add(survey);
    }

    fn add(&mut self, member: Member, is_packed: bool) {
        let kept_bytes = self.kept_bytes + member.content.as_ref().map_or(0, Vec::len);
        match member.mail {
            Some(survey) => self.add_mail(member.name, survey),
            None if self.files.len() == FILES_MAX => {}
            None if kept_bytes > KEPT_MAX_BYTES => self
                .files
                .push((Member::skipped(member.name, LooksLike::TooLarge), is_packed)),
            None => {
                self.kept_bytes = kept_bytes;
                self.files.push((member, is_packed));
            }
        }
    }
}

/// A field of a form, for a thread that may block.
struct Arriving<'f> {
    field: Field<'f>,
    runtime: &'f Handle,
    piece: Bytes,
}

impl Read for Arriving<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.piece.is_empty() {
            let Some(piece) = self
                .runtime
                .block_on(self.field.chunk())
                .map_err(io::Error::other)?
            else {
                return Ok(0);
            };
            self.piece = piece;
        }
        self.piece
            .split_to(buffer.len().min(self.piece.len()))
            .as_ref()
            .read(buffer)
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use zip::{ZipWriter, write::SimpleFileOptions};

    use super::*;

    const MAIL: &[u8] = b"From x\nFrom: info@shop.example\n\nHello\n";

    /// Its child process is this program, which then runs the first test up to here.
    fn opener() -> Opener {
        use allod_formats::import::{mail::HEADERS_JOB, opening::OPEN_JOB};
        let test = "server::upload::tests::an_archive_is_read_the_same_whole_and_as_it_arrives";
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

    fn whole(bytes: &[u8]) -> Upload {
        let mut upload = Upload::default();
        upload.file(&opener(), "file", &mut &bytes[..]).unwrap();
        upload
    }

    fn streamed(bytes: &[u8]) -> Upload {
        let mut upload = Upload::default();
        let unpacked = upload.unpack("file", opener().open("file", ForwardOnly(bytes), None, 0));
        upload
            .stopped
            .extend(unpacked.err().map(|why| ("file".to_owned(), why)));
        upload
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
            for mut upload in [whole(&bytes), streamed(&bytes)] {
                assert_eq!(
                    upload.mail.take().unwrap().1.senders["shop.example"].mails,
                    3
                );
                assert_eq!(
                    contents(upload),
                    [Err(LooksLike::Picture), Ok(b"a;b\n1;2\n".to_vec())]
                );
            }
            assert_eq!(
                contents(streamed(&bytes[..120])).last(),
                Some(&Err(LooksLike::Damaged))
            );
        }
    }

    #[test]
    fn a_long_table_is_kept_whole_and_long_mail_is_counted_to_its_end() {
        let table: Vec<u8> = (0..100_000)
            .flat_map(|row| format!("{row};x\n").into_bytes())
            .collect();
        assert!(contents(whole(&table)) == [Ok(table)]);
        assert_eq!(whole(&MAIL.repeat(20_000)).mail.unwrap().1.mails, 20_000);
    }

    #[test]
    fn a_bomb_that_begins_like_mail_is_not_read_to_its_end() {
        let bytes = archive(&[&[MAIL, &vec![b'x'; 24 << 20]].concat()], false);
        assert!(whole(&bytes).mail.is_none() && streamed(&bytes).mail.is_none());
    }

    #[test]
    fn an_archive_of_many_small_bombs_is_given_up_and_leaves_nothing() {
        let table = [b"1;1\n".repeat(20_000), vec![b'x'; 8 << 20]].concat();
        let bytes = archive(&[&[MAIL][..], &[&table[..]; 10]].concat(), false);
        let upload = streamed(&bytes);
        assert_eq!(
            upload.stopped,
            [("file".to_owned(), Stopped::Output)],
            "{} bytes",
            bytes.len()
        );
        assert!(upload.files.is_empty() && upload.mail.is_none());
    }
}
