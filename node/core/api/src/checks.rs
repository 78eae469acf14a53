//! The results of a company's own checks of a customer's age.

pub use allod_protocol::operations::checks::CHECK_KIND;
use allod_protocol::{model::relay::ComputedAnswer, operations::checks::Check};

use crate::{Items, RequestJson, RightWord};

operations! {
    /// The 20 newest results that a company has about this customer. On a person's node: those that
    /// this company gave.
    GET "/v1/peers/{name}/checks" ListAgeChecks[name] -> Items<AgeCheckJson>;
}

json_structs! {
    /// What the company found on one day. It counts at this company alone.
    pub struct AgeCheckJson from check: Check {
        record: String,
        over_18: bool,
        /// `wallet` or `document`.
        how: String = check.how.as_str().to_owned(),
        issuer?: Option<String>,
        /// A day such as `2027-01-03`.
        on: String = check.on.to_string(),
    }
}

/// Whether a path names a check, or a part of one.
#[must_use]
pub fn is_check(path: &str) -> bool {
    path.split('/').next() == Some(CHECK_KIND)
}

/// Whether a lent value could be taken for a checked age.
#[must_use]
pub fn claims_age(path: &str) -> bool {
    is_check(path) || path.ends_with("/over_18") || path == ComputedAnswer::Over18.as_str()
}

impl RequestJson {
    /// Whether it asks to correct a check, which no answer does.
    #[must_use]
    pub fn corrects_check(&self) -> bool {
        self.right == RightWord::Rectify && self.paths.iter().any(|path| is_check(path))
    }
}
