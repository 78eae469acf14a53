//! Those to whom a company hands lent values, such as its carrier.

use allod_protocol::{
    model::{
        path::Selector,
        postal::{self, Line},
        purpose::Purpose,
    },
    step::command::Recipient,
};

use crate::{Items, OrText, ReadLentJson, Time, to_texts};

operations! {
    /// On a company's node: those to whom it hands lent values.
    GET "/v1/recipients" ListRecipients -> Items<OwnRecipientJson>;

    /// Adds a recipient for one purpose, or replaces the one of that name. Only later asks name it.
    POST "/v1/recipients" AddRecipient(
        /// 64 bytes at most.
        name: String,
        /// Its website's host, such as `dpd.example`. It is never contacted.
        site: String,
        #[schema(value_type = String)]
        purpose: OrText<Purpose>,
        /// The selectors that it gets, 32 at most.
        gets: Vec<String>,
    ) -> Items<OwnRecipientJson>;

    /// Removes a recipient from all purposes. Running loans go on naming it.
    DELETE "/v1/recipients/{name}" RemoveRecipient[name] -> Items<OwnRecipientJson>;

    /// On a company's node: what a customer's running loans allow a recipient to get. The customer
    /// is told that it was handed over.
    POST "/v1/peers/{name}/passed" PassOn[name](to: String) {
        /// Only the loans for this purpose.
        purpose: Option<String>,
        /// The id of the loan to read. It is needed if the loans lend the recipient different addresses.
        grant: Option<String>,
        /// A few words for the lender, 128 bytes at most.
        reason: String,
    } -> ReadLentJson, is_for_computers = true;
}

json_structs! {
    /// One of a company's recipients.
    pub struct OwnRecipientJson from listed: (&'static str, Recipient) {
        name: String = listed.1.name,
        site: String = listed.1.site,
        purpose: String = listed.0.to_owned(),
        gets: Vec<String> = to_texts(listed.1.selectors),
    }

    /// Somebody else who gets a part of a loan. Name and site are the holder's word.
    #[derive(Clone)]
    pub struct RecipientJson from recipient: Recipient {
        /// It is the site if the holder chose a name without any letter, which could be invisible.
        name: String = if recipient.name.contains(char::is_alphanumeric) {
            recipient.name.clone()
        } else {
            recipient.site.clone()
        },
        site: String,
        selectors: Vec<String>,
        /// What the holder says it has handed over.
        passed?: Vec<String>,
        /// When it last did.
        passed_at?: Option<Time>,
    }
}

impl RecipientJson {
    /// In the loan of an order: whether it stands for the shop's own invoices.
    #[must_use]
    pub fn is_invoice(&self) -> bool {
        self.name == Recipient::INVOICE
    }

    /// Lists each recipient once, with all that these grants allow it and have passed to it.
    pub fn merge_all<'r>(recipients: impl IntoIterator<Item = &'r Self>) -> Vec<Self> {
        let mut merged = Vec::<Self>::new();
        for recipient in recipients {
            let is_same =
                |known: &&mut Self| known.name == recipient.name && known.site == recipient.site;
            match merged.iter_mut().find(is_same) {
                Some(known) => {
                    append_missing(&mut known.selectors, &recipient.selectors);
                    append_missing(&mut known.passed, &recipient.passed);
                    known.passed_at = known.passed_at.max(recipient.passed_at);
                }
                None => merged.push(recipient.clone()),
            }
        }
        merged
    }

    /// The recipient as far as it gets the wanted selectors, if it gets any.
    pub fn restricted_to(mut self, is_wanted: impl Fn(&str) -> bool) -> Option<Self> {
        self.selectors.retain(|selector| is_wanted(selector));
        self.passed.retain(|selector| is_wanted(selector));
        (!self.selectors.is_empty()).then_some(self)
    }

    /// What it may get, and is not known to have been handed.
    #[must_use]
    pub fn unreported(&self) -> Vec<String> {
        self.selectors
            .iter()
            .filter(|selector| !self.passed.contains(selector) && !self.has_address_of(selector))
            .cloned()
            .collect()
    }

    /// Whether it was handed the address that this is a line of. A handover names no empty line, so
    /// the street or the PO box stands for them all.
    fn has_address_of(&self, line: &str) -> bool {
        let Ok(line) = line.parse::<Selector>() else {
            return false;
        };
        self.passed
            .iter()
            .filter_map(|passed| passed.parse::<Selector>().ok())
            .filter(|passed| matches!(Line::of(passed), Some(Line::Street | Line::PostBox)))
            .any(|passed| postal::are_of_one_address(&line, &passed))
    }
}

/// Appends those of `more` that `selectors` does not have yet.
fn append_missing(selectors: &mut Vec<String>, more: &[String]) {
    let mut missing = more.to_vec();
    missing.retain(|selector| !selectors.contains(selector));
    selectors.append(&mut missing);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_empty_lines_of_an_address_that_was_handed_over_are_not_unreported() {
        let own = |names: &str| -> Vec<String> {
            let path = |name: &str| format!("contact/me/{name}");
            names.split(' ').map(path).collect()
        };
        let carrier = Recipient::new("DPD".into(), "a.example".into(), Vec::new());
        let mut carrier = RecipientJson::from(carrier);
        carrier.selectors = own("phone street city region");

        carrier.passed = own("street city");
        assert_eq!(carrier.unreported(), own("phone"));
        carrier.passed = own("city");
        assert_eq!(carrier.unreported(), own("phone street region"));
    }

    #[test]
    fn a_recipient_with_an_invisible_name_is_shown_by_its_site() {
        let shown = |name: &str| {
            RecipientJson::from(Recipient::new(name.into(), "a.example".into(), Vec::new())).name
        };
        assert_eq!(
            [shown("DPD"), shown("\u{200b}\u{202e}")],
            ["DPD", "a.example"]
        );
    }
}
