//! Decides which warnings stand beside the amount of a bill.
//!
//! A fraudster chooses his domain, his name, the printed seller, every date on the bill and how many bills he sends. So
//! trust belongs to the confirmed sender and never to a name, bills are ordered by the provider's time of arrival, and
//! only the person's word or the person's payment takes a warning away.

use std::collections::{BTreeSet, HashMap, HashSet};

use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::{
    document::{Document, OTHER, Origin, Said},
    settling::{self, Debit, Evidence, Settlement, Standing},
};

/// A reason to look twice before paying.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[schema(as = BillWarning)]
pub enum Warning {
    /// The mail provider did not confirm who sent it.
    UnconfirmedSender,
    /// The person never paid or confirmed this company.
    NeverPaid,
    /// The person pays a company of this name, but nothing shows that this sender is that company.
    UnknownSender,
    /// The bank account differs from the one that this company had.
    AccountChanged,
}

/// What the person's own statements show.
#[derive(Default)]
pub struct Paid {
    /// The id of each company that was paid, with the accounts that the money went to.
    pub companies: HashMap<String, BTreeSet<String>>,
    /// Each account that was paid, with the first day.
    pub accounts: HashMap<String, Date>,
    /// The senders that are the listed domain of a brand that was paid.
    pub brands: HashSet<String>,
    /// The payments that may have settled a bill.
    pub debits: Vec<Debit>,
}

pub struct Verdict<'p> {
    pub settlement: Option<Settlement<'p>>,
    pub warnings: Vec<Warning>,
}

/// Returns the verdict on each document, in their order.
pub fn judge<'p>(documents: &[Document], paid: &'p Paid, said: &Said) -> Vec<Verdict<'p>> {
    let mut history = History::of(documents, paid, said);
    let standings: Vec<Standing> = documents.iter().map(|bill| history.standing(bill)).collect();
    let settlements = settling::settle(documents, &standings, &paid.debits, said);
    for (bill, settlement) in documents.iter().zip(&settlements) {
        settlement.iter().for_each(|settlement| history.learn(bill, settlement));
    }
    let verdict = |(bill, settlement)| Verdict { settlement, warnings: history.warnings(bill) };
    documents.iter().zip(settlements).map(verdict).collect()
}

struct History<'h> {
    paid: &'h Paid,
    said: &'h Said,
    /// The first bill that arrived from each confirmed issuer.
    first: HashMap<String, &'h Document>,
    /// Those bills again, by company and in the order of their arrival.
    by_company: HashMap<&'h str, Vec<&'h Document>>,
    /// The accounts on each company's files.
    filed: HashMap<String, BTreeSet<&'h str>>,
    /// The issuers whose bill the person answered with a payment, each with the account if that was the only evidence.
    answered: HashSet<(String, Option<&'h str>)>,
}

impl<'h> History<'h> {
    fn of(documents: &'h [Document], paid: &'h Paid, said: &'h Said) -> Self {
        let (first, by_company, filed, answered) = Default::default();
        let mut history = Self { paid, said, first, by_company, filed, answered };
        let mut bills: Vec<&Document> = documents.iter().filter(|one| one.category != OTHER).collect();
        bills.sort_by_key(|bill| bill.received);
        for bill in bills {
            match bill.origin {
                Origin::Mail(_) if !history.first.contains_key(&bill.issuer()) => {
                    history.first.insert(bill.issuer(), bill);
                    history.by_company.entry(&bill.company_id).or_default().push(bill);
                }
                Origin::File if !bill.account.is_empty() => {
                    history.filed.entry(bill.issuer()).or_default().insert(&bill.account);
                }
                _ => {}
            }
        }
        history
    }

    fn is_trusted(&self, bill: &Document) -> bool {
        let is_answered = |account| self.answered.contains(&(bill.issuer(), account));
        self.said.knows(&bill.issuer())
            || match &bill.origin {
                Origin::Typed => true,
                Origin::File => self.paid.companies.contains_key(&bill.company_id) || is_answered(None),
                Origin::Unconfirmed => false,
                Origin::Mail(sender) => {
                    let is_brand = self.paid.brands.contains(sender) && !super::document::is_shared(sender);
                    is_brand || is_answered(None) || is_answered(Some(&bill.account))
                }
            }
    }

    fn standing(&self, bill: &Document) -> Standing {
        match self.by_company.get(bill.company_id.as_str()).and_then(|firsts| firsts.first()) {
            _ if self.is_trusted(bill) => Standing::Trusted,
            Some(first) if bill.origin != first.origin && bill.origin != Origin::File => Standing::Rival,
            _ => Standing::Unknown,
        }
    }

    /// Notes a payment that the person can only have made because of this bill. Anybody can copy a bill that was paid
    /// already, or foresee the price of a direct debit and the date in its label, so neither counts.
    fn learn(&mut self, bill: &'h Document, settlement: &Settlement<'_>) {
        if settlement.is_guess || !settlement.debit.is_transfer || Some(settlement.debit.day) < bill.received_on() {
            return;
        }
        let met = self.first.get(&bill.issuer()).and_then(|first| first.received_on());
        let is_new_account = met.is_some() && self.paid.accounts.get(&bill.account).copied() >= met;
        match settlement.evidence {
            Evidence::Reference => self.answered.insert((bill.issuer(), None)),
            Evidence::Account if is_new_account => self.answered.insert((bill.issuer(), Some(&bill.account))),
            _ => false,
        };
    }

    fn warnings(&self, bill: &Document) -> Vec<Warning> {
        if bill.origin == Origin::Typed || bill.category == OTHER && bill.amount.is_none() {
            return Vec::new();
        }
        let stranger = match bill.origin {
            _ if self.is_trusted(bill) => None,
            Origin::Unconfirmed => Some(Warning::UnconfirmedSender),
            _ if self.paid.companies.contains_key(&bill.company_id) => Some(Warning::UnknownSender),
            _ => Some(Warning::NeverPaid),
        };
        stranger.into_iter().chain(self.has_other_account(bill).then_some(Warning::AccountChanged)).collect()
    }

    fn has_other_account(&self, bill: &Document) -> bool {
        let (issuer, account) = (bill.issuer(), bill.account.as_str());
        if account.is_empty()
            || self.paid.accounts.contains_key(account)
            || self.said.accounts(&issuer).any(|known| known == account)
        {
            return false;
        }
        // The first bill is the measure, so that repeating a new account does not make it the usual one. Files have no
        // time that a stranger can't choose, so any two that differ are both in doubt.
        if self.first.get(&issuer).is_some_and(|first| first.account != account)
            || self.filed.get(&issuer).is_some_and(|accounts| accounts.len() > 1)
        {
            return true;
        }
        let paid = self.paid.companies.get(&bill.company_id).into_iter().flatten();
        let mut known: Vec<String> = paid.cloned().collect();
        for first in self.by_company.get(bill.company_id.as_str()).into_iter().flatten() {
            let other = first.issuer();
            if other != issuer && self.is_trusted(first) {
                known.extend(self.said.accounts(&other).chain([first.account.as_str()]).map(str::to_owned));
            }
        }
        known.retain(|known| !known.is_empty());
        !known.is_empty() && known.iter().all(|known| known != account)
    }
}
