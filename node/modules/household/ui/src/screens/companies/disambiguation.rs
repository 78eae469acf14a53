//! Forms for what Allod must not guess: which company a name means, and where its letters go.

use allod_api::{AddCompany, CompanyJson, ErrorId, KnownBy, ShowDirectoryLists, Text, Url, Who};
use allod_client::ClientError;
use allod_page::{
    computer::tabs::back_to_companies,
    domain::identity,
    framework::{
        Choice, Field, FormData, NewsContext, NewsItem, PageContext, PageError, PageResult, Rank,
        bdi, company_path, parts::*, redirect, set_own_detail_request,
    },
};
use allod_protocol::step::command::PeerState;
use maud::{Html, html};

use super::{describe_sources, read};

/// Loads a row with what distinguishes a company from a namesake: its evidence, its senders, and
/// whether its peers are verified.
pub(super) async fn load_portrait(
    context: &PageContext,
    company: &CompanyJson,
    link: &str,
) -> Result<Row, PageError> {
    let mut row = Row::new(name_link(link, &company.who.company));
    for peer in &company.peers {
        let peer = context.load_peer(peer).await?;
        let connection = if peer.state == PeerState::Closed {
            "page-same-was-connected"
        } else {
            "page-same-connected"
        };
        row = row
            .line(msg!(connection, day = locale().day(&peer.since)))
            .line(identity(&peer));
    }

    if company.known_by.contains(&KnownBy::Typed.into()) {
        row = row.line("page-same-typed");
    }
    let senders = join_short_names(company.mail.iter().map(|mail| &mail.sender));
    Ok(row.line(describe_sources(company)).line(senders))
}

/// Asks which company is meant, if `error` says that several fit. `path` returns the screen for an
/// id.
pub async fn which<P: AsRef<str>>(
    context: &PageContext,
    error: &ClientError,
    path: impl Fn(&str) -> P,
) -> PageResult {
    let several = match error {
        ClientError::Rejected(error) if error.id == ErrorId::SeveralCompanies => error,
        other => return Err(context.error_screen(other)),
    };

    let mut portraits = Vec::new();
    for id in several.fact("fits").split(", ") {
        let link = path(id).as_ref().to_owned();
        let company = read(context, id).await?;
        portraits.push(load_portrait(context, &company, &link).await?);
    }

    let title = msg!("page-which-title", name = several.fact("name"));
    context.sheet(&title).show(html! {
        (back_to_companies())
        (heading(title.clone(), "page-which-lead"))
        (card(rows(portraits)))
    })
}

/// A recipient that Allod has guessed.
struct Guess<'w> {
    email: &'w str,
    address: &'w str,
    source: Html,
}

fn guessed_recipients(who: &Who) -> Vec<Guess<'_>> {
    let mut guesses = Vec::new();
    if who.guessed && (who.email.is_some() || who.address.is_some()) {
        let source = match &who.legal_name {
            Some(name) => say(msg!("page-guess-listed", name)),
            None => say("page-guess-mail"),
        };
        guesses.push(Guess {
            email: who.email.as_text(),
            address: who.address.as_text(),
            source,
        });
    }

    for email in who.claims.iter().filter_map(|claim| claim.email.as_deref()) {
        guesses.push(Guess {
            email,
            address: "",
            source: say("page-guess-mail"),
        });
    }
    guesses
}

/// Renders Allod's guesses as unticked choices. Each value is an email address, a space and a
/// postal address.
pub fn guesses(who: &Who) -> Html {
    let guesses = guessed_recipients(who);
    html! {
        @if !who.claims.is_empty() {
            @let senders = join_all_names(who.claims.iter().map(|claim| &claim.sender));
            p.small { (msg!("page-guess-claims", name = &who.company, senders)) }
        }
        @if !guesses.is_empty() {
            (footnote("page-guess-check"))
            div.choices {
                @for (index, Guess { email, address, source }) in guesses.into_iter().enumerate() {
                    @let separator = if email.is_empty() || address.is_empty() { "" } else { " · " };
                    @let shown = bdi(&format!("{email}{separator}{}", address.replace('\n', ", ")));
                    (Choice::radio("guess", &format!("guess{index}"), &format!("{email} {address}"))
                        .label_with_title(shown, source))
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
    let request = AddCompany::new(id)
        .email(email)
        .address(address.replace('\r', ""));
    context.try_call(request).await?;
    Ok(true)
}

/// Renders where a company's letters go, and the forms that change this.
pub(super) fn recipient_card(context: &PageContext, who: &Who) -> Card {
    let here = company_path(&who.id);
    let edit = Url::new("/companies/add").with_param("name", &who.handle);
    let mut card = Card::new("page-register-where")
        .id("recipient")
        .link(edit, "label-edit")
        .part(recipient_rows(who));

    if guessed_recipients(who).is_empty() {
        // Several senders may use its name without offering an address.
        card = card.padded(guesses(who));
    } else {
        let action = format!("{here}/recipient");
        card = card.part(context.folded_form(
            "page-register-confirm",
            action,
            "label-use-this-address",
            guesses(who),
        ));
    }
    if who.needs_country {
        let fields = html! { (footnote("page-register-country-why")) (Field::country("page-register-country")) };
        let action = format!("{here}/country");
        card = card.part(context.folded_form(
            "page-register-country-link",
            action,
            "page-save",
            fields,
        ));
    }

    let search = Url::new("/companies/search")
        .with_param("q", &who.company)
        .with_param("name", &who.handle);
    card.footer(link_to(search, "page-directory-search"))
}

/// Renders each known way to reach a company. A guessed one has a tag.
fn recipient_rows(who: &Who) -> Html {
    let ways = [
        ("companies-legal-name", &who.legal_name, false),
        ("companies-thing-email", &who.email, who.guessed),
        ("companies-thing-address", &who.address, who.guessed),
        ("companies-web", &who.web, who.guessed),
        ("companies-contract-email", &who.contract_email, false),
        ("companies-contract-address", &who.contract_address, false),
        ("companies-number", &who.number, false),
    ];
    rows(ways.into_iter().filter_map(|(label, value, is_guessed)| {
        let label =
            html! { (say(label)) @if is_guessed { " " (tag(Tone::Doubt, "label-unchecked")) } };
        Some(Row::labelled(
            label,
            bdi(&value.as_ref()?.replace('\n', ", ")),
        ))
    }))
}

pub(super) async fn choose_recipient(
    context: PageContext,
    id: String,
    sent: FormData,
) -> PageResult {
    let here = company_path(&id);
    let is_chosen = confirm(&context, &id, &sent)
        .await
        .map_err(|error| context.redirect_with_refusal(&here, &error))?;

    Ok(if is_chosen {
        context.redirect_with_success(&here, "page-saved")
    } else {
        context.redirect_with_message(&here, "corrections-unchanged")
    })
}

pub(super) async fn save_country(context: PageContext, id: String, sent: FormData) -> PageResult {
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
    if !lists.lost.contains(&true) {
        return Ok(Vec::new());
    }

    let item = NewsItem::new(
        Rank::Ends,
        "page-directory-title",
        "/companies/search",
        "page-directory-lost",
    );
    Ok(vec![item.icon(Icon::Shop)])
}
