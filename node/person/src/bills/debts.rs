//! Finds the papers that are about one debt, and what they ask for together.
//!
//! Papers belong together by themselves only if they have one issuer or came in one mail, so that
//! no stranger's paper changes a bill. For any other pair, the person is asked.

use std::collections::{BTreeMap, HashMap};

use allod_api::{ACCOUNT_SEPARATOR, Subtype};
use allod_app::server::rows::SingletonRow;
use allod_finance::{days_between, row::compact_reference};
use allod_protocol::model::codec::Coded;
use itertools::Itertools;
use jiff::civil::Date;
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};

use super::document::{BILL, CREDIT_NOTE, Document, Origin};

/// A paper is compared with this many others that share a number or an amount. A stranger can send
/// thousands.
const COMPARED_MAX: usize = 16;
/// A bill with the same number is a new version of an earlier one within this time. Numbers may
/// begin anew each year.
const REISSUED_WITHIN_DAYS: i64 = 120;
/// A reminder, a correction or a credit note follows its bill within this time.
const FOLLOWS_WITHIN_DAYS: i64 = 330;
/// Two bills of one amount that lie further apart are those of two months.
const SAME_WITHIN_DAYS: i64 = 20;
/// A reminder that asks for more than this and a fifth on top of a bill is about several.
const FEE_MAX: i64 = 40;

/// The person's answers: for the id of a paper, that of another about the same debt, or `None` if
/// it stands alone.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Joins(pub BTreeMap<String, Option<String>>);

impl Coded for Joins {}

impl SingletonRow for Joins {
    const NAME: &'static str = "documents.joins";
}

/// One debt, or a document that is none.
pub struct Debt {
    /// Its papers, oldest first.
    pub papers: Vec<Document>,
    /// The paper that states it, with the accounts and the due day of later ones.
    pub bill: Document,
    /// The day of its first paper.
    pub since: Option<Date>,
    /// What its papers ask for, without a reminder's fee. It is negative if the company owes money.
    pub owed: Option<Decimal>,
    /// The day of the last reminder, and the fee that it adds.
    pub reminder: Option<(Date, Decimal)>,
    /// What was owed when the person marked it as paid.
    pub marked: Option<Decimal>,
    /// Whether one of its papers is there only by the person's word.
    pub is_joined: bool,
}

impl Debt {
    /// `by_word` names the papers that the person joined to it.
    fn of(mut papers: Vec<Document>, by_word: &dyn Fn(&Document) -> bool) -> Self {
        papers.sort_by_cached_key(|paper| (paper.day(), follows(paper), paper.received));
        let (lead, owed) = balance(&papers, by_word);
        let marked = papers.iter().rposition(|paper| !paper.paid_by.is_empty());
        let marked = marked.map(|last| balance(&papers[..=last], by_word).1.unwrap_or_default());
        let mut bill = papers[lead].clone();
        let is_later_reminder = |paper: &&Document| {
            paper.subtype == Some(Subtype::Reminder) && paper.day() >= bill.day()
        };
        let reminders = papers.iter().filter(is_later_reminder).collect_vec();

        let fee = |reminder: &Document, owed: Decimal| {
            let fee = reminder.balance()? - owed;
            (owed > Decimal::ZERO
                && fee > Decimal::ZERO
                && fee <= Decimal::from(FEE_MAX) + owed / Decimal::from(5))
            .then_some(fee)
        };
        let reminder = reminders.last().and_then(|last| {
            Some((
                last.day()?,
                reminders
                    .iter()
                    .filter_map(|one| fee(one, owed?))
                    .max()
                    .unwrap_or_default(),
            ))
        });

        let copies = papers
            .iter()
            .filter(|paper| paper.category == BILL && paper.day() >= bill.day());
        let accounts = bill
            .accounts()
            .chain(copies.flat_map(Document::accounts))
            .unique()
            .join(ACCOUNT_SEPARATOR);
        bill.account = accounts;
        let due = reminders
            .iter()
            .filter_map(|one| one.due)
            .chain(bill.due)
            .max();
        let dated = due.and_then(|due| papers.iter().find(|paper| paper.due == Some(due)));

        if let Some(paper) = dated.or(papers
            .iter()
            .rfind(|paper| paper.category == BILL && paper.due.is_some()))
            && !bill.is_due_typed
            && paper.due != bill.due
        {
            bill.due = paper.due;
            bill.guessed.retain(|field| field != "due");
            if paper.is_guessed("due") {
                bill.guessed.push("due".to_owned());
            }
        }

        let since = papers.iter().find_map(Document::day);
        let is_joined = papers.iter().any(by_word);
        Self {
            papers,
            bill,
            since,
            owed,
            reminder,
            marked,
            is_joined,
        }
    }

    /// The numbers that a payment may quote, each with whether it is certain.
    pub fn references(&self) -> impl Iterator<Item = (String, bool)> {
        let all = self.papers.iter().map(|paper| {
            (
                compact_reference(&paper.reference),
                !paper.is_guessed("reference"),
            )
        });
        all.filter(|(reference, _)| reference.contains(|letter: char| letter.is_ascii_digit()))
    }

    /// The amounts with which one payment may have settled it, now or before a later paper.
    pub fn amounts(&self) -> Vec<Decimal> {
        let Some(owed) = self.owed else {
            return Vec::new();
        };
        if self.bill.category != BILL {
            return Vec::new();
        }

        let discounted = self
            .bill
            .discounts
            .iter()
            .map(|(_, discount)| owed - discount);
        let all = [owed, owed + self.fee()]
            .into_iter()
            .chain(discounted)
            .chain(self.papers.iter().filter_map(Document::owed));
        all.filter(|amount| *amount > Decimal::ZERO)
            .unique()
            .collect()
    }

    pub fn fee(&self) -> Decimal {
        self.reminder.map(|(_, fee)| fee).unwrap_or_default()
    }
}

/// Whether a paper speaks of an earlier bill.
fn follows(paper: &Document) -> bool {
    paper.category == CREDIT_NOTE
        || matches!(paper.subtype, Some(Subtype::Reminder | Subtype::Correction))
}

/// The place of the paper that states a debt, and what all ask for together. The papers are in the
/// order of time.
fn balance(papers: &[Document], by_word: &dyn Fn(&Document) -> bool) -> (usize, Option<Decimal>) {
    let rank = |paper: &Document| {
        let sort = match paper.subtype {
            _ if paper.category != BILL => 0,
            Some(Subtype::Reminder) => 1,
            Some(Subtype::Announcement) => 2,
            Some(Subtype::Correction) => 4,
            _ => 3,
        };

        // The first reminder has no fee yet.
        let day = if sort > 1 { paper.day() } else { None };
        (
            sort,
            !by_word(paper) || sort == 4,
            day,
            !paper.is_guessed("amount"),
            paper.file_name.ends_with(".pdf"),
        )
    };

    let lead = (0..papers.len())
        .rev()
        .max_by_key(|at| rank(&papers[*at]))
        .unwrap_or_default();
    let bill = &papers[lead];

    // A correction is often preceded by a credit note for the whole of the invoice that it
    // replaces.
    let counts = |credit: &&Document| {
        let is_for_it = compact_reference(&credit.refers_to) == compact_reference(&bill.reference);
        bill.category == BILL
            && credit.category == CREDIT_NOTE
            && (bill.subtype != Some(Subtype::Correction) || is_for_it || credit.day() > bill.day())
    };
    let credits = papers
        .iter()
        .filter(counts)
        .unique_by(|credit| (credit.amount, credit.day()))
        .filter_map(|credit| credit.amount);
    (
        lead,
        bill.balance()
            .map(|own| own - credits.map(|credit| credit.abs()).sum::<Decimal>()),
    )
}

/// Returns all debts, in the order of the documents that came first for them.
pub fn group(documents: Vec<Document>, joins: &Joins) -> Vec<Debt> {
    let mut order = Vec::from_iter(
        (0..documents.len()).filter(|at| [BILL, CREDIT_NOTE].contains(&&*documents[*at].category)),
    );
    order.sort_by_cached_key(|at| {
        (
            follows(&documents[*at]),
            documents[*at].day(),
            documents[*at].received,
        )
    });
    let mut first = Vec::from_iter(0..documents.len());
    let mut earlier = HashMap::<(String, String), Vec<usize>>::new();

    for at in order {
        let paper = &documents[at];
        let issuer = if paper.origin == Origin::Typed {
            format!("typed {}", paper.company_id)
        } else {
            paper.issuer()
        };
        let key = |number: &str| {
            Some((issuer.clone(), compact_reference(number)))
                .filter(|(_, number)| !number.is_empty())
        };
        let of_mail = if paper.mail.is_empty() {
            None
        } else {
            Some((format!("{:?}", paper.origin), paper.mail.clone()))
        };
        let keys = [key(&paper.refers_to), of_mail, key(&paper.reference)];
        let others = keys.iter().flatten().filter_map(|key| earlier.get(key));
        let mut others = others.flat_map(|all| all.iter().rev().take(COMPARED_MAX));
        if let Some(other) = others.find(|other| belongs(paper, &documents[**other]))
            && !joins.0.contains_key(&paper.id)
        {
            first[at] = first[*other];
        }

        keys.into_iter()
            .skip(1)
            .flatten()
            .for_each(|key| earlier.entry(key).or_default().push(at));
    }

    let places: HashMap<&str, usize> = documents
        .iter()
        .enumerate()
        .map(|(at, one)| (one.id.as_str(), at))
        .collect();
    for (paper, other) in &joins.0 {
        if let (Some(paper), Some(other)) = (
            places.get(paper.as_str()),
            other.as_deref().and_then(|id| places.get(id)),
        ) {
            let from = first[*paper];
            let to = first[*other];
            first
                .iter_mut()
                .filter(|own| **own == from)
                .for_each(|own| *own = to);
        }
    }

    let by_word = |paper: &Document| joins.0.get(&paper.id).is_some_and(Option::is_some);
    let mut groups = BTreeMap::<usize, Vec<Document>>::new();
    first
        .into_iter()
        .zip(documents)
        .for_each(|(first, paper)| groups.entry(first).or_default().push(paper));
    groups
        .into_values()
        .map(|papers| Debt::of(papers, &by_word))
        .collect()
}

/// Whether a paper is surely about the same debt as an earlier one of the same issuer or mail.
fn belongs(paper: &Document, other: &Document) -> bool {
    let own = compact_reference(&paper.reference);
    let its = compact_reference(&other.reference);
    let has_its_number = !own.is_empty() && own == its;
    let names_it = !its.is_empty() && compact_reference(&paper.refers_to) == its;
    let apart = days_apart(other, paper).unwrap_or_default();

    // Anybody can write a company's name into a file.
    let is_forged = paper.origin == Origin::File
        && names_another_account(paper, other)
        && !other.account.is_empty();
    match () {
        () if is_forged || differ_in_currency(paper, other) => false,
        // Any employee sends a shop's invoices. Only its owner changes one, by a correction or a
        // credit note.
        () if matches!(paper.origin, Origin::Shop(_)) && !follows(paper) => false,
        () if !paper.mail.is_empty()
            && paper.mail == other.mail
            && paper.category == other.category =>
        {
            let is_unsure =
                |number: &str, of: &Document| number.is_empty() || of.is_guessed("reference");
            let is_one_exact = paper.is_guessed("amount") != other.is_guessed("amount");
            names_it
                || paper.amount == other.amount
                    && (has_its_number
                        || is_one_exact && (is_unsure(&own, paper) || is_unsure(&its, other)))
                || has_its_number && (is_one_exact || follows(paper))
        }
        () if follows(paper) => {
            (names_it || has_its_number)
                && (-SAME_WITHIN_DAYS..=FOLLOWS_WITHIN_DAYS).contains(&apart)
        }
        // A guessed number may be the customer's, which each month's bill has.
        () if paper.is_guessed("reference") || other.is_guessed("reference") => {
            has_its_number
                && paper.amount == other.amount
                && (apart == 0 || paper.subtype != other.subtype && apart <= SAME_WITHIN_DAYS)
        }
        () => has_its_number && apart <= REISSUED_WITHIN_DAYS,
    }
}

fn days_apart(earlier: &Document, later: &Document) -> Option<i64> {
    Some(days_between(earlier.day()?, later.day()?))
}

fn differ_in_currency(one: &Document, other: &Document) -> bool {
    !one.currency.is_empty() && !other.currency.is_empty() && one.currency != other.currency
}

fn names_another_account(paper: &Document, other: &Document) -> bool {
    paper
        .accounts()
        .any(|account| !other.accounts().contains(&account))
}

/// For each debt, another that it may be a part of. `is_doubtful` says which have a warning about
/// their sender.
///
/// A doubtful paper is asked about, and never the bill that it resembles. If it names a new
/// account, nothing is asked.
pub fn likely_parts(debts: &[Debt], is_doubtful: &[bool], joins: &Joins) -> Vec<Option<usize>> {
    let mut order = Vec::from_iter((0..debts.len()).filter(|at| {
        debts[*at].owed.is_some() && [BILL, CREDIT_NOTE].contains(&&*debts[*at].bill.category)
    }));
    order.sort_by_cached_key(|at| {
        (
            follows(&debts[*at].bill),
            debts[*at].since,
            debts[*at].bill.received,
        )
    });
    let mut likely = vec![None; debts.len()];
    let mut earlier = HashMap::<String, Vec<usize>>::new();

    for at in order {
        let paper = &debts[at].bill;
        let numbers = [&paper.refers_to, &paper.reference].map(|number| compact_reference(number));
        let amount = paper
            .amount
            .map(|amount| format!("{} {}", paper.company_id, amount.abs().normalize()));
        let keys = numbers
            .into_iter()
            .chain(amount)
            .filter(|key| !key.is_empty())
            .collect_vec();
        let others = keys
            .iter()
            .filter_map(|key| earlier.get(key))
            .flat_map(|all| all.iter().rev().take(COMPARED_MAX));

        for other in others
            .copied()
            .filter(|other| resembles(paper, &debts[*other].bill))
        {
            let is_of_one = paper.issuer() == debts[other].bill.issuer();
            let (part, whole) = if is_doubtful[other] && !is_doubtful[at] && !is_of_one {
                (other, at)
            } else {
                (at, other)
            };
            let asked = &debts[part].bill;
            let bill = &debts[whole].bill;
            let is_answered = debts[part]
                .papers
                .iter()
                .chain(&debts[whole].papers)
                .any(|one| joins.0.get(&one.id) == Some(&None));

            if !is_answered
                && (is_of_one
                    || !names_another_account(asked, bill)
                    || !is_doubtful[part] && bill.account.is_empty())
            {
                likely[part].get_or_insert(whole);
            }
        }

        keys.into_iter()
            .for_each(|key| earlier.entry(key).or_default().push(at));
    }
    likely
}

/// Whether a paper may be about the debt of an earlier one that has its number or its amount.
fn resembles(paper: &Document, other: &Document) -> bool {
    let own = compact_reference(&paper.reference);
    let its = compact_reference(&other.reference);
    let is_named = |one: &Document, other: &Document| {
        !other.company_id.is_empty() && one.namesakes().contains(&other.company_id)
    };
    let has_its_number =
        !its.is_empty() && (own == its || compact_reference(&paper.refers_to) == its);
    let lacks_one = its.is_empty()
        || if follows(paper) {
            paper.refers_to.is_empty() && (own.is_empty() || paper.category != BILL)
        } else {
            own.is_empty()
        };
    let is_as_much = paper.amount.map(|amount| amount.abs()) == other.amount;
    let apart = days_apart(other, paper).unwrap_or_default();

    let fits = match follows(paper) {
        true => {
            (has_its_number || lacks_one && is_as_much)
                && (0..=FOLLOWS_WITHIN_DAYS).contains(&apart)
        }
        // Two mails that each announce the same amount are as likely two purchases.
        false => {
            let came_apart = paper
                .received_on()
                .zip(other.received_on())
                .map(|(one, other)| days_between(other, one).abs());
            let is_close = apart <= SAME_WITHIN_DAYS
                || came_apart.is_some_and(|days| days <= 2)
                    && apart <= 2 * SAME_WITHIN_DAYS
                    && paper.subtype != other.subtype;
            is_close
                && (has_its_number
                    || lacks_one && is_as_much && (paper.subtype != other.subtype || apart == 0))
        }
    };

    fits && other.category == BILL
        && !differ_in_currency(paper, other)
        && (is_named(paper, other) || is_named(other, paper))
}
