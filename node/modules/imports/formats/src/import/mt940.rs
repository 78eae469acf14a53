//! Reads SWIFT MT940 statements.
//!
//! Each `:61:` becomes a transaction, with the following `:86:` as its text. The closing balances
//! are checked against the payments.
//!
//! The `mt940` crate is too strict for real files, which often break the format's rules.

mod details;

use allod_api::file_format::Format;
use allod_protocol::model::value::{Date, Decimal};

use super::{
    EncodedImport, Hints, ImportError, Reason,
    cell_parsing::{parse_compact_date, parse_plain_number},
    csv::entries::{Entries, Entry},
    references::{self, DifferentReferences, Overlaps},
    text::decode,
};

/// Whether a text has the tags of an MT940 statement's account and opening balance.
pub(super) fn recognises(text: &str) -> bool {
    [":25:", ":60"]
        .iter()
        .all(|tag| text.lines().any(|line| line.starts_with(tag)))
}

/// Reads an MT940 file into payments. A payment that an earlier statement of the file already has
/// is skipped, and a closing balance that doesn't follow from the payments is reported.
pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let text = decode(bytes).0;
    let mut entries = Entries::for_payments(bytes);
    let mut account = "";
    let mut currency = "";
    let mut sum = None;

    // A statement is identified by its number and its opening balance.
    let mut number = "";
    let mut opening_line = 0;
    let mut opening_balance = "";
    let mut overlaps = Overlaps::default();
    let mut tags = split_tags(&text).into_iter().peekable();
    while let Some((line, tag, lines)) = tags.next() {
        // The tags are 25 account, 28 statement number, 60 opening balance, 61 payment, 86 its
        // details, and 62 closing balance.
        match &tag[..2] {
            "25" => account = lines[0],
            "28" => number = lines[0],
            "60" => {
                currency = lines[0].get(7..10).unwrap_or_default();
                sum = parse_balance(lines[0]);
                opening_line = line;
                opening_balance = lines[0];
            }
            "61" => {
                let mut text_lines = Vec::new();
                while let Some((_, _, more)) = tags.next_if(|(_, tag, _)| *tag == "86") {
                    text_lines.extend(more);
                }

                let mut entry = Entry::at_line(line);
                let amount = read_statement_line(lines[0], &mut entry);
                sum = sum.and_then(|sum: Decimal| sum.checked_add(amount?));
                let first_text = text_lines.first().unwrap_or(&"");
                entry
                    .add_number("amount", amount)
                    .add_text("account", account)
                    .add_text("currency", currency)
                    .add_text("note", &lines[1..].join(" "))
                    .add_text("type_code", &type_code(lines[0], first_text));
                let is_out = amount.is_some_and(Decimal::is_negative);
                details::parse_details(&text_lines, is_out, &mut entry);

                // Some banks give the other account a line of its own.
                if let Some(iban) = lines.get(1)
                    && is_iban(iban.trim())
                    && entry.get("counterparty_account").is_empty()
                {
                    entry.add_text("counterparty_account", iban);
                }

                let key = [
                    account,
                    number,
                    opening_balance,
                    lines[0],
                    &text_lines.concat(),
                ];
                // In a truncated file, the last payment may lack part of the text that identifies
                // it.
                if tags.peek().is_none() {
                    entries.skip(line, Reason::CutOff {});
                } else if overlaps.is_repeated(key, opening_line) {
                    entries.skip(line, Reason::SameRow {});
                } else {
                    entries.push(entry)?;
                }
            }
            "62" if sum.is_some() && sum != parse_balance(lines[0]) => {
                entries.skip(line, Reason::BalancesUnrelated {})
            }
            _ => {}
        }
    }

    let mut imported = entries.finish(Format::Mt940)?;
    references::add_to_identities(&mut imported.records, DifferentReferences::Inconclusive);
    Ok(imported)
}

/// Whether a text has the shape of an IBAN. Its check digits are not verified.
fn is_iban(text: &str) -> bool {
    let begins = matches!(
        text.as_bytes(),
        [b'A'..=b'Z', b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9', ..]
    );
    begins
        && (15..=34).contains(&text.len())
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// Splits a file into its fields, such as `:61:…`. Each is returned as its line number, its tag
/// without the colons, and the lines of its value, of which there is at least one.
fn split_tags(text: &str) -> Vec<(u64, &str, Vec<&str>)> {
    let mut tags: Vec<(u64, &str, Vec<&str>)> = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let tagged = line.strip_prefix(':').and_then(|line| line.split_once(':'));
        match (tagged, tags.last_mut()) {
            (Some((tag, rest)), _) if is_tag(tag) => tags.push((number, tag, vec![rest])),
            (_, Some((_, _, lines))) => lines.push(line),
            _ => {}
        }
    }
    tags
}

/// Whether this is a tag such as `25` or `60F`.
fn is_tag(text: &str) -> bool {
    matches!(
        text.as_bytes(),
        [b'1' | b'2' | b'6' | b'8', b'0'..=b'9'] | [b'1' | b'2' | b'6' | b'8', b'0'..=b'9', _]
    )
}

/// Parses a balance such as `C260608EUR820,15`.
fn parse_balance(text: &str) -> Option<Decimal> {
    let magnitude = parse_plain_number(text.get(10..)?)?;
    Some(if text.starts_with('D') {
        magnitude.negated()
    } else {
        magnitude
    })
}

/// Parses a `:61:` line such as `2606060609D7,40NTRFNONREF` (value date, booking day, direction,
/// amount, type, references). It adds the dates and references to `entry`, and returns the amount,
/// which is negative for money out.
fn read_statement_line(text: &str, entry: &mut Entry) -> Option<Decimal> {
    let (days, rest) = text.split_at(text.find(|letter: char| !letter.is_ascii_digit())?);
    let value_date = parse_compact_date(&format!("{}{}", century(days), days.get(..6)?));
    entry
        .add_date("date", booking_day(days).or(value_date))
        .add_date("value_date", value_date);

    let (direction, rest) = rest.split_at(rest.find(|letter: char| letter.is_ascii_digit())?);
    let (magnitude, rest) = rest.split_at(
        rest.find(|letter: char| letter.is_ascii_alphabetic())
            .unwrap_or(rest.len()),
    );
    let references = rest.get(4..).unwrap_or_default();
    let (own_reference, bank_reference) = references.split_once("//").unwrap_or((references, ""));
    entry
        .add_text("reference", own_reference.trim_start_matches("NONREF"))
        .add_text("bank_reference", bank_reference);

    if direction.trim().starts_with('R') {
        entry.add_text("reversal", "yes");
    }

    // A leading R marks a reversal. A trailing letter is the third letter of the currency.
    match direction.trim().as_bytes() {
        [b'D', ..] | [b'R', b'C', ..] => parse_plain_number(magnitude).map(Decimal::negated),
        [b'C', ..] | [b'R', b'D', ..] => parse_plain_number(magnitude),
        _ => None,
    }
}

/// Returns SWIFT's type after the amount, such as `NDDT`, and the German business code before the
/// text, as `GVC105`.
fn type_code(statement_line: &str, text: &str) -> String {
    let after_amount = statement_line
        .split_once(',')
        .map(|(_, rest)| rest.trim_start_matches(|letter: char| letter.is_ascii_digit()));
    let german = text
        .trim_start()
        .split_once('?')
        .filter(|(code, _)| code.len() == 3);
    let german = german
        .map(|(code, _)| format!("GVC{code}"))
        .unwrap_or_default();
    format!(
        "{} {german}",
        after_amount
            .and_then(|rest| rest.get(..4))
            .unwrap_or_default()
    )
}

/// The first two digits of the year in a date `YYMMDD`. Years from 80 on are in the 1900s.
fn century(day: &str) -> i16 {
    if day.starts_with(['8', '9']) { 19 } else { 20 }
}

/// Parses the booking date from the digits `YYMMDDMMDD`, which are the value date and then the
/// booking day. That has no year, and may lie on the other side of New Year from the value date.
fn booking_day(days: &str) -> Option<Date> {
    let part = |at: usize| days.get(at..at + 2)?.parse::<u8>().ok();
    // If the months are seven or more apart, the booking is in the next or the previous year.
    let years = (i16::from(part(2)?) - i16::from(part(6)?)) / 7;
    Date::new(
        century(days) * 100 + i16::from(part(0)?) + years,
        part(6)?,
        part(8)?,
    )
}
