//! One customer: what they do at their own node, and what the company's programs do about them at a
//! gateway.

use std::{
    collections::BTreeSet,
    sync::{Mutex, MutexGuard, PoisonError},
    time::Duration,
};

use allod_harness::Gateway;
use serde_json::{Value, json};

use super::ledger::{Ledger, Loan, Stage};
use crate::real::{
    api::{Api, items},
    process::Node,
    rng::TestRng,
};

/// A frozen gateway holds a program up for this long.
const PATIENCE: Duration = Duration::from_secs(4);
/// The most loans that a customer has at once.
const LOANS_MAX: usize = 4;

/// The error of each call is a finding.
pub struct Customer {
    pub node: Node,
    /// What they call the company.
    company: String,
    /// The company's id for them.
    person: String,
    /// It is held through each of their own commands, so that no answer is ahead of it.
    ledger: Mutex<Ledger>,
}

impl Customer {
    pub fn new(node: Node, number: usize, company: String, person: String) -> Self {
        Self {
            node,
            company,
            person,
            ledger: Mutex::new(Ledger {
                customer: number,
                ..Ledger::default()
            }),
        }
    }

    pub fn ledger(&self) -> MutexGuard<'_, Ledger> {
        self.ledger.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Changes, lends or revokes something.
    pub fn act(&self, rng: &mut TestRng) -> Result<(), String> {
        let is_free = |(_, loan): &(usize, &Loan)| loan.stage == Stage::Lent && !loan.is_reserved;
        let free = Vec::from_iter(
            self.ledger()
                .loans
                .iter()
                .enumerate()
                .filter(is_free)
                .map(|(number, _)| number),
        );

        match (rng.below(5), free.get(rng.index(LOANS_MAX - 1))) {
            (0 | 1, Some(loan)) => self.revoke(*loan),
            (0 | 1, None) => self.lend(false).map(drop),
            (_, loan) => self.change(loan.copied().unwrap_or(0)).map(drop),
        }
    }

    /// Writes a new field and lends it. Returns the loan's number.
    pub fn lend(&self, is_reserved: bool) -> Result<usize, String> {
        let mut ledger = self.ledger();
        let number = ledger.loans.len();
        self.set(number, &ledger.text(number, 1))?;
        let body = json!({ "peer": self.company, "selectors": [path(number)], "purpose": "DeliveryOfGoods" });
        let grant = self.post("/v1/grants", &body)?["grant"]
            .as_str()
            .unwrap_or_default()
            .to_owned();
        ledger.loans.push(Loan {
            grant,
            stage: Stage::Lent,
            version: 1,
            shown: 0,
            is_reserved,
        });
        Ok(number)
    }

    /// Writes a loan's next version, and returns that.
    pub fn change(&self, loan: usize) -> Result<u64, String> {
        let mut ledger = self.ledger();
        ledger.loans[loan].version += 1;
        let version = ledger.loans[loan].version;
        self.set(loan, &ledger.text(loan, version))
            .map(|()| version)
    }

    pub fn revoke(&self, loan: usize) -> Result<(), String> {
        let loan = &mut self.ledger().loans[loan];
        loan.stage = Stage::Revoked;
        self.post(&format!("/v1/grants/{}/revoke", loan.grant), &json!({}))
            .map(drop)
    }

    /// Notes the purges that their node has had confirmed. Returns how many are still awaited.
    pub fn hear_purges(&self) -> Result<usize, String> {
        let mut awaited = 0;
        for loan in self
            .ledger()
            .loans
            .iter_mut()
            .filter(|loan| matches!(loan.stage, Stage::Revoked | Stage::Dropped))
        {
            match self.get(&format!("/v1/grants/{}", loan.grant), &[])?["purge"].as_str() {
                Some("confirmed") => loan.stage = Stage::Purged,
                _ => awaited += 1,
            }
        }
        Ok(awaited)
    }

    /// Reads them at a gateway, and judges the answer. `None` if there was no writer.
    pub fn read_at(
        &self,
        gateway: &Gateway,
        key: &str,
    ) -> Result<Option<BTreeSet<String>>, String> {
        let before = self.ledger().clone();
        let Some(answer) = call(
            gateway,
            key,
            &format!("GET /v1/people/{}", self.person),
            &Value::Null,
        )?
        else {
            return Ok(None);
        };

        let lent = answer["lent"].as_array().into_iter().flatten();
        let texts = lent
            .filter_map(|loan| Some(loan["fields"]["text"].as_str()?.to_owned()))
            .collect();
        let mut findings = self.ledger().note_answer(&before, &texts);
        if answer["state"] != "paired" {
            findings.push(format!("{} is {}", self.node.name, answer["state"]));
        }

        if findings.is_empty() {
            Ok(Some(texts))
        } else {
            Err(format!("{}: {}", gateway.address, findings.join("; ")))
        }
    }

    /// Gives them an invoice through a gateway, and notes it if that is acknowledged. Its total is
    /// its number.
    pub fn bill_at(&self, gateway: &Gateway, key: &str, number: u64) -> Result<(), String> {
        let put = format!("PUT /v1/people/{}/records/invoice/{number}", self.person);
        if call(
            gateway,
            key,
            &put,
            &json!({ "fields": { "total": number.to_string() } }),
        )?
        .is_some()
        {
            self.ledger().invoices.push(number);
        }
        Ok(())
    }

    /// The acknowledged invoices that the writer lacks.
    pub fn invoices_lost(&self, writer: &Api) -> Vec<u64> {
        let is_lost = |number: &u64| {
            writer
                .get(
                    "/v1/fields",
                    &[("path", &format!("invoice/{number}/total"))],
                )
                .is_err()
        };
        self.ledger()
            .invoices
            .iter()
            .copied()
            .filter(is_lost)
            .collect()
    }

    /// The acknowledged invoices that they do not have exactly once.
    pub fn invoices_undelivered(&self) -> Result<Vec<u64>, String> {
        let mut totals = Vec::new();
        for record in items(&self.get("/v1/records", &[("prefix", "invoice"), ("limit", "1000")])?)
        {
            let path = format!("{}/total", record["id"].as_str().unwrap_or_default());
            totals.push(self.get("/v1/fields", &[("path", &path)])?["items"][0]["value"].clone());
        }

        let is_wrong = |number: &u64| {
            totals
                .iter()
                .filter(|total| **total == json!(number.to_string()))
                .count()
                != 1
        };
        Ok(self
            .ledger()
            .invoices
            .iter()
            .copied()
            .filter(is_wrong)
            .collect())
    }

    fn set(&self, loan: usize, text: &str) -> Result<(), String> {
        self.post(
            "/v1/set",
            &json!({ "items": [{ "path": path(loan), "type": "text", "value": text }] }),
        )
        .map(drop)
    }

    fn get(&self, path: &str, query: &[(&str, &str)]) -> Result<Value, String> {
        self.node
            .api()
            .get(path, query)
            .map_err(|fault| format!("{}: {path}: {fault:?}", self.node.name))
    }

    fn post(&self, path: &str, body: &Value) -> Result<Value, String> {
        self.node
            .api()
            .post(path, body)
            .map_err(|fault| format!("{}: {path}: {fault:?}", self.node.name))
    }
}

fn path(loan: usize) -> String {
    format!("note/loan-{loan}/text")
}

/// The answer to a call, or `None` if none came or the gateway says to try again. Any other refusal
/// is a finding.
fn call(gateway: &Gateway, key: &str, call: &str, body: &Value) -> Result<Option<Value>, String> {
    match gateway.try_call(key, call, body, PATIENCE) {
        Ok(answer) if answer.status == 200 => Ok(serde_json::from_str(&answer.body).ok()),
        Ok(answer) if answer.status != 503 => Err(format!(
            "{call} was answered with {}: {}",
            answer.status, answer.body
        )),
        _ => Ok(None),
    }
}
