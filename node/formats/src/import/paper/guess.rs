//! Guesses what a bill says from the rows of its text.
//!
//! A value stands behind its label or below it. No rule knows one company's layout. A paper is taken for a bill only
//! if it calls itself one and has a total.

mod labels;
#[cfg(test)]
mod tests;
mod values;

use std::{cmp::Reverse, ops::Range};

use allod_protocol::model::value::{Date, Decimal};

use self::{
    labels::Role,
    values::{Day, Money},
};
use super::{
    Category, Reading, iban,
    rows::{self, Cell, Row},
};

/// A paper names itself within this many rows, in a cell of at most this many words.
const HEAD_ROWS: usize = 40;
const HEADING_WORDS_MAX: usize = 8;
/// Another column may put one row between a label and the value below it.
const BELOW_ROWS: usize = 2;
const NAME_WORDS_MAX: usize = 6;
/// The legal forms with which the name of a company ends, without their points.
const LEGAL_FORMS: [&str; 28] = [
    "Ltd", "LTD", "Limited", "plc", "PLC", "Inc", "LLC", "LLP", "Corp", "SA", "SAS", "SASU", "SARL", "Sarl", "EURL",
    "GmbH", "AG", "KG", "SE", "eG", "BV", "bv", "NV", "SL", "SAU", "SpA", "Srl", "SRL",
];

pub(super) fn reading(rows: &[Row]) -> Reading {
    let text = rows::text(rows);
    let sheet = Sheet::of(rows);
    let (Some(category), Some(total)) = (sheet.category(), sheet.total()) else {
        return Reading { text, ..Reading::default() };
    };
    let is_credit = category == Category::CreditNote || total.amount.is_negative();
    let currency = values::currency_code(total.currency, &text);
    let is_month_first = sheet.is_month_first().unwrap_or(currency == Some("USD"));
    let date = sheet.date(is_month_first);
    let (zero, direct_debit) = (Decimal::new(0, 0), sheet.labelled(Role::Collected).next().is_some());
    let is_paid = sheet.labelled(Role::Paid).next().is_some()
        || sheet.largest(&[Role::Payable]).is_some_and(|left| left.amount == zero);
    Reading {
        category: if is_credit { Category::CreditNote } else { Category::Bill },
        author: sheet.author(),
        reference: sheet.reference(),
        date,
        due: sheet.days(Role::Due, is_month_first).find(|due| Some(*due) >= date),
        amount: Some(if is_credit && !total.amount.is_negative() { total.amount.negated() } else { total.amount }),
        payable: is_paid.then_some(zero),
        currency: currency.map(str::to_owned),
        iban: iban::list(text.lines().flat_map(iban::find)),
        direct_debit,
        text,
        ..Reading::default()
    }
}

/// The rows of a paper, and the labels in them in the order of reading.
struct Sheet<'r> {
    rows: &'r [Row],
    labels: Vec<Label<'r>>,
}

struct Label<'r> {
    role: Role,
    row: usize,
    column: usize,
    cell: &'r Cell,
    /// Its place in the text of the cell.
    place: Range<usize>,
}

impl<'r> Sheet<'r> {
    fn of(rows: &'r [Row]) -> Self {
        let mut labels = Vec::new();
        for (row, cells) in rows.iter().enumerate() {
            for (column, cell) in cells.iter().enumerate() {
                let found = labels::find(&cell.text).into_iter();
                labels.extend(found.map(|(role, place)| Label { role, row, column, cell, place }));
            }
        }
        Self { rows, labels }
    }

    /// What the largest heading says. Without one, the label of an invoice's number or date will do.
    fn category(&self) -> Option<Category> {
        let headings = self.head().filter(|label| {
            let is_short = label.cell.text.split_whitespace().count() <= HEADING_WORDS_MAX;
            match label.role {
                Role::Bill => is_short,
                Role::Reference | Role::Issued => true,
                Role::CreditNote | Role::NoBill => is_short && label.place.start == 0,
                _ => false,
            }
        });
        // Sizes within a point of each other are the same. Of equal ones, the first is taken.
        match headings.min_by_key(|label| Reverse(label.cell.size.round() as i64))?.role {
            Role::NoBill => None,
            Role::CreditNote => Some(Category::CreditNote),
            _ => Some(Category::Bill),
        }
    }

    fn total(&self) -> Option<Money> {
        self.largest(&[Role::Gross]).or_else(|| self.largest(&[Role::Total, Role::Payable]))
    }

    /// The largest amount with such a label, since the totals of a bill's parts are smaller than its own.
    fn largest(&self, roles: &[Role]) -> Option<Money> {
        let amounts = roles.iter().flat_map(|role| self.labelled(*role)).flat_map(|label| {
            let behind = values::amounts(&self.behind(label).collect::<Vec<_>>().join("\t"));
            // An amount below counts only if it stands alone in its cell, with at most a currency.
            let is_bare = |cell: &&str| cell.chars().filter(|letter| letter.is_alphabetic()).count() <= 3;
            let below = || self.below(label).filter(is_bare).map(values::amounts).unwrap_or_default();
            if behind.is_empty() { below() } else { behind }
        });
        amounts.max_by_key(|money| (money.amount.millionths().map(i128::unsigned_abs), money.currency.is_some()))
    }

    /// The order of day and month, if a day of the paper can be read in only one.
    fn is_month_first(&self) -> Option<bool> {
        let mut days = self.rows.iter().flatten().flat_map(|cell| values::days(&cell.text));
        days.find(|day| day.day_first.is_some() != day.month_first.is_some()).map(|day| day.day_first.is_none())
    }

    /// The day with the best label, or one beside a heading, or else the first one in a row that names no other day.
    fn date(&self, is_month_first: bool) -> Option<Date> {
        let labelled = [Role::Issued, Role::Date].into_iter().flat_map(|role| self.days(role, is_month_first));
        let headings = self.head().filter(|it| matches!(it.role, Role::Bill | Role::CreditNote | Role::Reference));
        let beside = headings.flat_map(|label| self.behind(label)).filter_map(|text| first_day(text, is_month_first));
        let others: Vec<_> = self.labelled(Role::Due).chain(self.labelled(Role::OtherDay)).map(|it| it.row).collect();
        let rows = self.rows.iter().enumerate().take(HEAD_ROWS).filter(|(row, _)| !others.contains(row));
        let bare = rows.flat_map(|(_, row)| row).filter_map(|cell| first_day(&cell.text, is_month_first));
        labelled.chain(beside).chain(bare).next()
    }

    fn days(&self, role: Role, is_month_first: bool) -> impl Iterator<Item = Date> {
        let day = move |text| first_day(text, is_month_first);
        self.labelled(role).filter_map(move |label| self.near(label).find_map(day))
    }

    /// A credit note's own number comes before that of the bill which it names.
    fn reference(&self) -> Option<String> {
        let labels = [Role::CreditNote, Role::Reference, Role::Bill].into_iter().flat_map(|role| self.labelled(role));
        labels.filter(|label| label.role == Role::Reference || label.row < HEAD_ROWS).find_map(|label| {
            // Below a heading stands an address more often than a number.
            let is_alone = |text: &&str| label.role == Role::Reference || !text.trim().contains(' ');
            self.behind(label).take(2).chain(self.below(label).filter(is_alone)).find_map(reference)
        })
    }

    /// The first name of a company that is not marked as the customer's.
    fn author(&self) -> Option<String> {
        let buyers = self.labelled(Role::Buyer).flat_map(|label| self.near(label));
        let buyers: Vec<String> = buyers.filter_map(company).collect();
        self.rows.iter().flatten().filter_map(|cell| company(&cell.text)).find(|name| !buyers.contains(name))
    }

    fn head(&self) -> impl Iterator<Item = &Label<'r>> {
        self.labels.iter().take_while(|label| label.row < HEAD_ROWS)
    }

    fn labelled(&self, role: Role) -> impl Iterator<Item = &Label<'r>> {
        self.labels.iter().filter(move |label| label.role == role)
    }

    /// The rest of a label's cell, the next cell, and the one below.
    fn near(&self, label: &Label<'r>) -> impl Iterator<Item = &'r str> {
        self.behind(label).take(2).chain(self.below(label))
    }

    /// The rest of a label's cell, and the cells of its row up to one that begins with another label.
    fn behind(&self, label: &Label<'r>) -> impl Iterator<Item = &'r str> {
        let later = &self.labels[self.labels.partition_point(|it| (it.row, it.column) <= (label.row, label.column))..];
        let next = later.iter().take_while(|it| it.row == label.row).find(|it| it.place.start == 0);
        let row = &self.rows[label.row];
        let cells = &row[label.column + 1..next.map_or(row.len(), |next| next.column)];
        [&label.cell.text[label.place.end..]].into_iter().chain(cells.iter().map(|cell| cell.text.as_str()))
    }

    fn below(&self, label: &Label<'r>) -> Option<&'r str> {
        let mut cells = self.rows[label.row + 1..].iter().take(BELOW_ROWS).flatten();
        cells.find(|cell| cell.left < label.cell.right && label.cell.left < cell.right).map(|cell| cell.text.as_str())
    }
}

fn first_day(text: &str, is_month_first: bool) -> Option<Date> {
    let Day { day_first, month_first, .. } = values::days(text).into_iter().next()?;
    if is_month_first { month_first.or(day_first) } else { day_first.or(month_first) }
}

/// The word with which a text begins, after signs such as `#` and `n°`, if it has a digit and is no day or amount.
fn reference(text: &str) -> Option<String> {
    let words = text.split([' ', ':', '#', '°']).filter(|word| !word.starts_with('('));
    let mut words = words.map(|word| word.trim_matches(|it: char| !it.is_alphanumeric()));
    let word = words.find(|word| !["", "n", "no", "nr"].contains(&word.to_lowercase().as_str()))?;
    let is_day = values::days(text).first().is_some_and(|day| text.find(word) == Some(day.place.start));
    let is_number =
        word.contains(|letter: char| letter.is_ascii_digit()) && !is_day && values::amounts(word).is_empty();
    is_number.then(|| word.to_owned())
}

/// The name before a legal form, if a part of the text begins with it.
fn company(text: &str) -> Option<String> {
    text.split(['|', '·', '•', ':']).flat_map(|part| part.split(" - ")).find_map(|part| {
        let words: Vec<&str> = part.split_whitespace().take(NAME_WORDS_MAX).collect();
        let is_form = |word: &&str| LEGAL_FORMS.contains(&word.replace(['.', ','], "").as_str());
        let last = words.iter().rposition(is_form).filter(|last| *last > 0)?;
        let is_name = words[..last].iter().filter(|word| word.starts_with(char::is_lowercase)).count() <= 1;
        (is_name && words[0].contains(char::is_alphabetic))
            .then(|| words[..=last].join(" ").trim_end_matches(',').to_owned())
    })
}
