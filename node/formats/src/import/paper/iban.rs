//! Recognises an IBAN by its check digits (ISO 13616).

use std::ops::RangeInclusive;

/// The lengths of Norway's, which is the shortest, and of the longest that the standard allows.
const LENGTHS: RangeInclusive<usize> = 15..=34;

/// The IBAN in capitals and without blanks, if the text is one.
pub(super) fn parse(text: &str) -> Option<String> {
    let iban = text.split_whitespace().collect::<String>().to_ascii_uppercase();
    let [b'A'..=b'Z', b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9', ..] = iban.as_bytes() else { return None };
    let rest = iban[4..].chars().chain(iban[..4].chars()).try_fold(0, |rest, letter| {
        let value = letter.to_digit(36)?;
        Some((rest * if value < 10 { 10 } else { 100 } + value) % 97)
    });
    (rest == Some(1) && LENGTHS.contains(&iban.len())).then_some(iban)
}

/// The first IBAN in a line, where it may be printed in groups.
pub(super) fn find(line: &str) -> Option<String> {
    let groups: Vec<&str> = line.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    (0..groups.len()).find_map(|first| {
        let mut joined = String::new();
        let capitals = groups[first..].iter().take_while(|group| !group.contains(char::is_lowercase));
        // A SEPA creditor's identifier looks alike, and has ZZZ behind its check digits.
        capitals.take(*LENGTHS.end()).find_map(|group| {
            joined.push_str(group);
            parse(&joined).filter(|iban| &iban[4..7] != "ZZZ")
        })
    })
}
