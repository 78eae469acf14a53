//! Writes a wish as a letter that asks a company without Allod for an offer.
//!
//! It says what the preview of any other way says, and gives her name and one way to answer.

use allod_core::failure::Failure;
use jiff::civil::Date;

use super::{json::WishPreviewJson, wording};
use crate::{
    api::Api,
    features::{companies::who::Who, terms::letter::addressed},
    letter::{Letter, long_date},
    messages::{Facts, Lang, Messages},
};

/// The name of the letter's files.
pub fn stem(who: &str) -> String {
    format!("wish-{}", who.to_lowercase().replace(|letter: char| !letter.is_ascii_alphanumeric(), "-"))
}

/// Composes the letter, with the clauses of her terms if it has any.
pub async fn write(api: &Api, company: Who, wish: &WishPreviewJson, lang: Lang) -> Result<Letter, Failure> {
    let messages = Messages::of(lang);
    let day = wish.last_day.parse::<Date>().map(|day| long_date(day, lang)).unwrap_or_default();
    let facts = Facts::none().text("category", wording::category(lang, &wish.category)).text("day", day);
    let word = |part: &str| messages.text(&format!("wishes-letter-{part}"), &facts);
    let item = |(name, value): (String, String)| format!("– {name}{}{value}", messages.word("label-colon"));

    let mut body = vec![messages.word("terms-letter-greeting"), word("opening")];
    body.push(item((messages.word("wishes-column-category"), wording::category(lang, &wish.category))));
    body.push(item((word("area"), wish.area.clone())));
    body.extend(wish.tells.iter().map(|(path, value)| item(wording::answer(lang, path, value))));
    body.extend(wish.says.clone());
    body.push(word("wanted"));
    if !wish.clauses.is_empty() {
        body.push(word("terms"));
        body.extend(wish.clauses.iter().map(|clause| format!("– {}", clause.said(lang))));
    }
    body.extend([word("only"), messages.word("terms-letter-closing")]);

    // A mailbox for privacy requests makes no offers.
    Ok(Letter { subject: word("subject"), body, ..addressed(api, company.for_a_contract(), lang).await? })
}
