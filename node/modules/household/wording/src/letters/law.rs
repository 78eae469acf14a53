//! The laws under which letters are written, read from the dated files in `node/modules/household/wording/letters`.

use std::{collections::BTreeMap, sync::LazyLock};

use allod_api::{Day, Law, RightWord};
use allod_messages::{Lang, typeset};
use serde::Deserialize;

use super::calendar::{Holidays, LegalPeriod};

/// The content of `laws.toml`, which explains its keys.
#[derive(Deserialize)]
pub struct Laws {
    pub as_of: Day,
    pub post_days: i64,
    pub reminder: LegalPeriod,
    laws: BTreeMap<Law, LawRules>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct LawRules {
    like: Option<Law>,
    needs_text: Vec<RightWord>,
    questions: Vec<String>,
    clocks: BTreeMap<String, LegalDeadlines>,
    authorities: BTreeMap<String, Authority>,
}

/// The periods of one right under one law.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct LegalDeadlines {
    pub confirm: Option<LegalPeriod>,
    pub answer: LegalPeriod,
    pub extended: Option<LegalPeriod>,
    pub escalation: Option<LegalPeriod>,
    pub report: Option<LegalPeriod>,
    pub binds_from: Option<Day>,
    #[serde(default)]
    pub pauses: bool,
    #[serde(default)]
    pub courtesy: bool,
}

/// The authority that hears a complaint. If it has no name, the letter describes it, and `web`
/// helps to find it.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Authority {
    pub name: String,
    pub address: String,
    pub web: String,
}

#[derive(Deserialize)]
struct Countries {
    countries: Vec<Country>,
}

#[derive(Deserialize)]
struct Country {
    law: Law,
    names: Vec<String>,
    /// The first and last postcode, if the law applies in only a part of the country.
    postcodes: Option<[String; 2]>,
    authority: Option<Authority>,
}

#[derive(Deserialize)]
struct HolidayFile {
    laws: BTreeMap<Law, Holidays>,
}

/// The periods and authorities of each law.
pub static LAWS: LazyLock<Laws> = data!("laws.toml");
static COUNTRIES: LazyLock<Countries> = data!("../../../../core/runtime/countries.toml");
static HOLIDAYS: LazyLock<HolidayFile> = data!("holidays.toml");
static ENGLISH: LazyLock<toml::Table> = data!("en.toml");
static FRENCH: LazyLock<toml::Table> = data!("fr.toml");

fn find_country(name: &str) -> Option<&'static Country> {
    let name = name.trim().to_lowercase();
    COUNTRIES
        .countries
        .iter()
        .find(|country| country.names.contains(&name))
}

/// The law to propose. The person sees it and can choose another.
pub fn propose_law(country_name: &str, postcode: &str, lang: Lang) -> Law {
    // The other French-speaking countries of Europe have postcodes of four digits.
    let seems_french = country_name.is_empty() && lang == Lang::French && postcode.len() == 5;
    find_law(country_name, postcode).unwrap_or(if seems_french { Law::Fr } else { Law::Eu })
}

/// The law of a place, if Allod has its texts.
pub fn find_law(country_name: &str, postcode: &str) -> Option<Law> {
    let is_inside =
        |[first, last]: &[String; 2]| (first.as_str()..=last.as_str()).contains(&postcode);
    find_country(country_name)
        .filter(|country| country.postcodes.as_ref().is_none_or(is_inside))
        .map(|country| country.law)
}

fn rules(law: Law) -> &'static LawRules {
    &LAWS.laws[&law]
}

pub fn holidays(law: Law) -> &'static Holidays {
    &HOLIDAYS.laws[&law]
}

/// The legal deadlines for a right under a law. A right without its own has the general ones for
/// rights about data.
pub fn deadlines(law: Law, right: RightWord) -> &'static LegalDeadlines {
    let clocks = &rules(law).clocks;
    clocks.get(right.word()).unwrap_or(&clocks["data"])
}

/// Whether the letter makes no sense without the person's own words.
pub fn needs_text(law: Law, right: RightWord) -> bool {
    rules(law).needs_text.contains(&right)
}

/// Returns the questions that an answer is checked against. The first is the copy of the data.
pub fn questions(law: Law, right: RightWord) -> &'static [String] {
    match right {
        RightWord::Access => &rules(law).questions,
        RightWord::Port => &rules(law).questions[..1],
        _ => &[],
    }
}

/// The authority that hears a complaint: that of the person's country, or else that of the law.
pub fn authority(law: Law, right: RightWord, country_name: &str) -> &'static Authority {
    if let Some(country) = find_country(country_name)
        && country.law == law
        && !right.is_about_contract()
        && let Some(national) = &country.authority
    {
        return national;
    }
    &rules(law).authorities[right.family()]
}

/// Looks up the letter text `key`. It tries the law's own section, then that of the law which it
/// resembles, then the common one. In each section, the sub-tables named in `tables` come first, in
/// their order.
pub fn find_text(law: Law, lang: Lang, tables: &[&str], key: &str) -> Option<String> {
    let file = lang.pick(&ENGLISH, &FRENCH);
    let law_names = [
        Some(law.word()),
        rules(law).like.map(Law::word),
        Some("any"),
    ];
    let sections = law_names
        .into_iter()
        .flatten()
        .filter_map(|name| file.get(name));

    for section in sections {
        let subsections = tables.iter().filter_map(|table| section.get(*table));
        for table in subsections.chain([section]) {
            if let Some(text) = table.get(key).and_then(toml::Value::as_str) {
                return Some(typeset(lang, text));
            }
        }
    }
    None
}
