//! Decides which fraud warnings a bill gets.
//!
//! Fraudsters choose their domain and name, the printed seller, every date on the bill and how many
//! bills they send. So trust belongs to the confirmed sender and never to a name, bills are ordered
//! by the provider's time of arrival, and only the person's word or the person's payment takes a
//! warning away.

use std::collections::{BTreeSet, HashMap, HashSet};

use allod_api::{BillWarning, Subtype, is_shared_sender};
use allod_finance::row::compact_reference;
use rust_decimal::Decimal;

use super::{
    debts::Debt,
    document::{Confirmations, Document, OTHER, Origin},
    payment_history::PaymentHistory,
    payment_matching,
    payment_matching::{Account, Debit, Evidence, Settlement, Standing},
};

pub struct Verdict<'p> {
    pub account: Account<'p>,
    pub warnings: Vec<BillWarning>,
    pub is_trusted: bool,
}

/// Returns the verdict on each debt, in their order.
pub fn judge<'p>(
    debts: &[Debt],
    paid: &'p PaymentHistory,
    confirmations: &Confirmations,
) -> Vec<Verdict<'p>> {
    let mut history = History::of(debts, paid, confirmations);
    let standings: Vec<Standing> = debts
        .iter()
        .map(|debt| history.standing(&debt.bill))
        .collect();
    let accounts = payment_matching::match_payments(debts, &standings, paid, confirmations);

    // That the person joined two papers says nothing about who wrote them.
    for (debt, account) in debts
        .iter()
        .zip(&accounts)
        .filter(|(debt, _)| !debt.is_joined)
    {
        account
            .payments
            .iter()
            .filter(|(by, _)| by.is_whole)
            .for_each(|(by, _)| history.learn(&debt.bill, by, debts));
    }

    history.trusted = history.trusted_firsts();
    let verdict = |(debt, account): (&Debt, Account<'p>)| {
        let is_settled = !account.payments.is_empty()
            && account.left(debt).is_none_or(|left| left <= Decimal::ZERO);
        let has_payment = account.guess.is_some() || !account.payments.is_empty();
        let warnings = history.warnings(&debt.bill, is_settled, has_payment);
        Verdict {
            account,
            warnings,
            is_trusted: history.is_trusted(&debt.bill),
        }
    };
    debts.iter().zip(accounts).map(verdict).collect()
}

struct History<'h> {
    paid: &'h PaymentHistory,
    confirmations: &'h Confirmations,
    /// The first bill that arrived from each confirmed issuer.
    first: HashMap<String, &'h Document>,
    /// Those bills again, by company and in the order of their arrival.
    by_company: HashMap<&'h str, Vec<&'h Document>>,
    /// The trusted ones among them. Anybody can add to the others, so no bill is compared with
    /// those.
    trusted: HashMap<&'h str, Vec<&'h Document>>,
    /// The lists of accounts on each company's files.
    filed: HashMap<String, BTreeSet<&'h str>>,
    /// The issuers whose bill the person answered with a payment, each with the account if that was
    /// the only evidence.
    answered: HashSet<(String, Option<&'h str>)>,
}

impl<'h> History<'h> {
    fn of(debts: &'h [Debt], paid: &'h PaymentHistory, confirmations: &'h Confirmations) -> Self {
        let (first, by_company, trusted, filed, answered) = Default::default();
        let mut history = Self {
            paid,
            confirmations,
            first,
            by_company,
            trusted,
            filed,
            answered,
        };

        let mut bills: Vec<&Document> = debts
            .iter()
            .flat_map(|debt| &debt.papers)
            .filter(|one| one.category != OTHER)
            .collect();
        bills.sort_by_key(|bill| bill.received);
        for bill in bills {
            match bill.origin {
                Origin::Mail(_) | Origin::Shop(_)
                    if !history.first.contains_key(&bill.issuer()) =>
                {
                    history.first.insert(bill.issuer(), bill);
                    history
                        .by_company
                        .entry(&bill.company_id)
                        .or_default()
                        .push(bill);
                }
                Origin::File if !bill.account.is_empty() => {
                    history
                        .filed
                        .entry(bill.issuer())
                        .or_default()
                        .insert(&bill.account);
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
                // She connected with it, but it chose its own name.
                Origin::Shop(_) if !self.is_named_like_another(bill) => true,
                Origin::Shop(_) => is_answered(None) || is_answered(Some(&bill.account)),
                Origin::File => {
                    self.paid.companies.contains_key(&bill.company_id) || is_answered(None)
                }
                Origin::Unconfirmed => false,
                Origin::Mail(sender) => {
                    let is_brand = self.paid.brands.contains(sender) && !is_shared_sender(sender);
                    is_brand || is_answered(None) || is_answered(Some(&bill.account))
                }
            }
    }

    /// Whether an earlier bill under the same name came from somebody else.
    fn is_named_like_another(&self, bill: &Document) -> bool {
        let first = self
            .by_company
            .get(bill.company_id.as_str())
            .and_then(|firsts| firsts.first());
        first.is_some_and(|first| first.origin != bill.origin)
    }

    fn trusted_firsts(&self) -> HashMap<&'h str, Vec<&'h Document>> {
        let trusted = |firsts: &[&'h Document]| {
            firsts
                .iter()
                .copied()
                .filter(|first| self.is_trusted(first))
                .collect()
        };
        self.by_company
            .iter()
            .map(|(company, firsts)| (*company, trusted(firsts)))
            .collect()
    }

    fn standing(&self, bill: &Document) -> Standing {
        match bill.origin {
            Origin::Shop(_)
                if !self.confirmations.knows(&bill.issuer())
                    && !self.is_named_like_another(bill) =>
            {
                Standing::Unknown
            }
            _ if self.is_trusted(bill) => Standing::Trusted,
            _ if self.is_named_like_another(bill) && bill.origin != Origin::File => Standing::Rival,
            _ => Standing::Unknown,
        }
    }

    /// Notes a payment that the person can only have made because of this bill. Anybody can copy a
    /// bill that was paid already, or foresee the price of a direct debit and the date in its
    /// label, so neither counts.
    fn learn(&mut self, bill: &'h Document, settlement: &Settlement<'_>, debts: &[Debt]) {
        if !settlement.debit.is_transfer || Some(settlement.debit.day) < bill.received_on() {
            return;
        }

        let met = self
            .first
            .get(&bill.issuer())
            .and_then(|first| first.received_on());
        let is_new_account = met.is_some() && self.paid.accounts.get(&bill.account).copied() >= met;
        match settlement.evidence {
            Evidence::Reference if is_for_it_alone(settlement.debit, bill, debts) => {
                self.answered.insert((bill.issuer(), None))
            }
            Evidence::Account if is_new_account => {
                self.answered.insert((bill.issuer(), Some(&bill.account)))
            }
            _ => false,
        };
    }

    fn warnings(&self, bill: &Document, is_settled: bool, has_payment: bool) -> Vec<BillWarning> {
        let asks_for_nothing = bill.amount.is_none() || bill.subtype == Some(Subtype::PriceNotice);
        if bill.origin == Origin::Typed || bill.category == OTHER && asks_for_nothing {
            return Vec::new();
        }

        let stranger = match bill.origin {
            _ if self.is_trusted(bill) => None,
            Origin::Unconfirmed => Some(BillWarning::UnconfirmedSender),
            _ if self.paid.companies.contains_key(&bill.company_id) => {
                Some(BillWarning::UnknownSender)
            }
            Origin::Mail(_) if self.has_namesake(bill) => Some(BillWarning::LookAlike),
            Origin::Shop(_) => Some(BillWarning::LookAlike),
            _ if has_payment => Some(BillWarning::NewSender),
            _ => Some(BillWarning::NeverPaid),
        };
        let is_unknown = |account: &str| !self.is_known(bill, account);

        let account = match () {
            () if bill
                .accounts()
                .any(|one| is_unknown(one) && self.differs(bill, one)) =>
            {
                Some(BillWarning::AccountChanged)
            }
            () if stranger.is_some_and(|warning| warning != BillWarning::NewSender)
                || is_settled
                || bill.owed().is_none() =>
            {
                None
            }
            () if bill.subtype != Some(Subtype::Announcement) && self.hides_account(bill) => {
                Some(BillWarning::AccountChanged)
            }
            () if bill.accounts().any(is_unknown) => Some(BillWarning::UnknownAccount),
            () => None,
        };
        stranger.into_iter().chain(account).collect()
    }

    fn has_namesake(&self, bill: &Document) -> bool {
        let came = self
            .first
            .get(&bill.issuer())
            .map_or(bill.received, |first| first.received);
        let other_in = |firsts: &HashMap<&str, Vec<&'h Document>>, id: &str| {
            firsts
                .get(id)?
                .iter()
                .copied()
                .find(|other| other.origin != bill.origin)
        };

        bill.namesakes()
            .iter()
            .filter(|id| !id.is_empty())
            .any(|id| {
                self.paid.companies.contains_key(id)
                    || other_in(&self.by_company, id)
                        .is_some_and(|earliest| earliest.received < came)
                    || other_in(&self.trusted, id).is_some()
            })
    }

    /// Whether the person paid this account, or confirmed it for the bill's issuer.
    fn is_known(&self, bill: &Document, account: &str) -> bool {
        self.paid.accounts.contains_key(account)
            || self
                .confirmations
                .accounts(&bill.issuer())
                .any(|known| known == account)
    }

    /// Whether a bill names no account although its issuer had one. It may show one in a way that
    /// can't be read.
    fn hides_account(&self, bill: &Document) -> bool {
        let issuer = bill.issuer();
        let had_one = self
            .first
            .get(&issuer)
            .is_some_and(|first| !first.account.is_empty())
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
        // The first bill is the measure, so that repeating a new account does not make it the usual
        // one. Files have no time that a stranger can't choose, so any two that differ are both in
        // doubt.
        if self
            .first
            .get(&issuer)
            .is_some_and(|first| first.accounts().all(|known| known != account))
            || self
                .filed
                .get(&issuer)
                .is_some_and(|lists| lists.iter().any(|list| !list.contains(account)))
        {
            return true;
        }

        let paid = self
            .paid
            .companies
            .get(&bill.company_id)
            .into_iter()
            .flatten();
        let mut known: Vec<String> = paid.cloned().collect();
        for first in self
            .trusted
            .get(bill.company_id.as_str())
            .into_iter()
            .flatten()
        {
            let other = first.issuer();
            if other != issuer {
                known.extend(
                    self.confirmations
                        .accounts(&other)
                        .chain(first.accounts())
                        .map(str::to_owned),
                );
            }
        }

        known.retain(|known| !known.is_empty());
        !known.is_empty() && known.iter().all(|known| known != account)
    }
}

/// Whether a payment that quotes a bill's number was made for this bill, and not for one of which
/// it is a copy.
fn is_for_it_alone(debit: &Debit, bill: &Document, debts: &[Debt]) -> bool {
    let mut rivals = debts.iter().map(|debt| &debt.bill).filter(|other| {
        other.owed() == bill.owed()
            && !other.reference.is_empty()
            && debit.label.contains(&compact_reference(&other.reference))
            && other.issuer() != bill.issuer()
    });
    match debit.went_to(bill) {
        // A copy may name the real account beside its own.
        true => bill.accounts().count() == 1 && !rivals.any(|other| debit.went_to(other)),
        false => debit.is_to_company_of(bill) && rivals.next().is_none(),
    }
}
