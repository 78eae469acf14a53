//! The screen with all corrections of one payee, the list of all corrections, and what their forms do.

use allod_api::{
    AddCompany, CompanyJson, CorrectCompany, CorrectionJson, CorrectionKind, ID_PREFIX, ListCorrections, RemoveCompany,
    RenameCompany, Request, SetPaymentCategory, ShowPayee, ShowPaymentCategory, UndoCorrection,
};
use allod_messages::corrections::sentence;
use axum::response::Response;
use maud::{Markup, html};

use super::{same, summary};
use crate::{
    computer::corrections::{category_select, correct_path, credit_controls, form},
    framework::{FormData, PageContext, PageError, PageResult, Tab, back, bdi, company_path},
};

/// The screen of this Allod that the query's `back` names, or else `usual`.
pub(super) fn way_back(context: &PageContext, usual: &str) -> String {
    FormData::of(&[("then", context.query.some("back").unwrap_or(usual))]).then()
}

fn undo_button(context: &PageContext, made: &[CorrectionJson], then: &str, label: Markup) -> Markup {
    html! {
        form.correct method="post" action=(context.to("/corrections")) {
            @for one in made { input type="hidden" name="undo" value=(one.correction); }
            input type="hidden" name="then" value=(then);
            button.plain { (label) }
        }
    }
}

/// Redirects to a screen that begins by saying what was corrected, with a button that undoes it.
pub(super) fn done(context: &PageContext, path: &str, said: Markup, made: &[CorrectionJson]) -> Response {
    // A screen that goes by a name may be gone once the name is.
    let is_by_name = made.iter().any(|one| one.what == CorrectionKind::Rename || one.what == CorrectionKind::Merge);
    let then = if is_by_name && path.starts_with("/companies/") { "/companies" } else { path };
    let undo = undo_button(context, made, then, context.locale.say("corrections-undo"));
    context.tell(path, html! { span.best { (said) } @if !made.is_empty() { " " (undo) } })
}

/// Renders corrections, each with its own button to undo it.
fn ledger(context: &PageContext, all: &[CorrectionJson]) -> Markup {
    let (locale, here) = (&context.locale, context.here.to_string());
    html! {
        ul.ledger { @for one in all { li {
            @let said = locale.say(sentence(locale, one));
            div.row { p { (said) } p.end.until { (locale.day(&one.at)) } }
            @let label = html! { (locale.say("corrections-undo")) span.unseen { " " (said) } };
            (undo_button(context, std::slice::from_ref(one), &here, label))
        } } }
    }
}

fn category_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let (locale, guess) = (&context.locale, &one.guess);
    let label = locale.text(msg!("corrections-category-of", name = &one.who.company));
    let controls = html! {
        (category_select(locale, &label, guess.category.as_deref().unwrap_or_default(), guess.category_guessed))
        button.second { (locale.say("page-save")) }
    };
    html! { div { dt { (locale.say("corrections-category")) } dd { (form(context, &one.who.id, then, controls)) } } }
}

fn contract_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let (locale, prices) = (&context.locale, &one.guess.contracts);
    let Some(paid) = one.bank.as_ref() else { return html! {} };
    let said = one
        .corrections
        .iter()
        .find(|one| one.what == CorrectionKind::Contract || one.what == CorrectionKind::NoContract);
    let (state, value, button) = match (paid.contract, said) {
        (true, Some(_)) => ("corrections-contract-said", "no", "corrections-no-contract"),
        (true, None) => ("corrections-contract-guessed", "no", "corrections-no-contract"),
        (false, _) => ("corrections-contract-none", "yes", "corrections-is-contract"),
    };
    let line = |said: Markup, amount: Option<&str>| {
        let controls = html! {
            span { (said) }
            @if let Some(amount) = amount { input type="hidden" name="amount" value=(amount); }
            button.plain name="contract" value=(value) { (locale.say(button)) }
        };
        html! { dd { (form(context, &one.who.id, then, controls)) } }
    };
    html! {
        div {
            dt { (locale.say("corrections-contract")) }
            @if prices.len() > 1 && paid.contract {
                dd { (locale.say(state)) }
                @for price in prices {
                    @let amount = locale.money(price.amount.parse().unwrap_or_default(), &price.currency);
                    (line(locale.say(msg!("corrections-contract-price", amount)), Some(&price.amount)))
                }
            } @else {
                (line(locale.say(state), None))
            }
        }
    }
}

fn company_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let locale = &context.locale;
    let (state, value, button) = match one.unlisted {
        true => ("corrections-not-listed", "yes", "corrections-is-company"),
        false => ("corrections-listed", "no", "corrections-no-company"),
    };
    let controls = html! {
        span { (locale.say(state)) }
        @if one.peers.is_empty() { button.plain name="company" value=(value) { (locale.say(button)) } }
    };
    html! { div { dt { (locale.say("corrections-company")) } dd { (form(context, &one.who.id, then, controls)) } } }
}

fn name_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let locale = &context.locale;
    let controls = html! {
        input #name name="name" value=(one.who.company) required maxlength="200" autocomplete="off";
        button.second { (locale.say("corrections-rename")) }
    };
    html! {
        div {
            dt { label for="name" { (locale.say("corrections-name")) } }
            dd { (form(context, &one.who.id, then, controls)) }
        }
    }
}

/// Renders the name, the category and the contract on a company's own screen, each with its control.
pub fn section(context: &PageContext, one: &CompanyJson) -> Markup {
    let then = company_path(&one.who.id);
    html! {
        @if one.who.id.starts_with(ID_PREFIX) {
            section.part {
                h2 { (context.locale.say(msg!("corrections-one-title", name = &one.who.company))) }
                dl.record {
                    (name_row(context, one, &then))
                    @if one.guess.category.is_some() { (category_row(context, one, &then)) }
                    (contract_row(context, one, &then))
                }
            }
        }
    }
}

pub async fn one(context: PageContext, wanted: FormData) -> PageResult {
    let Some(payee) = wanted.some("payee") else { return all(context).await };
    let one = context.call(ShowPayee::new(payee)).await?;
    let (locale, from) = (&context.locale, way_back(&context, "/companies"));
    let (name, then) = (&one.who.company, correct_path(&one.who.id, &from));
    let content = html! {
        (back(&from, locale.say("corrections-back")))
        div.top {
            h1 { (locale.say(msg!("corrections-one-title", name))) }
            p.lead { (locale.say("corrections-one-lead")) }
            @if !one.unlisted {
                p { a href=(company_path(&one.who.handle)) { (bdi(name)) } ". " (summary(locale, &one)) }
            }
        }
        dl.record {
            (category_row(&context, &one, &then))
            (name_row(&context, &one, &then))
            div {
                dt { (locale.say("page-same-twice")) }
                dd { (locale.link(same::path(&one.who.id), "page-same-link")) }
            }
            (contract_row(&context, &one, &then))
            (company_row(&context, &one, &then))
        }
        @if !one.corrections.is_empty() {
            section.part {
                h2 { (locale.say("corrections-title")) }
                (ledger(&context, context.paged(&one.corrections)))
            }
            (context.pager(one.corrections.len()))
        }
    };
    Ok(context.screen(Tab::Companies, &locale.text(msg!("corrections-one-title", name)), &content))
}

/// Renders the payee and the category of the record at `path`, with their control. It is empty for other records.
pub async fn payment(context: &PageContext, path: &str) -> Result<Markup, PageError> {
    let Some(id) = path.strip_prefix("transaction/").filter(|_| !context.is_company()) else { return Ok(html! {}) };
    let Some(guess) = context.call_if_any(ShowPaymentCategory::new(id)).await? else { return Ok(html! {}) };
    let (locale, here, payee) = (&context.locale, context.here.to_string(), guess.payee.as_deref());
    let label = locale.text("corrections-payment-category");
    let controls = html! {
        @if guess.credit {
            (credit_controls(locale, id, &guess.category, guess.guessed))
        } @else {
            (category_select(locale, &label, &guess.category, guess.guessed))
            @if payee.is_some() { button.second { (locale.say("corrections-for-all")) } }
            button.plain name="payment" value=(id) { (locale.say("corrections-for-one")) }
        }
    };
    Ok(html! {
        dl.record {
            @if let Some(payee) = payee {
                div {
                    dt { (locale.say(if guess.credit { "corrections-payer" } else { "corrections-payee" })) }
                    dd.value { (bdi(payee)) }
                    dd.small { (locale.link(correct_path(payee, &here), "corrections-more")) }
                }
            }
            div {
                dt { (locale.say("corrections-category")) }
                dd { (form(context, payee.unwrap_or_default(), &here, controls)) }
            }
        }
    })
}

/// Makes the one correction that a form asks for.
pub async fn save(context: PageContext, sent: FormData) -> PageResult {
    let (locale, then, category) = (&context.locale, sent.then(), sent.some("category"));
    let refused = |error| context.refused(&then, &error);
    if let Some((id, category)) = sent.some("payment").zip(category) {
        let made = context.try_call(SetPaymentCategory::new(id, category)).await.map_err(refused)?;
        return Ok(done(&context, &then, locale.say(sentence(locale, &made)), &[made]));
    }
    let payee = sent.one("payee");
    let request = match (category, sent.some("contract"), sent.some("name"), sent.one("company")) {
        (Some(category), ..) => CorrectCompany::new(payee).category(category).to_call(),
        (_, Some(contract), ..) => {
            CorrectCompany::new(payee).contract(contract == "yes").amount(sent.some("amount")).to_call()
        }
        (_, _, Some(name), _) => RenameCompany::new(payee, name).to_call(),
        (.., "no") => RemoveCompany::new(payee).to_call(),
        (.., "yes") => return list_again(&context, payee, &then).await,
        _ => return Ok(context.tell(&then, locale.say("corrections-unchanged"))),
    };
    let one = context.try_call(request).await.map_err(refused)?;
    // One's own account is no company, so it has no screen among the companies.
    let is_gone = one.unlisted && then.starts_with("/companies/");
    let then = if is_gone { correct_path(&one.who.id, "/companies") } else { then };
    Ok(match one.corrections.first() {
        Some(made) => done(&context, &then, locale.say(sentence(locale, made)), std::slice::from_ref(made)),
        None => context.done("/companies", locale.say(msg!("companies-removed", name = &one.who.company))),
    })
}

/// Undoes "no company", and adds the payee as a company if that is not enough to list it.
async fn list_again(context: &PageContext, payee: &str, then: &str) -> PageResult {
    let one = context.call(ShowPayee::new(payee)).await?;
    for removal in one.corrections.iter().filter(|one| one.what == CorrectionKind::NoCompany) {
        context.call(UndoCorrection::new(&removal.correction)).await?;
    }
    if context.call_or_none(ShowPayee::new(payee)).await?.is_none_or(|one| one.unlisted) {
        context.call(AddCompany::new(&one.who.company)).await?;
    }
    Ok(context.done(then, context.locale.say(msg!("companies-added", name = &one.who.company))))
}

pub async fn all(context: PageContext) -> PageResult {
    let all = context.items(ListCorrections::new()).await?;
    let (locale, title) = (&context.locale, context.locale.text("corrections-title"));
    let content = html! {
        (back("/companies", locale.say("page-place-companies")))
        div.top {
            h1 { (title) }
            p.lead { (locale.say(if all.is_empty() { "corrections-none" } else { "corrections-lead" })) }
        }
        (ledger(&context, context.paged(&all)))
        (context.pager(all.len()))
    };
    Ok(context.screen(Tab::Companies, &title, &content))
}

pub async fn undo(context: PageContext, sent: FormData) -> PageResult {
    let ids = sent.all("undo");
    for id in &ids {
        context.call(UndoCorrection::new(id)).await?;
    }
    Ok(context.done(&sent.then(), context.locale.say(msg!("corrections-undone", count = ids.len()))))
}
