//! Writes a quote request as a letter that asks a company without Allod for an offer.
//!
//! It has the same content as a published quote request, and adds the user's name and one way to
//! answer.

use allod_api::{Letter, QuoteRequestPreviewJson, Who};
use allod_handlers::server::{Api, Reply};
use allod_household::letters::terms::blank_letter_to;
use allod_messages::{Lang, Messages, answers::describe_answer, letter_format::long_date, relays};
use jiff::civil::Date;

/// Composes the letter, with the clauses of the user's terms if the preview has any.
pub async fn compose(
    api: &Api,
    company: Who,
    quote_request: &QuoteRequestPreviewJson,
    lang: Lang,
) -> Reply<Letter> {
    let messages = Messages::of(lang);
    let category = relays::category(lang, &quote_request.category);
    let day = quote_request
        .last_day
        .parse::<Date>()
        .map(|day| long_date(day, lang))
        .unwrap_or_default();
    let subject = messages.text(msg!("quote-requests-letter-subject", category = &category));

    let colon = messages.text("label-colon");
    let bullet = |name: &str, value: &str| format!("– {name}{colon}{value}");
    let mut body = vec![
        messages.text("terms-letter-greeting"),
        messages.text("quote-requests-letter-opening"),
        bullet(&messages.text("quote-requests-column-category"), &category),
        bullet(
            &messages.text("quote-requests-letter-area"),
            &quote_request.area,
        ),
    ];
    for (path, value) in &quote_request.tells {
        let (name, value) = describe_answer(lang, path, value);
        body.push(bullet(&name, &value));
    }
    body.extend(quote_request.says.clone());
    body.push(messages.text(msg!("quote-requests-letter-wanted", day)));

    if !quote_request.clauses.is_empty() {
        body.push(messages.text("quote-requests-letter-terms"));
        for clause in &quote_request.clauses {
            body.push(format!("– {}", clause.text_in(lang)));
        }
    }
    body.push(messages.text("quote-requests-letter-only"));
    body.push(messages.text("terms-letter-closing"));

    // The company's address for privacy requests makes no offers.
    let recipient = company.with_contract_addresses();
    Ok(Letter {
        subject,
        body,
        ..blank_letter_to(api, recipient, lang).await?
    })
}
