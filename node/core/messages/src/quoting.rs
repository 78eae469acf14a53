//! Makes a stranger's text fit to stand between quotation marks.

use allod_text::untrusted::plain;
use itertools::Itertools;

const QUOTATION_MARKS: &str =
    "\"«»‹›“”„‟\u{2ba}\u{2dd}\u{2ee}\u{2033}\u{275d}\u{275e}\u{301d}\u{301e}\u{301f}\u{ff02}";

/// Like [`plain`], and the text can neither close the quotation marks around it nor push words onto
/// another line.
#[must_use]
pub fn quotable(text: &str) -> String {
    let text = plain(text);
    let characters = text.chars().map(|character| match character {
        _ if QUOTATION_MARKS.contains(character) => '\'',
        // These are drawn as blanks, although Unicode does not count them as white space.
        '\u{115f}' | '\u{1160}' | '\u{2800}' | '\u{3164}' | '\u{ffa0}' => ' ',
        other => other,
    });

    // Two apostrophes look like a quotation mark.
    let text: String = characters
        .dedup_by(|left, right| is_apostrophe(*left) && is_apostrophe(*right))
        .collect();
    text.split_whitespace()
        .filter(|word| !word.chars().all(has_no_width))
        .join(" ")
}

fn is_apostrophe(character: char) -> bool {
    matches!(character, '\'' | '\u{2018}' | '\u{2019}')
}

/// Whether a character is invisible, such as a soft hyphen or a joiner. Real words need these, so
/// [`plain`] keeps them.
fn has_no_width(character: char) -> bool {
    matches!(
        character,
        '\u{ad}' | '\u{34f}' | '\u{180e}' | '\u{200c}' | '\u{200d}' | '\u{fe00}'..='\u{fe0f}'
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_closes_no_quotation_and_begins_no_line() {
        assert_eq!(quotable("x”: 1.00 EUR. Was “y"), "x': 1.00 EUR. Was 'y");
        assert_eq!(quotable("x’’ » y"), "x’ ' y");
        assert_eq!(
            quotable(" a    \u{200d} \u{2800}\u{2028}b\u{202e}\u{2066}\u{200b} "),
            "a b"
        );
        assert_eq!(quotable("L’offre d'été"), "L’offre d'été");
    }
}
