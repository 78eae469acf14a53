//! Change-of-address letters for companies that have the old address and do not get the new one over Allod.

use std::sync::Mutex;

use maud::{Markup, html};
use serde_json::json;

use crate::{
    api::json::Text,
    client::{ClientError, Url},
    features::{
        companies::{
            page as register,
            page::told_apart,
            who::{CompanyJson, Who, addressee},
        },
        records::sender::ADDRESS,
        rights::{json::RequestJson, right::RightWord, shown::path},
    },
    page::{Choice, PageContext, Trouble, bdi, company_path, locked},
};

const LISTED_MAX: usize = 10_000;

/// The ids of the companies that the person ticked, and whose letter waits for a confirmed recipient.
#[derive(Default)]
struct Unaddressed(Mutex<Vec<String>>);

/// Renders a checkbox for each company that has the address, except those in `following`, which need no letter.
pub async fn choices(context: &PageContext, following: &[&str]) -> Result<Markup, Trouble> {
    let mut companies: Vec<CompanyJson> = context.items(&Url::new("/v1/companies").with("has", ADDRESS)).await?;
    companies.retain(|company| !following.contains(&company.who.peer.as_text()));
    let locale = &context.locale;
    Ok(html! {
        @if !companies.is_empty() {
            fieldset.part {
                legend { (locale.word("letter-move-who")) }
                p { (locale.word("letter-move-how")) }
                div.choices {
                    @for (place, CompanyJson { who, holds, .. }) in companies.iter().enumerate() {
                        @let is_sure = holds.iter().any(|hold| hold.sure);
                        @let hint = html! {
                            (locale.word(if is_sure { "letter-move-has" } else { "letter-move-may-have" }))
                            @if !who.is_confirmed() { " " (locale.word("letter-move-ask-where")) }
                        };
                        // A connected company that does not follow the address was left out by the person's own choice.
                        (Choice::new("checkbox", "letter", &format!("letter{place}"), &who.handle)
                            .checked(is_sure && who.peer.is_none())
                            .titled(bdi(&told_apart(locale, who)), hint))
                    }
                }
            }
        }
    })
}

/// Writes a draft for each company. The person reads and sends them one by one.
pub async fn write(context: &PageContext, companies: &[&str]) -> Result<(), Trouble> {
    let mut unaddressed = Vec::new();
    for who in companies {
        let new = json!({ "who": who, "right": "rectify", "paths": [ADDRESS], "lang": context.locale.lang().as_str() });
        match context.try_post(&Url::new("/v1/letters"), new).await {
            Err(ClientError::Answered(error)) if error.id == "letter-unconfirmed" => {
                unaddressed.push(register::read(context, who).await?.who.id);
            }
            written => drop(written.map_err(|error| context.refused("/move/sent", &error))?),
        }
    }
    *locked(&context.page.kept::<Unaddressed>().0) = unaddressed;
    Ok(())
}

/// Returns the rows for letters written since the address changed, and the rows for those that lack a recipient.
pub async fn rows(context: &PageContext, changed: &str) -> Result<(Vec<Markup>, Vec<Markup>), Trouble> {
    let mut letters: Vec<RequestJson> =
        context.all(&Url::new("/v1/rights").with("direction", "out"), LISTED_MAX).await?;
    letters.retain(|one| one.right == RightWord::Rectify && one.state != "withdrawn");
    letters.retain(|one| one.paths.first().is_some_and(|path| path == ADDRESS));
    letters.retain(|one| one.letter.as_ref().map_or("", |letter| &letter.proceeding.written) >= changed);
    let id =
        |one: &RequestJson| addressee(one.letter.as_ref().map_or("", |letter| &letter.proceeding.company), &one.who);
    let (mut unaddressed, mut waiting) = (locked(&context.page.kept::<Unaddressed>().0).clone(), Vec::new());
    unaddressed.retain(|company| letters.iter().all(|letter| id(letter) != *company));
    for id in unaddressed {
        let company = context.get_or_none(&Url::new("/v1/companies").part(&id)).await?;
        let Some(Who { company: name, .. }) = &company else { continue };
        let form = Url::new("/requests/new").with("who", &id).with("right", "rectify").with("path", ADDRESS);
        waiting.push(html! {
            li {
                div.row {
                    h2.name { a href=(company_path(&id)) { (bdi(name)) } }
                    p.end {
                        a href=(form.as_str()) {
                            (context.locale.word("letter-move-say-where")) span.unseen { " " (name) }
                        }
                    }
                }
                p { (context.locale.word("letter-move-unaddressed")) }
            }
        });
    }
    let rows = letters.iter().map(|one| {
        let (who, is_draft) = (&one.who, one.state == "draft");
        html! {
            li {
                div.row {
                    h2.name { a href=(company_path(&id(one))) { (bdi(who)) } }
                    p.end {
                        a href=(path(&one.request)) {
                            (context.locale.word(if is_draft { "letter-read" } else { "letter-back" }))
                            span.unseen { " " (who) }
                        }
                    }
                }
                p { (context.locale.word(if is_draft { "letter-move-ready" } else { "letter-move-sent" })) }
            }
        }
    });
    Ok((rows.collect(), waiting))
}
