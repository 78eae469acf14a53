//! The files of a form, read as they arrive. Mail and large archives pass through and are never whole in memory or on disk.

use std::io::{self, BufRead, BufReader, Read};

use axum::{
    body::{Body, BodyDataStream, Bytes},
    extract::{FromRequest, Multipart, Request, multipart::Field},
};
use flate2::{CrcReader, bufread::DeflateDecoder};
use futures::{StreamExt, stream};
use tokio::runtime::Handle;

use crate::import::{
    Archive, LooksLike, Member, UnpackBudget,
    mail::{self, Survey},
};

/// All that is kept of the files of one form. Bytes.
const KEPT_MAX_BYTES: usize = 512 * 1024 * 1024;
/// An archive up to this size is kept and read by its table of contents, which works for every ZIP file. Bytes.
const WHOLE_ARCHIVE_MAX_BYTES: usize = 32 * 1024 * 1024;
/// The beginning by which mail is recognised. Bytes.
const BEGINNING_BYTES: usize = 64 * 1024;
/// Files of one form, those inside large archives included. Count.
const FILES_MAX: usize = 1_000_000;
const ZIP_ENTRY: &[u8] = b"PK\x03\x04";

/// What a form with files sent.
#[derive(Default)]
pub struct Upload {
    /// All but mail, each with whether it came inside an archive.
    pub files: Vec<(Member, bool)>,
    /// All mail together, under the name of its first file.
    pub mail: Option<(String, Survey)>,
    pub kind: String,
    kept_bytes: usize,
}

impl Upload {
    pub async fn read(request: Request) -> Self {
        // The form's parser buffers for as long as the connection has more, so it is stopped after each piece.
        // It also refuses a form whose only piece comes together with its end, so the pause comes before the end too.
        let paced = |mut pieces: BodyDataStream| async move {
            tokio::task::yield_now().await;
            Some((pieces.next().await?, pieces))
        };
        let request = request.map(|body| Body::from_stream(stream::unfold(body.into_data_stream(), paced).fuse()));
        let Ok(mut form) = Multipart::from_request(request, &()).await else { return Self::default() };
        let runtime = Handle::current();
        let read = move || {
            let mut upload = Self::default();
            while let Ok(Some(field)) = runtime.block_on(form.next_field()) {
                let (is_kind, name) = (field.name() == Some("kind"), field.file_name().unwrap_or_default().to_owned());
                let mut body = Arriving { field, runtime: &runtime, piece: Bytes::new() };
                if is_kind {
                    upload.kind = io::read_to_string(body.take(256)).unwrap_or_default();
                } else if upload.file(&name, &mut body).is_err() {
                    upload.add(Member::left_out(name, LooksLike::Damaged), false);
                }
            }
            upload
        };
        tokio::task::spawn_blocking(read).await.unwrap_or_default()
    }

    fn file(&mut self, name: &str, body: &mut dyn Read) -> io::Result<()> {
        let mut bytes = Vec::new();
        body.take(BEGINNING_BYTES as u64).read_to_end(&mut bytes)?;
        if mail::recognises(&bytes) {
            self.add_mail(name.to_owned(), Survey::read(&mut bytes.chain(body))?);
            return Ok(());
        }
        let is_zip = bytes.starts_with(ZIP_ENTRY) && memchr::memmem::find(&bytes, b"[Content_Types].xml").is_none();
        let most = if is_zip { WHOLE_ARCHIVE_MAX_BYTES } else { KEPT_MAX_BYTES - self.kept_bytes };
        body.take(most as u64).read_to_end(&mut bytes)?;
        if is_zip && bytes.len() > most {
            return self.stream_archive(&mut BufReader::with_capacity(BEGINNING_BYTES, bytes.chain(body)));
        }
        if let Some(archive) = Archive::open(io::Cursor::new(&bytes), bytes.len() as u64) {
            archive.for_each(|member| self.add(member, true));
        } else if !(name.is_empty() && bytes.is_empty()) {
            self.add(Member { name: name.to_owned(), content: Ok(bytes), mail: None }, false);
        }
        Ok(())
    }

    fn add_mail(&mut self, name: String, survey: Survey) {
        self.mail.get_or_insert((name, Survey::default())).1.add(survey);
    }

    fn add(&mut self, member: Member, is_packed: bool) {
        let kept_bytes = self.kept_bytes + member.content.as_ref().map_or(0, Vec::len);
        match member.mail {
            Some(survey) => self.add_mail(member.name, survey),
            None if self.files.len() == FILES_MAX => {}
            None if kept_bytes > KEPT_MAX_BYTES => {
                self.files.push((Member::left_out(member.name, LooksLike::TooLarge), is_packed))
            }
            None => {
                self.kept_bytes = kept_bytes;
                self.files.push((member, is_packed));
            }
        }
    }

    /// Reads a ZIP file from front to back by its local headers (APPNOTE 4.3.7). Takeout writes each size after its data, where
    /// only the end of the deflate stream says where an entry ends.
    fn stream_archive(&mut self, zip: &mut dyn BufRead) -> io::Result<()> {
        const SIZES_FOLLOW: u64 = 1 << 3;
        const DEFLATE: u64 = 8;
        let mut signature = take(zip, 4)?;
        while signature == ZIP_ENTRY {
            let header = take(zip, 26)?;
            let [flags, method, mut crc, stored_bytes, name_bytes, extra_bytes] =
                [2..4, 4..6, 10..14, 14..18, 22..24, 24..26].map(|range| number(&header[range]));
            let name = String::from_utf8_lossy(&take(zip, name_bytes)?).chars().take(256).collect();
            take(zip, extra_bytes)?;
            let mut entry: CrcReader<Box<dyn Read + '_>> = CrcReader::new(match method {
                DEFLATE => Box::new(Inflating(DeflateDecoder::new(&mut *zip))),
                _ => Box::new(zip.take(stored_bytes)),
            });
            let member = UnpackBudget::of(u64::MAX).unpack(&mut entry, name, 0);
            io::copy(&mut entry, &mut io::sink())?;
            let sum = entry.crc().sum();
            drop(entry);
            if flags & SIZES_FOLLOW != 0 {
                let first = take(zip, 4)?;
                crc = number(&if first == b"PK\x07\x08" { take(zip, 4)? } else { first });
                take(zip, 8)?;
            }
            if crc != u64::from(sum) {
                return Err(io::ErrorKind::InvalidData.into());
            }
            signature = take(zip, 4)?;
            // The sizes were those of ZIP64, which are twice as long.
            if flags & SIZES_FOLLOW != 0 && signature != ZIP_ENTRY && signature != b"PK\x01\x02" {
                signature = take(zip, 8)?.split_off(4);
            }
            if !member.name.ends_with('/') && !member.name.starts_with("__MACOSX/") {
                self.add(member, true);
            }
        }
        if signature == b"PK\x01\x02" { Ok(()) } else { Err(io::ErrorKind::InvalidData.into()) }
    }
}

fn take(file: &mut dyn BufRead, count: u64) -> io::Result<Vec<u8>> {
    let mut bytes = vec![0; count as usize];
    file.read_exact(&mut bytes).map(|()| bytes)
}

fn number(little_endian: &[u8]) -> u64 {
    little_endian.iter().rev().fold(0, |number, byte| number << 8 | u64::from(*byte))
}

/// A deflate stream that fails once it has unpacked to far more than an export does.
struct Inflating<R>(DeflateDecoder<R>);

impl<R: BufRead> Read for Inflating<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if !UnpackBudget::of(self.0.total_in() + BEGINNING_BYTES as u64).allows(self.0.total_out()) {
            return Err(io::ErrorKind::FileTooLarge.into());
        }
        self.0.read(buffer)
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
            let Some(piece) = self.runtime.block_on(self.field.chunk()).map_err(io::Error::other)? else {
                return Ok(0);
            };
            self.piece = piece;
        }
        self.piece.split_to(buffer.len().min(self.piece.len())).as_ref().read(buffer)
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use zip::{ZipWriter, write::SimpleFileOptions};

    use super::*;

    const MAIL: &[u8] = b"From x\nFrom: info@shop.example\n\nHello\n";

    fn archive(files: &[&[u8]], is_zip64: bool) -> Vec<u8> {
        let mut bytes = Vec::new();
        let mut zip = ZipWriter::new_stream(&mut bytes);
        for (name, file) in files.iter().enumerate() {
            zip.start_file(name.to_string(), SimpleFileOptions::default().large_file(is_zip64)).unwrap();
            zip.write_all(file).unwrap();
        }
        zip.finish().unwrap();
        bytes
    }

    #[test]
    fn an_archive_is_read_the_same_whole_and_as_it_arrives() {
        for is_zip64 in [false, true] {
            let bytes = archive(&[b"%PDF", &MAIL.repeat(3), b"a;b\n1;2\n"], is_zip64);
            let (mut whole, mut streamed) = (Upload::default(), Upload::default());
            whole.file("takeout.zip", &mut &bytes[..]).unwrap();
            streamed.stream_archive(&mut &bytes[..]).unwrap();
            for upload in [whole, streamed] {
                assert_eq!(upload.mail.unwrap().1.senders["shop.example"].mails, 3);
                let files: Vec<_> = upload.files.into_iter().map(|(file, _)| file.content).collect();
                assert_eq!(files, [Err(LooksLike::Pdf), Ok(b"a;b\n1;2\n".to_vec())]);
            }
            assert!(Upload::default().stream_archive(&mut &bytes[..120]).is_err());
        }
    }

    #[test]
    fn a_bomb_that_begins_like_mail_is_not_read_to_its_end() {
        let (bytes, mut upload) = (archive(&[&[MAIL, &vec![b'x'; 24 << 20]].concat()], false), Upload::default());
        assert!(upload.stream_archive(&mut &bytes[..]).is_err());
        upload.file("bomb.zip", &mut &bytes[..]).unwrap();
        assert!(upload.mail.is_none());
    }
}
