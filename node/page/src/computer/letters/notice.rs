//! Screens for the two notices about a contract: its cancellation, and a move.
//!
//! A cancellation takes two questions. The first asks for the kind of contract. The second gives its rule and the ways
//! that need no letter, and asks for the number.

use allod_api::{
    AddCompany, CancellingJson, ContractKind, ContractNotice, FieldJson, Medium, NoticeRequest, RequestRight,
    RightWord, SentRequestJson, SetFields, SetItemJson, ShowCancelling, ShowCompany, Text, Url, Who,
};
use allod_client::ClientError;
use allod_messages::{letter_format::long_date, letters::contracts, rights::path};
use allod_protocol::model::refusal::Code;
use axum::response::Response;
use clap::ValueEnum;
use maud::{Markup, html};

use super::{choosing, hinted};
use crate::{
    computer::companies::choices,
    domain::identity,
    framework::{Choice, Field, FormData, PageContext, PageResult, Tab, back, go, late, own_details},
    rights::new::hidden,
};

pub const PATH: &str = "/requests/notice";

fn kind_of(sent: &FormData) -> Option<ContractKind> {
    ContractKind::from_str(sent.one("kind"), false).ok()
}

fn is_move(sent: &FormData) -> bool {
    sent.one("right") == "rectify"
}

pub fn own<'c>(card: &'c [FieldJson], name: &str) -> &'c str {
    card.iter().find(|field| field.path == format!("contact/me/{name}")).map_or("", |field| field.value.as_text())
}

/// The next question, by what `chosen` holds.
pub async fn form(context: &PageContext, chosen: &FormData) -> PageResult {
    let known = match context.try_call(ShowCancelling::new(chosen.one("who"))).await {
        Ok(known) => known,
        Err(ClientError::Answered(error)) if error.code == Code::NotFound => CancellingJson {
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

/// Asks for the person's name, unless it is known.
pub fn own_name(context: &PageContext, chosen: &FormData, card: &[FieldJson]) -> Markup {
    html! {
        @if own(card, "name").is_empty() {
            @let label = context.locale.say("letter-your-name");
            (Field { name: "name", label, kind: "text", complete: "name", value: chosen.one("name") })
        }
    }
}

fn which_kind(context: &PageContext, chosen: &FormData, known: &CancellingJson, card: &[FieldJson]) -> Response {
    let (locale, name) = (&context.locale, &known.company.company);
    let mut kinds = ContractKind::value_variants().to_vec();
    kinds.sort_by_key(|kind| Some(*kind) != known.guess);
    let is_named = known.contracts.iter().any(|contract| contract.price == chosen.one("price"));
    let content = html! {
        (back("/requests", locale.say("page-requests")))
        form.stack method="post" action=(context.to(PATH)) data-still {
            (hidden(chosen, &["who", "draft", "number"]))
            fieldset.part {
                legend { h1 { (locale.about("letter-which-kind", name)) } }
                div.choices {
                    @for kind in kinds {
                        @let (word, is_guess) = (kind.word(), Some(kind) == known.guess);
                        @let choice = Choice::new("radio", "kind", &word, &word).checked(is_guess).required(true);
                        @let title = locale.say(format!("letter-kind-{word}"));
                        @if is_guess { (choice.titled(title, locale.say("letter-kind-guessed"))) }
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
            div.actions { button name="do" value="ask" { (locale.say("page-go-on")) } }
        }
    };
    context.question(Tab::Companies, &locale.text(msg!("letter-cancel-title", peer = name)), &content)
}

async fn cancel(
    context: &PageContext,
    chosen: &FormData,
    kind: ContractKind,
    known: &CancellingJson,
    card: &[FieldJson],
) -> PageResult {
    let (locale, lang, company) = (&context.locale, context.locale.lang(), &known.company);
    let contract = known.contracts.iter().find(|one| known.contracts.len() == 1 || one.price == chosen.one("price"));
    let (country, renews) = (known.country.clone(), contract.and_then(|contract| contract.renews));
    let notice = ContractNotice { kind, country, renews, ..ContractNotice::default() };
    let is_paper = contracts::paper_ways(&notice).is_some();
    let peer = match company.peer.as_deref().filter(|_| !is_paper) {
        Some(peer) => Some(context.peer(peer).await?).filter(|peer| !peer.needs_letters),
        None => None,
    };
    let ends = |by| {
        let day = contracts::last_day(&notice, known.today, Some(by))?;
        Some(locale.say(msg!("letter-ends-if-today", day = long_date(day.0, lang))))
    };
    let kept = hidden(chosen, &["who", "draft", "kind", "price"]);
    let done = |by: Medium| {
        html! {
            form.actions method="post" action=(context.to(PATH)) {
                (kept)
                button.second name="by" value=(by.word()) { (locale.say(format!("letter-done-{}", by.word()))) }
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
    let title = locale.text(msg!("letter-cancel-title", peer = &company.company));
    let content = html! {
        (back(again.as_str(), locale.say("letter-other-kind")))
        div.top data-still { h1 { (title) } p.lead { (locale.say(format!("letter-kind-{}", kind.word()))) } }
        @for by in contracts::instead(&notice) {
            section.part {
                h2 { (locale.say(format!("letter-instead-title-{}", by.word()))) }
                p { (locale.about(&format!("letter-instead-{}", by.word()), &company.company)) }
                @if let Some(ends) = ends(*by) { p { (ends) } }
                (done(*by))
            }
        }
        section.part {
            h2 { (locale.say("letter-rule")) }
            p { (contracts::rule_note(&notice, lang)) }
            @if let Some(ends) = ends(Medium::Post) { p { b { (ends) } } }
            p.small.soft {
                (contracts::source_note(&notice, lang))
                @if let Some(rule) = contracts::rule(&notice) {
                    " " a href=(rule.source) target="_blank" rel="noreferrer" { (locale.say("letter-rule-read")) }
                }
            }
        }
        form.part method="post" action=(context.to(PATH)) {
            h2 { (locale.say(if contracts::instead(&notice).is_empty() { "letter-write" } else { "letter-or-write" })) }
            (kept)
            (Field::text("number", hinted(context, label), chosen.some("number").or(number).unwrap_or_default()))
            @if contracts::rule(&notice).is_some_and(|rule| rule.shorter.is_some()) {
                (Field::text("reason", hinted(context, "letter-reason"), chosen.one("reason")))
            }
            @if let Some(peer) = &peer {
                p { (identity(locale, peer)) }
                p { (locale.about("letter-direct-notice", &peer.peer)) }
                div.actions { button name="do" value="send" { (locale.say("page-request-send")) } }
            } @else {
                (recipient(context, chosen, company, card, is_paper))
                (locale.submit("letter-show"))
            }
        }
        @if !is_paper && !contracts::instead(&notice).contains(&Medium::Button) { (done(Medium::Button)) }
    };
    Ok(context.question(Tab::Companies, &title, &content))
}

fn moved(context: &PageContext, chosen: &FormData, known: &CancellingJson, card: &[FieldJson]) -> Response {
    let (locale, company) = (&context.locale, &known.company);
    let title = locale.text(msg!("letter-move-tell", peer = &company.company));
    let number = chosen.some("number").or(company.number.as_deref()).unwrap_or_default();
    let content = html! {
        (back("/move/sent", locale.say("page-move-title")))
        form.part method="post" action=(context.to(PATH)) data-still {
            h1 { (title) }
            (hidden(chosen, &["who", "draft", "right"]))
            @let label = locale.say("letter-move-day");
            (Field { name: "on", label, kind: "date", complete: "off", value: chosen.one("on") })
            (Field::text("number", hinted(context, "letter-number"), number))
            (recipient(context, chosen, company, card, false))
            (locale.submit("letter-show"))
        }
    };
    context.question(Tab::Companies, &title, &content)
}

/// Asks where the letter goes. Once that is known, the fields are folded away.
fn recipient(context: &PageContext, chosen: &FormData, company: &Who, card: &[FieldJson], is_paper: bool) -> Markup {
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
        (own_name(context, chosen, card))
        @if to.is_empty() { (fields) } @else {
            details open[context.said.is_some() || chosen.some("draft").is_some()] {
                summary { span { (locale.say(msg!("letter-goes-to", to = to.replace('\n', ", ").as_str()))) } }
                div.opened { (fields) }
            }
        }
    }
}

pub async fn send(mut context: PageContext, sent: FormData) -> PageResult {
    let details = ["country", "name"].map(|name| Some((format!("contact/me/{name}"), sent.some(name)?)));
    for (path, value) in details.into_iter().flatten() {
        context.call(SetFields::new(vec![SetItemJson::new(path, value)])).await?;
    }
    if sent.one("do") == "ask" {
        let kept = ["who", "kind", "price", "draft", "number"].into_iter();
        let next = kept
            .fold(Url::new("/requests/new").with("right", "cancel"), |url, name| url.with_some(name, sent.some(name)));
        return Ok(go(next.as_str()));
    }
    match write(&context, &sent).await {
        Ok(made) => Ok(go(&path(&made.request.request))),
        Err(error) => {
            context.said = Some(late(context.refusal(&error)?));
            form(&context, &sent).await
        }
    }
}

/// Notes the number and the recipient with the company, and then makes the request.
async fn write(context: &PageContext, sent: &FormData) -> Result<SentRequestJson, ClientError> {
    let (who, number, kind) = (sent.one("who"), sent.one("number"), kind_of(sent).unwrap_or_default());
    let known = context.try_call_or_none(ShowCompany::new(who)).await?.map(|company| company.who);
    let (guessed_email, guessed_address) = sent.exact("guess").split_once(' ').unwrap_or_default();
    let [email, address] = [("email", guessed_email), ("address", guessed_address)]
        .map(|(name, guess)| sent.some(name).unwrap_or(guess).replace('\r', ""));
    let mut noted = AddCompany::new(known.as_ref().map_or(who, |known| &known.id));
    if !email.is_empty() || !address.is_empty() {
        noted.contract_address = Some(address);
        // The form for a tenancy has no field for it.
        noted.contract_email = (!email.is_empty() || !kind.is_tenancy()).then_some(email);
    }
    let company = context.try_call(noted.number(sent.some("number").filter(|_| !kind.is_tenancy()))).await?.who;
    if let Some(peer) = known.and_then(|known| known.relationship).filter(|_| sent.one("do") == "send") {
        return context.try_call(RequestRight::new(peer, RightWord::Cancel).text(number)).await;
    }
    let letter = |right| choosing::new_letter(context, &company.id, right, sent).number(number);
    let new = if is_move(sent) {
        letter(RightWord::Rectify).paths(["address"]).on(sent.one("on"))
    } else {
        let [reason, price] = ["reason", "price"].map(|name| sent.one(name).to_owned());
        let by = Medium::from_str(sent.one("by"), false).ok();
        letter(RightWord::Cancel).contract(NoticeRequest { kind, reason, price, by })
    };
    let made = context.try_call(new).await?;
    choosing::drop_draft(context, sent.one("draft")).await?;
    Ok(made)
}
