//! Answers that are computed from the user's data, such as whether they are over 18.

use crate::Items;

operations! {
    /// The seven computed answers. Listing them fixes none.
    GET "/v1/answers" ListComputedAnswers -> Items<ComputedAnswerJson>;
}

json_structs! {
    /// One computed answer, as it would leave now.
    pub struct ComputedAnswerJson {
        path: String,
        /// Absent if something is missing.
        value?: Option<serde_json::Value>,
        /// The first day of the month.
        as_of: String,
        /// `birthday`, `address`, `readings`, `hourly_readings` or `statements`; `person` on a
        /// company's node, which computes no answers.
        missing?: Option<String>,
        /// This value has left this month. If it comes from imports, it stays until the next.
        fixed: bool,
        /// It needs a consent of its own, and is never part of a quote request.
        delicate: bool,
    }
}

impl ComputedAnswerJson {
    /// What is `missing` on a company's node.
    pub const PERSON: &str = "person";
}
