//! The documents and the payments of one debt.

use allod_api::Subtype;
use allod_bills::{debts::suggestions::suggest_joins, document::CREDIT_NOTE};
use rust_decimal::Decimal;

use super::*;

const SENDER: &str = "ondelle.fr";

fn invoice(on: i64, amount: i64) -> Document {
    Document {
        amount: Some(amount.into()),
        due: Some(day(on + 30)),
        ..bill(SENDER, on, OURS)
    }
}

/// A later document about the invoice of day 0.
fn later(on: i64, amount: i64, subtype: Option<Subtype>) -> Document {
    let category = if amount < 0 { CREDIT_NOTE } else { BILL }.to_owned();
    Document {
        subtype,
        category,
        refers_to: "F 2027/000".to_owned(),
        ..invoice(on, amount)
    }
}

fn paid(on: i64, amount: i64, quotes: &[&str]) -> Transaction {
    let quotes = quotes.iter().map(|number| (*number).to_owned()).collect();
    Transaction {
        amount: amount.into(),
        quoted_numbers: quotes,
        ..debit(on, COMPANY, "")
    }
}

/// What is left of each debt.
fn left(documents: &[Document], debits: &[Transaction], joins: &Joins) -> Vec<i64> {
    let debts = group_into_debts(documents.to_vec(), joins);
    let paid = paying(debits.to_vec());
    let verdicts = assess_debts(&debts, &paid, &Confirmations::default());
    debts
        .iter()
        .zip(verdicts)
        .map(|(debt, verdict)| verdict.ledger.remaining(debt).unwrap().try_into().unwrap())
        .collect()
}

#[test]
fn corrections_credit_notes_and_reminders_change_one_debt() {
    let first = invoice(0, 100);
    let none = Joins::default();
    let correction = later(3, 130, Some(Subtype::Correction));
    let reminder = later(40, 105, Some(Subtype::Reminder));
    let marked = Document {
        paid_by: PAID_BY_HAND.to_owned(),
        ..first.clone()
    };
    let copy = Document {
        id: "copy".to_owned(),
        ..first.clone()
    };
    let credit_again = Document {
        id: "again".to_owned(),
        ..later(9, -30, None)
    };

    for (place, (documents, debits, expected)) in [
        (vec![first.clone(), copy], vec![], 100),
        (vec![first.clone(), correction.clone()], vec![], 130),
        (
            vec![first.clone(), later(2, -100, None), correction.clone()],
            vec![paid(9, 130, &[])],
            0,
        ),
        (
            vec![first.clone(), correction.clone()],
            vec![paid(1, 100, &[])],
            30,
        ),
        (
            vec![first.clone(), correction.clone()],
            vec![paid(1, 100, &[]), paid(20, 30, &[])],
            0,
        ),
        (vec![marked.clone(), correction], vec![], 30),
        (
            vec![first.clone(), later(9, -30, None), credit_again],
            vec![],
            70,
        ),
        (
            vec![first.clone(), later(9, -30, None)],
            vec![paid(5, 100, &[])],
            -30,
        ),
        (
            vec![first.clone(), later(9, -30, None)],
            vec![paid(5, 100, &[]), paid(15, -30, &[])],
            0,
        ),
        (vec![marked, later(9, -30, None)], vec![], -30),
        (vec![first.clone(), reminder.clone()], vec![], 105),
        (
            vec![first.clone(), reminder.clone()],
            vec![paid(39, 100, &[])],
            0,
        ),
        (vec![first, reminder], vec![paid(50, 105, &[])], 0),
    ]
    .into_iter()
    .enumerate()
    {
        assert_eq!(left(&documents, &debits, &none), [expected], "{place}");
    }
}

#[test]
fn part_payments_prepayments_discounts_and_other_currencies_count() {
    let first = invoice(0, 100);
    let none = Joins::default();
    let number = ["F2027000"];
    let prepaid = Document {
        payable: Some(40.into()),
        ..first.clone()
    };
    let discounted = Document {
        discounts: vec![(day(10), 3.into())],
        ..first.clone()
    };
    let in_dollars = Document {
        currency: "USD".to_owned(),
        ..first.clone()
    };
    let converted = Transaction {
        currency: "EUR".to_owned(),
        ..paid(1, 92, &[])
    };
    let with_dollars = Transaction {
        original_amount: Some((Decimal::ONE_HUNDRED, "USD".to_owned())),
        ..converted.clone()
    };

    for (place, (document, debits, expected)) in [
        (&first, vec![paid(5, 60, &number)], 40),
        (&first, vec![paid(5, 60, &number), paid(25, 40, &[])], 0),
        (&first, vec![paid(5, 60, &[])], 100),
        (
            &first,
            vec![paid(5, 100, &number), paid(6, 100, &number)],
            0,
        ),
        (
            &first,
            vec![
                paid(5, 100, &number),
                Transaction {
                    label: "RETOURVIR".to_owned(),
                    ..paid(8, -100, &number)
                },
            ],
            100,
        ),
        (
            &first,
            vec![paid(5, 100, &number), paid(8, -100, &number)],
            0,
        ),
        (&prepaid, vec![paid(-20, 60, &number)], 40),
        (
            &prepaid,
            vec![paid(-20, 60, &number), paid(5, 40, &number)],
            0,
        ),
        (&discounted, vec![paid(9, 97, &number)], 0),
        (&discounted, vec![paid(25, 97, &number)], 3),
        (&in_dollars, vec![with_dollars], 0),
        (&in_dollars, vec![converted.clone()], 100),
    ]
    .into_iter()
    .enumerate()
    {
        assert_eq!(
            left(std::slice::from_ref(document), &debits, &none),
            [expected],
            "{place}"
        );
    }
    assert_eq!(
        settled(&[in_dollars], vec![converted], &Confirmations::default()),
        ["1?"]
    );
    assert_eq!(
        left(
            &[first, invoice(1, 50)],
            &[paid(5, 140, &["F2027000", "F2027001"])],
            &none
        ),
        [0, 10]
    );
}

#[test]
fn a_strangers_document_changes_no_bill_until_she_says_so() {
    let first = invoice(0, 100);
    let mut joins = Joins::default();
    for origin in [
        DocumentOrigin::Mail("ondelle.xyz".to_owned()),
        DocumentOrigin::Unconfirmed,
        DocumentOrigin::Shop("p-1".to_owned()),
    ] {
        for document in [
            later(3, -100, None),
            later(3, 900, Some(Subtype::Correction)),
        ] {
            let documents = [
                first.clone(),
                Document {
                    origin: origin.clone(),
                    ..document
                },
            ];
            assert_eq!(left(&documents, &[], &joins)[0], 100);
            assert_eq!(
                left(&documents, &[paid(5, 60, &["F2027000"])], &joins)[0],
                40
            );
            assert_eq!(
                suggest_joins(
                    &group_into_debts(documents.to_vec(), &joins),
                    &[false, true],
                    &joins
                ),
                [None, Some(0)]
            );
        }
    }
    let file = |document: Document| Document {
        origin: DocumentOrigin::File,
        received: None,
        ..document
    };
    let forged = [
        file(first.clone()),
        file(Document {
            account_list: HIS.to_owned(),
            ..later(3, 900, Some(Subtype::Correction))
        }),
    ];
    assert_eq!(left(&forged, &[], &joins), [100, 900]);

    let stranger = |account: &str| Document {
        reference: first.reference.clone(),
        amount: first.amount,
        ..bill("ondelle.xyz", -1, account)
    };
    let likely = |documents: [Document; 2]| {
        suggest_joins(
            &group_into_debts(documents.to_vec(), &Joins::default()),
            &[true, false],
            &Joins::default(),
        )
    };
    assert_eq!(
        likely([stranger(OURS), first.clone()]),
        [Some(1), None],
        "the real bill is never the one in doubt"
    );
    assert_eq!(likely([stranger(HIS), first.clone()]), [None, None]);

    let documents = [
        first.clone(),
        Document {
            origin: DocumentOrigin::Mail("ondelle.xyz".to_owned()),
            ..later(3, 130, Some(Subtype::Correction))
        },
    ];
    joins.0.insert(documents[1].id.clone(), Some(first.id));
    assert_eq!(left(&documents, &[], &joins), [130]);
    let history = paying(vec![Transaction {
        amount: 130.into(),
        ..debit(9, COMPANY, "F2027003")
    }]);
    let verdicts = assess_debts(
        &group_into_debts(documents.to_vec(), &joins),
        &history,
        &Confirmations::default(),
    );
    assert_eq!(
        verdicts[0].warnings,
        [UnconfirmedSender],
        "joining and paying vouch for nobody"
    );
}

#[test]
fn a_guessed_number_that_each_month_has_joins_no_bills() {
    let monthly = |on| Document {
        reference: "Kunde 77012".to_owned(),
        guessed: vec!["reference".to_owned()],
        ..invoice(on, 20)
    };
    let documents = [monthly(0), monthly(30), monthly(60)];
    let none = Joins::default();
    assert_eq!(
        left(&documents, &[paid(33, 20, &["KUNDE77012"])], &none)
            .iter()
            .sum::<i64>(),
        40
    );
    assert_eq!(
        suggest_joins(
            &group_into_debts(documents.to_vec(), &none),
            &[false; 3],
            &none
        ),
        [None; 3]
    );
}

#[test]
fn a_payment_under_another_name_is_offered_for_a_new_company_and_vouches_for_nothing() {
    let bills = [Document {
        company_id: "company/freetelecom".to_owned(),
        due: Some(day(10)),
        ..bill("freetelecom.fr", 0, HIS)
    }];
    let paid = paying(vec![debit(12, "company/free", "")]);
    assert_eq!(
        settled(&bills, paid.transactions.clone(), &Confirmations::default()),
        ["12?"]
    );
    assert_eq!(
        warnings(&bills, &paid, &Confirmations::default()),
        [[UnconfirmedSender]]
    );
}

#[test]
fn a_shops_invoice_never_replaces_one_with_a_similar_number() {
    use allod_bills::document;

    let invoice = |number: &str, total: i64| document::Document {
        id: number.to_owned(),
        origin: document::DocumentOrigin::Shop("shop".to_owned()),
        category: document::BILL.to_owned(),
        reference: number.to_owned(),
        amount: Some(total.into()),
        ..document::Document::default()
    };
    let count = |later| {
        allod_bills::debts::group_into_debts(
            vec![invoice("F-1", 500), later],
            &allod_bills::debts::grouping::Joins::default(),
        )
        .len()
    };
    assert_eq!(count(invoice("f-1", 5)), 2);

    let subtype = Some(allod_api::Subtype::Correction);
    assert_eq!(
        count(document::Document {
            subtype,
            refers_to: "F-1".to_owned(),
            ..invoice("F-2", 5)
        }),
        1
    );
}

/// What is left of the debts of a shop's documents, which all bear one date. Each is given as its
/// number, total, `refers_to` and `paid_by`, and they came a second apart or all at once.
fn left_at_shop(delivered: &[(&str, i64, &str, &str)]) -> [Vec<i64>; 2] {
    [1, 0].map(|seconds_apart| {
        let mut documents = Vec::new();
        for (place, &(number, total, refers_to, paid_by)) in (0..).zip(delivered) {
            let is_correction = total > 0 && !refers_to.is_empty();
            let base = later(0, total, is_correction.then_some(Subtype::Correction));
            let delay = jiff::SignedDuration::from_secs(place * seconds_apart);
            documents.push(Document {
                id: number.to_owned(),
                origin: DocumentOrigin::Shop("shop".to_owned()),
                received: base.received.map(|received| received + delay),
                reference: number.to_owned(),
                refers_to: refers_to.to_owned(),
                paid_by: paid_by.to_owned(),
                ..base
            });
        }
        left(&documents, &[], &Joins::default())
    })
}

#[test]
fn a_shops_last_correction_of_a_day_states_the_debt() {
    let chain = [
        ("F-8", 100, "", ""),
        ("F-9", 120, "F-8", ""),
        ("F-10", 80, "F-9", ""),
    ];
    assert_eq!(left_at_shop(&chain), [[80], [80]]);

    let paid_between = [
        ("F-1", 200, "", "me"),
        ("F-2", 250, "F-1", "me"),
        ("F-3", 300, "F-1", ""),
    ];
    assert_eq!(left_at_shop(&paid_between), [[50], [50]]);
}

#[test]
fn a_shops_credit_notes_count_in_the_order_in_which_they_came() {
    let credit_first = [("F-2", -60, "F-1", ""), ("F-1", 600, "", "me")];
    assert_eq!(left_at_shop(&credit_first)[0], [0]);

    let after_correction = |total| {
        left_at_shop(&[
            ("F-1", 500, "", ""),
            ("F-2", 550, "F-1", ""),
            ("F-3", total, "F-1", ""),
        ])
    };
    assert_eq!(after_correction(-50)[0], [500]);
    assert_eq!(after_correction(-500), [[550], [550]]);
}
