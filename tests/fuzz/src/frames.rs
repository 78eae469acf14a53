//! A fuzz target for the frames that a compromised reader process could send to the node.

use allod_formats::import::{
    confined::{self, RECORDS},
    document::{self, DOCUMENT_JOB, DocumentFile},
    mail::{HEADERS_JOB, HeaderReader},
    opening::{self, OPEN_JOB, Opened},
};
use allod_protocol::model::limits::FIELDS_PER_RECORD_MAX;
use allod_runtime::failure::Failure;

/// The file of which the child may ask for parts.
const FILE: &[u8] = b"Date;Label;Amount\n2024-01-15;Rent;-26,99\n";

/// The streams about records, a document, an archive or mail. Whatever the node accepts keeps the
/// limits of records.
pub fn frames(bytes: &[u8]) {
    match confined::receive(RECORDS.replay(bytes, FILE), FILE.len()) {
        Ok(Ok(read)) => {
            for record in read.records.iter() {
                assert!((1..=FIELDS_PER_RECORD_MAX).contains(&record.fields.len()));
                assert_eq!(
                    record.record.to_string().parse().as_ref(),
                    Ok(&record.record)
                );
                assert!(
                    record
                        .fields
                        .iter()
                        .all(|(_, value)| value.clone().validated().is_ok())
                );
            }

            let mut again = Vec::new();
            let mut frame = |frame: &[u8]| {
                again.extend([b"D", &(frame.len() as u32).to_le_bytes()[..], frame].concat());
                Ok(())
            };
            confined::send(Ok(read.clone()), &mut frame).expect("nothing fails in memory");
            again.extend(b"E\0\0\0\0");
            assert_eq!(
                confined::receive(RECORDS.replay(&again, FILE), FILE.len()),
                Ok(Ok(read))
            );
        }
        Ok(Err(error)) => drop(Failure::from(error)),
        Err(_) => {}
    }

    if let Ok(heads) = HeaderReader::receive(HEADERS_JOB.replay(bytes, FILE), 1) {
        assert!(heads.len() == 1 && !heads[0].subject.contains(char::is_control));
    }

    if let Ok(Some((format, reading))) = document::receive(DOCUMENT_JOB.replay(bytes, FILE)) {
        let document = DocumentFile {
            original: document::fingerprint(FILE),
            size_bytes: 1,
            file_name: String::new(),
            format,
            content: reading,
        };
        assert!(
            document
                .fields()
                .into_iter()
                .all(|(_, value)| value.validated().is_ok())
        );
    }

    if let Ok(Opened::Archive(members)) = opening::receive(OPEN_JOB.replay(bytes, FILE)) {
        let kept: usize = members
            .flatten()
            .map(|member| member.content.map_or(0, |content| content.len()))
            .sum();
        assert!(
            kept <= bytes.len(),
            "the node made more of the frames than they hold"
        );
    }
}
