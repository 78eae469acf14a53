//! The simulator's command line.
//!
//! - `simulate --seeds N [--from M] [--relays]` runs many seeds, or only those with relays, and
//!   prints a summary.
//! - `simulate --seed N [--trace]` runs one seed, and can print what happens in it.

use std::{
    collections::BTreeMap,
    panic::{AssertUnwindSafe, catch_unwind},
    process::ExitCode,
    sync::Mutex,
    time::{Duration, Instant},
};

use allod_sim::absence::Absence;
use allod_sim::simulation::{Report, Simulation, relay_faults_for_seed};
use allod_sim::theft::Theft;

const USAGE: &str = "usage: simulate --seeds N [--from M] [--relays] | --seed N [--trace]";

enum Arguments {
    One {
        seed: u64,
        trace: bool,
    },
    Many {
        from: u64,
        count: u64,
        has_relays: bool,
    },
}

fn main() -> ExitCode {
    match parse_arguments() {
        Some(Arguments::One { seed, trace }) => run_one(seed, trace),
        Some(Arguments::Many {
            from,
            count,
            has_relays,
        }) => run_many(from, count, has_relays),
        None => {
            eprintln!("{USAGE}");
            ExitCode::from(2)
        }
    }
}

fn parse_arguments() -> Option<Arguments> {
    let mut arguments = std::env::args().skip(1);
    let mut seed = None;
    let mut seeds = None;
    let mut from = 0;
    let mut trace = false;
    let mut has_relays = false;
    while let Some(argument) = arguments.next() {
        match argument.as_str() {
            "--seed" => seed = Some(arguments.next()?.parse().ok()?),
            "--seeds" => seeds = Some(arguments.next()?.parse().ok()?),
            "--from" => from = arguments.next()?.parse().ok()?,
            "--trace" => trace = true,
            "--relays" => has_relays = true,
            _ => return None,
        }
    }

    match (seed, seeds) {
        (Some(seed), None) => Some(Arguments::One { seed, trace }),
        (None, Some(count)) if count > 0 && !trace => Some(Arguments::Many {
            from,
            count,
            has_relays,
        }),
        _ => None,
    }
}

fn run_one(seed: u64, trace: bool) -> ExitCode {
    let mut simulation = Simulation::from_seed(seed);
    if trace {
        simulation.world.trace.show_lines();
    }
    let began = Instant::now();
    let report = simulation.run();
    println!("{} nodes", simulation.world.nodes.len());
    summary(1, &report, began.elapsed());

    println!(
        "digest {}",
        report
            .digest
            .iter()
            .map(|byte| format!("{byte:02x}"))
            .collect::<String>()
    );

    let began = Instant::now();
    let mut theft = Theft::from_seed(seed);
    theft.world.trace = std::mem::take(&mut simulation.world.trace);
    summary(1, &theft.run(), began.elapsed());

    let began = Instant::now();
    let mut absence = Absence::from_seed(seed);
    absence.world.trace = std::mem::take(&mut theft.world.trace);
    summary(1, &absence.run(), began.elapsed());
    ExitCode::SUCCESS
}

fn run_many(from: u64, count: u64, has_relays: bool) -> ExitCode {
    std::panic::set_hook(Box::new(|_| {}));
    let began = Instant::now();
    let seeds = (0..)
        .map(|number| from.wrapping_add(number))
        .filter(|seed| !has_relays || relay_faults_for_seed(*seed).is_some());
    let seeds = Mutex::new(seeds.zip(0..count));
    let whole = Mutex::new(Report::default());
    let failed = Mutex::new(BTreeMap::new());
    let threads = std::thread::available_parallelism().map_or(1, usize::from);

    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                loop {
                    let Some((seed, _)) = seeds
                        .lock()
                        .expect("nobody panics while taking a seed")
                        .next()
                    else {
                        return;
                    };

                    let mut simulation = Simulation::from_seed(seed);
                    simulation.world.trace.drop_digest();
                    match catch_unwind(AssertUnwindSafe(|| {
                        [
                            simulation.run(),
                            Theft::from_seed(seed).run(),
                            Absence::from_seed(seed).run(),
                        ]
                    })) {
                        Ok(reports) => {
                            let mut whole = whole.lock().expect("nobody panics while adding");
                            reports
                                .into_iter()
                                .for_each(|report| add(&mut whole, report));
                        }
                        Err(panic) => {
                            let text = panic.downcast_ref::<String>().cloned();
                            let text = text.or_else(|| {
                                panic.downcast_ref::<&str>().map(|text| (*text).to_owned())
                            });
                            let text = text.unwrap_or_else(|| "it panicked".to_owned());
                            println!("seed {seed} failed: {text}");
                            failed
                                .lock()
                                .expect("nobody panics while inserting")
                                .insert(seed, text);
                        }
                    }
                }
            });
        }
    });

    summary(
        count,
        &whole.lock().expect("all threads are done"),
        began.elapsed(),
    );
    let failed = failed.lock().expect("all threads are done");
    if failed.is_empty() {
        return ExitCode::SUCCESS;
    }

    let seeds: Vec<String> = failed.keys().map(ToString::to_string).collect();
    println!(
        "{} of {count} seeds failed: {}",
        failed.len(),
        seeds.join(" ")
    );
    println!("try: simulate --seed {} --trace", seeds[0]);
    ExitCode::FAILURE
}

fn add(whole: &mut Report, one: Report) {
    whole.simulated += one.simulated;
    whole.steps += one.steps;
    whole.actions += one.actions;
    for (kind, times) in one.faults {
        *whole.faults.entry(kind).or_default() += times;
    }
    for (kind, times) in one.events {
        *whole.events.entry(kind).or_default() += times;
    }
}

fn summary(seeds: u64, report: &Report, took: Duration) {
    let days = report.simulated.as_secs_f64() / 86_400.0;
    println!(
        "{seeds} seeds, {days:.1} simulated days, {} actions, {} steps",
        report.actions, report.steps
    );
    for (title, counts) in [
        ("faults", &report.faults),
        ("what happened", &report.events),
    ] {
        println!("{title}:");
        for (kind, times) in counts {
            println!("  {times:>8} {kind}");
        }
    }

    let took = took.as_secs_f64();
    println!(
        "took {took:.2} s, {:.3} s a seed, {:.4} s a simulated day",
        took / seeds.max(1) as f64,
        took / days
    );
}
