//! How far the person's bank statements go, and which payments they have twice.

use crate::Items;

operations! {
    /// The day up to which Allod knows what was paid. A collected statement counts only once it is
    /// accepted.
    GET "/v1/statements" ShowStatements -> StatementsJson;

    /// The pairs of files that seem to have brought the same payments, which count twice so far.
    GET "/v1/statements/duplicates" ListDuplicates -> Items<DuplicatesJson>;

    /// Says whether two files have the same payments, and returns the pairs that are left. A yes
    /// marks the copies in an import, which can be undone.
    POST "/v1/statements/duplicates/{id}" AnswerDuplicates[id] {
        /// They are the same payments, and count once.
        same: bool,
    } -> Items<DuplicatesJson>;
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
        /// How many pairs of files `/v1/statements/duplicates` lists.
        duplicates?: Option<u64>,
    }

    /// The payments that two files seem to share.
    #[derive(Clone)]
    pub struct DuplicatesJson {
        id: String,
        /// The names of the two files.
        files: Vec<String>,
        count: u64,
        /// The day of one of the payments. The next three describe it too.
        date: String,
        payee: String,
        amount: String,
        currency: String,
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
