//! Which filing a relay keeps and serves, also at its limits.

use std::collections::HashSet;

use allod_protocol::{
    model::limits::CARD_RETENTION,
    wire::card::{CardContent, Filing},
};

use super::*;
use crate::{
    limits::{
        CARD_GRACE_BYTES, CARDS_A_DAY, CLOCK_SKEW, OPENING_MAILBOXES_A_DAY, RESTORED_CARD_LIFE,
        SHARD_SILENCE, SPARE_FILINGS_A_DAY,
    },
    tests::posts::{filing, signed},
};

const SECOND: Duration = Duration::from_secs(1);
const COUNTER: MailboxName = MailboxName([0xc0; 16]);
/// The mailbox for openings of a shop that was restored.
const NEW_MAILBOX: MailboxName = MailboxName([0xc1; 16]);

fn file(ledger: &mut Ledger, filing: &Filing) -> RequestResult<bool> {
    file_at(ledger, MAILBOX, filing)
}

fn file_at(ledger: &mut Ledger, mailbox: MailboxName, filing: &Filing) -> RequestResult<bool> {
    ledger.with_savepoint(|ledger| {
        ledger.file_card(mailbox, Some(COUNTER), &ONE.into(), filing, &signed(filing))
    })
}

fn sealed(size_bytes: usize) -> CardContent {
    CardContent::Sealed(vec![0; size_bytes])
}

fn of_shard(shard: u8, issued_s: u64, content: CardContent) -> Filing {
    Filing {
        shard,
        ..filing(0, issued_s, content)
    }
}

/// Asserts that scanners get each of these filings, and no other.
#[track_caller]
fn assert_serves(ledger: &Ledger, filings: &[&Filing]) {
    let fetches = (0..64).map(|_| ledger.choose_card(filings[0].address).unwrap());
    let expected = HashSet::from_iter(filings.iter().map(|filing| signed(filing)));
    assert!(fetches.collect::<HashSet<_>>() == expected);
}

#[test]
fn scanners_are_shared_among_the_shards_that_have_filed_lately_and_take_customers() {
    let (world, mut ledger, _home) = ledger();
    let late_s = SHARD_SILENCE.as_secs() + 1;
    world.pass(Duration::from_secs(late_s));

    let silent = of_shard(0, 0, sealed(1));
    let full = of_shard(1, late_s, CardContent::Full);
    file(&mut ledger, &silent).unwrap();
    file(&mut ledger, &full).unwrap();
    assert_serves(&ledger, &[&full]);

    let [one, other] = [2, 3].map(|shard| of_shard(shard, 1, sealed(1)));
    file(&mut ledger, &one).unwrap();
    file(&mut ledger, &other).unwrap();
    assert_serves(&ledger, &[&one, &other]);

    let withdrawn = of_shard(4, late_s, CardContent::Withdrawn);
    file(&mut ledger, &withdrawn).unwrap();
    assert_serves(&ledger, &[&withdrawn]);
}

#[test]
fn nobody_revives_a_withdrawn_code_by_filing_its_old_card_again() {
    let (world, mut ledger, _home) = ledger();
    let card = filing(0, 0, sealed(1));
    let withdrawn = Filing {
        until: START.after(DAY),
        ..filing(0, 0, CardContent::Withdrawn)
    };
    file(&mut ledger, &card).unwrap();
    file(&mut ledger, &withdrawn).unwrap();

    world.pass(2 * DAY);
    ledger.remove_expired().unwrap();
    assert_eq!(file(&mut ledger, &card), Err(Refusal::LaterCard));

    world.pass(CARD_RETENTION);
    ledger.remove_expired().unwrap();
    assert_eq!(ledger.storage_stats().unwrap().cards, 0);
    assert!(matches!(
        file(&mut ledger, &card),
        Err(Refusal::Malformed(_))
    ));
}

#[test]
fn a_filing_from_the_future_or_for_too_long_is_refused() {
    let (_, mut ledger, _home) = ledger();
    let ahead = filing(0, CLOCK_SKEW.as_secs() + 1, sealed(1));
    let too_long = Filing {
        until: START.after(CARD_RETENTION + SECOND),
        ..filing(0, 0, sealed(1))
    };
    for filing in [ahead, too_long] {
        assert!(matches!(
            file(&mut ledger, &filing),
            Err(Refusal::Malformed(_))
        ));
    }
}

#[test]
fn a_full_relay_renews_and_withdraws_cards_and_does_not_grow() {
    let (_, mut ledger, _home) = ledger();
    file(&mut ledger, &filing(0, 0, sealed(2_000))).unwrap();
    fill_relay(&mut ledger);

    assert_eq!(
        file(&mut ledger, &filing(1, 0, sealed(1))),
        Err(Refusal::FULL)
    );
    assert_eq!(
        file(&mut ledger, &of_shard(1, 1, sealed(1))),
        Err(Refusal::FULL)
    );
    file(&mut ledger, &filing(0, 1, sealed(2_000 + CARD_GRACE_BYTES))).unwrap();
    let grown = filing(0, 2, sealed(2_001 + CARD_GRACE_BYTES));
    assert_eq!(file(&mut ledger, &grown), Err(Refusal::FULL));

    // It comes from a new shard, whose mailbox the relay has no room for.
    let withdrawn = of_shard(1, 3, CardContent::Withdrawn);
    file_at(&mut ledger, MailboxName([9; 16]), &withdrawn).unwrap();
    assert_serves(&ledger, &[&withdrawn]);
    assert_eq!(ledger.storage_stats().unwrap().cards, 1);
}

#[test]
fn spent_limits_keep_out_new_cards_but_no_withdrawal_and_no_scanner() {
    let (_, mut ledger, _home) = ledger();
    let invitation = |number| Filing {
        until: START.after(DAY),
        ..filing(number, 0, sealed(1))
    };
    ledger
        .daily
        .cards
        .add_for(ONE, false, CARDS_A_DAY.max - 1, START);
    file(&mut ledger, &invitation(1)).unwrap();
    assert_eq!(
        file(&mut ledger, &invitation(2)),
        Err(Refusal::Limit("cards_a_day"))
    );
    file(&mut ledger, &filing(0, 0, sealed(1))).unwrap();

    ledger.daily.bytes.add(ONE, BYTES_A_DAY.max, START);
    assert_eq!(
        file(&mut ledger, &filing(3, 0, sealed(1))),
        Err(Refusal::Limit("bytes_a_day"))
    );
    for issued_s in 1..=SPARE_FILINGS_A_DAY.max {
        file(&mut ledger, &filing(0, issued_s, sealed(1))).unwrap();
    }
    let refused = file(&mut ledger, &filing(0, 100, sealed(1)));
    assert_eq!(refused, Err(Refusal::Limit("spare_filings_a_day")));

    let withdrawn = filing(0, 101, CardContent::Withdrawn);
    file(&mut ledger, &withdrawn).unwrap();
    assert_serves(&ledger, &[&withdrawn]);
}

#[test]
fn one_card_lets_few_mailboxes_take_openings() {
    let (_, mut ledger, _home) = ledger();
    let card = filing(0, 0, sealed(1));
    let mut mark = |number: u64| file_at(&mut ledger, MailboxName([number as u8; 16]), &card);
    for number in 0..OPENING_MAILBOXES_A_DAY.max {
        assert_eq!(mark(number), Ok(true));
    }
    assert_eq!(mark(9), Err(Refusal::Limit("opening_mailboxes_a_day")));
    assert_eq!(mark(0), Ok(false));
}

#[test]
fn the_cards_of_a_restored_copy_lapse_unless_their_company_files_them_again() {
    let (world, mut ledger, _home) = ledger();
    let [lapsing, renewed] = [0, 1].map(|code| filing(code, 0, sealed(1)));
    file(&mut ledger, &lapsing).unwrap();
    file(&mut ledger, &renewed).unwrap();
    ledger.note_restore().unwrap();

    let renewed = filing(1, 1, sealed(1));
    file(&mut ledger, &renewed).unwrap();
    assert_eq!(ledger.is_restored(MAILBOX), Ok(true));

    world.pass(RESTORED_CARD_LIFE);
    assert!(ledger.choose_card(lapsing.address).is_err());
    assert_serves(&ledger, &[&renewed]);
}

#[test]
fn a_counter_withdraws_the_cards_of_its_lost_mailbox_and_only_a_later_filing_returns() {
    let (_, mut ledger, _home) = ledger();
    let [lost, own] = [0, 1].map(|code| filing(code, 1, sealed(1)));
    file(&mut ledger, &lost).unwrap();
    file_at(&mut ledger, NEW_MAILBOX, &own).unwrap();

    // A stranger who files the card again gains no right to it, and takes none away.
    let his = MailboxName([0xc2; 16]);
    ledger
        .file_card(his, Some(his), &ONE.into(), &lost, &signed(&lost))
        .unwrap();
    ledger
        .withdraw_lost_cards(&[his], NEW_MAILBOX, &[lost.address.name])
        .unwrap();
    assert_serves(&ledger, &[&lost]);

    ledger
        .withdraw_lost_cards(&[COUNTER], NEW_MAILBOX, &[])
        .unwrap();
    assert!(matches!(
        ledger.choose_card(lost.address),
        Err(Refusal::NotFound(_))
    ));
    assert_serves(&ledger, &[&own]);

    for replayed in [&lost, &filing(0, 0, sealed(1))] {
        assert_eq!(file(&mut ledger, replayed), Err(Refusal::LaterCard));
    }
    let later = filing(0, 2, sealed(1));
    file(&mut ledger, &later).unwrap();
    assert_serves(&ledger, &[&later]);
}

#[test]
fn a_card_from_before_the_relays_update_is_withdrawn_by_the_name_of_its_code() {
    let (_, mut ledger, _home) = ledger();
    let [lost, other] = [0, 1].map(|code| filing(code, 0, sealed(1)));
    file(&mut ledger, &lost).unwrap();
    file(&mut ledger, &other).unwrap();
    ledger.execute("DELETE FROM card_filers", []).unwrap();

    ledger
        .withdraw_lost_cards(&[COUNTER], NEW_MAILBOX, &[lost.address.name])
        .unwrap();
    assert!(ledger.choose_card(lost.address).is_err());
    assert_serves(&ledger, &[&other]);
}
