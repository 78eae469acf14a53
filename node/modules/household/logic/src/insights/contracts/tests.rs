//! Tests how payments, documents, offers and corrections make up a contract.

use allod_api::{ContractJson, ContractPeriod, PriceSource, SwitchStage, addressee_id};
use allod_finance::Books;
use allod_protocol::model::relay::Category;
use allod_text::{
    rhythm::Rhythm,
    row::{Cell, Row},
};
use itertools::Itertools;
use jiff::civil::Date;

use super::{documents, offers::apply_offer, record::Record};
use crate::{
    bills::contract_document::{ContractDocument, ContractDocumentKind},
    contract_notes::ContractNote,
    insights::contracts::offers::ChosenOffer,
};

/// All that is known about a household's contracts.
#[derive(Default)]
struct Household {
    /// The day, the amount and the bank's label of each payment.
    payments: Vec<[String; 3]>,
    /// Whether the statement names no currency.
    lacks_currency: bool,
    documents: Vec<ContractDocument>,
    offer: Option<ChosenOffer>,
    /// The note of every contract.
    note: ContractNote,
}

fn date(text: &str) -> Date {
    text.parse().unwrap()
}

impl Household {
    fn pay(&mut self, day: &str, amount: &str, label: &str) {
        self.payments
            .push([day.to_owned(), format!("-{amount}"), label.to_owned()]);
    }

    /// Adds a payment on this day of each month of 2030.
    fn pay_monthly(&mut self, day: u8, amount: &str, label: &str) {
        for month in 1..=12 {
            self.pay(&format!("2030-{month:02}-{day:02}"), amount, label);
        }
    }

    fn receive(&mut self, kind: ContractDocumentKind, company: &str, amount: &str, day: &str) {
        self.documents.push(ContractDocument {
            id: day.to_owned(),
            path: format!("document/{day}"),
            company_id: addressee_id("", company),
            kind,
            amount: amount.parse().unwrap(),
            balance: None,
            former_amount: None,
            currency: "EUR".to_owned(),
            day: date(day),
            has_due_day: true,
            is_schedule: false,
        });
    }

    /// Chooses an offer of €62 a month on 6 January 2031, in place of the first contract.
    fn choose(&mut self, seller: &str, stage: SwitchStage) -> &mut ChosenOffer {
        self.offer.insert(ChosenOffer {
            quote_request: "quote_request".to_owned(),
            category: Category::Energy,
            chosen_on: date("2031-01-06"),
            stage,
            seller: seller.to_owned(),
            is_typed: true,
            peer_id: None,
            currency: "EUR".to_owned(),
            rhythm: Some(Rhythm::Months(1)),
            price: Some(62.into()),
            replaces: Some(0),
        })
    }

    fn books(&self, today: Date) -> Books {
        let to_row = |position: usize, [day, amount, label]: &[String; 3]| {
            let texts = [
                ("date", day.as_str()),
                ("amount", amount.as_str()),
                ("description", label.as_str()),
                ("currency", if self.lacks_currency { "" } else { "EUR" }),
            ];
            let cells = texts.map(|(field, text)| Cell {
                field: field.to_owned(),
                text: text.to_owned(),
                ..Cell::default()
            });
            Row {
                id: format!("t{position}"),
                source: "import:bank.csv".to_owned(),
                cells: cells.into(),
            }
        };
        let visit_records = |kind: &str, visit: &mut dyn FnMut(&Row)| {
            if kind == "transaction" {
                for (position, payment) in self.payments.iter().enumerate() {
                    visit(&to_row(position, payment));
                }
            }
        };
        Books::build("Ana Roussel", today, visit_records)
    }

    fn contracts(&self, today: &str) -> Vec<ContractJson> {
        let today = date(today);
        let books = self.books(today);
        let mut records = books.contracts.iter().map(Record::detected).collect_vec();
        if let Some(offer) = &self.offer {
            apply_offer(&mut records, &books, offer);
        }

        let register_id = |name: &str| Some(addressee_id("", name));
        documents::identify_contracts(&mut records, &books, &self.documents, register_id);
        for record in &mut records {
            record.set_note(self.note.clone());
        }
        documents::apply_documents(&mut records, &self.documents, today);

        let described = records.iter().map(|record| record.describe(&books, today));
        described.collect()
    }

    #[track_caller]
    fn only_contract(&self, today: &str) -> ContractJson {
        let mut contracts = self.contracts(today);
        assert_eq!(contracts.len(), 1);
        contracts.remove(0)
    }

    /// The price, its source, the next payment and the price before, of its only contract.
    #[track_caller]
    fn terms(&self, today: &str) -> String {
        let contract = self.only_contract(today);
        let before = contract.before.unwrap_or("-".to_owned());
        format!(
            "{} {:?} {} {before}",
            contract.value, contract.source, contract.to
        )
    }

    /// The prices of the contracts that count in the total.
    fn running(&self, today: &str) -> String {
        let contracts = self.contracts(today);
        let running = contracts.iter().filter(|contract| contract.is_running());
        running.map(|contract| &contract.value).sorted().join(" ")
    }
}

const MAIF: &str = "PRLV SEPA MAIF";
const EDF: &str = "PRLV SEPA EDF";

fn electricity() -> Household {
    let mut household = Household::default();
    household.pay_monthly(9, "79.00", EDF);
    household
}

#[test]
fn a_renewal_notice_gives_the_price_and_the_day_until_it_is_paid() {
    for years in [&["2029", "2030"][..], &["2030"]] {
        let mut household = Household::default();
        for year in years {
            household.pay(&format!("{year}-01-09"), "561.80", MAIF);
        }
        household.receive(ContractDocumentKind::Unpaid, "MAIF", "598.40", "2031-01-11");

        assert_eq!(household.terms("2031-01-01"), "598.4 Bill 2031-01-11 561.8");
        let contract = household.only_contract("2031-01-01");
        assert!(contract.day_is_stated && contract.bill.is_some());

        household.pay("2031-01-11", "598.40", MAIF);
        assert_eq!(
            household.terms("2031-01-20"),
            "598.4 Payments 2032-01-11 561.8"
        );
    }
}

#[test]
fn a_bill_for_something_else_changes_no_contract() {
    for (company, amount, day) in [
        ("EDF", "211.88", "2031-01-09"),
        ("EDF", "85.00", "2031-01-23"),
        ("EDF", "85.00", "2030-12-10"),
        ("EDF", "85.00", "2031-03-09"),
        ("Engie", "85.00", "2031-01-09"),
    ] {
        let mut household = electricity();
        household.receive(ContractDocumentKind::Unpaid, company, amount, day);
        assert_eq!(
            household.terms("2031-01-02"),
            "79 Payments 2031-01-09 -",
            "{company} {amount} {day}"
        );
    }
}

#[test]
fn a_bill_goes_to_the_contract_with_the_nearest_price() {
    let mut household = Household::default();
    household.pay_monthly(5, "41.00", MAIF);
    household.pay_monthly(7, "30.00", MAIF);
    household.receive(ContractDocumentKind::Unpaid, "MAIF", "43.00", "2031-01-06");

    assert_eq!(household.running("2031-01-02"), "30 43");
}

#[test]
fn an_announced_price_applies_from_its_day_until_a_payment_is_newer() {
    let mut household = Household::default();
    household.pay_monthly(22, "14.99", "CB NETFLIX.COM");
    household.receive(
        ContractDocumentKind::Notice,
        "Netflix",
        "16.99",
        "2031-01-19",
    );

    let before = household.only_contract("2031-01-18");
    assert_eq!(before.value, "14.99");
    assert_eq!(before.announced_for_next_payment().unwrap().value, "16.99");

    assert_eq!(
        household.terms("2031-01-20"),
        "16.99 Notice 2031-01-22 14.99"
    );
    assert!(household.only_contract("2031-01-20").announced.is_none());

    household.pay("2031-01-22", "14.99", "CB NETFLIX.COM");
    assert_eq!(household.terms("2031-01-25"), "14.99 Payments 2031-02-22 -");
}

#[test]
fn a_correction_beats_a_newer_bill_and_shows_what_it_overrules() {
    let mut household = electricity();
    household.receive(ContractDocumentKind::Unpaid, "EDF", "85.00", "2031-01-10");
    household.note.price = Some(80.into());

    assert_eq!(household.terms("2031-01-02"), "80 Correction 2031-01-10 -");
    let overruled = household.only_contract("2031-01-02").overruled;
    assert_eq!(overruled.as_deref(), Some("85"));

    household.documents.clear();
    household.note.rhythm = Some(Rhythm::Months(2));
    assert_eq!(household.terms("2031-01-02"), "80 Correction 2031-02-09 -");
    assert_eq!(household.only_contract("2031-01-02").per_year, 6);
}

#[test]
fn the_last_day_for_notice_leaves_the_whole_period_before_the_renewal() {
    let mut household = electricity();
    household.note.notice = ContractPeriod::parse("2 months");
    assert_eq!(household.only_contract("2031-01-02").notice_by, None);

    household.note.renews = Some(date("2030-04-01"));
    for (today, last_day) in [("2031-01-02", "2031-01-31"), ("2031-04-02", "2032-01-31")] {
        let notice_by = household.only_contract(today).notice_by;
        assert_eq!(notice_by.as_deref(), Some(last_day));
    }
}

#[test]
fn through_a_switch_the_total_has_exactly_one_supplier() {
    let mut household = electricity();
    household.choose("Lumen", SwitchStage::Confirmed);
    assert_eq!(household.running("2031-01-07"), "79");

    household.choose("Lumen", SwitchStage::Done).price = None;
    assert_eq!(household.running("2031-01-07"), "79");
    assert_eq!(
        household.contracts("2031-01-07")[1].source,
        PriceSource::Former
    );

    household.choose("Lumen", SwitchStage::Done);
    assert_eq!(household.running("2031-01-07"), "62");

    // The first debit shows the switch, whatever the person has said.
    household.choose("Lumen", SwitchStage::Chosen);
    household.pay("2031-01-09", "79.00", EDF);
    household.pay("2031-02-05", "64.00", "PRLV SEPA LUMEN ENERGIE");
    household.pay("2031-02-09", "79.00", EDF);
    assert_eq!(household.running("2031-03-01"), "64");

    household.choose("Lumen", SwitchStage::Done).replaces = None;
    for month in 3..=5 {
        let day = format!("2031-{month:02}-05");
        household.pay(&day, "64.00", "PRLV SEPA LUMEN ENERGIE");
    }
    let contract = household.only_contract("2031-05-06");
    assert_eq!(contract.count, 4);
    assert_eq!(contract.chosen_for.as_deref(), Some("quote_request"));
}

#[test]
fn a_supplier_that_debits_under_another_name_is_counted_once() {
    let mut household = electricity();
    household.choose("Lumen", SwitchStage::Done);
    household.pay("2031-01-09", "79.00", EDF);
    household.pay("2031-02-05", "64.00", "PRLV SEPA ENERCOOP");

    assert_eq!(household.running("2031-02-10"), "64");
}

#[test]
fn a_new_tariff_of_the_same_supplier_stays_one_contract() {
    let mut household = electricity();
    household.choose("EDF", SwitchStage::Done);

    assert_eq!(household.terms("2031-01-07"), "62 Offer 2031-01-09 -");
    assert!(household.only_contract("2031-01-07").is_running());
}

#[test]
fn a_seller_that_takes_a_known_name_gets_none_of_its_payments() {
    let mut household = electricity();
    household.pay("2031-01-09", "79.00", EDF);
    let offer = household.choose("EDF", SwitchStage::Done);
    offer.is_typed = false;
    offer.peer_id = Some("c-1".to_owned());
    offer.replaces = None;

    let contracts = household.contracts("2031-01-10");
    assert_eq!(contracts[0].peer_id, None);
    assert_eq!(contracts[1].count, 0);
    assert!(!contracts[1].is_with(&[addressee_id("", "EDF")]));
}

#[test]
fn taxes_and_tap_water_are_neither_cancelled_nor_compared() {
    for (label, can_cancel, can_compare) in [
        ("PRLV SEPA DGFIP", false, false),
        ("PRLV SEPA VEOLIA EAU", false, false),
        ("PRLV SEPA NETFLIX", true, false),
        (EDF, true, true),
    ] {
        let mut household = Household::default();
        for day in ["2029-09-25", "2030-09-25"] {
            household.pay(day, "412.00", label);
        }

        let contract = household.only_contract("2031-01-02");
        assert_eq!(contract.can_cancel(), can_cancel, "{label}");
        assert_eq!(contract.renews.is_some(), can_cancel, "{label}");
        assert_eq!(contract.can_compare(), can_compare, "{label}");
    }
}

#[test]
fn a_bill_that_was_paid_exactly_gives_all_contracts_the_currency_that_the_statement_lacks() {
    for (amount, currency) in [("79.00", "EUR"), ("85.00", "")] {
        let mut household = electricity();
        household.lacks_currency = true;
        household.pay_monthly(5, "41.00", MAIF);
        household.receive(
            ContractDocumentKind::Superseded,
            "EDF",
            amount,
            "2030-12-09",
        );

        let contracts = household.contracts("2031-01-02");
        let units = contracts.iter().map(|contract| contract.unit.as_str());
        assert_eq!(units.collect_vec(), [currency; 2]);
    }
}

#[test]
fn after_the_yearly_bill_the_next_instalment_is_the_first_of_the_new_schedule() {
    let mut household = electricity();
    household.receive(ContractDocumentKind::Notice, "EDF", "91.00", "2031-02-09");
    household.documents[0].is_schedule = true;
    assert_eq!(household.only_contract("2031-01-02").to, "2031-01-09");

    household.receive(
        ContractDocumentKind::Superseded,
        "EDF",
        "1011.35",
        "2031-01-11",
    );
    assert_eq!(household.only_contract("2031-01-02").to, "2031-02-09");
}

#[test]
fn a_tax_in_ten_instalments_comes_again_in_january() {
    let mut household = Household::default();
    for month in 1..=10 {
        household.pay(&format!("2030-{month:02}-15"), "112.00", "PRLV SEPA DGFIP");
    }
    household.pay("2031-01-02", "12.40", "CB BOULANGERIE");

    let contract = household.only_contract("2031-01-03");
    assert_eq!(contract.to, "2031-01-15");
    assert_eq!(contract.per_year, 10);
}

#[test]
fn the_balance_of_a_yearly_bill_is_not_the_monthly_price() {
    let mut household = electricity();
    household.pay("2031-01-11", "63.35", EDF);
    household.receive(
        ContractDocumentKind::Superseded,
        "EDF",
        "1011.35",
        "2031-01-11",
    );
    household.documents[0].balance = "63.35".parse().ok();

    assert_eq!(household.only_contract("2031-01-20").value, "79");
}

#[test]
fn after_a_switch_the_total_is_in_one_currency() {
    let mut household = electricity();
    household.lacks_currency = true;
    household.choose("Lumen", SwitchStage::Done);

    let contracts = household.contracts("2031-01-07");
    assert!(contracts.iter().all(|contract| contract.unit == "EUR"));
}
