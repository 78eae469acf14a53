//! Tests what counts as spending, with small bank statements of an invented person.

use super::*;
use allod_text::row::Cell;

/// Reads the books of Camille Roussel on 25 December 2026. A line is `MM-DD;AMOUNT;DESCRIPTION`,
/// with `;FIELD=TEXT` for more.
fn books(lines: &str) -> Books {
    books_of("Camille Roussel", lines)
}

fn books_of(name: &str, lines: &str) -> Books {
    let row = |line: &str| {
        let mut parts = line.trim().split(';');
        let day = parts.next().unwrap();
        let day = if day.len() == 5 {
            format!("2026-{day}")
        } else {
            day.to_owned()
        };
        let mut pairs = vec![
            ("date", day.as_str()),
            ("amount", parts.next().unwrap()),
            ("description", parts.next().unwrap()),
        ];
        pairs.extend(parts.filter_map(|pair| pair.split_once('=')));
        let source = pairs
            .iter()
            .find(|(field, _)| *field == "source")
            .map_or("import:bank.csv", |pair| pair.1)
            .to_owned();
        let id = if source.starts_with("given:") {
            format!("{}a", allod_protocol::sharing::gift::ID_PREFIX)
        } else {
            "a".into()
        };

        let cells = pairs.iter().map(|(field, text)| Cell {
            field: (*field).into(),
            value_type: None,
            text: (*text).into(),
            is_typed: false,
        });
        Row {
            id,
            source,
            cells: cells.collect(),
        }
    };

    let each = |kind: &str, visit: &mut dyn FnMut(&Row)| {
        lines
            .lines()
            .filter(|line| kind == "transaction" && !line.trim().is_empty())
            .for_each(|line| visit(&row(line)));
    };
    Books::build(name, jiff::civil::date(2026, 12, 25), each)
}

fn spent(books: &Books) -> String {
    books
        .spending()
        .map(|(_, amount)| amount)
        .sum::<Decimal>()
        .normalize()
        .to_string()
}

fn left_out(books: &Books) -> Vec<String> {
    books
        .excluded
        .iter()
        .map(|paid| format!("{} {}", paid.category, paid.amount))
        .collect()
}

#[test]
fn a_returned_purchase_and_two_transfers_to_savings_add_nothing() {
    let lines = "11-04;-649;CB DARTY 0412 03/11
        11-05;-200;VIR SEPA EMIS /BEN CAMILLE ROUSSEL /MOTIF EPARGNE BOURSO
        11-12;649;AVOIR CB DARTY 0412 10/11
        11-16;-3000;VIR SEPA EMIS /BEN CAMILLE ROUSSEL /MOTIF PEL";
    for name in ["Camille Roussel", "Camille", ""] {
        let books = books_of(name, lines);
        assert_eq!(
            (spent(&books), left_out(&books)),
            ("0".into(), vec!["own 200".into(), "own 3000".into()]),
            "{name}"
        );
    }
}

#[test]
fn a_transfer_to_oneself_is_known_in_any_spelling_and_a_relative_is_somebody_else() {
    let is_own = |name, label: &str| {
        books_of(name, &format!("11-05;-50;{label}"))
            .payments
            .is_empty()
    };
    for label in [
        "VIR SEPA ROUSSEL CAMILLE",
        "VIR INST MME CAMILLE ROUSSEL VACANCES",
        "VIREMENT EMIS WEB M. OU MME ROUSSEL CAMILLE",
        "VIR PERMANENT C. ROUSSEL",
        "VIR SEPA EMIS /MOTIF LOYER /BEN ROUSSEL C",
        "VIR EUROPEEN EMIS LOGITEL POUR: Camille Roussel REF: 12",
        "STANDING ORDER TO MS C ROUSSEL",
        "Urlaub;counterparty=Frau Dr. Camille Roussel;booking_text=Dauerauftrag",
        "SEPA Overboeking IBAN: NL00BANK0123456789 Naam: Mw C Roussel Omschrijving: buffer",
        "VIR LIVRET A",
        "PRLV PEL 0412",
        "VIR SEPA BOURSORAMA EPARGNE",
        "TRANSFER TO SAVINGS",
        "Online Transfer to SAV ...5678 transaction#: 1122",
        "Zelle payment to Camille Roussel 998",
        "Umbuchung Tagesgeld",
        "Naar Oranje spaarrekening X123",
        "VIR 123;category=Épargne",
    ] {
        assert!(is_own("Camille Roussel", label), "{label}");
    }

    for label in [
        "VIR SEPA PAUL ROUSSEL",
        "VIR SEPA ROUSSEL PAUL",
        "VIR SEPA P ROUSSEL",
        "VIR M ET MME ROUSSEL",
        "VIR SEPA CAMILLE MARTIN",
        "VIR SEPA CAMILLE ROUSSEL-DUPONT",
        "VIR SEPA CAMILLE ROUSSEL SARL",
        "VIR SEPA EMIS /BEN LEA ROUSSEL /MOTIF LIVRET A",
        "VIR LIVRET A LEA ROUSSEL",
        "VIR SEPA EMIS /BEN SCI LES TILLEULS /MOTIF LOYER CAMILLE ROUSSEL",
        "VIR SEPA EMIS /MOTIF CAMILLE ROUSSEL /BEN CLUB OURCQ",
        "PRLV SEPA ONDELLE CAMILLE ROUSSEL",
        "Miete Camille Roussel;counterparty=Hausverwaltung Nord",
        "Schnitt;counterparty=Camille Roussel Coiffure",
        "CB LIBRAIRIE LE LIVRET",
        "RETRAIT DAB CAISSE D'EPARGNE",
        "PRLV CAISSE D'EPARGNE ASSURANCE",
        "ECHEANCE PRET PEL",
    ] {
        assert!(!is_own("Camille Roussel", label), "{label}");
    }

    for (name, label, expected) in [
        ("Chloé Müller", "UEBERWEISUNG CHLOE MUELLER", true),
        ("Anna de Vries", "Overboeking naar A. de Vries", true),
        ("Jean-Pierre Martin", "VIR JP MARTIN", true),
        ("Jean-Pierre Martin", "VIR JEAN MARTIN", false),
        ("Marie Martin", "VIR MME M MARTIN", true),
        ("Marie Martin", "VIR M MARTIN", false),
    ] {
        assert_eq!(is_own(name, label), expected, "{label}");
    }
}

#[test]
fn a_transfer_that_its_file_marks_is_no_spending_unless_it_repays_a_debt() {
    for (account, expected) in [
        ("Holiday jar", "0"),
        ("Blue Card", "80"),
        ("Mortgage", "80"),
    ] {
        let line = format!("11-03;-80;;category=[{account}];counterparty_account={account}");
        assert_eq!(spent(&books(&line)), expected, "{account}");
    }
}

#[test]
fn a_transfer_is_known_by_an_own_account_or_by_its_other_end() {
    let other = "account=FR76 1111 2222 3333 4444 5555 666";
    for (debit, credit, expected) in [
        (
            "VIR PROJET;counterparty_account=FR7611112222333344445555666",
            "1;INTERETS",
            "0",
        ),
        ("VIR FR76 1111 2222 3333 4444 5555 666", "1;INTERETS", "0"),
        ("VIR SEPA 88123", "80;VIR RECU 88123", "0"),
        ("VIR VACANCES", "80;VIR DE CAMILLE ROUSSEL", "0"),
        ("CB REVOLUT 1234", "80;Top-up by *1234", "0"),
        ("VIR SEPA 88123", "81;VIR RECU 88123", "80"),
        ("VIR SEPA 88123", "80;VIR RECU PAUL MARTIN", "80"),
        ("VIR SEPA 88123", "80;VIR SALAIRE", "80"),
        ("VIR SEPA CLUB OURCQ", "80;VIR DE CAMILLE ROUSSEL", "80"),
        ("CB CINELUNE", "80;VIR RECU 88123", "80"),
    ] {
        assert_eq!(
            spent(&books(&format!(
                "11-05;-80;{debit};account=1\n11-06;{credit};{other}"
            ))),
            expected,
            "{debit}, {credit}"
        );
    }
    assert_eq!(
        spent(&books("11-05;-80;VIR SEPA 88123\n11-06;80;VIR RECU 88123")),
        "80",
        "one account"
    );
    assert_eq!(
        spent(&books(
            "11-05;-80;VIR SEPA 88123\n11-16;80;VIR RECU 88123;account=2"
        )),
        "80",
        "too late"
    );
}

#[test]
fn a_refund_comes_off_in_its_own_month_under_the_purchases_company_and_category() {
    let books =
        books("10-20;-120;CB ATELIER NORD LYON;category=Vêtements\n11-03;45;AVOIR CB ATELIER NORD");
    let line = |(paid, amount): (&Payment, Decimal)| {
        format!(
            "{} {amount} {} {}",
            paid.day.month(),
            paid.category,
            paid.payee.as_ref().unwrap().name
        )
    };
    let lines: Vec<String> = books.spending().map(line).collect();
    assert_eq!(
        lines,
        [
            "10 120 shopping Atelier Nord",
            "11 -45 shopping Atelier Nord"
        ]
    );
}

#[test]
fn income_is_no_refund_even_from_a_shop_that_was_paid() {
    for (credit, expected) in [
        ("30;REFUND CINELUNE", "70"),
        ("30;Rückerstattung Cinelune", "70"),
        ("30;Terugbetaling;counterparty=Cinelune", "70"),
        ("30;VIR SEPA REMBOURSEMENT CINELUNE", "70"),
        ("30;CINELUNE", "70"),
        ("100;VIR SEPA CINELUNE", "0"),
        ("30;AVOIR CB BELVOIR", "70"),
        ("30;VIR SEPA CINELUNE", "100"),
        ("1800;CINELUNE", "100"),
        ("100;VIR CINELUNE SALAIRE", "100"),
        ("100;Gehalt November;counterparty=Cinelune", "100"),
        ("30;VIR CPAM REMBOURSEMENT", "100"),
        ("100;VIR PAUL MARTIN", "100"),
        ("30;REMISE CB 123", "100"),
        ("30;AVOIR CB CINELUNE;source=given:Ondelle", "100"),
    ] {
        assert_eq!(
            spent(&books(&format!("11-05;-100;CB CINELUNE\n11-20;{credit}"))),
            expected,
            "{credit}"
        );
    }
    assert_eq!(
        spent(&books(
            "11-05;-100;CB CINELUNE\n11-20;100;CINELUNE\n11-21;100;CINELUNE"
        )),
        "0"
    );
}

#[test]
fn what_comes_back_to_a_card_is_a_refund_however_late() {
    for (paid, credit, expected) in [
        ("CB CINELUNE", "CB CINELUNE", "70"),
        ("CB CINELUNE", "VIR CINELUNE REMBOURSEMENT", "70"),
        ("CINELUNE", "CINELUNE;source=import:amex.csv", "70"),
        (
            "CINELUNE",
            "CINELUNE;account=2\n11-21;9;PAYMENT RECEIVED - THANK YOU;account=2",
            "70",
        ),
        ("CINELUNE", "CB DARTY", "70"),
        ("CINELUNE", "CINELUNE", "100"),
        ("CINELUNE", "CB ZORVAL", "100"),
        ("CINELUNE", "CINELUNE PAYROLL;source=import:amex.csv", "100"),
        (
            "PRLV CINELUNE;source=import:chase.csv",
            "CINELUNE;source=import:chase.csv",
            "100",
        ),
        ("CB VINTED", "CB VINTED", "100"),
        ("PRLV MACIF", "VIR MACIF REMBOURSEMENT SINISTRE", "100"),
    ] {
        assert_eq!(
            spent(&books(&format!(
                "2024-03-05;-100;{paid}\n11-20;30;{credit}"
            ))),
            expected,
            "{paid}, {credit}"
        );
    }
}

#[test]
fn the_payout_of_a_loan_is_no_income() {
    let books = books(
        "11-05;4000;VIR RECU /DE PRETALIS /MOTIF DEBLOCAGE PRET\n11-06;50;VIR RECU /DE PAUL MARTIN",
    );
    assert_eq!((books.income.len(), books.refunds.len()), (1, 0));
}

#[test]
fn a_card_repayment_is_left_out_only_where_the_cards_own_payments_are_here() {
    let card = "10-03;-100;MONOPRIX;account=4970 1234\n10-20;-200;SNCF;account=4970 1234\n";
    for label in [
        "PRLV SEPA AMERICAN EXPRESS CARTE FRANCE",
        "RELEVE CARTE 10/26",
        "DEBIT MENSUEL CARTE",
        "CREDIT CARD PAYMENT",
        "DEPENSES CARTE X9876 AU 20/10",
        "Online Banking payment to CRD 9876 Confirmation# 55",
        "B/CARD PLAT VISA DDR",
        "4998 0000;booking_text=EIGENE KREDITKARTENABRECHN.",
        "DISCOVER E-PAYMENT 4411 WEB ID: 2510020270",
        "Payment to Chase card ending in 1234 09/25",
        "Kreditkartenabrechnung;counterparty=Sparkasse Nord",
        "Incasso;counterparty=International Card Services",
    ] {
        let alone = books(&format!("11-05;-300;{label}"));
        assert_eq!(
            (spent(&alone), alone.payments[0].category),
            ("300".into(), CARD),
            "{label}"
        );

        let both = books(&format!("{card}11-05;-300;{label}\n12-05;-70;{label}"));
        assert_eq!(
            (spent(&both), left_out(&both)),
            ("370".into(), vec!["repaid 300".into()]),
            "{label}"
        );
    }

    for (more, expected) in [
        // These repay another card, a part of this card's debt, and a period that began before the
        // card's file.
        ("11-05;-250;PRLV AMERICAN EXPRESS", "550"),
        ("11-05;-250;RELEVE CARTE X1234", "300"),
        (
            "11-05;-250;VIR 99\n11-06;250;PAYMENT RECEIVED - THANK YOU;account=4970 1234",
            "300",
        ),
        (
            "08-30;-1;CB LIDL\n10-05;-80;RELEVE CARTE X1234\n10-05;80;PAYMENT RECEIVED;account=4970 1234",
            "381",
        ),
        // This period began before the bank's file too, so it is in no month that is shown.
        (
            "09-30;-1;CB LIDL\n10-05;-80;RELEVE CARTE X1234\n10-05;80;PAYMENT RECEIVED;account=4970 1234",
            "301",
        ),
        ("11-05;-900;RELEVE CARTE X1234", "1200"),
        ("11-05;-300;RELEVE CARTE\n11-06;-300;PRLV AMEX", "600"),
        ("11-05;-300;CREDIT CARD PURCHASE BELVOIR", "600"),
    ] {
        assert_eq!(spent(&books(&format!("{card}{more}"))), expected, "{more}");
    }
    assert_eq!(
        spent(&books(
            "10-03;-100;CB MONOPRIX\n10-20;-200;CB SNCF\n10-21;-9;PRLV ONDELLE\n10-31;-300;RELEVE CB"
        )),
        "309"
    );
}

#[test]
fn money_that_passes_through_a_wallet_a_pot_or_a_partners_account_counts_once() {
    for (lines, expected) in [
        (
            "11-05;-31;PP.1.PP . Spotify, Ihr Einkauf bei Spotify;counterparty=PayPal Europe;booking_text=Lastschrift
            11-03;-31;;counterparty=Spotify;account=2\n11-03;31;;type=Bankgutschrift auf PayPal-Konto;account=2",
            "31",
        ),
        ("11-05;-50;;counterparty=Rainy Day;type=Pot transfer", "0"),
        ("11-05;-400;VIR SEPA PAUL ROUSSEL\n11-06;400;VIR DE CAMILLE ROUSSEL;account=2", "0"),
        ("11-05;-400;VIR COMPTE JOINT\n11-06;400;VIR DE PAUL ROUSSEL;account=2", "0"),
        ("11-05;-400;VIR SEPA PAUL ROUSSEL\n11-06;400;VIR DE CAMILLE ROUSSEL", "400"),
        (
            "10-03;-61.27;TESCO STORES 12;account=2\n11-05;-61.27;DIRECT DEBIT OAKHAM STORES
            11-05;61.27;PAYMENT RECEIVED - THANK YOU;account=2",
            "61.27",
        ),
        ("11-05;-90;PRLV ZALANDO\n11-20;30;VIR SEPA ZALANDO", "60"),
        ("11-05;-90;CB VINTED\n11-20;30;VIR SEPA VINTED", "90"),
    ] {
        assert_eq!(spent(&books(lines)), expected, "{lines}");
    }
}

#[test]
fn one_payment_shows_that_a_payee_is_a_company_and_a_written_category_wins() {
    let books = books(
        "11-02;-9;VIR ONDELLE\n11-03;-9;PRLV ONDELLE
        11-04;-9;CB LIDL 0311;category=Restaurants\n11-05;-9;CB LIDL 0411",
    );
    let read: Vec<_> = books
        .payments
        .iter()
        .map(|paid| (paid.payee.as_ref().unwrap().is_company(), paid.category))
        .collect();
    assert_eq!(
        read,
        [
            (true, "transfers"),
            (true, "other"),
            (true, "restaurants"),
            (true, "groceries")
        ]
    );
}

#[test]
fn neither_savings_nor_a_card_is_a_contract_and_no_foreign_or_future_row_ends_one() {
    let monthly = |month| {
        format!(
            "{month}-05;-20;PRLV ONDELLE\n{month}-06;-200;VIR CAMILLE ROUSSEL\n{month}-07;-300;PRLV AMERICAN EXPRESS\n"
        )
    };
    let lines = ["07", "08", "09"].map(monthly).concat();
    for more in [
        "",
        "2199-01-01;-0.01;Planted",
        "12-26;-1;CB MONOPRIX",
        "12-24;-1;Planted;source=given:Shop",
    ] {
        let books = books(&format!("{lines}{more}"));
        assert_eq!(
            books
                .contracts
                .iter()
                .map(|contract| &contract.name)
                .collect::<Vec<_>>(),
            ["Ondelle"],
            "{more}"
        );
    }

    let books = books("12-25;-5;CB MONOPRIX\n12-26;-7;CB MONOPRIX");
    assert_eq!(
        (spent(&books), left_out(&books)),
        ("5".into(), vec!["future 7".into()])
    );
}

#[test]
fn what_a_company_gives_and_the_bank_shows_too_counts_once() {
    let lines = "11-05;-20;PRLV ONDELLE\n11-03;-20;Forfait;source=given:Ondelle\n10-03;-20;Forfait;source=given:Ondelle";
    assert_eq!(spent(&books(lines)), "40");
}

#[test]
fn a_giver_makes_only_so_many_currencies_and_never_crowds_out_ones_own() {
    let given: String = (0..200)
        .map(|number| format!("11-05;-1;X;currency=C{number};source=given:Shop\n"))
        .collect();
    let books = books(&format!("{given}11-05;-9;CB MONOPRIX;currency=EUR"));
    assert_eq!((books.payments.len(), books.skipped), (49, 152));
    assert!(books.payments.iter().any(|paid| &*paid.currency == "EUR"));
}

#[test]
fn a_sort_code_shows_pounds_where_nothing_names_a_currency() {
    let currency = |line| books(line).payments[0].currency.to_string();
    assert_eq!(currency("11-05;-9;CORNER SHOP;sort_code=20-45-77"), "GBP");
    assert_eq!(currency("11-05;-9;CORNER SHOP"), "");
}

/// Each account in use, as its newest file and the day on which its statements end.
fn covered(books: &Books) -> Vec<String> {
    let describe = |account: &crate::coverage::CoveredAccount| {
        format!("{} {}", account.files.last().unwrap(), account.end)
    };
    books.coverage.accounts.iter().map(describe).collect()
}

/// A direct debit to `payee` on the 5th of each of these months.
fn debits(payee: &str, months: std::ops::RangeInclusive<u8>) -> String {
    let line = |month| format!("{month:02}-05;-29.90;PRLV SEPA {payee}\n");
    months.map(line).collect::<Vec<_>>().concat()
}

#[test]
fn the_statements_end_with_the_account_in_use_that_is_furthest_behind() {
    let lines = debits("ONDELLE", 6..=10)
        + "09-20;-12.00;CB FNAC;source=import:card.csv
        12-20;-15.00;CB ZORVAL;source=import:card.csv
        12-21;-15.00;CB ZORVAL;source=import:card.csv
        09-30;3.10;INTERETS;source=import:savings.csv
        02-01;-5.00;CB DARTY;source=import:closed.csv
        02-02;-5.00;CB DARTY;source=import:closed.csv
        12-24;-9.00;CB BOULANGERIE;source=typed\n";
    let behind = books(&lines);
    assert_eq!(
        covered(&behind),
        ["bank.csv 2026-10-05", "card.csv 2026-12-21"]
    );
    // The card's statement says nothing about a debit from the bank account.
    assert_eq!(behind.contracts.len(), 1);
    assert!(behind.debit_changes.is_empty());

    let next_file = "11-05;-29.90;PRLV SEPA ONDELLE;source=collected:Downloads/november.csv";
    assert_eq!(
        covered(&books(&(lines + next_file))),
        ["Downloads/november.csv 2026-11-05", "card.csv 2026-12-21"]
    );
    assert_eq!(books("").coverage.end(), None);
}

#[test]
fn a_later_file_of_another_account_does_not_continue_the_statements() {
    let lines = debits("ONDELLE", 6..=10)
        + "12-20;-15.00;CB ZORVAL;source=import:card.csv
        12-21;-15.00;CB ZORVAL;source=import:card.csv";
    assert_eq!(covered(&books(&lines))[0], "bank.csv 2026-10-05");
}

#[test]
fn a_direct_debit_that_starts_or_stops_is_a_change_and_the_first_statement_is_none() {
    let changes = |lines: &str| {
        let describe = |change: &DebitChange| format!("{} {:?}", change.payee, change.missed_day);
        Vec::from_iter(books(lines).debit_changes.iter().map(describe))
    };

    let lines = debits("ONDELLE", 1..=12) + &debits("QUINEL", 1..=10) + &debits("ZORVAL", 12..=12);
    assert_eq!(changes(&lines), ["Zorval None", "Quinel Some(2026-11-05)"]);
    assert!(changes(&debits("ONDELLE", 11..=12)).is_empty());
}

/// The payees of the payments with these labels, in their order.
fn payees(labels: &[&str]) -> Vec<String> {
    let lines = Vec::from_iter(labels.iter().map(|label| format!("11-05;-20;{label}")));
    let name = |paid: &Payment| paid.payee.as_ref().unwrap().name.clone();
    books(&lines.join("\n")).payments.iter().map(name).collect()
}

#[test]
fn a_label_with_subfields_is_read_as_in_mt940() {
    let debit = "/TRTP/SEPA Incasso/CSID/NL00ZZZ000000010000/NAME/ZORVAL NOORD/MARF/88/REMI/Maart";
    let labels = [
        debit,
        "/CNTP/NL00TEST0000000002/TESTNL2A/Quinel Zuid/Gouda//REMI/USTD//Nota 12/",
        "/ORDP//NAME/C ROUSSEL/BENM//NAME/KORVEL OOST/REMI/Nota 7",
        ";counterparty=/TRTP/iDEAL/NAME/ONDELLE WEST/REMI/Nota 9",
    ];
    assert_eq!(
        payees(&labels),
        ["Zorval Noord", "Quinel Zuid", "Korvel Oost", "Ondelle West"]
    );

    let books = books(&format!("11-05;-20;{debit}"));
    assert_eq!(books.payments[0].means, Some(allod_api::Means::DirectDebit));
}

#[test]
fn payees_behind_a_long_boilerplate_never_become_one_company() {
    for form in [
        "ADDEBITO SDD PER UTENZA A VOSTRO NOME Incasso 3301 disposto da {} mandato nr. 18",
        "RECIBO DOMICILIADO SEGUN ORDEN PREVIA FIRMADA 3301 {}",
        "DIRECT DEBIT DRAWING PERMITTED BY HOLDER TO {} 3301",
    ] {
        let labels = ["ZORVAL NORD", "QUINEL SUD"].map(|name| form.replace("{}", name));
        assert_eq!(
            payees(&[&labels[0], &labels[1], &labels[0]]),
            ["Zorval Nord", "Quinel Sud", "Zorval Nord"],
            "{form}"
        );
    }
}

#[test]
fn one_payee_with_several_purposes_stays_one() {
    for (form, purposes) in [
        (
            "ADDEBITO SDD ZORVAL NORD 3301 BOLLETTA {}",
            ["LUCE", "ACQUA"],
        ),
        (
            "ADDEBITO SDD ZORVAL NORD 3301 QUOTA FISSA {}",
            ["GENNAIO", "FEBBRAIO"],
        ),
        (
            "ADDEBITO SDD ZORVAL NORD 3301 quota fissa {}",
            ["luce", "acqua"],
        ),
        (
            "PRLV SEPA ZORVAL NORD ECH/010227 LIB/BOX CONFORT {}",
            ["FIBRE", "ADSL"],
        ),
    ] {
        let labels = purposes.map(|purpose| form.replace("{}", purpose));
        assert_eq!(
            payees(&[&labels[0], &labels[1]]),
            ["Zorval Nord"; 2],
            "{form}"
        );
    }
}
