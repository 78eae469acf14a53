//! Decides which fraud warnings a bill gets.
//!
//! Fraudsters choose their domain and name, the printed seller, every date on the bill and how many bills they send. So
//! trust belongs to the confirmed sender and never to a name, bills are ordered by the provider's time of arrival, and
//! only the person's word or the person's payment takes a warning away.

use std::collections::{BTreeSet, HashMap, HashSet};

use allod_api::{BillWarning, is_shared_sender};
use allod_core::finance::row::compact;
use jiff::civil::Date;

use super::{
    document::{Confirmations, Document, OTHER, Origin},
    payment_matching,
    payment_matching::{Debit, Evidence, Settlement, Standing},
};

/// What the person's own statements show.
#[derive(Default)]
pub struct PaymentHistory {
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
    pub warnings: Vec<BillWarning>,
    pub is_trusted: bool,
}

/// Returns the verdict on each document, in their order.
pub fn judge<'p>(documents: &[Document], paid: &'p PaymentHistory, confirmations: &Confirmations) -> Vec<Verdict<'p>> {
    let mut history = History::of(documents, paid, confirmations);
    let standings: Vec<Standing> = documents.iter().map(|bill| history.standing(bill)).collect();
    let settlements = payment_matching::match_payments(documents, &standings, &paid.debits, confirmations);
    for (bill, settlement) in documents.iter().zip(&settlements) {
        settlement.iter().for_each(|settlement| history.learn(bill, settlement, documents));
    }
    history.trusted = history.trusted_firsts();
    let verdict = |(bill, settlement): (&Document, Option<Settlement<'p>>)| {
        let warnings = history.warnings(bill, settlement.is_some_and(|settlement| !settlement.is_guess));
        Verdict { settlement, warnings, is_trusted: history.is_trusted(bill) }
    };
    documents.iter().zip(settlements).map(verdict).collect()
}

struct History<'h> {
    paid: &'h PaymentHistory,
    confirmations: &'h Confirmations,
    /// The first bill that arrived from each confirmed issuer.
    first: HashMap<String, &'h Document>,
    /// Those bills again, by company and in the order of their arrival.
    by_company: HashMap<&'h str, Vec<&'h Document>>,
    /// The trusted ones among them. Anybody can add to the others, so no bill is compared with those.
    trusted: HashMap<&'h str, Vec<&'h Document>>,
    /// The lists of accounts on each company's files.
    filed: HashMap<String, BTreeSet<&'h str>>,
    /// The issuers whose bill the person answered with a payment, each with the account if that was the only evidence.
    answered: HashSet<(String, Option<&'h str>)>,
}

impl<'h> History<'h> {
    fn of(documents: &'h [Document], paid: &'h PaymentHistory, confirmations: &'h Confirmations) -> Self {
        let (first, by_company, trusted, filed, answered) = Default::default();
        let mut history = Self { paid, confirmations, first, by_company, trusted, filed, answered };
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
        self.confirmations.knows(&bill.issuer())
            || match &bill.origin {
                Origin::Typed => true,
                Origin::File => self.paid.companies.contains_key(&bill.company_id) || is_answered(None),
                Origin::Unconfirmed => false,
                Origin::Mail(sender) => {
                    let is_brand = self.paid.brands.contains(sender) && !is_shared_sender(sender);
                    is_brand || is_answered(None) || is_answered(Some(&bill.account))
                }
            }
    }

    fn trusted_firsts(&self) -> HashMap<&'h str, Vec<&'h Document>> {
        let trusted = |firsts: &[&'h Document]| firsts.iter().copied().filter(|first| self.is_trusted(first)).collect();
        self.by_company.iter().map(|(company, firsts)| (*company, trusted(firsts))).collect()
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
    fn learn(&mut self, bill: &'h Document, settlement: &Settlement<'_>, documents: &[Document]) {
        if settlement.is_guess || !settlement.debit.is_transfer || Some(settlement.debit.day) < bill.received_on() {
            return;
        }
        let met = self.first.get(&bill.issuer()).and_then(|first| first.received_on());
        let is_new_account = met.is_some() && self.paid.accounts.get(&bill.account).copied() >= met;
        match settlement.evidence {
            Evidence::Reference if is_for_it_alone(settlement.debit, bill, documents) => {
                self.answered.insert((bill.issuer(), None))
            }
            Evidence::Account if is_new_account => self.answered.insert((bill.issuer(), Some(&bill.account))),
            _ => false,
        };
    }

    fn warnings(&self, bill: &Document, is_settled: bool) -> Vec<BillWarning> {
        if bill.origin == Origin::Typed || bill.category == OTHER && bill.amount.is_none() {
            return Vec::new();
        }
        let stranger = match bill.origin {
            _ if self.is_trusted(bill) => None,
            Origin::Unconfirmed => Some(BillWarning::UnconfirmedSender),
            _ if self.paid.companies.contains_key(&bill.company_id) => Some(BillWarning::UnknownSender),
            Origin::Mail(_) if self.has_namesake(bill) => Some(BillWarning::LookAlike),
            _ => Some(BillWarning::NeverPaid),
        };
        let is_unknown = |account: &str| !self.is_known(bill, account);
        let account = match () {
            () if bill.accounts().any(|one| is_unknown(one) && self.differs(bill, one)) => {
                Some(BillWarning::AccountChanged)
            }
            () if stranger.is_some() || is_settled || bill.owed().is_none() => None,
            () if self.hides_account(bill) => Some(BillWarning::AccountChanged),
            () if bill.accounts().any(is_unknown) => Some(BillWarning::UnknownAccount),
            () => None,
        };
        stranger.into_iter().chain(account).collect()
    }

    fn has_namesake(&self, bill: &Document) -> bool {
        let came = self.first.get(&bill.issuer()).map_or(bill.received, |first| first.received);
        let other_in = |firsts: &HashMap<&str, Vec<&'h Document>>, id: &str| {
            firsts.get(id)?.iter().copied().find(|other| other.origin != bill.origin)
        };
        bill.namesakes().iter().filter(|id| !id.is_empty()).any(|id| {
            self.paid.companies.contains_key(id)
                || other_in(&self.by_company, id).is_some_and(|earliest| earliest.received < came)
                || other_in(&self.trusted, id).is_some()
        })
    }

    /// Whether the person paid this account, or confirmed it for the bill's issuer.
    fn is_known(&self, bill: &Document, account: &str) -> bool {
        self.paid.accounts.contains_key(account)
            || self.confirmations.accounts(&bill.issuer()).any(|known| known == account)
    }

    /// Whether a bill names no account although its issuer had one. It may show one in a way that can't be read.
    fn hides_account(&self, bill: &Document) -> bool {
        let issuer = bill.issuer();
        let had_one = self.first.get(&issuer).is_some_and(|first| !first.account.is_empty())
            || self.filed.contains_key(&issuer)
            || self.confirmations.knows(&issuer);
        had_one
            && bill.account.is_empty()
            && !bill.is_debited
            && !self.confirmations.accounts(&issuer).any(str::is_empty)
    }

    /// Whether an account of this bill is not among those that its company had.
    fn differs(&self, bill: &Document, account: &str) -> bool {
        let issuer = bill.issuer();
        // The first bill is the measure, so that repeating a new account does not make it the usual one. Files have no
        // time that a stranger can't choose, so any two that differ are both in doubt.
        if self.first.get(&issuer).is_some_and(|first| first.accounts().all(|known| known != account))
            || self.filed.get(&issuer).is_some_and(|lists| lists.iter().any(|list| !list.contains(account)))
        {
            return true;
        }
        let paid = self.paid.companies.get(&bill.company_id).into_iter().flatten();
        let mut known: Vec<String> = paid.cloned().collect();
        for first in self.trusted.get(bill.company_id.as_str()).into_iter().flatten() {
            let other = first.issuer();
            if other != issuer {
                known.extend(self.confirmations.accounts(&other).chain(first.accounts()).map(str::to_owned));
            }
        }
        known.retain(|known| !known.is_empty());
        !known.is_empty() && known.iter().all(|known| known != account)
    }
}

/// Whether a payment that quotes a bill's number was made for this bill, and not for one of which it is a copy.
fn is_for_it_alone(debit: &Debit, bill: &Document, documents: &[Document]) -> bool {
    let mut rivals = documents.iter().filter(|other| {
        other.owed() == bill.owed()
            && !other.reference.is_empty()
            && debit.label.contains(&compact(&other.reference))
            && other.issuer() != bill.issuer()
    });
    match debit.went_to(bill) {
        // A copy may name the real account beside its own.
        true => bill.accounts().count() == 1 && !rivals.any(|other| debit.went_to(other)),
        false => debit.is_to_company_of(bill) && rivals.next().is_none(),
    }
}
