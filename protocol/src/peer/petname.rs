//! Validation of petnames, and their derivation from a peer's own name.

use unicode_normalization::{UnicodeNormalization, is_nfc};

use crate::{
    model::limits::PETNAME_MAX_BYTES,
    peer::{chosen::Chosen, home_rule},
    step::{store::StoreResult, table::Key, tx::Tx},
};

/// The words for all peers and for none. No peer can have these names.
pub const EVERYBODY: &str = "everybody";

pub const NOBODY: &str = "nobody";

/// What a peer is called if its own name can't be used.
const NAMELESS: &str = "peer";

/// The longest stride in the search for a free number. Peers who name themselves after the numbers
/// that are tried would otherwise push it beyond the length of a name.
const NUMBERS_SKIPPED_MAX: u64 = 1_024;

/// Whether a text is a valid petname: 1 to 64 bytes of trimmed NFC, without `/`, control or
/// invisible characters. It must not look like an id or a command-line option, or be `everybody` or
/// `nobody`.
#[must_use]
pub(crate) fn is_petname(text: &str) -> bool {
    let like_an_id = text.len() > 2
        && text.as_bytes()[1] == b'-'
        && b"acgiklnoprstv".contains(&text.as_bytes()[0]);
    (1..=PETNAME_MAX_BYTES).contains(&text.len())
        && text.trim() == text
        && !like_an_id
        && ![EVERYBODY, NOBODY]
            .iter()
            .any(|word| text.eq_ignore_ascii_case(word))
        && !text.starts_with('-')
        && is_nfc(text)
        && !text
            .chars()
            .any(|c| c.is_control() || c == '/' || is_unseen(c))
}

/// Whether a node may use this name: it must be a valid petname, also with a number appended.
#[must_use]
pub fn is_own_name(text: &str) -> bool {
    is_petname(text) && is_petname(&numbered(text, 2))
}

/// The petname of a further peer with the same name.
fn numbered(base: &str, number: u64) -> String {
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
pub fn is_unseen(character: char) -> bool {
    matches!(character, '\u{ad}' | '\u{34f}' | '\u{61c}' | '\u{115f}' | '\u{1160}' | '\u{17b4}' | '\u{17b5}'
        | '\u{180b}'..='\u{180f}' | '\u{200b}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2060}'..='\u{206f}'
        | '\u{3164}' | '\u{feff}' | '\u{ffa0}' | '\u{fff0}'..='\u{fffb}' | '\u{e0000}'..='\u{e0fff}')
}

/// A self-chosen name without ticks, badges or words such as "verified", which could pass for our
/// own judgement.
#[must_use]
pub fn unadorned(name: &str) -> String {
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

    let is_sign = |c: char| {
        matches!(c, '\u{a9}' | '\u{ae}' | '\u{2122}' | '\u{2190}'..='\u{2bff}'
        | '\u{fe00}'..='\u{fe0f}' | '\u{1f000}'..='\u{1faff}')
    };
    let is_claim = |word: &str| {
        let plain = word
            .nfkd()
            .filter(|c| c.is_alphanumeric())
            .collect::<String>()
            .to_lowercase();
        CLAIMS.contains(&plain.trim_end_matches('s').trim_end_matches('e'))
    };

    let seen: String = name
        .chars()
        .map(|c| if is_sign(c) { ' ' } else { c })
        .collect();
    let words: Vec<&str> = seen
        .split_whitespace()
        .filter(|word| !is_claim(word))
        .collect();
    let mut rest = words.join(" ");
    if rest.matches('(').count() != rest.matches(')').count() {
        rest.retain(|c| c != '(' && c != ')');
    }
    rest
}

/// Whether a name has the form of a customer number, such as `10043`, `K-42`, `DUPONT01` or
/// `k10043`.
pub(crate) fn looks_like_number(name: &str) -> bool {
    let digits = name.chars().filter(|c| c.is_numeric()).count();
    let mut letters = name.chars().filter(|c| c.is_alphabetic());
    digits >= 3 && letters.clone().count() <= 2 || digits >= 1 && letters.all(char::is_uppercase)
}

/// The petname that a company gives to a peer who calls itself like a customer number.
pub(crate) fn set_apart(name: &str) -> String {
    format!("{NAMELESS}-{name}")
}

/// A petname from what a peer calls itself: cleaned, and numbered if it is taken or was chosen for
/// another. In a company's home it never looks like a customer number, since the customer who has
/// that number may not have connected.
pub(crate) fn free_petname(tx: &Tx<'_>, wished: &str) -> StoreResult<String> {
    let is_seen = |c: &char| !c.is_control() && !is_unseen(*c);
    let clean: String = unadorned(wished).chars().filter(is_seen).nfc().collect();
    let clean = clean.replace('/', "-");
    let mut base = clean
        .trim_start_matches(|c: char| c == '-' || c.is_whitespace())
        .trim_end()
        .to_owned();
    let is_company = home_rule::is_companys(tx)?;
    let prefix_bytes = |base: &str| {
        let may_be_set_apart = is_company && looks_like_number(&numbered(base, 100));
        if may_be_set_apart {
            set_apart("").len()
        } else {
            0
        }
    };

    while base.len() + prefix_bytes(&base) > PETNAME_MAX_BYTES - 8 {
        base.pop();
    }

    // A name must also stay valid when a number is appended.
    if !is_own_name(&base) {
        base = NAMELESS.to_owned();
    }

    let name = |number| {
        let name = if number == 1 {
            base.clone()
        } else {
            numbered(&base, number)
        };
        if is_company && looks_like_number(&name) {
            set_apart(&name)
        } else {
            name
        }
    };

    let is_taken =
        |number| -> StoreResult<bool> {
            let name = name(number);
            Ok(tx.has(&Key::petname(tx.petname_tag(&name)))?
                || !Chosen::holders(tx, &name)?.is_empty())
        };

    // Thousands may call themselves the same, so a free number after a taken one is found by
    // doubling and halving.
    let mut taken = 0;
    let mut free = 1;
    while is_taken(free)? {
        taken = free;
        free += free.min(NUMBERS_SKIPPED_MAX);
    }

    while taken + 1 < free {
        let middle = u64::midpoint(taken, free);
        if is_taken(middle)? {
            taken = middle;
        } else {
            free = middle;
        }
    }
    Ok(name(free))
}
