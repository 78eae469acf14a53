//! Flags an ask that wants more than its purpose needs, or more than the peer asked for before.

use super::{RuleAnswer, split_selector};
use crate::{
    model::{path::Selector, postal::LINE_NAMES, schema::Schema},
    peer::{case::Case, relationship::Relationship},
    sharing::{ask::Ask, grant::Grant},
    step::{
        command::{AskState, NodeKind},
        store::StoreResult,
        task::Task,
        tx::{StepResult, Tx},
    },
};

/// The categories of data that a purpose usually needs. An unlisted purpose can need anything but
/// other people's details.
const NEEDS: &[(&str, &str)] = &[
    ("DeliveryOfGoods", "name address reach order preference"),
    (
        "PaymentManagement",
        "name address reach order bank customer consumption",
    ),
    (
        "CustomerCare",
        "name address reach order customer preference consumption",
    ),
    (
        "CustomerOrderManagement",
        "name address reach order bank customer preference",
    ),
    (
        "CustomerClaimsManagement",
        "name address reach order bank customer document consumption",
    ),
    (
        "IdentityVerification",
        "name address reach age identity document",
    ),
    ("AgeVerification", "age"),
    (
        "ServicePersonalisation",
        "name address reach age order preference consumption",
    ),
    (
        "PersonalisedBenefits",
        "name address reach age order customer preference consumption",
    ),
    (
        "ProvideProductRecommendations",
        "reach order preference consumption",
    ),
    ("ServiceUsageAnalytics", "order consumption"),
    ("DirectMarketing", "name address reach preference"),
    ("TargetedAdvertising", "preference"),
    (
        "VendorSelectionAssessment",
        "name address reach preference consumption",
    ),
];

/// The category of a selector, such as `address` or `bank`. It falls back to the selector's kind.
#[must_use]
pub fn category_of(selector: &Selector) -> &str {
    match split_selector(selector) {
        ("contact", id, _) if id != "me" => "others",
        (_, _, "iban" | "bic") | ("account", _, "number" | "holder" | "provider" | "currency") => {
            "bank"
        }
        (_, _, "customer_number") => "customer",
        (_, _, "birthday" | "birth_date" | "over_18") => "age",
        ("contact", _, "email" | "phone" | "language") => "reach",
        ("contact", _, field) if field == "address" || LINE_NAMES.contains(&field) => "address",
        ("contact", _, field) if field.contains("name") || field == "organisation" => "name",
        (kind, ..) => kind,
    }
}

/// Whether a selector is in a category that the purpose does not usually need.
#[must_use]
pub fn is_beyond_purpose(purpose: &str, selector: &Selector) -> bool {
    let category = category_of(selector);
    let kind = selector.kind();
    // A kind without a schema cannot be judged, unless the field's name gives it a category.
    let is_known = Schema::for_kind(kind).is_some()
        || category != kind.as_str()
        || (kind.is_computed() && selector.is_sensitive());
    match NEEDS.iter().find(|(listed, _)| *listed == purpose) {
        Some((_, needs)) => is_known && !needs.split(' ').any(|needed| needed == category),
        None => category == "others",
    }
}

/// The selectors of this ask that are new to the user: not lent to this peer, and in none of its
/// asks that the user answered. Nothing in a peer's very first ask is new.
///
/// Asks that were withdrawn or answered by a rule do not count, or a company could ask and withdraw
/// to make a field look familiar.
pub(super) fn newly_asked(tx: &Tx<'_>, ask: &Ask) -> StoreResult<Vec<Selector>> {
    let mut familiar = Vec::new();
    let mut waiting = Vec::new();
    for other in Ask::load_all_with(tx, ask.relationship)?
        .into_iter()
        .filter(|other| !other.is_ours())
    {
        match other.state {
            AskState::Open => waiting.push(other),
            AskState::Withdrawn => {}
            _ if RuleAnswer::exists_for(tx, ask.relationship, Some(other.id))? => {}
            _ => familiar.extend(other.selectors().cloned()),
        }
    }

    let given = Grant::load_all_with(tx, ask.relationship)?
        .into_iter()
        .filter(Grant::is_ours);
    familiar.extend(
        given
            .flat_map(|grant| grant.selectors)
            .map(|lent| lent.selector),
    );

    if familiar.is_empty() {
        let first_ask = waiting.iter().min_by_key(|open| open.at).unwrap_or(ask);
        familiar.extend(first_ask.selectors().cloned());
    }

    Ok(ask
        .selectors()
        .filter(|selector| !familiar.contains(selector))
        .cloned()
        .collect())
}

/// The warnings about an open incoming ask.
#[derive(Debug, Default)]
pub struct Flags {
    /// What its purpose does not usually need.
    pub beyond_purpose: Vec<Selector>,
    /// What the peer has not asked for before.
    pub beyond_before: Vec<Selector>,
}

/// Returns the flags of the ask with this id prefix.
#[derive(Debug)]
pub struct GetFlags(pub String);

impl Task for GetFlags {
    type Output = Flags;

    fn run(self, tx: &mut Tx<'_>) -> StepResult<Flags> {
        let ask = Ask::find_by_prefix(tx, &self.0)?;
        // An assistant asks for something else with each task.
        let is_agent =
            Relationship::load(tx, ask.relationship)?.their_profile.kind == NodeKind::Agent;
        if ask.is_ours() || ask.is_over() || is_agent {
            return Ok(Flags::default());
        }

        let beyond = ask
            .selectors()
            .filter(|selector| is_beyond_purpose(ask.purpose.as_str(), selector));
        Ok(Flags {
            beyond_purpose: beyond.cloned().collect(),
            beyond_before: newly_asked(tx, &ask)?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_custom_field_is_not_flagged_only_because_it_is_sensitive() {
        for (selector, is_flagged) in [
            ("only_for/*/door_code", false),
            ("only_for/*/iban", true),
            ("health/*/sum", true),
            ("answer/income/monthly", true),
        ] {
            assert_eq!(
                is_beyond_purpose("DeliveryOfGoods", &selector.parse().unwrap()),
                is_flagged,
                "{selector}"
            );
        }
    }
}
