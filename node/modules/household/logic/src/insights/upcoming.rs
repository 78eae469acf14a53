//! Lists what will leave the person's account in the next days.
//!
//! Bills come first, since they state their day and their amount. A contract adds the payments for
//! which there is no bill. The list begins today, so a payment that was expected since the
//! statements end is neither listed nor missed, and its contract goes on with the next one.

use std::{collections::HashMap, ops::RangeInclusive};

use allod_api::{
    BillState, ContractJson, DocumentJson, PAYMENT_PREFIX, Text, UPCOMING_DAYS, UpcomingJson,
    UpcomingKind, UpcomingPaymentJson, invoice::format_with_cents,
};
use allod_finance::{Books, contracts::is_within_percent};
use allod_handlers::server::{Api, Reply};
use allod_text::{
    rhythm::Rhythm,
    time_text::{add_days, days_between},
};
use jiff::civil::Date;
use rust_decimal::Decimal;

use super::contracts::load_overview;
use crate::{
    bills::{listing::load_listing, owed::sum_by_currency},
    collected_statements::believed_books,
    today,
};

/// A payment of a contract and one of a bill may be the same if they lie this close.
const SAME_WITHIN_DAYS: i64 = 12;
/// The instalments of a new year's bill may differ from those of the last by this much.
const RENEWAL_PERCENT: i64 = 25;

/// Lists the payments from today on.
pub async fn load(api: &Api) -> Reply<UpcomingJson> {
    let today = today(api).date();
    let listing = load_listing(api).await?;
    let bills = Vec::from_iter(listing.documents.iter().map(|listed| &listed.json));
    let contracts = load_overview(api).await?.contracts;
    let books = believed_books(api).await?;
    Ok(list(&bills, &contracts, &books, today))
}

fn list(
    bills: &[&DocumentJson],
    contracts: &[ContractJson],
    books: &Books,
    today: Date,
) -> UpcomingJson {
    let days = today..=add_days(today, UPCOMING_DAYS);
    let mut billed: Vec<Expected<'_>> = bills.iter().copied().flat_map(expect_bill).collect();
    let bill_by_payment: HashMap<&str, &DocumentJson> = bills
        .iter()
        .flat_map(|bill| {
            bill.payments
                .iter()
                .map(move |it| (it.record.as_str(), *bill))
        })
        .collect();

    let mut expected = Vec::new();
    for contract in contracts {
        let last_payment = format!("{PAYMENT_PREFIX}{}", contract.record);
        let last_bill = bill_by_payment.get(last_payment.as_str()).copied();
        for payment in expect_contract(contract, books, &days) {
            let is_billed = last_bill.is_some_and(|bill| is_in_year_of_plan(payment.day, bill))
                || billed
                    .iter()
                    .any(|it| it.stands_for(&payment, contract, last_bill));
            if !is_billed {
                expected.push(payment);
            }
        }
    }

    billed.retain(|payment| days.contains(&payment.day));
    expected.extend(billed);
    expected.sort_by_key(|payment| (payment.day, payment.name));
    UpcomingJson {
        until: days.end().to_string(),
        total: sum_by_currency(expected.iter().map(|it| (it.currency, it.amount))),
        payments: expected.iter().map(Expected::describe).collect(),
    }
}

/// A payment that no statement shows yet.
struct Expected<'e> {
    day: Date,
    name: &'e str,
    amount: Decimal,
    currency: &'e str,
    bill: Option<&'e DocumentJson>,
}

impl Expected<'_> {
    /// Whether this payment of a bill is the `other` one that a contract suggests. `last_bill` is
    /// the bill that the contract's last payment settled.
    fn stands_for(
        &self,
        other: &Self,
        contract: &ContractJson,
        last_bill: Option<&DocumentJson>,
    ) -> bool {
        let Some(bill) = self.bill else {
            return false;
        };
        let is_of_same_company = bill.company_id.as_ref() == Some(&contract.company_id);
        let follows_last_bill = bill.direct_debit
            && last_bill
                .is_some_and(|last| last.sender_id.is_some() && last.sender_id == bill.sender_id);
        let is_renewed_instalment = bill.direct_debit
            && !bill.instalments.is_empty()
            && is_within_percent(self.amount, other.amount, RENEWAL_PERCENT);
        let is_its_bill = contract.bill.as_deref() == Some(bill.id())
            || follows_last_bill
            || is_of_same_company && (self.amount == other.amount || is_renewed_instalment);
        is_its_bill && days_between(self.day, other.day).abs() <= SAME_WITHIN_DAYS
    }

    fn describe(&self) -> UpcomingPaymentJson {
        UpcomingPaymentJson {
            date: self.day.to_string(),
            name: self.name.to_owned(),
            amount: format_with_cents(self.amount),
            currency: self.currency.to_owned(),
            kind: match self.bill {
                Some(bill) if bill.direct_debit => UpcomingKind::Automatic,
                Some(_) => UpcomingKind::ByHand,
                None => UpcomingKind::Contract,
            },
            bill: self.bill.map(|bill| bill.id().to_owned()),
        }
    }
}

/// The open payments of a bill that have a day: its instalments, or else all that is left.
fn expect_bill(bill: &DocumentJson) -> Vec<Expected<'_>> {
    if bill.state != BillState::Due || bill.in_doubt {
        return Vec::new();
    }

    let expect = |day: &Option<String>, amount: &str| {
        Some(Expected {
            day: day.as_ref()?.parse().ok()?,
            name: bill.name(),
            amount: amount.parse().ok()?,
            currency: bill.currency.as_text(),
            bill: Some(bill),
        })
    };
    if bill.instalments.is_empty() {
        return Vec::from_iter(bill.left.as_ref().and_then(|left| expect(&bill.due, left)));
    }
    let open = bill.instalments.iter().filter(|it| it.state.is_open());
    open.filter_map(|it| expect(&it.due, &it.left)).collect()
}

/// Whether a bill's instalments are all that is paid on this day. After ten monthly ones, nothing
/// is paid until the year is over.
fn is_in_year_of_plan(day: Date, bill: &DocumentJson) -> bool {
    let first = bill.instalments.first().and_then(|it| it.due.as_ref());
    let Some(first) = first.and_then(|first| first.parse().ok()) else {
        return false;
    };
    days_between(day, Rhythm::Months(12).add_intervals(first, 1)) > SAME_WITHIN_DAYS
}

/// The payments that a running contract suggests on these days.
fn expect_contract<'c>(
    contract: &'c ContractJson,
    books: &Books,
    days: &RangeInclusive<Date>,
) -> Vec<Expected<'c>> {
    let Ok(next_day) = contract.to.parse::<Date>() else {
        return Vec::new();
    };
    let rhythm = match (contract.months, contract.weeks) {
        (0, 0) => return Vec::new(),
        (0, weeks) => Rhythm::Weeks(weeks),
        (months, _) => Rhythm::Months(months),
    };

    let passed = rhythm.intervals_between(next_day, *days.start());
    ((passed - 1).max(0)..)
        .map(|count| rhythm.add_intervals(next_day, count))
        .take_while(|day| day <= days.end())
        .filter(|day| days.contains(day) && is_running_on(contract, *day))
        .filter(|day| *day == next_day || !is_month_off(contract, books, *day))
        .filter_map(|day| {
            Some(Expected {
                day,
                name: &contract.group,
                amount: price_on(contract, day)?,
                currency: &contract.unit,
                bill: None,
            })
        })
        .collect()
}

/// Whether neither a switch nor a cancellation has ended a contract by this day.
fn is_running_on(contract: &ContractJson, day: Date) -> bool {
    let is_cancelled = contract.cancelled.as_ref().is_some_and(|cancelled| {
        let last_day = cancelled.last_day.as_ref().unwrap_or(&cancelled.sent);
        last_day.parse().is_ok_and(|last_day: Date| last_day < day)
    });
    !contract.switched && !is_cancelled
}

/// Whether a monthly contract leaves out some months, and was never paid in that of `day`.
fn is_month_off(contract: &ContractJson, books: &Books, day: Date) -> bool {
    if contract.months != 1 || contract.per_year >= 12 {
        return false;
    }

    let is_its_last = |position: &usize| *books.payments[*position].record == contract.record;
    let mut detected = books.contracts.iter().map(|detected| &detected.payments);
    let positions = detected.find(|positions| positions.last().is_some_and(is_its_last));
    positions.is_some_and(|positions| {
        let mut months = positions.iter().map(|it| books.payments[*it].day.month());
        months.all(|month| month != day.month())
    })
}

/// The price of a contract on a day, unless it is unknown.
fn price_on(contract: &ContractJson, day: Date) -> Option<Decimal> {
    let announced = contract.announced.as_ref();
    let announced = announced.filter(|it| it.from.parse().is_ok_and(|from: Date| from <= day));
    let price = announced.map_or(&contract.value, |announced| &announced.value);
    price.parse().ok().filter(|price| *price > Decimal::ZERO)
}
