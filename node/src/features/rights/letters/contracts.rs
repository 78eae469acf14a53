//! The kinds of contract, and the rules for ending each, from `node/letters/contracts.toml`.

use std::sync::LazyLock;

use clap::ValueEnum;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::calendar::{Day, Period};
use crate::messages::{Facts, Lang, Messages, french_spaces};

/// A letter for a German tenancy that arrives by this day of a month is in time, whichever days are working days.
const IN_TIME_FOR_THE_MONTH: i8 = 3;

/// The kind of a contract, which decides how it is ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema, ValueEnum)]
#[serde(rename_all = "lowercase")]
#[schema(as = ContractKind)]
pub enum Kind {
    Subscription,
    Phone,
    Energy,
    Insurance,
    Health,
    Tenancy,
    Furnished,
    #[default]
    Other,
}

impl Kind {
    /// Guesses the kind from the category of the payments.
    pub fn of_category(category: &str) -> Option<Self> {
        match category {
            "leisure" => Some(Self::Subscription),
            "phone" => Some(Self::Phone),
            "energy" => Some(Self::Energy),
            "insurance" => Some(Self::Insurance),
            "health" => Some(Self::Health),
            "home" => Some(Self::Tenancy),
            _ => None,
        }
    }

    pub fn word(self) -> String {
        format!("{self:?}").to_lowercase()
    }

    pub fn is_tenancy(self) -> bool {
        matches!(self, Self::Tenancy | Self::Furnished)
    }
}

/// How a letter went out, or how a contract was cancelled without one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema, ValueEnum)]
#[serde(rename_all = "lowercase")]
#[schema(as = LetterMedium)]
pub enum Medium {
    Email,
    Post,
    Form,
    Hand,
    Button,
    Insurer,
}

impl Medium {
    pub fn word(self) -> &'static str {
        ["email", "post", "form", "hand", "button", "insurer"][self as usize]
    }

    /// Whether it is the company's cancel button, or a new insurer who gives notice.
    pub fn needs_no_letter(self) -> bool {
        matches!(self, Self::Button | Self::Insurer)
    }
}

/// One rule of `contracts.toml`, which explains its keys.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Rule {
    country: String,
    kinds: Vec<Kind>,
    pub source: String,
    version: String,
    ends: Option<Ending>,
    pub shorter: Option<Period>,
    ways: Option<Vec<Medium>>,
    #[serde(default)]
    instead: Vec<Medium>,
    en: toml::Table,
    fr: toml::Table,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Ending {
    After(Period),
    Yearly(i8),
    MonthAfterNext,
}

#[derive(Deserialize)]
struct Rules {
    rules: Vec<Rule>,
}

static RULES: LazyLock<Rules> =
    LazyLock::new(|| toml::from_str(include_str!("../../../../letters/contracts.toml")).expect("a test reads it"));

impl Rule {
    pub fn text(&self, lang: Lang, key: &str) -> Option<String> {
        match lang {
            Lang::English => Some(self.en.get(key)?.as_str()?.to_owned()),
            Lang::French => Some(french_spaces(self.fr.get(key)?.as_str()?).into_owned()),
        }
    }
}

/// The contract that a cancellation ends. Members that are not known are empty.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default)]
#[schema(as = LetterNotice)]
pub struct Notice {
    pub kind: Kind,
    /// The code of the country whose rule applies.
    pub country: String,
    /// The contract's or the customer's number. For a tenancy, the address of the home.
    pub number: String,
    /// Why a shorter period applies.
    pub reason: String,
    /// Its price, if the company is paid for other things too.
    pub price: String,
    /// The next payment, if it is paid once a year.
    pub renews: Option<Day>,
}

impl Notice {
    /// The rule for this kind and country, if it was checked at a source.
    pub fn rule(&self) -> Option<&'static Rule> {
        RULES.rules.iter().find(|rule| rule.country == self.country && rule.kinds.contains(&self.kind))
    }

    /// The only valid ways to send the letter, if it must be on paper. Where the law is not known, a tenancy must too.
    pub fn paper_ways(&self) -> Option<&'static [Medium]> {
        match self.rule() {
            Some(rule) => rule.ways.as_deref(),
            None => self.kind.is_tenancy().then_some(&[Medium::Post, Medium::Hand][..]),
        }
    }

    /// The ways without a letter that the law provides, the best first.
    pub fn instead(&self) -> &'static [Medium] {
        self.rule().map_or(&[], |rule| &rule.instead)
    }

    pub fn allows(&self, by: Medium) -> bool {
        self.paper_ways().map_or(by != Medium::Insurer || self.instead().contains(&by), |ways| ways.contains(&by))
    }

    /// The likely last day of the contract. These periods do not move for a weekend or a holiday.
    pub fn last_day(&self, arrival: Day, by: Option<Medium>) -> Option<Day> {
        let rule = self.rule()?;
        if by == Some(Medium::Insurer) {
            // Article R113-12 presumes that the new insurer's notice arrives on the next day.
            return Some(Period::Months(1).after(arrival.plus(1)));
        }
        Some(match rule.ends? {
            Ending::After(period) => rule.shorter.filter(|_| !self.reason.is_empty()).unwrap_or(period).after(arrival),
            Ending::MonthAfterNext => {
                let months = if arrival.date().day() <= IN_TIME_FOR_THE_MONTH { 2 } else { 3 };
                Period::Months(months).after(arrival).end_of_month()
            }
            Ending::Yearly(months) => {
                let earliest = Period::Months(months).after(arrival);
                let mut dates = std::iter::successors(self.renews, |day| Some(Period::Months(12).after(*day)));
                dates.find(|day| *day >= earliest)?.plus(-1).max(arrival)
            }
        })
    }

    /// The rule in plain words, or that Allod has not checked it.
    pub fn rule_note(&self, lang: Lang) -> String {
        self.rule().and_then(|rule| rule.text(lang, "rule")).unwrap_or_else(|| {
            let id = if self.kind.is_tenancy() { "letter-unchecked-tenancy" } else { "letter-unchecked" };
            Messages::of(lang).word(id)
        })
    }

    /// Which law was read, and in which version.
    pub fn source_note(&self, lang: Lang) -> String {
        let Some(rule) = self.rule() else { return Messages::of(lang).word("letter-cites-nothing") };
        let version = Day::parse(&rule.version).map_or_else(|| rule.version.clone(), |day| day.long(lang));
        let facts = Facts::none().text("cite", rule.text(lang, "cite").unwrap_or_default()).text("version", version);
        Messages::of(lang).text("letter-rule-source", &facts)
    }
}

#[cfg(test)]
mod tests {
    use super::{Kind::*, *};

    #[test]
    fn the_last_day_follows_the_rule_of_the_kind_and_the_country() {
        for (country, kind, arrival, by, reason, expected) in [
            ("fr", Tenancy, "2026-11-30", Medium::Post, "", "2027-02-28"),
            ("fr", Tenancy, "2026-11-30", Medium::Hand, "zone tendue", "2026-12-30"),
            ("fr", Furnished, "2026-12-01", Medium::Post, "", "2027-01-01"),
            ("fr", Phone, "2026-12-01", Medium::Email, "no reason counts here", "2026-12-11"),
            ("fr", Insurance, "2026-12-01", Medium::Email, "", "2027-01-31"),
            ("fr", Insurance, "2026-12-02", Medium::Email, "", "2028-01-31"),
            ("fr", Insurance, "2026-12-02", Medium::Insurer, "", "2027-01-03"),
            ("de", Tenancy, "2026-12-03", Medium::Post, "", "2027-02-28"),
            ("de", Tenancy, "2026-12-07", Medium::Post, "", "2027-03-31"),
            ("gb", Tenancy, "2026-12-01", Medium::Post, "", ""),
            ("fr", Other, "2026-12-01", Medium::Email, "", ""),
        ] {
            let (country, reason, renews) = (country.to_owned(), reason.to_owned(), Day::parse("2027-02-01"));
            let notice = Notice { kind, country, reason, renews, ..Notice::default() };
            assert_eq!(notice.last_day(Day::parse(arrival).unwrap(), Some(by)), Day::parse(expected), "{notice:?}");
            assert_eq!(notice.allows(Medium::Email), !kind.is_tenancy());
        }
    }

    #[test]
    fn each_rule_names_its_source_and_has_the_same_texts_in_both_languages() {
        for rule in &RULES.rules {
            assert!(rule.source.starts_with("https://") && rule.version.starts_with("20"));
            assert!(rule.en.keys().eq(rule.fr.keys()), "{}", rule.source);
            assert!(rule.en.contains_key("cite") && rule.en.contains_key("rule"));
            assert_eq!(rule.shorter.is_some(), rule.en.contains_key("shorter"));
        }
    }
}
