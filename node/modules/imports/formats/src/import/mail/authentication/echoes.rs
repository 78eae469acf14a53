//! Finds the results that a sender may have written through the provider.
//!
//! A provider repeats the envelope's address, the SMTP greeting and the tags of a signature. If it
//! does not quote them, a semicolon in them begins a result that no parser can tell from a real one.
//! So these texts are checked where the mail has them whole, and the envelope's address, which the
//! mail may not have, is also recognised by its end.

use super::{
    header::{MethodResult, ResultsHeader},
    is_aligned_host,
};
use crate::import::mail_fields::HeaderFields;

/// What takes the place of a pass that the sender may have written.
pub(super) const DOUBTED: &str = "doubted";

/// Whether the sender has put a semicolon into a text that a provider repeats.
pub(super) fn has_semicolon_to_repeat(fields: &HeaderFields<'_>) -> bool {
    let values = |name| {
        let values = fields.raw_values(name);
        values.map(|(_, value)| value.to_ascii_lowercase())
    };
    let has_it_in_greeting = |hop: String| {
        let before_date = hop.rsplit_once(';').map_or("", |(before, _)| before);
        let greeting = before_date.rsplit_once(" by ").map_or("", |(from, _)| from);
        greeting.contains(';')
    };
    // The identity of a signature is quoted-printable.
    let has_it_in_identity =
        |tags: String| super::tag(&tags.replace(' ', ""), "i=").contains("=3b");

    values("return-path").any(|address| address.contains(';'))
        || values("received").any(has_it_in_greeting)
        || values("dkim-signature").any(has_it_in_identity)
}

/// Doubts the passes that may be the inside of the envelope's address: those that stand between its
/// first mention and a later `@`. They stay if that address must be of the author's `domain`, and has
/// passed SPF. `value` is the text from which the header was parsed.
pub(super) fn doubt_passes_within_envelope(header: &mut ResultsHeader, value: &str, domain: &str) {
    let mentions_envelope = |result: &&MethodResult| {
        let text = value[result.offset..].split(';').next().unwrap_or_default();
        (result.method == "spf" && text.contains('('))
            || result.method == "envelope-from"
            || result.properties.contains_key("smtp.mailfrom")
    };
    let Some(mention) = header.results.iter().find(mentions_envelope) else {
        return;
    };
    let mentioned_at = mention.offset;
    let spf = header.results.iter().find(|result| result.method == "spf");
    let has_passed_spf = spf.is_some_and(|spf| spf.result == "pass" && spf.offset <= mentioned_at);

    let value = value.to_ascii_lowercase();
    let is_authors = |rest: &str| {
        let mut words = rest.split(|letter| " ;>)\"".contains(letter));
        has_passed_spf
            && words
                .next()
                .is_some_and(|host| is_aligned_host(host, domain))
    };
    let last_end = value
        .rmatch_indices('@')
        .map(|(offset, _)| offset)
        .find(|offset| !is_authors(&value[offset + 1..]));

    for result in &mut header.results {
        let is_within =
            result.offset > mentioned_at && last_end.is_some_and(|end| result.offset < end);
        if is_within && result.result == "pass" {
            DOUBTED.clone_into(&mut result.result);
        }
    }
}
