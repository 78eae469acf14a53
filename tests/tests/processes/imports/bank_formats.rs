//! Tests that import one invented ledger in many banks' formats, as overlapping months and out of
//! order.

use std::{collections::BTreeMap, fs};

use allod_harness::{Engine, World};

/// Each bank's file header, payment template and footer. `{-}` and `{+}` are the amount if it has
/// that sign, and `{out}` is without its sign.
const BANKS: [(&str, &str, &str); 15] = [
    (
        "Téléchargement\nSolde au 31/12/2026;12,00 €\n\nDate;Libellé;Débit euros;Crédit euros;\n",
        "{dmy};\"CARTE\n{text}\";{out};{+};\n",
        "",
    ),
    (
        "Compte de chèques;****1234;12,00\nDate opération;Libellé court;Type opération;Libellé opération;Montant opération\n",
        "{dmy};CB;CARTE;{text};{,}\n",
        "",
    ),
    (
        "=\"0123\";01/01/2026;31/12/2026\n\nDate de l'opération;Libellé;Détail de l'écriture;Montant de l'opération;Devise\n",
        "{dmy};CARTE;{text};{,};EUR\n",
        "",
    ),
    (
        "Date de comptabilisation;Libelle simplifie;Libelle operation;Reference;Debit;Credit;Date operation;Date de valeur;Pointage operation\n",
        "{dmy};CB;{text};;{-};{+};{dmy};{dmy};0\n",
        "",
    ),
    (
        "Date;Date de valeur;Débit;Crédit;Libellé\n",
        "{dmy};{dmy};{-};{+};{text}\n",
        "",
    ),
    (
        "Numéro Compte   ;0123456X\nType   ;CCP\nDate   ;31/12/2026\nSolde (EUROS)   ;12,00\n\nDate;Libellé;Montant(EUROS)\n",
        "{dmy};\"{text}\";{,}\n",
        "",
    ),
    ("", "{dmy};{,};Carte;;{text}\n", ""),
    (
        "\u{feff}dateOp;dateVal;label;category;categoryParent;supplierFound;amount;comment;accountNum;accountLabel\n",
        "{iso};{iso};{text};Vie;Vie;;{,};;000401;Compte\n",
        "",
    ),
    (
        "\"Booking Date\",\"Value Date\",\"Partner Name\",\"Partner Iban\",Type,\"Payment Reference\",\"Account Name\",\"Amount (EUR)\"\n",
        "{iso},{iso},{text},,Presentment,,Main,{.}\n",
        "",
    ),
    (
        "Transaction Date,Post Date,Description,Category,Type,Amount,Memo\n",
        "{mdy},{mdy},{text},Food,Sale,{.},\n",
        "",
    ),
    ("", "\"{mdy}\",\"{.}\",\"*\",\"\",\"{text}\"\n", ""),
    (
        "OFXHEADER:100\n\n<OFX><CURDEF>EUR<ACCTID>77\n",
        "<STMTTRN><DTPOSTED>20{ymd}<TRNAMT>{,}<FITID>{new id}<NAME>{text}</STMTTRN>\n",
        "</OFX>",
    ),
    ("!Type:Bank\n", "D{dmy}\nT{.}\nP{text}\n^\n", ""),
    (
        ":20:1\n:25:88\n:60F:C260101EUR0,\n",
        ":61:{ymd}{way}{out}{+}NTRFNONREF\n:86:{text}\n",
        ":62F:C261231EUR0,\n",
    ),
    (
        "Date,Counter Party,Reference,Type,Amount (GBP),Spending Category,Notes\n",
        "{dmy},{text},,CONTACTLESS,{.},FOOD,\n",
        "",
    ),
];

struct Payment {
    bank: usize,
    month: usize,
    day: usize,
    cents: i64,
    text: String,
}

/// Every eleventh payment is the same as the one before it: two coffees on one day.
fn payment(number: usize) -> Payment {
    let number = number - usize::from(number % 11 == 1);
    let bank = number % BANKS.len();
    let turn = number / BANKS.len();
    let cents = (1 + number * 7919 % 250_000) as i64 * if turn.is_multiple_of(5) { 1 } else { -1 };

    // Money that came back from the shop would be a refund.
    let other_side = if cents < 0 {
        "Épicerie & fils"
    } else {
        "Salaire Atelier"
    };
    Payment {
        bank,
        month: 1 + turn % 6,
        day: 1 + turn / 6 % 28,
        cents,
        text: format!("{other_side} {bank} n°{}", turn % 9),
    }
}

fn written(
    form: &str,
    Payment {
        month,
        day,
        cents,
        text,
        ..
    }: &Payment,
    id: String,
) -> String {
    let size = format!("{},{:02}", cents.abs() / 100, cents.abs() % 100);
    let is_out = *cents < 0;
    let signed = if is_out {
        format!("-{size}")
    } else {
        size.clone()
    };
    let only = |holds: bool, text: &str| {
        if holds {
            text.to_owned()
        } else {
            String::new()
        }
    };

    let parts = [
        ("{dmy}", format!("{day:02}/{month:02}/2026")),
        ("{mdy}", format!("{month:02}/{day:02}/2026")),
        ("{iso}", format!("2026-{month:02}-{day:02}")),
        ("{ymd}", format!("26{month:02}{day:02}")),
        ("{way}", if is_out { "D" } else { "C" }.to_owned()),
        ("{out}", only(is_out, &size)),
        ("{-}", only(is_out, &signed)),
        ("{+}", only(!is_out, &size)),
        ("{.}", signed.replace(',', ".")),
        ("{,}", signed),
        ("{text}", text.clone()),
        ("{new id}", id),
    ];

    parts.iter().fold(form.to_owned(), |line, (mark, text)| {
        line.replace(mark, text)
    })
}

#[test]
fn counts_and_monthly_sums_are_right_to_the_cent() {
    let ledger: Vec<_> = (0..5_000).map(payment).collect();
    let world = World::new(Engine::Sled);
    let alice = world.person("alice");
    let folder = tempfile::tempdir().unwrap();
    for (turn, first) in [4, 1, 5, 3, 2].into_iter().enumerate() {
        for (bank, (head, form, tail)) in BANKS.iter().enumerate() {
            let own = ledger.iter().filter(|payment| {
                payment.bank == bank && (first..=first + 1).contains(&payment.month)
            });
            let lines: String = own
                .zip(0..)
                .map(|(payment, at)| written(form, payment, format!("{turn}-{at:08}")))
                .collect();

            // Only a table without titles needs to be told what its rows are.
            let inner = folder.path().join(if head.is_empty() {
                "untitled"
            } else {
                "titled"
            });
            fs::create_dir_all(&inner).unwrap();
            fs::write(
                inner.join(format!("{turn}-{bank}")),
                format!("{head}{lines}{tail}"),
            )
            .unwrap();
        }
    }
    for inner in ["titled", "untitled --kind transaction"] {
        // The statements overlap, and give a payment another id each time.
        let folder = folder.path().display();
        let answer = alice.run(&format!("import {folder}/{inner} --same-payments true"));
        assert!(
            answer["files"]
                .as_array()
                .unwrap()
                .iter()
                .all(|file| file["state"] == "read"),
            "{}",
            answer["files"]
        );
    }

    let export = alice.run("export");
    let found = export["records"].as_array().unwrap().iter().map(|record| {
        let value = |field: &str| record["fields"][field]["value"].as_str().unwrap();
        (
            value("date")[5..7].parse().unwrap(),
            (value("amount").parse::<f64>().unwrap() * 100.0).round() as i64,
        )
    });
    assert_eq!(
        by_month(found),
        by_month(ledger.iter().map(|payment| (payment.month, payment.cents)))
    );

    // SQL and the insights come to the same sums.
    let cents = |sum: &serde_json::Value| {
        let (whole, fraction) = sum
            .as_str()
            .map(|sum| sum.split_once('.').unwrap_or((sum, "")))
            .unwrap();
        format!("{whole}{fraction:0<2}").parse::<i64>().unwrap()
    };
    let spent = by_month(
        ledger
            .iter()
            .filter(|payment| payment.cents < 0)
            .map(|payment| (payment.month, -payment.cents)),
    );
    let rows =
        alice.items("data query 'SELECT -sum(amount) AS out FROM transaction WHERE amount < 0 GROUP BY substr(date, 1, 7)'");
    let sums = alice.items("spending spend");
    for (month, (_, expected)) in spent {
        let of_month = sums
            .iter()
            .filter(|sum| sum["from"] == format!("2026-{month:02}-01"));
        assert_eq!(
            [
                of_month.map(|sum| cents(&sum["value"])).sum(),
                cents(&rows[month - 1]["out"])
            ],
            [expected; 2]
        );
    }
}

/// The count and the sum of each month.
fn by_month(payments: impl Iterator<Item = (usize, i64)>) -> BTreeMap<usize, (usize, i64)> {
    let mut months = BTreeMap::new();
    for (month, cents) in payments {
        let (count, sum) = months.entry(month).or_insert((0, 0));
        *count += 1;
        *sum += cents;
    }
    months
}
