//! Recognises an IBAN by its check digits (ISO 13616).

use std::{collections::HashSet, ops::RangeInclusive};

use unicode_normalization::UnicodeNormalization;

/// The lengths of Norway's, which is the shortest, and of the longest that the standard allows.
const LENGTHS: RangeInclusive<usize> = 15..=34;
/// The countries of SEPA, each with the length of its IBANs.
const COUNTRIES: &str = "AD24 AL28 AT20 BE16 BG22 CH21 CY28 CZ24 DE22 DK18 EE20 ES24 FI18 FR27 GB22 GI23 GR27 HR21 \
    HU28 IE22 IS26 IT27 LI21 LT20 LU20 LV21 MC27 MD24 ME22 MK19 MT31 NL18 NO15 PL28 PT25 RO24 RS22 SE24 SI19 SK24 \
    SM27 VA22";
/// The most accounts that are kept of one bill.
const LISTED_MAX: usize = 16;

/// The IBAN in capitals and without blanks, if the text is one.
#[must_use]
pub fn parse(text: &str) -> Option<String> {
    let iban = text.split_whitespace().collect::<String>().to_ascii_uppercase();
    let [b'A'..=b'Z', b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9', ..] = iban.as_bytes() else { return None };
    let rest = iban[4..].chars().chain(iban[..4].chars()).try_fold(0, |rest, letter| {
        let value = letter.to_digit(36)?;
        Some((rest * if value < 10 { 10 } else { 100 } + value) % 97)
    });
    (rest == Some(1) && LENGTHS.contains(&iban.len())).then_some(iban)
}

/// Each of the texts that is an IBAN, once and with commas between them. A fraudster may print his behind the real one.
pub(super) fn list(texts: impl Iterator<Item = impl AsRef<str>>) -> Option<String> {
    let mut seen = HashSet::new();
    let all = texts.filter_map(|text| parse(text.as_ref())).filter(|iban| seen.insert(iban.clone()));
    Some(all.take(LISTED_MAX).collect::<Vec<_>>().join(", ")).filter(|list| !list.is_empty())
}

/// The IBANs of SEPA in a text whose writer may want to hide one, by gaps, by letters around it or by wide characters.
///
/// It also finds one in about a hundred other long numbers that follow the code of a country.
#[must_use]
pub fn find_disguised(text: &str) -> Vec<String> {
    /// Every IBAN of SEPA has this many digits, and few runs of words do.
    const DIGITS_MIN: usize = 10;
    let packed: String = text.nfkc().filter(char::is_ascii_alphanumeric).collect::<String>().to_ascii_uppercase();
    let beginning_at = |start: usize| {
        let candidate = packed.get(start..start + length_in(packed.get(start..start + 2)?)?)?;
        if candidate.bytes().filter(u8::is_ascii_digit).count() < DIGITS_MIN {
            return None;
        }
        parse(candidate)
    };
    (0..packed.len()).filter_map(beginning_at).collect()
}

/// The length of the IBANs of a country of SEPA.
fn length_in(country: &str) -> Option<usize> {
    COUNTRIES.split(' ').find_map(|entry| entry.strip_prefix(country)?.parse().ok())
}

/// The IBANs in a line, where they may be printed in groups.
pub(super) fn find(line: &str) -> Vec<String> {
    let groups: Vec<&str> = line.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let beginning_at = |first: usize| {
        let country = groups[first].get(..2).unwrap_or_default().to_ascii_uppercase();
        let length = length_in(&country);
        // Words pass the check once in 97 times, so small letters count only where the shape rules most of them out.
        let is_any_case = length.is_some() && groups[first].len() >= 4;
        let parts = groups[first..].iter().take_while(|group| is_any_case || !group.contains(char::is_lowercase));
        let mut joined = String::new();
        // A SEPA creditor's identifier looks alike, and has ZZZ behind its check digits.
        parts.take(*LENGTHS.end()).find_map(|group| {
            joined.push_str(group);
            parse(&joined).filter(|iban| &iban[4..7] != "ZZZ" && length.is_none_or(|length| iban.len() == length))
        })
    };
    (0..groups.len()).filter_map(beginning_at).collect()
}
