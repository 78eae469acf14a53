//! The corrections on a company's page, the list of all corrections, and what their forms do.

use std::slice;

use allod_api::{
    AddCompany, CompanyJson, CorrectCompany, CorrectionJson, CorrectionKind, ID_PREFIX,
    ListCorrections, RenameCompany, Request, SetPaymentCategory, ShowPayee, ShowPaymentCategory,
    Text, UndoCorrection,
};
use allod_messages::{Message, corrections::correction_message};
use axum::response::Response;
use maud::{Markup, html};

use crate::{
    computer::{
        corrections::{category_controls, category_select, correct_path, credit_controls, form},
        tabs::{back_to_companies, payee_link},
    },
    framework::{FormData, PageContext, PageError, PageResult, Tab, company_path, parts::*},
};

/// The screen of this Allod that the query's `back` names, or else `usual`.
pub(super) fn way_back(context: &PageContext, usual: &str) -> String {
    FormData::from_pairs(&[("then", context.query.value_or("back", usual))]).return_path()
}

fn undo_button(
    context: &PageContext,
    made: &[CorrectionJson],
    then: &str,
    label: Markup,
) -> Markup {
    html! {
        form.correct method="post" action=(context.form_action("/corrections")) {
            @for one in made { (hidden_field("undo", &one.correction)) }
            (hidden_field("then", then))
            button.plain { (label) }
        }
    }
}

/// Redirects to a screen that begins by saying what was corrected, with a button that undoes it.
pub(super) fn done(
    context: &PageContext,
    path: &str,
    said: Message,
    made: &[CorrectionJson],
) -> Response {
    // A screen that goes by a name may be gone once the name is.
    let is_by_name = made
        .iter()
        .any(|one| one.what == CorrectionKind::Rename || one.what == CorrectionKind::Merge);
    let then = if is_by_name && path.starts_with("/companies/") {
        "/companies"
    } else {
        path
    };
    let undo = undo_button(context, made, then, say("corrections-undo"));
    context.redirect_with_message(
        path,
        html! { (success_text(said)) @if !made.is_empty() { " " (undo) } },
    )
}

/// The same for the newest correction of a company. The message `id` gets its name.
pub(super) fn done_for(context: &PageContext, path: &str, id: &str, one: &CompanyJson) -> Response {
    done(
        context,
        path,
        msg!(id, name = &one.who.company),
        one.corrections.get(..1).unwrap_or_default(),
    )
}

/// Renders one page of corrections, each with its own button to undo it.
fn correction_list(context: &PageContext, all: &[CorrectionJson], then: &str) -> Markup {
    ledger(context.current_page(all), |one| {
        html! {
            @let said = correction_message(&locale(), one);
            div.row { p { (said) } p.end.until { (locale().day(&one.at)) } }
            (undo_button(context, slice::from_ref(one), then, with_screen_reader_text("corrections-undo", said)))
        }
    })
}

fn category_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let controls = category_controls(
        &one.who.company,
        one.guess.category.as_text(),
        one.guess.category_guessed,
    );
    definition_row(
        "corrections-category",
        form(context, &one.who.id, then, controls),
    )
}

fn contract_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    // A contract with a price has this button in its own row.
    let Some(paid) = one.bank.as_ref() else {
        return html! {};
    };
    if !one.guess.contracts.is_empty() {
        return html! {};
    }

    let is_said = one
        .corrections
        .iter()
        .any(|one| one.what == CorrectionKind::Contract || one.what == CorrectionKind::NoContract);
    let (state, value, button) = match paid.contract {
        true if is_said => ("corrections-contract-said", "no", "corrections-no-contract"),
        true => (
            "corrections-contract-guessed",
            "no",
            "corrections-no-contract",
        ),
        false => (
            "corrections-contract-none",
            "yes",
            "corrections-is-contract",
        ),
    };
    let controls = html! { span { (say(state)) } button.plain name="contract" value=(value) { (say(button)) } };
    definition_row(
        "corrections-contract",
        form(context, &one.who.id, then, controls),
    )
}

fn unlisted_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let controls = html! {
        span { (say("corrections-not-listed")) }
        button.plain name="company" value="yes" { (say("corrections-is-company")) }
    };
    definition_row(
        "corrections-company",
        form(context, &one.who.id, then, controls),
    )
}

fn name_row(context: &PageContext, one: &CompanyJson, then: &str) -> Markup {
    let controls = html! {
        input #called name="name" value=(one.who.company) required maxlength="200" autocomplete="off";
        (secondary_button("corrections-rename"))
    };
    definition_row(
        html! { label for="called" { (say("corrections-name")) } },
        form(context, &one.who.id, then, controls),
    )
}

/// Renders the name, the category and the contract on a company's own screen, each with its
/// control.
pub fn section(context: &PageContext, one: &CompanyJson) -> Markup {
    let then = company_path(&one.who.id);
    html! {
        @if one.who.id.starts_with(ID_PREFIX) {
            section.part #correct {
                h2 { (msg!("corrections-one-title", name = &one.who.company)) }
                (muted_paragraph("corrections-one-lead"))
                dl.record {
                    (name_row(context, one, &then))
                    @if one.guess.category.is_some() { (category_row(context, one, &then)) }
                    (contract_row(context, one, &then))
                    @if one.unlisted && one.peers.is_empty() { (unlisted_row(context, one, &then)) }
                }
                @if !one.corrections.is_empty() {
                    h3 { (say("corrections-title")) }
                    (correction_list(context, &one.corrections, &then))
                    (context.pager(one.corrections.len()))
                }
            }
        }
    }
}

/// Renders the payee and the category of the record at `path`, with their control. It is empty for
/// other records.
pub async fn payment(context: &PageContext, path: &str) -> Result<Markup, PageError> {
    let Some(id) = path.strip_prefix("transaction/") else {
        return Ok(html! {});
    };
    if context.is_company() {
        return Ok(html! {});
    }
    let Some(guess) = context.call_optional(ShowPaymentCategory::new(id)).await? else {
        return Ok(html! {});
    };

    let here = context.current_uri.to_string();
    let payee = guess.payee.as_deref();
    let controls = html! {
        @if guess.credit {
            (credit_controls(id, &guess.category, guess.guessed))
        } @else {
            (category_select("corrections-payment-category", &guess.category, guess.guessed))
            @if payee.is_some() { (secondary_button("corrections-for-all")) }
            button.plain name="payment" value=(id) { (say("corrections-for-one")) }
        }
    };

    Ok(html! {
        dl.record {
            @if let Some(payee) = payee {
                div {
                    dt { (say(if guess.credit { "corrections-payer" } else { "corrections-payee" })) }
                    dd.value { (payee_link(payee)) }
                    dd.small { (link_to(correct_path(payee), "corrections-more")) }
                }
            }
            (definition_row("corrections-category", form(context, payee.unwrap_or_default(), &here, controls)))
        }
    })
}

/// Makes the one correction that a form asks for.
pub async fn save(context: PageContext, sent: FormData) -> PageResult {
    let then = sent.return_path();
    let category = sent.non_empty("category");
    if let Some((id, category)) = sent.non_empty("payment").zip(category) {
        let made = context
            .call_or_redirect(SetPaymentCategory::new(id, category), &then)
            .await?;
        return Ok(done(
            &context,
            &then,
            correction_message(&locale(), &made),
            &[made],
        ));
    }

    let payee = sent.value("payee");
    let request = match (
        category,
        sent.non_empty("contract"),
        sent.non_empty("name"),
        sent.value("company"),
    ) {
        (Some(category), ..) => CorrectCompany::new(payee).category(category).to_call(),
        (_, Some(contract), ..) => CorrectCompany::new(payee)
            .contract(contract == "yes")
            .amount(sent.non_empty("amount"))
            .to_call(),
        (_, _, Some(name), _) => RenameCompany::new(payee, name).to_call(),
        (.., "yes") => return list_again(&context, payee, &then).await,
        _ => return Ok(context.redirect_with_message(&then, "corrections-unchanged")),
    };
    let one = context.call_or_redirect(request, &then).await?;

    Ok(match one.corrections.first() {
        Some(made) => done(
            &context,
            &then,
            correction_message(&locale(), made),
            slice::from_ref(made),
        ),
        None => context.redirect_with_success(&then, "page-saved"),
    })
}

/// Undoes "no company", and adds the payee as a company if that is not enough to list it.
async fn list_again(context: &PageContext, payee: &str, then: &str) -> PageResult {
    let one = context.call(ShowPayee::new(payee)).await?;
    for removal in one
        .corrections
        .iter()
        .filter(|one| one.what == CorrectionKind::NoCompany)
    {
        context
            .call(UndoCorrection::new(&removal.correction))
            .await?;
    }

    if context
        .call_or_none(ShowPayee::new(payee))
        .await?
        .is_none_or(|one| one.unlisted)
    {
        context.call(AddCompany::new(&one.who.company)).await?;
    }
    Ok(context.redirect_with_success(then, msg!("companies-added", name = &one.who.company)))
}

pub async fn all(context: PageContext) -> PageResult {
    let all = context.list_first_page(ListCorrections::new()).await?;
    context.screen(Tab::Companies, "corrections-title").show(html! {
        (back_to_companies())
        (heading("corrections-title", if all.is_empty() { "corrections-none" } else { "corrections-lead" }))
        (correction_list(&context, &all, &context.current_uri.to_string()))
        (context.pager(all.len()))
    })
}

pub async fn undo(context: PageContext, sent: FormData) -> PageResult {
    let ids = sent.values("undo");
    for id in &ids {
        context.call(UndoCorrection::new(id)).await?;
    }
    Ok(context.redirect_with_success(
        sent.return_path(),
        msg!("corrections-undone", count = ids.len()),
    ))
}
