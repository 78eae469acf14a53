//! One large shard: its start, its memory, what each action costs it, and its standby.
//!
//! Most of its customers are [`clones`]. Those who act are real engines, which pair during the run.

use std::{
    ops::Range,
    path::Path,
    process::Stdio,
    thread,
    time::{Duration, Instant},
};

use allod_harness::{Gateway, http::Http};
use serde_json::{Value, json};

use super::{
    clones,
    company::{Company, Spent, gateway_of, read_feed},
    lookups,
};
use crate::{
    bench::{
        customers::{fill, screens, shop::Shop},
        measure::{Seconds, line, verdict},
        mirror,
    },
    real::api::Api,
};

/// The real customers of whom the others are clones. Their loans fall into most buckets.
const ORIGINALS: usize = 320;
/// How many act in each measurement.
const ACTING: usize = 40;
/// More than a node keeps sessions for.
const CONNECTED: usize = 420;
/// These customers take back, one after the other, during a backup and the listings.
const REVOKING: Range<usize> = 3 * ACTING..CONNECTED;
const LOOK_EVERY: Duration = Duration::from_millis(100);
const LONGEST_WORK: Duration = Duration::from_secs(1_800);

/// The shard with its node, and what the company's program needs.
struct Large<'a> {
    company: &'a Company,
    shop: Shop,
    key: String,
    gateway: Gateway,
    /// The id of one clone.
    person: String,
}

pub(super) fn measure(
    company: &Company,
    customers: usize,
    kept: Option<&Path>,
) -> Result<(), String> {
    match kept {
        Some(kept) if kept.exists() => company.load(kept),
        _ => {
            clones::make(company, ORIGINALS, customers)?;
            company.postgres.sql("VACUUM ANALYZE");
            kept.iter().for_each(|kept| company.save(kept));
        }
    }

    sizes(company);
    let mut shop = Shop::of(company.join("0"));
    let api = shop.node.api().within(LONGEST_WORK);
    lookups::prepare(company, &shop.node, &api, customers - ORIGINALS)?;
    let key = company.key(&shop.node);
    let gateway = gateway_of(&shop.node);
    let listed = gateway.get(&key, &format!("/v1/people?customer={}", clones::number(7)));
    let person = listed["items"][0]["person"]
        .as_str()
        .ok_or("the clones are not listed")?
        .to_owned();
    fill(&mut shop, 3 * ACTING)?;
    shop.write(0..3 * ACTING)?;

    let mut large = Large {
        company,
        shop,
        key,
        gateway,
        person,
    };
    let began = Instant::now();
    large.start()?;
    lookups::measure(&api, customers - ORIGINALS, began)?;
    let peak = large.shop.peak_mib();
    say("peak memory after the searches", &format!("{peak:.0} MiB"));
    large.shop.online(0..large.shop.count())?;
    screens(&mut large.shop, "SHARDS")?;
    large.reads()?;
    large.actions()?;
    large.mirror()?;
    let peak = large.shop.peak_mib();
    say(
        "peak memory",
        &format!("{peak:.0} MiB  goal 256 MiB: {}", verdict(&[(peak, 256.0)])),
    );
    large.long_work()?;
    large.takeover()
}

fn say(heading: &str, text: &str) {
    line(&format!("SHARDS {heading}"), "", format_args!("{text}"));
}

fn since(began: Instant) -> Seconds {
    Seconds(began.elapsed().as_secs_f64())
}

/// Prints what was spent on one of so many.
fn say_spent(heading: &str, spent: Spent, count: usize) {
    let all = [
        spent.nodes,
        spent.database,
        spent.reads,
        spent.commits,
        spent.wal_bytes / 1_000.0,
    ];
    let [node, database, reads, commits, wal] = all.map(|all| all / count as f64);
    let node = Seconds(node);
    let database = Seconds(database);

    say(
        heading,
        &format!(
            "node {node}, database {database}, {reads:.1} reads, {commits:.1} commits, WAL {wal:.1} kB"
        ),
    );
}

/// When the shop's first two screens have answered.
fn first_screens(api: &Api, began: Instant) -> Result<Seconds, String> {
    let link = api
        .post("/v1/open", &json!({}))
        .map_err(|fault| format!("{fault:?}"))?;
    let mut http = Http::from_login_link(link["url"].as_str().unwrap_or_default());
    let is_shown = ["/", "/customers"]
        .iter()
        .all(|path| http.get(path).status == 200);
    is_shown
        .then(|| since(began))
        .ok_or("the page does not answer".to_owned())
}

fn sizes(company: &Company) {
    // The tables of entries, cells and the feed are never resealed.
    let sizes = company.postgres.sql(
        "SELECT format('%s customers; each has %s rows of %s B, and takes %s B with the index; %s rows are resealed',
            people, rows / people, bytes / people, pg_total_relation_size('allod_store.sealed') / people,
            resealed / people)
        FROM (SELECT count(*) FILTER (WHERE get_byte(key, 0) = ascii('P')) AS people, count(*) AS rows,
            sum(length(key) + length(value)) AS bytes,
            count(*) FILTER (WHERE strpos('LC>', chr(get_byte(key, 0))) = 0) AS resealed FROM allod_store.sealed) x",
    );
    say("stored", &sizes);
}

impl Large<'_> {
    fn spent(
        &mut self,
        work: impl FnOnce(&mut Self) -> Result<(), String>,
    ) -> Result<Spent, String> {
        self.company
            .spent(&Vec::from_iter(self.shop.node.process()), || work(self))
    }

    /// Whether the gateway gives the clone's five values.
    fn is_served(&self) -> bool {
        let call = format!("GET /v1/people/{}", self.person);
        let answer = self
            .gateway
            .try_call(&self.key, &call, &Value::Null, LONGEST_WORK)
            .ok();
        let fields = answer.map(|answer| answer.json()["lent"][0]["fields"].clone());
        fields.is_some_and(|fields| fields.as_object().is_some_and(|fields| fields.len() == 5))
    }

    /// Reads through the gateway ten times a second while another thread works. Returns the longest
    /// wait.
    fn longest_wait(
        &mut self,
        work: impl FnOnce() -> Result<(), String> + Send,
    ) -> Result<Seconds, String> {
        thread::scope(|scope| {
            let working = scope.spawn(work);
            let mut longest = Duration::ZERO;
            while !working.is_finished() {
                let began = Instant::now();
                self.is_served()
                    .then_some(())
                    .ok_or("the gateway does not serve")?;
                longest = longest.max(began.elapsed());
                self.shop.crowd.run_for(LOOK_EVERY);
            }

            working
                .join()
                .expect("it only returns")
                .map(|()| Seconds(longest.as_secs_f64()))
        })
    }

    /// Prints when the gateway serves and a customer's change is durable.
    fn serves(&mut self, heading: &str, began: Instant, goal: f64) -> Result<(), String> {
        while !self.is_served() {
            (began.elapsed() < Duration::from_secs(120))
                .then_some(())
                .ok_or("the gateway does not serve")?;
            self.shop.crowd.run_for(LOOK_EVERY);
        }

        let read = since(began);
        self.shop.change(0..1)?;
        let changed = since(began);
        let met = verdict(&[(changed.0, goal)]);
        say(
            heading,
            &format!(
                "a read after {read}, a customer's change after {changed}  goal {goal} s: {met}"
            ),
        );
        self.shop.check_city(0)
    }

    fn start(&mut self) -> Result<(), String> {
        self.shop
            .node
            .stop()
            .map_err(|ended| format!("the daemon did not stop in order: {ended:?}"))?;
        let mut spent = self.spent(|large| {
            let began = Instant::now();
            large.shop.node.must_start();
            let api = large.shop.node.api().within(LONGEST_WORK);
            let mut counted = None;
            let page = thread::scope(|scope| {
                let page = scope.spawn(|| first_screens(&api, began));
                large.serves("start", began, 5.0)?;
                page.join().expect("it only returns")
            })?;
            let met = verdict(&[(page.0, 5.0)]);
            say(
                "start, the page",
                &format!("Today and Customers after {page}  goal 5 s: {met}"),
            );

            let longest = large.longest_wait(|| {
                let status = api
                    .get("/v1/status", &[])
                    .map_err(|fault| format!("{fault:?}"))?;
                counted = Some(since(began));
                let news = api
                    .get("/v1/customers/news", &[])
                    .map_err(|fault| format!("{fault:?}"))?;
                let counts = [
                    &status["peers"]["paired"],
                    &status["grants"]["held"],
                    &news["lending"],
                ];
                counts
                    .iter()
                    .all(|count| *count == counts[0])
                    .then_some(())
                    .ok_or(format!("it counts {counts:?}"))
            })?;
            let counted = counted.expect("it has answered");
            let filled = since(began);
            say(
                "start, in full",
                &format!("status after {counted}, all read after {filled}; longest read {longest}"),
            );
            Ok(())
        })?;
        spent.nodes = self.shop.processor_time();
        say_spent("start, spent", spent, 1);
        Ok(())
    }

    fn reads(&mut self) -> Result<(), String> {
        const READS: usize = 200;
        let cached = self.spent(|large| {
            (0..READS)
                .all(|_| large.is_served())
                .then_some(())
                .ok_or("no read".into())
        })?;
        let reads = cached.reads;
        let commits = cached.commits;
        let took = Seconds(cached.elapsed);
        let met = verdict(&[(reads, 0.0)]);
        let said = format!(
            "{reads} statements read; {commits} commits with the heartbeats of {took}  goal 0: {met}"
        );
        say(&format!("{READS} cached reads"), &said);
        let mut people = Vec::new();
        let feed = self.spent(|large| {
            people = read_feed(&large.gateway, &large.key, &mut String::new());
            Ok(())
        })?;
        say_spent(
            &format!("the whole feed, in {}", Seconds(feed.elapsed)),
            feed,
            1,
        );

        let cold = self.spent(|large| {
            people[..READS]
                .iter()
                .for_each(|person| drop(large.gateway.lent_values(&large.key, person)));
            Ok(())
        })?;
        say_spent("a read that is not cached", cold, READS);
        Ok(())
    }

    /// Each action comes after a checkpoint, and finds little in the node's cache, as on a shard
    /// that is busy.
    fn actions(&mut self) -> Result<(), String> {
        type Action = fn(&mut Shop, usize) -> Result<(), String>;
        let actions: [(&str, Action); 4] = [
            ("a visit without news", |shop, one| {
                shop.crowd.cut(one).and_then(|()| shop.call(one))
            }),
            ("a change", |shop, one| {
                shop.change(ACTING + one..ACTING + one + 1)
            }),
            ("a revocation", |shop, one| shop.revoke(2 * ACTING + one)),
            ("a pairing with its loan", |shop, _| shop.join(1)),
        ];
        let mut page = self.gateway.get(&self.key, "/v1/people?limit=500");
        while let Some(next) = page["next"].as_str() {
            page = self
                .gateway
                .get(&self.key, &format!("/v1/people?limit=500&after={next}"));
        }

        for (heading, action) in actions {
            self.company.postgres.sql("CHECKPOINT");
            let spent = self.spent(|Self { shop, .. }| {
                (0..ACTING).try_for_each(|one| action(shop, one))?;
                shop.crowd.run_for(Duration::from_millis(400));
                Ok(())
            })?;
            say_spent(heading, spent, ACTING);
        }
        Ok(())
    }

    fn mirror(&mut self) -> Result<(), String> {
        fill(&mut self.shop, CONNECTED)?;
        let api = self.shop.node.api().within(LONGEST_WORK);
        let database = &self.company.postgres;
        for heading in ["first fill", "later fill"] {
            let longest = self.longest_wait(|| {
                mirror::fills(&api, database, "SHARDS mirror,", "", &[(heading, 1)]);
                Ok(())
            })?;
            say(
                &format!("mirror, {heading}"),
                &format!("longest read {longest}"),
            );
        }
        Ok(())
    }

    /// Prints how long a revocation waits for its confirmation during work that reads all
    /// customers.
    fn long_work(&mut self) -> Result<(), String> {
        let file = self.shop.node.home.with_extension("backup");
        let commands: [&[&str]; 8] = [
            &[
                "backup",
                "create",
                file.to_str().ok_or("the path is no text")?,
            ],
            &["peer", "list"],
            &["loans"],
            &["request", "list"],
            &["loans", "used"],
            &["loans", "access", "contact/me/city"],
            &["log"],
            &["log", "--verify"],
        ];
        let company = self.company;
        let home = self.shop.node.home.clone();

        for (place, words) in commands.into_iter().enumerate() {
            let share = REVOKING.len() / commands.len();
            let mut customers = REVOKING.skip(place * share).take(share);
            let mut command = company.command(&home);
            let mut child = command
                .args(words)
                .stdout(Stdio::null())
                .spawn()
                .map_err(|error| error.to_string())?;
            let began = Instant::now();
            let mut longest = 0.0_f64;
            let mut count = 0;

            let ended = loop {
                // The pauses grow, so that there are customers left for all of a long command.
                if began.elapsed() >= LOOK_EVERY * count * count
                    && let Some(customer) = customers.next()
                {
                    let asked = Instant::now();
                    self.shop.revoke(customer)?;
                    longest = longest.max(since(asked).0);
                    count += 1;
                }

                self.shop.crowd.run_for(LOOK_EVERY / 2);
                if let Some(ended) = child.try_wait().map_err(|error| error.to_string())? {
                    break ended;
                }
            };
            let name = words.join(" ").replace(&format!(" {}", file.display()), "");
            ended
                .success()
                .then_some(())
                .ok_or(format!("{name} has failed"))?;
            let took = since(began);
            let met = verdict(&[(longest, 1.0)]);
            let longest = Seconds(longest);
            say(
                &format!("revoking during {name}"),
                &format!("{longest} of {count}, in {took}  goal 1 s: {met}"),
            );
        }
        Ok(())
    }

    /// The standby takes the writer's address, as behind a load balancer.
    fn takeover(mut self) -> Result<(), String> {
        let mut standby = self.company.join("0");
        standby.listen.clone_from(&self.shop.node.listen);
        standby.run_with.push("--standby".to_owned());
        standby.must_start();
        self.gateway = gateway_of(&standby);
        self.shop.crowd.run_for(Duration::from_secs(2));
        let began = Instant::now();
        std::mem::replace(&mut self.shop.node, standby).kill();
        self.serves("standby, after kill -9", began, 15.0)
    }
}
