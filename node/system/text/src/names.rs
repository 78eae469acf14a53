//! Derives field names and record ids from free text, such as the title of a column.

use std::borrow::Cow;

use sha2::{Digest, Sha256};
use unicode_normalization::{UnicodeNormalization, char::is_combining_mark};

/// The longest field name that is derived from a file. It leaves space for a number and a suffix
/// such as `.label`.
const FOREIGN_NAME_MAX_BYTES: usize = 48;
/// The longest record id that is made from a name, so that it stays readable.
const SLUG_MAX_BYTES: usize = 64;

/// Derives a field name from free text.
#[must_use]
pub fn derive_field_name(words: &str) -> String {
    normalise_name(words, "").unwrap_or_else(|| "note".to_owned())
}

/// Derives a record id from free text.
#[must_use]
pub fn derive_record_id(words: &str) -> String {
    slug(words).unwrap_or_else(|| "new".to_owned())
}

/// Normalises a foreign name: `Číslo účtu` gives `cislo_uctu`, and `createdAt` gives `created_at`.
/// Characters in `keep` are preserved. A long name is truncated and gets a digest. Returns `None`
/// if no letter or digit remains.
pub fn normalise_name(foreign: &str, keep: &str) -> Option<String> {
    let mut plain = String::with_capacity(foreign.len());
    // Most cells of a table come here, and ASCII needs no decomposing.
    let unaccented: Cow<'_, str> = match foreign.is_ascii() {
        true => foreign.into(),
        false => foreign
            .nfkd()
            .filter(|letter| !is_combining_mark(*letter))
            .collect(),
    };

    // A capital after a small letter begins a word (`createdAt`), unless only one letter precedes
    // it (`kWh`, `eMail`).
    let mut after_lowercase = false;
    let mut word_length = 0;
    for letter in unaccented.chars() {
        if letter.is_ascii_uppercase() && after_lowercase && word_length > 1 {
            plain.push('_');
            word_length = 0;
        }

        after_lowercase = letter.is_ascii_lowercase() || letter.is_ascii_digit();
        word_length = if letter.is_ascii_alphanumeric() {
            word_length + 1
        } else {
            0
        };
        match letter.to_ascii_lowercase() {
            lowercase @ ('a'..='z' | '0'..='9') => plain.push(lowercase),
            'ß' => plain.push_str("ss"),
            'æ' | 'Æ' => plain.push_str("ae"),
            'œ' | 'Œ' => plain.push_str("oe"),
            'ø' | 'Ø' => plain.push('o'),
            'ł' | 'Ł' => plain.push('l'),
            'đ' | 'Đ' => plain.push('d'),
            allowed if keep.contains(allowed) => plain.push(allowed),
            _ if !plain.is_empty() && !plain.ends_with('_') => plain.push('_'),
            _ => {}
        }
    }

    let plain = plain.trim_matches(['_', '.', '-']);
    let first = plain.chars().next()?;
    let plain = if first.is_ascii_digit() {
        format!("n_{plain}")
    } else {
        plain.to_owned()
    };
    Some(fit_name(plain, foreign))
}

/// Normalises a column title to the form of a field name. A blank title gives an empty text. A
/// title without Latin letters becomes a digest, since the column's position may change.
pub fn plain_title(title: &str) -> String {
    normalise_name(title, "").unwrap_or_else(|| {
        if title.trim().is_empty() {
            return String::new();
        }
        format!("column_{}", name_digest(title.trim()))
    })
}

/// Truncates `plain` if it is too long, and then appends a digest of the original name.
pub fn fit_name(plain: String, original: &str) -> String {
    if plain.len() <= FOREIGN_NAME_MAX_BYTES {
        return plain;
    }
    let digits = name_digest(original);
    format!(
        "{}_{digits}",
        &plain[..FOREIGN_NAME_MAX_BYTES - digits.len() - 1]
    )
}

/// Twelve hex digits that stand for a name which can't be used in a field name as it is.
pub fn name_digest(name: &str) -> String {
    let digest = Sha256::new()
        .chain_update((name.len() as u64).to_be_bytes())
        .chain_update(name)
        .finalize();
    data_encoding::HEXLOWER.encode(&digest[..6])
}

/// A readable id for a name: `Dr. Ida Köhnlein` gives `dr-ida-köhnlein`.
pub fn slug(name: &str) -> Option<String> {
    let mut slug = String::new();
    for letter in name.chars().flat_map(char::to_lowercase).nfc() {
        let next = if letter.is_alphanumeric() || is_combining_mark(letter) {
            letter
        } else {
            '-'
        };
        if slug.len() + next.len_utf8() > SLUG_MAX_BYTES {
            break;
        }
        if next != '-' || (!slug.is_empty() && !slug.ends_with('-')) {
            slug.push(next);
        }
    }

    let slug = slug.trim_matches('-');
    (!slug.is_empty()).then(|| slug.to_owned())
}

/// Normalises a text to lowercase, without accents, and with one space between its words.
#[must_use]
pub fn key(name: &str) -> String {
    let unaccented: String = match name.is_ascii() {
        true => name.to_ascii_lowercase(),
        false => name
            .to_lowercase()
            .nfd()
            .filter(|letter| !is_combining_mark(*letter))
            .collect(),
    };

    if unaccented.chars().all(char::is_alphanumeric) {
        return unaccented;
    }

    unaccented
        .split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect::<Vec<_>>()
        .join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn foreign_names_become_plain_ones() {
        for (foreign, plain) in [
            ("Číslo účtu", "cislo_uctu"),
            ("createdAt", "created_at"),
            ("speakToAs", "speak_to_as"),
            ("iPhoneSE", "iphone_se"),
            (
                "Beguenstigter/Zahlungspflichtiger",
                "beguenstigter_zahlungspflichtiger",
            ),
            ("Straße", "strasse"),
            ("  E-Mail 1 - Value ", "e_mail_1_value"),
            ("URL", "url"),
            ("2026 (kWh)", "n_2026_kwh"),
            ("@type", "type"),
            ("Nr.", "nr"),
        ] {
            assert_eq!(
                normalise_name(foreign, "").as_deref(),
                Some(plain),
                "{foreign}"
            );
        }
        assert_eq!(normalise_name("金額", ""), None);
        assert_eq!(
            normalise_name("x-phonetic-first-name", "-").as_deref(),
            Some("x-phonetic-first-name")
        );
    }

    #[test]
    fn long_names_stay_distinct() {
        let long = "a".repeat(60);
        let one = normalise_name(&long, "").unwrap();
        let two = normalise_name(&format!("{long}b"), "").unwrap();
        assert_eq!(one.len(), FOREIGN_NAME_MAX_BYTES);
        assert_ne!(one, two);
    }

    #[test]
    fn a_slug_is_a_word_in_any_script() {
        assert_eq!(slug("Dr. Ida Köhnlein").as_deref(), Some("dr-ida-köhnlein"));
        assert_eq!(slug("山田 太郎").as_deref(), Some("山田-太郎"));
        assert_eq!(slug(" ../* "), None);
    }
}
