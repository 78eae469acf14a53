//! Quicken Interchange Format: the payments of bank, cash and card accounts. A split payment is one record, with its parts as fields.

use super::{
    Format, Hints, ImportError, Imported, Reason, Topic, Understood,
    csv::entries::{Entries, Entry},
    text::decode,
    written::{Days, Numbers},
};

/// The sections that hold payments.
const PAYMENTS: [&str; 5] = ["type:bank", "type:cash", "type:ccard", "type:oth a", "type:oth l"];

/// The lines of one payment, each as its letter and the rest.
struct Payment<'t> {
    line: u64,
    account: &'t str,
    parts: Vec<(&'t str, &'t str)>,
}

pub(super) fn recognises(text: &str) -> bool {
    text.lines().any(|line| line.get(..6).is_some_and(|start| start.eq_ignore_ascii_case("!type:")))
}

pub(super) fn read(bytes: &[u8], hints: &Hints<'_>) -> Result<Imported, ImportError> {
    let text = decode(bytes).0;
    let mut entries = Entries::of_payments(bytes);
    let payments = payments(&text, &mut entries);
    let (mut days, mut numbers) = (Days::default(), Numbers::default());
    for payment in &payments {
        days.observe(&payment.day());
        numbers.observe(payment.amount());
    }
    let days = days.or_said(hints.map.and_then(|map| map.day_order()));
    let numbers = hints.map.and_then(|map| map.point()).unwrap_or(numbers);
    let number = |text: &str| numbers.amount(text).map(|amount| amount.signed());
    for payment in payments {
        let (day, amount) = (payment.day(), payment.amount());
        if days.is_unclear(&day) {
            return Err(Understood::ambiguous(Topic::Days, &day, hints.map));
        }
        if numbers.is_unclear(amount) {
            return Err(Understood::ambiguous(Topic::Decimal, amount, hints.map));
        }
        // Quicken's files go back to the 1980s.
        let is_old = matches!(day.as_bytes(), [.., b'/', b'8' | b'9', _]);
        let mut entry = Entry::on(payment.line);
        entry.day("date", days.date(&day, Some(if is_old { 19 } else { 20 })));
        entry.number("amount", number(amount)).text("account", payment.account);
        let mut split = 0;
        for (letter, text) in payment.parts {
            split += usize::from(letter == "S");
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
    let (mut section, mut account) = (String::new(), "");
    let (mut payments, mut open) = (Vec::new(), None);
    for (line, text) in (1..).zip(text.lines()) {
        match text.trim().split_at_checked(1) {
            Some(("!", name)) => {
                payments.extend(open.take());
                section = name.to_lowercase();
                if section.starts_with("type:") && !PAYMENTS.contains(&section.as_str()) {
                    entries.skip(line, Reason::OtherThing { what: name.to_owned() });
                }
            }
            Some(("^", _)) => payments.extend(open.take()),
            Some(("N", name)) if section == "account" => account = name,
            Some(part) if PAYMENTS.contains(&section.as_str()) => {
                open.get_or_insert_with(|| Payment { line, account, parts: Vec::new() }).parts.push(part);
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
    fn part(&self, wanted: &str) -> Option<&'t str> {
        self.parts.iter().find(|(letter, _)| *letter == wanted).map(|(_, text)| text.trim())
    }

    /// `1/ 1' 5` is `1/01/05`.
    fn day(&self) -> String {
        self.part("D").unwrap_or_default().replace('\'', "/").replace("/ ", "/0")
    }

    fn amount(&self) -> &'t str {
        self.part("T").or_else(|| self.part("U")).unwrap_or_default()
    }
}
