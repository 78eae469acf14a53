//! The forms that confirm or correct what was read from a document.

use std::collections::BTreeMap;

use allod_api::{DOCUMENT_CATEGORIES, DOCUMENT_FIELDS, DocumentJson, OpenValue};
use allod_household_wording::bills::as_taken;
use allod_page::framework::{Field, FormData, PageContext, Select, parts::*, warning_span};
use maud::{Html, ToHtml, html};

use super::bill::{Bill, document_path};

/// A correction that was not taken.
pub struct Refused<'f> {
    pub form: &'f FormData,
    pub reason: String,
}

/// Renders the question about what nothing confirms. Each value stands in a field, so one tap says
/// that all is right.
pub fn render_question(context: &PageContext, bill: &Bill<'_>) -> Html {
    let Some(reading) = &bill.reading else {
        return Html::default();
    };
    let is_open = |value| reading.open.contains(&value);
    let value_of = |name: &str| bill.field_value(name).unwrap_or_default();
    let amount = reading
        .amount
        .as_ref()
        .map(|amount| locale().amount(amount));
    let path = document_path(&reading.document);

    let fields = html! {
        div.fields {
            @if is_open(OpenValue::Amount) {
                (Field::text(&reading.field, "documents-label-amount", &amount.unwrap_or_default()).id("read-amount"))
            }
            @if is_open(OpenValue::Currency) {
                (Field::text("currency", "label-currency", value_of("currency")).id("read-currency"))
            }
            @if is_open(OpenValue::DayOrder) {
                (Field::date("date", "documents-label-date", value_of("date")).id("read-date"))
                (Field::date("due", "documents-label-due", value_of("due")).id("read-due"))
            }
            @if is_open(OpenValue::DirectDebit) { (render_way_to_pay(value_of("direct_debit")).id("read-debit")) }
        }
        div.actions {
            (main_button("documents-correct-do"))
            (value_button("category", "other", "documents-reading-no-bill"))
        }
    };

    let mut card = Card::new("documents-ask-reading").id("reading");
    if reading.document != bill.document {
        card = card.link(path.clone(), "documents-label-what");
    }
    if let Some(line) = &reading.line {
        card = card.part(facts(fact("documents-reading-line", quoted(line))));
    }
    card.part(context.part_form(path.segment("correct"), fields))
        .footer(footnote("documents-reading-holds"))
        .to_html()
}

/// The choice whether a bill is paid automatically. `selected` is `true` or `false`.
pub fn render_way_to_pay(selected: &str) -> Select<'static> {
    Select::new("direct_debit", "documents-label-direct_debit")
        .option(false, "label-no")
        .option(true, "documents-direct_debit-true")
        .selected(selected)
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
    let direct_debit = render_way_to_pay(&value_of("direct_debit"));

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
