//! Whom to tell of a move, in which order, and what each of them needs.

use std::{collections::BTreeMap, sync::LazyLock};

use allod_core::country;
use allod_formats::payee::means::Means;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::calendar::Day;
use crate::{
    features::{
        companies::{things::answers, who::CompanyJson},
        records::sender::ADDRESS,
    },
    messages::{Lang, Messages, french_spaces},
};

/// What a company is to somebody who moves, guessed from the payments. The most urgent comes first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[schema(as = MoveRole)]
pub enum Role {
    Bank,
    Employer,
    Insurer,
    Energy,
    Public,
    Landlord,
    Phone,
    Supplier,
    /// It has the address and no contract, so it gets a correction and not a notice.
    #[default]
    Other,
}

impl Role {
    /// Everybody who moves has these, even if no payment names them.
    const ALWAYS: [Self; 5] = [Self::Bank, Self::Employer, Self::Insurer, Self::Energy, Self::Public];

    pub fn of(company: &CompanyJson) -> Self {
        let Some(paid) = company.bank.as_ref().filter(|paid| !paid.is_at_a_till()) else { return Self::Other };
        match company.guess.category.as_deref().unwrap_or_default() {
            _ if paid.salaries > 0 => Self::Employer,
            _ if paid.means.contains(&Means::Rent) => Self::Landlord,
            "bank" | "loans" => Self::Bank,
            "insurance" => Self::Insurer,
            "energy" => Self::Energy,
            "taxes" => Self::Public,
            _ if !paid.contract => Self::Other,
            "health" => Self::Insurer,
            "phone" => Self::Phone,
            _ => Self::Supplier,
        }
    }

    pub fn word(self) -> String {
        format!("{self:?}").to_lowercase()
    }
}

/// The move that a letter tells of.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default)]
#[schema(as = LetterMove)]
pub struct Move {
    pub day: Day,
    pub role: Role,
    /// The customer's number; empty if it is not known.
    pub number: String,
}

/// Those of one role.
pub struct Group {
    pub role: Role,
    pub companies: Vec<CompanyJson>,
    /// The public bodies of the country, each with what it needs.
    pub bodies: Vec<[String; 2]>,
}

#[derive(Deserialize)]
struct Body {
    en: [String; 2],
    fr: [String; 2],
}

static BODIES: LazyLock<BTreeMap<String, Vec<Body>>> =
    LazyLock::new(|| toml::from_str(include_str!("../../../../letters/moving.toml")).expect("a test reads it"));

impl Group {
    /// Sorts the companies that have a contract or may have the address. A shop that was paid at a till has neither.
    pub fn all(companies: Vec<CompanyJson>, lives_in: &str, lang: Lang) -> Vec<Self> {
        let mut by_role: BTreeMap<Role, Vec<CompanyJson>> = Role::ALWAYS.map(|role| (role, Vec::new())).into();
        for mut company in companies {
            company.holds.retain(|hold| answers(&hold.what, ADDRESS));
            if !company.holds.is_empty() {
                by_role.entry(Role::of(&company)).or_default().push(company);
            }
        }
        let bodies = country::code(lives_in).and_then(|code| BODIES.get(code)).unwrap_or(&BODIES["any"]);
        let written = |body: &Body| match lang {
            Lang::English => body.en.clone(),
            Lang::French => body.fr.each_ref().map(|text| french_spaces(text).into_owned()),
        };
        let group = |(role, mut companies): (Role, Vec<CompanyJson>)| {
            companies.sort_by_key(|company| !company.holds.iter().any(|hold| hold.sure));
            Self { role, companies, bodies: bodies.iter().filter(|_| role == Role::Public).map(written).collect() }
        };
        by_role.into_iter().map(group).collect()
    }

    /// Its title, and what those in it need.
    pub fn texts(&self, lang: Lang) -> [String; 2] {
        ["role", "needs"].map(|part| Messages::of(lang).word(&format!("letter-move-{part}-{}", self.role.word())))
    }
}
