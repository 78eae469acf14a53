//! OFX and QFX: each `STMTTRN` becomes a transaction. The sign of the amount counts, whatever `TRNTYPE` says.

use std::collections::HashMap;

use super::{
    Format, Hints, ImportError, Imported, Reason,
    csv::entries::{Entries, Entry},
    field_name,
    markup::{Document, Tree},
    text::decode,
    written::{compact_day, plain_number},
};

/// A shorter `FITID` is a counter, which the next download may start again. Characters.
const IDENTIFIER_MIN: usize = 8;

pub(super) fn recognises(text: &str) -> bool {
    text.starts_with("OFXHEADER") || (text.starts_with('<') && text.contains("<OFX>"))
}

pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<Imported, ImportError> {
    let document = Document::parse(&decode(bytes).0)?;
    let (mut entries, mut payments) = (Entries::of_payments(bytes), Vec::new());
    let (mut account, mut currency) = ("", "");
    for part in document.root().all(&["CURDEF", "ACCTID", "STMTTRN", "INVTRAN"]) {
        let text = part.leaves().next().map_or("", |leaf| &leaf.text);
        match part.name() {
            "CURDEF" => currency = text,
            "ACCTID" => account = text,
            "STMTTRN" => payments.push(payment(part, account, currency)),
            _ => entries.skip(part.line(), Reason::OtherThing { what: part.name().to_owned() }),
        }
    }
    let marks = |entry: &Entry| [entry.get("fitid"), format!("{} {}", entry.get("date"), entry.get("amount"))];
    let mut counts = HashMap::<String, usize>::new();
    for mark in payments.iter().flat_map(marks) {
        *counts.entry(mark).or_default() += 1;
    }
    for mut entry in payments {
        // Some banks renew every FITID at each download. So each FITID is an identifier type of its own: an equal one matches the payment,
        // and a different one does not rule it out. Equal payments of one day are numbered instead.
        let id = entry.get("fitid");
        let stands_alone = id.len() >= IDENTIFIER_MIN && marks(&entry).iter().all(|mark| counts[mark] == 1);
        entry.given = stands_alone.then(|| (format!("fitid {}", id.replace(':', " ")), id));
        entries.push(entry)?;
    }
    if let Some(line) = document.broken_at {
        entries.skip(line, Reason::CutOff {});
    }
    entries.finish(Format::Ofx)
}

fn payment(part: Tree<'_>, account: &str, currency: &str) -> Entry {
    let mut entry = Entry::on(part.line());
    let own = part.text("CURRENCY/CURSYM");
    entry.text("account", account).text("currency", if own.is_empty() { currency } else { own });
    for leaf in part.leaves() {
        let text = leaf.text.trim();
        match leaf.name.as_str() {
            "DTPOSTED" => entry.day("date", compact_day(text)),
            "DTAVAIL" => entry.day("value_date", compact_day(text)),
            "TRNAMT" => entry.number("amount", plain_number(text)),
            "NAME" => entry.text("counterparty", text),
            "MEMO" => entry.text("description", text),
            "TRNTYPE" => entry.text("booking_text", text),
            "REFNUM" => entry.text("reference", text),
            "ACCTID" => entry.text("counterparty_account", text),
            "BANKID" => entry.text("counterparty_bank", text),
            other => entry.text(&field_name(other), text),
        };
    }
    entry
}
