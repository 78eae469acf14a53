//! What a flood of openings can and can't keep out of a mailbox.

use super::*;
use crate::{
    limits::{
        Allowance, OPENINGS_A_DAY, OPENINGS_A_MAILBOX, OVERFLOW_OPENINGS_A_NETWORK,
        RELAYED_GRACE_BYTES, SPARE_REPLACEMENTS_A_DAY,
    },
    quota::Company,
    tests::posts::opening,
};

const MAILBOX_FULL: RequestResult<()> = Err(Refusal::Limit("openings_a_mailbox"));
/// A slot that no flood uses.
const HERS: u64 = 1 << 32;

fn shop() -> (Arc<World>, Ledger, TempDir) {
    let (world, mut ledger, home) = ledger();
    ledger.open_for_openings(MAILBOX, ONE).unwrap();
    (world, ledger, home)
}

fn send(ledger: &mut Ledger, address: u64, slot: u64, body: &[u8]) -> RequestResult<()> {
    let from = ClientAddress::V4(address as u32);
    let post = opening(slot, body);
    let slot = u128::from(slot).to_be_bytes();
    ledger.with_savepoint(|ledger| ledger.post_opening(MAILBOX, from, slot, &post))
}

fn holds(ledger: &Ledger, slot: u64, body: &[u8]) -> bool {
    let sql = "SELECT count(*) FROM messages WHERE body = ?";
    ledger.query_number(sql, [opening(slot, body)]).unwrap() > 0
}

fn count(ledger: &Ledger) -> u64 {
    ledger.storage_stats().unwrap().openings
}

/// Posts to every slot of the mailbox from eight addresses, of which 10 has the most.
fn flood(ledger: &mut Ledger, body: &[u8]) {
    for slot in 0..OPENINGS_A_MAILBOX.max {
        let address = if slot < 150 { 10 } else { 11 + slot % 7 };
        send(ledger, address, slot, body).unwrap();
    }
}

#[test]
fn openings_count_at_their_mailbox_alone_and_a_take_back_passes_a_neighbours_flood() {
    let (world, mut ledger, _home) = shop();
    ledger.daily.bytes.add(ONE, BYTES_A_DAY.max, START);
    send(&mut ledger, 1, HERS, b"lent").unwrap();
    for slot in 1..OPENINGS_A_DAY.max {
        send(&mut ledger, 1, slot, b"a").unwrap();
    }
    assert_eq!(
        send(&mut ledger, 1, 0, b"a"),
        Err(Refusal::Limit("openings_a_day"))
    );

    for number in 0..OPENINGS_A_DAY.max + SPARE_REPLACEMENTS_A_DAY.max {
        send(&mut ledger, 1, 1, &number.to_le_bytes()).unwrap();
    }
    let refused = send(&mut ledger, 1, 1, b"more");
    assert_eq!(refused, Err(Refusal::Limit("spare_replacements_a_day")));

    send(&mut ledger, 1, HERS, b"back").unwrap();
    assert!(holds(&ledger, HERS, b"back") && !holds(&ledger, HERS, b"lent"));

    // It may take back a loan that the shop has read, so it outlives the lease.
    world.pass(90 * DAY);
    ledger.remove_expired().unwrap();
    assert!(holds(&ledger, HERS, b"back"));
    world.pass(DAY);
    ledger.remove_expired().unwrap();
    assert_eq!(count(&ledger), 0);
}

#[test]
fn a_full_mailbox_drops_the_newest_of_the_heaviest_network_and_never_a_replacement() {
    let (_, mut ledger, _home) = shop();
    flood(&mut ledger, b"a");
    assert_eq!(send(&mut ledger, 10, HERS, b"a"), MAILBOX_FULL);
    send(&mut ledger, 10, 149, b"back").unwrap();

    send(&mut ledger, 1, HERS, b"lent").unwrap();
    assert!(holds(&ledger, 149, b"back") && !holds(&ledger, 148, b"a"));
    assert_eq!(count(&ledger), OPENINGS_A_MAILBOX.max);
}

#[test]
fn a_flood_of_replacements_keeps_no_other_network_out_and_is_bounded() {
    let (_, mut ledger, _home) = shop();
    flood(&mut ledger, b"a");
    flood(&mut ledger, b"b");
    assert_eq!(send(&mut ledger, 11, HERS, b"a"), MAILBOX_FULL);

    for number in 0..OPENINGS_A_MAILBOX.max {
        let address = 100 + number / OVERFLOW_OPENINGS_A_NETWORK;
        send(&mut ledger, address, HERS + 1 + number, b"lent").unwrap();
    }
    assert_eq!(send(&mut ledger, 1, HERS, b"lent"), MAILBOX_FULL);

    for slot in [HERS - 1, HERS] {
        ledger.post_marker(MAILBOX, &opening(slot, b"")).unwrap();
    }
    assert!(holds(&ledger, HERS, b"") && !holds(&ledger, HERS - 1, b""));
}

#[test]
fn a_full_relay_takes_take_backs_and_exchanges_openings_but_does_not_grow() {
    let (_, mut ledger, _home) = shop();
    send(&mut ledger, 1, HERS, &[1; 1_000]).unwrap();
    for slot in 0..3 {
        send(&mut ledger, 10, slot, &[0; 1_000]).unwrap();
    }
    fill_relay(&mut ledger);

    assert_eq!(send(&mut ledger, 2, 3, &[0; 1_001]), Err(Refusal::FULL));
    send(&mut ledger, 2, 3, &[0; 1_000]).unwrap();
    assert_eq!(send(&mut ledger, 3, 4, &[0; 1_000]), Err(Refusal::FULL));
    assert_eq!(count(&ledger), 4);

    send(&mut ledger, 1, HERS, &vec![2; 1_000 + RELAYED_GRACE_BYTES]).unwrap();
    let grown = send(&mut ledger, 1, HERS, &vec![3; 1_001 + RELAYED_GRACE_BYTES]);
    assert_eq!(grown, Err(Refusal::FULL));
}

#[test]
fn an_allowance_raises_the_limits_on_openings_while_its_company_is_away() {
    let (_, mut ledger, _home) = shop();
    let company = Company::new([0; 32], Allowance { customers: 3_000 }, ONE);
    ledger
        .open_for_openings(MAILBOX, ClientAddress::Company(company))
        .unwrap();
    for slot in 0..=OPENINGS_A_MAILBOX.max {
        send(&mut ledger, 1, slot, b"a").unwrap();
    }
}
