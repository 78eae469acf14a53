//! Reads an invoice in XML: UN/CEFACT's Cross Industry Invoice, its forerunner in ZUGFeRD 1, OASIS
//! UBL, and the Italian and the Spanish format.
//!
//! Factur-X, ZUGFeRD 2, XRechnung and Peppol are profiles of the first three. Each value is taken
//! from its exact place, since the lines of an invoice have elements with the same names as its
//! totals.

mod national;

use std::collections::HashSet;

use allod_api::{Subtype, file_format::Format};
use allod_protocol::model::{
    postal::Line,
    value::{Date, Decimal},
};
use allod_text::{
    account::{self, Account},
    address::Address,
    iban,
    lang::Lang,
};
use itertools::Itertools;

use super::{
    Category, Details, DocumentContent,
    guess::terms::{due_by_terms, due_by_text},
};
use crate::import::{
    cell_parsing::{parse_compact_date, parse_plain_number},
    limits::DOCUMENT_TEXT_MAX_BYTES,
    markup::{Document, Tree},
    text::decode,
};

/// The types of document in UNTDID 1001 that are credit notes.
const CREDIT_NOTES: [&str; 13] = [
    "81", "83", "261", "262", "296", "308", "381", "396", "420", "458", "502", "503", "532",
];
/// The types of document in UNTDID 1001 that replace an earlier invoice.
const CORRECTIONS: [&str; 2] = ["384", "472"];
/// The types of document in UNTDID 1001 that the customer writes in the seller's name.
const SELF_BILLED: [&str; 8] = ["261", "389", "471", "473", "500", "501", "502", "527"];
/// The types of document in UNTDID 1001 that ask for no payment.
const QUOTE: &str = "310";
const PRO_FORMA: &str = "325";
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
const SEARCHABLE_ELEMENTS: [&str; 12] = [
    "Denominazione",
    "Descrizione",
    "Causale",
    "CorporateName",
    "ItemDescription",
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

/// Whether a text that begins like this is an Italian invoice.
pub(in crate::import) fn is_fattura_pa(text: &str) -> bool {
    text.starts_with('<') && text.contains("FatturaElettronicaHeader")
}

/// Whether a text that begins like this is a Spanish invoice.
pub(in crate::import) fn is_facturae(text: &str) -> bool {
    text.starts_with('<') && text.contains("Facturae") && text.contains("FileHeader")
}

/// Reads an invoice in XML, and returns its format and its values. An amount that is owed to the
/// person is negative. Returns `None` unless the file is one whole invoice with a total.
pub(super) fn read(bytes: &[u8]) -> Option<(Format, DocumentContent)> {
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
        "FatturaElettronica" | "FatturaElettronicaSemplificata" => {
            (Format::FatturaPa, national::read_fattura_pa(root)?)
        }
        "Facturae" => (Format::Facturae, national::read_facturae(root)?),
        _ => return None,
    };

    reading.amount?;
    if reading.category != Category::Other {
        set_signs(&mut reading);
    }

    // A final invoice names those of its prepayments, which stay debts of their own.
    if reading.category == Category::Bill && reading.subtype.is_none() {
        reading.refers_to = None;
    }

    reading.text = searchable_text(root);
    reading.is_exact = true;
    reading.details.yearly_kwh = yearly_kwh(root);
    if reading.lacks_due_day() {
        reading.due = guess_due(root, &reading);
        reading.is_due_guessed = true;
    }
    Some((format, reading))
}

/// Makes the amounts negative if they are owed to the person, and the category fit them.
fn set_signs(reading: &mut DocumentContent) {
    let is_negative = |reading: &DocumentContent| reading.amount.is_some_and(Decimal::is_negative);
    let is_credit_note = reading.category == Category::CreditNote;
    let is_self_billed = reading.subtype == Some(Subtype::SelfBilled);

    // By the standard, a negative credit note asks for money. Many programs mean a plain credit by
    // it.
    reading.is_sign_guessed = is_credit_note && is_negative(reading);
    let is_unsigned_credit = is_credit_note && !is_negative(reading);
    // Whoever receives a self-billed document is its seller, so it counts the other way round.
    if is_unsigned_credit != is_self_billed {
        reading.amount = reading.amount.map(Decimal::negated);
        reading.payable = reading.payable.map(Decimal::negated);
    }

    if is_negative(reading) {
        reading.category = Category::CreditNote;
    } else if is_self_billed {
        reading.category = Category::Bill;
    }
    if is_self_billed {
        reading.mark_self_billed();
    }
}

/// Guesses the due day of an invoice that states none, from its terms or else from its notes.
fn guess_due(root: Tree<'_>, reading: &DocumentContent) -> Option<Date> {
    let issued = reading.date?;
    let terms = root
        .find_all(&["SpecifiedTradePaymentTerms", "PaymentTerms"])
        .into_iter()
        .flat_map(|terms| terms.find_all(&["Description", "Note"]))
        .map(Tree::own_text)
        .join("\n");
    let terms = &terms[..terms.floor_char_boundary(DOCUMENT_TEXT_MAX_BYTES)];

    // XRechnung codes the period without a discount as one of 0 per cent.
    let coded = terms.split("#SKONTO#TAGE=").skip(1).find_map(|coded| {
        let (days, rest) = coded.split_once("#PROZENT=")?;
        if !rest.starts_with("0.00") {
            return None;
        }
        reading.date_plus_days(days)
    });
    coded
        .or_else(|| due_by_terms(terms, issued))
        .or_else(|| due_by_text(&reading.text, issued, false))
}

/// The largest quantity in kilowatt hours on an invoice for a year. Fees repeat that quantity.
fn yearly_kwh(root: Tree<'_>) -> Option<Decimal> {
    let is_a_year = |period: &Tree<'_>| {
        let day = |names: [&str; 2]| {
            names
                .iter()
                .find_map(|name| parse_date(period.text_at(name)))
        };
        day(["StartDateTime", "StartDate"])
            .zip(day(["EndDateTime", "EndDate"]))
            .is_some_and(|(first, last)| Details::is_about_a_year(first, last))
    };
    let periods = root.find_all(&["BillingSpecifiedPeriod", "InvoicePeriod"]);
    if !periods.iter().any(is_a_year) {
        return None;
    }

    root.find_all(&["BilledQuantity", "InvoicedQuantity"])
        .into_iter()
        .filter(|quantity| quantity.attribute("unitCode") == "KWH")
        .filter_map(|quantity| parse_plain_number(quantity.own_text()))
        .max_by_key(|kwh| kwh.millionths())
}

/// Orders the seller and the buyer as the party that issued the document, and the person.
fn issuer_and_person<'d>(code: Tree<'_>, seller: Tree<'d>, buyer: Tree<'d>) -> [Tree<'d>; 2] {
    if SELF_BILLED.contains(&code.own_text()) {
        [buyer, seller]
    } else {
        [seller, buyer]
    }
}

/// Reads the issuer's address and email from its party, in either syntax.
fn read_details(issuer: Tree<'_>, customer_number: Option<String>) -> Details {
    let postal = issuer.find_all(&["PostalTradeAddress", "PostalAddress"]);
    let postal = postal.first().copied().unwrap_or_default();
    let text_of = |names: &[&str]| {
        let elements = postal.find_all(names).into_iter();
        elements.map(Tree::own_text).join(" ")
    };

    let mut address = Address::default();
    for (line, names) in [
        (
            Line::Street,
            &["LineOne", "StreetName", "BuildingNumber"][..],
        ),
        (Line::Extra, &["LineTwo", "AdditionalStreetName"][..]),
        (Line::Postcode, &["PostcodeCode", "PostalZone"][..]),
        (Line::City, &["CityName"][..]),
        (Line::Country, &["CountryID", "IdentificationCode"][..]),
    ] {
        address.set(line, &text_of(names));
    }

    let has_town = !address.get(Line::City).is_empty();
    let email = issuer
        .find_all(&["URIID", "ElectronicMail"])
        .into_iter()
        .map(Tree::own_text)
        .find(|text| text.contains('@'));
    Details {
        customer_number,
        author_address: has_town.then(|| address.lines(Lang::English).join("\n")),
        author_email: email.map(|email| email.trim_start_matches("mailto:").to_owned()),
        ..Details::default()
    }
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
        if text.len() < DOCUMENT_TEXT_MAX_BYTES {
            text.extend([line.as_str(), "\n"]);
        }
    }
    text
}

/// The account that a CII means of payment names, as an IBAN or in its country's form.
fn read_cii_account(means: Tree<'_>) -> Option<Account> {
    let account = means.child("PayeePartyCreditorFinancialAccount");
    if let Some(iban) = Account::parse(account.child("IBANID").own_text()) {
        return Some(iban);
    }

    // Each country's code has an element of its own.
    let number = account.child("ProprietaryID").own_text();
    let bank = means.child("PayeeSpecifiedCreditorFinancialInstitution");
    let mut codes = bank.children().map(|code| code.own_text()).chain([""]);
    let known = codes.find_map(|code| Account::from_parts(code, number));
    known.or_else(|| Account::parse_or_keep(number))
}

/// The account that a UBL means of payment names, as an IBAN or in its country's form.
fn read_ubl_account(means: Tree<'_>) -> Option<Account> {
    let account = means.child("PayeeFinancialAccount");
    let branch = account.child("FinancialInstitutionBranch").child("ID");
    let number = account.child("ID").own_text();
    Account::from_parts(branch.own_text(), number).or_else(|| Account::parse_or_keep(number))
}

/// The first of the `means` of payment that names an account. Its holder and its bank are those of
/// the first account of the invoice.
fn first_with_account<'d>(
    means: &[Tree<'d>],
    read_account: fn(Tree<'_>) -> Option<Account>,
) -> Tree<'d> {
    let mut means = means.iter().copied();
    let first = means.find(|means| read_account(*means).is_some());
    first.unwrap_or_default()
}

/// Extracts the values of a Cross Industry Invoice, or of one in ZUGFeRD 1, from its root element.
/// The amounts have the signs that the file gives them.
fn read_cii(root: Tree<'_>) -> DocumentContent {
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
    let agreement = child_ending_with(trade, "TradeAgreement");
    let to_pay = first_with_account(&means, read_cii_account);
    let [issuer, person] = issuer_and_person(
        head.child("TypeCode"),
        agreement.child("SellerTradeParty"),
        agreement.child("BuyerTradeParty"),
    );
    let mut reading = DocumentContent {
        category: category_of_code(head.child("TypeCode")),
        subtype: subtype_of_code(head.child("TypeCode")),
        refers_to: non_empty_text(earlier.child("IssuerAssignedID"))
            .or_else(|| non_empty_text(earlier.child("ID"))),
        author: non_empty_text(issuer.child("Name")),
        details: read_details(issuer, non_empty_text(person.child("ID"))),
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
        iban: account::join(means.iter().copied().filter_map(read_cii_account)),
        payee: non_empty_text(to_pay.find("PayeePartyCreditorFinancialAccount/AccountName"))
            .or_else(|| non_empty_text(settlement.child("PayeeTradeParty").child("Name"))),
        bic: iban::parse_bic(to_pay.text_at("PayeeSpecifiedCreditorFinancialInstitution/BICID")),
        payment_reference: non_empty_text(settlement.child("PaymentReference")),
        direct_debit: means
            .iter()
            .any(|means| DIRECT_DEBITS.contains(&means.child("TypeCode").own_text())),
        ..DocumentContent::default()
    };
    reading.asks_transfer = reading.iban.is_some() && !reading.direct_debit;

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
fn read_ubl(root: Tree<'_>) -> DocumentContent {
    let sums = root.child("LegalMonetaryTotal");
    let currency = root.child("DocumentCurrencyCode");
    let is_invoice = root.name() == "Invoice";
    let code = root.child(if is_invoice {
        "InvoiceTypeCode"
    } else {
        "CreditNoteTypeCode"
    });
    let [issuer, person] = issuer_and_person(
        code,
        root.child("AccountingSupplierParty"),
        root.child("AccountingCustomerParty"),
    );
    let issuer = issuer.child("Party");
    let customer_number = non_empty_text(person.child("SupplierAssignedAccountID"))
        .or_else(|| non_empty_text(person.find("PartyIdentification/ID")));
    let means = root.find_all(&["PaymentMeans"]);
    let to_pay = first_with_account(&means, read_ubl_account).child("PayeeFinancialAccount");
    let bank_codes = to_pay.child("FinancialInstitutionBranch").leaves();
    let (total, total_currency) = read_total(sums, "TaxInclusiveAmount", currency);
    let (payable, payable_currency) = read_total(sums, "PayableAmount", currency);
    let (prepaid, _) = read_total(sums, "PrepaidAmount", currency);
    let prepaid = prepaid.unwrap_or(Decimal::new(0, 0));
    let other_dues = means
        .iter()
        .copied()
        .chain(root.find_all(&["PaymentTerms"]))
        .map(|element| element.child("PaymentDueDate"));

    let mut reading = DocumentContent {
        subtype: subtype_of_code(code),
        refers_to: non_empty_text(
            root.child("BillingReference")
                .child("InvoiceDocumentReference")
                .child("ID"),
        ),
        category: if is_invoice {
            category_of_code(code)
        } else {
            Category::CreditNote
        },
        author: non_empty_text(issuer.child("PartyLegalEntity").child("RegistrationName"))
            .or_else(|| non_empty_text(issuer.child("PartyName").child("Name"))),
        details: read_details(issuer, customer_number),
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
        iban: account::join(means.iter().copied().filter_map(read_ubl_account)),
        payee: non_empty_text(to_pay.child("Name"))
            .or_else(|| non_empty_text(root.child("PayeeParty").find("PartyName/Name"))),
        bic: bank_codes
            .filter(|code| code.name == "ID")
            .find_map(|code| iban::parse_bic(&code.text)),
        payment_reference: means
            .iter()
            .find_map(|means| non_empty_text(means.child("PaymentID"))),
        direct_debit: means
            .iter()
            .any(|means| DIRECT_DEBITS.contains(&means.child("PaymentMeansCode").own_text())),
        ..DocumentContent::default()
    };
    reading.asks_transfer = reading.iban.is_some() && !reading.direct_debit;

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
    reading: &mut DocumentContent,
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
fn add_coded_discounts(reading: &mut DocumentContent, terms: &str) {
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
    match code.own_text() {
        QUOTE => Some(Subtype::Quote),
        PRO_FORMA => Some(Subtype::ProForma),
        code if SELF_BILLED.contains(&code) => Some(Subtype::SelfBilled),
        code if CORRECTIONS.contains(&code) => Some(Subtype::Correction),
        _ => None,
    }
}

fn category_of_code(code: Tree<'_>) -> Category {
    match code.own_text() {
        QUOTE | PRO_FORMA => Category::Other,
        code if CREDIT_NOTES.contains(&code) => Category::CreditNote,
        _ => Category::Bill,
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

#[cfg(test)]
mod tests {
    use super::*;

    /// An invoice of 10 March 2026 from Ana to Grid, in both syntaxes.
    fn invoices(code: &str, total: &str, terms: &str) -> [DocumentContent; 2] {
        let ubl = format!(
            "<Invoice><ID>7</ID><IssueDate>2026-03-10</IssueDate><InvoiceTypeCode>{code}</InvoiceTypeCode>\
             <InvoicePeriod><StartDate>2025-03-01</StartDate><EndDate>2026-02-28</EndDate></InvoicePeriod>\
             <AccountingSupplierParty><Party><PartyName><Name>Ana</Name></PartyName><PostalAddress>\
             <StreetName>Am Tor 2</StreetName><CityName>Ulm</CityName><PostalZone>89073</PostalZone></PostalAddress>\
             <Contact><ElectronicMail>ana@post.example</ElectronicMail></Contact></Party></AccountingSupplierParty>\
             <AccountingCustomerParty><Party><PartyIdentification><ID>K-41</ID></PartyIdentification>\
             <PartyName><Name>Grid</Name></PartyName></Party></AccountingCustomerParty>\
             <PaymentTerms><Note>{terms}</Note></PaymentTerms>\
             <LegalMonetaryTotal><PayableAmount>{total}</PayableAmount></LegalMonetaryTotal>\
             <InvoiceLine><InvoicedQuantity unitCode=\"KWH\">2900</InvoicedQuantity></InvoiceLine></Invoice>"
        );
        let cii = format!(
            "<CrossIndustryInvoice><ExchangedDocument><ID>7</ID><TypeCode>{code}</TypeCode>\
             <IssueDateTime><DateTimeString>20260310</DateTimeString></IssueDateTime></ExchangedDocument>\
             <SupplyChainTradeTransaction><IncludedSupplyChainTradeLineItem>\
             <BilledQuantity unitCode=\"KWH\">2900</BilledQuantity></IncludedSupplyChainTradeLineItem>\
             <ApplicableHeaderTradeAgreement><SellerTradeParty><Name>Ana</Name><PostalTradeAddress>\
             <PostcodeCode>89073</PostcodeCode><LineOne>Am Tor 2</LineOne><CityName>Ulm</CityName>\
             </PostalTradeAddress><URIUniversalCommunication><URIID>ana@post.example</URIID>\
             </URIUniversalCommunication></SellerTradeParty>\
             <BuyerTradeParty><ID>K-41</ID><Name>Grid</Name></BuyerTradeParty></ApplicableHeaderTradeAgreement>\
             <ApplicableHeaderTradeSettlement><BillingSpecifiedPeriod><StartDateTime>20250301</StartDateTime>\
             <EndDateTime>20260228</EndDateTime></BillingSpecifiedPeriod>\
             <SpecifiedTradePaymentTerms><Description>{terms}</Description></SpecifiedTradePaymentTerms>\
             <SpecifiedTradeSettlementHeaderMonetarySummation><GrandTotalAmount>{total}</GrandTotalAmount>\
             <DuePayableAmount>{total}</DuePayableAmount></SpecifiedTradeSettlementHeaderMonetarySummation>\
             </ApplicableHeaderTradeSettlement></SupplyChainTradeTransaction></CrossIndustryInvoice>"
        );
        [ubl, cii].map(|xml| read(xml.as_bytes()).unwrap().1.sanitised())
    }

    #[test]
    fn what_is_owed_to_the_person_is_negative_and_names_the_other_party() {
        for (code, total, expected) in [
            ("380", "50", "bill Ana 50"),
            ("380", "-50", "credit_note Ana -50"),
            ("381", "50", "credit_note Ana -50"),
            ("384", "-50", "credit_note Ana -50"),
            ("389", "50", "credit_note Grid -50"),
            ("527", "50", "credit_note Grid -50"),
            ("389", "-50", "bill Grid 50"),
            ("261", "50", "bill Grid 50"),
            ("325", "50", "other Ana 50"),
        ] {
            for invoice in invoices(code, total, "") {
                assert_eq!(invoice.amount, invoice.payable);
                let category = invoice.category.as_str();
                let author = invoice.author.unwrap();
                let amount = invoice.amount.unwrap();
                assert_eq!(format!("{category} {author} {amount}"), expected, "{code}");
            }
        }
    }

    #[test]
    fn the_holder_of_the_account_is_paid_and_any_account_is_kept() {
        let read_with = |payee: &str, account: &str| {
            let xml = format!(
                "<Invoice>{payee}<PaymentMeans><PayeeFinancialAccount>{account}</PayeeFinancialAccount>\
                 </PaymentMeans><LegalMonetaryTotal><PayableAmount>5</PayableAmount></LegalMonetaryTotal></Invoice>"
            );
            let invoice = read(xml.as_bytes()).unwrap().1.sanitised();
            [invoice.payee, invoice.iban, invoice.bic].map(Option::unwrap_or_default)
        };
        let factor = "<PayeeParty><PartyName><Name>Orvia</Name></PartyName></PayeeParty>";
        let at = |bank| {
            format!("<FinancialInstitutionBranch><ID>{bank}</ID></FinancialInstitutionBranch>")
        };

        assert_eq!(
            read_with(
                factor,
                &format!("<ID>CH9300762011623852957</ID>{}", at("POFICHBEXXX"))
            ),
            ["Orvia", "CH9300762011623852957", "POFICHBEXXX"]
        );
        assert_eq!(
            read_with(
                factor,
                &format!("<ID>50501055</ID><Name>Lund</Name>{}", at("SE:BANKGIRO"))
            ),
            ["Lund", "Bankgiro 50501055", ""]
        );
        assert_eq!(read_with("", "<ID>1503.44.90211</ID>")[1], "15034490211");
    }

    #[test]
    fn terms_in_words_give_a_due_day_that_is_a_guess() {
        for (terms, expected) in [
            ("Der Betrag ist binnen 14 Tagen zu zahlen.", "2026-03-24"),
            ("20 Tage", "2026-03-30"),
            (
                "#SKONTO#TAGE=5#PROZENT=2.00#\n#SKONTO#TAGE=21#PROZENT=0.00#",
                "2026-03-31",
            ),
            ("#SKONTO#TAGE=5#PROZENT=2.00#", ""),
            ("3 % Skonto in 8 Tagen", ""),
        ] {
            for invoice in invoices("380", "50", terms) {
                assert_eq!(invoice.due, Date::parse(expected), "{terms}");
                assert!(invoice.is_exact && invoice.is_due_guessed);
            }
        }
    }

    #[test]
    fn an_invoice_gives_the_customer_number_the_issuers_addresses_and_the_yearly_use() {
        let expected = Details {
            customer_number: Some("K-41".to_owned()),
            author_address: Some("Am Tor 2\n89073 Ulm".to_owned()),
            author_email: Some("ana@post.example".to_owned()),
            yearly_kwh: Some(Decimal::new(2900, 0)),
            renews_on: None,
        };
        for invoice in invoices("380", "50", "") {
            assert_eq!(invoice.details, expected);
        }
    }
}
