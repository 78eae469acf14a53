//! Recognises an IBAN by its check digits (ISO 13616).

use std::{collections::HashSet, ops::RangeInclusive};

use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

/// The lengths of Norway's, which is the shortest, and of the longest that the standard allows.
const LENGTHS: RangeInclusive<usize> = 15..=34;
/// The countries of SEPA, each with the length of its IBANs.
const COUNTRIES: &str = "AD24 AL28 AT20 BE16 BG22 CH21 CY28 CZ24 DE22 DK18 EE20 ES24 FI18 FR27 \
    GB22 GI23 GR27 HR21 HU28 IE22 IS26 IT27 LI21 LT20 LU20 LV21 MC27 MD24 ME22 MK19 MT31 NL18 \
    NO15 PL28 PT25 RO24 RS22 SE24 SI19 SK24 SM27 VA22";
/// The countries of SEPA outside the European Economic Area.
const OUTSIDE_EEA: [&str; 12] = [
    "AD", "AL", "CH", "GB", "GI", "MC", "MD", "ME", "MK", "RS", "SM", "VA",
];
/// The Swiss bank codes that make an IBAN a QR-IBAN.
const QR_BANK_CODES: RangeInclusive<&str> = "30000"..="31999";
const QR_REFERENCE_DIGITS: usize = 27;
/// The lengths of a creditor reference.
const REFERENCE_LENGTHS: RangeInclusive<usize> = 5..=25;

/// The IBAN in capitals and without blanks, if the text is one.
#[must_use]
pub fn parse(text: &str) -> Option<String> {
    parse_with_check_digits(text)
        .filter(|iban| LENGTHS.contains(&iban.len()) && !iban.starts_with("RF"))
}

/// The text in capitals and without blanks, if it is a creditor reference (ISO 11649), such as
/// `RF18 5390 0754 7034`. It has the check digits of an IBAN.
#[must_use]
pub fn parse_creditor_reference(text: &str) -> Option<String> {
    parse_with_check_digits(text)
        .filter(|code| code.starts_with("RF") && REFERENCE_LENGTHS.contains(&code.len()))
}

/// Whether a Swiss or Liechtenstein IBAN takes only transfers with a [QR
/// reference](parse_qr_reference).
#[must_use]
pub fn is_qr_iban(iban: &str) -> bool {
    (iban.starts_with("CH") || iban.starts_with("LI"))
        && iban
            .get(4..9)
            .is_some_and(|code| QR_BANK_CODES.contains(&code))
}

/// The text in the groups in which a payment part prints it, if it is a Swiss QR reference. Its
/// last digit checks the others.
#[must_use]
pub fn parse_qr_reference(text: &str) -> Option<String> {
    const CARRIES: [u8; 10] = [0, 9, 4, 6, 8, 2, 7, 1, 3, 5];

    let digits: String = text.split_whitespace().collect();
    if digits.len() != QR_REFERENCE_DIGITS || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    let carry = digits.bytes().fold(0, |carry, digit| {
        CARRIES[usize::from((carry + (digit - b'0')) % 10)]
    });

    let groups = digits.as_bytes().rchunks(5).rev();
    let groups = Vec::from_iter(groups.map(String::from_utf8_lossy));
    (carry == 0).then(|| groups.join(" "))
}

/// The text in capitals and without blanks, if it has the form of a BIC (ISO 9362).
#[must_use]
pub fn parse_bic(text: &str) -> Option<String> {
    let code = String::from_iter(text.split_whitespace()).to_ascii_uppercase();
    let is_bic = [8, 11].contains(&code.len())
        && code.bytes().all(|byte| byte.is_ascii_alphanumeric())
        && code[4..6].bytes().all(|byte| byte.is_ascii_alphabetic());
    is_bic.then_some(code)
}

/// Whether a SEPA transfer to this IBAN must name its bank's BIC.
#[must_use]
pub fn needs_bic(iban: &str) -> bool {
    OUTSIDE_EEA.iter().any(|country| iban.starts_with(country))
}

/// Whether an IBAN is of a country of SEPA.
pub(crate) fn is_in_sepa(iban: &str) -> bool {
    iban.get(..2).and_then(length_for_country) == Some(iban.len())
}

fn parse_with_check_digits(text: &str) -> Option<String> {
    let code = text
        .split_whitespace()
        .collect::<String>()
        .to_ascii_uppercase();
    let [b'A'..=b'Z', b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9', ..] = code.as_bytes() else {
        return None;
    };
    let rest = modulo_97(code[4..].chars().chain(code[..4].chars()));
    (rest == Some(1)).then_some(code)
}

/// The remainder of a number in which each letter stands for two digits, from 10 for A.
fn modulo_97(mut letters: impl Iterator<Item = char>) -> Option<u32> {
    letters.try_fold(0, |rest, letter| {
        let value = letter.to_digit(36)?;
        Some((rest * if value < 10 { 10 } else { 100 } + value) % 97)
    })
}

/// The accounts in a text whose writer may want to hide one, each once and as an IBAN.
///
/// It finds an IBAN of SEPA despite gaps, words between its groups, letters around it, wide
/// characters, accents, Greek or Cyrillic letters that look Latin, or a reversed direction. It
/// finds any other IBAN in its usual forms, and a French RIB. It also finds one in about a hundred
/// other numbers of such a length.
#[must_use]
pub fn find_disguised(text: &str) -> Vec<String> {
    let mut found = find_in_reading(text);
    if !text.is_ascii() {
        found.extend(find_in_reading(&as_latin(text)));
        found.extend(find_in_reading(&as_latin(&in_shown_order(text))));
    }

    let mut seen = HashSet::new();
    found.retain(|iban| seen.insert(iban.clone()));
    found
}

/// The text without accents, and with a Latin capital for each letter that looks like one.
fn as_latin(text: &str) -> String {
    const CYRILLIC_AND_GREEK: &str = "АВСЕНІЈКМОРЅТХУΑΒΕΖΗΙΚΜΝΟΡΤΥΧ";
    const LATIN: &str = "ABCEHIJKMOPSTXYABEZHIKMNOPTYX";
    let latin = |letter: char| {
        let capital = letter.to_uppercase().next().unwrap_or(letter);
        let mut pairs = CYRILLIC_AND_GREEK.chars().zip(LATIN.chars());
        pairs
            .find(|(other, _)| *other == capital)
            .map_or(letter, |(_, latin)| latin)
    };
    text.nfkd()
        .filter(|letter| !is_combining_mark(*letter))
        .map(latin)
        .collect()
}

/// The text with each run reversed that a right-to-left override shows backwards.
fn in_shown_order(text: &str) -> String {
    const OVERRIDE: char = '\u{202e}';
    const ENDS: [char; 2] = ['\u{202c}', '\n'];
    let mut shown = String::new();
    for part in text.split_inclusive(ENDS) {
        let (before, reversed) = part.split_once(OVERRIDE).unwrap_or((part, ""));
        shown.push_str(before);
        shown.extend(reversed.chars().rev());
    }
    shown
}

/// Finds the IBANs and French RIBs in one rendering of a text, also across gaps and words between
/// their groups. A RIB is converted to its IBAN. Some accounts may be listed twice.
fn find_in_reading(text: &str) -> Vec<String> {
    let text: String = text.nfkc().collect();
    let capitals = text.to_ascii_uppercase();
    let groups: Vec<_> = capitals
        .split(|letter: char| !letter.is_ascii_alphanumeric())
        .filter(|group| !group.is_empty())
        .collect();

    // "At", "be" and "no" are words too, so a country's code is accepted only before its two check
    // digits.
    let is_country = |index: usize| {
        length_for_country(groups[index]).is_some()
            && groups
                .get(index + 1)
                .is_some_and(|next| next.len() == 2 && has_digit(next))
    };
    let without_words: String = (0..groups.len())
        .filter(|index| has_digit(groups[*index]) || is_country(*index))
        .map(|index| groups[index])
        .collect();

    let mut found = find_packed(&groups.concat());
    found.extend(find_packed(&without_words));
    found.extend(
        find(&text)
            .into_iter()
            .filter(|iban| has_enough_digits(iban)),
    );
    found.extend(parse(&text));
    for rib in find_ribs(&groups) {
        let is_known = found.iter().any(|iban| iban.contains(&rib));
        // The check digits of an IBAN are 98 minus the remainder that it has with `00` in their
        // place.
        if !is_known && let Some(remainder) = modulo_97(rib.chars().chain("FR00".chars())) {
            found.push(format!("FR{:02}{rib}", 98 - remainder));
        }
    }
    found
}

fn has_digit(group: &str) -> bool {
    group.contains(|letter: char| letter.is_ascii_digit())
}

/// Whether a candidate has at least ten digits. Every IBAN of SEPA does, and few runs of words do.
fn has_enough_digits(candidate: &str) -> bool {
    candidate.bytes().filter(u8::is_ascii_digit).count() >= 10
}

/// The French RIBs among groups of capitals and digits: in any groups that follow each other, or in
/// their four parts with words between them.
fn find_ribs(groups: &[&str]) -> Vec<String> {
    /// The lengths of the bank's code, the branch's code, the account's number and the key.
    const PARTS: [usize; 4] = [5, 5, 11, 2];
    const LENGTH: usize = 23;

    let mut candidates = Vec::new();
    for first in 0..groups.len() {
        let mut joined = String::new();
        for group in groups[first..]
            .iter()
            .take_while(|group| has_digit(group) || group.len() == 1)
        {
            joined.push_str(group);
            if joined.len() >= LENGTH {
                break;
            }
        }
        candidates.push(joined);
    }

    let numbers: Vec<_> = groups
        .iter()
        .copied()
        .filter(|group| has_digit(group))
        .collect();
    let parted = numbers
        .windows(PARTS.len())
        .filter(|parts| parts.iter().map(|part| part.len()).eq(PARTS));
    candidates.extend(parted.map(<[&str]>::concat));

    candidates.retain(|candidate| candidate.len() == LENGTH && has_rib_key(candidate));
    candidates
}

/// Whether 23 capitals and digits are a French RIB (account number) with a valid check key: they
/// are a multiple of 97. Only the account's own number may hold letters.
fn has_rib_key(rib: &str) -> bool {
    /// The digit that replaces each letter from A to Z.
    const DIGITS: &[u8; 26] = b"12345678912345678923456789";
    let digit = |byte: u8| {
        char::from(if byte.is_ascii_digit() {
            byte
        } else {
            DIGITS[usize::from(byte - b'A')]
        })
    };
    let is_shaped = rib[..10]
        .bytes()
        .chain(rib[21..].bytes())
        .all(|byte| byte.is_ascii_digit());
    is_shaped && modulo_97(rib.bytes().map(digit)) == Some(0)
}

/// The IBANs of SEPA anywhere in a run of capitals and digits.
fn find_packed(packed: &str) -> Vec<String> {
    let beginning_at = |start: usize| {
        let candidate =
            packed.get(start..start + length_for_country(packed.get(start..start + 2)?)?)?;
        if !has_enough_digits(candidate) {
            return None;
        }
        parse(candidate)
    };
    (0..packed.len()).filter_map(beginning_at).collect()
}

/// The length of the IBANs of a country of SEPA.
fn length_for_country(country: &str) -> Option<usize> {
    COUNTRIES
        .split(' ')
        .find_map(|entry| entry.strip_prefix(country)?.parse().ok())
}

/// The IBANs in a line, where they may be printed in groups.
pub fn find(line: &str) -> Vec<String> {
    let groups: Vec<&str> = line
        .split(|letter: char| !letter.is_alphanumeric())
        .filter(|group| !group.is_empty())
        .collect();
    (0..groups.len())
        .filter_map(|first| leading_iban(&groups[first..]))
        .collect()
}

/// The IBAN with which these groups begin. There must be at least one group.
fn leading_iban(groups: &[&str]) -> Option<String> {
    let country = groups[0].get(..2).unwrap_or_default().to_ascii_uppercase();
    let length = length_for_country(&country);
    // Words pass the check once in 97 times, so lower case is accepted only where the shape rules
    // most of them out.
    let allows_lowercase = length.is_some() && groups[0].len() >= 4;

    let mut joined = String::new();
    for group in groups.iter().take(*LENGTHS.end()) {
        if !allows_lowercase && group.contains(char::is_lowercase) {
            break;
        }

        joined.push_str(group);
        // A SEPA creditor's identifier looks alike, and has ZZZ after its check digits.
        if let Some(iban) = parse(&joined)
            && &iban[4..7] != "ZZZ"
            && length.is_none_or(|length| iban.len() == length)
        {
            return Some(iban);
        }
    }
    None
}
