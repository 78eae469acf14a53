//! Who a sender is taken for, before and after the person's answer.

use allod_api::{
    BillWarning::{AccountChanged, Imitation, UnconfirmedSender},
    DocumentJson, Standing, Subtype,
};
use allod_bills::{
    debts::{group_into_debts, grouping::Joins},
    document::{CREDIT_NOTE, Confirmations, Document, DocumentOrigin, OTHER, sender::SenderAnswer},
    transaction::PaymentHistory,
};

use super::{HIS, OURS, account, bill};
use crate::{
    bills::{
        fraud_warnings::assess_debts,
        identity::{accepted_key, identify},
        views::describe_document,
    },
    companies::{
        register::Register,
        sender_answers::{SenderAnswers, digest},
    },
};

const AQUA: &str = "company/aqualoire";

/// What is known besides the documents.
#[derive(Default)]
struct Home {
    answers: SenderAnswers,
    confirmations: Confirmations,
    payments: PaymentHistory,
}

impl Home {
    /// A home in which the person said yes to the sender of [`genuine`].
    fn with_genuine_confirmed() -> Self {
        let mut home = Self::default();
        home.answer(&genuine().sender_key(), false, &[OURS]);
        home
    }

    fn answer(&mut self, key: &str, is_scam: bool, accounts: &[&str]) {
        self.answers.add(SenderAnswer {
            id: digest(key),
            is_scam,
            covers: vec![digest(key)],
            accounts: accounts.iter().map(|it| (*it).to_owned()).collect(),
            ..SenderAnswer::default()
        });
    }

    fn describe(&self, documents: &[Document]) -> Vec<DocumentJson> {
        let mut documents = documents.to_vec();
        let register = Register::default();
        identify(
            &mut documents,
            &register,
            &self.answers,
            &self.confirmations,
        );
        let debts = group_into_debts(documents, &Joins::default());
        let assessments = assess_debts(&debts, &self.payments, &self.confirmations);

        let mut described = Vec::new();
        for (debt, assessment) in debts.iter().zip(assessments) {
            let mut json = describe_document(&debt.bill);
            assessment.sender.describe(&debt.bill, &mut json);
            json.warnings = assessment.warnings;
            described.push(json);
        }
        described
    }

    /// Describes a document that came after [`genuine`].
    fn describe_second(&self, document: Document) -> DocumentJson {
        self.describe(&[genuine(), document]).remove(1)
    }
}

fn printing(author: &str, sender: &str, on: i64, account: &str) -> Document {
    Document {
        author: author.to_owned(),
        company_id: String::new(),
        ..bill(sender, on, account)
    }
}

fn genuine() -> Document {
    printing("Aqua Loire", "eaux.example", 0, OURS)
}

#[test]
fn a_known_name_from_elsewhere_is_an_imitation_in_any_spelling() {
    let home = Home::with_genuine_confirmed();
    assert!(home.describe(&[genuine()])[0].is_trusted());

    for (author, sender) in [
        ("AQUA-LOIRE SAS", "other.example"),
        ("Aqu\u{430} L\u{43e}ire", "other.example"),
        ("Aqua L0ire", "other.example"),
        ("AQUA LOlRE Service Clients", "other.example"),
        ("Ａｑｕａ Loire", "other.example"),
        ("Comptabilité", "aqua-l0ire.example"),
        ("Aqua Loire Service Clients", "other.example"),
        ("Comptabilité", "factures-aqua-loire.example"),
    ] {
        let forged = home.describe_second(printing(author, sender, 1, ""));
        assert_eq!(forged.warnings, [Imitation], "{author}");
        assert_eq!(forged.usual_sender.as_deref(), Some("eaux.example"));
        assert_eq!((forged.company, forged.company_id), (None, None));
    }

    let by_mail = Document {
        display_name: "Aqua Loire".to_owned(),
        ..printing("", "service.example", 1, "")
    };
    assert_eq!(home.describe_second(by_mail).warnings, [Imitation]);

    let stranger = home.describe_second(printing("Roux", "roux.example", 1, HIS));
    assert_eq!(stranger.warnings, [UnconfirmedSender]);
}

#[test]
fn an_umlaut_makes_no_other_name_however_it_is_spelled() {
    for (known, printed) in [
        ("Maler Köhler", "Maler Koehler"),
        ("Weiss Mueller", "Weiß Müller"),
    ] {
        let real = printing(known, "maler.example", 0, OURS);
        let mut home = Home::default();
        home.answer(&real.sender_key(), false, &[OURS]);

        let described = home.describe(&[real, printing(printed, "other.example", 1, HIS)]);
        assert_eq!(described[1].warnings, [Imitation, AccountChanged]);
    }
}

#[test]
fn a_domain_that_adds_a_word_to_a_confirmed_one_is_an_imitation() {
    let real = printing("Peintures Roux", "atelier-roux.example", 0, OURS);
    let mut home = Home::default();
    home.answer(&real.sender_key(), false, &[OURS]);

    let forged = printing("Comptabilité", "atelier-roux-sarl.example", 1, HIS);
    let described = home.describe(&[real, forged]);
    assert_eq!(described[1].warnings, [Imitation, AccountChanged]);
}

#[test]
fn a_sender_with_a_word_of_a_known_name_and_its_very_amount_is_an_imitation() {
    let billing = |author, sender, account, amount: &str| Document {
        amount: amount.parse().ok(),
        ..printing(author, sender, 0, account)
    };
    let is_imitation = |author, real_amount, amount| {
        let real = billing("City of Elmbrook", "cityhall.example", OURS, real_amount);
        let mut home = Home::default();
        home.answer(&real.sender_key(), false, &[OURS]);
        let other = billing(author, "payments.example", HIS, amount);
        home.describe(&[real, other])[1]
            .warnings
            .contains(&Imitation)
    };

    assert!(is_imitation("Elmbrook Water Billing", "87.14", "87.14"));
    assert!(!is_imitation("Elmbrook Water Billing", "87.14", "61.37"));
    assert!(!is_imitation("Elmbrook Roofing", "50.00", "50.00"));
    assert!(!is_imitation("Oakley Roofing", "87.14", "87.14"));
}

#[test]
fn a_stranger_cannot_make_another_sender_look_like_a_scam() {
    let first = printing("Aqua Loire", "aqua-bills.example", -1, HIS);
    let described = Home::default().describe(&[first, genuine()]);
    assert!(described.iter().all(|bill| !bill.is_suspect()));
}

#[test]
fn a_bill_through_a_service_is_red_only_with_another_account_and_until_it_is_answered() {
    let mut home = Home::with_genuine_confirmed();
    let through = |on, account| printing("Aqua Loire", "aqualoire via @xero.com", on, account);
    assert_eq!(
        home.describe_second(through(1, OURS)).warnings,
        [UnconfirmedSender]
    );
    assert_eq!(
        home.describe_second(through(1, HIS)).warnings,
        [Imitation, AccountChanged]
    );

    home.answer(&through(1, HIS).sender_key(), false, &[HIS]);
    assert!(home.describe_second(through(30, HIS)).is_trusted());
    assert!(!home.describe_second(through(30, "")).is_trusted());
}

#[test]
fn confirming_a_bill_vouches_for_nobody_who_can_borrow_its_sender() {
    let warnings_after_yes = |bills: &[Document]| {
        let mut home = Home::default();
        home.answer(&bills[0].sender_key(), false, &[OURS]);
        Vec::from_iter(home.describe(bills).into_iter().map(|bill| bill.warnings))
    };

    let unconfirmed = [0, 1].map(|on| Document {
        origin: DocumentOrigin::Unconfirmed,
        ..printing("Roux", "", on, OURS)
    });
    assert_eq!(
        warnings_after_yes(&unconfirmed),
        [vec![], vec![UnconfirmedSender]]
    );

    let through = [(0, OURS), (30, OURS), (31, ""), (32, HIS)]
        .map(|(on, to)| printing("Roux", "roux via @sendgrid.net", on, to));
    let expected = [
        vec![],
        vec![],
        vec![UnconfirmedSender],
        vec![UnconfirmedSender, AccountChanged],
    ];
    assert_eq!(warnings_after_yes(&through), expected);
}

#[test]
fn a_connected_company_or_a_collected_file_gains_nothing_by_a_known_name() {
    let home = Home::with_genuine_confirmed();
    let from = |origin: DocumentOrigin, name: &str| {
        home.describe_second(Document {
            origin,
            company: name.to_owned(),
            ..printing("", "", 1, "")
        })
    };
    let peer = || DocumentOrigin::Shop("c-1".to_owned());

    for origin in [peer(), DocumentOrigin::Collected, DocumentOrigin::File] {
        let claimed = from(origin, "Aqua Loire");
        assert_eq!(claimed.standing, Standing::Unanswered);
        assert_eq!(claimed.company, None);
    }
    assert_eq!(from(peer(), "Cave").company_id.as_deref(), Some("c-1"));
    assert!(from(DocumentOrigin::File, "Cave").is_trusted());
    assert!(!from(DocumentOrigin::Collected, "Cave").is_trusted());
}

#[test]
fn connected_companies_with_one_name_are_asked_about_until_the_forger_is_known() {
    let from = |id: &str, name: &str, on| Document {
        origin: DocumentOrigin::Shop(id.to_owned()),
        company: name.to_owned(),
        ..printing("", "", on, "")
    };
    let standings = |home: &Home, documents: &[Document]| {
        Vec::from_iter(
            home.describe(documents)
                .into_iter()
                .map(|bill| bill.standing),
        )
    };

    for copy in ["Cave-2", "C\u{430}ve"] {
        let mut home = Home::default();
        let documents = [from("c-1", "Cave", 0), from("c-2", copy, 40)];
        assert_eq!(standings(&home, &documents), [Standing::Unanswered; 2]);

        home.answer(&documents[1].sender_key(), true, &[]);
        assert_eq!(
            standings(&home, &documents),
            [Standing::Confirmed, Standing::Scam]
        );
    }

    let documents = [from("c-1", "Cave", 0), from("c-2", "Mill", 40)];
    assert_eq!(
        standings(&Home::default(), &documents),
        [Standing::Confirmed; 2]
    );
}

#[test]
fn saying_who_a_sender_is_explains_no_change_of_account() {
    let mut home = Home::default();
    home.answer(&genuine().sender_key(), false, &[OURS]);
    let later = home.describe_second(printing("Aqua Loire", "eaux.example", 30, HIS));
    assert_eq!(later.standing, Standing::Confirmed);
    assert_eq!(later.warnings, [AccountChanged]);
    assert!(home.describe(&[genuine()])[0].warnings.is_empty());

    let paid = [account(HIS)].into();
    home.payments.companies.insert(AQUA.to_owned(), paid);
    assert_eq!(home.describe(&[genuine()])[0].warnings, [AccountChanged]);
}

#[test]
fn one_forged_bill_is_a_scam_without_its_sender_and_is_no_measure_for_accounts() {
    let mut home = Home::default();
    let forged = printing("Aqua Loire", "eaux.example", -1, HIS);
    home.answer(&genuine().sender_key(), false, &[]);
    home.answer(&forged.document_key(), true, &[]);

    let described = home.describe(&[forged, genuine()]);
    assert_eq!(described[0].standing, Standing::Scam);
    assert!(described[1].is_trusted());
}

#[test]
fn an_accepted_private_address_is_asked_about_only_under_a_known_name() {
    let mut home = Home::with_genuine_confirmed();
    let private = |author| printing(author, "jean@orange.fr", 1, "");
    let key = accepted_key(&private("").sender_key());
    home.confirmations.confirmed.insert((key, String::new()));

    assert!(home.describe_second(private("Ramonage Roux")).is_trusted());
    assert_eq!(
        home.describe_second(private("Aqua Loire")).warnings,
        [Imitation]
    );
}

#[test]
fn unconfirmed_mails_with_one_name_and_account_share_a_question() {
    let documents = [(0, OURS), (30, OURS), (31, HIS)].map(|(on, account)| Document {
        origin: DocumentOrigin::Unconfirmed,
        ..printing("Roux", "", on, account)
    });
    let described = Home::default().describe(&documents);
    assert_eq!(described[0].sender_id, described[1].sender_id);
    assert_ne!(described[0].sender_id, described[2].sender_id);
}

#[test]
fn a_name_with_its_words_in_another_order_leads_to_the_question() {
    let mut home = Home::with_genuine_confirmed();
    let private = printing("Loire Aqua", "jean@orange.fr", 1, "");
    let key = accepted_key(&private.sender_key());
    home.confirmations.confirmed.insert((key, String::new()));

    let described = home.describe_second(private);
    assert_eq!(described.standing, Standing::Unanswered);
    assert_eq!(described.claims.as_deref(), Some("Aqua Loire"));
}

#[test]
fn a_yes_to_a_user_of_a_service_joins_the_documents_that_it_was_about_and_no_later_one() {
    let through = |on| printing("Roux", "roux via @xero.com", on, OURS);
    let credit = |on| Document {
        category: CREDIT_NOTE.to_owned(),
        refers_to: through(0).reference,
        ..through(on)
    };
    let documents = [through(0), credit(5), credit(9)];
    let mut home = Home::default();
    assert_eq!(home.describe(&documents).len(), 3);

    home.answer(&documents[0].sender_key(), false, &[OURS]);
    for document in &documents[..2] {
        home.answer(&document.vouching_key().unwrap(), false, &[OURS]);
    }
    let described = home.describe(&documents);
    let numbers = described.iter().map(|bill| bill.reference.as_deref());
    assert_eq!(
        Vec::from_iter(numbers),
        [Some("F-2027-000"), Some("F-2027-009")]
    );
}

#[test]
fn keeping_the_mail_of_a_second_address_under_a_kept_name_confirms_nothing() {
    let documents = [
        ("leroux44@orange.fr", 0, OURS),
        ("leroux.44@orange.fr", 9, HIS),
    ];
    let documents =
        documents.map(|(sender, on, account)| printing("Yann Leroux", sender, on, account));
    let mut home = Home::default();
    for document in &documents {
        let key = accepted_key(&document.sender_key());
        home.confirmations.confirmed.insert((key, String::new()));
    }

    let described = home.describe(&documents);
    assert!(described[0].is_trusted());
    assert_eq!(described[1].warnings, [Imitation, AccountChanged]);

    for document in &documents {
        home.answer(&document.sender_key(), false, &[]);
    }
    assert_eq!(home.describe(&documents)[1].warnings, [AccountChanged]);
}

#[test]
fn keeping_an_address_confirms_no_name_that_an_unanswered_sender_used_first() {
    let kept = |on| printing("Aqua Loire", "inkasso@gmail.com", on, HIS);
    let mut home = Home::default();
    let key = accepted_key(&kept(0).sender_key());
    home.confirmations.confirmed.insert((key, String::new()));

    for described in home.describe(&[genuine(), kept(5)]) {
        assert_eq!(described.warnings, [UnconfirmedSender]);
    }
    assert!(home.describe_second(kept(-5)).is_trusted());

    home.answer(&genuine().sender_key(), false, &[OURS]);
    assert_eq!(
        home.describe_second(kept(5)).warnings,
        [Imitation, AccountChanged]
    );
}

#[test]
fn an_account_from_elsewhere_is_a_change_for_a_company_that_only_debits() {
    let debited = Document {
        is_direct_debit: true,
        ..printing("Aqua Loire", "eaux.example", 0, "")
    };
    let mut home = Home::default();
    home.answer(&debited.sender_key(), false, &[]);
    let mailed = printing("Aqua Loire", "other.example", 1, HIS);
    home.answer(&mailed.sender_key(), false, &[]);
    let dropped = Document {
        origin: DocumentOrigin::Collected,
        ..printing("Aqua Loire", "", 2, HIS)
    };

    for document in [mailed, dropped] {
        let described = home.describe(&[debited.clone(), document]);
        assert!(described[0].is_trusted());
        assert!(described[1].warnings.contains(&AccountChanged));
    }
}

#[test]
fn keeping_an_address_confirms_no_later_one_with_its_name_or_a_near_address() {
    let plumber = |on| printing("Le Goff Plomberie", "yann.legoff44@orange.fr", on, OURS);
    for (author, address) in [
        ("Le Goff Plomberie", "chantier@gmail.com"),
        ("Comptabilité", "yann.legoff.44@orange.fr"),
        ("Comptabilité", "yann.leg0ff@gmail.com"),
    ] {
        let documents = [printing(author, address, 5, HIS), plumber(0), plumber(9)];
        let mut home = Home::default();
        for document in &documents {
            let key = accepted_key(&document.sender_key());
            home.confirmations.confirmed.insert((key, String::new()));
        }

        let described = home.describe(&documents);
        assert_eq!(described[0].warnings, [Imitation, AccountChanged]);
        assert!(described[1..].iter().all(DocumentJson::is_trusted));
    }
}

#[test]
fn a_price_notice_or_a_peer_in_a_known_name_is_an_imitation() {
    let home = Home::with_genuine_confirmed();
    let notice = |author| Document {
        category: OTHER.to_owned(),
        subtype: Some(Subtype::PriceNotice),
        ..printing(author, "other.example", 1, "")
    };
    assert_eq!(
        home.describe_second(notice("Aqua Loire")).warnings,
        [Imitation]
    );
    assert!(home.describe_second(notice("Roux")).warnings.is_empty());

    let from_peer = Document {
        origin: DocumentOrigin::Shop("c-1".to_owned()),
        company: "Aqua Loire".to_owned(),
        ..printing("", "", 1, "")
    };
    assert_eq!(home.describe_second(from_peer).warnings, [Imitation]);
}
