//! Who sent a bill, and the one question that the person answers about each sender.

use crate::{Items, OwedSumJson};

operations! {
    /// The senders that the person is asked about. Those with unpaid bills come first, and then
    /// those who wrote first.
    GET "/v1/bill-senders" ListSenders {
        /// Also those that are confirmed, are scams, or sent nothing that matters now
        all: bool,
        /// Only those that are this company of the register, or may be it
        company: Option<String>,
    } -> Items<SenderJson>;

    /// One sender, by its id, or by its address if no other has that.
    GET "/v1/bill-senders/{id}" ShowSender[id] -> SenderJson;

    /// Says who a sender is. An empty body means yes: it is the company that was suggested.
    ///
    /// Its bills and its mail then belong to that company. A connected sender also gets that
    /// company's requests. The account of its first bill is confirmed, unless the company had
    /// another. So is how its bills are paid, and its `currency` and `month_first`.
    POST "/v1/bill-senders/{id}/answer" AnswerSender[id] {
        /// It is this company instead. A name that the register lacks makes a new one.
        company: Option<String>,
        /// It is a scam. Its bills leave all totals, and its mail leaves the register.
        scam: bool,
        /// With `scam`: only this bill is one, as when a real sender's mail account was broken
        /// into.
        document: Option<String>,
        /// Its bills are paid automatically, or are not, unlike the question says.
        direct_debit: Option<bool>,
        /// The currency of those of its bills that prove none.
        currency: Option<String>,
        /// It writes the month before the day, or does not.
        month_first: Option<bool>,
        /// The `version` that the person saw. The answer is refused if the question has changed.
        version: Option<String>,
    } -> SenderJson;

    /// Says yes to several senders that are `harmless`. It answers with those that it confirmed,
    /// and leaves out any that is not harmless or whose question has changed.
    POST "/v1/harmless-senders/confirm" ConfirmHarmlessSenders(
        /// The `version` of each sender that the person saw.
        versions: Vec<String>,
    ) -> Items<SenderJson>;

    /// Takes back all that the person said about a sender and its accounts. It answers with the
    /// sender as it was until then.
    POST "/v1/bill-senders/{id}/undo" UndoSenderAnswer[id] -> SenderJson;
}

json_enums! {
    /// What is known about who sent a document.
    #[derive(Default)]
    pub enum Standing {
        /// The person typed it, or said who its sender is. A listed domain of a company that they
        /// pay needs no answer, nor does a connected company that uses no known company's name.
        #[default]
        Confirmed,
        /// Only the document itself says whom it is from.
        Unanswered,
        /// The person said that it is a scam.
        Scam,
    }

    /// How a sender's documents came.
    #[derive(Default)]
    pub enum SenderKind {
        /// From a domain or a private address that the mail provider confirmed.
        Mail,
        /// Through an invoicing service, at which anybody can choose the same name.
        Service,
        /// By mail that the provider did not confirm.
        UnconfirmedMail,
        /// From a connected company.
        Connected,
        /// As files.
        #[default]
        File,
    }
}

impl SenderKind {
    /// Whether nobody else can send a document as this sender.
    pub const fn is_proven(self) -> bool {
        matches!(self, Self::Mail | Self::Connected)
    }
}

json_structs! {
    /// A bill that asks to be paid in another way than its sender's first bill.
    #[derive(Default)]
    pub struct OddBillJson {
        id: String,
        reference?: Option<String>,
        amount?: Option<String>,
        currency?: Option<String>,
        /// Empty if it demands a transfer and names no account.
        iban: String,
    }

    /// A sender of documents, with the evidence on who it is.
    #[derive(Default)]
    pub struct SenderJson {
        id: String,
        /// It changes with the suggestion, the account and the documents that an answer would
        /// cover.
        version: String,
        kind: SenderKind,
        standing: Standing,
        /// The person said so, and can undo that.
        answered: bool,
        /// Its domain or address, or the name that a connected company chose.
        address?: Option<String>,
        /// The company that it is. Until it is confirmed, this is only a suggestion.
        company: String,
        /// The id of that company, if the register has it.
        company_id?: Option<String>,
        /// The register's id of the sender itself, while that is no known company.
        own_id?: Option<String>,
        /// The seller that its first bill prints.
        author?: Option<String>,
        /// The accounts of its first bill.
        iban?: Option<String>,
        /// That bill is paid by direct debit, so it may name the person's own account.
        direct_debit: bool,
        /// It is confirmed, and is asked about only for how its bills are paid, `currency` or
        /// `month_first`.
        asks_terms?: bool,
        /// The currency in which its bills are read, if they prove none.
        currency?: Option<String>,
        /// Whether its days are read with the month first, if its bills prove no order.
        month_first?: Option<bool>,
        /// Its bills are prose, so that `direct_debit` is a guess.
        direct_debit_guessed?: bool,
        /// They differ from those that the company had.
        account_changed: bool,
        /// All its unpaid bills demand a transfer, although the company collects its money.
        demands_transfer: bool,
        /// Where the company whose name it uses writes from, if this sender imitates it.
        usual_sender?: Option<String>,
        /// One of its unpaid documents is a possible scam.
        suspect: bool,
        /// It is unanswered, it sent confirmed or saved mail, the person's payments bear its bills
        /// out, and nothing speaks against it. A yes to it confirms none of its `odd_bills`.
        harmless: bool,
        /// Its unpaid bills that name other accounts than `iban`, or suddenly demand a transfer. At
        /// most five are listed.
        odd_bills: Vec<OddBillJson>,
        /// How many bills and other documents it sent.
        documents: u64,
        /// Its bills that are due, with what is left of them after a yes.
        unpaid: OwedSumJson,
        /// The earliest due day among them.
        first_due?: Option<String>,
        /// How many of its bills fit a payment to `company`.
        payments: u64,
    }
}

impl SenderJson {
    /// Whether a question about it waits for the person.
    pub fn is_open(&self) -> bool {
        self.standing == Standing::Unanswered || self.asks_terms
    }

    /// Whether the sender itself is a possible scam, and not only some of its bills.
    pub const fn is_suspect_itself(&self) -> bool {
        self.usual_sender.is_some()
            || self.account_changed
            || self.demands_transfer
            || self.suspect && self.odd_bills.is_empty()
    }
}
