//! The screen with all corrections of one payee, the list of all corrections, and what their forms do.

use std::slice;

use allod_api::{
    AddCompany, CompanyJson, CorrectCompany, CorrectionJson, CorrectionKind, ID_PREFIX, ListCorrections, RemoveCompany,
    RenameCompany, Request, SetPaymentCategory, ShowPayee, ShowPaymentCategory, Text, UndoCorrection,
};
use allod_messages::{Message, corrections::sentence};
use axum::response::Response;
use maud::{Markup, html};

use super::{link, summary};
use crate::{
    computer::{
        corrections::{category_controls, category_select, correct_path, credit_controls, form, same_path},
        insights::amounts::money,
        places::back_to_companies,
    },
    framework::{FormData, PageContext, PageError, PageResult, Tab, bdi, company_path, parts::*},
};

/// The screen of this Allod that the query's `back` names, or else `usual`.
pub(super) fn way_back(context: &PageContext, usual: &str) -> String {
    FormData::of(&[("then", context.query.one_or("back", usual))]).then()
}

fn undo_button(context: &PageContext, made: &[CorrectionJson], then: &str, label: Markup) -> Markup {
    html! {
        form.correct method="post" action=(context.to("/corrections")) {
            @for one in made { (hidden_field("undo", &one.correction)) }
            (hidden_field("then", then))
            button.plain { (label) }
        }
    }
}

/// Redirects to a screen that begins by saying what was corrected, with a button that undoes it.
pub(super) fn done(context: &PageContext, path: &str, said: Message, made: &[CorrectionJson]) -> Response {
    // A screen that goes by a name may be gone once the name is.
    let is_by_name = made.iter().any(|one| one.what == CorrectionKind::Rename || one.what == CorrectionKind::Merge);
    let then = if is_by_name && path.starts_with("/companies/") { "/companies" } else { path };
    let undo = undo_button(context, made, then, say("corrections-undo"));
    context.tell(path, html! { (succeeded(said)) @if !made.is_empty() { " " (undo) } })
}

/// The same for the newest correction of a company. The message `id` gets its name.
pub(super) fn done_for(context: &PageContext, path: &str, id: &str, one: &CompanyJson) -> Response {
    done(context, path, msg!(id, name = &one.who.company), one.corrections.get(..1).unwrap_or_default())
}

/// Renders one page of corrections, each with its own button to undo it.
fn correction_list(context: &PageContext, all: &[CorrectionJson]) -> Markup {
    let here = context.here.to_string();
    ledger(context.paged(all), |one| {
        html! {
            @let said = sentence(&locale(), one);
            div.row { p { (said) } p.end.until { (locale().day(&one.at)) } }
            (undo_button(context, slice::from_ref(one), &here, with_unseen("corrections-undo", said)))
        }
    })
}

fn category_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let controls = category_controls(&one.who.company, one.guess.category.as_text(), one.guess.category_guessed);
    detail("corrections-category", form(context, &one.who.id, then, controls))
}

fn contract_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let prices = &one.guess.contracts;
    let Some(paid) = &one.bank else { return html! {} };
    let is_said = one
        .corrections
        .iter()
        .any(|one| one.what == CorrectionKind::Contract || one.what == CorrectionKind::NoContract);
    let (state, value, button) = match paid.contract {
        true if is_said => ("corrections-contract-said", "no", "corrections-no-contract"),
        true => ("corrections-contract-guessed", "no", "corrections-no-contract"),
        false => ("corrections-contract-none", "yes", "corrections-is-contract"),
    };
    let line = |said: Message, amount: Option<&str>| {
        let controls = html! {
            span { (said) }
            @if let Some(amount) = amount { (hidden_field("amount", amount)) }
            button.plain name="contract" value=(value) { (say(button)) }
        };
        html! { dd { (form(context, &one.who.id, then, controls)) } }
    };
    html! {
        div {
            dt { (say("corrections-contract")) }
            @if prices.len() > 1 && paid.contract {
                dd { (say(state)) }
                @for price in prices {
                    @let amount = money(&price.amount, &price.currency);
                    (line(msg!("corrections-contract-price", amount), Some(&price.amount)))
                }
            } @else {
                (line(state.into(), None))
            }
        }
    }
}

fn company_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let (state, value, button) = match one.unlisted {
        true => ("corrections-not-listed", "yes", "corrections-is-company"),
        false => ("corrections-listed", "no", "corrections-no-company"),
    };
    let controls = html! {
        span { (say(state)) }
        @if one.peers.is_empty() { button.plain name="company" value=(value) { (say(button)) } }
    };
    detail("corrections-company", form(context, &one.who.id, then, controls))
}

fn name_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let controls = html! {
        input #name name="name" value=(one.who.company) required maxlength="200" autocomplete="off";
        (second_button("corrections-rename"))
    };
    detail(html! { label for="name" { (say("corrections-name")) } }, form(context, &one.who.id, then, controls))
}

/// Renders the name, the category and the contract on a company's own screen, each with its control.
pub fn section(context: &PageContext, one: &CompanyJson) -> Markup {
    let then = company_path(&one.who.id);
    html! {
        @if one.who.id.starts_with(ID_PREFIX) {
            section.part {
                h2 { (msg!("corrections-one-title", name = &one.who.company)) }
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
    let from = way_back(&context, "/companies");
    let then = correct_path(&one.who.id, &from);
    let title = msg!("corrections-one-title", name = &one.who.company);
    context.screen(Tab::Companies, &title).show(html! {
        (back(&from, "corrections-back"))
        div.top {
            h1 { (title) }
            (lead_line("corrections-one-lead"))
            @if !one.unlisted {
                p { (link(&one)) ". " (summary(&one)) }
            }
        }
        dl.record {
            (category_row(&context, &one, &then))
            (name_row(&context, &one, &then))
            (detail("page-same-twice", link_to(same_path(&one.who.id), "page-same-link")))
            (contract_row(&context, &one, &then))
            (company_row(&context, &one, &then))
        }
        @if !one.corrections.is_empty() {
            section.part {
                (subheading("corrections-title"))
                (correction_list(&context, &one.corrections))
            }
            (context.pager(one.corrections.len()))
        }
    })
}

/// Renders the payee and the category of the record at `path`, with their control. It is empty for other records.
pub async fn payment(context: &PageContext, path: &str) -> Result<Markup, PageError> {
    let Some(id) = path.strip_prefix("transaction/").filter(|_| !context.is_company()) else { return Ok(html! {}) };
    let Some(guess) = context.call_if_any(ShowPaymentCategory::new(id)).await? else { return Ok(html! {}) };
    let (here, payee) = (context.here.to_string(), guess.payee.as_deref());
    let controls = html! {
        @if guess.credit {
            (credit_controls(id, &guess.category, guess.guessed))
        } @else {
            (category_select("corrections-payment-category", &guess.category, guess.guessed))
            @if payee.is_some() { (second_button("corrections-for-all")) }
            button.plain name="payment" value=(id) { (say("corrections-for-one")) }
        }
    };
    Ok(html! {
        dl.record {
            @if let Some(payee) = payee {
                div {
                    dt { (say(if guess.credit { "corrections-payer" } else { "corrections-payee" })) }
                    dd.value { (bdi(payee)) }
                    dd.small { (link_to(correct_path(payee, &here), "corrections-more")) }
                }
            }
            (detail("corrections-category", form(context, payee.unwrap_or_default(), &here, controls)))
        }
    })
}

/// Makes the one correction that a form asks for.
pub async fn save(context: PageContext, sent: FormData) -> PageResult {
    let (then, category) = (sent.then(), sent.some("category"));
    if let Some((id, category)) = sent.some("payment").zip(category) {
        let made = context.call_or_back(SetPaymentCategory::new(id, category), &then).await?;
        return Ok(done(&context, &then, sentence(&locale(), &made), &[made]));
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
        _ => return Ok(context.tell(&then, "corrections-unchanged")),
    };
    let one = context.call_or_back(request, &then).await?;
    // One's own account is no company, so it has no screen among the companies.
    let is_gone = one.unlisted && then.starts_with("/companies/");
    let then = if is_gone { correct_path(&one.who.id, "/companies") } else { then };
    Ok(match one.corrections.first() {
        Some(made) => done(&context, &then, sentence(&locale(), made), slice::from_ref(made)),
        None => context.done("/companies", msg!("companies-removed", name = &one.who.company)),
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
    Ok(context.done(then, msg!("companies-added", name = &one.who.company)))
}

pub async fn all(context: PageContext) -> PageResult {
    let all = context.items(ListCorrections::new()).await?;
    context.screen(Tab::Companies, "corrections-title").show(html! {
        (back_to_companies())
        (heading("corrections-title", if all.is_empty() { "corrections-none" } else { "corrections-lead" }))
        (correction_list(&context, &all))
        (context.pager(all.len()))
    })
}

pub async fn undo(context: PageContext, sent: FormData) -> PageResult {
    let ids = sent.all("undo");
    for id in &ids {
        context.call(UndoCorrection::new(id)).await?;
    }
    Ok(context.done(sent.then(), msg!("corrections-undone", count = ids.len())))
}
