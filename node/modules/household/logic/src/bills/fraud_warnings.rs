//! Decides the standing of each bill's sender, and which warnings the bill gets.
//!
//! Fraudsters choose their domain and name, the printed seller, every date on the bill and how many
//! bills they send. So no rule goes by a name or a date:
//!
//! 1. A sender is unanswered until the person says who it is. A payment is only evidence.
//! 2. An unanswered sender that uses the name of a company which writes from elsewhere imitates it,
//!    unless the person's payments bear its bills out.
//! 3. A bank account that differs from the company's is a warning until it is paid or confirmed.
//!    Where saved mails differ and nothing shows which is the company's, all of them are in doubt.
//! 4. So is a sudden demand for a transfer, in the name of a company that collects its money.

use std::collections::{BTreeSet, HashMap, HashSet};

use allod_api::{BillWarning, DocumentJson, SenderKind, Standing, Subtype};
use allod_bills::{
    debts::Debt,
    document::{BILL, Confirmations, Document, DocumentOrigin, OTHER},
    payment_matching::{self, ClaimPriority, ledger::Ledger},
    transaction::PaymentHistory,
};
use allod_finance::payee::brands;
use allod_text::account::{self, Account};
use itertools::Itertools;
use rust_decimal::Decimal;

use super::{
    identity::accepted_key,
    saved_mail::{self, UsualAccount},
    track_record::TrackRecord,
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
    /// Whether the person's payments leave no doubt that it is the company.
    fits_payments: bool,
    /// Where a transfer would go, unless the company collects its money.
    pub account_to_pay: Option<Account>,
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
        json.sender_fits_payments = self.fits_payments;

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

        if let Some(claim) = bill.claim_key() {
            return Some(digest(&claim));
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
    let unmatched = SenderHistory::new(debts, &[], payment_history, confirmations);
    let priorities = debts
        .iter()
        .map(|debt| unmatched.claim_priority(debt))
        .collect_vec();
    let ledgers =
        payment_matching::match_payments(debts, &priorities, payment_history, confirmations);

    // The matched payments may show which account on a sender's saved mails is the usual one.
    let mut history = SenderHistory::new(debts, &ledgers, payment_history, confirmations);
    history.records = TrackRecord::of_all(debts, &ledgers, |debt| history.is_odd(debt));

    let assess = |(debt, ledger): (&Debt, Ledger<'p>)| {
        let bill = &debt.bill;
        let is_settled = !ledger.payments.is_empty()
            && ledger
                .remaining(debt)
                .is_none_or(|left| left <= Decimal::ZERO);
        let standing = history.standing(bill);
        let warnings = history.warnings_for(debt, is_settled);
        let mut changed_accounts = Vec::new();
        if warnings.contains(&BillWarning::AccountChanged) {
            let changed = history.changed_accounts(debt);
            changed_accounts.extend(changed.iter().map(Account::to_string));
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
                fits_payments: history.fits_payments(bill),
                account_to_pay: history.account_to_pay(debt),
            },
        }
    };
    debts.iter().zip(ledgers).map(assess).collect()
}

/// Finds the one of a sender's documents that has its usual account. [`Document::arrival`]
/// decides, so that neither repeating nor backdating makes a new account the usual one.
pub fn find_first<'d>(documents: impl IntoIterator<Item = &'d Document>) -> Option<&'d Document> {
    let documents = Vec::from_iter(documents);
    let first = documents.iter().copied().min_by_key(|it| precedence(it))?;

    // A mail that announces a bill need not name the account. If it does, no later file
    // overrules it.
    let earlier = documents.into_iter().filter(|document| {
        document.category == BILL
            && !document.account_list.is_empty()
            && document.arrival() < first.arrival()
    });
    earlier.min_by_key(|it| it.arrival()).or(Some(first))
}

/// Orders documents by their arrival, with those last that may omit the account.
fn precedence(document: &Document) -> impl Ord + use<> {
    let may_omit_account =
        document.category != BILL || document.subtype == Some(Subtype::Announcement);
    (
        document.category == OTHER,
        may_omit_account,
        document.arrival(),
    )
}

/// What all bills under one company's name show about it.
#[derive(Default)]
struct CompanyHistory<'h> {
    /// The first bill of its first sender, among those whose time of arrival is known.
    first_bill: Option<&'h Document>,
    /// The [`account_holder`] of each sender that bills under its name.
    holders: HashSet<String>,
    /// The first bill of its first confirmed sender.
    first_confirmed: Option<&'h Document>,
    /// The addresses of its confirmed senders.
    senders: Vec<&'h str>,
    /// Where its first confirmed bill that is paid by direct debit came from.
    debiting_origin: Option<&'h DocumentOrigin>,
    /// The accounts that the person confirmed for it.
    confirmed_accounts: BTreeSet<Account>,
    /// The accounts on the first bills of its confirmed senders.
    first_accounts: BTreeSet<Account>,
    /// The accounts on each of its files.
    accounts_in_files: BTreeSet<BTreeSet<Account>>,
}

/// What earlier bills, payments and answers show about each sender.
struct SenderHistory<'h> {
    payments: &'h PaymentHistory,
    confirmations: &'h Confirmations,
    /// The first bill of each sender, by [`account_holder`]. For saved mail, it is the one with the
    /// usual account.
    first_bills: HashMap<String, &'h Document>,
    /// The senders of saved mail that have none, each with the accounts that all its bills name.
    disputes: HashMap<String, BTreeSet<Account>>,
    companies: HashMap<&'h str, CompanyHistory<'h>>,
    /// By [`Document::sender_key`]. It is empty until the payments are matched.
    records: HashMap<String, TrackRecord>,
}

impl<'h> SenderHistory<'h> {
    /// `ledgers` are in the order of `debts`, or empty before the payments are matched.
    fn new(
        debts: &'h [Debt],
        ledgers: &[Ledger<'_>],
        payments: &'h PaymentHistory,
        confirmations: &'h Confirmations,
    ) -> Self {
        let documents = debts.iter().flat_map(|debt| &debt.documents);
        let documents = documents.filter(|document| !document.is_scam());
        let by_holder = documents
            .clone()
            .filter(|document| document.category != OTHER)
            .filter_map(|document| Some((account_holder(document)?, document)))
            .into_group_map();

        let mut history = Self {
            payments,
            confirmations,
            first_bills: HashMap::new(),
            disputes: HashMap::new(),
            companies: HashMap::new(),
            records: HashMap::new(),
        };
        let paid = saved_mail::find_paid(debts, ledgers);
        for (holder, bills) in by_holder {
            history.add_holder(holder, bills, &paid);
        }

        let by_arrival = |document: &&Document| (document.category == OTHER, document.arrival());
        for document in documents.sorted_by_key(by_arrival) {
            history.add(document);
        }
        history.companies.remove("");
        history
    }

    /// Notes which of the bills of an [`account_holder`] has its usual account.
    fn add_holder(&mut self, holder: String, bills: Vec<&'h Document>, paid: &HashSet<&str>) {
        if bills.iter().all(|bill| bill.claimed_sender().is_none()) {
            self.first_bills
                .extend(find_first(bills).map(|first| (holder, first)));
            return;
        }

        let is_known = |bill: &Document, account: &Account| {
            let paid_accounts = self.payments.companies.get(&bill.company_id);
            paid_accounts.is_some_and(|accounts| accounts.contains(account))
                || self.is_confirmed_account(bill, account)
        };
        match UsualAccount::find(&bills, paid, is_known) {
            UsualAccount::On(bill) => {
                self.first_bills.insert(holder, bill);
            }
            UsualAccount::Disputed { shared } => {
                self.disputes.insert(holder, shared);
            }
        }
    }

    fn add(&mut self, document: &'h Document) {
        let is_bill = document.category != OTHER;
        let is_confirmed = self.standing(document) == Standing::Confirmed;
        let first = self.first_bill_of(document);
        let confirmed_accounts = document
            .accounts()
            .filter(|account| is_confirmed && self.is_confirmed_account(document, account))
            .collect_vec();

        let company = self.companies.entry(&document.company_id).or_default();
        company.confirmed_accounts.extend(confirmed_accounts);
        if is_bill && is_file(document) && !document.account_list.is_empty() {
            let accounts = document.accounts().collect();
            company.accounts_in_files.insert(accounts);
        }
        if is_bill {
            company.holders.extend(account_holder(document));
        }
        if is_bill && let Some(first) = first {
            company.first_bill.get_or_insert(first);
            if is_confirmed {
                company.first_confirmed.get_or_insert(first);
                company.first_accounts.extend(first.accounts());
            }
            if is_confirmed && is_only_collected(document) {
                company.debiting_origin.get_or_insert(&document.origin);
            }
        }
        if let Some(sender) = document.mail_sender()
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
            && paid.is_some_and(|paid| bill.accounts().all(|account| paid.contains(&account)))
    }

    fn is_accepted(&self, bill: &Document) -> bool {
        self.confirmations
            .is_confirmed(&accepted_key(&bill.sender_key()))
    }

    fn is_answered(&self, bill: &Document) -> bool {
        bill.identity.answer.is_some() || self.is_accepted(bill)
    }

    /// How a bill ranks against others that claim the same payment.
    fn claim_priority(&self, debt: &Debt) -> ClaimPriority {
        let bill = &debt.bill;
        let is_second = self.earlier_senders_bill(bill).is_some();
        let is_unjoined_peer = bill.sender_kind() == SenderKind::Connected
            && !bill.identity.is_joined_peer
            && !self.is_answered(bill);

        match self.standing(bill) {
            Standing::Scam => ClaimPriority::Rival,
            // A forgery may ask for the usual amount, and must not take the real bill's payment.
            _ if self.is_odd(debt) => ClaimPriority::Rival,
            Standing::Confirmed if !is_unjoined_peer => ClaimPriority::Trusted,
            _ if is_second && bill.origin != DocumentOrigin::File => ClaimPriority::Rival,
            _ => ClaimPriority::Unknown,
        }
    }

    /// Whether a debt asks to be paid in another way than its sender's first bill, and the person
    /// has not agreed to that.
    fn is_odd(&self, debt: &Debt) -> bool {
        let bill = &debt.bill;
        let Some(first) = self.first_bill_of(bill) else {
            return false;
        };

        let has_new_account = bill.accounts().any(|account| {
            !self.is_known_account(bill, &account) && is_new_since(first, debt, &account)
        });
        has_new_account || !first.asks_transfer && self.is_unchecked_demand(debt)
    }

    /// At most one warning about the bill's sender, followed by at most one about how to pay it.
    fn warnings_for(&self, debt: &Debt, is_settled: bool) -> Vec<BillWarning> {
        let bill = &debt.bill;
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
        let is_unknown = |account: Account| !self.is_known_account(bill, &account);

        let account_warning = match () {
            () if !is_settled && self.is_sudden_demand(debt) => Some(BillWarning::TransferDemand),
            () if !self.changed_accounts(debt).is_empty() => Some(BillWarning::AccountChanged),
            () if self.is_disputed(bill) => Some(BillWarning::AccountDisputed),
            () if sender_warning.is_some() || is_settled || bill.owed().is_none() => None,
            () if self.is_left_to_company(debt) || self.paid_account(bill).is_some() => None,
            () if self.omits_usual_account(bill) => Some(BillWarning::AccountMissing),
            () if self.has_paid_bills_with_its_accounts(bill) => None,
            () if bill.accounts().any(is_unknown) => Some(BillWarning::UnknownAccount),
            () => None,
        };
        sender_warning.into_iter().chain(account_warning).collect()
    }

    /// Where the company writes from, if an unanswered mail or peer uses its name from somewhere
    /// else. A bill that names only the company's own accounts is no imitation, since companies
    /// also bill through services. Nor is a file, which may be a download from the company's site,
    /// or a sender whose bills the person keeps paying.
    fn imitated_sender<'s>(&'s self, bill: &'s Document) -> Option<&'s str> {
        let claim = bill.identity.claim.as_ref()?;
        let sender = bill.mail_sender();
        if bill.sender_kind() == SenderKind::File || self.standing(bill) != Standing::Unanswered {
            return None;
        }

        let is_listed_domain = (bill.has_proven_sender() || bill.claimed_sender().is_some())
            && sender.is_some_and(|sender| {
                !sender.contains('@') && brands::find_by_domain(sender).is_some()
            });
        let usual_accounts = self.usual_accounts(bill);
        let names_own_accounts = !bill.account_list.is_empty()
            && bill
                .accounts()
                .all(|account| usual_accounts.contains(&account));
        let company = self.companies.get(claim.id.as_str());
        let senders = company.map_or(&[][..], |company| company.senders.as_slice());
        let is_usual = sender.is_some_and(|sender| {
            senders.contains(&sender) || claim.domain.as_deref() == Some(sender)
        });
        let is_established = self
            .record_of(bill)
            .is_some_and(TrackRecord::is_established);
        if is_listed_domain || names_own_accounts || is_usual || is_established {
            return None;
        }
        senders.first().copied().or(claim.domain.as_deref())
    }

    /// Whether the person's payments bear out the bill's sender. Where another one bills under the
    /// same name, that takes several.
    fn fits_payments(&self, bill: &Document) -> bool {
        let company = self.companies.get(bill.company_id.as_str());
        let has_rival = company.is_some_and(|company| company.holders.len() > 1);
        self.record_of(bill).is_some_and(|record| {
            record.was_paid_beyond_doubt() && (!has_rival || record.is_established())
        })
    }

    /// Whether the person keeps paying bills of this sender that name the same accounts. Many
    /// statements show no accounts, so nothing else could vouch for them.
    fn has_paid_bills_with_its_accounts(&self, bill: &Document) -> bool {
        self.record_of(bill).is_some_and(|record| {
            record.is_established()
                && record.was_paid_beyond_doubt()
                && bill.accounts().all(|account| record.has_account(&account))
        })
    }

    /// Whether the bill's company collects its money, by the statements or by its own bills.
    fn is_collected_by_company(&self, bill: &Document) -> bool {
        let company = self.companies.get(bill.company_id.as_str());
        self.payments.debiting_companies.contains(&bill.company_id)
            || company.is_some_and(|company| company.debiting_origin.is_some())
            || self.first_bill_of(bill).is_some_and(is_only_collected)
    }

    /// Whether a debt asks for no transfer, since its company collects it.
    fn is_left_to_company(&self, debt: &Debt) -> bool {
        let bill = &debt.bill;
        !asks_transfer(debt)
            && (bill.is_direct_debit || self.payments.debiting_companies.contains(&bill.company_id))
    }

    /// Whether a debt asks for a transfer in the name of a company that collects its money, and the
    /// person has neither checked that nor paid its accounts.
    fn is_unchecked_demand(&self, debt: &Debt) -> bool {
        let bill = &debt.bill;
        if bill.owed().is_none() || !asks_transfer(debt) || !self.is_collected_by_company(bill) {
            return false;
        }

        if bill.account_list.is_empty() {
            let key = accepted_key(&bill.document_key());
            return !self.confirmations.is_confirmed(&key);
        }
        bill.accounts().any(|account| {
            !self.payments.accounts.contains(&account) && !self.is_checked_account(bill, &account)
        })
    }

    /// Whether a debt is an unchecked demand, and unlike those bills of its sender that were paid.
    fn is_sudden_demand(&self, debt: &Debt) -> bool {
        let bill = &debt.bill;
        let is_usual = self.record_of(bill).is_some_and(|record| {
            if bill.account_list.is_empty() {
                record.asks_for_transfers()
            } else {
                bill.accounts().all(|account| record.has_account(&account))
            }
        });
        !is_usual && self.is_unchecked_demand(debt)
    }

    /// The account to which a transfer would go: one that the person has paid, or else the first.
    fn account_to_pay(&self, debt: &Debt) -> Option<Account> {
        let bill = &debt.bill;
        let is_collected = self.is_left_to_company(debt) || self.is_unchecked_demand(debt);
        if is_collected && bill.origin != DocumentOrigin::Typed {
            return None;
        }
        self.paid_account(bill).or_else(|| bill.accounts().next())
    }

    /// The first of a bill's accounts that the person has paid.
    fn paid_account(&self, bill: &Document) -> Option<Account> {
        bill.accounts()
            .find(|account| self.payments.accounts.contains(account))
    }

    /// Whether the person paid this account, or confirmed it for the bill's sender.
    fn is_known_account(&self, bill: &Document, account: &Account) -> bool {
        self.payments.accounts.contains(account) || self.is_confirmed_account(bill, account)
    }

    /// Whether the person checked a bill of this sender that names the account.
    fn is_checked_account(&self, bill: &Document, account: &Account) -> bool {
        let key = accepted_key(&bill.sender_key());
        let lists = self.confirmations.confirmed_lists(&key);
        let mut checked = lists.flat_map(account::split);
        checked.contains(account)
    }

    /// Whether the person checked an account, or saw it when they said who the bill's sender is.
    fn is_confirmed_account(&self, bill: &Document, account: &Account) -> bool {
        // A real sender's mail account can be broken into, so saying who it is does not explain why
        // the person has so far paid another account. A direct debit may print the account that
        // pays.
        let paid = self.payments.companies.get(&bill.company_id);
        let was_paid_elsewhere = !bill.is_direct_debit && paid.is_some_and(|paid| !paid.is_empty());
        let answer = bill.identity.answer.as_ref();
        let seen = answer.into_iter().flat_map(|answer| &answer.accounts);
        let is_in_answer = seen.flat_map(|text| account::split(text)).contains(account);
        self.is_checked_account(bill, account)
            || is_in_answer && !(bill.has_proven_sender() && was_paid_elsewhere)
    }

    /// The accounts that the bill's company had.
    fn usual_accounts(&self, bill: &Document) -> BTreeSet<Account> {
        let paid = self.payments.companies.get(&bill.company_id);
        let mut accounts = paid.cloned().unwrap_or_default();
        if let Some(earlier) = self.earlier_senders_bill(bill)
            && self.record_of(earlier).is_some_and(TrackRecord::was_paid)
        {
            accounts.extend(earlier.accounts());
        }
        if let Some(company) = self.companies.get(bill.company_id.as_str()) {
            accounts.extend(company.confirmed_accounts.iter().cloned());
            // A confirmed sender's first bill must not vouch for itself.
            if self.standing(bill) != Standing::Confirmed {
                accounts.extend(company.first_accounts.iter().cloned());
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

    /// The first bill under the name of this one's company, if it came from somewhere else.
    fn earlier_senders_bill(&self, bill: &Document) -> Option<&'h Document> {
        let first = self.companies.get(bill.company_id.as_str())?.first_bill;
        first.filter(|first| first.origin != bill.origin)
    }

    fn record_of(&self, bill: &Document) -> Option<&TrackRecord> {
        self.records.get(&bill.sender_key())
    }

    /// Whether a bill names an unknown account that another one of its sender lacks, while none of
    /// them is known to be the usual one.
    fn is_disputed(&self, bill: &Document) -> bool {
        let shared = account_holder(bill).and_then(|holder| self.disputes.get(&holder));
        shared.is_some_and(|shared| {
            bill.accounts()
                .any(|account| !shared.contains(&account) && !self.is_known_account(bill, &account))
        })
    }

    /// Whether a bill names no account although its sender had one. It may show one in a way that
    /// can't be read.
    fn omits_usual_account(&self, bill: &Document) -> bool {
        let first = self.first_bill_of(bill);
        let key = accepted_key(&bill.sender_key());
        bill.account_list.is_empty()
            && first.is_some_and(|first| !first.account_list.is_empty())
            && !bill.is_direct_debit
            && bill.subtype != Some(Subtype::Announcement)
            && !self.confirmations.confirmed_lists(&key).any(str::is_empty)
    }

    /// The accounts of a debt that are unknown, and that its sender or its company did not have.
    fn changed_accounts(&self, debt: &Debt) -> Vec<Account> {
        let unknown = debt.bill.accounts();
        unknown
            .filter(|account| !self.is_known_account(&debt.bill, account))
            .filter(|account| self.is_changed_account(debt, account))
            .collect()
    }

    fn is_changed_account(&self, debt: &Debt, account: &Account) -> bool {
        let bill = &debt.bill;
        let first = self.first_bill_of(bill);
        if first.is_some_and(|first| is_new_since(first, debt, account)) {
            return true;
        }

        // A company that collects its money has no usual account, so any from elsewhere is new.
        let usual = self.usual_accounts(bill);
        let company = self.companies.get(bill.company_id.as_str());
        let debiting_origin = company.and_then(|company| company.debiting_origin);
        let is_from_elsewhere = debiting_origin.is_some_and(|origin| *origin != bill.origin);
        if is_from_elsewhere && !bill.is_direct_debit {
            return !usual.contains(account);
        }

        // The accounts in a footer need not be the one that collects, or the one that was paid.
        let record = self.record_of(bill);
        let is_beside_paid_account = self.paid_account(bill).is_some()
            && record.is_some_and(|record| record.has_account(account));
        if self.is_left_to_company(debt) || is_beside_paid_account {
            return false;
        }
        if !usual.is_empty() {
            return !usual.contains(account);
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

/// Whether any document of a debt asks for a transfer.
fn asks_transfer(debt: &Debt) -> bool {
    debt.documents.iter().any(|document| document.asks_transfer)
}

/// Whether a bill says that it is collected, and asks for no transfer.
const fn is_only_collected(bill: &Document) -> bool {
    bill.is_direct_debit && !bill.asks_transfer
}

/// Whether the `first` bill of a debt's sender lacked one of the debt's accounts. A footer on a
/// direct debit changes nothing if that bill had no account, unless anybody can have written it.
fn is_new_since(first: &Document, debt: &Debt, account: &Account) -> bool {
    if first.account_list.is_empty() {
        let bill = &debt.bill;
        return !bill.is_direct_debit || asks_transfer(debt) || bill.claimed_sender().is_some();
    }
    first.is_added_later("iban") || !first.accounts().contains(account)
}

fn is_file(document: &Document) -> bool {
    matches!(
        document.origin,
        DocumentOrigin::File | DocumentOrigin::Collected
    )
}

/// A key for the bills whose accounts are compared with that of the first one. Files and
/// unconfirmed mails have none, since a stranger could make his own the first. Saved mail has one,
/// but only a yes confirms the first account.
fn account_holder(document: &Document) -> Option<String> {
    match document.sender_kind() {
        SenderKind::Mail | SenderKind::Connected => Some(document.sender_key()),
        SenderKind::Service => Some(format!(
            "{} {}",
            document.confirmed_sender()?,
            document.company_id
        )),
        SenderKind::UnconfirmedMail => document.claim_key(),
        SenderKind::File => None,
    }
}
