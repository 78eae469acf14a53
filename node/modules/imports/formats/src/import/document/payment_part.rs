//! What a bill states for a bank to read: the payment part of a Swiss QR-bill, its QR code, and the
//! QR code of a SEPA transfer (EPC069-12).
//!
//! A standard fixes each of them, so their values are facts, and they overrule the bill's prose.

use allod_protocol::model::value::{Date, Decimal};
use allod_text::{
    account::{self, Account},
    iban,
};
use itertools::Itertools;

use super::{
    DocumentContent, add_days,
    rows::{Cell, Row},
};

/// The headings of a Swiss payment part, in the four languages that its standard allows.
const ACCOUNT_HEADINGS: [&str; 4] = [
    "Konto / Zahlbar an",
    "Compte / Payable à",
    "Conto / Pagabile a",
    "Account / Payable to",
];
const CURRENCY_HEADINGS: [&str; 4] = ["Währung", "Monnaie", "Valuta", "Currency"];
/// A payment part with its receipt has at most this many rows.
const PART_ROWS_MAX: usize = 48;
/// The cells of one column begin within this distance of each other, in points.
const COLUMN_GAP: f64 = 0.75;

/// One request for a transfer.
#[derive(Clone)]
pub(super) struct PaymentPart {
    pub(super) payee: String,
    account: Account,
    bic: Option<String>,
    /// The payer fills in one that is missing.
    pub(super) amount: Option<Decimal>,
    currency: String,
    reference: Option<String>,
    /// What the issuer adds for accounting programs, in the syntax of Swico.
    billing: String,
}

impl PaymentPart {
    /// Reads the text of a QR code, if that asks for a transfer.
    pub(super) fn from_code(code: &str) -> Option<Self> {
        let lines = code.lines().map(str::trim).collect_vec();
        let line = |index: usize| lines.get(index).copied().unwrap_or_default();
        let first_text = |indexes: [usize; 2]| {
            let mut texts = indexes.into_iter().map(line);
            texts.find(|text| !text.is_empty()).map(str::to_owned)
        };

        match line(0) {
            "SPC" => Some(Self {
                account: Account::parse(line(3))?,
                payee: line(5).to_owned(),
                bic: None,
                amount: Decimal::parse(line(18)),
                currency: line(19).to_owned(),
                reference: first_text([28, 29]),
                billing: line(31).to_owned(),
            }),
            "BCD" => Some(Self {
                bic: iban::parse_bic(line(4)),
                payee: line(5).to_owned(),
                account: Account::parse(line(6))?,
                // A code without an amount only names the company's account.
                amount: Some(Decimal::parse(line(7).get(3..)?)?),
                currency: line(7).get(..3)?.to_owned(),
                reference: first_text([9, 10]),
                billing: String::new(),
            }),
            _ => None,
        }
    }

    /// Finds the Swiss payment parts that are printed in these rows.
    pub(super) fn find_printed(rows: &[Row]) -> Vec<Self> {
        let mut parts = Vec::new();
        for (index, row) in rows.iter().enumerate() {
            let rows = &rows[index + 1..rows.len().min(index + PART_ROWS_MAX)];
            let headings = row.iter().filter(|cell| is_account_heading(cell));
            parts.extend(headings.filter_map(|heading| Self::from_column(heading, rows)));
        }
        parts
    }

    /// Reads the part whose account stands below `heading`, in the `rows` that follow it.
    fn from_column(heading: &Cell, rows: &[Row]) -> Option<Self> {
        let cells = rows.iter().flatten();
        let column = cells.filter(|cell| (cell.left - heading.left).abs() < COLUMN_GAP);
        let column = column.take_while(|cell| !is_account_heading(cell));
        let column = column.map(|cell| cell.text.as_str()).collect_vec();
        let [account, payee, rest @ ..] = &column[..] else {
            return None;
        };

        let is_reference = |text: &&&str| {
            iban::parse_qr_reference(text).is_some()
                || iban::parse_creditor_reference(text).is_some()
        };
        let billing = rest.iter().skip_while(|text| !text.starts_with("//S1/"));
        let (currency, amount) = find_money(rows)?;
        Some(Self {
            account: Account::parse(account)?,
            payee: (*payee).to_owned(),
            bic: None,
            amount,
            currency,
            reference: rest.iter().find(is_reference).map(|it| (*it).to_owned()),
            billing: billing.take_while(|text| text.contains('/')).join(""),
        })
    }

    /// The one request that all `parts` make. Several that differ are alternatives or instalments,
    /// of which only the prose can say more.
    pub(super) fn merge(parts: &[Self]) -> Option<Self> {
        let requests = parts.iter().map(|part| (&part.account, part.amount));
        let fullest = parts.iter().max_by_key(|part| part.billing.len())?;
        requests
            .dedup()
            .at_most_one()
            .is_ok()
            .then(|| fullest.clone())
    }

    /// Overwrites what was guessed about a bill with this part's facts.
    pub(super) fn state_in(self, bill: &mut DocumentContent) {
        // An amount of zero marks a notice that is not to be paid with.
        let is_notice = self.amount.and_then(Decimal::millionths) == Some(0);
        if let Some(amount) = self.amount
            && !is_notice
        {
            if bill.payable.or(bill.amount) != Some(amount) {
                bill.amount = Some(amount);
                bill.payable = None;
                bill.discounts.clear();
                bill.instalments.clear();
            }
            bill.is_amount_confirmed = true;
        }

        self.add_billing_to(bill);
        bill.iban = account::join([self.account].into_iter().chain(bill.accounts()));
        bill.author = Some(self.payee.clone());
        bill.payee = Some(self.payee);
        bill.bic = self.bic;
        bill.currency = Some(self.currency);
        bill.payment_reference = self.reference;
        bill.asks_transfer |= !bill.direct_debit && !is_notice;
        bill.has_payment_part = true;
        bill.other_days = None;
    }

    /// Takes the invoice's number, its date and its days to pay from the tags 10, 11 and 40.
    fn add_billing_to(&self, bill: &mut DocumentContent) {
        // A slash within a value is escaped.
        let tags = self
            .billing
            .trim_start_matches("//S1/")
            .replace("\\/", "\0");
        for (tag, value) in tags.split('/').tuples() {
            match tag {
                "10" => bill.reference = Some(value.replace('\0', "/")),
                "11" => bill.date = parse_short_date(value).or(bill.date),
                "40" => {
                    let days = value.split(';').find_map(|terms| terms.strip_prefix("0:"));
                    let due = days.and_then(|days| add_days(bill.date?, days.parse().ok()?));
                    bill.due = due.or(bill.due);
                }
                _ => {}
            }
        }
    }
}

fn is_account_heading(cell: &Cell) -> bool {
    let letters = |text: &str| String::from_iter(text.split_whitespace());
    let is_heading = |heading: &&str| letters(heading) == letters(&cell.text);
    cell.text.contains('/') && ACCOUNT_HEADINGS.iter().any(is_heading)
}

/// The currency below its heading, and the amount beside it.
fn find_money(rows: &[Row]) -> Option<(String, Option<Decimal>)> {
    let is_heading = |cell: &Cell| CURRENCY_HEADINGS.iter().any(|it| cell.text.starts_with(it));
    let below = rows.iter().skip_while(|row| !row.iter().any(is_heading));
    below.skip(1).find_map(|row| {
        let position = row
            .iter()
            .position(|cell| cell.text.starts_with("CHF") || cell.text.starts_with("EUR"))?;
        let (currency, rest) = row[position].text.split_at(3);
        let beside = row.get(position + 1).map_or("", |cell| cell.text.as_str());
        let amount = [rest, beside].into_iter().find_map(parse_amount);
        Some((currency.to_owned(), amount))
    })
}

/// Reads an amount such as `1 859.30`.
fn parse_amount(text: &str) -> Option<Decimal> {
    let (_, cents) = text.rsplit_once('.')?;
    if cents.len() != 2 {
        return None;
    }
    Decimal::parse(&text.replace([' ', '\'', '’'], ""))
}

/// Reads a day such as `261214`.
fn parse_short_date(text: &str) -> Option<Date> {
    crate::import::cell_parsing::parse_compact_date(&format!("20{text}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::import::document::{Category, guess};

    const REFERENCE: &str = "00 00000 00000 44710 00007 04124";

    fn slip(amount: &str) -> String {
        format!(
            "Receipt\tPayment part\nAccount / Payable to\nCH34 3080 8004 4712 2091 3\nHollenweger AG\nReference\n\
             {REFERENCE}\n//S1/10/7\\/04/11/261214/40/2:10;0:30\nCurrency\tAmount\nCHF\t{amount}"
        )
    }

    #[test]
    fn a_payment_part_overrules_the_prose_and_is_a_bill_without_any() {
        let prose = "Rechnung\nSumme\tCHF 1'720.00\n";
        for text in [slip("1 859.30"), format!("{prose}{}", slip("1 859.30"))] {
            let bill = guess(&text);
            assert!(bill.category == Category::Bill && bill.is_amount_confirmed);
            assert_eq!(bill.amount, Decimal::parse("1859.30"));
            assert_eq!(bill.payee.as_deref(), Some("Hollenweger AG"));
            assert_eq!(bill.payment_reference.as_deref(), Some(REFERENCE));
            assert_eq!(bill.reference.as_deref(), Some("7/04"));
            assert_eq!(bill.due, Date::parse("2027-01-13"));
        }
    }

    #[test]
    fn a_part_without_an_amount_and_parts_that_differ_confirm_none() {
        for text in [slip(""), format!("{}\n{}", slip("90.00"), slip("30.00"))] {
            let bill = guess(&text);
            assert!(bill.category == Category::Bill && !bill.is_amount_confirmed);
        }
    }

    #[test]
    fn both_codes_are_read_and_one_for_any_amount_is_no_request() {
        let swiss = format!(
            "SPC\r\n0200\r\n1\r\nCH3430808004471220913\r\nS\r\nLund{}12.50\r\nEUR{}QRR\r\n7\r\n\r\nEPD",
            "\r\n".repeat(13),
            "\r\n".repeat(8)
        );
        let sepa = "BCD\n002\n1\nSCT\nCOBADEFF\nLund\nDE89370400440532013000\nEUR12.5\n\n\n7";
        for code in [&swiss, sepa] {
            let part = PaymentPart::from_code(code).unwrap();
            assert_eq!((&*part.payee, &*part.currency), ("Lund", "EUR"));
            assert_eq!(part.amount, Decimal::parse("12.5"));
            assert_eq!(part.reference.as_deref(), Some("7"));
        }
        assert!(PaymentPart::from_code(&sepa.replace("EUR12.5", "")).is_none());
    }
}
