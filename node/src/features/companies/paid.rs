//! Summary of the person's payments with each company.

use std::collections::{BTreeMap, BTreeSet, HashSet};

use allod_core::failure::Failure;
use allod_formats::payee::{self, Payee, means::Means};
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{api::Api, features::records::search};

/// A payment in one of these categories was made at a till, unless its label says otherwise.
const AT_A_TILL: [&str; 2] = ["groceries", "restaurants"];

/// The payments between the person and one company.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct PaidJson {
    /// What it is called in the sums.
    pub name: String,
    /// The person's payments to it.
    pub payments: u64,
    /// Its salaries to the person.
    pub salaries: u64,
    pub first: String,
    pub last: String,
    #[schema(value_type = Vec<Means>)]
    pub means: BTreeSet<Means>,
    /// The first direct debit or salary, which proves that it has the person's bank account.
    pub account_since: Option<String>,
    /// Whether the payments look like a contract: a rhythm, a direct debit, a salary or the rent.
    pub contract: bool,
}

impl PaidJson {
    /// Returns every payee and employer, each with whether a payment shows that it is a company.
    pub async fn all(api: &Api) -> Result<Vec<(Self, bool)>, Failure> {
        let books = search::books(api).await?;
        let mut all: BTreeMap<&str, (Self, bool)> = BTreeMap::new();
        let mut tills = HashSet::new();
        for payment in &books.payments {
            let Some(payee) = payment.payee.as_deref() else { continue };
            let (paid, is_company) = all.entry(&payee.key).or_insert_with(|| (Self::new(payee, payment.day), false));
            (paid.payments, paid.last) = (paid.payments + 1, noon(payment.day));
            *is_company |= payee.is_company();
            tills.extend(AT_A_TILL.contains(&payment.category).then_some(&payee.key));
        }
        let contracts: HashSet<String> = books.contracts.iter().map(|contract| payee::key(&contract.name)).collect();
        for (key, (payee, runs)) in &books.dealings.0 {
            if let Some(run) = runs.get(&Means::Salary) {
                let (paid, _) = all.entry(key).or_insert_with(|| (Self::new(payee, run.first), false));
                paid.salaries = run.payments;
                paid.widen(noon(run.first), noon(run.last));
            }
            let Some((paid, is_company)) = all.get_mut(key.as_str()) else { continue };
            let at_a_till = |means: &Means| *means == Means::Unknown && tills.contains(key);
            paid.means = runs.keys().map(|means| if at_a_till(means) { Means::Card } else { *means }).collect();
            let proofs = runs.iter().filter(|(means, _)| means.proves_account());
            paid.account_since = proofs.map(|(_, run)| noon(run.first)).min();
            let is_bound = paid.account_since.is_some() || runs.contains_key(&Means::Rent);
            paid.contract = is_bound || contracts.contains(key);
            *is_company |= is_bound && !payee.is_charge();
        }
        Ok(all.into_values().collect())
    }

    fn new(payee: &Payee, day: Date) -> Self {
        Self {
            name: payee.name.clone(),
            payments: 0,
            salaries: 0,
            first: noon(day),
            last: noon(day),
            means: BTreeSet::from([Means::Unknown]),
            account_since: None,
            contract: false,
        }
    }

    /// Adds the payments under another spelling of the name.
    pub fn add(&mut self, more: Self) {
        if more.payments > self.payments {
            self.name = more.name;
        }
        self.payments += more.payments;
        self.salaries += more.salaries;
        self.means.extend(more.means);
        self.account_since = self.account_since.take().into_iter().chain(more.account_since).min();
        self.contract |= more.contract;
        self.widen(more.first, more.last);
    }

    fn widen(&mut self, first: String, last: String) {
        self.first = first.min(self.first.clone());
        self.last = last.max(self.last.clone());
    }

    /// Whether it was only ever paid by card at a till, which tells it nothing about the person.
    pub fn is_at_a_till(&self) -> bool {
        !self.contract && self.means.iter().all(|means| *means == Means::Card)
    }

    /// Whether any payment may have shown it the person's account.
    pub fn may_show_account(&self) -> bool {
        self.means.iter().any(|means| !matches!(means, Means::Card | Means::Online))
    }
}

/// A payment has a day and no time. Noon in UTC is that day almost everywhere.
fn noon(day: Date) -> String {
    format!("{day}T12:00:00.000Z")
}
