//! Reads an invoice in XML: UN/CEFACT's Cross Industry Invoice, its forerunner in ZUGFeRD 1, and
//! OASIS UBL.
//!
//! Factur-X, ZUGFeRD 2, XRechnung and Peppol are profiles of these. Each value is taken from its
//! exact place, since the lines of an invoice have elements with the same names as its totals.

use std::collections::HashSet;

use allod_protocol::model::value::{Date, Decimal};
use itertools::Itertools;

use super::{Category, PaperContent, Subtype, iban};
use crate::import::{
    Format,
    cell_parsing::{parse_compact_date, parse_plain_number},
    limits::PAPER_TEXT_MAX_BYTES,
    markup::{Document, Tree},
    text::decode,
};

/// The types of document in UNTDID 1001 that are credit notes.
const CREDIT_NOTES: [&str; 13] = [
    "81", "83", "261", "262", "296", "308", "381", "396", "420", "458", "502", "503", "532",
];
/// The types of document in UNTDID 1001 that replace an earlier invoice.
const CORRECTIONS: [&str; 4] = ["384", "471", "472", "473"];
/// The means of payment in UNTDID 4461 that are direct debits.
const DIRECT_DEBITS: [&str; 2] = ["49", "59"];
/// The elements that are the lines of an invoice, and those that hold a line's quantity and its
/// amount without tax.
const LINES: [&str; 3] = [
    "IncludedSupplyChainTradeLineItem",
    "InvoiceLine",
    "CreditNoteLine",
];
const LINE_CELLS: [&[&str]; 3] = [
    &["Name"],
    &["BilledQuantity", "InvoicedQuantity", "CreditedQuantity"],
    &["LineTotalAmount", "LineExtensionAmount"],
];
/// The elements whose texts a person may search for.
const SEARCHABLE_ELEMENTS: [&str; 7] = [
    "Name",
    "RegistrationName",
    "Description",
    "Content",
    "Note",
    "CityName",
    "PaymentReference",
];

/// Whether a text that begins like this is a Cross Industry Invoice, or one of ZUGFeRD 1.
pub(in crate::import) fn is_cii(text: &str) -> bool {
    text.starts_with('<')
        && ["CrossIndustryInvoice", "HeaderExchangedDocument"]
            .iter()
            .any(|mark| text.contains(mark))
}

/// Whether a text that begins like this is an invoice or a credit note in UBL 2.
pub(in crate::import) fn is_ubl(text: &str) -> bool {
    text.starts_with('<')
        && ["xsd:Invoice-2", "xsd:CreditNote-2"]
            .iter()
            .any(|mark| text.contains(mark))
}

/// Reads an invoice in XML, and returns its format and its values. The amount of a credit note is
/// negative. Returns `None` unless the file is one whole invoice with a total.
pub(super) fn read(bytes: &[u8]) -> Option<(Format, PaperContent)> {
    let document = Document::parse(&decode(bytes).0)
        .ok()
        .filter(|document| document.broken_at.is_none())?;
    let mut root = document.root();

    // Peppol's network delivers an invoice in this envelope.
    if root.name() == "StandardBusinessDocument" {
        root = root.children().last()?;
    }

    let is_cii = root
        .children()
        .any(|child| child.name().ends_with("ExchangedDocument"));
    let (format, mut reading) = match root.name() {
        "CrossIndustryInvoice" | "CrossIndustryDocument" | "Invoice" if is_cii => {
            (Format::Cii, read_cii(root))
        }
        "Invoice" | "CreditNote" => (Format::Ubl, read_ubl(root)),
        _ => return None,
    };

    if reading.amount?.is_negative() {
        // By the standard, a negative credit note asks for money. Many programs mean a plain credit
        // by it.
        reading.is_sign_guessed = reading.category == Category::CreditNote;
        reading.category = Category::CreditNote;
    } else if reading.category == Category::CreditNote {
        reading.amount = reading.amount.map(Decimal::negated);
        reading.payable = reading.payable.map(Decimal::negated);
    }

    // A final invoice names those of its prepayments, which stay debts of their own.
    if reading.category == Category::Bill && reading.subtype.is_none() {
        reading.refers_to = None;
    }

    reading.text = searchable_text(root);
    reading.is_exact = true;
    Some((format, reading))
}

/// The lines of an invoice with tabs between their cells, and then its other names and notes.
fn searchable_text(root: Tree<'_>) -> String {
    let mut lines = Vec::new();
    let mut item_names = HashSet::new();
    for line in root.find_all(&LINES) {
        let cells = LINE_CELLS.map(|names| {
            line.find_all(names)
                .first()
                .map_or("", |cell| cell.own_text())
        });
        let [name, ..] = cells;
        item_names.insert(name);
        lines.push(cells.join("\t"));
    }

    let other_texts = root
        .leaves()
        .filter(|leaf| SEARCHABLE_ELEMENTS.contains(&leaf.name.as_str()))
        .map(|leaf| leaf.text.trim())
        .filter(|text| !item_names.contains(text))
        .map(str::to_owned);

    let mut text = String::new();
    for line in lines.into_iter().chain(other_texts).dedup() {
        if text.len() < PAPER_TEXT_MAX_BYTES {
            text.extend([line.as_str(), "\n"]);
        }
    }
    text
}

/// Extracts the values of a Cross Industry Invoice, or of one in ZUGFeRD 1, from its root element.
/// The amounts have the signs that the file gives them.
fn read_cii(root: Tree<'_>) -> PaperContent {
    // Each version begins these names in its own way.
    fn child_ending_with<'d>(tree: Tree<'d>, ending: &str) -> Tree<'d> {
        tree.children()
            .find(|child| child.name().ends_with(ending))
            .unwrap_or_default()
    }

    let head = child_ending_with(root, "ExchangedDocument");
    let trade = child_ending_with(root, "TradeTransaction");
    let settlement = child_ending_with(trade, "TradeSettlement");
    let sums = child_ending_with(settlement, "MonetarySummation");
    let currency = settlement.child("InvoiceCurrencyCode");
    let means = settlement.find_all(&["SpecifiedTradeSettlementPaymentMeans"]);
    let terms = settlement.find_all(&["SpecifiedTradePaymentTerms"]);
    let (amount, total_currency) = read_total(sums, "GrandTotalAmount", currency);
    let (payable, _) = read_total(sums, "DuePayableAmount", currency);
    let (prepaid, _) = read_total(sums, "TotalPrepaidAmount", currency);

    // Terms with a discount name the last day of the discount, and not the day on which the bill is
    // due.
    let has_discount = |terms: &&Tree<'_>| {
        !terms
            .child("ApplicableTradePaymentDiscountTerms")
            .name()
            .is_empty()
    };
    let due = |terms: &Tree<'_>| parse_date(terms.text_at("DueDateDateTime"));
    let earlier = settlement.child("InvoiceReferencedDocument");
    let mut reading = PaperContent {
        category: category_of_code(head.child("TypeCode")),
        subtype: subtype_of_code(head.child("TypeCode")),
        refers_to: non_empty_text(earlier.child("IssuerAssignedID"))
            .or_else(|| non_empty_text(earlier.child("ID"))),
        author: non_empty_text(
            child_ending_with(trade, "TradeAgreement")
                .child("SellerTradeParty")
                .child("Name"),
        ),
        reference: non_empty_text(head.child("ID")),
        date: parse_date(head.text_at("IssueDateTime")),
        due: terms
            .iter()
            .filter(|terms| !has_discount(terms))
            .find_map(due)
            .or_else(|| terms.iter().filter_map(due).max()),
        amount,
        payable: payable.or_else(|| amount?.checked_add(prepaid?.negated())),
        currency: total_currency,
        iban: iban::join_valid(
            means
                .iter()
                .map(|means| means.text_at("PayeePartyCreditorFinancialAccount/IBANID")),
        ),
        direct_debit: means
            .iter()
            .any(|means| DIRECT_DEBITS.contains(&means.child("TypeCode").own_text())),
        ..PaperContent::default()
    };

    for terms in &terms {
        let discount = terms.child("ApplicableTradePaymentDiscountTerms");
        let until = reading
            .date_plus_days(discount.child("BasisPeriodMeasure").own_text())
            .or_else(|| due(terms));
        add_stated_discount(
            &mut reading,
            discount,
            ["CalculationPercent", "ActualDiscountAmount"],
            until,
        );
        add_coded_discounts(&mut reading, terms.child("Description").own_text());
    }
    reading
}

/// Extracts the values of a UBL invoice or credit note from its root element. The amounts have the
/// signs that the file gives them.
fn read_ubl(root: Tree<'_>) -> PaperContent {
    let sums = root.child("LegalMonetaryTotal");
    let currency = root.child("DocumentCurrencyCode");
    let seller = root.child("AccountingSupplierParty").child("Party");
    let means = root.find_all(&["PaymentMeans"]);
    let (total, total_currency) = read_total(sums, "TaxInclusiveAmount", currency);
    let (payable, payable_currency) = read_total(sums, "PayableAmount", currency);
    let (prepaid, _) = read_total(sums, "PrepaidAmount", currency);
    let prepaid = prepaid.unwrap_or(Decimal::new(0, 0));
    let other_dues = means
        .iter()
        .copied()
        .chain(root.find_all(&["PaymentTerms"]))
        .map(|element| element.child("PaymentDueDate"));

    let mut reading = PaperContent {
        subtype: subtype_of_code(root.child("InvoiceTypeCode")),
        refers_to: non_empty_text(
            root.child("BillingReference")
                .child("InvoiceDocumentReference")
                .child("ID"),
        ),
        category: if root.name() == "Invoice" {
            category_of_code(root.child("InvoiceTypeCode"))
        } else {
            Category::CreditNote
        },
        author: non_empty_text(seller.child("PartyLegalEntity").child("RegistrationName"))
            .or_else(|| non_empty_text(seller.child("PartyName").child("Name"))),
        reference: non_empty_text(root.child("ID")),
        date: parse_date(root.child("IssueDate").own_text()),
        due: [root.child("DueDate")]
            .into_iter()
            .chain(other_dues)
            .find_map(|due| parse_date(due.own_text())),
        // Outside EN 16931, only the payable amount is required.
        amount: total.or_else(|| payable?.checked_add(prepaid)),
        payable,
        currency: total_currency.or(payable_currency),
        iban: iban::join_valid(
            means
                .iter()
                .map(|means| means.child("PayeeFinancialAccount").child("ID").own_text()),
        ),
        direct_debit: means
            .iter()
            .any(|means| DIRECT_DEBITS.contains(&means.child("PaymentMeansCode").own_text())),
        ..PaperContent::default()
    };

    for terms in root.find_all(&["PaymentTerms"]) {
        let until = parse_date(terms.child("SettlementPeriod").child("EndDate").own_text());
        add_stated_discount(
            &mut reading,
            terms,
            ["SettlementDiscountPercent", "SettlementDiscountAmount"],
            until,
        );
        add_coded_discounts(&mut reading, terms.child("Note").own_text());
    }
    reading
}

/// Adds the discount that `terms` states, in its child `amount_name` as an amount or else in
/// `percent_name` as a percentage. It lasts until `until`, or else until the bill is due. Returns
/// `None` if there is no usable discount.
fn add_stated_discount(
    reading: &mut PaperContent,
    terms: Tree<'_>,
    [percent_name, amount_name]: [&str; 2],
    until: Option<Date>,
) -> Option<()> {
    let percent = parse_plain_number(terms.child(percent_name).own_text());
    let amount = parse_plain_number(terms.child(amount_name).own_text());
    let until = until.or(reading.due)?;
    match amount {
        Some(amount) => reading.add_discount(Decimal::new(100, 0), amount, until),
        None => reading.add_discount(percent?, reading.payable.or(reading.amount)?, until),
    }
}

/// Adds the discounts that XRechnung writes into the terms as
/// `#SKONTO#TAGE=14#PROZENT=3.00#BASISBETRAG=20.00#`.
fn add_coded_discounts(reading: &mut PaperContent, terms: &str) {
    for coded in terms.split("#SKONTO#").skip(1).take(super::DISCOUNTS_MAX) {
        let value = |name: &str| coded.split('#').find_map(|part| part.strip_prefix(name));
        let base = value("BASISBETRAG=")
            .and_then(parse_plain_number)
            .or(reading.payable)
            .or(reading.amount);
        let until = value("TAGE=").and_then(|days| reading.date_plus_days(days));
        if let (Some(percent), Some(base), Some(until)) =
            (value("PROZENT=").and_then(parse_plain_number), base, until)
        {
            reading.add_discount(percent, base, until);
        }
    }
}

fn subtype_of_code(code: Tree<'_>) -> Option<Subtype> {
    CORRECTIONS
        .contains(&code.own_text())
        .then_some(Subtype::Correction)
}

fn category_of_code(code: Tree<'_>) -> Category {
    if CREDIT_NOTES.contains(&code.own_text()) {
        Category::CreditNote
    } else {
        Category::Bill
    }
}

/// Reads the total in the child `name` of `sums`, and returns it with its currency. A total may be
/// stated a second time in the currency of the tax, so the one in the invoice's `currency` is
/// preferred.
fn read_total(sums: Tree<'_>, name: &str, currency: Tree<'_>) -> (Option<Decimal>, Option<String>) {
    let stated = sums.children().filter(|child| child.name() == name);
    let is_foreign =
        |sum: &Tree<'_>| !["", currency.own_text()].contains(&sum.attribute("currencyID"));
    let Some(sum) = stated.min_by_key(is_foreign) else {
        return (None, None);
    };

    let own = Some(sum.attribute("currencyID")).filter(|own| !own.is_empty());
    (
        parse_plain_number(sum.own_text()),
        own.map(str::to_owned).or_else(|| non_empty_text(currency)),
    )
}

fn non_empty_text(element: Tree<'_>) -> Option<String> {
    Some(element.own_text().to_owned()).filter(|text| !text.is_empty())
}

/// Reads `20260305` and `2026-03-05`, which a time or a zone may follow.
fn parse_date(text: &str) -> Option<Date> {
    text.get(..10)
        .and_then(Date::parse)
        .or_else(|| parse_compact_date(text))
}
