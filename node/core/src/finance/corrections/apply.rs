//! Applies the corrections to payments and contracts.
//!
//! A payment's own category wins over its payee's, and that one wins over the guess.

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

use allod_formats::{
    import::mail::{is_filler, key},
    payee,
    payee::{
        Payee, brands,
        category::{OTHER, TRANSFERS},
        trades,
    },
};
use rust_decimal::Decimal;

use super::{Change, Corrections, category_named};
use crate::finance::{
    INCOME, OWN,
    contracts::Contract,
    label,
    movement::{Movement, Role},
    row::Row,
};

/// A payee takes over the correction of an older name only if at least this many letters are the
/// same.
const ADOPTED_MIN: usize = 5;

/// What the corrections mean for the payments to one payee.
struct Effect {
    /// The payee in the sums, if it was renamed or merged.
    payee: Option<Arc<Payee>>,
    category: Option<&'static str>,
    /// A better guess, for the payments that have no category.
    likely: Option<&'static str>,
}

/// One payee as it was guessed, with how often each known category was guessed.
type Guessed = (Arc<Payee>, BTreeMap<&'static str, usize>);

fn is_unknown(category: &str) -> bool {
    category == OTHER || category == TRANSFERS
}

/// A payment's own `category`, if the person typed it. In a bank's file it is a guess.
pub(in crate::finance) fn typed_category(row: &Row) -> Option<&'static str> {
    let text = row.is_typed("category").then(|| row.label("category"))?;
    category_named(text)
        .or_else(|| label::is_savings(text).then_some(OWN))
        .or_else(|| trades::of_heading(text))
}

/// Gives the movements whose category the person set the role that follows from it.
pub(in crate::finance) fn settle_roles(all: &mut [Movement]) {
    for one in all.iter_mut().filter(|one| !one.payment.is_guessed) {
        one.role = match one.role {
            _ if one.payment.category == OWN => Role::Own,
            _ if !one.is_credit => Role::Spent,
            _ if one.is_said_refund || one.payment.category == INCOME => Role::Income,
            Role::Own => Role::Income,
            role => role,
        };
    }
}

impl Corrections {
    /// Gives each movement the payee and the category that the person said.
    pub(in crate::finance) fn apply(&mut self, all: &mut [Movement]) {
        if self.all.is_empty() {
            return;
        }

        let mut guessed: HashMap<&str, Guessed> = HashMap::new();
        for Movement {
            payment, is_credit, ..
        } in all.iter()
        {
            let Some(payee) = &payment.payee else {
                continue;
            };
            let (_, counts) = guessed
                .entry(&payee.key)
                .or_insert_with(|| (Arc::clone(payee), BTreeMap::new()));
            if payment.is_guessed && !is_credit && !is_unknown(payment.category) {
                *counts.entry(payment.category).or_default() += 1;
            }
        }

        let mut guessed: Vec<Guessed> = guessed.into_values().collect();
        guessed.sort_by(|(one, _), (other, _)| one.key.cmp(&other.key));
        self.adopt(&guessed);
        let effects = self.effects(&guessed);
        let singles = self.single_payments();
        for one in all {
            let payment = &mut one.payment;
            if let Some(category) = singles
                .get(&*payment.record)
                .filter(|said| one.is_credit || **said != INCOME)
            {
                payment.category = category;
                payment.is_guessed = false;
                one.has_own_category = true;
                one.is_said_refund = one.is_credit && ![OWN, INCOME].contains(category);
            }

            let Some(effect) = payment
                .payee
                .as_ref()
                .and_then(|payee| effects.get(payee.key.as_str()))
            else {
                continue;
            };
            if effect.payee.is_some() {
                payment.payee.clone_from(&effect.payee);
            }

            match (effect.category, effect.likely) {
                _ if !payment.is_guessed => {}
                (Some(category), _) => (payment.category, payment.is_guessed) = (category, false),
                (None, Some(likely)) if is_unknown(payment.category) => payment.category = likely,
                _ => {}
            }
        }
    }

    fn single_payments(&self) -> HashMap<&str, &'static str> {
        let singles = self
            .all
            .iter()
            .filter_map(|correction| match &correction.change {
                Change::Payment(record, category) => Some((record.as_str(), *category)),
                _ => None,
            });
        singles.collect()
    }

    /// The effect on each payee, by its key.
    fn effects<'g>(&self, guessed: &'g [Guessed]) -> HashMap<&'g str, Effect> {
        let mut effects = HashMap::new();
        let mut members = BTreeMap::<usize, Vec<&Guessed>>::new();
        for one @ (payee, _) in guessed {
            let place = self.place_of(payee);
            place
                .into_iter()
                .for_each(|place| members.entry(place).or_default().push(one));
            if let Some(likely) = self.category_of_its_beginning(payee) {
                effects.insert(
                    payee.key.as_str(),
                    Effect {
                        payee: None,
                        category: None,
                        likely: Some(likely),
                    },
                );
            }
        }

        for (place, mut members) in members {
            let said = &self.companies[place];
            members.sort_by_cached_key(|(payee, _)| {
                said.keys
                    .iter()
                    .position(|known| *known == key(&payee.name))
                    .ok_or(())
            });
            let renamed = |name: &str| {
                Arc::new(Payee {
                    name: name.to_owned(),
                    key: payee::key(name),
                    ..Payee::clone(&members[0].0)
                })
            };
            let payee = said.shown().map(renamed);

            // What is merged into a known shop, or renamed to one, is most likely of that shop's
            // category.
            let commonest = |(_, counts): &&Guessed| {
                counts
                    .iter()
                    .max_by_key(|(_, count)| **count)
                    .map(|one| *one.0)
            };
            let likely = said.shown().and_then(|name| {
                members
                    .iter()
                    .find_map(commonest)
                    .or_else(|| brands::find(name, None)?.category)
            });

            for (member, _) in members {
                let likely = likely.or_else(|| effects.get(member.key.as_str())?.likely);
                effects.insert(
                    member.key.as_str(),
                    Effect {
                        payee: payee.clone(),
                        category: said.category,
                        likely,
                    },
                );
            }
        }
        effects
    }

    /// The category of a corrected payee with whose name this one begins, as when a label adds a
    /// town that Allod does not know. One word is too little, and money leaves the sums only if the
    /// person said so.
    fn category_of_its_beginning(&self, payee: &Payee) -> Option<&'static str> {
        let ends = payee.key.match_indices(' ').skip(1).map(|(end, _)| end);
        ends.filter_map(|end| self.about(&key(&payee.key[..end]))?.category)
            .last()
            .filter(|category| *category != OWN)
    }

    /// Finds the payees that the merges and removals of an older Allod meant. It left towns and the
    /// words of banks in their names.
    fn adopt(&mut self, guessed: &[Guessed]) {
        let present: HashMap<String, &Payee> = guessed
            .iter()
            .map(|(payee, _)| (key(&payee.name), &**payee))
            .collect();
        for correction in self.all.iter().filter(|correction| correction.at.is_none()) {
            let parts = if let Change::Merge(parts) = &correction.change {
                &parts[..]
            } else {
                &[]
            };
            for former in correction
                .keys
                .iter()
                .filter(|former| !present.contains_key(*former))
            {
                let part = parts.iter().find(|part| key(part) == *former);
                let named = part
                    .and_then(|part| payee::of("", part))
                    .map(|payee| key(&payee.name));
                let cuts = || former.char_indices().map(|(at, _)| former.split_at(at));
                let shortened = cuts()
                    .rev()
                    .chain(cuts().map(|(rest, name)| (name, rest)))
                    .find(|(name, rest)| {
                        // A removal of "Orange Pressée" must not take Orange off the list.
                        let is_meant = |payee: &&Payee| {
                            is_filler(rest) || brands::find(&payee.name, None).is_none()
                        };
                        name.len() >= ADOPTED_MIN && present.get(*name).is_some_and(is_meant)
                    });
                let now = named.filter(|name| present.contains_key(name));
                if let Some(now) = now.or_else(|| shortened.map(|(name, _)| name.to_owned())) {
                    self.adopted.insert(now, self.places[former]);
                }
            }
        }
    }

    /// Whether the person said that the payee with this key is a contract.
    pub(in crate::finance) fn is_contract(&self, payee_key: &str) -> Option<bool> {
        self.about(&key(payee_key))?.is_contract
    }

    /// Drops each regular payment that the person said is no contract. Its price may have changed a
    /// little since.
    pub(in crate::finance) fn drop_denied(&self, contracts: &mut Vec<Contract>) {
        for said in &self.companies {
            for price in &said.no_contracts {
                let distance = |one: &Contract| {
                    let was_it = one.rise.is_some_and(|(before, _)| before == *price);
                    if was_it {
                        Decimal::ZERO
                    } else {
                        (one.price - price).abs()
                    }
                };

                let its_own = contracts
                    .iter()
                    .enumerate()
                    .filter(|(_, one)| said.keys.contains(&key(&one.name)));
                let nearest = its_own.map(|(at, one)| (distance(one), at)).min();
                if let Some((_, at)) =
                    nearest.filter(|(distance, _)| *distance <= price / Decimal::TEN)
                {
                    contracts.remove(at);
                }
            }
        }
    }
}
