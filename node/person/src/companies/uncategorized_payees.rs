//! Routes that ask about the largest payees without a category, and take the answers.

use std::{cmp::Reverse, collections::HashMap};

use allod_api::{
    AnswerUnknownPayees, CorrectionJson, Items, LEAVE, ListUnknownPayees, UnknownAnswer,
    UnknownPayeeJson, UnknownPayeesJson,
};
use allod_app::{
    books::books,
    server::{Api, Reply},
};
use allod_core::failure::NodeRefusal;
use allod_finance::{Books, corrections::Change};
use allod_formats::payee::{
    Payee,
    category::{OTHER, TRANSFERS},
};
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::{Decimal, prelude::ToPrimitive};

use super::{
    corrections::{category, store},
    register::Sources,
    stored_record::lock,
};

/// How many payees Allod asks about at a time.
const ASKED_MAX: usize = 10;

/// The payments to one payee in one currency that have no category.
struct UncategorizedPayee<'b> {
    payee: &'b Payee,
    payments: u64,
    amount: Decimal,
    last: Date,
}

fn largest(books: &Books) -> UnknownPayeesJson {
    let mut spent: HashMap<&str, (u64, Decimal)> = HashMap::new();
    let mut unknown: HashMap<(&str, &str), UncategorizedPayee<'_>> = HashMap::new();
    for (payment, amount) in books.spending() {
        let (count, sum) = spent.entry(&payment.currency).or_default();
        *count += u64::from(!payment.is_from_company);
        *sum += amount;
        let is_unknown = payment.is_guessed && [OTHER, TRANSFERS].contains(&payment.category);
        let Some(payee) = payment.payee.as_deref() else {
            continue;
        };
        if !is_unknown {
            continue;
        }

        let first = UncategorizedPayee {
            payee,
            payments: 0,
            amount: Decimal::ZERO,
            last: payment.day,
        };
        let one = unknown
            .entry((&payee.key, &payment.currency))
            .or_insert(first);
        one.amount += amount;
        if amount > Decimal::ZERO {
            one.payments += 1;
            one.last = payment.day;
        }
    }

    let Some((main, (_, total))) = spent
        .into_iter()
        .max_by_key(|(currency, (count, _))| (*count, *currency))
    else {
        return UnknownPayeesJson::default();
    };

    let is_left = |payee| {
        books
            .corrections
            .find_by_payee(payee)
            .is_some_and(|said| said.is_skipped)
    };
    let asked = unknown
        .into_iter()
        .filter(|(_, one)| one.amount > Decimal::ZERO && !is_left(one.payee))
        .sorted_by_key(|((key, currency), one)| (*currency != main, Reverse(one.amount), *key))
        .unique_by(|(_, one)| &one.payee.name)
        .take(ASKED_MAX);
    let mut items = Vec::new();
    let mut sum = Decimal::ZERO;

    for ((_, currency), one) in asked {
        if currency == main {
            sum += one.amount;
        }
        items.push(UnknownPayeeJson {
            payee: one.payee.name.clone(),
            payments: one.payments,
            amount: one.amount.to_string(),
            currency: currency.to_owned(),
            last: one.last.to_string(),
        });
    }

    let share = (sum * Decimal::ONE_HUNDRED)
        .checked_div(total)
        .and_then(|share| share.round().to_u64());
    UnknownPayeesJson {
        items,
        share: share.unwrap_or(0).min(100),
    }
}

pub async fn unknown_payees(api: Api, _: ListUnknownPayees) -> Reply<UnknownPayeesJson> {
    Ok(UnknownPayeesJson::clone(
        &books(&api).await?.get_or_derive(largest),
    ))
}

pub async fn unknown_payees_answer(
    api: Api,
    request: AnswerUnknownPayees,
) -> Reply<Items<CorrectionJson>> {
    let _lock = lock(&api).await;
    let sources = Sources::without_peers(&api).await?;
    let register = sources.join();
    let correction = |answer: &UnknownAnswer| {
        let change = if answer.category == LEAVE {
            Change::Skip
        } else {
            Change::Category(category(&answer.category)?)
        };
        let entry = register
            .payee(&answer.payee)
            .ok_or(NodeRefusal::NoCompany {
                name: answer.payee.clone(),
            })?;
        Ok(entry.correction(change))
    };

    let corrections = request
        .answers
        .iter()
        .map(correction)
        .collect::<Reply<_>>()?;
    Ok(Items::single_page(
        store(&api, &sources.books.corrections, corrections).await?,
    ))
}
