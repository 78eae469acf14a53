//! French elision before an argument, as in "d’EDF", "qu’Orange" and "d’avril".
//!
//! A catalogue always writes `de { $name }` or `que { $name }`. Such a place is marked in the
//! catalogue's own text, and decided once the argument is there. So the words inside a name or a
//! quotation never change.

use std::borrow::Cow;

use crate::typed::folded;

/// It replaces the space after a word that may be elided. No argument holds a control character.
const MARK: char = '\u{1}';
const ELIDED: [&str; 5] = ["de", "que", "jusque", "lorsque", "puisque"];
/// Beginnings that sound like a vowel. Any other h keeps the whole word, which is never wrong
/// before a name.
const LIKE_VOWELS: [&str; 10] = [
    "habit", "harmoni", "helen", "henri", "heure", "hier", "hopit", "horizon", "hotel", "yv",
];
const LIKE_CONSONANTS: [&str; 3] = ["one", "onz", "oui"];

/// Marks a possible elision in a piece of a catalogue's text. If the piece ends with a word such as
/// "de" and a space, perhaps followed by HTML tags, that space is replaced by [`MARK`].
pub(crate) fn mark(text: Cow<'_, str>) -> Cow<'_, str> {
    let Some((before, tags)) = text
        .rsplit_once(' ')
        .filter(|(_, tags)| skip_tags(tags).is_empty())
    else {
        return text;
    };

    let word = before
        .rsplit(|letter: char| !letter.is_alphabetic())
        .next()
        .unwrap_or_default();
    if ELIDED.contains(&word.to_lowercase().as_str()) {
        format!("{before}{MARK}{tags}").into()
    } else {
        text
    }
}

/// Resolves each [`MARK`] in a formatted sentence: "de" becomes "d’" before a vowel, and is
/// followed by a space again otherwise.
pub(crate) fn apply(sentence: &str) -> String {
    let mut pieces = sentence.split(MARK);
    let mut result = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        if begins_with_vowel(skip_tags(piece)) {
            result.pop();
            result.push('’');
        } else {
            result.push(' ');
        }
        result.push_str(piece);
    }
    result
}

/// The text without the HTML tags at its start.
fn skip_tags(mut text: &str) -> &str {
    while let Some((_, rest)) = text.strip_prefix('<').and_then(|tag| tag.split_once('>')) {
        text = rest;
    }
    text
}

/// Whether the first word of `text` begins with a vowel sound, so that French elides the word
/// before it. A path or an id never does.
fn begins_with_vowel(text: &str) -> bool {
    let word = folded(text.split([' ', '<']).next().unwrap_or_default());
    let is_among = |beginnings: &[&str]| {
        beginnings
            .iter()
            .any(|beginning| word.starts_with(beginning))
    };

    // A path or an id stands apart, so that it can be copied.
    let is_id = word.get(1..2) == Some("-") && word.contains(char::is_numeric);
    let is_code = word.contains('/') || is_id;
    let is_vowel = word.starts_with(['a', 'e', 'i', 'o', 'u', 'œ']) && !is_among(&LIKE_CONSONANTS);
    !is_code && (is_vowel || is_among(&LIKE_VOWELS))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Lang, Messages};

    #[test]
    fn a_word_is_elided_before_a_vowel_and_never_inside_an_argument() {
        for (text, argument, expected) in [
            ("Facture de ", "EDF", "Facture d’EDF"),
            (
                "Dès que <b>",
                "<a href=\"/\"><bdi>Orange</bdi></a>",
                "Dès qu’<b><a href=\"/\"><bdi>Orange</bdi></a>",
            ),
            ("De ", "août", "D’août"),
            ("de ", "Électricité de Annecy", "d’Électricité de Annecy"),
            ("de ", "Hélène", "d’Hélène"),
            ("de ", "Hertz", "de Hertz"),
            ("de ", "Ouigo", "de Ouigo"),
            ("de ", "address/home/city", "de address/home/city"),
            ("Elle possède ", "un compte", "Elle possède un compte"),
        ] {
            assert_eq!(apply(&format!("{}{argument}", mark(text.into()))), expected);
        }

        let said = Messages::of(Lang::French).text(msg!("receipt-domain", domain = "e\u{1}df.fr"));
        assert!(said.contains("au nom d’edf.fr"), "{said}");
    }
}
