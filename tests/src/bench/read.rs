//! W1: a company reads one of 100,000 lent values of 200 bytes, uniformly at random.
//!
//! Floor: a plain get of the same store and one committing open, over as many rows of the same
//! size, with the key in memory. Figure: the command `get --from` as an event to the engine, until
//! its answer is among the effects. Each read checks grant, time and lease, opens the cell, and
//! counts the use.

use std::{
    hint::black_box,
    time::{Duration, Instant},
};

use allod_crypto::{Domain, Padding, SecretKey, open, seal};
use allod_protocol::{
    model::{
        id::Pseudonym,
        path::{FieldPath, Path, Selector},
    },
    step::{
        command::{self, Mode},
        effect::Effect,
        event::Event,
        store::Batch,
        table::Table,
    },
};
use allod_store::EngineName;
use getrandom::SysRng;
use rand_core::{Rng, UnwrapErr};

use super::{
    ENGINES, fixtures, floor_key,
    measure::{Series, print, verdict},
    memory_pair::{Pair, Who, grant, path, petname},
    node::{Dir, Node},
};

/// Values that are lent, and their size.
const VALUES: usize = 100_000;
const VALUE_BYTES: usize = 200;
/// Values lent one by one, for the same measured without a column.
const SINGLE_VALUES: usize = 10_240;
/// Reads that are timed together, so that the clock costs nothing.
const READS: usize = 1_000;
/// Iterations of both.
const ITERATIONS: usize = 60;
/// What the floor's AAD has: about the length of a cell's. Bytes.
const AAD_BYTES: usize = 180;

/// Measures and prints.
pub fn run() {
    let mut pair = fixtures::with_records(VALUES, VALUE_BYTES);
    fixtures::lend_column(&mut pair);
    let column = column_paths(&pair.company);
    assert_eq!(column.len(), VALUES, "the company holds the column");

    for engine in ENGINES {
        measure("W1 read, column of 100,000", &pair.company, engine, &column);
    }

    let (pair, single) = lent_one_by_one();
    for engine in ENGINES {
        measure(
            "W1 read, 10,240 single fields",
            &pair.company,
            engine,
            &single,
        );
    }
}

fn measure(heading: &str, prepared: &Node, engine: EngineName, paths: &[FieldPath]) {
    let dir = Dir::new();
    let mut company = prepared.moved_to(engine, &dir.at("company"));
    let floor = Floor::beside(&mut company, paths.len());
    let mut picks = Picks::new(paths.len());
    read(&mut company, paths, &picks.take(READS));
    let mut series = Series::default();
    for iteration in 0..ITERATIONS {
        let first = picks.take(READS);
        let second = picks.take(READS);
        // The second to run finds its code cold, so the order alternates.
        let (floor_time, figure) = if iteration % 2 == 0 {
            let floor_time = floor.read(&mut company, &first);
            (floor_time, read(&mut company, paths, &second))
        } else {
            let figure = read(&mut company, paths, &first);
            (floor.read(&mut company, &second), figure)
        };
        series.push(floor_time, figure, READS);
    }
    let reached = verdict(&[
        (series.ratio().median, 1.5),
        (series.figure().median * 1e6, 3.0),
    ]);
    print(
        heading,
        engine.as_str(),
        &series,
        format_args!("goal 1.5, 3 us: {reached}"),
    );

    let mut series = Series::default();
    for number in 0..200 {
        let picked = picks.take(2);
        commit_one(&mut company, number);
        let floor_time = floor.read(&mut company, &picked[..1]);
        commit_one(&mut company, number);
        series.push(floor_time, read(&mut company, paths, &picked[1..]), 1);
    }
    print(
        &format!("{heading}, each after a commit"),
        engine.as_str(),
        &series,
        format_args!(""),
    );
}

/// So many reads through the engine, with commands that stand ready as the API hands them over.
fn read(company: &mut Node, paths: &[FieldPath], picks: &[usize]) -> Duration {
    let from = fixtures::owner();
    let mut events: Vec<Event> = picks
        .iter()
        .map(|pick| {
            let command =
                command::Get::new(vec![Path::Field(paths[*pick].clone())], Some(from.clone()));
            company.event_of(command).1
        })
        .collect();
    let start = Instant::now();

    for event in events.drain(..) {
        let effects = company.step(event);
        let [
            Effect::Reply {
                outcome: Ok((output, _)),
                ..
            },
        ] = effects.as_slice()
        else {
            panic!("a read is answered at once with its value")
        };

        let output: &dyn std::any::Any = &**output;
        let fields: &Vec<command::FieldView> =
            output.downcast_ref().expect("a read returns fields");
        assert_eq!(fields.len(), 1);
        black_box(fields);
    }
    start.elapsed()
}

fn commit_one(company: &mut Node, number: u64) {
    let mut batch = Batch::new();
    batch.put(floor_key(u64::MAX - number), vec![3; 200]);
    company.commit(&batch);
}

/// As many sealed rows as there are cells, in the same store, under one key that is in memory.
struct Floor {
    key: SecretKey,
    aad: Vec<u8>,
}

impl Floor {
    fn beside(company: &mut Node, rows: usize) -> Floor {
        let mut rng = UnwrapErr(SysRng);
        let floor = Floor {
            key: SecretKey::random(&mut rng),
            aad: vec![9; AAD_BYTES],
        };
        let plain = vec![5; VALUE_BYTES + 8];
        for start in (0..rows).step_by(500) {
            let mut batch = Batch::new();
            for number in start..(start + 500).min(rows) {
                let sealed = seal(
                    &floor.key,
                    Domain::Cell,
                    &floor.aad,
                    &plain,
                    Padding::None,
                    &mut rng,
                );
                batch.put(scattered(number), sealed);
            }
            company.commit(&batch);
        }
        floor
    }

    fn read(&self, company: &mut Node, picks: &[usize]) -> Duration {
        let keys: Vec<Vec<u8>> = picks.iter().map(|pick| scattered(*pick)).collect();
        let start = Instant::now();
        for key in &keys {
            let stored = company
                .view()
                .get(key)
                .expect("it can be read")
                .expect("it is there");
            let plain =
                open(&self.key, Domain::Cell, &self.aad, &stored, Padding::None).expect("it opens");
            black_box(plain);
        }
        start.elapsed()
    }
}

/// Keys of floors lie as far apart as random ones.
fn scattered(number: usize) -> Vec<u8> {
    let number = u64::try_from(number).expect("few");
    floor_key(number.wrapping_mul(0x9e37_79b9_7f4a_7c15))
}

/// Uniformly random places.
struct Picks {
    rng: UnwrapErr<SysRng>,
    below: usize,
}

impl Picks {
    fn new(below: usize) -> Picks {
        Picks {
            rng: UnwrapErr(SysRng),
            below,
        }
    }

    fn take(&mut self, count: usize) -> Vec<usize> {
        (0..count)
            .map(|_| (self.rng.next_u64() % self.below as u64) as usize)
            .collect()
    }
}

/// The company's names for the cells of a column.
fn column_paths(company: &Node) -> Vec<FieldPath> {
    let cells = company
        .view()
        .scan(&[Table::Cells.byte()], None, usize::MAX)
        .expect("memory can be read");
    cells
        .iter()
        .map(|(key, _)| {
            let mut pseudonym = [0; 16];
            pseudonym.copy_from_slice(&key[19..35]);
            path(&format!(
                "transaction/{}/amount",
                Pseudonym::from_bytes(pseudonym).to_full_string()
            ))
        })
        .collect()
}

/// A company to which fields are lent one by one, as many in a grant as one holds.
fn lent_one_by_one() -> (Pair, Vec<FieldPath>) {
    let mut pair = fixtures::with_records(SINGLE_VALUES, VALUE_BYTES);
    let paths: Vec<FieldPath> = (0..SINGLE_VALUES)
        .map(|number| path(&format!("{}/amount", fixtures::record(number))))
        .collect();
    for some in paths.chunks(256) {
        let selectors = some.iter().cloned().map(Selector::Field).collect();
        pair.command(Who::Person, grant(&petname(0), selectors, Mode::Follow))
            .expect("they are lent");
    }
    (pair, paths)
}
