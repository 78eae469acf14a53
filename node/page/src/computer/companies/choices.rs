//! Forms for what Allod must not guess: which company a name means, and where its letters go.

use allod_api::{AddCompany, CompanyJson, KnownBy, SetFields, SetItemJson, ShowDirectoryLists, Url, Who};
use allod_client::ClientError;
use allod_protocol::step::command::PeerState;
use maud::{Markup, html};

use super::{read, summary};
use crate::{
    domain::identity,
    framework::{
        Choice, Field, FormData, Item, Locale, PageContext, PageError, PageResult, Rank, Reader, Tab, back, bdi,
        company_path, go,
    },
};

/// Renders what distinguishes a company from a namesake: its evidence, its domains, and what its peers call themselves.
pub async fn portrait(context: &PageContext, one: &CompanyJson) -> Result<Markup, PageError> {
    let (locale, mut peers) = (&context.locale, Vec::new());
    for peer in &one.peers {
        peers.push(context.peer(peer).await?);
    }
    let senders: Vec<_> = one.mail.iter().map(|mail| bdi(&mail.sender)).collect();
    Ok(html! {
        @for peer in &peers {
            @let is_closed = peer.state == PeerState::Closed;
            @let id = if is_closed { "page-same-was-connected" } else { "page-same-connected" };
            p { (locale.say(msg!(id, day = locale.day(&peer.since)))) " " (identity(locale, peer)) }
        }
        @if one.known_by != [KnownBy::Peer] {
            p {
                @if one.known_by.iter().any(|way| *way == KnownBy::Typed) { (locale.say("page-same-typed")) " " }
                (summary(locale, one))
                @if !senders.is_empty() {
                    (locale.say(msg!("page-same-senders", senders = locale.some_of(&senders))))
                }
            }
        }
    })
}

/// Asks which company is meant, if `error` says that several fit. `path` returns the screen for an id.
pub async fn which(context: &PageContext, error: &ClientError, path: impl Fn(&str) -> String) -> PageResult {
    let several = match error {
        ClientError::Answered(error) if error.id == "node-several-companies" => error,
        other => return Err(context.trouble(other)),
    };
    let (locale, mut fits) = (&context.locale, Vec::new());
    for id in several.fact("fits").split(", ") {
        let one = read(context, id).await?;
        fits.push((path(id), portrait(context, &one).await?, one));
    }
    let title = locale.text(msg!("page-which-title", name = several.fact("name")));
    let content = html! {
        (back("/companies", locale.say("page-place-companies")))
        div.top { h1 { (title) } p.lead { (locale.say("page-which-lead")) } }
        ul.ledger { @for (path, portrait, one) in &fits {
            li { h2.name { a href=(path) { (bdi(&one.who.company)) } } (portrait) }
        } }
    };
    Ok(context.question(Tab::Companies, &title, &content))
}

/// Renders Allod's guesses as unticked choices. Each value is an email address, a space and a postal address.
pub fn guesses(locale: &Locale, who: &Who) -> Markup {
    let mut all = Vec::new();
    if who.guessed && (who.email.is_some() || who.address.is_some()) {
        let from = if who.legal_name.is_some() { "page-guess-listed" } else { "page-guess-mail" };
        let from = locale.say(msg!(from, name = who.legal_name.as_deref().unwrap_or_default()));
        all.push((who.email.clone().unwrap_or_default(), who.address.clone().unwrap_or_default(), from));
    }
    for email in who.claims.iter().filter_map(|claim| claim.email.clone()) {
        all.push((email, String::new(), locale.say("page-guess-mail")));
    }
    let senders: Vec<_> = who.claims.iter().map(|claim| bdi(&claim.sender)).collect();
    html! {
        @if !senders.is_empty() {
            p { (locale.say(msg!("page-guess-claims", name = &who.company, senders = locale.list(&senders)))) }
        }
        @if !all.is_empty() {
            p { (locale.say(msg!("page-guess-check", name = &who.company))) }
            div.choices {
                @for (place, (email, address, from)) in all.into_iter().enumerate() {
                    @let between = if email.is_empty() || address.is_empty() { "" } else { " · " };
                    @let shown = bdi(&format!("{email}{between}{}", address.replace('\n', ", ")));
                    (Choice::new("radio", "guess", &format!("guess{place}"), &format!("{email} {address}"))
                        .titled(shown, from))
                }
            }
        }
    }
}

/// Stores the chosen guess as the recipient for the company with this id. Returns whether one was chosen.
pub async fn confirm(context: &PageContext, id: &str, sent: &FormData) -> Result<bool, ClientError> {
    let Some((email, address)) = sent.exact("guess").split_once(' ') else { return Ok(false) };
    context.try_call(AddCompany::new(id).email(email).address(address.replace('\r', ""))).await.map(|_| true)
}

/// Renders where a company's letters go, and the forms that change this.
pub fn recipient(context: &PageContext, who: &Who) -> Markup {
    let (locale, here) = (&context.locale, company_path(&who.id));
    let guesses = guesses(locale, who);
    let label = locale.say("page-register-country");
    let country = Field { name: "country", label, kind: "text", complete: "country-name", value: "" };
    let search = Url::new("/companies/search").with("q", &who.company).with("name", &who.handle);
    html! {
        section.part {
            h2 { (locale.say("page-register-where")) }
            @if !guesses.0.is_empty() {
                form.part method="post" action=(context.to(&format!("{here}/recipient"))) {
                    (guesses)
                    @if who.guessed || who.claims.iter().any(|claim| claim.email.is_some()) {
                        div.actions { button.second { (locale.say("page-guess-do")) } }
                    }
                }
            } @else { p {
                @for line in [&who.legal_name, &who.email, &who.address, &who.web].into_iter().flatten() {
                    (bdi(&line.replace('\n', ", "))) br;
                }
                @if who.guessed { b { (locale.say("page-register-guessed")) } }
                @else if !who.is_reachable() { (locale.say("page-register-nowhere")) }
            } }
            @let for_contracts = [&who.contract_email, &who.contract_address, &who.number];
            @let ids = ["companies-contract-email", "companies-contract-address", "companies-number"];
            @for (id, line) in ids.iter().zip(for_contracts) {
                @if let Some(line) = line { p { span.soft { (locale.say(id)) } br; (bdi(&line.replace('\n', ", "))) } }
            }
            @if who.needs_country {
                form.part method="post" action=(context.to(&format!("{here}/country"))) {
                    p { (locale.say("page-register-country-why")) }
                    (country)
                    div.actions { button.second { (locale.say("page-save")) } }
                }
            }
            p.actions {
                a href=(Url::new("/companies/add").with("name", &who.handle).as_str()) {
                    (locale.say(if who.guessed { "page-register-confirm" } else { "page-register-say-where" }))
                }
                (locale.link(search.as_str(), "page-directory-search"))
            }
        }
    }
}

pub async fn choose_recipient(context: PageContext, id: String, sent: FormData) -> PageResult {
    let here = company_path(&id);
    let is_chosen = confirm(&context, &id, &sent).await.map_err(|error| context.refused(&here, &error))?;
    Ok(match is_chosen {
        true => context.done(&here, context.locale.say("page-guess-done")),
        false => context.tell(&here, context.locale.say("page-guess-none")),
    })
}

pub async fn say_country(context: PageContext, id: String, sent: FormData) -> PageResult {
    if let Some(country) = sent.some("country") {
        context.call(SetFields::new(vec![SetItemJson::new("contact/me/country", country)])).await?;
    }
    Ok(go(&company_path(&id)))
}

/// Returns a news item if a public list is gone, and with it the recipients that it suggested.
pub async fn news(reader: &Reader) -> Result<Vec<Item>, ClientError> {
    let (lists, locale) = (reader.call(ShowDirectoryLists::new()).await?, &reader.locale);
    let (title, line) = (locale.say("page-directory-lost"), locale.say("page-directory-lost-why"));
    let item = Item::new(Rank::NewCompany, title, "/companies/search".to_owned(), line);
    Ok(Vec::from_iter(lists.lost.contains(&true).then_some(item)))
}
