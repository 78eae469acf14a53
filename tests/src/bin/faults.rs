//! Injects faults into the real binary.
//!
//! Usage: `faults [--soak] [--strict] [--seed N] [--rounds N] [--engine NAME]… [--attack NAME]
//! FAMILY…`. It runs all families if none is named, and `--attack` limits `hostile` to one attack.
//! For `company`, `--rounds` is the number of faults, and `--customers N` and
//! `--customers-exe FILE` choose the customers. `update` takes the same company from
//! `--older-exe FILE` to this program.
//!
//! It prints what was done and each finding. If there is a finding, it keeps the homes and exits
//! with 1. What this machine cannot run is reported separately, and fails only with `--strict`.

use std::{
    path::{Path, PathBuf},
    process::ExitCode,
};

use allod_tests::real::{
    ENGINES, Extent, Findings, Form, LeftOut, Plan, clock, company, damage, disk, hint_flood,
    hostile, kill, network, pairing_race, power_cut, relay,
};

type Family = (&'static str, fn(&Plan) -> Findings);

const FAMILIES: &[Family] = &[
    ("kill", kill::run),
    ("kill-postgres", kill::on_postgres),
    ("company", company::run),
    ("update", company::update),
    ("disk", disk::run),
    ("power", power_cut::run),
    ("damage", damage::run),
    ("clock", clock::run),
    ("hostile", hostile::run),
    ("network", network::run),
    ("relay", relay::run),
    ("scanners", pairing_race::run),
    ("hints", hint_flood::run),
];

fn main() -> ExitCode {
    let mut plan = Plan {
        form: Form::Short,
        seed: 1,
        exe: beside_us("allod"),
        dir: std::env::temp_dir().join(format!("allod-faults-{}", std::process::id())),
        engines: Vec::new(),
        rounds: None,
        customers: None,
        customers_exe: None,
        older_exe: None,
        attack: None,
        left_out: LeftOut::default(),
    };
    let mut strict = false;
    let mut chosen = Vec::new();
    let mut words = std::env::args().skip(1);

    while let Some(word) = words.next() {
        let mut value = || words.next().unwrap_or_default();
        match word.as_str() {
            "--soak" => plan.form = Form::Soak,
            "--strict" => strict = true,
            "--seed" => plan.seed = number(&value()),
            "--rounds" => plan.rounds = usize::try_from(number(&value())).ok(),
            "--customers" => plan.customers = usize::try_from(number(&value())).ok(),
            "--customers-exe" => plan.customers_exe = Some(PathBuf::from(value())),
            "--older-exe" => plan.older_exe = Some(PathBuf::from(value())),
            "--attack" => plan.attack = Some(value()),
            "--engine" => plan.engines.push(value()),
            "--exe" => plan.exe = PathBuf::from(value()),
            "--dir" => plan.dir = PathBuf::from(value()),
            name => match FAMILIES.iter().find(|(known, _)| *known == name) {
                Some(family) => chosen.push(*family),
                None => return usage(name),
            },
        }
    }

    if plan.engines.is_empty() {
        plan.engines = ENGINES.map(str::to_owned).to_vec();
    }
    if chosen.is_empty() {
        chosen = FAMILIES.to_vec();
        chosen.retain(|(name, _)| *name != "update" || plan.older_exe.is_some());
    }

    println!(
        "seed {}, {:?} form, {}",
        plan.seed,
        plan.form,
        plan.exe.display()
    );
    let mut found = 0;
    let mut ran = 0;
    let mut not_run = 0;
    let mut parts = 0;

    for (name, run) in chosen {
        let began = std::time::Instant::now();
        let findings = run(&plan);
        let left_out = plan.left_out.take();
        left_out
            .iter()
            .for_each(|(_, why)| println!("{name}: left out: {why}"));
        parts += left_out
            .iter()
            .filter(|(extent, _)| *extent == Extent::Part)
            .count();

        if left_out.iter().any(|(extent, _)| *extent == Extent::Whole) {
            not_run += 1;
        } else {
            ran += 1;
            println!(
                "{name}: {} findings in {:.1} s",
                findings.len(),
                began.elapsed().as_secs_f64()
            );
        }

        findings
            .iter()
            .for_each(|finding| println!("FOUND {finding}"));
        found += findings.len();
    }

    println!(
        "{ran} families run, {not_run} left out and {parts} parts of others; {found} findings"
    );
    if found > 0 {
        println!("the homes are kept in {}", plan.dir.display());
        return ExitCode::FAILURE;
    }

    let _ = std::fs::remove_dir_all(&plan.dir);
    if strict && not_run + parts > 0 {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    }
}

/// The program lies in the same directory.
fn beside_us(name: &str) -> PathBuf {
    let us = std::env::current_exe().unwrap_or_default();
    us.parent().unwrap_or(Path::new(".")).join(name)
}

fn number(text: &str) -> u64 {
    text.parse().unwrap_or_else(|_| {
        eprintln!("\"{text}\" is no number");
        std::process::exit(2);
    })
}

fn usage(word: &str) -> ExitCode {
    let names: Vec<_> = FAMILIES.iter().map(|(name, _)| *name).collect();
    eprintln!(
        "\"{word}\" is no family of faults\ntry: faults [--soak] [--strict] [--seed N] [--rounds N] [--engine sled|redb] [{}]",
        names.join("|")
    );
    ExitCode::from(2)
}
