//! The parcel code, which stands for a loan in a web shop's order (`docs/protocol/checkout.md`).
//!
//! Lender and holder derive it from their relationship and the loan, so neither sends it. It is no
//! secret, and it opens nothing outside the shop's own node.

use std::{fmt, str::FromStr};

use allod_crypto::sha256;
use serde::{Deserialize, Serialize};

use crate::model::id::GrantId;

/// Crockford's Base32.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
/// The characters before the check character, of five bits each.
const DATA_DIGITS: usize = 11;
/// What a shop's form has before the code, in the field of the street.
const STREET_PREFIX: &str = "Allod";

/// 55 bits that name one order's loan, written `XXXX-XXXX-XXXX` with a check character.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ParcelCode(u64);

/// Why a text is no parcel code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ParcelCodeError {
    /// It does not have twelve characters of the alphabet.
    #[error("a parcel code has twelve letters and digits")]
    Form,
    /// Its last character does not fit the others, so one of them is mistyped.
    #[error("the parcel code is mistyped")]
    Mistyped,
}

impl ParcelCode {
    /// The code of the loan `grant`, in the relationship that has this `tag`.
    #[must_use]
    pub fn derive(tag: &[u8; 32], grant: GrantId) -> Self {
        let hash = sha256(&[b"allod/parcel/1", tag, grant.as_bytes()]);
        let first = std::array::from_fn(|index| hash[index]);
        Self(u64::from_be_bytes(first) >> (64 - 5 * DATA_DIGITS))
    }

    /// Its bits as a big-endian number, for keys of the store.
    #[must_use]
    pub const fn to_bytes(self) -> [u8; 8] {
        self.0.to_be_bytes()
    }

    /// The values of its twelve characters. The last is the check by Luhn's algorithm, mod 32.
    fn digits(self) -> [u64; DATA_DIGITS + 1] {
        let mut digits = [0; DATA_DIGITS + 1];
        let mut sum = 0;
        for from_right in 0..DATA_DIGITS {
            let digit = (self.0 >> (5 * from_right)) % 32;
            digits[DATA_DIGITS - 1 - from_right] = digit;

            let weighted = if from_right % 2 == 0 {
                2 * digit
            } else {
                digit
            };
            sum += weighted / 32 + weighted % 32;
        }

        digits[DATA_DIGITS] = (32 - sum % 32) % 32;
        digits
    }
}

impl fmt::Display for ParcelCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, digit) in self.digits().into_iter().enumerate() {
            if index > 0 && index % 4 == 0 {
                f.write_str("-")?;
            }
            let digit = usize::try_from(digit).expect("a digit is below 32");
            write!(f, "{}", char::from(ALPHABET[digit]))?;
        }
        Ok(())
    }
}

impl FromStr for ParcelCode {
    type Err = ParcelCodeError;

    /// Reads a code alone, or as one word of a street line to which a form has added a house number.
    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let words = text.split(|letter: char| letter.is_whitespace() || ",/".contains(letter));
        let mut grouped = words.filter(|word| word.split('-').map(str::len).eq([4; 3]));
        match (grouped.next(), grouped.next()) {
            (Some(only), None) => Self::parse_whole(only),
            _ => Self::parse_whole(text),
        }
    }
}

impl ParcelCode {
    /// Ignores case, spaces and hyphens, reads I and L as 1 and O as 0, and skips a leading "Allod".
    fn parse_whole(text: &str) -> Result<Self, ParcelCodeError> {
        let mut letters: Vec<char> = text.chars().collect();
        letters.retain(|letter| !letter.is_whitespace() && *letter != '-');

        // A code may itself begin with these letters, so the length decides.
        if letters.len() == STREET_PREFIX.len() + DATA_DIGITS + 1 {
            let prefix: String = letters.drain(..STREET_PREFIX.len()).collect();
            if !prefix.eq_ignore_ascii_case(STREET_PREFIX) {
                return Err(ParcelCodeError::Form);
            }
        }

        let digits: Option<Vec<u64>> = letters.into_iter().map(digit_of).collect();
        let digits = digits.ok_or(ParcelCodeError::Form)?;
        if digits.len() != DATA_DIGITS + 1 {
            return Err(ParcelCodeError::Form);
        }

        let data = digits[..DATA_DIGITS].iter();
        let code = Self(data.fold(0, |bits, digit| bits * 32 + digit));
        if digits != code.digits() {
            return Err(ParcelCodeError::Mistyped);
        }
        Ok(code)
    }
}

/// The value of a character, or of the one that it is mistaken for.
fn digit_of(letter: char) -> Option<u64> {
    let letter = match letter.to_ascii_uppercase() {
        'I' | 'L' => '1',
        'O' => '0',
        other => other,
    };
    let mut values = (0..).zip(ALPHABET);
    let (value, _) = values.find(|(_, known)| char::from(**known) == letter)?;
    Some(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn code() -> ParcelCode {
        ParcelCode::derive(&[1; 32], GrantId::from_bytes([2; 16]))
    }

    #[test]
    fn a_code_is_read_as_people_type_and_paste_it() {
        let text = code().to_string();
        assert_eq!(text, "TBZM-XRDD-VE46");

        let street = format!(" Allod {text}\n");
        let loose = text.to_lowercase().replace('-', " ");
        let numbered = [" 1", ", 12 b", "/3"].map(|number| format!("Allod {text}{number}"));
        let number_first = format!("1 Allod {text}");
        for typed in [&text, &street, &loose, &number_first]
            .into_iter()
            .chain(&numbered)
        {
            assert_eq!(typed.parse(), Ok(code()), "{typed}");
        }
        assert_eq!("oooo-oooo-oolY".parse(), Ok(ParcelCode(1)));
    }

    #[test]
    fn each_wrong_character_is_noticed() {
        let text = code().to_string().replace('-', "");
        for place in 0..text.len() {
            for letter in ALPHABET {
                let mut typed = text.clone().into_bytes();
                typed[place] = *letter;
                let typed = String::from_utf8(typed).unwrap();
                if typed != text {
                    assert_eq!(typed.parse::<ParcelCode>(), Err(ParcelCodeError::Mistyped));
                }
            }
        }

        let other_prefix = format!("Hello {text}");
        for other in ["", "Allod", &text[1..], &other_prefix, "UUUU-UUUU-UUUU"] {
            assert_eq!(other.parse::<ParcelCode>(), Err(ParcelCodeError::Form));
        }
    }

    #[test]
    fn two_customers_who_choose_one_id_get_different_codes() {
        let other = ParcelCode::derive(&[3; 32], GrantId::from_bytes([2; 16]));
        assert_ne!(other, code());
    }
}
