//! What will leave the person's account in the next days.

use crate::OwedAmountJson;

/// How many days after today [`ShowUpcoming`] covers.
pub const UPCOMING_DAYS: i64 = 30;

operations! {
    /// The payments that are expected from today until 30 days later, for bills that are not in
    /// doubt and for running contracts. One whose day has passed is not listed, whether or not a
    /// statement shows it yet.
    GET "/v1/insights/upcoming" ShowUpcoming -> UpcomingJson;
}

json_enums! {
    /// Why a payment is expected.
    pub enum UpcomingKind {
        /// The person has to pay a bill or an instalment.
        ByHand,
        /// A bill or an instalment is paid automatically.
        Automatic,
        /// A contract's earlier payments suggest it, so its day and its amount are estimates.
        Contract,
    }
}

json_structs! {
    /// The payments of the next 30 days.
    pub struct UpcomingJson {
        /// The last day that is covered.
        until: String,
        /// Their sum in each currency, in the order of the codes.
        total: Vec<OwedAmountJson>,
        /// The earliest comes first.
        payments: Vec<UpcomingPaymentJson>,
    }

    /// One expected payment.
    pub struct UpcomingPaymentJson {
        date: String,
        /// Who gets it.
        name: String,
        amount: String,
        /// Empty if neither the bill nor the statements name one.
        currency: String,
        kind: UpcomingKind,
        /// The id of its bill, unless its kind is `contract`.
        bill?: Option<String>,
    }
}
