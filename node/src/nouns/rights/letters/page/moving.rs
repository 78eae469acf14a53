//! Moving house: a letter for each company that has the old address and does not get the new one over Allod.

use maud::{Markup, html};
use serde_json::json;

use crate::{
    client::Url,
    nouns::{records::sender::ADDRESS, rights::shown::path},
    page::{Choice, Guest, Trouble, bdi, company, items, list, text},
};

const LISTED_MAX: usize = 10_000;

/// A box to tick for each of them. `following` are those who need no letter.
pub async fn choices(guest: &Guest, following: &[&str]) -> Result<Markup, Trouble> {
    let mut companies = items(&guest.get(&Url::new("/v1/companies").with("has", ADDRESS)).await?).to_vec();
    companies.retain(|company| !following.contains(&text(&company["peer"])));
    let speech = &guest.speech;
    Ok(html! {
        @if !companies.is_empty() {
            fieldset.part {
                legend { (speech.word("letter-move-who")) }
                p { (speech.word("letter-move-how")) }
                div.choices {
                    @for (place, company) in companies.iter().enumerate() {
                        @let (name, is_sure) = (text(&company["company"]), list(&company["holds"]).iter().any(|hold| hold["sure"] == true));
                        @let hint = speech.word(if is_sure { "letter-move-has" } else { "letter-move-may-have" });
                        // A connected company that does not follow the address was left out by the person's own choice.
                        (Choice::new("checkbox", "letter", &format!("letter{place}"), name).checked(is_sure && company["peer"].is_null()).titled(bdi(name), hint))
                    }
                }
            }
        }
    })
}

/// Writes a draft for each. The person reads and sends them one by one.
pub async fn write(guest: &Guest, companies: &[&str]) -> Result<(), Trouble> {
    for who in companies {
        let new = json!({ "who": who, "right": "rectify", "paths": [ADDRESS], "lang": guest.speech.lang().as_str() });
        let written = guest.try_post(&Url::new("/v1/letters"), new).await;
        written.map_err(|error| guest.refused("/move/sent", &error))?;
    }
    Ok(())
}

/// A row for each such letter that was written since the address changed.
pub async fn rows(guest: &Guest, changed: &str) -> Result<Vec<Markup>, Trouble> {
    let mut letters = guest.all(&Url::new("/v1/rights").with("direction", "out"), LISTED_MAX).await?;
    letters.retain(|one| one["right"] == "rectify" && one["paths"][0] == ADDRESS && one["state"] != "withdrawn");
    letters.retain(|one| text(&one["letter"]["proceeding"]["written"]) >= changed);
    let rows = letters.iter().map(|one| {
        let (who, is_draft) = (text(&one["who"]), one["state"] == "draft");
        html! {
            li {
                div.row {
                    h2.name { (company(who)) }
                    p.end { a href=(path(text(&one["request"]))) { (guest.speech.word(if is_draft { "letter-read" } else { "letter-back" })) span.unseen { " " (who) } } }
                }
                p { (guest.speech.word(if is_draft { "letter-move-ready" } else { "letter-move-sent" })) }
            }
        }
    });
    Ok(rows.collect())
}
