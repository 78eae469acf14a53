//! Reads the payments of bank, cash and card accounts from the Quicken Interchange Format.
//!
//! A split payment is one record, with its parts as fields.

use super::{
    Encoded, Format, Hints, ImportError, Reason, Topic, Understood,
    cell_parsing::{Days, Numbers},
    csv::entries::{Entries, Entry},
    text::decode,
};

/// The sections that hold payments.
const PAYMENTS: [&str; 5] = [
    "type:bank",
    "type:cash",
    "type:ccard",
    "type:oth a",
    "type:oth l",
];
/// The lowercase names that programs give an account's opening balance.
const OPENINGS: [&str; 9] = [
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

pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<Encoded, ImportError> {
    let text = decode(bytes).0;
    let mut entries = Entries::of_payments(bytes);
    let payments = payments(&text, &mut entries);
    let mut days = Days::default();
    let mut numbers = Numbers::default();
    for payment in &payments {
        days.observe(&payment.day());
        numbers.observe(payment.amount());
    }

    let days = days.or_said(hints.map.and_then(|map| map.day_order()));
    let numbers = hints.map.and_then(|map| map.point()).unwrap_or(numbers);
    let number = |text: &str| numbers.amount(text).map(|amount| amount.signed());
    for payment in payments {
        if payment.is_opening_balance() {
            entries.skip(payment.line, Reason::Balance {});
            continue;
        }

        let day = payment.day();
        let amount = payment.amount();
        if days.is_unclear(&day) {
            return Err(Understood::ambiguous(Topic::Days, &day, hints.map));
        }
        if numbers.is_unclear(amount) {
            return Err(Understood::ambiguous(Topic::Decimal, amount, hints.map));
        }

        // Files go back to the 1980s. Quicken marks a year from 2000 on with an apostrophe.
        let is_old = matches!(day.as_bytes(), [.., b'/' | b'.' | b'-', b'8' | b'9', _])
            && !payment.part("D").is_some_and(|day| day.contains('\''));
        let mut entry = Entry::on(payment.line);
        entry.day("date", days.date(&day, Some(if is_old { 19 } else { 20 })));
        entry
            .number("amount", number(amount))
            .text("account", payment.account);
        entry.text(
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
                "P" => entry.text("counterparty", text),
                "M" => entry.text("description", text),
                "L" => entry.text("category", text),
                "N" => entry.text("reference", text),
                "C" => entry.text("cleared", text),
                "A" => entry.text("address", text),
                "S" => entry.text(&format!("split_{split}.category"), text),
                "E" => entry.text(&format!("split_{split}.description"), text),
                "$" => entry.number(&format!("split_{split}.amount"), number(text)),
                _ => entry.text("note", &format!("{letter}{text}")),
            };
        }
        entries.push(entry)?;
    }
    entries.finish(Format::Qif)
}

fn payments<'t>(text: &'t str, entries: &mut Entries) -> Vec<Payment<'t>> {
    let mut section = String::new();
    let mut account = "";
    let mut payments = Vec::new();
    let mut open = None;
    for (line, text) in (1..).zip(text.lines()) {
        match text.trim().split_at_checked(1) {
            Some(("!", name)) => {
                payments.extend(open.take());
                section = name.to_lowercase();
                if section.starts_with("type:") && !PAYMENTS.contains(&section.as_str()) {
                    let what = name.to_owned();
                    entries.skip(line, Reason::OtherThing { what });
                }
            }
            Some(("^", _)) => payments.extend(open.take()),
            Some(("N", name)) if section == "account" => account = name,
            Some((letter, value)) if PAYMENTS.contains(&section.as_str()) => {
                let payment = open.get_or_insert_with(|| Payment {
                    line,
                    account,
                    parts: Vec::new(),
                });
                if letter == "T" && payment.part("T").is_some() {
                    payments.push(payment.end_early(line));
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

    /// Splits two payments between which the `^` is missing. Returns the first, and becomes the
    /// second.
    fn end_early(&mut self, line: u64) -> Self {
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
            .is_some_and(|payee| OPENINGS.contains(&payee.to_lowercase().as_str()));
        has_such_name
            || self
                .other_account()
                .is_some_and(|other| other == self.account.trim())
    }

    fn amount(&self) -> &'t str {
        self.part("T")
            .or_else(|| self.part("U"))
            .unwrap_or_default()
    }
}
