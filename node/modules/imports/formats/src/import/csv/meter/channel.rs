//! What a meter's reading measures, and how titles and cells say so.

use allod_text::{
    names::plain_title,
    vocabulary::{Flow, WORDS},
};
use csv::StringRecord;
use itertools::Itertools;

use super::times::is_clock;

/// A table with this many columns that are titled like `00:30` has a row for each day.
pub(in crate::import::csv) const HOURS_MIN: usize = 12;

/// Each unit as a word of a title. Of two columns for the same thing, the earlier unit is taken.
const UNIT_WORDS: [(&str, Unit); 15] = [
    ("kwh", Unit::KilowattHour),
    ("wh", Unit::WattHour),
    ("mwh", Unit::MegawattHour),
    ("therm", Unit::Therm),
    ("therms", Unit::Therm),
    ("m3", Unit::CubicMetre),
    ("smc", Unit::CubicMetre),
    ("ccf", Unit::HundredCubicFeet),
    ("gallons", Unit::Gallon),
    ("litres", Unit::Litre),
    ("liter", Unit::Litre),
    ("l", Unit::Litre),
    ("dl", Unit::Decilitre),
    ("kw", Unit::Kilowatt),
    ("w", Unit::Watt),
];

/// Dutch and German words that only the titles of a meter's table contain.
const METER_WORDS: [&str; 5] = [
    "meterstand",
    "zahlerstand",
    "zaehlerstand",
    "teruglever",
    "verbruik",
];

/// What a reading measures, as far as the table states it: the commodity, the direction and the
/// unit.
///
/// Readings and their totals are sorted by it. So the variants of each part stay in the order of
/// their stored texts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(in crate::import::csv) struct Channel {
    pub(in crate::import::csv) commodity: Option<Commodity>,
    pub(in crate::import::csv) flow: Option<Flow>,
    pub(in crate::import::csv) unit: Option<Unit>,
}

impl Channel {
    /// Detects the commodity, the direction and the unit that a title or a cell mentions.
    pub(in crate::import::csv) fn detect(text: &str) -> Self {
        let plain = plain_title(text);
        Self {
            commodity: Commodity::detect(&plain),
            flow: Flow::detect(text),
            unit: Unit::detect(&plain),
        }
    }

    /// Fills in the unknown parts from `other`.
    pub(in crate::import::csv) fn or(self, other: Self) -> Self {
        Self {
            commodity: self.commodity.or(other.commodity),
            flow: self.flow.or(other.flow),
            unit: self.unit.or(other.unit),
        }
    }

    /// The commodity and the direction as one text, such as `gas` or `fed in`. Electricity and
    /// "drawn" are the defaults, and are left out. The text is a part of a reading's identity.
    pub(in crate::import::csv) fn suffix(self) -> String {
        let commodity = self
            .commodity
            .filter(|commodity| *commodity != Commodity::Electricity);
        let flow = self.flow.filter(|flow| *flow != Flow::Drawn);
        [
            commodity.map_or("", Commodity::as_str),
            flow.map_or("", Flow::as_str),
        ]
        .concat()
    }

    /// Whether this is electricity that was drawn from the grid. An unknown commodity or direction
    /// is taken to be that.
    pub(in crate::import::csv) fn is_drawn_electricity(self) -> bool {
        matches!(self.commodity, None | Some(Commodity::Electricity))
            && matches!(self.flow, None | Some(Flow::Drawn))
    }

    pub(in crate::import::csv) fn is_gas_or_water(self) -> bool {
        matches!(self.commodity, Some(Commodity::Gas | Commodity::Water))
    }

    /// Whether its unit is one of watts or watt-hours.
    pub(in crate::import::csv) fn is_energy_or_power(self) -> bool {
        matches!(
            self.unit,
            Some(
                Unit::Watt
                    | Unit::Kilowatt
                    | Unit::WattHour
                    | Unit::KilowattHour
                    | Unit::MegawattHour
            )
        )
    }
}

/// What is supplied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(in crate::import::csv) enum Commodity {
    Electricity,
    Gas,
    Water,
}

impl Commodity {
    /// Detects the commodity that a normalised title or cell mentions, in any known language.
    fn detect(plain: &str) -> Option<Self> {
        let words = &WORDS.meters;
        if words.gas.occur_in(plain) {
            Some(Self::Gas)
        } else if words.electricity.occur_in(plain) {
            Some(Self::Electricity)
        } else if words.water.occur_in(plain) {
            Some(Self::Water)
        } else {
            None
        }
    }

    /// The text that is stored.
    pub(in crate::import::csv) const fn as_str(self) -> &'static str {
        match self {
            Self::Electricity => "electricity",
            Self::Gas => "gas",
            Self::Water => "water",
        }
    }
}

/// A unit of energy, of volume, or of mean power.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(in crate::import::csv) enum Unit {
    MegawattHour,
    Watt,
    WattHour,
    HundredCubicFeet,
    Decilitre,
    Gallon,
    Kilowatt,
    KilowattHour,
    Litre,
    CubicMetre,
    Therm,
}

impl Unit {
    /// Finds the unit that a normalised title names.
    pub(in crate::import::csv) fn detect(plain: &str) -> Option<Self> {
        // A single letter counts only at the end, since the French "l’énergie" has no litres in it.
        let has_word = |word: &str| {
            if word.len() == 1 {
                plain.rsplit('_').next() == Some(word)
            } else {
                plain.split('_').contains(&word)
            }
        };
        match UNIT_WORDS.iter().find(|(word, _)| has_word(word)) {
            Some((_, unit)) => Some(*unit),
            None if plain.ends_with("k_wh") => Some(Self::KilowattHour),
            None => None,
        }
    }

    /// Ranks a column's unit. Of two columns for the same thing, the lower rank is taken.
    pub(in crate::import::csv) fn rank(unit: Option<Self>) -> usize {
        UNIT_WORDS
            .iter()
            .position(|(_, known)| Some(*known) == unit)
            .unwrap_or(UNIT_WORDS.len())
    }

    /// How many watts one of this unit is, if it is a unit of power.
    pub(in crate::import::csv) const fn watts(self) -> Option<i64> {
        match self {
            Self::Kilowatt => Some(1_000),
            Self::Watt => Some(1),
            _ => None,
        }
    }

    /// The symbol that is stored.
    pub(in crate::import::csv) const fn as_str(self) -> &'static str {
        match self {
            Self::MegawattHour => "MWh",
            Self::Watt => "W",
            Self::WattHour => "Wh",
            Self::HundredCubicFeet => "ccf",
            Self::Decilitre => "dl",
            Self::Gallon => "gal",
            Self::Kilowatt => "kW",
            Self::KilowattHour => "kWh",
            Self::Litre => "l",
            Self::CubicMetre => "m³",
            Self::Therm => "therm",
        }
    }
}

/// Whether these are titles that only a meter's table has.
pub(in crate::import::csv) fn are_meter_titles(titles: &StringRecord) -> bool {
    titles.iter().any(is_meter_title)
        || titles.iter().filter(|title| is_clock(title)).count() >= HOURS_MIN
}

/// Whether a column title is typical of a meter's table. It has a unit of energy or volume, a word
/// for meter readings, or a commodity with a direction. Titles of other figures, such as prices,
/// are excluded.
fn is_meter_title(title: &str) -> bool {
    let plain = plain_title(title);
    let channel = Channel::detect(title);
    let has_meter_word = METER_WORDS.iter().any(|word| plain.contains(word));
    let has_meter_unit = matches!(
        channel.unit,
        Some(
            Unit::KilowattHour
                | Unit::WattHour
                | Unit::MegawattHour
                | Unit::CubicMetre
                | Unit::Therm
                | Unit::Kilowatt
        )
    );
    let names_supply = channel.commodity.is_some() && channel.flow.is_some();
    (has_meter_unit || has_meter_word || names_supply) && !WORDS.meters.other.occur_in(&plain)
}

/// Whether a cell is a meter's unit and nothing else.
pub(in crate::import::csv) fn is_energy_unit(cell: &str) -> bool {
    cell.len() <= 6
        && ["kwh", "wh", "m3", "m³", "therms"].contains(&cell.trim().to_lowercase().as_str())
}
