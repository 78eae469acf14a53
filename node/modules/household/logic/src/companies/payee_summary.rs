//! Summary of the person's payments with each company.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    sync::Arc,
};

use allod_api::{ContractPriceJson, Means, PaidJson, PayeeGuessJson};
use allod_finance::{
    Books, Payment,
    payee::{Payee, means::PaymentSpan},
};
use allod_text::{
    names,
    sender_names::{name_key, short_name_key},
};
use itertools::Itertools;
use jiff::civil::Date;

/// A payment in one of these categories was made at a till, unless its label says otherwise.
const TILL_CATEGORIES: [&str; 2] = ["groceries", "restaurants"];

/// One name in the books: a payee, an employer, or anybody else who sent or got money.
pub struct PayeeSummary {
    pub payee: Arc<Payee>,
    /// The keys of its name with and without a word such as "SAS".
    pub keys: [String; 2],
    /// `None` if it got no spending and paid no salary.
    pub paid: Option<PaidJson>,
    /// Whether a payment shows that it is a company.
    pub is_company: bool,
    /// Its category and its contracts, as the payments suggest them.
    pub guess: PayeeGuessJson,
}

/// The payments to one name while they are counted.
struct PayeeCounts<'b> {
    payee: &'b Arc<Payee>,
    spending: Option<PaymentSpan>,
    /// How often each category occurs, by the category and by whether it was guessed.
    categories: BTreeMap<(&'static str, bool), u64>,
    /// The currencies of its spending.
    currencies: BTreeSet<&'b str>,
}

impl<'b> PayeeCounts<'b> {
    fn new(payee: &'b Arc<Payee>) -> Self {
        Self {
            payee,
            spending: None,
            categories: BTreeMap::new(),
            currencies: BTreeSet::new(),
        }
    }

    /// Counts a payment as spending. Payments must come oldest first.
    fn add_spending(&mut self, payment: &'b Payment) {
        self.currencies.insert(&payment.currency);

        let spending = self.spending.get_or_insert(PaymentSpan {
            payments: 0,
            first: payment.day,
            last: payment.day,
        });
        spending.payments += 1;
        spending.last = payment.day;
    }

    fn add_category(&mut self, payment: &Payment) {
        *self
            .categories
            .entry((payment.category, payment.is_guessed))
            .or_default() += 1;
    }

    /// Sums up the spending and the salaries. Returns `None` if there is neither.
    fn paid_json(&self, by_means: Option<&BTreeMap<Means, PaymentSpan>>) -> Option<PaidJson> {
        let mut paid = self.spending.as_ref().map(|spending| PaidJson {
            payments: spending.payments,
            last: noon_timestamp(spending.last),
            ..empty_paid_json(self.payee, spending.first)
        });
        let Some(by_means) = by_means else {
            return paid;
        };

        if let Some(salaries) = by_means.get(&Means::Salary) {
            let paid = paid.get_or_insert_with(|| empty_paid_json(self.payee, salaries.first));
            paid.salaries = salaries.payments;
            paid.extend_period(
                noon_timestamp(salaries.first),
                noon_timestamp(salaries.last),
            );
        }

        let mut paid = paid?;
        paid.means = by_means
            .keys()
            .map(|means| self.likely_means(*means))
            .collect();
        paid.account_since = by_means
            .iter()
            .filter(|(means, _)| means.proves_account())
            .map(|(_, span)| noon_timestamp(span.first))
            .min();
        Some(paid)
    }

    /// Takes an unknown means of payment for a card if the payee has a till.
    fn likely_means(&self, means: Means) -> Means {
        let has_till = self
            .categories
            .keys()
            .any(|(category, _)| TILL_CATEGORIES.contains(category));
        if means == Means::Unknown && has_till {
            Means::Card
        } else {
            means
        }
    }

    /// Guesses the payee's category as that of most of its payments.
    fn guess_json(&self, contracts: Vec<ContractPriceJson>) -> PayeeGuessJson {
        let commonest = self.categories.iter().max_by_key(|(_, count)| **count);
        let (category, category_guessed) = match commonest {
            Some((&(category, is_guessed), _)) => (Some(category.to_owned()), is_guessed),
            None => (None, false),
        };

        PayeeGuessJson {
            category,
            category_guessed,
            contracts,
            currencies: self.currencies.iter().map(ToString::to_string).collect(),
        }
    }
}

/// The counts of all payees, by their key.
#[derive(Default)]
struct CountsByPayee<'b>(HashMap<&'b str, PayeeCounts<'b>>);

impl<'b> CountsByPayee<'b> {
    fn from_books(books: &'b Books) -> Self {
        let mut by_payee = Self::default();
        for payment in &books.payments {
            if let Some(counts) = by_payee.get_or_add(payment) {
                counts.add_spending(payment);
                counts.add_category(payment);
            }
        }
        for payment in &books.excluded {
            if let Some(counts) = by_payee.get_or_add(payment) {
                counts.add_category(payment);
            }
        }

        // A credit adds its payer's name, but counts for nothing.
        for credit in books.income.iter().chain(&books.refunds) {
            by_payee.get_or_add(credit);
        }
        by_payee
    }

    /// Returns the counts of a payment's payee, or `None` if it names nobody.
    fn get_or_add(&mut self, payment: &'b Payment) -> Option<&mut PayeeCounts<'b>> {
        let payee = payment.payee.as_ref()?;
        Some(
            self.0
                .entry(&payee.key)
                .or_insert_with(|| PayeeCounts::new(payee)),
        )
    }
}

impl PayeeSummary {
    /// Summarises all names in the books. Companies come first, and among them shorter names, so
    /// that "Orange" is in the register when "Orange Mobile" is looked up.
    pub fn summarize_all(books: &Books) -> Vec<Self> {
        let CountsByPayee(by_payee) = CountsByPayee::from_books(books);
        let mut prices = contract_prices_by_payee(books);

        let mut summaries = Vec::new();
        for (key, counts) in by_payee {
            let contracts = prices.remove(key).unwrap_or_default();
            summaries.push(Self::new(books, &counts, contracts));
        }

        summaries.sort_by_cached_key(|summary| {
            (
                summary.paid.is_none(),
                !summary.is_company,
                summary.payee.name.len(),
                summary.payee.key.clone(),
            )
        });
        summaries
    }

    fn new(books: &Books, counts: &PayeeCounts<'_>, contracts: Vec<ContractPriceJson>) -> Self {
        let payee = counts.payee;
        let by_means = books
            .means_by_payee
            .0
            .get(&payee.key)
            .map(|(_, by_means)| by_means);
        let mut paid = counts.paid_json(by_means);
        let mut is_company = counts.spending.is_some() && payee.is_company();

        if let Some(paid) = &mut paid {
            // A direct debit, a salary or a rent implies a contract.
            let is_rent = by_means.is_some_and(|by_means| by_means.contains_key(&Means::Rent));
            let implies_contract = paid.account_since.is_some() || is_rent;
            is_company |= implies_contract && !payee.is_charge();

            let corrected = books.corrections.find_by_payee(payee);
            let persons_answer = corrected.and_then(|corrected| corrected.is_contract);
            paid.contract = persons_answer.unwrap_or(implies_contract || !contracts.is_empty());
        }

        Self {
            payee: Arc::clone(payee),
            keys: [name_key(&payee.name), short_name_key(&payee.name)],
            paid,
            is_company,
            guess: counts.guess_json(contracts),
        }
    }
}

/// The prices of the contracts, by the key of their payee.
fn contract_prices_by_payee(books: &Books) -> HashMap<String, Vec<ContractPriceJson>> {
    let prices = books.contracts.iter().map(|contract| {
        let price = ContractPriceJson {
            amount: contract.price.to_string(),
            currency: contract.currency.clone(),
        };
        (names::key(&contract.name), price)
    });
    prices.into_group_map()
}

/// A summary that begins and ends on `day`, and counts no payment yet.
fn empty_paid_json(payee: &Payee, day: Date) -> PaidJson {
    PaidJson {
        name: payee.name.clone(),
        payments: 0,
        salaries: 0,
        first: noon_timestamp(day),
        last: noon_timestamp(day),
        means: BTreeSet::from([Means::Unknown]),
        account_since: None,
        contract: false,
    }
}

/// A payment has a day and no time. Noon in UTC is that day almost everywhere.
fn noon_timestamp(day: Date) -> String {
    format!("{day}T12:00:00.000Z")
}
