//! Matches each debt with its payments and refunds.
//!
//! A payment goes to the debt with the best evidence, and to several only if it quotes their
//! numbers. One of another amount counts only if it quotes the number, or is exactly what is left.

use std::collections::{HashMap, HashSet};

use allod_finance::days_between;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::{
    debts::Debt,
    document::{BILL, Confirmations, Document},
    payment_history::PaymentHistory,
};

/// A card is often charged a few days before the bill is written.
const EARLY_DAYS: i64 = 5;
/// How long after its due day, or after its date if it has none, a payment to its company may
/// settle a bill.
const LATE_DAYS: i64 = 60;
/// The same for a payment of which only the amount fits.
const LATE_GUESS_DAYS: i64 = 15;
/// A payment to a payee of another name is offered for a new company's bill if it lies this close
/// to the due day.
const NEAR_DAYS: i64 = 7;
/// What a bank writes, made compact, when a payment comes back.
const RETURNS: [&str; 9] = [
    "RETOUR",
    "REJET",
    "IMPAYE",
    "RETURNED",
    "UNPAID",
    "REVERSAL",
    "RUECKLAST",
    "RCKLAST",
    "STORN",
];
/// How long a transfer may take to be booked.
const BOOKING_DAYS: i64 = 3;
/// A shorter reference stands in many labels by chance.
const REFERENCE_MIN: usize = 6;

/// A payment from the user's own statements. It has no `Debug`, so that it can't reach a log.
#[derive(Clone, Default)]
pub struct Debit {
    pub record: String,
    pub day: Date,
    /// Negative for money that came back.
    pub amount: Decimal,
    pub currency: String,
    /// The amount and the currency before the bank converted them.
    pub local: Option<(Decimal, String)>,
    /// The numbers of bills that its text quotes, made compact.
    pub quotes: Vec<String>,
    pub payee: String,
    pub company_id: String,
    /// The bank's texts and the payee's account, made compact.
    pub label: String,
    /// The person ordered it, and so chose its text and its account.
    pub is_transfer: bool,
    /// The IBAN that it went to, if the statement says so. That of a direct debit is left out, as
    /// no bill names it.
    pub account: String,
    pub is_at_till: bool,
}

impl Debit {
    pub fn went_to(&self, bill: &Document) -> bool {
        bill.accounts().any(|account| self.label.contains(account))
    }

    /// Its amount in a bill's currency, if the statement has that.
    fn amount_for(&self, bill: &Document) -> Option<Decimal> {
        let is_same =
            bill.currency.is_empty() || self.currency.is_empty() || bill.currency == self.currency;
        let local = self
            .local
            .as_ref()
            .filter(|(_, currency)| *currency == bill.currency);
        is_same
            .then_some(self.amount)
            .or(local.map(|(amount, _)| *amount))
    }

    /// Anybody can copy a bill's number and its company's name.
    fn went_elsewhere(&self, bill: &Document) -> bool {
        let is_other_account = !self.account.is_empty() && !bill.account.is_empty();
        !self.went_to(bill) && (is_other_account || self.is_to_another_than(bill))
    }

    fn is_to_another_than(&self, bill: &Document) -> bool {
        !self.company_id.is_empty() && !bill.company_id.is_empty() && !self.is_to_company_of(bill)
    }

    pub fn is_to_company_of(&self, bill: &Document) -> bool {
        !bill.company_id.is_empty() && bill.company_id == self.company_id
    }
}

/// What a payment has in common with a bill besides the amount, the best first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Evidence {
    Person,
    Reference,
    Account,
    Company,
    Nothing,
}

#[derive(Clone, Copy)]
pub struct Settlement<'d> {
    pub debit: &'d Debit,
    pub evidence: Evidence,
    pub is_guess: bool,
    /// Whether it has one of the amounts that the papers ask for.
    pub is_whole: bool,
}

/// The payments of one debt.
#[derive(Clone, Default)]
pub struct Account<'d> {
    /// The sure ones, each with how much of the debt it settles.
    pub payments: Vec<(Settlement<'d>, Decimal)>,
    pub guess: Option<Settlement<'d>>,
}

impl<'d> Account<'d> {
    /// What is still owed. It is negative if money is due back.
    pub fn left(&self, debt: &Debt) -> Option<Decimal> {
        let paid_by = |day: Date| {
            let early = self
                .payments
                .iter()
                .filter(|(by, _)| days_between(day, by.debit.day) <= BOOKING_DAYS);
            early.map(|(_, counted)| counted).sum::<Decimal>()
        };
        let owed = debt.owed?;
        let paid = paid_by(Date::MAX);

        // A reminder may cross with the payment.
        let fee = debt
            .reminder
            .filter(|(day, _)| debt.marked.is_none() && paid_by(*day) < owed)
            .map(|(_, fee)| fee);
        Some(owed + fee.unwrap_or_default() - debt.marked.unwrap_or_default() - paid)
    }

    fn is_covered(&self, debt: &Debt) -> bool {
        self.left(debt).is_none_or(|left| left <= Decimal::ZERO)
    }

    /// Takes a sure payment, of which `rest` is not spoken for. Returns how much of it that uses.
    fn take(
        &mut self,
        debt: &Debt,
        by: Settlement<'d>,
        rest: Decimal,
        is_shared: bool,
    ) -> Option<Decimal> {
        let bill = &debt.bill;
        let is_untouched = rest == by.debit.amount;
        let amount = by.debit.amount_for(bill).unwrap_or(rest);
        let left = self.left(debt).unwrap_or_default();
        let prepaid = bill
            .amount
            .zip(bill.payable)
            .map(|(total, payable)| total - payable)
            .unwrap_or_default();
        let is_discounted = |(until, discount): &(Date, Decimal)| {
            amount == left - discount && days_between(*until, by.debit.day) <= BOOKING_DAYS
        };

        let (used, counted) = match () {
            () if self
                .payments
                .iter()
                .any(|(known, _)| known.debit.record == by.debit.record) =>
            {
                return None;
            }
            () if by.is_whole
                && (!is_untouched
                    || self.payments.iter().any(|(_, counted)| !counted.is_zero())) =>
            {
                return None;
            }
            () if by.is_whole
                && debt.marked.is_some()
                && (!self.payments.is_empty() && by.evidence != Evidence::Person) =>
            {
                return None;
            }
            () if by.evidence == Evidence::Person
                || debt.marked.is_some()
                    && (by.is_whole && amount != left || left <= Decimal::ZERO) =>
            {
                (rest, Decimal::ZERO)
            }
            () if bill.discounts.iter().any(is_discounted) => (rest, left),
            () if by.is_whole => (rest, amount),
            () if amount == prepaid || Some(by.debit.day) < debt.since && amount < prepaid => {
                (rest, Decimal::ZERO)
            }
            () if debt
                .since
                .is_some_and(|since| days_between(by.debit.day, since) > EARLY_DAYS) =>
            {
                return None;
            }
            () if left > Decimal::ZERO && (is_shared || !is_untouched) => {
                (rest.min(left), rest.min(left))
            }
            // Paying twice needs a number that is certain, since a guessed one may be the
            // customer's.
            () if left > Decimal::ZERO
                || is_untouched && !is_shared && !bill.is_guessed("reference") =>
            {
                (rest, amount)
            }
            () => return None,
        };
        self.payments.push((by, counted));
        Some(used)
    }
}

/// How a bill's claim to a payment ranks, the best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    Trusted,
    Unknown,
    /// Another sender wrote under this company's name before.
    Rival,
}

/// Returns the account of each debt, in their order.
pub fn match_payments<'d>(
    debts: &[Debt],
    standings: &[Standing],
    paid: &'d PaymentHistory,
    confirmations: &Confirmations,
) -> Vec<Account<'d>> {
    let candidates = Candidates::of(debts, paid);
    let met = debts
        .iter()
        .filter_map(|debt| Some((debt.bill.issuer(), debt.papers[0].received?)))
        .into_grouping_map()
        .min();
    let is_denied = |debt: &Debt, debit: &Debit| {
        debt.papers.iter().any(|paper| {
            confirmations
                .not_paid_by
                .contains(&(paper.id.clone(), debit.record.clone()))
        })
    };
    let mut claims = Vec::new();

    for (place, (debt, standing)) in debts.iter().zip(standings).enumerate() {
        let received = debt.papers[0].received;
        for (mut by, distance) in candidates.claims(debt) {
            let is_found = by.evidence != Evidence::Person;
            by.is_guess |= is_found && *standing == Standing::Rival;
            // A copy chooses its due day but not when it arrives, so the distance decides only
            // within one issuer.
            let arrival = match by.evidence {
                Evidence::Reference => received,
                Evidence::Nothing => None,
                _ => met.get(&debt.bill.issuer()).copied(),
            };
            let arrival = arrival.unwrap_or(jiff::Timestamp::MAX);
            let rank = (
                is_found,
                by.is_guess,
                *standing,
                by.evidence,
                !by.is_whole,
                arrival,
                distance,
                received,
            );

            if !is_found || !is_denied(debt, by.debit) {
                claims.push(((rank, by.debit.day, place), by));
            }
        }
    }

    claims.sort_by_key(|(rank, _)| *rank);
    let (mut guesses, sure): (Vec<_>, Vec<_>) = claims
        .into_iter()
        .map(|((.., place), by)| (place, by))
        .partition(|(_, by)| by.is_guess);
    let mut accounts = vec![Account::default(); debts.len()];
    let mut used = HashMap::<&str, Decimal>::new();
    let mut takers = HashMap::<&str, &Document>::new();
    for (place, by) in sure {
        let rest = by.debit.amount
            - used
                .get(by.debit.record.as_str())
                .copied()
                .unwrap_or_default();
        let own = Vec::from_iter(debts[place].references().map(|(reference, _)| reference));
        let is_shared = by.debit.quotes.iter().any(|quoted| !own.contains(quoted));
        if rest > Decimal::ZERO
            && let Some(more) = accounts[place].take(&debts[place], by, rest, is_shared)
        {
            *used.entry(&by.debit.record).or_default() += more;
            takers.insert(&by.debit.record, &debts[place].bill);
        } else if by.evidence == Evidence::Reference && by.is_whole {
            guesses.push((
                place,
                Settlement {
                    is_guess: true,
                    ..by
                },
            ));
        }
    }

    for (debt, account) in debts.iter().zip(&mut accounts) {
        for (by, counted) in account
            .payments
            .clone()
            .into_iter()
            .filter(|(_, counted)| !counted.is_zero())
        {
            let is_return = |back: &&Debit| {
                back.day >= by.debit.day && RETURNS.iter().any(|word| back.label.contains(word))
            };
            let mut returns = candidates
                .rests(debt, -by.debit.amount)
                .filter(is_return)
                .filter(|back| !is_denied(debt, back));
            if let Some(debit) = returns.find(|back| !used.contains_key(back.record.as_str())) {
                used.insert(&debit.record, debit.amount);
                account.payments.push((
                    Settlement {
                        debit,
                        is_whole: false,
                        ..by
                    },
                    -counted,
                ));
            }
        }
    }

    for place in (0..debts.len())
        .filter(|place| standings[*place] != Standing::Rival)
        .sorted_by_key(|place| standings[*place])
    {
        let debt = &debts[place];
        let account = &mut accounts[place];
        let is_begun = debt.marked.is_some() || !account.payments.is_empty();
        let Some(left) = account
            .left(debt)
            .filter(|left| *left < Decimal::ZERO || *left > Decimal::ZERO && is_begun)
        else {
            continue;
        };

        let mut rests = candidates
            .rests(debt, left)
            .filter(|debit| !is_denied(debt, debit));
        if let Some(debit) = rests.find(|debit| !used.contains_key(debit.record.as_str())) {
            used.insert(&debit.record, debit.amount);
            account.payments.push((
                Settlement {
                    debit,
                    evidence: Evidence::Company,
                    is_guess: false,
                    is_whole: false,
                },
                left,
            ));
        }
    }

    for (place, by) in guesses {
        let account = &mut accounts[place];
        let bill = &debts[place].bill;
        // The bill that took a payment may be a stranger's copy that came first.
        let may_be_copied = |taker: &&Document| {
            by.evidence == Evidence::Reference
                && taker.issuer() != bill.issuer()
                && taker.account == bill.account
        };
        let is_free = !used.contains_key(by.debit.record.as_str())
            || takers
                .get(by.debit.record.as_str())
                .is_some_and(may_be_copied);
        let is_open = account.guess.is_none()
            && !account.is_covered(&debts[place])
            && (account.payments.is_empty() || !by.is_whole);
        if is_open && is_free {
            used.insert(&by.debit.record, by.debit.amount);
            account.guess = Some(by);
        }
    }

    accounts
        .iter_mut()
        .for_each(|account| account.payments.sort_by_key(|(by, _)| by.debit.day));
    accounts
}

/// The payments, arranged so that each debt looks only at those that may be its own.
struct Candidates<'d> {
    paid: &'d PaymentHistory,
    by_amount: HashMap<Decimal, Vec<&'d Debit>>,
    by_record: HashMap<&'d str, &'d Debit>,
    by_quote: HashMap<&'d str, Vec<&'d Debit>>,
    by_company: HashMap<&'d str, Vec<&'d Debit>>,
    /// The numbers that an issuer has on several debts, as it has a customer's.
    repeated: HashSet<(String, String)>,
}

impl<'d> Candidates<'d> {
    fn of(debts: &[Debt], paid: &'d PaymentHistory) -> Self {
        let all = || paid.debits.iter();
        let amounts = |debit: &'d Debit| {
            [debit.amount]
                .into_iter()
                .chain(debit.local.as_ref().map(|(amount, _)| *amount))
                .dedup()
        };
        let numbers = |debt: &Debt| {
            Vec::from_iter(
                debt.references()
                    .map(|(number, _)| (debt.bill.issuer(), number))
                    .unique(),
            )
        };

        Self {
            paid,
            by_amount: all()
                .flat_map(|debit| amounts(debit).map(move |amount| (amount, debit)))
                .into_group_map(),
            by_record: all().map(|debit| (debit.record.as_str(), debit)).collect(),
            by_quote: all()
                .flat_map(|debit| {
                    debit
                        .quotes
                        .iter()
                        .map(move |quote| (quote.as_str(), debit))
                })
                .into_group_map(),
            by_company: all().into_group_map_by(|debit| debit.company_id.as_str()),
            repeated: debts.iter().flat_map(numbers).duplicates().collect(),
        }
    }

    /// The payments that may be a debt's, each with the days by which it misses the time to pay.
    fn claims(&self, debt: &Debt) -> Vec<(Settlement<'d>, i64)> {
        let bill = &debt.bill;
        let named = debt
            .papers
            .iter()
            .filter_map(|paper| self.by_record.get(paper.paid_by.as_str()).copied());
        let by_word = |debit| {
            (
                Settlement {
                    debit,
                    evidence: Evidence::Person,
                    is_guess: false,
                    is_whole: false,
                },
                0,
            )
        };
        let mut claims = named.map(by_word).collect_vec();
        let is_new = !self.paid.companies.contains_key(&bill.company_id);

        if claims.is_empty() {
            for amount in debt.amounts() {
                let alike = self.by_amount.get(&amount).map_or(&[][..], Vec::as_slice);
                let reference = debt
                    .references()
                    .map(|(reference, _)| reference)
                    .find(|it| singles_out(it, alike));
                let fitting = alike
                    .iter()
                    .filter(|debit| debit.amount_for(bill) == Some(amount));
                claims.extend(
                    fitting.filter_map(|debit| fit(debt, reference.as_deref(), debit, is_new)),
                );
            }
        }

        if bill.category == BILL {
            for (reference, is_certain) in debt.references().unique() {
                let Some(quoting) = self.by_quote.get(reference.as_str()) else {
                    continue;
                };
                if self.repeated.contains(&(bill.issuer(), reference.clone())) {
                    continue;
                }

                for debit in quoting
                    .iter()
                    .copied()
                    .filter(|debit| debit.amount > Decimal::ZERO)
                {
                    let is_to_it = debit.went_to(bill) || debit.is_to_company_of(bill);
                    let is_guess = debit.went_elsewhere(bill)
                        || debit.amount_for(bill).is_none()
                        || !is_certain && !debit.is_transfer;
                    let is_near = debt
                        .since
                        .is_none_or(|since| days_between(debit.day, since) <= EARLY_DAYS);
                    if is_to_it && !is_guess
                        || is_near && (is_to_it || reference.len() >= REFERENCE_MIN)
                    {
                        claims.push((
                            Settlement {
                                debit,
                                evidence: Evidence::Reference,
                                is_guess,
                                is_whole: false,
                            },
                            0,
                        ));
                    }
                }
            }
        }

        // Without the amount before the bank converted it, a payment in another currency can only
        // be offered.
        if !bill.company_id.is_empty()
            && bill.owed().is_some()
            && let Some(of_company) = self.by_company.get(bill.company_id.as_str())
        {
            let converted = of_company
                .iter()
                .filter(|debit| debit.amount > Decimal::ZERO && debit.amount_for(bill).is_none());
            let converted = converted
                .filter_map(|debit| fit(debt, None, debit, false))
                .filter(|(_, distance)| *distance <= NEAR_DAYS);
            claims.extend(converted.map(|(by, distance)| {
                (
                    Settlement {
                        is_guess: true,
                        ..by
                    },
                    distance,
                )
            }));
        }
        claims
    }

    /// The payments or refunds of exactly what is left of a debt, which its company got or made.
    fn rests(&self, debt: &Debt, left: Decimal) -> impl Iterator<Item = &'d Debit> {
        let bill = &debt.bill;
        let last = debt
            .papers
            .iter()
            .filter_map(Document::day)
            .chain(debt.bill.due)
            .max();
        self.by_amount
            .get(&left)
            .into_iter()
            .flatten()
            .copied()
            .filter(move |debit| {
                let quotes = debt
                    .references()
                    .any(|(reference, _)| debit.quotes.contains(&reference));
                let is_in_time = debt.since.zip(last).is_some_and(|(first, last)| {
                    days_between(debit.day, first) <= EARLY_DAYS
                        && (quotes || days_between(last, debit.day) <= LATE_DAYS)
                });
                is_in_time
                    && debit.amount_for(bill) == Some(left)
                    && (quotes && left < Decimal::ZERO
                        || debit.went_to(bill)
                        || debit.is_to_company_of(bill))
            })
    }
}

/// Whether a bill's number singles out one payment. A customer number stands in the label of every
/// month.
fn singles_out(reference: &str, alike: &[&Debit]) -> bool {
    reference.len() >= REFERENCE_MIN
        && alike
            .iter()
            .filter(|debit| debit.label.contains(reference))
            .count()
            == 1
}

/// Whether a payment of a debt's amount may have settled it, and by how many days it misses the
/// time to pay.
///
/// `is_new` means that the person has paid no company of its name, so the bank may know it by
/// another.
fn fit<'d>(
    debt: &Debt,
    reference: Option<&str>,
    debit: &'d Debit,
    is_new: bool,
) -> Option<(Settlement<'d>, i64)> {
    let bill = &debt.bill;
    let first = debt.since?;
    let last = debt
        .papers
        .iter()
        .filter_map(Document::day)
        .chain(bill.due)
        .max()
        .unwrap_or(first);
    let early = days_between(debit.day, first);
    let late = days_between(last, debit.day);
    let is_offered =
        || is_new && late.abs() <= NEAR_DAYS || bill.namesakes().contains(&debit.company_id);

    let evidence = match () {
        () if early > EARLY_DAYS => return None,
        () if reference.is_some_and(|reference| debit.label.contains(reference)) => {
            Evidence::Reference
        }
        () if late > LATE_DAYS => return None,
        () if debit.went_to(bill) => Evidence::Account,
        () if debit.is_to_company_of(bill) => Evidence::Company,
        () if late > LATE_GUESS_DAYS || debit.is_at_till => return None,
        () if debit.is_to_another_than(bill) && !is_offered() => return None,
        () => Evidence::Nothing,
    };

    // A payment from before the bill may be that of the month before.
    let is_guess = evidence == Evidence::Nothing
        || debit.went_elsewhere(bill)
        || early > 0 && evidence != Evidence::Reference;
    Some((
        Settlement {
            debit,
            evidence,
            is_guess,
            is_whole: true,
        },
        early.max(late).max(0),
    ))
}
