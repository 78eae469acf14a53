//! "Same as…": the person says that two entries are one company, sees what follows, and can part them again.

use allod_formats::import::mail::key;
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::json;

use super::{
    choices::{portrait, which},
    companies, read, summary, told_apart,
};
use crate::{
    client::Url,
    features::companies::{merge::consequences, who::CompanyJson},
    page::{Guest, Room, Sent, Shown, back, bdi, company_path, search_form, text},
};

fn path(id: &str) -> String {
    format!("{}/same", company_path(id))
}

fn with(id: &str, into: &str) -> String {
    Url::new("/companies").part(id).word("same").with("into", into).as_str().to_owned()
}

/// For the top of a company's page: another entry has its name.
pub fn namesakes(guest: &Guest, one: &CompanyJson) -> Markup {
    let (speech, name) = (&guest.speech, &one.who.company);
    html! {
        @if let Some(other) = one.namesakes.first() { div.note {
            p { (speech.say("page-same-namesake", [("name", name.into())])) }
            p.actions {
                a href=(company_path(other)) { (speech.word("page-same-see-other")) }
                a href=(with(&one.who.id, other)) { (speech.word("page-same-they-are")) }
            }
        } }
    }
}

/// For a company's page: what was merged into it, and the way to merge more.
pub fn section(guest: &Guest, one: &CompanyJson) -> Markup {
    let (speech, parts) = (&guest.speech, one.merged.iter().map(|part| bdi(part)).collect::<Vec<_>>());
    html! {
        section.part {
            h2 { (speech.word(if parts.is_empty() { "page-same-twice" } else { "page-same-one" })) }
            @if !parts.is_empty() { p { (speech.say("page-same-parts", [("names", speech.list(&parts).into())])) } }
            form.actions method="post" action=(guest.to(&format!("{}/reset", company_path(&one.who.id)))) {
                a href=(path(&one.who.id)) { (speech.word("page-same-link")) }
                @if !parts.is_empty() { button.plain { (speech.word("page-same-part")) } }
            }
        }
    }
}

/// Without `into` it lists the others, those with a similar name first.
pub async fn choose(guest: Guest, who: String, wanted: Sent) -> Shown {
    let one = read(&guest, &who).await?;
    if let Some(into) = wanted.some("into") {
        return preview(&guest, &one, into).await;
    }
    let (speech, id, words) = (&guest.speech, &one.who.id, wanted.one("q"));
    let mut others = companies(&guest.get(&Url::new("/v1/companies")).await?);
    others.retain(|other| other.who.id != *id && key(&other.who.company).contains(&key(words)));
    // Whoever was only paid by transfer is not listed, and is found by its whole name.
    if !words.is_empty() {
        let named = guest.try_get(&Url::new("/v1/companies").part(words)).await.unwrap_or_default();
        let is_new = |named: &CompanyJson| others.iter().chain([&one]).all(|other| other.who.id != named.who.id);
        let named = CompanyJson::deserialize(&named).ok().filter(is_new);
        others.extend(named);
    }
    let own = key(&one.who.company);
    let shared = |name: &str| key(name).chars().zip(own.chars()).take_while(|(one, other)| one == other).count();
    others.sort_by_cached_key(|other| std::cmp::Reverse(shared(&other.who.company).max(1)));
    let title = speech.text("page-same-title", [("name", (&one.who.company).into())]);
    let content = html! {
        (back(&company_path(id), bdi(&one.who.company)))
        div.top {
            h1 { (title) }
            p.lead { (speech.word("page-same-lead")) }
            (search_form(speech, &path(id), ["page-companies-search"; 2], words))
        }
        @if others.is_empty() { p { (speech.word("page-same-nobody")) } } @else {
            ul.ledger { @for other in guest.paged(&others) { li {
                h2.name { a href=(with(id, &other.who.id)) { (bdi(&told_apart(speech, &json!(other)))) } }
                p { (summary(speech, other)) }
            } } }
        }
        (guest.pager(others.len()))
    };
    Ok(guest.question(Room::Companies, &title, &content))
}

async fn preview(guest: &Guest, one: &CompanyJson, into: &str) -> Shown {
    let (speech, id) = (&guest.speech, &one.who.id);
    if let Err(error) = guest.try_get(&Url::new("/v1/companies").part(into)).await {
        return which(guest, &error, |into| with(id, into)).await;
    }
    let other = read(guest, into).await?;
    let asked = json!({ "into": other.who.id, "dry_run": true });
    let merged = guest.try_post(&Url::new("/v1/companies").part(id).word("merge"), asked).await;
    let merged = merged.map_err(|error| guest.refused(&path(id), &error))?;
    let both = [(one, portrait(guest, one).await?), (&other, portrait(guest, &other).await?)];
    let follows = CompanyJson::deserialize(&merged).iter().flat_map(consequences).collect::<Vec<_>>();
    let (title, yes) = (speech.text("page-same-ask", []), speech.word("page-same-do"));
    let content = html! {
        (back(&path(id), speech.word("page-same-link")))
        div.top { h1 { (title) } }
        ul.ledger { @for (company, portrait) in &both { li { h2.name { (bdi(&company.who.company)) } (portrait) } } }
        section.part {
            h2 { (speech.word("page-same-follows")) }
            @for (id, facts) in &follows { p { (speech.terminal(id, facts).unwrap_or_default()) } }
            p { (speech.word("page-same-undo")) }
        }
        (guest.confirm(&path(id), &[("into", &other.who.id)], yes, &company_path(id), "page-same-not"))
    };
    Ok(guest.question(Room::Companies, &title, &content))
}

pub async fn merge(guest: Guest, who: String, sent: Sent) -> Shown {
    let url = Url::new("/v1/companies").part(&who).word("merge");
    let merged = guest.post(&url, json!({ "into": sent.one("into") })).await?;
    let said = guest.speech.say("companies-merged", [("name", text(&merged["company"]).into())]);
    Ok(guest.done(&company_path(merged["peer"].as_str().unwrap_or(text(&merged["who"]))), said))
}

pub async fn reset(guest: Guest, who: String) -> Shown {
    guest.post(&Url::new("/v1/companies").part(&who).word("reset"), json!({})).await?;
    Ok(guest.done("/companies", guest.speech.word("companies-apart")))
}
