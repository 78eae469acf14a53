//! FLOOD: what Today, a company's page and "Take back" cost after that company has reported 500,000
//! uses.
//!
//! The floor is the same screen of a second daemon, to which the same company has reported ten.
//! Each use has a reason of its own. The page caches what it knows of a company, so the screens are
//! also measured right after a change.

use std::{
    path::Path,
    time::{Duration, Instant},
};

use allod_harness::http::Http;
use allod_protocol::{
    peer::{case::Case, log, relationship::Relationship},
    sharing::grant::Grant,
    step::{
        command::{self, Mode},
        task::Task,
        tx::{StepResult, Tx},
    },
    wire::{
        body::{UseLine, Used},
        extras::{Extras, UseNote, UseNotes},
    },
};
use allod_store::EngineName;
use serde_json::json;

use super::{
    end_to_end::binary,
    measure::{Series, line, print, verdict},
    memory_pair::{Pair, Who, column, customer, grant, item, path, petname},
    node::Dir,
};
use crate::real::process::Node;

const USES: usize = 500_000;
const FEW_USES: usize = 10;
const LINES_OF_A_REPORT: usize = 256;
const ROUNDS: usize = 15;
const GOAL_RATIO: f64 = 2.0;
const CITY: &str = "contact/me/city";

/// Makes the company report one use for each of these numbers.
#[derive(Debug)]
struct Report(Vec<usize>);

impl Task for Report {
    type Output = ();

    fn run(self, tx: &mut Tx<'_>) -> StepResult<()> {
        let peer = Relationship::resolve(tx, &customer(0))?;
        let loan = Grant::load_open_with(tx, peer.id)?.remove(0);
        let at = tx.wall();
        let line = UseLine {
            grant: loan.id,
            selector: 0,
            purpose: loan.purpose,
            count: 1,
            from: at,
            to: at,
        };

        let note = |number| UseNote {
            reason: format!("order {number}"),
            kept: false,
        };
        let notes = UseNotes(self.0.iter().map(note).collect());
        log::append_with_extras(
            tx,
            &peer,
            &Used {
                lines: vec![line; self.0.len()],
            },
            &Extras::from_option(Some(&notes)),
            None,
        )?;
        Ok(())
    }
}

/// Starts a person's daemon to which one company has reported so many uses.
fn reported_to(binary: &Path, home: &Path, uses: usize) -> Node {
    let engine = EngineName::default();
    let mut node = Node::made(binary, home, "alice", engine.as_str());

    let mut pair = Pair::in_memory();
    pair.person.ask(command::Set {
        items: vec![item(path(CITY), "Lyon")],
        about: Vec::new(),
    });
    pair.meet(0);
    pair.command(
        Who::Person,
        grant(&petname(0), vec![column(CITY)], Mode::Follow),
    )
    .expect("it is lent");
    for numbers in Vec::from_iter(0..uses).chunks(LINES_OF_A_REPORT) {
        pair.command(Who::Company, Report(numbers.to_vec()))
            .expect("it is reported");
    }

    let moved = pair.person.moved_to(engine, &node.home.join("store"));
    moved.keep_vault(&node.home.join("vault"));
    moved.close();
    node.must_start();
    let totals = node
        .api()
        .get(&format!("/v1/used/{}", petname(0)), &[])
        .expect("totals");
    assert_eq!(
        totals["months"][0]["count"], uses,
        "all reports have arrived"
    );
    node
}

/// Measures and prints.
pub fn run() {
    run_with(USES);
}

/// The same with another number of uses.
pub fn run_with(uses: usize) {
    let Some(binary) = binary() else {
        return line(
            "FLOOD",
            "",
            format_args!("no daemon beside this program: cargo xtask bench builds one"),
        );
    };
    let dir = Dir::new();
    let nodes = [("few", FEW_USES), ("many", uses)]
        .map(|(name, uses)| reported_to(&binary, &dir.at(name), uses));
    let mut browsers = nodes.each_ref().map(|node| {
        Http::from_login_link(
            node.api().post("/v1/open", &json!({})).expect("a link")["url"]
                .as_str()
                .expect("a link"),
        )
    });

    let shop = petname(0);
    let screens = [
        "/".to_owned(),
        format!("/companies/{shop}"),
        format!("/take-back?from={shop}"),
    ];
    let change = json!({ "peer": shop, "selectors": [CITY], "purpose": "CustomerCare" });
    for is_changed in [false, true] {
        for screen in &screens {
            let mut series = Series::default();
            for _ in 0..ROUNDS {
                let [few, many] = [0, 1].map(|which| {
                    if is_changed {
                        nodes[which]
                            .api()
                            .post("/v1/grants", &change)
                            .expect("it is lent");
                    }
                    load(&mut browsers[which], screen)
                });
                series.push(few, many, 1);
            }

            let heading = format!(
                "FLOOD {screen}{}",
                if is_changed { " after a change" } else { "" }
            );
            let reached = verdict(&[(series.ratio().median, GOAL_RATIO)]);
            let goal = format_args!("{uses} uses  goal {GOAL_RATIO}: {reached}");
            print(&heading, EngineName::default().as_str(), &series, goal);
        }
    }
}

fn load(browser: &mut Http, screen: &str) -> Duration {
    let began = Instant::now();
    let answer = browser.get(screen);
    assert_eq!(answer.status, 200, "{screen}: {answer:?}");
    began.elapsed()
}
