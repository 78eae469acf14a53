//! Finds letters that can pass for others, by the data of Unicode's UTS #39.

use unicode_normalization::UnicodeNormalization;
use unicode_security::{MixedScript, RestrictionLevel, RestrictionLevelDetection, skeleton};

/// The ASCII character that this one can pass for, if it is not ASCII itself.
pub(crate) fn ascii_twin(character: char) -> Option<char> {
    if character.is_ascii() {
        return None;
    }

    let plain: String = std::iter::once(character).nfkc().collect();
    let shape = if plain.is_ascii() {
        plain
    } else {
        skeleton(&plain).collect()
    };
    match shape.as_bytes() {
        [twin] => Some(char::from(*twin)),
        // The skeleton of an `m` has two letters.
        b"rn" => Some('m'),
        _ => None,
    }
}

/// Whether a text has a word that could pass for another, such as `ana` with a Cyrillic `а`. Words
/// in different scripts may stand side by side, as they do in an email address.
pub(crate) fn has_disguised_word(text: &str) -> bool {
    let text: String = text.nfc().collect();
    text.split(|c: char| c.is_ascii() && !c.is_ascii_alphanumeric())
        .any(is_disguised)
}

/// Whether a word mixes scripts that no language mixes, has a twin of an ASCII character beside
/// ASCII letters, or can pass for ASCII as a whole.
fn is_disguised(word: &str) -> bool {
    let is_twin = |c: char| ascii_twin(c).is_some();
    let is_mixed = !word.is_single_script()
        && !word.check_restriction_level(RestrictionLevel::HighlyRestrictive);
    let reads_as_ascii = word.contains(|c: char| c.is_ascii_alphabetic())
        || word.chars().all(|c| c.is_ascii() || is_twin(c));
    is_mixed || (reads_as_ascii && word.contains(is_twin))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn letters_that_pass_for_others_are_found() {
        for disguised in [
            "\u{430}na@example.org",
            "ana@ex\u{3b1}mple.org",
            "\u{430}\u{441}\u{435}",
            "\u{41a}-42",
            "10\u{417}42",
            "al\u{131}ce",
            "r\u{451}ne",
            "ａｎａ",
            "１００４２",
            "ana\u{2024}b",
            "K\u{2010}42",
            "\u{418}\u{432}a\u{43d}",
        ] {
            assert!(has_disguised_word(disguised), "{disguised}");
        }
    }

    #[test]
    fn words_that_are_written_in_one_language_pass() {
        for honest in [
            "ana+shop@example.org",
            "Ame\u{301}lie Cœur",
            "Søren Michał Weiß",
            "иван42@example.org",
            "Δημήτρης",
            "田中さんA1",
            "N°42",
        ] {
            assert!(!has_disguised_word(honest), "{honest}");
        }
    }
}
