//! Answers that are computed from the user's data, such as whether they are over 18.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Items;

operations! {
    /// The seven computed answers. Listing them fixes none.
    GET "/v1/answers" ListComputedAnswers -> Items<ComputedAnswerJson>;
}

/// One computed answer, as it would leave now.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ComputedAnswerJson {
    pub path: String,
    /// Absent if something is missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<serde_json::Value>,
    /// The first day of the month.
    pub as_of: String,
    /// `birthday`, `address`, `readings`, `hourly_readings` or `statements`; `person` on a company's node, which
    /// computes no answers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missing: Option<String>,
    /// It has left this month, and so stays the same for everybody until the next.
    pub fixed: bool,
    /// It needs a yes of its own, and never stands in a wish.
    pub delicate: bool,
}

impl ComputedAnswerJson {
    /// What is `missing` on a company's node.
    pub const PERSON: &str = "person";
}
