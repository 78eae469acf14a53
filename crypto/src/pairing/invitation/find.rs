//! Finds an invitation inside a link, a mail or a chat message.
//!
//! Ordinary words use the same letters as an invitation, so nothing marks its end. The search tries
//! the end of each word, and the checksum shows which one is right.

use zeroize::Zeroizing;

use super::{Invitation, InvitationError, PREFIX, not_an_invitation};
use crate::limits::{INVITATION_SEARCHED_MAX_BYTES, INVITATION_TEXT_MAX_BYTES};

impl Invitation {
    /// Returns the first complete invitation in a text. The caller checks whether it has expired.
    ///
    /// # Errors
    /// [`InvitationError::TooLong`] above [`INVITATION_SEARCHED_MAX_BYTES`]. Otherwise the error of
    /// the longest piece that begins like an invitation.
    pub fn find(text: &str) -> Result<Invitation, InvitationError> {
        find(text, Invitation::parse)
    }
}

type Parse<T> = fn(&str) -> Result<T, InvitationError>;

/// Returns the first piece of a text that `parse` accepts.
pub(super) fn find<T>(text: &str, parse: Parse<T>) -> Result<T, InvitationError> {
    if text.len() > INVITATION_SEARCHED_MAX_BYTES {
        return Err(InvitationError::TooLong);
    }

    let mut nearest = (0, not_an_invitation(text.trim()));
    for (start, _) in text.match_indices(['a', 'A']) {
        let Some(rest) = [PREFIX, "ALLOD%3A"]
            .iter()
            .find_map(|prefix| after(&text[start..], prefix))
        else {
            continue;
        };
        match read(rest, parse) {
            Ok(found) => return Ok(found),
            Err(miss) if miss.0 > nearest.0 => nearest = miss,
            Err(_) => {}
        }
    }
    Err(nearest.1)
}

/// Whether line wrapping or quoting may insert this character: white space, `>`, a soft hyphen or a
/// zero-width space.
fn is_filler(character: char) -> bool {
    character.is_whitespace()
        || matches!(
            character,
            '>' | '\u{ad}' | '\u{200b}' | '\u{2060}' | '\u{feff}'
        )
}

/// The rest of a text that begins with this prefix, in either case.
fn after<'a>(text: &'a str, prefix: &str) -> Option<&'a str> {
    prefix.chars().try_fold(text, |rest, wanted| {
        rest.trim_start_matches(is_filler)
            .strip_prefix(|found: char| found.eq_ignore_ascii_case(&wanted))
    })
}

/// Parses what follows a prefix. An error comes with the number of characters that were consumed.
fn read<T>(rest: &str, parse: Parse<T>) -> Result<T, (usize, InvitationError)> {
    let is_base32 = |character: char| matches!(character, 'A'..='Z' | 'a'..='z' | '2'..='7');
    let end = rest
        .find(|character| !is_base32(character) && !is_filler(character))
        .unwrap_or(rest.len());

    // The buffer never grows, since reallocating would leave the secret behind.
    let mut taken = Zeroizing::new(String::with_capacity(INVITATION_TEXT_MAX_BYTES));
    taken.push_str(PREFIX);
    let mut error = InvitationError::CutShort;
    for word in rest[..end].split(is_filler).filter(|word| !word.is_empty()) {
        if taken.len() + word.len() > INVITATION_TEXT_MAX_BYTES {
            return Err((INVITATION_TEXT_MAX_BYTES, InvitationError::Damaged));
        }
        taken.push_str(word);
        match parse(&taken) {
            Ok(found) => return Ok(found),
            // Its checksum is valid, so it is a better match than any other piece.
            Err(newer @ InvitationError::Newer { .. }) => return Err((usize::MAX, newer)),
            Err(other) => error = other,
        }
    }

    // A non-Base32 character inside a word means damage, and not the end of the invitation.
    let is_inside_word = rest[end..].chars().take(2).any(char::is_alphanumeric);
    Err((
        taken.len(),
        if is_inside_word {
            InvitationError::Damaged
        } else {
            error
        },
    ))
}
