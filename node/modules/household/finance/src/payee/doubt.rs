//! Detects that the name which was extracted from a bank's label may be wrong.
//!
//! No table has every bank's words, and those that it lacks are taken for a name. A doubtful name
//! is still shown as the payee, but it is not listed as a company.

use super::{
    brands::{self, Country},
    trades,
    words::{Class, Gap, Word, contains_class},
};

/// A word of at most this many letters may be a bank's code.
const CODE_MAX_LETTERS: usize = 3;
/// So many words from the name's first on are searched for a better name.
const SEARCHED_WORDS: usize = 8;

/// Whether the real payee seems to come later in a label than the extracted name, which is the
/// first `length` of the `words`. The signs are a name that looks like a bank's code, a later
/// payment processor, or a brand as the second word.
///
/// The words end before the shop's address.
pub(super) fn is_named_later(words: &[Word<'_>], length: usize, country: Option<Country>) -> bool {
    let words = &words[..words.len().min(SEARCHED_WORDS)];
    let (name, after) = words.split_at(length.min(words.len()));
    let [first, ..] = name else { return false };

    let is_name = |word: &Word<'_>| {
        word.key.len() > CODE_MAX_LETTERS && !word.is_code() && !word.is_bank_word()
    };
    let is_short = name.len() == 1 && first.key.len() <= CODE_MAX_LETTERS;
    let is_code = is_short
        && after.first().is_some_and(|next| next.digit_count > 0)
        && after.iter().any(is_name);
    let has_processor = words
        .windows(2)
        .skip(1)
        .any(|pair| pair[0].has_class(Class::Processor) && pair[1].gap == Gap::Star);

    // A brand further on may be a street or a shopping centre, so it counts only behind a single
    // word.
    let second = words
        .iter()
        .skip(1)
        .find(|word| !word.is_code())
        .filter(|word| !brands::is_town(word.text));
    let has_brand = second
        .and_then(|word| brands::find(word.rest, country))
        .is_some_and(|brand| brand.category.is_some());
    is_code || has_processor || (has_brand && trades::category_of_name(first.text).is_none())
}

/// Whether an extracted `name`, followed by the words `after`, may be a bank's own notice or
/// product rather than a payee. This matters if nothing shows a card payment or a direct debit.
pub(super) fn may_be_notice(name: &[Word<'_>], after: &[Word<'_>]) -> bool {
    use Class::{Card, Cash, Charge, Cheque, Debit, Fee, Lead, Transfer};
    let Some(first) = name.first() else {
        return false;
    };

    let next = after.iter().find(|word| !word.has_class(Class::Small));
    let is_product = matches!(
        trades::category_of_purpose(first.text),
        Some("bank" | "loans" | "insurance" | "taxes" | "card")
    );
    let banks_words_follow = next.is_some_and(|next| next.gap == Gap::Space && next.is_bank_word());
    let has_branch = next.is_some_and(|next| next.text.starts_with('#'));
    !has_branch
        && (is_product
            || banks_words_follow
            || contains_class(
                name,
                [Lead, Card, Debit, Transfer, Cash, Cheque, Charge, Fee],
            ))
}
