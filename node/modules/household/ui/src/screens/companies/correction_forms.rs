//! The sheets that correct or remove a company, the list of all corrections, and what their forms
//! do.

use std::slice;

use allod_api::{
    AddCompany, CompanyJson, CorrectCompany, CorrectionJson, CorrectionKind, KnownBy,
    ListCorrections, RemoveCompany, RenameCompany, Request, SetPaymentCategory, ShowPayee,
    ShowPaymentCategory, Text, UndoCorrection,
};
use allod_household_wording::corrections::{category_name, correction_message};
use allod_messages::Message;
use allod_page::{
    computer::{links::payee_link, tabs::back_to_companies},
    framework::{
        FormData, PageContext, PageError, PageResult, Tab, bdi, company_path, labelled_control,
        parts::*,
    },
};
use axum::response::Response;
use maud::{Html, ToHtml, html};

use super::{load_payee, read};
use crate::screens::corrections::{category_field, credit_field, credit_name};

/// The sheet that corrects the payee with this id.
pub(super) fn edit_path(id: &str) -> String {
    format!("{}/edit", company_path(id))
}

/// The sheet that takes a company off the list.
pub(super) fn removal_path(company: &CompanyJson) -> String {
    format!("{}/remove", company_path(&company.who.handle))
}

fn undo_form(
    context: &PageContext,
    corrections: &[CorrectionJson],
    then: &str,
    button: Html,
) -> Html {
    context.post_form(
        "/corrections",
        html! {
            @for correction in corrections { (hidden_field("undo", &correction.correction)) }
            (hidden_field("then", then))
            (button)
        },
    )
}

/// Redirects to a screen that begins by saying what was corrected, with a button that undoes it.
pub(super) fn redirect_with_undo(
    context: &PageContext,
    path: &str,
    message: Message,
    made: &[CorrectionJson],
) -> Response {
    // A screen that goes by a name may be gone once the name is.
    let changes_name = made.iter().any(|correction| {
        correction.what == CorrectionKind::Rename || correction.what == CorrectionKind::Merge
    });
    let then = if changes_name && path.starts_with("/companies/") {
        "/companies"
    } else {
        path
    };

    let undo = undo_form(
        context,
        made,
        then,
        html! { button.plain { (say("page-undo")) } },
    );
    context.redirect_with_message(
        path,
        html! { (success_text(message)) @if !made.is_empty() { " " (undo) } },
    )
}

/// The newest correction of a company, if it has one.
pub(super) fn newest_correction(company: &CompanyJson) -> &[CorrectionJson] {
    company.corrections.get(..1).unwrap_or_default()
}

/// Renders one page of corrections, each with its own button to undo it.
fn correction_rows(context: &PageContext, corrections: &[CorrectionJson], then: &str) -> Html {
    rows(context.current_page(corrections).iter().map(|correction| {
        let message = correction_message(&locale(), correction);
        let button = row_button("page-undo", &message);
        Row::plain(message)
            .line(locale().day(&correction.at).to_html())
            .action(undo_form(
                context,
                slice::from_ref(correction),
                then,
                button,
            ))
    }))
}

/// Shows the sheet with a payee's name, category and contract, each with its own form.
pub(super) async fn edit_sheet(context: PageContext, id: String) -> PageResult {
    let company = load_payee(&context, &id).await?;
    let name = &company.who.company;
    let then = company_path(&company.who.id);
    let form = |controls: Html| {
        html! {
            form.inline method="post" action=(context.form_action("/correct")) {
                (hidden_field("payee", &company.who.id))
                (hidden_field("then", &then))
                (controls)
            }
        }
    };

    let name_input = html! { input #called name="name" value=(name) required maxlength="200" autocomplete="off"; };
    let name_field = labelled_control("called", &say("label-name"), name_input);
    let guess = &company.guess;
    let category = category_field(guess.category.as_text(), guess.category_guessed);
    let forms = html! {
        (form(html! { (name_field) (secondary_button("page-company-rename")) }))
        @if guess.category.is_some() { (form(html! { (category) (secondary_button("page-save")) })) }
        @if let Some(button) = contract_button(&company) { (form(button)) }
        @if company.unlisted && company.peers.is_empty() {
            (form(value_button("company", "yes", "corrections-is-company")))
        }
    };

    context.sheet(name).show(html! {
        (back_link(&then, bdi(name)))
        (heading("label-edit", "corrections-one-lead"))
        (Card::untitled().padded(forms))
        (Card::new("corrections-title").part(correction_rows(&context, &company.corrections, &then)))
        (context.pager(company.corrections.len()))
    })
}

/// Renders the button that says whether a payee is a contract. A contract with a price has it in its
/// own menu instead.
fn contract_button(company: &CompanyJson) -> Option<Html> {
    let paid = company.bank.as_ref()?;
    if !company.guess.contracts.is_empty() {
        return None;
    }

    Some(if paid.contract {
        value_button("contract", "no", "corrections-no-contract")
    } else {
        value_button("contract", "yes", "corrections-is-contract")
    })
}

pub(super) async fn removal_sheet(context: PageContext, name: String) -> PageResult {
    let company = read(&context, &name).await?;
    let title = msg!("page-register-remove-title", name = &company.who.company);
    let consequence = if company.known_by == [KnownBy::Typed] {
        "page-register-remove-how"
    } else {
        "page-register-hide-how"
    };

    let back = company_path(&company.who.handle);
    context.sheet(&title).show(html! {
        (heading(title.clone(), consequence))
        (context.confirmation_form(removal_path(&company), &[], "page-register-remove", back, "page-not-now"))
    })
}

pub(super) async fn remove(context: PageContext, name: String) -> PageResult {
    let removed = context.call(RemoveCompany::new(name)).await?;
    let message = msg!("companies-removed", name = &removed.who.company);
    Ok(redirect_with_undo(
        &context,
        "/companies",
        message,
        newest_correction(&removed),
    ))
}

/// Renders the card with the payee and the category of the record at `path`. It is empty for other
/// records than payments.
pub async fn payment(context: &PageContext, path: &str) -> Result<Html, PageError> {
    let Some(id) = path.strip_prefix("transaction/") else {
        return Ok(Html::default());
    };
    if context.is_company() {
        return Ok(Html::default());
    }
    let Some(guess) = context.call_optional(ShowPaymentCategory::new(id)).await? else {
        return Ok(Html::default());
    };

    let payee = guess.payee.as_deref();
    let fields = html! {
        (hidden_field("payee", payee.unwrap_or_default()))
        (hidden_field("then", context.current_uri.to_string()))
        @if guess.credit {
            (credit_field(&guess.category))
            div.actions { (value_button("payment", id, "page-save")) }
        } @else {
            (category_field(&guess.category, false))
            div.actions {
                @if payee.is_some() { (secondary_button("corrections-for-all")) }
                (value_button("payment", id, "corrections-for-one"))
            }
        }
    };
    let change = html! {
        details.fold #category-form {
            summary { (say("corrections-change")) }
            (context.part_form("/correct", fields))
        }
    };

    let (payee_label, category) = if guess.credit {
        ("insights-column-payer", credit_name(&guess.category))
    } else {
        (
            "insights-column-company",
            category_name(&locale(), &guess.category),
        )
    };
    let summary = facts(html! {
        @if let Some(payee) = payee { (fact(payee_label, payee_link(payee))) }
        (fact("corrections-category", html! {
            (category)
            @if guess.guessed { " " (tag(Tone::Doubt, "label-unchecked")) }
        }))
    });
    Ok(Card::untitled().part(summary).part(change).to_html())
}

/// Makes the one correction that a form asks for.
pub(super) async fn save(context: PageContext, sent: FormData) -> PageResult {
    let then = sent.return_path();
    let category = sent.non_empty("category");
    if let Some((id, category)) = sent.non_empty("payment").zip(category) {
        let made = context
            .call_or_redirect(SetPaymentCategory::new(id, category), &then)
            .await?;
        return Ok(report_correction(&context, &then, &made));
    }

    let payee = sent.value("payee");
    let request = if let Some(category) = category {
        CorrectCompany::new(payee).category(category).to_call()
    } else if let Some(contract) = sent.non_empty("contract") {
        CorrectCompany::new(payee)
            .contract(contract == "yes")
            .amount(sent.non_empty("amount"))
            .to_call()
    } else if let Some(name) = sent.non_empty("name") {
        RenameCompany::new(payee, name).to_call()
    } else if sent.value("company") == "yes" {
        return list_again(&context, payee, &then).await;
    } else {
        return Ok(context.redirect_with_message(&then, "corrections-unchanged"));
    };

    let company = context.call_or_redirect(request, &then).await?;
    Ok(match company.corrections.first() {
        Some(made) => report_correction(&context, &then, made),
        None => context.redirect_with_success(&then, "page-saved"),
    })
}

fn report_correction(context: &PageContext, path: &str, made: &CorrectionJson) -> Response {
    redirect_with_undo(
        context,
        path,
        correction_message(&locale(), made),
        slice::from_ref(made),
    )
}

/// Undoes "no company", and adds the payee as a company if that is not enough to list it.
async fn list_again(context: &PageContext, payee: &str, then: &str) -> PageResult {
    let company = context.call(ShowPayee::new(payee)).await?;
    for correction in &company.corrections {
        if correction.what == CorrectionKind::NoCompany {
            context
                .call(UndoCorrection::new(&correction.correction))
                .await?;
        }
    }

    let name = &company.who.company;
    let restored = context.call_or_none(ShowPayee::new(payee)).await?;
    if restored.is_none_or(|company| company.unlisted) {
        context.call(AddCompany::new(name)).await?;
    }
    Ok(context.redirect_with_success(then, msg!("companies-added", name)))
}

pub(super) async fn corrections_screen(context: PageContext) -> PageResult {
    let corrections = context.list_first_page(ListCorrections::new()).await?;
    let list = if corrections.is_empty() {
        empty_state(Icon::Check, "corrections-none", Html::default())
    } else {
        correction_rows(&context, &corrections, &context.current_uri.to_string())
    };

    context
        .screen(Tab::Companies, "corrections-title")
        .show(html! {
            (back_to_companies())
            (headline("corrections-title"))
            (card(list))
            (context.pager(corrections.len()))
        })
}

pub(super) async fn undo(context: PageContext, sent: FormData) -> PageResult {
    let ids = sent.values("undo");
    for id in &ids {
        context.call(UndoCorrection::new(id)).await?;
    }
    Ok(context.redirect_with_success(
        sent.return_path(),
        msg!("corrections-undone", count = ids.len()),
    ))
}
