//! Applies the corrections to payments and contracts.
//!
//! A payment's own category wins over its payee's, and that one wins over the guess.

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

use allod_text::sender_names::name_key;
use rust_decimal::Decimal;

use super::{Change, Corrections};
use crate::{
    INCOME, OWN_TRANSFER, Payment,
    contracts::Contract,
    movement::{Movement, Role},
    payee::{
        Payee, brands,
        category::{OTHER, TRANSFERS},
    },
};

/// What the corrections mean for the payments to one payee.
struct PayeeCorrection {
    /// The payee in the sums, if it was renamed or merged.
    payee: Option<Arc<Payee>>,
    category: Option<&'static str>,
    /// A better guess, for the payments that have no category.
    likely_category: Option<&'static str>,
}

/// One payee as it was guessed, with how often each known category was guessed for it.
struct GuessedPayee {
    payee: Arc<Payee>,
    category_counts: BTreeMap<&'static str, usize>,
}

impl GuessedPayee {
    fn most_common_category(&self) -> Option<&'static str> {
        let (category, _) = self
            .category_counts
            .iter()
            .max_by_key(|(_, count)| **count)?;
        Some(category)
    }
}

impl PayeeCorrection {
    /// Gives a payment the corrected payee. If its category is only a guess, it also gets the
    /// category that the person chose, or else a better guess in place of an unknown one.
    fn apply_to(&self, payment: &mut Payment) {
        if self.payee.is_some() {
            payment.payee.clone_from(&self.payee);
        }
        if !payment.is_guessed {
            return;
        }

        if let Some(category) = self.category {
            payment.category = category;
            payment.is_guessed = false;
        } else if let Some(likely) = self.likely_category
            && is_unknown(payment.category)
        {
            payment.category = likely;
        }
    }
}

/// The distinct payees of the movements, sorted by key, each with how often each category was
/// guessed for its debits.
fn guessed_payees(movements: &[Movement]) -> Vec<GuessedPayee> {
    let mut by_key: BTreeMap<&str, GuessedPayee> = BTreeMap::new();
    for movement in movements {
        let payment = &movement.payment;
        let Some(payee) = &payment.payee else {
            continue;
        };

        let guessed = by_key.entry(&payee.key).or_insert_with(|| GuessedPayee {
            payee: Arc::clone(payee),
            category_counts: BTreeMap::new(),
        });
        if payment.is_guessed && !movement.is_credit && !is_unknown(payment.category) {
            *guessed.category_counts.entry(payment.category).or_default() += 1;
        }
    }
    by_key.into_values().collect()
}

/// Whether a category says nothing about what the money was for.
fn is_unknown(category: &str) -> bool {
    category == OTHER || category == TRANSFERS
}

/// Overrides the guessed role of each movement whose category the person chose. The category `own`
/// makes it a transfer between their accounts, and any other makes a debit spending. A credit that
/// is marked as a refund stays income here, until `refunds::mark_refunds` runs.
pub(crate) fn assign_corrected_roles(movements: &mut [Movement]) {
    for movement in movements
        .iter_mut()
        .filter(|movement| !movement.payment.is_guessed)
    {
        movement.role = match movement.role {
            _ if movement.payment.category == OWN_TRANSFER => Role::Own,
            _ if !movement.is_credit => Role::Spent,
            _ if movement.is_marked_refund || movement.payment.category == INCOME => Role::Income,
            Role::Own => Role::Income,
            role => role,
        };
    }
}

impl Corrections {
    /// Gives each movement the payee and the category that the person chose.
    pub(crate) fn apply(&self, movements: &mut [Movement]) {
        if self.all.is_empty() {
            return;
        }

        let guessed = guessed_payees(movements);
        let effects = self.corrections_by_payee(&guessed);
        let category_by_record = self.categories_by_record();

        for movement in movements {
            let payment = &mut movement.payment;
            if let Some(&category) = category_by_record.get(&*payment.record)
                && (movement.is_credit || category != INCOME)
            {
                payment.category = category;
                payment.is_guessed = false;
                movement.has_own_category = true;
                movement.is_marked_refund =
                    movement.is_credit && category != OWN_TRANSFER && category != INCOME;
            }

            let effect = payment
                .payee
                .as_ref()
                .and_then(|payee| effects.get(payee.key.as_str()));
            if let Some(effect) = effect {
                effect.apply_to(payment);
            }
        }
    }

    /// The categories that the person gave to single payments, by record id.
    fn categories_by_record(&self) -> HashMap<&str, &'static str> {
        let mut categories = HashMap::new();
        for correction in &self.all {
            if let Change::Payment(record, category) = &correction.change {
                categories.insert(record.as_str(), *category);
            }
        }
        categories
    }

    /// The effect of the corrections on each payee, by its key.
    fn corrections_by_payee<'g>(
        &self,
        payees: &'g [GuessedPayee],
    ) -> HashMap<&'g str, PayeeCorrection> {
        let mut effects = HashMap::new();
        let mut members_by_company = BTreeMap::<usize, Vec<&GuessedPayee>>::new();
        for guessed in payees {
            if let Some(index) = self.index_of_payee(&guessed.payee) {
                members_by_company.entry(index).or_default().push(guessed);
            }
            if let Some(likely) = self.category_of_prefix(&guessed.payee) {
                let effect = PayeeCorrection {
                    payee: None,
                    category: None,
                    likely_category: Some(likely),
                };
                effects.insert(guessed.payee.key.as_str(), effect);
            }
        }

        for (index, mut members) in members_by_company {
            let company = &self.companies[index];
            // The target of the merges comes first, and payees that the company does not list come
            // last.
            members.sort_by_cached_key(|member| {
                let member_key = name_key(&member.payee.name);
                let position = company.keys.iter().position(|known| *known == member_key);
                position.unwrap_or(usize::MAX)
            });

            let name = company.display_name();
            let payee = name.map(|name| renamed_payee(&members[0].payee, name));
            let likely = name.and_then(|name| guess_merged_category(&members, name));
            for member in members {
                let member_key = member.payee.key.as_str();
                let effect = PayeeCorrection {
                    payee: payee.clone(),
                    category: company.category,
                    likely_category: likely.or_else(|| effects.get(member_key)?.likely_category),
                };
                effects.insert(member_key, effect);
            }
        }
        effects
    }

    /// The category of a corrected payee whose name is a prefix of this one's, as when a label adds
    /// a town that Allod does not know. A prefix of one word is too short. It is never
    /// [`OWN_TRANSFER`], since money leaves the sums only if the person chose that.
    fn category_of_prefix(&self, payee: &Payee) -> Option<&'static str> {
        let prefixes = payee
            .key
            .match_indices(' ')
            .skip(1)
            .map(|(end, _)| &payee.key[..end]);
        prefixes
            .filter_map(|prefix| self.find(&name_key(prefix))?.category)
            .last()
            .filter(|category| *category != OWN_TRANSFER)
    }

    /// Whether the person marked the payee with this key as a contract, or as none.
    pub(crate) fn is_contract(&self, payee_key: &str) -> Option<bool> {
        self.find(&name_key(payee_key))?.is_contract
    }

    /// Drops each regular payment that the person marked as not being a contract. Its price may
    /// have changed by a tenth since.
    pub(crate) fn drop_denied_contracts(&self, contracts: &mut Vec<Contract>) {
        for company in &self.companies {
            for price in &company.denied_contract_prices {
                let nearest = contracts
                    .iter()
                    .enumerate()
                    .filter(|(_, contract)| company.keys.contains(&name_key(&contract.name)))
                    .map(|(index, contract)| (price_distance(contract, *price), index))
                    .min();
                if let Some((distance, index)) = nearest
                    && distance <= price / Decimal::TEN
                {
                    contracts.remove(index);
                }
            }
        }
    }
}

fn renamed_payee(payee: &Payee, name: &str) -> Arc<Payee> {
    Arc::new(Payee {
        name: name.to_owned(),
        key: allod_text::names::key(name),
        ..payee.clone()
    })
}

/// Guesses the category of a company that was merged or renamed to `name`: the most common category
/// of the first member that has one, or else that of the known brand with this name.
fn guess_merged_category(members: &[&GuessedPayee], name: &str) -> Option<&'static str> {
    members
        .iter()
        .find_map(|member| member.most_common_category())
        .or_else(|| brands::find(name, None)?.category)
}

/// How far a contract's price is from `price`. It is zero if that was the price before its rise.
fn price_distance(contract: &Contract, price: Decimal) -> Decimal {
    match contract.price_rise {
        Some((former, _)) if former == price => Decimal::ZERO,
        _ => (contract.price - price).abs(),
    }
}
