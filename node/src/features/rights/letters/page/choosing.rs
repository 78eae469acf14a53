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
    page::{Choice, Field, PageContext, Sent, Shown, Tab, back, bdi, company_path, go, items, late, own_details, text},
};

/// Requests that are not about data, so that the GDPR's month does not apply.
const ABOUT_CONTRACT: [&str; 2] = ["cancel", "undo"];

pub async fn new(context: PageContext, chosen: Sent) -> Shown {
    if !chosen.one("draft").is_empty() {
        let draft = load(&context, chosen.one("draft")).await?.proceeding;
        let (right, law) = (("right", Right::from(draft.right).word()), ("law", draft.law.word()));
        let who = draft.addressee();
        let pairs =
            [right, law, ("draft", &draft.request), ("who", &who), ("text", &draft.text), ("lang", &draft.lang)];
        return form(&context, &Sent::of(&pairs)).await;
    }
    if !chosen.one("who").is_empty() {
        return form(&context, &chosen).await;
    }
    let listed = context.get(&Url::new("/v1/companies")).await?;
    let (locale, companies) = (&context.locale, items(&listed));
    let content = html! {
        (back("/requests", locale.word("page-requests")))
        div.top { h1 { (locale.word("page-request-who")) } }
        form.part action="/requests/new" {
            (Field::text("who", hinted(&context, "letter-company"), ""))
            div.actions { button { (locale.word("page-go-on")) } }
        }
        ul.ledger {
            @for company in context.paged(companies) {
                li { a href=(Url::new("/requests/new").with("who", text(&company["who"])).as_str()) { (bdi(&register::told_apart(locale, company))) } }
            }
        }
        (context.pager(companies.len()))
    };
    Ok(context.question(Tab::Companies, &locale.text("page-request-new", []), &content))
}

/// Only the form for a letter has a law, and only a letter tells of a move.
fn goes_over_allod(company: &Value, chosen: &Sent) -> bool {
    company["peer"].is_string() && chosen.one("law").is_empty() && chosen.one("path").is_empty()
}

async fn form(context: &PageContext, chosen: &Sent) -> Shown {
    let (locale, card) = (&context.locale, own_details(context).await?);
    let company = match context.try_get_or_null(&Url::new("/v1/companies").part(chosen.one("who"))).await {
        Ok(company) => company,
        Err(error) => {
            let again = Url::new("/requests/new").with_some("right", chosen.some("right"));
            return choices::which(context, &error, |id| again.clone().with("who", id).as_str().to_owned()).await;
        }
    };
    let who = company["company"].as_str().unwrap_or(chosen.one("who"));
    let is_direct = goes_over_allod(&company, chosen);
    let peer = if is_direct { context.peer(text(&company["peer"])).await? } else { Value::Null };
    let is_too_old = peer["needs_letters"] == true;
    let is_direct = is_direct && !is_too_old;
    let choices = |rights: &[&str]| {
        html! {
            div.choices {
                @for right in rights {
                    @let choice = Choice::new("radio", "right", right, right).checked(*right == chosen.some("right").unwrap_or("access"));
                    (choice.titled(locale.word(&format!("right-{right}")), locale.word(&format!("letter-hint-{right}"))))
                }
            }
        }
    };
    let content = html! {
        (back("/requests", locale.word("page-requests")))
        form.stack method="post" action=(context.to("/requests")) data-still {
            input type="hidden" name="who" value=(company["relationship"].as_str().or(company["id"].as_str()).unwrap_or(who));
            @for name in ["draft", "path"] { input type="hidden" name=(name) value=(chosen.one(name)); }
            fieldset.part {
                legend { h1 { (locale.about("page-request-what", who)) } }
                @if !ABOUT_CONTRACT.contains(&chosen.one("right")) { p { (locale.word("page-request-law")) } }
                (choices(&["access", "rectify", "erase", "object", "restrict", "port", "review"]))
            }
            fieldset.part { legend { (locale.word("letter-or-contract")) } (choices(&ABOUT_CONTRACT)) }
            div.field { label for="text" { (hinted(context, "letter-own-words")) } textarea #text name="text" maxlength="1000" { (chosen.one("text")) } }
            @if is_too_old { p { (locale.about("letter-too-old", who)) } }
            @if is_direct {
                p { (identity(locale, &peer)) }
                p { (locale.about("letter-direct", who)) }
                p { a href=(correct_path(text(&peer["peer"]), "contact/me")) { (locale.about("letter-send-details", who)) } }
            }
            @else { (letter_fields(context, chosen, &company, &card)) }
            div.actions {
                button { (locale.word(if is_direct { "page-request-send" } else { "letter-show" })) }
                a href="/requests/new" { (locale.word("page-request-other")) }
            }
        }
    };
    Ok(context.question(Tab::Companies, &locale.text("page-request-new", []), &content))
}

fn letter_fields(context: &PageContext, chosen: &Sent, company: &Value, card: &[Value]) -> Markup {
    let locale = &context.locale;
    let field = |name| card.iter().find(|field| field["path"] == format!("contact/me/{name}"));
    let own = |name| field(name).map_or("", |field| text(&field["value"]));
    let law = chosen.some("law").unwrap_or(Law::of(own("country"), own("postcode"), locale.lang()).word());
    let known = Who::deserialize(company).unwrap_or_default();
    let known = if ABOUT_CONTRACT.contains(&chosen.one("right")) { known.for_a_contract() } else { known };
    // A guess stays out of the fields, where sending the form would confirm it.
    let typed = |name| chosen.some(name).unwrap_or(if known.is_confirmed() { text(&company[name]) } else { "" });
    html! {
        fieldset.part {
            legend { (locale.word("letter-where")) }
            (choices::guesses(locale, &known))
            @if known.needs_country { p { (locale.word("page-register-country-why")) " " a href=(company_path(&known.handle)) { (locale.word("page-register-country-link")) } } }
            (Field { name: "email", label: hinted(context, "letter-their-email"), kind: "email", complete: "off", value: typed("email") })
            div.field { label for="address" { (locale.word("letter-their-address")) } textarea #address name="address" { (typed("address")) } }
            @if own("name").is_empty() { (Field { name: "name", label: locale.word("letter-your-name"), kind: "text", complete: "name", value: chosen.one("name") }) }
            div.field {
                label for="law" { (locale.word("letter-where-you-live")) }
                select #law name="law" {
                    @for each in Law::value_variants() { option value=(each.word()) selected[each.word() == law] { (locale.word(&format!("letter-law-{}", each.word()))) } }
                }
            }
            div.field {
                label for="lang" { (locale.word("letter-language")) }
                select #lang name="lang" {
                    @for (tag, name) in [("en", "English"), ("fr", "Français")] { option value=(tag) lang=(tag) selected[tag == chosen.some("lang").unwrap_or(locale.lang().as_str())] { (name) } }
                }
            }
        }
    }
}

pub async fn send(mut context: PageContext, sent: Sent) -> Shown {
    match request(&context, &sent).await {
        Ok(made) => Ok(go(&path(text(&made["request"])))),
        Err(error) => {
            context.said = Some(late(context.refusal(&error)?));
            form(&context, &sent).await
        }
    }
}

async fn request(context: &PageContext, sent: &Sent) -> Result<Value, ClientError> {
    let who = sent.one("who");
    let company = context.try_get_or_null(&Url::new("/v1/companies").part(who)).await?;
    let name = company["company"].as_str().unwrap_or(who);
    let mut new = json!({ "who": company["relationship"].as_str().unwrap_or(who), "right": sent.one("right"), "text": sent.one("text") });
    if goes_over_allod(&company, sent) {
        match context.try_post(&Url::new("/v1/rights"), new.clone()).await {
            Err(ClientError::Answered(error)) if error["id"] == "peer-too-old" => {
                context.say_next(context.locale.about("letter-too-old", name));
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
        new["who"] = context.try_post(&Url::new("/v1/companies"), entry).await?["id"].take();
    } else {
        confirm(context, text(&company["id"]), sent).await?;
    }
    if !sent.one("name").is_empty() {
        let items = json!({ "items": [{ "path": "contact/me/name", "value": sent.one("name") }] });
        context.try_post(&Url::new("/v1/set"), items).await?;
    }
    let former = match sent.one("draft") {
        "" => Value::Null,
        draft => context.try_get_or_null(&Url::new("/v1/rights").part(draft)).await?,
    };
    if former["right"] == new["right"] {
        new["paths"] = former["paths"].clone();
    } else if let Some(path) = sent.some("path").filter(|_| new["right"] == "rectify") {
        new["paths"] = json!([path]);
    }
    new["lang"] = sent.some("lang").unwrap_or(context.locale.lang().as_str()).into();
    new["law"] = sent.some("law").into();
    let made = context.try_post(&Url::new("/v1/letters"), new).await?;
    if former["state"] == "draft" {
        context.try_post(&steps_url(sent.one("draft")), json!({ "what": "withdrawn" })).await?;
    }
    Ok(made)
}
