//! Reads an invoice in XML: UN/CEFACT's Cross Industry Invoice, its forerunner in ZUGFeRD 1, and OASIS UBL.
//!
//! Factur-X, ZUGFeRD 2, XRechnung and Peppol are profiles of these. Each value is taken from its exact place, since
//! the lines of an invoice have elements with the same names as its totals.

use allod_protocol::model::value::{Date, Decimal};

use super::{Category, Reading, iban};
use crate::import::{
    Format,
    cell_parsing::{compact_day, plain_number},
    limits::PAPER_TEXT_MAX_BYTES,
    markup::{Document, Tree},
    text::decode,
};

/// The types of document in UNTDID 1001 that are credit notes.
const CREDIT_NOTES: [&str; 13] =
    ["81", "83", "261", "262", "296", "308", "381", "396", "420", "458", "502", "503", "532"];
/// The means of payment in UNTDID 4461 that are direct debits.
const DIRECT_DEBITS: [&str; 2] = ["49", "59"];
/// The elements whose texts a person may search for.
const WORDED: [&str; 7] =
    ["Name", "RegistrationName", "Description", "Content", "Note", "CityName", "PaymentReference"];

pub(in crate::import) fn is_cii(text: &str) -> bool {
    text.starts_with('<') && ["CrossIndustryInvoice", "HeaderExchangedDocument"].iter().any(|mark| text.contains(mark))
}

pub(in crate::import) fn is_ubl(text: &str) -> bool {
    text.starts_with('<') && ["xsd:Invoice-2", "xsd:CreditNote-2"].iter().any(|mark| text.contains(mark))
}

/// Returns `None` unless the file is one whole invoice with a total.
pub(super) fn read(bytes: &[u8]) -> Option<(Format, Reading)> {
    let document = Document::parse(&decode(bytes).0).ok().filter(|document| document.broken_at.is_none())?;
    let mut root = document.root();
    // Peppol's network delivers an invoice in this envelope.
    if root.name() == "StandardBusinessDocument" {
        root = root.children().last()?;
    }
    let is_cii = root.children().any(|child| child.name().ends_with("ExchangedDocument"));
    let (format, mut reading) = match root.name() {
        "CrossIndustryInvoice" | "CrossIndustryDocument" | "Invoice" if is_cii => (Format::Cii, cii(root)),
        "Invoice" | "CreditNote" => (Format::Ubl, ubl(root)),
        _ => return None,
    };
    if reading.amount?.is_negative() {
        // By the standard, a negative credit note asks for money. Many programs mean a plain credit by it.
        reading.is_sign_guessed = reading.category == Category::CreditNote;
        reading.category = Category::CreditNote;
    } else if reading.category == Category::CreditNote {
        (reading.amount, reading.payable) =
            (reading.amount.map(Decimal::negated), reading.payable.map(Decimal::negated));
    }
    for leaf in root.leaves().filter(|leaf| WORDED.contains(&leaf.name.as_str())) {
        if reading.text.len() < PAPER_TEXT_MAX_BYTES {
            reading.text.extend([leaf.text.trim(), "\n"]);
        }
    }
    Some((format, Reading { is_exact: true, ..reading }))
}

fn cii(root: Tree<'_>) -> Reading {
    // Each version begins these names in its own way.
    fn part<'d>(tree: Tree<'d>, ending: &str) -> Tree<'d> {
        tree.children().find(|child| child.name().ends_with(ending)).unwrap_or_default()
    }
    let (head, trade) = (part(root, "ExchangedDocument"), part(root, "TradeTransaction"));
    let settlement = part(trade, "TradeSettlement");
    let (sums, currency) = (part(settlement, "MonetarySummation"), settlement.child("InvoiceCurrencyCode"));
    let (means, terms) =
        (settlement.all(&["SpecifiedTradeSettlementPaymentMeans"]), settlement.all(&["SpecifiedTradePaymentTerms"]));
    let (amount, total_currency) = money(sums, "GrandTotalAmount", currency);
    let payable = money(sums, "DuePayableAmount", currency).0;
    let prepaid = money(sums, "TotalPrepaidAmount", currency).0;
    // Terms with a discount name the last day of the discount, and not the day on which the bill is due.
    let has_discount = |terms: &&Tree<'_>| !terms.child("ApplicableTradePaymentDiscountTerms").name().is_empty();
    let due = |terms: &Tree<'_>| day(terms.text("DueDateDateTime"));
    Reading {
        category: category(head.child("TypeCode")),
        author: text(part(trade, "TradeAgreement").child("SellerTradeParty").child("Name")),
        reference: text(head.child("ID")),
        date: day(head.text("IssueDateTime")),
        due: terms.iter().filter(|one| !has_discount(one)).find_map(due).or_else(|| terms.iter().filter_map(due).max()),
        amount,
        payable: payable.or_else(|| amount?.plus(prepaid?.negated())),
        currency: total_currency,
        iban: iban::list(means.iter().map(|means| means.text("PayeePartyCreditorFinancialAccount/IBANID"))),
        direct_debit: means.iter().any(|means| DIRECT_DEBITS.contains(&means.child("TypeCode").own_text())),
        ..Reading::default()
    }
}

fn ubl(root: Tree<'_>) -> Reading {
    let (sums, currency) = (root.child("LegalMonetaryTotal"), root.child("DocumentCurrencyCode"));
    let (seller, means) = (root.child("AccountingSupplierParty").child("Party"), root.all(&["PaymentMeans"]));
    let (total, payable) = (money(sums, "TaxInclusiveAmount", currency), money(sums, "PayableAmount", currency));
    let prepaid = money(sums, "PrepaidAmount", currency).0.unwrap_or(Decimal::new(0, 0));
    let other_dues = means.iter().copied().chain(root.all(&["PaymentTerms"])).map(|it| it.child("PaymentDueDate"));
    Reading {
        category: if root.name() == "Invoice" { category(root.child("InvoiceTypeCode")) } else { Category::CreditNote },
        author: text(seller.child("PartyLegalEntity").child("RegistrationName"))
            .or_else(|| text(seller.child("PartyName").child("Name"))),
        reference: text(root.child("ID")),
        date: day(root.child("IssueDate").own_text()),
        due: [root.child("DueDate")].into_iter().chain(other_dues).find_map(|due| day(due.own_text())),
        // Outside EN 16931, only the payable amount is required.
        amount: total.0.or_else(|| payable.0?.plus(prepaid)),
        payable: payable.0,
        currency: total.1.or(payable.1),
        iban: iban::list(means.iter().map(|means| means.child("PayeeFinancialAccount").child("ID").own_text())),
        direct_debit: means.iter().any(|means| DIRECT_DEBITS.contains(&means.child("PaymentMeansCode").own_text())),
        ..Reading::default()
    }
}

fn category(code: Tree<'_>) -> Category {
    if CREDIT_NOTES.contains(&code.own_text()) { Category::CreditNote } else { Category::Bill }
}

/// A total and its currency. It may be stated a second time, in the currency of the tax.
fn money(sums: Tree<'_>, name: &str, currency: Tree<'_>) -> (Option<Decimal>, Option<String>) {
    let stated = sums.children().filter(|child| child.name() == name);
    let is_foreign = |sum: &Tree<'_>| !["", currency.own_text()].contains(&sum.attribute("currencyID"));
    let Some(sum) = stated.min_by_key(is_foreign) else { return (None, None) };
    let own = Some(sum.attribute("currencyID")).filter(|own| !own.is_empty());
    (plain_number(sum.own_text()), own.map(str::to_owned).or_else(|| text(currency)))
}

fn text(element: Tree<'_>) -> Option<String> {
    Some(element.own_text().to_owned()).filter(|text| !text.is_empty())
}

/// Reads `20260305` and `2026-03-05`, which a time or a zone may follow.
fn day(text: &str) -> Option<Date> {
    text.get(..10).and_then(Date::parse).or_else(|| compact_day(text))
}
