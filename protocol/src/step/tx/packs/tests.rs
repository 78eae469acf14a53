//! Tests of packs against a map, and of what their loss looks like.

use allod_crypto::Vault;
use proptest::prelude::*;
use serde::Serialize;

use super::*;
use crate::{
    engine::fixtures::{Memory, TestRng, now, vault},
    model::refusal::Refusal,
    step::store::{Batch, StoreResult},
};

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
struct Note {
    shape: Vec<u8>,
    rest: Vec<u8>,
}

impl Packed for Note {
    const TABLE: Table = Table::Records;
    const PACKS: Table = Table::RecordPacks;

    fn write_shape(&self, to: &mut Vec<u8>) {
        to.extend(&self.shape);
    }

    fn write_rest(&self, to: &mut Vec<u8>) {
        to.extend(&self.rest);
    }

    fn from_parts(shape: &[u8], rest: &[u8]) -> Option<Self> {
        Some(Self {
            shape: shape.to_vec(),
            rest: rest.to_vec(),
        })
    }
}

struct Home(Memory, Vault, TestRng);

impl Home {
    fn new() -> Self {
        let mut rng = TestRng::default();
        Self(Memory::default(), vault(&mut rng), rng)
    }

    /// One group with 40 rows in 8 packs.
    fn filled() -> Self {
        let mut home = Self::new();
        home.step(|tx| {
            (0..40).for_each(|number| tx.put_packed(&key(0, number), &note(0, 600)).unwrap())
        });
        assert_eq!(home.packs().len(), 8);
        home
    }

    fn packs(&self) -> Vec<Vec<u8>> {
        let is_pack = |key: &&Vec<u8>| Table::from_key(key) == Some(Table::RecordPacks);
        self.0.0.keys().filter(is_pack).cloned().collect()
    }

    /// Four groups, each with one row in its only pack.
    fn sparse() -> Self {
        let mut home = Self::new();
        home.step(|tx| {
            (0..4).for_each(|group| tx.put_packed(&key(group, 1), &note(0, 1)).unwrap())
        });
        home
    }

    fn step(&mut self, work: impl FnOnce(&mut Tx<'_>)) -> Batch {
        let mut tx = Tx::new(&self.0, &self.1, &mut self.2, now());
        work(&mut tx);
        let (batch, _) = tx.finish();
        self.0.apply(&batch);
        batch
    }
}

/// The tags of a group are consecutive, and number 40 is the last that its bucket has.
fn key(group: u8, number: u8) -> Key {
    let start = u128::from(group / 2 * u8::MAX) << 120;
    let tag = if number == 40 {
        bucket_end(start)
    } else {
        start + u128::from(number)
    };
    Key::record([group % 2; 8], tag.to_be_bytes())
}

fn note(shape: u8, size_bytes: usize) -> Note {
    Note {
        shape: vec![b'a' + shape; 20],
        rest: vec![shape; size_bytes],
    }
}

fn all(tx: &Tx<'_>) -> StoreResult<Vec<(Key, Note)>> {
    tx.scan_packed(&Key::table(Table::Records), None, usize::MAX)
}

fn assert_holds(tx: &Tx<'_>, model: &BTreeMap<Key, Note>, group: u8, number: u8) {
    let at = key(group, number);
    assert_eq!(all(tx).unwrap(), Vec::from_iter(model.clone()));
    assert_eq!(tx.get_packed(&at).unwrap().as_ref(), model.get(&at));
    assert_eq!(tx.has_packed::<Note>(&at).unwrap(), model.contains_key(&at));

    for prefix in [
        Key::table(Table::Records),
        Key::records_of(at.bucket(), [group % 2; 8]),
    ] {
        let later = model
            .clone()
            .into_iter()
            .filter(|(key, _)| *key > at && key.as_bytes().starts_with(prefix.as_bytes()));
        assert_eq!(
            tx.scan_packed(&prefix, Some(&at), 3).unwrap(),
            Vec::from_iter(later.take(3))
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn packed_rows_read_as_one_map_whatever_is_written(
        steps in prop::collection::vec(
            prop::collection::vec((0..4_u8, 0..=40_u8, 0..5_u8, 0..5_000_usize), 0..30),
            1..6,
        ),
    ) {
        let mut home = Home::new();
        let mut model: BTreeMap<Key, Note> = BTreeMap::new();
        for writes in steps {
            home.step(|tx| {
                for (group, number, shape, size_bytes) in writes {
                    // A removal takes the next row that is there, so that packs become empty.
                    let at = key(group, number);
                    if shape < 3 {
                        tx.put_packed(&at, &note(shape, size_bytes)).unwrap();
                        model.insert(at, note(shape, size_bytes));
                    } else {
                        let at = model.range(&at..).next().map_or(at.clone(), |(next, _)| next.clone());
                        tx.delete_packed::<Note>(&at).unwrap();
                        model.remove(&at);
                    }
                    assert_holds(tx, &model, group, number / 2);
                }
            });
            home.step(|tx| (0..4).for_each(|group| assert_holds(tx, &model, group, 40)));
        }
        for key in model.keys() {
            home.step(|tx| tx.delete_packed::<Note>(key).unwrap());
        }
        prop_assert!(home.0.0.is_empty());
    }
}

#[test]
fn no_pack_of_several_rows_needs_slices_and_a_change_writes_one_pack() {
    for size_bytes in (0..2_000).step_by(37).chain(1_940..1_960) {
        let mut home = Home::new();
        home.step(|tx| {
            (0..200).for_each(|number| {
                tx.put_packed(&key(0, number), &note(0, size_bytes))
                    .unwrap()
            })
        });
        assert!(
            home.0.0.values().all(|stored| stored.len() < 4_096),
            "{size_bytes}"
        );
        assert_eq!(
            home.step(|tx| tx.put_packed(&key(0, 7), &note(0, size_bytes)).unwrap())
                .len(),
            1
        );
    }
}

#[test]
fn a_shape_stands_once_in_its_pack_and_goes_with_its_last_row() {
    let mut home = Home::new();
    let count = |home: &Home, shape| {
        let (key, stored) = home.0.0.first_key_value().unwrap();
        let (_, plain) = crate::step::tx::open_row(&home.1, key, stored).unwrap();
        plain
            .windows(20)
            .filter(|bytes| *bytes == note(shape, 0).shape)
            .count()
    };

    home.step(|tx| {
        (0..9).for_each(|number| {
            tx.put_packed(&key(0, number), &note(number / 8, 5))
                .unwrap()
        })
    });
    assert_eq!((count(&home, 0), count(&home, 1)), (1, 1));
    home.step(|tx| tx.delete_packed::<Note>(&key(0, 8)).unwrap());
    assert_eq!((count(&home, 0), count(&home, 1)), (1, 0));
}

#[test]
fn a_pack_that_is_lost_or_altered_is_damage_and_never_absence() {
    for (place, is_lost) in (0..8).flat_map(|place| [(place, true), (place, false)]) {
        let mut home = Home::filled();
        let at = home.0.0.keys().nth(place.into()).unwrap().clone();
        let mut stored = home.0.0.remove(&at).unwrap();
        stored[100] ^= 1;
        if !is_lost {
            home.0.0.insert(at, stored);
        }

        home.step(|tx| {
            let inside = key(0, place * 5 + 2);
            let outside = key(0, (place * 5 + 7) % 40);
            assert!(matches!(
                tx.get_packed::<Note>(&inside),
                Err(StoreFault::Damaged { .. })
            ));
            assert!(matches!(
                tx.put_packed(&inside, &note(0, 1)),
                Err(StoreFault::Damaged { .. })
            ));
            assert!(matches!(all(tx), Err(StoreFault::Damaged { .. })));
            assert_eq!(tx.get_packed(&outside), Ok(Some(note(0, 600))));
        });
    }
}

/// Removes the only pack of a group, and checks that each way of reading it notices.
fn assert_loss_is_damage(mut home: Home, group: u8) {
    let lost = home.packs().remove(group.into());
    home.0.0.remove(&lost);
    home.step(|tx| {
        let at = key(group, 1);
        assert!(tx.get_packed::<Note>(&at).is_err());
        assert!(tx.put_packed(&key(group, 2), &note(0, 1)).is_err());
        let prefix = Key::records_of(at.bucket(), [group % 2; 8]);
        assert!(tx.scan_packed::<Note>(&prefix, None, 9).is_err());
        assert!(matches!(all(tx), Err(StoreFault::Damaged { .. })));

        // Page by page, the rows before it are read, and the page that would pass it fails.
        let page = |after: Option<Key>| {
            tx.scan_packed::<Note>(&Key::table(Table::Records), after.as_ref(), 1)
        };
        let mut after = None;
        for _ in 0..group {
            after = Some(page(after).unwrap().remove(0).0);
        }
        assert!(page(after).is_err());
        assert_eq!(
            tx.get_packed(&key((group + 1) % 4, 1)),
            Ok(Some(note(0, 1)))
        );
    });
}

#[test]
fn the_loss_of_a_groups_only_pack_is_damage_too() {
    (0..4).for_each(|group| assert_loss_is_damage(Home::sparse(), group));
}

#[test]
fn an_upgrade_lists_the_groups_that_are_stored() {
    for group in 0..4 {
        let mut home = Home::sparse();
        let packs = home.packs();
        home.0.0.retain(|key, _| packs.contains(key));

        home.step(|tx| tx.list_stored_groups().unwrap());
        assert_eq!(home.step(|tx| tx.list_stored_groups().unwrap()).len(), 0);
        assert_loss_is_damage(home, group);
    }
}

#[test]
fn a_part_of_a_step_that_fails_leaves_its_packs_as_they_were() {
    let mut home = Home::filled();
    let batch = home.step(|tx| {
        tx.put_packed(&key(0, 0), &note(1, 1)).unwrap();
        let before = (all(tx), tx.write_totals());
        let failed = tx.with_savepoint::<()>(|tx| {
            (0..12).try_for_each(|number| tx.delete_packed::<Note>(&key(0, number)))?;
            Err(Refusal::Busy {}.into())
        });
        assert!(failed.is_err() && before.1 != (0, 0));
        assert_eq!((all(tx), tx.write_totals()), before);
    });
    assert_eq!(batch.len(), 1);
}
