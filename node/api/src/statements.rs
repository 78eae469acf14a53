//! How far the person's bank statements go.

operations! {
    /// The day up to which Allod knows what was paid. A collected statement counts only once it is
    /// accepted.
    GET "/v1/statements" ShowStatements -> StatementsJson;
}

json_structs! {
    /// How far the statements go.
    #[derive(Default)]
    pub struct StatementsJson {
        /// The accounts and cards that the person pays from, the one whose statements end first at
        /// the top. It is empty without any statement.
        accounts: Vec<StatementAccountJson>,
        /// How many of the bills to pay fell due on a day that the statements don't cover.
        bills_waiting: u64,
        /// A newer statement is needed, because a bill waits for one or an account is outdated.
        needed: bool,
    }

    /// The statements of one account or card.
    pub struct StatementAccountJson {
        /// The end of its number, such as `…4821`, or else the name of its newest file.
        name: String,
        /// The day of its last row.
        end: String,
    }
}

impl StatementsJson {
    /// The last day that the statements of all accounts cover.
    #[must_use]
    pub fn end(&self) -> Option<&str> {
        self.accounts.first().map(|account| account.end.as_str())
    }
}
