//! Holds a guessed amount against the other amounts of its bill.
//!
//! The bill confirms it if it is the sum of amounts before it, and no further amount follows that
//! could be a deduction. A bill with only one amount, apart from its tax, confirms that one too.
//! This is arithmetic, so it works in any language.

use allod_api::Subtype;
use allod_protocol::model::value::{Date, Decimal};
use itertools::Itertools;

use super::{
    labels::{Role, has_any_word, has_role, split_sentences},
    mail::MONTHLY,
    values::{WrittenDate, find_amounts_among_dates, find_dates},
};
use crate::import::{
    cell_parsing::parse_plain_number,
    document::{AMOUNT_LINES_MAX, Category, DocumentContent},
};

// The words are in lower case without accents. One that ends with `*` is the beginning of a word.
const TAXES: &str = "vat tax taxes gst hst pst tva mwst ust umsatzsteuer mehrwertsteuer btw iva";
/// An amount beside one of these is about something else than this payment.
const SMALL_PRINT: &str = "late penalt* penalit* indemnit* retard verzug* capital stammkapital";
/// A deduction stands within this many lines below the total.
const FOLLOWING_LINES: usize = 6;
/// How many amounts before a total may be its items, and how many may be added or deducted.
const ITEMS_MAX: usize = 60;
const TERMS_MAX: usize = 5;
/// Only this many amounts and rates are looked at, since a stranger writes them.
const ENTRIES_MAX: usize = 300;
const RATES_MAX: usize = 8;
/// No country's tax is higher, in per cent.
const RATE_MAX: i128 = 27;
/// One unit and one cent in millionths, and a bound that keeps products from overflowing.
const UNIT: i128 = 1_000_000;
const CENT: i128 = 10_000;
const AMOUNT_MAX: i128 = 10_i128.pow(21);

/// One amount in a bill's text.
#[derive(Clone, Copy)]
struct Entry {
    line: usize,
    /// In millionths, without its sign. It is not zero.
    size: i128,
    is_negative: bool,
}

/// The amounts of a bill, in the order of reading.
pub(in crate::import::document) struct Sums {
    lines: Vec<String>,
    entries: Vec<Entry>,
    /// Each amount before tax, with its tax at a rate that the bill prints.
    taxed: Vec<(i128, i128)>,
    /// The rates that the bill prints, in millionths of a per cent.
    rates: Vec<i128>,
}

impl Sums {
    pub(in crate::import::document) fn of(text: &str) -> Self {
        let split = |line: &str| {
            if line.contains('\t') {
                vec![line.to_owned()]
            } else {
                split_sentences(line)
            }
        };
        let mut lines = text.lines().flat_map(split).collect_vec();
        lines.retain(|line| !line.trim().is_empty());

        let entries_of = |(line, text): (usize, &String)| {
            let amounts = find_amounts_among_dates(text).into_iter();
            let amounts = amounts.filter_map(|money| money.amount.millionths());
            amounts.map(move |amount| Entry {
                line,
                size: amount.abs(),
                is_negative: amount < 0,
            })
        };
        let entries = lines.iter().enumerate().flat_map(entries_of);
        let entries = entries.filter(|entry| (1..AMOUNT_MAX).contains(&entry.size));
        let entries = entries.take(ENTRIES_MAX).collect_vec();

        let rates = find_rates(text);
        let sizes = || entries.iter().map(|entry| entry.size).unique();
        let is_taxed = |(net, tax): &(i128, i128)| is_tax_of(*tax, *net, &rates);
        let taxed = sizes()
            .cartesian_product(sizes())
            .filter(is_taxed)
            .collect();
        Self {
            lines,
            entries,
            taxed,
            rates,
        }
    }

    /// Notes on a bill whether its text confirms what it asks for, and the line of each amount. If
    /// the lines below that amount go on to another sum, the bill gets that one.
    pub(in crate::import::document) fn check(&self, bill: &mut DocumentContent) {
        let Some(guessed) = bill.payable.or(bill.amount).and_then(Decimal::millionths) else {
            return;
        };
        let instalments = bill.instalments.iter();
        let instalments = instalments.filter_map(|(_, amount)| amount.millionths());
        let instalments = instalments.chain(self.coming_instalments(bill.date));
        let instalments = instalments.collect_vec();

        let mut asked = guessed.abs();
        let mut is_plain = true;
        if let Some(sum) = self.find_continuation(asked, &instalments)
            && bill.category == Category::Bill
        {
            // Any other addition may be a fee for paying late, and a deduction may be a discount.
            let is_reminder = bill.subtype == Some(Subtype::Reminder);
            let is_with_tax = self.is_tax(sum - asked, sum);
            let is_labelled =
                |position: usize| has_role(&self.lines[self.entries[position].line], Role::Payable);
            let follows_balance = bill.payable.is_some() && self.positions_of(sum).any(is_labelled);
            is_plain = sum > asked && (is_reminder || is_with_tax || follows_balance);

            let amount = Some(to_decimal(sum));
            if is_with_tax && bill.payable.is_none() {
                bill.amount = amount;
            } else {
                bill.payable = amount;
            }
            asked = sum;
        }

        bill.is_amount_confirmed = asked == 0 || is_plain && self.confirms(asked, &instalments);
        let others = self.entries.iter().rev().map(|entry| entry.size);
        let sizes = [asked].into_iter().chain(others).unique();
        let with_line = |size| Some((to_decimal(size), self.line_of(size, &instalments)?));
        bill.amount_lines = sizes.filter_map(with_line).take(AMOUNT_LINES_MAX).collect();
    }

    /// The monthly amounts that begin after a bill of the day `issued`, and so change nothing on it.
    fn coming_instalments(&self, issued: Option<Date>) -> impl Iterator<Item = i128> {
        let is_coming = move |entry: &&Entry| {
            let line = &self.lines[entry.line];
            let is_later = |day: &WrittenDate| issued.is_some() && day.resolve(false) > issued;
            has_any_word(line, MONTHLY) && find_dates(line).iter().any(is_later)
        };
        self.entries.iter().filter(is_coming).map(|it| it.size)
    }

    /// The last amount that is the sum of others.
    pub(super) fn last_sum(&self) -> Option<Decimal> {
        let position = (0..self.entries.len()).rfind(|position| self.is_sum(*position))?;
        Some(to_decimal(self.entries[position].size))
    }

    /// Whether one of its amounts is another one with its tax.
    pub(super) fn has_taxed_sum(&self) -> bool {
        self.entries.iter().any(|it| self.is_taxed_sum(it.size))
    }

    fn confirms(&self, total: i128, instalments: &[i128]) -> bool {
        let positions = self.positions_of(total).collect_vec();
        let is_repeated =
            |position: usize| position > 0 && self.entries[position - 1].size == total;
        let is_result = |position: &usize| self.is_sum(*position) || is_repeated(*position);
        let is_alone = || {
            let mut entries = self.entries.iter();
            entries.all(|entry| self.is_explained(entry, total, instalments))
        };

        // An amount that first stands as an item, or in a box at the top, is followed by anything.
        let first_result = positions.iter().position(is_result);
        let first_checked = first_result.unwrap_or(positions.len().saturating_sub(1));
        let mut checked = positions[first_checked..].iter();
        !positions.is_empty()
            && (first_result.is_some() || self.is_taxed_sum(total) || is_alone())
            && checked.all(|position| self.following(*position, instalments).is_empty())
    }

    fn positions_of(&self, size: i128) -> impl DoubleEndedIterator<Item = usize> {
        self.entries.iter().positions(move |it| it.size == size)
    }

    /// Whether the entry at `position` is the sum of two or more before it.
    fn is_sum(&self, position: usize) -> bool {
        let Entry { line, size, .. } = self.entries[position];
        let before = self.entries[position.saturating_sub(ITEMS_MAX)..position].iter();
        let before = before
            .rev()
            .filter(|entry| entry.size != size)
            .collect_vec();

        // In a table, the last amount of each line counts.
        let items = before.iter().filter(|entry| entry.line != line);
        let items = items.dedup_by(|one, other| one.line == other.line);
        let mut sum = 0;
        for item in items {
            sum += if item.is_negative {
                -item.size
            } else {
                item.size
            };
            if sum.abs() == size {
                return true;
            }
        }

        // A payment is deducted with or without its sign.
        let mut results = vec![0];
        for term in before.iter().take(TERMS_MAX) {
            if results.iter().any(|result| result + term.size == size) {
                return true;
            }
            let both = |result: &i128| [result + term.size, result - term.size];
            results = results.iter().flat_map(both).collect();
        }

        let mut pairs = before.iter().take(2 * TERMS_MAX).array_combinations();
        pairs.any(|[later, earlier]| [later.size, -later.size].contains(&(size - earlier.size)))
    }

    fn is_taxed_sum(&self, total: i128) -> bool {
        self.taxed.iter().any(|(net, tax)| net + tax == total)
    }

    /// Whether an amount is the tax within `total`, by its rate or by its line.
    fn is_tax(&self, tax: i128, total: i128) -> bool {
        let is_named = |position: usize| {
            let entry = self.entries[position];
            !entry.is_negative && has_any_word(&self.lines[entry.line], TAXES)
        };
        let is_small = tax > 0 && tax * 100 <= (total - tax) * RATE_MAX;
        is_small
            && (is_tax_of(tax, total - tax, &self.rates) || self.positions_of(tax).any(is_named))
    }

    /// Whether an entry is no deduction from `total` and no addition to it.
    fn is_explained(&self, entry: &Entry, total: i128, instalments: &[i128]) -> bool {
        let line = &self.lines[entry.line];
        let is_in_tax_table =
            |(net, tax): &(i128, i128)| *net < total && [*net, *tax].contains(&entry.size);
        let is_part = self.is_tax(entry.size, total)
            || self.is_tax(total - entry.size, total)
            || self.taxed.iter().any(is_in_tax_table)
            || instalments.contains(&entry.size);

        entry.size == total
            || is_part && !entry.is_negative
            || has_role(line, Role::Discount)
            || has_any_word(line, SMALL_PRINT)
            || entry.size > total && has_role(line, Role::OtherSum)
    }

    /// The entries closely below the one at `position`.
    fn entries_below(&self, position: usize) -> impl Iterator<Item = &Entry> {
        let last_line = self.entries[position].line + FOLLOWING_LINES;
        let later = self.entries[position + 1..].iter();
        later.take_while(move |entry| entry.line <= last_line)
    }

    /// Those entries closely below the one at `position` that may change it.
    fn following(&self, position: usize, instalments: &[i128]) -> Vec<&Entry> {
        let total = self.entries[position].size;
        let below = self.entries_below(position);
        let unexplained = below.filter(|entry| !self.is_explained(entry, total, instalments));
        unexplained.collect()
    }

    /// The amount that `total` comes to with the amounts closely below it.
    fn find_continuation(&self, total: i128, instalments: &[i128]) -> Option<i128> {
        let position = self.positions_of(total).next_back()?;
        let mut change = 0;
        for entry in self.entries_below(position) {
            let line = &self.lines[entry.line];
            let is_result = [total + change, total - change].contains(&entry.size);
            let is_other_matter = has_any_word(line, SMALL_PRINT) || has_role(line, Role::OtherSum);
            if is_result && !is_other_matter {
                let is_change = entry.size > total || !self.is_explained(entry, total, instalments);
                return is_change.then_some(entry.size);
            }
            change += entry.size;
        }
        None
    }

    /// The last line with this amount, for a person to read. It has the line above if it has no
    /// words, and the next line that may change the amount.
    fn line_of(&self, size: i128, instalments: &[i128]) -> Option<String> {
        let position = self.positions_of(size).next_back()?;
        let line = self.entries[position].line;
        let has_words = self.lines[line].matches(char::is_alphabetic).count() > 3;
        let first = if has_words {
            line
        } else {
            line.saturating_sub(1)
        };

        let next = self
            .following(position, instalments)
            .first()
            .map(|it| it.line);
        let shown = (first..=line).chain(next).dedup();
        let mut shown = shown.map(|line| self.lines[line].split_whitespace().join(" "));
        Some(shown.join(" · "))
    }
}

/// The percentages in a text that may be rates of tax.
fn find_rates(text: &str) -> Vec<i128> {
    let rate_before = |(end, _): (usize, &str)| {
        let is_apart = |letter: char| !letter.is_ascii_digit() && !".,".contains(letter);
        let number = text[..end].trim_end().rsplit(is_apart).next()?;
        parse_plain_number(&number.replace(',', "."))?.millionths()
    };
    let rates = text.match_indices('%').filter_map(rate_before);
    let rates = rates.filter(|rate| (UNIT..=RATE_MAX * UNIT).contains(rate));
    rates.unique().take(RATES_MAX).collect()
}

/// Whether `tax` is one of the `rates` of `net`, to the five cents to which Swiss bills round.
fn is_tax_of(tax: i128, net: i128, rates: &[i128]) -> bool {
    let fits = |rate: &i128| (net * rate / (100 * UNIT) - tax).abs() <= 3 * CENT;
    rates.iter().any(fits)
}

fn to_decimal(millionths: i128) -> Decimal {
    Decimal::new(millionths, 6)
}

#[cfg(test)]
mod tests {
    use crate::import::document::guess;

    /// What a bill with these lines asks for, with `?` unless it confirms that.
    fn asked(lines: &str) -> String {
        let bill = guess(lines);
        let amount = bill.payable.or(bill.amount).expect(lines);
        format!(
            "{amount}{}",
            if bill.is_amount_confirmed { "" } else { "?" }
        )
    }

    #[test]
    fn a_bills_own_sum_confirms_its_amount() {
        for lines in [
            "Water\t$78.55\nGST\t$7.85\nTotal amount due\t$86.40",
            "Oars\t2\t20.00\t40.00\nRope\t1\t46.40\t46.40\nTotal\t86.40\nof which VAT\t14.40",
            "Last bill\t131.05\nPayment\t131.05\nPower\t86.40\nAmount due\t86.40\nAmount due after 3 May\t87.70",
            "Total\t136.40\nDeposit\t50.00\nBalance due\t86.40",
            "Total TTC\t86,40 €\nHT\t72,00\nTVA 20 %\t14,40\nIndemnité de recouvrement : 40 €",
            "Total\t€86.40",
            "Summe\t72,00\nMwSt.\t14,40\nEndtotal\t86,40",
            "Arbeit\t80,--\nMaterial\t6,40\nSumme\t86,40",
            "Summe\t984,00\nBezahlt\t-920,00\nNachzahlung\t64,00\nTeilbetrag\t22,40\nZu zahlen\t86,40",
            "Datum 29.12.2026\nSumme\t186,40\nAbschläge\t-100,00\nNachzahlung\t86,40\n\
             Ihr neuer Abschlag ab 01.02.2027 beträgt 104,00 €.",
            "Total\t136.40\nA deposit of 50.00 has been paid.\nBalance due\t86.40",
        ] {
            assert_eq!(asked(&format!("Invoice\n{lines}")), "86.4", "{lines}");
        }
    }

    #[test]
    fn a_deduction_or_a_lone_label_leaves_a_question_with_the_best_guess() {
        for (lines, expected) in [
            ("Oars\t120.00\nTotal\t120.00\nWe have your 50.00.", "120?"),
            (
                "Oars\t120.00\nTotal\t120.00\nAnticipo\t50.00\nResto\t70.00",
                "70?",
            ),
            ("Oars\t120.00\nTotal\t120.00\nAcompte 20 %\t24.00", "120?"),
            (
                "Summe\t120,00\nAnzahlung von 50,00 dankend erhalten",
                "120?",
            ),
            ("Last year\t99.00\nTotal\t120.00", "120?"),
        ] {
            assert_eq!(asked(&format!("Invoice\n{lines}")), expected, "{lines}");
        }
    }

    #[test]
    fn of_totals_in_two_columns_the_one_to_pay_is_the_bills() {
        let bill = guess("Facture\nSoins\t169,60\t63,48\nTotal\t169,60\t63,48\nÀ payer\t63,48 €");
        assert_eq!(bill.amount.unwrap().to_string(), "63.48");
    }

    #[test]
    fn a_bill_in_an_unknown_language_is_a_question_that_shows_its_line() {
        let text = "Faktura 77\nAbonament\t100,00 zł\nPodatek 23%\t23,00 zł\nDo zapłaty\t123,00 zł";
        assert_eq!(asked(text), "123?");
        assert_eq!(guess(text).amount_lines[0].1, "Do zapłaty 123,00 zł");
    }
}
