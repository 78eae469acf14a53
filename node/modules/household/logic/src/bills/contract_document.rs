//! The documents that may say something about a contract. None is in doubt or suspect.

use allod_api::{BillState, Subtype};
use allod_bills::document::BILL;
use allod_search::Index;
use allod_text::time_text::days_between;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::listing::ListedDocument;

/// An older document says nothing about the next payment, even of a yearly contract.
const AGE_DAYS_MAX: i64 = 430;

/// A confirmed bill, price notice or schedule.
pub struct ContractDocument {
    pub id: String,
    /// The path of its record.
    pub path: String,
    /// The register's id of the company that it is confirmed for.
    pub company_id: String,
    pub kind: ContractDocumentKind,
    pub amount: Decimal,
    /// What a bill asks for, if instalments have paid the rest of `amount`.
    pub balance: Option<Decimal>,
    /// The price before, if it states one.
    pub former_amount: Option<Decimal>,
    /// Empty if it names none.
    pub currency: String,
    /// Its due day, or else its date. That of a notice is the first day of the new price.
    pub day: Date,
    pub has_due_day: bool,
    /// Whether it is a notice that lists the coming instalments.
    pub is_schedule: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ContractDocumentKind {
    /// A bill that is still to pay in full.
    Unpaid,
    /// A bill that the person marked as paid, and that no statement shows.
    MarkedPaid,
    /// A bill that a payment or another document has changed, which then tells more.
    Superseded,
    Notice,
}

impl ContractDocument {
    /// Returns `None` for any other document, for an old one, and for one that is in doubt.
    pub fn read(listed: &ListedDocument, today: Date) -> Option<Self> {
        let ListedDocument { document, json, .. } = listed;
        let company_id = listed.confirmed_company()?;
        let amount = document.amount.filter(|amount| *amount > Decimal::ZERO)?;
        let day = document.due.or(document.day())?;
        if json.in_doubt || days_between(day, today).abs() > AGE_DAYS_MAX {
            return None;
        }

        let left: Option<Decimal> = json.left.as_ref().and_then(|left| left.parse().ok());
        let payable: Option<Decimal> = json.payable.as_ref().and_then(|it| it.parse().ok());
        let kind = match document.subtype {
            Some(Subtype::PriceNotice | Subtype::Schedule) => ContractDocumentKind::Notice,
            _ if document.category != BILL => return None,
            _ if json.payment.is_some() => ContractDocumentKind::Superseded,
            _ if json.state == BillState::Due && left == Some(amount) => {
                ContractDocumentKind::Unpaid
            }
            _ if json.marked_paid => ContractDocumentKind::MarkedPaid,
            _ => ContractDocumentKind::Superseded,
        };
        Some(Self {
            id: document.id.clone(),
            path: document.record_path(),
            company_id: company_id.to_owned(),
            kind,
            amount,
            balance: payable.filter(|payable| *payable < amount),
            former_amount: document.former_amount,
            currency: document.currency.clone(),
            day,
            has_due_day: document.due.is_some(),
            is_schedule: document.subtype == Some(Subtype::Schedule),
        })
    }

    /// Whether it is a bill for a contract of this price. Its amount matters only if its company
    /// has several contracts.
    pub fn is_bill_for(&self, price: Decimal, contract_count: usize) -> bool {
        self.kind != ContractDocumentKind::Notice && (contract_count == 1 || self.amount == price)
    }
}

/// The renewal date that the document at this path prints.
pub fn printed_renewal(index: &Index, path: &str) -> Option<Date> {
    index.field_text(path, "renews_on")?.parse().ok()
}
