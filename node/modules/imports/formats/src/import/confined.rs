//! Runs [`read`](super::read) in the sandbox, which is the only way in which the node calls it.
//!
//! The child sends the outcome as JSON, without the records. Then their shared words follow as one
//! frame, and each encoded record as another. Nothing is returned before the stream has ended, so a
//! failed file imports nothing.

use std::io::{self, Cursor, Read, Seek};

use allod_api::{
    file_format::{Format, is_pdf},
    table::TableMap,
};
use allod_platform::{
    process::give_back_memory,
    sandbox::{Job, Parent, Stopped, Stream},
};
use allod_protocol::model::path::Kind;
use serde::Deserialize;

use super::{
    EncodedImport, Hints, ImportError, Records, TableMaps,
    budget::Budget,
    document,
    limits::{
        FILE_MAX_BYTES, LABEL_MAX_BYTES, OUTCOME_MAX_BYTES, READER_LIMITS, WORD_MAX_BYTES,
        WORDS_MAX,
    },
};

/// The most bytes of one record's frame. No record is larger than the largest file.
const RECORD_MAX_BYTES: usize = FILE_MAX_BYTES;

/// The sandbox job that reads a file into records.
pub static RECORDS: Job = Job::new("records", READER_LIMITS, run_in_child);

/// Reads a file in a child of its own. This blocks. The bytes are dropped as soon as the child has
/// them.
///
/// # Errors
/// As [`super::read`], and [`ImportError::Stopped`] if the child can't start, crashes or exceeds a
/// limit.
pub fn read(bytes: impl AsRef<[u8]>, hints: Hints<'_>) -> Result<EncodedImport, ImportError> {
    let size_bytes = bytes.as_ref().len();
    if size_bytes > FILE_MAX_BYTES {
        return Err(ImportError::TooLarge { bytes: size_bytes });
    }

    // A PDF gets the narrower limits of its own job, and is kept even if it kills that child.
    if hints.about.is_none()
        && hints.format.is_none_or(Format::is_document)
        && is_pdf(bytes.as_ref())
    {
        return document::import_confined(bytes.as_ref(), &hints);
    }

    // The child can't look up the system's zone.
    let zone = jiff::tz::TimeZone::system();
    let hints = Hints {
        zone: hints.zone.or(zone.iana_name()),
        ..hints
    };
    let stream = RECORDS.run(
        &hints,
        ReadOnce(Some(Cursor::new(bytes))),
        Some(size_bytes as u64),
    );
    let outcome = stream.and_then(|stream| receive(stream, size_bytes));

    outcome.unwrap_or_else(|cause| {
        Err(ImportError::Stopped {
            file: hints.name.to_owned(),
            why: cause,
        })
    })
}

/// Bytes that are dropped when their end has been read. From then on they read as empty.
struct ReadOnce<B>(Option<Cursor<B>>);

impl<B: AsRef<[u8]>> Read for ReadOnce<B> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.0.as_mut().map_or(Ok(0), |bytes| bytes.read(buffer))?;
        self.0.take_if(|bytes| {
            count > 0 && bytes.position() >= bytes.get_ref().as_ref().len() as u64
        });
        Ok(count)
    }
}

impl<B: AsRef<[u8]>> Seek for ReadOnce<B> {
    fn seek(&mut self, to: io::SeekFrom) -> io::Result<u64> {
        self.0.as_mut().map_or(Ok(0), |bytes| bytes.seek(to))
    }
}

/// [`Hints`] as they are deserialised. The two have the same fields.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
struct OwnedHints {
    name: String,
    format: Option<Format>,
    kind: Option<Kind>,
    map: Option<TableMap>,
    maps: Option<TableMaps>,
    about: Option<String>,
    zone: Option<String>,
}

impl OwnedHints {
    /// The hints that readers take.
    fn as_hints(&self) -> Hints<'_> {
        Hints {
            name: &self.name,
            format: self.format,
            kind: self.kind.as_ref(),
            map: self.map.as_ref(),
            maps: self.maps.as_ref(),
            about: self.about.as_deref(),
            zone: self.zone.as_deref(),
        }
    }
}

/// The main function of the sandboxed child. It reads the hints and the file from the parent,
/// parses the file, and sends the outcome back.
fn run_in_child(parent: &Parent) -> io::Result<()> {
    let hints: OwnedHints = parent.parameters()?;
    let outcome = super::read_encoded(&parent.read_whole_file()?, hints.as_hints());
    // The node is about to hold the records too.
    give_back_memory();
    send(outcome, &mut |frame| parent.send(frame))
}

/// Encodes a reader's outcome as frames, and passes each to `send_frame`.
///
/// # Errors
/// The first error of `send_frame`.
pub fn send(
    outcome: Result<EncodedImport, ImportError>,
    send_frame: &mut dyn FnMut(&[u8]) -> io::Result<()>,
) -> io::Result<()> {
    send_frame(&serde_json::to_vec(&outcome)?)?;
    outcome.map_or(Ok(()), |read| read.records.send_frames(send_frame))
}

/// Reads and validates a child's result for a file of `file_bytes` bytes. The inner result is the
/// reader's own.
///
/// # Errors
/// [`Stopped`] if the child's output is malformed or exceeds the file's budget.
pub fn receive(
    mut stream: Stream<impl Read + Seek>,
    file_bytes: usize,
) -> Result<Result<EncodedImport, ImportError>, Stopped> {
    let mut imported =
        match stream.require_json::<Result<EncodedImport, ImportError>>(OUTCOME_MAX_BYTES)? {
            Ok(imported) => imported,
            // A reader can only exceed its budget. Accepting another cause would let it choose
            // whether the file is retried.
            Err(ImportError::Stopped { .. }) => return Err(Stopped::Output),
            Err(error) => return stream.require_end().map(|()| Err(error)),
        };

    let mut budget = Budget::for_file(file_bytes);
    imported.records =
        Records::from_dictionary_frame(&stream.require_frame(WORDS_MAX * (1 + WORD_MAX_BYTES))?)?;
    while let Some(record) = stream.next_frame(RECORD_MAX_BYTES)? {
        imported.records.push_checked(&record, &mut budget)?;
    }

    // The shape is written to a file of the home.
    let is_valid = !imported.records.is_empty()
        && imported
            .shape
            .iter()
            .all(|shape| shape.len() <= LABEL_MAX_BYTES);
    if is_valid {
        Ok(Ok(imported))
    } else {
        Err(Stopped::Crashed)
    }
}

#[cfg(test)]
mod tests {
    use allod_platform::sandbox::encode_frames;
    use allod_protocol::model::{
        path::FieldName,
        value::{Scalar, Value},
    };

    use super::*;
    use crate::import::{self, ImportItem, limits::NATURAL_KEYS_MAX};

    const TABLE: &[u8] =
        b"Date;Label;Amount\n2024-01-15;Rent;-26,99\n2024-01-16;Bread;-2,10\nTotal;;-29,09\n";
    const EVENT: &[u8] = b"BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Tea\n\
                           DTSTART;TZID=Europe/Paris:20240715T100000\nEND:VEVENT\nEND:VCALENDAR\n";

    fn hints() -> Hints<'static> {
        Hints::new("file", None, None)
    }

    /// What the node returns for a valid outcome that is followed by these frames.
    fn received(frames: &[&[u8]]) -> Result<usize, Stopped> {
        let outcome = serde_json::to_vec(&import::read(TABLE, hints())).unwrap();
        let stream = RECORDS.replay(&encode_frames(&[&[&outcome[..]], frames].concat()), TABLE);
        Ok(receive(stream, TABLE.len())?.unwrap().records.len())
    }

    /// The frame of the words, and that of a record with these values.
    fn frames(values: Vec<Value>, likely: usize) -> [Vec<u8>; 2] {
        let fields = values
            .into_iter()
            .map(|value| (FieldName::parse("text").unwrap(), value));
        let mut item = ImportItem::new("note/a".parse().unwrap(), fields.collect());
        item.identity.natural_keys = vec![String::new(); likely];
        let mut frames = Vec::new();
        let mut keep = |frame: &[u8]| {
            frames.push(frame.to_vec());
            Ok::<_, ()>(())
        };
        Records::from_iter([item]).send_frames(&mut keep).unwrap();
        frames.try_into().unwrap()
    }

    #[test]
    fn a_child_reads_what_the_reader_itself_reads() {
        const NAME: &str = "import::confined::tests::a_child_reads_what_the_reader_itself_reads";
        allod_platform::sandbox::start_children_as_test(NAME, &[&RECORDS, &document::DOCUMENT_JOB]);
        for bytes in [
            TABLE,
            EVENT,
            b"%PDF",
            b"[{\"a\":",
            b"Date;Label;Amount\n03/04/2024;Rent;-1,50\n",
        ] {
            assert_eq!(read(bytes, hints()), import::read_encoded(bytes, hints()));
        }

        let event = read(EVENT, hints()).unwrap();
        assert!(
            import::field_text(&event.records.get(0).fields, "from")
                .unwrap()
                .starts_with("2024-07-15T08:00")
        );
    }

    #[test]
    fn records_that_no_reader_makes_are_refused() {
        let x = || Value::text("x");
        let [words, one] = frames(vec![x()], 0);
        assert_eq!(received(&[&words, &one]), Ok(1));

        let record = |values, likely| frames(values, likely)[1].clone();
        let unsorted = ["b", "a"]
            .map(|name| (name.to_owned(), Scalar::Boolean(true)))
            .to_vec();
        let lies: [&[&[u8]]; 12] = [
            &[],
            &[&words],
            &[&words, &one[..one.len() - 1]],
            &[&words, &[&one[..], &one].concat()],
            &[b"\x04note", &one],
            &[b"\x04note\x04te/t", &one],
            &[b"\x04note\x04note\x04text", &one],
            &[&words, &record(Vec::new(), 0)],
            &[&words, &record(vec![x(); 513], 0)],
            &[&words, &record(vec![x()], NATURAL_KEYS_MAX + 1)],
            &[&words, &record(vec![Value::Map(unsorted)], 0)],
            &[&words, &record(vec![Value::text("x".repeat(300_000))], 0)],
        ];

        for (number, frames) in lies.into_iter().enumerate() {
            assert_eq!(received(frames), Err(Stopped::Crashed), "lie {number}");
        }
    }

    #[test]
    fn few_bytes_that_would_fill_the_memory_are_refused() {
        let [words, record] = frames(vec![Value::List(vec![Scalar::Boolean(true); 1_024])], 0);
        let frames = [vec![&words[..]], vec![&record[..]; 2_100]].concat();
        assert_eq!(received(&frames), Err(Stopped::Output));
    }

    #[test]
    fn a_child_cannot_have_its_file_tried_again() {
        let lie = Err::<EncodedImport, _>(ImportError::Stopped {
            file: String::new(),
            why: Stopped::NotStarted,
        });
        let stream = RECORDS.replay(&encode_frames(&[&serde_json::to_vec(&lie).unwrap()]), TABLE);
        assert_eq!(receive(stream, TABLE.len()), Err(Stopped::Output));
    }
}
