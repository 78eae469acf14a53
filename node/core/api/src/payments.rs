//! The payments behind a figure.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Listing;

/// What the path of each payment's record begins with.
pub const PAYMENT_PREFIX: &str = "transaction/";
/// Stands in an address for the currency of payments whose file names none. Real currencies are in
/// capitals.
pub const NO_CURRENCY: &str = "none";

operations! {
    /// The payments behind a figure, newest first. Without a category, these are all spending and
    /// its refunds.
    GET "/v1/payments" ListPayments {
        /// A company of the register, or else as `payee`
        company: Option<String>,
        /// A payee's name, or words of it
        payee: Option<String>,
        /// Only the contract that has the payment with this id
        contract: Option<String>,
        /// A category of spending, or `income`, `refunds`, `own`, `repaid` or `future`
        category: Option<String>,
        /// Such as `EUR`, or `none` where the file names none
        currency: Option<String>,
        /// The first day
        since: Option<String>,
        /// The last day
        until: Option<String>,
        /// Only these records, whatever they count as
        record: Vec<String>,
        limit: Option<usize>,
        after: Option<usize>,
    } -> PaymentsJson;
}

json_structs! {
    /// One payment, refund or credit.
    pub struct PaymentJson {
        record: String,
        date: String,
        /// What it adds to the figure. Among spending, a payment is positive and a refund is
        /// negative.
        amount: String,
        /// Empty where the file names none.
        currency: String,
        /// Who got or sent the money. Cash and cheques have none.
        payee: Option<String>,
        category: String,
        /// False once the person has set the category.
        guessed: bool,
        /// The money came in.
        credit: bool,
        /// The bank's own text.
        label: String,
    }

    /// The sum of all pages in one currency.
    pub struct PaymentsTotalJson {
        amount: String,
        currency: String,
        /// The lines that were added.
        count: u64,
        /// The lines that were taken off.
        refunds: u64,
    }

    /// A page of payments.
    #[derive(Default)]
    pub struct PaymentsJson {
        items: Vec<PaymentJson>,
        /// Give it as `after` to read on; absent on the last page.
        next?: Option<String>,
        /// One for each currency, the most used first. There are none with `record`.
        totals: Vec<PaymentsTotalJson>,
        /// The names that `company` or `payee` stood for.
        payees: Vec<String>,
    }
}

impl Listing for PaymentsJson {
    type Item = PaymentJson;
}

/// A way of paying.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Means {
    DirectDebit,
    /// The company pays the person.
    Salary,
    /// The rent, or a standing order to a firm.
    Rent,
    Transfer,
    /// By card on a web site, or through a wallet.
    Online,
    /// By card, with no sign of a web site.
    Card,
    Unknown,
}

impl Means {
    /// Whether such a payment shows that the company knows the person's bank account.
    #[must_use]
    pub fn proves_account(self) -> bool {
        matches!(self, Self::DirectDebit | Self::Salary)
    }
}
