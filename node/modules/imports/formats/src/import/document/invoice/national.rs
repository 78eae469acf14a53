//! Reads Italy's FatturaPA and Spain's Facturae.
//!
//! One file may hold several invoices of one seller. They make one bill, which has their sum and
//! all their days to pay. The amounts have the signs that the file gives them.

use allod_api::Subtype;
use allod_protocol::model::value::{Date, Decimal};
use allod_text::{
    account::{self, Account},
    iban,
};
use itertools::Itertools;

use super::{non_empty_text, parse_date};
use crate::import::{
    cell_parsing::parse_plain_number,
    document::{Category, Details, DocumentContent, add_days},
    markup::Tree,
};

const ITALIAN_CREDIT_NOTES: [&str; 2] = ["TD04", "TD08"];
/// The Italian means of payment by which the seller collects: RID, a domiciliation, or SEPA.
const ITALIAN_DIRECT_DEBITS: [&str; 8] = [
    "MP09", "MP10", "MP11", "MP16", "MP17", "MP19", "MP20", "MP21",
];
/// The Italian terms of an advance, which may have been paid or not.
const ITALIAN_ADVANCE: &str = "TP03";
const SPANISH_DIRECT_DEBIT: &str = "02";
/// The Spanish method of correction that states the whole invoice anew.
const SPANISH_REPLACEMENT: &str = "01";

/// One payment that an invoice asks for.
struct Payment {
    day: Option<Date>,
    amount: Option<Decimal>,
    is_direct_debit: bool,
    account: Option<Account>,
    holder: Option<String>,
    bic: Option<String>,
    reference: Option<String>,
}

/// Reads a FatturaPA, in its ordinary or its simplified form.
pub(super) fn read_fattura_pa(root: Tree<'_>) -> Option<DocumentContent> {
    let seller = root.find("CedentePrestatore");
    let bodies = root.find_all(&["FatturaElettronicaBody"]);
    let invoices = bodies.into_iter().map(read_italian_body);
    Some(DocumentContent {
        author: join_texts(seller, &["Denominazione", "Nome", "Cognome"], " "),
        details: Details {
            author_email: non_empty_text(seller.find("Email")),
            ..Details::default()
        },
        ..combine(invoices.collect::<Option<_>>()?)?
    })
}

fn read_italian_body(body: Tree<'_>) -> Option<(DocumentContent, Vec<Payment>)> {
    let head = body.find("DatiGeneraliDocumento");
    let parts = ["ImponibileImporto", "Imposta"];
    let summaries = body.find_all(&["DatiRiepilogo"]);
    let simplified_lines = body.find_all(&["DatiBeniServizi"]);
    let summed = sum(summaries
        .iter()
        .flat_map(|it| parts.map(|name| it.child(name))))
    .or_else(|| sum(simplified_lines.iter().map(|line| line.child("Importo"))));
    let total = number(head.child("ImportoTotaleDocumento")).or(summed)?;

    // The customer pays the tax that is withheld or split to the state.
    let split = summaries
        .iter()
        .filter(|it| it.text_at("EsigibilitaIVA") == "S");
    let split_taxes = split.map(|summary| summary.child("Imposta"));
    let withheld = sum(head
        .find_all(&["ImportoRitenuta"])
        .into_iter()
        .chain(split_taxes));
    let net = match withheld {
        // A total below the sum of the lines has it deducted already.
        Some(withheld) if summed.and_then(Decimal::millionths) <= total.millionths() => {
            total.checked_add(withheld.negated())
        }
        _ => None,
    };

    let terms = body.find_all(&["DatiPagamento"]).into_iter();
    let (advances, others): (Vec<_>, Vec<_>) =
        terms.partition(|terms| terms.text_at("CondizioniPagamento") == ITALIAN_ADVANCE);
    let read_all = |terms: &[Tree<'_>]| {
        let details = terms
            .iter()
            .flat_map(|it| it.find_all(&["DettaglioPagamento"]));
        details.map(read_italian_payment).collect_vec()
    };
    let mut payments = read_all(&others);
    let payable = add_up(payments.iter().filter_map(|payment| payment.amount));
    if payments.is_empty() {
        payments = read_all(&advances);
    }

    let is_credit = ITALIAN_CREDIT_NOTES.contains(&head.text_at("TipoDocumento"));
    let invoice = DocumentContent {
        category: if is_credit {
            Category::CreditNote
        } else {
            Category::Bill
        },
        reference: non_empty_text(head.child("Numero")),
        refers_to: non_empty_text(body.find("DatiFattureCollegate/IdDocumento"))
            .or_else(|| non_empty_text(body.find("NumeroFR"))),
        date: parse_date(head.child("Data").own_text()),
        amount: Some(total),
        payable: payable.or(net),
        currency: non_empty_text(head.child("Divisa")),
        ..DocumentContent::default()
    };
    Some((invoice, payments))
}

fn read_italian_payment(detail: Tree<'_>) -> Payment {
    let after_period = || {
        let start = parse_date(detail.text_at("DataRiferimentoTerminiPagamento"))?;
        add_days(
            start,
            detail.text_at("GiorniTerminiPagamento").parse().ok()?,
        )
    };
    Payment {
        day: parse_date(detail.text_at("DataScadenzaPagamento")).or_else(after_period),
        amount: number(detail.child("ImportoPagamento")),
        is_direct_debit: ITALIAN_DIRECT_DEBITS.contains(&detail.text_at("ModalitaPagamento")),
        account: Account::parse_or_keep(detail.text_at("IBAN")),
        holder: non_empty_text(detail.child("Beneficiario")),
        bic: iban::parse_bic(detail.text_at("BIC")),
        reference: non_empty_text(detail.child("CodicePagamento")),
    }
}

/// Reads a Facturae of any version.
pub(super) fn read_facturae(root: Tree<'_>) -> Option<DocumentContent> {
    let is_self_billed = root.text_at("InvoiceIssuerType") == "RE";
    let issuer = root.find(if is_self_billed {
        "BuyerParty"
    } else {
        "SellerParty"
    });
    let invoices = root.child("Invoices").children().map(read_spanish_invoice);
    let mut invoices = invoices.collect::<Option<Vec<_>>>()?;

    // A debt that was sold is paid to its buyer.
    let factoring = root.find("FactoringAssignmentData");
    if let Some(factor) = spanish_name(factoring.child("Assignee")) {
        for (_, payments) in &mut invoices {
            payments.clear();
        }
        let (_, payments) = invoices.first_mut()?;
        for instalment in factoring.find_all(&["Installment"]) {
            payments.push(Payment {
                holder: Some(factor.clone()),
                ..read_spanish_payment(instalment)
            });
        }
    }

    let mut bill = combine(invoices)?;
    bill.author = spanish_name(issuer);
    bill.details.author_email = non_empty_text(issuer.find("ElectronicMail"));
    if is_self_billed {
        bill.subtype = Some(Subtype::SelfBilled);
    }
    Some(bill)
}

fn spanish_name(party: Tree<'_>) -> Option<String> {
    let names = ["Name", "FirstSurname", "SecondSurname"];
    non_empty_text(party.child("LegalEntity").child("CorporateName"))
        .or_else(|| join_texts(party.child("Individual"), &names, " "))
}

fn read_spanish_invoice(invoice: Tree<'_>) -> Option<(DocumentContent, Vec<Payment>)> {
    let number_of = |element: Tree<'_>| {
        let parts = ["InvoiceSeriesCode", "InvoiceNumber"].map(|name| element.child(name));
        let mut parts = parts.into_iter().filter_map(non_empty_text);
        Some(parts.join("-")).filter(|number| !number.is_empty())
    };
    let head = invoice.child("InvoiceHeader");
    let corrective = head.child("Corrective");
    let issue = invoice.child("InvoiceIssueData");
    let totals = invoice.child("InvoiceTotals");
    let total = number(totals.child("InvoiceTotal"))?;

    // A correction by differences is a credit note or a further bill, as its sign says.
    let replaces = corrective.text_at("CorrectionMethod") == SPANISH_REPLACEMENT;
    let content = DocumentContent {
        category: Category::Bill,
        subtype: (replaces && !total.is_negative()).then_some(Subtype::Correction),
        reference: number_of(head),
        refers_to: number_of(corrective),
        date: parse_date(issue.text_at("IssueDate")),
        amount: Some(total),
        payable: number(totals.child("TotalExecutableAmount")),
        currency: non_empty_text(issue.child("InvoiceCurrencyCode")),
        ..DocumentContent::default()
    };
    let instalments = invoice.find_all(&["Installment"]).into_iter();
    Some((content, instalments.map(read_spanish_payment).collect()))
}

fn read_spanish_payment(instalment: Tree<'_>) -> Payment {
    let account = instalment.child("AccountToBeCredited");
    let number_text = join_texts(account, &["IBAN", "AccountNumber"], "");
    Payment {
        day: parse_date(instalment.text_at("InstallmentDueDate")),
        amount: number(instalment.child("InstallmentAmount")),
        is_direct_debit: instalment.text_at("PaymentMeans") == SPANISH_DIRECT_DEBIT,
        account: number_text.as_deref().and_then(Account::parse_or_keep),
        holder: None,
        bic: iban::parse_bic(account.text_at("BIC")),
        reference: non_empty_text(instalment.child("PaymentReconciliationReference")),
    }
}

/// Makes one bill of the invoices of a file, each with its payments. Returns `None` if there is no
/// invoice, or if they differ in their currency.
fn combine(invoices: Vec<(DocumentContent, Vec<Payment>)>) -> Option<DocumentContent> {
    let (invoices, payments): (Vec<_>, Vec<_>) = invoices.into_iter().unzip();
    let first = invoices.first()?;
    if invoices
        .iter()
        .any(|other| other.currency != first.currency)
    {
        return None;
    }

    let signed = |invoice: &DocumentContent, amount: Decimal| {
        if invoice.category == first.category {
            amount
        } else {
            amount.negated()
        }
    };
    let totals = invoices
        .iter()
        .filter_map(|it| Some(signed(it, it.amount?)));
    let balances = invoices
        .iter()
        .filter_map(|it| Some(signed(it, it.payable.or(it.amount)?)));
    let mut numbers = invoices.iter().filter_map(|it| it.reference.as_deref());
    let mut bill = DocumentContent {
        amount: add_up(totals),
        payable: add_up(balances),
        reference: Some(numbers.join(", ")),
        ..first.clone()
    };
    add_payments(&mut bill, payments.into_iter().flatten().collect());
    Some(bill)
}

fn add_payments(bill: &mut DocumentContent, mut payments: Vec<Payment>) {
    bill.due = payments.iter().filter_map(|payment| payment.day).min();
    bill.direct_debit = !payments.is_empty() && payments.iter().all(|it| it.is_direct_debit);

    let dated = payments.iter().filter_map(|it| it.day.zip(it.amount));
    let by_day = dated.into_group_map().into_iter();
    let by_day = by_day.filter_map(|(day, amounts)| Some((day, add_up(amounts)?)));
    let instalments = by_day.collect_vec();
    let scheduled = add_up(instalments.iter().map(|(_, amount)| *amount));
    if instalments.len() > 1 && scheduled == bill.payable {
        bill.instalments = instalments;
    }

    // The account of a direct debit is the customer's.
    payments.retain(|payment| !payment.is_direct_debit && payment.account.is_some());
    bill.iban = account::join(payments.iter().filter_map(|it| it.account.clone()));
    bill.asks_transfer = bill.iban.is_some();
    if let Some(first) = payments.into_iter().next() {
        bill.payee = first.holder;
        bill.bic = first.bic;
        bill.payment_reference = first.reference;
    }
}

/// The texts of the elements with these names below `tree`, unless there are none.
fn join_texts(tree: Tree<'_>, names: &[&str], separator: &str) -> Option<String> {
    let mut texts = tree.find_all(names).into_iter().filter_map(non_empty_text);
    Some(texts.join(separator)).filter(|text| !text.is_empty())
}

fn number(element: Tree<'_>) -> Option<Decimal> {
    parse_plain_number(element.own_text())
}

/// The sum of those `elements` that hold a number, unless none does.
fn sum<'d>(elements: impl Iterator<Item = Tree<'d>>) -> Option<Decimal> {
    add_up(elements.filter_map(number))
}

fn add_up(amounts: impl IntoIterator<Item = Decimal>) -> Option<Decimal> {
    let mut amounts = amounts.into_iter();
    let first = amounts.next()?;
    amounts.try_fold(first, Decimal::checked_add)
}

#[cfg(test)]
mod tests {
    use itertools::Itertools;

    use crate::import::document::{parse, signed::tests::signed};

    const IBAN: &str = "IT60X0542811101000000123456";

    /// The values of these fields of a file's record, with `-` for one that it lacks.
    fn read(bytes: &[u8], names: &str) -> String {
        let mut fields = Vec::new();
        parse(bytes, &mut |_, content| fields = content.fields(""));
        let value = |name: &str| {
            let found = fields.iter().find(|(field, _)| field.as_str() == name);
            found.map_or("-".to_owned(), |(_, value)| value.to_string())
        };
        names.split(' ').map(value).join("|")
    }

    fn italian(bodies: &[(&str, &str, &str)]) -> Vec<u8> {
        let body = |(kind, head, rest): &(&str, &str, &str)| {
            format!(
                "<FatturaElettronicaBody><DatiGenerali><DatiGeneraliDocumento><TipoDocumento>{kind}</TipoDocumento>\
                 <Divisa>EUR</Divisa><Data>2026-12-14</Data><Numero>412</Numero>{head}</DatiGeneraliDocumento>\
                 </DatiGenerali><DatiBeniServizi><DatiRiepilogo><ImponibileImporto>100.00</ImponibileImporto>\
                 <Imposta>22.00</Imposta></DatiRiepilogo></DatiBeniServizi>{rest}</FatturaElettronicaBody>"
            )
        };
        let xml = format!(
            "<p:FatturaElettronica><FatturaElettronicaHeader><CedentePrestatore><Anagrafica><Nome>Ada</Nome>\
             <Cognome>Neri</Cognome></Anagrafica></CedentePrestatore></FatturaElettronicaHeader>{}\
             </p:FatturaElettronica>",
            bodies.iter().map(body).join("")
        );
        xml.into_bytes()
    }

    fn paid_by(means: &str) -> String {
        format!(
            "<DatiPagamento><CondizioniPagamento>TP02</CondizioniPagamento><DettaglioPagamento>\
             <ModalitaPagamento>{means}</ModalitaPagamento><DataScadenzaPagamento>2027-01-13</DataScadenzaPagamento>\
             <ImportoPagamento>120.00</ImportoPagamento><IBAN>{IBAN}</IBAN></DettaglioPagamento></DatiPagamento>"
        )
    }

    #[test]
    fn an_italian_invoice_is_exact_also_inside_its_signature() {
        let names = "category author reference date due amount payable iban direct_debit guessed";
        let by_transfer = italian(&[("TD01", "", &paid_by("MP05"))]);
        let head = "bill|Ada Neri|412|2026-12-14|2027-01-13|122|120";
        assert_eq!(read(&by_transfer, names), format!("{head}|{IBAN}|-|-"));
        assert_eq!(
            read(&signed(&by_transfer), names),
            read(&by_transfer, names)
        );

        let collected = italian(&[("TD01", "", &paid_by("MP19"))]);
        assert_eq!(read(&collected, names), format!("{head}|-|true|-"));
    }

    #[test]
    fn a_credit_note_a_withholding_and_further_invoices_change_what_is_to_pay() {
        let sums = |bodies: &[_]| read(&italian(bodies), "category amount payable");
        let withheld = "<DatiRitenuta><ImportoRitenuta>20.00</ImportoRitenuta></DatiRitenuta>";
        assert_eq!(sums(&[("TD04", "", "")]), "credit_note|-122|-122");
        assert_eq!(sums(&[("TD06", withheld, "")]), "bill|122|102");
        assert_eq!(sums(&[("TD01", "", ""), ("TD01", "", "")]), "bill|244|244");
    }

    #[test]
    fn a_spanish_invoice_has_its_series_its_instalments_and_its_way_to_pay() {
        let spanish = |total: &str, head: &str| {
            let instalment = |day| {
                format!(
                    "<Installment><InstallmentDueDate>{day}</InstallmentDueDate><InstallmentAmount>40.00\
                     </InstallmentAmount><PaymentMeans>02</PaymentMeans></Installment>"
                )
            };
            let xml = format!(
                "<fe:Facturae><FileHeader/><Parties><SellerParty><LegalEntity><CorporateName>Luzmar</CorporateName>\
                 </LegalEntity></SellerParty></Parties><Invoices><Invoice><InvoiceHeader><InvoiceNumber>7\
                 </InvoiceNumber><InvoiceSeriesCode>LM</InvoiceSeriesCode>{head}</InvoiceHeader><InvoiceTotals>\
                 <InvoiceTotal>{total}</InvoiceTotal></InvoiceTotals><PaymentDetails>{}{}</PaymentDetails>\
                 </Invoice></Invoices></fe:Facturae>",
                instalment("2027-02-03"),
                instalment("2027-01-03")
            );
            xml.into_bytes()
        };
        let bill = spanish("80.00", "");
        assert_eq!(
            read(&bill, "author reference due amount direct_debit"),
            "Luzmar|LM-7|2027-01-03|80|true"
        );
        assert!(read(&bill, "instalments").contains("2027-02-03"));

        let corrective = "<Corrective><InvoiceNumber>5</InvoiceNumber></Corrective>";
        let credit = spanish("-9.00", corrective);
        assert_eq!(read(&credit, "category refers_to"), "credit_note|5");
    }
}
