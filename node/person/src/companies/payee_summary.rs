//! Summary of the person's payments with each company.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    sync::Arc,
};

use allod_api::{ContractPriceJson, PaidJson, PayeeGuessJson};
use allod_finance::{Books, Payment};
use allod_formats::{
    import::mail::{name_key, short_name_key},
    payee,
    payee::{Payee, means::Means},
};
use itertools::Itertools;
use jiff::civil::Date;

/// A payment in one of these categories was made at a till, unless its label says otherwise.
const AT_A_TILL: [&str; 2] = ["groceries", "restaurants"];

/// One name in the books: a payee, an employer, or anybody else who sent or got money.
pub struct PayeeSummary {
    pub payee: Arc<Payee>,
    /// The keys of its name with and without a word such as "SAS".
    pub keys: [String; 2],
    /// `None` if it got no spending and paid no salary.
    pub paid: Option<PaidJson>,
    /// Whether a payment shows that it is a company.
    pub is_company: bool,
    pub guess: PayeeGuessJson,
}

/// The payments to one name while they are counted.
struct PayeeCounts<'b> {
    payee: &'b Arc<Payee>,
    spent: Option<(u64, Date, Date)>,
    /// How often each category occurs, guessed or not.
    categories: BTreeMap<(&'static str, bool), u64>,
    currencies: BTreeSet<&'b str>,
}

impl PayeeSummary {
    /// Returns all names in the books. Companies come first, and among them shorter names, so that
    /// "Orange" is in the register when "Orange Mobile" is looked up.
    pub fn all(books: &Books) -> Vec<Self> {
        let mut all: HashMap<&str, PayeeCounts<'_>> = HashMap::new();
        let lists = [
            (&books.payments, true, true),
            (&books.excluded, false, true),
            (&books.income, false, false),
            (&books.refunds, false, false),
        ];
        for (list, is_spent, is_debit) in lists {
            for Payment {
                payee,
                day,
                category,
                is_guessed,
                currency,
                ..
            } in list
            {
                let Some(payee) = payee else { continue };
                let one = all.entry(&payee.key).or_insert(PayeeCounts {
                    payee,
                    spent: None,
                    categories: BTreeMap::new(),
                    currencies: BTreeSet::new(),
                });
                if is_spent {
                    one.currencies.insert(currency);
                    one.spent = Some(one.spent.map_or((1, *day, *day), |(count, first, _)| {
                        (count + 1, first, *day)
                    }));
                }
                if is_debit {
                    *one.categories.entry((category, *is_guessed)).or_default() += 1;
                }
            }
        }

        let prices = books.contracts.iter().map(|one| {
            (
                payee::key(&one.name),
                ContractPriceJson {
                    amount: one.price.to_string(),
                    currency: one.currency.clone(),
                },
            )
        });
        let mut prices = prices.into_group_map();
        let all = all
            .into_iter()
            .map(|(key, one)| Self::of(books, &one, prices.remove(key).unwrap_or_default()));

        all.sorted_by_cached_key(|one| {
            (
                one.paid.is_none(),
                !one.is_company,
                one.payee.name.len(),
                one.payee.key.clone(),
            )
        })
        .collect()
    }

    fn of(books: &Books, counted: &PayeeCounts<'_>, contracts: Vec<ContractPriceJson>) -> Self {
        let payee = counted.payee;
        let mut paid = counted.spent.map(|(payments, first, last)| PaidJson {
            payments,
            last: noon(last),
            ..first_paid(payee, first)
        });
        let mut is_company = paid.is_some() && payee.is_company();
        let mut is_bound = false;
        if let Some((_, runs)) = books.dealings.0.get(&payee.key) {
            if let Some(run) = runs.get(&Means::Salary) {
                let paid = paid.get_or_insert_with(|| first_paid(payee, run.first));
                paid.salaries = run.payments;
                paid.extend_period(noon(run.first), noon(run.last));
            }
            if let Some(paid) = &mut paid {
                let has_till = counted
                    .categories
                    .keys()
                    .any(|(category, _)| AT_A_TILL.contains(category));
                let at_a_till = |means: &Means| *means == Means::Unknown && has_till;
                paid.means = runs
                    .keys()
                    .map(|means| {
                        if at_a_till(means) {
                            Means::Card
                        } else {
                            *means
                        }
                    })
                    .collect();
                let proofs = runs.iter().filter(|(means, _)| means.proves_account());
                paid.account_since = proofs.map(|(_, run)| noon(run.first)).min();
                is_bound = paid.account_since.is_some() || runs.contains_key(&Means::Rent);
                is_company |= is_bound && !payee.is_charge();
            }
        }

        if let Some(paid) = &mut paid {
            let said = books
                .corrections
                .find_by_payee(payee)
                .and_then(|said| said.is_contract);
            paid.contract = said.unwrap_or(is_bound || !contracts.is_empty());
        }

        let commonest = counted
            .categories
            .iter()
            .max_by_key(|(_, count)| **count)
            .map(|(category, _)| *category);
        let category = commonest.map(|(category, _)| category.to_owned());
        let currencies = counted.currencies.iter().map(ToString::to_string).collect();
        let guess = PayeeGuessJson {
            category,
            category_guessed: commonest.is_some_and(|one| one.1),
            contracts,
            currencies,
        };
        let keys = [name_key(&payee.name), short_name_key(&payee.name)];

        Self {
            payee: Arc::clone(payee),
            keys,
            paid,
            is_company,
            guess,
        }
    }
}

fn first_paid(payee: &Payee, day: Date) -> PaidJson {
    PaidJson {
        name: payee.name.clone(),
        payments: 0,
        salaries: 0,
        first: noon(day),
        last: noon(day),
        means: BTreeSet::from([Means::Unknown]),
        account_since: None,
        contract: false,
    }
}

/// A payment has a day and no time. Noon in UTC is that day almost everywhere.
fn noon(day: Date) -> String {
    format!("{day}T12:00:00.000Z")
}
