//! One payment, after its label has been read.

use std::{ops::RangeInclusive, sync::Arc};

use allod_api::Means;
use jiff::civil::Date;
use rust_decimal::Decimal;

use crate::payee::Payee;

/// A payment or a refund.
pub struct Payment {
    /// The id of its `transaction` record, without the kind.
    pub record: Box<str>,
    pub day: Date,
    /// Always positive.
    pub amount: Decimal,
    /// If the file names none, it is that of the person's country, or else empty.
    pub currency: Arc<str>,
    pub payee: Option<Arc<Payee>>,
    pub category: &'static str,
    /// Whether Allod guessed the category. Otherwise the person chose it.
    pub is_guessed: bool,
    /// Whether a company listed it, in a gift or an answer. Such a payment says nothing about where
    /// the person's statements end.
    pub is_from_company: bool,
    /// The days that the statements of its account cover. If it is from no statement, that is only
    /// its own day.
    pub statements: RangeInclusive<Date>,
    /// How it was paid. A credit has none, unless it is a salary.
    pub means: Option<Means>,
}

impl Payment {
    /// The path of its record.
    pub fn path(&self) -> String {
        format!("transaction/{}", self.record)
    }

    /// The payee's name, which is empty if there is no payee.
    pub fn payee_name(&self) -> &str {
        self.payee.as_ref().map_or("", |payee| &payee.name)
    }
}
