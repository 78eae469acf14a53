//! Values from confirmed bills, which spare the person from typing them again.

use crate::Day;

operations! {
    /// What the confirmed bills of a company say that a letter to it needs. Nothing is stored, and
    /// no letter goes to a suggested recipient until the person confirms it.
    GET "/v1/companies/{who}/suggestions" ShowSuggestions[who] -> SuggestionsJson;
}

json_structs! {
    /// A value, and the bill that it is from.
    #[derive(Clone, PartialEq, Eq)]
    pub struct SuggestionJson {
        /// Its document is no bill, but a schedule or a notice.
        not_a_bill?: bool,
        value: String,
        /// The id of the document.
        document: String,
        /// The name of the bill's company.
        company: String,
        /// The bill's date, or else the day on which it came.
        date?: Option<Day>,
    }

    /// What a letter to a company needs, each from the newest confirmed bill that has it.
    #[derive(Clone, Default, PartialEq, Eq)]
    pub struct SuggestionsJson {
        /// The person's customer number.
        number?: Option<SuggestionJson>,
        /// An email address of the company that takes replies.
        email?: Option<SuggestionJson>,
        /// Its postal address, which may have several lines.
        address?: Option<SuggestionJson>,
    }
}

impl SuggestionsJson {
    /// Where a letter would go: the email address, or else the postal address.
    #[must_use]
    pub fn recipient(&self) -> Option<&SuggestionJson> {
        self.email.as_ref().or(self.address.as_ref())
    }
}
