//! Decides which fraud warnings a bill gets.
//!
//! Fraudsters choose their domain and name, the printed seller, every date on the bill and how many
//! bills they send. So trust belongs to the confirmed sender and never to a name, bills are ordered
//! by the provider's time of arrival, and only the person's confirmation or payment removes a
//! warning.

use std::collections::{BTreeSet, HashMap, HashSet};

use allod_api::{BillWarning, Subtype, is_shared_sender};
use allod_finance::row::compact_reference;
use rust_decimal::Decimal;

use super::{
    debts::Debt,
    document::{Confirmations, Document, DocumentOrigin, OTHER},
    payment_history::PaymentHistory,
    payment_matching,
    payment_matching::{ClaimPriority, Evidence, Ledger, Settlement, Transaction},
};

/// The payments and the fraud warnings of one debt.
pub struct Assessment<'p> {
    pub ledger: Ledger<'p>,
    pub warnings: Vec<BillWarning>,
    /// Whether the person confirmed or paid its issuer.
    pub is_trusted: bool,
}

/// Matches debts with payments and checks them for fraud. The results are in the order of `debts`.
pub fn assess_debts<'p>(
    debts: &[Debt],
    payment_history: &'p PaymentHistory,
    confirmations: &Confirmations,
) -> Vec<Assessment<'p>> {
    let mut history = IssuerHistory::new(debts, payment_history, confirmations);
    let standings: Vec<ClaimPriority> = debts
        .iter()
        .map(|debt| history.claim_priority(&debt.bill))
        .collect();
    let accounts =
        payment_matching::match_payments(debts, &standings, payment_history, confirmations);

    // That the person joined two papers says nothing about who wrote them.
    for (debt, account) in debts
        .iter()
        .zip(&accounts)
        .filter(|(debt, _)| !debt.is_joined_by_hand)
    {
        account
            .payments
            .iter()
            .filter(|(settlement, _)| settlement.is_full_amount)
            .for_each(|(settlement, _)| {
                history.trust_if_paid_in_response(&debt.bill, settlement, debts)
            });
    }

    history.trusted_first_bills = history.collect_trusted_first_bills();
    let assess = |(debt, account): (&Debt, Ledger<'p>)| {
        let is_settled = !account.payments.is_empty()
            && account
                .remaining(debt)
                .is_none_or(|left| left <= Decimal::ZERO);
        let has_payment = account.guess.is_some() || !account.payments.is_empty();
        let warnings = history.warnings_for(&debt.bill, is_settled, has_payment);
        Assessment {
            ledger: account,
            warnings,
            is_trusted: history.is_trusted(&debt.bill),
        }
    };
    debts.iter().zip(accounts).map(assess).collect()
}

/// What earlier bills, payments and confirmations show about each issuer.
struct IssuerHistory<'h> {
    payments: &'h PaymentHistory,
    confirmations: &'h Confirmations,
    /// The first bill that arrived from each confirmed issuer.
    first_bills: HashMap<String, &'h Document>,
    /// Those bills again, by company and in the order of their arrival.
    first_bills_by_company: HashMap<&'h str, Vec<&'h Document>>,
    /// The trusted ones among them. Anybody can add to the others, so no bill is compared with
    /// those.
    trusted_first_bills: HashMap<&'h str, Vec<&'h Document>>,
    /// The lists of accounts on each company's files.
    accounts_in_files: HashMap<String, BTreeSet<&'h str>>,
    /// The issuers whose bill the person paid in response to it, each with the account if that was
    /// the only evidence.
    paid_issuers: HashSet<(String, Option<&'h str>)>,
}

impl<'h> IssuerHistory<'h> {
    fn new(debts: &'h [Debt], paid: &'h PaymentHistory, confirmations: &'h Confirmations) -> Self {
        let (first, by_company, trusted, filed, answered) = Default::default();
        let mut history = Self {
            payments: paid,
            confirmations,
            first_bills: first,
            first_bills_by_company: by_company,
            trusted_first_bills: trusted,
            accounts_in_files: filed,
            paid_issuers: answered,
        };

        let mut bills: Vec<&Document> = debts
            .iter()
            .flat_map(|debt| &debt.papers)
            .filter(|paper| paper.category != OTHER)
            .collect();
        bills.sort_by_key(|bill| bill.received);
        for bill in bills {
            match bill.origin {
                DocumentOrigin::Mail(_) | DocumentOrigin::Shop(_)
                    if !history.first_bills.contains_key(&bill.issuer()) =>
                {
                    history.first_bills.insert(bill.issuer(), bill);
                    history
                        .first_bills_by_company
                        .entry(&bill.company_id)
                        .or_default()
                        .push(bill);
                }
                DocumentOrigin::File if !bill.account_list.is_empty() => {
                    history
                        .accounts_in_files
                        .entry(bill.issuer())
                        .or_default()
                        .insert(&bill.account_list);
                }
                _ => {}
            }
        }
        history
    }

    /// Whether the person typed the bill, or confirmed, paid or connected with its issuer.
    fn is_trusted(&self, bill: &Document) -> bool {
        let was_paid = |account| self.paid_issuers.contains(&(bill.issuer(), account));
        self.confirmations.is_confirmed(&bill.issuer())
            || match &bill.origin {
                DocumentOrigin::Typed => true,
                // The person connected with it, but it chose its own name.
                DocumentOrigin::Shop(_) if !self.is_named_like_another(bill) => true,
                DocumentOrigin::Shop(_) => was_paid(None) || was_paid(Some(&bill.account_list)),
                DocumentOrigin::File => {
                    self.payments.companies.contains_key(&bill.company_id) || was_paid(None)
                }
                DocumentOrigin::Unconfirmed => false,
                DocumentOrigin::Mail(sender) => {
                    let is_paid_brand =
                        self.payments.brands.contains(sender) && !is_shared_sender(sender);
                    is_paid_brand || was_paid(None) || was_paid(Some(&bill.account_list))
                }
            }
    }

    /// Whether an earlier bill under the same name came from somebody else.
    fn is_named_like_another(&self, bill: &Document) -> bool {
        let first = self
            .first_bills_by_company
            .get(bill.company_id.as_str())
            .and_then(|firsts| firsts.first());
        first.is_some_and(|first| first.origin != bill.origin)
    }

    /// For each company, the first bills of those issuers that are trusted.
    fn collect_trusted_first_bills(&self) -> HashMap<&'h str, Vec<&'h Document>> {
        let trusted = |firsts: &[&'h Document]| {
            firsts
                .iter()
                .copied()
                .filter(|first| self.is_trusted(first))
                .collect()
        };
        self.first_bills_by_company
            .iter()
            .map(|(company, firsts)| (*company, trusted(firsts)))
            .collect()
    }

    /// How a bill ranks against others that claim the same payment.
    fn claim_priority(&self, bill: &Document) -> ClaimPriority {
        match bill.origin {
            DocumentOrigin::Shop(_)
                if !self.confirmations.is_confirmed(&bill.issuer())
                    && !self.is_named_like_another(bill) =>
            {
                ClaimPriority::Unknown
            }
            _ if self.is_trusted(bill) => ClaimPriority::Trusted,
            _ if self.is_named_like_another(bill) && bill.origin != DocumentOrigin::File => {
                ClaimPriority::Rival
            }
            _ => ClaimPriority::Unknown,
        }
    }

    /// Trusts a bill's issuer if the person can only have made this payment because of the bill.
    /// Anybody can copy a bill that was paid already, or foresee the price of a direct debit and
    /// the date in its label, so neither counts.
    fn trust_if_paid_in_response(
        &mut self,
        bill: &'h Document,
        settlement: &Settlement<'_>,
        debts: &[Debt],
    ) {
        if !settlement.transaction.is_transfer
            || Some(settlement.transaction.day) < bill.received_on()
        {
            return;
        }

        let first_bill_day = self
            .first_bills
            .get(&bill.issuer())
            .and_then(|first| first.received_on());
        let is_new_account = first_bill_day.is_some()
            && self.payments.accounts.get(&bill.account_list).copied() >= first_bill_day;
        match settlement.evidence {
            Evidence::Reference if was_paid_for_this_bill(settlement.transaction, bill, debts) => {
                self.paid_issuers.insert((bill.issuer(), None))
            }
            Evidence::Account if is_new_account => self
                .paid_issuers
                .insert((bill.issuer(), Some(&bill.account_list))),
            _ => false,
        };
    }

    /// At most one warning about the bill's sender, followed by at most one about its bank account.
    fn warnings_for(
        &self,
        bill: &Document,
        is_settled: bool,
        has_payment: bool,
    ) -> Vec<BillWarning> {
        let asks_for_nothing = bill.amount.is_none() || bill.subtype == Some(Subtype::PriceNotice);
        if bill.origin == DocumentOrigin::Typed || bill.category == OTHER && asks_for_nothing {
            return Vec::new();
        }

        let sender_warning = match bill.origin {
            _ if self.is_trusted(bill) => None,
            DocumentOrigin::Unconfirmed => Some(BillWarning::UnconfirmedSender),
            _ if self.payments.companies.contains_key(&bill.company_id) => {
                Some(BillWarning::UnknownSender)
            }
            DocumentOrigin::Mail(_) if self.imitates_known_company(bill) => {
                Some(BillWarning::LookAlike)
            }
            DocumentOrigin::Shop(_) => Some(BillWarning::LookAlike),
            _ if has_payment => Some(BillWarning::NewSender),
            _ => Some(BillWarning::NeverPaid),
        };
        let is_unknown = |account: &str| !self.is_known_account(bill, account);

        let account = match () {
            () if bill.accounts().any(|named_account| {
                is_unknown(named_account) && self.is_changed_account(bill, named_account)
            }) =>
            {
                Some(BillWarning::AccountChanged)
            }
            () if sender_warning.is_some_and(|warning| warning != BillWarning::NewSender)
                || is_settled
                || bill.owed().is_none() =>
            {
                None
            }
            () if bill.subtype != Some(Subtype::Announcement) && self.omits_usual_account(bill) => {
                Some(BillWarning::AccountChanged)
            }
            () if bill.accounts().any(is_unknown) => Some(BillWarning::UnknownAccount),
            () => None,
        };
        sender_warning.into_iter().chain(account).collect()
    }

    /// Whether the bill's name resembles that of a company that was paid, is trusted, or wrote
    /// earlier.
    fn imitates_known_company(&self, bill: &Document) -> bool {
        let first_arrival = self
            .first_bills
            .get(&bill.issuer())
            .map_or(bill.received, |first| first.received);
        let find_other_issuer = |firsts: &HashMap<&str, Vec<&'h Document>>, id: &str| {
            firsts
                .get(id)?
                .iter()
                .copied()
                .find(|other| other.origin != bill.origin)
        };

        bill.lookalike_company_ids()
            .iter()
            .filter(|id| !id.is_empty())
            .any(|id| {
                self.payments.companies.contains_key(id)
                    || find_other_issuer(&self.first_bills_by_company, id)
                        .is_some_and(|earliest| earliest.received < first_arrival)
                    || find_other_issuer(&self.trusted_first_bills, id).is_some()
            })
    }

    /// Whether the person paid this account, or confirmed it for the bill's issuer.
    fn is_known_account(&self, bill: &Document, account: &str) -> bool {
        self.payments.accounts.contains_key(account)
            || self
                .confirmations
                .confirmed_accounts(&bill.issuer())
                .any(|known| known == account)
    }

    /// Whether a bill names no account although its issuer had one. It may show one in a way that
    /// can't be read.
    fn omits_usual_account(&self, bill: &Document) -> bool {
        let issuer = bill.issuer();
        let had_account = self
            .first_bills
            .get(&issuer)
            .is_some_and(|first| !first.account_list.is_empty())
            || self.accounts_in_files.contains_key(&issuer)
            || self.confirmations.is_confirmed(&issuer);
        had_account
            && bill.account_list.is_empty()
            && !bill.is_direct_debit
            && !self
                .confirmations
                .confirmed_accounts(&issuer)
                .any(str::is_empty)
    }

    /// Whether an account of this bill is not among those that its company had.
    fn is_changed_account(&self, bill: &Document, account: &str) -> bool {
        let issuer = bill.issuer();
        // The first bill is the reference, so that repeating a new account does not make it the
        // usual one. A stranger can choose every time in a file, so any two files that differ are
        // both in doubt.
        if self
            .first_bills
            .get(&issuer)
            .is_some_and(|first| first.accounts().all(|known| known != account))
            || self
                .accounts_in_files
                .get(&issuer)
                .is_some_and(|lists| lists.iter().any(|list| !list.contains(account)))
        {
            return true;
        }

        let paid = self
            .payments
            .companies
            .get(&bill.company_id)
            .into_iter()
            .flatten();
        let mut known: Vec<String> = paid.cloned().collect();
        for first in self
            .trusted_first_bills
            .get(bill.company_id.as_str())
            .into_iter()
            .flatten()
        {
            let other = first.issuer();
            if other != issuer {
                known.extend(
                    self.confirmations
                        .confirmed_accounts(&other)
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
fn was_paid_for_this_bill(debit: &Transaction, bill: &Document, debts: &[Debt]) -> bool {
    let mut rivals = debts.iter().map(|debt| &debt.bill).filter(|other| {
        other.owed() == bill.owed()
            && !other.reference.is_empty()
            && debit.label.contains(&compact_reference(&other.reference))
            && other.issuer() != bill.issuer()
    });
    match debit.went_to_account_of(bill) {
        // A copy may name the real account beside its own.
        true => {
            bill.accounts().count() == 1 && !rivals.any(|other| debit.went_to_account_of(other))
        }
        false => debit.is_to_company_of(bill) && rivals.next().is_none(),
    }
}
