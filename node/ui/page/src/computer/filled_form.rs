//! What the screens for buying and selling share: forms with their mistakes, prices, and durations.

use allod_client::ClientError;
use allod_messages::typed;
use allod_protocol::{
    model::{
        limits::NAME_MAX_BYTES,
        value::{Decimal, Type},
    },
    wire::offer::is_valid_amount,
};
use allod_text::time_text;
use maud::{Html, html};

use crate::framework::{FormData, PageContext, PageError, bdi, labelled_control, parts::*};

const DAY_SECONDS: u64 = 86_400;
const YEAR_SECONDS: u64 = 365 * DAY_SECONDS;

/// What is wrong with a form.
pub struct Mistake {
    /// The name of the control, or nothing if it is about the whole form.
    control: String,
    text: Html,
}

impl Mistake {
    pub fn at(control: &str, text: impl Phrase) -> Self {
        Self {
            control: control.to_owned(),
            text: text.markup(),
        }
    }

    /// Why the node refused the form. Any other error gets a screen of its own.
    pub fn refused(context: &PageContext, error: &ClientError) -> Result<Self, PageError> {
        Ok(Self::at("", bdi(&context.refusal_text(error)?)))
    }
}

/// What a field takes, which decides its keyboard and its length.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Input {
    Text,
    Name,
    Number,
    Date,
}

/// A form with what was typed into it.
pub struct FilledForm<'f> {
    pub typed: &'f FormData,
    /// The name of the control with a mistake. It is empty if the mistake is about the whole form.
    pub wrong_control: Option<String>,
}

impl<'f> FilledForm<'f> {
    /// Creates the form, and has its screen begin with the mistake.
    pub fn new(context: &mut PageContext, typed: &'f FormData, mistake: Option<Mistake>) -> Self {
        let mut wrong_control = None;
        if let Some(mistake) = mistake {
            context.flash = Some(failure_text(mistake.text));
            wrong_control = Some(mistake.control);
        }
        Self {
            typed,
            wrong_control,
        }
    }

    pub const fn has_mistake(&self) -> bool {
        self.wrong_control.is_some()
    }

    pub fn text(&self, name: &str, label: impl Phrase) -> Html {
        self.field(Input::Text, name, label)
    }

    pub fn number(&self, name: &str, label: impl Phrase) -> Html {
        self.field(Input::Number, name, label)
    }

    pub fn field(&self, input: Input, name: &str, label: impl Phrase) -> Html {
        let is_wrong = self.is_wrong(name);
        let control = html! {
            input type=(if input == Input::Date { "date" } else { "text" }) id=(name) name=(name) autocomplete="off"
                value=(self.typed.value(name)) inputmode=[(input == Input::Number).then_some("decimal")]
                maxlength=[(input == Input::Name).then_some(NAME_MAX_BYTES)] autofocus[is_wrong]
                aria-invalid=[is_wrong.then_some("true")] aria-describedby=[is_wrong.then_some("said")];
        };
        labelled_control(name, &label.markup(), control)
    }

    /// Renders a list of values with their texts. The typed value is selected, even if it is empty.
    pub fn select<'v>(
        &self,
        name: &str,
        label: impl Phrase,
        options: impl IntoIterator<Item = (&'v str, String)>,
    ) -> Html {
        let is_wrong = self.is_wrong(name);
        let control = html! {
            select id=(name) name=(name) autofocus[is_wrong] aria-invalid=[is_wrong.then_some("true")]
                aria-describedby=[is_wrong.then_some("said")]
            {
                @for (value, text) in options {
                    option value=(value) selected[value == self.typed.value(name)] { (text) }
                }
            }
        };
        labelled_control(name, &label.markup(), control)
    }

    fn is_wrong(&self, name: &str) -> bool {
        self.wrong_control.as_deref() == Some(name)
    }
}

/// A [`tag`] with words that the terminal shares, and that therefore begin in lower case.
pub fn capitalised_tag(tone: Tone, text: impl Phrase) -> Html {
    tag(tone, html! { span.sentence { (text.markup()) } })
}

/// A duration of an offer's file, such as `30d`, in words.
pub fn duration_text(written: &str) -> String {
    let Some(duration) = time_text::parse_duration(written) else {
        return written.to_owned();
    };

    let seconds = duration.as_secs();
    if seconds.is_multiple_of(YEAR_SECONDS) {
        say_text(msg!("offers-years", count = seconds / YEAR_SECONDS))
    } else if seconds.is_multiple_of(DAY_SECONDS) {
        say_text(msg!("offers-days", count = seconds / DAY_SECONDS))
    } else {
        time_text::format_duration(duration, lang())
    }
}

/// Reads a price that was typed with a comma or a point. `1,200` is never read with three decimals
/// where two are the most, and `0,201` never as thousands.
pub fn typed_price(text: &str, decimals_max: usize) -> Option<String> {
    let text = text.trim_matches(|sign: char| sign.is_whitespace() || "€£$".contains(sign));
    let fits = |digits: &String| {
        Decimal::parse(digits).is_some_and(is_valid_amount)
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
