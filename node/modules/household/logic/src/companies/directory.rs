//! Public lists of companies, from datenanfragen.de and from the CNIL's file of organisations with
//! a data protection officer.
//!
//! A list is fetched whole and searched locally, so nobody learns whom the person looks for.

use std::collections::HashMap;

use allod_api::ListedCompanyJson;
use allod_runtime::country;
use allod_text::sender_names::name_key;
use axum::http::Uri;
use itertools::Itertools;
use serde::{Deserialize, Serialize};

use super::register::{CompanyEntry, short_name_key};

/// What links an entry of the register to a listed company.
#[derive(Clone, Copy, PartialEq)]
enum Evidence {
    /// The person has mail from the company's domain.
    Mail,
    /// Only the name is the same.
    Name,
}

/// Whether a company serves a person who lives in the country with the code `home`.
fn serves_country(listed: &ListedCompanyJson, home: Option<&str>, evidence: Evidence) -> bool {
    let address_country = listed
        .address
        .as_deref()
        .and_then(|address| country::find_code(address.lines().last()?));
    let domain_country = listed
        .domain
        .as_deref()
        .and_then(|domain| country::find_code(domain.rsplit('.').next()?));
    let is_abroad = address_country.is_some() && address_country != home;

    match listed.countries.as_slice() {
        [] => !is_abroad,
        // A company abroad with a site of that country is more likely a branch, or another company
        // of the same name.
        codes if codes.iter().any(|code| code == "all") => {
            let has_site_for_home =
                listed.domain.is_some() && (domain_country.is_none() || domain_country == home);
            evidence == Evidence::Mail || !is_abroad || has_site_for_home
        }
        codes => codes.iter().any(|code| Some(code.as_str()) == home),
    }
}

/// The result of looking up a register entry in the public list.
#[derive(Clone, Copy, Default)]
pub struct DirectoryMatch<'d> {
    /// The one listed company that fits, if any.
    pub listed: Option<&'d ListedCompanyJson>,
    /// The name is listed only for some countries, and the person's country is not known.
    pub needs_country: bool,
}

/// The companies of one or more public lists. It is also the format of a list's file.
#[derive(Default, Serialize, Deserialize)]
pub struct Directory {
    /// When the list was published, or else when it was fetched.
    pub date: Option<String>,
    /// Each company with the keys of its names. The key of its own name comes first.
    pub companies: Vec<(ListedCompanyJson, Vec<String>)>,
}

impl Directory {
    /// Returns the companies with a name or domain that contains all words of `text`, closest
    /// first.
    pub fn search(&self, text: &str) -> Vec<&ListedCompanyJson> {
        let words: Vec<String> = text
            .split_whitespace()
            .map(name_key)
            .filter(|word| !word.is_empty())
            .collect();
        if words.is_empty() {
            return Vec::new();
        }

        let whole_query = words.concat();
        let has_all_words = |key: &String| words.iter().all(|word| key.contains(word));
        let mut found: Vec<_> = self
            .companies
            .iter()
            .filter(|(_, keys)| keys.iter().any(has_all_words))
            .collect();

        found.sort_by_cached_key(|(_, keys)| {
            let own_name = &keys[0];
            let is_exact = keys.contains(&whole_query);
            let is_prefix = own_name.starts_with(&whole_query);
            (
                !is_exact,
                !is_prefix,
                !has_all_words(own_name),
                own_name.len(),
            )
        });
        found.into_iter().map(|(listed, _)| listed).collect()
    }

    /// Finds for each entry the listed company that has its domain or else its name, and that
    /// serves `country`. If several fit, none is chosen.
    pub fn match_entries(
        &self,
        entries: &[&CompanyEntry],
        country: &str,
    ) -> Vec<DirectoryMatch<'_>> {
        let matcher = Matcher::new(self, country);
        entries
            .iter()
            .map(|entry| matcher.match_entry(entry))
            .collect()
    }
}

/// An index of a [`Directory`], for a person in one country.
struct Matcher<'d> {
    by_key: HashMap<&'d str, Vec<&'d ListedCompanyJson>>,
    /// The code of the person's country, if Allod knows that country.
    home: Option<&'static str>,
    /// Whether the person has entered no country at all.
    is_country_missing: bool,
}

impl<'d> Matcher<'d> {
    fn new(directory: &'d Directory, country: &str) -> Self {
        let mut by_key: HashMap<&str, Vec<&ListedCompanyJson>> = HashMap::new();
        for (listed, keys) in &directory.companies {
            for key in keys {
                by_key.entry(key).or_default().push(listed);
            }
        }

        Self {
            by_key,
            home: country::find_code(country),
            is_country_missing: country.trim().is_empty(),
        }
    }

    /// Looks an entry up by the domain of its best sender, and then by its name.
    fn match_entry(&self, entry: &CompanyEntry) -> DirectoryMatch<'d> {
        let mut keys = Vec::new();
        if let Some(best) = entry.senders.first() {
            keys.push((name_key(&best.sender), Evidence::Mail));
        }
        // A peer chooses its own name, so that name must not earn it another company's legal name.
        if !entry.keys.is_empty() {
            keys.push((name_key(&entry.name), Evidence::Name));
            keys.push((short_name_key(&entry.name), Evidence::Name));
        }

        let listed = keys
            .iter()
            .find_map(|(key, evidence)| self.find_unique(key, *evidence));
        let is_listed_elsewhere = keys.iter().any(|(key, _)| self.is_listed_elsewhere(key));
        DirectoryMatch {
            listed,
            needs_country: listed.is_none() && is_listed_elsewhere && self.is_country_missing,
        }
    }

    /// Returns the company with this key that serves the person's country, if there is exactly one.
    fn find_unique(&self, key: &str, evidence: Evidence) -> Option<&'d ListedCompanyJson> {
        let candidates = self.by_key.get(key)?.iter().copied();
        candidates
            .filter(|listed| serves_country(listed, self.home, evidence))
            .unique_by(|listed| (&listed.company, &listed.email))
            .exactly_one()
            .ok()
    }

    /// Whether a company with this key serves only other countries than the person's.
    fn is_listed_elsewhere(&self, key: &str) -> bool {
        let mut candidates = self.by_key.get(key).into_iter().flatten();
        candidates.any(|listed| !serves_country(listed, self.home, Evidence::Name))
    }
}

/// Validates an HTTP or HTTPS address, and adds `https://` if it has no scheme.
pub fn parse_web_address(text: &str) -> Option<String> {
    let url = if text.contains("://") {
        text.to_owned()
    } else {
        format!("https://{text}")
    };

    let uri: Uri = url.parse().ok()?;
    let is_http = matches!(uri.scheme_str(), Some("http" | "https"));
    let has_domain = uri.host()?.contains('.');
    (is_http && has_domain).then_some(url)
}
