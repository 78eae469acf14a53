//! The sheet that corrects a contract.
//!
//! It shows only what the person has set. An empty field leaves the value to the evidence, so that
//! saving a name does not freeze the price.

use allod_api::{ContractJson, ContractPeriod, CorrectContract, ListContracts, PriceSource, Text};
use allod_household_wording::insights::figures::price;
use allod_messages::figures::parse_number;
use allod_page::{
    computer::{
        amounts::money,
        filled_form::{FilledForm, Input, Mistake, typed_price},
    },
    framework::{FormData, PageContext, PageResult, bdi, call_with_index, parts::*, redirect},
};
use itertools::chain;
use jiff::civil::Date;
use maud::{Html, html};

use super::contracts::{EDIT_PATH, HERE};

/// The rhythms that a contract can have, each with the message and the count of its text.
const RHYTHMS: [(&str, &str, u64); 8] = [
    ("1 weeks", "contracts-weeks", 1),
    ("2 weeks", "contracts-weeks", 2),
    ("4 weeks", "contracts-weeks", 4),
    ("1 months", "contracts-months", 1),
    ("2 months", "contracts-months", 2),
    ("3 months", "contracts-months", 3),
    ("6 months", "contracts-months", 6),
    ("12 months", "contracts-months", 12),
];
/// The units of a notice period, the usual one first.
const UNITS: [(&str, &str); 3] = [
    ("months", "contracts-unit-months"),
    ("weeks", "contracts-unit-weeks"),
    ("days", "contracts-unit-days"),
];

pub(super) async fn show(context: PageContext, query: FormData) -> PageResult {
    render(context, &query, None).await
}

pub(super) async fn save(context: PageContext, sent: FormData) -> PageResult {
    let mistake = match read_request(&sent) {
        Ok(request) => match context.try_call(request).await {
            Ok(_) => return Ok(context.redirect_with_success(sent.return_path(), "page-saved")),
            Err(error) => Mistake::refused(&context, &error)?,
        },
        Err(mistake) => mistake,
    };
    render(context, &sent, Some(mistake)).await
}

fn read_request(sent: &FormData) -> Result<CorrectContract, Mistake> {
    let amount = match sent.non_empty("amount") {
        Some(text) => typed_price(text, 2)
            .filter(|amount| !parse_number(amount).is_zero())
            .ok_or_else(|| Mistake::at("amount", "contracts-wrong-amount"))?,
        None => String::new(),
    };
    let notice = match sent.non_empty("notice") {
        Some(count) => ContractPeriod::parse(&format!("{count} {}", sent.value("unit")))
            .ok_or_else(|| Mistake::at("notice", "contracts-wrong-notice"))?
            .to_string(),
        None => String::new(),
    };
    let renews = sent.value("renews");
    if !renews.is_empty() && renews.parse::<Date>().is_err() {
        return Err(Mistake::at("renews", "contracts-wrong-renews"));
    }

    Ok(CorrectContract::new(sent.value("contract"))
        .name(sent.value("name"))
        .amount(amount)
        .every(sent.value("every"))
        .renews(renews)
        .notice(notice))
}

/// The form's values for what the person has set so far.
fn read_corrections(contract: &ContractJson) -> FormData {
    let mut values = FormData::from_pairs(&[("name", contract.name.as_text())]);
    if contract.is_corrected("amount") {
        values.push("amount", format!("{:.2}", parse_number(&contract.value)));
    }
    if contract.is_corrected("every") {
        let every = match contract.months {
            0 => ContractPeriod::Weeks(contract.weeks.into()),
            months => ContractPeriod::Months(months.into()),
        };
        values.push("every", every.to_string());
    }
    if contract.is_corrected("renews") {
        values.push("renews", contract.renews.as_text());
    }
    if let Some(notice) = ContractPeriod::parse(contract.notice.as_text()) {
        let (count, unit) = notice.parts();
        values.push("notice", count.to_string());
        values.push("unit", unit);
    }
    values
}

/// The label of the price, with what applies while the field is empty.
fn render_price_label(contract: &ContractJson) -> Html {
    let found = match (&contract.overruled, contract.source) {
        (Some(overruled), _) => overruled,
        (None, PriceSource::Unknown | PriceSource::Correction) => return say("contracts-price"),
        (None, _) => &contract.value,
    };
    let found = money(found, &contract.unit);
    with_hint("contracts-price", msg!("contracts-edit-found", found))
}

/// Shows the form. After a mistake it has what was `sent`.
async fn render(mut context: PageContext, sent: &FormData, mistake: Option<Mistake>) -> PageResult {
    let contracts = call_with_index(&context, ListContracts::new()).await?.items;
    let Some(contract) = contracts
        .iter()
        .find(|contract| contract.record == sent.value("contract"))
    else {
        return Ok(redirect(HERE));
    };

    let stored = read_corrections(contract);
    let values = if mistake.is_some() { sent } else { &stored };
    let form = FilledForm::new(&mut context, values, mistake);
    let rhythms = chain(
        [("", say_text("contracts-edit-automatic"))],
        RHYTHMS.map(|(value, id, count)| (value, say_text(msg!(id, count)))),
    );
    let units = UNITS.map(|(value, id)| (value, say_text(id)));
    let renews_label = with_hint("contracts-edit-renews", "contracts-edit-renews-hint");
    let has_renewal =
        contract.can_cancel() || contract.renews.is_some() || contract.notice.is_some();

    let fields = html! {
        (hidden_field("contract", &contract.record))
        (hidden_field("then", sent.return_path()))
        div.fields {
            (form.text("name", with_hint("label-name", "contracts-name-hint")))
            div.pair {
                (form.number("amount", render_price_label(contract)))
                (form.select("every", "contracts-edit-every", rhythms))
            }
            @if has_renewal {
                (form.field(Input::Date, "renews", renews_label))
                div.pair {
                    (form.number("notice", "contracts-notice"))
                    (form.select("unit", "contracts-edit-unit", units))
                }
            }
        }
        (decision(
            "contracts-edit-line",
            secondary_button_to(sent.return_path(), "page-not-now"),
            main_button("page-save"),
        ))
    };
    context.sheet("contracts-edit").show(html! {
        (heading("contracts-edit", html! { (bdi(&contract.group)) " · " (price(&locale(), contract)) }))
        (context.form(EDIT_PATH, fields))
    })
}
