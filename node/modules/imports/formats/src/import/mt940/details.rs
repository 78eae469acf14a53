//! Parses the `:86:` field of an MT940 payment.
//!
//! SWIFT defines it as free text, but the banks of several countries have given it a structure.

use allod_text::{subfields, vocabulary::Direction};

use crate::import::csv::entries::Entry;

/// The older Dutch form of the keywords between slashes, as in `IBAN: NL00… NAAM: Molenaar`.
const LABELS: [(&str, &str); 7] = [
    ("IBAN:", "/IBAN/"),
    ("BIC:", "/BIC/"),
    ("NAAM:", "/NAME/"),
    ("OMSCHRIJVING:", "/REMI/"),
    ("MACHTIGING:", "/MARF/"),
    ("INCASSANT:", "/CSID/"),
    ("KENMERK:", "/EREF/"),
];
/// The words with which German banks divide the purpose of a SEPA payment: `MREF+0815SVWZ+Beitrag`.
const SEPA_KEYWORDS: [&str; 12] = [
    "EREF+", "KREF+", "MREF+", "CRED+", "DEBT+", "COAM+", "OAMT+", "SVWZ+", "ABWA+", "ABWE+",
    "IBAN+", "BIC+",
];

/// Parses the lines of a `:86:` field, and adds the description, the counterparty and other details
/// to a payment. It knows numbered parts, keywords between slashes and Dutch labels, and takes any
/// other text as the description. `is_out` says whether the payment is money out.
pub(super) fn parse_details(lines: &[&str], is_out: bool, entry: &mut Entry) {
    let whole = lines.concat();
    let whole = whole.trim();
    let rest = whole
        .split_at_checked(3)
        .filter(|(code, _)| code.parse::<u16>().is_ok())
        .map_or(whole, |(_, rest)| rest);
    if let Some(parts) = whole.get(3..).and_then(|rest| rest.strip_prefix('?')) {
        return parse_numbered_parts(parts, '?', entry);
    }

    // The whole text identifies the payment, so that it matches stored ones however well it is
    // parsed.
    entry.identifying_text =
        Some(whole.to_owned()).filter(|text| text.contains(char::is_alphanumeric));
    let words = lines
        .iter()
        .flat_map(|line| line.split_whitespace())
        .collect::<Vec<_>>()
        .join(" ");
    match rest.as_bytes() {
        [
            mark @ (b'?' | b'~' | b'>' | b'<' | b'^'),
            b'0'..=b'9',
            b'0'..=b'9',
            ..,
        ] => {
            parse_numbered_parts(&rest[1..], char::from(*mark), entry);
        }
        _ if subfields::recognises(rest) => parse_keyword_parts(rest, is_out, entry),
        _ if words.contains("IBAN:") && words.contains("NAAM:") => {
            let text = LABELS
                .iter()
                .fold(words, |text, (label, word)| text.replace(label, word));
            parse_keyword_parts(&format!("/TRTP/{text}"), is_out, entry);
        }
        _ => {
            entry.add_text("description", &words);
        }
    }
}

/// Adds the numbered parts that German, Austrian and Polish banks write, as in
/// `105?00Lastschrift?20Miete?32Lindner`, to a payment. `parts` is the text after the first `mark`,
/// which is the separator. The parts 20 to 29 and 60 to 69 hold the purpose.
fn parse_numbered_parts(parts: &str, mark: char, entry: &mut Entry) {
    let joined = |numbers: &[&str], between: &str| {
        let parts = parts
            .split(mark)
            .filter(|part| numbers.iter().any(|number| part.starts_with(number)));
        parts
            .filter_map(|part| part.get(2..))
            .collect::<Vec<_>>()
            .join(between)
    };

    // A part ends after 27 letters, even in the middle of a word.
    let purpose = joined(&["2", "6"], "");
    let after_keyword = |keyword: &str| {
        let (_, rest) = purpose.split_once(keyword)?;
        let next_keyword = SEPA_KEYWORDS
            .iter()
            .filter_map(|next| rest.find(next))
            .min();
        Some(&rest[..next_keyword.unwrap_or(rest.len())])
    };

    let accounts = [
        joined(&["38"], ""),
        joined(&["31"], ""),
        after_keyword("IBAN+").unwrap_or_default().to_owned(),
    ];
    let account = accounts.iter().find(|account| !account.trim().is_empty());
    entry
        .add_text("booking_text", &joined(&["00"], ""))
        .add_text("description", &joined(&["2", "6"], " "))
        .add_text("counterparty_bank", &joined(&["30"], ""))
        .add_text("counterparty_account", account.map_or("", String::as_str))
        .add_text("counterparty", &joined(&["32", "33"], ""))
        .add_text("end_to_end_id", after_keyword("EREF+").unwrap_or_default())
        .add_text("mandate", after_keyword("MREF+").unwrap_or_default())
        .add_text("creditor_id", after_keyword("CRED+").unwrap_or_default());
}

/// Adds the parts of a text such as `/NAME/Molenaar/REMI/Nieuwe band` to a payment.
fn parse_keyword_parts(text: &str, is_out: bool, entry: &mut Entry) {
    let direction = if is_out {
        Direction::Out
    } else {
        Direction::In
    };
    for (field, part) in subfields::parse(text, direction) {
        entry.add_text(&field, part);
    }
}
