//! An offer's file, as the forms for buying and selling fill it in. Figures stay text, since the
//! node checks them.

use allod_api::{OwnOfferJson, TariffRateJson};
use allod_finance::offer::HourRange;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// The node takes a member that is `None` for a missing one.
#[derive(Default, Serialize, Deserialize)]
pub struct OfferFile {
    pub name: Option<String>,
    pub category: Option<String>,
    pub areas: Option<Vec<String>>,
    pub valid: Option<String>,
    pub price: Price,
    pub requires: Vec<Criterion>,
    pub facts: Map<String, Value>,
    pub asks: Vec<String>,
    pub purpose: Option<String>,
    pub keeps: Option<String>,
    /// No form sends these, so that the node names the terms that the company accepts now.
    #[serde(skip_serializing)]
    pub terms: Vec<String>,
}

impl OfferFile {
    pub fn of(offer: &OwnOfferJson) -> Self {
        Self::deserialize(&offer.file).unwrap_or_default()
    }

    pub fn to_json(&self) -> Value {
        serde_json::to_value(self).unwrap_or_default()
    }

    pub fn areas_text(&self) -> String {
        self.areas.as_deref().unwrap_or_default().join(", ")
    }
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub struct Price {
    pub currency: String,
    pub once: Option<String>,
    pub monthly: Option<String>,
    pub kwh: Option<String>,
    pub zone: Option<String>,
    #[serde(default)]
    pub rates: Vec<Rate>,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Rate {
    pub from: Option<String>,
    pub to: Option<String>,
    hours: Option<String>,
    days: Option<Vec<u8>>,
    pub kwh: Option<String>,
}

impl Rate {
    /// One price for the typed hours, or for those of the meter. Returns `None` if the hours can't
    /// be read.
    pub fn off_peak(hours: Option<&str>, kwh: Option<String>) -> Option<Vec<Self>> {
        let rate = Self {
            kwh,
            ..Self::default()
        };
        let Some(hours) = hours else {
            return Some(vec![Self {
                hours: Some(TariffRateJson::METER.into()),
                ..rate
            }]);
        };

        let during = |range: HourRange| {
            let (from, to) = range
                .to_string()
                .split_once('-')
                .map(|(from, to)| (from.into(), to.into()))
                .unzip();
            Self {
                from,
                to,
                ..rate.clone()
            }
        };

        Some(
            HourRange::parse_all(hours)?
                .into_iter()
                .map(during)
                .collect(),
        )
    }
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Criterion {
    pub answer: String,
    pub min: Option<String>,
    pub max: Option<String>,
    pub is: Option<Value>,
}

impl Criterion {
    /// The bounds that it has, with their names.
    pub fn bounds(&self) -> impl Iterator<Item = (&str, &str)> {
        [("min", &self.min), ("max", &self.max)]
            .into_iter()
            .filter_map(|(name, bound)| Some((name, bound.as_deref()?)))
    }
}
