//! Shows values that come from confirmed bills, each with a link to its bill.

use allod_api::{ShowSuggestions, SuggestionJson, SuggestionsJson, Who};
use allod_page::{
    computer::links::source_link,
    framework::{FormData, PageContext, PageError, parts::*},
};
use maud::Html;

/// Loads what a letter to this company needs. One that is not in the register has no bills.
pub async fn load(context: &PageContext, company: &Who) -> Result<SuggestionsJson, PageError> {
    if company.id.is_empty() {
        return Ok(SuggestionsJson::default());
    }
    context.call(ShowSuggestions::new(&company.id)).await
}

/// What a field begins with, and where that is from.
pub struct Prefilled<'v> {
    pub value: &'v str,
    suggestion: Option<&'v SuggestionJson>,
}

impl<'v> Prefilled<'v> {
    /// Takes what the form sent under `name`, or else what the person noted earlier, or else the
    /// suggestion. A field that was emptied stays empty.
    pub fn new(
        sent: &'v FormData,
        name: &str,
        noted: &'v str,
        suggestion: Option<&'v SuggestionJson>,
    ) -> Self {
        let value = match suggestion {
            _ if !sent.values(name).is_empty() => sent.value(name),
            Some(suggestion) if noted.is_empty() => &suggestion.value,
            _ => noted,
        };
        let is_suggested = |suggestion: &&SuggestionJson| {
            noted != value && suggestion.value.lines().eq(value.lines())
        };
        Self {
            value,
            suggestion: suggestion.filter(is_suggested),
        }
    }

    /// Whether the value is from a bill, and the person has not confirmed it.
    pub const fn is_suggested(&self) -> bool {
        self.suggestion.is_some()
    }

    /// The field's label, with the link to the bill if the value is from one.
    pub fn label(&self, text: impl Phrase) -> Html {
        match self.suggestion {
            Some(suggestion) => with_hint(text, source_link(suggestion)),
            None => text.markup(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_suggestion_fills_only_a_field_that_the_person_has_left_alone() {
        let suggestion = SuggestionJson {
            value: "4471".to_owned(),
            not_a_bill: false,
            document: "ab12".to_owned(),
            company: "MAIF".to_owned(),
            date: None,
        };
        for (sent, noted, value, is_suggested) in [
            (None, "", "4471", true),
            (Some("4471"), "", "4471", true),
            (None, "9000", "9000", false),
            (Some("12"), "", "12", false),
            (Some(""), "", "", false),
        ] {
            let pairs = Vec::from_iter(sent.map(|sent| ("number", sent)));
            let form = FormData::from_pairs(&pairs);
            let field = Prefilled::new(&form, "number", noted, Some(&suggestion));
            assert_eq!((field.value, field.is_suggested()), (value, is_suggested));
        }
    }
}
