//! Tests with rows that are written by hand, for what the kept data in `tests/homes` lacks.

use std::time::Duration;

use allod_crypto::Protection;
use allod_platform::rng;
use allod_protocol::{
    model::time::Timestamp,
    step::{
        job::ResealStage,
        store::{Row, StoreResult, View},
        table::Key,
        task::Task,
        tx::{open_row, seal_row},
    },
};
use serde::Serialize;

use super::*;
use crate::{
    fields::NewRow,
    report::{ListLosses, Loss},
};

const DAY_MS: u64 = 86_400_000;

fn day(number: u64) -> Now {
    Now {
        wall: Timestamp::from_millis(number * DAY_MS),
        running: Duration::ZERO,
    }
}

/// A store without rows.
struct NoRows;

impl View for NoRows {
    fn get(&self, _: &[u8]) -> StoreResult<Option<Vec<u8>>> {
        Ok(None)
    }

    fn scan(&self, _: &[u8], _: Option<&[u8]>, _: usize) -> StoreResult<Vec<Row>> {
        Ok(Vec::new())
    }
}

struct Home {
    vault: Vault,
    rows: Batch,
}

impl Home {
    fn new() -> Self {
        Self {
            vault: Vault::create(Protection::None, &mut rng()).0,
            rows: Batch::new(),
        }
    }

    fn with(mut self, key: &[u8], fields: impl Serialize) -> Self {
        let plain = NewRow::of(fields).into_bytes();
        let stored = seal_row(&self.vault, key, &plain, &mut rng());
        self.rows.put(key.to_vec(), stored);
        self
    }

    /// Upgrades it from format 2 on day 100, and returns how many rows that wrote.
    fn upgrade(&mut self) -> Result<usize, UpgradeError> {
        let mut context = Context {
            vault: &self.vault,
            rng: &mut rng(),
            now: day(100),
            name_database: |_| None,
        };
        let upgrade = Upgrade::find(2, |known| known.home).unwrap();
        let writes = upgrade.rows(&Overlay::new(&NoRows, &self.rows), &mut context)?;
        let count = writes.len();
        self.rows.append(writes);
        Ok(count)
    }

    fn read<T>(&self, now: Now, read: impl FnOnce(&mut Tx<'_>) -> T) -> T {
        let view = Overlay::new(&NoRows, &self.rows);
        read(&mut Tx::new(&view, &self.vault, &mut rng(), now))
    }

    fn job(&self, key: &[u8]) -> Option<Job> {
        self.read(day(100), |tx| tx.get(&Key::from_stored(key.to_vec())))
            .unwrap()
    }

    fn holds(&self, key: &[u8], fields: impl Serialize) -> bool {
        let stored = self.rows.written(key).flatten().expect("it is there");
        open_row(&self.vault, key, stored).unwrap().1 == NewRow::of(fields).into_bytes()
    }
}

#[test]
fn only_released_formats_have_a_way_to_the_current_one() {
    let find = |format| Upgrade::find(format, |known| known.home).map(Upgrade::is_needed);
    assert_eq!(find(2), Ok(true));
    assert_eq!(find(CURRENT.home), Ok(false));
    assert_eq!(find(CURRENT.home + 1), Err(Unsupported::Newer));
    for format in [0, 1, 3, 7] {
        assert_eq!(find(format), Err(Unsupported::Older), "{format}");
    }
}

#[test]
fn settings_change_only_in_their_format_and_kind() {
    let upgrade = Upgrade::find(2, |known| known.home).unwrap();
    let old = "\u{feff}format=2 # since 2022\r\nname = \"vendor 2\"\r\n  kind = 'vendor'\r\n";
    let new = "\u{feff}format=9 # since 2022\r\nname = \"vendor 2\"\r\n  kind = 'company'\r\n";
    assert_eq!(upgrade.settings(old), new);
}

#[test]
fn rows_are_converted_once_although_the_settings_still_name_the_old_format() {
    let mut home = Home::new().with(b"Jgifts", (9_u32, None::<[u8; 16]>));
    assert!(home.upgrade().unwrap() > 0);
    assert_eq!(home.upgrade(), Ok(0));
    assert_eq!(home.job(b"Jgifts"), Some(Job::ResumeGifts { after: None }));
}

#[test]
fn a_reseal_that_was_under_way_starts_at_the_first_table() {
    let old = (2_u32, 7_u8, (1_u32, 40_u8, Some(b"G\x07".to_vec())), false);
    let mut home = Home::new().with(b"J\x07", old);
    home.upgrade().unwrap();

    let stage = ResealStage::Rows {
        table: 0,
        after: None,
    };
    let restarted = Job::Reseal {
        bucket: 7,
        stage,
        again: false,
    };
    assert_eq!(home.job(b"J\x07"), Some(restarted));
}

#[test]
fn rows_from_before_format_2_and_damaged_ones_stop_the_upgrade() {
    for key in [&b"Rloose"[..], b"llog", b"M\0gifts"] {
        let refused = Home::new().with(key, 1_u8).upgrade();
        assert_eq!(refused, Err(UpgradeError::Older));
    }

    let damaged = Home::new().with(b"Pshop", [0xfe_u8; 32]).upgrade();
    assert!(
        matches!(
            damaged,
            Err(UpgradeError::Store(StoreFault::Damaged { .. }))
        ),
        "{damaged:?}"
    );
}

#[test]
fn a_sender_of_bills_that_she_confirmed_stays_confirmed() {
    let said = |sender| {
        (
            vec![(sender, "FR76"), ("part of a1", "transaction/1")],
            0_u8,
        )
    };
    let mut home = Home::new().with(b"M\0documents.said", said("mail edf.example"));
    home.upgrade().unwrap();
    assert!(home.holds(b"M\0documents.said", said("accepted mail edf.example")));
}

#[test]
fn each_loss_is_listed_once_and_for_thirty_days() {
    let invitation = |expires: u64| (0_u32, expires * DAY_MS, vec![1_u8; 80]);
    let mut home = Home::new()
        .with(b"vfirst", invitation(101))
        .with(b"vsecond", invitation(102));
    home.upgrade().unwrap();

    let losses = |home: &Home, now| home.read(now, |tx| ListLosses.run(tx)).unwrap();
    assert_eq!(losses(&home, day(129)), [Loss::Invitation]);
    assert_eq!(losses(&home, day(130)), []);

    let mut expired = Home::new().with(b"vfirst", invitation(99));
    expired.upgrade().unwrap();
    assert_eq!(losses(&expired, day(100)), []);
}
