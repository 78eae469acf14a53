//! Guesses whom a payment went to and what for, from the texts that its bank wrote.
//!
//! For example, `PRLV SEPA SALLE OURCQ ECH/010227 REF 88` gives the company Salle Ourcq.
//! [`Guess::from_texts`] is the way in.

pub(crate) mod boilerplate;
pub mod brands;
pub mod category;
mod doubt;
mod guess;
mod lead;
pub mod means;
mod name;
mod places;
mod spelling;
#[cfg(test)]
mod tests;
pub mod trades;
mod words;

pub use self::guess::{Guess, PaymentTexts, TYPE_FIELDS};

/// The counterparty of a payment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Payee {
    /// The name as people write it.
    pub name: String,
    /// The [`key`] of the name. All spellings and branches of a known brand have the same name.
    pub key: String,
    /// The money was sent by transfer.
    pub is_transfer: bool,
    pub kind: Kind,
}

/// What a payee's name stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Kind {
    /// There is evidence of a company: a known brand, a legal form, a field for the payee, or the
    /// shape of a card payment or a direct debit.
    Company,
    /// What was paid rather than to whom: a fee, interest, a loan, the rent. It may renew, but is
    /// not a company.
    Charge,
    /// A person, a name without evidence of a company, or one that was not cut cleanly.
    Unknown,
}

impl Payee {
    /// Whether there is evidence that the payee is a company.
    #[must_use]
    pub fn is_company(&self) -> bool {
        self.kind == Kind::Company
    }

    /// Whether the label names what was paid, such as a fee or the rent, and not who was paid.
    #[must_use]
    pub fn is_charge(&self) -> bool {
        self.kind == Kind::Charge
    }
}

/// The payee that a payment's two fields name. Cash and cheques have none.
#[must_use]
pub fn from_label(counterparty: &str, description: &str) -> Option<Payee> {
    Guess::from_texts(&PaymentTexts {
        counterparty,
        description,
        ..PaymentTexts::default()
    })
    .payee
}
