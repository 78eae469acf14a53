//! Decides the standing of each bill's sender, and which warnings the bill gets.
//!
//! Fraudsters choose their domain and name, the printed seller, every date on the bill and how many
//! bills they send. So there are three rules, and none goes by a name or a date:
//!
//! 1. A sender is unanswered until the person says who it is. A payment is only evidence.
//! 2. An unanswered sender that uses the name of a company which writes from elsewhere imitates it.
//! 3. A bank account that differs from the company's is a warning until it is paid or confirmed.

use std::collections::{BTreeSet, HashMap};

use allod_api::{BillWarning, DocumentJson, SenderKind, Standing, Subtype};
use allod_finance::payee::brands;
use itertools::Itertools;
use rust_decimal::Decimal;

use super::{
    debts::Debt,
    document::{BILL, Confirmations, Document, DocumentOrigin, OTHER},
    identity::accepted_key,
    payment_history::PaymentHistory,
    payment_matching::{self, ClaimPriority, Ledger},
};
use crate::{companies::sender_answers::digest, non_empty};

/// The payments and the fraud warnings of one debt.
pub struct Assessment<'p> {
    pub ledger: Ledger<'p>,
    pub warnings: Vec<BillWarning>,
    /// Whether its sender is confirmed.
    pub is_trusted: bool,
    pub sender: SenderVerdict,
}

/// What is shown about the sender of one debt.
pub struct SenderVerdict {
    standing: Standing,
    /// Whether the person said something about it that they can undo.
    is_answered: bool,
    /// Where the company that it imitates writes from.
    usual_sender: Option<String>,
    /// The bill's accounts that its sender or its company did not have.
    changed_accounts: Vec<String>,
}

impl SenderVerdict {
    /// Writes it into the description of `bill`, which then names a company only if it is that
    /// company's.
    pub fn describe(&self, bill: &Document, json: &mut DocumentJson) {
        json.standing = self.standing;
        json.confirmed = self.is_answered && self.standing == Standing::Confirmed;
        json.sender_id = self.question_id(bill);
        json.usual_sender.clone_from(&self.usual_sender);
        json.changed_accounts.clone_from(&self.changed_accounts);

        let identity = &bill.identity;
        if self.standing != Standing::Confirmed {
            json.claims = identity.claim.as_ref().map(|claim| claim.name.clone());
            json.company_id = None;
            if !bill.is_company_typed {
                json.company = None;
            }
        } else if bill.sender_kind() == SenderKind::Connected && !identity.is_joined_peer {
            json.company = non_empty(&identity.petname);
            json.company_id = non_empty(&identity.own_id);
        }
    }

    /// The id that all documents of its sender have. Those that prove nothing about their sender
    /// are asked about together, if they came in one way with the same name and accounts.
    fn question_id(&self, bill: &Document) -> Option<String> {
        if bill.origin == DocumentOrigin::Typed {
            return None;
        }
        if let Some(answer) = &bill.identity.answer {
            return Some(answer.id.clone());
        }

        let key = bill.sender_key();
        let is_alone = key == bill.document_key();
        if is_alone && self.standing == Standing::Unanswered && !bill.company_id.is_empty() {
            let origin = &bill.origin;
            let group = format!("{origin:?} {} {}", bill.company_id, bill.account_list);
            return Some(digest(&group));
        }
        Some(digest(&key))
    }
}

/// Matches debts with payments and checks them for fraud. The results are in the order of `debts`.
pub fn assess_debts<'p>(
    debts: &[Debt],
    payment_history: &'p PaymentHistory,
    confirmations: &Confirmations,
) -> Vec<Assessment<'p>> {
    let history = SenderHistory::new(debts, payment_history, confirmations);
    let priorities = debts
        .iter()
        .map(|debt| history.claim_priority(&debt.bill))
        .collect_vec();
    let ledgers =
        payment_matching::match_payments(debts, &priorities, payment_history, confirmations);

    let assess = |(debt, ledger): (&Debt, Ledger<'p>)| {
        let bill = &debt.bill;
        let is_settled = !ledger.payments.is_empty()
            && ledger
                .remaining(debt)
                .is_none_or(|left| left <= Decimal::ZERO);
        let standing = history.standing(bill);
        let warnings = history.warnings_for(bill, is_settled);
        let mut changed_accounts = Vec::new();
        if warnings.contains(&BillWarning::AccountChanged) {
            let changed = bill.accounts().filter(|account| {
                !history.is_known_account(bill, account)
                    && history.is_changed_account(bill, account)
            });
            changed_accounts.extend(changed.map(str::to_owned));
        }
        Assessment {
            ledger,
            warnings,
            is_trusted: standing == Standing::Confirmed,
            sender: SenderVerdict {
                standing,
                is_answered: history.is_answered(bill),
                usual_sender: history.imitated_sender(bill).map(str::to_owned),
                changed_accounts,
            },
        }
    };
    debts.iter().zip(ledgers).map(assess).collect()
}

/// Orders a sender's documents so that the first one has its usual account. The provider's time of
/// arrival decides, so that neither repeating nor backdating makes a new account the usual one.
pub fn precedence(document: &Document) -> impl Ord + use<> {
    let may_omit_account =
        document.category != BILL || document.subtype == Some(Subtype::Announcement);
    (
        document.category == OTHER,
        may_omit_account,
        document.received,
    )
}

/// What all bills under one company's name show about it.
#[derive(Default)]
struct CompanyHistory<'h> {
    /// Where its first bill came from, among those whose time of arrival is known.
    first_origin: Option<&'h DocumentOrigin>,
    /// The first bill of its first confirmed sender.
    first_confirmed: Option<&'h Document>,
    /// The addresses of its confirmed senders.
    senders: Vec<&'h str>,
    /// Where its first confirmed bill that is paid by direct debit came from.
    debiting_origin: Option<&'h DocumentOrigin>,
    /// The accounts that the person confirmed for it.
    confirmed_accounts: BTreeSet<&'h str>,
    /// The accounts on the first bills of its confirmed senders.
    first_accounts: BTreeSet<&'h str>,
    /// The lists of accounts on its files.
    accounts_in_files: BTreeSet<&'h str>,
}

/// What earlier bills, payments and answers show about each sender.
struct SenderHistory<'h> {
    payments: &'h PaymentHistory,
    confirmations: &'h Confirmations,
    /// The first bill of each sender, by [`account_holder`].
    first_bills: HashMap<String, &'h Document>,
    companies: HashMap<&'h str, CompanyHistory<'h>>,
}

impl<'h> SenderHistory<'h> {
    fn new(
        debts: &'h [Debt],
        payments: &'h PaymentHistory,
        confirmations: &'h Confirmations,
    ) -> Self {
        let mut history = Self {
            payments,
            confirmations,
            first_bills: HashMap::new(),
            companies: HashMap::new(),
        };

        let documents = debts.iter().flat_map(|debt| &debt.documents);
        let documents = documents.filter(|document| !document.is_scam());
        for document in documents.sorted_by_key(|document| precedence(document)) {
            history.add(document);
        }
        history.companies.remove("");
        history
    }

    fn add(&mut self, document: &'h Document) {
        let is_bill = document.category != OTHER;
        let is_confirmed = self.standing(document) == Standing::Confirmed;
        let holder = account_holder(document);
        let has_holder = holder.is_some();
        let mut is_first = false;
        if let Some(holder) = holder
            && is_bill
        {
            is_first = !self.first_bills.contains_key(&holder);
            self.first_bills.entry(holder).or_insert(document);
        }
        let confirmed_accounts = document
            .accounts()
            .filter(|account| is_confirmed && self.is_confirmed_account(document, account))
            .collect_vec();

        let company = self.companies.entry(&document.company_id).or_default();
        company.confirmed_accounts.extend(confirmed_accounts);
        if is_bill && has_holder {
            company.first_origin.get_or_insert(&document.origin);
        }
        if is_bill && is_file(document) && !document.account_list.is_empty() {
            company.accounts_in_files.insert(&document.account_list);
        }
        if is_confirmed && is_bill && has_holder && document.is_direct_debit {
            company.debiting_origin.get_or_insert(&document.origin);
        }
        if is_confirmed && is_first {
            company.first_confirmed.get_or_insert(document);
            company.first_accounts.extend(document.accounts());
        }
        if let Some(sender) = document.confirmed_sender()
            && is_confirmed
            && !company.senders.contains(&sender)
        {
            company.senders.push(sender);
        }
    }

    fn standing(&self, bill: &Document) -> Standing {
        let is_own_name = bill.identity.claim.is_none();
        let is_confirmed = match &bill.origin {
            _ if bill.is_scam() => return Standing::Scam,
            _ if bill.identity.answer.is_some() => true,
            _ if self.confirmations.is_confirmed(&bill.issuer()) => true,
            DocumentOrigin::Typed => true,
            // The person connected with it and accepted its invoices, but it chose its own name.
            DocumentOrigin::Shop(_) => is_own_name && !bill.identity.is_name_contested,
            DocumentOrigin::Mail(sender) if bill.has_proven_sender() => {
                let is_only_user = is_own_name && !bill.identity.is_name_contested;
                self.payments.brands.contains(sender) || is_only_user && self.is_accepted(bill)
            }
            // The person chose the file, but anybody can have printed a known company's name on it.
            DocumentOrigin::File => {
                is_own_name || self.is_accepted(bill) || self.names_only_paid_accounts(bill)
            }
            _ => false,
        };
        if is_confirmed {
            Standing::Confirmed
        } else {
            Standing::Unanswered
        }
    }

    /// Whether a bill names accounts, and the person has paid its company at each of them.
    fn names_only_paid_accounts(&self, bill: &Document) -> bool {
        let paid = self.payments.companies.get(&bill.company_id);
        !bill.account_list.is_empty()
            && paid.is_some_and(|paid| bill.accounts().all(|account| paid.contains(account)))
    }

    fn is_accepted(&self, bill: &Document) -> bool {
        self.confirmations
            .is_confirmed(&accepted_key(&bill.sender_key()))
    }

    fn is_answered(&self, bill: &Document) -> bool {
        bill.identity.answer.is_some()
            || self.is_accepted(bill)
            || self.confirmations.is_confirmed(&bill.issuer())
    }

    /// How a bill ranks against others that claim the same payment.
    fn claim_priority(&self, bill: &Document) -> ClaimPriority {
        let company = self.companies.get(bill.company_id.as_str());
        let first_origin = company.and_then(|company| company.first_origin);
        let is_second = first_origin.is_some_and(|origin| *origin != bill.origin);
        let is_unjoined_peer = bill.sender_kind() == SenderKind::Connected
            && !bill.identity.is_joined_peer
            && !self.is_answered(bill);

        match self.standing(bill) {
            Standing::Scam => ClaimPriority::Rival,
            Standing::Confirmed if !is_unjoined_peer => ClaimPriority::Trusted,
            _ if is_second && bill.origin != DocumentOrigin::File => ClaimPriority::Rival,
            _ => ClaimPriority::Unknown,
        }
    }

    /// At most one warning about the bill's sender, followed by at most one about its bank account.
    fn warnings_for(&self, bill: &Document, is_settled: bool) -> Vec<BillWarning> {
        let asks_for_nothing = match bill.subtype {
            Some(Subtype::PriceNotice) => self.imitated_sender(bill).is_none(),
            _ => bill.amount.is_none(),
        };
        let is_harmless =
            bill.category == OTHER && asks_for_nothing && bill.account_list.is_empty();
        if bill.origin == DocumentOrigin::Typed || bill.is_scam() || is_harmless {
            return Vec::new();
        }

        let sender_warning = match self.standing(bill) {
            Standing::Confirmed => None,
            _ if self.imitated_sender(bill).is_some() => Some(BillWarning::Imitation),
            _ => Some(BillWarning::UnconfirmedSender),
        };
        let is_unknown = |account: &str| !self.is_known_account(bill, account);
        let is_changed =
            |account: &str| is_unknown(account) && self.is_changed_account(bill, account);

        let account_warning = match () {
            () if bill.accounts().any(is_changed) => Some(BillWarning::AccountChanged),
            () if sender_warning.is_some() || is_settled || bill.owed().is_none() => None,
            () if self.omits_usual_account(bill) => Some(BillWarning::AccountMissing),
            () if bill.accounts().any(is_unknown) => Some(BillWarning::UnknownAccount),
            () => None,
        };
        sender_warning.into_iter().chain(account_warning).collect()
    }

    /// Where the company writes from, if an unanswered mail or peer uses its name from somewhere
    /// else. A bill that names only the company's own accounts is no imitation, since companies
    /// also bill through services. Nor is a file, which may be a download from the company's site.
    fn imitated_sender<'s>(&'s self, bill: &'s Document) -> Option<&'s str> {
        let claim = bill.identity.claim.as_ref()?;
        let sender = bill.confirmed_sender();
        if bill.sender_kind() == SenderKind::File || self.standing(bill) != Standing::Unanswered {
            return None;
        }

        let is_listed_domain = bill.has_proven_sender()
            && sender.is_some_and(|sender| {
                !sender.contains('@') && brands::find_by_domain(sender).is_some()
            });
        let usual_accounts = self.usual_accounts(bill);
        let names_own_accounts = !bill.account_list.is_empty()
            && bill
                .accounts()
                .all(|account| usual_accounts.contains(account));
        let company = self.companies.get(claim.id.as_str());
        let senders = company.map_or(&[][..], |company| company.senders.as_slice());
        let is_usual = sender.is_some_and(|sender| {
            senders.contains(&sender) || claim.domain.as_deref() == Some(sender)
        });
        if is_listed_domain || names_own_accounts || is_usual {
            return None;
        }
        senders.first().copied().or(claim.domain.as_deref())
    }

    /// Whether the person paid this account, or confirmed it for the bill's sender.
    fn is_known_account(&self, bill: &Document, account: &str) -> bool {
        self.payments.accounts.contains_key(account) || self.is_confirmed_account(bill, account)
    }

    /// Whether the person confirmed an account for the bill's sender. The empty one stands for a
    /// bill that names none.
    fn is_confirmed_account(&self, bill: &Document, account: &str) -> bool {
        let keys = [bill.issuer(), accepted_key(&bill.sender_key())];
        let is_checked = keys.iter().any(|key| {
            self.confirmations
                .confirmed_accounts(key)
                .any(|known| known == account)
        });

        // A real sender's mail account can be broken into, so saying who it is does not explain why
        // the person has so far paid another account. A direct debit may print the account that
        // pays.
        let paid = self.payments.companies.get(&bill.company_id);
        let was_paid_elsewhere = !bill.is_direct_debit && paid.is_some_and(|paid| !paid.is_empty());
        let answer = bill.identity.answer.as_ref();
        let is_in_answer =
            answer.is_some_and(|answer| answer.accounts.iter().any(|known| known == account));
        is_checked || is_in_answer && !(bill.has_proven_sender() && was_paid_elsewhere)
    }

    /// The accounts that the bill's company had.
    fn usual_accounts(&self, bill: &Document) -> BTreeSet<&'h str> {
        let paid = self.payments.companies.get(&bill.company_id);
        let mut accounts: BTreeSet<&str> = paid.into_iter().flatten().map(String::as_str).collect();
        if let Some(company) = self.companies.get(bill.company_id.as_str()) {
            accounts.extend(&company.confirmed_accounts);
            // A confirmed sender's first bill must not vouch for itself.
            if self.standing(bill) != Standing::Confirmed {
                accounts.extend(&company.first_accounts);
            } else if let Some(first) = company.first_confirmed
                && first.origin != bill.origin
            {
                accounts.extend(first.accounts());
            }
        }
        accounts
    }

    fn first_bill_of(&self, bill: &Document) -> Option<&'h Document> {
        self.first_bills.get(&account_holder(bill)?).copied()
    }

    /// Whether a bill names no account although its sender had one. It may show one in a way that
    /// can't be read.
    fn omits_usual_account(&self, bill: &Document) -> bool {
        let first = self.first_bill_of(bill);
        bill.account_list.is_empty()
            && first.is_some_and(|first| !first.account_list.is_empty())
            && !bill.is_direct_debit
            && bill.subtype != Some(Subtype::Announcement)
            && !self.is_confirmed_account(bill, "")
    }

    /// Whether an account of this bill is not among those that its sender or its company had.
    fn is_changed_account(&self, bill: &Document, account: &str) -> bool {
        let first = self.first_bill_of(bill);
        let lacked_it = |first: &Document| {
            first.is_added_later("iban") || first.accounts().all(|known| known != account)
        };
        if first.is_some_and(lacked_it) {
            return true;
        }

        let usual = self.usual_accounts(bill);
        if !usual.is_empty() {
            return !usual.contains(account);
        }

        // A company that collects its money has no usual account, so any from elsewhere is new.
        let company = self.companies.get(bill.company_id.as_str());
        let debiting_origin = company.and_then(|company| company.debiting_origin);
        if !bill.is_direct_debit && debiting_origin.is_some_and(|origin| *origin != bill.origin) {
            return true;
        }

        // A stranger can choose every time in a file, so two files that differ are both in doubt.
        // Sellers whom the person does not know may just have the same name.
        let is_of_known_company =
            bill.identity.claim.is_some() || self.payments.companies.contains_key(&bill.company_id);
        is_file(bill)
            && (is_of_known_company || bill.origin == DocumentOrigin::Collected)
            && company.is_some_and(|company| {
                let mut lists = company.accounts_in_files.iter();
                lists.any(|list| !list.contains(account))
            })
    }
}

fn is_file(document: &Document) -> bool {
    matches!(
        document.origin,
        DocumentOrigin::File | DocumentOrigin::Collected
    )
}

/// A key for the bills whose accounts are compared with that of the first one. Files and
/// unconfirmed mails have none, since a stranger could make his own the first.
fn account_holder(document: &Document) -> Option<String> {
    match document.sender_kind() {
        SenderKind::Mail | SenderKind::Connected => Some(document.sender_key()),
        SenderKind::Service => Some(format!(
            "{} {}",
            document.confirmed_sender()?,
            document.company_id
        )),
        SenderKind::UnconfirmedMail | SenderKind::File => None,
    }
}
