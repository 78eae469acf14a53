//! A bank account, in the form of its country.
//!
//! Two accounts are equal if money for both arrives in the same place. So a British sort code with
//! its number equals the IBAN that contains them, and leading zeros don't count.

mod finding;

use std::{
    cmp::Ordering,
    fmt,
    hash::{Hash, Hasher},
};

use itertools::Itertools;

pub use self::finding::find;
use crate::iban;

/// What stands between two accounts of one document.
pub const SEPARATOR: &str = ", ";
/// The most accounts that are kept of one document. More than the first are, since a fraudster may
/// print an account after the real one.
const LISTED_MAX: usize = 16;
/// The most characters that are kept of an account in an unknown form.
const UNKNOWN_MAX_CHARS: usize = 64;
/// The fewest digits by which a statement names an account without its bank.
const NUMBER_DIGITS_MIN: usize = 6;

/// Where a transfer goes. Its [`Display`](fmt::Display) has no comma, and [`Self::parse`] reads it
/// back. It has no `Debug`, so that it can't reach a log.
#[derive(Clone)]
pub struct Account {
    form: Form,
    /// The code of the bank or branch. It is empty in a form that has none.
    bank: String,
    number: String,
}

/// How an account is written.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Iban,
    /// A code with this name, and a number at that bank.
    AtBank(&'static str),
    /// A number, an email address or a user name in the payment system with this name.
    InSystem(&'static str),
    NewZealand,
    Unknown,
}

impl Account {
    /// Reads a text that is one account: an IBAN, a form that [`find`] knows, or a sort code or
    /// routing number that the account's number follows.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        if let Some(iban) = iban::parse(text) {
            return Some(Self::new(Form::Iban, "", iban));
        }
        if let Ok(account) = find(text).into_iter().exactly_one() {
            return Some(account);
        }

        let (bank, number) = text.trim().rsplit_once([' ', '/'])?;
        Self::at_bank(bank, number)
    }

    /// Works like [`Self::parse`], and keeps the letters and digits of any other text, so that it
    /// can still be compared. Returns `None` if it has none.
    #[must_use]
    pub fn parse_or_keep(text: &str) -> Option<Self> {
        if let Some(account) = Self::parse(text) {
            return Some(account);
        }

        let mut kept = compact(text);
        kept.truncate(UNKNOWN_MAX_CHARS);
        (!kept.is_empty()).then(|| Self::new(Form::Unknown, "", kept))
    }

    /// Whether its form is one that Allod knows, so that it was checked.
    #[must_use]
    pub fn has_known_form(&self) -> bool {
        self.form != Form::Unknown
    }

    /// Reads an account that a statement or an e-invoice gives as a bank's code and a number. The
    /// code's length tells its country. It is ignored if the number is a whole account. In its place
    /// may stand the name of a payment system, as in `SE:BANKGIRO`.
    #[must_use]
    pub fn from_parts(bank: &str, number: &str) -> Option<Self> {
        let in_system = || {
            let found = find(&format!("{bank} {number}")).into_iter().next();
            found.filter(|account| matches!(account.form, Form::InSystem(_)))
        };
        Self::parse(number)
            .or_else(|| Self::at_bank(bank, number))
            .or_else(in_system)
    }

    fn at_bank(bank: &str, number: &str) -> Option<Self> {
        let bank = compact(bank);
        let number = compact(number);
        let name = finding::name_of_code(&bank, &number)?;
        Some(Self::new(Form::AtBank(name), bank, number))
    }

    fn new(form: Form, bank: impl Into<String>, number: impl Into<String>) -> Self {
        Self {
            form,
            bank: bank.into(),
            number: number.into(),
        }
    }

    /// The account as a bill prints it.
    #[must_use]
    pub fn printed(&self) -> String {
        match self.form {
            Form::Iban => self.printed_number(),
            _ => self.to_string(),
        }
    }

    /// Its [`Self::number`] as a bill prints it, which for an IBAN is in groups of four.
    #[must_use]
    pub fn printed_number(&self) -> String {
        if self.form != Form::Iban {
            return self.number.clone();
        }
        let groups = self.number.as_bytes().chunks(4);
        groups.map(String::from_utf8_lossy).join(" ")
    }

    /// The name and the digits of its bank's code, if a bank's form asks for that apart.
    #[must_use]
    pub fn bank_code(&self) -> Option<(&'static str, &str)> {
        match self.form {
            Form::AtBank(name) => Some((name, &self.bank)),
            _ => None,
        }
    }

    /// What a bank's form calls [`Self::number`], unless that is just an account's number.
    #[must_use]
    pub const fn number_name(&self) -> Option<&'static str> {
        match self.form {
            Form::Iban => Some("IBAN"),
            Form::InSystem(name) => Some(name),
            _ => None,
        }
    }

    /// The account without its [`Self::bank_code`].
    #[must_use]
    pub fn number(&self) -> &str {
        &self.number
    }

    /// Its IBAN, if that is of a country of SEPA.
    #[must_use]
    pub fn sepa_iban(&self) -> Option<&str> {
        let is_in_sepa = self.form == Form::Iban && iban::is_in_sepa(&self.number);
        is_in_sepa.then_some(self.number.as_str())
    }

    /// Whether a statement's text names it. The text is in capitals, without blanks or punctuation.
    #[must_use]
    pub fn appears_in(&self, text: &str) -> bool {
        let (bank, number) = self.key();
        match self.form {
            Form::InSystem(_) | Form::NewZealand => text.contains(&compact(&self.number)),
            _ => !number.is_empty() && text.contains(bank) && text.contains(number),
        }
    }

    /// Works like [`Self::appears_in`] for the name that a statement gives its own account, which
    /// may be the number alone.
    #[must_use]
    pub fn is_named_by(&self, name: &str) -> bool {
        let (_, number) = self.key();
        self.appears_in(name)
            || name.len() >= NUMBER_DIGITS_MIN && name.trim_start_matches('0') == number
    }

    /// The bank and the number by which it is compared.
    fn key(&self) -> (&str, &str) {
        let number = self.number.as_str();
        let (bank, number) = match self.form {
            Form::Iban if number.starts_with("GB") => (&number[8..14], &number[14..]),
            Form::Iban if number.starts_with("DE") => (&number[4..12], &number[12..]),
            Form::InSystem(name) => (name, number),
            _ => (self.bank.as_str(), number),
        };
        (bank, number.trim_start_matches('0'))
    }
}

impl fmt::Display for Account {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let number = &self.number;
        match self.form {
            Form::AtBank(name) => {
                let bank = finding::print_code(name, &self.bank);
                write!(formatter, "{name} {bank} / {number}")
            }
            Form::InSystem(name) => write!(formatter, "{name} {number}"),
            Form::Iban | Form::NewZealand | Form::Unknown => formatter.write_str(number),
        }
    }
}

impl PartialEq for Account {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}

impl Eq for Account {}

impl Hash for Account {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key().hash(state);
    }
}

impl PartialOrd for Account {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Account {
    fn cmp(&self, other: &Self) -> Ordering {
        self.key().cmp(&other.key())
    }
}

/// Writes the first sixteen different accounts as a list. Returns `None` if there is none.
pub fn join(accounts: impl IntoIterator<Item = Account>) -> Option<String> {
    let mut listed = accounts.into_iter().unique().take(LISTED_MAX);
    Some(listed.join(SEPARATOR)).filter(|list| !list.is_empty())
}

/// Reads a list that [`join`] wrote, or that somebody typed.
pub fn split(list: &str) -> impl Iterator<Item = Account> {
    let parts = list.split(',').take(LISTED_MAX);
    parts.filter_map(Account::parse_or_keep)
}

/// The letters and digits of a text, in capitals.
fn compact(text: &str) -> String {
    let kept = text.chars().filter(char::is_ascii_alphanumeric);
    kept.map(|letter| letter.to_ascii_uppercase()).collect()
}

/// The letters and digits of an account's number or of a reference, in capitals.
pub fn compact_reference(text: &str) -> String {
    text.chars()
        .filter(char::is_ascii_alphanumeric)
        .map(|letter| letter.to_ascii_uppercase())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn account(text: &str) -> Account {
        Account::parse(text).unwrap()
    }

    #[test]
    fn an_account_equals_itself_in_each_of_its_forms_and_no_other() {
        let british = account("GB29 NWBK 6016 1331 9268 19");
        assert!(british == account("60-16-13 31926819"));
        assert!(british == Account::from_parts("601613", "31926819").unwrap());
        assert!(british != account("60-16-14 31926819"));
        assert!(british != account("60-16-13 31926818"));
        assert!(account("DE89370400440532013000") == account("Konto 532013000, BLZ 370 400 44"));
        assert!(account("021000021 0012345678") == account("ABA 021000021 acct 12345678"));
        assert!(account("Zelle a@b.example") != account("PayPal a@b.example"));
    }

    #[test]
    fn a_statement_names_an_account_with_its_bank_or_as_its_own() {
        let british = account("60-16-13 31926819");
        assert!(british.appears_in("FPOROOFING60161331926819"));
        assert!(!british.appears_in("INVOICE31926819"));
        assert!(british.is_named_by("31926819") && british.is_named_by("GB29NWBK60161331926819"));
        assert!(!british.is_named_by("6819"));
    }

    #[test]
    fn a_list_has_each_account_once_and_keeps_an_unknown_form() {
        let list = "GB29NWBK60161331926819, 60-16-13 31926819, , Mizuho 001-1234567";
        assert_eq!(
            join(split(list)).as_deref(),
            Some("GB29NWBK60161331926819, MIZUHO0011234567")
        );
    }
}
