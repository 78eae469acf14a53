//! Tests of the importers on the cards, tables and JSON files of `tests/samples`.

use std::{fs, path::PathBuf};

use allod_api::file_format::Format;
use allod_formats::import::{self, Hints, Imported};
use allod_protocol::model::value::Type;

use crate::{holds, kind, lacks, paths};

fn sample(name: &str) -> Vec<u8> {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR"))
        .join("../../../../tests/samples")
        .join(name);
    fs::read(&path).unwrap_or_else(|missing| panic!("{}: {missing}", path.display()))
}

/// Reads a sample without being told its format.
fn read(name: &str, word: &str) -> Imported {
    import::read(&sample(name), Hints::new(name, None, Some(&kind(word)))).unwrap()
}

use Type::{Boolean, Bytes, Date, Decimal, Instant, Integer, List, Text};

const SAMPLES: [(&str, &str); 15] = [
    ("vcard/v21-office.vcf", "contact"),
    ("vcard/v21-windows-1252.vcf", "contact"),
    ("vcard/v30-groups.vcf", "contact"),
    ("vcard/v30-messenger.vcf", "contact"),
    ("vcard/v40-two-cards.vcf", "contact"),
    ("vcard/v40-own-properties.vcf", "contact"),
    ("vcard/v40-addresses-as-values.vcf", "contact"),
    ("csv/quoted-decimal-comma.csv", "transaction"),
    ("csv/german-quoted.csv", "transaction"),
    ("csv/czech-1250.csv", "transaction"),
    ("csv/app-with-ids.csv", "transaction"),
    ("csv/japanese.csv", "measurement"),
    ("json/minutes.json", "document"),
    ("json/card-with-depth.json", "contact"),
    ("json/visit.json", "checkin"),
];

#[test]
fn nothing_of_a_sample_is_skipped_and_a_second_reading_is_the_same() {
    let counts: Vec<_> = SAMPLES
        .iter()
        .map(|(name, word)| {
            let imported = read(name, word);
            assert_eq!(imported.skipped, [], "{name}");
            assert_eq!(imported, read(name, word), "{name}");
            imported.records.len()
        })
        .collect();
    assert_eq!(counts, [1, 1, 1, 1, 2, 1, 1, 3, 1, 1, 1, 3, 2, 1, 1]);

    let files = ["vcard", "json"].map(|folder| {
        let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR"))
            .join("../../../../tests/samples")
            .join(folder);
        fs::read_dir(folder).unwrap().count()
    });
    let tested = SAMPLES
        .iter()
        .filter(|(name, _)| !name.starts_with("csv/"))
        .count();
    assert_eq!(
        files.iter().sum::<usize>(),
        tested,
        "a sample without a test"
    );
}

#[test]
fn version_2_1_has_quoted_printable_bare_types_and_old_encodings() {
    let imported = read("vcard/v21-office.vcf", "contact");
    assert_eq!(
        (imported.format, imported.notes.encoding),
        (Format::VCard, "UTF-8")
    );
    assert_eq!(paths(&imported), ["contact/maëlle-quillon"]);

    holds(
        &imported.records[0],
        &[
            ("name", Text, "Maëlle Quillon"),
            ("organisation", Text, "Fenwick, Oar & Daughters"),
            ("department", Text, "Sails"),
            (
                "note",
                Text,
                "Met at the regatta.\nOwes me a rope.\n\nCall before noon.\n",
            ),
            ("phone_2", Text, "ask at the desk"),
            ("phone_2.label", Text, "work, fax"),
            ("city", Text, "Douarnenez"),
            (
                "label",
                Text,
                "Shed 4\n9 quai des Mouettes\n29100 Douarnenez",
            ),
            ("birthday", Date, "1977-11-09"),
            ("key", Bytes, "(120 bytes)"),
            ("key.media_type", Text, "x509"),
            ("email", Text, "maelle@fenwick.example"),
            ("revised", Instant, "2025-08-17T06:45:00Z"),
        ],
    );
    let old = read("vcard/v21-windows-1252.vcf", "contact");
    assert_eq!(old.notes.encoding, "windows-1252");

    holds(
        &old.records[0],
        &[
            ("name", Text, "Jürgen Größl"),
            ("street", Text, "Am Mühlenfließ 2"),
        ],
    );
}

#[test]
fn a_group_gives_a_property_its_label() {
    let imported = read("vcard/v30-groups.vcf", "contact");
    assert_eq!(paths(&imported), ["contact/tobias-wrenfield"]);
    let card = &imported.records[0];
    holds(
        card,
        &[
            ("email_2", Text, "choir@example.org"),
            ("email_2.label", Text, "Choir"),
            ("x-abrelatednames_2", Text, "Pim"),
            ("x-abrelatednames_2.label", Text, "Child"),
            ("x-phonetic-last-name", Text, "Renfeeld"),
            ("phone_3", Text, "07700 900103"),
            ("street_2", Text, "The Old Maltings"),
            ("birthday", Date, "1931-04-30"),
            ("url", Text, "https://wrenfield.example"),
            (
                "note",
                Text,
                "Sings bass.\nKeeps bees, and sells the honey.",
            ),
        ],
    );
    assert!(lacks(card, "phone.label"), "a bare TEL says nothing more");
}

#[test]
fn odd_types_impossible_days_and_values_that_are_addresses_are_kept() {
    let messenger = read("vcard/v30-messenger.vcf", "contact");
    assert_eq!(paths(&messenger), ["contact/fontanero-iker-24h"]);
    holds(
        &messenger.records[0],
        &[
            ("phone_2.label", Text, "signal"),
            ("note", Text, "Calderas\nbaños"),
        ],
    );

    let two = read("vcard/v40-two-cards.vcf", "contact");
    assert_eq!(
        paths(&two),
        ["contact/öztürk-selin", "contact/prof-lutz-ähnlich-chor"]
    );
    holds(
        &two.records[0],
        &[("uid", Text, "0b7d52e6-31c4-4a0f-9d18-6e2f7a3c5b90")],
    );
    holds(
        &two.records[1],
        &[
            ("birthday_text", Text, "19652802"),
            ("role", Text, "Kassenprüfer"),
            ("street_2", Text, "Gießereiweg 14"),
            ("x-abdate.label", Text, "Chorgründung"),
        ],
    );
    assert!(lacks(&two.records[1], "birthday"), "there is no 28th month");

    let addresses = read("vcard/v40-addresses-as-values.vcf", "contact");
    assert_eq!(paths(&addresses), ["contact/noor-vandekerk"]);
    holds(
        &addresses.records[0],
        &[
            ("name_suffix", Text, "arch., Ph.D."),
            ("street", Text, "Lindelaan 7, bus 2"),
            ("postcode", Text, "2500"),
            ("phone", Text, "+32-3-000-00-00;ext=7"),
            ("phone.label", Text, "pref"),
            ("geo", Text, "geo:51.13,4.57"),
            ("key", Text, "https://vandekerk.example/noor.asc"),
        ],
    );
}

#[test]
fn a_program_may_have_properties_of_its_own() {
    let imported = read("vcard/v40-own-properties.vcf", "contact");
    assert_eq!(paths(&imported), ["contact/ilse-marrow"]);
    let card = &imported.records[0];
    holds(
        card,
        &[
            ("given_name", Text, "Ilse"),
            ("email", Text, "ilse@example.org"),
            ("email_2.label", Text, "boathouse"),
            ("organisation_2", Text, "Marrow Joinery"),
            ("department_2", Text, "Stairs"),
            ("birthday", Date, "2001-09-05"),
            ("birthday_2.property", Text, "BDAY;ALTID=1"),
            (
                "photo_url",
                Text,
                "https://example.org/members/ilse/portraits/summer/the-one-with-the-oars.jpg",
            ),
            ("x-seat", Text, "bow"),
            ("impp_2", Text, "pigeon:loft-9"),
            ("categories", List, "Rowing"),
            ("prodid", Text, "Club Register 3"),
        ],
    );
    let north = "X-CLUBENCODED-6D656D626572736869703A726F77696E672D73656374696F6E2D6E6F727468";
    let named = card
        .fields
        .iter()
        .find(|(_, value)| value.to_string() == north)
        .expect("the long name is kept");
    let base = named.0.as_str().strip_suffix(".property").unwrap();
    holds(card, &[(base, Text, "Captain")]);
    assert_eq!(
        card.fields
            .iter()
            .filter(|(name, _)| name.as_str().starts_with("x-clubencoded-"))
            .count(),
        4
    );
}

#[test]
fn bank_tables_become_transactions() {
    let dutch = read("csv/quoted-decimal-comma.csv", "transaction");
    assert_eq!(
        (dutch.format, dutch.notes.separator, dutch.notes.encoding),
        (Format::Csv, Some(','), "UTF-8")
    );
    assert_eq!(
        paths(&dutch)[..2],
        [
            "transaction/2026-02-11-e900a218bb46",
            "transaction/2026-02-12-ea04bcb49b20"
        ]
    );
    holds(
        &dutch.records[0],
        &[
            ("date", Date, "2026-02-11"),
            ("amount", Decimal, "-4.62"),
            ("counterparty", Text, "LANTERN HOSTING"),
        ],
    );

    let german = read("csv/german-quoted.csv", "transaction");
    assert_eq!(paths(&german), ["transaction/2026-03-16-2d1c82172ab7"]);
    assert_eq!(german.notes.columns[6].0, "Betrag");
    holds(
        &german.records[0],
        &[
            ("amount", Decimal, "-27.5"),
            ("date", Date, "2026-03-16"),
            ("counterparty", Text, "Turnverein Aue"),
            ("info", Text, "Umsatz gebucht"),
        ],
    );

    let czech = read("csv/czech-1250.csv", "transaction");
    assert_eq!(
        (czech.notes.separator, czech.notes.encoding),
        (Some(';'), "windows-1250")
    );
    assert_eq!(paths(&czech), ["transaction/2026-06-19-9b22ecc8ba67"]);
    assert_eq!(czech.notes.columns[4].0, "Typ transakce");
    holds(
        &czech.records[0],
        &[
            ("booking_text", Text, "Trvalý příkaz"),
            ("amount", Decimal, "-240"),
            ("nazev_uctu", Text, "Běžný účet"),
            ("id_transakce", Text, "7700441902"),
        ],
    );

    let app = read("csv/app-with-ids.csv", "transaction");
    assert_eq!(paths(&app), ["transaction/2026-04-18-6e611c9bbfb4"]);
    holds(
        &app.records[0],
        &[
            ("source_id", Text, "pay_7Hq2Lm9Xc4Rv8Bn1"),
            ("at", Instant, "2026-04-18T09:05:41Z"),
            ("amount", Decimal, "-6"),
        ],
    );
}

#[test]
fn a_table_of_a_kind_without_a_schema_stays_text() {
    let imported = read("csv/japanese.csv", "measurement");
    assert_eq!(paths(&imported)[0], "measurement/2026-04-01-798bf4945337");
    holds(
        &imported.records[2],
        &[
            ("source_id", Text, "000000000073"),
            ("date", Text, "2026-04-03"),
            ("memo", Text, "風が強くて洗濯物が飛んだ～"),
            ("place", Text, "屋上"),
        ],
    );
}

#[test]
fn json_is_flattened_and_keeps_what_is_deeper() {
    let minutes = read("json/minutes.json", "document");
    assert_eq!(minutes.format, Format::Json);
    assert_eq!(paths(&minutes)[0], "document/2026-03-21-6287b63162eb");
    holds(
        &minutes.records[0],
        &[
            ("source_id", Integer, "48100273"),
            ("author.login", Text, "secretary"),
            ("draft", Boolean, "false"),
            ("created_at", Instant, "2026-03-21T18:40:00Z"),
            ("attachments", List, ""),
        ],
    );

    let card = read("json/card-with-depth.json", "contact");
    assert_eq!(paths(&card), ["contact/hana-morikawa"]);
    holds(
        &card.records[0],
        &[
            ("name", Text, "Hana Morikawa"),
            (
                "localizations.ja.name_components_0_phonetic",
                Text,
                "もりかわ",
            ),
            ("preferred_languages.l1.pref", Integer, "1"),
        ],
    );

    let visit = read("json/visit.json", "checkin");
    assert_eq!(paths(&visit), ["checkin/a950e44a284b"]);
    holds(
        &visit.records[0],
        &[
            ("place.position.lat", Decimal, "48.093"),
            (
                "place.position.address_lines",
                List,
                "1 jetée Nord, Douarnenez",
            ),
            ("with", Text, r#"[{"id":"31","seats":[4,5]}]"#),
            ("badge.picture.sizes", List, "32, 64"),
        ],
    );
}

#[test]
fn ids_are_never_made_from_what_somebody_assigned() {
    let assigned = [
        "0b7d52e6",
        "c81f0a37",
        "NL00TEST",
        "5550003334",
        "7700441902",
        "pay_7Hq2",
        "48100273",
        "6f20c9d1",
    ];
    for (name, word) in SAMPLES {
        for path in paths(&read(name, word)) {
            assert!(
                assigned
                    .iter()
                    .all(|id| !path.to_lowercase().contains(&id.to_lowercase())),
                "{path}"
            );
        }
    }
}
