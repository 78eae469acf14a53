//! The two notices about a contract: its cancellation, and a move.

use allod_formats::payee::means::Means;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::{CompanyJson, Day, Who};

/// What a cancellation needs to know about a company.
#[derive(Default, Serialize, Deserialize, ToSchema)]
pub struct CancellingJson {
    /// With the addresses that serve for a contract.
    pub company: Who,
    /// The kind that the category of its payments suggests.
    pub guess: Option<ContractKind>,
    /// The code of the person's country; empty if it is not known.
    pub country: String,
    /// The contracts that its payments show.
    pub contracts: Vec<RunningJson>,
    pub today: Day,
}

/// A contract that the payments show.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RunningJson {
    pub price: String,
    pub currency: String,
    /// The next payment, if it is paid once a year.
    pub renews: Option<Day>,
}

/// What the person says about the contract that they cancel.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default, deny_unknown_fields)]
pub struct NoticeRequest {
    pub kind: ContractKind,
    /// Why a shorter period applies, where the rule has one.
    pub reason: String,
    /// What one payment is. It is needed if the company has several contracts.
    pub price: String,
    /// `button` or `insurer`: it was cancelled that way, and no letter is written.
    pub by: Option<Medium>,
}

/// The contract that a cancellation ends. Members that are not known are empty.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct ContractNotice {
    pub kind: ContractKind,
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

/// The kind of a contract, which decides how it is ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum ContractKind {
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

impl ContractKind {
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
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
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

/// The move that a letter tells of.
#[derive(Clone, Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(default)]
pub struct LetterMove {
    pub day: Day,
    pub role: MoveRole,
    /// The customer's number; empty if it is not known.
    pub number: String,
}

/// What a company is to somebody who moves, guessed from the payments. The most urgent comes first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "lowercase")]
pub enum MoveRole {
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

impl MoveRole {
    /// Everybody who moves has these, even if no payment names them.
    pub const ALWAYS: [Self; 5] = [Self::Bank, Self::Employer, Self::Insurer, Self::Energy, Self::Public];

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
