//! What the forms for buying and selling share: a mistake in a form, a list to choose from, and
//! prices.

use allod_client::ClientError;
use allod_messages::typed;
use allod_protocol::model::value::{Decimal, Type};
use maud::{Markup, html};

use crate::framework::{FormData, PageContext, PageError, bdi, parts::*};

/// What is wrong with a form.
pub struct Mistake {
    /// The name of the control, or nothing if it is about the whole form.
    pub control: String,
    pub said: Markup,
}

impl Mistake {
    pub fn at(control: &str, said: impl Phrase) -> Self {
        Self {
            control: control.to_owned(),
            said: said.markup(),
        }
    }

    /// Why the node refused the form. Any other error gets a screen of its own.
    pub fn refused(context: &PageContext, error: &ClientError) -> Result<Self, PageError> {
        Ok(Self::at("", bdi(&context.refusal_text(error)?)))
    }
}

/// Renders a list of values with their labels. The value that was `typed` is selected, even if it
/// is empty.
pub fn select(
    typed: &FormData,
    name: &str,
    label: Markup,
    options: &[(&str, String)],
    is_wrong: bool,
) -> Markup {
    html! {
        div.field {
            label for=(name) { (label) }
            select id=(name) name=(name) autofocus[is_wrong] aria-invalid=[is_wrong.then_some("true")]
                aria-describedby=[is_wrong.then_some("said")]
            {
                @for (value, text) in options {
                    option value=(value) selected[*value == typed.value(name)] { (text) }
                }
            }
        }
    }
}

/// Reads a price that was typed with a comma or a point. `1,200` is never read with three decimals
/// where two are the most, and `0,201` never as thousands.
pub fn typed_price(text: &str, decimals_max: usize) -> Option<String> {
    let text = text.trim_matches(|sign: char| sign.is_whitespace() || "€£$".contains(sign));
    let fits = |digits: &String| {
        Decimal::parse(digits).is_some_and(allod_protocol::wire::offer::is_valid_amount)
            && digits
                .split_once('.')
                .is_none_or(|(_, decimals)| decimals.len() <= decimals_max)
    };
    let grouped = || typed::normalise(Type::Decimal, text, lang());
    Some(text.replace(',', "."))
        .filter(fits)
        .or_else(|| grouped().filter(fits))
}

#[cfg(test)]
mod tests {
    use allod_messages::{Lang, locale::Locale};

    use super::*;

    #[test]
    fn a_price_is_typed_with_a_comma_or_a_point_and_never_read_a_thousand_times_off() {
        for (lang, text, decimals, expected) in [
            (Lang::English, "12,50", 2, Some("12.50")),
            (Lang::English, "€1,200", 2, Some("1200")),
            (Lang::English, "0,201", 6, Some("0.201")),
            (Lang::English, "0,201", 2, None),
            (Lang::French, "1 200,5 €", 2, Some("1200.5")),
            (Lang::French, "0.2016", 6, Some("0.2016")),
            (Lang::French, "1.200", 2, None),
            (Lang::French, "-3", 2, None),
        ] {
            let price = Locale::new(lang).sync_scope(|| typed_price(text, decimals));
            assert_eq!(price.as_deref(), expected, "{text}");
        }
    }
}
