//! A company with many customers, and its running writer.
//!
//! Most of its customers are [`clones`]. Those who act are real engines, which pair during the run.

use std::{
    thread,
    time::{Duration, Instant},
};

use allod_harness::Gateway;
use serde_json::Value;

use super::{
    actions, clones,
    company::{Company, Spent, gateway_of},
    contacts, say,
};
use crate::{
    bench::{
        customers::{fill, shop::Shop},
        machine,
        measure::{Seconds, verdict},
    },
    real::api::Api,
};

/// The real customers of whom the others are clones. Their loans fall into most buckets.
const ORIGINALS: usize = 320;
pub(super) const LOOK_EVERY: Duration = Duration::from_millis(100);
const LONGEST_WORK: Duration = Duration::from_hours(1);

/// The company with its node, and what the company's program needs.
pub(super) struct Large<'a> {
    pub(super) company: &'a Company,
    pub(super) shop: Shop,
    pub(super) key: String,
    pub(super) gateway: Gateway,
    pub(super) clones: usize,
    /// When the writer last began to serve.
    pub(super) started: Instant,
    /// The id of one clone.
    person: String,
}

impl<'a> Large<'a> {
    /// Fills the company's database unless an earlier run has, and starts a writer.
    pub(super) fn open(company: &'a Company, customers: usize) -> Result<Self, String> {
        let clones = customers - ORIGINALS;
        let is_new = !company.has_store();
        if is_new {
            clones::make(company, ORIGINALS, customers)?;
        }

        let started = Instant::now();
        let mut shop = Shop::of(company.join("0"));
        let api = shop.node.api().within(LONGEST_WORK);
        if is_new {
            get(&api, "/v1/customers/news", &[])?;
            say("the lists' one fill", &since(started).to_string());
            contacts::import(company, &shop.node, clones)?;
            company.postgres.sql("VACUUM ANALYZE");
        }

        let key = company.key(&shop.node);
        let gateway = gateway_of(&shop.node);
        let listed = gateway.get(&key, &format!("/v1/people?customer={}", clones::number(7)));
        let person = listed["items"][0]["person"]
            .as_str()
            .ok_or("the clones are not listed")?
            .to_owned();
        fill(&mut shop, actions::CUSTOMERS)?;
        shop.write(0..actions::CUSTOMERS)?;

        let large = Self {
            company,
            shop,
            key,
            gateway,
            clones,
            started,
            person,
        };
        large.say_sizes();
        Ok(large)
    }

    /// Stops the writer, and leaves a database that starts at once.
    pub(super) fn close(mut self) -> Result<(), String> {
        self.stop()?;
        self.company.postgres.sql("CHECKPOINT");
        Ok(())
    }

    pub(super) fn stop(&mut self) -> Result<(), String> {
        let stopped = self.shop.node.stop();
        stopped.map_err(|ended| format!("the daemon did not stop in order: {ended:?}"))
    }

    pub(super) fn api(&self) -> Api {
        self.shop.node.api().within(LONGEST_WORK)
    }

    /// What the writer and the database spend on some work.
    pub(super) fn spent(
        &mut self,
        work: impl FnOnce(&mut Self) -> Result<(), String>,
    ) -> Result<Spent, String> {
        self.company
            .spent(&Vec::from_iter(self.shop.node.process()), || work(self))
    }

    /// Whether the gateway gives the clone's five values.
    pub(super) fn is_served(&self) -> bool {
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
    pub(super) fn longest_wait(
        &mut self,
        work: impl FnOnce() -> Result<(), String> + Send,
    ) -> Result<Seconds, String> {
        thread::scope(|scope| {
            let working = scope.spawn(work);
            let mut longest = Duration::ZERO;
            while !working.is_finished() {
                let began = Instant::now();
                if !self.is_served() {
                    return Err("the gateway does not serve".to_owned());
                }
                longest = longest.max(began.elapsed());
                self.shop.crowd.run_for(LOOK_EVERY);
            }

            working.join().expect("it only returns")?;
            Ok(Seconds(longest.as_secs_f64()))
        })
    }

    /// Prints the most memory that the writer has had, and how much of its own it has now.
    pub(super) fn say_memory(&self, heading: &str) {
        let peak = self.shop.peak_mib();
        let own = self.shop.node.process().map_or(0.0, machine::own_mib);
        let met = verdict(&[(peak, 256.0)]);
        let text = format!("{peak:.0} MiB, and now {own:.0} MiB of its own  goal 256 MiB: {met}");
        say(heading, &text);
    }

    fn say_sizes(&self) {
        let sizes = self.company.postgres.sql(
            "SELECT format('%s rows in %s, with their index', reltuples::bigint,
                pg_size_pretty(pg_total_relation_size(oid)))
            FROM pg_class WHERE oid = 'allod_store.sealed'::regclass",
        );
        say(&format!("{} customers", self.clones + ORIGINALS), &sizes);
    }
}

pub(super) fn get(api: &Api, path: &str, query: &[(&str, &str)]) -> Result<Value, String> {
    api.get(path, query).map_err(|fault| format!("{fault:?}"))
}

pub(super) fn since(began: Instant) -> Seconds {
    Seconds(began.elapsed().as_secs_f64())
}
