//! Validation of petnames, and their derivation from a peer's own name.

use unicode_normalization::{UnicodeNormalization, char::is_combining_mark, is_nfc};
use unicode_security::skeleton;

use crate::{
    model::{confusable::ascii_twin, limits::PETNAME_MAX_BYTES},
    peer::{chosen_labels::ChosenLabels, home_kind},
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// The word for all peers. No peer can have this name.
pub const EVERYBODY: &str = "everybody";

/// The word for no peer. No peer can have this name.
pub const NOBODY: &str = "nobody";

/// What a peer is called if its own name can't be used.
const FALLBACK_NAME: &str = "peer";

/// What a company's name for a customer begins with, if she came by a code.
const NUMBERED_PREFIX: &str = "customer-";

/// The longest stride in the search for a free number. Peers who name themselves after the numbers
/// that are tried would otherwise push it beyond the length of a name.
const STRIDE_MAX: u64 = 1_024;

/// Whether a text is a valid petname: 1 to 64 bytes of trimmed NFC, without `/`, control or
/// invisible characters. It must not look like an id or a command-line option, or be `everybody` or
/// `nobody`.
#[must_use]
pub(crate) fn is_valid_petname(text: &str) -> bool {
    let bytes = text.as_bytes();
    // An id is written as a letter for its type, a hyphen and the rest, as in `g-…` for a grant.
    let looks_like_id = bytes.len() > 2 && bytes[1] == b'-' && b"acgiklnoprstv".contains(&bytes[0]);
    let is_reserved = text.eq_ignore_ascii_case(EVERYBODY) || text.eq_ignore_ascii_case(NOBODY);
    let is_forbidden = |c: char| c.is_control() || c == '/' || is_invisible(c);

    (1..=PETNAME_MAX_BYTES).contains(&text.len())
        && text.trim() == text
        && !looks_like_id
        && !is_reserved
        && !text.starts_with('-')
        && is_nfc(text)
        && !text.contains(is_forbidden)
}

/// Whether a node may use this name: it must be a valid petname, also with a number appended.
#[must_use]
pub fn is_valid_node_name(text: &str) -> bool {
    is_valid_petname(text) && is_valid_petname(&with_number(text, 2))
}

/// The petname of a further peer with the same name.
fn with_number(base: &str, number: u64) -> String {
    // One letter and a hyphen would read as the beginning of an id.
    if base.len() == 1 && base.as_bytes()[0].is_ascii_lowercase() {
        format!("{base}{number}")
    } else {
        format!("{base}-{number}")
    }
}

/// Whether a character is invisible or changes text direction, so that two different names would
/// look alike.
#[must_use]
pub fn is_invisible(character: char) -> bool {
    matches!(character,
        '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{17b4}' | '\u{17b5}'
        | '\u{180b}'..='\u{180f}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}' | '\u{3164}' | '\u{feff}' | '\u{ffa0}'
        | '\u{fff0}'..='\u{fffb}' | '\u{e0000}'..='\u{e0fff}')
}

/// A self-chosen name without ticks, badges or words such as "verified", which could pass for our
/// own judgement.
#[must_use]
pub fn strip_badges(name: &str) -> String {
    let without_symbols = name.replace(is_symbol, " ");
    let words: Vec<&str> = without_symbols
        .split_whitespace()
        .filter(|word| !claims_verification(word))
        .collect();

    // Removing a word such as "(verified" can leave a bracket without its partner.
    let mut stripped = words.join(" ");
    if stripped.matches('(').count() != stripped.matches(')').count() {
        stripped.retain(|c| c != '(' && c != ')');
    }
    stripped
}

/// Whether a character is a trademark sign, an arrow, a tick, an emoji or the like.
fn is_symbol(character: char) -> bool {
    matches!(character, '\u{a9}' | '\u{ae}' | '\u{2122}' | '\u{2190}'..='\u{2bff}'
        | '\u{fe00}'..='\u{fe0f}' | '\u{1f000}'..='\u{1faff}')
}

/// Whether a word says something like "verified", in English or French.
fn claims_verification(word: &str) -> bool {
    /// In lower case, without accents or French endings.
    const CLAIMS: [&str; 12] = [
        "proven",
        "unproven",
        "verified",
        "unverified",
        "checked",
        "unchecked",
        "certified",
        "authenticated",
        "prouv",
        "verifi",
        "certifi",
        "authentifi",
    ];

    let letters: String = word.nfkd().filter(|c| c.is_alphanumeric()).collect();
    // Trimming a final `s` and `e` removes the French endings.
    let letters = letters.to_lowercase();
    CLAIMS.contains(&letters.trim_end_matches('s').trim_end_matches('e'))
}

/// Whether a name has the form of a customer number, such as `10043`, `K-42`, `DUPONT01` or
/// `k10043`.
pub(crate) fn looks_like_customer_number(name: &str) -> bool {
    let digits = name.chars().filter(|c| c.is_numeric()).count();
    let letters = || name.chars().filter(|c| c.is_alphabetic());
    let is_mostly_digits = digits >= 3 && letters().count() <= 2;
    let is_upper_case_code = digits >= 1 && letters().all(char::is_uppercase);
    is_mostly_digits || is_upper_case_code
}

/// The petname that a company gives to a peer who calls itself like a customer's number.
pub(crate) fn with_peer_prefix(name: &str) -> String {
    format!("{FALLBACK_NAME}-{name}")
}

/// The short number of the relationship whose handshake has this `tag`, from 1000 to 9999. Both sides
/// derive it, and it tells nobody how many customers there are.
#[must_use]
pub fn short_number(tag: &[u8; 32]) -> u16 {
    let hash = allod_crypto::sha256(&[b"allod/short-number/1", tag]);
    let drawn = u32::from_le_bytes(*hash.first_chunk().expect("a hash has 32 bytes"));
    1_000 + u16::try_from(drawn % 9_000).expect("it is below 9,000")
}

/// What a company calls a customer who came by a code, and so without a name.
pub(crate) fn numbered_name(number: u16) -> String {
    format!("{NUMBERED_PREFIX}{number}")
}

/// Returns what follows the prefix, such as `4821` or `4821-2`, if `petname` is the numbered name
/// of the relationship with this short number. Any other number in a name means nothing.
pub(crate) fn shown_number(petname: &str, own_number: u16) -> Option<String> {
    let rest = number_in(petname)?;
    let number = rest.split('-').next()?;
    (number == own_number.to_string()).then(|| rest.to_owned())
}

/// Returns what follows the prefix, if `petname` has the form of a numbered name.
#[must_use]
pub fn number_in(petname: &str) -> Option<&str> {
    let rest = petname.strip_prefix(NUMBERED_PREFIX)?;
    let (number, place) = rest.split_once('-').unwrap_or((rest, "1"));
    (number.parse::<u16>().is_ok() && place.parse::<u64>().is_ok()).then_some(rest)
}

/// Whether a name could be read as a short number. It can if it is four digits and no more, or has
/// them after a word for a number, as `customer-9135`, `No. 9 135` and `Ana n° 9l35` do. A name
/// such as `Atelier 2000` can't.
#[must_use]
pub fn imitates_short_number(name: &str) -> bool {
    const DIGITS: usize = 4;
    /// The most characters of a word for a number, where `rn` stands for its `m`.
    const WORD_MAX_CHARS: usize = 9;

    let words = words_as_they_look(name);
    let whole = words.concat();
    if whole.len() == DIGITS && reads_as_digits(&whole) {
        return true;
    }

    let mut rest = whole.as_slice();
    for word in &words {
        for length in 1..=WORD_MAX_CHARS {
            if let Some(digits) = rest.get(length..length + DIGITS)
                && reads_as_digits(digits)
                && reads_as_word_for_number(&rest[..length])
            {
                return true;
            }
        }
        rest = &rest[word.len()..];
    }
    false
}

/// The words of a name without accents, and with ASCII for each character that can pass for it.
fn words_as_they_look(name: &str) -> Vec<Vec<char>> {
    let plain: Vec<char> = name
        .replace(['#', '＃'], " no ")
        .nfkd()
        .filter(|c| !is_invisible(*c) && !is_combining_mark(*c))
        .map(|c| match ascii_twin(c) {
            Some(twin) if !c.is_numeric() => twin,
            _ => c,
        })
        .collect();
    plain
        .split(|c| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .map(<[char]>::to_vec)
        .collect()
}

fn reads_as_digits(characters: &[char]) -> bool {
    const LIKE_DIGITS: &str = "lIOoSBZ";
    characters.iter().any(|c| c.is_numeric())
        && characters
            .iter()
            .all(|c| c.is_numeric() || LIKE_DIGITS.contains(*c))
}

/// Whether these letters look like a word that screens and people put before a customer's number.
fn reads_as_word_for_number(letters: &[char]) -> bool {
    const WORDS: [&str; 9] = [
        "n", "no", "nr", "num", "number", "numero", "customer", "client", "cliente",
    ];

    // A capital `I` looks like an `l`.
    let shape = |word: &str| {
        let shape: String = skeleton(&word.to_lowercase()).collect();
        shape.to_lowercase().replace('i', "l")
    };
    let seen = shape(&String::from_iter(letters));
    WORDS.iter().any(|word| shape(word) == seen)
}

/// What a peer calls itself, cleaned as for a petname.
pub(crate) fn clean_name(requested: &str) -> String {
    base_name(requested, |_| false)
}

/// A petname from this name: cleaned, and numbered if it is taken or was chosen for another. In a
/// company's home it never looks like a customer number, since the customer who has that number may
/// not have connected.
pub(crate) fn find_free_petname(tx: &Tx<'_>, requested: &str) -> StoreResult<String> {
    find_free(tx, requested, looks_like_customer_number)
}

/// Like [`find_free_petname`], for a name that the peer itself chose. In a company's home the
/// result never looks like a short number either.
pub(crate) fn petname_from_own_name(tx: &Tx<'_>, own_name: &str) -> StoreResult<String> {
    find_free(tx, own_name, |name| {
        looks_like_customer_number(name) || imitates_short_number(name)
    })
}

/// Finds a free petname. In a company's home, one that `is_misleading` gets a prefix.
fn find_free(tx: &Tx<'_>, requested: &str, is_misleading: fn(&str) -> bool) -> StoreResult<String> {
    let is_company = home_kind::is_company(tx)?;
    let needs_prefix = |name: &str| is_company && is_misleading(name);
    let base = base_name(requested, needs_prefix);

    let candidate = |number| {
        let name = if number == 1 {
            base.clone()
        } else {
            with_number(&base, number)
        };
        if needs_prefix(&name) {
            with_peer_prefix(&name)
        } else {
            name
        }
    };
    let number = find_free_number(|number| is_taken(tx, &candidate(number)))?;
    Ok(candidate(number))
}

/// Cleans a peer's own name, and shortens it so that a number and a prefix still fit.
fn base_name(requested: &str, needs_prefix: impl Fn(&str) -> bool) -> String {
    let is_visible = |c: &char| !c.is_control() && !is_invisible(*c);
    let clean: String = strip_badges(requested)
        .chars()
        .filter(is_visible)
        .nfc()
        .collect();
    let mut base = clean
        .replace('/', "-")
        .trim_start_matches(|c: char| c == '-' || c.is_whitespace())
        .trim_end()
        .to_owned();

    let prefix_bytes = |base: &str| {
        if needs_prefix(&with_number(base, 100)) {
            with_peer_prefix("").len()
        } else {
            0
        }
    };
    // Eight bytes stay free for the number.
    while base.len() + prefix_bytes(&base) > PETNAME_MAX_BYTES - 8 {
        base.pop();
    }

    // A name must also stay valid when a number is appended.
    if is_valid_node_name(&base) {
        base
    } else {
        FALLBACK_NAME.to_owned()
    }
}

/// Whether a peer has this name as its petname or as a label.
fn is_taken(tx: &Tx<'_>, name: &str) -> StoreResult<bool> {
    Ok(tx.has(&Key::petname(tx.petname_tag(name)))?
        || !ChosenLabels::peers_with_label(tx, name)?.is_empty())
}

/// Finds a number that makes a name unique: 1 if that is free, or else a free number that follows a
/// taken one. Thousands may call themselves the same, so it searches by doubling and halving.
fn find_free_number(is_taken: impl Fn(u64) -> StoreResult<bool>) -> StoreResult<u64> {
    let mut taken = 0;
    let mut free = 1;
    while is_taken(free)? {
        taken = free;
        free += free.min(STRIDE_MAX);
    }

    while taken + 1 < free {
        let middle = u64::midpoint(taken, free);
        if is_taken(middle)? {
            taken = middle;
        } else {
            free = middle;
        }
    }
    Ok(free)
}
