//! The form for the yearly kWh, which stand in for meter readings.

use allod_api::{ComparisonJson, READING_DAYS_ENOUGH, YEARLY_KWH_RANGE};
use allod_messages::insights::figures::format_quantity;
use maud::{Markup, html};

use super::parts::path;
use crate::framework::{Field, PageContext, parts::*};

/// Renders the form while a price per kWh lacks readings. `wrong` is what was typed and could not
/// be read.
pub fn form(context: &PageContext, comparison: &ComparisonJson, wrong: Option<&str>) -> Markup {
    let ComparisonJson {
        items,
        wish,
        usage,
        typed_kwh,
        ..
    } = comparison;
    let has_readings = usage
        .as_ref()
        .is_some_and(|usage| usage.days >= u64::from(READING_DAYS_ENOUGH));
    if has_readings || !wish.is_open() || items.iter().all(|offer| offer.tariff.kwh.is_none()) {
        return Markup::default();
    }

    let known = typed_kwh.map(|kwh| kwh.to_string()).unwrap_or_default();
    let field = Field::text(
        "kwh",
        label_with_hint("wishes-page-yearly", "hint"),
        wrong.unwrap_or(&known),
    );
    html! {
        details open[typed_kwh.is_none() || wrong.is_some()] {
            summary {
                @match typed_kwh.map(|kwh| format_quantity(&locale(), kwh.into(), "kWh")) {
                    Some(kwh) => span { (msg!("wishes-page-yearly-known", kwh)) },
                    None => (say("wishes-page-yearly-needed")),
                }
            }
            (context.unfolded_form(path(&wish.intent).literal_segment("usage"), html! {
                (field.render_invalid_if(wrong.is_some()))
                (submit_or("page-save", "/import", "wishes-page-yearly-import"))
            }))
        }
    }
}

/// Reads a whole number as a bill prints it, with or without its unit.
pub fn read(text: &str) -> Option<u32> {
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
            ["3500", "3,500", "3.500", "3\u{202f}500 kWh"].map(read),
            [Some(3_500); 4]
        );
        assert_eq!(
            ["", "0", "-3500", "3500,5", "0.201", "3500,500", "lots"].map(read),
            [None; 7]
        );
    }
}
