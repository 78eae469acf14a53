//! What passes, counters and visitors get after a neighbour has used up their address's limits.

use allod_protocol::{
    model::pass::PassId,
    wire::{frame::Part, post::to_answer_slot},
};
use allod_runtime::relay::json::BackupVersion;

use super::*;
use crate::{
    limits::{
        BACKUP_BYTES_A_DAY, COUNTERS_A_DAY, FRAME_LIFE, MAILBOXES_A_DAY, PASS_USES_A_DAY,
        RECALL_POST_MAX_BYTES, SHORT_FRAMES_A_DAY, VISITOR_BYTES_A_DAY, VISITOR_MAILBOXES_A_DAY,
    },
    store::{Caller, FrameHead},
};

const COUNTER: MailboxName = MailboxName([2; 16]);
const REPLY: MailboxName = MailboxName([3; 16]);
const LIVE: PassId = PassId([1; 16]);
const BACKUP: PassId = PassId([2; 16]);
const TWO: ClientAddress = ClientAddress::V4(2);

/// A shop at the address [`ONE`], with its counter and with one customer's passes at [`MAILBOX`].
fn shop() -> (Arc<World>, Ledger, TempDir) {
    let (world, mut ledger, home) = ledger();
    ledger.open_mailbox(COUNTER, ONE).unwrap();
    let mailboxes = [(COUNTER, Vec::new()), (MAILBOX, vec![LIVE, BACKUP])];
    assert_eq!(ledger.reserve_all(&mailboxes, &owner()), Ok(Vec::new()));
    (world, ledger, home)
}

fn owner() -> Caller {
    Caller {
        counters: vec![COUNTER],
        ..ONE.into()
    }
}

fn holder(passes: &[PassId]) -> Caller {
    Caller {
        passes: passes.to_vec(),
        ..ONE.into()
    }
}

fn use_up(ledger: &mut Ledger, account: ClientAddress) {
    ledger.daily.bytes.add(account, BYTES_A_DAY.max, START);
    ledger
        .daily
        .mailboxes
        .add(account, MAILBOXES_A_DAY.max, START);
}

fn post_as(
    ledger: &mut Ledger,
    to: MailboxName,
    caller: &Caller,
    body: &[u8],
) -> RequestResult<()> {
    let post = Post::decode(body).unwrap();
    ledger.with_savepoint(|ledger| ledger.post_as(to, caller, &post, body))
}

/// Posts a frame between two mailboxes, of which the first is the sender's.
fn send(
    ledger: &mut Ledger,
    [reply, to]: [MailboxName; 2],
    caller: &Caller,
    size_bytes: usize,
) -> RequestResult<()> {
    let head = FrameHead {
        part: Part::SessionRequest(1),
        reply,
    };
    ledger.post_frame(to, caller, Some(head), ([0; 16], vec![0; size_bytes]))
}

fn holds(ledger: &Ledger, name: MailboxName, body: &[u8]) -> bool {
    let sql = "SELECT count(*) FROM messages WHERE mailbox = ? AND body = ?";
    ledger.query_number(sql, (name.0, body)).unwrap() > 0
}

fn numbered(number: u64) -> MailboxName {
    MailboxName((u128::from(number) + 1).to_be_bytes())
}

#[test]
fn a_recall_passes_a_neighbour_and_a_thief_who_has_spent_the_backups_pass() {
    let (_, mut ledger, _home) = shop();
    use_up(&mut ledger, ONE);
    let recall = relayed(1, b"taken back");
    let thief = holder(&[PassId([9; 16]), BACKUP]);

    for name in [MAILBOX, COUNTER] {
        let refused = post_as(&mut ledger, name, &ONE.into(), &recall);
        assert_eq!(refused, Err(Refusal::Limit("bytes_a_day")));
        post_as(&mut ledger, name, &holder(&[LIVE, BACKUP]), &recall).unwrap();

        for number in 0..PASS_USES_A_DAY.max {
            post_as(
                &mut ledger,
                name,
                &thief,
                &relayed(1, &number.to_le_bytes()),
            )
            .unwrap();
        }
        let refused = post_as(&mut ledger, name, &thief, &relayed(1, b"more"));
        assert_eq!(refused, Err(Refusal::Limit("pass_uses_a_day")));
        assert!(holds(&ledger, name, &recall));
        post_as(
            &mut ledger,
            name,
            &holder(&[LIVE, BACKUP]),
            &relayed(1, b"next"),
        )
        .unwrap();
    }
    assert_eq!(ledger.storage_stats().unwrap().messages, 4);

    let large = relayed(1, &[0; RECALL_POST_MAX_BYTES]);
    assert!(post_as(&mut ledger, MAILBOX, &holder(&[LIVE]), &large).is_err());
}

#[test]
fn an_answer_to_a_warning_passes_a_neighbour_and_stays_beside_later_recalls() {
    let (_, mut ledger, _home) = shop();
    use_up(&mut ledger, ONE);
    let answer = Post::Relayed {
        slot: to_answer_slot([7; 16]),
        sealed: b"this home still runs".to_vec(),
    }
    .encode();
    let recall = relayed(2, b"taken back");

    for body in [&relayed(1, b"earlier"), &answer, &recall] {
        post_as(&mut ledger, MAILBOX, &holder(&[LIVE, BACKUP]), body).unwrap();
    }
    assert!(holds(&ledger, MAILBOX, &answer) && holds(&ledger, MAILBOX, &recall));
    assert_eq!(ledger.storage_stats().unwrap().messages, 2);
}

#[test]
fn neither_a_flood_nor_another_holder_of_its_pass_removes_a_recall() {
    let (_, mut ledger, _home) = shop();
    let restored = relayed(1, b"of a restored home");
    post_as(&mut ledger, MAILBOX, &holder(&[BACKUP]), &restored).unwrap();
    post_as(
        &mut ledger,
        MAILBOX,
        &holder(&[BACKUP]),
        &relayed(2, b"a thief's"),
    )
    .unwrap();
    assert!(holds(&ledger, MAILBOX, &restored));

    for slot in 0..=u8::MAX {
        let stranger = ClientAddress::V4(100 + u32::from(slot));
        post_as(
            &mut ledger,
            COUNTER,
            &stranger.into(),
            &relayed(slot, b"junk"),
        )
        .unwrap();
    }
    let recall = Post::Relayed {
        slot: *b"yet another slot",
        sealed: Vec::new(),
    }
    .encode();
    let refused = post_as(&mut ledger, COUNTER, &ONE.into(), &recall);
    assert_eq!(refused, Err(Refusal::Limit("slots_a_mailbox")));
    post_as(&mut ledger, COUNTER, &holder(&[LIVE]), &recall).unwrap();
    assert!(holds(&ledger, COUNTER, &recall));
}

#[test]
fn a_pass_holds_only_where_its_owner_has_reserved_it_and_goes_with_its_mailbox() {
    let (_, mut ledger, _home) = shop();
    let [strangers, other] = [1, 2].map(numbered);
    let own_pass = PassId([9; 16]);
    ledger.open_mailboxes(&[strangers, other], TWO).unwrap();
    ledger
        .reserve_all(&[(strangers, vec![own_pass])], &TWO.into())
        .unwrap();
    use_up(&mut ledger, ONE);

    let mut passes = |name, pass| post_as(&mut ledger, name, &holder(&[pass]), &relayed(1, b"a"));
    assert!(passes(strangers, own_pass).is_ok());
    assert!(passes(COUNTER, own_pass).is_err() && passes(other, LIVE).is_err());
    ledger.close_mailbox(MAILBOX).unwrap();
    assert!(post_as(&mut ledger, COUNTER, &holder(&[LIVE]), &relayed(1, b"a")).is_err());
}

#[test]
fn new_passes_without_end_cost_their_owner_as_much_as_new_mailboxes() {
    let (_, mut ledger, _home) = shop();
    use_up(&mut ledger, ClientAddress::Mailbox(COUNTER));
    let mut reserve = |number| {
        let passes = vec![PassId([number; 16]), BACKUP];
        ledger.reserve_all(&[(MAILBOX, passes)], &owner()).unwrap()
    };
    assert_eq!(
        [1, 3, 4, 5].map(&mut reserve),
        [&[][..], &[], &[], &[MAILBOX]]
    );
    assert_eq!(reserve(1), []);
}

#[test]
fn a_pass_opens_one_mailbox_that_gets_no_passes_until_it_is_paid_for() {
    let (world, mut ledger, _home) = shop();
    use_up(&mut ledger, ONE);
    let restored = holder(&[PassId([9; 16]), BACKUP]);
    let refused = ledger.open_for_call(REPLY, MAILBOX, &ONE.into());
    assert_eq!(refused, Err(Refusal::Limit("mailboxes_a_day")));
    assert_eq!(
        ledger.open_for_call(numbered(1), MAILBOX, &restored),
        Ok(true)
    );
    assert_eq!(ledger.open_for_call(REPLY, MAILBOX, &restored), Ok(true));
    assert!(ledger.require_mailbox(numbered(1)).is_err());

    let reservation = [(REPLY, vec![LIVE])];
    assert_eq!(ledger.reserve_all(&reservation, &restored), Ok(vec![REPLY]));
    world.pass(DAY);
    ledger.remove_expired().unwrap();
    assert_eq!(ledger.reserve_all(&reservation, &restored), Ok(Vec::new()));
}

#[test]
fn a_pass_carries_a_call_in_both_directions_up_to_its_own_limit() {
    let (_, mut ledger, _home) = shop();
    ledger.open_mailbox(REPLY, ONE).unwrap();
    use_up(&mut ledger, ONE);
    use_up(&mut ledger, ClientAddress::Mailbox(COUNTER));
    assert!(send(&mut ledger, [REPLY, MAILBOX], &ONE.into(), 4_096).is_err());
    send(&mut ledger, [REPLY, MAILBOX], &holder(&[BACKUP]), 4_096).unwrap();

    let mut count = |way, caller: &Caller| {
        let is_taken = |_: &u32| send(&mut ledger, way, caller, 4_096).is_ok();
        (0..100).take_while(is_taken).count()
    };
    assert_eq!(count([numbered(1), MAILBOX], &ONE.into()), 0);
    assert_eq!(count([REPLY, MAILBOX], &ONE.into()), 63);
    assert_eq!(count([MAILBOX, REPLY], &owner()), 64);
}

#[test]
fn a_customer_calls_a_counter_that_her_neighbour_has_called_all_day() {
    let (_, mut ledger, _home) = shop();
    let quota = &mut ledger.daily.short_frames;
    quota.add_for(ONE, COUNTER, SHORT_FRAMES_A_DAY.max, START);
    let refused = send(&mut ledger, [numbered(1), COUNTER], &ONE.into(), 99);
    assert_eq!(refused, Err(Refusal::Limit("short_frames_a_day")));
    send(&mut ledger, [REPLY, COUNTER], &holder(&[LIVE]), 99).unwrap();
}

#[test]
fn a_counter_and_its_visitors_need_nothing_of_what_a_neighbour_has_used_up() {
    let (world, mut ledger, _home) = shop();
    // His unread frames take all the memory that the address may have.
    for number in 1..=6 {
        ledger.open_mailbox(numbered(number), ONE).unwrap();
        send(
            &mut ledger,
            [MAILBOX, numbered(number)],
            &ONE.into(),
            1 << 20,
        )
        .unwrap();
    }
    let refused = send(&mut ledger, [MAILBOX, numbered(1)], &ONE.into(), 99);
    assert_eq!(refused, Err(Refusal::Limit("frame_bytes")));
    use_up(&mut ledger, ONE);

    assert_eq!(ledger.open_for_call(REPLY, COUNTER, &ONE.into()), Ok(true));
    send(&mut ledger, [REPLY, COUNTER], &ONE.into(), 4_096).unwrap();
    send(&mut ledger, [COUNTER, REPLY], &owner(), 4_096).unwrap();
    let account = ledger.account_of(&owner()).unwrap();
    assert_eq!(ledger.open_mailbox(numbered(7), account), Ok(true));
    post_as(&mut ledger, REPLY, &owner(), &relayed(1, b"news")).unwrap();

    let opens = |number: &u64| {
        let opening = ledger.open_for_call(numbered(*number), COUNTER, &ONE.into());
        opening.is_ok()
    };
    let further = (10..1_000).take_while(opens).count() as u64;
    assert_eq!(further + 1, VISITOR_MAILBOXES_A_DAY.max);
    world.pass(DAY);
    ledger.remove_expired().unwrap();
    assert!(ledger.require_mailbox(REPLY).is_err() && ledger.require_mailbox(numbered(7)).is_ok());
}

#[test]
fn a_counters_answers_count_against_the_address_that_has_called() {
    let (world, mut ledger, _home) = shop();
    let strangers = numbered(1);
    ledger.open_mailboxes(&[strangers, REPLY], TWO).unwrap();
    // His mailbox is a counter too, so that the answers look like calls.
    let stranger = Caller {
        counters: vec![strangers],
        ..TWO.into()
    };
    ledger
        .reserve_all(&[(strangers, Vec::new())], &stranger)
        .unwrap();
    send(&mut ledger, [strangers, COUNTER], &stranger, 99).unwrap();
    for _ in 0..VISITOR_BYTES_A_DAY.max >> 20 {
        send(&mut ledger, [COUNTER, strangers], &owner(), 1 << 20).unwrap();
        world.pass(FRAME_LIFE);
        ledger.frames.remove_expired(ledger.now());
    }
    let refused = send(&mut ledger, [COUNTER, strangers], &owner(), 99);
    assert_eq!(refused, Err(Refusal::Limit("visitor_bytes_a_day")));

    let quota = &mut ledger.daily.frame_bytes;
    let unspent = quota.check(
        ClientAddress::Mailbox(COUNTER),
        FRAME_BYTES_A_DAY.max,
        START,
    );
    assert_eq!(unspent, Ok(()));
    send(&mut ledger, [REPLY, COUNTER], &ONE.into(), 99).unwrap();
    send(&mut ledger, [COUNTER, REPLY], &owner(), 4_096).unwrap();
}

#[test]
fn an_address_makes_few_counters_and_a_counter_makes_none() {
    let (_, mut ledger, _home) = shop();
    let mut made = 1;
    for name in (1..10).map(numbered) {
        let caller = Caller {
            counters: vec![COUNTER, name],
            ..ONE.into()
        };
        ledger.open_mailbox(name, ONE).unwrap();
        ledger.reserve_all(&[(name, Vec::new())], &caller).unwrap();
        made += u64::from(ledger.is_counter(name).unwrap());
    }
    assert_eq!(made, COUNTERS_A_DAY.max);
}

#[test]
fn a_backup_is_fetched_three_times_a_day_whatever_its_address_has_fetched() {
    let (world, mut ledger, _home) = ledger();
    ledger
        .put_backup(
            MAILBOX,
            ONE,
            BackupVersion::NONE,
            BackupVersion(1),
            b"sealed",
        )
        .unwrap();
    let quota = &mut ledger.daily.backup_bytes;
    quota.add_for(ONE, "out", BACKUP_BYTES_A_DAY.max, START);

    let free = Ok((b"sealed".to_vec(), ClientAddress::Mailbox(MAILBOX)));
    for _ in 0..3 {
        assert!(ledger.load_backup(MAILBOX, ONE) == free);
    }
    assert!(ledger.load_backup(MAILBOX, ONE) == Err(Refusal::Limit("backup_bytes_a_day")));
    assert!(ledger.load_backup(MAILBOX, TWO) == Ok((b"sealed".to_vec(), TWO)));
    world.pass(DAY);
    assert!(ledger.load_backup(MAILBOX, ONE) == free);
}

#[test]
fn the_slot_of_a_pass_holds_a_recall_for_91_days() {
    let (world, mut ledger, _home) = shop();
    use_up(&mut ledger, ONE);
    let body = relayed(0, b"recall");
    let recall = Post::decode(&body).unwrap();
    ledger
        .post_as(COUNTER, &holder(&[LIVE]), &recall, &body)
        .unwrap();

    world.pass(91 * DAY - Duration::from_secs(1));
    ledger.remove_expired().unwrap();
    assert_eq!(ledger.storage_stats().unwrap().messages, 1);
}
