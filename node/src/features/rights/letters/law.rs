//! The laws under which letters are written, read from the dated files in `node/letters`.

use std::{collections::BTreeMap, sync::LazyLock};

use allod_protocol::exchanges::rights::Right;
use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::calendar::{Day, Holidays, Period};
use crate::{
    features::rights::right::RightWord,
    messages::{Lang, french_spaces},
};

/// The law of the place where the person lives.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema, ValueEnum)]
#[serde(rename_all = "lowercase")]
pub enum Law {
    Eu,
    Fr,
    Uk,
    California,
}

/// The content of `laws.toml`, which explains its keys.
#[derive(Deserialize)]
pub struct Laws {
    pub as_of: Day,
    pub post_days: i64,
    pub reminder: Period,
    laws: BTreeMap<Law, Rules>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Rules {
    like: Option<Law>,
    needs_text: Vec<RightWord>,
    questions: Vec<String>,
    clocks: BTreeMap<String, Clock>,
    authorities: BTreeMap<String, Authority>,
}

/// The periods of one right under one law.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Clock {
    pub confirm: Option<Period>,
    pub answer: Period,
    pub extended: Option<Period>,
    pub escalation: Option<Period>,
    pub report: Option<Period>,
    pub binds_from: Option<Day>,
    #[serde(default)]
    pub pauses: bool,
    #[serde(default)]
    pub courtesy: bool,
}

/// The authority that hears a complaint. If it has no name, the letter describes it, and `web` helps to find it.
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

macro_rules! data {
    ($file:literal) => {
        LazyLock::new(|| toml::from_str(include_str!(concat!("../../../../letters/", $file))).expect("a test reads it"))
    };
}

pub static LAWS: LazyLock<Laws> = data!("laws.toml");
static COUNTRIES: LazyLock<Countries> = data!("countries.toml");
static HOLIDAYS: LazyLock<HolidayFile> = data!("holidays.toml");
static ENGLISH: LazyLock<toml::Table> = data!("en.toml");
static FRENCH: LazyLock<toml::Table> = data!("fr.toml");

fn country(name: &str) -> Option<&'static Country> {
    let name = name.trim().to_lowercase();
    COUNTRIES.countries.iter().find(|country| country.names.contains(&name))
}

/// Whether a right is about `data` or about a `contract`.
pub fn family(right: RightWord) -> &'static str {
    if matches!(right, RightWord::Cancel | RightWord::Undo) { "contract" } else { "data" }
}

impl Law {
    /// The law to propose. The person sees it and can choose another.
    pub fn of(country_name: &str, postcode: &str, lang: Lang) -> Self {
        // The other French-speaking countries of Europe have postcodes of four digits.
        let seems_french = country_name.is_empty() && lang == Lang::French && postcode.len() == 5;
        Self::known(country_name, postcode).unwrap_or(if seems_french { Self::Fr } else { Self::Eu })
    }

    /// The law of a place, if Allod has its texts.
    pub fn known(country_name: &str, postcode: &str) -> Option<Self> {
        let is_inside = |[first, last]: &[String; 2]| (first.as_str()..=last.as_str()).contains(&postcode);
        country(country_name)
            .filter(|country| country.postcodes.as_ref().is_none_or(is_inside))
            .map(|country| country.law)
    }

    pub fn word(self) -> &'static str {
        ["eu", "fr", "uk", "california"][self as usize]
    }

    fn rules(self) -> &'static Rules {
        &LAWS.laws[&self]
    }

    pub fn holidays(self) -> &'static Holidays {
        &HOLIDAYS.laws[&self]
    }

    pub fn clock(self, right: RightWord) -> &'static Clock {
        let clocks = &self.rules().clocks;
        clocks.get(Right::from(right).word()).unwrap_or(&clocks["data"])
    }

    /// Whether the letter makes no sense without the person's own words.
    pub fn needs_text(self, right: RightWord) -> bool {
        self.rules().needs_text.contains(&right)
    }

    /// Returns the questions that an answer is checked against. The first is the copy of the data.
    pub fn questions(self, right: RightWord) -> &'static [String] {
        match right {
            RightWord::Access => &self.rules().questions,
            RightWord::Port => &self.rules().questions[..1],
            _ => &[],
        }
    }

    pub fn authority(self, right: RightWord, country_name: &str) -> &'static Authority {
        let national = country(country_name).filter(|country| country.law == self && family(right) == "data");
        national.and_then(|country| country.authority.as_ref()).unwrap_or(&self.rules().authorities[family(right)])
    }

    /// A text from the first of these tables that has it. A law's own texts come before those that it shares.
    pub fn text(self, lang: Lang, tables: &[&str], key: &str) -> Option<String> {
        let file: &toml::Table = if lang == Lang::French { &FRENCH } else { &ENGLISH };
        let laws = [Some(self.word()), self.rules().like.map(Self::word), Some("any")];
        let text = laws.into_iter().flatten().filter_map(|law| file.get(law)).find_map(|law| {
            let tables = tables.iter().filter_map(|table| law.get(*table));
            tables.chain([law]).find_map(|table| table.get(key)?.as_str())
        })?;
        Some(if lang == Lang::French { french_spaces(text).into_owned() } else { text.to_owned() })
    }
}
