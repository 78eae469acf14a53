//! Ana's household: a year of payments, a few bills, and a letter that awaits its answer.
//!
//! All companies are invented, and all dates count back from today. The statement and the bills are
//! written as the files that a bank and a company would send, and go through the importers.

use std::{fmt::Write, path::Path};

use allod_api::{DocumentJson, ImportedJson, Items, RequestJson, SenderJson};
use allod_cli::terminal::screen::locale;
use jiff::{ToSpan, civil::Date};
use rust_decimal::Decimal;

use super::{
    actors::{ANA, Actor},
    node::{DemoNode, DemoResult, ensure},
    progress::{DemoProgress, Step},
};

/// Her electricity supplier, whose price went up.
pub const ELECTRICITY: &str = "Ondelle Energie";
const PLUMBER: &str = "Plomberie Roux";
/// The company that has not answered her letter yet.
const LETTING_AGENCY: &str = "Agence Perrin";

/// Payments to one company at a regular interval.
struct PaymentSeries {
    /// The text on the statement.
    label: &'static str,
    /// What the payments took from the account, newest first. Earlier ones repeat the last amount.
    cents: &'static [i64],
    newest_days_ago: i32,
    every_months: i32,
    count: i32,
}

const fn monthly(
    label: &'static str,
    cents: &'static [i64],
    newest_days_ago: i32,
) -> PaymentSeries {
    PaymentSeries {
        label,
        cents,
        newest_days_ago,
        every_months: 1,
        count: 12,
    }
}

const RECURRING_PAYMENTS: [PaymentSeries; 7] = [
    monthly(
        "VIR SEPA RECU /DE VERRERIE MOREL SAS /MOTIF SALAIRE",
        &[-214_000],
        3,
    ),
    monthly("VIR PERMANENT FONCIERE BELLEVUE LOYER", &[72_000], 2),
    monthly("PRLV SEPA ONDELLE ENERGIE", &[7_900, 7_900, 6_800], 9),
    monthly("PRLV SEPA TELORA TELECOM", &[1_999], 14),
    monthly("PRLV SEPA ARCADIA FITNESS", &[2_990], 19),
    PaymentSeries {
        label: "VIR SEPA PLOMBERIE ROUX SARL",
        cents: &[9_500],
        newest_days_ago: 190,
        every_months: 0,
        count: 1,
    },
    // It takes two payments to recognise a yearly contract, so the statement has one from before
    // the year.
    PaymentSeries {
        label: "PRLV SEPA MISTRAL ASSURANCES",
        cents: &[31_680],
        newest_days_ago: 344,
        every_months: 12,
        count: 2,
    },
];

/// Card payments, each with its label, its smallest amount in cents, and the days between two of
/// them.
const SHOPPING: [(&str, i64, usize); 5] = [
    ("CB SUPERMARCHE BELLERIVE", 5_200, 6),
    ("CB BOULANGERIE DU PONT", 480, 9),
    ("CB RESTAURANT LE TILLEUL", 2_900, 17),
    ("CB PHARMACIE DES LILAS", 1_100, 47),
    ("CB LIBRAIRIE DES QUAIS", 1_600, 53),
];

struct Bill {
    seller: &'static str,
    number: &'static str,
    item: &'static str,
    cents: i64,
    issued_days_ago: i32,
    due_after_days: i32,
}

const BILLS: [Bill; 4] = [
    Bill {
        seller: PLUMBER,
        number: "PR-2218",
        item: "Réparation d’une fuite",
        cents: 14_850,
        issued_days_ago: 9,
        due_after_days: 14,
    },
    Bill {
        seller: PLUMBER,
        number: "PR-1731",
        item: "Entretien de la chaudière",
        cents: 9_500,
        issued_days_ago: 199,
        due_after_days: 14,
    },
    Bill {
        seller: ELECTRICITY,
        number: "ON-88412",
        item: "Électricité",
        cents: 7_900,
        issued_days_ago: 19,
        due_after_days: 10,
    },
    Bill {
        seller: "Telora Telecom",
        number: "TM-30977",
        item: "Forfait mobile",
        cents: 1_999,
        issued_days_ago: 24,
        due_after_days: 10,
    },
];

/// Gives Ana her details, payments and bills, and has her write to a company.
pub fn populate(progress: &mut DemoProgress, folder: &Path) -> DemoResult {
    progress.begin(Step::Import);
    let ana = DemoNode::new(Actor::Ana, folder);
    let today = locale()
        .local_date(allod_text::time_text::now())
        .ok_or("the clock shows no valid date")?;
    ana.set_details(&ANA)?;

    let statement = ana.write_file("statement.csv", &statement_csv(today))?;
    let imported: ImportedJson = ana.run_json(&["import", &statement, "--strict"])?;
    ensure(imported.new > 0, "no payment was imported")?;

    for bill in &BILLS {
        let file = ana.write_file(&format!("{}.xml", bill.number), &bill.to_ubl(today))?;
        ana.run(&["import", &file, "--strict"])?;
    }
    // A file proves nothing about its seller, so she says who each one is.
    let senders: Items<SenderJson> = ana.run_json(&["bill", "questions", "--all"])?;
    for sender in &senders.items {
        ana.run(&["bill", "sender", &sender.id, "--confirm", "--yes"])?;
    }
    let due: Items<DocumentJson> = ana.run_json(&["bill", "list", "--due"])?;
    ensure(
        due.items.len() == 1,
        "the payments did not settle the bills that they are for",
    )?;

    ana.run(&[
        "company",
        "add",
        LETTING_AGENCY,
        "--email",
        "privacy@agence-perrin.example",
    ])?;
    let letter: RequestJson =
        ana.run_json(&["letter", "write", LETTING_AGENCY, "access", "--yes"])?;
    let sent_on = (today - 12.days()).to_string();
    ana.run(&[
        "letter",
        "sent",
        &letter.request,
        "--by",
        "email",
        "--on",
        &sent_on,
    ])
}

/// The bank statement as CSV, newest payment first.
fn statement_csv(today: Date) -> String {
    let mut payments = Vec::new();
    for series in &RECURRING_PAYMENTS {
        let newest = today - series.newest_days_ago.days();
        let oldest_amount = series.cents.last().expect("a series has an amount");
        let amounts = series.cents.iter().chain(std::iter::repeat(oldest_amount));
        for (index, cents) in (0..series.count).zip(amounts) {
            let date = newest - (index * series.every_months).months();
            payments.push((date, series.label, *cents));
        }
    }

    for (label, min_cents, every_days) in SHOPPING {
        for days_ago in (1..365_i64).step_by(every_days) {
            // The amounts vary, so that no shop looks like a contract, and are the same in each
            // demo.
            let extra_cents = days_ago * days_ago * 37 % min_cents;
            payments.push((today - days_ago.days(), label, min_cents + extra_cents));
        }
    }
    payments.sort();

    let mut csv = "Date,Description,Amount,Currency\n".to_owned();
    for (date, label, cents) in payments.into_iter().rev() {
        writeln!(csv, "{date},{label},{},EUR", euros(-cents)).expect("a string takes any text");
    }
    csv
}

impl Bill {
    /// The bill as an invoice in UBL 2.1.
    fn to_ubl(&self, today: Date) -> String {
        let Self {
            seller,
            number,
            item,
            ..
        } = self;
        let issued = today - self.issued_days_ago.days();
        let due = issued + self.due_after_days.days();
        let total = euros(self.cents);

        format!(
            r#"<?xml version="1.0" encoding="UTF-8"?>
<Invoice xmlns="urn:oasis:names:specification:ubl:schema:xsd:Invoice-2"
         xmlns:cac="urn:oasis:names:specification:ubl:schema:xsd:CommonAggregateComponents-2"
         xmlns:cbc="urn:oasis:names:specification:ubl:schema:xsd:CommonBasicComponents-2">
  <cbc:ID>{number}</cbc:ID>
  <cbc:IssueDate>{issued}</cbc:IssueDate>
  <cbc:DueDate>{due}</cbc:DueDate>
  <cbc:InvoiceTypeCode>380</cbc:InvoiceTypeCode>
  <cbc:DocumentCurrencyCode>EUR</cbc:DocumentCurrencyCode>
  <cac:AccountingSupplierParty>
    <cac:Party><cac:PartyName><cbc:Name>{seller}</cbc:Name></cac:PartyName></cac:Party>
  </cac:AccountingSupplierParty>
  <cac:LegalMonetaryTotal>
    <cbc:TaxInclusiveAmount currencyID="EUR">{total}</cbc:TaxInclusiveAmount>
    <cbc:PayableAmount currencyID="EUR">{total}</cbc:PayableAmount>
  </cac:LegalMonetaryTotal>
  <cac:InvoiceLine><cac:Item><cbc:Name>{item}</cbc:Name></cac:Item></cac:InvoiceLine>
</Invoice>
"#
        )
    }
}

fn euros(cents: i64) -> Decimal {
    Decimal::new(cents, 2)
}
