//! The part of a sheet that names the older loans which outlast a new one, each with a checkbox
//! that ends it.
//!
//! Which loans those are depends on the end and the address that she chooses on the sheet. If her
//! choice adds one, the sheet comes back with it before anything is lent.

use allod_api::{GrantJson, ListOlderLoans};
use allod_messages::fields::{purpose, sources_of};
use maud::{Html, html};

use crate::framework::{Choice, FormData, PageContext, PageError, list_own_details, parts::*};

/// The name of the checkboxes. Each value is the id of a loan.
const TICKED: &str = "end";
/// The name of the hidden fields with the ids of the loans that the sheet has named.
const NAMED: &str = "older";

/// The older loans that outlast a new one.
#[derive(Default)]
pub struct OlderLoans(pub Vec<GrantJson>);

impl OlderLoans {
    pub async fn load(context: &PageContext, request: ListOlderLoans) -> Result<Self, PageError> {
        Ok(Self(context.call(request).await?.items))
    }

    /// The ids of the loans that she has chosen to end.
    pub fn ticked(sent: &FormData) -> Vec<&str> {
        sent.values(TICKED)
    }

    /// The message with which the sheet must be shown again, if it has not named all these loans.
    pub fn find_unseen(&self, sent: &FormData) -> Option<Html> {
        let named = sent.values(NAMED);
        let is_named = |loan: &GrantJson| named.contains(&loan.grant.as_str());
        (!self.0.iter().all(is_named)).then(|| say("older-loan-check"))
    }

    /// Renders each loan. None is ticked, unless she did that on a sheet which is shown again.
    pub fn render(&self, sent: Option<&FormData>) -> Html {
        let ticked = sent.map_or_else(Vec::new, Self::ticked);
        html! {
            @for loan in &self.0 { (hidden_field(NAMED, &loan.grant)) }
            @if !self.0.is_empty() {
                fieldset.card #older {
                    legend.unseen { (say("older-loan-title")) }
                    @for (index, loan) in self.0.iter().enumerate() {
                        (Choice::checkbox(TICKED, &format!("end{index}"), &loan.grant)
                            .checked(ticked.contains(&loan.grant.as_str()))
                            .label(with_hint("older-loan-end", describe(loan))))
                    }
                }
            }
        }
    }
}

/// Says what a loan goes on lending, what for, until when, and who else gets it.
fn describe(loan: &GrantJson) -> Html {
    let goes_on = msg!(
        "older-loan-goes-on",
        things = list_own_details(&sources_of(&loan.selectors, loan.address.as_deref())),
        purpose = purpose(&locale(), &loan.purpose),
        until = say_until(&loan.until)
    );
    let names = join_all_names(loan.recipients.iter().map(|recipient| &recipient.name));
    html! {
        (goes_on)
        @if !loan.recipients.is_empty() { " " (msg!("older-loan-passed", names)) }
    }
}
