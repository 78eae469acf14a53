//! The rows in which the offers of a category are compared. Each category has its file in `facts/`.

use std::sync::LazyLock;

use allod_protocol::model::{relay::Category, value::Type};
use allod_text::lang::Lang;
use serde::{Deserialize, Deserializer, de::Error};
use strum::EnumCount;

/// In the order of [`Category`].
const FILES: [&str; Category::COUNT] = [
    include_str!("facts/energy.toml"),
    include_str!("facts/phone.toml"),
    include_str!("facts/insurance.toml"),
    include_str!("facts/bank.toml"),
    include_str!("facts/home.toml"),
    include_str!("facts/moving.toml"),
    include_str!("facts/vehicles.toml"),
    include_str!("facts/travel.toml"),
    include_str!("facts/shopping.toml"),
    include_str!("facts/other.toml"),
];

/// One row. Its value is the company's own claim.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Fact {
    pub name: String,
    /// Text, boolean, integer, or decimal for an amount in the offer's currency.
    #[serde(rename = "type", deserialize_with = "deserialize_type")]
    pub of: Type,
    en: String,
    fr: String,
}

impl Fact {
    /// The row's title in a language.
    #[must_use]
    pub fn label(&self, lang: Lang) -> &str {
        match lang {
            Lang::English => &self.en,
            Lang::French => &self.fr,
        }
    }
}

/// The facts of a category, in the order in which they are shown.
#[must_use]
pub fn for_category(category: Category) -> &'static [Fact] {
    #[derive(Deserialize)]
    struct File {
        facts: Vec<Fact>,
    }
    static ALL: LazyLock<[File; FILES.len()]> =
        LazyLock::new(|| FILES.map(|file| toml::from_str(file).expect("a test reads these files")));
    &ALL[category as usize].facts
}

fn deserialize_type<'de, D: Deserializer<'de>>(from: D) -> Result<Type, D::Error> {
    Type::parse(&String::deserialize(from)?).ok_or_else(|| D::Error::custom("not a type"))
}
