//! The two notices about a contract: its cancellation, and a move.

use crate::{CompanyJson, Day, Means, Who};

json_structs! {
    /// What a cancellation needs to know about a company.
    #[derive(Default)]
    pub struct CancellingJson {
        /// With the addresses that serve for a contract.
        company: Who,
        /// The kind that the category of its payments suggests.
        guess: Option<ContractKind>,
        /// The code of the person's country; empty if it is not known.
        country: String,
        /// The contracts that its payments show.
        contracts: Vec<RunningJson>,
        today: Day,
    }

    /// A contract that the payments show.
    pub struct RunningJson {
        price: String,
        currency: String,
        /// The renewal date that the person set, or else the next payment if it is paid once a year.
        renews: Option<Day>,
    }

    /// What the person says about the contract that they cancel.
    #[derive(Clone, Default)]
    #[serde(default, deny_unknown_fields)]
    pub struct NoticeRequest {
        kind: ContractKind,
        /// Why a shorter period applies, where the rule has one.
        reason: String,
        /// What one payment is. It is needed if the company has several contracts.
        price: String,
        /// `button` or `insurer`: it was cancelled that way, and no letter is written.
        by: Option<Medium>,
    }

    /// The contract that a cancellation ends. Members that are not known are empty.
    #[derive(Clone, Default)]
    #[serde(default)]
    pub struct ContractNotice {
        kind: ContractKind,
        /// The code of the country whose rule applies.
        country: String,
        /// The contract's or the customer's number. For a tenancy, the address of the home.
        number: String,
        /// Why a shorter period applies.
        reason: String,
        /// Its price, if the company is paid for other things too.
        price: String,
        /// The renewal date that the person set, or else the next payment if it is paid once a year.
        renews: Option<Day>,
    }
}

json_enums! {
    /// The kind of a contract, which decides how it is ended.
    #[derive(Default)]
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
}

impl ContractKind {
    /// Guesses the kind from the category of the payments.
    pub fn from_category(category: &str) -> Option<Self> {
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

    /// Its name in JSON.
    pub fn word(self) -> String {
        format!("{self:?}").to_lowercase()
    }

    pub fn is_tenancy(self) -> bool {
        matches!(self, Self::Tenancy | Self::Furnished)
    }
}

json_enums! {
    /// How a letter went out, or how a contract was cancelled without one.
    #[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
    pub enum Medium {
        Email,
        Post,
        Form,
        Hand,
        Button,
        Insurer,
    }
}

impl Medium {
    /// Its name in JSON.
    pub fn word(self) -> &'static str {
        match self {
            Self::Email => "email",
            Self::Post => "post",
            Self::Form => "form",
            Self::Hand => "hand",
            Self::Button => "button",
            Self::Insurer => "insurer",
        }
    }

    /// Whether it is the company's cancel button, or a new insurer who gives notice.
    pub fn needs_no_letter(self) -> bool {
        matches!(self, Self::Button | Self::Insurer)
    }
}

json_structs! {
    /// The move that a letter tells of.
    #[derive(Clone, Default)]
    #[serde(default)]
    pub struct LetterMove {
        day: Day,
        role: MoveRole,
        /// The customer's number; empty if it is not known.
        number: String,
    }
}

json_enums! {
    /// What a company is to somebody who moves, guessed from the payments. The most urgent comes
    /// first.
    #[derive(Default, PartialOrd, Ord)]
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
}

impl MoveRole {
    /// Guesses a company's role from the payments between it and the person.
    pub fn guess(company: &CompanyJson) -> Self {
        let Some(paid) = company.bank.as_ref().filter(|paid| !paid.is_at_a_till()) else {
            return Self::Other;
        };

        match company.guess.category.as_deref().unwrap_or_default() {
            _ if paid.salaries > 0 => Self::Employer,
            _ if paid.means.contains(&Means::Rent) => Self::Landlord,
            category @ ("bank" | "loans" | "insurance" | "energy" | "taxes") => {
                Self::of_contract(category)
            }
            category if paid.contract => Self::of_contract(category),
            _ => Self::Other,
        }
    }

    /// The role of a company with which the person has a contract of this category.
    pub fn of_contract(category: &str) -> Self {
        match category {
            "bank" | "loans" => Self::Bank,
            "insurance" | "health" => Self::Insurer,
            "energy" => Self::Energy,
            "taxes" => Self::Public,
            "phone" => Self::Phone,
            _ => Self::Supplier,
        }
    }

    /// Its name in JSON.
    pub fn word(self) -> String {
        format!("{self:?}").to_lowercase()
    }
}
