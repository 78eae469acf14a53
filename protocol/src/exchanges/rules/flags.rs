//! What a person should notice about an ask before answering: it wants more than its purpose needs, or more than before.

use super::{Ruled, parts};
use crate::{
    model::{path::Selector, schema::Schema},
    peer::{case::Case, relationship::Relationship},
    sharing::{ask::Ask, grant::Grant},
    step::{
        command::{AskState, NodeKind},
        store::StoreFault,
        task::Task,
        tx::{StepError, Tx},
    },
};

/// The sorts of things that a purpose usually needs. A purpose that is not listed can need anything but other people's details.
const NEEDS: &[(&str, &str)] = &[
    ("DeliveryOfGoods", "name address reach order preference"),
    ("PaymentManagement", "name address reach order bank customer consumption"),
    ("CustomerCare", "name address reach order customer preference consumption"),
    ("CustomerOrderManagement", "name address reach order bank customer preference"),
    ("CustomerClaimsManagement", "name address reach order bank customer document consumption"),
    ("IdentityVerification", "name address reach age identity document"),
    ("AgeVerification", "age"),
    ("ServicePersonalisation", "name address reach age order preference consumption"),
    ("PersonalisedBenefits", "name address reach age order customer preference consumption"),
    ("ProvideProductRecommendations", "reach order preference consumption"),
    ("ServiceUsageAnalytics", "order consumption"),
    ("DirectMarketing", "name address reach preference"),
    ("TargetedAdvertising", "preference"),
    ("VendorSelectionAssessment", "name address reach preference consumption"),
];

/// What sort of thing a selector names: one of a few words, or else its kind.
#[must_use]
pub fn sort_of(selector: &Selector) -> &str {
    match parts(selector) {
        ("contact", id, _) if id != "me" => "others",
        (_, _, "iban" | "bic") | ("account", _, "number" | "holder" | "provider" | "currency") => "bank",
        (_, _, "customer_number") => "customer",
        (_, _, "birthday" | "birth_date" | "over_18") => "age",
        ("contact", _, "email" | "phone" | "language") => "reach",
        (
            "contact",
            _,
            "street" | "address" | "address_extra" | "post_office_box" | "postcode" | "city" | "region" | "country",
        ) => "address",
        ("contact", _, field) if field.contains("name") || field == "organisation" => "name",
        (kind, ..) => kind,
    }
}

fn is_beyond(purpose: &str, selector: &Selector) -> bool {
    let sort = sort_of(selector);
    // Nothing can be said about a kind that the person made up, unless it is delicate.
    let is_known = Schema::of(selector.kind()).is_some() || selector.is_delicate();
    match NEEDS.iter().find(|(listed, _)| *listed == purpose) {
        Some((_, needs)) => is_known && !needs.split(' ').any(|needed| needed == sort),
        None => sort == "others",
    }
}

/// What an ask wants for the first time, unless it is the peer's first. Asks that the person never saw do not count, or a company could
/// ask and withdraw to make a thing look familiar.
pub(super) fn new_in(tx: &Tx<'_>, ask: &Ask) -> Result<Vec<Selector>, StoreFault> {
    let (mut before, mut waiting) = (Vec::new(), Vec::new());
    for other in Ask::with(tx, ask.relationship)?.into_iter().filter(|other| !other.is_ours()) {
        match other.state {
            AskState::Open => waiting.push(other),
            AskState::Withdrawn => {}
            _ if Ruled::answered(tx, ask.relationship, Some(other.id))? => {}
            _ => before.extend(other.selectors().cloned()),
        }
    }
    let given = Grant::with(tx, ask.relationship)?.into_iter().filter(Grant::is_ours);
    before.extend(given.flat_map(|grant| grant.selectors).map(|lent| lent.selector));
    if before.is_empty() {
        before.extend(waiting.iter().min_by_key(|first| first.at).unwrap_or(ask).selectors().cloned());
    }
    Ok(ask.selectors().filter(|selector| !before.contains(selector)).cloned().collect())
}

/// What stands out in an open ask to us.
#[derive(Debug, Default)]
pub struct Flags {
    pub beyond_purpose: Vec<Selector>,
    pub beyond_before: Vec<Selector>,
}

/// The flags of the ask whose id begins like this.
#[derive(Debug)]
pub struct FlagsOf(pub String);

impl Task for FlagsOf {
    type Output = Flags;

    fn run(self, tx: &mut Tx<'_>) -> Result<Flags, StepError> {
        let ask = Ask::named(tx, &self.0)?;
        // An assistant asks for something else with each task.
        let is_agent = Relationship::load(tx, ask.relationship)?.their_profile.kind == NodeKind::Agent;
        if ask.is_ours() || ask.is_over() || is_agent {
            return Ok(Flags::default());
        }
        let beyond = ask.selectors().filter(|selector| is_beyond(ask.purpose.as_str(), selector));
        Ok(Flags { beyond_purpose: beyond.cloned().collect(), beyond_before: new_in(tx, &ask)? })
    }
}
