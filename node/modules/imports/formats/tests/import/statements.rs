//! Tests of statements and meter files in which an amount, a day or a name could silently go wrong.

use std::{fs, path::Path};

use allod_formats::import::{Imported, Position, Reason};

use crate::{
    exports::{read, reasons, rows},
    paths,
};

pub(crate) fn case(name: &str) -> Imported {
    read(
        fs::read(
            Path::new(env!("CARGO_MANIFEST_DIR"))
                .join("../../../../tests/cases")
                .join(name),
        )
        .unwrap(),
    )
}

fn ofx(payments: &[&str]) -> Imported {
    let list: String = payments
        .iter()
        .map(|one| format!("<STMTTRN><DTPOSTED>20260316{one}</STMTTRN>\n"))
        .collect();
    read(format!(
        "OFXHEADER:100\n<OFX><CURDEF>USD<ACCTID>1\n{list}</OFX>"
    ))
}

/// A statement for each text, whose entries it holds.
fn camt(statements: &[&str]) -> Imported {
    let all: String = statements
        .iter()
        .map(|one| format!("<Stmt><Acct><Id><IBAN>DE01</IBAN></Id></Acct>{one}</Stmt>"))
        .collect();
    read(format!(
        "<Document xmlns=\"camt.053.001.08\"><BkToCstmrStmt>{all}</BkToCstmrStmt></Document>"
    ))
}

fn entry(amount: &str, direction: &str, more: &str) -> String {
    let day = "<BookgDt><Dt>2026-03-16</Dt></BookgDt>";
    format!(
        "<Ntry><Amt Ccy=\"EUR\">{amount}</Amt><CdtDbtInd>{direction}</CdtDbtInd>{day}{more}</Ntry>"
    )
}

fn mt940(text: &str) -> Imported {
    read(format!(
        ":25:1\n:60F:C260316EUR21,\n:61:260316D21,NDDTNONREF\n:86:{text}\n:62F:C260316EUR0,\n"
    ))
}

#[test]
fn an_identifier_that_one_file_uses_twice_loses_no_payment() {
    let both = ofx(&[
        "<TRNAMT>-640<FITID>20260316001<NAME>RENT",
        "<TRNAMT>-4.5<FITID>20260316001<NAME>BREAD",
    ]);
    assert_eq!(rows(&both, "amount"), ["-640", "-4.5"]);
    assert!(
        both.records
            .iter()
            .all(|payment| payment.identity.source_id.is_none())
    );
}

#[test]
fn debits_are_money_out_where_none_has_a_minus() {
    for credit in ["9", "-9"] {
        let credit = format!("<TRNTYPE>CREDIT<TRNAMT>{credit}");
        let unsigned = ofx(&[&credit, "<TRNTYPE>DEBIT<TRNAMT>4", "<TRNTYPE>ATM<TRNAMT>20"]);
        assert_eq!(
            rows(&unsigned, "booking_text amount"),
            ["CREDIT|9", "DEBIT|-4", "ATM|-20"]
        );
        assert_eq!(reasons(&unsigned), [Reason::UnsignedDebits {}]);
    }

    let refund = ofx(&["<TRNTYPE>DEBIT<TRNAMT>4", "<TRNTYPE>POS<TRNAMT>-20"]);
    assert_eq!(
        (rows(&refund, "amount").join(" "), reasons(&refund)),
        ("4 -20".to_owned(), vec![])
    );
}

#[test]
fn a_correction_counts_in_place_of_its_payment() {
    let wrong = "<TRNAMT>-400<FITID>1";
    let [replaces, cancels] = ["REPLACE", "DELETE"]
        .map(|action| format!("<TRNAMT>-40<FITID>2<CORRECTFITID>1<CORRECTACTION>{action}"));
    assert_eq!(rows(&ofx(&[wrong, &replaces]), "amount"), ["-40"]);
    assert_eq!(
        rows(&ofx(&[&cancels, wrong, "<TRNAMT>-7<FITID>3"]), "amount"),
        ["-7"]
    );
    assert_eq!(
        reasons(&ofx(&[&replaces])),
        [Reason::Corrects {
            identifier: "1".into()
        }]
    );
}

#[test]
fn a_notice_gives_each_of_its_entries() {
    let notice = case("t3-camt-054.xml");
    assert_eq!(
        rows(&notice, "date amount counterparty"),
        ["2026-03-16|-12|Stadtbad Ost", "2026-03-16|-30|"]
    );
}

#[test]
fn a_batch_counts_once_and_keeps_its_parts() {
    let fields = "amount counterparty split_1.amount split_1.counterparty split_2.amount split_2.counterparty";
    let batch = case("t3-camt-batch-parts.xml");
    assert_eq!(
        rows(&batch, fields),
        ["-130||-100|Hausverwaltung Lindner|-30|Turnverein Aue"]
    );

    let part = |amount: u32, direction: &str| {
        let parties = "<RltdPties><Dbtr><Pty><Nm>Payer</Nm></Pty></Dbtr><Cdtr><Pty><Nm>Payee</Nm></Pty></Cdtr></RltdPties>";
        let ordered = "<AmtDtls><InstdAmt><Amt Ccy=\"CHF\">99</Amt></InstdAmt></AmtDtls>";
        format!(
            "<TxDtls><Amt Ccy=\"EUR\">{amount}</Amt><CdtDbtInd>{direction}</CdtDbtInd>{ordered}{parties}</TxDtls>"
        )
    };
    let mixed = camt(&[&entry("5", "DBIT", &(part(8, "DBIT") + &part(3, "CRDT")))]);
    assert_eq!(rows(&mixed, fields), ["-5||-8|Payee|3|Payer"]);

    let wages = camt(&[&entry("300", "DBIT", &part(1, "DBIT").repeat(300))]);
    assert_eq!(
        rows(&wages, "amount split_80.amount split_81.amount"),
        ["-300|-1|"]
    );
    assert_eq!(
        reasons(&wages),
        [Reason::BatchParts {
            parts: 300,
            most: 80
        }]
    );
}

#[test]
fn an_entry_keeps_its_way_of_paying_and_a_reversal_names_who_had_been_paid() {
    let details = "<BkTxCd><Domn><Cd>PMNT</Cd><Fmly><Cd>RDDT</Cd><SubFmlyCd>ESDD</SubFmlyCd></Fmly></Domn></BkTxCd>\
                   <TxDtls><MndtId>M-7</MndtId><Dbtr><Nm>Ana</Nm></Dbtr><Cdtr><Nm>Gym</Nm></Cdtr>\
                   <CdtrAcct><Id><IBAN>DE02</IBAN></Id></CdtrAcct></TxDtls>";
    let own_code = "<BkTxCd><Prtry><Cd>NTRF+116</Cd></Prtry></BkTxCd>";
    let returned = format!("<RvslInd>1</RvslInd>{details}");
    let all = camt(&[&[
        entry("30", "DBIT", details),
        entry("30", "CRDT", &returned),
        entry("-2", "DBIT", own_code),
    ]
    .concat()]);
    assert_eq!(
        rows(
            &all,
            "amount counterparty counterparty_account mandate type_code reversal"
        ),
        [
            "-30|Gym|DE02|M-7|RDDT ESDD|",
            "30|Gym|DE02|M-7|RDDT ESDD|yes",
            "-2||||NTRF+116|"
        ]
    );
}

#[test]
fn statements_that_overlap_within_a_file_count_each_payment_once() {
    let one = entry("3", "DBIT", "<AcctSvcrRef>R1</AcctSvcrRef>");
    let twice = camt(&[&one, &one]);
    assert_eq!(
        (twice.records.len(), reasons(&twice)),
        (1, vec![Reason::SameRow {}])
    );
    let filler = entry("3", "DBIT", "<AcctSvcrRef>NONREF</AcctSvcrRef>");
    assert_eq!(
        [camt(&[&one.repeat(2)]), camt(&[&filler, &filler])].map(|read| read.records.len()),
        [2, 2]
    );

    let coffee = ":61:260316D3,NMSCNONREF\n:86:Coffee\n";
    let day = |opening: u32| {
        format!(
            ":25:1\n:28C:1\n:60F:C260316EUR{opening},\n{coffee}{coffee}:62F:C260316EUR{},\n",
            opening - 6
        )
    };
    assert_eq!(
        [day(20).repeat(2), day(20) + &day(14)].map(|file| read(file).records.len()),
        [2, 4]
    );
}

#[test]
fn the_name_is_found_in_each_structure_of_a_banks_text() {
    let fields = "counterparty counterparty_account description mandate";
    let dutch = case("t3-mt940-name-between-slashes.sta");
    assert_eq!(
        rows(&dutch, fields),
        ["Fietsen Molenaar|NL00TEST0000000002|Nieuwe band|"]
    );
    assert_eq!(
        paths(&dutch),
        ["transaction/2026-03-16-26d894921ba5"],
        "homes know this payment by its whole text"
    );

    for (text, expected) in [
        (
            "/TRTP/SEPA INCASSO/NAME/Jansen h/o Fi\nets/MARF/M-7/REMI/Huur 3/2026/IBAN/NL02",
            "Jansen h/o Fiets|NL02|Huur 3/2026|M-7",
        ),
        (
            "/MARF/M-7//CNTP/NL02/TESTNL2A/Zwemclub///REMI/USTD//Maart/",
            "Zwemclub|NL02|Maart|M-7",
        ),
        ("/CNTP/NL02/TESTNL2A/Zwemclub/Gouda/", "Zwemclub|NL02||"),
        (
            "/ORDP//NAME/Ana/BENM//NAME/Zwemclub/ULTB//NAME/Bond/REMI/Maart",
            "Zwemclub||Maart|",
        ),
        (
            "SEPA INCASSO   IBAN: NL02   NAAM: Zwemclub\nMACHTIGING: M-7 OMSCHRIJVING: Maart",
            "Zwemclub|NL02|Maart|M-7",
        ),
        (
            "105?20MREF+M-?217SVWZ+Mai?31DE02?32Wohnungsbaugenossenschaft A\n?33ue eG",
            "Wohnungsbaugenossenschaft Aue eG|DE02|MREF+M- 7SVWZ+Mai|M-7",
        ),
        (
            "020~00Przelew~20Czynsz~32Spółdzielnia~38PL02",
            "Spółdzielnia|PL02|Czynsz|",
        ),
        ("Bread and/or milk", "||Bread and/or milk|"),
    ] {
        assert_eq!(rows(&mt940(text), fields), [expected], "{text}");
    }
    assert_eq!(
        rows(&mt940("105?00Lastschrift"), "type_code booking_text"),
        ["NDDT GVC105|Lastschrift"]
    );
}

#[test]
fn a_day_of_the_last_century_stays_there() {
    let statement = read(
        ":25:1\n:60F:C991230DEM9,\n:61:9912310103RD4,NTRF\nNL00TEST0000000002\n:62F:C000103DEM13,\n",
    );
    let fields = "date value_date amount reversal counterparty_account";
    assert_eq!(
        rows(&statement, fields),
        ["2000-01-03|1999-12-31|4|yes|NL00TEST0000000002"]
    );
    assert_eq!(
        rows(&read("!Type:Bank\nD24.12.98\nT-5\n^\n"), "date"),
        ["1998-12-24"]
    );
}

#[test]
fn an_opening_balance_is_no_payment() {
    let card = case("t3-qif-opening-balance.qif");
    assert_eq!(
        (rows(&card, "amount counterparty").join(" "), reasons(&card)),
        ("-31|Oak Books".into(), vec![Reason::Balance {}])
    );

    let named = read(
        "!Account\nNGiro\n^\n!Type:Bank\nD3/14'26\nT900\nPStart\nL[Giro]\n^\nD3/15'26\nT-50\nL[Savings]/Home\n^\n",
    );
    assert_eq!(
        rows(&named, "amount account counterparty_account"),
        ["-50|Giro|Savings"]
    );
}

#[test]
fn parts_without_a_category_and_payments_without_an_end_stay_apart() {
    let split = read("!Type:Bank\nD3/14'26\nT-9\nL[Jar]\nS[Jar]\n$-2\nETea\n$-3\n$-4\n^\n");
    let fields = "amount counterparty_account split_1.amount split_2.amount split_3.amount";
    assert_eq!(rows(&split, fields), ["-9||-2|-3|-4"]);
    let joined = read("!Type:Bank\nD3/14'26\nT-640\nPRent\nD3/15'26\nT-4\nPBread\n^\n");
    assert_eq!(
        rows(&joined, "date amount counterparty"),
        ["2026-03-14|-640|Rent", "2026-03-15|-4|Bread"]
    );
}

#[test]
fn a_reading_counts_for_the_step_of_its_meter() {
    let between = case("t3-edf-row-between.csv");
    assert_eq!(
        rows(&between, "from amount"),
        ["2026-03-16T08:30:00Z|0.1", "2026-03-16T08:00:00Z|0.2"]
    );
    assert_eq!(
        (reasons(&between), &between.skipped[0].place),
        (vec![Reason::BetweenReadings {}], &Position::Line(4))
    );

    for (times, expected) in [
        ("10:00 09:45 09:30 09:00", "0.5 0.5 0.5"),
        ("10:00 09:45 09:30 09:15 09:00", "0.25 0.25 0.25 0.25 0.25"),
        ("10:00 09:00 08:00 07:00 06:00", "1 1 1 1 1"),
    ] {
        let lines: String = times
            .split(' ')
            .map(|time| format!("{time}:00;1000\n"))
            .collect();
        let day = read(format!("Date;Puissance atteinte (W)\n16/03/2026;\n{lines}"));
        assert_eq!(rows(&day, "amount").join(" "), expected, "{times}");
    }
}

#[test]
fn an_apostrophe_before_the_year_of_a_qif_date_stands_for_any_separator() {
    for day in ["27.04'2025", "27-04'25", "4/27'25", "27. 4'25"] {
        let file = crate::exports::read(format!("!Type:Bank\nD{day}\nT-3.50\nPBakery\n^\n"));
        assert_eq!(crate::exports::rows(&file, "date"), ["2025-04-27"], "{day}");
    }
}

#[test]
fn a_pdf_may_follow_a_few_other_bytes_but_a_file_that_only_holds_one_is_none() {
    use allod_api::file_format::is_pdf;
    assert!(is_pdf(b"\x00\x01 header %PDF-1.4\n%%EOF\r\n"));
    assert!(
        !is_pdf(b"PK\x03\x04 a.pdf%PDF-1.4\n%%EOF\nPK\x05\x06")
            && !is_pdf(b"date,note\n1,%PDF-1.4\n")
    );
}
