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

/// A candidate that did not parse. The one that got furthest supplies the error.
struct FailedParse {
    /// How far parsing got: the candidate's length, or `usize::MAX` for a valid one of a newer
    /// version.
    rank: usize,
    error: InvitationError,
}

/// Returns the first piece of a text that starts with `ALLOD:` and that `parse` accepts. If there
/// is none, the error is that of the piece that got furthest.
pub(super) fn find<T>(text: &str, parse: Parse<T>) -> Result<T, InvitationError> {
    if text.len() > INVITATION_SEARCHED_MAX_BYTES {
        return Err(InvitationError::TooLong);
    }

    let mut furthest = FailedParse {
        rank: 0,
        error: not_an_invitation(text.trim()),
    };
    for (start, _) in text.match_indices(['a', 'A']) {
        // In a link, the colon may be percent-encoded.
        let Some(rest) = [PREFIX, "ALLOD%3A"]
            .iter()
            .find_map(|prefix| strip_prefix_loosely(&text[start..], prefix))
        else {
            continue;
        };
        match parse_candidate(rest, parse) {
            Ok(found) => return Ok(found),
            Err(failed) if failed.rank > furthest.rank => furthest = failed,
            Err(_) => {}
        }
    }
    Err(furthest.error)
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

/// Strips a prefix, ignoring case and filler characters.
fn strip_prefix_loosely<'a>(text: &'a str, prefix: &str) -> Option<&'a str> {
    prefix.chars().try_fold(text, |rest, expected| {
        rest.trim_start_matches(is_filler)
            .strip_prefix(|found: char| found.eq_ignore_ascii_case(&expected))
    })
}

/// Parses the text that follows an `ALLOD:` prefix, trying the end of each word as the end of the
/// invitation. A failure has a rank, which is higher the more the text looks like an invitation.
fn parse_candidate<T>(rest: &str, parse: Parse<T>) -> Result<T, FailedParse> {
    let is_base32 = |character: char| matches!(character, 'A'..='Z' | 'a'..='z' | '2'..='7');
    let end = rest
        .find(|character| !is_base32(character) && !is_filler(character))
        .unwrap_or(rest.len());

    // The buffer never grows, since reallocating would leave the secret behind.
    let mut candidate = Zeroizing::new(String::with_capacity(INVITATION_TEXT_MAX_BYTES));
    candidate.push_str(PREFIX);
    let mut error = InvitationError::Truncated;
    for word in rest[..end].split(is_filler).filter(|word| !word.is_empty()) {
        if candidate.len() + word.len() > INVITATION_TEXT_MAX_BYTES {
            return Err(FailedParse {
                rank: INVITATION_TEXT_MAX_BYTES,
                error: InvitationError::Damaged,
            });
        }
        candidate.push_str(word);
        match parse(&candidate) {
            Ok(found) => return Ok(found),
            // Its checksum is valid, so it is a better match than any other piece.
            Err(newer @ InvitationError::Newer { .. }) => {
                return Err(FailedParse {
                    rank: usize::MAX,
                    error: newer,
                });
            }
            Err(other) => error = other,
        }
    }

    // A non-Base32 character inside a word means damage, and not the end of the invitation.
    let is_inside_word = rest[end..].chars().take(2).any(char::is_alphanumeric);
    if is_inside_word {
        error = InvitationError::Damaged;
    }
    Err(FailedParse {
        rank: candidate.len(),
        error,
    })
}
