//! The rules for ending each kind of contract, from `node/modules/household/wording/letters/contracts.toml`.

use std::sync::LazyLock;

use allod_api::{ContractKind, ContractNotice, Day, Law, Medium};
use allod_messages::{Lang, Messages, letter_format::long_date, typeset};
use allod_runtime::country;
use serde::Deserialize;

use super::calendar::LegalPeriod;

/// A letter for a German tenancy that arrives by this day of a month is in time, whichever days are
/// working days.
const IN_TIME_FOR_THE_MONTH: i8 = 3;

/// One rule of `contracts.toml`, which explains its keys.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct TerminationRule {
    country: String,
    kinds: Vec<ContractKind>,
    pub source: String,
    version: String,
    ends: Option<Ending>,
    pub shorter: Option<LegalPeriod>,
    ways: Option<Vec<Medium>>,
    #[serde(default)]
    instead: Vec<Medium>,
    en: toml::Table,
    fr: toml::Table,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Ending {
    After(LegalPeriod),
    Yearly(i8),
    MonthAfterNext,
}

#[derive(Deserialize)]
struct Rules {
    rules: Vec<TerminationRule>,
}

static RULES: LazyLock<Rules> = data!("contracts.toml");

impl TerminationRule {
    /// One of the rule's texts, such as `rule` or `cite`.
    pub fn text(&self, lang: Lang, key: &str) -> Option<String> {
        Some(typeset(
            lang,
            lang.pick(&self.en, &self.fr).get(key)?.as_str()?,
        ))
    }
}

/// The rule for this kind and country, if it was checked at a source.
pub fn find_rule(notice: &ContractNotice) -> Option<&'static TerminationRule> {
    RULES
        .rules
        .iter()
        .find(|rule| rule.country == notice.country && rule.kinds.contains(&notice.kind))
}

/// The only valid ways to send a cancellation, or `None` if it need not be on paper. Where the law
/// is not known, a tenancy is assumed to need paper.
pub fn paper_ways(notice: &ContractNotice) -> Option<&'static [Medium]> {
    match find_rule(notice) {
        Some(rule) => rule.ways.as_deref(),
        None if notice.kind.is_tenancy() => Some(&[Medium::Post, Medium::Hand]),
        None => None,
    }
}

/// The ways without a letter that the law provides, the best first.
pub fn ways_without_letter(notice: &ContractNotice) -> &'static [Medium] {
    find_rule(notice).map_or(&[], |rule| &rule.instead)
}

/// Whether this contract can be cancelled in this way.
pub fn allows_medium(notice: &ContractNotice, by: Medium) -> bool {
    match paper_ways(notice) {
        Some(ways) => ways.contains(&by),
        None => by != Medium::Insurer || ways_without_letter(notice).contains(&by),
    }
}

/// The likely last day of a contract whose cancellation arrives on `arrival`, sent by the medium
/// `by`. Returns `None` if the law is not known or the day depends on the contract. These periods
/// do not move for a weekend or a holiday.
pub fn last_day(notice: &ContractNotice, arrival: Day, by: Option<Medium>) -> Option<Day> {
    let rule = find_rule(notice)?;
    if by == Some(Medium::Insurer) {
        // Article R113-12 presumes that the new insurer's notice arrives on the next day.
        return Some(LegalPeriod::Months(1).after(arrival.add_days(1)));
    }

    Some(match rule.ends? {
        Ending::After(period) => match rule.shorter {
            Some(shorter) if !notice.reason.is_empty() => shorter.after(arrival),
            _ => period.after(arrival),
        },
        Ending::MonthAfterNext => {
            let months = if arrival.date().day() <= IN_TIME_FOR_THE_MONTH {
                2
            } else {
                3
            };
            LegalPeriod::Months(months).after(arrival).end_of_month()
        }
        Ending::Yearly(months) => {
            let earliest = LegalPeriod::Months(months).after(arrival);
            let mut renewals = std::iter::successors(notice.renews, |day| {
                Some(LegalPeriod::Months(12).after(*day))
            });
            let renewal = renewals.find(|day| *day >= earliest)?;
            renewal.add_days(-1).max(arrival)
        }
    })
}

/// The rule in plain words, or that Allod has not checked it.
pub fn rule_note(notice: &ContractNotice, lang: Lang) -> String {
    if let Some(text) = find_rule(notice).and_then(|rule| rule.text(lang, "rule")) {
        return text;
    }

    let id = if notice.kind.is_tenancy() {
        "letter-unchecked-tenancy"
    } else {
        "letter-unchecked"
    };
    Messages::of(lang).text(id)
}

/// Which law was read, and in which version.
pub fn source_note(notice: &ContractNotice, lang: Lang) -> String {
    let Some(rule) = find_rule(notice) else {
        return Messages::of(lang).text("letter-cites-nothing");
    };

    let version = match Day::parse(&rule.version) {
        Some(day) => long_date(day.0, lang),
        None => rule.version.clone(),
    };
    let cite = rule.text(lang, "cite").unwrap_or_default();
    Messages::of(lang).text(msg!("letter-rule-source", cite, version))
}

/// The code of the country whose rules for contracts apply: the one that the person lives in,
/// unless they chose another law. It is empty if no country's rules are known to apply.
pub fn country_of(lives_in: &str, chosen: Option<Law>) -> String {
    let own = country::find_code(lives_in).unwrap_or_default();
    match chosen {
        Some(Law::Fr) => "fr",
        Some(Law::Eu) if own != "fr" => own,
        Some(_) => "",
        None => own,
    }
    .to_owned()
}

#[cfg(test)]
mod tests {
    use allod_api::ContractKind::*;

    use super::*;

    #[test]
    fn the_last_day_follows_the_rule_of_the_kind_and_the_country() {
        for (country, kind, arrival, by, reason, expected) in [
            ("fr", Tenancy, "2026-11-30", Medium::Post, "", "2027-02-28"),
            (
                "fr",
                Tenancy,
                "2026-11-30",
                Medium::Hand,
                "zone tendue",
                "2026-12-30",
            ),
            (
                "fr",
                Furnished,
                "2026-12-01",
                Medium::Post,
                "",
                "2027-01-01",
            ),
            (
                "fr",
                Phone,
                "2026-12-01",
                Medium::Email,
                "no reason counts here",
                "2026-12-11",
            ),
            (
                "fr",
                Insurance,
                "2026-12-01",
                Medium::Email,
                "",
                "2027-01-31",
            ),
            (
                "fr",
                Insurance,
                "2026-12-02",
                Medium::Email,
                "",
                "2028-01-31",
            ),
            (
                "fr",
                Insurance,
                "2026-12-02",
                Medium::Insurer,
                "",
                "2027-01-03",
            ),
            ("de", Tenancy, "2026-12-03", Medium::Post, "", "2027-02-28"),
            ("de", Tenancy, "2026-12-07", Medium::Post, "", "2027-03-31"),
            ("gb", Tenancy, "2026-12-01", Medium::Post, "", ""),
            ("fr", Other, "2026-12-01", Medium::Email, "", ""),
        ] {
            let country = country.to_owned();
            let reason = reason.to_owned();
            let renews = Day::parse("2027-02-01");
            let notice = ContractNotice {
                kind,
                country,
                reason,
                renews,
                ..ContractNotice::default()
            };
            assert_eq!(
                last_day(&notice, Day::parse(arrival).unwrap(), Some(by)),
                Day::parse(expected),
                "{notice:?}"
            );
            assert_eq!(allows_medium(&notice, Medium::Email), !kind.is_tenancy());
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
