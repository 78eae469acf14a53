//! Reads OFX and QFX statements.
//!
//! Each `STMTTRN` becomes a transaction. The amount's sign gives the direction, unless no debit has
//! a minus.

use std::collections::{HashMap, HashSet};

use allod_api::file_format::Format;
use allod_protocol::model::value::{Scalar, Value};
use allod_text::names::derive_field_name;

use super::{
    EncodedImport, Hints, ImportError, ImportItem, Reason,
    cell_parsing::{parse_compact_date, parse_plain_number},
    csv::entries::{Entries, Entry},
    field_text,
    markup::{Document, Tree},
    text::decode,
};

/// The shortest `FITID` that is trusted. A shorter one is a counter, which the next download may
/// restart.
const IDENTIFIER_MIN_BYTES: usize = 8;
/// The most characters of a `NAME`. Some banks put the rest of a longer label into `MEMO`.
const NAME_MAX_CHARS: usize = 32;
/// A memo that has this many of the name's first characters repeats the name.
const REPEATED_CHARS: usize = 12;
/// The values of `TRNTYPE` that mean money out where amounts have no sign.
const DEBIT_TYPES: [&str; 9] = [
    "DEBIT",
    "DIRECTDEBIT",
    "POS",
    "ATM",
    "CASH",
    "CHECK",
    "FEE",
    "SRVCHG",
    "REPEATPMT",
];

pub(super) fn recognises(text: &str) -> bool {
    text.starts_with("OFXHEADER") || (text.starts_with('<') && text.contains("<OFX>"))
}

/// Reads an OFX file into payments, and applies its corrections. Pending payments and trades in
/// securities are skipped. If debits have no minus, the signs are set from the transaction types,
/// and that is reported.
pub(super) fn read(bytes: &[u8], _: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let document = Document::parse(&decode(bytes).0)?;
    let mut entries = Entries::for_payments(bytes);
    let mut payments = Vec::new();
    let mut account = "";
    let mut currency = "";
    let memos = Memos::of_file(document.root());
    for part in document
        .root()
        .find_all(&["CURDEF", "ACCTID", "STMTTRN", "STMTTRNP", "INVTRAN"])
    {
        let text = part.leaves().next().map_or("", |leaf| &leaf.text);
        match part.name() {
            "CURDEF" => currency = text,
            "ACCTID" => account = text,
            "STMTTRN" => payments.push(read_payment(part, account, currency, &memos)),
            "STMTTRNP" => entries.skip(part.line(), Reason::Pending {}),
            other => {
                let what = other.to_owned();
                entries.skip(part.line(), Reason::OtherThing { what });
            }
        }
    }

    let payments = apply_corrections(payments, &mut entries);
    let unsigned_debit_line = first_unsigned_debit(&payments);
    let keys_of = |entry: &Entry| {
        [
            entry.get("fitid"),
            format!("{} {}", entry.get("date"), entry.get("amount")),
        ]
    };
    let mut counts = HashMap::<String, usize>::new();
    for key in payments.iter().flat_map(keys_of) {
        *counts.entry(key).or_default() += 1;
    }

    for mut entry in payments {
        // Some banks renew every FITID at each download. So each FITID is its own identifier type.
        // An equal one then matches the payment, and a different one does not rule it out. Equal
        // payments of one day are numbered instead.
        let id = entry.get("fitid");
        let is_unique =
            id.len() >= IDENTIFIER_MIN_BYTES && keys_of(&entry).iter().all(|key| counts[key] == 1);
        entry.source_id = is_unique.then(|| (format!("fitid {}", id.replace(':', " ")), id));
        entries.push(entry)?;
    }

    if let Some(line) = document.broken_at {
        entries.skip(line, Reason::CutOff {});
    }
    let Some(line) = unsigned_debit_line else {
        return entries.finish(Format::Ofx);
    };

    entries.skip(line, Reason::UnsignedDebits {});
    // The signs are set last, so that a payment is identified by what its file says.
    let mut imported = entries.finish(Format::Ofx)?;
    imported
        .records
        .edit(|_, payment| set_sign_by_type(payment));
    Ok(imported)
}

/// Applies OFX corrections (`CORRECTFITID`). Returns the payments without those that another one
/// replaces or cancels, and without the cancellations. The dropped ones are reported, and so is a
/// correction of a payment that is not in this file.
fn apply_corrections(mut payments: Vec<Entry>, entries: &mut Entries) -> Vec<Entry> {
    let key = |entry: &Entry, field: &str| (entry.get("account"), entry.get(field));
    let is_correction = |entry: &Entry| !entry.get("correctfitid").is_empty();
    let in_file: HashSet<_> = payments.iter().map(|entry| key(entry, "fitid")).collect();
    let corrections = payments.iter().filter(|entry| is_correction(entry));
    let corrected_by: HashMap<_, _> = corrections
        .map(|entry| (key(entry, "correctfitid"), entry.get("fitid")))
        .collect();
    payments.retain(|entry| {
        let is_elsewhere = is_correction(entry) && !in_file.contains(&key(entry, "correctfitid"));
        let is_replaced = corrected_by
            .get(&key(entry, "fitid"))
            .is_some_and(|correction| *correction != entry.get("fitid") || !is_correction(entry));
        let is_undone = is_replaced || entry.get("correctaction") == "DELETE";
        if is_elsewhere {
            let identifier = entry.get("correctfitid");
            entries.skip(entry.line(), Reason::Corrects { identifier });
        } else if is_undone {
            entries.skip(entry.line(), Reason::Undone {});
        }
        !is_undone
    });
    payments
}

/// Detects a file that writes its debits without a minus. Returns the line of the first non-zero
/// `DEBIT`, if no payment other than a `CREDIT` is negative.
fn first_unsigned_debit(payments: &[Entry]) -> Option<u64> {
    let has_minus = |entry: &Entry| {
        entry.get("amount").starts_with('-') && entry.get("booking_text") != "CREDIT"
    };
    let is_debit = |entry: &&Entry| {
        entry.get("booking_text") == "DEBIT" && !matches!(&*entry.get("amount"), "" | "0")
    };
    if payments.iter().any(has_minus) {
        return None;
    }
    payments.iter().find(is_debit).map(Entry::line)
}

/// Makes a payment's amount negative if its transaction type means money out, and positive
/// otherwise. The type is in the field `booking_text`.
fn set_sign_by_type(payment: &mut ImportItem) {
    let is_out = field_text(&payment.fields, "booking_text")
        .is_some_and(|sort| DEBIT_TYPES.contains(&sort.as_str()));
    for (name, value) in &mut payment.fields {
        if let ("amount", Value::Scalar(Scalar::Decimal(amount))) = (name.as_str(), value)
            && amount.is_negative() != is_out
        {
            *amount = amount.negated();
        }
    }
}

/// The `NAME` and the `MEMO` of a payment, with the blanks at which they may have been cut.
#[derive(Default)]
struct Label {
    name: String,
    memo: String,
}

impl Label {
    fn of(payment: Tree<'_>) -> Self {
        let mut label = Self::default();
        for leaf in payment.leaves() {
            let line = leaf.text.lines().find(|line| !line.trim().is_empty());
            let line = line.unwrap_or_default();
            match leaf.name.as_str() {
                "NAME" => line.trim_start().clone_into(&mut label.name),
                "MEMO" => line.trim_end().clone_into(&mut label.memo),
                _ => {}
            }
        }
        label
    }

    /// Whether the name is as long as it may be. The bank may have dropped a final blank.
    fn is_full(&self) -> bool {
        let length = self.name.trim_end().chars().count();
        (NAME_MAX_CHARS - 1..=NAME_MAX_CHARS).contains(&length)
    }

    /// Whether it has a memo that does not repeat its name.
    fn has_further_text(&self) -> bool {
        let beginning: String = self.name.chars().take(REPEATED_CHARS).collect();
        !self.memo.is_empty() && !self.memo.contains(&beginning)
    }
}

/// How a bank uses `MEMO`: for the rest of a long name, or for a remark.
struct Memos {
    /// Whether most of them follow a name of full length.
    continue_names: bool,
    /// Those that also follow a short name.
    remarks: HashSet<String>,
}

impl Memos {
    fn of_file(root: Tree<'_>) -> Self {
        let (full, short): (Vec<_>, Vec<_>) = root
            .find_all(&["STMTTRN"])
            .into_iter()
            .map(Label::of)
            .filter(Label::has_further_text)
            .partition(Label::is_full);
        Self {
            continue_names: full.len() > short.len(),
            remarks: short.into_iter().map(|label| label.memo).collect(),
        }
    }

    /// The name with its rest, if the bank has cut it in two.
    fn whole_label(&self, label: &Label) -> Option<String> {
        let is_rest = label.has_further_text() && !self.remarks.contains(&label.memo);
        if !self.continue_names || !label.is_full() || !is_rest {
            return None;
        }

        let name = label.name.trim_end();
        let is_cut_at_blank = name.chars().count() < NAME_MAX_CHARS || label.memo.starts_with(' ');
        let gap = if is_cut_at_blank { " " } else { "" };
        Some(format!("{name}{gap}{}", label.memo.trim_start()))
    }
}

/// Converts a `STMTTRN` element to a payment. `currency` is the statement's, which the payment's
/// own overrides. An unknown element is kept as text under its name.
fn read_payment(part: Tree<'_>, account: &str, currency: &str, memos: &Memos) -> Entry {
    let mut entry = Entry::at_line(part.line());
    let whole_label = memos.whole_label(&Label::of(part));
    let own_currency = part.text_at("CURRENCY/CURSYM");
    entry.add_text("account", account).add_text(
        "currency",
        if own_currency.is_empty() {
            currency
        } else {
            own_currency
        },
    );
    for leaf in part.leaves() {
        let text = leaf.text.trim();
        match leaf.name.as_str() {
            "DTPOSTED" => entry.add_date("date", parse_compact_date(text)),
            "DTAVAIL" => entry.add_date("value_date", parse_compact_date(text)),
            "TRNAMT" => entry.add_number("amount", parse_plain_number(text)),
            "NAME" => entry.add_text("counterparty", whole_label.as_deref().unwrap_or(text)),
            "MEMO" if whole_label.is_some() => continue,
            "MEMO" => entry.add_text("description", text),
            "TRNTYPE" => entry.add_text("booking_text", text),
            "REFNUM" => entry.add_text("reference", text),
            "ACCTID" => entry.add_text("counterparty_account", text),
            "BANKID" => entry.add_text("counterparty_bank", text),
            other => entry.add_text(&derive_field_name(other), text),
        };
    }
    entry
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The joined label of each payment of a file that has these names and memos.
    fn whole_labels(labels: &[(&str, &str)]) -> Vec<Option<String>> {
        let mut file = "<OFX>".to_owned();
        for (name, memo) in labels {
            file.extend([
                "<STMTTRN>\n<NAME>",
                name,
                "\n<MEMO>",
                memo,
                "\n</STMTTRN>\n",
            ]);
        }
        let document = Document::parse(&(file + "</OFX>")).unwrap();
        let memos = Memos::of_file(document.root());
        let payments = document.root().find_all(&["STMTTRN"]);
        payments
            .into_iter()
            .map(|payment| memos.whole_label(&Label::of(payment)))
            .collect()
    }

    #[test]
    fn a_name_that_goes_on_in_the_memo_is_joined() {
        for whole in [
            "Online Payment 21440981 To FENWICK OARS",
            "Online Payment 21440981 To CITY OF ASHBY",
            "Online Payment 21440981 To MAPLE LAWN",
        ] {
            let labels = whole_labels(&[whole.split_at(NAME_MAX_CHARS)]);
            assert_eq!(labels, [Some(whole.to_owned())]);
        }
    }

    #[test]
    fn a_remark_and_a_repeated_name_are_not_joined() {
        let full = "Online Payment 21440981 To FENWI";
        let with_remarks = [(full, "Rent"), ("CORNER SHOP", "Card 4417")];
        assert_eq!(whole_labels(&with_remarks), [None, None]);

        let repeated = [(full, "Online Payment 21440981 To FENWICK OARS")];
        assert_eq!(whole_labels(&repeated), [None]);
    }
}
