//! What a server reports about a mail without its body.

use super::value::{FetchResponse, Value};
use crate::limits::{FILE_NAME_MAX_BYTES, FILE_NAMES_MAX, HEADER_MAX_BYTES};

/// A mail's header, with its size and its time of arrival.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MailSummary {
    pub uid: u32,
    /// When the provider received it, in seconds since 1970. The sender has no say in it.
    pub arrived_s: Option<i64>,
    pub size_bytes: u32,
    /// All header lines, cut at 64 KiB. A stranger wrote them.
    pub header: Vec<u8>,
    /// Whether it has a part other than its text and pictures, or a structure that can't be read.
    pub may_have_files: bool,
    /// The names of its first files, undecoded. A stranger wrote them.
    pub file_names: Vec<String>,
}

impl MailSummary {
    /// Reads a `FETCH` response, without its `* `.
    #[must_use]
    pub fn parse(response: &[u8]) -> Option<Self> {
        let fetched = FetchResponse::parse(response)?;
        let header = fetched.body()?;
        let parse_time =
            |text: &[u8]| jiff::Timestamp::strptime("%d-%b-%Y %H:%M:%S %z", text.trim_ascii()).ok();
        let structure = fetched.item("BODYSTRUCTURE").and_then(Value::as_list);
        let mut file_names = Vec::new();
        collect_file_names(structure.unwrap_or_default(), &mut file_names);

        Some(Self {
            uid: fetched.uid()?,
            arrived_s: fetched
                .item("INTERNALDATE")
                .and_then(Value::as_bytes)
                .and_then(parse_time)
                .map(|time| time.as_second()),
            size_bytes: fetched.number("RFC822.SIZE").unwrap_or_default(),
            header: header[..header.len().min(HEADER_MAX_BYTES)].to_vec(),
            may_have_files: structure.is_none_or(may_have_files),
            file_names,
        })
    }
}

/// Inspects a `BODYSTRUCTURE`. The depth of the recursion is bounded by that of the values.
fn may_have_files(body: &[Value<'_>]) -> bool {
    match body {
        // A multipart begins with its children.
        [Value::List(_), ..] => body.iter().map_while(Value::as_list).any(may_have_files),
        [kind, subtype, rest @ ..]
            if kind.matches("text") && (subtype.matches("plain") || subtype.matches("html")) =>
        {
            rest.iter().filter_map(Value::as_list).any(marks_attachment)
        }
        [kind, ..] => !(kind.matches("image") || kind.matches("audio") || kind.matches("video")),
        [] => true,
    }
}

/// Adds the values of the parameters `name` and `filename`, at any depth of a `BODYSTRUCTURE`.
fn collect_file_names(list: &[Value<'_>], names: &mut Vec<String>) {
    let (pairs, _) = list.as_chunks::<2>();
    for [key, value] in pairs {
        let key = key.as_bytes().unwrap_or_default().to_ascii_lowercase();
        if (key.starts_with(b"name") || key.starts_with(b"filename"))
            && names.len() < FILE_NAMES_MAX
            && let Some(name) = value.as_bytes()
        {
            let name = &name[..name.len().min(FILE_NAME_MAX_BYTES)];
            names.push(String::from_utf8_lossy(name).into_owned());
        }
    }
    for inner in list.iter().filter_map(Value::as_list) {
        collect_file_names(inner, names);
    }
}

/// Whether a part's parameters give it a file name, or its disposition makes it an attachment.
fn marks_attachment(list: &[Value<'_>]) -> bool {
    let is_name = |key: &[u8]| key.to_ascii_lowercase().starts_with(b"name");
    let mut keys = list.iter().step_by(2);
    keys.any(|key| key.as_bytes().is_some_and(is_name) || key.matches("attachment"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_mail_of_text_and_pictures_is_known_to_have_no_files() {
        let read = |structure: &str| {
            let items = r#"UID 9 INTERNALDATE " 2-Feb-2026 01:00:00 +0100" RFC822.SIZE 900"#;
            MailSummary::parse(
                format!("7 FETCH ({items} {structure}BODY[HEADER]<0> {{6}}\r\nA: )\r\n)")
                    .as_bytes(),
            )
            .unwrap()
        };
        let head = read("");
        assert_eq!(
            (head.uid, head.arrived_s, head.size_bytes, &*head.header),
            (9, Some(1_769_990_400), 900, &b"A: )\r\n"[..])
        );
        assert!(head.may_have_files);

        let named = r#"BODYSTRUCTURE (("application" "pdf" ("name" "a.pdf") NIL NIL "base64" 8 NIL
            ("attachment" ("filename*" "utf-8''b.pdf"))) "mixed") "#;
        let named = named.split_whitespace().collect::<Vec<_>>().join(" ") + " ";
        assert_eq!(read(&named).file_names, ["a.pdf", "utf-8''b.pdf"]);

        for (part, expected) in [
            (
                r#"("image" "png" ("name" "logo") NIL NIL "base64" 8)"#,
                false,
            ),
            (
                r#"("text" "html" ("charset" "name") NIL NIL NIL 6 1)"#,
                false,
            ),
            (r#"("text" "plain" ("NAME" "a.pdf") NIL NIL NIL 6 1)"#, true),
            (r#"("text" "xml" NIL NIL NIL NIL 6 1)"#, true),
            (
                r#"(("application" "zip" NIL NIL NIL "base64" 8) "mixed")"#,
                true,
            ),
            (
                r#"("MESSAGE" "RFC822" NIL NIL NIL NIL 90 (NIL NIL) ("text" "plain") 9)"#,
                true,
            ),
        ] {
            let structure =
                format!(r#"BODYSTRUCTURE (("TEXT" "PLAIN" NIL NIL NIL NIL 5 1){part} "mixed") "#);
            assert_eq!(read(&structure).may_have_files, expected, "{part}");
        }
    }
}
