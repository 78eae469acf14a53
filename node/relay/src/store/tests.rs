//! Limits that take too many calls to reach through the port.

mod cards;
mod openings;
mod passes;

use std::{sync::Arc, time::Duration};

use allod_protocol::{
    model::{limits::RELAYED_SMALL_BYTES, relay::MailboxName},
    peer::domain::CheckResult,
    wire::post::Post,
};
use data_encoding::HEXLOWER;
use tempfile::TempDir;

use super::{Ledger, ReaderOrder};
use crate::{
    limits::{
        BYTES_A_DAY, DAY, FRAME_BYTES_A_DAY, READ_BYTES_A_MINUTE, SHORT_FRAME_BYTES, SLOTS_A_DAY,
    },
    notice::{Content, Notice},
    quota::ClientAddress,
    refusal::{Refusal, RequestResult},
    tests::{
        World,
        posts::{OFFERS, START, choice, offer_for, relayed},
        url,
    },
};

const MAILBOX: MailboxName = MailboxName([1; 16]);
const ONE: ClientAddress = ClientAddress::V4(1);

/// A ledger with one mailbox, inside a transaction.
fn ledger() -> (Arc<World>, Ledger, TempDir) {
    let world = Arc::<World>::default();
    let home = tempfile::tempdir().unwrap();
    let mut ledger = Ledger::open(home.path(), Some(&url("one")), Arc::<World>::clone(&world))
        .unwrap()
        .unwrap();
    ledger.begin().unwrap();
    ledger.open_mailbox(MAILBOX, ONE).unwrap();
    (world, ledger, home)
}

fn post(ledger: &mut Ledger, from: ClientAddress, body: &[u8]) -> RequestResult<()> {
    ledger.with_savepoint(|ledger| {
        ledger.post_message(MAILBOX, from, &Post::decode(body).unwrap(), body)
    })
}

/// Makes the relay count as full.
fn fill_relay(ledger: &mut Ledger) {
    ledger.commit().unwrap();
    ledger.size_max_bytes = 1;
    ledger.begin().unwrap();
}

/// Stores a proven seller's post.
fn take(ledger: &mut Ledger, post: Vec<u8>) -> RequestResult<bool> {
    let notice = Notice::new(url("one"), OFFERS.to_owned(), Content::Post(post));
    let entry = notice.to_entry()?;
    ledger.record_proof(entry.seller.as_ref().unwrap(), CheckResult::Named)?;
    ledger.with_savepoint(|ledger| ledger.store_notice(&notice, &entry))
}

#[test]
fn the_slots_of_a_mailbox_the_items_of_an_answer_and_the_reading_of_an_address_are_bounded() {
    let (world, mut ledger, _home) = ledger();
    for slot in 0..=u8::MAX {
        post(
            &mut ledger,
            ClientAddress::V4(slot.into()),
            &relayed(slot, b"a"),
        )
        .unwrap();
    }
    let more = Post::Relayed {
        slot: *b"yet another slot",
        sealed: Vec::new(),
    };
    assert_eq!(
        ledger.post_message(MAILBOX, ONE, &more, b""),
        Err(Refusal::Limit("slots_a_mailbox"))
    );
    post(&mut ledger, ONE, &relayed(0, b"b")).unwrap();
    post(&mut ledger, ONE, &choice(0)).unwrap();
    let first = ledger
        .read_mailboxes(&[(MAILBOX, String::new())], ONE)
        .unwrap()
        .mailboxes
        .remove(0);
    let rest = [(MAILBOX, first.next)];
    assert_eq!(
        (
            first.items.len(),
            ledger.read_mailboxes(&rest, ONE).unwrap().mailboxes[0]
                .items
                .len()
        ),
        (256, 1)
    );

    ledger.reads.add(ONE, READ_BYTES_A_MINUTE.max + 1, START);
    let spare = ledger
        .read_mailboxes(&[(MAILBOX, String::new())], ONE)
        .unwrap()
        .mailboxes
        .remove(0);
    let rest = [(MAILBOX, spare.next)];
    assert!(
        ledger
            .read_mailboxes(&rest, ONE)
            .unwrap()
            .mailboxes
            .is_empty()
    );
    world.pass(Duration::from_secs(60));
    assert_eq!(
        (
            spare.items.len(),
            ledger.read_mailboxes(&rest, ONE).unwrap().mailboxes[0]
                .items
                .len()
        ),
        (128, 129)
    );
}

#[test]
fn a_flood_at_one_mailbox_keeps_no_revocation_in_another() {
    let (_, mut ledger, _home) = ledger();
    let counter = MailboxName([77; 16]);
    ledger.open_mailbox(counter, ONE).unwrap();
    ledger
        .post_frame(
            counter,
            &ClientAddress::V4(2).into(),
            None,
            ([0; 16], vec![0; 1 << 20]),
        )
        .unwrap();
    ledger
        .read_mailboxes(&[(counter, String::new())], ONE)
        .unwrap();
    ledger.reads.add(ONE, READ_BYTES_A_MINUTE.max + 1, START);
    post(&mut ledger, ONE, &relayed(0, b"taken back")).unwrap();
    let mail = ledger
        .read_mailboxes(&[(counter, String::new()), (MAILBOX, String::new())], ONE)
        .unwrap();
    assert_eq!(
        Vec::from_iter(mail.mailboxes.iter().map(|page| page.name.clone())),
        [HEXLOWER.encode(&MAILBOX.0)]
    );
}

#[test]
fn an_address_that_was_made_to_answer_frames_all_day_can_still_take_something_back() {
    let (_, mut ledger, _home) = ledger();
    ledger
        .daily
        .frame_bytes
        .add(ONE, FRAME_BYTES_A_DAY.max, START);
    assert_eq!(
        ledger.post_frame(MAILBOX, &ONE.into(), None, ([0; 16], vec![0; 99])),
        Err(Refusal::Limit("frame_bytes_a_day"))
    );
    post(&mut ledger, ONE, &relayed(0, b"a")).unwrap();
}

#[test]
fn a_tiny_message_counts_its_weight_and_a_48_has_four_addresses_worth() {
    let (_, mut ledger, _home) = ledger();
    for home in 0..4 {
        ledger
            .daily
            .bytes
            .charge(ClientAddress::V6(home), BYTES_A_DAY.max - 100, START)
            .unwrap();
    }

    let tiny = relayed(0, b"a");
    assert_eq!(
        post(&mut ledger, ClientAddress::V6(0), &tiny),
        Err(Refusal::Limit("bytes_a_day"))
    );
    assert_eq!(
        post(&mut ledger, ClientAddress::V6(255), &tiny),
        Err(Refusal::Limit("network_bytes_a_day"))
    );
    post(&mut ledger, ClientAddress::V6(256), &tiny).unwrap();
}

#[test]
fn one_address_leaves_room_for_the_frames_of_others() {
    let (_, mut ledger, _home) = ledger();
    let mut frame = |from: ClientAddress| {
        ledger.post_frame(
            MAILBOX,
            &from.into(),
            None,
            ([0; 16], vec![0; SHORT_FRAME_BYTES]),
        )
    };
    (0..128).for_each(|_| frame(ONE).unwrap());
    assert_eq!(
        (frame(ONE), frame(ClientAddress::V4(2))),
        (Err(Refusal::Limit("sender_frames")), Ok(()))
    );
}

#[test]
fn a_replacement_that_came_after_it_expired_still_ends_the_old_offer() {
    let (world, mut ledger, _home) = ledger();
    world.pass(2 * DAY);
    assert_eq!(
        take(&mut ledger, offer_for(DAY, "volt.example", "A", 1)),
        Ok(true)
    );

    world.pass(360 * DAY);
    ledger.remove_expired().unwrap();
    assert_eq!(
        take(&mut ledger, offer_for(365 * DAY, "volt.example", "A", 0)),
        Err(Refusal::Ended)
    );
}

#[test]
fn a_flooded_mailbox_is_read_after_the_others() {
    let (_, mut ledger, _home) = ledger();
    let counter = MailboxName([77; 16]);
    ledger.open_mailbox(counter, ONE).unwrap();
    for sender in 2..5 {
        ledger
            .post_frame(
                counter,
                &ClientAddress::V4(sender).into(),
                None,
                ([0; 16], vec![0; 1 << 20]),
            )
            .unwrap();
    }

    post(&mut ledger, ONE, &relayed(0, b"taken back")).unwrap();
    let mail = ledger
        .read_mailboxes(&[(counter, String::new()), (MAILBOX, String::new())], ONE)
        .unwrap();
    assert_eq!(mail.mailboxes[0].name, HEXLOWER.encode(&MAILBOX.0));
}

#[test]
fn junk_that_used_up_a_shops_reads_keeps_no_caller_from_its_counter() {
    let (_, mut ledger, _home) = ledger();
    ledger.reads.add(ONE, READ_BYTES_A_MINUTE.max + 1, START);
    post(&mut ledger, ONE, &relayed(0, &vec![0; 500_000])).unwrap();
    ledger
        .post_frame(
            MAILBOX,
            &ClientAddress::V4(2).into(),
            None,
            ([0; 16], vec![0; 1 << 20]),
        )
        .unwrap();
    ledger
        .post_frame(
            MAILBOX,
            &ClientAddress::V4(3).into(),
            None,
            ([1; 16], vec![0; 99]),
        )
        .unwrap();
    let mut count = || {
        ledger
            .read_mailboxes(&[(MAILBOX, String::new())], ONE)
            .unwrap()
            .mailboxes[0]
            .items
            .len()
    };
    assert_eq!(
        [count(), count()],
        [2, 1],
        "the large frame is handed out once, and the relayed message waits"
    );
}

fn bodies(ledger: &mut Ledger) -> Vec<Vec<u8>> {
    ledger
        .query_column("SELECT body FROM messages ORDER BY seq", [])
        .unwrap()
}

fn recall(number: u8) -> Vec<u8> {
    let mut slot = *b"a slot of hers  ";
    slot[15] = number;
    Post::Relayed {
        slot,
        sealed: b"taken back".to_vec(),
    }
    .encode()
}

#[test]
fn an_address_opens_sixteen_slots_a_day_in_a_mailbox_and_replaces_its_own_freely() {
    let (world, mut ledger, _home) = ledger();
    for slot in 0..16 {
        post(&mut ledger, ONE, &relayed(slot, b"a")).unwrap();
    }
    assert_eq!(
        post(&mut ledger, ONE, &relayed(16, b"a")),
        Err(Refusal::Limit(SLOTS_A_DAY.name))
    );

    post(&mut ledger, ONE, &relayed(0, b"b")).unwrap();
    post(&mut ledger, ClientAddress::V4(2), &relayed(16, b"a")).unwrap();
    world.pass(DAY);
    post(&mut ledger, ONE, &relayed(17, b"a")).unwrap();
}

#[test]
fn a_mailbox_that_is_full_of_large_messages_takes_a_recall() {
    let (_, mut ledger, _home) = ledger();
    for slot in 0..4 {
        post(&mut ledger, ONE, &relayed(slot, &vec![0; (1 << 20) - 19])).unwrap();
    }
    assert_eq!(
        post(&mut ledger, ONE, &relayed(4, &vec![0; 40_000])),
        Err(Refusal::Limit("mailbox_bytes"))
    );

    for number in 0..8 {
        post(&mut ledger, ONE, &recall(number)).unwrap();
    }
}

#[test]
fn whoever_fills_a_mailboxs_slots_over_weeks_gives_way_to_a_recall_and_cannot_push_it_out() {
    let (world, mut ledger, _home) = ledger();
    for slot in 0..=u8::MAX {
        post(
            &mut ledger,
            ClientAddress::V6(slot.into()),
            &relayed(slot, b"junk"),
        )
        .unwrap();
        if slot % 16 == 15 {
            world.pass(DAY);
        }
    }

    post(&mut ledger, ONE, &recall(0)).unwrap();
    assert_eq!(
        post(&mut ledger, ClientAddress::V6(7), &recall(1)),
        Err(Refusal::Limit("slots_a_mailbox"))
    );

    for other in 2..100 {
        post(&mut ledger, ClientAddress::V4(other.into()), &recall(other)).unwrap();
    }

    let stored = bodies(&mut ledger);
    assert!(stored.len() == 256 && stored.contains(&recall(0)));
}

#[test]
fn what_the_owner_has_read_gives_way_in_a_full_mailbox() {
    let (_, mut ledger, _home) = ledger();
    for slot in 0..=u8::MAX {
        post(
            &mut ledger,
            ClientAddress::V4(slot.into()),
            &relayed(slot, b"a"),
        )
        .unwrap();
    }

    let next = ledger
        .read_mailboxes(&[(MAILBOX, String::new())], ONE)
        .unwrap()
        .mailboxes
        .remove(0)
        .next;
    assert_eq!(
        post(&mut ledger, ONE, &recall(0)),
        Err(Refusal::Limit("slots_a_mailbox"))
    );

    ledger.read_mailboxes(&[(MAILBOX, next)], ONE).unwrap();
    post(&mut ledger, ONE, &recall(0)).unwrap();
    assert!(!bodies(&mut ledger).contains(&relayed(0, b"a")));
}

/// Makes one read with the same reader, which names these mailboxes. Returns the answer's cursor.
fn read_on(
    ledger: &mut Ledger,
    after: Option<String>,
    mailboxes: &[MailboxName],
) -> Option<String> {
    let order = ReaderOrder {
        name: MailboxName([0xaa; 16]),
        after,
        forget: Vec::new(),
        track: Vec::new(),
        untrack: Vec::new(),
    };
    let mailboxes = Vec::from_iter(mailboxes.iter().map(|name| (*name, String::new())));
    let (mail, _) = ledger.begin_read(&order, &mailboxes, ONE).unwrap();
    mail.reader.map(|reader| reader.next)
}

#[test]
fn a_read_looks_at_no_quiet_mailbox() {
    let (_, mut ledger, _home) = ledger();
    let after = read_on(&mut ledger, None, &[MAILBOX]);
    ledger
        .execute("ALTER TABLE mailboxes RENAME TO hidden", [])
        .unwrap();
    assert_eq!(read_on(&mut ledger, after.clone(), &[]), after);
}

#[test]
fn a_quiet_mailbox_lasts_while_its_reader_reads_and_91_days_more() {
    let (world, mut ledger, _home) = ledger();
    let mut after = read_on(&mut ledger, None, &[MAILBOX]);
    for _ in 0..200 {
        world.pass(DAY);
        after = read_on(&mut ledger, after, &[]);
        ledger.remove_expired().unwrap();
    }

    world.pass(91 * DAY);
    ledger.remove_expired().unwrap();
    assert_eq!(ledger.require_mailbox(MAILBOX), Ok(()));
    assert_eq!(ledger.readers.common_room.in_use(), 0);
    world.pass(31 * DAY);
    ledger.remove_expired().unwrap();
    assert!(ledger.require_mailbox(MAILBOX).is_err());
}

#[test]
fn two_addresses_that_fill_a_mailbox_with_frames_keep_no_call_out() {
    let (_, mut ledger, _home) = ledger();
    let mut frame = |address: u32, size_bytes: usize| {
        let caller = ClientAddress::V4(address).into();
        ledger.post_frame(MAILBOX, &caller, None, ([0; 16], vec![0; size_bytes]))
    };
    for address in [1, 2] {
        for size_bytes in [1 << 20, 64 << 10, SHORT_FRAME_BYTES, 1] {
            while frame(address, size_bytes).is_ok() {}
        }
    }

    // Each further address has room for a call, until the mailbox has twice its size.
    for address in 3..67 {
        for _ in 0..16 {
            frame(address, SHORT_FRAME_BYTES).unwrap();
        }
        assert_eq!(frame(address, 1), Err(Refusal::Limit("mailbox_bytes")));
    }
    assert_eq!(frame(67, 1), Err(Refusal::Limit("mailbox_bytes")));
}

#[test]
fn a_small_message_and_its_unread_mailbox_outlive_the_longest_lease() {
    let (world, mut ledger, _home) = ledger();
    let count = |ledger: &mut Ledger| {
        ledger.remove_expired().unwrap();
        ledger.storage_stats().unwrap().messages
    };
    let largest = RELAYED_SMALL_BYTES - relayed(0, b"").len();
    post(&mut ledger, ONE, &relayed(0, &vec![0; largest])).unwrap();
    post(&mut ledger, ONE, &relayed(1, &vec![0; largest + 1])).unwrap();

    world.pass(30 * DAY);
    assert_eq!(count(&mut ledger), 1);
    world.pass(61 * DAY - Duration::from_secs(1));
    assert_eq!(count(&mut ledger), 1);
    world.pass(Duration::from_secs(1));
    assert_eq!(count(&mut ledger), 0);
    assert_eq!(ledger.require_mailbox(MAILBOX), Ok(()));
}
