//! Where a debt stands, what changed it, and what all debts come to.

mod instalments;
mod questions;

use allod_api::{BillState, BillWarning, DocumentJson, OwedSumJson, Standing, Subtype};
use allod_bills::{
    debts::{group_into_debts, grouping::Joins, suggestions::suggest_joins},
    document::{CREDIT_NOTE, Confirmations, Document, DocumentOrigin, OTHER},
    transaction::Transaction,
};
use allod_text::row::{Cell, Row};

use super::{COMPANY, HIS, OURS, bill, day, debit, paying};
use crate::bills::{
    contract_document::{ContractDocument, ContractDocumentKind},
    earlier_answers::EarlierAnswers,
    fraud_warnings::assess_debts,
    listing::{ListedDocument, Listing, describe_all, doubts},
    owed::{sum_to_pay, sum_up},
    senders::unpaid_after_yes,
    views::{StateContext, summarize_document},
};

/// The day on which Allod stores each document.
const STORED: i64 = 100;

/// What a debt's state depends on besides its documents.
#[derive(Default)]
struct Household {
    payments: Vec<Transaction>,
    answers: EarlierAnswers,
    statements_begin: Option<i64>,
    days_since_storing: i64,
    /// How many days before today the statements end.
    statements_age: i64,
    part_payments: Vec<(String, String)>,
}

impl Household {
    fn list(&self, documents: &[Document]) -> Listing {
        let documents = documents.iter().map(|it| super::answered(it, OURS));
        let debts = group_into_debts(documents.collect(), &Joins::default());
        let history = paying(self.payments.clone());
        let confirmations = Confirmations {
            confirmed: self.part_payments.iter().cloned().collect(),
            ..Confirmations::default()
        };
        let assessments = assess_debts(&debts, &history, &confirmations);
        let context = StateContext {
            earlier_answers: &self.answers,
            statements_begin: self.statements_begin.map(day),
            statements_end: Some(day(STORED + self.days_since_storing - self.statements_age)),
            today: day(STORED + self.days_since_storing),
        };

        let is_doubtful = Vec::from_iter(assessments.iter().map(|it| !it.is_trusted));
        let suggestions = suggest_joins(&debts, &is_doubtful, &Joins::default());
        let mut documents = describe_all(debts, &assessments, &context);
        doubts::mark(&mut documents, &suggestions);
        Listing {
            documents,
            statements_begin: context.statements_begin,
            statements_end: context.statements_end,
        }
    }

    fn describe(&self, documents: &[Document]) -> DocumentJson {
        let mut documents = self.list(documents).documents;
        assert_eq!(documents.len(), 1);
        documents.remove(0).json
    }

    fn state_of(&self, document: Document) -> BillState {
        self.describe(&[document]).state
    }
}

/// A bill of this day that names no due day.
fn invoice(on: i64, amount: i64) -> Document {
    Document {
        amount: Some(amount.into()),
        stored: Some(format!("{}T12:00:00Z", day(STORED)).parse().unwrap()),
        ..bill("ondelle.fr", on, OURS)
    }
}

fn due_on(due: i64, document: Document) -> Document {
    Document {
        due: Some(day(due)),
        ..document
    }
}

/// A further document about the invoice of day 90.
fn further(on: i64, amount: i64, subtype: Subtype) -> Document {
    Document {
        subtype: Some(subtype),
        refers_to: "F-2027-090".to_owned(),
        ..invoice(on, amount)
    }
}

fn shown(sum: &OwedSumJson) -> String {
    let amounts = sum
        .amounts
        .iter()
        .map(|sum| format!("{} {}", sum.amount, sum.currency));
    format!("{}: {}", sum.count, Vec::from_iter(amounts).join(", "))
}

#[test]
fn a_bill_stays_due_with_or_without_a_due_day_however_old_it_gets() {
    for statements_begin in [None, Some(0)] {
        let years_later = Household {
            statements_begin,
            days_since_storing: 2_000,
            ..Household::default()
        };
        let debited = Document {
            is_direct_debit: true,
            ..due_on(95, invoice(90, 20))
        };

        for (document, is_overdue) in [
            (invoice(90, 20), false),
            (due_on(95, invoice(90, 20)), true),
            (debited, false),
        ] {
            let json = years_later.describe(&[document]);
            assert_eq!((json.state, json.overdue), (BillState::Due, is_overdue));
        }
    }
}

#[test]
fn a_bill_is_overdue_only_if_the_statements_go_on_past_its_due_day() {
    let three_weeks_later = Household {
        days_since_storing: 21,
        statements_age: 21,
        ..Household::default()
    };

    for (due, is_overdue, awaits_statement) in [
        (STORED - 1, true, false),
        (STORED, false, true),
        (STORED + 20, false, true),
        (STORED + 21, false, false),
    ] {
        let json = three_weeks_later.describe(&[due_on(due, invoice(90, 20))]);
        assert_eq!(json.overdue, is_overdue, "{due}");
        assert_eq!(json.awaits_statement, awaits_statement, "{due}");
        assert_eq!(json.as_of, Some(day(STORED).to_string()));
    }
}

#[test]
fn a_bill_from_before_the_statements_waits_for_one_answer() {
    let mut household = Household::default();
    assert_eq!(household.state_of(invoice(39, 20)), BillState::Earlier);
    assert_eq!(household.state_of(invoice(40, 20)), BillState::Due);

    household.statements_begin = Some(20);
    assert_eq!(household.state_of(invoice(19, 20)), BillState::Earlier);
    assert_eq!(household.state_of(invoice(20, 20)), BillState::Due);
    assert_eq!(
        household.state_of(due_on(110, invoice(19, 20))),
        BillState::Due,
        "its time to pay has not ended"
    );

    household.answers.record(&invoice(19, 20).id, false);
    assert_eq!(household.state_of(invoice(19, 20)), BillState::Due);
}

#[test]
fn the_total_has_what_is_left_in_each_currency_and_no_credit() {
    let household = Household {
        payments: vec![Transaction {
            quoted_numbers: vec!["F2027080".to_owned()],
            ..debit(82, COMPANY, "")
        }],
        statements_begin: Some(10),
        ..Household::default()
    };
    let documents = [
        due_on(90, invoice(80, 100)),
        Document {
            is_direct_debit: true,
            ..invoice(81, 7)
        },
        Document {
            currency: "CHF".to_owned(),
            ..invoice(83, 50)
        },
        Document {
            category: CREDIT_NOTE.to_owned(),
            ..invoice(84, 212)
        },
        invoice(85, -3),
        invoice(1, 900),
        invoice(2, -40),
    ];

    let owed = sum_up(&household.list(&documents));
    assert_eq!(shown(&owed.total), "2: 50.00 CHF, 80.00 EUR");
    assert_eq!(shown(&owed.overdue), "1: 80.00 EUR");
    assert_eq!(shown(&owed.by_debit), "1: 7.00 EUR");
    assert_eq!(shown(&owed.credit), "2: 215.00 EUR");
    assert_eq!(shown(&owed.earlier), "2: 900.00 EUR");
}

#[test]
fn a_collected_statement_only_suggests_its_payments() {
    let collected = |payment: Transaction| Transaction {
        collected_from: Some("bank.csv".to_owned()),
        ..payment
    };
    let payment = debit(95, COMPANY, "F2027090");
    let mut household = Household {
        payments: vec![collected(payment.clone())],
        ..Household::default()
    };
    let unpaid = [invoice(90, 20)];
    let json = household.describe(&unpaid);
    assert!(json.state == BillState::Due && json.payment_collected);
    assert_eq!(sum_up(&household.list(&unpaid)).statements[0].bills, 1);

    let named = Document {
        paid_by: payment.record.clone(),
        ..invoice(90, 20)
    };
    assert_eq!(household.state_of(named), BillState::Paid);

    // Nor does it undo a real payment.
    let returned = Transaction {
        amount: (-20).into(),
        ..debit(97, COMPANY, "RETOUR")
    };
    household.payments = vec![payment, collected(returned)];
    assert_eq!(household.describe(&unpaid).state, BillState::Paid);
    assert_eq!(sum_up(&household.list(&unpaid)).statements.len(), 1);
}

#[test]
fn a_late_payment_a_card_and_a_payment_after_a_bill_without_an_amount_settle() {
    let state = |document: Document, payment: Transaction| {
        let household = Household {
            payments: vec![payment],
            statements_begin: Some(0),
            ..Household::default()
        };
        household.state_of(document)
    };
    let by_card = Transaction {
        is_card_payment: true,
        ..debit(88, COMPANY, "")
    };
    let without_amount = || Document {
        amount: None,
        ..invoice(90, 0)
    };

    for (paid_on, expected) in [(61, BillState::Paid), (62, BillState::Due)] {
        assert_eq!(state(invoice(1, 20), debit(paid_on, COMPANY, "")), expected);
    }
    assert_eq!(state(invoice(90, 20), by_card), BillState::Paid);
    assert_eq!(
        state(without_amount(), debit(95, COMPANY, "")),
        BillState::Paid
    );
    assert_eq!(
        state(without_amount(), debit(85, COMPANY, "")),
        BillState::Due
    );
}

#[test]
fn each_change_is_listed_even_if_its_document_is_backdated() {
    let backdated = Document {
        date: Some(day(89)),
        ..further(92, 130, Subtype::Correction)
    };
    let documents = [
        invoice(90, 100),
        backdated,
        due_on(120, further(99, 135, Subtype::Reminder)),
    ];

    let changes = Household::default().describe(&documents).changes;
    let changes = changes.iter().map(|change| {
        [&change.before, &change.after, &change.due].map(|text| text.as_deref().unwrap_or("-"))
    });
    assert_eq!(
        Vec::from_iter(changes),
        [
            ["100.00", "130.00", "-"],
            ["130.00", "135.00", "2027-05-01"]
        ]
    );
}

#[test]
fn a_printed_seller_a_shared_sender_and_a_new_account_join_no_documents() {
    let joins = Joins::default();
    for origin in [
        DocumentOrigin::File,
        DocumentOrigin::Collected,
        DocumentOrigin::Mail("ondelle via @sendgrid.net".to_owned()),
    ] {
        let documents = [invoice(90, 249), further(92, 749, Subtype::Correction)];
        let documents = documents.map(|document| Document {
            origin: origin.clone(),
            ..document
        });
        let debts = group_into_debts(documents.to_vec(), &joins);
        assert_eq!(suggest_joins(&debts, &[false; 2], &joins), [None, Some(0)]);
    }

    let redirected = Document {
        account_list: HIS.to_owned(),
        ..further(99, 249, Subtype::Reminder)
    };
    let debts = group_into_debts(vec![invoice(90, 249), redirected], &joins);
    assert_eq!((debts.len(), &*debts[0].bill.account_list), (2, OURS));

    let of_seller = |author: &str| Document {
        author: author.to_owned(),
        ..invoice(90, 20)
    };
    let sellers = vec![of_seller("Roux"), of_seller("Blanc")];
    assert_eq!(group_into_debts(sellers, &joins).len(), 2);
}

#[test]
fn fields_that_a_shop_adds_to_its_invoice_raise_and_hide_nothing() {
    let given = |fields: &[(&str, &str)]| {
        let cells = fields.iter().map(|(field, text)| Cell {
            field: (*field).to_owned(),
            text: (*text).to_owned(),
            ..Cell::default()
        });
        let row = Row {
            id: format!("{}1", allod_protocol::sharing::gift::ID_PREFIX),
            cells: cells.collect(),
            ..Row::default()
        };
        Document::from_invoice(&row, "shop".to_owned(), "Cave", None)
    };

    let invoice = given(&[
        ("number", "7"),
        ("total", "249"),
        ("amount", "749"),
        ("payable", "749"),
        ("direct_debit", "true"),
        ("paid_by", "me"),
    ]);
    assert_eq!(invoice.balance(), Some(249.into()));
    assert!(!invoice.is_direct_debit && invoice.paid_by.is_empty());
    assert_eq!(given(&[("total", "749")]).category, OTHER);
}

#[test]
fn a_due_day_or_an_account_that_a_shop_adds_later_is_a_change() {
    let delivered = Document {
        origin: DocumentOrigin::Shop("c-1".to_owned()),
        account_list: HIS.to_owned(),
        ..due_on(95, invoice(90, 20))
    };
    let adding = |fields: &[&str]| {
        Household::default().describe(&[Document {
            added_later: fields.iter().map(|field| (*field).to_owned()).collect(),
            ..delivered.clone()
        }])
    };

    let harmless = adding(&["text"]);
    assert!(harmless.changes.is_empty() && !harmless.is_suspect());

    let redirected = adding(&["due", "iban"]);
    assert_eq!(redirected.changes[0].due, Some(day(95).to_string()));
    assert_eq!(redirected.changes[0].iban.as_deref(), Some(HIS));
    assert!(redirected.is_suspect());
}

#[test]
fn credit_notes_of_one_amount_and_day_count_once_for_each_number() {
    let credit = |id: &str, number: &str| Document {
        id: id.to_owned(),
        category: CREDIT_NOTE.to_owned(),
        reference: number.to_owned(),
        refers_to: "F-2027-090".to_owned(),
        ..invoice(92, -10)
    };
    let documents = [
        invoice(90, 100),
        credit("first", "A-1"),
        credit("copy", "A-1"),
        credit("second", "A-2"),
    ];
    let left = Household::default().describe(&documents).left;
    assert_eq!(left.as_deref(), Some("80.00"));
}

#[test]
fn only_a_recent_document_that_is_confirmed_and_not_suspect_feeds_a_contract() {
    let kind_after = |change: fn(&mut ListedDocument)| {
        let mut listing = Household::default().list(&[invoice(90, 20)]);
        let mut listed = listing.documents.remove(0);
        listed.json.standing = Standing::Confirmed;
        change(&mut listed);
        ContractDocument::read(&listed, day(STORED)).map(|document| document.kind)
    };
    assert!(kind_after(|_| {}) == Some(ContractDocumentKind::Unpaid));

    let doubts: [fn(&mut ListedDocument); 7] = [
        |listed| listed.json.standing = Standing::Unanswered,
        |listed| listed.json.standing = Standing::Scam,
        |listed| listed.json.warnings.push(BillWarning::Imitation),
        |listed| listed.json.warnings.push(BillWarning::AccountChanged),
        |listed| listed.json.in_doubt = true,
        |listed| listed.document.category = CREDIT_NOTE.to_owned(),
        |listed| listed.document.due = Some(day(STORED - 431)),
    ];
    for (number, doubt) in doubts.into_iter().enumerate() {
        assert!(kind_after(doubt).is_none(), "case {number}");
    }
}

/// A household that sent 20 euros to a payee of another name, quoting the invoice of day 90.
fn paying_under_another_name() -> Household {
    Household {
        payments: vec![Transaction {
            quoted_numbers: vec!["F2027090".to_owned()],
            ..debit(92, "company/roux", "")
        }],
        ..Household::default()
    }
}

#[test]
fn a_yes_to_a_smaller_payment_leaves_the_rest_to_pay() {
    let mut household = paying_under_another_name();
    let documents = [invoice(90, 100)];
    let offered = household.list(&documents).documents.remove(0);
    assert_eq!(offered.json.left.as_deref(), Some("100.00"));
    assert!(offered.json.payment_is_part);
    let whole = household.list(&[invoice(90, 20)]).documents.remove(0);
    assert!(!whole.json.payment_is_part);

    household.part_payments = vec![Confirmations::part_payment(
        &documents[0].id,
        "transaction/92",
    )];
    let json = household.describe(&documents);
    assert_eq!(json.state, BillState::Due);
    assert_eq!(json.left.as_deref(), Some("80.00"));
}

#[test]
fn the_question_about_a_sender_counts_what_is_left_after_a_yes() {
    let credit = Document {
        category: CREDIT_NOTE.to_owned(),
        refers_to: "F-2027-080".to_owned(),
        ..invoice(85, -5)
    };
    let documents = [invoice(80, 100), credit, invoice(90, 20)].map(|document| Document {
        origin: DocumentOrigin::Mail("ondelle via @xero.com".to_owned()),
        ..document
    });
    let mut bills = paying_under_another_name().list(&documents).documents;
    bills[1].json.maybe_part_of = Some(summarize_document(&documents[0]));
    for bill in &mut bills {
        bill.json.standing = Standing::Unanswered;
    }

    let bills = Vec::from_iter(&bills);
    let left = |is_payee: bool| shown(&sum_to_pay(unpaid_after_yes(&bills, |_| is_payee).iter()));
    assert_eq!(left(true), "1: 95.00 EUR");
    assert_eq!(left(false), "2: 115.00 EUR");
}

#[test]
fn of_imported_files_with_one_number_only_a_copy_stays_out_of_the_total() {
    let files = [("first", 100), ("prepaid", 0), ("copy", 100)].map(|(id, payable)| Document {
        id: id.to_owned(),
        origin: DocumentOrigin::File,
        payable: Some(payable.into()),
        ..invoice(90, 100)
    });
    let joins = Joins::default();
    let debts = group_into_debts(files.to_vec(), &joins);
    assert_eq!(suggest_joins(&debts, &[false; 3], &joins)[2], Some(0));

    let is_second_in_doubt = |first: &Document| {
        let bills = [first.clone(), files[2].clone()];
        Household::default().list(&bills).documents[1].json.in_doubt
    };
    assert!(is_second_in_doubt(&files[0]));
    assert!(!is_second_in_doubt(&files[1]));
}

#[test]
fn a_question_that_would_change_a_bill_puts_both_in_doubt_unless_a_stranger_raises_it() {
    let credit = Document {
        category: CREDIT_NOTE.to_owned(),
        ..invoice(92, -96)
    };
    let mut bills = Household::default()
        .list(&[invoice(90, 96), credit])
        .documents;
    assert!(bills[0].json.in_doubt && bills[1].json.in_doubt);
    assert_eq!(
        bills[0].json.maybe_parts[0].document,
        bills[1].json.document
    );
    let named = bills[1].json.maybe_part_of.as_ref().unwrap();
    assert_eq!(named.document, bills[0].json.document);

    bills[1].json.standing = Standing::Unanswered;
    doubts::mark(&mut bills, &[None, Some(0)]);
    assert!(bills[0].json.is_owed());

    // Whether or not the second mail is about the first, that one is to pay.
    let again = Document {
        reference: String::new(),
        ..due_on(120, invoice(115, 96))
    };
    let owed = sum_up(&Household::default().list(&[due_on(120, invoice(90, 96)), again]));
    assert_eq!(shown(&owed.total), "1: 96.00 EUR");
    assert_eq!(shown(&owed.in_doubt), "1: 96.00 EUR");
}

#[test]
fn a_balance_that_the_next_bill_carries_over_counts_once() {
    let next = Document {
        payable: Some(130.into()),
        ..invoice(90, 70)
    };
    let documents = [invoice(60, 60), next];
    let mut household = Household::default();
    assert_eq!(
        household.describe(&documents).left.as_deref(),
        Some("130.00")
    );

    household.payments = vec![Transaction {
        amount: 60.into(),
        ..debit(92, COMPANY, "")
    }];
    assert_eq!(
        household.describe(&documents).left.as_deref(),
        Some("70.00")
    );
}

#[test]
fn a_reminder_that_deducts_a_part_payment_keeps_its_fee() {
    let part = Transaction {
        quoted_numbers: vec!["F2027090".to_owned()],
        ..debit(92, COMPANY, "")
    };
    let rest = Transaction {
        amount: 85.into(),
        ..debit(101, COMPANY, "")
    };
    let asking = |amount| further(99, amount, Subtype::Reminder);
    let with_total = Document {
        payable: Some(85.into()),
        ..asking(100)
    };

    for (reminder, payments, expected) in [
        (asking(85), vec![part.clone()], "85.00"),
        (asking(105), vec![part.clone()], "85.00"),
        (asking(80), vec![part.clone()], "80.00"),
        (asking(85), vec![part.clone(), rest.clone()], "0.00"),
        (with_total.clone(), vec![part], "85.00"),
        (with_total.clone(), vec![], "85.00"),
        (with_total, vec![rest], "0.00"),
        // It may be about one instalment.
        (asking(30), vec![], "100.00"),
    ] {
        let household = Household {
            payments,
            ..Household::default()
        };
        let left = household.describe(&[invoice(90, 100), reminder]).left;
        assert_eq!(left.as_deref(), Some(expected));
    }
}

#[test]
fn a_forgery_beside_the_real_account_has_one_changed_account_and_is_not_left_to_pay() {
    let forged = Document {
        account_list: format!("{HIS}, {OURS}"),
        ..invoice(90, 595)
    };
    let bills = Household::default()
        .list(&[invoice(80, 100), forged])
        .documents;
    assert_eq!(bills[1].json.changed_accounts, [HIS]);

    let unpaid = unpaid_after_yes(&Vec::from_iter(&bills), |_| false);
    assert_eq!(shown(&sum_to_pay(unpaid.iter())), "1: 100.00 EUR");
}

#[test]
fn only_the_last_balance_of_a_running_account_is_owed_to_the_person() {
    let balance = |on, amount, account: &str| Document {
        category: CREDIT_NOTE.to_owned(),
        subtype: Some(Subtype::Balance),
        customer_number: account.to_owned(),
        ..invoice(on, amount)
    };
    let credit = |documents: &[Document]| {
        let owed = sum_up(&Household::default().list(documents));
        shown(&owed.credit)
    };

    let both = [balance(60, -212, ""), balance(90, -128, "")];
    assert_eq!(credit(&both), "1: 128.00 EUR");
    let two_accounts = [balance(60, -212, "1"), balance(90, -128, "2")];
    assert_eq!(credit(&two_accounts), "2: 340.00 EUR");
    let used_up = Household::default().list(&[balance(60, -212, ""), invoice(90, 30)]);
    assert_eq!(sum_up(&used_up).credit.count, 0);
}

#[test]
fn a_credit_note_without_an_amount_puts_its_bill_in_doubt() {
    let unread = Document {
        category: CREDIT_NOTE.to_owned(),
        amount: None,
        refers_to: "F-2027-090".to_owned(),
        ..invoice(95, 0)
    };
    let listing = Household::default().list(&[invoice(90, 100), unread.clone()]);
    let bill = &listing.documents[0].json;
    assert!(bill.in_doubt);
    assert_eq!(bill.maybe_parts[0].document, unread.record_path());

    let entered = Document {
        amount: Some(10.into()),
        ..unread
    };
    let owed = sum_up(&Household::default().list(&[invoice(90, 100), entered]));
    assert_eq!(shown(&owed.total), "1: 90.00 EUR");
}
