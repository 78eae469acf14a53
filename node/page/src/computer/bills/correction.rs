//! The form that corrects what was read from a document.

use std::collections::BTreeMap;

use allod_api::{DOCUMENT_CATEGORIES, DOCUMENT_FIELDS, DocumentJson};
use allod_messages::bills::as_taken;
use maud::{Html, ToHtml, html};

use super::bill::Bill;
use crate::framework::{Field, FormData, PageContext, Select, parts::*, warning_span};

/// A correction that was not taken.
pub struct Refused<'f> {
    pub form: &'f FormData,
    pub reason: String,
}

/// Renders the folded form with all that was read.
pub fn render_form(context: &PageContext, bill: &Bill<'_>, refused: Option<&Refused<'_>>) -> Html {
    let value_of = |name: &str| match (refused, bill.field_value(name)) {
        (Some(refused), _) => refused.form.value(name).to_owned(),
        (None, Some(amount)) if matches!(name, "amount" | "payable") => locale().amount(amount),
        (None, value) => value.unwrap_or_default().to_owned(),
    };
    let text_field =
        |name: &str, label: &'static str| Field::text(name, label, &value_of(name)).to_html();
    let date_field =
        |name: &str, label: &'static str| Field::date(name, label, &value_of(name)).to_html();

    let category = Select::new("category", "documents-label-category")
        .options(DOCUMENT_CATEGORIES.into_iter().zip([
            "documents-category-bill",
            "documents-category-credit_note",
            "documents-category-other",
        ]))
        .selected(value_of("category"));
    let direct_debit = Select::new("direct_debit", "documents-label-direct_debit")
        .option(false, "label-no")
        .option(true, "documents-direct_debit-true")
        .selected(value_of("direct_debit"));

    let fields = html! {
        @if let Some(refused) = refused { p role="alert" { (warning_span(&refused.reason)) } }
        div.fields {
            div.pair {
                (text_field("currency", "label-currency"))
                (text_field("amount", "documents-label-amount"))
            }
            @if bill.payable.is_some() { (text_field("payable", "documents-label-payable")) }
            (date_field("date", "documents-label-date"))
            (date_field("due", "documents-label-due"))
            (text_field("company", "label-company"))
            @if !bill.from_shop { (text_field("author", "documents-label-author")) }
            (text_field("reference", "documents-label-reference"))
            (text_field("iban", "documents-label-iban"))
            @if DOCUMENT_CATEGORIES.contains(&bill.category.as_str()) { (category) (direct_debit) }
        }
        (secondary_submit("page-save"))
    };
    html! {
        details.fold #correct open[refused.is_some() || context.query.has("edit")] {
            summary { (say("documents-correct")) }
            (context.part_form(bill.path() + "/correct", fields))
        }
    }
}

/// Reads the values that differ from the document's. Returns `None` if an amount can't be read.
pub fn read_changes(form: &FormData, document: &DocumentJson) -> Option<BTreeMap<String, String>> {
    let mut changes = BTreeMap::new();
    for (name, _) in DOCUMENT_FIELDS {
        if form.values(name).is_empty() {
            continue;
        }

        let (name, value) = as_taken(name, form.value(name), lang())?;
        if value != document.field_value(&name).unwrap_or_default() {
            changes.insert(name, value);
        }
    }
    Some(changes)
}
