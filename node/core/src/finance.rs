//! Prepares payments and meter readings for sums and charts.
//!
//! They are read from the search index, and are cached and dropped with it. Spending is the money
//! that went out, less refunds. Money that stays with its owner is not spending (see `transfers`).
//! All of this is guessed from labels, so what is left out is kept with its reason and can be
//! shown.

pub mod contracts;
pub mod corrections;
mod derived;
mod label;
mod labels;
mod movement;
mod owner;
pub mod readings;
mod refunds;
pub mod row;
pub mod sums;
pub mod tariff;
#[cfg(test)]
mod tests;
mod transfers;

use std::{
    collections::BTreeSet,
    sync::{Arc, OnceLock},
};

use allod_formats::{
    offer::HourRange,
    payee::{
        self, Payee, category,
        means::{Dealings, Means},
    },
};
use allod_protocol::{sharing::gift::SOURCE_PREFIX, step::command::ImportItem, wire::offer::Price};
use jiff::{civil::Date, tz::TimeZone};
use rust_decimal::Decimal;

use self::{
    contracts::Contract,
    corrections::{Correction, Corrections},
    movement::{Movement, Movements, Role},
    owner::Owner,
    readings::{Reading, Usage},
    row::Row,
    sums::{INCOME, Sums},
    tariff::{Cost, Unpriced, Year},
};

/// The record kinds from which [`Books`] are made.
pub const KINDS: [&str; 8] = [
    "preference",
    "transaction",
    "consumption",
    "steps",
    "contact",
    "account",
    "request",
    "company",
];
/// Larger amounts are left out, so that no sum can overflow.
const AMOUNT_MAX: i64 = 1_000_000_000_000_000;
/// The category of a card repayment when the card's own payments were not imported.
pub const CARD: &str = category::CARD;
/// The category of a payment that is left out because it went to the person's own account.
pub(crate) const OWN: &str = "own";
/// The category of a card repayment that is left out because the card's own payments are counted,
/// or predate the statements.
pub(crate) const REPAID: &str = "repaid";
/// The category of a payment that is left out because it is dated in the future.
pub const FUTURE: &str = "future";
/// A company and a bank may date the same payment this many days apart.
const BOOKED_WITHIN: i64 = 10;
const DAY_SECONDS: i64 = 86_400;

// The rules for contracts and refunds single out these categories.
const GROCERIES: &str = "groceries";
const INSURANCE: &str = "insurance";
const SERVICES: &str = "services";
const SHOPPING: &str = "shopping";

/// A payment or a refund.
pub struct Payment {
    /// The id of its `transaction` record, without the kind.
    pub record: Box<str>,
    pub day: Date,
    /// Always positive.
    pub amount: Decimal,
    /// Empty if the file names no currency.
    pub currency: Arc<str>,
    pub payee: Option<Arc<Payee>>,
    pub category: &'static str,
    /// Whether the category is Allod's guess, and not the person's word.
    pub is_guessed: bool,
    /// Whether a company listed it, in a gift or an answer. Such a payment says nothing about where
    /// the person's statements end.
    pub is_foreign: bool,
    /// How it was paid. A credit has none, unless it is a salary.
    pub means: Option<Means>,
}

impl Payment {
    /// The path of its record.
    pub fn path(&self) -> String {
        format!("transaction/{}", self.record)
    }

    /// The payee's name, which is empty if there is no payee.
    pub fn payee_name(&self) -> &str {
        self.payee.as_ref().map_or("", |payee| &payee.name)
    }
}

/// The person's spending and consumption.
#[derive(Default)]
pub struct Books {
    /// The payments, oldest first.
    pub payments: Vec<Payment>,
    /// The refunds, oldest first, each with the payee and the category of its purchase.
    pub refunds: Vec<Payment>,
    /// Credits of the person's own statements that are neither refunds nor transfers between their
    /// accounts.
    pub income: Vec<Payment>,
    /// Debits that are not spending. The category gives the reason: [`OWN`], [`REPAID`] or
    /// [`FUTURE`].
    pub left_out: Vec<Payment>,
    pub contracts: Vec<Contract>,
    pub usage: Vec<Usage>,
    /// The number of records that are in no sum because they exceeded a limit.
    pub skipped: u64,
    /// Who was paid and how. It comes from the person's own statements only, since what a company
    /// lists proves nothing.
    pub dealings: Dealings,
    /// The off-peak hours of the person's meter, or none if `preference/energy/off_peak` is missing
    /// or unreadable.
    pub off_peak: Vec<HourRange>,
    pub corrections: Corrections,
    sums: Sums,
    year: OnceLock<Year>,
    derived: derived::Derived,
}

impl Books {
    /// Builds the books. `name` is the owner's name, and `each` visits the records of a kind.
    pub(crate) fn read(name: &str, today: Date, each: impl Fn(&str, &mut dyn FnMut(&Row))) -> Self {
        let zone = TimeZone::system();
        let mut owner = read_owner(name, &each);
        let mut asked = BTreeSet::new();
        let mut movements = Movements::default();
        each("request", &mut |row| {
            asked.insert(row.text("who").to_owned());
        });
        each("transaction", &mut |row| {
            let answering = row::folder(&row.source).filter(|company| asked.contains(*company));
            let giver = row
                .is_given()
                .then(|| row.source.strip_prefix(SOURCE_PREFIX).unwrap_or_default());
            movements.add(row, giver.or(answering), &mut owner, &zone);
        });
        movements.finish(&owner);
        let mut meters = readings::Meters::until(today);
        each("consumption", &mut |row| meters.add(row, &zone));
        each("steps", &mut |row| meters.add_steps(row, &zone));
        let skipped = movements.skipped + meters.skipped;
        let mut books = Self {
            skipped,
            usage: meters.usage(&zone),
            ..Self::default()
        };
        each("preference", &mut |row| {
            if row.id == "energy" {
                books.off_peak = HourRange::parse_all(row.label("off_peak")).unwrap_or_default();
            }
        });
        let mut corrections = Vec::new();
        each("company", &mut |row| {
            corrections.extend(Correction::read(row))
        });
        books.corrections = Corrections::of(corrections);
        books.enter(movements, today);
        books.contracts =
            contracts::find(&books.payments, |key| books.corrections.is_contract(key));
        books.corrections.drop_denied(&mut books.contracts);
        books.sums = Sums::of(&books);
        books
    }

    /// Builds the books of the payments in a file that is not imported. `name` is the owner's name.
    #[must_use]
    pub fn preview(name: &str, records: &[ImportItem]) -> Self {
        let each = |kind: &str, visit: &mut dyn FnMut(&Row)| {
            let wanted = records
                .iter()
                .filter(|item| kind == "transaction" && item.record.kind.as_str() == kind);
            wanted.for_each(|item| visit(&Row::from(item)));
        };
        Self::read(name, jiff::ZonedDateTime::now().date(), each)
    }

    fn enter(
        &mut self,
        Movements {
            mut all, ledgers, ..
        }: Movements,
        today: Date,
    ) {
        self.corrections.apply(&mut all);
        // A plain stable sort would copy half of the movements, which are large.
        all.sort_by_cached_key(|one| (one.payment.day, one.is_credit));
        let future = all.split_off(all.partition_point(|one| one.payment.day <= today));
        drop_booked(&mut all);
        corrections::settle_roles(&mut all);
        transfers::settle(&mut all, &ledgers);

        // Matching the two ends of a transfer is a guess too.
        corrections::settle_roles(&mut all);
        refunds::settle(&mut all, &ledgers);
        let spent = all.into_iter().filter_map(
            |Movement {
                 payment,
                 role,
                 is_credit,
                 label,
                 ..
             }| {
                if let (Some(payee), Some(means)) = (&payment.payee, payment.means)
                    && !payment.is_foreign
                    && matches!(role, Role::Spent | Role::Income | Role::Repayment)
                {
                    self.dealings.add(payee, means, payment.day);
                }

                match (role, is_credit) {
                    (Role::Refund, _) => self.refunds.push(payment),
                    (Role::Income, true) if !payment.is_foreign => {
                        // The category of a payee does not say whether its credit is income.
                        self.income.push(Payment {
                            is_guessed: payment.category != INCOME,
                            ..payment
                        });
                    }
                    (Role::Income, _) | (_, true) => {}
                    (Role::Spent, _) => return Some(payment),
                    (Role::Own, _) => self.left_out.push(Payment {
                        category: OWN,
                        ..payment
                    }),
                    (Role::Repaid, _) => self.left_out.push(Payment {
                        category: REPAID,
                        ..payment
                    }),
                    (Role::Repayment, _) => {
                        let payee = if label.is_issuer { payment.payee } else { None };
                        return Some(Payment {
                            category: CARD,
                            payee,
                            ..payment
                        });
                    }
                }
                None
            },
        );

        // Collecting reuses the memory of the movements.
        self.payments = spent.collect();
        self.payments.shrink_to_fit();
        let future = future.into_iter().filter(|one| !one.is_credit);
        self.left_out.extend(future.map(|one| Payment {
            category: FUTURE,
            ..one.payment
        }));
    }

    /// The electricity that the person drew, oldest first, with each reading counted once.
    #[must_use]
    pub fn electricity(&self) -> &[Reading] {
        self.usage
            .iter()
            .find(|usage| !usage.readings.is_empty())
            .map_or(&[], |usage| &usage.readings)
    }

    /// The newest year of [`Self::electricity`]. It is prepared at the first call.
    pub fn year(&self) -> &Year {
        self.year
            .get_or_init(|| Year::of(self.electricity(), &TimeZone::system()))
    }

    /// What a price would cost the person in its first year.
    pub fn cost(&self, price: &Price) -> Result<Cost, Unpriced> {
        tariff::cost(price, self.year(), &self.off_peak)
    }

    /// Returns the payments and then the refunds, each with what it adds to spending, which is
    /// negative for a refund.
    pub fn spending(&self) -> impl Iterator<Item = (&Payment, Decimal)> {
        let refunds = self.refunds.iter().map(|refund| (refund, -refund.amount));
        self.payments
            .iter()
            .map(|paid| (paid, paid.amount))
            .chain(refunds)
    }
}

/// Reads the names and accounts that the person entered. No company can influence them.
fn read_owner(name: &str, each: &impl Fn(&str, &mut dyn FnMut(&Row))) -> Owner {
    let mut owner = Owner::default();
    owner.add_name(row::label(name));
    each("contact", &mut |row| {
        if row.id == "me" {
            owner.add_name(row.text("name"));
            if !row.text("given_name").is_empty() && !row.text("family_name").is_empty() {
                owner.add_name(
                    &["given_name", "additional_names", "family_name"]
                        .map(|part| row.text(part))
                        .join(" "),
                );
            }
            owner.add_account(row.text("iban"));
            owner.set_country(row.label("country"));
        }
    });

    each("account", &mut |row| {
        // People also note the accounts that they pay into.
        let holder = payee::key(row.text("holder"));
        let holder: Vec<&str> = holder.split_whitespace().collect();
        let is_theirs = holder.is_empty()
            || (0..holder.len()).any(|at| owner.named_by(&holder[at..]).is_some());
        if is_theirs && !row.is_given() {
            owner.add_account(row.text("iban"));
        }
    });
    owner
}

/// Drops what a company lists if a bank's file shows it too. The movements are sorted by day.
fn drop_booked(all: &mut Vec<Movement>) {
    /// The most bank rows of the same amount that a company's row is compared with.
    const COMPARED_MAX: usize = 256;
    if all.iter().all(|one| one.company.is_none()) {
        return;
    }

    let at_bank = all
        .iter()
        .enumerate()
        .filter(|(_, one)| one.company.is_none());
    let mut booked: BTreeSet<_> = at_bank
        .map(|(at, one)| (one.is_credit, one.payment.amount, one.payment.day, at))
        .collect();
    let is_booked = |one: &Movement| {
        let Some(company) = &one.company else {
            return false;
        };

        let on = |days, at| {
            (
                one.is_credit,
                one.payment.amount,
                shifted(one.payment.day, days),
                at,
            )
        };

        let mut near = booked
            .range(on(-BOOKED_WITHIN, 0)..=on(BOOKED_WITHIN, usize::MAX))
            .take(COMPARED_MAX);
        let twin = near.find(|(.., at)| {
            let bank = &all[*at];
            bank.has_currency_of(one)
                && (bank.payment.payee == one.payment.payee || bank.is_from(company))
        });
        twin.copied().is_some_and(|twin| booked.remove(&twin))
    };
    let mut twins = all.iter().map(is_booked).collect::<Vec<bool>>().into_iter();
    all.retain(|_| twins.next() == Some(false));
}

fn amount(text: &str) -> Option<Decimal> {
    text.parse::<Decimal>()
        .ok()
        .filter(|amount| amount.abs() < AMOUNT_MAX.into())
        .map(|amount| amount.round_dp(8))
}

/// Parses a date, or a timestamp as its local date.
fn day(text: &str, zone: &TimeZone) -> Option<Date> {
    let day = text
        .parse::<jiff::Timestamp>()
        .map(|at| zone.to_datetime(at).date())
        .or_else(|_| text.parse());
    day.ok().filter(|day| (1900..2200).contains(&day.year()))
}

/// The days from one date to a later one.
#[must_use]
pub fn days_between(earlier: Date, later: Date) -> i64 {
    later.duration_since(earlier).as_hours() / 24
}

/// Returns the name of each group that a payment can be counted in. A name may be repeated.
pub fn groups() -> impl Iterator<Item = &'static str> {
    category::ALL.into_iter().chain([CARD, OWN, REPAID, FUTURE])
}

/// The day so many days later.
pub fn shifted(day: Date, days: i64) -> Date {
    day.saturating_add(jiff::Span::new().days(days))
}

/// When the first day begins and the last one ends, in seconds since 1970.
fn seconds_of(first: Date, last: Date, zone: &TimeZone) -> Option<(i64, i64)> {
    let midnight = |day: Date| {
        Some(
            day.to_zoned_datetime(zone.clone())
                .ok()?
                .timestamp()
                .as_second(),
        )
    };
    midnight(first).zip(midnight(last.tomorrow().ok()?))
}
