//! Public lists of companies, from datenanfragen.de and from the CNIL's file of organisations with
//! a data protection officer.
//!
//! A list is fetched whole and searched locally, so nobody learns whom the person looks for.

use std::collections::HashMap;

use allod_api::ListedCompanyJson;
use allod_core::country;
use allod_formats::import::mail::name_key;
use axum::http::Uri;
use itertools::Itertools;
use serde::{Deserialize, Serialize};

use super::register::{Entry, short_name_key};

/// Whether a company serves a person in the country `home`. `wrote` means that the person has mail
/// from its domain.
fn serves(listed: &ListedCompanyJson, home: Option<&str>, wrote: bool) -> bool {
    let seat = listed
        .address
        .as_deref()
        .and_then(|address| country::find_code(address.lines().last()?));
    let ending = listed
        .domain
        .as_deref()
        .and_then(|domain| country::find_code(domain.rsplit('.').next()?));
    match listed.countries.as_slice() {
        [] => seat.is_none() || seat == home,
        // A firm abroad with a site of that country is more likely a branch, or another firm of the
        // same name.
        all if all.iter().any(|code| code == "all") => {
            let is_for_anybody = listed.domain.is_some() && (ending.is_none() || ending == home);
            wrote || seat.is_none() || seat == home || is_for_anybody
        }
        codes => codes.iter().any(|code| Some(code.as_str()) == home),
    }
}

/// The result of looking up a register entry in the public list.
#[derive(Clone, Copy, Default)]
pub struct Match<'d> {
    pub listed: Option<&'d ListedCompanyJson>,
    /// The name is listed only for some countries, and the person's country is not known.
    pub needs_country: bool,
}

#[derive(Default, Serialize, Deserialize)]
pub struct Directory {
    pub date: Option<String>,
    /// Each company with the keys of its names. The key of its own name comes first.
    pub companies: Vec<(ListedCompanyJson, Vec<String>)>,
}

impl Directory {
    /// Returns the companies with a name or domain that contains all of these words, closest first.
    pub fn find(&self, text: &str) -> Vec<&ListedCompanyJson> {
        let words: Vec<String> = text
            .split_whitespace()
            .map(name_key)
            .filter(|word| !word.is_empty())
            .collect();
        let fits =
            |name: &String| !words.is_empty() && words.iter().all(|word| name.contains(word));
        let whole = words.concat();
        let found = self
            .companies
            .iter()
            .filter(|(_, keys)| keys.iter().any(fits))
            .sorted_by_cached_key(|(_, keys)| {
                (
                    !keys.contains(&whole),
                    !keys[0].starts_with(&whole),
                    !fits(&keys[0]),
                    keys[0].len(),
                )
            });
        found.map(|(listed, _)| listed).collect()
    }

    /// Finds for each entry the listed company that has its domain or else its name, and that
    /// serves `country`. If several fit, none is chosen.
    pub fn matches(&self, entries: &[Entry], country: &str) -> Vec<Match<'_>> {
        let mut by_key: HashMap<&str, Vec<&ListedCompanyJson>> = HashMap::new();
        for (listed, keys) in &self.companies {
            keys.iter()
                .for_each(|key| by_key.entry(key).or_default().push(listed));
        }

        let home = country::find_code(country);
        let only = |key: &str, wrote: bool| {
            let found = by_key
                .get(key)?
                .iter()
                .copied()
                .filter(|listed| serves(listed, home, wrote));
            found
                .unique_by(|listed| (&listed.company, &listed.email))
                .exactly_one()
                .ok()
        };

        let of = |entry: &Entry| {
            let mut keys = Vec::from_iter(
                entry
                    .senders
                    .first()
                    .map(|best| (name_key(&best.sender), true)),
            );
            // A peer chooses its own name, so that name must not earn it another company's legal
            // name.
            if !entry.keys.is_empty() {
                keys.extend([
                    (name_key(&entry.name), false),
                    (short_name_key(&entry.name), false),
                ]);
            }

            let listed = keys.iter().find_map(|(key, wrote)| only(key, *wrote));
            let mut named = keys
                .iter()
                .filter_map(|(key, _)| by_key.get(key.as_str()))
                .flatten();
            let is_withheld = listed.is_none() && named.any(|listed| !serves(listed, home, false));
            Match {
                listed,
                needs_country: is_withheld && country.trim().is_empty(),
            }
        };
        entries.iter().map(of).collect()
    }
}

/// A web address with its scheme, if the text is one.
pub fn web_address(text: &str) -> Option<String> {
    let url = if text.contains("://") {
        text.to_owned()
    } else {
        format!("https://{text}")
    };
    let uri: Uri = url.parse().ok()?;
    (matches!(uri.scheme_str(), Some("http" | "https")) && uri.host()?.contains('.')).then_some(url)
}
