//! The person's corrections of what Allod guessed about companies and payments.

use crate::{CompanyJson, Items, Time, Word};

/// The answer that leaves a payee as it is.
pub const LEAVE: &str = "leave";
/// The category that says that the money stays the person's own.
pub const OWN: &str = "own";

operations! {
    /// One company or any other payee, also one that is on no list. A peer's name never stands in
    /// its way.
    GET "/v1/payees/{who}" ShowPayee[who] -> CompanyJson;

    /// Gives a company or a payee another name, for past and later payments, mail and letters. If
    /// another one has that name, the two are merged. A peer that was merged with nothing gets a
    /// new petname.
    POST "/v1/companies/{who}/rename" RenameCompany[who](name: String) -> CompanyJson;

    /// Makes one company of two, for past and later payments, mail and letters. A peer among them
    /// gets its requests.
    POST "/v1/companies/{who}/merge" MergeCompany[who](
        /// The company whose name stays, and whose address counts where both have one.
        into: String,
    ) {
        /// Answers with the company as it would be, and changes nothing.
        dry_run: bool,
    } -> CompanyJson;

    /// Says what the payments to a company or any other payee are, for past and later ones.
    /// At least one of `category` and `contract` is needed.
    POST "/v1/companies/{who}/set" CorrectCompany[who] {
        /// A category such as `groceries`, or `own` for the person's own account.
        category: Option<String>,
        contract: Option<bool>,
        /// With `contract` false, and if the payee has several contracts: the price of the one that
        /// is none.
        amount: Option<String>,
    } -> CompanyJson;

    /// Says that this is no company, which takes it off the list until the person undoes that or
    /// adds it again. Its payments still count. One that the person only typed is removed with its
    /// notes. The company is told nothing.
    POST "/v1/companies/{who}/remove" RemoveCompany[who] -> CompanyJson;

    /// Undoes all corrections of a company or any other payee. Notes and addresses stay.
    POST "/v1/companies/{who}/reset" ResetCompany[who] -> CompanyJson;

    /// All that the person corrected, the newest first.
    GET "/v1/corrections" ListCorrections -> Items<CorrectionJson>;

    /// Undoes one correction. All others stay.
    POST "/v1/corrections/{id}/undo" UndoCorrection[id] -> CorrectionJson;

    /// The payee and the category of the payment `transaction/{id}`.
    GET "/v1/payments/{id}/category" ShowPaymentCategory[id] -> PaymentGuessJson;

    /// Corrects the category of this payment alone. That wins over the category of its payee. Money
    /// that came in becomes a refund of that category, unless it is `own` or `income`.
    POST "/v1/payments/{id}/category" SetPaymentCategory[id](category: String) -> CorrectionJson;

    /// The ten largest payees whose payments count as `other`, or as `transfers` that nothing
    /// explains.
    GET "/v1/unknown-payees" ListUnknownPayees -> UnknownPayeesJson;

    /// Corrects several payees at once. If one answer is refused, none is stored.
    POST "/v1/unknown-payees" AnswerUnknownPayees(answers: Vec<UnknownAnswer>)
        -> Items<CorrectionJson>;
}

states! {
    /// What a correction changes.
    pub enum CorrectionKind {
        Merge = "merge",
        Rename = "rename",
        Category = "category",
        Own = "own",
        Payment = "payment",
        Contract = "contract",
        NoContract = "no_contract",
        NoContractAt = "no_contract_at",
        NoCompany = "no_company",
        Leave = "leave",
    }
}

json_structs! {
    /// One thing that the person corrected.
    #[derive(Clone)]
    pub struct CorrectionJson {
        /// Its id.
        correction: String,
        /// Unknown if its record was written by hand.
        at: Option<Time>,
        /// What the company or the payee was called then.
        company: String,
        /// `merge`, `rename`, `category`, `own`, `payment`, `contract`, `no_contract`,
        /// `no_contract_at`, `no_company` or `leave`.
        what: Word<CorrectionKind> as String,
        /// The names that were merged into it, its new name, the category, or the price.
        value: Option<String>,
        /// The currency of the price, if the company was always paid in one.
        currency?: Option<String>,
    }

    /// The payee and the category of one payment.
    pub struct PaymentGuessJson {
        payee: Option<String>,
        /// `income` for money that came in, and `own` for a transfer to the person's own account.
        category: String,
        guessed: bool,
        /// The money came in.
        credit: bool,
    }

    /// What the person says about one payee.
    #[serde(deny_unknown_fields)]
    pub struct UnknownAnswer {
        payee: String,
        /// A category, `own`, or `leave` if Allod shall not ask again.
        category: String,
    }

    /// The largest payees whose payments have no category.
    #[derive(Clone, Default)]
    pub struct UnknownPayeesJson {
        /// At most ten, the largest first. Those in the currency of most payments come before the
        /// others.
        items: Vec<UnknownPayeeJson>,
        /// Their share of the spending in that currency, in whole per cent.
        share: u64,
    }

    /// A payee whose payments have no category.
    #[derive(Clone)]
    pub struct UnknownPayeeJson {
        payee: String,
        payments: u64,
        /// Their sum, less refunds.
        amount: String,
        currency: String,
        /// The day of the last one.
        last: String,
    }
}
