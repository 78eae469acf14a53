//! What prices per kWh are based on: meter readings or a yearly usage that was typed or billed, and
//! the meter's off-peak hours.

use allod_api::{
    ComparisonJson, READING_DAYS_ENOUGH, SetFields, SetItemJson, TariffRateJson, Text,
    YEARLY_KWH_RANGE,
};
use allod_finance::offer::HourRange;
use allod_messages::{
    HtmlExt,
    figures::{format_month, format_quantity, parse_day},
};
use allod_page::{
    computer::links::source_link,
    framework::{Field, FormData, PageContext, PageError, PageResult, parts::*},
};
use itertools::Itertools;
use maud::{Html, html};

use super::parts::{action_path, quote_request_path};

const OFF_PEAK_HOURS: &str = "preference/energy/off_peak";

/// The forms for the yearly usage and the off-peak hours.
#[derive(Default)]
pub struct UsageForms {
    /// Cards that ask for what a price still needs.
    pub questions: Html,
    /// Folds that change what is known.
    pub corrections: Html,
}

/// Renders the forms that these offers need. `wrong_kwh` was typed and could not be read.
pub async fn load_forms(
    context: &PageContext,
    comparison: &ComparisonJson,
    wrong_kwh: Option<&str>,
) -> Result<UsageForms, PageError> {
    let mut forms = UsageForms::default();
    if needs_yearly_kwh(comparison) {
        forms.add_yearly_kwh(context, comparison, wrong_kwh);
    }

    let mut rates = comparison
        .items
        .iter()
        .flat_map(|offer| &offer.tariff.rates);
    let uses_meter = rates.any(TariffRateJson::is_by_meter);
    if uses_meter {
        let fields = context.load_fields_or_empty(OFF_PEAK_HOURS).await?;
        let hours = fields.first().map_or("", |field| field.value.as_text());
        forms.add_off_peak_hours(context, comparison, hours);
    }
    Ok(forms)
}

/// Whether a price per kWh lacks readings.
fn needs_yearly_kwh(
    ComparisonJson {
        items,
        quote_request,
        usage,
        ..
    }: &ComparisonJson,
) -> bool {
    let has_readings = usage
        .as_ref()
        .is_some_and(|usage| usage.days >= u64::from(READING_DAYS_ENOUGH));
    !has_readings && quote_request.is_open() && items.iter().any(|offer| offer.tariff.kwh.is_some())
}

impl UsageForms {
    fn add_yearly_kwh(
        &mut self,
        context: &PageContext,
        comparison: &ComparisonJson,
        wrong: Option<&str>,
    ) {
        let billed = comparison.billed_kwh.as_ref();
        let kwh = comparison.typed_kwh.or_else(|| billed?.value.parse().ok());
        let known = kwh.map(|kwh| kwh.to_string()).unwrap_or_default();
        let field = Field::text("kwh", "quote-requests-page-yearly", wrong.unwrap_or(&known));
        let form = context.part_form(
            action_path(&comparison.quote_request, "usage"),
            html! {
                div.inline {
                    (field.render_invalid_if(wrong.is_some()))
                    (secondary_button("page-save"))
                    (link_to("/import", "quote-requests-page-yearly-import"))
                }
            },
        );

        match kwh {
            Some(kwh) if wrong.is_none() => {
                let kwh = format_quantity(&locale(), kwh.into(), "kWh");
                self.add_correction(msg!("quote-requests-page-yearly-known", kwh), form);
            }
            _ => self.add_question("quote-requests-page-yearly-needed", form),
        }
    }

    fn add_off_peak_hours(
        &mut self,
        context: &PageContext,
        comparison: &ComparisonJson,
        hours: &str,
    ) {
        let label = with_hint(
            "quote-requests-page-hours",
            "quote-requests-page-hours-example",
        );
        let form = context.part_form(
            action_path(&comparison.quote_request, "hours"),
            html! {
                div.inline { (Field::text("hours", label, hours)) (secondary_button("page-save")) }
            },
        );

        let mut reasons = comparison
            .items
            .iter()
            .map(|offer| offer.unpriced_because.as_deref());
        if hours.is_empty() || reasons.contains(&Some("no_off_peak")) {
            self.add_question("quote-requests-page-meter-needed", form);
        } else {
            self.add_correction(msg!("quote-requests-page-meter-known", hours), form);
        }
    }

    fn add_correction(&mut self, summary: impl Phrase, form: Html) {
        let summary = html! { span { (summary.markup()) } };
        self.corrections.push(fold(summary, form));
    }

    fn add_question(&mut self, title: &'static str, form: Html) {
        let card = Card::new(title)
            .hint("quote-requests-page-on-your-bill")
            .part(form);
        self.questions.push(card);
    }
}

/// The readings or the bill that the prices are based on, if there are any.
pub fn readings_fact(comparison: &ComparisonJson) -> Html {
    if let Some(billed) = &comparison.billed_kwh {
        return fact("quote-requests-page-yearly-source", source_link(billed));
    }
    let Some(usage) = &comparison.usage else {
        return Html::default();
    };

    let month = |written: &str| format_month(&locale(), parse_day(&format!("{written}-01")));
    let kwh = format_quantity(&locale(), usage.kwh.0, "kWh");
    let used = msg!("quote-requests-page-usage", kwh, days = usage.days);
    let period = html! { (month(&usage.from)) " – " (month(&usage.to)) };
    fact("quote-requests-page-readings", with_hint(used, period))
}

pub async fn save_off_peak_hours(context: PageContext, id: String, sent: FormData) -> PageResult {
    let Some(ranges) = HourRange::parse_all(sent.value("hours")) else {
        return Ok(context.redirect_with_message(
            quote_request_path(&id),
            failure_text("quote-requests-page-hours-wrong"),
        ));
    };

    let item = SetItemJson::new(OFF_PEAK_HOURS, ranges.iter().join(", "));
    context.call(SetFields::new(vec![item])).await?;
    Ok(context.redirect_with_success(quote_request_path(&id), "page-saved"))
}

/// Reads a whole number as a bill prints it, with or without its unit.
pub fn parse_kwh(text: &str) -> Option<u32> {
    let text = text.to_lowercase();
    let digits = text.trim().trim_end_matches("kwh").trim_end();
    let groups =
        Vec::from_iter(digits.split(|sign: char| sign.is_whitespace() || ",.".contains(sign)));
    let is_by_threes = groups[1..].iter().all(|group| group.len() == 3) && !digits.starts_with('0');
    groups
        .concat()
        .parse()
        .ok()
        .filter(|kwh| is_by_threes && YEARLY_KWH_RANGE.contains(kwh))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn thousands_may_be_set_apart_and_decimals_are_not_taken_for_them() {
        assert_eq!(
            ["3500", "3,500", "3.500", "3\u{202f}500 kWh"].map(parse_kwh),
            [Some(3_500); 4]
        );
        assert_eq!(
            ["", "0", "-3500", "3500,5", "0.201", "3500,500", "lots"].map(parse_kwh),
            [None; 7]
        );
    }
}
