//! Runs [`read`](super::read) in the sandbox, which is the only way in which the node calls it.
//!
//! The child sends the outcome as JSON, without the records. Then each record follows as one frame without its fields,
//! and one frame for each field. Nothing is returned before the stream has ended, so a failed file imports nothing.

use std::io::{self, Cursor, Read, Seek};

use allod_platform::sandbox::{Job, Parent, Stopped, Stream};
use allod_protocol::model::{
    codec::Coded,
    limits::FIELDS_PER_RECORD_MAX,
    path::{FieldName, RecordPath},
    value::Value,
};
use serde::{Deserialize, Serialize};

use super::{
    Hints, Identity, ImportError, ImportItem, Imported, OwnedHints,
    budget::Budget,
    limits::{FILE_MAX_BYTES, LABEL_MAX_BYTES, OUTCOME_MAX_BYTES, READING, RECORDS_MAX},
};

/// The sandbox job that reads a file into records.
pub static RECORDS: Job = Job::new("records", READING, work);

/// A record, and how many fields follow.
#[derive(Serialize, Deserialize)]
struct Head {
    record: RecordPath,
    given: Option<String>,
    likely: Vec<String>,
    about: Option<String>,
    fields: u32,
}

impl Coded for Head {}

#[derive(Serialize, Deserialize)]
struct Field(FieldName, Value);

impl Coded for Field {}

/// Reads a file in a child of its own. This blocks.
pub fn read(bytes: &[u8], hints: Hints<'_>) -> Result<Imported, ImportError> {
    if bytes.len() > FILE_MAX_BYTES {
        return Err(ImportError::TooLarge { bytes: bytes.len() });
    }
    let stream = RECORDS.run(&hints, Cursor::new(bytes), Some(bytes.len() as u64));
    let outcome = stream.and_then(|stream| receive(stream, bytes.len()));
    outcome.unwrap_or_else(|why| Err(ImportError::Stopped { file: hints.name.to_owned(), why }))
}

fn work(parent: &Parent) -> io::Result<()> {
    let hints: OwnedHints = parent.order()?;
    send(super::read(&parent.whole_file()?, hints.as_hints()), &mut |frame| parent.send(frame))
}

/// Turns an outcome into frames.
pub fn send(outcome: Result<Imported, ImportError>, frame: &mut dyn FnMut(&[u8]) -> io::Result<()>) -> io::Result<()> {
    frame(&serde_json::to_vec(&outcome)?)?;
    for ImportItem { record, fields, identity, about } in outcome.map(|read| read.records).unwrap_or_default() {
        let Identity { given, likely } = identity;
        frame(&Head { record, given, likely, about, fields: fields.len() as u32 }.encode())?;
        fields.into_iter().try_for_each(|(name, value)| frame(&Field(name, value).encode()))?;
    }
    Ok(())
}

/// Reads and validates a child's result for a file of this size.
pub fn receive(
    mut stream: Stream<impl Read + Seek>,
    file_bytes: usize,
) -> Result<Result<Imported, ImportError>, Stopped> {
    let mut imported = match stream.json::<Result<Imported, ImportError>>(OUTCOME_MAX_BYTES)? {
        Ok(imported) => imported,
        // A reader can only exceed its budget. Accepting another cause would let it choose whether the file is retried.
        Err(ImportError::Stopped { .. }) => return Err(Stopped::Output),
        Err(error) => return stream.end().map(|()| Err(error)),
    };
    let mut budget = Budget::of(file_bytes);
    while let Some(head) = stream.frame(Head::MAX_BYTES)? {
        let Head { record, given, likely, about, fields: count } = Head::decode(&head).map_err(|_| Stopped::Crashed)?;
        if !(1..=FIELDS_PER_RECORD_MAX).contains(&(count as usize)) {
            return Err(Stopped::Crashed);
        }
        let mut fields = Vec::with_capacity(count as usize);
        for _ in 0..count {
            let Field(name, value) = Field::decode(&stream.bytes(Field::MAX_BYTES)?).map_err(|_| Stopped::Crashed)?;
            let value = value.checked().map_err(|_| Stopped::Crashed)?;
            if !budget.takes_value(&value) {
                return Err(Stopped::Output);
            }
            fields.push((name, value));
        }
        let item = ImportItem { record, fields, identity: Identity { given, likely }, about };
        if !budget.takes_record(&item) || imported.records.len() == RECORDS_MAX {
            return Err(Stopped::Output);
        }
        imported.records.push(item);
    }
    // The shape is written to a file of the home.
    let is_sound = !imported.records.is_empty() && imported.shape.iter().all(|shape| shape.len() <= LABEL_MAX_BYTES);
    if is_sound { Ok(Ok(imported)) } else { Err(Stopped::Crashed) }
}

#[cfg(test)]
mod tests {
    use allod_platform::sandbox::sent;
    use allod_protocol::model::value::Scalar;

    use super::*;
    use crate::import;

    const TABLE: &[u8] = b"Date;Label;Amount\n2024-01-15;Rent;-26,99\n2024-01-16;Bread;-2,10\nTotal;;-29,09\n";
    const EVENT: &[u8] = b"BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Tea\n\
                           DTSTART;TZID=Europe/Paris:20240715T100000\nEND:VEVENT\nEND:VCALENDAR\n";

    fn hints() -> Hints<'static> {
        Hints::of("file", None, None)
    }

    /// What the node returns for a valid outcome that is followed by these frames.
    fn received(frames: &[&[u8]]) -> Result<usize, Stopped> {
        let outcome = serde_json::to_vec(&import::read(TABLE, hints())).unwrap();
        let stream = RECORDS.replay(&sent(&[&[&outcome[..]], frames].concat()), TABLE);
        Ok(receive(stream, TABLE.len())?.unwrap().records.len())
    }

    fn head(fields: u32) -> Vec<u8> {
        Head { record: "note/a".parse().unwrap(), given: None, likely: Vec::new(), about: None, fields }.encode()
    }

    fn field(value: Value) -> Vec<u8> {
        Field(FieldName::parse("text").unwrap(), value).encode()
    }

    #[test]
    fn a_child_reads_what_the_reader_itself_reads() {
        const NAME: &str = "import::confined::tests::a_child_reads_what_the_reader_itself_reads";
        allod_platform::sandbox::start_children_as_test(NAME, &[&RECORDS]);
        for bytes in [TABLE, EVENT, b"%PDF", b"[{\"a\":", b"Date;Label;Amount\n03/04/2024;Rent;-1,50\n"] {
            assert_eq!(read(bytes, hints()), import::read(bytes, hints()));
        }
        let event = read(EVENT, hints()).unwrap();
        assert!(import::text_of(&event.records[0].fields, "from").unwrap().starts_with("2024-07-15T08:00"));
    }

    #[test]
    fn records_that_no_reader_makes_are_refused() {
        let (one, text) = (head(1), field(Value::text("x")));
        assert_eq!(received(&[&one, &text]), Ok(1));
        let mut bad_name = text.clone();
        bad_name[3] = b'/';
        let unsorted = ["b", "a"].map(|name| (name.to_owned(), Scalar::Boolean(true))).to_vec();
        let lies: [&[&[u8]]; 8] = [
            &[],
            &[&one],
            &[&head(0)],
            &[&head(u32::MAX), &text],
            &[&one, &text, &text],
            &[&one, &bad_name],
            &[&one, &field(Value::Map(unsorted))],
            &[&one, &field(Value::text("x".repeat(300_000)))],
        ];
        for (number, frames) in lies.into_iter().enumerate() {
            assert_eq!(received(frames), Err(Stopped::Crashed), "lie {number}");
        }
    }

    #[test]
    fn few_bytes_that_would_fill_the_memory_are_refused() {
        let record = [head(1), field(Value::List(vec![Scalar::Boolean(true); 1_024]))];
        let frames: Vec<&[u8]> = record.iter().map(Vec::as_slice).cycle().take(2 * 2_100).collect();
        assert_eq!(received(&frames), Err(Stopped::Output));
    }

    #[test]
    fn a_child_cannot_have_its_file_tried_again() {
        let lie = Err::<Imported, _>(ImportError::Stopped { file: String::new(), why: Stopped::NotStarted });
        let stream = RECORDS.replay(&sent(&[&serde_json::to_vec(&lie).unwrap()]), TABLE);
        assert_eq!(receive(stream, TABLE.len()), Err(Stopped::Output));
    }
}
