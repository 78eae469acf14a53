//! Reads the payments of bank, cash and card accounts from the Quicken Interchange Format.
//!
//! A split payment is one record, with its parts as fields.

use allod_api::{file_format::Format, table::Topic};

use super::{
    EncodedImport, Hints, ImportError, Reason,
    cell_parsing::{DateFormat, NumberFormat, mapped_day_order, mapped_number_format},
    csv::entries::{Entries, Entry},
    csv::preview::ambiguity_error,
    text::decode,
};

/// The sections that hold payments.
const PAYMENT_SECTIONS: [&str; 5] = [
    "type:bank",
    "type:cash",
    "type:ccard",
    "type:oth a",
    "type:oth l",
];
/// The lowercase names that programs give an account's opening balance.
const OPENING_BALANCE_NAMES: [&str; 9] = [
    "opening balance",
    "starting balance",
    "initial balance",
    "solde initial",
    "solde d'ouverture",
    "eröffnungssaldo",
    "anfangssaldo",
    "saldo inicial",
    "beginsaldo",
];

/// The lines of one payment, each as its letter and the rest.
struct Payment<'t> {
    line: u64,
    account: &'t str,
    parts: Vec<(&'t str, &'t str)>,
}

pub(super) fn recognises(text: &str) -> bool {
    text.lines().any(|line| {
        line.get(..6)
            .is_some_and(|start| start.eq_ignore_ascii_case("!type:"))
    })
}

/// Reads a QIF file into payments, without opening balances. Fails with a question to the user if
/// the order of day and month or the decimal separator is ambiguous.
pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<EncodedImport, ImportError> {
    let text = decode(bytes).0;
    let mut entries = Entries::for_payments(bytes);
    let payments = split_payments(&text, &mut entries);
    let mut days = DateFormat::default();
    let mut numbers = NumberFormat::default();
    for payment in &payments {
        days.observe(&payment.day());
        numbers.observe(payment.amount());
    }

    let days = days.or_answer(hints.map.and_then(mapped_day_order));
    let numbers = hints.map.and_then(mapped_number_format).unwrap_or(numbers);
    let number = |text: &str| numbers.parse_amount(text).map(|amount| amount.signed());
    for payment in payments {
        if payment.is_opening_balance() {
            entries.skip(payment.line, Reason::Balance {});
            continue;
        }

        let day = payment.day();
        let amount = payment.amount();
        if days.is_ambiguous(&day) {
            return Err(ambiguity_error(Topic::Days, &day, hints.map));
        }
        if numbers.is_ambiguous(amount) {
            return Err(ambiguity_error(Topic::Decimal, amount, hints.map));
        }

        // Files go back to the 1980s. Quicken marks a year from 2000 on with an apostrophe.
        let is_old = matches!(day.as_bytes(), [.., b'/' | b'.' | b'-', b'8' | b'9', _])
            && !payment.part("D").is_some_and(|day| day.contains('\''));
        let mut entry = Entry::at_line(payment.line);
        entry.add_date(
            "date",
            days.parse_date(&day, Some(if is_old { 19 } else { 20 })),
        );
        entry
            .add_number("amount", number(amount))
            .add_text("account", payment.account);
        entry.add_text(
            "counterparty_account",
            payment.other_account().unwrap_or_default(),
        );

        let mut split = 0;
        let mut letters_in_split = Vec::new();
        for (letter, text) in payment.parts {
            // A split without a category has no `S`, so it begins where a letter repeats.
            if matches!(letter, "S" | "E" | "$") {
                if letter == "S" || split == 0 || letters_in_split.contains(&letter) {
                    split += 1;
                    letters_in_split.clear();
                }
                letters_in_split.push(letter);
            }
            match letter {
                "D" | "T" | "U" => continue,
                "P" => entry.add_text("counterparty", text),
                "M" => entry.add_text("description", text),
                "L" => entry.add_text("category", text),
                "N" => entry.add_text("reference", text),
                "C" => entry.add_text("cleared", text),
                "A" => entry.add_text("address", text),
                "S" => entry.add_text(&format!("split_{split}.category"), text),
                "E" => entry.add_text(&format!("split_{split}.description"), text),
                "$" => entry.add_number(&format!("split_{split}.amount"), number(text)),
                _ => entry.add_text("note", &format!("{letter}{text}")),
            };
        }
        entries.push(entry)?;
    }
    entries.finish(Format::Qif)
}

/// Splits a file into the payments of its bank, cash and card sections. Other sections, and a last
/// payment without its end, are reported to `entries`.
fn split_payments<'t>(text: &'t str, entries: &mut Entries) -> Vec<Payment<'t>> {
    let mut section = String::new();
    let mut account = "";
    let mut payments = Vec::new();
    let mut open = None;
    for (line, text) in (1..).zip(text.lines()) {
        // `!` begins a section, `^` ends a payment, and `T` is a payment's amount.
        match text.trim().split_at_checked(1) {
            Some(("!", name)) => {
                payments.extend(open.take());
                section = name.to_lowercase();
                if section.starts_with("type:") && !PAYMENT_SECTIONS.contains(&section.as_str()) {
                    let what = name.to_owned();
                    entries.skip(line, Reason::OtherThing { what });
                }
            }
            Some(("^", _)) => payments.extend(open.take()),
            Some(("N", name)) if section == "account" => account = name,
            Some((letter, value)) if PAYMENT_SECTIONS.contains(&section.as_str()) => {
                let payment = open.get_or_insert_with(|| Payment {
                    line,
                    account,
                    parts: Vec::new(),
                });
                if letter == "T" && payment.part("T").is_some() {
                    payments.push(payment.split_off_first(line));
                }
                payment.parts.push((letter, value));
            }
            _ => {}
        }
    }

    if let Some(payment) = open {
        entries.skip(payment.line, Reason::CutOff {});
    }
    payments
}

impl<'t> Payment<'t> {
    /// The trimmed text of the payment's first line that begins with the letter `code`.
    fn part(&self, code: &str) -> Option<&'t str> {
        self.parts
            .iter()
            .find(|(letter, _)| *letter == code)
            .map(|(_, text)| text.trim())
    }

    /// The date in normal form, so that `1/ 1' 5` becomes `1/01/05`.
    fn day(&self) -> String {
        let day = self.part("D").unwrap_or_default();
        let separator = day.matches(['/', '.', '-']).next().unwrap_or("/");
        day.replace('\'', separator)
            .replace(&format!("{separator} "), &format!("{separator}0"))
    }

    /// Splits two payments between which the `^` is missing, at the second date line if there is
    /// one. Returns the first payment. `self` becomes the second, which is reported at `line`.
    fn split_off_first(&mut self, line: u64) -> Self {
        let mut days = self
            .parts
            .iter()
            .enumerate()
            .filter(|(_, (letter, _))| *letter == "D");
        let second = days.nth(1).map_or(self.parts.len(), |(index, _)| index);
        let next = Self {
            line,
            account: self.account,
            parts: self.parts.split_off(second),
        };
        std::mem::replace(self, next)
    }

    /// The other account of a transfer, which stands in place of the category: `[Savings]`, or
    /// `[Savings]/Class`.
    fn other_account(&self) -> Option<&'t str> {
        let (name, _) = self.part("L")?.strip_prefix('[')?.split_once(']')?;
        // The `L` of a split payment only repeats its first part.
        let splits = self.parts.iter().filter(|(letter, _)| *letter == "$");
        (splits.count() < 2).then_some(name)
    }

    /// Whether it is named as an opening balance, or is a transfer from the account to itself.
    fn is_opening_balance(&self) -> bool {
        let has_such_name = self
            .part("P")
            .is_some_and(|payee| OPENING_BALANCE_NAMES.contains(&payee.to_lowercase().as_str()));
        has_such_name
            || self
                .other_account()
                .is_some_and(|other| other == self.account.trim())
    }

    /// The payment's amount as it is written, in its line `T` or else `U`. It is empty if there is
    /// neither.
    fn amount(&self) -> &'t str {
        self.part("T")
            .or_else(|| self.part("U"))
            .unwrap_or_default()
    }
}
