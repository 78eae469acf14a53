//! Writes terms as a letter, for a company that cannot sign them in Allod.
//!
//! The letter asks for an answer, and never treats silence as one.

use allod_api::{Letter, ShowTerms, Who, WriteTermsLetter};
use allod_app::{
    records::sender,
    server::{Api, Reply, Routes},
    terms::routes::show_terms,
};
use allod_messages::{Lang, Messages, letter_format::long_date};

use crate::companies::lookup;

pub fn routes() -> Routes {
    routes!("terms", [terms_letter])
}

async fn terms_letter(api: Api, request: WriteTermsLetter) -> Reply<Letter> {
    let lang = Lang::from_locale(&request.lang.unwrap_or_default());
    let set = show_terms(api.clone(), ShowTerms::new(request.name)).await?;
    let company = lookup::one(&api, &request.who).await?.who;
    let word = |part: &str| Messages::of(lang).text(format!("terms-letter-{part}"));
    let mut body = vec![word("greeting"), word("opening")];
    body.extend(
        set.clauses
            .iter()
            .zip(1..)
            .map(|(clause, number)| format!("{number}. {}", clause.text_in(lang))),
    );
    body.extend(["answer", "rights", "closing"].map(word));
    Ok(Letter {
        subject: word("subject"),
        body,
        ..addressed(&api, company, lang).await?
    })
}

/// A letter without subject and body, which gives the company the person's name and one way to
/// answer.
pub async fn addressed(api: &Api, company: Who, lang: Lang) -> Reply<Letter> {
    let sender = sender::load_sender(api).await?;
    let is_by_post = company.answers_by_post() && !sender.address.is_empty();
    let mut from = if is_by_post {
        sender.address
    } else {
        vec![sender.email]
    };
    from.insert(0, sender.name.clone());
    from.retain(|line| !line.is_empty());
    let mut to = vec![company.legal_name.unwrap_or(company.company)];

    to.extend(
        company
            .address
            .unwrap_or_default()
            .lines()
            .map(str::to_owned),
    );
    Ok(Letter {
        lang: lang.as_str().to_owned(),
        from,
        to,
        email: company.email.unwrap_or_default(),
        dated: long_date(jiff::ZonedDateTime::now().date(), lang),
        name: sender.name,
        ..Letter::default()
    })
}
