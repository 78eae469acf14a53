//! W2: the time from a person's change of a field until the company's node has it durably.
//!
//! Floor: commit one row, send it over the same connection, commit it on the other side. Figure:
//! `set` as an event, until the company's commit that holds the cell has returned. Each node has
//! its own thread and store, on one disk and with a loopback TCP connection.
//!
//! The ratio has no goal, since it mostly tells how quick the disk is. The test `sizes` holds the
//! commits and rows of a change instead.

use std::time::Instant;

use allod_protocol::{
    model::{
        path::{Path, Selector},
        value::Value,
    },
    step::command::{self, Delivery, Mode},
};
use allod_store::EngineName;

use super::{
    ENGINES, fixtures, floor_key,
    measure::{Comparison, Series, Spread, print, print_alone},
    memory_pair::{Pair, Who, grant, item, path, petname},
    node::Dir,
    tcp_pair,
};

/// Iterations of both.
const ITERATIONS: usize = 150;
/// What changes: a text of so many bytes.
const VALUE_BYTES: usize = 20;
/// The floor's row: about what the company keeps of a change. Bytes.
const FLOOR_BYTES: usize = 400;

/// Measures and prints.
pub fn run() {
    let pair = lent();
    for engine in ENGINES {
        measure(&pair, engine);
    }
}

/// A person who lends one field, and the company that follows it.
pub fn lent() -> Pair {
    let mut pair = fixtures::with_records(1_000, VALUE_BYTES);
    let selector = Selector::Field(path(FIELD));
    pair.command(
        Who::Person,
        command::Set {
            items: vec![item(path(FIELD), "Lyon")],
            about: Vec::new(),
        },
    )
    .expect("it is set");

    pair.command(
        Who::Person,
        grant(&petname(0), vec![selector], Mode::Follow),
    )
    .expect("it is lent");
    pair
}

/// The field that changes.
pub const FIELD: &str = "contact/me/city";

/// Measures and prints on one engine, with the pair that [`lent`] made.
pub fn measure(prepared: &Pair, engine: EngineName) -> Comparison {
    let dir = Dir::new();
    let moved = |who: &str, node: &super::node::Node| node.moved_to(engine, &dir.at(who));
    let (mut near, far) = tcp_pair::connect(
        moved("person", &prepared.person),
        moved("company", &prepared.company),
    );
    let mut series = Series::default();
    let mut told = Vec::new();
    for number in 0..ITERATIONS {
        far.forget();
        let key = floor_key(number as u64 % 1_000);
        let row = fixtures::text(number, FLOOR_BYTES).into_bytes();
        let start = Instant::now();
        let floor = near.commit_send_commit(&key, &row, &far) - start;

        far.forget();
        let text = fixtures::text(number, VALUE_BYTES);
        let start = Instant::now();
        let outcome = near.command(command::Set {
            items: vec![item(path(FIELD), &text)],
            about: Vec::new(),
        });
        told.push(start.elapsed().as_secs_f64());
        let figure = far.stamp().at - start;
        let Ok((_, told)) = outcome else {
            panic!("it is set")
        };
        assert!(
            told.iter().all(|told| told.state == Delivery::Delivered),
            "the company has it"
        );
        series.push(floor, figure, 1);
    }

    let mut company = far.stop(&mut near);
    let paths = vec![Path::Field(path(FIELD))];
    let fields = company.ask(command::Get::new(paths, Some(fixtures::owner())));
    assert_eq!(
        fields[0].value,
        Value::text(fixtures::text(ITERATIONS - 1, VALUE_BYTES)),
        "the newest arrived"
    );

    print(
        "W2 set until the company has it",
        engine.as_str(),
        &series,
        format_args!(""),
    );
    print_alone(
        "W2 until the person is told so",
        engine.as_str(),
        Spread::of(told),
        format_args!(""),
    );
    series.medians()
}
