//! A real daemon with the shipped limits, and what its customers do: they join, lend, move and take
//! back.

use std::{ops::Range, path::Path, thread};

use allod_harness::free_port;
use allod_protocol::{
    exchanges::threads,
    operations::view,
    step::command::{self, Mode, PairingStage, PeerState, PeerView, PurgeState, WordsComparison},
};
use allod_store::EngineName;
use serde_json::{Value, json};

use super::crowd::Crowd;
use crate::{
    bench::{
        machine,
        memory_pair::{column, grant, item, path},
    },
    real::{
        api::Api,
        process::{Node, processor_time},
    },
};

/// What each customer calls the shop.
const SHOP: &str = "shop";
/// The names that customers give themselves. Thousands have the same.
const NAMES: [&str; 3] = ["Camille Martin", "Louis Bernard", "Jade Petit"];
const CITY: &str = "contact/me/city";
const FIELDS: [&str; 5] = [
    "contact/me/name",
    "contact/me/street",
    "contact/me/postcode",
    CITY,
    "contact/me/email",
];

/// One customer, as the two sides know them.
struct Customer {
    /// The shop's name for them.
    petname: String,
    grant: String,
}

/// The daemon and its customers. Each method that acts returns an error that says what failed.
pub struct Shop {
    pub node: Node,
    pub crowd: Crowd,
    customers: Vec<Customer>,
    /// Makes each value that is written a new one.
    changes: u64,
}

impl Shop {
    /// Starts the daemon, in a new home unless there is one.
    pub fn open(binary: &Path, home: &Path) -> Self {
        Self::of(if home.join("config.toml").exists() {
            Node::new(
                binary,
                home,
                SHOP,
                vec![format!("/ip4/127.0.0.1/tcp/{}", free_port())],
            )
        } else {
            Node::made(binary, home, SHOP, EngineName::default().as_str())
        })
    }

    /// Starts this daemon.
    pub fn of(mut node: Node) -> Self {
        node.must_start();
        Self {
            node,
            crowd: Crowd::default(),
            customers: Vec::new(),
            changes: 0,
        }
    }

    /// How many have joined since the start.
    pub fn count(&self) -> usize {
        self.customers.len()
    }

    /// So many new customers pair at the same time, and lend five fields each.
    pub fn join(&mut self, count: usize) -> Result<(), String> {
        let api = self.node.api();
        let mut invited = Vec::new();
        let mut lent = Vec::new();
        for number in self.count()..self.count() + count {
            let customer = self.crowd.add(NAMES[number % NAMES.len()]);
            let invitation = post(&api, "/v1/invitations", &json!({}))?;
            let accept = command::Accept {
                text: text(&invitation["invitation"]),
                petname: Some(SHOP.to_owned()),
            };
            invited.push((
                customer,
                text(&invitation["id"]),
                self.crowd.give(customer, accept),
            ));
        }

        for (customer, id, ticket) in invited {
            let theirs = self.crowd.answer::<command::Accept>(customer, ticket)?;
            if theirs.stage != PairingStage::Comparing {
                return Err(format!(
                    "the pairing of customer {customer} ended: {:?}",
                    theirs.ended
                ));
            }

            let ours = post(
                &api,
                &format!("/v1/pairings/{id}/confirm"),
                &json!({ "same": true }),
            )?;
            if ours["words"] != json!(theirs.words) {
                return Err(format!(
                    "customer {customer} sees other words than the shop"
                ));
            }

            self.crowd.give(
                customer,
                command::Confirm {
                    id: theirs.id,
                    words: WordsComparison::Same,
                },
            );
            lent.push((customer, text(&ours["peer"])));
        }

        let first = self.count();
        let mut tickets = Vec::new();
        for (customer, petname) in lent {
            self.wait_for(customer, "is paired", |shop| {
                shop.state == PeerState::Paired
            })?;
            let items = FIELDS
                .map(|field| item(path(field), &format!("{} {customer}", &field[11..])))
                .to_vec();
            self.crowd.give(
                customer,
                command::Set {
                    items,
                    about: Vec::new(),
                },
            );
            let lend = grant(SHOP, FIELDS.map(column).to_vec(), Mode::Follow);
            tickets.push((customer, petname, self.crowd.give(customer, lend)));
        }

        for (customer, petname, ticket) in tickets {
            let grant = self.crowd.answer::<command::Grant>(customer, ticket)?.grant;
            self.customers.push(Customer { petname, grant });
        }
        self.delivered(first..self.count())
    }

    /// These customers move at the same time. Those who were dismissed call by themselves.
    pub fn change(&mut self, customers: Range<usize>) -> Result<(), String> {
        self.changes += 1;
        for customer in customers.clone() {
            let items = vec![item(path(CITY), &self.newest_city())];
            self.crowd.give(
                customer,
                command::Set {
                    items,
                    about: Vec::new(),
                },
            );
        }
        self.delivered(customers)
    }

    /// These customers write to the shop at the same time.
    pub fn write(&mut self, customers: Range<usize>) -> Result<(), String> {
        for customer in customers.clone() {
            self.crowd.give(
                customer,
                threads::WriteMessage {
                    peer: SHOP.into(),
                    text: "Is it on its way?".to_owned(),
                },
            );
        }
        self.delivered(customers)
    }

    /// A customer who has no news calls the shop now, and hears whether it has any.
    pub fn call(&mut self, customer: usize) -> Result<(), String> {
        let ticket = self.crowd.give(customer, command::Sync { peer: None });
        self.crowd.answer::<command::Sync>(customer, ticket)?;
        self.online(customer..customer + 1)
    }

    /// Waits until these customers are connected.
    pub fn online(&mut self, mut customers: Range<usize>) -> Result<(), String> {
        customers.try_for_each(|customer| self.wait_for(customer, "connects", |shop| shop.online))
    }

    /// Checks that the shop reads the city of the last [`Self::change`] for this customer.
    pub fn check_city(&self, customer: usize) -> Result<(), String> {
        let query = [
            ("path", CITY),
            ("from", self.customers[customer].petname.as_str()),
        ];
        let read = self
            .node
            .api()
            .get("/v1/fields", &query)
            .map_err(|fault| format!("{fault:?}"))?;
        if read["items"][0]["value"] == self.newest_city() {
            Ok(())
        } else {
            Err(format!("the shop reads {read}"))
        }
    }

    /// A customer takes everything back, and hears that the shop has dropped its copy.
    pub fn revoke(&mut self, customer: usize) -> Result<(), String> {
        let grant = self.customers[customer].grant.clone();
        self.crowd.give(
            customer,
            command::RevokeGrant {
                grant: grant.clone(),
            },
        );
        let purge = |crowd: &mut Crowd| {
            crowd
                .ask(
                    customer,
                    view::GrantDetail {
                        grant: grant.clone(),
                    },
                )
                .0
                .purge
        };

        let confirmed = self
            .crowd
            .until(|crowd| (purge(crowd) == PurgeState::Confirmed).then_some(()));
        confirmed.map_err(|why| format!("customer {customer} takes back: {why}"))
    }

    /// The shop writes an invoice about a customer, and gives it.
    pub fn give_invoice(&mut self, customer: usize) -> Result<(), String> {
        let api = self.node.api();
        let id = self.id_of(customer)?;
        let total = format!("invoice/{customer}/number");
        let giving = thread::spawn(move || {
            post(
                &api,
                "/v1/set",
                &json!({ "items": [{ "path": total, "value": "2026-7", "about": id }] }),
            )?;
            let gift = json!({ "peer": id, "selectors": [total], "purpose": "DeliveryOfGoods", "mode": "give" });
            post(&api, "/v1/grants", &gift).map(drop)
        });
        self.crowd.until(|_| giving.is_finished().then_some(()))?;
        giving.join().expect("it only returns")
    }

    /// How a customer sees the shop.
    pub fn seen_by(&mut self, customer: usize) -> PeerView {
        self.crowd
            .ask(customer, command::Peer { name: SHOP.into() })
    }

    /// The daemon's `status`.
    pub fn status(&self) -> Result<Value, String> {
        self.node
            .api()
            .get("/v1/status", &[])
            .map_err(|fault| format!("status: {fault:?}"))
    }

    /// The processor time that the daemon has used, in seconds.
    pub fn processor_time(&self) -> f64 {
        processor_time(self.process()).expect("the daemon runs")
    }

    /// The most memory that the daemon has had resident, in MiB.
    pub fn peak_mib(&self) -> f64 {
        machine::peak_mib(self.process())
    }

    fn process(&self) -> u32 {
        self.node.process().expect("the daemon runs")
    }

    fn id_of(&self, customer: usize) -> Result<String, String> {
        let name = self.customers[customer].petname.replace(' ', "%20");
        let peer = self
            .node
            .api()
            .get(&format!("/v1/peers/{name}"), &[])
            .map_err(|fault| format!("{fault:?}"))?;
        Ok(text(&peer["id"]))
    }

    fn newest_city(&self) -> String {
        format!("Lyon {}", self.changes)
    }

    fn delivered(&mut self, mut customers: Range<usize>) -> Result<(), String> {
        customers.try_for_each(|customer| {
            self.wait_for(customer, "delivers", |shop| shop.queued + shop.due == 0)
        })
    }

    fn wait_for(
        &mut self,
        customer: usize,
        what: &str,
        holds: fn(&PeerView) -> bool,
    ) -> Result<(), String> {
        let shop = |crowd: &mut Crowd| crowd.ask(customer, command::Peer { name: SHOP.into() });
        let waited = self.crowd.until(|crowd| holds(&shop(crowd)).then_some(()));

        waited.map_err(|why| {
            format!(
                "customer {customer} {what}: {why}; it sees {:?}",
                self.seen_by(customer)
            )
        })
    }
}

fn post(api: &Api, path: &str, body: &Value) -> Result<Value, String> {
    api.post(path, body)
        .map_err(|fault| format!("{path}: {fault:?}"))
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
