//! Screens for the two notices about a contract: its cancellation, and a move.
//!
//! A cancellation takes two questions. The first asks for the kind of contract. The second gives its rule and the ways
//! that need no letter, and asks for the number.

use axum::response::Response;
use clap::ValueEnum;
use maud::{Markup, html};
use serde_json::json;

use super::{choosing, hinted};
use crate::{
    api::json::{FieldJson, Text},
    client::{ClientError, Url},
    features::{
        companies::{page::choices, who::Who},
        domain::page::identity,
        rights::{
            json::RequestJson,
            letters::{
                cancelling::{CancellingJson, NoticeRequest},
                contracts::{Kind, Medium, Notice},
            },
            shown::path,
        },
    },
    page::{Choice, Field, PageContext, Sent, Shown, Tab, back, go, late, own_details},
};

pub const PATH: &str = "/requests/notice";

fn kind_of(sent: &Sent) -> Option<Kind> {
    Kind::from_str(sent.one("kind"), false).ok()
}

fn is_move(sent: &Sent) -> bool {
    sent.one("right") == "rectify"
}

fn own<'c>(card: &'c [FieldJson], name: &str) -> &'c str {
    card.iter().find(|field| field.path == format!("contact/me/{name}")).map_or("", |field| field.value.as_text())
}

/// The next question, by what `chosen` holds.
pub async fn form(context: &PageContext, chosen: &Sent) -> Shown {
    let known: CancellingJson = match context.try_get(&Url::new("/v1/cancelling").part(chosen.one("who"))).await {
        Ok(known) => known,
        Err(ClientError::Answered(error)) if error.code == "not_found" => CancellingJson {
            company: Who { company: chosen.one("who").to_owned(), ..Who::default() },
            ..CancellingJson::default()
        },
        Err(error) => {
            let again = Url::new("/requests/new").with("right", "cancel");
            return choices::which(context, &error, |id| again.clone().with("who", id).as_str().to_owned()).await;
        }
    };
    let card = own_details(context).await?;
    match kind_of(chosen) {
        _ if is_move(chosen) => Ok(moved(context, chosen, &known, &card)),
        Some(kind) => cancel(context, chosen, kind, &known, &card).await,
        None => Ok(which_kind(context, chosen, &known, &card)),
    }
}

fn hidden(chosen: &Sent, names: &[&str]) -> Markup {
    html! { @for name in names { input type="hidden" name=(name) value=(chosen.one(name)); } }
}

fn which_kind(context: &PageContext, chosen: &Sent, known: &CancellingJson, card: &[FieldJson]) -> Response {
    let (locale, name) = (&context.locale, &known.company.company);
    let mut kinds = Kind::value_variants().to_vec();
    kinds.sort_by_key(|kind| Some(*kind) != known.guess);
    let is_named = known.contracts.iter().any(|contract| contract.price == chosen.one("price"));
    let content = html! {
        (back("/requests", locale.word("page-requests")))
        form.stack method="post" action=(context.to(PATH)) data-still {
            (hidden(chosen, &["who", "draft", "number"]))
            fieldset.part {
                legend { h1 { (locale.about("letter-which-kind", name)) } }
                div.choices {
                    @for kind in kinds {
                        @let (word, is_guess) = (kind.word(), Some(kind) == known.guess);
                        @let choice = Choice::new("radio", "kind", &word, &word).checked(is_guess).required(true);
                        @let title = locale.word(&format!("letter-kind-{word}"));
                        @if is_guess { (choice.titled(title, locale.word("letter-kind-guessed"))) }
                        @else { (choice.label(title)) }
                    }
                }
            }
            @if known.contracts.len() > 1 && !is_named {
                fieldset.part {
                    legend { (locale.about("letter-which-price", name)) }
                    div.choices {
                        @for (place, one) in known.contracts.iter().enumerate() {
                            (Choice::new("radio", "price", &format!("price{place}"), &one.price)
                                .required(true)
                                .label(html! { (locale.money(one.price.parse().unwrap_or_default(), &one.currency)) }))
                        }
                    }
                }
            } @else { (hidden(chosen, &["price"])) }
            @if own(card, "country").is_empty() {
                @let label = hinted(context, "letter-country");
                (Field { name: "country", label, kind: "text", complete: "country-name", value: "" })
            }
            div.actions { button name="do" value="ask" { (locale.word("page-go-on")) } }
        }
    };
    context.question(Tab::Companies, &locale.text("letter-cancel-title", [("peer", name.into())]), &content)
}

async fn cancel(context: &PageContext, chosen: &Sent, kind: Kind, known: &CancellingJson, card: &[FieldJson]) -> Shown {
    let (locale, lang, company) = (&context.locale, context.locale.lang(), &known.company);
    let contract = known.contracts.iter().find(|one| known.contracts.len() == 1 || one.price == chosen.one("price"));
    let (country, renews) = (known.country.clone(), contract.and_then(|contract| contract.renews));
    let notice = Notice { kind, country, renews, ..Notice::default() };
    let is_paper = notice.paper_ways().is_some();
    let peer = match company.peer.as_deref().filter(|_| !is_paper) {
        Some(peer) => Some(context.peer(peer).await?).filter(|peer| !peer.needs_letters),
        None => None,
    };
    let ends = |by| {
        let day = notice.last_day(known.today, Some(by))?;
        Some(locale.say("letter-ends-if-today", [("day", day.long(lang).into())]))
    };
    let kept = hidden(chosen, &["who", "draft", "kind", "price"]);
    let done = |by: Medium| {
        html! {
            form.actions method="post" action=(context.to(PATH)) {
                (kept)
                button.second name="by" value=(by.word()) { (locale.word(&format!("letter-done-{}", by.word()))) }
            }
        }
    };
    let home = format!("{}, {} {}", own(card, "street"), own(card, "postcode"), own(card, "city"));
    let (label, number) = match kind.is_tenancy() {
        true => ("letter-home", Some(home.as_str()).filter(|_| !own(card, "street").is_empty())),
        // The remembered number may be that of another contract with this company.
        false => ("letter-number", company.number.as_deref().filter(|_| known.contracts.len() <= 1)),
    };
    let again = Url::new("/requests/new").with("who", chosen.one("who")).with("right", "cancel");
    let again = again.with_some("price", chosen.some("price")).with_some("draft", chosen.some("draft"));
    let title = locale.text("letter-cancel-title", [("peer", (&company.company).into())]);
    let content = html! {
        (back(again.as_str(), locale.word("letter-other-kind")))
        div.top data-still { h1 { (title) } p.lead { (locale.word(&format!("letter-kind-{}", kind.word()))) } }
        @for by in notice.instead() {
            section.part {
                h2 { (locale.word(&format!("letter-instead-title-{}", by.word()))) }
                p { (locale.about(&format!("letter-instead-{}", by.word()), &company.company)) }
                @if let Some(ends) = ends(*by) { p { (ends) } }
                (done(*by))
            }
        }
        section.part {
            h2 { (locale.word("letter-rule")) }
            p { (notice.rule_note(lang)) }
            @if let Some(ends) = ends(Medium::Post) { p { b { (ends) } } }
            p.small.soft {
                (notice.source_note(lang))
                @if let Some(rule) = notice.rule() {
                    " " a href=(rule.source) target="_blank" rel="noreferrer" { (locale.word("letter-rule-read")) }
                }
            }
        }
        form.part method="post" action=(context.to(PATH)) {
            h2 { (locale.word(if notice.instead().is_empty() { "letter-write" } else { "letter-or-write" })) }
            (kept)
            (Field::text("number", hinted(context, label), chosen.some("number").or(number).unwrap_or_default()))
            @if notice.rule().is_some_and(|rule| rule.shorter.is_some()) {
                (Field::text("reason", hinted(context, "letter-reason"), chosen.one("reason")))
            }
            @if let Some(peer) = &peer {
                p { (identity(locale, peer)) }
                p { (locale.about("letter-direct-notice", &peer.peer)) }
                div.actions { button name="do" value="send" { (locale.word("page-request-send")) } }
            } @else {
                (recipient(context, chosen, company, card, is_paper))
                div.actions { button { (locale.word("letter-show")) } }
            }
        }
        @if !is_paper && !notice.instead().contains(&Medium::Button) { (done(Medium::Button)) }
    };
    Ok(context.question(Tab::Companies, &title, &content))
}

fn moved(context: &PageContext, chosen: &Sent, known: &CancellingJson, card: &[FieldJson]) -> Response {
    let (locale, company) = (&context.locale, &known.company);
    let title = locale.text("letter-move-tell", [("peer", (&company.company).into())]);
    let number = chosen.some("number").or(company.number.as_deref()).unwrap_or_default();
    let content = html! {
        (back("/move/sent", locale.word("page-move-title")))
        form.part method="post" action=(context.to(PATH)) data-still {
            h1 { (title) }
            (hidden(chosen, &["who", "draft", "right"]))
            @let label = locale.word("letter-move-day");
            (Field { name: "on", label, kind: "date", complete: "off", value: chosen.one("on") })
            (Field::text("number", hinted(context, "letter-number"), number))
            (recipient(context, chosen, company, card, false))
            div.actions { button { (locale.word("letter-show")) } }
        }
    };
    context.question(Tab::Companies, &title, &content)
}

/// Asks where the letter goes. Once that is known, the fields are folded away.
fn recipient(context: &PageContext, chosen: &Sent, company: &Who, card: &[FieldJson], is_paper: bool) -> Markup {
    let locale = &context.locale;
    // A guess is not filled in, because submitting the form would confirm it.
    let typed = |name, noted| chosen.some(name).or(Option::as_deref(noted).filter(|_| company.is_confirmed()));
    let email = typed("email", &company.email).filter(|_| !is_paper).unwrap_or_default();
    let address = typed("address", &company.address).unwrap_or_default();
    let fields = html! {
        @if !is_paper {
            (choices::guesses(locale, company))
            @let label = hinted(context, "letter-contract-email");
            (Field { name: "email", label, kind: "email", complete: "off", value: email })
        }
        div.field {
            @let label = if is_paper { "letter-paper-address" } else { "letter-contract-address" };
            label for="address" { (hinted(context, label)) }
            textarea #address name="address" required[is_paper] { (address) }
        }
        @if !is_paper || own(card, "street").is_empty() { (choosing::return_address(context, chosen, card)) }
        (choosing::language(context, chosen))
    };
    let to = if email.is_empty() { address } else { email };
    html! {
        @if own(card, "name").is_empty() {
            @let label = locale.word("letter-your-name");
            (Field { name: "name", label, kind: "text", complete: "name", value: chosen.one("name") })
        }
        @if to.is_empty() { (fields) } @else {
            details open[context.said.is_some() || chosen.some("draft").is_some()] {
                summary { span { (locale.say("letter-goes-to", [("to", to.replace('\n', ", ").as_str().into())])) } }
                div.opened { (fields) }
            }
        }
    }
}

pub async fn send(mut context: PageContext, sent: Sent) -> Shown {
    let details = ["country", "name"].map(|name| Some((format!("contact/me/{name}"), sent.some(name)?)));
    for (path, value) in details.into_iter().flatten() {
        context.post(&Url::new("/v1/set"), json!({ "items": [{ "path": path, "value": value }] })).await?;
    }
    if sent.one("do") == "ask" {
        let kept = ["who", "kind", "price", "draft", "number"].into_iter();
        let next = kept
            .fold(Url::new("/requests/new").with("right", "cancel"), |url, name| url.with_some(name, sent.some(name)));
        return Ok(go(next.as_str()));
    }
    match write(&context, &sent).await {
        Ok(made) => Ok(go(&path(&made.request))),
        Err(error) => {
            context.said = Some(late(context.refusal(&error)?));
            form(&context, &sent).await
        }
    }
}

/// Notes the number and the recipient with the company, and then makes the request.
async fn write(context: &PageContext, sent: &Sent) -> Result<RequestJson, ClientError> {
    let (who, number, kind) = (sent.one("who"), sent.one("number"), kind_of(sent).unwrap_or_default());
    let known: Option<Who> = context.try_get_or_none(&Url::new("/v1/companies").part(who)).await?;
    let (guessed_email, guessed_address) = sent.exact("guess").split_once(' ').unwrap_or_default();
    let [email, address] = [("email", guessed_email), ("address", guessed_address)]
        .map(|(name, guess)| sent.some(name).unwrap_or(guess).replace('\r', ""));
    let mut noted = json!({ "name": known.as_ref().map_or(who, |known| &known.id) });
    if !email.is_empty() || !address.is_empty() {
        noted["contract_address"] = address.into();
        // The form for a tenancy has no field for it.
        noted["contract_email"] = json!((!email.is_empty() || !kind.is_tenancy()).then_some(email));
    }
    noted["number"] = json!(sent.some("number").filter(|_| !kind.is_tenancy()));
    let company: Who = context.try_post_for(&Url::new("/v1/companies"), noted).await?;
    if let Some(peer) = known.and_then(|known| known.relationship).filter(|_| sent.one("do") == "send") {
        let request = json!({ "who": peer, "right": "cancel", "text": number });
        return context.try_post_for(&Url::new("/v1/rights"), request).await;
    }
    let mut new = json!({
        "who": company.id,
        "number": number,
        "lang": sent.some("lang").unwrap_or(context.locale.lang().as_str()),
        "return_address": sent.some("return").is_some(),
    });
    if is_move(sent) {
        (new["right"], new["paths"], new["on"]) = ("rectify".into(), json!(["address"]), sent.one("on").into());
    } else {
        let [reason, price] = ["reason", "price"].map(|name| sent.one(name).to_owned());
        let by = Medium::from_str(sent.one("by"), false).ok();
        (new["right"], new["contract"]) = ("cancel".into(), json!(NoticeRequest { kind, reason, price, by }));
    }
    let made = context.try_post_for(&Url::new("/v1/letters"), new).await?;
    choosing::drop_draft(context, sent.one("draft")).await?;
    Ok(made)
}
