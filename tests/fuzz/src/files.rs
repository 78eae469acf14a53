//! Fuzz targets for imported files, JSON on the control socket, and an assistant's input.

use std::io::Cursor;

use allod_api::file_format::Format;
use allod_client::Client;
use allod_finance::{offer, payee};
use allod_formats::{
    import::{
        self, Archive, Hints, Records, health,
        mail::{HeaderSummary, Provider, ResultsHeader, mbox},
    },
    reply,
};
use allod_messages::{Lang, Message, Messages};
use allod_protocol::model::{
    codec::Coded,
    path::Kind,
    time::Timestamp,
    value::{Type, Value},
};
use allod_runtime::failure::Failure;
use allod_text::json;
use strum::IntoEnumIterator;
use tokio::io::AsyncReadExt;

/// Reads it twice: the same bytes give the same records, each within the limits of records.
fn imported(bytes: &[u8], format: Option<Format>, name: &str, kind: &str) {
    let kind = Kind::parse(kind).expect("a kind");
    let hints = Hints::new(name, format, Some(&kind));
    let once = import::read(bytes, hints);
    assert_eq!(
        once,
        import::read(bytes, hints),
        "an import depends on more than the file"
    );

    match once {
        Ok(read) => {
            for record in &read.records {
                assert!(!record.fields.is_empty());
                for (_, value) in &record.fields {
                    assert_eq!(Value::decode(&value.encode()).as_ref(), Ok(value));
                }
            }
        }
        Err(error) => is_explained(&error.into()),
    }
}

fn is_explained(failure: &Failure) {
    for lang in Lang::iter() {
        let (what, attempt) =
            Messages::of(lang).two_lines(Message::new(failure.id, failure.facts.clone().into()));
        assert!(
            what.ends_with('.') && what.len() > failure.id.len() && !attempt.is_empty(),
            "{lang:?} {what}"
        );
    }
}

/// An offer's file: what is read is written and read again as the same offer.
pub fn offer_file(bytes: &[u8]) {
    let now = Timestamp::from_millis(1_798_000_000_000);
    let defaults = offer::Defaults::default();
    match offer::read(bytes, now, &defaults) {
        Ok(read) => assert_eq!(
            offer::from_value(&offer::write(&read), now, &defaults),
            Ok(read)
        ),
        Err(error) => is_explained(&error.into()),
    }
}

/// A bank's counterparty and description, on a line each. A payee's name is short and has no
/// control characters.
pub fn label(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let (counterparty, description) = text.split_once('\n').unwrap_or(("", &text));
    if let Some(found) = payee::from_label(counterparty, description) {
        assert!(
            !found.name.is_empty()
                && found.name.len() <= 400
                && !found.name.contains(char::is_control)
        );
    }
}

/// A recovery sheet. It names only a few relays, whatever its size.
pub fn sheet(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    let sheet = allod_runtime::recovery_sheet::RecoverySheet::parse(&text);
    assert!(sheet.relays.len() <= 6 && sheet.words.len() <= text.len());
}

/// Contacts.
pub fn vcard(bytes: &[u8]) {
    imported(bytes, Some(Format::VCard), "all.vcf", "contact");
}

/// Tables.
pub fn csv(bytes: &[u8]) {
    imported(bytes, Some(Format::Csv), "bank.csv", "transaction");
}

/// Objects, our own export, and whatever the format turns out to be.
pub fn json(bytes: &[u8]) {
    imported(bytes, Some(Format::Json), "things.json", "document");
    if !bytes.windows(4).any(|four| four == b"%PDF") {
        imported(bytes, None, "something", "consumption");
    }
}

/// Invoices in XML, signed or not, and the text or a code of a PDF. The PDF parser itself is known
/// to fail, which is why it runs in a sandbox.
pub fn document(bytes: &[u8]) {
    if !bytes.windows(4).any(|four| four == b"%PDF") {
        imported(bytes, Some(Format::Cii), "bill.xml", "document");
        imported(bytes, None, "bill.xml.p7m", "document");
    }
    let guess = import::document::guess(&String::from_utf8_lossy(bytes));
    assert!(!guess.is_exact, "a guess passes for exact");

    // The node itself runs these on a stored text and on a subject.
    let text = String::from_utf8_lossy(bytes);
    let details = import::document::Details::guess(&text, text.split_whitespace().next());
    import::document::guess("Invoice\nTotal 1.00").add_covering_letter(&text);
    assert!(details.author_email.is_none_or(|email| email.contains('@')));
    assert!(
        !import::document::looks_like_bill(&text, false)
            || import::document::looks_like_bill(&text, true)
    );
    assert!(!import::document::is_named_like_invoice(&text) || text.contains('.'));
}

/// Makes a target for each of these readers.
macro_rules! readers {
    ($( $target:ident: $($format:ident),+; )*) => { $(
        #[doc = concat!("Files read as ", stringify!($($format),+), ".")]
        pub fn $target(bytes: &[u8]) {
            $( imported(bytes, Some(Format::$format), "file", "transaction"); )+
        }
    )* };
}

readers! {
    ics: Calendar;
    ofx: Ofx;
    qif: Qif;
    mt940: Mt940;
    camt: Camt;
    espi: GreenButton;
    xlsx: Xlsx;
    exports: Enedis, Edf, GoogleContacts, Amazon;
}

/// Apple Health exports, as XML or condensed. The node accepts what the reader makes, and knows it
/// when it comes again.
pub fn health(bytes: &[u8]) {
    imported(bytes, Some(Format::AppleHealth), "export.xml", "health");
    let Ok(read) = import::read(bytes, Hints::new("", Some(Format::AppleHealth), None)) else {
        return;
    };

    let merge = |stored| {
        health::merge(read.records.iter().cloned().collect(), stored)
            .expect("the reader made them")
            .0
    };
    let stored = |records: &Records| {
        let series = |item: import::ImportItem| {
            let field = |wanted: &str| {
                Some(
                    &item
                        .fields
                        .iter()
                        .find(|(name, _)| name.as_str() == wanted)?
                        .1,
                )
            };
            health::Series::from_record(item.record.id.as_str(), field)
        };
        records.iter().filter_map(series).collect()
    };

    let figures = |mut records: Records| {
        records.retain(|kind, _| kind != allod_api::HEALTH_KIND);
        records
    };
    let once = merge(Vec::new());
    assert_eq!(figures(merge(stored(&once))), figures(once));
}

/// ZIP archives. What is unpacked stays within 200 times their size.
pub fn archive(bytes: &[u8]) {
    let members = Archive::open(Cursor::new(bytes), bytes.len() as u64)
        .into_iter()
        .flatten();
    let unpacked: usize = members
        .filter_map(|member| member.content.ok())
        .map(|content| content.len())
        .sum();
    assert!(unpacked <= 200 * bytes.len());
}

/// Mail archives, and the headers of one mail. The node accepts each head, and no mail is counted
/// for two senders.
pub fn mail(bytes: &[u8]) {
    assert!(
        HeaderSummary::parse(
            bytes,
            &Provider::new("ana@post.example", "imap.post.example")
        )
        .is_well_formed()
    );

    let provider = Provider::of_saved_mail("ana@post.example");
    let mut on_piece = |piece: &[u8]| {
        assert!(piece.starts_with(b"From ") && piece.ends_with(b"\n"));
        for mail in mbox::split(piece) {
            let summary = HeaderSummary::parse(&mail, &provider);
            assert!(summary.is_well_formed() && summary.confirmed.is_empty());
        }
        Ok(())
    };
    mbox::read_pieces(bytes, &mut on_piece).expect("memory can be read");
}

/// A mail's `Authentication-Results`. A header that is accepted leaves nothing open, so it neither
/// swallows nor changes a result behind it. Whatever is quoted is one value, and adds no result.
pub fn auth_results(bytes: &[u8]) {
    let text = String::from_utf8_lossy(bytes);
    if let Some(header) = ResultsHeader::parse(&text) {
        let longer = ResultsHeader::parse(&format!("{text}; dmarc=fail")).expect("it is whole");
        let (last, before) = longer.results.split_last().expect("one was added");
        assert_eq!((&*last.method, &*last.result), ("dmarc", "fail"));
        assert_eq!((&longer.server, before), (&header.server, &*header.results));
    }

    let quoted = text.replace('\\', "\\\\").replace('"', "\\\"");
    let echo = format!("mx.example; spf=pass smtp.mailfrom=\"{quoted}\"");
    let results = ResultsHeader::parse(&echo).expect("it is quoted").results;
    assert_eq!(results.len(), 1);
    assert_eq!(
        results[0].properties["smtp.mailfrom"],
        text.to_ascii_lowercase()
    );
}

/// A whole mail that may answer a letter or hold a bill. What is shown of it is short, and has no
/// control characters.
pub fn reply(bytes: &[u8]) {
    let read = reply::MailContents::parse(bytes, &["r-12345678".to_owned()]);
    for read in std::iter::once(read).chain(reply::receive(reply::REPLY_JOB.replay(bytes, b""))) {
        assert!(
            read.text.chars().count() <= reply::TEXT_MAX_CHARS
                && read.files.len() <= reply::FILES_MAX
        );
        assert!(
            !read
                .text
                .contains(|letter: char| letter.is_control() && !"\n\t".contains(letter))
        );
        assert!(read.files.iter().all(|file| {
            !file
                .name
                .contains(|letter: char| letter.is_control() || letter == '/')
        }));
    }

    let unwrapped = import::document::mail::Unwrapped::parse(bytes);
    let received =
        import::document::mail::receive(import::document::mail::UNWRAP_JOB.replay(bytes, b""));
    for all in std::iter::once(unwrapped).chain(received) {
        assert!(all.files.len() <= import::document::mail::FILES_MAX && !all.reading.is_exact);
        assert!(
            all.reading
                .fields("")
                .into_iter()
                .all(|(_, value)| value.validated().is_ok())
        );
    }
}

/// What an assistant's program writes to `allod assistant mcp`. The server ends with its input, and
/// writes only JSON-RPC lines.
pub fn mcp(bytes: &[u8]) {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .expect("a runtime");
    let (output, mut written) = tokio::io::duplex(1 << 16);
    let client = Client::detached(allod_runtime::computer::COMPUTER);
    let mut lines = String::new();
    let serving = allod_cli::serve_mcp(client, (Cursor::new(bytes.to_vec()), output));
    let (_, read) =
        runtime.block_on(async { tokio::join!(serving, written.read_to_string(&mut lines)) });
    read.expect("it writes UTF-8");
    for line in lines.lines() {
        let message: serde_json::Value = serde_json::from_str(line).expect("each line is JSON");
        assert_eq!(message["jsonrpc"], "2.0");
    }
}

/// Values in the JSON of the control socket.
pub fn control(bytes: &[u8]) {
    if let Ok(read) = serde_json::from_slice::<serde_json::Value>(bytes) {
        for expected in Type::iter() {
            if let Ok(value) = json::from_json(expected, &read) {
                assert_eq!(Value::decode(&value.encode()).as_ref(), Ok(&value));
                let shown = json::to_typed_json(&value);
                assert_eq!(
                    json::from_json(expected, &shown).as_ref(),
                    Ok(&value),
                    "{expected:?}"
                );
            }
        }
    }
    if let Ok(text) = std::str::from_utf8(bytes) {
        for expected in Type::iter() {
            let _ = json::parse_input(expected, text);
        }
    }
}
