//! PAGE: how long each screen takes with 1,000,000 fields and 1,000 companies, from a real daemon
//! over one open connection.
//!
//! The floor is the empty page that says that there is nothing at an address. Nineteen in twenty
//! fields are those of bank payments. A thousand companies are connected, each with four fields and
//! one open ask, and none is online. The payments go to a thousand more, and ten of those have
//! sent 600 bills. The page caches what it knows of companies and bills, so the first screen and the
//! screens after a change have lines of their own. [`super::unlock`] measures the first search
//! in the same home.

use std::{
    cell::Cell,
    fs,
    path::Path,
    time::{Duration, Instant},
};

use allod_harness::http::Http;
use allod_protocol::step::command::{self, Lending, Mode};
use allod_store::EngineName;
use serde_json::json;

use super::{
    end_to_end::binary,
    fixtures,
    measure::{Comparison, Seconds, Series, line, print, verdict},
    memory_pair::{Pair, Who, column, customer, grant, item, path, petname, purpose},
    node::Dir,
    unlock,
};
use crate::real::process::Node;

const ROUNDS: usize = 15;
/// Together a million fields: payments have five, and the other records ten.
const PAYMENTS: usize = 190_000;
const OTHER_RECORDS: usize = 5_000;
const BILLS: usize = 600;
/// The longest that a screen should take.
pub const GOAL_SECONDS: f64 = 0.1;
const GOAL_KB: f64 = 100.0;

/// A name that is markup, of the greatest length, or written from right to left. The first is `..`.
fn hostile_name(number: usize) -> String {
    match number % 3 {
        _ if number == 0 => "..".to_owned(),
        0 => format!("<img src=x onerror=alert({number})>&\"'"),
        1 => format!("{number:W>64}"),
        _ => format!("شركة الكهرباء والغاز {number}!"),
    }
}

/// Fills a new home with companies that have hostile names, and with records of ten fields.
pub fn crowd(home: &Path, engine: EngineName, companies: usize, records: usize) {
    let mut pair = Pair::in_memory();
    let own = [
        ("name", "Ana Martin"),
        ("street", "8 rue des Glycines"),
        ("postcode", "69003"),
        ("city", "Lyon"),
    ];
    let own = own.map(|(field, value)| (format!("contact/me/{field}"), value));
    pair.person.ask(command::Set {
        items: own
            .iter()
            .map(|(field, value)| item(path(field), value))
            .collect(),
        about: Vec::new(),
    });

    for number in 0..companies {
        pair.meet(number);
        let lent = own.iter().map(|(field, _)| column(field)).collect();
        pair.command(Who::Person, grant(&petname(number), lent, Mode::Follow))
            .expect("it is lent");
        let selectors = vec![column("contact/me/phone")];
        let lending = Lending {
            peer: customer(number).into(),
            selectors,
            purpose: purpose(),
            until: None,
            mode: Mode::Follow,
            terms: None,
        };
        let reason = Some(format!("</p><img src=x> شركة {}", "W".repeat(300)));

        pair.command(
            Who::Company,
            command::Ask {
                lending,
                optional: Vec::new(),
                reason,
                benefit: None,
                lease: None,
            },
        )
        .expect("it is asked");

        pair.person.ask(command::Rename {
            old: petname(number),
            new: hostile_name(number),
        });
    }

    let mut node = pair.person.moved_to(engine, &home.join("store"));
    for page in fixtures::pages(records, 10, 40) {
        node.ask(fixtures::import(page));
    }

    node.keep_vault(&home.join("vault"));
    node.close();
}

/// Measures and prints.
pub fn run() {
    let Some(binary) = binary() else {
        return line(
            "PAGE",
            "",
            format_args!("no daemon beside this program: cargo xtask bench builds one"),
        );
    };
    measure(&binary);
}

/// What the table shows of the large home.
pub struct Figures {
    /// From the start until the first search.
    pub start: Comparison,
    pub start_mib: f64,
    pub today: Comparison,
    pub slowest: Comparison,
    pub slowest_name: String,
    pub screen_count: usize,
}

/// Makes the large home, and measures and prints its start and its screens.
pub fn measure(binary: &Path) -> Figures {
    let dir = Dir::new();
    let engine = EngineName::default();
    let mut node = Node::made(binary, &dir.at("alice"), "alice", engine.as_str());
    crowd(&node.home, engine, 1_000, OTHER_RECORDS);
    node.must_start();
    let statement = fixtures::statement(PAYMENTS);
    import_bills(&node, &statement, &dir.at("bills"));
    let (start, start_mib) = unlock::measure(&mut node, engine.as_str(), &statement);

    let api = node.api().within(Duration::from_secs(600));
    let engine = engine.as_str();
    let mut http = Http::from_login_link(
        api.post("/v1/open", &json!({})).expect("a link")["url"]
            .as_str()
            .expect("a link"),
    );

    let mut load = |path: &str| {
        let began = Instant::now();
        let answer = http.get(path);
        assert!(
            answer.status == 200 || path == "/nothing",
            "{path}: {answer:?}"
        );
        (began.elapsed(), answer.head.len() + answer.body.len())
    };

    line(
        "PAGE first screen after unlocking",
        engine,
        format_args!("{}", Seconds(load("/").0.as_secs_f64())),
    );
    let assets: usize = ["/style.css", "/page.js", "/icon.svg"]
        .map(|path| load(path).1)
        .iter()
        .sum();

    let mut screens = Vec::new();
    let mut measure = |name: &str, path: &str, before: &dyn Fn()| {
        let mut series = Series::default();
        for _ in 0..ROUNDS {
            before();
            series.push(load("/nothing").0, load(path).0, 1);
        }

        let kb = (assets + load(path).1) as f64 / 1e3;
        let reached = verdict(&[(series.figure().median, GOAL_SECONDS), (kb, GOAL_KB)]);
        print(
            &format!("PAGE {name}"),
            engine,
            &series,
            format_args!("{kb:.0} KB  goal 100 ms, 100 KB: {reached}"),
        );
        screens.push((name.to_owned(), series.medians()));
    };

    let ask = api.get("/v1/asks", &[]).expect("asks")["items"][0]["ask"]
        .as_str()
        .expect("an ask")
        .to_owned();
    let bill = api.get("/v1/documents", &[]).expect("bills")["items"][0]["document"]
        .as_str()
        .expect("a bill")
        .replace("document/", "/documents/");
    let shop = fixtures::shop(1);
    for path in [
        "/",
        "/asks",
        &format!("/asks/{ask}"),
        "/happened",
        "/happened?q=www",
        "/happened?skip=1000",
        "/documents",
        "/documents?show=paid",
        &bill,
        "/senders",
        "/contracts",
        "/buy",
        "/companies",
        "/companies?has=address",
        "/companies/%20..",
        &format!("/companies/{shop}"),
        "/take-back?from=..",
        "/connect",
        "/move",
        "/data",
        "/search?q=lyon",
        "/search?q=quick",
        "/search?q=quic",
        &format!("/search?q={shop}"),
        "/search?q=cb",
        "/search?q=c",
        "/payments",
        "/payments?skip=100000",
        "/data/transaction/t00002500",
        "/data/contact/me",
        "/insights",
        "/payments",
        &format!("/payments?payee={shop}"),
        "/requests",
        "/messages",
        "/terms",
        "/rules",
        "/import",
        "/settings",
    ] {
        measure(path, path, &|| ());
    }

    let lend = json!({ "peer": hostile_name(1), "selectors": ["contact/me/name"], "purpose": "DeliveryOfGoods" });
    measure("/ after a loan", "/", &|| {
        drop(api.post("/v1/grants", &lend).expect("it is lent"))
    });
    let edits = Cell::new(0);
    measure("/ after an edit", "/", &|| {
        edits.set(edits.get() + 1);
        let item =
            json!({ "path": "contact/me/nickname", "value": format!("Ana {}", edits.get()) });
        let written = api.post("/v1/set", &json!({ "items": [item] }));
        written.expect("it is set");
    });

    let (slowest_name, slowest) = screens
        .iter()
        .max_by(|(_, one), (_, other)| one.figure.total_cmp(&other.figure))
        .expect("screens were measured");
    Figures {
        start,
        start_mib,
        today: screens[0].1,
        slowest: *slowest,
        slowest_name: slowest_name.clone(),
        screen_count: screens.len(),
    }
}

/// Writes the bills of a statement into a new folder, and imports that.
fn import_bills(node: &Node, statement: &str, folder: &Path) {
    fs::create_dir(folder).expect("the disk takes it");
    for bill in fixtures::bills(statement, BILLS) {
        let file = folder.join(format!("{}.xml", bill.reference));
        fs::write(file, bill.ubl()).expect("the disk takes it");
    }
    unlock::import(node, folder);
}
