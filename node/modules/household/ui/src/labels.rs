//! The labels that the screens and the commands share.

use allod_api::ContractKind;

pub const fn kind_name(kind: ContractKind) -> &'static str {
    match kind {
        ContractKind::Subscription => "letter-kind-subscription",
        ContractKind::Phone => "letter-kind-phone",
        ContractKind::Energy => "letter-kind-energy",
        ContractKind::Insurance => "letter-kind-insurance",
        ContractKind::Health => "letter-kind-health",
        ContractKind::Tenancy => "letter-kind-tenancy",
        ContractKind::Furnished => "letter-kind-furnished",
        ContractKind::Other => "letter-kind-other",
    }
}

/// The messages that name a category as a label and within a sentence.
pub fn category_messages(what: &str) -> Option<[&'static str; 2]> {
    Some(match what {
        "name" => ["label-name", "companies-your-name"],
        "email" => ["companies-thing-email", "companies-your-email"],
        "phone" => ["label-phone", "companies-your-phone"],
        "address" => ["companies-thing-address", "companies-your-address"],
        "birthday" => ["companies-thing-birthday", "companies-your-birthday"],
        "bank_account" => [
            "companies-thing-bank_account",
            "companies-your-bank_account",
        ],
        _ => return None,
    })
}
