//! Payments and meter readings in the form that sums need. They are read from the search index, and cached and dropped with it.

pub mod contracts;
pub mod readings;
pub mod row;

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    sync::{Arc, LazyLock},
};

use jiff::{civil::Date, tz::TimeZone};
use rust_decimal::Decimal;
use serde::Deserialize;

use self::{contracts::Contract, readings::Usage, row::Row};
use crate::payee::{self, Payee};

/// The kinds that the books are made of.
pub const KINDS: [&str; 3] = ["transaction", "consumption", "steps"];
/// Larger amounts are left out, so that no sum can overflow.
const AMOUNT_MAX: i64 = 1_000_000_000_000_000;
/// The category of money that moves between the person's own accounts. It is not spending.
const OWN: &str = "own";
/// A company and a bank may date the same payment this far apart. Days.
const BOOKED_WITHIN: i64 = 10;

#[derive(Deserialize)]
struct Rules {
    rule: Vec<Rule>,
}

#[derive(Deserialize)]
struct Rule {
    category: String,
    words: Vec<String>,
}

static RULES: LazyLock<Rules> = LazyLock::new(|| {
    toml::from_str(include_str!("books/categories.toml")).expect("the table is built in, and a test reads it")
});
/// Each word or pair of words, with the position of its first rule.
static RULE_OF: LazyLock<HashMap<&str, usize>> = LazyLock::new(|| {
    let rules = RULES.rule.iter().enumerate().rev();
    rules.flat_map(|(place, rule)| rule.words.iter().map(move |words| (words.as_str(), place))).collect()
});

/// Money that went out.
pub struct Payment {
    pub day: Date,
    /// Above zero.
    pub amount: Decimal,
    /// Empty where the file names none.
    pub currency: String,
    pub payee: Option<Arc<Payee>>,
    pub category: &'static str,
}

/// All that was spent and used.
#[derive(Default)]
pub struct Books {
    /// Oldest first.
    pub payments: Vec<Payment>,
    pub contracts: Vec<Contract>,
    pub usage: Vec<Usage>,
}

impl Books {
    /// `each` visits the records of a kind.
    pub(crate) fn read(each: impl Fn(&str, &mut dyn FnMut(&Row)) -> rusqlite::Result<()>) -> rusqlite::Result<Self> {
        let zone = TimeZone::system();
        let (mut payments, mut payees) = (Vec::new(), HashMap::new());
        let mut answers: BTreeMap<String, Vec<Payment>> = BTreeMap::new();
        each("request", &mut |row| {
            answers.insert(row.text("who").to_owned(), Vec::new());
        })?;
        each("transaction", &mut |row| {
            // An answer to a letter is imported as `COMPANY/FILE`.
            let file = row.source.strip_prefix("import:").and_then(|name| name.split_once('/'));
            let listed = file.and_then(|(company, _)| answers.get_mut(company));
            listed.unwrap_or(&mut payments).extend(payment(row, &zone, &mut payees));
        })?;
        for (company, listed) in answers.into_iter().filter(|(_, listed)| !listed.is_empty()) {
            add_unbooked(&mut payments, &company, listed);
        }
        payments.sort_by_key(|payment| payment.day);
        let mut meters = readings::Meters::default();
        each("consumption", &mut |row| meters.add(row, &zone))?;
        each("steps", &mut |row| meters.add_steps(row, &zone))?;
        Ok(Self { contracts: contracts::find(&payments), payments, usage: meters.usage() })
    }

    /// The keys of the payees that a name means: the one called so, or else all whose names have these words.
    #[must_use]
    pub fn payees_named(&self, name: &str) -> BTreeSet<&str> {
        let wanted = payee::key(name);
        let mut keys: BTreeSet<&str> =
            self.payments.iter().filter_map(|payment| Some(payment.payee.as_ref()?.key.as_str())).collect();
        let (is_exact, words) = (keys.contains(wanted.as_str()), format!(" {wanted} "));
        keys.retain(|key| if is_exact { *key == wanted } else { format!(" {key} ").contains(&words) });
        keys
    }
}

/// Adds the payments that a company's answer lists, except those that a bank's file shows too.
fn add_unbooked(payments: &mut Vec<Payment>, company: &str, mut listed: Vec<Payment>) {
    let company = payee::key(company);
    let is_named = |key: &str| key.split(' ').any(|word| company.split(' ').any(|own| own == word));
    payments.sort_by_key(|payment| payment.day);
    listed.sort_by_key(|payment| payment.day);
    let mut by_amount: BTreeMap<Decimal, Vec<&Payment>> = BTreeMap::new();
    for booked in &*payments {
        by_amount.entry(booked.amount).or_default().push(booked);
    }
    listed.retain(|one| {
        let Some(alike) = by_amount.get_mut(&one.amount) else { return true };
        let twin = alike.iter().position(|booked| {
            days_between(one.day, booked.day).abs() <= BOOKED_WITHIN
                && (one.currency == booked.currency || one.currency.is_empty() || booked.currency.is_empty())
                && (one.payee == booked.payee || booked.payee.as_ref().is_some_and(|payee| is_named(&payee.key)))
        });
        if let Some(place) = twin {
            alike.remove(place);
        }
        twin.is_none()
    });
    payments.append(&mut listed);
}

fn payment(row: &Row, zone: &TimeZone, payees: &mut HashMap<String, Arc<Payee>>) -> Option<Payment> {
    let amount = -amount(row.text("amount")).filter(|amount| *amount < Decimal::ZERO)?;
    let day = ["date", "at", "value_date"].iter().find_map(|field| day(row.text(field), zone))?;
    let (counterparty, description) = (row.text("counterparty"), row.text("description"));
    let payee = payee::of(counterparty, description);
    let category = category(row.text("category"))
        .or_else(|| category(&format!("{counterparty} {description}")))
        .unwrap_or(if payee.as_ref().is_some_and(|payee| payee.is_transfer) { "transfers" } else { "other" });
    let currency = match row.text("currency").trim() {
        "€" => "EUR".to_owned(),
        "£" => "GBP".to_owned(),
        code => code.to_uppercase(),
    };
    let payee = payee.map(|payee| Arc::clone(payees.entry(payee.key.clone()).or_insert_with(|| Arc::new(payee))));
    (category != OWN).then_some(Payment { day, amount, currency, payee, category })
}

/// The category of the first rule that has a word of the label, or two in a row.
fn category(label: &str) -> Option<&'static str> {
    let label = payee::key(label);
    let words: Vec<&str> = label.split(' ').collect();
    let runs = words.windows(1).chain(words.windows(2));
    let first = runs.filter_map(|run| RULE_OF.get(run.join(" ").as_str()).copied()).min()?;
    Some(&RULES.rule[first].category)
}

fn amount(text: &str) -> Option<Decimal> {
    text.parse::<Decimal>().ok().filter(|amount| amount.abs() < AMOUNT_MAX.into()).map(|amount| amount.round_dp(8))
}

/// A date, or the local day of a moment.
fn day(text: &str, zone: &TimeZone) -> Option<Date> {
    let day = text.parse::<jiff::Timestamp>().map(|at| zone.to_datetime(at).date()).or_else(|_| text.parse());
    day.ok().filter(|day| (1900..2200).contains(&day.year()))
}

/// The days from one date to a later one.
#[must_use]
pub fn days_between(earlier: Date, later: Date) -> i64 {
    later.duration_since(earlier).as_hours() / 24
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::messages::{Lang, Messages};

    #[test]
    fn each_rule_can_match_and_has_a_name_in_both_languages() {
        for rule in &RULES.rule {
            for words in &rule.words {
                assert_eq!(category(words), Some(rule.category.as_str()), "{words}");
            }
            for lang in Lang::ALL {
                assert!(rule.category == OWN || Messages::of(lang).has(&format!("insights-group-{}", rule.category)));
            }
        }
        assert_eq!(
            ["CB UBER *EATS", "CB UBER", "CB HUBERT"].map(category),
            [Some("restaurants"), Some("transport"), None]
        );
    }
}
