//! Gives one name to a shop that statements spell in several ways.
//!
//! A terminal abbreviates a name, a bank cuts it short, and some add the town. Only payments by card
//! are joined, since the person chose that shop. The name of a transfer or of a direct debit may be
//! a stranger's.

use std::{
    collections::{BTreeMap, HashMap},
    sync::Arc,
};

use allod_api::Means;

use crate::{
    corrections::Corrections,
    movement::Movement,
    payee::{Payee, brands::is_town},
};

/// No bank cuts a name to fewer bytes.
const CUT_MIN_BYTES: usize = 15;
/// The words that terminals abbreviate. An empty one is often left out.
const ABBREVIATIONS: [(&str, &str); 16] = [
    ("phie", "pharmacie"),
    ("phcie", "pharmacie"),
    ("pharma", "pharmacie"),
    ("pharm", "pharmacie"),
    ("pharmacy", "pharmacie"),
    ("boul", "boulangerie"),
    ("apo", "apotheke"),
    ("gde", "grande"),
    ("st", "saint"),
    ("ste", "sainte"),
    ("the", ""),
    ("de", ""),
    ("du", ""),
    ("des", ""),
    ("la", ""),
    ("le", ""),
];

/// Replaces each variant of a shop's name by the fullest one. A name that the person has corrected
/// stays as it is.
pub(super) fn unify(movements: &mut [Movement], corrections: &Corrections) {
    let mut shops = HashMap::new();
    for movement in movements.iter() {
        if let Some(shop) = shop_of(movement)
            && !shops.contains_key(&shop.key)
        {
            shops.insert(shop.key.clone(), Arc::clone(shop));
        }
    }
    shops.retain(|_, shop| corrections.find_by_payee(shop).is_none());

    let full_names = find_full_names(shops.keys().map(String::as_str));
    for movement in movements {
        if let Some(full) = shop_of(movement).and_then(|shop| full_names.get(shop.key.as_str())) {
            movement.payment.payee = Some(Arc::clone(&shops[*full]));
        }
    }
}

fn shop_of(movement: &Movement) -> Option<&Arc<Payee>> {
    let payee = movement.payment.payee.as_ref()?;
    let is_by_card = matches!(
        movement.payment.means,
        None | Some(Means::Card | Means::Unknown)
    );
    (is_by_card && payee.is_company() && !payee.is_transfer).then_some(payee)
}

/// Maps each of these payee keys that is a variant to the key that stands for it.
fn find_full_names<'k>(keys: impl Iterator<Item = &'k str>) -> HashMap<&'k str, &'k str> {
    let mut by_spelling = BTreeMap::<String, Vec<&str>>::new();
    for key in keys {
        by_spelling.entry(spell_out(key)).or_default().push(key);
    }
    let groups = Vec::from_iter(by_spelling);
    let longest = |keys: &[&'k str]| keys.iter().copied().max_by_key(|key| (key.len(), *key));

    let mut full_names = HashMap::new();
    for (index, (spelling, keys)) in groups.iter().enumerate() {
        let longer = |offset: usize| {
            let (other, keys) = groups.get(index + offset)?;
            Some((other.strip_prefix(spelling.as_str())?, keys))
        };

        // With two longer names, nothing says which of them is meant.
        let full = match (longer(1), longer(2)) {
            (Some((rest, longer_keys)), None) if is_left_off(rest, keys) => longest(longer_keys),
            _ => longest(keys),
        };
        if let Some(full) = full {
            let variants = keys.iter().filter(|key| **key != full);
            full_names.extend(variants.map(|key| (*key, full)));
        }
    }
    full_names
}

/// Whether a bank would leave `rest` off a name that it spells like these keys.
fn is_left_off(rest: &str, keys: &[&str]) -> bool {
    match rest.strip_prefix(' ') {
        // "Pharmacie" alone is not the one in Lyon.
        Some(words) => is_town(words) && keys.iter().all(|key| key.contains(' ')),
        None => keys.iter().any(|key| key.len() >= CUT_MIN_BYTES),
    }
}

fn spell_out(key: &str) -> String {
    let words = key.split(' ').map(|word| {
        let abbreviation = ABBREVIATIONS.iter().find(|(short, _)| *short == word);
        abbreviation.map_or(word, |(_, long)| long)
    });
    Vec::from_iter(words.filter(|word| !word.is_empty())).join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_that_is_abbreviated_cut_or_without_its_town_is_the_same_shop() {
        for (variant, full) in [
            ("phie du marche", "pharmacie du marche"),
            ("pharmacie marche", "pharmacie du marche"),
            ("pharmacie des halle", "pharmacie des halles"),
            ("rosen apotheke", "rosen apotheke hamburg"),
            ("hartley hardware sto", "hartley hardware store"),
            ("corner cafe", "the corner cafe"),
        ] {
            let found = find_full_names([variant, full].into_iter());
            assert_eq!(found, [(variant, full)].into());
        }
    }

    #[test]
    fn shops_whose_names_only_begin_alike_stay_apart() {
        for names in [
            &["pharmacie", "pharmacie lyon"][..],
            &["cafe rose", "cafe rosetta"],
            &["pharmacie du marche", "pharmacie du marche couvert"],
            &[
                "rosen apotheke",
                "rosen apotheke berlin",
                "rosen apotheke hamburg",
            ],
        ] {
            assert_eq!(find_full_names(names.iter().copied()), HashMap::new());
        }
    }
}
