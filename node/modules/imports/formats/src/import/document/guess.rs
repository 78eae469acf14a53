//! Guesses what a bill says from the rows of its text.
//!
//! A value comes after its label or below it. No rule knows one company's layout. A guess need not
//! be right, since it counts only once something confirms it.

mod collection;
mod details;
mod instalments;
pub(super) mod labels;
pub(super) mod mail;
pub(super) mod sums;
pub(super) mod terms;
#[cfg(test)]
mod tests;
pub(super) mod transfer;
pub(super) mod values;

use std::{cmp::Reverse, ops::Range};

use allod_api::Subtype;
use allod_protocol::model::value::{Date, Decimal};
use allod_text::{account, vocabulary::WORDS};
use itertools::Itertools;

use self::{collection::Collection, labels::Role, sums::Sums, values::Money};
use super::{
    Category, Details, DocumentContent, OtherDays,
    rows::{self, Cell, Row},
    with_checked_amount,
};
use crate::import::cell_parsing::parse_plain_number;

/// A document names itself within this many rows, in a cell of at most this many words.
const HEAD_ROWS: usize = 40;
const HEADING_WORDS_MAX: usize = 8;
/// Another column may put one row between a label and the value below it.
const BELOW_ROWS: usize = 2;
const NAME_WORDS_MAX: usize = 6;
/// These words also head a list of appointments, or a summary of the last bill.
const VAGUE_REMINDERS: [&str; 3] = ["reminder", "rappel", "herinnering"];
/// What a company calls the balance of an account that runs on from one statement to the next.
const RUNNING_BALANCES: &str = "balance kontostand saldo solde";
/// A balance with one of these is paid out.
const PAYOUTS: &str = "due refund* pay* rembours* payer auszahl* erstatt*";
/// A larger percentage near the word is the tax.
const DISCOUNT_MAX_PERCENT: i128 = 5;
/// The legal forms with which the name of a company ends, without their points.
const LEGAL_FORMS: [&str; 30] = [
    "Ltd", "LTD", "Limited", "plc", "PLC", "Inc", "LLC", "LLP", "Corp", "SA", "SAS", "SASU",
    "SARL", "Sarl", "EURL", "GmbH", "AG", "KG", "SE", "eG", "BV", "bv", "NV", "SL", "SAU", "SpA",
    "Srl", "SRL", "eV", "ASBL",
];

/// Guesses a document's values from its rows. One of no known sort gets only its text.
pub(super) fn guess_content(rows: &[Row]) -> DocumentContent {
    let text = rows::to_text(rows);
    let content = LabelledRows::read_in_both_orders(rows, |sheet| {
        let bill = sheet.as_bill(&text).map(with_checked_amount);
        let content = bill
            .or_else(|| sheet.as_other(&text))
            .or_else(|| sheet.as_price_notice(&text))
            .or_else(|| sheet.as_foreign_bill(&text))?;
        let author = sheet.author();
        Some(DocumentContent {
            details: sheet.details(author.as_deref()),
            author,
            ..content
        })
    });
    DocumentContent {
        text,
        ..content.unwrap_or_default()
    }
}

/// Guesses the other values of a document that is known to be a bill.
pub(super) fn guess_bill_without_amount(rows: &[Row]) -> DocumentContent {
    let total = Money {
        amount: Decimal::new(1, 0),
        currency: None,
    };
    DocumentContent {
        amount: None,
        payable: None,
        ..LabelledRows::new(rows).to_content(Category::Bill, total, rows::to_text(rows))
    }
}

/// Whether a text says that its bill is paid automatically.
pub(super) fn says_collected(text: &str) -> bool {
    collection::read(text) == Collection::Automatic
}

/// Guesses the details of a document that `author` issued.
pub(super) fn guess_details(rows: &[Row], author: Option<&str>) -> Details {
    LabelledRows::new(rows).details(author)
}

/// Gives an exact invoice the text of its pages, and guesses from them what its XML leaves out.
pub(super) fn complete_invoice(mut invoice: DocumentContent, rows: &[Row]) -> DocumentContent {
    let sheet = LabelledRows::new(rows);
    invoice.text = rows::to_text(rows);

    if invoice.lacks_due_day() {
        invoice.due = sheet.due(invoice.date, &invoice.text);
        invoice.is_due_guessed = true;
    }
    let printed = sheet.details(None);
    invoice.details.yearly_kwh = printed.yearly_kwh.or(invoice.details.yearly_kwh);
    invoice.details.renews_on = printed.renews_on;
    invoice
}

/// The rows of a document, and the labels in them in the order of reading.
struct LabelledRows<'r> {
    rows: &'r [Row],
    labels: Vec<Label<'r>>,
    /// How a day such as 03/04 is read, and whether the document proves that.
    is_month_first: bool,
    is_order_proven: bool,
}

/// Words such as "Total" or "Due date", which say what a nearby value is.
struct Label<'r> {
    role: Role,
    row: usize,
    column: usize,
    cell: &'r Cell,
    /// Its bytes in the text of the cell.
    range: Range<usize>,
}

impl Label<'_> {
    /// How many words its cell has, besides numbers and days.
    fn word_count(&self) -> usize {
        self.cell
            .text
            .split_whitespace()
            .filter(|word| word.contains(char::is_alphabetic))
            .count()
    }

    /// Whether it says "statement date", which a bank's statement does too.
    fn is_of_statement(&self) -> bool {
        labels::has_any_word(
            &self.cell.text[self.range.clone()],
            "statement notice bescheid*",
        )
    }

    /// Whether the number after this label is that of an earlier invoice, as after "replaces
    /// invoice".
    fn refers_to_replaced(&self) -> bool {
        let words = self.cell.text[self.range.clone()].to_lowercase();
        ["replace", "remplace", "ersetzt", "vervangt", "sostituisce"]
            .iter()
            .any(|verb| words.contains(verb))
    }
}

impl<'r> LabelledRows<'r> {
    fn new(rows: &'r [Row]) -> Self {
        let mut labels = Vec::new();
        for (row, cells) in rows.iter().enumerate() {
            for (column, cell) in cells.iter().enumerate() {
                for (role, place) in labels::find(&cell.text) {
                    labels.push(Label {
                        role,
                        row,
                        column,
                        cell,
                        range: place,
                    });
                }
            }
        }

        // Only a day that is valid in one order proves it, or a currency other than a dollar.
        let text = rows::to_text(rows);
        let currency = values::currency_code(None, &text);
        let mut days = text.split(['\n', '\t']).flat_map(values::find_dates);
        let proof = days.find(|day| day.day_first.is_some() != day.month_first.is_some());
        Self {
            rows,
            labels,
            is_order_proven: proof.is_some()
                || currency.is_some_and(|code| !WORDS.may_stand_for("$", code)),
            is_month_first: proof.map_or(currency == Some("USD"), |day| day.day_first.is_none()),
        }
    }

    /// Reads a document, and if that proves no order of day and month, its days in the other too.
    fn read_in_both_orders(
        rows: &'r [Row],
        read: impl Fn(&Self) -> Option<DocumentContent>,
    ) -> Option<DocumentContent> {
        let mut sheet = Self::new(rows);
        let mut content = read(&sheet)?;
        sheet.is_month_first = !sheet.is_month_first;
        if !sheet.is_order_proven
            && let Some(other) = read(&sheet)
            && [other.date, other.due] != [content.date, content.due]
        {
            content.other_days = Some(OtherDays {
                is_month_first: sheet.is_month_first,
                date: other.date,
                due: other.due,
                instalments: other.instalments,
            });
        }
        Some(content)
    }

    /// The document as a bill or a credit note, if it calls itself one and has an amount.
    fn as_bill(&self, text: &str) -> Option<DocumentContent> {
        let is_reminder = self.subtype() == Some(Subtype::Reminder);
        let category = self.category().or(is_reminder.then_some(Category::Bill))?;
        if self.denies_being_bill() {
            return None;
        }

        let Some(total) = self.total().or_else(|| find_unlabelled_total(text)) else {
            let is_credit = category == Category::CreditNote;
            return is_credit.then(|| self.as_credit_without_amount(text))?;
        };
        let mut bill = self.to_content(category, total, text.to_owned());
        let issued = bill.date;
        self.complete_terms(&mut bill, issued);
        Some(bill)
    }

    /// The document as a bill in a language that has no labels here: it adds tax to an amount, or
    /// it has a sum and an account. Only the person can confirm that.
    fn as_foreign_bill(&self, text: &str) -> Option<DocumentContent> {
        let sums = Sums::of(text);
        let is_payable = sums.last_sum().is_some() && !account::find(text).is_empty();
        let is_known = self.heading().is_some()
            || self.denies_being_bill()
            || self.labels_with_role(Role::Statement).next().is_some();
        if is_known || !is_payable && !sums.has_taxed_sum() {
            return None;
        }

        let bill = self.to_content(
            Category::Bill,
            find_unlabelled_total(text)?,
            text.to_owned(),
        );
        Some(DocumentContent {
            is_amount_confirmed: false,
            ..with_checked_amount(bill)
        })
    }

    /// The document as a credit note whose amount can't be read, if it names a bill. That bill is
    /// then not to be paid as it stands.
    fn as_credit_without_amount(&self, text: &str) -> Option<DocumentContent> {
        let is_of_bill = |label: &&Label<'r>| {
            matches!(label.role, Role::Bill | Role::Reference)
                && !labels::has_any_word(&label.cell.text[label.range.clone()], "credit")
        };
        let mut bill_labels = self.labels.iter().filter(is_of_bill);
        let refers_to = bill_labels.find_map(|label| self.reference_for(label))?;
        Some(DocumentContent {
            category: Category::CreditNote,
            reference: self.references().find(|own| *own != refers_to),
            refers_to: Some(refers_to),
            text: text.to_owned(),
            ..DocumentContent::default()
        })
    }

    /// Adds to a bill of the day `issued` what its words say about when it is paid.
    fn complete_terms(&self, bill: &mut DocumentContent, issued: Option<Date>) {
        if bill.direct_debit && bill.lacks_due_day() {
            let mut renewals = self.labelled_dates(Role::Renewal);
            bill.due = renewals.find(|day| Some(*day) >= issued);
        }
        if bill.category == Category::Bill {
            instalments::add_to(bill, issued, self.is_month_first);
        }
    }

    /// The document as a schedule, a payslip, a quote, a pro forma invoice or a receipt.
    fn as_other(&self, text: &str) -> Option<DocumentContent> {
        let heading = self.heading();
        let heading = match heading.filter(|label| other_subtype(label.role).is_some()) {
            None if self.denies_being_bill() => self.schedule_heading(text),
            heading => heading,
        }?;

        let subtype = other_subtype(heading.role).unwrap_or(Subtype::Schedule);
        let other = self.to_other(subtype, self.total(), text.to_owned());
        let title = if heading.word_count() <= HEADING_WORDS_MAX {
            heading.cell.text.as_str()
        } else {
            &heading.cell.text[heading.range.clone()]
        };
        Some(DocumentContent {
            heading: Some(title.to_owned()),
            reference: self.reference_for(heading),
            ..other
        })
    }

    /// The heading of a paper that says that it is no bill, if it is a schedule: it calls itself
    /// one, or it lists the days on which money is collected.
    fn schedule_heading(&self, text: &str) -> Option<&Label<'r>> {
        let named = self.labels_with_role(Role::Schedule).next();
        let lists_debits =
            collection::read(text) == Collection::Automatic && self.instalments().len() > 1;
        if named.is_none() && lists_debits {
            self.heading()
        } else {
            named
        }
    }

    /// The document as a letter that announces a higher price.
    fn as_price_notice(&self, text: &str) -> Option<DocumentContent> {
        let cells = self.rows.iter().take(HEAD_ROWS).flatten();
        let headings = cells
            .map(|cell| cell.text.as_str())
            .filter(|cell| cell.split_whitespace().count() <= HEADING_WORDS_MAX);
        let notice = mail::find_notice_in_letter(headings, text)?;
        let date = self.date();
        Some(DocumentContent {
            // Without a date of its own, the first one on the document is that of the change.
            date: date.filter(|date| Some(*date) != notice.due),
            ..notice
        })
    }

    /// Gathers the values of a document that asks for no payment. The amount of a schedule is its
    /// usual instalment, and a payslip has none.
    fn to_other(&self, subtype: Subtype, total: Option<Money>, text: String) -> DocumentContent {
        let mut instalments = Vec::new();
        let mut date = self.date();
        let money = match subtype {
            Subtype::Schedule => {
                instalments = self.instalments();
                date = date.filter(|date| instalments.iter().all(|(day, _)| day != date));
                usual_amount(&instalments).or_else(|| mail::find_monthly_amount(&text))
            }
            Subtype::Payslip => None,
            _ => total,
        };

        let currency = money.and_then(|money| values::currency_code(money.currency, &text));
        DocumentContent {
            subtype: Some(subtype),
            date,
            due: instalments.iter().map(|(day, _)| *day).min(),
            amount: money.map(|money| money.amount),
            currency: currency.map(str::to_owned),
            instalments: instalments
                .into_iter()
                .map(|(day, money)| (day, money.amount))
                .collect(),
            text,
            ..DocumentContent::default()
        }
    }

    /// The days of a schedule with their amounts, which stand beside them or in the row below.
    fn instalments(&self) -> Vec<(Date, Money)> {
        let text = rows::to_text(self.rows);
        let lines = text.lines().collect_vec();
        let mut instalments = Vec::new();
        for (index, line) in lines.iter().enumerate() {
            let is_sum = labels::find(line)
                .iter()
                .any(|(role, _)| matches!(role, Role::Gross | Role::Total | Role::Issued));
            let days = values::find_dates(line)
                .iter()
                .filter_map(|day| day.resolve(self.is_month_first))
                .collect_vec();
            let mut amounts = values::find_amounts_among_dates(line);
            if amounts.is_empty()
                && days.len() > 1
                && let Some(below) = lines.get(index + 1)
            {
                amounts = values::find_amounts_among_dates(below);
            }

            if !is_sum && days.len() == amounts.len() {
                instalments.extend(days.into_iter().zip(amounts));
            }
        }
        instalments
    }

    /// Whether the document says that it is not a bill. One with an invoice number says that of an
    /// annex.
    fn denies_being_bill(&self) -> bool {
        let is_numbered = |label: &Label<'r>| self.reference_for(label).is_some();
        self.labels_with_role(Role::Disclaimer).next().is_some()
            && !self.labels_with_role(Role::Reference).any(is_numbered)
    }

    fn is_self_billed(&self) -> bool {
        self.labels_with_role(Role::SelfBilled).next().is_some()
    }

    /// The due day of a bill of the day `issued`: the date with that label, or else the day by its
    /// terms.
    fn due(&self, issued: Option<Date>, text: &str) -> Option<Date> {
        self.labelled_due_dates()
            .find(|due| Some(*due) >= issued)
            .or_else(|| terms::due_by_text(text, issued?, self.is_month_first))
    }

    /// The dates with the label of a due day, unless they are the deadline of a discount.
    fn labelled_due_dates(&self) -> impl Iterator<Item = Date> {
        let day = move |text| first_date(text, self.is_month_first);
        self.labels_with_role(Role::Due)
            .filter(|label| !terms::offers_discount(&label.cell.text))
            .filter_map(move |label| self.texts_near(label).find_map(day))
    }

    /// Gathers the other values of a bill whose category and total are known.
    fn to_content(&self, category: Category, total: Money, text: String) -> DocumentContent {
        let is_credit =
            category == Category::CreditNote || total.amount.is_negative() || self.is_self_billed();
        let currency = values::currency_code(total.currency, &text);
        let date = self.date();
        let subtype = if is_credit { None } else { self.subtype() };

        let mut references = self.references();
        let reference = references.next();
        let refers_to = if is_credit || subtype == Some(Subtype::Correction) {
            references.find(|other| Some(other) != reference.as_ref())
        } else {
            None
        };

        let category = if is_credit {
            Category::CreditNote
        } else {
            Category::Bill
        };
        let amount = if is_credit {
            as_negative(total.amount)
        } else {
            total.amount
        };
        let payable = self
            .remaining_amount(&text, total.amount)
            .filter(|rest| *rest != total.amount && (!is_credit || *rest == Decimal::new(0, 0)));
        let due = self.labelled_due_dates().find(|due| Some(*due) >= date);
        let former = self.largest_amount(&[Role::Former]);
        let (accounts, asks_transfer) = transfer::find_accounts(&text);

        let collection = collection::read(&text);

        let mut reading = DocumentContent {
            category,
            subtype,
            refers_to,
            reference,
            date,
            due,
            amount: Some(amount),
            payable,
            former_amount: former.map(|former| former.amount),
            currency: currency.map(str::to_owned),
            asks_transfer: asks_transfer && !is_credit,
            iban: account::join(accounts),
            payment_reference: self.payment_reference(),
            direct_debit: collection == Collection::Automatic,
            is_paid_by_hand: collection == Collection::ByHand,
            text,
            ..DocumentContent::default()
        };
        if self.is_self_billed() {
            reading.mark_self_billed();
        } else if self.category() != Some(Category::CreditNote) && is_running_credit(&reading) {
            reading.subtype = Some(Subtype::Balance);
        } else if !is_credit && collection::carries_balance_forward(&reading.text) {
            reading.payable = Some(Decimal::new(0, 0));
        }
        if reading.lacks_due_day() {
            reading.due = self.due(date, &reading.text);
        }

        for label in self
            .labels_with_role(Role::Discount)
            .take(super::DISCOUNTS_MAX)
        {
            let line = rows::to_text(&self.rows[label.row..=label.row]);
            add_discount(&mut reading, &line, self.is_month_first);
        }
        reading
    }

    /// The amount that is left to pay, according to the document's labels. It is zero if the
    /// document is marked as paid, and negative if the company owes a refund. Returns `None` if no
    /// label gives it.
    fn remaining_amount(&self, text: &str, total: Decimal) -> Option<Decimal> {
        let stated = self
            .largest_amount(&[Role::Left])
            .or_else(|| self.largest_amount(&[Role::Payable]));
        let leaves_a_part = stated.is_some_and(|stated| stated.amount != total);
        if collection::says_paid(text, total) && !leaves_a_part {
            return Some(Decimal::new(0, 0));
        }

        match stated {
            Some(stated) => Some(stated.amount),
            None => Some(as_negative(self.largest_amount(&[Role::Refund])?.amount)),
        }
    }

    /// Whether the document is a correction or a reminder, by the first such label near its top.
    fn subtype(&self) -> Option<Subtype> {
        self.top_labels().find_map(|label| match label.role {
            Role::Correction => Some(Subtype::Correction),
            Role::Reminder if self.is_reminder_heading(label) => Some(Subtype::Reminder),
            _ => None,
        })
    }

    /// Whether a label that means "reminder" is the document's heading. Its cell must be short. A
    /// vague word, which may also head other things, must be nearly alone in the cell, or come with
    /// the number of a bill.
    fn is_reminder_heading(&self, label: &Label<'r>) -> bool {
        let text = &label.cell.text;
        let word_count = label.word_count();
        if word_count > HEADING_WORDS_MAX {
            return false;
        }

        let is_vague = VAGUE_REMINDERS.contains(&text[label.range.clone()].to_lowercase().as_str());
        if !is_vague || word_count <= 2 {
            return true;
        }
        self.top_labels()
            .filter(|other| std::ptr::eq(other.cell, label.cell))
            .filter(|other| matches!(other.role, Role::Bill | Role::Reference))
            .any(|other| parse_reference(&text[other.range.end..]).is_some())
    }

    /// What the document calls itself in the largest type near its top. The label of an invoice's
    /// number or date serves as a heading too.
    fn heading(&self) -> Option<&Label<'r>> {
        let headings = self.top_labels().filter(|label| {
            let is_short = label.word_count() <= HEADING_WORDS_MAX;
            match label.role {
                Role::Bill
                | Role::Correction
                | Role::SelfBilled
                | Role::Schedule
                | Role::Payslip
                | Role::ProForma => is_short,
                Role::Reference => true,
                Role::Issued => !label.is_of_statement() || self.asks_for_payment(),
                Role::Statement => is_short && self.asks_for_payment(),
                Role::CreditNote | Role::Quote | Role::Receipt | Role::NoBill => {
                    is_short && label.range.start == 0
                }
                _ => false,
            }
        });
        // Sizes within a point of each other are the same. Of equal ones, the first is taken.
        headings.min_by_key(|label| Reverse(label.cell.size.round() as i64))
    }

    /// Whether the document is a bill or a credit note. Returns `None` if it has no heading, or one
    /// that names something else, such as a quote.
    fn category(&self) -> Option<Category> {
        let has_balance = || {
            self.largest_amount(&[Role::Left])
                .is_some_and(|left| left.amount.millionths() > Some(0))
        };
        match self.heading()?.role {
            Role::Bill | Role::Statement | Role::Correction | Role::Reference | Role::Issued => {
                Some(Category::Bill)
            }
            Role::CreditNote | Role::SelfBilled => Some(Category::CreditNote),
            // The receipt for a deposit may ask for the rest.
            Role::Receipt if has_balance() => Some(Category::Bill),
            _ => None,
        }
    }

    /// Whether it names an amount that is due, or a premium. The balance of a credit card is
    /// neither, since each purchase is a payment already.
    fn asks_for_payment(&self) -> bool {
        let is_of_credit_card = self.labels_with_role(Role::CreditCard).next().is_some();
        let asked = self.largest_amount(&[Role::Payable, Role::Left, Role::Premium]);
        asked.is_some() && !is_of_credit_card
    }

    /// The largest amount that is labelled as including tax, or else as a total or as payable, or
    /// else as a premium or a debit. Of totals in several columns, it is the one that is to pay.
    fn total(&self) -> Option<Money> {
        let is_one_column = |payable: &Money| {
            let mut totals = self.labels_with_role(Role::Total);
            totals.any(|label| match self.amounts_for(label)[..] {
                [_, last] => last.amount == payable.amount,
                _ => false,
            })
        };
        self.largest_amount(&[Role::Gross])
            .or_else(|| self.largest_amount(&[Role::Payable]).filter(is_one_column))
            .or_else(|| self.largest_amount(&[Role::Total, Role::Payable, Role::Left]))
            .or_else(|| self.largest_amount(&[Role::Premium, Role::Collected]))
    }

    /// The amount with the largest absolute value that has a label with one of these roles. The
    /// totals of a bill's parts are smaller than its own.
    fn largest_amount(&self, roles: &[Role]) -> Option<Money> {
        let amounts = roles
            .iter()
            .flat_map(|role| self.labels_with_role(*role))
            .flat_map(|label| self.amounts_for(label));
        amounts.max_by_key(|money| {
            let magnitude = money.amount.millionths().map(i128::unsigned_abs);
            (magnitude, money.currency.is_some())
        })
    }

    /// The amounts after a label, or else those below it.
    fn amounts_for(&self, label: &Label<'r>) -> Vec<Money> {
        let after = values::find_amounts_among_dates(&self.texts_after(label).join("\t"));
        if !after.is_empty() {
            return after;
        }

        // An amount below counts only if it stands alone in its cell, with at most a currency.
        let count_letters =
            |cell: &str| cell.chars().filter(|letter| letter.is_alphabetic()).count();
        match self.text_below(label) {
            Some(cell) if count_letters(cell) <= 3 => values::find_amounts(cell),
            _ => Vec::new(),
        }
    }

    /// The date on which the document was issued. It is the date with the best label, or one beside
    /// a heading, or else the first one near the top whose row has no label for a due date or
    /// another day.
    fn date(&self) -> Option<Date> {
        let labelled = [Role::Issued, Role::Date]
            .into_iter()
            .flat_map(|role| self.labelled_dates(role));
        let headings = self.top_labels().filter(|label| {
            matches!(
                label.role,
                Role::Bill | Role::CreditNote | Role::Correction | Role::Reference
            )
        });
        let beside = headings
            .flat_map(|label| self.texts_after(label))
            .filter_map(|text| first_date(text, self.is_month_first));
        let rows_with_other_days: Vec<_> = self
            .labels_with_role(Role::Due)
            .chain(self.labels_with_role(Role::OtherDay))
            .chain(self.labels_with_role(Role::Renewal))
            .chain(self.labels_with_role(Role::Collected))
            .chain(self.labels_with_role(Role::Mandate))
            .map(|label| label.row)
            .collect();

        let rows = self
            .rows
            .iter()
            .enumerate()
            .take(HEAD_ROWS)
            .filter(|(row, _)| !rows_with_other_days.contains(row));
        let unlabelled = rows
            .flat_map(|(_, row)| row)
            .filter_map(|cell| first_date(&cell.text, self.is_month_first));
        labelled.chain(beside).chain(unlabelled).next()
    }

    /// The dates beside or below the labels with this role.
    fn labelled_dates(&self, role: Role) -> impl Iterator<Item = Date> {
        let day = move |text| first_date(text, self.is_month_first);
        self.labels_with_role(role)
            .filter_map(move |label| self.texts_near(label).find_map(day))
    }

    /// The invoice numbers that the document mentions, best first. Its own comes before that of the
    /// bill which it corrects or credits.
    fn references(&self) -> impl Iterator<Item = String> {
        let is_heading =
            |label: &&Label<'r>| label.role == Role::Correction && !label.refers_to_replaced();
        let headings = self
            .labels_with_role(Role::CreditNote)
            .chain(self.labels_with_role(Role::SelfBilled))
            .chain(self.labels.iter().filter(is_heading));
        let others = [Role::Reference, Role::Bill, Role::Correction]
            .into_iter()
            .flat_map(|role| self.labels_with_role(role));
        headings
            .chain(others)
            .filter(|label| label.role == Role::Reference || label.row < HEAD_ROWS)
            .filter_map(|label| self.reference_for(label))
    }

    /// The number that stands after a label or below it.
    fn reference_for(&self, label: &Label<'r>) -> Option<String> {
        let rest_of_cell = &label.cell.text[label.range.end..];
        let after_number_sign = rest_of_cell.split_once(['°', '#']).map(|(_, rest)| rest);
        // Below a heading stands an address more often than a number.
        let below = self
            .text_below(label)
            .filter(|text| label.role == Role::Reference || !text.trim().contains(' '));
        self.texts_after(label)
            .take(2)
            .chain(after_number_sign)
            .chain(below)
            .find_map(parse_reference)
    }

    /// Guesses who issued the document. It is the first company name that is not labelled as the
    /// customer's, or else the first cell, if that looks like a name. A self-billed invoice is the
    /// customer's.
    fn author(&self) -> Option<String> {
        let buyers = self
            .labels_with_role(Role::Buyer)
            .flat_map(|label| self.texts_near(label));
        let buyers: Vec<String> = buyers.filter_map(find_company_name).collect();
        if self.is_self_billed() && !buyers.is_empty() {
            return buyers.into_iter().next();
        }

        let mut companies = self
            .rows
            .iter()
            .flatten()
            .filter_map(|cell| find_company_name(&cell.text));

        let first = self
            .rows
            .first()?
            .first()
            .map(|cell| cell.text.trim())
            .filter(|first| {
                first.starts_with(char::is_uppercase)
                    && first.split_whitespace().count() <= NAME_WORDS_MAX
                    && !first.contains(|letter: char| letter.is_ascii_digit() || letter == ':')
                    && labels::find(first).is_empty()
            });

        companies
            .find(|name| !buyers.contains(name))
            .or(first.map(str::to_owned))
    }

    fn top_labels(&self) -> impl Iterator<Item = &Label<'r>> {
        self.labels.iter().take_while(|label| label.row < HEAD_ROWS)
    }

    fn labels_with_role(&self, role: Role) -> impl Iterator<Item = &Label<'r>> {
        self.labels.iter().filter(move |label| label.role == role)
    }

    /// The rest of a label's cell, the next cell, and the one below.
    fn texts_near(&self, label: &Label<'r>) -> impl Iterator<Item = &'r str> {
        self.texts_after(label)
            .take(2)
            .chain(self.text_below(label))
    }

    /// The rest of a label's cell, and the cells of its row up to one that begins with another
    /// label.
    fn texts_after(&self, label: &Label<'r>) -> impl Iterator<Item = &'r str> {
        let position = (label.row, label.column);
        let first_later = self
            .labels
            .partition_point(|other| (other.row, other.column) <= position);
        let next = self.labels[first_later..]
            .iter()
            .take_while(|other| other.row == label.row)
            .find(|other| other.range.start == 0);
        let row = &self.rows[label.row];
        let cells = &row[label.column + 1..next.map_or(row.len(), |next| next.column)];
        [&label.cell.text[label.range.end..]]
            .into_iter()
            .chain(cells.iter().map(|cell| cell.text.as_str()))
    }

    /// The text of the first cell in the next [`BELOW_ROWS`] rows that overlaps horizontally with
    /// the label's cell.
    fn text_below(&self, label: &Label<'r>) -> Option<&'r str> {
        let mut cells = self.rows[label.row + 1..].iter().take(BELOW_ROWS).flatten();
        cells
            .find(|cell| cell.left < label.cell.right && label.cell.left < cell.right)
            .map(|cell| cell.text.as_str())
    }
}

/// The last sum in a text, or else its largest price.
fn find_unlabelled_total(text: &str) -> Option<Money> {
    let amounts = text.lines().flat_map(values::find_amounts_among_dates);
    let sum = Sums::of(text).last_sum();
    amounts
        .filter(|money| sum.map_or(money.currency.is_some(), |sum| money.amount == sum))
        .max_by_key(|money| money.amount.millionths().map(i128::abs))
}

/// The subtype of a document that is not a bill, by the role of its heading.
const fn other_subtype(role: Role) -> Option<Subtype> {
    match role {
        Role::Schedule => Some(Subtype::Schedule),
        Role::Payslip => Some(Subtype::Payslip),
        Role::Quote => Some(Subtype::Quote),
        Role::ProForma => Some(Subtype::ProForma),
        Role::Receipt => Some(Subtype::Receipt),
        _ => None,
    }
}

/// Whether what a document leaves in the reader's favour is the balance of a running account.
fn is_running_credit(content: &DocumentContent) -> bool {
    let balance = content.payable.or(content.amount);
    let states_balance = |line: &str| {
        let amounts = values::find_amounts_among_dates(line);
        let is_running = labels::has_any_word(line, RUNNING_BALANCES)
            || labels::has_phrase(line, &[" in credit "]);
        is_running
            && !labels::has_any_word(line, PAYOUTS)
            && amounts.iter().any(|money| Some(money.amount) == balance)
    };
    balance.is_some_and(|balance| balance.is_negative()) && content.text.lines().any(states_balance)
}

/// The most frequent amount of a schedule. Of equally frequent ones, the last is taken.
fn usual_amount(instalments: &[(Date, Money)]) -> Option<Money> {
    let amounts = instalments.iter().map(|(_, money)| *money);
    let counts = amounts.clone().counts_by(|money| money.amount);
    amounts.max_by_key(|money| counts.get(&money.amount).copied())
}

fn as_negative(amount: Decimal) -> Decimal {
    if amount.is_negative() {
        amount
    } else {
        amount.negated()
    }
}

/// Adds the discount of a line such as "2 % Skonto within 10 days" to the bill. Without a date or a
/// number of days, it lasts until the bill is due. Returns `None` if the line gives no plausible
/// discount.
fn add_discount(reading: &mut DocumentContent, line: &str, is_month_first: bool) -> Option<()> {
    let (before_percent, _) = line.split_once('%')?;
    let percent = before_percent
        .trim_end()
        .rsplit([' ', '(', ':', '\t'])
        .next()
        .and_then(parse_plain_number)?;

    let words: Vec<_> = labels::split_words(line)
        .into_iter()
        .map(|(word, _)| word)
        .collect();
    let means_days = |word: &str| {
        ["day", "jour", "tag", "dag", "dia", "giorn"]
            .iter()
            .any(|stem| word.starts_with(stem))
    };
    let days = words
        .windows(2)
        .find(|pair| means_days(&pair[1]))
        .and_then(|pair| reading.date_plus_days(&pair[0]));

    let until = first_date(line, is_month_first).or(days).or(reading.due)?;
    let base = reading.payable.or(reading.amount)?;
    if percent.millionths() > Some(DISCOUNT_MAX_PERCENT * 1_000_000) {
        return None;
    }
    reading.add_discount(percent, base, until)
}

/// The first date in a text. An ambiguous one is read in the order that `is_month_first` gives.
fn first_date(text: &str, is_month_first: bool) -> Option<Date> {
    values::find_dates(text).first()?.resolve(is_month_first)
}

/// Parses the invoice number with which a text begins, after signs such as `#` and `n°`. It is the
/// first word, if that has a digit and is not a date or an amount.
fn parse_reference(text: &str) -> Option<String> {
    let words = text
        .split([' ', ':', '#', '°'])
        .filter(|word| !word.starts_with('('));
    let mut words = words.map(|word| word.trim_matches(|letter: char| !letter.is_alphanumeric()));
    let word = words.find(|word| !["", "n", "no", "nr"].contains(&word.to_lowercase().as_str()))?;
    let is_day = values::find_dates(text)
        .first()
        .is_some_and(|day| text.find(word) == Some(day.range.start));
    let is_number = word.contains(|letter: char| letter.is_ascii_digit())
        && !is_day
        && values::find_amounts(word).is_empty();

    // A long number is often printed in groups of three digits.
    let is_digits = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit());
    let groups = words.take_while(|group| {
        word.len() <= 3 && is_digits(word) && group.len() == 3 && is_digits(group)
    });
    if !is_number {
        return None;
    }
    let parts: Vec<_> = std::iter::once(word).chain(groups).collect();
    Some(parts.join(" "))
}

/// Finds a company's name that ends in a legal form, such as `Acme Ltd`, at the beginning of a text
/// or after a separator such as `|`.
fn find_company_name(text: &str) -> Option<String> {
    text.split(['|', '·', '•', ':'])
        .flat_map(|part| part.split(" - "))
        .find_map(leading_company_name)
}

/// The company name with which a text begins, up to and including its legal form. Returns `None` if
/// the first few words have no legal form, or look like a sentence.
fn leading_company_name(text: &str) -> Option<String> {
    let words: Vec<&str> = text.split_whitespace().take(NAME_WORDS_MAX).collect();
    let is_legal_form = |word: &&str| LEGAL_FORMS.contains(&word.replace(['.', ','], "").as_str());
    let last = words.iter().rposition(is_legal_form)?;

    let lowercase_words = words[..last]
        .iter()
        .filter(|word| word.starts_with(char::is_lowercase));
    if last == 0 || lowercase_words.count() > 1 || !words[0].contains(char::is_alphabetic) {
        return None;
    }
    Some(words[..=last].join(" ").trim_end_matches(',').to_owned())
}
