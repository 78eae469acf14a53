//! Routes that ask about the largest payees without a category, and take the answers.

use std::{cmp::Reverse, collections::HashMap};

use allod_api::{
    AnswerUnknownPayees, CorrectionJson, Items, LEAVE, ListUnknownPayees, UnknownPayeeJson,
    UnknownPayeesJson,
};
use allod_finance::{
    Books,
    corrections::Change,
    payee::{
        Payee,
        category::{OTHER, TRANSFERS},
    },
};
use allod_handlers::server::{Api, Reply};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::{Decimal, prelude::ToPrimitive};

use super::{
    corrections::{require_category, store_corrections},
    register::RegisterSources,
    stored_record::lock_register,
};
use crate::collected_statements::believed_books;

/// How many payees Allod asks about at a time.
const ASKED_MAX: usize = 10;

/// The payments to one payee in one currency that have no category.
struct UncategorizedPayee<'b> {
    payee: &'b Payee,
    currency: &'b str,
    /// How many payments there are, not counting refunds.
    payments: u64,
    /// Their sum, less refunds.
    amount: Decimal,
    last: Date,
}

/// Lists the uncategorised payees that got the most, with their share of all spending in the main
/// currency.
fn largest_uncategorized(books: &Books) -> UnknownPayeesJson {
    let Some((main_currency, total_spent)) = main_currency_and_total(books) else {
        return UnknownPayeesJson::default();
    };

    let mut payees = uncategorized_payees(books);
    payees.retain(|item| item.amount > Decimal::ZERO && !is_skipped(books, item.payee));
    payees.sort_by_key(|item| {
        (
            item.currency != main_currency,
            Reverse(item.amount),
            &item.payee.key,
        )
    });
    let largest = payees
        .into_iter()
        .unique_by(|item| &item.payee.name)
        .take(ASKED_MAX);

    let mut items = Vec::new();
    let mut sum = Decimal::ZERO;
    for item in largest {
        if item.currency == main_currency {
            sum += item.amount;
        }
        items.push(UnknownPayeeJson {
            payee: item.payee.name.clone(),
            payments: item.payments,
            amount: item.amount.to_string(),
            currency: item.currency.to_owned(),
            last: item.last.to_string(),
        });
    }

    let percent = (sum * Decimal::ONE_HUNDRED)
        .checked_div(total_spent)
        .and_then(|percent| percent.round().to_u64());
    UnknownPayeesJson {
        items,
        share: percent.unwrap_or(0).min(100),
    }
}

/// The currency with the most payments on the person's own statements, and all spending in it.
fn main_currency_and_total(books: &Books) -> Option<(&str, Decimal)> {
    let mut by_currency: HashMap<&str, (u64, Decimal)> = HashMap::new();
    for (payment, amount) in books.spending() {
        let (count, total) = by_currency.entry(&payment.currency).or_default();
        *count += u64::from(!payment.is_from_company);
        *total += amount;
    }

    let (currency, (_, total)) = by_currency
        .into_iter()
        .max_by_key(|(currency, (count, _))| (*count, *currency))?;
    Some((currency, total))
}

/// Sums the spending for which Allod could guess no useful category, by payee and currency.
fn uncategorized_payees(books: &Books) -> Vec<UncategorizedPayee<'_>> {
    let mut by_payee: HashMap<(&str, &str), UncategorizedPayee<'_>> = HashMap::new();
    for (payment, amount) in books.spending() {
        let is_uncategorized = payment.is_guessed && [OTHER, TRANSFERS].contains(&payment.category);
        if !is_uncategorized {
            continue;
        }
        let Some(payee) = payment.payee.as_deref() else {
            continue;
        };

        let empty = UncategorizedPayee {
            payee,
            currency: &payment.currency,
            payments: 0,
            amount: Decimal::ZERO,
            last: payment.day,
        };
        let item = by_payee
            .entry((&payee.key, &payment.currency))
            .or_insert(empty);
        item.amount += amount;
        if amount > Decimal::ZERO {
            item.payments += 1;
            item.last = payment.day;
        }
    }
    by_payee.into_values().collect()
}

/// Whether the person chose to leave this payee without a category.
fn is_skipped(books: &Books, payee: &Payee) -> bool {
    let corrected = books.corrections.find_by_payee(payee);
    corrected.is_some_and(|corrected| corrected.is_skipped)
}

/// Lists the largest payees without a category. The list is cached with the books.
pub async fn unknown_payees(api: Api, _: ListUnknownPayees) -> Reply<UnknownPayeesJson> {
    let cached = believed_books(&api)
        .await?
        .get_or_derive(largest_uncategorized);
    Ok(UnknownPayeesJson::clone(&cached))
}

/// Stores each answer as a correction. If one answer is invalid, none is stored.
pub async fn unknown_payees_answer(
    api: Api,
    request: AnswerUnknownPayees,
) -> Reply<Items<CorrectionJson>> {
    let _lock = lock_register(&api).await;
    let sources = RegisterSources::load_without_peers(&api).await?;
    let register = sources.register();

    let mut corrections = Vec::new();
    for answer in &request.answers {
        let change = if answer.category == LEAVE {
            Change::Skip
        } else {
            Change::Category(require_category(&answer.category)?)
        };
        let entry = register.require_payee(&answer.payee)?;
        corrections.push(entry.new_correction(change));
    }

    let stored = store_corrections(&api, &sources.books.corrections, corrections).await?;
    Ok(Items::single_page(stored))
}
