//! The one question about each sender, its evidence, and the routes that answer it.

use std::{
    collections::{HashMap, HashSet},
    sync::Arc,
};

use allod_api::{
    ACCOUNT_SEPARATOR, AnswerSender, BillState, BillWarning, ConfirmHarmlessSenders, DocumentJson,
    Items, ListSenders, OddBillJson, OpenValue, SenderJson, SenderKind, ShowSender, Standing,
    Subtype, Text, UndoSenderAnswer, invoice::format_with_cents, is_shared_sender,
};
use allod_bills::{
    debts::{asked_by, is_follow_up},
    document::{
        Confirmations, Document, DocumentOrigin, parse_amount,
        sender::{SenderAnswer, words_of},
    },
};
use allod_handlers::server::{Api, Reply, Routes, bad_parameter};
use allod_household_wording::bills::id_of;
use allod_protocol::model::refusal::Refusal;
use allod_text::sender_names::{is_provider, name_key, short_name_key};
use itertools::Itertools;
use rust_decimal::Decimal;

use super::{
    corrections::read_typed_currency,
    fraud_warnings::find_first,
    identity::accepted_key,
    listing::{
        self, ListedDocument, Listing,
        readings::{self, Answer},
    },
    owed,
};
use crate::{
    companies::{
        register::{CompanyEntry, Register, RegisterSources},
        sender_answers::{digest, remove_answer, store_answer},
        stored_record::{lock_register, validate_name},
    },
    excerpt, non_empty,
};

/// The most documents that one answer covers one by one. A value holds 1,024 items.
const COVERED_MAX: usize = 1_000;
/// The most bills with another account that a question shows.
const ODD_BILLS_MAX: usize = 5;
/// The fewest characters of an id that name a sender.
const ID_MIN: usize = 4;
/// One payment of the right amount may be chance, unless the names have a word this long in common.
const SHARED_WORD_MIN: usize = 4;

/// The routes that list senders and answer for them.
pub fn routes() -> Routes {
    routes!(
        "documents",
        [
            list_senders,
            one_sender,
            answer_sender,
            confirm_harmless_senders,
            undo_sender_answer
        ]
    )
}

/// The company that an answer makes a sender.
#[derive(Clone, Default)]
struct Target {
    /// The name that the person sees.
    name: String,
    /// Its name without the person's renames.
    original_name: String,
    /// Its id, if the register has it.
    id: Option<String>,
    keys: Vec<String>,
}

impl Target {
    fn of(entry: &CompanyEntry) -> Self {
        let (original_name, keys) = entry.own_name_and_keys();
        Self {
            name: entry.name.clone(),
            original_name,
            id: Some(entry.id()),
            keys,
        }
    }

    /// The company with this name or id, or else a new one.
    fn named(name: &str, register: &Register) -> Self {
        let short_key = short_name_key(name);
        let entry = register.find_payee(name);
        match entry.or_else(|| register.find_payee(&short_key)) {
            Some(entry) => Self::of(entry),
            None => Self {
                keys: vec![short_key],
                ..Self::default()
            }
            .renamed(name),
        }
    }

    fn renamed(mut self, name: &str) -> Self {
        self.keys.push(name_key(name));
        Self {
            name: name.to_owned(),
            original_name: name.to_owned(),
            id: self.id,
            keys: self.keys.into_iter().unique().collect(),
        }
    }
}

/// A sender with its documents.
struct Sender<'d> {
    json: SenderJson,
    /// The one with its usual account comes first. There is none if all were removed.
    bills: Vec<&'d ListedDocument>,
    answer: Option<Arc<SenderAnswer>>,
    suggestion: Target,
}

impl<'d> Sender<'d> {
    /// Describes the sender of these documents, of which there is at least one.
    fn new(id: &str, mut bills: Vec<&'d ListedDocument>, register: &Register) -> Self {
        // An accepted sender is asked about again for those of its bills that use a known name.
        let is_unanswered = |bill: &&ListedDocument| bill.json.standing == Standing::Unanswered;
        if bills.iter().any(is_unanswered) {
            bills.retain(is_unanswered);
        }
        let mut first_document = find_first(bills.iter().copied().flat_map(own_documents));
        let first_id = first_document.map(|document| &document.id);
        bills.sort_by_key(|bill| {
            let is_first = own_documents(bill).any(|document| Some(&document.id) == first_id);
            (!is_first, bill.document.arrival())
        });
        // Among saved mails, the warnings tell which have the usual account.
        let is_saved_mail = bills[0].document.claimed_sender().is_some();
        if is_saved_mail {
            bills.sort_by_key(|bill| {
                (
                    is_payment_doubted(&bill.json),
                    !bill.json.is_bill_or_credit(),
                    bill.document.account_list.is_empty(),
                    !bill.json.sender_fits_payments,
                    bill.json.payment.is_none(),
                    is_follow_up(&bill.document),
                    bill.document.printed_seller().is_none(),
                )
            });
            first_document = own_documents(bills[0]).max_by_key(|it| it.asks_transfer);
        }

        let first = bills[0];
        let kind = first.document.sender_kind();
        let standing = first.json.standing;
        let suggestion = match standing {
            Standing::Unanswered => suggest_company(&bills, register),
            Standing::Confirmed | Standing::Scam => Target {
                // A scam is filed under no company, so only the answer has the name that it used.
                name: match &first.document.identity.answer {
                    Some(answer) if answer.is_scam && !answer.name.is_empty() => {
                        answer.name.clone()
                    }
                    _ => first.json.name().to_owned(),
                },
                id: first.json.company_id.clone(),
                ..Target::default()
            },
        };

        // A later document of a proven sender, such as a forged reminder, may have added an
        // account.
        let accounts = match first_document {
            Some(document) if kind.is_proven() => &document.account_list,
            _ => &first.document.account_list,
        };
        let identity = &first.document.identity;
        let address = match &identity.answer {
            // A single forged bill does not make its sender a scam.
            Some(answer) if answer.is_scam => non_empty(&answer.address),
            _ if is_saved_mail => non_empty(&first.document.saved_from),
            _ => first.json.sender.clone().or(non_empty(&identity.petname)),
        };
        let described = || bills.iter().map(|bill| &bill.json);
        let unpaid = unpaid_after_yes(&bills, |bill| {
            find_payee(bill, register).is_some_and(|payee| Some(payee.id()) == suggestion.id)
        });
        let payments = bills.iter().filter_map(|bill| find_payee(bill, register));
        let payments = payments.filter(|payee| Some(payee.id()) == suggestion.id);

        let with_open = |value| {
            let mut documents = bills.iter().map(|bill| &bill.document);
            documents.find(|document| document.open_values.contains(&value))
        };
        let mut json = SenderJson {
            asks_terms: bills.iter().any(|bill| bill.asks_terms()),
            currency: with_open(OpenValue::Currency).and_then(|it| non_empty(&it.currency)),
            month_first: with_open(OpenValue::DayOrder).map(readings::is_month_first),
            direct_debit_guessed: first.document.is_prose() && first.json.is_bill_or_credit(),
            id: id.to_owned(),
            version: String::new(),
            kind,
            standing,
            answered: standing == Standing::Scam || described().any(|bill| bill.confirmed),
            address,
            company: suggestion.name.clone(),
            company_id: suggestion.id.clone(),
            own_id: non_empty(&identity.own_id)
                .or_else(|| identity.answer.as_ref()?.reported_peer()),
            author: first.json.author.clone(),
            iban: non_empty(accounts),
            direct_debit: first.json.direct_debit,
            account_changed: first.json.warnings.contains(&BillWarning::AccountChanged)
                && *accounts == first.document.account_list,
            demands_transfer: first.json.warnings.contains(&BillWarning::TransferDemand)
                && first_document.is_some_and(|document| document.asks_transfer),
            usual_sender: first.json.usual_sender.clone(),
            suspect: described().any(|bill| bill.is_suspect() && bill.state != BillState::Paid),
            harmless: false,
            odd_bills: Vec::new(),
            documents: bills.len() as u64,
            unpaid: owed::sum_to_pay(unpaid.iter()),
            first_due: unpaid.iter().filter_map(|bill| bill.due.clone()).min(),
            payments: payments.count() as u64,
        };
        if !json.demands_transfer {
            json.odd_bills = find_odd_bills(&bills, accounts);
        }
        json.harmless = standing == Standing::Unanswered
            && (kind == SenderKind::Mail || is_saved_mail && are_like_paid_bills(&bills))
            && json.payments > 0
            && first.json.sender_fits_payments
            && !described().any(DocumentJson::is_suspect);

        let mut covers = covered_digests(&bills, Document::sender_key).concat();
        covers.extend(vouched_digests(&bills));
        json.version = digest(&format!(
            "{covers} {:?} {} {accounts}",
            suggestion.id, suggestion.name
        ));

        Self {
            json,
            answer: identity.answer.clone(),
            bills,
            suggestion,
        }
    }

    /// Describes a sender of which only the answer is left, so that it can still be undone.
    fn without_documents(answer: &Arc<SenderAnswer>) -> Self {
        let standing = if answer.is_scam {
            Standing::Scam
        } else {
            Standing::Confirmed
        };
        let json = SenderJson {
            id: answer.id.clone(),
            kind: answer.kind,
            standing,
            answered: true,
            address: non_empty(&answer.address),
            company: answer.name.clone(),
            own_id: answer.reported_peer(),
            ..SenderJson::default()
        };
        Self {
            json,
            bills: Vec::new(),
            answer: Some(Arc::clone(answer)),
            suggestion: Target::default(),
        }
    }

    /// Whether it is unanswered, and the answer would change what the person owes or pays.
    fn is_asked_about(&self) -> bool {
        let matters = |bill: &&ListedDocument| {
            let is_notice = matches!(
                bill.json.subtype,
                Some(Subtype::PriceNotice | Subtype::Schedule)
            );
            let is_past = bill.json.state == BillState::Earlier
                || bill.json.state == BillState::Paid && bill.json.marked_paid;
            is_notice || bill.json.is_bill_or_credit() && !is_past
        };
        self.json.is_open() && self.bills.iter().any(matters)
    }

    /// Stores how its bills are to be read: as the person says, or else as the question showed.
    async fn confirm_terms(&self, api: &Api, mut said: Answer) -> Reply<()> {
        let Some(first) = self.bills.first() else {
            return Ok(());
        };
        if self.json.is_open() {
            let way_to_pay = Answer::as_read(&first.document).is_direct_debit;
            said = said.or(Answer {
                amount: None,
                currency: self.json.currency.clone(),
                is_month_first: self.json.month_first,
                is_direct_debit: way_to_pay,
            });
        }
        said.store(api, &first.document).await
    }

    /// Its address or its peer, as the register knows it. A service's own domain is everybody's.
    fn register_member(&self) -> Option<String> {
        let bill = &self.bills.first()?.document;
        match &bill.origin {
            DocumentOrigin::Mail(sender) if bill.has_proven_sender() || sender.contains('@') => {
                Some(sender.clone())
            }
            DocumentOrigin::Shop(id) => Some(id.clone()),
            DocumentOrigin::Unconfirmed => bill.claimed_sender().map(str::to_owned),
            _ => None,
        }
    }

    /// Builds an answer that covers what has these digests.
    fn new_answer(&self, covers: Vec<String>) -> SenderAnswer {
        // A single sender keeps the id of its question.
        let id = match covers.as_slice() {
            [only] => only.clone(),
            several => digest(&several.concat()),
        };
        SenderAnswer {
            id,
            kind: self.json.kind,
            address: self.json.address.clone().unwrap_or_default(),
            covers,
            name: self.json.company.clone(),
            ..SenderAnswer::default()
        }
    }

    /// Builds the answer that it is this company.
    fn yes(&self, target: &Target, bills: &[&ListedDocument]) -> SenderAnswer {
        // That a sender is real does not explain a change of account. A direct debit may print the
        // account that pays.
        let is_direct_debit = self.bills.iter().all(|bill| bill.json.direct_debit);
        let is_unexplained = match self.bills.first() {
            // A forger chooses the wording of a saved mail, and the company that it suggests.
            Some(first) if first.document.claimed_sender().is_some() => {
                is_payment_doubted(&first.json)
            }
            _ => {
                self.json.kind.is_proven()
                    && self.json.account_changed
                    && !is_direct_debit
                    && target.id == self.suggestion.id
            }
        };
        let mut accounts = Vec::new();
        if !is_unexplained && !self.json.demands_transfer {
            let list = self.json.iban.as_text();
            accounts.extend(list.split_terminator(ACCOUNT_SEPARATOR).map(str::to_owned));
        }

        let mut answer = SenderAnswer {
            members: self.register_member().into_iter().collect(),
            accounts,
            name: target.original_name.clone(),
            company_keys: target.keys.clone(),
            ..self.new_answer(covered_digests(bills, Document::sender_key))
        };
        answer.covers.extend(vouched_digests(bills));
        answer.covers.truncate(COVERED_MAX);
        answer
    }

    /// Builds the answer that it is a scam. Where anybody can pass for the sender, that holds only
    /// for the documents that the person saw, so that no forgery hides a real bill.
    fn scam(&self, register: &Register) -> SenderAnswer {
        let key = if self.json.kind.is_proven() {
            Document::sender_key
        } else {
            Document::document_key
        };
        let members = match self.json.kind {
            // A relationship stays listed, with a mark, until the person ends it.
            SenderKind::Mail | SenderKind::Service | SenderKind::Connected => {
                self.register_member().into_iter().collect()
            }
            SenderKind::UnconfirmedMail => {
                let own_id = self.json.own_id.as_deref();
                let entry = own_id.and_then(|id| register.find_payee(id));
                let senders = entry.into_iter().flat_map(|entry| &entry.senders);
                let unproven = senders.filter(|sender| !sender.proven).take(COVERED_MAX);
                unproven.map(|sender| sender.sender.clone()).collect()
            }
            SenderKind::File => Vec::new(),
        };
        SenderAnswer {
            is_scam: true,
            members,
            ..self.new_answer(covered_digests(&self.bills, key))
        }
    }

    /// Builds the answer that one of its bills is a scam. If a later document changed how the
    /// bill is paid, only that document is.
    fn scam_of_one(&self, id: &str) -> Option<SenderAnswer> {
        let has_id =
            |bill: &&&ListedDocument| bill.documents.iter().any(|document| document.id == id);
        let bill = self.bills.iter().find(has_id)?;
        let first = find_first(own_documents(bill))?;
        let is_redirected = |document: &&Document| {
            let mut accounts = document.accounts();
            document.asks_transfer && !first.asks_transfer
                || accounts.any(|account| !first.accounts().contains(&account))
        };

        let mut forged = bill.documents.iter().filter(is_redirected).collect_vec();
        if forged.is_empty() {
            forged.extend(own_documents(bill));
        }
        let covers = forged
            .iter()
            .map(|document| digest(&document.document_key()));
        Some(SenderAnswer {
            is_scam: true,
            address: String::new(),
            ..self.new_answer(covers.take(COVERED_MAX).collect())
        })
    }

    /// Stores an answer in place of the one that it has.
    async fn replace_answer(&self, api: &Api, answer: &SenderAnswer) -> Reply<()> {
        store_answer(api, answer).await?;
        match &self.answer {
            Some(former) if former.id != answer.id => remove_answer(api, former).await,
            _ => Ok(()),
        }
    }

    /// Every key under which the person may have confirmed it or its accounts.
    fn confirmation_keys(&self) -> HashSet<String> {
        let mut keys = HashSet::new();
        for bill in &self.bills {
            for document in own_documents(bill).chain([&bill.document]) {
                keys.insert(accepted_key(&document.sender_key()));
                keys.insert(accepted_key(&document.document_key()));
                keys.extend(readings::keys_of(document));
            }
        }
        keys
    }

    /// Takes back all that the person said about it. Undoing "scam" restores what held before.
    async fn undo(&self, api: &Api) -> Reply<()> {
        if self.json.standing != Standing::Scam {
            let keys = self.confirmation_keys();
            let forget = move |row: &mut Confirmations| {
                row.confirmed.retain(|(key, _)| !keys.contains(key));
            };
            api.shred_in_row(forget).await?;
        }

        match &self.answer {
            Some(answer) => remove_answer(api, answer).await,
            None => Ok(()),
        }
    }

    /// # Errors
    /// Fails if it is marked as a scam, or has no documents left.
    fn require_answerable(&self) -> Reply<()> {
        if self.json.standing == Standing::Scam || self.bills.is_empty() {
            return Err(bad_parameter(
                "id",
                "has an answer that must be undone first",
            ));
        }
        Ok(())
    }
}

/// The documents of a debt that came in the same way as its main one.
fn own_documents(bill: &ListedDocument) -> impl Iterator<Item = &Document> {
    let documents = bill.documents.iter();
    documents.filter(|document| document.origin == bill.document.origin)
}

/// Whether the way in which a bill asks to be paid is suspect or disputed.
fn is_payment_doubted(bill: &DocumentJson) -> bool {
    bill.is_disputed()
        || bill.warnings.contains(&BillWarning::AccountChanged)
        || bill.warnings.contains(&BillWarning::TransferDemand)
}

/// Whether each of these bills asks to be paid like one that the person's payments bear out.
/// Anybody can add a saved mail to those of a real sender.
fn are_like_paid_bills(bills: &[&ListedDocument]) -> bool {
    let way_to_pay = |bill: &Document| (bill.account_list.clone(), bill.is_direct_debit);
    let paid_ways: HashSet<_> = bills
        .iter()
        .filter(|bill| bill.json.sender_fits_payments && bill.json.payment.is_some())
        .map(|bill| way_to_pay(&bill.document))
        .collect();

    bills.iter().all(|bill| {
        let document = &bill.document;
        let asks_nothing_new = document.account_list.is_empty()
            && (is_follow_up(document) && document.owed().is_none()
                || !bill.json.is_bill_or_credit());
        !bill.json.is_disputed() && (asks_nothing_new || paid_ways.contains(&way_to_pay(document)))
    })
}

/// Takes a sender of saved mail off the harmless ones if another may be the same company. One of
/// them may have copied the other's bills, and no date tells which.
fn exclude_rivals(senders: &mut [&mut SenderJson]) {
    let counts = senders
        .iter()
        .filter(|sender| sender.standing != Standing::Scam && !sender.is_suspect_itself())
        .filter_map(|sender| Some((sender.company_id.clone()?, sender.address.as_ref()?)))
        .unique()
        .counts_by(|(company, _)| company);
    for sender in senders {
        let count = sender.company_id.as_ref().and_then(|id| counts.get(id));
        if sender.kind == SenderKind::UnconfirmedMail && count.is_some_and(|count| *count > 1) {
            sender.harmless = false;
        }
    }
}

/// Whether a sender's mail comes from this domain or address.
fn writes_from(sender: &SenderJson, typed: &str) -> bool {
    let is_at = |address: &str, domain: &str| {
        let host = address.split_once('@').map(|(_, host)| host);
        host == Some(domain) && !is_provider(domain) && !is_shared_sender(domain)
    };
    let typed = typed.to_lowercase();
    let is_mail = matches!(sender.kind, SenderKind::Mail | SenderKind::UnconfirmedMail);
    is_mail
        && sender.address.as_deref().is_some_and(|address| {
            address == typed || is_at(address, &typed) || is_at(&typed, address)
        })
}

/// The unpaid bills that name other accounts than their sender's `usual_accounts`, or that suddenly
/// demand a transfer.
fn find_odd_bills(bills: &[&ListedDocument], usual_accounts: &str) -> Vec<OddBillJson> {
    let odd = bills.iter().filter(|bill| {
        let warnings = &bill.json.warnings;
        let has_other_account = warnings.contains(&BillWarning::AccountChanged)
            && bill.document.account_list != usual_accounts;
        bill.json.state != BillState::Paid
            && (has_other_account || warnings.contains(&BillWarning::TransferDemand))
    });
    odd.take(ODD_BILLS_MAX)
        .map(|bill| OddBillJson {
            id: bill.document.id.clone(),
            reference: bill.json.reference.clone(),
            amount: bill.json.amount.clone(),
            currency: bill.json.currency.clone(),
            iban: bill.document.account_list.clone(),
        })
        .collect()
}

/// The digests of these keys of the senders' own documents.
fn covered_digests(bills: &[&ListedDocument], key: fn(&Document) -> String) -> Vec<String> {
    let keys = bills.iter().flat_map(|bill| own_documents(bill).map(key));
    let digests = keys.unique().take(COVERED_MAX).map(|key| digest(&key));
    digests.sorted().collect()
}

/// The digests by which a yes vouches for documents that came through a service. Naming another
/// company later vouches for no further one.
fn vouched_digests(bills: &[&ListedDocument]) -> Vec<String> {
    let documents = bills.iter().flat_map(|bill| {
        let is_asked = bill.json.standing == Standing::Unanswered;
        own_documents(bill).filter(move |document| is_asked || document.identity.is_vouched_for)
    });
    let keys = documents
        .filter_map(Document::vouching_key)
        .take(COVERED_MAX);
    keys.map(|key| digest(&key)).sorted().collect()
}

/// Describes those of a sender's bills that are left to pay after a yes, which joins their further
/// documents and the payments that `is_paid_to_sender` selects.
pub(super) fn unpaid_after_yes(
    bills: &[&ListedDocument],
    is_paid_to_sender: impl Fn(&ListedDocument) -> bool,
) -> Vec<DocumentJson> {
    let paths: HashSet<&String> = bills.iter().map(|bill| &bill.json.document).collect();
    let mut parts = HashMap::<&String, Vec<&Document>>::new();
    let mut wholes = Vec::new();
    for bill in bills {
        let is_joined_by_yes =
            bill.json.standing == Standing::Unanswered && bill.document.vouching_key().is_some();
        // Saying who a sender is confirms no other account, so such a bill stays out of the total.
        let has_one_sender =
            bill.document.has_proven_sender() || bill.document.claimed_sender().is_some();
        let is_redirected = has_one_sender
            && is_payment_doubted(&bill.json)
            && !bill.json.warnings.contains(&BillWarning::Imitation);
        match &bill.json.maybe_part_of {
            _ if is_redirected => {}
            Some(whole) if is_joined_by_yes && paths.contains(&whole.document) => {
                parts
                    .entry(&whole.document)
                    .or_default()
                    .extend(&bill.documents);
            }
            _ if bill.json.state == BillState::Due => wholes.push(*bill),
            _ => {}
        }
    }

    let describe = |bill: &ListedDocument| {
        let mut json = bill.json.clone();
        let Some(mut left) = json.left.as_deref().and_then(parse_amount) else {
            return Some(json);
        };
        if let Some(parts) = parts.get(&bill.json.document) {
            let all = bill.documents.iter().chain(parts.iter().copied());
            left += asked_by(all.cloned().collect()) - asked_by(bill.documents.clone());
        }
        if json.standing == Standing::Unanswered
            && !json.is_suspect()
            && !json.payment_collected
            && is_paid_to_sender(bill)
        {
            left -= bill.offered_amount().unwrap_or_default();
        }
        json.left = Some(format_with_cents(left));
        (left > Decimal::ZERO).then_some(json)
    };
    wholes.into_iter().filter_map(describe).collect()
}

/// The payee of the payment that settled a bill, or that may have.
fn find_payee<'r>(bill: &ListedDocument, register: &'r Register) -> Option<&'r CompanyEntry> {
    let key = non_empty(&name_key(&bill.json.payment.as_ref()?.payee))?;
    register.find_payee(&key)
}

/// Guesses who sent these bills: a paid company whose name they use, or the payee of their
/// payments, or another known company, or else a new one under the name that they print.
fn suggest_company(bills: &[&ListedDocument], register: &Register) -> Target {
    let first = &bills[0].document;
    let claim = first.identity.claim.as_ref();
    let claimed = claim.and_then(|claim| register.find_payee(&claim.id));
    let paid = claimed.filter(|entry| entry.paid.is_some());
    if let Some(entry) = paid.or_else(|| usual_payee(bills, register)).or(claimed) {
        return Target::of(entry);
    }
    if let Some(claim) = claim {
        return Target::named(&claim.name, register);
    }

    let is_service = first.sender_kind() == SenderKind::Service;
    let is_bare_service = is_service && !first.confirmed_sender().unwrap_or_default().contains('@');
    let printed = first.printed_seller();
    match (register.find_payee(&first.company_id), printed) {
        (Some(entry), Some(printed)) if !entry.keys.contains(&short_name_key(printed)) => {
            if is_bare_service || entry.senders.len() > 1 {
                Target::named(printed, register)
            } else {
                Target::of(entry).renamed(printed)
            }
        }
        (Some(entry), _) => Target::of(entry),
        (None, _) => {
            let names = [printed.unwrap_or_default(), &first.company, &first.title];
            let name = names.into_iter().find(|name| !name_key(name).is_empty());
            Target::named(name.unwrap_or(&first.id), register)
        }
    }
}

/// The payee whose payments fit several of these bills, or one of them and a word of its name.
fn usual_payee<'r>(bills: &[&ListedDocument], register: &'r Register) -> Option<&'r CompanyEntry> {
    let payees = bills.iter().filter_map(|bill| find_payee(bill, register));
    let counts = payees.map(CompanyEntry::id).counts();
    let (count, id) = counts.into_iter().map(|(id, count)| (count, id)).max()?;
    let payee = register.find_payee(&id)?;

    let first = &bills[0].document;
    let own_words = [words_of(&first.author), words_of(&first.company)].concat();
    let shares_word = words_of(&payee.name)
        .iter()
        .any(|word| word.len() >= SHARED_WORD_MIN && own_words.contains(word));
    (count > 1 || shares_word).then_some(payee)
}

/// All documents, with the register that they were filed by.
struct Senders {
    listing: Arc<Listing>,
    sources: RegisterSources,
    register: Arc<Register>,
}

impl Senders {
    async fn load(api: &Api) -> Reply<Self> {
        let listing = listing::load_listing(api).await?;
        let sources = RegisterSources::load_without_peers(api).await?;
        let register = sources.register();
        Ok(Self {
            listing,
            sources,
            register,
        })
    }

    /// Lists those with unpaid bills first. Then those who wrote first come first, since no
    /// stranger can choose that.
    fn all(&self) -> Vec<Sender<'_>> {
        let by_id = self
            .listing
            .documents
            .iter()
            .filter_map(|bill| Some((bill.json.sender_id.as_deref()?, bill)))
            .into_group_map();
        let answers = self.sources.answers().all().iter();
        let mut senders = answers
            .filter(|answer| !by_id.contains_key(answer.id.as_str()))
            .map(Sender::without_documents)
            .collect_vec();
        senders.extend(
            by_id
                .into_iter()
                .map(|(id, bills)| Sender::new(id, bills, &self.register)),
        );

        exclude_rivals(&mut senders.iter_mut().map(|it| &mut it.json).collect_vec());
        senders.sort_by_cached_key(|sender| {
            let arrivals = sender.bills.iter();
            let arrivals =
                arrivals.filter_map(|bill| bill.document.arrival().or(bill.document.stored));
            (
                sender.json.unpaid.count == 0,
                arrivals.min(),
                sender.json.id.clone(),
            )
        });
        senders
    }

    /// Finds the only sender whose id starts with `id`, or that writes from this domain or address.
    /// Saved mail counts only if no sender is proven to.
    fn find(&self, id: &str) -> Reply<Sender<'_>> {
        let is_named = |sender: &Sender<'_>| {
            let json = &sender.json;
            id.len() >= ID_MIN && json.id.starts_with(id) || writes_from(json, id)
        };
        let named = self.all().into_iter().filter(is_named);
        let mut found = named.max_set_by_key(|sender| sender.json.kind == SenderKind::Mail);
        if found.len() > 1 {
            return Err(bad_parameter(
                "id",
                "fits several senders, so give the id of one",
            ));
        }

        found.pop().ok_or_else(|| {
            let record = format!("sender/{}", excerpt(id));
            Refusal::NoRecord { record }.into()
        })
    }
}

async fn list_senders(api: Api, request: ListSenders) -> Reply<Items<SenderJson>> {
    let ids = match &request.company {
        Some(who) => {
            let entry = Register::find_including_hidden(&api, who).await?;
            Some(entry.ids().collect_vec())
        }
        None => None,
    };
    let senders = Senders::load(&api).await?;
    let is_wanted = |sender: &Sender<'_>| {
        let mut own_ids = sender.json.company_id.iter().chain(&sender.json.own_id);
        let is_of_company = ids
            .as_ref()
            .is_none_or(|ids| own_ids.any(|id| ids.contains(id)));
        is_of_company && (request.all || sender.is_asked_about())
    };

    let wanted = senders.all().into_iter().filter(is_wanted);
    Ok(wanted.map(|sender| sender.json).collect())
}

async fn one_sender(api: Api, ShowSender { id }: ShowSender) -> Reply<SenderJson> {
    describe(&api, &id).await
}

async fn describe(api: &Api, id: &str) -> Reply<SenderJson> {
    let senders = Senders::load(api).await?;
    let json = senders.find(id)?.json;
    Ok(json)
}

async fn answer_sender(api: Api, request: AnswerSender) -> Reply<SenderJson> {
    if request.scam && request.company.is_some() {
        return Err(bad_parameter("company", "can’t be given with scam"));
    }
    if !request.scam && request.document.is_some() {
        return Err(bad_parameter("document", "needs scam"));
    }

    let _lock = lock_register(&api).await;
    let senders = Senders::load(&api).await?;
    let sender = senders.find(&request.id)?;
    sender.require_answerable()?;
    if request
        .version
        .is_some_and(|seen| seen != sender.json.version)
    {
        return Err(bad_parameter(
            "version",
            "is not that of the present question",
        ));
    }

    if let Some(document) = &request.document {
        let id = id_of(document);
        let answer = sender.scam_of_one(id);
        let answer = answer.ok_or_else(|| bad_parameter("document", "is not this sender’s"))?;
        store_answer(&api, &answer).await?;
        return describe(&api, &answer.id).await;
    }

    if let Some(name) = &request.company {
        validate_name(name, "name")?;
    }
    if !request.scam {
        let currency = request.currency.as_deref().map(read_typed_currency);
        let said = Answer {
            amount: None,
            currency: currency.transpose()?,
            is_month_first: request.month_first,
            is_direct_debit: request.direct_debit,
        };
        sender.confirm_terms(&api, said).await?;
    }

    let answer = match &request.company {
        _ if request.scam => sender.scam(&senders.register),
        Some(name) => {
            let name = validate_name(name, "name")?;
            sender.yes(&Target::named(&name, &senders.register), &sender.bills)
        }
        None if sender.json.standing == Standing::Confirmed => {
            return Ok(SenderJson {
                asks_terms: false,
                ..sender.json
            });
        }
        None => sender.yes(&sender.suggestion, &sender.bills),
    };
    sender.replace_answer(&api, &answer).await?;
    describe(&api, &answer.id).await
}

async fn confirm_harmless_senders(
    api: Api,
    request: ConfirmHarmlessSenders,
) -> Reply<Items<SenderJson>> {
    let _lock = lock_register(&api).await;
    let seen: HashSet<String> = request.versions.into_iter().collect();
    let before = Senders::load(&api).await?;
    let mut ids = HashSet::new();
    for sender in before.all() {
        if sender.json.harmless && seen.contains(&sender.json.version) {
            let answer = sender.yes(&sender.suggestion, &sender.bills);
            store_answer(&api, &answer).await?;
            ids.insert(answer.id);
        }
    }

    let after = Senders::load(&api).await?;
    let described = after.all().into_iter().map(|sender| sender.json);
    Ok(described.filter(|json| ids.contains(&json.id)).collect())
}

async fn undo_sender_answer(api: Api, request: UndoSenderAnswer) -> Reply<SenderJson> {
    undo_answer(&api, &request.id).await
}

/// Takes back all that the person said about a sender. Returns it as it was.
pub(super) async fn undo_answer(api: &Api, id: &str) -> Reply<SenderJson> {
    let _lock = lock_register(api).await;
    let senders = Senders::load(api).await?;
    let sender = senders.find(id)?;
    sender.undo(api).await?;
    Ok(sender.json)
}

/// Confirms the accounts on `document`, which belongs to `bill`. If the bill's sender is
/// unanswered, it also says yes to the suggested company.
pub(super) async fn confirm_bill(
    api: &Api,
    bill: &ListedDocument,
    document: &Document,
) -> Reply<()> {
    let Some(id) = &bill.json.sender_id else {
        return Ok(());
    };
    let _lock = lock_register(api).await;
    Answer::as_read(&bill.document)
        .store(api, &bill.document)
        .await?;
    if bill.json.standing != Standing::Confirmed {
        let senders = Senders::load(api).await?;
        let sender = senders.find(id)?;
        sender.require_answerable()?;
        store_answer(api, &sender.yes(&sender.suggestion, &[bill])).await?;
    }

    // A demand that names no account is confirmed for this bill alone.
    let is_demand = bill.json.warnings.contains(&BillWarning::TransferDemand);
    if is_demand && bill.document.account_list.is_empty() {
        return accept(api, &bill.document.document_key(), String::new()).await;
    }
    accept(
        api,
        &bill.document.sender_key(),
        document.account_list.clone(),
    )
    .await
}

/// Accepts a private address as a company of its own, even before anything from it is stored. That
/// confirms no bank account, and no bill in a known company's name.
pub async fn accept_sender(api: &Api, address: &str) -> Reply<()> {
    let from_it = Document {
        origin: DocumentOrigin::Mail(address.to_owned()),
        ..Document::default()
    };
    accept(api, &from_it.sender_key(), String::new()).await
}

/// Takes back [`accept_sender`]. What the person has confirmed on its bills since then stays.
pub async fn unaccept_sender(api: &Api, address: &str) -> Reply<()> {
    let from_it = Document {
        origin: DocumentOrigin::Mail(address.trim().to_owned()),
        ..Document::default()
    };
    let accepted = accepted_key(&from_it.sender_key());
    let forget = move |row: &mut Confirmations| {
        row.confirmed
            .retain(|(key, accounts)| !key.eq_ignore_ascii_case(&accepted) || !accounts.is_empty());
    };
    api.shred_in_row(forget).await?;
    Ok(())
}

async fn accept(api: &Api, sender_key: &str, accounts: String) -> Reply<()> {
    let entry = (accepted_key(sender_key), accounts);
    let change = move |row: &mut Confirmations| row.confirmed.extend([entry]);
    api.change_row(change).await.map(drop)
}

#[cfg(test)]
mod tests {
    use allod_api::SettlingPaymentJson;
    use allod_bills::document::BILL;

    use super::*;
    use crate::bills::views::describe_document;

    const OURS: &str = "FR7630006000011234567890189";

    fn saved(account: &str, warnings: &[BillWarning]) -> ListedDocument {
        let document = Document {
            origin: DocumentOrigin::Unconfirmed,
            saved_from: "roux.example".to_owned(),
            category: BILL.to_owned(),
            account_list: account.to_owned(),
            ..Document::default()
        };
        ListedDocument {
            json: DocumentJson {
                standing: Standing::Unanswered,
                warnings: warnings.to_vec(),
                ..describe_document(&document)
            },
            documents: vec![document.clone()],
            document,
            is_trusted: false,
            awaited_statements: Vec::new(),
            named_payments: Vec::new(),
        }
    }

    fn sender(address: &str) -> SenderJson {
        SenderJson {
            kind: SenderKind::UnconfirmedMail,
            standing: Standing::Unanswered,
            address: Some(address.to_owned()),
            company_id: Some("company/roux".to_owned()),
            harmless: true,
            ..SenderJson::default()
        }
    }

    #[test]
    fn a_yes_to_saved_mail_confirms_no_doubted_account_even_under_another_name() {
        let register = Register::default();
        let confirmed = |bill: ListedDocument| {
            let sender = Sender::new("id", vec![&bill], &register);
            let other = Target::named("Blanc", &register);
            sender.yes(&other, &sender.bills).accounts
        };
        assert_eq!(confirmed(saved(OURS, &[])), [OURS]);
        for warning in [BillWarning::AccountChanged, BillWarning::AccountDisputed] {
            assert!(confirmed(saved(OURS, &[warning])).is_empty());
        }
    }

    #[test]
    fn saved_bills_are_harmless_only_if_each_is_paid_like_a_paid_one() {
        let mut paid = saved(OURS, &[]);
        paid.json.sender_fits_payments = true;
        paid.json.payment = Some(SettlingPaymentJson {
            record: "transaction/1".to_owned(),
            amount: "20.00".to_owned(),
            currency: "EUR".to_owned(),
            date: "2027-01-05".to_owned(),
            payee: "Roux".to_owned(),
        });

        assert!(are_like_paid_bills(&[&paid, &saved(OURS, &[])]));
        assert!(!are_like_paid_bills(&[&paid, &saved("", &[])]));
        assert!(!are_like_paid_bills(&[&saved(OURS, &[])]));
    }

    #[test]
    fn of_two_saved_senders_in_one_name_neither_is_harmless_unless_one_is_a_possible_scam() {
        for demands_transfer in [false, true] {
            let mut real = sender("roux.example");
            let mut copy = SenderJson {
                demands_transfer,
                ..sender("roux-bills.example")
            };
            exclude_rivals(&mut [&mut real, &mut copy]);
            assert_eq!(real.harmless, demands_transfer);
        }
    }

    #[test]
    fn a_sender_of_saved_mail_is_found_by_its_domain_or_address_but_not_by_its_provider() {
        for (address, typed, expected) in [
            ("roux.example", "Roux.example", true),
            ("roux.example", "bills@roux.example", true),
            ("bills@roux.example", "roux.example", true),
            ("roux@gmail.com", "gmail.com", false),
            ("roux.example", "roux", false),
        ] {
            assert_eq!(writes_from(&sender(address), typed), expected, "{typed}");
        }
    }
}
