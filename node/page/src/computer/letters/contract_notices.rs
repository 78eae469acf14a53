//! Screens for the two notices about a contract: its cancellation, and a move.
//!
//! A cancellation takes two questions. The first asks for the kind of contract. The second gives
//! its rule and the ways that need no letter, and asks for the number.

use allod_api::{
    AddCompany, CancellingJson, ContractJson, ContractKind, ContractNotice, FieldJson,
    ListContracts, Medium, NoticeRequest, RequestRight, RightWord, SentRequestJson, ShowCancelling,
    Text, Url, Who,
};
use allod_client::ClientError;
use allod_messages::{
    insights::figures::{full_name, price},
    letter_format::long_date,
    letters::contracts,
    rights::path,
};
use clap::ValueEnum;
use itertools::Itertools;
use maud::{Markup, html};

use super::{
    draft::{
        addresses, find_company, is_for, language, new_letter, own_name, replace_draft,
        return_address,
    },
    hinted_label,
};
use crate::{
    computer::{
        companies::{self, disambiguation},
        insights::contracts::link,
    },
    domain::identity,
    framework::{
        Choice, Field, FormData, PageContext, PageResult, Tab, bdi, load_own_details, own_detail,
        parts::*, redirect, set_own_detail_request, warning_span,
    },
    rights::new_request::{hidden, request_path},
};

pub const PATH: &str = "/requests/notice";

fn kind_of(sent: &FormData) -> Option<ContractKind> {
    ContractKind::from_str(sent.value("kind"), false).ok()
}

/// The next question, by what `chosen` holds.
pub async fn form(context: &PageContext, chosen: &FormData) -> PageResult {
    let known = match context
        .try_call_or_none(ShowCancelling::new(chosen.value("who")))
        .await
    {
        Ok(Some(known)) => known,
        Ok(None) => CancellingJson {
            company: Who {
                company: chosen.value("who").to_owned(),
                ..Who::default()
            },
            ..CancellingJson::default()
        },
        Err(error) => {
            let again = Url::new("/requests/new").with_param("right", "cancel");
            return disambiguation::which(context, &error, |id| {
                again.clone().with_param("who", id)
            })
            .await;
        }
    };
    let card = load_own_details(context).await?;
    let mut running = Vec::new();
    if !known.contracts.is_empty() {
        let company = companies::read(context, &known.company.id).await?;
        running = context.list_first_page(ListContracts::new()).await?;
        running.retain(|contract| company.is_called(&contract.group));
    }

    match kind_of(chosen) {
        _ if is_for(chosen, RightWord::Rectify) => moved(context, chosen, &known.company, &card),
        Some(kind) => cancel(context, chosen, kind, &known, &running, &card).await,
        None => which_kind(context, chosen, &known, &running, &card),
    }
}

/// Names the contract that is being cancelled. It is chosen by its price, which two of them may
/// share.
fn meant(chosen: &FormData, running: &[ContractJson]) -> Markup {
    let fitting = running
        .iter()
        .filter(|one| running.len() == 1 || one.value == chosen.value("price"));
    html! { @if let Ok(one) = fitting.exactly_one() { p { (link(one)) " · " (price(&locale(), one)) } } }
}

fn which_kind(
    context: &PageContext,
    chosen: &FormData,
    known: &CancellingJson,
    running: &[ContractJson],
    card: &[FieldJson],
) -> PageResult {
    let name = &known.company.company;
    let kinds = ContractKind::value_variants()
        .iter()
        .copied()
        .sorted_by_key(|kind| Some(*kind) != known.guess);
    let is_named = known
        .contracts
        .iter()
        .any(|contract| contract.price == chosen.value("price"));

    context.question_screen(Tab::Companies, msg!("letter-cancel-title", peer = name)).show(html! {
        (back_link("/requests", "page-requests"))
        form.stack method="post" action=(context.form_action(PATH)) data-still {
            (hidden(chosen, &["who", "draft", "number"]))
            fieldset.part {
                (title_legend(say_about("letter-which-kind", name)))
                (meant(chosen, running))
                div.choices {
                    @for kind in kinds {
                        @let word = kind.word();
                        @let is_guess = Some(kind) == known.guess;
                        @let choice = Choice::radio("kind", &word, &word).checked(is_guess).required(true);
                        @let title = say(format!("letter-kind-{word}"));
                        @if is_guess { (choice.label_with_title(title, "letter-kind-guessed")) }
                        @else { (choice.label(title)) }
                    }
                }
            }
            @if known.contracts.len() > 1 && !is_named {
                (choice_group(say_about("letter-which-price", name), html! {
                    @for (place, one) in running.iter().enumerate() {
                        (Choice::radio("price", &format!("price{place}"), &one.value)
                            .required(true)
                            .label_with_title(bdi(&full_name(&locale(), one)), bdi(&price(&locale(), one))))
                    }
                }))
            } @else { (hidden(chosen, &["price"])) }
            @if own_detail(card, "country").is_empty() {
                (Field::country(hinted_label("letter-country")))
            }
            div.actions { button name="do" value="ask" { (say("page-go-on")) } }
        }
    })
}

async fn cancel(
    context: &PageContext,
    chosen: &FormData,
    kind: ContractKind,
    known: &CancellingJson,
    running: &[ContractJson],
    card: &[FieldJson],
) -> PageResult {
    let lang = lang();
    let company = &known.company;
    let contract = known
        .contracts
        .iter()
        .find(|one| known.contracts.len() == 1 || one.price == chosen.value("price"));
    let country = known.country.clone();
    let renews = contract.and_then(|contract| contract.renews);
    let notice = ContractNotice {
        kind,
        country,
        renews,
        ..ContractNotice::default()
    };
    let rule = contracts::find_rule(&notice);
    let instead = contracts::ways_without_letter(&notice);
    let is_paper = contracts::paper_ways(&notice).is_some();

    let peer = match company.peer.as_deref() {
        Some(peer) if !is_paper => {
            Some(context.load_peer(peer).await?).filter(|peer| !peer.needs_letters)
        }
        _ => None,
    };
    let ends = |by| {
        let day = contracts::last_day(&notice, known.today, Some(by))?;
        Some(msg!("letter-ends-if-today", day = long_date(day.0, lang)))
    };
    let kept = hidden(chosen, &["who", "draft", "kind", "price"]);
    let done = |by: Medium| {
        let button = value_button("by", by.word(), say(format!("letter-done-{}", by.word())));
        context.actions_form(PATH, html! { (kept) (button) })
    };
    let [street, postcode, city] =
        ["street", "postcode", "city"].map(|name| own_detail(card, name));
    let home = format!("{street}, {postcode} {city}");

    let (label, number) = match kind.is_tenancy() {
        true => ("letter-home", if street.is_empty() { "" } else { &home }),
        // The remembered number may be that of another contract with this company.
        false => (
            "letter-number",
            if known.contracts.len() > 1 {
                ""
            } else {
                company.number.as_text()
            },
        ),
    };
    let again = request_path(chosen.value("who"), "cancel");
    let again = again
        .with_optional_param("price", chosen.non_empty("price"))
        .with_optional_param("draft", chosen.non_empty("draft"));
    let title = say_text(msg!("letter-cancel-title", peer = &company.company));

    context.question_screen(Tab::Companies, &title).show(html! {
        (back_link(again, "letter-other-kind"))
        div.top data-still {
            h1 { (title) }
            (lead_line(say(format!("letter-kind-{}", kind.word()))))
            (meant(chosen, running))
        }
        @for by in instead {
            section.part {
                h2 { (say(format!("letter-instead-title-{}", by.word()))) }
                p { (say_about(&format!("letter-instead-{}", by.word()), &company.company)) }
                @if let Some(ends) = ends(*by) { p { (ends) } }
                (done(*by))
            }
        }
        section.part {
            (subheading("letter-rule"))
            p { (contracts::rule_note(&notice, lang)) }
            @if let Some(ends) = ends(Medium::Post) { (bold_line(ends)) }
            p.small.soft {
                (contracts::source_note(&notice, lang))
                @if let Some(rule) = rule {
                    " " a href=(rule.source) target="_blank" rel="noreferrer" { (say("letter-rule-read")) }
                }
            }
        }
        (context.part_form(PATH, html! {
            (subheading(if instead.is_empty() { "letter-write" } else { "letter-or-write" }))
            (kept)
            (Field::text("number", hinted_label(label), chosen.value_or("number", number)))
            @if rule.is_some_and(|rule| rule.shorter.is_some()) {
                (Field::text("reason", hinted_label("letter-reason"), chosen.value("reason")))
            }
            @if let Some(peer) = &peer {
                p { (identity(peer)) }
                p { (say_about("letter-direct-notice", &peer.peer)) }
                div.actions { button name="do" value="send" { (say("page-request-send")) } }
            } @else {
                (recipient(context, chosen, company, card, is_paper))
                (submit("letter-show"))
            }
        }))
        @if !is_paper && !instead.contains(&Medium::Button) { (done(Medium::Button)) }
    })
}

fn moved(
    context: &PageContext,
    chosen: &FormData,
    company: &Who,
    card: &[FieldJson],
) -> PageResult {
    let title = say_text(msg!("letter-move-tell", peer = &company.company));
    let number = chosen.value_or("number", company.number.as_text());
    context.question_screen(Tab::Companies, &title).show(html! {
        (back_link("/move", "moving-title"))
        form.part method="post" action=(context.form_action(PATH)) data-still {
            h1 { (title) }
            (hidden(chosen, &["who", "draft", "right"]))
            // The checklist gives the day. Another one here would not postpone the move.
            @if chosen.has("path") { (hidden(chosen, &["path", "on"])) }
            @else { (Field::date("on", "letter-move-day", chosen.value("on"))) }
            (Field::text("number", hinted_label("letter-number"), number))
            (recipient(context, chosen, company, card, false))
            (submit("letter-show"))
        }
    })
}

/// Asks where the letter goes. Once that is known, the fields are folded away.
fn recipient(
    context: &PageContext,
    chosen: &FormData,
    company: &Who,
    card: &[FieldJson],
    is_paper: bool,
) -> Markup {
    let [email, address] = addresses(chosen, company, company.is_confirmed());
    let email = if is_paper { "" } else { email };
    let fields = html! {
        @if !is_paper {
            (disambiguation::guesses(company))
            (Field { input_type: "email", ..Field::text("email", hinted_label("letter-contract-email"), email) })
        }
        div.field {
            @let label = if is_paper { "letter-paper-address" } else { "letter-contract-address" };
            label for="address" { (hinted_label(label)) }
            textarea #address name="address" required[is_paper] { (address) }
        }
        @if !is_paper || own_detail(card, "street").is_empty() { (return_address(chosen, card)) }
        (language(chosen))
    };
    let to = if email.is_empty() { address } else { email };

    html! {
        (own_name(chosen, card))
        @if to.is_empty() { (fields) } @else {
            details open[context.flash.is_some() || chosen.has("draft")] {
                summary { span { (msg!("letter-goes-to", to = to.replace('\n', ", ").as_str())) } }
                div.opened { (fields) }
            }
        }
    }
}

pub async fn send(mut context: PageContext, sent: FormData) -> PageResult {
    for name in ["country", "name"] {
        if let Some(value) = sent.non_empty(name) {
            context.call(set_own_detail_request(name, value)).await?;
        }
    }

    if sent.value("do") == "ask" {
        let kept = ["who", "kind", "price", "draft", "number"].into_iter();
        let next = kept.fold(
            Url::new("/requests/new").with_param("right", "cancel"),
            |url, name| url.with_optional_param(name, sent.non_empty(name)),
        );
        return Ok(redirect(next));
    }

    match write(&context, &sent).await {
        Ok(made) => Ok(redirect(path(&made.request.request))),
        Err(error) => {
            context.flash = Some(warning_span(context.refusal_text(&error)?));
            form(&context, &sent).await
        }
    }
}

/// Notes the number and the recipient with the company, and then makes the request.
async fn write(context: &PageContext, sent: &FormData) -> Result<SentRequestJson, ClientError> {
    let who = sent.value("who");
    let number = sent.value("number");
    let kind = kind_of(sent).unwrap_or_default();
    let known = find_company(context, who).await?;
    let (guessed_email, guessed_address) =
        sent.untrimmed("guess").split_once(' ').unwrap_or_default();
    let [email, address] = [("email", guessed_email), ("address", guessed_address)]
        .map(|(name, guess)| sent.value_or(name, guess).replace('\r', ""));
    let mut noted = AddCompany::new(known.as_ref().map_or(who, |known| &known.id));
    if !email.is_empty() || !address.is_empty() {
        noted.contract_address = Some(address);
        // The form for a tenancy has no field for it.
        noted.contract_email = (!email.is_empty() || !kind.is_tenancy()).then_some(email);
    }

    let noted_number = if kind.is_tenancy() {
        None
    } else {
        sent.non_empty("number")
    };
    let company = context.try_call(noted.number(noted_number)).await?.who;
    if let Some(peer) = known.and_then(|known| known.relationship)
        && sent.value("do") == "send"
    {
        return context
            .try_call(RequestRight::new(peer, RightWord::Cancel).text(number))
            .await;
    }

    let letter = |right| new_letter(&company.id, right, sent).number(number);
    let new = if is_for(sent, RightWord::Rectify) {
        letter(RightWord::Rectify)
            .paths(["address"])
            .on(sent.value("on"))
    } else {
        let [reason, price] = ["reason", "price"].map(|name| sent.value(name).to_owned());
        let by = Medium::from_str(sent.value("by"), false).ok();
        letter(RightWord::Cancel).contract(NoticeRequest {
            kind,
            reason,
            price,
            by,
        })
    };
    replace_draft(context, new, sent).await
}
