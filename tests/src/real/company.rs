//! Faults of a company with a writer and a standby, while its customers change, lend and revoke.
//!
//! In turn a writer is killed and its home deleted, a writer is frozen and woken, and the
//! database's leader is destroyed. The short form has one server, which crashes. All the while the
//! company's programs read and write at both gateways, and each answer is judged by the
//! customer's [`ledger::Ledger`], as is the mirror.
//!
//! Through each fault of a writer, one revoked row of the mirror is locked, so that a purge which
//! is confirmed too early has time to show.

mod customer;
mod database;
mod fleet;
mod ledger;
mod update;

use std::{
    collections::BTreeSet,
    fs,
    path::Path,
    sync::{
        Mutex, PoisonError,
        atomic::{AtomicBool, AtomicU64, Ordering::Relaxed},
    },
    thread,
    time::{Duration, Instant},
};

use self::{customer::Customer, database::Database, fleet::Fleet, ledger::Stage};
use super::{
    Extent, Findings, Form, Plan,
    kill::{begin, spoke_of_a_panic, verified},
    pairing::pair,
    process::Node,
    rng::TestRng,
};

/// Longer than a takeover and a customer's longest wait between two dials together.
const PATIENCE: Duration = Duration::from_secs(180);
/// The one server stays down for longer than a standby waits for a writer.
const OUTAGE: Duration = Duration::from_secs(11);

/// Runs the faults.
#[must_use]
pub fn run(plan: &Plan) -> Findings {
    judged(plan, None)
}

/// Runs an update from the plan's older program, in place of the faults.
#[must_use]
pub fn update(plan: &Plan) -> Findings {
    let Some(older) = &plan.older_exe else {
        plan.left_out.note(
            Extent::Whole,
            "it needs --older-exe, which `cargo xtask long update` builds",
        );
        return Findings::new();
    };
    judged(plan, Some(older))
}

fn judged(plan: &Plan, older: Option<&Path>) -> Findings {
    let database = if plan.form == Form::Short {
        Database::one_server()
    } else {
        Database::cluster()
    };
    let Ok(database) = database.map_err(|why| plan.left_out.note(Extent::Whole, why)) else {
        return Findings::new();
    };

    let findings = Mutex::default();
    let last = live(plan, older, &database, &findings).err();
    let findings: BTreeSet<String> = findings
        .into_inner()
        .unwrap_or_else(PoisonError::into_inner);
    findings
        .into_iter()
        .take(40)
        .chain(last)
        .map(|finding| format!("company: {finding}"))
        .collect()
}

/// What all threads of a run share.
struct Scene<'a> {
    database: &'a Database,
    customers: Vec<Customer>,
    key: String,
    findings: &'a Mutex<BTreeSet<String>>,
    is_over: AtomicBool,
    /// How many reads a gateway answered.
    reads: AtomicU64,
}

/// The error is a finding after which the run can't go on.
fn live(
    plan: &Plan,
    older: Option<&Path>,
    database: &Database,
    findings: &Mutex<BTreeSet<String>>,
) -> Result<(), String> {
    let dir = plan
        .dir
        .join(if older.is_some() { "update" } else { "company" });
    let mut fleet = Fleet::start(older.unwrap_or(&plan.exe), &dir, &database.url)?;
    let numbers = 0..plan.customers.unwrap_or(plan.form.pick(4, 200)).max(2);

    let exe_of = |number: usize| match older {
        Some(older) if number.is_multiple_of(2) => older,
        _ => plan.customers_exe.as_deref().unwrap_or(&plan.exe),
    };
    let customers = numbers
        .map(|number| customer(exe_of(number), &dir, &mut fleet, number))
        .collect::<Result<_, _>>()?;
    let key = fleet.key.clone();
    let gateways = fleet.gateways.clone();

    let scene = &Scene {
        database,
        customers,
        key,
        findings,
        is_over: false.into(),
        reads: 0.into(),
    };

    let faults = if older.is_some() {
        1
    } else {
        plan.rounds(3, 30)
    };
    let rng = TestRng::seeded(plan.seed);
    let invoices = &AtomicU64::new(1);
    let pause = Duration::from_millis(plan.form.pick(200, 50) as u64);
    thread::scope(|scope| {
        scope.spawn(|| {
            scene.repeat(pause, rng.split(1), |one, rng| {
                one.hear_purges().and_then(|_| one.act(rng))
            })
        });
        scope.spawn(|| {
            scene.repeat(Duration::from_millis(700), rng.split(2), |_, _| {
                scene.judge_mirror().map(drop)
            })
        });

        // Each gateway has a program of its own, so that a frozen one holds up no other.
        for (gateway, number) in gateways.iter().zip(3..) {
            let program = move |one: &Customer, rng: &mut TestRng| match rng.one_in(5) {
                true => one.bill_at(gateway, &scene.key, invoices.fetch_add(1, Relaxed)),
                false => one.read_at(gateway, &scene.key).map(|read| {
                    scene.reads.fetch_add(read.is_some().into(), Relaxed);
                }),
            };
            let rng = rng.split(number);
            scope.spawn(move || scene.repeat(pause * 3, rng, program));
        }

        // Also a panic must stop the other threads, or the scope would never end.
        let _stops = Stops(&scene.is_over);
        let mut rng = rng.split(0);
        if older.is_some() {
            return scene.update(&mut fleet, &plan.exe, &mut rng);
        }

        (0..faults).try_for_each(|number| {
            let began = Instant::now();
            let what = scene
                .fault(&mut fleet, number, &mut rng)
                .map_err(|what| format!("fault {}: {what}", number + 1))?;
            println!(
                "company: fault {} of {faults}, {what}: over after {:.0?}",
                number + 1,
                began.elapsed()
            );
            Ok::<_, String>(())
        })
    })?;
    scene.come_to_rest(&mut fleet)?;
    scene.report(faults, fleet.fenced)
}

struct Stops<'a>(&'a AtomicBool);

impl Drop for Stops<'_> {
    fn drop(&mut self) {
        self.0.store(true, Relaxed);
    }
}

/// A new customer with one loan that is never revoked. Nobody can dial them, as behind a router.
fn customer(exe: &Path, dir: &Path, fleet: &mut Fleet, number: usize) -> Result<Customer, String> {
    let name = format!("c{number}");
    let mut node = Node::new(exe, &dir.join(&name), &name, Vec::new());
    node.init("sled", "person");
    let settings = fs::read_to_string(node.home.join("config.toml")).expect("a home has settings");
    let lines = settings.lines().map(|line| {
        if line.starts_with("listen") {
            "listen = []"
        } else {
            line
        }
    });
    fs::write(
        node.home.join("config.toml"),
        Vec::from_iter(lines).join("\n"),
    )
    .expect("settings can be changed");
    begin(&mut node)?;
    let writer = fleet.writer()?;
    let writer = &fleet.homes[writer];
    let names = pair(writer, &node).map_err(|fault| format!("{name} does not pair: {fault:?}"))?;
    let shown = writer
        .api()
        .get(&format!("/v1/peers/{}", names.inviters), &[]);
    let person = shown.map_err(|fault| format!("{name} is unknown: {fault:?}"))?["id"]
        .as_str()
        .expect("an id")
        .to_owned();
    let customer = Customer::new(node, number, names.acceptors, person);
    customer.lend(true).map(|_| customer)
}

impl Scene<'_> {
    fn note(&self, findings: impl IntoIterator<Item = String>) {
        self.findings
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
            .extend(findings);
    }

    /// Does something about one random customer after another, until the faults are over.
    fn repeat(
        &self,
        pause: Duration,
        mut rng: TestRng,
        work: impl Fn(&Customer, &mut TestRng) -> Result<(), String>,
    ) {
        while !self.is_over.load(Relaxed) {
            self.note(work(&self.customers[rng.index(self.customers.len())], &mut rng).err());
            thread::sleep(pause);
        }
    }

    /// Makes one fault, and returns what it was once the company serves again.
    fn fault(&self, fleet: &mut Fleet, number: usize, rng: &mut TestRng) -> Result<String, String> {
        let witness = &self.customers[rng.index(self.customers.len())];
        // After one plain fault of each kind, the writer may be back while its standby is still
        // waiting.
        let back_after =
            (number >= 3 && rng.one_in(3)).then(|| Duration::from_millis(4_000 + rng.below(8_000)));
        let what = match number % 3 {
            0 => self.with_locked_row(witness, || self.destroy_writer(fleet, witness, back_after)),
            1 => self.with_locked_row(witness, || self.freeze_writer(fleet, witness, back_after)),
            _ => self
                .database
                .fail(OUTAGE)
                .map(|()| "the database's leader was lost".to_owned()),
        }?;
        self.serves_again(fleet, witness).map(|()| what)
    }

    /// Waits until a change of the witness, and one of each of the first two customers, is at a
    /// gateway and in the mirror.
    fn serves_again(&self, fleet: &mut Fleet, witness: &Customer) -> Result<(), String> {
        for customer in self.customers[..2].iter().chain([witness]) {
            let version = self.change_arrives(fleet, customer, None)?;
            within(
                &format!("a change of {} in the mirror", customer.node.name),
                || {
                    let mirrored = self.judge_mirror()?.unwrap_or_default();
                    let ledger = customer.ledger();
                    Ok((version..=ledger.loans[0].version)
                        .any(|one| mirrored.contains(&ledger.text(0, one)))
                        .then_some(()))
                },
            )?;
        }
        Ok(())
    }

    fn with_locked_row<T>(
        &self,
        witness: &Customer,
        fault: impl FnOnce() -> Result<T, String>,
    ) -> Result<T, String> {
        let loan = witness.lend(true)?;
        let text = witness.ledger().text(loan, 1);
        let _lock = within(&format!("{text} in the mirror"), || {
            Ok(self.database.lock(&text))
        })?;
        witness.revoke(loan)?;
        let outcome = fault()?;
        witness
            .hear_purges()
            .and_then(|_| self.judge_mirror())
            .map(|_| outcome)
    }

    fn destroy_writer(
        &self,
        fleet: &mut Fleet,
        witness: &Customer,
        back_after: Option<Duration>,
    ) -> Result<String, String> {
        let writer = fleet.writer()?;
        fleet.destroy(writer)?;
        match back_after {
            Some(pause) => thread::sleep(pause),
            None => drop(fleet.successor(writer)?),
        }

        fleet.replace(writer)?;
        self.change_arrives(fleet, witness, None)?;
        Ok(format!(
            "{} was killed and deleted",
            fleet.homes[writer].name
        ))
    }

    fn freeze_writer(
        &self,
        fleet: &mut Fleet,
        witness: &Customer,
        back_after: Option<Duration>,
    ) -> Result<String, String> {
        let writer = fleet.writer()?;
        fleet.homes[writer].signal(libc::SIGSTOP);
        match back_after {
            Some(pause) => thread::sleep(pause),
            None => drop(self.change_arrives(fleet, witness, Some(fleet.successor(writer)?))?),
        }

        // This call waits in the frozen node's socket, whose cache has an older value than its
        // successor has shown.
        thread::scope(|scope| {
            scope.spawn(|| self.note(witness.read_at(&fleet.gateways[writer], &self.key).err()));
            thread::sleep(Duration::from_millis(200));
            fleet.homes[writer].signal(libc::SIGCONT);
        });
        if back_after.is_none() {
            within("the end of the woken writer", || {
                Ok(fleet.restart_if_fenced(writer)?.then_some(()))
            })?;
        }

        self.change_arrives(fleet, witness, None)?;
        Ok(format!("{} was frozen", fleet.homes[writer].name))
    }

    /// Changes a customer's first loan, and waits until this home or else the writer shows it.
    /// Returns its version.
    fn change_arrives(
        &self,
        fleet: &mut Fleet,
        customer: &Customer,
        at: Option<usize>,
    ) -> Result<u64, String> {
        let version = customer.change(0)?;
        within(
            &format!("a change of {} at a gateway", customer.node.name),
            || {
                let home = at.map_or_else(|| fleet.writer(), Ok)?;
                customer.read_at(&fleet.gateways[home], &self.key)?;
                Ok((customer.ledger().loans[0].shown >= version).then_some(version))
            },
        )
    }

    /// Reads the mirror, and fails if it holds anything whose purge is confirmed. `None` while the
    /// database is away.
    fn judge_mirror(&self) -> Result<Option<BTreeSet<String>>, String> {
        let ledgers = Vec::from_iter(
            self.customers
                .iter()
                .map(|customer| customer.ledger().clone()),
        );
        let Some(texts) = self.database.mirrored() else {
            return Ok(None);
        };

        ledgers
            .iter()
            .flat_map(|ledger| ledger.judge_mirror(&texts))
            .next()
            .map_or(Ok(Some(texts)), Err)
    }

    /// Waits until everything is delivered and confirmed, without prompting anybody to call. Then
    /// all logs must verify.
    fn come_to_rest(&self, fleet: &mut Fleet) -> Result<(), String> {
        for customer in &self.customers {
            let mut lacking = String::new();
            let settled = within(&format!("the rest of {}", customer.node.name), || {
                let writer = fleet.writer()?;
                let shown = customer.read_at(&fleet.gateways[writer], &self.key)?;
                let lent = customer.ledger().lent();
                let purges = customer.hear_purges()?;
                let invoices = customer.invoices_undelivered()?;
                lacking = format!(
                    "{shown:?} is shown of {lent:?}, {purges} purges and the invoices {invoices:?} lack"
                );
                Ok((shown == Some(lent) && purges == 0 && invoices.is_empty()).then_some(writer))
            });

            let lost = customer.invoices_lost(
                &fleet.homes[settled.map_err(|what| format!("{what}: {lacking}"))?].api(),
            );
            self.note(
                lost.iter()
                    .map(|number| format!("invoice/{number} was acknowledged, and is lost")),
            );
        }

        let lent: BTreeSet<String> = self
            .customers
            .iter()
            .flat_map(|customer| customer.ledger().lent())
            .collect();
        let mut differing = Vec::new();
        let equal = within("a mirror that is equal to what is lent", || {
            differing = self
                .judge_mirror()?
                .unwrap_or_default()
                .symmetric_difference(&lent)
                .cloned()
                .collect();
            Ok(differing.is_empty().then_some(()))
        });
        self.note(equal.err().map(|what| format!("{what}: {differing:?}")));
        let writer = fleet.writer()?;
        let customers = self.customers.iter().map(|customer| &customer.node);

        for node in customers.clone().chain([&fleet.homes[writer]]) {
            self.note(
                verified(&node.api())
                    .err()
                    .map(|what| format!("{}: {what}", node.name)),
            );
        }

        self.note(
            fleet
                .homes
                .iter()
                .chain(customers)
                .filter_map(spoke_of_a_panic),
        );
        Ok(())
    }

    fn report(&self, faults: usize, fenced: usize) -> Result<(), String> {
        let mut written = 0;
        let mut purged = 0;
        let mut invoices = 0;
        for ledger in self.customers.iter().map(Customer::ledger) {
            written += ledger.loans.iter().map(|loan| loan.version).sum::<u64>();
            purged += ledger
                .loans
                .iter()
                .filter(|loan| loan.stage == Stage::Purged)
                .count();
            invoices += ledger.invoices.len();
        }

        let customers = self.customers.len();
        let reads = self.reads.load(Relaxed);
        println!(
            "company: {customers} customers, {faults} faults, {fenced} writers fenced; {written} values written, \
             {purged} purges confirmed, {invoices} invoices acknowledged, {reads} reads judged"
        );
        if purged == 0 || invoices == 0 || reads == 0 {
            Err("too little was done".to_owned())
        } else {
            Ok(())
        }
    }
}

/// Polls until `check` has a value or a finding.
fn within<T>(
    what: &str,
    mut check: impl FnMut() -> Result<Option<T>, String>,
) -> Result<T, String> {
    let end = Instant::now() + PATIENCE;
    loop {
        match check()? {
            Some(found) => return Ok(found),
            None if Instant::now() > end => {
                return Err(format!("{what} did not come within {PATIENCE:?}"));
            }
            None => thread::sleep(Duration::from_millis(300)),
        }
    }
}
