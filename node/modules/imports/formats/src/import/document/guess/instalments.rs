//! Guesses the instalments in which a bill is paid.
//!
//! There is one rule: instalments add up to the bill. So no wording has to be known, and neither
//! next year's advance payments nor a list of earlier payments is taken for them.

use allod_protocol::model::value::{Date, Decimal};
use itertools::{Itertools, iproduct};

use super::{
    collection,
    labels::{Role, has_any_word, has_role, is_listed, split_passages, split_words},
    values,
};
use crate::import::document::{DocumentContent, INSTALMENTS_MAX, add_days, add_months};

// The words are in lower case without accents. One that ends with `*` is the beginning of a word.
/// What follows the number in "12 monthly payments".
const PAYMENTS: &str = "instalments installments payments debits raten monatsraten teilbetrag* \
    teilzahlung* abschlage* mensualites echeances versements prelevements fois termijnen";
/// Only a text with one of these has instalments. In another, the same numbers are its items.
const PLANS: &str = "instalment* installment* payments debit* plan schedule half halves quarterly \
    rate raten* monatsrate* teilbetr* teilzahlung* abschlage* falligkeit* zahlungsplan viertelj* \
    zahlungstermin* mensualite* echeances echeancier versements prelevements fois tranche* termijn*";
/// With one of these, instalments are only one way to pay.
const OFFERING: &str = "or can could option* prefer alternatively why spread ask call contact \
    available eligible qualify apply offer* konnen oder wahlweise moglich alternativ fragen \
    beantrag* wunsch ou pouvez possible demandez contactez";
/// What stands between the first and the last day of a period.
const PERIOD_LINKS: &str = "to until through bis au - –";
/// The numbers from two to twelve.
const NUMBERS: [&str; 11] = [
    "two zwei deux",
    "three drei trois",
    "four vier quatre",
    "five funf cinq",
    "six sechs",
    "seven sieben sept",
    "eight acht huit",
    "nine neun neuf",
    "ten zehn dix",
    "eleven elf onze",
    "twelve zwolf douze",
];
/// How many words may stand between the number and "payments".
const ADJECTIVES_MAX: usize = 3;
/// How many words may stand between "payments" and "9 x".
const WORDS_BEFORE_MAX: usize = 12;
/// A day without a year that would lie further ahead is one of the last weeks.
const AHEAD_DAYS_MAX: u16 = 345;
/// The most that a charge for credit adds to a bill, in per cent.
const CREDIT_CHARGE_MAX_PERCENT: i128 = 25;
/// Only this many lines, sentences with a number of payments, and amounts are tried, since a
/// stranger writes them.
const LINES_MAX: usize = 400;
const COUNTS_MAX: usize = 4;
const AMOUNTS_MAX: usize = 40;

/// An amount in millionths of its currency.
type Millionths = i128;

/// Gives a bill of the day `issued` the instalments that its text states. The first of them is then
/// its due day, unless the text names no day: their days are then estimates.
pub(super) fn add_to(bill: &mut DocumentContent, issued: Option<Date>, is_month_first: bool) {
    let balance = bill.payable.or(bill.amount);
    let Some(total) = balance.and_then(Decimal::millionths) else {
        return;
    };
    if total <= 0 || !has_any_word(&bill.text, PLANS) {
        return;
    }

    let search = Search {
        text: &bill.text,
        total,
        issued,
        due: bill.due,
        is_month_first,
    };
    // A list has the exact days, but items may add up too. So a stated number has the last word.
    let plan = match (search.find_listed(), search.find_counted()) {
        (Some(listed), Some(counted)) if listed.instalments.len() < counted.instalments.len() => {
            counted
        }
        (Some(plan), _) | (None, Some(plan)) => plan,
        (None, None) => return,
    };

    let sum: Millionths = plan.instalments.iter().map(|(_, amount)| amount).sum();
    if sum != total {
        bill.payable = Some(to_decimal(sum));
    }
    bill.due = plan.first_day;
    bill.instalments = plan
        .instalments
        .into_iter()
        .map(|(day, amount)| (day, to_decimal(amount)))
        .collect();
}

/// A phrase such as "12 monthly payments".
pub(super) struct Count {
    /// Where it begins in its text.
    pub(super) start: usize,
    end: usize,
    number: usize,
}

/// Finds the first number of payments in a text.
pub(super) fn find_count(text: &str) -> Option<Count> {
    let words = split_words(text);
    words.iter().enumerate().find_map(|(index, (word, range))| {
        let spelled = NUMBERS.iter().position(|names| is_listed(word, names));
        let number = word.parse().ok().or(spelled.map(|position| position + 2))?;
        let is_part_of_number = text[..range.start].ends_with(['.', ',', '/', '-', '£', '$', '€']);
        if is_part_of_number || !(2..=INSTALMENTS_MAX).contains(&number) {
            return None;
        }

        // In "instalments: 9 x £156" the noun comes first.
        let follows_noun = || {
            let mut earlier = words[..index].iter().rev().take(WORDS_BEFORE_MAX);
            earlier.any(|(word, _)| is_listed(word, PAYMENTS))
        };
        let (_, noun) = words[index + 1..]
            .iter()
            .take(ADJECTIVES_MAX + 1)
            .take_while(|(word, _)| word.starts_with(char::is_alphabetic))
            .find(|(word, _)| is_listed(word, PAYMENTS) || word == "x" && follows_noun())?;
        Some(Count {
            start: range.start,
            end: noun.end,
            number,
        })
    })
}

struct Plan {
    instalments: Vec<(Date, Millionths)>,
    /// The day of the first instalment, if the text states it.
    first_day: Option<Date>,
}

/// What is known of the bill whose instalments are looked for.
struct Search<'t> {
    text: &'t str,
    total: Millionths,
    issued: Option<Date>,
    due: Option<Date>,
    is_month_first: bool,
}

/// The days and the amounts in one line or sentence.
struct Line {
    days: Vec<Date>,
    amounts: Vec<Millionths>,
}

impl Search<'_> {
    /// Finds instalments that each have their day, in a table or in a sentence.
    fn find_listed(&self) -> Option<Plan> {
        let rows = self.read_lines(self.text.lines());
        let sentences = self.read_lines(split_passages(self.text).iter().map(String::as_str));
        // The amounts stand in the line of their days, or in one of the two below or above it.
        iproduct!([&rows, &sentences], [0, 1, -1, 2, -2], [false, true])
            .map(|(lines, offset, is_shared)| pair_up(lines, offset, is_shared))
            .find_map(|pairs| find_run(&pairs, self.total))
            .map(|instalments| Plan {
                first_day: instalments.first().map(|(day, _)| *day),
                instalments,
            })
    }

    fn read_lines<'l>(&self, lines: impl Iterator<Item = &'l str>) -> Vec<Line> {
        let read = |line: &str| Line {
            days: self.find_days_to_pay(line),
            amounts: find_amounts(&self.without_days(line))
                .into_iter()
                .filter(|amount| *amount < self.total)
                .collect(),
        };
        lines.take(LINES_MAX).map(read).collect()
    }

    /// A line without its days, since "15.05." would also read as an amount.
    fn without_days(&self, line: &str) -> String {
        let mut rest = line.to_owned();
        let days = values::find_dates_from(line, self.issued, AHEAD_DAYS_MAX);
        for day in days.into_iter().rev() {
            if line[day.range.end..].starts_with('.') && !line[day.range.clone()].contains(' ') {
                rest.replace_range(day.range, ";");
            }
        }
        rest
    }

    /// The days in a line on which something may be due. The date of the bill and the two ends of a
    /// period are none.
    fn find_days_to_pay(&self, line: &str) -> Vec<Date> {
        let written = values::find_dates_from(line, self.issued, AHEAD_DAYS_MAX);
        let mut rest = line.to_owned();
        for (first, last) in written.iter().tuple_windows() {
            let between = line[first.range.end..last.range.start].trim();
            if is_listed(&between.to_lowercase(), PERIOD_LINKS) {
                let period = first.range.start..last.range.end;
                rest.replace_range(period.clone(), &";".repeat(period.len()));
            }
        }

        let mut days = self.find_days(&rest);
        if has_role(line, Role::Issued) {
            days.retain(|day| Some(*day) != self.issued);
        }
        days
    }

    /// The days in a text that are not before the bill.
    fn find_days(&self, text: &str) -> Vec<Date> {
        values::find_dates_from(text, self.issued, AHEAD_DAYS_MAX)
            .iter()
            .filter_map(|day| day.resolve(self.is_month_first))
            .filter(|day| Some(*day) >= self.issued)
            .collect()
    }

    /// Finds instalments of which the text gives the number, as in "12 monthly payments of £47".
    fn find_counted(&self) -> Option<Plan> {
        let passages = split_passages(self.text);
        let counts = passages
            .iter()
            .enumerate()
            .filter(|(_, passage)| !is_offer(passage))
            .filter_map(|(index, passage)| Some((index, find_count(passage)?)));

        counts.take(COUNTS_MAX).find_map(|(index, count)| {
            let passage = &passages[index];
            let nearby = &passages[index.saturating_sub(1)..passages.len().min(index + 3)];
            let amounts = self
                .split_total(count.number, &nearby.join("\n"))
                .or_else(|| self.add_credit_charge(passage, &count))?;

            let first_day = self.find_first_day(nearby, &amounts);
            let start = first_day.or_else(|| add_months(self.issued?, 1))?;
            let instalments = (0..)
                .zip(amounts)
                .map(|(position, amount)| Some((nth_day(passage, start, position)?, amount)))
                .collect::<Option<_>>()?;
            Some(Plan {
                instalments,
                first_day,
            })
        })
    }

    /// Splits the total into equal amounts that the text names. The first or the last may be
    /// another one, which `count` may or may not include.
    fn split_total(&self, count: usize, text: &str) -> Option<Vec<Millionths>> {
        let mut stated = find_amounts(text);
        stated.truncate(AMOUNTS_MAX);

        iproduct!([count, count - 1], &stated).find_map(|(equal_count, usual)| {
            let mut amounts = vec![*usual; equal_count];
            let rest = self.total - amounts.iter().sum::<Millionths>();
            if rest == 0 && equal_count == count {
                return Some(amounts);
            }

            // The different one comes where the text has it.
            let position_of = |amount| stated.iter().position(|other| *other == amount);
            let is_first = position_of(rest)? < position_of(*usual)?
                || has_any_word(text, "first erste* premier*")
                    && !has_any_word(text, "last final letzte* dernier*");
            amounts.insert(if is_first { 0 } else { equal_count }, rest);
            Some(amounts)
        })
    }

    /// The amounts that a company collects, if they come to a little more than the total.
    fn add_credit_charge(&self, passage: &str, count: &Count) -> Option<Vec<Millionths>> {
        let usual = *find_amounts(&passage[count.end..]).first()?;
        let amounts = vec![usual; count.number];
        let charge = amounts.iter().sum::<Millionths>() - self.total;
        let is_plausible = charge > 0 && 100 * charge <= CREDIT_CHARGE_MAX_PERCENT * self.total;
        (is_plausible && collection::announces_debit(passage)).then_some(amounts)
    }

    /// The earliest day after the bill's own that stands with one of the `amounts`, or else the
    /// bill's due day, or else the earliest day nearby.
    fn find_first_day(&self, nearby: &[String], amounts: &[Millionths]) -> Option<Date> {
        let earliest = |passage: &String| {
            let days = self.find_days(passage).into_iter();
            days.filter(|day| Some(*day) != self.issued).min()
        };
        let names_amount =
            |passage: &&String| find_amounts(passage).iter().any(|it| amounts.contains(it));

        let with_amount = nearby.iter().filter(names_amount).filter_map(earliest);
        with_amount
            .min()
            .or(self.due)
            .or_else(|| nearby.iter().filter_map(earliest).min())
    }
}

/// Whether a sentence offers instalments, and does not state them.
fn is_offer(sentence: &str) -> bool {
    has_any_word(&sentence.replace(" on or ", " "), OFFERING)
        && !collection::announces_debit(sentence)
}

/// The positive amounts in a text.
fn find_amounts(text: &str) -> Vec<Millionths> {
    /// With a bound on each amount, no sum overflows.
    const AMOUNT_MAX: Millionths = 10_i128.pow(21);

    values::find_amounts_among_dates(text)
        .into_iter()
        .filter_map(|money| money.amount.millionths())
        .filter(|amount| (1..AMOUNT_MAX).contains(amount))
        .collect()
}

fn to_decimal(amount: Millionths) -> Decimal {
    Decimal::new(amount / 10_000, 2)
}

/// Pairs the days of each line with the amounts of the line `offset` further on.
///
/// Where they differ in number, the first amount goes to each day if it `is_shared`. Otherwise it
/// goes to the last one, since the others are those of a period or come before a grace period.
fn pair_up(lines: &[Line], offset: isize, is_shared: bool) -> Vec<(Date, Millionths)> {
    let mut pairs = Vec::new();
    for (index, Line { days, .. }) in lines.iter().enumerate() {
        let other = index.checked_add_signed(offset);
        let Some(Line { amounts, .. }) = other.and_then(|other| lines.get(other)) else {
            continue;
        };
        let Some(first) = amounts.first() else {
            continue;
        };

        if days.len() == amounts.len() {
            pairs.extend(days.iter().copied().zip(amounts.iter().copied()));
        } else if is_shared {
            pairs.extend(days.iter().map(|day| (*day, *first)));
        } else {
            pairs.extend(days.last().map(|day| (*day, *first)));
        }
    }
    pairs
}

/// Finds consecutive pairs, each with another day, whose amounts add up to `total`.
fn find_run(pairs: &[(Date, Millionths)], total: Millionths) -> Option<Vec<(Date, Millionths)>> {
    (0..pairs.len()).find_map(|start| {
        let mut sum = 0;
        let last = pairs[start..]
            .iter()
            .take(INSTALMENTS_MAX)
            .position(|pair| {
                sum += pair.1;
                sum == total
            })?;
        let run = &pairs[start..=start + last];
        let is_plan = run.iter().map(|(day, _)| day).all_unique();
        // A table in two columns is not read in the order of its days.
        is_plan.then(|| run.iter().copied().sorted().collect())
    })
}

/// The day of the instalment at `position`, by the interval that `passage` names, or else monthly.
fn nth_day(passage: &str, first: Date, position: u16) -> Option<Date> {
    if has_any_word(passage, "weekly wochentlich*") {
        add_days(first, 7 * position)
    } else if has_any_word(passage, "fortnightly biweekly") {
        add_days(first, 14 * position)
    } else if has_any_word(passage, "quarterly viertelj* quartal* trimestr*") {
        add_months(first, 3 * position)
    } else if has_any_word(passage, "half semiannual semi halbj* semestr*") {
        add_months(first, 6 * position)
    } else {
        add_months(first, position)
    }
}

#[cfg(test)]
mod tests {
    use crate::import::document::guess;

    /// The due day of a bill of 10 March 2026, its number of instalments, its first and its last.
    fn plan(text: &str) -> String {
        let bill = guess(&format!("Invoice\nInvoice date 10 March 2026\n{text}"));
        let due = bill.due.map_or("-".to_owned(), |due| due.to_string());
        match &bill.instalments[..] {
            [(_, first), .., (day, last)] => {
                format!("{due} {}: {first} to {last} {day}", bill.instalments.len())
            }
            _ => String::new(),
        }
    }

    #[test]
    fn a_number_of_payments_that_add_up_gives_instalments() {
        for (text, expected) in [
            (
                "Total £564.00\nYou pay in 12 monthly payments of £47.00, starting 1 April.",
                "2026-04-01 12: 47 to 47 2027-03-01",
            ),
            (
                "Charges for 1 April 2026 to 31 March 2027\nWater\t£264.00\nSewerage\t£300.00\n\
                 Total £564.00\nWe will collect 12 monthly payments of £47.00 from 15 April 2026.",
                "2026-04-15 12: 47 to 47 2027-03-15",
            ),
            (
                "Total £564.00\nTwelve monthly payments of £47.00",
                "- 12: 47 to 47 2027-03-10",
            ),
            (
                "Total £1,562.42\nFirst instalment of £158.42 due on 01/04/2026\n\
                 followed by 9 instalments of £156.00",
                "2026-04-01 10: 158.42 to 156 2027-01-01",
            ),
            (
                "Summe 1.000,00 €\nZahlbar in 3 Raten zu je 333,33 €, \
                 die letzte 333,34 €, ab 15.04.2026",
                "2026-04-15 3: 333.33 to 333.34 2026-06-15",
            ),
            (
                "Total £400.00\nWe will collect 12 payments of £36.00 from 2 April 2026.",
                "2026-04-02 12: 36 to 36 2027-03-02",
            ),
        ] {
            assert_eq!(plan(text), expected, "{text}");
        }
    }

    #[test]
    fn days_whose_amounts_add_up_give_instalments_in_any_layout() {
        for (text, expected) in [
            (
                "Total $4,208.36\n\
                 1st installment due 11/01/2026\tDelinquent after 12/10/2026\t$2,104.18\n\
                 2nd installment due 02/01/2027\tDelinquent after 04/10/2027\t$2,104.18",
                "2026-12-10 2: 2104.18 to 2104.18 2027-04-10",
            ),
            (
                "Total $900.01\nFirst half\tSecond half\n$450.01\t$450.00\n\
                 Due Apr 30, 2026\tDue Oct 31, 2026",
                "2026-04-30 2: 450.01 to 450 2026-10-31",
            ),
            (
                "Summe 412,00 €\nFällig in Raten von je 103,00 € \
                 am 15.05., 15.08., 15.11. und 15.02.",
                "2026-05-15 4: 103 to 103 2027-02-15",
            ),
            (
                "Summe 480,40 €\nDie Raten von je 120,10 € \
                 werden am 08.04., 08.07., 08.10. und 08.01.2027 abgebucht.",
                "2026-04-08 4: 120.1 to 120.1 2027-01-08",
            ),
            (
                "Total £41.00\nInstalments\n1 Apr 2026\t£11.00\t1 Jun 2026\t£10.00\n\
                 1 May 2026\t£10.00\t1 Jul 2026\t£10.00",
                "2026-04-01 4: 11 to 10 2026-07-01",
            ),
        ] {
            assert_eq!(plan(text), expected, "{text}");
        }
    }

    #[test]
    fn an_offer_advance_payments_and_items_are_no_instalments() {
        for text in [
            "Total £300.00\nYou can also pay in 3 instalments of £100.00.",
            "Total $90.00\nShort of money? Ask about 3 monthly payments of $30.00.",
            "Summe 90,00 €\nAuf Wunsch in 3 Raten zu 30,00 €.",
            "Summe 1.224,20 €\nNachzahlung 84,20 €\n\
             Künftig 11 Abschläge zu 105,00 € ab 01.04.2026",
            "Total £60.00\nLesson on 12 April 2026\t£30.00\nLesson on 19 April 2026\t£30.00",
            "1 April 2026 to 30 June 2026\t£25.00\n1 July 2026 to 31 July 2026\t£35.00\n\
             Total £60.00\nYou pay by Direct Debit.",
            "Total £60.00\n2 x £30.00",
            "Total £60.00\nPayments\n1 Jan 2026\t£30.00\n1 Feb 2026\t£30.00",
        ] {
            assert_eq!(plan(text), "", "{text}");
        }
    }
}
