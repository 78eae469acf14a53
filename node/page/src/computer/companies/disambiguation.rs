//! Forms for what Allod must not guess: which company a name means, and where its letters go.

use allod_api::{AddCompany, CompanyJson, KnownBy, ShowDirectoryLists, Text, Url, Who};
use allod_client::ClientError;
use allod_protocol::step::command::PeerState;
use maud::{Markup, Render, html};

use super::{read, summary};
use crate::{
    computer::tabs::back_to_companies,
    domain::identity,
    framework::{
        Choice, Field, FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank,
        Tab, bdi, company_path, parts::*, redirect, set_own_detail_request,
    },
};

/// Renders what distinguishes a company from a namesake: its evidence, its domains, and what its
/// peers call themselves.
pub async fn portrait(context: &PageContext, one: &CompanyJson) -> Result<Markup, PageError> {
    Ok(html! {
        @for peer in &one.peers {
            @let peer = context.load_peer(peer).await?;
            @let id = if peer.state == PeerState::Closed { "page-same-was-connected" } else { "page-same-connected" };
            p { (msg!(id, day = locale().day(&peer.since))) " " (identity(&peer)) }
        }
        @if one.known_by != [KnownBy::Peer] {
            p {
                @if one.known_by.contains(&KnownBy::Typed.into()) { (say("page-same-typed")) " " }
                (summary(one))
                @if !one.mail.is_empty() {
                    (msg!("page-same-senders", senders = join_short_names(one.mail.iter().map(|mail| &mail.sender))))
                }
            }
        }
    })
}

/// Asks which company is meant, if `error` says that several fit. `path` returns the screen for an
/// id.
pub async fn which<P: AsRef<str>>(
    context: &PageContext,
    error: &ClientError,
    path: impl Fn(&str) -> P,
) -> PageResult {
    let several = match error {
        ClientError::Rejected(error) if error.id == "node-several-companies" => error,
        other => return Err(context.error_screen(other)),
    };
    let title = say_text(msg!("page-which-title", name = several.fact("name")));
    context.question_screen(Tab::Companies, &title).show(html! {
        (back_to_companies())
        (heading(title.render(), "page-which-lead"))
        ul.ledger {
            @for id in several.fact("fits").split(", ") {
                @let one = read(context, id).await?;
                li { h2.name { (name_link(path(id), &one.who.company)) } (portrait(context, &one).await?) }
            }
        }
    })
}

/// Renders Allod's guesses as unticked choices. Each value is an email address, a space and a
/// postal address.
pub fn guesses(who: &Who) -> Markup {
    let mut all = Vec::new();
    if who.guessed && (who.email.is_some() || who.address.is_some()) {
        let from = if who.legal_name.is_some() {
            "page-guess-listed"
        } else {
            "page-guess-mail"
        };
        let from = say(msg!(from, name = who.legal_name.as_text()));
        all.push((who.email.as_text(), who.address.as_text(), from));
    }

    for email in who.claims.iter().filter_map(|claim| claim.email.as_deref()) {
        all.push((email, "", say("page-guess-mail")));
    }

    html! {
        @if !who.claims.is_empty() {
            @let senders = join_all_names(who.claims.iter().map(|claim| &claim.sender));
            p { (msg!("page-guess-claims", name = &who.company, senders)) }
        }
        @if !all.is_empty() {
            p { (msg!("page-guess-check", name = &who.company)) }
            div.choices {
                @for (place, (email, address, from)) in all.into_iter().enumerate() {
                    @let between = if email.is_empty() || address.is_empty() { "" } else { " · " };
                    @let shown = bdi(&format!("{email}{between}{}", address.replace('\n', ", ")));
                    (Choice::radio("guess", &format!("guess{place}"), &format!("{email} {address}"))
                        .label_with_title(shown, from))
                }
            }
        }
    }
}

/// Stores the chosen guess as the recipient for the company with this id. Returns whether one was
/// chosen.
pub async fn confirm(
    context: &PageContext,
    id: &str,
    sent: &FormData,
) -> Result<bool, ClientError> {
    let Some((email, address)) = sent.untrimmed("guess").split_once(' ') else {
        return Ok(false);
    };
    context
        .try_call(
            AddCompany::new(id)
                .email(email)
                .address(address.replace('\r', "")),
        )
        .await
        .map(|_| true)
}

/// Renders where a company's letters go, and the forms that change this.
pub fn recipient(context: &PageContext, who: &Who) -> Markup {
    let here = company_path(&who.id);
    let guesses = guesses(who);
    let search = Url::new("/companies/search")
        .with_param("q", &who.company)
        .with_param("name", &who.handle);
    let for_contracts = [
        ("companies-contract-email", &who.contract_email),
        ("companies-contract-address", &who.contract_address),
        ("companies-number", &who.number),
    ];

    html! {
        section.part {
            (subheading("page-register-where"))
            @if !guesses.0.is_empty() {
                (context.part_form(format!("{here}/recipient"), html! {
                    (guesses)
                    @if who.guessed || who.claims.iter().any(|claim| claim.email.is_some()) {
                        (secondary_submit("page-guess-do"))
                    }
                }))
            } @else { p {
                @for line in [&who.legal_name, &who.email, &who.address, &who.web].into_iter().flatten() {
                    (bdi(&line.replace('\n', ", "))) br;
                }
                @if who.guessed { (bold("page-register-guessed")) }
                @else if !who.is_reachable() && who.contract_email.is_none() && who.contract_address.is_none() {
                    (say("page-register-nowhere"))
                }
            } }
            @for (id, line) in for_contracts {
                @if let Some(line) = line { p { (muted_text(id)) br; (bdi(&line.replace('\n', ", "))) } }
            }
            @if who.needs_country {
                (context.part_form(format!("{here}/country"), html! {
                    (paragraph("page-register-country-why"))
                    (Field::country("page-register-country"))
                    (secondary_submit("page-save"))
                }))
            }
            p.actions {
                @let action = if who.guessed { "page-register-confirm" } else { "page-register-say-where" };
                (link_to(Url::new("/companies/add").with_param("name", &who.handle), action))
                (link_to(search, "page-directory-search"))
            }
        }
    }
}

pub async fn choose_recipient(context: PageContext, id: String, sent: FormData) -> PageResult {
    let here = company_path(&id);
    let is_chosen = confirm(&context, &id, &sent)
        .await
        .map_err(|error| context.redirect_with_refusal(&here, &error))?;
    Ok(match is_chosen {
        true => context.redirect_with_success(&here, "page-guess-done"),
        false => context.redirect_with_message(&here, "page-guess-none"),
    })
}

pub async fn say_country(context: PageContext, id: String, sent: FormData) -> PageResult {
    if let Some(country) = sent.non_empty("country") {
        context
            .call(set_own_detail_request("country", country))
            .await?;
    }
    Ok(redirect(company_path(&id)))
}

/// Returns a news item if a public list is gone, and with it the recipients that it suggested.
pub async fn news(reader: &NewsContext) -> Result<Vec<NewsItem>, ClientError> {
    let lists = reader.call(ShowDirectoryLists::new()).await?;
    let item = NewsItem::new(
        Rank::NewCompany,
        "page-directory-lost",
        "/companies/search",
        "page-directory-lost-why",
    );
    Ok(Vec::from_iter(lists.lost.contains(&true).then_some(item)))
}
