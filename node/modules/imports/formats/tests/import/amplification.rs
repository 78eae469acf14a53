//! Tests of small files that repeat a long text in each of their records.

use allod_formats::import::{self, Hints, ImportError, Imported, Reason};
use allod_platform::sandbox::Stopped;

use crate::value;

fn read(text: &str) -> Result<Imported, ImportError> {
    import::read(text.as_bytes(), Hints::new("file", None, None))
}

#[test]
fn a_label_that_each_record_repeats_is_cut_to_256_bytes() {
    let camt = "<Document xmlns=\"camt.053\"><Stmt><Acct><Id>{}</Id></Acct><Ntry><Amt Ccy=\"EUR\">1</Amt>\
                <CdtDbtInd>DBIT</CdtDbtInd><BookgDt>2024-01-15</BookgDt></Ntry></Stmt></Document>";
    let green_button = "<feed xmlns=\"http://naesb.org/espi\"><entry><link rel=\"self\" href=\"{}\"/>\
                        <UsagePoint/></entry><entry><ReadingType><uom>72</uom></ReadingType></entry>\
                        <entry><IntervalReading><start>1700000000</start><duration>900</duration>\
                        <value>5</value></IntervalReading></entry></feed>";
    for (field, form) in [
        (
            "account",
            "OFXHEADER:100\n<OFX><ACCTID>{}<STMTTRN><DTPOSTED>20240115<TRNAMT>-1</STMTTRN></OFX>",
        ),
        (
            "currency",
            "OFXHEADER:100\n<OFX><CURDEF>{}<STMTTRN><DTPOSTED>20240115<TRNAMT>-1</STMTTRN></OFX>",
        ),
        (
            "account",
            ":20:1\n:25:{}\n:60F:C240101EUR0,\n:61:240115D1,NTRFNONREF\n:62F:D240131EUR1,\n",
        ),
        (
            "account",
            "!Account\nN{}\n^\n!Type:Bank\nD15/01/2024\nT-1.50\n^\n",
        ),
        (
            "account",
            "Konto;{}\nDate;Label;Amount\n2024-01-15;Rent;-1,50\n",
        ),
        ("account", camt),
        ("meter", green_button),
    ] {
        let imported = read(&form.replace("{}", &"1é".repeat(5_000)))
            .unwrap_or_else(|why| panic!("{form}: {why:?}"));
        let label = value(&imported.records[0], field).to_string();
        assert!(
            label.len() <= 256 && label.starts_with("1é1é") && label.ends_with('…'),
            "{form}: {}",
            label.len()
        );
    }
}

#[test]
fn a_file_that_becomes_too_much_is_refused_whole() {
    let addresses: String = (0..400)
        .map(|number| format!("EMAIL:{number}@a.example\n"))
        .collect();
    let card = |number| {
        format!(
            "BEGIN:VCARD\nFN:{number}{}\n{addresses}END:VCARD\n",
            "n".repeat(100_000)
        )
    };
    let cards: String = (0..3).map(card).collect();
    assert_eq!(
        read(&cards).err(),
        Some(ImportError::Stopped {
            file: String::new(),
            why: Stopped::Output
        })
    );
}

#[test]
fn skips_that_each_quote_a_long_title_are_counted_instead() {
    let row = |number| {
        format!(
            "2024-01-15;Rent {number};-1,50;{}\n",
            if number % 20 == 0 {
                "soon"
            } else {
                "2024-01-16"
            }
        )
    };
    let rows: String = (0..2_000).map(row).collect();
    let imported = read(&format!(
        "Date;Label;Amount;Value date{}\n{rows}",
        " ".repeat(10) + &".".repeat(30_000)
    ))
    .unwrap();
    assert_eq!(imported.records.len(), 2_000);
    assert!(imported.skipped.len() < 50, "{}", imported.skipped.len());
    assert!(matches!(
        imported.skipped.last().unwrap().reason,
        Reason::More { .. }
    ));
}

#[test]
fn a_tiny_file_gets_no_budget_of_megabytes() {
    let addresses: String = (0..200)
        .map(|number| format!("EMAIL:{number}@a.example\n"))
        .collect();
    let card = format!(
        "BEGIN:VCARD\nFN:{}\n{addresses}END:VCARD\n",
        "n".repeat(20_000)
    );
    assert_eq!(
        read(&card).err(),
        Some(ImportError::Stopped {
            file: String::new(),
            why: Stopped::Output
        })
    );
}
