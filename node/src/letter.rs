//! Renders a letter in the person's name as plain text, PDF, mail or HTML.

mod pdf;

use allod_protocol::model::time::Timestamp;
use axum::{
    http::header::{CONTENT_DISPOSITION, CONTENT_TYPE},
    response::{IntoResponse, Response},
};
use jiff::civil::Date;
use mail_builder::{MessageBuilder, headers::raw::Raw};
use maud::{Markup, html};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{
    client::Url,
    messages::{Lang, Messages, plain},
};

/// The file extensions in which a letter can be saved.
pub const FORMATS: [&str; 3] = ["pdf", "eml", "txt"];

/// The whole text of a letter, and its recipient.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct Letter {
    /// `en` or `fr`.
    pub lang: String,
    /// The lines of the sender.
    pub from: Vec<String>,
    /// The lines of the recipient.
    pub to: Vec<String>,
    /// The recipient's mail address; empty if it is not known.
    pub email: String,
    pub dated: String,
    pub subject: String,
    /// Paragraphs, from the greeting to the closing.
    pub body: Vec<String>,
    /// Who signs.
    pub name: String,
}

impl Letter {
    /// The letter as plain text, without anything that could move a terminal's cursor.
    pub fn text(&self) -> String {
        let block = |lines: &[String]| lines.iter().map(|line| plain(line)).collect::<Vec<_>>().join("\n");
        let mut blocks = vec![block(&self.from), block(&self.to), plain(&self.dated), plain(&self.subject)];
        blocks.extend(self.paragraphs().map(block));
        blocks.push(plain(&self.name));
        blocks.join("\n\n") + "\n"
    }

    /// Each paragraph, together with the list items that follow it.
    fn paragraphs(&self) -> impl Iterator<Item = &[String]> {
        self.body.chunk_by(|_, next| next.starts_with("– "))
    }

    /// The characters that the PDF's font lacks. The PDF shows each as its number, `[U+4E2D]`.
    pub fn missing(&self) -> String {
        pdf::missing(&self.text())
    }

    /// The letter as HTML, with the details about the sender highlighted.
    pub fn markup(&self) -> Markup {
        let lines = |lines: &[String]| {
            html! {
                @for (place, line) in lines.iter().enumerate() { @if place > 0 { br; } (plain(line)) }
            }
        };
        html! {
            article.letter lang=(self.lang) aria-label=(plain(&self.subject)) {
                p { @for line in &self.from { mark { (plain(line)) } br; } }
                p.right { (lines(&self.to)) }
                p.right { (self.dated) }
                p { b { (plain(&self.subject)) } }
                @for paragraph in self.paragraphs() { p { (lines(paragraph)) } }
                p { mark { (plain(&self.name)) } }
            }
        }
    }

    /// The letter and its enclosures as one file in one of the [`FORMATS`].
    pub fn file(&self, format: &str, enclosed: &[Self]) -> Vec<u8> {
        let all: Vec<&Self> = std::iter::once(self).chain(enclosed).collect();
        match format {
            "pdf" => pdf::write(&all),
            "eml" => self.draft(&all[1..]),
            _ => all.iter().map(|letter| letter.text()).collect::<Vec<_>>().join("\n----------\n\n").into_bytes(),
        }
    }

    /// A link that opens the letter, without its enclosures, in the person's mail program (RFC 6068).
    pub fn mailto(&self) -> String {
        let to = Url::new("").part(if is_email(&self.email) { &self.email } else { "" });
        let link = Url::new(&format!("mailto:{}", to.as_str()[1..].replace("%40", "@")));
        link.with("subject", &plain(&self.subject)).with("body", &self.text().replace('\n', "\r\n")).as_str().to_owned()
    }

    /// `X-Unsent` makes a mail program open the file as a draft.
    fn draft(&self, enclosed: &[&Self]) -> Vec<u8> {
        self.message(MessageBuilder::new().header("X-Unsent", Raw::new("1")), enclosed)
    }

    /// The mail that Allod sends. Its Message-ID is given with its angle brackets.
    pub fn mail(&self, enclosed: &[Self], from: &str, message_id: &str, at: Timestamp) -> Vec<u8> {
        let head = MessageBuilder::new()
            .from((plain(&self.name), from.to_owned()))
            .message_id(message_id.trim_matches(['<', '>']))
            .date(at.as_millis() / 1_000);
        self.message(head, &Vec::from_iter(enclosed))
    }

    fn message(&self, head: MessageBuilder<'_>, enclosed: &[&Self]) -> Vec<u8> {
        let mut mail = head.subject(plain(&self.subject)).text_body(self.text());
        if !self.email.is_empty() {
            mail = mail.to(plain(&self.email).replace([' ', ',', ';', '<', '>'], ""));
        }
        if !enclosed.is_empty() {
            let name = if self.lang == "fr" { "copies.pdf" } else { "enclosures.pdf" };
            mail = mail.attachment("application/pdf", name, pdf::write(enclosed));
        }
        mail.write_to_vec().expect("writing to memory does not fail")
    }

    /// A response that makes a browser save the letter in one of the [`FORMATS`].
    pub fn download(&self, stem: &str, format: &str, enclosed: &[Self]) -> Response {
        let (ending, media) = match format {
            "pdf" => ("pdf", "application/pdf"),
            "eml" => ("eml", "message/rfc822"),
            _ => ("txt", "text/plain; charset=utf-8"),
        };
        attachment(&format!("{stem}.{ending}"), media, self.file(format, enclosed))
    }
}

/// A response that a browser saves as a file instead of showing it.
pub fn attachment(name: &str, media: &str, bytes: impl IntoResponse) -> Response {
    let name = name.replace(|letter: char| !letter.is_ascii_alphanumeric() && letter != '.', "-");
    ([(CONTENT_TYPE, media.to_owned()), (CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\""))], bytes)
        .into_response()
}

/// Whether this is one mail address, with nothing that could add a recipient or a header.
pub fn is_email(text: &str) -> bool {
    let is_plain = |part: &str| !part.is_empty() && part.chars().all(|c| c.is_alphanumeric() || ".-_+'&=".contains(c));
    text.split_once('@').is_some_and(|(local, host)| is_plain(local) && is_plain(host) && host.contains('.'))
}

pub fn month_name(date: Date, lang: Lang) -> String {
    let months = Messages::of(lang).word("page-months");
    months.split('|').nth(usize::from(date.month().unsigned_abs()) - 1).unwrap_or_default().to_owned()
}

/// Formats a date as `1 February 2027` or `1er février 2027`.
pub fn long_date(date: Date, lang: Lang) -> String {
    let month = month_name(date, lang);
    let first = if lang == Lang::French && date.day() == 1 { "er" } else { "" };
    format!("{}{first} {month} {}", date.day(), date.year())
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use mailparse::MailHeaderMap;

    use super::*;

    #[test]
    fn a_pdf_gives_back_every_letter_of_europe_and_names_those_that_it_lacks() {
        let names = "Škoda Doğan Łukasz Țiriac Þór Ħal Ελένη Їжак Արամ ნინო";
        let mut body = vec![names.to_owned(), "Zoe\u{308} 中".to_owned(), "w".repeat(300)];
        body.extend((0..80).map(|number| format!("Paragraph {number}.")));
        let letter = Letter { body, ..Letter::default() };
        assert_eq!(letter.missing(), "中");
        let backwards = Letter { body: vec!["\u{5d0}\u{628}".to_owned()], ..Letter::default() };
        assert_eq!(backwards.missing(), "\u{5d0}\u{628}");
        let mut file = tempfile::NamedTempFile::new().unwrap();
        file.write_all(&letter.file("pdf", &[])).unwrap();
        let Ok(read) = std::process::Command::new("pdftotext").arg(file.path()).arg("-").output() else {
            return eprintln!("skipped: pdftotext is not installed");
        };
        let text = String::from_utf8(read.stdout).unwrap();
        assert_eq!(String::from_utf8_lossy(&read.stderr), "");
        assert!(text.contains(names) && text.contains("Zoë [U+4E2D]"), "{text}");
        assert_eq!(
            (text.matches('w').count(), text.matches("Paragraph").count()),
            (300, 80),
            "nothing runs off a page"
        );
    }

    #[test]
    fn a_name_or_an_address_cannot_add_a_recipient_to_a_mail_draft() {
        let extra = "\r\nBcc: spy@evil.example";
        let letter =
            Letter { email: format!("a@shop.example{extra}"), subject: format!("Doğan{extra}"), ..Letter::default() };
        let draft = letter.file("eml", &[]);
        let mail = mailparse::parse_mail(&draft).unwrap();
        assert_eq!(mail.headers.get_first_value("Bcc"), None);
        assert!(mail.headers.get_first_value("Subject").unwrap().starts_with("Doğan"));
        let link = Letter { email: "a&bcc=spy@shop.example".to_owned(), ..letter }.mailto();
        assert!(link.starts_with("mailto:a%26bcc%3Dspy@shop.example?subject=Do") && link.matches('&').count() == 1);
    }
}
