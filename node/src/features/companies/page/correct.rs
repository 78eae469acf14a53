//! The screen with all corrections of one payee, the list of all corrections, and what their forms do.

use axum::response::Response;
use maud::{Markup, html};
use serde_json::json;

use super::{same, summary};
use crate::{
    client::Url,
    features::{
        companies::{
            correction::{CorrectionJson, PaymentGuessJson},
            register::ID_PREFIX,
            who::CompanyJson,
        },
        corrections::{category_select, correct_path, credit_controls, form},
    },
    page::{PageContext, Sent, Shown, Tab, Trouble, back, bdi, company_path},
};

/// The screen of this Allod that the query's `back` names, or else `usual`.
pub(super) fn way_back(context: &PageContext, usual: &str) -> String {
    Sent::of(&[("then", context.query.some("back").unwrap_or(usual))]).then()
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
    let is_by_name = made.iter().any(|one| one.what == "rename" || one.what == "merge");
    let then = if is_by_name && path.starts_with("/companies/") { "/companies" } else { path };
    let undo = undo_button(context, made, then, context.locale.word("corrections-undo"));
    context.tell(path, html! { span.best { (said) } @if !made.is_empty() { " " (undo) } })
}

/// Renders corrections, each with its own button to undo it.
fn ledger(context: &PageContext, all: &[CorrectionJson]) -> Markup {
    let (locale, here) = (&context.locale, context.here.to_string());
    html! {
        ul.ledger { @for one in all { li {
            div.row { p { (one.sentence(locale)) } p.end.until { (locale.day(&one.at)) } }
            @let label = html! { (locale.word("corrections-undo")) span.unseen { " " (one.sentence(locale)) } };
            (undo_button(context, std::slice::from_ref(one), &here, label))
        } } }
    }
}

fn category_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let (locale, guess) = (&context.locale, &one.guess);
    let label = locale.text("corrections-category-of", [("name", (&one.who.company).into())]);
    let controls = html! {
        (category_select(locale, &label, guess.category.as_deref().unwrap_or_default(), guess.category_guessed))
        button.second { (locale.word("page-save")) }
    };
    html! { div { dt { (locale.word("corrections-category")) } dd { (form(context, &one.who.id, then, controls)) } } }
}

fn contract_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let (locale, prices) = (&context.locale, &one.guess.contracts);
    let Some(paid) = one.bank.as_ref() else { return html! {} };
    let said = one.corrections.iter().find(|one| one.what == "contract" || one.what == "no_contract");
    let (state, value, button) = match (paid.contract, said) {
        (true, Some(_)) => ("corrections-contract-said", "no", "corrections-no-contract"),
        (true, None) => ("corrections-contract-guessed", "no", "corrections-no-contract"),
        (false, _) => ("corrections-contract-none", "yes", "corrections-is-contract"),
    };
    let line = |said: Markup, amount: Option<&str>| {
        let controls = html! {
            span { (said) }
            @if let Some(amount) = amount { input type="hidden" name="amount" value=(amount); }
            button.plain name="contract" value=(value) { (locale.word(button)) }
        };
        html! { dd { (form(context, &one.who.id, then, controls)) } }
    };
    html! {
        div {
            dt { (locale.word("corrections-contract")) }
            @if prices.len() > 1 && paid.contract {
                dd { (locale.word(state)) }
                @for price in prices {
                    @let amount = locale.money(price.amount.parse().unwrap_or_default(), &price.currency);
                    (line(locale.say("corrections-contract-price", [("amount", amount.into())]), Some(&price.amount)))
                }
            } @else {
                (line(locale.word(state), None))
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
        span { (locale.word(state)) }
        @if one.peers.is_empty() { button.plain name="company" value=(value) { (locale.word(button)) } }
    };
    html! { div { dt { (locale.word("corrections-company")) } dd { (form(context, &one.who.id, then, controls)) } } }
}

fn name_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let locale = &context.locale;
    let controls = html! {
        input #name name="name" value=(one.who.company) required maxlength="200" autocomplete="off";
        button.second { (locale.word("corrections-rename")) }
    };
    html! {
        div {
            dt { label for="name" { (locale.word("corrections-name")) } }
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
                h2 { (context.locale.say("corrections-one-title", [("name", (&one.who.company).into())])) }
                dl.record {
                    (name_row(context, one, &then))
                    @if one.guess.category.is_some() { (category_row(context, one, &then)) }
                    (contract_row(context, one, &then))
                }
            }
        }
    }
}

pub async fn one(context: PageContext, wanted: Sent) -> Shown {
    let Some(payee) = wanted.some("payee") else { return all(context).await };
    let one: CompanyJson = context.get(&Url::new("/v1/payees").part(payee)).await?;
    let (locale, from) = (&context.locale, way_back(&context, "/companies"));
    let (name, then) = (&one.who.company, correct_path(&one.who.id, &from));
    let content = html! {
        (back(&from, locale.word("corrections-back")))
        div.top {
            h1 { (locale.say("corrections-one-title", [("name", name.into())])) }
            p.lead { (locale.word("corrections-one-lead")) }
            @if !one.unlisted {
                p { a href=(company_path(&one.who.handle)) { (bdi(name)) } ". " (summary(locale, &one)) }
            }
        }
        dl.record {
            (category_row(&context, &one, &then))
            (name_row(&context, &one, &then))
            div {
                dt { (locale.word("page-same-twice")) }
                dd { a href=(same::path(&one.who.id)) { (locale.word("page-same-link")) } }
            }
            (contract_row(&context, &one, &then))
            (company_row(&context, &one, &then))
        }
        @if !one.corrections.is_empty() {
            section.part {
                h2 { (locale.word("corrections-title")) }
                (ledger(&context, context.paged(&one.corrections)))
            }
            (context.pager(one.corrections.len()))
        }
    };
    Ok(context.screen(Tab::Companies, &locale.text("corrections-one-title", [("name", name.into())]), &content))
}

/// Renders the payee and the category of the record at `path`, with their control. It is empty for other records.
pub async fn payment(context: &PageContext, path: &str) -> Result<Markup, Trouble> {
    let Some(id) = path.strip_prefix("transaction/").filter(|_| !context.is_company()) else { return Ok(html! {}) };
    let url = Url::new("/v1/payments").part(id).word("category");
    let Some(guess) = context.get_if_any::<PaymentGuessJson>(&url).await? else { return Ok(html! {}) };
    let (locale, here, payee) = (&context.locale, context.here.to_string(), guess.payee.as_deref());
    let label = locale.text("corrections-payment-category", []);
    let controls = html! {
        @if guess.credit {
            (credit_controls(locale, id, &guess.category, guess.guessed))
        } @else {
            (category_select(locale, &label, &guess.category, guess.guessed))
            @if payee.is_some() { button.second { (locale.word("corrections-for-all")) } }
            button.plain name="payment" value=(id) { (locale.word("corrections-for-one")) }
        }
    };
    Ok(html! {
        dl.record {
            @if let Some(payee) = payee {
                div {
                    dt { (locale.word(if guess.credit { "corrections-payer" } else { "corrections-payee" })) }
                    dd.value { (bdi(payee)) }
                    dd.small { a href=(correct_path(payee, &here)) { (locale.word("corrections-more")) } }
                }
            }
            div {
                dt { (locale.word("corrections-category")) }
                dd { (form(context, payee.unwrap_or_default(), &here, controls)) }
            }
        }
    })
}

/// Makes the one correction that a form asks for.
pub async fn save(context: PageContext, sent: Sent) -> Shown {
    let (locale, then, category) = (&context.locale, sent.then(), sent.some("category"));
    let refused = |error| context.refused(&then, &error);
    if let Some((id, category)) = sent.some("payment").zip(category) {
        let url = Url::new("/v1/payments").part(id).word("category");
        let made: CorrectionJson =
            context.try_post_for(&url, json!({ "category": category })).await.map_err(refused)?;
        return Ok(done(&context, &then, made.sentence(locale), &[made]));
    }
    let (action, body) = match (category, sent.some("contract"), sent.some("name"), sent.one("company")) {
        (Some(category), ..) => ("set", json!({ "category": category })),
        (_, Some(contract), ..) => ("set", json!({ "contract": contract == "yes", "amount": sent.some("amount") })),
        (_, _, Some(name), _) => ("rename", json!({ "name": name })),
        (.., "no") => ("remove", json!({})),
        (.., "yes") => return list_again(&context, sent.one("payee"), &then).await,
        _ => return Ok(context.tell(&then, locale.word("corrections-unchanged"))),
    };
    let url = Url::new("/v1/companies").part(sent.one("payee")).word(action);
    let one: CompanyJson = context.try_post_for(&url, body).await.map_err(refused)?;
    // One's own account is no company, so it has no screen among the companies.
    let is_gone = one.unlisted && then.starts_with("/companies/");
    let then = if is_gone { correct_path(&one.who.id, "/companies") } else { then };
    Ok(match one.corrections.first() {
        Some(made) => done(&context, &then, made.sentence(locale), std::slice::from_ref(made)),
        None => context.done("/companies", locale.say("companies-removed", [("name", (&one.who.company).into())])),
    })
}

/// Undoes "no company", and adds the payee as a company if that is not enough to list it.
async fn list_again(context: &PageContext, payee: &str, then: &str) -> Shown {
    let url = Url::new("/v1/payees").part(payee);
    let one: CompanyJson = context.get(&url).await?;
    for removal in one.corrections.iter().filter(|one| one.what == "no_company") {
        context.post(&undo_url(&removal.correction), json!({})).await?;
    }
    if context.get_or_none::<CompanyJson>(&url).await?.is_none_or(|one| one.unlisted) {
        context.post(&Url::new("/v1/companies"), json!({ "name": one.who.company })).await?;
    }
    Ok(context.done(then, context.locale.say("companies-added", [("name", (&one.who.company).into())])))
}

pub(super) fn undo_url(id: &str) -> Url {
    Url::new("/v1/corrections").part(id).word("undo")
}

pub async fn all(context: PageContext) -> Shown {
    let all: Vec<CorrectionJson> = context.items(&Url::new("/v1/corrections")).await?;
    let (locale, title) = (&context.locale, context.locale.text("corrections-title", []));
    let content = html! {
        (back("/companies", locale.word("page-place-companies")))
        div.top {
            h1 { (title) }
            p.lead { (locale.word(if all.is_empty() { "corrections-none" } else { "corrections-lead" })) }
        }
        (ledger(&context, context.paged(&all)))
        (context.pager(all.len()))
    };
    Ok(context.screen(Tab::Companies, &title, &content))
}

pub async fn undo(context: PageContext, sent: Sent) -> Shown {
    let ids = sent.all("undo");
    for id in &ids {
        context.post(&undo_url(id), json!({})).await?;
    }
    Ok(context.done(&sent.then(), context.locale.say("corrections-undone", [("count", ids.len().into())])))
}
