//! Writes terms as a letter, for a company that cannot sign them in Allod.
//!
//! The letter asks for an answer, and never treats silence as one.

use allod_api::{Letter, ShowTerms, Who, WriteTermsLetter};
use allod_handlers::{
    records::sender,
    server::{Api, Reply, Routes},
    terms::routes::show_terms,
};
use allod_messages::{Lang, Messages, letter_format::long_date};

use crate::{companies::lookup, today};

/// The route that writes terms as a letter.
pub fn routes() -> Routes {
    routes!("terms", [terms_letter])
}

async fn terms_letter(api: Api, request: WriteTermsLetter) -> Reply<Letter> {
    let lang = Lang::from_locale(&request.lang.unwrap_or_default());
    let messages = Messages::of(lang);
    let terms = show_terms(api.clone(), ShowTerms::new(request.name)).await?;
    let company = lookup::find_company(&api, &request.who).await?.who;

    let mut body = vec![
        messages.text("terms-letter-greeting"),
        messages.text("terms-letter-opening"),
    ];
    for (number, clause) in (1..).zip(&terms.clauses) {
        body.push(format!("{number}. {}", clause.text_in(lang)));
    }
    body.extend([
        messages.text("terms-letter-answer"),
        messages.text("terms-letter-rights"),
        messages.text("terms-letter-closing"),
    ]);

    Ok(Letter {
        subject: messages.text("terms-letter-subject"),
        body,
        ..blank_letter_to(&api, company, lang).await?
    })
}

/// Creates a letter without subject and body, which gives the company the person's name and one way
/// to answer.
pub async fn blank_letter_to(api: &Api, company: Who, lang: Lang) -> Reply<Letter> {
    let sender = sender::load_sender(api).await?;

    let mut from = vec![sender.name.clone()];
    if company.answers_by_post() && !sender.address.is_empty() {
        from.extend(sender.address.lines(lang));
    } else {
        from.push(sender.email);
    }
    from.retain(|line| !line.is_empty());

    let company_address = company.address.unwrap_or_default();
    let mut to = vec![company.legal_name.unwrap_or(company.company)];
    to.extend(company_address.lines().map(str::to_owned));

    Ok(Letter {
        lang: lang.as_str().to_owned(),
        from,
        to,
        email: company.email.unwrap_or_default(),
        dated: long_date(today(api).date(), lang),
        name: sender.name,
        ..Letter::default()
    })
}
