//! Whom to tell of a move, in which order, and what each of them needs.

use std::{collections::BTreeMap, sync::LazyLock};

use allod_api::{ADDRESS_PATH, CompanyJson, MoveRole, things::answers};
use allod_core::country;
use serde::Deserialize;

use crate::{Lang, Messages, typeset};

/// Those of one role.
pub struct Group {
    pub role: MoveRole,
    pub companies: Vec<CompanyJson>,
    /// The public bodies of the country, each with what it needs.
    pub bodies: Vec<[String; 2]>,
}

#[derive(Deserialize)]
struct Body {
    en: [String; 2],
    fr: [String; 2],
}

static BODIES: LazyLock<BTreeMap<String, Vec<Body>>> = data!("moving.toml");

impl Group {
    /// Sorts the companies that have a contract or may have the address. A shop that was paid at a till has neither.
    pub fn all(companies: Vec<CompanyJson>, lives_in: &str, lang: Lang) -> Vec<Self> {
        let mut by_role: BTreeMap<MoveRole, Vec<CompanyJson>> = MoveRole::ALWAYS.map(|role| (role, Vec::new())).into();
        for mut company in companies {
            company.holds.retain(|hold| answers(&hold.what, ADDRESS_PATH));
            if !company.holds.is_empty() {
                by_role.entry(MoveRole::of(&company)).or_default().push(company);
            }
        }
        let bodies = country::code(lives_in).and_then(|code| BODIES.get(code)).unwrap_or(&BODIES["any"]);
        let written = |body: &Body| lang.pick(&body.en, &body.fr).each_ref().map(|text| typeset(lang, text));
        let group = |(role, mut companies): (MoveRole, Vec<CompanyJson>)| {
            companies.sort_by_key(|company| !company.holds.iter().any(|hold| hold.sure));
            Self { role, companies, bodies: bodies.iter().filter(|_| role == MoveRole::Public).map(written).collect() }
        };
        by_role.into_iter().map(group).collect()
    }

    /// Its title, and what those in it need.
    pub fn texts(&self, lang: Lang) -> [String; 2] {
        ["role", "needs"].map(|part| Messages::of(lang).text(format!("letter-move-{part}-{}", self.role.word())))
    }
}
