use super::{Doubt, OTHER_ID, Placements, Statements, duplicates, place};
use allod_text::row::{Cell, Row};

/// Rows such as `03 -4.20 Bakery fitid=77001`, of days in March. As with a reader, an id depends
/// on the row's text and not on its file.
fn rows(file: &str, lines: &[&str]) -> Vec<Row> {
    let mut rows: Vec<Row> = Vec::new();
    for line in lines {
        let words: Vec<&str> = line.split(' ').collect();
        let day = format!("2031-03-{}", words[0]);
        let payee = words[2].replace('_', " ");
        let mut fields = vec![
            ("date", &*day),
            ("amount", words[1]),
            ("counterparty", &*payee),
        ];
        fields.extend(words[3..].iter().filter_map(|word| word.split_once('=')));

        let mut id = format!("{day}-{}", line.replace(' ', ""));
        while rows.iter().any(|row| row.id == id) {
            id.push_str("-2");
        }
        let cells = fields.into_iter().map(|(field, text)| Cell {
            field: field.to_owned(),
            text: text.to_owned(),
            ..Cell::default()
        });
        rows.push(Row {
            id,
            source: format!("import:{file}"),
            cells: cells.collect(),
        });
    }
    rows
}

fn visitor(stored: &[Row]) -> impl Fn(&str, &mut dyn FnMut(&Row)) {
    move |kind, visit| {
        if kind == "transaction" {
            stored.iter().for_each(visit);
        }
    }
}

fn placements(stored: &[Row], file: &[Row], answer: Option<bool>) -> Result<Placements, Doubt> {
    let mut incoming = Statements::default();
    for (index, row) in file.iter().enumerate() {
        incoming.add(index, row);
    }
    let incoming = incoming.finish();
    let stored = Statements::around(&incoming).read(visitor(stored), |_| true);
    place(&incoming, &stored, answer)
}

/// Imports a file as the store would, and returns how many payments are new, or `None` if it asks.
fn import(
    stored: &mut Vec<Row>,
    file: &str,
    lines: &[&str],
    answer: Option<bool>,
) -> Option<usize> {
    let file = rows(file, lines);
    let mut placed = placements(stored, &file, answer).ok()?;

    let count_before = stored.len();
    for (index, mut row) in file.into_iter().enumerate() {
        let own_id = row.id.clone();
        let placement = placed.remove(&index);
        if let Some(placement) = &placement {
            row.id.clone_from(&placement.id);
        }

        let position = stored
            .iter()
            .position(|other| other.id == row.id)
            .unwrap_or_else(|| {
                stored.push(row);
                stored.len() - 1
            });
        if placement.is_some_and(|placement| placement.is_answered) {
            stored[position].cells.push(Cell {
                field: OTHER_ID.to_owned(),
                text: own_id,
                ..Cell::default()
            });
        }
    }
    Some(stored.len() - count_before)
}

const TABLE: [&str; 5] = [
    "02 -4.20 Lark_Bakery",
    "02 -4.20 Lark_Bakery",
    "09 -29.90 Ondelle",
    "15 -61.35 Fuel_Point",
    "28 1900 Wages_Ltd",
];
const OFX: [&str; 5] = [
    "02 -4.2 LARK_BAKERY fitid=77001 account=12345678",
    "02 -4.2 LARK_BAKERY fitid=77002 account=12345678",
    "09 -29.9 ONDELLE fitid=77003 account=12345678",
    "15 -61.35 FUEL_POINT fitid=77004 account=12345678",
    "28 1900.00 WAGES_LTD fitid=77005 account=12345678",
];

#[test]
fn a_statement_in_another_format_brings_nothing_new_in_either_order() {
    for [first, second] in [[TABLE, OFX], [OFX, TABLE]] {
        let mut stored = rows("first", &first);
        assert_eq!(import(&mut stored, "second", &second, None), Some(0));
    }
}

#[test]
fn equal_payments_pair_one_to_one() {
    let mut stored = rows("march.ofx", &OFX[1..]);
    assert_eq!(import(&mut stored, "march.csv", &TABLE, None), None);
    assert_eq!(
        import(&mut stored, "march.csv", &TABLE, Some(true)),
        Some(1)
    );
}

#[test]
fn a_paired_payment_keeps_the_fields_that_it_has() {
    let stored = rows("march.csv", &TABLE);
    let placed = placements(&stored, &rows("march.ofx", &OFX), None).unwrap();
    assert_eq!(placed[&2].id, stored[2].id);
    assert_eq!(placed[&2].kept_fields, ["date", "amount", "counterparty"]);
}

#[test]
fn the_next_download_may_repeat_a_day_and_a_coffee() {
    let mut stored = rows(
        "a.csv",
        &["01 -9 Books", "13 -3 Cafe", "14 -3 Cafe", "15 -7 Bus"],
    );
    let next = ["15 -7 Bus", "15 -3 Cafe", "16 -3 Cafe", "30 -9 Books"];
    assert_eq!(import(&mut stored, "b.csv", &next, None), Some(3));
}

#[test]
fn another_account_asks_nothing_unless_a_payment_looks_the_same() {
    let mut stored = rows("hers.csv", &TABLE);
    let his = ["03 -18 Cinema", "10 -29.90 Hardware_Store", "27 -5 Kiosk"];
    assert_eq!(import(&mut stored, "his.csv", &his, None), Some(3));

    let card = ["01 -2 Parking", "09 -29.90 Ondelle", "20 -8 Florist"];
    let doubt = placements(&stored, &rows("card.csv", &card), None)
        .err()
        .unwrap();
    assert_eq!((doubt.file.as_str(), doubt.count), ("hers.csv", 1));
    assert_eq!(doubt.example.payee, "Ondelle");
}

#[test]
fn either_answer_is_asked_once() {
    let card = ["01 -2 Parking", "09 -29.90 Ondelle", "20 -8 Florist"];
    for (answer, new) in [(true, 2), (false, 3)] {
        let mut stored = rows("hers.csv", &TABLE);
        assert_eq!(
            import(&mut stored, "card.csv", &card, Some(answer)),
            Some(new)
        );
        assert_eq!(import(&mut stored, "card.csv", &card, None), Some(0));
        assert!(duplicates::find(visitor(&stored), |_| false).is_empty());
    }
}

#[test]
fn accounts_with_different_numbers_never_pair() {
    let other = OFX.map(|line| line.replace("12345678", "87654321"));
    let mut stored = rows("a.ofx", &OFX);
    let other = other.each_ref().map(String::as_str);
    assert_eq!(import(&mut stored, "b.ofx", &other, None), Some(5));
}

#[test]
fn a_number_pairs_with_the_iban_that_holds_it() {
    let iban = TABLE.map(|line| format!("{line} account=DE02100100100012345678"));
    let mut stored = rows("a.ofx", &OFX);
    let iban = iban.each_ref().map(String::as_str);
    assert_eq!(import(&mut stored, "b.xml", &iban, None), Some(0));
}

#[test]
fn a_format_with_other_dates_asks_and_then_pairs_up_to_its_ends() {
    let booked = [
        "04 -4.20 LARK_BAKERY",
        "04 -4.20 LARK_BAKERY",
        "11 -29.90 DD_4471",
        "17 -61.35 FUEL_POINT",
        "30 1900 WAGES_LTD",
    ];
    let mut stored = rows("made.csv", &TABLE);
    assert_eq!(import(&mut stored, "booked.qif", &booked, None), None);
    assert_eq!(
        import(&mut stored, "booked.qif", &booked, Some(true)),
        Some(0)
    );
    assert_eq!(import(&mut stored, "booked.qif", &booked, None), Some(0));
}

#[test]
fn a_removed_payment_raises_no_question_about_its_file() {
    let mut stored = rows("march.csv", &TABLE);
    stored.remove(2);
    assert!(
        placements(&stored, &rows("march.csv", &TABLE), None)
            .unwrap()
            .is_empty()
    );
}

#[test]
fn what_the_bank_paid_to_paypal_is_not_what_paypal_paid() {
    let mut stored = rows(
        "bank.csv",
        &["03 -9.99 PAYPAL_*TUNES", "12 -25 PAYPAL_*BOOKS"],
    );
    let wallet = ["03 -9.99 Tunes", "12 -25 Books"];
    assert_eq!(import(&mut stored, "wallet.csv", &wallet, None), Some(2));
}

#[test]
fn stored_duplicates_are_found_and_a_copy_counts_only_without_its_original() {
    let mut stored = rows("a.csv", &TABLE);
    stored.extend(rows("b.ofx", &OFX));
    let named = stored[7].id.clone();
    let [found] = &duplicates::find(visitor(&stored), |id| id == named)[..] else {
        panic!("two files make one question");
    };
    assert_eq!(found.copies.len(), 5);
    assert!(
        found
            .copies
            .contains(&(stored[2].id.clone(), named.clone()))
    );

    for (copy, original) in &found.copies {
        let row = stored.iter_mut().find(|row| row.id == *copy).unwrap();
        row.cells.push(Cell {
            field: duplicates::COPY_OF.to_owned(),
            text: original.clone(),
            ..Cell::default()
        });
    }
    assert!(duplicates::find(visitor(&stored), |_| false).is_empty());

    for first in [0, 5] {
        let mut count = 0;
        duplicates::visit_originals(&visitor(&stored[first..]), &mut |_| count += 1);
        assert_eq!(count, 5);
    }
}
