//! One payment or refund, and what it has in common with a bill.

use std::collections::{BTreeSet, HashMap, HashSet};

use allod_text::account::{Account, compact_reference};
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::document::Document;

/// The part of the person's payments that matters for bills.
#[derive(Default)]
pub struct PaymentHistory {
    /// The id of each company that was paid, with the accounts that the money went to.
    pub companies: HashMap<String, BTreeSet<Account>>,
    /// The ids of the companies that collect their money by direct debit.
    pub debiting_companies: HashSet<String>,
    /// Each account that was paid.
    pub accounts: HashSet<Account>,
    /// The senders that are the listed domain of a brand that was paid.
    pub brands: HashSet<String>,
    /// The payments and refunds that may belong to a bill.
    pub transactions: Vec<Transaction>,
}

/// A payment or a refund from the user's own statements. It has no `Debug`, so that it can't reach
/// a log.
#[derive(Clone, Default)]
pub struct Transaction {
    pub record: String,
    pub day: Date,
    /// Negative for money that came back.
    pub amount: Decimal,
    pub currency: String,
    /// The amount and the currency before the bank converted them.
    pub original_amount: Option<(Decimal, String)>,
    /// The numbers of bills that its text quotes, made compact.
    pub quoted_numbers: Vec<String>,
    /// Its description and its reference, in capitals. That of a card payment is left out.
    pub text: String,
    pub payee: String,
    pub company_id: String,
    /// The bank's texts and the payee's account, made compact.
    pub label: String,
    /// The person ordered it, and so chose its text and its account.
    pub is_transfer: bool,
    /// The account that it went to, if the statement says so. That of a direct debit is left out,
    /// as no bill names it.
    pub account: String,
    /// Whether it was paid by card.
    pub is_card_payment: bool,
    /// Whether its payee took it from the account.
    pub is_direct_debit: bool,
    /// Whether the bank marks it as a standing order or as another payment that repeats by itself.
    pub is_recurring: bool,
    /// The name of the collected statement that it is from, until the person accepts that.
    pub collected_from: Option<String>,
}

impl Transaction {
    /// Whether it was made without the person doing anything. In the United States, a payment that
    /// the person orders on a company's website is a debit too.
    pub fn is_automatic_for(&self, bill: &Document) -> bool {
        self.is_recurring || self.is_direct_debit && bill.currency != "USD"
    }

    /// Whether its account or its label is one of the bill's bank accounts.
    pub fn went_to_account_of(&self, bill: &Document) -> bool {
        bill.accounts().any(|account| {
            account.appears_in(&self.label) || Account::parse(&self.account) == Some(account)
        })
    }

    /// Its amount in a bill's currency, if the statement has that.
    pub fn amount_in_currency_of(&self, bill: &Document) -> Option<Decimal> {
        let is_same =
            bill.currency.is_empty() || self.currency.is_empty() || bill.currency == self.currency;
        let local = self
            .original_amount
            .as_ref()
            .filter(|(_, currency)| *currency == bill.currency);
        is_same
            .then_some(self.amount)
            .or(local.map(|(amount, _)| *amount))
    }

    /// Whether it went to another account or company than the bill's. This matters because anybody
    /// can copy a bill's number and its company's name.
    pub fn went_elsewhere(&self, bill: &Document) -> bool {
        let is_other_account = !self.account.is_empty() && !bill.account_list.is_empty();
        !self.went_to_account_of(bill) && (is_other_account || self.is_to_other_company_than(bill))
    }

    pub fn is_to_other_company_than(&self, bill: &Document) -> bool {
        !self.company_id.is_empty() && !bill.company_id.is_empty() && !self.is_to_company_of(bill)
    }

    /// Whether the bank's texts have a word of the name on the bill, other than a short one.
    pub fn shares_word_with_issuer_of(&self, bill: &Document) -> bool {
        const LETTERS_MIN: usize = 4;

        let mut words = bill.author.split_whitespace().map(compact_reference);
        words.any(|word| word.len() >= LETTERS_MIN && self.label.contains(&word))
    }

    /// Whether its payee is the bill's company in the register.
    pub fn is_to_company_of(&self, bill: &Document) -> bool {
        !bill.company_id.is_empty() && bill.company_id == self.company_id
    }
}
