//! What the forms for buying and selling share: a mistake in a form, and a list to choose from.

use allod_client::ClientError;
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
        Self { control: control.to_owned(), said: said.markup() }
    }

    /// Why the node refused the form. Any other error gets a screen of its own.
    pub fn refused(context: &PageContext, error: &ClientError) -> Result<Self, PageError> {
        Ok(Self::at("", bdi(&context.refusal(error)?)))
    }
}

/// Renders a list of values with their labels. The value that was `typed` is selected, even if it is empty.
pub fn select(typed: &FormData, name: &str, label: Markup, options: &[(&str, String)], is_wrong: bool) -> Markup {
    html! {
        div.field {
            label for=(name) { (label) }
            select id=(name) name=(name) autofocus[is_wrong] aria-invalid=[is_wrong.then_some("true")]
                aria-describedby=[is_wrong.then_some("said")]
            {
                @for (value, text) in options {
                    option value=(value) selected[*value == typed.one(name)] { (text) }
                }
            }
        }
    }
}
