//! Tests of reading bills: what each format says, and that a hostile PDF stops nothing.

use std::fs;

use allod_api::file_format::Format;
use allod_formats::import::{
    self, Hints, ImportError,
    document::{self, DOCUMENT_JOB, DOCUMENT_MAX_BYTES},
};
use allod_harness::{Engine, World};
use allod_platform::sandbox::encode_frames;
use allod_tests::sample_bills::{self, Invoice, stream};
use serde_json::json;

const IBAN: &str = "DE02120300000000202051";
const SAID: [&str; 11] = [
    "category",
    "author",
    "reference",
    "date",
    "due",
    "amount",
    "payable",
    "currency",
    "iban",
    "direct_debit",
    "guessed",
];

fn bill() -> Invoice {
    let bill = Invoice::new("Oar & Rope Ltd", "A-17", "2026-03-05", "120.50");
    Invoice {
        due: "2026-04-04".into(),
        payable: "20.50".into(),
        iban: IBAN.into(),
        ..bill
    }
}

/// The values of these fields of a file's record, with `-` for one that it lacks.
fn read(bytes: &[u8], names: &[&str]) -> String {
    let read = import::read(bytes, Hints::new("mail/scan 1.dat", None, None)).unwrap();
    assert_eq!(
        read.records[0].record,
        document::record_path_for(&document::fingerprint(bytes))
    );

    let value = |name: &&str| {
        let found = read.records[0]
            .fields
            .iter()
            .find(|(field, _)| field.as_str() == *name);
        found.map_or("-".to_owned(), |(_, value)| value.to_string())
    };
    names.iter().map(value).collect::<Vec<_>>().join("|")
}

fn edited(xml: &[u8], edits: &[(&str, &str)]) -> Vec<u8> {
    let edit = |xml: String, (old, new): &(&str, &str)| {
        assert!(xml.contains(old), "{old}");
        xml.replace(old, new)
    };
    edits
        .iter()
        .fold(String::from_utf8(xml.to_vec()).unwrap(), edit)
        .into_bytes()
}

#[test]
fn xml_is_exact_and_each_value_of_a_plain_pdf_is_a_guess() {
    let credit = Invoice {
        is_credit: true,
        direct_debit: true,
        iban: String::new(),
        ..bill()
    };
    let head = "Oar & Rope Ltd|A-17|2026-03-05|2026-04-04";
    for write in [Invoice::cii, Invoice::ubl, Invoice::factur_x] {
        assert_eq!(
            read(&write(&bill()), &SAID),
            format!("bill|{head}|120.5|20.5|EUR|{IBAN}|-|-")
        );
        assert_eq!(
            read(&write(&credit), &SAID),
            format!("credit_note|{head}|-120.5|-20.5|EUR|-|true|-")
        );
        assert!(read(&write(&bill()), &["text"]).contains("Marmalade"));

        let negative = |bill| {
            read(
                &write(&Invoice {
                    total: "-9".into(),
                    ..bill
                }),
                &["category", "amount", "guessed"],
            )
        };
        assert_eq!(negative(bill()), "credit_note|-9|-");
        assert_eq!(negative(credit.clone()), "credit_note|-9|amount, payable");
    }

    let guessed = "category, author, reference, date, due, amount, payable, currency, iban";
    assert_eq!(
        read(&bill().plain_pdf(), &SAID),
        format!("bill|{head}|120.5|20.5|EUR|{IBAN}|-|{guessed}")
    );

    let letter = read(
        &sample_bills::pdf(&["Dear Ana,", "", "Löwe\t5 €"]),
        &["category", "title", "text", "guessed"],
    );
    assert_eq!(letter, "other|scan 1|Dear Ana,\nLöwe\t5 €|-");
}

#[test]
fn only_the_total_of_one_whole_invoice_counts() {
    let cii = bill().cii();
    let total = |bytes: &[u8]| read(bytes, &["amount", "currency", "guessed"]);
    let line = "<SpecifiedTradeSettlementMonetarySummation><GrandTotalAmount>1</GrandTotalAmount>\
                </SpecifiedTradeSettlementMonetarySummation><SpecifiedTradeProduct>";
    let first_version = [
        ("CrossIndustryInvoice", "CrossIndustryDocument"),
        ("ExchangedDocument", "HeaderExchangedDocument"),
        ("ApplicableHeader", "ApplicableSupplyChain"),
        ("HeaderMonetary", "Monetary"),
        (
            "<GrandTotalAmount>",
            "<GrandTotalAmount currencyID=\"GBP\">2</GrandTotalAmount><GrandTotalAmount>",
        ),
        ("<SpecifiedTradeProduct>", line),
    ];
    assert_eq!(total(&edited(&cii, &first_version)), "120.5|EUR|-");
    let long_line = format!("<Note>{}</Note></Invoice>", "tea ".repeat(100_000));
    let long = edited(&bill().ubl(), &[("</Invoice>", &long_line)]);
    assert!(total(&long) == "120.5|EUR|-" && read(&long, &["text"]).len() <= 64 * 1024);

    let other = Invoice {
        total: "7".into(),
        ..bill()
    }
    .cii();
    assert_eq!(total(&bill().printed(&[b"<Terms/>", &other])), "7|EUR|-");
    assert!(
        total(&bill().printed(&[&cii, &other])).contains("amount"),
        "two invoices leave a doubt"
    );
    let cut = &cii[..cii.len() - 30];
    assert!(
        total(&bill().printed(&[cut])).contains("amount"),
        "the page is read instead"
    );
    let refusal = |bytes: &[u8]| import::read(bytes, Hints::default()).unwrap_err();
    assert!(matches!(refusal(cut), ImportError::NothingFound { .. }));
    assert!(matches!(
        refusal(&[&b"%PDF"[..], &vec![0; DOCUMENT_MAX_BYTES]].concat()),
        ImportError::DocumentTooLarge { .. }
    ));
}

#[test]
fn text_is_found_in_forms_and_beside_unknown_colours() {
    let font = "/Font<</F<</Subtype/Type1/BaseFont/Helvetica>>>>";
    let page = format!(
        "<</Type/Page/Parent 2 0 R/Contents 4 0 R/Resources<<{font}/XObject<</X 5 0 R>>>>>>"
    );
    let file = sample_bills::objects(&[
        b"<</Type/Catalog/Pages 2 0 R>>".to_vec(),
        b"<</Type/Pages/Kids[3 0 R]>>".to_vec(),
        page.into_bytes(),
        stream("", b"/Unknown cs BT /F 10 Tf 14 TL 40 714 Td (Invoice) Tj (Total) ' ET 1 0 0 1 200 600 cm /X Do"),
        stream("/Subtype/Form/Matrix[1 0 0 1 0 100]", b"BT /F 10 Tf ( ) Tj -0.2 0 Td (9.90) Tj ET"),
    ]);
    assert_eq!(read(&file, &["text", "amount"]), "Invoice\nTotal\t9.90|9.9");
}

#[test]
fn the_node_takes_no_malformed_value_from_a_child() {
    let lie = json!(["Cii", {
        "category": "Bill", "author": format!("\u{1b}[2J{}", "x".repeat(999)), "currency": "euros", "iban": "--",
        "date": {"year": 2026, "month": 2, "day": 31}, "amount": {"coefficient": i64::MAX, "scale": 0},
        "discounts": [[{"year": 2026, "month": 2, "day": 31}, {"coefficient": 1, "scale": 0}]],
        "direct_debit": false, "is_exact": true, "is_sign_guessed": false, "text": "\u{202e}tea",
    }]);
    let frames = encode_frames(&[lie.to_string().as_bytes(), b"no reading"]);
    let (format, kept) = document::receive(DOCUMENT_JOB.replay(&frames, b""))
        .unwrap()
        .unwrap();
    assert!(
        kept.author
            .is_some_and(|author| author.starts_with("[2J") && author.len() <= 256)
    );
    assert_eq!(
        (format, kept.date, kept.amount, kept.currency, kept.iban),
        (Format::Cii, None, None, None, None)
    );
    assert_eq!((&*kept.text, kept.discounts.len()), ("tea", 0));
}

#[test]
fn hostile_pdfs_are_kept_and_stop_no_other_file() {
    let world = World::new(Engine::Sled);
    let ana = world.home("ana", "person").started();
    let folder = world.directory().join("documents");
    let bills = [
        ("exact-bomb.pdf", sample_bills::bomb(&[&bill().cii()])),
        ("z.pdf", bill().plain_pdf()),
    ];
    fs::create_dir(&folder).unwrap();
    for (name, bytes) in sample_bills::hostile().into_iter().chain(bills) {
        fs::write(folder.join(name), bytes).unwrap();
    }
    assert_eq!(ana.run(&format!("import {}", folder.display()))["new"], 8);
    let bills = ana.items(
        "data query 'SELECT file_name FROM document WHERE amount IS NOT NULL ORDER BY file_name'",
    );
    assert_eq!(
        bills,
        [
            json!({"file_name": "exact-bomb.pdf"}),
            json!({"file_name": "z.pdf"})
        ]
    );
    assert_eq!(
        ana.run(&format!("import {}/z.pdf", folder.display()))["new"],
        0
    );

    let peak = allod_harness::memory::peak_bytes(ana.process_id());
    assert!(peak < 400 << 20, "the node itself unpacked a bomb: {peak}");
}
