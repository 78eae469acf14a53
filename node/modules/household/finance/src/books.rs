//! Builds the [`Books`] from the person's records.

#[cfg(test)]
mod tests;

use std::{
    collections::BTreeSet,
    sync::{Arc, OnceLock},
};

use allod_protocol::{sharing::gift::SOURCE_PREFIX, step::command::ImportItem, wire::offer::Price};
use allod_text::{
    row::{self, Row},
    time_text::add_days,
};
use jiff::{civil::Date, tz::TimeZone};
use rust_decimal::Decimal;

use crate::{
    categories::{CARD, FUTURE, OWN_TRANSFER, REPAID},
    contracts::{self, Contract, DebitChange},
    corrections::{self, Correction, Corrections},
    coverage::Coverage,
    derived,
    movement::{Movement, Movements, Role},
    offer::HourRange,
    owner::Owner,
    pairing::duplicates::visit_originals,
    payee::{boilerplate::Boilerplates, means::MeansByPayee},
    payment::Payment,
    readings::{self, MeterReading, Usage},
    refunds,
    sums::{INCOME, Sums},
    tariff::{self, Cost, PricingError, ReadingYear},
    transfers, variants,
};

/// The record kinds from which [`Books`] are made.
pub const BOOK_KINDS: [&str; 8] = [
    "preference",
    "transaction",
    "consumption",
    "steps",
    "contact",
    "account",
    "request",
    "company",
];
/// The fields of the record `contact/me` that [`Books`] read.
pub const OWNER_FIELDS: [&str; 6] = [
    "name",
    "given_name",
    "additional_names",
    "family_name",
    "iban",
    "country",
];
/// A company and a bank may date the same payment this many days apart.
const BOOKING_DELAY_MAX_DAYS: i64 = 10;
/// The most bank rows of the same amount that a company's row is compared with.
const COMPARED_MAX: usize = 256;

/// The person's spending and consumption. Books are a snapshot of the records: they are never
/// updated, only built again.
#[derive(Default)]
pub struct Books {
    /// The payments, oldest first.
    pub payments: Vec<Payment>,
    /// The refunds, oldest first, each with the payee and the category of its purchase.
    pub refunds: Vec<Payment>,
    /// Credits of the person's own statements that are neither refunds nor transfers between their
    /// accounts.
    pub income: Vec<Payment>,
    /// Debits that are not spending. The category gives the reason: `own`, `repaid` or
    /// [`FUTURE`].
    pub excluded: Vec<Payment>,
    pub contracts: Vec<Contract>,
    /// The direct debits that have lately started or stopped.
    pub debit_changes: Vec<DebitChange>,
    /// How far the statements go.
    pub coverage: Coverage,
    pub usage: Vec<Usage>,
    /// The number of records that are in no sum because they exceeded a limit.
    pub skipped: u64,
    /// Who was paid and how. It comes from the person's own statements only, since what a company
    /// lists proves nothing.
    pub means_by_payee: MeansByPayee,
    /// The off-peak hours of the person's meter, or none if `preference/energy/off_peak` is missing
    /// or unreadable.
    pub off_peak: Vec<HourRange>,
    pub corrections: Corrections,
    pub(crate) sums: Sums,
    year: OnceLock<ReadingYear>,
    pub(crate) derived_cache: derived::DerivedCache,
}

impl Books {
    /// Builds the books. `visit_records` calls its second argument for each record of a kind.
    /// `owner_name` is used to recognise the person in bank labels, and nothing dated after `today`
    /// is added to spending or consumption.
    pub fn build(
        owner_name: &str,
        today: Date,
        visit_records: impl Fn(&str, &mut dyn FnMut(&Row)),
    ) -> Self {
        let zone = TimeZone::system();
        let mut owner = read_owner(owner_name, &visit_records);
        let movements = read_movements(&mut owner, &zone, &visit_records);

        let mut meters = readings::Meters::until(today);
        visit_records("consumption", &mut |row| meters.add_consumption(row, &zone));
        visit_records("steps", &mut |row| meters.add_steps(row, &zone));

        let mut books = Self {
            skipped: movements.skipped + meters.skipped,
            usage: meters.into_usage(&zone),
            ..Self::default()
        };
        visit_records("preference", &mut |row| {
            if row.id == "energy" {
                books.off_peak =
                    HourRange::parse_all(row.short_text("off_peak")).unwrap_or_default();
            }
        });

        let mut corrections = Vec::new();
        visit_records("company", &mut |row| {
            corrections.extend(Correction::from_row(row))
        });
        books.corrections = Corrections::replay(corrections);

        books.add_movements(movements, today, owner.currency);
        let found = contracts::find(&books.payments, |key| books.corrections.is_contract(key));
        books.debit_changes = contracts::changes::find(&books.payments, &found.ended, today);
        books.contracts = found.running;
        books
            .corrections
            .drop_denied_contracts(&mut books.contracts);
        books.sums = Sums::from_books(&books);
        books
    }

    /// Builds the books of the payments in a file that is not imported.
    #[must_use]
    pub fn preview(owner_name: &str, records: &[ImportItem]) -> Self {
        let visit_records = |kind: &str, visit: &mut dyn FnMut(&Row)| {
            for item in records {
                if kind == "transaction" && item.record.kind.as_str() == kind {
                    visit(&Row::from(item));
                }
            }
        };
        Self::build(owner_name, jiff::ZonedDateTime::now().date(), visit_records)
    }

    /// Classifies the movements, and sorts them into payments, refunds, income and exclusions.
    /// One whose file names no currency gets `home_currency`, which may be empty.
    fn add_movements(&mut self, movements: Movements, today: Date, home_currency: &str) {
        let Movements {
            all: mut movements,
            ledgers,
            ..
        } = movements;
        variants::unify(&mut movements, &self.corrections);
        self.corrections.apply(&mut movements);

        // A plain stable sort would copy half of the movements, which are large.
        movements.sort_by_cached_key(|movement| (movement.payment.day, movement.is_credit));
        let past_count = movements.partition_point(|movement| movement.payment.day <= today);
        let mut future = movements.split_off(past_count);

        drop_duplicates_of_bank_rows(&mut movements);
        corrections::assign_corrected_roles(&mut movements);
        transfers::mark_transfers(&mut movements, &ledgers);
        // Matching the two ends of a transfer is a guess too, so the corrections override it.
        corrections::assign_corrected_roles(&mut movements);
        refunds::mark_refunds(&mut movements, &ledgers);
        self.coverage = Coverage::assign(&mut movements, &ledgers);

        // This comes last, since a movement without a currency may match one in any.
        let home_currency = Arc::<str>::from(home_currency);
        for movement in movements.iter_mut().chain(&mut future) {
            if movement.payment.currency.is_empty() {
                movement.payment.currency = Arc::clone(&home_currency);
            }
        }

        // Collecting reuses the memory of the movements.
        let spending = movements
            .into_iter()
            .filter_map(|movement| self.file_unless_spending(movement));
        self.payments = spending.collect();
        self.payments.shrink_to_fit();

        for movement in future {
            if !movement.is_credit {
                self.exclude(movement.payment, FUTURE);
            }
        }
    }

    /// Returns the movement's payment if it is spending. Otherwise adds the payment to `refunds`,
    /// `income` or `excluded`, or drops it if it belongs in none. It also records how the payee was
    /// paid.
    fn file_unless_spending(&mut self, movement: Movement) -> Option<Payment> {
        let Movement {
            payment,
            role,
            is_credit,
            label,
            ..
        } = movement;
        if let (Some(payee), Some(means)) = (&payment.payee, payment.means)
            && !payment.is_from_company
            && matches!(role, Role::Spent | Role::Income | Role::Repayment)
        {
            self.means_by_payee.add(payee, means, payment.day);
        }

        match role {
            Role::Refund => self.refunds.push(payment),
            Role::Income if is_credit && !payment.is_from_company => {
                // The category of a payee does not say whether its credit is income.
                self.income.push(Payment {
                    is_guessed: payment.category != INCOME,
                    ..payment
                });
            }
            Role::Income => {}
            _ if is_credit => {}
            Role::Spent => return Some(payment),
            Role::Own => self.exclude(payment, OWN_TRANSFER),
            Role::Repaid => self.exclude(payment, REPAID),
            Role::Repayment => {
                // The card's own payments were not imported, so the repayment is counted in their
                // place. Its payee is kept only if that is the card's issuer.
                let payee = if label.is_issuer { payment.payee } else { None };
                return Some(Payment {
                    category: CARD,
                    payee,
                    ..payment
                });
            }
        }
        None
    }

    /// Lists a debit as not being spending. `reason` replaces its category.
    fn exclude(&mut self, payment: Payment, reason: &'static str) {
        self.excluded.push(Payment {
            category: reason,
            ..payment
        });
    }

    /// The electricity that the person drew, oldest first, with each reading counted once.
    #[must_use]
    pub fn electricity(&self) -> &[MeterReading] {
        self.usage
            .iter()
            .find(|usage| !usage.readings.is_empty())
            .map_or(&[], |usage| &usage.readings)
    }

    /// The newest year of [`Self::electricity`]. It is prepared at the first call.
    pub fn newest_year(&self) -> &ReadingYear {
        self.year
            .get_or_init(|| ReadingYear::from_readings(self.electricity(), &TimeZone::system()))
    }

    /// What a price would cost the person in its first year.
    ///
    /// # Errors
    /// As [`tariff::compute_cost`].
    pub fn cost(&self, price: &Price) -> Result<Cost, PricingError> {
        tariff::compute_cost(price, self.newest_year(), &self.off_peak)
    }

    /// Returns the payments and then the refunds, each with what it adds to spending, which is
    /// negative for a refund.
    pub fn spending(&self) -> impl Iterator<Item = (&Payment, Decimal)> {
        let refunds = self.refunds.iter().map(|refund| (refund, -refund.amount));
        self.payments
            .iter()
            .map(|payment| (payment, payment.amount))
            .chain(refunds)
    }
}

/// Reads the names and accounts that the person entered. No company can influence them.
fn read_owner(name: &str, visit_records: &impl Fn(&str, &mut dyn FnMut(&Row))) -> Owner {
    let mut owner = Owner::default();
    owner.add_name(row::truncate_label(name));

    visit_records("contact", &mut |row| {
        if row.id == "me" {
            add_own_contact(&mut owner, row);
        }
    });
    visit_records("account", &mut |row| {
        // People also store the accounts of others, which they pay into.
        if is_held_by(&owner, row) && !row.is_given() {
            owner.add_account(row.text("iban"));
        }
    });
    owner
}

/// Adds the names, the IBAN and the country of the record `contact/me` to `owner`.
fn add_own_contact(owner: &mut Owner, contact: &Row) {
    let [name, given, additional, family, iban, country] =
        OWNER_FIELDS.map(|field| contact.text(field));
    owner.add_name(name);
    if !given.is_empty() && !family.is_empty() {
        owner.add_name(&format!("{given} {additional} {family}"));
    }

    owner.add_account(iban);
    owner.set_country(row::truncate_label(country));
}

/// Whether an `account` record names the owner as its holder, or names no holder.
fn is_held_by(owner: &Owner, account: &Row) -> bool {
    let holder = allod_text::names::key(account.text("holder"));
    let words: Vec<&str> = holder.split_whitespace().collect();
    words.is_empty() || (0..words.len()).any(|start| owner.match_name(&words[start..]).is_some())
}

/// Reads the `transaction` records, and adds the accounts of the person's statements to `owner`.
fn read_movements(
    owner: &mut Owner,
    zone: &TimeZone,
    visit_records: &impl Fn(&str, &mut dyn FnMut(&Row)),
) -> Movements {
    let mut asked_companies = BTreeSet::new();
    visit_records("request", &mut |row| {
        asked_companies.insert(row.text("who").to_owned());
    });

    let mut read = |boilerplates: Boilerplates| {
        let mut movements = Movements::new(boilerplates);
        visit_originals(visit_records, &mut |row| {
            // A company lists payments in a gift, or in its answer to a rights request.
            let company = if row.is_given() {
                Some(row.source.strip_prefix(SOURCE_PREFIX).unwrap_or_default())
            } else {
                row::import_folder(&row.source).filter(|company| asked_companies.contains(*company))
            };
            movements.add(row, company, owner, zone);
        });
        movements
    };

    // Only all labels together show which words are the bank's. Few statements need the second pass.
    let mut movements = read(Boilerplates::default());
    let boilerplates = movements.take_boilerplates();
    if !boilerplates.is_empty() {
        drop(movements);
        movements = read(boilerplates);
    }

    movements.finish(owner);
    movements
}

/// A bank's movement as `(is_credit, amount, day, index)`, so that those of one amount are
/// neighbours in a set.
type BankKey = (bool, Decimal, Date, usize);

/// Drops each movement that a company listed if a bank statement shows the same payment, so that it
/// is counted once. Each bank row matches at most one. The movements are sorted by day.
fn drop_duplicates_of_bank_rows(movements: &mut Vec<Movement>) {
    if movements.iter().all(|movement| movement.company.is_none()) {
        return;
    }

    let mut unmatched = BTreeSet::new();
    for (index, movement) in movements.iter().enumerate() {
        if movement.company.is_none() {
            let payment = &movement.payment;
            unmatched.insert((movement.is_credit, payment.amount, payment.day, index));
        }
    }

    let mut is_duplicate = Vec::with_capacity(movements.len());
    for movement in movements.iter() {
        let bank_row = find_bank_row(movement, movements, &unmatched);
        if let Some(key) = &bank_row {
            unmatched.remove(key);
        }
        is_duplicate.push(bank_row.is_some());
    }

    let mut is_duplicate = is_duplicate.into_iter();
    movements.retain(|_| is_duplicate.next() == Some(false));
}

/// Finds the bank's movement that shows the same payment as one that a company listed.
fn find_bank_row(
    listed: &Movement,
    movements: &[Movement],
    unmatched: &BTreeSet<BankKey>,
) -> Option<BankKey> {
    let company = listed.company.as_ref()?;
    let Payment { amount, day, .. } = listed.payment;
    let earliest = (
        listed.is_credit,
        amount,
        add_days(day, -BOOKING_DELAY_MAX_DAYS),
        0,
    );
    let latest = (
        listed.is_credit,
        amount,
        add_days(day, BOOKING_DELAY_MAX_DAYS),
        usize::MAX,
    );

    let mut candidates = unmatched
        .range(earliest..=latest)
        .take(COMPARED_MAX)
        .copied();
    candidates.find(|(.., index)| {
        let bank = &movements[*index];
        bank.has_currency_of(listed)
            && (bank.payment.payee == listed.payment.payee || bank.is_from(company))
    })
}
