//! Bills and other documents, and what the person says about them.

mod paper_bill;
mod transfer;
mod upcoming;

use std::collections::BTreeMap;

use allod_protocol::model::value::Type;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};

pub use self::{paper_bill::*, transfer::*, upcoming::*};
use crate::{Items, Standing};

/// The kind of the records of bills and other documents.
pub const DOCUMENT_KIND: &str = "document";
/// The kind under which a mail's document waits while documents are lent. A loan of documents does
/// not cover it.
pub const WAITING_DOCUMENT_KIND: &str = "waiting_document";
/// The kind under which a shop gives its invoices.
pub const INVOICE_KIND: &str = "invoice";
/// The value of `paid_by` if the person marked a bill as paid and named no payment.
pub const PAID_BY_HAND: &str = "me";
/// The fields that the person can correct.
pub const DOCUMENT_FIELDS: [(&str, Type); 11] = [
    ("amount", Type::Decimal),
    ("payable", Type::Decimal),
    ("currency", Type::Text),
    ("date", Type::Date),
    ("due", Type::Date),
    ("company", Type::Text),
    ("author", Type::Text),
    ("reference", Type::Text),
    ("iban", Type::Text),
    ("category", Type::Text),
    ("direct_debit", Type::Boolean),
];
/// What a document can be: a bill, a credit note, or something else, in this order.
pub const DOCUMENT_CATEGORIES: [&str; 3] = ["bill", "credit_note", "other"];
/// What stands between two accounts of one document.
pub const ACCOUNT_SEPARATOR: &str = allod_text::account::SEPARATOR;
/// A document is new for this many days after it came.
pub const DOCUMENT_NEW_DAYS: i64 = 7;

operations! {
    /// The documents, newest first. The documents of one debt are listed as one, by the document
    /// that states it.
    GET "/v1/documents" ListDocuments {
        /// A company of the register, or a printed seller
        company: Option<String>,
        /// Words that all stand in the document
        q: Option<String>,
        /// Only the bills that nothing has settled
        due: bool,
        /// Only what is due, is owed to the person, waits, or came within a week
        current: bool,
    } -> Items<DocumentJson>;

    /// One document, by its id or by the first letters of it.
    GET "/v1/documents/{id}" ShowDocument[id] -> DocumentJson;

    /// Corrects what was read. The corrected values are no longer guesses, and no later mail
    /// changes them. An answer to its `reading` holds for its sender's other bills too.
    POST "/v1/documents/{id}/correct" CorrectDocument[id] {
        /// New values of `amount`, `payable`, `currency`, `date`, `due`, `company`, `author`,
        /// `reference`, `iban`, `category` and `direct_debit`. An empty one is removed.
        values: BTreeMap<String, String>,
        /// The other guesses are right.
        rest_is_right: bool,
    } -> DocumentJson;

    /// Marks a bill as paid, or as not paid. Of a bill in instalments, it marks those that are due.
    POST "/v1/documents/{id}/paid" PayDocument[id] {
        /// The `transaction` record that paid it. If that is less than what is left, the rest stays
        /// to pay.
        payment: Option<String>,
        /// It is not paid. `payment`, or else the payments that were shown, are not its own.
        undo: bool,
    } -> DocumentJson;

    /// Confirms the bank account on a bill. If its sender is unanswered, this is also a yes to the
    /// suggested company. For an unconfirmed mail, that holds for this bill alone.
    POST "/v1/documents/{id}/confirm" ConfirmDocument[id] {
        /// Takes back all that was confirmed about this sender.
        undo: bool,
    } -> DocumentJson;

    /// Says that a document is about the same debt as another. That vouches for no sender and no
    /// bank account.
    POST "/v1/documents/{id}/join" JoinDocument[id] {
        /// The other document. Without it, this document is a bill of its own.
        to: Option<String>,
    } -> DocumentJson;

    /// What the person owes and is owed, in each currency.
    GET "/v1/owed" ShowOwed {
        /// A company of the register, or a printed seller
        company: Option<String>,
    } -> OwedJson;

    /// Says at once whether the bills from before the person's statements are paid.
    POST "/v1/owed/earlier" AnswerEarlierBills {
        /// They are paid. Otherwise they are due.
        paid: bool,
        /// The ids of the documents for which the opposite holds.
        except: Vec<String>,
    } -> OwedJson;

    /// Says that a statement which Allod collected is the person's own, so that its payments settle
    /// bills. Payments that are added to it later need another answer.
    POST "/v1/owed/statements/{id}" AcceptStatement[id] {
        /// Takes that back.
        undo: bool,
    } -> OwedJson;

    /// Adds waiting documents to the others. Whoever borrows all documents then gets them too.
    POST "/v1/waiting-documents/accept" AcceptDocuments(
        /// The ids of those that the person saw, so that none that came since leaves unseen.
        documents: Vec<String>,
    ) -> AcceptedDocumentsJson;
}

states! {
    /// The categories of [`DOCUMENT_CATEGORIES`].
    pub enum DocumentCategory { Bill = "bill", CreditNote = "credit_note", Other = "other" }
}

json_structs! {
    /// What `bill save` wrote.
    pub struct SavedFileJson {
        file: String,
        bytes: u64,
    }
}

json_enums! {
    /// Where a bill stands.
    #[derive(Default)]
    pub enum BillState {
        /// Something is left to pay, or its amount is unknown. It may be of any age, and lack a due
        /// day.
        Due,
        /// It is from before the person's statements, and they have not said whether it is paid.
        Earlier,
        /// Nothing is left to pay or to get back.
        Paid,
        /// The company owes the person money.
        Credit,
        /// The person said that it is a scam.
        Scam,
        /// It is not a bill, or another document states its debt.
        #[default]
        None,
    }
}

json_structs! {
    /// A bill or another document.
    #[derive(Clone, Default)]
    pub struct DocumentJson {
        document: String,
        title: String,
        /// `bill`, `credit_note` or `other`, unless the person typed something else.
        category: String,
        /// `reminder`, `correction`, an `announcement` by mail, a `find_price_notice`, or a mail or
        /// file that is `unread`.
        subtype?: Option<Subtype> as Option<String>,
        standing: Standing,
        /// The id of its sender under `/v1/bill-senders`. What the person typed has none.
        sender_id?: Option<String>,
        /// The person's payments fit its sender's bills, in a way that a stranger can't arrange.
        sender_fits_payments?: bool,
        /// The known company whose name it uses, while its sender is not confirmed.
        claims?: Option<String>,
        /// Where that company writes from, if this is an imitation.
        usual_sender?: Option<String>,
        /// The register's name of its sender, once that is confirmed.
        company?: Option<String>,
        company_id?: Option<String>,
        /// The printed seller.
        author?: Option<String>,
        /// The domain or address that the mail provider confirmed.
        sender?: Option<String>,
        /// The whole host that the mail came from, where that is below `sender`.
        sender_host?: Option<String>,
        /// When its mail arrived.
        received?: Option<String>,
        date?: Option<String>,
        /// For a bill in instalments, the day of the first open one.
        due?: Option<String>,
        /// It is due, and the statements go on past its day. A direct debit is overdue only after a
        /// reminder or a payment that fell short.
        overdue: bool,
        /// It would be overdue, but the statements end before they could show its payment.
        awaits_statement?: bool,
        /// The day on which the statements end, if it is due. It may have been paid since.
        as_of?: Option<String>,
        /// It is not settled, but waits for the person's answer about its sender, its bank account,
        /// its `reading`, or another document: `maybe_part_of` or `maybe_parts`.
        in_doubt: bool,
        /// The question about values that were read from prose, and that nothing confirms.
        reading?: Option<ReadingJson>,
        /// With tax, and negative for a credit.
        amount?: Option<String>,
        /// What the bill itself says is left to pay.
        payable?: Option<String>,
        /// What is owed after all documents and payments. It is negative if money is due back.
        /// Of a bill in instalments, it has only those that are due.
        left?: Option<String>,
        /// What its later instalments come to.
        later?: Option<String>,
        /// Its instalments, in order.
        instalments?: Vec<InstalmentJson>,
        /// The VAT in a shop's invoice.
        vat?: Option<String>,
        /// The price before a notice. `amount` is then the new one, and `due` the day from which it
        /// holds.
        former_amount?: Option<String>,
        /// The best discount for paying early that can still be had.
        discount?: Option<DiscountJson>,
        currency?: Option<String>,
        /// Show these wherever the amount is shown.
        warnings: Vec<BillWarning>,
        reference?: Option<String>,
        /// The accounts that it names, with `, ` between them. Each is an IBAN or in its country's
        /// form, such as `Sort code 20-45-77 / 41928365`.
        iban?: Option<String>,
        /// How to pay what is left. A bill has none while anything about it is in doubt, or if its
        /// company collects the money.
        transfer?: Option<TransferJson>,
        /// Those of its accounts that cause the warning `account_changed`.
        changed_accounts?: Vec<String>,
        /// It is paid automatically: by direct debit, from a stored card or by standing order. That
        /// ends with a reminder or a returned payment.
        direct_debit: bool,
        /// The members that are guesses.
        guessed: Vec<String>,
        state: BillState,
        /// The `transaction` record that last paid it, or that may have, or may have paid it twice.
        paid_by?: Option<String>,
        payment?: Option<SettlingPaymentJson>,
        /// `payment` is only suggested, because it is from a statement that Allod collected.
        payment_collected?: bool,
        /// `payment` is only suggested, and is less than `left`.
        payment_is_part?: bool,
        /// Its sure payments and refunds, oldest first.
        payments?: Vec<SettlingPaymentJson>,
        /// All documents of its debt, oldest first, if there are several or it has changed.
        documents?: Vec<DocumentSummaryJson>,
        /// The further documents that changed its amount, its due day or its account, oldest first.
        changes?: Vec<BillChangeJson>,
        /// The document that states its debt, if that is another.
        part_of?: Option<String>,
        /// A bill that it may belong to. The person is asked.
        maybe_part_of?: Option<DocumentSummaryJson>,
        /// Up to three documents that may belong to it. The person is asked.
        maybe_parts?: Vec<DocumentSummaryJson>,
        /// The day of a reminder that came after it was paid.
        reminded?: Option<String>,
        /// The person said that it is paid.
        marked_paid: bool,
        /// The person confirmed its sender.
        confirmed: bool,
        /// It came while documents were lent, and nobody gets it until the person accepts it.
        waiting: bool,
        bytes: u64,
        /// The fingerprint under which `/v1/files` has its file.
        original?: Option<String>,
        /// Its file is a photo that a browser can show.
        picture?: bool,
        /// A connected shop sent it.
        from_shop?: bool,
        /// Allod took it from a collected folder, or a company gave it. Nothing shows who wrote it.
        collected?: bool,
        /// Its words, with tabs between columns. Only an answer about one document has them.
        text?: Option<String>,
    }
}

impl DocumentJson {
    /// The id of its record, without the kind.
    pub fn id(&self) -> &str {
        self.document.rsplit('/').next().unwrap_or_default()
    }

    /// Its company, or else its printed seller, or else its title.
    pub fn name(&self) -> &str {
        self.company
            .as_deref()
            .or(self.author.as_deref())
            .unwrap_or(&self.title)
    }

    /// Whether it is a scam, imitates a company, names a changed bank account, or suddenly
    /// demands a transfer.
    pub fn is_suspect(&self) -> bool {
        self.standing == Standing::Scam || self.warnings.iter().any(BillWarning::is_grave)
    }

    /// Whether it is from a confirmed sender, is not suspect, and has no disputed account. Only
    /// then does it count.
    pub fn is_trusted(&self) -> bool {
        self.standing == Standing::Confirmed && !self.is_suspect() && !self.is_disputed()
    }

    /// Whether its sender's bills differ in their accounts, and nothing shows which is right.
    pub fn is_disputed(&self) -> bool {
        self.warnings.contains(&BillWarning::AccountDisputed)
    }

    /// The confirmed sender with its whole host.
    pub fn sent_from(&self) -> Option<&String> {
        self.sender_host.as_ref().or(self.sender.as_ref())
    }

    /// Whether the field of this name holds a guess.
    pub fn is_guessed(&self, name: &str) -> bool {
        self.guessed.iter().any(|guessed| guessed == name)
    }

    pub fn is_bill_or_credit(&self) -> bool {
        matches!(
            DocumentCategory::parse(&self.category),
            Some(DocumentCategory::Bill | DocumentCategory::CreditNote)
        )
    }

    pub fn due_day(&self) -> Option<Date> {
        self.due.as_ref()?.parse().ok()
    }

    /// Whether it is a part of [`OwedJson::total`] or of [`OwedJson::by_debit`].
    pub fn is_owed(&self) -> bool {
        self.state == BillState::Due && !self.in_doubt
    }

    /// Whether it may hold a bill whose amount Allod couldn't read, and nobody has entered one.
    #[must_use]
    pub fn is_unread(&self) -> bool {
        self.subtype == Some(Subtype::Unread)
            && self.amount.is_none()
            && self.standing != Standing::Scam
    }

    /// Whether it is paid, by payments that the statements show.
    pub fn is_settled(&self) -> bool {
        self.state == BillState::Paid && !self.payments.is_empty()
    }

    /// Whether the person marked some of its instalments as paid.
    pub fn has_marked_instalments(&self) -> bool {
        let mut states = self.instalments.iter().map(|instalment| instalment.state);
        states.any(|state| state == InstalmentState::MarkedPaid)
    }

    /// The ids of its documents that wait to be accepted.
    pub fn waiting_ids(&self) -> Vec<&str> {
        let documents = self
            .documents
            .iter()
            .filter(|document| document.waiting)
            .map(|document| &document.document);
        let own = if self.waiting && self.documents.is_empty() {
            Some(&self.document)
        } else {
            None
        };
        documents
            .chain(own)
            .filter_map(|document| document.rsplit('/').next())
            .collect()
    }

    /// The value of a field that can be corrected, as the API takes it. It is `None` if the field
    /// is empty or unknown.
    pub fn field_value(&self, name: &str) -> Option<&str> {
        match name {
            "amount" => self.amount.as_deref(),
            "payable" => self.payable.as_deref(),
            "left" => self.left.as_deref(),
            "vat" => self.vat.as_deref(),
            "former_amount" => self.former_amount.as_deref(),
            "currency" => self.currency.as_deref(),
            "date" => self.date.as_deref(),
            "due" => self.due.as_deref(),
            "company" => self.company.as_deref(),
            "author" => self.author.as_deref(),
            "reference" => self.reference.as_deref(),
            "iban" => self.iban.as_deref(),
            "direct_debit" => Some(if self.direct_debit { "true" } else { "false" }),
            "category" => Some(&self.category),
            _ => None,
        }
    }
}

json_enums! {
    /// A value of a bill that only its prose suggests.
    pub enum OpenValue {
        Amount,
        Currency,
        /// Whether it writes the day or the month first.
        DayOrder,
        /// Whether it is paid automatically.
        DirectDebit,
    }
}

json_structs! {
    /// What Allod asks about one document. Correcting it with `rest_is_right` answers that.
    #[derive(Clone)]
    pub struct ReadingJson {
        /// The bill itself, or a credit note or a reminder that changes it.
        document: String,
        open: Vec<OpenValue>,
        /// `amount` or `payable`: the field that says what the document asks for.
        field: String,
        /// The value of that field.
        amount?: Option<String>,
        /// The line in which Allod read it.
        line?: Option<String>,
        /// Whether its days are read with the month first, if that is open.
        month_first?: Option<bool>,
    }

    /// One of the documents about a debt.
    #[derive(Clone)]
    pub struct DocumentSummaryJson {
        document: String,
        category: String,
        subtype?: Option<Subtype> as Option<String>,
        reference?: Option<String>,
        /// Its date, or else the day on which it came.
        date?: Option<String>,
        amount?: Option<String>,
        amount_guessed?: bool,
        currency?: Option<String>,
        file_name?: Option<String>,
        waiting?: bool,
    }

    /// What a further document did to a bill.
    #[derive(Clone)]
    pub struct BillChangeJson {
        document: DocumentSummaryJson,
        /// What the documents asked for until then, with fees and without payments.
        before?: Option<String>,
        /// What they asked for with this one.
        after?: Option<String>,
        /// The due day, if this document changed it.
        due?: Option<String>,
        /// The accounts to pay, if this document changed them.
        iban?: Option<String>,
    }

    /// What the person owes and is owed. A scam is in none of these sums.
    #[derive(Default)]
    pub struct OwedJson {
        /// What the person has to pay by hand, on all bills that are due and not in doubt.
        total: OwedSumJson,
        /// The part of `total` that is overdue.
        overdue: OwedSumJson,
        /// The later instalments of the bills in `total`, which that does not include.
        later: OwedSumJson,
        /// What is left of the bills that are paid automatically, with all their instalments.
        by_debit: OwedSumJson,
        /// The bills that are due, but wait for an answer of the person.
        in_doubt: OwedSumJson,
        /// The bills from before the person's statements, about which they are asked together.
        earlier: OwedSumJson,
        /// What companies owe the person, as positive amounts.
        credit: OwedSumJson,
        /// The day of the first payment in the person's statements.
        statements_begin?: Option<String>,
        /// The day on which the statements end. The sums hold as of that day.
        as_of?: Option<String>,
        /// The part of `total` that fell due after that day, and so may be paid or overdue.
        awaiting_statement: OwedSumJson,
        /// The statements that Allod collected, and that wait for the person's yes.
        statements: Vec<CollectedStatementJson>,
    }

    /// The sum of some bills.
    #[derive(Default)]
    pub struct OwedSumJson {
        /// How many bills there are, including those without an amount.
        count: u64,
        /// One for each currency, in the order of their codes.
        amounts: Vec<OwedAmountJson>,
    }

    /// An amount in one currency.
    pub struct OwedAmountJson {
        amount: String,
        /// Empty if the bills name none.
        currency: String,
    }

    /// A statement from a collected folder. It changes no bill, contract or sum until it is
    /// accepted.
    pub struct CollectedStatementJson {
        id: String,
        /// The name of its file.
        name: String,
        /// For how many bills it has a payment.
        bills: u64,
    }

    /// One instalment of a bill.
    #[derive(Clone)]
    pub struct InstalmentJson {
        /// Absent if neither the bill nor a payment shows the day.
        due?: Option<String>,
        amount: String,
        left: String,
        state: InstalmentState,
    }

    /// A discount for paying early.
    #[derive(Clone)]
    pub struct DiscountJson {
        until: String,
        /// What is to pay until then.
        amount: String,
    }

    /// A payment of a bill.
    #[derive(Clone)]
    pub struct SettlingPaymentJson {
        /// Its `transaction` record.
        record: String,
        /// Negative for a refund.
        amount: String,
        currency: String,
        date: String,
        /// Empty if the bank's text names nobody.
        payee: String,
    }

    /// How many waiting documents were accepted.
    pub struct AcceptedDocumentsJson {
        accepted: u64,
    }
}

json_enums! {
    /// Where an instalment stands.
    pub enum InstalmentState {
        /// Its day is before the person's statements, so it is taken as paid.
        Earlier,
        Paid,
        /// The person marked it as paid, and no statement shows that yet.
        MarkedPaid,
        /// Its day has come, or it is the first that is open.
        Due,
        Later,
    }
}

impl InstalmentState {
    /// Whether something is left of it.
    #[must_use]
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Due | Self::Later)
    }
}

json_enums! {
    /// A reason to look twice before paying.
    pub enum BillWarning {
        /// The person has not said who its sender is.
        UnconfirmedSender,
        /// The same, and it uses the name of a company that writes from another address.
        Imitation,
        /// A bank account differs from those that its sender or its company had.
        AccountChanged,
        /// Saved mails of its sender differ in their accounts, and nothing shows which is the usual
        /// one.
        AccountDisputed,
        /// It asks for a transfer, in the name of a company that the person pays by direct debit.
        TransferDemand,
        /// Its sender gave a bank account before, and none can be read on this bill.
        AccountMissing,
        /// It asks for money to an account that the person never paid or confirmed. No sender
        /// vouches for an account, since many relay what their users write.
        UnknownAccount,
    }
}

impl BillWarning {
    /// Whether it marks a possible scam.
    #[must_use]
    pub const fn is_grave(&self) -> bool {
        matches!(
            self,
            Self::Imitation | Self::AccountChanged | Self::TransferDemand
        )
    }
}

/// Whether a sender writes through a mailing service, at which anybody can choose the same name.
pub fn is_shared_sender(sender: &str) -> bool {
    sender.contains(" via @") || allod_text::sender_names::is_mailing_service(sender)
}

/// What a document is besides its category.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum Subtype {
    Reminder,
    /// It replaces an earlier invoice.
    Correction,
    /// A mail that names a bill without attaching it.
    Announcement,
    /// The customer wrote it, so an invoice is money that is owed to the person.
    SelfBilled,
    /// A statement of a running account that is in the person's favour. The next one replaces it.
    Balance,
    /// A mail or a letter that says that a price goes up.
    PriceNotice,
    /// It lists the payments that are to come.
    Schedule,
    Payslip,
    Quote,
    ProForma,
    /// It confirms a payment.
    Receipt,
    /// A mail or a file that may be a bill, and could not be read.
    Unread,
}

impl Subtype {
    /// Whether it goes with the category `other`, and so with nothing that is owed.
    #[must_use]
    pub const fn is_other(self) -> bool {
        !matches!(
            self,
            Self::Reminder
                | Self::Correction
                | Self::Announcement
                | Self::SelfBilled
                | Self::Balance
        )
    }

    /// The word on the command line and in JSON.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Parses the word that [`Self::as_str`] returns.
    #[must_use]
    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_field_of_a_document_has_no_value() {
        let document = DocumentJson {
            category: "bill".to_owned(),
            ..DocumentJson::default()
        };

        assert_eq!(document.field_value("category"), Some("bill"));
        assert_eq!(document.field_value("colour"), None);
    }
}
