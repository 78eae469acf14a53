//! Writes a wish as a letter that asks a company without Allod for an offer.
//!
//! It has the same content as a published wish, and adds the user's name and one way to answer.

use allod_api::{Letter, Who, WishPreviewJson};
use allod_app::server::{Api, Reply};
use allod_messages::{Lang, Messages, buying, letter_format::long_date};
use jiff::civil::Date;

use crate::letters::terms::addressed;

/// Composes the letter, with the clauses of the user's terms if it has any.
pub async fn write(api: &Api, company: Who, wish: &WishPreviewJson, lang: Lang) -> Reply<Letter> {
    let messages = Messages::of(lang);
    let day = wish
        .last_day
        .parse::<Date>()
        .map(|day| long_date(day, lang))
        .unwrap_or_default();
    let category = buying::category(lang, &wish.category);
    let facts = facts!(category = &category, day);
    let word = |part: &str| messages.text(msg!(format!("wishes-letter-{part}"), ..facts));
    let item = |(name, value): (String, String)| {
        format!("– {name}{}{value}", messages.text("label-colon"))
    };

    let mut body = vec![
        messages.text("terms-letter-greeting"),
        word("opening"),
        item((messages.text("wishes-column-category"), category)),
        item((word("area"), wish.area.clone())),
    ];
    body.extend(
        wish.tells
            .iter()
            .map(|(path, value)| item(buying::describe_answer(lang, path, value))),
    );
    body.extend(wish.says.clone());
    body.push(word("wanted"));
    if !wish.clauses.is_empty() {
        body.push(word("terms"));
        body.extend(
            wish.clauses
                .iter()
                .map(|clause| format!("– {}", clause.text_in(lang))),
        );
    }
    body.extend([word("only"), messages.text("terms-letter-closing")]);

    // A mailbox for privacy requests makes no offers.
    Ok(Letter {
        subject: word("subject"),
        body,
        ..addressed(api, company.with_contract_addresses(), lang).await?
    })
}
