//! Writes a letter in the person's name as a file: plain text, a PDF or a mail.

mod pdf;

use allod_api::{Letter, ReplyPreviewJson};
use allod_messages::letter_format::attachment;
use allod_protocol::model::time::Timestamp;
use allod_text::{lang::Lang, untrusted::plain};
use axum::response::Response;
use itertools::Itertools;
use mail_builder::{MessageBuilder, headers::raw::Raw};

/// The file extensions in which a letter can be saved.
pub const FORMATS: [&str; 3] = ["pdf", "eml", "txt"];

/// The characters that the PDF's font lacks. The PDF shows each as its number, `[U+4E2D]`.
pub fn unprintable_characters(letter: &Letter) -> String {
    pdf::unprintable_characters(&letter.text())
}

/// The letter and its enclosures as one file in one of the [`FORMATS`].
pub fn render_file(letter: &Letter, format: &str, enclosed: &[Letter]) -> Vec<u8> {
    let all = [std::slice::from_ref(letter), enclosed].concat();
    match format {
        "pdf" => pdf::write(&all),
        "eml" => finish_mail(letter, start_mail(letter, None), enclosed),
        _ => all
            .iter()
            .map(Letter::text)
            .join("\n----------\n\n")
            .into_bytes(),
    }
}

/// The headers that a sent mail has and a draft lacks.
pub struct SendingHeaders<'s> {
    pub from: &'s str,
    /// With its angle brackets.
    pub message_id: &'s str,
    pub at: Timestamp,
}

/// The mail that Allod sends.
pub fn render_mail(letter: &Letter, enclosed: &[Letter], sending: SendingHeaders<'_>) -> Vec<u8> {
    finish_mail(letter, start_mail(letter, Some(sending)), enclosed)
}

/// Encodes the person's reply as a mail in its thread. `files` are its attachments, each as a name
/// and its bytes. A photo goes without the place where it was taken. Without `sending` it is a
/// draft.
pub fn render_reply(
    preview: &ReplyPreviewJson,
    files: &[(String, Vec<u8>)],
    sending: Option<SendingHeaders<'_>>,
) -> Vec<u8> {
    let mut mail = start_mail(&preview.letter, sending);
    let thread: Vec<String> = preview
        .thread
        .iter()
        .map(|id| plain(id).replace(['<', '>'], ""))
        .collect();
    if let Some(answered) = thread.last().cloned() {
        mail = mail.in_reply_to(answered).references(thread);
    }

    for (name, bytes) in files {
        let media_type = match name.rsplit('.').next() {
            Some("pdf") => "application/pdf",
            Some("jpg" | "jpeg") => "image/jpeg",
            Some("png") => "image/png",
            _ => "application/octet-stream",
        };
        mail = mail.attachment(
            media_type,
            name.as_str(),
            crate::photo_location::remove(bytes),
        );
    }
    finish_mail(&preview.letter, mail, &[])
}

/// A mail with the headers of one that is sent, or of a draft.
fn start_mail<'m>(letter: &Letter, sending: Option<SendingHeaders<'_>>) -> MessageBuilder<'m> {
    match sending {
        Some(SendingHeaders {
            from,
            message_id,
            at,
        }) => MessageBuilder::new()
            .from((plain(&letter.name), from.to_owned()))
            .message_id(message_id.trim_matches(['<', '>']).to_owned())
            .date(at.as_millis() / 1_000),
        // `X-Unsent` makes a mail program open the file as a draft.
        None => MessageBuilder::new().header("X-Unsent", Raw::new("1")),
    }
}

/// Adds the letter, its recipient and its enclosures to a mail, and encodes it.
fn finish_mail(letter: &Letter, head: MessageBuilder<'_>, enclosed: &[Letter]) -> Vec<u8> {
    let mut mail = head
        .subject(plain(&letter.subject))
        .text_body(letter.text());
    if !letter.email.is_empty() {
        mail = mail.to(plain(&letter.email).replace([' ', ',', ';', '<', '>'], ""));
    }

    if !enclosed.is_empty() {
        let name = if letter.lang == Lang::French.as_str() {
            "copies.pdf"
        } else {
            "enclosures.pdf"
        };
        mail = mail.attachment("application/pdf", name, pdf::write(enclosed));
    }

    mail.write_to_vec()
        .expect("writing to memory does not fail")
}

/// A response that makes a browser save the letter in one of the [`FORMATS`].
pub fn download(letter: &Letter, stem: &str, format: &str, enclosed: &[Letter]) -> Response {
    let (extension, media_type) = match format {
        "pdf" => ("pdf", "application/pdf"),
        "eml" => ("eml", "message/rfc822"),
        _ => ("txt", "text/plain; charset=utf-8"),
    };
    attachment(
        &format!("{stem}.{extension}"),
        media_type,
        render_file(letter, format, enclosed),
    )
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use allod_messages::letter_format::mailto;

    use super::*;

    #[test]
    fn a_photo_is_attached_without_its_location_whatever_its_name() {
        let preview = ReplyPreviewJson {
            letter: Letter::default(),
            files: Vec::new(),
            thread: Vec::new(),
            recipients: Vec::new(),
            from: Vec::new(),
            fingerprint: String::new(),
        };
        let photo = b"\xff\xd8\xff\xed\0\x06Lyon\xff\xd9".to_vec();
        let mail = render_reply(&preview, &[("scan.dat".to_owned(), photo)], None);

        let without_place = data_encoding::BASE64.encode(b"\xff\xd8\xff\xd9");
        assert!(String::from_utf8(mail).unwrap().contains(&without_place));
    }

    #[test]
    fn a_pdf_gives_back_every_letter_of_europe_and_names_those_that_it_lacks() {
        let names = "Škoda Doğan Łukasz Țiriac Þór Ħal Ελένη Їжак Արամ ნინო";
        let mut body = vec![
            names.to_owned(),
            "Zoe\u{308} 中".to_owned(),
            "w".repeat(300),
        ];
        body.extend((0..80).map(|number| format!("Paragraph {number}.")));
        let letter = Letter {
            body,
            ..Letter::default()
        };
        assert_eq!(unprintable_characters(&letter), "中");

        let backwards = Letter {
            body: vec!["\u{5d0}\u{628}".to_owned()],
            ..Letter::default()
        };
        assert_eq!(unprintable_characters(&backwards), "\u{5d0}\u{628}");

        let mut file = tempfile::NamedTempFile::new().unwrap();
        file.write_all(&render_file(&letter, "pdf", &[])).unwrap();
        let read = std::process::Command::new("pdftotext")
            .arg(file.path())
            .arg("-")
            .output()
            .expect("this test needs pdftotext");
        let text = String::from_utf8(read.stdout).unwrap();
        assert_eq!(String::from_utf8_lossy(&read.stderr), "");
        assert!(
            text.contains(names) && text.contains("Zoë [U+4E2D]"),
            "{text}"
        );
        assert_eq!(
            (text.matches('w').count(), text.matches("Paragraph").count()),
            (300, 80),
            "nothing runs off a page"
        );
    }

    #[test]
    fn a_name_or_an_address_cannot_add_a_recipient_to_a_mail_draft() {
        let extra = "\r\nBcc: spy@evil.example";
        let letter = Letter {
            email: format!("a@shop.example{extra}"),
            subject: format!("Doğan{extra}"),
            ..Letter::default()
        };
        let draft = render_file(&letter, "eml", &[]);
        let mail = mail_parser::MessageParser::new().parse(&draft).unwrap();
        assert!(mail.bcc().is_none());
        assert!(mail.subject().unwrap().starts_with("Doğan"));

        let link = mailto(&Letter {
            email: "a&bcc=spy@shop.example".to_owned(),
            ..letter
        });
        assert!(
            link.starts_with("mailto:a%26bcc%3Dspy@shop.example?subject=Do")
                && link.matches('&').count() == 1
        );
    }
}
