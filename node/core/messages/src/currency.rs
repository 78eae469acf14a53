//! Places a currency beside an amount, as each language does.

use crate::{Lang, plain};

const SIGNS: [(&str, &str); 3] = [("EUR", "€"), ("GBP", "£"), ("USD", "$")];

/// The texts before and after an amount's digits. Both are empty for an empty currency.
#[must_use]
pub fn currency_affixes(lang: Lang, currency: &str) -> [String; 2] {
    if currency.is_empty() {
        return Default::default();
    }

    let sign = SIGNS
        .into_iter()
        .find(|(code, sign)| currency == *code || currency == *sign)
        .map(|(_, sign)| sign);
    match sign {
        Some(sign) if lang == Lang::English => [sign.to_owned(), String::new()],
        _ => [
            String::new(),
            format!("\u{a0}{}", plain(sign.unwrap_or(currency))),
        ],
    }
}
