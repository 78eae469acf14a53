//! How far the statements of each account go.
//!
//! A statement is taken to end on the day of its last row. Many files name no account. Such a file
//! continues an earlier one if it begins where that ends, and shares a payee with it or has a
//! similar name. Otherwise it is an account of its own, so that a card's statement never makes
//! those of a bank account look newer.

use std::collections::{BTreeSet, HashSet};

use allod_text::{row::file_of_source, time_text::days_between};
use itertools::Itertools;
use jiff::civil::Date;

use crate::{
    account_number::are_same_account,
    movement::{Ledger, Movement, Role},
};

/// An account is no longer in use if another one's statements go on for more than this many days
/// after its own. Only so many of its last days show how it is used.
pub(crate) const IN_USE_DAYS: i64 = 92;
/// An account with fewer payments in its last [`IN_USE_DAYS`] is for savings, and pays no bills.
const PAYMENTS_MIN: usize = 2;
/// A bank may book a payment this many days late, so two files of one account can overlap by that.
const OVERLAP_DAYS: i64 = 5;
/// A newer statement is worth asking for after this many days.
const OUTDATED_DAYS: i64 = 14;
/// For an account that is seldom used, that is after this many days at the latest.
const OUTDATED_DAYS_MAX: i64 = 31;
/// A file is compared with this many accounts, which bounds the work.
const COMPARED_MAX: usize = 32;

/// The accounts and cards that the person pays from, the one whose statements end first at the top.
#[derive(Default)]
pub struct Coverage {
    pub accounts: Vec<CoveredAccount>,
}

/// The statements of one account or card.
pub struct CoveredAccount {
    /// The account as its statements write it. It is empty if they name none.
    pub number: String,
    /// The names of its files. Without a `number`, the newest is the last.
    pub files: Vec<String>,
    /// The day of its last row.
    pub end: Date,
    /// The longest time between two of its recent rows, in days.
    longest_gap_days: i64,
}

impl CoveredAccount {
    /// Whether the bank most likely has newer rows. An account that is seldom used may have none
    /// for weeks.
    #[must_use]
    pub fn is_outdated(&self, today: Date) -> bool {
        let usual_gap_days = self
            .longest_gap_days
            .clamp(OUTDATED_DAYS, OUTDATED_DAYS_MAX);
        days_between(self.end, today) > usual_gap_days
    }
}

impl Coverage {
    /// Finds the accounts of these movements, which are sorted by day, and gives each payment the
    /// days that the statements of its account cover.
    pub(crate) fn assign(movements: &mut [Movement], ledgers: &[Ledger]) -> Self {
        let accounts = group_into_accounts(movements, ledgers);

        let mut covered = vec![None; ledgers.len()];
        for account in &accounts {
            for ledger in &account.ledgers {
                covered[*ledger] = Some(account.begin()..=account.end());
            }
        }
        let coverage = Self::from_accounts(accounts, ledgers);

        for movement in movements {
            if let Some(days) = &covered[movement.ledger] {
                movement.payment.statements = days.clone();
            }
        }
        coverage
    }

    /// Keeps the accounts that are in use. If none is, it keeps the newest.
    fn from_accounts(mut accounts: Vec<Account<'_>>, ledgers: &[Ledger]) -> Self {
        accounts.sort_by_key(Account::end);
        let Some(newest) = accounts.last() else {
            return Self::default();
        };

        let mut in_use = accounts
            .iter()
            .filter(|account| days_between(account.end(), newest.end()) <= IN_USE_DAYS)
            .filter(|account| account.pays_bills())
            .collect_vec();
        if in_use.is_empty() {
            in_use.push(newest);
        }

        let accounts = in_use.into_iter().map(|account| account.describe(ledgers));
        Self {
            accounts: accounts.collect(),
        }
    }

    /// The last day that the statements of all accounts cover. A bill that fell due later may have
    /// been paid from one of them.
    #[must_use]
    pub fn end(&self) -> Option<Date> {
        self.accounts.first().map(|account| account.end)
    }
}

/// The rows of one account, while its files are put together. It has at least one.
struct Account<'m> {
    ledgers: Vec<usize>,
    rows: Vec<&'m Movement>,
    payees: HashSet<&'m str>,
    /// The [`name_pattern`] of each of its files.
    patterns: BTreeSet<String>,
    /// The account as a file names it. It is empty if none does.
    number: String,
}

impl<'m> Account<'m> {
    fn new(index: usize, rows: Vec<&'m Movement>, ledger: &Ledger) -> Self {
        let payees = rows.iter().filter_map(|row| row.payment.payee.as_ref());
        let files = ledger.sources.iter().filter_map(|it| file_of_source(it));
        Self {
            ledgers: vec![index],
            payees: payees.map(|payee| payee.key.as_str()).collect(),
            patterns: files.map(name_pattern).collect(),
            number: ledger.names[0].clone(),
            rows,
        }
    }

    fn append(&mut self, later: Self) {
        self.ledgers.extend(later.ledgers);
        self.payees.extend(later.payees);
        self.patterns.extend(later.patterns);
        if self.number.is_empty() {
            self.number = later.number;
        }
        self.rows.extend(later.rows);
        self.rows.sort_by_key(|row| row.payment.day);
    }

    fn begin(&self) -> Date {
        self.rows[0].payment.day
    }

    fn end(&self) -> Date {
        self.rows[self.rows.len() - 1].payment.day
    }

    /// How strongly `later` looks like the next statement of this account: the payees that they
    /// share, and whether their files have similar names. `None` if it is not.
    fn likeness_to(&self, later: &Self) -> Option<(usize, bool)> {
        let overlap_days = days_between(later.begin(), self.end());
        let is_other = are_same_account(&self.number, &later.number) == Some(false);
        if is_other || overlap_days > OVERLAP_DAYS {
            return None;
        }

        let shared_payees = self.payees.intersection(&later.payees).count();
        let has_similar_name = !self.patterns.is_disjoint(&later.patterns);
        (shared_payees > 0 || has_similar_name).then_some((shared_payees, has_similar_name))
    }

    /// Its rows of the last [`IN_USE_DAYS`], newest first.
    fn recent_rows(&self) -> impl Iterator<Item = &&'m Movement> {
        let newest_first = self.rows.iter().rev();
        newest_first.take_while(|row| days_between(row.payment.day, self.end()) <= IN_USE_DAYS)
    }

    fn pays_bills(&self) -> bool {
        let payments = self
            .recent_rows()
            .filter(|row| row.role == Role::Spent && !row.is_credit);
        payments.count() >= PAYMENTS_MIN
    }

    fn describe(&self, ledgers: &[Ledger]) -> CoveredAccount {
        let ledgers = || self.ledgers.iter().map(|index| &ledgers[*index]);
        let numbered = ledgers().find(|ledger| !ledger.account.is_empty());
        let sources = ledgers().flat_map(|ledger| &ledger.sources);
        let gaps = self
            .recent_rows()
            .tuple_windows()
            .map(|(later, earlier)| days_between(earlier.payment.day, later.payment.day));

        CoveredAccount {
            number: numbered.map_or_else(String::new, |ledger| ledger.names[0].clone()),
            files: sources
                .filter_map(|source| file_of_source(source))
                .map(str::to_owned)
                .collect(),
            end: self.end(),
            longest_gap_days: gaps.max().unwrap_or_default(),
        }
    }
}

/// Groups the rows of the person's statements by their account. What a company lists, and a payment
/// that the person typed, is no statement.
fn group_into_accounts<'m>(movements: &'m [Movement], ledgers: &[Ledger]) -> Vec<Account<'m>> {
    let own_rows = movements.iter().filter(|row| row.company.is_none());
    let files = own_rows
        .into_group_map_by(|row| row.ledger)
        .into_iter()
        .filter(|(index, _)| ledgers[*index].is_imported())
        .map(|(index, rows)| Account::new(index, rows, &ledgers[index]))
        .sorted_by_key(|file| (file.begin(), file.ledgers[0]));

    let mut accounts = Vec::<Account<'m>>::new();
    for file in files {
        let candidates = accounts.iter_mut().rev().take(COMPARED_MAX);
        let continued = candidates
            .filter_map(|account| Some((account.likeness_to(&file)?, account)))
            .max_by_key(|(likeness, _)| *likeness);
        match continued {
            Some((_, account)) => account.append(file),
            None => accounts.push(file),
        }
    }
    accounts
}

/// The letters of a file's name in lower case, without its folder. They are the same for
/// `Export 2031-01.csv` and `Downloads/export_2031-02 (1).csv`.
#[must_use]
pub fn name_pattern(file: &str) -> String {
    let name = file.rsplit('/').next().unwrap_or_default();
    let letters = name.chars().filter(|letter| letter.is_alphabetic());
    letters.flat_map(char::to_lowercase).collect()
}
