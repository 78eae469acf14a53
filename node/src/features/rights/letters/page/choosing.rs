//! A new request: which company, and what the person wants from it. It goes over Allod where it can, and else becomes a letter.

use allod_protocol::exchanges::rights::Right;
use clap::ValueEnum;
use maud::{Markup, html};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{hinted, load};
use crate::{
    client::{ClientError, Url},
    features::{
        companies::{
            page as register,
            page::{choices, choices::confirm},
            who::Who,
        },
        domain::page::identity,
        rights::{
            letters::{answer::steps_url, law::Law},
            shown::{correct_path, path},
        },
    },
    page::{Choice, Field, Guest, Room, Sent, Shown, back, bdi, company_path, go, items, late, own_details, text},
};

/// Requests that are not about data, so that the GDPR's month does not apply.
const ABOUT_CONTRACT: [&str; 2] = ["cancel", "undo"];

pub async fn new(guest: Guest, chosen: Sent) -> Shown {
    if !chosen.one("draft").is_empty() {
        let draft = load(&guest, chosen.one("draft")).await?.proceeding;
        let (right, law) = (("right", Right::from(draft.right).word()), ("law", draft.law.word()));
        let who = draft.addressee();
        let pairs =
            [right, law, ("draft", &draft.request), ("who", &who), ("text", &draft.text), ("lang", &draft.lang)];
        return form(&guest, &Sent::of(&pairs)).await;
    }
    if !chosen.one("who").is_empty() {
        return form(&guest, &chosen).await;
    }
    let listed = guest.get(&Url::new("/v1/companies")).await?;
    let (speech, companies) = (&guest.speech, items(&listed));
    let content = html! {
        (back("/requests", speech.word("page-requests")))
        div.top { h1 { (speech.word("page-request-who")) } }
        form.part action="/requests/new" {
            (Field::text("who", hinted(&guest, "letter-company"), ""))
            div.actions { button { (speech.word("page-go-on")) } }
        }
        ul.ledger {
            @for company in guest.paged(companies) {
                li { a href=(Url::new("/requests/new").with("who", text(&company["who"])).as_str()) { (bdi(&register::told_apart(speech, company))) } }
            }
        }
        (guest.pager(companies.len()))
    };
    Ok(guest.question(Room::Companies, &speech.text("page-request-new", []), &content))
}

/// Only the form for a letter has a law, and only a letter tells of a move.
fn goes_over_allod(company: &Value, chosen: &Sent) -> bool {
    company["peer"].is_string() && chosen.one("law").is_empty() && chosen.one("path").is_empty()
}

async fn form(guest: &Guest, chosen: &Sent) -> Shown {
    let (speech, card) = (&guest.speech, own_details(guest).await?);
    let company = match guest.try_get_or_null(&Url::new("/v1/companies").part(chosen.one("who"))).await {
        Ok(company) => company,
        Err(error) => {
            let again = Url::new("/requests/new").with_some("right", chosen.some("right"));
            return choices::which(guest, &error, |id| again.clone().with("who", id).as_str().to_owned()).await;
        }
    };
    let who = company["company"].as_str().unwrap_or(chosen.one("who"));
    let is_direct = goes_over_allod(&company, chosen);
    let peer = if is_direct { guest.peer(text(&company["peer"])).await? } else { Value::Null };
    let is_too_old = peer["needs_letters"] == true;
    let is_direct = is_direct && !is_too_old;
    let choices = |rights: &[&str]| {
        html! {
            div.choices {
                @for right in rights {
                    @let choice = Choice::new("radio", "right", right, right).checked(*right == chosen.some("right").unwrap_or("access"));
                    (choice.titled(speech.word(&format!("right-{right}")), speech.word(&format!("letter-hint-{right}"))))
                }
            }
        }
    };
    let content = html! {
        (back("/requests", speech.word("page-requests")))
        form.stack method="post" action=(guest.to("/requests")) data-still {
            input type="hidden" name="who" value=(company["relationship"].as_str().or(company["id"].as_str()).unwrap_or(who));
            @for name in ["draft", "path"] { input type="hidden" name=(name) value=(chosen.one(name)); }
            fieldset.part {
                legend { h1 { (speech.about("page-request-what", who)) } }
                @if !ABOUT_CONTRACT.contains(&chosen.one("right")) { p { (speech.word("page-request-law")) } }
                (choices(&["access", "rectify", "erase", "object", "restrict", "port", "review"]))
            }
            fieldset.part { legend { (speech.word("letter-or-contract")) } (choices(&ABOUT_CONTRACT)) }
            div.field { label for="text" { (hinted(guest, "letter-own-words")) } textarea #text name="text" maxlength="1000" { (chosen.one("text")) } }
            @if is_too_old { p { (speech.about("letter-too-old", who)) } }
            @if is_direct {
                p { (identity(speech, &peer)) }
                p { (speech.about("letter-direct", who)) }
                p { a href=(correct_path(text(&peer["peer"]), "contact/me")) { (speech.about("letter-send-details", who)) } }
            }
            @else { (letter_fields(guest, chosen, &company, &card)) }
            div.actions {
                button { (speech.word(if is_direct { "page-request-send" } else { "letter-show" })) }
                a href="/requests/new" { (speech.word("page-request-other")) }
            }
        }
    };
    Ok(guest.question(Room::Companies, &speech.text("page-request-new", []), &content))
}

fn letter_fields(guest: &Guest, chosen: &Sent, company: &Value, card: &[Value]) -> Markup {
    let speech = &guest.speech;
    let field = |name| card.iter().find(|field| field["path"] == format!("contact/me/{name}"));
    let own = |name| field(name).map_or("", |field| text(&field["value"]));
    let law = chosen.some("law").unwrap_or(Law::of(own("country"), own("postcode"), speech.lang()).word());
    let known = Who::deserialize(company).unwrap_or_default();
    let known = if ABOUT_CONTRACT.contains(&chosen.one("right")) { known.for_a_contract() } else { known };
    // A guess stays out of the fields, where sending the form would confirm it.
    let typed = |name| chosen.some(name).unwrap_or(if known.is_confirmed() { text(&company[name]) } else { "" });
    html! {
        fieldset.part {
            legend { (speech.word("letter-where")) }
            (choices::guesses(speech, &known))
            @if known.needs_country { p { (speech.word("page-register-country-why")) " " a href=(company_path(&known.handle)) { (speech.word("page-register-country-link")) } } }
            (Field { name: "email", label: hinted(guest, "letter-their-email"), kind: "email", complete: "off", value: typed("email") })
            div.field { label for="address" { (speech.word("letter-their-address")) } textarea #address name="address" { (typed("address")) } }
            @if own("name").is_empty() { (Field { name: "name", label: speech.word("letter-your-name"), kind: "text", complete: "name", value: chosen.one("name") }) }
            div.field {
                label for="law" { (speech.word("letter-where-you-live")) }
                select #law name="law" {
                    @for each in Law::value_variants() { option value=(each.word()) selected[each.word() == law] { (speech.word(&format!("letter-law-{}", each.word()))) } }
                }
            }
            div.field {
                label for="lang" { (speech.word("letter-language")) }
                select #lang name="lang" {
                    @for (tag, name) in [("en", "English"), ("fr", "Français")] { option value=(tag) lang=(tag) selected[tag == chosen.some("lang").unwrap_or(speech.lang().as_str())] { (name) } }
                }
            }
        }
    }
}

pub async fn send(mut guest: Guest, sent: Sent) -> Shown {
    match request(&guest, &sent).await {
        Ok(made) => Ok(go(&path(text(&made["request"])))),
        Err(error) => {
            guest.said = Some(late(guest.refusal(&error)?));
            form(&guest, &sent).await
        }
    }
}

async fn request(guest: &Guest, sent: &Sent) -> Result<Value, ClientError> {
    let who = sent.one("who");
    let company = guest.try_get_or_null(&Url::new("/v1/companies").part(who)).await?;
    let name = company["company"].as_str().unwrap_or(who);
    let mut new = json!({ "who": company["relationship"].as_str().unwrap_or(who), "right": sent.one("right"), "text": sent.one("text") });
    if goes_over_allod(&company, sent) {
        match guest.try_post(&Url::new("/v1/rights"), new.clone()).await {
            Err(ClientError::Answered(error)) if error["id"] == "peer-too-old" => {
                guest.say_next(guest.speech.about("letter-too-old", name));
            }
            other => return other,
        }
    }
    // A guess stays a guess unless the person chose it or typed an address.
    let typed = ["email", "address"].map(|name| (name, sent.one(name).replace('\r', "")));
    let is_new =
        |(name, value): &(&str, String)| !value.is_empty() && (company[*name] != *value || company["guessed"] == true);
    if company.is_null() || typed.iter().any(is_new) {
        let given = typed.into_iter().filter(|(_, value)| !value.is_empty());
        let entry: Value = given.chain([("name", company["id"].as_str().unwrap_or(who).to_owned())]).collect();
        new["who"] = guest.try_post(&Url::new("/v1/companies"), entry).await?["id"].take();
    } else {
        confirm(guest, text(&company["id"]), sent).await?;
    }
    if !sent.one("name").is_empty() {
        let items = json!({ "items": [{ "path": "contact/me/name", "value": sent.one("name") }] });
        guest.try_post(&Url::new("/v1/set"), items).await?;
    }
    let former = match sent.one("draft") {
        "" => Value::Null,
        draft => guest.try_get_or_null(&Url::new("/v1/rights").part(draft)).await?,
    };
    if former["right"] == new["right"] {
        new["paths"] = former["paths"].clone();
    } else if let Some(path) = sent.some("path").filter(|_| new["right"] == "rectify") {
        new["paths"] = json!([path]);
    }
    new["lang"] = sent.some("lang").unwrap_or(guest.speech.lang().as_str()).into();
    new["law"] = sent.some("law").into();
    let made = guest.try_post(&Url::new("/v1/letters"), new).await?;
    if former["state"] == "draft" {
        guest.try_post(&steps_url(sent.one("draft")), json!({ "what": "withdrawn" })).await?;
    }
    Ok(made)
}
