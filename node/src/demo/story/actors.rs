//! The invented people and companies of the demo.

use std::path::{Path, PathBuf};

use allod_protocol::step::command::NodeKind;
use strum::{EnumIter, IntoStaticStr};

use allod_cli::terminal::screen::{lang, translate};

/// Somebody who has a node in the demo.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub enum Actor {
    /// The person whose page the user gets.
    Ana,
    /// The company whose page the user gets.
    Shop,
    /// The customer with whom the main job is checked.
    Ben,
    /// A customer who lends to the shop.
    Chloe,
    /// Another such customer.
    Driss,
    /// An electricity supplier that makes Ana an offer.
    Lumen,
    /// Another such supplier.
    Brise,
}

impl Actor {
    /// What the node calls itself, which is also the name by which its peers know it.
    #[must_use]
    pub fn name(self) -> String {
        match self {
            Self::Ana => ANA.name(),
            Self::Shop => translate("demo-shop"),
            Self::Ben => BEN.name(),
            Self::Chloe => CHLOE.name(),
            Self::Driss => DRISS.name(),
            Self::Lumen => "Lumen Énergie".to_owned(),
            Self::Brise => "Brise Électricité".to_owned(),
        }
    }

    #[must_use]
    pub fn kind(self) -> NodeKind {
        match self {
            Self::Ana | Self::Ben | Self::Chloe | Self::Driss => NodeKind::Person,
            Self::Shop | Self::Lumen | Self::Brise => NodeKind::Company,
        }
    }

    /// A company's made-up site, under a name that is reserved for examples.
    #[must_use]
    pub fn site(self) -> Option<&'static str> {
        match self {
            Self::Ana | Self::Ben | Self::Chloe | Self::Driss => None,
            Self::Shop => Some("corner-shop.example"),
            Self::Lumen => Some("lumen.example"),
            Self::Brise => Some("brise.example"),
        }
    }

    /// The node's home in the demo's folder.
    #[must_use]
    pub fn home_in(self, folder: &Path) -> PathBuf {
        folder.join(<&str>::from(self))
    }
}

/// A person's own details.
pub struct Person {
    given_name: &'static str,
    family_name: &'static str,
    /// It is in the range that France reserves for fiction.
    phone: &'static str,
    pub address: Address,
}

/// An address in France.
pub struct Address {
    pub street: &'static str,
    pub postcode: &'static str,
    pub city: &'static str,
}

pub const ANA: Person = Person {
    given_name: "Ana",
    family_name: "Martin",
    phone: "+33 6 39 98 12 34",
    address: Address {
        street: "12 rue des Lilas",
        postcode: "69003",
        city: "Lyon",
    },
};

pub const BEN: Person = Person {
    given_name: "Ben",
    family_name: "Moreau",
    phone: "+33 6 39 98 27 10",
    address: Address {
        street: "3 quai des Saules",
        postcode: "69002",
        city: "Lyon",
    },
};

pub const CHLOE: Person = Person {
    given_name: "Chloé",
    family_name: "Petit",
    phone: "+33 6 39 98 55 61",
    address: Address {
        street: "48 allée des Tilleuls",
        postcode: "69007",
        city: "Lyon",
    },
};

pub const DRISS: Person = Person {
    given_name: "Driss",
    family_name: "Laurent",
    phone: "+33 6 39 98 80 42",
    address: Address {
        street: "7 place des Ormes",
        postcode: "69004",
        city: "Lyon",
    },
};

impl Person {
    pub fn name(&self) -> String {
        format!("{} {}", self.given_name, self.family_name)
    }

    /// Each detail, as an argument of `allod set`.
    pub fn assignments(&self) -> Vec<String> {
        let mut all = vec![
            assignment("name", &self.name()),
            assignment("given_name", self.given_name),
            assignment("family_name", self.family_name),
            assignment(
                "email",
                &format!("{}@example.org", self.family_name.to_lowercase()),
            ),
            assignment("phone", self.phone),
            assignment("country", "FR"),
        ];
        all.extend(self.address.assignments());
        all
    }
}

impl Address {
    /// The paths of its lines.
    pub const PATHS: [&str; 3] = [
        "contact/me/street",
        "contact/me/postcode",
        "contact/me/city",
    ];

    /// Its lines, in the order of [`Self::PATHS`].
    pub fn lines(&self) -> [&'static str; 3] {
        [self.street, self.postcode, self.city]
    }

    /// Each line, as an argument of `allod set`.
    pub fn assignments(&self) -> Vec<String> {
        Self::PATHS
            .iter()
            .zip(self.lines())
            .map(|(path, line)| format!("{path}={line}"))
            .collect()
    }

    pub fn to_single_line(&self) -> String {
        let fields = Self::PATHS.into_iter().zip(self.lines());
        allod_text::address::Address::from_fields(fields).one_line(lang())
    }
}

fn assignment(field: &str, value: &str) -> String {
    format!("contact/me/{field}={value}")
}
