//! W8: lending a column of 10,000 rows, until the company holds all of it durably.
//!
//! Floor: 10,000 seals and 10,000 opens on one core, and as many rows of a cell's size put into
//! both stores in as many commits as the figure takes, one after the other. Figure: `grant` as an
//! event, until the company's commit with the last cells has returned.

use std::time::{Duration, Instant};

use allod_crypto::{Domain, Padding, SecretKey, open, seal};
use allod_protocol::{
    model::path::{Path, Selector},
    step::{
        command::{self, Mode},
        store::{Batch, Store},
    },
};
use allod_store::EngineName;
use getrandom::SysRng;
use rand_core::UnwrapErr;

use super::{
    ENGINES, fixtures, floor_key,
    measure::{Series, print, verdict},
    memory_pair::{column, grant, petname},
    node::{Dir, Node},
    tcp_pair,
};

/// Rows of the column, and the size of each value.
const ROWS: usize = 10_000;
const VALUE_BYTES: usize = 20;
/// Iterations of both.
const ITERATIONS: usize = 5;
/// Cells of one entry.
const CHUNK: usize = 900;

/// Measures and prints.
pub fn run() {
    let prepared = fixtures::with_records(ROWS, VALUE_BYTES);
    for engine in ENGINES {
        measure(&prepared, engine);
    }
}

fn measure(prepared: &super::memory_pair::Pair, engine: EngineName) {
    let dir = Dir::new();
    let moved = |who: &str, node: &Node| node.moved_to(engine, &dir.at(who));
    let (mut near, far) = tcp_pair::connect(
        moved("person", &prepared.person),
        moved("company", &prepared.company),
    );
    let open_store = |name: &str| {
        allod_store::open(engine, &dir.at(name), allod_store::IfMissing::Create)
            .expect("an empty directory takes a new store")
    };
    let mut floors = [open_store("floor-person"), open_store("floor-company")];
    let mut series = Series::default();

    for number in 0..ITERATIONS {
        let floor = floor(&mut floors, number);
        far.forget();
        let start = Instant::now();
        near.command(grant(
            &petname(0),
            vec![column(fixtures::COLUMN)],
            Mode::Follow,
        ))
        .expect("it is lent");

        // The answer may come before the last entry arrives, so the company's commits decide.
        let mut held = 0;
        let mut figure = Duration::ZERO;
        while held < ROWS {
            match far.try_stamp() {
                Some(stamp) => {
                    held += stamp.wrote.cells;
                    figure = stamp.at - start;
                }
                None => near.pump(),
            }
        }
        series.push(floor, figure, 1);
    }

    let mut company = far.stop(&mut near);
    check(&mut company);
    let reached = verdict(&[(series.figure().median, 0.5)]);
    print(
        "W8 lend 10,000 rows until held",
        engine.as_str(),
        &series,
        format_args!("goal 0.5 s: {reached}"),
    );
}

fn check(company: &mut Node) {
    let selector: Selector = column(fixtures::COLUMN);
    let page = allod_protocol::step::command::Page {
        limit: ROWS + 1,
        after: None,
    };
    let command = command::List {
        kind: Some(selector.kind().clone()),
        record: None,
        from: Some(fixtures::owner()),
        page,
    };
    let listed = company.ask(command);
    assert_eq!(listed.items.len(), ROWS, "the company holds the column");

    let path: Path = format!("{}/amount", listed.items[0].id)
        .parse()
        .expect("what is listed is a path");
    company.ask(command::Get::new(vec![path], Some(fixtures::owner())));
}

fn floor(stores: &mut [Box<dyn Store>; 2], number: usize) -> Duration {
    let mut rng = UnwrapErr(SysRng);
    let key = SecretKey::random(&mut rng);
    let aad = vec![9; 180];
    let plain = vec![5; VALUE_BYTES + 8];
    let start = Instant::now();
    let sealed: Vec<Vec<u8>> = (0..ROWS)
        .map(|_| seal(&key, Domain::Cell, &aad, &plain, Padding::None, &mut rng))
        .collect();
    for cell in &sealed {
        open(&key, Domain::Cell, &aad, cell, Padding::None).expect("it opens");
    }

    for (chunk, cells) in sealed.chunks(CHUNK).enumerate() {
        for store in stores.iter_mut() {
            let mut batch = Batch::new();
            for (place, cell) in cells.iter().enumerate() {
                batch.put(
                    floor_key((number * ROWS + chunk * CHUNK + place) as u64),
                    cell.clone(),
                );
            }
            store.commit(&batch).expect("the disk takes it");
        }
    }
    start.elapsed()
}
